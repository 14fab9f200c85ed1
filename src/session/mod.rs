//! The lab's UI state: one immutable value, and a reducer that applies actions to it.
//!
//! The value is `Session`, and the reducer is the pure function `Session::update`. A session holds
//! a link (the parsed URL) and the trace that was simulated from it. One half of the link, its
//! settings and interventions, determines the trace. The other half holds view state, such as the
//! selection and the cursor (the current event).

mod action;
pub mod alternatives;
pub mod blame;
mod causality;
mod chapters;
pub mod columns;
pub mod draft;
mod exercise;
mod experiments;
mod hint;
pub mod jobs;
mod pseudocode;
mod moments;
pub mod notes;
mod pace;
pub mod target_text;
pub mod predictions;
pub mod progress;
mod imported;
mod rerun;
pub mod rounds;
mod scene;
pub mod survey;
#[cfg(test)]
mod tests;
pub mod time_left;
pub mod tour;
pub mod variants;
pub mod verdict;
mod view_state;
mod worksheet;

use crate::exercise::Exercise;
use crate::guide;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{About, Catalog, CommandSpec, Params, Preset, Study, Values};
use crate::link::{Complaint, Link};
use crate::run::Trace;
use crate::run::cut::Cut;
use crate::run::digest::{self, DigestMatch};
use crate::run::trace::{NarratedPart, Question};
use crate::sim::sorted::SortedMap;
use crate::sim::sorted::sort_by_key;
use crate::view::Target;
use exercise::Authorship;
use notes::Note;
use pace::Pace;
use std::rc::Rc;

pub use crate::sim::simulation::{End, Loss};
pub use crate::sim::time::{LocalTime, NodeId, Span, Time, parse_us};
pub use crate::sim::world::Status;

pub use action::{Action, Guess, Kind, SPEEDS};
pub use causality::{Agreement, Clocks, Related};
pub use columns::{Column, Pair};
pub use moments::CrashPoint;
pub use rerun::first_difference;
pub use view_state::{Embed, Emphasis, canonical_link};

#[doc(hidden)]
pub use crate::compat::renamed::session::*;

/// The value of `at` that stands for the end of the story: `at=end`.
const END: &str = "end";

/// The route that a link resolves to.
#[derive(Clone)]
pub enum Route {
    /// The home page or a page of the guide. Holds the link that led here, and a complaint if that
    /// link names an unknown pattern.
    Home(Box<Link>, Option<Complaint>),
    /// A pattern.
    Lesson(Rc<Session>),
}

/// The declarations of a pattern that forms and panels need.
pub struct Declarations {
    /// Its title, description and other metadata.
    pub about: About,
    /// Its parameters.
    pub params: Params,
    /// Its experiments.
    pub presets: &'static [Preset],
    /// Its suggestions for what to compare and measure.
    pub study: Study,
    /// Its commands under the parameter values in `values`.
    pub commands: Vec<CommandSpec>,
    /// The effective parameter values.
    pub values: Values,
}

