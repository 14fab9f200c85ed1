//! The story's prediction questions. Each is about one transaction, and most are about one node.
//! Every answer is a condition on the later steps. The wording is in `wording/questions.rs`.

use super::transfer::last_yes;
use super::wording::{questions as text, three_phase as three_phase_text};
use super::{Now, find_note, in_doubt, name, names, no_vote, three_phase, tx_history};
use crate::checks::balances::bank_state;
use crate::engine::algorithm::Line;
use crate::engine::coordinator::Phase;
use crate::engine::message::{Message, Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Record, Tx};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::faults::{crashed_node, restarted_node};
use lesson::narration::Question;
use sim::NodeId;

type Asked = Option<Question<TwoPhaseCommit>>;

/// Asks what the paying node writes to its log first.
pub(super) fn first_record(now: &Now) -> Asked {
    let (tx, who) = find_note(now, |_, note| match note {
        Note::Begun { tx, changes, .. } => {
            Some((*tx, *changes.iter().find(|(_, change)| **change < 0)?.0))
        }
        _ => None,
    })?;
    let [promise, change, refusal] = text::FIRST_RECORDS;
    let question = Question::new(text::first_record(who, &name(now, tx)))
        .answer(promise, move |now| {
            matches!(record_of(now, who, tx)?, Record::Prepared { .. }).then(|| text::promises(who))
        })
        .answer(change, move |now| {
            matches!(record_of(now, who, tx)?, Record::Moved { .. }).then(|| text::changes(who))
        })
        .answer(refusal, move |now| {
            matches!(record_of(now, who, tx)?, Record::Refused { .. })
                .then(|| text::refuses(who, no_vote::reason(now, who, tx)))
        })
        .closing_when(move |now| record_of(now, who, tx).is_some());
    (now.world.is_up(who) && !now.crashed_mid_step()).then_some(question)
}

/// Returns the first record of `tx` in the log of the participant `who`.
fn record_of<'m>(now: &Now<'m>, who: NodeId, tx: Tx) -> Option<&'m Record> {
    let bank = now.world.node(who).bank()?;
    let is_known = bank.held.contains_key(&tx) || bank.done.contains_key(&tx);
    is_known.then(|| bank.log.records().find(|record| record.tx() == tx))?
}

/// Asks how the vote ends, after a first yes.
pub(super) fn vote_outcome(now: &Now) -> Asked {
    let (who, tx) = find_note(now, |who, note| match note {
        Note::Voted { tx, vote: Vote::Yes } => Some((who, *tx)),
        _ => None,
    })?;
    let is_decided = move |now: &Now| tx_history(now, tx).is_none_or(|it| !it.decisions.is_empty());
    let [all_yes, a_no, timed_out] = text::VOTE_OUTCOMES;
    let question = Question::new(text::vote_outcome(who, &name(now, tx)))
        .answer(all_yes, move |now| (last_yes(now)? == tx).then(|| text::ALL_YES.to_string()))
        .answer(a_no, move |now| {
            find_note(now, |voter, note| {
                (voter != who && *note == Note::Voted { tx, vote: Vote::No })
                    .then(|| text::votes_no(voter, no_vote::reason(now, voter, tx)))
            })
        })
        .answer(timed_out, move |now| {
            find_note(now, |_, note| match *note {
                Note::Verdict { tx: of, why: why @ Why::TimedOut { waited, .. }, .. } => {
                    (of == tx).then(|| text::times_out(waited, why))
                }
                _ => None,
            })
        })
        .closing_when(move |now| is_decided(now) || crashed_node(now) == Some(COORDINATOR));
    let coordinator = now.world.node(COORDINATOR).coordinator()?;
    let is_voting = coordinator.transactions.get(&tx)?.phase == Phase::Voting;
    (is_voting && now.world.is_up(COORDINATOR) && !is_decided(now)).then_some(question)
}

/// Asks for the commit point, once the coordinator has every yes.
pub(super) fn commit_moment(now: &Now) -> Asked {
    let tx = last_yes(now)?;
    let is_on_disk = move |now: &Now| {
        let coordinator = now.world.node(COORDINATOR).coordinator();
        coordinator.and_then(|it| it.decision(tx)) == Some(Decision::Commit)
    };
    let is_decided = move |now: &Now| tx_history(now, tx).is_none_or(|it| !it.decisions.is_empty());
    let [on_disk, last_vote, restart] = text::COMMIT_MOMENTS;
    // The premise rules out the other two moments.
    let question = Question::new(text::commit_moment(&name(now, tx)))
        .answer(on_disk, move |now| is_on_disk(now).then(|| why_on_disk(now, tx)))
        .answer(last_vote, |_| None)
        .answer(restart, |_| None)
        .closing_when(move |now| is_decided(now) || crashed_node(now) == Some(COORDINATOR));
    let waits_for_disk =
        now.protocol.is_enabled(Line::CommitPoint) && !now.protocol.is_replicated();
    (waits_for_disk && !is_decided(now)).then_some(question)
}

