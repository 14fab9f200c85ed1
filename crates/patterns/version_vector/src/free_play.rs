//! Free play: the buttons and clicks with which the learner receives and ships items and cuts off
//! warehouses, and the work of Traffic and Chaos. `free_play/observer.rs` follows each action to
//! its outcome. The longer sentences are in `text/free_play.rs`.

mod observer;

use super::VersionVectors;
use super::guarantees::all_warehouses;
use super::message::{Note, ShownStock};
use super::text::free_play as say;
use super::version::{dotted, letter, warehouse};
use crate::lesson::{Arg, Moment, Shot};
use crate::live::{Act, Button, Click, Dice, Journal, Play, Setup, Style, fault_and_repair};
use crate::sim::{Intervention, NodeId, Span, Time, World};
use observer::Observer;

/// Traffic restocks a warehouse whose record shows fewer items than this.
const LOW_STOCK: i64 = 50;

/// The state of free play.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    observer: Observer,
}

impl Play<VersionVectors> for FreePlay {
    const SETUP: Setup = Setup {
        query: "workload=empty&delay=250ms",
        opens_at: Time(0),
        slowdown_tenths: 40,
        greeting: "The warehouses are open.",
        traffic: Some((5, "Warehouses keep shipping 10 items, and restock when they run low.")),
        tasks: &[say::CAUSE_CONFLICT, say::OVERSELL, say::LOSE_WRITE],
        scores: &[say::TRUE_STOCK, say::SHOWN, say::CONFLICTS, say::LOST],
        requests: "Time to reach every warehouse",
    };

    fn buttons(lesson: &VersionVectors, shot: &Shot<'_, VersionVectors>) -> Vec<Button> {
        let asked =
            latest_at(lesson, shot, |it| matches!(it, Note::Booked(_) | Note::TooFew { .. }));
        let next = in_turn(lesson, asked.map_or(0, |id| id.0 + 1)).find(|id| shot.world.is_up(*id));
        let request = |verb, label, items| {
            let button = Button::new(verb, label, Style::Request);
            match next {
                Some(id) => button.does(movement(id, verb, items), warehouse(id)),
                None => button.unavailable("none is running"),
            }
        };
        let writer = latest_at(lesson, shot, |note| matches!(note, Note::Booked(_)));
        let is_connected = |id: &NodeId| lesson.others(*id).any(|other| !shot.is_cut(*id, other));
        let split = Button::new("split", "Cut off a warehouse", Style::Split);
        let split = match in_turn(lesson, writer.map_or(0, |id| id.0)).find(is_connected) {
            Some(id) => split.does(Act::split([id]), warehouse(id)),
            None => split.unavailable("all are cut off"),
        };
        vec![
            request("receive", "Receive 10 items", 10),
            request("ship", "Ship 40 items", 40),
            split,
        ]
    }

    fn click(lesson: &VersionVectors, shot: &Shot<'_, VersionVectors>, key: &str) -> Option<Click> {
        let parts: Vec<&str> = key.split('-').collect();
        let (tooltip, action) = match parts[..] {
            ["truck", at, _] => {
                (format!("Ship 40 items from {at}"), movement(shot.trace.node(at)?, "ship", 40))
            }
            ["person" | "says", at] => {
                (format!("Receive 10 items at {at}"), movement(shot.trace.node(at)?, "receive", 10))
            }
            ["partition"] => ("Heal the network".to_string(), Act::Heal),
            ["track", a, b] => {
                use_wire(lesson, shot, NodeId(a.parse().ok()?), NodeId(b.parse().ok()?))
            }
            ["inset"] => {
                let id = with_siblings(lesson, shot)?;
                (format!("Merge the siblings at {}", letter(id)), Act::command(id, "merge", []))
            }
            ["/inset/version", event] => {
                pick(with_siblings(lesson, shot)?, shot, event.strip_suffix('/')?.parse().ok()?)?
            }
            _ => return None,
        };
        Some(Click::Act(tooltip, action))
    }

    fn title(
        lesson: &VersionVectors,
        _: &World<VersionVectors>,
        intervention: &Intervention<VersionVectors>,
    ) -> Option<String> {
        let Intervention::Command(id, command) = intervention else { return None };
        Some(say::title(lesson.writer(*id), command))
    }

