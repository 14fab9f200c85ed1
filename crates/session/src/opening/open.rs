//! Opens a link as a session, or as the home page if it names no known pattern. A run opens paused,
//! with "Previous run" off. Events are normally revealed step by step. A link with the reader's own
//! interventions reveals them all at once.

use super::canonical_link::canonical_link;
use super::numbered_part::has_part;
use super::page_names::is_page;
use super::short_link;
use crate::reducer::on_demand;
use crate::story::further_run::FurtherRun;
use crate::story::narration::{can_narrate, narration};
use crate::story::origin::Origin;
use crate::story::place::{StoryPlace, ToldChapter};
use crate::teaching::notes;
use crate::{Declarations, LiveClock, Reading, Session, Solving};
use course::catalog::Catalog;
use lesson::AnyLesson;
use lesson::link::{Complaint, Link};
use lesson::run::{Trace, digest};
use lesson::telling::Telling;
use std::rc::Rc;
use what_if::{ChangedRun, Edits, runs};

/// The route that a link resolves to.
#[derive(Clone)]
pub enum Route {
    /// The home page or a page of the guide. Holds the link that led here, and a complaint if that
    /// link names an unknown pattern.
    Home(Box<Link>, Option<Complaint>),
    /// A pattern.
    Lesson(Rc<Session>),
}

impl Route {
    /// Resolves `link`. An unknown pattern leads to the home page, with a complaint.
    pub fn open(catalog: &Catalog, link: Link) -> Route {
        if link.pattern.is_empty() || is_page(&link.pattern) {
            return Route::Home(Box::new(link), None);
        }
        match Session::open(catalog, link.clone()) {
            Some(session) => Route::Lesson(Rc::new(session)),
            None => {
                let complaint = catalog.unknown_pattern_complaint(&link.pattern);
                Route::Home(Box::new(link), Some(complaint))
            }
        }
    }
}

impl Session {
    /// Opens `typed` as a reader who enters that address gets it. Returns `None` if its pattern is
    /// not in the catalog.
    pub fn open(catalog: &Catalog, typed: Link) -> Option<Session> {
        let session = Session::open_as_written(catalog, typed.clone())?;
        Some(session.arrived_by(catalog, &typed).noting_midway())
    }

    /// Runs `link`, with only the story that it names.
    pub(crate) fn open_as_written(catalog: &Catalog, link: Link) -> Option<Session> {
        let link = catalog.normalize(link);
        let lesson = catalog.get(&link.pattern)?;
        if has_part(&link) {
            return (on_demand::later().open_at_part)(catalog, link);
        }
        if let Some(full) = short_link::expanded(lesson, &link) {
            return Session::open_as_written(catalog, full);
        }
        let params = lesson.params();
        let (values, _) = params.resolve(&link.params);
        let mut trace = catalog.take_cached(&link).unwrap_or_else(|| runs::to_open(lesson, &link));
        let digest = link.run.as_deref().filter(|_| trace.live().is_none());
        let digest_match = digest.map(|run| digest::compare(run, &trace));
        let commands = lesson.commands(&values);
        let link = canonical_link(&params, &commands, &trace, link);

        let origin = Origin::of(lesson, &link);
        assert!(
            matches!(origin, Some(Origin::Chapter(..))) || lesson.has_loaded_adaptive_story(),
            "the adaptive story of {link} was needed before it had loaded"
        );
        let place = tell(lesson, origin, &link, &mut trace)?;
        let usual =
            if trace.live().is_some() { lesson.free_play() } else { Link::of(&link.pattern) };
        let promised = fault_search::promised_guarantees(lesson, &usual);
        // In a chapter, the What if card tells what a fault breaks, so only the settings count.
        let has_what_if = place.chapter().is_some_and(|(_, chapter)| chapter.has_user_changes);
        let by_settings = has_what_if.then(|| lesson.guarantees(&values));
        let verdicts = by_settings.as_ref().unwrap_or(&trace.verdicts);
        let mut unpromised = verdicts.iter().filter(|verdict| verdict.promised.is_err());
        let lacks_promise = unpromised.any(|verdict| promised.contains(&verdict.name));
        let hides_story = link.notes.iter().any(|text| notes::is_reserved(text));
        let is_prepared = origin.is_some() || hides_story;
        let tables = lesson.tables();
        let declared = Declarations {
            about: lesson.about(),
            params,
            experiments: tables.experiments,
            study: tables.study,
            commands,
            values,
            lesson: Some(lesson),
            storyboard: lesson.storyboard(),
            part_lines: tables.part_lines,
            lacks_promise,
        };
        let exercise = catalog.exercise(&link);
        let mut session = Session::new(link, declared, trace.into(), Reading::new(place));
        session.solving = Solving::new(exercise);
        session.report.digest_match = digest_match;
        // If the link has the reader's own interventions, count the whole run as seen, so that
        // their outcome is visible at once.
        if !session.link.interventions.is_empty() && !is_prepared {
            session.playhead.reveal(session.trace.last());
        }
        let clock = session.trace.live().map(|run| LiveClock::opening(run, &session.link));
        session.free_play.set_clock(clock);
        session.free_play.set_inherited(session.acting().count_inherited());
        session.changes.set_choices(session.settings().choices_in_link());
        Some(session.with_view_state())
    }

