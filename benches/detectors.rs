//! Compares failure detectors by detection time and false alarms, on the same heartbeats.
//!
//! ```text
//! network    its conditions: calm, always noisy, heavy-tailed, or intermittently noisy
//! detector   φ by three models, a fixed timeout, a quantile with a margin
//! setting    thresholds 1 to 16; timeouts and margins that span the same detection times
//! ```
//!
//! `cargo bench --bench detectors` prints a table of every setting for each network. Each row is
//! compared with a fixed timeout in two ways: false alarms at equal detection time, and detection
//! time at an equal false alarm rate. Both are given as a percentage of the timeout's value.
//! Suspicions trigger no failover (`action=alert`), so all detectors judge the same heartbeats. The
//! last table estimates the downtime in a year of faults.

use lesson::{Costs, Lesson, Run, limits};
use patternscope::patterns::failure_detector::FailureDetector;
use patternscope::patterns::failure_detector::message::{Command, FIRST, LinkQuality};
use sim::simulation::SameTimePriority as When;
use sim::{Intervention, NodeId, Simulation, Span, Time};

/// Runs per setting, each with its own seed and one crash.
const SEEDS: u64 = 40;
/// Services per run. One of them crashes, and all of them can cause false alarms.
const SERVICES: u64 = 4;

/// A network and its periods of noise.
struct Network {
    name: &'static str,
    query: &'static str,
    noise: Noise,
}

#[derive(Clone, Copy, PartialEq)]
enum Noise {
    /// Conditions never change.
    Never,
    /// Calm and jittery periods of this many minutes alternate.
    Alternating(u64),
    /// Two of the four links are always jittery. In every other run, the service that crashes is
    /// behind one of them.
    HalfOfLinks,
}

const NETWORKS: &[Network] = &[
    Network { name: "calm", query: "latency=uniform&delay=20ms", noise: Noise::Never },
    Network {
        name: "noisy all day",
        query: "latency=exponential&delay=250ms",
        noise: Noise::Never,
    },
    Network { name: "heavy tails", query: "latency=pareto&delay=150ms", noise: Noise::Never },
    Network {
        name: "noisy every other minute",
        query: "jitter=400ms",
        noise: Noise::Alternating(1),
    },
    Network {
        name: "noisy every other 5 minutes",
        query: "jitter=400ms",
        noise: Noise::Alternating(5),
    },
    Network {
        name: "two links of four are noisy",
        query: "jitter=400ms",
        noise: Noise::HalfOfLinks,
    },
];

/// A detector, and its settings from fast to slow.
struct Detector {
    name: &'static str,
    settings: fn() -> Vec<String>,
}

const DETECTORS: &[Detector] = &[
    Detector { name: "timeout", settings: timeouts },
    Detector { name: "φ normal", settings: || thresholds("normal") },
    Detector { name: "φ logistic", settings: || thresholds("logistic") },
    Detector { name: "φ exponential", settings: || thresholds("exponential") },
    Detector { name: "adaptive", settings: margins },
];

fn thresholds(model: &str) -> Vec<String> {
    (1..=16).map(|phi| format!("model={model}&phi={phi}")).collect()
}

fn timeouts() -> Vec<String> {
    let ms = (0..24).map(|step| 1_050 + 50 * step + 12 * step * step);
    ms.map(|ms| format!("model=timeout&timeout={ms}ms")).collect()
}

fn margins() -> Vec<String> {
    (0..16).map(|step| format!("model=adaptive&margin={}", step * 15)).collect()
}

/// The measured quality of one setting.
#[derive(Clone, Copy)]
struct Quality {
    /// Time from the crash to the suspicion, in seconds.
    detection_s: f64,
    /// False alarms per service and hour.
    alarms_per_hour: f64,
    /// Duration of a false alarm, in seconds.
    mistake_s: f64,
}

fn detector(query: &str) -> FailureDetector {
    let part = |part: &str| part.split_once('=').map(|(a, b)| (a.to_string(), b.to_string()));
    let pairs: Vec<(String, String)> = query.split('&').filter_map(part).collect();
    let (values, complaints) = FailureDetector::params().resolve(&pairs);
    assert!(complaints.is_empty(), "{query}: {complaints:?}");
    FailureDetector::new(&values)
}

