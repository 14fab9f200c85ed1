//! Writes the journal of free play. Follows each like, comment and repair until every server has
//! caught up, and keeps the scoreboard and the tasks current.

use crate::VectorClocks;
use crate::cards::has_lost_disk;
use crate::feed::{Feed, VersionOrder};
use crate::history::expected_likes;
use crate::lesson::{Moment, Tone};
use crate::live::{EntryId, Figure, Journal, Request};
use crate::message::{Comparison, Note};
use crate::sim::fault::{Fault, MessageFault};
use crate::sim::world::{Event, Outcome};
use crate::sim::{Dot, NodeId, Span, Time, VectorClock};
use crate::slot::{PostClock, Slot};
use crate::text::free_play as say;

type Now<'m> = Moment<'m, VectorClocks>;

/// Traffic's clicks are followed only while fewer changes than this are open. Without gossip, they
/// would pile up.
const OPEN_MAX: usize = 64;

#[derive(Clone, Default)]
pub(super) struct Observer {
    /// The changes that some server still lacks, oldest first.
    open: Vec<Open>,
    /// The messages that a sync by the learner has in flight.
    syncs: Vec<(u32, EntryId)>,
    /// The latest repair. **Repair everything** takes several steps, but has one outcome.
    repair: Option<EntryId>,
    /// The time that the latest click took to reach every server.
    last_wait: Option<Span>,
    lost: i128,
    has_differed_in_split: bool,
}

#[derive(Clone)]
struct Open {
    entry: Option<EntryId>,
    since: Time,
    change: Change,
    has_met_concurrent: bool,
}

#[derive(Clone)]
enum Change {
    /// A like or an unlike.
    Click(Dot<Slot>),
    Comment(Dot<Slot>),
    /// All clicks that the servers had at the time of a repair.
    Backlog(VectorClock<Slot>),
}

impl Change {
    fn is_in(&self, feed: &Feed) -> bool {
        match self {
            Change::Click(dot) => includes(&feed.post.clock, *dot),
            Change::Comment(dot) => feed.thread.shows(dot),
            Change::Backlog(clicks) => feed.post.clock.counts().covers(clicks),
        }
    }
}

fn includes(clock: &PostClock, dot: Dot<Slot>) -> bool {
    clock.counts().get(dot.who) >= dot.count
}

/// Returns the copies of the post that still exist, including those of crashed servers.
fn copies<'m>(now: &Now<'m>) -> Vec<(NodeId, &'m Feed)> {
    let kept = now.world.nodes().filter(|(id, _)| !has_lost_disk(now.protocol, now.world, *id));
    kept.map(|(id, server)| (id, &server.feed)).collect()
}

/// Returns the clicks that at least one copy includes.
fn known_clicks(now: &Now<'_>) -> VectorClock<Slot> {
    let mut all = VectorClock::new();
    copies(now).iter().for_each(|(_, feed)| all.merge(feed.post.clock.counts()));
    all
}

/// Returns the least and the most likes that a running server shows.
fn shown(now: &Now<'_>) -> Option<(i128, i128)> {
    let up = || now.world.nodes().filter(|(id, _)| now.world.is_up(*id));
    let counts = || up().map(|(_, server)| server.feed.post.likes.count());
    counts().min().zip(counts().max())
}

/// Returns the like count, if all servers are running and show the same one.
fn agreed(now: &Now<'_>) -> Option<i128> {
    let are_up = now.protocol.ids().all(|id| now.world.is_up(id));
    shown(now).filter(|(least, most)| are_up && least == most).map(|(count, _)| count)
}

