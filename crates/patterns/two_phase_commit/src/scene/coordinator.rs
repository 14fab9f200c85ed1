//! Draws the coordinator, with the votes or acknowledgments that it has collected, or a status such
//! as "Its memory is lost". Also draws the backup coordinators, and the labels "No CREDIT arrived"
//! and "Both nodes depend on it".

use super::{DEPENDS, GOAL, SceneContext, log};
use crate::Variant;
use crate::checks::balances::bank_state;
use crate::engine::coordinator::{Phase, Transaction};
use crate::engine::message::{Message, Note};
use crate::engine::nodes::{COORDINATOR, Node};
use crate::engine::record::{Decision, Record, account, money, node};
use crate::text::Names;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, TITLE_HEIGHT};
use lesson::draw::{Color, Dash, Item, Point, Rect, Room, Shape, Sign};
use sim::{NodeId, Status};

pub(super) fn coordinator(ctx: &SceneContext<'_>) -> Item {
    let (frame, status) = (ctx.layout.coordinator(), ctx.shot.status(COORDINATOR));
    let coordinator =
        ctx.shot.world.node(COORDINATOR).coordinator().filter(|_| status != Status::Down);
    let transaction = coordinator.and_then(|coordinator| coordinator.transactions.values().next());
    let shown =
        coordinator.and_then(|it| it.transactions.keys().next()).filter(|_| ctx.has_numbers);
    let titles = shown.map_or_else(Vec::new, |tx| {
        let name = Names::Words(ctx.lesson, ctx.shot.world.history()).numbered(*tx);
        vec![format!("Coordinator: {name}"), format!("Coordinator: {tx}")]
    });
    let title = titles.iter().find(|title| text::width(title, 15.0) <= frame.width - 76.0);
    let title = title.map_or("Coordinator", String::as_str);
    let item = things::server("coordinator", frame, title, Color::Ink, status);
    let children = match ctx.layout.room {
        Room::Wide | Room::Presenting => {
            let gap = (frame.height - TITLE_HEIGHT - 52.0) / 3.0;
            let row = frame.sub_rect(12.0, TITLE_HEIGHT + gap, frame.width - 24.0, 26.0);
            let mut children =
                transaction.map_or_else(|| vec![status_text(ctx, row)], |it| answer_row(it, row));
            let log_area = row.sub_rect(0.0, 26.0 + gap, row.width, 26.0);
            children.extend(log::tail_or_empty(ctx, COORDINATOR, log_area));
            children
        }
        Room::Narrow => {
            let row = frame.sub_rect(8.0, TITLE_HEIGHT + 5.0, frame.width - 16.0, 26.0);
            let mut children = transaction
                .map_or_else(Vec::new, |transaction| answer_dots(transaction, row.at(0.0, 13.0)));
            let taken = children.last().map_or(0.0, |dot| dot.bounds.right() - row.x + 6.0);
            let rest = row.sub_rect(taken, 0.0, row.width - taken, row.height);
            children.extend(log::tail_or_empty(ctx, COORDINATOR, rest));
            children
        }
    };
    item.children(children).node(COORDINATOR)
}

/// Returns sentences about the coordinator's decision and the answers that it has collected, each
/// followed by a space.
pub(super) fn summary(ctx: &SceneContext<'_>) -> String {
    let state = ctx.shot.world.node(COORDINATOR);
    let is_down = ctx.shot.status(COORDINATOR) == Status::Down;
    let open =
        state.coordinator().filter(|_| !is_down).and_then(|it| it.transactions.iter().next());
    let latest = ctx.shot.world.history().transactions().last().map(|(tx, _)| tx);
    let shown = open.map(|(tx, _)| *tx).or(latest);
    let mut on_disk = state.wal().durable().filter(|record| Some(record.tx()) == shown);
    let status = match on_disk.find_map(Record::decision) {
        Some(Decision::Commit) => "has COMMIT on disk",
        Some(Decision::Abort) => "has ABORT on disk",
        None if open.is_some() || is_down => "has no decision on disk",
        None => "has no open transfer",
    };
    let mut summary = format!("The coordinator {status}. ");
    if let Some((title, answers)) = open.map(|(_, transaction)| answers(transaction)) {
        let phrase = |(id, answer): (NodeId, Option<bool>)| match answer {
            Some(true) => node(id) + " yes",
            Some(false) => node(id) + " no",
            None => node(id) + " not yet",
        };
        let phrases: Vec<String> = answers.into_iter().map(phrase).collect();
        summary += &format!("{title}: {}. ", phrases.join(", "));
    }
    summary
}

/// With `protocol=none`, if money is missing: returns the first node that has not received its
/// credit from the latest transaction.
fn uncredited(ctx: &SceneContext<'_>) -> Option<NodeId> {
    if ctx.lesson.variant != Variant::None || ctx.missing_money() <= 0 {
        return None;
    }
    let (tx, tx_history) = ctx.shot.world.history().transactions().last()?;
    let is_done = |id: NodeId| bank_state(ctx.lesson, ctx.shot.world, id).done.contains_key(&tx);
    tx_history.changes.iter().find(|(id, change)| **change > 0 && !is_done(**id)).map(|(id, _)| *id)
}

