//! Names, counts and clauses that several chapters share.

use super::Run;
use super::chapter_scripts::{minority_and_reader, scenario_reader};
use super::facts::{Clinics, Cluster, Obstacles, Order, Request, crashed_before, takes_newest};
use crate::engine::message::OpKind;
use crate::engine::record::letter;
use crate::{Handoff, Quorum, Workload};
use lesson::kit::words;
use lesson::telling::intern_all;

pub(super) const OVERLAP: &str = "R\u{a0}+\u{a0}W\u{a0}>\u{a0}N";

/// The sentence that takes back the promise of an overlap.
pub(super) const SLOPPY_CAVEAT: &str = "In a sloppy quorum, stand-ins can replace clinics, so \
    R\u{a0}+\u{a0}W\u{a0}>\u{a0}N does not guarantee an overlap.";

pub(super) fn spelled(count: u16) -> String {
    words::number_in_words(count.into())
}

/// Returns the form of a word for `count` things.
pub(super) fn form(count: u16, one: &'static str, several: &'static str) -> &'static str {
    if count == 1 { one } else { several }
}

/// Returns "one clinic" or "two clinics".
pub(super) fn counted(count: u16, noun: &str) -> String {
    words::count_in_words(count.into(), noun)
}

pub(super) fn replies(count: u16) -> String {
    format!("{} {}", spelled(count), form(count, "reply", "replies"))
}

/// Returns "the only", "both" or "all five".
pub(super) fn every(count: u16) -> String {
    match count {
        1 => "the only".to_string(),
        2 => "both".to_string(),
        _ => format!("all {}", spelled(count)),
    }
}

pub(super) fn all_clinics(run: &Run) -> String {
    format!("{} {}", every(run.settings.n), form(run.settings.n, "clinic", "clinics"))
}

/// Returns "first" for 1, and so on up to 9.
pub(super) fn ordinal(number: u16) -> &'static str {
    const ALL: [&str; 9] =
        ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"];
    ALL.get(usize::from(number).wrapping_sub(1)).unwrap_or(&"next")
}

/// Returns "R = 3".
pub(super) fn setting(name: char, value: u16) -> String {
    format!("{name}\u{a0}=\u{a0}{value}")
}

/// Returns "R = 3 and W = 3".
pub(super) fn r_and_w(quorum: &Quorum) -> String {
    format!("{} and {}", setting('R', quorum.r), setting('W', quorum.w))
}

/// Lists clinics by letter, as in "A, B, or C".
pub(super) fn letters(clinics: Clinics, conjunction: &str) -> String {
    let letters: Vec<String> = clinics.iter().map(|id| letter(id.0).to_string()).collect();
    match &letters[..] {
        [first, second] => format!("{first} {conjunction} {second}"),
        [all @ .., last] if !all.is_empty() => format!("{}, {conjunction} {last}", all.join(", ")),
        _ => letters.concat(),
    }
}

/// Names one or two clinics as marked words, and more by their letters.
pub(super) fn named(clinics: Clinics) -> String {
    if clinics.len() > 2 {
        return format!("Clinics {}", letters(clinics, "and"));
    }
    let names: Vec<String> =
        clinics.iter().map(|id| format!("[[Clinic {}]]", letter(id.0))).collect();
    names.join(" and ")
}

/// Names clinics as the subject of a verb.
pub(super) fn subject(clinics: Clinics, one: &'static str, several: &'static str) -> String {
    format!("{} {}", named(clinics), form(clinics.len(), one, several))
}

/// Returns "only two clinics lack".
pub(super) fn few_lack(old: Clinics) -> String {
    if old.is_empty() {
        return "no clinic lacks".to_string();
    }
    format!("only {} {}", counted(old.len(), "clinic"), form(old.len(), "lacks", "lack"))
}

/// Joins the clauses that are about at least one clinic.
pub(super) fn clauses(all: &[(Clinics, String)]) -> String {
    let apt = all.iter().filter(|(clinics, _)| !clinics.is_empty());
    apt.map(|(_, clause)| clause.as_str()).collect::<Vec<_>>().join(", and ")
}

