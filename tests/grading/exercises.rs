//! Tests grading lists of links to exercises and their variants.

use crate::grading::{LAB, STALE, book, flagged, graded, records, solution, totals};
use course::exercise::AlteredParts;
use grading::hand_in::ExerciseGrader;
use grading::{Ids, Repeats, Status};
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::{Edit, Session};

const ASSIGNED: &str = "quorum?exercise=lost-write.assigned";
const CUSTOM: &str = "quorum?n=3&r=1&w=1&latency=constant&skip=all\
    &given=1ms.split.A.B,C~5ms.write.A.penicillin&goal=break.fresh&may=read.1";

fn solution_cell(student: &str) -> String {
    format!("\"{LAB}{}\"", solution("lost-write", student).to_url_safe())
}

#[test]
fn a_practice_variant_counts_for_its_exercise() {
    let catalog = catalog();
    let mut grader = ExerciseGrader::new(&catalog, &Link::parse(STALE)).expect("an exercise");
    let mut solves = |link: &str| grader.grade_line(&catalog, 1, link).expect("a line").solved;
    // Clinic D exists only in the variant, and Clinic B has the write there.
    assert!(solves(&format!("{STALE}.7&do=90ms.read.D")));
    assert!(!solves(&format!("{STALE}.7&do=90ms.read.B")));
    assert!(!solves(&format!("{STALE}.x&do=40ms.read.B")));
}

#[test]
fn several_exercises_give_one_row_per_student_with_the_lists_columns() {
    let list = format!(
        "Week 3\n\
         Timestamp,Name,Email,Section,First link,Second link\n\
         9:00,Ada,ada@example.edu,=A,{LAB}/{STALE}&do=40ms.read.B,\n\
         9:05,\"Li, Bo\",bo@example.edu,B,{LAB}/2pc?exercise=blocked&do=30ms.crash.C,\
         {LAB}/{STALE}&do=40ms.read.A\n\
         9:10,Ada L.,ADA@example.edu,=A,,{LAB}/two-phase-commit?exercise=blocked&do=30ms.crash.C\n\
         9:15,Cy,cy@example.edu,B,,\n"
    );
    let book = book(&format!("{STALE}\n2pc?exercise=blocked"), &list);
    let table = records(&book.csv());
    assert_eq!(table[0][..4], ["Timestamp", "Name", "Email", "Section"]);
    assert_eq!(table[0][6..], ["total", "possible", "ungraded", "reasons", "flags"]);
    assert_eq!(table[1][..8], ["9:10", "Ada L.", "ADA@example.edu", "'=A", "1", "1", "2", "2"]);
    assert_eq!(table[2][1..7], ["Li, Bo", "bo@example.edu", "B", "0", "1", "1"]);
    assert_eq!(book.students[2].grades[0].status, Status::Missing);
    assert_eq!(table.len(), 4);
}

#[test]
fn the_rule_picks_among_repeated_hand_ins() {
    let row = |time: &str, name: &str, node: &str| {
        format!("2026-03-14 {time},{name},{STALE}&do=40ms.read.{node}\n")
    };
    let rows =
        [("9:00", "Ada", "A"), ("9:01", "Bo", "B"), ("9:02", "ada", "B"), ("9:03", "Bo", "A")];
    let list: String = rows.map(|(time, name, node)| row(time, name, node)).concat();
    let grader = graded(STALE, &(list + "Ada,\n"), Ids::Detect);
    let grader = grader.expect("a valid list");
    assert_eq!(totals(&grader.gradebook(Repeats::Best)), [1.0, 1.0]);
    assert_eq!(totals(&grader.gradebook(Repeats::First)), [0.0, 1.0]);
    assert_eq!(totals(&grader.gradebook(Repeats::Last)), [1.0, 0.0]);
}

#[test]
fn a_variant_is_derived_from_the_id_in_the_list() {
    let plain = format!(
        "{LAB}/quorum?exercise=lost-write&do=0.delay.A-C.1.60ms~20ms.crash.A~24ms.restart.A\
         ~26ms.crash.B~28ms.restart.B~30ms.read.B"
    );
    let list = format!(
        "ID,Name,Student ID,Link\n1,Ada,S1,{}\n2,Bo,s2,{}\n3,Cy,s3,{plain}\n4,Di,47,{}\n5,Ed,s5,{}",
        solution_cell("s1"),
        solution_cell("s1"),
        solution_cell("0047"),
        solution_cell("nobody"),
    );
    let book = book(ASSIGNED, &list);
    assert_eq!(totals(&book), [1.0, 0.0, 0.0, 1.0, 0.0]);
    assert_eq!(flagged(&book), [1, 4]);
    let (copier, reason) = (&book.students[1], &book.students[1].grades[0].reason);
    assert!(
        reason.contains("s1") && reason.contains("s2") && copier.cheating_flags[0].contains("Ada")
    );
    assert_eq!(totals(&crate::grading::book("quorum?exercise=lost-write", &list)), [1.0; 5]);
}

#[test]
fn a_hand_in_that_solves_only_a_classmates_variant_is_flagged() {
    let copy = solution_cell("s1").replace(".id.s1", ".id.s2");
    let failure = format!("{LAB}/quorum?exercise=lost-write.id.s3&do=1ms.read.A");
    // The classmate may have handed in the same solution, or nothing.
    for original in [solution_cell("s1"), String::new()] {
        let list =
            format!("Name,Student ID,Link\nBo,s2,{copy}\nAda,s1,{original}\nCy,s3,{failure}");
        let book = book(ASSIGNED, &list);
        assert_eq!((totals(&book)[0], flagged(&book)), (0.0, vec![0]), "{list}");
        assert!(
            book.students[0].cheating_flags[0].contains("Ada (line 3)"),
            "{:?}",
            book.students[0]
        );
    }
}

