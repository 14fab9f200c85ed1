//! Decides which settings the tab Settings lists as design choices, and which experiment is each
//! setting's example. This is not part of the catalog, so that a first visit does not download it.
//!
//! `places.txt` has a section `# PATTERN` with lines `KIND SETTING EXPERIMENT…`. A `choice` is
//! listed, in the order of the lines. A `knob` is folded, like a setting without a line. A pattern
//! without a section lists its `Group::Pattern`.
//!
//! In `choice handoff hint sloppy`, the last two words are the experiments that **See an example**
//! may open.

use lesson::run::trace::Verdict;
use lesson::{AnyLesson, Experiment, Group, Kind, Param};
use session::Session;

const PLACES: &str = include_str!("places.txt");

/// A pattern, a guarantee that it allows to fail, and the settings that decide how easily.
const TUNED: [(&str, &str, &[&str]); 2] = [
    (
        "failure-detector",
        "accurate",
        &[
            "detector",
            "model",
            "phi",
            "timeout",
            "margin",
            "heartbeat",
            "pause",
            "window",
            "sigma_min",
        ],
    ),
    ("failure-detector", "live", &["detector", "k", "period", "suspicion"]),
];

/// A line of `places.txt`.
pub struct Entry {
    pub setting: &'static str,
    pub is_choice: bool,
    /// The ids of the experiments that show the setting.
    pub examples: Vec<&'static str>,
}

/// Returns the lines of `pattern`.
pub fn entries(pattern: &str) -> Vec<Entry> {
    let section = PLACES.lines().skip_while(|line| line.strip_prefix("# ") != Some(pattern));
    let entry = |line: &'static str| {
        let mut words = line.split_whitespace();
        let is_choice = words.next()? == "choice";
        Some(Entry { is_choice, setting: words.next()?, examples: words.collect() })
    };
    section.skip(1).map_while(entry).collect()
}

/// The settings that apply to a run, by their place.
#[derive(Default)]
pub struct Places<'s> {
    /// The main settings, which are above the scene.
    pub above: Vec<&'s Param>,
    /// The other main settings, the design choices, and a broken rule that the run sets.
    pub listed: Vec<&'s Param>,
    /// The network, timing and workload.
    pub folded: Vec<&'s Param>,
}

/// Sorts the settings of `session` into their places.
pub fn places(session: &Session) -> Places<'_> {
    let params = &session.declared.params;
    let above = session.settings().key_settings();
    let mut order = listed_names(session);
    let listed = order.len();
    order.extend(["loss", "dup", "delay", "latency"]);
    order.extend(params.iter().map(|param| param.name));
    let mut places = Places::default();
    for (at, name) in order.iter().enumerate() {
        let Some(param) = params.get(name).filter(|it| is_shown(session, it)) else { continue };
        if order[..at].contains(name) {
            continue;
        }
        if above.iter().any(|it| it.0 == *name) {
            places.above.push(param);
        } else if at < listed || param.group == Group::Mistake {
            places.listed.push(param);
        } else {
            places.folded.push(param);
        }
    }
    places
}

/// Returns the names of the main settings and the design choices.
fn listed_names(session: &Session) -> Vec<&'static str> {
    let main = session.storyboard().map_or(&[][..], |storyboard| storyboard.shown_settings);
    let mut names: Vec<&str> = main.iter().map(|(name, _)| *name).collect();
    let entries = entries(session.trace.pattern);
    if entries.is_empty() {
        let own = session.declared.params.iter().filter(|param| param.group == Group::Pattern);
        names.extend(own.map(|param| param.name));
    }
    names.extend(entries.iter().filter(|it| it.is_choice).map(|it| it.setting));
    names
}

/// Whether `param` gets a control, which a setting without effect does not. Rules are switched off
/// in the algorithm's listing instead, unless the link has chosen one here.
fn is_shown(session: &Session, param: &Param) -> bool {
    let has_switches = session.trace.algorithm.lines().any(|line| line.rule.is_some());
    let is_replaced = param.group == Group::Mistake && has_switches;
    let is_set = session.link.param(param.name).is_some();
    param.applies(&session.declared.values)
        && !matches!(param.kind, Kind::Subset(_))
        && (is_set || !is_replaced)
}

/// Returns the example of the setting `name`: the one with its current value, or else the first.
/// An exercise has none, because an example could solve it.
pub fn example(
    lesson: &dyn AnyLesson,
    session: &Session,
    name: &str,
) -> Option<&'static Experiment> {
    if session.exercise().is_some() {
        return None;
    }
    let pattern = session.trace.pattern;
    let entry = entries(pattern).into_iter().find(|it| it.setting == name)?;
    let all = || entry.examples.iter().filter_map(|id| lesson.experiment(id));
    let has_value = |experiment: &&Experiment| {
        let theirs = session.declared.params.resolve(&experiment.opening_link(pattern).params).0;
        theirs.get(name) == session.declared.values.get(name)
    };
    all().find(has_value).or_else(|| all().next())
}

/// Returns the guarantee that no value of the setting `name` promises, but whose failures it makes
/// more or less likely. The card about a change of that setting offers **Break it** for it.
pub fn tuned_guarantee<'s>(session: &'s Session, name: &str) -> Option<&'s Verdict> {
    let is_tuned = |verdict: &&Verdict| {
        TUNED.iter().any(|(pattern, guarantee, settings)| {
            *pattern == session.trace.pattern
                && *guarantee == verdict.name
                && settings.contains(&name)
        })
    };
    session.trace.verdicts.iter().filter(|verdict| verdict.promised.is_err()).find(is_tuned)
}
