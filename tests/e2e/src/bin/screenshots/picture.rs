//! Crops screenshots, and saves them as PNG files with a palette, which makes them much smaller.

use std::error::Error;
use std::fs::{self, File};
use std::io::Cursor;
use std::ops::Range;
use std::path::PathBuf;

use e2e::Page;

use crate::gif_writer::Histogram;

pub type Result<T = ()> = std::result::Result<T, Box<dyn Error>>;

/// The space around a cropped element, in pixels.
const MARGIN: f64 = 8.0;

/// The folder of the manual's pictures.
pub struct Album(PathBuf);

impl Album {
    pub fn create(folder: PathBuf) -> Result<Album> {
        fs::create_dir_all(&folder)?;
        Ok(Album(folder))
    }

    /// Saves the whole viewport.
    pub fn save(&self, page: &Page, name: &str) -> Result {
        self.save_part(page, name, ["html", "html"])
    }

    /// Saves the smallest part of the viewport that has both elements.
    pub fn save_part(&self, page: &Page, name: &str, elements: [&str; 2]) -> Result {
        page.wait_loaded();
        page.wait_until("all fonts", "document.fonts.status === 'loaded'");
        let rects = elements.map(|css| page.rect(css));
        let mut decoder = png::Decoder::new(Cursor::new(page.png()));
        decoder.set_transformations(png::Transformations::ALPHA);
        let mut reader = decoder.read_info()?;
        let mut rgba = vec![0; reader.output_buffer_size().ok_or("the screenshot is too large")?];
        let image = reader.next_frame(&mut rgba)?;
        let columns = span(rects.map(|(left, _, width, _)| (left, width)), image.width);
        let rows = span(rects.map(|(_, top, _, height)| (top, height)), image.height);
        let lines = rgba.chunks(image.line_size).take(rows.end).skip(rows.start);
        let pixels = lines.flat_map(|line| &line.as_chunks().0[columns.clone()]);
        let pixels: Vec<[u8; 4]> = pixels.copied().collect();
        write_png(File::create(self.0.join(format!("{name}.png")))?, &pixels, columns.len())?;
        println!("{name}.png");
        Ok(())
    }
}

fn write_png(file: File, pixels: &[[u8; 4]], width: usize) -> Result {
    let mut histogram = Histogram::default();
    histogram.add(pixels.as_flattened());
    let mut palette = histogram.palette();
    let indexes = pixels.iter().map(|&[red, green, blue, _]| palette.index_of([red, green, blue]));
    let indexes: Vec<u8> = indexes.collect();
    let mut encoder = png::Encoder::new(file, width as u32, (pixels.len() / width) as u32);
    encoder.set_color(png::ColorType::Indexed);
    // No pixel has index 0, which a GIF needs for transparency.
    encoder.set_palette([&[0; 3], palette.colors.as_flattened()].concat());
    encoder.set_compression(png::Compression::High);
    encoder.set_filter(png::Filter::NoFilter);
    let mut writer = encoder.write_header()?;
    writer.write_image_data(&indexes)?;
    Ok(writer.finish()?)
}

/// Returns the pixels below `limit` that cover two intervals, each given by its start and length.
fn span([one, other]: [(f64, f64); 2], limit: u32) -> Range<usize> {
    let start = one.0.min(other.0) - MARGIN;
    let end = (one.0 + one.1).max(other.0 + other.1) + MARGIN;
    start.max(0.0) as usize..end.min(limit.into()) as usize
}
