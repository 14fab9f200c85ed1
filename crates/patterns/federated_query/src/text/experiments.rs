//! The titles of the experiments and parameter sweeps, their hints on what to watch, and the
//! headings that group the experiments.

use crate::lesson::{Phrase, phrase};

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "stale-replica",
        "An old price in a result costs the manager money",
        "Watch the query at 6.4\u{a0}s. The replica of Feed B still has its prices from \
         1.2\u{a0}s. The manager trusts them and sells, but is paid 9% less.",
    ),
    phrase(
        "bound",
        "A freshness bound keeps the stale replica out",
        "Watch the query at 6.4\u{a0}s. The replica rejects it, because its data is 5.2\u{a0}s \
         old, and the primary takes over. The sale brings what the result showed.",
    ),
    phrase(
        "bound-missing",
        "If only stale data is left, the source is missing",
        "Watch the second result. The primary of Feed B is down, and the data of its replica is \
         too old. So Feed B is named as missing, and there is no price to sell at.",
    ),
    phrase(
        "in-place",
        "A query moves only the rows that it needs",
        "Nothing was copied before the query at 14\u{a0}s. Open Plan, under Algorithm, to see how \
         few bytes each source sends.",
    ),
    phrase(
        "central-copy",
        "A central copy is faster, but its data is older",
        "The engine copied all tables at 10\u{a0}s. Watch the query at 14\u{a0}s: the result is \
         there at once, but its prices are several seconds older.",
    ),
    phrase(
        "at-once",
        "Queried at once, four sources take as long as the slowest",
        "Look at the time of a result under Measure, with other seeds. On average the slowest of \
         four sources takes about twice their mean time, not four times.",
    ),
    phrase(
        "in-turn",
        "Queried in turn, four sources take the sum of their times",
        "These are the sub-queries of the experiment before, but each waits until the one before \
         it is done. Compare the times of a result.",
    ),
    phrase(
        "pushdown",
        "Sources that add up first send far fewer bytes",
        "Sources filter, drop columns and group their rows. Watch how few rows come \
         back.",
    ),
    phrase(
        "whole-tables",
        "Without pushdown, whole tables travel to the engine",
        "The result is the same, but the engine gets every row and has to filter and add up \
         itself.",
    ),
    phrase(
        "cache",
        "A cached result is there at once, but it is older",
        "Watch the query at 7\u{a0}s. It goes to no source, so its prices are those of the first \
         result.",
    ),
    phrase(
        "cache-bound",
        "A freshness bound limits how old cached rows may be",
        "Watch the query at 7\u{a0}s. The cached rows are too old for a bound of 3\u{a0}s, so the \
         sources are queried again.",
    ),
    phrase(
        "fail-over",
        "When a replica is down, the primary takes over",
        "The replica of Feed B is down. After the timeout of 500\u{a0}ms the engine asks the \
         primary, so the result is complete and half a second late.",
    ),
    phrase(
        "partial",
        "Without a replica, the result is partial and says so",
        "Feed B is down and has no replica. Watch the result: it arrives all the same and names \
         Feed B as missing.",
    ),
    phrase(
        "only-needed",
        "The catalog proves which sources are not needed",
        "Clients are spread over three portfolio databases. The catalog lists what each one has. \
         Client 1 is in the first, so the other two are not queried.",
    ),
    phrase(
        "stale-catalog",
        "A stale catalog proves nothing, so all sources are queried",
        "The engine knows that its catalog is out of date. Watch the query at 2\u{a0}s: it goes to \
         all three portfolio databases.",
    ),
    phrase(
        "tail",
        "If 1 sub-query in 50 is slow, 1 result in 13 is slow",
        "A result needs four sub-queries and waits for the slowest. Look at the slowest results \
         under Measure, with other seeds.",
    ),
    phrase(
        "hedged",
        "Sending slow sub-queries twice cuts the longest waits",
        "A sub-query that takes longer than 95 of 100 others also goes to another node, and the \
         first rows count. Compare the slowest results with the experiment before.",
    ),
    phrase(
        "one-worker",
        "With one worker, queries wait while sources work",
        "40 queries are sent at once, and a worker takes one at a time. Look at the results per \
         second under Measure, with other seeds.",
    ),
    phrase(
        "four-workers",
        "Four workers more than double the results per second",
        "While one query waits for its rows, others are sent. Compare the results per second with \
         the experiment before.",
    ),
    phrase(
        "eight-workers",
        "Eight workers do not help, because the sources are busy",
        "Every replica works without a pause now, so the queries wait there. Compare the results \
         per second with the experiment before.",
    ),
    phrase(
        "few-rows",
        "With few rows, both sides of a join are fetched at once",
        "Look at the remarks under the plan. Another round trip would cost more than the rows that \
         it saves.",
    ),
    phrase(
        "many-rows",
        "With many rows, the keys of one side are sent first",
        "Look at the remarks under the plan. Sending all positions would take longer than another \
         round trip.",
    ),
    phrase(
        "apart",
        "The prices in a result come from different moments",
        "Feed A had new prices at 4.8\u{a0}s and Feed B at 5.2\u{a0}s. Look at the rows of the \
         result in Plan, under Algorithm: the column as_of has both times.",
    ),
    phrase(
        "common-moment",
        "All prices can be from one moment, but then they are older",
        "Every source reads its data as it was 2.3\u{a0}s before the query, because all replicas \
         have that by now. Watch the result: its prices are from one moment, but they are older.",
    ),
    phrase(
        "count-once",
        "Broken rule: one source counts twice",
        "The replica of Feed B is slow, so the primary gets the sub-query as well. The rows of \
         both are counted. Look at the guarantees that break.",
    ),
    phrase(
        "say-missing",
        "Broken rule: a missing source is not named",
        "Feed B is down. The result looks complete, but it lacks every share that is traded there.",
    ),
    phrase(
        "prove-first",
        "Broken rule: a stale catalog is trusted",
        "Some shares have moved from Feed B to Feed A, and the old catalog does not list them \
         there. So Feed A is not asked for them, and they are missing from the result.",
    ),
    phrase(
        "age-of-data",
        "Broken rule: age counts from the arrival of the rows",
        "Watch the query at 3.5\u{a0}s. The cached rows came 1.5\u{a0}s ago, so they count as \
         fresh. But they were already old when they came.",
    ),
    phrase(
        "limit-again",
        "Broken rule: the engine does not apply the limit again",
        "Each of two portfolio databases sends its 5 largest positions. The result should have 5 \
         rows, and it has 10.",
    ),
    phrase(
        "sum-and-count",
        "Broken rule: averages are averaged",
        "One database may have many positions in a share and another only a few, but both averages \
         have the same weight in the result.",
    ),
    phrase(
        "one-moment",
        "Broken rule: all prices are said to be from the same moment",
        "Watch the second result, at 6.4\u{a0}s. It claims prices from the same moment, but those \
         of Feed B are from 1.2\u{a0}s and those of Feed A from 4.8\u{a0}s.",
    ),
    phrase(
        "mixed-formats",
        "Can one query join SQL, CSV and JSON sources?",
        "Under Settings, “Source formats” is mixed. Watch what Portfolio DB and Feed B send, and \
         what the engine makes of it.",
    ),
    phrase(
        "csv-file",
        "Does pushdown work on a CSV file?",
        "Under Settings, “Source formats” is mixed. Watch the reply of Portfolio DB, then choose \
         same and compare the number of rows.",
    ),
    phrase(
        "changed-unit",
        "What if a feed switches from dollars to cents?",
        "Under Settings, “Source formats” is changed. No node fails and no message is lost. Follow \
         the price of SAGE from Feed B to the manager's screen.",
    ),
];

