//! Adapts the script of the third chapter to the number of warehouses.

use super::facts::A;
use crate::VersionVectors;
use crate::engine::version::letter;

/// Returns the script of the third chapter, whose partition names every warehouse.
pub(super) fn limit(settings: &VersionVectors) -> Option<String> {
    let others: Vec<String> = settings.others(A).map(|id| letter(id).to_string()).collect();
    (settings.warehouses != 3).then(|| {
        format!(
            "skip=all&do=2ms.split.A.{}~10ms.ship.A.1~12ms.sync.A~30ms.ship.B.1~100ms.heal~\
             110ms.sync.A~140ms.sync.B",
            others.join(",")
        )
    })
}
