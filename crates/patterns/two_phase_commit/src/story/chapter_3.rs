//! Chapter 3: a crash of the coordinator blocks the transfer, and each alternative has its price.

use super::facts::steps::{Credits, Debit, HalfDone, saves_plan, stays_missing};
use super::facts::votes::{Votes, verdict};
use super::facts::wait::{Blocking, Progress, Release, Source};
use super::facts::{Outage, PAYER, Run, TX, Transfer, loss};
use super::further_runs::{BACKUPS, REMEDIES, RESEND, SENDS_AGAIN};
use super::phrases::{
    accounts, by_count, by_size, focus_on, lock_time, nodes, protocol, shortage, total,
};
use super::{chapter_scripts, stepwise, waiting};
use crate::checks::balances::initial_total;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note};
use crate::engine::record::{money, node};
use crate::scene::DEPENDS;
use crate::scene::step_card::{BLOCKED, LOCK_TIME};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::capitalize;
use lesson::live::duration;
use lesson::telling::{Plot, Question, Telling, ToldPart, intern_label};
use sim::NodeId;

pub(super) const LIMIT: Plot<TwoPhaseCommit> =
    Plot::new("Where it breaks", "latency=constant&do=30ms.crash.C~400ms.restart.C", limit)
        .scripts_for_settings(&[chapter_scripts::limit])
        .further(&[RESEND, BACKUPS]);

// The ids of the parts that every protocol has.
const CRASH: &str = "crash-after-votes";
const RETURN: &str = "abort";
const PRICE: &str = "price";

pub(super) const BLOCKING: &str = "blocking";

const KEEP_ASKING: &str = "Keep the lock and keep asking";
const ASK_AND_DECIDE: &str = "Ask the other nodes, then decide";
const COMMIT_ALONE: &str = "Commit, because it voted yes";

fn limit(run: &Run, story: &mut Telling) -> Option<()> {
    once_more(story, run.settings);
    let transfer = Transfer::find(run)?;
    if run.settings.has_voting_phase() {
        with_votes(story, &transfer)
    } else {
        step_by_step(story, &transfer)
    }
}

fn once_more(story: &mut Telling, lesson: &TwoPhaseCommit) {
    let part = story.part("once-more", 0, "The same transfer once more").focus(&["coordinator"]);
    let using = match lesson.variant {
        Variant::Basic => "still using two-phase commit".to_string(),
        _ => format!("and with {}", protocol(lesson)),
    };
    part.say(format!("We start over with {} in each account, {using}.", money(lesson.balance)));
    let role = match lesson.variant {
        Variant::Saga if saves_plan(lesson) => {
            "The [[coordinator]] saves its plan on disk, then changes one account at a time."
        }
        Variant::None | Variant::Saga => {
            "The [[coordinator]] asks for no votes and keeps the transfer only in its memory."
        }
        Variant::Cooperative => {
            "The [[coordinator]] decides, but the nodes can also talk to each other."
        }
        Variant::ThreePhase => {
            "Before it commits, the [[coordinator]] announces that all voted yes (PRECOMMIT)."
        }
        _ if lesson.is_replicated() => {
            "This time, a backup also stores what the [[coordinator]] decides."
        }
        Variant::Basic | Variant::PresumedAbort => {
            part.cues(&[DEPENDS]);
            "Every decision depends on one machine, the [[coordinator]]."
        }
    };
    part.say(role);
}

fn with_votes(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    let outage = Outage::find(transfer.run, transfer.begun)?;
    if transfer.ended().is_some_and(|at| at < outage.crash) {
        story.part(CRASH, outage.crash, "A crash after the transfer").focus(&["coordinator"]).say(
            "The transfer is already over when the coordinator [[crashes]], so no node has to \
             wait for it. That is lucky timing.",
        );
        return Some(());
    }
    let votes = Votes::find(transfer, outage.end())?;
    let progress = Progress::find(transfer, outage)?;
    crash(story, transfer, &votes, outage, progress)?;
    let mut waiting = votes.yes;
    if matches!(progress, Progress::ToldPayer(_)) {
        waiting.retain(|node| *node != PAYER);
    }
    // In three-phase commit, the nodes do not depend on the coordinator's return.
    let blocking = Blocking::find(transfer, outage, &waiting)
        .filter(|_| transfer.settings.variant != Variant::ThreePhase);
    if let Some(blocking) = &blocking {
        blocked(story, transfer, blocking);
    }
    let release = Release::find(transfer, outage, &waiting);
    let needs_coordinator = match &release {
        Some(release) => matches!(release.by, Source::Log | Source::EmptyLog),
        None => !transfer.settings.is_replicated(),
    };
    if blocking.is_some() && needs_coordinator {
        story.offer(SENDS_AGAIN);
        story.offer(REMEDIES);
    }
    wait_ends(story, transfer, &release?);
    Some(())
}

