//! The story that is told alongside a run, as short captions called story parts. This file defines
//! the trigger of each part, the scripted interventions, and the questions for the learner.
//!
//! A story part is triggered only by what happens in the run, not by the script, so it can narrate
//! any run. The wording is in `text.rs`.

use super::cards::harmful_write;
use super::guarantees::holders;
use super::message::{Command, Loss, Message, Note, Tenure, Why};
use super::roles::{A, B};
use super::text::{self, DeadlineRule, TokenPolicy};
use super::{Lease, Line, Workload};
use crate::lesson::{AlternateAnswer, Beat, Cue, Moment};
use crate::patterns::kit::faults::{crashed, fault};
use crate::patterns::kit::story::part;
use crate::patterns::kit::tables::when;
use crate::sim::{DeliveryStatus, Envelope, Fault, Intervention, NodeId, Outcome, Span, Time};

type Now<'m> = Moment<'m, Lease>;

/// Returns the scripted interventions, whose schedule scales with the lease duration. Node A sets
/// the price and renews its lease, and traders read the price at Nodes A and B. Node B is asked to
/// set the price. Then Node A crashes, and the next holder sets the price.
///
/// With `workload=crash`, the script only crashes Node A when it reports a fatal error.
pub(super) fn script(lease: &Lease) -> Vec<Cue<Lease>> {
    if lease.workload == Workload::Crash && lease.is_leased() {
        let fails = |now: &Now| now.notes().any(|note| *note.1 == Note::Fails);
        return vec![Cue::once(fails, Span(0), Intervention::Fault(Fault::Crash(A)))];
    }
    let at = |twentieths: u64, intervention| {
        Cue::at(Time(lease.lease.0 * twentieths / 20), intervention)
    };
    let later = Span(lease.lease.0 / 10);
    let update = |node, price| Intervention::Command(node, Command::Update(price));
    let read = |trader, node| Intervention::Command(lease.trader_id(trader), Command::Read(node));
    let mut script = vec![
        at(4, update(A, 95)),
        at(6, read(1, A)),
        at(7, read(2, B)),
        at(10, update(B, 97)),
        at(20, Intervention::Fault(Fault::Crash(A))),
        at(26, read(2, B)),
    ];
    let others = lease.clients().filter(|id| *id != A);
    let takes_over = |id| move |now: &Now| new_holder(now).is_some_and(|(who, _)| who == id);
    script.extend(others.map(|id| Cue::once(takes_over(id), later, update(id, 96))));
    script.push(Cue::once(has_new_writer, later, read(1, B)));
    script
}

/// Whether the store has just accepted a price from a node other than Node A.
fn has_new_writer(now: &Now) -> bool {
    now.notes().any(|(_, note)| matches!(note, Note::Accepted { op, .. } if op.at != A))
}

/// Returns all story parts that can occur.
pub(super) fn parts() -> Vec<Beat<Lease>> {
    vec![
        part("price", |now| (now.step.index == 0).then(|| text::one_price(now.protocol))),
        part("asks", asks),
        part("holds", holds).asking(
            text::SECOND_REQUEST_QUESTION,
            has_one_holder,
            second_request_answer,
        ),
        part("update", update).asking(text::B_PRICE_QUESTION, b_is_up, b_price_answer),
        part("trade", trade),
        part("no-lease", no_lease),
        part("renewal", renewal),
        part("crash", crash).asking(text::TAKEOVER_QUESTION, |_| true, takeover_answer),
        part("pause", pause),
        part("give-back", release),
        part("step-down", step_down),
        part("expiry", expiry),
        part("restart", restart),
        part("takeover", takeover),
        part("two-holders", two_holders),
        part("old-token", old_token).asking(text::OLD_TOKEN_QUESTION, |_| true, old_token_answer),
        part("late-write", late_write),
        part("stale-trade", stale_trade),
    ]
}

