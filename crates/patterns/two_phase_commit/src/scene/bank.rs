//! Draws a participant as a bank, with its balance, banknotes, a padlock, a state such as "in
//! doubt", and a label for a promised or pending change. Amounts that do not fit are shortened, as
//! in "$12k". `log.rs` draws the log records.

use super::{SceneContext, log};
use crate::checks::balances::{bank_state, initial_total};
use crate::engine::nodes::COORDINATOR;
use crate::engine::participant::{Bank, Stage};
use crate::engine::record::{Task, account, money, node, signed};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Geometry, Item, Point, Rect, Room, Shape, Sign, things};
use lesson::live;
use sim::{NodeId, Span, Status};

/// Number of banknote icons that together stand for the initial total of all accounts.
const BANKNOTES: i64 = 10;
/// The angle of an open padlock's shackle, and the bearing of its hinge from the padlock's center.
const OPEN: f64 = -50.0;
const SHACKLE_BEARING: f64 = -68.2;

/// Returns the color of a participant.
pub(super) fn color(id: NodeId) -> Color {
    Color::Id(id.0 - 1)
}

/// Formats `amount` in full if it fits into `max_width`, and rounded otherwise.
pub(super) fn fit_amount(amount: i64, max_width: f64) -> String {
    text::first_fitting(&[money(amount), rounded(amount)], MIN_FONT_SIZE, max_width).to_string()
}

/// Formats `amount` in thousands or millions, such as "$12k" or "−$1.5M".
fn rounded(amount: i64) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    let magnitude = match amount.abs() {
        small @ ..999_500 => format!("{}k", (small + 500) / 1_000),
        large => format!("{}.{}M", (large + 50_000) / 1_000_000, (large + 50_000) / 100_000 % 10),
    };
    format!("{sign}${magnitude}")
}

/// Returns alternative labels for the transfers that wait for the bank's lock, longest first.
fn queue(bank: &Bank) -> Option<Vec<String>> {
    let (tx, holder) = bank.queue.keys().next().zip(bank.lock)?;
    let all: Vec<String> = bank.queue.keys().map(ToString::to_string).collect();
    let wordings = match all.len() {
        1 => [format!("{tx} waits for {holder}"), format!("{tx} waits")],
        count => [format!("{} wait for {holder}", all.join(", ")), format!("{count} waiting")],
    };
    Some([&wordings[..], &["queue".to_string()]].concat())
}

/// Returns the labels of the queue, if the participant's [`state`] is about something else.
pub(super) fn further_queue(ctx: &SceneContext<'_>, id: NodeId) -> Option<Vec<String>> {
    let queue = queue(&bank_state(ctx.lesson, ctx.shot.world, id))?;
    (state(ctx, id)?.0 != queue).then_some(queue)
}

/// Returns a participant's state as alternative labels, longest first, with a color and an icon.
/// Returns `None` if there is nothing to point out.
pub(super) fn state(ctx: &SceneContext<'_>, id: NodeId) -> Option<(Vec<String>, Color, Sign)> {
    let plain = |labels: &[&str]| labels.iter().map(ToString::to_string).collect::<Vec<_>>();
    if let Some((word, color, sign)) = things::outage_label(ctx.shot.status(id)) {
        return Some((plain(&[word]), color, sign));
    }
    let bank = bank_state(ctx.lesson, ctx.shot.world, id);
    let queued = queue(&bank).map(|wordings| (wordings, Color::Warn, Sign::Wait));
    // While the coordinator is away, the bank's own doubt explains more than its queue does.
    if queued.is_some()
        && ctx.shot.has_cue(live::LIVE_SCENE_CUE)
        && ctx.shot.world.is_up(COORDINATOR)
    {
        return queued;
    }
    if let Some((tx, _)) = bank.held.iter().find(|(_, prepared_tx)| prepared_tx.is_in_doubt()) {
        let mut wordings = plain(&["in doubt", "doubt"]);
        let tx_history = ctx.shot.world.history().transactions().find(|(of, _)| of == tx);
        if tx_history.is_some_and(|(_, it)| it.task == Task::Audit) && !ctx.has_numbers {
            wordings = plain(&["audit in doubt", "audit"]);
        }
        if let Some(time_in_doubt) = tx_history
            .and_then(|(_, tx_history)| tx_history.doubt.get(&id))
            .filter(|_| ctx.has_asked(id, *tx))
        {
            let span = time_in_doubt.until(ctx.shot.now());
            let is_rounded = ctx.shot.has_cue(live::LIVE_SCENE_CUE) || span >= Span::seconds(1);
            let time = if is_rounded { live::duration(span) } else { span.to_string() };
            wordings.insert(0, format!("in doubt {time}"));
        }
        return Some((wordings, Color::Warn, Sign::Wait));
    }
    if bank.held.values().any(|prepared_tx| prepared_tx.stage == Stage::Precommitted) {
        return Some((plain(&["ready to commit", "ready"]), Color::Request, Sign::Check));
    }
    queued
}

