//! Tests pasted and typed links: in every pattern, each mangled form of a link opens the same run.

#[path = "../support/pasted.rs"]
mod forms;

use std::assert_matches;

use forms::{AROUND, Form, SHARED, WITHIN};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::digest::DigestMatch;
use session::{Move, Route, Session};
use sim::random::uniform_below;
use std::collections::BTreeSet;
use std::process::Command;
use std::rc::Rc;
use test_catalog::catalog;
use testing::support::{Rules, pick, random_link, seeded_rng, with_random_interventions};

fn open(text: &str) -> Rc<Session> {
    match Route::open(&catalog(), Link::parse(text)) {
        Route::Lesson(session) => session,
        Route::Home(_, why) => panic!("{text:?} leads home: {why:?}"),
    }
}

/// Returns the URL of `link` with the digest of its run, as the page would copy it.
fn shared(link: &str) -> String {
    format!("https://example.org/lab/#{}", open(link).share().to_url_safe())
}

fn complaints(session: &Session) -> Vec<String> {
    session.complaints().map(ToString::to_string).collect()
}

#[test]
fn every_form_of_a_shared_link_is_its_run() {
    let address = shared(SHARED);
    let original = open(&address);
    assert_eq!(
        (original.cursor(), original.report.digest_match(), complaints(&original)),
        (9, Some(DigestMatch::Same), vec![])
    );
    for (name, form) in AROUND.iter().chain(WITHIN) {
        let text = form(&address);
        let session = open(&text);
        assert_eq!(session.trace.digest(), original.trace.digest(), "{name}: {text}");
        assert_eq!(session.report.digest_match(), Some(DigestMatch::Same), "{name}: {text}");
        assert_eq!((session.cursor(), complaints(&session)), (9, vec![]), "{name}: {text}");
        // After the first change, the link is written in its canonical form.
        let next = session.update(&catalog(), Move::To(3)).link.clone();
        assert_eq!(
            Link { run: None, ..next }.to_url_safe(),
            SHARED.replace("at=9", "at=3"),
            "{name}"
        );
    }
}

#[test]
fn the_command_accepts_pasted_links() {
    let address = shared(SHARED);
    let digest = |text: &str| {
        let program = env!("CARGO_BIN_EXE_patternscope");
        let output = Command::new(program).args(["--json", text]).output().expect("it runs");
        let json: serde_json::Value = serde_json::from_slice(&output.stdout).expect("a document");
        assert_eq!(json["complaints"], serde_json::json!([]), "{text}");
        json["digest"].to_string()
    };
    let original = digest(&address);
    for (name, form) in AROUND {
        assert_eq!(digest(&form(&address)), original, "{name}");
    }
}

/// The mangled forms that leave user-typed words intact, and so apply to any link.
const GENERIC_FORMS: &[&str] = &[
    "~ encoded",
    "& as in HTML",
    "a full stop",
    "a bracket of the text",
    "angle brackets",
    "a curly quotation mark",
    "in Markdown",
    "in a sentence",
    "in HTML",
    "in brackets",
    "broken at 76",
    "broken at 76, in an answer",
    "quoted-printable",
    "# encoded",
    "in a chat",
    "sites append",
    "# twice",
];

/// Random experiments of every pattern, each mangled once inside the address and once around it.
#[test]
fn random_links_survive_mangling() {
    let forms = |all: &[Form]| -> Vec<Form> {
        all.iter().filter(|(name, _)| GENERIC_FORMS.contains(name)).copied().collect()
    };
    let (within, around) = (forms(WITHIN), forms(AROUND));
    for lesson in catalog().iter() {
        for number in 0..effort::cases(25) {
            let mut rng = seeded_rng(0x9a57e, number);
            let base = random_link(lesson, Rules::MaybeOff, &mut rng);
            let trace = lesson.run_within(&base, 200);
            let link = with_random_interventions(lesson, &base, &trace, 6, &mut rng);
            let link = Link { cursor_event: Some(uniform_below(&mut rng, 50).to_string()), ..link };
            let run = |link: &Link| -> Trace { lesson.run_within(link, 200) };
            let address = format!("https://example.org/lab/#{}", link.to_url_safe());
            let (one, other) = (*pick(&mut rng, &within), *pick(&mut rng, &around));
            let text = other.1(&one.1(&address));
            let read = catalog().normalize(Link::parse(&text));
            let forms = format!("{}, {}: {text}", one.0, other.0);
            assert_eq!(read.pattern, link.pattern, "{forms}");
            assert_eq!(run(&read).digest(), run(&link).digest(), "{forms}\n{link}\n{read}");
            assert_eq!(run(&read).complaints, run(&link).complaints, "{forms}");
        }
    }
}

