//! A lesson (typed, one per pattern) and the one place where its types are forgotten.

use super::algorithm::Algorithm;
use super::chart::{Chart, Distribution};
use super::inspect::{Card, Lasting, Tone};
use super::metric::{Costs, Measured, Metric, Milestone, Theory};
use super::outline::Outline;
use super::phrase::{Phrase, Phrases, find};
use super::shot::Shot;
use super::statement::Statements;
use super::story::{Beat, Cue, Moment};
use super::storyboard::Storyboard;
use super::study::Study;
use super::sweep::Sweep;
use super::tree::{Detail, Tree};
use crate::check::{Check, Checking};
use crate::draw::{Item, Room, Scene};
use crate::link::Link;
use crate::link::intervention::{Arg, CommandSpec};
use crate::link::params::{Params, Values};
use crate::run::Deriving;
use crate::run::trace::{Look, Trace};
use crate::sim::network::Network;
use crate::sim::protocol::Protocol;
use crate::sim::simulation::{Envelope, Limits};
use crate::sim::time::{NodeId, Span, Time};
use crate::sim::vector::VectorClock;
use crate::sim::world::{Event, World};
use std::marker::PhantomData;

/// What a pattern says of itself.
#[derive(Copy, Clone, Debug)]
pub struct About {
    /// Its name in links: `two-phase-commit`.
    pub name: &'static str,
    /// Its name for people: "Quorum reads & writes".
    pub title: &'static str,
    /// Its scenario in two words: "Healthcare records".
    pub scenario: &'static str,
    /// The idea in two or three sentences.
    pub idea: &'static str,
    /// What the model leaves out, said plainly.
    pub omitted: &'static str,
    /// Advantages and limits.
    pub trade_offs: &'static [TradeOff],
    /// Where it comes from.
    pub sources: &'static [Citation],
}

/// An advantage or a limit.
#[derive(Copy, Clone, Debug)]
pub struct TradeOff {
    /// The sentence.
    pub text: &'static str,
    /// Whether it speaks for the pattern.
    pub good: bool,
    /// The claim that shows it.
    pub claim: u8,
}

/// A source.
#[derive(Copy, Clone, Debug)]
pub struct Citation {
    /// Who.
    pub authors: &'static str,
    /// What.
    pub title: &'static str,
    /// When.
    pub year: u16,
}

/// What a what-if is there to show.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shows {
    /// The claim of this number, from 1.
    Claim(u8),
    /// What breaks when a rule is left out.
    Mistake,
}

/// A what-if: a link with a title.
#[derive(Copy, Clone, Debug)]
pub struct Preset {
    /// What it is there to show.
    pub shows: Shows,
    /// A question or a statement.
    pub title: &'static str,
    /// What to look at.
    pub watch: &'static str,
    /// The link without the pattern's name: `r=1&w=1`.
    pub link: &'static str,
}

impl Preset {
    /// A what-if that shows the claim of this number.
    pub const fn claim(
        claim: u8,
        title: &'static str,
        watch: &'static str,
        link: &'static str,
    ) -> Preset {
        Preset { shows: Shows::Claim(claim), title, watch, link }
    }

    /// A what-if in the words of `phrase`.
    pub const fn of(shows: Shows, phrase: &Phrase, link: &'static str) -> Preset {
        Preset { shows, title: phrase.title, watch: phrase.text, link }
    }

    /// A what-if in which a missing rule breaks a property.
    pub const fn mistake(title: &'static str, watch: &'static str, link: &'static str) -> Preset {
        Preset { shows: Shows::Mistake, title, watch, link }
    }
}

/// A finished run with its types.
pub struct Run<'r, L: Lesson> {
    /// The cluster at the end.
    pub world: &'r World<L>,
    /// Every message.
    pub flights: &'r [Envelope<L>],
    /// The time of every event.
    pub times: &'r [Time],
    /// What it cost.
    pub costs: Costs,
}

