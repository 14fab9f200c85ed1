//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;

use std::assert_matches;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use testing::stories::{Asked, CatalogEntry, Subject};
use testing::story_oracles::queries::select;

/// Returns the query of a chapter, or of the further run `cache`, with these settings and faults.
macro_rules! changed {
    (1, $settings:literal, $cart:literal) => {
        concat!(
            $settings,
            "&latency=constant&skip=all&do=100ms.view.R.",
            $cart,
            "~200ms.join.K.D~400ms.view.R.",
            $cart,
            "&note=chapter.1"
        )
    };
    (2, $changes:literal) => {
        concat!($changes, "&note=chapter.2")
    };
    (3, $settings:literal, $faults:literal) => {
        concat!($settings, "&nodes=4&latency=constant&do=1.1s.join.K.E", $faults, "&note=chapter.3")
    };
    (cache, $settings:literal) => {
        concat!($settings, "&nodes=4&traffic=24&latency=constant&note=chapter.3.4")
    };
}

/// Ana's second look is answered while her first one still waits.
const OVERTAKEN: &str = "placement=mod&latency=constant&off=hand-off&skip=all&note=chapter.1&\
                         do=100ms.view.R.63~200ms.join.K.D~400ms.view.R.63~0.crash.A";

const OTHER_RUNS: &[&str] = &[
    // A cart that does not exist yet
    "do=119ms.view.R.16&note=chapter.2",
    // Hidden settings, and those from the drawer
    changed!(1, "off=hand-off", 63),
    changed!(1, "off=hand-off&vnodes=1", 63),
    changed!(1, "placement=mod", 63),
    changed!(1, "placement=mod&off=hand-off&carts=31", 3),
    changed!(2, "vnodes=1"),
    changed!(2, "carts=1"),
    changed!(2, "traffic=1"),
    changed!(2, "off=hand-off"),
    changed!(2, "off=check-owner"),
    changed!(2, "off=wait-for-cart"),
    changed!(2, "off=keep-until-ack"),
    changed!(2, "off=one-at-a-time"),
    changed!(2, "resend=150ms"),
    changed!(2, "timeout=100ms"),
    changed!(3, "traffic=0", ""),
    changed!(3, "traffic=24", ""),
    changed!(3, "traffic=100", ""),
    changed!(3, "traffic=24&hot=25%", ""),
    changed!(3, "traffic=24&hot=50%&cache=on", ""),
    changed!(3, "traffic=24&hot=50%&off=hand-off", ""),
    changed!(3, "traffic=24&hot=50%&carts=100", ""),
    changed!(3, "traffic=24&hot=100%", ""),
    changed!(cache, "hot=50%"),
    changed!(cache, "cache=on"),
    // Faults
    changed!(2, "do=0.drop.K-C.1"),
    changed!(2, "do=0.drop.K-D.1"),
    changed!(2, "do=0.drop.R-D.1"),
    changed!(2, "do=0.delay.R-C.1.170ms"),
    changed!(2, "do=150ms.crash.A"),
    changed!(2, "do=150ms.crash.K"),
    changed!(2, "do=300ms.pause.R"),
    changed!(2, "do=500ms.crash.D"),
    changed!(2, "do=400ms.split.C"),
    changed!(2, "off=resend&do=0.drop.K-A.1"),
    changed!(2, "off=keep-until-ack&do=500ms.split.C~600ms.heal"),
    changed!(3, "traffic=24&hot=50%&off=wait-for-cart", "~0.drop.B-E.1"),
    changed!(3, "traffic=24&hot=50%", "~1.5s.crash.B"),
    // The remaining meanings, results and causes
    changed!(2, "do=0.crash.D~1s.restart.D"),
    changed!(2, "do=425ms.crash.R~500ms.restart.R"),
    changed!(2, "do=205ms.crash.K~1s.restart.K"),
    changed!(2, "do=300ms.pause.R~1s.resume.R"),
    changed!(2, "do=300ms.pause.D~1.5s.resume.D"),
    changed!(2, "off=hand-off&do=0.split.K"),
    changed!(2, "do=1s.join.K.D"),
    changed!(2, "do=0.crash.A~1s.leave.K.B"),
    changed!(2, "off=one-at-a-time&do=230ms.leave.K.D"),
    changed!(2, "timeout=100ms&do=0.delay.R-C.1.150ms"),
    changed!(3, "traffic=24&hot=50%", "~500ms.crash.R"),
    changed!(3, "traffic=24&hot=50%", "~0.split.R"),
    changed!(2, "do=420ms.crash.R"),
    changed!(3, "traffic=24&hot=50%", "~813ms.pause.R~1.2s.resume.R"),
    OVERTAKEN,
    changed!(2, "do=420ms.split.B"),
    changed!(2, "do=214ms.split.K"),
    changed!(2, "do=214ms.split.K,C"),
    changed!(3, "traffic=24&hot=50%", "~0.split.A,B"),
    // Message faults, and the causes that they lead to
    changed!(2, "do=300ms.crash.K"),
    changed!(2, "off=hand-off&do=0.delay.R-C.1.170ms"),
    changed!(2, "do=0.drop.D-R.1"),
    changed!(2, "do=0.drop.A-K.1"),
    changed!(2, "do=0.drop.D-C.1"),
    changed!(2, "do=0.dup.R-C.1"),
    changed!(2, "do=0.dup.C-R.1"),
    changed!(2, "do=0.dup.K-A.1"),
    changed!(2, "do=0.dup.A-D.1"),
    changed!(2, "do=0.dup.A-K.1"),
    changed!(3, "traffic=24&hot=50%", "~0.drop.K-R.1"),
    changed!(3, "traffic=24&hot=50%", "~1912ms.crash.E"),
    "placement=mod&latency=constant&off=hand-off&skip=all&note=chapter.1&\
     do=100ms.view.R.63~200ms.join.K.D~400ms.view.R.63~110ms.delay.A-R.1.141ms",
];

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<sharding::Sharding>(sharding::guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: OTHER_RUNS,
    is_true,
    has_problem: |trace, _| has_hot_key(trace),
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);

