//! Writes the scene's summary for screen readers: who is in each quorum, what each clinic stores,
//! and what the doctors say.

use super::cue::NO_QUORUMS;
use super::inset::{self, Row};
use super::{SceneContext, doctor, labels};
use crate::engine::message::OpKind;
use crate::engine::record::clinic;
use lesson::kit::words::english_list;
use sim::NodeId;

impl SceneContext<'_> {
    pub(super) fn summary(&self) -> String {
        let mut sentences = Vec::new();
        if !self.shot.has_cue(NO_QUORUMS) {
            let rows = inset::rows(self);
            sentences.extend(rows.iter().filter_map(|row| self.quorum(row)));
            if let Some(both) = inset::in_both(self, &rows) {
                let at = usize::from(inset::written_back(self).is_some());
                let [write, read] = [at, at + 1].map(|index| rows[index].title);
                sentences.push(format!("{write} and {read} share {}.", clinics(&both)));
            }
        }
        for id in self.lesson.replicas() {
            sentences.push(format!("{}: {}.", clinic(id), labels::contents(self.copy(id))));
        }
        for side in [OpKind::Write, OpKind::Read] {
            let Some(speech) = doctor::speech(self, side) else { continue };
            let words = speech.wordings[0].replace('\n', " ");
            let stop = if words.ends_with(['.', '!', '?']) { "" } else { "." };
            sentences.push(format!("{} says: {words}{stop}", doctor::name(side)));
        }
        sentences.join(" ")
    }

    /// Returns the sentence for a row of the inset, once its request has begun.
    fn quorum(&self, row: &Row<'_>) -> Option<String> {
        let request = row.request?;
        let members: Vec<_> = self.nodes().filter(|id| inset::is_member(self, row, *id)).collect();
        // A fallback node can reply for several replicas, so the replies are counted.
        let (count, needs) = if inset::is_write_back(self, row) {
            (members.len(), self.lesson.w)
        } else {
            (request.counted.len(), request.needs)
        };
        let so_far = if request.is_open() && count < needs.into() { " so far" } else { "" };
        let members = clinics(&members);
        let asker = clinic(request.op.node);
        let title =
            if row.title == inset::READS_FIRST { "Read before the write" } else { row.title };
        Some(format!("{title}{so_far}: {members}, {count} of {needs} replies to {asker}."))
    }
}

fn clinics(ids: &[NodeId]) -> String {
    let names: Vec<String> = ids.iter().copied().map(clinic).collect();
    if names.is_empty() { "no clinic".to_string() } else { english_list(&names) }
}
