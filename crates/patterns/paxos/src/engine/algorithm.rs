//! The ids of the pseudocode's lines, and the rules. A rule is a line that the learner can switch
//! off. Each has a run that then ends with a car in two colors.

use crate::checks::guarantees::AGREEMENT;
use crate::checks::model_checks::{PROPOSALS, SECOND_THOUGHTS};
use lesson::algorithm::rule_options;
use lesson::kit::tables::{ONE_CRASH, ONE_DUPLICATE, shortest_violation};
use lesson::{Bounds, Rule, lines};
use pieces::rule;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub(crate) enum Line {
        OnPropose = "on-propose",
        SaveBallot = "save-ballot",
        SendPrepare = "send-prepare",
        OnReply = "on-reply",
        ThisBallot = "this-ballot",
        CountOnce = "count-once",
        OnQuorum = "on-quorum",
        Highest = "highest",
        Adopt = "adopt",
        SendAccept = "send-accept",
        Paint = "paint",
        Abandon = "abandon",
        GiveUp = "give-up",
        Retry = "retry",
        OnPrepare = "on-prepare",
        CheckPrepare = "check-prepare",
        Promise = "promise",
        OnAccept = "on-accept",
        CheckAccept = "check-accept",
        RaisePromise = "raise-promise",
        Accept = "accept",
        OnRestart = "on-restart",
        SavePromise = "save-promise",
        SaveAccepted = "save-accepted",
    }
}

/// The values that the setting `off` accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// Expands to the query of a run in which Mia proposes gold, and Tom later purple. The arguments
/// are appended.
macro_rules! both {
    ($($more:expr),*) => {
        concat!("skip=all&do=100ms.propose.M.gold~300ms.propose.T.purple", $($more),*)
    };
}
pub(crate) use both;

/// Like `both!`, but only B is in the first quorums of both robots.
macro_rules! sharing_b {
    ($($more:expr),*) => {
        both!("~0.cut.M-C~0.drop.T-A.1" $(, $more)*)
    };
}
pub(crate) use sharing_b;

/// A rule's index is its bit in the value of `off`, so new rules go at the end. A rule has no check
/// if the search for its shortest run is too large for a browser.
pub(crate) static RULES: [Rule; 10] = [
    Rule {
        check: shortest_violation(
            "backoff=on&off=adopt",
            PROPOSALS,
            Bounds::NO_FAULTS_OR_TIMERS,
            AGREEMENT,
            14,
        ),
        ..rule(
            "adopt",
            AGREEMENT,
            "A robot that ignores a reported color may overrule one that is already chosen.",
            sharing_b!(),
        )
    },
    rule(
        "highest",
        AGREEMENT,
        "A lower ballot may have failed, and a higher one may then have chosen the other color.",
        sharing_b!("~0.drop.M-B.2~0.drop.T-A.2"),
    ),
    rule(
        "this-ballot",
        AGREEMENT,
        "A promise for an earlier ballot does not report what was accepted since.",
        sharing_b!("~0.delay.B-M.1.310ms~0.drop.T-A.2"),
    ),
    Rule {
        check: shortest_violation(
            "backoff=on&off=count-once",
            PROPOSALS,
            ONE_DUPLICATE,
            AGREEMENT,
            14,
        ),
        ..rule(
            "count-once",
            AGREEMENT,
            "A duplicated reply would complete a quorum that is too small to overlap the others.",
            sharing_b!("~0.drop.T-B.1~0.dup.C-T.1"),
        )
    },
    Rule {
        check: shortest_violation(
            "backoff=on&off=check-prepare",
            PROPOSALS,
            Bounds::NO_FAULTS_OR_TIMERS,
            AGREEMENT,
            14,
        ),
        ..rule(
            "check-prepare",
            AGREEMENT,
            "A late Prepare would lower the promise, and so reopen a closed ballot.",
            sharing_b!("~0.delay.M-B.1.215ms~0.drop.T-A.2~0.delay.T-B.2.50ms"),
        )
    },
    Rule {
        check: shortest_violation(
            "backoff=on&off=check-accept",
            PROPOSALS,
            Bounds::NO_FAULTS_OR_TIMERS,
            AGREEMENT,
            14,
        ),
        ..rule(
            "check-accept",
            AGREEMENT,
            "A higher ballot relies on an acceptor's report, which a late Accept would make \
             false.",
            sharing_b!("~0.delay.M-B.2.200ms"),
        )
    },
    rule(
        "raise-promise",
        AGREEMENT,
        "If a ballot's Prepare was lost, a lower ballot could otherwise overwrite its color.",
        sharing_b!("~0.drop.T-B.2~0.drop.M-B.2~0.delay.M-A.2.220ms"),
    ),
    Rule {
        check: shortest_violation(
            "backoff=on&off=save-promise",
            PROPOSALS,
            ONE_CRASH,
            AGREEMENT,
            16,
        ),
        ..rule(
            "save-promise",
            AGREEMENT,
            "A robot still relies on a promise after the acceptor has restarted.",
            sharing_b!("~0.delay.M-B.2.200ms~320ms.crash.B~330ms.restart.B"),
        )
    },
    Rule {
        check: shortest_violation(
            "backoff=on&off=save-accepted",
            PROPOSALS,
            ONE_CRASH,
            AGREEMENT,
            16,
        ),
        ..rule(
            "save-accepted",
            AGREEMENT,
            "An acceptor that forgets its vote in a crash can let a quorum miss the chosen color.",
            sharing_b!("~200ms.crash.B~250ms.restart.B"),
        )
    },
    Rule {
        check: shortest_violation(
            "backoff=on&off=save-ballot",
            SECOND_THOUGHTS,
            ONE_CRASH,
            AGREEMENT,
            16,
        ),
        ..rule(
            "save-ballot",
            AGREEMENT,
            "A restarted robot could otherwise propose a second color under the same number.",
            sharing_b!(
                "~0.drop.M-A.2~0.delay.M-B.2.150ms",
                "~145ms.crash.M~150ms.restart.M~160ms.propose.M.purple"
            ),
        )
    },
];
