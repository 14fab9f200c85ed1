//! Decides whether each guarantee of SWIM holds, is broken or is not judged. Also computes the
//! worst-case time until all members detect a crash. The guarantees are declared in
//! `checks/guarantees.rs`.
//!
//! In this file's formulas, n is the group size.

use super::history::Violations;
use super::violations::{broken, unless};
use crate::FailureDetector;
use crate::engine::algorithm::Line;
use crate::engine::protocol::Node;
use crate::engine::swim::all_to_all::MAX_SILENT_PERIODS;
use crate::engine::swim::member::{Member, Phase};
use crate::engine::swim::member_status::MemberStatus;
use crate::engine::swim::{Config, Order, suspicion};
use lesson::kit::guarantees::{FinalGuaranteeResult, Unmet, require};
use sim::time::TRUE_RATE_PPM;
use sim::{NodeId, Span, Status, World};

/// Only a member itself increments its incarnation number.
pub(crate) const OWNER: &str = "owner";
/// No member declares itself dead.
pub(crate) const SUICIDE: &str = "suicide";
/// A membership list never replaces an update with an older one.
pub(crate) const FORWARD: &str = "forward";
/// A member refutes a suspicion as soon as it learns of it.
pub(crate) const REFUTES: &str = "refutes";
/// A member never reuses an instance number. Each fresh start, such as a restart, gets a new one.
pub(crate) const LIVES: &str = "lives";
/// No member is declared dead before its suspicion timeout has expired.
pub(crate) const TIME: &str = "time";
/// Each member probes all of its peers within 2n − 1 periods.
pub(crate) const WAIT: &str = "wait";
/// No member is suspected because the prober was paused.
pub(crate) const HASTY: &str = "hasty";
/// Completeness: every live member eventually learns of every crash.
pub(crate) const LEARN: &str = "learn";
/// The update that declares a member dead reaches all members within ⌈log₂ n⌉ periods.
pub(crate) const SOON: &str = "soon";
/// After a partition heals, connected members list each other as alive again.
pub(crate) const REUNITED: &str = "reunited";
/// Accuracy: no live member is declared dead.
pub(crate) const LIVE: &str = "live";

type CheckResult = Result<(), String>;
type Cluster = World<FailureDetector>;

fn violations(world: &Cluster) -> &Violations {
    &world.history().swim.offences
}

fn no_violation(found: Option<String>) -> CheckResult {
    found.map_or(Ok(()), Err)
}

pub(crate) fn only_owner_increments(_: &FailureDetector, world: &Cluster) -> CheckResult {
    no_violation(violations(world).foreign_increment.as_ref().map(broken::owner))
}

pub(crate) fn never_declares_self_dead(_: &FailureDetector, world: &Cluster) -> CheckResult {
    no_violation(violations(world).declared_self_dead.map(broken::suicide))
}

pub(crate) fn updates_are_monotonic(_: &FailureDetector, world: &Cluster) -> CheckResult {
    no_violation(violations(world).stale_update.as_ref().map(broken::forward))
}

pub(crate) fn instances_are_unique(_: &FailureDetector, world: &Cluster) -> CheckResult {
    no_violation(
        violations(world).reused_instance.map(|(who, generation)| broken::lives(who, generation)),
    )
}

pub(crate) fn ignores_own_pause(_: &FailureDetector, world: &Cluster) -> CheckResult {
    no_violation(violations(world).blamed_after_pause.map(|(who, about)| broken::hasty(who, about)))
}

/// Returns a reason to waive `HASTY` if a member has blamed another despite its guard for pauses.
pub(crate) fn unnoticed_pause(protocol: &FailureDetector, world: &Cluster) -> Option<String> {
    let has_blamed = violations(world).blamed_after_pause.is_some();
    (has_blamed && protocol.is_enabled(Line::BlameNoOther)).then(|| unless::SHORT_PAUSE.to_string())
}

pub(crate) fn accurate(_: &FailureDetector, world: &Cluster) -> CheckResult {
    no_violation(violations(world).false_death.map(|(who, about)| broken::live(who, about)))
}

pub(crate) fn refutes(_: &FailureDetector, world: &Cluster) -> CheckResult {
    no_violation(world.history().swim.accused.first().copied().map(broken::refutes))
}

fn requires_probes(protocol: &FailureDetector) -> CheckResult {
    match protocol.swim.probe {
        Order::Everybody => Err(unless::NO_PROBES.to_string()),
        Order::RoundRobin | Order::Random => Ok(()),
    }
}

