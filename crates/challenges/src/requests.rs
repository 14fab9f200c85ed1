//! The requests of each challenge, and their form in links.
//!
//! A request is a command to a client. Its arguments are the server, unless only one server takes
//! such requests, and then the values: `write.c1.B.sulfa`, `pay.c2.k1.40`.

use crate::challenge::Challenge;
use crate::lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use crate::live::Act;
use crate::protocol::Command;
use crate::sim::NodeId;
use serde_json::Value;

/// The kind of node that makes requests.
pub(crate) const CLIENT: &str = "client";

/// An argument of a request. Its label is the name of the field in the message.
pub type Field = ArgSpec;

/// A type of request.
#[derive(Debug)]
pub struct RequestKind {
    /// The message's type, which is also the verb in links.
    pub verb: &'static str,
    /// The label in menus.
    pub label: &'static str,
    /// The only server that takes such requests. With `None`, the first argument names the server.
    pub only: Option<NodeId>,
    /// The arguments in a link.
    pub args: &'static [Field],
}

impl RequestKind {
    /// Returns the servers that take such requests.
    pub fn servers(&self, challenge: Challenge) -> Vec<NodeId> {
        match (self.only, self.args.first().map(|arg| arg.kind)) {
            (None, Some(ArgKind::Node(kind))) => {
                challenge.servers().filter(|node| challenge.kind_of(*node) == kind).collect()
            }
            (only, _) => only.into_iter().collect(),
        }
    }

    /// Returns a request from a client to a server. Its values are readable, and are the
    /// `serial`-th of their kind, counted from 0. Keys, texts, prices and entries never repeat.
    pub(crate) fn act(&self, (client, server): (NodeId, NodeId), serial: usize) -> Act {
        let value = |arg: &Field| match (arg.label, arg.kind) {
            ("payer", _) => Arg::Node(NodeId((serial % 2) as u16)),
            ("key", _) => Arg::Word(format!("k{}", serial + 1)),
            ("price", _) => Arg::Number(FIRST_PRICE + serial as i64),
            (_, ArgKind::Word(words)) => Arg::Word(match serial / words.len() {
                0 => words[serial].to_string(),
                round => format!("{}{}", words[serial % words.len()], round + 1),
            }),
            (_, ArgKind::Number(_, _, usual)) => Arg::Number(usual),
            (_, ArgKind::Node(_) | ArgKind::Row(..)) => Arg::Node(server),
        };
        Act::command(client, self.verb, self.args.iter().map(value).collect::<Vec<_>>())
    }

    pub(crate) fn command_spec(&self) -> CommandSpec {
        CommandSpec { verb: self.verb, label: self.label, to: CLIENT, args: self.args }
    }

    /// Builds the command from arguments that match `self.args`.
    pub(crate) fn command(&self, challenge: Challenge, args: &[Arg]) -> Option<Command> {
        let (to, skipped) = match (self.only, args.first()) {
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
                    add(spec.label, challenge.code(*payer).into());
                    add("payee", challenge.code(NodeId(1 - payer.0)).into());
                }
            }
        }
        Some(Command { to, kind: self.verb, fields: format!("{{{}}}", fields.join(",")).into() })
    }
}

const FIRST_PRICE: i64 = 91;

const fn at(kind: &'static str) -> Field {
    Field { label: kind, kind: ArgKind::Node(kind) }
}

const fn word(label: &'static str, samples: &'static [&'static str]) -> Field {
    Field { label, kind: ArgKind::Word(samples) }
}

const fn number(label: &'static str, usual: i64) -> Field {
    Field { label, kind: ArgKind::Number(1, 1_000_000, usual) }
}

const fn to_any(verb: &'static str, label: &'static str, args: &'static [Field]) -> RequestKind {
    RequestKind { verb, label, only: None, args }
}

const fn to_one(
    server: u16,
    verb: &'static str,
    label: &'static str,
    args: &'static [Field],
) -> RequestKind {
    RequestKind { verb, label, only: Some(NodeId(server)), args }
}

const ITEMS: &[&str] = &["tea", "mug", "book", "lamp", "pen", "scarf", "soap", "vase"];
const POSTS: &[&str] = &["hello", "lunch", "rain", "party", "sale", "goal", "snow", "cake"];
const STREETS: &[&str] = &["Elm", "Pine", "Oak", "Maple", "Birch", "Cedar", "Willow", "Ash"];
const ALLERGIES: &[&str] = &["sulfa", "latex", "nuts", "pollen", "soy", "egg", "iodine", "dust"];
const STEPS: &[&str] = &["heat", "stir", "pour", "cool", "press", "cut", "drill", "pack"];

pub(crate) const ORDER_NUMBERS: &[RequestKind] =
    &[to_any("take", "Take a number", &[at("checkout")])];

pub(crate) const CHARGE_ONCE: &[RequestKind] = &[
    to_one(0, "pay", "Pay", &[word("key", &["k1", "k2", "k3"]), number("amount", 40)]),
    to_one(0, "total", "Get total", &[]),
];

pub(crate) const SHIP_ONCE: &[RequestKind] = &[
    to_one(0, "order", "Order", &[word("item", ITEMS)]),
    to_one(1, "shipped", "List parcels", &[]),
];

pub(crate) const LIKE_COUNTER: &[RequestKind] =
    &[to_any("like", "Like", &[at("server")]), to_any("count", "Count", &[at("server")])];

pub(crate) const GOSSIP: &[RequestKind] = &[
    to_any("post", "Post", &[at("server"), word("text", POSTS)]),
    to_any("read", "Read", &[at("server")]),
];

pub(crate) const OWN_WRITES: &[RequestKind] = &[
    to_one(0, "save", "Save", &[word("address", STREETS)]),
    to_any("load", "Load", &[at("server")]),
];

pub(crate) const FENCED_LEASE: &[RequestKind] =
    &[to_any("record", "Record", &[at("worker"), number("price", FIRST_PRICE)])];

pub(crate) const REGISTER: &[RequestKind] = &[
    to_any("write", "Write", &[at("clinic"), word("value", ALLERGIES)]),
    to_any("read", "Read", &[at("clinic")]),
];

pub(crate) const TRANSFER: &[RequestKind] = &[
    to_one(
        2,
        "transfer",
        "Transfer",
        &[Field { label: "payer", kind: ArgKind::Node("bank") }, number("amount", 40)],
    ),
    to_any("balance", "Get balance", &[at("bank")]),
];

pub(crate) const REPLICATED_LOG: &[RequestKind] =
    &[to_any("append", "Append", &[at("controller"), word("entry", STEPS)])];