#[test]
fn two_students_with_one_id_get_no_points_for_its_variant() {
    let (own, other) = (solution_cell("s1"), solution_cell("s3"));
    let list = |bo: &str| format!("Name,Student ID,Link\nAda,s1,{own}\nBo,s1,{bo}\nCy,s3,{other}");
    let contested = book(ASSIGNED, &list(&own));
    assert_eq!((totals(&contested), flagged(&contested)), (vec![0.0, 0.0, 1.0], vec![0, 1]));
    assert_eq!(totals(&book(ASSIGNED, &list(""))), [1.0, 0.0, 1.0]);
}

#[test]
fn ids_are_found_in_any_column_or_beside_the_link() {
    let (ada, bo) = (solution_cell("ada@example.edu"), solution_cell("bo@example.edu"));
    for list in [
        format!("Student ID,Email,Link\n1,ada@example.edu,{ada}\n2,bo@example.edu,{bo}"),
        format!("Opiskelija;Tunnus;Vastaus\nAda;ada@example.edu;{ada}\nBo;bo@example.edu;{bo}"),
        format!("Ada Lovelace <ada@example.edu> {ada}\nBo,bo@example.edu,{bo}"),
        format!(
            "Name,Email,Link\nAda,ada@example.edu,{ada}\nEmail;Name;URL\nbo@example.edu;Bo;{bo}"
        ),
        format!("{ada}\n{bo}"),
    ] {
        assert_eq!(totals(&book(ASSIGNED, &list)), [1.0, 1.0], "{list}");
    }
    let names_only = book(ASSIGNED, &format!("Name,Link\nAda,{ada}\nBo,{bo}"));
    assert!(names_only.students.iter().all(|it| it.total_text().is_none()));
    assert!(names_only.warnings[0].contains("needs a column"), "{:?}", names_only.warnings);
    let list = format!("Student ID,Email,Link\n1,ada@example.edu,{ada}");
    let by_column = |heading: &str| graded(ASSIGNED, &list, Ids::Column(heading.to_string()));
    let by_number = by_column("student id").expect("a column").gradebook(Repeats::Best);
    assert_eq!((by_number.students[0].id.as_str(), totals(&by_number)), ("1", vec![1.0]));
    assert!(by_column("Login").is_err_and(|why| why.contains("Student ID, Email")));
}

#[test]
fn an_altered_exercise_is_judged_and_opened_as_the_original() {
    let forged = |from: &str, to: &str| format!("{}&do=40ms.read.A", CUSTOM.replace(from, to));
    for (task, link, part) in [
        (CUSTOM, forged("break.fresh", "least.reads.1"), "goal"),
        (CUSTOM, forged("read.1", "read.9~crash"), "budget"),
        (CUSTOM, forged("split.A.B,C", "split.B"), "given interventions"),
        (STALE, format!("{STALE}&goal=least.reads.1&do=40ms.read.A"), "goal"),
        (
            STALE,
            format!("{STALE}&may=read&given=1ms.crash.B&do=40ms.read.A"),
            "budget and given interventions",
        ),
        (STALE, forged("break.fresh", "least.reads.1"), "goal"),
    ] {
        let book = book(task, &format!("Eve \"{link}\""));
        let grade = &book.students[0].grades[0];
        assert!(grade.status == Status::Wrong && grade.reason.contains(part), "{link}: {grade:?}");
        assert_eq!(flagged(&book), [0]);
        let opened = Session::open(&catalog(), Link::parse(&grade.link)).expect("a pattern");
        assert_eq!(
            AlteredParts::recorded(&opened.link).describe().as_deref(),
            Some(part),
            "{link}"
        );
        assert!(
            opened
                .teaching()
                .attempt()
                .is_some_and(|it| !it.is_solved() && it.budget_used.violations.is_empty())
        );
    }
}

#[test]
fn the_lab_keeps_the_record_of_an_alteration_until_the_exercise_restarts() {
    let catalog = catalog();
    let open = |link: Link| Session::open(&catalog, catalog.normalize(link)).expect("a pattern");
    let is_altered = |session: &Session| AlteredParts::recorded(&session.link).describe().is_some();
    let forged = open(Link::parse(&format!("{STALE}&given=1ms.crash.B&do=40ms.read.A")));
    assert!(is_altered(&forged) && is_altered(&open(forged.address())));
    assert!(!is_altered(&forged.update(&catalog, Edit::Reset)));
    for honest in [STALE, CUSTOM] {
        let session = open(Link::parse(&format!("{honest}&do=40ms.read.B")));
        let book =
            book(honest, &format!("Ada \"{}\"", session.teaching().hand_in_link().to_url_safe()));
        assert!(!is_altered(&session) && flagged(&book).is_empty() && totals(&book) == [1.0]);
    }
}

#[test]
fn custom_exercises_of_one_pattern_are_told_apart() {
    let other = CUSTOM.replace("break.fresh", "least.reads.1");
    let book = book(&format!("{CUSTOM}\n{other}"), &format!("Ada \"{other}&do=40ms.read.A\""));
    let statuses: Vec<Status> = book.students[0].grades.iter().map(|it| it.status).collect();
    assert_eq!((statuses, flagged(&book)), (vec![Status::Missing, Status::Right], vec![]));
}

#[test]
fn a_list_that_is_too_long_is_refused_before_any_run() {
    let list = format!("Ada {STALE}\n").repeat(10_001);
    assert!(graded(STALE, &list, Ids::Detect).is_err_and(|why| why.contains("10000")));
}
