//! Builds and counts the variants of an exercise, so that students get different ones. They are
//! declared by `vary` and `assign` lines in `exercises.txt`. The practice variants for "Another one
//! like this" are built in `exercises_txt.rs` instead.
//!
//! In a pattern's `exercises.txt`, each `vary` line lists the possible values of a variable. Every
//! combination of those values is one variant. `assign` lines then insert the values into the
//! exercise:
//!
//! ```text
//! vary t = 200..2000 by 200                 t is one of 200, 400, …, 2000
//! vary from to = A B | B C                  from and to are either A and B, or B and C
//! let late = {t + 40}                       late is computed from t (see `template.rs`)
//! assign run n=3&given={t}ms.write.{from}…  replaces the exercise's `run` line
//! assign solution do={late}ms.read.{to}     gives a solution, in link syntax
//! ```
//!
//! An `assign` line can replace the exercise's `run`, `task`, `hint`, `solved` or `need` line.
//!
//! # Declaring variants
//!
//! 1. Vary what a solution depends on, and close its time window at both ends.
//! 2. Write the reference solution with `assign solution`. It is also the par for `need fewest`.
//! 3. Add the most general solutions that you can find to the pattern's `tests/shortcuts.txt`. Try
//!    a crash with a message count, which needs no time, and a recipe that takes its times from
//!    the task.
//! 4. If copying works more often than `tests/docs/copying.rs` allows, add a `practice` line to
//!    the exercise. It marks the exercise as practice only, and says why.
//!
//! Hand-ins depend on released variants, so change only their wording. The pattern's
//! `tests/assigned.txt` pins two variants of each exercise that has variants.

use super::template::Scope;
use crate::exercise::Exercise;
use crate::exercise::exercises_txt::Section;

/// The variants that one section of an `exercises.txt` declares.
pub(super) struct Variants<'d> {
    section: &'d Section<'d>,
    choices: Vec<Choice<'d>>,
}

/// A `vary` line.
struct Choice<'d> {
    names: &'d str,
    /// The alternatives. Each holds one space-separated value for each name in `names`.
    rows: Vec<String>,
}

impl<'d> Choice<'d> {
    fn parse(line: &'d str) -> Choice<'d> {
        let (names, values) = line.split_once(" = ").unwrap_or((line, ""));
        let rows = range(values).unwrap_or_else(|| values.split('|').map(String::from).collect());
        Choice { names, rows }
    }
}

/// Expands a range such as `1..5` or `100..900 by 200`, including its end. Returns `None` if `text`
/// is not a range or the range is empty.
fn range(text: &str) -> Option<Vec<String>> {
    let (bounds, step) = text.split_once(" by ").unwrap_or((text, "1"));
    let (first, last) = bounds.split_once("..")?;
    let (first, last): (i64, i64) = (first.parse().ok()?, last.parse().ok()?);
    let step: usize = step.parse().ok().filter(|step| *step > 0)?;
    (first <= last).then(|| (first..=last).step_by(step).map(|it| it.to_string()).collect())
}

impl<'d> Variants<'d> {
    pub(super) fn of(section: &'d Section<'d>) -> Variants<'d> {
        Variants { section, choices: section.values("vary").map(Choice::parse).collect() }
    }

    /// Returns the number of variants, which is 0 for an exercise without `vary` lines.
    pub(super) fn count(&self) -> u32 {
        let sizes = self.choices.iter().map(|choice| choice.rows.len() as u32);
        sizes.reduce(u32::saturating_mul).unwrap_or(0)
    }

    /// Builds the variant with this index. An error in its templates is added to
    /// `Exercise::definition_errors`.
    pub(super) fn exercise(&self, pattern: &str, index: u32) -> Exercise {
        let Section { id, title, lines } = self.section;
        let (assigned, error) = match self.assigned_lines(index) {
            Ok(assigned) => (assigned, None),
            Err(error) => (Vec::new(), Some(error)),
        };
        // Drop the lines that `assign` replaces. Also drop `least`, because the fewest
        // interventions that solve the original exercise may not apply to a variant.
        let is_kept =
            |keyword: &str| keyword != "least" && assigned.iter().all(|(it, _)| *it != keyword);
        let kept = lines.iter().copied().filter(|(keyword, _)| is_kept(keyword));
        let lines =
            kept.chain(assigned.iter().map(|(keyword, text)| (*keyword, &**text))).collect();
        let mut exercise = Section { id, title, lines }.exercise(pattern, None);
        exercise.definition_errors.extend(error);
        exercise
    }

    /// Expands the `assign` lines for variant `index`, and returns each as its keyword and its
    /// text. The index is a mixed-radix number with one digit per `vary` line, the lowest digit
    /// first. Each digit selects one alternative of its line.
    fn assigned_lines(&self, mut index: u32) -> Result<Vec<(&'d str, String)>, String> {
        let mut scope = Scope::default();
        for Choice { names, rows } in &self.choices {
            let row = &rows[index as usize % rows.len()];
            index /= rows.len() as u32;
            if row.split_whitespace().count() != names.split_whitespace().count() {
                return Err(format!("“{row}” needs one value for each of “{names}”"));
            }
            for (name, value) in names.split_whitespace().zip(row.split_whitespace()) {
                scope.set(name, value.to_string());
            }
        }
        for line in self.section.values("let") {
            scope.define(line)?;
        }
        let mut lines = Vec::new();
        for line in self.section.values("assign") {
            let (keyword, template) = line.split_once(' ').unwrap_or((line, ""));
            lines.push((keyword, scope.expand(template)?));
        }
        Ok(lines)
    }
}
