//! The text of the **About** section: the pattern's title, idea and trade-offs, what the model
//! leaves out, and the cited papers.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

const TITLE: &str = "Federated queries";
const SCENARIO: &str = "Financial portfolio";
const IDEA: &str = "\
What is this client's portfolio worth right now, when four systems each hold a part of the data? \
Query them all at once, cut one off, and see how a total can look perfect and still cost you \
money.";
const OMITTED: &str = "\
A sale does not change what a client holds, and only prices change during a run. A source sends \
10\u{a0}MB of rows a second, and the network adds no time for long messages. The engine's own work \
takes no time. CSV and JSON sources differ in abilities and units, but their rows are not sent as \
text. You can read the SQL, but not write your own.";

const TRADE_OFFS: &[TradeOff] = &[
    advantage(2, "Data stays where it is, and nothing is copied beforehand"),
    advantage(3, "Sources work at the same time, not in turn"),
    advantage(4, "Only the rows and columns that a query needs are sent"),
    advantage(6, "If a replica fails, another one or the primary takes over"),
    advantage(6, "A result names the sources that are missing from it"),
    disadvantage(1, "A result is as old as its stalest source"),
    disadvantage(8, "A result is as late as its slowest source"),
    disadvantage(5, "A cache is fast, but its rows are older"),
    disadvantage(9, "One slow source holds up all queries"),
    disadvantage(11, "The prices in a result come from different moments"),
    disadvantage(12, "The engine must know each source's format, abilities and units"),
];

pub(crate) const ABOUT: About = About {
    name: "federated-query",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation(
            "Sheth, Larson",
            "Federated database systems for managing distributed, heterogeneous, and autonomous \
             databases",
            1990,
        ),
        citation("Wiederhold", "Mediators in the architecture of future information systems", 1992),
        citation(
            "Haas, Kossmann, Wimmers, Yang",
            "Optimizing queries across diverse data sources",
            1997,
        ),
        citation("Kossmann", "The state of the art in distributed query processing", 2000),
        citation(
            "Guo, Larson, Ramakrishnan, Goldstein",
            "Relaxed currency and consistency: how to say “good enough” in SQL",
            2004,
        ),
        citation("Dean, Barroso", "The tail at scale", 2013),
    ],
};
