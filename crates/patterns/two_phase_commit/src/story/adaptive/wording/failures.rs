//! The story's sentences about crashes, restarts, nodes in doubt, takeovers in three-phase commit
//! and waits for a lock. The sentence about a restart lists only the last few log records.

use crate::engine::record::Decision;
use crate::text::names::{account, node, nodes};
use lesson::kit::words::{capitalize, english_list};
use lesson::live::duration;
use sim::{NodeId, Span, Status};

/// Narrates a crash. `doubt` lists the nodes that a crash of the coordinator leaves in doubt.
pub(crate) fn crash(who: NodeId, doubt: &[NodeId]) -> String {
    let doubt = match doubt {
        [] => String::new(),
        [one] => format!(" {} has prepared and does not know the decision.", node(*one)),
        _ => format!(" {} have prepared and do not know the decision.", nodes(doubt)),
    };
    format!(
        "{} crashes. What is on its disk stays, but everything in its memory is lost.{doubt}",
        capitalize(&node(who))
    )
}

pub(crate) fn doubt(
    who: NodeId,
    tx: &str,
    has_voted: bool,
    asks_all: bool,
    is_locked: bool,
) -> String {
    format!(
        "{} has {} {tx} and does not know the decision. It may not guess, so it asks {}{}.",
        node(who),
        if has_voted { "voted yes on" } else { "prepared" },
        if asks_all { "the coordinator and every other participant" } else { "the coordinator" },
        if is_locked { ", and its account is still locked" } else { "" }
    )
}

pub(crate) fn all_in_doubt(who: NodeId, tx: &str) -> String {
    format!(
        "{0} has asked every other participant about {tx}, and each has replied that it is in \
         doubt, too. Such a reply settles nothing, so {0} has to keep waiting.",
        node(who)
    )
}

pub(crate) fn back_in_doubt(who: NodeId, tx: &str) -> String {
    format!(
        "{0} has asked every other participant about {tx}, and each has replied that it is in \
         doubt, too. {0} has crashed since it prepared, so it may not take over.",
        node(who)
    )
}

pub(crate) const ASKS_PEERS_LATER: &str = " Later it may ask its peers.";

/// Narrates a decision that comes from a peer. `doubt` is the time that `who` spent in doubt.
pub(crate) fn peer_knows(
    peer: NodeId,
    who: NodeId,
    tx: &str,
    decision: Decision,
    doubt: Option<Span>,
    coordinator: Status,
) -> String {
    let decided = match decision {
        Decision::Commit => "committed",
        Decision::Abort => "aborted",
    };
    let (peer, who) = (node(peer), node(who));
    let waited = doubt.map(|span| format!(" {who} was in doubt for {}.", duration(span)));
    let then = match coordinator {
        Status::Down => " The coordinator is still down, but the wait is over.",
        Status::Paused => " The coordinator is still paused, but the wait is over.",
        Status::Up => " The coordinator is running, but no decision from it came first.",
    };
    format!("{peer} tells {who} that {tx} is {decided}.{}{then}", waited.unwrap_or_default())
}

pub(crate) fn takes_over(who: NodeId, tx: &str, coordinator: Status) -> String {
    let who = node(who);
    let why = if coordinator == Status::Up {
        format!("The coordinator is running, but {who} has waited too long and suspects a crash")
    } else {
        format!("{who} has waited too long for a decision and suspects a crash of the coordinator")
    };
    format!("{why}. It takes over {tx} and asks every other participant how far it has come.")
}

pub(crate) fn waits(who: NodeId, tx: &str, behind: &str) -> String {
    format!(
        "{} has locked account {} at {}, so {tx} has to wait until {behind} is decided.",
        capitalize(behind),
        account(who),
        node(who)
    )
}

pub(crate) fn lock_free(who: NodeId, tx: &str, waited: Span) -> String {
    format!(
        "{} has waited {waited} for account {} at {}. Now the account is free, and the node \
         prepares {tx}.",
        capitalize(tx),
        account(who),
        node(who)
    )
}

/// Narrates a restart. `records` lists the records in the node's log, oldest first.
pub(crate) fn restart(who: NodeId, records: &[String]) -> String {
    const SHOWN: usize = 6;
    let who = capitalize(&node(who));
    let (earlier, last) = records.split_at(records.len().saturating_sub(SHOWN));
    match (earlier, last) {
        (_, []) => format!(
            "{who} restarts and reads its log, which is empty. A crash loses every record that is \
             not on disk yet."
        ),
        ([], all) => format!("{who} restarts and reads its log: {}.", english_list(all)),
        (_, last) => {
            format!(
                "{who} restarts and reads its log. Its last records are {}.",
                english_list(last)
            )
        }
    }
}

/// Returns a further sentence for a coordinator that sends its `decision` as it restarts.
pub(crate) fn resends(decision: &str) -> String {
    format!(" The log has no END, so it sends {decision}, which frees any node that is in doubt.")
}

pub(crate) const RESTARTS_UNREAD: &str =
    "The coordinator restarts, but it does not read its log. It begins with an empty one.";

pub(crate) const RESTARTS_WITHOUT_LOG: &str = "The coordinator restarts, but it keeps no log. So \
    it remembers no transfer, and cannot finish one that it had begun.";
