//! What a pattern gets for being declared: it is listed, runs, has links, is drawn and checked.

use super::{Ring, Word};
use patternscope::lesson::{Catalog, CatalogEntry, Lesson};
use patternscope::link::Link;
use patternscope::sim::{Checker, NodeId};
use patternscope::view::{SpacetimeOptions, TopologyOptions, spacetime, topology};
use session::{Edit, Move, Route, Set};

pub(super) fn catalog() -> Catalog {
    Catalog::new(vec![CatalogEntry::new::<Ring>()])
}

fn badges(query: &str) -> Vec<String> {
    let catalog = catalog();
    let lesson = catalog.get("token-ring").expect("it is listed");
    let trace = lesson.run(&Link::parse(query));
    assert_eq!(trace.complaints, [], "{query}");
    trace.state_queries().cards(trace.last()).into_iter().map(|card| card.badge).collect()
}

#[test]
fn it_is_listed_runs_and_links() {
    assert_eq!(
        catalog().iter().map(|lesson| lesson.about().name).collect::<Vec<_>>(),
        ["token-ring"]
    );
    for (query, worked) in [
        ("token-ring", &["2", "2", "2"][..]),
        ("token-ring?nodes=2&rounds=5", &["5", "5"]),
        ("token-ring?do=12ms.crash.C", &["1", "1", "0"]),
        ("token-ring?do=0.drop.A-B.1", &["1", "0", "0"]),
        ("token-ring?skip=all&do=5ms.begin.B", &["2", "2", "2"]),
    ] {
        assert_eq!(badges(query), worked, "{query}");
    }
}

#[test]
fn it_is_opened_changed_drawn_and_shared() {
    let catalog = catalog();
    let Route::Lesson(session) = Route::open(&catalog, Link::of("token-ring")) else {
        panic!("it does not open");
    };
    let session = session.update(&catalog, Set::Param("nodes", Some("6".to_string())));
    let session = session.update(&catalog, Move::By(4));
    let session = session.update(&catalog, Edit::Add("crash.D".to_string()));
    assert_eq!(session.trace.cast.len(), 6);
    assert!(session.share().to_string().starts_with("/token-ring?nodes=6&do="));
    for cursor in 0..=session.trace.last() {
        assert!(topology(&session.trace, cursor, &TopologyOptions::default()).element_count() > 6);
        assert!(
            spacetime(&session.trace, cursor, &SpacetimeOptions::default()).element_count() > 6
        );
    }
}

/// The checker walks every order of events: here it proves, and finds the shortest way to break.
#[test]
fn it_is_checked() {
    let explore = |query: &str| {
        let link = Link::parse(&format!("token-ring?{query}"));
        let ring = Ring::new(&Ring::params().resolve(&link.params).0);
        let begin = vec![(NodeId(0), Word::Begin)];
        Checker { max_crashes: 1, max_restarts: 1, max_drops: 1, ..Checker::new(ring, begin) }
            .explore(&[])
    };
    let proved = explore("");
    assert!(proved.complete && proved.violation.is_none() && proved.states > 10, "{proved:?}");
    let violation = explore("mistake=copy").violation.expect("two stations hold it");
    assert_eq!(violation.guarantee, "At most one station holds the token");
    assert_eq!(violation.path.len(), 3, "begin, pass on, arrive: {:?}", violation.path);
}
