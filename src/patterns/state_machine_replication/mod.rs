//! State machine replication with Raft. The replicas control a factory machine, and they must agree
//! on its state: either all of them consider it shut down or none does.
//!
//! For example, a sensor sends an alert to the leader, which appends it to its log and replicates
//! it. Once the alert is committed, every node applies it and shuts the machine down. The leader
//! publishes such status changes to an event stream, to which a database and the machine's
//! operators subscribe.
//!
//! A deterministic state machine reaches the same state on every node, provided that all nodes
//! start in the same state and apply the same requests in the same order (Schneider 1990). The
//! nodes use Raft to agree on that order, which they record in a log (Ongaro and Ousterhout 2014;
//! Ongaro's thesis 2014). A leader is elected for a term and appends client requests. Once an entry
//! of its term is on a majority of disks, that entry and all earlier ones are committed.
//!
//! The engine implements elections with PreVote and CheckQuorum, a no-op entry at the start of each
//! term, and log backtracking by term. It also has snapshots, ReadIndex and lease reads, and
//! single-server membership changes. Snapshots include the client session table, which detects
//! duplicate requests. Term, vote and log are persisted before every response.
//!
//! [`rules`] has Raft's decisions as pure functions of terms and indexes. [`measures`] has formulas
//! for how randomness and timing affect elections. [`protocol`] shows how to drive a single node.
//!
//! Not implemented: joint consensus (changing several voters in one entry), leadership transfer,
//! concurrent requests from one client, and a limit on how many status changes are kept for the
//! event stream.
//!
//! The model also simplifies three things. A queued membership change is dropped, with a notice,
//! when its leader steps down or crashes. A snapshot is sent as one message. Disk writes take no
//! time at the event stream, the database and the operators.

pub mod algorithm;
pub mod calls;
mod cards;
mod chapters;
mod checks;
mod client;
mod compat;
mod corrections;
pub mod deliveries;
mod disk;
mod election;
mod termination;
pub mod timings;
mod fingerprint;
mod follower;
pub mod guarantees;
pub(super) mod guide;
pub mod history;
mod leader;
pub mod lease;
mod pseudocode;
pub mod log;
pub mod machine;
pub mod measures;
mod membership;
pub mod message;
pub mod paper;
pub mod protocol;
mod recovery;
pub mod rules;
mod scene;
mod server;
mod service;
pub mod state;
#[doc(hidden)]
pub mod story;
mod stream;
#[cfg(test)]
mod tests;
mod text;
mod verdicts;
pub mod voters;

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, Choice, CommandSpec, Cue, Group,
    Lasting, Latency, Lesson, MessageRole, Metric, Milestone, Moment, Param, Params, Phrase,
    Phrases, Preset, Run, Shot, Study, Sweep, Switch, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Delay, Lines, Network, NodeId, Span, World};
