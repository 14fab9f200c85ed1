//! Tells what Mia and Tom got in any run, and the state in which the car and the acceptors end.

use super::Run;
use super::causes::{order_of, why_given_up, why_painted};
use super::facts::requests::{Fate, Request, requests};
use super::facts::round::Round;
use super::obstacles::Obstacles;
use crate::engine::algorithm::Line;
use crate::engine::ballot::{Car, FIRST_CAR, for_car};
use crate::engine::cast::{ROBOTS, person};
use crate::engine::message::Note;
use crate::text::rules_off::RULES_OFF;
use lesson::algorithm::LineEnum;
use lesson::kit::words::{capitalize, english_list};
use lesson::telling::{DeliveryObstacle, Outcome};
use lesson::{Choice, pluralize};
use pieces::causes::{obstacle_clauses, with_wait_and_holdups};
use sim::{NodeId, Span};

/// The change in a wait that Mia or Tom notices.
const NOTICED: Span = Span::ms(100);

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let requests = requests(run.end);
    let mut all = Vec::new();
    for robot in ROBOTS {
        if requests.iter().all(|request| request.id.node != robot) {
            all.extend(missed_command(run, robot));
        }
        for (index, request) in requests.iter().enumerate().filter(|(_, it)| it.id.node == robot) {
            if requests[index + 1..].iter().all(|later| later.id != request.id) {
                all.extend(half(run, request));
            }
        }
    }
    all.push(car(run));
    all.push(next_car(run));
    all
}

fn with_row(outcome: Outcome, robot: NodeId, car: Car, cell: &str) -> Outcome {
    let subject = format!("{}'s half{}", person(robot), for_car(car));
    outcome.row(&subject, &subject, cell)
}

fn half(run: &Run, request: &Request) -> Option<Outcome> {
    let name = person(request.id.node);
    let car = for_car(request.id.number);
    let tries = request.tries;
    let round = Round::of(run.end, request.ballot?)?;
    let chosen = run.at(request.ended, |shot| request.chosen(shot, run.settings.0.q2));
    let choice = chosen.map(|color| format!(", although {color} is chosen")).unwrap_or_default();
    let unpainted = format!("{name} paints nothing{car}{choice}.");
    let (cell, result, cause) = match request.fate {
        Fate::Painted(color) => {
            let retry = if tries > 1 { format!(" on try {tries}") } else { String::new() };
            let cell = capitalize(&format!("{color}{retry}"));
            let result = format!("{name} paints {color}{car}{retry}.");
            (cell, result, why_painted(run, request, &round, color))
        }
        Fate::GaveUp => {
            let result = format!("{name} gives up after {tries} tries{car}{choice}.");
            ("Bare, gives up".into(), result, why_given_up(run, request, &round))
        }
        Fate::Crashed => {
            let cause = format!("{name}'s robot crashes and forgets its proposal.");
            ("Bare, interrupted".into(), unpainted, cause)
        }
        Fate::Open => {
            let cause = lasting_pause(run, request.id.node).unwrap_or_default();
            ("Bare, interrupted".into(), unpainted, cause)
        }
    };
    let outcome = Outcome::new(request.ended, result).because(cause);
    let outcome = with_row(outcome, request.id.node, request.id.number, &cell);
    if request.painted().is_none() {
        return Some(outcome.failed());
    }
    let due = order_of(run, request.id, request.ended)?.time?;
    let mut outcome =
        with_wait_and_holdups(run, outcome.costing(u64::from(tries - 1)), due, NOTICED);
    // A robot waits for a slow acceptor only because the others are hindered too.
    let faults = Obstacles::of_request(run, request.id, request.ended).clause(run, request.ended);
    for holdup in &mut outcome.fault_delays {
        if let Some(faults) = &faults
            && holdup.obstacle != DeliveryObstacle::Paused(request.id.node)
        {
            holdup.sentence = format!("{name} waits longer for a quorum, because {faults}.");
        }
    }
    Some(outcome)
}

/// Tells a command that its robot never saw, because it was down or stayed paused.
fn missed_command(run: &Run, robot: NodeId) -> Option<Outcome> {
    let name = person(robot);
    let event = run.orders().iter().find(|it| it.node == robot)?.event.unwrap_or(run.trace.last());
    let down = format!("{name}'s robot is down when its turn comes.");
    let cause = lasting_pause(run, robot).unwrap_or(down);
    let outcome = Outcome::new(event, format!("{name} cannot propose.")).because(cause);
    Some(with_row(outcome, robot, FIRST_CAR, "Bare, never starts").failed())
}

