//! The story oracle of leases, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{EventNote, VerdictStatus};
use session::{Action, Session, Set};
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("fresh", "outdated price"),
        ("order", "overwrote a newer price"),
        ("highest", "overwrote a newer price"),
    ],
    turns,
};

/// Returns the notes after event `after`, each with its event.
fn notes(trace: &Trace, after: u32) -> impl Iterator<Item = (u32, &EventNote)> {
    let records = (0..).zip(&trace.records).skip(after as usize + 1);
    records.flat_map(|(at, record)| record.notes.iter().map(move |note| (at, note)))
}

/// Returns the first word of `text` that starts with `sign`, without punctuation.
fn word(text: &str, sign: char) -> &str {
    let found = text.split(' ').find(|word| word.starts_with(sign));
    found.unwrap_or_else(|| panic!("no {sign} in “{text}”")).trim_end_matches(['.', ',', ':'])
}

fn is_true(&Asked { trace, part, event, question }: &Asked, option: &str) -> bool {
    let later = || notes(trace, event);
    let own = trace.record(event).node;
    let is_named = |note: &EventNote| question.contains(trace.name(note.node));
    let right = match part {
        "holds" => {
            let mut replies = later().filter(|(_, it)| is_named(it) && Some(it.node) != own);
            replies.find_map(|(at, note)| match note.fact_id {
                "denied" if note.text.contains("holds it") => Some("Its request is rejected"),
                "holds"
                    if trace.overlaps().iter().any(|it| {
                        trace.state_intervals[it.interval_indexes.1 as usize].start_event == at
                    }) =>
                {
                    Some("It gets the lease too")
                }
                _ => None,
            })
        }
        "update" => {
            let new = trace.record(event).notes.iter().find_map(|note| note.flag_label.as_ref());
            let mut reads = later().filter(|(_, it)| it.fact_id == "asks-for-price");
            let (asked, read) = reads.find(|(_, it)| it.text.contains("Node B")).expect("a read");
            let is_own = |it: &EventNote| it.node == read.node && !it.text.contains("Node A");
            notes(trace, asked).filter(|(_, it)| is_own(it)).find_map(|(_, it)| match it.fact_id {
                "trades" if it.flag_label.as_ref() == new => Some("The new price"),
                "trades" => Some("An older price"),
                "unanswered" => Some("Nothing"),
                _ => None,
            })
        }
        "crash" => later().find_map(|(_, note)| match note.fact_id {
            "expired" => Some("When the lease has expired"),
            "restarts" if note.text.contains("grants nothing") => {
                Some("When the lease has expired")
            }
            "holds" if is_named(note) => Some("Not yet: the old holder returns and keeps it"),
            "holds" => Some("As soon as it asks"),
            _ => None,
        }),
        "old-token" => later().find_map(|(at, note)| {
            let label = &trace.messages[trace.record(at).message? as usize].label;
            let token = label.strip_prefix("WRITE ")?.split_once('#')?.1;
            let verdict = if note.fact_id == "accepts" { "Accept it" } else { "Reject it" };
            question.contains(&format!("token {token} ")).then_some(verdict)
        }),
        "asks" => {
            let is_start = |it: &EventNote| it.fact_id.starts_with("starts-");
            later().find_map(|(at, note)| {
                let answer = match note.fact_id {
                    "has-no-lease" => "Only one of them",
                    _ if is_start(note) => "Both of them",
                    _ => return None,
                };
                let age = |other: u32| trace.record(at).time.since(trace.record(other).time).0;
                let mut earlier = later().take_while(|(other, _)| *other < at);
                earlier
                    .any(|(other, it)| {
                        is_start(it) && it.node != note.node && age(other) <= 100_000
                    })
                    .then_some(answer)
            })
        }
        "race" => {
            let (_, last) =
                later().filter(|(_, it)| it.fact_id == "accepts").nth(1).expect("a write");
            let is_older = word(&last.text, '$') == word(question, '$');
            Some(if is_older { "The older price" } else { "The newer price" })
        }
        "untold" => later().filter(|(_, it)| is_named(it)).find_map(|(_, it)| match it.fact_id {
            "has-no-lease" => Some("Reject the request"),
            "starts-update" | "starts-unchecked" => Some("Write the price"),
            _ => None,
        }),
        _ => panic!("unknown question: {question}"),
    };
    right == Some(option)
}

