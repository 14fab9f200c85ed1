//! Checks the claims of each text of the chapters against a changed run, and swaps its numbers.

use crate::engine::log::Payload;
use crate::engine::machine::{Action, Quantity, Status};
use crate::engine::message::{Message, Note, Why};
use crate::engine::rules::Round;
use crate::engine::state::Server;
use crate::kit::words::{capitalize, spelled};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::run::trace::{Ending, Stretch, StretchKind};
use crate::scene::{GUIDED, TIMER};
use crate::sim::{NodeId, Span};
use crate::text::names::letter;
use crate::{Raft, Replication};

type Now<'s> = Shot<'s, Raft>;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| trace.with_shot(event, |it: &Raft, now| retell(it, part, now))?,
    self_placed: &["same-state", "retry"],
    layout_cues: &[GUIDED, TIMER],
};

fn retell(it: &Raft, part: &str, now: &Now) -> Option<Retold> {
    let nodes = usize::from(it.nodes);
    if it.replication == Replication::None {
        return without_replication(it, part, now);
    }
    let told = Retold::new()
        .swap("3 of 5", format!("{} of {nodes}", nodes / 2 + 1))
        .swap("2 of 5", format!("2 of {nodes}"))
        .swap("Five", capitalize(&spelled(nodes)))
        .when(nodes > 2)?;
    let is_down = |it: &Stretch| matches!(it.kind, StretchKind::Down(_));
    match part {
        "same-inputs" => Some(told),
        "candidate" => candidate(told, it, now),
        "fresh-cluster" => told.when(!now.trace.stretches.iter().any(is_down)),
        "consistency-first" => {
            told.when(now.notes().iter().any(|(.., note)| matches!(note, Note::AsksAgain { .. })))
        }
        _ => {
            let (leader, term) = *leaders(now).first()?;
            let told =
                named(told, ["Node C", "node-C"], leader).swap("term 1", format!("term {term}"));
            with_crashes(told.clone(), it, part, now)
                .or_else(|| with_partition(told, it, part, now))
        }
    }
}

/// Retells the first chapter.
fn without_replication(it: &Raft, part: &str, now: &Now) -> Option<Retold> {
    let (count, is_pair) = (spelled(it.nodes.into()), it.nodes == 2);
    let hears = |sensor: u16, id: NodeId| it.listeners(it.sensor(sensor)).any(|it| it == id);
    let told = Retold::new().when(it.nodes > 1 && hears(1, A) && hears(2, B) && !hears(1, B))?;
    let told = told.swap_if(!is_pair, "both", format!("all {count}")).swap_if(
        !is_pair,
        "Both",
        format!("All {count}"),
    );
    let disagree = has_stopped(now, A) && !has_stopped(now, B);
    match part {
        "two-nodes" => {
            let told =
                told.swap("Two", capitalize(&count)).swap_if(!is_pair, "the other", "another");
            Some(told.cues_if(is_pair))
        }
        "first-reading" => Some(told),
        "overheats" => Some(told.quiz_if(true)),
        "one-hears" => told.when(disagree),
        "operator-asks" => {
            told.when(disagree && it.listeners(it.operators()).count() == usize::from(it.nodes))
        }
        _ => None,
    }
}

fn candidate(told: Retold, it: &Raft, now: &Now) -> Option<Retold> {
    let (_, first, _) =
        now.notes().iter().find(|(.., note)| matches!(note, Note::Stands { .. }))?;
    let (latest, term) = now.latest_note(|node, note| match note {
        Note::Stands { term, round: Round::Real } => Some((node, *term)),
        _ => None,
    })?;
    let (shortest, longest) = it.timeout_range();
    named(told, ["Node C", "node-C"], latest)
        .when((latest, term) == (*first, 1) && shortest < longest)
}