    /// Returns a session that rests at the start of `trace`, with nothing seen or selected.
    pub(super) fn new(
        link: Link,
        declared: Declarations,
        trace: Rc<Trace>,
        reading: Reading,
    ) -> Session {
        Session {
            link,
            declared: Rc::new(declared),
            trace,
            report: Default::default(),
            playhead: Default::default(),
            transport: Default::default(),
            free_play: Default::default(),
            selection: Default::default(),
            changes: Default::default(),
            reading,
            solving: Solving::new(None),
            left: Default::default(),
        }
    }
}

/// Gives `trace`, the run of `link`, the story parts that suit its origin, and returns its place.
fn tell(
    lesson: &'static dyn AnyLesson,
    origin: Option<Origin>,
    link: &Link,
    trace: &mut Trace,
) -> Option<StoryPlace> {
    match origin {
        Some(Origin::Chapter(index, part)) => tell_chapter(lesson, (index, part), link, trace),
        Some(Origin::Experiment(experiment)) => {
            Some((narration().narrate_experiment)(lesson, experiment, link, trace))
        }
        None => Some((narration().narrate_outside_chapter)(lesson, link, trace)),
    }
}

/// Replaces the adaptive story of `trace`, the run of `link`, by the chapter with this index.
/// `part` is given for a further run.
fn tell_chapter(
    lesson: &'static dyn AnyLesson,
    (index, part): (usize, Option<usize>),
    link: &Link,
    trace: &mut Trace,
) -> Option<StoryPlace> {
    let written = &lesson.storyboard()?.chapters[index];
    let is_changed = Origin::Chapter(index, part).is_changed_in(lesson, link);
    let story = lesson.story().filter(|_| is_changed);
    let edits = story.and_then(|_| Edits::find(lesson, (index, part), link, trace));
    let told = story.zip(edits.as_ref()).map(|(story, edits)| {
        let writers = can_narrate(lesson).then(|| narration().part_writers);
        let run = ChangedRun { lesson, place: (index, part), link, trace, edits };
        what_if::tell(story, run, writers)
    });
    let further = part.and_then(|part| {
        let (_, own_event) = written.parts[part].further_run(&link.pattern)?;
        let event = told.as_ref().map_or(own_event, |it| it.parts[part].event);
        let run = FurtherRun::new(lesson, written, (part, event), trace);
        let place = (index, Some(written.parts[part].id));
        let declared = lesson.story().and_then(|story| story.further_run_start(place));
        Some(FurtherRun { start: declared.filter(|_| !is_changed).unwrap_or(run.start), ..run })
    });
    let telling = Rc::new(told.unwrap_or_else(|| Telling::from(written)));
    trace.parts = match further {
        Some(run) if !is_changed => run.story_parts(written, &telling),
        _ => telling.to_story_parts(),
    };
    let edits = edits.map(Rc::new);
    Some(match further {
        Some(run) if is_changed => StoryPlace::ChangedFurther { index, telling, run, edits },
        Some(run) => {
            StoryPlace::Further(ToldChapter { index, telling, changed_run: None, edits }, run)
        }
        None => {
            let changed_run = is_changed.then(|| Rc::new(link.run_inputs().with_notes_of(link)));
            StoryPlace::Chapter(ToldChapter { index, telling, changed_run, edits })
        }
    })
}
