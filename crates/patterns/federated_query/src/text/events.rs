//! The event list's text for messages, timers, commands and notes, including the notices that a
//! limit is reached. The diagram's flags ("too old") and the command labels ("Send the query") are
//! here too.

use super::{are, bytes, money, short_duration};
use crate::Federation;
use crate::engine::algorithm::Line;
use crate::engine::answer::{Answer, Consistency};
use crate::engine::formats::Formats;
use crate::engine::message::{Bound, Command, Message, Note, SubId, Timer, Why};
use crate::kit::words::{listed, pluralize};
use crate::lesson::Switch;
use crate::sim::{Span, World};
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
fn price_change(subject: &str, percent: i32) -> String {
    match percent {
        0 => format!("{subject} change"),
        1.. => format!("{subject} rise by {percent}%"),
        _ => format!("{subject} fall by {}%", percent.unsigned_abs()),
    }
}

/// Returns the caption for a user command that reached its node. `who` is that node's name, and
/// `has_prices` is whether it has new prices as a result.
pub fn command_caption(who: &str, has_prices: bool, command: &Command) -> String {
    match command {
        Command::Ask => "The portfolio manager sends the query.".to_string(),
        Command::Sell(_) => "The portfolio manager trades on the result.".to_string(),
        Command::Tick(percent) if has_prices => {
            format!("{}.", price_change(&format!("All prices on {who}"), *percent))
        }
        Command::Tick(_) => format!("{who} is asked for new prices."),
        Command::Speed(_) => format!("The speed of {who} changes."),
    }
}

/// Returns the verb for a statement about the age of data. Without the rule `time-at-source`, the
/// engine does not know the true age.
pub fn age_verb(lesson: &Federation) -> &'static str {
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
        if !self.reads.is_empty() {
            write!(f, " Its data {is} up to {} old", short_duration(self.age()))?;
            if let Consistency::Skewed(span) = self.consistency {
                write!(f, ", with prices {} apart at most", short_duration(span.max(Span::ms(1))))?;
            }
            f.write_str(".")?;
        }
        if !self.missing.is_empty() {
            let missing = listed(&self.names_of(&self.missing));
            write!(f, " It is partial: {missing} {} missing.", are(&self.missing))?;
        }
        if !self.stale.is_empty() {
            let stale = listed(&self.names_of(&self.stale));
            write!(f, " It is stale: the data of {stale} is older than the bound.")?;
        }
        Ok(())
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Asked { op } => write!(f, "This is query {}.", op.number),
            Note::Planned { number, queried, pruned } => {
                let needs = pluralize(queried.len() as u64, "source");
                write!(f, "Query {number} needs {needs}.")?;
                match pruned.len() {
                    0 => Ok(()),
                    1 => f.write_str(" The catalog rules out 1 other."),
                    count => write!(f, " The catalog rules out {count} others."),
                }
            }
            Note::Sent { id, why, .. } => match why {
                Why::First => write!(f, "It sends sub-query {id}."),
                Why::Rejected => write!(f, "Sub-query {id} goes to another node for newer data."),
                Why::TimedOut => write!(f, "Sub-query {id} goes to another node instead."),
                Why::Hedged => write!(f, "Sub-query {id} goes to another node as well."),
            },
            Note::RowsReceived { id, age, rows, .. } => {
                let rows = pluralize(*rows, "row");
                write!(f, "Sub-query {id} returns {rows}, {} old.", short_duration(*age))
            }
            Note::Ignored { id, had_rows: true, .. } => {
                write!(f, "Sub-query {id} already has its rows, so these are ignored.")
            }
            Note::Ignored { id, .. } => {
                write!(f, "The engine has given up on sub-query {id}, so these rows are ignored.")
            }
            Note::CountedTwice { id, .. } => {
                write!(f, "Sub-query {id} already has its rows, but these are counted as well.")
            }
            Note::CacheHit { id, age, .. } => {
                write!(
                    f,
                    "Sub-query {id} finds its rows in the engine, {} old.",
                    short_duration(*age)
                )
            }
            Note::Missing { id, .. } => write!(f, "No replica has sent rows for sub-query {id}."),
            Note::Answered { answer } => write!(f, "{answer}"),
            Note::Received { answer, .. } => {
                write!(f, "It has the result of query {}.", answer.number)
            }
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
            Note::Ticked { version, .. } => write!(f, "It has new prices, update {version}."),
            Note::Sells { shares, symbol, expected } => {
                let shares = pluralize(shares.unsigned_abs(), "share");
                write!(f, "It sells {shares} of {symbol}, expecting {} each.", money(*expected))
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
                write!(f, "No attempt has brought a result, so it gives up on query {number}.")
            }
            Note::KeepsNewer { number } => {
                write!(f, "It keeps showing result {number}, which has newer prices.")
            }
            Note::CopyLimitReached => f.write_str(
                "The limit for copied rows is reached, so this copy is not updated any more.",
            ),
            Note::Speed(percent) => write!(f, "From now on it works at {percent}% of its speed."),
            Note::Copied { bytes: count, missing } => {
                write!(f, "It has copied {}", bytes(*count))?;
                match missing.len() as u64 {
                    0 => f.write_str(", all tables of all sources."),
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
                write!(f, "It had the data of {from} and goes back to that of {to}.")
            }
            Note::SoldAgain { symbol, paid } => {
                let paid = money(*paid);
                write!(f, "It has sold {symbol} for this order before, and sells again at {paid}.")
            }
        }
    }
}

