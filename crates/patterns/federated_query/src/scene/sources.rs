//! Draws the data sources under their column headings. A primary shows its live data, and a replica
//! shows the age of its data. A node may be labeled "live", "slow" or "queued". A replica that has
//! missed an update is "stale". If the sources differ in format, each primary names its own.

use super::shapes::{self, CylinderStyle, Line, plain};
use super::{SceneContext, format};
use crate::Federation;
use crate::engine::formats::Formats;
use crate::engine::message::Message;
use crate::engine::relation::Tables;
use crate::text::formats;
use lesson::SentMessage;
use lesson::draw::{Anchor, Color, Item, Point, SceneMessage, Shape, Sign, things};
use sim::NodeId;

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let (lesson, layout) = (ctx.lesson, &ctx.layout);
    let mut items = Vec::new();
    for source in lesson.all_sources() {
        items.extend((1..lesson.replicas).map(|number| replica(ctx, source, number)));
        items.push(primary(ctx, source));
    }
    if lesson.replicas > 1 && !layout.is_narrow() {
        let first_replica = layout.replica(0, 1);
        let heading = |x: f64, label: &str| {
            let at = Point::new(x, first_replica.y - 11.0);
            Item::of_text(label, plain(at, label, Anchor::Middle, Color::MutedText))
        };
        let replicas = if lesson.replicas > 2 { "Replicas" } else { "Replica" };
        items.push(heading(first_replica.center().x + 4.0, replicas));
        items.push(heading(layout.primary(0).center().x + 6.0, "Primary"));
    }
    items
}

/// Returns alternative labels for a source's data after `version` updates, longest first. They show
/// a price for a feed, and describe the main table for a database.
pub(super) fn content(ctx: &SceneContext<'_>, source: u8, version: usize) -> Vec<String> {
    if let Some((symbol, cents)) = ctx.quote(source, version) {
        let price = format::price(cents);
        return vec![format!("{symbol} {price}"), price, "prices".into()];
    }
    let tables = ctx.lesson.data.sources.get(usize::from(source));
    match tables.and_then(|it| it.table("positions")).map(|it| it.rows().len()) {
        Some(count) if ctx.shot.has_cue(super::cue::ROWS) => vec![format!("{count} rows")],
        Some(_) => vec!["all holdings".into(), "holdings".into()],
        None if ctx.lesson.is_feed(source) => vec!["prices".into()],
        None => vec!["risk profiles".into(), "profiles".into()],
    }
}

/// Returns a status line for a node that has queued sub-queries or runs slowly, and `None` for any
/// other node.
fn load_status(ctx: &SceneContext<'_>, node: NodeId) -> Option<Line> {
    let source = ctx.source(node)?;
    if !source.queue.is_empty() {
        Some(Line::bold(vec![format!("{} queued", source.queue.len()), "busy".into()], Color::Warn))
    } else {
        (1..100).contains(&source.speed).then(|| Line::state("slow", Color::Warn, Sign::Wait))
    }
}

fn primary(ctx: &SceneContext<'_>, source: u8) -> Item {
    let (node, frame) = (ctx.lesson.replica(source, 0), ctx.layout.primary(source));
    let (name, color) = (ctx.lesson.source_name(source), ctx.color(source));
    let names = vec![name.clone(), ctx.lesson.short_source_name(source)];
    let (style, mut lines) = match things::outage_label(ctx.shot.status(node)) {
        Some((word, ink, icon)) => {
            (CylinderStyle::dashed(ink), vec![Line::bold(names, ink), Line::state(word, ink, icon)])
        }
        None => {
            let version = ctx.source(node).map_or(0, |it| it.ticks.len());
            let live = || Line::state("live", Color::Answer, Sign::Check);
            let about = if ctx.lesson.formats == Formats::Same {
                Line::plain(content(ctx, source, version), Color::Ink)
            } else {
                let format = formats::names(ctx.lesson.format(source)).map(String::from);
                Line::bold(format.to_vec(), Color::Ink)
            };
            let status = load_status(ctx, node).unwrap_or_else(live);
            let lines = vec![Line::bold(names, color), about, status];
            (CylinderStyle::new(color, Color::Ink), lines)
        }
    };
    lines.truncate(shapes::capacity(frame));
    let item = shapes::cylinder(&format!("primary-{source}"), frame, 0.0, style, &lines);
    item.children(cut_marks(ctx, source)).node(node)
}

