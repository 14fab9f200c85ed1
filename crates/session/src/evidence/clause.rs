//! Parses a clause, which selects evidence: `[quantifier] kind [names] [filter value]… [#N]`.
//!
//! ```text
//! accepted at C #2
//! last got ACK/NACK to 1 before 2
//! ```

use super::kind::{EVENT_KINDS, Kind};
use std::cmp::Ordering;

/// A word of a clause that only the pattern can define.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Name {
    /// An id that follows the keyword of this kind, or the id of a fact.
    Id(Kind, &'static str),
    /// The code of a node.
    Node(&'static str),
    /// A part of a message's label.
    Label(&'static str),
}

/// Decides whether the pattern has a name. The page accepts all, because the tests have parsed each
/// line with its pattern's own.
pub type Vocabulary<'v> = &'v dyn Fn(Name) -> bool;

pub(crate) struct Clause {
    pub(super) quantifier: Quantifier,
    pub(super) kind: Kind,
    /// The alternative ids, separated by `/`. Empty for any.
    pub(super) names: &'static str,
    pub(super) filters: Vec<Filter>,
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

/// A test of a match. An index stands for the match of an earlier clause.
#[derive(Copy, Clone)]
pub(super) enum Filter {
    At(Node),
    NotAt(Node),
    To(Node),
    NotTo(Node),
    With(&'static str),
    /// The events are in this order.
    Order(Ordering, usize),
    /// The events are not in this order.
    NotOrder(Ordering, usize),
    /// Both are about one message.
    Of(usize),
    /// Both messages have the same sender, receiver and label.
    Like(usize),
}

#[derive(Copy, Clone)]
pub(super) enum Node {
    Code(&'static str),
    Of(usize),
    ReceiverOf(usize),
}

const FILTERS: [&str; 12] = [
    "at", "not-at", "to", "not-to", "with", "before", "during", "after", "by", "since", "of",
    "like",
];

impl Clause {
    /// Parses `text`, which may refer to the `earlier` clauses. The error is the invalid word.
    pub(crate) fn parse(
        text: &'static str,
        earlier: &[Clause],
        knows: Vocabulary<'_>,
    ) -> Result<Clause, &'static str> {
        let (quantifier, rest) = Quantifier::parse(text).ok_or(text)?;
        let mut words = rest.split(' ').peekable();
        let keyword = words.next().unwrap_or_default();
        let kind = Kind::named(keyword);
        let names = match kind {
            Kind::Fact => keyword,
            _ => words.next_if(|word| !FILTERS.contains(word)).unwrap_or_default(),
        };
        let is_known = |name: &'static str| match kind {
            Kind::Event => EVENT_KINDS.contains(&name),
            Kind::Sent | Kind::Got | Kind::Lost | Kind::Ended if names.is_empty() => true,
            Kind::Failure if names.is_empty() => true,
            Kind::Start | Kind::End | Kind::Differs => names.is_empty(),
            Kind::Unpromised | Kind::Unsent | Kind::Unintended => names.is_empty(),
            _ => !name.is_empty() && knows(Name::Id(kind, name)),
        };
        if !names.split('/').all(is_known) {
            return Err(if names.is_empty() { text } else { names });
        }
        let mut filters = Vec::new();
        while let Some(word) = words.next() {
            let value = words.next().ok_or(word)?;
            filters.push(Filter::parse(word, value, earlier, knows)?);
        }
        Ok(Clause { quantifier, kind, names, filters })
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

impl Filter {
    fn parse(
        word: &'static str,
        value: &'static str,
        earlier: &[Clause],
        knows: Vocabulary<'_>,
    ) -> Result<Filter, &'static str> {
        let clause = |number: &str| index_of(number, earlier).ok_or(value);
        let node = || match value.strip_suffix(".to") {
            Some(number) => clause(number).map(Node::ReceiverOf),
            None if value.parse::<usize>().is_ok() => clause(value).map(Node::Of),
            None => knows(Name::Node(value)).then_some(Node::Code(value)).ok_or(value),
        };
        Ok(match word {
            "at" => Filter::At(node()?),
            "not-at" => Filter::NotAt(node()?),
            "to" => Filter::To(node()?),
            "not-to" => Filter::NotTo(node()?),
            "with" if knows(Name::Label(value)) => Filter::With(value),
            "with" => return Err(value),
            "before" => Filter::Order(Ordering::Less, clause(value)?),
            "during" => Filter::Order(Ordering::Equal, clause(value)?),
            "after" => Filter::Order(Ordering::Greater, clause(value)?),
            "by" => Filter::NotOrder(Ordering::Greater, clause(value)?),
            "since" => Filter::NotOrder(Ordering::Less, clause(value)?),
            "of" => Filter::Of(clause(value)?),
            "like" => Filter::Like(clause(value)?),
            _ => return Err(word),
        })
    }
}

/// Returns the index of the clause with this `number`, if it is among `clauses` and has a match.
pub(super) fn index_of(number: &str, clauses: &[Clause]) -> Option<usize> {
    let index = number.parse::<usize>().ok()?.checked_sub(1)?;
    (clauses.get(index)?.quantifier != Quantifier::No).then_some(index)
}
