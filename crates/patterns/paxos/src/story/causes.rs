//! Says why a ballot fails, and why a robot paints the color that it does.

use super::Run;
use super::facts::requests::{Fate, Request, requests};
use super::facts::round::Round;
use crate::engine::algorithm::Line;
use crate::engine::ballot::Paint;
use crate::engine::cast::{MIA, TOM, acceptors, codes, is_robot, person};
use crate::engine::message::Note;
use crate::engine::proposer::TRIES_MAX;
use crate::kit::words::listed;
use crate::lesson::telling::Obstacle;
use crate::run::trace::StretchKind;
use crate::sim::{NodeId, SortedSet, Span};
use std::mem::discriminant;

/// A message that takes longer than this has been held up.
const OVERDUE: Span = Span::ms(30);

const DUEL: &str = "The robots duel: each new Prepare closes the other's ballot.";

/// Explains the color of a robot's half, and any earlier try.
pub(super) fn why_painted(run: &Run, request: &Request, round: &Round, color: Paint) -> String {
    let failed = run.notes(0).iter().rev().find_map(|(.., note)| match *note {
        Note::Abandoned(it) if it.request() == request.id => Round::of(run.end, it),
        _ => None,
    });
    let delay = pause(run, request).or_else(|| setback(run, failed.as_ref()?));
    let has_won = color == request.own_color || failed.is_some();
    let rival = rivals_trouble(run, request).filter(|_| has_won);
    if let (None, Some(rival), Some(stall)) = (&delay, &rival, why_stalled(run))
        && request.id.at == TOM
        && request.tries == TRIES_MAX
    {
        let choice = match round.adopted {
            Some(_) => format!("adopts the reported {color}, in case it is already chosen"),
            None => format!("keeps {color}"),
        };
        return format!("{stall} {rival} Tom {choice}.");
    }
    let rejection =
        failed.map(|_| "The other robot's higher ballot closes an earlier try.".to_string());
    let origin = origin(run, request, round, color);
    let is_unchecked = !run.settings.0.is_on(Line::CheckAccept);
    let rule = is_unchecked.then(|| "No acceptor rejects an Accept anymore.".to_string());
    match (delay, rival.or(rejection).or(rule)) {
        (Some(delay), _) => format!("{delay} Then {origin}"),
        (None, Some(reason)) => format!("{reason} {origin}"),
        (None, None) => origin,
    }
}

/// Explains a try that has failed because of a fault.
fn setback(run: &Run, failed: &Round) -> Option<String> {
    timeout(run, failed, "An earlier try").or_else(|| {
        let stall = why_stalled(run).filter(|_| failed.ballot.number == 1)?;
        Some(format!("{stall} Tom's ballot closes it."))
    })
}

pub(super) fn why_given_up(run: &Run, round: &Round) -> String {
    let duel = || match why_stalled(run) {
        Some(stall) => format!("{stall} {DUEL}"),
        None => DUEL.to_string(),
    };
    timeout(run, round, "The last try").unwrap_or_else(duel)
}

fn why_stalled(run: &Run) -> Option<String> {
    stall(run)
        .map(|(_, faults)| format!("Mia's first ballot stalls until Tom starts, because {faults}."))
}

/// Returns the start of Tom's first ballot, and the faults that have kept Mia's open until then.
pub(super) fn stall(run: &Run) -> Option<(u32, String)> {
    let starts = run.events(|note| matches!(note, Note::Started(it, _) if it.number <= 2));
    let [hers, his] = starts[..] else { return None };
    let mia = Round::numbered(run.end, 1)?;
    let is_open = mia.painted.or(mia.abandoned).is_some_and(|end| end > his);
    let is_overdue = is_open && run.span(hers, his) > OVERDUE.times(3);
    let faults =
        silence(run, &mia, his).filter(|_| is_overdue && run.stoppage(MIA, his).is_none())?;
    Some((his, faults))
}

fn pause(run: &Run, request: &Request) -> Option<String> {
    let robot = request.id.at;
    let mut pauses = run.trace.stretches.iter().filter(|it| it.kind == StretchKind::Paused(robot));
    pauses.find(|pause| {
        pause.to.is_some_and(|to| to < request.ended && run.span(pause.from, to) > OVERDUE)
    })?;
    Some(format!("{}'s robot goes on after its pause.", person(robot)))
}

fn origin(run: &Run, request: &Request, round: &Round, color: Paint) -> String {
    let settings = &run.settings.0;
    let name = person(request.id.at);
    let heard = codes(&round.heard());
    let voters = round.accepts.iter().filter(|it| it.vote.is_some_and(|it| it.color == color));
    let voters = codes(&voters.map(|reply| reply.from).collect());
    if !settings.is_paxos() {
        return format!("{name}'s quorum for {color} consists of {voters}.");
    }
    let mut reports = round.promises.iter().filter_map(|reply| reply.vote);
    let finding = if round.adopted.is_some() {
        format!("and must adopt the reported {color}")
    } else if !reports.any(|report| report.color != color) {
        "and learns of no other color".to_string()
    } else if settings.is_on(Line::Adopt) {
        let rank = if settings.is_on(Line::Highest) { "highest" } else { "lowest" };
        format!("whose {rank} ballot has {color}")
    } else {
        "but ignores the reported color instead of adopting it".to_string()
    };
    let votes = if voters == heard { String::new() } else { format!(" Phase 2 uses {voters}.") };
    format!("{name} gets promises from {heard}, {finding}.{votes}")
}

