//! Parses the value of one setting, first strictly and then leniently. A value gets a complaint if
//! it is out of range, ambiguous or not among the options. The complaint may list the valid
//! options, up to a limit.

use super::format::EMPTY_SET;
use super::{Kind, Param, Value, Values};
use crate::link::complaint::truncate_input;
use crate::link::spelling::amounts::{AmountGuess, guess_durations, guess_numbers};
use crate::link::spelling::{
    OFF_SYNONYMS, ON_SYNONYMS, comparison_key, did_you_mean, expand_abbreviation, find_equivalent,
};
use sim::time::{Span, parse_us};

/// Maximum number of valid options that a complaint lists.
const OPTIONS_LISTED_MAX: usize = 16;

/// A parsed value, with a warning if the text was ambiguous.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParsedValue {
    /// The value.
    pub value: Value,
    /// A warning such as "read as 100ms, not as 100s", or `None` if the text is unambiguous.
    pub warning: Option<String>,
}

impl Param {
    /// Parses `text`, also accepting other spellings than the canonical one. `values` holds the
    /// earlier parameters, on which the valid range may depend. The error mentions neither the
    /// parameter's name nor its default.
    pub fn parse(&self, text: &str, values: &Values) -> Result<Value, String> {
        self.parse_with_warning(text, values).map(|parsed| parsed.value)
    }

    /// Parses `text` in canonical syntax. The error mentions neither the parameter's name nor its
    /// default.
    pub(super) fn parse_strict(&self, text: &str, values: &Values) -> Result<Value, String> {
        let text = text.trim();
        if self.can_be_off && text == "off" {
            return Ok(Value::Off);
        }
        let (min, max) = self.range_for(values);
        let within = |amount: i64, value: Value| {
            if (min..=max).contains(&amount) {
                return Ok(value);
            }
            let (min, max) =
                (self.text(self.value_from_amount(min)), self.text(self.value_from_amount(max)));
            Err(if min == max {
                format!("it must be {min} with these settings")
            } else {
                format!("it must be between {min} and {max}")
            })
        };
        match self.kind {
            Kind::Number { decimals, unit } => {
                let number = text.strip_suffix(unit).unwrap_or(text).trim();
                let amount = parse_fixed_point(number, decimals).ok_or("that is not a number")?;
                within(amount, Value::Number(amount))
            }
            Kind::Span => {
                let us = parse_us(text).and_then(|us| i64::try_from(us).ok());
                let us = us.ok_or("that is not a length of time, such as 50ms or 1.5s")?;
                within(us, Value::Span(Span(us.unsigned_abs())))
            }
            Kind::Choice(options) => match options.iter().find(|(word, _)| *word == text) {
                Some((word, _)) => Ok(Value::Choice(word)),
                None => {
                    let options: Vec<&str> = options.iter().map(|(word, _)| *word).collect();
                    Err(format!("it must be one of {}", options.join(", ")))
                }
            },
            Kind::Subset(_) if text == EMPTY_SET => Ok(Value::Subset(0)),
            Kind::Subset(options) => {
                let bit = |one: &str| {
                    let at = options.iter().position(|(word, _)| *word == one.trim());
                    at.map(|at| 1_u64 << at).ok_or_else(|| {
                        let known: Vec<&str> = options
                            .iter()
                            .map(|(word, _)| *word)
                            .take(OPTIONS_LISTED_MAX)
                            .collect();
                        let more = match options.len() - known.len() {
                            0 => String::new(),
                            more => format!(" and {more} others"),
                        };
                        format!("{} is not one of {}{more}", truncate_input(one), known.join(", "))
                    })
                };
                let all: Result<Vec<u64>, String> = text.split('~').map(bit).collect();
                Ok(Value::Subset(all?.into_iter().fold(0, |all, bit| all | bit)))
            }
        }
    }

    /// Like `parse`, but also returns a warning if `text` is ambiguous. Text in canonical syntax
    /// never gets a warning.
    pub fn parse_with_warning(&self, text: &str, values: &Values) -> Result<ParsedValue, String> {
        let mut why = match self.parse_strict(text, values) {
            Ok(value) => return Ok(ParsedValue { value, warning: None }),
            Err(why) => why,
        };
        let guesses = self.guesses(text);
        let mut valid: Vec<(Value, bool)> = Vec::new();
        for (at, guess) in guesses.iter().enumerate() {
            match self.parse_strict(&guess.text, values) {
                Ok(value) if valid.iter().all(|(other, _)| *other != value) => {
                    valid.push((value, guess.needs_warning));
                }
                Err(other) if at == 0 => why = other,
                _ => {}
            }
        }
        let show = |value: Value| self.text(value);
        match valid.as_slice() {
            [] => Err(why + &self.suggestion(text)),
            [(value, false)] => Ok(ParsedValue { value: *value, warning: None }),
            [(value, true)] => Ok(ParsedValue {
                value: *value,
                warning: Some(format!("read as {}", show(*value))),
            }),
            [(value, _), (other, _), ..] => {
                let warning = format!("read as {}, not as {}", show(*value), show(*other));
                Ok(ParsedValue { value: *value, warning: Some(warning) })
            }
        }
    }

