//! Searches for a solution to an exercise, within a limited number of runs. It first tries the
//! solution that the exercise's author gave, then each allowed intervention alone, and finally
//! pairs of interventions. Only a sample of moments, message delays and values of settings is
//! tried.
//!
//! The search is sound but incomplete: finding no solution does not prove that there is none. It
//! rarely matters where exactly an intervention falls between two consecutive events, so the search
//! tries at most one moment in each such gap.

use super::{BudgetEntry, Exercise, Outcome, Vocabulary, attempt};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::{ArgKind, CommandSpec};
use lesson::link::params::{Kind, Param, Params, Value, Values};
use lesson::metric::RunMeasurements;
use lesson::run::trace::{NodeInfo, Trace};
use rand_pcg::Pcg32;
use sim::random::uniform_below;
use sim::time::{Span, Time};

/// Total number of tries after which the search gives up. Every single candidate is still tried, so
/// this limits only the pairs.
const RUNS_MAX: u32 = 4_000;
/// Once a solution is known, the search for a shorter one stops after this many runs in total.
const SHORTER_MAX: u32 = 200;
/// Maximum number of moments between events at which an intervention is tried.
const MOMENTS: usize = 24;
/// Maximum number of messages in a run that are tried as targets.
const MESSAGES: usize = 60;
/// Message delays to try, in microseconds.
const DELAYS_US: [u64; 3] = [30_000, 300_000, 2_000_000];
/// An intervention is also tried this long after the last event, in microseconds.
const AFTER_US: u64 = 20_000;

/// One thing to try: the author's solution, one intervention, or one changed setting. A fault may
/// come with the intervention that repairs it, such as a crash with a later restart.
#[derive(Clone, Debug, Default)]
struct Candidate {
    interventions: Vec<String>,
    settings: Vec<(String, String)>,
}

/// A running search for a solution.
pub struct Solver {
    exercise: Exercise,
    params: Params,
    commands: Vec<CommandSpec>,
    cast: Vec<NodeInfo>,
    /// The candidates, starting with the declared solution.
    candidates: Vec<Candidate>,
    random: Pcg32,
    tried: u32,
    /// The shortest solution so far: its number of interventions, and its link.
    pub best_solution: Option<(u32, Link)>,
}

impl Solver {
    /// Starts a search for a solution to `exercise`, which belongs to `lesson`.
    pub fn new(lesson: &dyn AnyLesson, exercise: Exercise) -> Solver {
        let params = lesson.params();
        let values = params.resolve(&exercise.start.params).0;
        let commands = lesson.commands(&values);
        let trace = lesson.run(&exercise.start);
        let generator =
            Generator { trace: &trace, commands: &commands, params: &params, values: &values };
        let solution = exercise.solution.iter();
        let solution = solution.map(|solution| Candidate {
            interventions: solution.interventions.clone(),
            settings: solution.params.clone(),
        });
        let candidates = solution
            .chain(exercise.budget.iter().flat_map(|one| generator.candidates(one)))
            .collect();
        let random = Pcg32::new(1, 1);
        let cast = trace.cast;
        Solver {
            exercise,
            params,
            commands,
            cast,
            candidates,
            random,
            tried: 0,
            best_solution: None,
        }
    }

    /// Whether the exercise is solved without any intervention.
    pub fn is_solved_at_start(&self, lesson: &dyn AnyLesson) -> bool {
        self.solves(lesson, &[]).is_some()
    }

    /// Tries the next candidate. Returns false when the search is over.
    pub fn advance(&mut self, lesson: &dyn AnyLesson) -> bool {
        let count = self.candidates.len() as u32;
        let at = self.tried;
        let found = self.best_solution.as_ref().map(|(count, _)| *count);
        if found.is_some_and(|count| count < 2 || at > SHORTER_MAX) {
            return false;
        }
        self.tried += 1;
        if at < count {
            let candidate = self.candidates[at as usize].clone();
            self.keep_if_shorter(self.solves(lesson, &[&candidate]));
            return true;
        }
        // All single candidates have been tried. Go on with pairs only while there is no solution
        // at all.
        if self.best_solution.is_some() || at >= RUNS_MAX {
            return false;
        }
        // Try every pair if there are few, and a random sample otherwise.
        let pair_index = at - count;
        let (one, other) = match count.saturating_mul(count) {
            pairs if pairs > RUNS_MAX => (self.random_index(), self.random_index()),
            pairs if pair_index < pairs => (pair_index / count, pair_index % count),
            _ => return false,
        };
        if one != other {
            let pair = [one, other].map(|at| &self.candidates[at as usize]);
            self.keep_if_shorter(self.solves(lesson, &pair));
        }
        true
    }

