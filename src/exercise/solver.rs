//! Looks for a solution of an exercise: tries the way that is declared with it, then every
//! intervention that is allowed at many moments, then pairs of them.
//!
//! What it finds is a solution; that it finds none proves nothing. Between two events the exact
//! time hardly matters, so one moment of each gap is tried.

use super::{Allowed, Exercise, Outcome, Words, attempt};
use crate::lesson::lesson::AnyLesson;
use crate::lesson::metric::Measured;
use crate::link::Link;
use crate::link::intervention::{ArgKind, CommandSpec};
use crate::link::params::{Kind, Param, Params, Value, Values};
use crate::run::trace::{Actor, Trace};
use crate::sim::random::below;
use crate::sim::time::{Span, Time};
use rand_pcg::Pcg32;

/// So many runs are made at most.
const RUNS_MAX: u32 = 4_000;
/// So many are enough to look for something shorter than the declared way.
const SHORTER_MAX: u32 = 200;
/// So many moments of a run are tried.
const MOMENTS: usize = 24;
/// So many messages of a run are tried.
const MESSAGES: usize = 60;
/// How late a message is made, in microseconds.
const LATE_US: [u64; 3] = [30_000, 300_000, 2_000_000];
/// So long after the last event something is still tried, in microseconds.
const AFTER_US: u64 = 20_000;

/// One thing to try: interventions, or settings.
#[derive(Clone, Debug, Default)]
struct Step {
    acts: Vec<String>,
    settings: Vec<(String, String)>,
}

/// A search under way.
pub struct Solver {
    exercise: Exercise,
    params: Params,
    commands: Vec<CommandSpec>,
    cast: Vec<Actor>,
    /// The declared way is the first.
    steps: Vec<Step>,
    random: Pcg32,
    tried: u32,
    /// The shortest solution so far: how much it uses, and its link.
    pub found: Option<(u32, Link)>,
}

impl Solver {
    /// A search for a solution of `exercise`, which is of `lesson`.
    pub fn new(lesson: &dyn AnyLesson, exercise: Exercise) -> Solver {
        let params = lesson.params();
        let values = params.resolve(&exercise.start.params).0;
        let commands = lesson.commands(&values);
        let trace = lesson.run(&exercise.start);
        let tools = Tools { trace: &trace, commands: &commands, params: &params, values: &values };
        let way = exercise.way.iter();
        let way = way.map(|way| Step { acts: way.acts.clone(), settings: way.params.clone() });
        let steps = way.chain(exercise.may.iter().flat_map(|one| tools.steps(one))).collect();
        let random = Pcg32::new(1, 1);
        let cast = trace.cast;
        Solver { exercise, params, commands, cast, steps, random, tried: 0, found: None }
    }

    /// Whether the exercise is solved before anybody does anything.
    pub fn is_solved_already(&self, lesson: &dyn AnyLesson) -> bool {
        self.solves(lesson, &[]).is_some()
    }

    /// Makes one more run; false when there is nothing more to try.
    pub fn advance(&mut self, lesson: &dyn AnyLesson) -> bool {
        let count = self.steps.len() as u32;
        let at = self.tried;
        let found = self.found.as_ref().map(|(count, _)| *count);
        if found.is_some_and(|count| count < 2 || at > SHORTER_MAX) {
            return false;
        }
        self.tried += 1;
        if at < count {
            let step = self.steps[at as usize].clone();
            self.note(self.solves(lesson, &[&step]));
            return true;
        }
        // A pair is no shorter than what was found alone.
        if self.found.is_some() || at >= RUNS_MAX {
            return false;
        }
        // Every pair where there are few, else some.
        let turn = at - count;
        let (one, other) = match count.saturating_mul(count) {
            pairs if pairs > RUNS_MAX => (self.any(), self.any()),
            pairs if turn < pairs => (turn / count, turn % count),
            _ => return false,
        };
        if one != other {
            let pair = [one, other].map(|at| &self.steps[at as usize]);
            self.note(self.solves(lesson, &pair));
        }
        true
    }

