//! The steps from choosing files to seeing the log, or an error, in the log viewer. Each log gets a
//! unique name, and only the most recent logs stay open. The limit on file size is in
//! `crates/logs/src/limits.rs`.

use super::msg::Msg;
use super::pasted::Pasted;
use super::sliced_parsing::Loader;
use super::{LogViewer, OpenLog};
use crate::browser::read_file;
use logs::{
    Log, LogFile, LogReader, LogRegexes, Meaning, is_unknown_format, size_error, suggest_expression,
};
use std::rc::Rc;
use web_sys::File;
use yew::Context;

/// Maximum number of opened logs that are kept. Opening one more discards the oldest.
pub const LOGS_MAX: usize = 8;

/// The files that were chosen together, while the browser loads them.
#[derive(Default)]
pub struct Selection {
    /// Increases each time the user chooses files, so that a file from an earlier selection is
    /// ignored if it finishes loading late.
    number: u32,
    sources: Vec<Option<LogFile>>,
}

/// A log that is being parsed.
pub struct Job {
    pub loader: Loader,
    name: String,
    /// Set when an open log is parsed again with a different column mapping. Holds the index of the
    /// log to replace, and the index of the execution that was shown.
    replaces: Option<(usize, usize)>,
}

fn name_of<'n>(mut names: impl ExactSizeIterator<Item = &'n str>) -> String {
    let (count, first) = (names.len(), names.next().unwrap_or_default());
    if count > 1 { format!("{first} and {} more", count - 1) } else { first.to_string() }
}

impl LogViewer {
    /// Starts loading the files, unless their total size is over the limit.
    pub(super) fn load_files(&mut self, ctx: &Context<Self>, files: Vec<File>) {
        let names: Vec<String> = files.iter().map(File::name).collect();
        let name = if names.len() == 1 { &names[0] } else { "The selection" };
        if let Some(why) = size_error(name, files.iter().map(|file| file.size() as u64).sum()) {
            self.status = why;
            return;
        }
        let number = self.selection.number + 1;
        self.selection = Selection { number, sources: vec![None; files.len()] };
        for (index, (file, name)) in files.iter().zip(names).enumerate() {
            let link = ctx.link().clone();
            read_file(file, move |bytes| {
                let source = bytes.map(|bytes| LogFile::new(name, bytes));
                link.send_message(Msg::Read(number, index, source));
            });
        }
    }

    /// Stores a loaded file. Once all files of the selection have loaded, opens them as one log.
    /// If one file cannot be read, none is opened, because the log would be incomplete.
    pub(super) fn on_file_loaded(
        &mut self,
        ctx: &Context<Self>,
        number: u32,
        index: usize,
        file: Result<LogFile, String>,
    ) {
        if number != self.selection.number {
            return;
        }
        match file {
            Ok(source) => self.selection.sources[index] = Some(source),
            Err(why) => {
                self.selection = Selection { number: number + 1, sources: Vec::new() };
                self.status = why;
                return;
            }
        }
        let missing = self.selection.sources.iter().filter(|it| it.is_none()).count();
        if missing > 0 {
            self.status = format!("Waiting for {missing} of the files.");
            return;
        }
        let sources = self.selection.sources.drain(..).flatten().collect();
        self.open(ctx, sources, self.expressions.clone());
    }

    pub(super) fn open(
        &mut self,
        ctx: &Context<Self>,
        sources: Vec<LogFile>,
        expressions: LogRegexes,
    ) {
        self.last_pasted = None;
        let name = name_of(sources.iter().map(LogFile::name));
        self.sample = sources.first().and_then(LogFile::leading_text).unwrap_or_default().into();
        self.last_sources.clone_from(&sources);
        self.start(ctx, name, LogReader::new(sources, expressions, None), None);
    }

    /// Opens the latest files or text again, with `expressions`.
    pub(super) fn open_again(&mut self, ctx: &Context<Self>, expressions: LogRegexes) {
        match self.last_pasted.take() {
            Some(Pasted { text, .. }) => {
                self.open_pasted(ctx, Pasted { text, expressions, work: None });
            }
            None => self.open(ctx, self.last_sources.clone(), expressions),
        }
    }

