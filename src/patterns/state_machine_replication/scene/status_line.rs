//! Builds the status line above the scene. The line says whether a majority can still commit, and
//! how many failures the cluster tolerates. The scene has more status lines below its table of the
//! nodes' logs. `footer_lines.rs` builds those.

use super::SceneContext;
use crate::draw::Color;
use crate::patterns::kit::words::pluralize;

impl SceneContext<'_> {
    pub(super) fn verdict(&self) -> (String, Color) {
        let (all, majority) = (self.voters.count(), self.voters.majority());
        if !self
            .voters
            .iter()
            .any(|id| self.is_working(id) && self.reaches_majority(id, self.voters))
        {
            return ("No majority: cannot commit".to_string(), Color::Bad);
        }
        let failures = pluralize((all - majority) as u64, "failure");
        (format!("Majority: {majority} of {all}, tolerates {failures}"), Color::Answer)
    }
}