pub(crate) fn has_probes(protocol: &FailureDetector, _: &Cluster) -> CheckResult {
    requires_probes(protocol)
}

pub(crate) fn has_news(protocol: &FailureDetector, _: &Cluster) -> CheckResult {
    require(protocol.swim.probe != Order::Everybody, unless::NO_NEWS)
}

pub(crate) fn has_instances(protocol: &FailureDetector, _: &Cluster) -> CheckResult {
    require(protocol.swim.probe != Order::Everybody, unless::NO_INSTANCES)
}

pub(crate) fn requires_suspicion(protocol: &FailureDetector) -> CheckResult {
    requires_probes(protocol)?;
    match protocol.swim.suspicion {
        0 => Err(unless::NO_TIME.to_string()),
        _ => Ok(()),
    }
}

pub(crate) fn time_to_refute(protocol: &FailureDetector, world: &Cluster) -> CheckResult {
    let Some((after, who, about)) = world.history().swim.shortest else { return Ok(()) };
    if protocol.swim.suspicion == 0 {
        return Err(broken::no_time(who, about));
    }
    let min_timeout = suspicion::min_timeout(protocol.swim.suspicion, 1, protocol.swim.period);
    if after >= min_timeout { Ok(()) } else { Err(broken::time(who, about, after, min_timeout)) }
}

pub(crate) fn requires_round_robin(protocol: &FailureDetector) -> CheckResult {
    requires_probes(protocol)?;
    match protocol.swim.probe {
        Order::Random => Err(unless::AT_RANDOM.to_string()),
        Order::RoundRobin | Order::Everybody => Ok(()),
    }
}

pub(crate) fn probe_wait_is_bounded(protocol: &FailureDetector, world: &Cluster) -> CheckResult {
    let Some((by, who, waited)) = world.history().swim.longest else { return Ok(()) };
    let limit = 2 * u32::from(protocol.swim.members) - 1;
    if waited <= limit { Ok(()) } else { Err(broken::wait(by, who, waited, limit)) }
}

pub(crate) fn requires_endless_probing(protocol: &FailureDetector) -> CheckResult {
    let config = &protocol.swim;
    match (config.probe, config.periods) {
        (Order::Random, _) => Err(unless::UNPROBED.to_string()),
        (_, periods @ 1..) => Err(unless::stops(periods)),
        (Order::RoundRobin | Order::Everybody, 0) => Ok(()),
    }
}

/// Returns the reason why `SOON` is not guaranteed under these settings.
pub(crate) fn why_news_is_slow(protocol: &FailureDetector) -> String {
    let Config { probe, gossip, periods, .. } = protocol.swim;
    match periods {
        _ if probe == Order::Everybody || gossip == 0 => unless::NO_GOSSIP.to_string(),
        0 => unless::BY_CHANCE.to_string(),
        _ => unless::stops(periods),
    }
}

/// Returns the reason why `REUNITED` is not guaranteed under these settings.
pub(crate) fn why_members_stay_apart(protocol: &FailureDetector) -> String {
    let can_return = [Line::NewInstance, Line::Refute].iter().all(|it| protocol.is_enabled(*it));
    match protocol.swim.periods {
        periods @ 1.. => unless::stops(periods),
        0 if protocol.swim.probe == Order::Everybody => unless::HEARTBEATS_LOST.to_string(),
        0 if !can_return => unless::NO_RETURN.to_string(),
        0 if !protocol.is_enabled(Line::LookAgain) => unless::DEAD_UNPROBED.to_string(),
        0 => unless::BY_CHANCE.to_string(),
    }
}

/// Returns the worst-case time until every member has detected a crash, even without gossip.
///
/// With all-to-all heartbeats, this is the tolerated silence plus three periods. With probes, it is
/// the sum of:
///
/// - the longest wait for the crashed member's turn in the round-robin order,
/// - one period for that probe to fail, and
/// - the maximum suspicion timeout.
pub(crate) fn bound(config: &Config) -> Span {
    let n = u64::from(config.members);
    match config.probe {
        Order::Everybody => config.period.times(u64::from(MAX_SILENT_PERIODS) + 3),
        Order::RoundRobin | Order::Random => {
            let rounds = config.period.times(2 * (n - 1) + 1);
            let refute =
                suspicion::max_timeout(config.suspicion, config.members.into(), config.period);
            Span(rounds.0 + refute.0)
        }
    }
}

