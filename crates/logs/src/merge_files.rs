//! Combines several parsed files into one log. Tables with the same host, event and time columns
//! are concatenated, and a row without a host usually goes to a lane named after its file.
//! `draft.rs` decides whether the files are one execution or separate runs.

use super::columns::host::{self, HOST_IS_FILE, Origin};
use super::columns::{Columns, Meaning, meanings};
use super::draft::Draft;
use super::formats::{self, Parsed, Spans, spans};
use super::notes::{Files, Notes};
use super::packed_entries::HOST;
use super::rows::Row;
use super::table::Table;
use super::time_slices::yield_now;
use super::{Log, execution};

/// Combines the contents of the files.
#[derive(Default)]
pub(super) struct Merger {
    pub(super) notes: Notes,
    /// The tables, each with the names and meanings of its host, event and time columns. Files that
    /// agree in these columns are appended to the same table.
    tables: Vec<(Vec<(String, Meaning)>, Table)>,
    /// For each file, the offset of its first line and the lane named after the file. Rows that
    /// name no host go to that lane.
    lanes: Files,
    spans: Spans,
    /// The events of each file that holds a single execution. `finish` merges them, unless they
    /// turn out to be separate runs.
    parts: Vec<Draft>,
    /// The drafts of files that contain several executions. They stay separate.
    executions: Vec<Draft>,
    documents: Vec<super::Execution>,
}

impl Merger {
    /// Adds a parsed file. `offset` is the number of lines in all earlier files.
    pub(super) async fn add(&mut self, parsed: Parsed, origin: Origin<'_>, offset: u32) {
        match parsed {
            Parsed::Table(mut table) => {
                // Rows without a host go to a lane named after the file. But if the only file has a
                // header row, they are left out. There, they are usually totals or continued text.
                let has_lane = !table.has_header || matches!(origin, Origin::OneOfSeveral(_));
                let lane = origin.lane().filter(|_| has_lane);
                self.lanes.starts.extend(lane.map(|lane| (offset, lane.to_string())));
                host::choose(&mut table, origin, &mut self.notes).await;
                let named = table.names.iter().cloned().zip(meanings(&table.names));
                let is_key = |it: &Meaning| match it {
                    Meaning::Host => table.host.is_none(),
                    _ => [Meaning::Event, Meaning::Time].contains(it),
                };
                let mut key: Vec<_> = named.filter(|(_, meaning)| is_key(meaning)).collect();
                key.extend(table.host.map(|at| (table.names[at].clone(), Meaning::Host)));
                sim::sorted::sort_by(&mut key, |a, b| a.0.cmp(&b.0));
                table.rows.shift(offset);
                match self.tables.iter_mut().find(|(other, _)| *other == key) {
                    Some((_, first)) => first.append(table, &mut self.notes).await,
                    None => self.tables.push((key, table)),
                }
            }
            Parsed::Spans(spans) => self.spans.append(spans, offset, &mut self.notes),
            Parsed::Drafts(drafts) => {
                let all = if drafts.len() == 1 { &mut self.parts } else { &mut self.executions };
                for mut draft in drafts {
                    let mut notes = Notes::default();
                    notes.append(draft.notes, offset);
                    let rows = &mut draft.entries.rows;
                    rows.shift(offset);
                    let lacks_host = |row: Row<'_>| row.cell(HOST).is_empty();
                    if let Some(lane) = origin.lane().filter(|_| rows.iter().any(lacks_host)) {
                        let with_lane = |row: Row<'_>| {
                            [vec![(HOST, lane.to_string())], row.to_cells()].concat()
                        };
                        rows.edit(|row| lacks_host(row).then(|| with_lane(row))).await;
                        notes.add_general(HOST_IS_FILE);
                    }
                    draft.notes = notes;
                    all.push(draft);
                }
            }
            Parsed::Document(execution) => self.documents.push(*execution),
            Parsed::Search(_) => unreachable!("the caller runs searches first"),
        }
    }

    pub(super) async fn finish(mut self, chosen: Option<Columns>) -> Result<Log, String> {
        let (mut log_columns, is_single) = (None, self.tables.len() == 1);
        for (_, table) in self.tables {
            let columns = match &chosen {
                Some(columns) if is_single => columns.clone(),
                _ => Columns::infer(&table, &mut self.notes).await,
            };
            if [Meaning::Host, Meaning::Event].iter().any(|it| columns.index_of(*it).is_none()) {
                return Err(formats::missing_columns_error(table.names.iter().map(String::as_str)));
            }
            self.parts.push(table.into_draft(&columns, &self.lanes).await);
            log_columns = is_single.then_some(columns);
        }
        if !self.spans.kept.is_empty() {
            self.parts.push(spans::draft(self.spans).await);
        }
        let mut drafts = Vec::new();
        let mut parts = self.parts.into_iter();
        if let Some(mut merged) = parts.next() {
            for part in parts {
                merged.append(part).await;
            }
            yield_now().await;
            drafts = merged.split_conflicting(&mut self.notes).await;
        }
        drafts.append(&mut self.executions);
        let mut executions = execution::build_all(drafts, self.notes.clone()).await?;
        for mut document in self.documents {
            document.notes = self.notes.clone().finish();
            executions.push(document);
        }
        Ok(Log { executions, columns: log_columns })
    }
}
