//! Decides whether a table's events get their lanes from a column or from their file's name.

use super::columns::{Meaning, SENDERS, leaf, rank};
use super::entry::{is_blank, short};
use super::notes::Notes;
use super::table::Table;
use super::words::is_in;
use crate::sim::sorted::sort_by;

/// The column that holds the host, for a file whose events name none.
pub(super) const FILE_HOST: &str = "file name";
pub(super) const HOST_IS_FILE: &str =
    "Events that name no host are drawn on a lane named after their file.";
/// Objects whose fields describe the writer of a record.
const WRITERS: &str = "kubernetes k8s docker container resource host service node process agent \
    stream labels tags source event";
/// Objects whose fields usually describe another machine.
const PEERS: &str = "attr peer remote client upstream";
/// Number of rows that are sampled to tell whether a column is mostly empty.
const SAMPLE: usize = 200;

/// The file that a table comes from.
#[derive(Copy, Clone)]
pub(super) enum Origin<'n> {
    /// A text without a name.
    Text,
    OnlyFile(&'n str),
    OneOfSeveral(&'n str),
}

impl<'n> Origin<'n> {
    /// Returns the name of the file's lane.
    pub(super) fn lane(self) -> Option<&'n str> {
        let (Origin::OnlyFile(name) | Origin::OneOfSeveral(name)) = self else { return None };
        let start = name.rfind(['/', '\\']).map_or(0, |at| at + 1);
        // Files such as `n1/app.log` and `n2/app.log` differ only in their folder.
        Some(name.rfind('.').filter(|dot| *dot > start).map_or(name, |dot| &name[..dot]))
    }
}

/// Sets the table's host column, unless its best-named column can be trusted.
pub(super) fn settle(table: &mut Table, origin: Origin<'_>, notes: &mut Notes) {
    if table.host.is_none() && !matches!(origin, Origin::Text) {
        table.host = replacement(table, origin, notes);
    }
    if let Some(at) = table.host.filter(|at| table.names[*at] == FILE_HOST) {
        let lane = origin.lane().unwrap_or("server");
        table.rows.iter_mut().for_each(|row| row.cells.push((at, lane.to_string())));
        notes.general(HOST_IS_FILE);
    }
}

fn replacement(table: &mut Table, origin: Origin<'_>, notes: &mut Notes) -> Option<usize> {
    let ranks = table.names.iter().enumerate().filter_map(|(at, name)| Some((rank(name)?, at)));
    let hosts = ranks.filter(|((meaning, _), _)| *meaning == Meaning::Host);
    let mut ranked: Vec<_> = hosts.map(|((_, rank), at)| (rank, at)).collect();
    sort_by(&mut ranked, Ord::cmp);
    let Some((_, best)) = ranked.first().copied() else {
        return matches!(origin, Origin::OneOfSeveral(_)).then(|| table.column(FILE_HOST))?;
    };
    let (name, why) = (short(&table.names[best]), doubt(table, best, origin)?);
    notes.general(format!("“{name}” is not used as the host, because {why}."));
    let is_trusted = |at: &usize| {
        !SENDERS[..3].contains(&leaf(&table.names[*at]).as_str())
            && doubt(table, *at, origin).is_none()
    };
    let other = ranked.into_iter().map(|(_, at)| at).find(is_trusted);
    other.or_else(|| table.column(FILE_HOST))
}

/// Returns the reason why a column that is named like a host may be something else.
fn doubt(table: &Table, column: usize, origin: Origin<'_>) -> Option<&'static str> {
    let is_alone = !matches!(origin, Origin::OneOfSeveral(_));
    let path = table.names[column].trim_end_matches(".name");
    let parents = || path.rsplit('.').skip(1).map(|it| it.trim_start_matches(['_', '@']));
    let is_attribute = path.contains('.') && !parents().any(|it| is_in(it, WRITERS));
    if parents().any(|it| is_in(it, PEERS)) || (is_attribute && !is_alone) {
        return Some("a nested field may name another machine");
    }
    let rows = table.rows.iter().step_by(table.rows.len().div_ceil(SAMPLE).max(1) | 1);
    let is_sparse = 2 * rows.clone().filter(|row| is_blank(row.cell(column))).count() > rows.len();
    // The header of a single table is deliberate, whereas a logger adds fields as they come.
    (is_sparse && !(is_alone && table.has_header)).then_some("most events lack it")
}
