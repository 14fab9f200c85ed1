//! Finds which switched-off rule of the pseudocode is to blame for a broken guarantee. The learner
//! then reads, for example, "With line 5 on, this does not happen". Also picks the broken guarantee
//! to show for each rule.
//!
//! A rule is blamed only if switching it back on makes the guarantee hold. To test this, the run is
//! repeated once for each switched-off rule. If several rules are off, the run is also repeated
//! with all of them on.

use crate::Session;
use lesson::algorithm::Line;
use lesson::link::Link;
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::{AnyLesson, Tone};
use measure::variants::Outcome;

/// The role of a disabled rule in a broken guarantee.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The guarantee holds with this rule on.
    ThisRule,
    /// The guarantee still breaks with this rule on, but holds with every rule on.
    OtherRules,
    /// The guarantee breaks even with every rule on.
    NoRule,
    /// A trial run has not finished, or it has no clear verdict on the guarantee.
    Unknown,
}

/// The runs that show which rules are to blame.
#[derive(Clone, Debug, Default)]
pub struct BlameTrials {
    trials: Vec<Trial>,
    /// Number of rules that are off.
    off_count: usize,
    /// The lines that are off, and whose own guarantee is broken.
    suspects: Vec<&'static str>,
}

/// A trial run: the session's link with the pseudocode `lines` switched on again.
#[derive(Clone, Debug)]
struct Trial {
    lines: Vec<&'static str>,
    link: Link,
    outcome: Option<Outcome>,
}

impl Trial {
    fn fixes(&self, verdict: &Verdict) -> bool {
        let cell = self.outcome.as_ref().and_then(|outcome| outcome.guarantee(verdict));
        cell.is_some_and(|cell| cell.tone == Tone::Good)
    }
}

impl BlameTrials {
    /// Plans the trial runs for the lines that are `off` in `session`. Plans none if the session's
    /// run breaks no guarantee.
    pub fn new(lesson: &dyn AnyLesson, session: &Session, off: &[&Line]) -> BlameTrials {
        let is_broken = |verdict: &Verdict| matches!(verdict.status, VerdictStatus::Broken(..));
        if !session.trace.verdicts.iter().any(is_broken) {
            return BlameTrials::default();
        }
        let singles = off.iter().map(|line| vec![line.id]);
        let all = (off.len() > 1).then(|| off.iter().map(|line| line.id).collect());
        let trial = |lines: Vec<&'static str>| {
            let on = |link: Link, id: &&str| session.inspector().switched_in(link, id, true);
            let link = lines.iter().fold(session.link.clone(), on).run_inputs();
            // Drop the trial if its lines are not really on. That can happen if the link disables a
            // line through a differently spelled setting.
            let algorithm = lesson.algorithm(&lesson.params().resolve(&link.params).0);
            let is_on =
                |id: &&str| algorithm.line(id).is_none_or(|it| !algorithm.off.intersects(it.bit));
            let is_switched = lines.iter().all(is_on) && !link.same_run(&session.link);
            is_switched.then_some(Trial { lines, link, outcome: None })
        };
        let broken = || session.trace.verdicts.iter().filter(|it| is_broken(it));
        let suspects = off.iter().filter(|line| broken().any(|it| protects(line, it)));
        BlameTrials {
            trials: singles.chain(all).filter_map(trial).collect(),
            off_count: off.len(),
            suspects: suspects.map(|line| line.id).collect(),
        }
    }

    /// Returns the index and link of each trial run that has no outcome yet.
    pub fn pending_runs(&self) -> Vec<(usize, Link)> {
        let open = self.trials.iter().enumerate().filter(|(_, trial)| trial.outcome.is_none());
        open.map(|(at, trial)| (at, trial.link.clone())).collect()
    }

    /// Stores the outcome of the run with this index.
    pub fn set_outcome(&mut self, at: usize, outcome: Outcome) {
        if let Some(trial) = self.trials.get_mut(at) {
            trial.outcome = Some(outcome);
        }
    }

    /// Returns the role of `line` in the broken guarantee of `verdict`.
    pub fn cause(&self, line: &Line, verdict: &Verdict) -> Cause {
        let tone = |trial: Option<&Trial>| Some(trial?.outcome.as_ref()?.guarantee(verdict)?.tone);
        let alone = self.trials.iter().find(|trial| trial.lines == [line.id]);
        let all = self.trials.iter().find(|trial| trial.lines.len() == self.off_count);
        match (tone(alone), tone(all)) {
            (Some(Tone::Good), _) => Cause::ThisRule,
            (Some(Tone::Bad), Some(Tone::Good)) => Cause::OtherRules,
            (Some(Tone::Bad), Some(Tone::Bad)) => Cause::NoRule,
            _ => Cause::Unknown,
        }
    }

    /// Returns the id of a line that, when switched on, restores the guarantee of `verdict`.
    pub(crate) fn culprit(&self, verdict: &Verdict) -> Option<&'static str> {
        let singles = self.trials.iter().filter(|trial| trial.lines.len() == 1);
        let cures = singles.filter(|trial| trial.fixes(verdict)).map(|trial| trial.lines[0]);
        cures.min_by_key(|id| !self.suspects.contains(id))
    }

    /// Whether a suspect explains `verdict`, and `line` is none. Such a line, like Raft's PreVote,
    /// may seem to cure the run only because it changes the timing.
    fn is_bystander(&self, line: &Line, verdict: &Verdict) -> bool {
        !self.suspects.contains(&line.id)
            && self.culprit(verdict).is_some_and(|id| self.suspects.contains(&id))
    }

    /// Chooses the broken guarantee to show for `line`, and returns it with the line's role in it.
    ///
    /// Prefers a guarantee that would hold with this line on. Next, prefers the one that the line
    /// exists to protect. Any other is shown only if no other rule is off.
    pub fn verdict_to_show<'v>(
        &self,
        line: &Line,
        verdicts: &'v [Verdict],
    ) -> Option<(&'v Verdict, Cause)> {
        let broken = verdicts.iter().filter(|it| matches!(it.status, VerdictStatus::Broken(..)));
        let unexplained = broken.filter(|verdict| !self.is_bystander(line, verdict));
        let causes = unexplained.map(|verdict| (verdict, self.cause(line, verdict)));
        let ranked = causes.map(|it| ((it.1 != Cause::ThisRule, !protects(line, it.0)), it));
        let related = ranked.filter(|(rank, _)| self.off_count == 1 || *rank != (true, true));
        related.min_by_key(|(rank, _)| *rank).map(|(_, shown)| shown)
    }
}

