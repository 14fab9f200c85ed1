//! Draws the manager and her screen in the close-up. The screen shows only the total, and she is
//! silent, unless the part is about the result or her laptop has stopped.

use super::CloseUp;
use crate::engine::cast::MANAGER;
use crate::scene::result::ShownResult;
use crate::scene::shapes::{self, plain};
use crate::scene::{cue, format, manager, screen};
use lesson::draw::things::{self, Mood, Tail};
use lesson::draw::{Anchor, Color, Item, Rect, Shape, text};

pub(super) fn items(view: &CloseUp<'_, '_>) -> Vec<Item> {
    let (ctx, seats) = (view.ctx, &view.seats);
    let speaks = shows_result(view) || !ctx.shot.world.is_up(MANAGER);
    let speech = manager::speech(ctx, view.shown).filter(|_| speaks);
    let mood = speech.as_ref().map_or(Mood::Plain, |it| it.mood);
    let slot = Rect::new(seats.screen.x - 6.0, 0.0, seats.screen.width + 12.0, seats.feet.y - 70.0);
    let bubble = speech.map(|it| {
        let fits = it.text.lines().all(|line| text::width(line, 14.0) <= slot.width - 12.0);
        let words = if fits { it.text } else { it.text.replace('\n', " ") };
        things::bubble("bubble", slot, &words, it.color, Tail::Down)
    });
    let person = manager::figure(seats.feet, "Manager", mood).node(MANAGER);
    [laptop(view), person].into_iter().chain(bubble).chain(live_price(view)).collect()
}

/// Whether the result is shown in full. Only the first one waits for a part about it.
fn shows_result(view: &CloseUp<'_, '_>) -> bool {
    let has_asked_again = view.ctx.manager().is_some_and(|it| it.queries_sent > 1);
    view.has(cue::RESULT) || (has_asked_again && view.shown.is_some())
}

fn laptop(view: &CloseUp<'_, '_>) -> Item {
    let frame = view.seats.screen;
    let foot = frame.sub_rect(10.0, frame.height - 36.0, frame.width - 20.0, 35.0);
    let middle = frame.sub_rect(8.0, 34.0, frame.width - 16.0, frame.height - 76.0);
    let rule =
        Shape::line(&[foot.at(0.0, 0.0), foot.at(foot.width, 0.0)]).stroke(Color::ThinLine, 1.0);
    let title = plain(frame.at(10.0, 18.0), "Value of the holdings", Anchor::Start, Color::Ink);
    let laptop =
        shapes::laptop("screen", frame).shapes([title.bold(), rule]).with_click_node(MANAGER);
    let Some(shown) = view.shown else { return laptop.child(screen::waiting(view.ctx, foot)) };
    let banner =
        screen::warning(view.ctx, shown, Rect::around(middle.center(), middle.width, 28.0));
    laptop
        .children(banner.or_else(|| followed_row(view, shown, middle)))
        .child(screen::total(shown, foot, 19.0))
}

/// Returns the price of the share that the story follows, and its age.
fn followed_row<'s>(view: &CloseUp<'_, 's>, shown: &ShownResult<'s>, frame: Rect) -> Option<Item> {
    let row =
        shown.rows(view.ctx, 1).0.pop().filter(|_| shows_result(view) && view.has(cue::FEED))?;
    let (center, ink) = (frame.center(), row.highlight.unwrap_or(Color::Ink));
    let price = Shape::centered_label(
        center.offset(0.0, -9.0),
        format!("{} {}", row.name, row.value),
        20.0,
    );
    let age = row.age.map(|age| {
        plain(center.offset(0.0, 13.0), &format::age(age)[0], Anchor::Middle, Color::MutedText)
    });
    Some(Item::new("row", frame).shape(price.fit_text(frame.width).fill(ink)).shapes(age))
}

/// Returns the live price if the screen shows a stale one. It is drawn outside the screen, because
/// the manager does not know it.
fn live_price(view: &CloseUp<'_, '_>) -> Option<Item> {
    let (ctx, frame) = (view.ctx, view.seats.screen);
    let (rows, _) = view.shown.filter(|_| shows_result(view))?.rows(ctx, 1);
    let feed = rows.first().filter(|row| row.is_stale).map(|_| ctx.lesson.last_feed())?;
    let (_, cents) = ctx.quote(feed, ctx.source(ctx.lesson.replica(feed, 0))?.ticks.len())?;
    let center = frame.at(frame.width / 2.0, frame.height + 28.0);
    let label = format!("live price: {}", format::price(cents));
    Some(things::chip("stale", center, &label, Color::Bad, None))
}
