//! The explanations, shown to learners, of why the monitor and the gateway need each of their
//! rules.

pub const RULES: &[(&str, &str)] = &[
    (
        "first-heartbeat",
        "A service that crashes before its first heartbeat would never be missed. So Akka assumes \
         that one came when it was due (RemoteWatcher, source).",
    ),
    (
        "newer-only",
        "A copy of a heartbeat shows that the network works, not that the service does.",
    ),
    (
        "skip-outage",
        "One long gap makes σ huge, and the next crash is found much later. So Akka leaves out the \
         first gap after a failure (PhiAccrualFailureDetector, source).",
    ),
    (
        "sigma-floor",
        "In a quiet network σ gets close to 0, and every small delay looks like a crash. Akka has \
         the same floor, called min-std-deviation.",
    ),
    (
        "true-tail",
        "1 − cdf subtracts two nearly equal numbers. From φ = 16 on the result is 0, and φ is \
         infinite (Goldberg 1991).",
    ),
    (
        "own-pause",
        "A paused monitor hears no service, and then reads many heartbeats at once. So Cassandra \
         and ScyllaDB mark no node down after a pause of their own of more than 5 s (ScyllaDB \
         issue 957, 2016).",
    ),
    (
        "two-thresholds",
        "A failover that comes too early is expensive. In 2018, 43 s without a connection and an \
         automatic failover cost GitHub a day of degraded service (GitHub 2018).",
    ),
    (
        "repeat-orders",
        "A lost order cannot be told from a slow one, so the monitor repeats it until it is \
         confirmed.",
    ),
    (
        "latest-order",
        "Messages overtake each other. Without a number, a late Fail over would take the traffic \
         away again.",
    ),
    (
        "ready-first",
        "Without this rule, clients could be sent to a standby that is down, and one failure would \
         become two.",
    ),
];
