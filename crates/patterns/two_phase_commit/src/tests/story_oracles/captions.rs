//! Compares the captions and verdicts of two-phase commit with the logs, balances and messages of
//! runs under the nemesis.

use super::{C, has_one_ballot, log, majority_has_commit, transaction, transaction_named_in};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{Message, MessageOutcome, VerdictStatus};
use sim::{NodeId, Status};
use std::collections::BTreeMap;
use testing::story_oracles::phrases::UnseenPhrases;
use testing::story_oracles::queries::{announced, announces, name_of, number_after, of_kind};
use testing::support::grammar::{disagreement, texts};
use testing::support::nemesis::{with_faults, with_rules_off};
use testing::support::{link, pick, seeded_rng, with_random_interventions};

const RUNS: u64 = 240;
const EVENTS: u32 = 250;

/// Settings that produce the captions under test.
const SETTINGS: &[&str] = &[
    "coordinators=2",
    "coordinators=3&off=by-majority~ask-majority",
    "coordinators=3",
    "coordinators=5&protocol=presumed-abort",
    "protocol=none&participants=3",
    "protocol=none&latency=constant&do=30ms.crash.C",
    "protocol=saga",
    "protocol=saga&do=50ms.crash.C",
    "protocol=saga&participants=3&do=70ms.crash.C",
    "protocol=saga&participants=3&amount=2000&concurrent=2",
    "protocol=saga&off=repeat-undo~log-then-step&vote_timeout=35ms",
    "protocol=saga&off=turn-back~pending&vote_timeout=35ms",
    "protocol=saga&do=0.drop.N2-C.1~70ms.transfer.C.N2.N1.3000",
    "protocol=cooperative&amount=3000&do=0.drop.C-N1.1~30ms.crash.C",
    "protocol=three-phase&concurrent=2&amount=1500",
];

/// Links that run as they are. `SETTINGS` never reach the commit point of a single coordinator.
const EXTRA_LINKS: &[&str] = &["", "off=read-log", "off=commit-point"];

/// Phrases, each paired with a rule that must be on for the phrase to be true.
const NEEDS_RULE: &[(&str, &str)] = &[
    ("log before the first one", "log-then-step"),
    ("may vote yes only when", "log-then-vote"),
    ("It may not guess", "never-guess"),
    ("no crash can change that", "read-log"),
    ("no crash can change that", "commit-point"),
    ("no single crash can change that", "by-majority"),
    ("no single crash can change that", "ask-majority"),
    ("asked a majority", "ask-majority"),
    ("decide among themselves", "none-precommitted"),
    ("pending money", "pending"),
    ("compensation could", "turn-back"),
    ("locks the account", "lock"),
];

// Phrases from which the oracles learn what a caption claims.
const LEFT_ACCOUNT: &str = "has left one";
const IN_FLIGHT: &str = "in flight";
const NOTHING_LEFT: &str = "anything left to do";
const LACKS_FUNDS: &str = "did not hold enough";
const WAS_PENDING: &str = "was pending";
const WAS_ASKED: &str = "asked it";
const IS_DOWN: &str = "is down";

/// The phrases above, each with the ID of the story part that contains it.
const CLAIMS: &[(&str, &str)] = &[
    ("crash", LEFT_ACCOUNT),
    ("crash", IN_FLIGHT),
    ("end", NOTHING_LEFT),
    ("no", LACKS_FUNDS),
    ("no", WAS_PENDING),
    ("no", WAS_ASKED),
    ("step", IS_DOWN),
];

/// Checks one kind of caption: `None` if the run has none, otherwise whether it is true.
type CaptionOracle = fn(&Trace) -> Option<bool>;

const ORACLES: &[(&str, CaptionOracle)] = &[
    ("the commit point is the first majority on disk", commit_point),
    ("missing money is in no message that arrives", missing_money),
    ("a crash says whether money is in flight", money_at_crash),
    ("a closed saga has nothing left to do", closed_saga),
    ("a refusal has the reason that is given", refusal),
    ("only a crashed coordinator is called down", coordinator_is_down),
    ("no text relies on a rule that is off", rules_are_on),
    ("counts are grammatical", grammar),
];

