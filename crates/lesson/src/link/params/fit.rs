//! Finds the valid value nearest to a typed one, and moves the settings that depend on a changed
//! setting. Only changes that the learner makes pass through here. A link is read as it is written.

use super::{Kind, Param, Params, Value, Values, WorkingRange};
use crate::link::Link;

impl Param {
    /// Returns the valid value that is nearest to `text`. The error says why there is none.
    pub fn nearest_valid(&self, text: &str, values: &Values) -> Result<Value, String> {
        self.parse(text, values).or_else(|why| {
            let unbounded = Param { range: |_| (i64::MIN, i64::MAX), ..self.clone() };
            let value = unbounded.parse(text, values).ok().or_else(|| self.rounded(text));
            Ok(self.clamp(value.ok_or(why)?, self.range_for(values)))
        })
    }

    /// Reads a number that has too many digits.
    fn rounded(&self, text: &str) -> Option<Value> {
        let Kind::Number { decimals, unit } = self.kind else { return None };
        let amount = scaled(text.trim().trim_end_matches(unit).trim(), decimals)?;
        Some(Value::Number(amount.round() as i64))
    }

    fn clamp(&self, value: Value, (least, most): (i64, i64)) -> Value {
        match value {
            Value::Number(amount) => self.value_from_amount(amount.min(most).max(least)),
            Value::Span(span) => self.value_from_amount(span.0.cast_signed().min(most).max(least)),
            _ => value,
        }
    }

    /// Returns the value nearest to `value` with which the system works under `values`.
    pub fn nearest_working(&self, value: Value, values: &Values) -> Value {
        let Some(working) = self.working else { return value };
        self.clamp(self.clamp(value, working(values)), self.range_for(values))
    }

    /// Returns `value`, moved into the working range for `now`. A setting that was outside that
    /// range on purpose stays there, unless the range has changed since `before`.
    fn following(&self, value: Value, before: &Values, now: &Values) -> Value {
        let old = before.get(self.name);
        let is_deliberate = self.working.is_some_and(|working| working(before) == working(now))
            && self.nearest_working(old, before) != old;
        if is_deliberate || !self.applies(now) { value } else { self.nearest_working(value, now) }
    }
}

impl Params {
    /// Declares the inclusive range in which the setting `name` gives a working system. It may
    /// depend on any other setting. When the learner changes another setting, this one moves into
    /// the range. The learner can still set it to any valid value.
    pub fn working(mut self, name: &str, range: WorkingRange) -> Params {
        let param = self.0.iter_mut().find(|param| param.name == name);
        param.unwrap_or_else(|| panic!("no parameter called {name}")).working = Some(range);
        self
    }

    /// Returns `link` with the settings `wanted`, each moved to a valid value. Those that are not
    /// among `chosen` also move to a value that works.
    pub(crate) fn fit(&self, link: &Link, wanted: &Link, chosen: &[&str]) -> Link {
        let (before, mut next) = (self.resolve(&link.params).0, link.clone());
        let mut draft = wanted.clone();
        let mut values = self.resolve(&draft.params).0;
        for param in self.iter() {
            let (name, is_chosen) = (param.name, chosen.contains(&param.name));
            let old = link.param(name).map(|text| param.parse(text, &before));
            // The complaint about a mistyped link stays until the learner corrects that setting.
            if matches!(old, Some(Err(_))) && !is_chosen {
                continue;
            }
            let default = param.default_for(&values);
            let typed = wanted.param(name).and_then(|text| param.nearest_valid(text, &values).ok());
            let mut value = typed.unwrap_or(default);
            if !is_chosen {
                value = param.following(value, &before, &values);
            }
            if is_chosen || old != Some(Ok(value)) {
                next =
                    next.with_param(name, (value != default).then(|| param.text(value)).as_deref());
            }
            if value != values.get(name) {
                draft = draft.with_param(name, Some(&param.text(value)));
                values = self.resolve(&draft.params).0;
            }
        }
        next
    }
}

/// Reads a number such as `-2.35` or `1e9`, and multiplies it by 10 to the power of `decimals`.
/// The standard parser of floats would add 17 KB to a first visit.
fn scaled(text: &str, decimals: u8) -> Option<f64> {
    let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let digits = number.strip_prefix(['-', '+']).unwrap_or(number);
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let fraction = fraction.get(..18).unwrap_or(fraction);
    let mut all = whole.chars().chain(fraction.chars()).peekable();
    all.peek()?;
    let value =
        all.try_fold(0.0, |sum, digit| Some(sum * 10.0 + f64::from(digit.to_digit(10)?)))?;
    let shift =
        i32::from(exponent.parse::<i8>().ok()?) + i32::from(decimals) - fraction.len() as i32;
    let factor = (0..shift.abs()).fold(1.0, |factor, _| factor * 10.0);
    let value = if shift < 0 { value / factor } else { value * factor };
    Some(if number.starts_with('-') { -value } else { value })
}

#[cfg(test)]
mod tests {
    use super::scaled;

    #[test]
    fn a_typed_number_is_scaled_or_refused() {
        for (text, value) in [("2.35", 23.5), ("-.5", -5.0), ("+3.", 30.0), ("1e3", 1e4)] {
            assert_eq!(scaled(text, 1), Some(value), "{text}");
        }
        for text in ["", ".", "-", "e3", "1e", "1.2.3", "--1", "inf", "NaN", "0.éééééééééé"]
        {
            assert_eq!(scaled(text, 1), None, "{text}");
        }
    }
}
