//! Checks that the story of state machine replication neither denies nor omits anything that
//! happened.

use crate::engine::message::Why;
use lesson::Tone;
use lesson::run::Trace;
use lesson::run::trace::{EventNote, FaultIntervalKind, MessageOutcome};
use sim::{LossReason, NodeId};
use std::collections::{BTreeMap, BTreeSet};
use testing::story_oracles::queries::{
    announced, downtimes, first_violation, number_after, of_kind,
};
use testing::story_oracles::{DEFAULTS, Oracle, Suite, check_story};
use testing::support::nemesis::schedule;
use testing::support::{Rules, link, seeded_rng, stories, with_random_interventions};

/// Oracles for the parts whose absence the story explains.
const ORACLES: &[Oracle] = &[
    ("leads", |trace| announced(trace, "leads").next()),
    ("reading", |trace| announced(trace, "sends-reading").next()),
    ("appends", |trace| announced(trace, "takes-request").next()),
    ("commits", |trace| announced(trace, "applies").next()),
    ("applied", applied_by_all),
    ("alert", |trace| announced(trace, "sends-alert").next()),
    ("stops", |trace| announced(trace, "machine-stops").next()),
    ("all-stopped", |trace| {
        find_shutdown(trace, |_, shut, up| shut.len() == up.len() && up.len() == nodes(trace).len())
    }),
    ("crash", |trace| first_crash(trace, Crash::Other)),
    ("leader-crash", |trace| first_crash(trace, Crash::Leader)),
    ("restart", |trace| announced(trace, "restarts").next()),
    ("caught-up", caught_up),
    ("published", |trace| announced(trace, "publishes").next()),
    ("taken", |trace| announced(trace, "takes-event").next()),
    ("read", |trace| announced(trace, "read-answered").next()),
];

/// Oracles for the parts that the story mentions only when they occur.
const OPTIONAL_ORACLES: &[Oracle] = &[
    ("order", appends_second_request),
    ("apart", |trace| {
        let answered: Vec<u32> = announced(trace, "alert-answered").collect();
        find_shutdown(trace, |at, shut, up| {
            answered.contains(&at) && (1..up.len()).contains(&shut.len())
        })
    }),
    ("two-answers", |trace| announced(trace, "answered-otherwise").next()),
    ("no-winner", without_winner),
    ("rejected", |trace| announced(trace, "rejects-vote").next()),
    ("steps-down", |trace| deposed(trace, |_| true).first().map(|(at, _)| *at)),
    ("deposed", |trace| {
        let followed = |(at, who): &(u32, NodeId)| {
            let me = format!("follows {}", trace.cast[who.index()].code);
            let cards = trace.state_queries().cards(*at);
            let follow = cards.iter().filter(|card| card.line.ends_with(&me)).count();
            // Count only followers in the deposed leader's new term. The others still follow it
            // from an earlier term.
            let term = cards[who.index()].badge.clone();
            let later = cards.iter().filter(|card| card.line.ends_with(&me) && card.badge == term);
            (follow + 1 > nodes(trace).len() / 2 && later.count() == 0).then_some(*at)
        };
        deposed(trace, |note| has_reason(note, Why::HigherTerm)).iter().find_map(followed)
    }),
    ("lacks", |trace| announced(trace, "lacks-entry").next()),
    ("cut", |trace| announced(trace, "cuts").next()),
    ("old-term", old_term_majority),
    ("snapshot", |trace| announced(trace, "takes-snapshot").next()),
    ("installed", |trace| announced(trace, "installs-snapshot").next()),
    ("unreadable", |trace| announced(trace, "publishes-lost-log").next()),
    ("complete", |trace| announced(trace, "log-is-complete").next()),
    ("takes-over", |trace| {
        let mut leader = None;
        let elected = notes(trace).filter(|(_, note)| note.fact_id == "leads");
        let other = |note: &EventNote, last: Option<NodeId>| last.is_some_and(|it| it != note.node);
        let mut later = elected.filter(|(_, note)| other(note, leader.replace(note.node)));
        later.next().map(|(at, _)| at)
    }),
    ("goes-on", under_a_later_leader),
    ("repeated", |trace| {
        let again = ["has-request", "answers-again", "skips"];
        again.iter().filter_map(|fact| announced(trace, fact).next()).min()
    }),
];