/// A pattern with its parameters: a protocol and everything a page needs to teach it.
pub trait Lesson: Protocol {
    /// What it says of itself.
    fn about() -> About;
    /// Its parameters.
    fn params() -> Params;
    /// The words for what it names by ids; a pattern without ids says sentences in their place.
    fn phrases() -> Phrases {
        Phrases::default()
    }
    /// Its exercises, as [`exercise`](crate::exercise) reads them.
    fn exercises() -> &'static str {
        ""
    }
    /// Plain statements for its verdicts. Without them, verdicts quote titles and labels.
    fn statements() -> Statements {
        Statements::default()
    }
    /// Its what-ifs: every claim, every mistake.
    fn presets() -> &'static [Preset];
    /// Headings for those of them that go beyond the story, each with a hint. A topic has the id of
    /// its first experiment, and lasts until the next topic begins.
    fn topics() -> &'static [Phrase] {
        &[]
    }
    /// What is worth comparing and measuring.
    fn study() -> Study {
        Study::default()
    }
    /// What is measured about it over many seeds and the values of a parameter.
    fn sweeps() -> &'static [Sweep] {
        &[]
    }
    /// What is proved about it, and what breaks it.
    fn checks() -> &'static [Check] {
        &[]
    }
    /// Whether its nodes go by how long things take: then every order, out of time, says nothing of
    /// runs.
    fn rests_on_time() -> bool {
        false
    }
    /// Begins one of them.
    fn begin_check(check: &Check) -> Box<dyn Checking> {
        crate::check::begin::<Self>(check)
    }
    /// The pattern under these values.
    fn new(values: &Values) -> Self;
    /// Whether [`Lesson::new`] looks at the seed. Where it does not, many runs that differ in
    /// nothing else take less time. "Yes" is always right.
    fn looks_at_seed() -> bool {
        true
    }
    /// The network; loss and duplication are set from the common parameters.
    fn network(&self) -> Network;
    /// How long to go on after the last act when only [background](Protocol::background) is left.
    fn settle(&self) -> Span {
        Span(0)
    }
    /// Whether a step may take longer than a frame. Then a page has it worked out ahead, slice by
    /// slice: the protocol keeps what it works out [`in_slices`](crate::run::in_slices).
    fn is_slow(&self) -> bool {
        false
    }
    /// Whether `a` and `b` may talk to each other: whether there is a link between them on stage.
    /// What is sent all the same is drawn, too.
    fn linked(&self, _a: NodeId, _b: NodeId) -> bool {
        true
    }
    /// The algorithm beside the run.
    fn algorithm(&self) -> Algorithm {
        Algorithm::default()
    }
    /// Whether the page opens at the first part of the story. Otherwise it opens at the start.
    fn opens_with_story(&self) -> bool {
        false
    }
    /// What happens by default.
    fn script(&self) -> Vec<Cue<Self>>;
    /// The story.
    fn beats(&self) -> Vec<Beat<Self>>;
    /// What a person may ask for.
    fn commands(&self) -> Vec<CommandSpec>;
    /// The node that a form first names for this command, where it is not the one that is asked.
    fn usual_node(&self, _verb: &str) -> Option<NodeId> {
        None
    }
    /// A command from its word and its arguments, which fit its spec.
    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String>;
    /// What a message is for.
    fn look(message: &Self::Message) -> Look;
    /// Whether a message carries no news, as a heartbeat does: it is drawn behind the others.
    fn is_routine(_message: &Self::Message) -> bool {
        false
    }
    /// Whether a story can begin without this node: the stage shows it from the event on in which
    /// it first takes part.
    fn joins_later(&self, _node: NodeId) -> bool {
        false
    }
    /// Its size in bytes, at the stated size per field.
    fn bytes(message: &Self::Message) -> u64;
    /// A sentence for this step, where the general one would not do.
    fn tell(&self, _moment: &Moment<'_, Self>) -> Option<String> {
        None
    }
    /// The name of a message on the page, if it differs from the message's `Display`. That text is
    /// the label in exports and in the model checker's paths, so it should not change.
    fn message_title(&self, _world: &World<Self>, _message: &Self::Message) -> Option<String> {
        None
    }
    /// The sentence for an announcement, if it depends on more than the note.
    fn tell_note(&self, _world: &World<Self>, note: &Self::Note) -> String {
        note.to_string()
    }
    /// Whether a released version handled this step differently, because of a bug that has been
    /// fixed since. A shared digest that differs from here on is reported as one of an earlier
    /// version instead of as another run.
    fn is_corrected(&self, _moment: &Moment<'_, Self>) -> bool {
        false
    }
    /// What this announcement means for an operation that a person asked for: its costs and its
    /// message delays are counted from the one milestone to the other.
    fn milestone(&self, _note: &Self::Note) -> Option<Milestone> {
        None
    }
    /// What this announcement says, as a short word that never changes: `confirmed`.
    fn fact(&self, _note: &Self::Note) -> &'static str {
        ""
    }
    /// A few characters for a flag on the diagram.
    fn flag(&self, _note: &Self::Note) -> Option<String> {
        None
    }
    /// What is meant by the flag of this announcement.
    fn flag_tone(&self, _note: &Self::Note) -> Tone {
        Tone::Plain
    }
    /// A few characters that tell a node's state: a version, a term; and what they mean.
    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone);
    /// What lasts at a node now, such as being in doubt or holding a lease. It may depend on what
    /// the node itself knows and on whether it is up; it is looked at when the node acts.
    fn lasting(&self, _world: &World<Self>, _node: NodeId) -> Vec<Lasting> {
        Vec::new()
    }
    /// The timer of which the stage shows how much is left, if it is armed. It is asked for when
    /// the node acts.
    fn awaits(&self, _world: &World<Self>, _node: NodeId) -> Option<Self::Timer> {
        None
    }
    /// The logical clock that a node carries and counts every step with, if the pattern has one:
    /// events in the order of happened-before are in the order of their clocks.
    fn clock(&self, _world: &World<Self>, _node: NodeId) -> Option<VectorClock> {
        None
    }
    /// Whether time matters to `node`, because it measures durations on its own clock: then the
    /// ticks of that clock are drawn on its lane.
    fn keeps_time(&self, _node: NodeId) -> bool {
        false
    }
    /// What there is to draw over time.
    fn charts(&self) -> Vec<Chart> {
        Vec::new()
    }
    /// The value of a line (by its number) of the chart of this name at true time `now`, when the
    /// cluster is `world` since its last event. A line moves between events because `now` does.
    fn sample(&self, _: &str, _line: usize, _: &World<Self>, _now: Time) -> Option<f64> {
        None
    }
    /// Whether this event may make a line of the chart of this name jump. It is asked to leave
    /// samples out: "yes" is always right.
    fn jumps(&self, _chart: &str, _line: usize, _event: &Event<Self>) -> bool {
        true
    }
    /// The line of the chart of this name on which this event, if it has its effect, is a tick:
    /// of a heartbeat that arrives the line of its sender.
    fn tick(&self, _chart: &str, _event: &Event<Self>) -> Option<usize> {
        None
    }
    /// How that which a line is about is distributed at true time `now`, as [`Lesson::sample`]
    /// sees it.
    fn distribution(
        &self,
        _chart: &str,
        _line: usize,
        _world: &World<Self>,
        _now: Time,
    ) -> Option<Distribution> {
        None
    }
    /// What the tree beside the stage is called, if the pattern has one: "Plan".
    fn tree_name(&self) -> Option<&'static str> {
        None
    }
    /// That tree at true time `now`, when the cluster is `world` since its last event.
    fn tree(&self, _world: &World<Self>, _now: Time) -> Tree {
        Tree::default()
    }
    /// What there is to read of the operator at this place of that tree.
    fn operator(&self, _at: usize, _world: &World<Self>, _now: Time) -> Detail {
        Detail::default()
    }
    /// The metrics that [alternatives](super::tree::Alternative) are compared by.
    fn estimated(&self) -> &'static [&'static str] {
        &[]
    }
    /// A node for the inspector; its badge is filled in from [`Lesson::badge`].
    fn card(&self, world: &World<Self>, node: NodeId) -> Card;
    /// The same without its rows, which the stage does not show; for large casts with long cards.
    fn glance(&self, world: &World<Self>, node: NodeId) -> Card {
        self.card(world, node)
    }
    /// The groups of nodes that the stage outlines now, such as a quorum that is complete.
    fn outlines(&self, _world: &World<Self>) -> Vec<Outline> {
        Vec::new()
    }
    /// Its chapters, if it draws a [scene](Lesson::scene).
    fn storyboard() -> Option<&'static Storyboard> {
        None
    }
    /// Draws one moment. This is called only for a pattern with a [storyboard](Lesson::storyboard).
    /// The layout may depend on the settings and the room, but not on the moment, so nothing jumps.
    /// Without a scene, the nodes are shown as [cards](Lesson::card) on a ring.
    fn scene(&self, _shot: &Shot<'_, Self>, _room: Room) -> Option<Scene> {
        None
    }
    /// Draws the picture on the pattern's card on the home page, within
    /// [`POSTER`](crate::draw::POSTER). `shot` is the last part of the first chapter, and the
    /// picture shows the harm that this chapter ends with.
    fn poster(&self, _shot: &Shot<'_, Self>) -> Vec<Item> {
        Vec::new()
    }
    /// Figures of a finished run.
    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric>;
    /// What theory, worked out without running the protocol, expects of the metrics.
    fn theory(&self) -> Vec<Theory> {
        Vec::new()
    }
}

