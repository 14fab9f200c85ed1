//! Times as logs write them, in microseconds since some moment that all of a log share.
//!
//! ```text
//! 2026-12-20T23:44:15.123Z   5/27/2013 10:53:39 AM   20/Dec/2026:23:44:15 +0000   Dec 20 23:44:15
//! 1766274255.123   1766274255123   12ms   1.5 s   23:44:15,123   44:15.1
//! ```

use crate::sim::time::parse_us;

const SECOND: i64 = 1_000_000;
const HOUR: i64 = 3_600 * SECOND;
const DAY: i64 = 86_400 * SECOND;
const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/// What a column of times says.
pub(super) struct Times {
    /// Each in microseconds; `None` for what cannot be read.
    pub(super) all: Vec<Option<i64>>,
    /// What had to be guessed.
    pub(super) guess: Option<&'static str>,
}

/// Reads a column of times.
pub(super) fn times(texts: &[&str]) -> Times {
    let numbers = texts.iter().filter_map(|text| number(text));
    let largest = numbers.map(|(whole, _)| whole.unsigned_abs()).max();
    // A number says by its size what it counts since 1970: so many seconds are 1973 and later.
    let (unit, small) = match largest {
        Some(100_000_000_000_000_000..) => ("ns", false),
        Some(100_000_000_000_000..) => ("us", false),
        Some(100_000_000_000..) => ("ms", false),
        Some(100_000_000..) => ("s", false),
        Some(1..) => ("ms", true),
        _ => ("ms", false),
    };
    let words: Vec<Vec<Word<'_>>> = texts.iter().map(|text| split(text)).collect();
    let pairs: Vec<(i64, i64)> = words.iter().filter_map(|words| slashed(words)).collect();
    let day_first = pairs.iter().any(|(first, _)| *first > 12);
    let open = !day_first && pairs.iter().all(|(_, second)| *second <= 12);
    let several = pairs.iter().any(|pair| pair != &pairs[0]);
    let read = |(text, words): (&&str, &Vec<Word<'_>>)| {
        let plain = number(text).and_then(|it| scaled(it, unit));
        plain.or_else(|| with_unit(text)).or_else(|| calendar(words, day_first))
    };
    let mut all: Vec<Option<i64>> = texts.iter().zip(&words).map(read).collect();
    let is_bare =
        |words: &Vec<Word<'_>>| time_of_day(words).is_some() && date(words, day_first).is_none();
    let are_minutes = words.iter().all(|words| minutes(words).is_some());
    let turns = words.iter().all(is_bare) && unwind(&mut all, if are_minutes { HOUR } else { DAY });
    let guess = match (small, open && several) {
        _ if turns && are_minutes => {
            Some("Its times have no hour, and are read as passing into the next one.")
        }
        _ if turns => Some("Its times have no date, and are read as passing midnight."),
        (true, _) => Some("Its times have no unit, so they are read as milliseconds."),
        (_, true) => Some("Dates such as 3/4/2024 are read with the month first."),
        _ => None,
    };
    Times { all, guess }
}

/// Where times lie at the end and at the beginning of what a dial shows, and none in its middle,
/// those at the beginning belong to its next turn. Whether that was so.
fn unwind(all: &mut [Option<i64>], turn: i64) -> bool {
    let any = |from: i64, to: i64| all.iter().flatten().any(|us| (from..to).contains(us));
    let turns = any(0, turn / 12) && any(turn - turn / 12, turn) && !any(turn / 4, turn / 4 * 3);
    all.iter_mut().flatten().filter(|us| turns && **us < turn / 2).for_each(|us| *us += turn);
    turns
}

/// A plain number: what is before the point, and the digits after it.
fn number(text: &str) -> Option<(i64, &str)> {
    let text = text.trim();
    let (whole, rest) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let fits = !whole.is_empty() && digits(whole.trim_start_matches('-')) && digits(rest);
    Some((whole.parse().ok().filter(|_| fits)?, rest))
}

fn scaled((whole, rest): (i64, &str), unit: &str) -> Option<i64> {
    let scale = match unit {
        "ns" => return Some(whole / 1_000),
        "us" => 1,
        "ms" => 1_000,
        _ => SECOND,
    };
    whole.checked_mul(scale)?.checked_add(fraction(rest) * scale / SECOND)
}

/// The digits after a point as millionths.
fn fraction(digits: &str) -> i64 {
    let places = digits.bytes().chain(std::iter::repeat(b'0')).take(6);
    places.fold(0, |sum, digit| sum * 10 + i64::from(digit - b'0'))
}

/// `12ms`, `1.5 s`, `300ns`.
fn with_unit(text: &str) -> Option<i64> {
    let text = text.trim();
    if let Some(ns) = text.strip_suffix("ns") {
        return number(ns).and_then(|it| scaled(it, "ns"));
    }
    if let Some((whole, rest)) =
        text.strip_suffix("ms").and_then(number).filter(|it| it.1.len() > 3)
    {
        // More digits than microseconds have.
        return scaled((whole, rest), "ms");
    }
    parse_us(text).and_then(|us| i64::try_from(us).ok())
}

