//! The ids of the pseudocode lines, and the rules with their reasons. A rule is a line that the
//! user can switch off, with the `off` setting or the legacy `mistake` setting. The pseudocode is
//! in `text/pseudocode.rs`.
//!
//! Each rule names the guarantee that breaks without it, and has an example run. Most also have a
//! model check, which finds the shortest such run.

use crate::checks::guarantees::{FRESH, HIGHEST, HOLDER, ONE, TOKENS};
use crate::checks::model_checks::{
    BASE_PACE, CRASH_RESTART, CRASHING, LATE, PAUSED, SLOW, ticking, timed,
};
use crate::{Coordination, Lease, Mistake};
use lesson::algorithm::rule_options;
use lesson::kit::tables::shortest_violation;
use lesson::{Bounds, Rule, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The pseudocode lines that the protocol reports as it executes them. Exports and links list
    /// lines in the order of these variants.
    pub(crate) enum Line {
        CountFromRequest = "count-from-request",
        Ask = "ask",
        Renew = "renew",
        OnPromise = "on-promise",
        SendConfirm = "send-confirm",
        OnGrant = "on-grant",
        OwnClock = "own-clock",
        Margin = "margin",
        ShowNewToken = "show-new-token",
        StepDown = "step-down",
        GiveBack = "give-back",
        OnUpdate = "on-update",
        CheckFirst = "check-first",
        SendWrite = "send-write",
        ShowCopy = "show-copy",
        Fetch = "fetch",
        OnAcquire = "on-acquire",
        OneAtATime = "one-at-a-time",
        GrowingToken = "growing-token",
        Grant = "grant",
        OnConfirm = "on-confirm",
        OnRenew = "on-renew",
        NoLateRenewal = "no-late-renewal",
        Expire = "expire",
        WaitAfterCrash = "wait-after-crash",
        KeepAfterCrash = "keep-after-crash",
        TokenSurvives = "token-survives",
        RememberToken = "remember-token",
        RejectLower = "reject-lower",
        SetPrice = "set-price",
        ChangeCopy = "change-copy",
        TellStore = "tell-store",
        ShowOwnCopy = "show-own-copy",
        TakePrice = "take-price",
    }
}

impl Lease {
    /// Whether this pseudocode line is switched on.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }
}

/// Returns the lines that are switched off, whether by the `off` setting or by the `mistake`
/// setting.
pub(crate) fn switched_off(lease: &Lease) -> Lines {
    if lease.coordination == Coordination::None {
        return Lines::NONE;
    }
    let mistake = match lease.mistake {
        Mistake::None => Lines::NONE,
        Mistake::FromAnswer => Line::CountFromRequest.into(),
        Mistake::WallClock => Line::OwnClock.into(),
        Mistake::NoWait => Line::WaitAfterCrash.into(),
        Mistake::RenewExpired => Line::NoLateRenewal.into(),
        Mistake::LowerTokens => Line::RejectLower.into(),
        Mistake::SameToken => Line::GrowingToken.into(),
    };
    lease.off.with(mistake)
}

/// The values that the `off` setting accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// A run in which Node A is cut off from the coordinator while it holds the lease.
const CUT_OFF: &str = "latency=constant&skip=all&do=1s.cut.A-L";
/// A run in which Node A pauses between its lease check and its write, and resumes only after Node
/// B holds the lease.
const PAUSED_HOLDER: &str = "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~8s.resume.A~\
                      9s.read.T1.B";

