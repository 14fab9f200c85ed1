//! Tests the pattern with random queries, strategies and faults. Every answer must equal the
//! centralized answer on the versions that were read, and must report any missing data.

use super::random::Rng;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;

const RUNS: u64 = 1_200;

/// The parameters that select the query and its strategy, with their values.
const CHOICES: [(&str, &[&str]); 15] = [
    ("query", &["holdings", "sectors", "limits", "movers", "largest", "crowded"]),
    ("sector", &["all", "energy", "travel"]),
    ("risk", &["bold", "balanced", "cautious"]),
    ("freshness", &["off", "1s", "3s"]),
    ("moment", &["latest", "latest", "common"]),
    ("execution", &["parallel", "sequential"]),
    ("pushdown", &["on", "off"]),
    ("join", &["cheapest", "bind", "hash"]),
    ("cache", &["off", "5s"]),
    ("hedge", &["off", "p95"]),
    ("sources", &["2", "3", "4", "5", "8"]),
    ("replicas", &["1", "2", "3"]),
    ("catalog", &["fresh", "stale"]),
    ("service", &["constant", "exponential", "tail"]),
    ("formats", &["same", "mixed", "changed"]),
];

fn random_link(rng: &mut Rng) -> Link {
    let chosen = CHOICES.iter().map(|(name, words)| format!("{name}={}", rng.choose(words)));
    let chosen: Vec<String> = chosen.collect();
    let (rows, seed) = (10 + rng.below(60), rng.below(1_000_000));
    Link::parse(&format!("#/federated-query?{}&rows={rows}&seed={seed}", chosen.join("&")))
}

/// Adds up to five random interventions, mostly faults.
fn with_faults(fault_free: &Link, cast: &[String], rng: &mut Rng) -> Link {
    let mut link = fault_free.clone();
    for _ in 0..1 + rng.below(5) {
        let (ms, who) = (rng.below(10_000), rng.choose(&cast[2..]));
        let intervention = match rng.below(8) {
            0..=2 => format!("crash.{who}"),
            3 => format!("restart.{who}"),
            4 => format!("pause.{who}"),
            5 => format!("resume.{who}"),
            6 => format!("cut.E-{who}"),
            _ => "ask.M".to_string(),
        };
        link.interventions.push(format!("{ms}ms.{intervention}"));
    }
    link
}

fn check(link: &Link, trace: &Trace) {
    assert_eq!(trace.complaints, [], "{link}");
    for verdict in trace.verdicts.iter().filter(|verdict| verdict.promised.is_ok()) {
        let broken = matches!(verdict.status, VerdictStatus::Broken(..));
        assert!(!broken, "{link}\n{}: {:?}", verdict.name, verdict.status);
    }
}

/// Prices stand still while the queries run, so that a different plan reads the same versions. In
/// half of the runs, a source is down.
#[test]
fn mixed_formats_give_the_rows_of_equal_formats() {
    let (mut rng, mut rows) = (Rng(77), 0);
    for _ in 0..effort::cases(150) {
        let central = rng.choose(&["off", "off", "on"]);
        let mut link = random_link(&mut rng).with_param("centralised", Some(central));
        // The first feed updates after more than 3 s.
        for (name, value) in [("tick", "10s"), ("timeout", "200ms"), ("moment", "latest")] {
            link = link.with_param(name, Some(value));
        }
        link.skipped_lines.push("all".to_string());
        link.interventions.extend(["1ms.ask.M", "500ms.ask.M"].map(String::from));
        if rng.below(2) == 0 {
            link = link.with_param("replicas", Some("1"));
            let cast = crate::tests::lesson().run_within(&link, 1).cast;
            link.interventions.push(format!("0.crash.{}", rng.choose(&cast[2..]).code));
        }
        let [same, mixed] = ["same", "mixed"].map(|formats| {
            let link = link.clone().with_param("formats", Some(formats)).to_string();
            let all = crate::tests::results(link.split_once('?').unwrap().1);
            all.iter().map(|(_, it)| it.rows.clone()).collect::<Vec<_>>()
        });
        assert_eq!((same.len(), &same), (2, &mixed), "{link}");
        rows += same[0].rows().len();
    }
    assert!(rows as f64 > effort::minimum(200), "{rows} rows tell too little");
}

#[test]
fn every_answer_equals_the_centralized_answer() {
    let lesson = crate::tests::lesson();
    let mut rng = Rng(2_026);
    let (mut answers, mut partial, mut failovers) = (0.0, 0.0, 0.0);
    for _ in 0..effort::cases(RUNS) {
        let fault_free = random_link(&mut rng);
        let cast: Vec<String> =
            lesson.run_within(&fault_free, 1).cast.into_iter().map(|info| info.code).collect();
        let link = with_faults(&fault_free, &cast, &mut rng);
        let trace = lesson.run(&link);
        check(&link, &trace);
        let metric_value = |name: &str| {
            let found = trace.metrics.iter().find(|metric| metric.name == name);
            found.and_then(|metric| metric.value).unwrap_or(0.0)
        };
        answers += metric_value("answered");
        partial += metric_value("partial");
        failovers += metric_value("failed_over");
    }
    let coverage = (answers, partial, failovers);
    assert!(
        answers > effort::minimum(2_000)
            && partial > effort::minimum(200)
            && failovers > effort::minimum(500),
        "{coverage:?} tell too little"
    );
}
