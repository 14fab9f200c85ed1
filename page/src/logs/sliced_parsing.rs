//! Parses a log in short time slices on the main thread, so that a large log never blocks the page.
//! The parser itself is a [`LogReader`].

use super::msg::Msg;
use super::regex_search::RegexSearch;
use crate::schedule::slices::time_slice;
use gloo_timers::callback::Timeout;
use logs::{Log, LogReader, Progress, SearchMatches};
use yew::Callback;

/// Main-thread time slice, in milliseconds.
const SLICE_MS: f64 = 12.0;

/// Drives the parsing of one log. Dropping it cancels the parsing.
pub struct Loader {
    reader: LogReader,
    send: Callback<Msg>,
    timer: Option<Timeout>,
    search: Option<RegexSearch>,
}

impl Loader {
    /// Schedules the first slice. Each slice is triggered by [`Msg::Slice`].
    pub fn start(reader: LogReader, send: Callback<Msg>) -> Loader {
        let mut loader = Loader { reader, send, timer: None, search: None };
        loader.schedule();
        loader
    }

    fn schedule(&mut self) {
        let send = self.send.clone();
        self.timer = Some(Timeout::new(0, move || send.emit(Msg::Slice)));
    }

    /// Parses for one time slice. Returns the log or an error once parsing has finished, and `None`
    /// until then.
    pub fn slice(&mut self) -> Option<Result<Log, String>> {
        match self.reader.advance(time_slice(SLICE_MS)) {
            Progress::Done(log) => return Some(log),
            Progress::Pending => self.schedule(),
            Progress::Search(search) => {
                self.search = RegexSearch::start(&search, &self.send.reform(Msg::Found));
                if self.search.is_none() {
                    return Some(Err("This browser does not let the page search a log.".into()));
                }
            }
        }
        None
    }

    /// Resumes parsing with the result of the regular expression search, which ran in a worker.
    pub fn answer(&mut self, found: Result<SearchMatches, String>) {
        self.search = None;
        self.reader.provide_matches(found);
        self.schedule();
    }
}
