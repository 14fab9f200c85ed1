//! Reads one or more files into a log, in steps that are short enough for a browser's main thread.
//! If one of several files cannot be read, that file is left out and a note says so.
//!
//! The files are combined in `merge_files.rs`.

use super::columns::Columns;
use super::columns::host::Origin;
use super::expression::{LogRegexes, RegexSearchRequest};
use super::file_lanes::lane_names;
use super::formats::{self, Guess, Parsed};
use super::merge_files::Merger;
use super::notes::{Files, Notes};
use super::time_slices::{block_on, yield_now};
use super::{Log, SearchMatches, decode, size_error};
use export::encoding::Guesses;
use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// A file to read.
#[derive(Clone, Debug)]
pub struct LogFile {
    name: String,
    bytes: Rc<Vec<u8>>,
}

impl LogFile {
    /// Wraps the contents of the file `name`, in any encoding.
    pub fn new(name: String, bytes: Vec<u8>) -> LogFile {
        LogFile { name, bytes: Rc::new(bytes) }
    }

    /// Returns the file's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the start of the file as text, or `None` if the file is binary.
    pub fn leading_text(&self) -> Option<String> {
        let start = &self.bytes[..self.bytes.len().min(64 * 1024)];
        // UTF-8 that is cut inside a character would be taken for another encoding.
        let start = &start[..start.iter().rposition(u8::is_ascii).map_or(0, |at| at + 1)];
        block_on(decode::decode(start, &mut Notes::default())).ok()
    }
}

/// The state of a [`LogReader`] after a step.
#[derive(Debug)]
pub enum Progress {
    /// More work remains.
    Pending,
    /// The caller must run this regular expression search and pass the result to
    /// [`LogReader::provide_matches`].
    Search(Rc<RegexSearchRequest>),
    /// The log, or a message for the user. The reader must not be advanced again.
    Done(Result<Log, String>),
}

/// Passes a regular expression search from `read` to the caller of `LogReader::advance`, and passes
/// the result back.
#[derive(Default)]
struct Mailbox {
    search: Option<Rc<RegexSearchRequest>>,
    answer: Option<Result<SearchMatches, String>>,
}

/// An incremental reader of log files. `merge_files.rs` decides how several files are combined.
pub struct LogReader {
    work: Pin<Box<dyn Future<Output = Result<Log, String>>>>,
    mailbox: Rc<RefCell<Mailbox>>,
}

impl LogReader {
    /// Prepares to read `sources`. `typed` holds the regular expressions that the user entered, if
    /// any. If `columns` is `None`, the meanings of the columns are inferred.
    pub fn new(sources: Vec<LogFile>, typed: LogRegexes, columns: Option<Columns>) -> LogReader {
        let mailbox = Rc::new(RefCell::default());
        let work = read(sources, typed, columns, mailbox.clone());
        LogReader { work: Box::pin(work), mailbox }
    }

    /// Does one step, and more while `has_time` returns true.
    pub fn advance(&mut self, mut has_time: impl FnMut() -> bool) -> Progress {
        loop {
            let mut context = Context::from_waker(Waker::noop());
            if let Poll::Ready(log) = self.work.as_mut().poll(&mut context) {
                return Progress::Done(log);
            }
            if let Some(search) = self.mailbox.borrow_mut().search.take() {
                return Progress::Search(search);
            }
            if !has_time() {
                return Progress::Pending;
            }
        }
    }

    /// Provides the result of the search that [`LogReader::advance`] requested.
    pub fn provide_matches(&mut self, found: Result<SearchMatches, String>) {
        self.mailbox.borrow_mut().answer = Some(found);
    }

    /// Reads to the end, and runs searches with the `regex` crate.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(mut self) -> Result<Log, String> {
        loop {
            match self.advance(|| true) {
                Progress::Pending => {}
                Progress::Search(search) => {
                    self.provide_matches(super::native_regex::find(&search))
                }
                Progress::Done(log) => return log,
            }
        }
    }
}

async fn read(
    sources: Vec<LogFile>,
    typed: LogRegexes,
    columns: Option<Columns>,
    mailbox: Rc<RefCell<Mailbox>>,
) -> Result<Log, String> {
    let is_single = sources.len() == 1;
    let name = if is_single { sources[0].name() } else { "The selection" };
    if let Some(why) = size_error(name, sources.iter().map(|it| it.bytes.len() as u64).sum()) {
        return Err(why);
    }
    let guess = if is_single { Guess::Columns } else { Guess::ColumnsOrFile };
    // Lines are numbered consecutively across files. `offset` counts the lines of the files read so
    // far, so it stays 0 if none can be read.
    let (mut merger, mut files, mut offset) = (Merger::default(), Files::default(), 0);
    let mut refused: Vec<(Vec<&str>, String)> = Vec::new();
    let mut encodings = Guesses::default();
    let lanes = lane_names(&sources.iter().map(LogFile::name).collect::<Vec<&str>>());
    for (source, lane) in sources.iter().zip(&lanes) {
        let (mut notes, mut lines) = (Notes::default(), 0);
        let parsed = async {
            let text = decode::decode(&source.bytes, &mut notes).await?;
            lines = text.bytes().filter(|byte| *byte == b'\n').count() as u32 + 1;
            yield_now().await;
            match formats::parse(&text, &typed, guess, &mut notes).await? {
                Parsed::Search(search) => {
                    let search = Rc::new(search);
                    let found = request_search(&mailbox, search.clone()).await?;
                    search.drafts(found, &mut notes).await.map(Parsed::Drafts)
                }
                parsed => Ok(parsed),
            }
        };
        match parsed.await {
            Ok(parsed) => {
                let file = (!is_single).then(|| source.name());
                files.starts.extend(file.map(|name| (offset, name.to_string())));
                encodings.add(source.name(), notes.guessed_encoding);
                merger.notes.append(notes, offset);
                let origin =
                    if is_single { Origin::OnlyFile(lane) } else { Origin::OneOfSeveral(lane) };
                merger.add(parsed, origin, offset).await;
                offset += lines;
            }
            Err(why) if is_single => return Err(why),
            Err(why) => match refused.iter_mut().find(|(_, other)| *other == why) {
                Some((names, _)) => names.push(source.name()),
                None => refused.push((vec![source.name()], why)),
            },
        }
    }
    let refusals = refused.into_iter().map(|(names, why)| {
        let verb = if names.len() == 1 { "is" } else { "are" };
        format!("“{}” {verb} left out. {why}", names.join("”, “"))
    });
    let refusals: Vec<String> = refusals.collect();
    if offset == 0 {
        return Err(if sources.is_empty() {
            "No file is given.".into()
        } else {
            refusals.join(" ")
        });
    }
    refusals.into_iter().chain(encodings.note()).for_each(|text| merger.notes.add_general(text));
    merger.notes.files = Rc::new(files);
    merger.finish(columns).await
}

async fn request_search(
    mailbox: &RefCell<Mailbox>,
    search: Rc<RegexSearchRequest>,
) -> Result<SearchMatches, String> {
    mailbox.borrow_mut().search = Some(search);
    loop {
        yield_now().await;
        if let Some(answer) = mailbox.borrow_mut().answer.take() {
            return answer;
        }
    }
}
