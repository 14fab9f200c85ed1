//! Finds what the reader has changed in a chapter besides the settings above the scene, and
//! simulates the runs without those changes.

use crate::first_difference;
use crate::kit::words::listed;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{AnyLesson, Kind, Param, Value};
use crate::link::Link;
use crate::link::intervention::{Act, split_time};
use crate::run::Trace;
use crate::run::trace::{RecordKind, Source};
use crate::settings::change::{setting_label, value_name};
use crate::sim::time::Time;
use crate::story::scripts::{Place, script_in, scripted, with_settings_of};
use export::narrator::AddedFault;

pub(super) struct Edits {
    /// The changed settings from the drawer, each as in "Read repair set to off".
    pub settings: Vec<String>,
    /// Likewise for the settings above the scene.
    pub shown_settings: Vec<String>,
    /// The added faults and repairs.
    pub faults: Vec<AddedFault>,
    /// Number of added requests.
    pub requests: usize,
    /// Whether an action of the script is gone.
    pub has_removal: bool,
    /// The first event at which the run does not follow the script.
    pub departure: Option<u32>,
    /// The run without the reader's interventions, if there are any.
    pub scripted: Option<Trace>,
    /// The run without the settings from the drawer either, if there are any.
    pub plain: Option<Trace>,
}

impl Edits {
    pub fn find(lesson: &dyn AnyLesson, place: Place, link: &Link, trace: &Trace) -> Option<Edits> {
        let (params, storyboard) = (lesson.params(), lesson.storyboard()?);
        let values = params.resolve(&link.params).0;
        let script = script_in(lesson, place, link);
        let script = script.or_else(|| scripted(lesson, place, &values).into_iter().next())?;
        let hidden = storyboard.chapters[place.0].hidden_settings;
        let names = storyboard.settings.iter().map(|(name, _)| *name);
        let names: Vec<&str> = names.filter(|name| !hidden.contains(name)).collect();
        let mut plain = with_settings_of(lesson, &names, script.clone(), link);
        // The script may be that for a setting from the drawer, or one which the chapter hides.
        let first_script = |values| scripted(lesson, place, values).into_iter().next();
        let plain_values = params.resolve(&plain.params).0;
        let own = first_script(&plain_values)?;
        if hidden.iter().any(|name| link.param(name) != plain.param(name))
            || own.acts != first_script(&values)?.acts
        {
            (plain.acts, plain.skips) = (own.acts, own.skips);
        }
        let differing = |other: &Link| -> Vec<&Param> {
            let theirs = params.resolve(&other.params).0;
            // A default that follows another setting is not the reader's change.
            let differs = |param: &&Param| {
                let name = param.name;
                theirs.get(name) != values.get(name) && other.param(name) != link.param(name)
            };
            params.applying(&values).filter(differs).collect()
        };
        let described = |all: &[&Param]| -> Vec<String> {
            let describe =
                |param: &&Param| match (plain_values.get(param.name), values.get(param.name)) {
                    (Value::Several(before), Value::Several(now)) if param.name == "off" => {
                        describe_rules(param, before, now)
                    }
                    (_, value) => vec![describe(storyboard, param, value)],
                };
            all.iter().flat_map(describe).collect()
        };
        let from_drawer = differing(&plain);
        let mut shown = differing(&script);
        shown.retain(|param| names.contains(&param.name));
        let mut edits = Edits {
            settings: described(&from_drawer),
            shown_settings: described(&shown),
            faults: Vec::new(),
            requests: 0,
            has_removal: false,
            departure: None,
            scripted: None,
            plain: (!from_drawer.is_empty()).then(|| lesson.run(&plain)),
        };
        if (&script.acts, &script.skips) != (&link.acts, &link.skips) {
            let unedited = lesson.run(&Link { params: link.params.clone(), ..script.clone() });
            edits.compare_links(lesson, [link, &script], trace);
            edits.compare_skips(trace, &unedited);
            edits.scripted = Some(unedited);
        }
        // A workload is another script.
        if from_drawer.iter().any(|param| param.name == "workload") {
            let ours = edits.scripted.as_ref().unwrap_or(trace);
            if edits.plain.as_ref().is_some_and(|it| first_difference(it, ours).is_some()) {
                edits.depart_at(0);
            }
        }
        Some(edits)
    }

