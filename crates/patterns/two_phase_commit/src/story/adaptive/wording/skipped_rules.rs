//! Narrates what a node does when a rule of the algorithm is switched off.

use crate::engine::algorithm::Line;
use crate::text::names::{account, node};
use sim::NodeId;

/// Narrates that the node `who` skips `line` of the algorithm, because that rule is disabled.
pub(crate) fn skipped_rule(line: Line, who: NodeId) -> String {
    let (node, account) = (node(who), account(who));
    match line {
        Line::CheckMoney => format!(
            "{node} prepares a payment without checking its balance, although {account} does not \
             hold enough money."
        ),
        Line::Lock => format!(
            "{node} prepares a transfer and leaves {account} unlocked. Until the decision, another \
             transfer can count on the same money."
        ),
        Line::LogThenVote => format!(
            "{node} votes yes before PREPARED is on its disk. If it crashes now, it may forget \
             what it has promised."
        ),
        Line::NeverGuess => format!(
            "{node} is in doubt, gives up waiting and aborts, whatever the coordinator has decided."
        ),
        Line::OnePrecommitted => format!(
            "A node is ready to commit, so the coordinator may have committed already. {node} does \
             not heed that."
        ),
        Line::NonePrecommitted => format!(
            "No node that {node} has heard from is ready to commit, so it would abort. Without \
             that rule it decides nothing."
        ),
        Line::OnlyOnce => {
            format!("COMMIT arrives again, and {node} applies it to {account} once more.")
        }
        Line::LogThenAck => format!(
            "{node} acknowledges the decision before it is on its disk. If it crashes now, the \
             coordinator may have forgotten the transfer when the node asks."
        ),
        Line::LockAgain => format!(
            "{node} restarts and forgets what it had prepared. It neither locks {account} nor asks \
             for the decision."
        ),
        Line::Pending => format!(
            "{node} adds the money to {account} without marking it as pending. So it can be spent \
             before the transfer is complete."
        ),
        Line::UndoDone => format!(
            "{node} undoes a step that it has not done, so the balance of {account} is wrong now."
        ),
        Line::UndoOnce => format!(
            "UNDO arrives when nothing is left to undo, but {node} applies it to {account}."
        ),
        line => skipped_coordinator_rule(line).to_string(),
    }
}

fn skipped_coordinator_rule(line: Line) -> &'static str {
    match line {
        Line::AllVotes => {
            "The coordinator does not wait for every vote: a yes from half of the nodes is enough \
             for COMMIT."
        }
        Line::VoteTimeout => {
            "The coordinator could still abort, because it has promised nothing. But it goes on \
             waiting for votes."
        }
        Line::CommitPoint => {
            "The coordinator sends COMMIT before the record is on its disk. If it crashes now, it \
             may forget what the nodes carry out."
        }
        Line::SendAgain => {
            "Not every node has acknowledged the decision, and the coordinator does not repeat it."
        }
        Line::PresumeAbort => {
            "A node turns to the coordinator, whose log does not know the transfer. The \
             coordinator sends no answer instead of ABORT."
        }
        Line::ReadLog => {
            "The coordinator restarts without reading its log, so it has forgotten every decision."
        }
        Line::LogThenStep => {
            "The coordinator sends the first step before the log is on its disk. If it crashes \
             now, it forgets where the money belongs."
        }
        Line::TurnBack => {
            "A step has failed, and the coordinator gives up. It sends no compensation, so a step \
             that is done stays done."
        }
        Line::ByMajority => {
            "The coordinator tells its decision before a majority has it on disk. If it crashes \
             and its ACCEPT messages are lost, no other coordinator can find the decision."
        }
        Line::AskMajority => {
            "A node takes over and decides by its own log. It does not ask the others what the old \
             coordinator may have decided."
        }
        Line::RepeatUndo => {
            "The coordinator sends each message once and closes the transfer. It waits for no \
             acknowledgement, so it does not notice if a message is lost."
        }
        _ => "",
    }
}
