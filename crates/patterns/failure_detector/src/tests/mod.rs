//! Tests of the φ accrual detector. Many of them check a claim (a numbered statement about the
//! pattern), by running its experiments or by averaging over many seeds. Claims 9 to 12 are about
//! SWIM and are tested in `swim/`.

mod algorithm;
mod availability;
mod chart;
mod checker;
mod clock_jumps;
mod comparison;
mod first_heartbeat;
mod free_play;
mod own_pause;
mod quality;
mod sentences;
mod story;
mod story_oracles;
mod sweep_results;
#[cfg(test)]
pub(crate) mod swim;
mod swim_checker;
mod vectors;
mod verdicts;

use super::FailureDetector;
use crate::checks::guarantees::{
    ACCURATE, AWAKE, COMPLETE, EXACTLY, FOUNDED, LEARNT, NEWER, PROGRESS, RISES, SERVED,
};
use crate::engine::gaps::Gaps;
use crate::engine::message::Note;
use crate::engine::phi;
use lesson::Lesson;
use lesson::run::Trace;
use sim::random::{Random, StreamPurpose, uniform_fraction};
use sim::{NodeId, Span, Time};
use testing::{
    assert_holds, assert_no_violations, assert_violated, badges, experiment, metric, notes,
    promised,
};

testing::use_library!(failure_detector);

pub(super) fn run(query: &str) -> Trace {
    testing::run::<FailureDetector>(query)
}

pub(super) fn mean(query: &str, name: &str, seeds: u64) -> f64 {
    testing::mean::<FailureDetector>(query, name, seeds)
}

/// Runs the experiment `id`.
fn run_experiment(id: &str) -> Trace {
    run(experiment::<FailureDetector>(id))
}

/// Returns the indices of the events that have a note with the id `fact`, in order.
pub(super) fn events(trace: &Trace, fact: &str) -> Vec<u32> {
    let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    (0..=trace.last()).filter(has_fact).collect()
}

/// Returns the time at which `fact` is first reported.
#[track_caller]
fn first_time_of(trace: &Trace, fact: &str) -> Time {
    let first = events(trace, fact).first().copied();
    trace.record(first.unwrap_or_else(|| panic!("nothing {fact}"))).time
}

/// Returns the number of notes that report `fact`.
pub(super) fn count(trace: &Trace, fact: &str) -> usize {
    let notes = trace.records.iter().flat_map(|record| &record.notes);
    notes.filter(|note| note.fact_id == fact).count()
}

/// Returns, for each suspicion of a crash, how long the monitor had not heard from the service.
fn silences(query: &str) -> Vec<Span> {
    let all = notes::<FailureDetector>(query).into_iter();
    let silences = all.filter_map(|(_, _, note)| match note {
        Note::Suspected { silence, .. } => Some(silence),
        _ => None,
    });
    silences.collect()
}

#[test]
fn claim_1_a_crash_is_found_at_the_closed_form_time() {
    let trace = run_experiment("crash-found");
    // The last heartbeat before the crash at 20 s leaves at 19.5 s and arrives at 19.52 s. The mean
    // gap is 1 s and σ is at its floor of 0.1 s. φ reaches 8 at 5.612001244 σ above the mean, which
    // is a silence of 1.561201 s.
    assert_eq!(first_time_of(&trace, "suspects"), Time(19_520_000 + 1_561_201));
    assert_eq!(silences(experiment::<FailureDetector>("crash-found")), [Span(1_561_201)]);
    assert_eq!(metric(&trace, "detection_ms"), Some(1_081.201));
    assert_holds(&trace, EXACTLY);
    assert_holds(&trace, COMPLETE);
    let trace = run_experiment("crash-exponential");
    assert_eq!(first_time_of(&trace, "suspects"), Time(19_520_000 + 18_420_681));
}

