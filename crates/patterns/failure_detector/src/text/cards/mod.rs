//! The cards, badges and diagram bars of the monitor, gateway, orchestrator, standby and services.
//! This includes the inspector's rows, and how many recent gaps between heartbeats it lists. The
//! wording is in `wording.rs`.

pub(crate) mod wording;

use super::card as words;
use crate::engine::dispatcher::{Gateway, Orchestrator};
use crate::engine::message::{GATEWAY, Level, LinkQuality, MONITOR, SilenceStart, Site, name};
use crate::engine::monitor::Monitor;
use crate::engine::protocol::Node;
use crate::engine::service::{Process, Service};
use crate::engine::watch::Watch;
use crate::settings::Detector;
use crate::{FailureDetector, Model};
use lesson::{Card, Cell, Diagram, Durability, NodeState, Picture, Row, Tone};
use sim::{NodeId, Span, Status, World};

pub(crate) const DIAGRAM: Diagram<FailureDetector> = Diagram {
    node_states,
    // The monitor measures silence on its own clock.
    uses_clock: |lesson, node| lesson.detector == Detector::Phi && node == MONITOR,
    ..Diagram::DEFAULT
};

fn node_states(
    lesson: &FailureDetector,
    world: &World<FailureDetector>,
    node: NodeId,
) -> Vec<NodeState> {
    match lesson.detector {
        Detector::Phi => phi_states(lesson, world, node),
        Detector::Swim => super::swim::cards::node_states(world, node),
    }
}

type Cluster = World<FailureDetector>;

/// Number of recent gaps between heartbeats that a service's card lists.
const GAPS_SHOWN: usize = 12;

/// Returns a service's suspicion level as of the monitor's last step.
fn level(detector: &FailureDetector, monitor: &Monitor, watch: &Watch) -> f64 {
    watch.silence(monitor.seen).map_or(0.0, |silence| detector.level(&watch.gaps, silence))
}

fn level_tone(level: Level) -> Tone {
    match level {
        Level::Trusted => Tone::Plain,
        Level::Alerted => Tone::Warn,
        Level::Suspected => Tone::Bad,
    }
}

fn process_tone(process: Process) -> Tone {
    match process {
        Process::Running => Tone::Plain,
        Process::Starting => Tone::Active,
        Process::Collecting => Tone::Warn,
        Process::Stopped => Tone::Bad,
    }
}

/// Returns the monitor and its detector state for `service`.
fn watch_of(world: &Cluster, service: NodeId) -> Option<(&Monitor, &Watch)> {
    let monitor = world.node(MONITOR).monitor()?;
    Some((monitor, monitor.watches.get(&service)?))
}

/// Returns the number of services whose traffic is routed to the standby.
fn failed_over_count(gateway: &Gateway) -> usize {
    gateway.routes.values().filter(|route| route.0 == Site::Standby).count()
}

/// Returns the number of services that the orchestrator still has to start.
fn pending_start_count(orchestrator: &Orchestrator) -> usize {
    orchestrator.wanted.keys().filter(|service| !orchestrator.is_reconciled(**service)).count()
}

/// Returns a summary of a node's state in a few characters, such as a service's φ.
pub(crate) fn badge(detector: &FailureDetector, world: &Cluster, id: NodeId) -> (String, Tone) {
    match world.node(id) {
        Node::Service(_) => match watch_of(world, id) {
            None => (words::coarse_reading(detector, 0.0, Level::Trusted), Tone::Plain),
            Some((monitor, watch)) => {
                let level = level(detector, monitor, watch);
                (words::coarse_reading(detector, level, watch.level), level_tone(watch.level))
            }
        },
        Node::Monitor(monitor) => {
            let levels = || monitor.watches.values().map(|watch| watch.level);
            let worst = levels().max().unwrap_or_default();
            let count = levels().filter(|level| *level == worst).count();
            (words::count(worst, count), level_tone(worst))
        }
        Node::Gateway(gateway) => match failed_over_count(gateway) {
            0 => (String::new(), Tone::Plain),
            moved => (words::standby_badge(moved), Tone::Active),
        },
        Node::Orchestrator(orchestrator) => {
            let (wanted, pending) =
                (usize::from(detector.services), pending_start_count(orchestrator));
            let tone = if pending > 0 { Tone::Active } else { Tone::Plain };
            (format!("{}/{wanted}", wanted.saturating_sub(pending)), tone)
        }
        Node::Standby | Node::Member(_) => (String::new(), Tone::Plain),
    }
}

