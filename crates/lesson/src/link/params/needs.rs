//! Reports a typed setting that has no effect under the other settings, and finds the one or two
//! settings that it needs.
//!
//! Such a link is valid, so its run has no complaint, and a hand-in with it is graded.

use super::{Kind, Param, Params, Value, Values};
use crate::link::complaint::Complaint;
use crate::link::spelling::comparison_key;

type Change<'p> = (&'p Param, Value);

impl Params {
    /// Returns a notice for each of the `typed` pairs that has no effect under `values`.
    pub fn no_effect_complaints(
        &self,
        typed: &[(String, String)],
        values: &Values,
    ) -> Vec<Complaint> {
        let mut notices = Vec::new();
        let named = Vec::from_iter(self.named_by(typed));
        for param in self.iter() {
            let last = named.iter().rposition(|it| it.is_some_and(|it| it.name == param.name));
            let Some((name, text)) = last.map(|at| &typed[at]) else { continue };
            // An invalid value has its own complaint.
            let Ok(value) = param.parse(text, values) else { continue };
            if !has_effect((param, value), values) {
                let needs = self.needs((param, value), values);
                let why = needs.map_or("with these settings".into(), |it| format!("without {it}"));
                let other =
                    self.main_setting(&comparison_key(name)).filter(|other| *other != param.name);
                let hint = other.map(|other| format!(" (did you mean {other}?)"));
                let why = format!("it has no effect {why}{}", hint.unwrap_or_default());
                notices.push(Complaint::new(&format!("{name}={text}"), &why));
            }
        }
        notices
    }

    /// Words the fewest changes that give `setting` an effect, as in "model=timeout".
    fn needs(&self, setting: Change<'_>, values: &Values) -> Option<String> {
        let others = || self.iter().filter(|other| other.name != setting.0.name);
        let suffices = |changes: &[Change<'_>]| {
            let mut values = values.clone();
            changes.iter().for_each(|(param, value)| values.set(param.name, *value));
            changes.iter().chain([&setting]).all(|change| has_effect(*change, &values))
        };
        for other in others() {
            let mut enabling = candidates(other, values);
            enabling.retain(|change| suffices(&[*change]));
            let mut texts: Vec<String> = enabling.into_iter().map(describe).collect();
            texts.dedup();
            if !texts.is_empty() {
                return Some(texts.join(" or "));
            }
        }
        let all: Vec<Change<'_>> = others().flat_map(|other| candidates(other, values)).collect();
        let mut pairs = all.iter().flat_map(|first| all.iter().map(|second| [*first, *second]));
        let [first, second] = pairs.find(|pair| suffices(pair))?;
        Some(format!("{} and {}", describe(first), describe(second)))
    }
}

fn has_effect((param, value): Change<'_>, values: &Values) -> bool {
    param.applies(values) && param.is_option_available(values, value)
}

/// Returns the changes to try for `param`: each option, or the ends of its range.
fn candidates<'p>(param: &'p Param, values: &Values) -> Vec<Change<'p>> {
    let (least, most) = param.range_for(values);
    let mut all: Vec<Value> = match param.kind {
        Kind::Choice(options) => options.iter().map(|(word, _)| Value::Choice(word)).collect(),
        Kind::Number { .. } | Kind::Span => {
            vec![param.value_from_amount(least), param.value_from_amount(most)]
        }
        Kind::Subset(_) => Vec::new(),
    };
    all.extend(param.can_be_off.then_some(Value::Off));
    all.into_iter().map(|value| (param, value)).collect()
}

fn describe((param, value): Change<'_>) -> String {
    match value {
        Value::Number(_) | Value::Span(_) => format!("another value of {}", param.name),
        _ => format!("{}={}", param.name, param.text(value)),
    }
}
