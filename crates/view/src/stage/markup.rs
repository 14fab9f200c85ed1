//! Converts a pattern's scene to SVG: single elements for the page, or a complete file with fonts
//! and a background for saving. The patterns of dashed and dotted lines are defined here too.

use crate::format_length;
use crate::svg::element::{Element, Escaped, Value, anchor_word};
use lesson::draw::{Color, Dash, Geometry, Item, Point, Scene, Shape};
use std::fmt::Write;

/// The font stack of a scene. `draw::text` uses the metrics of the first font, and
/// `static/scene.css` has the same list.
const FONTS: &str = "'Noto Sans', 'Segoe UI', Roboto, Helvetica, Arial, sans-serif";
/// The font stack of source code. A character is 0.6 times as wide as the font size in each.
const CODE_FONTS: &str = "'DejaVu Sans Mono', Menlo, 'Cascadia Mono', 'Courier New', monospace";

/// Converts `shape` to an SVG element.
pub fn element(shape: &Shape) -> Element<'_> {
    let filled =
        |tag| Element::new(tag).with("fill", shape.fill.map_or(Value::Word("none"), Value::Color));
    let mut inverse_scale = 1.0;
    let element = match &shape.geometry {
        Geometry::Rect(rect, radius) => filled("rect").with_lengths(&[
            ("x", rect.x),
            ("y", rect.y),
            ("width", rect.width.max(0.0)),
            ("height", rect.height.max(0.0)),
            ("rx", *radius),
        ]),
        Geometry::Path { d, at, scale, degrees } => {
            // The transform also scales the stroke's width and dashes, so cancel that out.
            inverse_scale = 1.0 / scale;
            let (x, y) = (format_length(at.x), format_length(at.y));
            let mut transform =
                ["translate(", &x, " ", &y, ") scale(", &hundredths(*scale), ")"].concat();
            if *degrees != 0.0 {
                transform.extend([" rotate(", &format_length(*degrees), ")"]);
            }
            filled("path")
                .with("d", Value::Text((&**d).into()))
                .with("transform", Value::Text(transform.into()))
        }
        Geometry::Arc { center, radius, degrees } => {
            filled("path").with("d", Value::Text(arc(*center, *radius, *degrees).into()))
        }
        Geometry::Text(text) => Element { text: Some(&text.content), ..filled("text") }
            .with_lengths(&[("x", text.at.x), ("y", text.at.y), ("font-size", text.size)])
            .with("font-weight", Value::Word(if text.bold { "700" } else { "400" }))
            .with("text-anchor", Value::Word(anchor_word(text.anchor))),
    };
    let pattern = shape.stroke.and(match shape.dash {
        Dash::Solid => None,
        Dash::Dashed => Some([4.0, 4.0]),
        Dash::Dotted => Some([1.0, 7.0]),
    });
    let dashes = pattern.map(|it| it.map(|length| format_length(length * inverse_scale)).join(" "));
    let width = shape.stroke.map(|_| shape.stroke_width * inverse_scale);
    element
        .with("stroke", shape.stroke.map_or(Value::Absent, Value::Color))
        .with("stroke-width", width.map_or(Value::Absent, Value::Length))
        .with("stroke-dasharray", dashes.map_or(Value::Absent, |it| Value::Text(it.into())))
}

/// Returns the `<g>` element of `item`, with its key and opacity.
pub fn group_element(item: &Item) -> Element<'_> {
    let opacity = opacity_attribute(item).map_or(Value::Absent, |it| Value::Text(it.into()));
    let [font, translate] =
        source_code_attributes(item).map(|it| it.map_or(Value::Absent, Value::Word));
    Element::new("g")
        .with("data-key", Value::Text((&*item.key).into()))
        .with("opacity", opacity)
        .with("font-family", font)
        .with("translate", translate)
}

/// Returns the attributes `font-family` and `translate` of `item`, which only source code has.
pub fn source_code_attributes(item: &Item) -> [Option<&'static str>; 2] {
    if item.key == Item::SOURCE_CODE_ITEM_KEY {
        [Some(CODE_FONTS), Some("no")]
    } else {
        [None, None]
    }
}

/// Returns the path data of an arc, in two halves because one SVG arc cannot be a full circle.
fn arc(center: Point, radius: f64, (start, end): (f64, f64)) -> String {
    if end <= start {
        return String::new();
    }
    let [from, middle, to] = [start, start.midpoint(end), end].map(|degrees| {
        let point = center.polar_offset(radius, degrees);
        format!("{} {}", format_length(point.x), format_length(point.y))
    });
    let radius = format_length(radius);
    format!("M{from}A{radius} {radius} 0 0 1 {middle}A{radius} {radius} 0 0 1 {to}")
}

/// Returns the `opacity` attribute of `item`, or `None` if it is opaque.
pub fn opacity_attribute(item: &Item) -> Option<String> {
    (item.opacity < 1.0).then(|| hundredths(item.opacity))
}

fn hundredths(value: f64) -> String {
    let hundredths = (value * 100.0).round() as u64;
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

/// Returns `scene` as a standalone SVG file. Each color variable takes its first definition in
/// `css`.
pub fn to_svg(scene: &Scene, css: &str) -> String {
    // `simplecss` cannot read variables: it rejects property names that start with `--`.
    let value = |variable: &str| {
        let declared = css.split_once(&format!("{variable}:")).map_or("", |(_, rest)| rest);
        declared.split(';').next().unwrap_or_default().trim().to_string()
    };
    let area = scene.room.area();
    let (width, height) = (format_length(area.width), format_length(area.height));
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" font-family=\"{FONTS}\" \
         stroke-linecap=\"round\" stroke-linejoin=\"round\">\n<title>{}</title>\n\
         <rect class=\"paper\" width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n",
        Escaped(&scene.summary),
        value("--bg"),
    );
    for item in scene.items_back_to_front() {
        write_item(&mut out, &item, &|color| value(color.css_variable()));
    }
    out + "</svg>\n"
}

fn write_item(out: &mut String, item: &Item, paint: &dyn Fn(Color) -> String) {
    // Writing to a `String` cannot fail.
    let _ = writeln!(out, "{}", group_element(item).start_tag());
    for shape in &item.shapes {
        let mut element = element(shape);
        for (_, value) in &mut element.attributes {
            if let Value::Color(color) = *value {
                *value = Value::Text(paint(color).into());
            }
        }
        let _ = writeln!(out, "{element}");
    }
    for child in &item.children {
        write_item(out, child, paint);
    }
    out.push_str("</g>\n");
}
