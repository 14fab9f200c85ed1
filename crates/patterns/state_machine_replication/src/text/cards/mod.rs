//! A node's state for display: its badge, its card in the inspector with the log and its markers,
//! the timer that counts down, and its bars in the diagram, such as a leader's term or lease. The
//! wording is in `wording.rs`.

pub(crate) mod wording;

use super::{letter, node};
use crate::engine::log::{Log, Payload, Position};
use crate::engine::machine::{Machine, QUANTITIES, Quantity, Session, Status};
use crate::engine::message::{Item, Timer};
use crate::engine::rules::Answer;
use crate::engine::state::{
    Client, Disk, Health, Node, Role, Server, Stream, Subscriber, Subscription, Votes,
};
use crate::engine::voters::Voters;
use crate::{Raft, Replication};
use lesson::{Card, Cell, CellMarker, Diagram, Durability, NodeState, Picture, Row, Tone};
use sim::{Clock, LocalTime, NodeId, Protocol, World};

pub(crate) const DIAGRAM: Diagram<Raft> = Diagram {
    node_states,
    // Servers measure leases on their own clocks.
    uses_clock: |lesson, node| lesson.uses_leases() && node.0 < lesson.nodes,
    ..Diagram::DEFAULT
};

/// Returns a node's short label for the scene and the diagram.
pub(crate) fn badge(raft: &Raft, world: &World<Raft>, id: NodeId) -> (String, Tone) {
    match world.node(id) {
        Node::Server(_) if raft.replication == Replication::None => (String::new(), Tone::Plain),
        Node::Server(server) => {
            // A non-voter shows its membership status instead of its term, unless it is still the
            // leader.
            match wording::membership_badge(raft.membership_status(world, id))
                .filter(|_| server.lead().is_none())
            {
                Some(label) => (label.to_string(), Tone::Warn),
                None => (wording::term(server.term), tone(server)),
            }
        }
        Node::Sensor(client) => (wording::number(client.sequence), Tone::Plain),
        Node::Operators(operators) => (wording::event(operators.subscriber.next - 1), Tone::Plain),
        Node::Database(subscriber) => (wording::event(subscriber.next - 1), Tone::Plain),
        Node::Stream(stream) => (wording::event(stream.items.len() as u32), Tone::Plain),
    }
}

/// Returns a node's card without the rows that only the inspector shows.
pub(crate) fn summary_card(raft: &Raft, world: &World<Raft>, id: NodeId) -> Card {
    match world.node(id) {
        Node::Server(server) => Card {
            line: status_line(raft, world, (id, server)),
            tone: tone(server),
            cells: cells(server, Labels::ConfigOnly),
            marks: marks(raft, server),
            picture: picture(server).filter(|_| world.is_up(id)),
            ..Card::default()
        },
        Node::Sensor(client) => Card {
            line: wording::request_status(client),
            tone: client_tone(client),
            ..Card::default()
        },
        Node::Stream(stream) => {
            let last = stream.items.last();
            let line = last.map_or(wording::NO_EVENTS.to_string(), Item::to_string);
            Card { line, ..Card::default() }
        }
        Node::Database(subscriber) => {
            Card { line: wording::last_event(subscriber), ..Card::default() }
        }
        Node::Operators(operators) => {
            let has_only_reply =
                operators.client.told.is_some() && operators.subscriber.last.is_none();
            let line = if operators.client.open.is_some() || has_only_reply {
                wording::request_status(&operators.client)
            } else {
                wording::last_event(&operators.subscriber)
            };
            Card { line, tone: client_tone(&operators.client), ..Card::default() }
        }
    }
}

/// Returns a gauge of the factory machine's temperature as this server knows it, or `None` if its
/// log is unreadable.
fn picture(server: &Server) -> Option<Picture> {
    (server.role != Role::Halted).then(|| wording::gauge(&server.machine.view))
}

