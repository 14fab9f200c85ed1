//! Defines the story that narrates a run of the quorum pattern. The script supplies the run's
//! requests and faults. Each story part is a short text that appears when a certain event occurs.
//! Some parts also ask the learner to predict what happens next.
//!
//! A story part depends only on the events of the run, not on the script, so it can narrate any
//! run. The wording of the parts is in `text.rs`.

use super::history::Entry;
use super::message::{Command, Message, Note, OpKind};
use super::record::{Copy, INITIAL_VERSION, Version};
use super::text::{self, CrashLoss, MissReason};
use super::{Conflict, Line, Quorum, Workload};
use crate::lesson::{AlternateAnswer, Beat, Cue, Moment};
use crate::patterns::kit::faults::{crashed, restarted};
use crate::patterns::kit::story::part;
use crate::patterns::kit::tables::when;
use crate::sim::simulation::DeliveryStatus;
use crate::sim::{
    Fault, Intervention, MessageFault, NodeId, Outcome, Protocol, Span, Status, Time,
};

pub(super) type Now<'m> = Moment<'m, Quorum>;

const A: NodeId = NodeId(0);

/// Returns the scripted interventions of the selected workload.
pub(super) fn script(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    match quorum.workload {
        Workload::Scenario => scenario(quorum),
        Workload::Probe => probe(quorum),
        Workload::Busy => busy(quorum),
        Workload::Empty => Vec::new(),
    }
}

/// Returns the value for a scripted write. Values may repeat, since versions distinguish the
/// copies.
fn allergy(number: u64) -> &'static str {
    const ALL: [&str; 7] =
        ["penicillin", "latex", "peanuts", "aspirin", "pollen", "bee stings", "iodine"];
    ALL[(number % 7) as usize]
}

fn write(at: NodeId, value: &str) -> Intervention<Quorum> {
    Intervention::Command(at, Command::Write(value.to_string()))
}

fn read(at: NodeId) -> Intervention<Quorum> {
    Intervention::Command(at, Command::Read)
}

/// The default scenario. One clinic is down and, with five or more clinics, another is slow. A
/// write is confirmed without those clinics. Then the crashed clinic restarts, and other doctors
/// read.
fn scenario(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    let n = quorum.n;
    let last = NodeId(n - 1);
    let mut cues = Vec::new();
    let slow = (n >= 5).then(|| NodeId(n - 2));
    if let Some(to) = slow {
        let delay = quorum.delay.times(12);
        let is_slow_write = move |from, to_, message: &Message| {
            (from, to_) == (A, to) && matches!(message, Message::Write { .. })
        };
        cues.push(Cue::sent(
            is_slow_write,
            MessageFault::Delay(delay),
            text::slow_write(to, delay),
        ));
    }
    if n >= 3 {
        cues.push(Cue::at(Time(3_000), Intervention::Fault(Fault::Crash(last))));
    }
    cues.push(Cue::at(Time(6_000), write(A, "penicillin")));
    if n >= 3 {
        let restart = Intervention::Fault(Fault::Restart(last));
        cues.push(Cue::once(ended(OpKind::Write, 1), Span::ms(2), restart));
    }
    let first = match (quorum.clients, slow) {
        (1, _) => A,
        (_, Some(slow)) => slow,
        (_, None) => NodeId(1 % n),
    };
    cues.push(Cue::once(ended(OpKind::Write, 1), Span::ms(6), read(first)));
    for doctor in 3..=quorum.clients {
        let at = NodeId((doctor - 2) % n);
        let earlier = usize::from(doctor - 2);
        cues.push(Cue::once(ended(OpKind::Read, earlier), Span::ms(6), read(at)));
    }
    cues
}

