//! The words that go with a moving scene. A pattern's narration table gives each event a weight and
//! a subtitle, and **Step** quotes the event's own sentences.
//!
//! `table.rs` reads a table and finds an event's row by its [selector](lesson::select), and
//! `subtitle.rs` fills in its words. `shared.txt` has the rows that follow every pattern's own.
//! `kinds.rs` and `repeats.rs` decide which events **Step** joins, and `sentences.rs` words a step.
//! `crates/session/src/playback/plan.rs` turns the result into timed clips.

mod kinds;
mod names;
mod picture_rows;
mod repeats;
mod sentences;
mod subtitle;
mod table;

pub use kinds::{are_alike, is_intervention, is_periodic};
pub use picture_rows::{PictureRows, PlaceholderValue};
pub use repeats::have_same_values;
pub use sentences::{
    describe_event, described_together, first_caption_sentence, first_sentence, reading_ms,
    to_sentence, with_other_nodes,
};
pub use table::{Importance, Row, Table};
