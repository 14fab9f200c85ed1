//! Text for the settings: their labels, descriptions and options, and the effect of switching off
//! each rule.

use lesson::Phrase;
use lesson::phrase::{description_by_id, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("nodes", "Nodes", "How many nodes keep a copy of the log and of the machine's state"),
    phrase(
        "sensors",
        "Sensors",
        "How many sensors there are; without replication each node listens to one of them",
    ),
    phrase(
        "replication",
        "Replication",
        "Whether the nodes agree on the order of requests before they act",
    ),
    phrase(
        "election",
        "Min. timeout",
        "How long a node waits for a leader, at least, before it asks for votes",
    ),
    phrase(
        "election_most",
        "Max. timeout",
        "How long a follower waits at most for a leader; each wait has a random length",
    ),
    phrase(
        "heartbeat",
        "Heartbeat interval",
        "How often a leader sends a message to every other node",
    ),
    phrase(
        "force",
        "Disk write (fsync)",
        "Whether a node waits for its disk, and how long; off means memory that survives a crash",
    ),
    phrase(
        "retry",
        "Retry timeout",
        "How long a client waits for an answer before it asks another node",
    ),
    phrase(
        "snapshot",
        "Snapshot every",
        "Whether a node replaces applied entries with a copy of its state, and after how many",
    ),
    phrase("batch", "Entries in a message", "How many entries a leader sends at once, at most"),
    phrase(
        "prevote",
        "PreVote",
        "Whether a node asks if it could win before it starts an election (added to basic Raft)",
    ),
    phrase(
        "check_quorum",
        "CheckQuorum",
        "Whether a cut-off leader steps down, and a live one’s rivals are ignored (added to basic \
         Raft)",
    ),
    phrase(
        "standby",
        "Nodes that stand by",
        "How many of the nodes do not vote until they are added",
    ),
    phrase("workload", "Scripted events", "What the sensors and nodes do by themselves"),
    phrase("reads", "Before a read", "How a leader makes sure that no other node has taken over"),
    phrase(
        "drift",
        "Clock drift allowed",
        "How much slower one clock may be than another before a lease is unsafe",
    ),
];

pub(crate) const REPLICATION: &[(&str, &str)] = &[
    ("raft", "every node applies what is committed, in the same order"),
    ("none", "every node acts at once on what its own sensor reports"),
];

pub(crate) const READS: &[(&str, &str)] = &[
    ("index", "The leader asks a majority whether it still leads, and then answers"),
    ("lease", "The leader trusts its last heartbeat for a while, which needs CheckQuorum"),
];

pub(crate) const WORKLOAD: &[(&str, &str)] = &[
    ("story", "the story"),
    ("election", "the first leader crashes for good, and the next election is measured"),
    ("idle", "nothing"),
    ("steady", "every sensor sends its next reading as soon as the last one is answered"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("forget-vote", rule_off_effect("vote-on-disk")),
    ("old-terms", rule_off_effect("own-term")),
    ("no-check", rule_off_effect("compare-logs")),
    ("early-answer", rule_off_effect("disk-first")),
    ("truncate", rule_off_effect("cut-on-conflict")),
    ("uncommitted", rule_off_effect("committed-only")),
    ("no-sessions", rule_off_effect("apply-once")),
    ("local-read", rule_off_effect("ask-before-read")),
];

/// Descriptions of the nodes' behavior when a rule is off, keyed by the id of the rule's pseudocode
/// line.
const RULE_OFF_EFFECTS: &[(&str, &str)] = &[
    ("committed-only", "a node applies entries before they are committed"),
    ("apply-once", "a repeated request is not recognized"),
    ("random-timeout", "all nodes wait equally long"),
    ("ask-first", "a node becomes a candidate without a PreVote"),
    ("compare-logs", "nodes vote without comparing logs"),
    ("vote-on-disk", "a node does not save its vote"),
    ("entry-before", "a follower appends entries whatever is before them"),
    ("cut-on-conflict", "a node cuts its log after every message"),
    ("disk-first", "a node answers before its disk has written"),
    ("empty-entry", "a new leader appends no entry of its own"),
    ("own-term", "a leader counts copies of entries from earlier terms"),
    ("ask-before-read", "a leader answers reads without asking a majority"),
    ("quorum-check", "a leader leads on when a majority no longer answers"),
    ("copy-first", "a new node votes before it has copied the log"),
    ("commit-first", "a new leader changes the voters before it has committed an entry"),
    ("one-change", "a leader changes the voters before the last change is committed"),
    ("wait-after-restart", "a node votes at once after a restart"),
    ("lease-start", "a leader counts its lease from the answers"),
    ("lease-margin", "a lease lasts a whole election timeout"),
];

/// Describes the nodes' behavior when the rule on `line` is off.
pub(crate) const fn rule_off_effect(line: &str) -> &'static str {
    description_by_id(line, RULE_OFF_EFFECTS)
}
