//! Free play of federated queries: the action bar, the clicks, Traffic and Chaos. The submodules
//! write the feed: `requests` follows queries and sales, and `sources` follows faults, repairs and
//! price changes. `goals` declares the figures and the tasks.

mod goals;
mod requests;
mod sources;

use crate::engine::cast::{ENGINE, MANAGER, Node};
use crate::engine::manager::Manager;
use crate::engine::message::Command;
use crate::scene::tree::operator_of_step;
use crate::{Federation, text};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Journal, Play, Setup, Target,
    fault_and_repair,
};
use lesson::{Arg, Moment, Shot, Switch};
use sim::{Fault, Intervention, NodeId, Span, Status, Time, World};

type Cluster = World<Federation>;
type Now<'m> = Moment<'m, Federation>;

/// The speed of a slowed node, in percent.
const SLOW: i64 = 10;
/// Traffic sends a query once the manager has been idle for this many turns of 100 ms. At this
/// pace, the limit on the number of queries lasts for about an hour.
const IDLE_TURNS: u8 = 4;

/// The observer of a live run.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    requests: requests::Requests,
    sources: sources::Sources,
    /// Number of turns that Traffic skips before its next query.
    pause: u8,
}

impl Play<Federation> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "skip=all&delay=100ms&work=50ms&timeout=600ms",
        opens_at: Time(0),
        slowdown_tenths: 100,
        greeting: "The market is open.",
        traffic_interval_and_text: Some((
            1,
            "The manager now repeats the query within 400\u{a0}ms of each result.",
        )),
        tasks: goals::TASKS,
        scores: goals::SCORES,
        request_bars_label: "Wait for each result",
    };

    const FAULTS: &'static [(&'static str, lesson::live::FaultName)] =
        &[("slow", ("slow source", "slow sources")), ("speed", ("slow source", "slow sources"))];

    fn setup(lesson: &Federation) -> Setup {
        Setup { tasks: goals::tasks(lesson), scores: goals::scores(lesson), ..Self::SETUP }
    }

    fn buttons(lesson: &Federation, shot: &Shot<'_, Federation>) -> Vec<Button> {
        let (world, feed) = (shot.world, target_feed(lesson));
        let ask = Button::new("ask", "Send the query", ActionStyle::Read);
        let ask = if is_down(world, MANAGER) {
            ask.unavailable("the laptop is down")
        } else if has_reached_limit(lesson, world) {
            ask.unavailable("limit reached")
        } else {
            ask.with_action(query(), "from the manager")
        };
        let fall = Button::new("drop-prices", "Drop prices by 10%", ActionStyle::Request);
        let fall = if is_down(world, lesson.replica(feed, 0)) {
            fall.unavailable("primary is down")
        } else {
            let action = move_prices(lesson.replica(feed, 0), -10);
            fall.with_action(action, format!("on {}", lesson.source_name(feed)))
        };
        let lag = if lesson.replicas > 1 { stall(lesson, world) } else { slow(lesson, world) };
        let crash = Button::new("crash", "Crash a feed", ActionStyle::Crash);
        let crash = match running_nodes(lesson, world).next() {
            Some(node) => {
                crash.with_action(AnyIntervention::crash(Target::role("feed")), label(lesson, node))
            }
            None => crash.unavailable(format!("{} is down", lesson.source_name(feed))),
        };
        vec![ask, fall, lag, crash]
    }

    fn click_effect(
        lesson: &Federation,
        shot: &Shot<'_, Federation>,
        key: &str,
    ) -> Option<ClickEffect> {
        let feed = target_feed(lesson);
        match key {
            "total" if lesson.is_sellable() => Some(ClickEffect::Intervention(
                format!("Sell the largest holding on {}", lesson.source_name(feed)),
                AnyIntervention::command(MANAGER, "sell", [Arg::Node(lesson.replica(feed, 0))]),
            )),
            "manager" | "bubble" | "screen" | "total" => {
                Some(ClickEffect::Intervention(text::ASK.to_string(), query()))
            }
            // A click on a stopped engine starts it again.
            _ if !shot.world.is_up(ENGINE) => None,
            _ => show_rows(lesson, key.strip_prefix("/engine/")?.strip_suffix('/')?),
        }
    }

    fn node_menu_items(
        lesson: &Federation,
        _: &Shot<'_, Federation>,
        node: NodeId,
    ) -> Vec<ClickEffect> {
        Vec::from_iter(show_rows(lesson, "sum").filter(|_| node == ENGINE))
    }

    fn command_style(command: &Command) -> ActionStyle {
        match command {
            Command::Speed(100) => ActionStyle::Repair,
            Command::Speed(_) => ActionStyle::Pause,
            Command::Ask | Command::Sell(_) | Command::Tick(_) => ActionStyle::Request,
        }
    }

    fn node_with_role(lesson: &Federation, world: &Cluster, role: &str) -> Option<NodeId> {
        running_nodes(lesson, world).next().filter(|_| role == "feed")
    }

    fn repair_commands(lesson: &Federation, world: &Cluster) -> Vec<AnyIntervention> {
        let slow = world.nodes().filter(|(node, _)| is_slow(world, *node));
        slow.map(|(node, _)| set_speed(lesson, node, 100)).collect()
    }

    fn feed_title(
        lesson: &Federation,
        _: &Cluster,
        intervention: &Intervention<Federation>,
    ) -> Option<String> {
        let name = |node: &NodeId| name(lesson, *node);
        let source = |node: &NodeId| lesson.source_name(lesson.source_of(*node));
        Some(match intervention {
            Intervention::Command(node, command) => match command {
                Command::Ask => "sent the query".to_string(),
                Command::Sell(at) => format!("placed a sell order on {}", source(at)),
                Command::Tick(0) => format!("updated the prices on {}", source(node)),
                Command::Tick(by @ 1..) => format!("raised prices on {} by {by}%", source(node)),
                Command::Tick(by) => format!("dropped prices on {} by {}%", source(node), -by),
                Command::Speed(100) => format!("set {} to full speed", name(node)),
                Command::Speed(to) => format!("slowed {} to {to}% of its speed", name(node)),
            },
            Intervention::Fault(Fault::Crash(node)) => format!("crashed {}", name(node)),
            Intervention::Fault(Fault::Pause(node)) => format!("paused {}", name(node)),
            Intervention::Fault(Fault::Restart(node)) => format!("restarted {}", name(node)),
            Intervention::Fault(Fault::Resume(node)) => format!("resumed {}", name(node)),
            Intervention::Fault(Fault::Cut(pairs)) => {
                format!("stopped the updates to {}", name(&stalled_replica(lesson, pairs)?))
            }
            _ => return None,
        })
    }

    fn traffic(
        &mut self,
        lesson: &Federation,
        world: &Cluster,
        _: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let is_idle = manager(world).is_some_and(|it| it.open.is_empty()) && world.is_up(MANAGER);
        if !is_idle || self.requests.has_reported_limit && has_reached_limit(lesson, world) {
            return Vec::new();
        }
        if self.pause > 0 {
            self.pause -= 1;
            return Vec::new();
        }
        self.pause = IDLE_TURNS - 1;
        vec![query()]
    }

    fn chaos_episode(
        lesson: &Federation,
        _: &Cluster,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let feed = target_feed(lesson);
        let source = dice.pick(&lesson.split.queried).copied().unwrap_or(feed);
        // The engine asks the replicas first, so a fault of the primary would rarely show.
        let last = u64::from(lesson.replicas - 1);
        let node = lesson.replica(source, dice.between(last.min(1), last) as u16);
        match dice.between(1, 3) {
            1 => fault_and_repair(&Self::SETUP, AnyIntervention::crash(node), dice),
            2 => {
                let lasts = Self::SETUP.span_of_screen_ms(dice.between(8_000, 12_000));
                let [slow, restore] = [SLOW, 100].map(|it| set_speed(lesson, node, it));
                vec![(Span(0), slow), (lasts, restore)]
            }
            _ => {
                let primary = lesson.replica(*dice.pick(&lesson.feeds()).unwrap_or(&feed), 0);
                let sign = if dice.one_in(2) { -1 } else { 1 };
                vec![(Span(0), move_prices(primary, sign * dice.between(3, 10) as i64))]
            }
        }
    }

    fn observe(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        if moment.step.index == 0 {
            let count = moment.protocol.sources;
            let text = format!("The manager's data is spread over {count} separate sources.");
            journal.add_sentence(Journal::GREETING, &text);
            let lesson = moment.protocol;
            let feed = lesson.source_name(lesson.json_feed().unwrap_or_default());
            journal
                .add_sentence(Journal::GREETING, &text::formats::greeting(lesson.formats, &feed));
        }
        let result = self.requests.observe(moment, journal);
        self.sources.observe(moment, result.as_ref(), journal);
    }
}

