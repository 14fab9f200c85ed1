//! Proves that an exercise cannot be solved within a given number of interventions, using up to
//! 20,000 model checks. This works only if the goal is to break a guarantee, and the student may
//! use only commands and message faults.
//!
//! The proof runs one model check for each possible sequence of commands. A sequence interleaves
//! the exercise's own commands with commands that the student could add, with any arguments.
//!
//! Each check covers all message faults: a message may be lost, duplicated or delayed without
//! limit, and a timer may fire at any moment. The proof succeeds if the guarantee holds in every
//! check.
//!
//! There is no proof for an exercise that allows other faults, such as crashes, because the checker
//! would miss some possible runs. For example, a student can crash a node in the middle of a step.
//! A crash or a pause can also cause commands to be lost or reordered. And a guarantee may depend
//! on which connections are cut.

use crate::exercise::{BudgetEntry, Exercise, Goal};
use lesson::AnyLesson;
use lesson::check::{Bounds, Check, DeliveryMode, ExpectedResult, TimerModel};
use lesson::link::Link;
use lesson::link::intervention::{ArgKind, CommandSpec, canonicalize, split_time};
use lesson::run::trace::{InterventionSource, NodeInfo, Trace};
use sim::sorted::sort_by_key;

/// Maximum number of checks in a proof.
const CHECKS_MAX: usize = 20_000;

/// The message faults. Every check covers any number of them.
const MESSAGE_FAULTS: [&str; 5] = ["drop", "dup", "delay", "hold", "deliver"];

/// The possible command sequences of an exercise, each of which gets a model check.
pub(super) struct Interleavings<'e> {
    exercise: &'e Exercise,
    guarantee: &'static str,
    cast: Vec<NodeInfo>,
    /// The commands that the exercise itself provides (`given=` in its link), in order of time.
    given: Vec<String>,
    /// The kinds of command that the student may add, each with its maximum number of uses.
    entries: Vec<(&'e BudgetEntry, CommandSpec, u32)>,
}

/// The beginning of a sequence of commands.
#[derive(Clone)]
struct Sequence {
    commands: Vec<&'static str>,
    /// Number of given commands in it.
    given: usize,
    /// Number of uses of each of `Interleavings::entries`.
    uses: Vec<u32>,
}

impl<'e> Interleavings<'e> {
    /// Returns `None` if a student could produce a run that the model checks would miss.
    pub(super) fn new(lesson: &dyn AnyLesson, exercise: &'e Exercise) -> Option<Self> {
        let values = lesson.params().resolve(&exercise.start.params).0;
        let Trace { verdicts, interventions, complaints, cast, .. } =
            lesson.run_within(&exercise.start, 1);
        let has_script = interventions
            .iter()
            .any(|it| matches!(it.source, InterventionSource::Script(_)) && !it.skipped);
        if has_script || !complaints.is_empty() || !exercise.definition_errors.is_empty() {
            return None;
        }
        // A check can prove only invariants, not guarantees about the end of a run. Its network
        // never empties, because delivered messages stay there to model duplicates.
        let verdict = exercise.goals.iter().find_map(|goal| {
            let Goal::Break(name) = goal else { return None };
            let verdict = verdicts.iter().find(|it| it.id == Some(name) || it.name == name)?;
            Some(verdict)
                .filter(|it| it.when == "always" && lesson.checker_covers(&values, it.name))
        })?;
        let specs = lesson.commands(&values);
        let spec = |verb: &str| specs.iter().find(|spec| spec.verb == verb).copied();
        let mut given = Vec::new();
        for text in &exercise.start.given_interventions {
            let text = canonicalize(&specs, &cast, text);
            let (time, text) = split_time(&text)?;
            let verb = text.split('.').next()?;
            if !MESSAGE_FAULTS.contains(&verb) {
                // Give up if this is not a command, or if it has the same time as an earlier one.
                // The checker cannot give two commands the same timestamp.
                spec(verb).filter(|_| given.iter().all(|(other, _)| *other != time))?;
                given.push((time, text.to_string()));
            }
        }
        sort_by_key(&mut given, |(time, _)| *time);
        let given = given.into_iter().map(|(_, text)| text).collect();
        let mut entries = Vec::new();
        for one in exercise.budget.iter().filter(|one| !MESSAGE_FAULTS.contains(&one.verb.as_str()))
        {
            let spec = spec(&one.verb)?;
            let is_text = |kind| matches!(kind, ArgKind::Word(_) | ArgKind::CardRowName(..));
            let is_countable = !spec.args.iter().any(|arg| is_text(arg.kind));
            entries.push((one, spec, one.max_uses.filter(|_| is_countable)?));
        }
        Some(Interleavings { exercise, guarantee: verdict.name, cast, given, entries })
    }

