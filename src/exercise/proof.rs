//! Whether an exercise can be solved with fewer interventions: every order of events is tried, with
//! fewer crashes and lost messages, and any delay.
//!
//! That is more than a student may do, so what holds there holds for every hand-in. What is found
//! broken there proves nothing: it may need delays that nobody is allowed.

use super::{Allowed, Exercise, Goal};
use crate::check::{Bounds, Check, Expected, Timers};
use crate::lesson::lesson::AnyLesson;
use crate::link::Link;
use crate::link::intervention::{CommandSpec, split_time};
use crate::run::trace::Source;

/// What has to hold in every order so that `exercise` cannot be solved with `count` interventions.
/// `None` when orders say nothing of it, because it is about time, settings or figures.
///
/// What may be asked as often as one likes is asked of everybody once.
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
            // Who may crash a node may restart it.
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
    let commands: Vec<&'static str> = commands.into_iter().map(kept).collect();
    Some(Check {
        title: "With fewer interventions",
        params: kept(params.trim_start_matches(['/', '?']).to_string()),
        commands: commands.leak(),
        bounds,
        property: verdict.name,
        expected: Expected::Holds(0),
    })
}

/// A check is declared once and for all. Of those that are made while the page is open there are
/// few, and each is a line long.
fn kept(text: String) -> &'static str {
    text.leak()
}
