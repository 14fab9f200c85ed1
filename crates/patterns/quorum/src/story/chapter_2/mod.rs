//! Chapter 2: overlapping quorums let a read find the latest confirmed write. With R + W ≤ N, its
//! script makes the read miss that write.

mod read;
mod write;

use super::choices::{
    CHOOSING, STAKES, compare_with_fast_reads, how_to_overlap, majority, one_copy, tolerance,
    usual_choice, without_waiting,
};
use super::facts::{Request, is_original, waits_for_quorums};
use super::phrases::{all_clinics, counted, form, replies, spelled};
use super::{Run, chapter_scripts, further_runs};
use crate::engine::message::OpKind;
use crate::scene::cue::{NO_OVERLAP, SETUP};
use crate::{Handoff, Quorum};
use lesson::telling::{Further, Plot, Telling, intern_label};

pub(super) const CHOOSE_QUORUMS: &str = "choose-quorums";

pub(super) const PATTERN: Plot<Quorum> = Plot::new("The pattern", "", pattern)
    .scripts_for_settings(&[chapter_scripts::stale_read])
    .further(&[Further::new(
        CHOOSE_QUORUMS,
        26,
        "Play it with R = 1 and W = 5",
        "r=1&w=5&skip=all&do=1ms.read.D~16ms.crash.E~20ms.write.A.penicillin",
        further_runs::choose_quorums,
    )
    .opening_with("This is a new run, with R\u{a0}=\u{a0}1 and W\u{a0}=\u{a0}5.")
    .starting_after(13)
    .with_script_overrides(&[chapter_scripts::write_after_crash])]);

fn pattern(run: &Run, story: &mut Telling) -> Option<()> {
    if !waits_for_quorums(run.settings) {
        without_waiting(story, "three-of-five", run.settings);
        return None;
    }
    quorum_sizes(run, story);
    let Some(write) = Request::find(run, OpKind::Write, 0) else {
        write::scripted_crash(run, story);
        return None;
    };
    write::begins(run, story, &write)?;
    let read = Request::find(run, OpKind::Read, 0);
    let has_ended = write.ends_before(read.as_ref());
    if has_ended {
        write::ends(run, story, &write)?;
    }
    let read = read?;
    if is_original(run.settings) {
        story.offer(CHOOSE_QUORUMS);
    }
    read::tell(run, story, &write, &read)?;
    if run.settings.n == 1 {
        one_copy(story, CHOOSE_QUORUMS, run.trace.last());
        return Some(());
    }
    if has_ended {
        read::compare_quorums(run, story, &write, &read)?;
    }
    read::repairs(run, story, &read);
    if !is_original(run.settings) {
        choose_quorums(run, story);
    }
    Some(())
}

fn quorum_sizes(run: &Run, story: &mut Telling) {
    let Quorum { n, r, w, .. } = *run.settings;
    let title = if r == w {
        format!("Wait for {} of {}", spelled(r), spelled(n))
    } else {
        format!("Wait for {} to write, {} to read", spelled(w), spelled(r))
    };
    let size = if r != w {
        format!("a set number of the {} clinics", spelled(n))
    } else if r == n {
        all_clinics(run)
    } else {
        format!("{} of the {} clinics", spelled(r), spelled(n))
    };
    let part = story.part("three-of-five", 0, intern_label(title)).cues(&[SETUP]).say(STAKES);
    part.say(format!(
        "Requests wait for a quorum: {size}. A write needs {} {}, and a read {}. Each fills a \
         circle.",
        counted(w, "acknowledgment"),
        form(w, "(ACK)", "(ACKs)"),
        replies(r)
    ));
    part.detail(
        "Each clinic keeps a copy of the chart, and its ACK means “stored”. The settings use the \
         usual letters. N is the number of copies, R the number of replies that a read needs, and \
         W the number of ACKs that a write needs.",
    );
    if run.settings.handoff == Handoff::Sloppy {
        part.detail(
            "This quorum is sloppy: a stand-in can store a write for a clinic that does not \
             answer, and its ACK counts too.",
        );
    }
}

fn choose_quorums(run: &Run, story: &mut Telling) {
    let quorum = run.settings;
    let part = story.part(CHOOSE_QUORUMS, run.trace.last(), CHOOSING);
    part.focus(&["write-row", "read-row"]);
    let is_usual = quorum.n > 2 && quorum.r == majority(quorum) && quorum.w == quorum.r;
    if !quorum.quorums_overlap() {
        part.say(
            "Small quorums answer sooner and survive more crashes, but a missed allergy is too \
             high a price.",
        );
        part.say(how_to_overlap(run));
    } else if is_usual && quorum.handoff != Handoff::Sloppy {
        compare_with_fast_reads(part, quorum);
    } else {
        part.cues(&[NO_OVERLAP]).say(tolerance(quorum)).say(usual_choice(quorum));
    }
}