/// The probe workload: sequential writes, then one read. The setting `after` is the time from the
/// end of the last write to the start of the read. This is the experiment of Probabilistically
/// Bounded Staleness (Bailis and others 2012).
fn probe(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    let Quorum { writes, after, .. } = *quorum;
    let reader = NodeId(1 % quorum.n);
    let mut cues = vec![Cue::at(Time(0), write(A, allergy(0)))];
    for number in 1..writes {
        let earlier = number as usize;
        let next = write(A, allergy(number.into()));
        cues.push(Cue::once(ended(OpKind::Write, earlier), Span(0), next));
    }
    cues.push(Cue::once(ended(OpKind::Write, writes as usize), after, read(reader)));
    cues
}

/// The busy workload. Each doctor alternates between writes and reads. With d as the mean message
/// delay, she makes a request every 4d. Doctor k works at clinic k (modulo N), and makes each
/// request d later than doctor k − 1.
fn busy(quorum: &Quorum) -> Vec<Cue<Quorum>> {
    const TURNS: u64 = 6;
    let mut cues = Vec::new();
    for turn in 0..TURNS {
        for doctor in 0..u64::from(quorum.clients) {
            let at = NodeId((doctor % u64::from(quorum.n)) as u16);
            let time = Time(quorum.delay.0 * (turn * 4 + doctor) + 1_000);
            let request = match (turn + doctor) % 2 {
                0 => write(at, allergy(turn * u64::from(quorum.clients) + doctor)),
                _ => read(at),
            };
            cues.push(Cue::at(time, request));
        }
    }
    cues
}

/// Returns a trigger that fires once `count` operations of this kind have succeeded or failed.
fn ended(kind: OpKind, count: usize) -> impl Fn(&Now) -> bool {
    move |now| {
        let has_ended = now.notes().any(|(_, note)| match note {
            Note::Saved { .. } => kind == OpKind::Write,
            Note::Answered { .. } => kind == OpKind::Read,
            Note::Refused { ask: failed, .. } => kind == *failed,
            _ => false,
        });
        let ended = || {
            let entries = now.world.history().entries();
            entries.filter(|(_, entry)| entry.ask == kind && entry.ended.is_some()).count()
        };
        has_ended && ended() >= count
    }
}

/// Returns the story parts that can occur under these settings.
pub(super) fn parts(quorum: &Quorum) -> Vec<Beat<Quorum>> {
    // The "at-once" and "clocks" parts assume that the newest version wins. That is true only if
    // all of these rules are on. If one is off, those parts are left out, and the report of the
    // violated guarantee explains the outcome instead.
    let required_rules =
        [Line::NewestCopy, Line::KeepNewest, Line::SaveFirst, Line::BreakTies, Line::NumberOnce];
    let newest_wins = quorum.conflict == Conflict::LastWriterWins
        && required_rules.into_iter().all(|line| quorum.is_enabled(line));
    let mut all = vec![
        part("record", record),
        part("crash", crash),
        part("write", writes).asking(text::WILL_IT_SUCCEED, some_are_down, write_ended),
        part("confirmed", confirmed),
        part("write-fails", write_fails),
        part("restart", restart).asking(text::WILL_THEY_CATCH_UP, copies_differ, caught_up),
        part("read", reads).asking(text::WHAT_WILL_IT_SHOW, copies_differ, read_ended),
        part("answer", answer),
    ];
    if newest_wins {
        all.push(part("at-once", lost_update));
    }
    if newest_wins && quorum.goes_by_clocks() {
        all.push(part("clocks", lost_to_clock_skew));
    }
    all.push(part("repair", repair));
    all.push(part("converged", converged));
    all
}

fn record(now: &Now) -> Option<String> {
    (now.step.index == 0).then(|| text::record(now.protocol))
}

fn crash(now: &Now) -> Option<String> {
    let node = crashed(now)?;
    let loses = match (now.protocol.is_replica(node), now.protocol.is_enabled(Line::SaveFirst)) {
        (false, _) => CrashLoss::Hints,
        (true, false) => CrashLoss::Copy,
        (true, true) => CrashLoss::Nothing,
    };
    Some(text::crash(node, loses))
}

fn restart(now: &Now) -> Option<String> {
    let node = restarted(now).filter(|node| now.protocol.is_replica(*node))?;
    let copy = &now.world.node(node).copy;
    Some(text::restart(node, copy, now.protocol.is_enabled(Line::SaveFirst)))
}

