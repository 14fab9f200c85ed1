//! The pattern's entry in the catalog.

use lesson::registry::{Profile, entry_point};

entry_point!(super::SequenceNumber);

pub const PROFILE: Profile = Profile::new("sequence-number", include_str!("home.txt"));
