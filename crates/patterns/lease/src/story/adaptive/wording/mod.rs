//! The story's text for runs outside the three chapters, such as experiments. Each story part has a
//! title and a caption. Some also have a hint on how to trigger them.

pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod writers;

use crate::checks::history::StaleTrade;
use crate::engine::message::{Loss, SHARES};
use crate::engine::roles::{FIRST_PRICE, FIRST_TOKEN};
use crate::engine::safety_margin::{drift_safe, true_span};
use crate::engine::store::TokenPolicy;
use crate::text::{Holder, grantor, node, price};
use crate::{Coordination, Keeping, Lease, Line};
use lesson::kit::words::english_list;
use lesson::{Phrase, phrase};
use sim::time::{Percent, TRUE_RATE_PPM};
use sim::{NodeId, Span};
use std::cmp::Ordering;

// Story parts: a title, and a hint on how to trigger the part if it did not occur. A part without a
// hint is listed only in runs where it occurs.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("price", "Several nodes show one price", ""),
    phrase(
        "asks",
        "A node asks for the lease",
        "Under Settings, let the lease holder set the price.",
    ),
    phrase("holds", "A node gets the lease", "It takes a grant that arrives in time."),
    phrase("update", "A node sets the price", "Ask the lease holder to set a price."),
    phrase("trade", "A trader buys", "Ask a trader to buy at the price of a node."),
    phrase(
        "no-lease",
        "A node without the lease is asked to write",
        "Ask a node without the lease to set a price.",
    ),
    phrase(
        "renewal",
        "The lease is renewed",
        "It takes a holder that reaches the coordinator in time.",
    ),
    phrase("crash", "The holder crashes", "Crash the node that holds the lease."),
    phrase("pause", "The holder is paused", "Pause the node that holds the lease."),
    phrase("give-back", "The holder is asked to release the lease", ""),
    phrase(
        "step-down",
        "The holder stops using the lease",
        "Cut the holder off from the coordinator to see when it stops using the lease.",
    ),
    phrase("expiry", "The lease expires", "Crash the holder or cut it off, and wait."),
    phrase("restart", "A coordinator restarts", "Crash a coordinator and restart it."),
    phrase(
        "takeover",
        "Another node takes over",
        "Crash the holder or cut it off, and wait until the lease expires.",
    ),
    phrase(
        "two-holders",
        "Two nodes hold the lease",
        "It takes a broken rule, or clocks that run at very different speeds.",
    ),
    phrase(
        "old-token",
        "A write with an old token is on its way",
        "Ask the holder to set a price, and pause it at once until another node takes over.",
    ),
    phrase(
        "late-write",
        "A late write reaches the store",
        "It takes a write that arrives after another node has acquired the lease.",
    ),
    phrase(
        "stale-trade",
        "A trade at an outdated price",
        "It takes a node that shows a price which is no longer the current one.",
    ),
    phrase("too-late", "A grant arrives too late", ""),
    phrase("crash-between", "A node with a reservation crashes", ""),
    phrase("race", "Two writes are on their way", ""),
    phrase("reordered", "Another write reaches the store", ""),
    phrase("untold", "A node hears nothing", ""),
    phrase("unheard-grant", "A grant is sent over a cut connection", ""),
    phrase("new-lease", "A node gets a new lease", ""),
];

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] = &["takeover"];

pub(crate) fn one_price(lease: &Lease) -> String {
    let span = lease.lease;
    let numbered = if lease.is_enabled(Line::GrowingToken) {
        format!("Each lease has a number, its token, starting at {}.", FIRST_TOKEN + 1)
    } else {
        "Each lease has a number, its token, but that number never grows.".to_string()
    };
    let only = if lease.is_enabled(Line::CheckFirst) {
        "Only the node that holds the lease may change it."
    } else {
        "Only the lease holder should change it, but no node checks that."
    };
    let rule = match (lease.coordination, lease.keeping) {
        (Coordination::None, _) => {
            "No coordinator connects them: each node sets and shows its own copy.".to_string()
        }
        (Coordination::Lease, Keeping::Replicated) => format!(
            "{only} Two of three coordinators must grant the lease, for {span} at a time. \
             {numbered}"
        ),
        (Coordination::Lease, Keeping::Single | Keeping::Durable) => {
            format!("{only} The coordinator grants the lease for {span} at a time. {numbered}")
        }
    };
    format!(
        "A stock costs {}, and traders ask {} nodes for that price. {rule}",
        price(FIRST_PRICE),
        lease.nodes
    )
}

