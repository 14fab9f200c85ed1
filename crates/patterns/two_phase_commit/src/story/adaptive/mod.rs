//! Narrates a two-phase commit run outside the chapters. Lists the story parts of each protocol
//! variant, and picks the events that get a custom caption. Also lists example runs for the
//! possible answers to the story's questions. The wording is in `wording/`.
//!
//! Each part is a function that examines the current step, and returns its narration if it applies.
//! Parts depend only on the run's events, so they can narrate any run. Most of them are in the
//! submodules, as are the questions and the ending.

mod ending;
mod failures;
pub(crate) mod no_vote;
mod questions;
pub(crate) mod replicas;
pub(crate) mod saga;
mod three_phase;
pub(crate) mod transfer;
mod variants;
pub(crate) mod wording;

use crate::checks::balances::bank_state;
use crate::checks::history::TxHistory;
use crate::engine::algorithm::{Line, switched_off};
use crate::engine::message::{Message, Note};
use crate::engine::nodes::Node;
use crate::engine::participant::PreparedTx;
use crate::engine::record::Tx;
use crate::{TwoPhaseCommit, Variant, text};
use failures::{
    all_in_doubt, back_in_doubt, broken_rule, crash, doubt, lock_free, peer_knows, restart,
    takes_over, waits,
};
use lesson::kit::faults::{crashed_node, restarted_node};
use lesson::kit::story::part;
use lesson::kit::tables::alternate_answer;
use lesson::narration::Narration;
use lesson::{AlternateAnswer, Beat, Moment};
use sim::NodeId;
use transfer::{
    abort, accounts, audit, commit_point, debit, decision_applied, end, no, order, prepare,
    votes_are_in, yes,
};

pub(crate) use transfer::committed_at;

pub(crate) type Now<'m> = Moment<'m, TwoPhaseCommit>;

/// Returns the story parts that can occur under these settings.
pub(crate) fn parts(lesson: &TwoPhaseCommit) -> Vec<Beat<TwoPhaseCommit>> {
    let votes = lesson.has_voting_phase();
    let is_saga = lesson.variant == Variant::Saga;
    let has_rules = votes || is_saga;
    let asks_majority = lesson.is_replicated() && lesson.is_enabled(Line::AskMajority);
    let undoes = [Line::UndoDone, Line::UndoOnce].into_iter().all(|line| lesson.is_enabled(line));
    let asks_peers = matches!(lesson.variant, Variant::Cooperative | Variant::ThreePhase);
    let locks = votes && lesson.is_enabled(Line::Lock);
    let is_three_phase = lesson.variant == Variant::ThreePhase;
    let all = [
        (true, part("accounts", accounts)),
        (true, part("order", order)),
        (lesson.variant == Variant::None, part("debit", debit)),
        (is_saga, part("step", saga::step)),
        (is_saga && lesson.is_enabled(Line::Pending), part("pending", saga::pending)),
        (is_saga, part("complete", saga::complete)),
        (votes, part("prepare", prepare)),
        (votes, part("yes", yes)),
        (true, part("no", no)),
        (is_saga && lesson.is_enabled(Line::TurnBack), part("turn-back", saga::rollback)),
        (is_saga && undoes, part("undone", saga::undone)),
        (votes, part("votes", votes_are_in)),
        (lesson.is_replicated(), part("proposal", replicas::proposal)),
        (lesson.is_replicated(), part("commit-point", replicas::commit_point)),
        (votes && !lesson.is_replicated(), part("commit-point", commit_point)),
        (votes, part("abort", abort)),
        (has_rules && !switched_off(lesson).is_empty(), part("broken-rule", broken_rule)),
        (true, part("crash", crash)),
        (votes, part("doubt", doubt)),
        (asks_majority, part("new-coordinator", replicas::takes_over)),
        (asks_majority, part("found-out", replicas::backup_decides)),
        (lesson.variant == Variant::Cooperative, part("all-in-doubt", all_in_doubt)),
        (is_three_phase, part("back-in-doubt", back_in_doubt)),
        (asks_peers, part("peer-knows", peer_knows)),
        (is_three_phase, part("takes-over", takes_over)),
        (locks, part("waits", waits)),
        (locks, part("lock-free", lock_free)),
        (true, part("restart", restart)),
        (votes, part("carried-out", decision_applied)),
        (true, part("end", end)),
        (true, part("audit", audit)),
    ];
    all.into_iter().filter_map(|(can_occur, part)| can_occur.then_some(part)).collect()
}

