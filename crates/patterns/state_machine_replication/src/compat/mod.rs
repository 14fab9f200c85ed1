//! To be deleted.

mod directed_reading;
