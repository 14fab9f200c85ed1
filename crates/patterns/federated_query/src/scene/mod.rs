//! The scene of a federated query: the portfolio manager, her screen, the query engine and the data
//! sources. This file assembles them, and holds the sources' colors and the flags (cues) with which
//! a chapter changes the scene.
//!
//! The engine is drawn with its plan, and the sources are drawn with their replicas. The scene also
//! has a small chart, called the inset. This chart shows the latency of each sub-query, a live
//! price beside an older copy, or what the engine makes of other formats.
//!
//! This overview shows everything. The story's chapters ask for the scene in `close_up/` instead.

pub(crate) mod key_moments;
mod adapters;
mod close_up;
mod engine;
pub(crate) mod format;
mod latency_bars;
mod layout;
mod manager;
mod messages;
mod poster;
mod price_chart;
mod result;
mod screen;
mod shapes;
mod sources;
mod status_line;
#[cfg(test)]
mod tests;
mod timeline;
pub(crate) mod tree;

pub(super) use poster::poster;

use super::Federation;
use crate::engine::cast::{ENGINE, MANAGER, Node};
use crate::engine::manager::Manager;
use crate::engine::message::Message;
use crate::engine::query_engine::Engine;
use crate::engine::source::Source;
use crate::story::adaptive;
use layout::Layout;
use lesson::draw::{Color, Item, Room, Scene, SceneMessage};
use lesson::{SentMessage, Shot, Stage, Switch};
use result::ShownResult;
use sim::{LocalTime, NodeId, Status};
use timeline::Timeline;

pub(crate) const STAGE: Stage<Federation> = Stage {
    is_linked,
    // The page opens at the first story part, to skip the price updates that precede the first
    // query.
    opens_at: Some(adaptive::begins),
    ..Stage::DEFAULT
};

/// The engine is linked to every node, and each primary to its replicas. The manager is also
/// linked to the feeds' primaries, which execute her sell orders.
fn is_linked(lesson: &Federation, a: NodeId, b: NodeId) -> bool {
    let (low, high) = (a.min(b), a.max(b));
    let exchange = || lesson.feed_of(high).is_some() && lesson.replica_of(high) == 0;
    match low {
        ENGINE => true,
        MANAGER => high == ENGINE || exchange(),
        _ => lesson.source_of(low) == lesson.source_of(high) && lesson.replica_of(low) == 0,
    }
}

/// The cues that a chapter uses to select what is shown.
pub(super) mod cue {
    /// Replaces the overview with the close-up, except in the narrow layout.
    pub(crate) const CLOSE_UP: &str = lesson::SceneOptions::CLOSE_UP_CUE;
    /// Enlarges the feed whose prices fall, and reduces the other sources to outlines.
    pub(crate) const FEED: &str = "feed";
    /// Enlarges the table of holdings, and shows how many rows it has.
    pub(crate) const ROWS: &str = "rows";
    /// Compares the live price with its older copy, even if a query has just finished.
    pub(crate) const PRICE: &str = "price";
    /// Compares the age of the feed's replica with the freshness bound.
    pub(crate) const BOUND: &str = "bound";
    /// Shows the time of each sub-query.
    pub(crate) const LATENCY: &str = "latency";
    /// Shows how the join matches holdings with prices.
    pub(crate) const JOIN: &str = "join";
    /// Shows the details of the result, and what the manager says about it.
    pub(crate) const RESULT: &str = "result";
}

/// The item key of the inset. The latency bars and the price chart use the same key.
const INSET: &str = "inset";

/// The inputs for drawing one moment of a run, with the layout.
struct SceneContext<'s> {
    lesson: &'s Federation,
    shot: &'s Shot<'s, Federation>,
    layout: Layout,
    deliveries: Vec<(SceneMessage, SentMessage<'s, Federation>)>,
    /// The timeline of the query that the scene shows. This is the running query, if there is one.
    /// A finished query stays here until the manager sends the next one.
    timeline: Option<Timeline<'s>>,
}

