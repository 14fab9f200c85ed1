//! Two-phase commit, illustrated by transfers between accounts on different nodes.
//!
//! The participants hold the accounts, and a coordinator runs each transfer. To *force* a record
//! means to append it to the node's log and wait until it is on disk (fsync). A successful transfer
//! has these steps:
//!
//! 1. The coordinator sends PREPARE to the participants.
//! 2. Each participant validates the transfer, locks its account, forces a PREPARED record and
//!    replies YES. From then on, it must not decide on its own.
//! 3. The coordinator forces a COMMIT record before it notifies any node. This is the commit point.
//! 4. The coordinator sends COMMIT. Each participant forces a COMMIT record, unlocks its account
//!    and replies ACK.
//! 5. After the last ACK, no node will ask for the decision again. The coordinator logs an END
//!    record, and forgets the transaction once that record is on disk.
//!
//! Either all participants commit or none does (Gray 1978; Lampson and Sturgis 1979). The price is
//! blocking: between its yes vote and the decision, a participant is *in doubt*. If the coordinator
//! goes down then, the participant has to wait with its account locked.
//!
//! There are three variants of the basic protocol. Presumed abort saves messages and forced writes
//! (Mohan, Lindsay and Obermarck 1986). Cooperative termination unblocks some participants by
//! asking their peers (Bernstein, Hadzilacos and Goodman 1987). Three-phase commit never blocks,
//! but nodes can disagree when a partition looks like a crash (Skeen 1981).
//!
//! This pattern also models two other ways to avoid blocking. A saga (Garcia-Molina and Salem 1987)
//! has neither votes nor locks, and gives up isolation: see `saga`. A replicated coordinator copies
//! its decision to backups. One of them can then take over, so the participants need not wait for
//! the coordinator: see [`replicas`].
//!
//! The model is simplified. Each participant has one account, which is locked as a whole. There is
//! no read-only optimization, so an audit (which adds up all balances) runs as a full transaction,
//! although it changes nothing. Participants never truncate their logs. Deadlocks are resolved only
//! by the coordinator's timeout for votes. A saga has one coordinator, and each of its steps can be
//! undone.

pub mod algorithm;
mod cards;
mod chapters;
mod compat;
pub mod coordinator;
mod corrections;
mod no_protocol;
mod fingerprint;
pub mod abort_reasons;
pub mod guarantees;
pub(super) mod guide;
pub mod history;
mod measures;
pub mod message;
pub mod nodes;
pub mod participant;
mod pseudocode;
pub mod record;
mod refusal;
pub mod replicas;
mod saga;
mod scene;
#[doc(hidden)]
pub mod story;
mod symmetry;
pub mod termination;
#[cfg(test)]
mod tests;
mod text;
mod transit;
mod verdicts;

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::Shot;
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, Choice, CommandSpec, Cue, Group,
    Lasting, Latency, Lesson, MessageRole, Metric, Milestone, Moment, Param, Params, Phrase,
    Phrases, Preset, Run, Study, Sweep, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::{Setting, settings};
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Delay, Lines, Network, NodeId, OpId, Span, World};
use algorithm::Line;
use message::{Command, Message, Note};
use nodes::COORDINATOR;
use record::{Decision, Tx};
use text::{EXPERIMENTS, MISTAKE, PROTOCOL, SETTINGS};

