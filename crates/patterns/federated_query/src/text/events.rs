//! The event list's text for messages, timers, commands and notes, including the notices that a
//! limit is reached. The diagram's flags ("too old") and the command labels ("Send the query") are
//! here too.

use super::captions::{actor, sentence, sub_query, table_of};
use super::{are, bytes, money, short_duration};
use crate::engine::algorithm::Line;
use crate::engine::answer::{Answer, Consistency};
use crate::engine::formats::Formats;
use crate::engine::message::{Bound, Command, Message, Note, SubId, Timer, Why};
use crate::{Execution, Federation};
use lesson::Switch;
use lesson::kit::words::{english_list, pluralize};
use sim::{Span, World};
use std::fmt;

impl fmt::Display for SubId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.query, self.sub_query + 1)?;
        if self.attempt > 1 { f.write_str(" again") } else { Ok(()) }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Ask { number } => write!(f, "ASK {number}"),
            Message::Query { id, .. } => write!(f, "QUERY {id}"),
            Message::Rows { id, rows, .. } => match rows.rows().len() {
                1 => write!(f, "1 ROW FOR {id}"),
                count => write!(f, "{count} ROWS FOR {id}"),
            },
            Message::TooOld { id, .. } => write!(f, "TOO OLD {id}"),
            Message::Answer(answer) if answer.missing.is_empty() => {
                write!(f, "ANSWER {}", answer.number)
            }
            Message::Answer(answer) => write!(f, "PARTIAL {}", answer.number),
            Message::Replicate { as_of, .. } => write!(f, "UPDATE UP TO {as_of}"),
            Message::Sell { symbol, .. } => write!(f, "SELL {symbol}"),
            Message::Sold { paid, .. } => write!(f, "SOLD {}", money(*paid)),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Retry(number) => write!(f, "query {number} has no result yet"),
            Timer::Begin => f.write_str("time to send a query"),
            Timer::Timeout(id) => write!(f, "sub-query {id} has timed out"),
            Timer::Hedge(id) => write!(f, "sub-query {id} takes longer than most"),
            Timer::Copy => f.write_str("time to copy all tables"),
            Timer::Served => f.write_str("a sub-query is finished"),
            Timer::Tick => f.write_str("time for an update"),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Ask => f.write_str("send the query"),
            Command::Sell(_) => f.write_str("trade on the result"),
            Command::Tick(percent) => write!(f, "{}", price_change("all prices", *percent)),
            Command::Speed(percent) => write!(f, "work at {percent}% of the speed"),
        }
    }
}

/// Describes a price change, such as "All prices fall by 8%".
pub(super) fn price_change(subject: &str, percent: i32) -> String {
    match percent {
        0 => format!("{subject} change"),
        1.. => format!("{subject} rise by {percent}%"),
        _ => format!("{subject} fall by {}%", percent.unsigned_abs()),
    }
}

/// Returns the verb for a statement about the age of data. Without the rule `time-at-source`, the
/// engine does not know the true age.
pub(crate) fn age_verb(lesson: &Federation) -> &'static str {
    if lesson.is_enabled(Line::TimeAtSource) { "is" } else { "is taken to be" }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.describe("is", f)
    }
}

