//! The template language for students' variants of an exercise: placeholders with arithmetic and
//! formats such as `:time` or `:letter`. `variants.rs` chooses the values to insert.
//!
//! The templates are in the `let` and `assign` lines of a pattern's `exercises.txt`. Their
//! placeholders have these forms:
//!
//! ```text
//! {drug}           the value of the variable drug
//! {(a + 2) % n}    integer arithmetic with + - * / % and parentheses
//! {a:letter}       the value of a, in the format named after the colon
//! ```
//!
//! There are five formats:
//!
//! - `letter` turns 0 into "A", 1 into "B", and so on.
//! - `time` turns 1250 (milliseconds) into "1.25 s".
//! - `number` turns 1250 into "1,250".
//! - `commas` turns the list `A~B~C` into "A,B,C".
//! - `and` turns the same list into "A, B and C".
//!
//! A `let` line with `for` builds such a list, whose items are joined by `~`. If `n` is 4, then
//! `let up = {i:letter} for i in 1..{n - 1}` sets `up` to `B~C~D`.

use lesson::template::segments;
use lesson::{sort_by_key, with_thousands_separators};

/// The values that a template can use. A later value hides an earlier one of the same name.
#[derive(Default)]
pub(super) struct Scope<'t> {
    values: Vec<(&'t str, String)>,
}

impl<'t> Scope<'t> {
    pub(super) fn set(&mut self, name: &'t str, value: String) {
        self.values.push((name, value));
    }

    /// Evaluates a `let` line and stores its value.
    pub(super) fn define(&mut self, line: &'t str) -> Result<(), String> {
        let (name, template) = line.split_once(" = ").ok_or_else(|| invalid(line))?;
        let value = match template.split_once(" for ") {
            Some((item, range)) => self.list(item, range)?,
            None => self.expand(template)?,
        };
        self.set(name, value);
        Ok(())
    }

    /// Expands `item` for each number of a `range` such as `i in 1..{n}`.
    fn list(&mut self, item: &str, range: &'t str) -> Result<String, String> {
        let (name, bounds) = range.split_once(" in ").ok_or_else(|| invalid(range))?;
        let bounds = self.expand(bounds)?;
        let numbers = bounds
            .split_once("..")
            .and_then(|(first, last)| Some(first.parse::<i64>().ok()?..=last.parse::<i64>().ok()?));
        let mut items = Vec::new();
        for number in numbers.ok_or_else(|| invalid(range))? {
            self.set(name, number.to_string());
            items.push(self.expand(item)?);
            self.values.pop();
        }
        Ok(items.join("~"))
    }

    /// Replaces every placeholder in `template`.
    pub(super) fn expand(&self, template: &str) -> Result<String, String> {
        let mut text = String::new();
        for (literal, placeholder) in segments(template) {
            text.push_str(literal);
            match placeholder {
                Some(it) => text.push_str(&self.placeholder(it).ok_or_else(|| invalid(it))?),
                None if literal.contains('{') => return Err(invalid(template)),
                None => {}
            }
        }
        Ok(text)
    }

    fn placeholder(&self, text: &str) -> Option<String> {
        let (expression, format) = text.split_once(':').unwrap_or((text, ""));
        let value = match self.get(expression) {
            Some(value) => value.to_string(),
            None => self.evaluate(expression)?.to_string(),
        };
        Some(match format {
            "" => value,
            "letter" => ('A'..='Z').nth(value.parse().ok()?)?.to_string(),
            "time" => time(value.parse().ok()?),
            "number" => with_thousands_separators(value.parse().ok()?),
            "commas" => sorted_items(&value).join(","),
            "and" => match sorted_items(&value).split_last()? {
                (last, []) => (*last).to_string(),
                (last, others) => format!("{} and {last}", others.join(", ")),
            },
            _ => return None,
        })
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.values.iter().rfind(|(it, _)| *it == name).map(|(_, value)| value.as_str())
    }

    /// Evaluates an integer expression by splitting it at its last operator of lowest precedence.
    fn evaluate(&self, expression: &str) -> Option<i64> {
        let expression = expression.trim();
        let Some(at) = last_operator(expression, "+-").or_else(|| last_operator(expression, "*/%"))
        else {
            return match expression.strip_prefix('(') {
                Some(inner) => self.evaluate(inner.strip_suffix(')')?),
                None => self.get(expression).unwrap_or(expression).parse().ok(),
            };
        };
        let left = self.evaluate(&expression[..at])?;
        let right = self.evaluate(&expression[at + 1..])?;
        match expression.as_bytes()[at] {
            b'+' => left.checked_add(right),
            b'-' => left.checked_sub(right),
            b'*' => left.checked_mul(right),
            b'/' => left.checked_div(right),
            _ => left.checked_rem_euclid(right),
        }
    }
}

fn invalid(text: &str) -> String {
    format!("“{text}” is not a valid template")
}

/// Returns the position of the last of `operators` that is outside parentheses.
fn last_operator(expression: &str, operators: &str) -> Option<usize> {
    let mut depth = 0;
    expression.rfind(|c| {
        depth += i32::from(c == ')') - i32::from(c == '(');
        depth == 0 && operators.contains(c)
    })
}

/// Splits a `~`-separated list and sorts it by length first, so that M2 comes before M10.
fn sorted_items(list: &str) -> Vec<&str> {
    let mut items: Vec<&str> = list.split('~').collect();
    sort_by_key(&mut items, |item| (item.len(), *item));
    items
}

/// Formats milliseconds for a sentence, without rounding: "250 ms", "1.25 s".
fn time(millis: u32) -> String {
    if millis < 1_000 {
        return format!("{millis}\u{a0}ms");
    }
    let seconds = format!("{}.{:03}", millis / 1_000, millis % 1_000);
    format!("{}\u{a0}s", seconds.trim_end_matches('0').trim_end_matches('.'))
}
