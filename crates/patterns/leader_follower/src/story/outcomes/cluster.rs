//! The result of a failover, and the state in which a run ends: whether the users can still save,
//! and which followers keep up.

use super::{Order, TOLERANCE, copy_setbacks, lacks_new_leader, message_obstacles, reasons};
use crate::engine::algorithm::Line;
use crate::engine::cast::{FIRST_LEADER, USERS, name};
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::protocol::{newest_leader, replicas, user};
use crate::story::Run;
use crate::story::facts::{is_on, leader_waits};
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{
    because_clause, connection_obstacle, obstacle_clause, one_way_obstacle, with_wait_and_holdups,
};

pub(super) fn failover(run: &Run, order: &Order) -> Outcome {
    let row = |outcome: Outcome, cell: &str| outcome.row(&order.key, "The failover", cell);
    let started = run.find_note_from(order.due_event, |note| match note {
        Note::StartedEpoch { epoch } => Some(*epoch),
        _ => None,
    });
    let Some((start, own)) = started.filter(|(at, _)| Some(*at) == order.event) else {
        let why =
            because_clause(run, run.crash_or_pause(order.node, order.due_event), order.due_event);
        let outcome = Outcome::new(order.due_event, "The failover never starts.");
        return row(outcome.because(format!("No follower is promoted{why}.")), "Never starts")
            .failed();
    };
    let is_promotion = |note: &Note| matches!(note, Note::Promoted { epoch, .. } if *epoch == own);
    let Some((at, leader, _)) = run.notes(start).iter().find(|(.., it)| is_promotion(it)) else {
        let outcome = Outcome::new(run.trace.last(), "The failover does not finish.");
        return row(outcome.because(why_unfinished(run, start)), "Does not finish").failed();
    };
    let node = name(*leader);
    let rule = if is_on(run, Line::PromoteNewest) {
        format!("No node that reports in time is ahead of {node}")
    } else {
        format!("The manager compares no logs, and picks {node} because it reports first")
    };
    let faults = failover_setbacks(run, *at);
    let outcome = Outcome::new(*at, format!("{node} becomes the leader of epoch {own}."))
        .because(format!("{rule}{}.", reasons(run, "while", &faults, *at)));
    with_wait_and_holdups(
        run,
        row(outcome, &format!("Promotes {node}")),
        order.time.unwrap_or_default(),
        TOLERANCE,
    )
}

/// Returns the faults that have hit a failover by `event`, which is meant to do without the first
/// leader.
pub(super) fn failover_setbacks(run: &Run, event: u32) -> Vec<DeliveryObstacle> {
    let mut all = message_obstacles(run, event, &|message, payload| match payload {
        Message::NewEpoch { .. } => message.name.to != FIRST_LEADER,
        _ => matches!(payload, Message::Report { .. } | Message::Promote { .. }),
    });
    let is_due = |it: &Order| it.node == run.settings.manager() && it.due_event <= event;
    all.extend(
        run.orders()
            .into_iter()
            .rfind(is_due)
            .and_then(|it| run.crash_or_pause(it.node, it.due_event)),
    );
    all
}

fn why_unfinished(run: &Run, start: u32) -> String {
    let last = run.trace.last();
    if run.events_with_note(|note| matches!(note, Note::Chose { .. })).pop() > Some(start) {
        let why = because_clause(run, failover_setbacks(run, last).pop(), last);
        return format!("The chosen node does not learn of its promotion{why}.");
    }
    let mut faults = message_obstacles(run, last, &|it, _| it.send_event == start);
    faults.extend(failover_setbacks(run, last));
    let why = reasons(run, "because", &faults, last);
    format!("The manager needs reports from all nodes but one, and gets too few{why}.")
}