/// Retells the second chapter, from the first election on.
fn with_crashes(told: Retold, it: &Raft, part: &str, now: &Now) -> Option<Retold> {
    let (leaders, nodes) = (leaders(now), usize::from(it.nodes));
    let (leader, majority) = (server(now, leaders[0].0)?, nodes / 2 + 1);
    let is_first = leaders.len() == 1 && leader.lead().is_some();
    let down: Vec<NodeId> = it.servers().filter(|id| !now.world.is_up(*id)).collect();
    let is_one_down = is_first && down.len() == 1 && down[0] != leaders[0].0;
    match part {
        "elected" => told.when(is_first),
        "through-the-log" => told.when(is_first && has_committed_first_reading(now)),
        "follower-crashes" => {
            tolerance(named(told, ["Node E", "node-E"], *down.first()?), nodes).when(is_one_down)
        }
        "replicates" => {
            let index = alert_index(leader).filter(|index| *index > leader.commit)?;
            let told = told.swap("entry 3", format!("entry {index}")).swap("five", spelled(nodes));
            let told =
                told.swap("Three", capitalize(&spelled(majority))).swap("four", spelled(nodes - 1));
            named(told, ["Node E", "node-E"], *down.first()?)
                .quiz_if(is_one_down && nodes > 4)
                .when(is_first)
        }
        "majority-commits" => {
            let index = alert_index(leader)?;
            let followers = leader.lead()?.peers.iter().filter(|(_, it)| it.matched >= Some(index));
            let copies = followers.count() + usize::from(leader.saved >= index);
            let stops =
                now.note_now(|node, note| matches!(note, Note::Machine { .. }).then_some(node));
            let told = told.detail_if(index == 3 && leader.log.last().index == 4);
            told.when(copies == majority && stops == Some(leaders[0].0))
        }
        "same-state" => catch_up(told, it, now).filter(|_| is_first && down.is_empty()),
        "leader-fails" => {
            timeout(told, it, now).filter(|_| leaders.len() == 1 && down == [leaders[0].0])
        }
        "new-leader" => {
            let [_, (next, term)] = leaders[..] else { return None };
            let told =
                named(told, ["Node A", "node-A"], next).swap("term 2", format!("term {term}"));
            Some(told.detail_if(has_lost_request(now)))
        }
        _ => None,
    }
}

fn tolerance(told: Retold, nodes: usize) -> Retold {
    const GROWTH: &str = "A sixth node would not help, because a majority would then be four.";
    let spare = (nodes - 1) / 2;
    let growth = match nodes {
        3 => "A fourth node would not help, because a majority would then be three.".to_string(),
        5 => GROWTH.to_string(),
        _ if nodes % 2 == 1 => {
            "One more node would not help, because a majority would grow too.".to_string()
        }
        _ => format!("{} nodes would survive as many.", capitalize(&spelled(nodes - 1))),
    };
    told.swap(GROWTH, growth)
        .swap("other four", format!("other {}", spelled(nodes - 1)))
        .swap_if(spare == 1, "two crashes", "one crash")
        .swap("two", spelled(spare))
        .swap("three of five", format!("{} of {}", spelled(spare + 1), spelled(nodes)))
        .cues_if(nodes == 5)
}

fn catch_up(told: Retold, it: &Raft, now: &Now) -> Option<Retold> {
    let (back, had) = now.latest_note(|node, note| match note {
        Note::Back { entries, .. } => Some((node, *entries)),
        _ => None,
    })?;
    let last = server(now, back)?.log.last();
    let is_alike = |id: NodeId| {
        has_stopped(now, id) && server(now, id).is_some_and(|it| it.log.last() == last)
    };
    let missed = last.index.checked_sub(had)? as usize;
    let has_rejected =
        now.notes().iter().any(|(_, id, it)| *id == back && matches!(it, Note::Mismatch { .. }));
    let told = named(told, ["Node E", "node-E"], back).swap("five", spelled(it.nodes.into()));
    let told = told.swap_if(missed == 1, "two entries", "entry").swap("two", spelled(missed));
    told.detail_if(has_rejected).when(missed > 0 && it.servers().all(is_alike))
}

fn timeout(told: Retold, it: &Raft, now: &Now) -> Option<Retold> {
    let since_election =
        now.notes().iter().rev().take_while(|(.., it)| !matches!(it, Note::Leads { .. }));
    let (event, first, _) =
        since_election.filter(|(.., it)| matches!(it, Note::Stands { .. })).last()?;
    let timer = now.trace.countdown(*first, event.checked_sub(1)?)?;
    let (shortest, longest) = it.timeout_range();
    named(told, ["Node A", "node-A"], *first)
        .swap("237 ms", whole_ms(timer.due.since(timer.start)))
        .swap_if(!has_lost_request(now), " and a reading is lost", "")
        .swap("150 to 300 ms", format!("{} to {} ms", shortest.as_ms(), longest.as_ms()))
        .swap("50 ms", whole_ms(Span(it.heartbeat.0 + 500)))
        .detail_if(shortest > it.heartbeat.times(2))
        .when(*event == now.event)
}

