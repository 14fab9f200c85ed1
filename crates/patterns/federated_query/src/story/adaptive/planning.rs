//! Narrates the start of a query: what it asks, its plan, and its wait in the queue. Also narrates
//! the engine's central copy of the tables. Each story part is a function that returns text if the
//! current step triggers it.

use super::wording::{self, CatalogState, CopyCoverage};
use super::{Now, note};
use crate::engine::algorithm::Line;
use crate::engine::cast::ENGINE;
use crate::engine::message::{Message, Note, Timer};
use crate::engine::relation::Name;
use crate::{Known, text};
use lesson::Switch;
use sim::Event;
use sim::simulation::DeliveryStatus;

pub(super) fn copied(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::Copied { bytes, missing } => {
            Some(wording::copied(*bytes, &now.protocol.names(missing), now.protocol.execution))
        }
        _ => None,
    })
}

/// Narrates the manager's retry, and whether a crash has erased her query at the engine.
pub(super) fn asks_again(now: &Now) -> Option<String> {
    let Some(Event::Timer { timer: Timer::Retry(number), .. }) = now.step.event else {
        return None;
    };
    now.sent().next()?;
    let has_arrived = now.envelopes.iter().any(|it| {
        it.message == Message::Ask { number } && matches!(it.status, DeliveryStatus::Arrived(_))
    });
    let is_answered = now.envelopes.iter().any(|it| match &it.message {
        Message::Answer(answer) => answer.number == number,
        _ => false,
    });
    let engine = now.world.node(ENGINE).engine()?;
    let is_open =
        engine.running.contains_key(&number) || engine.queue.iter().any(|it| it.0 == number);
    let is_forgotten = has_arrived && !is_answered && !is_open && now.world.is_up(ENGINE);
    let cause = if is_forgotten { wording::FORGOTTEN } else { "" };
    Some(wording::asks_again(number, now.protocol.manager_timeout()) + cause)
}

pub(super) fn query(now: &Now) -> Option<String> {
    note(now, |_, note| matches!(note, Note::Asked { .. }).then_some(()))?;
    let it = now.protocol;
    let tables = it.split.plan.query.tables();
    let holders = |table: &str| -> Vec<u8> {
        it.all_sources().filter(|source| it.has_table(*source, table)).collect()
    };
    let mut locations: Vec<wording::TableLocation> = Vec::new();
    for table in &tables {
        let (content, sources) = (wording::content(table), it.names(&holders(table)));
        match locations.iter_mut().find(|(_, same)| *same == sources) {
            Some((contents, _)) => contents.push(content),
            None => locations.push((vec![content], sources)),
        }
    }
    let coverage = match it.centralised {
        Switch::Off => CopyCoverage::NoCopy,
        Switch::On => {
            let copies = &now.world.node(ENGINE).engine()?.copies;
            let is_copied = |table: &Name| {
                holders(table).iter().all(|source| copies.contains_key(&(*source, table.clone())))
            };
            if tables.iter().all(is_copied) {
                CopyCoverage::Complete
            } else {
                CopyCoverage::Partial
            }
        }
    };
    Some(wording::query(&text::question_text(&it.question), &locations, coverage))
}

/// Returns the number of the query that the engine has planned in this step, if any.
pub(super) fn planned(now: &Now) -> Option<u32> {
    note(now, |_, note| match note {
        Note::Planned { number, .. } => Some(*number),
        _ => None,
    })
}

pub(super) fn split(now: &Now) -> Option<String> {
    planned(now)?;
    let it = now.protocol;
    Some(wording::split(&wording::SplitFacts {
        count: it.split.parts.len(),
        queried: &it.names(&it.split.queried),
        pruned: &it.names(&it.split.pruned),
        has_pushdown: it.pushdown == Switch::On,
        catalog: match (it.catalog, it.is_enabled(Line::ProveFirst)) {
            (Known::Fresh, _) => CatalogState::Fresh,
            (Known::Stale, true) => CatalogState::Stale,
            (Known::Stale, false) => CatalogState::Trusted,
        },
    }))
}

pub(super) fn from_copy(now: &Now) -> Option<String> {
    // Narrate only a query that is planned and answered within this step. Compare the query
    // numbers, because a step may also finish one query and plan the next.
    let is_planned = |query_number: u32| {
        now.notes().any(
            |(_, note)| matches!(note, Note::Planned { number, .. } if *number == query_number),
        )
    };
    note(now, |_, note| match note {
        Note::Answered { answer } => {
            is_planned(answer.number).then(|| wording::FROM_COPY.to_string())
        }
        _ => None,
    })
}

pub(super) fn queue(now: &Now) -> Option<String> {
    now.notes().next()?;
    let waiting = now.world.node(ENGINE).engine()?.queue.len();
    (waiting > 0).then(|| wording::queue(now.protocol.workers, waiting))
}
