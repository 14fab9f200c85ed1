//! Lists the actions that change a session (the learner's state in the lab). Actions come from the
//! user or from automatic playback. `update.rs` defines what each action does.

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
    /// Opens or closes a picture of the learner's changes, in `showing.rs`.
    Show(Show),
    /// Changes the reader's answers or place in the story, in `reading.rs`.
    Read(Read),
    /// Changes the link's settings, in `settings.rs`.
    Set(Set),
    /// Changes the rest of the link's input, in `edit.rs`.
    Edit(Edit),
    /// Open another link of this pattern exactly as it is, as a button or **Undo** does.
    Open(Box<Link>),
    /// Follow the address bar to another link of this pattern. It is read as
    /// [`Session::open`](crate::Session::open) reads it.
    Visit(Box<Link>),
    /// Close the first that is open of **Show me**, the selection, **All values** and the cut.
    Escape,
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

/// A change of what is shown about the learner's changes.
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

impl Action {
    /// Replaces a step by a move of one event, for the runs that have no picture to follow.
    pub(crate) fn by_event(self) -> Action {
        match self {
            Action::Play(Play::Step) => Move::By(1).into(),
            Action::Play(Play::StepBack) => Move::By(-1).into(),
            other => other,
        }
    }
}
