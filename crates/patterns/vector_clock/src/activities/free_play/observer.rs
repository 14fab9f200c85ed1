//! Writes the journal of free play. Follows each like, comment and repair until every server has
//! caught up, and keeps the scoreboard and the tasks current.

use super::spread::{Change, Now, Open, copies, includes};
use super::wording as say;
use crate::Merge;
use crate::checks::history::expected_likes;
use crate::engine::feed::{Feed, VersionOrder};
use crate::engine::message::{Comparison, Note};
use crate::engine::slot::Slot;
use lesson::Tone;
use lesson::live::{EntryId, Figure, Journal, ScoredRequest};
use sim::fault::{Fault, MessageFault};
use sim::world::{Event, Outcome};
use sim::{Dot, NodeId, Status, Time, VectorClock};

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
    /// While the servers disagree, the time of the latest click or else of the fault behind that.
    disagrees_since: Option<Time>,
    /// The likes too many at an up-to-date server when there last was one. Lost likes are negative.
    error: i128,
    /// Whether a split has held up a click by the learner, and the servers have not agreed since.
    has_differed_in_split: bool,
}

/// Returns the clicks that at least one copy includes.
fn known_clicks(now: &Now<'_>) -> VectorClock<Slot> {
    let mut all = VectorClock::new();
    copies(now).iter().for_each(|(_, feed)| all.merge(feed.post.clock.counts()));
    all
}

/// Returns the least and the most likes that the servers show. A crashed server shows none.
fn shown(now: &Now<'_>) -> Option<(i128, i128)> {
    let up = || now.world.nodes().filter(|(id, _)| now.world.slot(*id).status != Status::Down);
    let counts = || up().map(|(_, server)| server.feed.post.likes.count());
    counts().min().zip(counts().max())
}

/// Whether every server has a copy with the same version and the same count.
fn is_agreed(now: &Now<'_>) -> bool {
    let copies = copies(now);
    let mut states = copies.iter().map(|(_, feed)| (&feed.post.clock, feed.post.likes.count()));
    let first = states.next();
    copies.len() == usize::from(now.protocol.servers) && states.all(|state| Some(state) == first)
}

impl Observer {
    pub(super) fn observe(&mut self, now: &Now<'_>, journal: &mut Journal) {
        self.follow_message(now, journal);
        match &now.step.event {
            Some(Event::Fault(fault)) if now.step.applied.outcome == Outcome::TookEffect => {
                self.explain_fault(now, fault, journal);
            }
            Some(Event::Command { node, .. }) => self.follow_command(now, *node, journal),
            Some(Event::Start) => {
                journal.add_sentence(Journal::GREETING, &say::greeting(now.protocol));
            }
            _ => {}
        }
        let is_fault = matches!(now.step.event, Some(Event::Start | Event::Fault(_)));
        if is_fault || now.notes().next().is_some() || now.crashed_mid_step() {
            self.follow_copies(now, journal);
        }
        self.open.iter_mut().for_each(|open| open.follow(now, journal));
    }

    /// Handles a step that may have changed a server's copy or status.
    fn follow_copies(&mut self, now: &Now<'_>, journal: &mut Journal) {
        for (id, note) in now.notes() {
            if let Note::Compared(found) = note
                && found.found == VersionOrder::Concurrent
            {
                self.report_concurrent(id, found, journal);
            }
        }
        journal.complete_task_if(say::MAKE_CONCURRENT, self.has_made_concurrent(now));
        self.score_error(now, journal);
        self.close_finished(now, journal);
        self.score_counts(now, journal);
        self.score_agreement(now, journal);
    }

    fn begin(&mut self, now: &Now<'_>, change: Change, journal: &mut Journal) {
        let entry = journal.action_entry();
        if now.protocol.gossip_period().is_none() && !matches!(change, Change::Comment(_)) {
            journal.add_sentence(entry, say::NO_GOSSIP);
        }
        if entry.is_some() || self.open.len() < OPEN_MAX {
            self.open.push(Open::new(entry, now.step.time, change));
        }
    }

    fn follow_command(&mut self, now: &Now<'_>, id: NodeId, journal: &mut Journal) {
        let entry = journal.action_entry();
        // A double click has two notes, and the second includes the first.
        match now.notes().last().map(|(_, note)| note) {
            Some(Note::Liked(click) | Note::Unliked(click)) => {
                let dot = Dot {
                    participant: click.slot,
                    sequence_number: click.clock.counts().get(click.slot),
                };
                self.disagrees_since = Some(now.step.time);
                self.begin(now, Change::Click(dot), journal);
            }
            Some(Note::Commented { comment, .. }) => {
                self.begin(now, Change::Comment(comment.dot), journal);
            }
            Some(Note::Pushed { .. }) if !now.step.sent_envelopes.is_empty() => {
                journal.set_pending(entry, say::IN_FLIGHT);
                self.syncs
                    .extend(now.step.sent_envelopes.iter().filter_map(|it| Some((*it, entry?))));
            }
            Some(Note::NotLiked { user }) => journal.add_sentence(entry, &say::not_liked(id, user)),
            Some(_) => {}
            None => journal.add_sentence(entry, &say::unreachable(id)),
        }
    }

    /// Reports a fault of a message, and the arrival or loss of a copy that the learner sent.
    fn follow_message(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let Some(flight) = now.step.envelope_index else { return };
        let has_no_effect = matches!(now.step.applied.outcome, Outcome::NoEffect(_));
        let fate = now.step.message_fault.map(|(_, fate)| fate).filter(|_| !has_no_effect);
        let to = now.envelopes[flight as usize].name.to;
        if let Some(fate) = fate {
            journal
                .add_sentence(journal.action_entry(), &say::message_fault(now.protocol, to, fate));
        }
        let has_ended = now.step.event.is_some() || fate == Some(MessageFault::Drop);
        if let Some(index) = self.syncs.iter().position(|(id, _)| has_ended && *id == flight) {
            let note = now.notes().next().map(|(_, note)| note);
            journal.add_sentence(self.syncs.remove(index).1, &say::synced(to, note));
        }
    }