/// The state of the lab: a run, the position in it, the selection and the learner's answers.
#[derive(Clone)]
pub struct Session {
    /// The complete input. It is in canonical form, except that invalid parts stay as the user
    /// entered them.
    pub link: Link,
    /// The pattern's declarations.
    pub declared: Rc<Declarations>,
    /// The run.
    pub trace: Rc<Trace>,
    /// The current event.
    pub cursor: u32,
    /// The previous position of the cursor.
    previous_cursor: u32,
    /// The furthest event that the reader has seen.
    furthest_seen: u32,
    /// Whether playback is running.
    pub playing: bool,
    /// The playback speed, in percent.
    pub speed: u16,
    /// The selected item.
    pub selected: Option<Target>,
    /// The hovered item.
    pub hovered: Option<Target>,
    /// The answers to the story's questions, by the name of the story part.
    pub guesses: SortedMap<&'static str, Guess>,
    /// The result of comparing the run with the digest in a shared link.
    pub shared: Option<DigestMatch>,
    /// The run before the last change, and the first event at which the current run differs from
    /// it, if there is one.
    pub previous: Option<(Rc<Trace>, Option<u32>)>,
    /// Whether the previous run is drawn behind the current one.
    pub ghost: bool,
    /// The event that the selected event is compared with.
    pub compared: Option<u32>,
    /// The node that the selected node is compared with.
    pub beside: Option<NodeId>,
    /// The cut: a line across the diagram's lanes that selects a global state.
    pub cut: Option<Cut>,
    /// During free play, the link at which the user left the story. `None` otherwise.
    pub story: Option<Rc<Link>>,
    /// The exercise that the run belongs to.
    pub exercise: Option<Rc<Exercise>>,
    /// The reason why the exercise rejected the last action, if it did.
    pub refused: Option<String>,
    authorship: Authorship,
    notes: Vec<Note>,
    /// The answers given in earlier runs, keyed by run digest.
    answered: Vec<(u64, SortedMap<&'static str, Guess>)>,
    complaints: Vec<Complaint>,
    pace: Pace,
    storyboard: Option<&'static Storyboard>,
    /// The index of the chapter that this run belongs to.
    chapter: Option<usize>,
    /// The index of the chapter that the reader edited to get this run.
    left_chapter: Option<usize>,
    /// The link to the chapter and part that the reader saw last, while another run is open.
    left_part: Option<Rc<Link>>,
    /// The experiment (one of the pattern's prepared runs) that this run belongs to.
    experiment: Option<&'static Preset>,
    /// The number of the chapter's parts at the current event that have not been shown yet.
    pending_parts: usize,
}

/// Two sessions are equal if all their visible state is. Traces are immutable, so they are compared
/// by pointer.
impl PartialEq for Session {
    fn eq(&self, other: &Session) -> bool {
        if std::ptr::eq(self, other) {
            return true;
        }
        Rc::ptr_eq(&self.trace, &other.trace)
            && self.cursor == other.cursor
            && self.pending_parts == other.pending_parts
            && self.previous_cursor == other.previous_cursor
            && self.furthest_seen == other.furthest_seen
            && self.playing == other.playing
            && self.speed == other.speed
            && self.selected == other.selected
            && self.hovered == other.hovered
            && self.guesses == other.guesses
            && self.shared == other.shared
            && self.previous.is_some() == other.previous.is_some()
            && self.ghost == other.ghost
            && self.compared == other.compared
            && self.beside == other.beside
            && self.cut == other.cut
            && self.story == other.story
            && self.refused == other.refused
            && self.link == other.link
    }
}

impl Route {
    /// Resolves `link`. An unknown pattern leads to the home page, with a complaint.
    pub fn open(catalog: &Catalog, link: Link) -> Route {
        if link.pattern.is_empty() || guide::Page::named(&link.pattern).is_some() {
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
        let shared = link.run.as_deref().map(|run| digest::compare(run, &trace));
        let pace = Pace::of(&trace);
        let commands = lesson.commands(&values);
        let link = canonical_link(&params, &commands, &trace, link);
        let (storyboard, exercise) = (lesson.storyboard(), catalog.exercise(&link).map(Rc::new));
        let chapter = storyboard.and_then(|storyboard| storyboard.chapter_of(&link));
        if let Some((storyboard, index)) = storyboard.zip(chapter) {
            trace.beats = storyboard.chapters[index].narrated();
        }
        let experiment = experiments::find(lesson, &link).filter(|_| chapter.is_none());
        if experiment.is_some() && storyboard.is_some() {
            experiments::drop_repeats(&mut trace, &lesson.run(&Link::of(&link.pattern)));
        }
        let hides_story = link.notes.iter().any(|text| text == notes::NO_STORY);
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
            speed: pace.speed(&trace),
            selected: None,
            hovered: None,
            guesses: SortedMap::new(),
            shared,
            previous: None,
            ghost: false,
            compared: None,
            beside: None,
            cut: None,
            story: None,
            exercise,
            refused: None,
            authorship: Authorship::Opened,
            notes: Vec::new(),
            answered: Vec::new(),
            complaints: Vec::new(),
            pace,
            storyboard,
            chapter,
            left_chapter: None,
            left_part: None,
            experiment,
            pending_parts: 0,
            trace: Rc::new(trace),
            link,
        };
        Some(session.with_view_state())
    }

