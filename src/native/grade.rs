//! Implements `--grade LINK FILE`: reads the hand-ins, prints CSV with one row per hand-in or per
//! student, and can save Gradescope's `results.json`. The grading itself is in
//! `crates/grading/`.

mod code;
mod files;

use super::challenge::{Build, install_chosen, install_engine};
use super::cli::Grading;
use super::print::warn;
use super::replace;
use course::catalog::Catalog;
use files::{peek_text, read_text};
use grading::{Gradebook, Grader, Ids, Plan, Policy, TargetColumns};
use std::fs;
use std::io::Write;
use std::path::Path;
use std::time::{Duration, Instant};

/// Grades a class. The first of `args` defines the tasks, and the last holds hand-ins.
/// [`sort_arguments`] decides about those in between. `engine` is the value of `--engine`.
pub(super) fn grade(
    catalog: &Catalog,
    args: &[String],
    options: &Grading,
    engine: Option<&Path>,
    out: &mut impl Write,
) -> Result<(), String> {
    let deadline = options.time_limit.map(|it| Instant::now() + Duration::from_secs(it.into()));
    let (plan, paths) = sort_arguments(catalog, args, options)?;
    let ids = match (&options.student, &options.id_column) {
        (Some(id), _) => Ids::Student(id.clone()),
        (None, Some(heading)) => Ids::Column(heading.clone()),
        (None, None) => Ids::Detect,
    };
    let mut grader = Grader::new(catalog, plan, ids)?;
    grader.policy =
        Policy { zeroes_missing: options.zero_missing, replaces_grades: options.replace_grades };
    files::load(&paths, &mut grader)?;
    // An autograder has a time limit, and usually no network.
    let build = if options.gradescope.is_some() { Build::Never } else { Build::IfMissing };
    let install = || engine.map_or_else(|| install_engine(build), install_chosen);
    while grader.advance(catalog).map_err(|why| format!("{}: {why}", paths.join(", ")))? {
        code::test_code(&mut grader, install, options.extra_seeds.clone(), deadline);
    }

    let book = grader.gradebook(grader.repeats(options.repeats));
    warn(&book.warnings);
    let table = table(&grader, &book, options)?;
    if let Some(folder) = &options.gradescope {
        write_results(&book, folder)?;
    }
    let table = if options.bom { &table } else { table.trim_start_matches('\u{feff}') };
    out.write_all(table.as_bytes()).map_err(|why| why.to_string())
}

/// Returns the CSV that `options` ask for.
fn table(grader: &Grader, book: &Gradebook, options: &Grading) -> Result<String, String> {
    let targets = TargetColumns {
        total: options.total_column.clone(),
        feedback: options.feedback_column.clone(),
    };
    if targets == TargetColumns::default() {
        warn(book.missing_work_warnings());
        let is_per_student = options.gradebook || options.repeats.is_some();
        return Ok(grader.hand_ins_csv().filter(|_| !is_per_student).unwrap_or_else(|| book.csv()));
    }
    let comments = vec![""; book.items.len()];
    let site = options.site_url.as_deref().unwrap_or_default();
    let feedback = |at| book.feedback(at, &comments, grader.title(), site);
    let filled = grader.filled_list(book, &targets, &feedback)?;
    warn(filled.report.warnings.iter().chain([&filled.report.summary]));
    let mut grades = book.students.iter().flat_map(|student| &student.grades);
    if targets.feedback.is_some() && site.is_empty() && grades.any(|it| it.has_failing_run()) {
        warn(["The feedback's links lack the lab's address. Add --site-url URL."]);
    }
    Ok(filled.csv)
}

/// Returns the plan, and the paths of the hand-ins. A file between the first and the last argument
/// holds hand-ins, unless it only names further exercises.
fn sort_arguments<'a>(
    catalog: &Catalog,
    args: &'a [String],
    options: &Grading,
) -> Result<(Plan, Vec<&'a str>), String> {
    let [first, between @ .., last] = args else {
        return Err("--grade needs a link to an exercise and a file of hand-ins, such as \
                    --grade 'quorum?exercise=lost-write' hand-ins.txt"
            .to_string());
    };
    let (mut tasks, mut paths) = (vec![task(first)?], Vec::new());
    if is_file(first) && Plan::is_class_list(&tasks[0]) {
        return Err(format!(
            "{first} is a list of hand-ins; put the exercise's link or the worksheet's file first"
        ));
    }
    let mut plan = Plan::from_parts(&tasks)?;
    for arg in between {
        // A student's upload must never add exercises.
        let may_be_task = options.student.is_none() && paths.is_empty();
        let is_task = || peek_text(arg).is_ok_and(|it| plan.is_extended_by(catalog, &it.text));
        let is_list =
            arg == "-" || Path::new(arg).is_dir() || is_file(arg) && !(may_be_task && is_task());
        if is_list {
            paths.push(arg.as_str());
        } else {
            tasks.push(task(arg)?);
            plan = Plan::from_parts(&tasks)?;
        }
    }
    paths.push(last);
    Ok((plan, paths))
}

/// Whether `arg` is a file or looks like a file's name, as opposed to a link.
fn is_file(arg: &str) -> bool {
    Path::new(arg).is_file() || arg.contains('.') && !arg.contains(['?', '#', '%'])
}

/// Returns the text of the file `arg`, or else the link `arg` itself.
fn task(arg: &str) -> Result<String, String> {
    if is_file(arg) { read_text(arg) } else { Ok(arg.to_string()) }
}

/// Writes Gradescope's `results.json` into `folder`. With several students, writes one file per
/// student with a grade, each in its own subfolder.
fn write_results(book: &Gradebook, folder: &Path) -> Result<(), String> {
    for (at, student) in book.students.iter().enumerate() {
        let is_single = book.students.len() == 1;
        if student.is_left_out() && !is_single {
            continue;
        }
        let target =
            if is_single { folder.to_path_buf() } else { folder.join(student.file_stem()) };
        let path = target.join("results.json");
        let written =
            fs::create_dir_all(&target).and_then(|()| replace::write(&path, &book.gradescope(at)));
        written.map_err(|why| format!("{}: {why}", path.display()))?;
    }
    Ok(())
}
