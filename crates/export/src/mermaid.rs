//! Exports a run as a Mermaid sequence diagram, for wikis and pull requests. It chooses the arrows
//! and notes, escapes text, and warns if the result exceeds Mermaid's size limit.
//!
//! Each message becomes an arrow, which is drawn when the message arrives. Other events become
//! notes. Anything that a node announces during an event also becomes a note. This sample shows a
//! delivered message, a lost message and a crash:
//!
//! ```text
//! A->>B: WRITE v2A (6ms to 12.636ms)
//! A-xE: WRITE v2A (sent at …, gone at …)
//! Note over B: 40ms: Clinic B crashes.
//! ```
//!
//! The arrow depends on the message's role: `->>` for `Request`, `-->>` for `Answer`, and `-)` for
//! `Question`, such as a read. The arrow of a lost message ends in `x` instead.
//!
//! The diagram shows every event in order. It omits messages that are still in flight when the run
//! ends. By default, Mermaid rejects a source of more than 50,000 characters: see [`size_warning`].

use super::json::{end_word, loss_word};
use lesson::link::Link;
use lesson::run::trace::{Message, MessageOutcome, MessageRole, RecordKind, Trace, VerdictStatus};
use lesson::with_thousands_separators;
use sim::time::NodeId;
use std::fmt::Write;

/// Keywords of Mermaid's sequence diagrams, which are case-insensitive.
const RESERVED: &[&str] = &[
    "acctitle",
    "accdescr",
    "activate",
    "actor",
    "alt",
    "and",
    "as",
    "autonumber",
    "box",
    "break",
    "create",
    "critical",
    "deactivate",
    "destroy",
    "details",
    "else",
    "end",
    "left",
    "link",
    "links",
    "loop",
    "note",
    "off",
    "opt",
    "option",
    "over",
    "par",
    "par_over",
    "participant",
    "properties",
    "rect",
    "right",
    "sequencediagram",
    "title",
];

/// Mermaid's default `maxTextSize`, in characters.
const TEXT_MAX: usize = 50_000;

/// Returns a warning, with remedies, if `text` exceeds Mermaid's default size limit.
pub fn size_warning(text: &str) -> Option<String> {
    // Mermaid counts UTF-16 code units.
    let length = text.encode_utf16().count();
    (length > TEXT_MAX).then(|| {
        format!(
            "This run makes a Mermaid text of {} characters, but Mermaid refuses more than 50,000. \
             Make the run shorter, use fewer nodes, or raise maxTextSize where the diagram is \
             shown.",
            with_thousands_separators(length),
        )
    })
}

/// Returns the Mermaid source for `trace`, which is the run of `link`.
pub fn mermaid(link: &Link, trace: &Trace) -> String {
    let mut writer = Writer { trace, ids: ids(trace), out: String::new() };
    writer.push_line("sequenceDiagram");
    writer.push_line(&format!("    %% {link}"));
    for (id, info) in writer.ids.clone().iter().zip(&trace.cast) {
        writer.push_line(&format!("    participant {id} as {}", escaped(&info.name)));
    }
    if trace.is_imported() {
        writer.imported_events();
        return writer.out;
    }
    // `Writer::event` draws a lost message only if the loss is an event of its own. Collect the
    // messages that were lost during some other event.
    let mut dropped_at = vec![Vec::new(); trace.records.len()];
    for message in &trace.messages {
        if let MessageOutcome::Lost(event, _) = message.outcome
            && trace.record(event).kind != RecordKind::Lost
        {
            dropped_at[event as usize].push(message);
        }
    }
    for (index, dropped) in (0..).zip(&dropped_at) {
        writer.event(index);
        dropped.iter().for_each(|message| writer.arrow(message));
    }
    writer.note(None, &format!("The run ends: {}.", end_word(trace.end_reason)));
    writer.out
}

struct Writer<'t> {
    trace: &'t Trace,
    ids: Vec<String>,
    out: String,
}

