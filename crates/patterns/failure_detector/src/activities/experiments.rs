//! The experiments and their headings, the parameter sweeps, and the defaults of the **Compare
//! settings** and **Many runs** panels.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments, in the order of their topics.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "crash-found",
        "A crash is found at the time worked out beforehand",
        "Heartbeats come exactly once a second, so σ is at its floor of 100 ms. Watch the last \
         one: φ = 8 is reached 1.561201 s after it, to the microsecond.",
        "services=1&latency=constant&workload=empty&do=20s.crash.S1",
    ),
    Experiment::claim(
        1,
        "crash-exponential",
        "Cassandra's formula finds the same crash much later",
        "It assumes that long gaps are common, so φ = 8 takes 18.42 mean gaps. Watch the \
         suspicion: it comes 18.42 s after the last heartbeat.",
        "services=1&latency=constant&workload=empty&model=exponential&do=20s.crash.S1",
    ),
    Experiment::claim(
        2,
        "jitter-timeout",
        "On a jittery connection, a fixed timeout is often wrong",
        "Service 1 never crashes. Watch it between 15\u{a0}s and 75\u{a0}s: a timeout of \
         1.6\u{a0}s suspects it again and again.",
        "services=2&workload=empty&model=timeout&timeout=1.6s&jitter=350ms&seed=2&\
         do=15s.jitter.S1~75s.calm.S1",
    ),
    Experiment::claim(
        2,
        "jitter-phi",
        "On a jittery connection, φ adapts",
        "On this jittery connection, a fixed timeout of 1.6\u{a0}s often suspects the live Service \
         1. Watch the chart of its gaps from 15\u{a0}s on: the more they vary, the longer the \
         monitor waits before a failover.",
        "services=2&workload=empty&jitter=350ms&seed=2&do=15s.jitter.S1~75s.calm.S1",
    ),
    Experiment::claim(
        3,
        "alert-only",
        "Between the thresholds there is an alert, but no failover",
        "A late heartbeat of Service 2 brings φ over 3, but not to 8. Watch the monitor at 4.9 s: \
         it alerts the on-call team, and the traffic stays where it is.",
        "workload=empty&do=4100ms.slow.S2~6100ms.calm.S2",
    ),
    Experiment::claim(
        4,
        "low-threshold",
        "A low threshold finds crashes early and is often wrong",
        "At φ = 1, 1 gap in 10 is long enough for a suspicion. Measure many seeds, and look at the \
         false alarms and at the time from crash to suspicion.",
        "phi=1&services=1&workload=probe&latency=exponential&delay=300ms",
    ),
    Experiment::claim(
        4,
        "high-threshold",
        "A high threshold is hardly ever wrong, but late",
        "The monitor suspects a crash only at φ = 12, so it waits out every late heartbeat. Watch \
         how long the clients get no answer when Service 1 really crashes, after a minute.",
        "phi=12&services=1&workload=probe&latency=exponential&delay=300ms",
    ),
    Experiment::claim(
        5,
        "unlike-connections",
        "Two connections are noisy, and one timeout is for all",
        "Watch a timeout of 2 s suspect the jittery Services 1 and 2 again and again. A longer one \
         would be slow on the calm connections too. Under Measure, the sweep “When φ beats a \
         timeout” compares it with φ.",
        "model=timeout&timeout=2s&action=alert&workload=probe&jitter=400ms&\
         do=0.jitter.S1~0.jitter.S2",
    ),
    Experiment::claim(
        5,
        "alike-connections",
        "If all connections are alike, a timeout is as good",
        "One number fits every connection all day, so φ gains nothing by adapting. Watch φ raise \
         false alarms that an equally fast timeout avoids in this run.",
        "action=alert&workload=probe&services=2&latency=exponential&delay=250ms&phi=4",
    ),
    Experiment::claim(
        6,
        "lost-heartbeats",
        "Lost heartbeats make the detection slower",
        "1 heartbeat in 4 is lost, so the gaps get longer and more uneven. Watch how late the \
         crash of Service 1 is found. Thanks to the acceptable pause of 3 s the monitor learns \
         these gaps.",
        "services=1&workload=probe&loss=25%&pause=3s&action=alert&seed=3",
    ),
    Experiment::claim(
        7,
        "outage",
        "A long outage does not delay the next detection",
        "Service 1 is down for 20 s and comes back. Watch its second crash at 50 s: the monitor \
         finds it as fast as the first.",
        "services=1&latency=constant&workload=empty&action=alert&\
         do=15s.stop.S1~35s.restore.S1~50s.stop.S1~90s.restore.S1",
    ),
    Experiment::claim(
        8,
        "monitor-paused",
        "A monitor that was paused for 5 s suspects no service",
        "Watch the monitor resume at 10.2 s. It finds its own timers late, so it knows that it was \
         paused itself, and it suspects no service.",
        "workload=empty&do=5200ms.freeze.M.5000",
    ),
    Experiment::claim(
        9,
        "constant-load",
        "With SWIM, a member sends two messages per period",
        "A ping and an ack, in a group of 20 as in a group of 200. Change the number of members, \
         and look at the messages per member and period.",
        "detector=swim&members=20&periods=10&skip=all",
    ),
    Experiment::claim(
        9,
        "all-to-all",
        "If all send heartbeats to all, the load grows with the group",
        "Each of 20 members sends 19 heartbeats a period, 380 in all. With twice as many members \
         there are four times as many messages.",
        "detector=swim&probe=everybody&members=20&periods=10&skip=all",
    ),
    Experiment::claim(
        10,
        "first-probe",
        "A crash is pinged within 1.58 periods on average",
        "Even in a very large group, it takes no longer. Measure many seeds, and look at the time \
         from the crash to the first ping.",
        "detector=swim&probe=random&members=50&periods=12&skip=all&do=2s.crash.M50",
    ),
    Experiment::claim(
        10,
        "to-the-last",
        "From a crash to the last member that hears of it",
        "One member finds no answer and suspects a crash, and others confirm it. The news travels \
         on pings and acks, until all members know.",
        "detector=swim&skip=all&do=2s.crash.M8",
    ),
    Experiment::claim(
        11,
        "others-reach-it",
        "If a connection is broken, other members still reach it",
        "Members 1 and 2 cannot talk to each other, and there is no time to refute. Watch the \
         ping-req: others pass the ping on, and the ack back.",
        "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal",
    ),
    Experiment::claim(
        11,
        "nobody-asked",
        "If no other member is asked, a live one is declared dead",
        "Members 1 and 2 cannot talk to each other, and ask k = 0 others for help. The first to \
         ping the other takes the broken connection for a crash, and the news spreads.",
        "detector=swim&suspicion=0&k=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal",
    ),
    Experiment::claim(
        12,
        "slow-refutes",
        "A member that was paused refutes the suspicion",
        "Member 3 is paused for three periods and suspected. Watch it at 5 s: it reads that in its \
         messages and raises its incarnation.",
        "detector=swim&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    Experiment::claim(
        12,
        "no-time",
        "Without time to refute, a paused member is declared dead",
        "Member 3 is paused, and is declared dead before it can answer. It resumes at 5\u{a0}s, \
         hears of that a second later, and starts as a new instance.",
        "detector=swim&suspicion=0&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    Experiment::claim(
        12,
        "partition",
        "After a partition, both sides find each other again",
        "Each side declares the other one dead. Now and then a member pings one of the dead. Watch \
         what happens after 45 s, when all connections work again.",
        "detector=swim&skip=all&do=2s.split.M1,M2,M3,M4.M5,M6,M7,M8~45s.heal~90s.heal",
    ),
    Experiment::claim(
        13,
        "with-failover",
        "With failover, clients wait for seconds",
        "The restart takes 30\u{a0}s, but the standby takes over once the monitor suspects the \
         crash. Clients wait 1.15\u{a0}s. With 30 such crashes a year, that is 35\u{a0}s: 99.9999% \
         availability.",
        "services=1&workload=empty&start=30s&do=20s.stop.S1",
    ),
    Experiment::claim(
        13,
        "restart-alone",
        "Without failover, clients wait for the restart",
        "Service 1 crashes, and no standby answers until the new instance runs. Clients wait \
         31\u{a0}s. With 30 such crashes a year, that is about 16 minutes: 99.997% availability.",
        "services=1&workload=empty&start=30s&action=restart&do=20s.stop.S1",
    ),
    Experiment::mistake(
        "skip-outage",
        "Broken rule: an outage joins the statistics",
        "The monitor learns one gap of 21.7\u{a0}s. Watch the second crash at 50\u{a0}s: it takes \
         many times as long to find as the first.",
        "mistake=learns-outage&services=1&latency=constant&workload=empty&action=alert&\
         do=15s.stop.S1~35s.restore.S1~50s.stop.S1~90s.restore.S1",
    ),
    Experiment::mistake(
        "own-pause",
        "Broken rule: a paused monitor suspects every service",
        "The monitor resumes at 10.2 s and looks at its clock before it reads its messages. Watch \
         it suspect all four services at once.",
        "mistake=no-pause-guard&workload=empty&do=5200ms.freeze.M.5000",
    ),
    Experiment::mistake(
        "true-tail",
        "Broken rule: the tail is computed as 1 − cdf",
        "φ comes from the tiny chance that a gap lasts so long, the tail of the bell curve. Watch \
         φ near 16: that chance is rounded to 0, so φ jumps to infinity. The suspicion comes \
         7\u{a0}ms late, which is too little to see.",
        "mistake=naive-tail&phi=16&services=1&latency=constant&workload=empty&do=20s.crash.S1",
    ),
    Experiment::mistake(
        "newer-only",
        "Broken rule: a repeated heartbeat counts again",
        "Some heartbeats arrive twice, and each copy makes a gap of almost nothing. The mean falls \
         and σ grows, so the statistics describe no real network.",
        "mistake=counts-duplicates&dup=40%&workload=empty&services=2&do=9s.stop.S2",
    ),
    Experiment::mistake(
        "two-thresholds",
        "Broken rule: an alert causes a failover",
        "The connection of Service 2 is only slow. Watch the monitor at 4.9 s: it moves the \
         traffic of a live service and has it restarted.",
        "mistake=acts-on-alert&workload=empty&do=4100ms.slow.S2~6100ms.calm.S2",
    ),
    Experiment::mistake(
        "own-incarnation",
        "Broken rule: any member may raise an incarnation",
        "Member 3 was only paused. A member that hears it again clears it with an incarnation that \
         Member 3 has never reached.",
        "detector=swim&mistake=raise-others&skip=all&do=2s.pause.M3~4.76s.resume.M3",
    ),
    Experiment::mistake(
        "refute",
        "Broken rule: a suspicion is not refuted",
        "Member 3 is back in time and reads that it is suspected, but it does nothing. Watch it \
         being declared dead although it is alive.",
        "detector=swim&mistake=no-refutation&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    Experiment::mistake(
        "later-wins",
        "Broken rule: old news clears a suspicion",
        "Only a higher incarnation may clear the suspicion of Member 3. Watch Member 8 just after \
         5\u{a0}s: here an old ack clears it as well.",
        "detector=swim&mistake=alive-again&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    Experiment::mistake(
        "new-instance",
        "Broken rule: a member returns under its old number",
        "Member 8 was declared dead, and that is final for an instance. It comes back as the same \
         one, so the others keep telling it that it is dead.",
        "detector=swim&mistake=same-life&skip=all&do=2s.crash.M8~40s.restart.M8",
    ),
    Experiment::claim(
        5,
        "calm-crash",
        "Is φ both faster and less often wrong than a timeout?",
        "Two of four connections are jittery, and a service on a calm one crashes. Watch how much \
         silence φ = 4 allows each service. Under Measure, the sweep “When φ beats a timeout” \
         compares many runs.",
        "phi=4&jitter=400ms&workload=probe&after=30s&seed=11&do=0.jitter.S3~0.jitter.S4",
    ),
    Experiment::claim(
        5,
        "jittery-crash",
        "Does φ beat a timeout if a jittery service crashes?",
        "Two of four connections are jittery, and a service on one of them crashes. Watch how much \
         silence φ = 4 allows it. Under Measure, the sweep “When φ beats a timeout” compares many \
         runs.",
        "phi=4&jitter=400ms&workload=probe&after=30s&seed=11&do=0.jitter.S1~0.jitter.S2",
    ),
];