/// Returns the label "No CREDIT arrived" on the track to the node that was never credited. It is
/// shown only while the coordinator is down, and only if the banks are drawn at full size.
pub(super) fn missing_credit(ctx: &SceneContext<'_>) -> Option<Item> {
    let is_down = ctx.shot.status(COORDINATOR) == Status::Down;
    let to = uncredited(ctx).filter(|_| is_down && ctx.layout.is_spacious())?;
    let at = ctx.layout.track(COORDINATOR, to).at(0.2);
    let shift = if ctx.layout.room == Room::Wide { 0.5 } else { -0.5 };
    let at = Point::new(at.x + (at.x - ctx.layout.room.area().center().x) * shift, at.y);
    Some(things::chip("no-credit", at, "No CREDIT arrived", Color::Bad, Some(Sign::Cross)))
}

/// Returns a label across the tracks that shows the nodes' dependence on the coordinator.
pub(super) fn dependence(ctx: &SceneContext<'_>) -> Item {
    let frame = ctx.layout.coordinator();
    let below = if ctx.layout.room == Room::Presenting { 20.0 } else { 34.0 };
    let center = frame.at(frame.width / 2.0, frame.height + below);
    let is_pair = ctx.lesson.participants == 2;
    let label = if is_pair { "Both nodes depend on it" } else { "All nodes depend on it" };
    things::chip("dependence", center, label, Color::Warn, Some(Sign::Alert))
}

/// Returns the status text that is shown instead of the participants' answers while the coordinator
/// is down or has no open transaction.
fn status_text(ctx: &SceneContext<'_>, row: Rect) -> Item {
    let (lesson, world) = (ctx.lesson, ctx.shot.world);
    let in_doubt = |id| {
        bank_state(lesson, world, id).held.values().any(|prepared_tx| prepared_tx.is_in_doubt())
    };
    let decides_alone = matches!(lesson.variant, Variant::Basic | Variant::PresumedAbort)
        && !lesson.is_replicated();
    let latest = ctx.shot.notes().iter().rev().find_map(|(.., note)| match note {
        Note::Audited { sum, .. } => Some(Some(*sum)),
        Note::Begun { .. } => Some(None),
        _ => None,
    });
    let (label, color) = match (ctx.shot.status(COORDINATOR), uncredited(ctx), latest.flatten()) {
        (Status::Down, Some(id), _) => {
            (format!("Crashed before {} was credited", account(id)), Color::Bad)
        }
        (Status::Down, ..) if decides_alone && lesson.banks().any(in_doubt) => {
            let is_waiting = |id: &NodeId| in_doubt(*id) && ctx.shot.status(*id) != Status::Down;
            let label = match lesson.banks().filter(is_waiting).collect::<Vec<_>>()[..] {
                [one] => format!("{} waits for its decision", node(one)),
                _ => "The nodes wait for its decision".to_string(),
            };
            (label, Color::Bad)
        }
        (Status::Down, ..) => ("Its memory is lost".to_string(), Color::Bad),
        (_, _, Some(sum)) => (format!("The audit found {}", money(sum)), Color::Ink),
        _ if has_presumed_abort(ctx) => ("No decision on disk: ABORT".to_string(), Color::Warn),
        _ if ctx.shot.has_cue(GOAL) && lesson.participants > 2 => {
            ("Goal: all accounts or none".to_string(), Color::Ink)
        }
        _ if ctx.shot.has_cue(GOAL) => ("Goal: both accounts or neither".to_string(), Color::Ink),
        _ if ctx.shot.has_cue(DEPENDS) => ("Only this machine decides".to_string(), Color::Warn),
        _ => ("No open transfer".to_string(), Color::MutedText),
    };
    Item::of_text(label.clone(), Shape::centered_label(row.center(), label, 14.5).fill(color))
}

/// Whether the coordinator's last delivered message is a presumed abort: an ABORT for a transaction
/// that has no decision in the coordinator's log.
fn has_presumed_abort(ctx: &SceneContext<'_>) -> bool {
    let mut delivered = ctx.shot.deliveries().map(|(_, sent)| sent);
    let latest = delivered.rfind(|sent| sent.from == COORDINATOR).map(|sent| sent.message);
    let log = ctx.shot.world.node(COORDINATOR).wal();
    matches!(latest, Some(Message::Abort { tx }) if log.decided(*tx).is_none())
}

