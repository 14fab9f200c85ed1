//! The parts that have runs of their own: the choice of R and W, write-back, and two writes at
//! almost the same time. The reader can change N, R and W in these runs too.

use super::Run;
use super::chapter_2::CHOOSE_QUORUMS;
use super::chapter_3::{TWO_WRITES, WRITE_BACK_FIRST};
use super::choices::{
    CHOOSING, compare_with_fast_reads, how_to_overlap, majority, one_copy, tolerance, usual_choice,
};
use super::facts::{Clinics, Request, is_original, takes_newest, waits_for_quorums};
use super::phrases::{
    OVERLAP, counted, focus_on, form, r_and_w, setting, spelled, subject, why_too_few,
};
use crate::engine::message::{Message, OpKind};
use crate::scene::cue::{NO_OVERLAP, TWO_WRITERS, WRITE_BACK};
use crate::{Handoff, Quorum};
use lesson::telling::Telling;

pub(super) const WRITE_BACK_TITLE: &str = "Write back before answering";

pub(super) fn choose_quorums(run: &Run, story: &mut Telling) -> Option<()> {
    let quorum = run.settings;
    let Quorum { n, r, w, .. } = *quorum;
    if n == 1 {
        one_copy(story, CHOOSE_QUORUMS, run.trace.last());
        return Some(());
    }
    waits_for_quorums(quorum).then_some(())?;
    Request::find(run, OpKind::Read, 0)?;
    let write = Request::find(run, OpKind::Write, 0).filter(|write| write.sent.is_some())?;
    let is_confirmed = write.is_confirmed(run)?;
    let down = write.at_end(run).down.without(write.quorum());
    (!down.is_empty()).then_some(())?;
    let part = story.part(CHOOSE_QUORUMS, write.end, CHOOSING);
    part.focus(focus_on(&["writer"], "clinic", down)).cues(&[NO_OVERLAP]).keep_cues();
    if !is_confirmed && r == 1 && w == n && n > 2 {
        compare_with_fast_reads(part, quorum);
    } else if !is_confirmed {
        let why = why_too_few(run, &write);
        part.say(format!("With {}, the write fails, because {why}.", setting('W', w)));
        part.say(usual_choice(quorum));
    } else {
        part.say(format!(
            "{} [[crashed]], but the write is confirmed.",
            subject(down, "has", "have")
        ));
        if !quorum.quorums_overlap() {
            part.say(format!("However, with {}, a read can miss it.", r_and_w(quorum)));
            part.say(how_to_overlap(run));
        } else if r == majority(quorum) && w == r {
            part.say(usual_choice(quorum));
        } else {
            part.say(tolerance(quorum));
        }
    }
    Some(())
}

pub(super) fn write_back_fixes(quorum: &Quorum) -> String {
    let target = match quorum.w {
        1 => "that clinic".to_string(),
        w => format!("one of those {}", spelled(w)),
    };
    let effect = if quorum.handoff == Handoff::Sloppy {
        "Unless stand-ins take their place, the allergy then stays visible.".to_string()
    } else {
        format!("The next read must reach {target}, so the allergy stays visible.")
    };
    format!(
        "The fix is called write-back: a read first stores what it found at {}, and only then \
         answers. {effect}",
        counted(quorum.w, "clinic")
    )
}

