//! The experiments and their headings, the parameter sweeps, and the defaults of the **Compare
//! settings** and **Many runs** panels.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments (prepared runs). Each demonstrates one of the pattern's numbered claims, or
/// breaks a rule with the setting `mistake`.
///
/// Timing, for reading the links below: with constant delays of 10 ms and a service time of 10 ms,
/// parallel sub-queries take 30 ms. Each primary sends an update every 2 s, the first at 0.4 s
/// (portfolios), 0.8 s (Feed A), 1.2 s (Feed B) or 1.6 s (analytics). The replicas receive each
/// update 300 ms later.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "stale-replica",
        "An old price in a result costs the manager money",
        "Watch the query at 6.4\u{a0}s. The replica of Feed B still has its prices from \
         1.2\u{a0}s. The manager trusts them and sells, but is paid 9% less.",
        "latency=constant",
    ),
    Experiment::claim(
        1,
        "bound",
        "A freshness bound keeps the stale replica out",
        "Watch the query at 6.4\u{a0}s. The replica rejects it, because its data is 5.2\u{a0}s \
         old, and the primary takes over. The sale brings what the result showed.",
        "freshness=3s&latency=constant",
    ),
    Experiment::claim(
        1,
        "bound-missing",
        "If only stale data is left, the source is missing",
        "Watch the second result. The primary of Feed B is down, and the data of its replica is \
         too old. So Feed B is named as missing, and there is no price to sell at.",
        "freshness=3s&latency=constant&do=6s.crash.FB1",
    ),
    Experiment::claim(
        2,
        "in-place",
        "A query moves only the rows that it needs",
        "Nothing was copied before the query at 14\u{a0}s. Open Plan, under Algorithm, to see how \
         few bytes each source sends.",
        "latency=constant&skip=all&do=14s.ask.M",
    ),
    Experiment::claim(
        2,
        "central-copy",
        "A central copy is faster, but its data is older",
        "The engine copied all tables at 10\u{a0}s. Watch the query at 14\u{a0}s: the result is \
         there at once, but its prices are several seconds older.",
        "centralised=on&latency=constant&skip=all&do=14s.ask.M",
    ),
    Experiment::claim(
        3,
        "at-once",
        "Queried at once, four sources take as long as the slowest",
        "Watch the four sub-queries leave together. The result is ready as soon as the slowest \
         source has answered.",
        "join=hash&latency=constant&service=exponential&rows=40&workload=probe",
    ),
    Experiment::claim(
        3,
        "in-turn",
        "Queried in turn, four sources take the sum of their times",
        "Watch the four sub-queries leave one by one. Each waits until the one before it is done.",
        "join=hash&execution=sequential&latency=constant&service=exponential&rows=40&\
         workload=probe",
    ),
    Experiment::claim(
        4,
        "pushdown",
        "Sources that add up first send far fewer bytes",
        "The database groups its rows and sends only the top 5. Watch how few rows come back.",
        "query=crowded&rows=2000&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        4,
        "whole-tables",
        "Without pushdown, whole tables travel to the engine",
        "The result is the same as with pushdown, but the engine gets every row and has to group \
         and sort them itself.",
        "query=crowded&rows=2000&pushdown=off&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        5,
        "cache",
        "A cached result is there at once, but it is older",
        "Watch the query at 7\u{a0}s. It goes to no source, so its prices are those of the first \
         result.",
        "cache=10s&latency=constant&skip=all&do=2s.ask.M~7s.ask.M",
    ),
    Experiment::claim(
        5,
        "cache-bound",
        "A freshness bound limits how old cached rows may be",
        "Watch the query at 7\u{a0}s. The cached rows are too old for a bound of 3\u{a0}s, so the \
         sources are queried again.",
        "cache=10s&freshness=3s&latency=constant&skip=all&do=2s.ask.M~7s.ask.M",
    ),
    Experiment::claim(
        6,
        "fail-over",
        "When a replica is down, the primary takes over",
        "The replica of Feed B is down. After the timeout of 500\u{a0}ms the engine asks the \
         primary, so the result is complete and half a second late.",
        "latency=constant&skip=all&do=1.9s.crash.FB2~2s.ask.M",
    ),
    Experiment::claim(
        6,
        "partial",
        "Without a replica, the result is partial and says so",
        "Feed B is down and has no replica. Watch the result: it arrives all the same and names \
         Feed B as missing.",
        "replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M",
    ),
    Experiment::claim(
        7,
        "only-needed",
        "The catalog proves which sources are not needed",
        "Clients are spread over three portfolio databases. The catalog lists what each one has. \
         Client 1 is in the first, so the other two are not queried.",
        "sources=6&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        7,
        "stale-catalog",
        "A stale catalog proves nothing, so all sources are queried",
        "The engine knows that its catalog is out of date. Watch the query at 2\u{a0}s: it goes to \
         all three portfolio databases.",
        "sources=6&catalog=stale&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        8,
        "tail",
        "If 1 sub-query in 50 is slow, 1 result in 13 is slow",
        "A result needs four sub-queries and waits for the slowest. Look at the slowest results \
         under Measure, with other seeds.",
        "join=hash&service=tail&latency=constant&rows=40&workload=probe&asks=100",
    ),
    Experiment::claim(
        8,
        "hedged",
        "Sending slow sub-queries twice cuts the longest waits",
        "A sub-query that takes longer than 95 of 100 others also goes to another node, and the \
         first rows count. Watch Feed B at 2.76\u{a0}s, where the primary is asked as well.",
        "join=hash&service=tail&hedge=p95&latency=constant&rows=40&workload=probe&asks=100",
    ),
    Experiment::claim(
        9,
        "one-worker",
        "With one worker, queries wait while sources work",
        "40 queries are sent at once, and a worker takes one at a time. Look at the results per \
         second under Measure, with other seeds.",
        "workload=burst&latency=constant&join=hash",
    ),
    Experiment::claim(
        9,
        "four-workers",
        "Four workers more than double the results per second",
        "The manager sends 40 queries at once, which take 1.2\u{a0}s with one worker. Watch the \
         replicas: while the rows of one query travel, they already work on the next.",
        "workload=burst&latency=constant&join=hash&workers=4",
    ),
    Experiment::claim(
        9,
        "eight-workers",
        "Eight workers do not help, because the sources are busy",
        "The manager sends 40 queries at once. Watch the queues at the replicas: 4 workers already \
         keep them busy, so the sub-queries of the other 4 only wait there.",
        "workload=burst&latency=constant&join=hash&workers=8",
    ),
    Experiment::claim(
        10,
        "few-rows",
        "With few rows, both sides of a join are fetched at once",
        "Watch all sub-queries leave together. Another round trip would cost more than the rows \
         that it saves.",
        "query=limits&rows=50&delay=2ms&work=2ms&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        10,
        "many-rows",
        "With many rows, the keys of one side are sent first",
        "Watch the engine ask Portfolio DB only after Analytics has answered. Sending all holdings \
         would take longer than another round trip.",
        "query=limits&rows=10000&delay=2ms&work=2ms&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        11,
        "apart",
        "The prices in a result come from different moments",
        "Feed A had new prices at 4.8\u{a0}s and Feed B at 5.2\u{a0}s. Look at the rows of the \
         result in Plan, under Algorithm: the column as_of has both times.",
        "latency=constant&skip=all&do=6s.ask.M",
    ),
    Experiment::claim(
        11,
        "common-moment",
        "All prices can be from one moment, but then they are older",
        "Every source reads its data as it was 2.3\u{a0}s before the query, because all replicas \
         have that by now. Watch the result: its prices are from one moment, but they are older.",
        "moment=common&latency=constant&skip=all&do=6s.ask.M",
    ),
    Experiment::mistake(
        "count-once",
        "Broken rule: one source counts twice",
        "The replica of Feed B is slow, so the primary gets the sub-query as well. The rows of \
         both are counted. Look at the guarantees that break.",
        "mistake=double&hedge=p95&execution=sequential&join=hash&latency=constant&skip=all&\
         do=1s.slow.FB2.10~1s.speed.R2.10~2s.ask.M",
    ),
    Experiment::mistake(
        "say-missing",
        "Broken rule: a missing source is not named",
        "Feed B is down. The result looks complete, but it lacks every share that is traded there.",
        "mistake=silent&replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M",
    ),
    Experiment::mistake(
        "prove-first",
        "Broken rule: a stale catalog is trusted",
        "Some shares have moved from Feed B to Feed A, and the old catalog does not list them \
         there. So Feed A is not asked for them, and they are missing from the result.",
        "mistake=prune&catalog=stale&client=3&join=bind&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::mistake(
        "age-of-data",
        "Broken rule: age counts from the arrival of the rows",
        "Watch the query at 3.5\u{a0}s. The cached rows came 1.5\u{a0}s ago, so they count as \
         fresh. But they were already old when they came.",
        "mistake=age-of-request&freshness=2s&cache=10s&latency=constant&skip=all&\
         do=2s.ask.M~3.5s.ask.M",
    ),
    Experiment::mistake(
        "limit-again",
        "Broken rule: the engine does not apply the limit again",
        "Each of two portfolio databases sends its 5 largest positions. The result should have 5 \
         rows, and it has 10.",
        "mistake=limit-once&query=largest&sources=5&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::mistake(
        "sum-and-count",
        "Broken rule: averages are averaged",
        "One database may have many holdings of a share and another only a few, but both averages \
         have the same weight in the result.",
        "mistake=averages&query=crowded&sources=5&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::mistake(
        "one-moment",
        "Broken rule: all prices are said to be from the same moment",
        "Watch the second result, at 6.4\u{a0}s. It claims prices from the same moment, but those \
         of Feed B are from 1.2\u{a0}s and those of Feed A from 4.8\u{a0}s.",
        "mistake=moments&latency=constant",
    ),
    Experiment::claim(
        12,
        "mixed-formats",
        "Can one query join SQL, CSV and JSON sources?",
        "Portfolio DB is a CSV file here, and Feed B is a JSON API. Watch what they send, and what \
         the engine makes of it.",
        "formats=mixed&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        12,
        "csv-file",
        "Does pushdown work on a CSV file?",
        "With pushdown, a source filters and groups its rows before it sends them. Watch how many \
         rows Portfolio DB sends. To compare with a SQL database, change “Source formats” to \
         all SQL under Settings.",
        "formats=mixed&query=crowded&latency=constant&skip=all&do=2s.ask.M",
    ),
    Experiment::claim(
        12,
        "changed-unit",
        "What if a feed switches from dollars to cents?",
        "Feed B now quotes its prices in cents. No node fails and no message is lost. Follow the \
         price of SAGE from Feed B to the manager's screen.",
        "formats=changed&latency=constant&skip=all&do=2s.ask.M",
    ),
];

