//! **Your run**: whether a change of settings has changed the outcome of the learner's run so far.

use super::demonstration::has_same_script;
use super::same_results::have_same_results;
use super::{Demonstration, DemonstrationRun, Outcome, TradeOffs};
use crate::settings::change::REACH_MS;
use crate::{Session, TradeOffsView};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, RecordKind, VerdictStatus};
use lesson::text::capitalize;
use sim::NodeId;
use sim::time::Time;
use std::rc::Rc;

/// A time after the end of any run.
pub(super) const END: Time = Time(u64::MAX);

/// Something bad, and its events in the run before and in the run now.
struct Finding {
    happens: String,
    absent: String,
    /// The words before them. The statement of a guarantee may be in the past tense.
    lead: &'static str,
    events: [Vec<u32>; 2],
}

/// The learner's run before a change and now.
pub struct OwnRunComparison {
    traces: [Rc<Trace>; 2],
    /// The most important first.
    findings: Vec<Finding>,
    /// The latest time to compare. In free play, the run before ends soon after the change.
    until: Option<Time>,
    /// Whether the settings alone explain the differences.
    is_attributable: bool,
}

impl OwnRunComparison {
    fn new(declared: TradeOffs, traces: [Rc<Trace>; 2], until: Option<Time>) -> OwnRunComparison {
        let statements = traces[1].plain_statements();
        let broken = |trace: &Trace, name: &str| {
            let verdict = trace.verdicts.iter().find(|verdict| verdict.name == name);
            match verdict.map(|verdict| &verdict.status) {
                Some(VerdictStatus::Broken(event, _)) => vec![*event],
                _ => Vec::new(),
            }
        };
        let mut verdicts: Vec<_> = traces.iter().flat_map(|trace| &trace.verdicts).collect();
        // A guarantee that this run does not judge has not begun to hold.
        verdicts.retain(|verdict| is_judged(&traces[1], verdict.name));
        sim::sorted::sort_by_key(&mut verdicts, |it| statements.importance_rank(it.name));
        let guarantees = verdicts.iter().map(|verdict| Finding {
            happens: statements.violation_text(verdict.name, verdict.title),
            absent: (statements.absent_text(verdict.name))
                .map_or_else(|| format!("“{}” holds", verdict.title), String::from),
            lead: "this time",
            events: traces.each_ref().map(|trace| broken(trace, verdict.name)),
        });
        let happenings = declared.happenings.iter().map(|it| Finding {
            happens: it.occurred_text.to_string(),
            absent: it.absent_text.to_string(),
            lead: "now",
            events: (traces.each_ref())
                .map(|trace| (0..=trace.last()).filter(|at| (it.occurs_at)(trace, *at)).collect()),
        });
        let findings = happenings.chain(guarantees).collect();
        OwnRunComparison { traces, findings, until, is_attributable: true }
    }

    /// Keeps the findings that are as frequent in `seen`, the run that the learner had before, as
    /// in the run that stands for it. They differ if the change has adapted the script.
    fn agreeing_with(mut self, declared: TradeOffs, seen: &Rc<Trace>) -> OwnRunComparison {
        if !Rc::ptr_eq(seen, &self.traces[0]) {
            let scripts =
                OwnRunComparison::new(declared, [seen.clone(), self.traces[0].clone()], None);
            for (differing, _) in scripts.differences(END) {
                self.findings.retain(|finding| finding.happens != differing.happens);
            }
        }
        self
    }

    /// Returns the main difference. Something new or gone matters more than another number.
    fn difference(&self, time: Time) -> Option<(&Finding, [usize; 2])> {
        self.differences(time).min_by_key(|(_, counts)| !counts.contains(&0))
    }

    /// Returns the findings whose numbers differ up to `time`, with those numbers. The lower number
    /// must be final, or one run has merely got there sooner.
    fn differences(&self, time: Time) -> impl Iterator<Item = (&Finding, [usize; 2])> {
        let time = self.until.map_or(time, |until| until.min(time));
        // Free play has no end, so there a number is final once it lasts for a moment.
        let end = self.traces[1]
            .live()
            .map_or(END, |run| time.after(run.setup.span_of_screen_ms(REACH_MS)));
        self.findings.iter().filter_map(move |finding| {
            let counts = [0, 1].map(|side| self.count(finding, side, time));
            let better = usize::from(counts[1] < counts[0]);
            let is_final = counts[better] == self.count(finding, better, end);
            (counts[0] != counts[1] && is_final).then_some((finding, counts))
        })
    }

