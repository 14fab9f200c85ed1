//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // The acceptors hold purple; Tom has a majority; he paints, and the car is ruined.
    KeyMoment::new("tom-asks", &["acceptor-*", "robot-Tom, tally-Tom", "car, arm-Tom, ruined"]),
    // Acceptor B has gold; Tom's plan changes from purple to gold; he says why.
    KeyMoment::new(
        "tom-reads",
        &["acceptor-B, quorum-Tom-*", "robot-Tom, tally-Tom", "arm-Tom, Tom, speech-Tom*"],
    ),
];