/// The oracle for a disabled rule: the first violation of an invariant.
const RULE: Oracle = ("broken-rule", |trace| first_violation(trace, |when| when == "always"));

fn nodes(trace: &Trace) -> Vec<NodeId> {
    of_kind(trace, "node")
}

/// Returns every announcement with its event.
fn notes(trace: &Trace) -> impl Iterator<Item = (u32, &EventNote)> {
    let all = (0..).zip(&trace.records);
    all.flat_map(|(at, record)| record.notes.iter().map(move |note| (at, note)))
}

/// If the note announces `fact`, returns the number after the first of `prefixes` that it contains.
/// A note has its numbers only in its text, so this panics if a rewording has removed the prefixes.
fn announced_number(note: &EventNote, fact: &str, prefixes: &[&str]) -> Option<u32> {
    (note.fact_id == fact).then(|| {
        let number = prefixes.iter().find_map(|prefix| number_after(&note.text, prefix));
        number.unwrap_or_else(|| panic!("no number follows {prefixes:?} in “{}”", note.text))
    })
}

/// Whether the note announces that a node steps down for the reason `why`.
fn has_reason(note: &EventNote, why: Why) -> bool {
    note.fact_id == "steps-down" && note.text.contains(&why.to_string())
}

/// The prefixes of the last index in "entries 1–4" and in "entry 4".
const LAST_ENTRY: &[&str] = &["–", "entry "];

/// Returns the last log index that the note announces as durable.
fn saves(note: &EventNote) -> Option<u32> {
    // If the log is empty or its disk is damaged, the note's only number is the term.
    if note.text.contains(" and entr") { announced_number(note, "saves", LAST_ENTRY) } else { None }
}

/// Returns the commit index that the note announces.
fn commits(note: &EventNote) -> Option<u32> {
    announced_number(note, "commits", LAST_ENTRY)
}

/// Returns the nodes that are neither down nor paused at event `at`.
fn nodes_up(trace: &Trace, at: u32) -> Vec<NodeId> {
    use lesson::run::trace::FaultIntervalKind::{Down, Paused};
    let is_unavailable = |id: &NodeId| {
        trace.fault_intervals.iter().any(|it| {
            let is_active = it.start_event <= at && it.end_event.is_none_or(|to| at < to);
            is_active && matches!(it.kind, Down(node) | Paused(node) if node == *id)
        })
    };
    nodes(trace).into_iter().filter(|id| !is_unavailable(id)).collect()
}

/// The kinds of crash that the story tells apart.
#[derive(Copy, Clone, PartialEq)]
enum Crash {
    /// A crash of a leader that leaves a majority working.
    Leader,
    Other,
}

/// Returns the first crash of the given kind.
fn first_crash(trace: &Trace, kind: Crash) -> Option<u32> {
    // The tones of the bars of a leader, and of a node that waits for repair.
    const LEADS: Tone = Tone::Active;
    const HALTED: Tone = Tone::Bad;
    let was_in_state = |tone: Tone, node: NodeId, event: u32| {
        let mut bars = trace.state_intervals.iter().filter(|bar| bar.node == node);
        bars.any(|bar| {
            let lasted = bar.start_event < event && bar.end_event.is_none_or(|to| to >= event);
            lasted && bar.state.tone == tone
        })
    };
    let led = |(node, from, _): &(NodeId, u32, Option<u32>)| {
        let works = |id: &NodeId| !was_in_state(HALTED, *id, *from);
        let cards = trace.state_queries().cards(*from);
        // A voter's badge shows its term, or nothing without replication.
        let votes = |id: &NodeId| {
            let badge = &cards[id.index()].badge;
            badge.is_empty() || badge.contains(|c: char| c.is_ascii_digit())
        };
        let left = nodes_up(trace, *from).into_iter().filter(works).filter(votes).count();
        was_in_state(LEADS, *node, *from)
            && left > nodes(trace).into_iter().filter(votes).count() / 2
    };
    let crashes = downtimes(trace, &nodes(trace)).into_iter();
    crashes.filter(|crash| led(crash) == (kind == Crash::Leader)).map(|(_, from, _)| from).min()
}

