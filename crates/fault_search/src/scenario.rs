//! [`Scenario`], a run whose interventions are typed values. It is read from a link once, and
//! written as a link once.

use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::{AnyIntervention, Target};
use lesson::live::FaultName;
use lesson::run::limits::INTERVENTIONS_MAX;
use lesson::run::trace::NodeInfo;
use lesson::run::trial::TrialRunner;
use sim::fault::{MessageFault, MessageName};
use sim::sorted::sort_by_key;
use sim::time::{NodeId, Time};

/// The settings and interventions of a run.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// The run without `interventions`.
    pub base: Link,
    /// The nodes under the settings of `base`.
    pub cast: Vec<NodeInfo>,
    /// The interventions.
    pub interventions: Vec<(Time, AnyIntervention)>,
}

impl Scenario {
    /// Reads the interventions that the run of `link` has. A mistyped one is no part of that run,
    /// whose trace has a complaint about it.
    pub fn parse(lesson: &dyn AnyLesson, link: &Link, cast: &[NodeInfo]) -> Scenario {
        let commands = lesson.commands(&lesson.params().resolve(&link.params).0);
        let parse = |text: &String| AnyIntervention::parse_live(&commands, cast, text).ok();
        let interventions =
            link.interventions.iter().take(INTERVENTIONS_MAX).filter_map(parse).collect();
        Scenario {
            base: Link { interventions: Vec::new(), ..link.clone() },
            cast: cast.to_vec(),
            interventions,
        }
    }

    /// Returns the link of the run.
    pub fn link(&self) -> Link {
        let mut link = self.base.clone();
        link.interventions.extend(
            self.interventions
                .iter()
                .map(|(time, intervention)| intervention.text_at(*time, &self.cast)),
        );
        link
    }

    /// Returns the same settings with other interventions.
    pub fn with_interventions(&self, interventions: Vec<(Time, AnyIntervention)>) -> Scenario {
        Scenario { base: self.base.clone(), cast: self.cast.clone(), interventions }
    }

    /// Moves each fault that waits for its message to the time at which that message is `sent`.
    /// This can change the run, so the caller has to check the result.
    pub fn with_faults_at_send_time(&self, sent: impl Fn(MessageName) -> Option<Time>) -> Scenario {
        let mut moved = self.clone();
        for (time, intervention) in &mut moved.interventions {
            if let AnyIntervention::MessageFault(name, _) = intervention
                && let Some(sent) = sent(*name)
            {
                *time = sent.max(*time);
            }
        }
        sort_by_key(&mut moved.interventions, |(time, _)| *time);
        moved
    }

    /// Starts the run in `trial`. Returns false if the pattern refuses one of the interventions.
    pub fn start(&self, trial: &mut dyn TrialRunner) -> bool {
        trial.restart(&self.base);
        self.interventions
            .iter()
            .filter(|(time, intervention)| !trial.schedule(*time, intervention))
            .count()
            == 0
    }

    /// Returns the kind of each fault. Requests and repairs are left out.
    pub fn fault_kinds(&self, lesson: &dyn AnyLesson) -> Vec<FaultName> {
        self.interventions
            .iter()
            .filter_map(|(_, intervention)| fault_name(lesson, intervention))
            .collect()
    }

    /// Returns the run with the parameters of `settings`, whose nodes are `cast`. It lacks the
    /// interventions that name a node that `cast` does not have.
    pub(super) fn under(&self, settings: &Link, cast: &[NodeInfo]) -> Scenario {
        let namesake = |target: &Target| {
            let code = &self.cast[target.node()?.index()].code;
            cast.iter().position(|it| it.code == *code).map(|index| NodeId(index as u16).into())
        };
        let translate = |(time, intervention): &(Time, AnyIntervention)| {
            // A partition that has lost some of its nodes would be another fault.
            let shared = intervention.map_targets(&|it| namesake(it).map(|_| it.clone()))?;
            Some((*time, intervention.map_targets(&namesake).filter(|_| shared == *intervention)?))
        };
        Scenario {
            base: Link { params: settings.params.clone(), ..self.base.clone() },
            cast: cast.to_vec(),
            interventions: self.interventions.iter().filter_map(translate).collect(),
        }
    }
}

fn fault_name(lesson: &dyn AnyLesson, intervention: &AnyIntervention) -> Option<FaultName> {
    use MessageFault::{Delay, Drop, Duplicate, Hold};
    Some(match intervention {
        AnyIntervention::Crash(_) | AnyIntervention::CrashAfter(..) => ("crash", "crashes"),
        AnyIntervention::Pause(_) => ("pause", "pauses"),
        AnyIntervention::Partition(_) => ("split of the network", "splits of the network"),
        AnyIntervention::CutConnections(..) => ("one-way cut", "one-way cuts"),
        AnyIntervention::SetClock(..) => ("wrong clock", "wrong clocks"),
        AnyIntervention::SetFsyncLatency(_, Some(_)) => ("slow disk", "slow disks"),
        AnyIntervention::MessageFault(_, Drop) => ("lost message", "lost messages"),
        AnyIntervention::MessageFault(_, Duplicate) => ("repeated message", "repeated messages"),
        AnyIntervention::MessageFault(_, Hold | Delay(_)) => ("late message", "late messages"),
        AnyIntervention::Command(_, verb, _) => {
            lesson.fault_commands().iter().find(|(it, _)| it == verb)?.1
        }
        _ => return None,
    })
}
