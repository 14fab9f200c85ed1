//! Finds two misses that were open at once and have both refilled the cache. The cache's own tokens
//! cannot show that: unless it checks them, a miss can still refill it after its token is gone.

use crate::engine::message::{Note, Token};
use lesson::kit::history::DisplayOnly;
use sim::SortedSet;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Fills {
    /// Whether the miss of the latest fill was already open at the fill before it.
    pub(crate) has_overlap: bool,
    misses: DisplayOnly<Misses>,
}

/// The misses so far, each identified by its token. Tokens count up from 1.
#[derive(Clone, Debug, Default)]
struct Misses {
    latest: Token,
    latest_before_fill: Token,
    filled: SortedSet<Token>,
}

impl Fills {
    pub(crate) fn record(&mut self, note: Note) {
        let misses = &mut self.misses.0;
        match note {
            Note::Missed(_) => misses.latest += 1,
            // A duplicate of a Set is no second fill.
            Note::Stored(_, token) if !misses.filled.contains(&token) => {
                self.has_overlap = token <= misses.latest_before_fill;
                misses.latest_before_fill = misses.latest;
                misses.filled.insert(token);
            }
            _ => {}
        }
    }
}
