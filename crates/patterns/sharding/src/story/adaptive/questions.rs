//! The story's prediction question, and the condition under which each answer is right. The wording
//! is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{Now, published};
use crate::Sharding;
use crate::engine::protocol::coordinator;
use crate::settings::Placement;
use lesson::narration::Question;

/// Asks which carts the first change of the map can move. How many it does move is luck.
pub(crate) fn moving_carts(now: &Now<'_>) -> Option<Question<Sharding>> {
    let changes_under = |placement: Placement| {
        move |now: &Now<'_>| {
            published(now).filter(|_| now.protocol.settings.placement == placement)?;
            Some(text::reason(placement).to_string())
        }
    };
    let [only_its_own, any, none] = text::ANSWERS;
    let question = Question::new(text::MOVING_CARTS)
        .answer(only_its_own, changes_under(Placement::Ring))
        .answer(any, changes_under(Placement::Mod))
        .answer(none, |_| None);
    (coordinator(now.world).map.version == 1).then_some(question)
}

/// Asks the same at the first request of generated traffic, whose views the story does not tell.
pub(crate) fn after_traffic(now: &Now<'_>) -> Option<Question<Sharding>> {
    moving_carts(now).filter(|_| now.protocol.settings.traffic > 0)
}
