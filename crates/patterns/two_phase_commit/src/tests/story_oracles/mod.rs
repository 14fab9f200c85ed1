//! Checks the story of two-phase commit against its logs, messages and votes.

mod captions;

use lesson::Durability;
use lesson::run::Trace;
use lesson::run::trace::{EventNote, FaultIntervalKind, Message, RecordKind};
use sim::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use testing::story_oracles::queries::{
    announced, announces, arrivals, downtimes, first_fault_interval, first_sent, name_of, of_kind,
};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};
use testing::support::{link, stories};

const C: NodeId = NodeId(0);

const ORACLES: &[Oracle] = &[
    ("order", |trace| announced(trace, "begins").next()),
    ("debit", |trace| announced(trace, "debits").next()),
    ("prepare", |trace| announced(trace, "prepares").next()),
    ("yes", |trace| first_sent(trace, |message| name_of(message) == "YES")),
    ("no", |trace| {
        let rejected = announced(trace, "debit-rejected").next();
        rejected.or(first_sent(trace, |message| name_of(message) == "NO"))
    }),
    ("votes", last_yes_vote),
    ("commit-point", committed),
    ("abort", |trace| announced(trace, "aborts").next()),
    ("broken-rule", skipped_rule),
    ("crash", |trace| {
        first_fault_interval(trace, |kind| matches!(kind, FaultIntervalKind::Down(_)))
    }),
    ("doubt", |trace| {
        first_sent(trace, |message| name_of(message) == "DECISION" && message.name.to == C)
    }),
    ("all-in-doubt", all_uncertain),
    ("takes-over", |trace| announced(trace, "takes-over").next()),
    ("waits", |trace| announced(trace, "waits-for-lock").next()),
    ("lock-free", lock_after_waiting),
    ("restart", |trace| {
        let mut all = trace.fault_intervals.iter();
        let back = |kind: &FaultIntervalKind| matches!(kind, FaultIntervalKind::Down(_));
        all.find_map(|interval| interval.end_event.filter(|_| back(&interval.kind)))
    }),
    ("carried-out", |trace| {
        let all = ["commits", "aborts"].map(|fact| announced(trace, fact).next());
        all.into_iter().flatten().min()
    }),
    ("end", transfer_ended),
    ("step", |trace| announced(trace, "debits").next()),
    ("pending", |trace| announced(trace, "pending").next()),
    ("complete", |trace| announced(trace, "decides-commit").next()),
    ("turn-back", |trace| announced(trace, "compensates").next()),
    ("undone", |trace| announced(trace, "compensates").next()),
];

#[test]
fn the_story_denies_nothing_that_happened() {
    // A rule that no event reaches, a rejected debit, a lost order, and no order.
    let more = &[
        "mistake=forget-prepared",
        "protocol=none&amount=3000",
        "do=1ms.crash.C",
        "skip=all",
        "protocol=saga&amount=3000",
    ];
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: ORACLES,
        messages: &[
            "PREPARE",
            "YES",
            "NO",
            "COMMIT",
            "DECISION",
            "UNCERTAIN",
            "DEBIT",
            "CREDIT",
            "COMPENSATE",
        ],
        events: 300,
        extra_links: more,
        ..DEFAULTS
    });
}

/// A note has no transaction ID, so the oracles parse its text. This test fails if a rewording
/// hides a name from them.
#[test]
fn every_note_that_the_oracles_read_names_its_transaction() {
    let lesson = crate::tests::lesson();
    let others = ["begins-audit", "waits-for-lock", "debits", "credits", "compensates", "releases"];
    let facts: BTreeSet<&str> = OWN_ACTIONS.iter().copied().chain(others).collect();
    let mut seen = BTreeSet::new();
    for link in stories(lesson) {
        let trace = lesson.run_within(&link, 300);
        let notes = trace.records.iter().flat_map(|record| &record.notes);
        for note in notes.filter(|note| facts.contains(note.fact_id)) {
            let tx = transaction_named_in(&trace, &note.text);
            let is_known = trace.messages.iter().any(|message| transaction(&message.label) == tx);
            assert!(is_known, "{link}: {}", note.text);
            seen.insert(note.fact_id);
        }
    }
    assert_eq!(seen, facts);
}

