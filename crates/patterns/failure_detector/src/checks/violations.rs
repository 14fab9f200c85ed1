//! The sentences that describe a violation of one of the monitor's guarantees, or say why it does
//! not apply.

/// Reasons why a guarantee does not apply to these settings or cannot be evaluated in this run.
pub(crate) mod unless {
    use crate::engine::message::{GATEWAY, MONITOR, ORCHESTRATOR, STANDBY, name};
    use sim::{NodeId, Span};

    pub(crate) const NO_FAILOVER: &str = "without failover, clients wait for the restart";
    pub(crate) const ONLY_ALERTS: &str = "the on-call team is alerted, and nothing else happens";
    pub(crate) const SLOW_OR_CRASHED: &str = "a slow service cannot be told from a crashed one";
    pub(crate) const SHORT_TIMEOUT: &str = "the timeout is no longer than the heartbeat interval";
    pub(crate) const NO_MARGIN: &str = "without a margin, any unusually long gap is suspected";
    pub(crate) const LOW_THRESHOLD: &str =
        "the threshold is so low that the model expects at least 1 gap in 10 to reach it";
    pub(crate) const NO_PAUSE_GUARD: &str =
        "the monitor cannot tell why it hears nothing, and does not allow for its own pauses";
    pub(crate) const HIDDEN_PAUSE: &str =
        "no timer became due during a pause of the monitor, so it looked like a network delay";
    pub(crate) const NOT_REPLACED_YET: &str =
        "the run ended before the monitor had heard from a new instance";
    pub(crate) const NOTHING_CRASHES: &str = "no service has to crash";
    pub(crate) const CLOCK_SET_BACK: &str =
        "the monitor's clock was set back, and silences are measured by it";
    pub(crate) const MONITOR_IS_DOWN: &str = "the monitor was not running at the end";
    pub(crate) const MONITOR_IS_PAUSED: &str =
        "the monitor was still collecting garbage at the end";
    pub(crate) const NOT_MOVED_YET: &str =
        "the run ended before the gateway had confirmed its last order";
    pub(crate) const COLLECTING: &str = "it is still collecting garbage";
    pub(crate) const NO_PHI: &str = "a monitor with a timeout computes no φ";

    fn in_sentence(node: NodeId) -> String {
        match node {
            MONITOR => "the monitor".to_string(),
            GATEWAY => "the gateway".to_string(),
            ORCHESTRATOR => "the orchestrator".to_string(),
            STANDBY => "the standby".to_string(),
            service => name(service),
        }
    }

    pub(crate) fn not_running(node: NodeId) -> String {
        format!("{} is not running", in_sentence(node))
    }

    pub(crate) fn cannot_reach(from: NodeId, to: NodeId) -> String {
        format!("{} cannot reach {}", in_sentence(from), in_sentence(to))
    }

    pub(crate) fn no_way_back(obstacle: &str) -> String {
        format!("the standby is not running, and the traffic cannot move back while {obstacle}")
    }

    pub(crate) fn unserved(service: NodeId, obstacle: &str) -> String {
        format!("{} is not served at the end, and {obstacle}", name(service))
    }

    pub(crate) fn too_early(service: NodeId, needed: Span) -> String {
        format!("the run ended before {} had been silent for {needed}", name(service))
    }
}

/// Descriptions of violated guarantees.
pub(crate) mod broken {
    use crate::checks::history::Violation;
    use crate::engine::message::{Site, name};
    use crate::text::format_level;
    use sim::{NodeId, Span};

    pub(crate) fn rises(service: NodeId, silence: Span, level: f64, before: f64) -> String {
        format!(
            "after {silence} of silence φ of {} would be {}, and shortly before it was {}",
            name(service),
            format_level(level),
            format_level(before)
        )
    }

    pub(crate) fn reset(service: NodeId, level: f64) -> String {
        format!("{} has just been heard from, and its φ is {}", name(service), format_level(level))
    }

    pub(crate) fn exactly(service: NodeId, silence: Span, needed: Span) -> String {
        format!(
            "{} was suspected after {silence} of silence, but the threshold is reached after \
             {needed}",
            name(service)
        )
    }

    pub(crate) fn not_suspected(service: NodeId, silence: Span) -> String {
        format!("{} has been silent for {silence} and is not suspected", name(service))
    }

    pub(crate) fn awake(service: NodeId, silence: Span, needed: Span) -> String {
        format!(
            "{} is suspected after {silence} of silence, as soon as the monitor resumes. The \
             threshold is reached after {needed}",
            name(service)
        )
    }

    pub(crate) fn distorted(service: NodeId, silence: Span, limit: Span) -> String {
        format!(
            "{} is suspected after only {silence} of silence, because the monitor has learned gaps \
             from its own pause. Without them it would have waited {limit}",
            name(service)
        )
    }

    pub(crate) fn suspected_after_pause(service: NodeId) -> String {
        format!("{} is alive, and is suspected after a pause of the monitor", name(service))
    }

    pub(crate) fn violation(kind: &Violation) -> String {
        match kind {
            Violation::Learnt { service, gap } => {
                format!("the gap of {gap} was an outage of {}, and it is learnt", name(*service))
            }
            Violation::Stale { service, number } => {
                format!("heartbeat {number} of {} counts again", name(*service))
            }
            Violation::Unfounded { service } => {
                format!("traffic moves away from {}, which is not suspected", name(*service))
            }
        }
    }

    pub(crate) fn latest(service: NodeId, site: Site) -> String {
        let destination = match site {
            Site::Own => "to the service itself",
            Site::Standby => "to the standby",
        };
        format!("the traffic of {} goes {destination}, against the latest order", name(service))
    }

    pub(crate) fn complete(service: NodeId) -> String {
        format!("{} has crashed and is not suspected", name(service))
    }

    pub(crate) fn served(service: NodeId) -> String {
        format!("the clients of {} get no answers", name(service))
    }

    pub(crate) fn accurate(service: NodeId, silence: Span) -> String {
        format!("{} was only silent, for {silence}", name(service))
    }

    pub(crate) const PROGRESS: &str = "no crash has been found";
}
