//! Free play: the buttons and clicks with which the learner likes the post, comments on it and
//! splits the network, and the users that Traffic simulates. `free_play/observer.rs` follows each
//! action to its outcome. The longer sentences are in `wording.rs`.

mod observer;
mod spread;
pub(crate) mod wording;

use crate::engine::message::Note;
use crate::engine::slot::server;
use crate::settings::USERS;
use crate::text::COMMENTS;
use crate::{Merge, VectorClocks};
use lesson::live::{
    ActionStyle, AnyIntervention, Button, ClickEffect, Dice, Journal, Play, Setup, Target,
    with_partition,
};
use lesson::{Arg, Moment, Shot, Tone, Values};
use observer::Observer;
use sim::sorted::SortedMap;
use sim::{Intervention, NodeId, Status, Time, World};
use wording as say;

/// The state of free play.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    likers: Likers,
    /// Version 1 of Traffic lets one unlike undo all of a user's likes.
    first_likers: Likers,
    observer: Observer,
}

/// The users who like the post, each with the servers that counted their likes.
#[derive(Clone, Default)]
struct Likers(SortedMap<String, Vec<NodeId>>);

impl Likers {
    fn at(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>) -> Likers {
        let mut likers = Likers::default();
        shot.notes().iter().for_each(|(_, id, note)| likers.record(lesson.merge, *id, note));
        likers
    }

    /// Records a click at server `id`. Only a set of users drops repeated likes with one unlike.
    fn record(&mut self, merge: Merge, id: NodeId, note: &Note) {
        match note {
            Note::Liked(click) => self.0.entry(click.user.clone()).or_default().push(id),
            Note::Unliked(click) => match self.0.get_mut(&click.user) {
                Some(all) if all.len() > 1 && merge != Merge::SetOfUsers => _ = all.pop(),
                _ => drop(self.0.remove(&click.user)),
            },
            Note::NotLiked { user } => drop(self.0.remove(user)),
            _ => {}
        }
    }

    fn contains(&self, user: &str) -> bool {
        self.0.contains_key(&user.to_string())
    }

    /// Returns the user who likes the post next on server `id`: if possible one who does not like
    /// it yet, and among those one who is at that server.
    fn next(&self, lesson: &VectorClocks, id: NodeId) -> &'static str {
        let rank = |user: &&str| (self.contains(user), self.toggle(lesson, user).0 != id);
        readers(lesson).iter().copied().min_by_key(rank).unwrap_or_default()
    }

    /// Returns the server and the verb with which `user` likes the post or takes the like back. An
    /// unlike goes to the server that counted the like, because another may not have seen it yet.
    fn toggle(&self, lesson: &VectorClocks, user: &str) -> (NodeId, &'static str) {
        let latest = self.0.get(&user.to_string()).and_then(|all| all.last());
        latest.map_or((home(lesson, user), "like"), |id| (*id, "unlike"))
    }
}

/// Returns the users who can like the post. User A wrote it.
fn readers(lesson: &VectorClocks) -> &'static [&'static str] {
    &USERS[1..usize::from(lesson.users)]
}

/// Returns the server that `user` normally uses, which is also where the scene first draws them.
fn home(lesson: &VectorClocks, user: &str) -> NodeId {
    NodeId(USERS[1..].iter().position(|it| *it == user).unwrap_or(0) as u16 % lesson.servers)
}

/// Returns a user for server `id`, if possible one whose home it is.
fn resident(lesson: &VectorClocks, id: NodeId) -> &'static str {
    readers(lesson)[id.index() % readers(lesson).len()]
}

/// Returns the servers that **Split the network** cuts off.
fn far_side(servers: u16) -> Vec<NodeId> {
    (servers - (servers / 3).max(1)..servers).map(NodeId).collect()
}

/// Hands the click or comment of a removed user to a remaining one, and that of a removed server to
/// the last one, which a split still cuts off.
pub(crate) fn adapt_intervention(
    old: &AnyIntervention,
    same: Option<AnyIntervention>,
    values: [&Values; 2],
) -> Option<AnyIntervention> {
    let [had, servers] = values.map(|it| it.count("servers") as u16);
    if servers < had && *old == AnyIntervention::partition(far_side(had)) {
        return Some(AnyIntervention::partition(far_side(servers)));
    }
    let AnyIntervention::Command(Target::Node(id), verb, args) = old else { return same };
    let [Arg::Word(user), rest @ ..] = &args[..] else { return same };
    let [before, now] = values.map(|it| &USERS[1..it.count("users") as usize]);
    let user = before.iter().position(|it| it == user).map_or(&**user, |at| now[at % now.len()]);
    let id = NodeId(id.0.min(servers - 1));
    Some(AnyIntervention::command(id, verb, [&[Arg::Word(user.into())], rest].concat()))
}

fn by_user(id: NodeId, verb: &'static str, user: &str) -> AnyIntervention {
    AnyIntervention::command(id, verb, [Arg::Word(user.into())])
}

impl Play<VectorClocks> for FreePlay {
    const SETUP: Setup = Setup {
        // With this seed, the first round of either server comes early in its range.
        opening_query: "skip=all&delay=150ms&gossip=600ms&seed=18",
        opens_at: Time(0),
        slowdown_tenths: 40,
        greeting: "User A's post is online.",
        traffic_interval_and_text: Some((
            3,
            "About every {}, a user likes the post or takes the like back.",
        )),
        tasks: &[say::MAKE_CONCURRENT, say::AGREE_AFTER_SPLIT, say::LOSE_LIKE],
        scores: &[say::GIVEN, say::LIKERS, say::SHOWN, say::ERROR, say::TIME_TO_AGREE],
        request_bars_label: "Time to reach every server",
    };

