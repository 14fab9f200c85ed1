//! The fields of node state that go into a run's digest. A shared link carries the digest, so that
//! the lab can verify that the link still produces the same run.
//!
//! The digests in stored links must not change. So do not add a new field to these lists, and add a
//! new enum variant only at the end of its list.

use super::answer::{Answer, Consistency, Read};
use super::cast::Node;
use super::manager::Manager;
use super::message::{Bound, SubId, Tick};
use super::query_engine::{
    Attempt, CacheEntry, Engine, FinishedQuery, Reply, RunningQuery, Stage, SubQueryRun,
};
use super::source::{Job, JobResult, Source};
use super::split::Request;
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Manager(manager), Engine(engine), Source(source) }
    struct Manager { queries_sent, open, last, orders, pending_orders, loss }
    struct Engine { queue, running, cache, versions, latencies, copies, copied, finished, last }
    struct Source { ticks, as_of, queue, serving, speed, served, sold }
    struct Answer {
        number, started_at, finished_at, rows, origins, total, reads, names, missing, stale, absent,
        consistency,
    }
    struct RunningQuery { arrived_at, started_at, sub_queries, bound }
    struct CacheEntry { reply, inserted_at }
    struct Reply { from, version, since, as_of, served_at, received_at, latency, rows, is_cached }
    struct FinishedQuery { running, answer }
    struct Tick { at, jump }
    struct Job { from, id, query, bound }
    struct JobResult { rows, version, since, as_of }
    struct Read { sub_query, source, from, version, since, as_of, received_at, rows }
    enum Consistency { Consistent, Skewed(span) }
    struct SubQueryRun { stage, query, attempts, extra_replies }
    struct Bound { age, at }
    struct SubId { query, sub_query, attempt }
    struct Request { source, tables, plan, text, keys, replicas }
    enum Stage { Waiting, Sent, Done(got), Missing, Skipped }
    struct Attempt { to, sent, is_closed }
}
