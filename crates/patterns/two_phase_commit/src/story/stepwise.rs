//! The parts that several chapters tell about a transfer without votes: a saga, or one without a
//! protocol.

use super::facts::steps::{Credits, Debit, HalfDone};
use super::facts::{Audit, Transfer};
use super::phrases::{USUAL_AMOUNT, after_restart, arrives, by_count, payees, shortage};
use crate::engine::record::money;
use crate::scene::step_card::TOO_LITTLE;
use crate::{TwoPhaseCommit, Variant};
use lesson::telling::{Question, Telling, ToldPart};

const STAYS_LOST: &str = "It stays lost";

fn question(transfer: &Transfer) -> Question {
    after_restart(transfer, ["It goes back to A", STAYS_LOST])
}

pub(super) fn rejection(lesson: &TwoPhaseCommit) -> String {
    format!("{}, so [[Node 1]] rejects the debit.", shortage(lesson))
}

pub(super) fn rejected(story: &mut Telling, transfer: &Transfer, debit: &Debit) {
    story
        .part("rejected", debit.at, "Node 1 checks the balance")
        .focus(&["bank-1"])
        .cues(&[TOO_LITTLE])
        .say(rejection(transfer.settings))
        .say("The [[customer]]’s money stays in A.");
}

/// Returns the sentence that says why a rejected debit shows nothing about crashes.
pub(super) fn no_risk(lesson: &TwoPhaseCommit) -> String {
    let balance = money(lesson.balance);
    format!(
        "A crash is a risk only once money has left A, which takes an Amount of at most {balance}."
    )
}

pub(super) fn half_done(
    story: &mut Telling,
    id: &'static str,
    transfer: &Transfer,
    crash: &HalfDone,
) {
    let title = match (transfer.settings.variant, transfer.settings.amount) {
        (Variant::Saga, _) => "A crash between the steps",
        (_, USUAL_AMOUNT) => "$1,000 disappears",
        _ => "The money disappears",
    };
    let then = if crash.at == crash.outage.crash { "Then" } else { "But" };
    let told = by_count(&transfer.payees, "[[Node 2]]", "any node");
    story.part(id, crash.at, title).focus(&["total"]).say(format!(
        "[[Node 1]] took the money from A. {then} the coordinator [[crashed]] before it told \
         {told} to add the money to {} (a credit).",
        payees(transfer)
    ));
}

/// Lets `part` answer that the money stays lost.
pub(super) fn answer_lost(part: &mut ToldPart, transfer: &Transfer) {
    let untold = by_count(
        &transfer.payees,
        "Node 2 never heard of the transfer.",
        "No node was ever told to add the money.",
    );
    let reason = format!(
        "The coordinator kept the transfer only in its memory, and the crash erased that. {untold}"
    );
    part.answer_question(question(transfer), STAYS_LOST, reason);
}

pub(super) fn saga_resumes(
    story: &mut Telling,
    id: &'static str,
    transfer: &Transfer,
    credits: &Credits,
) {
    let turns = by_count(&transfer.payees, "", ", one by one");
    // A long saga may reach its first credit only after the audit.
    let is_late = Audit::find(transfer.run).is_some_and(|audit| audit.at < credits.first);
    let (at, sequel) = if is_late {
        (credits.repeat, "The remaining steps follow in turn.".to_string())
    } else {
        (
            credits.first,
            format!("Then the [[customer]]’s money goes to {}{turns}.", payees(transfer)),
        )
    };
    story
        .part(id, at, "The coordinator returns")
        .focus(&["coordinator", "bank-2"])
        .say(
            "The [[coordinator]] restarts, finds the saga’s plan on its disk and repeats the \
             debit. [[Node 1]] recognizes the repeat and takes nothing more.",
        )
        .say(sequel)
        .answer_question(
            question(transfer),
            arrives(transfer),
            "The plan is on the coordinator’s disk, which survives the crash. After the restart, \
             it carries out the missing steps.",
        );
}
