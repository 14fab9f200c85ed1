//! Free play: the clicks on the scene, and the work of Traffic and Chaos. `free_play/buttons.rs`
//! has the action bar, and `free_play/observer.rs` follows each action to its outcome. The longer
//! sentences are in `wording.rs`.

mod buttons;
mod clerks;
mod observer;
pub(crate) mod wording;

use crate::checks::guarantees::shown_at;
use crate::engine::message::{Note, ShownStock};
use crate::engine::version::{dotted, letter, warehouse};
use crate::{Scheme, VersionVectors};
use lesson::live::{
    AnyIntervention, Button, ClickEffect, Dice, Journal, Play, Setup, Target, fault_and_repair,
};
use lesson::{Arg, Moment, Shot, Values};
use observer::Observer;
use sim::{Intervention, NodeId, Span, Time, World};
use wording as say;

/// Traffic restocks a warehouse whose record shows fewer items than this.
const LOW_STOCK: i64 = 50;

/// The state of free play.
#[derive(Clone, Default)]
pub(crate) struct FreePlay {
    observer: Observer,
}

impl Play<VersionVectors> for FreePlay {
    const SETUP: Setup = Setup {
        opening_query: "workload=empty&delay=250ms",
        opens_at: Time(0),
        slowdown_tenths: 40,
        greeting: "The warehouses are open.",
        traffic_interval_and_text: Some((5, say::TRAFFIC)),
        tasks: &[say::CAUSE_CONFLICT, say::OVERSELL, say::LOSE_WRITE],
        scores: &[say::TRUE_STOCK, say::SHOWN, say::LOST, say::METADATA, say::CONFLICTS],
        request_bars_label: "Time to reach every warehouse",
    };

    const FIRST_TRAFFIC: Option<&'static str> = Some(say::TRAFFIC);

    fn setup(lesson: &VersionVectors) -> Setup {
        let scores = match lesson.scheme {
            // Timestamps cannot find a conflict.
            Scheme::LastWriterWins => &[say::TRUE_STOCK, say::SHOWN, say::LOST, say::METADATA],
            Scheme::VersionVector | Scheme::Dotted => Self::SETUP.scores,
        };
        let about = if lesson.clerks > 0 { say::TRAFFIC_WITH_CLERKS } else { say::TRAFFIC };
        Setup {
            scores,
            traffic_interval_and_text: Self::SETUP
                .traffic_interval_and_text
                .map(|(gap, _)| (gap, about)),
            ..Self::SETUP
        }
    }

    fn buttons(lesson: &VersionVectors, shot: &Shot<'_, VersionVectors>) -> Vec<Button> {
        buttons::all(lesson, shot)
    }

    fn click_effect(
        lesson: &VersionVectors,
        shot: &Shot<'_, VersionVectors>,
        key: &str,
    ) -> Option<ClickEffect> {
        let parts: Vec<&str> = key.split('-').collect();
        let (tooltip, action) = match parts[..] {
            ["truck", at, _] => (
                format!("Ship 40 items from {at}"),
                movement(shot.trace.node_by_code(at)?, "ship", 40),
            ),
            ["person" | "says", at] => (
                format!("Receive 10 items at {at}"),
                movement(shot.trace.node_by_code(at)?, "receive", 10),
            ),
            ["partition"] => ("Heal the network".to_string(), AnyIntervention::Heal),
            ["track", a, b] => {
                use_wire(lesson, shot, NodeId(a.parse().ok()?), NodeId(b.parse().ok()?))
            }
            ["inset"] => {
                let id = with_siblings(lesson, shot)?;
                (
                    format!("Merge the siblings at {}", letter(id)),
                    AnyIntervention::command(id, "merge", []),
                )
            }
            ["/inset/version", event] => {
                pick(with_siblings(lesson, shot)?, shot, event.strip_suffix('/')?.parse().ok()?)?
            }
            _ => return None,
        };
        Some(ClickEffect::Intervention(tooltip, action))
    }

    fn feed_title(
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
    ) -> Vec<AnyIntervention> {
        let own = lesson.ids().filter(|id| can_write(lesson, world, *id));
        let own = own.map(|id| routine_movement(lesson, world, id));
        let clerks = clerks::ids(lesson).filter_map(|id| clerks::routine(lesson, world, id));
        dice.pick(&own.chain(clerks).collect::<Vec<_>>()).cloned().into_iter().collect()
    }

