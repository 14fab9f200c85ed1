//! Tests tables with vector clocks whose columns have unknown names, or none.

use super::helpers::open;
use super::{arrows, events, notes};

const EVENTS: [(&str, &str, &str, [u8; 2]); 4] = [
    ("red", "blue", "ask", [1, 0]),
    ("blue", "red", "hear", [1, 1]),
    ("blue", "red", "say", [1, 2]),
    ("red", "blue", "end", [2, 2]),
];

/// Writes a table from its header and a row with the placeholders HOST, PEER, TEXT, CLOCK (an
/// object), QUOTED (the same as CSV writes it), PAIRS and LIST.
fn table(header: &str, row: &str) -> String {
    let row = |(host, peer, text, [red, blue]): (&str, &str, &str, [u8; 2])| {
        let other = if blue > 0 { format!(",\"blue\":{blue}") } else { String::new() };
        let clock = format!("{{\"red\":{red}{other}}}");
        row.replace("HOST", host)
            .replace("PEER", peer)
            .replace("TEXT", text)
            .replace("CLOCK", &clock)
            .replace("QUOTED", &format!("\"{}\"", clock.replace('"', "\"\"")))
            .replace("PAIRS", &format!("red:{red} blue:{blue}"))
            .replace("LIST", &format!("[{red},{blue}]"))
    };
    format!("{header}\n{}\n", EVENTS.map(row).join("\n"))
}

#[test]
fn a_table_with_clocks_keeps_its_texts_lanes_and_arrows() {
    for (header, row) in [
        ("node,step,clock", "HOST,TEXT,QUOTED"),
        ("site,event,clock", "HOST,TEXT,QUOTED"),
        ("origin,peer,what,vc", "HOST,PEER,TEXT,QUOTED"),
        ("partner,at,note,vc", "PEER,HOST,TEXT,QUOTED"),
        ("Uhr;Knoten;Schritt", "QUOTED;HOST;TEXT"),
        ("wer\tuhr\twas", "HOST\tCLOCK\tTEXT"),
        ("| site | stamp | note |\n|---|---|---|", "| HOST | CLOCK | TEXT |"),
        ("host,event,stamp", "HOST,TEXT,QUOTED"),
        ("host,event,timestamp", "HOST,TEXT,QUOTED"),
        ("host,event,clock", "HOST,TEXT,CLOCK"),
        ("site,step,vt", "HOST,TEXT,CLOCK"),
        ("site,step,vt", "HOST,TEXT,PAIRS"),
        ("host,event,clock", "HOST,TEXT,LIST"),
        ("process,vector,step", "HOST,LIST,TEXT"),
        ("", "HOST,TEXT,QUOTED"),
        ("", "HOST\tTEXT\tCLOCK"),
        ("", r#"{"site":"HOST","event":"TEXT","vt":CLOCK}"#),
    ] {
        let text = table(header, row);
        let execution = open(&text);
        assert_eq!(
            events(&execution),
            ["red: ask", "blue: hear", "blue: say", "red: end"],
            "{text}"
        );
        assert_eq!(arrows(&execution), ["blue 2 → red 2", "red 1 → blue 1"], "{text}");
        assert!(!execution.notes.iter().any(|it| it.is_contradiction), "{:?}", notes(&execution));
    }
}

#[test]
fn a_table_of_one_event_is_not_taken_for_a_shiviz_log() {
    assert_eq!(events(&open("node,step,clock\nred,asks,\"{\"\"red\"\":1}\"\n")), ["red: asks"]);
}

#[test]
fn counts_that_do_not_tell_a_hosts_events_apart_are_no_clocks() {
    let row = |host| format!("{host},reports,\"{{\"\"a\"\":3,\"\"b\"\":3}}\"\n");
    let execution = open(format!("host,event,load\n{}", ["a", "b", "a", "b"].map(row).concat()));
    assert!(execution.trace.clock_nodes().is_empty());
}
