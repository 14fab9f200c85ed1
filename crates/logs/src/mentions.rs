//! Extracts what one log event says about a message: the host at the other end, the content, and
//! the kind, such as an ack or a reply. It also decides when a retry or a local enqueue counts as a
//! send. The words for sending and receiving are in `direction.rs`.
//!
//! The result is called a mention. `message_pairs.rs` pairs mentions to form the diagram's arrows.

use super::columns::{RECEIVERS, SENDERS, leaf};
use super::direction::{Role, is_planned, likely_role, role, role_of_word};
use super::entry::{Entry, is_default_number};
use super::hosts::Hosts;
use super::message_names;
use super::words::{is_in, prefix, words};
use sim::sorted::{SortedMap, sort_by};
use std::borrow::Cow;

/// Words that do not tell one kind of message from another.
pub(super) const GENERIC: &str = "a an the it its is was has been of for on in with to from by via \
    and id message messages msg packet event data request req successfully again back new \
    duplicate retry retrying retried retries";
/// Names of the fields that both ends of a message log alike.
pub(super) const CONTENT_FIELDS: &str =
    "type msgtype messagetype message msg payload body seq term";
const ACKS: &str = "ack nack acknowledgment acknowledgement";
const REPLIES: &str = "reply response resp answer ok result confirmation";
/// Maximum number of an event's words that are used to determine the kind of its message.
const KIND_WORDS: usize = 12;

/// The property by which a send and a receipt are recognized as the same message.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Key {
    Id,
    /// The sender, the receiver and the message's other fields or words.
    Content,
    /// A label such as `m1`, or the words that say what is sent. See `message_names.rs`.
    Name,
}

/// An event that mentions a message.
pub(super) struct Mention<'e> {
    pub(super) entry: u32,
    pub(super) host: u32,
    pub(super) text: &'e str,
    /// The message's ID or label (always `Cow::Borrowed`) or its content (always `Cow::Owned`).
    /// `kind` relies on this to tell them apart.
    pub(super) key: Cow<'e, str>,
    pub(super) role: Role,
    /// The receiver of a send or the sender of a receipt, if the event names it.
    pub(super) peer: Option<u32>,
    /// Whether the event's text reports a retry, without saying that it sends or receives.
    is_retry: bool,
}

impl Mention<'_> {
    /// Returns the words of the text that describe the kind of message, such as "vote" in "sends
    /// vote to b". Returns no words if messages are paired by content, because the texts then need
    /// no further comparison.
    fn kind(&self) -> Vec<String> {
        let Cow::Borrowed(id) = self.key else { return Vec::new() };
        let mut previous = "";
        let text = prefix(self.text).split(' ').filter(|part| {
            let is_peer = is_in(std::mem::replace(&mut previous, *part), "to from by");
            !is_peer && part.trim_matches(|c: char| !c.is_alphanumeric()) != id
        });
        let is_distinctive = |word: &&str| {
            word.starts_with(char::is_alphabetic)
                && role_of_word(word) == Role::Unknown
                && !is_in(word, GENERIC)
        };
        text.flat_map(words)
            .filter(is_distinctive)
            .take(KIND_WORDS)
            .map(str::to_lowercase)
            .collect()
    }

    /// Whether this send and `receipt` describe different kinds of message. They do if both have
    /// words for the kind but share none of them. Two words for a reply, such as "response" and
    /// "ack", count as the same kind.
    pub(super) fn differs_from(&self, receipt: &Mention<'_>) -> bool {
        let (sent, received) = (self.kind(), receipt.kind());
        let is_reply =
            |kind: &[String]| kind.iter().any(|it| is_in(it, ACKS) || is_in(it, REPLIES));
        let is_shared = |one: &String| {
            received.iter().any(|other| one.trim_end_matches('s') == other.trim_end_matches('s'))
        };
        let is_alike = sent.iter().any(is_shared) || (is_reply(&sent) && is_reply(&received));
        !(sent.is_empty() || received.is_empty() || is_alike)
    }

    /// Whether the message is an acknowledgment, which often quotes the ID of another message.
    pub(super) fn is_ack(&self) -> bool {
        self.kind().first().is_some_and(|word| is_in(word, ACKS))
    }

    pub(super) fn can_reach(&self, receipt: &Mention<'_>) -> bool {
        self.host != receipt.host
            && self.peer.is_none_or(|to| to == receipt.host)
            && receipt.peer.is_none_or(|from| from == self.host)
    }
}

