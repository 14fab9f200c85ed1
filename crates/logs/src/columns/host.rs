//! Chooses a log's host column, whose values become the lanes of the diagram. It distrusts a field
//! that most events lack, and a nested field that may name another machine. If no column is
//! suitable, the lane is named after the log file.
//!
//! `names.rs` lists the column names that suggest a host. If no column has such a name,
//! `unnamed.rs` guesses the host column from the table's contents.

use super::infer::Sample;
use super::names::{SENDERS, leaf, rank};
use super::unnamed::FEW_ROWS;
use super::{Columns, Meaning, clock_host};
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::rows::Rows;
use crate::table::Table;
use crate::words::is_in;
use sim::sorted::sort_by;

/// The name of the synthetic column that holds the file's name, for use as the host.
pub(crate) const FILE_HOST: &str = "file name";
pub(crate) const HOST_IS_FILE: &str =
    "Events that name no host are drawn on a lane named after their file.";
/// Names of JSON objects whose fields describe the machine or process that wrote the record. A host
/// field inside one of them is trusted.
const WRITERS: &str = "kubernetes k8s docker container resource host service node process agent \
    stream labels tags source event";
/// Names of JSON objects whose fields usually describe another machine. A host field inside one of
/// them is not trusted.
const PEERS: &str = "attr peer remote client upstream";
/// Names that suggest a host, but may also describe a single event.
const VAGUE_NAMES: &str = "name source thread logger component";

/// The file that a table comes from, with the name of its lane.
#[derive(Copy, Clone)]
pub(crate) enum Origin<'n> {
    /// A text that does not come from a named file.
    Text,
    OnlyFile(&'n str),
    OneOfSeveral(&'n str),
}

impl<'n> Origin<'n> {
    pub(crate) fn lane(self) -> Option<&'n str> {
        let (Origin::OnlyFile(name) | Origin::OneOfSeveral(name)) = self else { return None };
        Some(name)
    }
}

/// Chooses a file's host column where the column names are not enough. A column that matches the
/// vector clocks always wins. Otherwise, a host column that is already set stays.
///
/// If the most host-like column cannot be trusted, the next trusted one is used, or else the file's
/// name.
///
/// A file without a host-like column also uses its name, unless it is the only file and the
/// contents of a column look like hosts.
///
/// A text that does not come from a file gets neither fallback.
///
/// If the host column is `FILE_HOST`, it is filled with the file's name.
pub(crate) async fn choose(table: &mut Table, origin: Origin<'_>, notes: &mut Notes) {
    table.clock = clock_host::find_clocks(table, origin, notes).await;
    if let Some(at) = clock_host::find(table, origin, notes).await {
        table.host = Some(at);
        table.host_matches_clocks = true;
    }
    if table.host.is_none() && !matches!(origin, Origin::Text) {
        table.host = fallback_column(table, origin, notes).await;
    }
    if let Some(at) = table.host.filter(|at| table.names[*at] == FILE_HOST) {
        let lane = origin.lane().unwrap_or("server");
        table.rows.add_column(at, |_| lane.to_string()).await;
        notes.add_general(HOST_IS_FILE);
    }
}

async fn fallback_column(
    table: &mut Table,
    origin: Origin<'_>,
    notes: &mut Notes,
) -> Option<usize> {
    let ranks = table.names.iter().enumerate().filter_map(|(at, name)| Some((rank(name)?, at)));
    let hosts = ranks.filter(|((meaning, _), _)| *meaning == Meaning::Host);
    let mut ranked: Vec<_> = hosts.map(|((_, rank), at)| (rank, at)).collect();
    sort_by(&mut ranked, Ord::cmp);
    let Some((_, best)) = ranked.first().copied() else {
        let is_guessed = matches!(origin, Origin::OnlyFile(_))
            && Columns::infer(table, &mut Notes::default()).await.has_any(&[Meaning::Host]);
        return if is_guessed { None } else { table.column_or_insert(FILE_HOST) };
    };
    let (name, why) = (excerpt(&table.names[best]), reason_to_distrust(table, best, origin)?);
    notes.add_general(format!("“{name}” is not used as the host, because {why}."));
    // Skip `from`, `sender` and `src`, which may name a peer instead of the host.
    let is_trusted = |at: &usize| {
        !SENDERS[..3].contains(&leaf(&table.names[*at]).as_str())
            && reason_to_distrust(table, *at, origin).is_none()
    };
    let other = ranked.into_iter().map(|(_, at)| at).find(is_trusted);
    let other = other.or_else(|| hinted_column(table, origin, notes));
    other.or_else(|| table.column_or_insert(FILE_HOST))
}

