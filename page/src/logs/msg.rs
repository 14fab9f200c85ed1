//! The messages that the log viewer's controls and its parser send to the viewer. `mod.rs` handles
//! them.

use logs::{LogFile, Meaning, SearchMatches};
use session::Action;
use sim::NodeId;
use web_sys::File;

/// Messages of the log viewer. If a variant's first field is a `usize`, it is the index of the pane
/// that the message concerns.
pub enum Msg {
    /// Files were chosen or dropped.
    Files(Vec<File>),
    /// The browser has loaded one of the chosen files. Holds the id of the batch of files, the
    /// file's index in that batch, and its contents or an error.
    Read(u32, usize, Result<LogFile, String>),
    /// Parse the log for one more time slice.
    Slice,
    /// The text in the paste field has changed. Holds that text.
    Typed(String),
    /// Fill the event expression field with a regular expression that fits the log's first lines.
    Suggest,
    /// Open this pasted text as a log.
    Pasted(String),
    /// Read the log that was refused with this expression for an event.
    ReadWith(String),
    /// Close the log in the first pane, and delete its saved copy.
    Remove,
    /// The answer about the computer has changed.
    Answered,
    /// The user edited one of the two regular expression fields. Holds the field and its new text.
    Edit(RegexField, String),
    /// Parse the most recently opened files or pasted text again, with the current expressions.
    Reparse,
    /// The user chose which column has a given meaning, such as the host. Holds the column's index,
    /// or `None` if no column has that meaning.
    Column(Meaning, Option<usize>),
    /// The result of the regular expression search.
    Found(Result<SearchMatches, String>),
    /// Show the execution at (log index, execution index) in this pane. `None` closes the pane.
    Show(usize, Option<(usize, usize)>),
    /// The user performed an action in this pane's diagram or event list.
    Do(usize, Action),
    /// Go to this event, select it, and scroll the pane's diagram into view.
    Reveal(usize, u32),
    Search(usize, String),
    Next(usize, Direction),
    ToggleHost(usize, NodeId),
    FilterHosts(usize, String),
    /// A keyboard action for the pane that was used last.
    Key(Action),
}

/// One of the two regular expression fields: the one that matches an event, or the one that matches
/// the separator between executions.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum RegexField {
    Event,
    Separator,
}

/// The direction in which to look for the next search match.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Direction {
    Backward,
    Forward,
}
