//! An item of a worksheet: a chapter, run or exercise to open, or a question to answer. Sets an
//! item's default points, the title for a pasted link, and each student's variant of an exercise.
//! Also removes answer keys and solutions from the students' copy, and decides which edits
//! invalidate existing answers.

use super::PAGE_NAME;
use super::fields::{clean, excerpt};
use crate::catalog::Catalog;
use crate::challenge;
use crate::exercise::Exercise;
use crate::exercise::assignment::{
    assignment_id, base_name, is_assignment, student_of, variant_id,
};
use lesson::link::Link;

/// An item of a worksheet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// The heading. For a question, the question itself.
    pub title: String,
    /// Instructions below the heading. May be empty.
    pub text: String,
    /// The points for a correct answer. Always 0 for chapters and runs, which cannot be checked.
    pub points: u32,
    /// The kind of item, with its content.
    pub kind: Kind,
}

/// The kind and content of an [`Item`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A chapter of a pattern's story.
    Chapter(Link),
    /// A run, usually with notes.
    Run(Link),
    /// An exercise. With `exercise=NAME.assigned`, each student gets a variant. A challenge is
    /// an exercise too.
    Exercise(Link),
    /// A multiple-choice question.
    Choice {
        /// The answers to choose from.
        options: Vec<String>,
        /// The index of the right option. It is omitted from the students' link.
        key: Option<usize>,
    },
    /// A free-text question, which the lecturer grades.
    Text {
        /// A model answer, or `""`. It is omitted from the students' link.
        key: String,
    },
}

impl Kind {
    /// Returns the kind for a pasted link: an exercise if it names or defines one, or else a run.
    pub fn of_link(link: Link) -> Kind {
        let is_challenge = challenge::name(&link).is_some() && !link.has_notes_or_origin();
        if link.exercise.is_some() || link.goal.is_some() || is_challenge {
            Kind::Exercise(unsolved(link))
        } else {
            Kind::Run(Link { embed: None, ..link })
        }
    }

    /// Returns the name of the kind, as the page shows it.
    pub fn label(&self) -> &'static str {
        match self {
            Kind::Chapter(_) => "Chapter",
            Kind::Run(_) => "Run",
            Kind::Exercise(link) if challenge::name(link).is_some() => "Challenge",
            Kind::Exercise(_) => "Exercise",
            Kind::Choice { .. } => "Multiple choice",
            Kind::Text { .. } => "Free text",
        }
    }

    /// Whether an item of this kind can have points.
    pub fn is_graded(&self) -> bool {
        !matches!(self, Kind::Chapter(_) | Kind::Run(_))
    }
}

impl Item {
    /// Creates an item without instructions. It is worth one point if it can be graded.
    pub fn new(title: &str, kind: Kind) -> Item {
        let points = u32::from(kind.is_graded());
        Item { title: title.to_string(), text: String::new(), points, kind }
    }

    /// Creates the chapter, run or exercise item for a pasted link, or returns the link's first
    /// error. A chapter or built-in exercise supplies the item's title, and any other item is named
    /// after its pattern. The pattern's engine must be loaded.
    pub fn from_link(catalog: &Catalog, link: Link) -> Result<Item, String> {
        let link = catalog.resolve_alias(link);
        let lesson = catalog.get(&link.pattern).ok_or_else(|| match link.pattern.as_str() {
            PAGE_NAME => "a worksheet cannot be an item of another one".to_string(),
            _ => "this is not the link of a run or an exercise".to_string(),
        })?;
        let chapter = lesson.storyboard().and_then(|it| Some(it.chapters[it.chapter_of(&link)?]));
        let mut item = match (Kind::of_link(link), chapter) {
            (Kind::Run(link), Some(chapter))
                if !link.has_notes_or_origin() && link.cursor_event.is_none() =>
            {
                Item::new(chapter.title, Kind::Chapter(chapter.link(&link.pattern)))
            }
            (Kind::Exercise(link), _) if link.pattern == challenge::PATTERN_NAME => {
                let title = challenge::name(&link).map(challenge::title).unwrap_or_default();
                Item::new(&title, Kind::Exercise(link))
            }
            (Kind::Exercise(link), _) => {
                let id = excerpt(link.exercise.as_deref().unwrap_or_default());
                let unknown = || format!("{} has no exercise {id}", lesson.about().title);
                let exercise = catalog.exercise(&link).ok_or_else(unknown)?;
                let mut item = Item::new(&exercise.title, Kind::Exercise(link));
                if item.is_per_student() && !is_assignment(&exercise.id) {
                    item.assign_same_to_all();
                }
                item
            }
            (kind, _) => Item::new("", kind),
        };
        if item.title.is_empty() {
            let what = match &item.kind {
                Kind::Exercise(_) => "an exercise",
                Kind::Run(link) if !link.notes.is_empty() => "a run with notes",
                _ => "a run",
            };
            item.title = format!("{}: {what}", lesson.about().title);
        }
        let why = item.link().and_then(|link| {
            let run = challenge::without_test_setting(link.clone());
            // Errors in a link are reported when its run starts, so simulating one event is enough.
            let start = || lesson.run_within(&catalog.normalize(run.clone()), 1);
            let complaint = || start().complaints.first().map(ToString::to_string);
            item.link_problem(link)
                .map(|problem| problem.why)
                .or_else(|| Some(format!("the link has an error: {}", complaint()?)))
        });
        why.map_or(Ok(item), Err)
    }

