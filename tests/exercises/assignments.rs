//! Tests assignments: student IDs, the variants that the IDs select, and the notation that declares
//! variants.

use crate::exercises::class::{Grader, Variant, variants};
use course::exercise::assignment::{
    ID_LENGTH_MAX, assignment_id, base_name, is_assignment, normalize_id, student_of,
    variant_count, variant_id, variant_index,
};
use course::exercise::{Exercise, has_practice_variants, named, parse_all};
use lesson::link::Link;
use saved_work::progress::Progress;
use session::{Edit, Session};
use test_catalog::{catalog, is_complete};

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

fn is_solved(session: &Session) -> bool {
    session.teaching().attempt().expect("an exercise").is_solved()
}

/// The quick level takes three variants of each exercise.
#[test]
fn every_variant_is_solved_by_its_solution_and_not_by_doing_nothing() {
    let catalog = catalog();
    for listed in catalog.listed() {
        for exercise in parse_all(listed.about.name, listed.exercises_txt) {
            let links = variants(listed, &exercise.id);
            if is_complete(listed.about.name) {
                assert!(links.len() >= 24, "{} has {} variants", exercise.id, links.len());
            } else if links.is_empty() {
                continue;
            }
            let mut grader = Grader::new(&catalog, listed.about.name, &exercise.id);
            let all = links.len() as u64;
            for link in effort::sample(effort::by_level(30, all, all), &links) {
                let variant = Variant::new(&catalog, link);
                let untouched = grader.grade(&catalog, &variant, link);
                assert_eq!((untouched.solved, untouched.interventions), (false, Some(0)), "{link}");
                let solution = variant.solution();
                let row = grader.grade(&catalog, &variant, &solution);
                assert!(row.solved, "{solution}: {}", row.reason);
            }
            // The page judges a full trace, using a different code path from the grader.
            let solution = Variant::new(&catalog, &links[0]).solution();
            assert!(is_solved(&open(&solution.to_url_safe())), "{solution}");
        }
    }
}

/// The grader derives each student's variant again, possibly in a later release. If this test
/// fails, a change has assigned students different tasks from the ones they solved.
#[test]
fn students_keep_their_variants() {
    let catalog = catalog();
    let mut lines = String::new();
    for listed in catalog.listed() {
        let (pattern, text) = (listed.about.name, listed.exercises_txt);
        for exercise in parse_all(pattern, text).iter().filter(|it| variant_count(text, &it.id) > 0)
        {
            for student in ["s1234567", "ada@example.edu"] {
                let id = variant_id(&exercise.id, student);
                let Exercise { start, goals, budget, .. } = named(pattern, text, &id).expect(&id);
                let goals: Vec<String> = goals.iter().map(ToString::to_string).collect();
                let budget: Vec<_> =
                    budget.iter().map(|it| (&it.verb, it.max_uses, &it.allowed_targets)).collect();
                lines += &format!("{id} {start} {goals:?} {budget:?}\n");
            }
        }
    }
    for pinned in crate::pattern_data("assigned.txt").lines().filter(|line| !line.is_empty()) {
        assert!(lines.lines().any(|line| line == pinned), "no longer assigned: {pinned}");
    }
}

#[test]
fn every_number_and_name_in_a_title_is_true_of_each_variant() {
    let words = |text: &str| -> Vec<String> {
        let words = text.split_whitespace().map(|it| it.trim_matches(|c| ".,:".contains(c)));
        words.map(str::to_string).collect()
    };
    for listed in catalog().listed() {
        let (pattern, text) = (listed.about.name, listed.exercises_txt);
        for exercise in parse_all(pattern, text) {
            let mut facts = words(&exercise.title).split_off(1);
            facts.retain(|it| it.contains(|c: char| c.is_numeric() || c.is_uppercase()));
            facts.retain(|it| words(&exercise.task).contains(it));
            let assigned = variants(listed, &exercise.id).into_iter().filter_map(|it| it.exercise);
            let numbers = (1..=2).filter(|_| has_practice_variants(text, &exercise.id));
            for id in assigned.chain(numbers.map(|number| format!("{}.{number}", exercise.id))) {
                let task = named(pattern, text, &id).expect(&id).task;
                assert!(facts.iter().all(|it| task.contains(it)), "{}: {task}", exercise.title);
            }
        }
    }
}

#[test]
fn similar_ids_are_spread_evenly_and_independently_for_each_exercise() {
    let text = "# one | One\nvary x = 1..10\n# two | Two\nvary x = 1..10";
    let (mut counts, mut same) = ([0; 10], 0);
    for number in 2_024_000..2_026_000 {
        let index = |name| variant_index(text, &variant_id(name, &number.to_string()));
        counts[index("one").expect("a variant") as usize] += 1;
        same += u32::from(index("one") == index("two"));
    }
    assert!(counts.iter().chain([&same]).all(|count| (150..250).contains(count)), "{counts:?}");
}

#[test]
fn case_and_spaces_do_not_change_an_id() {
    for (typed, id) in [
        (" S1234567\t", "s1234567"),
        ("123 456\u{a0}789", "123456789"),
        ("Sean.O'Neil+ds@Example.EDU", "sean.o'neil+ds@example.edu"),
        ("MÜLLER_2024/07", "müller_2024/07"),
        ("007", "007"),
    ] {
        assert_eq!(normalize_id(typed).as_deref(), Ok(id));
        assert_eq!(normalize_id(id).as_deref(), Ok(id));
    }
}

