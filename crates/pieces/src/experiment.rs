//! Declares a pattern's list of experiments.

use lesson::Experiment;

/// Creates [`Experiments`] in a constant, from a list of [`Experiment`]s.
#[macro_export]
macro_rules! experiments {
    ($($experiment:expr),+ $(,)?) => {
        &[$($experiment),+]
    };
}

/// A pattern's experiments. Create them with [`experiments!`].
pub type Experiments = &'static [Experiment];
