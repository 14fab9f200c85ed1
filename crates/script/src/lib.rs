//! Runs a node's JavaScript handlers in a sandbox, as pure functions from text to text.
//!
//! The sandbox is `engine.wasm`: QuickJS with the wrapper and the API in this crate's `guest`
//! folder, compiled by `cargo xtask engine`. It has no imports, and it counts its own steps, so a
//! program gives the same result in every host. This crate knows nothing of the simulator.
//!
//! A host provides an [`Engine`]. A [`Program`] then turns a [`HandlerInput`] into a
//! [`HandlerOutput`]. Every call starts from a saved memory image, so its result can be cached.
//! Browsers run `engine.wasm` directly, and the command line uses `wasmi` and optionally
//! `wasmtime`.
//!
//! Warnings and the advice in errors come from a second, watched copy of the program, which has
//! images of its own. It runs only after an exception and for a [`Diagnosis`], and never decides
//! the result or the steps of a call.

mod cache;
mod diagnosis;
mod engine;
mod error;
mod fingerprint;
pub mod limits;
#[cfg(not(target_arch = "wasm32"))]
pub mod native;
mod outline;
mod packing;
mod program;
mod runtime;
mod step;
mod tokens;
mod wire;

pub use diagnosis::{Diagnosis, Warning};
pub use engine::{Engine, Operation, OperationResult};
pub use error::{Error, ErrorKind};
pub use fingerprint::{PrescribedNames, fingerprint};
pub use outline::{Handler, Outline};
pub use packing::{UnpackError, pack, unpack};
pub use program::Program;
pub use runtime::{install, is_installed, steps_used};
pub use step::{Action, Effect, HandlerInput, HandlerOutput, Input};
