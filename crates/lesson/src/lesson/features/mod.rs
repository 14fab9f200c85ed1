//! The optional features of a [`Lesson`](super::Lesson), in groups. Each group is a struct of
//! functions with a `DEFAULT`. A pattern declares it beside the code that implements it, and names
//! only the fields that it has:
//!
//! ```text
//! // text/cards.rs
//! pub(crate) const DIAGRAM: Diagram<Lease> = Diagram { node_states, ..Diagram::DEFAULT };
//!
//! // lib.rs, in `impl Lesson`
//! const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
//! ```
//!
//! Read one field at a time, as in `(const { L::STAGE.is_linked })(lesson, a, b)`. That compiles to
//! a direct call. A group that is read at run time can pull all of its functions into the reader's
//! wasm chunk.

mod charts;
mod checks;
mod conditions;
mod controls;
mod diagram;
mod narrator;
mod query_plan;
mod simulation;
mod stage;
mod wording;

pub use charts::Charts;
pub use checks::Checks;
pub use conditions::{Conditions, DerivedFact};
pub use controls::Controls;
pub use diagram::Diagram;
pub use narrator::Narrator;
pub use query_plan::QueryPlan;
pub use simulation::SimOptions;
pub use stage::Stage;
pub use wording::Wording;

pub(crate) use stage::has_scene;
