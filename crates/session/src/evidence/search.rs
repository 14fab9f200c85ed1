//! Finds one match for each of a list of clauses, by backtracking.

use super::clause::{Clause, Filter, Node, Quantifier};
use super::{Evidence, RunEvidence};
use lesson::run::Trace;
use sim::time::NodeId;

/// Number of matches that a search tries before it gives up, so that a long run cannot stall it.
const TRIES_MAX: u32 = 20_000;

/// The matches of a list of clauses.
pub(crate) struct Search<'s> {
    trace: &'s Trace,
    clauses: &'s [Clause],
    /// For each clause that the search has reached, the evidence with its kind and name.
    candidates: Vec<Vec<Evidence>>,
    /// The index of each clause's match among its candidates. A clause with `no` has none.
    chosen: Vec<Option<usize>>,
    tries: u32,
}

impl<'s> Search<'s> {
    /// Returns the first way in which all `clauses` hold, if there is one.
    pub(crate) fn run(clauses: &'s [Clause], evidence: &RunEvidence<'s>) -> Option<Search<'s>> {
        let (candidates, chosen) = (Vec::new(), Vec::new());
        let mut search = Search { trace: evidence.trace, clauses, candidates, chosen, tries: 0 };
        search.satisfy(evidence).then_some(search)
    }

    /// Returns the match of the clause with this index.
    pub(crate) fn match_of(&self, clause: usize) -> Option<&Evidence> {
        Some(&self.candidates[clause][(*self.chosen.get(clause)?)?])
    }

    /// Returns everything that passes the filters of the clause with this index.
    pub(super) fn matches(&self, clause: usize) -> impl Iterator<Item = (usize, &Evidence)> {
        let filters = &self.clauses[clause].filters;
        let all = self.candidates[clause].iter().enumerate();
        all.filter(|(_, it)| filters.iter().all(|filter| self.passes(it, *filter)))
    }

    fn satisfy(&mut self, evidence: &RunEvidence<'_>) -> bool {
        let index = self.chosen.len();
        let Some(clause) = self.clauses.get(index) else { return true };
        if self.candidates.len() == index {
            let mut named = evidence.of_kind(clause.kind);
            named.retain(|it| has_name(it, clause.names));
            self.candidates.push(named);
        }
        for choice in self.choices(index) {
            self.tries += 1;
            self.chosen.push(choice);
            if self.tries <= TRIES_MAX && self.satisfy(evidence) {
                return true;
            }
            self.chosen.pop();
        }
        false
    }

    fn choices(&self, clause: usize) -> Vec<Option<usize>> {
        let mut all: Vec<_> = self.matches(clause).collect();
        match self.clauses[clause].quantifier {
            Quantifier::Any => {}
            Quantifier::Latest => all.reverse(),
            Quantifier::Nth(skipped) => {
                all.dedup_by_key(|(_, it)| it.event);
                all = Vec::from_iter(all.get(skipped).copied());
            }
            Quantifier::Last => all = Vec::from_iter(all.pop()),
            Quantifier::No => return if all.is_empty() { vec![None] } else { Vec::new() },
        }
        all.into_iter().map(|(index, _)| Some(index)).collect()
    }

    fn passes(&self, it: &Evidence, filter: Filter) -> bool {
        let order = |clause| self.match_of(clause).map(|other| it.event.cmp(&other.event));
        let message = |it: &Evidence| it.message.map(|id| &self.trace.messages[id as usize]);
        let is = |own: Option<NodeId>, node| own.zip(self.node(node)).map(|(own, it)| own == it);
        match filter {
            Filter::At(node) => is(it.node, node) == Some(true),
            Filter::NotAt(node) => is(it.node, node) == Some(false),
            Filter::To(node) => is(it.receiver, node) == Some(true),
            Filter::NotTo(node) => is(it.receiver, node) == Some(false),
            Filter::With(part) => it.label(self.trace).contains(part),
            Filter::Order(wanted, clause) => order(clause) == Some(wanted),
            Filter::NotOrder(excluded, clause) => order(clause) != Some(excluded),
            Filter::Of(clause) => {
                it.message.is_some()
                    && self.match_of(clause).is_some_and(|o| o.message == it.message)
            }
            Filter::Like(clause) => {
                let both = message(it).zip(self.match_of(clause).and_then(message));
                both.is_some_and(|(own, other)| {
                    (own.name.from, own.name.to, &own.label)
                        == (other.name.from, other.name.to, &other.label)
                })
            }
        }
    }

    fn node(&self, node: Node) -> Option<NodeId> {
        match node {
            Node::Code(code) => self.trace.node_by_code(code),
            Node::Of(clause) => self.match_of(clause)?.node,
            Node::ReceiverOf(clause) => self.match_of(clause)?.receiver,
        }
    }
}

/// Whether `evidence` has one of `names`. A name may require a text too, as `leases=off` does.
fn has_name(evidence: &Evidence, names: &str) -> bool {
    let is_named = |name: &str| match name.split_once('=') {
        Some((name, text)) => evidence.name == name && evidence.text == text,
        None => evidence.name == name,
    };
    names.is_empty() || names.split('/').any(is_named)
}
