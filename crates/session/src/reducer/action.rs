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

/// A change to a session, requested by the user or by automatic playback.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Go to this event, or to the last one if the run is shorter.
    GoToEvent(u32),
    /// Move this many events forward, or back if negative.
    MoveBy(i32),
    /// Press **Step**, which plays the next change of the picture.
    Step,
    /// Press **Step back**.
    StepBack,
    /// Go to the next story part (1) or the previous one (−1).
    Part(i32),
    /// Go to the start.
    Home,
    /// Go to the end.
    End,
    /// Play, or stop playing.
    TogglePlay,
    /// Play until the next story part. If already playing, jump there.
    NextPart,
    /// Stop all playback at once, also that of a step.
    Pause,
    /// End the clip that is playing, and start the next.
    Tick,
    /// Play at this speed, in percent.
    Speed(u16),
    /// Set or clear the selection.
    Select(Option<Target>),
    /// Set or clear the hovered target.
    Hover(Option<Target>),
    /// Compare the selected event with this one, or stop comparing. If no event is selected, the
    /// current event is selected first.
    CompareEvents(Option<u32>),
    /// Select a node, and set or clear the node to compare it with.
    CompareNodes(NodeId, Option<NodeId>),
    /// Select the event that gave a cell on a node's card its current value. The fields are the
    /// node, the row's name and the cell's label.
    SelectCellOrigin(NodeId, String, String),
    /// Show or hide the logical clock beside each event.
    ToggleClocks,
    /// Select the current event.
    SelectCurrentEvent,
    /// Compare the selected event with the current event.
    CompareWithCurrentEvent,
    /// Clear the selection or, if nothing is selected, remove the cut.
    ClearSelectionOrCut,
    /// Select the next message in flight, or the next node.
    SelectNext(SelectionKind),
    /// Set or remove the cut: a line across the diagram's lanes that selects a global state.
    Cut(Option<Cut>),
    /// Place a cut right after the current event, or remove the cut.
    ToggleCut,
    /// Show or hide the run from before the last edit, behind the current one.
    ShowPreviousRun(bool),
    /// Show the current run without its story.
    LeaveStory,
    /// Return to the story's run, at the point where the user left it.
    BackToStory,
    /// Answer the question of the story part with this name.
    Guess(&'static str, Guess),
    /// Set a parameter, or reset it to its default.
    SetParam(&'static str, Option<String>),
    /// Switch the pseudocode line with this id on (true) or off (false).
    SwitchLine(&'static str, bool),
    /// Add an intervention at the current time. The text has no time prefix: `crash.E`.
    AddIntervention(String),
    /// Set a node's clock at the current moment. The fields are the node, the offset in
    /// microseconds, and the rate in parts per million. Setting it again at the same moment
    /// replaces the earlier setting.
    SetClock(NodeId, i64, u32),
    /// Repair the reader's faults in a story, or else make the request that it offers, and play on.
    TakeOffer,
    /// Add an intervention at the time given in the text: `12ms.crash.E`.
    AddTimedIntervention(String),
    /// Deliver a message (an index into the trace's `letters`) at this time.
    DeliverAt(u32, Time),
    /// Replace the link's intervention at this index with this text, which includes the time.
    EditIntervention(u32, String),
    /// Remove the link's intervention at this index.
    RemoveIntervention(u32),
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
    /// Discard the previous run, which ends the comparison with it.
    DiscardPreviousRun,
    /// Open another link of this pattern exactly as it is, as a button or **Undo** does.
    Open(Box<Link>),
    /// Follow the address bar to another link of this pattern. It is read as
    /// [`Session::open`](crate::Session::open) reads it.
    Visit(Box<Link>),
    /// Move the running clock of free play on to this time.
    AdvanceLiveClock(Time),
    /// Pause free play at this time, which it has already reached.
    Seek(Time),
    /// Give the scene of free play this cue, until the next action.
    Cue(&'static str),
    /// Select this node, and show the rows of the operator with this index in place of its menu.
    ShowOperatorRows(NodeId, usize),
    /// Set several parameters as one change. The fields are (name, value) pairs.
    SetParams(Vec<(&'static str, String)>),
    /// Open a demonstration over the run, or close it.
    ShowDemonstration(Option<DemonstrationSpec>),
    /// Open **All values** for the setting with this name, or close it.
    ShowAllValues(Option<&'static str>),
    /// Enter presentation mode (true), or leave it (false).
    SetPresentationMode(bool),
}

impl Action {
    /// Replaces a step by a move of one event, for the runs that have no picture to follow.
    pub(crate) fn by_event(self) -> Action {
        match self {
            Action::Step => Action::MoveBy(1),
            Action::StepBack => Action::MoveBy(-1),
            other => other,
        }
    }
}
