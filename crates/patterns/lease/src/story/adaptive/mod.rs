//! The narration outside the three chapters, for example in an experiment. Decides which event
//! triggers each story part, and which parts are told again. The wording is in `wording/mod.rs`,
//! the questions are in `questions.rs`, and the last part is in `ending.rs`.
//!
//! A part is a short caption. It depends only on what happens in the run, not on the story's
//! scripted commands and faults, so it can narrate any run.

pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod wording;
pub(crate) mod writers;

use crate::checks::guarantees::holders;
use crate::engine::coordinator::LeaseRecord;
use crate::engine::message::{Loss, Message, Note, Tenure};
use crate::text::cards::harmful_write;
use crate::{Lease, Line};
use lesson::kit::faults::{crashed_node, fault_in_step};
use lesson::kit::story::{find_note, part};
use lesson::narration::Narration;
use lesson::{Beat, Moment};
use sim::time::TRUE_RATE_PPM;
use sim::{DeliveryStatus, Envelope, Fault, NodeId, World};
use wording::{ClockRates, DeadlineRule};

pub(crate) type Now<'m> = Moment<'m, Lease>;

/// Returns all story parts that can occur.
pub(crate) fn parts() -> Vec<Beat<Lease>> {
    vec![
        part("price", |now| (now.step.index == 0).then(|| wording::one_price(now.protocol))),
        part("asks", asks),
        part("holds", holds),
        part("update", update),
        part("trade", trade),
        part("no-lease", no_lease),
        part("renewal", renewal),
        part("crash", crash),
        part("pause", pause),
        part("give-back", release),
        part("step-down", step_down),
        part("expiry", expiry),
        part("restart", restart),
        part("takeover", takeover),
        part("two-holders", two_holders),
        part("old-token", old_token),
        part("late-write", late_write),
        part("stale-trade", stale_trade),
    ]
}

/// Returns the questions, the ending and the other declarations that accompany the parts.
pub(crate) fn narration() -> Narration<Lease> {
    let narration = Narration::ending_with(ending::ending)
        .part(part("too-late", too_late))
        .part(part("crash-between", crash_between_leases))
        .part(part("new-lease", new_lease))
        .question("holds", questions::second_request)
        .question("update", questions::price_at_b)
        .question("crash", questions::takeover)
        .question("old-token", questions::old_token)
        .once_per_outcome("step-down", reason_to_step_down)
        .once_per_outcome("new-lease", |now| {
            Some(if has_asked_twice(now)? { "twice" } else { "again" })
        })
        .once_per_outcome("late-write", outcome_of_write);
    writers::declare(narration)
}

fn reason_to_step_down(now: &Now) -> Option<&'static str> {
    find_note(now, |_, note| match note {
        Note::Lost { why: Loss::Expired, .. } => Some("expired"),
        Note::Lost { why: Loss::Refused, .. } => Some("refused"),
        Note::Lost { why: Loss::Released, .. } => Some("released"),
        Note::Lost { why: Loss::Fenced, .. } => Some("fenced"),
        _ => None,
    })
}

fn outcome_of_write(now: &Now) -> Option<&'static str> {
    find_note(now, |_, note| match note {
        Note::Accepted { .. } => Some("accepted"),
        Note::Rejected { .. } => Some("rejected"),
        _ => None,
    })
}

/// Returns the node that has just acquired a new lease, with its token.
pub(crate) fn new_holder(now: &Now) -> Option<(NodeId, u32)> {
    now.notes().find_map(|(who, note)| match note {
        Note::Holds { token, tenure: Tenure::New, .. } => Some((who, *token)),
        _ => None,
    })
}

/// Whether this node's lease is valid by its own clock. This also works for a node that has just
/// crashed, whose state is still the one from before the crash.
pub(crate) fn has_valid_lease(now: &Now, who: NodeId) -> bool {
    let slot = now.world.slot(who);
    let holding = slot.node.client().and_then(|client| client.holding);
    holding.is_some_and(|holding| now.protocol.uses(&holding, slot.clock.monotonic(now.step.time)))
}

