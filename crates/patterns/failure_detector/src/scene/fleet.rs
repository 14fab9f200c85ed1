//! Assembles the scene of the φ accrual detector: the fleet of services, their clients and their
//! monitor. Chooses the message tracks to draw, and the service to show in the inset panel.
//!
//! This overview shows everything. The story's chapters ask for the scene in `close_up/` instead.

use super::layout::{CLOSE_UP_SERVICES_MAX, Framing, Layout};
use super::row::Row;
use super::{
    DetectorShot, close_up, cue, inset, latest_outage, machines, messages, monitor, traffic,
};
use crate::engine::gaps::Gaps;
use crate::engine::message::{
    FIRST, GATEWAY, Level, MONITOR, Message, Note, ORCHESTRATOR, STANDBY,
};
use crate::{FailureDetector, Model, text};
use lesson::draw::{Room, Scene};
use lesson::run::fault_kinds::FaultKind;
use sim::{NodeId, Status};

/// The drawing context for the services and their monitor: one moment of the run, with its layout.
pub(super) struct Fleet<'s> {
    pub(super) detector: &'s FailureDetector,
    pub(super) shot: &'s DetectorShot<'s>,
    pub(super) layout: Layout,
    pub(super) rows: Vec<Row<'s>>,
}

pub(super) fn draw(
    detector: &FailureDetector,
    shot: &DetectorShot<'_>,
    room: Room,
) -> Option<Scene> {
    let fleet = Fleet::new(detector, shot, room)?;
    let subject = fleet.subject();
    let mut scene = Scene::new(room);
    if fleet.layout.framing == Framing::Overview {
        add_overview(&fleet, subject, &mut scene);
    } else {
        close_up::add(&fleet, subject, &mut scene);
    }
    scene.summary = fleet.summary(subject);
    scene.verdict_line = Some(fleet.verdict(subject));
    Some(scene)
}

fn add_overview(fleet: &Fleet<'_>, subject: &Row<'_>, scene: &mut Scene) {
    scene.items.extend(fleet.rows.iter().filter_map(|row| monitor::highlight(fleet, row)));
    scene.add(machines::gateway_background(fleet));
    fleet.add_tracks(scene);
    traffic::add(fleet, scene);
    machines::add(fleet, scene);
    scene.add(monitor::monitor(fleet));
    scene.add(inset::inset(fleet, subject).with_click_node(subject.id));
    let hides_replies = fleet.shot.has_cue(cue::CLOSE_UP) && !is_message_fault(fleet.shot);
    for (flight, sent) in fleet.shot.visible_messages() {
        let track = fleet.layout.track(sent.from, sent.to);
        let content = messages::capsule_content(&fleet.layout, sent.message);
        match sent.message {
            Message::Heartbeat { .. } => scene.add_absorbed_message(flight, track, content),
            // The chapters never mention the replies to the monitor's orders.
            Message::Routed { .. } | Message::Started { .. } if hides_replies => {}
            _ => scene.send(flight, track, content),
        }
    }
}

/// Returns the service that a note from `node` is about. That is the service that the note names,
/// or else `node` itself if it is a service. A heartbeat from a trusted service is routine and
/// gives `None`.
fn affected_service(node: NodeId, note: &Note) -> Option<NodeId> {
    match note {
        Note::Heard { was: Level::Trusted, .. } => None,
        Note::Heard { service, .. }
        | Note::Alerted { service, .. }
        | Note::Suspected { service, .. }
        | Note::Orders { service, .. }
        | Note::Moved { service, .. } => Some(*service),
        _ => (node.0 >= FIRST).then_some(node),
    }
}

/// Returns the service that the inset panel shows. In order of preference:
///
/// 1. A service that the story's text names. Rule 3 breaks ties.
/// 2. The service that the story or the learner asks for with `cue::service`.
/// 3. The service with the latest crash, pause or non-routine note.
/// 4. The service that the monitor heard first.
/// 5. Service 1.
fn subject(shot: &DetectorShot<'_>) -> NodeId {
    let notes = shot.notes();
    let noted =
        notes.iter().rev().find_map(|(at, node, note)| Some((*at, affected_service(*node, note)?)));
    let latest = noted.max(latest_outage(shot, FIRST)).map(|(_, id)| id);
    let first_heard = || {
        notes.iter().find_map(|(.., note)| match note {
            Note::Heard { service, .. } => Some(*service),
            _ => None,
        })
    };
    let is_cued = |id: &NodeId| cue::service(*id).is_some_and(|cue| shot.has_cue(cue));
    let cued = shot.world.nodes().map(|(id, _)| id).find(is_cued);
    let named = || shot.mentioned_nodes().filter(|id| id.0 >= FIRST);
    let mentioned = named().find(|id| Some(*id) == latest).or_else(|| named().next());
    mentioned.or(cued).or(latest).or_else(first_heard).unwrap_or(NodeId(FIRST))
}