/// The oracles read log records from the cards. This test fails if those records are renamed.
#[test]
fn the_log_records_that_the_oracles_read_exist() {
    let lesson = crate::tests::lesson();
    for (query, node, record) in [
        ("", NodeId(1), "PREPARED T1"),
        ("", C, "COMMIT T1"),
        ("", C, "END T1"),
        ("amount=3000", NodeId(1), "REFUSED T1"),
        ("coordinators=3", C, "ACCEPTED COMMIT T1"),
    ] {
        let trace = lesson.run(&link(lesson, query));
        assert!(log(&trace, trace.last(), node).any(|(entry, _)| entry == record), "{record}");
    }
}

/// Extracts the transaction ID from a label or log record: "T1" from "YES T1" or "DECISION T1?".
fn transaction(text: &str) -> &str {
    let word = text.split(' ').find(|word| {
        word.strip_prefix('T').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    });
    word.unwrap_or_else(|| panic!("no transaction ID in “{text}”"))
        .trim_end_matches(['?', ':', '.', ','])
}

/// Returns "T1" for a text about "Transfer 1" or "the transfer", and likewise for audits.
/// Panics if the text names no transaction, so that a rewording cannot disable an oracle.
fn transaction_named_in(trace: &Trace, text: &str) -> String {
    let first = |fact: &str| {
        let facts = trace.records.iter().flat_map(|record| &record.notes).map(|note| note.fact_id);
        Some(facts.filter(|it| it.starts_with("begins")).position(|it| it == fact)? + 1)
    };
    let words: Vec<&str> = text.split(' ').map(|it| it.trim_end_matches([':', '.', ','])).collect();
    let number = words.windows(2).find_map(|two| match two {
        ["Transfer" | "Audit", number] => number.parse().ok(),
        ["the" | "The", "transfer"] => first("begins"),
        ["the" | "The", "audit"] => first("begins-audit"),
        _ => None,
    });
    // If there is only one transfer, the text of a log record does not name it.
    let has_record = ["BEGIN", "PREPARED", "END"].iter().any(|kind| text.contains(kind));
    let number = number.or_else(|| first("begins").filter(|_| has_record));
    format!("T{}", number.unwrap_or_else(|| panic!("no transaction is named in “{text}”")))
}

/// Returns the records in the log of `node` after event `at`, each with its durability.
fn log(trace: &Trace, at: u32, node: NodeId) -> impl Iterator<Item = (String, Durability)> {
    let card = trace.state_queries().card(at, node);
    let row = card.rows.into_iter().find(|row| row.name == "log").expect("every node has a log");
    row.cells.into_iter().map(|cell| (cell.value, cell.keep))
}

/// Whether the log record `entry` is on the disk of `node` after event `at`.
fn on_disk(trace: &Trace, at: u32, node: NodeId, entry: &str) -> bool {
    log(trace, at, node)
        .any(|(value, durability)| durability == Durability::Durable && value == entry)
}

/// Returns the event at which the coordinator receives the last yes vote, unless the transaction
/// was already settled.
fn last_yes_vote(trace: &Trace) -> Option<u32> {
    let (mut asked, mut yes) = (BTreeMap::new(), BTreeMap::new());
    for message in trace.messages.iter().filter(|message| name_of(message) == "PREPARE") {
        let all: &mut BTreeSet<NodeId> = asked.entry(transaction(&message.label)).or_default();
        all.insert(message.name.to);
    }
    let mut settled = BTreeSet::new();
    let arrived: BTreeMap<u32, &Message> = arrivals(trace).collect();
    for at in 0..=trace.last() {
        let crashes = |interval: &lesson::run::trace::FaultInterval| {
            interval.start_event == at && interval.kind == FaultIntervalKind::Down(C)
        };
        let received = arrived.get(&at).filter(|message| message.name.to == C);
        if let Some(message) = received {
            let tx = transaction(&message.label);
            if name_of(message) != "YES" {
                settled.insert(tx);
            } else if !settled.contains(tx) {
                let all: &mut BTreeSet<NodeId> = yes.entry(tx).or_default();
                all.insert(message.name.from);
                if *all == asked[tx] {
                    return Some(at);
                }
                // If the unanimity rule is off, some of the votes are enough.
                if log(trace, at, C).any(|(entry, _)| entry.ends_with(&format!("COMMIT {tx}"))) {
                    settled.insert(tx);
                }
            }
        }
        settled.extend(vote_timeout(trace, at));
        if trace.fault_intervals.iter().any(crashes) {
            settled.extend(asked.keys().copied());
        }
    }
    None
}

