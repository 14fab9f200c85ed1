//! Narrates a quorum run. This file detects notable moments, such as a lost update, and works out
//! why a read was stale. Each such moment becomes a part of the story. The wording is in
//! `wording/mod.rs`. Chapters have their own narration.
//!
//! A part depends only on the run's events, not on `script.rs`, so it can narrate any run. Some
//! parts ask the learner a question from `questions.rs`. The last is in `ending.rs`.

pub(crate) mod adds;
pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod wording;

use crate::checks::completeness::Add;
use crate::checks::history::Outcome;
use crate::checks::history::{self, Entry, History};
use crate::engine::chart::{has_chart, is_chart};
use crate::engine::message::{Message, Note, OpKind};
use crate::engine::record::{Copy, INITIAL_VERSION, Version};
use crate::text::names::value_text;
use crate::{Conflict, Line, Quorum};
use lesson::kit::faults::{crashed_node, restarted_node};
use lesson::kit::story::{find_note, part};
use lesson::narration::Narration;
use lesson::{Beat, Moment};
use sim::simulation::DeliveryStatus;
use sim::{NodeId, Protocol, Status, World};
use wording::{CrashLoss, MissReason, Unconfirmed};

pub(crate) type Now<'m> = Moment<'m, Quorum>;

pub(crate) const A: NodeId = NodeId(0);

/// Returns the story parts that can occur under these settings.
pub(crate) fn parts(quorum: &Quorum) -> Vec<Beat<Quorum>> {
    // The two parts about lost writes, "at-once" and "clocks", assume that the newest version wins.
    // That is true only if all of these rules are on. If one is off, those parts are left out, and
    // the report of the violated guarantee explains the outcome instead.
    let required_rules =
        [Line::NewestCopy, Line::KeepNewest, Line::SaveFirst, Line::BreakTies, Line::NumberOnce];
    let newest_wins = quorum.conflict == Conflict::LastWriterWins
        && required_rules.into_iter().all(|line| quorum.is_enabled(line));
    let mut all = vec![
        part("record", record),
        part("crash", crash),
        part("write", writes),
        part("confirmed", adds::confirmed),
        part("write-fails", write_fails),
        part("restart", restart),
        part("read", reads),
        part("answer", answer),
    ];
    if newest_wins {
        all.push(part("at-once", lost_update));
    }
    if newest_wins && quorum.timestamps_commands() {
        all.push(part("clocks", lost_to_clock_skew));
    }
    all.push(part("repair", repair));
    all.push(part("converged", converged));
    all
}

pub(crate) fn narration() -> Narration<Quorum> {
    let narration = Narration::ending_with(ending::ending)
        .part(part("read-fails", read_fails))
        .question("write", questions::write)
        .question("restart", questions::restart)
        .question("read", questions::read)
        .once_per_outcome("converged", |now| {
            let (.., Message::Write { copy, .. }) = now.delivered_message()? else { return None };
            let common = has_chart(copy).then(|| common_copy(now.protocol, now.world))??;
            adds::kept_chart(now, &common).map(|_| "rivals")
        })
        .once_per_outcome("write", |now| is_second_try(now).then_some("again"))
        .once_per_outcome("answer", |now| Some(read_result(now)?.kind()));
    adds::extend(narration)
}

fn record(now: &Now) -> Option<String> {
    (now.step.index == 0).then(|| wording::record(now.protocol))
}

fn crash(now: &Now) -> Option<String> {
    let node = crashed_node(now)?;
    let loses = match (now.protocol.is_replica(node), now.protocol.is_enabled(Line::SaveFirst)) {
        (false, _) => CrashLoss::Hints,
        (true, false) => CrashLoss::Copy,
        (true, true) => CrashLoss::Nothing,
    };
    Some(wording::crash(node, loses))
}

pub(crate) fn restarted_replica(now: &Now) -> Option<NodeId> {
    restarted_node(now).filter(|node| now.protocol.is_replica(*node))
}

fn restart(now: &Now) -> Option<String> {
    let node = restarted_replica(now)?;
    let copy = &now.world.node(node).copy;
    Some(wording::restart(node, copy, now.protocol.is_enabled(Line::SaveFirst)))
}

fn writes(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Writing { version, value, to, needs, .. } if !is_chart(value) => {
            let lead = if is_second_try(now) { "The doctor tries again. " } else { "" };
            Some(lead.to_string() + &wording::write(node, value, *version, *to, *needs))
        }
        _ => None,
    })
}

/// Whether this step begins to write a value whose earlier write has failed.
fn is_second_try(now: &Now) -> bool {
    let mut requests = now.world.history().entries().map(|(_, request)| request);
    now.notes().any(|(_, note)| {
        let Note::Writing { value, .. } = note else { return false };
        requests.any(|it| it.value == *value && matches!(it.ended, Some((.., Outcome::Refused))))
    })
}

