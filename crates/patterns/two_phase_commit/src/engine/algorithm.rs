//! The ids of the pseudocode's lines, and the rules: the lines that the learner can switch off with
//! the `off` or `mistake` setting. The pseudocode itself is in `text/pseudocode.rs`.
//!
//! Each rule names the guarantee that it protects and a run that breaks without it. Many also have
//! a search for the shortest counterexample.

use crate::checks::guarantees::{AGREEMENT, ATOMIC, MONEY, OVERDRAFT, TERMINATION};
use crate::{Mistake, TwoPhaseCommit, Variant};
use lesson::algorithm::{LineEnum, rule_options};
use lesson::kit::tables::{ONE_CRASH, ONE_DUPLICATE, shortest_violation};
use lesson::{Bounds, Rule, TimerModel, lines};
use pieces::rule;
use sim::{Context, Lines};

lines! {
    /// The named lines of the listing, in the order that exports and links use.
    pub(crate) enum Line {
        OnTransfer = "on-transfer",
        SendPrepare = "send-prepare",
        AllVotes = "all-votes",
        AllReady = "all-ready",
        VoteTimeout = "vote-timeout",
        WriteDecision = "write-decision",
        CommitPoint = "commit-point",
        SendDecision = "send-decision",
        SendAgain = "send-again",
        OnQuestion = "on-question",
        PresumeAbort = "presume-abort",
        ReadLog = "read-log",
        OnPrepare = "on-prepare",
        WaitForLock = "wait-for-lock",
        CheckMoney = "check-money",
        Lock = "lock",
        WritePrepared = "write-prepared",
        LogThenVote = "log-then-vote",
        SendYes = "send-yes",
        OnPrecommit = "on-precommit",
        NeverGuess = "never-guess",
        AskPeers = "ask-peers",
        TakeOver = "take-over",
        OnePrecommitted = "one-precommitted",
        NonePrecommitted = "none-precommitted",
        AnswerPeers = "answer-peers",
        RefuseFirst = "refuse-first",
        OnDecision = "on-decision",
        OnlyOnce = "only-once",
        CarryOut = "carry-out",
        LogThenAck = "log-then-ack",
        LockAgain = "lock-again",
        SendDebit = "send-debit",
        SendCredit = "send-credit",
        RepeatMove = "repeat-move",
        RejectDebit = "reject-debit",
        ChangeOnce = "change-once",
        SendDone = "send-done",
        Plan = "plan",
        LogThenStep = "log-then-step",
        SendStep = "send-step",
        AllDone = "all-done",
        TurnBack = "turn-back",
        SendUndo = "send-undo",
        RepeatUndo = "repeat-undo",
        GoOn = "go-on",
        RejectStep = "reject-step",
        DoStep = "do-step",
        Pending = "pending",
        StepDone = "step-done",
        OnCompensate = "on-compensate",
        UndoDone = "undo-done",
        UndoOnce = "undo-once",
        OnRelease = "on-release",
        SendAccept = "send-accept",
        ByMajority = "by-majority",
        KeepDecision = "keep-decision",
        TakeLead = "take-lead",
        AskMajority = "ask-majority",
        ProposeFound = "propose-found",
    }
}

/// Returns the lines that the `off` and `mistake` settings disable.
pub(crate) fn switched_off(lesson: &TwoPhaseCommit) -> Lines {
    let mistake = match lesson.mistake {
        Mistake::None => Lines::NONE,
        Mistake::VoteEarly => Line::LogThenVote.into(),
        Mistake::DecideAlone => Line::NeverGuess.into(),
        Mistake::SendEarly => Line::CommitPoint.into(),
        Mistake::ForgetPrepared => Line::LockAgain.into(),
        Mistake::NoLocks => Line::Lock.into(),
    };
    lesson.off.with(mistake)
}

impl TwoPhaseCommit {
    /// Whether this line of the algorithm is enabled.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }

    /// Highlights `line` in the pseudocode if it is enabled. Typically called when a wait that the
    /// line requires has ended, such as an fsync.
    pub(crate) fn highlight(&self, line: Line, io: &mut Context<'_, Self>) {
        if self.is_enabled(line) {
            io.line(line);
        }
    }

