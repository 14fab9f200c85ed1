//! The meaning of the reader's faults for the clerks and the database.

use super::Run;
use crate::engine::protocol::DATABASE;
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(_run: &Run, fault: &Disturbance, _event: u32) -> Option<String> {
    let text = match *fault {
        Disturbance::Crash(DATABASE) => {
            "Committed sales are safe on its disk, but no open transaction can commit any more."
        }
        Disturbance::Crash(_) => {
            "The clerk's computer forgets any open transaction. The database is not told, so it \
             keeps that transaction's writes and locks for now."
        }
        Disturbance::Restart(DATABASE) => {
            "It keeps every committed sale, and aborts any transaction that was open."
        }
        Disturbance::Restart(_) => "The clerk's next statement begins a new transaction.",
        Disturbance::Split(_) => {
            "Statements and replies across the cut are lost, and are never sent again. A cut-off \
             clerk keeps any locks for now."
        }
        _ => return None,
    };
    Some(text.to_string())
}