pub(super) fn write_back(run: &Run, story: &mut Telling) -> Option<()> {
    let quorum = run.settings;
    let is_confirmed = Request::find(run, OpKind::Write, 0)?.is_confirmed(run);
    let first = Request::find(run, OpKind::Read, 0).filter(|read| read.writes_back.is_some())?;
    let second = Request::find(run, OpKind::Read, 1).filter(|second| first.end < second.begin)?;
    first.sees_allergy(run)?.then_some(())?;
    let still_sees = second.sees_allergy(run)?;
    (still_sees || !quorum.quorums_overlap()).then_some(())?;
    let part = story.part(WRITE_BACK_FIRST, second.end, WRITE_BACK_TITLE);
    part.focus(&["reader"]).cues(&[WRITE_BACK]).keep_cues();
    let stores = format!(
        "With write-back, a read stores what it found at {} before it answers.",
        counted(quorum.w, "clinic")
    );
    if !still_sees {
        part.say(stores).say(format!(
            "But with {}, the next read can miss {}, and [[Doctor 2]] sees [[“No allergies”]]. \
             Write-back also needs {OVERLAP}.",
            r_and_w(quorum),
            form(quorum.w, "that clinic", "them")
        ));
    } else if !quorum.quorums_overlap() || !takes_newest(quorum) {
        part.say(stores).say(format!(
            "The next read still finds the allergy, but only by luck. To be sure, it needs \
             {OVERLAP} and must return its newest reply."
        ));
    } else if is_confirmed == Some(true) {
        part.say(stores).say(format!(
            "Here that only costs time: with {}, the write is confirmed, so the overlap already \
             keeps the allergy visible.",
            setting('W', quorum.w)
        ));
    } else {
        part.say(write_back_fixes(quorum));
    }
    if second.at_begin(run).holders.len() == quorum.w && quorum.w < quorum.n {
        part.detail(format!(
            "This run shows the worst case: only {} {} v2 when the next read begins.",
            counted(quorum.w, "clinic"),
            form(quorum.w, "has", "have")
        ));
    }
    part.detail(
        "Read repair happens after the doctor has her answer, so she may read again before the \
         repair is done. Write-back comes before the answer. To behave like a single copy \
         (linearizable), the clinics also need versions that do not depend on clocks. So a write \
         must first ask a quorum for the highest version, and then use a higher one. Both rules \
         together are the ABD algorithm, and the Write-back setting turns on both.",
    );
    Some(())
}

pub(super) fn two_writes(run: &Run, story: &mut Telling) -> Option<()> {
    let quorum = run.settings;
    let earlier = Request::find(run, OpKind::Write, 0)?;
    let later = Request::find(run, OpKind::Write, 1)?;
    (earlier.is_confirmed(run)? && later.is_confirmed(run)?).then_some(())?;
    let mut acks =
        run.end.deliveries().filter(|(_, sent)| matches!(sent.message, Message::Ack { .. }));
    let (event, _) = acks.next_back()?;
    let [keep_earlier, keep_later] = [&earlier, &later].map(|write| keepers(run, event, write));
    let keeps_both = !keep_earlier.among(keep_later).is_empty();
    (keeps_both || (keep_earlier.is_empty() && !keep_later.is_empty())).then_some(())?;
    let part = story.part(TWO_WRITES, event, "Two writes at almost the same time");
    part.focus(&["writer", "write-row"]).cues(&[TWO_WRITERS]).keep_cues();
    part.say("Suppose both doctors write at almost the same time.");
    let clinics_keep = form(quorum.n, "the clinic keeps", "clinics keep");
    if keeps_both {
        part.say(format!(
            "Both writes are confirmed, and with siblings allowed, {clinics_keep} both \
             versions. No allergy is lost, but the next reader has to merge them."
        ));
        return Some(());
    }
    part.say(format!(
        "Both writes are confirmed, but {clinics_keep} only the later one. The penicillin allergy \
         is silently lost."
    ));
    part.say(if is_original(quorum) {
        "To prevent that, clinics can keep both versions (siblings)."
    } else {
        "No R or W prevents that, but keeping both versions (siblings) does."
    });
    if quorum.uses_timestamps() {
        part.detail(
            "With siblings, the next reader gets both versions and merges them. Without them, the \
             timestamps decide. A clinic whose clock is behind gives too early a timestamp, so \
             even the later write can lose. If all writes must take effect in one order, let one \
             machine order them, as in the lesson on Raft.",
        );
    }
    part.button("See both writes kept", "conflict=siblings&do=6ms.write.B.latex");
    Some(())
}

/// Returns the clinics that have the value of `write` at `event`.
fn keepers(run: &Run, event: u32, write: &Request) -> Clinics {
    run.at(event, |shot| Clinics::matching(run, &|id| write.is_in(&shot.world.node(id).copy)))
}