#[test]
fn captions_state_what_happened() {
    let lesson = crate::tests::lesson();
    let mut checked = BTreeMap::new();
    let mut wrong = BTreeMap::new();
    let anywhere = NEEDS_RULE.iter().map(|(phrase, _)| *phrase).collect();
    let mut unseen = UnseenPhrases { anywhere, in_parts: CLAIMS.to_vec() };
    let random = |number: u64| {
        let mut rng = seeded_rng(0x2ca9, number);
        let mut base = link(lesson, pick::<&str>(&mut rng, SETTINGS));
        base = base.with_param("seed", Some(&number.to_string()));
        if number.is_multiple_of(3) {
            base = with_rules_off(lesson, base, &mut rng);
        }
        match number % 2 {
            0 => with_faults(lesson, &base, EVENTS, &mut rng),
            _ => {
                with_random_interventions(lesson, &base, &lesson.run_within(&base, 30), 6, &mut rng)
            }
        }
    };
    let mut check = |link: Link| {
        let trace = lesson.run_within(&link, EVENTS);
        unseen.remove_seen(&trace);
        for (name, oracle) in ORACLES {
            let Some(is_true) = oracle(&trace) else { continue };
            *checked.entry(*name).or_insert(0) += 1;
            if !is_true {
                wrong.entry(*name).or_insert_with(|| link.to_string());
            }
        }
        unseen.is_empty() && ORACLES.iter().all(|(name, _)| checked.get(name) >= Some(&5))
    };
    for query in EXTRA_LINKS {
        check(link(lesson, query));
    }
    effort::cover(RUNS, |number| check(random(number)));
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(ORACLES.iter().all(|(name, _)| checked.get(name) >= Some(&5)), "{checked:#?}");
    unseen.assert_empty();
}

/// Returns the event and text of the story part `id`, if it occurred.
fn part<'t>(trace: &'t Trace, id: &str) -> Option<(u32, &'t str)> {
    let found = trace.parts.iter().find(|found| found.name == id)?;
    Some((found.trigger_event?, &found.text))
}

/// Parses the first dollar amount in `text`, with its sign.
fn dollars(text: &str) -> Option<i64> {
    let (before, after) = text.split_once('$')?;
    let digits = after.chars().take_while(|c| c.is_ascii_digit() || *c == ',');
    let amount: i64 = digits.filter(|c| *c != ',').collect::<String>().parse().ok()?;
    Some(if before.ends_with('−') { -amount } else { amount })
}

fn balance(trace: &Trace, at: u32, node: NodeId) -> i64 {
    dollars(&trace.state_queries().card(at, node).badge).expect("a balance")
}

/// Returns the messages in flight after event `at`.
fn in_flight(trace: &Trace, at: u32) -> impl Iterator<Item = &Message> {
    trace.messages.iter().filter(move |message| match message.outcome {
        MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => {
            message.send_event <= at && at < event
        }
        MessageOutcome::InFlight(_) => message.send_event <= at,
    })
}

/// Returns the amount that the message adds to a balance when it arrives later in this run.
fn effect(trace: &Trace, message: &Message) -> i64 {
    let MessageOutcome::Arrived(event) = message.outcome else { return 0 };
    let facts = || trace.record(event).notes.iter().map(|note| note.fact_id);
    if facts().any(|fact| ["credits", "compensates"].contains(&fact)) {
        dollars(&message.label).expect("an amount")
    } else {
        0
    }
}

fn commit_point(trace: &Trace) -> Option<bool> {
    of_kind(trace, "backup").first()?;
    let (at, _) = part(trace, "commit-point")?;
    let first = majority_has_commit(trace);
    Some(first.is_some_and(|first| first == at || first < at && !has_one_ballot(trace, first)))
}

fn missing_money(trace: &Trace) -> Option<bool> {
    let verdict = trace.verdicts.iter().find(|verdict| verdict.name == "money")?;
    let VerdictStatus::Broken(at, why) = &verdict.status else { return None };
    why.find("is missing")?;
    let banks = of_kind(trace, "bank");
    let sum = |at: u32| banks.iter().map(|node| balance(trace, at, *node)).sum::<i64>();
    let carried: i64 = in_flight(trace, *at).map(|message| effect(trace, message)).sum();
    Some(carried == 0 || sum(*at) + carried != sum(0))
}

