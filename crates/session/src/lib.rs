//! `Session` is the lab's UI state, as one immutable value. It gives the link for the address bar,
//! and the link that **Share** copies.
//!
//! A session holds a link (the parsed URL) and the trace that was simulated from it. The link's
//! settings and interventions determine the trace. The rest of the link is view state, such as the
//! selection and the cursor (the current event). The pure function `Session::update` applies an
//! action and returns the next session.
//!
//! `opening/` builds a session from a link, and `reducer/` lists the actions and applies them. Each
//! of the other folders adds the methods for one job.

mod acting;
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
pub mod trade_offs;

#[cfg(test)]
use test_catalog as patterns;

use course::exercise::Exercise;
use lesson::link::{Complaint, Link};
use lesson::run::Trace;
use lesson::run::cut::Cut;
use lesson::run::digest::{self, DigestMatch};
use lesson::storyboard::Storyboard;
use lesson::{About, AnyLesson, CommandSpec, Experiment, Params, StudyDefaults, Values};
use sim::NodeId;
use sim::sorted::SortedMap;
use std::rc::Rc;
use story::place::StoryPlace;
use teaching::exercise::progress::Authorship;
use teaching::notes::Note;
use view::Target;

pub use self::measure::{found_run, jobs};
pub use inspection::{blame, columns, verdict};
pub use opening::{page_names, target_text};
pub use settings::change;
pub use story::{predictions, tour};
pub use teaching::exercise::controls;
pub use teaching::{draft, notes};
pub use {settings::rehearsal, settings::showing, teaching::code_grading};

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
pub use playback::SPEEDS;
pub use reducer::action::{Action, Guess, SelectionKind};
pub use story::{experiments::link_to as experiment_link, passages::Passage, stops, what_if};

pub use acting::tasks::{AuthorBoundaries, AuthorshipTracker};
pub use opening::reason::GuideReference;
pub use opening::shared_view::SharedView;
pub use playback::live_picture::LivePicture;
pub use playback::{
    clip, displayed_run::ViewOptions, footage, narrator::NarrationSource, narrator::Subtitle,
};
pub use reducer::{mode::Mode, undo::UndoHistory};

/// The value of `at` that stands for the end of the story: `at=end`.
const END: &str = "end";

/// The declarations of a pattern that forms and panels need.
pub struct Declarations {
    /// Its title, description and other metadata.
    pub about: About,
    /// Its parameters.
    pub params: Params,
    /// Its experiments.
    pub experiments: &'static [Experiment],
    /// Its suggestions for what to compare and measure.
    pub study: StudyDefaults,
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
    pub digest_match: Option<DigestMatch>,
    /// The run before the last change, and the first event at which the current run differs from
    /// it, if there is one.
    pub previous_run: Option<(Rc<Trace>, Option<u32>)>,
    /// Whether the previous run is drawn behind the current one.
    pub shows_previous_run: bool,
    /// The event that the selected event is compared with.
    pub compared_event: Option<u32>,
    /// The node that the selected node is compared with.
    pub compared_node: Option<NodeId>,
    /// The cut: a line across the diagram's lanes that selects a global state.
    pub cut: Option<Cut>,
    /// The clock of free play. `None` for any other run.
    pub live: Option<LiveClock>,
    /// The link at which the user left the guided story to see the run without it.
    pub story_return_link: Option<Rc<Link>>,
    /// The exercise that the run belongs to.
    pub exercise: Option<Rc<Exercise>>,
    /// The reason why the exercise rejected the last action, if it did.
    pub refusal_reason: Option<String>,
    authorship: Authorship,
    lacks_promise: bool,
    /// The cue that the learner has given the scene of free play.
    pub free_play_cue: Option<&'static str>,
    /// The index of the operator whose rows are shown in place of the selected node's menu.
    pub shown_query_operator: Option<usize>,
    /// The setting whose picture **All values** shows, while that is open.
    pub setting_in_all_values: Option<&'static str>,
    /// The run before the latest change of settings.
    before: Option<Rc<change::Before>>,
    choices: settings::Choices,
    notes: Vec<Note>,
    answered: story::answers::Answers,
    complaints: Vec<Complaint>,
    /// The typed settings that have no effect.
    pub notices: Vec<Complaint>,
    pacing: playback::paced::Pacing,
    /// The pattern. An imported log has none.
    lesson: Option<&'static dyn AnyLesson>,
    storyboard: Option<&'static Storyboard>,
    /// The pseudocode lines that story parts are about, by part id.
    part_lines: &'static [(&'static str, &'static str)],
    /// The chapter or experiment that this run belongs to.
    place: StoryPlace,
    baselines: ::what_if::Baselines,
    left: reducer::left::Left,
    /// The index of the written part at which the reader was until a change removed it, and the
    /// event that they were taken to.
    awaited_part: Option<(usize, u32)>,
    /// The event at which a link without a chapter has opened as one. It counts as no progress.
    entered_at: Option<u32>,
    /// In a live run that branched off from a story, the number of the link's interventions that
    /// came with the story.
    inherited: Option<usize>,
    /// Whether a menu has paused the playback, which resumes when the menu closes.
    is_held: bool,
    /// Whether the learner has yet to see the result of their intervention in an exercise.
    awaits_result: bool,
    /// Whether the run is shown in presentation mode.
    is_presented: bool,
    clicker: acting::consequence::Clicker,
    /// Whether the reader has paused playback between two stops, and has not moved since.
    is_paused_midway: bool,
    /// Number of story parts at the current event that have not been shown yet.
    pending_parts: usize,
}

