//! The wording of a run's timers, commands and notes, such as "It grants the lease to Node A". Also
//! has the diagram's flags, and the uppercase message names for exports. The page uses the message
//! names in `text/names.rs`.

use super::cards::wording;
use super::names::{actor, comparison, node, price};
use crate::engine::message::{Command, Loss, Message, Note, SHARES, Tenure, Timer, Why};
use lesson::Tone;
use pieces::{MessageKind, NoteKind, answer, describe, fact, question, request};
use sim::LocalTime;
use std::fmt;

/// Formats the reason for a rejected token: "#33 < #34".
fn compared(token: u32, highest: u32) -> String {
    match token {
        0 => "no token".to_string(),
        _ => format!("{} < {}", wording::token(token), wording::token(highest)),
    }
}

// The labels for exports and for the model checker's paths. A number after `#` is a token. Times
// are truncated to milliseconds. A payload has 8 bytes per price or time, 4 per token and 2 per
// node id.
describe! {
    impl Message as MessageKind {
        Message::Acquire { .. } => request("Acquire", 0), "ACQUIRE";
        Message::Renew { token, .. } => request("Renew", 4), "RENEW #{token}";
        Message::Promise { highest, .. } => answer("Promise", 4), "PROMISE #{highest}";
        Message::Confirm { token, .. } => request("Confirm", 4), "CONFIRM #{token}";
        Message::Grant { token, until: None, .. } => answer("Grant", 4), "GRANT #{token}";
        Message::Grant { token, until: Some(LocalTime(us)), .. } => answer("Grant", 12),
            "GRANT #{token} until {}", LocalTime(us - us.rem_euclid(1_000));
        Message::Refuse { .. } => answer("Refuse", 2), "REJECT";
        Message::Release { .. } => request("Release", 0), "RELEASE";
        Message::Free => answer("Free", 0), "FREE";
        Message::Load { token: 0 } => question("Load", 4), "LOAD";
        Message::Load { token } => question("Load", 4), "LOAD #{token}";
        Message::Loaded { price: is, .. } => answer("Loaded", 12), "LOADED {}", price(is);
        Message::Write { token: 0, price: to, .. } => request("Write", 12), "WRITE {}", price(to);
        Message::Write { token, price: to, .. } => request("Write", 12),
            "WRITE {} #{token}", price(to);
        Message::Wrote { .. } => answer("Wrote", 0), "WROTE";
        Message::Reject { token, highest, .. } => answer("Reject", 8),
            "REJECT {}", compared(token, highest);
        Message::Ask { .. } => question("Ask", 0), "PRICE?";
        Message::Fetch { .. } => question("Fetch", 2), "FETCH";
        Message::Fetched { price: is, .. } => answer("Fetched", 10), "FETCHED {}", price(is);
        Message::Price { price: is, .. } => answer("Price", 8), "{}", price(is);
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
            Why::Waiting => f.write_str("an earlier lease may still be valid"),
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

describe! {
    impl Note as NoteKind with captions {
        Note::Holds { token, tenure: Tenure::New, left } =>
            fact("holds").flag(wording::token(token), Tone::Plain),
            "It holds the lease, token {token}, with {left} left on its own clock.";
        Note::Holds { token, tenure: Tenure::Renewed, left } => fact("is-renewed"),
            "Its lease, token {token}, is renewed: {left} left on its own clock.";
        Note::TooLate { .. } => fact("granted-too-late"),
            "The grant is too late: by its own clock, the lease has already expired.";
        Note::Lost { token, why } => fact("stops").flag("stops using it", Tone::Warn),
            "It stops using token {token}, because {why}.";
        Note::Denied { why: Why::Held(who) } => fact("denied"),
            "It does not get the lease, because {} holds it.", actor(who);
        Note::Denied { why } => fact("denied"), "It does not get the lease, because {why}.";
        Note::Renewing { token } => fact("asks-to-renew").sending(&["asks"]),
            "It asks to renew its lease, token {token}.";
        Note::Granted { to, token } => fact("grants").sending(&["grants"]),
            "It grants the lease to {}, with token {token}.", actor(to);
        Note::Extended { to, token } => fact("renews"),
            "It renews {}'s lease, token {token}, and restarts the countdown.", actor(to);
        Note::Promised { to } => fact("promises").sending(&["promises"]),
            "It promises the lease to {}.", actor(to);
        Note::Refused { why, .. } => fact("rejects-request"), "It denies that, because {why}.";
        Note::RanOut { of } => fact("expired").flag("expired", Tone::Plain),
            "{}'s lease has expired.", actor(of);
        Note::Freed { by } => fact("given-back"), "It frees {}'s lease.", actor(by);
        Note::Back { holder: Some(holder), .. } => fact("restarts"),
            "It reads from its disk that {} holds the lease.", actor(holder);
        Note::Back { holder: None, waits: Some(span) } => fact("restarts"),
            "It no longer knows which node holds the lease, so it grants nothing for {span}.";
        Note::Back { holder: None, waits: None } => fact("restarts"),
            "It assumes that the lease is free.";
        Note::Checked { op, token, .. } => fact("starts-update").begins(op),
            "It checks its lease, token {token}, and starts to prepare the write.";
        Note::Unchecked { op, .. } => fact("starts-unchecked").begins(op),
            "It starts to prepare the write without checking its lease.";
        Note::NotHolder { price: to, .. } => fact("has-no-lease").flag("no lease", Tone::Warn),
            "Without a lease, it rejects {}.", price(to);
        Note::NothingToRelease => fact("nothing-to-give-back"), "It has no lease to release.";
        Note::Finishes => fact("finishes-first"),
            "It waits for its update to finish before it releases the lease.";
        Note::Dropped { price: to, .. } => fact("drops-update"),
            "It drops its unsent write of {}.", price(to);
        Note::Writing { price: to, token: 0, .. } => fact("writes").sending(&["sends"]),
            "It sends {} to the store, without a token.", price(to);
        Note::Writing { price: to, token, .. } => fact("writes").sending(&["sends"]),
            "It sends {} with token {token} to the store.", price(to);
        Note::Changed { op, price: to } =>
            fact("changes-copy").completes(op).sending(&["sends"]).flag(price(to), Tone::Plain),
            "It sets its own copy to {} and sends that to the store.", price(to);
        Note::Accepted { price: to, token: 0, .. } => fact("accepts").flag(price(to), Tone::Plain),
            "Its price is now {}.", price(to);
        Note::Accepted { price: to, token, .. } => fact("accepts").flag(price(to), Tone::Plain),
            "It accepts token {token}, so its price is now {}.", price(to);
        Note::Stored { price: to, .. } => fact("accepts"), "Its price is now {}.", price(to);
        Note::Rejected { price: to, token: token @ 0, highest, .. } =>
            fact("rejects-write").flag(comparison(token, highest), Tone::Bad),
            "It rejects {}, because it comes without a token.", price(to);
        Note::Rejected { price: to, token, highest, .. } =>
            fact("rejects-write").flag(comparison(token, highest), Tone::Bad),
            "It rejects {}: it has seen token {highest}, and {token} is lower.", price(to);
        Note::Fenced { token } => fact("learns-token"),
            "It remembers {token} as the highest token it has seen.";
        Note::Updated { op, price: to } => fact("confirmed").completes(op),
            "Its write of {} is confirmed.", price(to);
        Note::Failed { price: to, .. } => fact("write-fails"),
            "Its write of {} was rejected.", price(to);
        Note::Unknown { price: to, .. } => fact("outcome-unknown"),
            "It does not know whether the store has accepted {}.", price(to);
        Note::Shown { price: is } => fact("shows-copy").sending(&["replies"]),
            "It replies with {} from its own copy.", price(is);
        Note::Asked { op, at } => fact("asks-for-price").begins(op).sending(&["asks"]),
            "The trader asks {} for the price.", actor(at);
        Note::Traded { op, price: paid, .. } =>
            fact("trades").completes(op).flag(price(paid), Tone::Plain),
            "The trader buys {SHARES} shares at {}.", price(paid);
        Note::Unanswered { .. } => fact("unanswered"), "The trade does not take place.";
        Note::Fails => fact("fails"), "It reports a fatal error.";
    }
}
