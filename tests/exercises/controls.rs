//! Solves every exercise with nothing but the choices that its controls offer.

use super::{HAND_INS, count_like_lines};
use course::exercise::assignment::{reference_solution, variant_id};
use course::exercise::parse_all;
use lesson::link::Link;
use lesson::live::{AnyIntervention, Target as Aim};
use lesson::run::trace::FaultIntervalKind;
use lesson::{Arg, ArgKind, Value};
use session::controls::{
    self, ControlChoice, InterventionControl, MessageFilter, POSTPONE_DELAYS_MS, slider_stops,
};
use session::{Action, Edit, Move, Session, Set};
use sim::fault::MessageFault;
use sim::{NodeId, Span, Time};
use test_catalog::catalog;
use testing::page::send;
use view::Target;

fn open(link: &str) -> Session {
    Session::open(&catalog(), catalog().normalize(Link::parse(link))).expect(link)
}

fn apply(session: &Session, action: impl Into<Action>) -> Session {
    send(&catalog(), session, action)
}

fn insert(session: &Session, text: &str) -> Session {
    apply(session, Edit::AddTimed(text.to_string()))
}

fn picks(session: &Session, control: InterventionControl) -> Vec<ControlChoice> {
    controls::choices(session, control, MessageFilter::default())
}

fn is_solved(session: &Session) -> bool {
    session.teaching().attempt().is_some_and(|it| it.is_solved())
}

fn nearest(stops: Vec<i64>, wanted: i64) -> i64 {
    stops.into_iter().min_by_key(|stop| stop.abs_diff(wanted)).expect("a stop")
}

/// Returns the interventions of `solved`, each with the time at which it takes effect, in order.
fn plan(solved: &Session) -> Vec<(Time, AnyIntervention)> {
    let trace = &solved.trace;
    let step = |text: &String| {
        let (time, intervention) =
            AnyIntervention::parse(&solved.declared.commands, &trace.cast, text).expect(text);
        let effect = match &intervention {
            AnyIntervention::MessageFault(name, _) => {
                trace.messages.iter().find(|it| it.name == *name).map(|it| it.sent_at)
            }
            AnyIntervention::CrashAfter(Aim::Node(node), _) => {
                let crash = trace
                    .fault_intervals
                    .iter()
                    .find(|it| it.kind == FaultIntervalKind::Down(*node));
                crash.map(|it| trace.record(it.start_event).time)
            }
            _ => None,
        };
        (effect.unwrap_or(time), intervention)
    };
    let mut all: Vec<_> = solved.link.interventions.iter().map(step).collect();
    all.sort_by_key(|(time, _)| *time);
    all
}

