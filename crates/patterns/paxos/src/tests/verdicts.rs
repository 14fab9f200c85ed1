//! Tests the guarantees and the metrics against their wording.

use super::run;
use crate::Paxos;
use crate::checks::guarantees::VALIDITY;
use crate::engine::ballot::{Ballot, FIRST_CAR, Paint, Vote};
use crate::engine::cast::{MIA, acceptors};
use crate::engine::message::Message;
use lesson::Lesson;
use sim::random::StreamPurpose;
use sim::{Event, Protocol, Random, Time, World};

#[test]
fn a_chosen_color_without_a_proposal_is_rejected() {
    let paxos = Paxos::new(&Paxos::params().resolve(&[]).0);
    let validity = paxos.guarantee_checks().into_iter().find(|it| it.name == VALIDITY).unwrap();
    let forged = Vote { ballot: Ballot { car: FIRST_CAR, number: 1 }, color: Paint::Gold };
    let mut world = World::new(&paxos);
    let mut random = Random::Seeded(Random::stream(1, StreamPurpose::Node, [0; 3]));
    for to in acceptors(paxos.0.q2) {
        assert_eq!((validity.holds)(&paxos, &world), Ok(()));
        let accept = Event::Deliver { from: MIA, to, message: Message::Accept(forged) };
        world.apply(&paxos, &accept, Time(0), &mut random);
    }
    assert!((validity.holds)(&paxos, &world).is_err());
}

#[test]
fn a_reject_counts_only_if_it_is_sent() {
    let late = "skip=all&do=0.propose.T.purple~1s.propose.M.gold";
    run(&format!("{late}~0.dup.A-M.1")).metrics(&[("rejects", 3)]);
    run(&format!("{late}~500ms.crash.A.0")).metrics(&[("rejects", 2)]);
}