/// Returns the price of each update that took no effect, and the trader of each unanswered read.
fn failures(trace: &Trace) -> Vec<String> {
    let mut open: Vec<String> = Vec::new();
    for (at, note) in notes(trace, 0) {
        let request = || match note.fact_id {
            "asks-for-price" | "trades" => trace.name(note.node).to_string(),
            "starts-update" | "starts-unchecked" => word(&trace.record(at).text, '$').to_string(),
            _ => word(&note.text, '$').to_string(),
        };
        match note.fact_id {
            "starts-update" | "starts-unchecked" | "has-no-lease" | "asks-for-price" => {
                open.push(request());
            }
            "accepts" | "trades" => {
                if let Some(at) = open.iter().position(|it| *it == request()) {
                    open.remove(at);
                }
            }
            _ => {}
        }
    }
    if open.len() > 2 { vec!["failed".to_string()] } else { open }
}

/// Returns the first late write that the store rejects.
fn turns(trace: &Trace) -> Vec<u32> {
    let has_token = |note: &EventNote| !note.text.contains("without a token");
    let rejected = notes(trace, 0).find(|(_, it)| it.fact_id == "rejects-write" && has_token(it));
    rejected.map(|(at, _)| at).into_iter().collect()
}

/// Opens a run with its adaptive story.
fn open(link: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(link))
}

fn told<'s>(session: &'s Session, id: &str) -> &'s str {
    let part =
        session.trace.parts.iter().find(|part| part.name == id && part.trigger_event.is_some());
    &part.unwrap_or_else(|| panic!("{id} is not told in {}", session.link)).text
}

#[test]
fn a_slow_clock_is_told_as_exceeding_the_margin() {
    let session = open("lease?skew=-50%");
    let text = told(&session, "holds").replace('\u{a0}', " ");
    assert!(text.contains("50%") && text.contains("6.6 s"), "{text}");
    assert!(text.contains("exceeds the margin") && !text.contains("allows for"), "{text}");
}

#[test]
fn a_deadline_equal_to_the_lease_leaves_no_margin() {
    assert!(told(&open("lease?deadline=5s"), "holds").contains("no margin"));
}

#[test]
fn the_pause_outlasts_any_lease() {
    let chapter = "lease?latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
                   6.5s.read.T2.B~8s.resume.A~8.5s.read.T1.A~8.7s.read.T2.B";
    for (name, value) in [("lease", "500ms"), ("lease", "60s"), ("deadline", "100ms")] {
        let change = Action::Set(Set::Param(name, Some(value.to_string())));
        let session = super::without_chapter(open(chapter).update(&catalog(), change));
        assert!(told(&session, "late-write").contains("rejects"), "{}", session.link);
    }
}

#[test]
fn a_node_takes_no_token_below_one_that_it_has_used() {
    let session = open(
        "lease?coordinator=durable&latency=constant&skip=all&do=0.delay.A-L.1.700ms~0.crash.B~\
         600ms.crash.L~610ms.restart.L~0.delay.L-A.1.2.84s~1s.pause.A~3.35s.resume.A",
    );
    let mut verdicts = session.trace.verdicts.iter();
    assert!(!verdicts.any(|it| matches!(it.status, VerdictStatus::Broken(..))));
}

#[test]
fn a_drifting_clock_is_not_told_as_safe_or_as_true_time() {
    assert!(!told(&open("lease?deadline=5s&skew=-1%"), "takeover").contains("safely"));
    assert!(told(&open("lease?deadline=2s&skew=50%"), "step-down").contains("own clock"));
}
