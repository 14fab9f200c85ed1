//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::Federation;
use crate::engine::message::{Message, Note};
use lesson::run::trace::{InterventionSource, MessageOutcome};
use lesson::{Conditions, Shot};

pub(crate) const CONDITIONS: Conditions<Federation> = Conditions {
    names: &["loss", "missing-table", "missed-prices", "script"],
    holds,
    ..Conditions::DEFAULT
};

fn holds(_: &Federation, shot: &Shot<'_, Federation>, name: &str) -> bool {
    let has_note = |is_wanted: fn(&Note) -> bool| {
        shot.find_current_note(|_, note| is_wanted(note).then_some(())).is_some()
    };
    match name {
        "loss" => has_note(|it| matches!(it, Note::Sold { expected, paid, .. } if paid < expected)),
        "missing-table" => {
            has_note(|it| matches!(it, Note::Copied { missing, .. } if !missing.is_empty()))
        }
        "missed-prices" => brings_missed_prices(shot) == Some(true),
        "script" => shot.trace.record(shot.event).intervention.is_some_and(|index| {
            matches!(shot.trace.interventions[index as usize].source, InterventionSource::Script(_))
        }),
        _ => false,
    }
}

/// Whether an update gives a replica the prices of one that was lost.
fn brings_missed_prices(shot: &Shot<'_, Federation>) -> Option<bool> {
    let replica = shot.trace.record(shot.event).node?;
    let old = shot.before.node(replica).source()?.ticks.len();
    let new = shot.world.node(replica).source()?.ticks.len();
    let mut messages = shot.trace.messages.iter().zip(shot.payloads);
    Some(messages.any(|(message, payload)| {
        let Message::Replicate { ticks, .. } = payload else { return false };
        let is_lost = matches!(message.outcome, MessageOutcome::Lost(at, _) if at < shot.event);
        is_lost && message.name.to == replica && (old + 1..=new).contains(&ticks.len())
    }))
}
