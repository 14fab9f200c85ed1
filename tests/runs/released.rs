//! Tests that stored links open the same run in every later release.
//!
//! `tests/released/*.txt` holds links of the first release (commit e1bfe16), each with the digest
//! that it had then. The links cover stories, experiments, every choice of every parameter, and
//! random faults. `158ba08.jsonl` pins the events and verdicts of those links, as `patternscope
//! --json` reported them at commit 158ba08. These files never change, and `UPDATE=1` does not
//! rewrite them. If a bug fix changes a run, add its link to [`CORRECTED`] and to the CHANGELOG.
//! If it changes only a verdict, list that in `corrected_verdicts.txt`.

use std::assert_matches;

use export::json::{kind_word, status_word};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::digest::{DigestMatch, compare, digest};
use patternscope::patterns::catalog;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

const FIRST_RELEASE: [&str; 8] = [
    include_str!("../released/vector-clock.txt"),
    include_str!("../released/two-phase-commit.txt"),
    include_str!("../released/quorum.txt"),
    include_str!("../released/failure-detector.txt"),
    include_str!("../released/version-vector.txt"),
    include_str!("../released/lease.txt"),
    include_str!("../released/state-machine-replication.txt"),
    include_str!("../released/federated-query.txt"),
];

const PINS: &str = include_str!("../released/158ba08.jsonl");

/// Pinned runs that were wrong at 158ba08: the whole link, and the bug that was fixed.
const CORRECTED: &[(&str, &str)] = &[
    (
        "/failure-detector?detector=swim&do=2s.split.M1,M2,M3,M4.M5,M6,M7,M8~45s.heal~90s.heal&sk\
         ip=all",
        MOVED_DEADLINE,
    ),
    (
        "/failure-detector?detector=swim&members=20&period=1.250248s&k=4&gossip=1&periods=1145&la\
         tency=exponential&delay=681.565ms&workload=probe&loss=12%&dup=0.1%&seed=3959824890559468\
         &do=6008578us.split.M13.M6,M16~11813715us.restart.M7~14047418us.leave.M8~10531879us.disk\
         .M16.0",
        MOVED_DEADLINE,
    ),
    (
        "/failure-detector?detector=swim&members=3&period=33.706517s&k=2&suspicion=3&gossip=8&per\
         iods=220&delay=190.699ms&workload=empty&loss=14.8%&dup=8.5%&seed=717946430609615&do=7223\
         62698us.heal~286134527us.leave.M2~1us.clock.M1.%2B1419ms,99.5%~14233823us.restart.M3~598\
         932043us.deliver.M1-M1.1&skip=all",
        "SWIM members measured time on a clock that can be set",
    ),
    ("/failure-detector?workload=empty&do=5200ms.freeze.M.5000", LEARNED_PAUSE),
    (
        "/failure-detector?model=exponential&phi=7.8&alert=0.5&heartbeat=1.704248s&services=1&win\
         dow=784&start=352.11583s&latency=constant&delay=126.773ms&slow=4.450519s&jitter=2.617825\
         s&workload=empty&loss=2%&dup=22.2%&seed=3602478798288218&do=184910909us.restore.S1~19015\
         0425us.gc.S1.581092~302630794us.restart.G~118572009us.freeze.M.195381~352073985us.split.\
         G.O,G~268545833us.calm.S1~169572677us.delay.S1-M.228.297ms~333327257us.freeze.M.85193~65\
         613549us.cut.G,G-B",
        LEARNED_PAUSE,
    ),
    ("/federated-query?execution=sequential", BIND_COST),
    (
        "/federated-query?query=sectors&execution=sequential&pushdown=off&join=bind&centralised=on\
         &workers=3&lag=26.812356s&rows=4665&catalog=stale&service=exponential&work=277.641ms\
         &timeout=2.511353s&tick=351.047ms&workload=burst&asks=1&delay=244.842ms&loss=2.1%\
         &dup=17.2%&seed=2376810182323469&skip=all",
        BIND_COST,
    ),
    ("/state-machine-replication?loss=20%&seed=3", "the run ended while work could still finish"),
    ("/state-machine-replication?workload=steady", "a late rejection erased an acknowledgment"),
    (
        "/two-phase-commit?protocol=three-phase&participants=3&amount=67842&balance=585791&\
         concurrent=2&delay=102.367ms&force=380.324ms&vote_timeout=6.047246s&retry=2.101699s&\
         mistake=send-early&loss=10.8%&dup=26.9%&seed=1417552929829166&\
         do=2422394us.cut.N3,N3-N2~1088776us.transfer.C.N3.N1.114089~2509793us.heal&skip=all",
        "three-phase commit ignored mistake=send-early",
    ),
    (
        "/state-machine-replication?nodes=3&sensors=4&election=466.405ms&election_most=1.269065s&\
         heartbeat=139.122ms&force=368.711ms&retry=5.453312s&snapshot=334&batch=14&prevote=off&de\
         lay=245.211ms&loss=6.1%&dup=24.1%&seed=283605024926114",
        CUT_SHORT,
    ),
    (
        "/vector-clock?gossip=off&do=10ms.unlike.S1.B~12ms.unlike.S2.B~30ms.sync.S1~50ms.sync.S2&\
         skip=all",
        NEGATIVE_LIKES,
    ),
    (
        "/vector-clock?servers=3&users=2&merge=last-writer-wins&gossip=off&topology=ring&delay=31\
         3.685ms&mistake=overwrite&loss=1.9%&dup=26.2%&seed=1848793710819694&do=688500us.cut.S3,S\
         2-S3~473603us.sync.S1~40000us.unlike.S1.A~1158624us.crash.S2~708000us.like.S1.A~827336us\
         .cut.S1,S2-S1~500us.comment.S2.B.%22~708500us.crash.S3.3~204748us.crash.S1~1159124us.com\
         ment.S3.B.Me%20too%21~473603us.unlike.S1.A&skip=all",
        NEGATIVE_LIKES,
    ),
    ("/failure-detector?mistake=no-pause-guard&workload=empty&do=5200ms.freeze.M.5000", LATE_FAULT),
    (
        "/federated-query?query=limits&freshness=6.652097s&execution=sequential&pushdown=off&join\
         =hash&cache=22.931985s&workers=3&lag=624.098ms&rows=1282&work=347.289ms&timeout=4.003536\
         s&tick=483.272ms&latency=constant&delay=35.236ms&loss=9%&dup=16%&seed=5715158547629460&d\
         o=2460532us.heal~4929374us.deliver.P2-E.3~1542314us.clock.FB2.-1872ms,150%~2267222us.dis\
         k.FA1.5s~6185882us.slow.FB1.15~6036744us.drop.FB2-E.3",
        LATE_FAULT,
    ),
    (
        "/lease?mistake=renew-expired&renew=3s&retry=2.7s&latency=constant&do=0.delay.A-L.2.2.5s~\
         0.drop.A-L.3&skip=all",
        LATE_FAULT,
    ),
];

