//! Traces the copies that should bring a like to a server, and says what stops or delays them.

use super::taps::likes_of;
use crate::Disk;
use crate::checks::guarantees::is_same_post;
use crate::engine::message::{Body, Command, Comparison, CountedClick, Note};
use crate::engine::slot::{PostClock, server};
use crate::story::facts::Run;
use lesson::kit::words::{capitalize, english_list};
use lesson::run::trace::{Message, MessageOutcome};
use lesson::telling::DeliveryObstacle;
use pieces::causes::{message_obstacle, messages, obstacle_clause, outage};
use sim::NodeId;

/// A like or an unlike that the server `origin` has counted at `event`.
struct Change<'r> {
    event: u32,
    origin: NodeId,
    click: &'r CountedClick,
}

pub(super) fn includes(clock: &PostClock, click: &CountedClick) -> bool {
    clock.counts().get(click.slot) >= click.clock.counts().get(click.slot)
}

fn changes<'r>(run: &Run<'r>, wanted: &dyn Fn(&CountedClick) -> bool) -> Vec<Change<'r>> {
    let all = run.notes(0).iter().filter_map(|(event, origin, note)| match note {
        Note::Liked(click) | Note::Unliked(click) if wanted(click) => {
            Some(Change { event: *event, origin: *origin, click })
        }
        _ => None,
    });
    all.collect()
}

fn ends_with(run: &Run, id: NodeId, click: &CountedClick) -> bool {
    includes(&run.end.world.node(id).feed.post.clock, click)
}

fn missing<'r>(run: &Run<'r>, id: NodeId) -> Vec<Change<'r>> {
    changes(run, &|click| !ends_with(run, id, click))
}

/// Names the first like that `holder` includes and `other` does not.
pub(super) fn like_only_in(run: &Run, holder: &PostClock, other: &PostClock) -> Option<String> {
    run.notes(0).iter().find_map(|(.., note)| match note {
        Note::Liked(click) if includes(holder, click) && !includes(other, click) => {
            Some(format!("User {}’s like", click.user))
        }
        _ => None,
    })
}

/// Returns the copies for server `id` that include `change`.
fn carriers<'r>(run: &Run<'r>, change: &Change, id: NodeId) -> Vec<&'r Message> {
    let all = messages(run, run.trace.last(), &|message, payload| {
        let Body::State { feed, .. } = &payload.body else { return false };
        message.name.to == id && includes(&feed.post.clock, change.click)
    });
    all.into_iter().map(|(message, _)| message).collect()
}

/// Says why server `id` ends without some likes. Returns `None` if it has heard of all.
pub(super) fn why_behind(run: &Run, id: NodeId) -> Option<String> {
    let missing = missing(run, id);
    let first = missing.first()?;
    let mut users = Vec::new();
    let mut reasons = Vec::new();
    for change in &missing {
        let Some(reason) = fault_behind(run, change, id) else { continue };
        if !reasons.contains(&reason) && reasons.len() < 2 {
            reasons.push(reason);
        }
        users.push(change.click.user.as_str());
    }
    let name = server(id);
    if reasons.is_empty() {
        return Some(format!("{} never sends its latest copy to {name}.", server(first.origin)));
    }
    let is_repaired = run.trace.fault_intervals.iter().all(|fault| fault.end_event.is_some());
    let lacks_retry = is_repaired && run.settings.gossip_period().is_none();
    let retry = if lacks_retry { " Servers do not retry here." } else { "" };
    Some(format!("{name} misses {}, because {}.{retry}", likes_of(&users), english_list(&reasons)))
}

/// Whether a fault keeps some like from server `id` until the end.
pub(super) fn is_kept_behind(run: &Run, id: NodeId) -> bool {
    missing(run, id).iter().any(|change| fault_behind(run, change, id).is_some())
}

