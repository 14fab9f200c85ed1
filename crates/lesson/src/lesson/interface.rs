//! The [`Lesson`] trait, which each pattern implements.

use super::features::{
    Charts, Checks, Conditions, Controls, Diagram, Narrator, QueryPlan, SimOptions, Stage, Wording,
};
use super::telling::Story;
use super::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Costs, Cue, MessageKind, Metric, Moment,
    NarrationTable, NoteKind, Params, Shot, Tables, Tone, Values, fact,
};
use crate::draw::{Item, Room, Scene};
use crate::kit::trade_offs::TradeOffs;
use crate::run::digest::Release;
use sim::simulation::Envelope;
use sim::{Network, NodeId, Protocol, Time, World};

/// A finished run with its pattern's types, from which metrics are computed.
pub struct Run<'r, L: Lesson> {
    /// The cluster at the end.
    pub world: &'r World<L>,
    /// Every message.
    pub envelopes: &'r [Envelope<L>],
    /// The time of every event.
    pub event_times: &'r [Time],
    /// The run's costs.
    pub costs: Costs,
}

/// A pattern with its settings: a [`Protocol`], plus everything that the page needs to teach it.
///
/// The 11 required methods give a playable lesson, and the other members have defaults. Each
/// constant is a group of [optional features](super::features). `docs/adding-a-pattern.md` has a
/// small example.
///
/// Members without `self` describe the pattern as a whole. The others may depend on the settings
/// that were passed to [`new`](Self::new). All of them must be deterministic, because the same link
/// must always give the same run.
pub trait Lesson: Protocol {
    /// The wording of guarantees, and the experiments, model checks, sweeps and exercises.
    const TABLES: Tables = Tables::DEFAULT;
    /// The text of the ready-made worksheet's file. Unlike the tables, it loads on demand.
    const WORKSHEET: &'static str = "";
    /// Captions, and the text of notes and messages on the page.
    const WORDING: Wording<Self> = Wording::DEFAULT;
    /// The stops of experiments, and the story of runs that belong to no chapter.
    const NARRATOR: Narrator<Self> = Narrator::DEFAULT;
    /// The pattern's own conditions, by which subtitles, stops and causes select events.
    const CONDITIONS: Conditions<Self> = Conditions::DEFAULT;
    /// The defaults and limits of commands and faults.
    const CONTROLS: Controls<Self> = Controls::DEFAULT;
    /// Connections, outlines and countdowns on the stage.
    const STAGE: Stage<Self> = Stage::DEFAULT;
    /// Bars and clocks in the diagram.
    const DIAGRAM: Diagram<Self> = Diagram::DEFAULT;
    /// Charts of values over time.
    const CHARTS: Charts<Self> = Charts::DEFAULT;
    /// A live tree of operators.
    const QUERY_PLAN: QueryPlan<Self> = QueryPlan::DEFAULT;
    /// The options of model checks and verdicts, and the values that theory predicts.
    const CHECKS: Checks<Self> = Checks::DEFAULT;
    /// The end of a run, the size of a header, and hints for speed.
    const SIMULATION: SimOptions<Self> = SimOptions::DEFAULT;

    /// Returns the pattern's name, summary, trade-offs and sources.
    fn about() -> About;

    /// Declares the settings, from which the form and the link syntax are derived.
    fn params() -> Params;

    /// Creates the pattern from validated settings.
    fn new(values: &Values) -> Self;

    /// Returns the network model. Its loss and duplication rates are overwritten by the common
    /// `loss` and `dup` settings.
    fn network(&self) -> Network;

    /// Returns the commands and faults of the default run. A link can skip any of them.
    fn script(&self) -> Vec<Cue<Self>>;

    /// Declares the client commands that the learner can issue from a form or a link.
    fn commands(&self) -> Vec<CommandSpec>;

    /// Builds a command from its verb and arguments, which have already been validated against
    /// [`commands`](Self::commands). The error is shown to the learner.
    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String>;

    /// Returns the state of `node`, prepared for the stage and the inspector. The card's badge is
    /// filled in from [`badge`](Self::badge).
    fn card(&self, world: &World<Self>, node: NodeId) -> Card;

    /// Returns a few characters that summarize the state of `node`, such as a version or a term,
    /// and their tone.
    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone);

    /// Computes the metrics of a finished run. Surveys (**Many runs**) and exercise goals refer to
    /// them by name.
    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric>;

    /// Returns the role and the size of `message`, as `pieces::describe!` declares them.
    fn message_kind(message: &Self::Message) -> MessageKind;

    /// Returns the id, the flag and the milestone of `note`, as `pieces::describe!` declares them.
    fn note_kind(&self, _note: &Self::Note) -> NoteKind {
        fact("")
    }

    /// Returns the pseudocode for the current settings, which is shown beside the run.
    fn algorithm(&self) -> Algorithm {
        Algorithm::default()
    }

    /// Returns the chapters, as functions of their runs.
    fn story() -> Option<&'static Story<Self>> {
        None
    }

    /// Returns the table that gives each event its weight and its subtitle in playback.
    fn narration_table() -> NarrationTable<Self> {
        NarrationTable::default()
    }

    /// Returns the parts of the adaptive story. Each part is narrated when its trigger condition
    /// occurs, not at a fixed event, so the story adapts to any run. A new pattern needs none.
    fn beats(&self) -> Vec<Beat<Self>> {
        Vec::new()
    }

    /// Draws one moment of a run. Called only if the pattern has a [story](Self::story). Without a
    /// scene, the nodes are shown as a ring of [cards](Self::card).
    ///
    /// The layout must not depend on the current event, or items would jump during playback. It may
    /// depend on the settings and the available room.
    fn scene(&self, _shot: &Shot<'_, Self>, _room: Room) -> Option<Scene> {
        None
    }

    /// Draws the picture for the pattern's card on the home page, within
    /// [`POSTER`](crate::draw::POSTER). `shot` shows the run at the last part of the first chapter.
    /// The picture should show the failure that ends that chapter.
    fn poster(&self, _shot: &Shot<'_, Self>) -> Vec<Item> {
        Vec::new()
    }

    /// Returns what each setting buys and costs. The page loads this on demand.
    fn trade_offs() -> TradeOffs {
        TradeOffs::NONE
    }

    /// Returns the release that last changed this step, if an earlier one handled it differently
    /// because of a bug.
    ///
    /// A shared link has a digest of its run, and the fix may make the run differ from that digest.
    /// If the difference begins at this step, the page says that the link is from an earlier
    /// version, instead of reporting a mismatch. A digest covers node states and the number of
    /// messages sent. So if the fix changes a message's content, name the step that receives it.
    fn correction(&self, _moment: &Moment<'_, Self>) -> Option<Release> {
        None
    }
}
