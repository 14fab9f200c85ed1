//! Runs property tests of the log readers, with a fixed seed.
//!
//! A log's format and encoding must not affect the result. If a log reuses a message ID, the
//! diagram may get a wrong message arrow. In that case, the reader must add a note that warns the
//! user. A damaged log must be either refused or read consistently.

use super::formats::{HISTORIES, JAEGER, OTLP, TWO_EVENTS, ZIPKIN};
use super::helpers::{files, open};
use super::{arrows, assert_consistent, events};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;

/// An event as [time, host, text, message ID].
type Row = [String; 4];

/// Returns a send row and a receive row for each message, sorted by time.
///
/// A message is (sender, offset, delay, text). Its receiver is host `(sender + offset) % 4`, and
/// its delay is in steps of 100 ms. `id` maps a message's index to its ID.
fn rows(messages: &[(u8, u8, usize, &str)], id: fn(usize) -> usize) -> Vec<Row> {
    let mut rows = Vec::new();
    for (at, (from, offset, delay, text)) in messages.iter().enumerate() {
        let row = |ms: usize, host: u8, verb: &str| {
            let time = format!("2026-03-01T08:00:{:02}.{:03}Z", ms / 1_000, ms % 1_000);
            [time, format!("h{}", host % 4), format!("{verb} {text}"), format!("m{}", id(at))]
        };
        rows.push(row(100 * at, *from, "sends"));
        rows.push(row(100 * (at + delay) + at + 1, from + offset, "receives"));
    }
    rows.sort();
    rows
}

fn table(rows: &[Row], delimiter: &str) -> String {
    let quoted = |row: &Row| row.clone().map(|it| format!("\"{}\"", it.replace('"', "\"\"")));
    let header = ["time", "host", "event", "msg_id"].join(delimiter);
    rows.iter().fold(header, |text, row| text + "\n" + &quoted(row).join(delimiter))
}

fn messages() -> impl Strategy<Value = Vec<(u8, u8, usize, &'static str)>> {
    let texts = select(&["x", "a, b; c", "\"é\"", "k=v | w", "{\"a\":1}", "one\ntwo"][..]);
    vec((0..4_u8, 1..4_u8, 0..3_usize, texts), 1..12)
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: effort::cases(96) as u32,
        rng_seed: RngSeed::Fixed(44),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn format_encoding_and_line_endings_do_not_change_a_log(messages in messages()) {
        let rows = rows(&messages, |at| at);
        let expected: Vec<String> = rows.iter().map(|it| format!("{}: {}", it[1], it[2])).collect();
        let csv = table(&rows, ",");
        let lines = |format: fn(&Row) -> String| rows.iter().map(format).collect::<String>();
        for bytes in [
            table(&rows, ";").replace('\n', "\r\n").into_bytes(),
            table(&rows, "\t").replace("2026-03-01T", "1.3.2026 ").into_bytes(),
            format!("Export\n\n{}", table(&rows, "|")).into_bytes(),
            format!("\u{feff}{csv}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
            lines(|[t, h, e, m]| format!("ts={t} host={h} msg={e:?} msg_id={m}\n")).into_bytes(),
            lines(|[t, h, e, m]| {
                format!("{{\"ts\":{t:?},\"node\":{h:?},\"text\":{e:?},\"mid\":{m:?}}}\n")
            })
            .into_bytes(),
        ] {
            let execution = open(bytes);
            prop_assert_eq!(&events(&execution), &expected);
            prop_assert_eq!(arrows(&execution), arrows(&open(&csv)));
            prop_assert_eq!(execution.trace.messages.len(), messages.len());
        }
    }

    #[test]
    fn reused_ids_give_true_arrows_or_a_note(messages in messages()) {
        let truth = arrows(&open(table(&rows(&messages, |at| at), ",")));
        let execution = open(table(&rows(&messages, |at| at % 3), ","));
        prop_assert!(arrows(&execution) == truth || !execution.notes.is_empty());
    }

    #[test]
    fn a_damaged_log_is_read_soundly_or_refused(edits in vec(any::<(Index, u8)>(), 1..4)) {
        for text in [ZIPKIN, JAEGER, OTLP].iter().chain(&HISTORIES).chain(&TWO_EVENTS) {
            let mut bytes = text.as_bytes().to_vec();
            for (at, byte) in &edits {
                bytes[at.index(text.len())] = *byte;
            }
            for execution in files(&[("log", bytes)]).iter().flat_map(|log| &log.executions) {
                assert_consistent(execution);
            }
        }
    }
}
