//! Replaces a column of a log that has a fitting name but holds only a label, such as `msg=record`
//! or `logger=postgres`, if another column says more. Each replacement is reported as a guess.

use super::infer::{Sample, is_constant};
use super::names::{
    AMBIGUOUS_NAMES, SENDERS, TextHint, is_envelope, is_inside, leaf, names_peer, text_hint,
};
use super::unnamed::{describes_session, is_text};
use super::{Columns, Meaning};
use crate::direction::{Role, role_of_text};
use crate::entry::{excerpt, is_blank};
use crate::instances::RESOURCE;
use crate::notes::Notes;
use crate::rows::Rows;
use crate::times::TimeFormat;
use crate::words::{is_in, words};
use sim::sorted::sort_by_key;
use std::cmp::Reverse;

/// Names of host columns that say which part of a program wrote a record.
const PARTS: &str = "logger component thread processid";
/// Names of host columns that say which program wrote a record. All its replicas share the value.
const PROGRAMS: &str =
    "service servicename app appname application container containername process source name";
/// Words that tie a host to the writer of a record, as in `logging_pod`.
const OWN_WORDS: &str = "logging reporting local self own my this k8s kube kubernetes";
/// Words in the name of a text that does not describe the event.
const ASIDES: &str = "error err exception stack stacktrace agent useragent ua headers user";
/// Maximum number of rows that may have the same text by chance.
const COINCIDENCE_MAX: usize = 2;
/// Maximum number of columns that are compared with the event column in all rows.
const RIVALS_MAX: usize = 4;

impl Columns {
    /// Returns a column such as `logging_pod`, if it tells the writers apart better than the host.
    pub(super) fn better_host(&self, rows: &Rows, sample: &Sample<'_>) -> Option<usize> {
        let host = self.index_of(Meaning::Host)?;
        if self.is_named(Meaning::Host, &SENDERS) && self.has_any(&[Meaning::Receiver]) {
            return None;
        }
        let name = leaf(self.names[host].trim_end_matches(".name"));
        let is_part = is_in(&name, PARTS);
        let is_weak = name == "logger" || is_part && self.names[host].contains('.');
        let is_label = is_constant(rows, host);
        let is_better = |at: &usize| {
            let is_own = words(&self.names[*at]).any(|word| is_in(word, OWN_WORDS));
            if is_constant(rows, *at) {
                is_own && is_weak
            } else if is_own {
                is_label || is_part
            } else {
                is_weak || is_label && (is_part || is_in(&name, PROGRAMS))
            }
        };
        let mut others = self.indexes_of(Meaning::Other);
        // These split a service's lane later, which keeps the service's name.
        others.retain(|at| !self.names[*at].starts_with(RESOURCE));
        let hinted = others.iter().find(|at| self.is_hinted_host(**at, sample) && is_better(at));
        if hinted.is_some() || !(is_label && is_weak && self.has_any(&[Meaning::Event])) {
            return hinted.copied();
        }
        others.into_iter().find(|at| {
            !names_peer(&self.names[*at])
                && !describes_session(&self.names[*at])
                && text_hint(&self.names[*at]) == TextHint::None
                && !sample.has_only_numbers(*at)
                && self.is_host_like(*at, sample)
        })
    }

    /// Replaces the event column if it holds numbers or a label, and another one has the text.
    pub(super) fn improve_event(&mut self, rows: &Rows, sample: &Sample<'_>, notes: &mut Notes) {
        let Some(event) = self.index_of(Meaning::Event) else { return };
        let has_numbers = sample.has_only_numbers(event);
        let is_better = |(hint, at): &(TextHint, usize)| {
            has_numbers || self.labels_text(event, *at, *hint, rows)
        };
        let rivals = self.text_columns(sample);
        if let Some((_, at)) = rivals.into_iter().take(RIVALS_MAX).find(is_better) {
            self.replace(Meaning::Event, at, notes);
            self.label = Some(event);
        }
    }

    /// Moves `meaning` to column `at`, and tells the user.
    pub(super) fn replace(&mut self, meaning: Meaning, at: usize, notes: &mut Notes) {
        let Some(old) = self.index_of(meaning) else { return };
        notes.add_general(format!(
            "“{}” says little about the events, so “{}” is used. That is a guess.",
            excerpt(&self.names[old]),
            excerpt(&self.names[at])
        ));
        self.assign_meaning(meaning, Some(at));
    }

    /// Returns the unused columns that may hold the events' text, the most likely first.
    fn text_columns(&self, sample: &Sample<'_>) -> Vec<(TextHint, usize)> {
        let mut unused = self.indexes_of(Meaning::Other);
        if self.is_named(Meaning::Message, &AMBIGUOUS_NAMES) && !self.has_ids(sample) {
            unused.extend(self.index_of(Meaning::Message));
        }
        let mut found = Vec::new();
        for at in unused {
            let hint = text_hint(&self.names[at]);
            let fits = |value: &&str| {
                (hint != TextHint::None || value.split(' ').nth(2).is_some()) && is_text(value)
            };
            let is_aside = words(&self.names[at]).any(|word| is_in(word, ASIDES));
            let count = sample.values(at).count();
            if 2 * sample.values(at).filter(fits).count() > count
                && !is_aside
                && !is_envelope(&self.names, at)
                && sample.time_format(at) == TimeFormat::Other
            {
                found.push((hint, count, at));
            }
        }
        sort_by_key(&mut found, |(hint, count, _)| Reverse((*hint, *count)));
        found.into_iter().map(|(hint, _, at)| (hint, at)).collect()
    }

    /// Whether column `event` only labels the rows that have a text in column `text`.
    fn labels_text(&self, event: usize, text: usize, hint: TextHint, rows: &Rows) -> bool {
        let with_text = rows.iter().filter(|row| !is_blank(row.cell(text)));
        let labels = with_text.map(|row| row.cell(event));
        let label = majority(labels.clone());
        let total = labels.clone().count();
        let count = labels.filter(|it| *it == label).count();
        // A few other records do not make a label meaningful, but only a clear name hides them.
        let exceptions_max = if hint == TextHint::Clear { total / 10 } else { 0 };
        if is_blank(label) || total - count > exceptions_max {
            return false;
        }
        // The arrows may depend on a word such as “sends”.
        if role_of_text(label) != Role::Unknown {
            return false;
        }
        if is_inside(&self.names[text], label) {
            return true;
        }
        let is_bare_word = !label.contains(' ') && count > COINCIDENCE_MAX;
        (hint == TextHint::Clear || is_bare_word)
            && 2 * count > rows.len()
            && !is_constant(rows, text)
    }

    /// Returns the text of a row that lacks the event column, but has the label that it replaced.
    pub(crate) fn labeled_text<'f>(&self, fields: &'f [(String, String)]) -> Option<&'f String> {
        let name = &self.names[self.label?];
        let (_, label) = fields.iter().find(|field| field.0 == *name)?;
        let inner = fields.iter().filter(|(name, text)| is_inside(name, label) && is_text(text));
        let hinted = inner.map(|(name, text)| (text_hint(name), text));
        let best = hinted.filter(|it| it.0 != TextHint::None).max_by_key(|it| it.0);
        Some(best.map_or(label, |(_, text)| text))
    }
}

/// Returns the value that most of `values` have, or else any (Boyer–Moore majority vote).
fn majority<'v>(values: impl Iterator<Item = &'v str>) -> &'v str {
    let mut leader = "";
    let mut lead = 0;
    for value in values {
        if lead == 0 {
            leader = value;
        }
        lead += if value == leader { 1 } else { -1 };
    }
    leader
}
