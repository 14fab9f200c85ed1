//! The runs that follow chapter 3. In the first, the coordinator crashes after the commit point,
//! and recovers from its log. In the second, it crashes for good, and its backups decide. Only two
//! protocols have backups, so the others show what happens without them.

use super::facts::steps::{Debit, HalfDone, saves_plan, stays_missing};
use super::facts::votes::{Votes, applied};
use super::facts::wait::{Blocking, Release, Source};
use super::facts::{Outage, PAYER, Run, TX, Transfer};
use super::phrases::{accounts, by_count, by_size, focus_on, protocol, right_total};
use super::{chapter_scripts, stepwise, waiting};
use crate::TwoPhaseCommit;
use crate::engine::message::{Message, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, money};
use crate::scene::READS_LOG;
use crate::scene::step_card::{BLOCKED, TAKEOVER, TOO_LITTLE};
use lesson::telling::{Further, Telling, ToldPart};

pub(super) const SENDS_AGAIN: &str = "sends-again";
pub(super) const REMEDIES: &str = "remedies";

// The crash is armed 1 ms later than in the experiment `one-told`, which keeps its own story.
pub(super) const RESEND: Further<TwoPhaseCommit> = Further::unplaced(
    SENDS_AGAIN,
    "Play a crash after the commit point",
    "latency=constant&do=21ms.crash.C.1~400ms.restart.C",
    resend,
)
.opening_with("This is a new run, in which the coordinator crashes a little later.")
.with_script_overrides(&[chapter_scripts::resend]);

pub(super) const BACKUPS: Further<TwoPhaseCommit> = Further::new(
    REMEDIES,
    31,
    "Play it with two backups",
    "coordinators=3&latency=constant&do=31ms.crash.C",
    remedies,
)
.opening_with("This is a new run, with two backups and a lasting crash.")
.starting_after(15);

fn resend(run: &Run, story: &mut Telling) -> Option<()> {
    let transfer = Transfer::find(run)?;
    let outage = Outage::find(run, transfer.begun)?;
    let restart = outage.restart?;
    let saved = run.at(outage.crash, |it| it.world.node(COORDINATOR).coordinator()?.decision(TX));
    if saved != Some(Decision::Commit) {
        let lesson = run.settings;
        let reason = if lesson.has_voting_phase() {
            "This transfer does not commit".to_string()
        } else {
            format!("With {}, there is no commit point", protocol(lesson))
        };
        story
            .part(SENDS_AGAIN, restart, "The coordinator reads its log")
            .focus(&["coordinator"])
            .say(format!(
                "{reason}, so the restarted [[coordinator]] has no COMMIT to send again."
            ));
        return Some(());
    }
    let commits = transfer.arrived(|it| matches!(it, Message::Commit { tx: TX }));
    let told = commits.of(PAYER).filter(|at| (outage.crash..restart).contains(at))?;
    let changed = transfer.noted(|note| matches!(note, Note::Applied { .. })).before(restart);
    let resent = !run.trace.record(restart).sent.is_empty();
    (changed.last() == Some(told) && changed.first() == Some(told) && resent).then_some(())?;
    let others = by_size(run.settings, "[[Node 2]]", "the other nodes");
    story.part("told-one", told, "A crash after the commit point").focus(&["coordinator"]).say(
        format!(
            "This time, [[COMMIT]] is on disk when the coordinator [[crashes]]. It has told only \
             [[Node 1]], which takes the money from A. That leaves {others} [[in doubt]]."
        ),
    );
    let part = story.part("reads-commit", restart, "The coordinator reads its log");
    part.focus(&["coordinator"]).cues(&[READS_LOG]).say(
        "The [[coordinator]] restarts with an empty memory. Its log holds [[COMMIT]] but no END, \
         so a node may still be waiting. It sends COMMIT to every node again.",
    );
    let at = applied(&transfer, &transfer.banks, Decision::Commit)?;
    let part = story.part(SENDS_AGAIN, at, "The transfer is completed").focus(&["total"]);
    let total = right_total(part, run.settings);
    part.say(format!(
        "COMMIT now reaches {others}, and the bank has {total}. [[Node 1]] recognizes the repeat, \
         so no money moves twice. A decision on disk survives a crash."
    ));
    Some(())
}

