//! The result of a failover, and the state in which a run ends: whether the users can still save,
//! and which followers keep up.

use super::{Order, copy_setback};
use crate::HOP;
use crate::engine::algorithm::Line;
use crate::engine::cast::{FIRST_LEADER, USERS, name};
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::protocol::{newest_leader, replicas, user};
use crate::kit::words::{capitalize, listed};
use crate::lesson::telling::{Obstacle, Outcome};
use crate::story::Run;
use crate::story::facts::{is_on, leader_waits};
use pieces::causes::{barrier, because, clause, outage, setbacks};

pub(super) fn failover(run: &Run, order: &Order) -> Outcome {
    let row = |outcome: Outcome, cell: &str| outcome.row(&order.key, "The failover", cell);
    let started = run.first(order.due, |note| match note {
        Note::StartedEpoch { epoch } => Some(*epoch),
        _ => None,
    });
    let Some((start, own)) = started.filter(|(at, _)| Some(*at) == order.event) else {
        let why = because(run, run.stoppage(order.node, order.due), order.due);
        let outcome = Outcome::new(order.due, "The failover never starts.");
        return row(outcome.because(format!("No follower is promoted{why}.")), "Never starts")
            .failed();
    };
    let is_promotion = |note: &Note| matches!(note, Note::Promoted { epoch, .. } if *epoch == own);
    let Some((at, leader, _)) = run.notes(start).iter().find(|(.., it)| is_promotion(it)) else {
        let outcome = Outcome::new(run.trace.last(), "The failover does not finish.");
        return row(outcome.because(why_unfinished(run, start)), "Does not finish").failed();
    };
    let node = name(*leader);
    let cause = if run.stoppage(*leader, start) == Some(Obstacle::Down(*leader)) {
        let why = why_few_reports(run, start, *at);
        format!(
            "At first the manager gets too few reports{why}. After its restart, {node} \
             reports too, and is chosen."
        )
    } else if is_on(run, Line::PromoteNewest) {
        format!("Of the nodes that report to the manager in time, none is ahead of {node}.")
    } else {
        format!("The manager compares no logs, and picks {node} because it reports first.")
    };
    let outcome = Outcome::new(*at, format!("{node} becomes the leader of epoch {own}."));
    row(outcome.because(cause), &format!("Promotes {node}"))
}

fn why_unfinished(run: &Run, start: u32) -> String {
    let last = run.trace.last();
    let mut promotions = setbacks(run, last, HOP, &|_, it| matches!(it, Message::Promote { .. }));
    if run.events(|note| matches!(note, Note::Chose { .. })).pop() > Some(start) {
        let why = because(run, promotions.pop(), last);
        return format!("The chosen node does not learn of its promotion{why}.");
    }
    let why = why_few_reports(run, start, last);
    let gets = if asks_again(run, start) { "gets" } else { "asks only once and gets" };
    format!("The manager needs the positions of all nodes but one. It {gets} too few{why}.")
}

/// Whether the manager asks for positions after the event `start`.
fn asks_again(run: &Run, start: u32) -> bool {
    let mut messages = run.trace.letters.iter().zip(run.end.payloads);
    messages.any(|(message, it)| message.sent_by > start && matches!(it, Message::NewEpoch { .. }))
}

/// Returns a clause about the faults that keep reports from the manager between two events.
fn why_few_reports(run: &Run, start: u32, end: u32) -> String {
    let manager = run.settings.manager();
    if let Some(obstacle) = outage(run.trace, manager, start, end) {
        return because(run, Some(obstacle), end);
    }
    if run.settings.peers(FIRST_LEADER).all(|id| run.is_cut_off(manager, id, start)) {
        return ", because it was cut off from every follower".to_string();
    }
    let mut reports = setbacks(run, end, HOP, &|message, it| {
        let is_report = matches!(it, Message::NewEpoch { .. } | Message::Report { .. });
        is_report && message.name.to != FIRST_LEADER
    });
    // The failover is meant to do without the old leader, so that one alone is no cause.
    let report = reports.pop();
    let why = because(run, report, end);
    match report.and(run.stoppage(FIRST_LEADER, start)) {
        Some(obstacle) => format!("{why}, and {}", clause(run, obstacle, end)),
        None => why,
    }
}

