//! The [`Lesson`] trait, which each pattern implements, with the defaults of its optional methods.

use super::about::About;
use super::algorithm::Algorithm;
use super::chart::{Chart, Distribution};
use super::experiment::Experiment;
use super::inspect::{Card, LegendSymbol, NodeState, Tone};
use super::message_role::MessageRole;
use super::metric::{Costs, Metric, Milestone, TheoreticalMean};
use super::narration::Narration;
use super::narration_table::NarrationTable;
use super::outline::NodeGroupOutline;
use super::phrase::{Phrase, Phrases};
use super::shot::Shot;
use super::statement::Statements;
use super::story::{Beat, Cue, Moment};
use super::storyboard::Storyboard;
use super::study::StudyDefaults;
use super::sweep::Sweep;
use super::telling::Story;
use super::tree::{OperatorDetail, Tree};
use crate::check::{AnyRunningCheck, Check};
use crate::draw::{DraggableSettingLine, Item, Room, Scene};
use crate::kit::trade_offs::TradeOffs;
use crate::link::intervention::{AnyIntervention, Arg, CommandSpec, SearchSubstitute};
use crate::link::params::{Params, Values};
use crate::run::digest::Release;
use sim::network::Network;
use sim::protocol::Protocol;
use sim::simulation::Envelope;
use sim::time::{NodeId, Span, Time};
use sim::vector::VectorClock;
use sim::world::{Event, World};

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
/// The 13 required methods give a complete, playable lesson. All other methods have defaults. Each
/// group of them in the table below adds one feature, so a pattern can adopt the groups one at a
/// time. `docs/adding-a-pattern.md` has a small example.
///
/// Methods without `self` describe the pattern as a whole. The others may depend on the settings
/// that were passed to [`new`]. All of them must be deterministic, because the same link must
/// always give the same run.
///
/// # Methods by group
///
/// | Group | What the learner gets | Methods |
/// |---|---|---|
/// | **Required** | The overview and the settings | [`about`], [`params`], [`new`] |
/// | | A default run | [`network`], [`script`] |
/// | | Experiments and commands | [`experiments`], [`commands`], [`command`] |
/// | | Visible nodes and messages | [`card`], [`badge`], [`role`] |
/// | | Costs and metrics | [`bytes`], [`metrics`] |
/// | Wording | Titles and plain verdicts | [`phrases`], [`statements`] |
/// | | Specific captions | [`caption`], [`note_text`], [`message_title`] |
/// | Story | Parts that adapt to any run | [`beats`] |
/// | | A shorter way into the story | [`opens_with_story`], [`joins_later`] |
/// | | Experiments grouped by topic | [`topics`] |
/// | Scene | Chapters with their own picture | [`storyboard`], [`scene`], [`poster`] |
/// | Stage | Topology, groups and countdowns | [`linked`], [`outlines`], [`awaits`] |
/// | | Faster cards, better form defaults | [`glance`], [`usual_node`] |
/// | | Amounts that a node can supply | [`largest_number`] |
/// | Diagram | Flags and state bars | [`flag`], [`flag_tone`], [`symbols`], [`node_states`] |
/// | | Heartbeats in the background | [`is_routine`] |
/// | | Vector and physical clocks | [`clock`], [`keeps_time`] |
/// | Pseudocode | Code that follows the run | [`algorithm`] |
/// | Exercises | Automatically graded tasks | [`exercises`], [`fact`], [`worksheet`] |
/// | Charts | Values over time | [`charts`], [`sample`], [`jumps`] |
/// | | Event ticks and distributions | [`tick`], [`distribution`] |
/// | Tree | A live query plan | [`tree_name`], [`tree`] |
/// | | Operator details and alternatives | [`operator`], [`estimated`] |
/// | Model checks | Proofs and counterexamples | [`checks`], [`begin_check`] |
/// | | Sound proofs for exercises | [`rests_on_time`], [`checker_covers`] |
/// | Measurements | Costs per operation | [`milestone`] |
/// | | Comparisons and surveys | [`study`], [`sweeps`], [`theory`] |
/// | Simulation | Runs that end once idle | [`settle`] |
/// | | A responsive page, faster surveys | [`is_slow`], [`looks_at_seed`] |
/// | | Old links that are recognized | [`is_corrected`] |
///
/// [`about`]: Self::about
/// [`params`]: Self::params
/// [`new`]: Self::new
/// [`network`]: Self::network
/// [`script`]: Self::script
/// [`beats`]: Self::beats
/// [`experiments`]: Self::experiments
/// [`commands`]: Self::commands
/// [`command`]: Self::command
/// [`card`]: Self::card
/// [`badge`]: Self::badge
/// [`role`]: Self::role
/// [`bytes`]: Self::bytes
/// [`metrics`]: Self::metrics
/// [`phrases`]: Self::phrases
/// [`statements`]: Self::statements
/// [`caption`]: Self::caption
/// [`note_text`]: Self::note_text
/// [`message_title`]: Self::message_title
/// [`opens_with_story`]: Self::opens_with_story
/// [`joins_later`]: Self::joins_later
/// [`topics`]: Self::topics
/// [`storyboard`]: Self::storyboard
/// [`scene`]: Self::scene
/// [`poster`]: Self::poster
/// [`linked`]: Self::linked
/// [`outlines`]: Self::outlines
/// [`awaits`]: Self::awaits
/// [`glance`]: Self::glance
/// [`usual_node`]: Self::usual_node
/// [`flag`]: Self::flag
/// [`flag_tone`]: Self::flag_tone
/// [`symbols`]: Self::symbols
/// [`node_states`]: Self::node_states
/// [`is_routine`]: Self::is_routine
/// [`clock`]: Self::clock
/// [`keeps_time`]: Self::keeps_time
/// [`algorithm`]: Self::algorithm
/// [`exercises`]: Self::exercises
/// [`fact`]: Self::fact
/// [`worksheet`]: Self::worksheet
/// [`largest_number`]: Self::largest_number
/// [`charts`]: Self::charts
/// [`sample`]: Self::sample
/// [`jumps`]: Self::jumps
/// [`tick`]: Self::tick
/// [`distribution`]: Self::distribution
/// [`tree_name`]: Self::tree_name
/// [`tree`]: Self::tree
/// [`operator`]: Self::operator
/// [`estimated`]: Self::estimated
/// [`checks`]: Self::checks
/// [`begin_check`]: Self::begin_check
/// [`rests_on_time`]: Self::rests_on_time
/// [`checker_covers`]: Self::checker_covers
/// [`milestone`]: Self::milestone
/// [`study`]: Self::study
/// [`sweeps`]: Self::sweeps
/// [`theory`]: Self::theory
/// [`settle`]: Self::settle
/// [`is_slow`]: Self::is_slow
/// [`looks_at_seed`]: Self::looks_at_seed
/// [`is_corrected`]: Self::is_corrected
pub trait Lesson: Protocol {
    // Required: identity and setup

