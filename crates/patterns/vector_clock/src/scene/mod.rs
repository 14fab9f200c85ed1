//! Assembles the vector clock scene and its description for screen readers. Chooses the content of
//! the inset, the scene's explanatory panel. Decides which connections and ACKs are visible, and
//! when a like count is marked as wrong. Sets the colors of servers and hearts.
//!
//! The scene shows the servers with their version vectors, and the users with their phones. The
//! inset shows, for example, what each server has seen, or how two copies of the post are compared
//! and merged. A run with comments but no likes shows the comments in place of all that.

pub(crate) mod key_moments;
mod messages;
mod cells;
mod clicks;
mod comments;
mod compare;
mod layout;
mod live_notes;
mod merge;
mod phone;
mod poster;
mod seen_panel;
mod server;
mod intro_panel;
mod server_layout;
mod status_line;
#[cfg(test)]
mod tests;
mod users;
mod last_write_panel;

use super::{Merge, Topology, VectorClocks};
use crate::checks::history::{count_by_users, expected_likes};
use crate::engine::feed::Post;
use crate::engine::likes::Likes;
use crate::engine::message::Note;
use crate::engine::slot::{self, likes};
use crate::text::cards::has_lost_disk;
pub(super) use cells::fit_number;
use clicks::Click;
use layout::Layout;
use lesson::draw::{Color, Item, Room, Scene};
use lesson::{Shot, Stage};
pub(super) use poster::poster;
use sim::{LocalTime, NodeId, Status, World};

pub(crate) const STAGE: Stage<VectorClocks> =
    Stage { is_linked: |lesson, a, b| lesson.neighbours(a).contains(&b), ..Stage::DEFAULT };

/// The cues with which a chapter selects what is shown.
pub(super) mod cue {
    /// Hides all vectors, and shows instead when each like count was written.
    pub(crate) const NO_CLOCKS: &str = "no-clocks";
    /// Shows how a received copy compares with the local one, and draws the servers as they were
    /// before the merge.
    pub(crate) const COMPARE: &str = "compare";
    /// Shows what each server has seen, even if a copy has just arrived.
    pub(crate) const SEEN: &str = "seen";
    /// Shows the upcoming likes and the rule that will merge them.
    pub(crate) const SETUP: &str = "setup";
    /// Points out that an entrywise maximum counts a like only once if both copies contain it.
    pub(crate) const SAFE_MERGE: &str = "safe-merge";
}

/// The item key of the inset. It stays the same when the inset's content changes.
const INSET: &str = "inset";
/// The color of the heart beside a like count.
const HEART: Color = Color::Id(3);

/// The drawing context: one moment of a run, with its layout.
struct SceneContext<'s> {
    lesson: &'s VectorClocks,
    shot: &'s Shot<'s, VectorClocks>,
    /// The state to draw.
    world: &'s World<VectorClocks>,
    layout: Layout,
    /// Every like and unlike so far, oldest first.
    clicks: Vec<Click<'s>>,
    /// Whether the scene shows comments in place of the like counts and their vectors.
    is_about_comments: bool,
}

/// The accuracy of a server's like count, relative to the likes that users gave.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Accuracy {
    /// The server is down or has not seen every like yet. While the vectors are hidden, all servers
    /// count as behind until each has seen every like.
    Behind,
    Right,
    Wrong,
}

