//! Defines the text of the lease pattern that learners see.
//!
//! Fixed text is in tables keyed by stable ids. Other code refers only to the ids, so the wording
//! is free to change. Text that depends on a run comes from functions that take the relevant facts
//! as arguments. The callers decide when a text is shown.

use super::history::StaleTrade;
use super::message::{Command, Loss, Message, Note, SHARES, Tenure, Timer, Why};
use super::message_names::comparison;
use super::roles::{FIRST_PRICE, FIRST_TOKEN};
use super::{Coordination, Keeping, Lease, Line};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, Phrases, TradeOff, phrase};
use crate::patterns::kit::names::named;
use crate::patterns::kit::story::Question;
use crate::patterns::kit::tables::{bad, good};
use crate::patterns::kit::words::{dollars, listed};
use crate::sim::{LocalTime, NodeId, Span};
use std::fmt;

// The pattern.

pub(super) const TITLE: &str = "Leases";
pub(super) const SCENARIO: &str = "Stock trading";
pub(super) const IDEA: &str = "\
Only one server may set the price of a stock, and that server has just stopped answering. Find out \
when another one may safely take over, and what happens if the first was only paused.";
pub(super) const OMITTED: &str = "\
There is one lease, on one price, and no lease that several readers share. Three coordinators \
grant it by majority, without a leader or a log. A coordinator's highest token and the numbers of \
requests and updates survive every crash, because they are reserved on disk ahead of their use. \
Those disk writes are not shown, take no time and are not in the costs.";

pub(super) const TRADE_OFFS: &[TradeOff] = &[
    good(1, "Only one node sets the price, and it shows its own copy"),
    good(3, "If the holder crashes, waiting is enough to replace it"),
    good(6, "The clocks may show different times"),
    good(5, "A fencing token stops a write that comes too late"),
    good(11, "The holder stops using the lease before another node gets it"),
    bad(3, "After a crash no node can set the price until the lease expires"),
    bad(7, "A shorter lease costs more renewals"),
    bad(6, "Clocks must not run at very different speeds"),
    bad(5, "A lease alone does not stop a write that comes too late"),
    bad(8, "Without its coordinator, no node can keep the lease"),
];

// Settings: the label in the form, and a description.

pub(super) const SETTINGS: &[Phrase] = &[
    phrase("coordination", "Coordination", "Whether a node needs a lease to set the price"),
    phrase("lease", "Lease", "How long the coordinator reserves a lease for its holder"),
    phrase("renew", "Renew", "How long after a request the holder sends the next one"),
    phrase("deadline", "Deadline", "How long after its request the holder uses the lease"),
    phrase("retry", "Retry", "How long a node waits for an answer before it asks again"),
    phrase("nodes", "Nodes", "How many nodes show the price and ask for the lease"),
    phrase("skew", "Clock drift of Node A", "How much faster the clock runs; below 0, slower"),
    phrase("offset", "Clock offset of Node A", "How far the clock is ahead; below 0, behind"),
    phrase(
        "fencing",
        "Fencing",
        "Whether the store rejects a token that is lower than the highest it has seen",
    ),
    phrase("coordinator", "Coordinator", "How many coordinators there are, and what a crash costs"),
    phrase("work", "Work", "How long a node works between checking its lease and writing"),
    phrase("workload", "Workload", "What happens without interventions"),
    phrase(
        "force",
        "Disk write (fsync)",
        "How long a coordinator takes to write a lease to its disk",
    ),
];

pub(super) const COORDINATION: &[(&str, &str)] = &[
    ("lease", "only the lease holder sets the price"),
    ("none", "every node sets and shows its own copy"),
];

pub(super) const COORDINATOR: &[(&str, &str)] = &[
    ("single", "one, with its table in memory; after a crash it waits for one lease"),
    ("durable", "one, which writes every new lease to its disk before it grants it"),
    ("replicated", "three; two of them must grant a lease, so one may be down"),
];

pub(super) const WORKLOAD: &[(&str, &str)] = &[
    ("story", "the story"),
    ("crash", "the first holder crashes at a random moment, to be measured"),
];

pub(super) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("from-answer", "the holder counts from the grant, not from its request"),
    ("wall-clock", "the holder compares the coordinator's clock with its own"),
    ("no-wait", "a coordinator that has forgotten its table grants at once"),
    ("renew-expired", "the coordinator renews a lease that has expired"),
    ("lower-tokens", "the store accepts tokens lower than the highest it has seen"),
    ("same-token", "every grant has the same token"),
];

// Experiments: a title, and a hint on what to watch.

