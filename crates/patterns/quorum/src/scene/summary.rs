//! Writes the scene's summary for screen readers.

use super::{SceneContext, doctor, labels};
use crate::draw::things;
use crate::engine::message::OpKind;
use crate::engine::record::clinic;
use crate::sim::NodeId;

impl SceneContext<'_> {
    pub(super) fn summary(&self) -> String {
        let state = |id: NodeId| {
            let chart = labels::contents(self.copy(id));
            let outage = things::outage(self.shot.status(id));
            format!("{}: {}.", clinic(id), outage.map_or(chart, |(word, ..)| word.to_string()))
        };
        let says = |side: OpKind| {
            let words = doctor::speech(self, side)?.wordings[0].replace('\n', " ");
            Some(format!("{} says: {words}", doctor::name(side)))
        };
        let doctors = [OpKind::Write, OpKind::Read].into_iter();
        let sentences = self.lesson.replicas().map(state).chain(doctors.filter_map(says));
        sentences.collect::<Vec<_>>().join(" ")
    }
}