/// Returns the metrics of one run.
fn run_metrics(
    detector: &FailureDetector,
    seed: u64,
    interventions: &[(Time, NodeId, Command)],
) -> impl Fn(&str) -> Option<f64> + use<> {
    let limits = limits((FailureDetector::SIMULATION.settle)(detector));
    let mut simulation = Simulation::new(detector, detector.network(), seed, limits);
    for (number, (time, node, command)) in (0..).zip(interventions) {
        let intervention = Intervention::Command(*node, command.clone());
        simulation.schedule_intervention((*time, When::User), intervention, number, None);
    }
    let mut times = Vec::new();
    while let Ok(step) = simulation.step() {
        times.push(step.time);
    }
    let (world, messages) = (simulation.world(), simulation.envelopes());
    let run = Run { world, envelopes: messages, event_times: &times, costs: Costs::default() };
    let metrics = detector.metrics(&run);
    move |name| metrics.iter().find(|metric| metric.name == name).expect("a figure").value
}

fn measure(network: &Network, setting: &str) -> Quality {
    let (mut detection, mut detected, mut alarms, mut mistakes) = (0.0, 0.0, 0.0, (0.0, 0.0));
    let mut hours = 0.0;
    for seed in 0..SEEDS {
        // Half of the crashes happen in a calm period, and half in a noisy one.
        let (interventions, after) = noise_script(network.noise, seed % 2);
        let query = format!(
            "services={SERVICES}&workload=probe&action=alert&after={after}s&{}&{setting}",
            network.query
        );
        let metric = run_metrics(&detector(&query), seed, &interventions);
        if let Some(ms) = metric("detection_ms") {
            detection += ms / 1e3;
            detected += 1.0;
        }
        let false_alarms = metric("false_alarms").unwrap_or(0.0);
        alarms += false_alarms;
        mistakes.0 += metric("mistake_ms").unwrap_or(0.0) / 1e3 * false_alarms;
        mistakes.1 += false_alarms;
        hours += after as f64 / 3_600.0 * SERVICES as f64;
    }
    let mistake_s = if mistakes.1 > 0.0 { mistakes.0 / mistakes.1 } else { 0.0 };
    Quality { detection_s: detection / detected, alarms_per_hour: alarms / hours, mistake_s }
}

/// Returns the commands that change the links' conditions, and the time of the crash in seconds.
fn noise_script(noise: Noise, half: u64) -> (Vec<(Time, NodeId, Command)>, u64) {
    let intervention = |seconds: u64, service: u64, quality| {
        let node = NodeId(FIRST + service as u16);
        (Time(seconds * 1_000_000), node, Command::Link(quality))
    };
    match noise {
        Noise::Never => (Vec::new(), 450),
        Noise::HalfOfLinks => {
            let noisy = (0..SERVICES).filter(|service| service / 2 == half);
            (noisy.map(|service| intervention(0, service, LinkQuality::Jittery)).collect(), 450)
        }
        Noise::Alternating(minutes) => {
            let quality_in = |number: u64| match number % 2 {
                0 => LinkQuality::Calm,
                _ => LinkQuality::Jittery,
            };
            let last = 8 / minutes.clamp(1, 4) + half;
            let interventions = (1..=last).flat_map(|number| {
                let at = number * minutes * 60;
                (0..SERVICES).map(move |service| intervention(at, service, quality_in(number)))
            });
            (interventions.collect(), last * minutes * 60 + minutes * 45)
        }
    }
}

/// Interpolates between the measured timeouts, which are ordered from fast to slow. Returns
/// `wanted` at the point where `given` equals `at`.
fn interpolate(
    timeouts: &[Quality],
    given: fn(&Quality) -> f64,
    at: f64,
    wanted: fn(&Quality) -> f64,
) -> Option<f64> {
    let brackets = |pair: &&[Quality]| {
        let (one, other) = (given(&pair[0]), given(&pair[1]));
        one != other && (one - at) * (other - at) <= 0.0
    };
    let pair = timeouts.windows(2).find(brackets)?;
    let share = (at - given(&pair[0])) / (given(&pair[1]) - given(&pair[0]));
    Some(wanted(&pair[0]) * (1.0 - share) + wanted(&pair[1]) * share)
}

