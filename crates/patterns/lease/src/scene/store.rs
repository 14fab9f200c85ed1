//! Draws the store with its price. A gate in front of it stands for the fencing token check, and
//! its sign shows the "highest token seen". Also draws the "No fencing" warning, and the label for
//! an accepted or rejected write.

use super::labels::{Remark, amount, bold, fitting};
use super::{SceneContext, prices};
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::text::{comparison, role};
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign, things};

/// The store's decision about a write, if the current event is that write's arrival.
#[derive(Copy, Clone)]
enum Decision {
    Accepted { token: u32 },
    Rejected { token: u32, highest: u32 },
}

/// Returns the gate or the warning in its place, and the label for a write that has just arrived.
pub(super) fn fencing(ctx: &SceneContext<'_>) -> Vec<Item> {
    let (id, mut items) = (ctx.lease.store(), Vec::new());
    let decision = ctx.current_notes().find_map(|(.., note)| match *note {
        Note::Accepted { token, .. } => Some(Decision::Accepted { token }),
        Note::Rejected { token, highest, .. } => Some(Decision::Rejected { token, highest }),
        _ => None,
    });
    if ctx.lease.fencing {
        items.extend(gate(ctx, decision).map(|item| item.with_click_node(id)));
    } else {
        let remark = Remark::new(&["No fencing"], Color::Warn, Sign::Alert);
        items.extend(remark.chip("no-gate", ctx.layout.gate.center(), ctx.layout.gate.width));
    }
    let remark = decision.map(|decision| match decision {
        Decision::Rejected { token, highest } => {
            let label = format!("{}: rejected", comparison(token, highest));
            Remark::new(&[&label], Color::Bad, Sign::Cross)
        }
        Decision::Accepted { token } => {
            let label = if token > 0 { format!("Token {token}") } else { "No token".to_string() };
            let (color, sign) = match ctx.late_write {
                Some(_) => (Color::Bad, Sign::Alert),
                None => (Color::Answer, Sign::Check),
            };
            Remark::new(&[&format!("{label} accepted")], color, sign)
        }
    });
    let placed = remark.zip(ctx.layout.decision);
    items.extend(placed.and_then(|(remark, center)| remark.chip("decision", center, 162.0)));
    items
}

pub(super) fn cylinder(ctx: &SceneContext<'_>) -> Item {
    let (frame, outage) =
        (ctx.layout.store, things::outage_label(ctx.shot.status(ctx.lease.store())));
    let (half, side) = (frame.width as i32 / 2, frame.height as i32 - 14);
    let body = format!("M-{half} 7v{side}a{half} 7 0 0 0 {} 0v-{side}z", 2 * half);
    let lid = format!("M-{half} 7a{half} 7 0 0 0 {0} 0a{half} 7 0 0 0-{0} 0z", 2 * half);
    let top = frame.at(frame.width / 2.0, 0.0);
    let (body, lid) = (Shape::path(top, body), Shape::path(top, lid));
    let outline = match outage {
        Some((_, color, _)) => [body, lid].map(|it| it.tinted(color).dash(Dash::Dashed)),
        None => [body.fill(Color::Panel), lid.fill(Color::METAL)],
    };
    let (upper, lower) = (frame.height / 2.0 + 3.5, top.offset(0.0, frame.height / 2.0 + 18.0));
    let second_line = match outage {
        Some((word, color, _)) => {
            Some(Item::of_text(word, bold(lower, word, color, Anchor::Middle)))
        }
        None => prices::line(ctx, lower, frame.width - 6.0),
    };
    let (y, size) = match second_line {
        Some(_) => (upper, 14.0),
        None => (frame.height / 2.0 + 14.0, frame.height * 0.4),
    };
    let max_width = frame.width / 2.0;
    let is_inverted = ctx.shot.world.history().ledger().last_inversion().is_some();
    let ink = if ctx.late_write.is_some() || is_inverted { Color::Bad } else { Color::Ink };
    let price = Shape::text(top.offset(-4.0, y), amount(ctx.store().price, max_width), size);
    Item::new("store", frame)
        .shapes(outline)
        .shape(bold(top.offset(-10.0, y - 1.0), role::STORE, Color::Ink, Anchor::End))
        .shape(price.bold().fit_text(max_width).fill(ink))
        .children(second_line)
}

/// Returns the gate's barrier and the sign on it, which shows the highest token seen.
fn gate(ctx: &SceneContext<'_>, decision: Option<Decision>) -> [Item; 2] {
    let frame = ctx.layout.gate;
    let color = match decision {
        Some(Decision::Rejected { .. }) => Color::Bad,
        Some(Decision::Accepted { .. }) if ctx.late_write.is_some() => Color::Warn,
        Some(Decision::Accepted { .. }) => Color::Answer,
        None => Color::Ink,
    };
    let is_small = frame.width < 150.0;
    let center = frame.center();
    let bar = Rect::around(center, frame.width - 8.0, 12.0);
    let height = if is_small { 32.0 } else { ctx.layout.store.bottom() - frame.y };
    let post =
        |x: f64| Shape::rect(frame.sub_rect(x, -4.0, 9.0, height + 4.0), 3.0).fill(Color::WOOD);
    let stripes = (0..(bar.width as i32 - 8) / 20).map(|at| format!("M{} -5h10v10h-10z", at * 20));
    let stripes = Shape::path(bar.at(12.0, 6.0), stripes.collect::<String>());
    let dash = if ctx.lease.is_enabled(Line::RejectLower) { Dash::Solid } else { Dash::Dashed };
    let barrier = Item::new("barrier", frame).into_backdrop().shapes([
        post(0.0),
        post(frame.width - 9.0),
        Shape::rect(bar, 4.0).dash(dash),
        stripes.flat_fill(if color == Color::Ink { Color::MutedText } else { color }),
    ]);

    let width = if is_small { frame.width * 0.78 } else { (frame.width - 18.0).min(196.0) };
    let plate = Rect::around(center, width, frame.height);
    let highest = ctx.store().highest;
    let number = if highest > 0 { highest.to_string() } else { "none".to_string() };
    let size = if highest > 0 && !is_small { 18.0 } else { 13.5 };
    let number = Shape::text(plate.at(plate.width - 6.0, 14.0 + 0.36 * size), number, size);
    let number = number.bold().anchor(Anchor::End).fill(color);
    let max_width = plate.width - 12.0 - number.as_text().map_or(0.0, |it| it.bounds().width);
    let caption =
        fitting(&["highest token seen:", "highest seen:", "highest:", "seen:"], max_width);
    let texts = match decision {
        Some(Decision::Rejected { token, highest }) if ctx.layout.decision.is_none() => {
            vec![Shape::centered_label(center, comparison(token, highest), 15.0).fill(color)]
        }
        _ => vec![Shape::text(plate.at(6.0, 19.0), caption, 13.5).fill(color), number],
    };
    let sign = Item::new("gate", plate).shape(Shape::rect(plate, 6.0).tinted(color).dash(dash));
    [barrier, sign.shapes(texts)]
}
