//! The log viewer's buttons that save a picture (SVG, PNG) or all events (ShiViz, JSON, table). A
//! picture gets a caption and a fixed lane height. A status message says what a file leaves out.
//! `crates/logs/src/export.rs` writes the text formats.
//!
//! Each file holds one execution, which is one recorded run in the user's log.
//!
//! In a release build, this code is in the same wasm chunk as the other exports, not in the log
//! viewer's chunk.

use crate::save::{save_drawing, save_text, whole_run_options};
use logs::{Execution, export};
use session::Session;
use sim::NodeId;
use std::rc::Rc;
use view::{Anchor, Axis, DrawingKind, Point, Shape, SpacetimeOptions, Target, spacetime};
use yew::prelude::*;

/// An execution to export, and the base name of its files.
#[derive(Clone, Properties)]
pub struct SaveLogProps {
    pub execution: Rc<Execution>,
    /// The viewer's state, which supplies the cursor and the selection for pictures.
    pub session: Rc<Session>,
    /// The visible hosts, or `None` for all.
    pub lanes: Option<Rc<[NodeId]>>,
    pub name: AttrValue,
}

impl PartialEq for SaveLogProps {
    fn eq(&self, other: &SaveLogProps) -> bool {
        let is_same =
            Rc::ptr_eq(&self.execution, &other.execution) && self.session == other.session;
        is_same && self.name == other.name && self.lanes == other.lanes
    }
}

#[derive(Copy, Clone)]
enum Format {
    Svg,
    Png,
    Shiviz,
    Json,
    Table,
}

/// Lane height in an exported picture, in pixels.
const LANE_HEIGHT: f64 = 48.0;
/// Height of a caption line, in pixels.
const LINE_HEIGHT: f64 = 22.0;
/// An upper bound on the average width of a caption's characters, in pixels.
const CHAR_WIDTH: f64 = 8.0;

/// A button for every format.
#[component]
pub fn SaveLog(log: &SaveLogProps) -> Html {
    let status = use_state(String::new);
    let button = |(format, word, test): (Format, &'static str, &'static str)| {
        let (log, status) = (log.clone(), status.setter());
        html! {
            <button class="button small" data-test={test} aria-label={format!("Download {word}")}
                onclick={move |_: MouseEvent| save(&log, format, &status)}>{ word }</button>
        }
    };
    let pictures = [(Format::Svg, "SVG", "log-svg"), (Format::Png, "PNG", "log-png")];
    let all = [
        (Format::Shiviz, "ShiViz", "log-shiviz"),
        (Format::Json, "JSON", "log-json"),
        (Format::Table, "Table", "log-table"),
    ];
    html! {
        <span class="row">
            <span class="soft">{ "Save the picture" }</span>{ for pictures.into_iter().map(button) }
            <span class="soft">{ "or all events" }</span>{ for all.into_iter().map(button) }
            <span role="status" data-test="log-saved">{ &*status }</span>
        </span>
    }
}

fn save(log: &SaveLogProps, format: Format, status: &UseStateSetter<String>) {
    let SaveLogProps { execution, name, .. } = log;
    let (mime, extension, text) = match format {
        Format::Svg => return save_picture(log, format!("{name}.svg"), status),
        Format::Png => return save_picture(log, format!("{name}.png"), status),
        Format::Shiviz => ("text/plain", "shiviz.log", export::shiviz(execution)),
        // Plain `.csv` could give the export the same name as the CSV file that the user opened.
        Format::Table => ("text/csv", "events.csv", export::csv(execution)),
        Format::Json => ("application/json", "json", export::json(execution)),
    };
    let caveat = if execution.notes.iter().any(|note| note.is_contradiction) {
        " It has what the diagram shows, without the contradictions of your log."
    } else {
        ""
    };
    let has_fields = execution.event_details.iter().any(|details| !details.fields.is_empty());
    let fields = match format {
        Format::Shiviz if has_fields => " Only JSON and Table keep the other fields of your log.",
        _ => "",
    };
    status.set(match text {
        Ok(text) => save_text(&format!("{name}.{extension}"), mime, &text) + caveat + fields,
        Err(why) => why,
    });
}

/// Saves the diagram of the visible hosts, including the selection.
fn save_picture(log: &SaveLogProps, name: String, status: &UseStateSetter<String>) {
    let (session, trace) = (&log.session, &log.session.trace);
    let options = SpacetimeOptions {
        lane_height: LANE_HEIGHT,
        nodes_with_lane: log.lanes.clone(),
        axis: Axis::Steps,
        selected: session.selected(),
        compared_event: session.selection.compared_event(),
        cut: session.selection.cut().cloned(),
        shows_logical_clocks: session.inspector().shows_clocks(),
        ..whole_run_options(trace)
    };
    let status = status.clone();
    let mut scene = spacetime(trace, session.cursor(), &options);
    for line in caption(session) {
        let line = truncate(&line, (scene.width / CHAR_WIDTH) as usize);
        let at = Point::new(10.0, scene.height + LINE_HEIGHT - 6.0);
        scene.shapes.push(Shape::text(at, Anchor::Start, line, "lane-name"));
        scene.height += LINE_HEIGHT;
    }
    save_drawing(name, &scene, DrawingKind::Diagram, status_callback(status));
}

/// Returns the caption's lines: the current event and, if an event is selected, why some events are
/// faded. A saved picture needs this, because it is viewed without the page.
fn caption(session: &Session) -> Vec<String> {
    let (at, record) = (session.cursor(), session.trace.record(session.cursor()));
    let host = record.node.map_or_else(String::new, |it| format!(" at {}", session.trace.name(it)));
    let mut lines = vec![format!("Event {at}{host}: {}", record.text)];
    if let Some(Target::Event(event)) = session.selected() {
        lines.push(format!("Pale events are concurrent with event {event}."));
    }
    lines
}

fn truncate(text: &str, max_chars: usize) -> String {
    let rest = if text.chars().count() > max_chars { "…" } else { "" };
    text.chars().take(max_chars).chain(rest.chars()).collect()
}

fn status_callback(status: UseStateSetter<String>) -> Callback<String> {
    Callback::from(move |text| status.set(text))
}
