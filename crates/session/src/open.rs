//! Opens a link as a session, or as the home page if it names no known pattern. A run opens paused,
//! with "Previous run" off. Events are normally revealed step by step. A link with the reader's own
//! interventions reveals them all at once.

use super::exercise_progress::Authorship;
use super::further_run::FurtherRun;
use super::pace::Pace;
use super::settings::Choices;
use super::{Declarations, LiveClock, Session, canonical_link, experiments, notes};
use crate::link::{Complaint, Link};
use crate::page_names::is_page;
use crate::run::digest;
use crate::sim::sorted::SortedMap;
use course::catalog::Catalog;
use export::narrator;
use std::rc::Rc;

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
                let complaint = catalog.unknown(&link.pattern);
                Route::Home(Box::new(link), Some(complaint))
            }
        }
    }
}

impl Session {
    /// Runs `link`. Returns `None` if its pattern is not in the catalog.
    pub fn open(catalog: &Catalog, link: Link) -> Option<Session> {
        let link = catalog.normalize(link);
        let lesson = catalog.get(&link.pattern)?;
        let params = lesson.params();
        let (values, _) = params.resolve(&link.params);
        let mut trace = catalog.run(&link)?;
        let digest = link.run.as_deref().filter(|_| trace.live().is_none());
        let shared = digest.map(|run| digest::compare(run, &trace));
        let pace = Pace::of(&trace);
        let commands = lesson.commands(&values);
        let link = canonical_link(&params, &commands, &trace, link);
        let (storyboard, exercise) = (lesson.storyboard(), catalog.exercise(&link).map(Rc::new));
        let chapter = storyboard.and_then(|storyboard| storyboard.chapter_of(&link));
        let further = FurtherRun::find(lesson, &link, &trace);
        let chapter = chapter.or(further.map(|run| run.chapter));
        if let Some((storyboard, index)) = storyboard.zip(chapter) {
            let chapter = &storyboard.chapters[index];
            trace.beats = further.map_or_else(|| chapter.narrated(), |run| run.narrated(chapter));
        }
        let experiment = experiments::find(lesson, &link).filter(|_| chapter.is_none());
        if chapter.is_none() {
            let outcomes = narrator::outcomes(&trace);
            narrator::insert(&mut trace.beats, outcomes);
            if experiment.is_some() && storyboard.is_some() {
                experiments::drop_repeats(&mut trace, &lesson.run(&Link::of(&link.pattern)));
            }
            // An experiment opens with its instructions, which an earlier part would replace.
            let first = experiment.map_or(0, |_| experiments::first_told_event(&trace));
            let mut faults = narrator::faults(&trace, &trace.beats);
            faults.retain(|part| part.at >= Some(first));
            narrator::insert(&mut trace.beats, faults);
        }
        let promised = fault_search::promised_by(lesson, &Link::of(&link.pattern));
        let mut unpromised = trace.verdicts.iter().filter(|verdict| verdict.promised.is_err());
        let lacks_promise = unpromised.any(|verdict| promised.contains(&verdict.name));
        let hides_story = link.notes.iter().any(|text| notes::is_reserved(text));
        let is_prepared = chapter.is_some() || experiment.is_some() || hides_story;
        let session = Session {
            declared: Rc::new(Declarations {
                about: lesson.about(),
                params,
                presets: lesson.presets(),
                study: lesson.study(),
                commands,
                values,
            }),
            cursor: 0,
            previous_cursor: 0,
            // If the link has the reader's own interventions, count the whole run as seen, so that
            // their outcome is visible at once.
            furthest_seen: if link.acts.is_empty() || is_prepared { 0 } else { trace.last() },
            playing: false,
            is_paused_midway: false,
            speed: if trace.live().is_some() { 100 } else { pace.speed(&trace) },
            selected: None,
            hovered: None,
            guesses: SortedMap::new(),
            shared,
            previous: None,
            ghost: false,
            compared: None,
            beside: None,
            cut: None,
            live: trace.live().map(|run| LiveClock::opening(run, &link)),
            story: None,
            exercise,
            refused: None,
            authorship: Authorship::Opened,
            notes: Vec::new(),
            answered: Vec::new(),
            complaints: Vec::new(),
            pace,
            lesson: Some(lesson),
            storyboard,
            part_lines: lesson.part_lines(),
            chapter,
            further,
            before: None,
            lacks_promise,
            cue: None,
            shown_values: None,
            shown_operator: None,
            left_chapter: None,
            left_part: None,
            left_play: None,
            left_story: None,
            choices: Choices::default(),
            inherited: None,
            is_held: false,
            awaits_result: false,
            is_presented: false,
            stops: Default::default(),
            stop: None,
            experiment,
            pending_parts: 0,
            trace: Rc::new(trace),
            link,
        };
        let session = Session { inherited: session.count_inherited(), ..session };
        Some(Session { choices: session.choices_in_link(), ..session }.with_view_state())
    }
}
