//! Tests the row about later shoppers by adding a read at each server.

use super::{has_text, with_note};
use lesson::run::Trace;
use sim::{Span, Time};
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[Forecast { key: "shop", check: later_shoppers }];

/// Classifies the page of the only read from `start` on.
fn page(trace: &Trace, start: Time) -> &'static str {
    let later = |fact| with_note(trace, fact).find(|it| it.time >= start);
    let is_on_sale = with_note(trace, "saved").next().is_some();
    match later("shown") {
        None => "no page",
        Some(shown) if is_on_sale && has_text(shown, "$40") => "stale",
        Some(_) if later("bypassed").is_some() => "slow",
        Some(_) => "fine",
    }
}

fn page_before_expiry(sequel: &Sequel, read: &str) -> &'static str {
    let expiry = with_note(sequel.trace, "expired").last().expect("an expiry").time;
    let start = Time(expiry.0 - Span::ms(20).0);
    let mut link = sequel.link.clone();
    link.interventions.push(format!("{}.{read}", start.exact()));
    page(&caching::guide::lesson().run(&link), start)
}

fn later_shoppers(sequel: &Sequel) -> Result<(), String> {
    let reads = ["read.A", "read.B"];
    let pages = reads.map(|read| page(&sequel.with(&[read], Span(0)), sequel.start()));
    let got = format!("A: {}, B: {}", pages[0], pages[1]);
    let is_true = match sequel.row.cell_text.as_str() {
        "Get their pages" => pages == ["fine"; 2],
        "Slow pages" => pages == ["slow"; 2],
        "Old price" => pages == ["stale"; 2],
        "No pages" => pages == ["no page"; 2],
        "Stale until expiry" => {
            pages == ["fine"; 2] && reads.iter().any(|it| page_before_expiry(sequel, it) == "stale")
        }
        cell => cell == got,
    };
    if is_true { Ok(()) } else { Err(got) }
}