fn lasting_pause(run: &Run, robot: NodeId) -> Option<String> {
    let is_paused =
        run.crash_or_pause(robot, run.trace.last()) == Some(DeliveryObstacle::Paused(robot));
    is_paused.then(|| format!("{}'s robot stays paused, so it takes no step.", person(robot)))
}

fn car(run: &Run) -> Outcome {
    let history = run.end.world.history();
    let ruined = history.cars.iter().find(|(_, car)| car.is_ruined());
    let number = ruined.map_or(history.current_car(), |(number, _)| *number);
    let car = history.car(number);
    let (state, cause) = match car.halves {
        _ if car.is_ruined() => ("ruined".into(), why_ruined(run)),
        [Some(color), Some(_)] => {
            (format!("all {color}"), format!("Both robots get a quorum for {color}."))
        }
        [None, None] => ("bare".into(), "Neither robot learns of a chosen color.".into()),
        [Some(color), None] | [None, Some(color)] => {
            let name = person(ROBOTS[usize::from(car.halves[0].is_some())]);
            (format!("half {color}"), format!("{name} never paints, so that half stays bare."))
        }
    };
    let painted = run.events_with_note(|note| matches!(note, Note::Painted(_))).pop();
    let event = painted.filter(|_| !car.halves.contains(&None)).unwrap_or(run.trace.last());
    let which = if history.cars.len() > 1 { format!("Car {number}") } else { "The car".into() };
    let outcome = Outcome::new(event, format!("{which} ends up {state}.")).because(cause);
    // An unfinished car can still be painted, but a ruined one cannot.
    let failures = if car.is_ruined() { 2 } else { usize::from(car.halves.contains(&None)) };
    outcome.failed_results(failures).row("car", "The car", &capitalize(&state)).lasting()
}

fn why_ruined(run: &Run) -> String {
    let settings = &run.settings.0;
    let reason = if !settings.is_paxos() {
        format!("each acceptor keeps the {} color it receives", settings.protocol.word())
    } else if settings.quorums_overlap() {
        let off = Line::ALL.iter().filter(|(line, _)| !settings.is_on(*line));
        let rules = off.filter_map(|(_, id)| RULES_OFF.iter().find(|rule| rule.line == *id));
        if let [rule] = rules.collect::<Vec<_>>()[..] {
            return format!("{}, so both colors get a quorum.", rule.title);
        }
        "several rules are switched off".to_string()
    } else {
        "quorums need not overlap when Q1 + Q2 ≤ N".to_string()
    };
    format!("Both colors get a quorum, because {reason}.")
}

/// Tells whether the nodes that are left could paint another car.
fn next_car(run: &Run) -> Outcome {
    let last = run.trace.last();
    let needed = run.settings.0.largest_quorum();
    let stops =
        Vec::from_iter(ROBOTS.into_iter().filter_map(|robot| run.crash_or_pause(robot, last)));
    let stops = obstacle_clauses(run, &stops, last);
    let [hers, his] = ROBOTS.map(|robot| Obstacles::at_end(run, robot));
    let (who, worst) = if hers.clause(run, last) == his.clause(run, last) {
        ("each robot", hers)
    } else if hers.spared(run) <= his.spared(run) {
        ("Mia", hers)
    } else {
        ("Tom", his)
    };
    let count = worst.spared(run);
    let usable = pluralize(count, "acceptor");
    let cause = match worst.clause(run, last) {
        _ if !stops.is_empty() => {
            let other = short_of_acceptors(run).unwrap_or_default();
            format!("{}, and each robot paints only its own half.{other}", english_list(&stops))
        }
        Some(faults) => capitalize(&format!("{faults}, so {who} has {usable} and needs {needed}.")),
        None => "Both robots reach every acceptor.".to_string(),
    };
    let is_tight = count == needed && count < run.settings.0.n;
    let (cell, result) = if count < needed {
        ("Cannot be finished", "The robots could not finish another car.")
    } else if is_tight {
        ("No acceptor to spare", "Another car could be painted, with no acceptor to spare.")
    } else {
        ("Can be painted", "The robots could still paint another car.")
    };
    Outcome::new(last, result)
        .because(cause)
        .row("next-car", "The next car", cell)
        .failed_results(usize::from(count < needed))
        .costing(u64::from(is_tight))
        .lasting()
}

/// Returns a sentence about a running robot that lacks a quorum in the end, after a space.
fn short_of_acceptors(run: &Run) -> Option<String> {
    let last = run.trace.last();
    let robot = ROBOTS.into_iter().find(|robot| run.crash_or_pause(*robot, last).is_none())?;
    let obstacles = Obstacles::at_end(run, robot);
    let faults = obstacles.clause(run, last)?;
    (obstacles.spared(run) < run.settings.0.largest_quorum())
        .then(|| format!(" {} lacks a quorum, because {faults}.", person(robot)))
}
