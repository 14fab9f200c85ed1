//! The event list's text for messages, timers, commands and notes, including the notices that a
//! limit is reached. The diagram's flags ("too old") and the command labels ("Send the query") are
//! here too.

use super::captions::{actor, source_name, sub_query, table_of};
use super::{are, bytes, money, short_duration};
use crate::engine::algorithm::Line;
use crate::engine::answer::{Answer, Consistency};
use crate::engine::formats::Formats;
use crate::engine::message::{Bound, Command, Message, Note, SubId, Timer, Why};
use crate::{Execution, Federation};
use lesson::kit::words::{english_list, pluralize};
use lesson::{Caption, Switch, Tone, caption};
use pieces::{MessageKind, NoteKind, answer, describe, fact, question, request};
use sim::{Span, World};
use std::fmt;

impl fmt::Display for SubId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.query, self.sub_query + 1)?;
        if self.attempt > 1 { f.write_str(" again") } else { Ok(()) }
    }
}

// The SQL of a `Query` includes any join keys. `Replicate` is sized as if it carried only the
// latest change.
describe! {
    impl Message as MessageKind {
        Message::Ask { number } => question("Ask", 0), "ASK {number}";
        Message::Query { id, ref query, .. } => question("Query", query.text.len() as u64),
            "QUERY {id}";
        Message::Rows { id, ref rows, .. } => answer("Rows", 12 + rows.bytes()),
            "{} {} FOR {id}", rows.rows().len(),
            if rows.rows().len() == 1 { "ROW" } else { "ROWS" };
        Message::TooOld { id, .. } => answer("TooOld", 8), "TOO OLD {id}";
        Message::Answer(ref result) => answer("Answer", answer_bytes(result)),
            "{} {}", if result.missing.is_empty() { "ANSWER" } else { "PARTIAL" }, result.number;
        Message::Replicate { as_of, .. } => request("Replicate", 20), "UPDATE UP TO {as_of}";
        Message::Sell { ref symbol, .. } => request("Sell", symbol.len() as u64 + 16),
            "SELL {symbol}";
        Message::Sold { paid, .. } => answer("Sold", 8), "SOLD {}", money(paid);
    }
}

/// Returns the size of a result's rows. Provenance adds 16 bytes per read and 4 per row origin.
fn answer_bytes(answer: &Answer) -> u64 {
    answer.rows.bytes() + 16 * answer.reads.len() as u64 + 4 * answer.origins.len() as u64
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
        f.write_str(&self.caption("is").text())
    }
}

impl Answer {
    /// Describes the result. `is` is the verb for the age of its data.
    fn caption(&self, is: &'static str) -> Caption {
        let rows = pluralize(self.rows.rows().len() as u64, "row");
        let total = self.total.map(|total| caption!(", {} in all", money(total)));
        let mut all = caption!("Result {} has {rows}{}.", self.number, total.unwrap_or_default());
        if !self.reads.is_empty() && self.is_complete() {
            all = caption!("{all} Its data {is} up to {} old.", short_duration(self.age()));
        }
        if !self.missing.is_empty() {
            let missing = english_list(&self.names_of(&self.missing));
            all = caption!("{all} It is partial: {missing} {} missing.", are(&self.missing));
        }
        if !self.stale.is_empty() {
            all = caption!("{all} It is marked as stale.");
        }
        all
    }
}