/// Returns a clause about what keeps `clinics` out of `request` up to `event`. It may be empty.
pub(super) fn why_silent(run: &Run, request: &Request, clinics: Clinics, event: u32) -> String {
    let Obstacles { down, paused, cut, lost, held, delayed, late, senders, .. } =
        request.obstacles(run, clinics, event);
    let running = Clinics::matching(run, &|id| run.crash_or_pause(id, event).is_none());
    let [back, resumed] = [down, paused].map(|stopped| stopped.among(running));
    let [down, paused] = [down, paused].map(|stopped| stopped.without(running));
    let way = |group: Clinics| match group.among(senders) {
        replying if replying.is_empty() => format!("to {}", named(group)),
        replying if replying == group => format!("from {}", named(group)),
        _ => format!("to or from {}", named(group)),
    };
    let messages = |group: Clinics| match group.len() {
        1 => format!("a message {} is", way(group)),
        _ => format!("messages {} are", way(group)),
    };
    clauses(&[
        (down, format!("{} [[crashed]]", subject(down, "has", "have"))),
        (back, format!("{} down", subject(back, "was", "were"))),
        (paused, format!("{} paused", subject(paused, "is", "are"))),
        (resumed, format!("{} paused", subject(resumed, "was", "were"))),
        (cut, format!("the cut blocks messages {}", way(cut))),
        (lost, format!("{} lost", messages(lost))),
        (held, format!("{} held back", messages(held))),
        (delayed, format!("{} delayed", messages(delayed))),
        (late, format!("{} not reply in time", subject(late, "does", "do"))),
    ])
}

/// Says that faults, rather than timing, keep old charts from answering `read` alone, if they do.
pub(super) fn why_no_old_quorum(run: &Run, read: &Request) -> Option<String> {
    let needed = read.new_replies().len();
    let unheard = read.at_end(run).old.without(read.quorum());
    let Obstacles { delayed, late, unhindered, .. } = read.obstacles(run, unheard, read.end);
    let blocked = unheard.without(delayed).without(late).without(unhindered);
    let is_decisive = unheard.len() >= needed && unheard.without(blocked).len() < needed;
    (is_decisive && takes_newest(run.settings)).then(|| {
        let why = why_silent(run, read, blocked, read.end);
        format!("Too few old charts reply to fill the quorum, because {why}.")
    })
}

/// Returns a clause about the clinics that leave `request` short of replies.
pub(super) fn why_too_few(run: &Run, request: &Request) -> String {
    why_silent(run, request, Clinics::all(run), request.end)
}

/// Returns the sentence that a `group` of this size is too small for a quorum, if it is.
pub(super) fn no_quorum(run: &Run, group: u16) -> Option<String> {
    let quorum = run.settings;
    let lacks_acks = group < quorum.acks_needed() && quorum.handoff != Handoff::Sloppy;
    let request = match (group < quorum.replies_needed(), lacks_acks) {
        (true, true) => "any",
        (true, false) => "a read",
        (false, true) => "a write",
        (false, false) => return None,
    };
    Some(match group {
        0 => "No clinic is running now.".to_string(),
        _ => format!(
            "For now, a new request reaches at most {}, too few for {request} quorum.",
            counted(group, "clinic")
        ),
    })
}

/// Returns the one clinic, other than that of `read`, which has restarted with the old chart.
pub(super) fn back_again(run: &Run, read: &Request, cluster: &Cluster) -> Option<String> {
    let back = crashed_before(run, read.begin).among(cluster.old).without(cluster.down);
    let back = back.without(Clinics::only(read.op.node));
    (back.len() == 1).then(|| named(back))
}

/// Says that the script for this N has Doctor 2 read at another clinic than usual, if it does.
/// A fault of either clinic then affects her differently, whatever the quorums are.
pub(super) fn moved_reader(run: &Run) -> Option<String> {
    let Quorum { n, workload, .. } = *run.settings;
    let clinic = Order::all(run, &[]).iter().find(|it| it.kind == OpKind::Read)?.clinic.0;
    let is_scripted = [scenario_reader(n), minority_and_reader(n).1].contains(&clinic);
    let clinic = letter(clinic);
    let n = setting('N', n);
    (is_scripted && clinic != 'D' && workload == Workload::Scenario)
        .then(|| format!("With {n}, [[Doctor 2]] has moved from Clinic D to Clinic {clinic}."))
}

/// Returns a focus on the items with these `keys`, and on the item `prefix` of each of `clinics`.
pub(super) fn focus_on(keys: &[&str], prefix: &str, clinics: Clinics) -> &'static [&'static str] {
    let mut all: Vec<String> = keys.iter().map(ToString::to_string).collect();
    all.extend(clinics.iter().map(|id| format!("{prefix}-{}", letter(id.0))));
    intern_all(all)
}
