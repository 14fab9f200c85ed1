//! The observer of free play. It follows each save, reload and failover to its outcome, says what a
//! fault means for the users, and keeps the scoreboard and the tasks current.

use super::tasks;
use crate::LeaderFollower;
use crate::checks::history::Reply;
use crate::checks::missed_save::narration;
use crate::engine::algorithm::Line;
use crate::engine::cast::{ANA, BEN, FIRST_LEADER, USERS, name};
use crate::engine::message::{Message, Timer};
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::engine::protocol::{Cluster, Node, can_communicate, newest_leader, replicas, user};
use crate::story::adaptive::Now;
use lesson::Tone;
use lesson::kit::words::{english_list, pluralize};
use lesson::live::{AnyIntervention, EntryId, Figure, Journal, ScoreSpec, ScoredRequest, duration};
use sim::sorted::sort_by_key;
use sim::{Event, Fault, MessageFault, NodeId, OpId, Outcome, SortedMap, Span, Status, Time};

const SAVED: ScoreSpec = ScoreSpec { id: "saved", label: "Saved" };
const OUTDATED: ScoreSpec = ScoreSpec { id: "outdated", label: "Outdated reloads" };
const LOST: ScoreSpec = ScoreSpec { id: "lost", label: "Saved changes lost" };
const SAVE_WAIT: ScoreSpec = ScoreSpec { id: "save-wait", label: "Typical save" };
const TIMEOUTS: ScoreSpec = ScoreSpec { id: "timeouts", label: "Timed out" };
pub(crate) const SCORES: &[ScoreSpec] = &[SAVED, OUTDATED, LOST, SAVE_WAIT, TIMEOUTS];

/// The state of the observer.
#[derive(Clone, Default)]
pub(crate) struct Feed {
    /// The reloads that Traffic makes once its save is confirmed, with their delays.
    pub(crate) reloads_after_save: Vec<(Span, AnyIntervention)>,
    /// The unanswered requests, with their entries in the feed. Traffic's requests have none.
    open: SortedMap<OpId, Option<EntryId>>,
    /// The learner's saved changes that some node still lacks.
    spreading: Vec<Spreading>,
    failover: Option<Failover>,
    /// The entry of the latest fault or repair. **Repair everything** may go on with a failover.
    latest_fault: Option<EntryId>,
    /// Number of saved changes that the newest leader lacks.
    lost: usize,
}

/// A saved change on its way to the followers.
#[derive(Clone)]
struct Spreading {
    entry: EntryId,
    position: Position,
    saved_at: Time,
    /// The pending state that the entry shows, or "" before the first.
    state: String,
}

/// A failover that has not produced a leader yet.
#[derive(Copy, Clone)]
struct Failover {
    epoch: u32,
    entry: Option<EntryId>,
    /// The event that started it.
    event: u32,
}

