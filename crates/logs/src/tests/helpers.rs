//! Helpers that read test logs through the public entry points.

use crate::native_regex::find;
use crate::{Execution, Input, Log, LogFile, LogReader, LogRegexes};

/// Reads a text without guessing columns.
pub fn log(text: &str, typed: &LogRegexes) -> Result<Log, String> {
    match Input::detect(text, typed)? {
        Input::Log(log) => Ok(log),
        Input::Search(search) => search.build_log(find(&search)?),
    }
}

/// Reads a text, detecting its format. Asserts that it holds one execution, and returns that.
#[track_caller]
pub fn only_execution(text: &str) -> Execution {
    let log = log(text, &LogRegexes::default()).expect("a log");
    assert_eq!(log.executions.len(), 1, "{:?}", log.executions);
    log.executions.into_iter().next().expect("one")
}

/// Reads (name, contents) pairs as the page and the command line do.
pub fn files<B: AsRef<[u8]>>(files: &[(&str, B)]) -> Result<Log, String> {
    let sources =
        files.iter().map(|(name, it)| LogFile::new(name.to_string(), it.as_ref().to_vec()));
    LogReader::new(sources.collect(), LogRegexes::default(), None).finish()
}

/// Returns the first execution of one file.
#[track_caller]
pub fn open(contents: impl AsRef<[u8]>) -> Execution {
    let execution = files(&[("test.log", contents)]).expect("a log").executions.remove(0);
    super::assert_consistent(&execution);
    execution
}

/// Returns all executions of one file.
#[track_caller]
pub fn open_all(contents: &str) -> Vec<Execution> {
    files(&[("test.log", contents)]).expect("a log").executions
}

/// Returns the first execution of several files.
#[track_caller]
pub fn merged<B: AsRef<[u8]>>(all: &[(&str, B)]) -> Execution {
    let execution = files(all).expect("a log").executions.remove(0);
    super::assert_consistent(&execution);
    execution
}