    fn count(&self, finding: &Finding, side: usize, until: Time) -> usize {
        let is_past = |at: &&u32| self.traces[side].record(**at).time <= until;
        finding.events[side].iter().filter(is_past).count()
    }

    /// Returns the words after "Your run:" at the moment that `session` shows, if the outcome has
    /// changed by then.
    pub fn sentence(&self, session: &Session) -> Option<String> {
        if !self.is_attributable || session.settings().withholds_outcome() {
            return None;
        }
        let (finding, counts) = self.difference(session.trade_offs().compared_time())?;
        // An improvement alone would hide what it has cost.
        let worse = self
            .differences(session.trade_offs().compared_time())
            .find(|(_, [before, _])| *before == 0);
        let but = worse.map(|(it, _)| format!(", but {}", it.happens)).unwrap_or_default();
        Some(match counts {
            [0, _] => format!("{} {}.", finding.lead, finding.happens),
            [_, 0] => format!("{} {}{but}.", finding.lead, finding.absent),
            [before, now] => format!("{} {}, not {}.", finding.happens, times(now), times(before)),
        })
    }

    /// Returns the outcome of each side at the difference, and the time at which it shows.
    fn outcomes(&self, time: Time) -> Option<([Outcome; 2], usize, Time)> {
        let (finding, counts) = self.difference(time)?;
        let worse = usize::from(counts[1] > counts[0]);
        let last =
            finding.events[worse][if counts[1 - worse] == 0 { 0 } else { counts[worse] - 1 }];
        let stop = self.traces[worse].record(last).time;
        let outcomes = [0, 1].map(|side| {
            let event = if side == worse { last } else { self.traces[side].event_at(stop) };
            let count = finding.events[side].iter().filter(|at| **at <= event).count();
            let text = match count {
                0 => finding.absent.clone(),
                _ if counts[1 - worse] == 0 => finding.happens.clone(),
                count => format!("{} {}", finding.happens, times(count)),
            };
            let mark = if side == worse { "worse" } else { "" };
            Outcome::new(event, mark, format!("{}.", capitalize(&text)))
        });
        Some((outcomes, worse, stop))
    }
}

fn is_judged(trace: &Trace, guarantee: &str) -> bool {
    let verdict = trace.verdicts.iter().find(|verdict| verdict.name == guarantee);
    verdict.is_some_and(|it| !matches!(it.status, VerdictStatus::Unjudged(_)))
}

fn times(count: usize) -> String {
    match count {
        1 => "once".to_string(),
        2 => "twice".to_string(),
        count => format!("{count} times"),
    }
}

