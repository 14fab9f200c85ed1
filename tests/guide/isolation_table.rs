//! Derives each cell of isolation's table of levels and anomalies from the run that it opens.

use lesson::link::Link;
use lesson::run::trace::MessageOutcome;
use patternscope::guide::{self, run_table::run_table, write::UrlContext};
use patternscope::patterns::catalog;
use session::Session;

const LEVELS: [&str; 4] = ["read-uncommitted", "read-committed", "snapshot", "serializable"];

/// Returns the labels of the messages that `clerk` has received so far.
fn replies<'s>(session: &'s Session, clerk: &str) -> Vec<&'s str> {
    let trace = &session.trace;
    let sent = trace.messages.iter().filter(|it| Some(it.name.to) == trace.node_by_code(clerk));
    let arrived = sent
        .filter(|it| matches!(it.outcome, MessageOutcome::Arrived(at) if at <= session.cursor()));
    arrived.map(|it| it.label.as_str()).collect()
}

/// Returns the values that each of the clerk's reads has returned.
fn reads(session: &Session, clerk: &str) -> Vec<Vec<u32>> {
    let rows = replies(session, clerk).into_iter().filter(|label| label.starts_with("Rows"));
    rows.map(|label| label.chars().filter_map(|c| c.to_digit(10)).collect()).collect()
}

/// Returns whether the run shows `anomaly`, and its result in the table's words.
fn observed(anomaly: &str, session: &Session) -> (bool, String) {
    let metric = |name| testing::metric(&session.trace, name).expect(name) as u32;
    let count = |name: &str| {
        let total: u32 = reads(session, &name[..1]).concat().iter().sum();
        (total != 4, format!("{name} counts {total}"))
    };
    let twice = |noun, first: u32, second: u32| {
        if first == second {
            (false, format!("{first} {noun} both times"))
        } else {
            (true, format!("{first} {noun}, then {second}"))
        }
    };
    let ana = reads(session, "A");
    let tickets = 6 + metric("overbooked");
    let recorded = metric("adults") + metric("kids");
    match anomaly {
        "Dirty read" => count("Ben"),
        "Read skew" => count("Ana"),
        "Nonrepeatable read" => twice("adults", ana[0][0], ana[1][0]),
        "Phantom read" => twice("rows", ana[0].len() as u32, ana[1].len() as u32),
        _ if replies(session, "B").contains(&"Aborted") => (tickets > 6, "Ben is aborted".into()),
        "Lost update" => (recorded < tickets, format!("{tickets} tickets, {recorded} recorded")),
        "Write skew" => (recorded > 6, format!("{tickets} tickets, 6 seats")),
        _ => panic!("no oracle for {anomaly}"),
    }
}

#[test]
fn every_cell_says_what_its_run_shows_at_the_level_of_its_column() {
    let sections = guide::closing("isolation");
    let table = sections.iter().find(|it| it.kind == "table").expect("a table");
    let rows: Vec<_> = table.items.windows(5).filter(|it| it[0].part(0) == "row").collect();
    assert_eq!(rows.len(), 6);
    let mut complaints = Vec::new();
    for row in rows {
        let script = Link::parse(row[1].shown[0].link).interventions;
        for (cell, level) in row[1..].iter().zip(LEVELS) {
            let text = cell.shown[0].link;
            assert!(text.starts_with(&format!("isolation?level={level}&")), "{text}");
            assert_eq!(Link::parse(text).interventions, script);
            let session = Session::open(&catalog(), Link::parse(text)).expect("a pattern");
            let claimed = (cell.part(0) == "possible", cell.part(1).to_string());
            assert_eq!(observed(row[0].part(1), &session), claimed, "{text}");
            complaints.extend(session.complaints().map(|it| format!("{text}: {it}")));
        }
    }
    assert_eq!(complaints, [""; 0]);
}

#[test]
fn the_lab_and_the_static_page_link_all_24_cells() {
    for (context, start) in [(UrlContext::Lab, "#"), (UrlContext::Document, "./index.html#")] {
        let markup = run_table("isolation", context).into_string();
        assert_eq!(markup.matches(&format!("href=\"{start}/isolation?")).count(), 24);
    }
}
