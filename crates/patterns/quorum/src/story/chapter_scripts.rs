//! The scripts with which the chapters and their further runs make their points for any N, R and W.
//! A delay or a drop names its message by its number on the connection.

use super::facts::is_original;
use crate::Quorum;
use crate::engine::record::letter;
use lesson::telling::intern_label;

const WRITE: &str = "6ms.write.A.penicillin";

/// Chapter 2: if the quorums need not overlap, keeps the write from R clinics and lets them reply
/// first. The default scenario still runs.
pub(super) fn stale_read(quorum: &Quorum) -> Option<String> {
    let Quorum { n, r, w, .. } = *quorum;
    if quorum.quorums_overlap() {
        return None;
    }
    let reader = scenario_reader(n);
    // The scenario crashes the last clinic if N ≥ 3, and slows the one before it if N ≥ 5.
    let already_old = (u16::from(n >= 3) + u16::from(n >= 5)).min(n - w);
    let holders = n - r.max(already_old);
    let mut interventions: Vec<String> =
        (holders..n - already_old).map(|to| delay(0, to, 1, 60)).collect();
    for holder in 0..holders {
        // Clinic A has also sent the write to the reader, and the reader has sent itself the read.
        let reply = if holder == 0 || holder == reader { 2 } else { 1 };
        interventions.push(delay(holder, reader, reply, 20));
    }
    Some(format!("do={}", interventions.join("~")))
}

/// Returns the link of chapter 2 in which the read misses the write, if the quorums allow that.
pub(super) fn stale_read_query(quorum: &Quorum) -> Option<&'static str> {
    let Quorum { n, r, w, .. } = quorum;
    Some(intern_label(format!("n={n}&r={r}&w={w}&{}&note=chapter.2", stale_read(quorum)?)))
}

/// The further run of chapter 2: a read, and then a write while the last clinic is down.
pub(super) fn write_after_crash(quorum: &Quorum) -> Option<String> {
    let reader = letter(quorum.n.saturating_sub(2));
    let last = letter(quorum.n - 1);
    let script = format!("do=1ms.read.{reader}~16ms.crash.{last}~20ms.write.A.penicillin&skip=all");
    (quorum.n != 5).then_some(script)
}

/// Chapter 3: a majority is down during the write, and the other clinics reply late to the second
/// read.
pub(super) fn outage(quorum: &Quorum) -> Option<String> {
    let n = quorum.n;
    if n == 5 {
        return None;
    }
    let (holders, reader) = minority_and_reader(n);
    let mut interventions = Vec::new();
    for holder in (0..holders).filter(|_| n > 1) {
        // Clinic A has also sent the write over this connection.
        let second_reply = if holder == 0 { 3 } else { 2 };
        interventions.push(delay(holder, reader, second_reply, 30));
    }
    let down = || (0..).zip((holders..n).map(letter));
    interventions.extend(down().map(|(index, clinic)| format!("{}ms.crash.{clinic}", 1 + index)));
    interventions.push(WRITE.to_string());
    interventions
        .extend(down().map(|(index, clinic)| format!("{}ms.restart.{clinic}", 120 + index)));
    Some(with_two_reads(&interventions, reader))
}

/// The first further run of chapter 3.
pub(super) fn write_back(quorum: &Quorum) -> Option<String> {
    (!is_original(quorum)).then(|| least_write_back(quorum.n, quorum.w))
}

/// Returns the link of the first further run of chapter 3 for other quorums than its own.
pub(super) fn write_back_query(n: u16, r: u16, w: u16) -> &'static str {
    const SETTINGS: &str = "read_repair=off&write_back=on&latency=constant";
    intern_label(format!(
        "{SETTINGS}&n={n}&r={r}&w={w}&{}&note=chapter.3.6",
        least_write_back(n, w)
    ))
}

/// Returns the worst case for write-back. The write reaches a minority, the first read's write-back
/// reaches only W clinics, and those reply last to the second read.
fn least_write_back(n: u16, w: u16) -> String {
    let (minority, reader) = minority_and_reader(n);
    let mut interventions: Vec<String> = (minority.min(w)..n).map(|to| lose(0, to, 2)).collect();
    interventions.extend((w..n).map(|to| lose(reader, to, if to == reader { 3 } else { 2 })));
    for holder in (0..w).filter(|_| w < n) {
        let second_reply = match holder {
            0 => 5,
            _ if holder == reader => 6,
            _ => 3,
        };
        interventions.push(delay(holder, reader, second_reply, 7));
    }
    interventions.push(WRITE.to_string());
    with_two_reads(&interventions, reader)
}

/// The second further run of chapter 3: without a Clinic D, Doctor 2 writes at the last clinic.
pub(super) fn two_writes(quorum: &Quorum) -> Option<String> {
    let last = letter(quorum.n - 1);
    (quorum.n < 4).then(|| format!("do={WRITE}~7ms.write.{last}.latex&skip=all"))
}

/// Returns the clinic of the read in chapters 1 and 2.
pub(super) fn scenario_reader(n: u16) -> u16 {
    if n >= 5 { n - 2 } else { 1 % n }
}

/// Returns the number of clinics that get the write in chapter 3, and the clinic of the reads.
pub(super) fn minority_and_reader(n: u16) -> (u16, u16) {
    let minority = ((n - 1) / 2).max(1);
    (minority, (minority + 1).min(n - 1))
}

fn with_two_reads(interventions: &[String], reader: u16) -> String {
    let reader = letter(reader);
    format!("do={}~130ms.read.{reader}~180ms.read.{reader}&skip=all", interventions.join("~"))
}

fn delay(from: u16, to: u16, number: u16, ms: u16) -> String {
    format!("0.delay.{}-{}.{number}.{ms}ms", letter(from), letter(to))
}

fn lose(from: u16, to: u16, number: u16) -> String {
    format!("0.drop.{}-{}.{number}", letter(from), letter(to))
}
