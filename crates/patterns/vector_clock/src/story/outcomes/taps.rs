//! The likes that users try to give, and whether their servers accept them.

use super::NOTICED;
use crate::VectorClocks;
use crate::engine::message::{Command, Note};
use crate::engine::slot::server;
use crate::settings::USERS;
use crate::story::facts::Run;
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, Outcome, PlannedCommand};
use pieces::causes::{fault_delays, outage};
use sim::{NodeId, Time};

/// A user's attempt to like the post.
pub(super) struct Tap {
    user: &'static str,
    server: NodeId,
    pub(crate) time: Time,
    /// The event that decides its fate.
    pub(crate) event: u32,
    fate: Fate,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Fate {
    Counted,
    /// Its server is down.
    Refused,
    /// Its server is paused, and never gets to it.
    Stuck,
}

pub(super) fn find(run: &Run) -> Vec<Tap> {
    run.orders().iter().filter_map(|order| read(run, order)).collect()
}

fn read(
    run: &Run,
    &PlannedCommand { intervention, node: id, command, .. }: &PlannedCommand<VectorClocks>,
) -> Option<Tap> {
    let time = intervention.time?;
    let is_liker = |user: &&str| matches!(command, Command::Like(liker) if liker == user);
    let user = USERS.iter().copied().find(is_liker)?;
    let counted = run.notes(0).iter().find(|(event, node, note)| {
        let is_theirs = matches!(note, Note::Liked(it) if it.user == user);
        is_theirs && *node == id && run.trace.record(*event).time >= time
    });
    let last = run.trace.last();
    let (event, fate) =
        match (counted.filter(|_| intervention.no_effect.is_none()), intervention.event) {
            (Some((event, ..)), _) => (*event, Fate::Counted),
            (None, Some(event)) => (event, Fate::Refused),
            _ if run.crash_or_pause(id, last) == Some(DeliveryObstacle::Paused(id)) => {
                (last, Fate::Stuck)
            }
            _ => outage(run.trace, id, run.trace.event_at(time), last)
                .map(|_| (last, Fate::Refused))?,
        };
    Some(Tap { user, server: id, time, event, fate })
}

pub(super) fn counted_users(taps: &[Tap]) -> Vec<&'static str> {
    taps.iter().filter(|tap| tap.fate == Fate::Counted).map(|tap| tap.user).collect()
}

/// Names the likes of these users inside a sentence.
pub(super) fn likes_of(users: &[&str]) -> String {
    match users {
        [only] => format!("User {only}’s like"),
        [first, second] if first != second => format!("the likes of Users {first} and {second}"),
        _ => format!("{} likes", users.len()),
    }
}

/// Accounts for every like that no server counts.
pub(super) fn why_uncounted(taps: &[Tap]) -> Option<String> {
    let mut sentences = Vec::new();
    let fates = [
        (Fate::Refused, "not accepted", "down at the time"),
        (Fate::Stuck, "still waiting", "paused"),
    ];
    for (fate, result, state) in fates {
        let alike = || taps.iter().filter(|tap| tap.fate == fate);
        let Some(first) = alike().next() else { continue };
        let users: Vec<&str> = alike().map(|tap| tap.user).collect();
        let verb = if users.len() == 1 { "is" } else { "are" };
        let is_one = alike().all(|tap| tap.server == first.server);
        let servers =
            if is_one { server(first.server) + " is" } else { "their servers are".into() };
        let likes = capitalize(&likes_of(&users));
        sentences.push(format!("{likes} {verb} {result}, because {servers} {state}."));
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Whether a lasting cut would have kept every uncounted like from server `id` anyway.
pub(super) fn are_lost_anyway(run: &Run, taps: &[Tap], id: NodeId) -> bool {
    let is_beyond_cut = |tap: &Tap| run.is_cut_off(tap.server, id, run.trace.last());
    taps.iter().filter(|tap| tap.fate != Fate::Counted).all(is_beyond_cut)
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
    let cell = format!("{} of {}", counted_users(taps).len(), taps.len());
    let row =
        |event, result: &str| Outcome::new(event, result).row("likes", "Likes accepted", &cell);
    let failures = taps.iter().filter(|tap| tap.fate != Fate::Counted);
    if let Some(event) = failures.map(|tap| tap.event).max() {
        return Some(
            row(event, "Not every like is accepted.").because(why_uncounted(taps)?).failed(),
        );
    }
    let cause = if likes_share_a_number(run) {
        "But two likes get the same number in the shared entry. So even without an exchange, \
         a server seems to have heard of both, while it counts only one."
    } else {
        "A server counts a like without asking any other server."
    };
    let wait = |tap: &&Tap| run.trace.record(tap.event).time.since(tap.time);
    let slowest = taps.iter().max_by_key(wait)?;
    let mut outcome = row(latest, "Every like is accepted.").because(cause);
    outcome.fault_delays = fault_delays(run, slowest.time, slowest.event);
    Some(outcome.with_wait(wait(&slowest), NOTICED))
}
