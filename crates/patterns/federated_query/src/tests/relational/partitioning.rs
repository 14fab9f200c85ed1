//! Generates random federations: partitioned tables and a catalog that describes them.

use super::random::{Rng, TABLES};
use crate::engine::plan::{
    Abilities, Catalog, Filters, Fragment, Operation, Range, Replica, Source, SourceId, Sources,
    Statistics, Table,
};
use crate::engine::relation::{Nullable, Relation, Row, Snapshot, Tables, Type, Value};

/// Sources that hold partitions of tables.
pub(crate) struct Federation {
    pub(crate) catalog: Catalog,
    pub(crate) sources: Vec<Snapshot>,
}

impl Sources for Federation {
    fn tables(&self, source: SourceId) -> &dyn Tables {
        &self.sources[source.0 as usize]
    }
}

impl Federation {
    /// Partitions the tables over up to five sources, by ranges of a column or at random.
    pub(crate) fn partition(tables: &Snapshot, rng: &mut Rng) -> Federation {
        let count = 1 + rng.below(5) as usize;
        let source = |at: usize| Source {
            name: format!("S{at}").as_str().into(),
            replicas: vec![Replica { latency_us: 1_000 * (at as u64 + 1), lag_us: 0 }],
            row_us: 1,
            bytes_per_ms: 1_000,
        };
        let mut federation = Federation {
            catalog: Catalog {
                version: 1,
                newest: 1,
                sources: (0..count).map(source).collect(),
                tables: Vec::new(),
            },
            sources: vec![Snapshot::new(); count],
        };
        // Sometimes co-partition all tables, so that matching rows are at the same source.
        let shared_seed = rng.one_in(3).then_some(rng.0);
        for name in TABLES {
            let relation = tables.table(name).expect("a table");
            let table_rng = &mut Rng(shared_seed.unwrap_or(rng.below(u64::MAX)));
            let pieces = 1 + table_rng.below(count as u64) as usize;
            let first = table_rng.below((count - pieces + 1) as u64) as usize;
            let by_range = shared_seed.is_some() || rng.one_in(2);
            let partitions = if by_range {
                range_partitions(relation, pieces, shared_seed, table_rng)
            } else {
                random_partitions(relation, pieces, rng)
            };
            let mut fragments = Vec::new();
            for (at, (rows, range)) in partitions.into_iter().enumerate() {
                let piece = Relation::new(relation.schema().clone(), rows).expect("rows that fit");
                let source = SourceId((first + at) as u32);
                // Statistics may be stale. They affect costs, but never the rows.
                let counted = if rng.one_in(3) { relation } else { &piece };
                let mut statistics = Statistics::of(counted);
                if rng.one_in(2) {
                    statistics.rows += 1_000;
                }
                fragments.push(Fragment { source, abilities: abilities(rng), range, statistics });
                federation.sources[first + at].set(name, piece);
            }
            let schema = relation.schema().clone();
            federation.catalog.tables.push(Table { name: name.into(), schema, fragments });
        }
        federation
    }

    /// Makes the catalog stale: it describes an older layout with wrong ranges. The sources do not
    /// change.
    pub(crate) fn stale(mut self) -> Federation {
        self.catalog.newest = 2;
        for table in &mut self.catalog.tables {
            for fragment in &mut table.fragments {
                fragment.range = Some(Range::new("k", 100, 200));
            }
        }
        self
    }
}

type Piece = (Vec<Vec<Value>>, Option<Range>);

/// Partitions by ranges of a random column, or of the shared column if the tables are
/// co-partitioned.
fn range_partitions(
    relation: &Relation,
    pieces: usize,
    shared_seed: Option<u64>,
    rng: &mut Rng,
) -> Vec<Piece> {
    let schema = relation.schema().columns();
    let integers: Vec<usize> =
        (0..schema.len()).filter(|at| schema[*at].kind == Type::Integer).collect();
    let column = match shared_seed {
        Some(_) => relation.schema().find("k").expect("a column"),
        None => rng.choose(&integers),
    };
    let mut cuts: Vec<i64> = (1..pieces).map(|_| rng.below(10) as i64 - 4).collect();
    cuts.sort();
    let null_partition = rng.below(pieces as u64) as usize;
    let bound = |at: Option<&i64>, more: i64| Value::from(at.map(|cut| cut + more));
    let range = |at: usize| Range {
        column: schema[column].bare().into(),
        least: bound(at.checked_sub(1).and_then(|at| cuts.get(at)), 1),
        greatest: bound(cuts.get(at), 0),
        nulls: if at == null_partition { Nullable::WithNull } else { Nullable::WithoutNull },
    };
    let partition_of = |row: &Row| match &row[column] {
        Value::Integer(number) => cuts.iter().take_while(|cut| **cut < *number).count(),
        _ => null_partition,
    };
    let rows = |at: usize| {
        relation
            .rows()
            .iter()
            .filter(|row| partition_of(row) == at)
            .map(|row| row.to_vec())
            .collect()
    };
    (0..pieces).map(|at| (rows(at), Some(range(at)))).collect()
}

fn random_partitions(relation: &Relation, pieces: usize, rng: &mut Rng) -> Vec<Piece> {
    let mut all = vec![(Vec::new(), None); pieces];
    for row in relation.rows() {
        all[rng.below(pieces as u64) as usize].0.push(row.to_vec());
    }
    all
}

fn abilities(rng: &mut Rng) -> Abilities {
    match rng.below(6) {
        0 => Abilities::scan_only(),
        1 => Abilities::by_key("k"),
        2 => {
            let all = [Operation::Project, Operation::Aggregate, Operation::Limit, Operation::Join];
            let operations = all.into_iter().filter(|_| rng.one_in(2)).collect();
            Abilities { filters: Filters::Any, operations }
        }
        _ => Abilities::all(),
    }
}
