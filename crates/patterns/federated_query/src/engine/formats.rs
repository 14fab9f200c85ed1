//! The setting `formats`, which makes the sources differ. The portfolio databases become CSV files,
//! which can only be read whole. The last feed becomes a JSON API that quotes cents, and the engine
//! reads its replies through an adapter (a *wrapper* in Haas et al. 1997).

use super::answer::Answer;
use super::data::Data;
use super::evaluation_cache::{Scale, evaluate, scaled};
use super::plan::{Abilities, Plan};
use super::prices::cents;
use super::query_engine::SubQueryRun;
use super::relation::{Name, Relation, Tables, Value};
use crate::Federation;
use crate::text::FORMATS;
use lesson::{Switch, choice};

choice! {
    /// How the sources differ.
    pub(crate) enum Formats with FORMATS {
        Same = "same";
        Mixed = "mixed";
        Changed = "changed";
    }
}

/// The format of one source.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    Sql,
    Csv,
    Json,
}

/// One price on its way through the adapter.
pub(crate) struct Conversion {
    pub(crate) symbol: Name,
    /// The number in the feed's reply, which is the true price in cents.
    pub(crate) sent: i64,
    /// The price that the engine computes with, in cents.
    pub(crate) used: i64,
}

/// The positions that CSV files have sent for one query.
#[derive(Copy, Clone)]
pub(crate) struct FileRows {
    pub(crate) sent: u64,
    /// Number of rows that the engine's own filters, groups and limits leave of them.
    pub(crate) kept: u64,
}

/// Enters in the catalog that the portfolio databases support only full scans.
pub(crate) fn turn_into_files(data: &mut Data) {
    for fragment in data.catalog.tables.iter_mut().flat_map(|table| &mut table.fragments) {
        if data.sources[fragment.source.0 as usize].table("positions").is_some() {
            fragment.abilities = Abilities::scan_only();
        }
    }
}

impl Federation {
    pub(crate) fn format(&self, source: u8) -> Format {
        match self.formats {
            Formats::Same => Format::Sql,
            _ if self.has_table(source, "positions") => Format::Csv,
            _ if self.is_feed(source) && !self.is_feed(source + 1) => Format::Json,
            _ => Format::Sql,
        }
    }

    /// Returns the feed that quotes cents, if there is one.
    pub(crate) fn json_feed(&self) -> Option<u8> {
        self.all_sources().find(|source| self.format(*source) == Format::Json)
    }

    /// Returns the feed that quotes cents, if the query reads it.
    pub(crate) fn queried_json_feed(&self) -> Option<u8> {
        self.json_feed().filter(|feed| self.split.queried.contains(feed))
    }

    /// Returns the feed whose cents the query takes for dollars, if there is one.
    pub(crate) fn misread_feed(&self) -> Option<u8> {
        self.queried_json_feed().filter(|_| self.formats == Formats::Changed)
    }

    /// Returns `rows` in the unit in which `source` replies. A feed's decimals are all prices.
    pub(crate) fn in_unit_of(&self, source: u8, rows: Relation) -> Relation {
        if self.format(source) == Format::Json { scaled(&rows, Scale::ToCents) } else { rows }
    }

    /// Runs the engine's adapter on a reply of `source`.
    pub(crate) fn adapt(&self, source: u8, rows: Relation) -> Relation {
        let expects_cents = self.formats == Formats::Mixed && self.format(source) == Format::Json;
        if expects_cents { scaled(&rows, Scale::ToDollars) } else { rows }
    }

    /// Picks a price from rows that the adapter of `feed` has produced: that of the feed's
    /// displayed symbol, or else the first.
    pub(crate) fn conversion(&self, feed: u8, adapted: &Relation) -> Option<Conversion> {
        let shown = self.shown.get(usize::from(feed))?.clone().map(Value::Text);
        let own = adapted.rows().iter().find(|row| row.iter().any(|it| Some(it) == shown.as_ref()));
        let row = own.or(adapted.rows().first())?;
        let symbol = row.iter().find_map(|value| match value {
            Value::Text(symbol) => Some(symbol.clone()),
            _ => None,
        })?;
        let used = cents(row.iter().find(|value| matches!(value, Value::Decimal(_)))?)?;
        let sent = if self.formats == Formats::Changed { used / 100 } else { used };
        Some(Conversion { symbol, sent, used })
    }

    /// Returns whether the sub-query with this index fetches positions from a CSV file.
    pub(crate) fn reads_file(&self, sub_query: usize) -> bool {
        let query = self.split.parts.get(sub_query).map(|part| &part.query);
        query.is_some_and(|it| {
            self.centralised == Switch::Off
                && self.format(it.source) == Format::Csv
                && it.tables.iter().any(|table| &**table == "positions")
        })
    }

    /// Returns the positions that a query has from CSV files, once all files have replied.
    pub(crate) fn file_rows(&self, sub_queries: &[SubQueryRun]) -> Option<FileRows> {
        let (mut tables, mut sent, mut inputs) = (Vec::new(), 0, Vec::new());
        for (at, sub) in sub_queries.iter().enumerate() {
            inputs.push(Vec::new());
            if self.reads_file(at) {
                let rows = &sub.reply()?.rows;
                sent += rows.rows().len() as u64;
                tables.push(self.split.plan.parts[at].table());
                inputs[at].push(rows.clone());
            }
        }
        // The first such operator in preorder is the last one before a join with other rows.
        let needs_only_files = |plan: &&Plan| {
            let needed = plan.tables();
            !needed.is_empty() && needed.iter().all(|name| tables.iter().any(|it| **it == **name))
        };
        let plan = self.split.plan.finish.operators().into_iter().find(needs_only_files)?;
        let kept = evaluate(plan, &self.split.input_tables(&inputs)).ok()?.rows().len() as u64;
        Some(FileRows { sent, kept })
    }

    /// Returns the number of positions that `answer` has from CSV files.
    pub(crate) fn rows_from_files(&self, answer: &Answer) -> u64 {
        let reads = answer.reads.iter().filter(|read| self.reads_file(read.sub_query.into()));
        reads.map(|read| read.rows).sum()
    }
}
