//! Tests that, for any input, the page reports the invalid parts of a link and runs the rest.
//!
//! The inputs are thousands of mutated links, and a table of bad links with their expected
//! complaints.

use lesson::link::Link;
use lesson::run::limits::{EVENTS_MAX, INTERVENTIONS_MAX};
use rand_pcg::Pcg32;
use session::{Route, Session};
use sim::random::uniform_below;
use std::rc::Rc;
use test_catalog::catalog;
use testing::support::{
    Rules, check_invariants, pick, random_link, seeded_rng, stories, with_random_interventions,
};
use view::{SpacetimeOptions, TopologyOptions, spacetime, topology};

/// Total number of links at full effort, split across the shards.
const LINKS: u64 = 10_000;
const SHARDS: u64 = 4;
/// Limit on the total events of a shard at full effort: a loose bound on work that is independent
/// of machine speed.
const EVENTS: u64 = 5_000_000;
/// Limit on the events of one link.
const LINK_EVENTS_MAX: usize = EVENTS_MAX as usize + 1;

/// Fragments that tend to break parsers: separators, overflowing numbers, invalid escapes and
/// non-Latin text.
const PIECES: &[&str] = &[
    "&",
    "=",
    "~",
    ".",
    ",",
    "-",
    "?",
    "#",
    "/",
    "%",
    "%%",
    "%zz",
    "%F",
    "%00",
    "%FF%FE",
    "%C3%28",
    "%26",
    "%7E",
    " ",
    "\t",
    "\u{0}",
    "\u{202e}",
    "ä",
    "日本",
    "🦀",
    "e\u{301}",
    "NaN",
    "inf",
    "-1",
    "0",
    "0.",
    "00",
    "1e9",
    "0x10",
    "18446744073709551615",
    "18446744073709551616ms",
    "-9223372036854775808",
    "9223372036854775807",
    "4294967296",
    "65536",
    "86400000ms",
    "86400s.",
    "24h",
    "1us",
    "off",
    "on",
    "do=",
    "skip=",
    "skip=all",
    "at=",
    "at=-1",
    "select=event.",
    "run=",
    "run=9-",
    "seed=",
    "loss=50%",
    "dup=50%",
    "1ms.crash.",
    "0.hold.A-A.1~",
    "1ms.split.~",
    "1ms.clock.A.-1s,0%~",
    "0.crash.A.0~",
    "1ms.clock.A.9223372036854775807us,1000%~",
    "1ms.delay.A-B.1.18446744073709551615us~",
    "1ms.disk.C.18446744073709551615us~",
    "2ms.disk.C.normal~",
    "heal",
    "<img src=x onerror=alert(1)>",
    "\"'`",
    "../..",
    "__proto__",
    "constructor",
];

/// Changes `text` in one to eight places: deletes, inserts, replaces, repeats and moves chunks.
fn mutate(text: &str, rng: &mut Pcg32) -> String {
    let mut chars: Vec<char> = text.chars().collect();
    for _ in 0..=uniform_below(rng, 8) {
        let from = uniform_below(rng, chars.len() as u64 + 1) as usize;
        let to = (from + uniform_below(rng, 12) as usize).min(chars.len());
        let chunk: Vec<char> = chars[from..to].to_vec();
        match uniform_below(rng, 7) {
            0 => drop(chars.drain(from..to)),
            1 => drop(chars.splice(from..from, pick::<&str>(rng, PIECES).chars())),
            2 => drop(chars.splice(from..to, pick::<&str>(rng, PIECES).chars())),
            3 => {
                let times = *pick(rng, &[1, 2, 20, 300]);
                drop(chars.splice(from..from, chunk.repeat(times)));
            }
            4 => {
                let index = uniform_below(rng, chars.len() as u64 + 1) as usize;
                drop(chars.splice(index..index, chunk));
            }
            5 if from < chars.len() => {
                chars[from] =
                    char::from_u32(uniform_below(rng, 0x3000) as u32).unwrap_or('\u{fffd}');
            }
            _ if from < chars.len() => chars[from] = char::from(32 + uniform_below(rng, 95) as u8),
            _ => {}
        }
    }
    chars.into_iter().collect()
}

