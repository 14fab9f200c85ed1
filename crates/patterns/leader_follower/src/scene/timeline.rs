//! Draws the chart in the panel "Each node over time". Each replica has a bar that shows which
//! delivery addresses it stored and when it was down. Marks show the latest save, failover and
//! reload (a shopper's read). The time axis grows with the run. In free play, it scrolls instead.

use super::{View, icons};
use crate::engine::address::Address;
use crate::engine::cast::{index, letter};
use crate::engine::message::Message;
use crate::engine::note::Note;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape};
use lesson::live::duration;
use lesson::run::trace::FaultIntervalKind;
use sim::sorted::sort_by_key;
use sim::{NodeId, Span, Time};

/// The initial length of the time axis. It doubles whenever the run outgrows it.
const FIRST_HORIZON: Span = Span::ms(800);
/// The width of the bars before time 0, which leaves room to name the first address.
const LEAD_IN: f64 = 32.0;
/// A segment that would be narrower than this is merged into the next one.
const SEGMENT_MIN: f64 = 2.0;

/// The area of the bars, with its scales.
struct Chart<'v> {
    view: &'v View<'v>,
    area: Rect,
    /// The time at the end of the lead-in.
    start: Time,
    horizon: Span,
}

/// A labeled moment. If it happened at a replica, that replica's bar gets a dot.
struct Mark {
    label: &'static str,
    event: u32,
    color: Color,
    replica: Option<NodeId>,
}

/// Returns the chart, with a row of labels above its bars and the time axis below them.
pub(super) fn timeline(view: &View<'_>, frame: Rect) -> Item {
    let mut horizon = FIRST_HORIZON;
    let now = view.shot.now();
    while horizon.0 < now.0 && !view.is_live() {
        horizon = horizon.times(2);
    }
    let start = Time(now.0.saturating_sub(horizon.0));
    let (first, last) = match start {
        Time(0) => ("0".to_string(), horizon.to_string()),
        _ => (format!("{} ago", duration(horizon)), "now".to_string()),
    };
    let area = frame.sub_rect(22.0, 30.0, frame.width - 24.0, frame.height - 52.0);
    let chart = Chart { view, area, start, horizon };
    let tick = |x: f64, text: String, anchor| {
        Shape::text(area.at(x, area.height + 17.0), text, MIN_FONT_SIZE)
            .anchor(anchor)
            .fill(Color::MutedText)
    };
    let axis = [area.at(0.0, area.height), area.at(area.width, area.height)];
    let name = |id| {
        Shape::centered_label(
            Point::new(frame.x + 7.0, chart.row(id).center().y),
            letter(id),
            MIN_FONT_SIZE,
        )
    };
    Item::new("timeline", frame)
        .shape(Shape::line(&axis).stroke(Color::ThinLine, 1.5))
        .shape(tick(LEAD_IN, first, Anchor::Middle))
        .shape(tick(area.width, last, Anchor::End))
        .shapes(view.config.replicas().map(name))
        .children(chart.bars_and_marks(frame, marks(view, start)))
}

/// Returns the marks from the time `start` on.
fn marks(view: &View<'_>, start: Time) -> Vec<Mark> {
    let shot = view.shot;
    let latest =
        |predicate: fn(&Note) -> bool| shot.notes().iter().rfind(|(.., note)| predicate(note));
    let saved = latest(|note| matches!(note, Note::Saved { .. })).map(|(event, ..)| Mark {
        label: "saved",
        event: *event,
        color: Color::Answer,
        replica: None,
    });
    let failover = latest(|note| matches!(note, Note::Promoted { .. })).map(|(event, id, _)| {
        Mark { label: "failover", event: *event, color: Color::MutedText, replica: Some(*id) }
    });
    let read = shot.deliveries().rfind(|(_, sent)| matches!(sent.message, Message::Read { .. }));
    let reload = read.map(|(event, sent)| Mark {
        label: "reload",
        event,
        color: Color::Request,
        replica: Some(sent.to),
    });
    let mut marks: Vec<Mark> = [saved, failover, reload].into_iter().flatten().collect();
    marks.retain(|mark| shot.trace.record(mark.event).time >= start);
    sort_by_key(&mut marks, |mark| mark.event);
    marks
}

