//! The SWIM story: a member crashes, is declared dead and rejoins. Then a second member is merely
//! slow. This file decides at which step each part of the story appears, and when it is told
//! again. The wording is in `wording/mod.rs`.
//!
//! A part is triggered by what happens in a step, not by the script, so it can narrate any run.

pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod wording;

use crate::FailureDetector;
use crate::engine::algorithm::Line;
use crate::engine::message;
use crate::engine::protocol::Node;
use crate::engine::swim::member::Phase;
use crate::engine::swim::member_status::{Incarnation, MemberStatus, State};
use crate::engine::swim::message::{Message, Note, Source};
use crate::engine::swim::{Member, Order};
use lesson::kit::faults::{crashed_node, fault_in_step};
use lesson::kit::story::part;
use lesson::narration::Narration;
use lesson::{Beat, Moment};
use sim::{Fault, NodeId, World};
use wording::{Audience, UpdateOrder};

pub(crate) type Now<'m> = Moment<'m, FailureDetector>;

/// Returns the parts of the story.
pub(crate) fn parts() -> Vec<Beat<FailureDetector>> {
    vec![
        part("group", group),
        part("probe", probe),
        part("member-crash", crash),
        part("ask-others", ask_others),
        part("suspect", suspect),
        part("second", second_suspicion),
        part("dead", declared_dead),
        part("all-know", all_know),
        part("new-instance", new_instance),
        part("joins", joins),
        part("pause", pause),
        part("refutes", refutes),
        part("false-death", false_death),
        part("was-paused", was_paused),
    ]
}

/// Returns the story's questions and its ending. A detection is told both for a crashed member and
/// for a live one, whose death has a part of its own.
pub(crate) fn narration() -> Narration<FailureDetector> {
    Narration::ending_with(ending::ending)
        .question("member-crash", questions::first_ping)
        .question("ask-others", questions::indirect_ack)
        .question("suspect", questions::suspicion_outcome)
        .question("pause", questions::reaction_to_pause)
        .once_per_outcome("suspect", |now| Some(truth(now, suspicion(now)?.1)))
        .once_per_outcome("dead", |now| {
            let about = find(now, |_, note| marked_dead(note).filter(|_| is_own_verdict(note)))?;
            Some(truth(now, about)).filter(|it| *it == CRASHED)
        })
        .once_per_outcome("all-know", |now| Some(truth(now, newly_dead_to_all(now)?)))
        .once_per_outcome("refutes", |now| {
            let (who, of) = refutation(now)?;
            Some(if is_declared_dead(now, who, of) { "too late" } else { "in time" })
        })
}

const CRASHED: &str = "crashed";

/// Returns whether `who` has really crashed, as the outcome of a part.
fn truth(now: &Now, who: NodeId) -> &'static str {
    now.world.history().swim.down_since(who).map_or("not crashed", |_| CRASHED)
}

// Helpers that inspect the current step.

/// Returns the SWIM notes of this step.
pub(crate) fn notes<'m>(now: &Now<'m>) -> impl Iterator<Item = (NodeId, &'m Note)> {
    now.notes().filter_map(|(who, note)| match note {
        message::Note::Swim(note) => Some((who, note)),
        _ => None,
    })
}

pub(crate) fn find<T>(now: &Now, pick: impl Fn(NodeId, &Note) -> Option<T>) -> Option<T> {
    notes(now).find_map(|(who, note)| pick(who, note))
}

/// Returns the member that `note` marks as dead, if any.
pub(crate) fn marked_dead(note: &Note) -> Option<NodeId> {
    match note {
        Note::Learns { about, is, .. } if is.state == State::Dead => Some(*about),
        Note::Misses { about, .. } => Some(*about),
        _ => None,
    }
}

/// Returns whether `note` reports the member's own finding, as opposed to news from another.
fn is_own_verdict(note: &Note) -> bool {
    matches!(
        note,
        Note::Learns { from: Source::Silence | Source::Unrefuted(_), .. } | Note::Misses { .. }
    )
}

