//! Tests what the scene shows of an audit, an overdraft and a waiting transfer.

use super::run;
use lesson::SceneOptions;
use lesson::draw::{Color, Geometry, Room, Shape};

/// Returns the successive texts of the narrow inset, after checking its layout in every room.
fn insets(query: &str) -> Vec<String> {
    let (trace, mut all) = (run(&format!("latency=constant&{query}")), Vec::new());
    for (event, room) in (0..=trace.last()).flat_map(|event| Room::ALL.map(|room| (event, room))) {
        let scene =
            trace.state_queries().scene(&trace, event, room, &SceneOptions::default()).unwrap();
        let texts = scene.item("total").unwrap().texts();
        let texts: Vec<_> = texts.iter().map(|text| text.content.as_str()).collect();
        all.extend((room == Room::Narrow).then(|| texts.join(" ")));
        let mut problems = scene.layout_problems();
        problems.retain(|it| it.contains("total") && !it.contains("message"));
        assert_eq!(problems, [""; 0], "{room:?} {event}");
    }
    all.dedup();
    all
}

#[test]
fn the_state_of_an_audit_replaces_the_total() {
    let (total, runs) = ("All money $5,000", "The audit runs");
    let locked = [total, runs, "The audit waits", runs, "The audit sees $5,000", total];
    assert_eq!(insets("do=20ms.audit.C"), locked);
    let saga = insets("protocol=saga&do=20ms.audit.C");
    assert_eq!(saga, [total, runs, "The audit sees $4,000", total]);
    let large = insets("protocol=saga&participants=6&balance=1000000&do=20ms.audit.C");
    assert_eq!(large.len(), 4, "{large:?}");
}

#[test]
fn an_audit_without_a_result_gives_way_to_the_total() {
    for fault in ["25ms.crash.C~90ms.restart.C", "25ms.crash.N2"] {
        let all = insets(&format!("skip=all&do=20ms.audit.C~{fault}"));
        assert_eq!(all, ["All money $5,000", "The audit runs", "All money $5,000"], "{fault}");
    }
}

#[test]
fn only_an_overdrawn_balance_is_red() {
    let trace = run("protocol=saga&off=pending&participants=3&latency=constant\
        &do=60ms.crash.N3~100ms.transfer.C.N2.N1.2900~1s.restart.N3");
    let is_amount = |text: &str| text.contains('$');
    let red_amount = |shape: &Shape| match &shape.geometry {
        Geometry::Text(text) if is_amount(&text.content) && shape.fill == Some(Color::Bad) => {
            Some(text.content.clone())
        }
        _ => None,
    };
    for room in Room::ALL {
        let red = [28, 29].map(|event| {
            let scene =
                trace.state_queries().scene(&trace, event, room, &SceneOptions::default()).unwrap();
            let shapes = scene.items.iter().flat_map(|item| &item.shapes);
            shapes.filter_map(red_amount).collect::<Vec<_>>()
        });
        assert_eq!(red, [vec![], vec!["−$400"]], "{room:?}");
    }
}

#[test]
fn a_bank_in_doubt_also_shows_the_transfer_that_waits() {
    for participants in [2, 3, 4, 6] {
        let trace = run(&format!(
            "participants={participants}&latency=constant&skip=all\
             &do=5ms.transfer.C.N1.N2.1000~6ms.transfer.C.N1.N2.500~30ms.crash.C~2s.restart.C"
        ));
        let event = trace.event_at(sim::Time(30_000));
        for room in Room::ALL {
            let scene =
                trace.state_queries().scene(&trace, event, room, &SceneOptions::default()).unwrap();
            let texts = scene.item("bank-1").unwrap().texts();
            let shown = texts.iter().map(|it| it.content.as_str()).collect::<Vec<_>>().join("|");
            let label =
                if participants == 6 && room == Room::Narrow { "queue" } else { "T2 waits" };
            assert!(shown.contains(label), "{participants} in {room:?}: {shown}");
            assert!(shown.contains("doubt") || participants > 2, "{room:?}: {shown}");
            assert!(scene.summary.contains("in doubt, T2 waits for T1"), "{}", scene.summary);
            let mut problems = scene.layout_problems();
            problems.retain(|it| it.contains("bank") && !it.contains("message"));
            assert_eq!(problems, [""; 0], "{participants} in {room:?}");
        }
    }
}