impl Feed {
    pub(crate) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) {
        match (&now.step.event, now.step.applied.outcome) {
            (Some(Event::Start), _) => {
                let followers = pluralize(now.protocol.followers(), "follower");
                let text = format!(
                    "Ana and Ben share a delivery address. {} leads, and copies each change to \
                     {followers}. {}",
                    name(FIRST_LEADER),
                    tolerance(now.protocol)
                );
                journal.add_sentence(Journal::GREETING, &text);
                self.score_saves(now.world, journal);
                score_reloads(journal);
            }
            (Some(Event::Fault(fault)), Outcome::TookEffect) => {
                self.latest_fault = journal.action_entry();
                journal.add_sentence(
                    journal.action_entry(),
                    &fault_outcome(now.protocol, now.world, fault),
                );
            }
            (_, Outcome::NoEffect(_)) => {}
            _ => {
                if let Some((message, fate)) = now.step.message_fault {
                    let receiver = actor(now.protocol, message.to);
                    journal.add_sentence(journal.action_entry(), &fate_outcome(&receiver, fate));
                }
            }
        }
        for (node, note) in now.notes() {
            self.on_note(now, node, note, journal);
        }
        self.close_abandoned(now.world, journal);
        self.close_stuck_failover(now, journal);
        self.follow_copies(now, journal);
        journal.set_count(TIMEOUTS, now.world.history().timeouts.into(), Tone::Warn);
    }

    fn on_note(&mut self, now: &Now<'_>, node: NodeId, note: &Note, journal: &mut Journal) {
        match note {
            Note::Saving { op, leader: asked, .. } | Note::Reloading { op, replica: asked } => {
                self.open.insert(*op, journal.action_entry());
                journal
                    .set_pending(journal.action_entry(), &format!("Waiting for {}", name(*asked)));
            }
            Note::Saved { op, .. } => self.on_saved(now, *op, journal),
            Note::Appended { .. } if acks_awaited(now.protocol) > 0 => {
                let followers = pluralize(acks_awaited(now.protocol), "follower");
                let state = format!("{} needs an ACK from {followers}. Waiting", name(node));
                journal.set_pending(self.entry_of_arrival(now), &state);
            }
            Note::Shown { op, replica, .. } => self.on_page(now.world, *op, *replica, journal),
            Note::KeepsNewer { reload: Some(op), .. } => {
                journal.add_sentence(self.open.remove(op).flatten(), &note.to_string());
            }
            Note::SaveTimedOut { .. } | Note::ReloadTimedOut => self.on_timeout(now, note, journal),
            Note::HoldsRead { user, .. } => {
                let (entry, node, reader) = (self.entry_of_arrival(now), name(node), name(*user));
                let text = format!("{node} is behind {reader}’s session, so it holds the read.");
                journal.add_sentence(entry, &text);
                journal.set_pending(entry, &format!("Waiting for {node} to catch up"));
                journal.complete_task_if(tasks::WAITING_RELOAD, entry.is_some() && *user == ANA);
            }
            Note::IgnoredWrite | Note::IgnoredRead => {
                let state =
                    format!("{} does not lead, so it ignores the request. Waiting", name(node));
                journal.set_pending(self.entry_of_arrival(now), &state);
            }
            Note::StartedEpoch { epoch } => {
                let (entry, event) = (journal.action_entry(), now.step.index);
                let earlier = self.failover.replace(Failover { epoch: *epoch, entry, event });
                journal
                    .add_sentence(earlier.and_then(|it| it.entry), "A newer failover replaces it.");
                let repair = entry.filter(|_| entry == self.latest_fault);
                journal.add_sentence(
                    repair,
                    "Another failover starts, so that both apps learn who leads.",
                );
                journal.set_pending(entry, &format!("Choosing the leader of epoch {epoch}"));
            }
            Note::Promoted { epoch, .. } => self.on_promotion(now.world, node, *epoch, journal),
            Note::Applied { .. } if node == newest_leader(now.world).0 => {
                self.score_saves(now.world, journal);
            }
            _ => {}
        }
    }

    /// Returns the entry of the request that has just reached a replica.
    fn entry_of_arrival(&self, now: &Now<'_>) -> Option<EntryId> {
        let (node, _, Message::Read { request, .. } | Message::Write { request, .. }) =
            now.delivered_message()?
        else {
            return None;
        };
        *self.open.get(&OpId { node, number: *request })?
    }

    fn on_saved(&mut self, now: &Now<'_>, op: OpId, journal: &mut Journal) {
        let (world, saved_at) = (now.world, now.step.time);
        let (entry, history) = (self.open.remove(&op).flatten(), world.history());
        let Some(save) = history.saves.last() else { return };
        let (leader, state) = newest_leader(world);
        let saved = format!("{} hears “Saved” after {}", name(op.node), duration(save.latency));
        if history.includes(state.end, save.position) {
            journal.add_sentence(entry, &format!("{saved}."));
            let position = save.position;
            let spreading = |entry| Spreading { entry, position, saved_at, state: String::new() };
            self.spreading.extend(entry.map(spreading));
        } else {
            let (leader, address) = (name(leader), &save.address);
            let text = format!("{saved}, but {leader} leads without {address}, so it is lost.");
            report(journal, entry, "A saved change was lost.", &text);
        }
        let is_one_down =
            now.protocol.peers(leader).any(|it| world.slot(it).status == Status::Down);
        journal.complete_task_if(tasks::FOLLOWER_DOWN, entry.is_some() && is_one_down);
        journal.complete_task_if(tasks::AFTER_FAILOVER, entry.is_some() && save.position.epoch > 1);
        if entry.is_none() {
            for (delay, reload) in std::mem::take(&mut self.reloads_after_save) {
                journal.schedule_follow_up(delay, reload);
            }
        }
        self.score_saves(world, journal);
    }

    fn on_page(&mut self, world: &Cluster, op: OpId, replica: NodeId, journal: &mut Journal) {
        let (entry, history) = (self.open.remove(&op).flatten(), world.history());
        let Some(page) = history.pages.last().map(|it| history.without_replaced_losses(it)) else {
            return;
        };
        let Reply { address, latency, .. } = &page.reply;
        let sees = format!("{} sees {address} after {}", name(op.node), duration(*latency));
        match (&page.missed, &page.went_back_from) {
            (Some(save), _) => {
                let title = format!("{} saw an outdated address.", name(op.node));
                report(
                    journal,
                    entry,
                    &title,
                    &narration(history, &page.reply, save, &name(replica)),
                );
            }
            (None, Some(newer)) => {
                let text = format!("{sees}, although the previous page had the later {newer}.");
                report(journal, entry, "The address went back in time.", &text);
            }
            (None, None) => journal.add_sentence(entry, &format!("{sees}.")),
        }
        let task = if op.node == BEN { tasks::OLD_ADDRESS } else { tasks::OWN_OLD_ADDRESS };
        journal.complete_task_if(task, entry.is_some() && page.missed.is_some());
        journal.record_request(ScoredRequest { wait: *latency, is_bad: page.missed.is_some() });
        score_reloads(journal);
    }

    fn on_timeout(&mut self, now: &Now<'_>, note: &Note, journal: &mut Journal) {
        let Some(Event::Timer { node, timer: Timer::GiveUp(number) }) = now.step.event else {
            return;
        };
        let entry = self.open.remove(&OpId { node, number }).flatten();
        let mut text = format!("No answer came within {}. {note}", duration(now.protocol.timeout));
        let is_save = matches!(note, Note::SaveTimedOut { .. });
        if is_save {
            let cause = || obstacle(now.protocol, now.world, node).map(|it| format!(" {it}"));
            text.extend(uninformed(now.world, node).or_else(cause));
        }
        journal.complete_task_if(
            if is_save { tasks::BLOCKED_SAVE } else { tasks::NO_PAGE },
            entry.is_some(),
        );
        report(journal, entry, "A request got no answer.", &text);
    }

    fn on_promotion(&mut self, world: &Cluster, node: NodeId, epoch: u32, journal: &mut Journal) {
        let before = self.lost;
        self.score_saves(world, journal);
        let Some(Failover { entry, .. }) = self.failover.take_if(|it| it.epoch == epoch) else {
            return;
        };
        let latest = world.history().lost_by(newest_leader(world).1).last();
        let loss = match (self.lost.saturating_sub(before), latest) {
            (1, Some(save)) => format!("{} was saved, but it is lost.", save.address),
            (0 | 1, _) => "This failover has lost no saved change.".to_string(),
            (count, _) => format!("{count} changes were saved, but they are lost."),
        };
        journal.add_sentence(entry, &format!("{} leads epoch {epoch}. {loss}", name(node)));
    }

    /// Says under each saved change which nodes lack it, until all have it or it is lost.
    fn follow_copies(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let (world, (leader, newest)) = (now.world, newest_leader(now.world));
        self.spreading.retain_mut(|change| {
            let has_change = |end| world.history().includes(end, change.position);
            if !has_change(newest.end) {
                journal.add_sentence(change.entry, "A failover has since lost this change.");
                return false;
            }
            let behind = replicas(world).filter(|(_, it)| !has_change(it.end)).map(|(id, _)| id);
            let behind: Vec<NodeId> = behind.collect();
            if behind.is_empty() {
                let later = duration(now.step.time.since(change.saved_at));
                let entry = (!change.state.is_empty()).then_some(change.entry);
                journal.add_sentence(entry, &format!("Every node has it {later} later."));
                return false;
            }
            let is_blocked = |id: &NodeId| !world.is_link_intact(leader, *id) || !world.is_up(*id);
            let verb = if behind.iter().all(is_blocked) { "cannot reach" } else { "is not yet at" };
            let names: Vec<String> = behind.into_iter().map(name).collect();
            let state = format!("It {verb} {}. Waiting", english_list(&names));
            if state != change.state {
                journal.set_pending(change.entry, &state);
                change.state = state;
            }
            true
        });
    }

    /// Closes the requests that an app has dropped in a crash, or for a newer request.
    fn close_abandoned(&mut self, world: &Cluster, journal: &mut Journal) {
        self.open.retain(|op, entry| {
            let app = user(world, op.node);
            let reason = if world.slot(op.node).status == Status::Down {
                "crashed before an answer came"
            } else if app.reload != Some(op.number) && !app.saves.contains_key(&op.number) {
                "dropped this reload for a newer request"
            } else {
                return true;
            };
            journal.add_sentence(*entry, &format!("{}’s app {reason}.", name(op.node)));
            false
        });
    }

    /// Closes a failover that has no message left in flight, because the manager never resends.
    fn close_stuck_failover(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let is_stuck = |failover: &mut Failover| {
            let recent =
                now.envelopes.iter().rev().take_while(|it| it.sent_in_step >= failover.event);
            !recent.filter(|it| it.status.is_in_flight()).any(|it| {
                matches!(it.message, Message::NewEpoch { epoch } | Message::Report { epoch, .. }
                    | Message::Promote { epoch } if epoch == failover.epoch)
            })
        };
        if let Some(Failover { entry, epoch, .. }) = self.failover.take_if(is_stuck) {
            let text = format!(
                "Epoch {epoch} has no leader, because a fault interrupted the failover. The \
                 manager has no timer to retry it."
            );
            journal.add_sentence(entry, &text);
        }
    }

    fn score_saves(&mut self, world: &Cluster, journal: &mut Journal) {
        let history = world.history();
        let lost = history.lost_by(newest_leader(world).1).count();
        journal.complete_task_if(tasks::LOST_CHANGE, lost > self.lost);
        self.lost = lost;
        let recent = history.saves.iter().rev().take(Journal::RECENT_REQUESTS);
        let mut waits: Vec<Span> = recent.map(|save| save.latency).collect();
        sort_by_key(&mut waits, |wait| *wait);
        let typical = waits.get(waits.len() / 2).map_or(Figure::None, |it| Figure::Span(*it));
        journal.set_count(SAVED, history.saves.len() as u64, Tone::Plain);
        journal.set_count(LOST, self.lost as u64, Tone::Bad);
        journal.set_score(SAVE_WAIT, typical, Tone::Plain);
    }
}