fn writes(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Writing { version, value, to, needs, .. } => {
            Some(text::write(node, value, *version, *to, *needs))
        }
        _ => None,
    })
}

fn write_fails(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Refused { ask: OpKind::Write, had, needs, sent, .. } => {
            Some(text::write_fails(*had, *needs, *sent))
        }
        _ => None,
    })
}

fn repair(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Stale { owner, had, newest } => Some(text::repair(node, *owner, had, newest)),
        _ => None,
    })
}

fn answer(now: &Now) -> Option<String> {
    fresh(now)?;
    let history = now.world.history();
    let (_, entry, copy, newest) = history.last_read()?;
    let missed = history.missed(copy, entry.began, now.protocol.conflict);
    let miss = missed.first().map(|version| miss_reason(now, *version, copy, newest));
    let by_wrong_clocks = now.protocol.goes_by_clocks() && history.skewed().is_some();
    Some(text::answer(now.protocol, copy, miss, by_wrong_clocks))
}

/// Returns why the last read missed `version`. The read returned `copy`, and the newest copy among
/// its replies was `newest`.
fn miss_reason(now: &Now, version: Version, copy: &Copy, newest: &Copy) -> MissReason {
    let covers = |copy: &Copy| copy.covers(version, now.protocol.conflict);
    let lacking =
        now.world.history().last_replies().iter().filter(|(_, reply)| !covers(reply)).count();
    let is_hinted = now.flights.iter().any(|flight| {
        !now.protocol.is_replica(flight.name.from)
            && matches!(flight.journey, DeliveryStatus::Arrived(_))
            && matches!(flight.message, Message::Ack { version: of, .. } if of == version)
    });
    if covers(copy) {
        MissReason::Outranked
    } else if covers(newest) {
        MissReason::Ignored
    } else if is_hinted {
        MissReason::Hinted(lacking)
    } else {
        MissReason::NotInReplies(lacking)
    }
}

fn reads(now: &Now) -> Option<String> {
    let reads = |(_, note): &(NodeId, &Note)| matches!(note, Note::Reading { .. });
    let (node, _) = now.notes().find(reads)?;
    if now.step.applied.crashed.is_some() {
        return Some(text::read_crashes(node));
    }
    let own = now.protocol.is_replica(node).then(|| &now.world.node(node).copy);
    Some(text::read(now.protocol, node, own))
}

fn confirmed(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Saved { version, needs, .. } => {
            let lacking =
                now.protocol.replicas().filter(|id| !has_version(now, *id, *version)).count();
            let is_late = |id: &NodeId| {
                !has_version(now, *id, *version) && awaits_write(now, (node, *id), *version)
            };
            let late = now.protocol.replicas().find(is_late);
            Some(text::confirmed(node, *version, *needs, lacking, late))
        }
        _ => None,
    })
}

/// Whether the write of `version` is in flight to a clinic that is up and reachable.
fn awaits_write(now: &Now, (from, to): (NodeId, NodeId), version: Version) -> bool {
    let mut sent = now.flights.iter().filter(|it| (it.name.from, it.name.to) == (from, to));
    now.world.is_up(to)
        && now.world.reaches(from, to)
        && sent.any(|it| match (&it.message, &it.journey) {
            (Message::Write { copy, .. }, DeliveryStatus::Due(_)) => copy.newest() == version,
            _ => false,
        })
}

/// Returns a clinic's copy. A copy that was only in memory is gone while the clinic is down.
fn copy_at(now: &Now, id: NodeId) -> Copy {
    let slot = now.world.slot(id);
    match slot.status == Status::Down && !now.protocol.is_enabled(Line::SaveFirst) {
        true => Copy::default(),
        false => slot.node.copy.clone(),
    }
}

/// Whether a clinic has this version, or one that has replaced it.
fn has_version(now: &Now, id: NodeId, version: Version) -> bool {
    copy_at(now, id).covers(version, now.protocol.conflict)
}