/// The most events a run may have. Reaching it is told, not hidden.
pub const EVENTS_MAX: u32 = 20_000;
/// The most interventions a link may carry; further ones are complained about.
pub const ACTS_MAX: usize = 1_000;

/// The bounds of a whole run.
pub fn limits(settle: Span) -> Limits {
    limits_within(settle, EVENTS_MAX)
}

/// The bounds of the first `events` events of a run.
pub fn limits_within(settle: Span, events: u32) -> Limits {
    let time = Time(7 * 86_400_000_000);
    Limits { events, messages: 4 * EVENTS_MAX, time, settle }
}

/// A lesson without its types.
pub trait AnyLesson: Sync {
    /// What it says of itself.
    fn about(&self) -> About;
    /// Its parameters.
    fn params(&self) -> Params;
    /// The words for what it names by ids.
    fn phrases(&self) -> Phrases {
        Phrases::default()
    }
    /// Its [exercises](Lesson::exercises).
    fn exercises(&self) -> &'static str {
        ""
    }
    /// Its [statements](Lesson::statements).
    fn statements(&self) -> Statements {
        Statements::default()
    }
    /// Its what-ifs.
    fn presets(&self) -> &'static [Preset];
    /// Its [chapters](Lesson::storyboard).
    fn storyboard(&self) -> Option<&'static Storyboard> {
        None
    }
    /// The what-if of this id.
    fn experiment(&self, id: &str) -> Option<&'static Preset> {
        let phrase = find(id, self.phrases().experiments)?;
        self.presets().iter().find(|preset| preset.title == phrase.title)
    }
    /// [Headings](Lesson::topics) among its what-ifs.
    fn topics(&self) -> &'static [Phrase] {
        &[]
    }
    /// What people call the property of this name, under whatever settings it is judged.
    fn title_of(&self, name: &'static str) -> &'static str {
        find(name, self.phrases().guarantees).map_or(name, |phrase| phrase.title)
    }
    /// What is worth comparing and measuring.
    fn study(&self) -> Study;
    /// The algorithm under these values.
    fn algorithm(&self, _values: &Values) -> Algorithm {
        Algorithm::default()
    }
    /// Its commands under these values.
    fn commands(&self, values: &Values) -> Vec<CommandSpec>;
    /// The [node that a form first names](Lesson::usual_node) under these values.
    fn usual_node(&self, _values: &Values, _verb: &str) -> Option<NodeId> {
        None
    }
    /// What theory expects of the metrics under these values.
    fn theory(&self, values: &Values) -> Vec<Theory>;
    /// What is measured about it over the values of a parameter.
    fn sweeps(&self) -> &'static [Sweep];
    /// What is proved about it, and what breaks it.
    fn checks(&self) -> &'static [Check];
    /// Whether its nodes go by how long things take.
    fn rests_on_time(&self) -> bool {
        true
    }
    /// What people ask for in a check, in words.
    fn asked(&self, check: &Check) -> Vec<String>;
    /// Begins a check.
    fn check(&self, check: &Check) -> Box<dyn Checking>;
    /// Derives the run of `link` (whose pattern is taken to be this one).
    fn run(&self, link: &Link) -> Trace {
        self.run_within(link, EVENTS_MAX)
    }
    /// The figures and verdicts of that run, several times as quick as the run itself.
    fn measure(&self, link: &Link) -> Measured {
        let Trace { metrics, verdicts, end, .. } = self.run(link);
        Measured { metrics, verdicts, end }
    }
    /// The same with one seed after the other, from the first to the last of `seeds`, as long as
    /// `take` wants more.
    fn measure_each(
        &self,
        link: &Link,
        seeds: (u32, u32),
        take: &mut dyn FnMut(u32, Measured) -> bool,
    ) {
        let run = |seed: u32| link.clone().with_param("seed", Some(&seed.to_string()));
        let _ = (seeds.0..=seeds.1).all(|seed| take(seed, self.measure(&run(seed))));
    }
    /// The same run, to be derived bit by bit.
    fn derive(&self, link: &Link) -> Deriving;
    /// The first `events` events of that run, from 1 to [`EVENTS_MAX`]: a part of it is all that a
    /// test can afford of many long runs.
    fn run_within(&self, link: &Link, events: u32) -> Trace;
    /// Compares every step of a run that is replayed with the run as it lived.
    #[cfg(test)]
    fn replays(&self, link: &Link, events: u32) -> Result<(), String>;
}