/// Runs in which a question has a different answer than in the default story. Each link opens at
/// the event where the question is asked.
pub(super) const ELSEWHERE: &[AlternateAnswer] = &[
    when("holds", 1, "off=one-at-a-time&at=2"),
    when("update", 1, "coordination=none&at=1"),
    when("update", 2, "do=1.2s.crash.B&at=10"),
    when("crash", 0, "off=wait-after-crash&do=5.1s.crash.L~5.15s.restart.L&at=27"),
    when("crash", 2, "do=6s.restart.A&at=27"),
    when(
        "old-token",
        0,
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~8s.resume.A&\
         at=24",
    ),
    when(
        "old-token",
        1,
        "fencing=off&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
         8s.resume.A&at=24",
    ),
];

// Triggers and captions of the parts.

/// Returns the node that has just acquired a new lease, with its token.
fn new_holder(now: &Now) -> Option<(NodeId, u32)> {
    now.notes().find_map(|(who, note)| match note {
        Note::Holds { token, tenure: Tenure::New, .. } => Some((who, *token)),
        _ => None,
    })
}

/// Whether this node's lease is valid by its own clock. This also works for a node that has just
/// crashed, whose state is still the one from before the crash.
fn has_valid_lease(now: &Now, who: NodeId) -> bool {
    let slot = now.world.slot(who);
    let holding = slot.node.client().and_then(|client| client.holding);
    holding.is_some_and(|holding| now.protocol.uses(&holding, slot.clock.monotonic(now.step.time)))
}

/// Returns the rule by which a holder computes its deadline.
fn deadline_rule(lease: &Lease) -> DeadlineRule {
    match (lease.is_enabled(Line::OwnClock), lease.is_enabled(Line::CountFromRequest)) {
        (false, _) => DeadlineRule::CoordinatorClock,
        (true, false) => DeadlineRule::Grant,
        (true, true) => DeadlineRule::Request,
    }
}

/// Returns how the store treats tokens.
fn token_policy(lease: &Lease) -> TokenPolicy {
    match lease.fencing {
        false => TokenPolicy::Ignores,
        true if !lease.is_enabled(Line::RejectLower) => TokenPolicy::AcceptsAll,
        true if !lease.is_enabled(Line::GrowingToken) => TokenPolicy::SameToken,
        true => TokenPolicy::RejectsLower,
    }
}

fn asks(now: &Now) -> Option<String> {
    let mut sent = now.step.sent.iter().map(|id| &now.flights[*id as usize]);
    let asks = |it: &&Envelope<Lease>| matches!(it.message, Message::Acquire { .. });
    Some(text::asks(sent.find(asks)?.name.from, deadline_rule(now.protocol)))
}

fn holds(now: &Now) -> Option<String> {
    let (who, token) = new_holder(now)?;
    Some(text::holds(now.protocol, who, token, deadline_rule(now.protocol)))
}

fn update(now: &Now) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Changed { price, .. } => Some(text::changes_copy(who, *price)),
        Note::Accepted { op, price, token } => {
            Some(text::update(op.at, *price, *token, token_policy(now.protocol)))
        }
        _ => None,
    })
}

fn trade(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Traded { at, price, .. } => {
            Some(text::trade(*at, *price, now.world.history().price()))
        }
        _ => None,
    })
}

fn no_lease(now: &Now) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::NotHolder { price, .. } => Some(text::no_lease(who, *price)),
        _ => None,
    })
}

fn renewal(now: &Now) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Holds { token, tenure: Tenure::Renewed, .. } => {
            Some(text::renewal(who, *token, deadline_rule(now.protocol), now.protocol.keeping))
        }
        _ => None,
    })
}

fn crash(now: &Now) -> Option<String> {
    crashed(now).filter(|who| has_valid_lease(now, *who)).map(text::crash)
}

fn pause(now: &Now) -> Option<String> {
    let Some(Fault::Pause(who)) = fault(now) else { return None };
    let client = now.world.node(*who).client().filter(|_| has_valid_lease(now, *who))?;
    Some(text::pause(*who, client.is_writing()))
}

