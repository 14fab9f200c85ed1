//! Draws the explanatory panel titled "The later write wins". It marks each server's latest write
//! as kept or overwritten. It also compares the likes that users gave with those that the phones
//! show.
//!
//! The first chapter shows this panel. That chapter merges by last-writer-wins, and hides the
//! version vectors with `cue::NO_CLOCKS`.

use super::cells::{caption, divider, fit_number};
use super::clicks::{Click, heart};
use super::{Accuracy, INSET, SceneContext, color, phone};
use crate::VectorClocks;
use crate::engine::algorithm::Line;
use crate::engine::likes::Likes;
use crate::engine::message::{Command, Note};
use crate::engine::slot;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign, things};
use lesson::telling::PlannedCommand;
use sim::{NodeId, Status};

pub(super) fn inset(ctx: &SceneContext<'_>) -> Option<Item> {
    let (frame, layout) = (ctx.layout.inset(), &ctx.layout);
    if ctx.clicks.is_empty() {
        // Before the first click, show the post in the inset if the phones are too small to show
        // it.
        let post = phone::post(frame.at(10.0, 58.0), frame.at(frame.width - 112.0, 52.0));
        let card = things::titled_panel("post", frame, "The post", Color::ThinLine).shapes(post);
        return (!layout.is_spacious()).then_some(card);
    }
    let mut notes = ctx.shot.notes().iter();
    let merger = notes.rfind(|(.., note)| matches!(note, Note::Compared(_))).map(|(_, id, _)| *id);
    let is_wrong = ctx.lesson.ids().all(|id| ctx.accuracy(id) == Accuracy::Wrong);
    let title = if merger.is_some() && keeps_later_write(ctx) {
        "The later write wins"
    } else {
        "What each server wrote"
    };
    let mut item = things::titled_panel(
        INSET,
        frame,
        title,
        if is_wrong { Color::Bad } else { Color::ThinLine },
    );
    let (top, pitch) = layout.pick((48.0, 58.0), (29.0, 32.0));
    for id in ctx.lesson.ids().take(2) {
        let row = frame.sub_rect(0.0, top + pitch * f64::from(id.0), frame.width, pitch);
        if let Some(click) = ctx.clicks.iter().rfind(|click| click.server == id) {
            item = item.children(write_row(ctx, click, row, merger));
        }
    }
    let ink = if is_wrong { Color::Bad } else { Color::Ink };
    let shown = match merger {
        None if is_exchange_blocked(ctx) => ("Copies received".to_string(), "0".to_string()),
        None => ("Phones will show".to_string(), "?".to_string()),
        Some(id) if is_wrong => ("Likes shown".to_string(), fit_number(ctx.count(id), 40.0)),
        Some(id) => (format!("{} keeps", slot::server(id)), fit_number(ctx.count(id), 40.0)),
    };
    let misses_click =
        PlannedCommand::<VectorClocks>::all_as_listed(ctx.shot.trace).iter().any(|order| {
            let is_click = !matches!(order.command, Command::Sync | Command::Comment { .. });
            is_click && order.intervention.no_effect.is_some()
        });
    let label = if misses_click { "Accepted" } else { "Likes given" };
    let given = (label.to_string(), fit_number(ctx.expected_count(), 40.0));
    let (label_y, value_y, size) = layout.pick((205.0, 240.0, 36.0), (109.0, 130.0, 21.0));
    for (key, share, (label, value), ink) in [
        ("given", layout.pick(0.26, 0.21), given, Color::Ink),
        ("shown", layout.pick(0.74, 0.69), shown, ink),
    ] {
        let x = share * frame.width;
        let label =
            Shape::text(frame.at(x, label_y + 5.0), label, layout.pick(14.0, MIN_FONT_SIZE));
        let value = Shape::centered_label(frame.at(x, value_y), value, size).fill(ink);
        item = item
            .child(Item::of_text(
                format!("{key}-label"),
                label.anchor(Anchor::Middle).fill(Color::MutedText),
            ))
            .child(Item::of_text(key, value));
    }
    if is_wrong {
        let center = frame.at(layout.pick(0.5, 0.45) * frame.width, value_y);
        let sign = Shape::path(center, "M-11-4h22M-11 4h22M5-12L-5 12").scaled(size / 36.0);
        let bounds = Rect::around(center, 0.7 * size, 0.7 * size);
        item = item.child(Item::new("unequal", bounds).shape(sign.stroke(Color::Bad, 2.6)));
    }
    Some(item.child(divider(frame, layout.pick(178.0, 97.0))))
}

