//! Simulates runs with faults from the nemesis, which is the random fault injector in `nemesis.rs`.
//! No run may violate a guarantee. If a run ends with a leader, the event stream's subscribers must
//! have received every change of the factory machine's status.

use super::acknowledgments::MatchIndexes;
use super::nemesis::NemesisRun;
use crate::Raft;
use crate::checks::guarantees::LINEARIZABLE;
use crate::engine::machine::Action;
use crate::engine::message::{ChangeStatus, Message, Note};
use crate::engine::voters::Change;
use crate::story::adaptive::Now;
use crate::text::Forgotten;
use crate::text::captions::caption;
use lesson::kit::faults::crashed_node;
use sim::simulation::RunEndReason;
use sim::{NodeId, Protocol, When, World};
use std::collections::{BTreeMap, VecDeque};
use testing::wording::common_suffix;

/// Counts of the situations that the nemesis aims to produce.
#[derive(Debug, Default)]
struct Coverage {
    reads: u32,
    reelections: u32,
    /// AppendEntries messages that arrived when their sender was already the leader of a later
    /// term.
    from_earlier_term: u32,
    dropped_changes: u32,
}

impl Coverage {
    fn count(&mut self, now: &Now<'_>) {
        let history = now.world.history();
        for (who, note) in now.notes() {
            match note {
                Note::Answered { ask: Action::Read, .. } => self.reads += 1,
                Note::Leads { .. } => {
                    self.reelections +=
                        u32::from(history.leaders.values().nth_back(1) == Some(&who));
                }
                Note::Reconfigures { course: ChangeStatus::Dropped, .. } => {
                    self.dropped_changes += 1
                }
                _ => {}
            }
        }
        if let Some((from, _, Message::Append { term, .. })) = now.delivered_message() {
            self.from_earlier_term += u32::from(history.leading.get(&from) > Some(term));
        }
    }
}

/// Detects stale replies in histories of any length. The number of applied alerts only grows. So if
/// one reply arrived before another request was sent, the reply to that request must report at
/// least as many alerts.
#[derive(Default)]
struct Freshness {
    max_alerts: u32,
    /// For each client, the value of `max_alerts` when it sent its latest request.
    floors: BTreeMap<NodeId, u32>,
}

impl Freshness {
    fn check(&mut self, now: &Now<'_>) -> Result<(), String> {
        for (who, note) in now.notes() {
            match note {
                Note::Asked { .. } => drop(self.floors.insert(who, self.max_alerts)),
                Note::Answered { view, .. } if view.alerts < self.floors[&who] => {
                    return Err(format!("stale: {} alerts of {}", view.alerts, self.floors[&who]));
                }
                Note::Answered { view, .. } => self.max_alerts = self.max_alerts.max(view.alerts),
                _ => {}
            }
        }
        Ok(())
    }
}

/// Checks reads without a lease (Raft's ReadIndex) by watching the messages. Before a leader
/// answers a read, a majority must have received a message from it. That message must be from the
/// leader's current term, and must have been sent after the read arrived.
#[derive(Default)]
struct Confirmations {
    /// The steps at which each leader received its pending reads, oldest first.
    pending_reads: BTreeMap<NodeId, VecDeque<u32>>,
    /// For each (leader, follower) pair, the step at which the leader sent the newest message that
    /// the follower has received.
    newest: BTreeMap<(NodeId, NodeId), u32>,
}

