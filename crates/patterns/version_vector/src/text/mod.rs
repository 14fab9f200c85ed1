//! The captions, the cards, the pseudocode, **About**, and the labels of settings, commands and
//! metrics.
//!
//! Fixed text is kept in tables under stable ids, so its wording can change. Text that depends on a
//! run comes from functions, which take the run's facts as arguments.
//!
//! A *write* creates a new version of the record. A *movement* is a write that records a delivery
//! or a shipment. The writer of a version is called its *author*.

pub(crate) mod about;
mod captions;
pub(crate) mod cards;
mod commands;
pub(crate) mod conditions;
mod events;
mod metrics;
pub(crate) mod names;
mod notes;
pub(crate) mod pseudocode;
pub(crate) mod rules_off;
mod settings;

pub(crate) use captions::caption;
pub(crate) use commands::{
    COUNT, COUNTED, FORGET, ITEMS, LOOK, MERGE, NO_CLERKS, NO_VERSION, PICK, READ, RECEIVE, SHIP,
    SYNC, VERSION, WAREHOUSE, no_command,
};
pub(crate) use events::{message_name, message_title, symbols};
pub(crate) use metrics::{METRICS, TIMESTAMP_SIZE_SOURCE, VECTOR_SIZE_SOURCE};
pub(crate) use settings::{CONTEXT, MISTAKE, RESOLVE, SCHEME, SETTINGS, WORKLOAD};

use crate::VersionVectors;
use lesson::Wording;

pub(crate) const WORDING: Wording<VersionVectors> = Wording {
    caption,
    note_text: |_, _, note| note.caption(),
    message_title: |_, _, message| Some(message_title(message)),
};