/// Returns what entry `at` says about a message, or `None` if the entry cannot be paired. Pairing
/// by ID needs an ID, and pairing by content needs a known host at the other end. A negated send or
/// receipt, such as "not sent", also gives `None`, unless it reports a retry.
pub(super) fn mention<'e>(
    entries: &'e [Entry],
    hosts: &Hosts,
    at: usize,
    key: Key,
) -> Option<Mention<'e>> {
    let (entry, host) = (&entries[at], hosts.of_entry[at]);
    if key == Key::Id && entry.message_id.is_empty() {
        return None;
    }
    let mut role = if key == Key::Name { likely_role(entry) } else { role(entry) };
    let is_retry = matches!(role, Role::Neither | Role::Unknown) && is_retry(&entry.text);
    let address = match role {
        Role::Send => address(entry, &RECEIVERS, "to"),
        Role::Receive => address(entry, &SENDERS, "from"),
        Role::Neither if !is_retry => return None,
        Role::Unknown if !is_retry && key == Key::Id && is_default_number(&entry.message_id) => {
            return None;
        }
        Role::Neither | Role::Unknown => None,
    };
    let mut peer = address.and_then(|(_, name)| hosts.find(entries, name));
    if role == Role::Unknown {
        peer = named_sender(entries, hosts, &entry.text).filter(|sender| *sender != host);
        role = if peer.is_some() { Role::Receive } else { role };
    }
    let key = match key {
        Key::Id => Cow::Borrowed(entry.message_id.as_str()),
        Key::Content => Cow::Owned(content(entry, peer.and(address)?)),
        // A message to or from something that is not a host may have gone anywhere.
        Key::Name if role == Role::Unknown || (address.is_some() && peer.is_none()) => return None,
        Key::Name => {
            if role == Role::Receive {
                peer = peer.or_else(|| named_sender(entries, hosts, &entry.text));
            }
            message_names::name(entry, &|word| hosts.find(entries, word).is_some())?
        }
    };
    Some(Mention { entry: at as u32, host, text: &entry.text, key, role, peer, is_retry })
}

/// Whether `entry` has the role `wanted` and names the other end, which need not be a known host.
pub(super) fn is_addressed(entry: &Entry, wanted: Role) -> bool {
    let (names, preposition) =
        if wanted == Role::Send { (&RECEIVERS[..], "to") } else { (&SENDERS[..], "from") };
    address(entry, names, preposition).is_some() && role(entry) == wanted
}

/// Whether the send `entry` goes to a host that has no events in the log. Its fields must name its
/// own host as the sender, because a receiver alone may well be a queue.
pub(super) fn leaves_log(entries: &[Entry], hosts: &Hosts, entry: &Entry) -> bool {
    let field = |names: &[&str]| address(entry, names, "").filter(|it| !it.0.is_empty());
    field(&SENDERS[..3]).is_some_and(|(_, sender)| sender == entry.host)
        && field(&RECEIVERS).is_some_and(|(_, name)| hosts.find(entries, name).is_none())
}

/// Finds the host at the other end of a message, and returns (field name, host name). It is taken
/// from a field with one of `names`. Failing that, it is the word after `preposition` in the text,
/// and the field name is empty.
fn address<'e>(entry: &'e Entry, names: &[&str], preposition: &str) -> Option<(&'e str, &'e str)> {
    let field = entry.fields.iter().find(|(name, _)| names.contains(&leaf(name).as_str()));
    field.map(|(name, value)| (name.as_str(), value.as_str())).or_else(|| {
        let mut rest = prefix(&entry.text).split(' ').skip_while(|word| *word != preposition);
        Some(("", rest.nth(1)?.trim_matches(|c: char| !c.is_alphanumeric())))
    })
}