/// Returns the transaction whose vote timeout expires at event `at`. It is the only timer that the
/// coordinator arms in the step that begins a transaction and sends PREPARE.
fn vote_timeout(trace: &Trace, at: u32) -> Option<&str> {
    let record = trace.record(at);
    let armed = record.cause.filter(|_| record.kind == RecordKind::Timer)?;
    let sent = trace.record(armed).sent.first().map(|id| &trace.messages[*id as usize])?;
    let begins = announces(trace, armed, &["begins", "begins-audit"]);
    (begins && name_of(sent) == "PREPARE").then(|| transaction(&sent.label))
}

/// Returns an event at which the coordinator has finished a transfer. Audits are ignored, because
/// they have no `end` part.
fn transfer_ended(trace: &Trace) -> Option<u32> {
    let notes =
        || (0..).zip(&trace.records).flat_map(|(at, it)| it.notes.iter().map(move |n| (at, n)));
    let reads = notes().filter(|(_, note)| note.fact_id == "begins-audit");
    let audits: BTreeSet<String> =
        reads.map(|(_, note)| transaction_named_in(trace, &note.text)).collect();
    let last = (0..=trace.last()).rev().find(|at| trace.record(*at).node == Some(C));
    let is_end = |(entry, _): (String, Durability)| {
        entry.starts_with("END") && !audits.contains(transaction(&entry))
    };
    let ends = |(_, note): &(u32, &EventNote)| {
        note.fact_id == "ends" && !audits.contains(&transaction_named_in(trace, &note.text))
    };
    let announcement = || notes().find(ends).map(|(at, _)| at);
    last.filter(|at| log(trace, *at, C).any(is_end)).or_else(announcement)
}

/// With replicated coordinators, returns the first event after which a majority has a durable
/// COMMIT for the same transaction, in any ballots.
fn majority_has_commit(trace: &Trace) -> Option<u32> {
    let mut acceptors = of_kind(trace, "backup");
    acceptors.push(C);
    let mut accepted: BTreeMap<NodeId, BTreeSet<String>> = BTreeMap::new();
    (0..=trace.last()).find(|at| {
        let Some(node) = trace.record(*at).node.filter(|node| acceptors.contains(node)) else {
            return false;
        };
        let durable =
            log(trace, *at, node).filter(|(_, durability)| *durability == Durability::Durable);
        let commits =
            durable.map(|(entry, _)| entry).filter(|it| it.starts_with("ACCEPTED COMMIT"));
        accepted.insert(node, commits.collect());
        let holders = |entry: &String| accepted.values().filter(|all| all.contains(entry)).count();
        accepted[&node].iter().any(|entry| 2 * holders(entry) > acceptors.len())
    })
}

/// Whether no backup has taken over up to event `at`, so that every acceptance has ballot 0.
fn has_one_ballot(trace: &Trace, at: u32) -> bool {
    announced(trace, "takes-over").next().is_none_or(|first| first > at)
}

