//! The prepared runs: the experiments, the parameter sweeps of **Many runs**, and the defaults of
//! **Measure**.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "other-user",
        "A session protects only its own user",
        "Both users reload at Node C before the change arrives. Ana’s read waits for Elm St, but \
         Ben gets Oak St at once.",
        "latency=constant&skip=all&do=100ms.save.Ana.elm~150ms.reload.Ana.C~200ms.reload.Ben.C",
    ),
    Experiment::claim(
        2,
        "leader-reads",
        "Every read goes to the leader",
        "All three reloads return Elm St after 20 ms, but the followers take none of the load.",
        "reads=leader",
    ),
    Experiment::claim(
        2,
        "wait-for-all",
        "The leader waits for every follower",
        "Ben sees Elm St without a session. Watch Ana’s phone: saving takes 530\u{a0}ms, because \
         the leader waits for the slow Node C. With asynchronous replication, it would take \
         20\u{a0}ms.",
        "replication=sync&reads=any&latency=constant&skip=all&\
         do=0.delay.A-C.1.500ms~100ms.save.Ana.elm~700ms.reload.Ben.C",
    ),
    Experiment::claim(
        2,
        "follower-down",
        "One crashed follower stops synchronous writes",
        "Nodes A and B store Elm St, but the leader waits for Node C, so Ana gets no answer. With \
         semi-synchronous replication, saving would take 230 ms.",
        "replication=sync&latency=constant&skip=all&do=50ms.crash.C~100ms.save.Ana.elm",
    ),
    Experiment::claim(
        2,
        "safe-but-stale",
        "A change is on two nodes, and a read still misses it",
        "The leader confirms Elm St once Node B has it. Ben then asks Node C and sees Oak St.",
        "replication=semi&latency=constant&skip=all&\
         do=0.delay.A-C.1.500ms~100ms.save.Ana.elm~400ms.reload.Ben.C",
    ),
    Experiment::claim(
        3,
        "safe-failover",
        "With a second copy, a failover loses nothing",
        "Only Node C gets Elm St before the leader crashes. It reports the highest position, so \
         the manager promotes it, and Ana sees Elm St.",
        "replication=semi&latency=constant&skip=all&\
         do=0.drop.A-B.1~100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M~700ms.reload.Ana.B",
    ),
    Experiment::claim(
        4,
        "stay-available",
        "In a partition, two leaders both confirm a write",
        "Both users hear “Saved”, because an asynchronous leader waits for no follower. Watch \
         Node A after the network heals: it discards Elm St.",
        STAY_AVAILABLE,
    ),
    Experiment::claim(
        4,
        "stay-consistent",
        "In a partition, the old leader cannot confirm",
        "Node A reaches no follower, so Ana gets no answer, and only Ben hears “Saved”. No saved \
         change is lost, but reads on Ana’s side could still be stale.",
        STAY_CONSISTENT,
    ),
    Experiment::mistake(
        "no-fencing",
        "Without fencing, a follower serves two leaders",
        "Node A misses the new epoch, and Node C still acknowledges its write. Both users hear \
         “Saved”, but the new leader never stores Elm St.",
        "replication=semi&latency=constant&off=fence&skip=all&\
         do=50ms.cut.M-A~100ms.failover.M~100ms.save.Ana.elm~200ms.save.Ben.pine",
    ),
    Experiment::mistake(
        "first-reply",
        "Promoting the first node to reply loses a change",
        "Only Node C gets Elm St before the leader crashes. Node B replies first and is promoted, \
         so Node C has to discard the change.",
        "replication=semi&latency=constant&off=promote-newest&skip=all&\
         do=0.drop.A-B.1~100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M~700ms.reload.Ana.B",
    ),
];

// These two experiment queries have names because the story's last chapter also links to them.

pub(crate) const STAY_AVAILABLE: &str = "latency=constant&skip=all&\
    do=50ms.split.A,Ana~100ms.failover.M~200ms.save.Ana.elm~200ms.save.Ben.pine~600ms.heal";
pub(crate) const STAY_CONSISTENT: &str = "replication=semi&latency=constant&skip=all&\
    do=50ms.split.A,Ana~100ms.failover.M~200ms.save.Ana.elm~200ms.save.Ben.pine~600ms.heal";

/// The headings in the list of experiments. Each has the id of the first experiment under it.
pub(crate) const TOPICS: &[Phrase] = &[
    phrase("other-user", "Stale reads", "Who sees a change, and what does that cost?"),
    phrase("safe-failover", "Failover and partitions", "Which saved changes survive?"),
];

const MODES: &[Setting] = &[
    Setting { name: "asynchronous", link: "replication=async" },
    Setting { name: "semi-synchronous", link: "replication=semi" },
    Setting { name: "synchronous", link: "replication=sync" },
];

pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "stale",
        title: "How often is a reload stale?",
        watch: "Ana reloads at a random follower 100 ms after “Saved”, without a session. Waiting \
                for one of the two followers only halves her risk.",
        claim_number: 2,
        base_query: "workload=reload&reads=any&latency=exponential&timeout=60s",
        over: "lag",
        values: &["50ms", "100ms", "200ms", "400ms", "800ms"],
        x_scale: AxisScale::Log,
        declared_series: MODES,
        plots: &[Plot::share("stale")],
        seeds: 200,
    },
    Sweep {
        name: "latency",
        title: "What does saving cost?",
        watch: "More followers make a semi-synchronous save faster, because it waits for the \
                fastest one. A synchronous save waits for the slowest.",
        claim_number: 2,
        base_query: "workload=reload&latency=exponential&timeout=60s",
        over: "nodes",
        values: &["2", "3", "4", "5"],
        x_scale: AxisScale::Linear,
        declared_series: MODES,
        plots: &[Plot::of("save_latency_ms")],
        seeds: 200,
    },
    Sweep {
        name: "lost",
        title: "How many saved changes does a failover lose?",
        watch: "Ana saves 20 times per second until the leader is cut off. Asynchronous \
                replication loses every change that was still on its way.",
        claim_number: 3,
        base_query: "workload=writes&latency=constant&timeout=60s",
        over: "lag",
        values: &["25ms", "100ms", "200ms", "400ms"],
        x_scale: AxisScale::Linear,
        declared_series: MODES,
        plots: &[Plot::of("lost_writes")],
        seeds: 40,
    },
];

/// The defaults of **Measure**: the setting to compare, and the settings under which to
/// measure.
pub(crate) const STUDY: StudyDefaults = StudyDefaults {
    compared_setting: Some("replication"),
    many_runs_query: "workload=reload&latency=exponential",
};
