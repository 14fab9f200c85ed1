//! A SWIM member's card, badge and diagram bars. The card shows the membership list, the updates to
//! gossip, and the outstanding probe. In a large group, the list is shortened. The wording is in
//! `wording.rs`.

pub(crate) mod wording;

use super::{card as words, code};
use crate::FailureDetector;
use crate::engine::protocol::Node;
use crate::engine::swim::Order;
use crate::engine::swim::gossip::retransmit_limit;
use crate::engine::swim::member::{Member, Phase, Route};
use crate::engine::swim::member_status::{MemberStatus, State};
use lesson::{Card, Cell, NodeState, Row, Tone};
use sim::{NodeId, Status, World};

type Cluster = World<FailureDetector>;

/// The longest membership list that the card shows in full. Of a longer list, it shows only the
/// members that are not alive. This also limits the list of next probe targets.
const MAX_CELLS: usize = 16;
/// Maximum number of cells on a compact card (see `glance`).
const MAX_COMPACT_CELLS: usize = 8;

fn member_at(world: &Cluster, id: NodeId) -> Option<&Member> {
    match world.node(id) {
        Node::Member(member) => Some(member),
        _ => None,
    }
}

fn count(member: &Member, state: State) -> usize {
    member.roster.values().filter(|status| status.state == state).count()
}

/// Returns a badge with the number of members that this member considers alive, including itself.
pub(crate) fn badge(world: &Cluster, id: NodeId) -> (String, Tone) {
    let Some(member) = member_at(world, id) else { return (String::new(), Tone::Plain) };
    match member.phase {
        Phase::Starting | Phase::Joining(_) => (words::JOINS.to_string(), Tone::Active),
        Phase::Out => (words::OUT.to_string(), Tone::Bad),
        Phase::In => {
            let suspects = count(member, State::Suspect);
            let tone = if suspects > 0 { Tone::Warn } else { Tone::Plain };
            (words::up(1 + count(member, State::Alive)), tone)
        }
    }
}

/// Returns a member's ongoing states: its suspicions, and whether it is joining.
pub(crate) fn node_states(world: &Cluster, id: NodeId) -> Vec<NodeState> {
    let Some(member) = member_at(world, id).filter(|_| world.slot(id).status != Status::Down)
    else {
        return Vec::new();
    };
    let suspects = member.suspicions.keys();
    let suspects = suspects.map(|who| NodeState::new(words::suspects(*who), Tone::Warn));
    let joins = matches!(member.phase, Phase::Starting | Phase::Joining(_));
    let joins = joins.then(|| NodeState::new(words::JOINS, Tone::Active));
    suspects.chain(joins).collect()
}

fn tone(state: State) -> Tone {
    match state {
        State::Alive => Tone::Good,
        State::Suspect => Tone::Warn,
        State::Dead => Tone::Bad,
        State::Left => Tone::Plain,
    }
}

fn cell(id: NodeId, entry: MemberStatus) -> Cell {
    let value = match entry.state {
        State::Alive => entry.incarnation.number.to_string(),
        State::Suspect => format!("{}?", entry.incarnation.number),
        State::Dead | State::Left => entry.state.to_string(),
    };
    let about = words::member_status(id, entry);
    Cell { about, tone: tone(entry.state), ..Cell::new(code(id), value) }
}

/// Like `cell`, but abbreviates every state other than alive to one character, for the compact
/// card.
fn compact_cell(id: NodeId, entry: MemberStatus) -> Cell {
    let value = match entry.state {
        State::Alive => return cell(id, entry),
        State::Suspect => "?",
        State::Dead => "×",
        State::Left => "–",
    };
    Cell { value: value.to_string(), ..cell(id, entry) }
}

fn membership_cells(member: &Member) -> Vec<Cell> {
    let all = member.roster.len() <= MAX_CELLS;
    let shown = member.roster.iter().filter(|(_, entry)| all || entry.state != State::Alive);
    shown.map(|(id, entry)| cell(*id, *entry)).collect()
}

