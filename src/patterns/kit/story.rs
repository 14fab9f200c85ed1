//! Constructors for story parts. Parts are declared by id, and their wording comes from the
//! pattern's [`Phrases`](crate::lesson::Phrases).

use crate::lesson::{Beat, Moment, Prediction};
use crate::sim::Protocol;

/// A question and its answer options.
pub type Asked = (&'static str, &'static [&'static str]);

/// Creates the story part `id`. It occurs at the first moment for which `when` returns a caption.
pub fn part<P: Protocol>(id: &'static str, when: fn(&Moment<'_, P>) -> Option<String>) -> Beat<P> {
    Beat { title: id, when, absent: "", predict: None }
}

impl<P: Protocol> Beat<P> {
    /// Adds a prediction question, which is asked if `premise` holds. `settle` returns the index of
    /// the correct answer once it is known.
    pub fn asking(
        self,
        (question, options): Asked,
        premise: fn(&Moment<'_, P>) -> bool,
        settle: fn(&Moment<'_, P>) -> Option<usize>,
    ) -> Beat<P> {
        Beat { predict: Some(Prediction { question, premise, options, settle }), ..self }
    }
}
