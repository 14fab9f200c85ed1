//! The entries of Measure's list.

use super::kept::with_kept;
use super::place::{EACH, sweep_id, values_id};
use lesson::{Kind, Sweep};
use measure::variants::VariantComparison;
use patternscope::patterns::{catalog, trade_offs};
use session::Session;
use session::change::setting_label;
use session::charts::survey::SEEDS;
use session::charts::values::Entry;
use sim::sorted::sort_by_key;

#[derive(Clone)]
pub enum Chart {
    /// **All values** of a setting.
    Values(Entry),
    Sweep(&'static Sweep),
    /// This run with other seeds.
    Seeds,
    /// This run with each value of the setting with this name.
    Each(&'static str),
}

impl Chart {
    pub fn id(&self) -> String {
        match self {
            Chart::Values(entry) => values_id(entry.names[0]),
            Chart::Sweep(sweep) => sweep_id(sweep.name),
            Chart::Seeds => SEEDS.to_string(),
            Chart::Each(name) => format!("{EACH}{name}"),
        }
    }

    /// Whether `id` names this chart. A grid is named by either of its settings.
    pub fn has_id(&self, id: &str) -> bool {
        match self {
            Chart::Values(entry) => entry.names.iter().any(|name| values_id(name) == id),
            Chart::Each(_) => id.starts_with(EACH),
            _ => self.id() == id,
        }
    }

    pub fn label(&self) -> String {
        match self {
            Chart::Values(entry) => entry.title(),
            Chart::Sweep(sweep) => sweep.title.to_string(),
            Chart::Seeds => "With other seeds…".to_string(),
            Chart::Each(_) => "With each value of a setting…".to_string(),
        }
    }

    /// Returns the heading under which the chart is listed.
    pub fn group(&self) -> &'static str {
        match self {
            Chart::Values(_) => "Your settings",
            Chart::Sweep(_) => "Fixed studies",
            Chart::Seeds | Chart::Each(_) => "This run",
        }
    }
}

/// Returns every chart of the session. `wanted` is the id of the chart to show.
pub fn all(session: &Session, wanted: &str) -> Vec<Chart> {
    let mut all = of_settings(session);
    all.push(Chart::Seeds);
    all.extend(compared_setting(session, wanted).map(Chart::Each));
    all.extend(sweeps(session).iter().map(Chart::Sweep));
    all
}

pub fn sweeps(session: &Session) -> &'static [Sweep] {
    catalog().get(session.trace.pattern).map_or(&[], |lesson| lesson.tables().sweeps)
}

/// Returns **All values** of each setting that applies. An exercise has none, because they could
/// solve it.
pub fn of_settings(session: &Session) -> Vec<Chart> {
    if session.exercise().is_some() {
        return Vec::new();
    }
    let (params, values) = (&session.declared.params, &session.declared.values);
    let mut all: Vec<Entry> = Vec::new();
    for setting in trade_offs(&session.link.pattern).settings {
        let Some(param) = params.get(setting.name).filter(|it| it.applies(values)) else {
            continue;
        };
        let names =
            (setting.picture)(values).grid_axis_settings.map_or(vec![setting.name], Vec::from);
        let label = |name: &&str| Some(setting_label(session.storyboard(), params.get(name)?));
        let labels = names.iter().filter_map(label).collect();
        if all.iter().all(|entry| entry.names != names) {
            all.push(Entry { names, labels, is_choice: matches!(param.kind, Kind::Choice(_)) });
        }
    }
    // A grid says the most, so it comes first.
    sort_by_key(&mut all, |entry| entry.names.len() == 1);
    all.into_iter().map(Chart::Values).collect()
}

/// Returns the id of the chart for a tab that opens without a section: the one that was shown last,
/// or else that of the changed setting.
pub fn preferred(session: &Session) -> Option<String> {
    let last = with_kept(session.trace.pattern, |kept| kept.chart.clone());
    last.or_else(|| Some(values_id(session.settings().settings_change()?.settings.first()?.name)))
}

/// Returns the setting that `wanted` names, or else the one that was compared last, or else the
/// pattern's suggestion.
fn compared_setting(session: &Session, wanted: &str) -> Option<&'static str> {
    let (params, values) = (&session.declared.params, &session.declared.values);
    let last =
        with_kept(session.trace.pattern, |kept| Some(kept.comparison.shown.as_ref()?.param_name));
    let choices = VariantComparison::comparable_params(params, values);
    let offered = |name: &str| choices.iter().copied().find(|it| *it == name);
    let chosen = [wanted.strip_prefix(EACH), last].into_iter().flatten().find_map(offered);
    chosen.or_else(|| {
        VariantComparison::default_param(params, values, session.declared.study.compared_setting)
    })
}
