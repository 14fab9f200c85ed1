//! The [`Play`] trait, with which a pattern declares its part of free play, and the defaults for a
//! pattern that declares nothing.

use super::buttons::{ActionStyle, Button, ClickEffect};
use super::journal::{Journal, TryThisTask};
use super::scoreboard::ScoreSpec;
use crate::draw::{Point, Room};
use crate::lesson::story::Moment;
use crate::lesson::{Arg, ArgKind, CommandSpec, Lesson, Shot};
use crate::link::intervention::AnyIntervention;
use crate::run::trace::NodeInfo;
use rand_pcg::Pcg32;
use sim::fault::Intervention;
use sim::random::{Random, StreamPurpose, uniform_below};
use sim::time::{NodeId, Span, Time};
use sim::world::World;

/// The constants of a pattern's free play. "Seconds" are seconds on the screen.
#[derive(Copy, Clone, Debug)]
pub struct Setup {
    /// The query of the opening link. It switches the pattern on and the story's script off.
    pub opening_query: &'static str,
    /// The time at which free play opens. Earlier events set the scene.
    pub opens_at: Time,
    /// The screen is this many times slower than simulated time, in tenths: 300 is 30×.
    pub slowdown_tenths: u64,
    /// The title of the feed's first entry, such as "The cluster is running."
    pub greeting: &'static str,
    /// The seconds between two calls of [`Play::traffic`], and a sentence about that traffic, in
    /// which `{}` stands for that interval on the run's clock. `None` hides the switch.
    pub traffic_interval_and_text: Option<(u64, &'static str)>,
    /// The tasks of **Try this**.
    pub tasks: &'static [TryThisTask],
    /// The scoreboard's figures.
    pub scores: &'static [ScoreSpec],
    /// The label of the bars that show the latest requests, or "" for no bars.
    pub request_bars_label: &'static str,
}

impl Setup {
    /// Returns the simulated time that passes in `ms` milliseconds on the screen.
    pub const fn span_of_screen_ms(&self, ms: u64) -> Span {
        Span(ms * 10_000 / self.slowdown_tenths)
    }
}

/// The name of a kind of fault, in the singular and the plural.
pub type FaultName = (&'static str, &'static str);

/// A pattern's part of free play. The value is the state of its observer, which sees every step.
pub trait Play<L: Lesson>: Clone + Default + 'static {
    /// The pattern's constants.
    const SETUP: Setup;

    /// The verbs of the pattern's commands that are faults, each with its name.
    const FAULTS: &'static [(&'static str, FaultName)] = &[];

    /// The sentence about [version 1 of Traffic](Play::first_traffic), if the pattern has two.
    const FIRST_TRAFFIC: Option<&'static str> = None;

    /// Returns the constants for these settings. Only the texts, the tasks and the figures may
    /// differ from [`SETUP`](Play::SETUP).
    fn setup(_lesson: &L) -> Setup {
        Self::SETUP
    }

    /// Returns the action bar, without **Repair everything**.
    fn buttons(lesson: &L, shot: &Shot<'_, L>) -> Vec<Button>;

    /// Returns the effect of a click on the scene's top-level item `key`. With `None`, a node or a
    /// part of one opens its menu.
    fn click_effect(_lesson: &L, _shot: &Shot<'_, L>, _key: &str) -> Option<ClickEffect> {
        None
    }

    /// Returns further lines for the menu of `node`. A part of a node is no tab stop, so this is
    /// how the keyboard reaches its effect.
    fn node_menu_items(_lesson: &L, _shot: &Shot<'_, L>, _node: NodeId) -> Vec<ClickEffect> {
        Vec::new()
    }

    /// Returns the value of `setting` when its [mark](ClickEffect::DragSetting) is dragged to the
    /// point `to`.
    fn dragged_value(_lesson: &L, _setting: &str, _room: Room, _to: Point) -> Option<String> {
        None
    }

    /// Returns the node that has `role`, such as "leader".
    fn node_with_role(_lesson: &L, _world: &World<L>, _role: &str) -> Option<NodeId> {
        None
    }

    /// Returns the command that `intervention` gives in `world`, if a client adds what it remembers
    /// to the arguments in the link. `intervention` still has its roles.
    fn client_command(
        _lesson: &L,
        _world: &World<L>,
        _intervention: &AnyIntervention,
    ) -> Option<L::Command> {
        None
    }

    /// Returns the commands that undo the pattern's own faults. **Repair everything** adds them to
    /// restarting, resuming and healing.
    fn repair_commands(_lesson: &L, _world: &World<L>) -> Vec<AnyIntervention> {
        Vec::new()
    }

    /// Returns a sentence for each of the pattern's own faults that **Repair everything** leaves.
    fn lasting_faults(_lesson: &L, _world: &World<L>) -> Vec<String> {
        Vec::new()
    }

    /// Returns the look of a command in the feed.
    fn command_style(_command: &L::Command) -> ActionStyle {
        ActionStyle::Request
    }

    /// Returns the feed's title for an intervention that is about to happen in `world`, without
    /// its subject: "sent a reading of 71 °C". `None` selects a general title.
    fn feed_title(
        _lesson: &L,
        _world: &World<L>,
        _intervention: &Intervention<L>,
    ) -> Option<String> {
        None
    }

    /// Returns the requests that Traffic makes now.
    fn traffic(
        &mut self,
        _lesson: &L,
        _world: &World<L>,
        _dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        Vec::new()
    }

    /// Returns the requests of version 1 of Traffic, which stored links start with `traffic.on`.
    /// If [`traffic`](Play::traffic) has changed since, the switch writes
    /// `traffic.on.2`.
    fn first_traffic(
        &mut self,
        lesson: &L,
        world: &World<L>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        self.traffic(lesson, world, dice)
    }

    /// Returns the next episode of Chaos: interventions with their delays from now.
    fn chaos_episode(
        _lesson: &L,
        world: &World<L>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let nodes: Vec<NodeId> = world.nodes().map(|(id, _)| id).collect();
        let is_crash = dice.one_in(2);
        let fault = |node: &NodeId| {
            if is_crash {
                AnyIntervention::crash(*node)
            } else {
                AnyIntervention::partition([*node])
            }
        };
        let fault = dice.pick(&nodes).map(fault);
        fault.map_or_else(Vec::new, |fault| fault_and_repair(&Self::SETUP, fault, dice))
    }

    /// Records the outcomes, figures and completed tasks of a step.
    fn observe(&mut self, moment: &Moment<'_, L>, journal: &mut Journal);
}

/// Returns the usual episode of Chaos: `fault` now, and its repair 8 to 12 seconds later.
pub fn fault_and_repair(
    setup: &Setup,
    fault: AnyIntervention,
    dice: &mut Dice,
) -> Vec<(Span, AnyIntervention)> {
    let repair = fault.inverse();
    vec![(Span(0), fault), (setup.span_of_screen_ms(dice.between(8_000, 12_000)), repair)]
}

/// Seeded random choices for Traffic and Chaos.
pub struct Dice(Pcg32);

impl Dice {
    /// Returns the dice for turn `turn` of generator `generator`. They depend on nothing else, so
    /// the learner's actions do not shift them.
    pub fn new(seed: u64, generator: u64, turn: u64) -> Dice {
        Dice(Random::stream(seed, StreamPurpose::Test, [u64::MAX, generator, turn]))
    }

    /// Returns a number from `least` to `most`, both included.
    pub fn between(&mut self, least: u64, most: u64) -> u64 {
        least + uniform_below(&mut self.0, most - least + 1)
    }

    /// Returns true once in `times`, on average.
    pub fn one_in(&mut self, times: u64) -> bool {
        uniform_below(&mut self.0, times) == 0
    }

    /// Returns one of `all`, or `None` if there is none.
    pub fn pick<'a, T>(&mut self, all: &'a [T]) -> Option<&'a T> {
        all.get(uniform_below(&mut self.0, all.len().max(1) as u64) as usize)
    }
}