/// Returns the states that the diagram draws as bars, such as suspicions, outages and failovers.
pub(crate) fn phi_states(
    detector: &FailureDetector,
    world: &Cluster,
    id: NodeId,
) -> Vec<NodeState> {
    if world.slot(id).status == Status::Down {
        return Vec::new();
    }
    match world.node(id) {
        Node::Monitor(monitor) => {
            let silent = detector.watched().filter_map(|service| {
                match monitor.watches.get(&service)?.level {
                    Level::Trusted => None,
                    Level::Alerted => Some(NodeState::new(words::late(service), Tone::Warn)),
                    Level::Suspected => Some(NodeState::new(words::suspected(service), Tone::Bad)),
                }
            });
            let gc_pause =
                monitor.inbox.iter().map(|_| NodeState::new(words::COLLECTS, Tone::Warn));
            silent.chain(gc_pause).collect()
        }
        Node::Gateway(gateway) => {
            let moved = gateway.routes.iter().filter(|(_, route)| route.0 == Site::Standby);
            moved.map(|(service, _)| NodeState::new(words::moved(*service), Tone::Active)).collect()
        }
        Node::Service(service) => {
            let state = service.process;
            let process = (state != Process::Running)
                .then(|| NodeState::new(words::process(state), process_tone(state)));
            let connection = match service.weather {
                LinkQuality::Calm => None,
                LinkQuality::Slow => Some(words::SLOW),
                LinkQuality::Jittery => Some(words::JITTERY),
            };
            let connection = connection.map(|label| NodeState::new(label, Tone::Warn));
            process.into_iter().chain(connection).collect()
        }
        Node::Orchestrator(_) | Node::Standby | Node::Member(_) => Vec::new(),
    }
}

/// Returns a node's compact card for the stage.
pub(crate) fn glance(detector: &FailureDetector, world: &Cluster, id: NodeId) -> Card {
    let slot = world.slot(id);
    let (line, tone) = match &slot.node {
        Node::Monitor(monitor) => monitor_line(detector, monitor),
        Node::Gateway(gateway) => match failed_over_count(gateway) {
            0 => (words::NO_TRAFFIC_MOVED.to_string(), Tone::Plain),
            moved => (words::at_the_standby(moved), Tone::Active),
        },
        Node::Orchestrator(orchestrator) => match pending_start_count(orchestrator) {
            0 => (words::ALL_AS_DESIRED.to_string(), Tone::Plain),
            pending => (words::to_start(pending), Tone::Active),
        },
        Node::Standby => match served_by_standby(detector, world).len() {
            0 => (words::STANDS_BY.to_string(), Tone::Plain),
            count => (words::answers_for(count), Tone::Active),
        },
        Node::Service(Service { generation, process, .. }) => {
            (words::instance(*generation, *process), process_tone(*process))
        }
        Node::Member(_) => (String::new(), Tone::Plain),
    };
    let tone = if slot.status == Status::Down { Tone::Bad } else { tone };
    let picture = slot.node.service().map(|_| pulse(detector, world, id));
    Card { line, tone, picture, ..Card::default() }
}

/// Returns the picture on a service's card: its missed heartbeats and its suspicion level, as of
/// the monitor's last step.
fn pulse(detector: &FailureDetector, world: &Cluster, id: NodeId) -> Picture {
    let percent = |level: f64| (100.0 * level / detector.threshold()).min(f64::from(u16::MAX));
    let alert = detector.alert_threshold().map(|alert| percent(alert) as u8);
    let Some((monitor, watch)) = watch_of(world, id) else {
        return Picture::Pulse { missed: 0, level: 0, alert };
    };
    let silence = watch.silence(monitor.seen).unwrap_or(Span(0));
    let missed = (silence.0 / detector.heartbeat.0).min(u64::from(u8::MAX)) as u8;
    Picture::Pulse { missed, level: percent(level(detector, monitor, watch)) as u16, alert }
}

