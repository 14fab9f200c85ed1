//! Says why a ballot fails, and why a robot paints the color that it does.

use super::Run;
use super::facts::requests::{Fate, Request, requests};
use super::facts::round::Round;
use super::obstacles::Obstacles;
use crate::Paxos;
use crate::engine::algorithm::Line;
use crate::engine::ballot::Paint;
use crate::engine::cast::{MIA, TOM, codes, person};
use crate::engine::message::Note;
use lesson::telling::PlannedCommand;
use pieces::causes::{obstacle_clause, outage};
use sim::OpId;

const DUEL: &str = "The robots duel: each new Prepare closes the other's ballot.";

/// Returns the latest command for `request` that is due by `event`, unless its robot was busy and
/// ignored it.
pub(super) fn order_of<'r>(
    run: &Run<'r>,
    request: OpId,
    event: u32,
) -> Option<PlannedCommand<'r, Paxos>> {
    let ignored = run.events_with_note(|note| matches!(note, Note::Busy));
    let is_taken = |it: &PlannedCommand<Paxos>| it.event.is_none_or(|at| !ignored.contains(&at));
    let mut due = run.orders().into_iter().filter(|it| it.due_event < event && is_taken(it));
    due.rfind(|it| it.node == request.node && it.command.car == request.number)
}

/// Returns a clause about the crash or the pause that has stopped the robot of `request`.
fn stoppage(run: &Run, request: OpId, event: u32) -> Option<String> {
    let stop = outage(run.trace, request.node, order_of(run, request, event)?.due_event, event)?;
    Some(obstacle_clause(run, stop, event))
}