/// Returns the first event that satisfies `predicate`. The predicate receives the event, the nodes
/// that have announced a shutdown since their last start, and the nodes that are up.
fn find_shutdown(
    trace: &Trace,
    predicate: impl Fn(u32, &[NodeId], &[NodeId]) -> bool,
) -> Option<u32> {
    let mut stopped = BTreeSet::new();
    let crashes = downtimes(trace, &nodes(trace));
    // The machine state in a snapshot is not announced.
    let snapshots = ["takes-snapshot", "installs-snapshot"];
    let snapshot = snapshots.iter().filter_map(|fact| announced(trace, fact).next()).min();
    (0..=snapshot.map_or(trace.last(), |first| first.saturating_sub(1))).find(|at| {
        for note in &trace.record(*at).notes {
            match note.fact_id {
                "machine-stops" => drop(stopped.insert(note.node)),
                "machine-runs" | "machine-slows" => drop(stopped.remove(&note.node)),
                _ => {}
            }
        }
        crashes.iter().filter(|(_, from, _)| from == at).for_each(|(id, ..)| {
            stopped.remove(id);
        });
        let up = nodes_up(trace, *at);
        let stopped: Vec<NodeId> = up.iter().copied().filter(|id| stopped.contains(id)).collect();
        predicate(*at, &stopped, &up)
    })
}

/// Returns the first event after which at least two nodes are up and all of them have applied the
/// same request.
fn applied_by_all(trace: &Trace) -> Option<u32> {
    let mut applied: BTreeMap<NodeId, BTreeSet<&str>> = BTreeMap::new();
    let crashes = downtimes(trace, &nodes(trace));
    (0..=trace.last()).find(|at| {
        for note in &trace.record(*at).notes {
            let request = (note.fact_id == "applies").then_some(note.text.as_str());
            applied.entry(note.node).or_default().extend(request);
        }
        crashes.iter().filter(|(_, from, _)| from == at).for_each(|(id, ..)| {
            applied.remove(id);
        });
        let up = nodes_up(trace, *at);
        let has = |id: &NodeId, it: &str| applied.get(id).is_some_and(|all| all.contains(it));
        let first = up.first().and_then(|id| applied.get(id));
        let mut requests = first.into_iter().flatten();
        up.len() > 1 && requests.any(|request| up.iter().all(|id| has(id, request)))
    })
}

/// Returns the first event at which a candidate gives up on a term that has no leader yet.
fn without_winner(trace: &Trace) -> Option<u32> {
    let (mut led, mut candidacies) = (BTreeSet::new(), BTreeSet::new());
    notes(trace).find_map(|(at, note)| {
        led.extend(announced_number(note, "leads", &[" leads term "]));
        candidacies
            .extend(announced_number(note, "stands", &[" in term "]).map(|term| (note.node, term)));
        let late = announced_number(note, "wins-nothing", &[" won term "]);
        let outvoted = has_reason(note, Why::Outvoted);
        let lost =
            announced_number(note, "steps-down", &["steps down from term "]).filter(|_| outvoted);
        let lost = lost.filter(|term| candidacies.contains(&(note.node, *term)));
        late.or(lost).filter(|term| !led.contains(term)).map(|_| at)
    })
}

/// Returns the first event at which a leader after the first one commits a request that it accepted
/// itself.
fn under_a_later_leader(trace: &Trace) -> Option<u32> {
    let (mut first, mut taken) = (None, BTreeMap::new());
    notes(trace).find_map(|(at, note)| {
        if matches!(note.fact_id, "leads" | "steps-down" | "restarts") {
            taken.remove(&note.node);
        }
        if let Some(term) = announced_number(note, "leads", &[" leads term "])
            && *first.get_or_insert(term) < term
        {
            taken.insert(note.node, u32::MAX);
        }
        if let Some(index) = announced_number(note, "takes-request", &[" as entry "]) {
            taken.entry(note.node).and_modify(|least| *least = index.min(*least));
        }
        let committed = commits(note)?;
        taken.get(&note.node).is_some_and(|least| *least <= committed).then_some(at)
    })
}