/// Returns a node's full card for the inspector.
pub(crate) fn card(raft: &Raft, world: &World<Raft>, id: NodeId) -> Card {
    let mut card = summary_card(raft, world, id);
    let mut rows = Vec::new();
    match world.node(id) {
        Node::Server(server) if !world.is_up(id) => rows = disk_rows(raft, &server.disk),
        Node::Server(server) => rows = server_rows(raft, server, &world.slot(id).clock),
        Node::Stream(stream) => rows = stream_rows(stream),
        Node::Sensor(_) | Node::Database(_) | Node::Operators(_) => {}
    }
    if let Some(client) = world.node(id).client() {
        rows.push(Row::durable(wording::LAST_REQUEST, wording::number(client.sequence)));
        rows.push(
            Row::volatile(wording::REQUEST, wording::request_status(client))
                .tone(client_tone(client)),
        );
        if raft.replication == Replication::Raft {
            rows.push(Row::volatile(wording::ASKS, node(client.leader)));
        }
    }
    if let Some(subscriber) = world.node(id).subscriber() {
        rows.extend(subscriber_rows(subscriber));
    }
    if !world.is_up(id) {
        rows.retain(|row| row.keep == Durability::Durable);
        rows.push(Row::volatile(wording::MEMORY, wording::GONE));
    }
    card.rows = rows;
    card
}

/// Returns a node's ongoing states, such as its role and lease, which are drawn as bars.
pub(crate) fn node_states(raft: &Raft, world: &World<Raft>, id: NodeId) -> Vec<NodeState> {
    let Node::Server(server) = world.node(id) else { return Vec::new() };
    if !world.is_up(id) {
        return Vec::new();
    }
    let role = match &server.role {
        Role::Leader(_) => Some(NodeState::new(wording::leads_term(server.term), Tone::Active)),
        Role::Candidate(_) => Some(NodeState::new(wording::candidate_in(server.term), Tone::Warn)),
        Role::Halted => Some(NodeState::new(wording::WAITS_FOR_REPAIR, Tone::Bad)),
        Role::PreCandidate(_) | Role::Follower(_) => None,
    };
    let membership =
        wording::membership(raft.membership_status(world, id)).filter(|_| role.is_none());
    let role = role.or(membership.map(|words| NodeState::new(words, Tone::Plain)));
    let stopped = server.machine.view.status == Status::ShutDown;
    // Draw a bar for the factory machine's shutdown only in runs without replication, where nodes
    // can disagree about it. With replication, every node would get the same bar.
    let stopped = stopped && raft.replication == Replication::None;
    let stopped = stopped.then(|| NodeState::new(wording::SHUT_DOWN, Tone::Good));
    let lease = lease_expiry(server).map(|until| NodeState {
        until: Some(world.slot(id).clock.past_or_future_true_time(until)),
        sole: Some(wording::THE_LEASE),
        ..NodeState::new(wording::ANSWERS_ALONE, Tone::Good)
    });
    role.into_iter().chain(stopped).chain(lease).collect()
}

/// Returns the expiry of a leader's lease on its monotonic clock, if it has held one.
fn lease_expiry(server: &Server) -> Option<LocalTime> {
    server.lead()?.lease.0.until
}

/// Converts a reading of a node's monotonic clock to its wall-clock time.
pub(crate) fn wall_time(clock: &Clock, at: LocalTime) -> LocalTime {
    LocalTime(at.0.saturating_add(clock.offset_us()))
}

/// Returns the timer whose remaining time is displayed for this node.
pub(crate) fn awaits(world: &World<Raft>, id: NodeId) -> Option<Timer> {
    match world.node(id) {
        Node::Server(server) => match server.role {
            Role::Leader(_) => Some(Timer::Heartbeat),
            Role::Halted => Some(Timer::Report),
            _ => Some(Timer::Election),
        },
        node => node.client()?.open.map(|_| Timer::Retry),
    }
}

fn tone(server: &Server) -> Tone {
    match server.role {
        Role::Leader(_) => Tone::Active,
        Role::PreCandidate(_) | Role::Candidate(_) => Tone::Warn,
        Role::Halted => Tone::Bad,
        Role::Follower(_) => Tone::Plain,
    }
}

