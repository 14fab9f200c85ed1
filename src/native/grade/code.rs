//! Tests the code that a class has handed in for challenges, on all cores, and reports the progress
//! on standard error.

use crate::exercise::gradebook::Grader;
use crate::link::Link;
use crate::native::challenge::finish_on_all_cores;
use crate::native::threads::{cores, in_given_order};
use crate::session::code_grading::{test_of, tested};
use challenges::check::{Test, Verdict};
use course::challenge::Tested;
use std::ops::RangeInclusive;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Runs the tests that `grader` is waiting for, if there are any. Code is left ungraded if
/// `install_engine` fails or its test panics.
pub(super) fn test_code(
    grader: &mut Grader,
    install_engine: impl FnOnce() -> Result<(), String>,
    extra_seeds: Option<&RangeInclusive<u32>>,
) -> Result<(), String> {
    let links = grader.take_untested();
    if links.is_empty() {
        return Ok(());
    }
    if let Err(why) = install_engine() {
        let result = Tested::ungraded(&format!("The code was not tested: {why}."));
        links.iter().for_each(|link| grader.record_test(link, &result));
        return Ok(());
    }
    // A thread that keeps to one program makes the best use of the engine's cache.
    let (threads, finish): (usize, fn(Test) -> Verdict) =
        if links.len() >= cores() { (cores(), Test::finish) } else { (1, finish_on_all_cores) };
    let report = |done| eprintln!("patternscope: tested {done} of {} programs", links.len());
    report(0);
    let mut done = 0;
    let record = |(link, result): (&Link, Tested)| {
        grader.record_test(link, &result);
        done += 1;
        report(done);
        Ok(())
    };
    let work = |link| (link, or_ungraded(|| run_tests(link, extra_seeds, finish)));
    in_given_order(links.iter().enumerate(), threads, work, record).map_err(|why| why.to_string())
}

fn or_ungraded(test: impl FnOnce() -> Tested) -> Tested {
    catch_unwind(AssertUnwindSafe(test))
        .unwrap_or_else(|_| Tested::ungraded("An error in patternscope stopped the code's test."))
}

fn run_tests(
    link: &Link,
    extra_seeds: Option<&RangeInclusive<u32>>,
    finish: fn(Test) -> Verdict,
) -> Tested {
    let test = match test_of(link) {
        Ok(test) => test,
        Err(unreadable) => return *unreadable,
    };
    let result = tested(link, &finish(test.clone()));
    let extra =
        extra_seeds.filter(|_| result.has_passed).map(|seeds| test.with_seeds(seeds.clone()));
    Tested {
        extra: extra.map(|test| Box::new(or_ungraded(|| tested(link, &finish(test))))),
        ..result
    }
}
