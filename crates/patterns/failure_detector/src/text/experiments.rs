//! The titles and hints of the experiments in which a central monitor detects failures. Also has
//! the text of the parameter sweeps and the headings in the list of experiments. Those cover SWIM
//! too.

use crate::lesson::{Phrase, phrase};

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "crash-found",
        "A crash is found at the time worked out beforehand",
        "Heartbeats come exactly once a second, so σ is at its floor of 100 ms. Watch the last \
         one: φ = 8 is reached 1.561201 s after it, to the microsecond.",
    ),
    phrase(
        "crash-exponential",
        "Cassandra's formula finds the same crash much later",
        "It assumes that long gaps are common, so φ = 8 takes 18.42 mean gaps. Watch the \
         suspicion: it comes 18.42 s after the last heartbeat.",
    ),
    phrase(
        "jitter-timeout",
        "On a jittery connection, a fixed timeout is often wrong",
        "Service 1 is alive all the time. Watch it between 15 s and 75 s: a timeout of 1.6 s \
         suspects it again and again.",
    ),
    phrase(
        "jitter-phi",
        "On the same connection, φ adapts",
        "Until 22\u{a0}s the heartbeats arrive at the same times as with the timeout, whose first \
         false alarm then restarts the service. The more uneven the gaps get, the larger σ is, and \
         the more slowly φ rises.",
    ),
    phrase(
        "alert-only",
        "Between the thresholds there is an alert, but no failover",
        "A late heartbeat of Service 2 brings φ over 3, but not to 8. Watch the monitor at 4.9 s: \
         it alerts the on-call team, and the traffic stays where it is.",
    ),
    phrase(
        "low-threshold",
        "A low threshold finds crashes early and is often wrong",
        "At φ = 1, 1 gap in 10 is long enough for a suspicion. Measure many seeds, and look at the \
         false alarms and at the time from crash to suspicion.",
    ),
    phrase(
        "high-threshold",
        "A high threshold is hardly ever wrong, but late",
        "Until 7.8\u{a0}s the heartbeats arrive at the same times as with φ = 1, where a false \
         alarm then restarts the service. A monitor that waits longer is wrong less often, and it \
         finds the crash later.",
    ),
    phrase(
        "unlike-connections",
        "Two connections are noisy, and one timeout is for all",
        "Watch a timeout of 2 s suspect the jittery Services 1 and 2 again and again. A longer one \
         would be slow on the calm connections too. Under Measure, the sweep “When φ beats a \
         timeout” compares it with φ.",
    ),
    phrase(
        "alike-connections",
        "If all connections are alike, a timeout is as good",
        "One number fits every connection all day, so there is nothing to learn. Over many runs φ \
         raises more false alarms here than an equally fast timeout.",
    ),
    phrase(
        "lost-heartbeats",
        "Lost heartbeats make the detection slower",
        "1 heartbeat in 4 is lost, so the gaps get longer and more uneven. Watch how late the \
         crash of Service 1 is found. Thanks to the acceptable pause of 3 s the monitor learns \
         these gaps.",
    ),
    phrase(
        "outage",
        "A long outage does not delay the next detection",
        "Service 1 is down for 20 s and comes back. Watch its second crash at 50 s: the monitor \
         finds it as fast as the first.",
    ),
    phrase(
        "monitor-paused",
        "A monitor that was paused for 5 s suspects no service",
        "Watch the monitor resume at 10.2 s. It finds its own timers late, so it knows that it was \
         paused itself, and it suspects no service.",
    ),
    phrase(
        "with-failover",
        "With failover, clients wait for seconds",
        "The restart takes 30 s, but the standby answers as soon as the monitor suspects the \
         crash. Over a year with 30 crashes clients wait for about 2 minutes: 99.9996% \
         availability.",
    ),
    phrase(
        "restart-alone",
        "Without failover, clients wait for the restart",
        "The same crash, but no standby answers until the new instance runs. Over the same year \
         clients wait for about 45 minutes: 99.99% availability.",
    ),
    phrase(
        "skip-outage",
        "Broken rule: an outage joins the statistics",
        "The monitor learns one gap of 20 s. Watch the second crash at 50 s: it takes many times \
         as long to find as the first.",
    ),
    phrase(
        "own-pause",
        "Broken rule: a paused monitor suspects every service",
        "The monitor resumes at 10.2 s and looks at its clock before it reads its messages. Watch \
         it suspect all four services at once.",
    ),
    phrase(
        "true-tail",
        "Broken rule: the tail is computed as 1 − cdf",
        "The two numbers are nearly equal, so from φ = 16 on nothing is left of their difference, \
         and φ is infinite. Watch the moment of the suspicion: it is not the right one.",
    ),
    phrase(
        "newer-only",
        "Broken rule: a repeated heartbeat counts again",
        "4 of 10 heartbeats arrive twice, and each copy makes a gap of almost nothing. The mean \
         falls and σ grows, so the statistics describe no real network.",
    ),
    phrase(
        "two-thresholds",
        "Broken rule: an alert causes a failover",
        "The connection of Service 2 is only slow. Watch the monitor at 4.9 s: it moves the \
         traffic of a live service and has it restarted.",
    ),
    phrase(
        "calm-crash",
        "Is φ both faster and less often wrong than a timeout?",
        "Two of four connections are jittery, and a service on a calm one crashes. Watch how much \
         silence φ = 4 allows each service. Under Measure, the sweep “When φ beats a timeout” \
         compares many runs.",
    ),
    phrase(
        "jittery-crash",
        "Does φ beat a timeout if a jittery service crashes?",
        "Two of four connections are jittery, and a service on one of them crashes. Watch how much \
         silence φ = 4 allows it. Under Measure, the sweep “When φ beats a timeout” compares many \
         runs.",
    ),
];

