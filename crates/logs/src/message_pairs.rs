//! Finds the message arrows of an imported log by pairing each send with its receipts, by message
//! ID or by content. Tells the user about guessed arrows, and about messages that are ambiguous,
//! never received or without a sender. Request IDs are handled in `request_ids.rs`.
//!
//! A wrong arrow is worse than none. If a receipt matches several sends, the events are paired in
//! chronological order, which is reported as a guess. Where that is unsafe, as with overlapping
//! sends from different hosts, the receipt gets no arrow.

use super::direction::{Role, role};
use super::edge::{Edge, EdgeKind};
use super::entry::{Entry, excerpt};
use super::hosts::Hosts;
use super::mentions::{Key, Mention, correct_roles, is_addressed, leaves_log, mention};
use super::message_names::{Evidence, evidence};
use super::message_rows::TO_ITSELF;
use super::notes::{Notes, count_of};
use super::time_slices::{checkpoint, yield_now};
use super::truncate::LeftOut;
use sim::sorted::{sort_by, sort_by_key};

/// Maximum number of sends that a receipt is compared with. If more sends share its ID or content,
/// the messages are paired in chronological order.
const SENDS_MAX: usize = 64;

/// The result of pairing. The lists of events hold entry indexes.
#[derive(Default)]
pub(super) struct Pairs {
    pub(super) edges: Vec<Edge>,
    /// Sends without a receipt.
    pub(super) unreceived: Vec<u32>,
    /// Sends to a host that has no events, so that their fate is unknown.
    outbound: Vec<u32>,
    /// Receipts without a send.
    receipts_without_send: Vec<u32>,
    /// Events without an arrow, because several pairings are possible.
    ambiguous: Vec<u32>,
    /// Receipts whose text describes a different kind of message than the text of the matching
    /// send.
    mismatched: Vec<u32>,
    /// Events without an arrow, because the direction is unknown. Another host logged the same ID
    /// and text, and neither event says whether it sends or receives.
    identical: Vec<u32>,
    /// Receipts of messages from a host to itself.
    local: Vec<u32>,
    /// Whether the ID or content that is currently being paired occurs in several sends.
    is_reused: bool,
    /// Number of arrows whose direction is a guess, because at least one end does not say whether
    /// it sends or receives.
    undirected: usize,
    /// Number of arrows that are a guess, because several messages have the same key and were
    /// paired in chronological order.
    by_order: usize,
}

/// Pairs the sends and receipts in `entries`, whose chronological order is given by `times`.
/// A message whose other end may be in `left_out` is not reported.
pub(super) async fn pair(
    entries: &[Entry],
    hosts: &Hosts,
    times: &[i64],
    key: Key,
    left_out: &LeftOut,
    notes: &mut Notes,
) -> Pairs {
    let mut pairs = Pairs::default();
    let mentions = pairs.mentions(entries, hosts, times, key, &[]).await;
    for (at, group) in mentions.chunk_by(|a, b| a.key == b.key).enumerate() {
        checkpoint(at).await;
        pairs.add_group(group, times);
    }
    let by_content = pairs.edges.len();
    if key == Key::Content {
        pairs.add_by_name(entries, hosts, times).await;
    }
    (pairs.outbound, pairs.unreceived) =
        pairs.unreceived.iter().partition(|at| leaves_log(entries, hosts, &entries[**at as usize]));
    for unpaired in [&mut pairs.unreceived, &mut pairs.receipts_without_send] {
        unpaired.retain(|at| !left_out.may_pair_with(&entries[*at as usize]));
    }
    if key == Key::Content {
        if pairs.edges.is_empty() {
            if pairs.ambiguous.is_empty() && hosts.count > 1 && has_both_ends(entries).await {
                notes.add_general(
                    "The log has sends and receipts, but none agree in their content and in the \
                     names of their lanes, so it has no arrows.",
                );
            }
            // Without any pair, a send that lacks a receipt is no evidence of a lost message.
            let mut pairs = Pairs { ambiguous: pairs.ambiguous, ..Pairs::default() };
            pairs.report(entries, notes);
            return pairs;
        }
        if by_content > 0 {
            notes.add_general(format!(
                "The log has no message IDs, so sends and receipts are paired by their sender, \
                 receiver and content ({}).",
                count_of(by_content, "arrow")
            ));
        }
        if pairs.edges.len() > by_content {
            notes.add_general(format!(
                "Sends and receipts that name the same message are paired. That is a guess for {}.",
                count_of(pairs.edges.len() - by_content, "arrow")
            ));
        }
    }
    pairs.report(entries, notes);
    pairs
}

