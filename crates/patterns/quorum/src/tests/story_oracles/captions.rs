//! Compares the quorum pattern's captions with the events and cards of runs under the nemesis.

use lesson::run::Trace;
use sim::Status;
use std::collections::BTreeMap;
use testing::story_oracles::phrases::UnseenPhrases;
use testing::story_oracles::queries::announced;
use testing::support::grammar::{disagreement, texts};
use testing::support::nemesis::{with_faults, with_rules_off};
use testing::support::{link, pick, seeded_rng, with_random_interventions};

const RUNS: u64 = 200;
const EVENTS: u32 = 300;

/// Settings that produce the captions under test.
const SETTINGS: &[&str] = &[
    "n=1",
    "n=2&r=2&w=1&workload=busy",
    "n=3&r=3&w=3&workload=busy&clients=3",
    "n=3&handoff=sloppy",
    "n=3&off=save-first~wait-for-w",
    "n=3&off=wait-for-r~wait-for-w&workload=probe&latency=exponential",
    "n=3&read_repair=off&skip=all&do=0.delay.A-B.1.60ms~0.delay.A-C.1.60ms~5ms.write.A.latex~\
     12ms.read.B~30ms.write.B.iodine",
    "n=4&conflict=siblings&write_back=on&workload=busy",
    "r=4&w=4",
];

/// Phrases, each paired with a rule that must be on for the phrase to be true.
const NEEDS_RULE: &[(&str, &str)] = &[
    ("on its disk", "save-first"),
    ("in both groups", "wait-for-w"),
    ("in both groups", "wait-for-r"),
    ("in both groups", "count-once"),
    ("keeps only the newer", "keep-newest"),
    ("This is called read repair", "read-repair"),
];

/// Like `NEEDS_RULE`, for phrases of corrected captions. No current text needs to contain them.
const FORMER_PHRASES: &[(&str, &str)] = &[
    ("own disk", "save-first"),
    ("on the disk", "save-first"),
    ("a read finds are repaired", "read-repair"),
];

/// The claim that one of two concurrent writers had read the other's value.
const HAD_READ: &str = "had read";

/// Checks one kind of caption: `None` if the run has none, otherwise whether it is true.
type CaptionOracle = fn(&Trace) -> Option<bool>;

const ORACLES: &[(&str, CaptionOracle)] = &[
    ("a writer had read what is said", had_read),
    ("a question calls only a crashed clinic down", clinic_is_down),
    ("no text relies on a rule that is off", rules_are_on),
    ("counts are grammatical", grammar),
];

#[test]
fn captions_state_what_happened() {
    let lesson = crate::tests::lesson();
    let mut checked = BTreeMap::new();
    let mut wrong = BTreeMap::new();
    let anywhere = NEEDS_RULE.iter().map(|(phrase, _)| *phrase).collect();
    let mut unseen = UnseenPhrases { anywhere, in_parts: vec![("at-once", HAD_READ)] };
    effort::cover(RUNS, |number| {
        let mut rng = seeded_rng(0x9ca9, number);
        let mut base = link(lesson, pick::<&str>(&mut rng, SETTINGS));
        base = base.with_param("seed", Some(&number.to_string()));
        if number % 3 == 0 {
            base = with_rules_off(lesson, base, &mut rng);
        }
        let link = match number % 2 {
            0 => with_faults(lesson, &base, EVENTS, &mut rng),
            _ => {
                with_random_interventions(lesson, &base, &lesson.run_within(&base, 30), 6, &mut rng)
            }
        };
        let trace = lesson.run_within(&link, EVENTS);
        unseen.remove_seen(&trace);
        for (name, oracle) in ORACLES {
            let Some(is_true) = oracle(&trace) else { continue };
            *checked.entry(*name).or_insert(0) += 1;
            if !is_true {
                wrong.entry(*name).or_insert_with(|| link.to_string());
            }
        }
        unseen.is_empty() && ORACLES.iter().all(|(name, _)| checked.get(name) >= Some(&5))
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(ORACLES.iter().all(|(name, _)| checked.get(name) >= Some(&5)), "{checked:#?}");
    unseen.assert_empty();
}

/// Checks the caption about two concurrent writes. It must mention a read exactly if one write's
/// clinic had already returned the other write's value.
fn had_read(trace: &Trace) -> Option<bool> {
    let text =
        &trace.parts.iter().find(|it| it.name == "at-once" && it.trigger_event.is_some())?.text;
    // The story names a write as “latex” (v2 from Clinic A). Event lines omit the clinic: “latex”
    // (v2).
    let write = |rest: &str| {
        let (phrase, version) = rest.split_once("” (")?;
        let version = version.split_once(')')?.0;
        let (number, clinic) = version.split_once(" from Clinic ")?;
        Some((format!("“{phrase}” ({number})"), trace.node_by_code(clinic)))
    };
    let writes: Vec<_> = text.split('“').filter_map(write).collect();
    let mentions =
        |at: u32, phrase: &str| trace.record(at).notes.iter().any(|n| n.text.contains(phrase));
    let has_read = |read: usize, written: usize| {
        let (phrase, clinic) = &writes[written];
        let chart = format!("a new chart{}", phrase.rsplit('”').next().expect("a version"));
        let is_this_write = |at: &u32| {
            trace.record(*at).node == *clinic && (mentions(*at, phrase) || mentions(*at, &chart))
        };
        let mut all = announced(trace, "writes").chain(announced(trace, "writes-chart"));
        let sent = all.find(is_this_write).expect("a write");
        announced(trace, "answered").any(|at| {
            at < super::request_event(trace, sent)
                && trace.record(at).node == *clinic
                && mentions(at, &format!("sees {}.", writes[read].0))
        })
    };
    let expected = has_read(0, 1) || has_read(1, 0);
    Some(text.contains(HAD_READ) == expected && !text.contains("had seen"))
}

fn clinic_is_down(trace: &Trace) -> Option<bool> {
    let part = trace.parts.iter().find(|it| it.name == "write" && it.question.is_some())?;
    Some(trace.state_queries().statuses(part.trigger_event?).contains(&Status::Down))
}

fn rules_are_on(trace: &Trace) -> Option<bool> {
    let algorithm = &trace.algorithm;
    let is_off =
        |rule: &str| algorithm.line(rule).is_some_and(|it| algorithm.off.intersects(it.bit));
    let phrases = NEEDS_RULE.iter().chain(FORMER_PHRASES);
    let forbidden: Vec<_> = phrases.filter(|(_, rule)| is_off(rule)).collect();
    forbidden.first()?;
    Some(texts(trace).iter().all(|text| forbidden.iter().all(|(phrase, _)| !text.contains(phrase))))
}

fn grammar(trace: &Trace) -> Option<bool> {
    Some(texts(trace).iter().all(|text| disagreement(text).is_none() && !text.contains("nly 0 ")))
}