/// Returns a node's full card for the inspector.
pub(crate) fn card(detector: &FailureDetector, world: &Cluster, id: NodeId) -> Card {
    let slot = world.slot(id);
    let mut rows = match &slot.node {
        Node::Monitor(monitor) => monitor_rows(detector, monitor),
        Node::Gateway(gateway) => gateway_rows(detector, world, gateway),
        Node::Orchestrator(orchestrator) => {
            let row = |service| orchestrator_row(orchestrator, service);
            detector.watched().map(row).collect()
        }
        Node::Standby => vec![standby_row(detector, world)],
        Node::Service(service) => service_rows(detector, world, id, service),
        Node::Member(_) => Vec::new(),
    };
    if slot.status == Status::Down {
        // Only durable state survives a crash.
        rows.retain(|row| row.keep == Durability::Durable);
    }
    Card { rows, ..glance(detector, world, id) }
}

fn monitor_line(detector: &FailureDetector, monitor: &Monitor) -> (String, Tone) {
    let worst = monitor.watches.values().map(|watch| watch.level).max().unwrap_or_default();
    let count = monitor.watches.values().filter(|watch| watch.level != Level::Trusted).count();
    let line = match (monitor.inbox.is_some(), count) {
        (true, _) => words::COLLECTS.to_string(),
        (_, 0) => {
            let heard = monitor.watches.values().filter(|watch| watch.is_heard()).count();
            words::hears(heard, detector.services)
        }
        (_, count) => words::not_trusted(count),
    };
    (line, level_tone(worst))
}

fn monitor_rows(detector: &FailureDetector, monitor: &Monitor) -> Vec<Row> {
    let mut rows = Vec::new();
    if let Some(inbox) = &monitor.inbox {
        rows.push(Row::volatile(words::GC_PAUSE, words::inbox(inbox.len())).tone(Tone::Warn));
    }
    for service in detector.watched() {
        let Some(watch) = monitor.watches.get(&service) else { continue };
        let silence = watch.silence(monitor.seen).unwrap_or(Span(0));
        let reading = words::reading(detector, level(detector, monitor, watch));
        let text = words::silence(&reading, silence, watch.since());
        rows.push(Row::volatile(&name(service), text).tone(level_tone(watch.level)));
    }
    for (service, incident) in &monitor.cases {
        let row = Row::durable(&words::orders_for(*service), words::incident(incident));
        rows.push(row.tone(Tone::Active));
    }
    rows.push(Row::durable(words::ORDERS, monitor.orders));
    rows
}

fn service_rows(
    detector: &FailureDetector,
    world: &Cluster,
    id: NodeId,
    service: &Service,
) -> Vec<Row> {
    let Service { process, generation, beats, weather } = *service;
    let mut rows = vec![
        Row::volatile(words::PROCESS, words::process(process)).tone(process_tone(process)),
        Row::durable(words::INSTANCE, generation),
        Row::volatile(words::SENT, beats),
        Row::durable(words::CONNECTION, words::connection(weather)),
    ];
    match watch_of(world, id) {
        Some((monitor, watch)) if watch.is_heard() => {
            rows.extend(statistics_rows(detector, monitor, watch));
        }
        Some((monitor, watch))
            if watch.since() == SilenceStart::Due && watch.level != Level::Trusted =>
        {
            rows.push(suspicion_row(detector, monitor, watch));
        }
        _ => {}
    }
    rows
}

fn suspicion_row(detector: &FailureDetector, monitor: &Monitor, watch: &Watch) -> Row {
    let reading = words::reading(detector, level(detector, monitor, watch));
    Row::volatile(words::SUSPICION, reading).tone(level_tone(watch.level))
}

