//! The flights of messages between two scenes, and the time that they need to be followed.
//!
//! A message eases in and out along its track, and never moves backward. If its new place is behind
//! it or on another track, it fades over to that place. It keeps its label until it has landed.

use super::motion::{counterpart, ease, lerp};
use lesson::draw::{Capsule, CapsuleDetail, DeliveryProgress, Room, Scene};
use std::mem::discriminant;

/// The shortest flight of a labeled message, and that of a dot.
const LABEL_MS: f64 = 550.0;
const DOT_MS: f64 = 300.0;
/// The time in which a label at its top speed would cross the room. A room that fills a window of
/// 1440 px then stays below 1,000 px/s.
const CROSSING_MS: f64 = 1_450.0;
/// The ratio of the top speed of [`ease`] to its mean speed.
const PEAK: f64 = 1.5;
/// A shorter distance is no movement that the eye would notice.
const UNNOTICED: f64 = 3.0;
/// The share of its flight in which a new message fades in.
const APPEARING: f64 = 0.25;
/// Number of points at which a new track is searched for a message's old place.
const SEARCH_STEPS: u32 = 48;

/// The time that the messages of a transition need, in ms at normal speed.
#[derive(Copy, Clone, Debug, Default, PartialEq)]
pub(super) struct Flights {
    /// For those that arrive, are lost or are held.
    pub arrival_ms: f64,
    /// For those that are sent.
    pub departure_ms: f64,
    /// For those that stay in flight.
    pub in_flight_ms: f64,
}

/// The linear progress of each phase of a transition, from 0 to 1.
#[derive(Copy, Clone)]
pub(super) struct Phases {
    /// The messages that are over fade out.
    pub fade_out: f64,
    pub arrival: f64,
    /// The messages that have landed disappear into their receivers.
    pub landing: f64,
    pub departure: f64,
    pub in_flight: f64,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Leg {
    Arrival,
    Departure,
    Drift,
}

/// The movement of one message.
struct Path<'s> {
    /// The message before, if it was visible.
    old: Option<&'s Capsule>,
    new: &'s Capsule,
    leg: Leg,
    /// The fraction of the new track at which it sets out.
    start: f64,
    /// Whether that is not where it was.
    jumps: bool,
}

impl Flights {
    pub fn between(from: &Scene, to: &Scene) -> Flights {
        let mut flights = Flights::default();
        for path in paths(from, to) {
            let longest = match path.leg {
                Leg::Arrival => &mut flights.arrival_ms,
                Leg::Departure => &mut flights.departure_ms,
                Leg::Drift => &mut flights.in_flight_ms,
            };
            *longest = longest.max(path.ms(to.room));
        }
        flights
    }
}

/// Returns the visible messages at one moment of the transition.
pub(super) fn capsules(from: &Scene, to: &Scene, phases: Phases) -> Vec<Capsule> {
    let present: Vec<Capsule> = paths(from, to).map(|path| path.at(phases)).collect();
    let mut all = Vec::new();
    for old in from.visible_capsules().filter(|old| counterpart(to, old).is_none()) {
        let covers =
            |new: &Capsule| !new.is_hidden() && new.body_bounds().overlaps(old.body_bounds());
        if !present.iter().any(covers) {
            all.push(faded(old, 1.0 - phases.fade_out));
        }
    }
    all.extend(present);
    all.retain(|capsule| !capsule.is_hidden());
    all
}

pub(super) fn faded(capsule: &Capsule, share: f64) -> Capsule {
    Capsule { opacity: capsule.opacity * share.clamp(0.0, 1.0), ..capsule.clone() }
}

fn paths<'s>(from: &'s Scene, to: &'s Scene) -> impl Iterator<Item = Path<'s>> {
    to.capsules.iter().filter_map(|new| Path::new(counterpart(from, new), new))
}

