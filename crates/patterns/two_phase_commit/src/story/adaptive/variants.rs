//! The story parts that say how the chosen protocol differs from basic two-phase commit. The
//! wording is in `wording/variants.rs`.

use super::wording::variants as text;
use super::{Now, find_note, name, three_phase, tx_history};
use crate::engine::algorithm::switched_off;
use crate::engine::message::{Message, Note, Why};
use crate::engine::record::{Decision, Task};
use crate::{TwoPhaseCommit, Variant};
use lesson::Beat;
use lesson::kit::story::part;

/// Returns the parts for these settings. They describe the intact protocol with one coordinator, so
/// other settings get none.
pub(super) fn parts(lesson: &TwoPhaseCommit) -> impl Iterator<Item = Beat<TwoPhaseCommit>> {
    let all = [
        (Variant::None, part("no-protocol", introduction)),
        (Variant::PresumedAbort, part("presumed-abort", introduction)),
        (Variant::PresumedAbort, part("cheap-abort", cheap_abort)),
        (Variant::Cooperative, part("cooperative", introduction)),
        (Variant::ThreePhase, part("three-phase", introduction)),
        (Variant::ThreePhase, part("precommit", precommit)),
        (Variant::Saga, part("saga", introduction)),
    ];
    let is_intact = switched_off(lesson).is_empty() && !lesson.is_replicated();
    let own = all.into_iter().filter(move |(variant, _)| is_intact && *variant == lesson.variant);
    own.map(|(_, part)| part)
}

fn introduction(now: &Now) -> Option<String> {
    text::introduction(now.protocol.variant).map(String::from)
}

fn cheap_abort(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Applied { decision: Decision::Abort, why: Why::Told(_), .. } => {
            Some(text::cheap_abort(who))
        }
        _ => None,
    })
}

fn precommit(now: &Now) -> Option<String> {
    let (_, _, Message::Precommit { .. }) = now.delivered_message()? else { return None };
    find_note(now, |who, note| match note {
        Note::Precommitted { tx } if tx_history(now, *tx)?.task == Task::Transfer => {
            let can_commit = three_phase::can_commit_alone(now, *tx).contains(&who);
            Some(if can_commit {
                text::precommit(who, &name(now, *tx))
            } else {
                text::precommit_after_restart(who, &name(now, *tx))
            })
        }
        _ => None,
    })
}