/// Returns the monitor's statistics about a service, which appear on the service's card.
fn statistics_rows(detector: &FailureDetector, monitor: &Monitor, watch: &Watch) -> Vec<Row> {
    let span = |us: f64| Span(us as u64);
    let gaps: Vec<Span> = watch.gaps.iter().collect();
    let skip = gaps.len().saturating_sub(GAPS_SHOWN);
    let cell = |(at, gap): (usize, &Span)| Cell::new(at + 1, format!("{:.2}", gap.0 as f64 / 1e6));
    let shown: Vec<Cell> = gaps.iter().enumerate().skip(skip).map(cell).collect();
    let text: Vec<String> = gaps[skip..].iter().map(Span::to_string).collect();
    let (measured, effective) = (watch.gaps.variance_us2().sqrt(), detector.sigma_us(&watch.gaps));
    let uses_sigma = matches!(detector.model, Model::Normal | Model::Logistic);
    let floor = (uses_sigma && measured < effective).then(|| span(effective));
    let crossing = |level| detector.crossing(&watch.gaps, level).to_string();
    let mut rows = vec![
        suspicion_row(detector, monitor, watch),
        Row::volatile(words::SILENT_FOR, watch.silence(monitor.seen).unwrap_or(Span(0))),
        Row::volatile(words::LAST_GAPS, text.join(", ")).cells(shown),
        Row::volatile(words::GAPS_KNOWN, gaps.len()),
        Row::volatile(words::MEAN_GAP, span(watch.gaps.mean_us())),
        Row::volatile(words::SIGMA, words::sigma(span(measured), floor)),
    ];
    let alert = detector.alert_threshold();
    rows.extend(alert.map(|alert| Row::volatile(words::ALERT_AFTER, crossing(alert))));
    rows.push(Row::volatile(words::SUSPECTED_AFTER, crossing(detector.threshold())));
    rows
}

fn gateway_rows(detector: &FailureDetector, world: &Cluster, gateway: &Gateway) -> Vec<Row> {
    let history = world.history();
    let mut downtime_us = 0;
    let mut rows: Vec<Row> = Vec::new();
    for service in detector.watched() {
        let site = gateway.site(service);
        let service_history = history.accounts.get(&service);
        let is_down = service_history.is_some_and(|service_history| service_history.down.is_some());
        downtime_us +=
            service_history.map_or(0, |service_history| service_history.unserved(history.now).0);
        let tone = match (is_down, site) {
            (true, _) => Tone::Bad,
            (false, Site::Standby) => Tone::Active,
            (false, Site::Own) => Tone::Plain,
        };
        rows.push(Row::durable(&name(service), words::served(site, is_down)).tone(tone));
    }
    rows.push(Row::durable(words::WAITED, Span(downtime_us)));
    rows
}

fn orchestrator_row(orchestrator: &Orchestrator, service: NodeId) -> Row {
    let wanted = orchestrator.wanted.get(&service).map_or(1, |after| after + 1);
    let known = orchestrator.reported.get(&service).copied().unwrap_or(1);
    let tone = if orchestrator.is_reconciled(service) { Tone::Plain } else { Tone::Active };
    Row::durable(&name(service), words::wanted(wanted, known)).tone(tone)
}

/// Returns the names of the services whose traffic the standby serves.
fn served_by_standby(detector: &FailureDetector, world: &Cluster) -> Vec<String> {
    let Node::Gateway(gateway) = world.node(GATEWAY) else { return Vec::new() };
    let services = detector.watched().filter(|service| gateway.site(*service) == Site::Standby);
    services.map(name).collect()
}

fn standby_row(detector: &FailureDetector, world: &Cluster) -> Row {
    let services = served_by_standby(detector, world);
    if services.is_empty() {
        Row::volatile(words::SERVES_FOR, words::NOBODY)
    } else {
        Row::volatile(words::SERVES_FOR, services.join(", ")).tone(Tone::Active)
    }
}
