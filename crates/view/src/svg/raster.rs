//! Chooses the resolution at which a diagram, a scene or the ring view is saved as PNG. The
//! resolution is reduced if the picture would exceed the size that browsers allow for a canvas.

/// Preferred number of pixels per drawing unit, in each dimension.
const SCALE: f64 = 2.0;
/// Maximum number of pixels, which is the canvas limit on iOS.
const AREA_MAX: f64 = 16_777_216.0;
/// Maximum side length in pixels, which is the canvas limit in Chromium.
const SIDE_MAX: f64 = 16_384.0;

/// The size of a picture in pixels.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct PixelSize {
    /// The width in pixels.
    pub width: u32,
    /// The height in pixels.
    pub height: u32,
    /// Whether the resolution was reduced to fit the canvas limits.
    pub is_downscaled: bool,
}

impl PixelSize {
    /// Returns the pixel size for a drawing of this size.
    pub fn of(width: f64, height: f64) -> PixelSize {
        let (width, height) = (width.max(1.0), height.max(1.0));
        let max_scale =
            (AREA_MAX / width / height).sqrt().min(SIDE_MAX / width).min(SIDE_MAX / height);
        let is_downscaled = max_scale < SCALE;
        let side = |length: f64| {
            if is_downscaled {
                (length * max_scale).floor().max(1.0) as u32
            } else {
                ((length * SCALE).ceil()).min(SIDE_MAX) as u32
            }
        };
        PixelSize { width: side(width), height: side(height), is_downscaled }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_picture_is_as_large_as_a_canvas_can_hold() {
        assert_eq!(
            PixelSize::of(800.0, 265.3),
            PixelSize { width: 1600, height: 531, is_downscaled: false }
        );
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
            let pixels = PixelSize::of(width, height);
            let (across, down) = (f64::from(pixels.width), f64::from(pixels.height));
            let context = format!("{width} × {height}: {pixels:?}");
            assert!(across >= 1.0 && down >= 1.0 && across * down <= AREA_MAX, "{context}");
            assert!(across <= SIDE_MAX && down <= SIDE_MAX, "{context}");
            let whole = across >= width * SCALE && down >= height * SCALE;
            assert_eq!(pixels.is_downscaled, !whole, "{context}: a reduced resolution is reported");
            // A reduced picture is nearly as large as the limits allow. Rounding distorts its
            // aspect ratio by at most about a pixel.
            let full = across * down > 0.98 * AREA_MAX || across.max(down) > SIDE_MAX - 2.0;
            assert!(whole || full, "{context}");
            let (width, height) = (width.max(1.0), height.max(1.0));
            assert!((across / width - down / height).abs() * width.min(height) <= 1.5, "{context}");
        }
    }
}