/// Headings that group the experiments, each keyed by the id of its first experiment.
pub const TOPICS: &[Phrase] = &[
    phrase(
        "crash-found",
        "Timeouts and thresholds",
        "Every detector trades fast detection against false alarms.",
    ),
    phrase(
        "unlike-connections",
        "Bad connections, outages and pauses",
        "A monitor can learn from some gaps, and has to ignore others.",
    ),
    phrase(
        "constant-load",
        "SWIM: large groups without a monitor",
        "Members ping each other and pass the news on.",
    ),
    phrase(
        "others-reach-it",
        "SWIM: avoiding false alarms",
        "Other members try too, and a suspect gets time to answer.",
    ),
    phrase("with-failover", "Failover", "A standby shortens the time that clients have to wait."),
    phrase("skip-outage", "Break a rule of the monitor", "Each run switches off one line."),
    phrase("own-incarnation", "Break a rule of SWIM", "Each run switches off one line."),
    phrase("calm-crash", "φ against a timeout", "Some connections are jittery, and some are calm."),
];

/// Parameter sweeps: the title of each, and a hint on what to watch.
pub const SWEEPS: &[Phrase] = &[
    phrase(
        "threshold",
        "A lower threshold is faster and more often wrong",
        "Delays are exponential, so heartbeats come unevenly. A lower threshold finds a crash \
         sooner and suspects live services more often (Hayashibara and others 2004).",
    ),
    phrase(
        "probing",
        "What watching costs in a growing group",
        "A member pings one other in each period, so its load is the same in a group of any size. \
         A crash waits about 1.58 periods for its first ping. Heartbeats to all cost a message for \
         every other member.",
    ),
    phrase(
        "relays",
        "What it is worth to ask others",
        "Some messages are lost, and all members are alive. Each further member that is asked has \
         its own way there and back, so fewer live members seem dead.",
    ),
    phrase(
        "downtime",
        "What a crash costs the clients",
        "A service crashes, and each model notices it in its own time. With a standby, clients \
         wait until then. Without one they also wait for the start, which takes 30 s.",
    ),
    phrase(
        "uneven",
        "When φ beats a timeout",
        "Two of four connections are jittery, and a service on a calm or a jittery one crashes. \
         φ = 4 is both faster and less often wrong than a timeout of 2 s only if the jitter is \
         large and the crash is on a calm connection.",
    ),
];
