//! The facts that `causes.txt` needs, and that no single note reports.

use crate::Paxos;
use crate::engine::ballot::Ballot;
use crate::engine::message::Note;
use lesson::{DerivedFact, Shot};

/// Returns these facts:
///
/// - `forgets-promise`, `forgets-color`: An acceptor restarts without that.
/// - `breaks-promise`: It accepts a lower ballot than one that it has promised.
/// - `lowers-ballot`: It accepts a lower ballot than one that it has accepted.
pub(crate) fn derived_facts(_: &Paxos, shot: &Shot<'_, Paxos>) -> Vec<DerivedFact> {
    let mut facts = Vec::new();
    for (index, &(event, node, ref note)) in shot.notes().iter().enumerate() {
        let mut add = |id| facts.push(DerivedFact::new(id, event, node));
        match note {
            Note::ForgotPromises => add("forgets-promise"),
            Note::ForgotVotes => add("forgets-color"),
            Note::Accepted(vote) => {
                let is_higher =
                    |it: Ballot| it.car == vote.ballot.car && it.number > vote.ballot.number;
                for (.., earlier) in shot.notes()[..index].iter().filter(|it| it.1 == node) {
                    match *earlier {
                        Note::Promised(ballot) if is_higher(ballot) => add("breaks-promise"),
                        Note::Accepted(other) if is_higher(other.ballot) => add("lowers-ballot"),
                        _ => {}
                    }
                }
            }
            _ => {}
        }
    }
    facts
}
