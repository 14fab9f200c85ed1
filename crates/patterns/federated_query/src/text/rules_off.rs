//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "prove-first",
        title: "The engine trusts an outdated catalog",
        text: "The engine's catalog lists which source holds which rows. The engine now skips \
               sources by that list, even if it is outdated. That does harm only if rows have \
               since moved to a skipped source: the result silently lacks them.",
    },
    RuleOffText {
        line: "filter-above-left-join",
        title: "The engine filters before a left join",
        text: "A left join keeps rows that have no partner. The engine now filters the partners \
               before that join, instead of the result after it. Rows that the filter should \
               remove then stay in the result.",
    },
    RuleOffText {
        line: "next-replica",
        title: "The engine asks only one machine per source",
        text: "If a replica stays silent or says that its data is too old, the engine gives up on \
               that source instead of asking another machine. The result then lacks the source. \
               While every replica returns rows, nothing changes.",
    },
    RuleOffText {
        line: "count-once",
        title: "Rows from a second machine count again",
        text: "If two machines of a source answer the same sub-query, both sets of rows now count, \
               and totals come out too high. That happens only with hedging, where a second \
               machine is asked while the first is still awaited.",
    },
    RuleOffText {
        line: "limit-again",
        title: "A merged ranking is not cut to length",
        text: "Each source sends its own top rows, and the result keeps them all. If several \
               sources contribute, the manager gets more rows than she asked for.",
    },
    RuleOffText {
        line: "sum-and-count",
        title: "The sources' averages are averaged",
        text: "The result takes the average of the sources' averages, instead of dividing their \
               total by their count. That is wrong if the sources have different numbers of rows.",
    },
    RuleOffText {
        line: "say-missing",
        title: "A result does not name missing sources",
        text: "If a source gives no rows, the result leaves it out without a warning. The manager \
               then takes a partial total for the whole. While the rows of every source are there, \
               nothing changes.",
    },
    RuleOffText {
        line: "age-of-data",
        title: "The bound counts age from the rows' arrival",
        text: "A result is now checked against the freshness bound by when its rows arrived, not \
               by their true age. That matters only if a bound is set, and rows outgrow it after \
               leaving their source, as in a cache: they get no warning.",
    },
    RuleOffText {
        line: "one-moment",
        title: "Every result claims prices of one moment",
        text: "Nobody checks whether the feeds' prices were current at the same time. The prices \
               stay the same. But if one feed lags behind another, the result no longer reports \
               that its total mixes different moments.",
    },
    RuleOffText {
        line: "reject-old",
        title: "A replica answers however old its data is",
        text: "A replica no longer refuses a sub-query when its data is too old. If it has missed \
               updates, the engine gets old prices, and does not turn to the primary for newer \
               ones.",
    },
    RuleOffText {
        line: "time-at-source",
        title: "A source stamps all its rows as new",
        text: "A source stamps rows with the time of its reply, not the time when they were last \
               current. For a primary, those are nearly the same. But old prices from a lagging \
               replica now look fresh to the manager.",
    },
    RuleOffText {
        line: "sell-once",
        title: "A feed carries out a repeated sale again",
        text: "A feed no longer checks whether it has seen a sell order before. The manager sends \
               each order once, so this does harm only if the network duplicates it: her shares \
               are then sold twice.",
    },
    RuleOffText {
        line: "only-forward",
        title: "A replica accepts an older update",
        text: "A replica applies every update, even one that is older than its data. That does \
               harm only if one update overtakes another in the network: the replica then goes \
               back to older prices.",
    },
];