/// Returns the events at which a leader stepped down with a note that satisfies `predicate`, each
/// with the leader.
fn deposed(trace: &Trace, predicate: fn(&EventNote) -> bool) -> Vec<(u32, NodeId)> {
    let crashes = downtimes(trace, &nodes(trace));
    let (mut leads, mut all) = (BTreeMap::new(), Vec::new());
    for (at, note) in notes(trace) {
        let node = note.node;
        if note.fact_id == "leads" {
            leads.insert(node, at);
        } else if note.fact_id == "steps-down" {
            let crashed = |since: u32| {
                crashes.iter().any(|(id, from, _)| *id == node && (since..at).contains(from))
            };
            let led = leads.remove(&node).is_some_and(|since| !crashed(since));
            all.extend((led && predicate(note)).then_some((at, node)));
        }
    }
    all
}

/// Returns the first event at which a leader appends a request directly after another client's
/// request from the same term. The earlier request must not yet be known to be committed.
fn appends_second_request(trace: &Trace) -> Option<u32> {
    let mut last: BTreeMap<NodeId, (u32, NodeId)> = BTreeMap::new();
    notes(trace).find_map(|(at, note)| {
        let node = note.node;
        if matches!(note.fact_id, "leads" | "steps-down") {
            last.remove(&node);
        }
        if commits(note).is_some_and(|to| last.get(&node).is_some_and(|(index, _)| *index <= to)) {
            last.remove(&node);
        }
        let index = announced_number(note, "takes-request", &[" as entry "])?;
        let message = trace.record(at).message?;
        let client = trace.messages[message as usize].name.from;
        let before = last.insert(node, (index, client));
        before
            .filter(|(other, other_client)| *other + 1 == index && *other_client != client)
            .map(|_| at)
    })
}

/// Returns the first event at which a node that missed messages while down reaches the commitIndex
/// of the only leader.
fn caught_up(trace: &Trace) -> Option<u32> {
    let missed = |id: NodeId, from: u32, to: u32| {
        trace.messages.iter().any(|message| {
            let lost = matches!(message.outcome,
                MessageOutcome::Lost(event, LossReason::ReceiverDown)
                if (from..to).contains(&event));
            lost && message.name.to == id
        })
    };
    let restarted: Vec<(NodeId, u32)> = downtimes(trace, &nodes(trace))
        .into_iter()
        .filter_map(|(id, from, to)| Some((id, to?)).filter(|(id, to)| missed(*id, from, *to)))
        .collect();
    let (mut commit, mut leads) = (BTreeMap::new(), BTreeSet::new());
    let crashes = downtimes(trace, &nodes(trace));
    let mut next_event = 0;
    notes(trace).find_map(|(at, note)| {
        let node = note.node;
        for (id, ..) in crashes.iter().filter(|(_, from, _)| (next_event..=at).contains(from)) {
            leads.remove(id);
        }
        next_event = at + 1;
        match note.fact_id {
            "leads" => drop(leads.insert(node)),
            "steps-down" => drop(leads.remove(&node)),
            _ => {}
        }
        commit.extend(
            announced_number(note, "installs-snapshot", &["as of entry "]).map(|to| (node, to)),
        );
        let to = commits(note)?;
        commit.insert(node, to);
        let leader = leads.first().filter(|_| leads.len() == 1)?;
        let has_caught_up = *leader != node && commit.get(leader) == Some(&to);
        (has_caught_up && restarted.iter().any(|(id, to)| *id == node && *to < at)).then_some(at)
    })
}

