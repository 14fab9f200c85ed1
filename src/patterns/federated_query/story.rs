//! Defines the story that accompanies a run. The story consists of short captions, called story
//! parts. This file has each part's trigger, the scripted interventions, and the questions that ask
//! the learner to predict what happens next.
//!
//! A story part is triggered by what happens in the run, not by the script, so the story can
//! narrate any run. The wording is in `text`.

use super::algorithm::broken_rules;
use super::answer::{Answer, Consistency};
use super::cast::{ENGINE, MANAGER};
use super::engine::FinishedQuery;
use super::guarantees::{check_snapshot, current_violation};
use super::message::{Command, Message, Note, Why};
use super::relation::Name;
use super::text::{self, CatalogState, CopyCoverage, Parallelism, PriceConsistency, ResultFacts};
use super::{Execution, Federation, Hedge, Known, Line, Moment, Workload};
use crate::lesson::{AlternateAnswer, Beat, Cue, Switch};
use crate::patterns::kit::story::part;
use crate::patterns::kit::tables::when;
use crate::sim::{DeliveryStatus, Event, Fault, Intervention, Lines, NodeId, Outcome, Span, Time};

pub(super) type Now<'m> = crate::lesson::Moment<'m, Federation>;

/// The price change in percent that happens while the replica is cut off.
const FALL: i32 = -8;

/// Returns the default script. Its times are in tenths of the update interval.
///
/// The manager sends a query. Then the last feed's primary is cut off from its replicas, and its
/// prices fall. She queries again and sells based on the result. Finally the connection heals, and
/// she queries once more.
pub(super) fn script(it: &Federation) -> Vec<Cue<Federation>> {
    if it.workload != Workload::Story {
        return Vec::new();
    }
    let at = |tenths: u64, act| Cue::at(Time(it.tick.0 * tenths / 10), act);
    let ask = || Intervention::Command(MANAGER, Command::Ask);
    let feed = it.last_feed();
    let primary = it.replica(feed, 0);
    let replicas = (1..it.replicas).map(|replica| it.replica(feed, replica));
    let links: Vec<(NodeId, NodeId)> = replicas.map(|replica| (primary, replica)).collect();
    let mut cues = vec![at(10, ask())];
    if !it.reads_prices() {
        return cues;
    }
    if !links.is_empty() {
        cues.push(at(14, Intervention::Fault(Fault::Cut(links))));
    }
    cues.extend([at(19, Intervention::Command(primary, Command::Tick(FALL))), at(32, ask())]);
    if it.is_sellable() {
        cues.push(at(36, Intervention::Command(MANAGER, Command::Sell(primary))));
    }
    cues.extend([at(38, Intervention::Fault(Fault::Heal)), at(44, ask())]);
    cues
}

/// Returns the story parts that can occur under these settings.
pub(super) fn parts(it: &Federation) -> Vec<Beat<Federation>> {
    let is_central = it.centralised == Switch::On;
    let mut all = Vec::new();
    if is_central {
        all.push(part("copied", copied));
    }
    all.push(part("query", query));
    if is_central {
        all.push(part("from-copy", from_copy));
    } else {
        all.push(part("split", split).asking(
            text::IS_IT_FASTER,
            has_several_sub_queries,
            is_faster,
        ));
    }
    if it.workload == Workload::Burst {
        all.push(part("queue", queue));
    }
    if !is_central {
        all.extend(fallback_parts(it));
    }
    all.push(part("result", result));
    if !broken_rules(it).is_empty() {
        all.push(part("rule-off", rule_off));
    }
    match it.workload {
        Workload::Story if it.reads_prices() => all.extend(market_parts(it)),
        Workload::Story => {}
        Workload::Probe | Workload::Burst => all.push(part("all-results", all_results)),
    }
    all
}

