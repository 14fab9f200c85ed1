//! The text that the learner reads in this pattern. This file holds the text for settings,
//! experiments, rules, model checks and metrics. The submodules hold the text for node cards,
//! events, guarantees and the story.
//!
//! Fixed text is kept in tables, where each entry has a stable id. Its wording can therefore change
//! without breaking links or tests. Text that depends on a run comes from functions, which take the
//! relevant facts as arguments. The callers of those functions decide when a text is shown.

pub(super) mod card;
mod events;
mod guarantees;
mod names;
pub(super) mod replicas;
pub(super) mod saga;
mod story;

use super::message::Command;
use super::record::money;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, Phrases, TradeOff, phrase};
use crate::patterns::kit::tables::{bad, good};

pub(super) use events::{COORDINATOR, flag, note, on_disk, timer_fires};
pub use events::{account, node, signed};
pub(super) use guarantees::{broken, open, unless};
pub(super) use names::{Names, tx_name};
pub(super) use story::*;

// The pattern.

pub(super) const TITLE: &str = "Two-phase commit";
pub(super) const SCENARIO: &str = "Bank transfers";
pub(super) const IDEA: &str = "\
One machine debits your account, and the machine that should credit the other account crashes. \
Follow a transfer step by step, crash any node you like, and see why no money is lost and who has \
to wait for that.";
pub(super) const OMITTED: &str = "\
Every node keeps one account, which is locked as a whole. An audit is an ordinary transaction that \
changes nothing. The logs of the nodes grow for ever, and a deadlock ends by the vote timeout. \
A saga has one coordinator, and each of its steps can be undone. Copies of the coordinator keep \
every decision for ever. \
Under presumed abort a node forces its no to disk, too, where Mohan, Lindsay and Obermarck force \
none: here the network may repeat a request after a crash.";

pub(super) const TRADE_OFFS: &[TradeOff] = &[
    good(1, "All nodes carry out a transfer, or none does"),
    good(2, "A single no stops it everywhere"),
    good(3, "No money is lost between debit and credit"),
    good(6, "After a crash at any moment, the logs decide"),
    good(8, "Locks keep transfers from spending the same money"),
    bad(5, "Nodes have to wait while the coordinator is down"),
    bad(9, "Asking other nodes helps only if one of them knows"),
    bad(10, "A protocol that never waits disagrees when the network splits"),
    bad(11, "It takes two round trips and forced writes at every node"),
    bad(12, "Other transfers queue behind an account in doubt"),
    good(13, "A saga locks no account while it waits for another node"),
    bad(14, "In a saga, others see money that is taken back later"),
    good(15, "If 3 nodes keep the decision, a crash of one costs only a timeout"),
];

// Settings: the label in the form, and a description.

pub(super) const SETTINGS: &[Phrase] = &[
    phrase("protocol", "Protocol", "How the nodes agree on a transfer, and what they write down"),
    phrase("participants", "Participants", "How many nodes there are, with one account each"),
    phrase(
        "coordinators",
        "Coordinators",
        "How many nodes keep the coordinator's decision, so that another one can take over",
    ),
    phrase("concurrent", "Transfers at once", "How many transfers begin at the same moment"),
    phrase("amount", "Amount, $", "How much money a transfer of the story moves"),
    phrase("balance", "Balance, $", "How much money every account holds at the start"),
    phrase("force", "Forced write", "How long it takes to force a record to disk"),
    phrase(
        "vote_timeout",
        "Vote timeout",
        "How long the coordinator waits for votes before it aborts",
    ),
    phrase("retry", "Retry", "How long a node waits for an answer before it asks or tells again"),
];

pub(super) const PROTOCOL: &[(&str, &str)] = &[
    ("none", "debit first, then credit, without votes and without a decision"),
    ("basic", "two-phase commit: every decision is forced to disk and acknowledged"),
    ("presumed-abort", "an abort is neither forced to disk nor acknowledged"),
    ("cooperative", "basic, and a node in doubt also asks the other nodes"),
    ("three-phase", "one more round, and the nodes can decide without the coordinator"),
    ("saga", "no locks: each node commits its step at once, and compensations undo it"),
];