/// Returns whether the close-up would fail to show what a fault does to the node `id`.
fn is_hidden_in_close_up(shot: &DetectorShot<'_>, id: NodeId) -> bool {
    let has_fault = shot.trace.fault_intervals.iter().any(|fault| fault.start_event <= shot.event);
    if !has_fault || id == MONITOR {
        false
    } else if id.0 < FIRST {
        !shot.has_cue(cue::TRAFFIC) || shot.is_cut(id, MONITOR)
    } else {
        !close_up::follows(shot, subject(shot), id)
    }
}

/// Returns whether the current event is a fault of one message, which the close-up may not draw.
fn is_message_fault(shot: &DetectorShot<'_>) -> bool {
    matches!(
        shot.trace.fault_kind(shot.event),
        Some(FaultKind::Loss | FaultKind::Duplicate | FaultKind::Delay)
    )
}

/// Returns the gaps from which the scene computes the silence that it shows as the limit.
pub(crate) fn shown_gaps(shot: &DetectorShot<'_>) -> Option<Gaps> {
    let monitor =
        shot.world.node(MONITOR).monitor().filter(|_| shot.status(MONITOR) != Status::Down)?;
    Some(monitor.watches.get(&subject(shot))?.gaps.clone())
}

impl<'s> Fleet<'s> {
    /// Lays out `shot`. Returns `None` if its nodes do not fit into `room`.
    pub(super) fn new(
        detector: &'s FailureDetector,
        shot: &'s DetectorShot<'s>,
        room: Room,
    ) -> Option<Fleet<'s>> {
        // A timeout that ends before the next heartbeat hits all services, which needs the
        // overview.
        let suspects_all =
            detector.model == Model::Timeout && detector.timeout <= detector.heartbeat;
        // So does a part that follows no node, or one that the close-up would hide.
        let follows_clients = shot.has_cue(cue::SERVICE_2) && shot.has_cue(cue::TRAFFIC);
        let is_cued = shot.has_cue(cue::SPARED) || follows_clients;
        let follows_node = shot.mentioned_nodes().next().is_some() || is_cued;
        let fits = detector.services <= CLOSE_UP_SERVICES_MAX;
        let is_close = shot.has_cue(cue::CLOSE_UP) && follows_node && fits && !suspects_all;
        let stopped = latest_outage(shot, FIRST).filter(|(at, _)| *at == shot.event);
        let mut needed = shot.mentioned_nodes().chain(stopped.map(|(_, id)| id));
        let is_hiding = is_message_fault(shot) || needed.any(|id| is_hidden_in_close_up(shot, id));
        let framing = match (is_close && !is_hiding, shot.has_cue(cue::TRAFFIC)) {
            (true, false) => Framing::Board,
            (true, true) if room != Room::Narrow => Framing::Traffic,
            (true, true) if shot.has_cue(cue::CURVE) && detector.model.is_graded() => {
                Framing::Board
            }
            _ => Framing::Overview,
        };
        let layout = Layout::new(detector.services, room, framing)?;
        let rows = detector.watched().filter_map(|id| Row::new(detector, shot, id)).collect();
        Some(Fleet { detector, shot, layout, rows })
    }

    pub(super) fn subject(&self) -> &Row<'s> {
        let id = subject(self.shot);
        self.rows.iter().find(|row| row.id == id).unwrap_or(&self.rows[0])
    }

    /// Returns the label for what happens when a service reaches the failover threshold.
    pub(super) fn action(&self) -> &'static str {
        text::chart::action(self.detector.action)
    }

    fn add_tracks(&self, scene: &mut Scene) {
        let orders = [(MONITOR, GATEWAY), (MONITOR, ORCHESTRATOR), (GATEWAY, STANDBY)];
        let of_services = self.rows.iter().flat_map(|it| [(it.id, MONITOR), (it.id, ORCHESTRATOR)]);
        for (a, b) in orders.into_iter().chain(of_services) {
            let (key, track) = (format!("track-{}-{}", a.0, b.0), self.layout.track(a, b));
            if self.shot.is_cut(a, b) {
                scene.add_cut_link(&key, &track);
            } else if b == MONITOR || (a.0 < FIRST && !self.layout.is_narrow()) {
                scene.add(track.dotted_item(key));
            }
        }
    }
}