    fn traffic(
        &mut self,
        lesson: &VersionVectors,
        world: &World<VersionVectors>,
        dice: &mut Dice,
    ) -> Vec<Act> {
        let up: Vec<_> = all_warehouses(lesson, world).filter(|(id, _)| world.is_up(*id)).collect();
        let Some((id, chosen)) = dice.pick(&up) else { return Vec::new() };
        let is_low = stocks(lesson.shown_stock(chosen, *id)).iter().any(|it| *it < LOW_STOCK);
        vec![movement(*id, if is_low { "receive" } else { "ship" }, 10)]
    }

    fn chaos(
        lesson: &VersionVectors,
        _: &World<VersionVectors>,
        dice: &mut Dice,
    ) -> Vec<(Span, Act)> {
        let is_crash = dice.one_in(2);
        let id = NodeId(dice.between(0, u64::from(lesson.warehouses) - 1) as u16);
        let fault = if is_crash { Act::crash(id) } else { Act::split([id]) };
        fault_and_repair(&Self::SETUP, fault, dice)
    }

    fn observe(&mut self, moment: &Moment<'_, VersionVectors>, journal: &mut Journal) {
        self.observer.observe(moment, journal);
    }
}

fn movement(at: NodeId, verb: &'static str, items: i64) -> Act {
    Act::command(at, verb, [Arg::Number(items)])
}

/// Returns the stock of a record, or that of each sibling while they await a decision.
fn stocks(shown: ShownStock) -> Vec<i64> {
    match shown {
        ShownStock::One(stock) => vec![stock],
        ShownStock::Open(stocks) => stocks,
    }
}

/// Returns all warehouses in cyclic order, starting at the one with index `first`.
fn in_turn(lesson: &VersionVectors, first: u16) -> impl Iterator<Item = NodeId> {
    (first..first + lesson.warehouses).map(|id| NodeId(id % lesson.warehouses))
}

/// Returns the warehouse that reported the latest note of a kind.
fn latest_at(
    lesson: &VersionVectors,
    shot: &Shot<'_, VersionVectors>,
    is_wanted: fn(&Note) -> bool,
) -> Option<NodeId> {
    let found = shot.notes().iter().rfind(|(_, id, it)| id.0 < lesson.warehouses && is_wanted(it));
    found.map(|(_, id, _)| *id)
}

/// Returns the tooltip and the command for a click on the connection between warehouse `a` and node
/// `b`. A clerk reads the record. Between warehouses, the one that has news syncs.
fn use_wire(
    lesson: &VersionVectors,
    shot: &Shot<'_, VersionVectors>,
    a: NodeId,
    b: NodeId,
) -> (String, Act) {
    let world = shot.world;
    let Some(other) = world.node(b).as_warehouse() else {
        let tooltip = format!("Let {} read the record at {}", lesson.writer(b), letter(a));
        return (tooltip, Act::command(b, "look", [Arg::Node(a)]));
    };
    let has_news = other.record.dots().iter().any(|dot| !world.history().has_seen(a, *dot));
    let from = if has_news && world.is_up(b) || !world.is_up(a) { b } else { a };
    (format!("Let {} sync now", warehouse(from)), Act::command(from, "sync", []))
}

/// Returns the warehouse that the inset is about, if its record has siblings. That is the one that
/// last wrote, sent or received a record.
fn with_siblings(lesson: &VersionVectors, shot: &Shot<'_, VersionVectors>) -> Option<NodeId> {
    let id = latest_at(lesson, shot, |note| {
        matches!(note, Note::Booked(_) | Note::Compared(_) | Note::Pushed { .. })
    })?;
    (shot.world.node(id).as_warehouse()?.record.dots().len() > 1).then_some(id)
}

/// Returns the tooltip and the command that keep the sibling at `id` that `event` wrote.
fn pick(id: NodeId, shot: &Shot<'_, VersionVectors>, event: u32) -> Option<(String, Act)> {
    let siblings = shot.world.node(id).as_warehouse()?.record.dots();
    let dot = shot.notes().iter().find_map(|(at, _, note)| match note {
        Note::Booked(write) if *at == event && siblings.contains(&write.dot) => Some(write.dot),
        _ => None,
    })?;
    let (at, name) = (letter(id), dotted(dot));
    Some((format!("Keep only version {name} at {at}"), Act::command(id, "pick", [Arg::Word(name)])))
}
