//! Chapter 1: a crash in the middle of a transfer loses money, unless a protocol prevents that.

use super::facts::steps::{Credits, Debit, HalfDone, saves_plan, stays_missing};
use super::facts::votes::Votes;
use super::facts::wait::{Progress, Release, Source};
use super::facts::{Audit, Outage, Run, Transfer};
use super::phrases::{
    after_restart, all, arrives, by_count, by_size, focus_on, lock_time, nodes, order, protocol,
    right_total, shortage, size, total,
};
use super::{chapter_scripts, stepwise, waiting};
use crate::checks::balances::initial_total;
use crate::engine::message::Note;
use crate::engine::record::{Decision, money};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::number_in_words;
use lesson::live::duration;
use lesson::telling::{Plot, Telling, ToldPart, intern_label};

pub(super) const FORGOTTEN: &str = "The [[coordinator]] is back but remembers nothing.";

pub(super) const PROBLEM: Plot<TwoPhaseCommit> = Plot::new(
    "The problem",
    "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C",
    problem,
)
.scripts_for_settings(&[chapter_scripts::problem]);

const MEMORY_AND_DISK: &str = "A machine keeps notes in its memory or on its disk. A crash erases \
                               the memory, but the disk survives.";
const SEEN_HALF_DONE: &str = "A saga finishes after a crash, but others can see it half done.";

fn problem(run: &Run, story: &mut Telling) -> Option<()> {
    accounts(story, run.settings);
    let transfer = Transfer::find(run)?;
    if run.settings.has_voting_phase() {
        with_votes(story, &transfer)
    } else {
        step_by_step(story, &transfer)
    }
}

fn accounts(story: &mut Telling, lesson: &TwoPhaseCommit) {
    let count = number_in_words(lesson.participants.into());
    let title = intern_label(format!("{} accounts, {count} nodes", size(lesson)));
    let banks: Vec<_> = lesson.banks().collect();
    let part = story.part("two-accounts", 0, title).focus(focus_on(&banks));
    let rest = by_size(lesson, "and account B on [[Node 2]]", "account B on [[Node 2]], and so on");
    let total = right_total(part, lesson);
    part.say(format!(
        "Account A is stored on [[Node 1]], {rest}. Each holds {}, so the bank has {total} in all.",
        money(lesson.balance)
    ));
}

fn machine(lesson: &TwoPhaseCommit) -> &'static str {
    by_size(lesson, "A third machine", "Another machine")
}

/// Appends the audit's part, with its result. `opening` precedes that.
fn audited<'t>(
    story: &'t mut Telling,
    lesson: &TwoPhaseCommit,
    audit: &Audit,
    opening: &str,
) -> &'t mut ToldPart {
    let part = story.part("audit", audit.at, "The audit").focus(&["total"]);
    let sum = total(part, lesson, audit.sum);
    let instead = match audit.missing {
        0 => String::new(),
        _ => format!(" instead of {}", money(initial_total(lesson))),
    };
    part.say(opening)
        .say(format!("An audit adds up {} balances and finds {sum}{instead}.", all(lesson)))
}

fn step_by_step(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    let lesson = transfer.settings;
    let debit = Debit::find(transfer)?;
    first_step(story, transfer, &debit);
    if debit.is_rejected {
        stepwise::rejected(story, transfer, &debit);
        let audit = Audit::find(transfer.run).filter(|it| it.missing == 0)?;
        audited(story, lesson, &audit, "").say(stepwise::no_risk(lesson));
        return Some(());
    }
    stepwise::half_done(story, "disappears", transfer, &HalfDone::find(transfer, &debit)?);
    if saves_plan(lesson) {
        return saga_finishes(story, transfer, &Credits::find(transfer, &debit)?);
    }
    let audit = Audit::find(transfer.run)?;
    (audit.missing == lesson.amount && stays_missing(transfer)).then_some(())?;
    let part = audited(story, lesson, &audit, FORGOTTEN);
    part.title = "A restart does not help";
    let rule = by_size(lesson, "both accounts or neither", "all its accounts or none");
    part.say(format!("A transfer has to change {rule}."));
    stepwise::answer_lost(part, transfer);
    Some(())
}

fn first_step(story: &mut Telling, transfer: &Transfer, debit: &Debit) {
    let lesson = transfer.settings;
    let machine = machine(lesson);
    let (title, plan) = if saves_plan(lesson) {
        let plan = format!(
            "With {}, {}, the [[coordinator]], saves its plan on disk. Then",
            protocol(lesson),
            machine.to_ascii_lowercase()
        );
        ("One transfer, step by step", plan)
    } else {
        let plan = format!("{machine}, the [[coordinator]], runs the transfer in two steps. First");
        ("One transfer, two steps", plan)
    };
    // On its arrival, the scene would already show the rejection.
    let at = if debit.is_rejected { debit.sent } else { debit.at };
    story
        .part("debit", at, title)
        .focus(&["bank-1"])
        .say(order(transfer))
        .say(format!("{plan} it tells [[Node 1]] to take the money from A (a debit)."))
        .detail(MEMORY_AND_DISK);
}

