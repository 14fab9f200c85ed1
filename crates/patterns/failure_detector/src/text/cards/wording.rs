//! The text on the nodes' cards, badges and bars, and on the chart of the suspicion level φ. Also
//! decides when a badge shows only "φ < 1" instead of the exact level.

// The chart of φ over time.

pub(crate) mod chart {
    use crate::engine::message::name;
    use crate::{Action, text::format_level};
    use sim::{NodeId, Span};

    /// The chart's title, which also explains φ.
    pub(crate) const PHI: &str = "Suspicion φ (φ = 3: only 1 gap in 1,000 should last this long)";
    pub(crate) const SILENCE: &str = "Silence";
    pub(crate) const SHARE: &str = "Silence, in percent of the timeout learned from the gaps";
    pub(crate) const ALERT: &str = "alert";
    pub(crate) const TIMEOUT: &str = "timeout";

    /// Returns the label for what happens when a service reaches the failover threshold.
    pub(crate) fn action(action: Action) -> &'static str {
        match action {
            Action::Failover => "failover",
            Action::Restart => "restart",
            Action::Alert => "suspect",
        }
    }

    pub(crate) fn gaps(service: NodeId) -> String {
        format!("Gaps between heartbeats of {}", name(service))
    }

    /// Describes the probability that a gap between heartbeats is longer than `silence` seconds.
    pub(crate) fn tail(silence: f64, level: f64) -> String {
        format!("P(gap > {silence:.3} s) = {}, so φ = {}", probability(level), format_level(level))
    }

    pub(crate) fn of_timeout(silence: Span, limit: Span) -> String {
        format!("Silent for {silence}. The timeout is {limit}.")
    }

    /// Formats the probability 10^−φ: as a percentage if it is above 1%, otherwise in scientific
    /// notation.
    pub(crate) fn probability(phi: f64) -> String {
        if !phi.is_finite() {
            return "0".to_string();
        }
        let power = |exponent: f64| libm::exp(exponent * std::f64::consts::LN_10);
        if phi < 2.0 {
            let tenths = libm::round(1_000.0 * power(-phi)) as u32;
            return format!("{}.{}%", tenths / 10, tenths % 10);
        }
        let mut exponent = libm::ceil(phi) as u32;
        let mut tenths = libm::round(10.0 * power(f64::from(exponent) - phi)) as u32;
        if tenths == 100 {
            (exponent, tenths) = (exponent - 1, 10);
        }
        format!("{}.{} × 10⁻{}", tenths / 10, tenths % 10, superscript(exponent))
    }

    fn superscript(number: u32) -> String {
        let raised = |digit: char| match digit {
            '1' => '¹',
            '2' => '²',
            '3' => '³',
            other => char::from_u32(other as u32 + 0x2040).unwrap_or(other),
        };
        number.to_string().chars().map(raised).collect()
    }
}

// Cards.

/// Row labels and values of the cards.
pub(crate) mod card {
    use crate::FailureDetector;
    use crate::engine::message::{Level, LinkQuality, SilenceStart, Site, name};
    use crate::engine::monitor::{Confirmed, Incident, Recovered};
    use crate::engine::service::Process;
    use crate::text::format_level;
    use lesson::kit::words::pluralize;
    use sim::{NodeId, Span};

    pub(crate) const GC_PAUSE: &str = "garbage collection";
    pub(crate) const ORDERS: &str = "orders given";
    pub(crate) const PROCESS: &str = "process";
    pub(crate) const INSTANCE: &str = "instance";
    pub(crate) const SENT: &str = "heartbeats sent";
    pub(crate) const CONNECTION: &str = "connection";
    pub(crate) const SUSPICION: &str = "suspicion";
    pub(crate) const SILENT_FOR: &str = "silent for";
    pub(crate) const LAST_GAPS: &str = "last gaps, s";
    pub(crate) const GAPS_KNOWN: &str = "gaps known";
    pub(crate) const MEAN_GAP: &str = "mean gap";
    pub(crate) const SIGMA: &str = "σ";
    pub(crate) const ALERT_AFTER: &str = "alert after";
    pub(crate) const SUSPECTED_AFTER: &str = "suspected after";
    pub(crate) const WAITED: &str = "clients without answers, in all";
    pub(crate) const SERVES_FOR: &str = "answers for";
    pub(crate) const NOBODY: &str = "no clients";

    pub(crate) const ALL_TRUSTED: &str = "all trusted";
    pub(crate) const NO_TRAFFIC_MOVED: &str = "No traffic moved";
    pub(crate) const ALL_AS_DESIRED: &str = "All services running";
    pub(crate) const STANDS_BY: &str = "Stands by";
    pub(crate) const COLLECTS: &str = "collects garbage";
    pub(crate) const STARTING: &str = "starting";
    pub(crate) const CRASHED: &str = "crashed";
    pub(crate) const SLOW: &str = "slow connection";
    pub(crate) const JITTERY: &str = "jittery connection";