describe! {
    impl Note as NoteKind with captions {
        Note::Asked { op } => fact("asks").begins(op), "This is query {}.", op.number;
        Note::Planned { number, ref queried, ref pruned } => fact("plans"),
            "Query {number} needs {}{}.", if pruned.is_empty() { "" } else { "only " },
            pluralize(queried.len() as u64, "source");
        Note::Sent { id, why, .. } => fact(sent_id(why)).sending(&["asks", "requests", "retries"]),
            "It sends sub-query {id}.";
        Note::RowsReceived { id, age, .. } => fact("gets-rows"),
            "Sub-query {id} has its rows, {} old.", short_duration(age);
        Note::Ignored { had_rows: true, .. } => fact("ignores-rows"),
            "It already has rows for that request, so it ignores these.";
        Note::Ignored { .. } => fact("ignores-rows"),
            "It has given up on that request, so it ignores the reply.";
        Note::CountedTwice { .. } => fact("counts-twice").flag("counted twice", Tone::Plain),
            "It already has rows for that request, but counts these as well.";
        Note::CacheHit { id, age, .. } => fact("uses-cache"),
            "Sub-query {id} has its rows, {} old.", short_duration(age);
        Note::Missing { id, .. } => fact("misses-source").flag("missing", Tone::Plain),
            "It gives up on sub-query {id}.";
        Note::Answered { ref answer } =>
            fact("has-result").sending(&["returns"]).flag(answer_flag(answer), Tone::Plain),
            "{}", answer.caption("is");
        Note::Received { op, ref answer } => fact("receives-result").completes(op),
            "{}", answer.caption("is");
        Note::TooOld { bound: Bound { at: Some(_), .. }, .. } =>
            fact("rejects").flag("too old", Tone::Plain),
            "It rejects the sub-query, because it has no data from the requested moment yet.";
        Note::TooOld { age, .. } => fact("rejects").flag("too old", Tone::Plain),
            "It rejects the sub-query, because its data is {} old.", short_duration(age);
        Note::Ticked { jump, .. } => tick_kind(jump.into()), "It has new prices.";
        Note::Sells { shares, ref symbol, expected } => fact("sells").sending(&["orders"]),
            "She orders a sale of {} of {symbol}, expecting {} each.",
            pluralize(shares.unsigned_abs(), "share"), money(expected);
        Note::Sold { shares, ref symbol, expected, paid, .. } =>
            fact("sold").flag(money((paid - expected) * shares), Tone::Plain),
            "{}", sale(shares, symbol, expected, paid);
        Note::NothingToSell => fact("nothing-to-sell"),
            "No result shows a price for shares of this feed, so nothing is sold.";
        Note::NoFeed => fact("no-own-prices"),
            "Only the primary of a feed has new prices, so nothing changes.";
        Note::QueryLimitReached { limit } => fact("sends-no-more"),
            "With this many rows the limit for queries is {limit}, so this one is not sent.";
        Note::CopyLimitReached => fact("copies-no-more"),
            "The limit for copied rows is reached, so this copy is not updated any more.";
        Note::Speed(percent) => fact("changes-speed"),
            "From now on it works at {percent}% of its speed.";
        Note::Copied { bytes: count, ref missing } if missing.is_empty() => fact("copied"),
            "The copy is done: {}.", bytes(count);
        Note::Copied { bytes: count, ref missing } => fact("copied"),
            "The copy is done: {}, but not all tables of {}.", bytes(count),
            pluralize(missing.len() as u64, "source");
        Note::ServedStale { age, .. } => fact("reads-old-data"),
            "Its data is {} old, and it works on the sub-query anyway.", short_duration(age);
        Note::Regressed { from, to } => fact("goes-back").flag("goes back", Tone::Plain),
            "Its data goes back in time, from {from} to {to}.";
        Note::SoldAgain { ref symbol, paid } => fact("sells-again").flag("sold twice", Tone::Plain),
            "It has sold {symbol} for this order before, and sells again at {}.", money(paid);
        Note::TickLimitReached { limit } => fact("updates-no-more"),
            "With this many rows the limit for price updates is {limit}, so no price changes.";
        Note::GaveUp { number } => fact("gives-up"),
            "No attempt has brought a result, so she gives up on query {number}.";
        Note::KeepsNewer { number } => fact("keeps-newer"),
            "Her screen keeps result {number}, which has newer prices.";
    }
}

fn sent_id(why: Why) -> &'static str {
    match why {
        Why::First => "sends",
        Why::Rejected => "asks-for-newer",
        Why::TimedOut => "asks-next",
        Why::Hedged => "hedges",
    }
}

fn answer_flag(answer: &Answer) -> String {
    if !answer.missing.is_empty() {
        PARTIAL_FLAG.to_string()
    } else if !answer.stale.is_empty() {
        STALE_FLAG.to_string()
    } else {
        answer.total.map_or_else(|| format!("result {}", answer.number), money)
    }
}

/// Describes a price update. Only a jump, given in percent, gets a flag.
fn tick_kind(jump: i64) -> NoteKind {
    let kind = fact("has-new-prices");
    match jump {
        0 => kind,
        1.. => kind.flag(format!("+{jump}%"), Tone::Plain),
        _ => kind.flag(format!("−{}%", jump.unsigned_abs()), Tone::Plain),
    }
}

fn sale(shares: i64, symbol: &str, expected: i64, paid: i64) -> Caption {
    let symbol = Caption::value(&symbol);
    let sold = match shares {
        1 => caption!("1 share of {symbol} is sold at {}", money(paid)),
        _ => caption!("{shares} shares of {symbol} are sold at {} each", money(paid)),
    };
    match (expected - paid) * shares {
        0 => caption!("{sold}, as expected."),
        loss @ 1.. => caption!("{sold}, {} less in all than expected.", money(loss)),
        loss => caption!("{sold}, {} more in all than expected.", money(-loss)),
    }
}

