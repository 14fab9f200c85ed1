//! The ids of the pseudocode lines, and the rules that `off` and `mistake` can switch off. Each
//! rule names the guarantee that it protects, the reason for it, and an example run.

use crate::checks::guarantees::{
    BOUND, EQUAL, FORWARD, FRESH, MISSING_REPORTED, MOMENT, ONCE, ORDER, TRACED, TRIED,
};
use crate::checks::model_checks::{CRASHES, PAUSE};
use crate::{Federation, Mistake, Moment};
use lesson::algorithm::rule_options;
use lesson::kit::tables::shortest_violation;
use lesson::{Rule, lines};
use pieces::rule;
use sim::Lines;

lines! {
    /// The named lines of the pseudocode. Exports and links list them in this order.
    pub enum Line {
        CopyTables = "copy-tables",
        ReadCopy = "read-copy",
        Split = "split",
        ProveFirst = "prove-first",
        PushDown = "push-down",
        FilterAboveLeftJoin = "filter-above-left-join",
        WaitForKeys = "wait-for-keys",
        UseCache = "use-cache",
        SendQuery = "send-query",
        AskOneMore = "ask-one-more",
        NoRows = "no-rows",
        NextReplica = "next-replica",
        IsMissing = "is-missing",
        CountOnce = "count-once",
        JoinRows = "join-rows",
        LimitAgain = "limit-again",
        SumAndCount = "sum-and-count",
        SayMissing = "say-missing",
        AgeOfData = "age-of-data",
        OneMoment = "one-moment",
        SendAnswer = "send-answer",
        OnQuery = "on-query",
        RejectOld = "reject-old",
        TimeAtSource = "time-at-source",
        NewPrices = "new-prices",
        SellOnce = "sell-once",
        OnlyForward = "only-forward",
    }
}

/// Returns the rules that are deliberately switched off, through either `off` or `mistake`.
pub(crate) fn broken_rules(it: &Federation) -> Lines {
    it.off.with(match it.mistake {
        Mistake::None => Lines::NONE,
        Mistake::Double => Line::CountOnce.into(),
        Mistake::Silent => Line::SayMissing.into(),
        Mistake::Prune => Line::ProveFirst.into(),
        Mistake::AgeOfRequest => Line::AgeOfData.into(),
        Mistake::LimitOnce => Line::LimitAgain.into(),
        Mistake::Averages => Line::SumAndCount.into(),
        Mistake::Moments => Line::OneMoment.into(),
    })
}

/// Returns the lines that are switched off. Besides the broken rules, `reject-old` is off unless
/// the settings limit the data's age or ask for prices of one moment.
pub(crate) fn switched_off(it: &Federation) -> Lines {
    let has_bound = it.freshness.is_some() || it.cut == Moment::Common;
    broken_rules(it).with(if has_bound { Lines::NONE } else { Line::RejectOld.into() })
}

/// The values that `off` accepts in a link.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

/// Every line that can be switched off, in listing order.
pub(crate) static RULES: [Rule; 13] = [
    Rule {
        off: Some(("mistake", "prune")),
        ..rule(
            "prove-first",
            EQUAL,
            "A source may be skipped only with a proof that it has none of the rows, and an old \
             catalog proves nothing.",
            "catalog=stale&client=3&join=bind&latency=constant&skip=all&do=2s.ask.M",
        )
    },
    rule(
        "filter-above-left-join",
        EQUAL,
        "A left join keeps rows without a partner. If it ran after the filter, rows whose partner \
         was filtered out would stay in the result (Galindo-Legaria and Rosenthal 1997).",
        "query=sectors&sector=banks&latency=constant&skip=all&do=2s.ask.M",
    ),
    rule(
        "next-replica",
        TRIED,
        "A query over several sources fails as soon as one of them does, so it needs a second way \
         to each.",
        "latency=constant&skip=all&do=1.9s.crash.FB2~2s.ask.M",
    ),
    Rule {
        off: Some(("mistake", "double")),
        check: shortest_violation(
            "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&off=count-once",
            &["ask.M"],
            PAUSE,
            ONCE,
            17,
        ),
        ..rule(
            "count-once",
            ONCE,
            "A sub-query that is sent twice brings its rows twice, so only the first may count, as \
             with the backup tasks of MapReduce (Dean and Ghemawat 2004).",
            "hedge=p95&execution=sequential&join=hash&latency=constant&skip=all&\
             do=1s.slow.FB2.10~1s.speed.R2.10~2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "limit-once")),
        ..rule(
            "limit-again",
            EQUAL,
            "Each source sends its own first rows, and together these are too many. Trino applies \
             a limit again unless the source guarantees it (pull request 7490, 2021).",
            "query=largest&sources=5&latency=constant&skip=all&do=2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "averages")),
        ..rule(
            "sum-and-count",
            EQUAL,
            "An average cannot be averaged, but its sum and its count can be added (Gray and \
             others 1997).",
            "query=crowded&sources=5&latency=constant&skip=all&do=2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "silent")),
        check: shortest_violation(
            "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&off=say-missing",
            &["ask.M"],
            CRASHES,
            MISSING_REPORTED,
            13,
        ),
        ..rule(
            "say-missing",
            MISSING_REPORTED,
            "A partial sum is a wrong number unless it says so. Elasticsearch returns partial \
             results by default, and lists the shards that failed.",
            "replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "age-of-request")),
        ..rule(
            "age-of-data",
            BOUND,
            "Rows may be old when they arrive, so counting their age from the arrival makes them \
             look fresh. HTTP caches avoid this too (Fielding, Nottingham and Reschke 2022).",
            "freshness=2s&cache=10s&latency=constant&skip=all&do=2s.ask.M~3.5s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "moments")),
        ..rule(
            "one-moment",
            MOMENT,
            "Without this check, every result claims prices from one moment. Prices from different \
             moments can add up to a value that never existed (Guo and others 2004).",
            "latency=constant",
        )
    },
    Rule {
        enabling_setting: Some(("freshness", "3s")),
        ..rule(
            "reject-old",
            FRESH,
            "A replica that hears nothing does not know that it is behind. Only a bound on the age \
             of its data makes it reject a sub-query.",
            "freshness=3s&latency=constant",
        )
    },
    rule(
        "time-at-source",
        TRACED,
        "Only the source knows how old its data is. If it does not say, old rows look new.",
        "latency=constant&skip=all&do=2s.cut.FB1-FB2~4s.ask.M",
    ),
    rule(
        "sell-once",
        ORDER,
        "Networks deliver messages twice, so an order needs a number that the exchange remembers.",
        "latency=constant&skip=all&do=0.dup.M-FB1.1~2s.ask.M~3s.sell.M.FB1",
    ),
    rule(
        "only-forward",
        FORWARD,
        "Messages overtake each other. Without this line a replica shows a price, and then an \
         older one.",
        "latency=constant&skip=all&do=0.delay.FB1-FB2.1.3s~5s.ask.M",
    ),
];