/// Returns the first event at which a leader knows that a majority has an entry from an earlier
/// term, but no entry from the current term.
fn old_term_majority(trace: &Trace) -> Option<u32> {
    let needed = nodes(trace).len() / 2 + 1;
    // For each leader: its term, the first index of that term, and the matchIndex of each follower.
    let mut leads: BTreeMap<NodeId, (u32, u32, BTreeMap<NodeId, u32>)> = BTreeMap::new();
    let (mut commit, mut saved) = (BTreeMap::new(), BTreeMap::new());
    (0..=trace.last()).find(|at| {
        let record = trace.record(*at);
        let crashed = downtimes(trace, &nodes(trace)).into_iter().filter(|(_, from, _)| from == at);
        for (id, ..) in crashed {
            leads.remove(&id);
            commit.remove(&id);
        }
        if let (Some(message), Some(node)) = (record.message, record.node) {
            let received = &trace.messages[message as usize];
            if let Some((term, _, match_indexes)) = leads.get_mut(&node)
                && let Some(matched) = number_after(&received.label, &format!("HAVE T{term}: "))
            {
                let match_index = match_indexes.entry(received.name.from).or_insert(0);
                *match_index = matched.max(*match_index);
            }
        }
        for note in &record.notes {
            let node = note.node;
            if note.fact_id == "steps-down" {
                leads.remove(&node);
            }
            if let Some(term) = announced_number(note, "leads", &[" leads term "]) {
                let term_start = record
                    .notes
                    .iter()
                    .find_map(|it| announced_number(it, "appends", &["entry ", "entries "]));
                leads.insert(node, (term, term_start.unwrap_or(u32::MAX), BTreeMap::new()));
            }
            commit.extend(commits(note).map(|to| (node, to)));
            saved.extend(saves(note).map(|to| (node, to)));
        }
        let Some((node, (_, term_start, match_indexes))) =
            record.node.and_then(|node| leads.get_key_value(&node))
        else {
            return false;
        };
        let mut all: Vec<u32> = match_indexes.values().copied().collect();
        all.push(saved.get(node).copied().unwrap_or_default());
        all.sort_unstable_by(|a, b| b.cmp(a));
        let majority = all.get(needed - 1).copied().unwrap_or_default();
        majority > commit.get(node).copied().unwrap_or_default() && majority < *term_start
    })
}

#[test]
fn the_story_denies_nothing_that_happened() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: ORACLES,
        messages: &["HAVE"],
        // With a rule off, these explanations may mention cases that the rule would prevent.
        adjust: |link, _| link.with_param("mistake", None).with_param("off", None),
        extra_links: &[
            // No node is up to become a candidate.
            "nodes=3&skip=all&do=0.crash.A~0.crash.B~0.crash.C~1s.alert.S1",
            "latency=constant&skip=all&do=350ms.alert.S1~376ms.crash.C",
            "latency=constant&skip=all&do=350ms.damage.A~400ms.crash.A~500ms.restart.A~\
             800ms.repair.A",
        ],
        ..DEFAULTS
    });
}

