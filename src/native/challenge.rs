//! Implements `--challenge NAME FILE`, which tests a learner's code as **Test it** does. Also runs
//! a test on all cores, and prepares a challenge's link for printing.

mod engine;

use super::output::Output;
use super::print::warn;
use super::threads::cores;
use challenges::check::{ChallengeTest, Verdict};
use challenges::texts::task_texts;
use challenges::{Challenge, PATTERN_NAME, challenge_of, new_run_link, source_of, with_code};
pub(super) use engine::{Build, install_chosen, install_engine};
use export::encoding::{check_is_text, decode};
use lesson::link::Link;
use script::limits::SOURCE_BYTES_MAX;
use session::code_grading::{cost_sentence, verdict_line, without_test_setting};
use std::fs::File;
use std::io::{Read, Write};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Condvar, Mutex};
use std::thread;

/// Prints the verdict. A pass has the costs, the explanation and the link to hand in. A failure has
/// the link and the warnings of a failing run, and is an error.
pub(super) fn challenge(name: &str, file: &str, out: &mut Output) -> Result<(), String> {
    let challenge = Challenge::named(name).ok_or_else(|| {
        let names = Challenge::ALL.iter().map(|it| it.name()).collect::<Vec<_>>().join(", ");
        format!("there is no challenge “{name}”; the challenges are {names}")
    })?;
    let source = read_source(file)?;
    install_engine(Build::IfMissing)?;
    let verdict = finish_on_all_cores(ChallengeTest::new(challenge, &source));
    let details: Vec<String> = match &verdict {
        Verdict::Passed { costs, .. } => {
            let explanation = task_texts(challenge.name())
                .map(|it| format!("{} {}", it.why_it_works, it.possible_saving));
            // In a class list, a leading slash would be read as the end of the student's name.
            let link = new_run_link(challenge, &source).to_url_safe();
            let hand_in = ["To hand in:", link.trim_start_matches('/')].map(str::to_string);
            costs.iter().map(cost_sentence).chain(explanation).chain(hand_in).collect()
        }
        Verdict::Failed(failed) => {
            let warnings = challenges::protocol::warnings_of(&failed.link).into_iter();
            let warnings = warnings.map(|it| format!("Warning for line {}: {}", it.line, it.text));
            std::iter::once(failed.link.to_url_safe()).chain(warnings).collect()
        }
    };
    let mut lines = std::iter::once(verdict_line(&verdict)).chain(details);
    // A failing verdict is a whole result too, which must not leave an earlier pass in the file.
    let written = lines.try_for_each(|line| writeln!(out, "{line}")).and_then(|()| out.finish());
    if let Err(why) = written
        && !out.is_closed
    {
        return Err(why.to_string());
    }
    match verdict {
        Verdict::Passed { .. } => Ok(()),
        Verdict::Failed(_) => Err(format!(
            "{file} failed; to watch the run, put its link after # in the lab's address"
        )),
    }
}

fn read_source(file: &str) -> Result<String, String> {
    let mut bytes = Vec::new();
    // UTF-16 needs at most twice the bytes of UTF-8, and two for its byte order mark.
    let read = |it: File| it.take(2 * SOURCE_BYTES_MAX as u64 + 4).read_to_end(&mut bytes);
    File::open(file).and_then(read).map_err(|why| format!("{file}: {why}"))?;
    let decoded = decode(&bytes);
    check_is_text(file, &decoded.text)?;
    if decoded.text.len() > SOURCE_BYTES_MAX {
        return Err(format!("{file}: the code is longer than 16 KB"));
    }
    warn(decoded.note(file));
    Ok(decoded.text)
}

/// Loads the engine if `link` is a challenge's, and returns the link as the page opens it: with
/// the starter if it has no code.
pub(super) fn runnable(link: Link) -> Result<Link, String> {
    if link.pattern != PATTERN_NAME {
        return Ok(link);
    }
    install_engine(Build::IfMissing)
        .map_err(|why| format!("the link's code needs the JavaScript engine: {why}"))?;
    let link = without_test_setting(link);
    Ok(match task_texts(challenge_of(&link).name()).filter(|_| source_of(&link).is_none()) {
        Some(task) => with_code(link, task.starter_code),
        None => link,
    })
}

/// Like [`ChallengeTest::finish`], with one thread per core.
pub(super) fn finish_on_all_cores(test: ChallengeTest) -> Verdict {
    const POISONED: &str = "no thread panics while it holds the test";
    let (test, has_news) = (Mutex::new(test), Condvar::new());
    let has_panicked = AtomicBool::new(false);
    let run_tasks = || {
        let mut guard = test.lock().expect(POISONED);
        while guard.verdict().is_none() && !has_panicked.load(Ordering::Relaxed) {
            let Some(task) = guard.next_task() else {
                guard = has_news.wait(guard).expect(POISONED);
                continue;
            };
            drop(guard);
            let result = task.run();
            guard = test.lock().expect(POISONED);
            guard.record(result);
            has_news.notify_all();
        }
    };
    // The other threads may be waiting for the result of a task that has panicked.
    let work = || {
        if let Err(panic) = catch_unwind(AssertUnwindSafe(run_tasks)) {
            has_panicked.store(true, Ordering::Relaxed);
            drop(test.lock());
            has_news.notify_all();
            resume_unwind(panic);
        }
    };
    thread::scope(|scope| (0..cores()).for_each(|_| drop(scope.spawn(work))));
    test.into_inner().expect(POISONED).finish()
}
