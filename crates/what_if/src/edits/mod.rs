//! The reader's changes to a chapter besides the settings above the scene, the run without them,
//! and the comparison of both runs. They are found when a link opens, and kept with its chapter.

pub(crate) mod additions;
pub(crate) mod kept_requests;
pub(crate) mod repairs;
pub mod scripts;

use crate::compare::{Comparison, first_difference};
use crate::runs;
use additions::AddedIntervention;
use kept_requests::{ConditionalRequests, Kept};
use lesson::AnyLesson;
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::link::intervention::{AnyIntervention, split_time};
use lesson::run::Trace;
use lesson::run::trace::InterventionSource;
use lesson::telling::AnyStory;
use scripts::{ScriptLocation, longest_matching_script, script_links, with_settings_of};
use sim::sorted::sort_by_key;
use sim::time::Time;
use std::cell::OnceCell;
use std::rc::Rc;

/// Separator between rule names in `off=`.
pub const RULE_SEPARATOR: char = '~';

#[derive(Default)]
pub struct Edits {
    /// The added faults and repairs, in the order in which they take effect.
    pub faults: Vec<AddedIntervention>,
    /// The added faults and repairs that have no effect, or that the run never reaches.
    pub ineffective_faults: Vec<AddedIntervention>,
    /// The added requests.
    pub requests: Vec<AddedIntervention>,
    /// The rules that the reader has switched off. Beside an addition, they count as settings.
    pub rules_off: Vec<&'static Rule>,
    /// The first event at which the run does not follow the script.
    pub first_unscripted_event: Option<u32>,
    /// The run to compare with. It lacks the reader's interventions, or else their switched-off
    /// rules, or else their settings from the drawer.
    pub baseline: Option<Rc<Trace>>,
    comparison: OnceCell<Comparison>,
}

impl Edits {
    pub fn find(
        lesson: &dyn AnyLesson,
        place: ScriptLocation,
        link: &Link,
        trace: &Trace,
    ) -> Option<Edits> {
        let values = lesson.params().resolve(&link.params).0;
        let script = longest_matching_script(lesson, place, link);
        let script = script.or_else(|| script_links(lesson, place, &values).into_iter().next())?;
        let mut edits = Edits::default();
        if (&script.interventions, &script.skipped_lines)
            != (&link.interventions, &link.skipped_lines)
        {
            let unedited = Link { params: link.params.clone(), ..script.clone() };
            let unedited = runs::baseline(lesson, &unedited);
            let kept = ConditionalRequests::read(lesson, &unedited).kept_in(link);
            edits.compare_links(lesson, [link, &script], trace, &kept);
            edits.compare_skips(trace, &unedited, &kept);
            edits.baseline = Some(unedited);
        }
        let plain = without_drawer_settings(lesson, place, link, script)?;
        edits.compare_settings(lesson, [link, &plain], trace);
        Some(edits)
    }

    /// Compares the outcomes of `trace`, the edited run, with the baseline's. That is put off
    /// until the first call, because most changes of a setting do not load the outcomes' chunk.
    pub fn comparison(&self, story: &dyn AnyStory, trace: &Trace) -> &Comparison {
        self.comparison.get_or_init(|| Comparison::new(story, trace, self.baseline.as_deref()))
    }

    /// Whether the edits get a **What if** card.
    pub fn has_what_if_card(&self) -> bool {
        self.additions().next().is_some() || !self.rules_off.is_empty()
    }

    pub fn additions(&self) -> impl Iterator<Item = &AddedIntervention> {
        self.faults.iter().chain(&self.requests)
    }

    /// Whether `fault` cuts one direction of a connection, and the next fault cuts the other at
    /// once. The two are told as one.
    pub fn is_first_direction(&self, fault: &AddedIntervention) -> bool {
        let AnyIntervention::CutConnections(from, to) = &fault.intervention else { return false };
        let reverse = AnyIntervention::CutConnections(to.clone(), from.clone());
        let is_next = |it: &&AddedIntervention| it.effect_event == fault.effect_event + 1;
        self.faults.iter().find(is_next).is_some_and(|next| next.intervention == reverse)
    }

    /// Returns the event at which the first addition takes effect, or 0 without one.
    pub fn first_effect_event(&self) -> u32 {
        self.additions().map(|addition| addition.effect_event).min().unwrap_or(0)
    }

    /// Finds the settings and rules in which `link` differs from `plain`.
    fn compare_settings(
        &mut self,
        lesson: &dyn AnyLesson,
        [link, plain]: [&Link; 2],
        trace: &Trace,
    ) {
        let params = lesson.params();
        let [ours, theirs] = [link, plain].map(|it| params.resolve(&it.params).0);
        // A default that follows another setting is not the reader's change.
        let differs = |name: &&str| {
            theirs.get(name) != ours.get(name) && plain.param(name) != link.param(name)
        };
        let changed: Vec<&str> =
            params.applicable(&ours).map(|it| it.name).filter(differs).collect();
        // A workload is another script.
        if changed.contains(&"workload") {
            let unedited = self.baseline.as_deref().unwrap_or(trace);
            if first_difference(&runs::baseline(lesson, plain), unedited).is_some() {
                self.depart_at(0);
            }
        }
        if changed.is_empty() || self.additions().next().is_some() {
            return;
        }
        let usual = names_off(plain);
        let lines = names_off(link).into_iter().filter(|id| !usual.contains(id));
        self.rules_off = lines.filter_map(|id| trace.algorithm.line(id)?.rule).collect();
        // Another setting may have a rule off anyway.
        let restored =
            lesson.algorithm(&params.resolve(&with_rules_on(link, &self.rules_off).params).0);
        self.rules_off
            .retain(|rule| restored.line(rule.line).is_some_and(|it| !restored.is_off(it)));
        if self.rules_off.is_empty() {
            self.baseline.get_or_insert_with(|| runs::baseline(lesson, plain));
        } else {
            self.baseline = Some(runs::baseline(lesson, &with_rules_on(link, &self.rules_off)));
        }
    }