/// Returns the member whose own ping raises a suspicion in this step, and the suspect.
pub(crate) fn suspicion(now: &Now) -> Option<(NodeId, NodeId)> {
    find(now, |who, note| match note {
        Note::Learns { about, is, from: Source::Silence, .. } if is.state == State::Suspect => {
            Some((who, *about))
        }
        _ => None,
    })
}

/// Returns the member that raises its incarnation in this step, and the new incarnation.
pub(crate) fn refutation(now: &Now) -> Option<(NodeId, Incarnation)> {
    find(now, |who, note| match note {
        Note::Refutes { of } => Some((who, *of)),
        _ => None,
    })
}

/// Returns whether a running member lists this instance of `who` as dead.
fn is_declared_dead(now: &Now, who: NodeId, of: Incarnation) -> bool {
    let mut entries = members(now.world).filter_map(|(_, member)| member.roster.get(&who));
    entries.any(|entry| entry.state == State::Dead && entry.incarnation.generation == of.generation)
}

/// Returns the members that are up and in the group.
pub(crate) fn members(world: &World<FailureDetector>) -> impl Iterator<Item = (NodeId, &Member)> {
    world.nodes().filter_map(move |(id, node)| match node {
        Node::Member(member) if world.is_up(id) && member.phase == Phase::In => Some((id, member)),
        _ => None,
    })
}

/// Returns whether each of the other running members lists `who` as dead or does not list it.
pub(crate) fn is_dead_to_all(now: &Now, who: NodeId) -> bool {
    members(now.world).filter(|(id, _)| *id != who).all(|(_, member)| {
        member.roster.get(&who).is_none_or(|entry: &MemberStatus| entry.state == State::Dead)
    })
}

/// Returns the order in which members choose whom to ping.
fn probe_order(now: &Now) -> Order {
    match now.protocol.swim.probe {
        Order::RoundRobin if !now.protocol.is_enabled(Line::ShuffledRound) => Order::Random,
        order => order,
    }
}

fn update_order(now: &Now) -> UpdateOrder {
    if now.protocol.is_enabled(Line::LaterWins) {
        UpdateOrder::LaterWins
    } else {
        UpdateOrder::Unordered
    }
}

// Story parts: the opening.

fn group(now: &Now) -> Option<String> {
    (now.step.index == 0).then(|| wording::group(&now.protocol.swim))
}

fn probe(now: &Now) -> Option<String> {
    let (who, target) = find(now, |who, note| match note {
        Note::Probes { target, .. } => Some((who, *target)),
        _ => None,
    })?;
    Some(wording::probe(who, target, probe_order(now) == Order::Random))
}

// A member crashes and is detected.

fn crash(now: &Now) -> Option<String> {
    Some(wording::crash(crashed_node(now)?, now.protocol.swim.probe == Order::Everybody))
}

fn ask_others(now: &Now) -> Option<String> {
    find(now, |who, note| match note {
        Note::AsksOthers { target, relays } => Some(wording::asks_others(who, *target, relays)),
        _ => None,
    })
}

pub(crate) fn suspect(now: &Now) -> Option<String> {
    let (who, about) = suspicion(now)?;
    let Node::Member(member) = now.world.node(who) else { return None };
    let time = member.suspicions.get(&about)?.timeout();
    if !now.protocol.is_enabled(Line::Refute) {
        return Some(wording::irrefutable(who, about, time));
    }
    let audience =
        match [Line::SpreadNews, Line::TellSuspect].map(|line| now.protocol.is_enabled(line)) {
            [true, _] => Audience::Everybody,
            [_, true] => Audience::Suspect,
            _ => Audience::Nobody,
        };
    Some(wording::suspect(&now.protocol.swim, (who, about), time, audience))
}

fn second_suspicion(now: &Now) -> Option<String> {
    find(now, |who, note| match note {
        Note::Confirmed { about, by, left, .. } => {
            Some(wording::second_suspicion(who, *by, *about, *left))
        }
        _ => None,
    })
}

fn declared_dead(now: &Now) -> Option<String> {
    find(now, |who, note| declaration(now, who, note))
}

