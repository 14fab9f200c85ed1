//! The titles of the SWIM experiments, with hints on what to watch.

use crate::lesson::{Phrase, phrase};

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "constant-load",
        "With SWIM, a member sends two messages per period",
        "A ping and an ack, in a group of 20 as in a group of 200. Change the number of members, \
         and look at the messages per member and period.",
    ),
    phrase(
        "all-to-all",
        "If all send heartbeats to all, the load grows with the group",
        "Each of 20 members sends 19 heartbeats a period, 380 in all. With twice as many members \
         there are four times as many messages.",
    ),
    phrase(
        "first-probe",
        "A crash is pinged within 1.58 periods on average",
        "That is so in a group of any size. Measure many seeds, and look at the time from the \
         crash to the first ping.",
    ),
    phrase(
        "to-the-last",
        "From a crash to the last member that hears of it",
        "One member finds no answer and suspects a crash, and others confirm it. The news travels \
         on pings and acks, until all members know.",
    ),
    phrase(
        "others-reach-it",
        "If a connection is broken, other members still reach it",
        "Members 1 and 2 cannot talk to each other, and there is no time to refute. Watch the \
         ping-req: others pass the ping on, and the ack back.",
    ),
    phrase(
        "nobody-asked",
        "If no other member is asked, a live one is declared dead",
        "The same broken connection, with k = 0. The first of the two that pings the other one \
         takes the broken connection for a crash, and tells all members.",
    ),
    phrase(
        "slow-refutes",
        "A member that was paused refutes the suspicion",
        "Member 3 is paused for three periods and suspected. Watch it at 5 s: it reads that in its \
         messages and raises its incarnation.",
    ),
    phrase(
        "no-time",
        "Without time to refute, a paused member is declared dead",
        "The same pause. Member 3 is declared dead before it can answer. It hears of that at 5 s, \
         and starts as a new instance.",
    ),
    phrase(
        "partition",
        "After a partition, both sides find each other again",
        "Each side declares the other one dead. Now and then a member pings one of the dead. Watch \
         what happens after 45 s, when all connections work again.",
    ),
    phrase(
        "own-incarnation",
        "Broken rule: any member may raise an incarnation",
        "Member 3 was only paused. A member that hears it again clears it with an incarnation that \
         Member 3 has never reached.",
    ),
    phrase(
        "refute",
        "Broken rule: a suspicion is not refuted",
        "Member 3 is back in time and reads that it is suspected, but it does nothing. Watch it \
         being declared dead although it is alive.",
    ),
    phrase(
        "later-wins",
        "Broken rule: old news clears a suspicion",
        "Only a higher incarnation may clear Member 3. Here old news does it as well, so what a \
         member knows goes back and forth.",
    ),
    phrase(
        "new-instance",
        "Broken rule: a member returns under its old number",
        "Member 8 was declared dead, and that is final for an instance. It comes back as the same \
         one, so no member lets it in again.",
    ),
];
