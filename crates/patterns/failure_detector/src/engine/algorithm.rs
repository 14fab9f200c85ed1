//! The failure detector's rules that a learner can switch off, and the ids of its pseudocode lines.
//! A link switches off a rule with `off=`, with `mistake=`, or with a setting such as `k=0`. The
//! pseudocode itself is in `text/pseudocode.rs`.
//!
//! Each rule names the guarantee that it protects, and a run in which that guarantee breaks without
//! the rule.
//!
//! The pattern has two detectors, a heartbeat monitor and the SWIM protocol, each with its own
//! pseudocode. They share one enum of lines, because links use the same parameter, `off`, to switch
//! off lines in both.

use super::swim::Order;
use crate::checks::guarantees::{
    ACCURATE, AWAKE, COMPLETE, FOUNDED, LATEST, LEARNT, NEWER, RISES, SERVED,
};
use crate::checks::model_checks::TIMERS;
use crate::checks::swim::guarantees::{
    FORWARD, HASTY, LIVE, LIVES, OWNER, REFUTES, REUNITED, SOON, WAIT,
};
use crate::settings::SIGMA_FLOOR_MIN;
use crate::{FailureDetector, Mistake};
use lesson::algorithm::rule_options;
use lesson::kit::tables::{ONE_CRASH, shortest_violation};
use lesson::{Bounds, Rule, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The pseudocode lines that have an id: first those of the monitor and its services, then
    /// SWIM's.
    pub(crate) enum Line {
        EveryPeriod = "every-period",
        SendHeartbeat = "send-heartbeat",
        FirstHeartbeat = "first-heartbeat",
        OnHeartbeat = "on-heartbeat",
        NewerOnly = "newer-only",
        SkipOutage = "skip-outage",
        LearnGap = "learn-gap",
        TrustAgain = "trust-again",
        WhileSilent = "while-silent",
        Limit = "limit",
        SigmaFloor = "sigma-floor",
        TrueTail = "true-tail",
        Alert = "alert",
        Suspect = "suspect",
        OwnPause = "own-pause",
        TwoThresholds = "two-thresholds",
        FailOver = "fail-over",
        Replace = "replace",
        RepeatOrders = "repeat-orders",
        FailBack = "fail-back",
        LatestOrder = "latest-order",
        AskStandby = "ask-standby",
        ReadyFirst = "ready-first",
        MoveBack = "move-back",
        StartInstance = "start-instance",
        // The remaining lines belong to SWIM members.
        ProbePeriod = "probe-period",
        SuspectSilent = "suspect-silent",
        ShuffledRound = "shuffled-round",
        LookAgain = "look-again",
        NoAck = "no-ack",
        AskOthers = "ask-others",
        HeartbeatAll = "heartbeat-all",
        DeclareMissing = "declare-missing",
        SendAck = "send-ack",
        OnPingReq = "on-ping-req",
        SpreadNews = "spread-news",
        TellSuspect = "tell-the-suspect",
        LaterWins = "later-wins",
        TimeToRefute = "time-to-refute",
        DeclareDead = "declare-dead",
        BlameNoOther = "blame-no-other",
        OwnIncarnation = "own-incarnation",
        Refute = "refute",
        WasDown = "was-down",
        NewInstance = "new-instance",
        JoinAgain = "join-again",
    }
}

/// Returns the lines that are switched off: by the parameter `off`, by the parameter `mistake`, or
/// by a setting that has the same effect, such as `k=0`.
pub(crate) fn switched_off(detector: &FailureDetector) -> Lines {
    let mistake = match detector.mistake {
        Mistake::None => Lines::NONE,
        Mistake::LearnsOutage => Line::SkipOutage.into(),
        Mistake::NoPauseGuard => Line::OwnPause.into(),
        Mistake::NaiveTail => Line::TrueTail.into(),
        Mistake::CountsDuplicates => Line::NewerOnly.into(),
        Mistake::ActsOnAlert => Line::TwoThresholds.into(),
        Mistake::RaiseOthers => Line::OwnIncarnation.into(),
        Mistake::NoRefutation => Line::Refute.into(),
        Mistake::AliveAgain => Line::LaterWins.into(),
        Mistake::SameLife => Line::NewInstance.into(),
    };
    let config = &detector.swim;
    let settings = [
        (detector.sigma_min <= SIGMA_FLOOR_MIN, Line::SigmaFloor),
        (config.probe == Order::Random, Line::ShuffledRound),
        (config.k == 0, Line::AskOthers),
        (config.suspicion == 0, Line::TimeToRefute),
        (config.gossip == 0, Line::SpreadNews),
    ];
    let settings = settings.into_iter().filter(|(is_off, _)| *is_off).map(|(_, line)| line.into());
    settings.fold(detector.off.with(mistake), Lines::with)
}