/// Returns the intervention nearest to `intervention` at `time` that the controls offer at the
/// cursor.
fn offered(
    session: &Session,
    time: Time,
    intervention: &AnyIntervention,
) -> Option<(Time, AnyIntervention)> {
    let allowed = controls::allowed_controls(session);
    let own = allowed.iter().find(|it| it.verb() == Some(intervention.verb()));
    let control = *own.or(allowed.iter().find(|it| **it == InterventionControl::Repair))?;
    let filter = match intervention {
        AnyIntervention::MessageFault(name, _) => {
            MessageFilter { from: Some(name.from), to: Some(name.to) }
        }
        _ => MessageFilter::default(),
    };
    let all = controls::choices(session, control, filter);
    let now = session.intervention_time();
    if let Some((at, intervention)) =
        all.iter().filter_map(|it| it.intervention.clone()).find(|it| it.1 == *intervention)
    {
        let mut later = POSTPONE_DELAYS_MS.iter().map(|ms| at.after(Span(ms * 1_000)));
        return Some((
            later.rfind(|it| control.can_be_postponed() && *it <= time).unwrap_or(at),
            intervention,
        ));
    }
    let has = |target| all.iter().any(|it| it.target == Some(target) && it.intervention.is_none());
    let nodes = |side: &[Aim]| side.iter().filter_map(Aim::node).collect::<Vec<NodeId>>();
    let has_all = |side: &[Aim]| nodes(side).into_iter().all(|it| has(Target::Node(it)));
    let made = match (control, intervention) {
        (_, AnyIntervention::Partition(sides)) if has_all(&sides[0]) => {
            controls::allowed_split(session, &nodes(&sides[0]))?
        }
        (_, AnyIntervention::CutConnections(from, to)) if has_all(from) => {
            controls::allowed_cut(session, &nodes(from), &nodes(to))?
        }
        (_, AnyIntervention::SetClock(Aim::Node(node), ..)) if has(Target::Node(*node)) => {
            intervention.clone()
        }
        (
            InterventionControl::Command(spec),
            AnyIntervention::Command(Aim::Node(node), verb, args),
        ) if has(Target::Node(*node)) => {
            let args =
                args.iter().zip(spec.args).map(|(arg, spec)| offered_argument(arg, spec.kind));
            AnyIntervention::command(*node, verb, args.collect::<Option<Vec<Arg>>>()?)
        }
        (_, AnyIntervention::MessageFault(name, MessageFault::Delay(span))) => {
            let (id, message) = (0..).zip(&session.trace.messages).find(|it| it.1.name == *name)?;
            let ms = nearest(controls::delay_stops(), span.0 as i64 / 1_000);
            let delay =
                AnyIntervention::MessageFault(*name, MessageFault::Delay(Span(ms as u64 * 1_000)));
            return has(Target::Message(id)).then_some((message.sent_at, delay));
        }
        _ => return None,
    };
    Some((now, made))
}

fn offered_argument(arg: &Arg, kind: ArgKind) -> Option<Arg> {
    match (arg, kind) {
        (Arg::Number(number), ArgKind::Number(least, most, _)) => {
            Some(Arg::Number(nearest(slider_stops(least, most), *number)))
        }
        (Arg::Word(word), ArgKind::Word(words)) if !words.contains(&word.as_str()) => None,
        _ => Some(arg.clone()),
    }
}

fn with_settings_of(mut session: Session, solved: &Session) -> Session {
    for param in solved.declared.params.iter() {
        let text = match solved.declared.values.get(param.name) {
            value if value == session.declared.values.get(param.name) => continue,
            Value::Span(span) => {
                let (least, most) = param.range_for(&session.declared.values);
                let stops = slider_stops(least / 1_000, most / 1_000);
                format!("{}ms", nearest(stops, span.0 as i64 / 1_000))
            }
            value => param.text(value),
        };
        session = apply(&session, Set::Param(param.name, Some(text)));
    }
    session
}

/// Enters `solution` as a learner would who starts at the opening of `exercise`.
fn enter(exercise: &str, solution: &Link) -> Result<(), String> {
    let start = open(exercise);
    let link = start.exercise().expect(exercise).attempt_link(solution);
    let solved = Session::open(&catalog(), link).expect(exercise);
    let mut session = with_settings_of(start.clone(), &solved);
    // An intervention that is due after the end of the run moves up, and the later ones with it.
    let mut moved_us = 0;
    for (due, intervention) in plan(&solved) {
        let time = Time(due.0 - moved_us);
        let failure =
            |what: &str| format!("{exercise}: {} {what}", intervention.text(&start.trace.cast));
        if time < start.intervention_time() {
            return Err(failure("comes before the opening"));
        }
        if session.is_playing() && !is_solved(&session) {
            return Err(failure("is not waited for"));
        }
        session = apply(&session, Move::To(session.trace.event_at(time)));
        let (at, made) =
            offered(&session, time, &intervention).ok_or_else(|| failure("is not offered"))?;
        if session.cursor() == session.trace.last() {
            moved_us += time.0.saturating_sub(at.0);
        }
        session = insert(&session, &made.text_at(at, &start.trace.cast));
    }
    if is_solved(&session) {
        Ok(())
    } else {
        Err(format!("{} fails", session.teaching().hand_in_link()))
    }
}