impl Chart<'_> {
    fn x(&self, event: u32) -> f64 {
        self.x_at(self.view.shot.trace.record(event).time)
    }

    /// Returns the position of `time`. It is left of the chart if that time has scrolled out.
    fn x_at(&self, time: Time) -> f64 {
        let elapsed = time.0 as f64 - self.start.0 as f64;
        self.area.x + LEAD_IN + (self.area.width - LEAD_IN) * elapsed / self.horizon.0 as f64
    }

    fn row(&self, id: NodeId) -> Rect {
        let pitch = self.area.height / f64::from(self.view.config.nodes);
        let height = (pitch - 3.0).min(28.0);
        self.area.sub_rect(
            0.0,
            pitch * (f64::from(index(id)) + 0.5) - height / 2.0,
            self.area.width,
            height,
        )
    }

    /// Returns the events at which a replica's address changed, each with the new address. `None`
    /// in place of an address means that the replica crashed.
    fn changes(&self, id: NodeId) -> Vec<(u32, Option<Address>)> {
        let shot = self.view.shot;
        let mut changes = vec![(0, Some(Address::INITIAL))];
        for (event, _, note) in shot.notes().iter().filter(|(_, node, _)| *node == id) {
            if let Note::Appended { address, .. } | Note::Applied { address, .. } = note {
                changes.push((*event, Some(address.clone())));
            }
        }
        let stored = changes.clone();
        for outage in
            shot.trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(id))
        {
            let before = stored.iter().rfind(|(event, _)| *event <= outage.start_event);
            changes.push((outage.start_event, None));
            changes
                .extend(outage.end_event.zip(before).map(|(restart, it)| (restart, it.1.clone())));
        }
        changes.retain(|(event, _)| *event <= shot.event);
        sort_by_key(&mut changes, |(event, _)| *event);
        changes.dedup_by(|next, previous| next.1 == previous.1);
        changes
    }

    fn bar(&self, id: NodeId) -> Vec<Item> {
        let (row, changes) = (self.row(id), self.changes(id));
        let ends = changes.iter().skip(1).map(|(event, _)| *event).chain([self.view.shot.event]);
        let (mut left, mut segments) = (row.x, Vec::new());
        for (number, ((_, address), end)) in changes.iter().zip(ends).enumerate() {
            let is_last = number + 1 == changes.len();
            let width = if is_last { self.x_at(self.view.shot.now()) } else { self.x(end) } - left;
            if width < SEGMENT_MIN && end < self.view.shot.event {
                continue;
            }
            let frame = Rect { x: left, width: width.max(SEGMENT_MIN), ..row };
            segments.push(segment(format!("bar-{}-{number}", id.0), frame, address.as_ref()));
            left += width;
        }
        // Add an invisible placeholder with the next segment's key, so that the animation grows
        // that segment from the end of the bar.
        let (key, tip) =
            (format!("bar-{}-{}", id.0, changes.len()), Rect { x: left, width: 0.0, ..row });
        let address = changes.last().and_then(|(_, address)| address.as_ref());
        segments.push(Item { opacity: 0.0, ..segment(key, tip, address) });
        segments
    }

    /// Returns the bars and their marks. Labels that would overlap are pushed apart.
    fn bars_and_marks(&self, frame: Rect, marks: Vec<Mark>) -> Vec<Item> {
        let width = |mark: &Mark| text::width(mark.label, MIN_FONT_SIZE) + 6.0;
        let (mut min_left, mut remaining_width) = (frame.x, marks.iter().map(width).sum::<f64>());
        let (mut items, mut dots) = (Vec::new(), Vec::new());
        for mark in &marks {
            let (x, width) = (self.x(mark.event), width(mark));
            let left = (x - width / 2.0).max(min_left).min(frame.right() - remaining_width);
            (min_left, remaining_width) = (left + width, remaining_width - width);
            let slot = Rect::new(left, frame.y, width, 18.0);
            let corners = [self.area.y, self.area.bottom()].map(|y| Point::new(x, y));
            let line = Shape::line(&[slot.at(width / 2.0, 19.0), corners[0], corners[1]]);
            items.push(
                Item::new(format!("{}-{}", mark.label, mark.event), slot)
                    .shape(line.stroke(mark.color, 1.5).dash(Dash::Dashed))
                    .shape(
                        Shape::centered_label(slot.center(), mark.label, MIN_FONT_SIZE)
                            .fill(mark.color),
                    ),
            );
            dots.extend(mark.replica.map(|id| {
                let center = Point::new(x, self.row(id).bottom());
                let dot = Shape::circle(center, 5.0).fill(mark.color).stroke(Color::Panel, 1.5);
                Item::new(format!("dot-{}", mark.event), Rect::around(center, 10.0, 10.0))
                    .shape(dot)
            }));
        }
        let bars = self.view.config.replicas().flat_map(|id| self.bar(id));
        items.extend(bars.chain(dots).map(Item::into_backdrop));
        items
    }
}

fn segment(key: String, frame: Rect, address: Option<&Address>) -> Item {
    let (name, color, dash) = match address {
        Some(address) => (icons::label(address, 40.0), icons::color(address), Dash::Solid),
        None => ("crashed".to_string(), Color::Bad, Dash::Dashed),
    };
    let fits = text::width(&name, MIN_FONT_SIZE) + 2.0 <= frame.width;
    let label = Shape::centered_label(frame.center(), name, MIN_FONT_SIZE).fill(color);
    Item::new(key, frame)
        .shape(Shape::rect(frame, 4.0).tinted(color).stroke(color, 1.2).dash(dash))
        .children(fits.then(|| Item::of_text("name", label)))
}
