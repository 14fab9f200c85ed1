//! Tests writing a custom exercise, reopening it, and describing its goals.

use std::assert_matches;

use super::{Author, STALE, open};
use course::exercise::{Exercise, Goal, describe_goals, parse_all};
use lesson::link::Link;
use session::draft::{Role, Solvability};
use session::{Edit, Set};
use test_catalog::catalog;

fn exercise(link: &str) -> Author {
    let mut author = Author::new(link);
    author.edit(|draft, _| draft.is_exercise = true);
    author
}

fn give(author: &mut Author, indexes: &[usize]) {
    for index in indexes {
        author.edit(|draft, session| draft.set_role(&session.link, *index, Role::Given));
    }
}

#[test]
fn the_authors_run_suggests_goal_and_budget() {
    let mut author = exercise(STALE);
    assert_eq!(author.link().goal.as_deref(), Some("break.fresh"));
    assert_eq!(author.link().budget.as_deref(), Some("split.1~write.1~read.1"));
    give(&mut author, &[0, 1]);
    let link = author.link();
    assert_eq!(
        (link.budget.as_deref(), link.given_interventions.len(), link.interventions.len()),
        (Some("read.1"), 2, 0)
    );
    assert_eq!(author.review().solvability, Some(Solvability::Solved(1)));
    let solved = author.student().update(&catalog(), Edit::AddTimed("40ms.read.C".to_string()));
    assert!(solved.teaching().attempt().is_some_and(|attempt| attempt.is_solved()));
}

#[test]
fn repairs_are_not_budgeted_and_a_changed_metric_is_a_goal() {
    let mut author =
        exercise("quorum?skip=all&do=1ms.crash.B~2ms.restart.B~5ms.write.A.latex~60ms.read.B");
    give(&mut author, &[2]);
    assert_eq!(author.link().budget.as_deref(), Some("crash.1~read.1"));
    assert_eq!(author.link().goal.as_deref(), Some("least.reads.1"));
    assert_eq!(author.review().solvability, Some(Solvability::Solved(2)));
}

#[test]
fn a_changed_setting_can_be_the_solution_and_stays_out_of_the_link() {
    let mut author = exercise("quorum?n=3&r=1&w=1&skip=all&do=5ms.write.A.latex~60ms.read.B");
    author.edit(|draft, session| draft.set_all_roles(&session.link, Role::Given));
    author.edit(|draft, _| draft.unlock("r", "1".to_string()));
    author.apply(Set::Param("r", Some("3".to_string())));
    let link = author.link();
    assert_eq!((link.param("r"), link.budget.as_deref()), (Some("1"), Some("set.r:1")));
    assert_eq!(link.goal.as_deref(), Some("keep.fresh"));
    assert_eq!(author.review().solvability, Some(Solvability::Solved(1)));
    let set = |name, value: &str| {
        author.student().update(&catalog(), Set::Param(name, Some(value.to_string())))
    };
    assert!(set("r", "3").teaching().attempt().is_some_and(|attempt| attempt.is_solved()));
    assert!(set("w", "3").solving.refusal_reason().is_some(), "W is locked");
}

#[test]
fn a_list_of_options_can_be_a_starting_value() {
    let mut author = exercise(STALE);
    author.edit(|draft, _| draft.unlock("off", "read-repair~newest-copy".to_string()));
    let student = author.student();
    assert!(
        student
            .exercise()
            .is_some_and(|it| it.definition_errors.is_empty() && it.budget.len() == 4)
    );
    assert_eq!(student.teaching().attempt().map(|attempt| attempt.budget_used.count), Some(0));
}

#[test]
fn a_reopened_exercise_gives_the_same_link() {
    let link = Link::parse(
        "quorum?n=3&r=1&w=1&skip=all&given=1ms.split.A.B,C~5ms.write.A.latex\
         &goal=break.fresh~keep.durable~least.writes.1~most.refused.0.5\
         &may=crash.1.A,B~delay~drop..C~read.12~set.r:1,w:1&task=Read+%3Cb%3E+%26+more\
         &note=2.Why%3F&note=3-.Go+on",
    );
    assert_eq!(Author::new(&link.to_url_safe()).link(), link);
    let mut author = Author::new(&format!("{}&do=40ms.read.B", link.to_url_safe()));
    assert_eq!(author.link(), link, "a hand-in's solution is left out");
    author.apply(Edit::Replace(1, "6ms.write.A.latex".to_string()));
    assert_eq!(
        author.link().given_interventions[1],
        "6ms.write.A.latex",
        "an edited intervention stays given"
    );
}

