//! Tells what Mia and Tom got in any run, and the state in which the car and the acceptors end.

use super::Run;
use super::causes::{usable_acceptors, why_given_up, why_painted};
use super::facts::requests::{Fate, Request, requests};
use super::facts::round::Round;
use crate::engine::algorithm::Line;
use crate::engine::ballot::{Car, FIRST_CAR, for_car};
use crate::engine::cast::{ROBOTS, person};
use crate::engine::message::Note;
use crate::engine::proposer::TIMEOUT;
use crate::kit::words::capitalize;
use crate::lesson::algorithm::Named;
use crate::lesson::telling::Outcome;
use crate::lesson::{Choice, pluralize};
use crate::run::trace::PlannedIntervention;
use crate::settings::Settings;
use crate::sim::{NodeId, Status};
use crate::text::rules_off::RULES_OFF;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let requests = requests(run.end);
    let mut all = Vec::new();
    for robot in ROBOTS {
        if requests.iter().all(|request| request.id.at != robot) {
            all.extend(missed_command(run, robot));
        }
        for (index, request) in requests.iter().enumerate().filter(|(_, it)| it.id.at == robot) {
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
    let name = person(request.id.at);
    let car = for_car(request.id.number);
    let tries = request.tries;
    let round = Round::of(run.end, request.ballot?)?;
    let chosen = run.at(request.ended, |shot| request.chosen(shot, run.settings.0.q2));
    let choice = chosen.map(|color| format!(", although {color} is chosen")).unwrap_or_default();
    let unpainted = format!("{name} paints nothing{car}{choice}.");
    let (cell, result, cause) = match request.fate {
        Fate::Painted(color) => {
            let delay = delay(run, request);
            let cell = capitalize(&format!("{color}{delay}"));
            let result = format!("{name} paints {color}{car}{delay}.");
            (cell, result, why_painted(run, request, &round, color))
        }
        Fate::GaveUp => {
            let result = format!("{name} gives up after {tries} tries{car}{choice}.");
            ("Bare, gives up".into(), result, why_given_up(run, &round))
        }
        Fate::Crashed => {
            let cause = format!("{name}'s robot crashes and forgets its proposal.");
            ("Bare, interrupted".into(), unpainted, cause)
        }
        Fate::Open => {
            let cause = lasting_pause(run, request.id.at).unwrap_or_default();
            ("Bare, interrupted".into(), unpainted, cause)
        }
    };
    let outcome = Outcome::new(request.ended, result).because(cause);
    let outcome = match request.fate {
        Fate::Painted(_) if delay(run, request).is_empty() => outcome,
        Fate::Painted(_) => outcome.costing(u64::from(tries)),
        _ => outcome.failed(),
    };
    Some(with_row(outcome, request.id.at, request.id.number, &cell))
}

fn delay(run: &Run, request: &Request) -> String {
    if request.tries > 1 {
        return format!(" on try {}", request.tries);
    }
    let painted = run.trace.record(request.ended).time;
    let times = commands(run, request.id.at).filter_map(|command| command.time);
    let ordered = times.filter(|time| *time < painted).max();
    let is_late = ordered.is_some_and(|time| painted.since(time) > TIMEOUT);
    if is_late { ", but late".into() } else { String::new() }
}

/// Returns the commands for `robot`, including those that it never saw.
fn commands<'r>(run: &Run<'r>, robot: NodeId) -> impl Iterator<Item = &'r PlannedIntervention> {
    let all = run.orders().into_iter();
    all.filter(move |order| order.node == robot).map(|order| order.act)
}

/// Tells a command that its robot never saw, because it was down or stayed paused.
fn missed_command(run: &Run, robot: NodeId) -> Option<Outcome> {
    let name = person(robot);
    let event = commands(run, robot).next()?.event.unwrap_or(run.trace.last());
    let down = format!("{name}'s robot is down when its turn comes.");
    let cause = lasting_pause(run, robot).unwrap_or(down);
    let outcome = Outcome::new(event, format!("{name} cannot propose.")).because(cause);
    Some(with_row(outcome, robot, FIRST_CAR, "Bare, never starts").failed())
}

fn lasting_pause(run: &Run, robot: NodeId) -> Option<String> {
    let is_paused = run.end.status(robot) == Status::Paused;
    is_paused.then(|| format!("{}'s robot stays paused, so it takes no step.", person(robot)))
}

fn car(run: &Run) -> Outcome {
    let history = run.end.world.history();
    let car = history.car(history.current_car());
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
    let painted = run.events(|note| matches!(note, Note::Painted(_))).pop();
    let event = painted.filter(|_| !car.halves.contains(&None)).unwrap_or(run.trace.last());
    let outcome = Outcome::new(event, format!("The car ends up {state}.")).because(cause);
    // An unfinished car can still be painted, but a ruined one cannot.
    let failures = if car.is_ruined() { 2 } else { usize::from(car.halves.contains(&None)) };
    outcome.failures(failures).row("car", "The car", &capitalize(&state)).lasting()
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

/// Says why unsafe settings do not guarantee that a car gets painted in one color.
fn weakness(settings: &Settings) -> &'static str {
    if !settings.is_paxos() {
        "one phase cannot ensure that they both paint the same color"
    } else if settings.quorums_overlap() {
        "with a rule off, Paxos no longer guarantees a single color"
    } else {
        "their quorums need not overlap"
    }
}

/// Tells whether the nodes that are left could paint another car.
fn next_car(run: &Run) -> Outcome {
    let last = run.trace.last();
    let needed = run.settings.0.largest_quorum();
    let worst = ROBOTS.into_iter().min_by_key(|robot| usable_acceptors(run, *robot).0);
    let robot = worst.unwrap_or(ROBOTS[0]);
    let (count, faults) = usable_acceptors(run, robot);
    let stopped = ROBOTS.into_iter().find(|robot| !run.end.world.is_up(*robot));
    let is_alike = usable_acceptors(run, ROBOTS[0]) == usable_acceptors(run, ROBOTS[1]);
    let who = if is_alike { "each robot" } else { person(robot) };
    let reach = format!("{who} reaches {}", pluralize(count, "acceptor"));
    let cause = match (stopped, faults) {
        (Some(robot), _) => {
            let state = if run.end.status(robot) == Status::Down { "down" } else { "paused" };
            format!(
                "{}'s robot stays {state}, and each robot paints only its own half.",
                person(robot)
            )
        }
        (None, Some(faults)) => format!("{faults}, so {reach} and needs {needed}."),
        (None, None) if !run.settings.0.is_safe() => {
            format!("Both robots reach every acceptor, but {}.", weakness(&run.settings.0))
        }
        (None, None) => "Both robots reach every acceptor.".to_string(),
    };
    let is_blocked = stopped.is_some() || count < needed;
    let is_tight = count == needed && count < run.settings.0.n;
    let (cell, result) = if is_blocked {
        ("Cannot be finished", "The robots could not finish another car.")
    } else if is_tight {
        ("No acceptor to spare", "Another car could be painted, with no acceptor to spare.")
    } else if !run.settings.0.is_safe() {
        ("Can be painted", "Another car could be painted, but its halves might not match.")
    } else {
        ("Can be painted", "The robots could still paint another car.")
    };
    Outcome::new(last, result)
        .because(cause)
        .row("next-car", "The next car", cell)
        .failures(usize::from(is_blocked))
        .costing(u64::from(is_tight))
        .lasting()
}