/// Draws a moment, or returns `None` if the canvas is too small for this many sources.
pub(super) fn draw(lesson: &Federation, shot: &Shot<'_, Federation>, room: Room) -> Option<Scene> {
    let layout = Layout::new(lesson, room)?;
    let deliveries = shot.visible_messages();
    let is_asking = deliveries
        .iter()
        .any(|(it, sent)| it.is_in_transit() && matches!(sent.message, Message::Ask { .. }));
    let timeline = Timeline::of(shot).filter(|it| it.answer.is_none() || !is_asking);
    let ctx = SceneContext { lesson, shot, layout, deliveries, timeline };
    let shown = ShownResult::of(&ctx);
    let mut scene = Scene::new(room);
    if close_up::is_wanted(&ctx) {
        close_up::add(&ctx, shown.as_ref(), &mut scene);
    } else {
        add_overview(&ctx, shown.as_ref(), &mut scene);
    }
    let verdict = status_line::verdict(&ctx, shown.as_ref());
    scene.summary = ctx.summary(shown.as_ref(), &verdict.0);
    scene.verdict_line = Some(verdict);
    Some(scene)
}

fn add_overview<'s>(ctx: &SceneContext<'s>, shown: Option<&ShownResult<'s>>, scene: &mut Scene) {
    messages::add_tracks(ctx, scene);
    scene.items.extend(screen::items(ctx, shown));
    let speech = manager::speech(ctx, shown);
    scene.items.extend(manager::items(ctx, speech.as_ref()));
    scene.add(engine::engine(ctx));
    scene.items.extend(sources::items(ctx));
    scene.add(ctx.inset(speech.as_ref()));
    messages::add_outcomes(ctx, scene);
    screen::add_stale_tags(ctx, shown, scene);
    messages::add_messages(ctx, scene);
}

impl<'s> SceneContext<'s> {
    fn is_central(&self) -> bool {
        self.lesson.centralised == Switch::On
    }

    /// Returns the manager's state, unless she has crashed.
    fn manager(&self) -> Option<&'s Manager> {
        match self.shot.world.node(MANAGER) {
            Node::Manager(manager) if self.shot.status(MANAGER) != Status::Down => Some(manager),
            _ => None,
        }
    }

    /// Returns the engine's state, unless it has crashed.
    fn engine(&self) -> Option<&'s Engine> {
        self.shot.world.node(ENGINE).engine().filter(|_| self.shot.status(ENGINE) != Status::Down)
    }

    fn source(&self, node: NodeId) -> Option<&'s Source> {
        self.shot.world.node(node).source()
    }

    /// Returns the time on the clock of `node`.
    fn clock(&self, node: NodeId) -> LocalTime {
        self.shot.world.slot(node).clock.local(self.shot.now())
    }

    /// Returns the color of a source. All portfolio databases share one.
    fn color(&self, source: u8) -> Color {
        let lesson = self.lesson;
        Color::Id(if lesson.has_table(source, "positions") {
            0
        } else if !lesson.is_feed(source) {
            4
        } else if lesson.is_feed(source - 1) {
            1
        } else {
            2
        })
    }

    /// Returns the stock symbol that is displayed for a feed, and its price in cents in the given
    /// version of the feed's data. Version 1 has the initial prices.
    fn quote(&self, feed: u8, version: usize) -> Option<(&'s str, i64)> {
        let symbol = self.lesson.shown.get(usize::from(feed))?.as_deref()?;
        let ticks = &self.source(self.lesson.replica(feed, 0))?.ticks;
        Some((symbol, self.lesson.price(feed, symbol, ticks.get(..version)?)?))
    }

    /// Returns whether any update of a feed after `version` was a price jump.
    fn has_jumped(&self, feed: u8, version: u32) -> bool {
        let ticks = self.source(self.lesson.replica(feed, 0)).map(|it| &it.ticks);
        ticks.is_some_and(|all| all.iter().skip(version as usize).any(|tick| tick.jump != 0))
    }

    /// Returns the inset, the scene's small chart.
    ///
    /// The narrow layout has only one line of text, which summarizes the chart. The manager's sale,
    /// or an outage of her laptop, takes over that line, because there is no speech bubble.
    fn inset(&self, speech: Option<&manager::Speech>) -> Item {
        let frame = self.layout.inset;
        let chart = price_chart::PriceChart::of(self);
        let passages = adapters::passages(self);
        if self.layout.is_narrow() {
            let spoken = speech.and_then(|it| Some((it.summary.clone()?, it.color)));
            let line = spoken.or_else(|| chart.map(|it| it.summary()));
            let line = line.or_else(|| adapters::summary(&passages));
            let (label, color) = line.unwrap_or_else(|| latency_bars::summary(self));
            let line = shapes::fitted(frame.center(), &[&label, ""], frame.width, color);
            return Item::new(INSET, frame).shape(line);
        }
        match chart {
            Some(chart) => chart.inset(frame),
            None if !passages.is_empty() => adapters::inset(frame, &passages),
            None => price_chart::before_copy(self).unwrap_or_else(|| latency_bars::inset(self)),
        }
    }
}
