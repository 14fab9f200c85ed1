//! A client, which sends requests and reports their answers and timeouts.

use super::{ChallengeProtocol, Command, Message, Note, Timer};
use crate::challenge::{Challenge, Feature};
use crate::json;
use sim::{Context, Input, NodeId, Span};
use std::rc::Rc;

/// How long a client waits for an answer.
pub(crate) const PATIENCE: Span = Span::ms(1_000);
/// The deadline for a server that must always answer.
pub(crate) const PROMPT: Span = Span::ms(100);
/// The period at which a client with unreliable messages repeats a request.
const RETRY_PERIOD: Span = Span::ms(200);
/// The random part of an id is a multiple of this prime, which no counted id of a run reaches.
const RANDOM_STEP: u32 = 100_003;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// Number of requests so far.
    pub request_count: u32,
    /// The unanswered requests, each with its id and its server.
    pub open_requests: Vec<(u32, NodeId, Message)>,
    /// The latest `token` in an answer, as JSON.
    pub token: Option<Rc<str>>,
}

impl Client {
    pub(super) fn rebooted(&self) -> Client {
        Client { open_requests: Vec::new(), ..self.clone() }
    }

    pub(super) fn step(
        &mut self,
        protocol: &ChallengeProtocol,
        input: Input<ChallengeProtocol>,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        match input {
            Input::Command(command) => self.ask(protocol, command, io),
            Input::Message { from, message } => self.receive(protocol, from, message, io),
            Input::Timer(Timer::Retry(id)) => {
                if let Some((_, server, message)) =
                    self.open_requests.iter().find(|(it, ..)| *it == id)
                {
                    io.note(Note::Retried(id));
                    io.send(*server, message.clone());
                    io.arm(Timer::Retry(id), RETRY_PERIOD);
                }
            }
            Input::Timer(Timer::Overdue(id)) => io.note(Note::Overdue(id)),
            Input::Timer(Timer::GiveUp(id)) => {
                io.note(Note::TimedOut(id));
                self.close(id, io);
            }
            Input::Boot | Input::Timer(_) | Input::Fsynced(_) => {}
        }
    }

    fn ask(
        &mut self,
        protocol: &ChallengeProtocol,
        command: Command,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        let challenge = protocol.challenge;
        let has_tokens = challenge.has(Feature::Tokens);
        if has_tokens && !self.open_requests.is_empty() {
            return io.note(Note::ClientBusy);
        }
        let random = if protocol.has_random_ids { io.roll(u32::MAX / RANDOM_STEP) } else { 0 };
        let id = random * RANDOM_STEP + id_of(challenge, io.me(), self.request_count);
        self.request_count += 1;
        let mut fields = command.fields.trim_end_matches('}').to_string();
        if fields != "{" {
            fields.push(',');
        }
        if has_tokens {
            fields += &format!("\"token\":{},", self.token.as_deref().unwrap_or("null"));
        }
        let fields = format!("{fields}\"id\":{id}}}").into();
        let (server, message) = (command.to, Message { kind: command.kind.into(), fields });
        self.open_requests.push((id, server, message.clone()));
        io.note(Note::Requested { id, command });
        io.send(server, message);
        // One more millisecond lets an answer count that arrives exactly at the deadline.
        let just_after = |span: Span| Span(span.0 + 1_000);
        io.arm(Timer::GiveUp(id), PATIENCE);
        if challenge.judge().has_prompt_answers() {
            io.arm(Timer::Overdue(id), just_after(PROMPT));
        }
        if challenge.has_lossy_clients() {
            io.arm(Timer::Retry(id), RETRY_PERIOD);
        }
    }

    fn receive(
        &mut self,
        protocol: &ChallengeProtocol,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        let (challenge, fields, me) = (protocol.challenge, json::parse(&message.fields), io.me());
        let is_own = |id: &u32| {
            let counted = if protocol.has_random_ids { id % RANDOM_STEP } else { *id };
            (0..self.request_count).rev().any(|serial| id_of(challenge, me, serial) == counted)
        };
        let id = fields["id"].as_u64().and_then(|id| id.try_into().ok());
        let id = id.filter(|id| message.is_answer() && is_own(id));
        let open = self.open_requests.iter().find(|(it, ..)| Some(*it) == id);
        let fits = |asked: &Message| {
            message.is_refusal() || message.kind.strip_suffix("_ok") == Some(&asked.kind)
        };
        match (id, open) {
            (Some(id), None) => io.note(Note::AnsweredAgain { id, message }),
            (Some(id), Some((_, _, asked))) if fits(asked) => {
                if let Some(token) = fields.get("token").filter(|_| !message.is_refusal()) {
                    self.token = Some(token.to_string().into());
                }
                io.note(Note::Answered { id, message });
                self.close(id, io);
            }
            _ => io.note(Note::UnexpectedMessage(format!(
                "{} sent {} to {}, which answers none of that client’s requests. Answer a request \
                 with reply or refuse.",
                challenge.node_name(from),
                message.kind,
                challenge.node_name(me),
            ))),
        }
    }

    fn close(&mut self, id: u32, io: &mut Context<'_, ChallengeProtocol>) {
        self.open_requests.retain(|(it, ..)| *it != id);
        for timer in [Timer::Retry(id), Timer::Overdue(id), Timer::GiveUp(id)] {
            io.disarm(timer);
        }
    }
}

/// Returns the id of a client's request number `serial`. No two clients share an id.
fn id_of(challenge: Challenge, client: NodeId, serial: u32) -> u32 {
    let clients = challenge.spec().clients.len() as u32;
    serial * clients + u32::from(client.0 - challenge.client(0).0) + 1
}
