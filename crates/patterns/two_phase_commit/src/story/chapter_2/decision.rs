//! Chapter 2 under a voting protocol, from the decision to the end of the transfer.

use super::{last_part, say_total};
use crate::checks::balances::initial_total;
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, money};
use crate::scene::step_card::{COMMIT_POINT, PHASE_TWO};
use crate::story::facts::votes::{Count, Votes, applied, verdict};
use crate::story::facts::{PAYEE, PAYER, TX, Transfer};
use crate::story::phrases::{all, by_count, focus_on, nodes, payees};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::capitalize;
use lesson::telling::{Question, Telling, ToldPart, intern_all, intern_label};
use sim::{Span, Status};

const ON_DISK: &str = "When COMMIT is on the coordinator’s disk";
/// The rules without which a failure can still undo a commit.
const DURABILITY_RULES: [Line; 6] = [
    Line::CommitPoint,
    Line::ReadLog,
    Line::LogThenVote,
    Line::NeverGuess,
    Line::LogThenAck,
    Line::LockAgain,
];
/// The longest time that counts as a few milliseconds.
const MOMENT: Span = Span::ms(20);

pub(super) fn commit(story: &mut Telling, transfer: &Transfer, count: Count) -> Option<()> {
    let lesson = transfer.settings;
    let (decided, ..) = verdict(transfer).filter(|(.., why)| *why == Why::AllYes)?;
    if !lesson.is_enabled(Line::CommitPoint) && !lesson.is_replicated() {
        story.part("point-of-commit", decided, "The decision").focus(&["coordinator"]).say(
            "With a rule switched off, the [[coordinator]] sends [[COMMIT]] before that record is \
             on disk. A crash now would erase a decision that the nodes act on.",
        );
    } else if decided <= count.at {
        return None;
    } else if lesson.variant == Variant::ThreePhase {
        third_round(story, transfer, decided)?;
    } else {
        commit_point(story, lesson, decided);
    }
    let at = applied(transfer, &transfer.banks, Decision::Commit)?;
    changes_made(story, transfer, at);
    let part = ending(story, transfer, at)?;
    if transfer.ended().is_some() {
        let action = if lesson.is_enabled(Line::LogThenAck) {
            "saved the decision and [[acknowledged]] it"
        } else {
            "[[acknowledged]] the decision"
        };
        part.say(format!(
            "{} nodes have {action} (ACK). The coordinator writes END to its log and can forget \
             the transfer.",
            capitalize(&all(lesson))
        ));
    }
    say_total(part, lesson);
    part.say(match lesson.variant {
        Variant::PresumedAbort => "Presumed abort differs only when a transfer aborts.",
        Variant::Cooperative => "Cooperative differs only when a node waits too long.",
        _ => "",
    });
    Some(())
}

fn commit_point(story: &mut Telling, lesson: &TwoPhaseCommit, at: u32) {
    let part = story.part("point-of-commit", at, "The commit point").focus(&["coordinator"]);
    let place = if lesson.is_replicated() {
        "the disks of most coordinators"
    } else {
        "the coordinator’s disk"
    };
    let is_final = DURABILITY_RULES.iter().all(|rule| lesson.is_enabled(*rule))
        && (!lesson.is_replicated() || lesson.is_enabled(Line::AskMajority));
    let effect = if is_final {
        part.cues(&[COMMIT_POINT]).keep_cues();
        "so no crash can undo the transfer"
    } else {
        "but with a rule switched off, that alone no longer ensures that every account changes"
    };
    part.say(format!(
        "[[COMMIT]] is now on {place}, {effect}. This moment is the commit point. Only now does \
         the [[coordinator]] tell the nodes."
    ));
    if is_final && !lesson.is_replicated() && lesson.is_enabled(Line::PresumeAbort) {
        part.answer_question(
            certain_from(lesson),
            ON_DISK,
            "After a crash before that, the coordinator would find no decision in its log and \
             abort. Once the record is on disk, it resends COMMIT after any crash.",
        );
    }
}

fn certain_from(lesson: &TwoPhaseCommit) -> Question {
    let all = all(lesson);
    let text = format!(
        "{} nodes have voted yes. From which moment is the transfer certain to commit?",
        capitalize(&all)
    );
    let received = format!("When {all} nodes have received COMMIT");
    Question {
        text: intern_label(text),
        options: intern_all(["It already is", ON_DISK, &received]),
    }
}

