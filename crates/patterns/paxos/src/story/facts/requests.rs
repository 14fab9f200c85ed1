//! Finds how each proposal of any run ended.

use crate::Paxos;
use crate::engine::ballot::{Ballot, Paint};
use crate::engine::message::Note;
use lesson::Shot;
use lesson::run::trace::FaultIntervalKind;
use sim::{NodeId, OpId};

/// A command that a robot has begun to work on.
#[derive(Copy, Clone)]
pub(crate) struct Request {
    pub(crate) id: OpId,
    pub(crate) own_color: Paint,
    pub(crate) tries: u32,
    /// The ballot of its last try.
    pub(crate) ballot: Option<Ballot>,
    pub(crate) fate: Fate,
    /// The event that decides its fate.
    pub(crate) ended: u32,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Fate {
    Painted(Paint),
    GaveUp,
    Crashed,
    /// The run ends while its robot is paused or still at work.
    Open,
}

/// Returns the requests of a run, in the order in which they began.
pub(crate) fn requests(end: &Shot<'_, Paxos>) -> Vec<Request> {
    let mut all = Vec::new();
    for &(event, _, note) in end.notes() {
        match note {
            Note::Proposes(id, color) => all.push(Request::unfinished(end, event, id, color)),
            Note::Started(ballot, _) => {
                let request = served_by(&mut all, ballot);
                request.tries += 1;
                request.ballot = Some(ballot);
            }
            Note::Painted(vote) => {
                served_by(&mut all, vote.ballot).finish(event, Fate::Painted(vote.color));
            }
            Note::GaveUp(ballot) => served_by(&mut all, ballot).finish(event, Fate::GaveUp),
            _ => {}
        }
    }
    all
}

fn served_by(requests: &mut [Request], ballot: Ballot) -> &mut Request {
    requests.iter_mut().rfind(|request| request.id == ballot.request()).expect("an earlier command")
}

impl Request {
    /// Returns the first request of `robot`.
    pub(crate) fn first(end: &Shot<'_, Paxos>, robot: NodeId) -> Option<Request> {
        requests(end).into_iter().find(|request| request.id.node == robot)
    }

    pub(crate) fn painted(&self) -> Option<Paint> {
        if let Fate::Painted(color) = self.fate { Some(color) } else { None }
    }

    /// Returns the color that is chosen for it by `end`, whether or not its robot knows that.
    pub(crate) fn chosen(&self, end: &Shot<'_, Paxos>, q2: u16) -> Option<Paint> {
        end.world.history().car(self.id.number).chosen_for(self.id.node, self.own_color, q2)
    }

    /// Creates a request with the fate that it has if its robot neither paints nor gives up.
    fn unfinished(end: &Shot<'_, Paxos>, began: u32, id: OpId, own_color: Paint) -> Request {
        let outages = end
            .trace
            .fault_intervals
            .iter()
            .filter(|it| it.kind == FaultIntervalKind::Down(id.node));
        let crash = outages.map(|outage| outage.start_event).filter(|crash| *crash >= began).min();
        let fate = if crash.is_some() { Fate::Crashed } else { Fate::Open };
        Request { id, own_color, tries: 0, ballot: None, fate, ended: crash.unwrap_or(end.event) }
    }

    fn finish(&mut self, event: u32, fate: Fate) {
        self.ended = event;
        self.fate = fate;
    }
}
