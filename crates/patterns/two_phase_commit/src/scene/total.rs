//! Draws the panel "All money in the bank": a bar that shows where the money is, and a line such as
//! "$1,000 is gone". The panel turns red only if the total differs from the initial total.
//! During an audit, the audit's state replaces that line.

use super::SceneContext;
use super::audit::Audit;
use super::bank::{color, fit_amount};
use crate::checks::balances::{bank_state, initial_total};
use crate::engine::record::{Decision, Tx, account, money};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Dash, Item, Rect, Room, Shape, Sign, things};

/// The width available for `total_text` in presentation mode. The wide layout has more space, and
/// the narrow layout shows only the sum.
const TOTAL_TEXT_WIDTH: f64 = 228.0;

/// One segment of the stacked bar that shows where the money is.
struct Segment {
    label: String,
    amount: i64,
    color: Color,
    dash: Dash,
}

/// Returns the current total as text, and how it compares with the initial total, such as "$5,000,
/// as before" or "$4,000: $1,000 is gone".
pub(super) fn total_text(ctx: &SceneContext<'_>) -> String {
    let sum = money(initial_total(ctx.lesson) - ctx.missing_money());
    let in_transit = outside_accounts(ctx);
    match ctx.missing_money() {
        // A credit has come before its debit, so the balances show that money twice.
        0 if in_transit < 0 => {
            let due = money(-in_transit);
            let wordings =
                [format!("{sum} once {due} is debited"), format!("{sum}, {due} to debit")];
            text::first_fitting(&wordings, 14.0, TOTAL_TEXT_WIDTH).to_string()
        }
        0 if in_transit > 0 => {
            let in_transit = money(in_transit);
            let wordings = [
                format!("{sum} with {in_transit} in transit"),
                format!("{sum}, {in_transit} moving"),
            ];
            text::first_fitting(&wordings, 14.0, TOTAL_TEXT_WIDTH).to_string()
        }
        0 if ctx.shot.world.history().transactions().next().is_none() => format!("{sum} in total"),
        0 => format!("{sum}, as before"),
        missing @ 1.. => format!("{sum}: {} is gone", money(missing)),
        extra => format!("{sum}: {} too much", money(-extra)),
    }
}

/// Returns the money that is in no account.
fn outside_accounts(ctx: &SceneContext<'_>) -> i64 {
    let balances = ctx.lesson.banks().map(|id| bank_state(ctx.lesson, ctx.shot.world, id).balance);
    initial_total(ctx.lesson) - balances.sum::<i64>()
}

