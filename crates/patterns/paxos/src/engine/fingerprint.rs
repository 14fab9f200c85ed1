//! The fields of node state that go into a run's digest. Stored links depend on these lists, so
//! leave new fields out and list new variants last.

use super::acceptor::{Acceptor, Slot};
use super::ballot::{Ballot, Paint, Vote};
use super::message::Reply;
use super::proposer::{Attempt, Phase, Proposer};
use super::protocol::Node;
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Proposer(proposer), Acceptor(acceptor) }
    struct Proposer { ballots, painted, attempts }
    struct Attempt { ballot, own_color, tries, phase, replies }
    enum Phase { Preparing, Accepting, BackingOff(floor) }
    struct Reply { from, vote }
    struct Acceptor { cars }
    struct Slot { promised, accepted }
    struct Vote { ballot, color }
    struct Ballot { car, number }
    enum Paint { Gold, Purple }
}
