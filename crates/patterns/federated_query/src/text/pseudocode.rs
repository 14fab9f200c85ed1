//! Holds the pseudocode that is shown beside the run, and decides which lines appear under which
//! settings.

use super::short_duration;
use crate::engine::algorithm::{Line, RULES, switched_off};
use crate::engine::central_copy::COPY_EVERY;
use crate::engine::formats::Formats;
use crate::{Execution, Federation, Hedge, Moment};
use lesson::algorithm::Pseudocode;
use lesson::{Algorithm, Switch};
use sim::Lines;

const ENGINE: &str = "
## Query engine
catalog: which source holds which rows
each sub-query has:
  nodes = its replicas, then the primary
  rows = none

on Query(query):                            # +split
  subs = splitBySource(query)               # split
  drop subs that are provably empty         # prove-first
  trust even an old catalog                 # -prove-first
  push filters, sums, limits into subs      # push-down
  keep filters above a left join            # filter-above-left-join
  push them below the join                  # -filter-above-left-join";

const SUB_QUERIES: &str = "
    wait for the keys that sub needs        # wait-for-keys
    if cached within {cache} and fresh:     # +use-cache
      sub.rows = cached rows; continue      # use-cache
    send sub to sub.nodes.next()            # send-query

on TooOld(sub) or {timeout} timeout:        # no-rows
  if sub.nodes.hasNext():                   # +next-replica
    send sub to sub.nodes.next()            # next-replica
  if no request for sub is open:            # +is-missing
    sub.missing = true                      # is-missing

on Rows(sub, rows, asOf):
  if sub.rows != none: return               # count-once
  sub.rows += rows
  sub.asOf = asOf";

const HEDGING: &str = "
when sub is slower than 95% were:           # +ask-one-more
  also send sub to sub.nodes.next()         # ask-one-more";

const ON_QUERY_FROM_COPY: &str = "
  copy = all tables of all sources          # copy-tables

on Query(query):                            # +read-copy
  for sub in splitBySource(query):          # +read-copy
    sub.rows = copy.run(sub)                # read-copy";

const RESULT: &str = "
when all subs have rows or are missing:     # +join-rows
  result = joinAndSum(subs)                 # join-rows
  keep the first {top} rows of result       # limit-again
  average = sum(sums) / sum(counts)         # sum-and-count
  average = mean(averages)                  # -sum-and-count
  result.missing = missing sources          # say-missing
  result.age = now - oldest asOf            # age-of-data
  age = now - arrival                       # -age-of-data
  result.skew = time between prices         # one-moment
  result.skew = 0                           # -one-moment
  send Result to the manager                # send-answer

## Source: a primary or a replica
data: this source's tables
asOf: when data was last known current

on SubQuery(sub), one at a time:            # on-query
  if I am the primary: asOf = now           # +on-query
  if now - asOf > maxAge:                   # reject-old
    reply TooOld(sub); return               # +reject-old
  rows = data.run(sub)
  reply Rows(sub, rows, asOf)               # time-at-source
  reply Rows(sub, rows, now)                # -time-at-source

## Primary: has new data first
every {tick}:                               # +new-prices
  if I am a feed: update prices             # new-prices";

const SEND_UPDATE: &str = "  send Update(data, now) to replicas # +new-prices";

const ON_SELL: &str = "
on Sell(order):
  if order.id not in sold:                  # sell-once
    sold[order.id] = current price          # ~sell-once
  sold[order.id] = price                    # -sell-once
  reply Sold(sold[order.id])";

const REPLICA: &str = "
## Replica: follows its primary
on Update(newData, time):
  if time <= asOf: return                   # only-forward
  data = newData
  asOf = time";

const CENTS: &str = "
on sending Rows:
  rows.prices *= 100  // in cents";

/// Returns the pseudocode for these settings.
pub(crate) fn listing(it: &Federation) -> Algorithm {
    let mut code = Pseudocode::parse("", &RULES, switched_off(it));
    if it.centralised == Switch::On {
        code.append(&format!(
            "## Central database\nevery {}: # +copy-tables",
            short_duration(COPY_EVERY)
        ));
        code.append(ON_QUERY_FROM_COPY);
    } else {
        append_sub_queries(it, &mut code);
    }
    code.append(RESULT);
    remove_unless(
        &mut code,
        &[
            (it.is_limited_twice(), Line::LimitAgain),
            (it.averages_sources(), Line::SumAndCount),
            (it.query.compares_prices(it.sources.into()), Line::OneMoment),
        ],
    );
    if it.centralised == Switch::On {
        code.remove(Line::RejectOld);
    } else if it.cut == Moment::Common {
        code.reword(Line::RejectOld, "if asOf < sub.moment:");
    } else if it.freshness.is_some() {
        code.reword(Line::RejectOld, "if now - asOf > {freshness}:");
    }
    let is_replicated = it.replicas > 1;
    let optional =
        [(is_replicated, SEND_UPDATE), (it.is_sellable(), ON_SELL), (is_replicated, REPLICA)];
    for (_, text) in optional.into_iter().filter(|(applies, _)| *applies) {
        code.append(text);
    }
    if let Some(feed) = it.queried_json_feed().map(|feed| it.source_name(feed)) {
        code.append(&format!("## {feed}: a JSON API{CENTS}"));
        code.append(&format!("## Adapter: in the engine\non Rows from {feed}, first:"));
        code.append(match it.formats {
            Formats::Changed => "  keep rows.prices  // expects dollars",
            _ => "  rows.prices /= 100  // to dollars",
        });
    }
    code.finish(Lines::NONE)
}

/// Appends the handlers with which the engine fetches rows from the sources.
fn append_sub_queries(it: &Federation, code: &mut Pseudocode<Line>) {
    code.append(ENGINE);
    if it.formats != Formats::Same {
        code.reword(Line::PushDown, "push work into subs, except to CSV");
    }
    if it.cut == Moment::Common {
        code.append(&format!(
            "  subs.moment = now - {} # +split",
            short_duration(it.snapshot_lag())
        ));
    }
    code.append(match it.execution {
        Execution::Parallel => "  for sub in subs, in parallel: # +send-query",
        Execution::Sequential => "  for sub in subs, one by one: # +send-query",
    });
    code.append(SUB_QUERIES);
    if it.replicas > 1 && it.hedge == Hedge::P95 {
        code.add_after_handler(Line::SendQuery, HEDGING);
    }
    remove_unless(
        code,
        &[
            (it.pushdown == Switch::On, Line::PushDown),
            (it.filters_left_join(), Line::FilterAboveLeftJoin),
            (it.split.parts.iter().any(|part| !part.depends_on.is_empty()), Line::WaitForKeys),
            (it.cache.is_some(), Line::UseCache),
            (it.replicas > 1, Line::NextReplica),
        ],
    );
}

/// Removes each line whose condition is false.
fn remove_unless(code: &mut Pseudocode<Line>, lines: &[(bool, Line)]) {
    for (_, line) in lines.iter().filter(|(applies, _)| !applies) {
        code.remove(*line);
    }
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("data-stays", ""),
    ("four-sub-queries", "send-query"),
    ("pushdown", "push-down"),
    ("rows-return", "when all subs have rows or are missing:"),
    ("slowest", "for sub in subs, in parallel:"),
    ("join-and-sum", "join-rows"),
    ("falls-behind", ""),
    ("stale-result", "age-of-data"),
    ("set-bound", ""),
    ("behind-again", ""),
    ("too-old", "reject-old"),
    ("from-primary", "time-at-source"),
    ("primary-down", "when all subs have rows or are missing:"),
    ("partial-result", "say-missing"),
];
