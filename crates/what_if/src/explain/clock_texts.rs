//! Words the offset and the speed of a clock that the reader has set.

use lesson::live::duration;
use sim::time::{Percent, Span, TRUE_RATE_PPM};

/// Completes "The clock of Node A …".
pub(super) fn change(offset_us: i64, rate_ppm: u32) -> String {
    let direction = if offset_us < 0 { "behind" } else { "ahead" };
    let jump = format!("is set {} {direction}", duration(Span(offset_us.unsigned_abs())));
    match (offset_us, rate_ppm) {
        (0, TRUE_RATE_PPM) => "runs normally again".to_string(),
        (_, TRUE_RATE_PPM) => jump,
        (0, _) => format!("runs at {} speed", speed(rate_ppm)),
        _ => format!("{jump}, at {} speed", speed(rate_ppm)),
    }
}

pub(super) fn meaning(offset_us: i64, rate_ppm: u32) -> String {
    if rate_ppm != TRUE_RATE_PPM {
        let second = duration(Span(u64::from(TRUE_RATE_PPM).pow(2) / u64::from(rate_ppm.max(1))));
        let effect = if rate_ppm < TRUE_RATE_PPM { "later" } else { "sooner" };
        return format!(
            "One second on this clock now lasts {second}. So the node’s timers fire {effect}, and \
             its time drifts away from the true time."
        );
    }
    let text = if offset_us == 0 {
        "The clock has its normal speed and no offset. Any time that it has gained or lost by \
         drifting remains."
    } else {
        "The node now reads a wrong time of day. Its timers measure only how much time passes, so \
         they fire as before."
    };
    text.to_string()
}

fn speed(rate_ppm: u32) -> String {
    match rate_ppm {
        500_000 => "half".to_string(),
        2_000_000 => "double".to_string(),
        _ => Percent(rate_ppm).to_string(),
    }
}
