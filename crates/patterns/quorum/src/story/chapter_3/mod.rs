//! Chapter 3: a read returns older data than the one before. This file tells the write during the
//! outage, and the first read.

mod second_read;

use super::choices::{one_copy, without_waiting};
use super::facts::{Clinics, Request, is_original, takes_newest, waits_for_quorums};
use super::phrases::{
    all_clinics, counted, every, focus_on, form, letters, moved_reader, named, replies, setting,
    spelled, subject,
};
use super::{Run, chapter_scripts, further_runs};
use crate::Quorum;
use crate::engine::algorithm::Line;
use crate::engine::message::OpKind;
use crate::scene::cue::{RESTARTS, SETUP};
use lesson::kit::words::capitalize;
use lesson::telling::{Further, Plot, Telling, intern_label};

pub(super) const WRITE_BACK_FIRST: &str = "write-back-first";
pub(super) const TWO_WRITES: &str = "two-writers";
const PLAY_WRITE_BACK: &str = "Play it with write-back";

const QUERY: &str = "read_repair=off&latency=constant&skip=all&do=0.delay.A-D.2.30ms~\
                     0.delay.C-D.1.20ms~0.delay.A-D.3.30ms~0.delay.B-D.2.20ms~1ms.crash.C~\
                     2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin~120ms.restart.C~\
                     121ms.restart.D~122ms.restart.E~130ms.read.D~180ms.read.D";
const WRITE_BACK_QUERY: &str = "read_repair=off&write_back=on&latency=constant&skip=all&\
                                do=0.drop.A-C.2~0.drop.A-D.2~0.drop.A-E.2~0.delay.A-D.3.30ms~\
                                0.delay.C-D.1.20ms~0.delay.A-D.5.7ms~0.delay.B-D.3.7ms~\
                                6ms.write.A.penicillin~130ms.read.D~180ms.read.D";
const TWO_WRITES_QUERY: &str =
    "latency=constant&skip=all&do=6ms.write.A.penicillin~7ms.write.D.latex";

pub(super) const LIMIT: Plot<Quorum> = Plot::new("Where it breaks", QUERY, limit)
    .scripts_for_settings(&[chapter_scripts::outage])
    .further(&[
        Further::new(
            WRITE_BACK_FIRST,
            40,
            PLAY_WRITE_BACK,
            WRITE_BACK_QUERY,
            further_runs::write_back,
        )
        .opening_with("This is a new run, with write-back.")
        .with_script_overrides(&[chapter_scripts::write_back]),
        Further::new(
            TWO_WRITES,
            41,
            "Play the two writes",
            TWO_WRITES_QUERY,
            further_runs::two_writes,
        )
        .opening_with("This is a new run, in which both doctors write at once.")
        .starting_after(2)
        .with_script_overrides(&[chapter_scripts::two_writes]),
    ]);

fn limit(run: &Run, story: &mut Telling) -> Option<()> {
    if !waits_for_quorums(run.settings) {
        without_waiting(story, "same-quorums", run.settings);
        return None;
    }
    same_quorums(run, story);
    let told = write_and_reads(run, story);
    // That run shows a problem of its own, however this one ends.
    if run.settings.n > 1 {
        story.offer(TWO_WRITES);
    }
    told
}

fn write_and_reads(run: &Run, story: &mut Telling) -> Option<()> {
    let write = Request::find(run, OpKind::Write, 0)?;
    let down = write.at_begin(run).down;
    if run.settings.n > 1 {
        clinics_down(run, story, &write)?;
    }
    if write.sent.is_none() {
        return nothing_written(run, story, &write);
    }
    let first = Request::find(run, OpKind::Read, 0);
    if write.ends_before(first.as_ref()) {
        write_ends(run, story, &write)?;
    }
    let first = first?;
    finds_allergy(run, story, &first, down)?;
    let second = Request::find(run, OpKind::Read, 1).filter(|second| first.end < second.begin)?;
    if run.settings.n == 1 {
        return second.sees_allergy(run)?.then(|| one_copy(story, WRITE_BACK_FIRST, second.end));
    }
    second_read::tell(run, story, &write, &first, &second)?;
    announce_two_writes(run, story);
    Some(())
}

fn same_quorums(run: &Run, story: &mut Telling) {
    let Quorum { n, r, w, .. } = *run.settings;
    let acks = counted(w, "ACK");
    let (title, needs) = if is_original(run.settings) {
        ("The same quorums, a worse day", format!(", and a write still needs {acks}"))
    } else {
        let needs = format!(". A write needs {acks}, and a read needs {}", replies(r));
        (form(n, "One clinic", "A worse day"), needs)
    };
    story
        .part("same-quorums", 0, title)
        .focus(&["rules"])
        .cues(&[SETUP])
        .say(format!(
            "{} {} “No allergies” again{needs}. Read repair is {} in this run.",
            capitalize(&every(n)),
            form(n, "chart says", "charts say"),
            if run.settings.is_enabled(Line::ReadRepair) { "on" } else { "off" }
        ))
        .say(moved_reader(run).unwrap_or_default());
}

