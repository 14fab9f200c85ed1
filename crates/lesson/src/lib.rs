//! Everything that a pattern builds on: links, the `Lesson` trait, scenes, the recorder and model
//! checks. The items of the module [`lesson`], such as [`Lesson`], are at the root too.

#[doc(inline)]
pub use self::lesson::*;
// The exported macros reach `sim` by this path, and so do patterns that do not depend on it.
pub use sim;
#[doc(hidden)]
pub use template_macro::template_values;

pub mod check;
pub mod draw;
pub mod kit;
pub mod lesson;
pub mod link;
pub mod live;
pub mod registry;
pub mod run;
pub mod select;
#[doc(hidden)]
pub mod split;
