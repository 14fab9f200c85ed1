//! Stacks the blocks of a handout on one sheet, which is as high as they need.

use super::{Block, Handout, Side, SidePicture};
use crate::shapes::{Anchor, Drawing, Group, Point, Shape};
use crate::svg::{DrawingKind, Escaped, svg};
use crate::text_width::{Face, text_width};
use crate::{format_length, stage, wrap};

const MARGIN: f64 = 32.0;
/// The space after a table or a drawing.
const BLOCK_GAP: f64 = 16.0;
/// The space between the frame of a side and its texts.
const PADDING: f64 = 12.0;
const BADGE_RADIUS: f64 = 8.0;

/// The class of a text in `style.css`, and its size there.
#[derive(Copy, Clone)]
pub(super) struct Font {
    pub class: &'static str,
    size: f64,
    /// The width of its letters, relative to the estimate.
    stretch: f64,
}

impl Font {
    const TITLE: Font = Font::bold("handout-title", 24.0);
    const HEADING: Font = Font::bold("handout-heading", 16.0);
    const WARNING: Font = Font::bold("handout-warning", 14.0);
    const LINK: Font = Font::regular("handout-link", 12.0);
    pub(super) const BODY: Font = Font::regular("handout-body", 14.0);
    pub(super) const STRONG: Font = Font::bold("handout-strong", 14.0);
    pub(super) const SMALL: Font = Font::regular("handout-small", 13.0);

    const fn regular(class: &'static str, size: f64) -> Font {
        Font { class, size, stretch: 1.0 }
    }

    const fn bold(class: &'static str, size: f64) -> Font {
        Font { class, size, stretch: 1.12 }
    }

    pub(super) fn width(self, text: &str) -> f64 {
        text_width(text, self.size, Face::Sans) * self.stretch
    }

    pub(super) fn line_height(self) -> f64 {
        (self.size * 1.35).round()
    }

    pub(super) fn lines(self, text: &str, width: f64) -> Vec<String> {
        wrap::lines(text, width, usize::MAX, &|text| self.width(text))
    }

    /// Draws `text` from `top` down, and returns its bottom.
    pub(super) fn write(
        self,
        shapes: &mut Vec<Shape>,
        text: &str,
        (top, anchor): (Point, Anchor),
        width: f64,
    ) -> f64 {
        let mut y = top.y;
        for line in self.lines(text, width) {
            shapes.push(Shape::text(Point::new(top.x, y + self.size), anchor, line, self.class));
            y += self.line_height();
        }
        y
    }
}

/// An SVG file and its size.
pub struct Picture {
    pub svg: String,
    pub size: (f64, f64),
}

impl Picture {
    /// Returns this picture as large as fits into `size`, in the middle of a white sheet.
    pub fn fitted_into(&self, size @ (width, height): (f64, f64)) -> Picture {
        let scale = (width / self.size.0).min(height / self.size.1);
        let (x, y) = ((width - self.size.0 * scale) / 2.0, (height - self.size.1 * scale) / 2.0);
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\">\n\
             <rect width=\"{width}\" height=\"{height}\" fill=\"#fff\"/>\n{}</svg>\n",
            placed(&self.svg, Point::new(x, y), scale)
        );
        Picture { svg, size }
    }
}

fn placed(svg: &str, at: Point, scale: f64) -> String {
    let (x, y) = (format_length(at.x), format_length(at.y));
    format!("<g transform=\"translate({x} {y}) scale({scale:.3})\">\n{svg}</g>\n")
}

pub(super) fn rect(at: Point, (width, height): (f64, f64), r: f64, class: String) -> Shape {
    Shape::Rect { at, width, height, r, class: class.into() }
}

/// Draws the number of the need with this index.
pub fn badge(index: usize, center: Point) -> Shape {
    let number = (index + 1).to_string();
    let shapes = vec![
        Shape::Circle { at: Point::default(), r: BADGE_RADIUS, class: "handout-badge".into() },
        Shape::text(Point::new(0.0, 4.0), Anchor::Middle, number, "handout-number"),
    ];
    Shape::Group(Group { at: center, shapes, ..Group::default() })
}

impl Handout {
    /// Draws the handout. `css` is the text of `static/drawing.css`.
    pub fn picture(&self, link: &str, css: &str) -> Picture {
        let width = self.blocks.iter().map(Block::width).fold(Handout::WIDTH, f64::max).ceil();
        let mut sheet = Sheet { css, width, y: 22.0, shapes: Vec::new(), markup: String::new() };
        sheet.paragraph(&format!("patternscope · {}", self.lesson), Font::SMALL);
        sheet.paragraph(&self.title, Font::TITLE);
        self.blocks.iter().for_each(|block| sheet.block(block));
        let ends = [MARGIN, MARGIN + width].map(|x| Point::new(x, sheet.y + 4.0));
        sheet.shapes.push(Shape::line(ends[0], ends[1], "handout-rule"));
        sheet.y += 14.0;
        self.notes.iter().for_each(|note| sheet.paragraph(note, Font::SMALL));
        sheet.link(link);
        let size @ (width, height) = (width + 2.0 * MARGIN, (sheet.y + 18.0).ceil());
        let drawing = Drawing { width, height, label: self.title.clone(), shapes: sheet.shapes };
        let css = [css, include_str!("style.css"), self.css].concat();
        let mut svg = svg(&drawing, DrawingKind::Diagram, &css);
        svg.insert_str(svg.rfind("</svg>").unwrap_or(svg.len()), &sheet.markup);
        Picture { svg, size }
    }
}

