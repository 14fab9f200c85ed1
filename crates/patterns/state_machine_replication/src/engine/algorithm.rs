//! The ids of the pseudocode lines, and the rules. A rule is a line that the user can switch off,
//! directly or through a setting such as "PreVote". The pseudocode's text is in
//! `text/pseudocode.rs`.
//!
//! The engine uses the ids to report which lines a step ran. Each rule names the guarantee that it
//! protects, and an example run in which that guarantee breaks without the rule.

use crate::checks::guarantees::{
    ALONE, CAN_COMMIT, COMPLETE, COPIED, DURABLE, ELECTED, HEARD, IN_ORDER, LINEARIZABLE,
    NOT_DEPOSED, ONCE, ONE_VOTE,
};
use crate::checks::lease_runs::{LATE_ANSWER, RESTARTED, SLOW_LEADER_ALLOWED};
use crate::checks::model_checks::{
    DISRUPTIVE_SERVER, EMPTY_VOTER, FIGURE_8, LEASE_AND_RESTART, TWO_LEADERS, crash, duplicate,
    leased, small, timers,
};
use crate::checks::paper::{FIGURE_4_3, FIGURE_8_D, TWO_CHANGES};
use crate::{Mistake, Raft, Replication};
use lesson::algorithm::{LineEnum, rule_options};
use lesson::kit::tables::shortest_violation;
use lesson::{Rule, Switch, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The lines of the pseudocode, from top to bottom.
    pub enum Line {
        LaterTerm = "later-term",
        CommittedOnly = "committed-only",
        ApplyOnce = "apply-once",
        Snapshot = "snapshot",
        RandomTimeout = "random-timeout",
        AskFirst = "ask-first",
        OnVote = "on-vote",
        HearsLeader = "hears-leader",
        WaitAfterRestart = "wait-after-restart",
        OneVote = "one-vote",
        CompareLogs = "compare-logs",
        VoteOnDisk = "vote-on-disk",
        OnAppend = "on-append",
        EntryBefore = "entry-before",
        CutOnConflict = "cut-on-conflict",
        AppendNew = "append-new",
        DiskFirst = "disk-first",
        Stand = "stand",
        Win = "win",
        EmptyEntry = "empty-entry",
        OnRequest = "on-request",
        SendHeartbeat = "send-heartbeat",
        OwnTerm = "own-term",
        Answer = "answer",
        HoldLease = "hold-lease",
        LeaseStart = "lease-start",
        LeaseMargin = "lease-margin",
        LeaseRead = "lease-read",
        AskBeforeRead = "ask-before-read",
        QuorumCheck = "quorum-check",
        CopyFirst = "copy-first",
        CommitFirst = "commit-first",
        OneChange = "one-change",
        NewVoters = "new-voters",
        Leave = "leave",
        ActAlone = "act-alone",
        SayAlone = "say-alone",
    }
}

/// Lines that exist only with lease reads.
const LEASE_LINES: [Line; 5] =
    [Line::WaitAfterRestart, Line::HoldLease, Line::LeaseStart, Line::LeaseMargin, Line::LeaseRead];

pub(crate) fn line_set(lines: impl IntoIterator<Item = Line>) -> Lines {
    lines.into_iter().fold(Lines::NONE, |all, line| all.with(line.into()))
}

/// Returns all lines that are disabled, whether by the setting `off`, `mistake`, `prevote` or
/// `check_quorum`.
pub(crate) fn switched_off(raft: &Raft) -> Lines {
    if raft.replication == Replication::None {
        return Lines::NONE;
    }
    let unless = |on: Switch, line: Line| if on == Switch::On { Lines::NONE } else { line.into() };
    disabled_rules(raft)
        .with(unless(raft.prevote, Line::AskFirst))
        .with(unless(raft.check_quorum, Line::QuorumCheck))
}

/// Returns the lines disabled by the settings `off` and `mistake`. Unlike `switched_off`, it
/// ignores the settings `prevote` and `check_quorum`, which select optional features.
fn disabled_rules(raft: &Raft) -> Lines {
    let off = if raft.uses_leases() { raft.off } else { raft.off.without(line_set(LEASE_LINES)) };
    off.with(match raft.mistake {
        Mistake::None => Lines::NONE,
        Mistake::ForgetVote => Line::VoteOnDisk.into(),
        Mistake::OldTerms => Line::OwnTerm.into(),
        Mistake::NoCheck => Line::CompareLogs.into(),
        Mistake::EarlyAnswer => Line::DiskFirst.into(),
        Mistake::Truncate => Line::CutOnConflict.into(),
        Mistake::Uncommitted => Line::CommittedOnly.into(),
        Mistake::NoSessions => Line::ApplyOnce.into(),
        Mistake::LocalRead => Line::AskBeforeRead.into(),
    })
}

/// Returns the names of the lines disabled by `off` or `mistake`.
pub(crate) fn disabled_rule_names(raft: &Raft) -> impl Iterator<Item = &'static str> {
    let off = disabled_rules(raft);
    Line::ALL.iter().filter(move |(line, _)| off.intersects((*line).into())).map(|(_, name)| *name)
}

