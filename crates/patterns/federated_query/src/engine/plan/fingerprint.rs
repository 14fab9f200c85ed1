//! The fields of query plans that go into a run's digest, as part of node state.
//!
//! Shared links carry the digest, so that the lab can verify that they still produce the same run.
//! To keep these digests valid, add no field to the lists below, and add an enum variant only at
//! the end of its list.

use super::logical::{Direction, Join, JoinKind, Nulls, Plan, Scan, SortKey, Window};
use sim::fingerprint::fingerprints;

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
