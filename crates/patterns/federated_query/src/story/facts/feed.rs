//! The feed whose prices fall, and the price of the one share that the story follows.

use super::query::{Origin, Query};
use super::{Run, first_note, is_central};
use crate::engine::cast::ENGINE;
use crate::engine::message::Note;
use lesson::draw::Color;
use lesson::telling::intern_all;
use sim::{Span, Status};

pub(in crate::story) struct Feed<'r> {
    pub(crate) source: u8,
    pub(crate) name: String,
    pub(crate) symbol: &'r str,
    pub(crate) color: Color,
    /// The word for its replica. The colored one points to that of Feed B.
    pub(crate) replica: &'static str,
    /// The scene's keys of its primary and its replica.
    pub(crate) keys: &'static [&'static str],
    /// The event at which its prices fall.
    pub(crate) fall: u32,
    fallen_version: u32,
}

/// The feed at one event. Prices are in cents.
pub(in crate::story) struct FeedState {
    pub(crate) live: i64,
    pub(crate) is_primary_down: bool,
    pub(crate) is_cut: bool,
    /// The price and its age, if the central copy, or else a running replica, has missed the fall.
    pub(crate) stale: Option<(i64, Span)>,
}

/// The followed price in a sound result, in cents.
pub(in crate::story) struct Price {
    pub(crate) shown: i64,
    pub(crate) live: i64,
    pub(crate) age: Span,
    pub(crate) origin: Origin,
    /// Whether it is from before the fall.
    pub(crate) is_stale: bool,
    /// Whether the result says that it is older than the bound.
    pub(crate) is_marked: bool,
}

impl<'r> Feed<'r> {
    pub(crate) fn find(run: &Run<'r>) -> Option<Feed<'r>> {
        let it = run.settings;
        let is_fall = |note: &Note| matches!(note, Note::Ticked { jump: ..0, .. });
        let (fall, &Note::Ticked { source, version, .. }) = first_note(run, 0, &is_fall)? else {
            return None;
        };
        let is_feed_b = it.code(source) == "FB";
        Some(Feed {
            source,
            name: it.source_name(source),
            symbol: it.shown.get(usize::from(source))?.as_deref()?,
            color: Color::Id(if is_feed_b { 1 } else { 2 }),
            replica: if is_feed_b { "[[replica]]" } else { "replica" },
            keys: intern_all([&*format!("primary-{source}"), &format!("replica-{source}-1")]),
            fall,
            fallen_version: version,
        })
    }

    fn quote(&self, run: &Run, version: u32) -> Option<i64> {
        let ticks = run.end.world.history().version(self.source, version);
        run.settings.price(self.source, self.symbol, &ticks)
    }

    pub(crate) fn at(&self, run: &Run, event: u32) -> Option<FeedState> {
        let it = run.settings;
        let primary = it.replica(self.source, 0);
        let replica = it.replica(self.source, it.replicas.min(2) - 1);
        run.at(event, |shot| {
            let holder = if is_central(run) { ENGINE } else { replica };
            let node = shot.world.node(holder);
            let (version, as_of) = match node.engine() {
                Some(engine) => {
                    let copy = engine.copies.get(&(self.source, "quotes".into()))?;
                    (copy.version, copy.as_of)
                }
                None => node.source().map(|it| (it.ticks.len() as u32, it.as_of))?,
            };
            let age = shot.world.slot(holder).clock.local(shot.now()).since(as_of);
            let is_stale = version < self.fallen_version && shot.status(holder) != Status::Down;
            Some(FeedState {
                live: self.quote(run, shot.world.node(primary).source()?.ticks.len() as u32)?,
                is_primary_down: shot.status(primary) == Status::Down,
                is_cut: shot.is_cut(primary, replica),
                stale: is_stale.then_some((self.quote(run, version)?, age)),
            })
        })
    }

    pub(crate) fn price_in(&self, run: &Run, query: &Query) -> Option<Price> {
        let answer = query.answer;
        let read = query.read(self.source).filter(|it| answer.uses(it) && query.is_sound(run))?;
        Some(Price {
            shown: self.quote(run, read.version)?,
            live: self.at(run, query.received)?.live,
            age: answer.finished_at.since(read.as_of),
            origin: query.origin(run, read),
            is_stale: read.version < self.fallen_version,
            is_marked: answer.stale.contains(&self.source),
        })
    }
}