fn score_reloads(journal: &mut Journal) {
    let (stale, all) = journal.recent_bad_and_total();
    let tone = if stale > 0 { Tone::Bad } else { Tone::Plain };
    journal.set_score(OUTDATED, Figure::Ratio(stale, all), tone);
}

/// Tells a bad outcome under its entry, or as an incident if the request came from Traffic.
fn report(journal: &mut Journal, entry: Option<EntryId>, title: &str, text: &str) {
    match entry {
        Some(entry) => journal.add_sentence(entry, text),
        None => journal.add_incident(title, text),
    }
}

fn actor(config: &LeaderFollower, id: NodeId) -> String {
    match id {
        _ if id == config.manager() => "The failover manager".to_string(),
        _ if USERS.contains(&id) => format!("{}’s app", name(id)),
        _ => name(id),
    }
}

/// Returns a sentence, with a leading space, if the user's app has missed the newest leader.
fn uninformed(world: &Cluster, id: NodeId) -> Option<String> {
    let (app, (leader, state)) = (user(world, id), newest_leader(world));
    (app.leader != leader && app.epoch < state.end.epoch).then(|| {
        let (user, leader) = (name(id), name(leader));
        format!(" {user}’s app missed the failover, so it has not heard that {leader} leads.")
    })
}

fn fate_outcome(receiver: &str, fate: MessageFault) -> String {
    let effect = match fate {
        MessageFault::Drop => "will not get this message",
        MessageFault::Duplicate => "may get this message twice",
        MessageFault::Hold | MessageFault::Delay(_) => "has to wait longer for this message",
        MessageFault::Deliver => "no longer has to wait for this message",
    };
    format!("{receiver} {effect}.")
}