pub(super) const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "one-sets",
        "Only the lease holder sets the price",
        "At 2.5 s Node B is asked to set $97. It has no lease, so it rejects that. Yet it shows \
         traders the right price, because it asks the store.",
    ),
    phrase(
        "renews",
        "A holder keeps the lease as long as it renews it",
        "At 11 s Node A can still set the price. Every renewal restarts the timers on both sides, \
         and the token stays 33.",
    ),
    phrase(
        "crashes",
        "When the holder crashes, the others only have to wait",
        "Node A crashes at 5 s. Watch the coordinator at 9 s: the lease expires, and only then \
         does it grant Node B a new one.",
    ),
    phrase(
        "no-leases",
        "Without leases, two nodes show different prices",
        "Node A sets its own copy to $95 and tells no other node. Watch the trader who asks Node \
         B and pays $100.",
    ),
    phrase(
        "paused",
        "Without fencing, a paused node overwrites a newer price",
        "Watch the store at 8 s. Node A resumes, and its late write replaces $96 with $95. Node B \
         holds the lease and is never told, so Trader 1 pays $100 too much.",
    ),
    phrase(
        "paused-fenced",
        "With fencing, the store rejects the paused node",
        "Node A pauses before its write and resumes at 8 s. Watch the store: it has seen token \
         34, so it rejects the write with token 33.",
    ),
    phrase(
        "slow-write",
        "Fencing also stops a write that the network delayed",
        "No node is paused here. The write of Node A takes 7 s to arrive. Watch the store at 8 s: \
         Node B has shown it token 34, so it rejects token 33.",
    ),
    phrase(
        "slow-clock",
        "A clock at 60% of its speed makes two lease holders",
        "Node A is cut off and counts 3.3 s, which take 5.5 s. Watch what happens from 5.08 s on: \
         Node B holds the lease too and sets $97, but Node A still shows $100.",
    ),
    phrase(
        "fast-coordinator",
        "A coordinator's clock at 170% makes two lease holders",
        "The coordinator has counted its 5 s after only 2.94 s and grants Node B the lease. Node A \
         still uses it until 3.3 s.",
    ),
    phrase(
        "within-ratio",
        "If a clock runs at 70%, the lease is still safe",
        "Node A counts 3.3 s, which take 4.71 s. The coordinator waits until 5.02 s, so Node A has \
         stopped using the lease before Node B can get it.",
    ),
    phrase(
        "offset",
        "A clock that is 10 s behind does no harm",
        "Each side measures a duration on its own clock, so the time that the clock shows does not \
         matter. At 2 s it even jumps, and Node A still stops using the lease at 3.3 s.",
    ),
    phrase(
        "short",
        "A short lease is replaced soon, but it is renewed often",
        "Node B takes over about 1 s after the crash. That costs 150 renewals per minute.",
    ),
    phrase(
        "long",
        "A long lease is renewed rarely, but the others wait long",
        "After the crash more than 12 s pass before another node holds the lease. Open Many runs \
         and vary the lease to see both effects.",
    ),
    phrase(
        "coordinator-down",
        "Without the coordinator, no node can renew",
        "Only the coordinator crashes. Watch Node A at 3.3 s: it could not renew its lease, so it \
         stops using it. From then on no node can set the price.",
    ),
    phrase(
        "one-of-three",
        "With three coordinators, one may be down",
        "Two of three are enough to renew the lease of Node A. When Node A crashes, the same two \
         grant Node B a new one.",
    ),
    phrase(
        "two-of-three",
        "With two of three coordinators down, no node can renew",
        "One coordinator still keeps the lease for Node A, but one of three is no majority. Watch \
         Node A at 3.3 s: it stops using the lease.",
    ),
    phrase(
        "forgets",
        "A coordinator that has forgotten the holder waits",
        "It restarts at 1.5 s and does not know that Node A holds the lease, so it grants nothing \
         until 6.5 s. It rejects even the renewal of Node A.",
    ),
    phrase(
        "reads-disk",
        "A coordinator that reads its disk need not wait",
        "It restarts and reads that Node A holds the lease, but not since when. So it keeps the \
         lease for another 5 s, and Node A can renew it.",
    ),
    phrase(
        "stops-first",
        "Without renewals, the holder stops using the lease first",
        "Node A cannot know whether its lease was renewed, so it stops using it at 3.3 s. The \
         coordinator waits until 5.02 s. Watch how Node B gets the lease only after that.",
    ),
    phrase(
        "count-from-request",
        "Broken rule: the holder counts from the grant",
        "The grant takes 2.5 s to arrive, and Node A does not count that time. Watch both nodes \
         hold the lease from 5.08 s on.",
    ),
    phrase(
        "own-clock",
        "Broken rule: the holder compares two clocks",
        "Node A is told when the lease ends on the coordinator's clock. Its own clock is 3 s \
         behind, so it stops using the lease 3 s too late.",
    ),
    phrase(
        "wait-after-crash",
        "Broken rule: a coordinator forgets and does not wait",
        "It restarts at 1.5 s with an empty table. Node B asks at 1.6 s and gets the lease that \
         Node A still holds.",
    ),
    phrase(
        "no-late-renewal",
        "Broken rule: an expired lease is renewed",
        "The renewal of Node A takes 2.5 s to arrive. Node B holds the lease by then, but the \
         coordinator still renews the lease of Node A.",
    ),
    phrase(
        "reject-lower",
        "Broken rule: the store accepts lower tokens",
        "Node A resumes at 8 s and sends $95 with token 33. The store has seen token 34, and it \
         accepts the write all the same.",
    ),
    phrase(
        "growing-token",
        "Broken rule: every grant has the same token",
        "Node B gets token 33, which was the token of Node A. So the store cannot tell the two \
         apart when Node A resumes at 8 s.",
    ),
];

/// Headings that group the experiments. A heading's id is that of the first experiment in its
/// group.
pub(super) const TOPICS: &[Phrase] = &[
    phrase("one-sets", "The basics", "One node at a time holds the lease and sets the price."),
    phrase(
        "paused",
        "Late writes and fencing",
        "A pause or a slow network delivers a write after its lease has expired.",
    ),
    phrase("slow-clock", "Wrong clocks", "A wrong speed can do harm, but a wrong time cannot."),
    phrase("short", "The length of a lease", "A quicker takeover costs more renewals."),
    phrase(
        "coordinator-down",
        "When the coordinator cannot be reached",
        "It crashes, restarts, is cut off, or has two others beside it.",
    ),
    phrase(
        "count-from-request",
        "Broken rules",
        "Each run leaves out one line of the algorithm and shows why it is needed.",
    ),
];

// Story parts: a title, and a hint on how to trigger the part if it did not occur. A part without a
// hint is listed only in runs where it occurs.

