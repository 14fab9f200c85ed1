//! Writes an animated GIF that loops forever, with one palette of up to 63 colors for all frames.
//!
//! Each frame stores only the rectangle that changed. Unchanged pixels inside that rectangle are
//! normally transparent.

use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};

/// Number of palette colors, not counting the transparent index.
const COLORS: usize = 63;
/// The transparent index, which marks an unchanged pixel.
const TRANSPARENT: u8 = 0;
/// Bits per channel to which colors are quantized.
const BITS: u32 = 6;

/// A color histogram. Each bucket holds its pixel count and the first color that fell into it.
pub struct Histogram(Vec<(u64, [u8; 3])>);

/// Returns a color's histogram bucket.
fn bucket([red, green, blue]: [u8; 3]) -> usize {
    let part = |part: u8| usize::from(part >> (8 - BITS));
    (part(red) << (2 * BITS)) | (part(green) << BITS) | part(blue)
}

/// Returns the squared RGB distance between two colors.
fn distance(one: [u8; 3], other: [u8; 3]) -> u64 {
    one.iter().zip(other).map(|(one, other)| u64::from(one.abs_diff(other)).pow(2)).sum()
}

/// Returns the RGB values of RGBA pixels.
fn colors(rgba: &[u8]) -> impl Iterator<Item = [u8; 3]> {
    rgba.as_chunks::<4>().0.iter().map(|&[red, green, blue, _]| [red, green, blue])
}

impl Default for Histogram {
    fn default() -> Histogram {
        Histogram(vec![(0, [0; 3]); 1 << (3 * BITS)])
    }
}

impl Histogram {
    /// Counts the colors of a frame.
    pub fn add(&mut self, rgba: &[u8]) {
        for color in colors(rgba) {
            let entry = &mut self.0[bucket(color)];
            if entry.0 == 0 {
                entry.1 = color;
            }
            entry.0 += 1;
        }
    }

    /// Builds a palette greedily. Each round adds the color with the largest product of its pixel
    /// count and its squared distance to the nearest color chosen so far.
    pub fn palette(self) -> Palette {
        let mut all: Vec<(u64, [u8; 3], u64)> = Vec::new();
        all.extend(
            self.0.into_iter().filter(|it| it.0 > 0).map(|(count, it)| (count, it, 1 << 20)),
        );
        let mut chosen = Vec::new();
        while chosen.len() < COLORS {
            let best = all.iter().max_by_key(|(count, _, gap)| count * gap);
            let Some((_, color, _)) = best.copied().filter(|(_, _, gap)| *gap > 0) else {
                break;
            };
            for (_, other, gap) in &mut all {
                *gap = distance(color, *other).min(*gap);
            }
            chosen.push(color);
        }
        Palette { colors: chosen, cache: vec![TRANSPARENT; 1 << (3 * BITS)] }
    }
}

/// The palette of a film.
#[derive(Clone)]
pub struct Palette {
    /// The colors. `colors[i]` has the palette index `i + 1`, because index 0 is transparent.
    pub colors: Vec<[u8; 3]>,
    /// Memoized palette index of each histogram bucket, or `TRANSPARENT` if not yet looked up.
    cache: Vec<u8>,
}

impl Palette {
    /// Returns the index of the nearest color.
    pub fn index_of(&mut self, color: [u8; 3]) -> u8 {
        let index = bucket(color);
        if self.cache[index] == TRANSPARENT {
            let numbers = (1..).zip(&self.colors);
            let nearest = numbers.min_by_key(|(_, other)| distance(color, **other));
            self.cache[index] = nearest.map_or(1, |(number, _)| number);
        }
        self.cache[index]
    }
}

/// A GIF being written.
pub struct GifWriter {
    encoder: Encoder<Vec<u8>>,
    palette: Palette,
    width: usize,
    /// The previous frame, as palette indices.
    previous: Vec<u8>,
    /// The latest frame and its duration in ms. It is not written yet, because identical frames
    /// that follow extend its duration.
    pending: Option<(Frame<'static>, u32)>,
}

impl GifWriter {
    /// Starts a looping GIF of this size.
    pub fn new(palette: Palette, (width, height): (u16, u16)) -> Result<GifWriter, EncodingError> {
        let colors = [[0; 3]].iter().chain(&palette.colors).flatten().copied();
        let mut encoder = Encoder::new(Vec::new(), width, height, &colors.collect::<Vec<u8>>())?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(GifWriter { encoder, palette, width: width.into(), previous: Vec::new(), pending: None })
    }

    /// Adds a frame that lasts `ms`. An unchanged frame extends the previous one instead.
    pub fn add(&mut self, rgba: &[u8], ms: u32) -> Result<(), EncodingError> {
        let current: Vec<u8> = colors(rgba).map(|color| self.palette.index_of(color)).collect();
        if self.previous.is_empty() {
            self.previous = vec![TRANSPARENT; current.len()];
        }
        match (changes(&self.previous, &current, self.width), &mut self.pending) {
            (Some(frame), _) => {
                self.write()?;
                self.pending = Some((frame, ms));
            }
            (None, Some((_, duration))) => *duration += ms,
            (None, None) => {}
        }
        self.previous = current;
        Ok(())
    }

    /// Returns the file size so far.
    pub fn bytes(&self) -> usize {
        let waiting = self.pending.as_ref().map_or(0, |(frame, _)| frame.buffer.len());
        self.encoder.get_ref().len() + waiting
    }

