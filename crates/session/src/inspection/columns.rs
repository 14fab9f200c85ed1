//! The inspector's entry-by-entry comparison of two nodes' counters, such as version vectors.
//! Decides which nodes can be compared, and formats the result: "every entry ≤, one <: A is behind
//! B".
//!
//! For example, `[1, 0]` is behind `[1, 1]`, because no entry is greater and one is less. `[1, 0]`
//! and `[0, 1]` are concurrent, because each is ahead in one entry.

use crate::InspectorView;
use lesson::Cell;
use lesson::text::capitalize;
use sim::time::NodeId;
use std::cmp::Ordering;

/// One entry of both vectors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The entry's label, such as a node's code.
    pub label: String,
    /// The value in the first vector.
    pub first: u64,
    /// The value in the second vector.
    pub second: u64,
}

impl Column {
    /// Returns `<`, `=` or `>`, comparing the first value with the second.
    pub fn sign(&self) -> &'static str {
        match self.first.cmp(&self.second) {
            Ordering::Less => "<",
            Ordering::Equal => "=",
            Ordering::Greater => ">",
        }
    }
}

/// Returns the partial order of the two vectors, or `None` if they are concurrent.
pub fn order(columns: &[Column]) -> Option<Ordering> {
    let behind = columns.iter().any(|column| column.first < column.second);
    let ahead = columns.iter().any(|column| column.first > column.second);
    match (behind, ahead) {
        (false, false) => Some(Ordering::Equal),
        (true, false) => Some(Ordering::Less),
        (false, true) => Some(Ordering::Greater),
        (true, true) => None,
    }
}

/// Describes the order in terms of the entries: "every entry ≤, one <".
pub fn describe_order(columns: &[Column]) -> String {
    let count = |order: Ordering| {
        columns.iter().filter(|column| column.first.cmp(&column.second) == order).count()
    };
    let count_text = |many: usize| match many {
        1 => "one".to_string(),
        many => many.to_string(),
    };
    match order(columns) {
        Some(Ordering::Equal) => "every entry =".to_string(),
        Some(Ordering::Less) => format!("every entry ≤, {} <", count_text(count(Ordering::Less))),
        Some(Ordering::Greater) => {
            format!("every entry ≥, {} >", count_text(count(Ordering::Greater)))
        }
        None => "one entry is <, another >; neither is ahead".to_string(),
    }
}

/// An element-wise comparison of two nodes' counters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CounterComparison {
    /// The two nodes.
    pub nodes: (NodeId, NodeId),
    /// The entries of both nodes. A missing entry counts as 0.
    pub columns: Vec<Column>,
    /// The conclusion, as a sentence.
    pub words: String,
}