/// Returns the button that cuts a replica off from its primary, so that its data ages.
fn stall(lesson: &Federation, world: &Cluster) -> Button {
    let (button, feed) =
        (Button::new("stall", "Stall a replica", ActionStyle::NetworkFault), target_feed(lesson));
    let primary = lesson.replica(feed, 0);
    match running_nodes(lesson, world)
        .find(|it| *it != primary && world.is_link_intact(primary, *it))
    {
        Some(node) => button
            .with_action(AnyIntervention::cut_connections([primary], [node]), label(lesson, node)),
        None => button.unavailable("none left to stall"),
    }
}

fn slow(lesson: &Federation, world: &Cluster) -> Button {
    let button = Button::new("slow", "Slow a feed", ActionStyle::Pause);
    match running_nodes(lesson, world).find(|node| !is_slow(world, *node)) {
        Some(node) => button.with_action(set_speed(lesson, node, SLOW), label(lesson, node)),
        None => button.unavailable("slow or down"),
    }
}

/// Returns the replica, if the cut `pairs` only keeps a primary's updates from one.
fn stalled_replica(lesson: &Federation, pairs: &[(NodeId, NodeId)]) -> Option<NodeId> {
    let [(from, to)] = *pairs else { return None };
    (from > ENGINE && to > from && from == lesson.replica(lesson.source_of(to), 0)).then_some(to)
}