const LATE_FAULT: &str = "the run ended before a late fault had played out";
const NEGATIVE_LIKES: &str = "an unlike without a like gave a negative count";
const CUT_SHORT: &str = "the run ended while a guarantee could still be repaired";
const BIND_COST: &str = "the cost of a bind join counted the side that supplies its keys twice";
const LEARNED_PAUSE: &str = "the monitor learned gaps from heartbeats that waited in its pause";
const MOVED_DEADLINE: &str = "a SWIM member took a deadline that moved into the past for a pause";

/// Prefixes of the links whose runs a correction between e1bfe16 and 158ba08 made shorter than
/// their first digests say. They are pinned like all others.
const CORRECTED_BEFORE_PINNING: &[&str] = &["/federated-query?moment=common"];

/// The pinned facts of a run. It contains no prose, so captions can be reworded freely.
#[derive(Clone, Deserialize)]
struct Pin {
    link: String,
    /// Covers the order, times and causes of all events, and the node states after each.
    digest: String,
    events: u32,
    /// Time of the last event.
    end_us: u64,
    /// Number of events of each kind.
    kinds: BTreeMap<String, usize>,
    /// Number of notes of each fact.
    facts: BTreeMap<String, usize>,
    /// For each guarantee: its verdict, the deciding event, and whether it was promised.
    verdicts: BTreeMap<String, (String, Option<u32>, bool)>,
}

