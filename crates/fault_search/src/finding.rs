//! A failing run that the search found, and the faults in it.

use crate::lesson::AnyLesson;
use crate::link::Link;
use crate::link::intervention::split_time;
use crate::live::{FaultName, MODE};
use crate::run::trace::PropertyStatus;
use crate::run::trial::Breach;
use crate::sim::time::Time;
use serde::{Deserialize, Serialize};

/// The start of the `note=` that marks a link as a finding. The guarantee's name follows.
pub const FOUND: &str = "breaks.";

/// A shortened run that breaks a guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Finding {
    /// The run, at the moment of the violation. It is a run of free play, unless the guarantee is
    /// judged at the end of a run or the run follows the story's script.
    pub link: Link,
    /// The guarantee's name.
    pub guarantee: String,
    /// The description of the violation.
    pub why: String,
    /// Number of faults in the run, without those of the story's script.
    pub faults: usize,
}

impl Finding {
    pub(super) fn new(lesson: &dyn AnyLesson, run: &Link, breach: &Breach) -> Finding {
        if breach.is_final {
            return Finding::recorded(lesson, run, breach);
        }
        let mut link = run.clone().with_param(MODE.0, Some(MODE.1));
        // A later intervention only kept the run going, which free play does anyway.
        link.acts.retain(|text| split_time(text).is_some_and(|(time, _)| time <= breach.time));
        link.at = Some(breach.time.max(Time(1)).exact().to_string());
        Finding::at(lesson, link, breach)
    }

    /// Returns a finding that opens as a recorded run, at the event of the violation.
    pub(super) fn recorded(lesson: &dyn AnyLesson, run: &Link, breach: &Breach) -> Finding {
        let trace = lesson.run(run);
        let verdict = trace.verdicts.iter().find(|it| it.name == breach.guarantee);
        let event = match verdict.map(|it| &it.standing) {
            Some(PropertyStatus::Broken(event, _)) => *event,
            _ => trace.last(),
        };
        Finding::at(lesson, Link { at: Some(event.to_string()), ..run.clone() }, breach)
    }

    fn at(lesson: &dyn AnyLesson, mut link: Link, breach: &Breach) -> Finding {
        link.notes = vec![format!("{FOUND}{}", breach.guarantee)];
        let (guarantee, why) = (breach.guarantee.to_string(), breach.why.clone());
        Finding { faults: faults_of(lesson, &link.acts).len(), link, guarantee, why }
    }

    /// Returns a key that is lower for a run that is easier to follow.
    pub(super) fn size(&self) -> (usize, usize) {
        (self.link.acts.len() + 2 * self.faults, self.faults)
    }

    /// Whether the run is so short that looking for a simpler one is not worth the wait.
    pub(super) fn is_simple(&self) -> bool {
        self.faults <= 1 && self.link.acts.len() <= 3
    }
}

/// Returns the kind of each fault among `interventions`. Requests and repairs are left out.
pub fn faults_of(lesson: &dyn AnyLesson, interventions: &[String]) -> Vec<FaultName> {
    let fault = |text: &String| {
        let (_, rest) = split_time(text)?;
        Some(match rest.split('.').next()? {
            "crash" => ("crash", "crashes"),
            "pause" => ("pause", "pauses"),
            "split" => ("split of the network", "splits of the network"),
            "cut" => ("one-way cut", "one-way cuts"),
            "clock" => ("wrong clock", "wrong clocks"),
            "disk" if !rest.ends_with("normal") => ("slow disk", "slow disks"),
            "drop" => ("lost message", "lost messages"),
            "dup" => ("repeated message", "repeated messages"),
            "hold" | "delay" => ("late message", "late messages"),
            verb => lesson.fault_commands().iter().find(|(it, _)| *it == verb)?.1,
        })
    };
    interventions.iter().filter_map(fault).collect()
}
