//! The animation of a move, in which effects follow their cause. Sets the time of each turn.
//!
//! The halo moves while the message arrives. Then the receiver's own values change, then what
//! follows from them, and then the people react. Replies leave last. The order is derived from the
//! two scenes, and a pattern can refine it with an [`AnimationOrder`].

use super::change::looks_like;
use super::flights::{self, Flights, Phases, faded};
use super::halo;
use super::key_moment::matches;
use super::motion::{
    ease, elapsed, interpolate_items, lifted, paired, with_legible_texts, without_children,
};
use super::signs::ARRIVED;
use lesson::draw::things::{bubble_color, is_person};
use lesson::draw::{Color, Item, Scene};
use lesson::telling::AnimationOrder;

/// Time in which the halo moves, and the signs of the previous move fade.
const OPENING_MS: f64 = 250.0;
/// Time in which a message that has landed disappears.
pub(super) const LANDING_MS: f64 = 200.0;
/// The time of each turn after the opening, if anything changes in it.
const TURN_MS: [f64; 4] = [600.0, 450.0, 400.0, 400.0];
/// The share of that time which a repeat gets.
const REPEAT_SHARE: f64 = 0.65;
/// Distance that a cause travels as it enters or leaves its node.
const CAUSE_TRAVEL: f64 = 22.0;

/// The facts about a move that its two scenes do not show.
#[derive(Copy, Clone, Default)]
pub struct TransitionContext<'c> {
    /// The keys of the items that act.
    pub acting_item_keys: &'c [String],
    pub order: AnimationOrder,
    /// Whether it begins with a person's request.
    pub starts_with_request: bool,
    /// Whether the reader has seen its kind already.
    pub is_repeat: bool,
}

/// The turns in which items change.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Turn {
    Opening,
    Cause,
    Own,
    Effect,
    Speech,
}

/// The schedule of a move.
#[derive(Clone, Debug, PartialEq)]
pub struct Transition {
    flights: Flights,
    /// The path and the turn of each item and each child that changes.
    turns: Vec<(String, Turn)>,
    /// The turn of anything else that differs when the move begins.
    unlisted: Turn,
    /// The time at which each turn ends.
    ends: [f64; 5],
}

type Pair<'s> = (Option<&'s Item>, Option<&'s Item>);

impl Transition {
    /// Schedules the move from one scene to the other.
    pub fn new(from: &Scene, to: &Scene, context: TransitionContext) -> Transition {
        let flights = Flights::between(from, to);
        let mut turns = Vec::new();
        let mut is_used = [false; 5];
        let mut add = |path: String, turn: Turn, (old, new): Pair| {
            if old != new {
                // A bar or a countdown that only follows the time needs no turn of its own.
                let is_minor = old.zip(new).is_some_and(|(old, new)| looks_like(old, new));
                let is_seen = old.into_iter().chain(new).any(|item| item.opacity > 0.0);
                is_used[turn as usize] |= is_seen && (!is_minor || turn <= Turn::Own);
                turns.push((path, turn));
            }
        };
        for (item, pair) in paired(&from.items, &to.items).filter(|(_, (old, new))| old != new) {
            // The halo of a new item appears with that item.
            let is_early = halo::owner(item)
                .is_some_and(|key| from.item(key).is_none() && to.item(key).is_some());
            let turn = if is_early { Turn::Own } else { context.turn_of(item, pair) };
            let Some((old, new)) = staying(pair) else {
                add(item.key.clone(), turn, pair);
                continue;
            };
            let [old_own, new_own] = [old, new].map(without_children);
            add(item.key.clone(), turn, (Some(&old_own), Some(&new_own)));
            for (child, pair) in paired(&old.children, &new.children) {
                let path = path_of(item, child);
                add(path.clone(), context.declared_turn(&path).unwrap_or(turn), pair);
            }
        }
        let opening_ms = if is_used[Turn::Opening as usize] { OPENING_MS } else { 0.0 };
        let mut ends = [flights.arrival_ms.max(opening_ms); 5];
        let share = if context.is_repeat { REPEAT_SHARE } else { 1.0 };
        for (index, ms) in (1..).zip(TURN_MS) {
            ends[index] = ends[index - 1] + if is_used[index] { share * ms } else { 0.0 };
        }
        Transition { flights, turns, unlisted: Turn::Opening, ends }
    }

    /// Returns the schedule for when a wait has come between the two scenes. The wait has done the
    /// opening. It may also have run a countdown down that the move sets back to where it was.
    pub fn after_wait(&self) -> Transition {
        let opening_ms = self.ends[0] - self.flights.arrival_ms;
        let ends = self.ends.map(|end| end - opening_ms);
        Transition { unlisted: Turn::Own, ends, ..self.clone() }
    }

    /// Returns the duration at normal speed.
    pub fn duration_ms(&self) -> f64 {
        let departed = self.ends[Turn::Speech as usize] + self.flights.departure_ms;
        departed.max(self.ends[0].max(OPENING_MS) + LANDING_MS).max(self.flights.in_flight_ms)
    }

    /// Returns the time at which the event's message lands, or 0 without one.
    pub fn arrival_ms(&self) -> f64 {
        self.flights.arrival_ms
    }

    /// Whether nothing happens in it that takes time to watch.
    pub fn is_empty(&self) -> bool {
        self.flights == Flights::default() && self.ends[Turn::Speech as usize] <= OPENING_MS
    }

