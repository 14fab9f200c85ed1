//! Tells the outcomes of faults, repairs and membership changes in the feed of free play. An action
//! gets a sentence about its immediate effect, or a watch that waits for its result, or both.

use super::FreePlay;
use crate::checks::leaderless::Obstacle;
use crate::engine::message::{ChangeStatus, Command, Message, Note, Why};
use crate::engine::rules::{Answer, Round};
use crate::engine::run_end::{connected, working_server};
use crate::engine::state::{Node, Role, Server};
use crate::engine::voters::{Change, Voters};
use crate::text::{self, Cluster, names};
use crate::{Raft, Replication};
use lesson::Moment;
use lesson::live::{EntryId, Journal, Play, duration};
use sim::simulation::DeliveryStatus;
use sim::world::{Event, Outcome};
use sim::{Fault, NodeId, Status, Time, World};

const CHECK_QUORUM: &str = " This rule, CheckQuorum, is an addition to basic Raft.";

/// The result that an entry of the feed waits for.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Goal {
    /// The first leader of the run.
    FirstLeader,
    /// A leader that can commit.
    Leader,
    /// This node, which can no longer commit, stops leading.
    StepDown(NodeId),
    /// This node, or else every node that can, has caught up with a leader.
    CatchUp(Option<NodeId>),
    /// A leader has appended this membership change.
    Voters(Change),
    /// The event stream has confirmed the operator's subscription, or its end.
    Subscription,
}

#[derive(Copy, Clone)]
struct Watch {
    entry: EntryId,
    goal: Goal,
    since: Time,
}

#[derive(Clone, Default)]
pub(super) struct Watches {
    open: Vec<Watch>,
    /// The leader that could commit before the current step.
    leader: Option<NodeId>,
    /// The latest term whose failed election was reported.
    failed_term: u32,
}

impl Watches {
    pub(crate) fn observe(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let (raft, world) = (moment.protocol, moment.world);
        if moment.step.index == 0 {
            self.greet(moment, journal);
        }
        if let Some(entry) =
            journal.action_entry().filter(|_| moment.step.applied.outcome == Outcome::TookEffect)
        {
            self.begin(moment, entry, journal);
        }
        self.follow_changes(moment, journal);
        self.tell_failed_election(moment, journal);
        for watch in std::mem::take(&mut self.open) {
            // A repair may take several steps, so its result is judged after the last one.
            let is_early = matches!(watch.goal, Goal::CatchUp(_))
                && journal.action_entry() == Some(watch.entry);
            match watch.result(moment).filter(|_| !is_early) {
                Some(result) => self.finish(moment, watch, &result, journal),
                None => self.open.push(watch),
            }
        }
        self.leader = raft.working_leader(world).map(|(id, _)| id);
        self.open.retain(|watch| self.leader.is_none_or(|id| watch.goal != Goal::StepDown(id)));
    }

    fn greet(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let entry = Journal::GREETING;
        if moment.protocol.replication == Replication::None {
            return journal
                .add_sentence(entry, "Without replication, each node acts on its own inputs.");
        }
        if moment.protocol.election.0 > FreePlay::SETUP.opens_at.0 {
            journal.add_sentence(entry, &election_wait(moment.protocol));
        }
        journal.set_pending(entry, "No leader");
        self.open.push(Watch { entry, goal: Goal::FirstLeader, since: moment.step.time });
    }

