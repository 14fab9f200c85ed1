//! The actions of a live run, and the schedule that hands them out in time order.
//!
//! An action is interpreted only when it is due. So its role names the node of that moment, and a
//! run does not depend on when its actions became known.

use super::journal::ActionSource;
use super::play::Play;
use crate::lesson::{Lesson, intervention};
use crate::link::Link;
use crate::link::intervention::{AnyIntervention, Target, split_time};
use crate::run::clocks::ClockHistory;
use crate::run::limits::INTERVENTIONS_MAX;
use crate::run::trace::NodeInfo;
use sim::fault::{Fault, Intervention};
use sim::sorted::sort_by_key;
use sim::time::{NodeId, Time};
use sim::world::{Status, World};
use std::cell::OnceCell;

/// A generator that the learner can switch on.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Switch {
    Traffic,
    Chaos,
}

/// An interpreted action.
pub(crate) enum Action<L: Lesson> {
    One(Intervention<L>),
    Repair(Vec<Intervention<L>>),
    /// Starts this version of a generator, or stops the generator.
    Switch(Switch, Option<u8>),
    /// The action names a role that no node has at this moment.
    NoTarget(String),
}

impl<L: Lesson> Action<L> {
    /// Interprets `intervention` in the state `world`.
    pub(crate) fn read<P: Play<L>>(
        lesson: &L,
        cast: &[NodeInfo],
        world: &World<L>,
        any: &AnyIntervention,
    ) -> Result<Action<L>, String> {
        let resolve = |any: &AnyIntervention| intervention::resolve(lesson, cast, any);
        match any {
            AnyIntervention::SetTraffic(_) if P::SETUP.traffic_interval_and_text.is_none() => {
                Err("this pattern has no switch for traffic".to_string())
            }
            AnyIntervention::SetTraffic(version) => Ok(Action::Switch(Switch::Traffic, *version)),
            AnyIntervention::ChaosOn => Ok(Action::Switch(Switch::Chaos, Some(1))),
            AnyIntervention::ChaosOff => Ok(Action::Switch(Switch::Chaos, None)),
            AnyIntervention::Repair => {
                let all = repair_all::<L, P>(lesson, world);
                all.iter().map(resolve).collect::<Result<_, String>>().map(Action::Repair)
            }
            _ => match with_roles(any, &|role| P::node_with_role(lesson, world, role)) {
                Ok(fixed) => {
                    let mut intervention = resolve(&fixed)?;
                    if let Intervention::Command(_, command) = &mut intervention
                        && let Some(own) = P::client_command(lesson, world, any)
                    {
                        *command = own;
                    }
                    Ok(Action::One(intervention))
                }
                Err(role) => Ok(Action::NoTarget(role)),
            },
        }
    }
}

/// Replaces each role by its node. The error is a role without a node.
pub(crate) fn with_roles(
    intervention: &AnyIntervention,
    node: &dyn Fn(&str) -> Option<NodeId>,
) -> Result<AnyIntervention, String> {
    let vacant = OnceCell::new();
    let fixed = intervention.map_targets(&|target| match target {
        Target::Role(role) => node(role).map(Target::Node).or_else(|| {
            vacant.get_or_init(|| role.to_string());
            None
        }),
        Target::Node(_) => Some(target.clone()),
    });
    fixed.filter(|_| vacant.get().is_none()).ok_or_else(|| vacant.into_inner().unwrap_or_default())
}

/// Returns the interventions that heal the network, restart and resume every node, and undo the
/// pattern's own faults.
pub(crate) fn repair_all<L: Lesson, P: Play<L>>(
    lesson: &L,
    world: &World<L>,
) -> Vec<AnyIntervention> {
    let nodes = (0..).map(NodeId).zip(world.slots());
    let nodes = nodes.filter_map(|(node, slot)| repair_node(node, slot.status));
    let network = (!world.cut_links().is_empty()).then_some(AnyIntervention::Heal);
    network.into_iter().chain(nodes).chain(P::repair_commands(lesson, world)).collect()
}

/// Returns the intervention that makes a node with this status run again.
pub(crate) fn repair_node(node: NodeId, status: Status) -> Option<AnyIntervention> {
    match status {
        Status::Up => None,
        Status::Down => Some(AnyIntervention::restart(node)),
        Status::Paused => Some(AnyIntervention::resume(node)),
    }
}

/// Returns the faults that set every changed clock and disk as it was at the start of the run.
pub(crate) fn hardware_resets<L: Lesson>(world: &World<L>, clocks: &ClockHistory) -> Vec<Fault> {
    let mut resets = Vec::new();
    for (node, slot) in (0..).map(NodeId).zip(world.slots()) {
        let first = clocks.clock_after(node, 0);
        let (offset_us, rate_ppm) = (first.offset_us(), first.rate_ppm());
        if (slot.clock.offset_us(), slot.clock.rate_ppm()) != (offset_us, rate_ppm) {
            resets.push(Fault::Clock(node, offset_us, rate_ppm));
        }
        if slot.fsync_latency.is_some() {
            resets.push(Fault::Disk(node, None));
        }
    }
    resets
}

