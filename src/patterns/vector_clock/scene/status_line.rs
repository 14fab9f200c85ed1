//! Builds the status line that appears above the scene. The code calls this line the verdict. The
//! line shows how many likes the users gave, and the like count of each running server. This file
//! also sets the line's color and maximum length.

use super::{Accuracy, SceneContext, cells};
use crate::draw::Color;

/// Maximum length, in characters, of `Scene::verdict`, the summary that appears beside the
/// settings.
pub(super) const VERDICT_MAX: usize = 32;

impl SceneContext<'_> {
    pub(super) fn verdict(&self) -> (String, Color) {
        let up = || self.lesson.ids().filter(|id| !self.is_down(*id));
        let counts = || up().map(|id| self.count(id));
        let short = |count: i128| cells::fit_number(count, 40.0);
        let given = format!("Likes given {}", short(self.expected_count()));
        let (Some(least), Some(most)) = (counts().min(), counts().max()) else {
            return (format!("{given} · no server up"), Color::Soft);
        };
        let each: Vec<String> = counts().map(short).collect();
        let mut text = format!("{given} · shown {}", each.join(", "));
        if text.chars().count() > VERDICT_MAX {
            let upto = if least < most { format!(" to {}", short(most)) } else { String::new() };
            text = format!("{given} · shown {}{upto}", short(least));
        }
        let color = if up().any(|id| self.accuracy(id) == Accuracy::Wrong) {
            Color::Bad
        } else if !self.clicks.is_empty() && up().all(|id| self.accuracy(id) == Accuracy::Right) {
            Color::Answer
        } else {
            Color::Soft
        };
        (text, color)
    }
}
