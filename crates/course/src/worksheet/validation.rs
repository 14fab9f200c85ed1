//! Checks a worksheet before students get it, and has the error message for each problem. The
//! problems are a missing text, an exceeded limit, too few options, a repeated option, an unknown
//! pattern, and an unknown or invalid exercise. The limits are in `limits.rs`.

use super::fields::{clean, excerpt, link_text};
use super::limits::{
    self, ITEMS_MAX, LINK_BYTES_MAX, OPTION_CHARS_MAX, OPTIONS_MAX, POINTS_MAX, TEXT_CHARS_MAX,
    TITLE_CHARS_MAX, too_large,
};
use super::{Item, Kind, Worksheet};
use crate::catalog::Catalog;
use crate::challenge;
use crate::exercise::assignment::DEFAULT_ID_LABEL;
use crate::exercise::{Exercise, named};
use lesson::link::{Link, TOO_LONG_PARAM};
use std::fmt;

/// A reason why a worksheet cannot be handed out, or why a hand-in cannot be made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The index of the item, or `None` if the problem concerns the whole worksheet or hand-in.
    pub item: Option<usize>,
    /// A sentence without a final period.
    pub why: String,
    is_omission: bool,
}

impl Problem {
    /// Creates a problem that concerns the whole worksheet or hand-in.
    pub fn new(why: String) -> Problem {
        Problem { item: None, why, is_omission: false }
    }

    /// Attributes the problem to the item with this index.
    pub fn in_item(self, index: usize) -> Problem {
        Problem { item: Some(index), ..self }
    }

    /// Whether the problem is that a required text is still empty.
    pub fn is_omission(&self) -> bool {
        self.is_omission
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.item {
            Some(at) => write!(f, "item {}: {}", at + 1, self.why),
            None => f.write_str(&self.why),
        }
    }
}

fn missing(what: &str, text: &str) -> Option<Problem> {
    let omission = || Problem { item: None, why: format!("{what} is missing"), is_omission: true };
    clean(text).is_empty().then(omission)
}

fn too_long(what: &str, text: &str, max: usize) -> Option<Problem> {
    limits::too_long(what, text, max).map(Problem::new)
}

impl Worksheet {
    /// Returns the name of the ID field in messages, using the lecturer's label if there is one.
    pub fn id_label_in_messages(&self) -> String {
        match self.id_label.as_str() {
            "" => DEFAULT_ID_LABEL.to_string(),
            label => format!("the field “{label}”"),
        }
    }

    /// Returns everything that is missing, invalid or over a limit. This does not check that the
    /// patterns and exercises exist.
    pub fn problems(&self) -> Vec<Problem> {
        let count = self.items.len();
        let whole = [
            missing("the title", &self.title),
            too_long("the title", &self.title, TITLE_CHARS_MAX),
            too_long("the introduction", &self.intro, TEXT_CHARS_MAX),
            too_long("the label of the ID field", &self.id_label, TITLE_CHARS_MAX),
            (count == 0).then(|| Problem::new("the worksheet has no items".to_string())),
            (count > ITEMS_MAX)
                .then(|| Problem::new(format!("a worksheet can have {ITEMS_MAX} items"))),
        ];
        let mut all: Vec<Problem> = whole.into_iter().flatten().collect();
        for (at, item) in self.items.iter().enumerate() {
            all.extend(item.problems().into_iter().map(|problem| problem.in_item(at)));
        }
        if all.is_empty() {
            let why = too_large("the students' link", &self.to_link(), LINK_BYTES_MAX);
            all.extend(why.map(Problem::new));
        }
        all
    }
}

impl Item {
    fn problems(&self) -> Vec<Problem> {
        let (heading, max) = match self.link() {
            Some(_) => ("the title", TITLE_CHARS_MAX),
            None => ("the question", TEXT_CHARS_MAX),
        };
        let mut all = vec![
            missing(heading, &self.title),
            too_long(heading, &self.title, max),
            too_long("the text of the instructions", &self.text, TEXT_CHARS_MAX),
            (self.points > POINTS_MAX)
                .then(|| Problem::new(format!("an item can have {POINTS_MAX} points"))),
            self.link().and_then(|link| self.link_problem(link)),
        ];
        match &self.kind {
            Kind::Choice { options, .. } => all.extend(option_problems(options)),
            Kind::Text { key } => all.push(too_long("the model answer", key, TEXT_CHARS_MAX)),
            _ => {}
        }
        all.into_iter().flatten().collect()
    }

    pub(super) fn link_problem(&self, link: &Link) -> Option<Problem> {
        if link.param(TOO_LONG_PARAM).is_some() {
            return Some(Problem::new("the link is too long".to_string()));
        }
        missing("the link", &link_text(link)).or_else(|| match &self.kind {
            Kind::Exercise(_) if link.exercise.is_none() && challenge::name(link).is_none() => {
                let why = Exercise::from_link(link).definition_errors.into_iter().next();
                why.map(|why| Problem::new(format!("the exercise cannot be graded: {why}")))
            }
            Kind::Exercise(_) => challenge::check_test(link).err().map(Problem::new),
            _ => None,
        })
    }

    /// Returns an error if the item's pattern or built-in exercise does not exist. This does not
    /// load the pattern's engine, so `catalog` must list the exercises of all
    /// patterns (`patterns::catalog_with_exercises`).
    pub fn unknown_target_error(&self, catalog: &Catalog) -> Option<String> {
        let link = catalog.resolve_alias(self.link()?.clone());
        if challenge::name(&link).is_some() {
            return None;
        }
        let Some(listed) = catalog.listed().iter().find(|it| it.about.name == link.pattern) else {
            return Some(format!("there is no pattern {}", excerpt(&link.pattern)));
        };
        let id = link.exercise.as_deref()?;
        let is_known = named(listed.about.name, listed.exercises_txt, id).is_some();
        (!is_known).then(|| format!("{} has no exercise {}", listed.about.title, excerpt(id)))
    }
}

fn option_problems(options: &[String]) -> Vec<Option<Problem>> {
    let has_valid_count = (2..=OPTIONS_MAX).contains(&options.len());
    let mut all = vec![
        (!has_valid_count)
            .then(|| Problem::new(format!("a question needs 2 to {OPTIONS_MAX} options"))),
    ];
    for (at, option) in options.iter().enumerate() {
        let name = format!("option {}", at + 1);
        let repeated = || {
            let first = options[..at].iter().position(|other| clean(other) == clean(option))?;
            Some(Problem::new(format!("{name} is the same as option {}", first + 1)))
        };
        let problem = missing(&name, option).or_else(|| too_long(&name, option, OPTION_CHARS_MAX));
        all.push(problem.or_else(repeated));
    }
    all
}