/// Covers several heartbeat intervals and models, including runs in which σ, the standard deviation
/// of the gaps between heartbeats, is far above `sigma_min`.
#[test]
fn every_model_suspects_at_its_closed_form_time() {
    for (heartbeat, heartbeats) in
        [(50_000_u64, 100_u64), (250_000, 12), (1_000_000, 5), (5_000_000, 3)]
    {
        for phi in [0.5, 1.0, 8.0, 16.0] {
            let stop = heartbeat * heartbeats + heartbeat / 2 + 40_000;
            let base = format!(
                "services=1&latency=constant&delay=20ms&workload=empty&heartbeat={heartbeat}us&\
                 phi={phi}&sigma_min=10ms&timeout=7s"
            );
            let mut gaps = Gaps::around(Span(heartbeat));
            (0..heartbeats).for_each(|_| gaps.push(Span(heartbeat), 100));
            let (mean, sigma) = (gaps.mean_us(), gaps.variance_us2().sqrt().max(10_000.0));
            for (model, us) in [
                ("normal", mean + sigma * phi::normal_at(phi)),
                ("logistic", mean + sigma * phi::logistic_at(phi)),
                ("exponential", mean * phi * std::f64::consts::LN_10),
                ("timeout", 7e6),
            ] {
                // Skip a threshold that is reached within one heartbeat interval, because it raises
                // a false alarm before the crash.
                if us <= heartbeat as f64 {
                    continue;
                }
                let trace = run(&format!("{base}&model={model}&do={stop}us.stop.S1"));
                let last = heartbeat * heartbeats + heartbeat / 2 + 20_000;
                let found = first_time_of(&trace, "suspects").0 - last;
                assert_eq!(found, us.ceil() as u64, "{model} {heartbeat} {phi}");
            }
        }
    }
}

#[test]
fn claim_2_a_timeout_is_wrong_where_phi_adapts() {
    let (fixed, adapts) = (run_experiment("jitter-timeout"), run_experiment("jitter-phi"));
    assert!(metric(&fixed, "false_alarms") >= Some(5.0));
    assert_eq!(metric(&adapts, "false_alarms"), Some(0.0));
    assert_violated(&fixed, ACCURATE);
    let jitter = "services=2&workload=empty&action=alert&jitter=350ms&do=15s.jitter.S1~75s.calm.S1";
    let fixed = mean(&format!("{jitter}&model=timeout&timeout=1.6s"), "false_alarms", 60);
    let adapts = mean(jitter, "false_alarms", 60);
    assert!(adapts * 5.0 < fixed, "φ {adapts}, timeout {fixed}");
}

/// Each pair of experiments compares two detector settings on the same heartbeats, until a false
/// alarm restarts the service. Also checks the time of that alarm, which the descriptions state to
/// a tenth of a second.
#[test]
fn heartbeats_are_the_same_until_the_first_false_alarm() {
    let heard = |id: &str, until: Time| -> Vec<(Time, NodeId)> {
        let all = notes::<FailureDetector>(experiment::<FailureDetector>(id)).into_iter();
        let heard = all.filter_map(|(time, _, note)| match note {
            Note::Heard { service, .. } => Some((time, service)),
            _ => None,
        });
        heard.take_while(|(time, _)| *time < until).collect()
    };
    for (id, other, tenths) in
        [("jitter-phi", "jitter-timeout", 220), ("high-threshold", "low-threshold", 78)]
    {
        let alarm = first_time_of(&run_experiment(other), "suspects");
        assert_eq!((alarm.0 + 50_000) / 100_000, tenths, "{id} says when");
        assert_eq!(heard(id, alarm), heard(other, alarm), "{id}");
    }
}

#[test]
fn claim_3_between_the_thresholds_there_is_an_alert_but_no_failover() {
    let trace = run_experiment("alert-only");
    assert_eq!(metric(&trace, "alerts"), Some(1.0));
    assert_eq!(count(&trace, "suspects"), 0);
    assert_eq!(count(&trace, "failover"), 0);
    assert_eq!(metric(&trace, "downtime_ms"), Some(0.0));
    assert_holds(&trace, FOUNDED);
}

#[test]
fn claim_6_lost_heartbeats_slow_down_detection() {
    let probe = "services=1&workload=probe&action=alert&pause=3s";
    let detection_ms: Vec<f64> = [0, 10, 25, 40]
        .iter()
        .map(|loss| mean(&format!("{probe}&loss={loss}%"), "detection_ms", 80))
        .collect();
    assert!(detection_ms.is_sorted_by(|a, b| a + 300.0 < *b), "{detection_ms:?}");
    let trace = run_experiment("lost-heartbeats");
    assert!(metric(&trace, "detection_ms") > Some(6_000.0), "4 s without loss");
}