pub(super) const PARTS: &[Phrase] = &[
    phrase("price", "Several nodes show one price", ""),
    phrase("asks", "A node asks for the lease", "Set Coordination to lease."),
    phrase("holds", "A node gets the lease", "It takes a grant that arrives in time."),
    phrase("update", "A node sets the price", "Ask the lease holder to set a price."),
    phrase("trade", "A trader buys", "Ask a trader to buy at the price of a node."),
    phrase(
        "no-lease",
        "Another node is asked to set the price",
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
];

pub(super) fn one_price(lease: &Lease) -> String {
    let span = lease.lease;
    let numbered = format!("Each lease has a number, its token, starting at {}.", FIRST_TOKEN + 1);
    let only = match lease.is_enabled(Line::CheckFirst) {
        true => "Only the node that holds the lease may change it.",
        false => "Only the lease holder should change it, but no node checks that.",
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
pub(super) enum DeadlineRule {
    /// Counts from just before the request.
    Request,
    /// Counts from the grant's arrival (a broken rule).
    Grant,
    /// Compares its own clock with the coordinator's expiry time (a broken rule).
    CoordinatorClock,
}

pub(super) fn asks(who: NodeId, deadline_rule: DeadlineRule) -> String {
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
    }
}

fn grantor(keeping: Keeping) -> &'static str {
    match keeping {
        Keeping::Single | Keeping::Durable => "the coordinator",
        Keeping::Replicated => "a majority of the coordinators",
    }
}

pub(super) fn holds(lease: &Lease, who: NodeId, token: u32, deadline_rule: DeadlineRule) -> String {
    let (reserved, used, grantor_name) = (lease.lease, lease.term(), grantor(lease.keeping));
    let waits = format!("{grantor_name} waits for {reserved} after the grant");
    let holds = format!("{} holds the lease, with token {token}.", node(who));
    if !lease.is_enabled(Line::OneAtATime) {
        return format!(
            "{holds} But nothing keeps {grantor_name} from granting it to another node, too."
        );
    }
    if !lease.steps_down() {
        return format!("{holds} Nothing makes the node stop using it in time, and {waits}.");
    }
    let stops = format!("{holds} Unless the lease is renewed, the node stops using it");
    match deadline_rule {
        DeadlineRule::Request if used < reserved => format!(
            "{stops} {used} after its request, but {waits}. The difference is a safety margin, \
             because the two clocks may run at different speeds."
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

pub(super) fn changes_copy(who: NodeId, to: i64) -> String {
    format!("{} sets its own copy to {} and does not tell the other nodes.", node(who), price(to))
}

/// The store's treatment of the tokens on writes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum TokenPolicy {
    /// Rejects outdated tokens.
    RejectsLower,
    /// Tracks tokens but accepts all of them (a broken rule).
    AcceptsAll,
    /// Ignores tokens.
    Ignores,
    /// Compares tokens, but that has no effect, because every holder gets the same one (a broken
    /// rule).
    SameToken,
}

/// Narrates a price update that the store has just accepted. `token` is 0 if the write had none.
pub(super) fn update(who: NodeId, to: i64, token: u32, token_policy: TokenPolicy) -> String {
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

pub(super) fn trade(at: NodeId, paid: i64, current: i64) -> String {
    // Do not mention an outdated price here, because a separate story part narrates it.
    let now = if paid == current { " That is still the current price." } else { "" };
    format!("A trader buys at {}, the price shown by {}.{now}", price(paid), node(at))
}

pub(super) fn no_lease(who: NodeId, to: i64) -> String {
    format!(
        "{} is asked to set the price to {} but holds no valid lease, so it rejects the request. \
         To show the price to traders, it needs no lease.",
        node(who),
        price(to)
    )
}

pub(super) fn renewal(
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

pub(super) fn crash(who: NodeId) -> String {
    format!(
        "{} crashes while it holds the lease. The others only notice that it is silent, and cannot \
         tell whether it has crashed or is slow.",
        node(who)
    )
}

pub(super) fn pause(who: NodeId, is_writing: bool) -> String {
    let busy = if is_writing { " in the middle of an update" } else { "" };
    format!(
        "{} is paused{busy}. Its clock runs on, but until it resumes, it does not notice whether \
         its lease has expired.",
        node(who)
    )
}

pub(super) fn release(who: NodeId) -> String {
    format!(
        "{} is asked to release the lease while it sets the price. A write that arrives later \
         could overwrite a newer price. So it finishes first, and it no longer renews the lease.",
        node(who)
    )
}

/// Narrates that a holder steps down. `dropped` lists the prices that it was about to write.
pub(super) fn step_down(who: NodeId, token: u32, why: Loss, dropped: &[i64]) -> String {
    let who = node(who);
    let why = match why {
        Loss::Expired => "its lease has expired, and no renewal has arrived",
        Loss::Refused => "its renewal was rejected",
        Loss::Released => "it releases the lease",
        Loss::Fenced => "the store has seen a higher token",
    };
    let dropped: Vec<String> = dropped.iter().map(|one| price(*one)).collect();
    let prepared = match dropped.is_empty() {
        true => String::new(),
        false => format!(
            " It was about to set the price to {}, and it does not send that any more.",
            listed(&dropped)
        ),
    };
    format!("{who} stops using token {token}, because {why}.{prepared}")
}

/// Narrates a lease's expiry at the coordinator. `notified` lists the nodes that the coordinator
/// now tells that the lease is free. These are the nodes whose requests it rejected earlier.
pub(super) fn expiry(of: NodeId, keeping: Keeping, notified: &[NodeId]) -> String {
    let of = node(of);
    let names: Vec<String> = notified.iter().copied().map(node).collect();
    let notifies = match notified {
        [] => String::new(),
        _ => format!(", and it notifies {}, which had asked for it", listed(&names)),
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

/// Describes a restarted coordinator: the holder that it recovered, or how long it waits.
pub(super) fn restart(lease: &Lease, holder: Option<NodeId>, waits: Option<Span>) -> String {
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
pub(super) fn takeover(who: NodeId, token: u32, sends_token: bool) -> String {
    let first = match sends_token {
        true => "It sends the token to the store and asks for the current price.",
        false => "It asks the store for the current price.",
    };
    format!("{} now holds the lease, with token {token}. {first}", node(who))
}

/// A node with its token.
pub(super) type Holder = (NodeId, u32);

pub(super) fn two_holders((one, a): Holder, (other, b): Holder) -> String {
    format!(
        "{} holds the lease with token {a}, and {} holds it with token {b}. Each acts as the only \
         holder, because neither knows of the other.",
        node(one),
        node(other)
    )
}

/// A write: its sender, its token, and the price in dollars.
pub(super) type Write = (NodeId, u32, i64);

pub(super) fn sends_old_token((who, token, to): Write, (holder, later): Holder) -> String {
    format!(
        "{} sends {} with token {token}. Since that token was granted, {} has acquired the \
         lease, with token {later}.",
        node(who),
        price(to),
        node(holder)
    )
}

pub(super) fn old_token_in_flight((who, token, to): Write, (holder, later): Holder) -> String {
    format!(
        "{} gets the lease, with token {later}. Meanwhile a write of {} is still on its way to the \
         store: {}, with token {token}.",
        node(holder),
        node(who),
        price(to)
    )
}

pub(super) fn late_write_rejected((who, token, to): Write, highest: u32) -> String {
    format!(
        "A write of {} arrives: {}, with token {token}. The store has already seen token \
         {highest}, so it rejects the write. It needs no clock for that.",
        node(who),
        price(to)
    )
}

/// Narrates that the store accepts a late write. If a higher token had already reached the store,
/// `policy` is the token policy that let the write through anyway. Otherwise it is `None`.
pub(super) fn late_write_accepted(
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

pub(super) fn late_write_again((who, token, to): Write) -> String {
    let who = node(who);
    format!(
        "{} arrives from {who} with the old token {token}. The store has already applied this \
         update, or a later one of {who}, so it changes nothing.",
        price(to)
    )
}

pub(super) fn stale_trade(StaleTrade { paid, at, is }: StaleTrade, error: i64) -> String {
    format!(
        "The current price is {}, but {} showed {}, so a trade of {SHARES} shares is off by {}.",
        price(is),
        node(at),
        price(paid),
        price(error)
    )
}

/// Appended to the text of [`stale_trade`] if a late write set the current price while fencing is
/// off.
pub(super) const UNFENCED: &str = " Without fencing, the store accepted a late write.";

// Questions. The order of the options matters: `story.rs` refers to them by index.

pub(super) const SECOND_REQUEST_QUESTION: Question = (
    "Another node asks for the lease now. What happens?",
    &["Its request is rejected", "It gets the lease too"],
);

pub(super) const B_PRICE_QUESTION: Question = (
    "The price has changed. What will Node B show to the next trader who asks it?",
    &["The new price", "An older price", "Nothing"],
);

pub(super) const TAKEOVER_QUESTION: Question = (
    "The holder has crashed. When can another node get the lease?",
    &["As soon as it asks", "When the lease has expired", "When the old holder is back"],
);

pub(super) const OLD_TOKEN_QUESTION: Question = (
    "A write with an old token is on its way. What will the store do with it?",
    &["Reject it", "Accept it"],
);

// User commands.

pub(super) const SET: &str = "Set the price";
pub(super) const RELEASE: &str = "Release the lease";
pub(super) const BUY: &str = "Buy at the price of a node";
pub(super) const PRICE: &str = "price";
pub(super) const AT: &str = "node";

pub(super) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

/// Describes a user command. `trader` is the trader's number if the command goes to a trader.
pub(super) fn command_caption(who: NodeId, trader: u16, command: &Command) -> String {
    match command {
        Command::Read(at) => format!(
            "{} wants to buy {SHARES} shares at the price shown by {}.",
            role::trader(trader),
            node(*at)
        ),
        command => format!("{} is asked to {command}.", node(who)),
    }
}

/// Describes a trader's receipt of a price that its node fetched from the store.
pub(super) fn fetched(trader: u16, current: i64, at: NodeId) -> String {
    format!(
        "{} receives {} from {}, which has asked the store for it.",
        role::trader(trader),
        price(current),
        node(at)
    )
}

// Flags: short labels beside events in the diagram.

/// Returns a short flag (a token, a price or a few words) for the few notes that have one.
pub(super) fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Holds { token, tenure: Tenure::New, .. } => Some(card::token(*token)),
        Note::Lost { .. } => Some("stops using it".to_string()),
        Note::Rejected { token, highest, .. } => Some(comparison(*token, *highest)),
        Note::Accepted { price: to, .. }
        | Note::Changed { price: to, .. }
        | Note::Traded { price: to, .. } => Some(price(*to)),
        Note::NotHolder { .. } => Some("no lease".to_string()),
        Note::RanOut { .. } => Some("expired".to_string()),
        _ => None,
    }
}

/// Formats the reason for a rejected token: "#33 < #34".
fn compared(token: u32, highest: u32) -> String {
    match token {
        0 => "no token".to_string(),
        _ => format!("{} < {}", card::token(token), card::token(highest)),
    }
}

// Names.

/// Returns a node's name: "Node A".
pub(super) fn node(id: NodeId) -> String {
    named("Node", id)
}

/// Formats a price: "$1,250".
pub(super) fn price(amount: i64) -> String {
    dollars(amount)
}

/// The names of nodes, by role.
pub(super) mod role {
    use super::NodeId;

    pub const COORDINATOR: &str = "Coordinator";
    pub const STORE: &str = "Store";

    pub fn node(id: NodeId) -> String {
        super::node(id)
    }

    pub fn coordinator(number: u16) -> String {
        format!("{COORDINATOR} {number}")
    }

    pub fn trader(number: u16) -> String {
        format!("Trader {number}")
    }
}

// Events.

impl fmt::Display for Message {
    /// Formats the message for exports and for the model checker's paths. A number after `#` is a
    /// token. Times are truncated to milliseconds.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Acquire { .. } => f.write_str("ACQUIRE"),
            Message::Renew { token, .. } => write!(f, "RENEW #{token}"),
            Message::Promise { highest, .. } => write!(f, "PROMISE #{highest}"),
            Message::Confirm { token, .. } => write!(f, "CONFIRM #{token}"),
            Message::Grant { token, until: None, .. } => write!(f, "GRANT #{token}"),
            Message::Grant { token, until: Some(LocalTime(us)), .. } => {
                let until = LocalTime(us - us.rem_euclid(1_000));
                write!(f, "GRANT #{token} until {until}")
            }
            Message::Refuse { .. } => f.write_str("REJECT"),
            Message::Release { .. } => f.write_str("RELEASE"),
            Message::Free => f.write_str("FREE"),
            Message::Load { token: 0 } => f.write_str("LOAD"),
            Message::Load { token } => write!(f, "LOAD #{token}"),
            Message::Loaded { price: is, .. } => write!(f, "LOADED {}", price(*is)),
            Message::Write { token: 0, price: to, .. } => write!(f, "WRITE {}", price(*to)),
            Message::Write { token, price: to, .. } => write!(f, "WRITE {} #{token}", price(*to)),
            Message::Wrote { .. } => f.write_str("WROTE"),
            Message::Reject { token, highest, .. } => {
                write!(f, "REJECT {}", compared(*token, *highest))
            }
            Message::Ask { .. } => f.write_str("PRICE?"),
            Message::Fetch { .. } => f.write_str("FETCH"),
            Message::Fetched { price: is, .. } => write!(f, "FETCHED {}", price(*is)),
            Message::Price { price: is, .. } => write!(f, "{}", price(*is)),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Ask => f.write_str("it is time to request the lease"),
            Timer::Deadline => f.write_str("its lease has expired"),
            Timer::Work(number) => write!(f, "update {number} is ready to be sent"),
            Timer::Patience(_) => f.write_str("no answer has arrived in time"),
            Timer::Fail => f.write_str("a hardware fault occurs"),
            Timer::Expiry => f.write_str("the lease has expired"),
            Timer::Waited => f.write_str("it has waited for a whole lease"),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Update(to) => write!(f, "set the price to {}", price(*to)),
            Command::Release => f.write_str("release the lease"),
            Command::Read(at) => {
                write!(f, "buy {SHARES} shares at the price shown by {}", node(*at))
            }
        }
    }
}

impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Why::Held(who) => write!(f, "{} holds the lease", node(*who)),
            Why::Over => f.write_str("that lease is no longer valid"),
            Why::Waiting => f.write_str("a lease from before the crash may still be valid"),
        }
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Loss::Expired => "its lease has expired",
            Loss::Refused => "it was not renewed",
            Loss::Released => "it releases the lease",
            Loss::Fenced => "the store has seen a higher token",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Holds { token, tenure: Tenure::New, left } => {
                write!(f, "It holds the lease, token {token}, with {left} left on its own clock.")
            }
            Note::Holds { token, tenure: Tenure::Renewed, left } => {
                write!(f, "Its lease, token {token}, is renewed: {left} left on its own clock.")
            }
            Note::TooLate { .. } => f.write_str(
                "The grant is too late: by its own clock, the lease has already expired.",
            ),
            Note::Lost { token, why } => write!(f, "It stops using token {token}, because {why}."),
            Note::Denied { why: Why::Held(who) } => {
                write!(f, "It does not get the lease, because {} holds it.", node(*who))
            }
            Note::Denied { why } => write!(f, "It does not get the lease, because {why}."),
            Note::Renewing { token } => write!(f, "It asks to renew its lease, token {token}."),
            Note::Granted { to, token } => {
                write!(f, "It grants the lease to {}, with token {token}.", node(*to))
            }
            Note::Extended { to, token } => {
                write!(f, "It renews the lease of {}, token {token}, ", node(*to))?;
                f.write_str("and restarts its timer.")
            }
            Note::Promised { to } => write!(f, "It promises the lease to {}.", node(*to)),
            Note::Refused { to, why } => {
                write!(f, "It rejects the request of {}: {why}.", node(*to))
            }
            Note::RanOut { of } => write!(f, "The lease of {} can be granted again.", node(*of)),
            Note::Freed { by } => write!(f, "{} has released the lease.", node(*by)),
            Note::Back { holder: Some(holder), .. } => {
                write!(f, "It reads from its disk that {} holds the lease.", node(*holder))
            }
            Note::Back { holder: None, waits: Some(span) } => write!(
                f,
                "It no longer knows which node holds the lease, so it grants nothing for {span}."
            ),
            Note::Back { holder: None, waits: None } => {
                f.write_str("It assumes that the lease is free.")
            }
            Note::Checked { price: to, token, .. } => write!(
                f,
                "It holds the lease, token {token}, so it starts to set the price to {}.",
                price(*to)
            ),
            Note::Unchecked { price: to, .. } => write!(
                f,
                "It starts to set the price to {} without checking its lease.",
                price(*to)
            ),
            Note::NotHolder { price: to, .. } => {
                write!(f, "It rejects the change to {}, because it has no lease.", price(*to))
            }
            Note::NothingToRelease => f.write_str("It has no lease to release."),
            Note::Finishes => {
                f.write_str("It waits for its update to finish before it releases the lease.")
            }
            Note::Dropped { price: to, .. } => write!(
                f,
                "It does not send {}, because it no longer holds the lease for it.",
                price(*to)
            ),
            Note::Writing { price: to, token: 0, .. } => {
                write!(f, "It sends {} to the store, without a token.", price(*to))
            }
            Note::Writing { price: to, token, .. } => {
                write!(f, "It sends {} with token {token} to the store.", price(*to))
            }
            Note::Changed { price: to, .. } => write!(f, "It sets its own copy to {}.", price(*to)),
            Note::Accepted { price: to, token: 0, .. } | Note::Stored { price: to, .. } => {
                write!(f, "The price is now {}.", price(*to))
            }
            Note::Accepted { price: to, token, .. } => {
                write!(f, "The price is now {}, set with token {token}.", price(*to))
            }
            Note::Rejected { price: to, token: 0, .. } => {
                write!(f, "It rejects {}, because it comes without a token.", price(*to))
            }
            Note::Rejected { price: to, token, highest, .. } => write!(
                f,
                "It rejects {}: it has already seen token {highest}, and {token} is lower.",
                price(*to)
            ),
            Note::Fenced { token } => {
                write!(f, "It remembers {token} as the highest token it has seen.")
            }
            Note::Updated { price: to, .. } => {
                write!(f, "The store has accepted its price of {}.", price(*to))
            }
            Note::Failed { price: to, .. } => {
                write!(f, "The store has rejected its price of {}.", price(*to))
            }
            Note::Unknown { price: to, .. } => {
                write!(f, "It does not know whether the store has accepted {}.", price(*to))
            }
            Note::Shown { price: is } => write!(f, "It shows {} from its own copy.", price(*is)),
            Note::Asked { at, .. } => write!(f, "It asks {} for the price.", node(*at)),
            Note::Traded { at, price: paid, .. } => {
                write!(f, "It buys {SHARES} shares at {}, shown by {}.", price(*paid), node(*at))
            }
            Note::Unanswered { .. } => f.write_str("It gets no answer, so it does not trade."),
            Note::Fails => f.write_str("It reports a fatal error."),
        }
    }
}

// Guarantees: a statement, and an explanation.

pub(super) const GUARANTEES: &[Phrase] = &[
    phrase(
        "one",
        "Never two lease holders at the same time",
        "The leases of two nodes, each counted on the node's own clock, never overlap in true \
         time. A paused node holds its lease until that has expired, because its clock runs on.",
    ),
    phrase(
        "covered",
        "The coordinator's timer outlasts the holder's",
        "As long as a node uses the lease, the coordinator keeps it for that node; of three, a \
         majority does. One that is down or waits after a crash grants nothing either.",
    ),
    phrase(
        "tokens",
        "Every new holder gets a higher token",
        "Tokens grow in the order in which nodes get the lease. A renewal keeps its token.",
    ),
    phrase(
        "order",
        "The store accepts writes in the order of their tokens",
        "Once a write with a token was accepted, none with a lower one is, however long a node was \
         paused or a message on its way.",
    ),
    phrase(
        "highest",
        "The store rejects tokens lower than the highest it has seen",
        "A new holder shows its token to the store before it relies on the price. An equal token \
         belongs to the same holder.",
    ),
    phrase(
        "fresh",
        "No trader buys at an outdated price",
        "Every trade is made at a price that was the current one at some moment since the trader \
         asked.",
    ),
    phrase(
        "takeover",
        "Another node takes over from a failed holder",
        "After the holder has crashed, paused or been cut off, another node gets the lease.",
    ),
    phrase(
        "holder",
        "Only the lease holder starts to set the price",
        "A node checks its lease before it starts. It may still be paused after that check, so \
         the store needs fencing, too.",
    ),
];

/// The names of the guarantees in exports, by id. Unlike the titles in `GUARANTEES`, they must not
/// change.
const EXPORTED: &[(&str, &str)] = &[
    ("one", "At most one valid holder at a time"),
    ("covered", "What a holder believes, the coordinator believes"),
    ("tokens", "Every new holder has a higher token"),
    ("order", "Writes are accepted in the order of their tokens"),
    ("highest", "No write is accepted below the highest token seen"),
    ("fresh", "No trade is made at a stale price"),
    ("takeover", "Another node takes over from a holder that fails"),
    ("holder", "Only the lease holder starts to set the price"),
];

/// Reasons why a guarantee does not apply under the settings.
pub(super) mod unless {
    use super::Span;

    pub const NO_LEASES: &str = "there are no leases";
    pub const NOT_FENCED: &str = "the store does not check tokens";

    /// Describes excessive clock drift. Rates are in parts per million of true time.
    pub fn drift(coordinator_ppm: u32, node_ppm: u32, lease: Span, deadline: Span) -> String {
        let percent = |ppm: u32| f64::from(ppm) / 10_000.0;
        format!(
            "a coordinator's clock runs at {}% and a node's at {}%, which differ by more than the \
             ratio {lease} / {deadline}",
            percent(coordinator_ppm),
            percent(node_ppm)
        )
    }
}

/// Descriptions of guarantee violations.
pub(super) mod broken {
    use super::{Holder, Keeping, NodeId, grantor, node, price};

    pub fn one((one, a): Holder, (other, b): Holder) -> String {
        format!(
            "{} with token {a} and {} with token {b} both hold the lease",
            node(one),
            node(other)
        )
    }

    pub fn covered(holder: NodeId, keeping: Keeping) -> String {
        format!("{} uses the lease, but {} has not reserved it", node(holder), grantor(keeping))
    }

    pub fn tokens((who, token): Holder, (before, last): Holder) -> String {
        let (who, before) = (node(who), node(before));
        format!("{who} gets the lease with token {token}, after {before} with token {last}")
    }

    /// Formats a token as a phrase: "with token 33".
    fn with(token: u32) -> String {
        match token {
            0 => "without a token".to_string(),
            _ => format!("with token {token}"),
        }
    }

    pub fn order(to: i64, token: u32, last: u32) -> String {
        format!("{} is set {}, after a write with token {last}", price(to), with(token))
    }

    pub fn highest(to: i64, token: u32, highest: u32) -> String {
        let (to, with) = (price(to), with(token));
        format!("{to} is set {with}, although the store has seen token {highest}")
    }

    pub fn fresh(paid: i64, at: NodeId, current: i64) -> String {
        format!(
            "a trader bought at {}, shown by {}, when the price was {}",
            price(paid),
            node(at),
            price(current)
        )
    }

    pub const TAKEOVER: &str = "no node has taken over";

    pub fn holder(who: NodeId, to: i64) -> String {
        format!("{} starts to set the price to {} without the lease", node(who), price(to))
    }
}

// Rules of the algorithm: why each line exists.

pub(super) const RULES: &[(&str, &str)] = &[
    (
        "count-from-request",
        "The holder cannot know how long the Grant was on its way, so it counts from a moment that \
         was surely earlier (Gray and Cheriton 1989).",
    ),
    (
        "own-clock",
        "Two clocks may show different times, and they jump: a leap second broke a part of \
         Cloudflare's DNS in 2017 (Graham-Cumming 2017). So each side measures a duration.",
    ),
    (
        "margin",
        "No two clocks run equally fast, so the holder stops using the lease early. In Kubernetes \
         that is after 10 s of 15 s (client-go, leaderelection).",
    ),
    (
        "show-new-token",
        "The store can reject a late write of an earlier holder only after it has seen a higher \
         token. So a new holder first shows its own (Kleppmann 2016).",
    ),
    (
        "step-down",
        "A holder that is cut off cannot be told that its time is up, so it has to stop using the \
         lease by itself (Gray and Cheriton 1989).",
    ),
    (
        "check-first",
        "This stops every node that knows that it has no lease. Fencing stops the others, which \
         were paused after this check (Kleppmann 2016).",
    ),
    (
        "one-at-a-time",
        "This line is the lock itself: while one node has the lease, no other node gets it (Gray \
         and Cheriton 1989).",
    ),
    (
        "growing-token",
        "The store tells an old holder from a new one by the number, so no number may come twice. \
         Chubby has one in its sequencers (Burrows 2006).",
    ),
    (
        "no-late-renewal",
        "When a lease has expired, another node may hold it. So only a new request with a new \
         token is safe (Gray and Cheriton 1989).",
    ),
    (
        "wait-after-crash",
        "A crash does not take a promise back. A coordinator that has forgotten its table can \
         still wait until every lease has expired (Gray and Cheriton 1989).",
    ),
    (
        "token-survives",
        "A coordinator may forget which node holds the lease, because it can wait. If it forgets \
         the highest token, it grants one twice (Burrows 2006).",
    ),
    (
        "reject-lower",
        "No clock helps a node that is paused between its check and its write. HBase had this \
         fault (Kleppmann 2016).",
    ),
];

// Titles of the model checks.

const CHECKS: &[Phrase] = &[
    phrase("drift", "Never two holders while clock speeds differ within the ratio", ""),
    phrase("slow-clock", "A clock that is too slow makes two holders", ""),
    phrase("pause", "Without fencing, a paused node overwrites a newer price", ""),
    phrase("pause-fenced", "With fencing, no write of a paused node comes too late", ""),
    phrase("pause-fresh", "A holder that was paused shows no outdated price", ""),
    phrase("forgets", "Never two holders, though the coordinator forgets its table", ""),
    phrase("wait-after-crash", "Broken rule: a coordinator forgets and does not wait", ""),
    phrase("count-from-request", "Broken rule: the holder counts from the grant", ""),
    phrase("no-late-renewal", "Broken rule: an expired lease is renewed", ""),
];

/// Returns the title of the check `id`.
pub(super) const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}

