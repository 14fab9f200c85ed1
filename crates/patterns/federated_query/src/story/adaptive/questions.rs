//! The story's prediction questions. Each is about one query, sub-query, replica or order, and each
//! answer is a condition on what happens to it. The wording is in `wording/questions.rs`.

use super::planning::planned;
use super::results::{compares_orders, wait_times};
use super::wording::questions as text;
use super::{Now, computed_result, note, received_result};
use crate::engine::algorithm::Line;
use crate::engine::answer::Read;
use crate::engine::cast::ENGINE;
use crate::engine::message::{Message, Note, Why};
use crate::{Execution, Federation};
use lesson::kit::tables::alternate_answer;
use lesson::narration::Question;
use lesson::{AlternateAnswer, Switch};
use sim::NodeId;
use std::cmp::Ordering;

/// Runs in which a prediction question has a different answer than in the default story. Each link
/// opens at the event where the question is asked.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("split", 1, "execution=sequential&at=10"),
    alternate_answer(
        "hedge",
        2,
        "hedge=p95&skip=all&do=1.9s.crash.FB2~1.95s.crash.FB1~2s.ask.M&at=23",
    ),
    alternate_answer("update-lost", 1, "freshness=3s&at=30"),
    alternate_answer("update-lost", 2, "freshness=3s&do=6s.crash.FB1&at=30"),
    alternate_answer("update-lost", 3, "do=4s.heal&at=30"),
    alternate_answer("cents", 0, "formats=mixed&latency=constant&skip=all&do=2s.ask.M&at=17"),
    alternate_answer("cents", 2, "formats=changed&latency=constant&skip=all&do=2s.ask.M&at=17"),
    alternate_answer("sells", 0, "freshness=3s&at=64"),
    alternate_answer("sells", 2, "skip=3&do=3.8s.tick.FB1.8&at=62"),
];

/// Asks whether the query beats sequential sub-queries. A saving below 5% is neither answer.
pub(super) fn is_faster(now: &Now) -> Option<Question<Federation>> {
    let number = planned(now).filter(|_| compares_orders(now))?;
    let is_parallel = now.protocol.execution == Execution::Parallel;
    let times =
        move |now: &Now| wait_times(now, received_result(now).filter(|it| it.number == number)?);
    let question = Question::new(text::is_faster(number))
        .answer("Yes", move |now| {
            let (sum, waited) = times(now).filter(|_| is_parallel)?;
            (waited.0 * 20 < sum.0 * 19).then(|| text::overlap(waited))
        })
        .answer("No", move |now| {
            let (sum, waited) = times(now)?;
            (!is_parallel || waited >= sum).then(|| text::no_overlap(now.protocol.execution))
        });
    Some(question.closing_when(move |now| planned(now) == Some(number)))
}

/// Asks whose rows count when a sub-query goes to a second node. With `count-once` off, that
/// depends on whether the result is computed before the second reply, so it is not asked.
pub(super) fn whose_rows(now: &Now) -> Option<Question<Federation>> {
    let (id, source) = note(now, |_, note| match note {
        Note::Sent { id, source, why: Why::Hedged, .. } => Some((*id, *source)),
        _ => None,
    })?;
    let running = now.world.node(ENGINE).engine()?.running.get(&id.query)?;
    let [.., first, second] = &running.sub_queries.get(usize::from(id.sub_query))?.attempts[..]
    else {
        return None;
    };
    let pair = [first.to, second.to];
    let counted = move |now: &Now| -> Option<Vec<NodeId>> {
        let result = computed_result(now).filter(|result| result.number == id.query)?;
        let reads = result.reads.iter().filter(|read| read.sub_query == id.sub_query);
        Some(reads.map(|read| read.from).filter(|from| pair.contains(from)).collect())
    };
    let question = Question::new(text::whose_rows(&now.protocol.source_name(source)))
        .answer(text::OF_THE_FASTER, move |now| match counted(now)?[..] {
            [node] => Some(text::first_rows(&now.protocol.node_in_sentence(node))),
            _ => None,
        })
        .answer(text::OF_BOTH, move |now| (counted(now)?.len() == 2).then(|| text::BOTH.into()))
        .answer(text::OF_NEITHER, move |now| counted(now)?.is_empty().then(|| text::NONE.into()))
        .closing_when(move |now| counted(now).is_some() || planned(now) == Some(id.query));
    now.protocol.is_enabled(Line::CountOnce).then_some(question)
}

/// Asks about the first result after a replica has missed an update. The options assume that
/// results come straight from the sources and report any missing source.
pub(super) fn next_result(now: &Now) -> Option<Question<Federation>> {
    let it = now.protocol;
    if it.centralised == Switch::On || it.cache.is_some() || !it.is_enabled(Line::SayMissing) {
        return None;
    }
    let (_, replica, Message::Replicate { ticks, .. }) = now.lost_message()? else { return None };
    let (feed, missed) = (it.source_of(replica), ticks.len() as u32);
    // An answer for a complete result, all of whose reads of the feed are as `holds` says.
    let complete = move |holds: fn(&Read, NodeId, u32) -> bool, reason: fn(&str) -> String| {
        move |now: &Now| {
            let result = computed_result(now).filter(|result| result.missing.is_empty())?;
            let mut reads = result.reads.iter().filter(|read| read.source == feed).peekable();
            let node = now.protocol.node_in_sentence(reads.peek()?.from);
            reads.all(|read| holds(read, replica, missed)).then(|| reason(&node))
        }
    };
    let question = Question::new(text::NEXT_RESULT)
        .answer(text::OLD, complete(|read, _, missed| read.version < missed, text::lacks_update))
        .answer(
            text::WITHOUT_REPLICA,
            complete(
                |read, stale, missed| read.version >= missed && read.from != stale,
                text::other,
            ),
        )
        .answer(text::PARTIAL, |now| {
            let missing = now.protocol.names(&computed_result(now)?.missing);
            (!missing.is_empty()).then(|| text::no_rows(&missing))
        })
        .answer(
            text::CAUGHT_UP,
            complete(
                |read, stale, missed| read.version >= missed && read.from == stale,
                text::later,
            ),
        );
    Some(question.closing_when(|now| computed_result(now).is_some()))
}

/// Asks at which price this step's order is executed.
pub(super) fn proceeds(now: &Now) -> Option<Question<Federation>> {
    let (order, expected) = now.sent().find_map(|envelope| match envelope.message {
        Message::Sell { number, expected, .. } => Some((number, expected)),
        _ => None,
    })?;
    let paid = move |ordering: Ordering, reason: &'static str| {
        move |now: &Now| match now.delivered_message()?.2 {
            Message::Sold { number, paid }
                if (*number, paid.cmp(&expected)) == (order, ordering) =>
            {
                Some(reason.to_string())
            }
            _ => None,
        }
    };
    let question = Question::new(text::PROCEEDS)
        .answer("The expected price", paid(Ordering::Equal, text::SAME_PRICE))
        .answer("Less", paid(Ordering::Less, text::OTHER_PRICE))
        .answer("More", paid(Ordering::Greater, text::OTHER_PRICE));
    Some(question)
}
