//! A chart, a table or a comparison as a file that can be understood without the lab: it has a
//! title, its assumptions and its link. The caller supplies every text.
//!
//! `layout.rs` stacks the blocks of the picture, and `table.rs` draws a table. Their styles are in
//! `style.css`, which has the limits of `static/drawing.css`.

mod layout;
mod table;
#[cfg(test)]
mod tests;

use crate::shapes::Drawing;
use lesson::draw::Scene;

pub use layout::{Picture, badge};
pub use table::{Cell, Table};

/// The content of a saved file.
#[derive(Default)]
pub struct Handout {
    /// The title of the lesson.
    pub lesson: &'static str,
    pub title: String,
    /// The parts of the picture, from top to bottom.
    pub blocks: Vec<Block>,
    /// The assumptions and the method, which follow the blocks in small print.
    pub notes: Vec<String>,
    /// The figures for a spreadsheet, starting with their headings.
    pub records: Vec<Vec<String>>,
    /// The rules for the classes of its drawings that `static/drawing.css` lacks.
    pub css: &'static str,
}

/// A part of the picture.
pub enum Block {
    Heading(String),
    Paragraph(String),
    /// A paragraph about a broken guarantee or an unfinished measurement.
    Warning(String),
    /// A paragraph after the [`badge`] with this index.
    Numbered(usize, String),
    Table(Table),
    /// Drawings side by side, at most [`Handout::WIDTH`] wide in all.
    Drawings(Vec<Drawing>),
    /// Runs side by side.
    Sides(Vec<Side>),
}

/// One run of a comparison.
pub struct Side {
    pub heading: String,
    pub picture: SidePicture,
    /// Its result. Empty until that is shown.
    pub outcome: String,
    pub is_worse: bool,
}

pub enum SidePicture {
    Scene(Scene),
    /// The ring of cards, for a run without a scene.
    Ring(Drawing),
}

impl Handout {
    /// The width of the content, unless a table or the scenes need more.
    pub const WIDTH: f64 = 880.0;
    /// The distance between two drawings or sides.
    pub const GAP: f64 = 24.0;

    /// Returns the records of a CSV file: the texts, `link`, an empty line, and the figures.
    pub fn csv_records(&self, link: &str) -> Vec<Vec<String>> {
        let text = |block: &Block| match block {
            Block::Paragraph(text) | Block::Warning(text) | Block::Numbered(_, text) => {
                Some(text.clone())
            }
            _ => None,
        };
        let texts = [format!("{}: {}", self.lesson, self.title)].into_iter();
        let texts = texts.chain(self.blocks.iter().filter_map(text)).chain(self.notes.clone());
        let texts = texts.filter(|text| !text.is_empty()).chain([link.to_string()]);
        let all = texts.map(|text| vec![text]).chain([vec![String::new(); 2]]);
        // A spreadsheet neither finds nor converts a text with a no-break space.
        let plain = |field: String| field.replace(['\u{a0}', '\u{202f}'], " ");
        all.chain(self.records.clone()).map(|it| it.into_iter().map(plain).collect()).collect()
    }
}

/// Formats a number for a spreadsheet, with six significant digits and no grouping.
pub fn csv_number(value: f64) -> String {
    format!("{value:.5e}").parse().unwrap_or(value).to_string()
}