/// Returns the rule by which a holder computes its deadline.
fn deadline_rule(lease: &Lease) -> DeadlineRule {
    match (lease.is_enabled(Line::OwnClock), lease.is_enabled(Line::CountFromRequest)) {
        _ if !lease.steps_down() => DeadlineRule::Never,
        (false, _) => DeadlineRule::CoordinatorClock,
        (true, false) => DeadlineRule::Grant,
        (true, true) => DeadlineRule::Request,
    }
}

fn asks(now: &Now) -> Option<String> {
    let mut sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]);
    let asks = |it: &&Envelope<Lease>| matches!(it.message, Message::Acquire { .. });
    Some(wording::asks(sent.find(asks)?.name.from, deadline_rule(now.protocol)))
}

fn holds(now: &Now) -> Option<String> {
    let (who, token) = new_holder(now)?;
    Some(wording::holds(now.protocol, (who, token), deadline_rule(now.protocol), rates(now, who)))
}

/// Returns the current rates of the clocks that time the lease of `holder`.
fn rates(now: &Now, holder: NodeId) -> ClockRates {
    let rate = |id: NodeId| now.world.slot(id).clock.rate_ppm();
    // The reservation lasts until a majority has let it expire.
    let all = || now.protocol.coordinator_ids().map(rate);
    let is_decisive = |own: &u32| all().filter(|it| it >= own).count() >= now.protocol.majority();
    let coordinator = all().filter(is_decisive).max().unwrap_or(TRUE_RATE_PPM);
    ClockRates { holder: rate(holder), coordinator }
}

fn too_late(now: &Now) -> Option<String> {
    let (_, who, Message::Grant { request, .. }) = now.delivered_message()? else { return None };
    let (rule, clock) = (deadline_rule(now.protocol), &now.world.slot(who).clock);
    // A node forgets a request whose time is over, and then ignores its grant without a note.
    let is_forgotten = || {
        let acquire = Message::Acquire { request: *request };
        let sent = now.envelopes.iter().rfind(|it| it.name.from == who && it.message == acquire);
        let age = |sent| clock.monotonic(now.step.time).since(clock.monotonic(sent));
        rule == DeadlineRule::Request
            && sent.is_some_and(|it| age(it.sent_at) >= now.protocol.term())
    };
    let is_late = match now.notes().next() {
        Some((_, note)) => matches!(note, Note::TooLate { .. }),
        None => !has_valid_lease(now, who) && is_forgotten(),
    };
    is_late.then(|| wording::too_late(now.protocol, who, rule))
}

fn update(now: &Now) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Changed { price, .. } => Some(wording::changes_copy(who, *price)),
        Note::Accepted { op, price, token } => {
            Some(wording::update(op.node, *price, *token, now.protocol.token_policy()))
        }
        _ => None,
    })
}

fn trade(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Traded { at, price, .. } => {
            Some(wording::trade(*at, *price, now.world.history().price()))
        }
        _ => None,
    })
}

fn no_lease(now: &Now) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::NotHolder { price, .. } => Some(wording::no_lease(who, *price)),
        _ => None,
    })
}

fn renewal(now: &Now) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Holds { token, tenure: Tenure::Renewed, .. } => {
            Some(wording::renewal(who, *token, deadline_rule(now.protocol), now.protocol.keeping))
        }
        _ => None,
    })
}

fn crash(now: &Now) -> Option<String> {
    crashed_node(now).filter(|who| has_valid_lease(now, *who)).map(wording::crash)
}

fn crash_between_leases(now: &Now) -> Option<String> {
    let who = crashed_node(now).filter(|who| !has_valid_lease(now, *who))?;
    let is_reserved = |id: &NodeId| {
        let table = now.world.node(*id).coordinator().map(|it| &it.table);
        now.world.is_up(*id) && matches!(table, Some(LeaseRecord::Kept(it)) if it.holder == who)
    };
    let reserving = now.protocol.coordinator_ids().filter(is_reserved).count();
    (reserving >= now.protocol.majority())
        .then(|| wording::crash_between_leases(who, now.protocol.keeping))
}

