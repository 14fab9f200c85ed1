//! Decides whether a log event sends or receives a message, from words such as "published" and
//! "dequeued" or from a field such as `direction`. Phrases such as "failed to send" and "about to
//! send" count as neither. `mentions.rs` handles retries, in which one message is sent again.

use super::columns::leaf;
use super::entry::Entry;
use super::words::{is_in, words};

const SENDS: &str = "send sends sending sent resend resends resending resent publish publishes \
    publishing published produce produces producing produced emit emits emitting emitted broadcast \
    broadcasts broadcasting forward forwards forwarding forwarded transmit transmits transmitted \
    transmitting retransmit retransmits retransmitting retransmitted enqueue enqueues enqueuing \
    enqueueing enqueued";
const RECEIVES: &str = "receive receives receiving received receipt recv recvd rcv rcvd recieve \
    recieves recieved deliver delivers delivering delivered consume consumes consuming \
    consumed got dequeue dequeues dequeuing dequeueing dequeued";
/// These words count only if another event confirms them, by naming the same message.
const LIKELY_SENDS: &str = "snd tx posts posted dispatch dispatches dispatched multicast \
    multicasts unicast unicasts relay relays relayed mails mailed pushes pushed replies replied \
    responds responded answers answered";
const LIKELY_RECEIVES: &str = "rx rec recvs rcvs gets arrive arrives arrived arrival reception \
    hears heard accepts accepted handles handled";
/// Words that negate a later word for sending or receiving. "t" is listed because "didn't" is split
/// into "didn" and "t".
const NEGATIONS: &str = "not never no t cannot unable fail fails failed failure error without";
/// Words that say that a message did not arrive.
const LOSSES: &str = "drop drops dropping dropped lost loses timeout timed wait waits waiting \
    awaiting expects expecting missing";
/// Words that, followed by "to", say that an action is only planned, as in "about to send".
const PLANS: &str = "about going preparing prepares ready planning plans scheduled waiting need \
    needs want wants";
/// Names of fields whose value may state the direction, as in `type=send`.
const FIELDS: &str = "direction dir kind type eventtype op operation action phase";

/// The role of an event for the message that it mentions.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Send,
    Receive,
    /// The event says that it did not send or receive, as in "m1 was never received".
    Neither,
    Unknown,
}

/// Returns the role that a single word states.
pub(super) fn role_of_word(word: &str) -> Role {
    // Most other words of a log are numbers and IDs, which need no search.
    if word.bytes().any(|byte| byte.is_ascii_digit()) {
        Role::Unknown
    } else if is_in(word, SENDS) {
        Role::Send
    } else if is_in(word, RECEIVES) {
        Role::Receive
    } else {
        Role::Unknown
    }
}

/// Finds the first word for sending or receiving in `text`, and returns its role. Returns
/// `Role::Neither` if that word is negated or only planned.
///
/// A word in `LOSSES` cancels a later receipt but not a later send: "timeout receiving m1" is
/// `Neither`, and "timeout, resends m1" is `Send`. "m1 dropped" has no word for sending or
/// receiving, and is also `Neither`.
pub(super) fn role_of_text(text: &str) -> Role {
    role_by(text, role_of_word)
}

/// Like [`role_of_word`], but also accepts the words that often mean something else.
pub(super) fn likely_role_of_word(word: &str) -> Role {
    match role_of_word(word) {
        Role::Unknown if is_in(word, LIKELY_SENDS) => Role::Send,
        Role::Unknown if is_in(word, LIKELY_RECEIVES) => Role::Receive,
        role => role,
    }
}

/// Like [`role`], but falls back on the words that often mean something else.
pub(super) fn likely_role(entry: &Entry) -> Role {
    match role(entry) {
        Role::Unknown => role_by(&entry.text, likely_role_of_word),
        role => role,
    }
}

fn role_by(text: &str, role_of_word: fn(&str) -> Role) -> Role {
    let (mut rest, mut is_negated, mut is_lost) = (words(text), false, false);
    let mut last = "";
    let mut second_last = "";
    while let Some(word) = rest.next() {
        let next = rest.clone().next().unwrap_or_default();
        match role_of_word(word) {
            Role::Unknown => {}
            // "Sent by" and "sent from" do not make the event a send: "The vote sent by A arrives"
            // is logged by the receiver.
            Role::Send if is_in(next, "by from") => {}
            _ if is_planned(second_last, last) => return Role::Neither,
            _ if is_negated || is_in(next, "failed fails failure timeout timed no nothing") => {
                return Role::Neither;
            }
            Role::Receive if is_lost => return Role::Neither,
            role => return role,
        }
        // A negation applies only until the end of its clause, so "error, sends abort" is a send.
        let after = &text[word.as_ptr().addr() - text.as_ptr().addr() + word.len()..];
        is_negated = (is_negated || is_in(word, NEGATIONS)) && !after.starts_with([',', ';', '.']);
        is_lost |= is_in(word, LOSSES) || (last == "times" && word == "out");
        (second_last, last) = (last, word);
    }
    if is_lost { Role::Neither } else { Role::Unknown }
}

/// Whether the two words before a verb say that the action is only planned, such as "about to" or
/// "will be".
pub(super) fn is_planned(second_last: &str, last: &str) -> bool {
    let is_modal = |word: &str| is_in(word, "will would shall should must");
    is_modal(last)
        || (is_modal(second_last) && is_in(last, "be now then soon"))
        || (is_in(last, "to") && is_in(second_last, PLANS))
}

/// Returns the role that a field's value states. The value counts only if the field's name suggests
/// a direction, as "direction" and "type" do.
pub(super) fn role_of_field(name: &str, value: &str) -> Role {
    if value.len() > 12 {
        return Role::Unknown;
    }
    let (role, names) = match role_of_word(value) {
        _ if is_in(value, "out outbound outgoing tx") => (Role::Send, "direction dir"),
        _ if is_in(value, "in inbound incoming rx") => (Role::Receive, "direction dir"),
        // These words are also common message types, which the sender and the receiver both log, so
        // they do not tell the direction.
        _ if is_in(value, "broadcast publish forward receipt") => (Role::Unknown, ""),
        role => (role, FIELDS),
    };
    if role != Role::Unknown && is_in(&leaf(name), names) { role } else { Role::Unknown }
}

/// Returns the role of an event, from a direction field or else from its text.
pub(super) fn role(entry: &Entry) -> Role {
    let mut roles = entry.fields.iter().map(|(name, value)| role_of_field(name, value));
    roles.find(|role| *role != Role::Unknown).unwrap_or_else(|| {
        // The message ID may itself contain a direction word, as "received-1" does. Both ends may
        // quote the ID, so remove it from the text before looking for the direction.
        let is_quoted = entry.message_id.len() > 3 && entry.text != entry.message_id;
        if is_quoted && role_of_text(&entry.message_id) != Role::Unknown {
            return role_of_text(&entry.text.replace(&entry.message_id, " "));
        }
        role_of_text(&entry.text)
    })
}
