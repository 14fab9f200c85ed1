//! The time between animation frames, and the share of an animation that has played. The share
//! grows frame by frame, so that a change of the speed takes effect at once.

/// An animation starts this far in the past, so that its first frame already shows movement.
const FRAME_MS: f64 = 16.0;
/// The most time that a frame of an open-ended playback counts for, in ms.
const FRAME_MAX_MS: f64 = 100.0;

/// Measures the time from one animation frame to the next.
#[derive(Default)]
pub struct Stopwatch {
    /// The time of the latest animation frame.
    frame_ms: Option<f64>,
}

impl Stopwatch {
    /// Moves on to the animation frame at `now_ms`, and returns the time since the one before.
    fn lap_ms(&mut self, now_ms: f64) -> f64 {
        let previous_ms = self.frame_ms.replace(now_ms).unwrap_or(now_ms - FRAME_MS);
        (now_ms - previous_ms).max(0.0)
    }

    /// Like `lap_ms`, but limited, so that no time passes while the tab is hidden.
    pub fn limited_lap_ms(&mut self, now_ms: f64) -> f64 {
        self.lap_ms(now_ms).min(FRAME_MAX_MS)
    }
}

/// The progress of an animation.
pub struct Elapsed {
    /// The duration of the whole animation at the present speed.
    pub duration_ms: f64,
    share: f64,
    stopwatch: Stopwatch,
}

impl Elapsed {
    pub fn of(duration_ms: f64) -> Elapsed {
        Elapsed { duration_ms, share: 0.0, stopwatch: Stopwatch::default() }
    }

    /// Moves on to the animation frame at `now_ms`, and returns the share that has played.
    pub fn advance(&mut self, now_ms: f64) -> f64 {
        self.share += self.stopwatch.lap_ms(now_ms) / self.duration_ms.max(1.0);
        self.share
    }

    /// Moves on to the animation frame at `now_ms` without playing anything.
    pub fn wait(&mut self, now_ms: f64) {
        self.stopwatch.lap_ms(now_ms);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_duration_applies_to_the_rest_only() {
        let mut elapsed = Elapsed::of(16_000.0);
        elapsed.advance(FRAME_MS);
        assert!((elapsed.advance(8_000.0) - 0.5).abs() < 1e-9);
        elapsed.duration_ms = 400.0;
        assert!((elapsed.advance(8_100.0) - 0.75).abs() < 1e-9);
    }
}
