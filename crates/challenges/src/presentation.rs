//! The challenges as a `Lesson`: their settings, commands, cards and captions.

use crate::challenge::Challenge;
use crate::protocol::{
    ChallengeProtocol, Command, MESSAGE_DELAY, Message, Node, Note, PATIENCE, Trigger,
};
use crate::requests::RequestKind;
use crate::texts::phrases;
use crate::{guarantees, json, links, scene};
use lesson::draw::{Room, Scene};
use lesson::kit::cards::adjust_for_node_status;
use lesson::kit::words::english_list;
use lesson::{
    About, Arg, Caption, Card, Checks, CommandSpec, Controls, Cue, Lesson, MessageKind, Metric,
    Moment, NoteKind, Params, Phrases, Row, Run, Shot, SimOptions, Stage, Tables, Tone, Values,
    Wording, answer, caption, fact, request,
};
use sim::{Delay, Event, Fault, Network, NodeId, Span, World};

impl Lesson for ChallengeProtocol {
    const TABLES: Tables = Tables {
        phrases: Phrases { guarantees: guarantees::PHRASES, ..Tables::DEFAULT.phrases },
        ..Tables::DEFAULT
    };
    const WORDING: Wording<Self> = Wording {
        caption,
        message_title: |it, _, message| Some(phrases::message_title(it.challenge, message)),
        ..Wording::DEFAULT
    };
    const CONTROLS: Controls<Self> = Controls { can_cut, ..Controls::DEFAULT };
    const STAGE: Stage<Self> = Stage {
        is_linked: |it, a, b| it.challenge.is_server(a) || it.challenge.is_server(b),
        has_scene_without_story: true,
        ..Stage::DEFAULT
    };
    const CHECKS: Checks<Self> = Checks {
        start: |_| unreachable!("challenges declare no model checks"),
        depends_on_time: true,
        ..Checks::DEFAULT
    };
    const SIMULATION: SimOptions<Self> = SimOptions {
        settle: |it| Span(it.challenge.spec().grace_period.0 + PATIENCE.0),
        reads_seed: false,
        header_bytes: 0,
        ..SimOptions::DEFAULT
    };

    fn about() -> About {
        About {
            name: links::PATTERN_NAME,
            title: "Write it yourself",
            scenario: "Your code",
            idea: "You write a server’s handlers in JavaScript, and the lab runs them with faults.",
            omitted: "",
            trade_offs: &[],
            sources: &[],
        }
    }

    fn params() -> Params {
        links::params()
    }

    fn new(values: &Values) -> Self {
        let random_rate = values.count("loss") + values.count("dup");
        let challenge = values.choice(links::CHALLENGE);
        let mut protocol = ChallengeProtocol::from_packed(challenge, values.text(), random_rate);
        protocol.has_random_ids = values.choice::<links::Ids>(links::IDS) == links::Ids::Random;
        protocol.needs_any_amount =
            values.choice::<links::Amounts>(links::AMOUNTS) == links::Amounts::Any;
        protocol
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(MESSAGE_DELAY))
    }

    fn script(&self) -> Vec<Cue<Self>> {
        Vec::new()
    }

    fn commands(&self) -> Vec<CommandSpec> {
        self.challenge.spec().requests.iter().map(RequestKind::command_spec).collect()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        let kind = self.challenge.spec().requests.iter().find(|kind| kind.verb == verb);
        let command = kind.and_then(|kind| kind.command(self.challenge, args));
        command.ok_or_else(|| "this challenge has no such request".to_string())
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        let rows = match world.node(node) {
            Node::Server(server) => {
                let disk = rows_of("disk", &server.disk, Row::durable);
                let memory = rows_of("memory", &server.memory, Row::volatile);
                [disk, memory].concat()
            }
            Node::Store(store) => vec![
                Row::durable("prices", &store.price_history),
                Row::durable("highest token", store.highest_token),
            ],
            Node::Client(client) => {
                let open = client
                    .open_requests
                    .iter()
                    .map(|(id, _, message)| Row::volatile(&format!("request {id}"), message));
                client.token.iter().map(|token| Row::durable("token", token)).chain(open).collect()
            }
        };
        adjust_for_node_status(Card { rows, ..Card::default() }, world.slot(node).status)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        match world.node(node) {
            Node::Server(server) if server.error.is_some() => ("error".to_string(), Tone::Bad),
            _ => (String::new(), Tone::Plain),
        }
    }

    fn message_kind(message: &Message) -> MessageKind {
        let payload = (message.kind.len() + message.fields.len()) as u64;
        if message.is_answer() { answer("", payload) } else { request("", payload) }
    }

    /// Labels each client's lane in the diagram with its requests and their outcomes.
    fn note_kind(&self, note: &Note) -> NoteKind {
        let label = match note {
            Note::Requested { command, .. } => command.kind.to_string(),
            Note::Retried(_) => "retry".to_string(),
            Note::Answered { message, .. } | Note::AnsweredAgain { message, .. } => {
                phrases::answer_flag(self.challenge, message)
            }
            Note::TimedOut(_) => "no answer".to_string(),
            _ => return fact(""),
        };
        fact("").flag(label, Tone::Plain)
    }

    fn metrics(&self, _: &Run<'_, Self>) -> Vec<Metric> {
        Vec::new()
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
    }
}

fn caption(moment: &Moment<'_, ChallengeProtocol>) -> Option<Caption> {
    let challenge = moment.protocol.challenge;
    let name = |node: NodeId| Caption::node(node, challenge.node_name(node));
    if let Some(Event::Fault(Fault::Cut(pairs))) = &moment.step.event {
        let names = describe_split(challenge, pairs)?;
        return Some(caption!("The network cuts off {names} from the other servers."));
    }
    let (node, note) = moment.notes().next()?;
    match (note, moment.step.event.as_ref()?) {
        (Note::Handled(handled), Event::Timer { .. }) => Some(match &handled.trigger {
            Trigger::Timer(timer) => caption!("The timer “{timer}” of {} fires.", name(node)),
            _ => caption!("{} starts.", name(node)),
        }),
        (Note::Requested { command, .. }, _) => {
            Some(caption!("{} makes a request to {}.", name(node), name(command.to)))
        }
        _ => None,
    }
}

fn can_cut(&ChallengeProtocol { challenge, .. }: &ChallengeProtocol, a: NodeId, b: NodeId) -> bool {
    challenge.has_lossy_clients() || challenge.is_server(a) && challenge.is_server(b)
}

/// Returns a row for each field of `state`, with its whole value.
fn rows_of(name: &str, state: &str, row: fn(&str, String) -> Row) -> Vec<Row> {
    let fields = json::fields(state);
    if fields.is_empty() {
        return vec![row(name, state.to_string())];
    }
    fields.iter().map(|(key, value)| row(&format!("{name}.{key}"), value.to_string())).collect()
}

/// Names the smaller group of a split into two. Clients and the store are in neither.
pub(crate) fn describe_split(challenge: Challenge, pairs: &[(NodeId, NodeId)]) -> Option<String> {
    let (far, near): (Vec<NodeId>, Vec<NodeId>) =
        challenge.servers().partition(|node| pairs.contains(&(NodeId(0), *node)));
    let is_split = !far.is_empty() && pairs.len() == 2 * far.len() * near.len();
    let smaller = if far.len() <= near.len() { far } else { near };
    let names: Vec<&str> = smaller.into_iter().map(|node| challenge.node_name(node)).collect();
    is_split.then(|| english_list(&names))
}
