//! Lists the actions that change a session, in groups by the state that they change, and declares
//! the policy of each. `update.rs` hands each group to its handler.
//!
//! # Adding a button
//!
//! 1. Here, add a variant to the group whose state it changes, and add it to `Action::policy`. A
//!    toggle for the diagram belongs to `Select`, with the policy of `Select::ToggleClocks`.
//! 2. Add its arm to the group's handler. That of `Select` is in `inspection/state.rs`, beside the
//!    `Selection` that holds its state. Give a new field a getter.
//! 3. In the page, give the button `onclick={panel.on(Select::YourToggle)}`. The diagram's buttons
//!    are in `page/src/diagram/toolbar.rs`, and `page/src/diagram/lanes.rs` draws it. Both read the
//!    state from `session.selection`.
//! 4. Name the variant in this crate's `src/tests/any_action/input.rs`, which sends it to every
//!    kind of session.
//!
//! After the first edit, `cargo check --all-targets` names each place of steps 1, 2 and 4. A new
//! run starts with an empty `Selection`. State that must last belongs in the link, as `clocks=`
//! does.

use super::on_demand::LATER;
use crate::playback::transport::Drive;
use crate::settings::showing::DemonstrationSpec;
use crate::teaching::notes::Note;
use lesson::link::Link;
use lesson::run::cut::Cut;
use sim::time::{NodeId, Time};
use view::Target;

/// A kind of item that the selection can cycle through.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum SelectionKind {
    /// The messages in flight.
    Message,
    /// The nodes.
    Node,
}

/// The learner's answer to a question in the story.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Guess {
    /// The option with this index.
    Chose(usize),
    /// The learner skipped the question, and the run continues.
    Skipped,
}

/// A change to a session, requested by the user or by automatic playback. Each group has one
/// handler, in the file that is named here.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Moves the playhead, in `cursor.rs`.
    Move(Move),
    /// Starts or ends clips, in `play.rs`.
    Play(Play),
    /// Changes the transport's settings, in `play.rs`.
    Pace(Pace),
    /// Changes the clock or the scene of free play, in `free_play.rs`.
    Live(Live),
    /// Changes the selection, in `inspection/state.rs`.
    Select(Select),
    /// Changes the selection with code that reading a story does not need, in the same file.
    Inspect(Inspect),
    /// Opens or closes something over the run or beside it, in `showing.rs`.
    Show(Show),
    /// Changes the reader's answers or place in the story, in `reading.rs`.
    Read(Read),
    /// Changes the link's settings, in `settings.rs`.
    Set(Set),
    /// Changes the rest of the link's input, in `edit.rs`.
    Edit(Edit),
    /// Opens another link of this pattern exactly as it is, as a button or **Undo** does, in
    /// `rerun.rs`.
    Open(Box<Link>),
    /// Follows the address bar to another link of this pattern. It is read as
    /// [`Session::open`](crate::Session::open) reads it.
    Visit(Box<Link>),
}

/// A jump of the playhead.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Move {
    /// Go to this event, or to the last one if the run is shorter.
    To(u32),
    /// Move this many events forward, or back if negative.
    By(i32),
    /// Go to the next story part (1) or the previous one (−1).
    Part(i32),
    /// Go to the start.
    Home,
    /// Go to the end.
    End,
}

/// A button of the player, or the end of a clip.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Play {
    /// Press **Step**, which plays the next change of the picture.
    Step,
    /// Press **Step back**.
    StepBack,
    /// Play, or stop playing.
    Toggle,
    /// Press **Next part**. `next_part.rs` says what that does.
    NextPart,
    /// Stop all playback at once, also that of a step.
    Pause,
    /// End the clip that is playing, and start the next.
    Tick,
}

/// A setting of the playback.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Pace {
    /// Play at this speed, in percent.
    Speed(u16),
    /// Enter presentation mode (true), or leave it (false).
    Present(bool),
}

/// An action that only free play has.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Live {
    /// Move the running clock on to this time.
    Advance(Time),
    /// Pause at this time, which the clock has already reached.
    Seek(Time),
    /// Give the scene this cue, until the next action.
    Cue(&'static str),
}

/// A change of what the scene and the diagram single out.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Select {
    /// Set or clear the selection.
    Target(Option<Target>),
    /// Set or clear the hovered target.
    Hover(Option<Target>),
    /// Show or hide the logical clock beside each event.
    ToggleClocks,
}

