//! Tests the "Compare settings" table on the quorum pattern.

use super::*;
use crate::patterns::catalog;
use lesson::run::trace::VerdictStatus;

fn compared(query: &str, name: &str) -> VariantComparison {
    let (catalog, link) = (catalog(), Link::parse(query));
    let lesson = catalog.get(&link.pattern).expect("a pattern");
    let mut variants = VariantComparison::new(lesson, &link, name).expect("a parameter");
    let count = variants.all.len();
    for made in 1..=count {
        assert!(variants.advance(lesson));
        assert_eq!(variants.finished_count(), made);
    }
    assert!(!variants.advance(lesson), "every run is made once");
    variants
}

fn following(
    lesson: &dyn AnyLesson,
    earlier: &VariantComparison,
    link: &Link,
) -> Option<VariantComparison> {
    VariantComparison::following(Some(earlier), lesson, link, earlier.param_name, &|_| None)
}

/// Lists the values of the setting `name` that get a column, with the current value in brackets.
fn values(query: &str, name: &str) -> String {
    let (catalog, link) = (catalog(), Link::parse(query));
    let found = catalog.get(&link.pattern).and_then(|it| VariantComparison::new(it, &link, name));
    let all = found.map_or_else(Vec::new, |variants| variants.all);
    let text =
        |one: &Variant| if one.is_current { format!("[{}]", one.value) } else { one.value.clone() };
    all.iter().map(text).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_values_are_a_handful_around_the_present_one() {
    for (query, name, expected) in [
        ("quorum", "handoff", "[off] hints sloppy"),
        ("quorum?handoff=hints", "handoff", "off [hints] sloppy"),
        ("quorum", "w", "1 2 [3] 4 5"),
        ("quorum?n=9", "n", "1 2 3 4 5 6 7 8 [9]"),
        ("quorum", "loss", "[0%] 1% 2% 5% 10%"),
        ("quorum?loss=50%", "loss", "3.1% 6.2% 12.5% 25% [50%]"),
        ("quorum", "writes", "[1] 2 4 8 16"),
        ("quorum?writes=20", "writes", "1 2 5 10 [20]"),
        ("quorum", "delay", "1.25ms 2.5ms [5ms] 10ms 20ms"),
        ("quorum", "anti_entropy", "[off] 5ms 50ms 500ms 5s 50s"),
        ("quorum?anti_entropy=40ms", "anti_entropy", "off 10ms 20ms [40ms] 80ms 160ms"),
        ("quorum", "after", "[0] 1ms 2ms 5ms 10ms"),
        ("quorum?n=1", "r", ""),
        ("quorum", "no-such", ""),
    ] {
        assert_eq!(values(query, name), expected, "{query} {name}");
    }
}

/// Each column, including that of the current value, matches a separate run of its link.
#[test]
fn every_column_is_the_run_of_its_link() {
    let catalog = catalog();
    for (query, name) in [
        ("quorum", "handoff"),
        ("quorum?seed=5&do=12ms.crash.B", "read_repair"),
        ("quorum?mistake=forgetful&do=20ms.crash.B", "mistake"),
        ("quorum?r=1&w=1", "n"),
    ] {
        let variants = compared(query, name);
        let lines = variants.lines();
        let own = variants.current_index().expect("the present value is among them");
        assert!(variants.all[own].link.same_run(&Link::parse(query)), "{query}");
        for (at, variant) in variants.all.iter().enumerate() {
            let trace = catalog.get("quorum").expect("it").run(&variant.link);
            let cell_of = |label: &str| {
                let line = lines.iter().find(|line| line.label == label).expect(label);
                line.cells[at].as_ref().map(|cell| (cell.text.as_str(), cell.event))
            };
            let sent = trace.costs.messages.to_string();
            assert_eq!(cell_of("messages sent"), Some((sent.as_str(), None)), "{}", variant.link);
            let badge = trace.state_queries().cards(trace.last())[0].badge.clone();
            let first = cell_of(&format!("{} at the end", trace.cast[0].name));
            assert!(first.is_some_and(|(text, _)| text.starts_with(&badge)), "{first:?}");
            for verdict in &trace.verdicts {
                if let VerdictStatus::Broken(event, _) = verdict.status {
                    let line = lines.iter().find(|line| line.label == verdict.title);
                    let cell = line.and_then(|line| line.cells[at].as_ref()).expect("a verdict");
                    assert_eq!((cell.tone, cell.event), (Tone::Bad, Some(event)), "{cell:?}");
                }
            }
        }
    }
}

#[test]
fn the_text_table_names_the_event_only_for_a_broken_guarantee() {
    let text = |tone| {
        table::text(Some(&Cell { text: "verdict".into(), tone, event: Some(7), moment: None }))
    };
    assert_eq!([Tone::Bad, Tone::Good].map(text), ["verdict at 7", "verdict"]);
}

#[test]
fn differing_lines_come_before_identical_ones() {
    let lines = compared("quorum?do=12ms.crash.B", "read_repair").lines();
    let last = lines.iter().rposition(|line| line.differs).expect("read repair sends messages");
    assert!(last > 0 && last + 1 < lines.len());
    for (at, line) in lines.iter().enumerate() {
        let texts: Vec<_> =
            line.cells.iter().map(|cell| cell.as_ref().map(|it| &it.text)).collect();
        let same = texts.windows(2).all(|pair| pair[0] == pair[1]);
        assert_eq!((line.differs, same), (at <= last, at > last), "{}", line.label);
    }
}

#[test]
fn variant_links_omit_defaults() {
    for (query, name, links) in [
        ("quorum", "handoff", "/quorum /quorum?handoff=hints /quorum?handoff=sloppy"),
        (
            "quorum?handoff=sloppy&at=4",
            "handoff",
            "/quorum /quorum?handoff=hints \
            /quorum?handoff=sloppy",
        ),
        ("quorum?w=2&n=4", "read_repair", "/quorum?w=2&n=4 /quorum?w=2&n=4&read_repair=off"),
    ] {
        let all: Vec<String> =
            compared(query, name).all.iter().map(|one| one.link.to_string()).collect();
        assert_eq!(all.join(" "), links.split_whitespace().collect::<Vec<_>>().join(" "));
    }
}

#[test]
fn remarks_report_what_another_value_invalidates() {
    let remarks = |query: &str, name: &str, value: &str| {
        let variants = compared(query, name);
        let one = variants.all.iter().find(|one| one.value == value).expect(value);
        variants.remarks(one)
    };
    for (query, name, value, expected) in [
        ("quorum", "n", "3", "R read quorum is 2"),
        ("quorum?r=5", "n", "4", "r=5: it must be between 1 and 4; 3 is used"),
        ("quorum?do=12ms.crash.E", "n", "3", "there is no"),
        ("quorum?do=0.hold.D-E.2", "read_repair", "off", "no such message is sent"),
    ] {
        let all = remarks(query, name, value);
        assert!(all.iter().any(|one| one.contains(expected)), "{query} {name}={value}: {all:?}");
    }
    assert_eq!(remarks("quorum?do=12ms.crash.B", "n", "5"), [""; 0]);
}

/// Making another column the current one keeps the columns and their runs. Only the remarks change,
/// because they describe differences from the current column.
#[test]
fn switching_columns_reuses_the_runs() {
    let (catalog, first) = (catalog(), compared("quorum", "delay"));
    let lesson = catalog.get("quorum").expect("it");
    let there = first.all[3].link.clone();
    let mut second = following(lesson, &first, &there).expect("the same parameter");
    assert!(!second.advance(lesson), "everything is known already");
    assert_eq!(second.current_index(), Some(3));
    let values =
        |of: &VariantComparison| of.all.iter().map(|one| one.value.clone()).collect::<Vec<_>>();
    assert_eq!(values(&first), values(&second));
    assert_eq!(first.lines(), second.lines());
    assert!(second.remarks(&second.all[2]) != first.remarks(&first.all[2]), "the timeout follows");
    let other =
        following(lesson, &first, &Link::parse("quorum?seed=2")).expect("the same parameter");
    assert_eq!(other.finished_count(), 0, "another seed is another experiment");
}

#[test]
fn a_pattern_can_choose_the_default_parameter() {
    let catalog = catalog();
    let lesson = catalog.get("quorum").expect("it");
    let params = lesson.params();
    let values = params.resolve(&[]).0;
    assert_eq!(
        VariantComparison::default_param(&params, &values, lesson.tables().study.compared_setting),
        lesson.tables().study.compared_setting
    );
    assert_eq!(VariantComparison::default_param(&params, &values, None), Some("read_repair"));
    let all = VariantComparison::comparable_params(&params, &values);
    assert!(all.contains(&"mistake") && !all.contains(&"seed"));
}
