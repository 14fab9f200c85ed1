//! Tests that a pattern with statements has one for every guarantee and goal.

use course::exercise::{Goal, named, parse_all};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::statement::violation_text_by_title;
use test_catalog::{catalog, has_quotas};

/// Without any statements, verdicts quote the titles of the guarantees.
fn needs_statements(lesson: &&dyn AnyLesson) -> bool {
    !lesson.tables().statements.guarantees.is_empty() || has_quotas(lesson.about().name)
}

#[test]
fn every_guarantee_has_its_statements() {
    for lesson in catalog().iter().filter(needs_statements) {
        let (pattern, statements) = (lesson.about().name, lesson.tables().statements);
        let phrases = lesson.tables().phrases.guarantees;
        assert_eq!(statements.guarantees.len(), phrases.len(), "{pattern}");
        for phrase in phrases {
            let both = [statements.happened_text(phrase.id), statements.absent_text(phrase.id)];
            for text in both.map(|text| text.unwrap_or_else(|| panic!("{}", phrase.id))) {
                assert!(text.chars().count() <= 75, "{text}");
                assert!(!text.contains([':', '.']) && !text.ends_with("yet"), "{text}");
            }
            assert_eq!(Some(&*violation_text_by_title(lesson, phrase.title)), both[0]);
        }
        for verdict in lesson.run_within(&Link::of(pattern), 1).verdicts {
            let absent = statements.absent_text(verdict.name).expect(verdict.name);
            assert!(verdict.when == "finally" || absent.starts_with("no "), "{absent} yet");
        }
    }
}

#[test]
fn every_goal_of_a_built_in_exercise_has_its_statement() {
    for lesson in catalog().iter() {
        let (pattern, text) = (lesson.about().name, lesson.tables().exercises);
        let (statements, mut all) = (lesson.tables().statements, parse_all(pattern, text));
        let ids = all.iter().flat_map(|it| (1..=4).map(move |n| format!("{}.{n}", it.id)));
        let variants: Vec<_> = ids.filter_map(|id| named(pattern, text, &id)).collect();
        all.extend(variants);
        for goal in all.iter().flat_map(|exercise| &exercise.goals) {
            let is_stated = match goal {
                Goal::Break(name) | Goal::Keep(name) => statements.absent_text(name).is_some(),
                Goal::MetricAtLeast(name, _) | Goal::MetricAtMost(name, _) => {
                    statements.metric_statement(name).is_some_and(|it| it.template.contains("{}"))
                }
            };
            assert!(is_stated, "{pattern}: {goal}");
        }
    }
}
