//! The setting `catalog=stale`: moves some stock symbols to another price feed, while the query
//! engine's catalog still lists them at the old one.

use super::data::{self, Data};
use super::plan::Catalog;
use super::relation::{Relation, Row, Tables, Value};
use crate::{Federation, Known};

impl Federation {
    /// Returns the catalog that the engine plans with. For `Known::Stale`, this also changes
    /// `data`: some symbols move to another feed, while the returned catalog still lists them at
    /// their old feed.
    pub(crate) fn planning_catalog(data: &mut Data, known: Known) -> Catalog {
        if known == Known::Fresh {
            return data.catalog.clone();
        }
        let stale = Catalog { newest: data.catalog.newest + 1, ..data.catalog.clone() };
        move_symbols(data);
        stale
    }
}

/// Moves the alphabetically first half of the last feed's symbols to the previous feed, if there is
/// one.
fn move_symbols(data: &mut Data) {
    let feeds: Vec<usize> =
        (0..data.sources.len()).filter(|at| data.sources[*at].table("quotes").is_some()).collect();
    let [.., to, from] = feeds.as_slice() else { return };
    for name in ["quotes", "ticks"] {
        let rows = |at: usize| data.sources[at].table(name).map(|it| it.rows().to_vec());
        let (Some(from_rows), Some(mut to_rows)) = (rows(*from), rows(*to)) else { continue };
        let mut symbols: Vec<&Value> = from_rows.iter().map(|row| &row[0]).collect();
        sim::sorted::sort_by_key(&mut symbols, |symbol| *symbol);
        symbols.dedup();
        let Some(median) = symbols.get(symbols.len() / 2).map(|it| (*it).clone()) else { continue };
        let moves = |row: &&Row| row[0] < median;
        to_rows.extend(from_rows.iter().filter(moves).cloned());
        let stay: Vec<Row> = from_rows.iter().filter(|row| !moves(row)).cloned().collect();
        for (at, rows) in [(*to, to_rows), (*from, stay)] {
            let relation = Relation::new_unchecked(data::schema(name), rows);
            data.sources[at].set(name, relation);
        }
    }
}
