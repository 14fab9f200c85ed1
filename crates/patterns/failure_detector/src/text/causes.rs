//! The facts that `causes.txt` needs, and that no single note reports.

use crate::FailureDetector;
use crate::engine::message::Note;
use crate::engine::swim::member_status::State;
use crate::engine::swim::{self, Source};
use lesson::{DerivedFact, Shot};

/// Returns these facts:
///
/// - `gives-up-on`: The monitor suspects the second node, or a member declares it dead.
pub(crate) fn derived_facts(
    _: &FailureDetector,
    shot: &Shot<'_, FailureDetector>,
) -> Vec<DerivedFact> {
    let fact = |&(event, node, ref note): &(u32, _, Note)| {
        let silent = match *note {
            Note::Suspected { service, .. } => service,
            Note::Swim(swim::Note::Misses { about, .. }) => about,
            Note::Swim(swim::Note::Learns {
                about,
                is,
                from: Source::Silence | Source::Unrefuted(_),
                ..
            }) if is.state == State::Dead => about,
            _ => return None,
        };
        Some(DerivedFact::new("gives-up-on", event, node).to(silent))
    };
    shot.notes().iter().filter_map(fact).collect()
}
