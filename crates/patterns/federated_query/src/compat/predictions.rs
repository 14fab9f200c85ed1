//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::Federation;
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::kit::story::{Question, add_predictions, find_note};
use crate::lesson::{Beat, Switch};
use crate::story::adaptive::market::outdated_feed;
use crate::story::adaptive::results::wait_times;
use crate::story::adaptive::{Now, computed_result, received_result};

pub(crate) fn with_predictions(
    it: &Federation,
    beats: Vec<Beat<Federation>>,
) -> Vec<Beat<Federation>> {
    add_predictions(beats, |beat| match beat.title {
        "split" => beat.asking(IS_IT_FASTER, has_several_sub_queries, is_faster),
        "hedge" if it.is_enabled(Line::CountOnce) => beat.asking(WHOSE_ROWS, |_| true, whose_rows),
        "update-lost" => beat.asking(NEXT_RESULT_QUESTION, reads_from_sources, next_result_answer),
        "sells" => beat.asking(SALE_QUESTION, something_is_sold, sale_answer),
        _ => beat,
    })
}

const IS_IT_FASTER: Question =
    ("Will this be faster than asking one source after another?", &["Yes", "No"]);

fn has_several_sub_queries(now: &Now) -> bool {
    now.protocol.split.parts.len() > 2 && now.protocol.cache.is_none()
}

/// Returns the correct answer to the question "is the query faster than running its sub-queries one
/// after another?". "Yes" requires a saving of more than 5%. Returns `None` until the result
/// arrives, because the result's caption explains the answer.
fn is_faster(now: &Now) -> Option<usize> {
    const YES: usize = 0;
    const NO: usize = 1;
    let (sum, waited) = wait_times(now, received_result(now)?)?;
    Some(if waited.0 * 20 >= sum.0 * 19 { NO } else { YES })
}

const WHOSE_ROWS: Question = (
    "Two replicas work on the same sub-query. Whose rows will the result include?",
    &["Those of the faster one", "Those of both", "Those of neither"],
);

/// Answers the question of whose rows count when a sub-query is also sent to a second replica. Uses
/// the run's first such sub-query. Returns `None` until its query has a result.
fn whose_rows(now: &Now) -> Option<usize> {
    const OF_THE_FASTER: usize = 0;
    const OF_BOTH: usize = 1;
    const OF_NEITHER: usize = 2;
    let hedge = now.world.history().first_hedge.0?;
    let result = computed_result(now).filter(|result| result.number == hedge.query)?;
    Some(match result.reads.iter().filter(|read| read.sub_query == hedge.sub_query).count() {
        0 => OF_NEITHER,
        1 => OF_THE_FASTER,
        _ => OF_BOTH,
    })
}

const NEXT_RESULT_QUESTION: Question = (
    "Prices keep changing, and the engine asks replicas before the primary. What will the next \
     result be?",
    &[
        "Complete, but with old prices in it",
        "Complete, without the stale replica",
        "Partial: it names what is missing",
    ],
);

/// Whether results come straight from the sources and report any missing source. This is false with
/// a cache or a central copy.
fn reads_from_sources(now: &Now) -> bool {
    let it = now.protocol;
    it.centralised == Switch::Off && it.cache.is_none() && it.is_enabled(Line::SayMissing)
}

fn next_result_answer(now: &Now) -> Option<usize> {
    const WITH_OLD_PRICES: usize = 0;
    const COMPLETE: usize = 1;
    const PARTIAL: usize = 2;
    let result = computed_result(now)?;
    Some(match outdated_feed(now, result) {
        Some(_) => WITH_OLD_PRICES,
        None if result.missing.is_empty() => COMPLETE,
        None => PARTIAL,
    })
}

const SALE_QUESTION: Question =
    ("What will the manager be paid for each share?", &["The expected price", "Less", "More"]);

fn something_is_sold(now: &Now) -> bool {
    now.notes().any(|(_, note)| matches!(note, Note::Sells { .. }))
}

fn sale_answer(now: &Now) -> Option<usize> {
    const AS_EXPECTED: usize = 0;
    const LESS: usize = 1;
    const MORE: usize = 2;
    find_note(now, |_, note| match note {
        Note::Sold { expected, paid, .. } if expected == paid => Some(AS_EXPECTED),
        Note::Sold { expected, paid, .. } => Some(if paid < expected { LESS } else { MORE }),
        _ => None,
    })
}
