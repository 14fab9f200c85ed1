//! The scene of the story's chapters. It follows only the sources that the current part is about,
//! and has one picture with a headline in the middle, the *board*.
//!
//! The narrow layout, and every run outside the chapters, get the overview, which shows everything.

mod board;
mod charts;
mod desk;
mod plan;
mod seats;
mod source_cards;

use super::result::ShownResult;
use super::timeline::{Attempt, Outcome};
use super::{SceneContext, cue, messages};
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::formats::Formats;
use crate::engine::message::{Message, Why};
use crate::text;
use lesson::draw::{CapsuleContent, Color, Point, Scene, Track};
use seats::Seats;
use sim::{NodeId, Span};

/// The most rows that the picture of a table has cells for.
const TABLE_ROWS_MAX: u32 = 400;
/// The room that a freshness bound must leave above the age of a healthy replica's data.
const AGE_MARGIN: Span = Span::ms(100);

/// The drawing context of the close-up.
struct CloseUp<'c, 's> {
    ctx: &'c SceneContext<'s>,
    shown: Option<&'c ShownResult<'s>>,
    seats: Seats,
}

/// Returns whether the story asks for the close-up, and the canvas has room for it.
pub(super) fn is_wanted(ctx: &SceneContext<'_>) -> bool {
    let it = ctx.lesson;
    // Under a lower bound every replica may reject its sub-query, and there is room for only one.
    let usual_age = Span(it.tick.0 + it.lag.0 + AGE_MARGIN.0);
    let is_strict = !ctx.is_central() && it.freshness.is_some_and(|bound| bound < usual_age);
    let has_room = it.sources == 4 && it.replicas <= 2 && it.rows <= TABLE_ROWS_MAX;
    let is_usual = has_room && it.is_sellable() && it.formats == Formats::Same && !is_strict;
    ctx.shot.has_cue(cue::CLOSE_UP) && !ctx.layout.is_narrow() && is_usual
}

pub(super) fn add<'s>(ctx: &SceneContext<'s>, shown: Option<&ShownResult<'s>>, scene: &mut Scene) {
    let enlarged = if ctx.shot.has_cue(cue::FEED) {
        Some(ctx.lesson.last_feed())
    } else {
        ctx.shot.has_cue(cue::ROWS).then_some(0)
    };
    let mut seats = Seats::new(ctx.lesson, scene.room, enlarged);
    let panel = charts::panel(ctx, shown, seats.panel());
    if panel.is_some() {
        seats.shorten_engine();
    }
    let view = CloseUp { ctx, shown, seats };
    scene.items.extend(source_cards::items(&view));
    view.add_tracks(scene);
    scene.items.extend(desk::items(&view));
    scene.add(if panel.is_some() { board::short_engine(&view) } else { board::engine(&view) });
    scene.items.extend(panel);
    view.add_messages(scene);
}

impl CloseUp<'_, '_> {
    fn has(&self, cue: &str) -> bool {
        self.ctx.shot.has_cue(cue)
    }

    fn follows(&self, source: u8) -> bool {
        self.seats.enlarged.is_none_or(|it| it == source)
    }

    fn attempts(&self) -> &[Attempt] {
        self.ctx.timeline.as_ref().map_or(&[], |timeline| &timeline.attempts)
    }

    /// Adds the track between the engine and `node`, with a cross if it is cut.
    fn add_link(&self, scene: &mut Scene, prefix: &str, track: &Track, node: NodeId) {
        let key = format!("{prefix}track-{}-{}", ENGINE.0, node.0);
        if self.ctx.shot.is_cut(ENGINE, node) {
            scene.add_cut_link(&key, track);
        } else {
            scene.add(track.dotted_item(key));
        }
    }

    /// Adds the tracks to the sources, with the outcomes of rejected and failed attempts.
    fn add_tracks(&self, scene: &mut Scene) {
        let (lesson, seats) = (self.ctx.lesson, &self.seats);
        self.add_link(scene, "query-", &seats.track(lesson, MANAGER, ENGINE), MANAGER);
        for source in lesson.all_sources() {
            if !self.follows(source) {
                if let Some(stub) = seats.stub(source) {
                    let first_asked = lesson.replica(source, lesson.replicas - 1);
                    self.add_link(scene, &format!("stub-{source}-"), &stub, first_asked);
                }
                continue;
            }
            let mut has_outcome = false;
            for number in 0..lesson.replicas {
                let node = lesson.replica(source, number);
                let attempt = self.attempts().iter().rfind(|it| it.to == node);
                if number + 1 < lesson.replicas && attempt.is_none() {
                    continue;
                }
                let track = seats.track(lesson, ENGINE, node);
                let center = Point::new(seats.label_x(), seats.entry(source, number));
                let key = format!("track-{}-{}", ENGINE.0, node.0);
                let has_rescued =
                    attempt.is_some_and(|it| it.why != Why::First && it.outcome == Outcome::Rows);
                if has_rescued {
                    scene.add(track.solid_item(key, Color::Answer));
                } else {
                    self.add_link(scene, "", &track, node);
                }
                let outcome = attempt.and_then(|it| messages::outcome(self.ctx, it, center));
                // Only an enlarged source has room for the outcomes at both of its machines.
                if outcome.is_some() && (!has_outcome || seats.enlarged.is_some()) {
                    has_outcome = true;
                    scene.items.extend(outcome);
                }
            }
        }
    }

    /// Adds the manager's messages, and those of the followed sources. A sub-query on its way to
    /// another source is a dot.
    fn add_messages(&self, scene: &mut Scene) {
        let SceneContext { lesson, shot, deliveries, .. } = self.ctx;
        for (flight, sent) in deliveries {
            let last = sent.from.max(sent.to);
            let is_update = matches!(sent.message, Message::Replicate { .. });
            if is_update && shot.is_cut(sent.from, sent.to) {
                continue;
            }
            if last != ENGINE && !self.follows(lesson.source_of(last)) {
                if sent.from == ENGINE && flight.is_in_transit() {
                    let track = self.seats.track(lesson, ENGINE, sent.to);
                    scene.add_absorbed_message(*flight, track, CapsuleContent::default());
                }
                continue;
            }
            let (label, short) = text::capsule(lesson, sent.message);
            let track = self.seats.track(lesson, sent.from, sent.to);
            if sent.from.min(sent.to) == MANAGER && last != ENGINE {
                scene.add(track.dotted_item(format!("track-order-{}", flight.id)));
            }
            messages::add_message(
                scene,
                *flight,
                sent.message,
                track,
                CapsuleContent::new(label, short),
            );
        }
    }
}
