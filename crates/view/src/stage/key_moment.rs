//! Animates a [key moment](KeyMoment), and sets its timing.
//!
//! The event's message arrives while the rest of the scene dims. Each group of items is then lit,
//! takes its new state, and stays lit. At the end the light returns, the unlisted items change, and
//! new messages leave.

use super::change::looks_like;
use super::flights::{self, Flights, Phases};
use super::motion::{
    counterpart, elapsed, interpolate_items, paired, phase, with_legible_texts, without_children,
};
use super::signs::ARRIVED;
use super::transition::LANDING_MS;
use lesson::draw::{Capsule, DeliveryProgress, Item, Scene};
use lesson::telling::KeyMoment;

/// Time for one group.
const GROUP_MS: f64 = 800.0;
/// The limit for the groups and the ending together.
const SEQUENCE_MAX_MS: f64 = 2_900.0;
/// The least time for all groups together, however far the new messages fly.
const GROUPS_MIN_MS: f64 = 1_800.0;
/// The share of a group's time in which it is lit, before it changes.
const LIGHTING: f64 = 1.0 / 3.0;
/// Time for the light to return.
const ENDING_MS: f64 = 500.0;
/// The opacity of an item that is not lit.
const DIM: f64 = 0.28;
/// The turn of the items that are in no group.
const UNLISTED: usize = usize::MAX;

/// The groups of a key moment that have items in its scenes.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupAnimation {
    groups: Vec<&'static str>,
    flights: Flights,
}

/// An item before and after the key moment.
struct Pair<'s> {
    old: Option<&'s Item>,
    new: Option<&'s Item>,
    /// The new item, or else the old one.
    latest: &'s Item,
    /// The index of the group with which it changes.
    turn: usize,
    /// The index of the group with which its own shapes are lit.
    lit: usize,
    children: Vec<Pair<'s>>,
}

impl GroupAnimation {
    /// Returns the sequence from one scene to the other, or `None` if no group has an item.
    pub fn new(moment: &KeyMoment, from: &Scene, to: &Scene) -> Option<GroupAnimation> {
        let pairs = pairs(moment.item_key_groups, &from.items, &to.items, ("", UNLISTED));
        let mut groups = Vec::new();
        for (turn, group) in moment.item_key_groups.iter().enumerate() {
            if has_turn(&pairs, turn) {
                groups.push(*group);
            }
        }
        (!groups.is_empty()).then(|| GroupAnimation { groups, flights: Flights::between(from, to) })
    }

    /// Returns the groups, in order.
    pub fn groups(&self) -> &[&'static str] {
        &self.groups
    }

    /// Returns the duration at normal speed.
    pub fn duration_ms(&self) -> f64 {
        self.start_ms(UNLISTED) + self.ending_ms()
    }

    /// Returns the time before the first group, in which the event's message arrives.
    pub fn arrival_ms(&self) -> f64 {
        self.flights.arrival_ms
    }

    fn ending_ms(&self) -> f64 {
        ENDING_MS.max(self.flights.departure_ms).max(self.flights.in_flight_ms)
    }

    fn group_ms(&self) -> f64 {
        let all_ms = GROUPS_MIN_MS.max(SEQUENCE_MAX_MS - self.ending_ms());
        GROUP_MS.min(all_ms / self.groups.len() as f64)
    }

    fn start_ms(&self, turn: usize) -> f64 {
        self.arrival_ms() + self.group_ms() * turn.min(self.groups.len()) as f64
    }

    /// Returns the time at which the group that plays at `ms` is complete.
    pub fn group_end_ms(&self, ms: f64) -> f64 {
        let turn = ((ms - self.arrival_ms()) / self.group_ms()) as usize;
        if turn < self.groups.len() { self.start_ms(turn + 1) } else { self.duration_ms() }
    }

    /// Returns the picture `ms` milliseconds into the sequence.
    pub fn frame(&self, from: &Scene, to: &Scene, ms: f64) -> Scene {
        if ms >= self.duration_ms() {
            return to.clone();
        }
        let mut pairs = pairs(&self.groups, &from.items, &to.items, ("", UNLISTED));
        for index in 0..pairs.len() {
            let Pair { latest, turn, .. } = pairs[index];
            if latest.is_backdrop {
                let is_inside = |it: &&mut Pair| latest.bounds.contains(it.latest.bounds);
                pairs.iter_mut().filter(is_inside).for_each(|pair| light_from(pair, turn));
            } else if latest.key.starts_with(ARRIVED) && pairs[index].new.is_some() {
                pairs[index].turn = 0;
                pairs[index].lit = 0;
            }
        }
        with_legible_texts(from, to, self.items(&pairs, 1.0, ms), self.capsules(from, to, ms))
    }

