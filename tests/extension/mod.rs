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
    About, Arg, Beat, Card, Charts, Checks, CommandSpec, Cue, Diagram, Experiment, Group, Lesson,
    MessageKind, Metric, Moment, NodeState, Param, Params, QueryPlan, Row, Run, SimOptions, Stage,
    Tables, Tone, Value, Values, choice, request,
};
use patternscope::sim::protocol::{always_promised, no_check_limit};
use patternscope::sim::{
    Context, Delay, GuaranteeCheck, GuaranteeScope, Input, Intervention, LocalTime, Network,
    NodeId, Protocol, Role, Span, When, World,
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

const EXPERIMENTS: &[Experiment] = &[Experiment::mistake(
    "copy",
    "The token is copied",
    "Two stations work at once.",
    "mistake=copy",
)];

impl Lesson for Ring {
    const TABLES: Tables = Tables::DEFAULT.experiments(EXPERIMENTS).sweeps(sweeps::ALL);
    const STAGE: Stage<Ring> = Stage {
        countdown: |world, node| world.node(node).holds.map(|_| Word::Done),
        ..Stage::DEFAULT
    };
    const DIAGRAM: Diagram<Ring> = Diagram { node_states, ..Diagram::DEFAULT };
    const CHARTS: Charts<Ring> = charts::CHARTS;
    const QUERY_PLAN: QueryPlan<Ring> = trees::QUERY_PLAN;
    const CHECKS: Checks<Ring> = Checks { theory: sweeps::theory, ..Checks::DEFAULT };
    const SIMULATION: SimOptions<Ring> = SimOptions { header_bytes: 0, ..SimOptions::DEFAULT };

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

    fn message_kind(_: &Token) -> MessageKind {
        request("Token", 4)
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

    fn metrics(&self, run: &Run<'_, Ring>) -> Vec<Metric> {
        sweeps::metrics(run)
    }
}

/// Returns the states that the diagram draws as bars on the lane of `node`.
fn node_states(_: &Ring, world: &World<Ring>, node: NodeId) -> Vec<NodeState> {
    let words = world.node(node).holds.map(|number| format!("token {number}"));
    words.map(|words| NodeState::new(words, Tone::Active)).into_iter().collect()
}
