//! Judges the monitor's guarantees about the end of a run: that every crash is detected, and that
//! all clients are served. Work that is still under way leaves them unjudged. Work that a lasting
//! fault keeps from ever finishing breaks them, and that fault is the excuse.

use super::guarantees::monitor;
use super::history::ServiceHistory;
use super::violations::{broken, unless};
use crate::engine::algorithm::Line;
use crate::engine::message::{GATEWAY, Level, MONITOR, ORCHESTRATOR, STANDBY, Site};
use crate::engine::monitor::{Confirmed, Incident, Recovered};
use crate::engine::protocol::Node;
use crate::engine::service::Process;
use crate::{Action, FailureDetector};
use lesson::kit::guarantees::{FinalGuaranteeResult, GuaranteeResult, Unmet, require};
use sim::{NodeId, Span, World};

type Cluster = World<FailureDetector>;

pub(super) fn complete(detector: &FailureDetector, world: &Cluster) -> FinalGuaranteeResult {
    if why_undetected(detector, world).is_none() {
        had_time_to_detect(detector, world).map_err(Unmet::NotJudged)?;
    }
    match unsuspected_crash(detector, world) {
        None => Ok(()),
        Some(service) => Err(Unmet::Broken(broken::complete(service))),
    }
}

/// Returns the lasting fault that keeps a crash from being detected.
pub(super) fn why_undetected(detector: &FailureDetector, world: &Cluster) -> Option<String> {
    unsuspected_crash(detector, world)?;
    is_running(world, MONITOR).err()
}

fn unsuspected_crash(detector: &FailureDetector, world: &Cluster) -> Option<NodeId> {
    let suspects = |service: &NodeId| {
        let watch = monitor(world).and_then(|monitor| monitor.watches.get(service));
        watch.is_some_and(|watch| watch.level == Level::Suspected)
    };
    detector.watched().find(|service| world.history().is_dead(*service) && !suspects(service))
}

pub(super) fn served(detector: &FailureDetector, world: &Cluster) -> FinalGuaranteeResult {
    if let Some((service, _)) = stranded(detector, world) {
        return Err(Unmet::Broken(broken::served(service)));
    }
    if let Some((service, _)) = unserved(world).next() {
        let not_judged = |why: String| Unmet::NotJudged(unless::unserved(service, &why));
        is_running(world, STANDBY).map_err(not_judged)?;
    }
    had_time_to_fail_over(detector, world).map_err(Unmet::NotJudged)?;
    let mut finding = Ok(());
    for (service, account) in unserved(world) {
        if account.site != Site::Own || account.process != Process::Collecting {
            return Err(Unmet::Broken(broken::served(service)));
        }
        finding = finding.and(Err(Unmet::NotJudged(unless::unserved(service, unless::COLLECTING))));
    }
    finding
}

/// Returns the lasting fault that keeps clients from a server that is up.
pub(super) fn why_stranded(detector: &FailureDetector, world: &Cluster) -> Option<String> {
    stranded(detector, world).map(|(_, why)| why)
}

fn unserved(world: &Cluster) -> impl Iterator<Item = (NodeId, &ServiceHistory)> {
    let history = world.history();
    let accounts = history.accounts.iter().map(|(service, account)| (*service, account));
    accounts.filter(|(service, account)| !history.serves(*service, account))
}

/// Returns a service whose clients can never be served again although a server for them is up, and
/// the reason.
fn stranded(detector: &FailureDetector, world: &Cluster) -> Option<(NodeId, String)> {
    unserved(world).find_map(|(service, account)| {
        let is_service_up = world.is_up(service) && account.process == Process::Running;
        let why = can_be_served(detector, world, service, account).err()?;
        (is_service_up || world.is_up(STANDBY)).then_some((service, why))
    })
}

fn can_be_served(
    detector: &FailureDetector,
    world: &Cluster,
    service: NodeId,
    account: &ServiceHistory,
) -> GuaranteeResult {
    is_running(world, GATEWAY)?;
    match account.site {
        Site::Own if world.is_up(service) && account.process != Process::Stopped => Ok(()),
        Site::Own => {
            can_replace(detector, world, service).or_else(|_| can_fail_over(detector, world))
        }
        Site::Standby if world.is_up(STANDBY) => Ok(()),
        Site::Standby => {
            can_fail_back(detector, world, service).map_err(|why| unless::no_way_back(&why))
        }
    }
}

