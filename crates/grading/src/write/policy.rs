//! The two decisions that only the lecturer can make, and the notes on who has no work or invalid
//! points.

use crate::identify::people::quoted;
use crate::{Gradebook, Student};

/// The lecturer's requests. By default, only judged work gets a grade, and no grade is replaced.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    /// Whether a student without work gets 0, unless the list speaks against that. It also lets an
    /// import take a draft as final.
    pub zeroes_missing: bool,
    /// Whether the result for judged work replaces a different grade in an import.
    pub replaces_grades: bool,
}

impl Gradebook {
    /// Returns a sentence that names every student whose typed points are not valid.
    pub fn invalid_points_warning(&self) -> Option<String> {
        let students = self.students.iter().filter(|it| it.has_invalid_points());
        let labels: Vec<String> = students.map(Student::label).collect();
        (!labels.is_empty()).then(|| {
            format!(
                "The points that you typed for {} are not valid, so there is no grade until you \
                 correct them.",
                quoted(&labels)
            )
        })
    }

    /// Returns the sentences that name every student without work.
    pub fn missing_work_warnings(&self) -> Vec<String> {
        let without_work = || self.students.iter().filter(|it| !it.has_work());
        let left_out: Vec<String> =
            without_work().filter(|it| !it.gets_zero).map(Student::label).collect();
        let left_out = (!left_out.is_empty())
            .then(|| format!("No grade for {}: no work was found.", quoted(&left_out)));
        left_out.into_iter().chain(zero_warning(without_work().filter(|it| it.gets_zero))).collect()
    }
}

/// Returns a sentence that names all `students`, who get 0 for missing work.
pub(super) fn zero_warning<'s>(students: impl Iterator<Item = &'s Student>) -> Option<String> {
    let labels: Vec<String> = students.map(Student::label).collect();
    (!labels.is_empty())
        .then(|| format!("The grade is 0 for {}, because no work was found.", quoted(&labels)))
}
