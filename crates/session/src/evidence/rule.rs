//! One line of a `causes.txt`: clauses that must all hold in a run, and the sentence to tell then.
//!
//! ```text
//! down, no leads before 1 | {1.node} crashed at {1.time}, before any node led.
//! ```
//!
//! A clause names a kind of evidence (see `mod.rs`). Any match will do, unless it starts with
//! `first`, `last` or `no`. Filters follow, in which a number stands for an earlier clause:
//!
//! - `at`, `not-at` and `to` take a node: its code, `1`, or `1.to` for a message's receiver.
//! - `before`, `during` and `after` compare events.
//! - `with` takes a part of a label.
//!
//! A placeholder gives a match's `node`, `to`, `time` or `text`, its node's `badge`, or the time
//! `since` clause 1. `count` and `nodes` cover all matches of the clause. `detail` is the part of a
//! label in parentheses.

use super::Evidence;
use lesson::SortedSet;
use lesson::kit::words::english_list;
use lesson::run::Trace;
use lesson::text::capitalize;
use sim::time::{NodeId, Span};
use std::cmp::Ordering;

/// Clauses and a sentence.
pub struct Rule {
    clauses: Vec<Clause>,
    sentence: &'static str,
}

struct Clause {
    quantifier: Quantifier,
    kind: &'static str,
    filters: Vec<Filter>,
}

enum Quantifier {
    Any,
    First,
    Last,
    No,
}

