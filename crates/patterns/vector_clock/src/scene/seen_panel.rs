//! Draws the scene's panel that shows what each server has seen. A server's version vector is a row
//! of cells, one per entry. Each cell shows a heart for every like that its entry counts.

use super::cells::{Columns, caption};
use super::clicks::{Click, heart_row};
use super::{INSET, SceneContext, color};
use crate::Merge;
use crate::engine::slot::{self, Slot};
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Color, Item, Rect, Shape, things};
use sim::NodeId;

/// Minimum width of a cell that shows hearts.
const MIN_HEARTS_WIDTH: f64 = 70.0;

pub(super) fn inset(ctx: &SceneContext<'_>) -> Item {
    let (frame, layout) = (ctx.layout.inset(), &ctx.layout);
    let (margin, left, top) = layout.pick((16.0, 92.0, 68.0), (10.0, 72.0, 52.0));
    let area = frame.sub_rect(left, top, frame.width - left - margin, frame.height - top - margin);
    let intact = || ctx.lesson.ids().filter(|id| !ctx.has_lost_disk(*id));
    let clocks: Vec<_> = intact().map(|id| &ctx.post(id).clock).collect();
    let own: Vec<Slot> = intact().map(|id| ctx.world.node(id).slot).collect();
    let columns = Columns::new(&clocks, &own, area, 130.0);
    let prefix =
        if ctx.clicks.iter().all(|click| click.is_like) { "Likes at " } else { "Clicks at " };
    let shows_rule = ctx.lesson.merge == Merge::Add && layout.is_spacious();
    let titles = ["Vector clocks: what each server has seen", "Each server’s vector clock"];
    let max_width = frame.width - if shows_rule { 160.0 } else { 24.0 };
    let mut item = things::titled_panel(
        INSET,
        frame,
        first_fitting(&titles, MIN_FONT_SIZE, max_width),
        Color::ThinLine,
    )
    .children(columns.headers(prefix, area.y - layout.pick(16.0, 11.0)));
    if shows_rule {
        const RULE: &str = "merge: add totals";
        let center = frame.at(frame.width - 12.0 - things::chip_width(RULE, None) / 2.0, 21.0);
        item = item.child(things::chip("rule", center, RULE, Color::Warn, None));
    }
    let rows = f64::from(ctx.lesson.servers);
    let gap = if ctx.lesson.servers == 2 { layout.pick(12.0, 4.0) } else { layout.pick(4.0, 2.0) };
    let height = (area.height + gap) / rows - gap;
    for id in ctx.lesson.ids() {
        let row = area.sub_rect(0.0, f64::from(id.0) * (height + gap), area.width, height);
        let start = row.at(margin - left, height / 2.0);
        let name =
            caption(start, slot::server(id), layout.pick(15.0, MIN_FONT_SIZE)).fill(color(id));
        item = item.child(Item::of_text(format!("row-{}", id.0), name));
        if ctx.has_lost_disk(id) {
            let lost =
                Shape::centered_label(row.center(), "disk lost", MIN_FONT_SIZE).fill(Color::Bad);
            item = item.child(Item::of_text(format!("lost-{}", id.0), lost));
            continue;
        }
        let clicks = ctx.clicks_in(&ctx.post(id).clock, id);
        for (slot, frame) in columns.cells(row.y, height) {
            item = item.children(cell(ctx, id, slot, frame, &clicks));
        }
        item = item.children(columns.overflow_label(&format!("row-{}", id.0), row.y, height));
    }
    item
}

/// Returns the cell for one entry of a server's version vector. The hearts of the clicks in `seen`
/// that belong to this entry are drawn beside the number if they fit.
fn cell(
    ctx: &SceneContext<'_>,
    id: NodeId,
    slot: Slot,
    frame: Rect,
    seen: &[&Click<'_>],
) -> Vec<Item> {
    let (value, color) = (ctx.post(id).clock.counts().get(slot), color(slot.server));
    let size = (0.45 * frame.height).round().clamp(15.0, 30.0);
    let indent = if value < 10 { 0.9 * size + 0.06 * frame.width - 3.0 } else { 1.5 * size };
    let heart_area = frame.sub_rect(indent, 0.0, frame.width - indent - 2.0, frame.height);
    let heart_area = Rect::around(
        heart_area.center(),
        heart_area.width,
        heart_area.height.min(ctx.layout.pick(42.0, 32.0)),
    );
    let clicks: Vec<&Click<'_>> = seen.iter().copied().filter(|it| it.slot == slot).collect();
    let key = |click: &Click<'_>| {
        if click.server == id { click.key() } else { format!("{}-at-{}", click.key(), id.0) }
    };
    let hearts = if frame.width < MIN_HEARTS_WIDTH {
        Vec::new()
    } else {
        heart_row(&clicks, heart_area, &key)
    };
    let number_width = hearts.first().map_or(frame.width, |first| first.bounds.x - frame.x);
    let center = frame.at(
        if hearts.is_empty() { 0.5 * number_width } else { 0.56 * number_width },
        frame.height / 2.0,
    );
    let number =
        Shape::centered_label(center, value.to_string(), size).fit_text(number_width - 4.0);
    let cell = Item::new(format!("seen-{}-{slot}", id.0), frame).into_backdrop().shapes([
        Shape::rect(frame, (frame.height / 5.0).min(10.0)).tinted(color).stroke(color, 1.3),
        number.fill(color),
    ]);
    std::iter::once(cell).chain(hearts).collect()
}