    /// Returns the canonical texts that `text` may stand for.
    fn guesses(&self, text: &str) -> Vec<AmountGuess> {
        let folded = comparison_key(text);
        let is_one_of = |all: &[&str]| all.contains(&folded.as_str());
        if self.can_be_off && is_one_of(OFF_SYNONYMS) {
            return vec![AmountGuess::sure("off")];
        }
        let options = match self.kind {
            Kind::Number { unit, .. } => return guess_numbers(text, unit),
            Kind::Span => return guess_durations(text),
            Kind::Choice(options) => options.iter().map(|(word, _)| *word),
            Kind::Subset(options) => return guess_option_list(text, options),
        };
        if let Some(word) = find_equivalent(text, options.clone()) {
            return vec![AmountGuess::sure(word)];
        }
        for all in [OFF_SYNONYMS, ON_SYNONYMS] {
            let mut declared = options.clone().filter(|word| all.contains(word));
            if let (true, Some(word), None) = (is_one_of(all), declared.next(), declared.next()) {
                return vec![AmountGuess::sure(word)];
            }
        }
        let abbreviated = expand_abbreviation(text, options);
        match (self.option_named(text), abbreviated) {
            (Some(word), _) if abbreviated.is_none_or(|it| it == word) => {
                vec![AmountGuess::sure(word)]
            }
            _ => abbreviated.map(AmountGuess::unsure).into_iter().collect(),
        }
    }

    fn suggestion(&self, text: &str) -> String {
        match self.kind {
            Kind::Choice(options) => did_you_mean(text, options.iter().map(|(word, _)| *word)),
            Kind::Subset(options) => {
                let names = || options.iter().map(|(word, _)| *word);
                let unknown = split_options(text).find(|one| !names().any(|word| word == *one));
                unknown.map_or_else(String::new, |one| did_you_mean(one, names()))
            }
            _ => String::new(),
        }
    }
}

/// Splits a list of options at any common separator.
fn split_options(text: &str) -> impl Iterator<Item = &str> {
    let all = text.split(['~', ',', ';', '|', '+']).map(str::trim);
    all.filter(|one| !one.is_empty())
}

/// Interprets a list of options. Returns no guess unless every option is recognized.
fn guess_option_list(
    text: &str,
    options: &'static [(&'static str, &'static str)],
) -> Vec<AmountGuess> {
    let names = || options.iter().map(|(word, _)| *word);
    if OFF_SYNONYMS.contains(&comparison_key(text).as_str()) {
        return vec![AmountGuess::sure("none")];
    }
    let match_option =
        |one| find_equivalent(one, names()).or_else(|| expand_abbreviation(one, names()));
    let all: Option<Vec<&str>> = split_options(text).map(match_option).collect();
    let needs_warning = split_options(text).any(|one| find_equivalent(one, names()).is_none());
    all.map(|all| AmountGuess { text: all.join("~"), needs_warning }).into_iter().collect()
}

/// Parses a fixed-point number: `12.5` with one decimal is 125. Returns `None` if `text` is not a
/// number or has too many decimals.
fn parse_fixed_point(text: &str, decimals: u8) -> Option<i64> {
    let (sign, digits) = match text.strip_prefix('-') {
        Some(rest) => (-1, rest),
        None => (1, text),
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let is_digits = |part: &str| part.bytes().all(|b| b.is_ascii_digit());
    if whole.is_empty() || !is_digits(whole) || !is_digits(fraction) {
        return None;
    }
    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > usize::from(decimals) {
        return None;
    }
    let scale = 10_i64.checked_pow(u32::from(decimals))?;
    let rest = format!("{fraction:0<width$}", width = usize::from(decimals));
    let rest: i64 = if rest.is_empty() { 0 } else { rest.parse().ok()? };
    whole.parse::<i64>().ok()?.checked_mul(scale)?.checked_add(rest)?.checked_mul(sign)
}
