//! Finds the event that wrote a value in a node's state. The page needs that event when the user
//! clicks the value's cell in the inspector.

use crate::InspectorView;
use lesson::Cell;
use lesson::run::Trace;
use sim::time::NodeId;

impl InspectorView<'_> {
    /// Returns the last event up to the cursor that changed a cell on a node's card. The cell is
    /// identified by its row's name and its own label.
    pub fn last_cell_change(self, node: NodeId, row: &str, cell: &str) -> Option<u32> {
        self.has_node(node)
            .then(|| last_cell_change(self.trace(), self.cursor(), node, row, cell))?
    }
}

pub(super) fn last_cell_change(
    trace: &Trace,
    cursor: u32,
    node: NodeId,
    row: &str,
    cell: &str,
) -> Option<u32> {
    let stage = trace.state_queries();
    let find = |at: u32| -> Option<Cell> {
        let card = stage.card(at, node);
        let row = card.rows.iter().find(|one| one.name == row)?;
        row.cells.iter().find(|one| one.label == cell).cloned()
    };
    let current = find(cursor)?;
    // A node's state changes only in its own events, so skip all others except the start.
    let is_own = |at: &u32| {
        let record = trace.record(*at);
        record.node == Some(node) || *at == 0
    };
    let mut origin = None;
    for at in (0..=cursor).rev().filter(is_own) {
        match find(at) {
            Some(earlier) if earlier.has_same_content(&current) => origin = Some(at),
            _ => break,
        }
    }
    origin
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::{Action, Inspect, Route, Session};
    use lesson::link::Link;

    fn open(link: &str) -> Session {
        match Route::open(&catalog(), Link::parse(link)) {
            Route::Lesson(session) => (*session).clone(),
            Route::Home(..) => panic!("{link} does not open"),
        }
    }

    #[test]
    fn a_cell_leads_to_the_event_that_wrote_it() {
        let session = open("vector-clock?at=11");
        let node = NodeId(1);
        // Server S2 counts its own like in event 2. It learns the counter of S1 in event 4.
        for (cell, event) in [("S2", 2), ("S1", 4)] {
            assert_eq!(
                session.inspector().last_cell_change(node, "version vector", cell),
                Some(event),
                "{cell}"
            );
        }
        assert_eq!(session.inspector().last_cell_change(node, "version vector", "S9"), None);
        assert_eq!(session.inspector().last_cell_change(node, "no such row", "S1"), None);
        let asked = Action::Inspect(Inspect::CellOrigin(
            node,
            "version vector".to_string(),
            "S1".to_string(),
        ));
        let session = session.update(&catalog(), asked);
        assert_eq!(session.selected(), Some(view::Target::Event(4)));
    }
}
