//! Tests the comparison of code. Every program counts as passing, so that no challenge's test runs.

use crate::grading::flagged;
use challenges::{Challenge, new_run_link, source_of};
use course::worksheet::{Answer, Submission, Worksheet};
use grading::{Gradebook, Grader, Ids, Plan, Repeats};
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::code_grading::{Tested, fingerprint};
use std::fs;

fn book(tasks: &str, list: &str) -> Gradebook {
    let catalog = catalog();
    let mut grader = Grader::new(&catalog, Plan::parse(tasks).unwrap(), Ids::Detect).unwrap();
    grader.load(list.to_string());
    while grader.advance(&catalog).unwrap() {
        for link in grader.take_untested() {
            let fingerprint = fingerprint(&link);
            assert!(source_of(&link).unwrap().is_ok());
            grader
                .record_test(&link, &Tested { has_passed: true, fingerprint, ..Tested::default() });
        }
    }
    grader.gradebook(Repeats::Best)
}

fn link(name: &str, source: &str) -> Link {
    new_run_link(Challenge::named(name).expect("a challenge"), source)
}

/// Returns the indexes of the flagged programs, each of which is another student's.
fn copies<S: AsRef<str>>(name: &str, programs: &[S]) -> Vec<usize> {
    let row = |(at, it): (usize, &S)| {
        format!(
            "s{at}@example.edu https://lab.example/#{}\n",
            link(name, it.as_ref()).to_url_safe()
        )
    };
    let list: String = programs.iter().enumerate().map(row).collect();
    let book = book(&format!("write?challenge={name}"), &list);
    assert_eq!(book.students.len(), programs.len());
    flagged(&book)
}

fn solution(name: &str, file: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/crates/challenges/tests/solutions");
    fs::read_to_string(format!("{folder}/{name}/{file}.js")).unwrap()
}

#[test]
fn the_natural_fix_of_a_starter_is_no_copy() {
    let book = book("write?challenge=order-numbers", include_str!("lists/natural-fix.csv"));
    assert_eq!((book.students.len(), flagged(&book)), (6, vec![]));
    for name in Challenge::ALL.iter().map(|it| it.name()) {
        let starter = challenges::texts::task_texts(name).unwrap().starter_code;
        let fixed =
            starter.replacen("memory", "disk", 3) + "every(100, () => send(peers, 'all', disk));";
        assert_eq!(copies(name, &[&fixed, &fixed]), [0; 0], "{name}");
    }
}

#[test]
fn only_solutions_that_depart_far_from_their_starter_can_be_copies() {
    let is_flagged = |name: &&str| !copies(name, &vec![solution(name, "reference"); 2]).is_empty();
    let names = Challenge::ALL.iter().map(|it| it.name());
    let short: Vec<&str> = names.filter(|name| !is_flagged(name)).collect();
    assert_eq!(short, ["order-numbers", "charge-once", "like-counter", "failure-detector"]);
}

#[test]
fn a_renamed_copy_is_flagged_in_a_class_of_any_size() {
    let book = book("write?challenge=election", include_str!("lists/renamed.csv"));
    assert_eq!(flagged(&book), [1]);
    assert!(book.students[1].cheating_flags[0].ends_with("that of Student A (line 2)."));

    let [own, other] = ["reference", "400-800"].map(|file| solution("election", file));
    let edited = own.replace("250", "260").replace("votes", "yes") + "const unused = [1, 2];";
    assert_eq!(copies("election", &[&own, &other, &edited]), [2]);
    assert_eq!(copies("election", &[&own; 6]), [1, 2, 3, 4, 5]);
}

#[test]
fn independent_solutions_are_no_copies() {
    for (name, other) in [("election", "400-800"), ("replicated-log", "longest-log")] {
        let programs = ["reference", other].map(|file| solution(name, file));
        assert_eq!(copies(name, &programs), [0; 0], "{name}");
    }
}

#[test]
fn a_large_class_has_only_its_copies_flagged() {
    // All share their first third, and differ in the numbers of the rest.
    let program = |student: usize| -> String {
        let number = |line: usize| if line < 15 { line } else { 100 * student + line };
        (0..45).map(|line| format!("f({}, a.b + c);", number(line))).collect()
    };
    let mut class: Vec<String> = (0..150).map(program).collect();
    class.extend([program(70), program(90).replace("9020", "1")]);
    assert_eq!(copies("election", &class), [150, 151]);
}

#[test]
fn copies_are_found_in_worksheets_but_not_among_one_students_hand_ins() {
    let file = "worksheet 1\ntitle Lab\n\nexercise write?challenge=register\ntitle Register\n";
    let (sheet, own) = (Worksheet::from_file(file).unwrap(), solution("register", "reference"));
    let row = |(student, source): (&str, &str)| {
        let answers = vec![Answer::Solution(Box::new(link("register", source)))];
        let work = Submission { student_id: student.into(), answers, ..Submission::new(&sheet) };
        format!("{student} https://lab.example/#{}\n", work.to_link())
    };
    let copy = own.replace("job", "task").replace("copy", "cell").replace("store", "keep");
    let book = book(file, &[("ada", &*own), ("ben", &*copy), ("ada", &*own)].map(row).concat());
    assert_eq!(flagged(&book), [1]);
    assert!(book.students[1].cheating_flags[0].starts_with("Item 1: "));
}

#[test]
fn disguises_leave_the_fingerprint_unchanged() {
    let print = |source: &str| fingerprint(&link("replicated-log", source));
    for (one, other) in [
        ("const a = f('x', [1, 2,],);", "// Ada's\nlet b /* \" */ = g(`y`, [1,2])"),
        ("on('a', m => f(m)); on('a_ok', g)", "on(\"b_ok\", h);\non(\"b\", (n) => { k(n); });"),
        ("f({ term, log: disk.log })", "f({ 'epoch': t, entries: disk.entries })"),
        ("on('a', ({ x, y: z }) => f(x, z))", "on('a', (m) => f(m.p, m.q))"),
        ("on('a', (m) => { const { x } = m; f(x) })", "on('a', (m) => { f(m.x) })"),
        ("function f(log) { g(log.at(1)) }", "function f(l) { log('(', h(l)); g(l.at(1)) }"),
        ("f(`it's ${a + `${{ b }.b}`} //`, c); g(1)", "f(`is ${x + `${{ y: b }.y}`}.`, z); g(1)"),
        ("f(/['/`]\\//g, a / b / c); g(1)", "h(/['/`]\\//g, x/y/z)\nk(1)"),
    ] {
        assert!(!print(one).is_empty() && print(one) == print(other), "{one}");
    }
    for (one, other) in [
        ("disk.a = 1", "memory.a = 1"),
        ("reply(a)", "refuse(a)"),
        ("a.push(b)", "a.includes(b)"),
        ("f(a, a)", "f(a, b)"),
        ("send('A', a)", "send('B', a)"),
        ("on('append', f(1))", "on('other', f(1))"),
        ("on('append', (m) => f(m.entry))", "on('append', (m) => f(m.other))"),
        ("f(`${a + 1}`)", "f(`${a - 1}`)"),
    ] {
        assert_ne!(print(one), print(other), "{one}");
    }
    let watched = ["disk.term += 2", "disk.vote += 2"].map(|it| fingerprint(&link("election", it)));
    assert_ne!(watched[0], watched[1]);
    // Code that ends anywhere still has a fingerprint.
    let source = "f(é, `a${{ b }}\\é`, /[\\]]/, 'c\\'', ({ d }) => log(d)) /* e */ }";
    assert!(source.char_indices().skip(1).all(|(end, _)| !print(&source[..end]).is_empty()));
}