/// Every line that can be switched off, in the order of the pseudocode.
pub(crate) static RULES: [Rule; 12] = [
    Rule {
        off: Some(("mistake", "from-answer")),
        check: shortest_violation(
            ticking!("renew=600ms&off=count-from-request"),
            &[],
            timed(&LATE),
            ONE,
            13,
        ),
        ..rule(
            "count-from-request",
            ONE,
            "The holder cannot know how long the Grant was on its way. So it must count from its \
             request, or it may stop too late (Gray and Cheriton 1989).",
            "latency=constant&skip=all&do=0.delay.L-A.1.2.5s~30ms.cut.A-L",
        )
    },
    Rule {
        off: Some(("mistake", "wall-clock")),
        check: shortest_violation(
            ticking!("renew=600ms&offset=-3s&off=own-clock"),
            &[],
            timed(&BASE_PACE),
            ONE,
            17,
        ),
        ..rule(
            "own-clock",
            ONE,
            "Two clocks may show different times, and they jump: a leap second broke a part of \
             Cloudflare's DNS in 2017 (Graham-Cumming 2017). So each side must measure a duration.",
            "offset=-3s&latency=constant&skip=all&do=1s.cut.A-L",
        )
    },
    Rule {
        check: shortest_violation(ticking!("renew=600ms&off=margin"), &[], timed(&SLOW), ONE, 18),
        ..rule(
            "margin",
            ONE,
            "No two clocks run equally fast, so the holder must stop using the lease early. In \
             Kubernetes that is after 10 s of 15 s (client-go, leaderelection).",
            "skew=-5%&latency=constant&skip=all&do=1s.cut.A-L",
        )
    },
    rule(
        "show-new-token",
        FRESH,
        "The store can reject a late write of an earlier holder only after it has seen a higher \
         token. So a new holder must first show its own (Kleppmann 2016).",
        PAUSED_HOLDER,
    ),
    Rule {
        check: shortest_violation(
            ticking!("renew=600ms&off=step-down"),
            &[],
            timed(&BASE_PACE),
            ONE,
            18,
        ),
        ..rule(
            "step-down",
            ONE,
            "A holder that is cut off cannot be told that its time is up, so it has to stop using \
             the lease by itself (Gray and Cheriton 1989).",
            CUT_OFF,
        )
    },
    Rule {
        check: shortest_violation(
            "off=check-first",
            &["update.B.97"],
            Bounds::NO_FAULTS_OR_TIMERS,
            HOLDER,
            1,
        ),
        ..rule(
            "check-first",
            HOLDER,
            "Checking the lease before a write stops every node that knows that it has none. \
             Fencing stops those that were paused after this check (Kleppmann 2016).",
            "skip=all&do=1s.update.B.97",
        )
    },
    Rule {
        check: shortest_violation(
            ticking!("renew=600ms&off=one-at-a-time"),
            &[],
            timed(&BASE_PACE),
            ONE,
            8,
        ),
        ..rule(
            "one-at-a-time",
            ONE,
            "A lease is a lock: while one node has the lease, the coordinator must reject all \
             others (Gray and Cheriton 1989).",
            "skip=all&do=1s.update.A.95",
        )
    },
    Rule {
        off: Some(("mistake", "same-token")),
        check: shortest_violation(
            ticking!("renew=600ms&off=growing-token"),
            &[],
            timed(&BASE_PACE),
            TOKENS,
            14,
        ),
        ..rule(
            "growing-token",
            TOKENS,
            "The store tells an old holder from a new one by the number, so no number may come \
             twice. Chubby has one in its sequencers (Burrows 2006).",
            "skip=all&do=1s.crash.A",
        )
    },
    Rule {
        off: Some(("mistake", "renew-expired")),
        check: shortest_violation(
            ticking!("renew=300ms&off=no-late-renewal"),
            &[],
            timed(&LATE),
            ONE,
            17,
        ),
        ..rule(
            "no-late-renewal",
            ONE,
            "When a lease has expired, another node may hold it. So only a new request with a new \
             token is safe (Gray and Cheriton 1989).",
            "renew=3s&retry=2.7s&latency=constant&skip=all&do=0.delay.A-L.2.2.5s~0.drop.A-L.3",
        )
    },
    Rule {
        off: Some(("mistake", "no-wait")),
        check: shortest_violation(
            ticking!("renew=600ms&off=wait-after-crash"),
            &[],
            CRASH_RESTART,
            ONE,
            8,
        ),
        ..rule(
            "wait-after-crash",
            ONE,
            "A coordinator that restarts may have forgotten a lease that is still in use. So it \
             must wait until every lease has expired (Gray and Cheriton 1989).",
            "skip=all&do=5s.crash.L~5s.restart.L",
        )
    },
    Rule {
        check: shortest_violation(
            ticking!("renew=600ms&off=token-survives"),
            &[],
            Bounds { max_crashes: 1, max_restarts: 1, ..timed(&CRASHING) },
            TOKENS,
            22,
        ),
        ..rule(
            "token-survives",
            TOKENS,
            "A coordinator may forget which node holds the lease, because it can wait. If it \
             forgets the highest token, it grants one twice (Burrows 2006).",
            "skip=all&do=1s.crash.A~1s.crash.L~1s.restart.L",
        )
    },
    Rule {
        off: Some(("mistake", "lower-tokens")),
        check: shortest_violation(
            ticking!("renew=600ms&work=0&off=reject-lower"),
            &["update.A.95"],
            timed(&PAUSED),
            HIGHEST,
            17,
        ),
        ..rule(
            "reject-lower",
            HIGHEST,
            "No clock helps a node that is paused between its check and its write, so the store \
             must reject lower tokens. HBase had this fault (Kleppmann 2016).",
            PAUSED_HOLDER,
        )
    },
];