#[test]
fn claim_7_an_outage_is_not_sampled() {
    let silences = silences(experiment::<FailureDetector>("outage"));
    assert_eq!(silences, [Span(1_561_201); 2], "as fast as before");
    assert_holds(&run_experiment("outage"), LEARNT);
    let polluted = run_experiment("skip-outage");
    assert!(metric(&polluted, "detection_ms") > Some(5_000.0), "the mean of 1 s and many");
}

#[test]
fn claim_8_a_paused_monitor_suspects_no_service() {
    let trace = run_experiment("monitor-paused");
    assert_eq!(count(&trace, "was-paused"), 1);
    assert_eq!(metric(&trace, "false_alarms"), Some(0.0));
    assert_holds(&trace, AWAKE);
    let unguarded = run_experiment("own-pause");
    assert_eq!(metric(&unguarded, "false_alarms"), Some(4.0), "everybody");
    // A `pause` fault, as opposed to the monitor's `freeze` command, causes no false alarm either.
    // Nor does a forward clock jump.
    for intervention in ["5200ms.pause.M~10200ms.resume.M", "5200ms.clock.M.5s,100%"] {
        let trace = run(&format!("workload=empty&do={intervention}"));
        assert_eq!(metric(&trace, "false_alarms"), Some(0.0), "{intervention}");
        assert_no_violations(&trace);
    }
}

#[test]
fn a_real_death_is_found_after_a_pause_of_the_monitor() {
    let trace = run("workload=empty&do=6s.stop.S2~6100ms.freeze.M.5000");
    assert_eq!(metric(&trace, "false_alarms"), Some(0.0));
    assert_eq!(metric(&trace, "detected"), Some(1.0));
    assert_no_violations(&trace);
}

#[test]
fn every_broken_rule_breaks_a_guarantee() {
    for (id, guarantee) in [
        ("skip-outage", LEARNT),
        ("own-pause", AWAKE),
        ("true-tail", EXACTLY),
        ("true-tail", RISES),
        ("newer-only", NEWER),
        ("two-thresholds", FOUNDED),
    ] {
        let trace = run_experiment(id);
        assert_violated(&trace, guarantee);
        assert_eq!(promised(&trace, guarantee), Ok(()), "{id}");
        let link = experiment::<FailureDetector>(id);
        let mistake = link.split('&').find(|part| part.starts_with("mistake=")).expect("a rule");
        assert_no_violations(&run(&link.replace(mistake, "mistake=none")));
    }
}

/// Traffic returns to the restarted service, even if the messages that order the failover and the
/// failback are lost or duplicated.
#[test]
fn the_dispatcher_converges_despite_loss_and_duplication() {
    for seed in 0..effort::cases(60) {
        let trace = run(&format!(
            "services=2&workload=empty&loss=30%&dup=30%&latency=exponential&pause=3s&\
             do=10s.stop.S1~60s.calm.S2&seed={seed}"
        ));
        assert_no_violations(&trace);
        assert!(metric(&trace, "downtime_ms") < Some(30_000.0), "seed {seed}");
        let gateway = &badges(&trace)[1];
        assert_eq!(gateway, "", "seed {seed}: traffic is where it was");
        assert!(count(&trace, "runs") > 0, "seed {seed}");
    }
}

/// A rebooted machine starts its process by itself, so the orchestrator need not restart it.
#[test]
fn a_machine_that_crashes_comes_back() {
    let trace = run("services=1&workload=empty&do=10s.crash.S1~20s.restart.S1");
    assert_eq!(metric(&trace, "detected"), Some(1.0));
    assert_eq!(metric(&trace, "needless"), Some(0.0));
    assert_eq!(count(&trace, "failback"), 1);
    let progress = testing::verdict_status(&trace, PROGRESS);
    assert!(matches!(progress, lesson::run::trace::VerdictStatus::Reached(_)), "{progress:?}");
    assert_holds(&trace, SERVED);
}

