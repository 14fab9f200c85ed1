//! The ids and titles of all guarantees. `definitions` has their rules.

use crate::challenge::Challenge;
use crate::protocol::ChallengeProtocol;
use lesson::kit::guarantees::guarantee;
use lesson::{Phrase, phrase};
use sim::{GuaranteeCheck, When, World};

/// Declares each guarantee's id as a constant, with its phrase and its check.
macro_rules! guarantees {
    ($($constant:ident = $id:literal, $title:literal;)+) => {
        $(#[doc = concat!($title, ".")] pub const $constant: &str = $id;)+

        pub(crate) const PHRASES: &[Phrase] = &[$(phrase($id, $title, "")),+];

        fn guarantee_check(id: &str) -> Option<GuaranteeCheck<ChallengeProtocol>> {
            match id {
                $($id => Some(guarantee($id, When::Always, |_, world| holds(world, $id))),)+
                _ => None,
            }
        }
    };
}

guarantees! {
    NO_ERROR = "no-error", "The code runs without an error";
    WELL_FORMED = "well-formed", "Answers and watched values have the required form";
    ANSWERS = "answers", "Requests are answered in time";
    IN_RANGE = "in-range", "Every number is between 1 and 9999";
    UNIQUE = "unique", "No number is used twice";
    ONE_RECEIPT = "one-receipt", "Each key has one receipt of its own";
    CHARGED_ONCE = "charged-once", "No payment is charged twice";
    CHARGE_KEPT = "charge-kept", "The total includes every confirmed payment";
    IN_ORDER = "in-order", "Parcels follow the orders without gaps or extras";
    PARCEL_KEPT = "parcel-kept", "A shipped parcel is never forgotten";
    SHIPS = "ships", "Every confirmed order is shipped";
    NO_EXTRA = "no-extra", "A count never exceeds the likes";
    NEVER_FALLS = "never-falls", "A count never falls, and includes the server’s own likes";
    CONVERGES = "converges", "Every server gets every confirmed like";
    REAL_POSTS = "real-posts", "No post is invented or repeated";
    SPREADS = "spreads", "Every post reaches all surviving servers";
    ACCURATE = "accurate", "No running server is suspected (accuracy)";
    COMPLETE = "complete", "Every crashed server is suspected (completeness)";
    REAL_ADDRESS = "real-address", "No address is invented";
    NEVER_BACK = "never-back", "No customer sees an older address than before";
    CATCHES_UP = "catches-up", "Every server gets the latest address";
    ONLY_GROWS = "only-grows", "The history of prices only grows";
    PRICED_ONCE = "priced-once", "No price is invented or repeated";
    PRICE_KEPT = "price-kept", "The store holds every confirmed price";
    LINEARIZABLE = "linearizable", "The clinics act like one copy (linearizability)";
    ATOMIC = "atomic", "Transfers are all or nothing, without overdrafts";
    ONE_LEADER = "one-leader", "A term has at most one leader";
    TERMS_GROW = "terms-grow", "A controller’s term never falls";
    ELECTS = "elects", "The controllers agree on a running leader and keep it";
    ONE_ORDER = "one-order", "Of any two logs, one begins with the other";
    LOGGED_ONCE = "logged-once", "A log ends with its entry, and has no wrong or repeated one";
}

/// The guarantees whose deadlines a test extends for unlucky code.
pub(crate) const DEADLINES: &[&str] = &[ANSWERS, SHIPS, CONVERGES, SPREADS, CATCHES_UP, ELECTS];

/// The id of a failure of the run without faults to keep within the challenge's budget.
pub const OVER_BUDGET_ID: &str = "budget";
/// The id of a failure of a run or a test to keep within the lab's limits.
pub const OVER_LIMIT_ID: &str = "limit";

pub(crate) fn guarantee_checks(challenge: Challenge) -> Vec<GuaranteeCheck<ChallengeProtocol>> {
    let judged = challenge.spec().guarantees.iter().chain(&[WELL_FORMED]);
    let judged = judged.filter_map(|id| Some(guarantee_check(id)?.with_limit_check(is_judged)));
    judged.chain(guarantee_check(NO_ERROR)).collect()
}

fn holds(world: &World<ChallengeProtocol>, id: &str) -> Result<(), String> {
    let violation = world.history().violations.iter().find(|it| it.guarantee == id);
    violation.map_or(Ok(()), |violation| Err(violation.to_string()))
}

fn is_judged(_: &ChallengeProtocol, world: &World<ChallengeProtocol>) -> Result<(), String> {
    let history = world.history();
    let has_failed = (!history.violations.is_empty()).then_some("another guarantee broke first");
    history.unjudged_reason.or(has_failed).map_or(Ok(()), |why| Err(why.to_string()))
}
