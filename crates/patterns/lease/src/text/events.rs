//! The wording of a run's timers, commands and notes, such as "It grants the lease to Node A". Also
//! has the diagram's flags, and the uppercase message names for exports. The page uses the message
//! names in `text/names.rs`.

use super::cards::wording;
use super::names::{comparison, node, price};
use crate::engine::message::{Command, Loss, Message, Note, SHARES, Tenure, Timer, Why};
use sim::LocalTime;
use std::fmt;

/// Returns a short flag (a token, a price or a few words) for the few notes that have one.
pub(crate) fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Holds { token, tenure: Tenure::New, .. } => Some(wording::token(*token)),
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
        _ => format!("{} < {}", wording::token(token), wording::token(highest)),
    }
}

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
                write!(
                    f,
                    "It renews {}'s lease, token {token}, and restarts the countdown.",
                    node(*to)
                )
            }
            Note::Promised { to } => write!(f, "It promises the lease to {}.", node(*to)),
            Note::Refused { why, .. } => write!(f, "It denies that, because {why}."),
            Note::RanOut { of } => write!(f, "{}'s lease has expired.", node(*of)),
            Note::Freed { by } => write!(f, "It frees {}'s lease.", node(*by)),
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
            Note::Checked { token, .. } => {
                write!(f, "It checks its lease, token {token}, and starts to prepare the write.")
            }
            Note::Unchecked { .. } => {
                f.write_str("It starts to prepare the write without checking its lease.")
            }
            Note::NotHolder { price: to, .. } => {
                write!(f, "Without a lease, it rejects {}.", price(*to))
            }
            Note::NothingToRelease => f.write_str("It has no lease to release."),
            Note::Finishes => {
                f.write_str("It waits for its update to finish before it releases the lease.")
            }
            Note::Dropped { price: to, .. } => {
                write!(f, "It drops its unsent write of {}.", price(*to))
            }
            Note::Writing { price: to, token: 0, .. } => {
                write!(f, "It sends {} to the store, without a token.", price(*to))
            }
            Note::Writing { price: to, token, .. } => {
                write!(f, "It sends {} with token {token} to the store.", price(*to))
            }
            Note::Changed { price: to, .. } => {
                write!(f, "It sets its own copy to {} and sends that to the store.", price(*to))
            }
            Note::Accepted { price: to, token: 0, .. } | Note::Stored { price: to, .. } => {
                write!(f, "Its price is now {}.", price(*to))
            }
            Note::Accepted { price: to, token, .. } => {
                write!(f, "It accepts token {token}, so its price is now {}.", price(*to))
            }
            Note::Rejected { price: to, token: 0, .. } => {
                write!(f, "It rejects {}, because it comes without a token.", price(*to))
            }
            Note::Rejected { price: to, token, highest, .. } => write!(
                f,
                "It rejects {}: it has seen token {highest}, and {token} is lower.",
                price(*to)
            ),
            Note::Fenced { token } => {
                write!(f, "It remembers {token} as the highest token it has seen.")
            }
            Note::Updated { price: to, .. } => {
                write!(f, "Its write of {} is confirmed.", price(*to))
            }
            Note::Failed { price: to, .. } => {
                write!(f, "Its write of {} was rejected.", price(*to))
            }
            Note::Unknown { price: to, .. } => {
                write!(f, "It does not know whether the store has accepted {}.", price(*to))
            }
            Note::Shown { price: is } => {
                write!(f, "It replies with {} from its own copy.", price(*is))
            }
            Note::Asked { at, .. } => write!(f, "The trader asks {} for the price.", node(*at)),
            Note::Traded { price: paid, .. } => {
                write!(f, "The trader buys {SHARES} shares at {}.", price(*paid))
            }
            Note::Unanswered { .. } => f.write_str("The trade does not take place."),
            Note::Fails => f.write_str("It reports a fatal error."),
        }
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Renewing { .. } | Note::Asked { .. } => &["asks"],
        Note::Shown { .. } => &["replies"],
        Note::Granted { .. } => &["grants"],
        Note::Promised { .. } => &["promises"],
        Note::Writing { .. } | Note::Changed { .. } => &["sends"],
        _ => &[],
    }
}