/// Returns the story parts for cache hits, rejections, hedging, failover and missing sources.
fn fallback_parts(it: &Federation) -> Vec<Beat<Federation>> {
    let is_replicated = it.replicas > 1;
    let mut all = Vec::new();
    if it.cache.is_some() {
        all.push(part("cache", uses_cache));
    }
    if it.freshness.is_some() || it.cut == Moment::Common {
        all.push(part("rejects", rejects));
    }
    if it.hedge == Hedge::P95 && is_replicated {
        let hedge = part("hedge", hedges);
        // Ask the question "whose rows count?" only if the `count-once` rule is on. With the rule
        // off, the answer depends on timing, because the result may be computed before the second
        // reply arrives.
        all.push(match it.is_enabled(Line::CountOnce) {
            true => hedge.asking(text::WHOSE_ROWS, |_| true, whose_rows),
            false => hedge,
        });
    }
    if is_replicated {
        all.push(part("next-replica", next_replica));
        all.push(match it.is_enabled(Line::CountOnce) {
            true => part("late", late_reply),
            false => part("doubled", counted_twice),
        });
    }
    all.push(part("missing", missing));
    all
}

/// Returns the story parts about price changes and the sale.
fn market_parts(it: &Federation) -> Vec<Beat<Federation>> {
    let (is_replicated, is_sellable) = (it.replicas > 1, it.is_sellable());
    let mut all = Vec::new();
    if is_replicated {
        let lost = part("update-lost", update_lost);
        all.push(lost.asking(text::NEXT_RESULT_QUESTION, reads_from_sources, next_result_answer));
    }
    all.push(part("jump", jump));
    all.push(part("old-prices", old_prices));
    if is_sellable {
        all.push(part("sells", sells).asking(text::SALE_QUESTION, something_is_sold, sale_answer));
        all.push(part("pays", pays));
    }
    if is_replicated {
        all.push(part("catches-up", catches_up));
    }
    if is_sellable {
        all.push(part("again", result_after_sale));
    }
    all
}

/// Runs in which a prediction question has a different answer than in the default story. Each link
/// opens at the event where the question is asked.
pub(super) const ELSEWHERE: &[AlternateAnswer] = &[
    when("split", 1, "execution=sequential&at=10"),
    when("hedge", 2, "hedge=p95&skip=all&do=1.9s.crash.FB2~1.95s.crash.FB1~2s.ask.M&at=23"),
    when("update-lost", 1, "freshness=3s&at=30"),
    when("update-lost", 2, "freshness=3s&do=6s.crash.FB1&at=30"),
    when("sells", 0, "freshness=3s&at=64"),
    when("sells", 2, "skip=3&do=3.8s.tick.FB1.8&at=62"),
];

// Helpers for inspecting the current event.

/// Returns the first value that `select` produces for the current event's notes.
fn note<'m, T>(now: &Now<'m>, select: impl Fn(NodeId, &'m Note) -> Option<T>) -> Option<T> {
    now.notes().find_map(|(who, note)| select(who, note))
}

/// Returns the result that the engine computed in this event.
fn computed_result<'m>(now: &Now<'m>) -> Option<&'m Answer> {
    note(now, |_, note| match note {
        Note::Answered { answer } => Some(&**answer),
        _ => None,
    })
}

/// Returns the result that the manager received in this event.
fn received_result<'m>(now: &Now<'m>) -> Option<&'m Answer> {
    note(now, |_, note| match note {
        Note::Received { answer, .. } => Some(&**answer),
        _ => None,
    })
}

// A query and its plan.

fn copied(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::Copied { bytes, missing } => Some(text::copied(*bytes, &now.protocol.names(missing))),
        _ => None,
    })
}

fn query(now: &Now) -> Option<String> {
    note(now, |_, note| matches!(note, Note::Asked { .. }).then_some(()))?;
    let it = now.protocol;
    let tables = it.split.plan.query.tables();
    let holders = |table: &str| -> Vec<u8> {
        it.all_sources().filter(|source| it.has_table(*source, table)).collect()
    };
    let mut locations: Vec<text::TableLocation> = Vec::new();
    for table in &tables {
        let (content, sources) = (text::content(table), it.names(&holders(table)));
        match locations.iter_mut().find(|(_, same)| *same == sources) {
            Some((contents, _)) => contents.push(content),
            None => locations.push((vec![content], sources)),
        }
    }
    let coverage = match it.centralised {
        Switch::Off => CopyCoverage::NoCopy,
        Switch::On => {
            let copies = &now.world.node(ENGINE).engine()?.copies;
            let is_copied = |table: &Name| {
                holders(table).iter().all(|source| copies.contains_key(&(*source, table.clone())))
            };
            if tables.iter().all(is_copied) {
                CopyCoverage::Complete
            } else {
                CopyCoverage::Partial
            }
        }
    };
    Some(text::query(&text::question_text(&it.question), &locations, coverage))
}