// Cards.

/// Row labels and values for the nodes' cards.
pub(super) mod card {
    use super::{NodeId, SHARES, node, price};
    use crate::patterns::kit::names::letter;
    use crate::patterns::lease::client::{PendingWrite, Stage};
    use crate::sim::LocalTime;

    pub const OWN_COPY: &str = "own copy";
    pub const ASKS_THE_STORE: &str = "none: it asks the store";
    pub const HAS_TO_ASK: &str = "asks the store";
    pub const UNKNOWN: &str = "?";
    pub const LEASE: &str = "lease";
    pub const NONE: &str = "none";
    pub const RELEASES: &str = "releases it";
    pub const WHEN_FINISHED: &str = "when its updates are finished";
    pub const REQUESTS: &str = "requests sent";
    pub const UPDATES: &str = "updates asked for";
    pub const WAITS: &str = "waits";
    pub const UNTIL_ALL_EXPIRED: &str = "until every old lease has expired";
    pub const FREE: &str = "free";
    pub const GRANTS_NOTHING: &str = "waits, grants nothing";
    pub const LEASE_IS_FREE: &str = "The lease is free";
    pub const HIGHEST: &str = "highest token";
    pub const ON_DISK: &str = "on disk";
    pub const WILL_BE_TOLD: &str = "will be told";
    pub const PRICE: &str = "price";
    pub const REJECTED: &str = "last rejected token";
    pub const NOT_ASKED: &str = "No node asks it";
    pub const QUESTIONS: &str = "questions asked";
    pub const LAST_TRADE: &str = "last trade";
    pub const STALE_TRADES: &str = "trades at outdated prices";
    pub const NO_TRADE: &str = "No trade yet";
    pub const DOWN: &str = "crashed";
    pub const TOKEN: &str = "token";
    pub const NO_TOKEN: &str = "–";
    pub const SINCE: &str = "since";
    pub const UNTIL: &str = "until";
    pub const ABOUT_TOKEN: &str = "The fencing token, which the store compares.";
    pub const ABOUT_SINCE: &str = "When this node began to count, on its own clock.";
    pub const ABOUT_UNTIL: &str = "When its time is up, on its own clock.";
    pub const THE_LEASE: &str = "the lease";
    pub const WAITING: &str = "waits, grants nothing";

