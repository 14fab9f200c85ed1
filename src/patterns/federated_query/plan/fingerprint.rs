//! Lists the fields of query plans that go into a run's digest. Plans are included because they are
//! part of node state. The digest is a hash of the run. A shared link carries the digest, so that
//! the lab can verify that the link still produces the same run.
//!
//! The digests in stored links must not change. So do not add a new field to these lists, and add a
//! new enum variant only at the end of its list.

use super::logical::{Direction, Join, JoinKind, Nulls, Plan, Scan, SortKey, Window};
use crate::sim::fingerprint::fingerprints;

fingerprints! {
    enum Plan {
        Scan(scan),
        Nothing(schema),
        Filter(input, condition),
        Project(input, columns),
        Join(join),
        Aggregate(input, keys, aggregates),
        Sort(input, keys),
        Limit(input, window),
        Union(inputs),
        Distinct(input),
    }
    struct Scan { table, alias, schema }
    struct Join { kind, left, right, on }
    struct SortKey { expr, direction, nulls }
    struct Window { skip, take }
    enum JoinKind { Inner, Left }
    enum Direction { Ascending, Descending }
    enum Nulls { First, Last }
}
