//! Tests of the clock of free play: acting, rewinding, changing a setting and reopening a link.

use crate::patterns::catalog;
use crate::{Action, Edit, Live, Move, Play, Read, Session, Set};
use lesson::link::Link;
use lesson::run::Trace;
use sim::Time;

fn open(pattern: &str) -> Session {
    let catalog = catalog();
    let link = catalog.get(pattern).expect("a known pattern").free_play();
    apply(&Session::open(&catalog, link).expect("a session"), [Action::Play(Play::Toggle)])
}

fn apply(session: &Session, actions: impl IntoIterator<Item = Action>) -> Session {
    let catalog = catalog();
    actions.into_iter().fold(session.clone(), |session, action| session.update(&catalog, action))
}

fn until(ms: u64) -> Action {
    Action::Live(Live::Advance(Time(ms * 1_000)))
}

fn act(text: &str) -> Action {
    Action::Edit(Edit::Add(text.to_string()))
}

fn now_ms(session: &Session) -> u64 {
    session.live().expect("a clock").now.0 / 1_000
}

#[test]
fn the_clock_goes_on_when_nothing_happens() {
    let session = apply(&open("quorum"), [until(60_000)]);
    assert_eq!((now_ms(&session), session.cursor(), session.is_playing()), (60_000, 0, true));
}

#[test]
fn an_action_happens_now_and_the_clock_keeps_running() {
    let session = apply(&open("raft"), [until(980), act("crash.@leader")]);
    assert_eq!(session.link.interventions, ["980ms.crash.@leader"]);
    assert_eq!((now_ms(&session), session.is_playing()), (980, true));
    assert_eq!(session.trace.record(session.cursor()).text, "Node C crashes.");
}

#[test]
fn a_continued_run_equals_the_run_of_its_link() {
    let played = apply(
        &open("raft"),
        [until(400), act("traffic.on"), act("chaos.on"), until(900), act("crash.@leader")],
    );
    let played = apply(&played, (10..40).map(|step| until(step * 100)));
    let opened = Session::open(&catalog(), Link::parse(&played.share().to_string())).unwrap();
    assert_eq!(opened.complaints().count(), 0);
    assert_eq!((opened.live(), opened.cursor()), (played.live(), played.cursor()));
    let chain = |session: &Session| session.trace.record(session.cursor()).running_digest;
    assert_eq!(chain(&opened), chain(&played));
}

#[test]
fn a_trace_that_reuses_an_earlier_one_equals_a_fresh_trace() {
    let catalog = catalog();
    let mut session = apply(&open("quorum"), [Action::Set(Set::Param("w", Some("1".to_string())))]);
    let actions = ["traffic.on", "chaos.on", "pause.B", "crash.A", "repair", "crash.C", "repair"];
    for (step, action) in (1..).zip(actions) {
        // Each session is dropped, so its trace is free to be reused.
        session = session.update(&catalog, until(step * 150));
        session = session.update(&catalog, act(action));
        let fresh = catalog.run(&session.link).expect("a known pattern");
        let contents = |trace: &Trace| {
            let titles: Vec<_> = trace.messages.iter().map(|it| trace.message_title(it)).collect();
            format!("{:?} {:?} {titles:?}", trace.records, trace.messages)
        };
        assert_eq!(contents(&session.trace), contents(&fresh), "after {action}");
    }
    assert!(session.trace.messages.len() > 20);
}

#[test]
fn acting_after_a_rewind_discards_the_later_actions() {
    let played = apply(&open("raft"), [until(500), act("crash.A"), until(900), act("crash.B")]);
    let rewound = apply(&played, [until(2_000), Action::Live(Live::Seek(Time(700_000)))]);
    assert!(rewound.live().unwrap().is_rewound() && !rewound.is_playing());
    assert_eq!(now_ms(&apply(&rewound, [Action::Move(Move::End)])), 2_000);
    let acted = apply(&rewound, [act("pause.D")]);
    assert_eq!(acted.link.interventions, ["500ms.crash.A", "700ms.pause.D"]);
    assert!(!acted.live().unwrap().is_rewound());
}

#[test]
fn a_changed_setting_keeps_the_time_and_the_actions() {
    let played = apply(&open("quorum"), [until(100), act("traffic.on"), until(1_000)]);
    let changed = apply(&played, [Action::Set(Set::Param("w", Some("1".to_string())))]);
    assert_eq!((changed.live(), changed.is_playing()), (played.live(), true));
    assert_eq!(changed.link.interventions, played.link.interventions);
    assert_ne!(changed.trace.digest(), played.trace.digest());
}

#[test]
fn a_reopened_link_goes_on_as_it_was_typed() {
    let link = Link::parse("quorum?Nodes=4&delay=0.02s&live=on&do=5ms.crash.B~9ms.repair&at=9ms");
    let opened = Session::open(&catalog(), link.clone()).unwrap();
    let later = apply(&opened, [Action::Play(Play::Toggle), until(5_000)]);
    assert_eq!((now_ms(&later), &later.link.interventions), (5_000, &link.interventions));
}

#[test]
fn the_clock_stops_at_the_event_limit() {
    let link = Link::parse("raft?workload=idle&heartbeat=10ms&live=on&at=3600s");
    let session = apply(&Session::open(&catalog(), link).unwrap(), [Action::Play(Play::Toggle)]);
    assert!(
        session.acting().has_reached_limit()
            && !session.is_playing()
            && now_ms(&session) < 3_600_000
    );
}

#[test]
fn bad_parts_of_a_live_link_get_complaints() {
    let link = Link::parse("quorum?live=on&do=soon.crash.A~5ms.crash.Z~6ms.traffic.up&at=soon");
    let session = Session::open(&catalog(), link.clone()).unwrap();
    assert_eq!(session.complaints().count(), 4);
    assert_eq!(session.link.interventions, link.interventions);
}

#[test]
fn the_way_back_leads_to_the_part_of_the_story_that_was_left() {
    let story = Session::open(&catalog(), Link::parse("quorum?at=19")).unwrap();
    let live = apply(&story, [Action::Open(Box::new(open("quorum").link))]);
    let back = apply(
        &live,
        [Action::Play(Play::Toggle), until(50), act("crash.A"), Action::Read(Read::BackToStory)],
    );
    assert_eq!((&back.link, back.live(), back.is_playing()), (&story.link, None, false));
}