/// The values that `off` accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&ALL_RULES);

/// Builds a link query with `$interventions`, for three nodes. Node C leads from 126 ms
/// on, because its clock starts out fast.
macro_rules! led_by_c {
    ($interventions:literal) => {
        concat!(
            "nodes=3&prevote=off&check_quorum=off&election=200ms&election_most=200ms&",
            "latency=constant&skip=all&do=0.clock.C.0,200%~150ms.clock.C.0,100%~",
            $interventions
        )
    };
}

const ALERT: &[&str] = &["alert.S1"];

/// Number of rules at the start of `ALL_RULES` that apply with or without lease reads. The
/// remaining rules apply only with lease reads.
#[cfg(test)]
const BASE_RULE_COUNT: usize = 16;
/// The rules that do not require lease reads, in the order of the pseudocode.
#[cfg(test)]
pub(crate) static RULES: std::sync::LazyLock<&[Rule]> =
    std::sync::LazyLock::new(|| &ALL_RULES[..BASE_RULE_COUNT]);
/// The rules for lease reads, in the order of the pseudocode.
#[cfg(test)]
pub(crate) static LEASE_RULES: &[Rule] = ALL_RULES.split_at(BASE_RULE_COUNT).1;

/// Every rule that can be switched off, in the order of the pseudocode, except that the rules for
/// lease reads come last.
pub(crate) static ALL_RULES: [Rule; 19] = [
    Rule {
        off: Some(("mistake", "uncommitted")),
        check: shortest_violation(
            small!("nodes=3&force=off&off=committed-only"),
            &[],
            timers(1),
            IN_ORDER,
            3,
        ),
        ..rule(
            "committed-only",
            IN_ORDER,
            "An entry that is not committed may still be replaced, but what the machine has done \
             by then cannot be taken back (Ongaro and Ousterhout 2014).",
            "skip=all&do=350ms.alert.S1",
        )
    },
    Rule {
        off: Some(("mistake", "no-sessions")),
        check: shortest_violation(
            small!("nodes=3&force=off&off=apply-once"),
            ALERT,
            duplicate(1),
            ONCE,
            11,
        ),
        ..rule(
            "apply-once",
            ONCE,
            "A client that gets no answer has to ask again. So the nodes must recognize a repeated \
             request, or they apply it twice (Ongaro 2014, section 6.3).",
            "latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1",
        )
    },
    rule(
        "random-timeout",
        ELECTED,
        "Nodes that are all alike need chance to agree on one of them. Without it, elections took \
         more than 10 s in the authors' own test (Ongaro and Ousterhout 2014, section 9.3).",
        "skip=all",
    ),
    Rule {
        off: Some(("prevote", "off")),
        check: Some(DISRUPTIVE_SERVER),
        ..rule(
            "ask-first",
            NOT_DEPOSED,
            "Raft stays correct without PreVote, but a returning or removed node can depose the \
             leader. It might have prevented Cloudflare's outage of 2020 (Jensen, Howard and \
             Mortier 2021).",
            "skip=all&do=350ms.split.E.A,B,C,D~1.2s.heal",
        )
    },
    Rule {
        off: Some(("mistake", "no-check")),
        check: shortest_violation(
            small!("nodes=3&force=off&off=compare-logs"),
            &[],
            timers(2),
            COMPLETE,
            8,
        ),
        ..rule(
            "compare-logs",
            COMPLETE,
            "A node must not vote for a candidate whose log is behind its own. Otherwise, a leader \
             can lack a committed entry (Ongaro and Ousterhout 2014, section 5.4.1).",
            led_by_c!(
                "200ms.alert.S1~220ms.crash.A~260ms.crash.C~261ms.restart.A~\
                 261ms.clock.A.0,400%~340ms.clock.A.0,100%"
            ),
        )
    },
    Rule {
        off: Some(("mistake", "forget-vote")),
        check: shortest_violation(
            small!("nodes=3&force=off&off=vote-on-disk"),
            &[],
            crash(2),
            ONE_VOTE,
            5,
        ),
        ..rule(
            "vote-on-disk",
            ONE_VOTE,
            "A node must write its vote to disk. Otherwise, it can vote again after a crash, and \
             one term can have two leaders (Ongaro and Ousterhout 2014, figure 2).",
            "nodes=3&prevote=off&election_most=150ms&skip=all&do=160ms.crash.B~161ms.restart.B",
        )
    },
    rule(
        "entry-before",
        IN_ORDER,
        "A follower must check that it has the entry before the new ones. Otherwise, its log can \
         differ from the leader's for good (Ongaro and Ousterhout 2014, section 5.3).",
        "latency=constant&skip=all&do=350ms.crash.E~360ms.reading.S1.temperature.71~\
         500ms.restart.E",
    ),
    Rule {
        off: Some(("mistake", "truncate")),
        check: shortest_violation(
            small!("nodes=3&force=off&batch=1&off=cut-on-conflict"),
            ALERT,
            duplicate(1),
            DURABLE,
            11,
        ),
        ..rule(
            "cut-on-conflict",
            DURABLE,
            "A follower must remove entries only if they conflict with the leader's. Otherwise, a \
             delayed message can erase newer entries (Ongaro and Ousterhout 2014, figure 2).",
            led_by_c!("0.delay.C-B.4.100ms~200ms.alert.S1~220ms.crash.A"),
        )
    },
    Rule {
        off: Some(("mistake", "early-answer")),
        check: shortest_violation(
            small!("nodes=3&force=1s&heartbeat=150ms&off=disk-first"),
            &[],
            timers(1),
            DURABLE,
            7,
        ),
        ..rule(
            "disk-first",
            DURABLE,
            "An entry that a crash can erase does not count. NATS JetStream lost acknowledged \
             messages, because it flushed its log only every two minutes (Kingsbury 2025).",
            led_by_c!("200ms.alert.S1~220ms.crash.A~235ms.crash.B"),
        )
    },
    rule(
        "empty-entry",
        CAN_COMMIT,
        "A leader commits only entries of its own term. Without one of its own, older entries and \
         reads wait until a client writes (Ongaro 2014, section 6.4).",
        "latency=constant&skip=all&do=350ms.alert.S1~390ms.crash.C",
    ),
    Rule {
        off: Some(("mistake", "old-terms")),
        check: shortest_violation(
            small!("nodes=3&force=off&batch=1&off=own-term"),
            &[],
            FIGURE_8,
            COMPLETE,
            25,
        ),
        ..rule(
            "own-term",
            COMPLETE,
            "A leader must count copies only for entries of its own term. An entry of an earlier \
             term can be replaced even if a majority has it (Ongaro and Ousterhout 2014, figure \
             8).",
            FIGURE_8_D,
        )
    },
    Rule {
        off: Some(("mistake", "local-read")),
        check: shortest_violation(
            small!("nodes=1&off=ask-before-read"),
            &["alert.S1", "read.OP"],
            crash(2),
            LINEARIZABLE,
            14,
        ),
        ..rule(
            "ask-before-read",
            LINEARIZABLE,
            "A leader may have been replaced without knowing it, and would answer from the past. \
             etcd did (Kingsbury 2014).",
            "check_quorum=off&latency=constant&skip=all&do=320ms.read.OP~\
             400ms.split.C,OP.A,B,D,E,S1,S2,ES,DB~900ms.alert.S2~1.4s.read.OP",
        )
    },
    Rule {
        off: Some(("check_quorum", "off")),
        ..rule(
            "quorum-check",
            HEARD,
            "A leader that is cut off can commit nothing, but its clients would wait for it and \
             not ask another node (Ongaro 2014, section 6.2). In return, nodes that hear a leader \
             ignore candidates.",
            "skip=all&do=350ms.split.C.A,B,D,E",
        )
    },
    Rule {
        check: Some(EMPTY_VOTER),
        ..rule(
            "copy-first",
            COPIED,
            "A new node must catch up before it counts toward a majority. Otherwise, commits may \
             have to wait until it has the whole log (Ongaro 2014, section 4.2.1).",
            "nodes=4&standby=1&skip=all&do=400ms.add.C.D",
        )
    },
    Rule {
        check: shortest_violation(
            small!("nodes=4&force=off&off=commit-first"),
            &["remove.A.D", "remove.C.A"],
            TWO_LEADERS,
            COMPLETE,
            18,
        ),
        ..rule(
            "commit-first",
            COMPLETE,
            "A new leader must commit an entry before it adds or removes a node. Otherwise, two \
             leaders can change the members in different ways (Ongaro 2015, raft-dev).",
            TWO_CHANGES,
        )
    },
    Rule {
        check: shortest_violation(
            small!("nodes=3&force=off&off=one-change"),
            &["remove.A.B", "remove.A.C"],
            timers(2),
            COMPLETE,
            10,
        ),
        ..rule(
            "one-change",
            COMPLETE,
            "Nodes must join or leave one at a time. Otherwise, the old and the new members can \
             form separate majorities, and two leaders commit at once (Ongaro 2014, section 4.1).",
            FIGURE_4_3,
        )
    },
    Rule {
        check: shortest_violation(
            leased!("off=wait-after-restart"),
            &["read.OP"],
            LEASE_AND_RESTART,
            ALONE,
            16,
        ),
        ..rule(
            "wait-after-restart",
            ALONE,
            "A restart erases whom a node has heard. With its vote another node could lead while \
             the old leader still has a lease.",
            RESTARTED,
        )
    },
    rule(
        "lease-start",
        ALONE,
        "The others count from when they hear the leader, which may be long before their answers \
         arrive (Ongaro 2014, section 6.4.1).",
        LATE_ANSWER,
    ),
    rule(
        "lease-margin",
        ALONE,
        "The leader and the others measure the same time on different clocks. etcd warns that \
         without a bound on drift its lease is not safe (ReadOnlyLeaseBased).",
        SLOW_LEADER_ALLOWED,
    ),
];