fn client_tone(client: &Client) -> Tone {
    if client.open.is_some() { Tone::Active } else { Tone::Plain }
}

fn status_line(raft: &Raft, world: &World<Raft>, (id, server): (NodeId, &Server)) -> String {
    let machine = server.machine.view.status;
    if raft.replication == Replication::None {
        return wording::machine(machine);
    }
    match &server.role {
        Role::Follower(leader) => match wording::membership(raft.membership_status(world, id)) {
            Some(membership) if leader.is_none() => wording::non_voter(machine, membership),
            _ => wording::follows(machine, *leader),
        },
        Role::PreCandidate(votes) => {
            wording::pre_candidate(&vote_count(raft.voters(server), votes))
        }
        Role::Candidate(votes) => wording::candidate(&vote_count(raft.voters(server), votes)),
        Role::Leader(_) => wording::leads(machine),
        Role::Halted => wording::UNREADABLE.to_string(),
    }
}

/// Formats the number of votes granted and the number needed to win.
fn vote_count(voters: Voters, votes: &Votes) -> String {
    let yes = voters.iter().filter(|id| votes.get(id) == Some(&Answer::Yes)).count();
    wording::vote_count(yes, voters.majority())
}

// Rows.

fn server_rows(raft: &Raft, server: &Server, clock: &Clock) -> Vec<Row> {
    let with_durability = |row: Row, durable: bool| {
        if durable { row } else { Row { keep: Durability::Volatile, ..row } }
    };
    let mut rows = Vec::new();
    if raft.replication == Replication::Raft {
        let role = match &server.role {
            Role::Follower(leader) => wording::RoleLabel::Follower(*leader),
            Role::PreCandidate(_) => wording::RoleLabel::PreCandidate(server.term + 1),
            Role::Candidate(_) => wording::RoleLabel::Candidate(server.term),
            Role::Leader(_) => wording::RoleLabel::Leader(server.term),
            Role::Halted => wording::RoleLabel::Halted,
        };
        let disk = &server.disk;
        let voted = disk.term == server.term && disk.vote == server.vote;
        rows.push(Row::volatile(wording::ROLE, wording::role(role)).tone(tone(server)));
        rows.push(with_durability(
            Row::durable(wording::TERM, server.term),
            disk.term == server.term,
        ));
        rows.push(with_durability(Row::durable(wording::VOTE, vote(server.vote)), voted));
        rows.extend(votes_row(raft, server));
        rows.extend(voters_row(raft, server));
        let until = lease_expiry(server).map(|until| wording::until(wall_time(clock, until)));
        rows.extend(until.map(|until| Row::volatile(wording::LEASE, until)));
    }
    rows.push(log_row(raft, server));
    let base = server.log.base();
    let durable = server.disk.snapshot.last == base && server.disk.health == Health::Sound;
    rows.extend(snapshot_row(base).map(|row| with_durability(row, durable)));
    rows.extend(lost_row(&server.disk));
    rows.extend(machine_rows(raft, &server.machine));
    rows
}

fn vote(candidate: Option<NodeId>) -> String {
    candidate.map_or(wording::NO_VOTE.to_string(), node)
}

/// Returns the rows of a crashed node, which has only its disk.
fn disk_rows(raft: &Raft, disk: &Disk) -> Vec<Row> {
    let mut rows = Vec::new();
    if raft.replication == Replication::Raft {
        rows.push(Row::durable(wording::TERM, disk.term));
        rows.push(Row::durable(wording::VOTE, vote(disk.vote)));
    }
    rows.push(log_row_on_disk(disk));
    rows.extend(snapshot_row(disk.log.base()).filter(|_| disk.health == Health::Sound));
    rows.extend(lost_row(disk));
    rows
}

fn snapshot_row(base: Position) -> Option<Row> {
    (base.index > 0).then(|| Row::durable(wording::SNAPSHOT, wording::snapshot(base)))
}

fn lost_row(disk: &Disk) -> Option<Row> {
    Some(Row::durable(wording::LOST_LOG, wording::lost(disk.lost?)).tone(Tone::Bad))
}

