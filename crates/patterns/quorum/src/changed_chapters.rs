//! Carries the chapters over to other values of N, R and W: the script of the last chapter for any
//! number of clinics, and the conditions under which a chapter's text is still true.

use super::Quorum;
use super::message::Note;
use super::record::{Copy, letter};
use super::story::{Now, completed_read, missed};
use crate::kit::story::find_note;
use crate::lesson::narration::Narration;
use crate::sim::NodeId;

/// The index of the chapter in which a failed write is seen once and then missed.
const LIMIT: usize = 2;

/// Returns the script of the last chapter for other than five clinics. A majority is down during
/// the write, and the other clinics reply late to the second read.
pub(super) fn script(chapter: usize, n: u16) -> Option<String> {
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

/// Declares the chapters' texts that can replace general ones. All of them assume five clinics.
pub(super) fn keep_texts(narration: Narration<Quorum>) -> Narration<Quorum> {
    narration
        .keeps("read", "another-clinic", |now| now.protocol.r == 1 && down(now).is_empty())
        .keeps("answer", "dangerous-answer", |now| {
            repliers(now) == "D" && sees_no_allergies(now) && missed(now).is_some()
        })
        .keeps("write", "to-every-clinic", |now| now.protocol.w == 3 && down(now) == "E")
        .keeps("confirmed", "three-acks", |now| {
            now.protocol.w == 3 && holders(now) == "ABC" && down(now) == "E"
        })
        .keeps("read", "asks-every-clinic", |now| {
            let holders = holders(now);
            now.protocol.r == 3 && !holders.is_empty() && !holders.contains(['D', 'E'])
        })
        .keeps("write", "three-down", |now| now.protocol.w == 3 && down(now).len() == 3)
        .keeps("write-fails", "not-undone", |now| now.protocol.w == 3 && holders(now) == "AB")
        .keeps("answer", "finds-allergy", |now| repliers(now) == "BDE" && holders(now) == "AB")
        .keeps("answer", "disappears-again", |now| repliers(now) == "CDE" && sees_no_allergies(now))
}

/// Returns the letters of the clinics that match `is_included`.
fn letters(now: &Now, is_included: impl Fn(NodeId) -> bool) -> String {
    now.protocol.replicas().filter(|id| is_included(*id)).map(|id| letter(id.0)).collect()
}

fn down(now: &Now) -> String {
    letters(now, |id| !now.world.is_up(id))
}

/// Returns the clinics that have the chapter's write.
fn holders(now: &Now) -> String {
    letters(now, |id| now.world.node(id).copy != Copy::default())
}

/// Returns the clinics whose replies completed this step's read.
fn repliers(now: &Now) -> String {
    let repliers = find_note(now, |_, note| {
        let Note::Answered { heard, .. } = note else { return None };
        Some(letters(now, |id| heard.iter().any(|(from, _)| *from == id)))
    });
    repliers.unwrap_or_default()
}

fn sees_no_allergies(now: &Now) -> bool {
    completed_read(now).is_some_and(|(_, copy)| *copy == Copy::default())
}