    /// Whether the rule `line`, which would make the node wait here, is disabled. If so, highlights
    /// the line, to show where the rule was skipped.
    pub(crate) fn skips_rule(&self, line: Line, io: &mut Context<'_, Self>) -> bool {
        let is_off = !self.is_enabled(line);
        if is_off {
            io.line(line);
        }
        is_off
    }

    /// Whether the coordinator reads its log after a restart. A saga's coordinator always does; for
    /// the others, the `read-log` rule can be disabled.
    pub(crate) fn reads_log(&self) -> bool {
        self.variant == Variant::Saga || self.is_enabled(Line::ReadLog)
    }
}

/// Returns the first disabled line among the lines that a step has `reached`. The step would have
/// executed that line if it were enabled.
pub(crate) fn first_skipped_line(lesson: &TwoPhaseCommit, reached: Lines) -> Option<Line> {
    let off = switched_off(lesson);
    let is_skipped =
        |line: &Line| off.intersects((*line).into()) && reached.intersects((*line).into());
    Line::ALL.iter().map(|(line, _)| *line).find(is_skipped)
}

/// The values that the `off` parameter accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

const TRANSFER: &[&str] = &["transfer.C.N1.N2.1000"];
/// A transfer of more than the account holds.
const OVERDRAWING_TRANSFER: &[&str] = &["transfer.C.N1.N2.3000"];
/// Timers may fire at any moment.
const TIMEOUTS: Bounds = Bounds { timers: TimerModel::FireAnytime, ..Bounds::NO_FAULTS_OR_TIMERS };
/// Timers may fire at any moment, and one node crashes and restarts.
const TIMEOUTS_AND_CRASH: Bounds = Bounds { timers: TimerModel::FireAnytime, ..ONE_CRASH };

/// Timers may fire at any moment, and one message is duplicated.
const TIMEOUTS_AND_DUPLICATE: Bounds = Bounds { timers: TimerModel::FireAnytime, ..ONE_DUPLICATE };

/// Timers may fire at any moment, and one message is lost.
const TIMEOUTS_AND_LOSS: Bounds = Bounds { max_drops: 1, ..TIMEOUTS };

/// Up to two timers fire, at any moment.
const TWO_TIMEOUTS: Bounds =
    Bounds { timers: TimerModel::AtMost(2), ..Bounds::NO_FAULTS_OR_TIMERS };

/// A run in which a saga's second step times out and the first is compensated.
pub(crate) const SAGA_COMPENSATES: &str =
    "protocol=saga&latency=constant&do=50ms.crash.N2~1s.restart.N2";
/// A run in which a saga credits Node 2, and then times out on crediting the crashed Node 3.
/// Meanwhile, another transfer tries to spend the money that Node 2 received.
pub(crate) const SAGA_SPENDS_PENDING: &str = "protocol=saga&participants=3&latency=constant&\
                                do=60ms.crash.N3~100ms.transfer.C.N2.N1.2900~1s.restart.N3";

