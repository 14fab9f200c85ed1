//! The place of a session's run in the pattern's story: a chapter, a further run, an experiment or
//! none of them, each as prepared or as the reader has changed it.

use super::further_run::FurtherRun;
use super::origin::Origin;
use lesson::Experiment;
use lesson::link::Link;
use lesson::telling::Telling;
use std::rc::Rc;
use what_if::Edits;

#[derive(Clone)]
pub(crate) enum StoryPlace {
    /// A run of no chapter or experiment.
    Outside,
    /// A run that **Break it** has found, which is told as a short story.
    Found,
    Experiment(&'static Experiment),
    /// An experiment that declares its stops. Its adaptive story would begin at `first_told`.
    WithStops {
        experiment: &'static Experiment,
        first_told: u32,
    },
    ChangedExperiment(&'static Experiment),
    /// A chapter's main run, changed or not.
    Chapter(ToldChapter),
    /// An unchanged further run. It keeps the chapter as the run before it told it.
    Further(ToldChapter, FurtherRun),
    /// A changed further run, which tells its own parts of the chapter with this index.
    ChangedFurther {
        index: usize,
        telling: Rc<Telling>,
        run: FurtherRun,
        edits: Option<Rc<Edits>>,
    },
}

/// A chapter as its main run tells it.
#[derive(Clone)]
pub(crate) struct ToldChapter {
    pub index: usize,
    pub telling: Rc<Telling>,
    /// The link of that run, if the reader has changed it.
    pub changed_run: Option<Rc<Link>>,
    /// The changes in that run.
    pub edits: Option<Rc<Edits>>,
}

impl StoryPlace {
    /// Returns the prepared run that this is, or that the reader has changed into this run.
    pub fn origin(&self) -> Option<Origin> {
        match self {
            Self::Outside | Self::Found => None,
            Self::Experiment(experiment)
            | Self::WithStops { experiment, .. }
            | Self::ChangedExperiment(experiment) => Some(Origin::Experiment(experiment)),
            Self::Chapter(chapter) => Some(Origin::Chapter(chapter.index, None)),
            Self::Further(ToldChapter { index, .. }, run)
            | Self::ChangedFurther { index, run, .. } => {
                Some(Origin::Chapter(*index, Some(run.written_part)))
            }
        }
    }

    /// Whether the run differs from that of its origin.
    pub fn is_changed(&self) -> bool {
        match self {
            Self::Outside
            | Self::Found
            | Self::Experiment(_)
            | Self::WithStops { .. }
            | Self::Further(..) => false,
            Self::ChangedExperiment(_) | Self::ChangedFurther { .. } => true,
            Self::Chapter(chapter) => chapter.changed_run.is_some(),
        }
    }

    /// Returns the chapter's index and parts.
    pub fn chapter(&self) -> Option<(usize, &Telling)> {
        match self {
            Self::Outside
            | Self::Found
            | Self::Experiment(_)
            | Self::WithStops { .. }
            | Self::ChangedExperiment(_) => None,
            Self::Chapter(it) | Self::Further(it, _) => Some((it.index, &it.telling)),
            Self::ChangedFurther { index, telling, .. } => Some((*index, telling)),
        }
    }

    /// Returns the reader's changes to this run of a chapter.
    pub fn edits(&self) -> Option<&Rc<Edits>> {
        match self {
            Self::Chapter(ToldChapter { edits, .. }) | Self::ChangedFurther { edits, .. } => {
                edits.as_ref()
            }
            _ => None,
        }
    }

    pub fn chapter_index(&self) -> Option<usize> {
        self.chapter().map(|(index, _)| index)
    }

    pub fn is_in_chapter(&self) -> bool {
        self.chapter().is_some()
    }

    pub fn further_run(&self) -> Option<FurtherRun> {
        match self {
            Self::Further(_, run) | Self::ChangedFurther { run, .. } => Some(*run),
            _ => None,
        }
    }

    /// Returns the chapter if its parts come from a changed main run.
    pub fn changed_chapter(&self) -> Option<&ToldChapter> {
        match self {
            Self::Chapter(it) | Self::Further(it, _) if it.changed_run.is_some() => Some(it),
            _ => None,
        }
    }

    /// Whether any of the chapter's parts come from a changed run.
    pub fn has_changed_parts(&self) -> bool {
        matches!(self, Self::ChangedFurther { .. }) || self.changed_chapter().is_some()
    }
}