pub(super) fn further_saves(run: &Run) -> Outcome {
    let last = run.trace.last();
    let row = |outcome: Outcome, cell: &str| outcome.row("saving", "Further saves", cell).lasting();
    if let Some(cause) = why_no_saves(run) {
        let outcome = Outcome::new(last, "In the end, no save can be confirmed.");
        return row(outcome.because(cause), "Not possible").failures(USERS.len());
    }
    let leader = newest_leader(run.end.world).0;
    let node = name(leader);
    let blocked = USERS.map(|id| barrier(run, id, leader, last));
    let unaware = USERS.into_iter().find(|id| user(run.end.world, *id).leader != leader);
    if let (Some(id), [None, None]) = (unaware, blocked) {
        let mut news = setbacks(run, last, HOP, &|message, payload| {
            message.name.to == id && matches!(payload, Message::NewLeader { .. })
        });
        let why = because(run, news.pop(), last);
        let who = name(id);
        let outcome = Outcome::new(last, format!("{who}’s next save would go to the old leader."));
        let cause = format!(
            "{who}’s app has not heard that {node} leads{why}. An app asks the manager only \
             after one of its requests to the leader has timed out."
        );
        return row(outcome.because(cause), &format!("{who}’s goes astray")).failed();
    }
    let (who, cell) = match blocked {
        [None, None] => ("both users", "Possible"),
        [None, Some(_)] => ("only Ana", "Only for Ana"),
        [Some(_), None] => ("only Ben", "Only for Ben"),
        [Some(_), Some(_)] => ("neither user", "Not possible"),
    };
    let clauses: Vec<String> = blocked.iter().flatten().map(|it| clause(run, *it, last)).collect();
    let cause = if clauses.is_empty() {
        format!("{node} leads, and both users can reach it.")
    } else if blocked.iter().all(|it| matches!(it, Some(Obstacle::Cut(..)))) {
        format!("{node} leads, but both phones are cut off from it.")
    } else {
        format!("{node} leads, but {}.", listed(&clauses))
    };
    let outcome = Outcome::new(last, format!("In the end, {who} can save."));
    row(outcome.because(cause), cell).failures(clauses.len())
}

fn why_no_saves(run: &Run) -> Option<String> {
    let last = run.trace.last();
    let (leader, state) = newest_leader(run.end.world);
    let node = name(leader);
    if let Some(obstacle) = run.stoppage(leader, last) {
        let why = clause(run, obstacle, last);
        return Some(format!(
            "{why}, and no follower replaces it. Here, a failover never starts by itself."
        ));
    }
    if !state.is_leader {
        return Some(format!(
            "{node} has learned that a failover has begun, so it has stepped down. But that \
             failover does not finish, so no node leads."
        ));
    }
    let peers = run.settings.peers(leader);
    let blocked: Vec<Obstacle> = peers.filter_map(|id| barrier(run, id, leader, last)).collect();
    let spare = run.settings.followers() - run.settings.acks_needed();
    let why = because(run, blocked.last().copied(), last);
    (leader_waits(run) && blocked.len() > spare.into())
        .then(|| format!("{node} leads, but reaches too few followers to confirm a save{why}."))
}

pub(super) fn followers(run: &Run) -> Outcome {
    let last = run.trace.last();
    let row =
        |outcome: Outcome, cell: &str| outcome.row("sync", "Working followers", cell).lasting();
    let (leader, newest) = newest_leader(run.end.world);
    if !newest.is_leader || run.stoppage(leader, last).is_some() {
        let outcome = Outcome::new(last, "The followers get no further changes.");
        return row(outcome.because(why_no_saves(run).unwrap_or_default()), "No leader to follow")
            .failed();
    }
    let mut causes = Vec::new();
    for (id, follower) in replicas(run.end.world).filter(|(id, _)| *id != leader) {
        let node = name(id);
        if let Some(obstacle) = barrier(run, id, leader, last) {
            causes.push(format!(
                "{}, so it gets no further changes.",
                capitalize(&clause(run, obstacle, last))
            ));
        } else if follower.end != newest.end {
            let why = because(run, copy_setback(run, id, last), last);
            let rule = if is_on(run, Line::Resend) { "" } else { " The leader never resends it." };
            causes.push(format!("{node} lacks the leader’s log{why}.{rule}"));
        }
    }
    let total = usize::from(run.settings.followers());
    let cell = format!("{} of {total}", total - causes.len());
    let idle = causes.len() as u64;
    causes.truncate(2);
    let has_setback = |id| copy_setback(run, id, last).is_some();
    let cause = if !causes.is_empty() {
        causes.join(" ")
    } else if is_on(run, Line::Resend) && run.settings.peers(leader).any(has_setback) {
        "The leader resends its log until every follower has acknowledged it.".to_string()
    } else {
        format!("Every follower has the log of {}.", name(leader))
    };
    let outcome = Outcome::new(last, format!("In the end, {cell} followers can keep up."));
    row(outcome.because(cause), &cell).costing(idle)
}
