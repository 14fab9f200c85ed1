//! Joins the tables of the monitor's story with those of SWIM's.

use super::{questions, swim, wording};
use lesson::{AlternateAnswer, Phrase};

/// Concatenates a table of the φ monitor and the corresponding table of SWIM at compile time.
macro_rules! both {
    ($monitor:expr, $members:expr) => {
        &concat_tables::<_, { $monitor.len() + $members.len() }>($monitor, $members)
    };
}

const fn concat_tables<T: Copy, const N: usize>(monitor: &[T], members: &[T]) -> [T; N] {
    let mut all = [monitor[0]; N];
    let mut at = 0;
    while at < N {
        all[at] = if at < monitor.len() { monitor[at] } else { members[at - monitor.len()] };
        at += 1;
    }
    all
}

/// The titles of the parts of both stories.
pub(crate) const PARTS: &[Phrase] = both!(wording::PARTS, swim::wording::PARTS);

/// Alternative runs in which a question of the story has a different answer than in the default
/// run.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] =
    both!(questions::ALTERNATE_ANSWERS, swim::questions::ALTERNATE_ANSWERS);