/// A piece of a date: `2013`, `May`, `/`.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Word<'t> {
    Number(i64, &'t str),
    Name(&'t str),
    Sign(char),
}

fn split(text: &str) -> Vec<Word<'_>> {
    let (mut words, mut rest) = (Vec::new(), text.trim());
    while let Some(first) = rest.chars().next() {
        let is_same: fn(char) -> bool = match first {
            '0'..='9' => |c| c.is_ascii_digit(),
            c if c.is_alphabetic() => char::is_alphabetic,
            _ => |_| false,
        };
        let end = rest.find(|c| !is_same(c)).unwrap_or(rest.len()).max(first.len_utf8());
        let (word, next) = rest.split_at(end);
        words.push(match word.parse() {
            Ok(number) => Word::Number(number, word),
            Err(_) if first.is_alphabetic() => Word::Name(word),
            Err(_) => Word::Sign(first),
        });
        rest = next;
    }
    words
}

/// The first two numbers of a date that may begin with the day or with the month.
fn slashed(words: &[Word<'_>]) -> Option<(i64, i64)> {
    words.windows(5).find_map(|five| match five {
        [
            Word::Number(a, _),
            Word::Sign(s),
            Word::Number(b, _),
            Word::Sign(t),
            Word::Number(_, year),
        ] if s == t && matches!(s, '/' | '-') && year.len() == 4 => Some((*a, *b)),
        _ => None,
    })
}

/// A date with a time of day, or either of them.
fn calendar(words: &[Word<'_>], day_first: bool) -> Option<i64> {
    let clock = time_of_day(words);
    let date = date(words, day_first);
    let us = clock.map_or(0, |(us, _)| us);
    let zone = clock.map_or(0, |(_, after)| zone(&words[after..]));
    (clock.is_some() || date.is_some()).then_some(())?;
    Some(date.unwrap_or(0) * DAY + us - zone)
}

/// `53:39.1`, which is what a spreadsheet leaves of a time with a fraction: since the full hour.
fn minutes(words: &[Word<'_>]) -> Option<i64> {
    use Word::{Number, Sign};
    let [Number(minute, _), Sign(':'), Number(second, _), Sign('.' | ','), Number(_, digits)] =
        words
    else {
        return None;
    };
    (*minute < 60 && *second < 60).then(|| (minute * 60 + second) * SECOND + fraction(digits))
}

/// `10:53:39.123 PM`: since midnight, and the word after it.
fn time_of_day(words: &[Word<'_>]) -> Option<(i64, usize)> {
    if let Some(us) = minutes(words) {
        return Some((us, words.len()));
    }
    let is_colon = |at: usize| words.get(at) == Some(&Word::Sign(':'));
    let value = |at: usize| match words.get(at) {
        Some(Word::Number(number, text)) if text.len() <= 2 => Some(*number),
        _ => None,
    };
    // In `20/Dec/2026:23:44` the year is no hour.
    let start = (0..words.len()).find(|at| value(*at).is_some() && is_colon(at + 1))?;
    let (hour, minute) = (value(start)?, value(start + 2)?);
    let (mut us, mut at) = ((hour * 60 + minute) * 60 * SECOND, start + 3);
    if let (true, Some(second)) = (is_colon(at), value(at + 1)) {
        (us, at) = (us + second * SECOND, at + 2);
        if let (Some(Word::Sign('.' | ',')), Some(Word::Number(_, digits))) =
            (words.get(at), words.get(at + 1))
        {
            (us, at) = (us + fraction(digits), at + 2);
        }
    }
    let half = words[at..].iter().find_map(|word| match word {
        Word::Name(name) => Some(name.to_ascii_lowercase()),
        _ => None,
    });
    match half.as_deref() {
        Some("pm") if hour < 12 => us += DAY / 2,
        Some("am") if hour == 12 => us -= DAY / 2,
        _ => {}
    }
    Some((us, at))
}

/// `+02:00`, `-0700`: how far ahead of UTC.
fn zone(words: &[Word<'_>]) -> i64 {
    let words = if words.first() == Some(&Word::Sign(' ')) { &words[1..] } else { words };
    let (sign, rest) = match words {
        [Word::Sign('+'), rest @ ..] => (1, rest),
        [Word::Sign('-'), rest @ ..] => (-1, rest),
        _ => return 0,
    };
    let minutes = match rest {
        [Word::Number(both, text), ..] if text.len() == 4 => both / 100 * 60 + both % 100,
        [Word::Number(hours, _), Word::Sign(':'), Word::Number(minutes, _), ..] => {
            hours * 60 + minutes
        }
        [Word::Number(hours, text), ..] if text.len() <= 2 => hours * 60,
        _ => 0,
    };
    sign * minutes * 60 * SECOND
}

/// Days since 1970.
fn date(words: &[Word<'_>], day_first: bool) -> Option<i64> {
    let numbers = words.windows(5).find_map(|five| match five {
        [
            Word::Number(a, x),
            Word::Sign(s),
            Word::Number(b, _),
            Word::Sign(t),
            Word::Number(c, z),
        ] if s == t && matches!(s, '/' | '-' | '.') => match (x.len(), z.len(), s) {
            (4, ..) => Some((*a, *b, *c)),
            (_, 4, '.') => Some((*c, *b, *a)),
            (_, 4, _) if day_first => Some((*c, *b, *a)),
            (_, 4, _) => Some((*c, *a, *b)),
            _ => None,
        },
        _ => None,
    });
    let named = || {
        let month = |word: &Word<'_>| match word {
            Word::Name(name) => {
                let start = name.to_ascii_lowercase();
                MONTHS.iter().position(|month| start.starts_with(month)).map(|at| at as i64 + 1)
            }
            _ => None,
        };
        let month = words.iter().find_map(month)?;
        let value = |long: bool| {
            words.iter().find_map(|word| match word {
                Word::Number(number, text) if (text.len() == 4) == long => Some(*number),
                _ => None,
            })
        };
        Some((value(true).unwrap_or(1970), month, value(false)?))
    };
    let (year, month, day) = numbers.or_else(named)?;
    let fits = (1..=12).contains(&month) && (1..=31).contains(&day);
    fits.then(|| days(year, month, day))
}

/// Days from 1970-01-01 to a date of the Gregorian calendar: a year begins in March, so that the
/// day that is sometimes missing is its last one.
fn days(year: i64, month: i64, day: i64) -> i64 {
    let year = if month <= 2 { year - 1 } else { year };
    let since = (month + 9) % 12;
    let in_year = (153 * since + 2) / 5 + day - 1;
    365 * year + year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400) + in_year
        - 719_468
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one(text: &str) -> Option<i64> {
        times(&[text]).all[0]
    }

    /// Expected values are those of `date -u -d … +%s`.
    #[test]
    fn moments_are_read_as_logs_write_them() {
        let moment = 1_797_810_255 * SECOND;
        for (text, us) in [
            ("2026-12-20T23:44:15Z", moment),
            ("2026-12-20 23:44:15,123", moment + 123_000),
            ("2026-12-21T01:44:15.000001+02:00", moment + 1),
            ("2026-12-20 16:44:15 -0700", moment),
            ("20/Dec/2026:23:44:15 +0000", moment),
            ("Sun Dec 20 23:44:15 2026", moment),
            ("12/20/2026 11:44:15 PM", moment),
            ("20.12.2026 23:44:15", moment),
            ("1797810255", moment),
            ("1797810255.5", moment + 500_000),
            ("1797810255123", moment + 123_000),
            ("1797810255123456789", moment + 123_456),
            ("1970-01-01", 0),
            ("2000-02-29", 951_782_400 * SECOND),
            ("12:00:01 AM", SECOND),
            ("15:02.9", 902_900_000),
            ("12ms", 12_000),
            ("1.5 s", 1_500_000),
            ("1500ns", 1),
        ] {
            assert_eq!(one(text), Some(us), "{text}");
        }
        for text in ["", "soon", "alice", "10.0.0.1", "2026-13-40"] {
            assert_eq!(one(text), None, "{text:?}");
        }
    }

    #[test]
    fn times_without_a_date_may_pass_midnight() {
        for (first, second, apart, is_guessed) in [
            ("23:59:59", "00:00:01", 2 * SECOND, true),
            ("00:00:01", "23:59:59", -2 * SECOND, true),
            ("59:59.5", "00:00.5", SECOND, true),
            ("00:30:00", "14:30:00", 14 * HOUR, false),
            ("1970-01-01 00:30", "1970-01-01 23:30", 23 * HOUR, false),
        ] {
            let Times { all, guess } = times(&[first, second]);
            assert_eq!(all[1].zip(all[0]).map(|(b, a)| b - a), Some(apart), "{first}");
            assert_eq!(guess.is_some(), is_guessed, "{first}");
        }
        assert_eq!(times(&["00:10", "12:00", "23:50"]).guess, None, "a whole day");
    }

    #[test]
    fn a_column_says_what_one_date_does_not() {
        let read = |texts: &[&str]| (times(texts).all, times(texts).guess);
        let (both, guess) = read(&["3/4/2024", "13/4/2024"]);
        assert_eq!((both[1].zip(both[0]).map(|(b, a)| b - a), guess), (Some(10 * DAY), None));
        let (both, guess) = read(&["3/4/2024", "3/5/2024"]);
        assert_eq!(both[1].zip(both[0]).map(|(b, a)| b - a), Some(DAY));
        assert!(guess.is_some_and(|guess| guess.contains("month first")));
        assert!(read(&["5", "7"]).1.is_some_and(|guess| guess.contains("milliseconds")));
        assert_eq!(read(&["5ms", "7ms"]).1, None);
    }
}