fn why_on_disk(now: &Now, tx: Tx) -> String {
    match now.protocol.variant {
        Variant::ThreePhase => three_phase_text::on_disk(&three_phase::can_commit_alone(now, tx)),
        _ => text::ON_DISK.to_string(),
    }
}

/// Explains the decision of `who`, which was in doubt.
fn why_decided(now: &Now, who: NodeId, tx: Tx, decision: Decision, why: Why) -> String {
    let name = name(now, tx);
    match (why, decision, three_phase::witness(now, who, tx)) {
        (Why::Terminated, Decision::Commit, Some(witness)) => {
            text::commits_after_takeover(who, &name, witness)
        }
        (Why::Terminated, Decision::Abort, _) if now.protocol.is_enabled(Line::OnePrecommitted) => {
            text::aborts_after_takeover(who, &name)
        }
        _ => text::decides(who, &name, decision, why, names(now)),
    }
}

/// Asks what a node in doubt does first while the coordinator is down.
pub(super) fn while_in_doubt(now: &Now) -> Asked {
    crashed_node(now).filter(|who| *who == COORDINATOR)?;
    let who = in_doubt(now).into_iter().find(|who| now.world.is_up(*who))?;
    let bank = bank_state(now.protocol, now.world, who);
    let tx = *bank.held.iter().find(|(_, prepared_tx)| prepared_tx.is_in_doubt())?.0;
    let decides = move |wanted: Decision| {
        move |now: &Now| {
            find_note(now, |node, note| match *note {
                Note::Applied { tx: of, decision, why, .. } => {
                    let is_answer = (node, of, decision) == (who, tx, wanted);
                    is_answer.then(|| why_decided(now, who, tx, decision, why))
                }
                _ => None,
            })
        }
    };
    let [ask, abort, commit] = text::WHILE_IN_DOUBT;
    let question = Question::new(text::while_in_doubt(who, &name(now, tx)))
        .answer(ask, move |now| {
            let mut sent = now.sent().filter(|it| it.name.from == who && it.name.to == COORDINATOR);
            sent.any(|it| it.message == Message::Ask { tx }).then(|| text::keeps_asking(who))
        })
        .answer(abort, decides(Decision::Abort))
        .answer(commit, decides(Decision::Commit))
        .asks_what_is_first()
        .closing_when(move |now| {
            restarted_node(now) == Some(COORDINATOR) || crashed_node(now) == Some(who)
        });
    (!is_decision_in_flight(now, tx)).then_some(question)
}

/// Asks what follows a node's request for the decision.
pub(super) fn responder(now: &Now) -> Asked {
    let (who, tx) = find_note(now, |who, note| match note {
        Note::InDoubt { tx, .. } => Some((who, *tx)),
        _ => None,
    })?;
    let sent_by = move |is_sender: fn(NodeId) -> bool| {
        move |now: &Now| {
            let mut sent = now.sent().filter(|it| it.name.to == who && is_sender(it.name.from));
            sent.find_map(|it| {
                Some(text::sends_decision(it.name.from, who, decision_in(&it.message, tx)?))
            })
        }
    };
    let peers_in_doubt = match now.protocol.variant {
        Variant::ThreePhase => three_phase_text::peers_in_doubt,
        _ => text::peers_in_doubt,
    };
    let [coordinator, peer, takeover, all_in_doubt] = text::RESPONSES;
    let question = Question::new(text::responder(who, &name(now, tx)))
        .answer(coordinator, sent_by(|from| from == COORDINATOR))
        .answer(peer, sent_by(|from| from != COORDINATOR))
        .answer(takeover, move |now| {
            find_note(now, |node, note| {
                (*note == Note::TakesOver { tx }).then(|| text::takes_over(node))
            })
        })
        .answer(all_in_doubt, move |now| {
            let is_blocked = now.notes().any(|it| it == (who, &Note::Blocked { tx }));
            is_blocked.then(|| peers_in_doubt(who))
        })
        .asks_what_is_first()
        .closing_when(move |now| crashed_node(now) == Some(who));
    let asks_others = now.protocol.is_replicated()
        || matches!(now.protocol.variant, Variant::Cooperative | Variant::ThreePhase);
    let can_be_answered = asks_others || now.world.is_up(COORDINATOR);
    (can_be_answered && !is_decision_in_flight(now, tx)).then_some(question)
}

/// Returns the decision on `tx` that `message` announces.
fn decision_in(message: &Message, tx: Tx) -> Option<Decision> {
    [Decision::Commit, Decision::Abort].into_iter().find(|it| *message == Message::of(*it, tx))
}

fn is_decision_in_flight(now: &Now, tx: Tx) -> bool {
    now.envelopes
        .iter()
        .any(|it| it.status.is_in_flight() && decision_in(&it.message, tx).is_some())
}