/// Retells the third chapter, from the first election on.
fn with_partition(told: Retold, it: &Raft, part: &str, now: &Now) -> Option<Retold> {
    let leaders = leaders(now);
    let (old, next) = (leaders[0].0, leaders.get(1).copied());
    if part == "all-is-well" {
        return told.when(leaders.len() == 1 && has_committed_first_reading(now));
    }
    let split = now.trace.stretches.iter().find_map(|it| match &it.kind {
        StretchKind::Cut(pairs) => Some(pairs),
        _ => None,
    })?;
    let reached: Vec<NodeId> = it.others(old).filter(|id| !split.contains(&(old, *id))).collect();
    let [partner] = reached[..] else { return None };
    let told = named(told, ["Node B", "node-B"], partner)
        .swap("Nodes B and C", format!("Nodes {} and {}", letter(partner), letter(old)));
    let told = told.when(it.nodes > 3 && !split.contains(&(old, it.sensor(1))))?;
    let is_split = it.others(old).any(|id| now.is_cut(old, id));
    let still_leads = is_split && server(now, old)?.lead().is_some();
    let has_alert = |id: NodeId| server(now, id).and_then(alert_index) == Some(3);
    let is_stuck = has_alert(old) && has_alert(partner);
    let with_next = |(id, term): (NodeId, u32)| {
        named(told.clone(), ["Node D", "node-D"], id).swap("term 2", format!("term {term}"))
    };
    let is_entry_5 = now.next_note(|_, note| applied_alert(note)) == Some(5);
    match part {
        "partition" => told
            .swap("three", spelled(usize::from(it.nodes) - 2))
            .when(still_leads && next.is_none()),
        "minority-stuck" => told.when(still_leads && is_stuck),
        "two-leaders" => with_next(next?).when(still_leads && is_stuck),
        "gives-up" => {
            let gives_up = |note: &Note| matches!(note, Note::StepsDown { why: Why::NoQuorum, .. });
            let told =
                told.detail_if(next.is_some()).quiz_if(is_stuck && next.is_some() && is_entry_5);
            told.when(is_split && now.note_now(|node, note| gives_up(note).then_some(node))? == old)
        }
        "heals" => {
            now.note_now(|_, note| matches!(note, Note::Cut { from: 3, .. }).then_some(()))?;
            let is_resent = server(now, next?.0).and_then(alert_index) == Some(5);
            Some(with_next(next?).cues_if(is_resent))
        }
        "retry" => retry(told, it, now).filter(|_| next.is_some()),
        _ => None,
    }
}

fn retry(told: Retold, it: &Raft, now: &Now) -> Option<Retold> {
    let sensor = it.sensor(1);
    let is_alert = |note: &Note| matches!(note, Note::Answered { ask: Action::Alert, .. });
    now.note_now(|_, note| is_alert(note).then_some(()))?;
    let first =
        |is_wanted: fn(&Note) -> bool| Some(now.notes().iter().find(|it| is_wanted(&it.2))?.0);
    let raised = first(|note| matches!(note, Note::Asked { ask: Action::Alert, .. }))?;
    let stopped = first(|note| matches!(note, Note::Machine { status: Status::ShutDown, .. }))?;
    let since = now.notes().iter().filter(|(event, who, _)| *event > raised && *who == sensor);
    let tries = 1 + since.filter(|(.., note)| matches!(note, Note::AsksAgain { .. })).count();
    let [from, to] = [raised, stopped].map(|event| now.trace.record(event).time);
    let told = told.swap("Try 4", format!("Try {tries}")).swap("945 ms", whole_ms(to.since(from)));
    told.swap("entry 5", format!("entry {}", now.latest_note(|_, note| applied_alert(note))?))
        .when(tries > 1)
}

/// Swaps a node's name and its key in the scene for those of `id`.
fn named(told: Retold, [name, key]: [&'static str; 2], id: NodeId) -> Retold {
    told.swap(name, format!("Node {}", letter(id))).swap(key, format!("node-{}", letter(id)))
}

fn whole_ms(span: Span) -> String {
    format!("{}\u{a0}ms", span.0 / 1_000)
}

/// Returns each node that has won an election so far, with its term.
fn leaders(now: &Now) -> Vec<(NodeId, u32)> {
    now.world.history().leaders.iter().map(|(term, id)| (*id, *term)).collect()
}

fn server<'s>(now: &Now<'s>, id: NodeId) -> Option<&'s Server> {
    now.world.node(id).server()
}

fn has_stopped(now: &Now, id: NodeId) -> bool {
    server(now, id).is_some_and(|it| it.machine.view.status == Status::ShutDown)
}

/// Whether the committed entries are a no-op and the reading of 71 °C.
fn has_committed_first_reading(now: &Now) -> bool {
    let [_, entry] = now.world.history().committed() else { return false };
    matches!(entry.what, Payload::Apply(it) if it.ask == Action::Reading(Quantity::Temperature, 71))
}

fn alert_index(server: &Server) -> Option<u32> {
    (1..=server.log.last().index).find(|index| {
        let what = server.log.get(*index).map(|entry| &entry.what);
        matches!(what, Some(Payload::Apply(request)) if request.ask == Action::Alert)
    })
}

fn applied_alert(note: &Note) -> Option<u32> {
    match note {
        Note::Applied { index, request, .. } if request.ask == Action::Alert => Some(*index),
        _ => None,
    }
}

fn has_lost_request(now: &Now) -> bool {
    now.trace.letters.iter().zip(now.payloads).any(|(message, payload)| {
        let is_lost = matches!(message.ending, Ending::Lost(event, _) if event <= now.event);
        is_lost && matches!(payload, Message::Request { ask: Action::Reading(..), .. })
    })
}