/// Returns the number of the query that a worker has just taken.
fn planned(now: &Now) -> Option<u32> {
    note(now, |_, note| match note {
        Note::Planned { number, .. } => Some(*number),
        _ => None,
    })
}

fn split(now: &Now) -> Option<String> {
    planned(now)?;
    let it = now.protocol;
    Some(text::split(&text::SplitFacts {
        count: it.split.parts.len(),
        queried: &it.names(&it.split.queried),
        pruned: &it.names(&it.split.pruned),
        has_pushdown: it.pushdown == Switch::On,
        catalog: match (it.catalog, it.is_enabled(Line::ProveFirst)) {
            (Known::Fresh, _) => CatalogState::Fresh,
            (Known::Stale, true) => CatalogState::Stale,
            (Known::Stale, false) => CatalogState::Trusted,
        },
    }))
}

fn from_copy(now: &Now) -> Option<String> {
    // Narrate only a query that is planned and answered within this step. Compare the query
    // numbers, because a step may also finish one query and plan the next.
    let is_planned = |of: u32| {
        now.notes().any(|(_, note)| matches!(note, Note::Planned { number, .. } if *number == of))
    };
    note(now, |_, note| match note {
        Note::Answered { answer } => is_planned(answer.number).then(|| text::FROM_COPY.to_string()),
        _ => None,
    })
}

fn queue(now: &Now) -> Option<String> {
    now.notes().next()?;
    let waiting = now.world.node(ENGINE).engine()?.queue.len();
    (waiting > 0).then(|| text::queue(now.protocol.workers, waiting))
}

// Cache hits, rejections, hedging and failover.

fn uses_cache(now: &Now) -> Option<String> {
    let found = |(_, note)| match note {
        &Note::CacheHit { source, age, .. } => Some((source, age)),
        _ => None,
    };
    let all: Vec<(u8, Span)> = now.notes().filter_map(found).collect();
    let oldest = all.iter().map(|(_, age)| *age).max()?;
    let mut sources: Vec<u8> = all.iter().map(|(source, _)| *source).collect();
    sources.dedup();
    let is_data_age = now.protocol.is_enabled(Line::AgeOfData);
    Some(text::cache(&now.protocol.names(&sources), oldest, is_data_age))
}

fn rejects(now: &Now) -> Option<String> {
    note(now, |who, note| match note {
        Note::TooOld { age, bound, .. } => {
            Some(text::rejects(&now.protocol.node_in_sentence(who), *age, bound.age))
        }
        _ => None,
    })
}

fn next_replica(now: &Now) -> Option<String> {
    let it = now.protocol;
    note(now, |_, note| match note {
        Note::Sent { to, why: Why::TimedOut, .. } => {
            Some(text::times_out(it.timeout, &it.node_in_sentence(*to)))
        }
        Note::Sent { to, why: Why::Rejected, .. } => {
            Some(text::asks_for_newer(&it.node_in_sentence(*to)))
        }
        _ => None,
    })
}

fn hedges(now: &Now) -> Option<String> {
    let it = now.protocol;
    note(now, |_, note| match note {
        Note::Sent { source, to, why: Why::Hedged, .. } => {
            Some(text::hedges(&it.source_name(*source), &it.node_in_sentence(*to)))
        }
        _ => None,
    })
}

fn late_reply(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::Ignored { from, had_rows, .. } => {
            Some(text::late_reply(&now.protocol.node_in_sentence(*from), *had_rows))
        }
        _ => None,
    })
}

fn counted_twice(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::CountedTwice { from, .. } => {
            Some(text::counted_twice(&now.protocol.node_in_sentence(*from)))
        }
        _ => None,
    })
}

fn missing(now: &Now) -> Option<String> {
    let it = now.protocol;
    note(now, |_, note| match note {
        Note::Missing { id, source } if id.query > 0 => {
            Some(text::missing(&it.source_name(*source), it.is_enabled(Line::SayMissing)))
        }
        _ => None,
    })
}