/// Returns a label of at most `max_width` for the net balance change that is prepared but
/// undecided, such as "+$1,000?". In a saga, the label shows the pending credits instead.
fn open_change(ctx: &SceneContext<'_>, bank: &Bank, max_width: f64) -> Option<String> {
    let prepared: i64 = bank.held.values().map(|prepared_tx| prepared_tx.change).sum();
    let pending: i64 = ctx.lesson.pending_credits(bank).values().sum();
    if prepared != 0 {
        let plus = if prepared > 0 { "+" } else { "" };
        let wordings = [format!("{}?", signed(prepared)), format!("{plus}{}?", rounded(prepared))];
        return Some(text::first_fitting(&wordings, MIN_FONT_SIZE, max_width).to_string());
    }
    let wordings = [format!("{} pending", money(pending)), "pending".to_string()];
    (pending != 0).then(|| text::first_fitting(&wordings, MIN_FONT_SIZE, max_width).to_string())
}

pub(super) fn bank(ctx: &SceneContext<'_>, id: NodeId) -> Item {
    let bank = bank_state(ctx.lesson, ctx.shot.world, id);
    let item = if ctx.layout.is_spacious() { large(ctx, id, &bank) } else { small(ctx, id, &bank) };
    item.node(id)
}

/// Draws the building: the roof with the node's name, the hall with two pillars, and the base.
/// `heights` are those of the roof and the base. Returns the item, the area between the pillars,
/// and the area of the base.
fn building(ctx: &SceneContext<'_>, id: NodeId, heights: [f64; 2]) -> (Item, Rect, Rect) {
    let (frame, [roof, base]) = (ctx.layout.node(id), heights);
    let outage = things::outage_label(ctx.shot.status(id));
    let paint = |shape: Shape, fill: Color| match outage {
        Some((_, color, _)) => shape.tinted(color).dash(Dash::Dashed),
        None => shape.fill(fill),
    };
    let (eave, column) = match frame.width {
        300.0.. => (8.0, 14.0),
        140.0.. => (4.0, 7.0),
        _ => (1.0, 0.0),
    };
    let hall = frame.sub_rect(eave, roof, frame.width - 2.0 * eave, frame.height - roof - base);
    let base = frame.sub_rect(0.0, frame.height - base, frame.width, base);
    let shoulder = if frame.width >= 300.0 { roof } else { roof * 0.45 };
    let gable = [
        frame.at(0.0, roof),
        frame.at(0.0, shoulder),
        frame.at(frame.width / 2.0, 0.0),
        frame.at(frame.width, shoulder),
        frame.at(frame.width, roof),
    ];
    let pillar =
        |x| paint(Shape::rect(hall.sub_rect(x, 0.0, column, hall.height), 0.0), Color::WALL);
    let name = Shape::text(frame.at(frame.width / 2.0, roof - 6.0), node(id), 15.0).bold();
    let name_color = if ctx.shot.status(id) == Status::Down { Color::Bad } else { color(id) };
    let item = Item::new(format!("bank-{}", id.0), frame).shapes([
        paint(Shape::polygon(&gable), Color::ROOF),
        name.anchor(Anchor::Middle).fit_text(frame.width - 14.0).fill(name_color),
        paint(Shape::rect(hall, 0.0), Color::Panel),
        pillar(0.0),
        pillar(hall.width - column),
        paint(Shape::rect(base, 4.0), Color::WALL),
    ]);
    (item, hall.sub_rect(column, 0.0, hall.width - 2.0 * column, hall.height), base)
}

