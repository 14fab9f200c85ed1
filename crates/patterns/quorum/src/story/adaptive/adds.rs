//! The story parts and the question of runs in which doctors add entries to the chart. The wording
//! is in `wording/adds.rs`.

use super::Now;
use super::wording::adds::{self as text, Basis, Rivals};
use crate::Quorum;
use crate::checks::completeness::{self, Add};
use crate::checks::history::{Entry, Outcome};
use crate::engine::chart::{self, ChartEntry};
use crate::engine::message::{Message, Note, OpKind};
use crate::engine::record::Copy;
use crate::story::adaptive;
use lesson::kit::story::{find_note, part};
use lesson::narration::{Narration, Question};
use sim::OpId;

pub(crate) fn extend(narration: Narration<Quorum>) -> Narration<Quorum> {
    narration
        .part(part("add", first_add))
        .part(part("next-add", next_add))
        .part(part("add-writes", add_writes))
        .part(part("replaces", replaces))
        .part(part("overwritten", overwritten))
        .question("next-add", question)
        .once_per_outcome("add-writes", |now| Some(basis(now)?.1.kind()))
        .once_per_outcome("confirmed", |now| rival_confirmed(now)?.0)
}

/// Returns the add that begins in this step.
fn beginning<'m>(now: &Now<'m>) -> Option<(OpId, ChartEntry<'m>)> {
    let op = find_note(now, |_, note| match note {
        Note::Asking { op, .. } => Some(*op),
        _ => None,
    })?;
    Some((op, chart::added(&request(now, op).value)?))
}

fn request<'m>(now: &Now<'m>, op: OpId) -> &'m Entry {
    &now.world.history().entries[&op]
}

fn first_add(now: &Now) -> Option<String> {
    let (op, entry) = beginning(now)?;
    Some(text::first_add(op.node, entry, now.protocol.replies_needed()))
}

/// Returns the add that begins in this step, and the latest earlier add of another entry that is
/// confirmed or still running.
fn pair<'m>(now: &Now<'m>) -> Option<[(OpId, ChartEntry<'m>); 2]> {
    let (later, entry) = beginning(now)?;
    let is_alive = |(op, it): &(OpId, &Entry)| match &it.ended {
        Some((.., outcome)) => *outcome == Outcome::Saved,
        None => now.world.is_up(op.node) && now.world.node(op.node).ops.contains_key(&op.number),
    };
    let others = now.world.history().entries().filter(is_alive).filter_map(|(op, it)| {
        Some((it.began, op, chart::added(&it.value).filter(|other| *other != entry)?))
    });
    let (_, earlier, other) = others.max_by_key(|(began, ..)| *began)?;
    Some([(earlier, other), (later, entry)])
}

fn next_add(now: &Now) -> Option<String> {
    let [(earlier, other), (later, entry)] = pair(now)?;
    Some(match request(now, earlier).ended {
        Some(_) => text::add_after(other, later.node, entry),
        None => text::add_during(other, later.node, entry),
    })
}

/// Asks whether the first read that begins after both adds are confirmed shows both entries.
fn question(now: &Now) -> Option<Question<Quorum>> {
    let ops = pair(now)?.map(|(op, _)| op);
    let [both, not_both] = text::ANSWERS;
    let question = Question::<Quorum>::new(text::question(now.protocol))
        .answer(both, move |now| {
            let ([earlier, later], _) = result(now, ops).filter(|(_, has_both)| *has_both)?;
            if chart::contains(&later.request.value, earlier.entry) {
                Some(text::built_on(later.clinic(), earlier.entry))
            } else {
                Some(text::BOTH_KEPT.to_string())
            }
        })
        .answer(not_both, move |now| {
            result(now, ops).filter(|(_, has_both)| !has_both)?;
            // The entries that a plain write has replaced are not missing.
            let (read, copy) = adaptive::completed_read(now)?;
            now.world.history().missing(copy, read.began, now.protocol.conflict).first()?;
            Some(text::ONE_LOST.to_string())
        });
    Some(question.closing_when(move |now| result(now, ops).is_some()))
}

/// If a read ends in this step that began after both `ops` were confirmed, returns these adds and
/// whether it shows both entries.
fn result<'m>(now: &Now<'m>, ops: [OpId; 2]) -> Option<([Add<'m>; 2], bool)> {
    let (read, copy) = adaptive::completed_read(now)?;
    let confirmed = |op| Add::of(request(now, op)).filter(|it| it.is_confirmed_before(read.began));
    let (adds, shown) = ([confirmed(ops[0])?, confirmed(ops[1])?], chart::union(copy));
    Some((adds, adds.iter().all(|add| shown.contains(&add.entry))))
}

/// Returns the write that is sent in this step.
fn sent<'m>(now: &Now<'m>) -> Option<(OpId, &'m Entry)> {
    let op = find_note(now, |_, note| match note {
        Note::Writing { op, .. } => Some(*op),
        _ => None,
    })?;
    Some((op, request(now, op)))
}