fn pause(now: &Now) -> Option<String> {
    let Some(Fault::Pause(who)) = fault_in_step(now) else { return None };
    let client = now.world.node(*who).client().filter(|_| has_valid_lease(now, *who))?;
    Some(wording::pause(*who, client.is_writing()))
}

fn release(now: &Now) -> Option<String> {
    let (who, _) = now.notes().find(|(_, note)| matches!(note, Note::Finishes))?;
    Some(wording::release(who))
}

fn step_down(now: &Now) -> Option<String> {
    let (who, token, why): (NodeId, u32, Loss) =
        now.notes().find_map(|(who, note)| match note {
            Note::Lost { token, why } => Some((who, *token, *why)),
            _ => None,
        })?;
    let dropped = now.notes().filter_map(|(_, note)| match note {
        Note::Dropped { price, .. } => Some(*price),
        _ => None,
    });
    let (lease, dropped) = (now.protocol, dropped.collect::<Vec<i64>>());
    let is_timed_out = why == Loss::Expired && deadline_rule(lease) == DeadlineRule::Request;
    if is_timed_out && dropped.is_empty() && lease.term() <= lease.renew {
        return Some(wording::expires_before_renewal(lease, (who, token)));
    }
    Some(wording::step_down(who, token, why, &dropped))
}

fn expiry(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::RanOut { of } => {
            let sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]);
            let free = sent.filter(|it| it.message == Message::Free && it.copy_of.is_none());
            let notified: Vec<NodeId> = free.map(|it| it.name.to).collect();
            Some(wording::expiry(*of, now.protocol.keeping, &notified))
        }
        _ => None,
    })
}

fn restart(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Back { holder, waits } => Some(wording::restart(now.protocol, *holder, *waits)),
        _ => None,
    })
}

/// If a node gets a new lease and has held one before, returns whether it sent this request before
/// that earlier lease began.
fn has_asked_twice(now: &Now) -> Option<bool> {
    let (who, _) = new_holder(now)?;
    let (.., Message::Grant { request, .. }) = now.delivered_message()? else { return None };
    let first_of_step =
        now.step.sent_envelopes.first().map_or(now.envelopes.len(), |id| *id as usize);
    let earlier = || now.envelopes[..first_of_step].iter().filter(|it| it.name.from == who);
    // Every new holder sends `Load` to the store.
    let load = earlier().rfind(|it| matches!(it.message, Message::Load { .. }))?;
    let acquire = Message::Acquire { request: *request };
    Some(earlier().any(|it| it.message == acquire && it.sent_at < load.sent_at))
}

fn new_lease(now: &Now) -> Option<String> {
    let holder = new_holder(now)?;
    Some(if has_asked_twice(now)? {
        let grants = now.envelopes.iter().filter(|it| it.name.to == holder.0);
        let tokens = grants.filter_map(|it| match it.message {
            Message::Grant { token, .. } => Some(token),
            _ => None,
        });
        wording::second_grant(holder, tokens.max()?)
    } else {
        wording::new_lease(holder)
    })
}

fn takeover(now: &Now) -> Option<String> {
    let (who, token) = new_holder(now)?;
    // This is a takeover if another node held the lease before. Every new holder sends `Load` to
    // the store, so a `Load` from another node proves that there was an earlier holder. But a
    // holder may have crashed before it sent its `Load`, so also check the history's `taken_over`.
    let is_other_load =
        |it: &Envelope<Lease>| matches!(it.message, Message::Load { .. }) && it.name.from != who;
    let is_taken_over = now.world.history().holders.taken_over == Some(who);
    let sends_token = now.protocol.fencing && now.protocol.is_enabled(Line::ShowNewToken);
    (is_taken_over || now.envelopes.iter().any(is_other_load))
        .then(|| wording::takeover(who, token, sends_token))
}

