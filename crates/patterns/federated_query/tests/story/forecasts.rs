//! Tests the row about later queries, by sending one long after the run's end.

use federated_query::Federation;
use lesson::telling::Run;
use sim::{Protocol, Span};
use testing::stories::{Forecast, Sequel};

type Note = <Federation as Protocol>::Note;

pub const ALL: &[Forecast] = &[Forecast { key: "later", check: later_query }];

/// Longer than any chapter's interval between two updates or two central copies.
const OLD: Span = Span::seconds(12);

fn later_query(sequel: &Sequel) -> Result<(), String> {
    let trace = sequel.with(&["ask.M", "ask.M"], OLD);
    let asked = trace.event_at(sequel.start().after(OLD));
    let result = Run::<Federation>::read(&trace, |run| {
        run.find_note_from(asked, |note| match note {
            Note::Received { answer, .. } => Some(answer.clone()),
            _ => None,
        })
    });
    let cell = sequel.row.cell_text.to_lowercase();
    let Some((received, answer)) = result.flatten() else {
        return if cell == "no result" { Ok(()) } else { Err("no result".to_string()) };
    };
    let is_partial = !answer.absent.is_empty();
    let is_old = answer.reads.iter().any(|read| answer.finished_at.since(read.as_of) >= OLD);
    let times_out = (asked..received).any(|event| super::count(&trace, event, "asks-next") > 0);
    let says = |words: &[&str]| words.iter().any(|word| cell.contains(word));
    let lacks_named_source = match answer.missing[..] {
        [only] if says(&["without"]) => {
            sequel.outcome.result.contains(&answer.names[usize::from(only)].to_string())
        }
        _ => true,
    };
    // A source that ends up missing may time out too, which the row leaves unsaid.
    let says_wait = says(&["timeout", "slow"]);
    let holds = cell != "no result"
        && is_partial == says(&["without", "partial"])
        && is_old == says(&["old"])
        && (times_out == says_wait || (times_out && is_partial))
        && lacks_named_source;
    let got = format!("missing {:?}, old: {is_old}, timeout: {times_out}", answer.missing);
    if holds { Ok(()) } else { Err(got) }
}

#[test]
fn only_a_bound_below_the_update_interval_makes_a_later_query_need_the_primary() {
    for (bound, is_missing) in [("1s", true), ("3s", false)] {
        let trace = super::run(&format!("freshness={bound}&do=9s.cut.E-FA1~12s.ask.M"));
        let lacks_feed = |event| super::says(&trace, event, "Feed A is missing");
        assert_eq!((0..=trace.last()).any(lacks_feed), is_missing, "{bound}");
    }
}
