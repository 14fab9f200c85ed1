//! The scene: two users with their phones, the replicas with their logs, the failover manager, and
//! a detail panel (the inset). This file assembles it and describes it for screen readers.
//!
//! A chapter changes the scene with flags called cues. A cue can hide the log positions, hide the
//! loss of a change, or replace the inset with an explanation.

pub(crate) mod key_moments;
mod explanation;
pub(crate) mod icons;
mod inset;
mod layout;
mod messages;
mod nodes;
mod status_line;
mod timeline;
mod users;

use super::LeaderFollower;
use crate::checks::history::{PageLoad, Reply};
use crate::engine::algorithm::Line;
use crate::engine::cast::{USERS, name};
use crate::engine::message::Message;
use crate::engine::protocol::{Node, newest_leader, replicas};
use crate::engine::replica::Replica;
pub(super) use icons::{ELM, OAK};
use layout::Layout;
use lesson::Shot;
use lesson::draw::{Room, Scene, things};
use sim::{NodeId, Status};
pub(super) use users::{color as user_color, poster};

/// Cue: show no log positions, because the story has not introduced them yet.
pub(super) const NO_POSITIONS: &str = "no-positions";
/// Cue: do not mark a lost change until a reload has revealed the loss.
pub(super) const LOSS_AFTER_RELOAD: &str = "loss-after-reload";
/// Cue: label the job of each node, and hide the inset.
pub(super) const ROLES: &str = "roles";
/// Cue: explain positions and sessions.
pub(super) const POSITIONS: &str = "positions";
/// Cue: point out that the leader confirms without waiting for a follower.
pub(super) const NO_WAIT: &str = "no-wait";
/// Cue: show how the new leader was chosen, and that its epoch shuts out the old leader.
pub(super) const FENCING: &str = "fencing";
/// Cue: compare a read's position with the position of the replica that answered it.
pub(super) const EPOCH_FIRST: &str = "epoch-first";
/// Cue: name the address that a replica has discarded.
pub(super) const DISCARDS: &str = "discards";
/// Cue: show which copies the save waited for, and that the new leader has the change.
pub(super) const SECOND_COPY: &str = "second-copy";
/// Cue: contrast a stale answer with a missing one during a partition (the CAP theorem).
pub(super) const CAP_CHOICE: &str = "cap-choice";

/// The inputs for drawing one moment.
struct View<'s> {
    config: &'s LeaderFollower,
    shot: &'s Shot<'s, LeaderFollower>,
    layout: Layout,
}

/// The reason why waiting does not bring a follower up to date.
#[derive(Copy, Clone)]
enum Obstacle {
    Cut,
    /// The follower is down, or no node leads.
    Outage,
    NoResend,
}

pub(super) fn draw(config: &LeaderFollower, shot: &Shot<'_, LeaderFollower>, room: Room) -> Scene {
    let view = View { config, shot, layout: Layout::new(config, room) };
    let mut scene = Scene::new(room);
    messages::add_tracks(&view, &mut scene);
    messages::add_capsules(&view, &mut scene);
    for (id, node) in shot.world.nodes() {
        match node {
            Node::User(user) => scene.items.extend(users::items(&view, id, user)),
            Node::Replica(replica) => scene.add(nodes::replica(&view, id, replica)),
            Node::Manager(manager) => scene.add(nodes::manager(&view, id, manager)),
        }
    }
    if let Some(explanation) = explanation::of(&view) {
        scene.add(explanation.item(&view));
    } else if !shot.has_cue(ROLES) {
        scene.add(inset::inset(&view));
    }
    scene.summary = view.summary();
    scene.verdict_line = view.shows_positions().then(|| status_line::verdict(config));
    scene
}

impl<'s> View<'s> {
    fn is_live(&self) -> bool {
        self.shot.has_cue(lesson::live::LIVE_SCENE_CUE)
    }

    /// Returns `page` as the scene judges it. Free play moves on from a loss after the next save.
    fn judged(&self, page: &PageLoad) -> PageLoad {
        let history = self.shot.world.history();
        if self.is_live() { history.without_replaced_losses(page) } else { page.clone() }
    }

    fn shows_positions(&self) -> bool {
        !self.shot.has_cue(NO_POSITIONS)
    }

    fn shows_losses(&self) -> bool {
        !self.shot.has_cue(LOSS_AFTER_RELOAD) || !self.shot.world.history().pages.is_empty()
    }

    fn leader(&self) -> (NodeId, &'s Replica) {
        newest_leader(self.shot.world)
    }

    /// Returns the latest saved change that the newest leader lacks, unless a cue still hides the
    /// loss. Free play shows a loss only until the next save.
    fn lost_save(&self) -> Option<&'s Reply> {
        let (history, end) = (self.shot.world.history(), self.leader().1.end);
        if self.is_live() {
            return history.saves.last().filter(|save| !history.includes(end, save.position));
        }
        let lost = history.missing_from(end).last();
        lost.filter(|_| self.shows_losses())
    }

    /// Whether the newest leader has every entry of `replica`, and at least one more.
    fn is_behind(&self, replica: &Replica) -> bool {
        let end = self.leader().1.end;
        replica.end.length < end.length && self.shot.world.history().includes(end, replica.end)
    }

    /// Returns what keeps the leader's log from the follower `id`, or `None` if the log is on its
    /// way or will be resent.
    fn obstacle(&self, id: NodeId) -> Option<Obstacle> {
        let (world, (leader, newest)) = (self.shot.world, self.leader());
        let is_on_its_way = self.shot.visible_messages().iter().any(|(flight, sent)| {
            let is_log =
                matches!(sent.message, Message::Replicate { end, .. } if *end == newest.end);
            is_log && sent.to == id && flight.is_in_transit()
        });
        let is_down = |node| self.shot.status(node) == Status::Down;
        if !world.is_link_intact(leader, id) {
            Some(Obstacle::Cut)
        } else if is_on_its_way && !is_down(id) {
            None
        } else if is_down(id) || is_down(leader) || !newest.is_leader {
            Some(Obstacle::Outage)
        } else {
            self.config.off.intersects(Line::Resend.into()).then_some(Obstacle::NoResend)
        }
    }

    /// Describes the scene for a screen reader.
    fn summary(&self) -> String {
        let node = |(id, replica): (NodeId, &Replica)| {
            let role = if replica.is_leader { "the leader" } else { "a follower" };
            let state = things::outage_label(self.shot.status(id)).map_or(role, |(word, ..)| word);
            format!("{}, {state}, has {}.", name(id), replica.newest())
        };
        let sentences = replicas(self.shot.world).map(node);
        let sentences = sentences.chain(USERS.map(|id| users::summary(self, id)));
        let inset = explanation::of(self).map_or_else(|| inset::summary(self), |it| it.summary());
        sentences.chain([inset]).collect::<Vec<_>>().join(" ")
    }
}