    fn first_traffic(
        &mut self,
        lesson: &VersionVectors,
        world: &World<VersionVectors>,
        dice: &mut Dice,
    ) -> Vec<AnyIntervention> {
        let up: Vec<NodeId> = lesson.ids().filter(|id| world.is_up(*id)).collect();
        dice.pick(&up).map(|id| routine_movement(lesson, world, *id)).into_iter().collect()
    }

    fn chaos_episode(
        lesson: &VersionVectors,
        _: &World<VersionVectors>,
        dice: &mut Dice,
    ) -> Vec<(Span, AnyIntervention)> {
        let is_crash = dice.one_in(2);
        let id = NodeId(dice.between(0, u64::from(lesson.warehouses) - 1) as u16);
        let fault =
            if is_crash { AnyIntervention::crash(id) } else { AnyIntervention::partition([id]) };
        fault_and_repair(&Self::SETUP, fault, dice)
    }

    fn observe(&mut self, moment: &Moment<'_, VersionVectors>, journal: &mut Journal) {
        self.observer.observe(moment, journal);
    }
}

fn movement(at: NodeId, verb: &'static str, items: i64) -> AnyIntervention {
    AnyIntervention::command(at, verb, [Arg::Number(items)])
}

/// Returns Traffic's delivery or shipment at warehouse `id`.
fn routine_movement(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    id: NodeId,
) -> AnyIntervention {
    let is_low = shown_at(lesson, world, id).all().iter().any(|it| *it < LOW_STOCK);
    movement(id, if is_low { "receive" } else { "ship" }, 10)
}

/// Whether the siblings at warehouse `id` wait for a person's decision.
fn awaits_person(lesson: &VersionVectors, world: &World<VersionVectors>, id: NodeId) -> bool {
    matches!(shown_at(lesson, world, id), ShownStock::Open(_))
}

/// Whether warehouse `id` runs and has one stock to build on. Otherwise it would write blind.
fn can_write(lesson: &VersionVectors, world: &World<VersionVectors>, id: NodeId) -> bool {
    world.is_up(id) && !awaits_person(lesson, world, id)
}

/// Hands the delivery or shipment of a removed warehouse or clerk to a remaining warehouse.
pub(crate) fn adapt_intervention(
    old: &AnyIntervention,
    values: &Values,
) -> Option<AnyIntervention> {
    let AnyIntervention::Command(Target::Node(id), verb, args) = old else { return None };
    let (at, verb, items) = match (*verb, &args[..]) {
        ("receive" | "ship", [Arg::Number(items)]) => (id, *verb, items),
        ("in", [Arg::Node(at), Arg::Number(items)]) => (at, "receive", items),
        ("out", [Arg::Node(at), Arg::Number(items)]) => (at, "ship", items),
        _ => return None,
    };
    Some(movement(NodeId(at.0 % values.count("warehouses") as u16), verb, *items))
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
) -> (String, AnyIntervention) {
    let world = shot.world;
    let Some(other) = world.node(b).as_warehouse() else {
        let tooltip = format!("Let {} read the record at {}", lesson.writer(b), letter(a));
        return (tooltip, AnyIntervention::command(b, "look", [Arg::Node(a)]));
    };
    let has_news = other.record.dots().iter().any(|dot| !world.history().has_seen(a, *dot));
    let from = if has_news && world.is_up(b) || !world.is_up(a) { b } else { a };
    (format!("Let {} sync now", warehouse(from)), AnyIntervention::command(from, "sync", []))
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
fn pick(
    id: NodeId,
    shot: &Shot<'_, VersionVectors>,
    event: u32,
) -> Option<(String, AnyIntervention)> {
    let siblings = shot.world.node(id).as_warehouse()?.record.dots();
    let dot = shot.notes().iter().find_map(|(at, _, note)| match note {
        Note::Booked(write) if *at == event && siblings.contains(&write.dot) => Some(write.dot),
        _ => None,
    })?;
    let (at, name) = (letter(id), dotted(dot));
    Some((
        format!("Keep only version {name} at {at}"),
        AnyIntervention::command(id, "pick", [Arg::Word(name)]),
    ))
}