/// Returns a sentence for each fault that a repair leaves.
pub(crate) fn lasting_faults<L: Lesson, P: Play<L>>(
    lesson: &L,
    cast: &[NodeInfo],
    world: &World<L>,
) -> Vec<String> {
    let armed = cast.iter().zip(world.slots()).filter(|(_, slot)| slot.sends_until_crash.is_some());
    let armed = armed.map(|(info, _)| format!("{} will still crash while it sends.", info.name));
    armed.chain(P::lasting_faults(lesson, world)).collect()
}

/// An action of the link: its time, its index in the link, and its whole text.
type Listed = (Time, u32, String);

/// The actions that are not yet due.
#[derive(Clone, Default)]
pub(crate) struct Schedule {
    /// The link's actions, in time order.
    listed: Vec<Listed>,
    /// Number of the link's actions that have been taken.
    taken: usize,
    /// The actions that Traffic and Chaos have planned, in time order.
    generated: Vec<(Time, ActionSource, AnyIntervention)>,
    /// The next turn of each generator that is on, by `Switch`.
    turns: [Option<Time>; 2],
}

/// The next thing to do in a live run.
pub(crate) enum Due {
    /// The link's action with this index and this whole text.
    Listed(u32, String),
    Generated(ActionSource, AnyIntervention),
    Turn(Switch),
}

impl Schedule {
    /// Replaces the link's actions. Returns false, and changes nothing, if that would change the
    /// run up to `now`.
    pub(crate) fn adopt(&mut self, link: &Link, now: Time) -> bool {
        let timed =
            |(index, text): (u32, &String)| Some((split_time(text)?.0, index, text.clone()));
        let mut listed: Vec<Listed> =
            (0..).zip(&link.interventions).take(INTERVENTIONS_MAX).filter_map(timed).collect();
        sort_by_key(&mut listed, |(time, index, _)| (*time, *index));
        let keeps_past = listed.starts_with(&self.listed[..self.taken])
            && listed.get(self.taken).is_none_or(|(time, ..)| *time >= now);
        if keeps_past {
            self.listed = listed;
        }
        keeps_past
    }

    /// Returns the time of the link's last action.
    pub(crate) fn last_listed(&self) -> Time {
        self.listed.last().map_or(Time(0), |(time, ..)| *time)
    }

    pub(crate) fn is_on(&self, switch: Switch) -> bool {
        self.turns[switch as usize].is_some()
    }

    /// Sets the next turn of a generator. `None` switches it off.
    pub(crate) fn set_turn(&mut self, switch: Switch, turn: Option<Time>) {
        self.turns[switch as usize] = turn;
    }

    pub(crate) fn generate(
        &mut self,
        time: Time,
        source: ActionSource,
        intervention: AnyIntervention,
    ) {
        let index = self.generated.partition_point(|(other, ..)| *other <= time);
        self.generated.insert(index, (time, source, intervention));
    }

    /// Returns the time of the next action or turn.
    pub(crate) fn next_time(&self) -> Option<Time> {
        let generated = self.generated.first().map(|(time, ..)| *time);
        let listed = self.listed.get(self.taken).map(|(time, ..)| *time);
        self.turns.into_iter().chain([generated, listed]).flatten().min()
    }

    /// Removes and returns one thing that is due at `time`. The link's actions come last, so they
    /// apply to the state that the learner sees.
    pub(crate) fn take(&mut self, time: Time) -> Option<Due> {
        if self.generated.first().is_some_and(|(due, ..)| *due == time) {
            let (_, source, intervention) = self.generated.remove(0);
            return Some(Due::Generated(source, intervention));
        }
        for switch in [Switch::Traffic, Switch::Chaos] {
            if self.turns[switch as usize] == Some(time) {
                return Some(Due::Turn(switch));
            }
        }
        let (_, index, text) = self.listed.get(self.taken).filter(|(due, ..)| *due == time)?;
        self.taken += 1;
        Some(Due::Listed(*index, text.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn roles_are_replaced_only_among_the_target_nodes() {
        let (leader, c, d) = (Target::role("leader"), NodeId(2), NodeId(3));
        let node = |role: &str| (role == "leader").then_some(c);
        assert_eq!(
            with_roles(&AnyIntervention::partition([leader, d.into()]), &node),
            Ok(AnyIntervention::partition([c, d]))
        );
        let write =
            AnyIntervention::command(d, "write", [crate::lesson::Arg::Word("@leader".into())]);
        assert_eq!(with_roles(&write, &node), Ok(write));
        assert_eq!(with_roles(&AnyIntervention::Heal, &node), Ok(AnyIntervention::Heal));
        let vacant = AnyIntervention::partition([Target::role("holder"), d.into()]);
        assert_eq!(with_roles(&vacant, &node), Err("holder".to_string()));
    }

    #[test]
    fn a_schedule_adopts_only_links_with_the_same_past() {
        let link = |interventions: &str| Link::parse(&format!("q?do={interventions}"));
        let mut schedule = Schedule::default();
        assert!(schedule.adopt(&link("1ms.crash.A~9ms.heal"), Time(0)));
        assert!(schedule.take(Time(1_000)).is_some());
        let now = Time(5_000);
        assert!(!schedule.adopt(&link("1ms.crash.B"), now));
        assert!(!schedule.adopt(&link("1ms.crash.A~4ms.heal"), now));
        assert_eq!(schedule.next_time(), Some(Time(9_000)));
        assert!(schedule.adopt(&link("1ms.crash.A~5ms.heal"), now));
        assert_eq!(schedule.next_time(), Some(now));
    }
}
