//! Finds one match for each of a list of clauses, by backtracking.

use super::clause::{Clause, Quantifier, Relation, Test};
use lesson::select::{Evidence, Key, Match};

/// Number of matches that a search tries before it gives up, so that a long run cannot stall it.
const TRIES_MAX: u32 = 20_000;

/// The matches of a list of clauses.
pub(crate) struct Search<'s> {
    evidence: &'s Evidence<'s>,
    clauses: &'s [Clause],
    /// For each clause that the search has reached, the matches of its selector.
    candidates: Vec<Vec<Match<'s>>>,
    /// The index of each clause's match among its candidates. A clause with `no` has none.
    chosen: Vec<Option<usize>>,
    tries: u32,
}

impl<'s> Search<'s> {
    /// Returns the first way in which all `clauses` hold, if there is one.
    pub(crate) fn run(clauses: &'s [Clause], evidence: &'s Evidence<'s>) -> Option<Search<'s>> {
        let (candidates, chosen) = (Vec::new(), Vec::new());
        let mut search = Search { evidence, clauses, candidates, chosen, tries: 0 };
        search.satisfy().then_some(search)
    }

    /// Returns the match of the clause with this index.
    pub(crate) fn match_of(&self, clause: usize) -> Option<&Match<'s>> {
        Some(&self.candidates[clause][(*self.chosen.get(clause)?)?])
    }

    /// Returns every match that has the relations of the clause with this index.
    pub(super) fn matches(&self, clause: usize) -> impl Iterator<Item = (usize, &Match<'s>)> {
        let relations = &self.clauses[clause].relations;
        let all = self.candidates[clause].iter().enumerate();
        all.filter(|(_, it)| relations.iter().all(|relation| self.has(it, *relation)))
    }

    fn satisfy(&mut self) -> bool {
        let index = self.chosen.len();
        let Some(clause) = self.clauses.get(index) else { return true };
        if self.candidates.len() == index {
            self.candidates.push(candidates(clause, self.evidence));
        }
        for choice in self.choices(index) {
            self.tries += 1;
            self.chosen.push(choice);
            if self.tries <= TRIES_MAX && self.satisfy() {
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

    fn has(&self, it: &Match<'_>, relation: Relation) -> bool {
        let Some(other) = self.match_of(relation.clause) else { return false };
        let trace = self.evidence.trace;
        let passes = match relation.test {
            Test::SameNode(own, earlier) => own(it).is_some() && own(it) == earlier(other),
            Test::Order(order) => it.event.cmp(&other.event) == order,
            Test::Of => it.message.is_some() && it.message == other.message,
            Test::Like => {
                it.message.is_some()
                    && (it.from, it.to, it.label(trace))
                        == (other.from, other.to, other.label(trace))
            }
        };
        passes != relation.is_negated
    }
}

/// Returns the matches of a clause's selector. A duplicate counts as sent by the original's
/// sender, so that `of=` leads from any arrival to its sender.
fn candidates<'s>(clause: &Clause, evidence: &'s Evidence<'s>) -> Vec<Match<'s>> {
    let mut all = evidence.matches(&clause.selector);
    if clause.selector.requires(Key::Sends) {
        let messages = &evidence.trace.messages;
        all.retain(|it| it.message.is_none_or(|id| messages[id as usize].copy_of.is_none()));
        for (id, message) in (0..).zip(messages) {
            let Some(original) = message.copy_of else { continue };
            let sent = all.iter().find(|it| it.message == Some(original));
            let copy = sent.map(|it| Match { event: message.send_event, message: Some(id), ..*it });
            all.extend(copy.filter(|it| it.event <= evidence.until));
        }
        sim::sorted::sort_by_key(&mut all, |it| (it.event, it.message));
    }
    all
}
