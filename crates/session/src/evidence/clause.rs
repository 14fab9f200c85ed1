//! Parses a clause: a selector with a quantifier, and with relations to the earlier clauses.
//!
//! ```text
//! fact=accepted at=C #2
//! last gets=ACK/NACK at=1 before=2
//! ```

use lesson::Algorithm;
use lesson::select::{Match, Selector};
use sim::time::NodeId;
use std::cmp::Ordering;

/// A stop's moment, or one of the conditions of a cause template.
pub struct Clause {
    pub(super) quantifier: Quantifier,
    /// The words that are about one event alone.
    pub selector: Selector<'static>,
    pub(super) relations: Vec<Relation>,
}

/// The matches that a search tries.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Quantifier {
    /// Each, from the first.
    Any,
    /// Each, from the last.
    Latest,
    /// The match in the event that follows this number of events with a match.
    Nth(usize),
    Last,
    /// None, and the clause holds only without a match.
    No,
}

/// A comparison with the match of an earlier clause.
#[derive(Copy, Clone)]
pub(super) struct Relation {
    pub test: Test,
    /// The index of that clause.
    pub clause: usize,
    pub is_negated: bool,
}

#[derive(Copy, Clone)]
pub(super) enum Test {
    /// A node of this match is a node of the earlier one.
    SameNode(Role, Role),
    /// The events are in this order.
    Order(Ordering),
    /// Both are about one message.
    Of,
    /// Both messages have the same sender, receiver and label.
    Like,
}

/// Returns one of the nodes of a match.
type Role = fn(&Match<'_>) -> Option<NodeId>;

fn role(word: &str) -> Option<Role> {
    Some(match word {
        "at" => |it| it.node,
        "from" => |it| it.from,
        "to" => |it| it.to,
        _ => return None,
    })
}

impl Clause {
    /// Parses `text`, which may refer to the `earlier` clauses. The error is the invalid word.
    pub fn parse(
        text: &'static str,
        earlier: &[Clause],
        algorithm: &Algorithm,
    ) -> Result<Clause, &'static str> {
        let (quantifier, rest) = Quantifier::parse(text).ok_or(text)?;
        let (mut relations, mut words) = (Vec::new(), Vec::new());
        for word in rest.split_whitespace() {
            match Relation::parse(word, earlier) {
                Some(relation) => relations.push(relation),
                None => words.push(word),
            }
        }
        if words.is_empty() {
            return Err(text);
        }
        Ok(Clause { quantifier, selector: Selector::parse(words, algorithm)?, relations })
    }
}

impl Quantifier {
    /// Returns the quantifier of a clause, and the rest of it.
    fn parse(text: &str) -> Option<(Quantifier, &str)> {
        if let Some((rest, number)) = text.split_once(" #") {
            return Some((Quantifier::Nth(number.parse::<usize>().ok()?.checked_sub(1)?), rest));
        }
        Some(match text.split_once(' ') {
            Some(("first", rest)) => (Quantifier::Nth(0), rest),
            Some(("last", rest)) => (Quantifier::Last, rest),
            Some(("latest", rest)) => (Quantifier::Latest, rest),
            Some(("no", rest)) => (Quantifier::No, rest),
            _ => (Quantifier::Any, text),
        })
    }
}

impl Relation {
    /// Parses a word whose value is the number of an `earlier` clause, such as `!at=2.to`.
    fn parse(word: &str, earlier: &[Clause]) -> Option<Relation> {
        let (key, value) = word.trim_start_matches('!').split_once('=')?;
        let (number, other) = value.split_once('.').unwrap_or((value, "at"));
        let test = match key {
            "before" => Test::Order(Ordering::Less),
            "during" => Test::Order(Ordering::Equal),
            "after" => Test::Order(Ordering::Greater),
            "of" => Test::Of,
            "like" => Test::Like,
            _ => Test::SameNode(role(key)?, role(other)?),
        };
        Some(Relation {
            test,
            clause: index_of(number, earlier)?,
            is_negated: word.starts_with('!'),
        })
    }
}

/// Returns the index of the clause with this `number`, if it is among `clauses` and has a match.
pub(super) fn index_of(number: &str, clauses: &[Clause]) -> Option<usize> {
    let index = number.parse::<usize>().ok()?.checked_sub(1)?;
    (clauses.get(index)?.quantifier != Quantifier::No).then_some(index)
}