pub(crate) fn write_fails(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Refused { op, ask: OpKind::Write, had, needs, sent } if !note.is_full_chart() => {
            Some(if !sent && is_chart(&now.world.history().entries[op].value) {
                wording::adds::add_fails(*had, *needs)
            } else {
                wording::write_fails(*had, *needs, *sent)
            })
        }
        _ => None,
    })
}

pub(crate) fn read_fails(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Refused { ask: OpKind::Read, had, needs, sent, .. } => Some(wording::read_fails(
            node,
            *had,
            *needs,
            if *sent { "acknowledgement" } else { "answer" },
        )),
        _ => None,
    })
}

fn repair(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Stale { owner, had, newest } => Some(wording::repair(node, *owner, had, newest)),
        _ => None,
    })
}

/// Returns the read that completed in this step, and its result.
pub(crate) fn completed_read<'m>(now: &Now<'m>) -> Option<(&'m Entry, &'m Copy)> {
    find_note(now, |_, note| matches!(note, Note::Answered { .. }).then_some(()))?;
    now.world.history().last_read().map(|(_, read, copy, _)| (read, copy))
}

/// Returns the first confirmed write that this step's read missed, if any.
pub(crate) fn missed(now: &Now) -> Option<Version> {
    let (read, copy) = completed_read(now)?;
    now.world.history().missed(copy, read.began, now.protocol.conflict).first().copied()
}

/// Returns the outcome so far of each write that this step's read returns.
pub(crate) fn returned_outcomes<'m>(now: &Now<'m>) -> Vec<Option<&'m history::Outcome>> {
    let items = completed_read(now).into_iter().flat_map(|(_, copy)| copy.items());
    let writes = items.filter_map(|item| now.world.history().write_of(item.version));
    writes.map(|write| write.ended.as_ref().map(|(.., outcome)| outcome)).collect()
}

/// Returns the result of a read that ended before `read` began, and is newer than `copy`.
pub(crate) fn newer_result_before<'h>(
    history: &'h History,
    read: &Entry,
    copy: &Copy,
    conflict: Conflict,
) -> Option<&'h Copy> {
    history.entries().find_map(|(_, earlier)| match &earlier.ended {
        Some((ended, _, history::Outcome::Answered { copy: seen, .. })) => {
            (*ended < read.began && !copy.covers(seen.newest(), conflict)).then_some(seen)
        }
        _ => None,
    })
}

/// How the result of a read relates to the writes and reads before it.
enum ReadResult<'h> {
    /// It lacks this confirmed write.
    Stale(Version),
    /// It lacks no confirmed write, but the entry of this add, which a newer chart has left out.
    Incomplete(Add<'h>),
    /// It lacks no confirmed write, but is older than this result of an earlier read.
    WentBack(&'h Copy),
    /// No write that was confirmed before the read accounts for it.
    Unconfirmed(Unconfirmed),
    /// It is fresh, and consists of several charts.
    Siblings,
    Fresh,
}

impl ReadResult<'_> {
    /// Returns the key by which the story tells each kind of result once.
    fn kind(&self) -> &'static str {
        match self {
            ReadResult::Stale(_) => "stale",
            ReadResult::Incomplete(_) => "incomplete",
            ReadResult::Siblings => "siblings",
            ReadResult::WentBack(_) => "went back",
            ReadResult::Unconfirmed(Unconfirmed::Failed) => "failed write",
            ReadResult::Unconfirmed(Unconfirmed::Pending) => "pending write",
            ReadResult::Unconfirmed(Unconfirmed::WrittenBack) => "written back",
            ReadResult::Unconfirmed(Unconfirmed::Recent) => "recent write",
            ReadResult::Unconfirmed(Unconfirmed::Initial) => "initial",
            ReadResult::Fresh => "fresh",
        }
    }
}

