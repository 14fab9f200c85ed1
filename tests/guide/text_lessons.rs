//! Checks the predictions and outcome lines of the text lessons against their runs, and plays them.
//! Also checks what their pictures mark, and their layout.

use super::facts::false_facts;
use lesson::draw::{Capsule, CapsuleDetail, Color, layout_problems};
use patternscope::guide::text_lessons::pictures::{Pictures, SCENE};
use patternscope::guide::text_lessons::{Part, all, named};
use patternscope::patterns::catalog;
use session::trade_offs::{DemonstrationRun, Excerpt, Playback};

fn sides(part: &Part) -> Vec<DemonstrationRun> {
    let (catalog, excerpts) = (catalog(), part.excerpts());
    let side = |excerpt: &Excerpt| {
        let lesson = catalog.get(&excerpt.link.pattern).expect("a pattern");
        excerpt.demonstration_run(lesson, catalog.run(&excerpt.link).expect("a pattern"))
    };
    excerpts.iter().map(side).collect()
}

#[test]
fn only_the_starred_option_agrees_with_the_run() {
    for part in all().iter().flat_map(|lesson| &lesson.parts) {
        let Some(prediction) = &part.prediction else { continue };
        let DemonstrationRun { trace, outcome, .. } = &sides(part)[prediction.side];
        for (index, (option, facts)) in prediction.options.iter().enumerate() {
            let wrong = false_facts(trace, outcome.event, facts);
            assert!(!facts.is_empty(), "{}: {option}", part.title);
            assert_eq!(wrong.is_empty(), index == prediction.answer, "{option}: {wrong:?}");
        }
    }
}

#[test]
fn each_side_steps_forward_to_its_own_event_and_stays_there() {
    for part in all().iter().flat_map(|lesson| &lesson.parts) {
        let playback = Playback::of_excerpts(sides(part));
        let next = |position: &f64| {
            (*position < playback.end_position).then(|| playback.next_step_end(*position))
        };
        let positions = std::iter::successors(Some(0.0), next);
        for (index, side) in playback.demonstration.runs.iter().enumerate() {
            let events: Vec<u32> = positions
                .clone()
                .map(|position| playback.event_and_time(index, position).0)
                .collect();
            assert!(events.is_sorted(), "{}: {events:?}", part.title);
            assert_eq!(events.last().map(u32::to_string), side.link.cursor_event, "{}", part.title);
            let line = &side.outcome.text;
            assert!(!line.is_empty() && !line.contains('{'), "{}: {line}", part.title);
        }
    }
}

#[test]
fn outcome_lines_quote_the_figures_of_their_runs() {
    let lesson = named("consistency").expect("a lesson");
    for (number, figures) in [(2, [20, 170]), (3, [20, 120]), (12, [20, 230])] {
        for (side, ms) in sides(&lesson.parts[number - 1]).iter().zip(figures) {
            assert!(side.outcome.text.contains(&format!(" {ms}\u{a0}ms")), "{:?}", side.outcome);
        }
    }
}

/// The sizes of a side on a monitor, a laptop, a slide, and a phone held both ways.
const SIZES: [(f64, f64); 6] = [
    (498.0, 546.0),
    (490.0, 419.0),
    (610.0, 467.0),
    (390.0, 354.0),
    (320.0, 400.0),
    (480.0, 190.0),
];

/// Returns every side that has pictures, with a name such as `5a`.
fn pictured() -> Vec<(String, DemonstrationRun, Pictures)> {
    let mut found = Vec::new();
    for part in &named("consistency").expect("a lesson").parts {
        for (side, letter) in sides(part).into_iter().zip(['a', 'b']) {
            let pictures = Pictures::of(&side, part);
            assert_eq!(pictures.is_none(), part.number == 4);
            found.extend(pictures.map(|it| (format!("{}{letter}", part.number), side, it)));
        }
    }
    found
}

#[test]
fn a_strip_marks_a_wrong_read_where_the_pattern_finds_a_violation() {
    for (name, DemonstrationRun { trace, outcome, .. }, pictures) in pictured() {
        let verdict = pictures.strip(outcome.event, &pictures.layout(SIZES[0])).verdict_line;
        let is_broken =
            (0..=outcome.event).any(|at| !trace.record(at).violated_guarantees.is_empty());
        // With siblings, the violation is an earlier read, and the marked one is correct.
        let is_wrong = is_broken && name != "10b";
        assert_eq!(verdict.is_some_and(|it| it.1 == Color::Bad), is_wrong, "{name}");
    }
}

#[test]
fn the_descriptions_name_the_pair_and_the_loss_but_not_ahead_of_time() {
    let all = pictured();
    for (name, facts) in [
        ("2b", ["170\u{a0}ms", "after Ana’s write", "includes Elm St"]),
        ("3a", ["Ben’s last read", "after Ben’s read", "misses Elm St"]),
        ("5a", ["Ben’s last read", "after Ana’s write", "misses Elm St"]),
        ("7a", ["Clinic C is cut off", "2 ACKs", "Doctor C’s read fails"]),
        ("9b", ["penicillin is lost", "after Doctor A’s write", "then lost"]),
        ("13a", ["not confirmed yet", "after Doctor B’s read", "no allergies from B, C"]),
        ("13b", ["write back", "after Doctor B’s read", "includes penicillin"]),
        ("14a", ["adds overlap", "penicillin is lost", "after Doctor A’s write"]),
        ("14b", ["Doctor C reads penicillin", "after Doctor A’s write", "and kept"]),
    ] {
        let (_, side, pictures) = all.iter().find(|it| it.0 == name).expect(name);
        let layout = pictures.layout(SIZES[0]);
        let told = |event| pictures.scene(event).summary + &pictures.strip(event, &layout).summary;
        let text = told(side.outcome.event);
        assert!(facts.iter().all(|fact| text.contains(fact)), "{name}: {text}");
        assert_eq!(text.contains("overlap"), name == "14a");
        assert!(!told(side.outcome.event - 1).contains(facts[2]), "{name}");
    }
}

#[test]
fn the_pictures_are_laid_out_cleanly_at_every_event_and_size() {
    let mut problems = std::collections::BTreeSet::new();
    for (name, side, pictures) in pictured() {
        for event in 0..=side.outcome.event {
            let scene = pictures.scene(event);
            let labeled = scene.visible_capsules().filter(|it| it.detail != CapsuleDetail::Dot);
            let items = [scene.items.clone(), labeled.map(Capsule::to_item).collect()].concat();
            let mut found = layout_problems(&items, SCENE);
            for layout in SIZES.map(|size| pictures.layout(size)) {
                found.extend(layout_problems(&pictures.strip(event, &layout).items, layout.area));
            }
            problems.extend(found.iter().map(|problem| format!("{name}: {problem}")));
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn the_two_saves_of_the_healthy_network_are_drawn_to_one_scale() {
    let all = pictured();
    let [quick, slow] = ["12a", "12b"].map(|name| {
        let (_, side, pictures) = all.iter().find(|it| it.0 == name).expect(name);
        let strip = pictures.strip(side.outcome.event, &pictures.layout(SIZES[0]));
        strip.item("bar-1").expect("the save").bounds.width
    });
    assert!((slow / quick - 230.0 / 20.0).abs() < 0.01, "{quick} and {slow}");
}
