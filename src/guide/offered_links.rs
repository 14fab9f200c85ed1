//! Builds the links that the page offers around a run or an exercise. They are made here and not in
//! the page, so that `tests/offered_links.rs` can follow each of them natively.

use super::Page;
use course::exercise::assignment::{
    assignment_id, base_name, student_of, variant_count, variant_id,
};
use lesson::Rule;
use lesson::link::Link;
use session::Session;

/// Returns the link to a run that a pattern declares as a query, such as `n=3&r=1`.
pub fn run(pattern: &str, query: &str) -> Link {
    Link::parse(&format!("{pattern}?{query}"))
}

/// Returns the link to a run that fails because `rule` is off.
pub fn without_rule(pattern: &str, rule: &Rule) -> Link {
    run(pattern, &format!("{}&off={}", rule.run, rule.line))
}

/// Returns the link from an embedded run to the full page, at the same moment.
pub fn full_page(session: &Session) -> Link {
    Link { embed: None, ..session.link.clone() }
}

/// Returns the link to the built-in exercise `id`.
pub fn exercise(pattern: &str, id: &str) -> Link {
    Link { exercise: Some(id.to_string()), ..Link::of(pattern) }
}

/// Returns the link to the practice variant of `id` with this number, counted from 1.
pub fn practice_variant(pattern: &str, id: &str, number: u32) -> Link {
    exercise(pattern, &format!("{}.{number}", base_name(id)))
}

/// Returns the link to send to a class: the assignment, or the plain exercise if it has no
/// variants. `exercises` is the pattern's `exercises.txt`.
pub fn for_class(pattern: &str, exercises: &str, id: &str) -> Link {
    if variant_count(exercises, id) == 0 {
        return exercise(pattern, id);
    }
    exercise(pattern, &assignment_id(id))
}

/// Returns the link from an assignment to the variant of `student`.
pub fn student_variant(session: &Session, student: &str) -> Link {
    with_exercise(session, variant_id(open_id(session), student))
}

/// Returns the link from a student's variant back to the form that asks for an ID.
pub fn change_id(session: &Session) -> Link {
    with_exercise(session, assignment_id(open_id(session)))
}

/// Returns the link to the grading page for the open exercise. For a student's variant, it grades
/// the whole assignment.
pub fn grading(session: &Session) -> Link {
    let graded = session.exercise().map(|open| {
        let link = if student_of(&open.id).is_some() {
            exercise(&session.link.pattern, &assignment_id(&open.id))
        } else {
            Link { interventions: Vec::new(), ..session.teaching().hand_in_link() }
        };
        link.to_string().trim_start_matches('/').to_string()
    });
    Link::of(Page::Mark.name()).with_param("of", graded.as_deref())
}

fn open_id(session: &Session) -> &str {
    session.exercise().map_or("", |open| &open.id)
}

/// Returns the link to the exercise `id`, with the notes and the embed mode of `session`.
fn with_exercise(session: &Session, id: String) -> Link {
    let Link { pattern, notes, origin, embed, .. } = session.link.clone();
    Link { pattern, notes, origin, embed, exercise: Some(id), ..Link::default() }
}
