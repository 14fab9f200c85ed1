//! The labels of the monitor's metrics, and the formula shown beside the predicted detection time.

/// The metrics of a run, each as its name in exports and its label on the page.
pub(crate) const METRICS: &[(&str, &str)] = &[
    ("failures", "Crashes of services"),
    ("detected", "Crashes that were found"),
    ("detection_ms", "From crash to suspicion, ms"),
    ("missed_ms", "Time crashed and not suspected, ms"),
    ("alerts", "Alerts"),
    ("false_alarms", "Suspicions of live services"),
    ("false_alarms_per_hour", "False alarms per service and hour"),
    ("mistake_ms", "How long a false alarm lasts, ms"),
    ("needless", "Restarts of live services"),
    ("downtime_ms", "Clients without answers, all services, ms"),
    ("failed_requests", "Requests without an answer, at 100/s a service"),
    ("availability", "Availability, %"),
    ("messages", "Heartbeats per service and period"),
];

pub(crate) const DETECTION_FORMULA: &str = "delay + longest accepted silence − half a period";
