//! `Session` is the lab's UI state, as one immutable value. It gives the link for the address bar,
//! and the link that **Share** copies.
//!
//! A session holds a link (the parsed URL) and the trace that was simulated from it. The link's
//! settings and interventions determine the trace. The rest of the link is view state, such as the
//! selection and the cursor (the current event). The pure function `Session::update` applies an
//! action and returns the next session.
//!
//! `opening/` builds a session from a link, and `reducer/` lists the actions and applies them. Each
//! of the other folders has one job. It owns the struct with that job's state, and a borrowed view,
//! such as [`Session::story`], with the queries that need more than that struct.

#[macro_use]
mod views;

mod acting;
pub mod chunks;
pub mod evidence;
mod inspection;
mod measure;
mod opening;
mod playback;
mod reducer;
mod settings;
mod story;
mod teaching;
#[cfg(test)]
mod tests;
pub mod text;
pub mod trade_offs;

#[cfg(test)]
use test_catalog as patterns;

use course::exercise::Exercise;
use lesson::AnyLesson;
use lesson::link::intervention::AnyIntervention;
use lesson::link::{Complaint, Link};
use lesson::run::{Trace, digest};
use lesson::storyboard::Storyboard;
use lesson::telling::Telling;
use reducer::left::Left;
use sim::Time;
use std::rc::Rc;
use story::place::StoryPlace;
use view::Target;

pub use self::measure::{charts, found_run, jobs};
pub use inspection::{blame, columns, verdict};
pub use opening::{page_names, target_text};
pub use settings::{change, shortcut};
pub use story::{found, predictions, tour};
pub use teaching::exercise::controls;
pub use teaching::{draft, notes};
pub use {settings::showing, teaching::code_grading};

pub use acting::announcements::Announcements;
pub use acting::branch::CRAWL_SPEED_PERCENT;
pub use acting::crash_points::CrashPoint;
pub use acting::free_play::LiveClock;
pub use inspection::causality::{Agreement, ClockComparison, EventRelation};
pub use inspection::columns::{Column, CounterComparison};
pub use inspection::selection::Emphasis;
pub use opening::canonical_link::canonical_link;
pub use opening::embed::Embed;
pub use opening::open::Route;
pub use playback::{PlaybackView, SPEEDS};
pub use reducer::action::{
    Action, Edit, Guess, Inspect, Live, Move, Pace, Play, Read, Select, SelectionKind, Set, Show,
};
pub use story::{experiments::link_to as experiment_link, passages::Passage, stops, what_if};

pub use acting::tasks::{AuthorBoundaries, AuthorshipTracker};
pub use opening::reason::GuideReference;
pub use opening::shared_view::SharedView;
pub use playback::live_picture::LivePicture;
pub use playback::{announcer, clip, displayed_run::ViewOptions, footage, narrator::Subtitle};
pub use reducer::{mode::Mode, undo::UndoHistory};
pub use story::answers::kept::KeptAnswers;

pub use ::what_if::runs::LongRuns;
pub use opening::short_link::{expanded_link, full_link};
pub use opening::{declarations::Declarations, report::LinkReport};
pub use playback::{playhead::Playhead, transport::Transport};
pub use story::{narration_source::NarrationSource, state::Reading, summary::summary_link};
pub use views::{ActingView, InspectorView, SettingsView, StoryView, TeachingView, TradeOffsView};
pub use {acting::state::FreePlay, inspection::state::Selection};
pub use {settings::state::Changes, teaching::exercise::state::Solving};

/// The value of `at` that stands for the end of the story: `at=end`.
const END: &str = "end";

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
    /// The findings from reading the link.
    pub report: LinkReport,
    /// The position in the run.
    pub playhead: Playhead,
    /// The playback.
    pub transport: Transport,
    /// The clock of a live run.
    pub free_play: FreePlay,
    /// The selected and compared items.
    pub selection: Selection,
    /// The learner's changes.
    pub changes: Changes,
    /// The run's place in the story, and the learner's answers.
    pub reading: Reading,
    /// The try at an exercise.
    pub solving: Solving,
    left: Left,
}

