//! Checks the claims of each chapter's texts against a changed run, and swaps their numbers.

use crate::LeaderFollower;
use crate::engine::address::Address;
use crate::engine::cast::{ANA, BEN, FIRST_LEADER, replica};
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::protocol::{Node, replicas};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::run::trace::{self, Ending};
use crate::scene::{LOSS_AFTER_RELOAD, NO_POSITIONS};
use crate::settings::{Reads, Replication};
use crate::sim::{NodeId, Span};

type Now<'s> = Shot<'s, LeaderFollower>;

const B: NodeId = replica(1);
const C: NodeId = replica(2);

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &LeaderFollower, now| retell(it, part, now))?
    },
    self_placed: &["fails-too-soon"],
    layout_cues: &[LOSS_AFTER_RELOAD, NO_POSITIONS],
};

fn retell(it: &LeaderFollower, part: &str, now: &Now) -> Option<Retold> {
    let (told, history) = (Retold::new(), now.world.history());
    let (is_async, has_sessions) =
        (it.replication == Replication::Async, it.reads == Reads::Session);
    let copies = it.replicas().filter(|id| has_elm(now, *id)).count();
    let is_saved_once = !history.saves.is_empty() && copies == 1;
    let (oak_from_c, elm_from_b) = ((C, &Address::Oak), (B, &Address::Elm));
    let is_promoted = history.promoted == Some(B);
    match part {
        "three-copies" => {
            let is_shared = it.reads != Reads::Leader;
            Some(told.swap_if(!is_shared, " and share the reads", "").cues_if(is_shared))
        }
        "ana-moves" => told.quiz_if(it.reads == Reads::Any).when(is_async && is_saved_once),
        "ana-reloads" => {
            let is_stale = !history.saves.is_empty() && !has_elm(now, C);
            told.when(is_stale && pages(now, ANA) == [oak_from_c])
        }
        "time-runs-backward" => told.when(pages(now, BEN) == [elm_from_b, oak_from_c]),
        "positions" | "remembers-position" => told.when(has_sessions),
        "falls-behind" => {
            let (copy, _) = copies_of_log(now).find(|(it, _)| it.name.to == C)?;
            let is_slow = now.trace.end_time(copy)?.since(copy.sent).0 > it.lag.0 * 3 / 2;
            told.quiz_if(has_sessions)
                .when(is_async && is_slow && has_elm(now, B) && !has_elm(now, C))
        }
        "read-waits-for-write" => told.when(held_reads(now) == [ANA]),
        "reading-moves-session" => {
            told.when(held_reads(now) == [ANA, BEN] && pages(now, BEN) == [elm_from_b])
        }
        "both-see-elm" => {
            let sees_elm = |user: NodeId| {
                let is_brief =
                    history.last_page(user).is_some_and(|it| it.reply.latency < Span::seconds(1));
                is_brief && pages(now, user).last() == Some(&(C, &Address::Elm))
            };
            told.when(held_reads(now) == [ANA, BEN] && sees_elm(ANA) && sees_elm(BEN))
        }
        "same-store" => {
            let modes = " Sessions are on, and the leader still confirms without waiting for a \
                         follower.";
            let is_same = is_async && has_sessions;
            Some(told.swap_if(!is_same, modes, "").cues_if(is_same))
        }
        "fails-too-soon" => {
            let lost = copies_of_log(now).filter(|(_, is_lost)| *is_lost).count();
            told.when(is_saved_once && lost == 2 && !now.world.is_up(FIRST_LEADER) && !is_promoted)
        }
        "follower-takes-over" => {
            let is_fenced = replicas(now.world).all(|(id, it)| id == FIRST_LEADER || it.epoch == 2);
            told.detail_if(copies == 1)
                .quiz_if(has_sessions && is_saved_once)
                .when(is_promoted && is_fenced)
        }
        "saved-change-is-gone" => {
            let is_lost = is_promoted && is_saved_once && pages(now, ANA) == [oak_from_c];
            told.when(has_sessions && is_lost && held_reads(now).is_empty())
        }
        "old-leader-returns" => {
            let leaders = replicas(now.world).filter(|(_, it)| it.is_leader).count();
            told.when(is_async && is_promoted && leaders == 2)
        }
        "old-leader-forgets" => {
            now.note_now(|_, note| matches!(note, Note::Discarded { .. }).then_some(()))?;
            told.when(copies == 0)
        }
        "second-copy" => {
            let has_survived = history.promoted.is_some() && pages(now, ANA) == [elm_from_b];
            told.when(it.replication == Replication::Semi && has_survived)
        }
        "consistent-or-available" => told.when(is_async && has_sessions),
        _ => None,
    }
}

fn has_elm(now: &Now, node: NodeId) -> bool {
    matches!(now.world.node(node), Node::Replica(it) if it.log.contains(&Address::Elm))
}

/// Returns the replica and the address of each page that `user` has seen.
fn pages<'s>(now: &Now<'s>, user: NodeId) -> Vec<(NodeId, &'s Address)> {
    let shown = now.notes().iter().filter_map(|(_, who, note)| match note {
        Note::Shown { replica, address, .. } if *who == user => Some((*replica, address)),
        _ => None,
    });
    shown.collect()
}

/// Returns the user of each read that Node C has held.
fn held_reads(now: &Now) -> Vec<NodeId> {
    let held = now.notes().iter().filter_map(|(_, who, note)| match note {
        Note::HoldsRead { user, .. } if *who == C => Some(*user),
        _ => None,
    });
    held.collect()
}

/// Returns each copy of a leader's log that the run sends, with whether it is lost by now.
fn copies_of_log<'s>(now: &Now<'s>) -> impl Iterator<Item = (&'s trace::Message, bool)> + use<'s> {
    let (all, event) = (now.trace.letters.iter().zip(now.payloads), now.event);
    let copies = all.filter(|(_, payload)| matches!(payload, Message::Replicate { .. }));
    copies.map(move |(it, _)| (it, matches!(it.ending, Ending::Lost(at, _) if at <= event)))
}