/// Explains the color of a robot's half, and any earlier try.
pub(super) fn why_painted(run: &Run, request: &Request, round: &Round, color: Paint) -> String {
    let failed = run.notes(0).iter().rev().find_map(|(.., note)| match *note {
        Note::Abandoned(it) if it.request() == request.id => Round::of(run.end, it),
        _ => None,
    });
    let stop = stoppage(run, request.id, request.ended).map(|it| format!("{it}."));
    let faults = Obstacles::of_request(run, request.id, request.ended).clause(run, request.ended);
    let faults = faults.map(|it| format!("A quorum replies although {it}."));
    let has_won = color == request.own_color && run.settings.0.is_paxos();
    let is_unchecked = !run.settings.0.is_on(Line::CheckAccept);
    let rule = is_unchecked.then(|| "No acceptor rejects an Accept anymore.".to_string());
    let rival = rivals_trouble(run, request).filter(|_| has_won).or(rule);
    let origin = Some(origin(run, request, round, color));
    let all = match failed.map(|it| timeout(run, &it, "An earlier try")) {
        None => [stop, origin, rival, faults],
        Some(timeout @ Some(_)) => [stop, timeout, origin, None],
        Some(None) => {
            let fault = why_stalled(run).or(rival).or(faults);
            [stop, Some(rejection(run, request)), fault, origin]
        }
    };
    all.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

pub(super) fn why_given_up(run: &Run, request: &Request, round: &Round) -> String {
    let end = request.ended;
    let stop = || stoppage(run, request.id, end).or(stoppage(run, rival_of(request), end));
    let start = why_stalled(run).or_else(|| Some(format!("{}.", stop()?)));
    let duel = match (start, Obstacles::of_request(run, request.id, end).clause(run, end)) {
        (Some(start), _) => format!("{start} {DUEL}"),
        (None, Some(faults)) => format!("{DUEL} That goes on although {faults}."),
        (None, None) => DUEL.to_string(),
    };
    timeout(run, round, "The last try").unwrap_or(duel)
}

fn why_stalled(run: &Run) -> Option<String> {
    Some(format!("The ballots overlap, because Mia's first one stalls while {}.", stall(run)?.1))
}

/// Returns the start of Tom's first ballot, and the faults that have kept Mia's open until then.
pub(super) fn stall(run: &Run) -> Option<(u32, String)> {
    let (his, ()) = run.find_note_from(0, |it| {
        matches!(it, Note::Started(it, _) if it.number == 2).then_some(())
    })?;
    let mia = Round::numbered(run.end, 1)?;
    let is_open = mia.painted.or(mia.abandoned).is_some_and(|end| end > his);
    let settings = &run.settings.0;
    let needed = if mia.first_phase_end() < his { settings.q2 } else { settings.q1 };
    let faults = Obstacles::of_phase(run, &mia, his);
    let is_stalled =
        is_open && faults.spared(run) < needed && run.crash_or_pause(MIA, his).is_none();
    Some((his, faults.clause(run, his).filter(|_| is_stalled)?))
}

fn origin(run: &Run, request: &Request, round: &Round, color: Paint) -> String {
    let settings = &run.settings.0;
    let name = person(request.id.node);
    let heard = codes(&round.heard());
    let voters = round.accepts.iter().filter(|it| it.vote.is_some_and(|it| it.color == color));
    let voters = codes(&voters.map(|reply| reply.from).collect());
    if !settings.is_paxos() {
        return format!("{name}'s quorum for {color} consists of {voters}.");
    }
    let mut reports = round.promises.iter().filter_map(|reply| reply.vote);
    let finding = if round.adopted.is_some() {
        let holders = round.promises.iter().filter(|it| it.vote == round.adopted);
        format!(
            "and must adopt {color}, accepted by {}",
            codes(&holders.map(|it| it.from).collect())
        )
    } else if !reports.any(|report| report.color != color) {
        "and learns of no other color".to_string()
    } else if settings.is_on(Line::Adopt) {
        let rank = if settings.is_on(Line::Highest) { "highest" } else { "lowest" };
        format!("whose {rank} ballot has {color}")
    } else {
        "but ignores the reported color instead of adopting it".to_string()
    };
    format!("{name} gets promises from {heard}, {finding}.")
}

fn rival_of(request: &Request) -> OpId {
    OpId { node: if request.id.node == MIA { TOM } else { MIA }, ..request.id }
}

/// Returns the other robot's fate, if that is decided before `request` ends.
fn rivals_fate(run: &Run, request: &Request) -> Option<Fate> {
    let theirs = requests(run.end).into_iter().rfind(|it| it.id == rival_of(request))?;
    (theirs.ended < request.ended).then_some(theirs.fate)
}

fn rejection(run: &Run, request: &Request) -> String {
    let name = person(rival_of(request).node);
    if rivals_fate(run, request) == Some(Fate::GaveUp) && request.tries > 2 {
        return format!("The robots duel until {name} gives up.");
    }
    format!("{} loses a try to {name}'s higher ballot.", person(request.id.node))
}

/// Says what keeps the other robot from painting before `request` does.
fn rivals_trouble(run: &Run, request: &Request) -> Option<String> {
    let rival = rival_of(request);
    if let Some(Fate::Painted(_)) = rivals_fate(run, request) {
        return None;
    }
    if let Some(stop) = stoppage(run, rival, request.ended) {
        return Some(format!("{stop}, and does not finish first."));
    }
    let faults = Obstacles::of_request(run, rival, request.ended);
    let is_short = faults.spared(run) < run.settings.0.largest_quorum();
    let why = faults.clause(run, request.ended).filter(|_| is_short)?;
    Some(format!("{}'s ballot lacks a quorum, because {why}.", person(rival.node)))
}

/// Explains the end of `round`, unless that is a Reject.
pub(super) fn timeout(run: &Run, round: &Round, subject: &str) -> Option<String> {
    let event = round.abandoned.filter(|event| run.trace.record(*event).message.is_none())?;
    let split = if round.is_split() { "The vote is split between the two colors. " } else { "" };
    let faults = Obstacles::of_phase(run, round, event).clause(run, event);
    let faults = faults.map(|it| format!(", because {it}")).unwrap_or_default();
    Some(format!("{split}{subject} times out without a quorum{faults}."))
}
