//! Tests that the page names messages in standard terms, while exports keep the released labels.

use export::json::Document;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use test_catalog::catalog;

fn run(link: &str) -> Trace {
    catalog().run(&Link::parse(link)).expect("a pattern of the catalog")
}

#[test]
fn json_has_the_released_label_and_the_title() {
    for (link, label, title) in [
        ("two-phase-commit", "PREPARE T1 −$1,000", "PREPARE −$1,000"),
        ("two-phase-commit?do=30ms.crash.C", "DECISION T1?", "Commit or abort?"),
        ("two-phase-commit?concurrent=2", "COMMIT T2", "Transfer 2: COMMIT"),
        ("two-phase-commit?do=1s.audit.C", "YES T2", "Audit: YES"),
        ("quorum", "WRITE v2A", "Write: Penicillin"),
        ("quorum", "HAS v2A", "ReadReply: Penicillin, v2"),
        ("quorum?anti_entropy=40ms", "SYNC v2A", "AntiEntropy: Penicillin, v2"),
        ("quorum?handoff=hints", "REPLAY v2A", "HintDelivery: Penicillin"),
        ("vector-clock", "STATE [1, 0] 1 like", "State: 1 like, [1, 0]"),
        ("failure-detector", "START", "Start"),
        ("failure-detector", "FAIL OVER S3", "Fail over Service 3"),
        ("failure-detector?detector=swim", "PING +M8 suspect(0)", "Ping + “8 is suspect”"),
    ] {
        let trace = run(link);
        let json = serde_json::to_value(Document::new(&Link::parse(link), &trace)).expect("JSON");
        let mut messages = json["messages"].as_array().expect("a list").iter();
        let message = messages.find(|it| it["label"] == label).expect(label);
        assert_eq!(message["title"], title, "{link}");
    }
}

/// Returns whether `word` is a code such as "T1" or "v2A", or a message's former name.
fn is_code(word: &str) -> bool {
    let is_number = |digits: &str| digits.parse::<u32>().is_ok();
    let version = word.strip_suffix(|c: char| c.is_ascii_uppercase());
    word.strip_prefix('T').is_some_and(is_number)
        || version.and_then(|it| it.strip_prefix('v')).is_some_and(is_number)
        || ["DECISION", "COMPENSATE", "WRITE", "HAS", "SYNC", "REPLAY", "STATE"].contains(&word)
}

#[test]
fn no_event_line_story_verdict_bar_or_chip_has_a_code() {
    let catalog = catalog();
    for name in ["two-phase-commit", "quorum", "vector-clock"] {
        let lesson = catalog.get(name).expect("a pattern of the catalog");
        for experiment in lesson.tables().experiments {
            let trace =
                lesson.run_within(&Link::parse(&format!("{name}?{}", experiment.query)), 150);
            let notes = trace.records.iter().flat_map(|record| &record.notes);
            let reasons = trace.verdicts.iter().filter_map(|verdict| match &verdict.status {
                VerdictStatus::Broken(_, why) | VerdictStatus::Unjudged(why) => Some(why.as_str()),
                _ => None,
            });
            let chips = trace.records.iter().filter_map(|record| record.badge.as_ref());
            let texts = (trace.records.iter().map(|record| record.text.as_str()))
                .chain(notes.map(|note| note.text.as_str()))
                .chain(trace.parts.iter().map(|part| part.text.as_str()))
                .chain(reasons)
                .chain(trace.state_intervals.iter().map(|bar| bar.state.words.as_str()))
                .chain(chips.map(|(label, _)| label.as_str()))
                .chain(trace.messages.iter().map(|message| trace.message_title(message)));
            for text in texts {
                assert!(!text.split(|c: char| !c.is_alphanumeric()).any(is_code), "{text}");
            }
        }
    }
}