use algorithm::Line;
use machine::{Action, QUANTITIES};
use message::{Command, Message, Note, Timer};
use text::{EXPERIMENTS, MISTAKE, READS, REPLICATION, SETTINGS, WORKLOAD};
use voters::Change;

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
        election: Span, when(replicated), range(|_| (50_000, MAX_ELECTION_US)),
            default(|_| Value::Span(Span::ms(150)));
        /// The maximum election timeout.
        election_most: Span, when(replicated), range(election_max_range),
            default(default_election_max);
        /// The heartbeat interval.
        heartbeat: Span, when(replicated), range(heartbeat_range), default(default_heartbeat);
        /// The duration of an fsync, or `None` if writes are durable immediately.
        force: Option<Span>, range(|_| (0, 1_000_000)), default(|_| Value::Span(Span::ms(5)));
        /// A client's request timeout.
        retry: Span, when(replicated), group(Group::More), range(|_| (10_000, 10_000_000)),
            default(|values| Value::Span(values.span("election_most")));
        /// Maximum number of entries in one AppendEntries message.
        batch: u32, when(replicated), group(Group::More), range(|_| (1, 100)),
            default(|_| Value::Number(20));
        /// Whether a node runs a PreVote round before an election.
        prevote: Switch, when(replicated);
        /// Whether a leader steps down when it does not hear from a majority (CheckQuorum).
        check_quorum: Switch, when(replicated);
        /// Number of nodes that start as non-voters.
        standby: u16, when(replicated), range(standby_range),
            default(|_| Value::Number(0));
        /// The activity that runs without user input.
        workload: Workload, offering(is_workload_offered), group(Group::More);
        /// The method by which a leader avoids stale reads.
        reads: ReadsBy, when(replicated), group(Group::More);
    }
    and {
        /// The clock drift that leases tolerate: the percentage by which one clock may be slower
        /// than another.
        drift: u32 = drift_param(), |it: &Values| it.count("drift");
        /// Number of applied entries between snapshots.
        snapshot: Option<u32> = snapshot_param(),
            |it: &Values| it.number_or_off("snapshot").map(|every| every as u32);
        /// The distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(8))), |it: &Values| it.span("delay");
        /// A deliberately disabled rule. This setting dates from the first release, and names the
        /// mistake instead of the rule. `off` can disable the same rules.
        mistake: Mistake = Param::mistake::<Mistake>().when(replicated),
            |it: &Values| if replicated(it) { it.choice("mistake") } else { Mistake::None };
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES).when(replicated), lines_off;
    }
}

/// The longest election timeout that can be set, in microseconds.
const MAX_ELECTION_US: i64 = 2_000_000;

/// Whether the nodes replicate a log.
fn replicated(values: &Values) -> bool {
    values.choice::<Replication>("replication") == Replication::Raft
}

fn election_max_range(values: &Values) -> (i64, i64) {
    (values.span("election").0 as i64, MAX_ELECTION_US)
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
        .when(leased)
}

fn lines_off(values: &Values) -> Lines {
    if replicated(values) { off::<Line>(&algorithm::ALL_RULES, values) } else { Lines::NONE }
}

choice! {
    /// Whether the nodes agree before they act.
    pub enum Replication with REPLICATION {
        Raft = "raft";
        None = "none";
    }
}

choice! {
    /// The activity that runs without user input.
    pub enum Workload with WORKLOAD {
        Story = "story";
        Election = "election";
        Idle = "idle";
        Steady = "steady";
    }
}

choice! {
    /// The method by which a leader confirms that it still leads before it serves a read.
    pub enum ReadsBy with READS {
        Index = "index";
        Lease = "lease";
    }
}

