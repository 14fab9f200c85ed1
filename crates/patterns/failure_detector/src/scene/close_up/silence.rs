//! The board that shows a service's last heartbeats on a timeline, and its silence as a bar that
//! grows toward the deadline. Timelines are aligned at the last heartbeat, so that two silences can
//! be compared.

use super::board::{Board, Canvas, arrow};
use crate::Action;
use crate::engine::message::{MONITOR, Note, ORCHESTRATOR, Site, name};
use crate::scene::cue;
use crate::scene::fleet::Fleet;
use crate::scene::labels::seconds;
use crate::scene::layout::Framing;
use crate::scene::row::{MonitorView, Row};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign, text, things};
use sim::{Span, Status};

/// The time that a timeline shows before the last heartbeat, in heartbeat intervals.
const PAST: f64 = 1.2;
/// The minimum time that it shows after the last heartbeat, in heartbeat intervals.
const FUTURE: f64 = 2.4;
/// Maximum height of a timeline.
const HEIGHT_MAX: f64 = 230.0;

pub(super) fn board(fleet: &Fleet<'_>, followed: &[&Row<'_>], canvas: Canvas) -> Board {
    let (topic, headline) = match followed {
        _ if fleet.shot.status(MONITOR) == Status::Down => (
            "heartbeats".to_string(),
            ("It hears nothing while it is down".to_string(), Color::Bad),
        ),
        [row] => (format!("heartbeats of {}", name(row.id)), headline(fleet, row)),
        _ => ("heartbeats".to_string(), comparison(fleet, followed)),
    };
    let mut area = canvas.area;
    // The large board leaves room for only one line of its headline.
    if fleet.layout.framing == Framing::Board && headline.0.contains('\n') {
        area = area.sub_rect(0.0, canvas.line(), area.width, area.height - canvas.line());
    }
    let mut picture = Item::new("timelines", area);
    if fleet.shot.has_cue(cue::LONG_TIMEOUT) {
        let note = "With a 5\u{a0}s timeout, clients would wait up to 5\u{a0}s after a real crash.";
        for line in text::wrap(note, canvas.size, area.width).iter().rev() {
            area.height -= canvas.line();
            let at = area.at(0.0, area.height + 0.7 * canvas.line());
            picture = picture.shape(Shape::text(at, line, canvas.size).fill(Color::MutedText));
        }
    }
    let share = area.height / followed.len() as f64;
    let height = (0.92 * share).min(HEIGHT_MAX);
    for (index, row) in (0_u8..).zip(followed) {
        let center = area.at(area.width / 2.0, share * (f64::from(index) + 0.5));
        let canvas = Canvas { area: Rect::around(center, area.width, height), ..canvas };
        picture = picture.children(row.view.as_ref().map(|it| timeline(fleet, row, it, canvas)));
    }
    Board { topic, headline, picture }
}

fn limit(fleet: &Fleet<'_>, view: &MonitorView<'_>) -> Span {
    fleet.detector.crossing(&view.watch.gaps, fleet.detector.acting_threshold())
}

/// Returns the long silence that this event's heartbeat has ended in time, and the limit that
/// applied to it. Returns `None` unless the story points it out.
fn spared(fleet: &Fleet<'_>, row: &Row<'_>) -> Option<(Span, Span)> {
    let (detector, shot) = (fleet.detector, fleet.shot);
    let view = row.view.as_ref().filter(|it| it.silence == Span(0) && !it.was_late)?;
    let before = shot.before.node(MONITOR).monitor()?.watches.get(&row.id)?;
    let (gap, limit) = (view.gap?, detector.crossing(&before.gaps, detector.acting_threshold()));
    let is_long = gap.0 as f64 > PAST * detector.heartbeat.0 as f64;
    (shot.has_cue(cue::SPARED) && is_long && gap < limit).then_some((gap, limit))
}

/// Returns whether the service is starting, or an order to restart it can get through.
fn can_replace(fleet: &Fleet<'_>, row: &Row<'_>) -> bool {
    let reaches =
        |from, to| fleet.shot.status(to) == Status::Up && fleet.shot.world.is_link_intact(from, to);
    let gets_through = reaches(MONITOR, ORCHESTRATOR) && reaches(ORCHESTRATOR, row.id);
    fleet.detector.action != Action::Alert && (row.is_starting() || gets_through)
}