/// Every line that can be switched off. A rule's index here is its bit in the value of the `off`
/// parameter, so the order must never change.
pub(crate) static RULES: [Rule; 23] = [
    Rule {
        check: shortest_violation(
            "off=all-votes",
            OVERDRAWING_TRANSFER,
            Bounds::NO_FAULTS_OR_TIMERS,
            AGREEMENT,
            7,
        ),
        ..rule(
            "all-votes",
            AGREEMENT,
            "A node that cannot pay must not be outvoted, so a commit needs a yes from every node \
             (Gray 1978).",
            "amount=3000",
        )
    },
    Rule {
        check: shortest_violation(
            "off=vote-timeout",
            OVERDRAWING_TRANSFER,
            Bounds::NO_FAULTS_OR_TIMERS,
            TERMINATION,
            7,
        ),
        ..rule(
            "vote-timeout",
            TERMINATION,
            "While a vote is missing, the coordinator may still abort. Without a timeout, it \
             waits forever for a vote that never comes (Bernstein, Hadzilacos and Goodman 1987).",
            "do=1ms.crash.N2",
        )
    },
    Rule {
        off: Some(("mistake", "send-early")),
        check: shortest_violation("off=commit-point", TRANSFER, TIMEOUTS_AND_CRASH, AGREEMENT, 12),
        ..rule(
            "commit-point",
            AGREEMENT,
            "What the coordinator has told one node, it must still know after a crash. So the \
             record must reach its disk first, which in two-phase commit is the commit point \
             (Gray 1978).",
            "latency=constant&force=30ms&do=0.drop.C-N2.2~65ms.crash.C~200ms.restart.C",
        )
    },
    rule(
        "send-again",
        TERMINATION,
        "A node's questions may be lost as well. The coordinator may forget a transfer only when \
         every node has the decision (Mohan, Lindsay and Obermarck 1986).",
        "latency=constant&do=0.drop.C-N2.2~40ms.cut.N2-C",
    ),
    rule(
        "presume-abort",
        TERMINATION,
        "Without COMMIT on disk, no node was told to commit. So ABORT is a safe answer, not a \
         guess (Mohan, Lindsay and Obermarck 1986). In three-phase commit, PRECOMMIT must be \
         missing, too.",
        "latency=constant&do=30ms.crash.C~200ms.restart.C",
    ),
    Rule {
        check: shortest_violation("off=read-log", TRANSFER, TIMEOUTS_AND_CRASH, AGREEMENT, 12),
        ..rule(
            "read-log",
            AGREEMENT,
            "Without its log, a restarted coordinator could tell one node to abort what another \
             has committed (Gray 1978).",
            "latency=constant&do=20ms.crash.C.1~200ms.restart.C",
        )
    },
    Rule {
        check: shortest_violation(
            "off=check-money",
            OVERDRAWING_TRANSFER,
            Bounds::NO_FAULTS_OR_TIMERS,
            OVERDRAFT,
            9,
        ),
        ..rule(
            "check-money",
            OVERDRAFT,
            "The vote is the last moment at which a node can say no, so it has to check everything \
             before it (Gray 1978).",
            "amount=3000",
        )
    },
    Rule {
        off: Some(("mistake", "no-locks")),
        ..rule(
            "lock",
            OVERDRAFT,
            "What was checked must stay true until the decision, or two transfers spend the same \
             money (Eswaran, Gray, Lorie and Traiger 1976).",
            "concurrent=2&amount=1500",
        )
    },
    Rule {
        off: Some(("mistake", "vote-early")),
        check: shortest_violation("off=log-then-vote", TRANSFER, ONE_CRASH, MONEY, 8),
        ..rule(
            "log-then-vote",
            MONEY,
            "A yes is a promise to commit, and a crash must not erase a promise (Gray 1978).",
            "latency=constant&force=30ms&seed=2&do=20ms.crash.N2~200ms.restart.N2",
        )
    },
    Rule {
        off: Some(("mistake", "decide-alone")),
        check: shortest_violation("off=never-guess", TRANSFER, TIMEOUTS, AGREEMENT, 9),
        ..rule(
            "never-guess",
            AGREEMENT,
            "A node in doubt that guesses may contradict the others. Some systems allow this \
             heuristic decision in an emergency, and report the damage as “heuristic mixed” \
             (X/Open 1991).",
            "do=0.drop.C-N2.2",
        )
    },
    rule(
        "one-precommitted",
        AGREEMENT,
        "If one node is ready to commit, the coordinator may have committed before it fell silent \
         (Skeen 1981).",
        "protocol=three-phase&latency=constant&do=80ms.crash.C.0~1s.restart.C",
    ),
    rule(
        "none-precommitted",
        TERMINATION,
        "If no running node is ready to commit and silence means a crash, none has committed. So \
         the nodes can abort instead of waiting (Skeen 1981).",
        "protocol=three-phase&latency=constant&do=30ms.crash.C",
    ),
    Rule {
        check: shortest_violation("off=only-once", TRANSFER, ONE_DUPLICATE, MONEY, 11),
        ..rule(
            "only-once",
            MONEY,
            "Networks repeat messages, and the coordinator does so on purpose. A node must \
             recognize a decision that it has carried out (Helland 2012).",
            "do=0.dup.C-N1.2",
        )
    },
    rule(
        "log-then-ack",
        AGREEMENT,
        "After the last ACK the coordinator forgets the transfer, so from then on only the node's \
         own log remembers it (Mohan, Lindsay and Obermarck 1986).",
        "participants=3&latency=constant&do=54ms.crash.N1.1~80ms.transfer.C.N2.N3.100~\
         200ms.restart.N1",
    ),
    Rule {
        off: Some(("mistake", "forget-prepared")),
        check: shortest_violation("off=lock-again", TRANSFER, ONE_CRASH, MONEY, 11),
        ..rule(
            "lock-again",
            MONEY,
            "After a restart, a prepared node must lock its account again. Otherwise it forgets a \
             transfer that it has promised (PostgreSQL documentation, PREPARE TRANSACTION).",
            "latency=constant&do=30ms.crash.N2~40ms.restart.N2",
        )
    },
    Rule {
        check: shortest_violation("protocol=saga&off=log-then-step", TRANSFER, ONE_CRASH, MONEY, 3),
        ..rule(
            "log-then-step",
            MONEY,
            "After the first step, only the saga's log knows where the money belongs. So it has \
             to survive a crash of the coordinator (Garcia-Molina and Salem 1987).",
            "protocol=saga&latency=constant&do=30ms.crash.C~300ms.restart.C",
        )
    },
    Rule {
        check: shortest_violation(
            "protocol=saga&retry=1s&off=turn-back",
            TRANSFER,
            TIMEOUTS,
            ATOMIC,
            4,
        ),
        ..rule(
            "turn-back",
            ATOMIC,
            "A step that is committed cannot be aborted any more. Only a compensation can undo it \
             (Garcia-Molina and Salem 1987).",
            SAGA_COMPENSATES,
        )
    },
    Rule {
        check: shortest_violation(
            "protocol=saga&off=repeat-undo",
            TRANSFER,
            TIMEOUTS_AND_LOSS,
            MONEY,
            6,
        ),
        ..rule(
            "repeat-undo",
            MONEY,
            "An attempt at a compensation can fail, so it is repeated until it succeeds: nothing \
             else can undo the step (Garcia-Molina and Salem 1987).",
            "protocol=saga&latency=constant&do=50ms.crash.N2~1s.restart.N2~0.drop.C-N1.2",
        )
    },
    rule(
        "pending",
        OVERDRAFT,
        "Nothing is locked, so others could spend money that is taken back later. A mark on it, \
         called a semantic lock, forbids that (Frank and Zahle 1998).",
        SAGA_SPENDS_PENDING,
    ),
    Rule {
        check: shortest_violation("protocol=saga&off=undo-done", TRANSFER, TIMEOUTS, MONEY, 5),
        ..rule(
            "undo-done",
            MONEY,
            "A compensation can arrive before the step that it should undo, because networks \
             reorder messages. Then that step must never be done.",
            SAGA_COMPENSATES,
        )
    },
    Rule {
        check: shortest_violation(
            "protocol=saga&off=undo-once",
            TRANSFER,
            TIMEOUTS_AND_DUPLICATE,
            MONEY,
            7,
        ),
        ..rule(
            "undo-once",
            MONEY,
            "The coordinator repeats compensations, and so may the network. A node must recognize \
             one that it has applied (Helland 2012).",
            "protocol=saga&latency=constant&do=50ms.crash.N2~1s.restart.N2~0.dup.C-N1.2",
        )
    },
    rule(
        "by-majority",
        AGREEMENT,
        "Any two majorities share a node. So a coordinator that asks one later finds the decision \
         (Lamport 1998; Gray and Lamport 2006).",
        "coordinators=3&latency=constant&\
         do=0.drop.C-N3.1~0.drop.C-N4.1~0.drop.C-N2.2~36ms.crash.C",
    ),
    Rule {
        check: shortest_violation(
            "coordinators=3&off=ask-majority",
            TRANSFER,
            TWO_TIMEOUTS,
            AGREEMENT,
            18,
        ),
        ..rule(
            "ask-majority",
            AGREEMENT,
            "The old coordinator may have told a node its decision. Only a majority together \
             surely knows it (Lamport 1998; Gray and Lamport 2006).",
            "coordinators=3&latency=constant&do=0.drop.C-N3.1~0.drop.C-N2.2~70ms.crash.C",
        )
    },
];