impl TradeOffsView<'_> {
    /// Compares this run with the one before the latest change. Returns `None` if that change has
    /// removed some of the learner's actions.
    pub fn compare_own_run(self, declared: TradeOffs) -> Option<OwnRunComparison> {
        let before = self.settings().before().filter(|before| before.removed.is_empty())?;
        let until = self.live().map(|_| before.changed_at);
        let traces = [self.settings().comparable_run(before), self.trace().clone()];
        let is_attributable = self.is_attributable(before, &traces[0]);
        let run =
            OwnRunComparison::new(declared, traces, until).agreeing_with(declared, &before.trace);
        Some(OwnRunComparison { is_attributable, ..run })
    }

    /// Says that the latest change has replayed free play, unless there was nothing to replay.
    pub fn replay_notice(self, declared: TradeOffs) -> Option<String> {
        let before = self.settings().before().filter(|_| self.live().is_some())?;
        let settings = self.latest_settings_change(declared)?.label(1);
        let (subject, results) = match self
            .link()
            .interventions
            .len()
            .saturating_sub(self.free_play().inherited().unwrap_or(0))
        {
            0 if before.changed_at <= self.acting().live_start() => return None,
            0 => ("This run was".to_string(), None),
            1 => ("Your action was".to_string(), Some("result")),
            count => (format!("Your {count} actions were"), Some("results")),
        };
        let is_same = have_same_results(&before.trace, self.trace(), before.changed_at);
        Some(match results.filter(|_| is_same) {
            Some(results) => format!("{subject} replayed, with the same {results}."),
            None => format!("{subject} replayed with {settings}."),
        })
    }

    /// Returns the time up to which the learner has seen this run. Its end stands for the end of
    /// the other run too.
    fn compared_time(self) -> Time {
        let is_over = self.live().is_none() && self.cursor() == self.trace().last();
        if is_over { END } else { self.intervention_time() }
    }

    pub(super) fn own_demonstration(self, declared: TradeOffs) -> Option<Demonstration> {
        let (before, pair, time) = (
            self.settings().before()?,
            self.latest_settings_change(declared)?,
            self.compared_time(),
        );
        let (interventions, skipped_lines) =
            (self.link().interventions.clone(), self.link().skipped_lines.clone());
        let mut link = Link { interventions, skipped_lines, ..before.link.run_inputs() };
        let mut run = self.compare_own_run(declared)?;
        if self.live().is_none() && !has_same_script(&run.traces) {
            let mut timed = link.clone();
            timed.skipped_lines.extend(script_times(&run.traces[0], self.trace()));
            let traces = [Rc::new(self.lesson()?.run(&timed)), self.trace().clone()];
            let other = OwnRunComparison::new(declared, traces, None);
            let subject =
                |run: &OwnRunComparison| run.difference(time).map(|(it, _)| it.happens.clone());
            if other.traces[0].complaints.is_empty() && subject(&other) == subject(&run) {
                (link, run) = (timed, other);
            }
        }
        let (outcomes, worse, stop_time) = run.outcomes(time)?;
        let sides = [link, self.link().run_inputs()].into_iter().zip(outcomes).enumerate();
        let sides = sides.map(|(side, (link, outcome))| {
            let (label, trace) = (pair.label(side), run.traces[side].clone());
            DemonstrationRun {
                label,
                lesson: pair.lesson,
                link,
                trace,
                start: Time(0),
                outcome,
                is_worse: side == worse,
            }
        });
        let is_same_script = match self.live() {
            Some(_) => given(&run.traces[0], stop_time).eq(given(&run.traces[1], stop_time)),
            None => has_same_script(&run.traces),
        };
        let title = "Your run, before and after the change.".to_string();
        Some(Demonstration {
            title,
            runs: sides.collect(),
            stop_time,
            is_same_script,
            card_quotes_own_run: false,
        })
    }
}

/// Returns the requests and faults up to `stop`. Those of Traffic and Chaos depend on the run.
fn given(trace: &Trace, stop: Time) -> impl Iterator<Item = (Time, Option<NodeId>, &str)> {
    let past = trace.records.iter().take_while(move |record| record.time <= stop);
    let given = past.filter(|it| matches!(it.kind, RecordKind::Command | RecordKind::Fault));
    given.map(|record| {
        // A request's caption may tell its effect, which depends on the settings.
        let intervention = record
            .intervention
            .filter(|_| record.kind == RecordKind::Command && trace.live().is_none());
        let text = intervention
            .map_or(&record.text, |intervention| &trace.interventions[intervention as usize].text);
        (record.time, record.node, text.as_str())
    })
}

/// Returns the skips that give the script lines of `before` the times that they have in `now`. A
/// line that never happens there is left out.
fn script_times(before: &Trace, now: &Trace) -> Vec<String> {
    let mut theirs: Vec<_> = now
        .interventions
        .iter()
        .filter(|it| matches!(it.source, InterventionSource::Script(_)))
        .collect();
    let mut skips = Vec::new();
    for intervention in before.interventions.iter().filter(|intervention| !intervention.skipped) {
        if let InterventionSource::Script(line) = intervention.source
            && let Some(index) = theirs.iter().position(|other| other.text == intervention.text)
        {
            skips.push(match theirs.remove(index).time {
                Some(time) => format!("{line}.{}", crate::acting::free_play::time_text(time)),
                None => line.to_string(),
            });
        }
    }
    skips
}
