//! Decides whether the day, the month or the year comes first in dates such as `3/4/26`.

use super::stamp::{DateOrder, Stamp};
use crate::entry::excerpt;
use crate::notes::Notes;
use lesson::with_thousands_separators;

/// Chooses the order of day, month and year for ambiguous dates. Picks the order that makes the
/// most dates valid. In a tie, picks the one with which the log spans the fewest days.
pub(super) fn date_order(
    stamps: &[(usize, &Stamp)],
    texts: &[(u32, &str)],
    notes: &mut Notes,
) -> DateOrder {
    let mut dates: Vec<_> = stamps.iter().filter_map(|(_, stamp)| stamp.date).collect();
    dates.dedup();
    let score = |order: DateOrder| {
        let days: Vec<i64> = dates.iter().filter_map(|date| date.days(order)).collect();
        let span = days.iter().max().zip(days.iter().min()).map_or(0, |(max, min)| max - min);
        (dates.len() - days.len(), span)
    };
    let orders = [
        (DateOrder::MonthDayYear, "month"),
        (DateOrder::DayMonthYear, "day"),
        (DateOrder::YearMonthDay, "year"),
    ];
    let scored = orders.map(|(order, name)| (score(order), order, name));
    let (best, order, name) = *scored.iter().min_by_key(|it| it.0).unwrap_or(&scored[0]);
    let mut ambiguous =
        stamps.iter().filter(|(_, stamp)| stamp.date.is_some_and(|it| it.is_ambiguous()));
    // Report the guess only if another order is equally valid but gives the log a different length.
    if scored.iter().any(|((invalid, span), ..)| *invalid == best.0 && *span != best.1)
        && let Some((at, _)) = ambiguous.next()
    {
        notes.add_general(format!(
            "Dates such as “{}” ({}) do not show which number is the day, month or year. They are \
             read with the {name} first, which gives the shortest log.",
            excerpt(texts[*at].1),
            with_thousands_separators(ambiguous.count() + 1),
        ));
    }
    order
}
