//! A pattern outside the lab's crates, which uses only the paths of the crate `patternscope`.
//!
//! ```text
//! A ── TOKEN 1 ──▶ B ── TOKEN 2 ──▶ C ── TOKEN 3 ──▶ A …      whoever has the token works
//! ```
//!
//! It implements the optional methods of `Lesson` that few built-in patterns use, and the modules
//! test what each of them gives it: charts, trees, log strips, sweeps and a large cluster.

mod charts;
mod crowd;
mod gets;
mod strips;
mod sweeps;
mod trees;

use patternscope::lesson::{
    About, Arg, Beat, Card, Chart, ChartSeries, ChartThreshold, CommandSpec, Cue, Distribution,
    Experiment, Group, Lesson, MessageRole, Metric, Moment, NodeState, OperatorDetail, Param,
    Params, Row, Run, ShadedState, Sweep, TheoreticalMean, Tone, Tree, Value, Values, choice,
};
use patternscope::sim::protocol::{always_promised, no_check_limit};
use patternscope::sim::{
    Context, Delay, Event, GuaranteeCheck, GuaranteeScope, Input, Intervention, LocalTime, Network,
    NodeId, Protocol, Role, Span, Time, When, World,
};
use std::fmt;

choice! {
    /// A rule left out on purpose: the word of a parameter and what it means.
    enum Mistake {
        None = "none", "every rule is kept";
        Copy = "copy", "keeps the token when it passes it on";
    }
}

/// The pattern with its parameters: `nodes` in a ring, the token goes round `rounds` times, and is
/// kept for `work`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Ring {
    nodes: u16,
    rounds: u32,
    work: Span,
    copies_token: bool,
}

/// What a node knows. Whatever is worth showing or judging must be in here.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Node {
    holds: Option<u32>,
    /// When it last got the token, by its own clock; and how long it had waited each time.
    since: LocalTime,
    waits: Vec<Span>,
    worked: u32,
    /// Every token it had: durable up to the last one that it passed on.
    log: Vec<u32>,
}

/// The one message, and the text that stage, diagram and golden files show of it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Token(u32);

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "TOKEN {}", self.0)
    }
}

/// A timer is its name; a command and a note are what they display.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Word {
    Done,
    Begin,
    Works,
}

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Word::Done => "the work is done",
            Word::Begin => "begin",
            Word::Works => "It has the token and works.",
        })
    }
}

impl Protocol for Ring {
    type Node = Node;
    type Message = Token;
    type Timer = Word;
    type Command = Word;
    type Note = Word;
    type History = ();

    fn cast(&self) -> Vec<Role> {
        let role = |id: u16| {
            let code = match id {
                0..26 => char::from(b'A' + id as u8).to_string(),
                _ => format!("S{id}"),
            };
            Role { name: format!("Station {code}"), code, kind: "station" }
        };
        (0..self.nodes).map(role).collect()
    }

    /// What is copied from `before` survives a crash: here what was worked, and not the token.
    fn boot(&self, _: NodeId, before: Option<&Node>) -> Node {
        let Some(before) = before else { return Node::default() };
        let mut log = before.log.clone();
        log.truncate(log.len() - usize::from(before.holds.is_some()));
        Node { worked: before.worked, log, ..Node::default() }
    }

    fn step(&self, node: &mut Node, input: Input<Ring>, io: &mut Context<'_, Ring>) {
        match input {
            Input::Command(_) => self.work(node, 1, io),
            Input::Message { message: Token(number), .. } => self.work(node, number, io),
            Input::Timer(_) => self.pass_on(node, io),
            Input::Boot | Input::Fsynced(_) => {}
        }
    }

    fn guarantee_checks(&self) -> Vec<GuaranteeCheck<Ring>> {
        vec![GuaranteeCheck {
            name: "At most one station holds the token",
            about: "Mutual exclusion, as long as the network does not double messages.",
            when: When::Always,
            scope: GuaranteeScope::World,
            check_promised: always_promised,
            holds: |_, world: &World<Ring>| match world
                .nodes()
                .filter(|(_, node)| node.holds.is_some())
                .count()
            {
                0 | 1 => Ok(()),
                many => Err(format!("{many} stations hold it")),
            },
            check_limit: no_check_limit,
        }]
    }
}

impl Ring {
    fn work(&self, node: &mut Node, number: u32, io: &mut Context<'_, Ring>) {
        node.waits.push(io.now().since(node.since));
        node.since = io.now();
        node.holds = Some(number);
        node.log.push(number);
        node.worked += 1;
        io.note(Word::Works);
        io.arm(Word::Done, self.work);
    }

    fn pass_on(&self, node: &mut Node, io: &mut Context<'_, Ring>) {
        let Some(number) = node.holds else { return };
        if !self.copies_token {
            node.holds = None;
        }
        if number < self.rounds * u32::from(self.nodes) {
            io.send(NodeId((io.me().0 + 1) % self.nodes), Token(number + 1));
        }
    }
}

impl Lesson for Ring {
    fn about() -> About {
        About {
            name: "token-ring",
            title: "Token ring",
            scenario: "One pen for all",
            idea: "Whoever holds the token may work.",
            omitted: "What to do when the token is lost.",
            trade_offs: &[],
            sources: &[],
        }
    }

