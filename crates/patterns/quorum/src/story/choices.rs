//! The sentences that weigh a choice of N, R and W, with which the chapters and further runs end.

use super::Run;
use super::facts::would_succeed;
use super::phrases::{form, r_and_w, setting, spelled};
use crate::engine::message::OpKind;
use crate::scene::cue::{NO_OVERLAP, TRADE_OFF};
use crate::{Handoff, Quorum};
use lesson::telling::{Telling, ToldPart};

pub(super) const STAKES: &str = "Doctors must not miss an allergy in a patient’s chart.";

pub(super) const NEEDS_CLINICS: &str =
    "Larger quorums help only if both the write and the read can reach enough clinics.";

pub(super) const CHOOSING: &str = "Choosing R and W";

pub(super) fn one_copy(story: &mut Telling, id: &'static str, event: u32) {
    story.part(id, event, "The price of one copy").focus(&["clinic-A"]).say(
        "With one clinic (N\u{a0}=\u{a0}1), there is no second copy that could be out of date. But \
         while that clinic is down, no doctor can read or change the chart.",
    );
}

pub(super) fn majority(quorum: &Quorum) -> u16 {
    quorum.n / 2 + 1
}

/// Compares majorities with R = 1 and W = N, for three or more clinics.
pub(super) fn compare_with_fast_reads(part: &mut ToldPart, quorum: &Quorum) {
    part.cues(&[NO_OVERLAP, TRADE_OFF]).keep_cues().say(usual_choice(quorum)).say(format!(
        "Reading one clinic (R\u{a0}=\u{a0}1) is faster, but safe only with {}. Then one \
         [[crashed]] clinic stops all writes.",
        setting('W', quorum.n)
    ));
}

pub(super) fn usual_choice(quorum: &Quorum) -> String {
    if quorum.n < 3 {
        return "It takes three clinics for both reads and writes to survive a crash safely."
            .into();
    }
    let size = majority(quorum);
    format!(
        "{} and {} is the usual choice, because it survives {}.",
        setting('R', size),
        setting('W', size),
        crashes(quorum.n - size)
    )
}

/// Says how many crashes reads and writes survive. Returns nothing if stand-ins can replace
/// crashed clinics.
pub(super) fn tolerance(quorum: &Quorum) -> String {
    if quorum.handoff == Handoff::Sloppy {
        return String::new();
    }
    let reads = quorum.crashes_survived(OpKind::Read);
    let writes = quorum.crashes_survived(OpKind::Write);
    if reads == writes {
        return format!("With {}, {}.", r_and_w(quorum), survive("requests", reads));
    }
    let conjunction = if reads.min(writes) == 0 { "but" } else { "and" };
    let [reads, writes] = [survive("reads", reads), survive("writes", writes)];
    format!("With {}, {reads}, {conjunction} {writes}.", r_and_w(quorum))
}

/// Returns "reads survive two crashes".
pub(super) fn survive(requests: &str, count: u16) -> String {
    if count == 0 {
        return format!("one crash stops all {requests}");
    }
    format!("{requests} survive {}", crashes(count))
}

fn crashes(count: u16) -> String {
    format!("{} {}", spelled(count), form(count, "crash", "crashes"))
}

/// Returns the least R with which the quorums overlap.
pub(super) fn overlapping_r(quorum: &Quorum) -> u16 {
    quorum.n - quorum.w + 1
}

/// Advises how to make the quorums overlap, as far as the faults of this run allow that.
pub(super) fn how_to_overlap(run: &Run) -> String {
    let quorum = run.settings;
    let r = overlapping_r(quorum);
    let w = quorum.n - quorum.r + 1;
    let mut changes = Vec::new();
    if would_succeed(run, r, quorum.w) {
        changes.push(format!("R to {r}"));
    }
    // With W = N, a write fails while any clinic is down.
    if w < quorum.n && would_succeed(run, quorum.r, w) {
        changes.push(format!("W to {w}"));
    }
    if changes.is_empty() {
        return NEEDS_CLINICS.to_string();
    }
    format!("To make the quorums overlap, raise {}.", changes.join(" or "))
}

/// Opens a chapter in which a rule is off, so that requests do not wait for their quorums.
pub(super) fn without_waiting(story: &mut Telling, id: &'static str, quorum: &Quorum) {
    let part = story.part(id, 0, "Requests that do not wait").say(STAKES);
    part.say("Every request should wait for a quorum of the clinics.");
    if quorum.acks_needed() != quorum.w {
        part.say("In this run, a write is confirmed without any acknowledgment (ACK).");
    }
    if quorum.replies_needed() != quorum.r {
        part.say("In this run, a read trusts its first reply.");
    }
}
