//! Traces the copies that should bring a like to a server, and says what stops or delays them.

use super::NOTICED;
use crate::Disk;
use crate::engine::message::{Body, Command, Comparison, CountedClick, Note};
use crate::engine::slot::{PostClock, server};
use crate::lesson::telling::Obstacle;
use crate::run::trace::{Message, StretchKind};
use crate::sim::NodeId;
use crate::story::facts::Run;

/// A like or an unlike that the server `origin` has counted at `event`.
struct Change<'r> {
    event: u32,
    origin: NodeId,
    click: &'r CountedClick,
}

pub(super) fn includes(clock: &PostClock, click: &CountedClick) -> bool {
    clock.counts().get(click.slot) >= click.clock.counts().get(click.slot)
}

fn first_change<'r>(run: &Run<'r>, wanted: &dyn Fn(&CountedClick) -> bool) -> Option<Change<'r>> {
    run.notes(0).iter().find_map(|(event, origin, note)| match note {
        Note::Liked(click) | Note::Unliked(click) if wanted(click) => {
            Some(Change { event: *event, origin: *origin, click })
        }
        _ => None,
    })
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
    let mut all = Vec::new();
    for (message, payload) in run.trace.letters.iter().zip(run.end.payloads) {
        let Body::State { feed, .. } = &payload.body else { continue };
        if message.name.to == id && includes(&feed.post.clock, change.click) {
            all.push(message);
        }
    }
    all
}

fn describe(copy: &Message, obstacle: Obstacle) -> String {
    let sender = server(copy.name.from);
    let receiver = server(copy.name.to);
    match obstacle {
        Obstacle::Down(_) => format!("{receiver} is down when the copy from {sender} arrives."),
        Obstacle::Paused(_) => format!("The copy from {sender} waits while {receiver} is paused."),
        Obstacle::Cut(..) => format!("The copy from {sender} cannot cross the cut."),
        Obstacle::Lost(..) => format!("The network loses a copy from {sender}."),
        Obstacle::SlowDisk(_) | Obstacle::Late(..) => {
            format!("The network holds up a copy from {sender}.")
        }
    }
}

/// Names the crash or pause that keeps the origin of `change` from sending it before `until`.
fn silent_origin(run: &Run, change: &Change, until: u32) -> Option<String> {
    let mut stretches = run.trace.stretches.iter().filter(|it| it.from < until);
    let verb = stretches.find_map(|stretch| match stretch.kind {
        _ if stretch.to.is_some_and(|end| run.span(0, end) < run.span(0, change.event)) => None,
        StretchKind::Down(id) if id == change.origin => Some("crashes"),
        StretchKind::Paused(id) if id == change.origin => Some("pauses"),
        _ => None,
    })?;
    Some(format!("{} {verb} before it can pass on its latest copy.", server(change.origin)))
}

/// Says why server `id` ends without some like. Returns `None` if it has heard of all.
pub(super) fn why_behind(run: &Run, id: NodeId) -> Option<String> {
    let change = first_missing(run, id)?;
    Some(match fault_behind(run, &change, id) {
        Some(fault) => fault,
        None => {
            format!("{} never sends its latest copy to {}.", server(change.origin), server(id))
        }
    })
}

/// Whether a fault keeps some like from server `id` until the end.
pub(super) fn is_kept_behind(run: &Run, id: NodeId) -> bool {
    first_missing(run, id).is_some_and(|change| fault_behind(run, &change, id).is_some())
}

/// Whether server `id` ends without some like because no copy with that like has arrived.
pub(super) fn lacks_copy(run: &Run, id: NodeId) -> bool {
    let is_stopped = |copy: &&Message| run.obstacle_of(copy, run.trace.last()).is_some();
    let still_exists =
        |it: &Change| includes(&run.end.world.node(it.origin).feed.post.clock, it.click);
    first_missing(run, id)
        .is_some_and(|it| still_exists(&it) && carriers(run, &it, id).iter().all(is_stopped))
}

fn first_missing<'r>(run: &Run<'r>, id: NodeId) -> Option<Change<'r>> {
    first_change(run, &|click| !includes(&run.end.world.node(id).feed.post.clock, click))
}

fn fault_behind(run: &Run, change: &Change, id: NodeId) -> Option<String> {
    let last = run.trace.last();
    let wiped = run.notes(change.event).iter().find(|(_, node, note)| {
        [id, change.origin].contains(node) && matches!(note, Note::Booted { disk: Disk::Lost, .. })
    });
    if let Some((_, node, _)) = wiped {
        return Some(format!("{} loses its disk in a crash, with the likes on it.", server(*node)));
    }
    let has_gossip = run.settings.gossip_period().is_some();
    if let Some(copy) = carriers(run, change, id).pop() {
        let obstacle = run.obstacle_of(copy, last)?;
        let retry = match obstacle {
            Obstacle::Paused(_) | Obstacle::Late(..) => "",
            _ if run.stoppage(copy.name.from, last).is_some() => " Its sender has stopped since.",
            _ if has_gossip => " Every retry fails too.",
            _ => " In this run, servers do not retry.",
        };
        return Some(describe(copy, obstacle) + retry);
    }
    // Without gossip, an outage matters only if its server was due to sync.
    let misses_sync = run.orders().iter().any(|order| {
        let is_missed = order.act.void.is_some() || order.event.is_none();
        is_missed && order.node == change.origin && *order.command == Command::Sync
    });
    silent_origin(run, change, u32::MAX).filter(|_| has_gossip || misses_sync)
}

/// Says what has delayed the news that server `id` gets at `event`, and how it arrives after all.
pub(super) fn detour(run: &Run, id: NodeId, event: u32, news: &Comparison) -> Option<String> {
    let change = first_change(run, &|it| includes(&news.theirs, it) && !includes(&news.mine, it))?;
    let first = *carriers(run, &change, id).first()?;
    if let Some(obstacle) = run.obstacle_of(first, event) {
        let recovery = "A later copy gets through, and makes up for it.";
        return Some(format!("{} {recovery}", describe(first, obstacle)));
    }
    if let Some(outage) = silent_origin(run, &change, first.sent_by) {
        return Some(format!(
            "{outage} It still has that copy when it is back, and sends it then."
        ));
    }
    // The default script answers a copy with a copy, so a loss also delays the other direction.
    let opening = run.trace.letters.first().filter(|it| it.name.from == id);
    if let Some(opening) = opening.filter(|it| run.span(it.sent_by, first.sent_by) > NOTICED)
        && let Some(obstacle) = run.obstacle_of(opening, first.sent_by)
    {
        return Some(describe(opening, obstacle) + " That stalls the exchange in both directions.");
    }
    let is_slow = run.span(first.sent_by, event) > NOTICED.max(run.settings.delay.times(5));
    let is_pause = |it: &Obstacle| matches!(it, Obstacle::Paused(_));
    let pause = (first.sent_by..event).find_map(|at| run.stoppage(id, at).filter(is_pause));
    Some(describe(first, pause.or(is_slow.then_some(Obstacle::Late(first.name.from, id)))?))
}
