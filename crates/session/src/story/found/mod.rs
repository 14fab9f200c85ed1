//! Tells a run that **Break it** has found, and names its cause.
//!
//! The pattern's `causes.txt` has the cause templates, in sections with one of these headings:
//!
//! | Section | Applies if |
//! |---|---|
//! | A rule's id | That rule is off, and is to blame (see `blame.rs`) |
//! | `otherwise` | No rule is to blame |
//! | `always` | In both cases. It tells the events around a cause |
//!
//! Every template that fits the events up to the failure is told. If none does, the story quotes
//! the rule's general text, or the reason why the settings do not promise the guarantee. A rule
//! that may help only by chance is blamed only if one of its templates fits.

mod blame;
mod preamble;

pub(crate) use preamble::preamble;

use crate::evidence::{CauseTemplate, Told, section};
use blame::Culprit;
use export::narrator::{Cause, counterexample_story};
use lesson::draw::{Color, Room};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{StoryPart, Verdict, VerdictStatus};
use lesson::select::{Evidence, Finding, Key, Match};
use lesson::{AnyLesson, SceneOptions};

const GENERAL_TITLE: &str = "The cause";

/// Returns the story of `trace`, the run of `link`, about the guarantee of `verdict`.
pub(super) fn parts(
    lesson: &dyn AnyLesson,
    link: &Link,
    trace: &Trace,
    verdict: &Verdict,
) -> Vec<StoryPart> {
    let Some(event) = broken_at(verdict) else {
        return counterexample_story(trace, verdict, &[], None);
    };
    let failure = Failure { lesson, link, trace, verdict, event };
    let culprits = blame::culprits(&failure);
    counterexample_story(trace, verdict, &failure.causes(&culprits), failure.later_harm(&culprits))
}

/// Returns the causes that the story of `trace`, the run of `link`, gives for `verdict`.
pub fn causes(lesson: &dyn AnyLesson, link: &Link, trace: &Trace, verdict: &Verdict) -> Vec<Cause> {
    let Some(event) = broken_at(verdict) else { return Vec::new() };
    let failure = Failure { lesson, link, trace, verdict, event };
    failure.causes(&blame::culprits(&failure))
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
    /// culprit protects, or else the most important that the run breaks. If the scene does not show
    /// the failure as harm, it is the most important one that follows.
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
        broken().filter(is_protected).chain(worst).find(follows).or_else(|| {
            let later = broken().filter(|it| it.when != "finally" && follows(it));
            let next = self.trace.plain_statements().most_important(later);
            next.filter(|_| !culprits.is_empty() && !self.is_shown_as_harm())
        })
    }

    /// Whether the scene's status line reports harm at the failure.
    fn is_shown_as_harm(&self) -> bool {
        let queries = self.trace.state_queries();
        let scene = queries.scene(self.trace, self.event, Room::Wide, &SceneOptions::default());
        scene.is_none_or(|scene| matches!(scene.verdict_line, Some((_, Color::Bad))))
    }

    fn tell_rule(&self, culprit: &Culprit) -> Vec<Cause> {
        let general = self.lesson.story().and_then(|story| story.rule_off_text(culprit.rule.line));
        let title = general.map_or("A rule is switched off", |general| general.title);
        let told = self.tell(culprit.rule.line, title, &self.evidence(Some(culprit)));
        if !told.is_empty() || culprit.may_help_by_chance(self.verdict.name) {
            return told;
        }
        let text = match general {
            Some(general) => general.text.to_string(),
            None => format!("This run lacks a rule. {}", culprit.rule.purpose),
        };
        let first_effect = culprit.first_difference.filter(|event| (1..self.event).contains(event));
        vec![Cause { event: first_effect.unwrap_or(self.event), title, text, template: None }]
    }

    /// Quotes why the guarantee is not promised.
    fn tell_reason(&self) -> Option<Cause> {
        let reason = self.verdict.promised.as_ref().err()?.trim_end_matches('.');
        let text = format!("This can happen here, because {reason}.");
        Some(Cause { event: self.event, title: GENERAL_TITLE, text, template: None })
    }

    /// Tells the templates of a section that fit. `general` is the title of those that have none.
    fn tell(&self, heading: &str, general: &'static str, evidence: &Evidence<'_>) -> Vec<Cause> {
        let mut causes = Vec::new();
        let mut is_group_told = false;
        for line in section(self.trace.causes_text(), heading) {
            let Ok(template) = CauseTemplate::parse(line, &self.trace.algorithm) else { continue };
            if template.is_alternative && is_group_told {
                continue;
            }
            let told = template.tell(evidence);
            is_group_told = told.is_some();
            causes.extend(told.map(|Told { event, title, text }| Cause {
                event,
                title: title.unwrap_or(general),
                text,
                template: Some(line),
            }));
        }
        causes
    }

    /// Returns the evidence up to the failure.
    fn evidence(&self, culprit: Option<&Culprit>) -> Evidence<'r> {
        let (trace, params) = (self.trace, self.lesson.params());
        let at = |key, name, event| Finding::new(key, name, Match::at(trace, event));
        let mut added = vec![at(Key::Failure, self.verdict.name, self.event)];
        if let Err(reason) = &self.verdict.promised {
            added.push(Finding::about_run(Key::Unpromised, "", reason));
        }
        let differs = culprit.and_then(|it| it.first_difference);
        added.extend(differs.map(|event| at(Key::Differs, "", event)));
        let values = params.resolve(&self.link.params).0;
        Evidence::of(trace).with_settings(&params, &values).with(added).until(self.event)
    }
}

fn broken_at(verdict: &Verdict) -> Option<u32> {
    match verdict.status {
        VerdictStatus::Broken(event, _) => Some(event),
        _ => None,
    }
}