fn headline(fleet: &Fleet<'_>, row: &Row<'_>) -> (String, Color) {
    let Some(view) = &row.view else { return (String::new(), Color::MutedText) };
    if spared(fleet, row).is_some() {
        return ("The heartbeat arrives in time".to_string(), Color::Answer);
    }
    let (service, limit) = (name(row.id), limit(fleet, view));
    match view.gap.filter(|_| view.was_late) {
        Some(gap) => {
            let late = seconds(Span(gap.0.saturating_sub(limit.0)));
            let late = if late == seconds(Span(0)) { "an instant" } else { &late };
            let effect = if can_replace(fleet, row) {
                "A healthy service is restarted"
            } else {
                "The service was declared dead"
            };
            (format!("The heartbeat is {late} too late.\n{effect}."), Color::Bad)
        }
        None if view.alarm() == Some(Color::Bad) && row.outage.is_none() => {
            (format!("{service} is declared dead,\nalthough it is running."), Color::Bad)
        }
        None if view.alarm() == Some(Color::Bad) && fleet.detector.action == Action::Alert => {
            (format!("{service} is declared dead,\nbut the monitor only alerts."), Color::Bad)
        }
        None if view.alarm() == Some(Color::Bad) && !can_replace(fleet, row) => {
            (format!("{service} is declared dead,\nbut cannot be replaced."), Color::Bad)
        }
        None if view.alarm() == Some(Color::Bad) => {
            (format!("{service} is declared dead\nand is being replaced."), Color::Bad)
        }
        None if row.outage == things::outage_label(Status::Paused) => {
            ("The monitor cannot see a pause.\nIt sees only silence.".to_string(), Color::Ink)
        }
        None if row.outage.is_some() => {
            ("The monitor cannot see a crash.\nIt sees only silence.".to_string(), Color::Ink)
        }
        None => (format!("A silence of {} counts as dead", seconds(limit)), Color::Ink),
    }
}

/// Returns whether `crashed` is declared dead, while `other` is running and trusted.
fn is_only_dead(crashed: &Row<'_>, other: &Row<'_>) -> bool {
    let is_fine = other.outage.is_none() && other.alarm().is_none();
    crashed.outage.is_some() && crashed.alarm() == Some(Color::Bad) && is_fine
}

/// Returns whether the monitor orders a failover at this event.
fn orders_failover(fleet: &Fleet<'_>) -> bool {
    matches!(fleet.shot.notes().last(), Some((event, _, Note::Orders { to: Site::Standby, .. }))
        if *event == fleet.shot.event)
}

/// Returns the headline above the timelines of two services.
fn comparison(fleet: &Fleet<'_>, rows: &[&Row<'_>]) -> (String, Color) {
    let dead = fleet.rows.iter().filter(|row| row.alarm() == Some(Color::Bad)).count();
    let has_outage = |status| rows.iter().any(|row| row.outage == things::outage_label(status));
    let (text, color) = if fleet.shot.has_cue(cue::PREVIEW) {
        ("Can it tell a crash from a pause?", Color::Ink)
    } else if rows.iter().any(|row| spared(fleet, row).is_some()) {
        ("No false alarm, but a later failover", Color::Ink)
    } else if fleet.shot.has_cue(cue::SPARED) && rows.iter().all(|row| row.outage.is_none()) {
        ("Can it tell a crash from a pause?", Color::Ink)
    } else if rows.iter().all(|row| row.alarm() == Some(Color::Bad)) {
        ("The same silence, so both count as dead", Color::Bad)
    } else if dead == 1 && matches!(rows, [crashed, paused] if is_only_dead(crashed, paused)) {
        ("Only the crashed service counts as dead", Color::Ink)
    } else if orders_failover(fleet) {
        ("The monitor orders failover and restart", Color::Bad)
    } else if has_outage(Status::Down) && has_outage(Status::Paused) {
        ("One crashed, one paused: both fall silent", Color::Ink)
    } else {
        ("Can it tell a crash from a pause?", Color::Ink)
    };
    (text.to_string(), color)
}