/// Headings for groups of experiments, each keyed by the id of the group's first experiment.
pub const TOPICS: &[Phrase] = &[
    phrase("stale-replica", "Stale data", "A replica falls behind, and a bound keeps it out."),
    phrase("in-place", "Copy or fetch", "A central copy against reading the sources each time."),
    phrase("at-once", "Faster queries", "Parallel sub-queries, pushdown and caching save time."),
    phrase("fail-over", "A source is down", "Another node answers, or the result is partial."),
    phrase("only-needed", "Skipping sources", "The catalog lists which source has which rows."),
    phrase("tail", "Slow sources and heavy load", "Hedged requests and more workers cut waiting."),
    phrase("few-rows", "Joining two sources", "The planner picks the cheaper way to join."),
    phrase("apart", "Prices from different moments", "Sources share no common snapshot."),
    phrase("count-once", "Broken rules", "Each run leaves out one line of the algorithm."),
    phrase("mixed-formats", "Unlike sources", "Sources differ in format, abilities and units."),
];

/// The parameter sweeps, each with a hint on what to watch.
pub const SWEEPS: &[Phrase] = &[
    phrase(
        "sources",
        "What more sources cost",
        "Sub-queries that run at once take as long as the longest, which grows like the logarithm \
         of their number. One after another they take the sum. Hedging shortens the longest.",
    ),
    phrase(
        "pushdown",
        "What pushdown saves",
        "With pushdown a source groups its rows and sends one for every symbol. Without it, every \
         row of the table is sent.",
    ),
    phrase(
        "cache",
        "What a cache gains, and how old its rows are",
        "The longer rows may be reused, the sooner results come and the older they are. A \
         freshness bound limits their age.",
    ),
    phrase(
        "workers",
        "How many workers keep the sources busy",
        "60 queries are sent at once. More workers help until a replica works without a pause. \
         From then on only another replica helps.",
    ),
];