fn clinics_down(run: &Run, story: &mut Telling, write: &Request) -> Option<()> {
    let cluster = write.at_begin(run);
    let down = Some(cluster.down.len()).filter(|down| *down > 0)?;
    let crashed = counted(down, "clinic");
    let title = format!("{} {} down", capitalize(&crashed), form(down, "is", "are"));
    let part = story.part("three-down", write.begin, intern_label(title)).focus(&["writer"]);
    part.say(format!(
        "[[Doctor 1]] records the allergy after {crashed} {} [[crashed]].",
        form(down, "has", "have")
    ));
    let able = spelled(cluster.reachable.len());
    let needed = spelled(run.settings.w);
    part.say(if cluster.reachable.len() < run.settings.w {
        format!("Only {able} can answer, and the write needs {needed}.")
    } else {
        format!("{} can still answer, and the write needs only {needed}.", capitalize(&able))
    });
    Some(())
}

/// Tells a run with Write-back on, in which the write fails while it asks for the highest version.
fn nothing_written(run: &Run, story: &mut Telling, write: &Request) -> Option<()> {
    (!write.is_confirmed(run)?).then_some(())?;
    story.part("not-undone", write.end, "The write asks first").focus(&["writer"]).say(format!(
        "Write-back is on, so a write first needs the versions of {}. Too few reply, and the \
         write fails before any clinic has stored it.",
        counted(run.settings.r, "clinic")
    ));
    Request::find(run, OpKind::Read, 0)?.sees_allergy(run)?;
    let second = Request::find(run, OpKind::Read, 1)?;
    second.sees_allergy(run)?;
    story.part("disappears-again", second.end, "Two reads").focus(&["reader"]).say(
        "[[Doctor 2]] reads twice and sees [[“No allergies”]] both times. The answers agree, but \
         [[Doctor 1]] has to record the allergy again.",
    );
    announce_two_writes(run, story);
    Some(())
}

fn write_ends(run: &Run, story: &mut Telling, write: &Request) -> Option<()> {
    let w = run.settings.w;
    let is_confirmed = write.is_confirmed(run)?;
    let cluster = write.at_end(run);
    (!cluster.holders.is_empty()).then_some(())?;
    let title =
        if is_confirmed { "The write is confirmed" } else { "The write fails but is not undone" };
    let part = story.part("not-undone", write.end, title);
    part.focus(focus_on(&["writer"], "clinic", cluster.holders));
    if is_confirmed {
        let rest =
            format!(", but {} the old chart", subject(cluster.old, "still has", "still have"));
        part.say(format!(
            "With {}, {} {} enough. [[Doctor 1]] is told that the allergy is saved{}.",
            setting('W', w),
            counted(w, "ACK"),
            form(w, "is", "are"),
            if cluster.old.is_empty() { "" } else { &rest }
        ));
    } else {
        part.say(format!(
            "Without a quorum, the write times out. Nothing rolls it back: {} v2. [[Doctor 1]] \
             cannot tell whether it was saved.",
            subject(cluster.holders, "keeps", "keep")
        ));
    }
    Some(())
}

fn finds_allergy(run: &Run, story: &mut Telling, read: &Request, crashed: Clinics) -> Option<()> {
    read.sees_allergy(run)?.then_some(())?;
    let part = story.part("finds-allergy", read.end, "One read finds the allergy");
    part.focus(&["reader"]);
    let down = read.at_end(run).down;
    if !crashed.is_empty() && down.is_empty() {
        part.cues(&[RESTARTS]);
        part.say(form(crashed.len(), "The clinic is back.", "The clinics are back."));
    }
    let new = read.new_replies();
    let holders = if new == read.quorum() {
        form(new.len(), "It has", "They have").to_string()
    } else {
        subject(new, "has", "have")
    };
    part.say(format!(
        "[[Doctor 2]] opens the chart, and {}. {holders} v2, so she sees the allergy.",
        reply_first(run, read)
    ));
    if !takes_newest(run.settings) && new != read.quorum() {
        part.say("By luck, the very first reply has it.");
    }
    Some(())
}

/// Returns "B, D, and E reply first".
fn reply_first(run: &Run, read: &Request) -> String {
    let Quorum { n, r, .. } = *run.settings;
    if r == n {
        format!("{} {}", all_clinics(run), form(n, "replies", "reply"))
    } else if r == 1 {
        format!("{} replies first", named(read.quorum()))
    } else {
        format!("{} reply first", letters(read.quorum(), "and"))
    }
}

fn announce_two_writes(run: &Run, story: &mut Telling) {
    if let Some(last) = story.parts.last_mut().filter(|_| !is_original(run.settings)) {
        last.say("The last example has the original settings.");
    }
}
