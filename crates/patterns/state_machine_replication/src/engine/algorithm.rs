//! The ids of the pseudocode lines, and the rules. A rule is a line that the user can switch off,
//! directly or through a setting such as "PreVote". The pseudocode's text is in `text/pseudocode.rs`.
//!
//! The engine uses the ids to report which lines a step ran. Each rule names the guarantee that it
//! protects, and an example run in which that guarantee breaks without the rule.

use super::lease::{LATE_ANSWER, RESTARTED, SLOW_LEADER_ALLOWED};
use crate::checks::guarantees::{
    ALONE, CAN_COMMIT, COMPLETE, COPIED, DURABLE, ELECTED, HEARD, IN_ORDER, LINEARIZABLE,
    NOT_DEPOSED, ONCE, ONE_VOTE,
};
use crate::checks::model_checks::{
    DISRUPTIVE_SERVER, EMPTY_VOTER, FIGURE_8, LEASE_AND_RESTART, TWO_LEADERS, crash, duplicate,
    leased, small, timers,
};
use crate::checks::paper::{FIGURE_4_3, FIGURE_8_D, TWO_CHANGES};
use crate::kit::tables::{Rules, shortest};
use crate::lesson::algorithm::{Named, rule_options};
use crate::lesson::{Rule, Switch, lines};
use crate::sim::Lines;
use crate::{Mistake, Raft, Replication, text};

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
    Line::ALL.iter().filter(move |(line, _)| off.meets((*line).into())).map(|(_, name)| *name)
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

const RULE_TEXTS: Rules = Rules(text::RULES);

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
        check: shortest(
            small!("nodes=3&force=off&off=committed-only"),
            &[],
            timers(1),
            IN_ORDER,
            3,
        ),
        ..RULE_TEXTS.rule("committed-only", IN_ORDER, "skip=all&do=350ms.alert.S1")
    },
    Rule {
        off: Some(("mistake", "no-sessions")),
        check: shortest(small!("nodes=3&force=off&off=apply-once"), ALERT, duplicate(1), ONCE, 11),
        ..RULE_TEXTS.rule(
            "apply-once",
            ONCE,
            "latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1",
        )
    },
    RULE_TEXTS.rule("random-timeout", ELECTED, "skip=all"),
    Rule {
        off: Some(("prevote", "off")),
        check: Some(DISRUPTIVE_SERVER),
        ..RULE_TEXTS.rule("ask-first", NOT_DEPOSED, "skip=all&do=350ms.split.E.A,B,C,D~1.2s.heal")
    },
    Rule {
        off: Some(("mistake", "no-check")),
        check: shortest(small!("nodes=3&force=off&off=compare-logs"), &[], timers(2), COMPLETE, 8),
        ..RULE_TEXTS.rule(
            "compare-logs",
            COMPLETE,
            led_by_c!(
                "200ms.alert.S1~220ms.crash.A~260ms.crash.C~261ms.restart.A~\
                 261ms.clock.A.0,400%~340ms.clock.A.0,100%"
            ),
        )
    },
    Rule {
        off: Some(("mistake", "forget-vote")),
        check: shortest(small!("nodes=3&force=off&off=vote-on-disk"), &[], crash(2), ONE_VOTE, 5),
        ..RULE_TEXTS.rule(
            "vote-on-disk",
            ONE_VOTE,
            "nodes=3&prevote=off&election_most=150ms&skip=all&do=160ms.crash.B~161ms.restart.B",
        )
    },
    RULE_TEXTS.rule(
        "entry-before",
        IN_ORDER,
        "latency=constant&skip=all&do=350ms.crash.E~360ms.reading.S1.temperature.71~\
         500ms.restart.E",
    ),
    Rule {
        off: Some(("mistake", "truncate")),
        check: shortest(
            small!("nodes=3&force=off&batch=1&off=cut-on-conflict"),
            ALERT,
            duplicate(1),
            DURABLE,
            11,
        ),
        ..RULE_TEXTS.rule(
            "cut-on-conflict",
            DURABLE,
            led_by_c!("0.delay.C-B.4.100ms~200ms.alert.S1~220ms.crash.A"),
        )
    },
    Rule {
        off: Some(("mistake", "early-answer")),
        check: shortest(
            small!("nodes=3&force=1s&heartbeat=150ms&off=disk-first"),
            &[],
            timers(1),
            DURABLE,
            7,
        ),
        ..RULE_TEXTS.rule(
            "disk-first",
            DURABLE,
            led_by_c!("200ms.alert.S1~220ms.crash.A~235ms.crash.B"),
        )
    },
    RULE_TEXTS.rule(
        "empty-entry",
        CAN_COMMIT,
        "latency=constant&skip=all&do=350ms.alert.S1~390ms.crash.C",
    ),
    Rule {
        off: Some(("mistake", "old-terms")),
        check: shortest(
            small!("nodes=3&force=off&batch=1&off=own-term"),
            &[],
            FIGURE_8,
            COMPLETE,
            25,
        ),
        ..RULE_TEXTS.rule("own-term", COMPLETE, FIGURE_8_D)
    },
    Rule {
        off: Some(("mistake", "local-read")),
        check: shortest(
            small!("nodes=1&off=ask-before-read"),
            &["alert.S1", "read.OP"],
            crash(2),
            LINEARIZABLE,
            14,
        ),
        ..RULE_TEXTS.rule(
            "ask-before-read",
            LINEARIZABLE,
            "check_quorum=off&latency=constant&skip=all&do=320ms.read.OP~\
             400ms.split.C,OP.A,B,D,E,S1,S2,ES,DB~900ms.alert.S2~1.4s.read.OP",
        )
    },
    Rule {
        off: Some(("check_quorum", "off")),
        ..RULE_TEXTS.rule("quorum-check", HEARD, "skip=all&do=350ms.split.C.A,B,D,E")
    },
    Rule {
        check: Some(EMPTY_VOTER),
        ..RULE_TEXTS.rule("copy-first", COPIED, "nodes=4&standby=1&skip=all&do=400ms.add.C.D")
    },
    Rule {
        check: shortest(
            small!("nodes=4&force=off&off=commit-first"),
            &["remove.A.D", "remove.C.A"],
            TWO_LEADERS,
            COMPLETE,
            18,
        ),
        ..RULE_TEXTS.rule("commit-first", COMPLETE, TWO_CHANGES)
    },
    Rule {
        check: shortest(
            small!("nodes=3&force=off&off=one-change"),
            &["remove.A.B", "remove.A.C"],
            timers(2),
            COMPLETE,
            10,
        ),
        ..RULE_TEXTS.rule("one-change", COMPLETE, FIGURE_4_3)
    },
    Rule {
        check: shortest(
            leased!("off=wait-after-restart"),
            &["read.OP"],
            LEASE_AND_RESTART,
            ALONE,
            16,
        ),
        ..RULE_TEXTS.rule("wait-after-restart", ALONE, RESTARTED)
    },
    RULE_TEXTS.rule("lease-start", ALONE, LATE_ANSWER),
    RULE_TEXTS.rule("lease-margin", ALONE, SLOW_LEADER_ALLOWED),
];
