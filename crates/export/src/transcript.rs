//! Exports a run as a plain-text transcript: the default output of the command line, and the format
//! of the golden files.

use super::json::{end_word, status_word};
use super::narrator;
use lesson::link::Link;
use lesson::metric::Costs;
use lesson::run::digest::digest;
use lesson::run::trace::{Trace, VerdictStatus};
use std::fmt::Write;

/// Returns a readable transcript of the run. The golden files use this format.
pub fn transcript(link: &Link, trace: &Trace) -> String {
    let mut out = String::new();
    // Writing to a String cannot fail.
    let _ = writeln!(out, "{link}");
    for complaint in &trace.complaints {
        let _ = writeln!(out, "  ! {complaint}");
    }
    let mut story = trace.parts.clone();
    narrator::insert_parts(&mut story, narrator::parts(trace));
    for (index, record) in (0..).zip(&trace.records) {
        for part in story.iter().filter(|part| part.trigger_event == Some(index)) {
            let _ = writeln!(out, "\n## {}\n   {}\n", part.title, part.text);
        }
        let _ =
            writeln!(out, "{index:>4}  {:>9}  {}", record.time.exact().to_string(), record.text);
        for note in &record.notes {
            let _ = writeln!(out, "{:17}{}", "", note.text);
        }
        for number in &record.violated_guarantees {
            let verdict = &trace.verdicts[*number as usize];
            if let VerdictStatus::Broken(_, why) = &verdict.status {
                let _ = writeln!(out, "{:15}✗ {}: {why}", "", verdict.title);
            }
        }
    }
    let _ = writeln!(out, "\nThe run ends: {}.", end_word(trace.end_reason));
    for part in trace.parts.iter().filter(|part| part.trigger_event.is_none()) {
        let _ = writeln!(out, "  – Not in this run: “{}”. {}", part.title, part.text);
    }
    for verdict in &trace.verdicts {
        let (word, event) = status_word(&verdict.status);
        let detail = match (&verdict.status, event) {
            (VerdictStatus::Unjudged(why), _) => format!(" ({why})"),
            (_, Some(event)) => format!(" at event {event}"),
            (_, None) => String::new(),
        };
        let promised = match &verdict.promised {
            Ok(()) => String::new(),
            Err(why) => format!(" (not guaranteed here: {why})"),
        };
        let _ = writeln!(out, "  {}: {word}{detail}{promised}", verdict.title);
    }
    let Costs { messages, lost, bytes, forced_writes, operations, message_delays } = trace.costs;
    let _ = writeln!(
        out,
        "  {messages} messages ({lost} lost), {bytes} bytes, {forced_writes} forced writes; \
         {operations} operations with {message_delays} message delays"
    );
    let _ = writeln!(out, "  digest {}", digest(trace));
    out
}