    fn explain_fault(&mut self, now: &Now<'_>, fault: &Fault, journal: &mut Journal) {
        let entry = journal.action_entry();
        if let Some(text) = say::fault(now.protocol, fault) {
            journal.add_sentence(entry, &text);
        } else if std::mem::replace(&mut self.repair, entry) != entry {
            let backlog = Change::Backlog(known_clicks(now));
            if now.world.nodes().all(|(_, server)| backlog.is_in(&server.feed)) {
                journal.add_sentence(entry, say::NOTHING_MISSED);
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
                open.tell(&say::concurrent(id, found), journal);
            }
        }
    }

    /// Whether a copy with a click by the learner is concurrent with one that lacks that click.
    fn has_made_concurrent(&self, now: &Now<'_>) -> bool {
        let copies = copies(now);
        let feeds = || copies.iter().map(|(_, feed)| *feed);
        self.open.iter().filter(|open| open.is_own_click()).any(|Open { change, .. }| {
            feeds().filter(|own| change.is_in(own)).any(|own| {
                let is_ahead = |it: &Feed| !own.post.clock.counts().covers(it.post.clock.counts());
                feeds().any(|other| !change.is_in(other) && is_ahead(other))
            })
        })
    }

    fn close_finished(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let (copies, known) = (copies(now), known_clicks(now));
        let has_everything = |(_, feed): &(NodeId, &Feed)| feed.post.clock.counts().covers(&known);
        let expected = expected_likes(now.protocol, now.world);
        let due = copies.iter().all(has_everything).then_some(expected);
        let counts = shown(now).filter(|_| now.protocol.ids().all(|id| now.world.is_up(id)));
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
            let spread = |what| say::likes_spread(now.protocol, (wait, what), counts, due);
            let text = match open.change {
                _ if is_gone => say::GONE.to_string(),
                Change::Comment(_) => say::comment_spread(now.protocol, wait),
                Change::Click(_) => spread(say::THIS_CLICK),
                Change::Backlog(_) => spread(say::BACKLOG),
            };
            journal.add_sentence(open.entry, &text);
            if let Change::Click(_) = open.change {
                let is_wrong = counts.zip(due).is_some_and(|(counts, due)| counts != (due, due));
                journal.record_request(ScoredRequest { wait, is_bad: is_gone || is_wrong });
            }
            false
        });
    }

    /// Compares the right count with that of each server whose copy is as new as all others.
    fn score_error(&mut self, now: &Now<'_>, journal: &mut Journal) {
        let (known, expected) = (known_clicks(now), expected_likes(now.protocol, now.world));
        let is_unsafe = matches!(now.protocol.merge, Merge::LastWriterWins | Merge::Add);
        let newest =
            copies(now).into_iter().filter(|(_, it)| it.post.clock.counts().covers(&known));
        let counts = newest.map(|(id, feed)| (id, feed.post.likes.count()));
        let Some((id, count)) = counts.max_by_key(|(_, count)| count.abs_diff(expected)) else {
            // The error depends on a merge that is still to come.
            if is_unsafe || self.error != 0 {
                journal.set_score(say::ERROR, Figure::None, Tone::Plain);
            }
            return;
        };
        let error = count - expected;
        let before = std::mem::replace(&mut self.error, error);
        if error < before.min(0) {
            journal
                .add_incident(say::LIKE_LOST, &say::miscounted(now.protocol, id, count, expected));
            journal.complete_task_if(
                say::LOSE_LIKE,
                is_unsafe && self.open.iter().any(Open::is_own_click),
            );
        } else if error > before.max(0) {
            journal
                .add_incident(say::TOO_MANY, &say::miscounted(now.protocol, id, count, expected));
        }
        let tone = if error == 0 { Tone::Plain } else { Tone::Bad };
        journal.set_score(say::ERROR, Figure::Text(say::error(error)), tone);
    }

    fn score_counts(&self, now: &Now<'_>, journal: &mut Journal) {
        let history = now.world.history();
        let given = format!("{} − {}", history.likes(), history.unlikes());
        journal.set_score(say::GIVEN, Figure::Text(given), Tone::Plain);
        let (figure, tone) = shown(now).map_or((Figure::None, Tone::Plain), |(least, most)| {
            let tone = if least < most { Tone::Warn } else { Tone::Plain };
            (Figure::Text(say::range(least, most)), tone)
        });
        journal.set_score(say::SHOWN, figure, tone);
    }

    fn score_agreement(&mut self, now: &Now<'_>, journal: &mut Journal) {
        if !is_agreed(now) {
            self.disagrees_since.get_or_insert(now.step.time);
            journal.set_score(say::TIME_TO_AGREE, Figure::None, Tone::Plain);
        } else if let Some(since) = self.disagrees_since.take() {
            let wait = Figure::Span(now.step.time.since(since));
            journal.set_score(say::TIME_TO_AGREE, wait, Tone::Plain);
        }
        let is_spreading = self.open.iter().any(Open::is_own_click);
        if !now.world.cut_links().is_empty() {
            self.has_differed_in_split |= is_spreading;
        } else if !is_spreading && shown(now).is_some_and(|(least, most)| least == most) {
            journal.complete_task_if(
                say::AGREE_AFTER_SPLIT,
                std::mem::take(&mut self.has_differed_in_split),
            );
        }
    }
}