fn is_true(asked: &Asked, option: &str) -> bool {
    match asked.part {
        "finds-her-cart" => option == format!("{} carts", carts_with_new_remainder()),
        "old-map" => option == reaction_to_tea(asked),
        "hot-key" => (option == "No") == has_hot_key(asked.trace),
        part => panic!("no oracle for the question of {part}"),
    }
}

/// Counts the carts that get a new owner as a fourth node joins, by comparing their routes.
fn carts_with_new_remainder() -> usize {
    let owners = |nodes: u8| -> Vec<String> {
        let trace = run(&format!("placement=mod&traffic=6&nodes={nodes}"));
        let notes = trace.records.iter().flat_map(|record| &record.notes);
        notes.filter(|note| note.fact_id == "asks").map(|note| note.text.clone()).collect()
    };
    owners(3).into_iter().zip(owners(4)).filter(|(before, after)| before != after).count()
}

fn reaction_to_tea(asked: &Asked) -> &'static str {
    let arrival = select(asked.trace, "gets=Add with=tea").find(|at| *at >= asked.event);
    match arrival.and_then(|event| asked.trace.record(event).sent.first()) {
        Some(reply) if asked.trace.messages[*reply as usize].label.starts_with("Moved") => {
            "Redirect the request"
        }
        Some(_) => "Add the tea to its copy",
        None => "Drop the request",
    }
}

/// Whether the requests for one cart come faster than a node can serve them, for half a second.
fn has_hot_key(trace: &Trace) -> bool {
    let requests = || trace.messages.iter().filter(|it| it.label.starts_with("Get cart"));
    let mut carts = requests().map(|request| &request.label);
    carts.any(|cart| {
        let times: Vec<_> =
            requests().filter(|it| it.label == *cart).map(|it| it.sent_at).collect();
        times.windows(6).any(|six| six[5].since(six[0]).as_ms() < 500.0)
    })
}