    fn begin(&mut self, moment: &Moment<'_, Raft>, entry: EntryId, journal: &mut Journal) {
        let (raft, world) = (moment.protocol, moment.world);
        let goal = match &moment.step.event {
            Some(Event::Fault(fault)) => self.tell_fault(moment, fault, journal),
            Some(Event::Command { node, command }) => match command {
                Command::Reconfigure(change) => Some(Goal::Voters(*change)),
                Command::Subscribe | Command::Unsubscribe => Some(Goal::Subscription),
                Command::Repair if moment.notes().next().is_none() => {
                    journal.add_sentence(entry, &text::needs_no_repair(text::actor(*node)).text());
                    None
                }
                Command::Repair if raft.replication == Replication::Raft => {
                    Some(Goal::CatchUp(Some(*node)))
                }
                Command::Repair | Command::Damage | Command::Ask(_) | Command::AskNode(..) => None,
            },
            _ => None,
        };
        let Some(goal) = goal else { return };
        match goal {
            Goal::Leader if raft.newest_leader(world).is_none() => {
                journal.set_pending(entry, "No leader")
            }
            Goal::Leader => journal.set_pending(entry, "No working leader"),
            Goal::CatchUp(_) => journal.set_pending(entry, "Recovering"),
            Goal::Subscription => journal.set_pending(entry, "No answer"),
            Goal::FirstLeader | Goal::StepDown(_) | Goal::Voters(_) => {}
        }
        match self.open.iter_mut().find(|watch| watch.entry == entry) {
            Some(earlier_repair) => earlier_repair.goal = Goal::CatchUp(None),
            None => self.open.push(Watch { entry, goal, since: moment.step.time }),
        }
        if let Some(id) = self.leader.filter(|id| goal == Goal::Leader && world.is_up(*id)) {
            self.open.push(Watch { entry, goal: Goal::StepDown(id), since: moment.step.time });
        }
    }

    /// Reports an election that a connected majority failed to decide.
    fn tell_failed_election(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let (raft, world) = (moment.protocol, moment.world);
        for (by, note) in moment.notes() {
            let (Note::SplitVote { term } | Note::StepsDown { term, why: Why::Outvoted }) = *note
            else {
                continue;
            };
            let why = raft
                .obstacle(world)
                .filter(|it| !matches!(it, Obstacle::TooFew { .. } | Obstacle::Separated));
            if why.is_some() && term > self.failed_term && raft.working_leader(world).is_none() {
                self.failed_term = term;
                let reason = format!(
                    "{} did not win term {term}{}.",
                    text::node(by),
                    text::because(raft, why)
                );
                journal.add_incident("A candidate lost its election.", &reason);
            }
        }
    }

    /// Tells the immediate effect of a fault, and returns the result to wait for.
    fn tell_fault(
        &self,
        moment: &Moment<'_, Raft>,
        fault: &Fault,
        journal: &mut Journal,
    ) -> Option<Goal> {
        let (raft, world) = (moment.protocol, moment.world);
        let is_server = fault.node().is_none_or(|id| id.0 < raft.nodes);
        let is_replicated = raft.replication == Replication::Raft;
        let effect = match fault {
            Fault::Restart(_) | Fault::Resume(_) | Fault::Heal if is_server && is_replicated => {
                return Some(Goal::CatchUp(fault.node()));
            }
            Fault::Crash(_) | Fault::Pause(_) | Fault::Cut(_) if is_server && is_replicated => {
                journal.add_sentence(
                    journal.action_entry(),
                    &self.effect_on_cluster(raft, world, fault),
                );
                return raft.working_leader(world).is_none().then_some(Goal::Leader);
            }
            Fault::Crash(_) => "Messages to it are lost until it restarts.".to_string(),
            Fault::Pause(_) => "Messages to it wait until it resumes.".to_string(),
            Fault::Cut(_) => "Messages across the cut are lost.".to_string(),
            Fault::Heal => "Messages get through again.".to_string(),
            Fault::Restart(id) | Fault::Resume(id) if is_server => {
                format!("{} is running again.", text::node(*id))
            }
            Fault::Restart(_) | Fault::Resume(_) => "It is running again.".to_string(),
            Fault::CrashAfter(..) | Fault::Clock(..) | Fault::Disk(..) => return None,
        };
        journal.add_sentence(journal.action_entry(), &effect);
        None
    }

