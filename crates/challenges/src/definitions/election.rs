//! Leader election: a term has one leader, terms never fall, and a calm cluster keeps one leader.

use super::*;
use crate::challenge::Challenge::Election;
use crate::json;
use crate::protocol::Server;
use crate::scene::values::{cut, member, unquoted};
use lesson::draw::Color;
use sim::SortedMap;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("controller", "Controller": A B C),
        clients: &[],
        requests: &[],
        servers_allowed_down: 0..3,
        grace_period: Span::ms(2_000),
        faults: &[Kind::Split, Kind::Pause],
        feature: Feature::None,
        guarantees: &[ONE_LEADER, TERMS_GROW, ELECTS],
    },
    judge: Judge::State(Watching { read, judge: agreement, lasts: Span::ms(1_000), finding }),
    controls: Controls {
        cut: Cut::Leader,
        has_pause: true,
        outfit: Outfit::Casual,
        quantity: |_, _| None,
    },
    plan: Plan {
        end: 3_000,
        slowest: 800,
        changes_max: 0,
        late_death: None,
        steady: Vec::new,
        random: |_| {},
        costs: Costs {
            unit: "second",
            counted: None,
            references: &[(Messages, 214), (Lines, 470)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Three controllers choose a leader for a factory machine. A term must never have two \
           leaders. When the leader fails, the others must agree on a new one within two seconds \
           and keep it. There are no requests, because the lab watches `disk.term` and \
           `memory.leader`.",
    servers_text: "A, B and C",
    requests: &[],
    guarantees: &[
        "All controllers name the same leader for a term, or `null`.",
        "A controller’s term never falls.",
        "Once the faults have stopped for 2\u{a0}s, all name one running leader and keep it.",
    ],
    faults: &[NETWORK, CRASHES, DEATH, PAUSES],
    passed_text: "No term had two leaders, and a failed leader was replaced.",
    why_it_works: "Each term belongs to at most one controller, even across crashes, and a failed \
        leader leads to a new term.",
    possible_saving: "Messages fall with slower heartbeats, at the price of noticing a failure \
        later.",
    hints: [
        "Crash A. How can the others notice, and what keeps both of them from taking over at the \
         same time?",
        "After a random silence, such as `after([250, 450], \"timeout\")`, start a new term and \
         ask for votes. Each controller votes once per term and keeps that vote on `disk`. Two \
         votes make a leader.",
        "Put the term into every message. On a higher term, adopt it and clear your leader and \
         your vote. Ignore votes and heartbeats from a lower term.",
    ],
    starter_code: include_str!("../texts/starters/election.js"),
};

fn read(watch: &mut Watch, seen: &Seen<'_>) -> Result<Vec<NodeId>, Violation> {
    let (disk, memory) = (json::parse(&seen.step.disk), json::parse(&seen.step.memory));
    let term = disk["term"].as_i64();
    let term =
        term.ok_or_else(|| seen.malformed("disk.term", disk.get("term"), "a whole number"))?;
    let (value, leader) = (&memory["leader"], seen.server_called(&memory["leader"]));
    if leader.is_none() && !value.is_null() {
        return Err(seen.malformed("memory.leader", Some(value), "a node’s name or null"));
    }
    watch.terms.record(seen.now, seen.server, term, leader)?;
    Ok(leader.into_iter().collect())
}

fn finding(server: &Server, code: &str) -> Option<(String, Color)> {
    let term = cut(member(&server.disk, "term")?, 6);
    Some(match unquoted(member(&server.memory, "leader")?) {
        "null" => (format!("has no leader in term {term}"), Color::Warn),
        leader if leader == code => (format!("leads term {term}"), Color::Answer),
        leader => (format!("follows {} in term {term}", cut(leader, 6)), Color::MutedText),
    })
}

/// The terms and leaders that the controllers have named so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Terms {
    /// Each controller's term, and the last time at which it was seen.
    current: SortedMap<NodeId, (i64, Time)>,
    /// Each term's leader, with the first controller that named it and the time.
    leaders: SortedMap<i64, (NodeId, NodeId, Time)>,
}

impl Terms {
    fn record(&mut self, now: Time, node: NodeId, term: i64, leader: Option<NodeId>) -> Ruling {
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

fn agreement(history: &History) -> Ruling {
    let grace = history.grace();
    if history.faults.calm_since().is_none_or(|since| since.after(grace) >= history.now) {
        return Ok(());
    }
    let views = history.watch.named.iter();
    let views = views.map(|(node, (named, since))| (*node, named.first().copied(), *since));
    let Some((_, leader, _)) = views.clone().next() else { return Ok(()) };
    let title = if views.clone().any(|(_, other, _)| other != leader) {
        "The controllers do not agree on a leader"
    } else if leader.is_none() {
        "No leader was elected"
    } else if leader.is_some_and(|leader| history.faults.status(leader) != Status::Up) {
        "The leader is down, and was not replaced"
    } else {
        return Ok(());
    };
    let text = format!(
        "After {grace} without a new fault, all running controllers must name one running leader, \
         and must keep it."
    );
    let exhibits = views.map(|(node, leader, since)| naming(since, node, leader));
    Err(Violation::new(ELECTS, title, &text).showing(exhibits))
}

fn naming(time: Time, node: NodeId, leader: Option<NodeId>) -> Exhibit {
    let value =
        leader.map_or("no leader".to_string(), |it| format!("leader {}", Election.node_code(it)));
    exhibit(time, node, "named", value)
}

fn exhibit(time: Time, node: NodeId, verb: &str, value: String) -> Exhibit {
    let label = format!("At {}, {} {verb}", clock(time), Election.node_name(node));
    Exhibit { label, value, request: None }
}