/// Returns the story's questions, its ending, and the parts that depend on the protocol.
pub(crate) fn narration(lesson: &TwoPhaseCommit) -> Narration<TwoPhaseCommit> {
    let narration = Narration::ending_with(ending::epilogue)
        .part(part("audit-lost", transfer::audit_lost))
        .question("order", questions::first_record)
        .question("yes", questions::vote_outcome)
        .question("votes", questions::commit_moment)
        .question("crash", questions::while_in_doubt)
        .question("doubt", questions::responder)
        .once_per_outcome("order", transfer::order_outcome)
        .once_per_outcome("abort", transfer::abort_outcome)
        .once_per_outcome("carried-out", transfer::applied_outcome)
        .once_per_outcome("audit", transfer::audit_outcome)
        .once_per_outcome("crash", |now| Some(role(now, crashed_node(now)?)))
        .once_per_outcome("restart", |now| Some(role(now, restarted_node(now)?)));
    variants::parts(lesson).fold(narration, Narration::part)
}

fn role(now: &Now, who: NodeId) -> &'static str {
    match now.world.node(who) {
        Node::Coordinator(_) => "coordinator",
        Node::Bank(_) => "participant",
        Node::Backup(_) => "backup",
    }
}

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] =
    &["prepare", "yes", "no", "proposal", "broken-rule", "doubt", "new-coordinator", "takes-over"];

/// The right answer to a story question depends on the run. Each entry is an example: the part that
/// asks, the index of the right option, and a link that opens at the question.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("order", 1, "protocol=none&at=1"),
    alternate_answer("order", 2, "protocol=none&amount=3000&at=1"),
    alternate_answer("yes", 1, "latency=constant&amount=3000&do=0.delay.C-N1.1.30ms&at=4"),
    alternate_answer("yes", 2, "latency=constant&do=0.drop.N2-C.1&at=5"),
    alternate_answer("doubt", 0, "latency=constant&do=0.drop.C-N2.2&at=14"),
    alternate_answer("doubt", 1, "protocol=cooperative&latency=constant&do=20ms.crash.C.1&at=13"),
    alternate_answer("doubt", 2, "coordinators=3&latency=constant&do=30ms.crash.C&at=9"),
    alternate_answer("doubt", 3, "protocol=cooperative&latency=constant&do=30ms.crash.C&at=9"),
    alternate_answer("crash", 0, "latency=constant&do=30ms.crash.C&at=6"),
    alternate_answer("crash", 1, "protocol=three-phase&latency=constant&do=30ms.crash.C&at=6"),
    alternate_answer("crash", 2, "protocol=three-phase&latency=constant&do=50ms.crash.C&at=9"),
];

/// The rules without which a node could end up contradicting the coordinator's decision.
const FINALITY_RULES: [Line; 6] = [
    Line::AllVotes,
    Line::ReadLog,
    Line::LogThenVote,
    Line::NeverGuess,
    Line::LogThenAck,
    Line::LockAgain,
];

/// Whether all rules that make a decision final are enabled under these settings.
pub(crate) fn is_decision_final(lesson: &TwoPhaseCommit) -> bool {
    let deciding: &[Line] = if lesson.is_replicated() {
        &[Line::ByMajority, Line::AskMajority]
    } else {
        &[Line::CommitPoint]
    };
    FINALITY_RULES.iter().chain(deciding).all(|line| lesson.is_enabled(*line))
}

// Queries about the current step.

/// Returns the first result of `pick` that is not `None`, over the notes of this step.
pub(crate) fn find_note<'m, T>(
    now: &Now<'m>,
    pick: impl Fn(NodeId, &'m Note) -> Option<T>,
) -> Option<T> {
    now.notes().find_map(|(who, note)| pick(who, note))
}

/// Returns the name of `tx` inside a sentence.
pub(crate) fn name(now: &Now, tx: Tx) -> String {
    text::tx_name(now.protocol, now.world, tx)
}

/// Like `name`, but returns a `TxName`. A text can then adapt to whether `tx` is a transfer or an
/// audit, and to whether it is the run's only one.
pub(crate) fn name_form(now: &Now, tx: Tx) -> text::TxName {
    names(now).name(tx)
}

fn names<'m>(now: &Now<'m>) -> text::Names<'m> {
    text::Names::Words(now.protocol, now.world.history())
}

pub(crate) fn tx_history<'m>(now: &Now<'m>, tx: Tx) -> Option<&'m TxHistory> {
    now.world.history().transaction(tx)
}

/// Whether the yes vote of `who` has left that node. A crash can come between the decision to vote
/// and the message.
fn has_sent_yes(now: &Now, who: NodeId, tx: Tx) -> bool {
    now.envelopes.iter().any(|it| {
        it.name.from == who && matches!(it.message, Message::Yes { tx: voted, .. } if voted == tx)
    })
}

/// Returns the participants that have prepared a transaction and do not know the decision.
pub(crate) fn in_doubt(now: &Now) -> Vec<NodeId> {
    let is_waiting = |id: &NodeId| {
        bank_state(now.protocol, now.world, *id).held.values().any(PreparedTx::is_in_doubt)
    };
    now.protocol.banks().filter(is_waiting).collect()
}