/// Two sessions are equal if all their visible state is. Traces are immutable, so they are compared
/// by pointer.
impl PartialEq for Session {
    fn eq(&self, other: &Session) -> bool {
        if std::ptr::eq(self, other) {
            return true;
        }
        // The pattern has no `..`, so that a new field must be either compared or left out here.
        let Session {
            link,
            trace,
            cursor,
            previous_cursor,
            furthest_seen,
            playing,
            speed,
            selected,
            hovered,
            guesses,
            digest_match,
            previous_run,
            shows_previous_run,
            compared_event,
            compared_node,
            cut,
            live,
            story_return_link,
            refusal_reason,
            free_play_cue,
            shown_query_operator,
            setting_in_all_values,
            before,
            choices,
            pacing,
            awaits_result,
            is_presented,
            clicker,
            is_paused_midway,
            pending_parts,
            // These are set when a link opens, or change along with the fields above.
            declared: _,
            exercise: _,
            authorship: _,
            lacks_promise: _,
            notes: _,
            answered: _,
            complaints: _,
            notices: _,
            lesson: _,
            storyboard: _,
            part_lines: _,
            place: _,
            left: _,
            inherited: _,
            // These are not shown.
            baselines: _,
            awaited_part: _,
            entered_at: _,
            is_held: _,
        } = self;
        Rc::ptr_eq(trace, &other.trace)
            && *cursor == other.cursor
            && *pending_parts == other.pending_parts
            && *previous_cursor == other.previous_cursor
            && *furthest_seen == other.furthest_seen
            && *playing == other.playing
            && *is_paused_midway == other.is_paused_midway
            && *pacing == other.pacing
            && *awaits_result == other.awaits_result
            && *is_presented == other.is_presented
            && clicker.next_stop == other.clicker.next_stop
            && *speed == other.speed
            && *selected == other.selected
            && *shown_query_operator == other.shown_query_operator
            && *free_play_cue == other.free_play_cue
            && *setting_in_all_values == other.setting_in_all_values
            && *hovered == other.hovered
            && *guesses == other.guesses
            && *digest_match == other.digest_match
            && previous_run.is_some() == other.previous_run.is_some()
            && before.is_some() == other.before.is_some()
            && *shows_previous_run == other.shows_previous_run
            && *compared_event == other.compared_event
            && *compared_node == other.compared_node
            && *cut == other.cut
            && *live == other.live
            && *story_return_link == other.story_return_link
            && *refusal_reason == other.refusal_reason
            && choices.note == other.choices.note
            && *link == other.link
    }
}

impl Session {
    /// Returns the complaints about all invalid parts of the link.
    pub fn complaints(&self) -> impl Iterator<Item = &Complaint> {
        self.trace.complaints.iter().chain(&self.complaints)
    }

    /// Returns the link for the address bar. In an exercise, the link omits what the exercise
    /// already implies, such as its initial settings.
    pub fn address(&self) -> Link {
        match &self.exercise {
            Some(exercise) => (reducer::on_demand::later().shortest_link)(exercise, &self.link),
            None => self.link.clone(),
        }
    }

    /// Returns a link to this moment of the run, with its digest. It can safely be pasted into
    /// email and chat. A live run has no end, and so no digest.
    pub fn share(&self) -> Link {
        let mut link = self.address();
        link.run = self.live.is_none().then(|| digest::for_link(&self.trace));
        link.cursor_event = self.moment_under_way().or(link.cursor_event);
        link
    }
}