/// The rule by which a holder computes its deadline.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum DeadlineRule {
    /// Counts from just before the request.
    Request,
    /// Counts from the grant's arrival (a broken rule).
    Grant,
    /// Compares its own clock with the coordinator's expiry time (a broken rule).
    CoordinatorClock,
    /// Has no deadline, because it never steps down (a broken rule).
    Never,
}

pub(crate) fn asks(who: NodeId, deadline_rule: DeadlineRule) -> String {
    let who = node(who);
    match deadline_rule {
        DeadlineRule::Request => format!(
            "{who} notes the time on its own clock and asks for the lease. If it gets the lease, \
             it counts from this moment, so a slow answer can only shorten its time."
        ),
        DeadlineRule::Grant => format!(
            "{who} asks for the lease. If it gets the lease, it will count from the grant, however \
             late that arrives."
        ),
        DeadlineRule::CoordinatorClock => format!(
            "{who} asks for the lease. With the grant it will be told when the lease ends on the \
             coordinator's clock."
        ),
        DeadlineRule::Never => format!(
            "{who} asks for the lease. If it gets the lease, no timer will make it stop using it."
        ),
    }
}

/// The rates of the two clocks that time a lease, in parts per million.
#[derive(Copy, Clone, Debug)]
pub(crate) struct ClockRates {
    pub(crate) holder: u32,
    pub(crate) coordinator: u32,
}

/// Describes what inaccurate clocks do to the safety margin.
fn drifting_margin(lease: &Lease, rates: ClockRates) -> String {
    let (term, grantor) = (lease.term(), grantor(lease.keeping));
    let (used, reserved) =
        (true_span(term, rates.holder), true_span(lease.lease, rates.coordinator));
    let uses = match rates.holder {
        TRUE_RATE_PPM => format!("It may use it for {used}"),
        rate => format!("At {} clock speed, its {term} last {used}", Percent(rate)),
    };
    let waits = match rates.coordinator {
        TRUE_RATE_PPM => format!("{grantor} waits {reserved}"),
        rate => format!("at {} clock speed, {grantor} waits {reserved}", Percent(rate)),
    };
    let margin = match used.cmp(&reserved) {
        Ordering::Less => format!("That leaves a margin of {}.", Span(reserved.0 - used.0)),
        Ordering::Equal => "That leaves no margin.".to_string(),
        Ordering::Greater => {
            format!("The drift exceeds the margin by {}.", Span(used.0 - reserved.0))
        }
    };
    format!("{uses}, and {waits}. {margin}")
}

pub(crate) fn holds(
    lease: &Lease,
    (who, token): Holder,
    deadline_rule: DeadlineRule,
    rates: ClockRates,
) -> String {
    let (reserved, used, grantor_name) = (lease.lease, lease.term(), grantor(lease.keeping));
    let waits = format!("{grantor_name} waits for {reserved} after the grant");
    let holds = format!("{} holds the lease, with token {token}.", node(who));
    if !lease.is_enabled(Line::OneAtATime) {
        return format!(
            "{holds} But nothing keeps {grantor_name} from granting it to another node, too."
        );
    }
    let stops = format!("{holds} Unless the lease is renewed, the node stops using it");
    match deadline_rule {
        DeadlineRule::Never => {
            format!("{holds} Nothing makes the node stop using it in time, and {waits}.")
        }
        DeadlineRule::Request if [rates.holder, rates.coordinator] != [TRUE_RATE_PPM; 2] => {
            format!("{holds} {}", drifting_margin(lease, rates))
        }
        DeadlineRule::Request if used < reserved => format!(
            "{stops} {used} after its request, but {waits}. That margin allows for clock \
             drift."
        ),
        DeadlineRule::Request => format!(
            "{stops} {used} after its request, and {waits}. That leaves no margin for clocks that \
             run at different speeds."
        ),
        DeadlineRule::Grant => format!(
            "{stops} {used} after the grant has arrived. But {grantor_name} counts {reserved} from \
             the moment of the grant, and a message can be slow."
        ),
        DeadlineRule::CoordinatorClock => format!(
            "{stops} when its own clock shows the time that it was told. That compares two clocks, \
             which may show different times."
        ),
    }
}

