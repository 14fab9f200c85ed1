//! Tests the picture and the records of a handout.

use super::*;
use crate::shapes::Shape;

const CSS: &str = include_str!("../../../../static/drawing.css");
const LINK: &str = "https://example.org/#/a?b=1&tab=measure";

fn table(rows: &[&[&str]]) -> Table {
    Table(rows.iter().map(|row| row.iter().copied().map(Cell::new).collect()).collect())
}

/// Returns the content of each text element.
fn texts(svg: &str) -> Vec<&str> {
    let starts = svg.split("</text>").filter_map(|before| before.rsplit_once('>'));
    starts.map(|(_, text)| text).collect()
}

#[test]
fn a_picture_has_its_title_its_notes_and_its_link_as_text() {
    let handout = Handout {
        title: "<script>".to_string(),
        blocks: vec![Block::Table(table(&[&["a & b"], &["</text>"]]))],
        notes: vec!["Assumes 3 nodes.".to_string()],
        ..Handout::default()
    };
    let Picture { svg, .. } = handout.picture("https://example.org/#\"><b>", CSS);
    let link = "https://example.org/#&quot;&gt;&lt;b&gt;";
    let expected = ["&lt;script&gt;", "a &amp; b", "&lt;/text&gt;", "Assumes 3 nodes.", link];
    assert_eq!(texts(&svg)[1..6], expected);
    assert!(svg.contains(&format!("<a href=\"{link}\">")));
    assert!(!svg.contains("var(") && !svg.contains("currentColor"), "{svg}");
}

#[test]
fn a_long_link_wraps_without_losing_a_character() {
    let link = format!("https://example.org/#/a?do={}", "5ms.crash.A~".repeat(60));
    let (short, long) =
        (Handout::default().picture(LINK, CSS), Handout::default().picture(&link, CSS));
    assert_eq!(texts(&long.svg)[1..].concat().trim_end(), link);
    assert!(long.size.0 == short.size.0 && long.size.1 > short.size.1);
}

#[test]
fn a_table_wraps_its_texts_before_it_grows() {
    let size = |row: &[&str]| {
        let blocks = vec![Block::Table(table(&[row]))];
        Handout { blocks, ..Handout::default() }.picture(LINK, CSS).size
    };
    let (plain, wordy) = (size(&["a"; 3]), size(&[&*"many words ".repeat(20); 3]));
    assert!(wordy.0 == plain.0 && wordy.1 > plain.1);
    let wide = size(&["1,000,000"; 20]);
    assert!(wide.0 > plain.0 && wide.1 == plain.1);
}

#[test]
fn the_boundary_runs_only_between_squares_that_differ() {
    let square = |is_inside| Cell { is_inside, ..Cell::new("0") };
    let rows = [[None, Some(true), Some(true)], [None, Some(false), Some(true)]];
    let drawing = Table(rows.map(|row| row.map(square).to_vec()).to_vec()).draw(300.0);
    let ends = |shape: &Shape| match shape {
        Shape::Line { from, to, .. } => Some([from.x, from.y, to.x, to.y]),
        _ => None,
    };
    let (middle, bottom) = (drawing.height / 2.0, drawing.height);
    let lines: Vec<_> = drawing.shapes.iter().filter_map(ends).collect();
    assert_eq!(lines, [[100.0, middle, 200.0, middle], [200.0, middle, 200.0, bottom]]);
}

#[test]
fn the_records_begin_with_the_texts_and_the_link() {
    let handout = Handout {
        lesson: "Lesson",
        title: "Title".to_string(),
        blocks: vec![Block::Warning("Unfinished.".to_string()), Block::Paragraph(String::new())],
        notes: vec!["Assumes 1\u{a0}ms.".to_string()],
        records: vec![vec!["W".to_string(), "Time (ms)".to_string()]],
        ..Handout::default()
    };
    let lines: Vec<String> = handout.csv_records(LINK).iter().map(|it| it.join(",")).collect();
    assert_eq!(lines, ["Lesson: Title", "Unfinished.", "Assumes 1 ms.", LINK, ",", "W,Time (ms)"]);
}

#[test]
fn a_number_is_one_that_a_spreadsheet_reads() {
    let all = [1_234_567.8, -0.1 - 0.2, 0.000_012_345_678, 0.0, 100.0].map(csv_number);
    assert_eq!(all, ["1234570", "-0.3", "0.0000123457", "0", "100"]);
}