/// Returns the seed corpus for mutations: every story, and some random experiments.
fn seed_corpus() -> Vec<String> {
    let mut corpus = Vec::new();
    for lesson in catalog().iter() {
        corpus.extend(stories(lesson).iter().map(Link::to_string));
        for number in 0..effort::cases(30) {
            let mut rng = seeded_rng(0xbad, number);
            let base = random_link(lesson, Rules::MaybeOff, &mut rng);
            let trace = lesson.run_within(&base, 500);
            corpus.push(with_random_interventions(lesson, &base, &trace, 8, &mut rng).to_string());
        }
    }
    corpus
}

/// Returns fuzzed link `number`: usually a mutation, and sometimes pure noise.
fn fuzzed_link(corpus: &[String], number: u64) -> String {
    let mut rng = seeded_rng(0xbad1, number);
    let parent = pick(&mut rng, corpus).clone();
    if number.is_multiple_of(16) {
        let noise = (0..uniform_below(&mut rng, 80))
            .map(|_| uniform_below(&mut rng, 256) as u8)
            .collect::<Vec<_>>();
        return String::from_utf8_lossy(&noise).into_owned();
    }
    let (head, tail) = parent.split_once('?').unwrap_or((&parent, ""));
    match number % 8 {
        // This also mutates the pattern's name, which usually leaves nothing to run.
        1 => mutate(&parent, &mut rng),
        // Repeat the interventions beyond the limit.
        2 => format!("{parent}&do={}", mutate(tail, &mut rng).repeat(1 + number as usize % 40)),
        _ => format!("{head}?{}", mutate(tail, &mut rng)),
    }
}

/// One link in every `OPEN_EVERY` is opened fully, as in the page. The others run only their first
/// events: invalid parts are detected before the first event, and the long runs would be
/// repetitive.
const OPEN_EVERY: u64 = 5;
const PREFIX_EVENTS: u32 = 300;

/// Opens `text` and sometimes draws it. Returns the number of events that were run.
fn open(text: &str, number: u64) -> usize {
    let catalog = catalog();
    let link = Link::parse(text);
    assert_eq!(Link::parse(&link.to_string()), link, "nothing typed is lost: {text:?}");
    if !number.is_multiple_of(OPEN_EVERY) {
        let Some(lesson) = catalog.get(&link.pattern) else { return 0 };
        let trace = lesson.run_within(&link, PREFIX_EVENTS);
        assert_eq!(check_invariants(&trace), Ok(()), "{text:?}");
        return trace.records.len();
    }
    let Route::Lesson(session) = Route::open(&catalog, link) else { return 0 };
    assert_eq!(check_invariants(&session.trace), Ok(()), "{text:?}");
    for complaint in session.complaints() {
        assert!(complaint.part.chars().count() <= 61 && !complaint.why.is_empty(), "{text:?}");
        assert!(complaint.why.chars().count() < 400, "{text:?}: {}", complaint.why);
    }
    if number.is_multiple_of(25) {
        let cursor = session.cursor();
        topology(&session.trace, cursor, &TopologyOptions::default());
        spacetime(&session.trace, cursor, &SpacetimeOptions::default());
        session.trace.state_queries().cards(cursor);
        session.share();
    }
    session.trace.records.len()
}

/// Tests one shard of the links.
fn shard(index: u64) {
    let corpus = seed_corpus();
    let mut events = 0;
    for number in (0..effort::cases(LINKS)).filter(|number| number % SHARDS == index) {
        let text = fuzzed_link(&corpus, number);
        // Shows the link in the test's output if the next call panics.
        println!("{number}: {text}");
        let link_events = open(&text, number);
        assert!(link_events <= LINK_EVENTS_MAX, "{link_events} events for one link: {text}");
        events += link_events;
    }
    assert!(events > effort::minimum(10_000), "only {events} events: hardly a link was played");
    assert!((events as u64) < effort::cases(EVENTS), "{events} events are too much work");
}

#[test]
fn hostile_links_do_no_harm_0() {
    shard(0);
}

#[test]
fn hostile_links_do_no_harm_1() {
    shard(1);
}

#[test]
fn hostile_links_do_no_harm_2() {
    shard(2);
}

#[test]
fn hostile_links_do_no_harm_3() {
    shard(3);
}

/// Opens `query` in every pattern, which must succeed for any input.
fn sessions(query: &str) -> Vec<Rc<Session>> {
    let catalog = catalog();
    let open = |name: &str| match Route::open(&catalog, Link::parse(&format!("{name}?{query}"))) {
        Route::Lesson(session) => session,
        Route::Home(..) => panic!("{name}?{query} led home"),
    };
    catalog.iter().map(|lesson| open(lesson.about().name)).collect()
}