/// Returns a cross for each cut connection between a primary and its replicas. Only the narrow
/// layout needs these, because it does not draw the arrows that otherwise show a cut.
fn cut_marks(ctx: &SceneContext<'_>, source: u8) -> Vec<Item> {
    let node = |number| ctx.lesson.replica(source, number);
    let is_marked = |it: &u16| ctx.layout.is_narrow() && ctx.shot.is_cut(node(0), node(*it));
    let mark = |number: u16| {
        let arrow = ctx.layout.arrow(source, number);
        let (center, mut item) = (arrow.at(0.5), arrow.dotted_item(format!("cut-{number}")));
        item.shapes = vec![
            Shape::circle(center, 7.0).tinted(Color::Bad),
            Sign::Cross.shape(center, Color::Bad, 0.55),
        ];
        item
    };
    (1..ctx.lesson.replicas).filter(is_marked).map(mark).collect()
}

fn replica(ctx: &SceneContext<'_>, source: u8, number: u16) -> Item {
    let (node, frame) = (ctx.lesson.replica(source, number), ctx.layout.replica(source, number));
    let (version, age) = match ctx.source(node) {
        Some(state) => (state.ticks.len(), ctx.clock(node).since(state.as_of)),
        None => Default::default(),
    };
    // A replica is drawn too narrow for a stock's ticker symbol and price on one line. The symbol
    // gets its own line, if there is room for one.
    let symbol = ctx.quote(source, version).map(|(symbol, _)| symbol.to_string());
    let mut content = content(ctx, source, version);
    content.drain(..usize::from(symbol.is_some()));
    let outage = things::outage_label(ctx.shot.status(node));
    let is_stale = outage.is_none() && ctx.has_missed_update(node);
    let (style, mut lines) = if let Some((word, ink, icon)) = outage {
        (CylinderStyle::dashed(ink), vec![Line::state(word, ink, icon)])
    } else if is_stale {
        let stale = symbol.map_or(vec!["stale".into()], |it| vec![format!("stale {it}"), it]);
        let stale = Line::bold(stale, Color::Bad);
        let lines = [content, format::age(age)].map(|it| Line::bold(it, Color::Bad));
        (CylinderStyle::stale(), [stale].into_iter().chain(lines).collect())
    } else {
        let is_too_old = ctx.lesson.freshness.is_some_and(|bound| age > bound);
        let first =
            load_status(ctx, node).unwrap_or_else(|| Line::plain(content, Color::MutedText));
        let age = Line::bold(format::age(age), if is_too_old { Color::Warn } else { Color::Ink });
        let symbol = symbol.map(|it| Line::plain(vec![it], Color::MutedText));
        let lines = symbol.into_iter().chain([first, age]).collect();
        (CylinderStyle::new(ctx.color(source), Color::MutedText), lines)
    };
    lines.drain(..lines.len().saturating_sub(shapes::capacity(frame)));
    let tuck = if ctx.layout.is_stacked() { 12.0 } else { 0.0 };
    shapes::cylinder(&format!("replica-{source}-{number}"), frame, tuck, style, &lines)
        .children(is_stale.then(|| shapes::warning(frame)))
        .node(node)
}

impl<'s> SceneContext<'s> {
    /// Returns whether a replica has missed an update: its primary has a newer version, and no
    /// message in flight carries the next one.
    pub(super) fn has_missed_update(&self, replica: NodeId) -> bool {
        let version = |node| self.source(node).map_or(0, |it| it.ticks.len());
        let next = version(replica) + 1;
        let brings_next = |(delivery, sent): &(SceneMessage, SentMessage<'s, Federation>)| {
            let is_next =
                matches!(sent.message, Message::Replicate { ticks, .. } if ticks.len() == next);
            is_next && sent.to == replica && delivery.is_in_transit()
        };
        let primary = self.lesson.replica(self.lesson.source_of(replica), 0);
        version(primary) >= next && !self.deliveries.iter().any(brings_next)
    }
}
