//! The part of the servers' state that the judges of challenges without clients read.

use super::{Judge, Ruling};
use crate::challenge::Challenge;
use crate::definitions::Terms;
use crate::guarantees::WELL_FORMED;
use crate::history::{Exhibit, History, Violation};
use crate::json;
use crate::protocol::Server;
use crate::texts::phrases::clock;
use lesson::draw::Color;
use script::HandlerOutput;
use serde_json::Value;
use sim::{NodeId, SortedMap, Span, Time};

/// The rules of a challenge without clients.
pub(crate) struct Watching {
    /// Returns the servers that a server names.
    pub(crate) read: fn(&mut Watch, &Seen<'_>) -> Result<Vec<NodeId>, Violation>,
    /// Judges all servers, after each change and as time passes.
    pub(crate) judge: fn(&History) -> Ruling,
    /// How long a test goes on watching after the grace period.
    pub(crate) lasts: Span,
    /// Describes what the server with this code names, to follow its name in the scene.
    pub(crate) finding: fn(&Server, &str) -> Option<(String, Color)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Watch {
    /// For each running server, the servers that it names as suspects or as its leader, and the
    /// time since which it has named them.
    pub(crate) named: SortedMap<NodeId, (Vec<NodeId>, Time)>,
    pub(crate) terms: Terms,
}

impl Watch {
    /// Whether the state of `server` has been read since it last started.
    pub(crate) fn knows(&self, server: NodeId) -> bool {
        self.named.contains_key(&server)
    }

    pub(crate) fn forget(&mut self, server: NodeId) {
        self.named.remove(&server);
    }

    /// Reads and judges the state of a server.
    pub(crate) fn update(&mut self, seen: &Seen<'_>) -> Ruling {
        let Judge::State(watching) = seen.challenge.judge() else { return Ok(()) };
        let named = (watching.read)(self, seen)?;
        if self.named.get(&seen.server).is_none_or(|(before, _)| *before != named) {
            self.named.insert(seen.server, (named, seen.now));
        }
        Ok(())
    }
}

/// The state of a server after a handler.
pub(crate) struct Seen<'s> {
    pub(crate) challenge: Challenge,
    pub(crate) now: Time,
    pub(crate) server: NodeId,
    pub(crate) step: &'s HandlerOutput,
}

impl Seen<'_> {
    pub(crate) fn server_called(&self, code: &Value) -> Option<NodeId> {
        self.challenge.servers().find(|it| *code == self.challenge.node_code(*it))
    }

    /// Returns the violation for a value at `path` that does not have the required `form`.
    pub(crate) fn malformed(&self, path: &str, value: Option<&Value>, form: &str) -> Violation {
        let label =
            format!("At {}, {} had", clock(self.now), self.challenge.node_name(self.server));
        let value =
            value.map_or_else(|| format!("no {path}"), |it| format!("{path} = {}", json::show(it)));
        let text = format!("The lab watches {path}, which must be {form}.");
        let violation = Violation::new(WELL_FORMED, "A watched value has the wrong form", &text);
        violation.showing([Exhibit { label, value, request: None }]).at(self.server)
    }
}