/// Headings that group the experiments, each keyed by the id of its first experiment.
pub(crate) const TOPICS: &[Phrase] = &[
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

/// The parameter sweeps of both detectors.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "threshold",
        title: "A lower threshold is faster and more often wrong",
        watch: "Delays are exponential, so heartbeats come unevenly. A lower threshold finds a \
                crash sooner and suspects live services more often (Hayashibara and others 2004).",
        claim_number: 4,
        base_query: "workload=probe&action=alert&services=2&after=120s&latency=exponential&\
                     delay=250ms",
        over: "phi",
        values: &["0.5", "1", "2", "3", "4", "6", "8", "12"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "normal", link: "model=normal" },
            Setting { name: "logistic", link: "model=logistic" },
            Setting { name: "exponential", link: "model=exponential" },
        ],
        plots: &[
            Plot::of("detection_ms").logarithmic(),
            Plot::of("false_alarms_per_hour").logarithmic(),
        ],
        seeds: 60,
    },
    Sweep {
        name: "probing",
        title: "What watching costs in a growing group",
        watch: "A member pings one other in each period, so its load is the same in a group of any \
                size. A crash waits about 1.58 periods for its first ping. Heartbeats to all cost \
                a message for every other member.",
        claim_number: 9,
        base_query: "detector=swim&workload=probe",
        over: "members",
        values: &["3", "5", "8", "12", "16"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "round-robin", link: "probe=round-robin" },
            Setting { name: "random", link: "probe=random" },
            Setting { name: "everybody", link: "probe=everybody" },
        ],
        plots: &[Plot::of("messages"), Plot::of("first_probe")],
        seeds: 30,
    },
    Sweep {
        name: "relays",
        title: "What it is worth to ask others",
        watch: "Some messages are lost, and all members are alive. Each further member that is \
                asked has its own way there and back, so fewer live members seem dead.",
        claim_number: 11,
        base_query: "detector=swim&workload=empty&members=20&periods=10",
        over: "k",
        values: &["0", "1", "2", "3", "4", "5"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "10 % lost", link: "loss=10%" },
            Setting { name: "20 % lost", link: "loss=20%" },
            Setting { name: "30 % lost", link: "loss=30%" },
        ],
        plots: &[Plot::of("unanswered"), Plot::of("messages")],
        seeds: 30,
    },
    Sweep {
        name: "downtime",
        title: "What a crash costs the clients",
        watch: "A service crashes, and each model notices it in its own time. With a standby, \
                clients wait until then. Without one they also wait for the start, which takes 30 \
                s.",
        claim_number: 13,
        base_query: "services=1&workload=probe&start=30s",
        over: "model",
        values: &["normal", "logistic", "exponential", "timeout", "adaptive"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "failover", link: "action=failover" },
            Setting { name: "restart", link: "action=restart" },
        ],
        plots: &[Plot::of("downtime_ms")],
        seeds: 30,
    },
    Sweep {
        name: "uneven",
        title: "When φ beats a timeout",
        watch: "Two of four connections are jittery, and a service on a calm or a jittery one \
                crashes. φ = 4 is both faster and less often wrong than a timeout of 2 s only if \
                the jitter is large and the crash is on a calm connection.",
        claim_number: 5,
        base_query: "workload=probe&action=alert&after=120s",
        over: "jitter",
        values: &["100ms", "200ms", "300ms", "400ms", "600ms"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "φ, calm", link: "phi=4&do=0.jitter.S3~0.jitter.S4" },
            Setting {
                name: "timeout, calm",
                link: "model=timeout&timeout=2s&do=0.jitter.S3~0.jitter.S4",
            },
            Setting { name: "φ, jittery", link: "phi=4&do=0.jitter.S1~0.jitter.S2" },
            Setting {
                name: "timeout, jittery",
                link: "model=timeout&timeout=2s&do=0.jitter.S1~0.jitter.S2",
            },
        ],
        plots: &[Plot::of("detection_ms"), Plot::of("false_alarms_per_hour")],
        seeds: 60,
    },
];

/// The defaults of **Measure**: the setting to compare, and the workload under which to measure.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("model"), many_runs_query: "workload=probe" };