/// φ is calibrated: with independent, normally distributed gaps of known mean and σ, one gap in
/// 10^x is long enough for φ to exceed x.
#[test]
fn phi_is_calibrated_for_normal_gaps() {
    const GAPS: u32 = 1_000_000;
    let mut rng = Random::stream(9, StreamPurpose::Test, [0; 3]);
    let mut normal = || {
        // Box–Muller transform.
        let (u, v) = (uniform_fraction(&mut rng), uniform_fraction(&mut rng));
        libm::sqrt(-2.0 * libm::log(u)) * libm::cos(std::f64::consts::TAU * v)
    };
    let thresholds = [0.5, 1.0, 1.5, 2.0, 2.5, 3.0, 3.5];
    let mut beyond = [0_u32; 7];
    for _ in 0..GAPS {
        let gap = 1_000.0 + 100.0 * normal();
        let level = phi::normal((gap - 1_000.0) / 100.0);
        for (count, threshold) in beyond.iter_mut().zip(thresholds) {
            *count += u32::from(level > threshold);
        }
    }
    for (count, threshold) in beyond.iter().zip(thresholds) {
        let expected = libm::pow(10.0, -threshold) * f64::from(GAPS);
        let error = (f64::from(*count) - expected).abs() / expected.sqrt();
        assert!(error < 4.0, "φ {threshold}: {count} of {expected:.0}, {error:.1} σ");
    }
}

#[test]
fn heartbeats_are_counted_once_a_period() {
    let trace = run("workload=empty&services=3&do=100s.calm.S1");
    let messages = metric(&trace, "messages").expect("heartbeats");
    assert!((messages - 1.0).abs() < 0.02, "{messages}");
    let heard = count(&trace, "heard-first") + count(&trace, "heard");
    assert!((300..330).contains(&heard), "{heard} heartbeats in 107 s");
}

#[test]
fn measured_detection_time_matches_theory() {
    for model in ["normal", "logistic", "exponential", "timeout", "adaptive"] {
        let query = format!("services=1&workload=probe&latency=constant&model={model}&after=30s");
        let typed: Vec<(String, String)> = query
            .split('&')
            .filter_map(|part| part.split_once('='))
            .map(|(name, value)| (name.to_string(), value.to_string()))
            .collect();
        let detector = FailureDetector::new(&FailureDetector::params().resolve(&typed).0);
        let expected = (FailureDetector::CHECKS.theory)(&detector)[0].mean;
        let measured = mean(&query, "detection_ms", effort::cases(200));
        // The crash time is uniform within a heartbeat interval of 1000 ms. Allow three standard
        // errors over 200 seeds: 3 · 1000 / √12 / √200 = 61 ms.
        assert!(
            (measured - expected).abs() < effort::tolerance(62.0),
            "{model}: {measured} ≠ {expected}"
        );
    }
}

/// The chart shows the exact φ at every moment, including between events.
#[test]
fn the_chart_is_continuous_between_heartbeats() {
    let trace = run("services=1&latency=constant&workload=empty&do=20s.crash.S1");
    // From the last heartbeat, at 19.52 s, to the moment of suspicion and beyond.
    let grid: Vec<Time> = (0..=300).map(|step| Time(19_520_000 + 8_000 * step)).collect();
    let curve = &trace.curves(0, &grid)[0];
    let dots = curve.samples.iter().filter_map(|dot| Some((dot.time, dot.value?)));
    let dots: Vec<(Time, f64)> = dots.filter(|dot| dot.0 > grid[0]).collect();
    assert!(dots.len() >= 300, "{} samples", dots.len());
    for (time, value) in dots {
        let y = (time.0 as f64 - 19_520_000.0 - 1e6) / 1e5;
        let expected = phi::normal(y);
        assert!((value - expected).abs() < 1e-9, "{time}: {value} ≠ {expected}");
    }
}

#[test]
fn the_displayed_tail_matches_phi() {
    let trace = run("services=1&latency=constant&workload=empty&do=20s.crash.S1");
    let shown = trace.distribution(0, 0, events(&trace, "suspects")[0]).expect("gaps");
    assert_eq!(shown.tail_start, Some(1.561201));
    assert!(shown.tail_caption.contains("= 1.0 × 10⁻⁸, so φ = 8.0"), "{}", shown.tail_caption);
    // The density integrates to 1 over the plotted range, because the tail that lies outside it is
    // below 10⁻⁸.
    let width = shown.fitted_density[1].0 - shown.fitted_density[0].0;
    let all: f64 = shown.fitted_density.iter().map(|(_, density)| density * width).sum();
    assert!((all - 1.0).abs() < 1e-6, "{all}");
}

/// `tests/wasm.rs` asserts the same fingerprint in a browser.
#[test]
fn phi_is_bit_identical_across_platforms() {
    assert_eq!(phi::fingerprint(), 0xa4939bea061c9d11);
}