pub(super) fn inset(ctx: &SceneContext<'_>) -> Item {
    let (audit, initial) = (Audit::of(ctx), initial_total(ctx.lesson));
    // The narrow panel has no bar, which would explain why the accounts add up to less.
    let is_in_transit =
        ctx.layout.room == Room::Narrow && ctx.missing_money() == 0 && outside_accounts(ctx) > 0;
    // Nor could it explain why they add up to more, while a credit has come before its debit.
    let is_debit_due =
        ctx.layout.room == Room::Narrow && ctx.missing_money() == 0 && outside_accounts(ctx) < 0;
    let (border, ink, sign) = match (audit, ctx.missing_money()) {
        (None, _) if is_in_transit || is_debit_due => (Color::ThinLine, Color::Ink, Sign::Wait),
        (Some(Audit::Runs | Audit::Waits), _) => (Color::ThinLine, Color::Ink, Sign::Wait),
        (Some(Audit::Sees(sum)), _) if sum != initial => (Color::Warn, Color::Warn, Sign::Alert),
        (Some(_), _) | (None, 0) => (Color::ThinLine, Color::Answer, Sign::Check),
        (None, _) => (Color::Bad, Color::Bad, Sign::Cross),
    };
    let (title, label) = match (ctx.layout.room, audit) {
        (_, None) if is_in_transit => ("In transit", fit_amount(outside_accounts(ctx), 76.0)),
        (_, None) if is_debit_due => ("Still to debit", fit_amount(-outside_accounts(ctx), 76.0)),
        (Room::Narrow, None) => ("All money", fit_amount(initial - ctx.missing_money(), 76.0)),
        (Room::Narrow, Some(Audit::Runs)) => ("The audit", "runs".to_string()),
        (Room::Narrow, Some(Audit::Waits)) => ("The audit", "waits".to_string()),
        (Room::Narrow, Some(Audit::Sees(sum))) => ("The audit sees", fit_amount(sum, 76.0)),
        (_, None) => ("All money in the bank", total_text(ctx)),
        (_, Some(audit)) => ("Audit of all money", audit.text()),
    };
    let frame = ctx.layout.inset();
    let size = if ctx.layout.room == Room::Narrow { 16.0 } else { 17.0 };
    let baseline = frame.height - size * 0.6 - if size > 16.0 { 7.0 } else { 0.0 };
    let label =
        Shape::text(frame.at(36.0, baseline), label, size).bold().fit_text(frame.width - 42.0);
    let item = things::titled_panel("total", frame, title, border)
        .shapes([sign.shape(frame.at(20.0, baseline - 6.0), ink, 1.0), label.fill(ink)]);
    if ctx.layout.room == Room::Narrow {
        return item;
    }
    item.children(bar(ctx, frame.sub_rect(12.0, 36.0, frame.width - 24.0, 24.0)))
}

/// Returns the bar's segments: one per account, then the money in transit, then the lost money.
///
/// Once any node has committed a transfer, its prepared changes count as applied. An account that
/// has yet to apply its change is dashed.
fn segments(ctx: &SceneContext<'_>) -> Vec<Segment> {
    let (lesson, world) = (ctx.lesson, ctx.shot.world);
    let banks: Vec<_> = lesson.banks().map(|id| (id, bank_state(lesson, world, id))).collect();
    let is_committed =
        |tx: &Tx| banks.iter().any(|(_, bank)| bank.done.get(tx) == Some(&Decision::Commit));
    let mut all = Vec::new();
    for (id, bank) in &banks {
        let held = bank.held.iter().filter(|(tx, _)| is_committed(tx));
        let due: i64 = held.map(|(_, prepared_tx)| prepared_tx.change).sum();
        let dash = if due == 0 { Dash::Solid } else { Dash::Dashed };
        let label = account(*id).to_string();
        all.push(Segment { label, amount: bank.balance + due, color: color(*id), dash });
    }
    let in_accounts: i64 = all.iter().map(|segment| segment.amount).sum();
    let in_transit = initial_total(lesson) - ctx.missing_money() - in_accounts;
    for (label, amount, color) in
        [("moving", in_transit, Color::Warn), ("?", ctx.missing_money(), Color::Bad)]
    {
        all.push(Segment { label: label.to_string(), amount, color, dash: Dash::Dashed });
    }
    all.retain(|segment| segment.amount > 0);
    all
}

fn bar(ctx: &SceneContext<'_>, frame: Rect) -> Vec<Item> {
    let segments = segments(ctx);
    let whole: i64 = segments.iter().map(|segment| segment.amount).sum();
    let mut left = 0.0;
    let draw = |Segment { label, amount, color, dash }| {
        let part =
            frame.sub_rect(left, 0.0, frame.width * amount as f64 / whole as f64, frame.height);
        left += part.width;
        let wordings = [label.as_str(), if label.len() > 1 { "$" } else { "" }, ""];
        let shown = text::first_fitting(&wordings, MIN_FONT_SIZE, part.width - 2.0);
        let shapes = [
            Shape::rect(part, 4.0).tinted(color).dash(dash),
            Shape::centered_label(part.center(), shown, MIN_FONT_SIZE).fill(color),
        ];
        Item::new(label, part).shapes(shapes)
    };
    segments.into_iter().map(draw).collect()
}
