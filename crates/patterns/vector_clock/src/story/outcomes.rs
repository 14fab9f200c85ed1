//! The outcomes of any run: likes that no server counted, phones without a connection, servers that
//! lag behind, and the count that users end up seeing. They also end the first chapter, so they do
//! not mention clocks.

use super::facts::Run;
use super::phrases::plural;
use crate::Merge;
use crate::checks::history::expected_likes;
use crate::engine::feed::VersionOrder;
use crate::engine::message::{Body, Command, MergeAction, Note};
use crate::engine::slot::{likes, server};
use crate::kit::words::listed;
use crate::lesson::telling::Outcome;
use crate::run::trace::{Ending, StretchKind};
use crate::settings::USERS;
use crate::sim::{Loss, NodeId, Status};
use crate::text::servers;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all: Vec<Outcome> = run.settings.ids().filter_map(|id| uncounted(run, id)).collect();
    all.extend([offline(run), early_reply(run), lagging(run), count(run)].into_iter().flatten());
    all
}

/// Returns the servers that are up or paused at the end.
fn connected(run: &Run) -> Vec<NodeId> {
    run.settings.ids().filter(|id| run.end.status(*id) != Status::Down).collect()
}

/// Returns the outcome of the likes that were given on server `id`, but never counted.
fn uncounted(run: &Run, id: NodeId) -> Option<Outcome> {
    let name = server(id);
    let mut users = Vec::new();
    let mut lost_at = None;
    let planned = run.trace.acts.iter().filter(|act| !act.skipped && act.time.is_some());
    for act in planned.filter(|act| act.text.starts_with(&name)) {
        // A request that no server handles leaves only its description in the trace.
        let is_liker =
            |user: &&str| act.text.ends_with(&Command::Like(user.to_string()).to_string());
        let user = USERS.iter().copied().find(is_liker);
        let is_counted = |(event, node, note): &(u32, NodeId, Note)| {
            let is_theirs = matches!(note, Note::Liked(it) if Some(it.user.as_str()) == user);
            is_theirs && *node == id && Some(run.trace.record(*event).time) >= act.time
        };
        if let Some(user) = user.filter(|_| !run.notes(0).iter().any(is_counted)) {
            users.extend((!users.contains(&user)).then_some(user));
            lost_at = act.event.or(lost_at);
        }
    }
    let ending = plural(users.len());
    let verb = if users.len() == 1 { "is" } else { "are" };
    let is_paused = lost_at.is_none() && run.end.status(id) == Status::Paused;
    let state = if is_paused { "paused for good" } else { "down at that moment" };
    let result =
        format!("The like{ending} from User{ending} {} {verb} never counted.", listed(&users));
    let outcome = Outcome::new(lost_at.unwrap_or(run.trace.last()), result);
    (!users.is_empty()).then(|| outcome.because(format!("{name} is {state}.")))
}

fn offline(run: &Run) -> Option<Outcome> {
    let down: Vec<NodeId> =
        run.settings.ids().filter(|id| run.end.status(*id) == Status::Down).collect();
    let mut stretches = run.trace.stretches.iter();
    let crash = stretches.rfind(|it| matches!(it.kind, StretchKind::Down(_)) && it.to.is_none())?;
    let result = format!("The users of {} lose their connection.", servers(&down));
    Some(Outcome::new(crash.from, result))
}

fn early_reply(run: &Run) -> Option<Outcome> {
    let event = *run.events(|note| note.fact() == "shows-early").first()?;
    let outcome = Outcome::new(event, "A reply appears before the comment that it answers.");
    Some(outcome.because("Causal delivery is off, so the reply does not wait."))
}

/// Returns the connected servers that have not heard of every like.
fn behind(run: &Run) -> Vec<NodeId> {
    let world = run.end.world;
    let mut behind = connected(run);
    behind.retain(|id| !world.node(*id).feed.post.clock.counts().covers(world.history().given()));
    behind
}

/// Returns the outcome of the servers that are behind for another reason than the lack of a sync.
fn lagging(run: &Run) -> Option<Outcome> {
    let mut behind = behind(run);
    behind.retain(|id| why_behind(run, *id).is_some());
    let cause = why_behind(run, *behind.first()?)?;
    let verb = if behind.len() == 1 { "does" } else { "do" };
    let result = format!("{} {verb} not learn of every like.", servers(&behind));
    Some(Outcome::new(run.trace.last(), result).because(cause))
}

