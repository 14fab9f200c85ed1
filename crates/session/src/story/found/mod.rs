//! Tells a run that **Break it** has found, and names its cause.
//!
//! `causes.txt` has the sentences, in sections that are headed by a pattern and one of these:
//!
//! | Section | Applies if |
//! |---|---|
//! | A rule's id | That rule is off, and is to blame (see `blame.rs`) |
//! | `otherwise` | No rule is to blame |
//! | `always` | In both cases. It tells the events around a cause |
//!
//! Each line is a rule (see `crates/session/src/evidence/rule.rs`) over the events up to the
//! failure, with an optional title before its sentence. Every line that fits is told, at the event
//! of its last clause. If that is a fault, the sentence must tell the fault too. A line that starts
//! with `or` is an alternative to those above it. These kinds of evidence are added:
//!
//! | Kind | Meaning |
//! |---|---|
//! | `failure`, `broken.ID` | The violation, of any guarantee or of this one |
//! | `unpromised` | The guarantee is not promised. The text is the reason |
//! | `skips` | A step reaches the line of the section's rule |
//! | `differs` | The first event that would be different with that rule on |
//!
//! If no line fits, the story quotes the rule's general text, or the reason why the settings do not
//! promise the guarantee.

mod blame;

use crate::evidence::{self, Evidence, Rule};
use blame::Culprit;
use export::narrator::{Cause, counterexample_story};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{StoryPart, Verdict, VerdictStatus};
use lesson::telling::intern_label;
use sim::sorted::sort_by_key;

const CAUSES: &str = include_str!("causes.txt");
const ALTERNATIVE: &str = "or ";
const GENERAL_TITLE: &str = "The cause";

/// Returns the story of `trace`, the run of `link`, about the guarantee of `verdict`.
pub(super) fn parts(
    lesson: &dyn AnyLesson,
    link: &Link,
    trace: &Trace,
    verdict: &Verdict,
) -> Vec<StoryPart> {
    let VerdictStatus::Broken(event, _) = verdict.status else {
        return counterexample_story(trace, verdict, &[], None);
    };
    let failure = Failure { lesson, link, trace, verdict, event };
    let culprits = blame::culprits(&failure);
    counterexample_story(trace, verdict, &failure.causes(&culprits), failure.later_harm(&culprits))
}

/// A violation in a run.
struct Failure<'r> {
    lesson: &'r dyn AnyLesson,
    link: &'r Link,
    trace: &'r Trace,
    verdict: &'r Verdict,
    event: u32,
}

impl<'r> Failure<'r> {
    fn causes(&self, culprits: &[Culprit]) -> Vec<Cause> {
        let evidence = self.evidence(None);
        let mut causes: Vec<Cause> = culprits.iter().flat_map(|it| self.tell_rule(it)).collect();
        if causes.is_empty() {
            causes = self.tell("otherwise", GENERAL_TITLE, &evidence);
        }
        if causes.is_empty() {
            causes.extend(self.tell_reason());
        }
        causes.extend(self.tell("always", GENERAL_TITLE, &evidence));
        causes
    }

    /// Returns a guarantee that breaks later for the same cause, and matters more: the one that a
    /// culprit protects, or else the most important that the run breaks.
    fn later_harm(&self, culprits: &[Culprit]) -> Option<&'r Verdict> {
        let broken = || self.trace.verdicts.iter().filter(|it| broken_at(it).is_some());
        let follows = |verdict: &&Verdict| {
            broken_at(verdict) > Some(self.event)
                && culprits.iter().all(|culprit| culprit.prevents(verdict.name))
        };
        let is_protected =
            |it: &&Verdict| culprits.iter().any(|own| own.rule.protected_guarantee == it.name);
        let worst = self.trace.plain_statements().most_important(broken());
        // A check at the end of the run would only repeat what has gone wrong.
        let worst = worst.filter(|verdict| verdict.when != "finally");
        broken().filter(is_protected).chain(worst).find(follows)
    }

    fn tell_rule(&self, culprit: &Culprit) -> Vec<Cause> {
        let general = self.lesson.story().and_then(|story| story.rule_off_text(culprit.rule.line));
        let title = general.map_or("A rule is switched off", |general| general.title);
        let told = self.tell(culprit.rule.line, title, &self.evidence(Some(culprit)));
        if !told.is_empty() {
            return told;
        }
        let text = match general {
            Some(general) => general.text.to_string(),
            None => format!("This run lacks a rule. {}", culprit.rule.purpose),
        };
        let first_effect = culprit.first_difference.filter(|event| (1..self.event).contains(event));
        vec![Cause { event: first_effect.unwrap_or(self.event), title, text }]
    }

    /// Quotes why the guarantee is not promised, unless its violation names a cause itself.
    fn tell_reason(&self) -> Option<Cause> {
        let VerdictStatus::Broken(_, why) = &self.verdict.status else { return None };
        if why.contains(", because ") {
            return None;
        }
        let reason = self.verdict.promised.as_ref().err()?.trim_end_matches('.');
        let text = format!("This can happen here, because {reason}.");
        Some(Cause { event: self.event, title: GENERAL_TITLE, text })
    }

    /// Tells the lines of a section that fit. `title` is for those that have none.
    fn tell(&self, section: &str, title: &'static str, evidence: &[Evidence]) -> Vec<Cause> {
        let mut causes = Vec::new();
        let mut is_group_told = false;
        for line in lines_of(self.trace.pattern, section) {
            let alternative = line.strip_prefix(ALTERNATIVE);
            if alternative.is_some() && is_group_told {
                continue;
            }
            let rule = Rule::parse(alternative.unwrap_or(line));
            let told = rule.and_then(|rule| rule.tell_at(self.trace, evidence));
            is_group_told = told.is_some();
            let Some((event, text)) = told else { continue };
            causes.push(match text.split_once(" | ") {
                Some((own, text)) => {
                    Cause { event, title: intern_label(own), text: text.to_string() }
                }
                None => Cause { event, title, text },
            });
        }
        causes
    }

    /// Returns the evidence up to the failure, in the order of events.
    fn evidence(&self, culprit: Option<&Culprit>) -> Vec<Evidence> {
        let (trace, params) = (self.trace, self.lesson.params());
        let at = |kind: &str, event: u32| {
            let node = trace.record(event).node;
            Evidence { event, node, ..Evidence::new(kind, String::new()) }
        };
        let mut all = evidence::of_run(trace, &params, &params.resolve(&self.link.params).0);
        all.push(at("failure", self.event));
        all.push(at(&format!("broken.{}", self.verdict.name), self.event));
        all.extend(self.verdict.promised.clone().err().map(|why| Evidence::new("unpromised", why)));
        if let Some(culprit) = culprit {
            all.extend(culprit.first_difference.map(|event| at("differs", event)));
            let line = trace.algorithm.line(culprit.rule.line);
            let reaches = |event: &u32| {
                line.is_some_and(|it| trace.record(*event).pseudocode_lines.intersects(it.bit))
            };
            all.extend((1..=self.event).filter(reaches).map(|event| at("skips", event)));
        }
        all.retain(|it| it.event <= self.event);
        sort_by_key(&mut all, |it| it.event);
        all
    }
}

fn broken_at(verdict: &Verdict) -> Option<u32> {
    match verdict.status {
        VerdictStatus::Broken(event, _) => Some(event),
        _ => None,
    }
}

fn lines_of(pattern: &str, section: &str) -> impl Iterator<Item = &'static str> {
    let heading = format!("# {pattern} {section}");
    let rest = CAUSES.lines().skip_while(move |line| *line != heading).skip(1);
    rest.take_while(|line| !line.is_empty())
}