/// Draws the scene for one moment of a run.
pub(super) fn draw(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>, room: Room) -> Scene {
    let is_before_merge = shot.has_cue(cue::COMPARE);
    let world = if is_before_merge { shot.before } else { shot.world };
    let ctx = SceneContext {
        lesson,
        shot,
        world,
        layout: Layout::new(lesson, room),
        clicks: clicks::all(shot),
        is_about_comments: comments::are_the_subject(shot),
    };
    let mut scene = Scene::new(room);
    ctx.add_tracks(&mut scene);
    for id in lesson.ids() {
        scene.add(server::server(&ctx, id));
        scene.items.extend(phone::items(&ctx, id));
        scene.items.extend(comments::beside_phone(&ctx, id));
    }
    scene.items.extend(users::items(&ctx));
    scene.items.extend(ctx.inset());
    scene.items.extend(live_notes::items(&ctx, room));
    for (flight, sent) in shot.visible_messages() {
        // Hide a new ACK while the scene shows the state before the merge, because the ACK is sent
        // after the merge. Also hide it if the scene is small and crowded, because it would cover
        // the copy that has just arrived. Free play does not draw that copy.
        let is_new_ack = flight.is_reply
            && sent.send_event == shot.event
            && !shot.has_cue(lesson::live::LIVE_SCENE_CUE);
        let is_crowded = match room {
            Room::Wide => false,
            Room::Presenting => lesson.servers > 4,
            Room::Narrow => lesson.servers > 2,
        };
        if !(is_new_ack && (is_before_merge || is_crowded)) {
            let content = messages::capsule_content(&ctx, flight, &sent.message.body);
            let track = if flight.is_reply { Layout::reply_track } else { Layout::track };
            scene.send(flight, track(&ctx.layout, sent.from, sent.to), content);
        }
    }
    scene.summary = ctx.summary();
    scene.verdict_line = Some(ctx.verdict());
    scene
}

/// Returns the color of a server, of its vector entries and of the likes that it counted.
fn color(server: NodeId) -> Color {
    Color::Id(server.0)
}