fn read_result<'m>(now: &Now<'m>) -> Option<ReadResult<'m>> {
    let (read, copy) = completed_read(now)?;
    let (history, outcomes) = (now.world.history(), returned_outcomes(now));
    let newer = newer_result_before(history, read, copy, now.protocol.conflict);
    // A wrong clock can give a confirmed write a higher version than the write that replaced it.
    let was_unconfirmed =
        |seen: &&Copy| history.saved_before(read.began).all(|saved| saved != seen.newest());
    let follows_write_back = matches!(now.delivered_message(), Some((.., Message::Ack { .. })));
    let is_returned = |version| copy.items().iter().any(|item| item.version == version);
    Some(if let Some(version) = missed(now) {
        ReadResult::Stale(version)
    } else if let Some(add) = history.missing(copy, read.began, now.protocol.conflict).first() {
        ReadResult::Incomplete(*add)
    } else if let Some(seen) = newer.filter(was_unconfirmed) {
        ReadResult::WentBack(seen)
    } else if outcomes.contains(&Some(&history::Outcome::Refused)) {
        ReadResult::Unconfirmed(Unconfirmed::Failed)
    } else if outcomes.is_empty() {
        ReadResult::Unconfirmed(Unconfirmed::Initial)
    } else if outcomes.contains(&None) && follows_write_back {
        ReadResult::Unconfirmed(Unconfirmed::WrittenBack)
    } else if outcomes.contains(&None) {
        ReadResult::Unconfirmed(Unconfirmed::Pending)
    } else if !history.saved_before(read.began).any(is_returned) {
        ReadResult::Unconfirmed(Unconfirmed::Recent)
    } else if has_chart(copy) && copy.items().len() > 1 {
        ReadResult::Siblings
    } else {
        ReadResult::Fresh
    })
}

/// Returns a sentence about the write in `copy`, unless the story has told it. Of the plain writes,
/// it tells only the first.
pub(crate) fn untold_write(history: &History, copy: &Copy) -> Option<String> {
    let is_plain = |entry: &Entry| entry.version.is_some() && !is_chart(&entry.value);
    let writes = || history.entries().filter(|(_, entry)| is_plain(entry));
    let (_, told) = writes().min_by_key(|(_, entry)| entry.began)?;
    let (op, write) = writes().find(|(_, entry)| entry.version == Some(copy.newest()))?;
    (write.value != told.value).then(|| wording::another_write(op.node, &write.value))
}

pub(crate) fn answer(now: &Now) -> Option<String> {
    let (text, (_, copy)) = (explained_answer(now)?, completed_read(now)?);
    Some(untold_write(now.world.history(), copy).map_or(text.clone(), |it| format!("{it} {text}")))
}

fn explained_answer(now: &Now) -> Option<String> {
    let result = read_result(now)?;
    let history = now.world.history();
    let (_, _, copy, newest) = history.last_read()?;
    let miss = match result {
        ReadResult::Incomplete(lost) => {
            let by = history.overwriter(&lost, copy);
            return Some(wording::adds::incomplete_answer(now.protocol, &lost, by));
        }
        ReadResult::Siblings => return Some(wording::adds::sibling_answer(copy)),
        ReadResult::WentBack(seen) => return Some(wording::older_answer(copy, seen)),
        ReadResult::Unconfirmed(kind) => return Some(wording::unconfirmed_answer(copy, kind)),
        ReadResult::Stale(version) => Some(miss_reason(now, version, copy, newest)),
        ReadResult::Fresh => None,
    };
    let by_wrong_clocks = now.protocol.timestamps_commands() && history.skewed().is_some();
    Some(wording::answer(now.protocol, copy, miss, by_wrong_clocks))
}

/// Returns why the last read missed `version`. The read returned `copy`, and the newest copy among
/// its replies was `newest`.
fn miss_reason(now: &Now, version: Version, copy: &Copy, newest: &Copy) -> MissReason {
    let covers = |copy: &Copy| copy.covers(version, now.protocol.conflict);
    let lacking =
        now.world.history().last_replies().iter().filter(|(_, reply)| !covers(reply)).count();
    let is_hinted = now.envelopes.iter().any(|envelope| {
        !now.protocol.is_replica(envelope.name.from)
            && matches!(envelope.status, DeliveryStatus::Arrived(_))
            && matches!(envelope.message, Message::Ack { version: acked, .. } if acked == version)
    });
    if covers(copy) && now.world.history().is_reused(version) {
        MissReason::ReusedVersion
    } else if covers(copy) {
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
        return Some(wording::read_crashes(node));
    }
    let own = now.protocol.is_replica(node).then(|| &now.world.node(node).copy);
    Some(wording::read(now.protocol, node, own))
}

pub(crate) fn confirmed(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Saved { version, needs, .. } => {
            let lacking =
                now.protocol.replicas().filter(|id| !has_version(now, *id, *version)).count();
            let is_late = |id: &NodeId| {
                !has_version(now, *id, *version) && awaits_write(now, (node, *id), *version)
            };
            let late = now.protocol.replicas().find(is_late);
            Some(wording::confirmed(node, *version, *needs, lacking, late))
        }
        _ => None,
    })
}

/// Whether the write of `version` is in flight to a clinic that is up and reachable.
fn awaits_write(now: &Now, (from, to): (NodeId, NodeId), version: Version) -> bool {
    let mut sent = now.envelopes.iter().filter(|it| (it.name.from, it.name.to) == (from, to));
    now.world.is_up(to)
        && now.world.is_link_intact(from, to)
        && sent.any(|it| match (&it.message, &it.status) {
            (Message::Write { copy, .. }, DeliveryStatus::DueAt(_)) => copy.newest() == version,
            _ => false,
        })
}