    /// One of the steps.
    fn any(&mut self) -> u32 {
        below(&mut self.random, self.steps.len() as u64) as u32
    }

    /// How far the search is, from 0 to 1.
    pub fn share(&self) -> f64 {
        f64::from(self.tried) / f64::from(RUNS_MAX.max(self.steps.len() as u32))
    }

    fn note(&mut self, found: Option<(u32, Link)>) {
        let least = self.found.as_ref().map_or(u32::MAX, |(count, _)| *count);
        if let Some(found) = found.filter(|(count, _)| *count < least) {
            self.found = Some(found);
        }
    }

    /// The link of these steps and how much it uses, if it solves the exercise.
    fn solves(&self, lesson: &dyn AnyLesson, steps: &[&Step]) -> Option<(u32, Link)> {
        let mut link = self.exercise.start.clone();
        for step in steps {
            link.acts.extend(step.acts.iter().cloned());
            for (name, value) in &step.settings {
                link = link.with_param(name, Some(value));
            }
        }
        let words = Words { params: &self.params, commands: &self.commands, cast: &self.cast };
        let spent = self.exercise.spent(&link, &words);
        if !spent.refused.is_empty() {
            return None;
        }
        let Measured { metrics, verdicts, end } = lesson.measure(&link);
        let outcome = Outcome { metrics: &metrics, verdicts: &verdicts, end };
        let attempt = attempt::attempt(&self.exercise, spent, None, &outcome, lesson.statements());
        let attempt = attempt.checked(&self.exercise, || lesson.run(&link));
        attempt.is_solved().then_some((attempt.spent.count, link))
    }
}

/// What a run offers to be tried.
struct Tools<'t> {
    trace: &'t Trace,
    commands: &'t [CommandSpec],
    params: &'t Params,
    values: &'t Values,
}