impl<'s> SceneContext<'s> {
    fn post(&self, id: NodeId) -> &'s Post {
        &self.world.node(id).feed.post
    }

    fn count(&self, id: NodeId) -> i128 {
        self.post(id).likes.count()
    }

    /// Returns the timestamp of the count at server `id`, if it has one.
    fn written(&self, id: NodeId) -> Option<LocalTime> {
        match self.post(id).likes {
            Likes::Register(register) => register.map(|it| it.written),
            _ => None,
        }
    }

    /// Returns the number on the phone at server `id`, which counts its likes or its comments.
    fn shown_count(&self, id: NodeId) -> i128 {
        let comments = self.world.node(id).feed.thread.len() as i128;
        if self.is_about_comments { comments } else { self.count(id) }
    }

    /// Returns the like count that every server should end up with.
    fn expected_count(&self) -> i128 {
        // Free play keeps its score by clicks.
        let notes =
            if self.shot.has_cue(lesson::live::LIVE_SCENE_CUE) { &[] } else { self.shot.notes() };
        count_by_users(self.lesson, notes)
            .unwrap_or_else(|| expected_likes(self.lesson, self.world))
    }

    /// Returns the name of the expected count. After an unlike, or a like that a set of users
    /// ignores, that count is less than the number of likes given.
    fn expected_label(&self) -> &'static str {
        let likes = i128::from(self.world.history().likes());
        if likes == self.expected_count() { "Likes given" } else { "Right count" }
    }

    fn is_down(&self, id: NodeId) -> bool {
        self.shot.status(id) == Status::Down
    }

    fn has_lost_disk(&self, id: NodeId) -> bool {
        has_lost_disk(self.lesson, self.world, id)
    }

    fn shows_clocks(&self) -> bool {
        !self.shot.has_cue(cue::NO_CLOCKS)
    }

    /// Whether the counts have timestamps, which are drawn with or without the vectors.
    fn shows_timestamps(&self) -> bool {
        self.lesson.merge == Merge::LastWriterWins
    }

    fn accuracy(&self, id: NodeId) -> Accuracy {
        let has_seen_all = |id| self.post(id).clock.counts().covers(self.world.history().given());
        // If the scene hides the vectors, mark no like count as right or wrong until every server
        // has seen every like.
        let is_early = !self.shows_clocks() && !self.lesson.ids().all(has_seen_all);
        if self.is_about_comments && comments::has_early_reply(self, id) {
            Accuracy::Wrong
        } else if self.is_down(id) || !has_seen_all(id) || is_early {
            Accuracy::Behind
        } else if self.count(id) == self.expected_count() {
            Accuracy::Right
        } else {
            Accuracy::Wrong
        }
    }

    /// Returns the color of a server's like count.
    fn count_color(&self, id: NodeId) -> Color {
        if self.accuracy(id) == Accuracy::Wrong { Color::Bad } else { Color::Ink }
    }

    /// Returns the inset, if there is one to draw. Unless a cue selects its content, the content
    /// depends on the latest event at which a server reported a `Note`. Receiving an ACK produces
    /// none, so it leaves the inset unchanged.
    fn inset(&self) -> Option<Item> {
        if !self.layout.has_inset() {
            return None;
        }
        if self.is_about_comments {
            let latest = self.shot.notes().last().map_or(NodeId(0), |(_, id, _)| *id);
            return Some(comments::inset(self, latest));
        }
        if !self.shows_clocks() {
            return last_write_panel::inset(self);
        }
        if self.shot.has_cue(cue::SETUP) {
            return Some(intro_panel::inset(self));
        }
        let notes = self.shot.notes();
        let Some((event, id, last)) = notes.last().filter(|_| !self.shot.has_cue(cue::SEEN)) else {
            return Some(seen_panel::inset(self));
        };
        let mut latest = notes.iter().rev().take_while(|(at, ..)| at == event);
        let comparison = latest.find_map(|(.., note)| match note {
            Note::Compared(comparison) => Some(comparison),
            _ => None,
        });
        Some(match (comparison, last) {
            _ if self.is_down(*id) => seen_panel::inset(self),
            (Some(comparison), _) => compare::inset(self, *id, comparison),
            (_, Note::Commented { .. } | Note::Shown { .. } | Note::HeldBack { .. }) => {
                comments::inset(self, *id)
            }
            _ => seen_panel::inset(self),
        })
    }

    fn add_tracks(&self, scene: &mut Scene) {
        let flights = self.shot.visible_messages();
        // Drawing every connection of a large full mesh would be a tangle, so draw only those that
        // carry a message or are cut.
        let is_dense = self.lesson.topology == Topology::Full && self.lesson.servers > 4;
        for from in self.lesson.ids() {
            for to in self.lesson.neighbours(from).into_iter().filter(|to| from < *to) {
                let (key, track) =
                    (format!("track-{}-{}", from.0, to.0), self.layout.track(from, to));
                let mut ends = flights.iter().map(|(_, sent)| (sent.from, sent.to));
                if self.shot.is_cut(from, to) {
                    scene.add_cut_link(&key, &track);
                } else if !is_dense || ends.any(|ends| ends == (from, to) || ends == (to, from)) {
                    scene.add(track.dotted_item(key));
                }
            }
        }
    }

    fn summary(&self) -> String {
        let describe = |id: NodeId| {
            let mut facts = Vec::new();
            if self.has_lost_disk(id) {
                facts.push("disk lost".to_string());
            } else if self.is_about_comments {
                facts.push(comments::summary(self, id).unwrap_or_else(|| "no comments".into()));
            } else {
                let suffix = if self.accuracy(id) == Accuracy::Wrong { " (wrong)" } else { "" };
                facts.push(format!("{}{suffix}", likes(self.count(id))));
                facts.extend(self.shows_clocks().then(|| format!("clock {}", self.post(id).clock)));
                let written = self.written(id).filter(|_| self.shows_clocks());
                facts.extend(written.map(|time| format!("written at {time}")));
                facts.extend(comments::summary(self, id));
            }
            format!("{}: {}.", slot::server(id), facts.join(", "))
        };
        let mut sentences: Vec<String> = self.lesson.ids().map(describe).collect();
        if self.is_about_comments {
            return sentences.join(" ");
        }
        sentences.push(format!("Users have given {}.", likes(self.expected_count())));
        for (event, id, note) in self.shot.notes().iter().filter(|_| self.shows_clocks()) {
            if let Note::Compared(comparison) = note
                && *event == self.shot.event
            {
                let (name, found) = (slot::server(*id), compare::verdict(comparison.found).0);
                sentences.push(format!("{name} finds that {} is {found}.", comparison.theirs));
            }
        }
        sentences.join(" ")
    }
}