impl Observer {
    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) {
        self.follow_message(now, journal);
        match &now.step.event {
            Some(Event::Fault(fault)) if now.step.applied.outcome == Outcome::Done => {
                self.explain_fault(now, fault, journal);
            }
            Some(Event::Command { node, .. }) => self.follow_command(now, *node, journal),
            Some(Event::Start) => {
                journal.tell(Journal::GREETING, &say::greeting(now.protocol));
            }
            _ if now.notes().next().is_none() && !now.is_interrupted() => return,
            _ => {}
        }
        for (id, note) in now.notes() {
            if let Note::Compared(found) = note
                && found.found == VersionOrder::Concurrent
            {
                journal.task(say::MAKE_CONCURRENT, true);
                self.report_concurrent(id, found, journal);
            }
        }
        self.close_finished(now, journal);
        self.count_lost(now, journal);
        self.score(now, journal);
    }

    fn begin(&mut self, now: &Now<'_>, change: Change, journal: &mut Journal) {
        let entry = journal.action();
        if now.protocol.gossip_period().is_none() && !matches!(change, Change::Comment(_)) {
            journal.tell(entry, say::NO_GOSSIP);
        }
        journal.pend(entry, say::SPREADING);
        if entry.is_some() || self.open.len() < OPEN_MAX {
            self.open.push(Open { entry, since: now.step.time, change, has_met_concurrent: false });
        }
    }

    fn follow_command(&mut self, now: &Now<'_>, id: NodeId, journal: &mut Journal) {
        let entry = journal.action();
        // A double click has two notes, and the second includes the first.
        match now.notes().last().map(|(_, note)| note) {
            Some(Note::Liked(click) | Note::Unliked(click)) => {
                let dot = Dot { who: click.slot, count: click.clock.counts().get(click.slot) };
                self.begin(now, Change::Click(dot), journal);
            }
            Some(Note::Commented { comment, .. }) => {
                self.begin(now, Change::Comment(comment.dot), journal);
            }
            Some(Note::Pushed { .. }) if !now.step.sent.is_empty() => {
                journal.pend(entry, say::IN_FLIGHT);
                self.syncs.extend(now.step.sent.iter().filter_map(|it| Some((*it, entry?))));
            }
            Some(Note::NotLiked { user }) => journal.tell(entry, &say::not_liked(id, user)),
            Some(_) => {}
            None => journal.tell(entry, &say::unreachable(id)),
        }
    }

    /// Reports a fault of a message, and the arrival or loss of a copy that the learner sent.
    fn follow_message(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let Some(flight) = now.step.flight else { return };
        let is_void = matches!(now.step.applied.outcome, Outcome::Void(_));
        let fate = now.step.fate.map(|(_, fate)| fate).filter(|_| !is_void);
        let to = now.flights[flight as usize].name.to;
        if let Some(fate) = fate {
            journal.tell(journal.action(), &say::message_fault(now.protocol, to, fate));
        }
        let has_ended = now.step.event.is_some() || fate == Some(MessageFault::Drop);
        if let Some(index) = self.syncs.iter().position(|(id, _)| has_ended && *id == flight) {
            let note = now.notes().next().map(|(_, note)| note);
            journal.tell(self.syncs.remove(index).1, &say::synced(to, note));
        }
    }

    fn explain_fault(&mut self, now: &Now<'_>, fault: &Fault, journal: &mut Journal) {
        let entry = journal.action();
        if let Some(text) = say::fault(now.protocol, fault) {
            journal.tell(entry, &text);
        } else if std::mem::replace(&mut self.repair, entry) != entry {
            let backlog = Change::Backlog(known_clicks(now));
            if now.world.nodes().all(|(_, server)| backlog.is_in(&server.feed)) {
                journal.tell(entry, say::NOTHING_MISSED);
            } else {
                self.begin(now, backlog, journal);
            }
        }
    }

    /// Tells each click that only one of two concurrent copies includes how they were merged.
    fn report_concurrent(&mut self, id: NodeId, found: &Comparison, journal: &mut Journal) {
        for open in self.open.iter_mut().filter(|open| !open.has_met_concurrent) {
            if let Change::Click(dot) = open.change
                && includes(&found.mine, dot) != includes(&found.theirs, dot)
            {
                open.has_met_concurrent = true;
                journal.tell(open.entry, &say::concurrent(id, found));
                journal.pend(open.entry, say::SPREADING);
            }
        }
    }

    fn close_finished(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let (copies, known) = (copies(now), known_clicks(now));
        let has_everything = |(_, feed): &(NodeId, &Feed)| feed.post.clock.counts().covers(&known);
        let expected = expected_likes(now.protocol, now.world);
        let due = Some(expected).filter(|_| copies.iter().all(has_everything));
        self.open.retain(|open| {
            let holders = copies.iter().filter(|(_, feed)| open.change.is_in(feed)).count();
            let is_gone = match &open.change {
                Change::Backlog(clicks) => !known.covers(clicks),
                _ => holders == 0,
            };
            if !is_gone && holders < usize::from(now.protocol.servers) {
                return true;
            }
            let wait = now.step.time.since(open.since);
            let spread = |what| say::likes_spread(now.protocol, (wait, what), agreed(now), due);
            let text = match open.change {
                _ if is_gone => say::GONE.to_string(),
                Change::Comment(_) => say::comment_spread(now.protocol, wait),
                Change::Click(_) => spread(say::THIS_CLICK),
                Change::Backlog(_) => spread(say::BACKLOG),
            };
            journal.tell(open.entry, &text);
            if let Change::Click(_) = open.change {
                let is_wrong = agreed(now).zip(due).is_some_and(|(count, due)| count != due);
                journal.request(Request { wait, is_bad: is_gone || is_wrong });
                self.last_wait = if is_gone { self.last_wait } else { Some(wait) };
            }
            false
        });
    }

    /// Counts the likes that are missing at a server whose copy is as new as all others.
    fn count_lost(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let (known, expected) = (known_clicks(now), expected_likes(now.protocol, now.world));
        let mut copies = copies(now).into_iter();
        let Some((id, feed)) = copies.find(|(_, feed)| feed.post.clock.counts().covers(&known))
        else {
            return;
        };
        let lost = (expected - feed.post.likes.count()).max(0);
        if lost > std::mem::replace(&mut self.lost, lost) {
            journal.incident(say::LIKE_LOST, &say::too_few(id, feed.post.likes.count(), expected));
        }
    }

    fn score(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let expected = expected_likes(now.protocol, now.world);
        journal.score(say::GIVEN, Figure::Text(say::range(expected, expected)), Tone::Plain);
        let differ = shown(now).is_some_and(|(least, most)| least < most);
        let range = shown(now).map(|(least, most)| Figure::Text(say::range(least, most)));
        let tone = if differ { Tone::Warn } else { Tone::Plain };
        journal.score(say::SHOWN, range.unwrap_or(Figure::None), tone);
        journal.count(say::LOST, u64::try_from(self.lost).unwrap_or(u64::MAX), Tone::Bad);
        let oldest = self.open.iter().find(|open| matches!(open.change, Change::Click(_)));
        let wait = oldest.map(|open| Figure::Running(Span(0), open.since));
        let wait = wait.or(self.last_wait.map(Figure::Span));
        journal.score(say::TIME_TO_AGREE, wait.unwrap_or(Figure::None), Tone::Plain);

        let is_split = !now.world.cuts().is_empty();
        self.has_differed_in_split |= is_split && differ;
        journal.task(
            say::AGREE_AFTER_SPLIT,
            self.has_differed_in_split && !is_split && agreed(now).is_some(),
        );
        journal.task(say::LOSE_LIKE, self.lost > 0);
    }
}
