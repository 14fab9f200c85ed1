//! The story parts and questions about sources of different formats: a CSV file that is sent whole,
//! a reply in cents, the adapter, and a result that a misread unit has made wrong. The wording is
//! in `text/formats.rs`.

use super::{Now, computed_result, note};
use crate::engine::cast::ENGINE;
use crate::engine::formats::Conversion;
use crate::engine::message::{Message, Note, SubId};
use crate::text::formats as text;
use crate::{Asked, Federation};
use lesson::Switch;
use lesson::narration::Question;

/// Whether `id` fetches positions from a CSV file. A story about a misread unit leaves files out.
fn is_for_file(it: &Federation, id: SubId) -> bool {
    id.query > 0 && it.reads_file(id.sub_query.into()) && it.misread_feed().is_none()
}

/// Returns the sub-query that reaches a CSV file in this step, and the name of that source.
fn arrival_at_file(now: &Now) -> Option<(SubId, String)> {
    let (_, _, Message::Query { id, query, .. }) = now.delivered_message()? else { return None };
    is_for_file(now.protocol, *id).then(|| (*id, now.protocol.source_name(query.source)))
}

pub(super) fn file(now: &Now) -> Option<String> {
    arrival_at_file(now).map(|(_, source)| text::file(&source))
}

/// Returns the sub-query whose rows the engine accepts in this step, with its source and their
/// number.
fn accepted(now: &Now) -> Option<(SubId, u8, u64)> {
    note(now, |_, note| match note {
        Note::RowsReceived { id, source, rows, .. } => Some((*id, *source, *rows)),
        _ => None,
    })
}

/// Narrates the arrival of a query's last CSV file.
pub(super) fn whole_file(now: &Now) -> Option<String> {
    let (it, engine) = (now.protocol, now.world.node(ENGINE).engine()?);
    let (id, ..) = accepted(now).filter(|(id, ..)| is_for_file(it, *id))?;
    let finished = engine.last.as_ref().filter(|last| last.answer.number == id.query);
    let query = engine.running.get(&id.query).or(finished.map(|last| &last.running))?;
    let files = (0..it.split.parts.len()).filter(|at| it.reads_file(*at));
    let files: Vec<u8> = files.map(|at| it.split.parts[at].query.source).collect();
    Some(text::whole_file(&it.names(&files), it.file_rows(&query.sub_queries)?))
}

/// Asks what a file sends, if a SQL database would send fewer rows than it has.
pub(super) fn what_is_sent(now: &Now) -> Option<Question<Federation>> {
    let (it, (id, source)) = (now.protocol, arrival_at_file(now)?);
    let is_limited = matches!(it.query, Asked::Largest | Asked::Crowded) && it.top < it.rows;
    let count = move |now: &Now| accepted(now).filter(|it| it.0 == id).map(|(.., rows)| rows);
    let question = Question::new(text::what_is_sent(it.top, &source))
        .answer(text::ONLY_NEEDED, move |now| {
            count(now).filter(|rows| *rows <= u64::from(now.protocol.top)).map(text::few_rows)
        })
        .answer(text::EVERY_ROW, move |now| {
            count(now).filter(|rows| *rows == u64::from(now.protocol.rows)).map(text::every_row)
        })
        .closing_when(move |now| count(now).is_some());
    (is_limited && it.pushdown == Switch::On).then_some(question)
}

/// Returns the reply in cents that the queried feed sends in this step, and one of its prices.
pub(super) fn sent_cents(now: &Now) -> Option<(SubId, Conversion)> {
    let (it, feed) = (now.protocol, now.protocol.queried_json_feed()?);
    now.sent().find_map(|envelope| match &envelope.message {
        Message::Rows { id, rows, .. } if it.source_of(envelope.name.from) == feed => {
            Some((*id, it.conversion(feed, &it.adapt(feed, rows.clone()))?))
        }
        _ => None,
    })
}

pub(super) fn cents(now: &Now) -> Option<String> {
    let (it, (_, price)) = (now.protocol, sent_cents(now)?);
    Some(text::cents(&it.source_name(it.json_feed()?), &price, it.formats))
}

/// Returns a price from the reply in cents that the engine accepts in this step.
fn adapted(now: &Now) -> Option<(SubId, Conversion)> {
    let (it, (id, source, _)) = (now.protocol, accepted(now)?);
    let (.., Message::Rows { rows, .. }) = now.delivered_message()? else { return None };
    let feed = it.queried_json_feed().filter(|feed| *feed == source)?;
    Some((id, it.conversion(feed, &it.adapt(feed, rows.clone()))?))
}

pub(super) fn adapter(now: &Now) -> Option<String> {
    adapted(now).map(|(_, price)| text::adapter(&price))
}

/// Asks what the engine makes of this step's reply in cents.
pub(super) fn what_is_used(now: &Now) -> Option<Question<Federation>> {
    let (id, _) = sent_cents(now)?;
    let outcome = move |factor: i64| {
        move |now: &Now| {
            let (own, price) = adapted(now)?;
            (own == id && price.used == price.sent * factor).then(|| text::adapter(&price))
        }
    };
    let question = Question::new(text::WHAT_IS_USED)
        .answer(text::CONVERTS, outcome(1))
        // The engine checks only types, and those of cents and dollars are the same.
        .answer(text::REPORTS, |_| None)
        .answer(text::MISREADS, outcome(100));
    Some(question.closing_when(move |now| accepted(now).is_some_and(|it| it.0 == id)))
}

pub(super) fn misread(now: &Now) -> Option<String> {
    let result = computed_result(now)?;
    let error = now.protocol.unit_error(result, now.world.history())?;
    Some(text::misread(&error, result.absent.len()))
}