#[test]
fn an_invalid_id_is_rejected_and_its_link_says_why() {
    assert!(normalize_id(&"7".repeat(ID_LENGTH_MAX)).is_ok());
    for typed in ["", "  ", "...", "<b>ada</b>", "=1", "ada,ben", &"7".repeat(ID_LENGTH_MAX + 1)] {
        let why = normalize_id(typed).expect_err(typed);
        let link = Link { exercise: Some(variant_id("stale-read", typed)), ..Link::of("quorum") };
        let session = open(&link.to_url_safe());
        assert!(session.exercise().is_none(), "{typed}");
        assert!(session.complaints().any(|complaint| complaint.why == why), "{typed}");
    }
}

#[test]
fn a_hand_in_carries_the_id_through_a_link() {
    for typed in ["Ada@Example.edu", "o'neil+ds@x.org", "müller", "a.id.b", "7", "assigned", "x."]
    {
        let id = variant_id("stale-read.assigned", typed);
        let link = Link { exercise: Some(id), ..Link::of("quorum") };
        let session =
            open(&link.to_url_safe()).update(&catalog(), Edit::AddTimed("9ms.read.A".into()));
        let sent = format!(
            "Here: <https://lab.example.edu/#{}>.",
            session.teaching().hand_in_link().to_url_safe()
        );
        let id = Link::parse(&sent).exercise.expect("an exercise");
        assert_eq!(student_of(&id), normalize_id(typed).ok().as_deref());
        assert_eq!((base_name(&id), is_assignment(&id)), ("stale-read", false));
    }
}

#[test]
fn an_assignment_cannot_be_solved_without_an_id() {
    assert!(is_solved(&open("quorum?exercise=stale-read&do=40ms.read.B")));
    let id = assignment_id("stale-read.7");
    assert!(is_assignment(&id) && student_of(&id).is_none());
    assert!(!is_solved(&open(&format!("quorum?exercise={id}&do=40ms.read.B"))));
    assert!(open("quorum?exercise=unknown.assigned").exercise().is_none());
}

#[test]
fn solving_a_variant_is_progress_for_its_exercise() {
    let catalog = catalog();
    let link = Link::parse("quorum?exercise=stale-read.id.ada");
    let read = Variant::new(&catalog, &link).solution().interventions.remove(0);
    let mut progress = Progress::default();
    open(&link.to_url_safe())
        .update(&catalog, Edit::AddTimed(read))
        .teaching()
        .record_solution(&mut progress);
    assert_eq!(progress.exercises.len(), 1);
    assert_eq!(progress.exercise("quorum.stale-read"), Some(1));
}

/// Builds a variant of a minimal exercise whose declaration ends with `lines`.
fn with_lines(lines: &str) -> Exercise {
    let text =
        format!("# one | One\nrun goal=break.fresh\ntask Plain\nhint Kept\nleast 1\n{lines}");
    named("quorum", &text, "one.id.ada").expect("a variant")
}

#[test]
fn templates_are_expanded() {
    let values = "vary n drug = 4 latex\nlet up = {(i + 1) % n:letter} for i in 1..{n - 1}\n\
        let members = M{i} for i in 9..10";
    for (template, text) in [
        ("{drug} {n}%", "latex 4%"),
        ("{10 - n - 1} {1 + n * 2} {(1 + n) * (2 - 1)} {n * 5 / 3} {(1 - n) % 5}", "5 9 5 6 2"),
        ("{999:time} {n * 2500:time} {1050:time}", "999\u{a0}ms 10\u{a0}s 1.05\u{a0}s"),
        ("{999:number} {1000050:number}", "999 1,000,050"),
        ("{up} {up:commas} {up:and}", "C~D~A A,C,D A, C and D"),
        ("{members:and} {drug:and}", "M9 and M10 latex"),
    ] {
        let exercise = with_lines(&format!("{values}\nassign task {template}"));
        assert_eq!((exercise.task.as_str(), exercise.definition_errors), (text, Vec::new()));
        assert_eq!((exercise.hints, exercise.par), (vec!["Kept".to_string()], None));
    }
}

#[test]
fn an_invalid_template_makes_the_exercise_wrong() {
    let tasks = ["{m}", "{n", "{}", "{n / 0}", "{n +}", "{(n}", "{n:color}", "{n + 25:letter}"];
    let lines = tasks.map(|task| format!("assign task {task}"));
    let others = ["vary a b = 1", "vary a", "let a", "let a = {i} for i in 1"].map(String::from);
    for line in lines.iter().chain(&others) {
        assert_eq!(with_lines(&format!("vary n = 4\n{line}")).definition_errors.len(), 1, "{line}");
    }
}

#[test]
fn variants_are_all_combinations_of_the_choices() {
    let text = "# one | One\nvary t = 100..900 by 200\nvary a b = A B | B A\n# two | Two\ntask No";
    assert_eq!([variant_count(text, "one"), variant_count(text, "two")], [10, 0]);
    assert_eq!(named("quorum", text, "two.assigned"), None);
    assert_eq!(named("quorum", text, "two.id.ada"), None);
}