/// Returns a row that shows which nodes are voters in this server's configuration, or `None` if all
/// nodes are.
fn voters_row(raft: &Raft, server: &Server) -> Option<Row> {
    let voters = raft.voters(server);
    let cell = |id: NodeId| {
        let tone = if voters.has(id) { Tone::Active } else { Tone::Plain };
        let value = if voters.has(id) { wording::YES } else { wording::NO };
        Cell { tone, ..Cell::new(letter(id), value) }
    };
    let row =
        Row::volatile(wording::VOTERS, wording::vote_count(voters.count(), raft.nodes.into()));
    let are_all_voters = voters.count() == usize::from(raft.nodes);
    (!are_all_voters).then(|| row.cells(raft.servers().map(cell).collect()))
}

/// Returns a row with each voter's response, if this server is a candidate or pre-candidate.
fn votes_row(raft: &Raft, server: &Server) -> Option<Row> {
    let (Role::PreCandidate(votes) | Role::Candidate(votes)) = &server.role else { return None };
    let cell = |id: NodeId| {
        let (value, tone) = match votes.get(&id) {
            Some(Answer::Yes) => (wording::YES, Tone::Good),
            Some(Answer::No) => (wording::NO, Tone::Bad),
            None => (wording::NO_ANSWER, Tone::Plain),
        };
        Cell { tone, ..Cell::new(letter(id), value) }
    };
    let voters = raft.voters(server);
    let row = Row::volatile(wording::VOTES, vote_count(voters, votes));
    Some(row.cells(voters.iter().map(cell).collect()))
}

/// Returns the rows for this node's state machine and its session table (the last applied request
/// of each client).
fn machine_rows(raft: &Raft, machine: &Machine) -> Vec<Row> {
    let view = &machine.view;
    let tone = match view.status {
        Status::Running => Tone::Good,
        Status::Slowed => Tone::Warn,
        Status::ShutDown => Tone::Bad,
    };
    let reading = |quantity: Quantity| {
        let is_high = view.reading(quantity) > quantity.limit();
        let tone = if is_high { Tone::Warn } else { Tone::Plain };
        let about = wording::slowed_above(quantity);
        Cell { tone, about, ..Cell::new(quantity.word(), wording::reading(quantity, view)) }
    };
    let cast = raft.cast();
    let session = |(client, session): (&NodeId, &Session)| Cell {
        about: wording::LAST_APPLIED.to_string(),
        ..Cell::new(&cast[client.index()].code, wording::number(session.sequence))
    };
    let sessions: Vec<Cell> = machine.sessions.iter().map(session).collect();
    let mut rows = vec![
        Row::volatile(wording::MACHINE, view.status).tone(tone),
        Row::volatile(wording::READINGS, wording::readings(view))
            .cells(QUANTITIES.map(reading).to_vec()),
        Row::volatile(wording::ALERTS, view.alerts),
    ];
    if !sessions.is_empty() {
        let row = Row::volatile(wording::SESSIONS, wording::clients(sessions.len()));
        rows.push(row.cells(sessions));
    }
    rows
}

fn stream_rows(stream: &Stream) -> Vec<Row> {
    let event = |(number, item): (usize, &Item)| {
        let tone = match item {
            Item::Transition(_) => Tone::Plain,
            Item::Unreadable(_) => Tone::Bad,
        };
        Cell { tone, keep: Durability::Durable, ..Cell::new(number, item) }
    };
    let events: Vec<Cell> = (1..).zip(&stream.items).map(event).collect();
    let row = Row::durable(wording::EVENTS, wording::in_order(events.len()));
    vec![row.cells(events), Row::durable(wording::SUBSCRIBERS, stream.subscribers.len())]
}

fn subscriber_rows(subscriber: &Subscriber) -> [Row; 3] {
    let wants = match subscriber.wants {
        Subscription::Events => wording::SUBSCRIBED,
        Subscription::Nothing => wording::NOT_SUBSCRIBED,
    };
    [
        Row::durable(wording::STREAM, wants),
        Row::durable(wording::NEXT_EVENT, subscriber.next),
        Row::durable(wording::LAST_EVENT, wording::last_event(subscriber)),
    ]
}