fn large(ctx: &SceneContext<'_>, id: NodeId, bank: &Bank) -> Item {
    let roof = if ctx.layout.room == Room::Wide { 46.0 } else { 42.0 };
    let (item, hall, base) = building(ctx, id, [roof, 44.0]);
    let max_width = hall.width - 176.0;
    let title = Shape::text(hall.at(12.0, 24.0), format!("Account {}", account(id)), 14.0);
    let balance =
        Shape::text(hall.at(12.0, 57.0), money(bank.balance), 30.0).bold().fit_text(112.0);
    let change = open_change(ctx, bank, max_width).map(|label| {
        let label = Shape::text(hall.at(128.0, 55.0), label, 16.0).bold().fit_text(max_width);
        Item::of_text("change", label.fill(Color::Warn))
    });
    let chip = state(ctx, id).map(|(wordings, color, sign)| {
        let label = text::first_fitting(&wordings, MIN_FONT_SIZE, 140.0);
        let width = things::chip_width(label, Some(sign));
        let center = base.at(base.width - 8.0 - width / 2.0, base.height / 2.0);
        things::chip("state", center, label, color, Some(sign))
    });
    let taken = chip.as_ref().map_or(0.0, |chip| chip.bounds.width + 4.0);
    let queue = further_queue(ctx, id).map(|wordings| {
        let label = text::first_fitting(&wordings, MIN_FONT_SIZE, hall.width - 140.0);
        let label = Shape::text(hall.at(hall.width - 46.0, 24.0), label, MIN_FONT_SIZE).bold();
        Item::of_text("queue", label.anchor(Anchor::End).fill(Color::Warn))
    });
    item.shapes([title.fill(Color::MutedText), balance.fill(balance_color(bank))])
        .children(change)
        .children(queue)
        .children(lock(ctx, (id, bank), hall.at(hall.width - 24.0, 30.0), 1.7))
        .children(banknotes(ctx, bank, hall.sub_rect(12.0, 74.0, hall.width - 20.0, 22.0)))
        .children(log::tail(
            ctx,
            id,
            base.sub_rect(10.0, 0.0, base.width - 18.0 - taken, base.height),
        ))
        .children(chip)
}

/// Returns the padlock of a locked account. At the event that unlocks it, the padlock is open.
fn lock(
    ctx: &SceneContext<'_>,
    (id, bank): (NodeId, &Bank),
    at: Point,
    scale: f64,
) -> Option<Item> {
    let mut lock = things::padlock("lock", at, scale);
    if bank.lock.is_some() {
        return Some(lock);
    }
    let was_locked = bank_state(ctx.lesson, ctx.shot.before, id).lock.is_some();
    if !was_locked || ctx.shot.status(id) != Status::Up || ctx.shot.has_cue(live::LIVE_SCENE_CUE) {
        return None;
    }
    // The shackle swings around its left leg.
    let hinge = Point::new(-5.0 * scale, -2.0 * scale);
    let swung =
        Point::default().polar_offset(hinge.distance(Point::default()), SHACKLE_BEARING + OPEN);
    let shackle = lock.shapes.first_mut()?;
    if let Geometry::Path { at, degrees, .. } = &mut shackle.geometry {
        *at = at.offset(hinge.x - swung.x, hinge.y - swung.y);
        *degrees = OPEN;
    }
    Some(Item { opacity: 0.6, ..lock })
}

fn balance_color(bank: &Bank) -> Color {
    if bank.balance < 0 { Color::Bad } else { Color::Ink }
}

