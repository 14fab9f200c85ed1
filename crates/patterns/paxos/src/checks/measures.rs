//! The metrics of a run, and the sentences with which exercises and trade-offs state them.

use crate::Paxos;
use crate::engine::ballot::Paint;
use crate::engine::message::Message;
use crate::settings::Settings;
use lesson::statement::Unit::{Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run};
use sim::Time;

pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("ballots", Count("ballot", "ballots"), "the robots started {}"),
    metric_statement("gold_halves", Count("half", "halves"), "the robots painted {} gold")
        .if_zero("no robot has painted gold"),
    metric_statement("purple_halves", Count("half", "halves"), "the robots painted {} purple")
        .if_zero("no robot has painted purple"),
    metric_statement("painted_ms", Millis, "a robot last painted at {}")
        .if_unmeasured("no robot has painted"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] =
    &[("no color was chosen", &["chosen_ms"]), ("no robot painted", &["painted_ms"])];

pub(crate) fn metrics(settings: &Settings, run: &Run<'_, Paxos>) -> Vec<Metric> {
    let history = run.world.history();
    let sent = run.envelopes.iter().filter(|envelope| envelope.copy_of.is_none());
    let rejects = sent.filter(|envelope| matches!(envelope.message, Message::Reject(..)));
    let tally = &history.tally.0;
    let count = |name, label, count: u32| Metric::new(name, label, Some(count.into()));
    let halves = |color| {
        let all = history.cars.values().flat_map(|car| car.halves);
        all.filter(|half| *half == Some(color)).count() as u32
    };
    let in_ms = |time: Time| time.since(Time(0)).as_ms();
    let first_chosen = tally.quorum_times.get(usize::from(settings.q2) - 1).copied();
    vec![
        count("ballots", "ballots", tally.ballots),
        count("rejects", "Rejects", rejects.count() as u32),
        count("adoptions", "adopted colors", tally.adoptions),
        count("gold_halves", "gold halves", halves(Paint::Gold)),
        count("purple_halves", "purple halves", halves(Paint::Purple)),
        Metric::new("chosen_ms", "first color chosen at (ms)", first_chosen.map(in_ms)),
        Metric::new("painted_ms", "last half painted at (ms)", tally.last_painted.map(in_ms)),
    ]
}