fn has_copy(lesson: &Federation) -> bool {
    lesson.centralised == Switch::On
}

/// Whether any node of `source` is running.
fn is_served(lesson: &Federation, world: &Cluster, source: u8) -> bool {
    (0..lesson.replicas).any(|it| world.is_up(lesson.replica(source, it)))
}

/// Returns the feed that the controls act on: the first one that the query reads, or else Feed A.
fn target_feed(lesson: &Federation) -> u8 {
    let feeds = lesson.feeds();
    let queried = feeds.iter().find(|feed| lesson.split.queried.contains(feed));
    queried.or(feeds.first()).copied().unwrap_or(1)
}

/// Returns the target feed's nodes that are not down. As in the engine, the primary comes last.
fn running_nodes(lesson: &Federation, world: &Cluster) -> impl Iterator<Item = NodeId> {
    let feed = target_feed(lesson);
    let nodes = (1..lesson.replicas).chain([0]).map(move |replica| lesson.replica(feed, replica));
    nodes.filter(move |node| !is_down(world, *node))
}

fn manager(world: &Cluster) -> Option<&Manager> {
    match world.node(MANAGER) {
        Node::Manager(manager) => Some(manager),
        Node::Engine(_) | Node::Source(_) => None,
    }
}

fn has_reached_limit(lesson: &Federation, world: &Cluster) -> bool {
    manager(world).is_some_and(|it| it.queries_sent >= lesson.queries_max())
}

fn is_down(world: &Cluster, node: NodeId) -> bool {
    world.slot(node).status == Status::Down
}

fn is_slow(world: &Cluster, node: NodeId) -> bool {
    world.node(node).source().is_some_and(|it| (1..100).contains(&it.speed))
}

fn query() -> AnyIntervention {
    AnyIntervention::command(MANAGER, "ask", [])
}

fn move_prices(primary: NodeId, percent: i64) -> AnyIntervention {
    AnyIntervention::command(primary, "tick", [Arg::Number(percent)])
}

fn set_speed(lesson: &Federation, node: NodeId, percent: i64) -> AnyIntervention {
    let verb = if lesson.feed_of(node).is_some() { "slow" } else { "speed" };
    AnyIntervention::command(node, verb, [Arg::Number(percent)])
}

/// Returns the name of a source's node for a button.
fn label(lesson: &Federation, node: NodeId) -> String {
    let is_primary = lesson.replicas > 1 && lesson.replica_of(node) == 0;
    format!("{}{}", lesson.node_name(node), if is_primary { " primary" } else { "" })
}

/// Returns the name of any node, worded for use in a sentence.
fn name(lesson: &Federation, node: NodeId) -> String {
    match node {
        MANAGER => "the manager's laptop".to_string(),
        ENGINE => format!("the {}", text::engine(lesson.centralised).to_ascii_lowercase()),
        _ if lesson.replicas == 1 => lesson.node_name(node),
        _ => lesson.node_in_sentence(node),
    }
}

/// Returns the effect that shows the rows of a step of the plan in the engine.
fn show_rows(lesson: &Federation, step: &str) -> Option<ClickEffect> {
    let operator = operator_of_step(lesson, step)?;
    Some(ClickEffect::ShowOperatorRows("Show the rows".to_string(), ENGINE, operator))
}
