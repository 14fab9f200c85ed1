//! Collects everything that has happened in one ballot, at its robot and at the acceptors.

use crate::Paxos;
use crate::engine::ballot::{Ballot, Car, FIRST_CAR, Paint, Vote};
use crate::engine::message::{Message, Note, Reply};
use lesson::Shot;
use sim::{NodeId, SortedSet};

/// The acceptors that took one kind of step, each with the event of its first, in order.
#[derive(Default)]
pub(crate) struct Steps(pub(crate) Vec<(u32, NodeId)>);

impl Steps {
    fn add(&mut self, event: u32, acceptor: NodeId) {
        if self.0.iter().all(|(_, other)| *other != acceptor) {
            self.0.push((event, acceptor));
        }
    }

    /// Returns the steps strictly between two events.
    pub(crate) fn between(&self, after: u32, before: u32) -> Steps {
        Steps(self.0.iter().copied().filter(|(at, _)| after < *at && *at < before).collect())
    }

    pub(crate) fn last_event(&self) -> Option<u32> {
        self.0.last().map(|(event, _)| *event)
    }

    pub(crate) fn acceptors(&self) -> SortedSet<NodeId> {
        self.0.iter().map(|(_, acceptor)| *acceptor).collect()
    }
}

/// The course of one ballot. Each number is an event.
pub(crate) struct Round {
    pub(crate) ballot: Ballot,
    pub(crate) own_color: Paint,
    pub(crate) promised: Steps,
    /// The promises that the robot has counted.
    pub(crate) promises: Vec<Reply>,
    /// The report that has replaced the robot's own color.
    pub(crate) adopted: Option<Vote>,
    /// The start of phase 2.
    pub(crate) asked: Option<u32>,
    pub(crate) accepted: Steps,
    /// The rejections of its Accept.
    pub(crate) rejected: Steps,
    /// The replies to its Accept that the robot has counted.
    pub(crate) accepts: Vec<Reply>,
    pub(crate) last_counted: Option<u32>,
    pub(crate) painted: Option<u32>,
    pub(crate) abandoned: Option<u32>,
    /// Whether its failure made the robot give up.
    pub(crate) was_last_try: bool,
}

impl Round {
    /// Returns the first car's ballot with this number.
    pub(crate) fn numbered(shot: &Shot<'_, Paxos>, number: u32) -> Option<Round> {
        Round::of(shot, Ballot { car: FIRST_CAR, number })
    }

    pub(crate) fn of(shot: &Shot<'_, Paxos>, ballot: Ballot) -> Option<Round> {
        Round::last_where(shot, &|other| other == ballot)
    }

    /// Returns the latest ballot of `robot` for `car`.
    pub(crate) fn latest(shot: &Shot<'_, Paxos>, robot: NodeId, car: Car) -> Option<Round> {
        Round::last_where(shot, &|ballot| ballot.owner() == robot && ballot.car == car)
    }

    fn last_where(shot: &Shot<'_, Paxos>, is_wanted: &dyn Fn(Ballot) -> bool) -> Option<Round> {
        let notes = shot.notes();
        let start = notes
            .iter()
            .rposition(|(.., note)| matches!(*note, Note::Started(it, _) if is_wanted(it)))?;
        let Note::Started(ballot, own_color) = notes[start].2 else { return None };
        let mut round = Round::new(ballot, own_color);
        for &(event, node, note) in &notes[start..] {
            round.record(event, node, note);
        }
        Some(round)
    }

    fn new(ballot: Ballot, own_color: Paint) -> Round {
        Round {
            ballot,
            own_color,
            promised: Steps::default(),
            promises: Vec::new(),
            adopted: None,
            asked: None,
            accepted: Steps::default(),
            rejected: Steps::default(),
            accepts: Vec::new(),
            last_counted: None,
            painted: None,
            abandoned: None,
            was_last_try: false,
        }
    }

    fn record(&mut self, event: u32, node: NodeId, note: Note) {
        let own = self.ballot;
        match note {
            Note::Promised(ballot) if ballot == own => self.promised.add(event, node),
            Note::CountedPromise(ballot, reply, _) if ballot == own => self.promises.push(reply),
            Note::Adopted(ballot, report) if ballot == own => self.adopted = Some(report),
            Note::Asked(vote) if vote.ballot == own => self.asked = Some(event),
            Note::Accepted(vote) if vote.ballot == own => self.accepted.add(event, node),
            Note::Rejected(Message::Accept(vote), _) if vote.ballot == own => {
                self.rejected.add(event, node);
            }
            Note::CountedAccepted(ballot, reply, _) if ballot == own => {
                self.accepts.push(reply);
                self.last_counted = Some(event);
            }
            Note::Painted(vote) if vote.ballot == own => self.painted = Some(event),
            Note::Abandoned(ballot) if ballot == own => self.abandoned = Some(event),
            Note::GaveUp(ballot) if ballot == own => self.was_last_try = true,
            _ => {}
        }
    }

    /// Returns the event at which the robot stops waiting for promises, or `u32::MAX`.
    pub(crate) fn first_phase_end(&self) -> u32 {
        self.asked.or(self.abandoned).unwrap_or(u32::MAX)
    }

    /// Returns the color that the robot plans to propose, or has proposed.
    pub(crate) fn color(&self) -> Paint {
        self.adopted.map_or(self.own_color, |report| report.color)
    }

    /// Returns the acceptors whose promises the robot has counted.
    pub(crate) fn heard(&self) -> SortedSet<NodeId> {
        self.promises.iter().map(|reply| reply.from).collect()
    }

    /// Returns the acceptors whose counted promises report a color.
    pub(crate) fn witnesses(&self) -> SortedSet<NodeId> {
        self.promises.iter().filter(|reply| reply.vote.is_some()).map(|reply| reply.from).collect()
    }

    /// Returns the number of counted replies to its Accept that have this color.
    pub(crate) fn accepts_of(&self, color: Paint) -> usize {
        self.accepts.iter().filter(|it| it.vote.is_some_and(|vote| vote.color == color)).count()
    }

    /// Whether the replies to its Accept have both colors.
    pub(crate) fn is_split(&self) -> bool {
        Paint::ALL.into_iter().all(|color| self.accepts_of(color) > 0)
    }
}
