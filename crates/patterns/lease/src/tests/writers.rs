//! Tests of claims 12 and 13: two writers can corrupt the price history, and a node need not be
//! told who holds the lease.

use super::{Observed, observe, observe_experiment, run};
use crate::Lease;
use crate::engine::message::Note;
use crate::engine::roles::{A, B};
use crate::text::price;
use lesson::draw::{Color, Room};
use lesson::run::Trace;
use lesson::{Lesson, SceneOptions};
use testing::{assert_no_violations, metric, narration};
use view::stage;

const PAUSED: &str =
    "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~8s.resume.A";

/// Returns each stored price, and whether its update began before that of one stored earlier.
fn stored(observed: &Observed) -> Vec<(i64, bool)> {
    let (mut begun, mut starts, mut all) = (Vec::new(), Vec::new(), Vec::new());
    for (.., note) in &observed.notes {
        match *note {
            Note::Changed { op, .. } | Note::Checked { op, .. } | Note::Unchecked { op, .. } => {
                begun.push(op);
            }
            Note::Stored { op, price } | Note::Accepted { op, price, .. } => {
                let start = begun.iter().position(|it| *it == op).expect("a start");
                all.push((price, starts.iter().any(|earlier| *earlier > start)));
                starts.push(start);
            }
            _ => {}
        }
    }
    all
}

/// Returns the prices that the last scene's history shows, and whether each is red.
fn shown(trace: &Trace, room: Room) -> Vec<(String, bool)> {
    let scene = stage::scene(trace, trace.last(), room, &SceneOptions::default()).expect("a scene");
    assert_eq!(scene.layout_problems(), [""; 0]);
    let inside = scene.item("store").expect("the store").children.first();
    let shapes = &scene.item("history").or(inside).expect("the history").shapes;
    let prices = shapes.iter().filter_map(|shape| {
        let text = shape.as_text().filter(|text| text.content.starts_with('$'))?;
        Some((text.content.clone(), matches!(shape.fill, Some(Color::Bad | Color::TextOnFill))))
    });
    prices.collect()
}

fn answer<'t>(trace: &'t Trace, part: &str) -> &'t str {
    let part = trace.parts.iter().find(|it| it.name == part).expect(part);
    let question = part.question.as_ref().expect("a question");
    question.options[question.revealed_answer.expect("an answer").0]
}

#[test]
fn claim_12_two_writers_store_their_prices_out_of_order() {
    let observed = observe_experiment("two-writers");
    assert_eq!(stored(&observed), [(97, false), (95, true)]);
    assert_eq!(metric(&observed, "out_of_order"), Some(1.0));
    first!(observed, "T1", Note::Traded { at: A, price: 95, .. });
    first!(observed, "T2", Note::Traded { at: B, price: 97, .. });
    assert_eq!(answer(&observed, "race"), "The older price");
    assert!(narration(&observed, "ending").contains("$95 comes after the newer $97"));
}

#[test]
fn claim_12_a_lease_admits_one_writer() {
    let observed = observe_experiment("one-writer");
    first!(observed, "B", Note::NotHolder { price: 97, .. });
    assert_eq!(stored(&observed), [(95, false)]);
    assert_eq!(metric(&observed, "out_of_order"), Some(0.0));
    first!(observed, "T1", Note::Traded { at: A, price: 95, .. });
    first!(observed, "T2", Note::Traded { at: B, price: 95, .. });
    assert_eq!(answer(&observed, "asks"), "Only one of them");
    assert_no_violations(&observed);
}

