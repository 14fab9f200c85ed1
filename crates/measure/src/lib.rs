//! Decides which further runs a measurement needs, and turns their results into tables and
//! findings.
//!
//! | Module | Repeats a run with |
//! |---|---|
//! | [`survey`] | Other seeds, and optionally other values of one setting |
//! | [`variants`] | The same seed, and each value of one setting |
//! | [`alternatives`] | The same seed, and each query plan |
//!
//! A measurement starts from a link. It lists its pending runs and takes their results in any
//! order, so the caller decides where they run. [`time_left`] estimates how long that will take,
//! and [`wording`] has the numbers and sentences that the page's tables share.

#[cfg(test)]
use test_catalog as patterns;

pub mod alternatives;
pub mod survey;
pub mod time_left;
pub mod variants;
pub mod wording;