fn third_round(story: &mut Telling, transfer: &Transfer, decided: u32) -> Option<()> {
    let informed = transfer.noted(|note| matches!(note, Note::Precommitted { .. }));
    let at = informed.before(decided).of_all(&transfer.banks)?;
    let part = story.part("precommit", at, "Phase 2: share the result of the vote");
    part.focus(focus_on(&transfer.banks)).say(
        "With Protocol set to Three-phase, the [[customer]] waits for one more round. PRECOMMIT \
         tells each node that all voted yes.",
    );
    if transfer.settings.is_enabled(Line::OnePrecommitted) {
        part.say("The nodes could now commit even if the [[coordinator]] crashed.");
    }
    story.part("point-of-commit", decided, "The decision").focus(&["coordinator"]).say(
        "The extra round is over, and [[COMMIT]] is now on the coordinator’s disk. Only now does \
         the [[coordinator]] tell the nodes to move the money.",
    );
    Some(())
}

fn changes_made(story: &mut Telling, transfer: &Transfer, at: u32) {
    let lesson = transfer.settings;
    let is_third = lesson.variant == Variant::ThreePhase;
    let title = if is_third { "Phase 3: commit" } else { "Phase 2: commit" };
    let part = story.part("commit", at, title).focus(focus_on(&transfer.banks));
    if lesson.is_enabled(Line::Lock) {
        part.cues(&[PHASE_TWO]).say("Each node makes its change and unlocks its account.");
    } else {
        part.say("Each node makes its change.");
    }
    // A crash may have taken back a change that was not on disk yet.
    if transfer.missing(at) != 0 {
        return;
    }
    let [payer, payee] = [PAYER, PAYEE].map(|node| money(transfer.balance(at, node)));
    part.say(format!("A now has {payer} and B has {payee}."));
    if transfer.payees.len() > 1 {
        part.say(format!("The {} is split among {}.", money(lesson.amount), payees(transfer)));
    }
    let credited = transfer.noted(|note| matches!(note, Note::Applied { .. })).of(PAYEE);
    let lead = credited.map(|credited| transfer.run.time_between(credited, at));
    let is_brief = lead.is_some_and(|lead| lead > Span(0) && lead <= MOMENT);
    if lesson.participants == 2 && is_brief && lesson.is_enabled(Line::Lock) {
        part.detail(format!(
            "COMMIT reached B first, so for a few milliseconds the total was {}. No audit could \
             see that, because the lock on A also blocks reads.",
            money(initial_total(lesson) + lesson.amount)
        ));
    }
}

pub(super) fn abort(story: &mut Telling, transfer: &Transfer, votes: &Votes) -> Option<()> {
    let lesson = transfer.settings;
    let at = applied(transfer, &votes.yes, Decision::Abort)?;
    let decides_alone = transfer.notes().any(|(_, node, note)| match note {
        Note::Applied { why, .. } => votes.yes.contains(node) && !matches!(why, Why::Told(_)),
        _ => false,
    });
    if decides_alone {
        return None;
    }
    let action = by_count(
        &votes.yes,
        "hears [[ABORT]] and unlocks its account",
        "hear [[ABORT]] and unlock their accounts",
    );
    story.part("commit", at, "Phase 2: abort").focus(focus_on(&transfer.banks)).say(format!(
        "{} {action}. No balance has changed, so the [[customer]] still has {} in A.",
        nodes(lesson, &votes.yes),
        money(lesson.balance)
    ));
    let part = if lesson.variant == Variant::PresumedAbort {
        last_part(story, lesson, at).say(
            "Presumed abort needs no acknowledgments, because a missing decision counts as ABORT \
             anyway.",
        )
    } else {
        ending(story, transfer, at)?
    };
    if transfer.ended().is_some() {
        part.say(
            "The abort is [[acknowledged]] (ACK), and the coordinator can forget the transfer.",
        );
    }
    say_total(part, lesson);
    Some(())
}

/// Appends the last part, which follows the event `applied`. It says so if the coordinator never
/// closes the transfer.
fn ending<'t>(
    story: &'t mut Telling,
    transfer: &Transfer,
    applied: u32,
) -> Option<&'t mut ToldPart> {
    let at = transfer.ended().unwrap_or(transfer.run.trace.last()).max(applied);
    (transfer.missing(at) == 0).then_some(())?;
    let part = last_part(story, transfer.settings, at);
    if transfer.ended().is_none() {
        part.say(if is_in_log(transfer, at) {
            "The [[coordinator]] has not counted every acknowledgment (ACK), so the transfer \
             stays in its log."
        } else {
            "A crash has erased the transfer from the [[coordinator]]’s log, because no record of \
             it was on disk yet."
        });
    }
    Some(part)
}

/// Whether the coordinator's log has a record of the transfer after `event`.
fn is_in_log(transfer: &Transfer, event: u32) -> bool {
    transfer.run.at(event, |shot| {
        let log = shot.world.node(COORDINATOR).wal();
        let has_memory = shot.status(COORDINATOR) != Status::Down;
        log.durable().any(|it| it.tx() == TX) || has_memory && log.records().any(|it| it.tx() == TX)
    })
}