/// Returns the sentence for a note. Unlike the note's `Display`, it uses source names instead of
/// indices. A note that comes once for each source or table has only a few words.
pub(crate) fn note(lesson: &Federation, world: &World<Federation>, note: &Note) -> Caption {
    let is = age_verb(lesson);
    let is_central = lesson.centralised == Switch::On;
    match note {
        Note::Planned { .. } if is_central => caption!("The database reads its copy."),
        Note::Answered { answer } => returned(lesson, answer),
        Note::Received { answer, .. } => answer.caption(is),
        // Query number 0 copies all tables to the engine, with one sub-query per table.
        Note::Sent { id: id @ SubId { query: 0, .. }, source, why: Why::First, .. } => {
            let table =
                sub_query(world, *id).map_or("rows", |sub| table_of(&sub.query)).to_string();
            if lesson.execution == Execution::Sequential {
                caption!("It requests {table} from {}", source_name(lesson, *source)).sentence()
            } else if lesson.is_feed(*source) {
                caption!("{}'s {table}", source_name(lesson, *source)).sentence().list_item()
            } else {
                caption!("{table}").sentence().list_item()
            }
        }
        Note::Sent { source, to, why, .. } => match why {
            Why::First => caption!("It asks {}", source_name(lesson, *source)).sentence(),
            Why::Hedged => caption!("It asks {} as well", actor(lesson, *to)).sentence(),
            _ => caption!("It retries at {}", actor(lesson, *to)).sentence(),
        },
        Note::RowsReceived { age, source, rows, .. } => {
            let unit = match lesson.formats {
                _ if *rows == 0 || lesson.json_feed() != Some(*source) => "",
                Formats::Changed => ". Cents count as dollars",
                _ => ". Cents are converted",
            };
            caption!("The data {is} {} old{unit}", short_duration(*age)).sentence()
        }
        Note::CacheHit { source, age, .. } if is_central => {
            let knows_age =
                [Line::TimeAtSource, Line::AgeOfData].into_iter().all(|it| lesson.is_enabled(it));
            let taken = if knows_age { ": " } else { ": taken to be " };
            caption!("{}{taken}{} old", lesson.short_source_name(*source), short_duration(*age))
                .sentence()
        }
        Note::CacheHit { source, .. } => {
            caption!("{}: cached", source_name(lesson, *source)).sentence()
        }
        Note::Missing { id, source } => {
            caption!("It gives up on {}{}", source_name(lesson, *source), for_query(world, *id))
                .sentence()
        }
        Note::Ticked { source, .. } => {
            latest_price(lesson, world, *source).unwrap_or_else(|| note.caption())
        }
        _ => note.caption(),
    }
}

/// Says that the engine sends `answer` to the manager.
fn returned(lesson: &Federation, answer: &Answer) -> Caption {
    // The notes about a cache or a copy leave room for only a few words.
    let has_room = lesson.centralised == Switch::Off && lesson.cache.is_none();
    if let (Consistency::Skewed(span), Some(total)) = (answer.consistency, answer.total)
        && has_room
        && answer.missing.is_empty()
        && answer.stale.is_empty()
    {
        let skew = short_duration(span.max(Span::ms(1)));
        return caption!("It returns {}, with prices {skew} apart at most", money(total))
            .sentence();
    }
    let opening = match (answer.missing.len(), answer.stale.len()) {
        (0, 0) if has_room && answer.reads.len() > 1 => "It combines the rows and returns ",
        (0, 0) => "It returns ",
        (0, _) => "It returns a stale result: ",
        (_, 0) => "It returns a partial result: ",
        _ => "It returns a partial, stale result: ",
    };
    let rows = || pluralize(answer.rows.rows().len() as u64, "row");
    caption!("{opening}{}", answer.total.map_or_else(rows, money)).sentence()
}

/// States the live price of the share that the scene shows for `feed`.
fn latest_price(lesson: &Federation, world: &World<Federation>, feed: u8) -> Option<Caption> {
    let symbol = lesson.shown.get(usize::from(feed))?.as_deref()?;
    let primary = world.node(lesson.replica(feed, 0)).source()?;
    let cents = lesson.price(feed, symbol, &primary.ticks)?;
    Some(
        caption!("The share {} now trades at {}", Caption::value(&symbol), money(cents)).sentence(),
    )
}

/// Returns " for query 2" if several queries are open, and otherwise nothing.
pub(super) fn for_query(world: &World<Federation>, id: SubId) -> Caption {
    match id.query {
        own if world.history().stats.open.keys().all(|open| *open == own) => Caption::EMPTY,
        // Query number 0 copies all tables to the engine.
        0 => caption!(" for the copy"),
        number => caption!(" for query {number}"),
    }
}

pub(crate) const PARTIAL_FLAG: &str = "partial";
pub(crate) const STALE_FLAG: &str = "stale";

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
