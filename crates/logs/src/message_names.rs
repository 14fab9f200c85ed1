//! Pairs the sends and receipts of a log that has no message IDs and does not name both ends, as in
//! "sends m1" and "receives m1". Such events only share the name of their message, so they get an
//! arrow only if that name leaves no doubt about the sender.

use super::columns::leaf;
use super::direction::{Role, likely_role_of_word};
use super::entry::Entry;
use super::mentions::{CONTENT_FIELDS, GENERIC, Mention};
use super::words::{is_in, prefix, words};
use sim::sorted::sort_by;
use std::borrow::Cow;

/// Whether `word` is a label that people give to a message, such as `m1` or `msg-7`.
pub(super) fn is_label(word: &str) -> bool {
    let stem = word.trim_end_matches(|c: char| c.is_ascii_digit());
    stem.len() < word.len() && is_in(stem.trim_end_matches(['-', '_', '#']), "m msg message")
}

/// Returns the only label in the text or the fields of `entry`. Without a label, returns the words
/// that say what is sent, or `None` if there are none.
pub(super) fn name<'e>(entry: &'e Entry, is_host: &dyn Fn(&str) -> bool) -> Option<Cow<'e, str>> {
    let tokens = |text: &'e str| {
        let all = prefix(text).split(|c: char| !c.is_alphanumeric() && !"-_#".contains(c));
        all.filter(|token| !is_host(token))
    };
    let values = entry.fields.iter().map(|(_, value)| value.as_str());
    let mut labels = tokens(&entry.text).chain(values).filter(|it| is_label(it) && !is_host(it));
    if let Some(label) = labels.next().filter(|first| labels.all(|it| it == *first)) {
        return Some(Cow::Borrowed(label));
    }
    let content = entry.fields.iter().filter(|(name, _)| is_in(&leaf(name), CONTENT_FIELDS));
    let all = tokens(&entry.text).chain(content.flat_map(|(_, value)| tokens(value)));
    let is_distinctive =
        |word: &&str| likely_role_of_word(word) == Role::Unknown && !is_in(word, GENERIC);
    let all: Vec<String> =
        all.flat_map(words).filter(is_distinctive).map(str::to_lowercase).collect();
    (!all.is_empty()).then(|| Cow::Owned(all.join(" ")))
}

/// The evidence that the events with one name belong together.
pub(super) enum Evidence {
    /// They are the two ends of the same messages.
    Enough,
    /// The receipts could come from several sends.
    Ambiguous,
    /// Nothing shows that they are about a message between these hosts.
    None,
}

/// Judges the sends and receipts in `group`, which share a name and are in chronological order.
pub(super) fn evidence(group: &[Mention<'_>], entries: &[Entry]) -> Evidence {
    let with = |role: Role| group.iter().filter(move |it| it.role == role);
    let hosts = |role: Role| {
        let mut hosts: Vec<u32> = with(role).map(|it| it.host).collect();
        sort_by(&mut hosts, Ord::cmp);
        hosts.dedup();
        hosts
    };
    let (sends, receipts) = (with(Role::Send).count(), with(Role::Receive).count());
    let (senders, receivers) = (hosts(Role::Send), hosts(Role::Receive));
    let is_label = matches!(group[0].key, Cow::Borrowed(_));
    let is_timed = !entries[group[0].entry as usize].timestamp.is_empty();
    let is_local = senders.len() == 1 && senders == receivers;
    if sends == 0
        || !is_label && (receipts == 0 || is_local || is_timed && group[0].role != Role::Send)
    {
        return Evidence::None;
    }
    let is_single = sends == 1 && (is_label || receipts == receivers.len());
    let is_one_channel = senders.len() == 1 && receivers.len() == 1 && sends == receipts;
    let are_addressed = |role: Role| with(role).all(|it| it.peer.is_some());
    let is_addressed = (senders.len() == 1 && are_addressed(Role::Send))
        || (is_label && (are_addressed(Role::Send) || are_addressed(Role::Receive)));
    if is_single || is_one_channel || is_addressed { Evidence::Enough } else { Evidence::Ambiguous }
}
