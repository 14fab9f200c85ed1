//! Chapter 2: two-phase commit prevents the loss of money. This file opens the chapter, and tells
//! it for the protocols without votes.

mod decision;
mod voting;

use super::facts::steps::{Credits, Debit, saves_plan};
use super::facts::{Run, Transfer};
use super::phrases::{by_size, focus_on, order, payees, protocol, right_total, size};
use super::stepwise;
use crate::checks::balances::initial_total;
use crate::engine::algorithm::{Line, switched_off};
use crate::engine::message::Note;
use crate::engine::record::money;
use crate::scene::GOAL;
use crate::{TwoPhaseCommit, Variant};
use lesson::live::duration;
use lesson::telling::{Plot, Telling, ToldPart, intern_label};

pub(super) const PATTERN: Plot<TwoPhaseCommit> = Plot::new("The pattern", "", pattern);

fn pattern(run: &Run, story: &mut Telling) -> Option<()> {
    start(story, run.settings);
    let transfer = Transfer::find(run)?;
    if run.settings.has_voting_phase() {
        voting::tell(story, &transfer)
    } else {
        step_by_step(story, &transfer)
    }
}

fn start(story: &mut Telling, lesson: &TwoPhaseCommit) {
    let title = intern_label(format!("{} accounts, one transfer", size(lesson)));
    let part = story.part("start", 0, title).focus(&["coordinator"]).cues(&[GOAL]);
    part.say(format!(
        "A bank's [[customer]] must not lose any money. A transfer must commit (change {} \
         accounts) or abort (change {}).",
        by_size(lesson, "both", "all"),
        by_size(lesson, "neither", "none")
    ));
    part.say(match lesson.variant {
        Variant::None => "With Protocol set to None, nothing ensures that.",
        Variant::Saga => "With Protocol set to Saga, the accounts change one at a time.",
        Variant::ThreePhase => "Three-phase commit takes three rounds for that.",
        _ if switched_off(lesson).is_empty() => "Two-phase commit ensures that.",
        _ => "Two-phase commit ensures that, if every rule is kept.",
    });
    if lesson.has_voting_phase() {
        part.say("Each machine logs its steps, and records on disk survive a crash.");
    } else if lesson.variant == Variant::Saga && lesson.is_enabled(Line::TurnBack) {
        part.say("If a step fails, the earlier steps are undone.");
    }
}

/// Appends the chapter's last part, without its text.
fn last_part<'t>(story: &'t mut Telling, lesson: &TwoPhaseCommit, at: u32) -> &'t mut ToldPart {
    let title = by_size(lesson, "Both or neither", "All or none");
    story.part("both-or-neither", at, title).focus(&["total"])
}

fn say_total(part: &mut ToldPart, lesson: &TwoPhaseCommit) {
    let total = right_total(part, lesson);
    part.say(format!("The bank still has {total}."));
}

fn step_by_step(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    let lesson = transfer.settings;
    let plan = if saves_plan(lesson) {
        "writes its plan to disk, so that it can resume after a crash"
    } else {
        "keeps the transfer only in its memory"
    };
    story
        .part("ask-first", transfer.begun, "The transfer begins")
        .focus(&["coordinator"])
        .say(order(transfer))
        .say(format!("The [[coordinator]] {plan}. The first step is to debit A."));
    let debit = Debit::find(transfer)?;
    if debit.is_rejected {
        stepwise::rejected(story, transfer, &debit);
        let at = transfer.ended().filter(|at| transfer.missing(*at) == 0)?;
        let part = last_part(story, lesson, at);
        say_total(part.say("The first step was rejected, so there is nothing to undo."), lesson);
        part.say(stepwise::no_risk(lesson));
        return Some(());
    }
    first_the_debit(story, lesson, &debit);
    let credits = Credits::find(transfer, &debit)?;
    then_the_credit(story, transfer, &credits);
    let part = last_part(story, lesson, transfer.ended().unwrap_or(credits.last));
    if saves_plan(lesson) {
        part.say(format!(
            "The [[customer]]’s transfer is complete. No account was locked, but for {} others \
             could see it half done.",
            duration(credits.gap)
        ));
    } else {
        part.say(format!(
            "The transfer is complete, but only by luck. With {}, a crash of the [[coordinator]] \
             right after the debit would have lost the [[customer]]’s {}.",
            protocol(lesson),
            money(lesson.amount)
        ));
    }
    Some(())
}

fn first_the_debit(story: &mut Telling, lesson: &TwoPhaseCommit, debit: &Debit) {
    let part = story.part("debit", debit.at, "First the debit").focus(&["bank-1"]);
    let initial = initial_total(lesson);
    // The scene counts this money as in transit, so the figure is not marked as wrong.
    let sum = money(initial - lesson.amount);
    part.say(format!(
        "[[Node 1]] takes the money from A at once. While it is in transit, the balances \
         add up to {sum} instead of {}.",
        money(initial)
    ));
}

fn then_the_credit(story: &mut Telling, transfer: &Transfer, credits: &Credits) {
    let part = story.part("commit", credits.last, "Then the credit");
    let total = right_total(part, transfer.settings);
    part.focus(focus_on(&transfer.banks)).say(format!(
        "The [[customer]]’s money reaches {}, and the balances add up to {total} again.",
        payees(transfer)
    ));
    if transfer.noted(|note| matches!(note, Note::Pending { .. })).first().is_some() {
        part.say("The money is marked as pending, so it cannot be spent before the saga ends.");
    }
}