impl Tools<'_> {
    fn steps(&self, allowed: &Allowed) -> Vec<Step> {
        let act = |text: String| Step { acts: vec![text], ..Step::default() };
        let at = |time: Time, what: &str| format!("{}.{what}", time.exact());
        let verb = allowed.verb.as_str();
        let mut all = Vec::new();
        match verb {
            "set" => {
                for (name, _) in allowed.settings() {
                    let values = self.params.get(name).map(|it| choices(it, self.values));
                    all.extend(values.unwrap_or_default().into_iter().map(|value| Step {
                        settings: vec![(name.to_string(), value)],
                        ..Step::default()
                    }));
                }
            }
            "drop" | "dup" | "hold" => {
                all.extend(self.messages().map(|name| act(format!("0.{verb}.{name}"))));
            }
            "delay" => {
                let late = |name: String| {
                    LATE_US.map(|us| act(format!("0.delay.{name}.{}", Span(us).exact())))
                };
                all.extend(self.messages().flat_map(late));
            }
            "crash" | "pause" | "split" | "cut" => {
                let mends = match verb {
                    "crash" => "restart",
                    "pause" => "resume",
                    _ => "heal",
                };
                let moments = self.moments();
                for whom in self.targets(verb) {
                    for (number, time) in moments.iter().enumerate() {
                        let broken = at(*time, &format!("{verb}.{whom}"));
                        all.push(act(broken.clone()));
                        let later = moments.iter().skip(number + 1).step_by(4);
                        let mend = match mends {
                            "heal" => "heal".to_string(),
                            mends => format!("{mends}.{whom}"),
                        };
                        all.extend(later.map(|later| Step {
                            acts: vec![broken.clone(), at(*later, &mend)],
                            ..Step::default()
                        }));
                    }
                }
            }
            "clock" => {
                let settings = ["-2s,100%", "2s,100%", "0,50%", "0,200%"];
                let codes = self.trace.cast.iter().map(|actor| &actor.code);
                all.extend(codes.flat_map(|code| {
                    settings.map(|setting| act(format!("0.clock.{code}.{setting}")))
                }));
            }
            _ => {
                let spec = self.commands.iter().find(|spec| spec.verb == verb);
                for text in spec.map(|spec| self.commanded(spec)).unwrap_or_default() {
                    all.extend(self.moments().into_iter().map(|time| act(at(time, &text))));
                }
            }
        }
        all
    }

    /// One moment in every gap between events, or in some of them, and one after the last.
    fn moments(&self) -> Vec<Time> {
        let mut times: Vec<Time> = self.trace.records.iter().map(|record| record.time).collect();
        times.dedup();
        let gaps = times.windows(2).map(|pair| Time(pair[0].0.midpoint(pair[1].0)));
        let gaps: Vec<Time> = gaps.collect();
        let step = gaps.len().div_ceil(MOMENTS).max(1);
        let after = times.last().map(|last| Time(last.0 + AFTER_US));
        gaps.into_iter().step_by(step).chain(after).collect()
    }

    fn messages(&self) -> impl Iterator<Item = String> + '_ {
        let code = |node: crate::sim::NodeId| self.trace.cast[node.index()].code.as_str();
        let all = self.trace.letters.iter().filter(|it| it.copy_of.is_none() && !it.is_routine);
        all.take(MESSAGES).map(move |letter| {
            let name = letter.name;
            format!("{}-{}.{}", code(name.from), code(name.to), name.ordinal)
        })
    }

    /// Whom a fault may strike, as links say it.
    fn targets(&self, verb: &str) -> Vec<String> {
        let codes = || self.trace.cast.iter().map(|actor| actor.code.as_str());
        match verb {
            "cut" => {
                let pairs = codes().flat_map(|a| codes().map(move |b| (a, b)));
                pairs.filter(|(a, b)| a != b).map(|(a, b)| format!("{a}-{b}")).collect()
            }
            _ => codes().map(str::to_string).collect(),
        }
    }

    /// What may be asked of everybody, with a few arguments.
    fn commanded(&self, spec: &CommandSpec) -> Vec<String> {
        let of = |kind: &str| -> Vec<String> {
            let all = self.trace.cast.iter().filter(|actor| actor.kind == kind);
            all.map(|actor| actor.code.clone()).collect()
        };
        let mut all: Vec<String> =
            of(spec.to).into_iter().map(|code| format!("{}.{code}", spec.verb)).collect();
        for arg in spec.args {
            let words = match arg.kind {
                ArgKind::Word(words) => words.iter().take(2).map(|it| (*it).to_string()).collect(),
                ArgKind::Number(least, most, usual) => {
                    let mut numbers = vec![usual, least, most];
                    numbers.dedup();
                    numbers.iter().map(i64::to_string).collect()
                }
                ArgKind::Node(kind) => of(kind),
                ArgKind::Row(..) => Vec::new(),
            };
            let with = |text: &String| {
                words.iter().map(|word| format!("{text}.{word}")).collect::<Vec<_>>()
            };
            all = all.iter().flat_map(with).collect();
        }
        all
    }
}

/// Values of a setting that are worth trying.
fn choices(param: &Param, values: &Values) -> Vec<String> {
    let (least, most) = param.range_for(values);
    let amounts = |all: &[i64]| -> Vec<String> {
        let within = all.iter().filter(|it| (least..=most).contains(it));
        within.map(|amount| param.text(param.of(*amount))).collect()
    };
    match param.kind {
        Kind::Choice(words) => {
            let offered =
                words.iter().filter(|(word, _)| param.offers(values, Value::Choice(word)));
            offered.map(|(word, _)| (*word).to_string()).collect()
        }
        Kind::Several(words) => words.iter().map(|(word, _)| (*word).to_string()).collect(),
        Kind::Number { .. } if most - least <= 20 => amounts(&(least..=most).collect::<Vec<_>>()),
        Kind::Number { .. } => amounts(&[least, (least + most) / 2, most]),
        Kind::Span => {
            // 1 ms, 1.5 ms, 2 ms, 3 ms, 4 ms … up to a minute.
            let doubled = (0..16).map(|power| 1_000_i64 << power);
            amounts(&doubled.flat_map(|us| [us, us + us / 2]).collect::<Vec<_>>())
        }
    }
}