pub(super) fn further_saves(run: &Run) -> Outcome {
    let last = run.trace.last();
    let row = |result: &str, cell: &str, cause: String| {
        Outcome::new(last, result).because(cause).row("saving", "Further saves", cell).lasting()
    };
    if let Some(cause) = why_leaderless(run) {
        return row("In the end, the newest leader cannot take a save.", "Not possible", cause)
            .failed_results(USERS.len());
    }
    let leader = newest_leader(run.end.world).0;
    let node = name(leader);
    let ways_in = USERS.map(|id| one_way_obstacle(run, id, leader, last));
    let mut connected = USERS.into_iter().zip(ways_in).filter(|(_, obstacle)| obstacle.is_none());
    if let Some((id, _)) = connected.find(|(id, _)| user(run.end.world, *id).leader != leader) {
        let mut news = message_obstacles(run, last, &|message, payload| {
            message.name.to == id && matches!(payload, Message::NewLeader { .. })
        });
        let why = because_clause(run, news.pop(), last);
        let who = name(id);
        let result = format!("{who}’s next save would go to the old leader.");
        let cause = format!(
            "{who}’s app has not heard that {node} leads{why}. An app asks the manager only \
             after one of its requests to the leader has timed out."
        );
        return row(&result, &format!("{who}’s goes astray"), cause).failed();
    }
    let acks = missing_acks(run);
    let trips =
        USERS.map(|id| connection_obstacle(run, id, leader, last).or(acks.first().copied()));
    let (fate, cell) = match (ways_in, trips) {
        (_, [None, None]) => ("both users can save", "Possible"),
        ([Some(_), Some(_)], _) => ("neither user can save", "Not possible"),
        ([_, Some(_)], [None, _]) => ("only Ana can save", "Only for Ana"),
        ([Some(_), _], [_, None]) => ("only Ben can save", "Only for Ben"),
        (_, [None, _]) => ("Ben’s save would work without a “Saved”", "Ben’s unconfirmed"),
        (_, [_, None]) => ("Ana’s save would work without a “Saved”", "Ana’s unconfirmed"),
        _ => ("a save can reach the leader’s log, but gets no “Saved”", "Not confirmed"),
    };
    let waits = if acks.is_empty() { "" } else { " and waits for acknowledgments" };
    let faults: Vec<DeliveryObstacle> =
        acks.into_iter().chain(trips.into_iter().flatten()).collect();
    let cause = if faults.is_empty() {
        format!("{node} leads, and both users can reach it.")
    } else {
        format!("{node} leads{waits}{}.", reasons(run, "but", &faults, last))
    };
    row(&format!("In the end, {fate}."), cell, cause).failed_results(trips.iter().flatten().count())
}

/// Returns the faults that leave the leader too few followers to confirm a save, if they do.
fn missing_acks(run: &Run) -> Vec<DeliveryObstacle> {
    let leader = newest_leader(run.end.world).0;
    let peers = run.settings.peers(leader);
    let all: Vec<_> =
        peers.filter_map(|id| connection_obstacle(run, id, leader, run.trace.last())).collect();
    let spare = run.settings.followers() - run.settings.acks_needed();
    if leader_waits(run) && all.len() > spare.into() { all } else { Vec::new() }
}

fn why_leaderless(run: &Run) -> Option<String> {
    let last = run.trace.last();
    let (leader, state) = newest_leader(run.end.world);
    let why = reasons(run, "because", &failover_setbacks(run, last), last);
    let Some(obstacle) = run.crash_or_pause(leader, last) else {
        let node = name(leader);
        let cause = format!("{node} has stepped down for a failover that does not finish{why}.");
        return (!state.is_leader).then_some(cause);
    };
    let is_tried = lacks_new_leader(run);
    let why = if is_tried { &why } else { ". Here, a failover never starts by itself" };
    Some(format!("{}, and no follower replaces it{why}.", obstacle_clause(run, obstacle, last)))
}

pub(super) fn followers(run: &Run) -> Outcome {
    let last = run.trace.last();
    let total = usize::from(run.settings.followers());
    let row = |idle: usize, cause: String| {
        let cell = format!("{} of {total}", total - idle);
        let noun = if total == 1 { "follower" } else { "followers" };
        let outcome = Outcome::new(last, format!("In the end, {cell} {noun} can keep up."));
        outcome
            .because(cause)
            .row("sync", "Working followers", &cell)
            .lasting()
            .costing(idle as u64)
    };
    if let Some(cause) = why_leaderless(run) {
        return row(total, format!("A follower needs a leader to keep up. {cause}")).failed();
    }
    let (leader, newest) = newest_leader(run.end.world);
    let mut causes = Vec::new();
    let mut overcome = Vec::new();
    for (id, follower) in replicas(run.end.world).filter(|(id, _)| *id != leader) {
        let node = name(id);
        if let Some(obstacle) = one_way_obstacle(run, leader, id, last) {
            let fault = capitalize(&obstacle_clause(run, obstacle, last));
            causes.push(format!("{fault}, so that follower gets no further changes."));
        } else if follower.epoch > newest.epoch && is_on(run, Line::Fence) {
            causes.push(format!("{node} has heard of a failover, so it rejects the old leader."));
        } else if follower.end != newest.end && !is_on(run, Line::Resend) {
            let why = reasons(run, "because", &copy_setbacks(run, id, last), last);
            causes.push(format!("{node} lacks the leader’s log{why}. It is never resent."));
        }
        overcome.extend(one_way_obstacle(run, id, leader, last));
    }
    if causes.is_empty() {
        let faults = reasons(run, "although", &overcome, last);
        return row(0, format!("Copies from {} reach every follower{faults}.", name(leader)));
    }
    row(causes.len(), causes[..causes.len().min(2)].join(" "))
}