fn fault_outcome(config: &LeaderFollower, world: &Cluster, fault: &Fault) -> String {
    match *fault {
        Fault::Heal => {
            let missed: String = USERS.into_iter().filter_map(|id| uninformed(world, id)).collect();
            format!("Every connection works again.{missed}")
        }
        Fault::Restart(id) | Fault::Resume(id) => match world.node(id) {
            Node::Replica(it) => format!("{} is running again, with {}.", name(id), it.newest()),
            Node::User(_) | Node::Manager(_) => format!("{} is running again.", actor(config, id)),
        },
        Fault::Crash(id) | Fault::Pause(id) if id == config.manager() => {
            "No failover can start until the manager runs again.".to_string()
        }
        Fault::Crash(id) | Fault::Pause(id) if USERS.contains(&id) => {
            format!("{} cannot save or reload until the app runs again.", name(id))
        }
        _ => prospect_of_saves(config, world),
    }
}

/// Returns the number of followers whose ACKs the leader waits for.
fn acks_awaited(config: &LeaderFollower) -> u16 {
    if config.off.intersects(Line::WaitForAcks.into()) { 0 } else { config.acks_needed() }
}

/// Says how many followers a save waits for, and so how many may fail.
fn tolerance(config: &LeaderFollower) -> String {
    match (acks_awaited(config), config.followers() - acks_awaited(config)) {
        (0, _) => "“Saved” does not wait for a follower.".to_string(),
        (_, 0) => "“Saved” waits for every follower, so one crash blocks it.".to_string(),
        (_, spare) => format!("“Saved” waits for one follower, so {spare} may be down."),
    }
}