/// The free play of a pattern that declares none: a clock, its commands, and faults.
#[derive(Clone, Default)]
pub struct DefaultPlay;

impl DefaultPlay {
    pub(crate) const CONSTANTS: Setup = Setup {
        opening_query: "skip=all",
        opens_at: Time(0),
        slowdown_tenths: 500,
        greeting: "The nodes are running.",
        traffic_interval_and_text: None,
        tasks: &[],
        scores: &[],
        request_bars_label: "",
    };
}

impl<L: Lesson> Play<L> for DefaultPlay {
    const SETUP: Setup = DefaultPlay::CONSTANTS;

    fn buttons(lesson: &L, shot: &Shot<'_, L>) -> Vec<Button> {
        let running = shot.world.nodes().filter(|(id, _)| shot.world.is_up(*id));
        let running: Vec<_> = running.map(|(id, _)| (id, &shot.trace.cast[id.index()])).collect();
        let request = |spec: &CommandSpec| {
            let button = Button::new(spec.verb, spec.label, ActionStyle::Request);
            match default_command(spec, &running) {
                Some((intervention, to)) => button.with_action(intervention, &to.name),
                None => button.unavailable("no node is running"),
            }
        };
        let crash = Button::new("crash", "Crash a node", ActionStyle::Crash);
        let crash = match running.last() {
            Some((id, info)) => crash.with_action(AnyIntervention::crash(*id), &info.name),
            None => crash.unavailable("no node is running"),
        };
        lesson.commands().iter().take(3).map(request).chain([crash]).collect()
    }

    fn observe(&mut self, _: &Moment<'_, L>, _: &mut Journal) {}
}

/// Returns a command with its default arguments, and the first running node that accepts it.
fn default_command<'a>(
    spec: &CommandSpec,
    running: &[(NodeId, &'a NodeInfo)],
) -> Option<(AnyIntervention, &'a NodeInfo)> {
    let (id, to) = running.iter().find(|(_, info)| info.kind == spec.to)?;
    let mut args = Vec::new();
    for arg in spec.args {
        args.push(match arg.kind {
            ArgKind::Word(words) => Arg::Word(words.first()?.to_string()),
            ArgKind::Number(_, _, usual) => Arg::Number(usual),
            ArgKind::Node(kind) => Arg::Node(running.iter().rfind(|(_, it)| it.kind == kind)?.0),
            ArgKind::CardRowName(_, sample) => Arg::Word(sample.to_string()),
        });
    }
    Some((AnyIntervention::command(*id, spec.verb, args), to))
}