/// The values that `off` accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// The lines that can be switched off, in the order of `Line`: first the monitor's, then SWIM's.
pub(crate) static RULES: [Rule; 21] = [
    rule(
        "first-heartbeat",
        COMPLETE,
        "A service that crashes before its first heartbeat would never be missed. So Akka assumes \
         that one came when it was due (RemoteWatcher, source).",
        "services=1&workload=empty&do=100ms.stop.S1",
    ),
    Rule {
        off: Some(("mistake", "counts-duplicates")),
        check: shortest_violation(
            "services=1&workload=empty&off=newer-only",
            &[],
            Bounds { max_duplicates: 1, ..TIMERS },
            NEWER,
            4,
        ),
        ..rule(
            "newer-only",
            NEWER,
            "A repeated or outdated heartbeat shows that the network works, not that the service \
             does.",
            "dup=5%",
        )
    },
    Rule {
        off: Some(("mistake", "learns-outage")),
        check: shortest_violation(
            "services=1&workload=empty&model=timeout&timeout=500ms&off=skip-outage",
            &[],
            TIMERS,
            LEARNT,
            5,
        ),
        ..rule(
            "skip-outage",
            LEARNT,
            "One long gap makes σ huge, and the next crash is found much later. So Akka leaves out \
             the first gap after a failure (PhiAccrualFailureDetector, source).",
            "",
        )
    },
    Rule {
        off: Some(("sigma_min", "1ms")),
        ..rule(
            "sigma-floor",
            ACCURATE,
            "In a quiet network σ gets close to 0, and every small delay looks like a crash. Akka \
             has the same floor, called min-std-deviation.",
            "workload=empty&window=5&latency=exponential&seed=22",
        )
    },
    Rule {
        off: Some(("mistake", "naive-tail")),
        check: shortest_violation("services=1&workload=empty&off=true-tail", &[], TIMERS, RISES, 2),
        ..rule(
            "true-tail",
            RISES,
            "1 − cdf subtracts two nearly equal numbers. From φ = 16 on the result is 0, and φ is \
             infinite (Goldberg 1991).",
            "",
        )
    },
    Rule {
        off: Some(("mistake", "no-pause-guard")),
        ..rule(
            "own-pause",
            AWAKE,
            "A paused monitor hears no service, and then reads many heartbeats at once. So \
             Cassandra and ScyllaDB mark no node down after a pause of their own of more than 5 s \
             (ScyllaDB issue 957, 2016).",
            "do=5s.freeze.M.5000",
        )
    },
    Rule {
        off: Some(("mistake", "acts-on-alert")),
        check: shortest_violation(
            "services=1&workload=empty&off=two-thresholds",
            &[],
            TIMERS,
            FOUNDED,
            3,
        ),
        ..rule(
            "two-thresholds",
            FOUNDED,
            "A failover that comes too early is expensive. In 2018, 43 s without a connection and \
             an automatic failover cost GitHub a day of degraded service (GitHub 2018).",
            "",
        )
    },
    rule(
        "repeat-orders",
        SERVED,
        "A lost order cannot be told from a slow one, so the monitor repeats it until it is \
         confirmed.",
        "do=0.drop.M-G.1~0.drop.M-O.1",
    ),
    rule(
        "latest-order",
        LATEST,
        "Orders can overtake each other. Unless the gateway drops older ones, a late “Fail over” \
         takes the clients away from a service that has recovered.",
        "do=0.delay.M-G.1.3s",
    ),
    rule(
        "ready-first",
        SERVED,
        "Without this rule, clients could be sent to a standby that is down, and one failure would \
         become two.",
        "services=2&workload=empty&do=1s.cut.G-B~3s.cut.S1-M",
    ),
    Rule {
        off: Some(("probe", "random")),
        ..rule(
            "shuffled-round",
            WAIT,
            "Chance may forget a member for long. A shuffled list sets an upper limit to the time \
             until a crash is found (SWIM 2002, section 4.3).",
            "detector=swim",
        )
    },
    rule(
        "look-again",
        REUNITED,
        "No member pings the dead, so two halves of a group would never meet again. The SWIM paper \
         leaves this open; memberlist and Serf have similar ways back.",
        "detector=swim&skip=all&do=2s.split.M1,M2,M3,M4.M5,M6,M7,M8~45s.heal~90s.heal",
    ),
    Rule {
        off: Some(("k", "0")),
        ..rule(
            "ask-others",
            LIVE,
            "One connection may be broken while three others work (SWIM 2002, section 3.1).",
            "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1",
        )
    },
    Rule {
        off: Some(("gossip", "0")),
        ..rule(
            "spread-news",
            SOON,
            "News that travels on pings and acks costs no extra message, and the time it takes \
             grows only with the logarithm of the group (SWIM 2002, section 4.1).",
            "detector=swim",
        )
    },
    rule(
        "tell-the-suspect",
        LIVE,
        "Only the suspect can clear itself, so it has to hear of the suspicion first. Lifeguard \
         calls this the buddy system (2017).",
        "detector=swim&gossip=0&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    Rule {
        off: Some(("mistake", "alive-again")),
        check: shortest_violation(
            "detector=swim&members=3&k=0&periods=3&off=later-wins",
            &[],
            TIMERS,
            FORWARD,
            4,
        ),
        ..rule(
            "later-wins",
            FORWARD,
            "News arrives late and in any order. With one order for all news, every list ends up \
             the same (SWIM 2002, section 4.2).",
            "detector=swim",
        )
    },
    Rule {
        off: Some(("suspicion", "0")),
        ..rule(
            "time-to-refute",
            LIVE,
            "A slow member looks like a crashed one, so it gets time to answer before the news is \
             final (SWIM 2002, section 4.2).",
            "detector=swim",
        )
    },
    rule(
        "blame-no-other",
        HASTY,
        "The member that accuses others is often the slow one itself. Lifeguard was built for this \
         case (Dadgar, Phillips and Currey 2017).",
        "detector=swim&skip=all&do=0.drop.M5-M3.1~2380ms.pause.M3~5s.resume.M3",
    ),
    Rule {
        off: Some(("mistake", "raise-others")),
        check: shortest_violation(
            "detector=swim&members=3&k=0&periods=3&off=own-incarnation",
            &[],
            TIMERS,
            OWNER,
            4,
        ),
        ..rule(
            "own-incarnation",
            OWNER,
            "If others could count for a member, two of them could count differently, and the \
             newest news would no longer be the truest (SWIM 2002, section 4.2).",
            "detector=swim",
        )
    },
    Rule {
        off: Some(("mistake", "no-refutation")),
        check: shortest_violation(
            "detector=swim&members=3&k=0&periods=3&seed=2&off=refute",
            &[],
            TIMERS,
            REFUTES,
            4,
        ),
        ..rule(
            "refute",
            REFUTES,
            "Suspicion is better than a verdict only if the accused can answer.",
            "detector=swim",
        )
    },
    Rule {
        off: Some(("mistake", "same-life")),
        check: shortest_violation(
            "detector=swim&members=3&periods=1&off=new-instance",
            &[],
            ONE_CRASH,
            LIVES,
            2,
        ),
        ..rule(
            "new-instance",
            LIVES,
            "Dead is final for an instance, so a member that returns under its old number is never \
             let in again.",
            "detector=swim",
        )
    },
];
