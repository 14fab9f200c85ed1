//! Tests the whiteboards' notation, layout and description.

use super::*;
use lesson::draw::{Rect, Shape};

/// Returns each design at each sentence and when finished, with a name for failure messages.
fn all_boards() -> Vec<(String, Whiteboard)> {
    let mut all = Vec::new();
    let answers = sections(designs::TEXT).into_iter().filter(|section| section.kind == "ask");
    for (answer, question) in answers.zip(designs::questions()) {
        for point in (0..question.items.len()).map(Some).chain([None]) {
            let board = Whiteboard::read(&answer.items, point).expect("a valid line");
            all.push((format!("{} at {point:?}", answer.id), board));
        }
    }
    all
}

fn checkout(point: Option<usize>) -> Whiteboard {
    Whiteboard::of("checkout", point).expect("a whiteboard")
}

#[test]
fn every_sentence_marks_something_and_a_finished_diagram_nothing() {
    for (name, board) in all_boards() {
        let has_marks =
            board.nodes.iter().any(|it| it.is_marked) || board.arrows.iter().any(|it| it.is_marked);
        assert_eq!(has_marks, !name.ends_with("None"), "{name}");
        assert!(has_marks || !board.summary.is_empty(), "{name}");
    }
}

#[test]
fn the_diagram_grows_and_a_problem_lasts_one_sentence() {
    let counts = [0, 1, 2, 3, 4, 5, 6].map(|point| {
        let board = checkout(Some(point));
        let problems = board.nodes.iter().filter(|it| it.problem.is_some()).count();
        (board.nodes.len(), board.arrows.len(), problems)
    });
    assert_eq!(
        counts,
        [(3, 2, 1), (3, 2, 0), (3, 2, 0), (4, 3, 1), (5, 4, 0), (7, 8, 2), (7, 9, 0)]
    );
    let aliases = [("Coordinator", "Checkout"), ("Node 1", "Shop DB"), ("Node 2", "Payment")];
    assert_eq!(checkout(Some(3)).aliases(), aliases);
}

#[test]
fn an_invalid_line_is_named() {
    for text in [
        "So.\n+ cloud A | a1",
        "So.\n+ user A | e1",
        "So.\n+ user A | a1\n+ store A | b1",
        "So.\n+ user A | a1\n+ arrow A -> B",
        "So.\n+ user A | a1\n+ arrow A -> A",
        "So.\n+ user A | a1\n+ problem A",
        "So.\n+ zone Z | a1",
    ] {
        let lines = sections(text).remove(0).items;
        assert_eq!(Whiteboard::read(&lines, None).err(), lines.last().map(|it| it.part(0)));
    }
}

#[test]
fn the_description_starts_with_the_current_sentence() {
    let text = description::markup(&checkout(Some(5))).into_string();
    let (marked, rest) = text.split_once("</ul>").expect("two lists");
    assert!(marked.contains("Replica (store). Problem: sells it too."), "{marked}");
    assert!(marked.contains("Crossed-out arrow from Shop DB to Replica: partition."));
    assert!(rest.contains("Arrow from Checkout to Payment: 2. charge + key."), "{rest}");
    assert!(rest.contains("Region 1 contains Checkout, Shop DB."), "{rest}");
}

fn layout_problems(board: &Whiteboard, grid: &Grid) -> Vec<String> {
    let mut problems = Vec::new();
    let shapes = drawing::shapes(board, grid);
    for (at, shape) in shapes.iter().enumerate() {
        let Some(text) = shape.as_text() else { continue };
        let bounds = text.bounds();
        let suits = |node: &Node| {
            let frame = grid.frame(node.cell);
            let is_own = drawing::texts(node, grid).contains(shape);
            if is_own { frame.contains(bounds) } else { !frame.overlaps(bounds) }
        };
        let mut earlier = shapes[..at].iter().filter_map(Shape::as_text);
        let covers_text = earlier.any(|it| it.bounds().overlaps(bounds));
        if covers_text || !grid.area.contains(bounds) || !board.nodes.iter().all(suits) {
            problems.push(format!("no room for {:?}", text.content));
        }
    }
    for arrow in &board.arrows {
        let [tail, tip] = arrows::span(board, arrow, grid);
        let dot = |step: u8| Rect::around(tail.toward(tip, f64::from(step) / 50.0), 2.0, 2.0);
        for node in &board.nodes {
            if (0..=50).any(|step| grid.frame(node.cell).overlaps(dot(step))) {
                problems.push(format!("an arrow crosses {}", node.name));
            }
        }
    }
    problems
}

#[test]
fn every_text_has_room_and_no_arrow_crosses_a_box() {
    let mut problems = Vec::new();
    for (name, board) in all_boards() {
        for room in Room::ALL {
            let found = layout_problems(&board, &Grid::of(room));
            problems.extend(found.iter().map(|it| format!("{name}, {room:?}: {it}")));
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}
