//! Tests the code that a class has handed in for challenges, on all cores, and reports the progress
//! on standard error.

use crate::native::challenge::finish_on_all_cores;
use crate::native::print::warn;
use crate::native::threads::{cores, in_given_order};
use challenges::check::{ChallengeTest, Verdict};
use course::challenge::Tested;
use grading::Grader;
use lesson::link::Link;
use session::code_grading::{graded_result, test_for_link};
use std::io;
use std::ops::RangeInclusive;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

/// A result for the link with an index, and whether its extra seeds are still to come.
struct Progress {
    index: usize,
    result: Tested,
    is_final: bool,
}

/// Runs the tests that `grader` is waiting for, if there are any. Code is left ungraded if
/// `install_engine` fails, or if its test panics or has not ended by the `deadline`.
pub(super) fn test_code(
    grader: &mut Grader,
    install_engine: impl FnOnce() -> Result<(), String>,
    extra_seeds: Option<RangeInclusive<u32>>,
    deadline: Option<Instant>,
) {
    let links = grader.take_untested();
    if links.is_empty() {
        return;
    }
    let mut leave_ungraded = |why: &str| {
        links.iter().for_each(|link| grader.record_test(link, &Tested::ungraded(why)));
    };
    if let Err(why) = install_engine() {
        return leave_ungraded(&format!("The code was not tested: {why}."));
    }
    leave_ungraded("The code's test did not end within the grader's time limit.");
    let (sender, receiver) = mpsc::channel();
    let all = links.clone();
    // A test cannot be interrupted, so a late one runs on until the command exits.
    thread::spawn(move || test_all(&all, extra_seeds.as_ref(), &sender));
    let report = |done| warn([format!("tested {done} of {} programs", links.len())]);
    let time_left = || deadline.map_or(Duration::MAX, |it| it.duration_since(Instant::now()));
    let mut done = 0;
    report(done);
    while let Ok(Progress { index, result, is_final }) = receiver.recv_timeout(time_left()) {
        grader.record_test(&links[index], &result);
        if is_final {
            done += 1;
            report(done);
        }
    }
}

fn test_all(
    links: &[Link],
    extra_seeds: Option<&RangeInclusive<u32>>,
    sender: &mpsc::Sender<Progress>,
) {
    // A thread that keeps to one program makes the best use of the engine's cache.
    let (threads, finish): (usize, fn(ChallengeTest) -> Verdict) = if links.len() >= cores() {
        (cores(), ChallengeTest::finish)
    } else {
        (1, finish_on_all_cores)
    };
    let run = |link: &Link, seeds: Option<&RangeInclusive<u32>>| {
        or_ungraded(|| match (test_for_link(link), seeds) {
            (Ok(test), Some(seeds)) => graded_result(link, &finish(test.with_seeds(seeds.clone()))),
            (Ok(test), None) => graded_result(link, &finish(test)),
            (Err(unreadable), _) => *unreadable,
        })
    };
    let work = |index: usize| {
        let mut result = run(&links[index], None);
        if extra_seeds.is_some() && result.has_passed {
            sender.send(Progress { index, result: result.clone(), is_final: false }).ok()?;
            result.extra = Some(Box::new(run(&links[index], extra_seeds)));
        }
        sender.send(Progress { index, result, is_final: true }).ok()
    };
    // Sending fails only after the deadline, when no more results are wanted.
    let emit = |sent: Option<()>| sent.ok_or(io::ErrorKind::TimedOut.into());
    let _ = in_given_order((0..links.len()).enumerate(), threads, work, emit);
}

fn or_ungraded(test: impl FnOnce() -> Tested) -> Tested {
    catch_unwind(AssertUnwindSafe(test))
        .unwrap_or_else(|_| Tested::ungraded("An error in patternscope stopped the code's test."))
}