    /// Finds the interventions that `link` adds to `script`, and those that it lacks.
    fn compare_links(
        &mut self,
        lesson: &dyn AnyLesson,
        [link, script]: [&Link; 2],
        trace: &Trace,
        kept: &[Kept],
    ) {
        let commands = lesson.commands(&lesson.params().resolve(&link.params).0);
        let mut missing: Vec<&String> = script.interventions.iter().collect();
        for planned in &trace.interventions {
            let InterventionSource::Link(index) = planned.source else { continue };
            let index = index as usize;
            let text = &link.interventions[index];
            if let Some(position) = missing.iter().position(|other| *other == text) {
                missing.remove(position);
                continue;
            }
            if planned.parse_error.is_some()
                || kept.iter().any(|kept| kept.intervention_index == index)
            {
                continue;
            }
            let Ok((_, intervention)) = AnyIntervention::parse(&commands, &trace.cast, text) else {
                continue;
            };
            let addition = AddedIntervention::new(trace, index, intervention, planned);
            if is_request(lesson, &addition.intervention) {
                self.depart_at(planned.event.unwrap_or(addition.effect_event + 1));
                self.requests.push(addition);
            } else if planned.event.is_some()
                && planned.no_effect.is_none()
                && !self.repeats(&addition)
            {
                self.faults.push(addition);
            } else {
                self.ineffective_faults.push(addition);
            }
        }
        sort_by_key(&mut self.faults, |fault| fault.effect_event);
        for (time, _) in missing.into_iter().filter_map(|text| split_time(text)) {
            self.depart_at_time(trace, time);
        }
    }

    /// Whether an earlier fault does the same at the same event, such as dropping one message.
    fn repeats(&self, addition: &AddedIntervention) -> bool {
        self.faults.iter().any(|fault| {
            fault.intervention == addition.intervention
                && fault.effect_event == addition.effect_event
        })
    }

    /// Finds the lines of the default script that only one of the runs skips.
    fn compare_skips(&mut self, trace: &Trace, unedited: &Trace, kept: &[Kept]) {
        for ours in &trace.interventions {
            let InterventionSource::Script(line) = ours.source else { continue };
            if kept.iter().any(|kept| kept.script_line == line) {
                continue;
            }
            let theirs = unedited
                .interventions
                .iter()
                .find(|intervention| intervention.source == ours.source);
            let Some(theirs) = theirs.filter(|theirs| theirs.skipped != ours.skipped) else {
                continue;
            };
            if let Some(event) = theirs.event.filter(|_| ours.skipped) {
                self.depart_at_time(trace, unedited.record(event).time);
            } else if let Some(event) = ours.event {
                self.depart_at(event);
            }
        }
    }

    fn depart_at_time(&mut self, trace: &Trace, time: Time) {
        self.depart_at(trace.records.partition_point(|record| record.time < time) as u32);
    }

    fn depart_at(&mut self, event: u32) {
        self.first_unscripted_event =
            Some(self.first_unscripted_event.map_or(event, |earlier| earlier.min(event)));
    }
}

/// Returns the chapter's link with only those settings of `link` that are shown above the scene.
fn without_drawer_settings(
    lesson: &dyn AnyLesson,
    place: ScriptLocation,
    link: &Link,
    script: Link,
) -> Option<Link> {
    let storyboard = lesson.storyboard()?;
    let hidden = storyboard.chapters[place.0].hidden_settings;
    let names = storyboard.shown_settings.iter().map(|(name, _)| *name);
    let names: Vec<&str> = names.filter(|name| !hidden.contains(name)).collect();
    let mut plain = with_settings_of(lesson, &names, script, link);
    // The script may be that for a setting from the drawer, or one which the chapter hides.
    let first_script = |link: &Link| {
        script_links(lesson, place, &lesson.params().resolve(&link.params).0).into_iter().next()
    };
    let own = first_script(&plain)?;
    if hidden.iter().any(|name| link.param(name) != plain.param(name))
        || own.interventions != first_script(link)?.interventions
    {
        (plain.interventions, plain.skipped_lines) = (own.interventions, own.skipped_lines);
    }
    Some(plain)
}

/// Returns the ids of the rules that `link` switches off by name.
fn names_off(link: &Link) -> Vec<&str> {
    link.param("off").map(|all| all.split(RULE_SEPARATOR).collect()).unwrap_or_default()
}

fn with_rules_on(link: &Link, rules: &[&Rule]) -> Link {
    let mut off = names_off(link);
    off.retain(|id| rules.iter().all(|rule| rule.line != *id));
    let text = off.join(&RULE_SEPARATOR.to_string());
    link.clone().with_param("off", Some(text.as_str()).filter(|text| !text.is_empty()))
}

/// Whether `intervention` is a command that the pattern does not count as a fault.
pub fn is_request(lesson: &dyn AnyLesson, intervention: &AnyIntervention) -> bool {
    let AnyIntervention::Command(_, verb, _) = intervention else { return false };
    lesson.fault_commands().iter().all(|(fault, _)| fault != verb)
}
