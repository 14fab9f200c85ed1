//! Reads one or more files into a log, in steps short enough for a browser's main thread.

use super::columns::{Columns, Meaning, meanings};
use super::draft::Draft;
use super::execution;
use super::expression::{Expressions, Found, Search};
use super::formats::{self, Guess, Parsed, spans};
use super::host_column::{self, HOST_IS_FILE, Origin};
use super::notes::{FILE, Files, Notes};
use super::table::Table;
use super::time_slices::{block_on, yield_now};
use super::{Log, decode, size_error};
use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// A file to read.
#[derive(Clone, Debug)]
pub struct Source {
    name: String,
    bytes: Rc<Vec<u8>>,
}

impl Source {
    /// Wraps the contents of the file `name`, in any encoding.
    pub fn new(name: String, bytes: Vec<u8>) -> Source {
        Source { name, bytes: Rc::new(bytes) }
    }

    /// Returns the file's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the start of the file as text, or `None` if the file is binary.
    pub fn start(&self) -> Option<String> {
        let start = &self.bytes[..self.bytes.len().min(64 * 1024)];
        block_on(decode::decode(start, &mut Notes::default())).ok()
    }
}

/// The state of a [`LogReader`] after a step.
#[derive(Debug)]
pub enum Progress {
    /// More work remains.
    Pending,
    /// The caller must run this search and pass the result to [`LogReader::answer`].
    Search(Rc<Search>),
    /// The log, or a message for the user. The reader must not be advanced again.
    Done(Result<Log, String>),
}

/// Passes a search to the caller, and its result back.
#[derive(Default)]
struct Mailbox {
    search: Option<Rc<Search>>,
    answer: Option<Result<Found, String>>,
}

/// An incremental reader of log files. Several files are merged into one execution if they fit
/// together.
pub struct LogReader {
    work: Pin<Box<dyn Future<Output = Result<Log, String>>>>,
    mailbox: Rc<RefCell<Mailbox>>,
}

impl LogReader {
    /// Prepares to read `sources`. `typed` holds the regular expressions that the user entered, if
    /// any. If `columns` is `None`, the meanings of the columns are inferred.
    pub fn new(sources: Vec<Source>, typed: Expressions, columns: Option<Columns>) -> LogReader {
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
    pub fn answer(&mut self, found: Result<Found, String>) {
        self.mailbox.borrow_mut().answer = Some(found);
    }

    /// Reads to the end, and runs searches with the `regex` crate.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(mut self) -> Result<Log, String> {
        loop {
            match self.advance(|| true) {
                Progress::Pending => {}
                Progress::Search(search) => self.answer(super::regex::find(&search)),
                Progress::Done(log) => return log,
            }
        }
    }
}

