//! Finds how the generated traffic loads the nodes, with the figures of the scene's chart.

use super::Run;
use super::visits::{Visit, visits};
use crate::engine::message::Origin;
use crate::engine::placement::{APP, NodeSet};
use crate::engine::protocol::app;
use crate::scene::Load;
use lesson::run::trace::MessageOutcome;
use sim::simulation::LossReason;
use sim::{NodeId, Span};

/// The traffic at one event.
pub(crate) struct Traffic {
    pub(crate) at: u32,
    /// The nodes of the app server's map.
    pub(crate) nodes: NodeSet,
    /// The node with the highest load. If there is a hot key, this is its owner.
    pub(crate) busiest: (NodeId, Load),
    /// Number of nodes above their limit.
    pub(crate) overloaded: usize,
    /// Whether the app server answers the fans from its cache.
    pub(crate) is_cached: bool,
}

impl Traffic {
    /// Returns `None` if there is no traffic, or if a fault keeps it from the busiest node.
    pub(crate) fn at(run: &Run, at: u32) -> Option<Traffic> {
        let store = run.settings;
        run.at(at, |shot| {
            let app = app(shot.world);
            let nodes = app.map.nodes;
            let loads = nodes.iter().map(|node| (node, Load::routed(store, app, node)));
            let rank = |load: Load| (load.has_hot_key(), (load.served() * 100.0) as u32);
            let busiest = loads.clone().max_by_key(|(_, load)| rank(*load))?;
            let overloaded = loads.filter(|(_, load)| load.is_overloaded()).count();
            let is_cached = app.cache.is_some() && store.settings.hot > 0;
            let flows = store.settings.traffic > 0
                && !is_lossy(run)
                && shot.world.is_up(APP)
                && shot.world.is_up(busiest.0)
                && !shot.is_cut(APP, busiest.0);
            flows.then_some(Traffic { at, nodes, busiest, overloaded, is_cached })
        })
    }

    /// Returns the owner of the hot cart, if its fans alone overload that node.
    pub(crate) fn hot_node(&self) -> Option<NodeId> {
        let (node, load) = self.busiest;
        load.has_hot_key().then_some(node)
    }
}

/// Whether the network loses so many messages that the nodes get far less than the chart says.
fn is_lossy(run: &Run) -> bool {
    let messages = &run.trace.messages;
    let lost = messages
        .iter()
        .filter(|it| matches!(it.outcome, MessageOutcome::Lost(_, LossReason::Random)));
    lost.count() > messages.len() / 10
}

/// Returns the events in which requests time out, if a long queue is the cause of them all.
pub(crate) fn queue_timeouts(run: &Run) -> Vec<u32> {
    let long = Span(run.settings.settings.timeout.0 / 2).max(Span::ms(300));
    let queued = |visit: &Visit| {
        let (served, node) = visit.served(run)?;
        let is_late =
            run.time_between(visit.arrival(run, node)?, served) > long && visit.loss(run).is_none();
        (is_late && run.trace.fault_intervals.is_empty()).then_some(visit.ended)
    };
    let visits = visits(run, Origin::Traffic);
    let failed = visits.iter().filter(|visit| visit.answer.is_none());
    failed.map(queued).collect::<Option<_>>().unwrap_or_default()
}

/// Returns the last event within `time` of the start.
pub(crate) fn event_at(run: &Run, time: Span) -> u32 {
    run.trace.records.partition_point(|record| record.time.0 <= time.0) as u32 - 1
}

/// Returns the last event within `time` in which a request reaches a node.
pub(crate) fn last_request(run: &Run, time: Span) -> Option<u32> {
    let limit = event_at(run, time);
    Some(run.end.deliveries().rfind(|(event, it)| *event <= limit && it.from == APP)?.0)
}