    fn params() -> Params {
        let number = |name, label| Param::number(name, label, 0, "");
        Params::new(vec![
            number("nodes", "Stations").range(|_| (2, 200)).default(|_| Value::Number(3)),
            number("rounds", "Rounds").range(|_| (1, 50)).default(|_| Value::Number(2)),
            Param::span("work", "Work")
                .range(|_| (500, 9_000))
                .default(|_| Value::Span(Span::ms(2))),
            Param::choice::<Mistake>("mistake", "Mistake").group(Group::Mistake),
        ])
    }

    fn experiments() -> &'static [Experiment] {
        const WATCH: &str = "Two stations work at once.";
        const ALL: &[Experiment] =
            &[Experiment::mistake("copy", "The token is copied", WATCH, "mistake=copy")];
        ALL
    }

    /// What is measured over the values of a parameter.
    fn sweeps() -> &'static [Sweep] {
        sweeps::ALL
    }

    fn new(values: &Values) -> Ring {
        Ring {
            nodes: values.count("nodes") as u16,
            rounds: values.count("rounds"),
            work: values.span("work"),
            copies_token: values.choice::<Mistake>("mistake") == Mistake::Copy,
        }
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Uniform(Span::ms(3), Span::ms(7)))
    }

    fn script(&self) -> Vec<Cue<Ring>> {
        vec![Cue::at(sweeps::BEGIN, Intervention::Command(NodeId(0), Word::Begin))]
    }

    fn beats(&self) -> Vec<Beat<Ring>> {
        vec![Beat {
            title: "The token moves",
            when: |moment: &Moment<'_, Ring>| {
                moment.delivered_message().map(|(.., token)| token.to_string())
            },
            text_if_absent: "The token never moved.",
        }]
    }

    fn commands(&self) -> Vec<CommandSpec> {
        vec![CommandSpec { verb: "begin", label: "Begin", to: "station", args: &[] }]
    }

    fn command(&self, _verb: &str, _args: &[Arg]) -> Result<Word, String> {
        Ok(Word::Begin)
    }

    fn role(_: &Token) -> MessageRole {
        MessageRole::Request
    }

    fn bytes(_: &Token) -> u64 {
        4
    }

    /// What lasts is drawn as a bar under the lane.
    fn node_states(&self, world: &World<Ring>, node: NodeId) -> Vec<NodeState> {
        let words = world.node(node).holds.map(|number| format!("token {number}"));
        words.map(|words| NodeState::new(words, Tone::Active)).into_iter().collect()
    }

    /// What has a value at every moment is drawn over time, under the diagram.
    fn charts(&self) -> Vec<Chart> {
        let work = ChartThreshold {
            label: "work",
            value: self.work.as_ms(),
            param: Some("work"),
            tone: Tone::Active,
        };
        let line = |id: u16| {
            let (name, node) = (self.cast()[usize::from(id)].name.clone(), NodeId(id));
            let state_label = format!("token {}", id + 1);
            ChartSeries {
                name,
                node: Some(node),
                shaded_states: vec![ShadedState { node, state_label }],
            }
        };
        vec![Chart {
            name: "waited",
            title: "Since a station last got the token",
            unit: "ms",
            series: (0..self.nodes).map(line).collect(),
            thresholds: vec![work],
            ..Chart::default()
        }]
    }

    fn sample(&self, _: &str, line: usize, world: &World<Ring>, now: Time) -> Option<f64> {
        let seat = world.slot(NodeId(line as u16));
        let worked = seat.node.worked > 0;
        worked.then(|| seat.clock.local(now).since(seat.node.since).as_ms())
    }

    fn tick(&self, _: &str, event: &Event<Ring>) -> Option<usize> {
        match event {
            Event::Deliver { to, .. } => Some(to.index()),
            _ => None,
        }
    }

    fn distribution(
        &self,
        _: &str,
        line: usize,
        world: &World<Ring>,
        now: Time,
    ) -> Option<Distribution> {
        Some(charts::waits(self, line, world, now))
    }

    fn tree_name(&self) -> Option<&'static str> {
        Some("Work")
    }

    fn tree(&self, world: &World<Ring>, _: Time) -> Tree {
        trees::tree(self, world)
    }

    fn operator(&self, at: usize, world: &World<Ring>, _: Time) -> OperatorDetail {
        trees::operator(at, world)
    }

    fn estimated(&self) -> &'static [&'static str] {
        &["worked"]
    }

    fn badge(&self, world: &World<Ring>, node: NodeId) -> (String, Tone) {
        let worked = world.node(node).worked;
        (worked.to_string(), Tone::Plain)
    }

    fn card(&self, world: &World<Ring>, node: NodeId) -> Card {
        let Node { holds, worked, .. } = world.node(node);
        let token = Row::volatile("token", holds.map_or("–".to_string(), |n| n.to_string()));
        let (cells, marks) = (self.log(world, node), self.marks(world, node));
        let log = Row::durable("log", format!("{} tokens", cells.len()));
        let log = log.cells(cells.clone()).marks(marks.clone());
        let rows = vec![token, Row::durable("worked", worked), log];
        Card { rows, cells, marks, ..Card::default() }
    }

    /// What the stage shows how much is left of.
    fn awaits(&self, world: &World<Ring>, node: NodeId) -> Option<Word> {
        world.node(node).holds.map(|_| Word::Done)
    }

    fn metrics(&self, run: &Run<'_, Ring>) -> Vec<Metric> {
        sweeps::metrics(run)
    }

    /// What is expected of the metrics is drawn beside what many runs measure.
    fn theory(&self) -> Vec<TheoreticalMean> {
        sweeps::theory(self)
    }
}