fn saga_finishes(story: &mut Telling, transfer: &Transfer, credits: &Credits) -> Option<()> {
    let lesson = transfer.settings;
    stepwise::saga_resumes(story, "returns", transfer, credits);
    let audit = Audit::find(transfer.run).filter(|it| it.missing >= 0)?;
    let part = audited(story, lesson, &audit, "");
    if audit.missing == 0 {
        let gap = duration(credits.gap);
        part.say(format!("That is lucky timing, because the total was too low for {gap}."));
        part.say(SEEN_HALF_DONE);
        return Some(());
    }
    part.say(format!(
        "The saga visits one node after another. When the audit read the accounts, {} had not \
         arrived yet.",
        money(audit.missing)
    ));
    let at = transfer.ended()?.max(audit.at);
    let part = story.part("saga-ends", at, "The saga ends").focus(&["total"]);
    let total = right_total(part, lesson);
    part.say(format!("Every credit has arrived, so the bank has {total} again."));
    part.say(SEEN_HALF_DONE);
    Some(())
}

fn with_votes(story: &mut Telling, transfer: &Transfer) -> Option<()> {
    let lesson = transfer.settings;
    asks_first(story, transfer);
    let outage = Outage::find(transfer.run, transfer.begun)?;
    let votes = Votes::find(transfer, outage.crash)?;
    nodes_vote(story, transfer, &votes);
    crash(story, lesson, outage, Progress::find(transfer, outage)?)?;
    let release = Release::find(transfer, outage, &votes.yes)?;
    let blocked = transfer.noted(|note| matches!(note, Note::Blocked { .. }));
    if let Some(at) = blocked.before(release.at.min(outage.end())).last() {
        story.part("asks-peers", at, "The nodes ask each other").focus(focus_on(&votes.yes)).say(
            format!(
                "With {}, a waiting node also asks the other nodes. None of them has heard a \
                 decision, so the [[customer]] still has to wait.",
                protocol(lesson)
            ),
        );
    }
    wait_ends(story, transfer, &release);
    let audit = Audit::find(transfer.run).filter(|it| it.missing == 0)?;
    let part = audited(story, lesson, &audit, "");
    part.detail("An audit uses the same protocol, so it briefly locks the accounts too.");
    part.say(format!(
        "The transfer was never left half done, so the crash lost no money. The price was \
         waiting: {}.",
        lock_time(transfer, release.at)
    ));
    Some(())
}

fn asks_first(story: &mut Telling, transfer: &Transfer) {
    let lesson = transfer.settings;
    story
        .part("debit", transfer.begun, "The coordinator asks first")
        .focus(&["coordinator"])
        .say(order(transfer))
        .say(format!(
            "With {}, no money moves yet. {}, the [[coordinator]], first asks {} nodes whether \
             they can do their part.",
            protocol(lesson),
            machine(lesson),
            all(lesson)
        ))
        .detail(MEMORY_AND_DISK);
}

fn nodes_vote(story: &mut Telling, transfer: &Transfer, votes: &Votes) {
    let lesson = transfer.settings;
    let part = story.part("votes", votes.cast, "The nodes vote").focus(focus_on(&transfer.banks));
    if votes.is_short {
        part.say(format!("{}, so [[Node 1]] votes no.", shortage(lesson)));
    }
    let action = by_count(
        &votes.yes,
        "locks its account against other transfers, votes [[yes]] and waits",
        "lock their accounts against other transfers, vote [[yes]] and wait",
    );
    part.say(format!("{} {action} for the decision.", nodes(lesson, &votes.yes)));
    if !votes.is_short {
        part.say("A yes is a promise to make the change if told to.");
    }
}

fn crash(
    story: &mut Telling,
    lesson: &TwoPhaseCommit,
    outage: Outage,
    progress: Progress,
) -> Option<()> {
    let state = match progress {
        Progress::Decided(Decision::Commit) => {
            "saves its decision on disk: [[COMMIT]], which means carry out the transfer".to_string()
        }
        Progress::Decided(Decision::Abort) => {
            "decides on [[ABORT]], which means change no account".to_string()
        }
        Progress::AllYes => format!("has a yes from {} nodes", all(lesson)),
        Progress::NoVotes | Progress::ToldPayer(_) => return None,
    };
    story.part("disappears", outage.crash, "The coordinator crashes").focus(&["coordinator"]).say(
        format!(
            "The [[coordinator]] {state}. It [[crashes]] before it tells any node. No money is \
             missing, because none has moved."
        ),
    );
    Some(())
}

fn wait_ends(story: &mut Telling, transfer: &Transfer, release: &Release) {
    let part = waiting::released(story, "returns", transfer, release);
    if release.by == Source::EmptyLog && transfer.settings.variant == Variant::PresumedAbort {
        part.say("Presumed abort relies on that answer, so it need not save an ABORT first.");
    }
    part.say(waiting::result(release.decision));
    if (release.by, release.decision) == (Source::Log, Decision::Commit) {
        part.answer_question(
            after_restart(transfer, ["It stays in A", "It is lost"]),
            arrives(transfer),
            "COMMIT is on the coordinator’s disk, which survives the crash. Every node has \
             promised to follow that decision.",
        );
    }
}
