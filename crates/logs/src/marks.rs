//! The marks that point to possible bugs in a log: "error" on an event that reports one, and "never
//! received" on a send without a receipt. An error is recognized by its log level, its fields, its
//! HTTP status or its words.

use super::Execution;
use super::columns::leaf;
use super::entry::is_blank;
use super::words::{is_in, words};
use lesson::inspect::Tone;
use lesson::run::trace::{EventNote, Record};

const ERROR_LEVELS: &str =
    "e f err error eror fatal crit critical alert emerg emergency panic dpanic severe";

/// A mark on an event.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum EventMark {
    /// The event reports an error.
    Error,
    /// The event sends a message for which the log has no receipt.
    NeverReceived,
}

impl EventMark {
    /// All marks.
    pub const ALL: [EventMark; 2] = [EventMark::Error, EventMark::NeverReceived];

    /// Returns the text of the flag in the diagram.
    pub fn label(self) -> &'static str {
        match self {
            EventMark::Error => "error",
            EventMark::NeverReceived => "never received",
        }
    }

    /// Returns the sentence that follows the event's text.
    pub(super) fn sentence(self) -> &'static str {
        match self {
            EventMark::Error => "(Marked as an error.)",
            EventMark::NeverReceived => "(This message is never received.)",
        }
    }

    /// Whether `record` has this mark.
    pub fn applies_to(self, record: &Record) -> bool {
        record.notes.iter().any(|note| note.fact_id == self.label())
    }

    /// Returns the events of `execution` that have this mark.
    pub fn marked_events(self, execution: &Execution) -> Vec<u32> {
        let records = (0..).zip(&execution.trace.records);
        records.filter(|(_, record)| self.applies_to(record)).map(|(at, _)| at).collect()
    }

    pub(super) fn add_to(self, record: &mut Record) {
        let Some(node) = record.node else { return };
        record.notes.push(EventNote {
            node,
            fact_id: self.label(),
            caption: None,
            text: self.sentence().to_string(),
            flag_label: Some(self.label().to_string()),
            tone: if self == EventMark::Error { Tone::Bad } else { Tone::Warn },
        });
    }
}

/// Whether an event reports an error, judging by its fields and its text. The text is examined only
/// if no field gives a log level.
pub(super) fn is_error(text: &str, fields: &[(String, String)]) -> bool {
    let mut has_level = false;
    for (name, value) in fields {
        let number = value.parse::<u32>().ok();
        let is_error = match leaf(name).as_str() {
            "level" | "lvl" | "loglevel" | "levelname" | "severity" | "severitytext" => {
                has_level = true;
                // The Node.js loggers Bunyan and pino write 50 for "error" and 60 for "fatal".
                is_in(value, ERROR_LEVELS) || matches!(number, Some(50 | 60))
            }
            // In systemd's journal, priorities 0 to 3 are "emerg", "alert", "crit" and "err".
            "priority" => name == "PRIORITY" && number.is_some_and(|it| it <= 3),
            "error" | "err" | "exception" => !is_blank(value) && !is_in(value, "false no 0 {} []"),
            "status" | "statuscode" | "httpstatus" | "type" | "result" | "outcome" => {
                is_in(value, "error fail failed failure") || matches!(number, Some(500..600))
            }
            _ => name.starts_with("error.") || name.starts_with("err."),
        };
        if is_error {
            return true;
        }
    }
    let mut previous = "";
    for word in words(text).filter(|_| !has_level) {
        if matches!(word, "INFO" | "DEBUG" | "TRACE" | "WARN" | "WARNING") {
            return false;
        }
        let is_error = is_in(word, "error fatal panic panicked exception failed fails");
        if is_error && !is_in(previous, "no not 0 without") {
            return true;
        }
        previous = word;
    }
    false
}
