//! Free play: the buttons and clicks with which the learner likes the post, comments on it and
//! splits the network, and the users that Traffic simulates. `free_play/observer.rs` follows each
//! action to its outcome. The longer sentences are in `text/free_play.rs`.

mod observer;

use super::VectorClocks;
use super::message::Note;
use super::settings::USERS;
use super::slot::server;
use super::text::{self, COMMENTS, free_play as say};
use crate::lesson::{Arg, Moment, Shot};
use crate::live::{Act, Button, Click, Dice, Journal, Play, Setup, Style, split_off};
use crate::sim::sorted::SortedMap;
use crate::sim::{Intervention, NodeId, Status, Time, World};
use observer::Observer;

/// The users who may like the post. User A wrote it.
const READERS: &str = "BCDEFGHIJKLMNOPQRSTUVWXYZ";

/// The state of free play.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    likers: Likers,
    observer: Observer,
}

/// The users who like the post, each with the server that counted the like.
#[derive(Clone, Default)]
struct Likers(SortedMap<String, NodeId>);

impl Likers {
    fn at(shot: &Shot<'_, VectorClocks>) -> Likers {
        let mut likers = Likers::default();
        shot.notes().iter().for_each(|(_, id, note)| likers.record(*id, note));
        likers
    }

    fn record(&mut self, id: NodeId, note: &Note) {
        match note {
            Note::Liked(click) => self.0.insert(click.user.clone(), id),
            Note::Unliked(click) => self.0.remove(&click.user),
            Note::NotLiked { user } => self.0.remove(user),
            _ => None,
        };
    }

    /// Returns a user who has not liked the post, if possible one whose home is server `id`.
    fn next(&self, lesson: &VectorClocks, id: NodeId) -> Option<String> {
        let mut free = READERS.chars().map(String::from).filter(|it| !self.0.contains_key(it));
        free.clone().find(|user| home(lesson, user) == id).or_else(|| free.next())
    }

    /// Returns the server and the verb with which `user` likes the post or takes the like back. An
    /// unlike goes to the server that counted the like, because another may not have seen it yet.
    fn toggle(&self, lesson: &VectorClocks, user: &str) -> (NodeId, &'static str) {
        self.0.get(&user.to_string()).map_or((home(lesson, user), "like"), |id| (*id, "unlike"))
    }
}

/// Returns the server that `user` normally uses, which is also where the scene first draws them.
fn home(lesson: &VectorClocks, user: &str) -> NodeId {
    NodeId(READERS.find(user).unwrap_or(0) as u16 % lesson.servers)
}

fn by_user(id: NodeId, verb: &'static str, user: &str) -> Act {
    Act::command(id, verb, [Arg::Word(user.into())])
}

impl Play<VectorClocks> for FreePlay {
    const SETUP: Setup = Setup {
        query: "skip=all&delay=250ms",
        opens_at: Time(0),
        slowdown_tenths: 40,
        greeting: "User A's post is online.",
        traffic: Some((3, "Users keep liking the post and taking their likes back.")),
        tasks: &[say::MAKE_CONCURRENT, say::AGREE_AFTER_SPLIT, say::LOSE_LIKE],
        scores: &[say::GIVEN, say::SHOWN, say::LOST, say::TIME_TO_AGREE],
        requests: "Time to reach every server",
    };

