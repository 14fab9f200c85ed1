//! Test helper: a class with one student for each variant of an exercise.

use course::catalog::{Catalog, CatalogEntry};
use course::exercise::Exercise;
use course::exercise::assignment::{
    assignment_id, reference_solution, variant_count, variant_id, variant_index,
};
use grading::hand_in::{ExerciseGrader, Row};
use lesson::link::Link;

/// Returns the link of each variant of the exercise `name`, in the order of their indexes.
pub fn variants(listed: &CatalogEntry, name: &str) -> Vec<Link> {
    let count = variant_count(listed.exercises_txt, name) as usize;
    let mut links = vec![None; count];
    for student in 0..count * 30 {
        let id = variant_id(name, &format!("s{student}"));
        let index = variant_index(listed.exercises_txt, &id).expect("a valid ID") as usize;
        links[index].get_or_insert(Link { exercise: Some(id), ..Link::of(listed.about.name) });
        if links.iter().all(Option::is_some) {
            break;
        }
    }
    links.into_iter().map(|link| link.expect("every variant is some student's")).collect()
}

/// One student's variant.
pub struct Variant {
    link: Link,
    exercise: Exercise,
}

impl Variant {
    pub fn new(catalog: &Catalog, link: &Link) -> Variant {
        let exercise = catalog.exercise(link).unwrap_or_else(|| panic!("{link} is no exercise"));
        assert!(exercise.definition_errors.is_empty(), "{link}: {:?}", exercise.definition_errors);
        Variant { link: link.clone(), exercise }
    }

    pub fn exercise(&self) -> &Exercise {
        &self.exercise
    }

    /// Returns the reference solution.
    pub fn solution(&self) -> Link {
        reference_solution(&self.exercise).expect("an `assign solution` line")
    }
}

/// The grader of an assignment. All variants share it, because creating one starts 25 runs.
pub struct Grader(ExerciseGrader);

impl Grader {
    pub fn new(catalog: &Catalog, pattern: &str, name: &str) -> Grader {
        let link = Link { exercise: Some(assignment_id(name)), ..Link::of(pattern) };
        Grader(ExerciseGrader::new(catalog, &link).unwrap_or_else(|why| panic!("{link}: {why}")))
    }

    /// Grades the settings and interventions of `work` as the hand-in for `variant`.
    pub fn grade(&mut self, catalog: &Catalog, variant: &Variant, work: &Link) -> Row {
        let hand_in = Link {
            params: work.params.clone(),
            interventions: work.interventions.clone(),
            ..variant.link.clone()
        };
        self.0.grade_line(catalog, 1, &format!("#{}", hand_in.to_url_safe())).expect("a hand-in")
    }
}