fn crash(
    story: &mut Telling,
    transfer: &Transfer,
    votes: &Votes,
    outage: Outage,
    progress: Progress,
) -> Option<()> {
    let lesson = transfer.settings;
    let (at, title, text) = match progress {
        Progress::NoVotes => {
            let sent = transfer
                .sent(|it| matches!(it, Message::Yes { tx: TX, .. } | Message::No { tx: TX }));
            let losses = || sent.iter().filter_map(|it| loss(it)).filter(|at| *at < outage.end());
            let at = losses().fold(outage.crash.max(votes.cast), u32::max);
            let (arrival, lost) = match sent.len() {
                1 => ("that vote arrives", ", so it is lost"),
                _ => ("the votes arrive", ", so they are lost"),
            };
            let fate = if losses().count() == sent.len() { lost } else { "" };
            let text = format!("The coordinator [[crashes]] before {arrival}{fate}.");
            (at, "A crash before the votes arrive", text)
        }
        Progress::ToldPayer(at) => {
            let text = format!(
                "The coordinator sends [[COMMIT]] to [[Node 1]], then [[crashes]] before it tells \
                 {}.",
                by_size(lesson, "[[Node 2]]", "the others")
            );
            (at, "A crash during phase 2", text)
        }
        Progress::AllYes | Progress::Decided(_) => return None,
    };
    let part = story.part(CRASH, at, title).focus(&["coordinator"]);
    if votes.is_short {
        part.say(format!("{}, so [[Node 1]] has voted no.", shortage(lesson)));
    }
    let action = by_count(&votes.yes, "has locked its account", "have locked their accounts");
    part.say(format!("{} {action} and voted [[yes]].", nodes(lesson, &votes.yes))).say(text);
    Some(())
}

fn what_may(voter: NodeId, options: &'static [&'static str]) -> Question {
    let text = format!("{} has voted yes and hears nothing more. What may it do?", node(voter));
    Question { text: intern_label(text), options }
}

pub(super) fn blocked<'t>(
    story: &'t mut Telling,
    transfer: &Transfer,
    blocking: &Blocking,
) -> &'t mut ToldPart {
    let lesson = transfer.settings;
    let in_doubt = &blocking.in_doubt[..];
    let accounts = capitalize(&accounts(lesson, in_doubt));
    let title = intern_label(format!("{accounts} {} locked", by_count(in_doubt, "stays", "stay")));
    let part = story.part(BLOCKING, blocking.at, title);
    part.focus(focus_on(in_doubt)).cues(&[BLOCKED]).keep_cues().say(nodes(lesson, in_doubt));
    if in_doubt.len() == 1 {
        part.say(
            "is [[in doubt]]. It has not heard the outcome, and a guess could make the total \
             wrong. So it keeps its lock and waits for the coordinator.",
        );
    } else {
        part.say(format!(
            "are [[in doubt]]. If one committed alone and {} aborted, the total would be wrong.",
            by_size(lesson, "the other", "another")
        ));
        part.say(
            if in_doubt.iter().any(|id| transfer.run.crash_or_pause(*id, blocking.at).is_some()) {
                "So the locks stay, even on a node that has stopped."
            } else {
                "So they keep their locks and wait for the coordinator."
            },
        );
    }
    let reason = if blocking.asker == PAYER && lesson.is_enabled(Line::AllVotes) {
        "Node\u{a0}1 sees only its own vote. It cannot commit, because Node\u{a0}2 may have voted \
         no. It cannot abort, because the coordinator may have logged COMMIT."
    } else {
        "A node sees only its own vote. For all it knows, the decision could be COMMIT or ABORT, \
         so it may not choose either."
    };
    let question = what_may(blocking.asker, &[KEEP_ASKING, COMMIT_ALONE, "Abort after a timeout"]);
    part.say("This is called blocking.").answer_question(question, KEEP_ASKING, reason)
}