impl Pin {
    fn of(link: &str, trace: &Trace) -> Pin {
        let notes = trace.records.iter().flat_map(|record| &record.notes);
        let verdicts = trace.verdicts.iter().filter_map(|verdict| {
            let (word, event) = status_word(&verdict.status);
            Some((verdict.id?.to_string(), (word.to_string(), event, verdict.promised.is_ok())))
        });
        Pin {
            link: link.to_string(),
            digest: digest(trace),
            events: trace.last() + 1,
            end_us: trace.record(trace.last()).time.0,
            kinds: counts(trace.records.iter().map(|record| kind_word(record.kind))),
            facts: counts(notes.map(|note| note.fact_id).filter(|fact| !fact.is_empty())),
            verdicts: verdicts.collect(),
        }
    }

    /// Lists the differences between this pin and `now`. Added facts and guarantees do not count.
    fn differences(&self, now: &Pin) -> Vec<String> {
        // `compare` also accepts a longer run, so test the digests for equality instead.
        let mut found = vec![
            difference("digest", &self.digest, &now.digest),
            difference("events", self.events, now.events),
            difference("end_us", self.end_us, now.end_us),
            difference("kinds", &self.kinds, &now.kinds),
        ];
        for (fact, count) in &self.facts {
            found.push(difference(&format!("fact {fact}"), Some(count), now.facts.get(fact)));
        }
        for (id, verdict) in &self.verdicts {
            found.push(difference(&format!("verdict {id}"), Some(verdict), now.verdicts.get(id)));
        }
        found.into_iter().flatten().collect()
    }
}

fn difference<T: PartialEq + Debug>(name: &str, then: T, now: T) -> Option<String> {
    (then != now).then(|| format!("{name} was {then:?}, is {now:?}"))
}

fn counts<'w>(words: impl Iterator<Item = &'w str>) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for word in words {
        *counts.entry(word.to_string()).or_default() += 1;
    }
    counts
}

/// Returns the pins, with the corrections of `corrected_verdicts.txt` applied.
fn pins() -> Vec<Pin> {
    let parse = |line| serde_json::from_str(line).expect("a pinned run");
    let mut pins: Vec<Pin> = PINS.lines().map(parse).collect();
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/runs/corrected_verdicts.txt");
    let corrections = std::fs::read_to_string(path).expect("the list of corrected verdicts");
    for line in corrections.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (subject, correction) = line.split_once(": ").expect(line);
        let (id, numbers) = subject.split_once(' ').expect(line);
        for number in numbers.split(' ') {
            let pin = &mut pins[number.parse::<usize>().expect(line) - 1];
            let (word, event, is_promised) = pin.verdicts.get_mut(id).expect(line);
            if let Some(verdict) = correction.strip_prefix("now ") {
                let (new_word, at) = verdict.split_once(" at ").unwrap_or((verdict, ""));
                let corrected = (new_word.to_string(), at.parse().ok());
                assert_ne!((word.clone(), *event), corrected, "{line}");
                (*word, *event) = corrected;
                continue;
            }
            match correction {
                "not judged" if word == "holds" => *word = correction.to_string(),
                "promised" if !*is_promised => *is_promised = true,
                "not promised" if *is_promised => *is_promised = false,
                _ => panic!("{line}: this does not correct run {number}"),
            }
        }
    }
    pins
}

/// Returns the digests and links of the first release.
fn first_release() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = FIRST_RELEASE.iter().flat_map(|file| file.lines());
    lines.map(|line| line.split_once(' ').expect("a digest and a link"))
}

/// Returns the number of events that a digest of the first release covers.
fn events_of(digest: &str) -> Option<u32> {
    digest.split('-').next()?.parse().ok()
}

fn run(link: &str) -> Trace {
    catalog().run(&Link::parse(link)).expect("a pattern of the catalog")
}

#[derive(Debug, PartialEq)]
enum Violation {
    /// The run differs from its pin and is not listed as corrected.
    Changed(Vec<String>),
    /// The run is listed as corrected and equals its pin.
    NoLongerDiffers,
    /// The page would report the corrected run as a different run. See `Lesson::correction`.
    NotReportedAsEarlier(DigestMatch),
}

fn check(pin: &Pin, trace: &Trace, corrected: &[(&str, &str)]) -> Result<(), Violation> {
    let differences = pin.differences(&Pin::of(&pin.link, trace));
    let is_listed = corrected.iter().any(|(link, _)| *link == pin.link);
    match (is_listed, differences.is_empty()) {
        (false, true) => Ok(()),
        (false, false) => Err(Violation::Changed(differences)),
        (true, true) => Err(Violation::NoLongerDiffers),
        (true, false) => match compare(&pin.digest, trace) {
            DigestMatch::FromEarlierRelease(events) if events == pin.events => Ok(()),
            // All pinned events are unchanged: the fix only changed a verdict or extended the run.
            DigestMatch::Same => Ok(()),
            other => Err(Violation::NotReportedAsEarlier(other)),
        },
    }
}

