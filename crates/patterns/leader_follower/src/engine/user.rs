//! Implements a user's app. The app sends each write to the leader, and chooses which node to ask
//! for each page reload. It gives up on a request after the timeout. It also keeps a session, which
//! is the highest log position that the user has written or seen. A reply that a newer one has
//! overtaken does not change the address on the screen. If the leader does not answer, the app asks
//! the failover manager who leads, because it may have missed the announcement.

use super::address::Address;
use super::algorithm::Line;
use super::cast::FIRST_LEADER;
use super::message::{Command, Message, Timer};
use super::note::Note;
use super::position::Position;
use super::protocol::Io;
use crate::LeaderFollower;
use crate::settings::Reads;
use lesson::kit::history::DisplayOnly;
use sim::{Input, NodeId, OpId, SortedMap, Span};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct User {
    // On disk
    pub(crate) session: Position,
    /// The address that the app last saved or loaded.
    pub(crate) address: Address,
    /// The log position of `address`.
    position: Position,
    /// The newest leader that the app has heard of.
    pub(crate) leader: NodeId,
    /// The epoch of `leader`.
    pub(crate) epoch: u32,
    /// Number of requests so far.
    pub(crate) requests: u32,

    // In memory
    /// The unanswered saves, by request number.
    pub(crate) saves: SortedMap<u32, Address>,
    /// The request number of the unanswered reload. Any new request abandons that reload, as in a
    /// browser.
    pub(crate) reload: Option<u32>,
    /// Whether a save was confirmed while that reload was unanswered.
    saved_meanwhile: bool,
    /// The number of the last request before the app heard of `leader`. Only timeouts depend on it,
    /// and the model checks fire no timers, so it does not distinguish their states.
    last_to_old_leader: DisplayOnly<u32>,
    /// Whether `Timer::FindLeader` is set.
    pub(crate) doubts_leader: bool,
}

impl User {
    pub(crate) fn new() -> User {
        User {
            session: Position::START,
            address: Address::INITIAL,
            position: Position::START,
            leader: FIRST_LEADER,
            epoch: 1,
            requests: 0,
            saves: SortedMap::new(),
            reload: None,
            saved_meanwhile: false,
            last_to_old_leader: DisplayOnly(0),
            doubts_leader: false,
        }
    }

    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> User {
        let (saves, reload) = (SortedMap::new(), None);
        User { saves, reload, saved_meanwhile: false, doubts_leader: false, ..self.clone() }
    }

    pub(crate) fn step(
        &mut self,
        config: &LeaderFollower,
        input: Input<LeaderFollower>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Command(Command::Save(address)) => self.save(config, address, io),
            Input::Command(Command::Reload(replica)) => self.reload(config, replica, io),
            Input::Message { from, message } => self.receive(from, message, io),
            Input::Timer(Timer::GiveUp(request)) => self.on_timeout(config, request, io),
            Input::Timer(Timer::FindLeader) => {
                io.line(Line::FindLeader);
                self.doubts_leader = false;
                io.send(config.manager(), Message::WhoLeads);
            }
            _ => {}
        }
    }

    fn save(&mut self, config: &LeaderFollower, address: Address, io: &mut Io<'_>) {
        io.line(Line::SendWrite);
        let op = self.begin(config, io);
        self.saves.insert(op.number, address.clone());
        io.note(Note::Saving { op, address: address.clone(), leader: self.leader });
        io.send(self.leader, Message::Write { request: op.number, address });
    }

    fn reload(&mut self, config: &LeaderFollower, replica: Option<NodeId>, io: &mut Io<'_>) {
        io.line(Line::SendRead);
        let op = self.begin(config, io);
        let replica = match (config.reads, replica) {
            (Reads::Leader, _) => self.leader,
            (_, Some(replica)) => replica,
            (_, None) => {
                let index = io.roll(config.followers().into()) as usize;
                config.peers(self.leader).nth(index).expect("an index below the follower count")
            }
        };
        self.reload = Some(op.number);
        io.note(Note::Reloading { op, replica });
        io.send(replica, Message::Read { request: op.number, session: self.session });
    }

    /// Numbers a new request and starts its timeout.
    fn begin(&mut self, config: &LeaderFollower, io: &mut Io<'_>) -> OpId {
        if let Some(abandoned) = self.reload.take() {
            io.disarm(Timer::GiveUp(abandoned));
        }
        self.saved_meanwhile = false;
        self.requests += 1;
        io.arm(Timer::GiveUp(self.requests), config.timeout);
        OpId { node: io.me(), number: self.requests }
    }

    fn receive(&mut self, from: NodeId, message: Message, io: &mut Io<'_>) {
        match message {
            Message::Saved { request, position } => {
                let Some(address) = self.saves.remove(&request) else { return };
                io.line(Line::OnSaved);
                if io.line(Line::RememberWrite) {
                    self.session = self.session.max(position);
                }
                let op = finish(request, io);
                io.note(Note::Saved { op, address: address.clone(), position });
                if position >= self.position {
                    (self.address, self.position) = (address, position);
                    self.saved_meanwhile = self.reload.is_some();
                } else if address != self.address {
                    io.note(Note::KeepsNewer { reload: None, address: self.address.clone() });
                }
            }
            Message::Value { request, address, position } if self.reload == Some(request) => {
                io.line(Line::OnValue);
                if io.line(Line::RememberRead) {
                    self.session = self.session.max(position);
                }
                self.reload = None;
                let op = finish(request, io);
                let is_overtaken =
                    std::mem::take(&mut self.saved_meanwhile) && position < self.position;
                if is_overtaken && address != self.address {
                    let address = self.address.clone();
                    return io.note(Note::KeepsNewer { reload: Some(op), address });
                }
                (self.address, self.position) = (address.clone(), position);
                io.note(Note::Shown { op, address, position, replica: from });
            }
            Message::NewLeader { epoch, leader } if epoch > self.epoch => {
                io.line(Line::FollowLeader);
                (self.epoch, self.leader) = (epoch, leader);
                self.last_to_old_leader = DisplayOnly(self.requests);
            }
            _ => {}
        }
    }

    fn on_timeout(&mut self, config: &LeaderFollower, request: u32, io: &mut Io<'_>) {
        io.line(Line::GiveUp);
        let mut needed_leader = false;
        if let Some(address) = self.saves.remove(&request) {
            io.note(Note::SaveTimedOut { address });
            needed_leader = true;
        } else if self.reload.take_if(|open| *open == request).is_some() {
            io.note(Note::ReloadTimedOut);
            needed_leader = config.reads == Reads::Leader;
        }
        if needed_leader && request > self.last_to_old_leader.0 {
            self.doubts_leader = true;
            io.arm(Timer::FindLeader, Span(0));
        }
    }
}

/// Stops the timeout of an answered request, and returns its id.
fn finish(request: u32, io: &mut Io<'_>) -> OpId {
    io.disarm(Timer::GiveUp(request));
    OpId { node: io.me(), number: request }
}