fn wait_ends(story: &mut Telling, transfer: &Transfer, release: &Release) {
    let lesson = transfer.settings;
    let locks = lock_time(transfer, release.at);
    let part = waiting::released(story, RETURN, transfer, release);
    if !matches!(release.by, Source::NoVoter(_) | Source::Informed(_) | Source::Takeover(_)) {
        part.cues(&[LOCK_TIME]).say(format!("No money is lost, but {locks}."));
        if (lesson.variant, release.by) == (Variant::PresumedAbort, Source::EmptyLog) {
            part.say("Presumed abort saves the acknowledgments, but not the wait.");
        }
        return;
    }
    part.say(waiting::result(release.decision));
    let takeovers = transfer.noted(|note| matches!(note, Note::TakesOver { .. }));
    let (title, text) = if let Some((_, leader)) = takeovers.before(release.at).0.first() {
        part.answer_question(
            what_may(*leader, &[ASK_AND_DECIDE, COMMIT_ALONE, "Only wait for the coordinator"]),
            ASK_AND_DECIDE,
            "No node commits before PRECOMMIT has been sent. If no node has received it, the \
             nodes can abort without the coordinator.",
        );
        let text = format!(
            "The nodes finished without the [[coordinator]], although {locks}. Every commit costs \
             an extra round. And if the network splits, one side can commit while the other aborts."
        );
        ("The price of three phases", text)
    } else {
        let text = format!(
            "Asking helped only because another node happened to know the outcome. Even so, \
             {locks}. If all nodes are [[in doubt]], they still have to wait for the \
             [[coordinator]]."
        );
        ("The limit of asking", text)
    };
    // The card with the lock time would cover the messages between the nodes.
    story.part(PRICE, release.at, title).focus(focus_on(&transfer.banks)).say(text);
}

fn step_by_step(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    let debit = Debit::find(transfer)?;
    if debit.is_rejected {
        stepwise::rejected(story, transfer, &debit);
        return nothing_at_stake(story, transfer);
    }
    let crash = HalfDone::find(transfer, &debit)?;
    stepwise::half_done(story, CRASH, transfer, &crash);
    if !saves_plan(transfer.settings) {
        let restart = crash.outage.restart.filter(|_| stays_missing(transfer))?;
        money_lost(story, transfer, restart);
        return Some(());
    }
    let credits = Credits::find(transfer, &debit)?;
    stepwise::saga_resumes(story, RETURN, transfer, &credits);
    let at = transfer.ended().unwrap_or(credits.last);
    story.part(PRICE, at, "The price of a saga").focus(&["total"]).say(format!(
        "With Protocol set to Saga, no account was locked during the crash. But for {}, the \
         [[customer]]’s transfer was half done and the balances added up to too little.",
        duration(credits.gap)
    ));
    Some(())
}

fn money_lost(story: &mut Telling, transfer: &Transfer, restart: u32) {
    let lesson = transfer.settings;
    let part = story.part(RETURN, restart, "The coordinator returns").focus(&["total"]);
    let initial = initial_total(lesson);
    let sum = total(part, lesson, initial - lesson.amount);
    part.say(format!(
        "With {}, the [[coordinator]] has no record of the transfer. The [[customer]]’s {} is \
         lost, and the bank has {sum} instead of {}.",
        protocol(lesson),
        money(lesson.amount),
        money(initial)
    ));
    stepwise::answer_lost(part, transfer);
    story.part(PRICE, restart, "The price of having no protocol").focus(&["total"]).say(
        "No account was locked, but nothing protected the money either. Two-phase commit makes \
         the opposite trade: it keeps the money safe, and the nodes wait for the [[coordinator]].",
    );
}

/// Tells a crash that keeps a rejection from the coordinator.
fn nothing_at_stake(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    let outage = Outage::find(transfer.run, transfer.begun)?;
    let restart = outage.restart?;
    let heard = transfer.arrived(|it| matches!(it, Message::Refused { tx: TX })).first();
    (heard.is_none_or(|at| at > restart) && transfer.missing(restart) == 0).then_some(())?;
    let lesson = transfer.settings;
    let (at, sequel) = if saves_plan(lesson) {
        let undone = transfer.noted(|note| matches!(note, Note::Compensated { .. }));
        let changed =
            transfer.noted(|it| matches!(it, Note::Compensated { change, .. } if *change != 0));
        (undone.first().is_some() && changed.first().is_none()).then_some(())?;
        let (at, ..) = verdict(transfer).filter(|(at, ..)| heard.is_some_and(|it| it < *at))?;
        (
            at,
            "finds its plan, gets the same rejection and aborts the transfer. It sends UNDO to be \
             safe, which changes no balance",
        )
    } else {
        (restart, "remembers nothing of the transfer")
    };
    story.part(RETURN, at, "The coordinator returns").focus(&["coordinator"]).say(format!(
        "The [[coordinator]] [[crashed]] before the rejection arrived. After its restart, it \
         {sequel}."
    ));
    story
        .part(PRICE, transfer.ended().unwrap_or(at), "What was at stake")
        .focus(&["total"])
        .say("No money is lost, and no account was locked.")
        .say(stepwise::no_risk(lesson));
    Some(())
}