/// Returns the first event at which a node commits. If none does, returns the last event, provided
/// that the coordinator has a durable COMMIT by then. With replicated coordinators, a majority must
/// have a durable COMMIT.
fn committed(trace: &Trace) -> Option<u32> {
    if !of_kind(trace, "backup").is_empty() {
        return majority_has_commit(trace).filter(|at| has_one_ballot(trace, *at));
    }
    let announcement = ["decides-commit", "commits"].map(|fact| announced(trace, fact).next());
    announcement.into_iter().flatten().min().or_else(|| {
        let mut log = log(trace, trace.last(), C);
        let is_durable_commit = |(entry, durability): (String, Durability)| {
            durability == Durability::Durable && entry.starts_with("COMMIT")
        };
        log.any(is_durable_commit).then_some(trace.last())
    })
}

/// Finds a vote or decision that was sent before it was durable, or an event that reaches a
/// disabled line of the algorithm.
fn skipped_rule(trace: &Trace) -> Option<u32> {
    let early = |message: &Message, record: &str| {
        let entry = format!("{record} {}", transaction(&message.label));
        !on_disk(trace, message.send_event, message.name.from, &entry)
    };
    let vote = first_sent(trace, |it| name_of(it) == "YES" && early(it, "PREPARED"));
    let decision =
        first_sent(trace, |it| name_of(it) == "COMMIT" && it.name.from == C && early(it, "COMMIT"));
    let off = trace
        .records
        .iter()
        .position(|record| record.pseudocode_lines.intersects(trace.algorithm.off));
    vote.or(decision).or(off.map(|at| at as u32))
}

/// The facts with which a node acts on a transaction. Each ends its current round of questions.
const OWN_ACTIONS: &[&str] = &[
    "prepares",
    "votes-yes",
    "votes-no",
    "decides-commit",
    "decides-abort",
    "commits",
    "aborts",
    "aborts-alone",
    "asks-for-decision",
    "asks-backups",
    "ready-to-commit",
    "takes-over",
    "ends",
];

/// Returns the event at which an in-doubt node learns that all the peers it asked are also in
/// doubt.
fn all_uncertain(trace: &Trace) -> Option<u32> {
    // The peers that were asked and those that answered, keyed by asker and transaction.
    type Asked = (BTreeSet<NodeId>, BTreeSet<NodeId>);
    let mut open: BTreeMap<(NodeId, &str), Asked> = BTreeMap::new();
    let arrived: BTreeMap<u32, &Message> = arrivals(trace).collect();
    for at in 0..=trace.last() {
        let record = trace.record(at);
        let Some(node) = record.node else { continue };
        if let Some(message) = arrived.get(&at)
            && name_of(message) == "UNCERTAIN"
            && let Some((asked, answered)) = open.get_mut(&(node, transaction(&message.label)))
        {
            answered.insert(message.name.from);
            if asked == answered {
                return Some(at);
            }
        }
        for note in record.notes.iter().filter(|note| OWN_ACTIONS.contains(&note.fact_id)) {
            let tx = transaction_named_in(trace, &note.text);
            open.retain(|key, _| *key != (node, tx.as_str()));
        }
        if downtimes(trace, &[node]).iter().any(|(_, from, _)| *from == at) {
            open.retain(|(asker, _), _| *asker != node);
        }
        let messages = record.sent.iter().map(|id| &trace.messages[*id as usize]);
        for message in messages.filter(|it| name_of(it) == "DECISION" && it.name.to != C) {
            let entry = open.entry((node, transaction(&message.label))).or_default();
            entry.0.insert(message.name.to);
        }
    }
    None
}

/// Returns the event at which a node prepares a transfer that had waited for that node's lock.
fn lock_after_waiting(trace: &Trace) -> Option<u32> {
    let mut waited = BTreeSet::new();
    for at in 0..=trace.last() {
        let record = trace.record(at);
        for note in
            record.notes.iter().filter(|it| matches!(it.fact_id, "prepares" | "waits-for-lock"))
        {
            let entry = (note.node, transaction_named_in(trace, &note.text));
            if note.fact_id == "prepares" && waited.contains(&entry) {
                return Some(at);
            }
            if note.fact_id == "waits-for-lock" {
                waited.insert(entry);
            }
        }
    }
    None
}
