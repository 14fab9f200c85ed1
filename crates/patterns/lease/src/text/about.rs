//! Holds the pattern's title and the text of **About**: the idea, its trade-offs, what the model
//! leaves out, and the cited sources.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

const TITLE: &str = "Leases";
const SCENARIO: &str = "Stock trading";
const IDEA: &str = "\
Only one server may set the price of a stock, and that server has just stopped answering. Find out \
when another one may safely take over, and what happens if the first was only paused.";
const OMITTED: &str = "\
There is one lease, on one price, and no lease that several readers share. Three coordinators \
grant it by majority, without a leader or a log. A coordinator's highest token and the numbers of \
requests and updates survive every crash, because they are reserved on disk ahead of their use. \
Those disk writes are not shown, take no time and are not in the costs.";

const TRADE_OFFS: &[TradeOff] = &[
    advantage(1, "Only one node sets the price, and it shows its own copy"),
    advantage(3, "If the holder crashes, waiting is enough to replace it"),
    advantage(6, "The clocks may show different times"),
    advantage(5, "A store that has seen a newer fencing token rejects a late write"),
    advantage(11, "The holder stops using the lease before another node gets it"),
    disadvantage(3, "After a crash no node can set the price until the lease expires"),
    disadvantage(7, "A shorter lease costs more renewals"),
    disadvantage(6, "Clocks must not run at very different speeds"),
    disadvantage(5, "A lease alone does not stop a write that comes too late"),
    disadvantage(8, "Without its coordinator, no node can keep the lease"),
];

pub(crate) const ABOUT: About = About {
    name: "lease",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation(
            "Gray, Cheriton",
            "Leases: an efficient fault-tolerant mechanism for distributed file cache consistency",
            1989,
        ),
        citation(
            "Burrows",
            "The Chubby lock service for loosely-coupled distributed systems",
            2006,
        ),
        citation("Kleppmann", "How to do distributed locking", 2016),
        citation("The Kubernetes authors", "client-go, package leaderelection", 2016),
        citation("Lampson", "How to build a highly available system using consensus", 1996),
    ],
};