/// Headings for groups of experiments, each keyed by the id of the group's first experiment.
pub(crate) const TOPICS: &[Phrase] = &[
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

/// The parameter sweeps. Each varies one setting, such as the number of sources, and plots metrics.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "sources",
        title: "What more sources cost",
        watch: "Sub-queries that run at once take as long as the longest, which grows like the \
                logarithm of their number. One after another they take the sum. Hedging shortens \
                the longest.",
        claim_number: 3,
        base_query: "query=sectors&join=hash&latency=constant&delay=1ms&service=exponential&\
               rows=40&workload=probe&asks=40",
        over: "sources",
        values: &["4", "5", "6", "7", "8"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "one after another", link: "execution=sequential" },
            Setting { name: "at once", link: "" },
            Setting { name: "at once, hedged", link: "hedge=p95" },
        ],
        plots: &[Plot::of("latency_ms")],
        seeds: 20,
    },
    Sweep {
        name: "pushdown",
        title: "What pushdown saves",
        watch: "With pushdown a source groups its rows and sends one for every symbol. Without it, \
                every row of the table is sent.",
        claim_number: 4,
        base_query: "query=crowded&latency=constant&skip=all&do=2s.ask.M",
        over: "rows",
        values: &["20", "50", "100", "200", "500", "1000", "2000", "5000"],
        x_scale: AxisScale::Log,
        declared_series: &[
            Setting { name: "without", link: "pushdown=off" },
            Setting { name: "with pushdown", link: "" },
        ],
        plots: &[Plot::of("bytes").logarithmic()],
        seeds: 10,
    },
    Sweep {
        name: "cache",
        title: "What a cache gains, and how old its rows are",
        watch: "The longer rows may be reused, the sooner results come and the older they are. A \
                freshness bound limits their age.",
        claim_number: 5,
        base_query: "latency=constant&rows=40&workload=probe&asks=100",
        over: "cache",
        values: &["100ms", "500ms", "1s", "2s", "4s", "8s"],
        x_scale: AxisScale::Log,
        declared_series: &[
            Setting { name: "any age", link: "" },
            Setting { name: "no older than 3 s", link: "freshness=3s" },
        ],
        plots: &[Plot::of("age_ms"), Plot::of("latency_ms")],
        seeds: 10,
    },
    Sweep {
        name: "workers",
        title: "How many workers keep the sources busy",
        watch: "60 queries are sent at once. More workers help until a replica works without a \
                pause. From then on only another replica helps.",
        claim_number: 9,
        base_query: "latency=constant&join=hash&service=exponential&rows=40&workload=burst&asks=60",
        over: "workers",
        values: &["1", "2", "3", "4", "5", "6", "7", "8"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "one replica", link: "" },
            Setting { name: "two replicas in turn", link: "replicas=3" },
        ],
        plots: &[Plot::of("per_second")],
        seeds: 20,
    },
];

/// The defaults of **Compare settings** and **Many runs**: the setting to compare, and the workload
/// to measure.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("execution"), many_runs_query: "workload=probe" };
