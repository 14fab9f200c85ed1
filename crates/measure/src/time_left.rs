//! Estimates the remaining time for a background job's progress bar ("about 20 s left"), by linear
//! extrapolation. The estimate appears after a warm-up, and is rounded coarsely.

/// Seconds to wait before estimating, because startup costs dominate the rate until then.
const WARM_UP_SECONDS: f64 = 1.0;

/// Formats the remaining time. Takes the completed fraction (0 to 1) at two moments, and the
/// seconds between them. Returns `None` if it is too early to estimate, or the job is done.
pub fn time_left(first: f64, now: f64, seconds: f64) -> Option<String> {
    if seconds < WARM_UP_SECONDS || now <= first || now >= 1.0 {
        return None;
    }
    let left = ((1.0 - now) * seconds / (now - first)).ceil() as u32;
    // Round coarsely, so that the number does not flicker.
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
    fn the_estimate_extrapolates_the_rate_so_far() {
        for (first, now, seconds, expected) in [
            (0.0, 0.25, 2.0, Some("about 6\u{a0}s left")),
            (0.0, 0.125, 3.0, Some("about 25\u{a0}s left")),
            (0.0, 0.125, 20.0, Some("about 3\u{a0}min left")),
            // The job was already half done when timing began, as after a pause. That half does not
            // count toward the rate.
            (0.5, 0.75, 4.0, Some("about 4\u{a0}s left")),
            (0.0, 0.25, 0.5, None),
            (0.5, 0.5, 9.0, None),
            (0.0, 1.0, 9.0, None),
        ] {
            assert_eq!(
                time_left(first, now, seconds).as_deref(),
                expected,
                "{first} {now} {seconds}"
            );
        }
    }
}
