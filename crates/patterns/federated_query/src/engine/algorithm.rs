//! The ids of the pseudocode lines, and the rules that `off` and `mistake` can switch off. Each
//! rule names the guarantee that it protects and an example run. The reasons for the rules are in
//! `text/rules.rs`.

use crate::checks::guarantees::{
    BOUND, EQUAL, FORWARD, FRESH, MISSING_REPORTED, MOMENT, ONCE, ORDER, TRACED, TRIED,
};
use crate::checks::model_checks::{CRASHES, PAUSE};
use crate::kit::tables::{Rules, shortest};
use crate::lesson::algorithm::rule_options;
use crate::lesson::{Rule, lines};
use crate::sim::Lines;
use crate::{Federation, Mistake, Moment, text};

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

const WHY: Rules = Rules(text::RULES);

/// Every line that can be switched off, in listing order.
pub(crate) static RULES: [Rule; 13] = [
    Rule {
        off: Some(("mistake", "prune")),
        ..WHY.rule(
            "prove-first",
            EQUAL,
            "catalog=stale&client=3&join=bind&latency=constant&skip=all&do=2s.ask.M",
        )
    },
    WHY.rule(
        "filter-above-left-join",
        EQUAL,
        "query=sectors&sector=banks&latency=constant&skip=all&do=2s.ask.M",
    ),
    WHY.rule("next-replica", TRIED, "latency=constant&skip=all&do=1.9s.crash.FB2~2s.ask.M"),
    Rule {
        off: Some(("mistake", "double")),
        check: shortest(
            "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&off=count-once",
            &["ask.M"],
            PAUSE,
            ONCE,
            17,
        ),
        ..WHY.rule(
            "count-once",
            ONCE,
            "hedge=p95&execution=sequential&join=hash&latency=constant&skip=all&\
             do=1s.slow.FB2.10~1s.speed.R2.10~2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "limit-once")),
        ..WHY.rule(
            "limit-again",
            EQUAL,
            "query=largest&sources=5&latency=constant&skip=all&do=2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "averages")),
        ..WHY.rule(
            "sum-and-count",
            EQUAL,
            "query=crowded&sources=5&latency=constant&skip=all&do=2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "silent")),
        check: shortest(
            "rows=10&sources=2&work=100ms&timeout=200ms&tick=10s&join=bind&off=say-missing",
            &["ask.M"],
            CRASHES,
            MISSING_REPORTED,
            13,
        ),
        ..WHY.rule(
            "say-missing",
            MISSING_REPORTED,
            "replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "age-of-request")),
        ..WHY.rule(
            "age-of-data",
            BOUND,
            "freshness=2s&cache=10s&latency=constant&skip=all&do=2s.ask.M~3.5s.ask.M",
        )
    },
    Rule {
        off: Some(("mistake", "moments")),
        ..WHY.rule("one-moment", MOMENT, "latency=constant")
    },
    Rule {
        on: Some(("freshness", "3s")),
        ..WHY.rule("reject-old", FRESH, "freshness=3s&latency=constant")
    },
    WHY.rule("time-at-source", TRACED, "latency=constant&skip=all&do=2s.cut.FB1-FB2~4s.ask.M"),
    WHY.rule(
        "sell-once",
        ORDER,
        "latency=constant&skip=all&do=0.dup.M-FB1.1~2s.ask.M~3s.sell.M.FB1",
    ),
    WHY.rule("only-forward", FORWARD, "latency=constant&skip=all&do=0.delay.FB1-FB2.1.3s~5s.ask.M"),
];