/// A part that has no explanation for its absence must appear whenever the situation that it
/// describes occurs.
#[test]
fn the_story_omits_nothing_that_happened() {
    const EVENTS: u32 = 1_500;
    let lesson = crate::tests::lesson();
    let more = [
        "replication=none",
        "nodes=3&prevote=off&check_quorum=off&election_most=160ms",
        "snapshot=2&latency=exponential&dup=20%",
    ];
    let known = stories(lesson).into_iter().chain(more.map(|query| link(lesson, query)));
    let (mut seen, mut wrong) = (BTreeSet::new(), Vec::new());
    for (number, link) in (0..).zip(known) {
        let base = link.with_param("mistake", None);
        let baseline = lesson.run_within(&base, EVENTS);
        let other = with_random_interventions(
            lesson,
            &base,
            &baseline,
            12,
            &mut seeded_rng(0x5eed, number),
        );
        let faulty = lesson.run_within(&other, EVENTS);
        for (link, trace) in [(&base, &baseline), (&other, &faulty)] {
            for (id, oracle) in OPTIONAL_ORACLES {
                let Some(part) = trace.parts.iter().find(|part| part.name == *id) else { continue };
                let Some(event) = oracle(trace) else { continue };
                seen.insert(*id);
                if part.trigger_event.is_none() {
                    let text = &trace.record(event).text;
                    wrong.push(format!("{id} is not told\n  event {event}: {text}\n  {link}"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} parts: {}", wrong.len(), wrong[..wrong.len().min(12)].join("\n"));
    let untested: Vec<&str> =
        OPTIONAL_ORACLES.iter().map(|(id, _)| *id).filter(|id| !seen.contains(id)).collect();
    assert!(untested.is_empty(), "never seen: {untested:?}");
}

/// The parts whose oracles only read announcements, and so do not depend on any rule being on.
const ANNOUNCED: [&str; 9] =
    ["leads", "reading", "appends", "alert", "stops", "restart", "published", "taken", "read"];

/// Returns the largest number of working nodes that a single working node can reach at event `at`,
/// counting itself.
fn best_reach(trace: &Trace, at: u32) -> usize {
    let is_cut = |pair: (NodeId, NodeId)| {
        trace.fault_intervals.iter().any(|it| {
            let lasts = it.start_event <= at && it.end_event.is_none_or(|to| at < to);
            lasts && matches!(&it.kind, FaultIntervalKind::Cut(pairs) if pairs.contains(&pair))
        })
    };
    let up = nodes_up(trace, at);
    let linked = |a: NodeId, b: NodeId| a == b || !is_cut((a, b)) && !is_cut((b, a));
    up.iter().map(|a| up.iter().filter(|b| linked(*a, **b)).count()).max().unwrap_or(0)
}

/// With partitions, pauses and several rules off, the story never denies an announced fact. It
/// reports a remaining majority after a crash only if that majority is connected.
#[test]
fn the_story_is_true_under_the_nemesis() {
    const EVENTS: u32 = 1_500;
    let lesson = crate::tests::lesson();
    let (mut crashes, mut wrong) = ([0, 0], Vec::new());
    effort::cover(80, |number| {
        let link = schedule(lesson, Rules::MaybeOff, number, EVENTS);
        let trace = lesson.run_within(&link, EVENTS);
        for (id, oracle) in ORACLES.iter().filter(|(id, _)| ANNOUNCED.contains(id)) {
            let part = trace.parts.iter().find(|part| part.name == *id);
            if part.is_some_and(|part| part.trigger_event.is_none()) && oracle(&trace).is_some() {
                wrong.push(format!("{id} is denied: {link}"));
            }
        }
        // The trace does not record which nodes are voters or await repair, so skip runs with a
        // membership change or an unreadable log.
        let is_plain = ["changes-voters", "cannot-read-log"]
            .iter()
            .all(|oracle| announced(&trace, oracle).next().is_none());
        let is_replicated = nodes(&trace).len() > 1 && link.param("replication") != Some("none");
        for part in trace.parts.iter().filter(|part| is_plain && part.name.ends_with("crash")) {
            let Some(at) = part.trigger_event.filter(|_| is_replicated) else { continue };
            let is_connected = best_reach(&trace, at) > nodes(&trace).len() / 2;
            crashes[usize::from(is_connected)] += 1;
            if part.text.contains("still a majority") != is_connected {
                wrong.push(format!("{}\n  {link}", part.text));
            }
        }
        crashes.iter().all(|count| *count > 0)
    });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(crashes.iter().all(|count| *count > 0), "{crashes:?}");
}

/// The rules that can be switched off.
const MISTAKES: [&str; 8] = [
    "forget-vote",
    "old-terms",
    "no-check",
    "early-answer",
    "truncate",
    "uncommitted",
    "no-sessions",
    "local-read",
];

#[test]
fn a_missing_rule_is_denied_only_where_nothing_broke() {
    check_story(&Suite {
        lesson: crate::tests::lesson,
        oracles: &[RULE],
        needs_all_oracles: false,
        adjust: |link, number| {
            if link.params.iter().any(|(name, _)| name == "mistake") {
                link
            } else {
                link.with_param("mistake", Some(MISTAKES[number as usize % MISTAKES.len()]))
            }
        },
        ..DEFAULTS
    });
}
