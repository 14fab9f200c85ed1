//! The picture of a number: one curve for each column, above a shared slider. The slider stops only
//! at measured values, so a drag starts no runs.

pub mod handout;

use super::axes::{Area, Point, label_area, positions, text_width, ticks};
use super::figures::{Figures, Shared, on_keys};
use crate::browser::{adopt_styles, focus};
use crate::widgets::size::use_size;
use crate::widgets::svg::draw;
use measure::wording::MISSING;
use session::trade_offs::FigureUnit;
use view::shapes::Class;
use view::{Anchor, Group, Shape, format_length};
use web_sys::Element;
use yew::prelude::*;

pub const CSS: &str = include_str!("curves/style.css");
/// Heights in CSS pixels: of a curve's heading, and of the slider with its labels.
const HEADING_PX: f64 = 26.0;
const AXIS_PX: f64 = 58.0;
/// The room on the left of the first value, and on the right of the last.
const MARGINS_PX: (f64, f64) = (62.0, 22.0);
/// The distance after which a pointer drags. Until then, a finger may be about to scroll.
const DRAG_PX: u32 = 8;
/// Maximum length of a unit that the ticks repeat, such as "s". A noun is in the heading.
const SYMBOL_LENGTH: usize = 2;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub figures: Shared<Figures>,
    /// The name of the setting.
    pub label: &'static str,
}

struct Layout<'l> {
    figures: &'l Figures,
    /// The horizontal position of each cell.
    xs: Vec<f64>,
    width: f64,
    /// The height of a curve with its heading.
    band: f64,
    /// The vertical position of the slider.
    track: f64,
}

#[component]
pub fn Curves(Props { figures, label }: &Props) -> Html {
    adopt_styles(CSS);
    let (root, sheet) = (use_node_ref(), &figures.sheet);
    let (width, height) = use_size(&root);
    let layout = Layout::new(figures, (width, height));
    let track = layout.track;
    let pick = {
        let (figures, root, xs) = (figures.clone(), root.clone(), layout.xs.clone());
        Callback::from(move |event: MouseEvent| {
            let Some(element) = root.cast::<Element>() else { return };
            let bounds = element.get_bounding_client_rect();
            let x = (f64::from(event.client_x()) - bounds.left()) * width / bounds.width();
            let nearest = (0..xs.len()).min_by_key(|cell| ((xs[*cell] - x).abs() * 10.0) as i64);
            figures.set(nearest.unwrap_or(0));
            focus(".values-curves [role=slider]");
        })
    };
    // The horizontal position at which the pointer went down, until it has moved enough to drag.
    let pressed_at = use_mut_ref(|| None::<i32>);
    let onpointerdown = {
        let pressed_at = pressed_at.clone();
        move |event: PointerEvent| {
            let surface: Element = event.target_unchecked_into();
            let _ = surface.set_pointer_capture(event.pointer_id());
            pressed_at.replace(Some(event.client_x()));
        }
    };
    let onclick = pick.clone();
    let onpointermove = move |event: PointerEvent| {
        let surface: Element = event.target_unchecked_into();
        let mut pressed_at = pressed_at.borrow_mut();
        pressed_at.take_if(|x| x.abs_diff(event.client_x()) > DRAG_PX);
        let is_held = surface.has_pointer_capture(event.pointer_id()) && event.buttons() == 1;
        if is_held && pressed_at.is_none() {
            pick.emit(event.into());
        }
    };
    let (columns, now) = (0..sheet.columns.len(), sheet.current_cell.unwrap_or(0));
    let describe = |cell: usize| figures.describe(cell, &sheet.cells[cell].label);
    html! {
        <div class="values-curves" ref={root}>
            if width > 0.0 {
                <svg viewBox={format!("0 0 {width} {height}")} aria-hidden="true">
                    { for layout.shapes(label).iter().map(draw) }
                </svg>
            }
            <div class="surface" data-test="curves" {onpointerdown} {onpointermove} {onclick} />
            { for columns.map(|column| layout.heading(column)) }
            { for (0..sheet.cells.len()).map(|cell| html! {
                <span class="marks-of-needs" style={at((layout.xs[cell], track - 19.0))}>
                    { figures.badges(cell) }</span>
            }) }
            <div role="slider" tabindex="0" aria-label={*label} aria-valuemin="0"
                aria-valuemax={(sheet.cells.len() - 1).to_string()} aria-valuenow={now.to_string()}
                aria-valuetext={describe(now)} style={at((layout.xs[now], track))}
                onkeydown={on_keys(figures, 1, 1)}></div>
            <ul class="hidden">
                { for (0..sheet.cells.len()).map(|cell| html! { <li>{ describe(cell) }</li> }) }
            </ul>
        </div>
    }
}

fn at((x, y): Point) -> String {
    format!("left:{}px;top:{}px", format_length(x), format_length(y))
}

fn path(class: &'static str, points: &[Point]) -> Shape {
    let all: Vec<_> = points
        .iter()
        .map(|(x, y)| format!("{},{}", format_length(*x), format_length(*y)))
        .collect();
    Shape::path(format!("M{}", all.join("L")), class)
}

