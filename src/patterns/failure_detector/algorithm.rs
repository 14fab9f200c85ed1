//! The listings beside the run: the lines that the engine asks for, and which of them are rules.
//!
//! Each detector has a listing of its own. Their lines have one enum, because links name them in
//! one parameter.

use super::guarantees::{
    ACCURATE, AWAKE, COMPLETE, FOUNDED, LATEST, LEARNT, NEWER, RISES, SERVED, TIMERS,
};
use super::swim::guarantees::{FORWARD, HASTY, LIVE, LIVES, OWNER, REFUTES, REUNITED, SOON, WAIT};
use super::swim::{self, Order};
use super::{Action, Detector, FailureDetector, Mistake, Model, SIGMA_LEAST, text};
use crate::lesson::algorithm::{Named, Row, words};
use crate::lesson::{Algorithm, Bounds, Rule, lines};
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

/// Lines of the same number stand in for each other: a timeout has a limit and no φ.
const LISTING: &str = "\
Service: every service that is watched
 1    every {heartbeat}:
 2      send ♥: my instance and a number
Monitor: one for all services
 3  ● on start: expect ♥ from every service
 4    on ♥ from a service:
 5  ●   ignore it unless it is a newer one
 6  ●   if it was down: do not learn the gap
 7      else learn the gap, keep the last {window}
 8      trust it again: silence and φ are 0
 9    while a service is silent:
10      limit ← {timeout}
10  ●   σ ← spread of the gaps, ≥ {sigma_min}
11  ●   φ ← −log10 P(gap > silence)
12      at φ = {alert}: alert the on-call team
13      at φ = {phi}: suspect the service
14  ● if I was paused: do not count that time
Dispatcher: the part of the monitor that acts
15  ● on a suspicion, never on an alert:
16      tell the gateway to FAIL OVER
17      tell the orchestrator to REPLACE it
18  ●   repeat this until it is done
19    on ♥ from a new instance: FAIL BACK
Gateway: routes the traffic of the clients
20  ● ignore orders older than the last one
21    on FAIL OVER: send SERVE to the standby
22  ● on READY: move the traffic there
23    on FAIL BACK: move the traffic back
Orchestrator: keeps the services running
24    on REPLACE: START a new instance
Every member: watches the others
 1    every {period}: PING one other member
 2      if the last one sent no ACK: suspect it
 3  ●   choose in turns, in a shuffled order
 4  ●   now and then also PING a dead one
 5    no ACK after a third of that time:
 6  ●   ask {k} others to PING it: PING-REQ
 2      send HEARTBEAT to all of them
 3      more than 3 are missing: declare it dead
Every member: answers, and passes news on
 7    on PING: send ACK
 8    on PING-REQ: PING it, pass its ACK on
 9  ● add news to them, ≥ {gossip} times each
10  ●   first: what I think of the receiver
Every member: judges the others
11  ● keep news only if it is later than mine
12  ● a suspect has ≥ {suspicion} periods to refute
13      after that: declare it dead
14  ● if I was paused: blame no other member
The member itself: on news of itself
15  ● only I raise my incarnation
16  ●   I am suspected: raise it, say I am alive
17    I am dead to them, or was down:
18  ●   save a new instance number to disk
19      then JOIN, or say that I am alive";

/// The listing under these settings.
pub(super) fn algorithm(detector: &FailureDetector) -> Algorithm {
    let asides = all([Line::ShuffledRound, Line::SpreadNews, Line::TellSuspect]);
    let mut listing = Algorithm::read::<Line>(LISTING, &RULES, switched_off(detector), asides);
    match detector.model {
        Model::Normal | Model::Logistic => {}
        Model::Exponential => listing.reword(Line::TrueTail, "φ ← 0.43 · silence ÷ mean gap"),
        Model::Timeout | Model::Adaptive => {
            listing.reword(Line::TrustAgain, "trust it again: its silence is over");
            listing.reword(Line::Suspect, "after that: suspect the service");
        }
    }
    if detector.model == Model::Adaptive {
        listing.reword(Line::Limit, "limit ← longest usual gap + {margin}");
    }
    if !detector.keeps(Line::TimeToRefute) {
        listing.reword(Line::SuspectSilent, "if the last one sent no ACK: declare it dead");
    }
    if detector.swim.probe == Order::Everybody {
        listing.reword(Line::ProbePeriod, "every {period}:");
    }
    let mut algorithm = listing.without(hidden(detector));
    for row in &mut algorithm.rows {
        // In other models the tail is computed in another way, and its rule changes nothing.
        if let Row::Line(line) = row
            && line.line.meets(Line::TrueTail.into())
            && detector.model != Model::Normal
        {
            line.rule = None;
        }
    }
    algorithm
}

/// These lines together.
fn all<const N: usize>(lines: [Line; N]) -> Lines {
    lines.into_iter().fold(Lines::NONE, |all, line| all.with(line.into()))
}

/// The lines that mean nothing under these settings.
fn hidden(detector: &FailureDetector) -> Lines {
    let first = Line::ProbePeriod as u8;
    let (monitor, members) = (between(0, first), between(first, Line::ALL.len() as u8));
    let all_to_all = all([Line::HeartbeatAll, Line::DeclareMissing]);
    match (detector.detector, detector.swim.probe) {
        (Detector::Phi, _) => members.with(hidden_of_monitor(detector)),
        (Detector::Swim, Order::Everybody) => {
            let both = all([Line::ProbePeriod, Line::BlameNoOther]);
            monitor.with(members).without(all_to_all).without(both)
        }
        (Detector::Swim, _) if detector.keeps(Line::TimeToRefute) => monitor.with(all_to_all),
        (Detector::Swim, _) => monitor.with(all_to_all).with(Line::DeclareDead.into()),
    }
}

/// The lines from this place to before that one.
fn between(first: u8, end: u8) -> Lines {
    (first..end).map(Lines::at).fold(Lines::NONE, Lines::with)
}

fn hidden_of_monitor(detector: &FailureDetector) -> Lines {
    let by_model = match detector.model {
        Model::Normal | Model::Logistic => Line::Limit.into(),
        Model::Exponential => all([Line::Limit, Line::SigmaFloor]),
        Model::Timeout | Model::Adaptive => all([Line::SigmaFloor, Line::TrueTail, Line::Alert]),
    };
    let gateway = all([
        Line::FailOver,
        Line::FailBack,
        Line::LatestOrder,
        Line::AskStandby,
        Line::ReadyFirst,
        Line::MoveBack,
    ]);
    let rest = [Line::TwoThresholds, Line::Replace, Line::RepeatOrders, Line::StartInstance];
    by_model.with(match detector.action {
        Action::Failover => Lines::NONE,
        Action::Restart => gateway,
        Action::Alert => gateway.with(all(rest)),
    })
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
