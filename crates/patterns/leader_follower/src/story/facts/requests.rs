//! Follows each save and each reload from its user to a node and back.

use super::{Run, leader_waits};
use crate::HOP;
use crate::checks::history::PageLoad;
use crate::engine::address::Address;
use crate::engine::cast::ANA;
use crate::engine::message::Message;
use crate::engine::note::Note;
use lesson::run::trace::MessageOutcome;
use sim::{NodeId, OpId, Span};

/// The shortest wait that annoys a user.
const LONG_WAIT: Span = Span::ms(700);

/// A save or a reload. Its numbers are events.
pub(crate) struct Request<'r> {
    pub user: NodeId,
    pub node: NodeId,
    /// The address of a save. `None` for a reload.
    pub(crate) saves: Option<&'r Address>,
    pub(crate) began: u32,
    /// The arrival of a read that the node has to hold.
    pub held: Option<u32>,
    /// The event at which the node sends its reply.
    pub(crate) answered: Option<u32>,
    /// The last event of the run, if the request stays open.
    pub(crate) ended: u32,
    pub end: End<'r>,
}

#[derive(Copy, Clone)]
pub(crate) enum End<'r> {
    Confirmed,
    Page(&'r PageLoad),
    /// A confirmation overtook the page, so the app keeps this address.
    KeptNewer(&'r Address),
    TimedOut,
    /// The user's next request replaced this reload.
    Abandoned,
    /// The user's app crashed, or is paused.
    Open,
}

/// Returns the requests that the users' apps have sent, in order.
pub(crate) fn requests<'r>(run: &Run<'r>) -> impl Iterator<Item = Request<'r>> {
    run.notes(0).iter().filter_map(|(event, _, note)| match note {
        Note::Saving { op, address, leader } => {
            Some(Request::follow(run, *event, *op, *leader, Some(address)))
        }
        Note::Reloading { op, replica } => Some(Request::follow(run, *event, *op, *replica, None)),
        _ => None,
    })
}

impl<'r> Request<'r> {
    /// Returns the save with which every chapter starts.
    pub(crate) fn anas_save(run: &Run<'r>) -> Option<Self> {
        requests(run).find(|it| it.user == ANA && it.saves == Some(&Address::Elm))
    }

    pub(crate) fn reload(run: &Run<'r>, user: NodeId, index: usize) -> Option<Self> {
        requests(run).filter(|it| it.user == user && it.saves.is_none()).nth(index)
    }

    fn follow(
        run: &Run<'r>,
        began: u32,
        op: OpId,
        node: NodeId,
        saves: Option<&'r Address>,
    ) -> Self {
        let mut request = Request {
            user: op.node,
            node,
            saves,
            began,
            held: None,
            answered: None,
            ended: run.trace.last(),
            end: End::Open,
        };
        request.follow_messages(run, op);
        if let Some(end) = request.find_end(run, op) {
            (request.ended, request.end) = end;
        }
        request
    }

    fn follow_messages(&mut self, run: &Run, op: OpId) {
        for (message, payload) in run.trace.messages.iter().zip(run.end.payloads) {
            let is_reply = message.name.to == self.user
                && matches!(payload, Message::Saved { request, .. } | Message::Value { request, .. }
                    if *request == op.number);
            if is_reply {
                self.answered.get_or_insert(message.send_event);
            } else if message.send_event != self.began {
                continue;
            }
            if let MessageOutcome::Arrived(event) = message.outcome
                && holds_read(run, event)
            {
                self.held.get_or_insert(event);
            }
        }
    }

    fn find_end(&self, run: &Run<'r>, own: OpId) -> Option<(u32, End<'r>)> {
        let mut later = run.notes(self.began + 1).iter().filter(|(_, by, _)| *by == self.user);
        later.find_map(|(event, _, note)| {
            let is_own_timer = run.trace.record(*event).cause == Some(self.began);
            let end = match note {
                Note::Saved { op, .. } if *op == own => End::Confirmed,
                Note::Shown { .. } if self.saves.is_none() => End::Page(page_at(run, *event)?),
                Note::KeepsNewer { reload, address } if *reload == Some(own) => {
                    End::KeptNewer(address)
                }
                Note::SaveTimedOut { .. } | Note::ReloadTimedOut if is_own_timer => End::TimedOut,
                Note::Saving { .. } | Note::Reloading { .. } if self.saves.is_none() => {
                    End::Abandoned
                }
                _ => return None,
            };
            Some((*event, end))
        })
    }

    pub fn page(&self) -> Option<&'r PageLoad> {
        if let End::Page(page) = self.end { Some(page) } else { None }
    }

    /// Whether the page has Ana's change. Returns `None` if there is no page.
    pub(crate) fn shows_change(&self) -> Option<bool> {
        Some(self.page()?.reply.address == Address::Elm)
    }

    /// Whether the page lacks a change that was confirmed before the reload.
    pub fn is_stale(&self) -> bool {
        self.page().is_some_and(|page| page.missed.is_some())
    }

    pub(crate) fn is_confirmed_by(&self, event: u32) -> bool {
        matches!(self.end, End::Confirmed) && self.ended <= event
    }

    /// Returns the event of a confirmation that waited for no follower, and that no fault delayed.
    pub(crate) fn prompt_confirmation(&self, run: &Run) -> Option<u32> {
        let is_prompt = matches!(self.end, End::Confirmed)
            && !leader_waits(run)
            && run.time_between(self.answered?, self.ended) <= HOP;
        is_prompt.then_some(self.ended)
    }

    pub(crate) fn has_timed_out(&self) -> bool {
        matches!(self.end, End::TimedOut)
    }

    pub(crate) fn wait(&self, run: &Run) -> Span {
        run.time_between(self.began, self.ended)
    }

    /// Whether the wait is long enough to annoy the user.
    pub fn is_slow(&self, run: &Run) -> bool {
        self.wait(run) >= LONG_WAIT
    }
}

fn holds_read(run: &Run, event: u32) -> bool {
    matches!(run.notes(event).first(), Some((at, _, Note::HoldsRead { .. })) if *at == event)
}

fn page_at<'r>(run: &Run<'r>, event: u32) -> Option<&'r PageLoad> {
    let shown = run.events_with_note(|note| matches!(note, Note::Shown { .. }));
    run.end.world.history().pages.get(shown.iter().position(|at| *at == event)?)
}
