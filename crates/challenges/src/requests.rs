//! The types of request, and their form in links.
//!
//! A request is a command to a client. Its arguments are the server, unless only one server takes
//! such requests, and then the values: `write.c1.B.sulfa`, `pay.c2.k1.40`.

use crate::challenge::Challenge;
use crate::protocol::Command;
use lesson::live::AnyIntervention;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use serde_json::Value;
use sim::NodeId;

/// The kind of node that makes requests.
pub(crate) const CLIENT: &str = "client";

/// The label of an argument that identifies its request, whatever the other fields say.
pub(crate) const IDEMPOTENCY_KEY: &str = "key";

/// An argument of a request. Its label is the name of the field in the message.
pub type RequestArg = ArgSpec;

/// A type of request.
#[derive(Debug)]
pub struct RequestKind {
    /// The message's type, which is also the verb in links.
    pub verb: &'static str,
    /// The label in menus.
    pub label: &'static str,
    /// The only server that takes such requests. With `None`, the first argument names the server.
    pub only_server: Option<NodeId>,
    /// The arguments in a link.
    pub args: &'static [RequestArg],
    /// The action to follow "had Ana", the client's words while it waits, and its words after a
    /// success. `{name}` stands for that field of the request, or else of the answer.
    pub(crate) phrases: [&'static str; 3],
}

impl RequestKind {
    /// Returns the servers that take such requests.
    pub fn servers(&self, challenge: Challenge) -> Vec<NodeId> {
        match (self.only_server, self.args.first().map(|arg| arg.kind)) {
            (None, Some(ArgKind::Node(kind))) => {
                challenge.servers().filter(|node| challenge.node_kind(*node) == kind).collect()
            }
            (only, _) => only.into_iter().collect(),
        }
    }

    /// Returns a request from a client to a server. Its values are readable, and are the
    /// `serial`-th of their kind, counted from 0. Keys, texts, prices and entries never repeat.
    pub(crate) fn act(&self, (client, server): (NodeId, NodeId), serial: usize) -> AnyIntervention {
        let value = |arg: &RequestArg| match (arg.label, arg.kind) {
            ("payer", _) => Arg::Node(NodeId((serial % 2) as u16)),
            (IDEMPOTENCY_KEY, _) => Arg::Word(format!("k{}", serial + 1)),
            ("price", ArgKind::Number(.., first)) => Arg::Number(first + serial as i64),
            (_, ArgKind::Word(words)) => Arg::Word(match serial / words.len() {
                0 => words[serial].to_string(),
                round => format!("{}{}", words[serial % words.len()], round + 1),
            }),
            (_, ArgKind::Number(_, _, usual)) => Arg::Number(usual),
            (_, ArgKind::Node(_) | ArgKind::CardRowName(..)) => Arg::Node(server),
        };
        AnyIntervention::command(client, self.verb, self.args.iter().map(value).collect::<Vec<_>>())
    }

    pub(crate) fn command_spec(&self) -> CommandSpec {
        CommandSpec { verb: self.verb, label: self.label, to: CLIENT, args: self.args }
    }

    /// Builds the command from arguments that match `self.args`.
    pub(crate) fn command(&self, challenge: Challenge, args: &[Arg]) -> Option<Command> {
        let (to, skipped) = match (self.only_server, args.first()) {
            (Some(server), _) => (server, 0),
            (None, Some(Arg::Node(server))) => (*server, 1),
            (None, _) => return None,
        };
        let mut fields = Vec::new();
        let mut add = |name: &str, value: Value| fields.push(format!("\"{name}\":{value}"));
        for (spec, arg) in self.args.iter().zip(args).skip(skipped) {
            match arg {
                Arg::Word(word) => add(spec.label, word.as_str().into()),
                Arg::Number(number) => add(spec.label, (*number).into()),
                Arg::Node(payer) => {
                    add(spec.label, challenge.node_code(*payer).into());
                    add("payee", challenge.node_code(NodeId(1 - payer.0)).into());
                }
            }
        }
        Some(Command { to, kind: self.verb, fields: format!("{{{}}}", fields.join(",")).into() })
    }
}

pub(crate) const fn at(kind: &'static str) -> RequestArg {
    RequestArg { label: kind, kind: ArgKind::Node(kind) }
}

pub(crate) const fn word(label: &'static str, samples: &'static [&'static str]) -> RequestArg {
    RequestArg { label, kind: ArgKind::Word(samples) }
}

pub(crate) const fn number(label: &'static str, usual: i64) -> RequestArg {
    RequestArg { label, kind: ArgKind::Number(1, 1_000_000, usual) }
}
