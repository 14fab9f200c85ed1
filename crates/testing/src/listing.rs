//! A test helper that finds a line of a pattern's pseudocode by the line's id. Tests therefore do
//! not depend on the wording of the pseudocode.

use lesson::Lesson;
use lesson::algorithm::{Algorithm, Line, Row};
use lesson::link::params::{Params, Values};

/// The pseudocode of a pattern under the settings of one link.
pub struct Listing {
    algorithm: Algorithm,
    params: Params,
    values: Values,
}

impl Listing {
    pub fn of<L: Lesson>(query: &str) -> Listing {
        let values = super::values::<L>(query);
        Listing { algorithm: L::new(&values).algorithm(), params: L::params(), values }
    }

    /// Whether the line `id` is listed.
    pub fn has(&self, id: &str) -> bool {
        self.algorithm.line(id).is_some()
    }

    /// Returns the number of section headings in the pseudocode, such as "Warehouse: writes".
    pub fn role_count(&self) -> usize {
        self.algorithm.rows.iter().filter(|row| matches!(row, Row::Role(..))).count()
    }

    /// Whether the rule `id` is switched on. `None` if it is not listed as a rule.
    pub fn is_switched_on(&self, id: &str) -> Option<bool> {
        let line = self.algorithm.line(id)?;
        line.rule.map(|_| !self.algorithm.is_off(line))
    }

    /// Whether the text of the line `id`, or of a line tagged with that id, contains `value`. Code
    /// that replaces a switched-off rule is ignored.
    pub fn shows(&self, id: &str, value: &str) -> bool {
        self.lines(id).any(|line| !line.is_replacement() && self.text(line).contains(value))
    }

    /// Returns the code that is listed in place of the rule `id` while that rule is switched off.
    pub fn replacement(&self, id: &str) -> Option<String> {
        self.lines(id).find(|line| line.is_replacement()).map(|line| self.text(line))
    }

    /// Returns the 0-based position of the line `id` among all lines of the listing.
    #[track_caller]
    pub fn position(&self, id: &str) -> usize {
        self.algorithm.all_lines().position(|line| line.id == id).expect("the line is listed")
    }

    fn lines(&self, id: &str) -> impl Iterator<Item = &Line> {
        let belongs =
            move |line: &&Line| self.algorithm.owning_line(line).is_some_and(|it| it.id == id);
        self.algorithm.all_lines().filter(belongs)
    }

    fn text(&self, line: &Line) -> String {
        line.text(&self.params, &self.values)
    }
}

/// Asserts that the lines `ids` are listed under the settings `with`, but not under `without`.
#[track_caller]
pub fn assert_listed_only<L: Lesson>(ids: &[&str], with: &str, without: &str) {
    let listings = [with, without].map(Listing::of::<L>);
    for id in ids {
        assert!(listings[0].has(id), "“{with}” does not list {id}");
        assert!(!listings[1].has(id), "“{without}” lists {id}");
    }
}