/// Narrates `note` if `who` declares a member dead in it.
pub(crate) fn declaration(now: &Now, who: NodeId, note: &Note) -> Option<String> {
    match note {
        Note::Learns { about, is, from, .. } if is.state == State::Dead => match from {
            Source::Unrefuted(after) => {
                Some(wording::unrefuted(who, *about, *after, update_order(now)))
            }
            Source::Silence => Some(wording::dead_at_once(who, *about)),
            _ => None,
        },
        Note::Misses { about, periods } => Some(wording::missed(who, *about, *periods)),
        _ => None,
    }
}

/// Returns the member whose death the last uninformed member learns of in this step.
fn newly_dead_to_all(now: &Now) -> Option<NodeId> {
    find(now, |_, note| marked_dead(note).filter(|about| is_dead_to_all(now, *about)))
}

/// Narrates the step after which all running members know of a death. This happens when the last
/// uninformed member learns of the death. It also happens when that member crashes, pauses or
/// leaves.
fn all_know(now: &Now) -> Option<String> {
    let mut dead = Vec::from_iter(newly_dead_to_all(now));
    let leaves =
        |_, note: &Note| matches!(note, Note::Leaves { .. } | Note::Believes).then_some(());
    let pauses = matches!(fault_in_step(now), Some(Fault::Pause(_)));
    if pauses || crashed_node(now).is_some() || find(now, leaves).is_some() {
        // Read two rosters, because the first member may be the one that was wrongly declared dead.
        let lists = members(now.world).take(2).flat_map(|(_, member)| member.roster.iter());
        dead.extend(lists.filter(|(_, is)| is.state == State::Dead).map(|(id, _)| *id));
    }
    let about = dead.into_iter().find(|about| is_dead_to_all(now, *about))?;
    let down = now.world.history().swim.down_since(about);
    let period = now.protocol.swim.period;
    let periods = down.map(|down| now.step.time.since(down).0.div_ceil(period.0).max(1));
    Some(wording::all_know(about, periods))
}

// The crashed member rejoins.

fn new_instance(now: &Now) -> Option<String> {
    find(now, |who, note| match note {
        Note::Begins { of } if of.generation > 1 => {
            let Node::Member(member) = now.world.node(who) else { return None };
            Some(wording::new_instance(who, member.phase, of.generation, update_order(now)))
        }
        _ => None,
    })
}

fn joins(now: &Now) -> Option<String> {
    let sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]);
    let mut welcomes = sent.filter(|envelope| {
        matches!(envelope.message, message::Message::Swim(Message::Welcome { .. }))
    });
    let name = welcomes.next()?.name;
    let join_update = find(now, |_, note| match note {
        Note::Learns { from: Source::Joins, .. } => Some(()),
        _ => None,
    });
    let spreads = join_update.is_some() && now.protocol.is_enabled(Line::SpreadNews);
    let audience = if spreads { Audience::Everybody } else { Audience::Nobody };
    Some(wording::joins(name.from, name.to, audience, probe_order(now)))
}

// Another member is merely slow.

fn pause(now: &Now) -> Option<String> {
    match fault_in_step(now) {
        Some(Fault::Pause(who)) => Some(wording::pause(*who)),
        _ => None,
    }
}

pub(crate) fn refutes(now: &Now) -> Option<String> {
    let (who, of) = refutation(now)?;
    let hears_of_death =
        |(_, note): (_, &Note)| matches!(note, Note::Accused { is, .. } if is.state == State::Dead);
    if is_declared_dead(now, who, of) || notes(now).any(hears_of_death) {
        return Some(wording::refutes_too_late(who, of));
    }
    let rules = [Line::LaterWins, Line::OwnIncarnation];
    Some(wording::refutes(who, of, !rules.into_iter().all(|rule| now.protocol.is_enabled(rule))))
}

fn false_death(now: &Now) -> Option<String> {
    let (who, about) = now.world.history().swim.offences.false_death?;
    Some(wording::false_death(who, about))
}

fn was_paused(now: &Now) -> Option<String> {
    find(now, |who, note| match note {
        Note::Asleep { late } => Some(wording::was_paused(who, *late)),
        _ => None,
    })
}
