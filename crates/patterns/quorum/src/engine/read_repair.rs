//! Implements read repair. If the replies to a read reveal stale copies, the read's coordinator
//! updates those copies.

use super::algorithm::Line;
use super::coordinator::Op;
use super::message::{Message, Note};
use super::record::Copy;
use crate::Quorum;
use sim::{Context, NodeId};

impl Quorum {
    /// Read repair: sends the newest copy to every replica that replied with an older one.
    ///
    /// `late` is the sender of a reply that arrived after the quorum. The other replicas were
    /// repaired already, so they are skipped unless the late reply brings something newer.
    pub(crate) fn repair(&self, op: &Op, late: Option<NodeId>, io: &mut Context<'_, Self>) {
        let newest = self.newest(op);
        let late_is_newest = late.is_some_and(|late| {
            let mut others = Copy::default();
            for (_, copy) in op.heard.iter().filter(|(from, _)| **from != late) {
                others.merge(copy, self.conflict);
            }
            others != newest
        });
        for (owner, had) in &op.heard {
            let is_target = late_is_newest || late.is_none_or(|late| late == *owner);
            if is_target && *had != newest && io.line(Line::ReadRepair) {
                let (had, owner) = (had.clone(), *owner);
                io.note(Note::Stale { owner, had, newest: newest.clone() });
                io.send(owner, Message::Repair { copy: newest.clone() });
            }
        }
    }
}