#[test]
fn only_fencing_protects_the_history_from_a_paused_holder() {
    let unfenced = observe(&format!("fencing=off&{PAUSED}~9s.read.T1.B"));
    assert_eq!(stored(&unfenced), [(96, false), (95, true)]);
    assert_eq!(metric(&unfenced, "out_of_order"), Some(1.0));
    assert!(narration(&unfenced, "stale-trade").contains("the outdated price $95"));
    assert!(narration(&unfenced, "ending").contains("$95 comes after the newer $96"));
    assert_eq!(shown(&unfenced, Room::Narrow), [(price(96), false), (price(95), true)]);
    let fenced = observe(PAUSED);
    assert_eq!(stored(&fenced), [(96, false)]);
    assert_eq!(metric(&fenced, "out_of_order"), Some(0.0));
}

#[test]
fn the_metric_and_the_strip_follow_the_stored_prices() {
    let updates =
        (0..9).map(|at| format!("{}ms.update.{}.{}", 9 + at, ["A", "B", "C"][at % 3], at + 1));
    let updates = updates.collect::<Vec<_>>().join("~");
    let mut counts = Vec::new();
    for seed in 1..=12 {
        let settings = "coordination=none&nodes=3&latency=exponential&skip=all";
        let observed = observe(&format!("{settings}&seed={seed}&do={updates}"));
        let mut all = vec![(price(100), false)];
        all.extend(stored(&observed).into_iter().map(|(it, is_late)| (price(it), is_late)));
        let count = all.iter().filter(|it| it.1).count();
        assert_eq!(metric(&observed, "out_of_order"), Some(count as f64), "seed {seed}");
        for (room, length) in Room::ALL.into_iter().zip([4, 4, 2]) {
            assert_eq!(shown(&observed, room), all[all.len() - length..], "seed {seed}");
        }
        counts.push(count);
    }
    assert!(counts.iter().any(|count| *count > 1), "{counts:?}");
}

#[test]
fn the_largest_prices_fit_in_every_layout() {
    for settings in ["", "nodes=5&", "coordination=none&", "coordination=none&nodes=5&"] {
        let updates = "1s.update.A.999999~2s.update.A.1000000~3s.update.A.999998";
        let trace = run(&format!("{settings}skip=all&do={updates}"));
        for room in [Room::Wide, Room::Presenting] {
            assert_eq!(shown(&trace, room).last(), Some(&(price(999_998), false)), "{settings}");
        }
    }
}

#[test]
fn claim_13_a_node_that_is_never_told_does_not_write() {
    let observed = observe_experiment("never-told");
    assert!(!observed.has(|note| matches!(note, Note::Denied { .. })));
    first!(observed, "B", Note::NotHolder { price: 97, .. });
    first!(observed, "T2", Note::Traded { at: B, price: 95, .. });
    assert_eq!(answer(&observed, "untold"), "Reject the request");
    assert_no_violations(&observed);
}

#[test]
fn claim_13_a_node_that_is_never_told_cannot_take_over() {
    let observed = observe("latency=constant&skip=all&do=0.cut.L-B~1s.crash.A~8s.update.B.97");
    assert_eq!(times!(observed, "B", Note::Holds { .. }), [0_u64; 0]);
    assert_eq!(first!(observed, "B", Note::NotHolder { price: 97, .. }), 8_000_000);
    assert_eq!(metric(&observed, "price"), Some(100.0));
    assert!(narration(&observed, "unheard-grant").contains("Node B"));
    assert!(narration(&observed, "ending").contains("Node B never heard"));
    assert_no_violations(&observed);
}

#[test]
fn the_chapters_and_the_other_experiments_do_not_tell_these_parts() {
    let chapters = crate::story::chapters::STORY.storyboard().chapters.iter().map(|it| it.query);
    let own = ["two-writers", "one-writer", "never-told"].map(testing::experiment::<Lease>);
    let others = Lease::TABLES.experiments.iter().map(|it| it.query).filter(|it| !own.contains(it));
    for query in chapters.chain(others) {
        for part in &run(query).parts {
            let is_own = ["race", "reordered", "untold", "unheard-grant"].contains(&part.name);
            assert!(!is_own && (part.name != "asks" || part.question.is_none()), "{query}");
        }
    }
}
