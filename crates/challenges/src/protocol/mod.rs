//! The protocol of every challenge. Servers run the learner's code, while clients and the store are
//! written in Rust.

mod client;
mod diagnosis;
mod message;
mod note;
mod server;
mod store;

pub use client::Client;
pub(crate) use client::{PATIENCE, PROMPT};
pub use diagnosis::{diagnosis, warnings_of, warnings_until};
pub use message::{Command, Message, REFUSAL_KIND, Timer};
pub use note::{HandlerCall, Note, Trigger};
pub use server::Server;
pub use store::Store;

use crate::challenge::Challenge;
use crate::guarantees;
use crate::history::History;
use script::{Error, ErrorKind, Outline, Program};
use sim::fault::AppliedMessageFault;
use sim::fingerprint::fingerprint;
use sim::{
    Context, Fault, GuaranteeCheck, Input, NodeId, PendingActivity, Protocol, Role, Span, Time,
};
use std::rc::Rc;

/// The time that a message takes.
pub const MESSAGE_DELAY: Span = Span::ms(10);

/// A challenge with the learner's code.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ChallengeProtocol {
    pub challenge: Challenge,
    /// The code, or the reason why the link's code cannot be read.
    program: Result<Program, Error>,
    /// Whether the link asks for random losses or duplicates, which the judges cannot see.
    has_random_faults: bool,
    /// Whether the ids of requests have a random part.
    pub(crate) has_random_ids: bool,
    /// Whether the judges allow more time for progress than the task does. Links never do.
    pub(crate) is_lenient: bool,
    /// Whether the judges require transfers of any amount to succeed, and not only those of $1.
    pub(crate) needs_any_amount: bool,
}

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Server(Server),
    Store(Store),
    Client(Client),
}

impl ChallengeProtocol {
    /// Creates the protocol from the packed code of a link.
    pub(crate) fn from_packed(
        challenge: Challenge,
        code: &str,
        random_rate: u32,
    ) -> ChallengeProtocol {
        let source = if code.is_empty() { Ok(String::new()) } else { script::unpack(code) };
        let codes: Vec<&str> = challenge.nodes().map(|node| challenge.node_code(node)).collect();
        let (servers, others) = codes.split_at(challenge.spec().servers.len());
        let program = source.map(|source| Program::new(&source, servers, others));
        let program = program.map_err(|why| exception(why.to_string()));
        let has_random_faults = random_rate > 0;
        ChallengeProtocol {
            challenge,
            program,
            has_random_faults,
            has_random_ids: false,
            is_lenient: false,
            needs_any_amount: false,
        }
    }

    /// Returns the learner's code.
    pub fn source(&self) -> &str {
        self.program.as_ref().map_or("", Program::source)
    }

    fn program(&self) -> Result<&Program, Error> {
        self.program.as_ref().map_err(Error::clone)
    }

    /// Returns the initial state and the handlers of `server`.
    pub fn outline(&self, server: NodeId) -> Result<Rc<Outline>, Error> {
        self.program()?.outline(server.index())
    }
}

fn exception(message: String) -> Error {
    Error { kind: ErrorKind::Exception, line: None, message }
}

impl Protocol for ChallengeProtocol {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let challenge = self.challenge;
        let role = |node| Role {
            code: challenge.node_code(node).to_string(),
            name: challenge.node_name(node).to_string(),
            kind: challenge.node_kind(node),
        };
        challenge.nodes().map(role).collect()
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::Server(server)) => Node::Server(server.rebooted(self, me)),
            Some(Node::Client(client)) => Node::Client(client.rebooted()),
            Some(store @ Node::Store(_)) => store.clone(),
            None if self.challenge.is_server(me) => Node::Server(Server::new(self, me)),
            None if self.challenge.is_client(me) => Node::Client(Client::default()),
            None => Node::Store(Store::default()),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Server(server) => server.step(self, input, io),
            Node::Store(store) => store.step(self.challenge, input, io),
            Node::Client(client) => client.step(self, input, io),
        }
    }

    fn on_note(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.remember(now, who, note);
    }

    fn on_fault(history: &mut History, now: Time, fault: &Fault) {
        history.record_fault(now, fault);
    }

    fn on_message_fault(history: &mut History, now: Time, disturbance: &AppliedMessageFault) {
        history.record_disturbance(now, disturbance);
    }

    fn fingerprint(node: &Node) -> u64 {
        match node {
            Node::Server(server) => fingerprint(&(&*server.disk, &*server.memory)),
            Node::Store(store) => fingerprint(&(&*store.price_history, store.highest_token)),
            Node::Client(client) => {
                fingerprint(&(client.request_count, client.open_requests.len() as u32))
            }
        }
    }

    fn guarantee_checks(&self) -> Vec<GuaranteeCheck<Self>> {
        guarantees::guarantee_checks(self.challenge)
    }

    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        match activity {
            PendingActivity::Timer(timer) => matches!(timer, Timer::Handler(_) | Timer::Watch),
            // The code may keep messages going forever. A client that waits has a timer.
            PendingActivity::Message(_) => true,
        }
    }
}
