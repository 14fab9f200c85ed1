//! Chapter 3: a zombie ships a parcel twice. `poison.rs` has the chapter's second half.

use super::facts::{ANA_1, PACKER_1, Pause, Removal, Repeat, event_of, packer_of, shipped};
use super::further_runs::{AT_LEAST_ONCE, AT_MOST_ONCE, FURTHER_RUNS, IDEMPOTENT};
use super::wording::{COMMIT_FIRST, ONE_PACKER, anas, focus_on, tell_in_order, why_not_replaced};
use super::{Run, poison};
use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::message::Order;
use crate::engine::note::Note;
use crate::engine::packer::Stage;
use crate::engine::protocol::Cluster;
use lesson::telling::{Plot, Question, Telling, intern_label};

const QUERY: &str = "off=dedup&skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~\
                     5s.resume.P1~6s.poison.S.Ben~6.2s.order.S.Ben~6.4s.order.S.Ben";

pub(super) const LIMIT: Plot<MessageQueue> =
    Plot::new("Where it breaks", QUERY, tell).further(FURTHER_RUNS);

const ANA_2: Order = Order { number: 2, nth: 2, ..ANA_1 };

const RESUMES: &str = "Packer 1 resumes";

const WHAT_IS_STOPPED: Question = Question {
    text: "Packer 1 resumes, still holding Ana 1. What can the broker stop?",
    options: &["Its parcel", "Its commit", "Both"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    run.end.world.broker()?;
    two_orders(run, story);
    if run.end.world.history().shipped_twice.is_some() {
        story.offer(IDEMPOTENT);
    }
    tell_in_order(run, story, &[paused_packer, poison::tell])?;
    story.offer(AT_LEAST_ONCE);
    story.offer(AT_MOST_ONCE);
    Some(())
}

fn two_orders(run: &Run, story: &mut Telling) {
    let checks = if run.settings.is_on(Line::Dedup) { "still" } else { "no longer" };
    story.part("two-orders", 0, "A packer can be slow").focus(&["packer-1"]).say(format!(
        "[[Ana]] wants 2 parcels. Even without a crash, a process can pause for seconds, as in a \
         long garbage collection. The [[dock]] {checks} checks for repeats."
    ));
}

fn paused_packer(run: &Run, story: &mut Telling) -> Option<()> {
    let pause = Pause::find(run)?;
    let pauses = match pause.job.stage {
        Stage::Packing => "[[Packer 1]] pauses while packing.",
        Stage::Shipping => "[[Packer 1]] pauses right after packing.",
        Stage::Committing => return None,
    };
    let Some(removal) = pause.removal else { return tolerated_pause(run, story, &pause, pauses) };
    let part = story.part("long-pause", removal.at, "A long pause").focus(&["packer-1", "inset"]);
    part.say(pauses).say(format!(
        "The [[broker]] cannot tell a pause from a crash, so it rebalances. That starts \
         generation {}: each assignment of the partitions has a new number.",
        removal.generation
    ));
    // The successor may get no order before the pause ends. The chapter then goes on without it.
    takes_over(run, story, &pause, removal);
    if run.settings.commits_before() {
        return late_parcel(run, story, &pause);
    }
    let commit = if run.settings.is_on(Line::Fence) {
        rejected_commit(run, story, &pause)?
    } else {
        accepted_commit(run, story, &pause)?
    };
    repeat(run, story, &pause, commit)
}

fn tolerated_pause(run: &Run, story: &mut Telling, pause: &Pause, pauses: &str) -> Option<()> {
    let order = pause.job.order;
    let reason = why_not_replaced(run, pause)?;
    story
        .part("long-pause", pause.from, "A long pause")
        .focus(&["packer-1"])
        .say(pauses)
        .say(reason);
    let at =
        shipped(run, order).filter(|at| *at > pause.to && Repeat::find(run, order).is_none())?;
    story.part("resumes", at, RESUMES).focus(&["packer-1", "dock"]).say(format!(
        "No other packer has taken {}, so it ships only once. The price is that her partition \
         stood still for the whole pause.",
        anas(order)
    ));
    Some(())
}

fn takes_over(run: &Run, story: &mut Telling, pause: &Pause, removal: Removal) -> Option<()> {
    let Some(packer) = removal.successor else {
        let cause = if run.settings.packers == 1 { ONE_PACKER } else { "With the others gone too" };
        story.part("takes-over", removal.at, "An empty group").focus(&["broker"]).say(format!(
            "{cause}, no packer is left to take over. [[Ana]]’s partition has no owner, so she \
             has to wait."
        ));
        return Some(());
    };
    let meanwhile = |note| {
        let event = event_of(run, removal.at, note)?;
        (event < pause.to && packer_of(run, event) == Some(packer)).then_some(event)
    };
    let order = pause.job.order;
    let both_done = meanwhile(Note::Took(ANA_1)).and(meanwhile(Note::Committed {
        partition: 0,
        from: 1,
        to: 2,
    }));
    let (at, text) = if run.settings.commits_before() {
        let text = format!(
            "{COMMIT_FIRST}, the flag had already passed [[Ana]]’s first order. So \
             [[{packer}]] packs only her second."
        );
        (meanwhile(Note::Shipped(ANA_2)).or(meanwhile(Note::Took(ANA_2)))?, text)
    } else {
        let text = format!(
            "[[Packer 1]] paused before its commit, so [[{packer}]] starts again at {}.",
            anas(order)
        );
        (both_done.or(meanwhile(Note::Took(order)))?, text)
    };
    let part = story.part("takes-over", at, intern_label(format!("{packer} takes over")));
    part.focus(focus_on(packer, &[])).say(text);
    if both_done.is_some() {
        part.say("It ships and commits both of her orders, which moves the flag to 2.");
    }
    Some(())
}

fn zombie(pause: &Pause) -> String {
    let has_successor = pause.removal.is_some_and(|removal| removal.successor.is_some());
    let fate = if has_successor { "replaced" } else { "removed" };
    format!("[[Packer 1]] is a zombie: {fate}, but still working.")
}

/// Tells the zombie that committed before its pause.
fn late_parcel(run: &Run, story: &mut Telling, pause: &Pause) -> Option<()> {
    let at = shipped(run, ANA_1).filter(|at| *at > pause.to)?;
    let part = story.part("resumes", at, RESUMES).focus(&["packer-1", "dock"]).say(zombie(pause));
    if shipped(run, ANA_2).is_some_and(|second| second < at) {
        part.say(
            "No other packer got [[Ana]]’s first order, so it ships once, but after her second.",
        );
    } else {
        part.say(format!(
            "{COMMIT_FIRST}, [[Ana]]’s first order is never handed out again, so it ships once."
        ));
    }
    part.say("A crash would have lost it.");
    Some(())
}

/// Tells the zombie's commit, and returns its event.
fn rejected_commit(run: &Run, story: &mut Telling, pause: &Pause) -> Option<u32> {
    let (at, generation) = run.find_note_from(pause.to, |note| match *note {
        Note::Rejected { packer: PACKER_1, generation, .. } => Some(generation),
        _ => None,
    })?;
    let parcel = match Repeat::find(run, pause.job.order).filter(|(event, _)| *event < at) {
        Some((_, Repeat::Shipped)) => "but the extra parcel has already shipped",
        Some((_, Repeat::Skipped)) => "and the [[dock]] has skipped the repeated order",
        None => "so the order counts as not done, although its parcel has shipped",
    };
    let part = story.part("resumes", at, RESUMES).focus(&["packer-1", "dock"]).say(zombie(pause));
    part.say(format!("The [[broker]] rejects its commit from generation {generation}, {parcel}."));
    part.detail(
        "Shipping and committing are two steps at two different nodes. Until the commit, the \
         broker must assume that the order is not done, so it hands the order out again. A crash \
         between the two steps has the same result.",
    );
    if pause.job.order == ANA_1 && pause.job.stage == Stage::Packing {
        part.answer_question(
            WHAT_IS_STOPPED,
            "Its commit",
            "Parcels never pass through the broker.",
        );
    }
    Some(at)
}

/// Tells the zombie's commit if that moves the flag back, and returns its event.
fn accepted_commit(run: &Run, story: &mut Telling, pause: &Pause) -> Option<u32> {
    let at = event_of(run, pause.to, Note::Committed { partition: 0, from: 2, to: 1 })?;
    let effect = match Repeat::find(run, ANA_2)?.1 {
        Repeat::Shipped => "both of [[Ana]]’s orders ship more than once",
        Repeat::Skipped => "finished work is repeated, which the [[dock]] must skip",
    };
    story.part("resumes", at, RESUMES).focus(&["packer-1", "inset"]).say(zombie(pause)).say(
        format!("Here the [[broker]] accepts its old commit. The flag moves back, and {effect}."),
    );
    Some(at)
}

/// Tells a repeat that follows the zombie's `commit`.
fn repeat(run: &Run, story: &mut Telling, pause: &Pause, commit: u32) -> Option<()> {
    let (at, repeat) = Repeat::find(run, pause.job.order)?;
    if at > commit {
        let packer = packer_of(run, at)?;
        story.part("packed-again", at, "The same order again").focus(&["dock"]).say(format!(
            "The flag had not moved, so [[{packer}]] has packed {} once more, and {}.",
            anas(pause.job.order),
            repeat.effect()
        ));
    }
    Some(())
}
