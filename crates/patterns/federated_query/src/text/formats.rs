//! The text about sources of different formats: their names, the story's parts and questions, and
//! the sentences in the feed, on the cards and under the plan.

use super::{are, money};
use crate::checks::oracle::UnitError;
use crate::engine::formats::{Conversion, FileRows, Format, Formats};
use lesson::kit::words::{english_list, pluralize};

/// Returns the long and the short name of a format.
pub(crate) fn names(format: Format) -> [&'static str; 2] {
    match format {
        Format::Sql => ["SQL database", "SQL"],
        Format::Csv => ["CSV file", "CSV"],
        Format::Json => ["JSON API", "JSON"],
    }
}

// CSV files.

pub(crate) fn file(source: &str) -> String {
    format!(
        "{source} gets its sub-query. In this run it is not a SQL database but a CSV file: plain \
         text with one line for each row."
    )
}

pub(crate) fn what_is_sent(top: u32, source: &str) -> String {
    format!("Pushdown is on, and the result has at most {top} rows. What will {source} send?")
}

pub(crate) const ONLY_NEEDED: &str = "Only the rows for the result";
pub(crate) const EVERY_ROW: &str = "Every row that it has";

pub(crate) fn few_rows(count: u64) -> String {
    format!("The reply has only {}.", pluralize(count, "row"))
}

pub(crate) fn every_row(count: u64) -> String {
    format!("The reply has all {count} rows, because pushdown needs a source that can compute.")
}

pub(crate) fn whole_file(sources: &[String], FileRows { sent, kept }: FileRows) -> String {
    let from = match sources {
        [one] => format!("{one} has sent all its"),
        _ => format!("The {} files have sent all their", sources.len()),
    };
    let rest = if kept < sent {
        format!(" The engine does that work itself, which leaves {}.", pluralize(kept, "row"))
    } else {
        String::new()
    };
    format!("{from} {sent} rows, because a file cannot filter, group or sort.{rest}")
}

pub(crate) fn cost_of_files(rows: u64) -> String {
    format!(
        "The formats caused no error, but all {rows} positions were fetched: a CSV file can only \
         be read whole."
    )
}

pub(crate) fn files_in_plan(sources: &[String]) -> String {
    let files = if sources.len() == 1 { "a CSV file" } else { "CSV files" };
    format!("{} {} {files}, which can only be read whole.", english_list(sources), are(sources))
}

// Cents.

pub(crate) fn cents(feed: &str, price: &Conversion, formats: Formats) -> String {
    let (quotes, expects) = match formats {
        Formats::Changed => ("has switched from dollars to cents", "was written for dollars"),
        _ => ("quotes cents", "was written for cents"),
    };
    format!(
        "{feed} is a JSON API that {quotes}: it sends {}'s price of {} as {}. The engine reads it \
         through an adapter, which {expects}.",
        price.symbol,
        money(price.sent),
        price.sent
    )
}

pub(crate) const WHAT_IS_USED: &str = "What will the engine do with these prices?";
pub(crate) const CONVERTS: &str = "Convert them to dollars";
pub(crate) const REPORTS: &str = "Reject them with an error";
pub(crate) const MISREADS: &str = "Use them as if they were dollars";

pub(crate) fn adapter(Conversion { symbol, sent, used }: &Conversion) -> String {
    let price = money(*used);
    if used == sent {
        return format!(
            "The adapter divides by 100, so {sent} for {symbol} becomes {price}. The rest of the \
             engine sees only dollars."
        );
    }
    format!(
        "The adapter takes {sent} for dollars, so {symbol} counts as {price} instead of {}. Cents \
         and dollars are both plain numbers, so the engine cannot notice.",
        money(*sent)
    )
}

/// Returns a clause that says how a result is wrong.
fn wrong(error: &UnitError) -> String {
    match error.totals {
        Some((got, right)) => format!("the total is {} instead of {}", money(got), money(right)),
        None => "the rows are wrong".to_string(),
    }
}

fn because(error: &UnitError) -> &'static str {
    if error.is_only_cause { "because" } else { "partly because" }
}

/// `absent` is the number of sub-queries that got no rows.
pub(crate) fn misread(error: &UnitError, absent: usize) -> String {
    let lead =
        if absent == 0 { "No reply is missing, yet" } else { "Even for the rows that came," };
    let rest = if error.is_only_cause {
        "Nothing in the result warns of that."
    } else {
        "The other cause is a rule that is off."
    };
    let (wrong, because, feed) = (wrong(error), because(error), &error.feed);
    format!("{lead} {wrong}, {because} each price from {feed} is 100 times too high. {rest}")
}

pub(crate) fn harm(error: &UnitError) -> String {
    let totals = error.totals.map(|(got, right)| (money(got), money(right)));
    let totals = totals.map_or_else(String::new, |it| format!(", {} instead of {}", it.0, it.1));
    format!("A query returned a wrong result{totals}, {}.", cause(error))
}

fn cause(error: &UnitError) -> String {
    format!("{} the engine took the cents of {} for dollars", because(error), error.feed)
}

pub(crate) fn in_feed(error: &UnitError) -> String {
    format!("In this result {}, {}.", wrong(error), cause(error))
}

pub(crate) const MISREAD_SALE: &str = "The engine had taken this feed's cents for dollars.";

pub(crate) fn sale(expected: i64, paid: i64) -> String {
    format!("The exchange pays {} per share, not {}. {MISREAD_SALE}", money(paid), money(expected))
}

/// Returns what the adapter does, as the predicate of a sentence.
pub(crate) fn adapter_work(formats: Formats) -> &'static str {
    if formats == Formats::Changed {
        "takes cents for dollars"
    } else {
        "converts cents to dollars"
    }
}

pub(crate) fn adapter_in_plan(feed: &str, formats: Formats) -> String {
    format!("{feed} is a JSON API that quotes cents. Its adapter {}.", adapter_work(formats))
}

pub(crate) fn greeting(formats: Formats, feed: &str) -> String {
    match formats {
        Formats::Same => "All take SQL, unless you change “Source formats”.".to_string(),
        Formats::Mixed => format!("Holdings are stored as CSV, and {feed} quotes cents."),
        Formats::Changed => format!("{feed} now quotes cents, but the engine expects dollars."),
    }
}