/// Two sessions are equal if all their visible state is. Traces are immutable, so they are compared
/// by pointer. The declarations and the runs that were left change only with the link.
impl PartialEq for Session {
    fn eq(&self, other: &Session) -> bool {
        std::ptr::eq(self, other)
            || Rc::ptr_eq(&self.trace, &other.trace)
                && self.playhead == other.playhead
                && self.transport == other.transport
                && self.free_play == other.free_play
                && self.selection == other.selection
                && self.changes == other.changes
                && self.reading == other.reading
                && self.solving == other.solving
                && self.report == other.report
                && self.link == other.link
    }
}

impl Session {
    /// Returns the complaints about all invalid parts of the link.
    pub fn complaints(&self) -> impl Iterator<Item = &Complaint> {
        self.trace.complaints.iter().chain(self.report.complaints())
    }

    /// Returns the link for the address bar. In an exercise, the link omits what the exercise
    /// already implies, such as its initial settings.
    pub fn address(&self) -> Link {
        match self.exercise() {
            Some(exercise) => (reducer::on_demand::later().shortest_link)(exercise, &self.link),
            None => self.link.clone(),
        }
    }

    /// Returns a link to this moment of the run, with its digest. It can safely be pasted into
    /// email and chat. A live run has no end, and so no digest.
    pub fn share(&self) -> Link {
        let mut link = self.address();
        link.run = self.live().is_none().then(|| digest::for_link(&self.trace));
        link.cursor_event = self.story().moment_under_way().or(link.cursor_event);
        link
    }

    /// Returns the queries about the story.
    pub fn story(&self) -> StoryView<'_> {
        StoryView::of(self)
    }

    /// Returns the queries about playback.
    pub fn playback(&self) -> PlaybackView<'_> {
        PlaybackView::of(self)
    }

    /// Returns the queries about commands and faults.
    pub fn acting(&self) -> ActingView<'_> {
        ActingView::of(self)
    }

    /// Returns the queries about the settings.
    pub fn settings(&self) -> SettingsView<'_> {
        SettingsView::of(self)
    }

    /// Returns the queries about the latest trade-off.
    pub fn trade_offs(&self) -> TradeOffsView<'_> {
        TradeOffsView::of(self)
    }

    /// Returns the queries about exercises and worksheets.
    pub fn teaching(&self) -> TeachingView<'_> {
        TeachingView::of(self)
    }

    /// Returns the queries about the current event.
    pub fn inspector(&self) -> InspectorView<'_> {
        InspectorView::of(self)
    }

    /// Returns the current event.
    pub fn cursor(&self) -> u32 {
        self.playhead.cursor()
    }

    /// Whether playback is running.
    pub fn is_playing(&self) -> bool {
        self.transport.is_playing()
    }

    /// Returns the clip that is playing.
    pub fn clip(&self) -> Option<&Rc<clip::Clip>> {
        self.transport.clip()
    }

    /// Returns the clock of free play, or `None` for any other run.
    pub fn live(&self) -> Option<LiveClock> {
        self.free_play.clock()
    }

    /// Returns the selected item.
    pub fn selected(&self) -> Option<Target> {
        self.selection.target()
    }

    /// Returns the exercise that the run belongs to.
    pub fn exercise(&self) -> Option<&Rc<Exercise>> {
        self.solving.exercise()
    }

    pub(crate) fn lesson(&self) -> Option<&'static dyn AnyLesson> {
        self.declared.lesson
    }

    pub(crate) fn place(&self) -> &StoryPlace {
        self.reading.place()
    }

    /// Parses an intervention of this run, with its time.
    pub(crate) fn parse_intervention(&self, text: &str) -> Option<(Time, AnyIntervention)> {
        AnyIntervention::parse(&self.declared.commands, &self.trace.cast, text).ok()
    }

    /// Returns the storyboard, if the pattern draws a scene.
    pub fn storyboard(&self) -> Option<&'static Storyboard> {
        self.declared.storyboard
    }

    /// Returns the chapter that this run belongs to, with its index. After a change, it has the
    /// parts, texts and events of the changed run.
    pub fn chapter(&self) -> Option<(usize, &Telling)> {
        self.place().chapter()
    }

    /// Returns the time that a new intervention would get.
    pub fn intervention_time(&self) -> Time {
        self.live().map_or(self.trace.record(self.cursor()).time, |clock| clock.now)
    }

    /// Whether the reader follows the story. False in free play, in an exercise, in a link that
    /// hides the story, and in an embedded page that has no story panel.
    pub fn follows_story(&self) -> bool {
        self.story().is_guided() && !self.story().hides_story()
    }
}