#[test]
fn a_released_link_opens_the_run_that_was_shared() {
    let (mut same, mut wrong) = (0, Vec::new());
    for pin in pins() {
        let (link, trace) = (pin.link.as_str(), run(&pin.link));
        assert_eq!(trace.complaints, [], "{link}");
        if let Err(violation) = check(&pin, &trace, CORRECTED) {
            wrong.push(format!("{link}: {violation:?}"));
        }
        let may_be_shorter = CORRECTED_BEFORE_PINNING.iter().any(|start| link.starts_with(start));
        for (first, _) in first_release().filter(|(_, released)| *released == link) {
            let events = events_of(first);
            match compare(first, &trace) {
                DigestMatch::Same => same += 1,
                // The first release's digests included captions, and many captions have since been
                // reworded.
                DigestMatch::FromEarlierRelease(then)
                    if Some(then) == events && (then <= pin.events || may_be_shorter) => {}
                other => wrong.push(format!("{link}: its digest of e1bfe16 gives {other:?}")),
            }
        }
    }
    assert!(wrong.is_empty(), "{} violations:\n{}", wrong.len(), wrong.join("\n"));
    assert!(same > 0, "a digest of the first release is still understood");
}

#[test]
fn every_released_link_is_pinned_and_every_correction_has_a_reason() {
    let pins = pins();
    let pinned: BTreeSet<&str> = pins.iter().map(|pin| pin.link.as_str()).collect();
    assert_eq!(pinned, first_release().map(|(_, link)| link).collect());
    for (link, reason) in CORRECTED {
        assert!(pinned.contains(link), "{link} is not a pinned link");
        assert!(!reason.trim().is_empty(), "{link} has no reason");
    }
    for start in CORRECTED_BEFORE_PINNING {
        let mut listed = first_release().filter(|(_, link)| link.starts_with(start));
        let is_shorter = listed.any(|(first, link)| {
            pins.iter().any(|pin| pin.link == link && Some(pin.events) < events_of(first))
        });
        assert!(is_shorter, "remove from CORRECTED_BEFORE_PINNING: {start}");
    }
}

const SAMPLE: &str = "/quorum";
const SAMPLE_LISTED: &[(&str, &str)] = &[(SAMPLE, "an example")];

#[test]
fn a_run_that_only_goes_on_longer_is_a_change() {
    let (catalog, trace) = (catalog(), run(SAMPLE));
    let lesson = catalog.get("quorum").expect("a pattern of the catalog");
    let pin = Pin::of(SAMPLE, &lesson.run_within(&Link::parse(SAMPLE), trace.last() / 2));
    assert_eq!(compare(&pin.digest, &trace), DigestMatch::Same);
    assert_matches!(check(&pin, &trace, &[]), Err(Violation::Changed(_)));
    assert_eq!(check(&pin, &trace, SAMPLE_LISTED), Ok(()));
}

#[test]
fn another_verdict_is_a_change() {
    let trace = run(SAMPLE);
    let mut pin = Pin::of(SAMPLE, &trace);
    pin.verdicts.insert("fresh".to_string(), ("broken".to_string(), Some(3), true));
    assert_matches!(check(&pin, &trace, &[]), Err(Violation::Changed(all)) if all.len() == 1);
}

#[test]
fn a_listed_run_must_differ_and_be_reported_as_earlier() {
    let trace = run(SAMPLE);
    let unchanged = Pin::of(SAMPLE, &trace);
    assert_eq!(check(&unchanged, &trace, &[]), Ok(()));
    assert_eq!(check(&unchanged, &trace, SAMPLE_LISTED), Err(Violation::NoLongerDiffers));
    let other = Pin::of(SAMPLE, &run("/quorum?do=1ms.crash.B"));
    assert_matches!(check(&other, &trace, &[]), Err(Violation::Changed(_)));
    let listed = check(&other, &trace, SAMPLE_LISTED);
    assert_matches!(listed, Err(Violation::NotReportedAsEarlier(_)));
}
