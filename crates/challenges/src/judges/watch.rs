//! The part of the servers' state that the judges of challenges without clients read.

use super::Ruling;
use super::election::Terms;
use crate::challenge::Challenge;
use crate::guarantees::WELL_FORMED;
use crate::history::{Exhibit, Violation};
use crate::json;
use crate::sim::{NodeId, SortedMap, Time};
use crate::texts::phrases::clock;
use script::Step;
use serde_json::Value;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Watch {
    /// For each running server, the servers that it names as suspects or as its leader, and the
    /// time since which it has named them.
    pub(super) named: SortedMap<NodeId, (Vec<NodeId>, Time)>,
    terms: Terms,
}

impl Watch {
    /// Whether the state of `server` has been read since it last started.
    pub(crate) fn knows(&self, server: NodeId) -> bool {
        self.named.contains_key(&server)
    }

    pub(crate) fn forget(&mut self, server: NodeId) {
        self.named.remove(&server);
    }

    /// Reads and judges the state of `server` after a handler.
    pub(crate) fn update(
        &mut self,
        challenge: Challenge,
        now: Time,
        server: NodeId,
        step: &Step,
    ) -> Ruling {
        let memory = json::parse(&step.memory);
        let node = |code: &Value| challenge.servers().find(|it| *code == challenge.code(*it));
        let malformed = |path: &str, value: Option<&Value>, form: &str| {
            let label = format!("At {}, {} had", clock(now), challenge.name_of(server));
            let value = value
                .map_or_else(|| format!("no {path}"), |it| format!("{path} = {}", json::show(it)));
            let text = format!("The lab watches {path}, which must be {form}.");
            let violation =
                Violation::new(WELL_FORMED, "A watched value has the wrong form", &text);
            violation.showing([Exhibit { label, value, request: None }]).at(server)
        };
        let named = if challenge == Challenge::Election {
            let disk = json::parse(&step.disk);
            let term = disk["term"].as_i64();
            let term =
                term.ok_or_else(|| malformed("disk.term", disk.get("term"), "a whole number"))?;
            let (value, leader) = (&memory["leader"], node(&memory["leader"]));
            if leader.is_none() && !value.is_null() {
                return Err(malformed("memory.leader", Some(value), "a node’s name or null"));
            }
            self.terms.record(now, server, term, leader)?;
            leader.into_iter().collect()
        } else {
            let value = memory.get("suspects");
            let all =
                value.and_then(Value::as_array).and_then(|all| all.iter().map(node).collect());
            all.ok_or_else(|| malformed("memory.suspects", value, "an array of node names"))?
        };
        if self.named.get(&server).is_none_or(|(before, _)| *before != named) {
            self.named.insert(server, (named, now));
        }
        Ok(())
    }
}