/// Returns a clinic's copy. A copy that was only in memory is gone while the clinic is down.
pub(crate) fn copy_at(quorum: &Quorum, world: &World<Quorum>, id: NodeId) -> Copy {
    let slot = world.slot(id);
    if slot.status == Status::Down && !quorum.is_enabled(Line::SaveFirst) {
        Copy::default()
    } else {
        slot.node.copy.clone()
    }
}

/// Whether a clinic has this version, or one that has replaced it.
pub(crate) fn has_version(now: &Now, id: NodeId, version: Version) -> bool {
    copy_at(now.protocol, now.world, id).covers(version, now.protocol.conflict)
}

/// Returns the copy that every clinic has, if they all have the same.
pub(crate) fn common_copy(quorum: &Quorum, world: &World<Quorum>) -> Option<Copy> {
    let copy = copy_at(quorum, world, A);
    quorum.replicas().all(|id| copy_at(quorum, world, id) == copy).then_some(copy)
}

/// Returns the value and version of a plain write. Adds have parts of their own.
fn versioned_value(write: &Entry) -> Option<wording::VersionedValue<'_>> {
    (!is_chart(&write.value)).then_some((write.value.as_str(), write.version?))
}

/// Narrates a lost update: a confirmed write that no read can return anymore, because every read
/// quorum includes a clinic that holds a concurrent write instead.
fn lost_update(now: &Now) -> Option<String> {
    // Copies change and writes are confirmed only when a message arrives.
    now.delivered_message()?;
    let (history, quorum) = (now.world.history(), now.protocol);
    let versions = || quorum.replicas().map(|id| now.world.node(id).copy.newest());
    let winner = history.write_of(versions().max()?)?;
    let holders = versions().filter(|version| Some(*version) == winner.version).count();
    if holders + usize::from(quorum.r) <= usize::from(quorum.n) {
        return None;
    }
    // Only a write that the winner's clinic did not know about counts as lost. If the winner has a
    // higher version counter, it may be a deliberate overwrite.
    let counter_of = |write: &Entry| write.version.map(|version| version.counter);
    let beaten = |write: &&Entry| {
        let is_concurrent = !write.precedes(winner) && !winner.precedes(write);
        is_concurrent && write.version < winner.version && counter_of(winner) <= counter_of(write)
    };
    // Search backward from the most recently confirmed write. Stop at a write that was confirmed
    // before the winner began. Neither that write nor any earlier one is concurrent with the
    // winner.
    let recent = history.confirmed().rev().take_while(|write| !write.precedes(winner));
    let lost = recent.filter(beaten).last()?;
    let read = read_before(now, lost, winner).or_else(|| read_before(now, winner, lost));
    // The winner may be an add that has read the chart too early.
    let kept = value_text(&winner.value);
    let read = read.map(|(at, value)| (at, if is_chart(value) { &kept } else { value }));
    Some(wording::lost_update(
        versioned_value(lost)?,
        (&kept, winner.version?),
        (holders, quorum.n),
        read,
    ))
}

/// Checks whether a clinic had read one write (`write`) before it began another (`later`). If so,
/// returns that clinic and the value that it read.
fn read_before<'e>(now: &Now, write: &'e Entry, later: &Entry) -> Option<(NodeId, &'e str)> {
    let clinic = NodeId(later.version?.clinic - 1);
    let has_read = now.world.history().reads().into_iter().any(|(op, read, copy, _)| {
        let is_earlier = read.ended.as_ref().is_some_and(|(position, ..)| *position < later.began);
        op.node == clinic && is_earlier && Some(copy.newest()) == write.version
    });
    has_read.then_some((clinic, write.value.as_str()))
}

/// Narrates a write that is lost through clock skew: it began after another write was confirmed,
/// but got a lower timestamp.
fn lost_to_clock_skew(now: &Now) -> Option<String> {
    now.delivered_message()?;
    let history = now.world.history();
    history.skewed()?;
    let last = history.confirmed().last()?;
    let won = |write: &&Entry| write.version > last.version && write.precedes(last);
    let earlier = history.confirmed().find(won)?;
    Some(wording::lost_to_clock_skew(versioned_value(last)?, versioned_value(earlier)?))
}

fn converged(now: &Now) -> Option<String> {
    now.delivered_message()?;
    let copy = common_copy(now.protocol, now.world).filter(|it| it.newest() != INITIAL_VERSION)?;
    adds::kept_chart(now, &copy).or_else(|| Some(wording::converged(now.protocol.n, &copy)))
}