fn run(query: &str) -> Trace {
    sharding::guide::lesson().run(&Link::parse(&format!("sharding?{query}")))
}

/// Returns the results of the requests.
fn results(query: &str) -> Vec<String> {
    let outcomes = sharding::guide::lesson().story().expect("a story").outcomes(&run(query));
    outcomes
        .into_iter()
        .filter(|it| it.row.as_ref().is_some_and(|row| !row.is_final_state))
        .map(|it| it.result)
        .collect()
}

#[test]
fn mod_n_moves_carts_between_old_nodes_with_any_number_of_nodes() {
    for nodes in 2..=7 {
        let trace = run(&format!("placement=mod&nodes={nodes}"));
        let minimal = trace.verdicts.iter().find(|it| it.name == "minimal").expect("a verdict");
        assert_matches!(minimal.status, VerdictStatus::Broken(..), "{nodes} nodes");
    }
}

#[test]
fn a_command_that_no_server_begins_has_an_outcome() {
    for fault in ["do=50ms.crash.R", "do=300ms.pause.R", "do=50ms.crash.K", "do=50ms.pause.K"] {
        assert_eq!(results(fault).len(), 4, "{fault}");
        assert_ne!(results(fault), results(""), "{fault}");
    }
}

#[test]
fn a_command_that_a_pause_delays_has_its_usual_outcome() {
    assert_eq!(results("do=50ms.pause.R~120ms.resume.R"), results(""));
}

/// The shared grid has few numbers of virtual nodes, and each number gives another ring.
#[test]
fn the_chapters_fit_other_rings() {
    let lesson = sharding::guide::lesson();
    let story = lesson.story().expect("a story");
    let rings = (2..=7).flat_map(|nodes| (1..=256).map(move |vnodes| (nodes, vnodes)));
    for (nodes, vnodes) in effort::sample(1_536, rings.collect::<Vec<_>>()) {
        for (chapter, others) in [(1, ""), (2, "&traffic=24&hot=50%&latency=constant")] {
            let settings = format!("nodes={nodes}&vnodes={vnodes}{others}");
            let link = Link::parse(&format!("sharding?{settings}"));
            let values = lesson.params().resolve(&link.params).0;
            let own = if chapter == 2 { "do=1.1s.join.K.E" } else { "" };
            let script = story.scripts_for_settings((chapter, None), &values).remove(0);
            let query = format!("{settings}&{}", script.as_deref().unwrap_or(own));
            let telling = story.tell((chapter, None), &run(&query));
            assert!(telling.fits, "{query}");
            assert!(telling.parts.iter().all(|it| it.text.split(' ').count() <= 40), "{query}");
        }
    }
}