    fn effect_on_cluster(&self, raft: &Raft, world: &World<Raft>, fault: &Fault) -> String {
        let share = |count: usize| share(raft, world, count);
        if let Some((id, _)) = raft.working_leader(world) {
            let (name, reached) = (text::node(id), share(raft.voters_reached(world, id)));
            if raft.latest_voters(world).count() == 1 {
                return format!("{name} is the only voter, so it commits whatever reaches it.");
            }
            return format!("{name} still reaches {reached}, so it can go on committing.");
        }
        if !raft.has_majority(world) {
            let needed = raft.latest_voters(world).majority();
            return match raft.largest_group(world) {
                0 => "No voter is working, so nothing can be committed.".to_string(),
                most => {
                    let group = share(most);
                    format!("The largest connected group has {group}, but a commit needs {needed}.")
                }
            };
        }
        if let Some(id) = raft.blocking_leader(world) {
            return text::blocks_election(id);
        }
        match self.leader {
            Some(id) if fault.node() == Some(id) => {
                format!("The heartbeats have stopped. {}", election_wait(raft))
            }
            Some(id) => {
                let (name, reached) = (text::node(id), share(raft.voters_reached(world, id)));
                format!("{name} reaches only {reached}, so it cannot commit.")
            }
            None => {
                format!("A leader can still be elected by {}.", share(raft.largest_group(world)))
            }
        }
    }

    /// Tells how a leader handles a membership change, and ends the watch if it is dropped.
    fn follow_changes(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        use ChangeStatus::{AfterLastChange, AfterOwnCommit, CopiesFirst, PassedOn};
        for (node, note) in moment.notes() {
            let Note::Reconfigures { change, course } = note else { continue };
            let Some(at) = self.open.iter().rposition(|it| it.goal == Goal::Voters(*change)) else {
                continue;
            };
            let sentence = text::captions::note(moment.protocol, moment.world, note).text();
            let subject = format!("{} ", text::node(node));
            let sentence = sentence.strip_prefix("It ").map_or(sentence.clone(), |it| subject + it);
            journal.add_sentence(self.open[at].entry, &sentence);
            if !matches!(course, PassedOn(_) | CopiesFirst | AfterOwnCommit | AfterLastChange) {
                self.open.remove(at);
            }
        }
    }

    fn finish(&self, moment: &Moment<'_, Raft>, watch: Watch, result: &str, to: &mut Journal) {
        let (raft, world) = (moment.protocol, moment.world);
        to.add_sentence(watch.entry, result);
        if self.open.iter().any(|it| (it.entry, it.goal) == (watch.entry, Goal::Leader)) {
            to.set_pending(watch.entry, "No leader");
        }
        let Some((_, new)) = raft.working_leader(world).filter(|_| watch.goal == Goal::Leader)
        else {
            return;
        };
        let is_replaced = |(id, old): &(NodeId, &Server)| old.term < new.term && world.is_up(*id);
        if let Some((id, old)) = raft.leaders(world).find(is_replaced) {
            let (name, term) = (text::node(id), old.term);
            to.add_sentence(
                watch.entry,
                &format!("{name} still leads term {term}, but cannot commit."),
            );
        }
    }
}

impl Watch {
    /// Returns the closing sentence, once the result is known.
    fn result(&self, moment: &Moment<'_, Raft>) -> Option<String> {
        let (raft, world) = (moment.protocol, moment.world);
        let elapsed = || duration(moment.step.time.since(self.since));
        match self.goal {
            Goal::FirstLeader => {
                let (id, leader) = raft.leaders(world).next()?;
                Some(victory(moment, id, leader.term, &elapsed()))
            }
            Goal::Leader => {
                let (id, leader) = raft.working_leader(world)?;
                Some(if moment.notes().any(|(_, note)| matches!(note, Note::Leads { .. })) {
                    victory(moment, id, leader.term, &elapsed())
                } else {
                    format!("{} can commit again, after {}.", text::node(id), elapsed())
                })
            }
            Goal::StepDown(id) => {
                let name = text::node(id);
                if world.slot(id).status == Status::Down {
                    return Some(format!("{name} crashed after {}.", elapsed()));
                }
                moment.notes().find_map(|(by, note)| match note {
                    Note::StepsDown { why, .. } if by == id => {
                        let rule = if *why == Why::NoQuorum { CHECK_QUORUM } else { "" };
                        Some(format!(
                            "After {}, {name} steps down, because {why}.{rule}",
                            elapsed()
                        ))
                    }
                    _ => None,
                })
            }
            Goal::CatchUp(node) => caught_up(raft, world, node),
            Goal::Voters(change) => {
                let voters = raft.latest_voters(world);
                (voters.after(change) == voters)
                    .then(|| format!("The newest log lists {} as voters.", names::nodes(voters)))
            }
            Goal::Subscription => match world.node(raft.operators()) {
                Node::Operators(operator) if operator.awaits_noted => None,
                _ => Some(format!("The event stream confirmed it after {}.", elapsed())),
            },
        }
    }
}