/// Returns the add that is sent in this step, and what is notable about the chart that it has read.
fn basis<'m>(now: &Now<'m>) -> Option<(Add<'m>, Basis<'m>)> {
    let (op, write) = sent(now)?;
    let add = Add::of(write)?;
    if let Some(entry) = unread_entry(now, op) {
        return Some((add, Basis::Outdated(entry)));
    }
    let overlapping = now.world.history().adds().filter(|it| !it.is_confirmed_before(write.began));
    let unseen = overlapping.filter(|it| !chart::contains(&write.value, it.entry));
    let read = now.world.node(op.node).ops.get(&op.number).and_then(|it| it.newest.as_ref());
    let basis = match (unseen.max_by_key(|it| it.request.began), read.map(|it| it.items().len())) {
        (Some(other), _) => Basis::Lacks(other.entry),
        (None, Some(siblings @ 2..)) => Basis::Siblings(siblings),
        (None, _) => Basis::Entries(chart::entries(&write.value).count() - 1),
    };
    Some((add, basis))
}

/// Returns the entry of a confirmed write that the add `op` has missed, and left out of its chart.
fn unread_entry<'m>(now: &Now<'m>, op: OpId) -> Option<ChartEntry<'m>> {
    let history = now.world.history();
    let read = history.read_of(op)?;
    let missed = history.missed_by(&read, now.protocol.conflict);
    let entry = chart::entries(&history.write_of(*missed.last()?)?.value).next_back()?;
    (!chart::contains(&read.request.value, entry)).then_some(entry)
}

/// Narrates the loss of an entry to an add that has read an outdated chart.
fn overwritten(now: &Now) -> Option<String> {
    let (.., Message::Write { copy, .. } | Message::Replay { copy }) = now.delivered_message()?
    else {
        return None;
    };
    let lost = chart::has_chart(copy).then(|| completeness::lost(now.protocol, now.world))?;
    let (add, by) = lost.iter().find(|(add, by)| by.began_after(add))?;
    Some(text::overwritten(add, by))
}

fn add_writes(now: &Now) -> Option<String> {
    let (add, basis) = basis(now)?;
    Some(text::add_writes(add.version, &add.request.value, basis))
}

/// Returns the adds whose charts lack the entry of `add`, while its chart lacks theirs. Leaves out
/// those from which a plain write separates it, because that write dropped the entry.
fn rivals_of<'m>(now: &Now<'m>, add: Add<'m>) -> impl Iterator<Item = (Add<'m>, Rivals<'m>)> {
    let history = now.world.history();
    history.adds().filter_map(move |other| {
        let [a, b] = if other.version < add.version { [other, add] } else { [add, other] };
        let lacks = |a: Add, b: Add| !chart::contains(&a.request.value, b.entry);
        let is_between = |(_, it): (OpId, &Entry)| {
            let is_plain = it.ask == OpKind::Write && !chart::is_chart(&it.value);
            is_plain && it.version.is_some_and(|it| a.version < it && it < b.version)
        };
        (a.version < b.version && lacks(a, b) && lacks(b, a) && !history.entries().any(is_between))
            .then_some((other, [a, b].map(|it| (it.entry, it.version))))
    })
}

pub(crate) fn confirmed(now: &Now) -> Option<String> {
    rival_confirmed(now).map(|(_, text)| text).or_else(|| adaptive::confirmed(now))
}

/// Narrates the confirmation of an add that has a rival. The key marks the cases that are told even
/// after another confirmation.
fn rival_confirmed(now: &Now) -> Option<(Option<&'static str>, String)> {
    let op = find_note(now, |_, note| match note {
        Note::Saved { op, .. } => Some(*op),
        _ => None,
    })?;
    let (add, quorum) = (Add::of(request(now, op))?, now.protocol);
    rivals_of(now, add).next().filter(|_| quorum.acks_needed() > 0)?;
    let overlaps = |it: &Add| it.is_confirmed() && !it.is_confirmed_before(add.request.began);
    let both = rivals_of(now, add).find(|(other, _)| overlaps(other));
    let is_gone = |copy: &Copy| {
        copy.covers(add.version, quorum.conflict) && !chart::union(copy).contains(&add.entry)
    };
    Some(match (adaptive::common_copy(quorum, now.world), both) {
        (None, Some((_, rivals))) => (Some("apart"), text::confirmed_apart(quorum, rivals)),
        (Some(copy), _) if is_gone(&copy) => {
            (Some("gone"), text::saved_but_gone(op.node, add.entry))
        }
        _ => (None, text::saved(op.node, add.entry)),
    })
}

/// Explains what becomes of the newest chart in `copy`, which all clinics have, and of its rival.
pub(crate) fn kept_chart(now: &Now, copy: &Copy) -> Option<String> {
    let newest = Add::of(now.world.history().write_of(copy.newest())?)?;
    let is_held = |it: &Add| copy.items().iter().any(|item| item.version == it.version);
    rivals_of(now, newest).find_map(|(other, rivals)| {
        if newest.version < other.version {
            return Some(text::rival_follows(now.protocol, rivals));
        }
        let has_met = is_held(&other) == now.protocol.keeps_siblings();
        has_met.then(|| text::kept_chart(now.protocol, rivals))
    })
}

/// Narrates a plain write after an add has been sent.
fn replaces(now: &Now) -> Option<String> {
    let (op, write) = sent(now).filter(|(_, write)| !chart::is_chart(&write.value))?;
    now.world.history().adds().next().map(|_| text::replaces(op.node, &write.value))
}