/// Says what keeps the other robot from painting before `request` does.
fn rivals_trouble(run: &Run, request: &Request) -> Option<String> {
    let rival = if request.id.at == MIA { TOM } else { MIA };
    let name = person(rival);
    let mut all = requests(run.end).into_iter();
    let theirs = all.rfind(|it| it.id.at == rival && it.id.number == request.id.number);
    let fate = theirs.filter(|it| it.ended < request.ended).map(|it| it.fate);
    let state = match (fate, run.stoppage(rival, request.ended)) {
        (Some(Fate::Painted(_)), _) => return None,
        (Some(Fate::GaveUp), _) if request.tries > 2 => {
            return Some(format!("The robots close each other's ballots until {name} gives up."));
        }
        (Some(Fate::GaveUp), _) => "has given up",
        (Some(Fate::Crashed), _) | (_, Some(Obstacle::Down(_))) => "has crashed",
        (_, Some(_)) => "is paused",
        _ => {
            let round = run.at(request.ended, |it| Round::latest(it, rival, request.id.number))?;
            let faults = silence(run, &round, request.ended)?;
            let settings = &run.settings.0;
            let near =
                acceptors(settings.n).filter(|id| !run.is_cut_off(rival, *id, request.ended));
            if near.count() < settings.largest_quorum().into() {
                return Some(format!("The cut leaves {name} too few acceptors for a quorum."));
            }
            return Some(format!("{name} is held up, because {faults}."));
        }
    };
    Some(format!("{name}'s robot {state}, so it does not compete."))
}

/// Explains the end of `round`, unless that is a Reject.
pub(super) fn timeout(run: &Run, round: &Round, subject: &str) -> Option<String> {
    let event = round.abandoned.filter(|event| run.trace.record(*event).message.is_none())?;
    let split = if round.is_split() { "The vote is split between the two colors. " } else { "" };
    let faults = silence(run, round, event).map(|it| format!(", because {it}")).unwrap_or_default();
    Some(format!("{split}{subject} times out without a quorum{faults}."))
}

/// Returns a clause about the messages of the last phase of `round` that are missing at `event`.
fn silence(run: &Run, round: &Round, event: u32) -> Option<String> {
    let phase = round.asked.filter(|asked| *asked < event).unwrap_or(0)..event;
    let mut obstacles = Vec::new();
    for (message, content) in run.trace.letters.iter().zip(run.end.payloads) {
        if content.ballot() != round.ballot || !phase.contains(&message.sent_by) {
            continue;
        }
        let name = message.name;
        let acceptor = if is_robot(name.to) { name.from } else { name.to };
        let is_delayed = message.held.is_some() || run.span(message.sent_by, event) > OVERDUE;
        match run.obstacle_of(message, event) {
            Some(Obstacle::Late(..)) if !is_delayed => {}
            Some(Obstacle::Late(from, to)) if run.is_cut_off(from, to, event) => {
                obstacles.push((acceptor, Obstacle::Cut(from, to)));
            }
            // The loss makes no difference if the message could not have crossed anyway.
            Some(Obstacle::Lost(from, to)) if run.is_cut_off(from, to, message.sent_by) => {
                obstacles.push((acceptor, Obstacle::Cut(from, to)));
            }
            obstacle => obstacles.extend(obstacle.map(|it| (acceptor, it))),
        }
    }
    clause(&obstacles)
}

/// Returns the number of acceptors that `robot` could use at the end, and why not the others.
pub(super) fn usable_acceptors(run: &Run, robot: NodeId) -> (u16, Option<String>) {
    let last = run.trace.last();
    let obstacle = |id| {
        let is_cut = run.is_cut_off(robot, id, last) || run.is_cut_off(id, robot, last);
        Some((id, run.stoppage(id, last).or(is_cut.then_some(Obstacle::Cut(robot, id)))?))
    };
    let obstacles: Vec<_> = acceptors(run.settings.0.n).filter_map(obstacle).collect();
    (run.settings.0.n - obstacles.len() as u16, clause(&obstacles))
}

/// Lists the acceptors by their obstacles: "A and B are down and C is paused".
fn clause(obstacles: &[(NodeId, Obstacle)]) -> Option<String> {
    let direction = |obstacle: &Obstacle| match *obstacle {
        Obstacle::Lost(_, to) | Obstacle::Late(_, to) if is_robot(to) => "from",
        _ => "to",
    };
    let kind = |obstacle: &Obstacle| (discriminant(obstacle), direction(obstacle));
    let mut clauses = Vec::new();
    for (_, obstacle) in obstacles {
        let alike = obstacles.iter().filter(|(_, it)| kind(it) == kind(obstacle));
        let group: SortedSet<NodeId> = alike.map(|(acceptor, _)| *acceptor).collect();
        let who = codes(&group);
        let way = direction(obstacle);
        let (messages, are) =
            if group.len() == 1 { ("a message", "is") } else { ("messages", "are") };
        let clause = match *obstacle {
            Obstacle::Down(id) | Obstacle::Paused(id) if is_robot(id) => continue,
            Obstacle::Down(_) => format!("{who} {are} down"),
            Obstacle::Paused(_) => format!("{who} {are} paused"),
            Obstacle::Cut(..) => format!("{who} {are} across the cut"),
            Obstacle::Lost(..) => format!("{messages} {way} {who} {are} lost"),
            Obstacle::SlowDisk(_) | Obstacle::Late(..) => {
                format!("{messages} {way} {who} {are} held up")
            }
        };
        if !clauses.contains(&clause) {
            clauses.push(clause);
        }
    }
    (!clauses.is_empty()).then(|| listed(&clauses))
}