    /// Returns how far the items of `turn` have been lit. The first group never dims.
    fn lighting(&self, turn: usize, ms: f64) -> f64 {
        let start = if turn == 0 { 0.0 } else { self.start_ms(turn) };
        phase(ms, start, start + LIGHTING * self.group_ms())
    }

    /// Returns how far the items of `turn` have changed.
    fn progress(&self, turn: usize, ms: f64) -> f64 {
        let start = self.start_ms(turn);
        if turn == UNLISTED {
            return phase(ms, start, self.duration_ms());
        }
        phase(ms, start + LIGHTING * self.group_ms(), start + self.group_ms())
    }

    fn brightness(&self, turn: usize, ms: f64) -> f64 {
        1.0 - (1.0 - DIM) * (self.lighting(0, ms) - self.lighting(turn, ms))
    }

    fn items(&self, pairs: &[Pair], parent_brightness: f64, ms: f64) -> Vec<Item> {
        let mut all = Vec::new();
        for pair in pairs {
            let progress = match (pair.old, pair.new) {
                (_, None) if pair.turn == UNLISTED => self.lighting(0, ms),
                // A new parent has to be there for its children.
                (None, _) => self.progress(pair.lit, ms),
                _ if pair.turn == UNLISTED => self.progress(pair.lit, ms),
                _ => self.progress(pair.turn, ms),
            };
            let old = pair.old.map(without_children);
            let new = pair.new.map(without_children);
            let Some(mut item) = interpolate_items(old.as_slice(), new.as_slice(), progress).pop()
            else {
                continue;
            };
            let brightness = self.brightness(pair.lit, ms);
            item.opacity *= brightness / parent_brightness;
            item.children = self.items(&pair.children, brightness, ms);
            all.push(item);
        }
        all
    }

    fn capsules(&self, from: &Scene, to: &Scene, ms: f64) -> Vec<Capsule> {
        let arrived = self.arrival_ms();
        let ending = elapsed(ms, self.start_ms(UNLISTED), self.duration_ms());
        let phases = Phases {
            fade_out: self.lighting(0, ms),
            arrival: elapsed(ms, 0.0, arrived),
            landing: elapsed(ms, arrived, arrived + LANDING_MS),
            departure: ending,
            in_flight: ending,
        };
        let mut all = flights::capsules(from, to, phases);
        for capsule in &mut all {
            if counterpart(to, capsule).is_some_and(is_moving) {
                capsule.opacity *= self.brightness(UNLISTED, ms);
            }
        }
        all
    }
}

fn is_moving(capsule: &Capsule) -> bool {
    matches!(capsule.message.progress, DeliveryProgress::Moving(_))
}

/// Pairs the children of the item with this path and turn, back to front.
fn pairs<'s>(
    groups: &[&str],
    from: &'s [Item],
    to: &'s [Item],
    (parent_path, parent_turn): (&str, usize),
) -> Vec<Pair<'s>> {
    let mut all = Vec::new();
    for (latest, (old, new)) in paired(from, to) {
        let path = [parent_path, &latest.key].concat();
        let selects = |key: &str| match key.strip_prefix('+') {
            Some(key) => {
                matches(key, &path) && !old.zip(new).is_some_and(|(a, b)| looks_like(a, b))
            }
            None => matches(key, &path),
        };
        let own_turn = groups.iter().position(|group| group.split(", ").any(selects));
        let turn = own_turn.unwrap_or(UNLISTED).min(parent_turn);
        let children = pairs(groups, children_of(old), children_of(new), (&(path + "/"), turn));
        let lit = children.iter().fold(turn, |first, child| first.min(child.lit));
        all.push(Pair { old, new, latest, turn, lit, children });
    }
    all
}

/// Whether `path` matches `pattern`, in which `*` stands for any text without a slash.
pub(super) fn matches(pattern: &str, path: &str) -> bool {
    let Some((start, pattern)) = pattern.split_once('*') else { return pattern == path };
    let Some(rest) = path.strip_prefix(start) else { return false };
    let longest = rest.find('/').unwrap_or(rest.len());
    (0..=longest).any(|length| rest.get(length..).is_some_and(|rest| matches(pattern, rest)))
}

fn has_turn(pairs: &[Pair], turn: usize) -> bool {
    pairs.iter().any(|pair| pair.turn == turn || has_turn(&pair.children, turn))
}

fn light_from(pair: &mut Pair, turn: usize) {
    pair.lit = pair.lit.min(turn);
    pair.children.iter_mut().for_each(|child| light_from(child, turn));
}

fn children_of(item: Option<&Item>) -> &[Item] {
    item.map_or(&[], |item| &item.children)
}