/// A comparison, a cut, or a selection that has to be searched for.
#[derive(Clone, Debug, PartialEq)]
pub enum Inspect {
    /// Select the current event.
    CurrentEvent,
    /// Select the next message in flight, or the next node.
    Next(SelectionKind),
    /// Select the event that gave a cell on a node's card its current value. The fields are the
    /// node, the row's name and the cell's label.
    CellOrigin(NodeId, String, String),
    /// Select this node, and show the rows of the operator with this index in place of its menu.
    OperatorRows(NodeId, usize),
    /// Compare the selected event with this one, or stop comparing. If no event is selected, the
    /// current event is selected first.
    CompareEvents(Option<u32>),
    /// Compare the selected event with the current event.
    CompareWithCurrentEvent,
    /// Select a node, and set or clear the node to compare it with.
    CompareNodes(NodeId, Option<NodeId>),
    /// Set or remove the cut: a line across the diagram's lanes that selects a global state.
    Cut(Option<Cut>),
    /// Place a cut right after the current event, or remove the cut.
    ToggleCut,
}

/// A change of what is open over the run or beside it.
#[derive(Clone, Debug, PartialEq)]
pub enum Show {
    /// Show or hide the run from before the last edit, behind the current one.
    PreviousRun(bool),
    /// Discard the previous run, which ends the comparison with it.
    DiscardPreviousRun,
    /// Open a demonstration over the run, or close it.
    Demonstration(Option<DemonstrationSpec>),
    /// Open **All values** for the setting with this name, or close it.
    AllValues(Option<&'static str>),
    /// Close the first that is open of **Show me**, the selection, **All values** and the cut.
    Escape,
}

/// An answer, or a way out of the story and back.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Read {
    /// Answer the question of the story part with this name.
    Guess(&'static str, Guess),
    /// Show the current run without its story.
    LeaveStory,
    /// Return to the story's run, at the point where the user left it.
    BackToStory,
}

/// A change of settings.
#[derive(Clone, Debug, PartialEq)]
pub enum Set {
    /// Set a parameter, or reset it to its default.
    Param(&'static str, Option<String>),
    /// Set several parameters as one change. The fields are (name, value) pairs.
    Params(Vec<(&'static str, String)>),
}

impl Set {
    pub(super) fn first_name(&self) -> Option<&'static str> {
        match self {
            Set::Param(name, _) => Some(name),
            Set::Params(all) => all.first().map(|(name, _)| *name),
        }
    }
}

/// An edit of the run's interventions, script, rules or notes.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Add an intervention at the current time. The text has no time prefix: `crash.E`.
    Add(String),
    /// Add an intervention at the time given in the text: `12ms.crash.E`.
    AddTimed(String),
    /// Set a node's clock at the current moment. The fields are the node, the offset in
    /// microseconds, and the rate in parts per million. Setting it again at the same moment
    /// replaces the earlier setting.
    SetClock(NodeId, i64, u32),
    /// Deliver a message (an index into the trace's `messages`) at this time.
    DeliverAt(u32, Time),
    /// Replace the link's intervention at this index with this text, which includes the time.
    Replace(u32, String),
    /// Remove the link's intervention at this index.
    Remove(u32),
    /// Repair the reader's faults in a story, or else make the request that it offers, and play on.
    TakeOffer,
    /// Switch the pseudocode line with this id on (true) or off (false).
    SwitchLine(&'static str, bool),
    /// Leave out the line of the story's script with this number, from 1.
    SkipScriptLine(u32),
    /// Restore the skipped script line with this number.
    UnskipScriptLine(u32),
    /// Leave the whole script out.
    SkipScript,
    /// Replace the run's notes (a teacher's annotations) with these.
    SetNotes(Vec<Note>),
    /// Reset all parameters and interventions to the defaults, or to the exercise's starting state.
    Reset,
}

macro_rules! groups {
    ($($group:ident),*) => {$(
        impl From<$group> for Action {
            fn from(action: $group) -> Action {
                Action::$group(action)
            }
        }
    )*};
}

groups!(Move, Play, Pace, Live, Select, Inspect, Show, Read, Set, Edit);

/// The rules for an action, besides its handler.
pub(crate) struct Policy {
    pub code: Code,
    pub in_logs: InLogs,
    pub pacing: Pacing,
}

/// The chunk that has an action's handler.
#[derive(PartialEq)]
pub(crate) enum Code {
    /// The code of a first visit.
    First,
    /// The chunk `later`. The handler must be called through `on_demand.rs`.
    Later,
}

/// Whether the viewer of an imported log takes an action.
#[derive(PartialEq)]
pub(crate) enum InLogs {
    Allowed,
    Refused,
}

/// The effect of an action on playback, which `paced.rs` carries out.
#[derive(Copy, Clone, PartialEq)]
pub(crate) enum Pacing {
    /// The handler starts and ends the clips.
    Own,
    /// Nothing changes, and an exercise keeps showing its refusal.
    Ignores,
    /// The clips go on.
    Continues,
    /// The clips go on, unless the action has moved, paused or changed the run.
    Follows,
    /// Like `Follows`, and a menu holds the playback for as long as it is open.
    HoldsForMenu,
    /// Like `Follows`, and an exercise plays on to the action's result.
    PlaysResult,
    /// Like `Follows`, and an exercise shows its verdict at once.
    ShowsResult,
    /// Like `Follows`, but if **Play** waits for an answer, it goes on with this drive.
    Resumes(Drive),
}

impl Action {
    pub(crate) fn policy(&self) -> Policy {
        use {Code::*, InLogs::*, Pacing::*};
        let (code, in_logs, pacing) = match self {
            Action::Move(to) => match to {
                Move::To(_) | Move::By(_) | Move::Home | Move::End => (First, Allowed, Follows),
                Move::Part(_) => (First, Refused, Follows),
            },
            Action::Play(play) => match play {
                Play::Step | Play::StepBack => (First, Allowed, Own),
                Play::Toggle | Play::NextPart | Play::Pause | Play::Tick => (First, Refused, Own),
            },
            Action::Pace(Pace::Speed(_) | Pace::Present(_)) => (First, Refused, Continues),
            Action::Live(Live::Advance(_) | Live::Seek(_) | Live::Cue(_)) => {
                (Later, Refused, Follows)
            }
            Action::Select(select) => match select {
                Select::Target(_) => (First, Allowed, HoldsForMenu),
                Select::Hover(_) => (First, Allowed, Ignores),
                Select::ToggleClocks => (First, Allowed, Follows),
            },
            Action::Inspect(inspect) => match inspect {
                Inspect::Next(_) => (Later, Allowed, HoldsForMenu),
                Inspect::CurrentEvent
                | Inspect::CompareEvents(_)
                | Inspect::CompareWithCurrentEvent
                | Inspect::Cut(_)
                | Inspect::ToggleCut => (Later, Allowed, Follows),
                Inspect::CellOrigin(..) | Inspect::OperatorRows(..) | Inspect::CompareNodes(..) => {
                    (Later, Refused, Follows)
                }
            },
            Action::Show(show) => match show {
                Show::PreviousRun(_)
                | Show::DiscardPreviousRun
                | Show::Demonstration(_)
                | Show::AllValues(_) => (First, Refused, Follows),
                Show::Escape => (First, Allowed, HoldsForMenu),
            },
            Action::Read(read) => match read {
                Read::Guess(_, Guess::Chose(_)) => (First, Refused, Resumes(Drive::Play)),
                Read::Guess(_, Guess::Skipped) => (First, Refused, Resumes(Drive::NextPart)),
                Read::LeaveStory => (Later, Refused, Follows),
                Read::BackToStory => (First, Refused, Follows),
            },
            Action::Set(Set::Param(..) | Set::Params(_)) => (First, Refused, Follows),
            Action::Edit(edit) => match edit {
                Edit::Add(_) | Edit::AddTimed(_) => (Later, Refused, PlaysResult),
                Edit::SetClock(..)
                | Edit::DeliverAt(..)
                | Edit::Replace(..)
                | Edit::Remove(_)
                | Edit::TakeOffer
                | Edit::SwitchLine(..)
                | Edit::SkipScriptLine(_)
                | Edit::UnskipScriptLine(_)
                | Edit::SkipScript
                | Edit::SetNotes(_)
                | Edit::Reset => (Later, Refused, Follows),
            },
            Action::Open(_) => (First, Refused, ShowsResult),
            Action::Visit(_) => (First, Refused, Own),
        };
        Policy { code, in_logs, pacing }
    }

    /// Returns the names of the chunks that this action needs, besides those of the open run and
    /// of a link that it opens.
    pub fn chunks(&self) -> Vec<String> {
        if self.policy().code == Code::Later { vec![LATER.name()] } else { Vec::new() }
    }

    /// Whether the viewer of an imported log, which can neither play nor change its run, takes this
    /// action.
    pub fn is_allowed_in_logs(&self) -> bool {
        self.policy().in_logs == InLogs::Allowed
    }
}
