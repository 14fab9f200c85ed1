//! The likes that users try to give, and whether their servers accept them.

use super::NOTICED;
use crate::VectorClocks;
use crate::engine::message::{Command, Note};
use crate::engine::slot::server;
use crate::kit::words::listed;
use crate::lesson::telling::{Order, Outcome};
use crate::live::duration;
use crate::settings::USERS;
use crate::sim::{NodeId, Time};
use crate::story::facts::Run;
use crate::story::phrases::plural;

/// A user's attempt to like the post.
pub(super) struct Tap {
    user: &'static str,
    server: NodeId,
    pub time: Time,
    /// The event that decides its fate.
    pub event: u32,
    fate: Fate,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Fate {
    Counted,
    /// It is counted when its server resumes.
    Delayed,
    /// Its server is down.
    Lost,
    /// Its server is paused, and never gets to it.
    Stuck,
}

pub(super) fn find(run: &Run) -> Vec<Tap> {
    run.orders().iter().filter_map(|order| read(run, order)).collect()
}

fn read(run: &Run, &Order { act, node: id, command, .. }: &Order<VectorClocks>) -> Option<Tap> {
    let time = act.time?;
    let is_liker = |user: &&str| matches!(command, Command::Like(liker) if liker == user);
    let user = USERS.iter().copied().find(is_liker)?;
    let counted = run.notes(0).iter().find(|(event, node, note)| {
        let is_theirs = matches!(note, Note::Liked(it) if it.user == user);
        is_theirs && *node == id && run.trace.record(*event).time >= time
    });
    let (event, fate) = match (counted.filter(|_| act.void.is_none()), act.event) {
        (Some((event, ..)), _) if run.trace.record(*event).time.since(time) > NOTICED => {
            (*event, Fate::Delayed)
        }
        (Some((event, ..)), _) => (*event, Fate::Counted),
        (None, Some(event)) => (event, Fate::Lost),
        (None, None) => (run.trace.event_at(time), Fate::Stuck),
    };
    Some(Tap { user, server: id, time, event, fate })
}

impl Tap {
    fn has_failed(&self) -> bool {
        matches!(self.fate, Fate::Lost | Fate::Stuck)
    }
}

pub(super) fn counted_users(taps: &[Tap]) -> Vec<&'static str> {
    taps.iter().filter(|tap| !tap.has_failed()).map(|tap| tap.user).collect()
}

/// Says why the first server that fails to count a like does so.
pub(super) fn why_uncounted(taps: &[Tap]) -> Option<String> {
    let first = taps.iter().find(|tap| tap.has_failed())?;
    let alike = taps.iter().filter(|tap| (tap.server, tap.fate) == (first.server, first.fate));
    let users: Vec<&str> = alike.map(|tap| tap.user).collect();
    let ending = plural(users.len());
    let state = if first.fate == Fate::Lost { "down" } else { "paused" };
    Some(format!(
        "{} never counts the like{ending} from User{ending} {}, because it is {state} at that \
         time.",
        server(first.server),
        listed(&users),
    ))
}

/// Whether two servers give their likes the same number in the same entry.
fn likes_share_a_number(run: &Run) -> bool {
    let mut earlier = Vec::new();
    for (_, id, note) in run.notes(0) {
        let Note::Liked(click) = note else { continue };
        let number = (click.slot, click.clock.counts().get(click.slot));
        if earlier.iter().any(|(other, taken)| other != id && *taken == number) {
            return true;
        }
        earlier.push((*id, number));
    }
    false
}

pub(super) fn outcome(run: &Run, taps: &[Tap]) -> Option<Outcome> {
    let latest = taps.iter().map(|tap| tap.event).max()?;
    let mut cell = format!("{} of {}", counted_users(taps).len(), taps.len());
    let outcome = if let Some(cause) = why_uncounted(taps) {
        Outcome::new(latest, "Not every like is accepted.").because(cause).failed()
    } else if let Some(tap) = taps.iter().find(|tap| tap.fate == Fate::Delayed) {
        let wait = duration(run.trace.record(tap.event).time.since(tap.time));
        cell.push_str(", delayed");
        Outcome::new(tap.event, format!("User {} waits {wait} for an answer.", tap.user))
            .because(format!("{} counts the like only when it resumes.", server(tap.server)))
            .costing(1)
    } else {
        let cause = if likes_share_a_number(run) {
            "But two likes get the same number in the shared entry. So even without an exchange, \
             a server seems to have heard of both, while it counts only one."
        } else {
            "A server counts a like without asking any other server."
        };
        Outcome::new(latest, "Every like is accepted.").because(cause)
    };
    Some(outcome.row("likes", "Likes accepted", &cell))
}
