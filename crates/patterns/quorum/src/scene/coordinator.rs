//! Draws the box that represents a request's coordinator. The box shows a tally, such as "Has 2
//! ACKs, needs 3", and one circle for each reply that the request needs.

use super::cue::NO_QUORUMS;
use super::labels::version;
use super::orders::stopped_clinic;
use super::requests::{Request, State};
use super::{SceneContext, color, timeout};
use crate::engine::algorithm::Line;
use crate::engine::message::OpKind;
use crate::engine::record::{clinic, letter};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Dash, Item, Point, Rect, Room, Shape, things};
use lesson::live::duration;
use sim::{NodeId, Status};

const LOST: &str = "A crash lost the request";

pub(super) fn coordinator(ctx: &SceneContext<'_>, side: OpKind, key: &str) -> Item {
    let (frame, request) = (ctx.layout.coordinator(side), ctx.requests.latest(side));
    let node = ctx.requests.clinic(side).or_else(|| stopped_clinic(ctx.shot, side));
    let status = node.map_or(Status::Up, |node| ctx.shot.status(node));
    let body = body(ctx, side);
    let item = match ctx.layout.room {
        Room::Wide | Room::Presenting => {
            let name = if ctx.kind(side) == OpKind::Write {
                "Write coordinator"
            } else {
                "Read coordinator"
            };
            things::server(key, frame, name, color(side), status)
        }
        Room::Narrow => {
            let outage = things::outage_label(status);
            let panel = Shape::rect(frame, 10.0);
            let panel =
                outage.map_or(panel.clone(), |(_, it, _)| panel.tinted(it).dash(Dash::Dashed));
            Item::new(key, frame).shape(panel)
        }
    };
    let is_untaken = ctx.requests.untaken(side).is_some();
    let stoppage = node.and_then(|node| match status {
        Status::Up => None,
        Status::Paused => Some(format!("{} is paused", clinic(node))),
        Status::Down => Some(format!("{} is down", clinic(node))),
    });
    let note = match request.map(|request| &request.state) {
        _ if is_untaken => stoppage.as_deref().or(Some(LOST)),
        None => stoppage.as_deref(),
        Some(State::Lost) => Some(LOST),
        Some(State::Full) => Some("The chart is full"),
        Some(State::Querying) if !request.is_some_and(Request::reads_first) => {
            Some("Reads the versions first")
        }
        _ => None,
    };
    let item = item.children(match note {
        Some(note) => {
            vec![Item::of_text(
                note,
                Shape::centered_label(body.center(), note, 14.0).fill(Color::MutedText),
            )]
        }
        None => reply_counter(ctx, side, body),
    });
    match node {
        Some(node) => item.with_click_node(node),
        None => item,
    }
}

/// Returns the part of the coordinator's box below its name.
fn body(ctx: &SceneContext<'_>, side: OpKind) -> Rect {
    let frame = ctx.layout.coordinator(side);
    if ctx.layout.is_wide() { frame.sub_rect(0.0, 34.0, frame.width, 56.0) } else { frame }
}

/// Returns the center of the circle with this index, among `needs` of them.
fn slot(body: Rect, index: u16, needs: u16) -> Point {
    let step = ((body.width - 8.0) / f64::from(needs.max(1))).min(30.0);
    let offset = step * (f64::from(index) - f64::from(needs.saturating_sub(1)) / 2.0);
    body.at(body.width / 2.0 + offset, 38.0)
}

/// Returns the center of the circle that was filled last, if the clinic `from` has filled it.
pub(super) fn latest_slot(
    ctx: &SceneContext<'_>,
    side: OpKind,
    request: &Request,
    from: NodeId,
) -> Option<Point> {
    let is_read = request.reads_first() || ctx.kind(side) == OpKind::Read;
    let write_back = request.write_back_acks(ctx.lesson).filter(|acks| !acks.is_empty());
    let needs = match &write_back {
        Some(_) => ctx.lesson.w,
        None if is_read => ctx.lesson.replies_needed(),
        None => ctx.lesson.acks_needed(),
    };
    let counted = write_back.as_deref().unwrap_or(&request.counted);
    counted.last().filter(|(latest, _)| *latest == from)?;
    Some(slot(body(ctx, side), counted.len() as u16 - 1, needs))
}

