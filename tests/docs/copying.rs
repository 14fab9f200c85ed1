//! Measures how often one student's solution solves another student's variant, and how often a rule
//! does that students can pass around.
//!
//! The quick level only estimates the rates, unless `UPDATE=1` asks for the manual's figures.

use crate::exercises::class;
mod rule;

use crate::docs::assert_no_problems;
use crate::docs::reference::table;
use class::{Grader, Variant};
use course::catalog::{Catalog, CatalogEntry};
use course::exercise::assignment::{is_practice_only, variant_count};
use course::exercise::parse_all;
use lesson::link::Link;
use patternscope::guide::home::entries;
use patternscope::patterns::catalog;
use sim::random::{Random, StreamPurpose, uniform_below};
use std::sync::LazyLock;

/// Solutions that students would pass around because they fit as many variants as possible: very
/// early or late times, very long delays, and crashes that count messages instead of naming a time.
/// Each is tried on every variant. Add any that beats the manual's figure.
///
/// A line with braces is a rule, which takes values from the student's task. `t2` is its second
/// time in ms, `c1` its first capital letter that stands alone, and 'runs at' the number after
/// these words. Arithmetic goes from left to right.
static SHORTCUTS: LazyLock<String> = LazyLock::new(|| crate::pattern_data("shortcuts.txt"));
/// Number of random pairs of students per exercise.
const PAIRS: usize = 300;
/// Number of pairs, and of variants per shortcut, from which a rate is estimated.
const SAMPLE: usize = 10;
/// Highest allowed success rate of copied solutions, in percent, for an exercise meant for grading.
const LIMIT: usize = 20;

/// The result for one exercise. Percentages are rounded up.
struct Measurement {
    name: String,
    variants: usize,
    /// Percentage of pairs in which one student's reference solution solves the other's variant.
    reference: usize,
    /// The percentage of variants that the best fixed link solves.
    shortcut: usize,
    /// The percentage of variants that the best rule solves, if one is known.
    rule: Option<usize>,
    is_practice_only: bool,
}

impl Measurement {
    fn advice(&self) -> &'static str {
        if self.is_practice_only {
            "Practice only"
        } else if self.rule > Some(LIMIT) {
            "With a question"
        } else {
            "Grading"
        }
    }
}

static MEASUREMENTS: LazyLock<Vec<Measurement>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for entry in entries().iter() {
        let text = catalog_entry(&catalog(), entry.pattern).exercises_txt;
        let mut exercises = parse_all(entry.pattern, text);
        exercises.retain(|exercise| variant_count(text, &exercise.id) > 0);
        all.extend(exercises.into_iter().map(|exercise| (entry.pattern, exercise.id)));
    }
    if !is_exact() {
        all = effort::thin(10, all);
    }
    crate::parallel_map(&all, |(pattern, name)| {
        let catalog = catalog();
        measure(&catalog, catalog_entry(&catalog, pattern), name.clone())
    })
});

fn catalog_entry<'c>(catalog: &'c Catalog, pattern: &str) -> &'c CatalogEntry {
    let listed = catalog.listed().iter().find(|it| it.about.name == pattern);
    listed.expect("a pattern of the catalog")
}

/// Whether the rates are measured as the manual states them, and not only estimated.
pub fn is_exact() -> bool {
    effort::level() > effort::Effort::Quick || std::env::var_os("UPDATE").is_some()
}

fn shortcuts(pattern: &str, name: &str) -> Vec<&'static str> {
    let heading = format!("{pattern}?exercise={name}");
    let lines = SHORTCUTS.lines().skip_while(|line| *line != heading).skip(1);
    lines.take_while(|line| !line.is_empty()).collect()
}

fn measure(catalog: &Catalog, listed: &CatalogEntry, name: String) -> Measurement {
    let links = class::variants(listed, &name);
    let variants = links.len();
    let (pairs, links) = if is_exact() {
        (PAIRS, links)
    } else {
        (SAMPLE, effort::sample(10 * SAMPLE as u64, links))
    };
    let mut grader = Grader::new(catalog, listed.about.name, &name);
    let class: Vec<Variant> = links.iter().map(|link| Variant::new(catalog, link)).collect();
    let students = class.len();
    let mut random = Random::stream(1, StreamPurpose::Test, [0; 3]);
    let solutions: Vec<Link> = class.iter().map(Variant::solution).collect();
    let mut copies = 0;
    for _ in 0..pairs {
        // Both students may have the same variant, as in a real class.
        let [author, copier] =
            [(); 2].map(|()| uniform_below(&mut random, students as u64) as usize);
        copies += usize::from(grader.grade(catalog, &class[copier], &solutions[author]).solved);
    }
    let mut solved_by = |line: &str| {
        let solves = |variant: &Variant| {
            let query = rule::apply(line, &variant.exercise().task);
            let work = Link::parse(&format!("{}?{query}", listed.about.name));
            grader.grade(catalog, variant, &work).solved
        };
        class.iter().map(solves).filter(|it| *it).count()
    };
    let (rules, fixed): (Vec<&str>, Vec<&str>) =
        shortcuts(listed.about.name, &name).into_iter().partition(|line| line.contains('{'));
    let best = fixed.into_iter().map(&mut solved_by).max().unwrap_or(0);
    let best_rule = rules.into_iter().map(solved_by).max();
    assert!(best_rule != Some(0) || !is_exact(), "no rule for {name} in shortcuts.txt works");
    assert!(
        best > 0 || !is_exact(),
        "{name} needs a line in shortcuts.txt that solves one of its variants"
    );
    Measurement {
        is_practice_only: is_practice_only(listed.exercises_txt, &name),
        name,
        variants,
        reference: (100 * copies).div_ceil(pairs),
        shortcut: (100 * best).div_ceil(students),
        rule: best_rule.map(|count| (100 * count).div_ceil(students)),
    }
}

/// Returns the measurements as a table for the manual.
pub fn results_table() -> String {
    let row = |one: &Measurement| {
        [
            format!("`{}`", one.name),
            one.variants.to_string(),
            format!("{}%", one.reference),
            format!("{}%", one.shortcut),
            one.rule.map_or("–".to_owned(), |rule| format!("{rule}%")),
            one.advice().to_owned(),
        ]
    };
    table(
        ["Exercise", "Variants", "Reference", "Shortcut: link", "Shortcut: rule", "Use"],
        MEASUREMENTS.iter().map(row),
    )
}

#[test]
fn crashing_the_coordinator_soon_after_the_time_in_the_task_is_counted() {
    let catalog = catalog();
    for name in ["half-a-transfer", "blocked"] {
        let one = measure(&catalog, catalog_entry(&catalog, "two-phase-commit"), name.to_owned());
        assert_eq!((one.rule, one.advice()), (Some(100), "With a question"));
    }
}

#[test]
fn an_exercise_is_practice_only_exactly_if_copying_works_too_often() {
    let worst = |one: &Measurement| one.reference.max(one.shortcut);
    // Four standard errors of an estimate, for a true rate at the limit.
    let noise = 4 * (LIMIT * (100 - LIMIT) / SAMPLE).isqrt();
    let wrong = MEASUREMENTS.iter().filter(|one| {
        if is_exact() {
            one.is_practice_only != (worst(one) > LIMIT)
        } else {
            !one.is_practice_only && worst(one) > LIMIT + noise
        }
    });
    let problem = |one: &Measurement| {
        format!("{}: copying works in {}%, so change its `practice` line", one.name, worst(one))
    };
    assert_no_problems(&wrong.map(problem).collect::<Vec<_>>());
}
