//! Records the page frame by frame, and encodes the frames as a GIF. The recorder sets the page's
//! animation clock, so the result does not depend on the machine's speed.

use std::error::Error;
use std::io::Cursor;

use e2e::Page;

use crate::gif_writer::{GifWriter, Histogram};

const SIZE: (u16, u16) = (1440, 790);
const FRAME_MS: u32 = 50;
/// The speed of the passages that only lead to a picture, relative to the page's.
const HURRIED_SPEED: u32 = 3;
/// How long a ring marks the target of a click.
const POINT_MS: u32 = 500;
/// Limit on the frames after one click.
const MAX_FRAMES: u32 = 320;

struct Frame {
    png: Vec<u8>,
    ms: u32,
}

pub struct Recorder {
    pub page: Page,
    frames: Vec<Frame>,
}

impl Recorder {
    pub fn open(link: &str) -> Recorder {
        let page = Page::open_animated_sized(link, SIZE.0.into(), SIZE.1.into());
        page.wait_until("all fonts", "document.fonts.status === 'loaded'");
        page.exec(include_str!("recorder.js"));
        Recorder { page, frames: Vec::new() }
    }

    /// Shows the page as it is now for `ms`.
    pub fn hold(&mut self, ms: u32) {
        self.frames.push(Frame { png: self.page.png(), ms });
    }

    /// Marks an element, clicks it, and records until the page is at rest.
    pub fn click(&mut self, css: &str) {
        self.mark_and_click(css);
        self.record_motion(css, FRAME_MS);
    }

    /// Like [`click`](Self::click), but the GIF plays faster than the page.
    pub fn click_and_hurry(&mut self, css: &str) {
        self.mark_and_click(css);
        self.record_motion(css, HURRIED_SPEED * FRAME_MS);
    }

    /// Like [`click`](Self::click), but leaves out the motion.
    pub fn click_and_cut(&mut self, css: &str) {
        self.mark_and_click(css);
        let first_moving = self.frames.len();
        self.record_motion(css, HURRIED_SPEED * FRAME_MS);
        self.frames.truncate(first_moving);
    }

    fn mark_and_click(&mut self, css: &str) {
        let (x, y) = self.page.center(css);
        self.page.exec(&format!("recorder.showRing({x}, {y})"));
        self.hold(POINT_MS);
        self.page.exec("recorder.hideRing()");
        self.page.click(css);
    }

    /// `step_ms` is the page's time between two frames.
    fn record_motion(&mut self, css: &str, step_ms: u32) {
        for _ in 0..MAX_FRAMES {
            let is_moving = self.page.exec(&format!("return recorder.advance({step_ms})")) == true;
            let png = self.page.png();
            match self.frames.last_mut() {
                Some(last) if last.png == png => last.ms += FRAME_MS,
                _ => self.frames.push(Frame { png, ms: FRAME_MS }),
            }
            if !is_moving {
                return;
            }
        }
        panic!("the page still moves {MAX_FRAMES} frames after the click on `{css}`");
    }

    pub fn into_gif(self) -> Result<Vec<u8>, Box<dyn Error>> {
        // The palette suits the pictures that stay long enough to be read.
        let mut histogram = Histogram::default();
        for frame in self.frames.iter().filter(|frame| frame.ms > FRAME_MS) {
            histogram.add(&rgba(&frame.png)?);
        }
        let mut writer = GifWriter::new(histogram.palette(), SIZE)?;
        for frame in &self.frames {
            writer.add(&rgba(&frame.png)?, frame.ms)?;
        }
        Ok(writer.finish()?)
    }
}

fn rgba(png: &[u8]) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut decoder = png::Decoder::new(Cursor::new(png));
    decoder.set_transformations(png::Transformations::ALPHA);
    let mut pixels = vec![0; 4 * usize::from(SIZE.0) * usize::from(SIZE.1)];
    let image = decoder.read_info()?.next_frame(&mut pixels)?;
    if image.buffer_size() != pixels.len() {
        return Err(format!("a screenshot has {} by {} pixels", image.width, image.height).into());
    }
    Ok(pixels)
}
