//! What the learner is doing: one value, and the actions that turn it into the next one.
//!
//! ```text
//! Session ── update(Action) ─▶ Session        a value in, a value out; nothing else happens
//!    └── link ─▶ trace                        only the experiment half of the link runs anything
//! ```

mod action;
pub mod alternatives;
pub mod blame;
mod causality;
mod chapters;
pub mod columns;
mod exercising;
mod experiments;
mod hint;
pub mod jobs;
mod lines;
mod look;
mod moments;
pub mod notes;
mod pace;
pub mod pointer;
pub mod predictions;
pub mod progress;
mod recorded;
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

use crate::exercise::Exercise;
use crate::guide;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{About, Catalog, CommandSpec, Params, Preset, Study, Values};
use crate::link::{Complaint, Link};
use crate::run::Trace;
use crate::run::cut::Cut;
use crate::run::digest::{self, Reproduced};
use crate::run::trace::{NarratedPart, Question};
use crate::sim::sorted::SortedMap;
use crate::sim::sorted::sort_by_key;
use crate::view::Target;
use exercising::Authorship;
use notes::Note;
use pace::Pace;
use std::rc::Rc;

pub use crate::sim::simulation::{End, Loss};
pub use crate::sim::time::{LocalTime, NodeId, Span, Time, parse_us};
pub use crate::sim::world::Status;

pub use action::{Action, Guess, Kind, SPEEDS};
pub use causality::{Accord, Clocks, Related};
pub use columns::{Column, Pair};
pub use look::{Embed, Lit, exactly};
pub use moments::CrashPoint;
pub use rerun::first_difference;

/// What a link says in place of an event for the end of the story: `at=end`.
const END: &str = "end";

/// What the page shows for a link.
#[derive(Clone)]
pub enum Place {
    /// The catalog, and what was wrong with the link that led here.
    Home(Box<Link>, Option<Complaint>),
    /// A pattern.
    Lesson(Rc<Session>),
}

/// What a pattern declares, as far as forms and panels need it.
pub struct Declared {
    /// What it says of itself.
    pub about: About,
    /// Its parameters.
    pub params: Params,
    /// Its what-ifs.
    pub presets: &'static [Preset],
    /// What is worth comparing and measuring.
    pub study: Study,
    /// Its commands under these values.
    pub commands: Vec<CommandSpec>,
    /// The values in force.
    pub values: Values,
}