impl<'s> Path<'s> {
    /// Returns `None` for a message that cannot be seen at any time of the transition.
    fn new(known: Option<&'s Capsule>, new: &'s Capsule) -> Option<Path<'s>> {
        let has_arrived = new.message.progress == DeliveryProgress::Arrived;
        let leg = match known.map(|old| old.message.progress) {
            None if has_arrived => Leg::Arrival,
            None => Leg::Departure,
            Some(was) if discriminant(&was) == discriminant(&new.message.progress) => Leg::Drift,
            Some(_) => Leg::Arrival,
        };
        let old = known.filter(|old| !old.is_hidden());
        if old.is_none() && new.is_hidden() && leg != Leg::Arrival {
            return None;
        }
        let Some(known) = known else {
            return Some(Path { old, new, leg, start: 0.0, jumps: false });
        };
        let place = known.track.at(known.track_fraction);
        let nearest = nearest_fraction(known, new);
        let is_behind = (nearest - new.track_fraction) * new.track.length() > UNNOTICED;
        let start = if is_behind { new.track_fraction } else { nearest };
        let jumps = is_behind || new.track.at(start).distance(place) > UNNOTICED;
        Some(Path { old, new, leg, start, jumps })
    }

    fn is_labeled(&self) -> bool {
        self.new.detail != CapsuleDetail::Dot
            || self.old.is_some_and(|old| old.detail != CapsuleDetail::Dot)
    }

    fn ms(&self, room: Room) -> f64 {
        let distance = (self.new.track_fraction - self.start).abs() * self.new.track.length();
        if distance < UNNOTICED && self.leg == Leg::Drift {
            0.0
        } else if self.is_labeled() {
            // Two narrow rooms stand side by side in such a window.
            let width = room.area().width * if room == Room::Narrow { 2.0 } else { 1.0 };
            LABEL_MS.max(PEAK * CROSSING_MS * distance / width)
        } else {
            DOT_MS
        }
    }

    fn at(&self, phases: Phases) -> Capsule {
        if let Some(old) = self.old.filter(|_| self.jumps && phases.fade_out < 0.5) {
            return faded(old, 1.0 - 2.0 * phases.fade_out);
        }
        let time = match self.leg {
            Leg::Arrival => phases.arrival,
            Leg::Departure => phases.departure,
            Leg::Drift => phases.in_flight,
        };
        let disappears =
            self.new.is_hidden() && self.new.message.progress == DeliveryProgress::Arrived;
        let before = self.old.map_or(1.0, |old| old.opacity);
        let opacity = match self.old {
            _ if disappears => before * (1.0 - phases.landing),
            Some(_) => lerp(before, self.new.opacity, time),
            None => self.new.opacity,
        };
        let visible = match self.old {
            Some(_) if self.jumps => 2.0 * phases.fade_out - 1.0,
            Some(_) => 1.0,
            None => (time / APPEARING).min(1.0),
        };
        let mut capsule = self.new.clone();
        if time < 1.0 || disappears {
            self.keep_appearance(&mut capsule);
        }
        capsule.track_fraction = lerp(self.start, self.new.track_fraction, ease(time));
        capsule.opacity = opacity * visible;
        capsule
    }

    /// Gives `capsule` the look that it had in flight, so that it shows its end only at its end.
    fn keep_appearance(&self, capsule: &mut Capsule) {
        if self.leg != Leg::Drift {
            capsule.message.progress = DeliveryProgress::Moving(0.0);
        }
        if let Some(old) = self.old.filter(|old| old.detail != CapsuleDetail::Dot) {
            capsule.content.clone_from(&old.content);
            capsule.detail = old.detail;
        }
    }
}

/// Returns the fraction of the track of `new` that is nearest to the place of `old`.
fn nearest_fraction(old: &Capsule, new: &Capsule) -> f64 {
    let place = old.track.at(old.track_fraction);
    let distance = |fraction: f64| new.track.at(fraction).distance(place);
    // The new track may be the old one, or an extension of it.
    let mut best = (old.track_fraction * old.track.length() / new.track.length()).min(1.0);
    if distance(best) > UNNOTICED {
        for fraction in (0..=SEARCH_STEPS).map(|step| f64::from(step) / f64::from(SEARCH_STEPS)) {
            if distance(fraction) < distance(best) {
                best = fraction;
            }
        }
    }
    best
}
