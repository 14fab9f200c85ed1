//! Declares a pattern's narration table, which gives each event its weight and its subtitle in
//! playback. `crates/view/src/narration/` reads the table.

use super::{Lesson, Shot};
use crate::run::Trace;
use sim::NodeId;

type Name<L> = fn(&Shot<'_, L>, NodeId) -> String;

/// The rows that direct a pattern's playback. `docs/changing-a-pattern.md` describes their format.
///
/// The default has no rows. Each event then keeps its own first sentence.
pub struct NarrationTable<L: Lesson> {
    rows: fn() -> &'static str,
    name: Option<Name<L>>,
}

impl<L: Lesson> Default for NarrationTable<L> {
    fn default() -> Self {
        NarrationTable::new(|| "")
    }
}

impl<L: Lesson> NarrationTable<L> {
    /// Creates a table from a function that returns its text.
    pub fn new(rows: fn() -> &'static str) -> Self {
        NarrationTable { rows, name: None }
    }

    /// Sets the function that names a node as the scene does, if that name changes during a run.
    pub fn with_node_names(self, name: Name<L>) -> Self {
        NarrationTable { name: Some(name), ..self }
    }

    pub(crate) fn rows(&self) -> &'static str {
        (self.rows)()
    }

    pub(crate) fn name(&self, trace: &Trace, event: u32, node: NodeId) -> Option<String> {
        let name = self.name?;
        trace.with_shot(event, |_, shot| name(shot, node))
    }
}

/// Creates a `NarrationTable` whose text loads with the code that plans playback.
#[macro_export]
macro_rules! split_narration_table {
    ($rows:expr) => {{
        const CHUNK: $crate::split::Chunk<&'static str> =
            $crate::chunk!(concat!("narration__", env!("CARGO_CRATE_NAME")), &'static str, $rows);
        $crate::lesson::NarrationTable::new(|| CHUNK.get().unwrap_or_default())
    }};
}
