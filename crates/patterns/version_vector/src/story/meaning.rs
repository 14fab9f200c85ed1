//! The meaning of the reader's faults for the warehouses.

use super::Run;
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, _: u32) -> Option<String> {
    let text = match *fault {
        Disturbance::Crash(id) | Disturbance::Restart(id) if id.0 >= run.settings.warehouses => {
            "A clerk keeps no record, and forgets in a crash what it has read."
        }
        Disturbance::Crash(_) => {
            "A crashed warehouse misses orders, deliveries and syncs, but its record is safe on \
             its disk. The others do not wait for it."
        }
        Disturbance::Restart(_) => {
            "The warehouse works again with the record on its disk. Only a sync can tell it what \
             the others have written."
        }
        Disturbance::Split(_) => {
            "Each warehouse can take orders on its own. But no sync crosses the cut, so the \
             records on its two sides can drift apart."
        }
        _ => return None,
    };
    Some(text.to_string())
}