impl InspectorView<'_> {
    /// Returns the nodes whose counters can currently be compared with those of `node`.
    pub fn comparable_nodes(self, node: NodeId) -> Vec<NodeId> {
        let cards = self.trace().state_queries().brief_cards(self.cursor());
        let kind = |node: NodeId| self.trace().cast[node.index()].kind;
        let own = cards.get(node.index()).and_then(|card| counts(&card.cells));
        if own.is_none() {
            return Vec::new();
        }
        let others = (0..).map(NodeId).take(cards.len()).filter(|other| *other != node);
        let is_comparable = |other: &NodeId| {
            let (Some(own), Some(others)) = (&own, counts(&cards[other.index()].cells)) else {
                return false;
            };
            // Nodes of the same kind are comparable even if their cells share no label, as with the
            // vectors `{S1: 1}` and `{S2: 1}`.
            let shared = own.iter().any(|(label, _)| others.iter().any(|(it, _)| it == label));
            shared || kind(node) == kind(*other)
        };
        others.filter(is_comparable).collect()
    }

    /// Compares `node` with the node chosen for comparison, or else with the hovered node. Returns
    /// `None` unless `node` is selected and the two are comparable.
    pub fn compare_counters(self, node: NodeId) -> Option<CounterComparison> {
        let other = self.counterpart(node)?;
        let cards = self.trace().state_queries().brief_cards(self.cursor());
        let (first, second) =
            (counts(&cards[node.index()].cells)?, counts(&cards[other.index()].cells)?);
        let columns = columns(&first, &second);
        let (a, b) = (self.trace().name(node), self.trace().name(other));
        let entries = describe_order(&columns);
        let sentence = match order(&columns) {
            Some(Ordering::Equal) => format!("{entries}: {a} and {b} say the same."),
            Some(Ordering::Less) => format!("{entries}: {a} is behind {b}."),
            Some(Ordering::Greater) => format!("{entries}: {a} is ahead of {b}."),
            None => format!("{entries}: what {a} and {b} say is concurrent."),
        };
        Some(CounterComparison { nodes: (node, other), columns, words: capitalize(&sentence) })
    }

    fn counterpart(self, node: NodeId) -> Option<NodeId> {
        use view::Target;
        let hovered_node = match self.selection().hovered() {
            Some(Target::Node(other)) if self.selected() == Some(Target::Node(node)) => Some(other),
            _ => None,
        };
        let chosen = self
            .selection()
            .compared_node()
            .filter(|_| self.selected() == Some(Target::Node(node)));
        let other = chosen.or(hovered_node)?;
        self.comparable_nodes(node).contains(&other).then_some(other)
    }
}

/// Parses a row of cells into pairs of label and counter. Returns `None` if the row is empty, if a
/// cell is not an integer, or if a cell has a `group`, which marks it as a log entry.
fn counts(cells: &[Cell]) -> Option<Vec<(&str, u64)>> {
    let count = |cell: &'_ Cell| cell.value.parse().ok().filter(|_| cell.group.is_none());
    let all = cells.iter().map(|cell| Some((cell.label.as_str(), count(cell)?)));
    all.collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())
}

/// Returns a column for each label in either row, starting with those of the first row.
fn columns(first: &[(&str, u64)], second: &[(&str, u64)]) -> Vec<Column> {
    let count_in = |row: &[(&str, u64)], label: &str| {
        row.iter().find(|(it, _)| *it == label).map_or(0, |(_, count)| *count)
    };
    let only_second = second.iter().filter(|(label, _)| first.iter().all(|(it, _)| it != label));
    let labels = first.iter().chain(only_second).map(|(label, _)| *label);
    let column = |label: &str| Column {
        label: label.to_string(),
        first: count_in(first, label),
        second: count_in(second, label),
    };
    labels.map(column).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_compared_entry_by_entry() {
        for (first, second, expected) in [
            (&[("S1", 1), ("S2", 0)][..], &[("S1", 0), ("S2", 1)][..], "one entry is <, another >"),
            (&[("S1", 1), ("S2", 0)], &[("S1", 1), ("S2", 1)], "every entry ≤, one <"),
            (&[("S1", 2), ("S2", 2)], &[("S1", 1), ("S2", 1)], "every entry ≥, 2 >"),
            (&[("S1", 1)], &[("S2", 1)], "one entry is <, another >"),
            (&[("S1", 1)], &[("S1", 1), ("S2", 0)], "every entry ="),
            (&[("S1", 1)], &[("S2", 4), ("S1", 1)], "every entry ≤, one <"),
        ] {
            let columns = columns(first, second);
            assert!(describe_order(&columns).starts_with(expected), "{first:?} {second:?}");
            let signs: String = columns.iter().map(Column::sign).collect();
            assert_eq!(signs.contains('<') && signs.contains('>'), order(&columns).is_none());
        }
    }

    #[test]
    fn only_whole_numbers_are_counts() {
        assert_eq!(counts(&[]), None);
        assert_eq!(counts(&[Cell::new("1", "3"), Cell::new("2", "x=4")]), None);
        assert_eq!(counts(&[Cell::new("a", 3)]), Some(vec![("a", 3)]));
        assert_eq!(counts(&[Cell { group: Some(1), ..Cell::new("a", 3) }]), None);
    }
}
