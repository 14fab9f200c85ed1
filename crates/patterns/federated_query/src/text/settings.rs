//! The labels and help texts of the settings and their options.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("query", "Query", "What the portfolio manager wants to know"),
    phrase("client", "Client", "Which client's holdings are valued"),
    phrase("sector", "Sector", "Which holdings are added up"),
    phrase("risk", "Risk profile", "Which clients are checked"),
    phrase("top", "Rows at most", "How many rows the result has at most"),
    phrase(
        "freshness",
        "Freshness bound",
        "Whether the data that a source reads has a maximum age, and what it is",
    ),
    phrase("moment", "Moment of prices", "Whether all prices must be from the same moment"),
    phrase(
        "execution",
        "Sub-queries",
        "Whether sub-queries that do not need each other run at the same time",
    ),
    phrase(
        "pushdown",
        "Pushdown",
        "Whether sources filter, drop columns and add up before they send rows",
    ),
    phrase("join", "Join", "What is sent when tables of two sources are joined"),
    phrase(
        "centralised",
        "Central copy",
        "Whether the engine copies all tables now and then and reads from that copy",
    ),
    phrase("cache", "Cache", "Whether the engine reuses a sub-query's rows, and for how long"),
    phrase("workers", "Workers", "How many queries the engine works on at the same time"),
    phrase("sources", "Sources", "How many databases and price feeds hold the data"),
    phrase(
        "formats",
        "Source formats",
        "Whether the sources differ in format, abilities and units",
    ),
    phrase(
        "replicas",
        "Nodes per source",
        "How many nodes each source has: the primary and its replicas",
    ),
    phrase("lag", "Replication lag", "How long an update takes from a primary to its replicas"),
    phrase("hedge", "Hedging", "Whether a slow sub-query is sent to another node as well"),
    phrase(
        "rows",
        "Rows per source",
        "How many positions each portfolio database has, and how many prices each feed has",
    ),
    phrase("catalog", "Catalog", "Whether the engine's list of the sources' data is up to date"),
    phrase("service", "Source's speed varies", "How much a source's time for a sub-query varies"),
    phrase("work", "Time per sub-query", "How long a source works on a sub-query on average"),
    phrase("timeout", "Timeout", "How long the engine waits before it asks another node"),
    phrase(
        "tick",
        "Update interval",
        "How often a feed has new prices and a primary updates its replicas",
    ),
    phrase("workload", "Scripted queries", "What happens by itself"),
    phrase("asks", "Queries measured", "How many queries are sent to be measured"),
];

pub(crate) const ASKED: &[(&str, &str)] = &[
    ("holdings", "the value of a client's holdings, with the client's risk profile"),
    ("sectors", "what all clients hold, by sector"),
    ("limits", "the clients who hold more than their risk limit"),
    ("movers", "the prices that moved most"),
    ("largest", "the positions with the most shares"),
    ("crowded", "the shares that are held most often, and the average holding"),
];

pub(crate) const SECTOR: &[(&str, &str)] = &[
    ("all", "all sectors, with a row for each"),
    ("banks", "banks only"),
    ("energy", "energy only"),
    ("food", "food only"),
    ("health", "health only"),
    ("software", "software only"),
    ("travel", "travel only"),
];

pub(crate) const RISK: &[(&str, &str)] = &[
    ("bold", "clients who take high risks"),
    ("balanced", "clients who take some risk"),
    ("cautious", "clients who take little risk"),
];

pub(crate) const MOMENT: &[(&str, &str)] = &[
    ("latest", "Each source gives its latest prices, and the result says how far apart they are"),
    ("common", "All sources give prices from the same moment, which is a little earlier"),
];

pub(crate) const EXECUTION: &[(&str, &str)] = &[
    ("parallel", "at the same time, where that is possible"),
    ("sequential", "one after another"),
];

pub(crate) const JOIN: &[(&str, &str)] = &[
    ("cheapest", "The engine estimates both ways to join two sources, and takes the faster one"),
    ("bind", "One source's keys go to the other source, which sends only the matching rows"),
    ("hash", "Both sources send all their rows, and the engine joins them"),
];

pub(crate) const HEDGE: &[(&str, &str)] = &[
    ("off", "The engine waits for the timeout before it asks another node"),
    (
        "p95",
        "The engine also asks another node once a sub-query is slower than 95 of 100 before it",
    ),
];

pub(crate) const KNOWN: &[(&str, &str)] = &[
    ("fresh", "it knows which shares each feed has prices for"),
    ("stale", "some shares have moved to another feed since it was written"),
];

pub(crate) const FORMATS: &[(&str, &str)] = &[
    ("same", "every source takes SQL and quotes dollars"),
    ("mixed", "portfolios are CSV files, and the last feed is a JSON API that quotes cents"),
    ("changed", "like mixed, but the engine still expects dollars from that feed"),
];

pub(crate) const SERVICE: &[(&str, &str)] = &[
    ("constant", "always the mean"),
    ("exponential", "exponential around the mean"),
    ("tail", "1 of 50 takes ten times as long as the others"),
];

pub(crate) const WORKLOAD: &[(&str, &str)] = &[
    ("story", "the story"),
    ("probe", "one query after another, to be measured"),
    ("burst", "many queries at once, to be measured"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("double", "the rows of a second replica are counted as well"),
    ("silent", "a result does not say what is missing"),
    ("prune", "a stale catalog decides which sources are queried"),
    ("age-of-request", "the age of data counts from its arrival"),
    ("limit-once", "the sources apply the limit, and the engine does not"),
    ("averages", "the averages of the sources are averaged"),
    ("moments", "a result always claims that its prices are from the same moment"),
];
