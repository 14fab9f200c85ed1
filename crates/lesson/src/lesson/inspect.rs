//! The types that describe a node's state for its card and the inspector: rows, cells, pictures and
//! tones. A tone is a status, such as good or bad, that is shown as a color. Comparing two cards
//! gives the rows and cells that changed.
//!
//! None of the types contains markup.

use serde::{Deserialize, Serialize};
use sim::time::Time;

/// The semantic status of an element, which determines its border, color and symbol.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Tone {
    /// Neutral.
    #[default]
    Plain,
    /// In an active role, such as coordinator, leader or lease holder.
    Active,
    /// Correct or healthy.
    Good,
    /// Stale, suspected or in doubt.
    Warn,
    /// Violated, crashed or lost.
    Bad,
}

/// Whether a value survives a crash.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Durability {
    /// On stable storage.
    Durable,
    /// In memory; a crash loses it.
    Volatile,
}

/// An ongoing state of a node, such as "in doubt: t1" or "holds the lease".
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NodeState {
    /// A short label. A state that recurs uses the same label.
    pub words: String,
    /// The state's tone.
    pub tone: Tone,
    /// Short labels of the state's parallel branches, such as concurrent versions. The diagram
    /// draws them as a fork in the node's lane. If empty, the state is drawn as a bar.
    pub strands: Vec<String>,
    /// The expected expiry time, if the state expires. It is in global time, not on the node's
    /// clock. It assumes that the clock keeps its rate and nothing intervenes.
    pub until: Option<Time>,
    /// The name of the resource, such as "the lease", if at most one node should hold it at a time.
    pub sole: Option<&'static str>,
}

impl NodeState {
    /// Creates a state that is drawn as a bar.
    pub fn new(words: impl ToString, tone: Tone) -> NodeState {
        let words = words.to_string();
        NodeState { words, tone, strands: Vec::new(), until: None, sole: None }
    }

    /// Whether `later` is the same state, ignoring its expiry time.
    pub fn is_same_state(&self, later: &NodeState) -> bool {
        let NodeState { words, tone, strands, until: _, sole } = self;
        (words, tone, strands, sole) == (&later.words, &later.tone, &later.strands, &later.sole)
    }
}

/// One cell in a row, such as an entry of a vector clock or a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cell {
    /// The cell's key, such as "S1" or "3". It must be unique in its row, because a diff pairs old
    /// and new cells by it.
    pub label: String,
    /// The value, in a few characters.
    pub value: String,
    /// The tooltip. May be empty.
    pub about: String,
    /// Whether the value survives a crash.
    pub keep: Durability,
    /// The cell's tone.
    pub tone: Tone,
    /// The cell's group, such as the term of a log entry. Cells of one group share a color and show
    /// the group's number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<u64>,
}

impl Cell {
    /// Creates a volatile cell with a plain tone.
    pub fn new(label: impl ToString, value: impl ToString) -> Cell {
        let (label, value) = (label.to_string(), value.to_string());
        let (about, keep) = (String::new(), Durability::Volatile);
        Cell { label, value, about, keep, tone: Tone::Plain, group: None }
    }

    /// Whether the label, value and group equal those of `other`, regardless of durability, tone
    /// and tooltip.
    pub fn has_same_content(&self, other: &Cell) -> bool {
        (&self.label, &self.value, self.group) == (&other.label, &other.value, other.group)
    }
}

/// A symbol in badges or flags that the diagram's legend explains.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LegendSymbol {
    /// A vector of counters, such as `[2, 1]`.
    Vector,
    /// `<`, for a version that is older than another.
    Older,
    /// `∥`, for concurrent versions.
    Concurrent,
}

/// Whether any cell has a group, as log entries do. Such a row is drawn as a strip.
pub fn has_groups(cells: &[Cell]) -> bool {
    cells.iter().any(|cell| cell.group.is_some())
}

/// A position in a row of cells, such as the commit index or a follower's match index.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CellMarker {
    /// The name, such as "commit". Marks with the same name are drawn alike.
    pub name: String,
    /// The node that the mark is about, such as "B" in "match of B". Empty for a node's own mark,
    /// such as its commit index. A node's own mark covers every cell up to its position.
    pub whose: String,
    /// The position in the pattern's own terms, such as a log index.
    pub value: String,
    /// The 1-based index of the marked cell. 0 means before the first cell, and the number of cells
    /// plus 1 means the next free slot.
    pub at: u32,
}

impl CellMarker {
    /// Creates a node's own mark, such as its commit index. `at` is the cell's 1-based index.
    pub fn new(name: &str, value: impl ToString, at: u32) -> CellMarker {
        CellMarker { name: name.to_string(), whose: String::new(), value: value.to_string(), at }
    }

    /// Sets the node that the mark refers to.
    pub fn of(self, whose: impl ToString) -> CellMarker {
        CellMarker { whose: whose.to_string(), ..self }
    }