/// Returns the members that are in the group and have not crashed, including paused ones.
pub(super) fn survivors(world: &Cluster) -> impl Iterator<Item = (NodeId, &Member)> {
    let all = world.nodes().filter(|(id, _)| world.slot(*id).status != Status::Down);
    all.filter_map(|(id, node)| match node {
        Node::Member(member) if member.phase == Phase::In => Some((id, member)),
        _ => None,
    })
}

/// Returns the members that are up and in the group.
fn members(world: &Cluster) -> impl Iterator<Item = (NodeId, &Member)> {
    survivors(world).filter(|(id, _)| world.is_up(*id))
}

fn crashed(world: &Cluster) -> impl Iterator<Item = NodeId> {
    world.nodes().map(|(id, _)| id).filter(|id| world.slot(*id).status == Status::Down)
}

/// Returns whether `watcher` has had enough time to detect that `who` is down.
fn had_time_to_notice(
    protocol: &FailureDetector,
    world: &Cluster,
    watcher: NodeId,
    who: NodeId,
) -> bool {
    let history = &world.history().swim;
    let since = history.detectable_since(watcher, who);
    since.is_some_and(|since| history.now.since(since) > bound(&protocol.swim))
}

/// Returns whether all running members have used up their periods, so that none can learn more.
fn have_stopped(world: &Cluster) -> bool {
    world.nodes().all(|(id, _)| !world.is_up(id) || world.slot(id).timers.is_empty())
}

fn lists_as_living(member: &Member, who: NodeId) -> bool {
    member.roster.get(&who).copied().is_some_and(MemberStatus::is_living)
}

pub(crate) fn all_know_of_crashes(
    protocol: &FailureDetector,
    world: &Cluster,
) -> FinalGuaranteeResult {
    let mut finding = Ok(());
    for who in crashed(world) {
        if members(world).next().is_none() {
            return Err(Unmet::NotJudged(unless::NO_MEMBER.to_string()));
        }
        for (watcher, member) in survivors(world).filter(|(_, it)| lists_as_living(it, who)) {
            let why = if !world.is_up(watcher) {
                unless::paused(watcher, who)
            } else if world.slot(watcher).clock.rate_ppm() != TRUE_RATE_PPM {
                unless::wrong_clock(watcher, who)
            } else if have_stopped(world) || had_time_to_notice(protocol, world, watcher, who) {
                return Err(Unmet::Broken(broken::learn(watcher, who, member.roster[&who])));
            } else {
                unless::too_early(watcher, who, bound(&protocol.swim))
            };
            finding = finding.and(Err(Unmet::NotJudged(why)));
        }
    }
    finding
}

/// Checks that the news of each crash spreads in time. If each member passes an update to
/// one other member per period, the update reaches n members in about log₂ n periods.
pub(crate) fn death_spreads_in_time(
    protocol: &FailureDetector,
    world: &Cluster,
) -> FinalGuaranteeResult {
    let (history, config) = (&world.history().swim, &protocol.swim);
    if let Some(crash) = history.crash.as_ref().filter(|_| history.disseminations.is_empty()) {
        return Err(Unmet::NotJudged(unless::undeclared(crash.who)));
    }
    let periods = u64::from(config.members.next_power_of_two().trailing_zeros());
    let mut finding = Ok(());
    for updates in &history.disseminations {
        let known = updates.known_to_all_at(world);
        let is_late =
            known.unwrap_or(history.now).since(updates.declared) > config.period.times(periods);
        if is_late || (known.is_none() && have_stopped(world)) {
            return Err(Unmet::Broken(broken::soon(updates.who, periods)));
        }
        if known.is_none() {
            finding = finding.and(Err(Unmet::NotJudged(unless::still_spreading(updates.who))));
        }
    }
    finding
}

pub(crate) fn reunited(_: &FailureDetector, world: &Cluster) -> FinalGuaranteeResult {
    let mut has_pair = false;
    for (one, member) in members(world) {
        for (other, _) in members(world).filter(|(other, _)| *other != one) {
            let connected = world.is_link_intact(one, other) && world.is_link_intact(other, one);
            if connected && !lists_as_living(member, other) {
                return Err(Unmet::Broken(broken::reunited(one, other)));
            }
            has_pair |= connected;
        }
    }
    if has_pair { Ok(()) } else { Err(Unmet::NotJudged(unless::NO_PAIR.to_string())) }
}
