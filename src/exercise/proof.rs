//! Proves that an exercise cannot be solved with fewer interventions, by model checking it with
//! fewer crashes and drops and with arbitrary delays.
//!
//! The check allows more than a student may do, such as any delay of any message. So if the
//! guarantee that the exercise asks to break holds in the check, no hand-in within those bounds
//! breaks it. A counterexample proves nothing, because it may need delays that the budget does not
//! allow.

use super::{Allowed, Exercise, Goal};
use crate::check::{Bounds, Check, Expected, Timers};
use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::link::intervention::{CommandSpec, split_time};
use crate::run::trace::Source;

/// Returns a check that, if it holds, proves that `count` interventions cannot solve `exercise`.
/// Returns `None` if a check cannot decide that: for example, if the exercise has no `break` goal,
/// depends on timing, or allows changing settings or cutting the network.
///
/// Each command in the budget is issued once to each node that accepts it, however many uses the
/// budget allows.
pub fn check(lesson: &dyn AnyLesson, exercise: &Exercise, count: u32) -> Option<Check> {
    let property = exercise.goals.iter().find_map(|goal| match goal {
        Goal::Break(name) => Some(name.as_str()),
        _ => None,
    })?;
    let start = lesson.run_within(&exercise.start, 1);
    let verdict =
        start.verdicts.iter().find(|it| it.id == Some(property) || it.name == property)?;
    let mut script = start.acts.iter().filter(|act| matches!(act.source, Source::Script(_)));
    if lesson.rests_on_time() || script.any(|act| !act.skipped) {
        return None;
    }
    let specs = lesson.commands(&lesson.params().resolve(&exercise.start.params).0);
    let spec = |verb: &str| specs.iter().find(|spec| spec.verb == verb);
    let mut commands = Vec::new();
    for given in &exercise.start.given {
        let (_, text) = split_time(given)?;
        spec(text.split('.').next().unwrap_or_default())?;
        commands.push(text.to_string());
    }
    let mut bounds = Bounds { timers: Timers::Any, ..Bounds::CALM };
    for Allowed { verb, most, .. } in &exercise.may {
        let most = u8::try_from(most.unwrap_or(count).min(count)).ok()?;
        match verb.as_str() {
            // A budget that allows a crash also allows the restart.
            "crash" => (bounds.crashes, bounds.restarts) = (most, most),
            "drop" => bounds.drops = most,
            "dup" => bounds.duplicates = most,
            "delay" | "hold" => {}
            verb => {
                let spec: &CommandSpec = spec(verb).filter(|spec| spec.args.is_empty())?;
                let asked = start.cast.iter().filter(|actor| actor.kind == spec.to);
                commands.extend(asked.map(|actor| format!("{verb}.{}", actor.code)));
            }
        }
    }
    let params = Link { params: exercise.start.params.clone(), ..Link::default() }.to_string();
    let commands: Vec<&'static str> = commands.into_iter().map(leak).collect();
    Some(Check {
        title: "With fewer interventions",
        params: leak(params.trim_start_matches(['/', '?']).to_string()),
        commands: commands.leak(),
        bounds,
        property: verdict.name,
        expected: Expected::Holds(0),
    })
}

/// Leaks `text`, because a `Check` holds `'static` data. The page builds few checks at run time,
/// and each is about one line long.
fn leak(text: String) -> &'static str {
    text.leak()
}