fn remedies(run: &Run, story: &mut Telling) -> Option<()> {
    let transfer = Transfer::find(run)?;
    let outage = Outage::find(run, transfer.begun)?;
    if !run.settings.has_voting_phase() {
        return step_by_step(story, &transfer);
    }
    let votes = Votes::find(&transfer, outage.end())?;
    match Release::find(&transfer, outage, &votes.yes) {
        Some(Release { at, by: Source::Backup(_), .. }) => backups_decide(story, &transfer, at),
        _ if run.settings.is_replicated() => return None,
        Some(release) => {
            without_backups(story, release.at)
                .focus(focus_on(&transfer.banks))
                .say(waiting::how_released(&transfer, &release));
        }
        None => {
            let blocking = Blocking::find(&transfer, outage, &votes.yes)?;
            let decided = transfer.noted(|note| matches!(note, Note::Applied { .. }));
            let is_stuck = votes.yes.iter().all(|node| decided.of(*node).is_none());
            (is_stuck && outage.restart.is_none()).then(|| stuck(story, &transfer, &blocking))?;
        }
    }
    Some(())
}

fn backups_decide(story: &mut Telling, transfer: &Transfer, at: u32) {
    story
        .part(REMEDIES, at, "How systems limit the wait")
        .focus(focus_on(&transfer.banks))
        .cues(&[TAKEOVER])
        .keep_cues()
        .say(
            "Databases add backups, which end the wait even if the [[coordinator]] never returns. \
             Other systems use a saga, which takes no locks: debit A, then credit B, and refund A \
             if that fails.",
        )
        .detail(
            "The backups agree on each decision by majority, with an algorithm such as Raft. A \
             saga undoes a step with a new one, such as a refund, called a compensation. A saga \
             has no locks, so others can see a half-done transfer. The credit to B is marked as \
             pending, so it cannot be spent before the saga ends. Sagas are common between \
             microservices, the separately run parts of an application. Three-phase commit first \
             tells every node that all voted yes, so they can finish without the coordinator. But \
             if the network splits, one side can commit while the other aborts.",
        )
        .button("Use a saga", "protocol=saga&latency=constant&do=30ms.crash.C~400ms.restart.C");
}

fn without_backups(story: &mut Telling, at: u32) -> &mut ToldPart {
    story.part(REMEDIES, at, "The crash, without backups").say("This run has no backups.")
}

fn stuck(story: &mut Telling, transfer: &Transfer, blocking: &Blocking) {
    let lesson = transfer.settings;
    let in_doubt = &blocking.in_doubt[..];
    let asked_peers = transfer.noted(|note| matches!(note, Note::Blocked { .. })).last();
    let part = without_backups(story, asked_peers.unwrap_or(blocking.at));
    if asked_peers.is_some() {
        let protocol = protocol(lesson);
        part.say(format!("With {protocol}, the nodes ask each other, but all are [[in doubt]]."));
    } else {
        // The card would cover the messages between the nodes.
        part.cues(&[BLOCKED]).keep_cues();
    }
    part.focus(focus_on(in_doubt)).say(format!(
        "The [[coordinator]] never returns, so {} {} locked and the [[customer]] waits forever.",
        accounts(lesson, in_doubt),
        by_count(in_doubt, "stays", "stay")
    ));
}

fn step_by_step(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    let lesson = transfer.settings;
    let debit = Debit::find(transfer)?;
    let protocol = protocol(lesson);
    let last = transfer.run.trace.last();
    if debit.is_rejected {
        without_backups(story, last)
            .focus(&["bank-1"])
            .cues(&[TOO_LITTLE])
            .say(stepwise::rejection(lesson))
            .say(format!("With {protocol}, nothing is locked, so the crash does no harm."));
        return Some(());
    }
    let crash = HalfDone::find(transfer, &debit)?;
    (crash.outage.restart.is_none() && stays_missing(transfer)).then_some(())?;
    let fate = if saves_plan(lesson) {
        "is in no account until the coordinator restarts"
    } else {
        "is lost"
    };
    without_backups(story, last).focus(&["total"]).say(format!(
        "With {protocol}, no account is locked. But the [[coordinator]] [[crashes]] between the \
         debit and the credit, so the [[customer]]’s {} {fate}.",
        money(lesson.amount)
    ));
    Some(())
}
