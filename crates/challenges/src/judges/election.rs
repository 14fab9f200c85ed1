//! Leader election: a term has one leader, terms never fall, and a calm cluster keeps one leader.

use super::Ruling;
use crate::challenge::Challenge::Election;
use crate::guarantees::{ELECTS, ONE_LEADER, TERMS_GROW};
use crate::history::{Exhibit, History, Violation};
use crate::sim::{NodeId, SortedMap, Span, Status, Time};
use crate::texts::phrases::clock;

/// How long all controllers must have named the leader by the end of the grace period.
const STABLE: Span = Span::ms(500);

/// The terms and leaders that the controllers have named so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Terms {
    /// Each controller's term, and the last time at which it was seen.
    current: SortedMap<NodeId, (i64, Time)>,
    /// Each term's leader, with the first controller that named it and the time.
    leaders: SortedMap<i64, (NodeId, NodeId, Time)>,
}

impl Terms {
    pub(super) fn record(
        &mut self,
        now: Time,
        node: NodeId,
        term: i64,
        leader: Option<NodeId>,
    ) -> Ruling {
        if let Some((before, then)) = self.current.insert(node, (term, now))
            && before > term
        {
            let shown =
                |(term, time): (i64, Time)| exhibit(time, node, "had", format!("term {term}"));
            let text = "A controller that goes back to an old term can vote in it again.";
            let violation = Violation::new(TERMS_GROW, "A term fell", text);
            return Err(violation.showing([(before, then), (term, now)].map(shown)).at(node));
        }
        let Some(leader) = leader else { return Ok(()) };
        let first = *self.leaders.entry(term).or_insert((leader, node, now));
        if first.0 == leader {
            return Ok(());
        }
        let text = format!("Both controllers had disk.term {term} when they named these leaders.");
        let violation = Violation::new(ONE_LEADER, &format!("Term {term} has two leaders"), &text);
        let shown = |(leader, node, time)| naming(time, node, Some(leader));
        Err(violation.showing([first, (leader, node, now)].map(shown)).at(node))
    }
}

pub(super) fn agreement(history: &History) -> Ruling {
    let grace = Election.spec().grace;
    let deadline = history.faults.calm_since().map(|since| since.after(grace));
    let Some(deadline) = deadline.filter(|deadline| *deadline < history.now) else { return Ok(()) };
    let views = history.watch.named.iter();
    let views = views.map(|(node, (named, since))| (*node, named.first().copied(), *since));
    let Some((_, leader, _)) = views.clone().next() else { return Ok(()) };
    let title = if views.clone().any(|(_, other, _)| other != leader) {
        "The controllers do not agree on a leader"
    } else if leader.is_none() {
        "No leader was elected"
    } else if leader.is_some_and(|leader| history.faults.status(leader) != Status::Up) {
        "The leader is down, and was not replaced"
    } else if views.clone().any(|(.., since)| since.after(STABLE) > deadline) {
        "The leader was chosen too late"
    } else {
        return Ok(());
    };
    let text = format!(
        "After {grace} without a new fault, all running controllers must have named one running \
         leader for {STABLE}, and must keep it."
    );
    let exhibits = views.map(|(node, leader, since)| naming(since, node, leader));
    Err(Violation::new(ELECTS, title, &text).showing(exhibits))
}

fn naming(time: Time, node: NodeId, leader: Option<NodeId>) -> Exhibit {
    let value =
        leader.map_or("no leader".to_string(), |it| format!("leader {}", Election.code(it)));
    exhibit(time, node, "named", value)
}

fn exhibit(time: Time, node: NodeId, verb: &str, value: String) -> Exhibit {
    let label = format!("At {}, {} {verb}", clock(time), Election.name_of(node));
    Exhibit { label, value, request: None }
}
