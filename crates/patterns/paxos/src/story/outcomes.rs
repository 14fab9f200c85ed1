//! Tells what Mia and Tom got in any run.

use super::Run;
use super::facts::requests::{Fate, Request, requests};
use super::facts::round::Round;
use crate::Paxos;
use crate::engine::ballot::{Paint, for_car};
use crate::engine::cast::{ROBOTS, person};
use crate::lesson::Shot;
use crate::lesson::telling::Outcome;
use crate::run::trace::PlannedIntervention;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Status};

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all: Vec<Outcome> = requests(run.end).iter().map(|it| outcome(run, it)).collect();
    all.extend(run.trace.acts.iter().filter_map(|command| missed_command(run, command)));
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

fn outcome(run: &Run, request: &Request) -> Outcome {
    let name = person(request.id.at);
    let car = for_car(request.id.number);
    let chosen = request.chosen(run.end, run.settings.0.q2);
    let choice = chosen.map(|color| format!(", although {color} is chosen")).unwrap_or_default();
    let unpainted = Outcome::new(request.ended, format!("{name} paints nothing{car}{choice}."));
    match request.fate {
        Fate::Painted(color) => painted(run, request, color),
        Fate::GaveUp => {
            let result = format!("{name} gives up after {} tries{car}{choice}.", request.tries);
            Outcome::new(request.ended, result).because(why_failed(run, request))
        }
        Fate::Crashed => unpainted.because("The robot crashes and forgets its proposal."),
        Fate::Open => unpainted.because(lasting_pause(run, request.id.at).unwrap_or_default()),
    }
}

fn painted(run: &Run, request: &Request, color: Paint) -> Outcome {
    let name = person(request.id.at);
    let car = request.id.number;
    let delay = match request.tries {
        1 => String::new(),
        tries => format!(" after {tries} tries"),
    };
    let is_ruined = |shot: &Shot<'_, Paxos>| shot.world.history().car(car).is_ruined();
    let ruins = is_ruined(run.end) && run.at(request.ended, is_ruined);
    let harm = if ruins { ", which ruins the car" } else { "" };
    let result = format!("{name} paints {color}{}{delay}{harm}.", for_car(car));
    let cause =
        if color == request.own_color { "" } else { "That color comes from an acceptor's reply." };
    Outcome::new(request.ended, result).because(cause)
}

/// Explains the failure of the last try.
fn why_failed(run: &Run, request: &Request) -> &'static str {
    let Some(round) = request.ballot.and_then(|it| Round::of(run.end, it)) else { return "" };
    // A ballot ends either with a Reject or with a timer.
    if run.trace.record(request.ended).message.is_some() {
        "A higher ballot has closed the last one."
    } else if round.is_split() && request.chosen(run.end, run.settings.0.q2).is_none() {
        "The vote is split between the two colors."
    } else {
        "The robot hears from too few acceptors in time."
    }
}

/// Tells a command that its robot never saw, because it was down or stayed paused.
fn missed_command(run: &Run, command: &PlannedIntervention) -> Option<Outcome> {
    let (addressee, _) = command.text.split_once(": propose")?;
    let robot = ROBOTS.into_iter().find(|robot| addressee.starts_with(run.trace.name(*robot)))?;
    let is_due = command.time.is_some() && !command.skipped;
    let (event, cause) = match command.event {
        Some(event) if command.void.is_some() => (event, "The robot is down."),
        None if is_due => (run.trace.last(), lasting_pause(run, robot)?),
        _ => return None,
    };
    Some(Outcome::new(event, format!("{} cannot propose.", person(robot))).because(cause))
}

fn lasting_pause(run: &Run, robot: NodeId) -> Option<&'static str> {
    (run.end.status(robot) == Status::Paused).then_some("The robot is still paused.")
}
