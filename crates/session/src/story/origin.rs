//! The chapter or experiment that a run belongs to. A changed run names it in its link, as in
//! `note=chapter.2`, `note=chapter.3.6` for a part's further run, or `note=experiment.sloppy`. That
//! outranks any other chapter or experiment with the same run.
//!
//! A part's number counts only the parts that have a place in the chapter's own run. The others are
//! named by their ids, as in `note=chapter.2.same-query`, so adding one moves no stored link.

use super::experiments;
use super::further_run::FurtherRun;
use crate::StoryView;
use crate::measure::found_run::told_finding;
use crate::teaching::notes;
use lesson::link::Link;
use lesson::live::is_live;
use lesson::storyboard::Part;
use lesson::{AnyLesson, Experiment};
use what_if::scripts::{ScriptLocation, unedited_link};

#[derive(Copy, Clone)]
pub(crate) enum Origin {
    /// The index of a chapter, and for a further run that of the first part that it shows.
    Chapter(usize, Option<usize>),
    Experiment(&'static Experiment),
}

impl Origin {
    pub fn of(lesson: &dyn AnyLesson, link: &Link) -> Option<Origin> {
        if told_finding(link).is_some() {
            return None;
        }
        Origin::named_in_link(lesson, link).or_else(|| Origin::matching(lesson, link))
    }

    /// Returns the origin that `link` names, if the pattern has it and the link tells a story.
    pub fn named_in_link(lesson: &dyn AnyLesson, link: &Link) -> Option<Origin> {
        let is_exercise = link.exercise.is_some() || link.goal.is_some();
        let hides_story = link.notes.iter().any(|note| notes::is_reserved(note));
        let note = link.origin().filter(|_| !(is_exercise || hides_story || is_live(link)))?;
        let index = |number: &str| number.parse::<usize>().ok()?.checked_sub(1);
        let origin = match note.split('.').collect::<Vec<_>>()[..] {
            ["experiment", id] => Origin::Experiment(lesson.experiment(id)?),
            ["chapter", chapter] => Origin::Chapter(index(chapter)?, None),
            ["chapter", chapter, part] => {
                let parts = lesson.storyboard()?.chapters.get(index(chapter)?)?.parts;
                let mut placed = (0..parts.len()).filter(|it| parts[*it].is_in_chapter_run());
                let part = match index(part) {
                    Some(position) => placed.nth(position)?,
                    None => parts.iter().position(|it| it.id == part)?,
                };
                Origin::Chapter(index(chapter)?, Some(part))
            }
            _ => return None,
        };
        origin.link(lesson).map(|_| origin)
    }

    /// Returns the chapter or experiment whose own run is that of `link`.
    fn matching(lesson: &dyn AnyLesson, link: &Link) -> Option<Origin> {
        let chapter = lesson.storyboard().and_then(|it| it.chapter_of(link));
        (chapter.map(|index| Origin::Chapter(index, None)))
            .or_else(|| {
                FurtherRun::find(lesson, link).map(|(at, it)| Origin::Chapter(at, Some(it)))
            })
            .or_else(|| experiments::find(lesson, link).map(Origin::Experiment))
    }

    /// Returns the link of the origin's own run.
    pub fn link(self, lesson: &dyn AnyLesson) -> Option<Link> {
        match self {
            Origin::Chapter(index, part) => unedited_link(lesson, (index, part)),
            Origin::Experiment(experiment) => Some(experiment.opening_link(lesson.about().name)),
        }
    }

    /// Returns the chapter and its further run, unless this is an experiment.
    pub fn script_location(self) -> Option<ScriptLocation> {
        match self {
            Origin::Chapter(index, part) => Some((index, part)),
            Origin::Experiment(_) => None,
        }
    }

    /// Whether `link` has another run than the origin's own.
    pub fn is_changed_in(self, lesson: &dyn AnyLesson, link: &Link) -> bool {
        self.link(lesson).is_none_or(|own| !own.same_run_in_any_order(link))
    }

    pub fn to_note_value(self, lesson: &dyn AnyLesson) -> Option<String> {
        Some(match self {
            Origin::Chapter(index, None) => format!("chapter.{}", index + 1),
            Origin::Chapter(index, Some(part)) => {
                let parts = lesson.storyboard()?.chapters[index].parts;
                format!("chapter.{}.{}", index + 1, name_of(parts, part))
            }
            Origin::Experiment(experiment) => {
                format!("experiment.{}", experiment.id)
            }
        })
    }
}

/// Returns the number or the id by which a note names the part with this index.
fn name_of(parts: &[Part], index: usize) -> String {
    if !parts[index].is_in_chapter_run() {
        return parts[index].id.to_string();
    }
    parts[..=index].iter().filter(|part| part.is_in_chapter_run()).count().to_string()
}

impl StoryView<'_> {
    /// Returns `link`, an edit of this run, with the note that keeps it in this run's chapter or
    /// experiment. An edit that restores their own run needs one only if their own link has one.
    pub(crate) fn with_own_origin(self, link: Link) -> Link {
        let (Some(lesson), Some(origin)) = (self.lesson(), self.place().origin()) else {
            return link;
        };
        let is_story = self.exercise().is_none() && !self.hides_story() && !is_live(&link);
        let is_chapter = || self.storyboard().is_some_and(|it| it.chapter_of(&link).is_some());
        let is_outranked = matches!(origin, Origin::Experiment(_)) && is_chapter();
        let is_always_named =
            is_outranked || origin.link(lesson).is_some_and(|own| own.origin().is_some());
        let is_needed = is_story && (is_always_named || origin.is_changed_in(lesson, &link));
        link.with_origin(origin.to_note_value(lesson).filter(|_| is_needed))
    }

    /// Whether the reader has changed the run of a chapter or an experiment.
    pub fn is_changed(self) -> bool {
        self.place().is_changed()
    }

    /// Whether this is the unchanged run of a chapter or an experiment, which explains itself.
    pub fn is_unchanged_original(self) -> bool {
        self.place().origin().is_some() && !self.is_changed()
    }

    /// Returns the experiment that this run is, or that the reader has changed into this run.
    pub fn original_experiment(self) -> Option<&'static Experiment> {
        match self.place().origin()? {
            Origin::Experiment(experiment) => Some(experiment),
            Origin::Chapter(..) => None,
        }
    }
}
