//! The wording of notes and messages that depends on the run. It hides the ballots of the naive
//! protocols, and adds what no node can see.

mod events;
mod network;

use crate::Paxos;
use crate::engine::algorithm::Line;
use crate::engine::ballot::{Vote, for_car};
use crate::engine::cast::acceptors;
use crate::engine::message::{Message, Note, Reply};
use crate::engine::protocol::slot;
use crate::settings::Settings;
use lesson::kit::words::pluralize;
use lesson::{Caption, Phrase, caption, phrase};
use sim::World;

pub(crate) use events::caption;

/// The narrator's wording for the flagged notes.
pub(crate) const FACTS: &[Phrase] = &[
    phrase("accepted", "An Accept arrives", ""),
    phrase("overwrote", "An acceptor changes its color", ""),
    phrase("compared", "The reports disagree", "Ballots decide this, not the number of reports."),
    phrase("adopted", "A robot changes its color", "The reported color may already be chosen."),
    phrase("painted", "A robot paints", ""),
    phrase("rejected", "A ballot comes too late", ""),
    phrase("backs-off", "A robot backs off", ""),
    phrase("gave-up", "A robot gives up", ""),
    phrase("forgot", "A restart erases state", ""),
];

pub(crate) fn note_text(settings: &Settings, world: &World<Paxos>, note: Note) -> Caption {
    let car = |vote: Vote| world.history().car(vote.ballot.car);
    let is_naive = !settings.is_paxos();
    let may_miscount = !settings.is_on(Line::CountOnce) || !settings.is_on(Line::ThisBallot);
    match note {
        Note::Started(..) if is_naive => caption!("It starts an attempt."),
        Note::Abandoned(_) if is_naive => caption!("It abandons the attempt."),
        Note::Accepted(vote) if is_naive => {
            caption!("It holds {} and replies with that color.", vote.color)
        }
        Note::Accepted(vote) if car(vote).votes[&vote].len() == usize::from(settings.q2) => {
            caption!("{} A quorum has done so: {} is chosen.", note.caption(), vote.color)
        }
        Note::Accepted(vote) if only_seems_chosen(settings, world, vote) => {
            caption!(
                "{} A quorum holds it, but from different ballots: it is not chosen.",
                note.caption()
            )
        }
        Note::CountedPromise(.., count) if count < settings.q1 => {
            caption!("It has {} and needs {}.", pluralize(count, "promise"), settings.q1)
        }
        Note::CountedPromise(.., count) if may_miscount => {
            caption!("It counts {}.", pluralize(count, "promise"))
        }
        Note::CountedAccepted(_, Reply { vote: Some(vote), .. }, count) => {
            let replies = if count == 1 { "reply" } else { "replies" };
            let tally = caption!("It has {count} {replies} for {}", vote.color);
            if count < settings.q2 {
                caption!("{tally} and needs {}.", settings.q2)
            } else if may_miscount {
                tally + "."
            } else {
                tally + ", a quorum."
            }
        }
        Note::Painted(vote) if car(vote).is_ruined() => {
            caption!("{} The car is ruined.", note.caption())
        }
        _ => note.caption(),
    }
}

/// Whether Q2 acceptors hold the color of `vote`, although no ballot has chosen it.
fn only_seems_chosen(settings: &Settings, world: &World<Paxos>, vote: Vote) -> bool {
    let car = vote.ballot.car;
    let held = acceptors(settings.n).filter_map(|id| slot(world, id, car).accepted);
    held.filter(|other| other.color == vote.color).count() >= settings.q2.into()
        && world.history().car(car).choice(vote.color, settings.q2).is_none()
}

/// Returns the name of a naive protocol's message, such as "Accept gold".
pub(crate) fn message_title(settings: &Settings, message: Message) -> Option<String> {
    let vote = message.vote().filter(|_| !settings.is_paxos())?;
    Some(format!("{} {}{}", message.describe().name, vote.color, for_car(vote.ballot.car)))
}
