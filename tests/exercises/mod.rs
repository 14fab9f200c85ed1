//! Tests the built-in exercises: solutions are accepted and near misses are rejected.

mod assignments;
pub mod class;
mod controls;
mod lists;
mod outcomes;
mod progress;
mod proofs;

use course::exercise::solver::Solver;
use course::exercise::{Attempt, has_practice_variants, named, parse_all};
use export::encoding::decode;
use grading::hand_in::{ExerciseGrader, Row, csv};
use lesson::AnyLesson;
use lesson::link::Link;
use session::Session;
use std::sync::LazyLock;
use test_catalog::{catalog, complete, is_complete};

/// Exercises, each followed by its hand-ins. The line `yes 2 LINK` means that `LINK` solves the
/// exercise with 2 interventions.
static HAND_INS: LazyLock<String> = LazyLock::new(|| crate::pattern_data("hand_ins.txt"));

fn count_exercises(lesson: &dyn AnyLesson) -> usize {
    parse_all(lesson.about().name, lesson.tables().exercises).len()
}

#[test]
fn the_complete_patterns_keep_their_exercises() {
    assert!(complete().map(count_exercises).sum::<usize>() >= 49);
}

#[test]
fn solutions_are_accepted_and_near_misses_are_not() {
    let catalog = catalog();
    let (mut grader, mut wrong) = (None, Vec::new());
    let (mut exercises, mut solutions, mut misses) = (0, 0, 0);
    for line in HAND_INS.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (verdict, rest) = line.split_once(' ').unwrap_or((line, ""));
        let (solved, text) = match verdict {
            "yes" => (true, rest.split_once(' ').map_or(rest, |(_, link)| link)),
            "no" => (false, rest.split("  # ").next().unwrap_or(rest)),
            exercise => {
                exercises += usize::from(!exercise.contains('.'));
                grader =
                    Some(ExerciseGrader::new(&catalog, &Link::parse(exercise)).expect(exercise));
                continue;
            }
        };
        let grader = grader.as_mut().expect("hand-ins follow their exercise");
        let row = grader.grade_line(&catalog, 1, text).expect("a line");
        (solutions, misses) = (solutions + u32::from(solved), misses + u32::from(!solved));
        let used: Option<u32> = rest.split(' ').next().and_then(|it| it.parse().ok());
        // The page judges a full trace, using a different code path from the grader.
        let link = grader.exercise().attempt_link(&Link::parse(text));
        let session = Session::open(&catalog, link).expect(line);
        let is_unparsed = row.interventions.is_none() || !session.trace.complaints.is_empty();
        let agrees =
            session.teaching().attempt().is_some_and(|attempt| attempt.is_solved() == solved);
        if is_unparsed || !agrees || row.solved != solved || solved && row.interventions != used {
            wrong.push(format!("{line}\n    {row:?}"));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    assert_eq!(exercises, catalog.iter().map(count_exercises).sum::<usize>(), "see hand_ins.txt");
    assert!(solutions >= 60 && misses >= 60, "{solutions} solutions, {misses} near misses");
}

/// Grades each of `lines` as a hand-in for `exercise` and returns the result rows.
fn grade_lines(exercise: &str, lines: &str) -> Vec<Row> {
    let catalog = catalog();
    let mut grader = ExerciseGrader::new(&catalog, &Link::parse(exercise)).expect(exercise);
    (1..)
        .zip(lines.lines())
        .filter_map(|(at, line)| grader.grade_line(&catalog, at, line))
        .collect()
}

/// Returns the page's judgment of `link`, whose texts the grader's reasons repeat.
fn attempt(link: &str) -> Attempt {
    let catalog = catalog();
    let session = Session::open(&catalog, catalog.normalize(Link::parse(link))).expect(link);
    session.teaching().attempt().expect("an exercise")
}

const LOST_WRITE: &str = "0.delay.A-C.1.60ms~18ms.crash.A~20ms.restart.A~22ms.crash.B\
    ~24ms.restart.B~40ms.read.A";

#[test]
fn hand_ins_are_graded_as_people_paste_them() {
    let solution = LOST_WRITE;
    let list = format!(
        "Student 1, https://lab.example.edu/#/quorum?exercise=lost-write&do={solution}\n\
         Student 2: <https://lab.example.edu/#/quorum?exercise=lost-write&amp;do=18ms.crash.A>\n\
         Student 3  #/quorum?exercise=lost-write&w=1&do={solution}\n\
         Student 4, I could not do it\n\n\
         \"Student 6\";\"https://lab.example.edu/#/quorum?exercise=lost-write&do={solution}\"\n\
         https://lab.example.edu/#/quorum?exercise=lost-write&do={solution},Student 7\n\
         =1+1 quorum?exercise=lost-write&goal=least.writes.0&may=crash&do={solution}\n\
         Student 9 https://lab.example.edu/#/lease?do=1s.crash.A\n"
    );
    let rows = grade_lines("quorum?exercise=lost-write", &list);
    let short = |row: &Row| {
        let Row { line, name, solved, interventions, reason, duplicate_of_line, .. } = row;
        (*line, name.clone(), *solved, *interventions, reason.clone(), *duplicate_of_line)
    };
    let row = |line: u32, name: &str, solved: bool, used: Option<u32>, reason: &str, same| {
        (line, name.to_string(), solved, used, reason.to_string(), same)
    };
    let unbroken = attempt("quorum?exercise=lost-write").unsolved_reason.expect("an unmet goal");
    assert_eq!(
        rows.iter().map(short).collect::<Vec<_>>(),
        [
            row(1, "Student 1", true, Some(2), "", None),
            row(2, "Student 2", false, Some(1), &unbroken, None),
            row(3, "Student 3", false, Some(3), "w is locked", None),
            row(4, "Student 4 I could not do it", false, None, "no link found", None),
            row(6, "Student 6", true, Some(2), "", Some(1)),
            row(7, "Student 7", true, Some(2), "", Some(1)),
            row(8, "=1+1", true, Some(2), "", Some(1)),
            row(9, "Student 9", false, None, "another pattern: Leases", None),
        ]
    );
    let table = csv(&rows);
    let head = "\u{feff}line,name,solved,interventions,reason,same_as,link\n";
    assert!(table.starts_with(&format!("{head}1,Student 1,yes,2,")), "{table}");
    assert!(table.contains("\n8,'=1+1,yes,2,,1,"), "{table}");
}

/// Each oversized or invalid hand-in promptly gets one row with a reason.
#[test]
fn hostile_hand_ins_get_their_row() {
    let long = format!("quorum?exercise=lost-write&do=1ms.write.A.{}", "x".repeat(200_000));
    let many = format!("quorum?exercise=lost-write&do={}", "1ms.crash.A~".repeat(9_000));
    for (line, reason) in [
        (long.as_str(), "the link is longer than 120 KB"),
        (&many, "more than 1000 interventions"),
        ("quorum?exercise=stale-read&do=1ms.crash.A", "another exercise: stale-read"),
        ("quorum?exercise=lost-write&do=1ms.crash.Z", "not understood: 1ms.crash.Z"),
        ("quorum?exercise=lost-write&do=1ms.pause.A", "pause is not allowed here"),
        ("quorum?exercise=lost-write&do=1ms.restart.A", "restart is only allowed to undo"),
        ("quorum?exercise=lost-write&seed=2", "seed is locked"),
        ("https://lab.example.edu/", "no link found"),
        ("\"\",\"\",=cmd|' /C calc'!A0", "no link found"),
    ] {
        let rows = grade_lines("quorum?exercise=lost-write", line);
        assert_eq!(rows.len(), 1, "{reason}");
        assert!(!rows[0].solved && rows[0].reason.starts_with(reason), "{reason}: {rows:?}");
    }
    let text = "Zoë, quorum?exercise=lost-write";
    let wide = |mark: &[u8]| -> Vec<u8> {
        mark.iter().copied().chain(text.encode_utf16().flat_map(u16::to_le_bytes)).collect()
    };
    let latin = text.chars().map(|c| u8::try_from(u32::from(c)).expect("a Latin letter"));
    for bytes in [wide(&[0xff, 0xfe]), latin.collect(), text.as_bytes().to_vec()] {
        assert_eq!(decode(&bytes).text, text);
    }
    let refusal = grading::check_is_plain_text("a", &decode(&wide(&[])).text);
    assert!(refusal.is_err_and(|why| why.contains("UTF-16 without a byte order mark")));
}

/// The `-` of a negative clock offset is not parsed as a connection such as `A-B`.
#[test]
fn a_clock_may_be_set_back() {
    let custom = "lease?goal=least.accepted.99&may=clock.1.B";
    for (node, refusals) in [("B", 0), ("A", 1)] {
        let link = format!("{custom}&do=0.clock.{node}.-2s,100%25");
        let Attempt { budget_used, unsolved_reason } = attempt(&link);
        assert_eq!(budget_used.violations.len(), refusals, "{link}: {:?}", budget_used.violations);
        let reason = budget_used.violations.first().or(unsolved_reason.as_ref());
        assert_eq!(Some(&grade_lines(custom, &link)[0].reason), reason, "{link}");
    }
}

#[test]
fn an_exercise_may_be_all_in_its_link() {
    let custom = "quorum?n=3&r=1&w=1&latency=constant&skip=all\
        &given=1ms.split.A.B,C~5ms.write.A.penicillin&goal=break.fresh&may=read.1~set.w:1\
        &task=Find+a+stale+read.+50%25+do!";
    let link = Link::parse(custom);
    assert_eq!(link.task.as_deref(), Some("Find a stale read. 50% do!"));
    assert_eq!(Link::parse(&link.to_url_safe()), link);
    let rows = grade_lines(
        custom,
        &format!("A {custom}&do=40ms.read.A\nB {custom}&do=40ms.read.B\nC {custom}&w=3"),
    );
    let solved: Vec<bool> = rows.iter().map(|row| row.solved).collect();
    assert_eq!(solved, [false, true, false], "{rows:?}");
}

/// The first practice variant of each `like` line is solvable but not already solved, and the
/// grader accepts the solver's solution.
#[test]
fn variants_can_be_solved() {
    let catalog = catalog();
    for listed in catalog.listed() {
        let (pattern, text) = (listed.about.name, listed.exercises_txt);
        let lesson = catalog.get(pattern).expect("a pattern");
        for original in parse_all(pattern, text) {
            let has_variants = has_practice_variants(text, &original.id);
            assert!(has_variants || !is_complete(pattern), "{pattern}: {}", original.id);
            for number in effort::thin(1, 1..=count_like_lines(text, &original.id)) {
                let id = format!("{}.{number}", original.id);
                let exercise = named(pattern, text, &id).expect("a variant");
                assert_ne!(exercise.start, original.start, "{id}");
                let mut solver = Solver::new(lesson, exercise);
                assert!(!solver.is_solved_at_start(lesson), "{id}");
                while solver.best_solution.is_none() && solver.advance(lesson) {}
                let (_, solution) =
                    solver.best_solution.unwrap_or_else(|| panic!("{id} has no solution"));
                let rows = grade_lines(&format!("{pattern}?exercise={id}"), &solution.to_string());
                assert!(rows[0].solved, "{id}: {rows:?}");
            }
        }
    }
}

/// Returns the number of `like` lines in the exercise `id`.
fn count_like_lines(text: &str, id: &str) -> usize {
    let heading = format!("{id} | ");
    let section = text.split("# ").find(|part| part.starts_with(&heading)).expect(id);
    section.lines().filter(|line| line.starts_with("like ")).count()
}

/// The page names the shortest known solution, so no accepted hand-in may use fewer.
#[test]
fn the_declared_par_is_that_of_the_best_hand_in() {
    let catalog = catalog();
    for block in HAND_INS.split("\n\n") {
        let name = block.lines().next().expect("an exercise");
        let exercise = catalog.exercise(&Link::parse(name)).expect(name);
        let used = |line: &str| line.strip_prefix("yes ")?.split(' ').next()?.parse::<u32>().ok();
        if let Some(least) = exercise.par {
            assert_eq!(
                block.lines().filter_map(used).min(),
                Some(least.fewest_interventions),
                "{name}"
            );
        }
    }
}

/// Simultaneous interventions run in the order in which the link lists them, so the order can
/// change the verdict.
#[test]
fn a_verdict_is_not_reused_for_another_order_of_interventions() {
    let exercise = "raft?exercise=next-leader.1";
    let (crash, restart) = ("275ms.crash.B", "275ms.restart.B");
    let links =
        [format!("{exercise}&do={restart}~{crash}"), format!("{exercise}&do={crash}~{restart}")];
    let alone = links.each_ref().map(|link| grade_lines(exercise, link)[0].solved);
    assert_eq!(alone, [true, false]);
    let together: Vec<bool> =
        grade_lines(exercise, &links.join("\n")).iter().map(|it| it.solved).collect();
    assert_eq!(together, alone);
}

#[test]
fn only_a_held_message_is_delivered_for_free() {
    let held = "quorum?goal=least.writes.1&may=hold.1&do=0.hold.A-B.2";
    for (message, expected) in [("A-B.2", (1, 0)), ("A-B.1", (2, 1))] {
        let spent = attempt(&format!("{held}~7ms.deliver.{message}")).budget_used;
        assert_eq!((spent.count, spent.violations.len()), expected, "{message}");
    }
}

/// The write can only succeed after a `heal`, which also ends the exercise's own split.
#[test]
fn the_solver_does_not_undo_a_fault_of_the_exercise() {
    let catalog = catalog();
    let link = Link::parse(
        "quorum?n=3&r=2&w=2&latency=constant&skip=all&given=1ms.split.A~20ms.write.A.latex\
         &goal=least.writes.1&may=cut.1",
    );
    let lesson = catalog.get("quorum").expect("a pattern");
    let mut solver = Solver::new(lesson, catalog.exercise(&link).expect("an exercise"));
    while solver.advance(lesson) {}
    assert_eq!(solver.best_solution, None);
}
