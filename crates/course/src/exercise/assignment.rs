//! Assignments, which give each student a variant of a built-in exercise, picked by a hash of the
//! student ID. Handles the suffixes `.assigned` and `.id.` in links, and the task shown until an ID
//! is entered. Also reads the `practice` line in `exercises.txt`, which marks an exercise as unfit
//! for grading.
//!
//! In a link, a suffix on the exercise's name marks an assignment:
//!
//! ```text
//! exercise=stale-read.assigned       the assignment link, which asks for a student ID
//! exercise=stale-read.id.s1234567    the variant for the student with the ID s1234567
//! ```
//!
//! An exercise declares a finite set of variants (see `variants.rs`). The student ID and the
//! exercise's name are hashed together, and the hash picks one variant. The page and the grader
//! therefore pick the same variant without storing anything.

mod student_id;
mod template;
mod variants;

pub(crate) use student_id::DEFAULT_ID_LABEL;
pub use student_id::{ID_LENGTH_MAX, normalize_id, normalize_labeled_id};

use super::Exercise;
use super::exercises_txt::Section;
use lesson::link::Link;
use variants::Variants;

/// The suffix that turns an exercise's id into that of its assignment, as in `stale-read.assigned`.
const ASSIGNED: &str = "assigned";
/// The task text that an assignment shows until a student ID is entered.
const ASSIGNED_TASK: &str =
    "Each student gets a variant of this exercise. Enter your student ID to see your task.";
/// The prefix of the student ID within a variant's id, as in `stale-read.id.s1234567`.
const STUDENT: &str = "id.";
/// Returns the name of the built-in exercise that `id` belongs to, without any variant.
pub fn base_name(id: &str) -> &str {
    id.split_once('.').map_or(id, |(name, _)| name)
}

/// Returns the id of the assignment for `exercise`, which may be the id of any of its variants.
pub fn assignment_id(exercise: &str) -> String {
    format!("{}.{ASSIGNED}", base_name(exercise))
}

/// Whether `id` is that of an assignment, which asks for a student ID.
pub fn is_assignment(id: &str) -> bool {
    id.split_once('.').is_some_and(|(_, suffix)| suffix == ASSIGNED)
}

/// Returns the id of a student's variant of `exercise`, which may be the id of its assignment or of
/// another variant. If [`normalize_id`] rejects `student`, the result names no exercise.
pub fn variant_id(exercise: &str, student: &str) -> String {
    let normalized = normalize_id(student);
    format!("{}.{STUDENT}{}", base_name(exercise), normalized.as_deref().unwrap_or(student))
}

/// Returns the student ID in the id of a student's variant, as it is written there.
pub fn student_of(id: &str) -> Option<&str> {
    id.split_once('.')?.1.strip_prefix(STUDENT)
}

/// Whether the exercise `name` is marked as practice only. `text` is the pattern's `exercises.txt`.
///
/// Such an exercise is unfit for grading, because one solution fits too many of its variants.
/// `tests/docs/copying.rs` sets the limit.
pub fn is_practice_only(text: &str, name: &str) -> bool {
    practice_reason(text, name).is_some()
}

/// Returns a sentence that says why the exercise `name` is for practice only, if it is.
pub fn practice_reason<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    Section::find(text, base_name(name))?.values("practice").next()
}

/// Returns the link to a run that solves a variant, or `None` if `exercise` declares no solution.
pub fn reference_solution(exercise: &Exercise) -> Option<Link> {
    let solution = exercise.solution.as_ref()?;
    Some(exercise.hand_in_link(&exercise.attempt_link(solution)))
}

/// Returns the number of variants that students can get of the exercise `name`.
pub fn variant_count(text: &str, name: &str) -> u32 {
    Section::find(text, base_name(name)).map_or(0, |one| Variants::of(&one).count())
}

/// Returns the index of the variant that `id`, such as `stale-read.id.s1234567`, selects. Students
/// with the same index have the same task.
pub fn variant_index(text: &str, id: &str) -> Option<u32> {
    let student = normalize_id(student_of(id)?).ok()?;
    let count = u64::from(variant_count(text, id));
    Some(hash(base_name(id), &student).checked_rem(count)? as u32)
}

/// Returns the assignment or the student's variant that `id` names.
pub(super) fn named(pattern: &str, text: &str, id: &str) -> Option<Exercise> {
    let section = Section::find(text, base_name(id))?;
    let variants = Variants::of(&section);
    if is_assignment(id) {
        // Allow no interventions: there is nothing to solve until the student is known.
        let exercise = section.exercise(pattern, None);
        let (id, task) = (id.to_string(), ASSIGNED_TASK.to_string());
        let exercise = Exercise { id, task, budget: Vec::new(), par: None, ..exercise };
        return (variants.count() > 0).then_some(exercise);
    }
    let exercise = variants.exercise(pattern, variant_index(text, id)?);
    Some(Exercise { id: variant_id(id, student_of(id)?), ..exercise })
}

/// Hashes an exercise's name and a student ID with FNV-1a and the SplitMix64 finalizer. The result
/// must never change, or existing hand-ins would be graded against the wrong variant.
fn hash(name: &str, student: &str) -> u64 {
    let bytes = name.bytes().chain([0]).chain(student.bytes());
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    sim::random::splitmix64_finalize(bytes.fold(0xcbf2_9ce4_8422_2325, step))
}