fn timeline(fleet: &Fleet<'_>, row: &Row<'_>, view: &MonitorView<'_>, canvas: Canvas) -> Item {
    let (area, line) = (canvas.area, canvas.line());
    let (period, spared) = (fleet.detector.heartbeat.0 as f64, spared(fleet, row));
    let limit = spared.map_or_else(|| limit(fleet, view), |(_, limit)| limit);
    let end = (FUTURE * period).max(limit.0 as f64 + (0.5 * period).max(0.2 * limit.0 as f64));
    let body = area.sub_rect(0.0, line + 2.0, area.width, area.height - line - 2.0);
    let (axis, thickness) = (0.36 * body.height, (0.3 * body.height).clamp(20.0, 46.0));
    let at = |us: f64| body.at(body.width * (us + PAST * period) / (end + PAST * period), axis);
    let (start, deadline) = (at(0.0), at(limit.0 as f64).x);
    let heart = |key: &str, at: Point| {
        let shape = Sign::Heart.shape(at, Color::Request, thickness / 20.0);
        Item::new(key, area).shape(shape).into_backdrop()
    };
    // A late heartbeat is drawn at the end of the silence that it broke.
    let late = view.gap.filter(|_| view.was_late).or(spared.map(|(gap, _)| gap));
    let (length, color, wordings) = match (late, view.alarm()) {
        (Some(gap), _) if !view.was_late => {
            let time = seconds(gap);
            let long = format!("back in time, after {time}");
            (gap, Color::Answer, vec![long, format!("back after {time}"), time])
        }
        (Some(gap), _) => (gap, Color::Bad, vec![format!("gap {}", seconds(gap))]),
        (None, Some(Color::Bad)) => {
            let time = seconds(limit);
            let long = format!("dead after {time} of silence");
            (limit, Color::Bad, vec![long, format!("dead after {time}"), time])
        }
        (None, alarm) => {
            let text = format!("silent {}", seconds(view.silence));
            let alert = alarm.map(|_| [&text, ": alert"].concat());
            let wordings = alert.into_iter().chain([text, seconds(view.silence)]).collect();
            (view.silence, alarm.unwrap_or(Color::Answer), wordings)
        }
    };
    let width = (at(length.0 as f64).x - start.x).max(2.0);
    let bar = Rect::new(start.x, start.y - thickness / 2.0, width, thickness);
    let is_reached = length >= limit;
    let outcome = if !can_replace(fleet, row) {
        "dead"
    } else if is_reached {
        "declared dead and replaced"
    } else {
        "would be declared dead and replaced"
    };
    let under = |at: Point| at.offset(0.0, thickness / 2.0 + 0.7 * line);
    // A long timeout shrinks the scale until two hearts would cover each other.
    let has_room = start.x - at(-period).x > 0.8 * thickness;
    let earlier = view
        .gap
        .filter(|gap| has_room && late.is_none() && gap.0 as f64 <= PAST * period)
        .map(|gap| {
            let (from, text) = (at(-(gap.0 as f64)), format!("gap {}", seconds(gap)));
            heart("earlier", from).shape(canvas.label(
                under(from.toward(start, 0.5)),
                &text,
                Color::MutedText,
            ))
        });
    let is_graded = fleet.detector.model.is_graded();
    let kind = if is_graded { format!("{} after", fleet.action()) } else { "timeout".to_string() };
    let top = Point::new(deadline, area.y + line / 2.0);
    let edge = [Point::new(deadline, body.y), Point::new(deadline, body.bottom())];
    let zone = Rect::new(deadline, body.y, body.right() - deadline, body.height);
    let has_heard = view.watch.is_heard();
    let late = late.filter(|_| width > thickness);
    Item::new(row.key("timeline"), area)
        .shape(Shape::rect(zone, 0.0).flat_fill(Color::Bad.tint()))
        .shapes(arrow(body.at(0.0, axis), body.at(body.width, axis), Color::ThinLine))
        .shapes([
            Shape::line(&edge).stroke(Color::Bad, 2.5),
            canvas.label(top, &format!("{kind} {}", seconds(limit)), Color::Bad),
            canvas.anchored(area.at(0.0, line / 2.0), &name(row.id), row.color(), Anchor::Start),
        ])
        .shapes(consequence(canvas, outcome, zone, under(start).y))
        .children(earlier)
        .children(has_heard.then(|| canvas.bar("silence", bar, &wordings, color)))
        .children(has_heard.then(|| heart("last", start)))
        .children(late.map(|gap| heart("late", at(gap.0 as f64).offset(thickness / 3.0, 0.0))))
        .into_backdrop()
}

/// Returns `outcome`, or one word if it does not fit into the `zone` beyond the deadline. Its first
/// line is centered on `y`.
fn consequence(canvas: Canvas, outcome: &str, zone: Rect, y: f64) -> Vec<Shape> {
    let mut lines = text::wrap(outcome, canvas.size, zone.width - 10.0);
    let is_too_wide = lines.iter().any(|it| text::width(it, canvas.size) > zone.width - 10.0);
    if is_too_wide || y + canvas.line() * (lines.len() as f64 - 0.5) > zone.bottom() {
        lines = vec!["dead".to_string()];
    }
    let y = y.min(zone.bottom() - canvas.line() / 2.0);
    let line = |(index, text): (u8, String)| {
        let at = Point::new(zone.center().x, y + canvas.line() * f64::from(index));
        canvas.label(at, &text, Color::Bad)
    };
    (0..).zip(lines).map(line).collect()
}
