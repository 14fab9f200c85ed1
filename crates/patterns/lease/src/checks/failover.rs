//! Detects a failover: a node gets the lease after its holder has crashed, paused, been cut off
//! from a coordinator, or got no renewal in time. A lease that is taken from a healthy holder does
//! not count.

use crate::engine::message::{Loss, Note, Tenure};
use sim::sorted::SortedSet;
use sim::{Fault, NodeId};

#[derive(Clone, Debug, Default)]
pub(crate) struct Failover {
    pub(crate) has_happened: bool,
    /// The holders that have failed since their last grant.
    failed: SortedSet<NodeId>,
    /// The coordinators that have granted a lease.
    grantors: SortedSet<NodeId>,
    cuts: SortedSet<(NodeId, NodeId)>,
}

impl Failover {
    pub(super) fn record(&mut self, who: NodeId, note: &Note) {
        match note {
            Note::Granted { .. } => {
                self.grantors.insert(who);
            }
            Note::Holds { tenure, .. } => {
                self.failed.remove(&who);
                self.has_happened |= *tenure == Tenure::New && !self.failed.is_empty();
                // A grant can still arrive over a connection that is cut in the other direction.
                if self.is_cut_off(who) {
                    self.failed.insert(who);
                }
            }
            Note::Lost { why: Loss::Expired, .. } => {
                self.failed.insert(who);
            }
            Note::Lost { why: Loss::Released, .. } => {
                self.failed.remove(&who);
            }
            _ => {}
        }
    }

    /// Records a fault that strikes while `holders` have the lease.
    pub(super) fn record_fault(&mut self, fault: &Fault, holders: impl Iterator<Item = NodeId>) {
        match fault {
            Fault::Cut(pairs) => self.cuts.extend(pairs.iter().copied()),
            Fault::Heal => self.cuts.clear(),
            _ => {}
        }
        for holder in holders {
            let stops = matches!(fault, Fault::Crash(who) | Fault::Pause(who) if *who == holder);
            if stops || self.is_cut_off(holder) {
                self.failed.insert(holder);
            }
        }
    }

    fn is_cut_off(&self, who: NodeId) -> bool {
        let mut grantors = self.grantors.iter();
        grantors.any(|it| self.cuts.contains(&(who, *it)) || self.cuts.contains(&(*it, who)))
    }
}
