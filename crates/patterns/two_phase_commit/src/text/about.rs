//! The pattern's title and the text of **About**: the idea, its trade-offs, what the model leaves
//! out, and the sources.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

pub(crate) const ABOUT: About = About {
    name: "two-phase-commit",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation("Gray", "Notes on data base operating systems", 1978),
        citation("Lampson, Sturgis", "Crash recovery in a distributed data storage system", 1979),
        citation("Skeen", "Nonblocking commit protocols", 1981),
        citation(
            "Mohan, Lindsay, Obermarck",
            "Transaction management in the R* distributed database management system",
            1986,
        ),
        citation(
            "Bernstein, Hadzilacos, Goodman",
            "Concurrency control and recovery in database systems",
            1987,
        ),
        citation("Gray, Lamport", "Consensus on transaction commit", 2006),
        citation("Garcia-Molina, Salem", "Sagas", 1987),
        citation("Lamport", "The part-time parliament", 1998),
        citation(
            "Frank, Zahle",
            "Semantic ACID properties in multidatabases using remote procedure calls and update \
             propagations",
            1998,
        ),
    ],
};

const TITLE: &str = "Two-phase commit";
const SCENARIO: &str = "Bank transfers";
const IDEA: &str = "\
One machine debits your account, and the machine that should credit the other account crashes. \
Follow a transfer step by step, crash any node you like, and see why no money is lost and who has \
to wait for that.";
const OMITTED: &str = "\
Every node keeps one account, which is locked as a whole. An audit is an ordinary transaction that \
changes nothing. The logs of the nodes grow for ever, and a deadlock ends by the vote timeout. \
A saga has one coordinator, and each of its steps can be undone. Copies of the coordinator keep \
every decision for ever. \
Under presumed abort a node forces its no to disk, too, where Mohan, Lindsay and Obermarck force \
none: here the network may repeat a request after a crash.";

const TRADE_OFFS: &[TradeOff] = &[
    advantage(1, "All nodes carry out a transfer, or none does"),
    advantage(2, "A single no stops it everywhere"),
    advantage(3, "No money is lost between debit and credit"),
    advantage(6, "After a crash at any moment, the logs decide"),
    advantage(8, "Locks keep transfers from spending the same money"),
    disadvantage(5, "Nodes have to wait while the coordinator is down"),
    disadvantage(9, "Asking other nodes helps only if one of them knows"),
    disadvantage(10, "A protocol that never waits disagrees when the network splits"),
    disadvantage(11, "It takes two round trips and forced writes at every node"),
    disadvantage(12, "Other transfers queue behind an account in doubt"),
    advantage(13, "A saga locks no account while it waits for another node"),
    disadvantage(14, "In a saga, others see money that is taken back later"),
    advantage(15, "If 3 nodes keep the decision, a crash of one costs only a timeout"),
];