impl Answer {
    /// Describes the result. `is` is the verb for the age of its data.
    fn describe(&self, is: &str, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rows = pluralize(self.rows.rows().len() as u64, "row");
        write!(f, "Result {} has {rows}", self.number)?;
        if let Some(total) = self.total {
            write!(f, ", {} in all", money(total))?;
        }
        f.write_str(".")?;
        if !self.reads.is_empty() && self.is_complete() {
            write!(f, " Its data {is} up to {} old.", short_duration(self.age()))?;
        }
        if !self.missing.is_empty() {
            let missing = english_list(&self.names_of(&self.missing));
            write!(f, " It is partial: {missing} {} missing.", are(&self.missing))?;
        }
        if !self.stale.is_empty() {
            f.write_str(" It is marked as stale.")?;
        }
        Ok(())
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Asked { op } => write!(f, "This is query {}.", op.number),
            Note::Planned { number, queried, pruned } => {
                let only = if pruned.is_empty() { "" } else { "only " };
                let needs = pluralize(queried.len() as u64, "source");
                write!(f, "Query {number} needs {only}{needs}.")
            }
            Note::Sent { id, .. } => write!(f, "It sends sub-query {id}."),
            Note::RowsReceived { id, age, .. } | Note::CacheHit { id, age, .. } => {
                write!(f, "Sub-query {id} has its rows, {} old.", short_duration(*age))
            }
            Note::Ignored { had_rows: true, .. } => {
                f.write_str("It already has rows for that request, so it ignores these.")
            }
            Note::Ignored { .. } => {
                f.write_str("It has given up on that request, so it ignores the reply.")
            }
            Note::CountedTwice { .. } => {
                f.write_str("It already has rows for that request, but counts these as well.")
            }
            Note::Missing { id, .. } => write!(f, "It gives up on sub-query {id}."),
            Note::Answered { answer } | Note::Received { answer, .. } => answer.fmt(f),
            Note::TooOld { bound: Bound { at: Some(_), .. }, .. } => f.write_str(
                "It rejects the sub-query, because it has no data from the requested moment yet.",
            ),
            Note::TooOld { age, .. } => {
                write!(
                    f,
                    "It rejects the sub-query, because its data is {} old.",
                    short_duration(*age)
                )
            }
            Note::Ticked { .. } => f.write_str("It has new prices."),
            Note::Sells { shares, symbol, expected } => {
                let shares = pluralize(shares.unsigned_abs(), "share");
                write!(
                    f,
                    "She orders a sale of {shares} of {symbol}, expecting {} each.",
                    money(*expected)
                )
            }
            Note::Sold { shares, symbol, expected, paid, .. } => {
                let loss = (expected - paid) * shares;
                match shares {
                    1 => write!(f, "1 share of {symbol} is sold at {}", money(*paid))?,
                    _ => {
                        write!(f, "{shares} shares of {symbol} are sold at {} each", money(*paid))?
                    }
                }
                match loss {
                    0 => f.write_str(", as expected."),
                    1.. => write!(f, ", {} less in all than expected.", money(loss)),
                    _ => write!(f, ", {} more in all than expected.", money(-loss)),
                }
            }
            Note::NothingToSell => {
                f.write_str("No result shows a price for shares of this feed, so nothing is sold.")
            }
            Note::NoFeed => {
                f.write_str("Only the primary of a feed has new prices, so nothing changes.")
            }
            Note::QueryLimitReached { limit } => write!(
                f,
                "With this many rows the limit for queries is {limit}, so this one is not sent."
            ),
            Note::TickLimitReached { limit } => write!(
                f,
                "With this many rows the limit for price updates is {limit}, so no price changes."
            ),
            Note::GaveUp { number } => {
                write!(f, "No attempt has brought a result, so she gives up on query {number}.")
            }
            Note::KeepsNewer { number } => {
                write!(f, "Her screen keeps result {number}, which has newer prices.")
            }
            Note::CopyLimitReached => f.write_str(
                "The limit for copied rows is reached, so this copy is not updated any more.",
            ),
            Note::Speed(percent) => write!(f, "From now on it works at {percent}% of its speed."),
            Note::Copied { bytes: count, missing } => {
                write!(f, "The copy is done: {}", bytes(*count))?;
                match missing.len() as u64 {
                    0 => f.write_str("."),
                    some => write!(f, ", but not all tables of {}.", pluralize(some, "source")),
                }
            }
            Note::ServedStale { age, .. } => {
                write!(
                    f,
                    "Its data is {} old, and it works on the sub-query anyway.",
                    short_duration(*age)
                )
            }
            Note::Regressed { from, to } => {
                write!(f, "Its data goes back in time, from {from} to {to}.")
            }
            Note::SoldAgain { symbol, paid } => {
                let paid = money(*paid);
                write!(f, "It has sold {symbol} for this order before, and sells again at {paid}.")
            }
        }
    }
}

/// Returns the sentence for a note. Unlike the note's `Display`, it uses source names instead of
/// indices. A note that comes once for each source or table has only a few words.
pub(crate) fn note(lesson: &Federation, world: &World<Federation>, note: &Note) -> String {
    let is = age_verb(lesson);
    let is_central = lesson.centralised == Switch::On;
    match note {
        Note::Planned { .. } if is_central => "The database reads its copy.".to_string(),
        Note::Answered { answer } => returned(lesson, answer),
        Note::Received { answer, .. } => fmt::from_fn(|f| answer.describe(is, f)).to_string(),
        // Query number 0 copies all tables to the engine, with one sub-query per table.
        Note::Sent { id: id @ SubId { query: 0, .. }, source, why: Why::First, .. } => {
            let table = sub_query(world, *id).map_or("rows", |sub| table_of(&sub.query));
            if lesson.execution == Execution::Sequential {
                sentence(&["It requests ", table, " from ", &lesson.source_name(*source)])
            } else if lesson.is_feed(*source) {
                sentence(&[&lesson.source_name(*source), "'s ", table])
            } else {
                sentence(&[table])
            }
        }
        Note::Sent { source, to, why, .. } => match why {
            Why::First => sentence(&["It asks ", &lesson.source_name(*source)]),
            Why::Hedged => sentence(&["It asks ", &actor(lesson, *to), " as well"]),
            _ => sentence(&["It retries at ", &actor(lesson, *to)]),
        },
        Note::RowsReceived { age, source, rows, .. } => {
            let unit = match lesson.formats {
                _ if *rows == 0 || lesson.json_feed() != Some(*source) => "",
                Formats::Changed => ". Cents count as dollars",
                _ => ". Cents are converted",
            };
            sentence(&["The data ", is, " ", &short_duration(*age), " old", unit])
        }
        Note::CacheHit { source, age, .. } if is_central => {
            let knows_age =
                [Line::TimeAtSource, Line::AgeOfData].into_iter().all(|it| lesson.is_enabled(it));
            let taken = if knows_age { ": " } else { ": taken to be " };
            sentence(&[&lesson.short_source_name(*source), taken, &short_duration(*age), " old"])
        }
        Note::CacheHit { source, .. } => sentence(&[&lesson.source_name(*source), ": cached"]),
        Note::Missing { id, source } => {
            sentence(&["It gives up on ", &lesson.source_name(*source), &for_query(world, *id)])
        }
        Note::Ticked { source, .. } => {
            latest_price(lesson, world, *source).unwrap_or_else(|| note.to_string())
        }
        _ => note.to_string(),
    }
}