fn money_at_crash(trace: &Trace) -> Option<bool> {
    let (at, text) = part(trace, "crash").filter(|(_, text)| text.contains(LEFT_ACCOUNT))?;
    let mut messages = in_flight(trace, at)
        .filter(|message| transaction(&message.label) == transaction_named_in(trace, text));
    Some(if text.contains(IN_FLIGHT) {
        messages.any(|it| matches!(name_of(it), "CREDIT" | "COMPENSATE"))
    } else {
        messages.all(|message| effect(trace, message) <= 0)
    })
}

fn closed_saga(trace: &Trace) -> Option<bool> {
    let (at, text) = part(trace, "end").filter(|(_, text)| text.contains(NOTHING_LEFT))?;
    // Without these rules, a duplicate message can change a balance at any time.
    if is_off(trace, "undo-once") || is_off(trace, "undo-done") {
        return None;
    }
    let later = ["debits", "credits", "compensates", "releases"]
        .into_iter()
        .flat_map(|fact| announced(trace, fact).filter(move |event| *event > at));
    let mut notes = later.flat_map(|event| &trace.record(event).notes);
    Some(
        notes.all(|note| {
            transaction_named_in(trace, &note.text) != transaction_named_in(trace, text)
        }),
    )
}

fn refusal(trace: &Trace) -> Option<bool> {
    // Without a commit protocol, the caption names no node.
    let (at, text) =
        part(trace, "no").filter(|(at, _)| !announces(trace, *at, &["debit-rejected"]))?;
    let number = number_after(text, "Node ").unwrap_or_else(|| panic!("no node in “{text}”"));
    let (node, tx) = (NodeId(number as u16), transaction_named_in(trace, text));
    let has_refused = |at| log(trace, at, node).any(|(entry, _)| entry == format!("REFUSED {tx}"));
    let written = (1..=at).rev().find(|at| has_refused(*at) && !has_refused(at - 1))?;
    let trigger = trace.record(written).message.map(|id| &trace.messages[id as usize]);
    let is_asked = trigger.is_some_and(|message| name_of(message) == "DECISION");
    let request = trace.messages.iter().find(|message| {
        let is_request = matches!(name_of(message), "PREPARE" | "DEBIT");
        is_request && message.name.to == node && transaction(&message.label) == tx
    });
    let needs = request.and_then(|message| dollars(&message.label)).unwrap_or(0).abs();
    let lacks_funds = balance(trace, written, node) < needs;
    let rows = trace.state_queries().card(written, node).rows;
    let reasons = [
        (LACKS_FUNDS, lacks_funds && !is_asked),
        (WAS_PENDING, !lacks_funds && rows.iter().any(|row| row.name == "pending")),
        (WAS_ASKED, is_asked),
    ];
    reasons.into_iter().find(|(phrase, _)| text.contains(phrase)).map(|(_, is_true)| is_true)
}

fn coordinator_is_down(trace: &Trace) -> Option<bool> {
    let (at, text) = part(trace, "step")?;
    let is_down = trace.state_queries().statuses(at)[C.index()] == Status::Down;
    Some(text.contains(IS_DOWN) == is_down)
}

fn is_off(trace: &Trace, rule: &str) -> bool {
    trace.algorithm.line(rule).is_some_and(|line| trace.algorithm.off.intersects(line.bit))
}

fn rules_are_on(trace: &Trace) -> Option<bool> {
    let forbidden: Vec<_> = NEEDS_RULE.iter().filter(|(_, rule)| is_off(trace, rule)).collect();
    forbidden.first()?;
    Some(texts(trace).iter().all(|text| forbidden.iter().all(|(phrase, _)| !text.contains(phrase))))
}

fn grammar(trace: &Trace) -> Option<bool> {
    Some(texts(trace).iter().all(|text| disagreement(text).is_none() && !text.contains("nly 0 ")))
}
