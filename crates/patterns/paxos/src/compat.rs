//! Keeps the behavior of released items. The page does not use it.

use crate::lesson::telling::Repetition;

/// The events that the released `Action::Tick` fast-forwards.
pub(crate) const FAST_FORWARDS: &[Repetition] =
    &[("duel-ends", 38..135, "ballots 4 to 11 fail too")];
