//! Computes the metrics of a run, such as the time that participants spend in doubt. Also has the
//! formulas that predict the cost of a transfer without failures: messages, forced writes and time
//! to commit. The labels are in `text/metrics.rs`. The sweeps that plot the metrics are in
//! `activities/experiments.rs`.
//!
//! In basic two-phase commit, the time to commit has two parts:
//!
//! 1. The coordinator sends PREPARE to its n participants, and waits for the slowest vote. Each of
//!    these round trips includes one forced write (fsync) at the participant.
//! 2. The coordinator makes a forced write of its own. This write is the commit point.

use super::balances::{Banks, bank_states, initial_total};
use super::decisions::outcome;
use super::history::TxHistory;
use super::{transit, wait_times};
use crate::engine::participant::{Bank, Stage};
use crate::engine::record::{Decision, Task, Tx};
use crate::{Mistake, TwoPhaseCommit, Variant, text};
use lesson::statement::Unit::{Count, Dollars, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Latency, Metric, Run, TheoreticalMean};
use sim::{Span, Time};

/// The sentences that report metrics in a run's verdict and in the goals of exercises.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("committed", Count("transfer", "transfers"), "the bank committed {}")
        .if_zero("no transfer has been committed yet"),
    metric_statement("aborted", Count("transfer", "transfers"), "the bank aborted {}")
        .if_zero("no transfer has been aborted yet"),
    metric_statement(
        "undecided",
        Count("prepared change", "prepared changes"),
        "the run ends with {} still in doubt",
    )
    .if_zero("no participant is left in doubt at the end"),
    metric_statement(
        "longest_doubt_ms",
        Millis,
        "the longest time that a participant was in doubt is {}",
    )
    .if_zero("no participant has been in doubt yet"),
    metric_statement("in_no_account", Dollars, "{} is missing from the accounts at the end")
        .if_zero("no money is missing from the accounts at the end"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("no transaction began", &["messages", "forced_writes"]),
    ("the coordinator announced no COMMIT", &["commit_ms"]),
    ("no transfer was committed on every node", &["everywhere_ms"]),
    ("no audit finished", &["audit"]),
];