impl Block {
    /// Returns the width that it needs at least.
    fn width(&self) -> f64 {
        match self {
            Block::Table(table) => table.least_width(),
            Block::Sides(all) => {
                all.iter().map(|it| it.picture.size().0 + Handout::GAP).sum::<f64>() - Handout::GAP
            }
            _ => 0.0,
        }
    }
}

impl SidePicture {
    fn size(&self) -> (f64, f64) {
        match self {
            SidePicture::Scene(scene) => (scene.room.area().width, scene.room.area().height),
            SidePicture::Ring(drawing) => (drawing.width, drawing.height),
        }
    }
}

struct Sheet<'c> {
    css: &'c str,
    width: f64,
    /// The top of the next block.
    y: f64,
    shapes: Vec<Shape>,
    /// The elements above the shapes: scenes, and the link's clickable area.
    markup: String,
}

impl Sheet<'_> {
    fn paragraph(&mut self, text: &str, font: Font) {
        self.indented(text, font, 0.0);
    }

    fn indented(&mut self, text: &str, font: Font, indent: f64) {
        if !text.is_empty() {
            let top = (Point::new(MARGIN + indent, self.y), Anchor::Start);
            self.y = font.write(&mut self.shapes, text, top, self.width - indent) + 6.0;
        }
    }

    fn link(&mut self, link: &str) {
        let top = self.y;
        self.paragraph(link, Font::LINK);
        self.markup += &format!(
            "<a href=\"{}\"><rect x=\"{MARGIN}\" y=\"{top}\" width=\"{}\" height=\"{}\" \
             fill-opacity=\"0\"/></a>\n",
            Escaped(link),
            self.width,
            self.y - top
        );
    }

    fn block(&mut self, block: &Block) {
        match block {
            Block::Heading(text) => self.paragraph(text, Font::HEADING),
            Block::Paragraph(text) => self.paragraph(text, Font::BODY),
            Block::Warning(text) => self.paragraph(text, Font::WARNING),
            Block::Numbered(index, text) => {
                self.shapes.push(badge(*index, Point::new(MARGIN + BADGE_RADIUS, self.y + 9.0)));
                self.indented(text, Font::BODY, 3.0 * BADGE_RADIUS);
            }
            Block::Table(table) => self.drawings(&[table.draw(self.width)]),
            Block::Drawings(all) => self.drawings(all),
            Block::Sides(all) => self.sides(all),
        }
    }

    fn drawings(&mut self, all: &[Drawing]) {
        let mut at = Point::new(MARGIN, self.y + 4.0);
        for Drawing { width, shapes, .. } in all {
            self.shapes.push(Shape::Group(Group {
                at,
                shapes: shapes.clone(),
                ..Group::default()
            }));
            at.x += width + Handout::GAP;
        }
        self.y += all.iter().map(|it| it.height).fold(0.0, f64::max) + BLOCK_GAP;
    }

    /// Draws the sides in equal frames, each with its heading, its picture and its outcome.
    fn sides(&mut self, all: &[Side]) {
        let width = (self.width + Handout::GAP) / all.len() as f64 - Handout::GAP;
        let inner = width - 2.0 * PADDING;
        let most = |height: &dyn Fn(&Side) -> f64| all.iter().map(height).fold(0.0, f64::max);
        let row = |text: &str| match Font::HEADING.lines(text, inner).len() {
            0 => 0.0,
            count => count as f64 * Font::HEADING.line_height() + 2.0 * PADDING,
        };
        let scale = |side: &Side| (inner / side.picture.size().0).min(1.2);
        let top = self.y + 4.0;
        let upper = top + most(&|it| row(&it.heading));
        let lower = upper + most(&|it| it.picture.size().1 * scale(it)) + PADDING;
        let bottom = lower + most(&|it| row(&it.outcome));
        for (index, side) in all.iter().enumerate() {
            let left = MARGIN + index as f64 * (width + Handout::GAP);
            let mut band = |from: f64, to: f64, class: &str| {
                self.shapes.push(rect(
                    Point::new(left, from),
                    (width, to - from),
                    0.0,
                    class.into(),
                ));
            };
            band(upper, lower, "handout-stage");
            if side.is_worse && !side.outcome.is_empty() {
                band(lower, bottom, "handout-worse");
            }
            band(top, bottom, "handout-frame");
            let corner = (Point::new(left + PADDING, top + PADDING), Anchor::Start);
            Font::HEADING.write(&mut self.shapes, &side.heading, corner, inner);
            let middle = (Point::new(left + width / 2.0, lower + PADDING), Anchor::Middle);
            Font::HEADING.write(&mut self.shapes, &side.outcome, middle, inner);
            let picture = match &side.picture {
                SidePicture::Scene(scene) => stage::to_svg(scene, self.css),
                SidePicture::Ring(drawing) => svg(drawing, DrawingKind::Stage, self.css),
            };
            let x = left + (width - side.picture.size().0 * scale(side)) / 2.0;
            self.markup += &placed(&picture, Point::new(x, upper + PADDING / 2.0), scale(side));
        }
        self.y = bottom + BLOCK_GAP;
    }
}
