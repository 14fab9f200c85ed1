//! Implements `--challenge NAME FILE`, which tests a learner's code as **Test it** does. Also runs
//! a test on all cores.

mod engine;

use super::threads::cores;
use crate::session::code_grading::{cost_sentence, sentences};
use challenges::Challenge;
use challenges::check::{Test, Verdict};
pub(super) use engine::{install_chosen, install_engine};
use script::limits::SOURCE_BYTES;
use std::fs::File;
use std::io::{self, Read, Write};
use std::sync::{Condvar, Mutex};
use std::thread;

/// Prints the verdict, with the costs, or with the link and the warnings of a failing run. A
/// failure is an error.
pub(super) fn challenge(name: &str, file: &str, out: &mut impl Write) -> Result<(), String> {
    let challenge = Challenge::named(name).ok_or_else(|| {
        let names = Challenge::ALL.iter().map(|it| it.name()).collect::<Vec<_>>().join(", ");
        format!("there is no challenge “{name}”; the challenges are {names}")
    })?;
    let source = read_source(file).map_err(|why| format!("{file}: {why}"))?;
    install_engine()?;
    let verdict = finish_on_all_cores(Test::new(challenge, &source));
    let details = match &verdict {
        Verdict::Passed { costs, .. } => costs.iter().map(cost_sentence).collect(),
        Verdict::Failed(failed) => {
            let warnings = challenges::protocol::warnings_of(&failed.link).into_iter();
            let warnings = warnings.map(|it| format!("Warning for line {}: {}", it.line, it.text));
            std::iter::once(failed.link.address()).chain(warnings).collect()
        }
    };
    let mut lines = std::iter::once(sentences(&verdict)).chain(details);
    let written = lines.try_for_each(|line| writeln!(out, "{line}")).and_then(|()| out.flush());
    written.map_err(|why| why.to_string())?;
    match verdict {
        Verdict::Passed { .. } => Ok(()),
        Verdict::Failed(_) => Err(format!(
            "{file} failed; to watch the run, put its link after # in the lab's address"
        )),
    }
}

fn read_source(file: &str) -> io::Result<String> {
    let mut bytes = Vec::new();
    File::open(file)?.take(SOURCE_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    if bytes.len() > SOURCE_BYTES {
        return Err(io::Error::other("the code is longer than 16 KB"));
    }
    let text = String::from_utf8(bytes).map_err(|_| io::Error::other("the file is not UTF-8"))?;
    Ok(text.trim_start_matches('\u{feff}').to_string())
}

/// Like [`Test::finish`], with one thread per core.
pub(super) fn finish_on_all_cores(test: Test) -> Verdict {
    const POISONED: &str = "no thread panics while it holds the test";
    let (test, has_news) = (Mutex::new(test), Condvar::new());
    let work = || {
        let mut guard = test.lock().expect(POISONED);
        while guard.verdict().is_none() {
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
    thread::scope(|scope| (0..cores()).for_each(|_| drop(scope.spawn(work))));
    test.into_inner().expect(POISONED).finish()
}