    /// Returns the mark in `others` with the same name and node.
    pub fn among<'m>(&self, others: &'m [CellMarker]) -> Option<&'m CellMarker> {
        others.iter().find(|other| (&other.name, &other.whose) == (&self.name, &self.whose))
    }

    /// Whether the mark's value differs from that of the same mark in `before`. Returns false if
    /// `before` does not have the mark.
    pub fn moved(&self, before: &[CellMarker]) -> bool {
        self.among(before).is_some_and(|old| old.value != self.value)
    }

    /// Returns the displayed title, such as "commit" or "match of B".
    pub fn title(&self) -> String {
        if self.whose.is_empty() {
            self.name.clone()
        } else {
            format!("{} of {}", self.name, self.whose)
        }
    }
}

/// Returns the distinct names of `marks`, in order of first appearance.
pub fn mark_names<'m>(marks: impl IntoIterator<Item = &'m CellMarker>) -> Vec<&'m str> {
    let mut names: Vec<&str> = Vec::new();
    for mark in marks {
        if !names.contains(&mark.name.as_str()) {
            names.push(&mark.name);
        }
    }
    names
}

/// Converts a vector clock, given as (key, counter) pairs, to one cell per pair. The cell with the
/// key `own` is highlighted. `label` and `about` return a cell's label and tooltip.
pub fn clock_cells<K: Copy + PartialEq>(
    entries: impl IntoIterator<Item = (K, u64)>,
    own: K,
    keep: Durability,
    label: impl Fn(K) -> String,
    about: impl Fn(K, u64) -> String,
) -> Vec<Cell> {
    let cell = |(key, count): (K, u64)| {
        let tone = if key == own { Tone::Active } else { Tone::Plain };
        let about = about(key, count);
        Cell { about, keep, tone, ..Cell::new(label(key), count) }
    };
    entries.into_iter().map(cell).collect()
}

/// One line of a card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    /// The row's name. It must be unique in its card, because a diff pairs old and new rows by it.
    pub name: String,
    /// The value as text. For a row of cells, a summary of all of them.
    pub value: String,
    /// The value as cells. Empty for a plain row.
    pub cells: Vec<Cell>,
    /// Marked positions in the cells.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub marks: Vec<CellMarker>,
    /// Whether the value survives a crash.
    pub keep: Durability,
    /// The row's tone.
    pub tone: Tone,
}

impl Row {
    /// Creates a durable row.
    pub fn durable(name: &str, value: impl ToString) -> Row {
        let (name, value, keep) = (name.to_string(), value.to_string(), Durability::Durable);
        Row { name, value, cells: Vec::new(), marks: Vec::new(), keep, tone: Tone::Plain }
    }

    /// Creates a volatile row.
    pub fn volatile(name: &str, value: impl ToString) -> Row {
        Row { keep: Durability::Volatile, ..Row::durable(name, value) }
    }

    /// Sets the cells that display the value.
    pub fn cells(self, cells: Vec<Cell>) -> Row {
        Row { cells, ..self }
    }

    /// Sets the marked positions in the cells.
    pub fn marks(self, marks: Vec<CellMarker>) -> Row {
        Row { marks, ..self }
    }

    /// Sets the tone.
    pub fn tone(self, tone: Tone) -> Row {
        Row { tone, ..self }
    }
}

/// A picture of a node's data, drawn on its card instead of a line of text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Picture {
    /// A patient's chart on a clipboard.
    Chart {
        /// The note on the chart.
        note: String,
        /// Whether the note only says that nothing is recorded.
        is_blank: bool,
    },
    /// A heart with a like count.
    Likes {
        /// Number of likes.
        count: i64,
    },
    /// Money in an account.
    Money {
        /// The balance.
        amount: String,
        /// A pending or completed change, such as "−$1,000".
        change: Option<String>,
        /// Whether the account is locked.
        is_locked: bool,
    },
    /// The pulse of a monitored node.
    Pulse {
        /// Number of heartbeats missed since the last one that arrived.
        missed: u8,
        /// The suspicion level, as a percentage of the threshold for taking action.
        level: u16,
        /// The alert threshold, on the same scale as `level`, or `None` if there are no alerts.
        alert: Option<u8>,
    },
    /// Stock in crates, with one pile for each version.
    Crates {
        /// The item count of each version.
        piles: Vec<i64>,
    },
    /// A price.
    Price {
        /// The displayed price.
        price: String,
        /// A caption for the node's countdown, if it has one. The remaining time comes from
        /// [`Stage::countdown`](crate::Stage::countdown).
        time: Option<String>,
    },
    /// A gauge, drawn beside a log.
    Gauge {
        /// The needle's position, from 0 to 100.
        value: u8,
        /// The position from which the value is too high.
        limit: u8,
        /// The reading, as text.
        words: String,
    },
    /// Data that a node stores for others.
    Data {
        /// A short label for the data, such as "positions" or a price.
        value: String,
        /// The age of the data, such as "up to date" or "2 s old".
        about: String,
    },
}

