//! Helpers for the scene's labels: rounding durations and dollar amounts, and picking the longest
//! wording that fits. Also builds the label for an inaccurate clock, such as "Clock runs at 60%".

use crate::text::price;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting, width};
use lesson::draw::{Anchor, Color, Item, Point, Shape, Sign, things};
use sim::time::TRUE_RATE_PPM;
use sim::{Clock, Span};

/// Formats a duration, usually to a tenth of a second. Uses milliseconds below 50 ms, whole seconds
/// from 100 s, and minutes from 1,000 s.
pub(super) fn seconds(span: Span) -> String {
    match span.0.saturating_add(50_000) / 100_000 {
        0 => format!("{} ms", span.0.div_ceil(1_000)),
        tenths @ 1..1_000 => format!("{}.{} s", tenths / 10, tenths % 10),
        tenths @ 1_000..10_000 => format!("{} s", tenths / 10),
        tenths => format!("{} min", tenths / 600),
    }
}

/// Formats an amount of dollars. Rounds it to thousands or millions if the exact text is wider than
/// `max_width`.
pub(super) fn amount(dollars: i64, max_width: f64) -> String {
    let rounded = match dollars {
        ..1_000 => price(dollars),
        1_000..999_500 => format!("${}k", (dollars + 500) / 1_000),
        _ => format!("${}M", (dollars + 500_000) / 1_000_000),
    };
    first_fitting(&[price(dollars), rounded], MIN_FONT_SIZE, max_width).to_string()
}

/// Returns bold text in the smallest allowed font size, with its baseline at `at`.
pub(super) fn bold(at: Point, label: &str, color: Color, anchor: Anchor) -> Shape {
    Shape::text(at, label, MIN_FONT_SIZE).bold().fill(color).anchor(anchor)
}

/// Returns the first of `wordings` that fits into `max_width`, or an empty string.
pub(super) fn fitting<S: AsRef<str>>(wordings: &[S], max_width: f64) -> &str {
    wordings
        .iter()
        .map(AsRef::as_ref)
        .find(|it| width(it, MIN_FONT_SIZE) <= max_width)
        .unwrap_or_default()
}

/// A short statement, shown as a chip (a small rounded label).
pub(super) struct Remark {
    /// Alternative texts, longest first. The first one that fits is drawn.
    pub(super) wordings: Vec<String>,
    pub(super) color: Color,
    pub(super) sign: Option<Sign>,
}

impl Remark {
    pub(super) fn new(wordings: &[&str], color: Color, sign: Sign) -> Remark {
        Remark {
            wordings: wordings.iter().map(|it| it.to_string()).collect(),
            color,
            sign: Some(sign),
        }
    }

    /// Describes a clock that runs at the wrong speed or shows the wrong time.
    pub(super) fn of_clock(clock: &Clock) -> Option<Remark> {
        let (long, short) = if clock.rate_ppm() != TRUE_RATE_PPM {
            let tenths = clock.rate_ppm().saturating_add(500) / 1_000;
            let speed = match (tenths / 10, tenths % 10) {
                (whole, 0) => format!("{whole}%"),
                (whole, tenth) => format!("{whole}.{tenth}%"),
            };
            (format!("Clock runs at {speed}"), speed)
        } else if clock.offset_us() != 0 {
            let (way, sign) =
                if clock.offset_us() < 0 { ("behind", '−') } else { ("ahead", '+') };
            let offset = seconds(Span(clock.offset_us().unsigned_abs()));
            (format!("Clock {offset} {way}"), format!("{sign}{offset}"))
        } else {
            return None;
        };
        Some(Remark::new(&[&long, &format!("Clock {short}"), &short], Color::Warn, Sign::Wait))
    }

    /// Returns the chip with the longest wording that fits into `max_width`, or `None` if none
    /// fits. Tries each wording first with the icon, then without it.
    pub(super) fn chip(&self, key: &str, center: Point, max_width: f64) -> Option<Item> {
        let mut forms = self.wordings.iter().flat_map(|it| [(it, self.sign), (it, None)]);
        let (label, sign) =
            forms.find(|(label, sign)| things::chip_width(label, *sign) <= max_width)?;
        Some(things::chip(key, center, label, self.color, sign))
    }
}
