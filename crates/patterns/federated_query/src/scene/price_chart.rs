//! Draws the chart that compares a stock's live price with the older price in a replica or the
//! central database. The chart shows a limited number of price changes. This file also decides when
//! it replaces the latency bars in the scene's detail panel (the inset).

use super::format::{price, seconds};
use super::shapes::plain;
use super::{INSET, SceneContext, cue};
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::{Message, Note};
use lesson::Shot;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, things};
use lesson::run::trace::{self, MessageOutcome};
use sim::{LocalTime, NodeId, Span};

/// Maximum number of recent price changes to draw.
const STEPS_MAX: usize = 16;
/// Minimum time span that the width of the chart represents.
const SPAN_MIN: Span = Span::ms(4_000);

/// The chart's data: the price in a replica or the central copy, and the changes of the live price
/// since that price was copied. Prices are in cents.
pub(super) struct PriceChart<'s> {
    symbol: &'s str,
    color: Color,
    /// The label for the holder of the copied price: "copy" or "replica".
    holder: &'static str,
    copied: i64,
    age: Span,
    /// Each later change of the live price: the time since the copy was made, and the new price.
    steps: Vec<(Span, i64)>,
    /// Whether the copy has missed a price jump, as opposed to only small random changes.
    pub(super) has_missed_jump: bool,
}

