//! Lists the fields of node state that go into a run's digest. The digest is a hash with which a
//! shared link verifies that it reproduces the same run.
//!
//! The digests in stored links must not change. So do not add a new field to these lists, and add a
//! new enum variant only at the end of its list.

use super::answer::{Answer, Moments, Read};
use super::cast::Node;
use super::engine::{Attempt, Branch, Engine, Finished, Got, Remembered, Running, Stage};
use super::manager::Manager;
use super::message::{Bound, SubId, Tick};
use super::source::{Job, Served, Source};
use super::split::Request;
use crate::sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Manager(manager), Engine(engine), Source(source) }
    struct Manager { asked, open, last, orders, selling, lost }
    struct Engine { queue, running, cache, versions, times, copies, copied, over, last }
    struct Source { ticks, as_of, queue, serving, speed, served, sold }
    struct Answer {
        number, asked, done, rows, origins, total, reads, names, missing, stale, absent, moments,
    }
    struct Running { asked, begun, branches, bound }
    struct Remembered { got, since }
    struct Got { from, version, since, as_of, done, came, took, rows, remembered }
    struct Finished { running, answer }
    struct Tick { at, jump }
    struct Job { from, id, query, bound }
    struct Served { rows, version, since, as_of }
    struct Read { branch, source, from, version, since, as_of, came, rows }
    enum Moments { One, Apart(span) }
    struct Branch { stage, query, attempts, doubled }
    struct Bound { age, at }
    struct SubId { ask, branch, attempt }
    struct Request { source, tables, plan, text, keys, replicas }
    enum Stage { Waiting, Asked, Done(got), Missing, Needless }
    struct Attempt { to, sent, over }
}
