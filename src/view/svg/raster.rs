//! How large a picture in pixels may be: a browser's canvas holds only so many.

/// A picture has so many pixels for a unit of its drawing, to each side…
const SCALE: f64 = 2.0;
/// …unless it had more pixels than these, which is what a canvas holds on iOS…
const AREA: f64 = 16_777_216.0;
/// …or more than these to a side, which is what one holds in Chromium.
const SIDE: f64 = 16_384.0;

/// The size of a picture in pixels.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Pixels {
    /// To the right.
    pub width: u32,
    /// Down.
    pub height: u32,
    /// Whether they are fewer than the drawing would have where there is room.
    pub fewer: bool,
}

impl Pixels {
    /// For a drawing of this size.
    pub fn of(width: f64, height: f64) -> Pixels {
        let (width, height) = (width.max(1.0), height.max(1.0));
        let room = (AREA / width / height).sqrt().min(SIDE / width).min(SIDE / height);
        let fewer = room < SCALE;
        let side = |length: f64| match fewer {
            true => (length * room).floor().max(1.0) as u32,
            false => ((length * SCALE).ceil()).min(SIDE) as u32,
        };
        Pixels { width: side(width), height: side(height), fewer }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_picture_is_as_large_as_a_canvas_can_hold() {
        assert_eq!(Pixels::of(800.0, 265.3), Pixels { width: 1600, height: 531, fewer: false });
        for (width, height) in [
            (3_200.0, 900.0),
            (3_200.0, 1_310.8),
            (3_200.0, 4_600.0),
            (800.0, 30_000.0),
            (90_000.0, 2.0),
            (2_048.0, 2_048.0),
            (2_048.1, 2_048.1),
            (8_192.0, 512.0),
            (8_192.2, 511.9),
            (0.0, 0.0),
        ] {
            let pixels = Pixels::of(width, height);
            let (across, down) = (f64::from(pixels.width), f64::from(pixels.height));
            let told = format!("{width} × {height}: {pixels:?}");
            assert!(across >= 1.0 && down >= 1.0 && across * down <= AREA, "{told}");
            assert!(across <= SIDE && down <= SIDE, "{told}");
            let whole = across >= width * SCALE && down >= height * SCALE;
            assert_eq!(pixels.fewer, !whole, "{told}: whoever gets less is told");
            // As much as there is room for, and no distortion beyond a pixel.
            let full = across * down > 0.98 * AREA || across.max(down) > SIDE - 2.0;
            assert!(whole || full, "{told}");
            let (width, height) = (width.max(1.0), height.max(1.0));
            assert!((across / width - down / height).abs() * width.min(height) <= 1.5, "{told}");
        }
    }
}
