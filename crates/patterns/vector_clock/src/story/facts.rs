//! Reads a run into its likes and the copies that arrive, and follows whose likes each count
//! includes. The facts end at the first note that they cannot explain, such as an unlike or a merge
//! under a broken rule.

use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, CountedClick, MergeAction, Note};
use crate::engine::slot::{PostClock, Slot};
use crate::settings::USERS;
use crate::{Disk, Merge, VectorClocks};
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};
use sim::{LocalTime, NodeId};

pub(super) type Run<'r> = lesson::telling::Run<'r, VectorClocks>;

pub(super) const S1: NodeId = NodeId(0);
pub(super) const S2: NodeId = NodeId(1);

/// A set of users, with one bit for each of [`USERS`].
#[derive(Copy, Clone, Default, PartialEq, Eq)]
pub(super) struct Users(u8);

impl Users {
    pub(super) fn names(self) -> Vec<&'static str> {
        let members = USERS.iter().enumerate().filter(|(index, _)| (self.0 >> index) & 1 == 1);
        members.map(|(_, name)| *name).collect()
    }

    pub(super) fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    pub(super) fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub(super) fn with(self, other: Users) -> Users {
        Users(self.0 | other.0)
    }

    pub(super) fn without(self, other: Users) -> Users {
        Users(self.0 & !other.0)
    }
}

/// One state of a server's copy of the post.
#[derive(Clone)]
pub(super) struct Version {
    pub(crate) clock: PostClock,
    pub(crate) count: i128,
    /// The users whose likes the clock records.
    pub(crate) known: Users,
    /// The users whose likes the count includes, once or more often.
    pub(crate) counted: Users,
    /// The timestamp of the latest like in this version.
    pub(crate) written: Option<LocalTime>,
}

impl Version {
    /// Formats the clock so that it is not wrapped across lines.
    pub(super) fn vector(&self) -> String {
        self.clock.to_string().replace(' ', "\u{a0}")
    }
}

pub(super) struct Like {
    pub(crate) event: u32,
    pub(crate) user: &'static str,
    pub(crate) server: NodeId,
    pub(crate) written: LocalTime,
    /// The server's copy after the like.
    pub(crate) version: Version,
}

/// A copy that has arrived, and what its receiver made of it.
pub(super) struct Arrival {
    pub(crate) event: u32,
    /// The event that sent the copy.
    pub(crate) sent: u32,
    pub(crate) sender: NodeId,
    pub(crate) receiver: NodeId,
    pub(crate) order: VersionOrder,
    pub(crate) mine: Version,
    pub(crate) theirs: Version,
    pub(crate) merged: Version,
}

impl Arrival {
    /// Returns the users whose likes one of the counts included, but the merged count does not.
    pub(super) fn dropped(&self) -> Users {
        self.mine.counted.with(self.theirs.counted).without(self.merged.counted)
    }

    /// Returns the users whose likes both counts included.
    pub(super) fn shared(&self) -> Users {
        Users(self.mine.counted.0 & self.theirs.counted.0)
    }
}

pub(super) struct Facts<'r> {
    pub(crate) run: &'r Run<'r>,
    pub(crate) likes: Vec<Like>,
    pub(crate) arrivals: Vec<Arrival>,
    /// The users who have liked the post.
    pub(crate) likers: Users,
    /// Every change of a copy, as (event, server, new version).
    changes: Vec<(u32, NodeId, Version)>,
    empty: Version,
}

