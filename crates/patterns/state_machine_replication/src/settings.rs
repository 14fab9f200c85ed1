//! The pattern's settings, with their options, ranges and defaults. Three defaults are computed
//! from the minimum election timeout: the heartbeat interval, the maximum election timeout and a
//! client's retry interval. The labels and help texts are in `text/settings.rs`.

use super::text::{MISTAKE, READS, REPLICATION, SETTINGS, WORKLOAD};
use crate::engine::algorithm::{self, Line};
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::phrase::phrase_by_id;
use lesson::{Choice, Group, Latency, Param, Params, Switch, Value, Values, choice};
use sim::{Lines, Span};

settings! {
    /// The pattern with its settings.
    pub struct Raft with SETTINGS {
        /// Number of servers, each with a copy of the log.
        nodes: u16, range(|_| (1, 9)), default(|_| Value::Number(5));
        /// Number of sensors.
        sensors: u16, range(|_| (1, 6)), default(|_| Value::Number(2));
        /// Whether the nodes use Raft or act independently.
        replication: Replication;
        /// The minimum election timeout.
        election: Span, applies_when(replicated), range(|_| (50_000, MAX_ELECTION_US)),
            default(|_| Value::Span(Span::ms(150)));
        /// The maximum election timeout.
        election_most: Span, applies_when(replicated), range(election_max_range),
            default(default_election_max);
        /// The heartbeat interval.
        heartbeat: Span, applies_when(replicated), range(heartbeat_range),
            default(default_heartbeat);
        /// The duration of an fsync, or `None` if writes are durable immediately.
        force: Option<Span>, range(|_| (0, 1_000_000)), default(|_| Value::Span(Span::ms(5)));
        /// A client's request timeout.
        retry: Span, applies_when(replicated), group(Group::More), range(|_| (10_000, 10_000_000)),
            default(|values| Value::Span(values.span("election_most")));
        /// Maximum number of entries in one AppendEntries message.
        batch: u32, applies_when(replicated), group(Group::More), range(|_| (1, 100)),
            default(|_| Value::Number(20));
        /// Whether a node runs a PreVote round before an election.
        prevote: Switch, applies_when(replicated);
        /// Whether a leader steps down when it does not hear from a majority (CheckQuorum).
        check_quorum: Switch, applies_when(replicated);
        /// Number of nodes that start as non-voters.
        standby: u16, applies_when(replicated), range(standby_range),
            default(|_| Value::Number(0));
        /// The activity that runs without user input.
        workload: Workload, options_available_when(is_workload_offered), group(Group::More);
        /// The method by which a leader avoids stale reads.
        reads: ReadsBy, applies_when(replicated), group(Group::More);
    }
    and {
        /// The clock drift that leases tolerate: the percentage by which one clock may be slower
        /// than another.
        drift: u32 = drift_param(), |it: &Values| it.count("drift");
        /// Number of applied entries between snapshots, or `None` for no snapshots.
        snapshot: Option<u32> = snapshot_param(),
            |it: &Values| it.number_or_off("snapshot").map(|every| every as u32);
        /// The distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(8))), |it: &Values| it.span("delay");
        /// The legacy way to switch off a rule. For example, `mistake=forget-vote` equals
        /// `off=vote-on-disk`.
        mistake: Mistake = Param::mistake::<Mistake>().applies_when(replicated),
            |it: &Values| if replicated(it) { it.choice("mistake") } else { Mistake::None };
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES).applies_when(replicated), lines_off;
    }
}

/// The longest minimum election timeout, and the longest default of the maximum, in microseconds.
const MAX_ELECTION_US: i64 = 2_000_000;

/// Whether the nodes replicate a log.
fn replicated(values: &Values) -> bool {
    values.choice::<Replication>("replication") == Replication::Raft
}

fn election_max_range(values: &Values) -> (i64, i64) {
    let least = values.span("election").0 as i64;
    (least, MAX_ELECTION_US.max(2 * least))
}

/// Declares the settings that follow the minimum election timeout. Timeouts must differ enough to
/// avoid split votes, a follower must survive one late heartbeat, and the shortest timeout must
/// leave time for the two round trips of an election.
pub(super) fn with_working_ranges(params: Params) -> Params {
    fn percent(values: &Values, percent: i64) -> i64 {
        values.span("election").0 as i64 * percent / 100
    }
    params
        .working("election_most", |it| (percent(it, 150), i64::MAX))
        .working("heartbeat", |it| (0, percent(it, 40)))
        .working("delay", |it| (0, if replicated(it) { percent(it, 20) } else { i64::MAX }))
}

fn default_election_max(values: &Values) -> Value {
    Value::Span(Span((values.span("election").0 * 2).min(MAX_ELECTION_US as u64)))
}

fn heartbeat_range(values: &Values) -> (i64, i64) {
    (1_000, values.span("election").0 as i64)
}

fn default_heartbeat(values: &Values) -> Value {
    Value::Span(Span((values.span("election").0 * 33 / 100).max(1)).min(Span::ms(50)))
}

/// Whether reads use leases.
fn leased(values: &Values) -> bool {
    replicated(values) && values.choice::<ReadsBy>("reads") == ReadsBy::Lease
}

/// Returns the range of `standby`, which leaves at least one voter.
fn standby_range(values: &Values) -> (i64, i64) {
    (0, i64::from(values.count("nodes")) - 1)
}

/// Offers the election workload only with replication, because it needs a leader to fail.
fn is_workload_offered(values: &Values, word: &str) -> bool {
    word != Workload::Election.word() || replicated(values)
}

fn snapshot_param() -> Param {
    let phrase = phrase_by_id("snapshot", SETTINGS);
    Param::number(phrase.id, phrase.title, 0, "")
        .about(phrase.text)
        .range(|_| (1, 1_000))
        .or_off()
        .default(|_| Value::Number(50))
}

fn drift_param() -> Param {
    let phrase = phrase_by_id("drift", SETTINGS);
    Param::number(phrase.id, phrase.title, 0, "%")
        .about(phrase.text)
        .group(Group::More)
        .range(|_| (0, 90))
        .default(|_| Value::Number(10))
        .applies_when(leased)
}

fn lines_off(values: &Values) -> Lines {
    if replicated(values) { off::<Line>(&algorithm::ALL_RULES, values) } else { Lines::NONE }
}

choice! {
    /// Whether the nodes agree before they act.
    pub(crate) enum Replication with REPLICATION {
        Raft = "raft";
        None = "none";
    }
}

choice! {
    /// The activity that runs without user input.
    pub(crate) enum Workload with WORKLOAD {
        Story = "story";
        Election = "election";
        Idle = "idle";
        Steady = "steady";
    }
}

choice! {
    /// The method by which a leader confirms that it still leads before it serves a read.
    pub(crate) enum ReadsBy with READS {
        Index = "index";
        Lease = "lease";
    }
}

choice! {
    /// A deliberately disabled rule. The `off` setting can disable any rule, including these.
    pub(crate) enum Mistake with MISTAKE {
        None = "none";
        ForgetVote = "forget-vote";
        OldTerms = "old-terms";
        NoCheck = "no-check";
        EarlyAnswer = "early-answer";
        Truncate = "truncate";
        Uncommitted = "uncommitted";
        NoSessions = "no-sessions";
        LocalRead = "local-read";
    }
}

/// Builds the pattern from the values of its settings. Without replication there are no voters, so
/// standby nodes and leases are disabled.
pub(super) fn read(values: &Values) -> Raft {
    let raft = Raft::set(values);
    if replicated(values) { raft } else { Raft { standby: 0, reads: ReadsBy::Index, ..raft } }
}