/// Formats `value` as a percentage of `baseline`.
fn percent_of(value: f64, baseline: Option<f64>) -> String {
    match baseline {
        Some(baseline) if baseline > 0.0 => format!("{:.0} %", 100.0 * value / baseline),
        Some(_) if value == 0.0 => "both 0".to_string(),
        Some(_) => "theirs 0".to_string(),
        None => "none such".to_string(),
    }
}

fn compare(network: &Network) {
    println!("\n## {}: {}\n", network.name, network.query);
    println!(
        "{:<32} {:>9} {:>12} {:>7} {:>21} {:>21}",
        "", "detection", "false alarms", "each", "alarms, of a timeout's", "time, of a timeout's"
    );
    println!(
        "{:<32} {:>9} {:>12} {:>7} {:>21} {:>21}",
        "", "s", "/service h", "s", "as fast", "as often wrong"
    );
    let mut baseline: Vec<Quality> = Vec::new();
    for detector in DETECTORS {
        println!("{}", detector.name);
        for setting in (detector.settings)() {
            let quality = measure(network, &setting);
            let Quality { detection_s, alarms_per_hour, mistake_s } = quality;
            print!("  {setting:<30} {detection_s:>9.3} {alarms_per_hour:>12.2} {mistake_s:>7.3}");
            if detector.name == "timeout" {
                println!();
                baseline.push(quality);
                continue;
            }
            let (detection_time, alarm_rate) =
                (|one: &Quality| one.detection_s, |one: &Quality| one.alarms_per_hour);
            let fewer = percent_of(
                alarms_per_hour,
                interpolate(&baseline, detection_time, detection_s, alarm_rate),
            );
            let faster = percent_of(
                detection_s,
                interpolate(&baseline, alarm_rate, alarms_per_hour, detection_time),
            );
            println!(" {fewer:>21} {faster:>21}");
        }
    }
}

/// A kind of fault.
struct Fault {
    description: &'static str,
    /// Occurrences per service and year.
    per_year: f64,
    /// The commands sent to the service, with their times in milliseconds.
    script: &'static [(u64, Command)],
}

const FAULTS: &[Fault] = &[
    Fault {
        description: "its process dies",
        per_year: 26.0,
        script: &[(30_400, Command::Stop), (630_400, Command::Restore)],
    },
    Fault {
        description: "its link is jittery for a minute",
        per_year: 50.0,
        script: &[
            (30_000, Command::Link(LinkQuality::Jittery)),
            (90_000, Command::Link(LinkQuality::Calm)),
        ],
    },
    Fault {
        description: "it collects garbage for half a second",
        per_year: 200.0,
        script: &[(30_400, Command::Collect(Span::ms(500)))],
    },
];

/// Estimates the downtime in a year. Runs several episodes of each kind of fault and multiplies
/// their mean downtime by the fault's frequency. An operator restores a service after ten minutes
/// if nothing else has.
fn estimate_downtime() {
    const EPISODES: u64 = 40;
    const YEAR_S: f64 = 365.0 * 86_400.0;
    println!("\n## A year of faults\n");
    for Fault { description: what, per_year: times, .. } in FAULTS {
        println!("{times:>6} × {what}");
    }
    println!("\n{:<44} {:>14} {:>14} {:>7}", "", "no answers, s", "availability", "nines");
    for action in ["alert", "restart", "failover"] {
        for model in ["normal", "logistic", "exponential", "timeout", "adaptive"] {
            let query = format!(
                "services=1&workload=empty&jitter=300ms&start=30s&action={action}&model={model}"
            );
            let detector = detector(&query);
            let mut down_s = 0.0;
            for Fault { per_year: times, script, .. } in FAULTS {
                let intervention = |(ms, command): &(u64, Command)| {
                    (Time(ms * 1_000), NodeId(FIRST), command.clone())
                };
                let interventions: Vec<_> = script.iter().map(intervention).collect();
                let one = |seed| {
                    run_metrics(&detector, seed, &interventions)("downtime_ms").unwrap_or(0.0)
                };
                let all: f64 = (0..EPISODES).map(one).sum();
                down_s += times * all / EPISODES as f64 / 1e3;
            }
            let share = down_s / YEAR_S;
            println!(
                "{:<44} {down_s:>14.1} {:>13.5}% {:>7.2}",
                format!("action={action}&model={model}"),
                100.0 * (1.0 - share),
                -libm::log10(share)
            );
        }
    }
}

fn main() {
    for network in NETWORKS {
        compare(network);
    }
    estimate_downtime();
}