    /// Returns the pattern's name, summary, trade-offs and sources.
    fn about() -> About;

    /// Declares the settings, from which the form and the link syntax are derived.
    fn params() -> Params;

    /// Creates the pattern from validated settings.
    fn new(values: &Values) -> Self;

    /// Returns the network model. Its loss and duplication rates are overwritten by the common
    /// `loss` and `dup` settings.
    fn network(&self) -> Network;

    // Required: script and experiments

    /// Returns the commands and faults of the default run. A link can skip any of them.
    fn script(&self) -> Vec<Cue<Self>>;

    /// Returns the experiments. Together they should demonstrate every claim and every deliberately
    /// broken variant.
    fn experiments() -> &'static [Experiment];

    // Required: commands

    /// Declares the client commands that the learner can issue from a form or a link.
    fn commands(&self) -> Vec<CommandSpec>;

    /// Builds a command from its verb and arguments, which have already been validated against
    /// [`commands`](Self::commands). The error is shown to the learner.
    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String>;

    // Required: display and costs

    /// Returns the state of `node`, prepared for the stage and the inspector. The card's badge is
    /// filled in from [`badge`](Self::badge).
    fn card(&self, world: &World<Self>, node: NodeId) -> Card;

    /// Returns a few characters that summarize the state of `node`, such as a version or a term,
    /// and their tone.
    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone);

    /// Returns the role of `message`, which determines how it is drawn.
    fn role(message: &Self::Message) -> MessageRole;

    /// Returns the size of `message` in bytes, according to the pattern's nominal field sizes.
    fn bytes(message: &Self::Message) -> u64;

    /// Computes the metrics of a finished run. Surveys (**Many runs**) and exercise goals refer to
    /// them by name.
    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric>;

    // Wording

    /// Returns the wording for the ids of the pattern's guarantees and story parts. A pattern that
    /// returns no phrases must use displayable text as its ids.
    fn phrases() -> Phrases {
        Phrases::default()
    }

    /// Returns the plain sentences with which verdicts say what happened in a run. Without them,
    /// verdicts quote the titles of guarantees and the labels of metrics.
    fn statements() -> Statements {
        Statements::default()
    }

    /// Returns the caption of a step, or `None` for the generic caption.
    fn caption(&self, _moment: &Moment<'_, Self>) -> Option<String> {
        None
    }

    /// Returns the sentence for `note`. Override this if the sentence depends on the cluster's
    /// state; the default is the note's `Display` text.
    fn note_text(&self, _world: &World<Self>, note: &Self::Note) -> String {
        note.to_string()
    }

    /// Returns the verbs with which the sentence for `note` says that a message is sent, such as
    /// "sends" or "is sent". A crash in mid-step can prevent that message, so the sentence then
    /// says "is about to send".
    fn sending_verbs(_note: &Self::Note) -> &'static [&'static str] {
        &[]
    }

    /// Returns the ids of the story parts whose text says that the step sends a message. If the
    /// node crashes in that step, the part shows the step's own sentences instead.
    fn sending_parts() -> &'static [&'static str] {
        &[]
    }

    /// Returns the name of a message on the page, if it differs from the message's `Display` text.
    /// The `Display` text is the label in exports and in the model checker's paths, so it should
    /// not change.
    fn message_title(&self, _world: &World<Self>, _message: &Self::Message) -> Option<String> {
        None
    }

    // Story

    /// Returns the parts of the adaptive story. Each part is narrated when its trigger condition
    /// occurs, not at a fixed event, so the story adapts to any run. A new pattern needs none.
    fn beats(&self) -> Vec<Beat<Self>> {
        Vec::new()
    }

    /// Returns the story's questions, its ending, and the other declarations that adapt the
    /// [parts](Self::beats) to a run.
    fn narration(&self) -> Narration<Self> {
        Narration::default()
    }

    /// Explains why `verb` is not among the [commands](Self::commands), if other settings have it.
    fn why_unavailable(&self, _verb: &str) -> Option<&'static str> {
        None
    }

    /// Returns the counterpart of the intervention `old` after the settings change from `values[0]`
    /// to `values[1]`, or `None` to remove it. `same` is `old` for the nodes with the same codes,
    /// if there are such nodes. An invalid result is removed too.
    fn adapt_intervention(
        _old: &AnyIntervention,
        same: Option<AnyIntervention>,
        _values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        same
    }

    /// Returns the time after which the fault `intervention` ends by itself, if it does. Its
    /// [counterpart](Self::adapt_intervention) is ended after that time too.
    fn duration_of(_intervention: &AnyIntervention) -> Option<sim::time::Span> {
        None
    }

    /// Returns what each setting buys and costs. The page loads this on demand.
    fn trade_offs() -> TradeOffs {
        TradeOffs::NONE
    }

    /// Returns the verbs of the commands that stand for many requests. **Break it** leaves them
    /// out, because the run that it shows must be short.
    fn bulk_commands() -> &'static [&'static str] {
        &[]
    }

    /// Returns the command that **Break it** draws only on request.
    fn optional_command() -> Option<SearchSubstitute> {
        None
    }

    /// Whether the page opens at the first part of the story instead of at the start of the run.
    fn opens_with_story(&self) -> bool {
        false
    }

    /// Whether a part that can be the story's first is told at `moment`. The page runs the chapters
    /// of [`story`](Self::story) without the [adaptive story](Self::beats), so a pattern that has
    /// them and [opens with its story](Self::opens_with_story) must implement this.
    fn begins_story(&self, _moment: &Moment<'_, Self>) -> bool {
        false
    }

    /// Whether the story can begin without `node`. If so, the stage hides the node until the first
    /// event that involves it.
    fn joins_later(&self, _node: NodeId) -> bool {
        false
    }

    /// Returns the headings under which the experiments are listed, each with a hint. A heading's
    /// id is the id of the first experiment under it, and its group extends to the next heading.
    fn topics() -> &'static [Phrase] {
        &[]
    }

    // Scene

    /// Returns the chapters of a pattern that draws a [`scene`](Self::scene). Only a lesson without
    /// chapters overrides it.
    fn storyboard() -> Option<&'static Storyboard> {
        Self::story().map(Story::storyboard)
    }

    /// Returns the chapters as functions of their runs, from which
    /// [`storyboard`](Self::storyboard) then follows.
    fn story() -> Option<&'static Story<Self>> {
        None
    }

    /// Returns the table that gives each event its weight and its subtitle in playback.
    fn narration_table() -> NarrationTable<Self> {
        NarrationTable::default()
    }

    /// Draws one moment of a run. Called only if the pattern has a
    /// [`storyboard`](Self::storyboard). Without a scene, the nodes are shown as a ring of
    /// [cards](Self::card).
    ///
    /// The layout must not depend on the current event, or items would jump during playback. It may
    /// depend on the settings and the available room.
    fn scene(&self, _shot: &Shot<'_, Self>, _room: Room) -> Option<Scene> {
        None
    }

    /// Returns the lines in `scene`, the scene of `shot`, that the reader can drag.
    fn setting_lines(&self, _shot: &Shot<'_, Self>, _scene: &Scene) -> Vec<DraggableSettingLine> {
        Vec::new()
    }

    /// Draws the picture for the pattern's card on the home page, within
    /// [`POSTER`](crate::draw::POSTER). `shot` shows the run at the last part of the first chapter.
    /// The picture should show the failure that ends that chapter.
    fn poster(&self, _shot: &Shot<'_, Self>) -> Vec<Item> {
        Vec::new()
    }

    // Stage

    /// Whether the stage draws a connection between nodes `a` and `b`. This does not restrict the
    /// protocol: a pair that exchanges a message gets a connection anyway.
    fn linked(&self, _a: NodeId, _b: NodeId) -> bool {
        true
    }

    /// Whether a split or a cut can sever the connection between nodes `a` and `b`.
    fn can_be_cut(&self, _a: NodeId, _b: NodeId) -> bool {
        true
    }

    /// Returns the groups of nodes to outline, such as a completed quorum.
    fn outlines(&self, _world: &World<Self>) -> Vec<NodeGroupOutline> {
        Vec::new()
    }

    /// Returns the timer of `node` whose remaining time the stage shows as a countdown. The
    /// countdown appears only while that timer is set. Called after each event at the node.
    fn awaits(&self, _world: &World<Self>, _node: NodeId) -> Option<Self::Timer> {
        None
    }

    /// Returns the card of `node` for the stage, which ignores the card's `rows`. If the cluster is
    /// large and its cards have many rows, override this to save the time of building them.
    fn glance(&self, world: &World<Self>, node: NodeId) -> Card {
        self.card(world, node)
    }

    /// Returns the default node argument in the form for the command `verb`. With `None`, the form
    /// suggests the clicked node.
    fn usual_node(&self, _verb: &str) -> Option<NodeId> {
        None
    }

    /// Returns the word that a command's form suggests at `node`, if its argument lists that word.
    /// With `None`, the form suggests the first of the list.
    fn usual_word(_node: NodeId) -> Option<&'static str> {
        None
    }

    /// Returns the largest numeric argument of the command `verb` that `node` would accept in its
    /// current state, or `None` if the state sets no limit. The command's form suggests no more
    /// than that.
    fn largest_number(&self, _world: &World<Self>, _node: NodeId, _verb: &str) -> Option<i64> {
        None
    }

    // Diagram

    /// Returns a label of a few characters for `note`, or `None` for no label. The diagram shows it
    /// as a flag at the event that announces the note.
    fn flag(&self, _note: &Self::Note) -> Option<String> {
        None
    }

    /// Returns the tone of the [`flag`](Self::flag) for `note`.
    fn flag_tone(&self, _note: &Self::Note) -> Tone {
        Tone::Plain
    }

    /// Returns the symbols that the legend must explain in a run that announces `note`.
    fn symbols(&self, _note: &Self::Note) -> &'static [LegendSymbol] {
        &[]
    }

    /// Returns the ongoing states of `node`, such as being in doubt or holding a lease. The diagram
    /// draws them as bars on the node's lane.
    ///
    /// This is called only after events at the node itself. The result must therefore depend only
    /// on the node's own state and on whether it is up.
    fn node_states(&self, _world: &World<Self>, _node: NodeId) -> Vec<NodeState> {
        Vec::new()
    }

    /// Whether `message` is routine traffic, such as a heartbeat, which is drawn behind other
    /// messages.
    fn is_routine(_message: &Self::Message) -> bool {
        false
    }

    /// Returns the vector clock of `node`, if the pattern keeps one. The clock must count every
    /// step and respect happened-before.
    fn clock(&self, _world: &World<Self>, _node: NodeId) -> Option<VectorClock> {
        None
    }

    /// Whether `node` measures durations on its own physical clock. If so, its lane shows the ticks
    /// of that clock.
    fn keeps_time(&self, _node: NodeId) -> bool {
        false
    }

    // Pseudocode

    /// Returns the pseudocode for the current settings, which is shown beside the run.
    fn algorithm(&self) -> Algorithm {
        Algorithm::default()
    }

    /// Returns (part id, line) pairs for the [storyboard](Self::storyboard). At a listed part, the
    /// code box shows that line's handler, not the one that the part's event runs.
    ///
    /// A line is named by its id, or by its text if it has no id. `""` shows no code.
    fn part_lines() -> &'static [(&'static str, &'static str)] {
        &[]
    }

    /// Returns the text of the pattern's `stops.txt`, which says where its experiments stop and
    /// what they tell there. `docs/changing-a-pattern.md` describes the format.
    fn experiment_stops() -> &'static str {
        ""
    }

    // Exercises

    /// Returns the text of the pattern's `exercises.txt`, in the format that
    /// `exercise` parses.
    fn exercises() -> &'static str {
        ""
    }
    /// Returns the text of the pattern's built-in worksheet file, or `""` if it
    /// has none.
    fn worksheet() -> &'static str {
        ""
    }

    /// Returns a stable id for what `note` reports, such as `confirmed`. Exercise conditions and
    /// exports use it instead of the wording.
    fn fact(&self, _note: &Self::Note) -> &'static str {
        ""
    }

    // Charts

    /// Declares the time-series charts. Their values come from [`sample`](Self::sample).
    fn charts(&self) -> Vec<Chart> {
        Vec::new()
    }

    /// Returns the value of one line of a chart at the simulated time `now`. The first argument is
    /// the chart's name, `line` is the line's index, and the world is the state after the last
    /// event before `now`. The value may depend on `now`, so a line can rise or fall between
    /// events.
    fn sample(&self, _: &str, _line: usize, _: &World<Self>, _now: Time) -> Option<f64> {
        None
    }

    /// Whether `event` may cause a discontinuity in a chart line. If so, the line is also sampled
    /// just before and just after the event. Returning true is always correct, and false only saves
    /// those samples.
    fn jumps(&self, _chart: &str, _line: usize, _event: &Event<Self>) -> bool {
        true
    }

    /// Returns the index of the chart line that gets a tick mark for `event`, if any. The mark
    /// appears only if the event takes effect. For example, a delivered heartbeat is a tick on its
    /// sender's line.
    fn tick(&self, _chart: &str, _event: &Event<Self>) -> Option<usize> {
        None
    }

    /// Returns the distribution from which a chart line's value is computed at the simulated time
    /// `now`, such as that of the gaps between heartbeats. The arguments are those of
    /// [`sample`](Self::sample).
    fn distribution(
        &self,
        _chart: &str,
        _line: usize,
        _world: &World<Self>,
        _now: Time,
    ) -> Option<Distribution> {
        None
    }

    // Tree

    /// Returns the name of the operator tree beside the stage, such as "Plan", or `None` if the
    /// pattern has no tree.
    fn tree_name(&self) -> Option<&'static str> {
        None
    }

    /// Returns the operator tree at the simulated time `now`. `world` is the state after the last
    /// event before that time.
    fn tree(&self, _world: &World<Self>, _now: Time) -> Tree {
        Tree::default()
    }

    /// Returns the details of the operator with index `at` in the [`tree`](Self::tree).
    fn operator(&self, _at: usize, _world: &World<Self>, _now: Time) -> OperatorDetail {
        OperatorDetail::default()
    }

    /// Returns the names of the metrics by which the tree's
    /// [alternatives](super::tree::Alternative) are compared.
    fn estimated(&self) -> &'static [&'static str] {
        &[]
    }

    // Model checks

    /// Returns the bounded model checks, each of which verifies a guarantee or finds a
    /// counterexample.
    fn checks() -> &'static [Check] {
        &[]
    }

    /// Starts one of the [`checks`](Self::checks) with the untimed checker, which explores orders
    /// of events and ignores durations. A pattern with timed checks overrides this with
    /// [`start_maybe_timed_check`](crate::check::start_maybe_timed_check).
    fn begin_check(check: &Check) -> Box<dyn AnyRunningCheck> {
        crate::check::start_untimed_check::<Self>(check)
    }

    /// Whether the protocol depends on timing. If so, results of the untimed model checker do not
    /// apply to its runs, so they are not used to prove that an exercise's solution is minimal.
    fn rests_on_time() -> bool {
        false
    }

    /// Whether the untimed model checker can find every possible violation of `guarantee` under
    /// these settings. Proofs for exercises rely on this. Return false if the guarantee depends on
    /// timing, or if [`message_may_restore`](Protocol::message_may_restore) applies to it.
    fn checker_covers(&self, _guarantee: &str) -> bool {
        !Self::rests_on_time()
    }

    // Measurements

    /// Returns the start or end of a client operation that `note` reports, if any. An operation's
    /// costs and message delays are counted between its two milestones.
    fn milestone(&self, _note: &Self::Note) -> Option<Milestone> {
        None
    }

    /// Returns the defaults for **Compare settings** and **Many runs**.
    fn study() -> StudyDefaults {
        StudyDefaults::default()
    }

    /// Returns the predefined surveys, each of which runs many seeds for the values of one setting.
    fn sweeps() -> &'static [Sweep] {
        &[]
    }

    /// Returns the means that theory predicts for the metrics, computed without running the
    /// protocol.
    fn theory(&self) -> Vec<TheoreticalMean> {
        Vec::new()
    }

    // Simulation

    /// Returns the time for which a run continues after the last intervention, once only
    /// [background](Protocol::is_background) events remain. The run continues beyond that time if
    /// those events go on to repair a guarantee that is checked at the end, or if a fault takes
    /// effect late, as a delayed message does.
    fn settle(&self) -> Span {
        Span(0)
    }

    /// Whether simulating one step may take longer than an animation frame.
    ///
    /// To keep the page responsive, each step is then run twice. The first run works in short time
    /// slices, and the second reuses its results. The protocol must therefore work
    /// [`in_slices`](crate::run::in_slices) and memoize the results.
    fn is_slow(&self) -> bool {
        false
    }

    /// Whether [`new`](Self::new) reads the seed. If not, runs that differ only in their seed share
    /// one instance of the lesson, which is faster. Returning true is always correct.
    fn looks_at_seed() -> bool {
        true
    }

    /// Whether a released version handled this step differently, because of a bug that has since
    /// been fixed.
    ///
    /// A shared link has a digest of its run, and the fix may make the run differ from that digest.
    /// If the difference begins at this step, the page says that the link is from an earlier
    /// version, instead of reporting a mismatch. A digest covers node states and the number of
    /// messages sent. So if the fix changes a message's content, name the step that receives it.
    fn is_corrected(&self, _moment: &Moment<'_, Self>) -> bool {
        false
    }

    /// Returns the release that last changed a [corrected](Self::is_corrected) step.
    fn corrected_in(&self, _moment: &Moment<'_, Self>) -> Release {
        Release::V0_7
    }

    /// Explains why the invariant `guarantee` is broken if the run ends in `world`, although it
    /// held for as long as unfinished work could still finish.
    fn violation_at_end(&self, _world: &World<Self>, _guarantee: &'static str) -> Option<String> {
        None
    }

    /// Returns the events up to `end` that decide a run without any node noticing, so that no note
    /// flags them. The shared narrator tells each with its phrase.
    fn deciding_events(&self, _end: &Shot<'_, Self>) -> Vec<(u32, Phrase)> {
        Vec::new()
    }

    /// Returns sentences about the requests that were accepted but not served by `end`, the last
    /// moment of a run. Each has the event that decides it. The shared narrator's ending uses them.
    fn failed_outcomes(&self, _end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        Vec::new()
    }

    /// Whether an excuse is also tested against single faults while a rule is off. This repeats the
    /// run twice for each fault, so it suits patterns with short runs.
    fn doubts_each_fault() -> bool {
        false
    }
}

/// Whether `L` draws a scene. Unlike `storyboard`, this simulates no chapter, so the recorder may
/// ask while the storyboard is being derived.
pub(crate) fn has_scene<L: Lesson>() -> bool {
    L::story().is_some() || L::storyboard().is_some()
}