/// Returns the last loss of a copy for server `id`, if that server still ends with the same post as
/// every other. Under last write wins, it would have ignored the copy.
pub(super) fn harmless_loss(run: &Run, id: NodeId) -> Option<u32> {
    let post = |id: NodeId| &run.end.world.node(id).feed.post;
    if !run.settings.ids().all(|other| is_same_post(post(id), post(other))) {
        return None;
    }
    let losses = run.trace.messages.iter().filter_map(|message| match message.outcome {
        MessageOutcome::Lost(event, _) if message.name.to == id => Some(event),
        _ => None,
    });
    losses.max()
}

/// Whether server `id` ends without some like because no copy with that like has arrived.
pub(super) fn lacks_copy(run: &Run, id: NodeId) -> bool {
    let is_stopped = |copy: &&Message| run.obstacle_of(copy, run.trace.last()).is_some();
    missing(run, id).first().is_some_and(|it| {
        ends_with(run, it.origin, it.click) && carriers(run, it, id).iter().all(is_stopped)
    })
}

/// Returns a clause about the faults that keep `change` from server `id`.
fn fault_behind(run: &Run, change: &Change, id: NodeId) -> Option<String> {
    let last = run.trace.last();
    let wiped = run.notes(change.event).iter().find(|(_, node, note)| {
        [id, change.origin].contains(node) && matches!(note, Note::Booted { disk: Disk::Lost, .. })
    });
    if let Some((_, node, _)) = wiped {
        return Some(format!("{} has crashed and lost its disk", server(*node)));
    }
    // The like may have failed to reach a server that would have passed it on.
    let relays = run.settings.ids().filter(|other| !ends_with(run, *other, change.click));
    let mut copies =
        [id].into_iter().chain(relays).flat_map(|to| carriers(run, change, to).into_iter().rev());
    let failure = copies.find_map(|copy| {
        Some((copy, run.obstacle_of(copy, last).and(message_obstacle(run, copy, last))?))
    });
    let Some((copy, obstacle)) = failure else {
        let mut holders = run.settings.ids().filter(|other| ends_with(run, *other, change.click));
        return Some(obstacle_clause(
            run,
            holders.find_map(|it| silence(run, it, change.event))?,
            last,
        ));
    };
    let mut clauses = vec![obstacle_clause(run, obstacle, last)];
    if !run.is_cut_off(copy.name.from, copy.name.to, last) {
        clauses.extend(
            silence(run, copy.name.from, copy.send_event).map(|it| obstacle_clause(run, it, last)),
        );
    }
    Some(english_list(&clauses))
}

/// Returns the crash or pause that keeps `holder` from sending its copy after the event `since`.
fn silence(run: &Run, holder: NodeId, since: u32) -> Option<DeliveryObstacle> {
    if run.settings.gossip_period().is_some() {
        return run.crash_or_pause(holder, run.trace.last());
    }
    let sync = run.orders().into_iter().find(|order| {
        let is_missed = order.intervention.no_effect.is_some() || order.event.is_none();
        is_missed
            && order.node == holder
            && order.due_event >= since
            && *order.command == Command::Sync
    })?;
    outage(run.trace, holder, sync.due_event, sync.due_event)
}

/// Names the fault that has hit a copy with the news that server `id` gets at `event`.
pub(super) fn detour(run: &Run, id: NodeId, event: u32, news: &Comparison) -> Option<String> {
    let new = changes(run, &|it| includes(&news.theirs, it) && !includes(&news.mine, it));
    let mut copies = carriers(run, new.first()?, id).into_iter().filter(|it| it.send_event < event);
    let (copy, obstacle) =
        copies.find_map(|copy| Some((copy, message_obstacle(run, copy, event)?)))?;
    let fault = capitalize(&obstacle_clause(run, obstacle, event));
    Some(match run.obstacle_of(copy, event) {
        Some(_) => format!("{fault}, but another copy from {} gets through.", server(news.from)),
        None => format!("{fault}, but the copy is handled in the end."),
    })
}