/// Whether some event sends to a named receiver, and some event receives from a named sender.
async fn has_both_ends(entries: &[Entry]) -> bool {
    let (mut has_send, mut has_receipt) = (false, false);
    for (at, entry) in entries.iter().enumerate() {
        checkpoint(at).await;
        has_send = has_send || is_addressed(entry, Role::Send);
        has_receipt = has_receipt || is_addressed(entry, Role::Receive);
    }
    has_send && has_receipt
}

impl Pairs {
    /// Returns the mentions of messages, sorted by key and then by time. Skips the entries that are
    /// marked in `is_settled`.
    async fn mentions<'e>(
        &mut self,
        entries: &'e [Entry],
        hosts: &Hosts,
        times: &[i64],
        key: Key,
        is_settled: &[bool],
    ) -> Vec<Mention<'e>> {
        let mut mentions = Vec::new();
        for at in (0..entries.len()).filter(|at| is_settled.get(*at) != Some(&true)) {
            checkpoint(at).await;
            match mention(entries, hosts, at, key) {
                Some(it) if it.peer == Some(it.host) => {
                    self.local.extend((it.role == Role::Receive).then_some(it.entry));
                }
                other => mentions.extend(other),
            }
        }
        sort_by_key(&mut mentions, |it| times[it.entry as usize]);
        yield_now().await;
        sort_by(&mut mentions, |a, b| a.key.cmp(&b.key));
        for (at, group) in mentions.chunk_by_mut(|a, b| a.key == b.key).enumerate() {
            checkpoint(at).await;
            correct_roles(group);
        }
        mentions.retain(|it| it.role != Role::Neither);
        mentions
    }

    /// Pairs the events that their content has left without an arrow, by the message's name.
    async fn add_by_name(&mut self, entries: &[Entry], hosts: &Hosts, times: &[i64]) {
        let mut is_settled = vec![false; entries.len()];
        let ends = self.edges.iter().flat_map(|edge| [&edge.from, &edge.to]);
        ends.chain(&self.ambiguous)
            .chain(&self.local)
            .for_each(|at| is_settled[*at as usize] = true);
        let mut named = Pairs::default();
        let mentions = named.mentions(entries, hosts, times, Key::Name, &is_settled).await;
        for (at, group) in mentions.chunk_by(|a, b| a.key == b.key).enumerate() {
            checkpoint(at).await;
            let receipts = group.iter().filter(|it| it.role == Role::Receive);
            match evidence(group, entries) {
                Evidence::Enough => named.add_group(group, times),
                Evidence::Ambiguous => named.ambiguous.extend(receipts.map(|it| it.entry)),
                Evidence::None => {}
            }
        }
        // Only a sure word for sending shows that a message was lost.
        named.unreceived.retain(|at| role(&entries[*at as usize]) == Role::Send);
        let ends = named.edges.iter().flat_map(|edge| [&edge.from, &edge.to]);
        let reported = named.ambiguous.iter().chain(&named.mismatched).chain(&named.unreceived);
        ends.chain(reported).for_each(|at| is_settled[*at as usize] = true);
        for unpaired in [&mut self.unreceived, &mut self.receipts_without_send] {
            unpaired.retain(|at| !is_settled[*at as usize]);
        }
        self.edges.extend(named.edges);
        self.unreceived.extend(named.unreceived);
        self.ambiguous.extend(named.ambiguous);
        self.mismatched.extend(named.mismatched);
        self.by_order += named.by_order;
    }

    /// Adds an arrow from `send` to `receipt`, unless their texts suggest that they are not the two
    /// ends of one message. Returns whether it was added.
    fn add_arrow(&mut self, send: &Mention<'_>, receipt: &Mention<'_>) -> bool {
        let is_undirected = send.role == Role::Unknown || receipt.role == Role::Unknown;
        if is_undirected && send.role == receipt.role && send.text == receipt.text {
            self.identical.push(receipt.entry);
            return false;
        }
        if !is_undirected && (self.is_reused || receipt.is_ack()) && send.differs_from(receipt) {
            self.mismatched.push(receipt.entry);
            return false;
        }
        self.edges.push(Edge { from: send.entry, to: receipt.entry, kind: EdgeKind::Message });
        self.undirected += usize::from(is_undirected);
        true
    }

    /// Pairs the events that mention the same message ID or content. `group` is in chronological
    /// order.
    fn add_group(&mut self, group: &[Mention<'_>], times: &[i64]) {
        let with = |role: Role| group.iter().filter(move |it| it.role == role);
        let (sends, receipts) = (with(Role::Send).count(), with(Role::Receive).count());
        self.is_reused = sends > 1;
        if sends == 0 || receipts == 0 && with(Role::Unknown).any(|it| it.host != group[0].host) {
            return self.add_undirected(group);
        }
        // Split the group by channel (sender and receiver), and pair each channel separately.
        // Splitting by sender requires that every receipt names its sender. Splitting by receiver
        // requires that there are several sends and that each names its receiver.
        let by_receiver = with(Role::Send).all(|it| it.peer.is_some());
        let by_sender = with(Role::Receive).all(|it| it.peer.is_some());
        let channel = |it: &&Mention<'_>| {
            let ends = (Some(it.host), it.peer);
            let (from, to) = if it.role == Role::Send { ends } else { (ends.1, ends.0) };
            (from.filter(|_| by_sender), to.filter(|_| by_receiver && sends > 1))
        };
        let mut directed: Vec<_> = group.iter().filter(|it| it.role != Role::Unknown).collect();
        if by_sender && by_receiver {
            // Coarse times can be equal at both ends of a channel. The send came first.
            sort_by_key(&mut directed, |it| (times[it.entry as usize], it.role != Role::Send));
        }
        sort_by_key(&mut directed, channel);
        directed.chunk_by(|a, b| channel(a) == channel(b)).for_each(|it| self.add_channel(it));
    }

    /// Pairs a group that lacks an explicit send or an explicit receipt. Events that state no
    /// direction take the missing role.
    fn add_undirected(&mut self, group: &[Mention<'_>]) {
        let sends: Vec<_> = group.iter().filter(|it| it.role == Role::Send).collect();
        let others = || group.iter().filter(|it| it.role == Role::Unknown);
        let Some(first) = sends.first().copied().or_else(|| others().next()) else {
            return self.receipts_without_send.extend(group.iter().map(|it| it.entry));
        };
        let has_receipts = group.iter().any(|it| it.role == Role::Receive);
        let wanted = if has_receipts { Role::Receive } else { Role::Unknown };
        let is_receipt = |it: &&Mention<'_>| it.role == wanted && first.can_reach(it);
        let mut receipts: Vec<_> = group.iter().filter(is_receipt).collect();
        // If no event is an explicit send, guess which one is. The host that mentions the message
        // earliest is taken as the sender. The send is its last mention before another host
        // mentions the message.
        let before = group.iter().take_while(|it| it.host == first.host);
        let guess = before.filter(|it| it.role == Role::Unknown).last();
        // Guess only if that host does not mention the message again after another host has.
        let turns = group.chunk_by(|a, b| a.host == b.host).filter(|it| it[0].host == first.host);
        let send = match sends[..] {
            [only] => Some(only),
            [] if turns.count() == 1 => guess.or(Some(first)),
            _ => None,
        };
        let Some(send) = send else {
            return self.ambiguous.extend(receipts.iter().map(|it| it.entry));
        };
        sort_by_key(&mut receipts, |it| it.host);
        receipts.dedup_by_key(|it| it.host);
        receipts.into_iter().for_each(|receipt| _ = self.add_arrow(send, receipt));
    }

    /// Pairs the explicit sends and receipts in `events`, which share one key. The events normally
    /// belong to one channel (sender and receiver). If they do not name their peers, however,
    /// several channels may be mixed together.
    fn add_channel(&mut self, events: &[&Mention<'_>]) {
        let (sends, receipts): (Vec<&Mention<'_>>, Vec<&Mention<'_>>) =
            events.iter().partition(|it| it.role == Role::Send);
        if sends.is_empty() {
            return self.receipts_without_send.extend(receipts.iter().map(|it| it.entry));
        }
        let is_unambiguous = |receipt: &&Mention<'_>| {
            sends.len() <= SENDS_MAX && sends.iter().filter(|it| it.can_reach(receipt)).count() <= 1
        };
        if !receipts.iter().all(is_unambiguous) {
            return self.add_in_order(events);
        }
        // Each receipt fits at most one send. Pairing therefore does not depend on the order of the
        // events, and clock skew does no harm.
        let mut is_received = vec![false; sends.len()];
        for receipt in receipts {
            if let Some(at) = sends.iter().position(|it| it.can_reach(receipt)) {
                self.add_arrow(sends[at], receipt);
                is_received[at] = true;
            } else if let Some(at) = sends.iter().position(|it| it.host == receipt.host) {
                is_received[at] = true;
                let is_different_message = receipt.is_ack() || sends[at].differs_from(receipt);
                if is_different_message {
                    &mut self.receipts_without_send
                } else {
                    &mut self.local
                }
                .push(receipt.entry);
            } else {
                self.receipts_without_send.push(receipt.entry);
            }
        }
        let lost = sends.iter().zip(is_received).filter(|(_, is_received)| !is_received);
        self.unreceived.extend(lost.map(|(send, _)| send.entry));
    }

    /// Pairs messages that have the same ID or content by their order. The first send goes with the
    /// first receipt, the second with the second, and so on.
    ///
    /// Events are collected until there are as many receipts as sends. Such a batch is called a
    /// burst. Each burst is paired separately.
    fn add_in_order(&mut self, events: &[&Mention<'_>]) {
        let (mut sends, mut receipts) = (Vec::<&Mention<'_>>::new(), Vec::<&Mention<'_>>::new());
        // A burst with a single send may be a broadcast, so later receipts can still belong to it.
        // Remember that send, and the hosts that have received it.
        let mut broadcast: Option<(&Mention<'_>, Vec<u32>)> = None;
        for (at, event) in events.iter().copied().enumerate() {
            if event.role == Role::Send {
                sends.push(event);
                continue;
            }
            if sends.is_empty() {
                match &mut broadcast {
                    Some((send, hosts))
                        if send.can_reach(event) && !hosts.contains(&event.host) =>
                    {
                        hosts.push(event.host);
                        self.by_order += usize::from(self.add_arrow(send, event));
                        continue;
                    }
                    // This receipt has no send, because of a duplicate or clock skew. Continuing
                    // would shift every later pair by one, so leave the rest unpaired.
                    _ => {
                        let rest = events[at..].iter().filter(|it| it.role == Role::Receive);
                        return self.ambiguous.extend(rest.map(|it| it.entry));
                    }
                }
            }
            receipts.push(event);
            if receipts.len() < sends.len() {
                continue;
            }
            let is_one_channel = sends.iter().all(|it| it.host == sends[0].host)
                && receipts.iter().all(|it| it.host == event.host);
            broadcast = (sends.len() == 1).then(|| (sends[0], vec![event.host]));
            for (send, receipt) in sends.drain(..).zip(receipts.drain(..)) {
                if is_one_channel && send.can_reach(receipt) {
                    self.by_order += usize::from(self.add_arrow(send, receipt));
                } else {
                    self.ambiguous.push(receipt.entry);
                }
            }
        }
        let last_receipt = events.iter().rposition(|it| it.role == Role::Receive);
        let after = &events[last_receipt.map_or(0, |at| at + 1)..];
        self.unreceived.extend(after.iter().map(|it| it.entry));
        self.ambiguous.extend(receipts.iter().map(|it| it.entry));
    }

    fn report(&mut self, entries: &[Entry], notes: &mut Notes) {
        if self.undirected > 0 {
            notes.add_general(format!(
                "Where no word such as “sends” or “receives” gives the direction, the earlier \
                 event is taken as the send. That is a guess for {}.",
                count_of(self.undirected, "arrow")
            ));
        }
        if self.by_order > 0 {
            notes.add_general(format!(
                "Some messages have the same ID or content, so they are paired in order. That is a \
                 guess for {}.",
                count_of(self.by_order, "arrow")
            ));
        }
        for (events, problem) in [
            (&mut self.ambiguous, "could come from more than one event, so it has no arrow"),
            (&mut self.mismatched, "is named differently where it is sent, so it has no arrow"),
            (
                &mut self.identical,
                "has the same text at another host and no direction, so it has no arrow",
            ),
            (&mut self.local, TO_ITSELF),
            (&mut self.receipts_without_send, "is received, but the log does not show who sent it"),
            (&mut self.outbound, "goes to a host that is not in the log, so it has no arrow"),
            (&mut self.unreceived, "is sent, but never received"),
        ] {
            sort_by_key(events, |at| *at);
            for entry in events.iter().map(|at| &entries[*at as usize]) {
                notes.add_remark(problem, entry.line, || match entry.message_id.as_str() {
                    "" => format!("this message {problem}."),
                    id => format!("message “{}” {problem}.", excerpt(id)),
                });
            }
        }
    }
}
