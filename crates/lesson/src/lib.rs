//! Everything that a pattern builds on: links, the `Lesson` trait, scenes, the recorder and model
//! checks. The crate `patternscope` re-exports the public modules, and only those paths are stable.

pub use sim;

pub mod check;
pub mod draw;
pub mod encoding;
pub mod kit;
pub mod lesson;
pub mod link;
pub mod live;
pub mod registry;
pub mod run;
#[doc(hidden)]
pub mod split;
