//! The meaning of a fault that the reader adds to a chapter, and the nouns for the nodes.

use super::facts::Run;
use super::message_faults;
use crate::Detector;
use crate::engine::message::{FIRST, GATEWAY, MONITOR, ORCHESTRATOR, STANDBY};
use lesson::telling::FaultOrRepair::{self, Command, Crash, Pause, Restart, Split};

pub(super) const NOUNS: &[(&str, &str)] = &[
    ("Monitor", "the monitor"),
    ("Gateway", "the gateway"),
    ("Orchestrator", "the orchestrator"),
    ("Standby", "the standby"),
];

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    if let FaultOrRepair::Message(index, fault) = fault {
        return message_faults::meaning(run, *index, *fault, event);
    }
    let text = match run.settings.detector {
        Detector::Phi => with_monitor(fault),
        Detector::Swim => in_group(fault),
    };
    text.map(String::from)
}

fn with_monitor(fault: &FaultOrRepair) -> Option<&'static str> {
    Some(match fault {
        Command(_, "freeze") => {
            "While it is paused, no crash can be detected. Clients do not need it to reach a \
             running service."
        }
        Crash(MONITOR) | Pause(MONITOR) => {
            "No crash can be detected until the monitor is back. Clients do not need it to reach a \
             running service."
        }
        Crash(GATEWAY) | Pause(GATEWAY) => {
            "No client gets an answer until the gateway is back. The monitor watches only the \
             services, so it does not notice."
        }
        Crash(ORCHESTRATOR) | Pause(ORCHESTRATOR) => {
            "The orchestrator restarts services for the monitor. Until it is back, it cannot \
             replace one that is declared dead."
        }
        Crash(STANDBY) | Pause(STANDBY) => {
            "Until it is back, no spare machine can answer the clients of a failed service."
        }
        Crash(_) => {
            "Its whole machine is down, so it sends no heartbeats, and the orchestrator cannot \
             restart the service there."
        }
        Pause(_) | Command(_, "gc") => {
            "While it is paused, it answers no clients and sends no heartbeats. To the monitor, \
             that looks like a crash."
        }
        Command(_, "stop") => {
            "Its process crashes, so its heartbeats stop. Its machine stays up, and can start the \
             service again."
        }
        Restart(MONITOR) => {
            "It remembers its unfinished orders, but has lost every heartbeat and gap. So it \
             measures each silence from now on."
        }
        Restart(GATEWAY) => {
            "Requests get through again. Any order that it has missed is still lost."
        }
        Restart(id) if id.0 >= FIRST => {
            "The machine is back, and starts a new instance of the service. The monitor learns of \
             that only from a heartbeat."
        }
        Split(_) => {
            "Any heartbeat or order that has to cross the cut is lost. The clients’ requests take \
             another path, which is not cut."
        }
        _ => return None,
    })
}

fn in_group(fault: &FaultOrRepair) -> Option<&'static str> {
    Some(match fault {
        Crash(_) => "No other member is told, so the group can only find out from its silence.",
        Restart(_) => "It has forgotten its list of members, and has to find the group again.",
        Split(_) => "No message crosses the cut, so to each side the other one looks crashed.",
        _ => return None,
    })
}
