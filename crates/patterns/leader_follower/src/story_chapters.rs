//! The conditions under which a chapter's text is still true after a setting above the scene has
//! changed. They may assume the chapter's script, in which Ana saves Elm St once.

use super::LeaderFollower;
use super::address::Address;
use super::cast::{ANA, BEN, FIRST_LEADER, replica};
use super::history::PageLoad;
use super::note::Note;
use super::position::Position;
use super::protocol::{Node, replicas};
use super::settings::{Reads, Replication};
use super::story::{Now, has_waited, lacks_lost_save, loaded};
use crate::lesson::narration::Narration;
use crate::sim::{NodeId, Span};

const B: NodeId = replica(1);
const C: NodeId = replica(2);

/// Declares the chapters' texts. Those that would hide another replication mode, read mode or lag
/// are kept only for the chapter's own.
pub(super) fn keep_texts(narration: Narration<LeaderFollower>) -> Narration<LeaderFollower> {
    narration
        .keeps("saved", "ana-moves", |now| is_async(now, Reads::Any) && copies_of_elm(now) == 1)
        .keeps("stale", "ana-reloads", |now| {
            is_async(now, Reads::Any) && sees(now, ANA, C, &Address::Oak) && !has_elm(now, C)
        })
        .keeps("goes-back", "time-runs-backward", |now| {
            let previous = now.world.history().previous_page();
            sees(now, BEN, C, &Address::Oak) && previous.is_some_and(|it| is_elm_from(it, B))
        })
        .keeps("saved", "remembers-position", |now| is_async(now, Reads::Session))
        .keeps("copy", "falls-behind", |now| {
            let is_usual = now.protocol.lag == Span::ms(200);
            is_usual && is_async(now, Reads::Session) && has_elm(now, B) && !has_elm(now, C)
        })
        .keeps("read-waits", "read-waits-for-write", |now| {
            now.arrived().is_some_and(|(user, ..)| user == ANA) && waiting_at_c(now) == [ANA]
        })
        .keeps("read-waits", "reading-moves-session", |now| {
            let page = now.world.history().last_page(BEN);
            waiting_at_c(now) == [ANA, BEN] && page.is_some_and(|it| is_elm_from(it, B))
        })
        .keeps("up-to-date", "both-see-elm", |now| {
            let pages = [ANA, BEN].map(|user| now.world.history().last_page(user));
            let is_brief = |it: &PageLoad| has_waited(it) && it.reply.latency < Span::seconds(1);
            pages.iter().all(|page| page.is_some_and(|it| is_elm_from(it, C) && is_brief(it)))
        })
        .keeps("promotion", "follower-takes-over", |now| {
            let is_fenced = replicas(now.world).all(|(id, it)| id == FIRST_LEADER || it.epoch == 2);
            let history = now.world.history();
            history.promoted == Some(B) && is_fenced && is_elm_on_one_node(now)
        })
        .keeps("stale", "saved-change-is-gone", |now| {
            let is_lost = loaded(now).is_some_and(|(_, it)| lacks_lost_save(it) && !has_waited(it));
            is_async(now, Reads::Session) && sees(now, ANA, C, &Address::Oak) && is_lost
        })
        .keeps("discard", "old-leader-forgets", |now| {
            let steps_down = now.notes().any(|(_, note)| matches!(note, Note::SteppedDown { .. }));
            steps_down && copies_of_elm(now) == 0
        })
}

fn is_async(now: &Now<'_>, reads: Reads) -> bool {
    (now.protocol.replication, now.protocol.reads) == (Replication::Async, reads)
}

fn has_elm(now: &Now<'_>, node: NodeId) -> bool {
    matches!(now.world.node(node), Node::Replica(it) if it.log.contains(&Address::Elm))
}

fn copies_of_elm(now: &Now<'_>) -> usize {
    now.protocol.replicas().filter(|node| has_elm(now, *node)).count()
}

/// Whether Elm St is confirmed although no follower has it.
fn is_elm_on_one_node(now: &Now<'_>) -> bool {
    !now.world.history().saves.is_empty() && copies_of_elm(now) == 1
}

fn sees(now: &Now<'_>, user: NodeId, node: NodeId, address: &Address) -> bool {
    let seen = loaded(now).map(|(node, page)| (page.reply.user, node, &page.reply.address));
    seen == Some((user, node, address))
}

fn is_elm_from(page: &PageLoad, node: NodeId) -> bool {
    page.replica.0 == Some(node) && page.reply.address == Address::Elm
}

/// Returns the users whose reads Node C holds while it is at the initial position.
fn waiting_at_c(now: &Now<'_>) -> Vec<NodeId> {
    let Node::Replica(node) = now.world.node(C) else { return Vec::new() };
    node.reads.iter().filter(|_| node.visible == Position::START).map(|read| read.user).collect()
}