    /// Returns the index of a random candidate.
    fn random_index(&mut self) -> u32 {
        uniform_below(&mut self.random, self.candidates.len() as u64) as u32
    }

    /// Returns the progress of the search, from 0 to 1.
    pub fn progress(&self) -> f64 {
        f64::from(self.tried) / f64::from(RUNS_MAX.max(self.candidates.len() as u32))
    }

    fn keep_if_shorter(&mut self, found: Option<(u32, Link)>) {
        let least = self.best_solution.as_ref().map_or(u32::MAX, |(count, _)| *count);
        if let Some(found) = found.filter(|(count, _)| *count < least) {
            self.best_solution = Some(found);
        }
    }

    /// If `candidates` solve the exercise, returns the number of interventions and the link.
    fn solves(&self, lesson: &dyn AnyLesson, candidates: &[&Candidate]) -> Option<(u32, Link)> {
        let mut link = self.exercise.start.clone();
        for candidate in candidates {
            link.interventions.extend(candidate.interventions.iter().cloned());
            for (name, value) in &candidate.settings {
                link = link.with_param(name, Some(value));
            }
        }
        let vocabulary =
            Vocabulary { params: &self.params, commands: &self.commands, cast: &self.cast };
        let spent = self.exercise.budget_used(&link, &vocabulary);
        if !spent.violations.is_empty() {
            return None;
        }
        let RunMeasurements { metrics, verdicts, end } = lesson.measure(&link);
        let outcome = Outcome { metrics: &metrics, verdicts: &verdicts, end };
        let attempt =
            attempt::attempt(&self.exercise, spent, None, &outcome, lesson.tables().statements);
        if !attempt.is_solved() {
            return None;
        }
        // The cheap run above records no trace, so it cannot detect forbidden repairs or check the
        // exercise's extra conditions. Confirm the solution with a full trace.
        let attempt = self.exercise.judge(&link, &lesson.run(&link), &vocabulary);
        attempt.is_solved().then_some((attempt.budget_used.count, link))
    }
}

/// Generates candidates from the exercise's initial run.
struct Generator<'t> {
    trace: &'t Trace,
    commands: &'t [CommandSpec],
    params: &'t Params,
    values: &'t Values,
}