async fn read(
    sources: Vec<Source>,
    typed: Expressions,
    columns: Option<Columns>,
    mailbox: Rc<RefCell<Mailbox>>,
) -> Result<Log, String> {
    let is_single = sources.len() == 1;
    let name = if is_single { sources[0].name() } else { "The selection" };
    if let Some(why) = size_error(name, sources.iter().map(|it| it.bytes.len() as u64).sum()) {
        return Err(why);
    }
    let guess = if is_single { Guess::Columns } else { Guess::ColumnsOrFile };
    let (mut merger, mut files, mut offset) = (Merger::default(), Files::default(), 0);
    let mut refused: Vec<(Vec<&str>, String)> = Vec::new();
    for source in &sources {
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
                merger.notes.append(notes, offset);
                let origin = file.map_or(Origin::OnlyFile(source.name()), Origin::OneOfSeveral);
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
    refusals.into_iter().for_each(|text| merger.notes.add_general(text));
    merger.notes.files = Rc::new(files);
    merger.finish(columns).await
}

async fn request_search(mailbox: &RefCell<Mailbox>, search: Rc<Search>) -> Result<Found, String> {
    mailbox.borrow_mut().search = Some(search);
    loop {
        yield_now().await;
        if let Some(answer) = mailbox.borrow_mut().answer.take() {
            return answer;
        }
    }
}

/// Combines the contents of the files.
#[derive(Default)]
pub(super) struct Merger {
    pub(super) notes: Notes,
    /// The tables, each with the names and meanings of its host, event and time columns. Files that
    /// agree in these columns are appended to the same table.
    tables: Vec<(Vec<(String, Meaning)>, Table)>,
    /// Maps a line to the lane named after its file, for rows that name no host.
    lanes: Files,
    spans: Vec<spans::Span>,
    /// The drafts of files that contain a single execution. They are merged into one if they fit
    /// together.
    parts: Vec<Draft>,
    /// The drafts of files that contain several executions. They stay separate.
    executions: Vec<Draft>,
    documents: Vec<super::Execution>,
}

impl Merger {
    /// Adds a parsed file. `offset` is the number of lines in all earlier files.
    pub(super) async fn add(&mut self, parsed: Parsed, origin: Origin<'_>, offset: u32) {
        match parsed {
            Parsed::Table(mut table) => {
                // Rows without a host go to a lane named after the file. The exception is a single
                // file that is a table with a header. In such a table, a row without a host is
                // usually a total or the continuation of a text, and is left out.
                let has_lane = !table.has_header || matches!(origin, Origin::OneOfSeveral(_));
                let lane = origin.lane().filter(|_| has_lane);
                self.lanes.starts.extend(lane.map(|lane| (offset, lane.to_string())));
                host_column::choose(&mut table, origin, &mut self.notes);
                let named = table.names.iter().cloned().zip(meanings(&table.names));
                let is_key = |it: &Meaning| match it {
                    Meaning::Host => table.host.is_none(),
                    _ => [Meaning::Event, Meaning::Time].contains(it),
                };
                let mut key: Vec<_> = named.filter(|(_, meaning)| is_key(meaning)).collect();
                key.extend(table.host.map(|at| (table.names[at].clone(), Meaning::Host)));
                crate::sim::sorted::sort_by(&mut key, |a, b| a.0.cmp(&b.0));
                table.rows.iter_mut().for_each(|row| row.line += offset);
                match self.tables.iter_mut().find(|(other, _)| *other == key) {
                    Some((_, first)) => first.append(table, &mut self.notes).await,
                    None => self.tables.push((key, table)),
                }
            }
            Parsed::Spans(mut spans) => {
                spans.iter_mut().for_each(|span| span.line += offset);
                self.spans.append(&mut spans);
            }
            Parsed::Drafts(drafts) => {
                let all = if drafts.len() == 1 { &mut self.parts } else { &mut self.executions };
                for mut draft in drafts {
                    let mut notes = Notes::default();
                    notes.append(draft.notes, offset);
                    for entry in &mut draft.entries {
                        entry.line += offset;
                        if let Some(lane) = origin.lane().filter(|_| entry.host.is_empty()) {
                            entry.host = lane.to_string();
                            notes.add_general(HOST_IS_FILE);
                        }
                    }
                    draft.notes = notes;
                    all.push(draft);
                }
            }
            Parsed::Document(execution) => self.documents.push(*execution),
            Parsed::Search(_) => unreachable!("the caller runs searches first"),
        }
    }

    pub(super) async fn finish(mut self, chosen: Option<Columns>) -> Result<Log, String> {
        let (mut log_columns, is_single) = (None, self.tables.len() == 1);
        for (_, table) in self.tables {
            let columns = match &chosen {
                Some(columns) if is_single => columns.clone(),
                _ => Columns::infer(&table, &mut self.notes).await,
            };
            if [Meaning::Host, Meaning::Event].iter().any(|it| columns.index_of(*it).is_none()) {
                return Err(formats::missing_columns_error(table.names.iter().map(String::as_str)));
            }
            self.parts.push(table.into_draft(&columns, &self.lanes).await);
            log_columns = is_single.then_some(columns);
        }
        if !self.spans.is_empty() {
            self.parts.push(spans::draft(self.spans).await);
        }
        let mut drafts = Vec::new();
        if let Some(merged) = self.parts.into_iter().reduce(Draft::merge) {
            yield_now().await;
            drafts = merged.split_conflicting(&mut self.notes);
        }
        drafts.append(&mut self.executions);
        let mut executions = execution::build_all(drafts, self.notes.clone()).await?;
        for mut document in self.documents {
            document.notes = self.notes.clone().finish();
            executions.push(document);
        }
        Ok(Log { executions, columns: log_columns })
    }
}

/// Returns the field that names an event's file.
pub(super) fn file_field(name: &str) -> (String, String) {
    (FILE.to_string(), name.to_string())
}