enum Filter {
    At(&'static str),
    NotAt(&'static str),
    To(&'static str),
    With(&'static str),
    Order(Ordering, &'static str),
}

/// A search for one match of each clause.
struct Search<'r> {
    trace: &'r Trace,
    evidence: &'r [Evidence],
    /// The matches so far. A clause with `no` has none.
    chosen: Vec<Option<&'r Evidence>>,
}

impl Rule {
    /// Reads a line, or returns `None` if it is malformed.
    pub fn parse(line: &'static str) -> Option<Rule> {
        let (clauses, sentence) = line.split_once(" | ")?;
        let clauses = clauses.split(", ").map(Clause::parse).collect::<Option<_>>()?;
        Some(Rule { clauses, sentence })
    }

    /// Returns the sentence, if the rule fits the run.
    pub fn tell(&self, trace: &Trace, evidence: &[Evidence]) -> Option<String> {
        self.tell_at(trace, evidence).map(|(_, sentence)| sentence)
    }

    /// Like [`Rule::tell`], but also returns the event of the last clause that has a match.
    pub(crate) fn tell_at(&self, trace: &Trace, evidence: &[Evidence]) -> Option<(u32, String)> {
        let mut search = Search { trace, evidence, chosen: Vec::new() };
        if !search.satisfy(&self.clauses) {
            return None;
        }
        let mut pieces = self.sentence.split('{');
        let mut text = pieces.next()?.to_string();
        for piece in pieces {
            let (placeholder, rest) = piece.split_once('}')?;
            let value = search.value(&self.clauses, placeholder)?;
            let starts_sentence = text.ends_with(". ") || text.ends_with("| ");
            text.push_str(&if starts_sentence { capitalize(&value) } else { value });
            text.push_str(rest);
        }
        let event = search.chosen.iter().flatten().last().map_or(0, |it| it.event);
        Some((event, capitalize(&text)))
    }
}

impl Clause {
    fn parse(text: &'static str) -> Option<Clause> {
        let (quantifier, rest) = match text.split_once(' ') {
            Some(("first", rest)) => (Quantifier::First, rest),
            Some(("last", rest)) => (Quantifier::Last, rest),
            Some(("no", rest)) => (Quantifier::No, rest),
            _ => (Quantifier::Any, text),
        };
        let words: Vec<&str> = rest.split(' ').collect();
        let filter = |pair: &[&'static str]| match *pair {
            ["at", node] => Some(Filter::At(node)),
            ["not-at", node] => Some(Filter::NotAt(node)),
            ["to", node] => Some(Filter::To(node)),
            ["with", part] => Some(Filter::With(part)),
            ["before", clause] => Some(Filter::Order(Ordering::Less, clause)),
            ["during", clause] => Some(Filter::Order(Ordering::Equal, clause)),
            ["after", clause] => Some(Filter::Order(Ordering::Greater, clause)),
            _ => None,
        };
        let filters = words[1..].chunks(2).map(filter).collect::<Option<_>>()?;
        Some(Clause { quantifier, kind: words[0], filters })
    }
}

impl<'r> Search<'r> {
    /// Chooses a match for each of `clauses` by backtracking, and returns whether that succeeded.
    fn satisfy(&mut self, clauses: &[Clause]) -> bool {
        let Some((clause, rest)) = clauses.split_first() else { return true };
        let all = self.matches(clause).into_iter().map(Some);
        let candidates: Vec<Option<&Evidence>> = match clause.quantifier {
            Quantifier::Any => all.collect(),
            Quantifier::First => all.take(1).collect(),
            Quantifier::Last => all.rev().take(1).collect(),
            Quantifier::No if all.len() == 0 => vec![None],
            Quantifier::No => Vec::new(),
        };
        for candidate in candidates {
            self.chosen.push(candidate);
            if self.satisfy(rest) {
                return true;
            }
            self.chosen.pop();
        }
        false
    }

    fn matches(&self, clause: &Clause) -> Vec<&'r Evidence> {
        let passes = |it: &Evidence, filter: &Filter| match *filter {
            Filter::At(node) => it.node == self.node(node),
            Filter::NotAt(node) => it.node != self.node(node),
            Filter::To(node) => it.receiver == self.node(node),
            Filter::With(part) => it.label.contains(part),
            Filter::Order(order, number) => {
                self.match_of(number).is_some_and(|other| it.event.cmp(&other.event) == order)
            }
        };
        let of_kind = self.evidence.iter().filter(|it| it.kind == clause.kind);
        of_kind.filter(|it| clause.filters.iter().all(|filter| passes(it, filter))).collect()
    }

    fn match_of(&self, number: &str) -> Option<&'r Evidence> {
        *self.chosen.get(index(number)?)?
    }

    fn node(&self, name: &str) -> Option<NodeId> {
        match name.strip_suffix(".to") {
            Some(number) => self.match_of(number)?.receiver,
            None => self.trace.node_by_code(name).or_else(|| self.match_of(name)?.node),
        }
    }

    fn value(&self, clauses: &[Clause], placeholder: &str) -> Option<String> {
        let (number, field) = placeholder.split_once('.')?;
        let found = self.match_of(number)?;
        let all = self.matches(clauses.get(index(number)?)?);
        let time = |it: &Evidence| self.trace.record(it.event).time;
        Some(match field {
            "node" => self.name(found.node?),
            "to" => self.name(found.receiver?),
            "time" => with_unit(Span(time(found).0)),
            "since" => with_unit(time(found).since(time(self.match_of("1")?))),
            "text" => found.text.clone(),
            "detail" => found.label.split(['(', ')']).nth(1)?.to_string(),
            "badge" => self.trace.state_queries().card(found.event, found.node?).badge,
            "count" => all.len().to_string(),
            "nodes" => {
                let nodes: SortedSet<NodeId> = all.iter().filter_map(|it| it.node).collect();
                english_list(&nodes.iter().map(|node| self.name(*node)).collect::<Vec<_>>())
            }
            _ => return None,
        })
    }

    /// Returns a name for the middle of a sentence: "Node A", but "the coordinator".
    fn name(&self, node: NodeId) -> String {
        let info = &self.trace.cast[node.index()];
        let role = info.name.to_ascii_lowercase();
        let is_role = role.ends_with(info.kind) && !role.contains('\'');
        if is_role { format!("the {role}") } else { info.name.clone() }
    }
}

fn index(number: &str) -> Option<usize> {
    number.parse::<usize>().ok()?.checked_sub(1)
}

fn with_unit(span: Span) -> String {
    if span.0 == 0 { "0\u{a0}ms".to_string() } else { span.to_string() }
}