pub(super) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("vote-early", "a node votes yes before PREPARED is on disk"),
    ("decide-alone", "a node in doubt gives up waiting and aborts"),
    ("send-early", "COMMIT is sent before it is on disk"),
    ("forget-prepared", "a node that restarts forgets what it had prepared"),
    ("no-locks", "a node checks its balance without locking the account"),
];

// Experiments: a title, and a hint on what to watch.

pub(super) const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "both-yes",
        "Both nodes vote yes, so both commit",
        "Watch the order: each node saves PREPARED before it votes, and the coordinator saves \
         COMMIT before it tells the nodes. Then $1,000 moves from A to B.",
    ),
    phrase(
        "one-no",
        "One account holds too little, so no account changes",
        "The transfer is $3,000, but A holds $2,500. Watch Node 1 vote no, and Node 2 give up what \
         it had prepared.",
    ),
    phrase(
        "no-protocol",
        "Without a protocol, a crash loses $1,000",
        "The coordinator crashes after the debit and before the credit. It has written nothing \
         down, so the audit at 400 ms finds $1,000 less.",
    ),
    phrase(
        "same-crash",
        "With two-phase commit, the same crash loses nothing",
        "The coordinator crashes before its next message. Watch its restart at 300 ms: the log \
         says what is left to do, and the audit finds all the money.",
    ),
    phrase(
        "node-crashes",
        "A node crashes while it prepares, so both abort",
        "The vote of Node 2 never comes. The coordinator has promised nothing yet, so it aborts \
         when the time for votes is up.",
    ),
    phrase(
        "vote-never-leaves",
        "A node crashes between its record and its vote",
        "PREPARED is on the disk of Node 2, but its YES never leaves. Watch its restart at 500 ms: \
         it is in doubt, asks, and is told to abort.",
    ),
    phrase(
        "blocked",
        "The coordinator crashes, and both nodes are stuck",
        "Both nodes have voted yes. Watch them ask again and again: neither may decide, and both \
         accounts stay locked.",
    ),
    phrase(
        "none-told",
        "COMMIT is on disk, but no node has been told",
        "The coordinator crashes between the record and its first message. At 400 ms it reads \
         COMMIT in its log and tells both nodes.",
    ),
    phrase(
        "one-told",
        "COMMIT is on disk, and one node has been told",
        "The coordinator crashes between its two messages. Node 1 commits, and Node 2 stays in \
         doubt until the coordinator is back at 400 ms.",
    ),
    phrase(
        "nothing-saved",
        "No decision is on disk, so the answer is ABORT",
        "The coordinator restarts with an empty log. It may answer ABORT, because it has never \
         told a node to commit.",
    ),
    phrase(
        "lost-vote",
        "A vote is lost, so both nodes abort",
        "The coordinator has one vote of two. It has promised nothing yet, so it aborts when the \
         time for votes is up.",
    ),
    phrase(
        "lost-decision",
        "A decision is lost, so the node asks for it",
        "COMMIT does not reach Node 2. Watch the node at 125 ms: it does not guess, but asks the \
         coordinator.",
    ),
    phrase(
        "two-transfers",
        "Two transfers of $1,500 cannot share $2,500",
        "Transfer 2 has to wait until Transfer 1 is decided. Then Node 1 checks it against the \
         money that is left, and votes no.",
    ),
    phrase(
        "peer-knows",
        "Asking another node helps if it knows the decision",
        "The coordinator has told only Node 1 when it crashes. Watch Node 2 ask Node 1, and \
         commit.",
    ),
    phrase(
        "peer-has-not-voted",
        "Asking another node helps if it has not voted yet",
        "The request to Node 2 was lost, so Node 2 has promised nothing. When Node 1 asks, Node 2 \
         aborts, and can never vote yes later.",
    ),
    phrase(
        "peers-in-doubt",
        "Asking does not help if all nodes are in doubt",
        "Each node learns only that the other one does not know, either. Both have to wait as long \
         as the coordinator is down.",
    ),
    phrase(
        "three-phase",
        "Three-phase commit goes on without the coordinator",
        "Watch Node 1 take over after 0.4 s. No node was told to get ready, so none can have \
         committed, and it is safe to abort.",
    ),
    phrase(
        "three-phase-split",
        "Three-phase commit disagrees when the network splits",
        "Node 2 is cut off at 50 ms, and each side takes the other for crashed. Watch Node 1 \
         commit and Node 2 abort.",
    ),
    phrase(
        "six-nodes",
        "With six nodes, a transfer takes 24 messages",
        "Each node takes part in 4 messages and forces 2 records to disk. The coordinator forces 1 \
         more, which makes 13.",
    ),
    phrase(
        "presumed-abort",
        "With presumed abort, an abort costs less",
        "The coordinator forces no ABORT to disk, and no node acknowledges it. Compare the \
         messages with those of the basic protocol.",
    ),
    phrase(
        "three-phase-cost",
        "Three-phase commit takes one more round trip",
        "Nothing goes wrong here. All the same, each node takes part in 6 messages instead of 4 \
         and forces 3 records instead of 2.",
    ),
    phrase(
        "waits-in-doubt",
        "A transfer waits behind an account in doubt",
        "Transfer 1 is in doubt, so both accounts stay locked. Watch Transfer 2 wait until the \
         coordinator is back at 2 s. Then change the time of the restart.",
    ),
    phrase(
        "log-then-vote",
        "Broken rule: a node votes before it saves PREPARED",
        "Node 2 votes yes, crashes, and remembers nothing. Account A pays, but B gets nothing.",
    ),
    phrase(
        "never-guess",
        "Broken rule: a node in doubt decides alone",
        "COMMIT does not reach Node 2. Watch it give up waiting at 125 ms: it aborts what Node 1 \
         has committed.",
    ),
    phrase(
        "commit-point",
        "Broken rule: COMMIT is sent before it is on disk",
        "The coordinator crashes at 65 ms and forgets its decision. Then it tells Node 2 to abort \
         what Node 1 has committed.",
    ),
    phrase(
        "lock-again",
        "Broken rule: a restart forgets what was prepared",
        "Node 2 restarts at 40 ms and neither locks its account nor asks. When COMMIT arrives, it \
         does not know the transfer.",
    ),
    phrase(
        "lock",
        "Broken rule: the account is not locked",
        "Both transfers find $2,500, and both take $1,500. Watch the balance of Node 1 fall below \
         0.",
    ),
    phrase(
        "saga-turns-back",
        "A step of a saga fails, so the one before it is undone",
        "Node 2 crashes before its credit. Watch the coordinator give up after 0.3 s: Node 1 gets \
         its $1,000 back without waiting for Node 2.",
    ),
    phrase(
        "saga-same-crash",
        "With a saga, the crash that blocks both nodes locks nothing",
        "The coordinator crashes at 30 ms, for good. No account is locked and no node is in doubt, \
         but $1,000 has left A and waits for the coordinator.",
    ),
    phrase(
        "saga-goes-on",
        "A saga goes on after its coordinator has restarted",
        "Watch the restart at 400 ms. The log says which steps there are, and Node 1 answers DONE \
         again without paying twice.",
    ),
    phrase(
        "saga-rejected",
        "One account cannot pay, so the other gets its money back",
        "A collects $1,000 each from B and C. B pays, but C holds only $500. Watch the \
         compensation at Node 2.",
    ),
    phrase(
        "saga-audit",
        "During a saga, an audit finds $1,000 too little",
        "The audit at 30 ms reads Node 1 after the debit and Node 2 before the credit. No money is \
         lost, but the audit sees a transfer that is half done.",
    ),
    phrase(
        "saga-seen",
        "A transfer is rejected for money that comes back",
        "At 100 ms, A holds $1,500 and cannot pay $2,000. Soon after, the first transfer is undone \
         and A holds $2,500 again.",
    ),
    phrase(
        "saga-pending",
        "Money that may be taken back cannot be spent yet",
        "B has received $500, and the transfer is not complete. Watch Node 2 at 120 ms: it rejects \
         a payment of $2,900, so the compensation finds the $500.",
    ),
    phrase(
        "pending",
        "Broken rule: B spends money before it is taken back",
        "B has received $500 that is not marked as pending, and spends it. Then the transfer is \
         undone. Watch the balance of Node 2 fall below 0.",
    ),
    phrase(
        "three-coordinators",
        "With 3 coordinators, the same crash blocks no node for long",
        "The coordinator crashes before the votes arrive. Watch Node 3 take over at 435 ms: a \
         majority has no COMMIT, so both nodes abort and unlock their accounts.",
    ),
    phrase(
        "commit-is-found",
        "Another coordinator finds COMMIT and completes it",
        "The coordinator crashes while its decision is on the way to Node 3 and Node 4. Watch \
         Node 3 find COMMIT, and both nodes commit.",
    ),
    phrase(
        "replication-cost",
        "3 coordinators cost 4 more messages and a round trip",
        "Nothing goes wrong here. All the same, the coordinator has to wait for the disk of \
         another node before it may tell the decision.",
    ),
    phrase(
        "ask-majority",
        "Broken rule: a new coordinator decides without asking",
        "Node 1 has committed when the coordinator crashes. Node 3 takes over, knows nothing of \
         it, and lets Node 2 abort.",
    ),
    phrase(
        "undo-once",
        "Broken rule: a compensation is applied twice",
        "The network delivers UNDO to Node 1 twice. Watch the balance of A: it gets its \
         $1,000 back two times.",
    ),
];