choice! {
    /// A deliberately disabled rule. The `off` setting can disable any rule, including these.
    pub enum Mistake with MISTAKE {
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

impl Mistake {
    /// Whether the remaining rules still ensure that every later leader has all committed entries.
    #[deprecated(note = "rules can be switched off in other ways, too")]
    pub fn keeps_what_is_committed(self) -> bool {
        use Mistake::{EarlyAnswer, ForgetVote, NoCheck, OldTerms, Truncate};
        !matches!(self, ForgetVote | OldTerms | NoCheck | EarlyAnswer | Truncate)
    }
}

const EXPERIMENT: Experiments = Experiments(EXPERIMENTS);

/// The experiments, each of which demonstrates a numbered claim or a broken rule. Those for claims
/// are in the order of the claims.
///
/// The times in these links rely on the following facts:
///
/// - With constant delays of 8 ms and fsyncs of 5 ms, the default seed elects Node C at 248 ms. All
///   nodes know that by 256 ms.
/// - A sensor's request is committed 21 ms after it reaches the leader.
/// - When the order of candidates matters, all timeouts are 200 ms, and clock rates set the order.
///   A clock at 200% times out after 100 ms.
const PRESETS: &[Preset] = &[
    EXPERIMENT.claim(
        1,
        "apart",
        "replication=none&nodes=2&latency=constant&skip=all&\
         do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP",
    ),
    EXPERIMENT.claim(
        2,
        "same-order",
        "latency=constant&skip=all&do=350ms.reading.S1.temperature.71~\
         350ms.reading.S2.vibration.9~450ms.alert.S1~450ms.reading.S2.energy.40",
    ),
    EXPERIMENT.claim(
        3,
        "leader-crashes",
        "latency=constant&skip=all&do=350ms.alert.S1~0.drop.C-S1.1~396ms.crash.C~\
         1.3s.restart.C",
    ),
    EXPERIMENT.claim(
        4,
        "minority",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5~\
         1.3s.heal",
    ),
    EXPERIMENT.claim(5, "catches-up", "latency=constant"),
    EXPERIMENT.claim(5, "figure-7", paper::FIGURE_7),
    EXPERIMENT.claim(
        6,
        "snapshot",
        "snapshot=3&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.crash.E~450ms.reading.S1.temperature.72~520ms.reading.S1.temperature.73~\
         590ms.reading.S1.temperature.74~660ms.reading.S1.temperature.75~800ms.restart.E",
    ),
    EXPERIMENT.claim(
        7,
        "lost-log",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.damage.E~\
         420ms.crash.E~500ms.restart.E~700ms.alert.S1~1s.repair.E",
    ),
    EXPERIMENT.claim(8, "answer-lost", "latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1"),
    EXPERIMENT.claim(
        8,
        "alert-twice",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.alert.S1~\
         0.dup.S1-C.2",
    ),
    EXPERIMENT.claim(
        9,
        "narrow",
        "workload=election&prevote=off&check_quorum=off&latency=constant&\
         election_most=175ms",
    ),
    EXPERIMENT.claim(
        10,
        "no-prevote",
        "prevote=off&check_quorum=off&latency=constant&skip=all&do=350ms.split.E.A,B,C,D~\
         1.2s.heal",
    ),
    EXPERIMENT.claim(
        10,
        "prevote",
        "check_quorum=off&latency=constant&skip=all&do=350ms.split.E.A,B,C,D~1.2s.heal",
    ),
    EXPERIMENT.claim(11, "figure-8", paper::FIGURE_8_D),
    EXPERIMENT.claim(11, "figure-8-own", paper::FIGURE_8_E),
    EXPERIMENT.claim(
        12,
        "cost",
        "latency=constant&skip=all&do=350ms.reading.S1.temperature.71~\
         450ms.reading.S1.temperature.72~550ms.reading.S1.temperature.73",
    ),
    EXPERIMENT.claim(
        12,
        "cost-nine",
        "nodes=9&latency=constant&skip=all&do=450ms.reading.S1.temperature.71~\
         550ms.reading.S1.temperature.72~650ms.reading.S1.temperature.73",
    ),
    EXPERIMENT.claim(
        13,
        "majority",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.crash.A~\
         400ms.crash.B~440ms.alert.S1~600ms.crash.D~650ms.reading.S1.temperature.60~\
         1.6s.restart.A",
    ),
    EXPERIMENT.claim(
        14,
        "subscribers",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.90~450ms.crash.DB~\
         480ms.alert.S1~600ms.reset.OP~900ms.restart.DB~1.3s.unsubscribe.OP~1.4s.alert.S1",
    ),
    EXPERIMENT.broken(
        "vote-on-disk",
        "mistake=forget-vote&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=100ms.crash.B~150ms.restart.B~0.delay.C-B.1.23ms~220ms.crash.B~222ms.restart.B~\
         227ms.cut.A-C",
    ),
    EXPERIMENT.broken("own-term", paper::FIGURE_8_MISTAKE),
    EXPERIMENT.broken(
        "compare-logs",
        "mistake=no-check&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~200ms.alert.S1~220ms.crash.A~260ms.crash.C~\
         261ms.restart.A~261ms.clock.A.0,400%~340ms.clock.A.0,100%",
    ),
    EXPERIMENT.broken(
        "disk-first",
        "mistake=early-answer&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~200ms.alert.S1~220ms.crash.A~235ms.crash.B",
    ),
    EXPERIMENT.broken(
        "cut-on-conflict",
        "mistake=truncate&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~0.delay.C-B.4.100ms~\
         200ms.alert.S1~220ms.crash.A",
    ),
    EXPERIMENT.broken(
        "committed-only",
        "mistake=uncommitted&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5~\
         1.3s.heal",
    ),
    EXPERIMENT.broken(
        "apply-once",
        "mistake=no-sessions&latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1",
    ),
    EXPERIMENT.broken(
        "ask-before-read",
        "mistake=local-read&check_quorum=off&latency=constant&skip=all&do=320ms.read.OP~\
         400ms.split.C,OP.A,B,D,E,S1,S2,ES,DB~900ms.alert.S2~1.4s.read.OP",
    ),
    EXPERIMENT.claim(
        15,
        "replace",
        "nodes=4&standby=1&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.crash.B~500ms.add.C.D~500ms.remove.C.B~800ms.alert.S1",
    ),
    EXPERIMENT.claim(15, "leaves", "latency=constant&skip=all&do=400ms.remove.C.C~900ms.alert.S1"),
    EXPERIMENT.claim(
        16,
        "disturbs",
        "prevote=off&check_quorum=off&latency=constant&skip=all&do=400ms.remove.C.E~1s.alert.S1",
    ),
    EXPERIMENT.claim(
        16,
        "undisturbed",
        "latency=constant&skip=all&do=400ms.remove.C.E~1s.alert.S1",
    ),
    EXPERIMENT.broken("removed-stands", paper::REMOVED_CAMPAIGNS),
    EXPERIMENT.broken("gap", paper::EMPTY_LOG),
    EXPERIMENT.broken("added-at-once", paper::ADDED_AT_ONCE),
    EXPERIMENT.broken("disjoint", paper::FIGURE_4_3_MISTAKE),
    EXPERIMENT.broken("two-removed", paper::TWO_REMOVED),
    EXPERIMENT.broken("two-changes", paper::TWO_CHANGES_MISTAKE),
    EXPERIMENT.claim(17, "read-index", "latency=constant&skip=all&do=400ms.read.OP"),
    EXPERIMENT.claim(17, "read-lease", "reads=lease&latency=constant&skip=all&do=400ms.read.OP"),
    EXPERIMENT.claim(18, "slow-leader", lease::SLOW_LEADER),
    EXPERIMENT.claim(18, "slow-leader-allowed", lease::SLOW_LEADER_ALLOWED),
    EXPERIMENT.broken("wait-after-restart", lease::RESTARTED_MISTAKE),
    EXPERIMENT.broken("lease-start", lease::LATE_ANSWER_MISTAKE),
    EXPERIMENT.broken("lease-margin", lease::SLOW_LEADER_MISTAKE),
];

const ABOUT: About = About {
    name: "state-machine-replication",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited(
            "Ongaro, Ousterhout",
            "In search of an understandable consensus algorithm (extended version)",
            2014,
        ),
        cited("Ongaro", "Consensus: bridging theory and practice (thesis)", 2014),
        cited(
            "Schneider",
            "Implementing fault-tolerant services using the state machine approach: a tutorial",
            1990,
        ),
        cited("Lamport", "Time, clocks, and the ordering of events in a distributed system", 1978),
        cited(
            "Herlihy, Wing",
            "Linearizability: a correctness condition for concurrent objects",
            1990,
        ),
        cited("Ongaro", "Bug in single-server membership changes (raft-dev)", 2015),
        cited("Howard, Schwarzkopf, Madhavapeddy, Crowcroft", "Raft refloated", 2015),
        cited(
            "Jensen, Howard, Mortier",
            "Examining Raft's behaviour during partial network failures",
            2021,
        ),
        cited("Kingsbury", "Jepsen: etcd and Consul", 2014),
        cited("Kingsbury", "Jepsen: NATS 2.12.1", 2025),
        cited("The etcd authors", "etcd's raft library and its tests", 2013),
    ],
};

impl Lesson for Raft {
    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        Raft::settings()
    }

    fn phrases() -> Phrases {
        Phrases { elsewhere: story::ELSEWHERE, ..text::PHRASES }
    }

    fn exercises() -> &'static str {
        include_str!("exercises.txt")
    }

    fn worksheet() -> &'static str {
        include_str!("worksheet.txt")
    }

    fn statements() -> Statements {
        verdicts::STATEMENTS
    }

    fn presets() -> &'static [Preset] {
        PRESETS
    }

    fn topics() -> &'static [Phrase] {
        text::TOPICS
    }

    fn study() -> Study {
        Study { compare: Some("replication"), measure: "workload=election" }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn checks() -> &'static [Check] {
        checks::CHECKS
    }

    fn checker_covers(&self, _guarantee: &str) -> bool {
        // Nodes measure the time since they heard from a leader, but clocks stand still in a check.
        false
    }

    /// Without replication there are no voters, so standby nodes and leases are disabled.
    fn new(values: &Values) -> Raft {
        let raft = Raft::set(values);
        match replicated(values) {
            true => raft,
            false => Raft { standby: 0, reads: ReadsBy::Index, ..raft },
        }
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network {
            force: Delay::Constant(self.force.unwrap_or_default()),
            ..Network::calm(self.latency.around(self.delay))
        }
    }

    /// Returns an upper bound on how long a run continues after the last intervention.
    /// `Protocol::rests` ends most runs much sooner.
    fn settle(&self) -> Span {
        self.longest_wait()
    }

    /// Whether two participants are linked. A server is linked to every participant except the
    /// database. The event stream is linked to every participant except the sensors.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let (a, b) = (a.min(b), a.max(b));
        let stream = self.stream();
        match (a.0 < self.nodes, b == self.database()) {
            (true, at_database) => !at_database,
            (false, _) => a == stream && b > stream,
        }
    }

    /// Servers measure leases on their own clocks.
    fn keeps_time(&self, node: NodeId) -> bool {
        self.uses_leases() && node.0 < self.nodes
    }

    fn algorithm(&self) -> Algorithm {
        pseudocode::algorithm(self)
    }

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&chapters::STORYBOARD)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(self, shot)
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::parts(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        const READING: &[ArgSpec] = &[
            ArgSpec {
                label: text::WHAT,
                kind: ArgKind::Word(&["temperature", "vibration", "energy"]),
            },
            ArgSpec { label: text::VALUE, kind: ArgKind::Number(-50, 1_000, 85) },
        ];
        const NEW: &[ArgSpec] = &[ArgSpec { label: text::TO_ADD, kind: ArgKind::Node("node") }];
        const OLD: &[ArgSpec] = &[ArgSpec { label: text::TO_REMOVE, kind: ArgKind::Node("node") }];
        let spec = |verb, label, to, args| CommandSpec { verb, label, to, args };
        let mut all = vec![
            spec("reading", text::SEND_READING, "sensor", READING),
            spec("alert", text::SEND_ALERT, "sensor", &[]),
            spec("read", text::READ, "operators", &[]),
            spec("reset", text::RESET, "operators", &[]),
            spec("subscribe", text::SUBSCRIBE, "operators", &[]),
            spec("unsubscribe", text::UNSUBSCRIBE, "operators", &[]),
            spec("damage", text::DAMAGE, "node", &[]),
            spec("repair", text::REPAIR, "node", &[]),
        ];
        // Only a node's first few commands appear as buttons beside it. So if there is a standby
        // node, put `add` before `damage` and `repair`.
        let at = all.len() - if self.standby > 0 { 2 } else { 0 };
        all.insert(at, spec("add", text::ADD, "node", NEW));
        all.push(spec("remove", text::REMOVE, "node", OLD));
        all
    }

    fn usual_node(&self, verb: &str) -> Option<NodeId> {
        self.servers().find(|id| verb == "add" && !self.initial_voters().has(*id))
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("reading", [Arg::Word(what), Arg::Number(value)]) => {
                let quantity = QUANTITIES.into_iter().find(|quantity| quantity.word() == what);
                Ok(Command::Ask(Action::Reading(
                    quantity.ok_or(text::UNKNOWN_QUANTITY)?,
                    *value as i32,
                )))
            }
            ("alert", []) => Ok(Command::Ask(Action::Alert)),
            ("read", []) => Ok(Command::Ask(Action::Read)),
            ("reset", []) => Ok(Command::Ask(Action::Reset)),
            ("subscribe", []) => Ok(Command::Subscribe),
            ("unsubscribe", []) => Ok(Command::Unsubscribe),
            ("damage", []) => Ok(Command::Damage),
            ("repair", []) => Ok(Command::Repair),
            ("add", [Arg::Node(id)]) => Ok(Command::Reconfigure(Change::Add(*id))),
            ("remove", [Arg::Node(id)]) => Ok(Command::Reconfigure(Change::Remove(*id))),
            _ => Err(text::no_command(verb)),
        }
    }

    fn is_routine(message: &Message) -> bool {
        matches!(message, Message::Append { entries, .. } if entries.is_empty())
    }

    /// Only the servers and the first sensor are shown from the start.
    fn joins_later(&self, node: NodeId) -> bool {
        node.0 > self.nodes
    }

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Append { .. }
            | Message::Install { .. }
            | Message::Request { .. }
            | Message::Publish { .. }
            | Message::Report { .. }
            | Message::Reconfigure { .. }
            | Message::Event { .. } => MessageRole::Request,
            Message::Voted { .. }
            | Message::Accepted { .. }
            | Message::Rejected { .. }
            | Message::Reply { .. }
            | Message::Redirect { .. }
            | Message::Published { .. }
            | Message::Reported { .. }
            | Message::Taken { .. }
            | Message::Noted { .. } => MessageRole::Answer,
            Message::Vote { .. } | Message::Subscribe { .. } | Message::Unsubscribe => {
                MessageRole::Question
            }
        }
    }

    /// Returns the message size: 20 bytes of header (from, to, kind, term), 4 per index, term or
    /// number, 16 per entry, 20 for the machine's view, 24 per session, 5 per transition, and 2 for
    /// a configuration.
    fn bytes(message: &Message) -> u64 {
        20 + match message {
            Message::Vote { .. } => 8,
            Message::Voted { .. } | Message::Unsubscribe | Message::Noted { .. } => 1,
            Message::Reconfigure { .. } => 3,
            Message::Append { entries, .. } => 16 + 16 * entries.len() as u64,
            Message::Accepted { .. } => 8,
            Message::Rejected { .. } => 16,
            Message::Install { snapshot, .. } => {
                let machine = &snapshot.machine;
                let sessions = 24 * machine.sessions.len() as u64;
                let voters = if machine.voters.0.is_some() { 2 } else { 0 };
                32 + sessions + 5 * machine.transitions.len() as u64 + voters
            }
            Message::Request { .. } => 9,
            Message::Reply { .. } => 24,
            Message::Redirect { .. } => 6,
            Message::Publish { transitions, .. } => 4 + 5 * transitions.len() as u64,
            Message::Published { .. }
            | Message::Report { .. }
            | Message::Reported { .. }
            | Message::Subscribe { .. }
            | Message::Taken { .. } => 4,
            Message::Event { .. } => 9,
        }
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        story::caption(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::names::title(message))
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        corrections::is_corrected(moment)
    }

    /// A request begins when its client sends it, and completes when the client receives the reply.
    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Asked { op, .. } => Some(Milestone::Begins(*op)),
            Note::Answered { op, .. } => Some(Milestone::Completes(*op)),
            _ => None,
        }
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn flag(&self, note: &Note) -> Option<String> {
        text::flag(note)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(self, world, node)
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        cards::lasting(self, world, node)
    }

    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Timer> {
        cards::awaits(world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
    }

    fn glance(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::summary_card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(run)
    }

    fn theory(&self) -> Vec<Theory> {
        measures::expected(self)
    }
}
