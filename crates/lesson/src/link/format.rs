//! Formats a `Link` as text, with its parts in a fixed order and special characters
//! percent-encoded.

use super::percent_encoding::{encode, encode_text, encode_value, escape_last};
use super::{Link, pasted, split};
use std::fmt;

impl fmt::Display for Link {
    /// Formats the text after `#`: `/quorum?n=3&do=…`, or `/` for the home page. A link with a
    /// digest (the run's checksum, in `run=`) is meant for sharing, and is formatted like
    /// [`Link::to_url_safe`].
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&if self.run.is_some() { self.to_url_safe() } else { self.format("-_.,:%") })
    }
}

impl Link {
    /// Returns the URL-safe form of the link, which survives mail, chat and Markdown. Every literal
    /// `%` is encoded.
    ///
    /// So is a trailing `_` or `-`, which such software would cut off as punctuation. One shared
    /// link in 32 would otherwise end that way.
    pub fn to_url_safe(&self) -> String {
        let mut text = self.format("-_.,:");
        escape_last(&mut text, &['_', '-']);
        text
    }

    /// Formats the link, and leaves the characters in `unescaped` as they are.
    fn format(&self, unescaped: &str) -> String {
        let mut parts: Vec<String> = Vec::new();
        let encoded = encode(&self.pattern, "-_.");
        // The marker stops the parser from turning an escape in the pattern's name, such as `%3F`,
        // back into a delimiter.
        if encoded.contains('%') {
            parts.push(pasted::VERBATIM_MARKER.to_string());
        }
        // Leave `~` unencoded in values. It separates the options of a multi-valued parameter, just
        // as it separates interventions.
        let unescaped_in_values = format!("{unescaped}~");
        parts.extend(
            self.exercise.iter().map(|name| format!("exercise={}", encode_value(name, unescaped))),
        );
        for (name, value) in &self.params {
            parts.push(format!(
                "{}={}",
                encode(name, "-_."),
                encode_value(value, &unescaped_in_values)
            ));
        }
        for (name, interventions) in
            [("given", &self.given_interventions), ("do", &self.interventions)]
        {
            if interventions.is_empty() {
                continue;
            }
            let all: Vec<String> =
                interventions.iter().map(|intervention| encode(intervention, unescaped)).collect();
            let mut all = all.join("~");
            // Prepend a `~` if the parser would otherwise cut a lone intervention in two. In a list
            // without a literal `~`, the parser takes `%7E` for a separator that other software
            // encoded.
            if all.contains('%')
                && !all.contains('~')
                && split::split_interventions(&all) != *interventions
            {
                all.insert(0, '~');
            }
            parts.push(format!("{name}={all}"));
        }
        if !self.skipped_lines.is_empty() {
            let all: Vec<String> =
                self.skipped_lines.iter().map(|skip| encode(skip, unescaped)).collect();
            parts.push(format!("skip={}", all.join("~")));
        }
        for (name, value) in [("goal", &self.goal), ("may", &self.budget)] {
            parts.extend(
                value.iter().map(|it| format!("{name}={}", encode_value(it, &unescaped_in_values))),
            );
        }
        let texts = self.note_values().map(|note| ("note", note));
        for (name, text) in self.task.iter().map(|task| ("task", task)).chain(texts) {
            parts.push(format!("{name}={}", encode_text(text)));
        }
        for (name, value) in [
            ("at", &self.cursor_event),
            ("select", &self.select),
            ("with", &self.with),
            ("cut", &self.diagram_cut),
            ("clocks", &self.show_clocks),
            ("embed", &self.embed),
            ("run", &self.run),
        ] {
            if let Some(value) = value {
                parts.push(format!("{name}={}", encode_value(value, unescaped)));
            }
        }
        let mut text = format!("/{encoded}");
        if !parts.is_empty() {
            text.push('?');
            text.push_str(&parts.join("&"));
        }
        // Escape trailing punctuation, which the parser would strip as the end of a sentence.
        escape_last(&mut text, &['.', ',', ':']);
        text
    }
}