#[test]
fn the_form_can_express_every_built_in_exercise() {
    for lesson in catalog().iter() {
        for original in parse_all(lesson.about().name, lesson.tables().exercises) {
            let author = Author::new(&format!("{}?exercise={}", lesson.about().name, original.id));
            let copy = Exercise::from_link(&author.link());
            let limits = |it: &Exercise| -> Vec<_> {
                let faults = it.budget.iter().filter(|allowed| allowed.verb != "set");
                faults.cloned().collect()
            };
            assert_eq!(copy.goals, original.goals, "{}", original.id);
            assert_eq!(limits(&copy), limits(&original), "{}", original.id);
            assert_eq!(author.student().trace.digest(), lesson.run(&original.start).digest());
        }
    }
}

#[test]
fn invalid_rows_are_reported_and_kept() {
    for (goal, may) in [
        ("least.writes.many", "read.1"),
        ("break.nothing", "read.1"),
        ("win", "read.1"),
        ("break.fresh", "read.-1"),
        ("break.fresh", "dance.1"),
        ("break.fresh", "crash.1.Z"),
        ("break.fresh", ""),
    ] {
        let author = Author::new(&format!("quorum?skip=all&goal={goal}&may={may}&task=Mine"));
        let draft = &author.drafts.current;
        assert!(author.review().link.is_err(), "{goal} {may}");
        assert_eq!((draft.goals.as_ref().map(Vec::len), &*draft.task), (Some(1), "Mine"));
    }
    let mut author = exercise(STALE);
    author.edit(|draft, _| draft.unlock("r", "99".to_string()));
    assert!(author.review().link.is_err());
    author.edit(|draft, _| draft.lock("r"));
    author.edit(|draft, _| draft.task = "long ".repeat(30_000));
    assert!(author.review().link.is_err());
}

#[test]
fn an_exercise_that_needs_no_work_or_fails_its_author_is_flagged() {
    let start = "quorum?n=3&r=1&w=1&latency=constant&skip=all&goal=break.fresh&may=read.1\
        &given=1ms.split.A.B,C~5ms.write.A.penicillin";
    let verdict = |rest: &str| Author::new(&format!("{start}{rest}")).review().solvability;
    assert_eq!(verdict(""), Some(Solvability::Untried));
    assert_eq!(verdict("~40ms.read.B"), Some(Solvability::AlreadySolved));
    assert_matches!(verdict("&do=40ms.read.A"), Some(Solvability::Unsolved(_)));
}

#[test]
fn a_note_in_the_solution_lands_inside_the_students_run() {
    let mut author = exercise(STALE);
    give(&mut author, &[0, 1]);
    let last = author.session.trace.last();
    author.note(last, "Later");
    author.note(last - 3, "Earlier");
    let student = author.student();
    let texts: Vec<&str> = student.reading.notes().iter().map(|note| note.text.as_str()).collect();
    assert_eq!(texts, ["Earlier", "Later"]);
}

#[test]
fn every_goal_is_described_without_its_name() {
    for lesson in catalog().iter() {
        let trace = open(lesson.about().name).trace;
        let names = trace.verdicts.iter().map(|it| it.name.to_string());
        let guarantees = names.flat_map(|name| [Goal::Break(name.clone()), Goal::Keep(name)]);
        let names = trace.metrics.iter().map(|it| it.name.to_string());
        let metrics = names.flat_map(|name| {
            [Goal::MetricAtLeast(name.clone(), 7.0), Goal::MetricAtMost(name, 7.0)]
        });
        for goal in guarantees.chain(metrics) {
            let text = describe_goals(std::slice::from_ref(&goal), &trace).concat();
            let bound = match goal {
                Goal::MetricAtLeast(..) => "at least",
                Goal::MetricAtMost(..) => "at most",
                Goal::Break(_) | Goal::Keep(_) => " ",
            };
            assert!(text.contains(bound) && !text.contains(['_', '{']), "{goal}: {text}");
        }
    }
    let both =
        [Goal::MetricAtLeast("writes".into(), 2.0), Goal::MetricAtMost("writes".into(), 2.0)];
    assert_eq!(describe_goals(&both, &open("quorum").trace).len(), 1);
}

#[test]
fn a_delivery_is_budgeted_unless_its_message_is_held() {
    for (message, is_budgeted) in [("A-B.2", false), ("A-B.1", true)] {
        let author = exercise(&format!(
            "quorum?skip=all&do=0.hold.A-B.2~5ms.write.A.latex~6ms.deliver.{message}"
        ));
        let budget = author.link().budget.expect("a budget");
        assert_eq!(budget.split('~').any(|it| it == "deliver.1"), is_budgeted, "{budget}");
    }
}