    /// Returns the label for the time during which a service is suspected. The diagram's bars and
    /// the chart's shading use it.
    pub(crate) fn suspected(service: NodeId) -> String {
        format!("{} suspected", name(service))
    }

    pub(crate) fn late(service: NodeId) -> String {
        format!("{} late", name(service))
    }

    pub(crate) fn moved(service: NodeId) -> String {
        format!("{} on standby", name(service))
    }

    /// Formats φ, or the elapsed percentage of a timeout.
    pub(crate) fn reading(detector: &FailureDetector, level: f64) -> String {
        if detector.model.is_graded() {
            format!("φ {}", format_level(level))
        } else {
            format!("{}%", (level * 100.0) as u64)
        }
    }

    /// Like `reading`, but for a badge. While the level is low, it shows only "φ < 1" or "< 50%",
    /// because the exact digits are noise and change at every heartbeat.
    pub(crate) fn coarse_reading(
        detector: &FailureDetector,
        level: f64,
        classification: Level,
    ) -> String {
        match (classification, detector.model.is_graded()) {
            (Level::Trusted, true) if level < 1.0 => "φ < 1".to_string(),
            (Level::Trusted, false) if level < 0.5 => "< 50%".to_string(),
            _ => reading(detector, level),
        }
    }

    pub(crate) fn count(level: Level, count: usize) -> String {
        match level {
            Level::Trusted => ALL_TRUSTED.to_string(),
            Level::Alerted => format!("{count} late"),
            Level::Suspected => format!("{count} suspected"),
        }
    }

    pub(crate) fn hears(heard: usize, services: u16) -> String {
        format!("Hears {heard} of {services}")
    }

    pub(crate) fn not_trusted(count: usize) -> String {
        format!("{count} silent too long")
    }

    pub(crate) fn standby_badge(count: usize) -> String {
        format!("{count} on standby")
    }

    pub(crate) fn at_the_standby(count: usize) -> String {
        format!("{count} sent to the standby")
    }

    pub(crate) fn to_start(count: usize) -> String {
        format!("{count} to be started")
    }

    pub(crate) fn answers_for(count: usize) -> String {
        format!("Answers for {}", pluralize(count as u64, "service"))
    }

    pub(crate) fn process(process: Process) -> &'static str {
        match process {
            Process::Running => "running",
            Process::Starting => STARTING,
            Process::Collecting => COLLECTS,
            Process::Stopped => CRASHED,
        }
    }

    pub(crate) fn connection(quality: LinkQuality) -> &'static str {
        match quality {
            LinkQuality::Calm => "normal",
            LinkQuality::Slow => "slow",
            LinkQuality::Jittery => "jittery",
        }
    }

    pub(crate) fn instance(generation: u32, state: Process) -> String {
        format!("Instance {generation}, {}", process(state))
    }

    pub(crate) fn inbox(waiting: usize) -> String {
        format!("{} waiting", pluralize(waiting as u64, "message"))
    }

    pub(crate) fn silence(reading: &str, silence: Span, since: SilenceStart) -> String {
        match since {
            SilenceStart::Heard => format!("{reading}, silent for {silence}"),
            SilenceStart::Due if silence == Span(0) => format!("{reading}, not heard yet"),
            SilenceStart::Due => format!("{reading}, first heartbeat {silence} late"),
        }
    }

    pub(crate) fn orders_for(service: NodeId) -> String {
        format!("orders for {}", name(service))
    }

    /// Describes the progress of a suspected service's recovery, such as "failover done; waits for
    /// instance 2".
    pub(crate) fn incident(incident_state: &Incident) -> String {
        let gateway = incident_state.order.as_ref().map(|order| {
            let to = match order.to {
                Site::Standby => "failover",
                Site::Own => "failback",
            };
            let done = match order.confirmed {
                Confirmed::Yes => "done",
                Confirmed::No => "ordered",
            };
            format!("{to} {done}")
        });
        let recovery = match incident_state.back {
            Recovered::No => format!("waits for instance {}", incident_state.generation + 1),
            Recovered::Yes => "a new instance is running".to_string(),
        };
        gateway.into_iter().chain([recovery]).collect::<Vec<String>>().join("; ")
    }

    pub(crate) fn sigma(measured: Span, floor: Option<Span>) -> String {
        match floor {
            Some(floor) => format!("{measured}, taken as {floor}"),
            None => measured.to_string(),
        }
    }

    pub(crate) fn served(site: Site, is_down: bool) -> String {
        let by = match site {
            Site::Own => "own clients",
            Site::Standby => "clients sent to the standby",
        };
        if is_down { format!("{by}: no answers") } else { by.to_string() }
    }

    pub(crate) fn wanted(instance: u32, reported: u32) -> String {
        format!("wanted: instance {instance} or later; reported: {reported}")
    }
}
