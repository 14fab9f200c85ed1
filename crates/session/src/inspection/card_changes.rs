//! The inspector's sentence "This step changed…", which compares a node's card before and after the
//! current event. If many cells of a row changed, the sentence names only the row.

use crate::Session;
use lesson::inspect;
use sim::time::NodeId;

/// A change that one step made to a node's card. Both values are `None` if a row is reported as
/// changed without details.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The name of the row, cell or mark that changed. A mark points to a position in a row of
    /// cells, such as the commit index in a log.
    pub name: String,
    /// The old value, or `None` if the row was added.
    pub was: Option<String>,
    /// The new value, or `None` if the row was removed.
    pub is: Option<String>,
}

impl Session {
    /// Returns the changes that the current event made to the card of `node`.
    pub fn card_changes(&self, node: NodeId) -> Vec<Change> {
        let Some(before) = self.cursor.checked_sub(1).filter(|_| self.has_node(node)) else {
            return Vec::new();
        };
        let stage = self.trace.state_queries();
        let (old, new) = (stage.card(before, node), stage.card(self.cursor, node));
        let (old, new) = (&old, &new);
        let value = |rows: &[inspect::Row], name: &str| {
            let row = rows.iter().find(|row| row.name == name);
            row.map(|row| row.value.clone())
        };
        let names = inspect::changed_row_names(old, new).into_iter();
        let mut changes: Vec<Change> = names
            .flat_map(|name| {
                let was = old.rows.iter().find(|row| row.name == name);
                match (was, new.rows.iter().find(|row| row.name == name)) {
                    (Some(old), Some(new)) if !new.cells.is_empty() => cell_changes(old, new),
                    _ => vec![Change {
                        name: name.to_string(),
                        was: value(&old.rows, name),
                        is: value(&new.rows, name),
                    }],
                }
            })
            .collect();
        let gone = old.rows.iter().filter(|row| value(&new.rows, &row.name).is_none());
        changes.extend(gone.map(|row| Change {
            name: row.name.clone(),
            was: Some(row.value.clone()),
            is: None,
        }));
        changes
    }

    /// Describes the current event's changes to the card of `node` in a sentence.
    pub fn describe_changes(&self, node: NodeId) -> String {
        let one = |change: &Change| {
            let name = &change.name;
            match (&change.was, &change.is) {
                (Some(was), Some(is)) if was != is => format!("{name} from {was} to {is}"),
                (None, Some(is)) => format!("{name}: {is}"),
                (Some(_), None) => format!("{name} (gone)"),
                _ => name.clone(),
            }
        };
        let changes: Vec<String> = self.card_changes(node).iter().map(one).collect();
        match changes.as_slice() {
            [] if !self.has_node(node) => String::new(),
            [] if self.cursor == 0 => "This is the start.".to_string(),
            [] => format!("This step changed nothing at {}.", self.trace.name(node)),
            [one] => format!("This step changed {one}."),
            all if all.iter().any(|one| one.contains(',')) => {
                format!("This step changed {}.", all.join("; "))
            }
            [all @ .., last] => format!("This step changed {} and {last}.", all.join(", ")),
        }
    }
}

/// Maximum number of changed cells in a row that are listed individually.
const CELLS_LISTED_MAX: usize = 3;

/// Returns a change for each changed cell of a row, and for up to `CELLS_LISTED_MAX` moved marks.
/// If no cell or mark changed, or too many cells did, returns one change that only names the row.
fn cell_changes(old: &inspect::Row, new: &inspect::Row) -> Vec<Change> {
    let diffs = inspect::diff_cells(&old.cells, &new.cells);
    let changed: Vec<_> = diffs.iter().filter(|one| one.changed()).collect();
    let moved: Vec<_> = new.marks.iter().filter(|mark| mark.moved(&old.marks)).collect();
    if changed.len() + moved.len() == 0 || changed.len() > CELLS_LISTED_MAX {
        return vec![Change { name: new.name.clone(), was: None, is: None }];
    }
    let value = |cell: &inspect::Cell| cell.value.clone();
    let cells = changed.into_iter().map(|one| Change {
        name: format!("{} {}", new.name, one.label()),
        was: one.before.map(value),
        is: one.after.map(value),
    });
    let marks = moved.into_iter().take(CELLS_LISTED_MAX).map(|mark| Change {
        name: mark.title(),
        was: mark.among(&old.marks).map(|was| was.value.clone()),
        is: Some(mark.value.clone()),
    });
    cells.chain(marks).collect()
}