// The log strip: entries grouped by term, with markers for indexes such as commitIndex.

/// Which log entries get a text label. The short card (`summary_card`) needs fewer labels than the
/// inspector's full card.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Labels {
    /// Only configuration entries.
    ConfigOnly,
    /// All entries.
    All,
}

/// Returns a cell for the snapshot, then one per log entry, grouped by term. Nothing on a damaged
/// disk is shown as durable.
fn cells(server: &Server, labels: Labels) -> Vec<Cell> {
    let (log, disk) = (&server.log, &server.disk);
    let sound = disk.health == Health::Sound;
    let base = log.base().index;
    let is_durable = |index| {
        if index == base {
            sound && disk.snapshot.last.index == base
        } else {
            sound && index <= server.saved
        }
    };
    log_cells(log, is_durable, labels)
}

/// Returns the cells of `log`. `is_durable` says whether the entry at an index is durable.
fn log_cells(log: &Log, is_durable: impl Fn(u32) -> bool, labels: Labels) -> Vec<Cell> {
    let base = log.base().index;
    let keep = |index| if is_durable(index) { Durability::Durable } else { Durability::Volatile };
    let mut cells = Vec::with_capacity(log.entries().len() + 1);
    if base > 0 {
        cells.push(wording::snapshot_cell(base, keep(base)));
    }
    for (index, entry) in (base + 1..).zip(log.entries()) {
        let keep = keep(index);
        let (value, tone) = match (&entry.what, labels) {
            (Payload::Voters(_), _) => (wording::entry(entry), Tone::Active),
            (_, Labels::ConfigOnly) => (String::new(), Tone::Plain),
            (_, Labels::All) => (wording::entry(entry), Tone::Plain),
        };
        // Without replication there are no terms.
        let group = Some(u64::from(entry.term)).filter(|term| *term > 0);
        cells.push(Cell { keep, group, tone, ..Cell::new(index, value) });
    }
    cells
}

/// Returns markers for commitIndex and lastApplied, and on a leader for each follower's matchIndex
/// and nextIndex.
fn marks(raft: &Raft, server: &Server) -> Vec<CellMarker> {
    let base = server.log.base().index;
    let cell = |index: u32| match index.checked_sub(base) {
        Some(at) => at + u32::from(base > 0),
        // Indexes that were compacted map to the snapshot's cell.
        None => u32::from(index > 0),
    };
    if raft.replication == Replication::None {
        return vec![CellMarker::new(wording::APPLIED, server.applied, cell(server.applied))];
    }
    let mut marks = vec![
        CellMarker::new(wording::COMMIT, server.commit, cell(server.commit)),
        CellMarker::new(wording::APPLIED, server.applied, cell(server.applied)),
    ];
    for (id, peer) in server.lead().into_iter().flat_map(|lead| lead.peers.iter()) {
        let matched = peer.matched.unwrap_or(0);
        marks.push(CellMarker::new(wording::MATCH, matched, cell(matched)).of(letter(*id)));
        marks.push(CellMarker::new(wording::NEXT, peer.next, cell(peer.next)).of(letter(*id)));
    }
    marks
}

/// Returns the inspector's log row.
fn log_row(raft: &Raft, server: &Server) -> Row {
    let row = match server.disk.health {
        Health::Sound => Row::durable(wording::LOG, wording::log(&server.log)),
        Health::Damaged => Row::volatile(wording::LOG, wording::log(&server.log)),
    };
    row.cells(cells(server, Labels::All)).marks(marks(raft, server))
}

/// Returns the log row of a crashed node, read from its disk.
fn log_row_on_disk(disk: &Disk) -> Row {
    match disk.health {
        Health::Sound => Row::durable(wording::LOG, wording::log(&disk.log)).cells(log_cells(
            &disk.log,
            |_| true,
            Labels::All,
        )),
        Health::Damaged => Row::durable(wording::LOG, wording::DAMAGED).tone(Tone::Bad),
    }
}