/// Returns the banknotes of an account. Those that a prepared transfer would take away are amber,
/// and those that it would add are dashed.
fn banknotes(ctx: &SceneContext<'_>, bank: &Bank, row: Rect) -> Vec<Item> {
    let total = initial_total(ctx.lesson).max(1);
    let count = |amount: i64| ((2 * amount * BANKNOTES + total) / (2 * total)).clamp(0, BANKNOTES);
    let prepared: i64 = bank.held.values().map(|prepared_tx| prepared_tx.change).sum();
    let (current, if_committed) = (count(bank.balance), count(bank.balance + prepared));
    let step = (row.width / current.max(if_committed).max(1) as f64).min(36.0);
    let note = |index: i64| {
        let frame = row.sub_rect(step * index as f64, 0.0, step - 3.0, row.height);
        let paper = Shape::rect(frame, 3.0).fill(Color::BANKNOTE).stroke(Color::Ink, 1.2);
        // A promised banknote is another item than the real one, which enters in its place.
        let key = format!("note-{index}{}", if index >= current { "-promised" } else { "" });
        let (paper, face) = if index >= current {
            (paper.fill(Color::Panel).stroke(Color::Warn, 1.4).dash(Dash::Dashed), "")
        } else if index >= if_committed {
            (paper.tinted(Color::Warn).stroke(Color::Warn, 2.2), "$")
        } else {
            (paper, "$")
        };
        let face = Shape::centered_label(frame.center(), face, MIN_FONT_SIZE);
        Item::new(key, frame).shapes([paper, face])
    };
    (0..current.max(if_committed)).map(note).collect()
}

/// Returns alternative labels with both a state and a queue, longest first. The last ones have only
/// the queue, because the promised change shows the doubt too.
fn in_one_line(states: &[String], queues: &[String]) -> Vec<String> {
    let named = &queues[..queues.len() - 1];
    let both = states.iter().flat_map(|it| named.iter().map(move |queue| format!("{it}, {queue}")));
    both.chain(queues.iter().cloned()).collect()
}

/// Draws the compact form of a bank, which has no banknotes and can be as narrow as 66 scene units.
fn small(ctx: &SceneContext<'_>, id: NodeId, bank: &Bank) -> Item {
    let (heights, size) = match ctx.layout.room {
        Room::Wide => ([32.0, 52.0], 26.0),
        Room::Presenting | Room::Narrow => ([24.0, 46.0], 19.0),
    };
    let (item, hall, base) = building(ctx, id, heights);
    let max_width = hall.width - 4.0;
    let line = |share: f64| Point::new(hall.center().x, hall.y + hall.height * share);
    let titles = [format!("Account {}", account(id)), account(id).to_string()];
    let title = text::first_fitting(&titles, MIN_FONT_SIZE, max_width - 40.0);
    let title =
        Shape::text(line(0.27), title, MIN_FONT_SIZE).anchor(Anchor::Middle).fill(Color::MutedText);
    let balance = fit_amount(bank.balance, max_width);
    let balance = Shape::centered_label(line(0.51), balance, size).fit_text(max_width);
    let change = open_change(ctx, bank, max_width).map(|label| {
        Item::of_text(
            "change",
            Shape::centered_label(line(0.84), label, MIN_FONT_SIZE).fill(Color::Warn),
        )
    });
    let state = state(ctx, id).map(|(own, color, _)| {
        let wordings =
            further_queue(ctx, id).map_or(own.clone(), |queue| in_one_line(&own, &queue));
        let label = text::first_fitting(&wordings, MIN_FONT_SIZE, base.width - 6.0);
        let center = base.at(base.width / 2.0, (base.height + 29.0) / 2.0 - 1.0);
        Item::of_text("state", Shape::centered_label(center, label, MIN_FONT_SIZE).fill(color))
    });
    let margin = if base.width < 100.0 { 0.5 } else { 4.0 };
    item.shapes([title, balance.fill(balance_color(bank))])
        .children(change)
        .children(lock(ctx, (id, bank), hall.at(max_width - 7.0, 10.0), 0.85))
        .children(log::tail(ctx, id, base.sub_rect(margin, 3.0, base.width - 2.0 * margin, 26.0)))
        .children(state)
}
