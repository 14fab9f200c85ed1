//! The pictures of **All values** for Raft's timeout, cluster size and replication.

use super::{
    NODES, QUIET, alert_query, code, crashes, settled_us, tell_alert, tell_pause, tolerated, voters,
};
use lesson::Values;
use lesson::kit::trade_offs::{Column, Figure, FigureUnit, Picture, Statistic};
use lesson::text::pluralize;

/// The pause that the picture of the timeout tries, in milliseconds.
const TRIED_PAUSE_MS: u64 = 500;

pub(super) fn timeout_picture(values: &Values) -> Picture {
    let size = if voters(values) > 2 {
        format!("your {} nodes", voters(values))
    } else {
        "3 nodes, the fewest that can replace a leader".to_string()
    };
    let assumes = format!(
        "{size}. Either the leader crashes, or each node in turn pauses. Short timeouts also \
         shorten heartbeats and long delays."
    );
    let lasting = |pause_ms: u64| {
        let heartbeat_ms = values.span("heartbeat").0.div_ceil(1_000).max(50);
        format!("election={}ms", (pause_ms + heartbeat_ms).next_multiple_of(50).min(2_000))
    };
    let reason = "It covers the pause and one heartbeat. More only delays the next leader.";
    Picture::new(timeout_columns, assumes)
        .setting_values("50ms 150ms 250ms 350ms 450ms 550ms 1050ms 2s")
        .base_query(if voters(values) > 2 { "" } else { "nodes=3&standby=0" })
        .with_assumption(
            "latency",
            "Jitter",
            &[("constant", "none"), ("uniform", "some"), ("exponential", "heavy")],
        )
        .need("Quick takeover, pauses of up to 100\u{a0}ms", lasting(100), reason)
        .need("Keep a leader that pauses for 500\u{a0}ms", lasting(TRIED_PAUSE_MS), reason)
        .need("Keep a leader that pauses for 1\u{a0}s", lasting(1_000), reason)
}

fn timeout_columns(values: &Values) -> Vec<Column> {
    // The leader depends on the seed, so every node takes a turn.
    let pause = |index: u32| {
        let at = settled_us(values) / 1_000 + u64::from(index) * (TRIED_PAUSE_MS + 50);
        format!("{at}ms.pause.{0}~{1}ms.resume.{0}", code(index), at + TRIED_PAUSE_MS)
    };
    let pauses: Vec<String> = (0..voters(values)).map(pause).collect();
    let pauses = format!("skip=all&do={}", pauses.join("~"));
    let (wait, elections) = (
        Figure::metric("election_ms", FigureUnit::Millis),
        Figure::metric("leaders", FigureUnit::Number),
    );
    let label = "Chance of a needless election from a 500\u{a0}ms pause";
    vec![
        Column::new(
            "takeover",
            "Wait for a new leader after a crash",
            "workload=election",
            20,
            wait,
        ),
        Column::new("needless", label, pauses, 50 / voters(values), elections)
            .statistic(Statistic::Share(|leaders| leaders > 1.0))
            .possible_if(values.span("election").0 < TRIED_PAUSE_MS * 1_000)
            .with_failure_demo(
                |it| it > 1.0,
                "Each node in turn pauses for 500\u{a0}ms.",
                tell_pause,
            ),
    ]
}

pub(super) fn size_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let size = voters(values);
        let query = |count| format!("{QUIET}&{}", crashes(size, count, settled_us(values)));
        let answered = Figure::metric("answered", NODES).more_is_better();
        let title = "Half of the nodes or more crash, then Sensor 1 sends an alert.";
        vec![
            Column::new("crashes", "Crashed nodes that an alert survives", "", 1, answered)
                .passing_streak((1..=tolerated(values) + 1).map(query).collect(), |it| it > 0.0)
                .with_failure_demo(|it| it == 0.0, title, tell_alert),
            messages_column(),
        ]
    };
    Picture::new(columns, "Raft, in which every node votes. Messages include heartbeats.")
        .setting_values("1 2 3 4 5 6 7 8 9")
        .base_query("replication=raft&standby=0")
}

/// The steady workload sends 100 readings.
fn messages_column() -> Column {
    let each = Figure::metric("messages", FigureUnit::Number).scaled_by(0.01);
    let query = "workload=steady&sensors=1&latency=constant";
    Column::new("messages", "Messages for each sensor reading", query, 1, each)
}

pub(super) fn replication_picture(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let stopped = Figure::facts("machine-stops", NODES).more_is_better();
        let wait = Figure::metric("answer_ms", FigureUnit::Millis);
        vec![
            Column::new(
                "stopped",
                "An alert stops the machine on",
                alert_query(values),
                1,
                stopped,
            ),
            Column::new("wait", "Wait for the answer", alert_query(values), 1, wait),
            messages_column(),
        ]
    };
    let nodes = pluralize(values.count("nodes"), "node");
    Picture::new(columns, format!("your {nodes}, constant delays, no standby and no crash."))
}
