//! Records the replies to the users' saves and page reloads. This shows whether a reload was stale
//! or went back in time, and which saved changes a log lacks. The guarantees and metrics read this
//! history. The nodes cannot.

use crate::engine::address::Address;
use crate::engine::cast::FIRST_LEADER;
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::engine::replica::Replica;
use lesson::kit::history::DisplayOnly;
use sim::{NodeId, OpId, SortedMap, Span, Time};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// The confirmed saves, in the order in which users heard of them.
    pub(crate) saves: Vec<Reply>,
    /// The answered reloads, in order.
    pub(crate) pages: Vec<PageLoad>,
    /// Number of requests that timed out.
    pub(crate) timeouts: u32,
    /// The leader of the highest epoch, or `None` before the first promotion.
    pub(crate) promoted: Option<NodeId>,
    /// For each epoch with a promotion, the end of the new leader's log when it was promoted.
    inherited: SortedMap<u32, Position>,
    /// For each failover, the node that the manager chose, if it got that far. The first failover
    /// starts epoch 2.
    chosen: DisplayOnly<Vec<Option<NodeId>>>,
    /// For each unanswered request, the moment at which it started and the length of `saves` at
    /// that moment.
    started: SortedMap<OpId, (Time, u32)>,
}

/// The answer to a save or a reload.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Reply {
    pub(crate) user: NodeId,
    pub(crate) address: Address,
    pub(crate) position: Position,
    pub(crate) latency: Span,
}

/// An answered reload, with any changes that it should have included but did not.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PageLoad {
    pub(crate) reply: Reply,
    /// The node that answered.
    pub(crate) replica: DisplayOnly<Option<NodeId>>,
    /// The latest save that this page lacks, among those confirmed before the reload began.
    pub(crate) missed: Option<Reply>,
    /// Like `missed`, but among the user's own saves.
    pub(crate) missed_own: Option<Reply>,
    /// Set if this page went back in time, so that it lacks a save shown on the user's previous
    /// page. Holds the address from that previous page.
    pub(crate) went_back_from: Option<Address>,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, node: NodeId, note: &Note) {
        match note {
            Note::Saving { op, .. } | Note::Reloading { op, .. } => {
                self.started.insert(*op, (now, self.saves.len() as u32));
            }
            Note::Saved { op, address, position } | Note::Shown { op, address, position, .. } => {
                let (began, save_count) = self.started.remove(op).expect("one reply per request");
                let (address, latency) = (address.clone(), now.since(began));
                let reply = Reply { user: node, address, position: *position, latency };
                if let Note::Shown { replica, .. } = note {
                    let earlier_saves = &self.saves[..save_count as usize];
                    self.pages.push(self.check_reload(reply, *replica, earlier_saves));
                } else {
                    self.saves.push(reply);
                }
            }
            Note::StartedEpoch { .. } => self.chosen.0.push(None),
            Note::Chose { replica, .. } => {
                if let Some(chosen) = self.chosen.0.last_mut() {
                    *chosen = Some(*replica);
                }
            }
            Note::SaveTimedOut { .. } | Note::ReloadTimedOut => self.timeouts += 1,
            Note::Promoted { epoch, inherited } => {
                // A delayed Promote message can take effect after the promotion of a later epoch.
                // Track only the leader of the highest epoch.
                if self.inherited.keys().all(|other| other < epoch) {
                    self.promoted = Some(node);
                }
                self.inherited.insert(*epoch, *inherited);
            }
            _ => {}
        }
    }

    fn check_reload(&self, reply: Reply, replica: NodeId, earlier_saves: &[Reply]) -> PageLoad {
        let is_missing = |other: &&Reply| {
            let is_replaced =
                other.position.length == reply.position.length && other.address != reply.address;
            is_replaced || !self.includes(reply.position, other.position)
        };
        let mut missed = earlier_saves.iter().rev().filter(is_missing);
        let previous = self.last_page(reply.user).map(|page| &page.reply);
        PageLoad {
            missed: missed.clone().next().cloned(),
            missed_own: missed.find(|save| save.user == reply.user).cloned(),
            went_back_from: previous.filter(is_missing).map(|it| it.address.clone()),
            replica: DisplayOnly(Some(replica)),
            reply,
        }
    }

    /// Returns `page` without any lost save that the address on the page has since replaced. Every
    /// later page lacks a lost save, so free play would otherwise call all of them outdated.
    pub(crate) fn without_replaced_losses(&self, page: &PageLoad) -> PageLoad {
        let shown = self.origin(page.reply.position);
        let newer = |save: &Option<Reply>| save.clone().filter(|it| it.position > shown);
        PageLoad {
            missed: newer(&page.missed),
            missed_own: newer(&page.missed_own),
            ..page.clone()
        }
    }

    pub(crate) fn last_page(&self, user: NodeId) -> Option<&PageLoad> {
        self.pages.iter().rfind(|page| page.reply.user == user)
    }

    /// Returns the page that the user who loaded the latest page saw before it.
    pub(crate) fn previous_page(&self) -> Option<&PageLoad> {
        let (latest, earlier) = self.pages.split_last()?;
        earlier.iter().rfind(|page| page.reply.user == latest.reply.user)
    }

    /// Returns the epochs for which users were told that `node` leads.
    pub(crate) fn epochs_chosen_in(&self, node: NodeId) -> impl Iterator<Item = u32> {
        let leaders = [Some(FIRST_LEADER)].into_iter().chain(self.chosen.0.iter().copied());
        (1..).zip(leaders).filter(move |(_, leader)| *leader == Some(node)).map(|(epoch, _)| epoch)
    }

    /// Returns the confirmed saves that are missing from the log that ends at position `end`.
    pub(crate) fn missing_from(&self, end: Position) -> impl Iterator<Item = &Reply> {
        self.saves.iter().filter(move |save| !self.includes(end, save.position))
    }

    /// Returns the confirmed saves that the log of `leader` lacks. With broken rules, a leader can
    /// use a position twice, so the addresses are compared too.
    pub(crate) fn lost_by(&self, leader: &Replica) -> impl Iterator<Item = &Reply> {
        self.saves.iter().filter(|save| {
            let stored = leader.log.get(save.position.length as usize - 1);
            stored != Some(&save.address) || !self.includes(leader.end, save.position)
        })
    }

    /// Whether the log that ends at position `log` contains the entry at position `entry`.
    /// Comparing the two positions is not enough: a position in a newer epoch is always higher, but
    /// that epoch's log may have lost the entry.
    pub(crate) fn includes(&self, log: Position, entry: Position) -> bool {
        let same_index = Position { length: entry.length, ..log };
        log.length >= entry.length && self.origin(same_index) == self.origin(entry)
    }

    /// Returns the position at which the entry at `position` was originally appended. If a new
    /// leader inherited the entry, the original position is in an earlier epoch.
    fn origin(&self, mut position: Position) -> Position {
        while let Some(inherited) = self.inherited.get(&position.epoch)
            && position.length <= inherited.length
        {
            position.epoch = inherited.epoch;
        }
        position
    }
}