impl Writer<'_> {
    fn push_line(&mut self, line: &str) {
        self.out.push_str(line);
        self.out.push('\n');
    }

    /// Writes an event: an arrow for a delivered or lost message, and a Mermaid note otherwise.
    /// Adds a Mermaid note for each note of a node and for each guarantee that the event
    /// breaks.
    fn event(&mut self, index: u32) {
        let trace = self.trace;
        let record = trace.record(index);
        let ends_message = matches!(record.kind, RecordKind::Deliver | RecordKind::Lost);
        match record.message.filter(|_| ends_message) {
            Some(id) => self.arrow(&trace.messages[id as usize]),
            None => self.note(record.node, &format!("{}: {}", record.time.exact(), record.text)),
        }
        for note in &record.notes {
            self.note(Some(note.node), &note.text);
        }
        for number in &record.violated_guarantees {
            let verdict = &trace.verdicts[*number as usize];
            if let VerdictStatus::Broken(_, why) = &verdict.status {
                self.note(record.node, &format!("Broken: {}: {why}", verdict.title));
            }
        }
    }

    /// Writes the events of an imported log. Each has its own text, and may receive several
    /// messages.
    fn imported_events(&mut self) {
        let trace = self.trace;
        let mut arrivals = vec![Vec::new(); trace.records.len()];
        for message in &trace.messages {
            if let MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) = message.outcome
            {
                arrivals[event as usize].push(message);
            }
        }
        for (record, arrivals) in trace.records.iter().zip(arrivals).skip(1) {
            arrivals.into_iter().for_each(|message| self.arrow(message));
            let time =
                if trace.is_timed() { format!("{}: ", record.time.exact()) } else { String::new() };
            self.note(record.node, &(time + &record.text));
            record.notes.iter().for_each(|note| self.note(Some(note.node), &note.text));
        }
    }

    fn arrow(&mut self, message: &Message) {
        let (line, head) = match message.role {
            MessageRole::Request => ("-", ">>"),
            MessageRole::Answer => ("--", ">>"),
            MessageRole::Question => ("-", ")"),
        };
        // Print the send and arrival times to the microsecond, because a message may be in flight
        // only briefly.
        let sent = message.sent_at.exact();
        let (head, when) = match message.outcome {
            MessageOutcome::Arrived(event) => {
                (head, format!("{sent} to {}", self.trace.record(event).time.exact()))
            }
            MessageOutcome::Lost(event, loss) => {
                let time = self.trace.record(event).time.exact();
                ("x", format!("sent at {sent}, gone at {time}: {}", loss_word(loss)))
            }
            MessageOutcome::InFlight(_) => return,
        };
        let copy = if message.copy_of.is_some() { ", a copy" } else { "" };
        let (from, to) = (message.name.from.index(), message.name.to.index());
        let (from, to) = (&self.ids[from], &self.ids[to]);
        let label = escaped(&message.label);
        let when = if self.trace.is_timed() { format!(" ({when}{copy})") } else { String::new() };
        let line = format!("    {from}{line}{head}{to}: {label}{when}");
        self.push_line(&line);
    }

    /// Writes a note over `node`, or over all nodes for `None`.
    fn note(&mut self, node: Option<NodeId>, text: &str) {
        let participants = match (node, self.ids.as_slice()) {
            (Some(node), ids) => ids[node.index()].clone(),
            (None, [first, .., last]) => format!("{first},{last}"),
            (None, ids) => ids.concat(),
        };
        // A diagram without participants has no place for a note.
        if !participants.is_empty() {
            self.push_line(&format!("    Note over {participants}: {}", escaped(text)));
        }
    }
}

/// Returns a unique Mermaid id for each node: letters, digits and `_`, and never a keyword.
fn ids(trace: &Trace) -> Vec<String> {
    let mut ids: Vec<String> = Vec::with_capacity(trace.cast.len());
    for info in &trace.cast {
        let safe = |c: char| if c.is_ascii_alphanumeric() { c } else { '_' };
        let mut id: String = info.code.chars().map(safe).collect();
        while id.is_empty() || ids.contains(&id) || is_reserved(&id) {
            id.push('_');
        }
        ids.push(id);
    }
    ids
}

fn is_reserved(id: &str) -> bool {
    RESERVED.iter().any(|word| word.eq_ignore_ascii_case(id))
}

/// Escapes `text` so that Mermaid shows it verbatim, on one line.
///
/// `#` and `;` end a text or begin an entity. `<`, `>` and `&` are HTML, `$$` starts math, and `\`
/// may break a line. `%%` begins a comment or a directive, and "wrap:" turns on wrapping.
fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '#' | ';' | '<' | '>' | '&' | '$' | '\\' => {
                // Writing to a String cannot fail.
                let _ = write!(out, "#{};", u32::from(c));
            }
            ':' if out.ends_with("wrap") => out.push_str("#58;"),
            '%' if out.ends_with('%') => out.push_str("#37;"),
            c if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') => out.push(' '),
            c => out.push(c),
        }
    }
    out
}
