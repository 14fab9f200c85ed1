//! The ids of the lines that the engine runs, and the rules among them. `listing.rs` has the text.
//!
//! Each detector has a listing of its own. Their lines have one enum, because links name them in
//! one parameter.

use super::guarantees::{
    ACCURATE, AWAKE, COMPLETE, FOUNDED, LATEST, LEARNT, NEWER, RISES, SERVED, TIMERS,
};
use super::swim::guarantees::{FORWARD, HASTY, LIVE, LIVES, OWNER, REFUTES, REUNITED, SOON, WAIT};
use super::swim::{self, Order};
use super::{FailureDetector, Mistake, SIGMA_LEAST, text};
use crate::lesson::algorithm::words;
use crate::lesson::{Bounds, Rule, lines};
use crate::patterns::kit::tables::{CRASH, Rules, shortest};
use crate::sim::Lines;

lines! {
    /// The lines of the listing, from top to bottom.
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
        // From here on those of members.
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

/// The lines that do not run under these settings, by whatever words they are switched off.
pub(super) fn switched_off(detector: &FailureDetector) -> Lines {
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
        (detector.sigma_min <= SIGMA_LEAST, Line::SigmaFloor),
        (config.probe == Order::Random, Line::ShuffledRound),
        (config.k == 0, Line::AskOthers),
        (config.suspicion == 0, Line::TimeToRefute),
        (config.gossip == 0, Line::SpreadNews),
    ];
    let settings = settings.into_iter().filter(|(is_off, _)| *is_off).map(|(_, line)| line.into());
    settings.fold(detector.off.with(mistake), Lines::with)
}

/// The words of `off` in links.
pub(super) const WORDS: &[(&str, &str)] = &words(&RULES);

const WHY: Rules = Rules(text::RULES);
const OF_MEMBERS: Rules = Rules(swim::text::RULES);

/// Every line that can be switched off, from top to bottom: of the monitor, and of members.
pub(super) static RULES: [Rule; 21] = [
    WHY.rule("first-heartbeat", COMPLETE, "services=1&workload=empty&do=100ms.stop.S1"),
    Rule {
        off: Some(("mistake", "counts-duplicates")),
        check: shortest(
            "services=1&workload=empty&off=newer-only",
            &[],
            Bounds { duplicates: 1, ..TIMERS },
            NEWER,
            4,
        ),
        ..WHY.rule("newer-only", NEWER, "dup=5%")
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
        ..WHY.rule("skip-outage", LEARNT, "")
    },
    Rule {
        off: Some(("sigma_min", "1ms")),
        ..WHY.rule("sigma-floor", ACCURATE, "workload=empty&window=5&latency=exponential&seed=22")
    },
    Rule {
        off: Some(("mistake", "naive-tail")),
        check: shortest("services=1&workload=empty&off=true-tail", &[], TIMERS, RISES, 2),
        ..WHY.rule("true-tail", RISES, "")
    },
    Rule {
        off: Some(("mistake", "no-pause-guard")),
        ..WHY.rule("own-pause", AWAKE, "do=5s.freeze.M.5000")
    },
    Rule {
        off: Some(("mistake", "acts-on-alert")),
        check: shortest("services=1&workload=empty&off=two-thresholds", &[], TIMERS, FOUNDED, 3),
        ..WHY.rule("two-thresholds", FOUNDED, "")
    },
    WHY.rule("repeat-orders", SERVED, "do=0.drop.M-G.1~0.drop.M-O.1"),
    WHY.rule("latest-order", LATEST, "do=0.delay.M-G.1.3s"),
    WHY.rule("ready-first", SERVED, "services=2&workload=empty&do=1s.cut.G-B~3s.cut.S1-M"),
    Rule {
        off: Some(("probe", "random")),
        ..OF_MEMBERS.rule("shuffled-round", WAIT, "detector=swim")
    },
    OF_MEMBERS.rule(
        "look-again",
        REUNITED,
        "detector=swim&skip=all&do=2s.split.M1,M2,M3,M4.M5,M6,M7,M8~45s.heal~90s.heal",
    ),
    Rule {
        off: Some(("k", "0")),
        ..OF_MEMBERS.rule(
            "ask-others",
            LIVE,
            "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1",
        )
    },
    Rule { off: Some(("gossip", "0")), ..OF_MEMBERS.rule("spread-news", SOON, "detector=swim") },
    OF_MEMBERS.rule(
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
        ..OF_MEMBERS.rule("later-wins", FORWARD, "detector=swim")
    },
    Rule {
        off: Some(("suspicion", "0")),
        ..OF_MEMBERS.rule("time-to-refute", LIVE, "detector=swim")
    },
    OF_MEMBERS.rule(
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
        ..OF_MEMBERS.rule("own-incarnation", OWNER, "detector=swim")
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
        ..OF_MEMBERS.rule("refute", REFUTES, "detector=swim")
    },
    Rule {
        off: Some(("mistake", "same-life")),
        check: shortest("detector=swim&members=3&periods=1&off=new-instance", &[], CRASH, LIVES, 2),
        ..OF_MEMBERS.rule("new-instance", LIVES, "detector=swim")
    },
];
