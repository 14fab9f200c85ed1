//! Chooses which values of a setting become the columns of the "Compare settings" table, and limits
//! the number of columns. If the setting has a small range, every value gets a column. If the range
//! is large, the values come from halving and doubling the current value.

use lesson::{Kind, Param, Value, Values};

/// A range with at most `FULL_RANGE_MAX` values is listed in full. From a larger one, up to
/// `PICKED_MAX` values are picked.
const FULL_RANGE_MAX: i64 = 9;
const PICKED_MAX: usize = 5;

/// Returns the values of `param` to compare. `present` holds the current settings. If the setting
/// can be switched off, `off` comes first.
pub fn values_to_compare(param: &Param, present: &Values) -> Vec<Value> {
    if let Kind::Choice(words) = param.kind {
        let words = words.iter().map(|(word, _)| Value::Choice(word));
        let now = present.get(param.name);
        return words
            .filter(|word| *word == now || param.is_option_available(present, *word))
            .collect();
    }
    if let Kind::Subset(_) = param.kind {
        // Compare a multi-select parameter's current selection with the empty one.
        let mut all = vec![Value::Subset(0), present.get(param.name)];
        all.dedup();
        return all;
    }
    let (least, most) = param.range_for(present);
    let now = match present.get(param.name) {
        Value::Number(amount) => Some(amount),
        Value::Span(span) => i64::try_from(span.0).ok(),
        Value::Choice(_) | Value::Off | Value::Subset(_) => None,
    };
    let amounts = match now {
        _ if most.saturating_sub(least) < FULL_RANGE_MAX => (least..=most).collect(),
        Some(0) => round_steps(unit(param), most),
        Some(now) => around(now, least, most),
        None => powers(least.max(1), most),
    };
    let off = param.can_be_off.then_some(Value::Off);
    off.into_iter()
        .chain(amounts.into_iter().map(|amount| param.value_from_amount(amount)))
        .collect()
}

/// Returns the internal integer that stands for one displayed unit. For a duration this is 1,000,
/// because durations are stored in microseconds and the unit is a millisecond.
fn unit(param: &Param) -> i64 {
    match param.kind {
        Kind::Number { decimals, .. } => 10_i64.pow(u32::from(decimals)),
        Kind::Span => 1_000,
        Kind::Choice(_) | Kind::Subset(_) => 1,
    }
}

/// Returns 0, 1, 2, 5 and 10 units, up to `most`.
fn round_steps(unit: i64, most: i64) -> Vec<i64> {
    [0, 1, 2, 5, 10].map(|steps: i64| steps * unit).into_iter().filter(|at| *at <= most).collect()
}

/// Returns `now` and the values found by halving it twice and doubling it twice, in ascending
/// order. If `least` or `most` cuts off one side, the other side gets more values.
fn around(now: i64, least: i64, most: i64) -> Vec<i64> {
    let fits = |amount: &i64| (least..=most).contains(amount) && *amount != 0;
    let halves = |from: i64| Some(from / 2).filter(fits);
    let doubles = |from: i64| from.checked_mul(2).filter(fits);
    let below: Vec<i64> = std::iter::successors(halves(now), |at| halves(*at)).take(4).collect();
    let above: Vec<i64> = std::iter::successors(doubles(now), |at| doubles(*at)).take(4).collect();
    let down = below.len().min(2.max((PICKED_MAX - 1).saturating_sub(above.len())));
    let up = above.len().min(PICKED_MAX - 1 - down);
    let mut all: Vec<i64> = below[..down].iter().rev().copied().collect();
    all.push(now);
    all.extend(&above[..up]);
    all
}

/// Returns up to `PICKED_MAX` values that start at `least` and grow tenfold, without exceeding
/// `most`.
fn powers(least: i64, most: i64) -> Vec<i64> {
    let next = |at: &i64| at.checked_mul(10).filter(|at| *at <= most);
    std::iter::successors(Some(least), next).take(PICKED_MAX).collect()
}