/// Returns the coordinator's reply counter: a line such as "Has 2 ACKs, needs 3", and below it one
/// circle for each reply that the request needs.
fn reply_counter(ctx: &SceneContext<'_>, side: OpKind, body: Rect) -> Vec<Item> {
    let request = ctx.requests.latest(side);
    let reads_first = request.is_some_and(Request::reads_first);
    let write_back = request.and_then(|it| it.write_back_acks(ctx.lesson));
    let ([one, several], needs) = match if reads_first { OpKind::Read } else { ctx.kind(side) } {
        OpKind::Read if write_back.is_some() => (["ACK", "ACKs"], ctx.lesson.w),
        OpKind::Write => (["ACK", "ACKs"], ctx.lesson.acks_needed()),
        OpKind::Read => (["reply", "replies"], ctx.lesson.replies_needed()),
    };
    let counted = request.map_or(&[][..], |request| &request.counted);
    let counted = write_back.as_deref().unwrap_or(counted);
    let received = format!("{} {}", counted.len(), if counted.len() == 1 { one } else { several });
    let takes_first = ctx.shot.has_cue(NO_QUORUMS);
    let chosen = request.and_then(Request::answer).filter(|copy| copy.items().len() == 1);
    let chosen = chosen.filter(|_| needs > 1 && ctx.lesson.is_enabled(Line::NewestCopy));
    let hints: usize =
        request.map_or(0, |it| ctx.nodes().map(|id| it.replaced_by(id).count()).sum());
    let time_left = request.and_then(|it| timeout::time_left(ctx, it));
    let tally = match chosen {
        _ if takes_first && side == OpKind::Write => "Waits for only one reply".to_string(),
        _ if takes_first => "Trusts the first reply".to_string(),
        _ if reads_first => format!("Reads first: has {} of {needs}", counted.len()),
        Some(copy) => format!("Newest of {needs} replies: {}", version(copy)),
        _ if write_back.is_some() => format!("Writes back: has {} of {needs}", counted.len()),
        _ if counted.len() >= usize::from(needs) && hints > 0 => {
            format!("{received}, {hints} for {}", if hints == 1 { "a hint" } else { "hints" })
        }
        _ if counted.len() >= usize::from(needs) => format!("Has {received}: enough"),
        _ => format!("Has {received}, needs {needs}"),
    };
    let tally = time_left.map_or(tally, |left| {
        format!("{} of {needs} {several}, {} left", counted.len(), duration(left.span))
    });
    let ink = if request.is_some_and(Request::has_failed) { Color::Bad } else { Color::Ink };
    let tally = Shape::centered_label(body.at(body.width / 2.0, 14.0), tally, 14.0).fill(ink);
    let pip = |index: u16| {
        let center = slot(body, index, needs);
        let ring = Shape::circle(center, 11.0);
        let (key, shapes) = match counted.get(usize::from(index)) {
            Some((from, _)) => {
                let name = letter(from.0).to_string();
                let label =
                    Shape::centered_label(center, &name, MIN_FONT_SIZE).fill(Color::TextOnFill);
                (format!("{several}-{index}-{name}"), vec![ring.flat_fill(color(side)), label])
            }
            None => {
                let ring = ring.hollow().stroke(Color::MutedText, 1.3).dash(Dash::Dashed);
                let label =
                    Shape::centered_label(center, "?", MIN_FONT_SIZE).fill(Color::MutedText);
                (format!("{several}-{index}"), vec![ring, label])
            }
        };
        Item::new(key, Rect::around(center, 22.0, 22.0)).shapes(shapes)
    };
    let is_at_risk = takes_first && side == OpKind::Read && request.is_some_and(Request::is_open);
    let warning = is_at_risk.then(|| {
        let frame = body.grown(-3.0);
        let panel = Shape::rect(frame, 8.0).tinted(Color::Warn).stroke(Color::Warn, 2.0);
        Item::new("warning", frame).shape(panel).into_backdrop()
    });
    let counter = warning.into_iter().chain([Item::of_text(several, tally)]);
    counter.chain((0..needs).map(pip)).chain(time_left.map(|it| timeout::bar(body, it))).collect()
}