    pub fn has_any(&self) -> bool {
        self.scripted.is_some() || self.plain.is_some()
    }

    /// Finds the interventions that `link` adds to `script`, and those that it lacks.
    fn compare_links(&mut self, lesson: &dyn AnyLesson, [link, script]: [&Link; 2], trace: &Trace) {
        let mut missing: Vec<&String> = script.acts.iter().collect();
        for act in &trace.acts {
            let Source::Link(index) = act.source else { continue };
            let text = &link.acts[index as usize];
            if let Some(position) = missing.iter().position(|other| *other == text) {
                missing.remove(position);
                continue;
            }
            let Some(event) = act.event else { continue };
            if trace.record(event).kind == RecordKind::Command && !is_fault_command(lesson, text) {
                self.requests += 1;
                self.depart_at(event);
            } else if act.void.is_none() {
                let message = match Act::parse(&[], &trace.cast, text) {
                    Ok((_, Act::Message(name, _))) => Some(name),
                    _ => None,
                };
                self.faults.push(AddedFault { event, message });
            }
        }
        for (time, _) in missing.into_iter().filter_map(|text| split_time(text)) {
            self.remove_at(trace, time);
        }
    }

    /// Finds the lines of the default script that only one of the runs skips.
    fn compare_skips(&mut self, trace: &Trace, unedited: &Trace) {
        for ours in trace.acts.iter().filter(|act| matches!(act.source, Source::Script(_))) {
            let theirs = unedited.acts.iter().find(|act| act.source == ours.source);
            let Some(theirs) = theirs.filter(|theirs| theirs.skipped != ours.skipped) else {
                continue;
            };
            if let Some(event) = theirs.event.filter(|_| ours.skipped) {
                self.remove_at(trace, unedited.record(event).time);
            } else if let Some(event) = ours.event {
                self.requests += 1;
                self.depart_at(event);
            }
        }
    }

    fn remove_at(&mut self, trace: &Trace, time: Time) {
        self.has_removal = true;
        self.depart_at(trace.records.partition_point(|record| record.time < time) as u32);
    }

    fn depart_at(&mut self, event: u32) {
        self.departure = Some(self.departure.map_or(event, |earlier| earlier.min(event)));
    }
}

fn is_fault_command(lesson: &dyn AnyLesson, text: &str) -> bool {
    let verb = split_time(text).and_then(|(_, rest)| rest.split('.').next());
    lesson.fault_commands().iter().any(|(fault, _)| Some(*fault) == verb)
}

/// Returns a noun phrase for a setting with this value.
fn describe(storyboard: &Storyboard, param: &Param, value: Value) -> String {
    let name = match value {
        Value::Span(span) => span.to_string(),
        _ => value_name(Some(storyboard), param, value),
    };
    format!("“{}” set to {name}", setting_label(Some(storyboard), param))
}

/// Returns noun phrases for the rules that the reader has switched off, and for those that the
/// chapter had off. `before` and `now` have a bit for each rule that is off.
fn describe_rules(param: &Param, before: u64, now: u64) -> Vec<String> {
    let Kind::Several(rules) = param.kind else { return Vec::new() };
    let phrase = |(bits, state): (u64, &str)| {
        let chosen = rules.iter().enumerate().filter(|(index, _)| bits >> index & 1 == 1);
        let names: Vec<String> = chosen.map(|(_, (id, _))| format!("“{id}”")).collect();
        let noun = if names.len() == 1 { "rule" } else { "rules" };
        (bits != 0).then(|| format!("the {noun} {} switched {state}", listed(&names)))
    };
    [(now & !before, "off"), (before & !now, "on")].into_iter().filter_map(phrase).collect()
}