// Results.

/// Returns the caption for a result: its rows, latency and age, what it reports as missing or
/// stale, and whether its prices are really from one moment.
fn result_caption(now: &Now, result: &Answer, parallelism: Parallelism) -> String {
    let it = now.protocol;
    let prices = result.reads.iter().filter(|read| it.is_feed(read.source)).count();
    text::result(&ResultFacts {
        rows: result.rows.rows().len() as u64,
        total: result.total,
        latency: last_latency(now),
        parallelism,
        age: (!result.reads.is_empty()).then(|| result.age()),
        prices: match result.consistency {
            _ if prices < 2 => PriceConsistency::AtMostOneFeed,
            Consistency::Skewed(span) => PriceConsistency::Skewed(span),
            Consistency::Consistent if check_snapshot(it, now.world, result).is_ok() => {
                PriceConsistency::Consistent
            }
            Consistency::Consistent => PriceConsistency::FalselyConsistent,
        },
        missing: it.names(&result.missing),
        stale: it.names(&result.stale),
    })
}

/// Returns the latency of the query whose result has just arrived.
fn last_latency(now: &Now) -> Span {
    now.world.history().stats.latencies.last().copied().unwrap_or_default()
}

fn result(now: &Now) -> Option<String> {
    received_result(now).map(|result| result_caption(now, result, parallelism(now, result)))
}

/// Returns the sum of a result's sub-query latencies, and the time that the engine actually waited.
fn wait_times(now: &Now, result: &Answer) -> Option<(Span, Span)> {
    let last: Option<&FinishedQuery> = now.world.node(ENGINE).engine()?.last.as_deref();
    let FinishedQuery { running, .. } = last.filter(|it| it.answer.number == result.number)?;
    // A sub-query that returned no rows counts as lasting until the result was computed.
    let latencies = running.sub_queries.iter().filter_map(|sub| match sub.reply() {
        Some(reply) => Some(reply.latency.0),
        None => sub.attempts.first().map(|attempt| result.finished_at.since(attempt.sent).0),
    });
    Some((Span(latencies.sum()), result.finished_at.since(running.started_at)))
}

/// Returns the caption's remark on whether the sub-queries ran in parallel or sequentially. Only a
/// complete result gets one. A burst gets none, because the latency of its queries also includes
/// waiting for each other.
fn parallelism(now: &Now, result: &Answer) -> Parallelism {
    let it = now.protocol;
    let is_alone = it.centralised == Switch::Off && it.workload != Workload::Burst;
    let is_explained = is_alone && has_several_sub_queries(now) && result.is_complete();
    match (wait_times(now, result).filter(|_| is_explained), it.execution) {
        (None, _) => Parallelism::NoRemark,
        (Some(_), Execution::Sequential) => Parallelism::Sequential,
        (Some((sum, waited)), Execution::Parallel) => {
            Parallelism::Parallel(sum, Span(last_latency(now).0 + sum.0.saturating_sub(waited.0)))
        }
    }
}

/// Narrates the first violation of a guarantee that the settings promise.
fn rule_off(now: &Now) -> Option<String> {
    now.notes().next()?;
    current_violation(now.protocol, now.world).map(|why| text::rule_off(&why))
}

fn all_results(now: &Now) -> Option<String> {
    received_result(now)?;
    let stats = &now.world.history().stats;
    let (first, last) = stats.first.zip(stats.last)?;
    let (duration, count) = (last.since(first), stats.latencies.len() as u64);
    let is_open = !stats.open.is_empty() || count < u64::from(now.protocol.asks);
    if is_open || duration == Span(0) {
        return None;
    }
    let sum: u64 = stats.latencies.iter().map(|latency| latency.0).sum();
    let is_burst = now.protocol.workload == Workload::Burst;
    Some(text::all_results(&text::LatencyStats {
        count,
        duration,
        rate: is_burst.then_some(count * 1_000_000 / duration.0),
        mean: Span(sum / count),
        longest: stats.latencies.iter().max().copied().unwrap_or_default(),
    }))
}

// The market.

