//! The learner-facing text about the φ accrual detector, in which one monitor watches several
//! services.
//!
//! Fixed text is in tables keyed by id. The ids are stable, but the wording may change. Text that
//! depends on a run comes from functions that format their arguments. The callers decide when that
//! text is shown. The overview is in `about.rs`. The text about the other detector, SWIM, is in
//! `swim/text/`.

pub(crate) mod about;
pub(crate) mod cards;
mod events;
mod experiments;
mod guarantees;
mod metrics;
pub(crate) mod pseudocode;
mod rules;
mod settings;
pub(crate) mod swim;

use crate::lesson::Phrases;
use crate::story::adaptive;

pub use cards::wording::{card, chart};
pub use events::*;
pub use experiments::*;
pub use guarantees::*;
pub use metrics::*;
pub use rules::*;
pub use settings::*;

/// Concatenates a table of the φ monitor and the corresponding table of SWIM at compile time.
macro_rules! both {
    ($monitor:expr, $members:expr) => {
        &$crate::text::concat_tables::<_, { $monitor.len() + $members.len() }>($monitor, $members)
    };
}

pub(super) use both;

pub const fn concat_tables<T: Copy, const N: usize>(monitor: &[T], members: &[T]) -> [T; N] {
    let mut all = [monitor[0]; N];
    let mut at = 0;
    while at < N {
        all[at] = if at < monitor.len() { monitor[at] } else { members[at - monitor.len()] };
        at += 1;
    }
    all
}

pub const PHRASES: Phrases = Phrases {
    guarantees: both!(GUARANTEES, swim::GUARANTEES),
    parts: both!(adaptive::wording::PARTS, adaptive::swim::wording::PARTS),
    experiments: both!(EXPERIMENTS, swim::EXPERIMENTS),
    checks: both!(CHECKS, swim::CHECKS),
    exported: both!(EXPORTED, swim::EXPORTED),
    elsewhere: &[],
};