    fn buttons(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>) -> Vec<Button> {
        let likers = Likers::at(shot);
        let like = |name, label, id: NodeId| {
            let button = Button::new(name, label, Style::Request);
            match (shot.status(id), likers.next(lesson, id)) {
                (Status::Down, _) => button.unavailable("the server is down"),
                (Status::Paused, _) => button.unavailable("server is paused"),
                (Status::Up, None) => button.unavailable("all users like it"),
                (Status::Up, Some(user)) => {
                    button.does(by_user(id, "like", &user), format!("User {user}"))
                }
            }
        };
        let comment = Button::new("comment", "Post a comment", Style::Request);
        let comment = match next_to_comment(lesson, shot) {
            Some(id) => comment.does(comment_on(shot, id), format!("on {}", server(id))),
            None => comment.unavailable("no server is up"),
        };
        let split = Button::new("split", "Split the network", Style::Split);
        let first_far = lesson.servers - (lesson.servers / 3).max(1);
        let far: Vec<NodeId> = (first_far..lesson.servers).map(NodeId).collect();
        let split = if shot.world.cuts().is_empty() {
            split_off(split, shot.trace, &far)
        } else {
            split.unavailable("already split")
        };
        vec![
            like("like-1", "Like on Server 1", NodeId(0)),
            like("like-2", "Like on Server 2", NodeId(1)),
            comment,
            split,
        ]
    }

    fn click(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>, key: &str) -> Option<Click> {
        let (kind, rest) = key.split_once('-')?;
        let mut numbers = rest.split('-').filter_map(|number| number.parse::<u16>().ok());
        // The keys of a server's phone, hearts and comments count the servers from 1.
        let owner = numbers.clone().next().map(|number| NodeId(number.saturating_sub(1)));
        let toggle = |user: &str, (id, verb): (NodeId, &'static str)| {
            let tooltip = format!("Let User {user} {verb} the post on {}", server(id));
            Click::Act(tooltip, by_user(id, verb, user))
        };
        Some(match kind {
            "user" => toggle(rest, Likers::at(shot).toggle(lesson, rest)),
            "phone" | "tap" => toggle(&Likers::at(shot).next(lesson, owner?)?, (owner?, "like")),
            "comments" => Click::Act("Post a reply".to_string(), comment_on(shot, owner?)),
            "track" => {
                let (a, b) = (NodeId(numbers.next()?), NodeId(numbers.next()?));
                let feed = |id| &shot.world.node(id).feed;
                let has_news = !feed(a).covers(feed(b), lesson.off);
                let from =
                    if shot.world.is_up(b) && has_news || !shot.world.is_up(a) { b } else { a };
                let tooltip = format!("Let {} send its copy now", server(from));
                Click::Act(tooltip, Act::command(from, "sync", []))
            }
            _ => return None,
        })
    }

    fn title(
        _: &VectorClocks,
        _: &World<VectorClocks>,
        intervention: &Intervention<VectorClocks>,
    ) -> Option<String> {
        match intervention {
            Intervention::Command(id, command) => Some(say::title(*id, command)),
            _ => None,
        }
    }

    fn traffic(
        &mut self,
        lesson: &VectorClocks,
        world: &World<VectorClocks>,
        dice: &mut Dice,
    ) -> Vec<Act> {
        let clicks = USERS[1..].iter().filter_map(|user| {
            let (id, verb) = self.likers.toggle(lesson, user);
            world.is_up(id).then(|| by_user(id, verb, user))
        });
        dice.pick(&clicks.collect::<Vec<_>>()).cloned().into_iter().collect()
    }

    fn observe(&mut self, moment: &Moment<'_, VectorClocks>, journal: &mut Journal) {
        moment.notes().for_each(|(id, note)| self.likers.record(id, note));
        self.observer.observe(moment, journal);
    }
}

/// Returns the first running server after the one that got the last comment.
fn next_to_comment(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>) -> Option<NodeId> {
    let last = shot.notes().iter().rfind(|(.., note)| matches!(note, Note::Commented { .. }));
    let first = last.map_or(0, |(_, id, _)| id.0 + 1);
    let mut ids = (first..first + lesson.servers).map(|id| NodeId(id % lesson.servers));
    ids.find(|id| shot.world.is_up(*id))
}

/// Returns the command with which a user of server `id` continues the conversation.
fn comment_on(shot: &Shot<'_, VectorClocks>, id: NodeId) -> Act {
    let text = COMMENTS[shot.world.node(id).feed.thread.len() % COMMENTS.len()];
    Act::command(id, "comment", [USERS[1 + id.index()], text].map(|it| Arg::Word(it.into())))
}