pub(crate) fn two_holders(now: &Now) -> Option<String> {
    let [(one, a), (other, b), ..] = holders(now.protocol, now.world)[..] else { return None };
    let earlier = if a.token <= b.token { one } else { other };
    let both = [(one, a.token), (other, b.token)];
    Some(wording::two_holders(now.protocol, both, (earlier, rates(now, earlier))))
}

/// Returns the sender, token and price if the message is a write with a token.
fn as_write(envelope: &Envelope<Lease>) -> Option<(NodeId, u32, i64)> {
    match envelope.message {
        Message::Write { token, price, .. } if token > 0 => {
            Some((envelope.name.from, token, price))
        }
        _ => None,
    }
}

/// Returns a write with an old token that this step sends, or that its new holder makes outdated.
pub(crate) fn outdated_write<'m>(now: &Now<'m>) -> Option<&'m Envelope<Lease>> {
    let holders = &now.world.history().holders;
    let is_old = |it: &&Envelope<Lease>| {
        as_write(it).is_some_and(|(_, token, _)| holders.newer_than(token).is_some())
    };
    now.sent().find(is_old).or_else(|| {
        let (_, later) = new_holder(now)?;
        let mut in_flight = now.envelopes.iter().filter(|it| it.status.is_in_flight());
        in_flight.find(|it| as_write(it).is_some_and(|(_, token, _)| token < later))
    })
}

fn old_token(now: &Now) -> Option<String> {
    let write = as_write(outdated_write(now)?)?;
    Some(match new_holder(now) {
        Some(later) => wording::old_token_in_flight(write, later),
        None => wording::sends_old_token(write, now.world.history().holders.newer_than(write.1)?),
    })
}

/// Whether a token above `old` has reached the store.
fn has_received_above(now: &Now, old: u32) -> bool {
    now.envelopes.iter().any(|it| match (&it.message, it.status) {
        (Message::Load { token } | Message::Write { token, .. }, DeliveryStatus::Arrived(_)) => {
            *token > old
        }
        _ => false,
    })
}

pub(crate) fn late_write(now: &Now) -> Option<String> {
    let newer_holder = |token| now.world.history().holders.newer_than(token);
    let decided = now.notes().find_map(|(_, note)| match note {
        Note::Rejected { op, price, token, highest } if *token > 0 => {
            Some(wording::late_write_rejected((op.node, *token, *price), *highest))
        }
        Note::Accepted { op, price, token } if *token > 0 => {
            let later = newer_holder(*token)?;
            // Blame the missing fencing check only if a higher token had reached the store.
            // Otherwise fencing would not have stopped the write either.
            let policy = has_received_above(now, *token).then(|| now.protocol.token_policy());
            Some(wording::late_write_accepted((op.node, *token, *price), later, policy))
        }
        _ => None,
    });
    decided.or_else(|| {
        let Some((from, _, Message::Write { token, price, .. })) = now.delivered_message() else {
            return None;
        };
        newer_holder(*token).filter(|_| *token > 0)?;
        Some(wording::late_write_again((from, *token, *price)))
    })
}

/// Whether the first stale trade was at a newer price, which a late write had replaced.
fn has_paid_newer(lease: &Lease, world: &World<Lease>) -> bool {
    let history = world.history();
    let Some(trade) = history.trades.first else { return false };
    let inversion = history.ledger().first_out_of_order.filter(|_| lease.is_leased());
    inversion.is_some_and(|it| it.price == trade.is && it.newer == Some(trade.paid))
}

fn stale_trade(now: &Now) -> Option<String> {
    now.notes().find(|(_, note)| matches!(note, Note::Traded { .. }))?;
    let trades = &now.world.history().trades;
    let first = trades.first.filter(|_| trades.stale == 1)?;
    let is_unfenced = !now.protocol.fencing && harmful_write(now.protocol, now.world).is_some();
    let paid_newer = has_paid_newer(now.protocol, now.world);
    let lead = if paid_newer { wording::OVERWRITTEN_PRICE } else { wording::CURRENT_PRICE };
    let text = wording::stale_trade(lead, first, trades.off);
    Some(text + if is_unfenced { wording::UNFENCED } else { "" })
}