pub(crate) fn too_late(lease: &Lease, who: NodeId, deadline_rule: DeadlineRule) -> String {
    let why = match deadline_rule {
        DeadlineRule::Request => {
            format!("It counts its {} from its request, and they are already over.", lease.term())
        }
        _ => "By its own clock, that lease has already expired.".to_string(),
    };
    format!("{} receives a grant that it cannot use. {why}", node(who))
}

pub(crate) fn changes_copy(who: NodeId, to: i64) -> String {
    format!("{} sets its own copy to {} and does not tell the other nodes.", node(who), price(to))
}

/// Narrates a price update that the store has just accepted. `token` is 0 if the write had none.
pub(crate) fn update(who: NodeId, to: i64, token: u32, token_policy: TokenPolicy) -> String {
    let sets = format!("{} sets the price to {}.", node(who), price(to));
    match (token, token_policy) {
        (0, _) => format!("{sets} It started without the lease, so it has no token to send."),
        (_, TokenPolicy::RejectsLower) => format!(
            "{sets} It sends its token, {token}, with the write, so that the store can tell \
             whether the lease is an old one. Such a number is called a fencing token."
        ),
        (_, TokenPolicy::AcceptsAll) => format!(
            "{sets} It sends its token, {token}, with the write. The store accepts it, whatever \
             the token is."
        ),
        (_, TokenPolicy::Ignores) => format!(
            "{sets} It sends its token, {token}, with the write, but this store does not check \
             tokens."
        ),
        (_, TokenPolicy::SameToken) => format!(
            "{sets} It sends its token, {token}, with the write. But every holder has the same \
             one, so the store cannot tell them apart."
        ),
    }
}

pub(crate) fn trade(at: NodeId, paid: i64, current: i64) -> String {
    // Do not mention an outdated price here, because a separate story part narrates it.
    let remark = if paid == current { " That is still the current price." } else { "" };
    format!("A trader buys at {}, the price shown by {}.{remark}", price(paid), node(at))
}

pub(crate) fn no_lease(who: NodeId, to: i64) -> String {
    format!(
        "{} is asked to set the price to {} but holds no valid lease, so it rejects the request. \
         To show the price to traders, it needs no lease.",
        node(who),
        price(to)
    )
}

pub(crate) fn renewal(
    who: NodeId,
    token: u32,
    deadline_rule: DeadlineRule,
    keeping: Keeping,
) -> String {
    let who = node(who);
    let from = match deadline_rule {
        DeadlineRule::Request => "from the moment before it asked",
        DeadlineRule::Grant => "from the moment at which the answer came",
        DeadlineRule::CoordinatorClock => "by the time that it was told",
        DeadlineRule::Never => return format!("{who} renews its lease and keeps token {token}."),
    };
    let other = match keeping {
        Keeping::Single | Keeping::Durable => "the coordinator from its answer",
        Keeping::Replicated => "each coordinator from its own answer",
    };
    format!(
        "{who} renews its lease and keeps token {token}. Both sides restart their timers: {who} \
         {from}, {other}."
    )
}

pub(crate) fn crash(who: NodeId) -> String {
    format!(
        "{} crashes while it holds the lease. The others only notice that it is silent, and cannot \
         tell whether it has crashed or is slow.",
        node(who)
    )
}

pub(crate) fn crash_between_leases(who: NodeId, keeping: Keeping) -> String {
    format!(
        "{} crashes at a moment when it is not using the lease. But {} cannot know that, and still \
         has the lease reserved for it.",
        node(who),
        grantor(keeping)
    )
}