fn dot(class: &'static str, (x, y): Point, r: f64) -> Shape {
    Shape::Circle { at: view::Point::new(x, y), r, class: class.into() }
}

fn text(class: &'static str, anchor: Anchor, (x, y): Point, content: &str) -> Shape {
    Shape::text(view::Point::new(x, y + 4.5), anchor, content, class)
}

fn group(class: impl Into<Class>, shapes: Vec<Shape>) -> Shape {
    Shape::Group(Group { class: class.into(), shapes, ..Group::default() })
}

impl<'l> Layout<'l> {
    fn new(figures: &'l Figures, (width, height): (f64, f64)) -> Layout<'l> {
        let sheet = &figures.sheet;
        let amounts: Vec<_> =
            sheet.cells.iter().map(|cell| cell.numeric_value(sheet.setting_names[0])).collect();
        let span = width - MARGINS_PX.0 - MARGINS_PX.1;
        let xs: Vec<f64> = positions(&amounts).iter().map(|it| MARGINS_PX.0 + it * span).collect();
        let has_needs = sheet.use_case_options.iter().any(|offer| offer.cell.is_some());
        let curves = height - AXIS_PX - if has_needs { 16.0 } else { 0.0 };
        let (band, track) = (curves / sheet.columns.len() as f64, height - AXIS_PX + 12.0);
        Layout { figures, xs, width, band, track }
    }

    /// Draws the curves and the axis of the setting called `label`.
    fn shapes(&self, label: &str) -> Vec<Shape> {
        let curves = (0..self.figures.sheet.columns.len()).map(|column| self.curve(column));
        curves.chain([self.axis(label)]).collect()
    }

    /// Returns the unit that follows a curve's heading in parentheses, or `""`.
    fn noun(&self, column: usize) -> String {
        let label = self.figures.sheet.columns[column].label;
        let noun = self.figures.column(column).next().and_then(|reading| match reading.unit {
            FigureUnit::Count(_, noun) if noun.len() > SYMBOL_LENGTH => Some(noun),
            _ => None,
        });
        let noun = noun.filter(|noun| !label.to_lowercase().contains(noun));
        noun.map(|noun| format!(" ({noun})")).unwrap_or_default()
    }

    fn heading(&self, column: usize) -> Html {
        let (figures, sheet) = (self.figures, &self.figures.sheet);
        let now = sheet.current_cell.unwrap_or(0);
        let show_one =
            figures.nearest_failure(column, |cell| cell.abs_diff(now)).and_then(|cell| {
                let place = format!(" at {}", sheet.cells[cell].label);
                figures.show_one(cell, column, if cell == now { "" } else { &place })
            });
        let label = sheet.columns[column].label;
        html! {
            <div class={format!("curve-title hue-{column}")}
                style={at((0.0, self.band * column as f64))}>
                <h2>{ label }<small>{ self.noun(column) }</small></h2>
                { for show_one }
            </div>
        }
    }

    /// Draws the ticks of a curve between `top` and `bottom`. Also returns the height of a figure.
    /// A missing figure has a row of its own above the scale.
    fn scale(&self, column: usize, (top, bottom): Point) -> (Shape, impl Fn(Option<f64>) -> f64) {
        let readings = || self.figures.column(column);
        let values: Vec<f64> = readings().filter_map(|reading| reading.value).collect();
        let step = if values.iter().all(|value| value.round() == *value) { 1.0 } else { 0.1 };
        let (unit, step) = match readings()
            .next()
            .map_or(FigureUnit::Number, |reading| reading.unit)
        {
            FigureUnit::Share => (FigureUnit::Share, 0.001),
            FigureUnit::Dollars => (FigureUnit::Dollars, 1.0),
            FigureUnit::Count(_, noun) if noun.len() > SYMBOL_LENGTH => (FigureUnit::Number, step),
            unit => (unit, step),
        };
        let mut ticks = ticks(&values, step);
        ticks.retain(|_| !values.is_empty());
        let range = |(a, b): Point, it: &f64| (it.min(a), it.max(b));
        let (least, most) = ticks.iter().chain(&values).fold((0.0, step), range);
        let has_missing = readings().any(|reading| reading.is_final && reading.value.is_none());
        let room = bottom - top - if has_missing { 22.0 } else { 0.0 };
        let y = move |value: Option<f64>| {
            value.map_or(top, |value| bottom - room * (value - least) / (most - least))
        };
        let tick = |value: Option<f64>| {
            let (left, right) = (MARGINS_PX.0 - 10.0, self.width - 8.0);
            let class = if value == Some(0.0) { "zero" } else { "rule" };
            let label = match value {
                None => MISSING.to_string(),
                Some(0.0) => "0".to_string(),
                Some(_) => unit.text(value),
            };
            let rule = path(class, &[(left, y(value)), (right, y(value))]);
            [rule, text("tick", Anchor::End, (left - 5.0, y(value)), &label)]
        };
        let all = ticks.into_iter().map(Some).chain(has_missing.then_some(None));
        (group("", all.flat_map(tick).collect()), y)
    }

    fn curve(&self, column: usize) -> Shape {
        let (figures, sheet) = (self.figures, &self.figures.sheet);
        let start = self.band * column as f64 + HEADING_PX;
        let (top, bottom) = (start + 14.0, start + self.band - HEADING_PX - 10.0);
        let (scale, y) = self.scale(column, (top, bottom));
        let point = |cell: usize| {
            let reading = figures.reading(cell, column);
            let reading = reading.filter(|it| it.is_final || it.value.is_some())?;
            Some((self.xs[cell], y(reading.value)))
        };
        let known: Vec<_> = (0..self.xs.len()).filter_map(|it| Some((it, point(it)?))).collect();
        let is_missing = |cell: usize| figures.value(cell, column).is_none();
        // The line leaves out missing figures and `off`, which are not on the scales.
        let is_apart = |it: usize| {
            is_missing(it) || sheet.cells[it].numeric_value(sheet.setting_names[0]).is_none()
        };
        let lines = known.split(|it| is_apart(it.0)).filter(|line| line.len() > 1);
        let lines: Vec<Vec<Point>> = lines.map(|it| it.iter().map(|it| it.1).collect()).collect();
        let line = |line: &Vec<Point>| {
            let ends = [line[line.len() - 1], line[0]].map(|(x, _)| (x, y(Some(0.0))));
            [path("area", &[&line[..], &ends].concat()), path("trend", line)]
        };
        let mark = |&(cell, at): &(usize, Point)| {
            if is_missing(cell) {
                text("missing", Anchor::Middle, at, "×")
            } else {
                dot("point", at, 3.0)
            }
        };
        let marked = [sheet.current_cell, sheet.previous_cell].into_iter().flatten();
        let mut obstacles: Vec<(Area, u32)> = Vec::new();
        for cell in marked.clone() {
            obstacles.push((Area((self.xs[cell] - 5.0, start), (self.xs[cell] + 5.0, bottom)), 7));
            obstacles.extend(point(cell).map(|at| (Area::around(at, 7.0), 200)));
        }
        obstacles.extend(known.iter().map(|(_, at)| (Area::around(*at, 3.0), 8)));
        for pair in lines.iter().flat_map(|line| line.windows(2)) {
            let ((x, y), (dx, dy)) = (pair[0], (pair[1].0 - pair[0].0, pair[1].1 - pair[0].1));
            let between = (1..8).map(|step| f64::from(step) / 8.0);
            obstacles.extend(between.map(|it| (Area::around((x + it * dx, y + it * dy), 2.0), 8)));
        }
        let room = Area((MARGINS_PX.0 - 8.0, start - 4.0), (self.width, bottom));
        let marker = |cell: usize| {
            let (class, word) = figures.mark(cell)?;
            let (x, label) = (self.xs[cell], format!("{word} {}", figures.text(cell, column)));
            let area = label_area(&label, point(cell).unwrap_or((x, bottom)), room, &obstacles);
            obstacles.push((area, 1_000));
            let (side, edge) =
                if area.1.0 < x { (Anchor::End, area.1.0) } else { (Anchor::Start, area.0.0) };
            let mut shapes = vec![path("upright", &[(x, start + 2.0), (x, bottom)])];
            shapes.extend(point(cell).map(|at| dot("ring", at, 5.5)));
            shapes.push(text("", side, (edge, area.0.1 + 8.0), &label));
            Some(group(class, shapes))
        };
        let is_rough = figures.column(column).any(|reading| !reading.is_final);
        let shapes = [scale].into_iter().chain(lines.iter().flat_map(line));
        let shapes = shapes.chain(known.iter().map(mark)).chain(marked.filter_map(marker));
        group(format!("hue-{column}{}", if is_rough { " rough" } else { "" }), shapes.collect())
    }

    /// Draws the slider's track, and the values that have room, starting with the learner's.
    fn axis(&self, label: &str) -> Shape {
        let (sheet, last, y) = (&self.figures.sheet, self.xs.len() - 1, self.track);
        let mut taken: Vec<Area> = Vec::new();
        let value = |cell: usize| {
            let (label, half) =
                (&sheet.cells[cell].label, text_width(&sheet.cells[cell].label) / 2.0);
            let x = self.xs[cell].min(self.width - half);
            let area = Area((x - half - 3.0, 0.0), (x + half + 3.0, 1.0));
            taken.iter().all(|other| !other.overlaps(&area)).then(|| {
                taken.push(area);
                let class = if sheet.current_cell == Some(cell) { "is-own" } else { "tick" };
                text(class, Anchor::Middle, (x, y + 20.0), label)
            })
        };
        let order = sheet.current_cell.into_iter().chain([0, last]).chain(1..last);
        let before = sheet.previous_cell.map(|it| dot("ring", (self.xs[it], y), 3.0));
        let mut shapes = vec![
            path("track", &[(self.xs[0], y), (self.xs[last], y)]),
            group("was", Vec::from_iter(before)),
            text("name", Anchor::Middle, ((self.xs[0] + self.xs[last]) / 2.0, y + 38.0), label),
        ];
        shapes.extend(order.filter_map(value));
        group("", shapes)
    }
}