/// Returns the metrics of a run.
pub(crate) fn metrics(lesson: &TwoPhaseCommit, run: &Run<'_, TwoPhaseCommit>) -> Vec<Metric> {
    let history = run.world.history();
    let end = run.event_times.last().copied().unwrap_or(Time(0));
    let banks = bank_states(lesson, run.world);
    let with_outcome = |decision: Decision| {
        let transfers = history.transactions().filter(|(_, it)| it.task == Task::Transfer);
        transfers.filter(move |(tx, it)| outcome(lesson, run.world, *tx, it) == Some(decision))
    };
    let per_transaction = |total: u64| match history.transactions().count() {
        0 => None,
        count => Some(total as f64 / count as f64),
    };
    let mut until_announced = Vec::new();
    let mut until_everywhere = Vec::new();
    for (tx, tx_history) in with_outcome(Decision::Commit) {
        let elapsed = |time: Time| time.since(tx_history.began).as_ms();
        if let Some((time, Decision::Commit)) = tx_history.verdict {
            until_announced.push(elapsed(time));
        }
        if is_applied_everywhere(&banks, tx, tx_history) {
            until_everywhere.extend(tx_history.applied.map(elapsed));
        }
    }
    let doubt = wait_times::in_doubt(history, &banks, end);
    let queued = wait_times::queued(history, end);
    let total = |spans: &[Span]| Some(Span(spans.iter().map(|span| span.0).sum()).as_ms());
    let longest = |spans: &[Span]| Some(spans.iter().max().map_or(0.0, |span| span.as_ms()));
    let open: usize = banks.iter().map(|(_, bank)| undecided(bank)).sum();
    let balances: i64 = banks.iter().map(|(_, bank)| bank.balance).sum();
    let lowest = history.lowest_balance().map_or(lesson.balance, |it| it.min(lesson.balance));
    let dollars = |sum: i64| sum as f64;
    let values = [
        Some(with_outcome(Decision::Commit).count() as f64),
        Some(with_outcome(Decision::Abort).count() as f64),
        per_transaction(run.costs.messages),
        per_transaction(run.costs.forced_writes),
        mean(&until_announced),
        mean(&until_everywhere),
        total(&doubt),
        longest(&doubt),
        total(&queued),
        longest(&queued),
        Some(open as f64),
        Some(dollars(transit::total(lesson, run.world, run.envelopes))),
        history.audits().last().map(|sum| dollars(*sum)),
        Some(dollars(lowest)),
        Some(dollars(initial_total(lesson) - balances)),
    ];
    let figures = text::METRICS.iter().zip(values);
    figures.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

fn mean(values: &[f64]) -> Option<f64> {
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

fn is_applied_everywhere(banks: &Banks<'_>, tx: Tx, tx_history: &TxHistory) -> bool {
    let mut participants = banks.iter().filter(|(id, _)| tx_history.changes.contains_key(id));
    participants.all(|(_, bank)| bank.done.get(&tx) == Some(&Decision::Commit))
}

/// Returns the number of prepared transactions without a decision. Reads the log, because a node
/// may have forgotten them.
fn undecided(bank: &Bank) -> usize {
    let is_preparing = |tx: &Tx| bank.held.get(tx).is_some_and(|it| it.stage == Stage::Preparing);
    bank.log.undecided.iter().filter(|tx| !is_preparing(tx)).count()
}

/// Returns the expected maximum of `n` round-trip times, in units of the mean one-way delay.
///
/// Delays are uniform between 0.5 and 1.5 times the mean, so a round-trip time has a triangular
/// distribution between 1 and 3. If F is its CDF, the expected maximum is 3 − ∫ Fⁿ over that range.
pub(crate) fn expected_max_round_trip(n: u32) -> f64 {
    // Split the integral at a round-trip time of 2. Let u be the distance from the nearer end of
    // the range. The lower half, `rising`, has F = u²/2. The upper half, `falling`, has F = 1 −
    // u²/2 and is expanded with the binomial theorem.
    let mut power = 1.0;
    let mut falling = 0.0;
    let mut binomial = 1.0;
    for k in 0..=n {
        falling += binomial * power / f64::from(2 * k + 1);
        power *= -0.5;
        binomial *= f64::from(n - k) / f64::from(k + 1);
    }
    let rising = power.abs() * 2.0 / f64::from(2 * n + 1);
    3.0 - rising - falling
}

/// Returns the predicted metrics of a transfer that commits without failures or retransmissions
/// (Mohan, Lindsay and Obermarck 1986; Skeen 1981). The result is empty if the settings do not
/// ensure such a transfer.
pub(crate) fn expected(lesson: &TwoPhaseCommit) -> Vec<TheoreticalMean> {
    let n = u32::from(lesson.participants);
    let trip = match lesson.latency {
        Latency::Constant => 2.0,
        Latency::Uniform => expected_max_round_trip(n),
        // Exponential delays are unbounded, so a reply can always be late enough to cause a retry,
        // which the prediction does not model.
        Latency::Exponential => return Vec::new(),
    };
    let (delay, force) = (lesson.delay.as_ms(), lesson.force.as_ms());
    let timeout_ms = lesson.vote_timeout.min(lesson.retry).as_ms();
    let is_failure_free = lesson.mistake == Mistake::None
        && lesson.off.is_empty()
        && lesson.concurrent == 1
        && lesson.amount <= lesson.balance
        && 3.0 * delay + force < timeout_ms;
    if !is_failure_free {
        return Vec::new();
    }
    let n = f64::from(n);
    let (messages, forced, commit) = match lesson.variant {
        Variant::None => (2.0 * n, n, None),
        // A node that receives money gets two requests, credit and release, and forces two records.
        // Steps run sequentially, so the latency uses the mean delay, not the maximum.
        Variant::Saga => {
            let recipients = (n - 1.0).min(lesson.amount as f64);
            let commit = n * (2.0 * delay + force) + 2.0 * force;
            (2.0 * (n + recipients), 2.0 + n + recipients, Some(commit))
        }
        Variant::Basic | Variant::PresumedAbort | Variant::Cooperative => {
            (4.0 * n, 1.0 + 2.0 * n, Some(trip * delay + 2.0 * force))
        }
        // PRECOMMIT adds one round, and a forced write at every node.
        Variant::ThreePhase => (6.0 * n, 2.0 + 3.0 * n, Some(2.0 * trip * delay + 4.0 * force)),
    };
    // With a replicated coordinator, each backup coordinator adds an ACCEPT message, its reply and
    // a forced write.
    let backups = f64::from(lesson.coordinators) - 1.0;
    let (messages, forced) = (messages + 2.0 * backups, forced + backups);
    let commit = commit.filter(|_| !lesson.is_replicated());
    let theory = |metric, mean, derivation| TheoreticalMean { metric, mean, derivation };
    let mut all = vec![
        theory("messages", messages, text::COUNT_FORMULA),
        theory("forced_writes", forced, text::COUNT_FORMULA),
    ];
    let derivation = match lesson.variant {
        Variant::Saga => text::SEQUENTIAL_FORMULA,
        _ => text::PARALLEL_FORMULA,
    };
    all.extend(commit.map(|mean| theory("commit_ms", mean, derivation)));
    all
}
