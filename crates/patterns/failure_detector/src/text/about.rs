//! Holds the text of the pattern's overview: the idea, its trade-offs, the limits of the model, and
//! the cited sources.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

const TITLE: &str = "Failure detectors";
const SCENARIO: &str = "Cloud services";
const IDEA: &str = "\
A service has gone silent: has it crashed, or is it only slow? Set the threshold yourself, slow \
down the network, crash a machine, and look for the point between false alarms and long outages.";
const OMITTED: &str = "\
There is one monitor, and nothing watches it. If it is paused from outside so briefly that no \
timer is late and no service has two heartbeats waiting, it takes the pause for a network delay. \
The requests of clients are a steady flow and are not sent one by one. What the monitor has \
ordered, where the gateway sends traffic and what the orchestrator wants survive a crash: the \
forced writes for that take no time and are not counted among the costs. The exponential model \
has Cassandra's formula, but learns gaps of any length. Members of SWIM never forget the dead, \
send whole lists only to a member that joins, and do not ping less often when they are slow \
themselves.";

const TRADE_OFFS: &[TradeOff] = &[
    advantage(2, "The detector adapts to the network that it measures"),
    advantage(3, "One level of suspicion, and a threshold for each action"),
    advantage(13, "With failover, clients wait for seconds instead of minutes"),
    advantage(9, "SWIM: the load of a member is the same in a group of any size"),
    advantage(11, "SWIM: one broken connection does not look like a crash"),
    disadvantage(4, "Fast detection costs false alarms"),
    disadvantage(6, "Lost heartbeats make the detection slower"),
    disadvantage(7, "Outages must be kept out of the statistics"),
    disadvantage(8, "A monitor must notice its own pauses, or it suspects live services"),
];

pub(crate) const ABOUT: About = About {
    name: "failure-detector",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation(
            "Chandra, Toueg",
            "Unreliable failure detectors for reliable distributed systems",
            1996,
        ),
        citation(
            "Gupta, Chandra, Goldszmidt",
            "On scalable and efficient distributed failure detectors",
            2001,
        ),
        citation(
            "Das, Gupta, Motivala",
            "SWIM: scalable weakly-consistent infection-style process group membership",
            2002,
        ),
        citation("Chen, Toueg, Aguilera", "On the quality of service of failure detectors", 2002),
        citation("Hayashibara, Défago, Yared, Katayama", "The φ accrual failure detector", 2004),
        citation("Lakshman, Malik", "Cassandra: a decentralized structured storage system", 2010),
        citation(
            "Dadgar, Phillips, Currey",
            "Lifeguard: SWIM-ing with situational awareness",
            2017,
        ),
        citation("Apache Pekko", "Phi accrual failure detector (documentation and source)", 2023),
    ],
};
