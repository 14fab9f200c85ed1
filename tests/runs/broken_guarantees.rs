//! Tests that every guarantee can fail, so that no check holds whatever happens.
//!
//! A pattern's `broken_guarantees.txt` has at least one line for each guarantee, and none for a
//! goal. A line gives a run that breaks the guarantee. If no run can, it names a unit test in which
//! the check rejects a constructed history:
//!
//! ```text
//! fresh | quorum?r=1&w=1&seed=2
//! one_owner | test a_history_with_two_owners_is_rejected
//! ```

use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use lesson::{AnyLesson, Kind};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use testing::support::link;

#[derive(Debug, PartialEq)]
enum Problem {
    Malformed,
    NoLine,
    UnknownId,
    NoSuchTest,
    OtherPattern,
    Complaints,
    /// The guarantee's status, if the run lists it.
    NotBroken(Option<VerdictStatus>),
}

/// Returns the default run and the experiments, each also with every value of each choice.
fn settings(lesson: &dyn AnyLesson) -> Vec<Link> {
    let queries = lesson.tables().experiments.iter().map(|experiment| experiment.query).chain([""]);
    let bases: Vec<Link> = queries.map(|query| link(lesson, query)).collect();
    let mut all = bases.clone();
    for param in lesson.params().iter() {
        let (Kind::Choice(words) | Kind::Subset(words)) = param.kind else { continue };
        for (word, _) in words {
            all.extend(bases.iter().map(|base| base.clone().with_param(param.name, Some(word))));
        }
    }
    all
}

fn guarantee_ids(lesson: &dyn AnyLesson) -> BTreeSet<&'static str> {
    let params = lesson.params();
    let mut ids = BTreeSet::new();
    for link in settings(lesson) {
        let verdicts = lesson.guarantees(&params.resolve(&link.params).0);
        ids.extend(verdicts.iter().filter(|it| it.when != "sometimes").map(|it| it.name));
    }
    ids
}

/// Whether a Rust file at or below `path` has a test called `name`.
fn has_test(path: &Path, name: &str) -> bool {
    if path.is_dir() {
        let mut entries = fs::read_dir(path).expect("a readable folder");
        return entries.any(|entry| has_test(&entry.expect("an entry").path(), name));
    }
    if path.extension().is_none_or(|extension| extension != "rs") {
        return false;
    }
    let source = fs::read_to_string(path).expect("a source file");
    let signature = format!("fn {name}(");
    source.split("#[test]").skip(1).any(|rest| rest.trim_start().starts_with(&signature))
}

fn check_run(lesson: &dyn AnyLesson, id: &str, text: &str) -> Result<(), Problem> {
    let link = test_catalog::catalog().normalize(Link::parse(text));
    if link.pattern != lesson.about().name {
        return Err(Problem::OtherPattern);
    }
    let trace = lesson.run(&link);
    if !trace.complaints.is_empty() {
        return Err(Problem::Complaints);
    }
    match trace.verdicts.iter().find(|it| it.name == id).map(|it| &it.status) {
        Some(VerdictStatus::Broken(..)) => Ok(()),
        other => Err(Problem::NotBroken(other.cloned())),
    }
}

fn check_line(lesson: &dyn AnyLesson, ids: &BTreeSet<&str>, line: &str) -> Result<(), Problem> {
    let (id, evidence) = line.split_once(" | ").ok_or(Problem::Malformed)?;
    if !ids.contains(id) {
        return Err(Problem::UnknownId);
    }
    match evidence.strip_prefix("test ") {
        Some(name) if has_test(&test_catalog::folder(lesson.about().name), name) => Ok(()),
        Some(_) => Err(Problem::NoSuchTest),
        None => check_run(lesson, id, evidence),
    }
}

/// Returns the wrong lines of `file`, and then the ids that have no line.
fn problems<'f>(lesson: &dyn AnyLesson, file: &'f str) -> Vec<(&'f str, Problem)> {
    let ids = guarantee_ids(lesson);
    let lines = || file.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let wrong = lines().filter_map(|line| Some((line, check_line(lesson, &ids, line).err()?)));
    let listed: BTreeSet<&str> = lines().filter_map(|line| line.split(" | ").next()).collect();
    let missing = ids.iter().filter(|id| !listed.contains(*id));
    wrong.chain(missing.map(|id| (*id, Problem::NoLine))).collect()
}

fn every_guarantee_can_fail(lesson: &dyn AnyLesson) {
    let pattern = lesson.about().name;
    // A reader of the tutorial registers a copy of the example.
    if test_catalog::is_example(pattern) {
        return;
    }
    let path = test_catalog::folder(pattern).join("tests/broken_guarantees.txt");
    let file = fs::read_to_string(&path).unwrap_or_else(|it| panic!("{}: {it}", path.display()));
    let found = problems(lesson, &file);
    assert!(found.is_empty(), "{}: {found:#?}", path.display());
}

macro_rules! register {
    ($($pattern:ident,)*) => {
        $(#[test]
        fn $pattern() {
            every_guarantee_can_fail(test_catalog::lesson_in(stringify!($pattern)));
        })*
    };
}

patternscope::with_patterns!(register);

#[test]
fn each_wrong_or_missing_line_is_reported() {
    let file = "# A comment\n\
                once | idempotency?keys=off\n\
                paid | test the_excuse_says_why_the_phone_stopped_trying\n\
                once\n\
                twice | idempotency?keys=off\n\
                once | idempotency\n\
                once | idempotency?keys=off&attempts=0\n\
                once | message-queue\n\
                shipped | test check_shipped";
    let expected = [
        ("once", Problem::Malformed),
        ("twice | idempotency?keys=off", Problem::UnknownId),
        ("once | idempotency", Problem::NotBroken(Some(VerdictStatus::Held))),
        ("once | idempotency?keys=off&attempts=0", Problem::Complaints),
        ("once | message-queue", Problem::OtherPattern),
        ("shipped | test check_shipped", Problem::NoSuchTest),
        ("one_parcel", Problem::NoLine),
    ];
    assert_eq!(problems(test_catalog::lesson_in("idempotency"), file), expected);
}