pub(crate) fn pause(who: NodeId, is_writing: bool) -> String {
    let busy = if is_writing { " in the middle of an update" } else { "" };
    format!(
        "{} is paused{busy}. Its clock runs on, but until it resumes, it does not notice whether \
         its lease has expired.",
        node(who)
    )
}

pub(crate) fn release(who: NodeId) -> String {
    format!(
        "{} is asked to release the lease while it sets the price. A write that arrives later \
         could overwrite a newer price. So it finishes first, and it no longer renews the lease.",
        node(who)
    )
}

/// Narrates that a holder steps down. `dropped` lists the prices that it was about to write.
pub(crate) fn step_down(who: NodeId, token: u32, why: Loss, dropped: &[i64]) -> String {
    let who = node(who);
    let why = match why {
        Loss::Expired => "its lease has expired, and no renewal has arrived",
        Loss::Refused => "its renewal was rejected",
        Loss::Released => "it releases the lease",
        Loss::Fenced => "the store has seen a higher token",
    };
    let dropped: Vec<String> = dropped.iter().map(|one| price(*one)).collect();
    let prepared = if dropped.is_empty() {
        String::new()
    } else {
        format!(
            " It was about to set the price to {}, and it does not send that any more.",
            english_list(&dropped)
        )
    };
    format!("{who} stops using token {token}, because {why}.{prepared}")
}

/// Narrates that a holder steps down, if its deadline does not exceed the renewal interval.
pub(crate) fn expires_before_renewal(lease: &Lease, (who, token): Holder) -> String {
    format!(
        "{} stops using token {token} after {} on its own clock. A renewal is due only after {}, \
         so every lease ends before it is renewed.",
        node(who),
        lease.term(),
        lease.renew
    )
}

/// Narrates a lease's expiry at the coordinator. `notified` lists the nodes that were rejected
/// earlier and are now told that the lease is free.
pub(crate) fn expiry(of: NodeId, keeping: Keeping, notified: &[NodeId]) -> String {
    let of = node(of);
    let names: Vec<String> = notified.iter().copied().map(node).collect();
    let notifies = match notified {
        [] => String::new(),
        _ => format!(", and it notifies {}, which had asked for it", english_list(&names)),
    };
    match keeping {
        Keeping::Single | Keeping::Durable => format!(
            "By the coordinator's clock the lease of {of} has expired. The coordinator can grant \
             it again{notifies}."
        ),
        Keeping::Replicated => format!(
            "By the clock of one coordinator the lease of {of} has expired. This coordinator can \
             promise it to another node now{notifies}."
        ),
    }
}

/// Narrates a coordinator's restart. `holder` is the lease holder that it found on its disk.
/// `waits` is how long it grants nothing, so that any lease that it forgot can expire.
pub(crate) fn restart(lease: &Lease, holder: Option<NodeId>, waits: Option<Span>) -> String {
    match (holder, waits, lease.keeping) {
        (Some(holder), ..) => format!(
            "The coordinator reads from its disk that {} has the lease, but not when that was \
             renewed last. So it keeps the lease for another {}.",
            node(holder),
            lease.lease
        ),
        (None, Some(span), _) => format!(
            "The coordinator no longer knows which node holds the lease. Every lease that it has \
             granted expires within {span}, so until then it grants no new one."
        ),
        (None, None, Keeping::Durable) => {
            "There is no lease on the coordinator's disk, so it can grant one at once.".to_string()
        }
        (None, None, Keeping::Single | Keeping::Replicated) => {
            "The coordinator no longer knows which node holds the lease, and it can grant the \
             next one at once."
                .to_string()
        }
    }
}

/// Narrates a takeover. `sends_token` is true if the store receives the new token and checks
/// tokens.
pub(crate) fn takeover(who: NodeId, token: u32, sends_token: bool) -> String {
    let first = if sends_token {
        "It sends the token to the store and asks for the current price."
    } else {
        "It asks the store for the current price."
    };
    format!("{} now holds the lease, with token {token}. {first}", node(who))
}

pub(crate) fn new_lease((who, token): Holder) -> String {
    format!("{} has asked again and gets a new lease, with token {token}.", node(who))
}

