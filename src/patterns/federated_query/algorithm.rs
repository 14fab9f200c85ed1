//! The listing beside the run: the lines that the engine asks for, and which of them are rules.

use super::engine::COPY_EVERY;
use super::guarantees::{
    BOUND, CRASHES, EQUAL, FORWARD, MOMENT, ONCE, ORDER, PAUSE, SAID, TRACED, TRIED, YOUNG,
};
use super::text::{self, short};
use super::{Execution, Federation, Hedge, Mistake, Moment};
use crate::lesson::algorithm::words;
use crate::lesson::{Algorithm, Rule, Switch, lines};
use crate::patterns::kit::tables::{Rules, shortest};
use crate::sim::Lines;

lines! {
    /// The lines of the listing, from top to bottom.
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

/// The first two lines take the place of the next ones when there is a central copy.
const LISTING: &str = "\
Engine: answers one query from many sources
 1    periodically: copy all tables
 2    on ASK: read the rows in my copy
 1    on ASK: split the query by source
 2  ●   skip a source only if it has no rows
 3      push filters, sums and limits down
 3a ●   filter above a left join, not below
 3b     first wait for the keys that it needs
 3c     use cached rows for up to {cache}
 4      send each QUERY to one replica
 4a     slower than usual: to one more replica
 5    no ROWS in {timeout}, or TOO OLD:
 6  ●   ask the next one, the original last
 7      none left: the source is missing
 8  ● on ROWS: count each source only once
 9    when all are in: join the rows
10  ●   keep only the first {top} of all rows
11  ●   average ← sum of sums ÷ sum of counts
12  ●   say which sources are missing
13  ●   say how old the data is
14  ●   say how far apart the prices are
15      send ANSWER
Source: an original or a replica of it
16    on QUERY, one after another: read rows
17  ○   data older than {freshness}: TOO OLD
18  ●   send ROWS and when they were true
Original: has new data first
19    every {tick}: new prices, send UPDATE
20  ● on SELL: sell each order only once
Replica: follows its original
21  ● on UPDATE: take over only newer data";

/// The listing under these settings.
pub(super) fn algorithm(it: &Federation) -> Algorithm {
    let mut listing = Algorithm::read::<Line>(LISTING, &RULES, switched_off(it), Lines::NONE);
    listing.reword(Line::CopyTables, &format!("every {}: copy all tables", short(COPY_EVERY)));
    if it.freshness.is_none() {
        listing.reword(Line::RejectOld, "data older than the bound: TOO OLD");
    }
    match (it.cut, it.execution) {
        (Moment::Common, _) => {
            let ago = format!("send QUERY for the rows of {} ago", short(it.back()));
            listing.reword(Line::SendQuery, &ago);
            listing.reword(Line::RejectOld, "that moment is not known yet: TOO OLD");
        }
        (Moment::Latest, Execution::Sequential) => {
            listing.reword(Line::SendQuery, "send one QUERY after another");
        }
        (Moment::Latest, Execution::Parallel) => {}
    }
    if it.replicas == 1 {
        listing.reword(Line::NewPrices, "every {tick}: new prices");
    }
    listing.without(idle(it))
}

/// The lines that mean nothing under these settings.
fn idle(it: &Federation) -> Lines {
    const OF_A_COPY: [Line; 2] = [Line::CopyTables, Line::ReadCopy];
    const OF_SUB_QUERIES: [Line; 12] = [
        Line::Split,
        Line::ProveFirst,
        Line::PushDown,
        Line::FilterAboveLeftJoin,
        Line::WaitForKeys,
        Line::UseCache,
        Line::SendQuery,
        Line::AskOneMore,
        Line::NoRows,
        Line::NextReplica,
        Line::IsMissing,
        Line::CountOnce,
    ];
    let copies = it.centralised == Switch::On;
    let is_replicated = it.replicas > 1;
    let needs_keys = it.split.parts.iter().any(|part| !part.needs.is_empty());
    let unless = [
        (it.pushdown == Switch::On, Line::PushDown),
        (it.filters_left_join(), Line::FilterAboveLeftJoin),
        (needs_keys, Line::WaitForKeys),
        (it.cache.is_some(), Line::UseCache),
        (is_replicated && it.hedge == Hedge::P95, Line::AskOneMore),
        (is_replicated, Line::NextReplica),
        (is_replicated, Line::OnlyForward),
        (it.is_limited_twice(), Line::LimitAgain),
        (it.averages_sources(), Line::SumAndCount),
        (it.query.compares_prices(it.sources.into()), Line::OneMoment),
        (!copies, Line::RejectOld),
        (it.is_sellable(), Line::SellOnce),
    ];
    let unless = unless.into_iter().filter(|(is_so, _)| !is_so).map(|(_, line)| line);
    let others: &[Line] = if copies { &OF_SUB_QUERIES } else { &OF_A_COPY };
    unless.chain(others.iter().copied()).fold(Lines::NONE, |all, line| all.with(line.into()))
}

/// The rules that are left out on purpose, by whatever words.
pub(super) fn broken(it: &Federation) -> Lines {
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

/// The lines that do not run under these settings.
pub(super) fn switched_off(it: &Federation) -> Lines {
    let has_bound = it.freshness.is_some() || it.cut == Moment::Common;
    broken(it).with(if has_bound { Lines::NONE } else { Line::RejectOld.into() })
}

/// The words of `off` in links.
pub(super) const WORDS: &[(&str, &str)] = &words(&RULES);

const WHY: Rules = Rules(text::RULES);

/// Every line that can be switched off, from top to bottom.
pub(super) static RULES: [Rule; 13] = [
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
            SAID,
            13,
        ),
        ..WHY.rule(
            "say-missing",
            SAID,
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
        ..WHY.rule("reject-old", YOUNG, "freshness=3s&latency=constant")
    },
    WHY.rule("time-at-source", TRACED, "latency=constant&skip=all&do=2s.cut.FB1-FB2~4s.ask.M"),
    WHY.rule(
        "sell-once",
        ORDER,
        "latency=constant&skip=all&do=0.dup.M-FB1.1~2s.ask.M~3s.sell.M.FB1",
    ),
    WHY.rule("only-forward", FORWARD, "latency=constant&skip=all&do=0.delay.FB1-FB2.1.3s~5s.ask.M"),
];
