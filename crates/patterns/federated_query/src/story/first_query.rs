//! The parts that chapters 2 and 3 add if their first query needs a second attempt, exceeds the
//! freshness bound, or reads a central copy.

use super::Run;
use super::chapters::{ENGINE, SCREEN};
use super::durations::{age, bound};
use super::facts::query::{Order, Query};
use super::facts::{first_note, is_central};
use crate::Moment;
use crate::engine::message::{Note, Why};
use crate::scene::cue::RESULT;
use crate::text::short_duration;
use lesson::kit::words::number_in_words;
use lesson::telling::{Telling, ToldPart};

/// Inserts a part about the first sub-query that goes to a second node, if there is one.
pub(super) fn second_attempt(run: &Run, story: &mut Telling, query: &Query) {
    if let Some(part) = retry_part(run, query) {
        let index = story.parts.iter().filter(|it| it.event <= part.event).count();
        story.parts.insert(index, part);
    }
}

pub(super) fn retry_part(run: &Run, query: &Query) -> Option<ToldPart> {
    let it = run.settings;
    let retries = query.sub_queries.iter().filter_map(|sub| Some((sub, sub.retry?)));
    let (sub_query, retry) = retries.clone().next()?;
    let source = it.source_name(sub_query.source);
    let next = if it.replica_of(retry.to) == 0 { "the primary" } else { "another replica" };
    let mut part = ToldPart::new("second-attempt", retry.at, "A sub-query is sent again");
    part.focus(ENGINE).say(if retry.why == Why::Rejected {
        let age = age(run, sub_query.rejected_age.filter(|_| it.cut == Moment::Latest)?);
        format!(
            "The replica of [[{source}]] rejects its sub-query: its data is {age} old, and the \
             [[freshness bound]] is {}. So the engine asks {next}.",
            bound(run)?
        )
    } else {
        let wait = short_duration(run.time_between(sub_query.sent, retry.at));
        format!(
            "No rows come from the replica of [[{source}]] for {wait}, so the engine asks {next}."
        )
    });
    if let count @ 2.. = retries.count() {
        part.say(format!("In all, {} sub-queries need this extra trip.", number_in_words(count)));
    }
    Some(part)
}

/// Explains the warning on a first result that is marked stale.
pub(super) fn over_bound(run: &Run, story: &mut Telling, query: &Query) {
    let Some(bound) = bound(run).filter(|_| !query.answer.stale.is_empty()) else { return };
    let age = age(run, query.answer.age());
    let part = story.part("over-bound", query.received, "The result and the bound");
    part.focus(SCREEN).cues(&[RESULT]).say(format!(
        "The first result is marked stale, because its oldest data is {age} old and the \
         [[freshness bound]] is {bound}."
    ));
    part.say(if is_central(run) {
        "The copy only gets older until the next one is made."
    } else if run.settings.cut == Moment::Common {
        "All sources are read as of a moment in the past."
    } else {
        "Even fresh rows get older while the query runs."
    });
}

/// Says what the order of the sub-queries means for a central copy, if it is not the usual one.
pub(super) fn slow_copy(run: &Run) -> String {
    let copied = first_note(run, 0, &|note| matches!(note, Note::Copied { .. }));
    match copied.filter(|_| Order::of(run) == Order::OneByOne) {
        Some((event, _)) => {
            let time = short_duration(run.time_between(0, event));
            format!("“One by one” slows only the copying, which takes {time}.")
        }
        None => String::new(),
    }
}