impl<'s> PriceChart<'s> {
    /// Returns the chart, if there is one to show. A central copy always gets a chart. A replica
    /// gets one only if it has missed an update and `replaces_latency_bars` is true.
    pub(super) fn of(ctx: &SceneContext<'s>) -> Option<PriceChart<'s>> {
        let (lesson, feed) = (ctx.lesson, ctx.lesson.last_feed());
        let is_comparable = lesson.reads_prices() && lesson.misread_feed().is_none();
        let ticks = &ctx.source(lesson.replica(feed, 0)).filter(|_| is_comparable)?.ticks;
        let (holder, version, as_of, now) = if ctx.is_central() {
            let copy = ctx.engine()?.copies.get(&(feed, "quotes".into()))?;
            ("copy", copy.version as usize, copy.as_of, ctx.clock(ENGINE))
        } else {
            let mut replicas = (1..lesson.replicas).map(|number| lesson.replica(feed, number));
            let behind = replicas.clone().find(|node| ctx.has_missed_update(*node));
            let node = behind.or_else(|| replicas.find(|node| stays_after_repair(ctx, *node)))?;
            let replica = ctx
                .source(node)
                .filter(|_| replaces_latency_bars(ctx, ticks.last().map(|it| it.at)))?;
            ("replica", replica.ticks.len(), replica.as_of, ctx.clock(node))
        };
        let (symbol, copied) = ctx.quote(feed, version)?;
        let step = |at: usize| Some((ticks[at].at.since(as_of), ctx.quote(feed, at + 1)?.1));
        let first = version.max(ticks.len().saturating_sub(STEPS_MAX));
        Some(PriceChart {
            symbol,
            color: ctx.color(feed),
            holder,
            copied,
            age: now.since(as_of),
            steps: (first..ticks.len()).filter_map(step).collect(),
            has_missed_jump: ctx.has_jumped(feed, version as u32),
        })
    }

    fn live(&self) -> i64 {
        self.steps.last().map_or(self.copied, |(_, cents)| *cents)
    }

    fn ink(&self) -> Color {
        if self.has_missed_jump { Color::Bad } else { Color::MutedText }
    }

    fn gap(&self) -> String {
        match self.copied - self.live() {
            0 => "up to date".to_string(),
            gap @ 1.. => format!("{} too high", price(gap)),
            gap => format!("{} too low", price(-gap)),
        }
    }

    /// Returns a one-line summary of the chart.
    pub(super) fn summary(&self) -> (String, Color) {
        (format!("{} in the {} is {}", self.symbol, self.holder, self.gap()), self.ink())
    }

    pub(super) fn inset(&self, frame: Rect) -> Item {
        let title = format!("Price of {}", self.symbol);
        things::titled_panel(INSET, frame, &title, Color::ThinLine).child(self.chart(frame))
    }

    /// Returns the chart without a border and a title.
    pub(super) fn chart(&self, frame: Rect) -> Item {
        let labels = [(self.holder, self.copied), ("live", self.live())];
        let labels = labels.map(|(name, cents)| format!("{name} {}", price(cents)));
        let margin =
            labels.iter().map(|it| text::width(it, MIN_FONT_SIZE)).fold(0.0, f64::max) + 32.0;
        let area = frame.sub_rect(14.0, 40.0, frame.width - margin, frame.height - 74.0);
        let prices = || self.steps.iter().map(|(_, cents)| *cents).chain([self.copied]);
        let top = prices().fold(self.copied + self.copied / 100, i64::max);
        let range = (top - prices().fold(self.copied - self.copied / 14, i64::min)).max(1);
        let y = |cents: i64| area.y + area.height * (top - cents) as f64 / range as f64;
        // Reserve 24 units to extend the lines beyond the current time, so that a price change at
        // this very instant is visible.
        let scale = (area.width - 24.0) / self.age.max(SPAN_MIN).0 as f64;
        let x = |time: Span| area.x + scale * time.min(self.age).0 as f64;
        let end = x(self.age) + 24.0;
        let flat = [Point::new(area.x, y(self.copied)), Point::new(end, y(self.copied))];
        let mut line = vec![flat[0]];
        for (time, cents) in &self.steps {
            line.extend([
                Point::new(x(*time), line[line.len() - 1].y),
                Point::new(x(*time), y(*cents)),
            ]);
        }
        line.push(Point::new(end, y(self.live())));

        // Push the two price labels apart if they would overlap.
        let apart = y(self.live()) - flat[0].y;
        let shift = (16.0 - apart.abs()).max(0.0) / if apart < 0.0 { -2.0 } else { 2.0 };
        let label = |caption: &str, y: f64, ink: Color| {
            plain(Point::new(end + 7.0, y), caption, Anchor::Start, ink).bold()
        };
        let axis = [area.at(0.0, area.height + 10.0), area.at(area.width, area.height + 10.0)];
        let foot = frame.at(14.0, frame.height - 13.0);
        let age = format!("The {} is {} old", self.holder, seconds(self.age));
        Item::new("chart", frame).into_backdrop().shapes([
            Shape::polygon(&[&line[..], &flat[1..]].concat()).flat_fill(self.ink().tint()),
            Shape::line(&axis).stroke(Color::ThinLine, 1.0),
            Shape::line(&line).stroke(self.color, 2.5),
            Shape::line(&flat).stroke(self.ink(), 2.0).dash(Dash::Dashed),
            label(&labels[0], flat[0].y - shift, self.ink()),
            label(&labels[1], y(self.live()) + shift, self.color),
            plain(foot, &age, Anchor::Start, Color::MutedText),
            plain(frame.at(frame.width - 12.0, 16.0), &self.gap(), Anchor::End, self.ink()).bold(),
        ])
    }
}

/// Whether a part about prices keeps the chart of `replica` after it has made up for a lost update.
fn stays_after_repair(ctx: &SceneContext<'_>, replica: NodeId) -> bool {
    let Shot { trace, event, payloads, .. } = ctx.shot;
    let is_lost_update = |(message, payload): (&trace::Message, &Message)| {
        matches!(payload, Message::Replicate { .. })
            && message.name.to == replica
            && matches!(message.outcome, MessageOutcome::Lost(at, _) if at <= *event)
    };
    ctx.shot.has_cue(cue::PRICE) && trace.messages.iter().zip(*payloads).any(is_lost_update)
}

/// Returns an inset that shows only the live price. It is used while the central database is down
/// or has no copy of the prices.
pub(super) fn before_copy(ctx: &SceneContext<'_>) -> Option<Item> {
    let (lesson, frame, feed) = (ctx.lesson, ctx.layout.inset, ctx.lesson.last_feed());
    let primary = ctx
        .source(lesson.replica(feed, 0))
        .filter(|_| ctx.is_central() && lesson.reads_prices())?;
    let (symbol, live) = ctx.quote(feed, primary.ticks.len())?;
    let center = frame.center().offset(0.0, 4.0);
    let prices = Item::new("live", frame).into_backdrop().shapes([
        Shape::centered_label(center, format!("live {}", price(live)), 20.0).fill(ctx.color(feed)),
        plain(center.offset(0.0, 26.0), "no copy yet", Anchor::Middle, Color::MutedText),
    ]);
    Some(
        things::titled_panel(INSET, frame, &format!("Price of {symbol}"), Color::ThinLine)
            .child(prices),
    )
}

/// Returns whether the price chart should replace the latency bars of the last query. It should in
/// any of these cases:
///
/// - No query is shown.
/// - The chapter gives the `PRICE` cue.
/// - The last query has finished, and a sale followed it.
/// - The last query finished before `changed`, the moment of the latest price change.
fn replaces_latency_bars(ctx: &SceneContext<'_>, changed: Option<LocalTime>) -> bool {
    let Some(timeline) = &ctx.timeline else { return true };
    let last = ctx.shot.notes().iter().rev().find(|(_, node, _)| *node == MANAGER);
    let is_selling = matches!(last, Some((.., Note::Sells { .. } | Note::Sold { .. })));
    let is_over = |done: LocalTime| is_selling || Some(done) < changed;
    ctx.shot.has_cue(cue::PRICE)
        || timeline.answer.is_some_and(|answer| is_over(answer.finished_at))
}