    /// Formats a token as "#33". This is the badge of a holder, of a coordinator that has granted
    /// the lease, and of the store.
    pub fn token(token: u32) -> String {
        format!("#{token}")
    }

    /// Returns the caption that accompanies the price on a node's card: whether the node holds the
    /// lease.
    pub fn lease_caption(holds: bool) -> &'static str {
        if holds { "lease" } else { "no lease" }
    }

    pub fn promised(holder: NodeId) -> String {
        letter(holder.0).to_string()
    }

    // Labels of the bars that mark a lease on a node's lane in the diagram.

    pub fn holds(token: u32) -> String {
        format!("holds, token {token}")
    }

    pub fn reserved_for(holder: NodeId, token: Option<u32>) -> String {
        let holder = letter(holder.0);
        match token {
            Some(token) => format!("{holder} has it, token {token}"),
            None => format!("promised to {holder}"),
        }
    }

    // A client.

    pub fn shows(own: i64, is_stale: bool) -> String {
        let state = if is_stale { "stale" } else { "up to date" };
        format!("shows {}, {state}", price(own))
    }

    pub fn overwrote(replaced: i64) -> String {
        format!("overwrote {}", price(replaced))
    }

    pub fn copy(own: i64, current: i64) -> String {
        match own == current {
            true => format!("{}, up to date", price(own)),
            false => format!("{}, stale: the price is {}", price(own), price(current)),
        }
    }

    pub fn token_until(token: u32, end: LocalTime) -> String {
        format!("token {token}, until {end} on its clock")
    }

    pub fn request(number: u32) -> String {
        format!("request {number}")
    }

    pub fn asks(renews: Option<u32>, sent: LocalTime) -> String {
        match renews {
            Some(token) => format!("to renew token {token}, sent at {sent}"),
            None => format!("for the lease, sent at {sent}"),
        }
    }

    pub fn update(number: u32) -> String {
        format!("update {number}")
    }

    pub fn writes(write: &PendingWrite) -> String {
        let how = match write.stage {
            Stage::Working => "not sent yet",
            Stage::Sent => "sent",
            Stage::Unknown => "outcome unknown",
        };
        format!("{} with token {}, {how}", price(write.price), write.token)
    }

    // A coordinator.

    pub fn holder_until(holder: NodeId, end: LocalTime) -> String {
        format!("{}, until {end} on its clock", node(holder))
    }

    pub fn has_the_lease(holder: NodeId) -> String {
        format!("{} has the lease", node(holder))
    }

    pub fn on_disk(holder: NodeId, token: u32) -> String {
        format!("{}, token {token}", node(holder))
    }

    pub fn token_name(token: u32) -> String {
        format!("token {token}")
    }

    pub fn being_written(to: NodeId) -> String {
        format!("for {}, is being written to disk", node(to))
    }

    // The store.

    /// The store's treatment of tokens.
    #[derive(Copy, Clone, Debug, PartialEq, Eq)]
    pub enum TokenHandling {
        /// Rejects a write whose token is lower than the highest one seen.
        Compared,
        /// Tracks the highest token, but the rule that rejects lower ones is switched off.
        Remembered,
        /// Ignores tokens.
        Ignored,
    }

    pub fn highest(token: u32, tokens: TokenHandling) -> String {
        match (token, tokens) {
            (0, TokenHandling::Ignored) => "none: it does not look at tokens".to_string(),
            (0, _) => "none yet".to_string(),
            (_, TokenHandling::Compared) => format!("{token}, rejects lower ones"),
            (_, TokenHandling::Remembered) => format!("{token}, takes lower ones, too"),
            (_, TokenHandling::Ignored) => format!("{token}, does not look at them"),
        }
    }

    pub fn store(highest: u32, rejected: Option<u32>) -> String {
        match (rejected, highest) {
            (Some(rejected), _) => format!("rejected {}", super::comparison(rejected, highest)),
            (None, 0) => "no token seen".to_string(),
            (None, _) => format!("highest token {highest}"),
        }
    }

    pub fn last_update(who: NodeId) -> String {
        format!("last update of {}", node(who))
    }

    // A trader.

    pub fn trade(paid: i64, at: NodeId) -> String {
        format!("{SHARES} shares at {}, shown by {}", price(paid), node(at))
    }

    pub fn stale(count: u32, error: i64) -> String {
        format!("{count}, off by {}", price(error))
    }

    pub fn off_by(error: i64) -> String {
        format!("stale: off by {}", price(error))
    }

    pub fn paid(paid: i64, at: NodeId) -> String {
        format!("paid {} at {}", price(paid), node(at))
    }

    pub fn question(number: u32) -> String {
        format!("question {number}")
    }

    pub fn waits_for(at: NodeId) -> String {
        format!("waits for {}", node(at))
    }
}

// Metrics.

/// The metrics of a run, each as (name in exports, label on the page).
pub(super) const METRICS: &[(&str, &str)] = &[
    ("unavailable_ms", "No holder after a crash, ms"),
    ("renewals_per_min", "Renewals per minute"),
    ("margin_ms", "Safety margin, ms"),
    ("messages", "Messages"),
    ("accepted", "Writes accepted"),
    ("rejected", "Writes rejected"),
    ("trades", "Trades"),
    ("stale_trades", "Trades at an outdated price"),
    ("stale_dollars", "Outdated trades were off by, $"),
    ("price", "Price in the store, $"),
];

pub(super) const GAP_EXPECTED: &str = "lease − renew / 2 + 4 delays";
pub(super) const RATE_EXPECTED: &str = "one every renew";

/// Sweeps over many seeds: a title, and a hint on what to watch.
pub(super) const SWEEPS: &[Phrase] = &[phrase(
    "duration",
    "How long a lease should be",
    "The holder crashes at a random moment, and no node can set the price until its lease has \
     expired. A shorter lease is replaced sooner, but it has to be renewed more often.",
)];

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