/// Checks `query` in every pattern. It must get exactly the `expected` complaints, matched by
/// substring, and produce the same run as the query `equivalent`.
#[track_caller]
fn check(query: &str, expected: &[&str], equivalent: &str) {
    let short: String = query.chars().take(60).collect();
    for (session, baseline) in sessions(query).iter().zip(sessions(equivalent)) {
        let complaints: Vec<String> = session.complaints().map(ToString::to_string).collect();
        assert_eq!(complaints.len(), expected.len(), "{short}: {complaints:#?}");
        for part in expected {
            assert!(
                complaints.iter().any(|complaints| complaints.contains(part)),
                "{short}: no “{part}” in {complaints:#?}"
            );
        }
        assert_eq!(session.trace.digest(), baseline.trace.digest(), "{short}: the rest plays");
    }
}

/// Complaints that are common to all patterns.
#[test]
fn invalid_parts_are_reported_and_the_rest_runs() {
    for (query, expected) in [
        ("", &[][..]),
        ("seed=abc", &["seed=abc: that is not a number; 1 is used"]),
        ("seed=-1", &["seed=-1: it must be between 0 and 9007199254740991; 1 is used"]),
        ("seed=99999999999999999999999", &["that is not a number"]),
        ("loss=51%", &["loss=51%: it must be between 0% and 50%; 0% is used"]),
        ("loss=%zz", &["that is not a number"]),
        ("dup=1.23%", &["that is not a number"]),
        ("nothing=1", &["nothing=1: this pattern has no such parameter"]),
        ("nothing", &["nothing: this pattern has no such parameter"]),
        ("do=1ms.crash.Nobody", &["there is no node called “Nobody”; there are"]),
        ("do=1ms.sing.A", &["unknown action “sing”"]),
        ("do=crash.A", &["it does not start with a time, as in 12ms.crash.A; it is left out"]),
        ("do=-1ms.crash.A", &["it does not start with a time"]),
        ("do=1.crash.A", &["it does not start with a time"]),
        ("do=86401s.heal", &["it does not start with a time"]),
        ("do=1ms", &["it does not start with a time"]),
        ("do=1ms.clock.Nobody.1s", &["clock.A.-1.5s,120%"]),
        ("do=1ms.disk.Nobody", &["disk.A.500ms"]),
        ("do=1ms.disk.Nobody.2s", &["there is no node called “Nobody”"]),
        ("do=1ms.disk.Nobody.slow", &["disk.A.500ms"]),
        ("do=1ms.drop.x", &["A-B.3"]),
        ("do=1ms.cut.x", &["A,B-C"]),
        ("skip=0", &["skip=0: the script has lines 1 to"]),
        ("skip=99", &["the script has lines 1 to"]),
        ("at=x", &["at=x: that is not the number of an event; the start is shown"]),
        ("at=4294967296", &["at=4294967296"]),
        ("select=Nobody", &["there is no such node, event or message"]),
        ("seed=x&loss=y&do=z~1ms.crash.&at=w", &["seed=x", "loss=y", "z: ", "crash", "at=w"]),
    ] {
        check(query, expected, "");
    }
}

