//! Checks that links give exactly the same runs in a browser as natively.
//!
//! The links and digests come from each pattern's `digests.txt`, which `tests/golden.rs` checks
//! natively. One file per pattern thus ties the native build to every browser.
#![cfg(target_arch = "wasm32")]

use lesson::link::Link;
use lesson::run::digest::{DigestMatch, compare, digest};
use patternscope::patterns::catalog;
use session::{Edit, Move, Route};
use view::{SpacetimeOptions, TopologyOptions, spacetime, topology};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

macro_rules! digests {
    ($($pattern:ident,)*) => {
        &[$(include_str!(concat!(
            "../crates/patterns/", stringify!($pattern), "/tests/golden/digests.txt"
        ))),*]
    };
}

/// The contents of each pattern's `digests.txt`.
const DIGESTS: &[&str] = patternscope::with_patterns!(digests);

/// Number of events pinned per link. See `tests/golden.rs`.
const EVENTS: u32 = 3_000;

/// Returns every pinned line as (short digest, full digest, link).
fn pinned() -> impl Iterator<Item = (&'static str, &'static str, Link)> {
    DIGESTS.iter().flat_map(|file| file.lines()).map(|line| {
        let mut parts = line.splitn(3, ' ');
        let mut part = || parts.next().expect("three parts");
        (part(), part(), Link::parse(part()))
    })
}

#[wasm_bindgen_test]
fn every_pinned_link_has_its_native_digest() {
    let catalog = catalog();
    let mut wrong = Vec::new();
    let mut count = 0;
    for (short, whole, link) in pinned() {
        let lesson = catalog.get(&link.pattern).expect("a pattern of the catalog");
        let trace = lesson.run_within(&link, EVENTS);
        let found = (digest(&trace), format!("{:016x}", trace.digest()));
        if (found.0.as_str(), found.1.as_str()) != (short, whole) {
            let part = compare(short, &trace);
            wrong.push(format!("{link}: {found:?}, not {short} {whole}; {part:?}"));
        }
        count += 1;
    }
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        let count = pinned().filter(|(.., link)| link.pattern == name).count();
        assert!(count >= 20, "only {count} links of {name}");
    }
    assert!(wrong.is_empty(), "{} of {count} differ:\n{}", wrong.len(), wrong.join("\n"));
}

/// The failure detector's native tests assert the same value.
#[wasm_bindgen_test]
fn phi_has_the_same_bits() {
    assert_eq!(patternscope::patterns::failure_detector::phi::fingerprint(), 0xa4939bea061c9d11);
}

#[wasm_bindgen_test]
fn a_session_opens_steps_intervenes_and_is_drawn() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let Route::Lesson(session) = Route::open(&catalog, Link::of(lesson.about().name)) else {
            panic!("{} does not open", lesson.about().name);
        };
        let last = session.trace.last();
        let node = session.trace.cast[0].code.clone();
        let moved = session.update(&catalog, Move::By(3));
        assert_eq!(moved.cursor(), (session.cursor() + 3).min(last));
        let crashed = moved.update(&catalog, Edit::Add(format!("crash.{node}")));
        // The link may also spell out the script of the chapter that it has opened.
        let crashes = |link: &Link| {
            link.interventions.iter().filter(|it| it.ends_with(&format!("crash.{node}"))).count()
        };
        assert_eq!(crashes(&crashed.link), crashes(&moved.link) + 1, "{}", crashed.link);
        for cursor in 0..=crashed.trace.last() {
            let stage = topology(&crashed.trace, cursor, &TopologyOptions::default());
            let diagram = spacetime(&crashed.trace, cursor, &SpacetimeOptions::default());
            assert!(stage.element_count() > 0 && diagram.element_count() > 0);
        }
        let shared = Route::open(&catalog, Link::parse(&crashed.share().to_string()));
        let Route::Lesson(shared) = shared else { panic!("a shared link opens") };
        assert_eq!(shared.report.digest_match(), Some(DigestMatch::Same));
    }
}

#[wasm_bindgen_test]
fn an_invalid_link_is_reported_and_still_plays() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        let text = format!("#/{name}?seed=abc&nothing=1&do=1ms.crash.nobody~xyz&at=99999999");
        let Route::Lesson(session) = Route::open(&catalog, Link::parse(&text)) else {
            panic!("{name} does not open");
        };
        assert_eq!(session.complaints().count(), 5);
        assert_eq!(session.cursor(), session.trace.last());
    }
    assert!(matches!(Route::open(&catalog, Link::parse("#/nowhere")), Route::Home(_, Some(_))));
}