/// What the learner is doing.
#[derive(Clone)]
pub struct Session {
    /// The whole input: as typed where that is exact or cannot be used, else in exact words.
    pub link: Link,
    /// What the pattern declares.
    pub declared: Rc<Declared>,
    /// The run.
    pub trace: Rc<Trace>,
    /// The event that is looked at.
    pub cursor: u32,
    /// The one that was looked at before.
    from: u32,
    /// How far the reader has seen the run.
    seen: u32,
    /// Whether the player runs.
    pub playing: bool,
    /// Its speed in percent.
    pub speed: u16,
    /// What is selected.
    pub selected: Option<Target>,
    /// What is pointed at.
    pub hovered: Option<Target>,
    /// Answers to questions of the story, by the title of the beat.
    pub guesses: SortedMap<&'static str, Guess>,
    /// What the digest of a shared link says.
    pub shared: Option<Reproduced>,
    /// The run before the last change, and the first event at which this one differs from it.
    pub previous: Option<(Rc<Trace>, Option<u32>)>,
    /// Whether that run is shown behind this one.
    pub ghost: bool,
    /// The event that the selected one is compared with.
    pub compared: Option<u32>,
    /// The node that the selected one is compared with.
    pub beside: Option<NodeId>,
    /// The cut through the lanes.
    pub cut: Option<Cut>,
    /// Where the story was left for free play.
    pub story: Option<Rc<Link>>,
    /// The exercise that the run belongs to.
    pub exercise: Option<Rc<Exercise>>,
    /// What was just asked for, and what the exercise does not allow.
    pub refused: Option<String>,
    authorship: Authorship,
    notes: Vec<Note>,
    /// What was answered in earlier runs, by their digests.
    answered: Vec<(u64, SortedMap<&'static str, Guess>)>,
    complaints: Vec<Complaint>,
    pace: Pace,
    storyboard: Option<&'static Storyboard>,
    /// The index of the chapter that this run belongs to.
    chapter: Option<usize>,
    /// The index of the chapter whose run the reader has changed into this one.
    left_chapter: Option<usize>,
    /// The experiment that this run belongs to.
    experiment: Option<&'static Preset>,
    /// The number of the chapter's parts at the current event that are still to be told.
    untold: usize,
}

/// Two sessions are equal when everything that can be seen is. A trace is never changed, so that
/// the same place in memory means the same run.
impl PartialEq for Session {
    fn eq(&self, other: &Session) -> bool {
        Rc::ptr_eq(&self.trace, &other.trace)
            && self.cursor == other.cursor
            && self.untold == other.untold
            && self.from == other.from
            && self.seen == other.seen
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

impl Place {
    /// The page for `link`. An unknown pattern leads home, with a complaint.
    pub fn open(catalog: &Catalog, link: Link) -> Place {
        if link.pattern.is_empty() || guide::Page::named(&link.pattern).is_some() {
            return Place::Home(Box::new(link), None);
        }
        match Session::open(catalog, link.clone()) {
            Some(session) => Place::Lesson(Rc::new(session)),
            None => {
                let complaint = catalog.unknown(&link.pattern);
                Place::Home(Box::new(link), Some(complaint))
            }
        }
    }
}

impl Session {
    /// Runs `link`; `None` when the catalog does not know its pattern.
    pub fn open(catalog: &Catalog, link: Link) -> Option<Session> {
        let link = catalog.meant(link);
        let lesson = catalog.get(&link.pattern)?;
        let params = lesson.params();
        let (values, _) = params.resolve(&link.params);
        let mut trace = catalog.run(&link)?;
        let shared = link.run.as_deref().map(|run| digest::compare(run, &trace));
        let pace = Pace::of(&trace);
        let commands = lesson.commands(&values);
        let link = exactly(&params, &commands, &trace, link);
        let (storyboard, exercise) = (lesson.storyboard(), catalog.exercise(&link).map(Rc::new));
        let chapter = storyboard.and_then(|storyboard| storyboard.chapter_of(&link));
        if let Some((storyboard, index)) = storyboard.zip(chapter) {
            trace.beats = storyboard.chapters[index].narrated();
        }
        let experiment = experiments::find(lesson, &link).filter(|_| chapter.is_none());
        if experiment.is_some() && storyboard.is_some() {
            experiments::drop_repeats(&mut trace, &lesson.run(&Link::of(&link.pattern)));
        }
        let is_prepared = chapter.is_some() || experiment.is_some();
        let session = Session {
            declared: Rc::new(Declared {
                about: lesson.about(),
                params,
                presets: lesson.presets(),
                study: lesson.study(),
                commands,
                values,
            }),
            cursor: 0,
            from: 0,
            // The outcome of the reader's own intervention is shown at once.
            seen: if link.acts.is_empty() || is_prepared { 0 } else { trace.last() },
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
            experiment,
            untold: 0,
            trace: Rc::new(trace),
            link,
        };
        Some(session.looked())
    }

    /// The session after `action`.
    pub fn update(&self, catalog: &Catalog, action: Action) -> Session {
        if self.refused.is_some() && !matches!(action, Action::Hover(_)) {
            return Session { refused: None, ..self.clone() }.update(catalog, action);
        }
        match action {
            Action::Onward | Action::TogglePlay | Action::Beat(1..) if self.untold > 0 => {
                self.clone().leaving_untold(self.untold - 1)
            }
            Action::Beat(..=-1) if self.untold + 1 < self.parts_at(self.cursor) => {
                self.clone().leaving_untold(self.untold + 1)
            }
            Action::Onward if self.after_chapter().is_some() => {
                self.after_chapter().map_or_else(|| self.clone(), |link| self.opened(catalog, link))
            }
            Action::Go(at) => self.clone().moved(at),
            Action::Step(by) => self.clone().moved(self.cursor.saturating_add_signed(by)),
            Action::Beat(by @ 1..) => self.clone().moved(self.beat(by)).at_first_part(),
            Action::Beat(by) => self.clone().moved(self.beat(by)),
            Action::Home => self.clone().moved(0),
            Action::End => self.clone().moved(self.trace.last()),
            Action::TogglePlay => self.clone().toggled(),
            Action::Onward if self.playing => self.clone().moved(self.next_stop()).at_first_part(),
            Action::Onward if self.cursor == self.trace.last() => self.clone().closed(),
            Action::Onward => self.clone().toggled(),
            Action::Tick => self.clone().ticked(),
            Action::Speed(speed) => Session { speed, ..self.clone() },
            Action::Select(target) => self.clone().selecting(target).comparing(None),
            Action::Hover(hovered) => Session { hovered, ..self.clone() },
            Action::Compare(event) => self.clone().comparing(event),
            Action::SelectHere => {
                let here = Target::Event(self.cursor);
                self.clone().selecting(Some(here)).comparing(None)
            }
            Action::CompareHere => self.clone().comparing(Some(self.cursor)),
            Action::Beside(node, other) => self.clone().putting_beside(node, other),
            Action::Origin(node, row, cell) => match self.origin(node, &row, &cell) {
                Some(event) => self.clone().selecting(Some(Target::Event(event))),
                None => self.clone(),
            },
            Action::ToggleClocks => self.clone().writing_clocks(!self.clocks()),
            Action::Escape if self.selected.is_some() => self.clone().selecting(None),
            Action::Escape => self.clone().cutting(None),
            Action::ToggleCut => {
                let cut = Cut::at(&self.trace, self.cursor);
                self.clone().cutting(self.cut.is_none().then_some(cut))
            }
            Action::Next(kind) => self.clone().next(kind),
            Action::Cut(cut) => self.clone().cutting(cut),
            Action::Ghost(ghost) => Session { ghost, ..self.clone() },
            Action::Explore if self.story.is_some() => self.clone(),
            Action::Explore => {
                let free = match &self.exercise {
                    Some(_) => self.opened(catalog, self.set_free()),
                    None => self.clone(),
                };
                Session { story: Some(Rc::new(self.link.clone())), untold: 0, ..free }
            }
            Action::BackToStory => match self.leads_to(&action) {
                Some(link) => Session { story: None, ..self.opened(catalog, link) },
                None => self.clone(),
            },
            Action::Tell => Session { story: None, ..self.opened(catalog, self.link.clone()) },
            Action::Notes(notes) => self.clone().noted(&notes),
            Action::Guess(beat, guess) => {
                let mut next = self.clone();
                next.guesses.insert(beat, guess);
                next
            }
            Action::AddAct(text) => self.done(catalog, self.intervention(&text)),
            Action::SetClock(node, offset_us, rate_ppm) => {
                self.done(catalog, self.clock_set(node, offset_us, rate_ppm))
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
            Action::Open(link) => self.opened(catalog, catalog.meant(*link)),
        }
    }

    fn moved(mut self, cursor: u32) -> Session {
        self.playing = false;
        self.at(cursor)
    }

    fn at(mut self, cursor: u32) -> Session {
        (self.from, self.untold) = (self.cursor, 0);
        self.cursor = cursor.min(self.trace.last());
        self.seen = self.seen.max(self.cursor);
        self.link.at = (self.cursor != self.opening()).then(|| self.cursor.to_string());
        self.complaints.retain(|complaint| !complaint.part.starts_with("at="));
        self
    }

    /// The end of the story, beyond its last event: what was seen, and what comes next.
    fn closed(self) -> Session {
        let last = self.trace.last();
        let mut closed = self.moved(last);
        if closed.follows() && closed.embed().is_none() {
            closed.link.at = Some(END.to_string());
        }
        closed
    }

    /// Whether the end of the story is looked at, and not an event.
    pub fn is_closed(&self) -> bool {
        self.story.is_none() && self.link.at.as_deref() == Some(END)
    }

    fn toggled(mut self) -> Session {
        self.playing = !self.playing;
        if self.playing {
            // Playing on past an open question means: show me.
            if let Some((beat, _)) = self.question() {
                let beat = beat.name;
                self.guesses.insert(beat, Guess::Skipped);
            }
            if self.cursor == self.trace.last() {
                return self.at(0);
            }
        }
        self
    }

    fn ticked(mut self) -> Session {
        if !self.playing {
            return self;
        }
        let next = self.cursor + 1;
        self = self.at(next).at_first_part();
        if self.cursor == self.trace.last()
            || self.follows() && self.halts(self.cursor)
            || self.has_note(self.cursor)
        {
            self.playing = false;
        }
        self
    }

    /// Where the next beat (`by` 1) or the one before (−1) is.
    fn beat(&self, by: i32) -> u32 {
        let mut places = self.trace.beats.iter().filter_map(|told| told.at);
        if by > 0 {
            places.find(|at| *at > self.cursor).unwrap_or(self.trace.last())
        } else {
            places.take_while(|at| *at < self.cursor).last().unwrap_or(0)
        }
    }

    /// Everything that could not be used of the link.
    pub fn complaints(&self) -> impl Iterator<Item = &Complaint> {
        self.trace.complaints.iter().chain(&self.complaints)
    }

    /// The link to this moment of this run, with its digest. It survives mail and chats.
    pub fn share(&self) -> Link {
        Link { run: Some(digest::digest(&self.trace)), ..self.address() }
    }

    /// The beat that the story has come to.
    pub fn beat_now(&self) -> Option<&NarratedPart> {
        let past = |told: &&NarratedPart| told.at.is_some_and(|at| at <= self.cursor);
        self.trace.beats.iter().rev().filter(past).nth(self.untold)
    }

    /// The beats as far as the reader may know: what has come, in order of events, the others in
    /// the order of telling, and last what does not come, as soon as that gives nothing away.
    pub fn beats_now(&self) -> Vec<&NarratedPart> {
        let mut beats: Vec<&NarratedPart> = self.trace.beats.iter().collect();
        sort_by_key(&mut beats, |told| match told.at {
            Some(at) if at <= self.cursor => (0, at, told.place),
            _ if self.missed(told) => (2, 0, told.place),
            _ => (1, 0, told.place),
        });
        beats
    }

    /// Whether a beat does not come and the reader may know: the run is over, or the story has
    /// gone on to a later part and no question is open.
    pub fn missed(&self, told: &NarratedPart) -> bool {
        let over = self.cursor == self.trace.last();
        let past = |other: &NarratedPart| {
            other.place > told.place && other.at.is_some_and(|at| at <= self.cursor)
        };
        told.at.is_none() && (over || !self.asked() && self.trace.beats.iter().any(past))
    }

    /// The question that waits for the reader: neither they nor the run have answered it, and the
    /// story has not gone on.
    pub fn question(&self) -> Option<(&NarratedPart, &Question)> {
        let now = self.predictions().now.filter(|_| self.follows())?;
        (now.answer.is_none() && now.guess.is_none()).then_some((now.told, now.puzzle))
    }

    /// Whether a question is open that the rest of the run answers.
    pub fn asked(&self) -> bool {
        self.cursor < self.trace.last() && self.question().is_some()
    }
}
