//! The guarantees: their wording, their checks, and the settings that promise them. No fault
//! excuses a violation.

use crate::Paxos;
use crate::engine::ballot::{Paint, for_car};
use crate::engine::cast::person;
use crate::engine::proposer::TRIES_MAX;
use crate::settings::Variant;
use lesson::kit::guarantees::{GuaranteeResult, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::Always;
use sim::World;

pub(crate) const AGREEMENT: &str = "agreement";
pub(crate) const VALIDITY: &str = "validity";
pub(crate) const PROGRESS: &str = "progress";

pub(crate) const GUARANTEES: Guarantees<Paxos> = guarantees![
    Guarantee::new(
        AGREEMENT,
        "At most one color is chosen or painted",
        "A color is chosen once Q2 acceptors have accepted it in the same ballot, even if no node \
         knows that. Each car is judged by itself.",
    )
    .reported("two colors were chosen or painted", "no car has had two colors")
    .checked(|id| guarantee(id, Always, check_agreement).of_history().promised_if(has_overlap)),
    Guarantee::new(
        VALIDITY,
        "Only a proposed color is chosen",
        "The chosen color is one that Mia or Tom asked for.",
    )
    .reported("a color was chosen without a proposal", "no unproposed color has been chosen")
    .checked(|id| guarantee(id, Always, check_validity).of_history()),
    Guarantee::new(
        PROGRESS,
        "No robot gives up",
        "A robot gives up after 6 tries, even if a color is chosen without its knowledge. This \
         stands for a run that might never end.",
    )
    .reported("a robot gave up", "no robot has given up")
    .checked(|id| guarantee(id, Always, check_progress).of_history().promised_if(never)),
];

pub(crate) fn has_overlap(Paxos(settings): &Paxos) -> GuaranteeResult {
    match settings.protocol {
        Variant::Paxos => {
            require(settings.quorums_overlap(), "with Q1 + Q2 ≤ N, two quorums can miss each other")
        }
        Variant::First => {
            require(2 * settings.q2 > settings.n, "Q2 is no majority, so each color can reach it")
        }
        Variant::Latest => Err("a later color overwrites a chosen one".into()),
    }
}

fn never(_: &Paxos) -> GuaranteeResult {
    Err("faults or unlucky timing can keep a robot from hearing a quorum".into())
}

fn check_agreement(Paxos(settings): &Paxos, world: &World<Paxos>) -> GuaranteeResult {
    let number = world.history().changed_car;
    let car = world.history().car(number);
    let fate = |color| {
        if car.halves.contains(&Some(color)) {
            return Some("painted");
        }
        car.choice(color, settings.q2).map(|_| "chosen")
    };
    let [Some(gold), Some(purple)] = Paint::ALL.map(fate) else { return Ok(()) };
    Err(format!("gold is {gold}{}, but purple is {purple} as well", for_car(number)))
}

fn check_validity(Paxos(settings): &Paxos, world: &World<Paxos>) -> GuaranteeResult {
    let car = world.history().car(world.history().changed_car);
    let is_valid =
        |color| car.proposed.contains(&color) || car.choice(color, settings.q2).is_none();
    require(Paint::ALL.into_iter().all(is_valid), "no robot was asked for the chosen color")
}

fn check_progress(_: &Paxos, world: &World<Paxos>) -> GuaranteeResult {
    let Some(robot) = world.history().gave_up else { return Ok(()) };
    Err(format!("{}'s robot gave up after {TRIES_MAX} tries", person(robot)))
}