    /// Finishes the file and returns its bytes.
    pub fn finish(mut self) -> Result<Vec<u8>, EncodingError> {
        self.write()?;
        self.encoder.into_inner()
    }

    fn write(&mut self) -> Result<(), EncodingError> {
        let Some((mut frame, ms)) = self.pending.take() else { return Ok(()) };
        frame.delay = (ms / 10).min(u32::from(u16::MAX)) as u16;
        self.encoder.write_lzw_pre_encoded_frame(&frame)
    }
}

/// Returns a frame with only the rectangle that changed, or `None` if the images are equal. Both
/// images hold palette indices.
fn changes(before: &[u8], current: &[u8], width: usize) -> Option<Frame<'static>> {
    let rows = || before.chunks_exact(width).zip(current.chunks_exact(width));
    let differ = |(one, other): (&u8, &u8)| one != other;
    let top = rows().position(|(one, other)| one != other)?;
    let bottom = rows().rposition(|(one, other)| one != other)?;
    let left = rows().filter_map(|(one, other)| one.iter().zip(other).position(differ)).min()?;
    let right = rows().filter_map(|(one, other)| one.iter().zip(other).rposition(differ)).max()?;
    let mut buffer = Vec::with_capacity((bottom - top + 1) * (right - left + 1));
    let mut last = TRANSPARENT;
    for (one, other) in rows().take(bottom + 1).skip(top) {
        for (one, other) in one[left..=right].iter().zip(&other[left..=right]) {
            // An unchanged pixel is normally written as transparent. The exception is a pixel whose
            // palette index equals the index that was just written. Repeat that index, because runs
            // of one index compress well.
            last = if one == other && *other != last { TRANSPARENT } else { *other };
            buffer.push(last);
        }
    }
    let mut frame = Frame {
        dispose: DisposalMethod::Keep,
        transparent: Some(TRANSPARENT),
        top: top as u16,
        left: left as u16,
        width: (right - left + 1) as u16,
        height: (bottom - top + 1) as u16,
        buffer: buffer.into(),
        ..Frame::default()
    };
    frame.make_lzw_pre_encoded();
    Some(frame)
}

#[cfg(test)]
mod tests {
    use super::*;
    use gif::{ColorOutput, DecodeOptions};

    const SIZE: (u16, u16) = (40, 30);

    /// A background with a square that has one antialiased edge.
    fn picture(at: usize) -> Vec<u8> {
        let pixel = |index: usize| {
            let (x, y) = (index % 40, index / 40);
            let inside = (at..at + 5).contains(&x) && (10..15).contains(&y);
            if !inside {
                [255, 254, 251, 255]
            } else if x == at {
                [128, 179, 210, 255]
            } else {
                [0, 103, 168, 255]
            }
        };
        (0..40 * 30).flat_map(pixel).collect()
    }

    #[test]
    fn a_film_shows_its_pictures() {
        let pictures = [picture(3), picture(4), picture(4), picture(20)];
        let mut colors = Histogram::default();
        colors.add(&pictures[0]);
        let mut writer = GifWriter::new(colors.palette(), SIZE).expect("a palette");
        for picture in &pictures {
            writer.add(picture, 300).expect("a picture");
        }
        let bytes = writer.bytes();
        let file = writer.finish().expect("a file");
        assert!(file.starts_with(b"GIF89a") && file.len().abs_diff(bytes) < 80, "{bytes}");
        let mut options = DecodeOptions::new();
        options.set_color_output(ColorOutput::RGBA);
        let mut decoder = options.read_info(&file[..]).expect("a GIF");
        let (mut canvas, mut frames) = (vec![0; 40 * 30 * 4], Vec::new());
        for picture in [&pictures[0], &pictures[1], &pictures[3]] {
            let frame = decoder.read_next_frame().expect("a frame").expect("as many as differ");
            let (left, top) = (usize::from(frame.left), usize::from(frame.top));
            for (at, pixel) in frame.buffer.chunks(4).enumerate().filter(|(_, it)| it[3] > 0) {
                let width = usize::from(frame.width);
                let offset = ((top + at / width) * 40 + left + at % width) * 4;
                canvas[offset..offset + 4].copy_from_slice(pixel);
            }
            assert_eq!(&canvas, picture);
            frames.push((frame.delay, frame.width));
        }
        assert_eq!(frames, [(30, 40), (60, 6), (30, 21)]);
        assert!(decoder.read_next_frame().expect("an end").is_none());
    }

    #[test]
    fn palette_has_frequent_and_distinct_colors() {
        let mut colors = Histogram::default();
        let shade = |at: u32| [(at % 256) as u8, (at / 256) as u8, 40, 255];
        colors.add(&(0..65_536).flat_map(shade).collect::<Vec<u8>>());
        colors.add(&[247, 246, 242, 255].repeat(5_000));
        colors.add(&[184, 35, 227, 255].repeat(60));
        let mut palette = colors.palette();
        assert_eq!(palette.colors.len(), COLORS);
        for color in [[247, 246, 242], [184, 35, 227]] {
            let number = palette.index_of(color);
            let found = palette.colors[usize::from(number) - 1];
            assert!(distance(found, color) < 50, "{color:?}: {found:?}");
        }
    }
}