/// Says that the engine sends `answer` to the manager.
fn returned(lesson: &Federation, answer: &Answer) -> String {
    // The notes about a cache or a copy leave room for only a few words.
    let has_room = lesson.centralised == Switch::Off && lesson.cache.is_none();
    if let (Consistency::Skewed(span), Some(total)) = (answer.consistency, answer.total)
        && has_room
        && answer.missing.is_empty()
        && answer.stale.is_empty()
    {
        let skew = short_duration(span.max(Span::ms(1)));
        return sentence(&[
            "It returns ",
            &money(total),
            ", with prices ",
            &skew,
            " apart at most",
        ]);
    }
    let opening = match (answer.missing.len(), answer.stale.len()) {
        (0, 0) if has_room && answer.reads.len() > 1 => "It combines the rows and returns ",
        (0, 0) => "It returns ",
        (0, _) => "It returns a stale result: ",
        (_, 0) => "It returns a partial result: ",
        _ => "It returns a partial, stale result: ",
    };
    let rows = || pluralize(answer.rows.rows().len() as u64, "row");
    sentence(&[opening, &answer.total.map_or_else(rows, money)])
}

/// States the live price of the share that the scene shows for `feed`.
fn latest_price(lesson: &Federation, world: &World<Federation>, feed: u8) -> Option<String> {
    let symbol = lesson.shown.get(usize::from(feed))?.as_deref()?;
    let primary = world.node(lesson.replica(feed, 0)).source()?;
    let cents = lesson.price(feed, symbol, &primary.ticks)?;
    Some(sentence(&["The share ", symbol, " now trades at ", &money(cents)]))
}

/// Returns " for query 2" if several queries are open, and otherwise nothing.
pub(super) fn for_query(world: &World<Federation>, id: SubId) -> String {
    match id.query {
        own if world.history().stats.open.keys().all(|open| *open == own) => String::new(),
        // Query number 0 copies all tables to the engine.
        0 => " for the copy".to_string(),
        number => format!(" for query {number}"),
    }
}

pub(crate) const PARTIAL_FLAG: &str = "partial";
pub(crate) const STALE_FLAG: &str = "stale";

/// Returns the short label for a note's flag in the diagram.
pub(crate) fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Answered { answer } if !answer.missing.is_empty() => Some(PARTIAL_FLAG.to_string()),
        Note::Answered { answer } if !answer.stale.is_empty() => Some(STALE_FLAG.to_string()),
        Note::Answered { answer } => {
            Some(answer.total.map_or_else(|| format!("result {}", answer.number), money))
        }
        Note::Ticked { jump: jump @ 1.., .. } => Some(format!("+{jump}%")),
        Note::Ticked { jump: jump @ ..=-1, .. } => Some(format!("−{}%", jump.unsigned_abs())),
        Note::TooOld { .. } => Some("too old".to_string()),
        Note::Missing { .. } => Some("missing".to_string()),
        Note::CountedTwice { .. } => Some("counted twice".to_string()),
        Note::Sold { shares, expected, paid, .. } => Some(money((paid - expected) * shares)),
        Note::Regressed { .. } => Some("goes back".to_string()),
        Note::SoldAgain { .. } => Some("sold twice".to_string()),
        _ => None,
    }
}

// User commands.

pub(crate) const PERCENT: &str = "percent";
pub(crate) const AT: &str = "at";
pub(crate) const ASK: &str = "Send the query";
pub(crate) const SELL: &str = "Trade on the result";
pub(crate) const MOVE_PRICES: &str = "Move all prices";
pub(crate) const CHANGE_SPEED: &str = "Change the speed";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Sent { .. } => &["asks", "requests", "retries"],
        Note::Sells { .. } => &["orders"],
        Note::Answered { .. } => &["returns"],
        _ => &[],
    }
}
