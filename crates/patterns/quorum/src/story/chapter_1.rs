//! Chapter 1: with R = 1 and W = 1, a read misses a confirmed write.

use super::Run;
use super::facts::{Clinics, Cluster, Request, takes_newest, waits_for_quorums};
use super::phrases::{
    SLOPPY_CAVEAT, all_clinics, back_again, counted, focus_on, form, moved_reader, named, r_and_w,
    replies, spelled, subject, why_too_few,
};
use crate::engine::message::OpKind;
use crate::scene::cue::NO_QUORUMS;
use crate::{Handoff, Quorum};
use lesson::kit::words::capitalize;
use lesson::telling::{Plot, Question, Telling, ToldPart, intern_label};

/// The most clinics between which the labels of [`NO_QUORUMS`] fit.
const LABELED_MAX: u16 = 5;
/// The most words of a failure's cause that leave room in its part to introduce the coordinator.
const SHORT_CAUSE_WORDS: usize = 16;

pub(super) const PROBLEM: Plot<Quorum> =
    Plot::new("The problem", "r=1&w=1&read_repair=off&seed=2", problem)
        .cues(&[NO_QUORUMS])
        .hiding_settings(&["n", "w", "r"]);

const SURE_TO_SEE: Question = Question {
    text: "Doctor 1 was told that the allergy is saved. Is Doctor 2 sure to see it?",
    options: &["Yes, because it was saved", "Yes, because most clinics have it", "No"],
};

fn problem(run: &Run, story: &mut Telling) -> Option<()> {
    let quorum = run.settings;
    if quorum.replies_needed() != 1 || quorum.acks_needed() != 1 || quorum.n > LABELED_MAX {
        story.cues = &[];
    }
    (quorum.n > 1).then(|| five_charts(run, story))?;
    waits_for_quorums(quorum).then_some(())?;
    let write = Request::find(run, OpKind::Write, 0).filter(|write| write.sent.is_some())?;
    let read = Request::find(run, OpKind::Read, 0);
    let has_ended = write.ends_before(read.as_ref());
    if has_ended {
        records_allergy(run, story, &write)?;
    }
    let read = read?;
    let cluster = read.at_begin(run);
    another_clinic(run, story, &read, &cluster);
    has_ended.then_some(())?;
    answer(run, story, &write, &read, &cluster)
}

fn five_charts(run: &Run, story: &mut Telling) {
    let Quorum { n, r, w, .. } = *run.settings;
    let gain = if r.max(w) < n { ", so one outage need not stop treatment" } else { "" };
    let title = intern_label(format!("One patient, {}", counted(n, "chart")));
    story
        .part("five-charts", 0, title)
        .focus(focus_on(&[], "clinic", Clinics::all(run)))
        .say(format!(
            "{} clinics each keep a copy of a patient’s chart{gain}. Every copy is at version 1 \
             (v1): no allergies.",
            capitalize(&spelled(n))
        ))
        .say(moved_reader(run).unwrap_or_default());
}

fn records_allergy(run: &Run, story: &mut Telling, write: &Request) -> Option<()> {
    let is_confirmed = write.is_confirmed(run)?;
    let part = story.part("records-allergy", write.end, "A doctor records an allergy");
    part.focus(&["writer"]).say("[[Doctor 1]] records a penicillin allergy.");
    let cause = (!is_confirmed).then(|| why_too_few(run, write));
    if let Some(cause) = cause.as_ref().filter(|it| it.split(' ').count() > SHORT_CAUSE_WORDS) {
        part.say(format!("The write fails, because {cause}."));
        return Some(());
    }
    part.say(format!(
        "A program at her clinic, the coordinator, sends it to {}.",
        all_clinics(run)
    ));
    if let Some(cause) = cause {
        part.say(format!("It reports a failure, because {cause}."));
        return Some(());
    }
    part.say(format!("After {}, it reports success.", replies(run.settings.w)));
    let old = write.at_end(run).old;
    if !old.is_empty() {
        part.say(format!("{} the old chart.", subject(old, "still has", "still have")));
    }
    Some(())
}

