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
//! # Where to start
//!
//! | To | Use |
//! |---|---|
//! | Run a link | [`link`] parses it, and the [catalog](patterns::catalog) finds its pattern |
//! | Read a trace | [`run`] has the events, messages and verdicts, and queries on them |
//! | Save a run | [`export`] writes JSON, Mermaid and ShiViz, and [`view`] draws SVG |
//! | Write a pattern | Implement [`sim::Protocol`] and [`lesson::Lesson`], and [`draw`] a scene |
//! | Write less of it | [`pieces`] has short declarations and ready-made parts of scenes |
//! | Prove a guarantee | [`check`] runs the model checker within bounds |
//! | Grade a solution | [`exercise`] has goals, budgets and the grader |
//! | Set a worksheet | [`worksheet`] reads and writes their files, links and hand-ins |
//! | Read a real system's log | [`logs`] turns it into a trace |
//!
//! To write a pattern, follow `docs/adding-a-pattern.md` in the repository. It starts from the
//! small pattern in `examples/sequence_number`.
//!
//! Some parts also work by themselves: the [relational engine](patterns::federated_query::plan),
//! the [failure detectors](patterns::failure_detector::watch) and the
//! [CRDTs](patterns::vector_clock::crdt).
//!
//! The names on this page and in the tutorial are stable. Any other item may change in a release.
//!
//! # Further reading
//!
//! In the repository, `docs/architecture.md` has the data flow, the invariants and a glossary.
//! `docs/links.md` describes the link syntax, `docs/reference.md` each pattern's settings, and
//! `docs/json.md` the fields of the [JSON document](export::json::Document).

#[doc(hidden)]
pub mod causes;
#[doc(hidden)]
pub mod guide;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod native;
pub mod patterns;

#[doc(inline)]
pub use ::lesson::{check, choice, draw, lines, link, run};
#[doc(inline)]
pub use course::worksheet;
#[doc(inline)]
pub use {export, logs, sim, view};

/// Exercises, with their goals and budgets, and the grader.
pub mod exercise {
    #[doc(inline)]
    pub use course::exercise::*;
    #[doc(inline)]
    pub use grading::{self as gradebook, hand_in};
}

/// The pieces that a pattern would otherwise copy from another one.
///
/// | To | Use |
/// |---|---|
/// | Declare a note or a message | [`describe!`](pieces::describe!) |
/// | Declare a guarantee | [`guarantees!`](pieces::guarantees!) |
/// | Declare a rule | [`rule`](pieces::rule) |
/// | Declare an experiment | [`experiments!`](pieces::experiments!) |
/// | Declare a model check | [`model_checks!`](pieces::model_checks!) |
/// | Connect these to `Lesson` | [`forward!`](pieces::forward!) and [`Tables`](pieces::Tables) |
/// | Show a node's state | [`cards`](pieces::cards) and [`scene`](pieces::scene) |
pub mod pieces {
    #[doc(inline)]
    pub use ::pieces::{
        Experiment, Experiments, Guarantee, Guarantees, MessageKind, ModelChecks, NoteKind, Tables,
        answer, cards, describe, experiments, fact, forward, guarantees, model_checks, question,
        request, rule, scene,
    };
}

/// The interface of a pattern: the [`Lesson`](lesson::Lesson) trait, the types with which a pattern
/// declares its settings, story, pseudocode, cards and metrics, and the catalog of patterns.
pub mod lesson {
    #[doc(inline)]
    pub use ::lesson::lesson::*;
    #[doc(inline)]
    pub use course::catalog::{Catalog, CatalogEntry};
}
