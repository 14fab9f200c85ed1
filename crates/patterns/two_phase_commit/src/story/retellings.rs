//! Checks the claims of each chapter's texts against a changed run, and swaps its numbers.

use super::changed_chapters::can_pay;
use crate::engine::message::{Message, Note, Vote};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::Decision;
use crate::kit::words::{capitalize, dollars, listed, spelled};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::sim::NodeId;
use crate::{TwoPhaseCommit, Variant};

type Now<'s> = Shot<'s, TwoPhaseCommit>;

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &TwoPhaseCommit, now| retell(it, part, now))?
    },
    self_placed: &[],
    layout_cues: &[],
};

fn retell(it: &TwoPhaseCommit, part: &str, now: &Now) -> Option<Retold> {
    let (told, nodes) = (with_nodes_and_amounts(it), usize::from(it.participants));
    let is_pair = nodes == 2;
    let is_unprotected = it.variant == Variant::None;
    let blocks = matches!(it.variant, Variant::Basic | Variant::PresumedAbort);
    let has_two_phases = blocks || it.variant == Variant::Cooperative;
    let is_down = !now.world.is_up(COORDINATOR);
    let all_voted = count(now, |note| matches!(note, Note::Voted { vote: Vote::Yes, .. })) == nodes;
    let applied = |wanted: Decision| {
        count(now, |note| matches!(note, Note::Applied { decision, .. } if *decision == wanted))
    };
    let is_debited = is_unprotected
        && count(now, |note| matches!(note, Note::Moved { change, .. } if *change != 0)) == 1;
    match part {
        "two-accounts" => {
            let rest = ", account B on [[Node 2]], and so on";
            Some(told.swap_if(!is_pair, ", and account B on [[Node 2]]", rest))
        }
        "debit" => {
            let told = told.swap("two steps", format!("{} steps", spelled(nodes)));
            told.swap_if(!is_pair, "A third", "Another").when(is_debited)
        }
        "disappears" => {
            let others = "the other nodes to add the money";
            let told = told.swap_if(!is_pair, "[[Node 2]] to add the money to B", others);
            told.quiz_if(true).when(is_debited && is_down)
        }
        "audit" => {
            let sum = now.note_now(|_, note| match note {
                Note::Audited { sum, .. } => Some(*sum),
                _ => None,
            })?;
            told.swap("$4,000", dollars(sum)).when(is_debited && sum < total(it))
        }
        "start" => told.cues_if(is_pair).when(has_two_phases),
        "ask-first" => told.when(it.has_voting_phase()),
        "check-and-lock" => {
            told.when(count(now, |it| matches!(it, Note::Preparing { .. })) == nodes && can_pay(it))
        }
        "promise" => told.when(has_two_phases && all_voted),
        "every-vote" => {
            let told = told.swap("300 ms", it.vote_timeout).quiz_if(true);
            told.when(has_two_phases && votes_received(now) == nodes)
        }
        "point-of-commit" => {
            let commits =
                |note: &Note| matches!(note, Note::Verdict { decision: Decision::Commit, .. });
            told.when(has_two_phases && count(now, commits) == 1)
        }
        "commit" => {
            commit(told, it, now).filter(|_| has_two_phases && applied(Decision::Commit) == nodes)
        }
        "both-or-neither" => told.when(it.has_voting_phase() && applied(Decision::Commit) == nodes),
        "once-more" => told.when(blocks),
        "crash-after-votes" => {
            told.quiz_if(blocks).when(all_voted && is_down && votes_received(now) == 0)
        }
        "blocking" => {
            let told = told.swap_if(!is_pair, "the other", "another").cues_if(is_pair);
            told.when(blocks && all_voted && is_down)
        }
        "abort" => {
            let mut notes = now.notes().iter();
            let (locked, ..) = notes.find(|(.., note)| matches!(note, Note::Preparing { .. }))?;
            let told = told.swap("430 ms", now.now().since(now.trace.record(*locked).time));
            told.cues_if(is_pair).when(blocks && all_voted && applied(Decision::Abort) == nodes)
        }
        "remedies" => told
            .when(blocks && is_down && count(now, |it| matches!(it, Note::TakesOver { .. })) > 0),
        _ => None,
    }
}

/// Swaps the words that all texts share.
fn with_nodes_and_amounts(it: &TwoPhaseCommit) -> Retold {
    let count = spelled(it.participants.into());
    let told = Retold::new().swap("$1,000", dollars(it.amount)).swap("$5,000", dollars(total(it)));
    if it.participants == 2 {
        return told;
    }
    let payees: Vec<String> =
        ('B'..='Z').take(usize::from(it.participants) - 1).map(String::from).collect();
    told.swap("Both or neither", "All or none")
        .swap("neither", "none")
        .swap("both", format!("all {count}"))
        .swap("Both", format!("All {count}"))
        .swap("Two accounts", format!("{} accounts", capitalize(&count)))
        .swap("two nodes", format!("{count} nodes"))
        .swap("from A to B", format!("from A to {}", listed(&payees)))
}

fn commit(told: Retold, it: &TwoPhaseCommit, now: &Now) -> Option<Retold> {
    let balance = |id: NodeId| Some(dollars(now.world.node(id).bank()?.balance));
    let told = told.swap("$1,500", balance(NodeId(1))?).swap("$3,500", balance(NodeId(2))?);
    let is_a_last = now.trace.record(now.event).node == Some(NodeId(1));
    let told = told.swap("$6,000", dollars(total(it) + it.amount));
    Some(told.detail_if(it.participants == 2 && is_a_last))
}

fn total(it: &TwoPhaseCommit) -> i64 {
    it.balance * i64::from(it.participants)
}

fn count(now: &Now, is_counted: impl Fn(&Note) -> bool) -> usize {
    now.notes().iter().filter(|(.., note)| is_counted(note)).count()
}

fn votes_received(now: &Now) -> usize {
    now.deliveries().filter(|(_, sent)| matches!(sent.message, Message::Yes { .. })).count()
}
