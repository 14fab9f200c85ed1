//! The ids of the pseudocode's lines, and the rules that the learner can switch off. Each rule has
//! a reason, a guarantee that it protects, and an example run that breaks this guarantee when the
//! rule is off.

use crate::checks::guarantees::{FRESH, KEPT, ONE_OWNER, SETTLED};
use crate::checks::model_checks::{ADD, DUPLICATING, JOIN, JOINING, LEAVE_VIEW, VIEW, small};
use lesson::algorithm::rule_options;
use lesson::kit::tables::shortest_violation;
use lesson::{Bounds, Rule, lines};
use pieces::rule;

lines! {
    /// The named lines of the listing, in the order that exports and links use.
    pub(crate) enum Line {
        OnRequest = "on-request",
        Owner = "owner",
        Route = "route",
        OnCart = "on-cart",
        OnMoved = "on-moved",
        UpdateMap = "update-map",
        RouteAgain = "route-again",
        GiveUp = "give-up",
        OnChange = "on-change",
        OnDone = "on-done",
        OneAtATime = "one-at-a-time",
        SendMap = "send-map",
        OnGet = "on-get",
        WaitForMap = "wait-for-map",
        CheckOwner = "check-owner",
        WaitForCart = "wait-for-cart",
        Apply = "apply",
        Reply = "reply",
        OnMap = "on-map",
        HandOff = "hand-off",
        SendHandoff = "send-handoff",
        OnHandoff = "on-handoff",
        ImportOnce = "import-once",
        Import = "import",
        SendAck = "send-ack",
        KeepUntilAck = "keep-until-ack",
        Done = "done",
        Resend = "resend",
        FetchMap = "fetch-map",
        OnGetMap = "on-get-map",
        FromCache = "from-cache",
        FillCache = "fill-cache",
    }
}

pub(crate) const RULE_OPTIONS: &[(&str, &str)] = &rule_options(&RULES);

/// The rules. Each `check` is a model check with the rule switched off. The last argument of
/// `shortest_violation` is the length of the shortest counterexample.
pub(crate) static RULES: [Rule; 7] = [
    Rule {
        check: shortest_violation(small!("one-at-a-time"), LEAVE_VIEW, JOINING, FRESH, 11),
        ..rule(
            "one-at-a-time",
            FRESH,
            "If changes overlap, a node may have to pass on a cart that has not reached it yet.",
            "skip=all&do=200ms.join.K.D~230ms.leave.K.D~800ms.view.R.63",
        )
    },
    Rule {
        check: shortest_violation(small!("check-owner"), VIEW, JOINING, FRESH, 7),
        ..rule(
            "check-owner",
            FRESH,
            "The app server's map may be stale, so a node must check that it owns the cart.",
            "skip=all&do=0.drop.K-R.1~200ms.join.K.D~500ms.view.R.63",
        )
    },
    Rule {
        check: shortest_violation(small!("wait-for-cart"), JOIN, JOINING, ONE_OWNER, 4),
        ..rule(
            "wait-for-cart",
            ONE_OWNER,
            "A new owner that does not wait for the handoff answers from an empty cart, while the \
             old owner may still serve the real one.",
            "skip=all&do=0.delay.K-C.1.90ms~200ms.join.K.D",
        )
    },
    Rule {
        check: shortest_violation(small!("hand-off"), VIEW, JOINING, FRESH, 8),
        ..rule(
            "hand-off",
            FRESH,
            "A new map changes where requests go, so the carts have to follow.",
            "skip=all&do=200ms.join.K.D~500ms.view.R.63",
        )
    },
    Rule {
        check: shortest_violation(small!("import-once"), ADD, DUPLICATING, KEPT, 12),
        ..rule(
            "import-once",
            KEPT,
            "A repeated handoff would replace the cart with its older contents.",
            "skip=all&do=0.drop.D-C.1~200ms.join.K.D~450ms.add.R.63.tea",
        )
    },
    Rule {
        check: shortest_violation(small!("keep-until-ack"), JOIN, JOINING, KEPT, 4),
        ..rule(
            "keep-until-ack",
            KEPT,
            "A handoff can be lost, so it must never hold the only copy of a cart.",
            "skip=all&do=0.drop.C-D.1~200ms.join.K.D~900ms.view.R.63",
        )
    },
    Rule {
        check: shortest_violation(
            small!("resend"),
            JOIN,
            Bounds { max_drops: 1, ..JOINING },
            SETTLED,
            6,
        ),
        ..rule(
            "resend",
            SETTLED,
            "Without resending, one lost message stalls the move forever.",
            "skip=all&do=0.drop.K-C.1~200ms.join.K.D",
        )
    },
];