/// A node's state at one moment, prepared for display.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Card {
    /// A summary in a few characters, such as a version or a term. It is shown in the diagram and
    /// on the stage (the picture of the nodes). Filled in from
    /// [`Lesson::badge`](super::Lesson::badge).
    pub badge: String,
    /// The badge's tone.
    pub badge_tone: Tone,
    /// One short line for the stage.
    pub line: String,
    /// A picture that replaces `line` if there is room.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture: Option<Picture>,
    /// A row of cells for the stage, such as a clock or a log.
    pub cells: Vec<Cell>,
    /// Marked positions in the cells.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub marks: Vec<CellMarker>,
    /// The tone of the node as a whole.
    pub tone: Tone,
    /// The detailed state, shown in the inspector.
    pub rows: Vec<Row>,
}

/// The old and the new version of a cell. At least one is present.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct CellDiff<'c> {
    /// The old cell, or `None` if the cell was added.
    pub before: Option<&'c Cell>,
    /// The new cell, or `None` if the cell was removed.
    pub after: Option<&'c Cell>,
}

impl<'c> CellDiff<'c> {
    /// Returns the cell's label.
    pub fn label(&self) -> &'c str {
        self.after.or(self.before).map_or("", |cell| &cell.label)
    }

    /// Whether the cell changed.
    pub fn changed(&self) -> bool {
        self.before != self.after
    }
}

/// Diffs two rows: pairs each cell of `after` with the cell in `before` that has its label, then
/// lists the removed cells.
pub fn diff_cells<'c>(before: &'c [Cell], after: &'c [Cell]) -> Vec<CellDiff<'c>> {
    // Try the same index first. Cells rarely move, so this avoids a search for each cell.
    let find = |cells: &'c [Cell], at: usize, label: &str| {
        let same = |cell: &&Cell| cell.label == label;
        cells.get(at).filter(same).or_else(|| cells.iter().find(same))
    };
    let present = after.iter().enumerate();
    let present = present
        .map(|(at, cell)| CellDiff { before: find(before, at, &cell.label), after: Some(cell) });
    let removed = before.iter().enumerate();
    let removed = removed.filter(|(at, cell)| find(after, *at, &cell.label).is_none());
    present.chain(removed.map(|(_, cell)| CellDiff { before: Some(cell), after: None })).collect()
}

/// Returns the names of the rows in `after` that are new or differ from `before`. A row's tone is
/// ignored, because it can change without any change to this node, as when a write at another node
/// makes the value stale.
pub fn changed_row_names<'c>(before: &Card, after: &'c Card) -> Vec<&'c str> {
    let same = |old: &Row, new: &Row| *old == Row { tone: old.tone, ..new.clone() };
    let is_unchanged =
        |row: &Row| before.rows.iter().any(|old| old.name == row.name && same(old, row));
    after.rows.iter().filter(|row| !is_unchanged(row)).map(|row| row.name.as_str()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_matched_by_label() {
        let row = |cells: &[(&str, &str)]| -> Vec<Cell> {
            cells.iter().map(|(label, value)| Cell::new(label, value)).collect()
        };
        let diff = |before: &[(&str, &str)], after: &[(&str, &str)]| -> Vec<String> {
            let (before, after) = (row(before), row(after));
            let value = |cell: Option<&Cell>| cell.map_or("-".to_string(), |it| it.value.clone());
            let all = diff_cells(&before, &after);
            let changed = all.iter().filter(|one| one.changed());
            changed.map(|one| format!("{}>{}", value(one.before), value(one.after))).collect()
        };
        assert_eq!(diff(&[("S1", "1"), ("S2", "0")], &[("S1", "1"), ("S2", "3")]), ["0>3"]);
        assert_eq!(diff(&[("1", "x"), ("2", "y")], &[("2", "y"), ("3", "z")]), ["->z", "x>-"]);
        assert_eq!(diff(&[], &[("S1", "1")]), ["->1"]);
        assert_eq!(diff(&[("S1", "1")], &[("S1", "1")]), [""; 0]);
    }

    #[test]
    fn a_new_tone_does_not_count_as_a_change() {
        let card = |value: &str, tone: Tone| Card {
            rows: vec![Row { tone, ..Row::durable("likes", value) }],
            ..Card::default()
        };
        let stale = card("1", Tone::Warn);
        assert_eq!(changed_row_names(&card("1", Tone::Plain), &stale), [""; 0]);
        assert_eq!(changed_row_names(&card("0", Tone::Warn), &stale), ["likes"]);
    }
}