/// A lesson in a catalog.
pub struct Entry<L> {
    begin_check: fn(&Check) -> Box<dyn Checking>,
    lesson: PhantomData<fn() -> L>,
}

impl<L: Lesson> Entry<L> {
    /// The entry of `L`.
    pub const fn new() -> Entry<L> {
        Entry::proved_by(L::begin_check)
    }

    /// The same whose checks begin so: that may be in a part of the program that comes when
    /// something is to be proved.
    pub const fn proved_by(begin_check: fn(&Check) -> Box<dyn Checking>) -> Entry<L> {
        Entry { begin_check, lesson: PhantomData }
    }
}

impl<L: Lesson> Default for Entry<L> {
    fn default() -> Self {
        Entry::new()
    }
}

impl<L: Lesson> AnyLesson for Entry<L> {
    fn about(&self) -> About {
        L::about()
    }

    fn params(&self) -> Params {
        L::params()
    }

    fn phrases(&self) -> Phrases {
        L::phrases()
    }

    fn exercises(&self) -> &'static str {
        L::exercises()
    }

    fn statements(&self) -> Statements {
        L::statements()
    }

    fn presets(&self) -> &'static [Preset] {
        L::presets()
    }

    fn storyboard(&self) -> Option<&'static Storyboard> {
        L::storyboard()
    }

    fn topics(&self) -> &'static [Phrase] {
        L::topics()
    }

    fn study(&self) -> Study {
        L::study()
    }

    fn algorithm(&self, values: &Values) -> Algorithm {
        L::new(values).algorithm()
    }

    fn commands(&self, values: &Values) -> Vec<CommandSpec> {
        L::new(values).commands()
    }

    fn usual_node(&self, values: &Values, verb: &str) -> Option<NodeId> {
        L::new(values).usual_node(verb)
    }

    fn theory(&self, values: &Values) -> Vec<Theory> {
        L::new(values).theory()
    }

    fn sweeps(&self) -> &'static [Sweep] {
        L::sweeps()
    }

    fn checks(&self) -> &'static [Check] {
        L::checks()
    }

    fn rests_on_time(&self) -> bool {
        L::rests_on_time()
    }

    fn asked(&self, check: &Check) -> Vec<String> {
        crate::check::asked::<L>(check)
    }

    fn check(&self, check: &Check) -> Box<dyn Checking> {
        (self.begin_check)(check)
    }

    fn derive(&self, link: &Link) -> Deriving {
        crate::run::recorder::derive::<L>(link, EVENTS_MAX)
    }

    fn measure(&self, link: &Link) -> Measured {
        crate::run::recorder::measure::<L>(link)
    }

    fn measure_each(
        &self,
        link: &Link,
        seeds: (u32, u32),
        take: &mut dyn FnMut(u32, Measured) -> bool,
    ) {
        crate::run::recorder::measure_each::<L>(link, seeds.0..=seeds.1, take);
    }

    fn run_within(&self, link: &Link, events: u32) -> Trace {
        crate::run::recorder::record_within::<L>(link, events)
    }

    #[cfg(test)]
    fn replays(&self, link: &Link, events: u32) -> Result<(), String> {
        crate::run::replay_tests::replays::<L>(link, events)
    }
}
