//! The fields of a node's state that are hashed into a run's digest. A shared link carries the
//! digest, so the lab can verify that the link still produces the same run.
//!
//! Changing the lists in this file can invalidate the digests in links that are already shared. So
//! when a struct gains a field, do not list that field here. When an enum gains a variant, list the
//! variant last.

use super::coordinator::{Coordinator, Phase, Transaction};
use super::message::Why;
use super::nodes::{Boot, Node};
use super::participant::{Bank, PrepareRequest, PreparedTx, Since, Stage};
use super::record::{Decision, Line, Log, Record, Task, Tx, WriteMode};
use super::replicas::{Backup, Proposer};
use super::termination::Tally;
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Coordinator(coordinator), Bank(bank), Backup(backup) }
    struct Coordinator { boot, log, numbered, before, transactions }
    struct Bank { boot, log, balance, lock, held, done, queue, asked }
    struct Backup { boot, log, leads }
    enum Boot { First, Again }
    struct Log { lines, durable, removed }
    struct Tx { 0 }
    struct Transaction { task, changes, phase, yes, no, answered, why }
    struct PreparedTx { change, peers, stage, since, asked, uncertain, backup, tally }
    enum Decision { Commit, Abort }
    struct PrepareRequest { change, peers }
    struct Proposer { asked, ballot, promised, found, choice, accepted }
    struct Line { record, writing }
    enum Task { Transfer, Audit }
    enum Phase {
        Voting,
        Readying,
        Deciding(decision),
        Telling(decision),
        Asking,
        Debiting,
        Crediting,
        Planning,
        Stepping,
        Releasing,
        Undoing(step),
        Proposing,
    }
    enum Why {
        AllYes,
        Refused(node),
        TimedOut { had, of, waited },
        Recovered,
        Logged,
        Told(node),
        OwnWill,
        Terminated,
        Impatience,
        SomeYes { had, of },
        AllDone,
        Rejected(node),
        NoAnswer(node),
        Majority,
    }
    enum Stage { Preparing, Prepared, Precommitted }
    enum Since { Vote, Recovery }
    struct Tally { heard, readying }
    enum Record {
        Begin { tx, task, changes },
        Prepared { tx, change, peers },
        Refused { tx },
        Precommit { tx },
        Commit { tx },
        Abort { tx },
        End { tx },
        Moved { tx, change },
        Compensated { tx, change },
        Released { tx },
        Promised { tx, ballot },
        Accepted { tx, ballot, decision },
    }
    enum WriteMode { Forced, Lazy }
}
