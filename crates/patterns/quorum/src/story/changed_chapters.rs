//! Adapts the script of the last chapter to any number of clinics.

use crate::engine::record::letter;

/// The index of the chapter in which a failed write is seen once and then missed.
const LIMIT: usize = 2;

/// Returns the script of the last chapter for other than five clinics. A majority is down during
/// the write, and the other clinics reply late to the second read.
pub(crate) fn script(chapter: usize, n: u16) -> Option<String> {
    if chapter != LIMIT || n == 5 {
        return None;
    }
    let holders = ((n - 1) / 2).max(1);
    let reader = letter((holders + 1).min(n - 1));
    let mut acts = Vec::new();
    for holder in (0..holders).filter(|_| n > 1) {
        // Clinic A has also sent the write over this connection.
        let second_reply = if holder == 0 { 3 } else { 2 };
        acts.push(format!("0.delay.{}-{reader}.{second_reply}.30ms", letter(holder)));
    }
    let down = || (0..).zip((holders..n).map(letter));
    acts.extend(down().map(|(index, clinic)| format!("{}ms.crash.{clinic}", 1 + index)));
    acts.push("6ms.write.A.penicillin".to_string());
    acts.extend(down().map(|(index, clinic)| format!("{}ms.restart.{clinic}", 120 + index)));
    Some(format!("do={}~130ms.read.{reader}~180ms.read.{reader}&skip=all", acts.join("~")))
}