    /// Returns the session that results from `action`.
    pub fn update(&self, catalog: &Catalog, action: Action) -> Session {
        if self.refused.is_some() && !matches!(action, Action::Hover(_)) {
            return Session { refused: None, ..self.clone() }.update(catalog, action);
        }
        match action {
            Action::Onward | Action::TogglePlay | Action::Beat(1..) if self.pending_parts > 0 => {
                self.clone().with_pending_parts(self.pending_parts - 1)
            }
            Action::Beat(..=-1) if self.pending_parts + 1 < self.parts_at(self.cursor) => {
                self.clone().with_pending_parts(self.pending_parts + 1)
            }
            Action::Onward if self.link_after_chapter().is_some() => self
                .link_after_chapter()
                .map_or_else(|| self.clone(), |link| self.opened(catalog, link)),
            Action::Go(at) => self.clone().seek(at),
            Action::Step(by) => self.clone().seek(self.cursor.saturating_add_signed(by)),
            Action::Beat(by @ 1..) => self.clone().seek(self.adjacent_part(by)).at_first_part(),
            Action::Beat(by) => self.clone().seek(self.adjacent_part(by)),
            Action::Home => self.clone().seek(0),
            Action::End => self.clone().seek(self.trace.last()),
            Action::TogglePlay => self.clone().toggle_play(),
            Action::Onward if self.playing => self.clone().seek(self.next_stop()).at_first_part(),
            Action::Onward if self.cursor == self.trace.last() => self.clone().closed(),
            Action::Onward => self.clone().toggle_play(),
            Action::Tick => self.clone().tick(),
            Action::Speed(speed) => Session { speed, ..self.clone() },
            Action::Select(target) => self.clone().with_selection(target).with_compared_event(None),
            Action::Hover(hovered) => Session { hovered, ..self.clone() },
            Action::Compare(event) => self.clone().with_compared_event(event),
            Action::SelectHere => {
                let here = Target::Event(self.cursor);
                self.clone().with_selection(Some(here)).with_compared_event(None)
            }
            Action::CompareHere => self.clone().with_compared_event(Some(self.cursor)),
            Action::Beside(node, other) => self.clone().with_compared_node(node, other),
            Action::Origin(node, row, cell) => match self.origin(node, &row, &cell) {
                Some(event) => self.clone().with_selection(Some(Target::Event(event))),
                None => self.clone(),
            },
            Action::ToggleClocks => self.clone().with_clocks(!self.clocks()),
            Action::Escape if self.selected.is_some() => self.clone().with_selection(None),
            Action::Escape => self.clone().with_cut(None),
            Action::ToggleCut => {
                let cut = Cut::at(&self.trace, self.cursor);
                self.clone().with_cut(self.cut.is_none().then_some(cut))
            }
            Action::Next(kind) => self.clone().select_next(kind),
            Action::Cut(cut) => self.clone().with_cut(cut),
            Action::Ghost(ghost) => Session { ghost, ..self.clone() },
            Action::Explore if self.story.is_some() => self.clone(),
            Action::Explore => {
                let free = match &self.exercise {
                    Some(_) => self.opened(catalog, self.without_exercise()),
                    None => self.clone(),
                };
                Session { story: Some(Rc::new(self.link.clone())), pending_parts: 0, ..free }
            }
            Action::BackToStory => match self.leads_to(&action) {
                Some(link) => Session { story: None, ..self.opened(catalog, link) },
                None => self.clone(),
            },
            Action::Tell => Session { story: None, ..self.opened(catalog, self.link.clone()) },
            Action::Notes(notes) => self.clone().with_notes(&notes),
            Action::Guess(beat, guess) => {
                let mut next = self.clone();
                next.guesses.insert(beat, guess);
                next
            }
            Action::AddAct(text) => self.intervened(catalog, self.intervention(&text)),
            Action::SetClock(node, offset_us, rate_ppm) => {
                self.intervened(catalog, self.clock_intervention(node, offset_us, rate_ppm))
            }
            Action::Reset if self.exercise.is_some() => self.restarted(catalog),
            Action::SetParam(..)
            | Action::Switch(..)
            | Action::Insert(_)
            | Action::Arrive(..)
            | Action::EditAct(..)
            | Action::RemoveAct(_)
            | Action::Skip(_)
            | Action::Unskip(_)
            | Action::SkipScript
            | Action::Reset => match self.leads_to(&action) {
                Some(link) => self.rerun(catalog, link),
                None => self.clone(),
            },
            Action::Settle => Session { previous: None, shared: None, ..self.clone() },
            Action::Open(link) => self.opened(catalog, catalog.normalize(*link)),
        }
    }

    fn seek(mut self, cursor: u32) -> Session {
        self.playing = false;
        self.with_cursor(cursor)
    }

    fn with_cursor(mut self, cursor: u32) -> Session {
        (self.previous_cursor, self.pending_parts) = (self.cursor, 0);
        self.cursor = cursor.min(self.trace.last());
        self.furthest_seen = self.furthest_seen.max(self.cursor);
        self.link.at = (self.cursor != self.opening()).then(|| self.cursor.to_string());
        self.complaints.retain(|complaint| !complaint.part.starts_with("at="));
        self
    }