/// Returns the sentence for a note. Unlike the note's `Display`, it uses source names instead of
/// indices.
pub fn note(lesson: &Federation, world: &World<Federation>, note: &Note) -> String {
    let is = age_verb(lesson);
    match note {
        Note::Answered { answer } => fmt::from_fn(|f| answer.describe(is, f)).to_string(),
        Note::Sent { source, why: Why::First, id, .. } => {
            // Query number 0 copies all tables to the engine, with one sub-query per table.
            let verb = if id.query == 0 { "copies a table of" } else { "asks" };
            format!("It {verb} {}.", lesson.source_name(*source))
        }
        Note::Sent { to, why: Why::Hedged, .. } => {
            format!("It asks {} as well.", lesson.node_in_sentence(*to))
        }
        Note::Sent { to, .. } => format!("It retries at {}.", lesson.node_in_sentence(*to)),
        Note::RowsReceived { age, source, rows, .. } => {
            let unit = match lesson.formats() {
                _ if *rows == 0 || lesson.json_feed() != Some(*source) => "",
                Formats::Changed => " Cents count as dollars.",
                _ => " Cents are converted.",
            };
            format!("The data {is} {} old.{unit}", short_duration(*age))
        }
        Note::Ignored { had_rows: true, .. } => {
            "The sub-query already has its rows, so these are ignored.".to_string()
        }
        Note::Ignored { .. } => {
            "The engine has given up on the sub-query, so these rows are ignored.".to_string()
        }
        Note::CountedTwice { .. } => {
            "The sub-query already has its rows, but these are counted as well.".to_string()
        }
        Note::CacheHit { source, age, .. } => {
            let store = if lesson.centralised == Switch::On { "copy" } else { "cache" };
            let knows_age =
                [Line::TimeAtSource, Line::AgeOfData].into_iter().all(|it| lesson.is_enabled(it));
            let taken = if knows_age { "" } else { "taken to be " };
            format!(
                "{}: from the {store}, {taken}{} old.",
                lesson.source_name(*source),
                short_duration(*age)
            )
        }
        Note::Missing { id, source } => {
            let query = for_query(world, *id);
            format!("No node of {} has sent rows{query}.", lesson.source_name(*source))
        }
        _ => note.to_string(),
    }
}

/// Returns " for query 2" if several queries are open, and otherwise nothing.
fn for_query(world: &World<Federation>, id: SubId) -> String {
    match id.query {
        own if world.history().stats.open.keys().all(|open| *open == own) => String::new(),
        // Query number 0 copies all tables to the engine.
        0 => " for the copy".to_string(),
        number => format!(" for query {number}"),
    }
}

/// Returns the sentence for a timer of a sub-query, with the name of its source.
pub fn timer(lesson: &Federation, world: &World<Federation>, timer: &Timer) -> Option<String> {
    let (id, happens) = match timer {
        Timer::Timeout(id) => (id, "times out"),
        Timer::Hedge(id) => (id, "takes longer than most"),
        _ => return None,
    };
    let part = lesson.split.parts.get(usize::from(id.sub_query)).filter(|_| id.query > 0)?;
    let (source, query) = (lesson.source_name(part.query.source), for_query(world, *id));
    Some(format!("The sub-query to {source}{query} {happens}."))
}

pub const PARTIAL_FLAG: &str = "partial";
pub const STALE_FLAG: &str = "stale";

/// Returns the short label for a note's flag in the diagram.
pub fn flag(note: &Note) -> Option<String> {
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

pub const PERCENT: &str = "percent";
pub const AT: &str = "at";
pub const ASK: &str = "Send the query";
pub const SELL: &str = "Trade on the result";
pub const MOVE_PRICES: &str = "Move all prices";
pub const CHANGE_SPEED: &str = "Change the speed";

pub fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Sent { .. } => &["asks", "copies", "retries"],
        Note::Sells { .. } => &["sells"],
        _ => &[],
    }
}
