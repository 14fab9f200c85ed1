//! How long something will still take, if it goes on as it has begun.

/// Before so many seconds the pace is mostly that of starting.
const SETTLED: f64 = 1.0;

/// The time left in words, when the share that is done (0 to 1) has gone from `first` to `now` in
/// `seconds`. `None` while it is too early to say, and when nothing is left.
pub fn time_left(first: f64, now: f64, seconds: f64) -> Option<String> {
    if seconds < SETTLED || now <= first || now >= 1.0 {
        return None;
    }
    let left = ((1.0 - now) * seconds / (now - first)).ceil() as u32;
    // Coarse, so that the figure does not flicker.
    let (amount, unit) = match left {
        ..=10 => (left, "s"),
        11..=90 => (left.next_multiple_of(5), "s"),
        _ => (left.div_ceil(60), "min"),
    };
    Some(format!("about {amount}\u{a0}{unit} left"))
}

#[cfg(test)]
mod tests {
    use super::time_left;

    #[test]
    fn the_rest_takes_as_long_as_the_pace_so_far_says() {
        for (first, now, seconds, words) in [
            (0.0, 0.25, 2.0, Some("about 6\u{a0}s left")),
            (0.0, 0.125, 3.0, Some("about 25\u{a0}s left")),
            (0.0, 0.125, 20.0, Some("about 3\u{a0}min left")),
            // What was done before a stop says nothing of the pace.
            (0.5, 0.75, 4.0, Some("about 4\u{a0}s left")),
            (0.0, 0.25, 0.5, None),
            (0.5, 0.5, 9.0, None),
            (0.0, 1.0, 9.0, None),
        ] {
            assert_eq!(time_left(first, now, seconds).as_deref(), words, "{first} {now} {seconds}");
        }
    }
}
