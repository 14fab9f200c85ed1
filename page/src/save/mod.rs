//! Saves a run from the share dialog as SVG, PNG, JSON, Mermaid or ShiViz. Each format's file
//! name is here. `crates/export/src/` writes the text formats.

mod download;
mod pictures;

use patternscope::draw::Room;
use patternscope::export::json::WithQuestions;
use patternscope::export::mermaid::{self, mermaid};
use patternscope::export::shiviz::shiviz;
use patternscope::patterns::catalog;
use patternscope::session::Session;
use patternscope::view::{Sheet, stage};
use pictures::{save_svg, scene};
use yew::Callback;

pub use download::{blob, blob_of, download, save_text, status_message};
pub use pictures::{drawing_css, save_drawing, whole_run_options};

/// An export format.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Format {
    /// A drawing as vector graphics.
    Svg(Sheet),
    /// A drawing as a bitmap.
    Png(Sheet),
    /// The run as a document.
    Json,
    /// The run as a sequence diagram.
    Mermaid,
    /// The run as a log with vector clocks.
    Shiviz,
}

impl Format {
    /// Returns the suffix of the file name.
    fn suffix(self) -> String {
        match self {
            Format::Svg(sheet) => format!("{}.svg", sheet.word()),
            Format::Png(sheet) => format!("{}.png", sheet.word()),
            Format::Json => "json".to_string(),
            Format::Mermaid => "mmd".to_string(),
            Format::Shiviz => "shiviz.log".to_string(),
        }
    }
}

/// Exports the session in the given format, and calls `notify` with a status message.
pub fn save(session: &Session, format: Format, notify: Callback<String>) {
    let name = format!("{}.{}", session.link.pattern, format.suffix());
    let (link, trace) = (&session.link, &session.trace);
    let (mime, text) = match format {
        Format::Svg(sheet) | Format::Png(sheet) => {
            if let Some(scene) = session.scene(Room::Wide).filter(|_| sheet == Sheet::Stage) {
                let (text, area) = (stage::to_svg(&scene, &drawing_css()), scene.room.area());
                return save_svg(name, text, (area.width, area.height), notify);
            }
            return save_drawing(name, &scene(session, sheet), sheet, notify);
        }
        Format::Json => {
            // The session's trace has the story as the page tells it. Run the link again, so that
            // the JSON equals the command line's output.
            let plain = if trace.live().is_none() { catalog().run(link) } else { None };
            let text =
                serde_json::to_string(&WithQuestions::new(link, plain.as_ref().unwrap_or(trace)));
            ("application/json", text.unwrap_or_default())
        }
        Format::Mermaid => ("text/plain", mermaid(link, trace)),
        Format::Shiviz => ("text/plain", shiviz(trace)),
    };
    let saved = blob(mime, &text).and_then(|blob| download(&name, &blob));
    notify.emit(status_message(&name, saved.is_ok()));
}

/// Returns a warning if this run's Mermaid export is too large.
pub fn mermaid_warning(session: &Session) -> Option<String> {
    mermaid::size_warning(&mermaid(&session.link, &session.trace))
}
