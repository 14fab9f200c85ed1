//! [`Narrator`]: how a pattern tells the runs that belong to no chapter.

use crate::narration::Narration;
use crate::{Lesson, Phrase, Shot};

/// Texts, each with the index of its event.
type ByEvent<T> = Vec<(u32, T)>;

/// A pattern's additions to its [adaptive story](Lesson::beats), or else to the shared narrator.
pub struct Narrator<L: Lesson> {
    /// The text of `stops.txt`, which says where the experiments stop and what they tell there.
    /// `docs/changing-a-pattern.md` describes the format.
    pub stops: &'static str,
    /// The text of `causes.txt`, whose cause templates say why a run of **Break it** or a try at an
    /// exercise fails. `docs/changing-a-pattern.md` describes the format.
    pub causes: &'static str,
    /// Returns the adaptive story's questions, its ending, and the other declarations that adapt
    /// its parts to a run.
    pub narration: fn(&L) -> Narration<L>,
    /// The ids of the adaptive story's parts whose text says that the step sends a message. If the
    /// node crashes in that step, the part shows the step's own sentences instead.
    pub sending_parts: &'static [&'static str],
    /// Returns the events that decide a run without any node noticing, so that no note flags them.
    /// The shot is the run's last moment. The shared narrator tells each event with its phrase.
    pub deciding_events: fn(&L, &Shot<'_, L>) -> ByEvent<Phrase>,
    /// Returns sentences about the requests that were accepted but not served by the run's last
    /// moment, each with the event that decides it. The shared narrator's ending uses them.
    pub failed_outcomes: fn(&L, &Shot<'_, L>) -> ByEvent<String>,
}

impl<L: Lesson> Narrator<L> {
    /// No additions.
    pub const DEFAULT: Self = Narrator {
        stops: "",
        causes: "",
        narration: |_| Narration::default(),
        sending_parts: &[],
        deciding_events: |_, _| Vec::new(),
        failed_outcomes: |_, _| Vec::new(),
    };
}