/// A generated link never ends in a character that could be mistaken for punctuation.
#[test]
fn links_that_we_write_end_safely() {
    let mut escaped = 0;
    for lesson in catalog().iter() {
        // One digest in 32 ends with a symbol. This pattern's runs are short, so it gets more
        // seeds.
        let name = lesson.about().name;
        for seed in 0..if name == "quorum" { 150 } else { 5 } {
            let link = Link::parse(&format!("{name}?loss=5%&seed={seed}"));
            let session = open(&link.to_string());
            for text in [session.share().to_string(), session.link.to_url_safe()] {
                assert!(text.ends_with(|c: char| c.is_ascii_alphanumeric()), "{text}");
                assert!(text.contains("loss=5%25&"), "{text}");
                escaped += u32::from(text.ends_with("%5F") || text.ends_with("%2D"));
            }
            assert_eq!(
                open(&session.share().to_string()).report.digest_match(),
                Some(DigestMatch::Same)
            );
        }
    }
    assert!(escaped > 0, "no digest ended with a sign");
}

/// Common aliases and their canonical forms.
#[test]
fn common_aliases_are_understood() {
    for (text, canonical) in [
        ("Quorum?N=3", "quorum?n=3"),
        ("quorums", "quorum"),
        ("QUORUM/", "quorum"),
        ("raft?nodes=3", "state-machine-replication?nodes=3"),
        ("2pc", "two-phase-commit"),
        ("two phase commit", "two-phase-commit"),
        ("Two+Phase+Commit", "two-phase-commit"),
        ("3PC", "two-phase-commit?protocol=three-phase"),
        ("swim", "failure-detector?detector=swim"),
        ("swim?members=5", "failure-detector?detector=swim&members=5"),
        ("phi", "failure-detector"),
        ("vector clocks", "vector-clock"),
        ("crdt", "vector-clock"),
        ("quorum?read-repair=no", "quorum?read_repair=off"),
        ("quorum?Read Repair=FALSE", "quorum?read_repair=off"),
        ("quorum?write_back=yes", "quorum?write_back=on"),
        ("quorum?write_back=1", "quorum?write_back=on"),
        ("quorum?handoff=none&mistake=off", "quorum?handoff=off&mistake=none"),
        ("quorum?timeout=0,5s&delay=12 MS", "quorum?timeout=500ms&delay=12ms"),
        ("quorum?loss=５％", "quorum?loss=5%25"),
        ("quorum&n=3&r=1", "quorum?n=3&r=1"),
        ("quorum n=3 r=1", "quorum?n=3&r=1"),
        ("see quorum?n=3&r=1", "quorum?n=3&r=1"),
        (
            "quorum?skip=ALL&do=1ms.clock.A.−1.5s,120%",
            "quorum?do=1ms.clock.A.-1.5s,120%25&skip=all",
        ),
        ("quorum?skip=1,2&do=1ms.cut.a→b 5ms.heal", "quorum?do=1ms.cut.A-B~5ms.heal&skip=1~2"),
        ("quorum?select=clinic b&at=event 4", "quorum?at=4&select=B"),
    ] {
        let (session, exact) = (open(text), open(canonical));
        assert_eq!(complaints(&session), Vec::<String>::new(), "{text}");
        assert_eq!(session.trace.digest(), exact.trace.digest(), "{text}");
        let written = session.update(&catalog(), Move::To(session.cursor())).link.with_origin(None);
        assert_eq!(written.to_url_safe(), format!("/{canonical}"), "{text}");
    }
}