/// Returns a member's compact card, which is shown in the view of the whole cluster. A group can
/// have 200 members, so in a large group only the members that are not alive get a cell.
pub(crate) fn glance(world: &Cluster, id: NodeId) -> Card {
    let Some(member) = member_at(world, id) else { return Card::default() };
    if world.slot(id).status == Status::Down {
        let (line, tone) = (words::DOWN.to_string(), Tone::Bad);
        return Card { line, tone, ..Card::default() };
    }
    let (line, tone) = match (member.phase, member.suspicions.len()) {
        (Phase::Starting, _) => (words::SAVING.to_string(), Tone::Active),
        (Phase::Joining(_), _) => (words::ASKING.to_string(), Tone::Active),
        (Phase::Out, _) => (words::LEFT.to_string(), Tone::Bad),
        (Phase::In, 0) => (words::incarnation(member.incarnation), Tone::Plain),
        (Phase::In, suspects) => (words::suspicions(suspects), Tone::Warn),
    };
    let all = member.roster.len() <= MAX_COMPACT_CELLS;
    let shown = member.roster.iter().filter(|(_, entry)| all || entry.state != State::Alive);
    let cells =
        shown.take(MAX_COMPACT_CELLS).map(|(id, entry)| compact_cell(*id, *entry)).collect();
    Card { line, tone, cells, ..Card::default() }
}

/// Returns a member's full card for the inspector.
pub(crate) fn card(protocol: &FailureDetector, world: &Cluster, id: NodeId) -> Card {
    let Some(member) = member_at(world, id) else { return Card::default() };
    let disk = Row::durable(words::ON_DISK, member.generation_on_disk);
    if world.slot(id).status == Status::Down {
        return Card { rows: vec![disk], ..glance(world, id) };
    }
    let mut rows = vec![
        Row::volatile(words::INCARNATION, member.incarnation),
        disk,
        Row::volatile(words::PERIODS, member.periods),
    ];
    let counts = words::counts(|state| count(member, state));
    rows.push(Row::volatile(words::OTHERS, counts).cells(membership_cells(member)));
    if protocol.swim.probe != Order::Everybody {
        rows.extend(pending_rows(member));
        rows.push(gossip_row(protocol, member));
        if protocol.swim.probe == Order::RoundRobin {
            rows.push(next_targets_row(member));
        }
    }
    Card { rows, ..glance(world, id) }
}

/// Returns the rows for the outstanding probe and the open suspicions.
fn pending_rows(member: &Member) -> Vec<Row> {
    let mut rows = Vec::new();
    if let Some(probe) = member.probe {
        let is_indirect = matches!(probe.route, Route::Indirect);
        let row = Row::volatile(words::PROBE, words::waits(probe.target, is_indirect));
        rows.push(row.tone(Tone::Active));
    }
    for (who, suspicion) in &member.suspicions {
        let confirmations = suspicion.confirmations();
        let time = words::to_refute(suspicion.timeout(), confirmations, suspicion.wanted);
        rows.push(Row::volatile(&words::suspects(*who), time).tone(Tone::Warn));
    }
    rows
}

fn gossip_row(protocol: &FailureDetector, member: &Member) -> Row {
    let retransmit_limit = retransmit_limit(protocol.swim.gossip, member.group_size());
    let cells: Vec<Cell> = member
        .gossip
        .queued()
        .filter(|(sent, _)| *sent < retransmit_limit)
        .map(|(sent, update)| Cell {
            about: words::transmit_count(update, sent, retransmit_limit),
            tone: tone(update.status.state),
            ..Cell::new(code(update.about), format!("{sent}/{retransmit_limit}"))
        })
        .collect();
    Row::volatile(words::NEWS, words::update_count(cells.len())).cells(cells)
}

fn next_targets_row(member: &Member) -> Row {
    let remaining: Vec<String> =
        member.round.ahead().iter().take(MAX_CELLS).map(|id| code(*id)).collect();
    let text = match remaining.len() {
        0 => words::NEW_ROUND.to_string(),
        _ => remaining.join(", "),
    };
    Row::volatile(words::NEXT, text)
}