/// The headings that group the experiments. Each has the id of the first experiment in its group.
pub(super) const TOPICS: &[Phrase] = &[
    phrase("both-yes", "All or nothing", "A transfer changes every account or none."),
    phrase("node-crashes", "Crashes", "The logs decide what happens after a crash at any step."),
    phrase(
        "lost-vote",
        "Lost messages and locks",
        "Timeouts, retries and locks keep a transfer safe.",
    ),
    phrase(
        "peer-knows",
        "Deciding without the coordinator",
        "Nodes in doubt ask each other, or use three-phase commit.",
    ),
    phrase(
        "six-nodes",
        "What a commit costs",
        "Every transfer takes messages, disk writes and time under lock.",
    ),
    phrase(
        "log-then-vote",
        "Broken rules",
        "Each run leaves out one rule, to show why it is needed.",
    ),
    phrase(
        "saga-turns-back",
        "Sagas",
        "Each step is committed at once, and compensations undo it.",
    ),
    phrase(
        "saga-audit",
        "The risks of a saga",
        "Without locks, others see a transfer that is half done.",
    ),
    phrase(
        "three-coordinators",
        "A replicated coordinator",
        "A majority of the coordinators keeps the decision, so another one can take over.",
    ),
];

// Commands.

pub(super) const FROM: &str = "from";
pub(super) const TO: &str = "to";
pub(super) const AMOUNT: &str = "amount";
pub(super) const TRANSFER: &str = "Transfer";
pub(super) const SHARE: &str = "Share among all others";
pub(super) const AUDIT: &str = "Add up all balances";
pub(super) const COLLECT: &str = "Collect from all others";

