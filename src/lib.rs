//! The engines of patternscope, a browser lab for learning distributed design patterns.
//!
//! A [`Link`](link::Link) is the whole input of a run. Running it gives a
//! [`Trace`](run::Trace), which is identical natively and in every browser:
//!
//! ```
//! use patternscope::link::Link;
//!
//! let link = Link::parse("#/quorum?r=1&w=1&do=12ms.crash.B");
//! let catalog = patternscope::patterns::catalog();
//! let trace = catalog.get(&link.pattern).expect("a pattern of this name").run(&link);
//! assert!(trace.records.iter().any(|record| record.text == "Clinic B crashes."));
//! ```
//!
//! # Modules
//!
//! | Module | Contents |
//! |---|---|
//! | [`sim`] | The deterministic simulator, the model checker and the linearizability check |
//! | [`lesson`] | What a pattern declares, plus links, traces, exercises and exports |
//! | [`patterns`] | The patterns and their [catalog](patterns::catalog) |
//! | [`view`] | Drawings of a trace, as shapes or as [SVG](view::svg()) |
//! | [`session`] | The learner's state, and the actions that update it |
//! | [`guide`] | The home page, story endings, comparisons and glossary |
//! | [`logs`] | Import of logs from other systems |
//! | `native` | The command line; not compiled for wasm32 |
//!
//! To write a pattern, implement [`Protocol`](sim::Protocol) and [`Lesson`](lesson::Lesson).
//! `tests/extension` is a complete example.
//!
//! Some parts also work by themselves: the [relational engine](patterns::federated_query::plan),
//! the [failure detectors](patterns::failure_detector::watch) and the
//! [CRDTs](patterns::vector_clock::crdt).
//!
//! # Further reading
//!
//! In the repository, `docs/architecture.md` has the data flow, the invariants and a glossary.
//! `docs/links.md` describes the link syntax, and `docs/command-line.md` describes the fields of
//! the [JSON document](export::document::Document).

#[cfg(test)]
extern crate self as patternscope;

pub mod check;
mod compat;
pub mod draw;
pub mod encoding;
pub mod exercise;
pub mod export;
pub mod guide;
pub mod lesson;
pub mod link;
pub mod logs;
#[cfg(not(target_arch = "wasm32"))]
pub mod native;
pub mod patterns;
pub mod run;
pub mod session;
pub mod sim;
mod split;
pub mod view;