fn another_clinic(run: &Run, story: &mut Telling, read: &Request, cluster: &Cluster) {
    let is_elsewhere = read.op.node.0 != 0;
    let title =
        if is_elsewhere { "The patient visits another clinic" } else { "The patient comes back" };
    let part = story.part("another-clinic", read.begin, title).focus(&["reader"]);
    if let Some(back) = back_again(run, read, cluster) {
        part.say(format!("{back} is back after a crash."));
    }
    part.say(format!(
        "At {}, [[Doctor 2]] wants to prescribe penicillin and opens the chart. Her coordinator \
         asks {} and will trust {}.",
        named(Clinics::only(read.op.node)),
        all_clinics(run),
        first_replies(run)
    ));
}

fn first_replies(run: &Run) -> String {
    match run.settings.r {
        1 => "the first reply".to_string(),
        r => format!("the first {}", replies(r)),
    }
}

fn answer(
    run: &Run,
    story: &mut Telling,
    write: &Request,
    read: &Request,
    cluster: &Cluster,
) -> Option<()> {
    let quorum = run.settings;
    let is_confirmed = write.is_confirmed(run)?;
    let sees_allergy = read.sees_allergy(run).filter(|_| takes_newest(quorum))?;
    // Only a clinic that has lost its copy can confirm the write and then deny it.
    (sees_allergy || read.quorum().among(write.quorum()).is_empty()).then_some(())?;
    let title = if sees_allergy { "The answer" } else { "A dangerous answer" };
    let part = story.part("dangerous-answer", read.end, title);
    part.focus(focus_on(&["reader"], "clinic", read.quorum()));
    if !sees_allergy {
        let saved = if is_confirmed { "the allergy was saved" } else { "an allergy was recorded" };
        old_replies(run, part, read);
        part.say(format!("[[Doctor 2]] sees [[“No allergies”]], although {saved}."));
    } else if !is_confirmed {
        part.say(
            "[[Doctor 2]] sees the allergy, although [[Doctor 1]] was told that the write failed. \
             The clinics that received it have kept it.",
        );
    } else if quorum.quorums_overlap() && quorum.handoff == Handoff::Sloppy {
        part.say(
            "[[Doctor 2]] sees the allergy, because this time a clinic takes part in both the \
             write and the read.",
        );
        part.say(SLOPPY_CAVEAT);
    } else if quorum.quorums_overlap() {
        part.say(format!(
            "[[Doctor 2]] sees the allergy. With {}, at least one of the {} clinics takes part in \
             both the write and the read. The price is more waiting.",
            r_and_w(quorum),
            spelled(quorum.n)
        ));
    } else if !cluster.can_miss(quorum.r) {
        part.say(format!(
            "[[Doctor 2]] sees the allergy, but only by luck: the write has reached more clinics \
             than it waited for. After a slower write, {} could have said [[“No allergies”]].",
            first_replies(run)
        ));
    } else {
        part.say(format!(
            "[[Doctor 2]] sees the allergy, but only by luck: {} early. With other \
             delays, {} could have said [[“No allergies”]].",
            subject(read.new_replies(), "has it and replies", "have it and reply"),
            first_replies(run)
        ));
    }
    if is_confirmed && cluster.can_miss(quorum.r) {
        let old = cluster.old.len();
        let reason = format!(
            "She sees only {}, and {} of the {} clinics still {} the old chart.",
            first_replies(run),
            spelled(old),
            spelled(quorum.n),
            form(old, "has", "have")
        );
        part.answer_question(SURE_TO_SEE, "No", reason);
    }
    Some(())
}

fn old_replies(run: &Run, part: &mut ToldPart, read: &Request) {
    let count = read.quorum().len();
    let lack = if read.quorum().among(read.at_end(run).holders).is_empty() {
        format!("{} not have the write yet", form(count, "does", "do"))
    } else {
        "replied before the write arrived".to_string()
    };
    part.say(format!(
        "{} {} from {}, which {lack}.",
        capitalize(&first_replies(run)),
        form(count, "comes", "come"),
        named(read.quorum())
    ));
}
