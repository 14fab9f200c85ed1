//! The pieces that a pattern would otherwise copy from another one.
//!
//! | To | Use |
//! |---|---|
//! | Declare a note or a message | [`describe!`] |
//! | Declare a guarantee, a rule or an experiment | [`guarantees!`], [`rule`], [`experiments!`] |
//! | Declare a model check | [`model_checks!`] |
//! | Connect these to `Lesson` | [`forward!`] and [`Tables`] |
//! | Show a node's state | [`cards`], [`scene`] |
//! | Tell the outcomes of free play | [`free_play`] |
//! | Demonstrate a setting's gain and price | [`trade_offs`] |

pub mod cards;
pub mod causes;
mod describe;
mod experiment;
mod forward;
pub mod free_play;
mod guarantee;
mod mishap;
mod model_checks;
pub mod scene;
pub mod trade_offs;

pub use experiment::Experiments;
pub use guarantee::rule;
pub use lesson::{
    Experiment, Guarantee, Guarantees, MessageKind, NoteKind, Tables, answer, fact, question,
    request,
};
pub use mishap::disturbed_message;
pub use model_checks::ModelChecks;

/// The path by which the macros reach `lesson` from any crate.
#[doc(hidden)]
pub use ::lesson as base;