    /// Returns the checks for hand-ins with at most `count` commands, or `None` if there are too
    /// many. Only maximal sequences get a check, because a check also covers every prefix.
    ///
    /// The texts of the checks are leaked, because a `Check` holds `'static` data. At the limit,
    /// that is about 2 MB.
    pub(super) fn checks(&self, count: u32) -> Option<Vec<Check>> {
        let given: Vec<&'static str> = self.given.iter().cloned().map(leak).collect();
        let choices = self.entries.iter().map(|(one, spec, _)| self.commands(one, spec));
        let choices: Vec<Vec<&'static str>> = choices.collect::<Option<_>>()?;
        let uses = vec![0; self.entries.len()];
        let mut open = vec![Sequence { commands: Vec::new(), given: 0, uses }];
        let mut complete = Vec::new();
        while let Some(sequence) = open.pop() {
            let before = open.len();
            let extended = |command: &'static str| Sequence {
                commands: [&sequence.commands[..], &[command]].concat(),
                ..sequence.clone()
            };
            if let Some(command) = given.get(sequence.given) {
                open.push(Sequence { given: sequence.given + 1, ..extended(command) });
            }
            let has_room = sequence.uses.iter().sum::<u32>() < count;
            for (at, (.., most)) in self.entries.iter().enumerate() {
                for command in choices[at].iter().filter(|_| has_room && sequence.uses[at] < *most)
                {
                    let mut next = extended(command);
                    next.uses[at] += 1;
                    open.push(next);
                }
            }
            // The checker counts commands in a byte.
            let is_too_long = sequence.commands.len() > u8::MAX.into();
            if open.len() == before {
                complete.push(sequence.commands);
            }
            if is_too_long || open.len() + complete.len() > CHECKS_MAX {
                return None;
            }
        }
        let params = Link { params: self.exercise.start.params.clone(), ..Link::default() };
        let params = leak(params.to_string().trim_start_matches(['/', '?']).to_string());
        let check = |commands: Vec<&'static str>| Check {
            id: "",
            title: "With fewer interventions",
            params,
            commands: commands.leak(),
            bounds: Bounds {
                delivery_mode: DeliveryMode::Redeliverable,
                timers: TimerModel::FireAnytime,
                ..Bounds::NO_FAULTS_OR_TIMERS
            },
            guarantee: self.guarantee,
            expected: ExpectedResult::HoldsInStates(0),
        };
        Some(complete.into_iter().map(check).collect())
    }

    /// Returns every command that the entry `allowed` covers, or `None` if there are too many.
    fn commands(&self, allowed: &BudgetEntry, spec: &CommandSpec) -> Option<Vec<&'static str>> {
        let codes = |kind: &'static str| {
            self.cast.iter().filter(move |it| it.kind == kind).map(|it| it.code.clone())
        };
        let is_allowed = |code: &String| {
            allowed.allowed_targets.is_empty() || allowed.allowed_targets.contains(code)
        };
        let mut all: Vec<String> =
            codes(spec.to).filter(is_allowed).map(|code| format!("{}.{code}", spec.verb)).collect();
        for arg in spec.args {
            let values: Vec<String> = match arg.kind {
                ArgKind::Number(least, most, _) => {
                    (least..=most).take(CHECKS_MAX + 1).map(|it| it.to_string()).collect()
                }
                ArgKind::Node(kind) => codes(kind).collect(),
                ArgKind::Word(_) | ArgKind::CardRowName(..) => return None,
            };
            if all.len() * values.len() > CHECKS_MAX {
                return None;
            }
            let longer = all.iter().flat_map(|it| values.iter().map(move |w| format!("{it}.{w}")));
            all = longer.collect();
        }
        Some(all.into_iter().map(leak).collect())
    }
}

fn leak(text: String) -> &'static str {
    text.leak()
}