    /// Returns the picture `ms` milliseconds into the move. `from` may be a frame of an earlier
    /// move.
    pub fn frame(&self, from: &Scene, to: &Scene, ms: f64) -> Scene {
        let mut items = Vec::new();
        for (item, pair) in paired(&from.items, &to.items) {
            if pair.0 == pair.1 {
                items.push(item.clone());
            } else if let Some((old, new)) = staying(pair) {
                items.extend(self.staying_item(old, new, ms));
            } else {
                items.extend(between(pair, self.progress(self.turn(&item.key), ms)));
            }
        }
        halo::swell(&mut items, ms / self.duration_ms());
        let (arrived, changed) = (self.ends[0], self.ends[Turn::Speech as usize]);
        let phases = Phases {
            fade_out: elapsed(ms, 0.0, OPENING_MS),
            arrival: elapsed(ms, 0.0, arrived),
            landing: elapsed(ms, arrived, arrived + LANDING_MS),
            departure: elapsed(ms, changed, self.duration_ms()),
            in_flight: elapsed(ms, 0.0, self.duration_ms()),
        };
        with_legible_texts(from, to, items, flights::capsules(from, to, phases))
    }

    fn staying_item(&self, old: &Item, new: &Item, ms: f64) -> Option<Item> {
        let [old_own, new_own] = [old, new].map(without_children);
        let progress = self.progress(self.turn(&new.key), ms);
        let mut item = between((Some(&old_own), Some(&new_own)), progress)?;
        for (child, pair) in paired(&old.children, &new.children) {
            if pair.0 == pair.1 {
                item.children.push(child.clone());
                continue;
            }
            let turn = self.turn(&path_of(new, child));
            let progress = self.progress(turn, ms);
            item.children.extend(match pair {
                (Some(_), None) if turn == Turn::Cause => traveled(child, progress),
                (None, Some(_)) if turn == Turn::Cause => traveled(child, 1.0 - progress),
                _ => between(pair, progress),
            });
        }
        Some(item)
    }

    /// Returns the turn of an item. One that is not listed is left over from an interrupted move,
    /// or from a wait.
    fn turn(&self, path: &str) -> Turn {
        self.turns.iter().find(|(own, _)| own == path).map_or(self.unlisted, |(_, turn)| *turn)
    }

    /// Returns how far the items of `turn` have changed. A turn without time of its own shares
    /// that of the latest one that has some.
    fn progress(&self, turn: Turn, ms: f64) -> f64 {
        if turn == Turn::Opening {
            return ease(elapsed(ms, 0.0, OPENING_MS));
        }
        let timed = (1..=turn as usize).rfind(|index| self.ends[*index] > self.ends[index - 1]);
        ease(match timed {
            Some(index) => elapsed(ms, self.ends[index - 1], self.ends[index]),
            None => elapsed(ms, self.ends[0], self.ends[0] + LANDING_MS),
        })
    }
}

impl TransitionContext<'_> {
    fn turn_of(&self, item: &Item, (_, new): Pair) -> Turn {
        let declared = self.declared_turn(&item.key);
        let is_sign = halo::is_mark(item) || item.key.starts_with(ARRIVED);
        let is_leftover = new.is_none() && (is_sign || declared == Some(Turn::Cause));
        let speech = bubble_color(item);
        if halo::is_halo(item) || is_leftover {
            Turn::Opening
        } else if let Some(turn) = declared {
            turn
        } else if self.starts_with_request && speech == Some(Color::Ink) {
            // A colored bubble reacts to a result, and a plain one asks.
            Turn::Cause
        } else if is_sign || self.acting_item_keys.contains(&item.key) {
            Turn::Own
        } else if speech.is_some() || is_person(item) {
            Turn::Speech
        } else {
            Turn::Effect
        }
    }

    fn declared_turn(&self, path: &str) -> Option<Turn> {
        let is_in = |group: &str| group.split(", ").any(|key| matches(key, path));
        if is_in(self.order.cause_keys) {
            Some(Turn::Cause)
        } else if is_in(self.order.simultaneous_keys) {
            Some(Turn::Own)
        } else {
            is_in(self.order.effect_keys).then_some(Turn::Effect)
        }
    }
}

/// Returns the picture at `time`, from 0 to 1, of a change of the layout or of the run. The items
/// move together. The messages fade, because their tracks and even their ids may differ.
pub fn rearrangement_frame(from: &Scene, to: &Scene, time: f64) -> Scene {
    let old = from.capsules.iter().map(|it| faded(it, 1.0 - 3.0 * time));
    let new = to.capsules.iter().map(|it| faded(it, 3.0 * time - 2.0));
    let capsules = old.chain(new).filter(|it| !it.is_hidden()).collect();
    with_legible_texts(from, to, interpolate_items(&from.items, &to.items, ease(time)), capsules)
}

/// Returns both states of an item that keeps its place, so that its children can change apart.
fn staying((old, new): Pair<'_>) -> Option<(&Item, &Item)> {
    old.zip(new).filter(|(old, new)| old.bounds == new.bounds)
}

fn path_of(parent: &Item, child: &Item) -> String {
    [&parent.key, "/", &child.key].concat()
}

fn between((old, new): Pair, progress: f64) -> Option<Item> {
    let [old, new] = [old, new].map(|it| it.map_or(&[][..], std::slice::from_ref));
    interpolate_items(old, new, progress).pop()
}

/// Returns `item` when it is this `share` of its way out of its node.
fn traveled(item: &Item, share: f64) -> Option<Item> {
    let opacity = item.opacity * (1.0 - share * share);
    (opacity > 0.0).then(|| Item { opacity, ..lifted(item, CAUSE_TRAVEL * share) })
}
