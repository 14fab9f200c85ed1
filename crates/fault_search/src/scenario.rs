//! [`Scenario`], a run whose interventions are typed values. It is read from a link once, and
//! written as a link once.

use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::{Act, Target};
use lesson::live::FaultName;
use lesson::run::limits::ACTS_MAX;
use lesson::run::trace::Actor;
use lesson::run::trial::Trial;
use sim::fault::{MessageFault, MessageName};
use sim::sorted::sort_by_key;
use sim::time::{NodeId, Time};

/// The settings and interventions of a run.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// The run without `acts`.
    pub base: Link,
    /// The nodes under the settings of `base`.
    pub cast: Vec<Actor>,
    /// The interventions.
    pub acts: Vec<(Time, Act)>,
}

impl Scenario {
    /// Reads the interventions that the run of `link` has. A mistyped one is no part of that run,
    /// whose trace has a complaint about it.
    pub fn parse(lesson: &dyn AnyLesson, link: &Link, cast: &[Actor]) -> Scenario {
        let commands = lesson.commands(&lesson.params().resolve(&link.params).0);
        let parse = |text: &String| Act::parse_live(&commands, cast, text).ok();
        let acts = link.acts.iter().take(ACTS_MAX).filter_map(parse).collect();
        Scenario { base: Link { acts: Vec::new(), ..link.clone() }, cast: cast.to_vec(), acts }
    }

    /// Returns the link of the run.
    pub fn link(&self) -> Link {
        let mut link = self.base.clone();
        link.acts.extend(self.acts.iter().map(|(time, act)| act.text_at(*time, &self.cast)));
        link
    }

    /// Returns the same settings with other interventions.
    pub fn with_acts(&self, acts: Vec<(Time, Act)>) -> Scenario {
        Scenario { base: self.base.clone(), cast: self.cast.clone(), acts }
    }

    /// Moves each fault that waits for its message to the time at which that message is `sent`.
    /// This can change the run, so the caller has to check the result.
    pub fn with_faults_at_sending(&self, sent: impl Fn(MessageName) -> Option<Time>) -> Scenario {
        let mut moved = self.clone();
        for (time, act) in &mut moved.acts {
            if let Act::Message(name, _) = act
                && let Some(sent) = sent(*name)
            {
                *time = sent.max(*time);
            }
        }
        sort_by_key(&mut moved.acts, |(time, _)| *time);
        moved
    }

    /// Starts the run in `trial`. Returns false if the pattern refuses one of the interventions.
    pub fn start(&self, trial: &mut dyn Trial) -> bool {
        trial.restart(&self.base);
        self.acts.iter().filter(|(time, act)| !trial.post(*time, act)).count() == 0
    }

    /// Returns the kind of each fault. Requests and repairs are left out.
    pub fn faults(&self, lesson: &dyn AnyLesson) -> Vec<FaultName> {
        self.acts.iter().filter_map(|(_, act)| fault_name(lesson, act)).collect()
    }

    /// Returns the run with the parameters of `settings`, whose nodes are `cast`. It lacks the
    /// interventions that name a node that `cast` does not have.
    pub(super) fn under(&self, settings: &Link, cast: &[Actor]) -> Scenario {
        let namesake = |target: &Target| {
            let code = &self.cast[target.node()?.index()].code;
            cast.iter().position(|it| it.code == *code).map(|index| NodeId(index as u16).into())
        };
        let translate = |(time, act): &(Time, Act)| {
            // A partition that has lost some of its nodes would be another fault.
            let shared = act.map_targets(&|it| namesake(it).map(|_| it.clone()))?;
            Some((*time, act.map_targets(&namesake).filter(|_| shared == *act)?))
        };
        Scenario {
            base: Link { params: settings.params.clone(), ..self.base.clone() },
            cast: cast.to_vec(),
            acts: self.acts.iter().filter_map(translate).collect(),
        }
    }
}

fn fault_name(lesson: &dyn AnyLesson, act: &Act) -> Option<FaultName> {
    use MessageFault::{Delay, Drop, Duplicate, Hold};
    Some(match act {
        Act::Crash(_) | Act::CrashAfter(..) => ("crash", "crashes"),
        Act::Pause(_) => ("pause", "pauses"),
        Act::Split(_) => ("split of the network", "splits of the network"),
        Act::Cut(..) => ("one-way cut", "one-way cuts"),
        Act::Clock(..) => ("wrong clock", "wrong clocks"),
        Act::Disk(_, Some(_)) => ("slow disk", "slow disks"),
        Act::Message(_, Drop) => ("lost message", "lost messages"),
        Act::Message(_, Duplicate) => ("repeated message", "repeated messages"),
        Act::Message(_, Hold | Delay(_)) => ("late message", "late messages"),
        Act::Command(_, verb, _) => lesson.fault_commands().iter().find(|(it, _)| it == verb)?.1,
        _ => return None,
    })
}