    const FIRST_TRAFFIC: Option<&'static str> =
        Some("About every {}, one of Users B to H likes the post or takes the like back.");

    fn buttons(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>) -> Vec<Button> {
        let likers = Likers::at(lesson, shot);
        let like = |name, id: NodeId| {
            let button = Button::new(name, format!("Like on {}", server(id)), ActionStyle::Request);
            let user = likers.next(lesson, id);
            let again = if likers.contains(user) { " again" } else { "" };
            match shot.status(id) {
                Status::Down => button.unavailable("the server is down"),
                Status::Paused => button.unavailable("server is paused"),
                Status::Up => {
                    button.with_action(by_user(id, "like", user), format!("User {user}{again}"))
                }
            }
        };
        let comment = Button::new("comment", "Post a comment", ActionStyle::Request);
        let comment = match next_to_comment(lesson, shot) {
            Some(id) => {
                comment.with_action(comment_on(lesson, shot, id), format!("on {}", server(id)))
            }
            None => comment.unavailable("no server is up"),
        };
        let split = Button::new("split", "Split the network", ActionStyle::NetworkFault);
        let split = if shot.world.cut_links().is_empty() {
            with_partition(split, shot.trace, &far_side(lesson.servers))
        } else {
            split.unavailable("already split")
        };
        // The last server is on the far side of the split.
        vec![like("like-1", NodeId(0)), like("like-2", NodeId(lesson.servers - 1)), comment, split]
    }

    fn click_effect(
        lesson: &VectorClocks,
        shot: &Shot<'_, VectorClocks>,
        key: &str,
    ) -> Option<ClickEffect> {
        let (kind, rest) = key.split_once('-')?;
        let mut numbers = rest.split('-').filter_map(|number| number.parse::<u16>().ok());
        // The keys of a server's phone, hearts and comments count the servers from 1.
        let owner = numbers.clone().next().map(|number| NodeId(number.saturating_sub(1)));
        let toggle = |user: &str, (id, verb): (NodeId, &'static str)| {
            let tooltip = format!("Let User {user} {verb} the post on {}", server(id));
            ClickEffect::Intervention(tooltip, by_user(id, verb, user))
        };
        Some(match kind {
            "user" => toggle(rest, Likers::at(lesson, shot).toggle(lesson, rest)),
            "phone" | "tap" => {
                toggle(Likers::at(lesson, shot).next(lesson, owner?), (owner?, "like"))
            }
            "comments" => ClickEffect::Intervention(
                "Post a reply".to_string(),
                comment_on(lesson, shot, owner?),
            ),
            "track" => {
                let (a, b) = (NodeId(numbers.next()?), NodeId(numbers.next()?));
                let feed = |id| &shot.world.node(id).feed;
                let has_news = !feed(a).covers(feed(b), lesson.off);
                let from =
                    if shot.world.is_up(b) && has_news || !shot.world.is_up(a) { b } else { a };
                let tooltip = format!("Let {} send its copy now", server(from));
                ClickEffect::Intervention(tooltip, AnyIntervention::command(from, "sync", []))
            }
            _ => return None,
        })
    }

    fn feed_title(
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
    ) -> Vec<AnyIntervention> {
        let up: Vec<NodeId> = lesson.ids().filter(|id| world.is_up(*id)).collect();
        let Some((user, any)) = dice.pick(readers(lesson)).zip(dice.pick(&up)) else {
            return Vec::new();
        };
        let (id, verb) = match self.likers.toggle(lesson, user) {
            // Otherwise some servers would never get a like.
            (_, "like") if lesson.users <= lesson.servers => (*any, "like"),
            click => click,
        };
        world.is_up(id).then(|| by_user(id, verb, user)).into_iter().collect()
    }

    fn first_traffic(
        &mut self,
        lesson: &VectorClocks,
        world: &World<VectorClocks>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let clicks = USERS[1..].iter().filter_map(|user| {
            let (id, verb) = self.first_likers.toggle(lesson, user);
            world.is_up(id).then(|| by_user(id, verb, user))
        });
        dice.pick(&clicks.collect::<Vec<_>>()).cloned().into_iter().collect()
    }

    fn observe(&mut self, moment: &Moment<'_, VectorClocks>, journal: &mut Journal) {
        let lesson = moment.protocol;
        for (id, note) in moment.notes() {
            match note {
                Note::Liked(click) if self.likers.contains(&click.user) => {
                    journal.add_sentence(
                        journal.action_entry(),
                        &say::liked_again(lesson, &click.user),
                    );
                }
                Note::Unliked(click)
                    if lesson.merge != Merge::SetOfUsers && !self.likers.contains(&click.user) =>
                {
                    journal.add_sentence(
                        journal.action_entry(),
                        &say::unliked_without_like(&click.user),
                    );
                }
                _ => {}
            }
            self.likers.record(lesson.merge, id, note);
            self.first_likers.record(Merge::SetOfUsers, id, note);
        }
        // A set keeps a like that the server of the unlike had not seen.
        let likers = match lesson.merge {
            Merge::SetOfUsers => moment.world.history().users() as u64,
            _ => self.likers.0.len() as u64,
        };
        journal.set_count(say::LIKERS, likers, Tone::Plain);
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
fn comment_on(lesson: &VectorClocks, shot: &Shot<'_, VectorClocks>, id: NodeId) -> AnyIntervention {
    let text = COMMENTS[shot.world.node(id).feed.thread.len() % COMMENTS.len()];
    AnyIntervention::command(
        id,
        "comment",
        [resident(lesson, id), text].map(|it| Arg::Word(it.into())),
    )
}