pub(super) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

pub(super) fn describe_command(command: &Command) -> String {
    match command {
        Command::Transfer { from, to, amount } => format!(
            "A customer orders a transfer of {} from {} to {}.",
            money(*amount),
            account(*from),
            account(*to)
        ),
        Command::Share { from, amount } => format!(
            "A customer shares {} of {} among all other accounts.",
            money(*amount),
            account(*from)
        ),
        Command::Audit => "The bank orders an audit: the sum of all balances.".to_string(),
        Command::Collect { to, amount } => format!(
            "A customer collects {} for {} from all other accounts.",
            money(*amount),
            account(*to)
        ),
    }
}

// Rules of the algorithm: why each line exists.

pub(super) const RULES: &[(&str, &str)] = &[
    (
        "all-votes",
        "A node that cannot pay cannot be outvoted: this is a veto, not a majority (Gray 1978).",
    ),
    (
        "vote-timeout",
        "Before it has decided, the coordinator may still abort. So no node has to wait for a vote \
         that never comes (Bernstein, Hadzilacos and Goodman 1987).",
    ),
    (
        "commit-point",
        "What the coordinator has told one node, it must still know after a crash. So the forced \
         record is the commit point (Gray 1978).",
    ),
    (
        "send-again",
        "A node's questions may be lost as well. The coordinator may forget a transfer only when \
         every node has the decision (Mohan, Lindsay and Obermarck 1986).",
    ),
    (
        "presume-abort",
        "Without COMMIT on disk, no node was told to commit. So ABORT is a safe answer, not a \
         guess (Mohan, Lindsay and Obermarck 1986).",
    ),
    (
        "read-log",
        "Without its log, a restarted coordinator could tell one node to abort what another has \
         committed (Gray 1978).",
    ),
    (
        "check-money",
        "The vote is the last moment at which a node can say no, so it has to check everything \
         before it (Gray 1978).",
    ),
    (
        "lock",
        "What was checked must stay true until the decision, or two transfers spend the same money \
         (Eswaran, Gray, Lorie and Traiger 1976).",
    ),
    (
        "log-then-vote",
        "A yes is a promise to commit, and a crash must not erase a promise (Gray 1978).",
    ),
    (
        "never-guess",
        "Some systems allow such a guess in an emergency. They call it a heuristic decision and \
         report the damage as “heuristic mixed” (X/Open 1991).",
    ),
    (
        "one-precommitted",
        "If one node is ready to commit, the coordinator may have committed before it fell silent \
         (Skeen 1981).",
    ),
    (
        "none-precommitted",
        "If no node is ready to commit, none has committed. So the nodes can abort instead of \
         waiting (Skeen 1981).",
    ),
    (
        "only-once",
        "Networks repeat messages, and the coordinator does so on purpose. A node must recognize a \
         decision that it has carried out (Helland 2012).",
    ),
    (
        "log-then-ack",
        "After the last ACK the coordinator forgets the transfer, so from then on only the node's \
         own log remembers it (Mohan, Lindsay and Obermarck 1986).",
    ),
    (
        "lock-again",
        "A prepared transfer outlives a restart together with its lock, until the node learns the \
         decision (PostgreSQL documentation, PREPARE TRANSACTION).",
    ),
    (
        "log-then-step",
        "After the first step, only this log knows where the money belongs. So it has to survive a \
         crash of the coordinator (Garcia-Molina and Salem 1987).",
    ),
    (
        "turn-back",
        "A step that is committed cannot be aborted any more. Only a compensation can undo it \
         (Garcia-Molina and Salem 1987).",
    ),
    (
        "repeat-undo",
        "A compensation may come late, but it must not fail: there is nothing left that could undo \
         half of it (Garcia-Molina and Salem 1987).",
    ),
    (
        "pending",
        "Nothing is locked, so others could spend money that is taken back later. A mark on it, \
         called a semantic lock, forbids that (Frank and Zahle 1998).",
    ),
    (
        "undo-done",
        "A compensation can arrive before the step that it should undo, because networks reorder \
         messages. Then that step must never be done.",
    ),
    (
        "undo-once",
        "The coordinator repeats compensations, and so may the network. A node must recognize one \
         that it has applied (Helland 2012).",
    ),
    (
        "by-majority",
        "Any two majorities share a node. So a coordinator that asks one later finds the decision \
         (Lamport 1998; Gray and Lamport 2006).",
    ),
    (
        "ask-majority",
        "The old coordinator may have told a node its decision. Only a majority together surely \
         knows it (Lamport 1998; Gray and Lamport 2006).",
    ),
];