/// Whether the read that completed in this step saw every write confirmed before it began. Returns
/// `None` if there is no such read or no such write.
fn fresh(now: &Now) -> Option<bool> {
    now.notes().find(|(_, note)| matches!(note, Note::Answered { .. }))?;
    let history = now.world.history();
    let (_, entry, copy, _) = history.last_read()?;
    history.saved_before(entry.began).next()?;
    Some(history.missed(copy, entry.began, now.protocol.conflict).is_empty())
}

fn versioned_value(write: &Entry) -> Option<text::VersionedValue<'_>> {
    Some((write.value.as_str(), write.version?))
}

/// Narrates a lost update: a confirmed write that no read can return anymore, because every read
/// quorum includes a clinic that holds a concurrent write instead.
fn lost_update(now: &Now) -> Option<String> {
    // Copies change and writes are confirmed only when a message arrives.
    now.arrived()?;
    let (history, quorum) = (now.world.history(), now.protocol);
    let versions = || quorum.replicas().map(|id| now.world.node(id).copy.newest());
    let winner = history.write_of(versions().max()?)?;
    let holders = versions().filter(|version| Some(*version) == winner.version).count();
    if holders + usize::from(quorum.r) <= usize::from(quorum.n) {
        return None;
    }
    // A deliberate overwrite is not a lost update. A winner that knew of the write has a higher
    // counter, so exclude that case.
    let number = |write: &Entry| write.version.map(|version| version.counter);
    let beaten = |write: &&Entry| {
        let is_concurrent = !write.precedes(winner) && !winner.precedes(write);
        is_concurrent && write.version < winner.version && number(winner) <= number(write)
    };
    // Search backward from the most recently confirmed write. Stop at a write that was confirmed
    // before the winner began. Neither that write nor any earlier one is concurrent with the
    // winner.
    let recent = history.confirmed().rev().take_while(|write| !write.precedes(winner));
    let lost = recent.filter(beaten).last()?;
    let read = read_before(now, lost, winner).or_else(|| read_before(now, winner, lost));
    Some(text::lost_update(
        versioned_value(lost)?,
        versioned_value(winner)?,
        (holders, quorum.n),
        read,
    ))
}

/// Checks whether the coordinator of `later` had read `write` before `later` began. If so, returns
/// that coordinator and the value of `write`.
fn read_before<'e>(now: &Now, write: &'e Entry, later: &Entry) -> Option<(NodeId, &'e str)> {
    let clinic = NodeId(later.version?.clinic - 1);
    let has_read = now.world.history().reads().into_iter().any(|(op, read, copy, _)| {
        let is_earlier = read.ended.as_ref().is_some_and(|(position, ..)| *position < later.began);
        op.at == clinic && is_earlier && Some(copy.newest()) == write.version
    });
    has_read.then_some((clinic, write.value.as_str()))
}

/// Narrates a write that is lost through clock skew: it began after another write was confirmed,
/// but got a lower timestamp.
fn lost_to_clock_skew(now: &Now) -> Option<String> {
    now.arrived()?;
    let history = now.world.history();
    history.skewed()?;
    let last = history.confirmed().last()?;
    let won = |write: &&Entry| write.version > last.version && write.precedes(last);
    let earlier = history.confirmed().find(won)?;
    Some(text::lost_to_clock_skew(versioned_value(last)?, versioned_value(earlier)?))
}

fn converged(now: &Now) -> Option<String> {
    now.arrived()?;
    let copy = |id: NodeId| copy_at(now, id);
    let same = now.protocol.replicas().all(|id| copy(id) == copy(A));
    let new = copy(A).newest() != INITIAL_VERSION;
    (same && new).then(|| text::converged(now.protocol.n, &copy(A)))
}