    /// Parses the current log again, with `meaning` assigned to the column at index `column`, or to
    /// no column.
    pub(super) fn remap_column(
        &mut self,
        ctx: &Context<Self>,
        meaning: Meaning,
        column: Option<usize>,
    ) {
        let Some(place) = self.panes.first().map(|pane| pane.place) else { return };
        let OpenLog { name, sources, columns: Some(columns), .. } = &mut self.logs[place.0] else {
            return;
        };
        columns.assign_meaning(meaning, column);
        let columns = Some(columns.clone());
        let reader = LogReader::new(sources.clone(), LogRegexes::default(), columns);
        let name = name.clone();
        self.start(ctx, name, reader, Some(place));
    }

    fn start(
        &mut self,
        ctx: &Context<Self>,
        name: String,
        reader: LogReader,
        replaces: Option<(usize, usize)>,
    ) {
        (self.status, self.suggestion) = (format!("Reading {name}…"), None);
        self.job = Some(Job {
            loader: Loader::start(reader, ctx.link().callback(|msg: Msg| msg)),
            name,
            replaces,
        });
    }

    /// Parses for one time slice, and returns whether the view needs to be rendered again.
    pub(super) fn slice(&mut self, ctx: &Context<Self>) -> bool {
        let result = self.job.as_mut().and_then(|job| job.loader.slice());
        let Some(result) = result else { return false };
        let Some(Job { name, replaces, .. }) = self.job.take() else { return false };
        self.has_parse_failed =
            result.is_err() && replaces.is_none() && !self.sample.trim().is_empty();
        self.status = match (result, replaces) {
            (Ok(log), _) => {
                self.show(ctx, name, log, replaces);
                if ctx.props().is_about_clocks {
                    self.show_clocks();
                }
                String::new()
            }
            (Err(why), None) if self.has_parse_failed && is_unknown_format(&why) => {
                self.suggestion = Some(suggest_expression(&self.sample));
                format!(
                    "“{name}” is not shown, because its format is not recognized. If each line has \
                     a host and then an event, this expression reads it:"
                )
            }
            (Err(why), None) => format!("“{name}” is not shown. {why}"),
            (Err(why), Some(_)) => format!("“{name}” cannot be read with these columns. {why}"),
        };
        if let Some(next) = self.waiting.pop_front() {
            self.open_pasted(ctx, next);
        }
        true
    }

    /// Stores a parsed log and shows it in a single pane, which ends any comparison. Other opened
    /// logs remain available in the selectors.
    fn show(
        &mut self,
        ctx: &Context<Self>,
        name: String,
        log: Log,
        replaces: Option<(usize, usize)>,
    ) {
        let executions: Vec<_> = log.executions.into_iter().map(Rc::new).collect();
        self.panes.clear();
        if let Some((index, execution)) = replaces {
            let execution = execution.min(executions.len() - 1);
            self.logs[index].executions = executions;
            return self.set_pane(0, Some((index, execution)));
        }
        if self.logs.len() == LOGS_MAX {
            self.logs.remove(0);
        }
        let (name, sources) = (self.unique_name(name), self.last_sources.clone());
        let saved = self.last_pasted.clone().map(|pasted| self.save_log(ctx.props(), pasted));
        self.logs.push(OpenLog { name, executions, columns: log.columns, sources, saved });
        self.set_pane(0, Some((self.logs.len() - 1, 0)));
    }

    /// Returns `name`, with a number appended if an opened log already has that name. Both logs are
    /// kept, because a file that is opened twice has probably changed in between.
    fn unique_name(&self, name: String) -> String {
        let is_free = |name: &String| self.logs.iter().all(|log| log.name != *name);
        let numbered = (2..).map(|number| format!("{name} ({number})"));
        std::iter::once(name.clone()).chain(numbered).find(is_free).unwrap_or(name)
    }
}
