//! Checks that a column of a log really holds vector clocks or message IDs, before arrows are
//! derived from that column. Rejects Lamport clocks, free text in a `message` column, and the
//! `MESSAGE_ID` field of systemd's journal.

use super::infer::Sample;
use super::names::AMBIGUOUS_NAMES;
use super::{Columns, Meaning};
use crate::clocks::parse_clock;
use crate::direction::{Role, role_of_field, role_of_text};
use crate::entry::{excerpt, is_blank};
use crate::message_names::is_label;
use crate::notes::Notes;
use crate::rows::Row;

impl Columns {
    /// Ignores the clock column if it holds something other than vector clocks, such as Lamport
    /// clocks or timestamps.
    pub(super) fn check_clock(&mut self, sample: &Sample<'_>, notes: &mut Notes) {
        let Some(at) = self.index_of(Meaning::Clock) else { return };
        if sample.values(at).next().is_some()
            && !sample.values(at).any(|it| parse_clock(it).is_some())
        {
            self.assign_meaning(Meaning::Clock, None);
            notes.add_general(format!(
                "The column “{}” does not hold vector clocks such as {{\"a\":1}}, so it gives no \
                 arrows.",
                excerpt(&self.names[at])
            ));
        }
    }

    /// Reads columns such as `type` and `message`, with `send` and `m1`, as the event and its
    /// message ID.
    pub(super) fn find_labels(&mut self, sample: &Sample<'_>) {
        let event = self
            .index_of(Meaning::Event)
            .filter(|_| self.is_named(Meaning::Event, &AMBIGUOUS_NAMES));
        let Some(event) = event.filter(|_| !self.has_any(&[Meaning::Message, Meaning::Receiver]))
        else {
            return;
        };
        let has = |at: usize, role| {
            sample.values(at).any(|it| role_of_field(&self.names[at], it) == role)
        };
        let is_direction = |at: &usize| has(*at, Role::Send) && has(*at, Role::Receive);
        if let Some(direction) = self.indexes_of(Meaning::Other).into_iter().find(is_direction)
            && sample.values(event).next().is_some()
            && sample.values(event).all(is_label)
        {
            self.assign_meaning(Meaning::Event, Some(direction));
            self.assign_meaning(Meaning::Message, Some(event));
        }
    }

    /// Ignores the `MESSAGE_ID` of systemd's journal, which identifies a type of event and not a
    /// message between hosts.
    pub(super) fn check_journal(&mut self, notes: &mut Notes) {
        let has = |name: &str| self.names.iter().any(|it| it == name);
        if self.index_of(Meaning::Message).is_some_and(|at| self.names[at] == "MESSAGE_ID")
            && ["__REALTIME_TIMESTAMP", "__CURSOR", "_HOSTNAME"].into_iter().any(has)
        {
            self.assign_meaning(Meaning::Message, None);
            notes.add_general(
                "In a journal, “MESSAGE_ID” is a type of event, so it gives no arrows.",
            );
        }
    }

    /// Whether the column called "message" or "msg" holds message IDs instead of free text. Free
    /// text must not produce arrows: two hosts that both log "connection refused" have not
    /// exchanged a message.
    pub(super) fn has_ids(&self, sample: &Sample<'_>) -> bool {
        let (Some(at), Some(event)) =
            (self.index_of(Meaning::Message), self.index_of(Meaning::Event))
        else {
            return false;
        };
        let filled = sample.values(at).count();
        let hosts = self.index_of(Meaning::Host).map_or(1, |host| sample.distinct(host));
        // One value in every row is not an ID, unless the rows are few enough to be one broadcast.
        if filled == sample.0.len() && filled > hosts.max(2) && sample.distinct(at) == 1 {
            return false;
        }
        let has_direction = |row: &&Row<'_>| {
            let mut fields = row.cells().map(|(at, it)| role_of_field(&self.names[at], it));
            role_of_text(row.cell(event)) != Role::Unknown || fields.any(|it| it != Role::Unknown)
        };
        let rows = sample.0.iter().filter(|row| !is_blank(row.cell(at)));
        let is_id = |it: &str| !it.contains(' ') && it.contains(|c: char| c.is_ascii_digit());
        2 * rows.filter(has_direction).count() >= filled || sample.values(at).all(is_id)
    }
}