/// Invalid parameters and commands of the quorum pattern.
#[test]
fn invalid_quorum_settings_and_commands_are_reported() {
    for (query, expected, equivalent) in [
        ("n=0", &["n=0: it must be between 1 and 9; 5 is used"][..], ""),
        ("n=10", &["n=10: it must be between 1 and 9; 5 is used"], ""),
        ("r=6", &["r=6: it must be between 1 and 5; 3 is used"], ""),
        ("n=3&r=4", &["r=4: it must be between 1 and 3; 2 is used"], "n=3"),
        ("n=1&r=2&w=0", &["r=2: it must be 1 with these settings", "w=0: it must be 1 "], "n=1"),
        ("r=abc", &["r=abc: that is not a number; 3 is used"], ""),
        ("r=2.5", &["that is not a number"], ""),
        ("handoff=maybe", &["it must be one of off, hints, sloppy; off is used"], ""),
        ("timeout=soon", &["that is not a length of time, such as 50ms or 1.5s"], ""),
        ("timeout=5", &["timeout=5: read as 5ms, not as 5s"], "timeout=5ms"),
        ("anti_entropy=1us", &["it must be between 5ms and 60s; off is used"], ""),
        ("do=1ms.write.A", &["the allergy is missing"], ""),
        ("do=1ms.write.Z.x", &["there is no node called “Z”; there are A, B, C, D, E"], ""),
        ("do=1ms.read.A.x", &["there is no node called “A.x”"], ""),
    ] {
        let (query, equivalent) =
            (Link::parse(&format!("quorum?{query}")), format!("quorum?{equivalent}"));
        let catalog = catalog();
        let lesson = catalog.get("quorum").expect("it is there");
        let (trace, baseline) = (lesson.run(&query), lesson.run(&Link::parse(&equivalent)));
        let complaints: Vec<String> = trace.complaints.iter().map(ToString::to_string).collect();
        assert_eq!(complaints.len(), expected.len(), "{query}: {complaints:#?}");
        for (part, complaints) in expected.iter().zip(&complaints) {
            assert!(complaints.contains(part), "{query}: “{complaints}” does not say “{part}”");
        }
        assert_eq!(trace.digest(), baseline.digest(), "{query}");
    }
}

/// The part of a link that exceeds a limit is reported once and ignored.
#[test]
fn a_link_over_a_limit_gets_one_complaint() {
    let kilobytes = |piece: &str, count: usize| piece.repeat(count * 1_024 / piece.len() + 1);
    for session in sessions(&format!("seed={}", kilobytes("7", 100))) {
        assert_eq!(session.complaints().count(), 1);
    }
    for session in sessions(&format!("do={}", kilobytes("1ms.heal~", 100))) {
        let complaints: Vec<_> = session.trace.complaints.iter().map(ToString::to_string).collect();
        assert!(
            complaints
                .last()
                .is_some_and(|complaints| complaints.contains(&INTERVENTIONS_MAX.to_string())),
            "{complaints:?}"
        );
        assert!(
            session
                .trace
                .interventions
                .iter()
                .filter(|intervention| intervention.time.is_some())
                .count()
                <= INTERVENTIONS_MAX + 100
        );
    }
    let million = "1ms.heal~".repeat(1_000_000);
    for session in sessions(&format!("do={million}")) {
        let complaints: Vec<_> = session.complaints().map(ToString::to_string).collect();
        assert_eq!(complaints.len(), 1, "one complaint, not a million");
        assert!(complaints[0].contains("120 KB"), "{complaints:?}");
        assert_eq!(check_invariants(&session.trace), Ok(()));
    }
}

#[test]
fn a_link_without_a_known_pattern_opens_the_home_page() {
    for text in ["", "#", "#/", "/", "?", "#/?n=3", "   ", "#//"] {
        let route = Route::open(&catalog(), Link::parse(text));
        assert!(matches!(route, Route::Home(_, None)), "{text:?}");
    }
    for text in ["#/nowhere", "%00", "quorumz", "quorum/x?n=3", "🦀"] {
        match Route::open(&catalog(), Link::parse(text)) {
            Route::Home(_, Some(complaint)) => assert!(complaint.why.contains("no pattern")),
            _ => panic!("{text:?} names no pattern"),
        }
    }
}

#[test]
fn a_long_list_of_options_is_read_to_its_end() {
    let params = catalog().get("quorum").expect("a pattern").params();
    let (off, values) = (params.get("off").expect("a setting"), params.resolve(&[]).0);
    let both = off.parse("give-up~save-first", &values).expect("two rules");
    let repeated = "give-up,".repeat(70);
    assert_eq!(off.parse(&format!("{repeated}save-first"), &values), Ok(both));
    assert!(off.parse(&format!("{repeated}nonsense"), &values).is_err());
}

#[test]
fn unknown_settings_beyond_the_last_complaint_are_counted_and_dropped() {
    let unknown = String::from_iter((0..3_000).map(|it| format!("x{it}=1&")));
    let link = Link::parse(&format!("quorum?{unknown}r=4"));
    let session = session::Session::open(&catalog(), link).expect("a pattern");
    assert_eq!((session.declared.values.number("r"), session.link.params.len()), (4, 101));
    let last = session.complaints().last().expect("a complaint");
    assert_eq!(last.why, "2900 further parts cannot be used");
}