fn followers_reached(config: &LeaderFollower, world: &Cluster, leader: NodeId) -> u16 {
    config.peers(leader).filter(|it| can_communicate(world, leader, *it)).count() as u16
}

/// Returns the fault that keeps the saves of the user `id` from being confirmed now.
fn obstacle(config: &LeaderFollower, world: &Cluster, id: NodeId) -> Option<String> {
    let leader = user(world, id).leader;
    let (user, node) = (name(id), name(leader));
    if !can_communicate(world, id, leader) {
        return Some(format!("{user} cannot reach {node}, so saves get no answer."));
    }
    if !matches!(world.node(leader), Node::Replica(it) if it.is_leader) {
        return Some(format!("{user}’s saves go to {node}, which does not lead and ignores them."));
    }
    let (reached, needed) = (followers_reached(config, world, leader), acks_awaited(config));
    let followers = pluralize(reached, "follower");
    (reached < needed)
        .then(|| format!("{node} reaches {followers} but needs {needed}, so it confirms no save."))
}

/// Says what happens to a save that Ana makes now.
fn prospect_of_saves(config: &LeaderFollower, world: &Cluster) -> String {
    let leader = user(world, ANA).leader;
    let node = name(leader);
    obstacle(config, world, ANA).unwrap_or_else(|| match followers_reached(config, world, leader) {
        0 => format!("{node} still confirms Ana’s saves, although it reaches no follower."),
        count => {
            format!("Ana can still save at {node}, which reaches {}.", pluralize(count, "follower"))
        }
    })
}