fn protects(line: &Line, verdict: &Verdict) -> bool {
    line.rule.is_some_and(|rule| rule.protected_guarantee == verdict.name)
}

impl Cause {
    /// Returns the cause as text to append to the report of a violation. The text starts with a
    /// period, because the report ends without one.
    pub fn report_suffix(self, line: &Line) -> String {
        let number = &line.number;
        match self {
            Cause::ThisRule => format!(". With line {number} on, this does not happen."),
            Cause::OtherRules => format!(". This also happens with only line {number} back on."),
            Cause::NoRule => ". This also happens with every rule on.".to_string(),
            Cause::Unknown => ".".to_string(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use lesson::algorithm::Rule;

    /// Simulates all trials and returns the guarantee and cause that are shown for each of `lines`.
    fn blamed(text: &str, lines: &[&str]) -> Vec<Option<(&'static str, Cause)>> {
        let catalog = catalog();
        let session = Session::open(&catalog, Link::parse(text)).expect("a known pattern");
        let lesson = catalog.get(session.trace.pattern).expect("a known pattern");
        let line = |id: &&str| session.trace.algorithm.line(id).expect("a line of the listing");
        let off: Vec<&Line> = lines.iter().map(line).collect();
        let mut blame = BlameTrials::new(lesson, &session, &off);
        let verdicts = &session.trace.verdicts;
        for line in &off {
            let early = blame.verdict_to_show(line, verdicts).map(|(_, cause)| cause);
            assert!(early.is_none_or(|cause| cause == Cause::Unknown), "{text}: no run is made");
        }
        for (at, link) in blame.pending_runs() {
            blame.set_outcome(at, Outcome::of(&link, &lesson.run(&link)));
        }
        let shown = off.iter().map(|line| blame.verdict_to_show(line, verdicts));
        shown.map(|shown| shown.map(|(verdict, cause)| (verdict.name, cause))).collect()
    }

    #[test]
    fn a_rule_is_not_blamed_for_what_breaks_with_it_too() {
        let stale = "quorum?n=3&r=1&w=1&workload=probe&latency=exponential&seed=5";
        for off in ["read_repair=off", "off=read-repair"] {
            let shown = blamed(&format!("{stale}&{off}"), &["read-repair"]);
            assert_eq!(shown, [Some(("fresh", Cause::NoRule))], "{off}");
        }
        let blocked = "2pc?mistake=forget-prepared&latency=constant&do=30ms.crash.C";
        assert_eq!(blamed(blocked, &["lock-again"]), [Some(("termination", Cause::NoRule))]);
    }

    #[test]
    fn of_several_rules_only_the_one_that_cures_the_run_is_blamed() {
        let text = "2pc?amount=3000&off=check-money~lock~only-once";
        let overdraft = Some(("overdraft", Cause::ThisRule));
        let shown = blamed(text, &["check-money", "lock", "only-once"]);
        assert_eq!(shown, [overdraft, Some(("locked", Cause::ThisRule)), None]);
        let mixed = "quorum?n=3&read_repair=off&off=break-ties";
        let causes = [Cause::ThisRule, Cause::OtherRules].map(|cause| Some(("converged", cause)));
        assert_eq!(blamed(mixed, &["read-repair", "break-ties"]), causes);
    }

    #[test]
    fn a_rule_that_only_changes_the_timing_is_not_blamed() {
        let raft = catalog().get("state-machine-replication").expect("a known pattern");
        for (mistake, line) in [("=no-check", "compare-logs"), ("=old-terms", "own-term")] {
            let experiment = raft.tables().experiments.iter().find(|it| it.query.contains(mistake));
            let text = format!("raft?{}", experiment.expect(mistake).query);
            let shown = blamed(&text, &["ask-first", "quorum-check", line]);
            assert_eq!(shown, [None, None, Some(("complete", Cause::ThisRule))], "{text}");
        }
    }

    #[test]
    fn a_rule_is_blamed_in_the_run_that_needs_it_however_it_is_switched_off() {
        use crate::patterns::{quorum::Quorum, two_phase_commit::TwoPhaseCommit};
        use lesson::Lesson;
        fn rules<L: Lesson>() -> Vec<(&'static str, &'static Rule)> {
            let algorithm = L::new(&L::params().resolve(&[]).0).algorithm();
            algorithm.lines().filter_map(|line| Some((L::about().name, line.rule?))).collect()
        }
        for (pattern, rule) in [rules::<Quorum>(), rules::<TwoPhaseCommit>()].concat() {
            for (name, value) in rule.off.into_iter().chain([("off", rule.line)]) {
                let text = format!("{pattern}?{}&{name}={value}", rule.run);
                let shown = blamed(&text, &[rule.line]);
                assert_eq!(shown, [Some((rule.protected_guarantee, Cause::ThisRule))], "{text}");
            }
        }
    }
}