/// Says that `leader` has won `term` after `wait`, and whose votes it has received.
fn victory(moment: &Moment<'_, Raft>, leader: NodeId, term: u32, wait: &str) -> String {
    let vote = Message::Voted { term, answer: Answer::Yes, round: Round::Real };
    let mut voters = Voters::default();
    for sent in moment.envelopes.iter().filter(|it| it.name.to == leader && it.message == vote) {
        if matches!(sent.status, DeliveryStatus::Arrived(..)) && sent.name.from != leader {
            voters = voters.after(Change::Add(sent.name.from));
        }
    }
    let result = format!("{} leads term {term}, after {wait}.", text::node(leader));
    if voters.count() == 0 {
        return result;
    }
    let votes = if voters.count() == 1 { "a vote" } else { "their votes" };
    format!("{result} {} added {votes} to its own.", names::nodes(voters))
}

/// Describes the end of a recovery, of one `node` or of all. Returns `None` while it goes on.
fn caught_up(raft: &Raft, world: &World<Raft>, node: Option<NodeId>) -> Option<String> {
    if let Some(id) = node.filter(|id| working_server(world, *id).is_none()) {
        let is_halted = world.node(id).server().is_some_and(|it| it.role == Role::Halted);
        let why =
            if is_halted { "cannot read its log, and needs a new disk" } else { "stopped again" };
        return Some(format!("{} {why}.", text::node(id)));
    }
    let Some((leader_id, leader)) = raft.working_leader(world) else {
        let is_stuck = !raft.has_majority(world);
        return is_stuck.then(|| "No majority is connected, so nothing can be committed.".into());
    };
    let (name, voters) = (text::node(leader_id), raft.voters(leader));
    let is_behind = |id: NodeId| {
        working_server(world, id).is_some_and(|it| {
            connected(world, leader_id, id)
                && ((it.leader(id), it.term) != (Some(leader_id), leader.term)
                    || it.log.term(leader.commit) != leader.log.term(leader.commit)
                        && it.commit < leader.commit)
        })
    };
    let Some(id) = node else {
        let reached = share(raft, world, raft.voters_reached(world, leader_id));
        return (!voters.iter().any(is_behind))
            .then(|| format!("{name} leads, and its committed entries are on {reached}."));
    };
    let subject = text::node(id);
    Some(match id {
        _ if id == leader_id => format!("{subject} leads term {}.", leader.term),
        _ if !voters.has(id) => format!("{subject} is running again, but it is not a voter."),
        _ if !connected(world, leader_id, id) => {
            format!("{subject} is cut off from {name}, the leader.")
        }
        _ if is_behind(id) => return None,
        _ => format!("{subject} follows {name} and has caught up."),
    })
}

fn election_wait(raft: &Raft) -> String {
    format!("A node asks for votes after {} without a heartbeat.", text::timeouts(raft))
}

/// Formats a number of voters: "3 of 5 nodes".
fn share(raft: &Raft, world: &World<Raft>, count: usize) -> String {
    Cluster::new(raft.latest_voters(world), raft.nodes).of(count)
}
