//! The story's last part: the queries and orders that failed, the outcome of the sales, and the age
//! of the last result. Broken guarantees are told by their statements in `checks/guarantees.rs`.

use super::wording::ending as text;
use crate::Federation;
use crate::checks::guarantees::EQUAL;
use crate::engine::answer::Answer;
use crate::engine::message::Note;
use crate::text::{age_verb, formats};
use lesson::narration::{Epilogue, FinishedRun};

pub(super) fn ending(run: &FinishedRun<'_, Federation>) -> Epilogue {
    let (it, stats) = (run.protocol, &run.world.history().stats);
    let (mut results, mut orders): (Vec<&Answer>, u32) = (Vec::new(), 0);
    for (.., note) in run.notes {
        match note {
            Note::Received { answer, .. } => results.push(answer),
            Note::Sells { .. } => orders += 1,
            _ => {}
        }
    }
    let numbers = |has_flaw: fn(&Answer) -> bool| -> Vec<u32> {
        results.iter().filter(|result| has_flaw(result)).map(|result| result.number).collect()
    };
    let is_missed = |source: &u8| results.iter().any(|result| result.missing.contains(source));
    let missing: Vec<u8> = it.all_sources().filter(is_missed).collect();
    let open: Vec<u32> = stats.open.keys().copied().collect();
    let failures = [
        text::unanswered(&open),
        text::partial(&numbers(|result| !result.missing.is_empty()), &it.names(&missing)),
        text::stale(&numbers(|result| !result.stale.is_empty())),
        text::unconfirmed_orders(orders.saturating_sub(stats.sold)),
    ];
    let mut epilogue = Epilogue::default();
    failures.into_iter().flatten().for_each(|sentence| epilogue.add_failed_requests(sentence));
    let history = run.world.history();
    let error = run.notes.iter().find_map(|(.., note)| match note {
        Note::Answered { answer } => it.unit_error(answer, history),
        _ => None,
    });
    if let Some(error) = error {
        epilogue.set_violation_text(&[EQUAL], &formats::harm(&error));
    } else if let Some(last) = results.last()
        && let rows @ 1.. = it.rows_from_files(last)
        && last.absent.is_empty()
        && it.check_result(last, history).is_ok()
    {
        epilogue.add_final_state(formats::cost_of_files(rows));
    }
    if stats.sold > 0 {
        epilogue.add_final_state(text::sales(stats.lost));
    }
    if let Some(last) = results.last().filter(|last| !last.reads.is_empty()) {
        epilogue.add_final_state(text::last_result(age_verb(it), last.age()));
    } else if stats.first.is_none() {
        epilogue.add_final_state(text::NO_QUERY.to_string());
    }
    epilogue
}