impl<'r> Facts<'r> {
    pub(super) fn find(run: &'r Run<'r>) -> Facts<'r> {
        let nobody = Users::default();
        let clock = PostClock::new(run.settings.servers);
        let mut facts = Facts {
            run,
            likes: Vec::new(),
            arrivals: Vec::new(),
            likers: nobody,
            changes: Vec::new(),
            empty: Version { clock, count: 0, known: nobody, counted: nobody, written: None },
        };
        for (event, server, note) in run.notes(0) {
            let read = match note {
                _ if run.settings.disk == Disk::Lost && facts.has_crash_by(*event) => None,
                Note::Liked(click) => facts.read_like(*event, *server, click),
                Note::Compared(comparison) => facts.read_arrival(*event, *server, comparison),
                Note::Unliked(_) => None,
                _ => Some(()),
            };
            if read.is_none() {
                break;
            }
        }
        facts
    }

    fn read_like(&mut self, event: u32, server: NodeId, click: &CountedClick) -> Option<()> {
        let (index, user) = USERS.iter().enumerate().find(|(_, name)| **name == click.user)?;
        let liker = Users(1 << index);
        let trace = self.run.trace;
        let written = trace.clocks.clock_after(server, event).local(trace.record(event).time);
        // The chapters call the write with the greater timestamp the later one.
        let is_later = |last: &Like| (last.written, last.server) <= (written, server);
        let is_in_order =
            self.rule() != Merge::LastWriterWins || self.likes.last().is_none_or(is_later);
        let is_new = !liker.without(self.likers).is_empty();
        (is_in_order && is_new && click.slot == Slot::first(server)).then_some(())?;
        let old = self.version(server, event);
        let version = Version {
            clock: click.clock.clone(),
            count: click.count,
            known: old.known.with(liker),
            counted: old.counted.with(liker),
            written: Some(written),
        };
        self.likers = self.likers.with(liker);
        self.changes.push((event, server, version.clone()));
        self.likes.push(Like { event, user, server, written, version });
        Some(())
    }

    fn read_arrival(&mut self, event: u32, receiver: NodeId, found: &Comparison) -> Option<()> {
        let trace = self.run.trace;
        let message = trace.messages.get(trace.record(event).message? as usize)?;
        let original = message.copy_of.and_then(|id| trace.messages.get(id as usize));
        let sent = original.unwrap_or(message).send_event;
        let mine = self.version(receiver, event).clone();
        let theirs = self.version(found.from, sent).clone();
        let known = mine.known.with(theirs.known);
        let order = match (known == mine.known, known == theirs.known) {
            (true, true) => VersionOrder::Same,
            (true, false) => VersionOrder::Older,
            (false, true) => VersionOrder::Newer,
            (false, false) => VersionOrder::Concurrent,
        };
        let mut merged = mine.clone();
        if known != mine.known {
            // Of two equal timestamps, the server with the greater id wins.
            let is_later = (theirs.written, found.from) > (mine.written, receiver);
            let later = if is_later { &theirs } else { &mine };
            let counted = if self.rule() == Merge::LastWriterWins { later.counted } else { known };
            let clock = found.clock.clone();
            merged = Version { clock, count: found.count, known, counted, written: later.written };
        }
        let follows_rule = known == mine.known || found.merges != MergeAction::Replaces;
        let adds_up = self.rule() == Merge::Add || merged.counted.len() as i128 == found.count;
        (order == found.found && follows_rule && adds_up).then_some(())?;
        if known != mine.known {
            self.changes.push((event, receiver, merged.clone()));
        }
        let sender = found.from;
        self.arrivals.push(Arrival { event, sent, sender, receiver, order, mine, theirs, merged });
        Some(())
    }

    /// Whether the facts explain every like and every copy of the run.
    pub(super) fn is_complete(&self) -> bool {
        let is_input = |note: &Note| !matches!(note, Note::Pushed { .. } | Note::Booted { .. });
        self.run.events_with_note(is_input).len() == self.likes.len() + self.arrivals.len()
    }

    pub(super) fn rule(&self) -> Merge {
        self.run.settings.merge
    }

    pub(super) fn is_pair(&self) -> bool {
        self.run.settings.servers == 2
    }

    /// Returns the number of likes, which is the right count.
    pub(super) fn given(&self) -> i128 {
        self.likes.len() as i128
    }

    /// Returns the last like, if every user but the author has given one.
    pub(super) fn last_like(&self) -> Option<&Like> {
        self.likes.get(usize::from(self.run.settings.users).checked_sub(2)?)
    }

    /// Returns the likes that have been given by `event`.
    pub(super) fn likes_by(&self, event: u32) -> &[Like] {
        &self.likes[..self.likes.partition_point(|like| like.event <= event)]
    }

    /// Returns the copy at `server` after `event`.
    pub(super) fn version(&self, server: NodeId, event: u32) -> &Version {
        let change = self.changes.iter().rfind(|(at, id, _)| *id == server && *at <= event);
        change.map_or(&self.empty, |(.., version)| version)
    }

    /// Returns the first copy from Server 1 to Server 2, or back, that arrives after `event`.
    pub(super) fn exchange(&self, event: u32) -> Option<&Arrival> {
        self.arrivals.iter().find(|it| it.event > event && it.sender <= S2 && it.receiver <= S2)
    }

    /// Returns the first later copy that arrives from the opposite direction.
    pub(super) fn reply(&self, copy: &Arrival) -> Option<&Arrival> {
        let is_back = |it: &&Arrival| (it.sender, it.receiver) == (copy.receiver, copy.sender);
        self.arrivals.iter().filter(is_back).find(|it| it.event > copy.event)
    }

    /// Returns the first event from `since` on at which every server knows of every like.
    pub(super) fn all_heard(&self, since: u32) -> Option<u32> {
        let mut complete = self.changes.iter().filter(|(.., version)| version.known == self.likers);
        let (event, ..) = complete.nth(usize::from(self.run.settings.servers) - 1)?;
        Some(since.max(*event))
    }

    /// Whether every server has the right count after `event`.
    pub(super) fn is_exact(&self, event: u32) -> bool {
        self.run.settings.ids().all(|id| self.version(id, event).count == self.given())
    }

    pub(super) fn is_down(&self, server: NodeId, event: u32) -> bool {
        let mut downtimes = self.run.trace.fault_intervals.iter();
        downtimes.any(|it| {
            let has_ended = it.end_event.is_some_and(|end| end <= event);
            it.kind == FaultIntervalKind::Down(server) && it.start_event <= event && !has_ended
        })
    }

    fn has_crash_by(&self, event: u32) -> bool {
        let mut fault_intervals = self.run.trace.fault_intervals.iter();
        fault_intervals
            .any(|it| matches!(it.kind, FaultIntervalKind::Down(_)) && it.start_event <= event)
    }

    /// Whether the receiver of `copy` sends an ACK that arrives.
    pub(super) fn is_acknowledged(&self, copy: &Arrival) -> bool {
        let trace = self.run.trace;
        let sent = trace.record(copy.event).sent.iter();
        let mut acks = sent.filter_map(|id| trace.messages.get(*id as usize));
        acks.any(|ack| matches!(ack.outcome, MessageOutcome::Arrived(_)))
    }
}
