//! Draws the customer, whose mood and speech bubble follow the latest transfer. For example, a
//! blocked transfer makes the customer ask "Why is my account locked?"

use super::{DEPENDS, SceneContext};
use crate::Variant;
use crate::checks::balances::bank_state;
use crate::engine::message::{Note, Why};
use crate::engine::nodes::{COORDINATOR, Node};
use crate::engine::record::{Changes, Decision, Task, Tx, account, money};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Item, Point, Rect, Room, Track};
use lesson::live;

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let (feet, slot) = match ctx.layout.room {
        Room::Wide => (Point::new(60.0, 104.0), Rect::new(104.0, 38.0, 190.0, 56.0)),
        Room::Presenting => (Point::new(42.0, 92.0), Rect::new(86.0, 30.0, 166.0, 56.0)),
        Room::Narrow => (Point::new(36.0, 62.0), Rect::new(80.0, 2.0, 150.0, 52.0)),
    };
    let speech = speech(ctx);
    let mood = speech.as_ref().map_or(Mood::Plain, |(_, mood, _)| *mood);
    let look = (Color::Id(3), Outfit::Casual);
    let mut items = vec![things::person("customer", feet, "Customer", look, mood)];
    if let Some((text, _, color)) = speech {
        items.push(things::bubble("speech", slot, &text, color, Tail::Left));
        if ctx.layout.room != Room::Narrow {
            let start = slot.at(slot.width + 8.0, slot.height / 2.0);
            let end = Point::new(ctx.layout.coordinator().x - 2.0, start.y);
            let line = Track::from(start).line_to(end);
            items.push(line.dotted_item("order"));
        }
    }
    items
}

fn speech(ctx: &SceneContext<'_>) -> Option<(String, Mood, Color)> {
    let (lesson, world) = (ctx.lesson, ctx.shot.world);
    if ctx.shot.has_cue(DEPENDS) {
        let text = format!("I am about to\nsend {}.", money(lesson.amount));
        return Some((text, Mood::Plain, Color::Ink));
    }
    let transfers =
        world.history().transactions().filter(|(_, tx_history)| tx_history.task == Task::Transfer);
    let (tx, tx_history) = transfers.last()?;
    let banks: Vec<_> =
        tx_history.changes.keys().map(|id| bank_state(lesson, world, *id)).collect();
    let done = |decision| banks.iter().filter(|it| it.done.get(&tx) == Some(&decision)).count();
    let is_open = banks.iter().any(|bank| bank.held.contains_key(&tx));
    let is_blocked =
        tx_history.changes.keys().zip(&banks).any(|(id, bank)| {
            bank.lock.is_some_and(|it| ctx.has_asked(*id, it) || !world.is_up(*id))
        });
    let mut changes = tx_history.changes.values().zip(&banks);
    let is_payer_locked = changes.any(|(change, bank)| *change < 0 && bank.lock.is_some());
    // In free play, the feed calls a saga done only once its coordinator has logged that.
    let may_be_undone = ctx.shot.has_cue(live::LIVE_SCENE_CUE)
        && lesson.variant == Variant::Saga
        && !tx_history.is_committed();
    let is_canceled = if lesson.variant == Variant::Saga {
        // The customer hears of a rejected step only through the coordinator.
        done(Decision::Abort) > 0 && tx_history.verdict.is_some()
    } else {
        done(Decision::Abort) > 0 || (lesson.has_voting_phase() && tx_history.is_aborted())
    };
    let is_untouched = done(Decision::Commit) == 0;
    let is_over = is_untouched && is_canceled && (!is_open || is_abort_announced(ctx, tx));
    Some(match ctx.missing_money() {
        missing @ 1.. => (format!("Where is my\n{}?", money(missing)), Mood::Sad, Color::Bad),
        ..=-1 => ("These balances\nare wrong.".to_string(), Mood::Sad, Color::Bad),
        _ if is_over && is_blocked && is_payer_locked => {
            ("Canceled, but my\nmoney is locked.".to_string(), Mood::Sad, Color::Warn)
        }
        _ if is_over => ("Canceled. I still\nhave my money.".to_string(), Mood::Plain, Color::Ink),
        _ if is_blocked && !is_payer_locked => {
            ("Why is this\ntaking so long?".to_string(), Mood::Sad, Color::Warn)
        }
        _ if is_blocked => ("Why is my\naccount locked?".to_string(), Mood::Sad, Color::Warn),
        _ if done(Decision::Commit) == banks.len() && !may_be_undone => {
            ("The money\nhas arrived.".to_string(), Mood::Glad, Color::Answer)
        }
        _ if is_untouched && !is_open && is_abandoned(ctx, tx) => {
            ("I get no answer.".to_string(), Mood::Sad, Color::Warn)
        }
        _ => (transfer_request(&tx_history.changes), Mood::Plain, Color::Ink),
    })
}

/// Whether the coordinator has decided to abort `tx`, or a node has been told to.
fn is_abort_announced(ctx: &SceneContext<'_>, tx: Tx) -> bool {
    ctx.shot.notes().iter().any(|(.., note)| match *note {
        Note::Verdict { decision, .. } | Note::Applied { decision, why: Why::Told(_), .. } => {
            decision == Decision::Abort && note.tx() == Some(tx)
        }
        _ => false,
    })
}

/// Whether the coordinator has stopped, or no longer knows `tx`.
fn is_abandoned(ctx: &SceneContext<'_>, tx: Tx) -> bool {
    let world = ctx.shot.world;
    let is_known = match world.node(COORDINATOR) {
        Node::Coordinator(it) => it.transactions.contains_key(&tx),
        _ => false,
    };
    !is_known || !world.is_up(COORDINATOR)
}

fn transfer_request(changes: &Changes) -> String {
    let side = |sign: i64| {
        let mut accounts = changes.iter().filter(|(_, change)| change.signum() == sign);
        match (accounts.next(), accounts.next()) {
            (Some((id, _)), None) => account(*id).to_string(),
            _ => "others".to_string(),
        }
    };
    let amount: i64 = changes.values().filter(|change| **change > 0).sum();
    format!("Send {}\nfrom {} to {}", money(amount), side(-1), side(1))
}