/// Returns the key for pairing by content: the fields and words that the sender and the receiver
/// are expected to log identically. Direction words and host addresses are left out. (`field`,
/// `peer`) is the result of `address`.
fn content(entry: &Entry, (field, peer): (&str, &str)) -> String {
    let parent = field.rfind('.').map(|at| &field[..=at]);
    let is_content = |name: &str| match parent {
        Some(parent) => name.starts_with(parent),
        None => is_in(&leaf(name), CONTENT_FIELDS),
    };
    let is_address = |name: &str| SENDERS.contains(&name) || RECEIVERS.contains(&name);
    let mut parts: Vec<String> = (entry.fields.iter())
        .filter(|(name, _)| is_content(name) && !is_address(&leaf(name)))
        .filter(|(_, value)| parent.is_some() || role_of_word(value) == Role::Unknown)
        .map(|(name, value)| format!("{name}={value}"))
        .collect();
    sort_by(&mut parts, Ord::cmp);
    if parent.is_none() || parts.is_empty() {
        let text = prefix(&entry.text).replace(&format!("to {peer}"), "");
        let text = text.replace(&format!("from {peer}"), "");
        let rest = words(&text).filter(|word| role_of_word(word) == Role::Unknown);
        parts.extend(rest.map(str::to_lowercase));
    }
    parts.join("\n")
}

/// Returns the number of the host that `text` names after "sent by", if any.
fn named_sender(entries: &[Entry], hosts: &Hosts, text: &str) -> Option<u32> {
    let name = prefix(text).split_once("sent by ")?.1.split(' ').next()?;
    hosts.find(entries, name.trim_matches(|c: char| !c.is_alphanumeric()))
}

/// Whether a text says that something is being tried again.
fn is_retry(text: &str) -> bool {
    let (mut before, mut previous) = ("", "");
    for word in words(text) {
        if is_in(word, "retry retrying retried retries") {
            let is_over = words(text).any(|it| is_in(it, "exhausted exceeded giving gave gives"));
            // "t" is the end of a word such as "won't".
            return !is_over && !is_planned(before, previous) && !is_in(previous, "not no never t");
        }
        (before, previous) = (previous, word);
    }
    false
}

/// Corrects the roles of retries and of local queue operations. The role of such an event depends
/// on what its host logged earlier about the same message. `group` holds the mentions of one
/// message, in chronological order.
pub(super) fn correct_roles(group: &mut [Mention<'_>]) {
    let is_queue_operation = |it: &Mention<'_>| {
        words(it.text).any(|word| word.get(..6).is_some_and(|it| is_in(it, "enqueu dequeu")))
    };
    // For each host, the index in `group` of its latest send or receipt.
    let mut latest: SortedMap<u32, usize> = SortedMap::new();
    for at in 0..group.len() {
        let previous = latest.get(&group[at].host).copied();
        let (earlier, rest) = group.split_at_mut(at);
        let this = &mut rest[0];
        match (previous.map(|at| &mut earlier[at]), this.role) {
            // A retry counts as another send only if the host has sent the message before. A
            // receiver that logs a retry is only repeating its own work.
            (Some(send), _) if this.is_retry && send.role == Role::Send => {
                (this.role, this.peer) = (Role::Send, send.peer);
            }
            (_, Role::Neither | Role::Unknown) => continue,
            // A local queue operation is neither a send nor a receipt. A queue is local if one host
            // logs enqueue then dequeue, receive then dequeue, or enqueue then send.
            (Some(before), Role::Receive) if is_queue_operation(this) => {
                if before.role == Role::Send && is_queue_operation(before) {
                    (before.role, this.role) = (Role::Neither, Role::Neither);
                } else if before.role == Role::Receive && !is_queue_operation(before) {
                    this.role = Role::Neither;
                }
            }
            (Some(before), Role::Send)
                if before.role == Role::Send
                    && is_queue_operation(before)
                    && !is_queue_operation(this) =>
            {
                before.role = Role::Neither;
            }
            _ => {}
        }
        latest.insert(this.host, at);
    }
}