/// Whether every rule is on that the later write needs to win.
fn keeps_later_write(ctx: &SceneContext<'_>) -> bool {
    [Line::OwnEntry, Line::ByEntry, Line::KeepLarger].iter().all(|it| ctx.lesson.is_enabled(*it))
}

fn is_exchange_blocked(ctx: &SceneContext<'_>) -> bool {
    ctx.lesson.ids().any(|id| ctx.shot.status(id) != Status::Up || ctx.shot.is_cut(NodeId(0), id))
}

/// Returns the row of one write: its server, time, heart and outcome. `merger` is the server that
/// last compared two copies, if any has.
fn write_row(
    ctx: &SceneContext<'_>,
    click: &Click<'_>,
    row: Rect,
    merger: Option<NodeId>,
) -> Vec<Item> {
    let (layout, key) = (&ctx.layout, click.key());
    let at = |x: f64| row.at(x, row.height / 2.0);
    let holds = |id: NodeId| {
        let Likes::Register(Some(held)) = ctx.post(id).likes else { return false };
        // In a shared entry, only their times tell the writes of two servers apart.
        (held.by, held.ordinal) == (click.slot, click.ordinal)
            && (ctx.lesson.is_enabled(Line::OwnEntry) || held.written == ctx.timestamp(click))
    };
    let is_lost = !ctx.lesson.ids().any(holds);
    let name = layout.pick(slot::server(click.server), slot::code(click.server));
    let name = caption(at(layout.pick(16.0, 12.0)), name, 14.0).fill(color(click.server));
    let time = ctx.timestamp(click).to_string();
    let [time_x, heart_x, chip_x] = if layout.is_spacious() {
        [100.0, 196.0, 238.0]
    } else {
        layout.pick([88.0, 176.0, 202.0], [36.0, 96.0, 120.0])
    };
    let time = caption(at(time_x), time, layout.pick(16.0, MIN_FONT_SIZE));
    let center = at(heart_x);
    let size = layout.pick(42.0, 30.0);
    let time = time.fit_text(heart_x - size / 2.0 - time_x);
    // A write that counts several likes shows their number.
    let label = if click.ordinal > 1 { click.ordinal.to_string() } else { click.user.to_string() };
    let mut items = vec![
        Item::of_text(format!("{key}-server"), name),
        Item::of_text(
            format!("{key}-time"),
            time.fill(if is_lost { Color::MutedText } else { Color::Ink }),
        ),
    ];
    let outcome = if is_lost {
        items.push(heart(key.clone(), center, size, &label, Color::Bad, Dash::Dashed));
        Some(("overwritten", Color::Bad, Sign::Cross))
    } else {
        items.push(if click.ordinal > 1 && click.is_like {
            heart(key.clone(), center, size, &label, color(click.server), Dash::Solid)
        } else {
            click.heart(key.clone(), center, size)
        });
        merger.map(|id| {
            if holds(id) {
                ("kept", Color::Ink, Sign::Check)
            } else if keeps_later_write(ctx) {
                ("older", Color::Warn, Sign::Cross)
            } else {
                ("ignored", Color::Warn, Sign::Cross)
            }
        })
    };
    if let Some((word, color, sign)) = outcome {
        let sign = layout.is_wide().then_some(sign);
        let center = at(chip_x + things::chip_width(word, sign) / 2.0);
        items.push(things::chip(&format!("{key}-{word}"), center, word, color, sign));
    }
    items
}