fn release(now: &Now) -> Option<String> {
    let (who, _) = now.notes().find(|(_, note)| matches!(note, Note::Finishes))?;
    Some(text::release(who))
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
    Some(text::step_down(who, token, why, &dropped.collect::<Vec<i64>>()))
}

fn expiry(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::RanOut { of } => {
            let sent = now.step.sent.iter().map(|id| &now.flights[*id as usize]);
            let free = sent.filter(|it| it.message == Message::Free && it.copy_of.is_none());
            let notified: Vec<NodeId> = free.map(|it| it.name.to).collect();
            Some(text::expiry(*of, now.protocol.keeping, &notified))
        }
        _ => None,
    })
}

fn restart(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Back { holder, waits } => Some(text::restart(now.protocol, *holder, *waits)),
        _ => None,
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
    (is_taken_over || now.flights.iter().any(is_other_load))
        .then(|| text::takeover(who, token, sends_token))
}

fn two_holders(now: &Now) -> Option<String> {
    match holders(now.protocol, now.world).as_slice() {
        [(one, a), (other, b), ..] => Some(text::two_holders((*one, a.token), (*other, b.token))),
        _ => None,
    }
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

fn old_token(now: &Now) -> Option<String> {
    let after = |token| now.world.history().holders.newer_than(token);
    let sent = now.step.sent.iter().filter_map(|id| as_write(&now.flights[*id as usize]));
    let old = |write: (NodeId, u32, i64)| Some((write, after(write.1)?));
    if let Some((write, later)) = sent.filter_map(old).next() {
        return Some(text::sends_old_token(write, later));
    }
    let (holder, later) = new_holder(now)?;
    let is_in_flight = |it: &&Envelope<Lease>| {
        matches!(
            it.journey,
            DeliveryStatus::Due(_) | DeliveryStatus::Held | DeliveryStatus::Waiting
        )
    };
    let mut in_flight = now.flights.iter().filter(is_in_flight).filter_map(as_write);
    let write = in_flight.find(|(_, token, _)| *token < later)?;
    Some(text::old_token_in_flight(write, (holder, later)))
}

/// Whether a token above `old` has reached the store.
fn has_received_above(now: &Now, old: u32) -> bool {
    now.flights.iter().any(|it| match (&it.message, it.journey) {
        (Message::Load { token } | Message::Write { token, .. }, DeliveryStatus::Arrived(_)) => {
            *token > old
        }
        _ => false,
    })
}

fn late_write(now: &Now) -> Option<String> {
    let after = |token| now.world.history().holders.newer_than(token);
    let decided = now.notes().find_map(|(_, note)| match note {
        Note::Rejected { op, price, token, highest } if *token > 0 => {
            Some(text::late_write_rejected((op.at, *token, *price), *highest))
        }
        Note::Accepted { op, price, token } if *token > 0 => {
            let later = after(*token)?;
            // Blame the missing fencing check only if a higher token had reached the store.
            // Otherwise fencing would not have stopped the write either.
            let policy = has_received_above(now, *token).then(|| token_policy(now.protocol));
            Some(text::late_write_accepted((op.at, *token, *price), later, policy))
        }
        _ => None,
    });
    decided.or_else(|| {
        let Some((from, _, Message::Write { token, price, .. })) = now.arrived() else {
            return None;
        };
        after(*token).filter(|_| *token > 0)?;
        Some(text::late_write_again((from, *token, *price)))
    })
}

fn stale_trade(now: &Now) -> Option<String> {
    now.notes().find(|(_, note)| matches!(note, Note::Traded { .. }))?;
    let trades = &now.world.history().trades;
    let first = trades.first.filter(|_| trades.stale == 1)?;
    let is_unfenced = !now.protocol.fencing && harmful_write(now.protocol, now.world).is_some();
    Some(text::stale_trade(first, trades.off) + if is_unfenced { text::UNFENCED } else { "" })
}

// Each question has a precondition for asking it, and a function that returns the correct answer
// once the run shows it. An answer is an index into the question's options in `text.rs`.

fn has_one_holder(now: &Now) -> bool {
    holders(now.protocol, now.world).len() == 1
}

fn second_request_answer(now: &Now) -> Option<usize> {
    const IT_IS_REJECTED: usize = 0;
    const IT_GETS_THE_LEASE: usize = 1;
    now.notes().find_map(|(_, note)| match note {
        Note::Denied { why: Why::Held(_) } => Some(IT_IS_REJECTED),
        // This answer reads "It gets the lease too", so it is correct only if there are now two
        // holders. A node that gets the lease after the holder has lost it does not count.
        Note::Holds { tenure: Tenure::New, .. } if !has_one_holder(now) => Some(IT_GETS_THE_LEASE),
        _ => None,
    })
}

fn b_is_up(now: &Now) -> bool {
    now.world.is_up(B)
}

fn b_price_answer(now: &Now) -> Option<usize> {
    const THE_NEW_PRICE: usize = 0;
    const AN_OLDER_PRICE: usize = 1;
    const NOTHING: usize = 2;
    let current = now.world.history().price();
    now.notes().find_map(|(_, note)| match note {
        Note::Traded { at: B, price, .. } if *price == current => Some(THE_NEW_PRICE),
        Note::Traded { at: B, .. } => Some(AN_OLDER_PRICE),
        Note::Unanswered { op } => {
            let ask = Message::Ask { number: op.number };
            let asks_b = |it: &Envelope<Lease>| (it.name.from, it.name.to) == (op.at, B);
            now.flights.iter().any(|it| asks_b(it) && it.message == ask).then_some(NOTHING)
        }
        _ => None,
    })
}

fn takeover_answer(now: &Now) -> Option<usize> {
    const AS_SOON_AS_IT_ASKS: usize = 0;
    const WHEN_IT_HAS_EXPIRED: usize = 1;
    const WHEN_THE_OLD_HOLDER_IS_BACK: usize = 2;
    now.notes().find_map(|(_, note)| match note {
        Note::Holds { tenure: Tenure::New, .. } => Some(AS_SOON_AS_IT_ASKS),
        Note::RanOut { .. } => Some(WHEN_IT_HAS_EXPIRED),
        Note::Granted { to, .. } if now.world.history().holders.was_last(*to) => {
            Some(WHEN_THE_OLD_HOLDER_IS_BACK)
        }
        _ => None,
    })
}

fn old_token_answer(now: &Now) -> Option<usize> {
    const IT_REJECTS: usize = 0;
    const IT_ACCEPTS: usize = 1;
    now.notes().find_map(|(_, note)| match note {
        Note::Rejected { .. } => Some(IT_REJECTS),
        Note::Accepted { token, .. } => {
            now.world.history().holders.newer_than(*token).map(|_| IT_ACCEPTS)
        }
        _ => None,
    })
}

/// Returns a custom description for two kinds of step: a user command, and a trader's receipt of a
/// price that its node fetched from the store.
pub(super) fn caption(now: &Now) -> Option<String> {
    let Some((who, command)) = now.command() else { return fetched_caption(now) };
    let trader = who.0.saturating_sub(now.protocol.store().0);
    (now.step.applied.outcome == Outcome::Done).then(|| text::command_caption(who, trader, command))
}

fn fetched_caption(now: &Now) -> Option<String> {
    let Some((at, to, Message::Price { number, price })) = now.arrived() else { return None };
    let fetch = Message::Fetch { trader: to, number: *number };
    let has_asked = now.flights.iter().any(|it| it.name.from == at && it.message == fetch);
    let trader = to.0.saturating_sub(now.protocol.store().0);
    has_asked.then(|| text::fetched(trader, *price, at))
}