// Titles of the model checks.

const CHECKS: &[Phrase] = &[
    phrase("basic-agrees", "Basic: all nodes agree, with a crash and a restart", ""),
    phrase(
        "presumed-abort-agrees",
        "Presumed abort: all nodes agree, with two crashes and restarts",
        "",
    ),
    phrase("basic-keeps-money", "Basic: no money is lost, with a crash and a restart", ""),
    phrase(
        "cooperative-agrees",
        "Cooperative: all nodes agree, whatever messages and timers do",
        "",
    ),
    phrase("no-protocol", "Without a protocol, a crash loses money on its way", ""),
    phrase("blocked", "Basic: the coordinator crashes, and a node stays in doubt", ""),
    phrase(
        "three-phase-disagrees",
        "Three-phase: silence is taken for a crash, and the nodes disagree",
        "",
    ),
    phrase("never-guess", "Broken rule: a node in doubt decides alone", ""),
    phrase("lock-again", "Broken rule: a restart forgets what was prepared", ""),
    phrase("copies-agree", "3 coordinators: all nodes agree, with a crash", ""),
    phrase("takes-over", "3 coordinators: one crashes, another takes over, and all agree", ""),
    phrase("saga-atomic", "Saga: all steps or none, with a crash and a restart", ""),
    phrase("saga-keeps-money", "Saga: no money is lost, with a crash and a restart", ""),
    phrase("saga-seen", "Saga: an audit sees a transfer that is half done", ""),
    phrase("three-agree", "3 participants: all nodes agree, with a crash and a restart", ""),
];