settings! {
    /// The pattern with its settings.
    pub struct TwoPhaseCommit with SETTINGS {
        /// The commit protocol.
        variant as protocol: Variant, default(|_| Value::Choice(Variant::Basic.word()));
        /// Number of participants, each with one account.
        participants: u16, range(|_| (2, 6)), default(|_| Value::Number(2));
        /// Number of scripted transfers that start at the same time.
        concurrent: u32, range(|_| (1, 4)), default(|_| Value::Number(1));
    }
    and {
        /// The amount of each scripted transfer, in dollars.
        amount: i64 = dollars_param("amount", |_| (1, 1_000_000), |_| Value::Number(1_000)),
            |it: &Values| it.number("amount");
        /// The initial balance of every account, in dollars.
        balance: i64 = dollars_param("balance", |_| (0, 1_000_000), |_| Value::Number(2_500)),
            |it: &Values| it.number("balance");
        /// The distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(10))), |it: &Values| it.span("delay");
        /// The duration of a forced write (fsync).
        force: Span = span_param("force").range(|_| (0, 1_000_000))
            .default(|_| Value::Span(Span::ms(10))), |it: &Values| it.span("force");
        /// The coordinator's timeout for votes.
        vote_timeout: Span =
            timeout_param("vote_timeout", |values| default_timeout(values, 20, 10)),
            |it: &Values| it.span("vote_timeout");
        /// The retry interval for unanswered requests.
        retry: Span = timeout_param("retry", |values| default_timeout(values, 8, 2)),
            |it: &Values| it.span("retry");
        /// Number of nodes that store the coordinator's decisions, including the coordinator.
        coordinators: u16 = <u16 as Setting>::param(phrase_by_id("coordinators", SETTINGS))
            .range(|_| (1, 5)).default(|_| Value::Number(1)).when(can_be_replicated),
            |it: &Values| match can_be_replicated(it) {
                true => <u16 as Setting>::read(it, "coordinators"),
                false => 1,
            };
        /// A deliberately disabled rule. `off` can disable the same rules, but this setting is
        /// older, and its values keep the names that they had in the first release.
        mistake: Mistake = Param::mistake::<Mistake>(), |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
}

fn dollars_param(
    id: &str,
    range: fn(&Values) -> (i64, i64),
    default: fn(&Values) -> Value,
) -> Param {
    <u32 as Setting>::param(phrase_by_id(id, SETTINGS)).range(range).default(default)
}

/// Whether the chosen protocol supports a replicated coordinator. Only the basic and the
/// presumed-abort protocol support one. In the others, replication is useless: either the
/// participants can decide without the coordinator, or there is no vote to decide on.
fn can_be_replicated(values: &Values) -> bool {
    matches!(values.choice("protocol"), Variant::Basic | Variant::PresumedAbort)
}

fn span_param(id: &str) -> Param {
    <Span as Setting>::param(phrase_by_id(id, SETTINGS))
}

/// Returns a timeout parameter.
fn timeout_param(id: &str, default: fn(&Values) -> Value) -> Param {
    span_param(id).group(Group::More).range(|_| (1_000, 60_000_000)).default(default)
}

/// Returns the duration of `delays` mean delays plus `writes` forced writes, clamped to the range
/// of a timeout.
fn default_timeout(values: &Values, delays: u64, writes: u64) -> Value {
    let (delay, force) = (values.span("delay"), values.span("force"));
    Value::Span(Span((delay.0 * delays + force.0 * writes).clamp(1_000, 60_000_000)))
}

choice! {
    /// The commit protocol.
    pub enum Variant with PROTOCOL {
        None = "none";
        Basic = "basic";
        PresumedAbort = "presumed-abort";
        Cooperative = "cooperative";
        ThreePhase = "three-phase";
        Saga = "saga";
    }
}

choice! {
    /// A deliberately disabled rule. The `off` parameter can disable any rule of the algorithm.
    pub enum Mistake with MISTAKE {
        None = "none";
        VoteEarly = "vote-early";
        DecideAlone = "decide-alone";
        SendEarly = "send-early";
        ForgetPrepared = "forget-prepared";
        NoLocks = "no-locks";
    }
}

const EXPERIMENT_TABLE: Experiments = Experiments(EXPERIMENTS);

/// The experiments. Each is a link that demonstrates one of the pattern's numbered claims (`claim`)
/// or shows what goes wrong when a rule is disabled (`broken`).
///
/// The fault times in the links follow the timeline of the default transfer, with constant delays
/// of 10 ms and forced writes of 10 ms. The transfer is requested at 5 ms. PREPARE arrives at 15,
/// PREPARED is durable at 25, and YES arrives at 35. COMMIT is durable at the coordinator at 45. It
/// reaches the participants at 55 and is durable there at 65. Their acknowledgments arrive at 75.
const PRESETS: &[Preset] = &[
    EXPERIMENT_TABLE.claim(1, "both-yes", "latency=constant"),
    EXPERIMENT_TABLE.claim(2, "one-no", "latency=constant&amount=3000"),
    EXPERIMENT_TABLE.claim(
        3,
        "no-protocol",
        "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C",
    ),
    EXPERIMENT_TABLE.claim(
        3,
        "same-crash",
        "latency=constant&do=20ms.crash.C.0~300ms.restart.C~500ms.audit.C",
    ),
    EXPERIMENT_TABLE.claim(4, "node-crashes", "latency=constant&do=20ms.crash.N2~500ms.restart.N2"),
    EXPERIMENT_TABLE.claim(
        4,
        "vote-never-leaves",
        "latency=constant&do=20ms.crash.N2.0~500ms.restart.N2",
    ),
    EXPERIMENT_TABLE.claim(5, "blocked", "latency=constant&do=30ms.crash.C"),
    EXPERIMENT_TABLE.claim(6, "none-told", "latency=constant&do=20ms.crash.C.0~400ms.restart.C"),
    EXPERIMENT_TABLE.claim(6, "one-told", "latency=constant&do=20ms.crash.C.1~400ms.restart.C"),
    EXPERIMENT_TABLE.claim(6, "nothing-saved", "latency=constant&do=30ms.crash.C~400ms.restart.C"),
    EXPERIMENT_TABLE.claim(7, "lost-vote", "latency=constant&do=0.drop.N2-C.1"),
    EXPERIMENT_TABLE.claim(7, "lost-decision", "latency=constant&do=0.drop.C-N2.2"),
    EXPERIMENT_TABLE.claim(8, "two-transfers", "latency=constant&concurrent=2&amount=1500"),
    EXPERIMENT_TABLE.claim(
        9,
        "peer-knows",
        "protocol=cooperative&latency=constant&do=20ms.crash.C.1",
    ),
    EXPERIMENT_TABLE.claim(
        9,
        "peer-has-not-voted",
        "protocol=cooperative&latency=constant&do=0.drop.C-N2.1~30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        9,
        "peers-in-doubt",
        "protocol=cooperative&latency=constant&do=30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        10,
        "three-phase",
        "protocol=three-phase&latency=constant&do=30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        10,
        "three-phase-split",
        "protocol=three-phase&latency=constant&do=50ms.split.C,N1.N2~1.5s.heal",
    ),
    EXPERIMENT_TABLE.claim(11, "six-nodes", "participants=6"),
    EXPERIMENT_TABLE.claim(
        11,
        "presumed-abort",
        "protocol=presumed-abort&latency=constant&amount=3000",
    ),
    EXPERIMENT_TABLE.claim(11, "three-phase-cost", "protocol=three-phase&latency=constant"),
    EXPERIMENT_TABLE.claim(
        12,
        "waits-in-doubt",
        "latency=constant&concurrent=2&do=30ms.crash.C~2s.restart.C",
    ),
    EXPERIMENT_TABLE.broken(
        "log-then-vote",
        "mistake=vote-early&latency=constant&force=30ms&seed=2&do=20ms.crash.N2~200ms.restart.N2",
    ),
    EXPERIMENT_TABLE
        .broken("never-guess", "mistake=decide-alone&latency=constant&do=0.drop.C-N2.2"),
    EXPERIMENT_TABLE.broken(
        "commit-point",
        "mistake=send-early&latency=constant&force=30ms&do=0.drop.C-N2.2~65ms.crash.C~\
         200ms.restart.C",
    ),
    EXPERIMENT_TABLE.broken(
        "lock-again",
        "mistake=forget-prepared&latency=constant&do=30ms.crash.N2~40ms.restart.N2",
    ),
    EXPERIMENT_TABLE.broken("lock", "mistake=no-locks&latency=constant&concurrent=2&amount=1500"),
    EXPERIMENT_TABLE.claim(13, "saga-turns-back", algorithm::SAGA_COMPENSATES),
    EXPERIMENT_TABLE.claim(13, "saga-same-crash", "protocol=saga&latency=constant&do=30ms.crash.C"),
    EXPERIMENT_TABLE.claim(
        13,
        "saga-goes-on",
        "protocol=saga&latency=constant&do=30ms.crash.C~400ms.restart.C",
    ),
    EXPERIMENT_TABLE.claim(
        13,
        "saga-rejected",
        "protocol=saga&participants=3&latency=constant&skip=all&\
         do=5ms.transfer.C.N3.N1.2000~200ms.collect.C.N1.2000",
    ),
    EXPERIMENT_TABLE.claim(14, "saga-audit", "protocol=saga&latency=constant&do=30ms.audit.C"),
    EXPERIMENT_TABLE.claim(
        14,
        "saga-seen",
        "protocol=saga&latency=constant&do=50ms.crash.N2~100ms.transfer.C.N1.N2.2000~\
         1s.restart.N2",
    ),
    EXPERIMENT_TABLE.claim(14, "saga-pending", algorithm::SAGA_SPENDS_PENDING),
    EXPERIMENT_TABLE.broken(
        "pending",
        "protocol=saga&off=pending&participants=3&latency=constant&\
         do=60ms.crash.N3~100ms.transfer.C.N2.N1.2900~1s.restart.N3",
    ),
    EXPERIMENT_TABLE.broken(
        "undo-once",
        "protocol=saga&off=undo-once&latency=constant&\
         do=50ms.crash.N2~1s.restart.N2~0.dup.C-N1.2",
    ),
    EXPERIMENT_TABLE.claim(
        15,
        "three-coordinators",
        "coordinators=3&latency=constant&do=30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        15,
        "commit-is-found",
        "coordinators=3&latency=constant&do=50ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(15, "replication-cost", "coordinators=3&latency=constant"),
    EXPERIMENT_TABLE.broken(
        "ask-majority",
        "coordinators=3&off=ask-majority&latency=constant&\
         do=0.drop.C-N3.1~0.drop.C-N2.2~70ms.crash.C",
    ),
];

const ABOUT: About = About {
    name: "two-phase-commit",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited("Gray", "Notes on data base operating systems", 1978),
        cited("Lampson, Sturgis", "Crash recovery in a distributed data storage system", 1979),
        cited("Skeen", "Nonblocking commit protocols", 1981),
        cited(
            "Mohan, Lindsay, Obermarck",
            "Transaction management in the R* distributed database management system",
            1986,
        ),
        cited(
            "Bernstein, Hadzilacos, Goodman",
            "Concurrency control and recovery in database systems",
            1987,
        ),
        cited("Gray, Lamport", "Consensus on transaction commit", 2006),
        cited("Garcia-Molina, Salem", "Sagas", 1987),
        cited("Lamport", "The part-time parliament", 1998),
        cited(
            "Frank, Zahle",
            "Semantic ACID properties in multidatabases using remote procedure calls and update \
             propagations",
            1998,
        ),
    ],
};

impl Lesson for TwoPhaseCommit {
    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        TwoPhaseCommit::settings()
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
        Study { compare: Some("protocol"), measure: "latency=exponential&concurrent=2" }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn checks() -> &'static [Check] {
        guarantees::CHECKS
    }

    fn checker_covers(&self, guarantee: &str) -> bool {
        !self.is_restorable(guarantee)
    }

    fn new(values: &Values) -> TwoPhaseCommit {
        TwoPhaseCommit::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network {
            force: Delay::Constant(self.force),
            ..Network::calm(self.latency.around(self.delay))
        }
    }

    /// Keeps the run going after the last intervention for long enough that a participant can
    /// request a lost decision several times.
    fn settle(&self) -> Span {
        Span(self.vote_timeout.0 + self.retry.0 * 10)
    }

    fn algorithm(&self) -> Algorithm {
        pseudocode::listing(self)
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
        const FROM: ArgSpec = ArgSpec { label: text::FROM, kind: ArgKind::Node("bank") };
        const TO: ArgSpec = ArgSpec { label: text::TO, kind: ArgKind::Node("bank") };
        const AMOUNT: ArgSpec =
            ArgSpec { label: text::AMOUNT, kind: ArgKind::Number(1, 1_000_000, 1_000) };
        let spec = |verb, label, args| CommandSpec { verb, label, to: "coordinator", args };
        let mut all = vec![
            spec("transfer", text::TRANSFER, &[FROM, TO, AMOUNT]),
            spec("share", text::SHARE, &[FROM, AMOUNT]),
            spec("audit", text::AUDIT, &[]),
        ];
        // `collect` debits several accounts, so it is not offered with `protocol=none`. There, one
        // account could be debited although another cannot pay.
        if self.variant != Variant::None {
            all.push(spec("collect", text::COLLECT, &[TO, AMOUNT]));
        }
        all
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("transfer", [Arg::Node(from), Arg::Node(to), Arg::Number(amount)]) => {
                Ok(Command::Transfer { from: *from, to: *to, amount: *amount })
            }
            ("share", [Arg::Node(from), Arg::Number(amount)]) => {
                Ok(Command::Share { from: *from, amount: *amount })
            }
            ("audit", []) => Ok(Command::Audit),
            ("collect", [Arg::Node(to), Arg::Number(amount)]) => {
                Ok(Command::Collect { to: *to, amount: *amount })
            }
            _ => Err(text::no_command(verb)),
        }
    }

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Prepare { .. }
            | Message::Commit { .. }
            | Message::Abort { .. }
            | Message::Precommit { .. }
            | Message::Move { .. }
            | Message::Compensate { .. }
            | Message::Release { .. }
            | Message::Accept { .. } => MessageRole::Request,
            Message::Yes { .. }
            | Message::No { .. }
            | Message::Ack { .. }
            | Message::Uncertain { .. }
            | Message::Ready { .. }
            | Message::Moved { .. }
            | Message::Refused { .. }
            | Message::Compensated { .. }
            | Message::Released { .. }
            | Message::Promise { .. }
            | Message::Accepted { .. } => MessageRole::Answer,
            Message::Ask { .. } | Message::Ballot { .. } => MessageRole::Question,
        }
    }

    /// Returns the size of a message in bytes: 24 for the header (from, to, kind, transaction), 8
    /// per amount and 2 per node id.
    fn bytes(message: &Message) -> u64 {
        24 + match message {
            Message::Prepare { peers, .. } => 8 + 2 * peers.len() as u64,
            Message::Yes { .. }
            | Message::Move { .. }
            | Message::Moved { .. }
            | Message::Compensate { .. } => 8,
            // A ballot takes 2 bytes, and a decision takes 1 byte.
            Message::Ballot { .. } | Message::Accepted { .. } => 2,
            Message::Accept { .. } => 3,
            Message::Promise { .. } => 5,
            _ => 0,
        }
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        story::describe_step(moment)
    }

    fn message_title(&self, world: &World<Self>, message: &Message) -> Option<String> {
        Some(text::Names::Words(self, world.history()).message(message))
    }

    fn tell_note(&self, world: &World<Self>, note: &Note) -> String {
        text::note(note, text::Names::Words(self, world.history()))
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        corrections::is_corrected(moment)
    }

    /// Marks the start and the end of each transaction. A transaction ends when the coordinator may
    /// forget it, whether it committed or aborted. With presumed abort, an aborted transaction ends
    /// as soon as it is decided.
    fn milestone(&self, note: &Note) -> Option<Milestone> {
        let op = |tx: &Tx| OpId { at: COORDINATOR, number: tx.0 };
        let presumes = self.variant == Variant::PresumedAbort;
        match note {
            Note::Begun { tx, .. } => Some(Milestone::Begins(op(tx))),
            Note::Verdict { tx, decision: Decision::Abort, .. } if presumes => {
                Some(Milestone::Completes(op(tx)))
            }
            Note::Ended { tx, .. } | Note::Denied { tx } => Some(Milestone::Completes(op(tx))),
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

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<Theory> {
        measures::expected(self)
    }
}