/// Returns a column such as `logging_pod`, unless other files give the lanes.
fn hinted_column(table: &Table, origin: Origin<'_>, notes: &mut Notes) -> Option<usize> {
    if !matches!(origin, Origin::OnlyFile(_)) {
        return None;
    }
    let columns = Columns::named(table);
    let sample = Sample::of(table);
    let at = (0..table.names.len()).find(|at| columns.is_hinted_host(*at, &sample))?;
    notes.add_general(format!("“{}” is used instead. That is a guess.", excerpt(&table.names[at])));
    Some(at)
}

/// Returns a reason to doubt that `column` holds the host, despite its name. Returns `None` if the
/// column can be trusted.
fn reason_to_distrust(table: &Table, column: usize, origin: Origin<'_>) -> Option<&'static str> {
    let is_only_file = !matches!(origin, Origin::OneOfSeveral(_));
    let path = table.names[column].trim_end_matches(".name");
    let parents = || path.rsplit('.').skip(1).map(|it| it.trim_start_matches(['_', '@']));
    let is_attribute = path.contains('.') && !parents().any(|it| is_in(it, WRITERS));
    if parents().any(|it| is_in(it, PEERS)) || (is_attribute && !is_only_file) {
        return Some("a nested field may name another machine");
    }
    let sample = Sample::of(table);
    if labels_rows(&table.names[column], column, &sample) {
        return Some("it differs in every row");
    }
    let is_sparse = 2 * sample.values(column).count() < sample.0.len();
    // Distrust a mostly empty column: a logger may use a host field for other purposes in a few
    // records. A single file with a header is exempt, because its author chose the columns.
    (is_sparse && !(is_only_file && table.has_header)).then_some("most events lack it")
}

/// Whether a column with a vague name has a value of its own in each of many rows.
fn labels_rows(name: &str, column: usize, sample: &Sample<'_>) -> bool {
    is_in(name, VAGUE_NAMES) && sample.0.len() > FEW_ROWS && sample.never_repeats(column)
}

impl Columns {
    /// Switches to another column that is named like a host, if the current host column is mostly
    /// empty or has the same value in every row. A sender column such as `from` is not replaced
    /// just for being constant.
    pub(super) fn improve_host(&mut self, rows: &Rows, sample: &Sample<'_>) {
        let Some(host) = self.index_of(Meaning::Host) else { return };
        let varies = |at: usize| rows.iter().any(|row| row.cell(at) != rows.get(0).cell(at));
        let is_sparse = 2 * sample.values(host).count() < sample.0.len();
        if !is_sparse && (varies(host) || self.is_named(Meaning::Host, &SENDERS)) {
            return;
        }
        let ranked = self.indexes_of(Meaning::Other).into_iter().filter_map(|at| {
            let (meaning, rank) = rank(&self.names[at])?;
            let is_full = sample.values(at).count() == sample.0.len();
            let is_peer = SENDERS[..3].contains(&leaf(&self.names[at]).as_str());
            let is_host = meaning == Meaning::Host && !labels_rows(&self.names[at], at, sample);
            (is_host && is_full && !is_peer).then_some((rank, at))
        });
        if let Some((_, at)) = ranked.filter(|(_, at)| is_sparse || varies(*at)).min() {
            self.assign_meaning(Meaning::Host, Some(at));
        }
    }
}