#[test]
fn a_row_shows_the_result_and_names_its_cause() {
    for (query, subject, cell, cause) in [
        (
            changed!(3, "traffic=24&hot=50%", "~1912ms.crash.E"),
            "Usable carts",
            "9 of 12",
            "Node E is down",
        ),
        (changed!(3, "traffic=24&hot=50%", "~0.split.A,D"), "The crowd", "36 of", "A and D"),
        ("do=500ms.crash.D", "Adding tea", "No answer", "Node D her cart’s owner"),
        ("do=150ms.crash.A", "Usable carts", "8 of 12", "only one owner"),
        ("do=400ms.split.C", "Adding tea", "No answer", "old map"),
        ("do=120ms.split.A", "Node D’s join", "Never finishes", "Node A"),
        ("do=300ms.crash.C", "Adding tea", "No answer", "old map"),
        ("do=0.crash.A~1s.restart.A", "Node D’s join", "Finishes", "resend"),
        ("off=hand-off&do=0.crash.K", "Ana’s second look", "Book, tea", "By luck"),
        ("off=wait-for-cart", "Usable carts", "11 of 12", "lost for good"),
        ("do=561.683ms.hold.C-K.1", "Node D’s join", "Finishes", "C to the coordinator"),
        ("do=300ms.crash.K", "Node D’s join", "Never finishes", "The carts have moved"),
        ("off=hand-off", "Usable carts", "9 of 12", "Nobody hands carts over"),
        ("do=0.dup.K-A.1", "Adding tea", "Confirmed", "wait for the cart"),
        ("off=hand-off&do=0.delay.R-C.1.170ms", "Ana’s first look", "Empty", "arrives only after"),
        ("off=keep-until-ack", "Node D’s join", "Finishes unsafely", "on no disk"),
        ("off=check-owner", "Node D’s join", "Finishes unsafely", "would answer"),
        ("off=check-owner", "Usable carts", "9 of 12", "no node redirects"),
        ("off=hand-off&do=0.split.B,R", "Usable carts", "4 of 12", "By luck"),
        (changed!(3, "traffic=24&hot=50%", "~1912ms.crash.E"), "The crowd", "48 of 48", "Node E"),
        (
            "placement=mod&latency=constant&off=hand-off&skip=all&\
             do=100ms.view.R.63~200ms.join.K.D~400ms.view.R.63~200ms.cut.K-C",
            "Usable carts",
            "2 of 12",
            "waits for the new map",
        ),
        (
            changed!(3, "traffic=24&hot=50%&off=wait-for-cart", "~1093ms.split.D,B"),
            "The crowd",
            "24 of 48",
            "before the cart has arrived",
        ),
        ("do=300ms.crash.K", "The coordinator", "Down", "is down"),
        ("do=1s.crash.K", "The coordinator", "Down", "join or leave"),
        (changed!(3, "traffic=24&hot=50%", "~0.split.R"), "Node E’s join", "Finishes", "need not"),
        (OVERTAKEN, "Ana’s first look", "No answer", "is sent to Node A"),
        (OVERTAKEN, "Ana’s first look", "No answer", "Node A is down"),
        ("do=0.cut.D-R", "Adding tea", "No answer", "from Node D to the app server"),
        ("do=420ms.crash.R", "Adding tea", "No answer", "never added"),
        ("do=456ms.crash.R", "Adding tea", "No answer", "Node D still adds the tea"),
        ("do=420ms.crash.D", "Adding tea", "No answer", "Node D is down"),
        ("do=214ms.split.K", "Node D’s join", "Never finishes", "Nodes A, B, C and D"),
        ("do=420ms.split.B", "Node D’s join", "Finishes", "report from Node B"),
        (changed!(3, "traffic=24&hot=50%", "~0.split.A,B"), "The crowd", "12 of", "fans"),
        (
            changed!(3, "traffic=24&hot=50%", "~1912ms.split.A,E"),
            "The crowd",
            "48 of 48",
            "A and E",
        ),
    ] {
        let outcomes = sharding::guide::lesson().story().expect("a story").outcomes(&run(query));
        let mut rows = outcomes.iter().filter_map(|it| Some((it.row.as_ref()?, &it.cause)));
        let (row, told) = rows.find(|(row, _)| row.subject == subject).expect(query);
        assert!(row.cell_text.starts_with(cell) && told.contains(cause), "{query}: {row:?} {told}");
    }
}

#[test]
fn only_a_wait_that_is_much_longer_than_usual_changes_a_row() {
    let row = |faults: &str| {
        let rows = SUBJECT.card(&format!("do={faults}&note=chapter.2")).rows;
        rows.into_iter().find(|row| row.subject == "Ana’s first look")
    };
    assert!(row("0.delay.C-R.1.50ms").is_none_or(|row| !row.is_changed));
    let slow = row("0.delay.C-R.1.450ms").expect("a row");
    assert!(
        slow.is_changed && slow.usual_result.contains(" after ") && slow.now.contains(" after ")
    );
    assert!(slow.cause.contains("was delayed"), "{}", slow.cause);
}
