//! Holds the pattern's title and the text of **About**. That text explains the idea and its
//! trade-offs, says what the model leaves out, and cites the sources.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

pub(crate) const ABOUT: About = About {
    name: "state-machine-replication",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation(
            "Ongaro, Ousterhout",
            "In search of an understandable consensus algorithm (extended version)",
            2014,
        ),
        citation("Ongaro", "Consensus: bridging theory and practice (thesis)", 2014),
        citation(
            "Schneider",
            "Implementing fault-tolerant services using the state machine approach: a tutorial",
            1990,
        ),
        citation(
            "Lamport",
            "Time, clocks, and the ordering of events in a distributed system",
            1978,
        ),
        citation(
            "Herlihy, Wing",
            "Linearizability: a correctness condition for concurrent objects",
            1990,
        ),
        citation("Ongaro", "Bug in single-server membership changes (raft-dev)", 2015),
        citation("Howard, Schwarzkopf, Madhavapeddy, Crowcroft", "Raft refloated", 2015),
        citation(
            "Jensen, Howard, Mortier",
            "Examining Raft's behaviour during partial network failures",
            2021,
        ),
        citation("Kingsbury", "Jepsen: etcd and Consul", 2014),
        citation("Kingsbury", "Jepsen: NATS 2.12.1", 2025),
        citation("The etcd authors", "etcd's raft library and its tests", 2013),
    ],
};

const TITLE: &str = "State machine replication (Raft)";
const SCENARIO: &str = "A factory machine";
const IDEA: &str = "\
A sensor reports dangerous heat, and one of the five computers that control the machine has just \
crashed. Watch Raft elect a leader and keep every copy in step, then crash the leader and see \
whether the alert survives.";
const OMITTED: &str = "\
Nodes are added and removed one at a time, never several by one entry (joint consensus). A leader \
hands its place to no other node. A client waits for one answer before it sends its next request. \
A snapshot is one message. The disks of the event stream, the database and the operator take no \
time.";

const TRADE_OFFS: &[TradeOff] = &[
    advantage(2, "All nodes apply the same requests in the same order"),
    advantage(3, "When the leader crashes another one takes over, and nothing committed is lost"),
    advantage(5, "A node that was down catches up from its log by itself"),
    advantage(8, "A request that is sent twice takes effect once"),
    advantage(14, "Subscribers can follow the committed changes without slowing the nodes down"),
    disadvantage(12, "Every request costs a round trip to a majority and a write to disk"),
    disadvantage(13, "Without a majority nothing is committed"),
    disadvantage(3, "Nothing is committed while there is no leader"),
    disadvantage(9, "If several nodes become candidates at once, an election may have no winner"),
    disadvantage(7, "A node that has lost its log has to be repaired by a person"),
    advantage(15, "Nodes can be added, removed and replaced while the cluster works"),
    advantage(17, "With a lease, a leader answers reads without asking the other nodes"),
    disadvantage(18, "A lease is safe only as long as no clock is much slower than the others"),
    disadvantage(
        19,
        "The nodes agree on the order of inputs, even if an input is false or missing",
    ),
];
