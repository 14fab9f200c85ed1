//! The countdown of a request's timeout. It is drawn only while the request seems to wait in vain,
//! so that it does not distract from the replies.

use super::SceneContext;
use super::requests::Request;
use crate::Quorum;
use crate::engine::message::{Message, Timer};
use lesson::draw::{Color, Item, Rect, Shape};
use sim::{NodeId, Span, World};

/// The share of the timeout that is left when even a request with messages in flight shows it.
const LATE_SHARE: f64 = 0.5;

/// The part of a timeout that is left.
#[derive(Copy, Clone)]
pub(super) struct TimeLeft {
    pub(super) span: Span,
    share: f64,
}

/// Returns the timeout of the latest request that `node` still waits for.
pub(super) fn latest_deadline(world: &World<Quorum>, node: NodeId) -> Option<Timer> {
    let timers = world.slot(node).timers.iter().copied();
    timers.filter(|timer| matches!(timer, Timer::Deadline(_))).max()
}

/// Returns the time that `request` has left, once none of its messages is in flight or it is late.
pub(super) fn time_left(ctx: &SceneContext<'_>, request: &Request) -> Option<TimeLeft> {
    let (shot, own) = (ctx.shot, request.op);
    if !request.is_open() || latest_deadline(shot.world, own.node)? != Timer::Deadline(own.number) {
        return None;
    }
    let countdown = shot.trace.countdown(own.node, shot.event)?;
    let share = countdown.fraction_left(shot.now());
    let is_under_way = shot.visible_messages().iter().any(|(flight, sent)| match sent.message {
        Message::Write { op, .. }
        | Message::Hint { op, .. }
        | Message::Ack { op, .. }
        | Message::Read { op, .. }
        | Message::Has { op, .. } => *op == own && flight.is_in_transit(),
        _ => false,
    });
    (!is_under_way || share <= LATE_SHARE)
        .then(|| TimeLeft { span: countdown.due.since(shot.now()), share })
}

/// Draws the bar along the bottom of the coordinator's `body`.
pub(super) fn bar(body: Rect, left: TimeLeft) -> Item {
    let rail = body.sub_rect(12.0, 50.0, body.width - 24.0, 3.5);
    let filled = Rect { width: rail.width * left.share, ..rail };
    let shapes = [(rail, Color::METAL), (filled, Color::Warn)]
        .map(|(rect, color)| Shape::rect(rect, rail.height / 2.0).flat_fill(color));
    Item::new("timeout", rail).shapes(shapes)
}