fn can_replace(detector: &FailureDetector, world: &Cluster, service: NodeId) -> GuaranteeResult {
    require(detector.action != Action::Alert, unless::ONLY_ALERTS)?;
    can_send(world, ORCHESTRATOR, service)?;
    match world.node(ORCHESTRATOR) {
        Node::Orchestrator(orchestrator) if !orchestrator.is_reconciled(service) => Ok(()),
        _ => can_send(world, MONITOR, ORCHESTRATOR),
    }
}

fn can_fail_over(detector: &FailureDetector, world: &Cluster) -> GuaranteeResult {
    require(detector.action == Action::Failover, unless::NO_FAILOVER)?;
    can_send(world, MONITOR, GATEWAY)?;
    can_send(world, GATEWAY, STANDBY)?;
    can_send(world, STANDBY, GATEWAY)
}

/// Checks that the monitor can hear from a new instance of `service`, and order its traffic back.
fn can_fail_back(detector: &FailureDetector, world: &Cluster, service: NodeId) -> GuaranteeResult {
    can_send(world, MONITOR, GATEWAY)?;
    let incident = monitor(world).and_then(|monitor| monitor.cases.get(&service));
    let Some(incident) = incident.filter(|it| it.back == Recovered::No) else { return Ok(()) };
    can_send(world, service, MONITOR)?;
    let is_replaced =
        world.node(service).service().is_some_and(|it| it.generation > incident.generation);
    if is_replaced { Ok(()) } else { can_replace(detector, world, service) }
}

fn can_send(world: &Cluster, from: NodeId, to: NodeId) -> GuaranteeResult {
    is_running(world, from)?;
    is_running(world, to)?;
    if world.is_link_intact(from, to) { Ok(()) } else { Err(unless::cannot_reach(from, to)) }
}

fn is_running(world: &Cluster, node: NodeId) -> GuaranteeResult {
    if world.is_up(node) { Ok(()) } else { Err(unless::not_running(node)) }
}

/// Checks that the monitor had time to detect every failure: the monitor is running, and each
/// failed service is either suspected or has been silent long enough to reach the threshold.
fn had_time_to_detect(detector: &FailureDetector, world: &Cluster) -> GuaranteeResult {
    let history = world.history();
    let Some(monitor) = monitor(world).filter(|_| !history.is_halted(MONITOR)) else {
        return Err(unless::MONITOR_IS_DOWN.to_string());
    };
    if monitor.inbox.is_some() {
        return Err(unless::MONITOR_IS_PAUSED.to_string());
    }
    let now = world.slot(MONITOR).clock.local(history.now);
    for (service, watch) in monitor.watches.iter() {
        let silence = watch.silence(now).unwrap_or(Span(0));
        let Some(service_history) = history.accounts.get(service) else { continue };
        let has_failed = history.is_dead(*service) || !history.serves(*service, service_history);
        let needed = detector.crossing(&watch.gaps, detector.threshold());
        if has_failed && watch.level != Level::Suspected && silence < needed {
            return Err(unless::too_early(*service, needed));
        }
    }
    Ok(())
}

/// Like `had_time_to_detect`, but also requires that the gateway has confirmed every routing order,
/// unless the rule that resends orders is switched off.
fn had_time_to_fail_over(detector: &FailureDetector, world: &Cluster) -> GuaranteeResult {
    had_time_to_detect(detector, world)?;
    let Some(monitor) = monitor(world) else { return Ok(()) };
    let is_unconfirmed = |incident: &Incident| {
        incident.order.as_ref().is_none_or(|order| order.confirmed == Confirmed::No)
    };
    if detector.is_enabled(Line::RepeatOrders) && monitor.cases.values().any(is_unconfirmed) {
        let has_orders = detector.action == Action::Failover;
        Err(if has_orders { unless::NOT_MOVED_YET } else { unless::NOT_REPLACED_YET }.to_string())
    } else {
        Ok(())
    }
}