/// Narrates a lost price update.
fn update_lost(now: &Now) -> Option<String> {
    let (_, to, message) = now.lost()?;
    let Message::Replicate { ticks, .. } = message else { return None };
    let feed = now.protocol.feed_of(to)?;
    let version = now.world.node(to).source()?.ticks.len();
    let is_missed = now.world.is_up(to) && ticks.len() > version;
    is_missed.then(|| text::update_lost(&now.protocol.source_name(feed)))
}

fn jump(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::Ticked { source, jump, .. } if *jump != 0 => {
            Some(text::jump(&now.protocol.source_name(*source), *jump))
        }
        _ => None,
    })
}

/// If a result has prices from before a price jump, returns their feed and their age.
fn outdated_feed(now: &Now, result: &Answer) -> Option<(u8, Span)> {
    let history = now.world.history();
    result.reads.iter().find_map(|read| {
        let latest = history.version(read.source, u32::MAX);
        let since = latest.get(read.version as usize..)?;
        let has_jumped = since.iter().any(|tick| tick.jump != 0);
        (now.protocol.is_feed(read.source) && has_jumped)
            .then(|| (read.source, result.finished_at.since(read.as_of)))
    })
}

fn old_prices(now: &Now) -> Option<String> {
    let (result, (feed, age)) = note(now, |_, note| match note {
        Note::Answered { answer } => Some((&**answer, outdated_feed(now, answer)?)),
        _ => None,
    })?;
    let history = now.world.history();
    // Compare the total with the total at current prices only if the result has no other error.
    // Otherwise, old prices would not be the only cause of the difference.
    let is_right = now.protocol.check_result(result, history).is_ok();
    let current = now.protocol.current_total(result, history).filter(|_| is_right);
    let is_reported = result.stale.contains(&feed);
    Some(text::old_prices(
        &now.protocol.source_name(feed),
        age,
        result.total.zip(current),
        is_reported,
    ))
}

fn sells(now: &Now) -> Option<String> {
    let it = now.protocol;
    let (_, Command::Sell(at)) = now.command()? else { return None };
    let exchange = it.replica(it.source_of(*at), 0);
    note(now, |_, note| match note {
        Note::Sells { shares, symbol, expected } => {
            Some(text::sells(*shares, symbol, *expected, &it.node_in_sentence(exchange)))
        }
        Note::NothingToSell => Some(text::NOTHING_TO_SELL.to_string()),
        _ => None,
    })
}

fn pays(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::Sold { shares, expected, paid, answer, .. } => {
            Some(text::pays(*shares, *expected, *paid, preventing_bound(now, answer)))
        }
        _ => None,
    })
}

/// Returns a freshness bound that would have prevented this sale at a stale price, if there is one.
///
/// Such a bound exists only if a replica served the prices while its primary already had newer
/// ones. The returned value is the age of those prices when the query arrived, rounded down to a
/// tenth of a second.
fn preventing_bound(now: &Now, result: &Answer) -> Option<Span> {
    let (exchange, history) = (now.arrived()?.0, now.world.history());
    let source = now.protocol.source_of(exchange);
    let read = result.reads.iter().find(|read| read.source == source)?;
    let next = *history.version(source, u32::MAX).get(read.version as usize)?;
    // The rows must have been read from a replica for this query. Rows that the engine had before
    // the query arrived came from the cache.
    let read_for_it =
        now.protocol.replica_of(read.from) > 0 && read.received_at >= result.started_at;
    // A bound helps only if the replica reports the true age of its data, and rejects sub-queries
    // when the data is too old. Both of these rules must therefore be on.
    let rules = Lines::from(Line::RejectOld).with(Line::TimeAtSource.into());
    let is_enforced = !broken_rules(now.protocol).meets(rules);
    let bounded = now.protocol.cut == Moment::Latest && !history.skewed && is_enforced;
    let tenth = 100_000;
    let age = Span(result.started_at.since(read.as_of).0 / tenth * tenth);
    (read_for_it && bounded && next.at <= result.started_at && age > Span(0)).then_some(age)
}