impl Confirmations {
    fn check(&mut self, now: &Now<'_>) -> Result<(), String> {
        let server = |id: NodeId| now.world.node(id).server().expect("a node with a log");
        if let Some((from, to, Message::Append { term, .. } | Message::Install { term, .. })) =
            now.delivered_message()
            && let Some(message_id) = now.step.envelope_index.filter(|_| *term == server(to).term)
        {
            let newest = self.newest.entry((from, to)).or_default();
            *newest = now.envelopes[message_id as usize].sent_in_step.max(*newest);
        }
        let voters_change = now.notes().any(|(_, note)| matches!(note, Note::Counts { .. }));
        for (who, note) in now.notes() {
            let open = self.pending_reads.entry(who).or_default();
            match note {
                Note::Leads { .. } => open.clear(),
                Note::Reads { .. } => open.push_back(now.step.index),
                Note::ReadReplies { .. } => {
                    let Some(received_at) = open.pop_front().filter(|_| !voters_change) else {
                        continue;
                    };
                    let voters = now.protocol.voters(server(who));
                    let confirms = |id: &NodeId| {
                        *id == who || self.newest.get(&(who, *id)) >= Some(&received_at)
                    };
                    if voters.iter().filter(confirms).count() < voters.majority() {
                        return Err("a read is answered without a majority".to_string());
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }
}

/// Checks that no queued membership change disappears silently: a note or a caption must report it.
/// `queued` holds each server's queue length after the previous step, and is updated here.
fn changes_are_accounted_for(now: &Now<'_>, queued: &mut [usize]) -> Result<(), String> {
    for id in now.protocol.servers() {
        let lead = now.world.node(id).server().and_then(|server| server.lead());
        let held = lead.map_or(0, |lead| lead.changes.0.queue.len());
        let has_crashed = crashed_node(now) == Some(id);
        let is_leading = now.world.history().leading.contains_key(&id);
        let before = std::mem::replace(&mut queued[id.index()], if is_leading { held } else { 0 });
        let is_reported = || {
            let [one, other] =
                [0, 1].map(|id| Forgotten::Changes(&[Change::Add(NodeId(id))]).to_string());
            caption(now).is_some_and(|it| it.text().contains(common_suffix(&one, &other)))
        };
        let settles = |(_, note): &(NodeId, &Note)| {
            matches!(note, Note::Counts { .. } | Note::Reconfigures { .. })
        };
        let is_silent = if has_crashed {
            held > 0 && !is_reported()
        } else {
            before > held + now.notes().filter(settles).count()
        };
        if is_silent {
            return Err(format!("a change queued at {id:?} is dropped silently"));
        }
    }
    Ok(())
}

/// Checks that the run did not end while its leader had changes of the machine's status left to
/// publish or replicate. The nemesis heals the network before the end, so the leader can finish.
fn is_complete(raft: &Raft, end: RunEndReason, world: &World<Raft>) -> Result<(), String> {
    if !matches!(end, RunEndReason::Settled | RunEndReason::MessagesHeld) {
        return Err(format!("the run ends with {end:?}"));
    }
    let history = world.history();
    let Some((leader, _)) = history.leading.iter().max_by_key(|(_, term)| **term) else {
        return Ok(());
    };
    let server = world.node(*leader).server().expect("a node with a log");
    let events = history.deliveries.items().len();
    let has_consumed_all = |id: NodeId| history.deliveries.last_consumed(id) as usize == events;
    let has_transitions = |id: NodeId| {
        world.node(id).server().is_some_and(|it| it.machine.transitions.len() >= events)
    };
    let is_done = server.machine.transitions.len() <= events
        && [raft.database(), raft.operators()].into_iter().all(has_consumed_all)
        && (server.commit < server.log.last().index
            || raft.voters(server).iter().all(has_transitions));
    if is_done { Ok(()) } else { Err("the run ends with work left".to_string()) }
}

/// Plays one nemesis run and returns its first violation.
fn play(number: u64, more: &str, coverage: &mut Coverage) -> Result<(), String> {
    let nemesis = NemesisRun::new(number, more);
    let raft = &nemesis.raft;
    let mut guarantee_checks = raft.guarantee_checks();
    // `Freshness` replaces the linearizability search, which gives up on long histories.
    guarantee_checks.retain(|it| {
        it.when == When::Always && (it.check_promised)(raft).is_ok() && it.name != LINEARIZABLE
    });
    let (mut freshness, mut queued) = (Freshness::default(), vec![0; raft.nodes.into()]);
    let mut confirmations = Confirmations::default();
    let mut indexes = MatchIndexes::default();
    let judged = super::without_shortcuts(raft);
    let mut check = |now: &Now<'_>| {
        indexes.check(raft, now.world)?;
        freshness.check(now)?;
        confirmations.check(now)?;
        changes_are_accounted_for(now, &mut queued)?;
        if now.notes().next().is_none() {
            return Ok(());
        }
        guarantee_checks.iter().try_for_each(|it| {
            (it.holds)(&judged, now.world).map_err(|why| format!("{}: {why}", it.name))
        })
    };
    let mut result = Ok(());
    let (end, world) = nemesis.play(|now| {
        coverage.count(now);
        if result.is_ok() {
            result = check(now).map_err(|why| format!("{why} at {}", now.step.time));
        }
    });
    let result = result.and_then(|()| is_complete(raft, end, &world));
    result.map_err(|why| format!("storm {number}: {why} ({})", nemesis.query))
}

#[test]
fn no_guarantee_breaks_and_no_work_is_lost_under_the_nemesis() {
    // Few runs drop a membership change, so the quick level keeps the whole sample.
    let runs = effort::cases(400).max(400);
    let mut coverage = Coverage::default();
    let failures: Vec<String> =
        (0..runs).filter_map(|it| play(it, "", &mut coverage).err()).collect();
    println!("{coverage:?}");
    assert!(failures.is_empty(), "{} of {runs}:\n{}", failures.len(), failures.join("\n"));
    let Coverage { reads, reelections, from_earlier_term, dropped_changes } = coverage;
    assert!(reads > 5_000 && reelections > 300, "{coverage:?}");
    assert!(from_earlier_term > 200 && dropped_changes > 5, "{coverage:?}");
}

#[test]
fn the_nemesis_finds_stale_reads_when_a_rule_is_off() {
    for rule in ["ask-before-read", "lease-start"] {
        let more = format!("&off={rule}");
        let is_stale = |why: String| why.contains("stale") || why.contains("reads_alone");
        let finds = |it: &u64| play(*it, &more, &mut Coverage::default()).is_err_and(is_stale);
        let found = (0..400).find(finds);
        println!("{rule}: {found:?}");
        assert!(found.is_some(), "no stale read without {rule}");
    }
}