    /// Returns the link of a chapter, run or exercise.
    pub fn link(&self) -> Option<&Link> {
        match &self.kind {
            Kind::Chapter(link) | Kind::Run(link) | Kind::Exercise(link) => Some(link),
            Kind::Choice { .. } | Kind::Text { .. } => None,
        }
    }

    /// Returns the link that the student with this ID opens: the item's own link, or
    /// that student's variant of the exercise.
    pub fn link_for(&self, student: &str) -> Option<Link> {
        let mut link = self.link()?.clone();
        if let Some(id) = link.exercise.as_mut().filter(|id| is_assignment(id)) {
            *id = variant_id(base_name(id), student);
        }
        Some(link)
    }

    /// Whether `solution` is an attempt at the variant of this exercise that `student` gets. The
    /// attempt must have the same goal, budget and setup interventions (`given=`). This does not
    /// check whether the attempt succeeds, which would require running it.
    pub fn is_attempted_by(&self, solution: &Link, student: &str) -> bool {
        let Some(own) = self.link_for(student).filter(|_| self.kind.is_graded()) else {
            return false;
        };
        if let Some(name) = challenge::name(&own) {
            return challenge::name(solution) == Some(name);
        }
        (&own.pattern, &own.exercise, &own.goal, &own.budget, &own.given_interventions)
            == (
                &solution.pattern,
                &solution.exercise,
                &solution.goal,
                &solution.budget,
                &solution.given_interventions,
            )
    }

    /// Whether this is a multiple-choice question that has points but no right option.
    pub fn lacks_answer_key(&self) -> bool {
        matches!(self.kind, Kind::Choice { key: None, .. }) && self.points > 0
    }

    /// Whether each student gets a variant of this exercise.
    pub fn is_per_student(&self) -> bool {
        self.link().and_then(|link| link.exercise.as_deref()).is_some_and(is_assignment)
    }

    /// Gives each student a variant of this built-in exercise.
    pub fn assign_per_student(&mut self) {
        if let Kind::Exercise(Link { exercise: Some(id), .. }) = &mut self.kind {
            *id = assignment_id(id);
        }
    }

    /// Gives all students the same version of this built-in exercise.
    pub fn assign_same_to_all(&mut self) {
        if let Kind::Exercise(Link { exercise: Some(id), .. }) = &mut self.kind {
            *id = base_name(id).to_string();
        }
    }

    /// Returns the item as a worksheet gets it when it is added: a challenge has the latest test,
    /// unless its link names another.
    pub fn with_latest_test(self) -> Item {
        match self.kind {
            Kind::Exercise(link) if challenge::lacks_test(&link) => {
                Item { kind: Kind::Exercise(challenge::with_latest_test(link)), ..self }
            }
            _ => self,
        }
    }

    /// Whether this is a challenge with the test of 0.4.0.
    pub fn uses_legacy_test(&self) -> bool {
        matches!(&self.kind, Kind::Exercise(link) if challenge::uses_legacy_test(link))
    }

    pub(super) fn without_key(&self) -> Item {
        let kind = match self.kind.clone() {
            Kind::Choice { options, .. } => Kind::Choice { options, key: None },
            Kind::Text { .. } => Kind::Text { key: String::new() },
            Kind::Exercise(link) => Kind::Exercise(unsolved(link)),
            kind => kind,
        };
        Item { kind, ..self.clone() }
    }

    /// Returns this item's contribution to the worksheet's fingerprint: the texts that define what
    /// is asked. If one of them changes, existing answers no longer apply.
    pub(super) fn identity(&self) -> Vec<String> {
        match &self.kind {
            Kind::Chapter(link) | Kind::Run(link) => vec!["read".into(), link.pattern.clone()],
            Kind::Exercise(link) => {
                let asked =
                    Link { task: None, notes: Vec::new(), origin: None, ..unsolved(link.clone()) };
                let asked = if self.uses_legacy_test() {
                    challenge::without_test_setting(asked)
                } else {
                    asked
                };
                vec!["solve".into(), asked.to_url_safe()]
            }
            Kind::Choice { options, .. } => {
                let texts = std::iter::once(&self.title).chain(options).map(|text| clean(text));
                std::iter::once("choose".into()).chain(texts).collect()
            }
            Kind::Text { .. } => vec!["write".into(), clean(&self.title)],
        }
    }
}

/// Returns the exercise in `link` with any attempt at solving it removed. A lecturer usually copies
/// the link after trying the exercise, and that solution must not reach the students.
pub(super) fn unsolved(link: Link) -> Link {
    if let Some(bare) = challenge::without_code(&link) {
        return challenge::with_test_of(bare, &link);
    }
    let Some(id) = &link.exercise else {
        let start = Exercise::from_link(&link).start;
        return Link {
            goal: link.goal,
            budget: link.budget,
            task: link.task,
            notes: link.notes,
            origin: link.origin,
            ..start
        };
    };
    let id = if student_of(id).is_some() { assignment_id(id) } else { id.clone() };
    Link { exercise: Some(id), notes: link.notes, origin: link.origin, ..Link::of(&link.pattern) }
}