/// An uncertain interpretation is reported, and a typo gets a suggestion.
#[test]
fn guesses_are_reported_and_typos_get_a_suggestion() {
    for (text, expected) in [
        ("quorum?replicas=3", "replicas=3: read as n=3"),
        ("quorum?timeout=100", "timeout=100: read as 100ms"),
        ("quorum?timeout=5", "timeout=5: read as 5ms, not as 5s"),
        ("quorum?conflict=lww", "conflict=lww: read as last-writer-wins"),
        ("quorum?seed=1,000", "seed=1,000: read as 1000, not as 1"),
        ("quorum?do=12ms.kill.E", "12ms.kill.E: “kill” is read as crash"),
        ("quorum?do=12ms.release.E", "“release” is read as deliver; name a message"),
        ("lease?coordination=none&do=1s.release.A", "no lease to release with coordination=none"),
        ("lease?coordination=none&do=1 s.Release.A", "no lease to release"),
        ("quorum?n=3&N=4", "N=4: n=3 sets the same parameter"),
        ("quorum?read_repiar=on", "no such parameter (did you mean read_repair?)"),
        ("quorum?handoff=slopy", "(did you mean sloppy?); off is used"),
        ("quorum?do=12ms.crahs.E", "“crahs” (did you mean crash?)"),
        ("quorum?do=12ms.wirte.A.x", "“wirte” (did you mean write?)"),
        ("quorum?do=12ms.crash.Clinik E", "(did you mean Clinic E?)"),
    ] {
        let reported = complaints(&open(text));
        assert!(reported.len() == 1 && reported[0].contains(expected), "{text}: {reported:?}");
    }
    for (text, suggestion) in
        [("quroum?n=3", "quorum"), ("ratf", "raft"), ("vektor-clock", "vector-clock")]
    {
        match Route::open(&catalog(), Link::parse(text)) {
            Route::Home(link, Some(why)) => {
                assert!(why.why.contains(&format!("did you mean {suggestion}?")), "{text}: {why}");
                assert_eq!(link.to_string(), format!("/{text}"), "nothing typed is lost");
            }
            _ => panic!("{text} is a guess"),
        }
    }
}

/// A command that only other settings offer is neither unknown nor a misspelled fault.
#[test]
fn a_command_of_other_settings_is_reported_with_the_setting() {
    let mut reported = 0;
    for lesson in catalog().iter() {
        let params = lesson.params();
        let verbs = |link: &Link| -> Vec<&str> {
            lesson.commands(&params.resolve(&link.params).0).iter().map(|it| it.verb).collect()
        };
        let draw = |number| random_link(lesson, Rules::AllOn, &mut seeded_rng(0xf8, number));
        let links: Vec<Link> = (0..20).map(draw).collect();
        let all: BTreeSet<&str> = links.iter().flat_map(verbs).collect();
        for verb in all {
            let Some(link) = links.iter().find(|link| !verbs(link).contains(&verb)) else {
                continue;
            };
            let link = Link { interventions: vec![format!("1s.{verb}.Z9")], ..link.clone() };
            let trace = lesson.run_within(&link, 1);
            let names_setting = |why: &str| why.contains(" with ") && why.contains('=');
            // `join` is also a synonym of `heal`, which takes no node.
            let is_read_as_heal = verb == "join";
            assert!(names_setting(&trace.complaints[0].why) || is_read_as_heal, "{link}");
            reported += 1;
        }
    }
    assert!(reported >= 14, "only {reported} commands depend on a setting");
}

/// Free text in a canonical link is never reinterpreted.
#[test]
fn free_text_is_never_reinterpreted() {
    for word in ["Rh+", "PENICILLIN", "a; b", "50% & more", "x~y", "“quoted”", "a  b", "(x)", "5\""]
    {
        let write = format!("6ms.write.A.{word}");
        let link = Link { interventions: vec![write], ..Link::of("quorum") };
        for text in [link.to_string(), link.to_url_safe()] {
            assert_eq!(Link::parse(&text), link, "{text}");
            let trace = open(&text).trace.clone();
            let is_shown = trace.records.iter().any(|record| record.text.contains(word));
            assert!(is_shown && trace.complaints.is_empty(), "{text}");
        }
    }
}

/// A truncated digest is compared as a prefix, and confirms only what that prefix covers.
#[test]
fn a_digest_may_arrive_in_part() {
    let link = open("quorum?seed=7").share();
    let run = link.run.clone().expect("a shared link has one");
    let match_of = |text: &str| open(&format!("quorum?seed=7&run={text}")).report.digest_match();
    for end in 0..run.len() {
        let enough = end >= run.find('-').expect("it has one") + 5;
        let expected = if enough { DigestMatch::Same } else { DigestMatch::Unreadable };
        assert_eq!(match_of(&run[..end]), Some(expected), "{}", &run[..end]);
    }
    assert_eq!(match_of(&format!("{run}Thanks")), Some(DigestMatch::Same));
    assert_eq!(match_of(&run.to_uppercase()), Some(DigestMatch::Same));
    let other = open(&format!("quorum?seed=8&run={}", &run[..run.len() - 9])).report.digest_match();
    assert_matches!(other, Some(DigestMatch::DiffersBetween(..)));
}
