//! Reads a log from a single text in one blocking call. To read files, or to read in short steps
//! that keep the page responsive, use [`LogReader`](super::LogReader).

use super::columns::host::Origin;
use super::expression::{LogRegexes, RegexSearchRequest};
use super::formats::{self, Guess, Parsed};
use super::merge_files::Merger;
use super::notes::Notes;
use super::time_slices::block_on;
use super::{Columns, Log, decode};

/// The result of detecting a text's format.
#[derive(Clone, Debug)]
pub enum Input {
    /// The finished log.
    Log(Log),
    /// The log must be parsed with a regular expression. The caller has to run this search to get
    /// the log's events.
    Search(RegexSearchRequest),
}

impl Input {
    /// Detects the format of `text` and reads it. `typed` holds the regular expressions that the
    /// user entered, if any. The error is a message for the user.
    pub fn detect(text: &str, typed: &LogRegexes) -> Result<Input, String> {
        read(text, typed, Guess::Nothing, None)
    }
}

impl Columns {
    /// Reads `text`, using these column meanings instead of inferring them. The error is a message
    /// for the user.
    pub fn read(&self, text: &str) -> Result<Log, String> {
        match read(text, &LogRegexes::default(), Guess::Columns, Some(self.clone()))? {
            Input::Log(log) => Ok(log),
            Input::Search(_) => Err("The text has no columns.".to_string()),
        }
    }
}

/// Reads a table or JSON log that [`Input::detect`] refuses, by guessing the meanings of its
/// columns from their contents. The log's notes state the guesses.
pub fn read_guessing_columns(text: &str) -> Option<Log> {
    match read(text, &LogRegexes::default(), Guess::Columns, None).ok()? {
        Input::Log(log) => log.columns.is_some().then_some(log),
        Input::Search(_) => None,
    }
}

fn read(
    text: &str,
    typed: &LogRegexes,
    guess: Guess,
    columns: Option<Columns>,
) -> Result<Input, String> {
    block_on(async {
        let mut notes = Notes::default();
        let text = decode::decode(text.as_bytes(), &mut notes).await?;
        match formats::parse(&text, typed, guess, &mut notes).await? {
            Parsed::Search(search) => Ok(Input::Search(search)),
            parsed => {
                let mut merger = Merger::default();
                merger.notes = notes;
                merger.add(parsed, Origin::Text, 0).await;
                merger.finish(columns).await.map(Input::Log)
            }
        }
    })
}
