//! Runs what a pattern [declares](lesson::kit::trade_offs) about its settings. `claim.rs` finds the
//! gain and the price of a change, `own_run.rs` its effect on the learner's run, and
//! `demonstration.rs` the runs of **Show me**. `sheet.rs` lists the runs of **All values**, and
//! `measurements.rs` holds their results, whose gaps `notes.rs` explains. `assumptions.rs` writes
//! their assumptions into a link.
//! `staging.rs` says what a demonstration plays, `playback.rs` shows it, and `timeline.rs` marks
//! it. `playhead.rs` moves through it, and `excerpt.rs` makes one from ordinary links.
//!
//! The page loads all this on demand, so nothing else in the crate may call it.

mod assumptions;
mod attribution;
mod claim;
mod demonstration;
mod excerpt;
mod measurements;
mod notes;
mod own_run;
mod playback;
pub mod playhead;
mod same_results;
mod sheet;
mod staging;
mod timeline;

pub use assumptions::{split_assumptions, with_assumptions};
pub use claim::{Claim, ClaimBasis, Role};
pub use demonstration::{Demonstration, DemonstrationRun};
pub use excerpt::{Excerpt, FirstPlayPhase};
pub use lesson::kit::trade_offs::*;
pub use measurements::{MeasuredFigure, MeasurementPlan, Measurements};
pub use own_run::OwnRunComparison;
pub use playback::{Playback, PlaybackKind};
pub use sheet::{AssumptionControl, ChangedAssumptions, ChartCell, SettingChart, UseCaseOption};
pub use staging::{CustomPicture, DrawingOptions};
pub use timeline::{MarkKind, SIDE_LABELS, TimelineMark};

use crate::TradeOffsView;
use crate::settings::change::{setting_label, value_name};
use lesson::kit::words::english_list;
use lesson::link::Link;
use lesson::{AnyLesson, Params, Values};

/// The settings that belong to the learner's run, and not to the design that is compared.
const CIRCUMSTANCES: [&str; 4] = ["seed", "loss", "dup", "workload"];

/// The settings before and after a change. Pairs are in that order.
#[derive(Clone)]
pub struct SettingsChange {
    lesson: &'static dyn AnyLesson,
    declared: TradeOffs,
    params: Params,
    /// The settings that the learner changed. Others may have moved with them.
    names: Vec<&'static str>,
    links: [Link; 2],
    values: [Values; 2],
}

impl SettingsChange {
    /// Compares the settings of `links`, in which the learner changed `names`.
    pub fn new(
        lesson: &'static dyn AnyLesson,
        declared: TradeOffs,
        names: Vec<&'static str>,
        links: [&Link; 2],
    ) -> SettingsChange {
        let params = lesson.params();
        let links = links.map(|link| design(&params, link));
        let values = links.each_ref().map(|link| params.resolve(&link.params).0);
        SettingsChange { lesson, declared, params, names, links, values }
    }

    /// Names the changed settings on one side: "W = 3", or "Saga" for an option.
    fn label(&self, side: usize) -> String {
        let label = |name: &&str| named_value(self.lesson, &self.params, name, &self.values[side]);
        english_list(&self.names.iter().filter_map(label).collect::<Vec<_>>())
    }
}

impl TradeOffsView<'_> {
    /// Returns the settings before and after the latest change.
    pub fn latest_settings_change(self, declared: TradeOffs) -> Option<SettingsChange> {
        let (before, lesson) = (self.settings().before()?, self.lesson()?);
        let names =
            self.settings().changed_settings(before).0.iter().map(|param| param.name).collect();
        let state = self.free_play_start_query(declared).unwrap_or_default();
        let links = [&before.link, self.link()].map(|link| with_query(link, &state));
        Some(SettingsChange::new(lesson, declared, names, links.each_ref()))
    }

    /// Returns the [state](Setting::start_query) of free play from which the effects of the latest
    /// change start. The card is computed again when it changes.
    pub fn free_play_start_query(self, declared: TradeOffs) -> Option<String> {
        let before = self.settings().before().filter(|_| self.live().is_some())?;
        let changed = self.settings().changed_settings(before).0;
        changed
            .iter()
            .find_map(|it| declared.setting(it.name)?.start_query?(self.trace(), self.cursor()))
    }

    /// Returns the picture of the setting `name` around the learner's other settings. It is faster
    /// if it shares cells with an `earlier` one.
    pub fn setting_chart(
        self,
        earlier: Option<&SettingChart>,
        declared: TradeOffs,
        name: &str,
        assumed: &ChangedAssumptions,
    ) -> Option<SettingChart> {
        let before = self.settings().before().map(|before| &before.link);
        let links = (self.settings().wanted_link(), [before, Some(self.link())]);
        let fault = (self.fault_in_run(declared, name), assumed);
        SettingChart::of(earlier, self.lesson()?, declared.setting(name)?, links, fault)
    }

    /// Returns the [size](PlannedFault::size_in_run) that the learner's run has of the planned
    /// fault of the setting `name`. Its picture changes with that size.
    pub fn fault_in_run(self, declared: TradeOffs, name: &str) -> Option<u64> {
        let picture = declared.setting(name).map(|it| (it.picture)(&self.declared().values));
        let fault = picture.and_then(|picture| picture.planned_fault);
        fault.map_or(Some(0), |fault| (fault.size_in_run)(self.trace()))
    }
}

/// Returns "W = 3", "Saga" or "Fencing off".
fn named_value(
    lesson: &dyn AnyLesson,
    params: &Params,
    name: &str,
    values: &Values,
) -> Option<String> {
    let (param, board) = (params.get(name)?, lesson.storyboard());
    let (label, value) = (setting_label(board, param), value_name(board, param, values.get(name)));
    Some(match param.text(values.get(name)).as_str() {
        word @ ("on" | "off") => format!("{label} {word}"),
        "none" => format!("{label}: {value}"),
        _ if !matches!(param.kind, lesson::Kind::Choice(_)) => format!("{label} = {value}"),
        _ if value.starts_with(char::is_uppercase) => value,
        _ => format!("{label}: {value}"),
    })
}

/// Returns the settings of `link` that describe a design.
fn design(params: &Params, link: &Link) -> Link {
    let mut all = params.non_default_pairs(&params.resolve(&link.params).0);
    all.retain(|(name, _)| !CIRCUMSTANCES.contains(&name.as_str()));
    Link { params: all, ..Link::of(&link.pattern) }
}

/// Adds the settings, interventions and skips of `query` to `link`.
fn with_query(link: &Link, query: &str) -> Link {
    let more = Link::parse(&format!("{}?{query}", link.pattern));
    let set = |link: Link, (name, value): &(String, String)| link.with_param(name, Some(value));
    let mut link = more.params.iter().fold(link.clone(), set);
    link.interventions.extend(more.interventions);
    link.skipped_lines.extend(more.skipped_lines);
    link
}

/// Whether `link` is valid, so that none of its settings or interventions would be ignored.
fn is_valid(lesson: &dyn AnyLesson, params: &Params, link: &Link) -> bool {
    let (values, complaints) = params.resolve(&link.params);
    let mut valid = link.clone();
    if let Some(scope) = lesson.scope(&values).filter(|_| !link.interventions.is_empty()) {
        scope.retain_valid(&mut valid);
    }
    complaints.is_empty() && valid == *link
}
