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
use crate::kit::tables::{CRASH, Rules, shortest};
use crate::lesson::algorithm::rule_options;
use crate::lesson::{Bounds, Rule, lines};
use crate::settings::SIGMA_FLOOR_MIN;
use crate::sim::Lines;
use crate::{FailureDetector, Mistake, text};

lines! {
    /// The pseudocode lines that have an id: first those of the monitor and its services, then
    /// SWIM's.
    pub enum Line {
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

const MONITOR_RULES: Rules = Rules(text::RULES);
const SWIM_RULES: Rules = Rules(text::swim::RULES);

/// The lines that can be switched off, in the order of `Line`: first the monitor's, then SWIM's.
pub(crate) static RULES: [Rule; 21] = [
    MONITOR_RULES.rule("first-heartbeat", COMPLETE, "services=1&workload=empty&do=100ms.stop.S1"),
    Rule {
        off: Some(("mistake", "counts-duplicates")),
        check: shortest(
            "services=1&workload=empty&off=newer-only",
            &[],
            Bounds { duplicates: 1, ..TIMERS },
            NEWER,
            4,
        ),
        ..MONITOR_RULES.rule("newer-only", NEWER, "dup=5%")
    },
    Rule {
        off: Some(("mistake", "learns-outage")),
        check: shortest(
            "services=1&workload=empty&model=timeout&timeout=500ms&off=skip-outage",
            &[],
            TIMERS,
            LEARNT,
            5,
        ),
        ..MONITOR_RULES.rule("skip-outage", LEARNT, "")
    },
    Rule {
        off: Some(("sigma_min", "1ms")),
        ..MONITOR_RULES.rule(
            "sigma-floor",
            ACCURATE,
            "workload=empty&window=5&latency=exponential&seed=22",
        )
    },
    Rule {
        off: Some(("mistake", "naive-tail")),
        check: shortest("services=1&workload=empty&off=true-tail", &[], TIMERS, RISES, 2),
        ..MONITOR_RULES.rule("true-tail", RISES, "")
    },
    Rule {
        off: Some(("mistake", "no-pause-guard")),
        ..MONITOR_RULES.rule("own-pause", AWAKE, "do=5s.freeze.M.5000")
    },
    Rule {
        off: Some(("mistake", "acts-on-alert")),
        check: shortest("services=1&workload=empty&off=two-thresholds", &[], TIMERS, FOUNDED, 3),
        ..MONITOR_RULES.rule("two-thresholds", FOUNDED, "")
    },
    MONITOR_RULES.rule("repeat-orders", SERVED, "do=0.drop.M-G.1~0.drop.M-O.1"),
    MONITOR_RULES.rule("latest-order", LATEST, "do=0.delay.M-G.1.3s"),
    MONITOR_RULES.rule(
        "ready-first",
        SERVED,
        "services=2&workload=empty&do=1s.cut.G-B~3s.cut.S1-M",
    ),
    Rule {
        off: Some(("probe", "random")),
        ..SWIM_RULES.rule("shuffled-round", WAIT, "detector=swim")
    },
    SWIM_RULES.rule(
        "look-again",
        REUNITED,
        "detector=swim&skip=all&do=2s.split.M1,M2,M3,M4.M5,M6,M7,M8~45s.heal~90s.heal",
    ),
    Rule {
        off: Some(("k", "0")),
        ..SWIM_RULES.rule(
            "ask-others",
            LIVE,
            "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1",
        )
    },
    Rule { off: Some(("gossip", "0")), ..SWIM_RULES.rule("spread-news", SOON, "detector=swim") },
    SWIM_RULES.rule(
        "tell-the-suspect",
        LIVE,
        "detector=swim&gossip=0&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    Rule {
        off: Some(("mistake", "alive-again")),
        check: shortest(
            "detector=swim&members=3&k=0&periods=3&off=later-wins",
            &[],
            TIMERS,
            FORWARD,
            4,
        ),
        ..SWIM_RULES.rule("later-wins", FORWARD, "detector=swim")
    },
    Rule {
        off: Some(("suspicion", "0")),
        ..SWIM_RULES.rule("time-to-refute", LIVE, "detector=swim")
    },
    SWIM_RULES.rule(
        "blame-no-other",
        HASTY,
        "detector=swim&skip=all&do=0.drop.M5-M3.1~2380ms.pause.M3~5s.resume.M3",
    ),
    Rule {
        off: Some(("mistake", "raise-others")),
        check: shortest(
            "detector=swim&members=3&k=0&periods=3&off=own-incarnation",
            &[],
            TIMERS,
            OWNER,
            4,
        ),
        ..SWIM_RULES.rule("own-incarnation", OWNER, "detector=swim")
    },
    Rule {
        off: Some(("mistake", "no-refutation")),
        check: shortest(
            "detector=swim&members=3&k=0&periods=3&seed=2&off=refute",
            &[],
            TIMERS,
            REFUTES,
            4,
        ),
        ..SWIM_RULES.rule("refute", REFUTES, "detector=swim")
    },
    Rule {
        off: Some(("mistake", "same-life")),
        check: shortest("detector=swim&members=3&periods=1&off=new-instance", &[], CRASH, LIVES, 2),
        ..SWIM_RULES.rule("new-instance", LIVES, "detector=swim")
    },
];
