//! Declares a pattern's list of model checks.

use lesson::Check;

/// Creates [`ModelChecks`] in a constant, from pairs of a stable id and a [`Check`].
#[macro_export]
macro_rules! model_checks {
    ($(($id:expr, $check:expr $(,)?)),+ $(,)?) => {
        &[$($crate::base::lesson::Check { id: $id, ..$check }),+]
    };
}

/// A pattern's model checks. Create them with [`model_checks!`].
pub type ModelChecks = &'static [Check];