/// For each question, runs in which the correct answer differs from that of the default run. Each
/// link opens at the moment of the question.
pub(super) const ELSEWHERE: &[AlternateAnswer] = &[
    when("write", 1, "w=5&do=0.delay.A-E.1.40ms~20ms.restart.E&at=3"),
    when("write", 2, "w=5&at=2"),
    when("restart", 1, "anti_entropy=10ms&skip=5&at=23"),
    when("restart", 2, "read_repair=off&skip=2~4~5&do=11ms.crash.E~21ms.restart.E&at=12"),
    when("read", 1, "r=2&seed=2&at=12"),
    when("read", 2, "r=5&do=24ms.crash.B&at=13"),
];

// The functions below give each question's precondition, and its correct answer as an index into
// the options in `text.rs`.

fn some_are_down(now: &Now) -> bool {
    now.protocol.replicas().any(|id| now.world.slot(id).status == Status::Down)
}

/// Whether some copies are older than others.
fn copies_differ(now: &Now) -> bool {
    now.protocol.replicas().any(|id| now.world.node(id).copy != now.world.node(A).copy)
}

fn write_ended(now: &Now) -> Option<usize> {
    const OTHERS_ARE_ENOUGH: usize = 0;
    const IT_WAITS_FOR_EVERY_CLINIC: usize = 1;
    const IT_FAILS: usize = 2;
    now.notes().find_map(|(_, note)| match note {
        Note::Saved { version, .. } => {
            let waited = |id| now.world.is_up(id) && has_version(now, id, *version);
            let all = now.protocol.replicas().all(waited);
            Some(if all { IT_WAITS_FOR_EVERY_CLINIC } else { OTHERS_ARE_ENOUGH })
        }
        Note::Refused { ask: OpKind::Write, .. } => Some(IT_FAILS),
        _ => None,
    })
}

/// Answers the question of how the stale clinics catch up. There are three answers: they are still
/// stale when a read begins, a hint or anti-entropy updates them, or the write itself arrives late.
fn caught_up(now: &Now) -> Option<usize> {
    const NOT_BEFORE_A_READ: usize = 0;
    const UNPROMPTED: usize = 1;
    const LATE: usize = 2;
    if copies_differ(now) {
        let reads = now.notes().any(|(_, note)| matches!(note, Note::Reading { .. }));
        return reads.then_some(NOT_BEFORE_A_READ);
    }
    match now.arrived()? {
        (_, _, Message::Replay { .. } | Message::Sync { .. }) => Some(UNPROMPTED),
        (_, to, Message::Write { copy, .. }) => (now.world.node(to).copy == *copy).then_some(LATE),
        _ => None,
    }
}

fn read_ended(now: &Now) -> Option<usize> {
    const THE_LATEST: usize = 0;
    const AN_OLD_VERSION: usize = 1;
    const AN_ERROR: usize = 2;
    now.notes().find_map(|(_, note)| match note {
        // `fresh` is `None` if no write had been confirmed. Such a read cannot be stale, so it
        // counts as showing the latest version.
        Note::Answered { .. } if fresh(now) == Some(false) => Some(AN_OLD_VERSION),
        Note::Answered { .. } => Some(THE_LATEST),
        Note::Refused { ask: OpKind::Read, .. } => Some(AN_ERROR),
        _ => None,
    })
}

/// Returns a custom caption for two kinds of step: a doctor's request, and a clinic's message to
/// itself. A message to itself stands for an access to the clinic's own disk. By the time that
/// message arrives, the clinic may already hold a newer version than the one in the message.
pub(super) fn caption(now: &Now) -> Option<String> {
    if let Some((node, command)) = now.command() {
        return (now.step.applied.outcome == Outcome::Done)
            .then(|| text::command_caption(node, command));
    }
    let (_, to, message) = now.arrived().filter(|(from, to, _)| from == to)?;
    let local = &now.world.node(to).copy;
    let is_newer = match message {
        Message::Write { copy, .. } | Message::Repair { copy } => {
            local.covers(copy.newest(), now.protocol.conflict)
        }
        Message::Ack { version, .. } => local.covers(*version, now.protocol.conflict),
        _ => false,
    };
    Some(text::own_message(now.protocol, to, message, local, is_newer))
}