impl Generator<'_> {
    fn candidates(&self, allowed: &BudgetEntry) -> Vec<Candidate> {
        let single = |text: String| Candidate { interventions: vec![text], ..Candidate::default() };
        let at = |time: Time, what: &str| format!("{}.{what}", time.exact());
        let verb = allowed.verb.as_str();
        let mut all = Vec::new();
        match verb {
            "set" => {
                for (name, _) in allowed.settings() {
                    let values = self.params.get(name).map(|it| sample_values(it, self.values));
                    all.extend(values.unwrap_or_default().into_iter().map(|value| Candidate {
                        settings: vec![(name.to_string(), value)],
                        ..Candidate::default()
                    }));
                }
            }
            "drop" | "dup" | "hold" => {
                all.extend(self.messages().map(|name| single(format!("0.{verb}.{name}"))));
            }
            "delay" => {
                let delays = |name: String| {
                    DELAYS_US.map(|us| single(format!("0.delay.{name}.{}", Span(us).exact())))
                };
                all.extend(self.messages().flat_map(delays));
            }
            "crash" | "pause" | "split" | "cut" => {
                let repair_verb = match verb {
                    "crash" => "restart",
                    "pause" => "resume",
                    _ => "heal",
                };
                let moments = self.moments();
                for target in self.targets(verb) {
                    for (number, time) in moments.iter().enumerate() {
                        let fault = at(*time, &format!("{verb}.{target}"));
                        all.push(single(fault.clone()));
                        let later = moments.iter().skip(number + 1).step_by(4);
                        let repair = match repair_verb {
                            "heal" => "heal".to_string(),
                            repair_verb => format!("{repair_verb}.{target}"),
                        };
                        all.extend(later.map(|later| Candidate {
                            interventions: vec![fault.clone(), at(*later, &repair)],
                            ..Candidate::default()
                        }));
                    }
                }
            }
            "clock" => {
                let settings = ["-2s,100%", "2s,100%", "0,50%", "0,200%"];
                let codes = self.trace.cast.iter().map(|info| &info.code);
                all.extend(codes.flat_map(|code| {
                    settings.map(|setting| single(format!("0.clock.{code}.{setting}")))
                }));
            }
            _ => {
                let spec = self.commands.iter().find(|spec| spec.verb == verb);
                for text in spec.map(|spec| self.sample_commands(spec)).unwrap_or_default() {
                    all.extend(self.moments().into_iter().map(|time| single(at(time, &text))));
                }
            }
        }
        all
    }

    /// Returns the moments at which to try an intervention: the midpoints of the gaps between
    /// events, and one moment after the last event. If there are many gaps, they are sampled.
    fn moments(&self) -> Vec<Time> {
        let mut times: Vec<Time> = self.trace.records.iter().map(|record| record.time).collect();
        times.dedup();
        let gaps = times.windows(2).map(|pair| Time(pair[0].0.midpoint(pair[1].0)));
        let gaps: Vec<Time> = gaps.collect();
        let stride = gaps.len().div_ceil(MOMENTS).max(1);
        let after = times.last().map(|last| Time(last.0 + AFTER_US));
        gaps.into_iter().step_by(stride).chain(after).collect()
    }

    fn messages(&self) -> impl Iterator<Item = String> + '_ {
        let code = |node: sim::NodeId| self.trace.cast[node.index()].code.as_str();
        let all = self.trace.messages.iter().filter(|it| it.copy_of.is_none() && !it.is_routine);
        all.take(MESSAGES).map(move |message| {
            let name = message.name;
            format!("{}-{}.{}", code(name.from), code(name.to), name.ordinal)
        })
    }

    /// Returns the possible targets of a fault, in link syntax.
    fn targets(&self, verb: &str) -> Vec<String> {
        let codes = || self.trace.cast.iter().map(|info| info.code.as_str());
        match verb {
            "cut" => {
                let pairs = codes().flat_map(|a| codes().map(move |b| (a, b)));
                pairs.filter(|(a, b)| a != b).map(|(a, b)| format!("{a}-{b}")).collect()
            }
            _ => codes().map(str::to_string).collect(),
        }
    }

    /// Returns the command `spec` for each node that accepts it, with a few sample arguments.
    fn sample_commands(&self, spec: &CommandSpec) -> Vec<String> {
        let codes_of = |kind: &str| -> Vec<String> {
            let all = self.trace.cast.iter().filter(|info| info.kind == kind);
            all.map(|info| info.code.clone()).collect()
        };
        let mut all: Vec<String> =
            codes_of(spec.to).into_iter().map(|code| format!("{}.{code}", spec.verb)).collect();
        for arg in spec.args {
            let values = match arg.kind {
                ArgKind::Word(values) => {
                    values.iter().take(2).map(|it| (*it).to_string()).collect()
                }
                ArgKind::Number(least, most, usual) => {
                    let mut numbers = vec![usual, least, most];
                    numbers.dedup();
                    numbers.iter().map(i64::to_string).collect()
                }
                ArgKind::Node(kind) => codes_of(kind),
                ArgKind::CardRowName(..) => Vec::new(),
            };
            let with = |text: &String| {
                values.iter().map(|value| format!("{text}.{value}")).collect::<Vec<_>>()
            };
            all = all.iter().flat_map(with).collect();
        }
        all
    }
}

/// Returns the values of a setting that are worth trying.
fn sample_values(param: &Param, values: &Values) -> Vec<String> {
    let (least, most) = param.range_for(values);
    let amounts = |all: &[i64]| -> Vec<String> {
        let within = all.iter().filter(|it| (least..=most).contains(it));
        within.map(|amount| param.text(param.value_from_amount(*amount))).collect()
    };
    match param.kind {
        Kind::Choice(words) => {
            let offered = words
                .iter()
                .filter(|(word, _)| param.is_option_available(values, Value::Choice(word)));
            offered.map(|(word, _)| (*word).to_string()).collect()
        }
        Kind::Subset(words) => words.iter().map(|(word, _)| (*word).to_string()).collect(),
        Kind::Number { .. } if most - least <= 20 => amounts(&(least..=most).collect::<Vec<_>>()),
        Kind::Number { .. } => amounts(&[least, (least + most) / 2, most]),
        Kind::Span => {
            // Durations in microseconds: 1 ms, 1.5 ms, 2 ms, 3 ms, 4 ms, 6 ms and so on, up to
            // about 49 s.
            let doubled = (0..16).map(|power| 1_000_i64 << power);
            amounts(&doubled.flat_map(|us| [us, us + us / 2]).collect::<Vec<_>>())
        }
    }
}
