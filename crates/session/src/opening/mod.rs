//! Opens a link or an imported log as a session, and reads and writes the view state in a link.
//!
//! Start with `open.rs`.

pub(crate) mod arrival;
pub(crate) mod canonical_link;
pub(crate) mod embed;
pub(crate) mod imported;
pub(crate) mod numbered_part;
pub(crate) mod open;
pub mod page_names;
pub(crate) mod reason;
pub(crate) mod shared_view;
pub(crate) mod short_link;
pub mod target_text;
pub(crate) mod view_state;
pub(crate) mod declarations;
pub(crate) mod report;