fn why_behind(run: &Run, id: NodeId) -> Option<String> {
    if let Some(cause) = broken_rule(run) {
        return Some(cause.to_string());
    }
    let has_status = |status| run.settings.ids().find(|id| run.end.status(*id) == status);
    if let Some(paused) = has_status(Status::Paused) {
        return Some(format!("{} never resumes.", server(paused)));
    }
    if let Some(wiped) = run.settings.ids().find(|id| run.end.world.node(*id).slot.life > 0) {
        return Some(format!("{} loses its disk in a crash.", server(wiped)));
    }
    let has_gossip = run.settings.gossip_period().is_some();
    let messages = run.trace.letters.iter().zip(run.end.payloads);
    let mut copies =
        messages.filter(|(it, sent)| it.name.to == id && matches!(sent.body, Body::State { .. }));
    let lost = copies.next_back().and_then(|(message, _)| match message.ending {
        Ending::Lost(_, loss) => Some((message.name.from, loss)),
        _ => None,
    });
    if let Some((sender, loss)) = lost {
        let fate = match loss {
            Loss::Cut => "cannot cross the split network",
            Loss::Down => "arrives during a crash",
            Loss::Weather | Loss::Dropped => "is lost on the way",
        };
        let retry = if has_gossip { "" } else { " and is not sent again" };
        return Some(format!("The copy from {} {fate}{retry}.", server(sender)));
    }
    let Some(down) = has_status(Status::Down).map(server) else {
        return has_gossip.then(String::new);
    };
    let misses_sync =
        run.trace.acts.iter().any(|it| it.void.is_some() && it.text.starts_with(&down));
    (has_gossip || misses_sync).then(|| format!("{down} crashes before it can pass on its copy."))
}

/// Returns the outcome of the counts on the connected phones.
fn count(run: &Run) -> Option<Outcome> {
    let world = run.end.world;
    let right = expected_likes(run.settings, world);
    let up = connected(run);
    let counts = || up.iter().map(|id| world.node(*id).feed.post.likes.count());
    let least = counts().min()?;
    let most = counts().max()?;
    let result = if least < most {
        let fewest = likes(least);
        format!("One phone shows {fewest} and another {most}, while the right count is {right}.")
    } else if most == right {
        format!("The post shows {}.", likes(most))
    } else {
        format!("The post shows {} instead of {right}.", likes(most))
    };
    let outcome = Outcome::new(run.trace.last(), result);
    if least == right && most == right {
        return Some(outcome.because("That matches what the servers have accepted."));
    }
    let counts_once = |id: &NodeId| {
        let post = &world.node(*id).feed.post;
        post.likes.count() == i128::from(post.clock.sum())
    };
    let has_conflict = |note: &Note| note.fact() == VersionOrder::Concurrent.fact();
    let cause = match run.settings.merge {
        Merge::Add if most > right => {
            "Adding totals counts a like again if both copies include it."
        }
        Merge::Add if up.iter().all(counts_once) && !run.events(has_conflict).is_empty() => {
            "By luck, the merged copies share no like, so none is counted twice."
        }
        Merge::LastWriterWins if least < right && !run.events(has_conflict).is_empty() => {
            let mut stretches = run.trace.stretches.iter();
            if stretches.any(|it| matches!(it.kind, StretchKind::Skewed(_))) {
                "A merge keeps only the count with the later timestamp, even if that time is wrong."
            } else {
                "A merge keeps only the count with the later timestamp."
            }
        }
        _ if lagging(run).is_none() && !behind(run).is_empty() => {
            "Without gossip, a server passes on its copy only at a sync."
        }
        _ => "",
    };
    // The outcome of a lagging server has named the broken rule already.
    let rule = broken_rule(run).map(|rule| if lagging(run).is_some() { "" } else { rule });
    Some(outcome.because(rule.unwrap_or(cause)))
}

/// Returns the first harm that a rule which is switched off has done.
fn broken_rule(run: &Run) -> Option<&'static str> {
    run.notes(0).iter().find_map(|(_, id, note)| match note {
        Note::Liked(click) if click.slot.server != *id => {
            Some("All servers count in one entry, so different likes look like the same one.")
        }
        Note::Compared(it) if it.theirs.relation(&it.mine).is_none() => match it.found {
            VersionOrder::Same | VersionOrder::Older => {
                Some("A server compares two copies only by their sums and overlooks a like.")
            }
            _ if it.merges == MergeAction::Replaces => {
                Some("A server overwrites its own copy instead of merging the two.")
            }
            _ => None,
        },
        _ => None,
    })
}