#[test]
fn the_first_solution_of_every_exercise_can_be_entered() {
    let enter_first = |block: &str| {
        let exercise = block.lines().next().expect("an exercise");
        let line = block.lines().find(|line| line.starts_with("yes ")).expect(exercise);
        enter(exercise, &Link::parse(line.split(' ').nth(2).expect(line))).err()
    };
    let wrong: Vec<String> = HAND_INS.split("\n\n").filter_map(enter_first).collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn the_solutions_of_variants_can_be_entered() {
    let catalog = catalog();
    let mut wrong = Vec::new();
    for listed in catalog.listed() {
        for original in parse_all(listed.about.name, listed.exercises_txt) {
            let practice = 1..=count_like_lines(listed.exercises_txt, &original.id);
            let practice = practice.map(|number| format!("{}.{number}", original.id));
            for id in practice.chain([variant_id(&original.id, "s1001")]) {
                let link = format!("{}?exercise={id}", listed.about.name);
                let variant = catalog.exercise(&Link::parse(&link));
                let solution = variant.as_ref().and_then(reference_solution);
                wrong.extend(solution.and_then(|it| enter(&link, &it).err()));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_held_message_is_not_offered_again() {
    let start = apply(&open("quorum?exercise=new-then-old"), Move::End);
    let held = apply(&insert(&start, "5ms.hold.A-B.1"), Move::End);
    let interventions =
        picks(&held, InterventionControl::Hold).into_iter().filter_map(|it| it.intervention);
    let texts: Vec<String> =
        interventions.map(|(_, intervention)| intervention.text(&held.trace.cast)).collect();
    assert!(texts.contains(&"hold.A-C.1".into()) && !texts.contains(&"hold.A-B.1".into()));
}

#[test]
fn an_intervention_without_effect_costs_nothing() {
    for (link, intervention) in [
        ("quorum?exercise=new-then-old&do=5ms.hold.A-B.1", "50ms.hold.A-B.1"),
        ("quorum?exercise=new-then-old", "50ms.hold.A-B.1"),
        ("quorum?exercise=lost-write&do=20ms.crash.A", "30ms.crash.A"),
        ("quorum?goal=break.fresh&may=split.2&do=1ms.split.A", "2ms.split.A"),
    ] {
        let before = open(link);
        let after = insert(&before, intervention);
        assert!(
            after.solving.refusal_reason().is_some() && after.link == before.link,
            "{link}: {intervention}"
        );
    }
}

#[test]
fn the_run_plays_once_the_task_needs_no_further_action() {
    let crashed = insert(&open("paxos?exercise=erase-witness"), "200ms.crash.C");
    assert!(!crashed.is_playing() && insert(&crashed, "200ms.restart.C").is_playing());
    assert!(insert(&open("2pc?exercise=blocked"), "30ms.crash.N1").is_playing());
}

#[test]
fn a_fault_is_taken_back_with_its_repair() {
    let session = open("paxos?exercise=erase-witness&do=250ms.restart.C~200ms.crash.C");
    assert_eq!(apply(&session, Edit::Remove(1)).link.interventions, [""; 0]);
    assert_eq!(apply(&session, Edit::Remove(0)).link.interventions, ["200ms.crash.C"]);
}

#[test]
fn a_clock_can_be_adjusted_after_the_run_has_played() {
    let tried = open("version-vector?exercise=wrong-clock&do=0.clock.A.1s,100%25");
    let adjustment = Action::Edit(Edit::SetClock(NodeId(0), 3_000_000, 1_000_000));
    assert!(is_solved(&apply(&apply(&tried, Move::End), adjustment)));
}

/// Without the write, Clinic C sends no ACK, so its Read becomes its second message to Clinic A.
#[test]
fn a_fault_stays_on_its_message_when_an_earlier_one_is_added() {
    let held = open("quorum?exercise=new-then-old&do=40ms.hold.C-A.3~5ms.hold.A-B.1");
    let solved = insert(&held, "5ms.hold.A-C.1");
    assert!(is_solved(&solved) && solved.is_playing());
    assert_eq!(apply(&solved, Edit::Remove(2)).link.interventions, held.link.interventions);
}