/// Returns a title, such as "Votes", and each participant's answer to the coordinator. `Some(true)`
/// is a yes or an acknowledgment, `Some(false)` is a no, and `None` has not arrived.
fn answers(transaction: &Transaction) -> (&'static str, Vec<(NodeId, Option<bool>)>) {
    let has_votes = !transaction.yes.is_empty() || !transaction.no.is_empty();
    let (title, counts_yes) = match transaction.phase {
        Phase::Telling(_) if !transaction.answered.is_empty() || !has_votes => ("ACKs", false),
        Phase::Debiting | Phase::Crediting | Phase::Planning | Phase::Stepping => ("Steps", true),
        Phase::Releasing => ("Steps", true),
        Phase::Undoing(_) => ("Undone", false),
        Phase::Readying => ("Ready", false),
        _ => ("Votes", true),
    };
    let answer = |id: &NodeId| {
        let has_answered = if counts_yes {
            transaction.yes.contains_key(id)
        } else {
            transaction.answered.contains(id)
        };
        (*id, if transaction.no.contains(id) { Some(false) } else { has_answered.then_some(true) })
    };
    (title, transaction.changes.keys().map(answer).collect())
}

fn answer_style(answer: Option<bool>) -> (Color, Option<Sign>) {
    match answer {
        Some(true) => (Color::Answer, Some(Sign::Check)),
        Some(false) => (Color::Bad, Some(Sign::Cross)),
        None => (Color::MutedText, None),
    }
}

fn answer_row(transaction: &Transaction, row: Rect) -> Vec<Item> {
    let (title, answers) = answers(transaction);
    let label = Shape::text(row.at(0.0, 18.0), title, 14.0).fill(Color::MutedText);
    let mut items = vec![Item::of_text(title, label)];
    if answers.len() > 2 {
        items.extend(answer_dots(transaction, row.at(62.0, 13.0)));
        return items;
    }
    for (index, (id, answer)) in (0..).zip(answers) {
        let (color, icon) = answer_style(answer);
        let center = row.at(106.0 + 96.0 * f64::from(index), 13.0);
        let key = format!("{title}-{}-{answer:?}", id.0);
        let name = match (title, transaction.changes.get(&id)) {
            ("Steps", Some(..=-1)) => format!("Debit {}", account(id)),
            ("Steps", Some(1..)) => format!("Credit {}", account(id)),
            _ => node(id),
        };
        let mut slot = things::chip(&key, center, &name, color, icon.or(Some(Sign::Wait)));
        if answer.is_none() {
            slot.shapes[0].dash = Dash::Dashed;
        }
        items.push(slot);
    }
    items
}

/// Returns one circle per participant, in a row that starts at `left`. A circle shows the node's
/// number until it has answered, and then its answer.
fn answer_dots(transaction: &Transaction, left: Point) -> Vec<Item> {
    let (title, answers) = answers(transaction);
    let dot = |(index, (id, answer)): (u32, (NodeId, Option<bool>))| {
        let center = left.offset(11.0 + 25.0 * f64::from(index), 0.0);
        let (color, icon) = answer_style(answer);
        let ring = Shape::circle(center, 11.0).tinted(color).stroke(color, 1.2);
        let shapes = match icon {
            Some(icon) => [ring, icon.shape(center, color, 0.8)],
            None => [
                ring.dash(Dash::Dashed),
                Shape::centered_label(center, id.0.to_string(), MIN_FONT_SIZE),
            ],
        };
        let key = format!("{title}-{}-{answer:?}", id.0);
        Item::new(key, Rect::around(center, 22.0, 22.0)).shapes(shapes)
    };
    (0..).zip(answers).map(dot).collect()
}

/// Draws a backup coordinator.
pub(super) fn backup(ctx: &SceneContext<'_>, id: NodeId) -> Item {
    let (frame, status) = (ctx.layout.node(id), ctx.shot.status(id));
    let names = [node(id), format!("N{}", id.0)];
    let name = text::first_fitting(&names, MIN_FONT_SIZE, frame.width - 40.0);
    let log = ctx.shot.world.node(id).wal();
    let latest = log.durable().last().map(|record| record.tx());
    let is_leading = match ctx.shot.world.node(id) {
        Node::Backup(backup) => backup.leads.values().any(|proposer| proposer.ballot > 0),
        Node::Coordinator(_) | Node::Bank(_) => false,
    };
    let (state, color) = match (things::outage_label(status), latest.and_then(|tx| log.decided(tx)))
    {
        (Some((word, color, _)), _) => (word, color),
        _ if is_leading => ("leads", Color::Request),
        (_, Some(Decision::Commit)) => ("commit", Color::Request),
        (_, Some(Decision::Abort)) => ("abort", Color::Warn),
        (_, None) => ("standby", Color::MutedText),
    };
    let line = |down: f64| frame.at(frame.width / 2.0, TITLE_HEIGHT + down);
    let roles = ["Backup coordinator", "Backup"];
    let role = text::first_fitting(&roles, MIN_FONT_SIZE, frame.width - 8.0);
    let log_area = frame.sub_rect(4.0, frame.height - 34.0, frame.width - 8.0, 26.0);
    things::server(&format!("backup-{}", id.0), frame, name, Color::Ink, status)
        .shape(Shape::centered_label(line(18.0), role, MIN_FONT_SIZE))
        .child(Item::of_text(
            "state",
            Shape::centered_label(line(42.0), state, MIN_FONT_SIZE).fill(color),
        ))
        .children(log::tail_or_empty(ctx, id, log_area))
        .node(id)
}
