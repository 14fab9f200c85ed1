//! The store of the fenced lease: a list of prices behind `get` and `put`, with fencing tokens.

use super::{ChallengeProtocol, Message, Note, REFUSAL_KIND};
use crate::challenge::Challenge;
use crate::json;
use serde_json::Value;
use sim::{Context, Input, NodeId};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Store {
    /// The history of prices, as a JSON array.
    pub price_history: Rc<str>,
    /// The highest token so far, or 0.
    pub highest_token: i64,
}

impl Default for Store {
    fn default() -> Store {
        Store { price_history: "[]".into(), highest_token: 0 }
    }
}

impl Store {
    pub(super) fn step(
        &mut self,
        challenge: Challenge,
        input: Input<ChallengeProtocol>,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        let Input::Message { from, message } = input else { return };
        let fields = json::parse(&message.fields);
        if let Some(why) = misuse(challenge.node_kind(from), &message.kind, &fields) {
            let sender = challenge.node_name(from);
            return io.note(Note::UnexpectedMessage(format!(
                "{sender} sent {message} to the store. {why}"
            )));
        }
        let (kind, answer) = self.serve(from, &message.kind, &fields, io);
        let id = fields.get("id").map(|id| format!("\"id\":{id}"));
        let all: Vec<String> = answer.into_iter().chain(id).collect();
        let fields = format!("{{{}}}", all.join(",")).into();
        io.send(from, Message { kind: kind.into(), fields });
    }

    /// Returns the type of the answer, and its field if it has one.
    fn serve(
        &mut self,
        by: NodeId,
        kind: &str,
        fields: &Value,
        io: &mut Context<'_, ChallengeProtocol>,
    ) -> (&'static str, Option<String>) {
        match fields["token"].as_i64() {
            Some(token) if token < self.highest_token => {
                io.note(Note::Fenced { by, token });
                return (REFUSAL_KIND, None);
            }
            Some(token) => self.highest_token = token,
            None => {}
        }
        if kind == "get" {
            return ("get_ok", Some(format!("\"prices\":{}", self.price_history)));
        }
        self.price_history = fields["prices"].to_string().into();
        io.note(Note::Stored { by, prices: self.price_history.clone() });
        ("put_ok", None)
    }
}

/// Returns the rule of the store that a request breaks, if any.
fn misuse(sender_kind: &str, kind: &str, fields: &Value) -> Option<&'static str> {
    if sender_kind != "worker" {
        Some("Only the workers can reach the store.")
    } else if kind != "get" && kind != "put" {
        Some("The store handles only get and put.")
    } else if !fields["token"].is_null() && !fields["token"].is_i64() {
        Some("A token must be a whole number.")
    } else if kind == "put" && !fields["prices"].is_array() {
        Some("The prices must be an array.")
    } else {
        None
    }
}
