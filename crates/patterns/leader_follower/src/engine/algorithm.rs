//! The ids of the pseudocode lines, and the rules. A rule is a line that the learner can switch
//! off. Each has an explanation and an example run. The **Replication** and **Reads** settings can
//! switch rules off too.

use crate::LeaderFollower;
use crate::checks::guarantees::{CONVERGED, DURABLE, MONOTONIC, OWN_WRITES};
use crate::settings::{Reads, Replication};
use lesson::algorithm::rule_options;
use lesson::kit::tables::{Commands, shortest_violation};
use lesson::{Bounds, Rule, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The pseudocode lines that the engine reports. If a step runs several lines, the page
    /// highlights the one that comes last in this enum.
    pub(crate) enum Line {
        SendWrite = "send-write",
        OnSaved = "on-saved",
        RememberWrite = "remember-write",
        SendRead = "send-read",
        OnValue = "on-value",
        RememberRead = "remember-read",
        FollowLeader = "follow-leader",
        GiveUp = "give-up",
        FindLeader = "find-leader",
        SkipOldWrite = "skip-old-write",
        Append = "append",
        WaitForAcks = "wait-for-acks",
        OnAck = "on-ack",
        Confirm = "confirm",
        Resend = "resend",
        Fence = "fence",
        OnlyNewer = "only-newer",
        Apply = "apply",
        SendAck = "send-ack",
        WaitForPosition = "wait-for-position",
        SendValue = "send-value",
        OnEpoch = "on-epoch",
        StepDown = "step-down",
        OnPromote = "on-promote",
        NewEpoch = "new-epoch",
        Collect = "collect",
        PromoteNewest = "promote-newest",
        Promote = "promote",
        Repeat = "repeat",
    }
}

const SAVE_AND_RELOAD: Commands = &["save.Ana.elm", "reload.Ana.C"];
const SAVE_AND_FAIL_OVER: Commands = &["save.Ana.elm", "failover.M"];
/// The setting `reads=any`. It switches off the rules that make up a user's session:
/// `remember-write`, `remember-read` and `wait-for-position`.
const NO_SESSIONS: Option<(&str, &str)> = Some(("reads", "any"));

/// The rules that can be switched off. Each comes with an example run, which keeps a guarantee
/// while the rule is on and breaks it while the rule is off.
pub(crate) static RULES: [Rule; 8] = [
    Rule {
        check: shortest_violation(
            "off=remember-write",
            SAVE_AND_RELOAD,
            Bounds::NO_FAULTS_OR_TIMERS,
            OWN_WRITES,
            6,
        ),
        off: NO_SESSIONS,
        ..rule(
            "remember-write",
            OWN_WRITES,
            "A later read can wait for the user’s write only if the app knows its position.",
            "latency=constant&skip=all&do=100ms.save.Ana.elm~150ms.reload.Ana.C",
        )
    },
    Rule {
        check: shortest_violation(
            "off=remember-read",
            &["save.Ana.elm", "reload.Ben.B", "reload.Ben.C"],
            Bounds::NO_FAULTS_OR_TIMERS,
            MONOTONIC,
            9,
        ),
        off: NO_SESSIONS,
        ..rule(
            "remember-read",
            MONOTONIC,
            "The app must remember the position that its user saw, because the next read may go to \
             a node that is further behind.",
            "latency=constant",
        )
    },
    Rule {
        check: shortest_violation(
            "replication=semi&off=wait-for-acks",
            SAVE_AND_FAIL_OVER,
            Bounds::NO_FAULTS_OR_TIMERS,
            DURABLE,
            9,
        ),
        enabling_setting: Some(("replication", "semi")),
        ..rule(
            "wait-for-acks",
            DURABLE,
            "A change that only the leader has is lost if another node takes over.",
            "replication=semi&latency=constant&skip=all&\
              do=100ms.save.Ana.elm~150ms.split.A~200ms.failover.M",
        )
    },
    Rule {
        // The model checker ends a run once only resends are left, so it cannot judge this rule.
        check: None,
        ..rule(
            "resend",
            CONVERGED,
            "The leader must resend a lost copy. Otherwise, a follower that misses the last change \
             stays behind until the next write.",
            "latency=constant&skip=all&do=0.drop.A-C.1~100ms.save.Ana.elm",
        )
    },
    Rule {
        check: shortest_violation(
            "replication=semi&off=fence",
            SAVE_AND_FAIL_OVER,
            Bounds::NO_FAULTS_OR_TIMERS,
            DURABLE,
            11,
        ),
        ..rule(
            "fence",
            DURABLE,
            "After a failover, the old leader may still be running. Followers must reject its \
             copies, or it could confirm a change that the new leader lacks. Without a failover, \
             this rule has no effect.",
            "replication=semi&latency=constant&skip=all&\
              do=50ms.cut.M-A~100ms.failover.M~100ms.save.Ana.elm",
        )
    },
    Rule {
        check: shortest_violation(
            "nodes=2&off=only-newer",
            &["save.Ana.elm", "save.Ana.pine"],
            Bounds::NO_FAULTS_OR_TIMERS,
            CONVERGED,
            10,
        ),
        ..rule(
            "only-newer",
            CONVERGED,
            "Messages can overtake each other, so a follower must ignore a log that is older than \
             its own.",
            "latency=constant&skip=all&\
              do=0.delay.A-C.1.500ms~100ms.save.Ana.elm~200ms.save.Ana.pine",
        )
    },
    Rule {
        check: shortest_violation(
            "off=wait-for-position",
            SAVE_AND_RELOAD,
            Bounds::NO_FAULTS_OR_TIMERS,
            OWN_WRITES,
            6,
        ),
        off: NO_SESSIONS,
        ..rule(
            "wait-for-position",
            OWN_WRITES,
            "A node that is behind the session must hold the read, because it lacks something that \
             the user wrote or saw.",
            "latency=constant&skip=all&do=100ms.save.Ana.elm~150ms.reload.Ana.C",
        )
    },
    Rule {
        check: shortest_violation(
            "replication=semi&off=promote-newest",
            SAVE_AND_FAIL_OVER,
            Bounds::NO_FAULTS_OR_TIMERS,
            DURABLE,
            11,
        ),
        ..rule(
            "promote-newest",
            DURABLE,
            "A failover must promote the follower with the newest log. A saved change may be on \
             only one follower, and the new leader’s log replaces all others.",
            "replication=semi&latency=constant&skip=all&\
              do=0.drop.A-B.1~100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M",
        )
    },
];

/// The options of the `off` setting.
pub(crate) static RULE_OPTIONS: &[(&str, &str)] = &rule_options(&RULES);

/// Returns the rules that are off, either through the `off` setting or as a consequence of the
/// `replication` and `reads` settings.
pub(crate) fn switched_off(config: &LeaderFollower) -> Lines {
    let mut off = config.off;
    if config.replication == Replication::Async {
        off = off.with(Line::WaitForAcks.into());
    }
    if config.reads == Reads::Any {
        let session_rules = [Line::RememberWrite, Line::RememberRead, Line::WaitForPosition];
        off = session_rules.into_iter().map(Lines::from).fold(off, Lines::with);
    }
    off
}