    /// Moves past the last event to the story's closing page, with its recap and next steps.
    fn closed(self) -> Session {
        let last = self.trace.last();
        let mut closed = self.seek(last);
        if closed.follows() && closed.embed().is_none() {
            closed.link.at = Some(END.to_string());
        }
        closed
    }

    /// Whether the story's closing page is shown instead of an event.
    pub fn is_closed(&self) -> bool {
        self.story.is_none() && self.link.at.as_deref() == Some(END) && !self.hides_story()
    }

    fn toggle_play(mut self) -> Session {
        self.playing = !self.playing;
        if self.playing {
            // Resuming playback skips an open question.
            if let Some((beat, _)) = self.question() {
                let beat = beat.name;
                self.guesses.insert(beat, Guess::Skipped);
            }
            if self.cursor == self.trace.last() {
                return self.with_cursor(0);
            }
        }
        self
    }

    fn tick(mut self) -> Session {
        if !self.playing {
            return self;
        }
        let next = self.cursor + 1;
        self = self.with_cursor(next).at_first_part();
        if self.cursor == self.trace.last()
            || self.follows() && self.stops_at(self.cursor)
            || self.has_stopping_note(self.cursor)
        {
            self.playing = false;
        }
        self
    }

    /// Returns the event of the next story part (`by` is 1) or the previous one (−1). If the story
    /// is hidden, the notes take the place of its parts.
    fn adjacent_part(&self, by: i32) -> u32 {
        let events: Vec<u32> = if self.hides_story() {
            self.notes.iter().map(|note| note.at).collect()
        } else {
            self.trace.beats.iter().filter_map(|part| part.at).collect()
        };
        let mut events = events.into_iter();
        if by > 0 {
            events.find(|at| *at > self.cursor).unwrap_or(self.trace.last())
        } else {
            events.take_while(|at| *at < self.cursor).last().unwrap_or(0)
        }
    }

    /// Returns the complaints about all invalid parts of the link.
    pub fn complaints(&self) -> impl Iterator<Item = &Complaint> {
        self.trace.complaints.iter().chain(&self.complaints)
    }

    /// Returns a link to this moment of the run, with its digest. It can safely be pasted into
    /// email and chat.
    pub fn share(&self) -> Link {
        Link { run: Some(digest::digest(&self.trace)), ..self.address() }
    }

    /// Returns the current story part.
    pub fn beat_now(&self) -> Option<&NarratedPart> {
        let past = |part: &&NarratedPart| part.at.is_some_and(|at| at <= self.cursor);
        self.trace.beats.iter().rev().filter(past).nth(self.pending_parts)
    }

    /// Returns the story parts in an order that does not give away what happens next. Parts that
    /// have occurred come first, in event order. Those that may still occur follow in the pattern's
    /// declared order. Parts that are already known not to occur come last.
    pub fn beats_now(&self) -> Vec<&NarratedPart> {
        let mut beats: Vec<&NarratedPart> = self.trace.beats.iter().collect();
        sort_by_key(&mut beats, |part| match part.at {
            Some(at) if at <= self.cursor => (0, at, part.place),
            _ if self.missed(part) => (2, 0, part.place),
            _ => (1, 0, part.place),
        });
        beats
    }

    /// Whether `part` does not occur in this run, and the page may already reveal that. The page
    /// may reveal it in two cases. Either the cursor is at the end of the run, or the story has
    /// reached a later part and no question is open.
    pub fn missed(&self, part: &NarratedPart) -> bool {
        let is_at_end = self.cursor == self.trace.last();
        let past = |other: &NarratedPart| {
            other.place > part.place && other.at.is_some_and(|at| at <= self.cursor)
        };
        part.at.is_none()
            && (is_at_end || !self.has_open_question() && self.trace.beats.iter().any(past))
    }

    /// Returns the open question, if any. A question is open until the reader answers it, the run
    /// reveals its answer, or the story moves past it.
    pub fn question(&self) -> Option<(&NarratedPart, &Question)> {
        let now = self.predictions().now.filter(|_| self.follows())?;
        (now.answer.is_none() && now.guess.is_none()).then_some((now.told, now.puzzle))
    }

    /// Whether a question is open and the run has events left to answer it.
    pub fn has_open_question(&self) -> bool {
        self.cursor < self.trace.last() && self.question().is_some()
    }
}
