//! [`SimOptions`]: when a pattern's runs end, and how they are simulated.

use crate::Lesson;
use sim::Span;

/// The options with which a pattern is simulated.
pub struct SimOptions<L: Lesson> {
    /// Returns the time for which a run continues after the last intervention, once only
    /// [background](sim::Protocol::is_background) events remain. The run continues beyond that time
    /// if those events go on to repair a guarantee that is checked at the end, or if a fault takes
    /// effect late, as a delayed message does.
    pub settle: fn(&L) -> Span,
    /// Whether simulating one step may take longer than an animation frame.
    ///
    /// To keep the page responsive, each step is then run twice. The first run works in short time
    /// slices, and the second reuses its results. The protocol must therefore work
    /// [`in_slices`](crate::run::in_slices) and memoize the results.
    pub is_slow: fn(&L) -> bool,
    /// Whether [`Lesson::new`] reads the seed. If not, runs that differ only in their seed share
    /// one instance of the lesson, which is faster. True is always correct.
    pub reads_seed: bool,
    /// The nominal size of a message without its [payload](crate::MessageKind::payload).
    pub header_bytes: u64,
}

impl<L: Lesson> SimOptions<L> {
    /// A run ends as soon as only background events remain. A header has 24 bytes.
    pub const DEFAULT: Self =
        SimOptions { settle: |_| Span(0), is_slow: |_| false, reads_seed: true, header_bytes: 24 };
}
