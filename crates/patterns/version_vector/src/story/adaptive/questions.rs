//! The story's prediction questions, and the condition under which each answer is right. Their text
//! is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{
    A, Now, compared, diverged_pair, divergence, expected_at, same_readers, stored_write,
    warehouse_at,
};
use crate::VersionVectors;
use crate::engine::message::{CompareBy, Comparison, Message, Note, ShownStock, StoredWrite};
use crate::engine::vectors::CausalOrder;
use lesson::narration::Question;
use sim::{Dot, NodeId};

type Asked = Option<Question<VersionVectors>>;

/// Returns this step's comparison if each of the two records has exactly one of `writes`. Judges by
/// the run's history, because the vectors may be wrong.
fn meeting<'m>(now: &Now<'m>, writes: [Dot; 2]) -> Option<(NodeId, &'m Comparison)> {
    let has = |dots: &[Dot]| writes.map(|write| now.world.history().includes(dots, write));
    compared(now).filter(|(_, it)| {
        let (came, had) = (has(&it.came), has(&it.had));
        came[0] != came[1] && had == [came[1], came[0]]
    })
}

/// Asks how two concurrent writes are compared when they first meet.
pub(crate) fn comparison(now: &Now) -> Asked {
    let (a, b) = diverged_pair(now)?;
    let writes = divergence(now, a, b)?;
    let finds = move |is_found: fn(CompareBy, CausalOrder) -> bool| {
        move |now: &Now| {
            let (node, it) = meeting(now, writes).filter(|(_, it)| is_found(it.by, it.found))?;
            Some(text::compared(node, it))
        }
    };
    let is_ordered = |by, found| {
        by != CompareBy::Time && matches!(found, CausalOrder::Before | CausalOrder::After)
    };
    let is_equal = |by, found| by != CompareBy::Time && found == CausalOrder::Same;
    let question = Question::new(text::comparison(writes))
        .answer(text::ONE_IS_NEWER, finds(is_ordered))
        .answer(text::A_CONFLICT, finds(|_, found| found == CausalOrder::Concurrent))
        .answer(text::THE_LATER_TIME, finds(|by, _| by == CompareBy::Time))
        .answer(text::LOOK_EQUAL, finds(is_equal));
    Some(question.closing_when(move |now| meeting(now, writes).is_some()))
}

/// Asks for the stock at a warehouse that is being sent a record which conflicts with its own.
pub(crate) fn movements(now: &Now) -> Asked {
    let (from, peers) = now.notes().find_map(|(node, note)| match note {
        Note::Pushed { to, .. } => Some((node, to)),
        _ => None,
    })?;
    let mut peers =
        peers.iter().filter(|id| now.world.is_up(**id) && now.world.is_link_intact(from, **id));
    let (to, writes) = peers.find_map(|id| Some((*id, divergence(now, from, *id)?)))?;
    let shows = move |is_shown: fn(&ShownStock, i64) -> bool| {
        move |now: &Now| {
            let (_, it) =
                meeting(now, writes).filter(|(node, it)| (*node, it.from) == (to, from))?;
            let expected = expected_at(now, to);
            is_shown(&it.held.shows, expected.stock).then(|| text::stock(to, &it.held, &expected))
        }
    };
    let is_wrong = |shown: &_, right| matches!(shown, ShownStock::One(stock) if *stock != right);
    let question = Question::new(text::movements(to))
        .answer(text::ALL_ONCE, shows(|shown, right| *shown == ShownStock::One(right)))
        .answer(text::NOT_ALL_OR_TWICE, shows(is_wrong))
        .answer(text::NONE_YET, shows(|shown, _| matches!(shown, ShownStock::Open(_))));
    Some(question.closing_when(move |now| {
        now.lost_message().is_some_and(|(sender, receiver, _)| (sender, receiver) == (from, to))
            || compared(now).is_some_and(|(id, it)| (id, it.from) == (to, from))
    }))
}

/// Asks what the next write does to the siblings that every warehouse holds.
pub(crate) fn next_write(now: &Now) -> Asked {
    let siblings = warehouse_at(now, A).record.dots().len();
    let replaces = move |is_number: fn(usize, usize) -> bool| {
        move |now: &Now| {
            let (_, stored) = stored_write(now)?;
            is_number(stored.gone.len(), siblings).then(|| text::written(stored))
        }
    };
    let question = Question::new(text::NEXT_WRITE)
        .answer(text::REPLACES_ALL, replaces(|gone, all| gone == all))
        .answer(text::ONE_MORE, replaces(|gone, _| gone == 0))
        .answer(text::REPLACES_SOME, replaces(|gone, all| (1..all).contains(&gone)));
    (siblings > 1).then(|| question.closing_when(|now| stored_write(now).is_some()))
}

/// If this step stores the second of two clerks' next writes at the same warehouse, returns the
/// first write and the second. Their requests are among the messages from index `since` on.
fn second_write<'m>(
    now: &Now<'m>,
    clerks: [NodeId; 2],
    since: usize,
) -> Option<(Dot, &'m StoredWrite)> {
    let (node, stored) = stored_write(now)?;
    let next_request = |clerk| {
        now.envelopes[since..].iter().find_map(|it| match it.message {
            Message::Book { op, .. } if op.node == clerk => Some(op),
            _ => None,
        })
    };
    let requests = [next_request(clerks[0])?, next_request(clerks[1])?];
    let other = requests[1 - requests.iter().position(|op| *op == stored.op)?];
    Some((*warehouse_at(now, node).done.get(&other)?, stored))
}

/// Asks which write survives if two clerks write from the same read.
pub(crate) fn which_write(now: &Now) -> Asked {
    let (clerks, since) = (same_readers(now)?.0, now.envelopes.len());
    let keeps = move |kept: [bool; 2]| {
        move |now: &Now| {
            let (history, (first, second)) =
                (now.world.history(), second_write(now, clerks, since)?);
            let is_kept = [first, second.dot].map(|dot| history.includes(&second.held.dots, dot));
            let is_concurrent = !history.is_past(first, second.dot);
            (is_concurrent && is_kept == kept).then(|| text::kept(first, second, kept))
        }
    };
    let question = Question::new(text::which_write(clerks.map(|id| now.protocol.writer(id))))
        .answer(text::BOTH, keeps([true, true]))
        .answer(text::THE_LATER, keeps([false, true]))
        .answer(text::THE_EARLIER, keeps([true, false]));
    Some(question.closing_when(move |now| second_write(now, clerks, since).is_some()))
}