/// Returns the title of the check with this id.
pub(super) const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}

// Metrics.

/// The metrics of a run, as pairs of the name in exports and the label on the page.
pub(super) const METRICS: &[(&str, &str)] = &[
    ("committed", "Transfers committed"),
    ("aborted", "Transfers aborted"),
    ("messages", "Messages per transaction"),
    ("forced_writes", "Forced writes per transaction"),
    ("commit_ms", "Until the coordinator announces COMMIT, ms"),
    ("everywhere_ms", "From the order to commit everywhere, ms"),
    ("in_doubt_ms", "Time in doubt, all nodes, ms"),
    ("longest_doubt_ms", "Longest time in doubt, ms"),
    ("queued_ms", "Time waiting for locks, ms"),
    ("longest_queued_ms", "Longest wait for a lock, ms"),
    ("undecided", "Prepared and undecided at the end"),
    ("money", "All money, $"),
    ("audit", "Found by the last audit, $"),
    ("lowest", "Lowest balance, $"),
    ("in_no_account", "Money in no account at the end, $"),
];

pub(super) const COUNT_FORMULA: &str = "counted in the protocol: rounds × participants";
pub(super) const PARALLEL_FORMULA: &str =
    "the slowest of all round trips, and the forced writes in a row";
pub(super) const SEQUENTIAL_FORMULA: &str =
    "a round trip and a forced write for each step, all in a row";

/// Sweeps: a title, and a hint on what to watch.
pub(super) const SWEEPS: &[Phrase] = &[
    phrase(
        "cost",
        "What a transfer costs with more participants",
        "The coordinator has to ask each participant, hear from it and tell it, and each forces \
         two records to disk. A third phase adds one more round of all that.",
    ),
    phrase(
        "time",
        "How long a transfer takes with more participants",
        "All participants are asked at once, and the slowest one decides. So the time grows \
         slowly, but a third phase takes twice as long.",
    ),
];

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: guarantees::GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: guarantees::EXPORTED,
    elsewhere: &[],
};
