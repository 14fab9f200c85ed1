//! Single cut connections between SWIM members: which one the button cuts, and what the feed says
//! about the first ping that needs it.

use super::{Cluster, Now, healthy};
use crate::FailureDetector;
use crate::engine::message;
use crate::engine::protocol::Node;
use crate::engine::swim::member_status::State;
use crate::engine::swim::{Note, Order, ProbeOutcome, Source};
use crate::text::swim::member;
use lesson::kit::words::pluralize;
use lesson::live::{EntryId, Journal};
use sim::{Event, Fault, NodeId};

/// The roles of the sender and the receiver of the next ping.
pub(super) const ROLES: [&str; 2] = ["prober", "target"];

/// Returns the healthy members that have [`ROLES`]. If no next ping is known, as at the end of a
/// round, returns any two that are connected.
pub(super) fn next_ping(detector: &FailureDetector, world: &Cluster) -> Option<[NodeId; 2]> {
    let members = healthy(detector, world);
    let is_intact = |[a, b]: &[NodeId; 2]| {
        a != b
            && members.contains(b)
            && world.is_link_intact(*a, *b)
            && world.is_link_intact(*b, *a)
    };
    let planned = members.iter().filter_map(|id| match world.node(*id) {
        Node::Member(it) => Some((it.due, [*id, *it.round.ahead().first()?])),
        _ => None,
    });
    let first = planned.filter(|(_, pair)| is_intact(pair)).min().map(|(_, pair)| pair);
    let mut any = members.iter().flat_map(|a| members.iter().map(|b| [*a, *b]));
    first.or_else(|| any.find(is_intact))
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Stage {
    Unused,
    /// The prober waits for an ack.
    Pinged,
    /// The prober has asked other members to ping the target.
    Relayed,
    Suspected,
}

/// A cut whose outcome is still open.
#[derive(Clone)]
pub(super) struct Connection {
    entry: EntryId,
    prober: NodeId,
    target: NodeId,
    stage: Stage,
}

impl Connection {
    /// Starts to follow the cut from `from` to `to`, which the current action has made.
    pub(super) fn begin(
        now: &Now<'_>,
        (from, to): (NodeId, NodeId),
        journal: &mut Journal,
    ) -> Option<Connection> {
        let entry = journal.action_entry()?;
        if now.protocol.swim.probe == Order::Everybody {
            journal.add_sentence(
                entry,
                "Heartbeats across the cut are lost, which looks like a crash.",
            );
            return None;
        }
        journal.add_sentence(entry, "A direct ping between the two now gets no ack.");
        journal.set_pending(entry, "No ping between them");
        Some(Connection { entry, prober: from, target: to, stage: Stage::Unused })
    }

    /// Whether this entry reports that `by` suspects `about`.
    pub(super) fn covers(&self, by: NodeId, about: NodeId) -> bool {
        (self.prober, self.target) == (by, about) && self.stage != Stage::Unused
    }

    /// Observes a step, and returns whether the outcome stays open.
    pub(super) fn follow(&mut self, now: &Now<'_>, journal: &mut Journal) -> bool {
        let is_healed = matches!(now.step.event, Some(Event::Fault(Fault::Heal)));
        let is_stopped = !now.world.is_up(self.prober) || !now.world.is_up(self.target);
        if is_stopped || is_healed && self.stage != Stage::Suspected {
            journal.clear_pending(self.entry);
            return false;
        }
        now.notes().all(|(by, note)| match note {
            message::Note::Swim(note) => self.on_note(by, note, journal),
            _ => true,
        })
    }

    fn on_note(&mut self, by: NodeId, note: &Note, journal: &mut Journal) -> bool {
        let Connection { entry, prober, target, stage } = *self;
        let (who, whom) = (member(prober), member(target));
        let is_probing = by == prober && matches!(stage, Stage::Pinged | Stage::Relayed);
        let (text, next) = match *note {
            Note::Probes { target: to, .. } if stage == Stage::Unused => {
                if [(prober, target), (target, prober)].contains(&(by, to)) {
                    *self = Connection { entry, prober: by, target: to, stage: Stage::Pinged };
                    journal.set_pending(entry, &format!("{} has had no ack", member(by)));
                }
                return true;
            }
            Note::AsksOthers { ref relays, .. } if is_probing => {
                let others = pluralize(relays.len() as u64, "other member");
                let text = format!("{who} asked {others} to ping {whom}.");
                (text, Some((Stage::Relayed, "Waiting for the end of the period")))
            }
            Note::Learns { about, is, from: Source::Silence, .. }
                if is_probing && about == target =>
            {
                let why = match stage {
                    Stage::Relayed => "No ack came in time",
                    _ => "No other member was asked to try",
                };
                if is.state == State::Dead {
                    (format!("{why}, so {who} declared {whom} dead."), None)
                } else {
                    let text = format!("{why}, so {who} suspected {whom}.");
                    (text, Some((Stage::Suspected, "Wrongly suspected")))
                }
            }
            Note::Probes { last: ProbeOutcome::Answered, .. } if is_probing => {
                (format!("An ack came through another member, so {whom} is not suspected."), None)
            }
            Note::Probes { .. } if is_probing => {
                journal.clear_pending(entry);
                return false;
            }
            Note::Refutes { .. } if stage == Stage::Suspected && by == target => {
                (format!("{whom} heard of the suspicion, and refuted it."), None)
            }
            Note::Learns { about, is, .. } if about == target && is.state == State::Dead => {
                (format!("{} declared {whom} dead.", member(by)), None)
            }
            _ => return true,
        };
        journal.add_sentence(entry, &text);
        let Some((stage, state)) = next else { return false };
        self.stage = stage;
        journal.set_pending(entry, state);
        true
    }
}
