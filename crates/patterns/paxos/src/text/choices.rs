//! Tells the shared narrator of the Accept that chooses a color, which no node can see.

use crate::Paxos;
use crate::engine::ballot::{Paint, Vote};
use crate::engine::message::Note;
use crate::settings::Settings;
use lesson::{Phrase, Shot, phrase};
use sim::{NodeId, SortedMap, SortedSet};

/// Returns the event at which each color is first chosen.
pub(crate) fn deciding_accepts(settings: &Settings, end: &Shot<'_, Paxos>) -> Vec<(u32, Phrase)> {
    let text = if !settings.is_paxos() {
        "A quorum has accepted this color, so it is chosen."
    } else if settings.is_safe() {
        "That is final, even if no robot learns it."
    } else {
        "With these settings, a chosen color is not safe."
    };
    let events = Paint::ALL.into_iter().filter_map(|color| first_choice(end, color, settings.q2));
    events.map(|event| (event, phrase("deciding-accept", "The deciding Accept", text))).collect()
}

fn first_choice(end: &Shot<'_, Paxos>, color: Paint, q2: u16) -> Option<u32> {
    let mut votes: SortedMap<Vote, SortedSet<NodeId>> = SortedMap::new();
    end.notes().iter().find_map(|&(event, acceptor, note)| {
        let Note::Accepted(vote) = note else { return None };
        let voters = votes.entry(vote).or_default();
        voters.insert(acceptor);
        (vote.color == color && voters.len() == usize::from(q2)).then_some(event)
    })
}
