//! The changed chapters that the tests read: a grid of the settings above the scene, single faults,
//! and single settings from the drawer.

use super::Subject;
use lesson::link::Link;
use lesson::run::trace::Message;
use lesson::{Kind, Param, Value, Values};
use session::{Action, Session, Set};
use sim::{Span, Time};

/// A count with at most this many values takes them all.
const COUNT_MAX: i64 = 9;
/// Number of values that a larger count takes.
const LARGE_COUNT_POINTS: u32 = 4;

type Changes = Vec<(&'static str, String)>;

impl Subject {
    /// Returns each chapter at its start, followed by its further runs.
    pub(super) fn prepared_runs(&self) -> Vec<Session> {
        let mut all = Vec::new();
        for chapter in self.lesson().storyboard().expect("a storyboard").chapters {
            all.push(self.open(chapter.link(self.name())));
            let parts = chapter.parts;
            let firsts =
                (1..parts.len()).filter(|index| chapter.last_part_of_run(index - 1) < *index);
            let further = firsts.filter_map(|index| parts[index].further_run(self.name()));
            all.extend(further.map(|(link, _)| self.open(link)));
        }
        all
    }

    /// Returns `start` after these changes.
    pub(super) fn changed(&self, start: &Session, changes: Changes) -> Session {
        start.update(&self.catalog(), Set::Params(changes))
    }

    /// Returns `start` with each end, or each option, of each setting that it does not show.
    pub(super) fn with_each_other_setting(&self, start: &Session) -> Vec<Session> {
        let shown = start.storyboard().expect("a storyboard").shown_settings;
        let (params, values) = (&start.declared.params, &start.declared.values);
        let mut all = Vec::new();
        for param in params.applicable(values) {
            if shown.iter().all(|(name, _)| *name != param.name) {
                let set = |text: String| Action::Set(Set::Param(param.name, Some(text)));
                all.extend(texts(param, values, 3).into_iter().map(set));
            }
        }
        let actions = effort::thin(12, all).into_iter();
        actions.map(|action| start.update(&self.catalog(), action)).collect()
    }

    /// Returns a sample of the runs in which `start` has one fault, which may be repaired later.
    pub(super) fn with_each_fault(&self, start: &Session, full: u64) -> Vec<Session> {
        let trace = &start.trace;
        let mut times: Vec<Time> = trace.records.iter().map(|record| record.time).collect();
        times.dedup();
        let length = Span(times[times.len() - 1].0);
        let mut faults: Vec<Vec<String>> = Vec::new();
        for time in times {
            let [now, later] = [time, time.after(Span(length.0 / 4))].map(|it| it.exact());
            for code in trace.cast.iter().map(|info| &info.code) {
                faults.extend([
                    vec![format!("{now}.crash.{code}")],
                    vec![format!("{now}.crash.{code}"), format!("{later}.restart.{code}")],
                    vec![format!("{now}.pause.{code}"), format!("{later}.resume.{code}")],
                    vec![format!("{now}.split.{code}")],
                ]);
            }
        }
        let mut message_faults: Vec<Vec<String>> = Vec::new();
        for Message { name, .. } in &trace.messages {
            let [from, to] = [name.from, name.to].map(|node| &trace.cast[node.index()].code);
            let message = format!("{from}-{to}.{}", name.ordinal);
            message_faults.push(vec![format!("0.drop.{message}")]);
            message_faults.push(vec![format!("0.dup.{message}")]);
            message_faults.push(vec![format!("0.delay.{message}.{}ms", length.0 / 4_000 + 1)]);
        }
        let sample = [effort::sample(full, faults), effort::sample(full / 2, message_faults)];
        let with = |fault: Vec<String>| {
            let link = Link {
                interventions: [start.link.interventions.clone(), fault].concat(),
                ..start.link.clone()
            };
            self.open(Link { cursor_event: None, ..link }.with_origin(Some(origin_note(start))))
        };
        sample.concat().into_iter().map(with).collect()
    }
}

/// Returns each combination of the settings that `start` shows above its scene, the nearest first.
/// An amount or a duration takes about `points` values.
pub(super) fn grid(start: &Session, points: u32) -> Vec<Changes> {
    let hidden = start.chapter().expect("a chapter").1.hidden_settings;
    let all = start.storyboard().expect("a storyboard").shown_settings.iter();
    let names: Vec<&str> = all.map(|it| it.0).filter(|it| !hidden.contains(it)).collect();
    let mut grid = Vec::new();
    combine(start, &names, points, Vec::new(), &mut grid);
    grid.sort_by_key(Vec::len);
    grid
}

/// Returns the note that names the chapter or the further run of `start`.
fn origin_note(start: &Session) -> String {
    let (index, _) = start.chapter().expect("a chapter");
    if !start.story().is_further_run() {
        return format!("chapter.{}", index + 1);
    }
    format!("chapter.{}.{}", index + 1, start.story().panel_content().parts[0].name)
}

/// Appends to `grid` each way to continue `chosen` with values for `names`.
fn combine(start: &Session, names: &[&str], points: u32, chosen: Changes, grid: &mut Vec<Changes>) {
    let Some((name, rest)) = names.split_first() else { return grid.push(chosen) };
    let params = &start.declared.params;
    let link = start.rerun_link(&Action::Set(Set::Params(chosen.clone()))).expect("valid values");
    let values = params.resolve(&link.params).0;
    let param = params.get(name).expect("a setting");
    combine(start, rest, points, chosen.clone(), grid);
    if param.applies(&values) {
        for text in texts(param, &values, points) {
            combine(start, rest, points, [&chosen[..], &[(param.name, text)]].concat(), grid);
        }
    }
}

/// Returns the other values of `param`: every option, every small count, or else both ends of its
/// range and values between them at equal ratios.
fn texts(param: &Param, values: &Values, points: u32) -> Vec<String> {
    let (least, most) = param.range_for(values);
    let text = |number: i64| param.text(param.value_from_amount(number));
    let mut all: Vec<String> = match param.kind {
        Kind::Choice(words) | Kind::Subset(words) => {
            words.iter().map(|(word, _)| word.to_string()).collect()
        }
        _ if most - least < COUNT_MAX => (least..=most).map(text).collect(),
        Kind::Number { decimals: 0, .. } if most <= 300 => {
            spread(least, most, LARGE_COUNT_POINTS).map(text).collect()
        }
        _ => spread(least, most, points).map(text).collect(),
    };
    if let (Kind::Span, Value::Span(span)) = (param.kind, values.get(param.name)) {
        let near = [span.0 * 4 / 5, span.0 * 6 / 5].map(|it| (it as i64).clamp(least, most));
        all.extend(near.map(text));
    }
    all.extend(param.can_be_off.then(|| "off".to_string()));
    all.dedup();
    all.retain(|text| *text != param.text(values.get(param.name)));
    all
}

/// Returns `points` numbers from `least` to `most`, with two significant digits between the ends.
fn spread(least: i64, most: i64, points: u32) -> impl Iterator<Item = i64> {
    let low = least.max(most / 10_000).max(1) as f64;
    (0..points).map(move |index| {
        if index == 0 || index + 1 == points {
            return if index == 0 { least } else { most };
        }
        let share = f64::from(index) / f64::from(points - 1);
        let number = (low * libm::pow(most as f64 / low, share)) as i64;
        let unit = 10_i64.pow(number.max(10).ilog10() - 1);
        (number / unit * unit).clamp(least, most)
    })
}
