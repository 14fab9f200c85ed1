//! Adapts the script of the third chapter to the number of warehouses.

use crate::engine::version::letter;
use crate::lesson::Values;
use crate::sim::NodeId;

/// Returns the script of the third chapter, whose partition names every warehouse.
pub(crate) fn script(chapter: usize, values: &Values) -> Option<String> {
    let warehouses = values.count("warehouses") as u16;
    let others: Vec<String> = (1..warehouses).map(|id| letter(NodeId(id)).to_string()).collect();
    (chapter == 2 && warehouses != 3).then(|| {
        format!(
            "skip=all&do=2ms.split.A.{}~10ms.ship.A.1~12ms.sync.A~30ms.ship.B.1~100ms.heal~\
             110ms.sync.A~140ms.sync.B",
            others.join(",")
        )
    })
}