/// Narrates a replica receiving the updates that it had missed.
fn catches_up(now: &Now) -> Option<String> {
    let (_, to, message) = now.arrived()?;
    let Message::Replicate { ticks, .. } = message else { return None };
    let feed = now.protocol.feed_of(to)?;
    let lost = now.flights.iter().filter_map(|flight| match (&flight.message, &flight.journey) {
        (Message::Replicate { ticks, .. }, DeliveryStatus::Lost(..)) if flight.name.to == to => {
            Some(ticks.len())
        }
        _ => None,
    });
    let has_all = lost.max().is_some_and(|most| most <= ticks.len());
    has_all.then(|| text::catches_up(&now.protocol.source_name(feed)))
}

fn result_after_sale(now: &Now) -> Option<String> {
    let result = received_result(now)?;
    let has_sold = now.world.history().stats.sold > 0;
    (has_sold && outdated_feed(now, result).is_none())
        .then(|| result_caption(now, result, Parallelism::NoRemark))
}

// Preconditions and correct answers of the prediction questions. An answer is an index into the
// question's options, which are in `text`.

fn has_several_sub_queries(now: &Now) -> bool {
    now.protocol.split.parts.len() > 2 && now.protocol.cache.is_none()
}

/// Returns the correct answer to the question "is the query faster than running its sub-queries one
/// after another?". "Yes" requires a saving of more than 5%. Returns `None` until the result
/// arrives, because the result's caption explains the answer.
fn is_faster(now: &Now) -> Option<usize> {
    const YES: usize = 0;
    const NO: usize = 1;
    let (sum, waited) = wait_times(now, received_result(now)?)?;
    Some(if waited.0 * 20 >= sum.0 * 19 { NO } else { YES })
}

fn whose_rows(now: &Now) -> Option<usize> {
    const OF_THE_FASTER: usize = 0;
    const OF_BOTH: usize = 1;
    const OF_NEITHER: usize = 2;
    let result = computed_result(now)?;
    let is_twice = result.reads.windows(2).any(|two| two[0].sub_query == two[1].sub_query);
    Some(match (is_twice, result.absent.is_empty()) {
        (true, _) => OF_BOTH,
        (false, true) => OF_THE_FASTER,
        (false, false) => OF_NEITHER,
    })
}

/// Returns whether the next result will be read from the sources, without a cache or a central
/// copy, and will report any missing source.
fn reads_from_sources(now: &Now) -> bool {
    let it = now.protocol;
    it.centralised == Switch::Off && it.cache.is_none() && it.is_enabled(Line::SayMissing)
}

fn next_result_answer(now: &Now) -> Option<usize> {
    const WITH_OLD_PRICES: usize = 0;
    const COMPLETE: usize = 1;
    const PARTIAL: usize = 2;
    let result = computed_result(now)?;
    Some(match outdated_feed(now, result) {
        Some(_) => WITH_OLD_PRICES,
        None if result.missing.is_empty() => COMPLETE,
        None => PARTIAL,
    })
}

fn something_is_sold(now: &Now) -> bool {
    now.notes().any(|(_, note)| matches!(note, Note::Sells { .. }))
}

fn sale_answer(now: &Now) -> Option<usize> {
    const AS_EXPECTED: usize = 0;
    const LESS: usize = 1;
    const MORE: usize = 2;
    note(now, |_, note| match note {
        Note::Sold { expected, paid, .. } if expected == paid => Some(AS_EXPECTED),
        Note::Sold { expected, paid, .. } => Some(if paid < expected { LESS } else { MORE }),
        _ => None,
    })
}

/// Returns a custom caption for a user command or a sub-query's timer, or `None` to use the generic
/// caption.
pub(super) fn tell(now: &Now) -> Option<String> {
    if let Some(Event::Timer { timer, .. }) = &now.step.event {
        let is_done = now.step.applied.outcome == Outcome::Done;
        return text::timer(now.protocol, timer).filter(|_| is_done);
    }
    let (who, command) = now.command()?;
    let it = now.protocol;
    let has_prices = who != MANAGER && it.feed_of(who).is_some() && it.replica_of(who) == 0;
    let name = if who == MANAGER { text::MANAGER.to_string() } else { it.node_name(who) };
    let is_done = now.step.applied.outcome == Outcome::Done;
    is_done.then(|| text::command_caption(&name, has_prices, command))
}