/// Narrates the grant for a repeated request. `highest` is the last token that has been granted.
pub(crate) fn second_grant((who, token): Holder, highest: u32) -> String {
    if highest > token {
        return format!(
            "{} had asked several times before the first grant arrived. Each of its waiting \
             requests is granted too, with the tokens from {token} up to {highest}.",
            node(who)
        );
    }
    format!(
        "{} had asked a second time before the first grant arrived. That request is granted too, \
         so the node now uses token {token}.",
        node(who)
    )
}

/// Narrates that two nodes hold the lease. `rates` belong to `earlier`, which has the older token.
pub(crate) fn two_holders(
    lease: &Lease,
    [(one, a), (other, b)]: [Holder; 2],
    (earlier, rates): (NodeId, ClockRates),
) -> String {
    let why = if !lease.is_enabled(Line::OneAtATime) {
        format!("Nothing keeps {} from granting it twice.", grantor(lease.keeping))
    } else if drift_safe(lease.lease, lease.term(), rates.coordinator, rates.holder) {
        "Neither knows of the other.".to_string()
    } else {
        format!(
            "The clock of {} runs slower than the coordinator's, by more than the margin allows.",
            node(earlier)
        )
    };
    format!(
        "{} holds the lease with token {a}, and {} holds it with token {b}. {why}",
        node(one),
        node(other)
    )
}

/// A write: its sender, its token, and the price in dollars.
pub(crate) type Write = (NodeId, u32, i64);

pub(crate) fn sends_old_token((who, token, to): Write, (holder, later): Holder) -> String {
    format!(
        "{} sends {} with token {token}. Since that token was granted, {} has acquired the \
         lease, with token {later}.",
        node(who),
        price(to),
        node(holder)
    )
}

pub(crate) fn old_token_in_flight((who, token, to): Write, (holder, later): Holder) -> String {
    format!(
        "{} gets the lease, with token {later}. Meanwhile a write of {} is still on its way to the \
         store: {}, with token {token}.",
        node(holder),
        node(who),
        price(to)
    )
}

pub(crate) fn late_write_rejected((who, token, to): Write, highest: u32) -> String {
    format!(
        "A write of {} arrives: {}, with token {token}. The store has already seen token \
         {highest}, so it rejects the write. It needs no clock for that.",
        node(who),
        price(to)
    )
}

/// Narrates that the store accepts a late write. If a higher token had already reached the store,
/// `policy` is the token policy that let the write through anyway. Otherwise it is `None`.
pub(crate) fn late_write_accepted(
    (who, token, to): Write,
    (holder, later): Holder,
    policy: Option<TokenPolicy>,
) -> String {
    let why = match policy {
        None | Some(TokenPolicy::RejectsLower | TokenPolicy::SameToken) => {
            "has not seen that token yet"
        }
        Some(TokenPolicy::AcceptsAll) => "accepts lower tokens",
        Some(TokenPolicy::Ignores) => "does not check tokens",
    };
    format!(
        "{} sets {} with token {token}, although {} has acquired the lease with token {later}. \
         The store {why}.",
        node(who),
        price(to),
        node(holder)
    )
}

pub(crate) fn late_write_again((who, token, to): Write) -> String {
    let who = node(who);
    format!(
        "{} arrives from {who} with the old token {token}. The store has already applied this \
         update, or a later one of {who}, so it changes nothing.",
        price(to)
    )
}

pub(crate) const CURRENT_PRICE: &str = "The current price is";
pub(crate) const OVERWRITTEN_PRICE: &str = "The store has the outdated price";

/// `lead` is [`CURRENT_PRICE`] or [`OVERWRITTEN_PRICE`].
pub(crate) fn stale_trade(
    lead: &str,
    StaleTrade { paid, at, is }: StaleTrade,
    error: i64,
) -> String {
    format!(
        "{lead} {}, but {} showed {}, so a trade of {SHARES} shares is off by {}.",
        price(is),
        node(at),
        price(paid),
        price(error)
    )
}

/// Appended to the text of [`stale_trade`] if a late write set the current price while fencing is
/// off.
pub(crate) const UNFENCED: &str = " Without fencing, the store accepted a late write.";
