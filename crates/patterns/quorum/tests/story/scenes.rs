//! Tests the scenes of runs in which a coordinator's clinic has stopped.

use lesson::SceneOptions;
use lesson::draw::{Item, Room};
use lesson::link::Link;

/// Returns the texts of the item `key`, after `event` or else at the end of the run.
fn texts(query: &str, event: Option<u32>, room: Room, key: &str) -> String {
    let trace = quorum::guide::lesson().run(&Link::parse(&format!("quorum?{query}")));
    let event = event.unwrap_or(trace.last());
    let scene = view::stage::scene(&trace, event, room, &SceneOptions::default()).expect(query);
    let all = scene.item(key).map(Item::texts).unwrap_or_default();
    all.iter().map(|text| text.content.as_str()).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_coordinator_stops_with_its_clinic() {
    for (query, event, doctor, state, speech) in [
        ("do=0.crash.A", Some(0), "writer", "Has 0 ACKs", ""),
        ("do=0.crash.A", Some(1), "writer", "Clinic A is down", ""),
        ("do=0.crash.A", Some(3), "writer", "Clinic A is down", "I get no reply."),
        ("do=0.pause.A", None, "writer", "Clinic A is paused", "I get no reply."),
        ("do=0.crash.A~1s.restart.A", None, "writer", "lost the request", "I get no reply."),
        ("do=25ms.crash.D", None, "reader", "Clinic D is down", "I get no reply."),
        ("do=25ms.pause.D", None, "reader", "Clinic D is paused", "I get no reply."),
        ("do=25ms.pause.D~1s.resume.D", None, "reader", "v2", "Allergic to penicillin!"),
    ] {
        for (room, seat) in [(Room::Wide, format!("{doctor}-seat")), (Room::Narrow, "seat".into())]
        {
            let shown = texts(query, event, room, &seat);
            assert!(shown.contains(state), "{query}: {shown}");
            assert_eq!(texts(query, event, room, &format!("{doctor}-speech")), speech, "{query}");
        }
    }
}

#[test]
fn the_sum_counts_only_the_replies_that_requests_wait_for() {
    for (query, sum) in [
        ("", "3 + 3 > 5"),
        ("off=wait-for-r", "1 + 3 ≤ 5"),
        ("off=wait-for-w", "3 + 0 ≤ 5"),
        ("off=give-up&w=5&skip=all&do=0.drop.A-E.1~6ms.write.A.penicillin~1s.read.D", ""),
    ] {
        assert_eq!(texts(query, None, Room::Wide, "result-0"), sum, "{query}");
    }
}
