//! The captions, cards and labels of the φ accrual detector, in which one monitor watches several
//! services.
//!
//! Fixed text is in tables keyed by id. The ids are stable, but the wording may change. Text that
//! depends on a run comes from functions that format their arguments. The callers decide when that
//! text is shown. The overview is in `about.rs`. The text about the other detector, SWIM, is in
//! `swim/`.

pub(crate) mod about;
mod captions;
pub(crate) mod cards;
pub(crate) mod conditions;
mod events;
mod metrics;
mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;
pub(crate) mod swim;

pub(crate) use captions::caption;
pub(crate) use cards::wording::{card, chart};
pub(crate) use events::*;
pub(crate) use metrics::*;
pub(crate) use notes::note;
pub(crate) use settings::*;

use crate::FailureDetector;
use crate::engine::message::name;
use lesson::{Caption, Wording};
use sim::NodeId;

pub(crate) const WORDING: Wording<FailureDetector> = Wording {
    caption,
    note_text: note,
    message_title: |_, _, message| Some(message_title(message)),
};

/// Returns the name of a service in a caption.
fn service_name(id: NodeId) -> Caption {
    Caption::node(id, name(id))
}
