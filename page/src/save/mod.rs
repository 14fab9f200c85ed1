//! Saves a run from the share dialog as SVG, PNG, JSON, Mermaid or ShiViz. Each format's file
//! name is here. `crates/export/src/` writes the text formats. `handout.rs` saves the chart or the
//! comparison that `offer.rs` finds on the screen.

mod download;
mod handout;
pub mod offer;
mod pictures;

use crate::chunks::Wait;
use export::json::Document;
use export::mermaid::{self, mermaid};
use export::shiviz::shiviz;
use lesson::draw::Room;
use patternscope::patterns::catalog;
use pictures::{save_svg, scene};
use session::Session;
use view::{DrawingKind, stage};
use yew::Callback;

pub use download::{blob, blob_of, download, save_text, status_message};
pub use handout::{HandoutFormat, save_handout};
pub use pictures::{drawing_css, save_drawing, whole_run_options};

/// An export format.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Format {
    /// A drawing as vector graphics.
    Svg(DrawingKind),
    /// A drawing as a bitmap.
    Png(DrawingKind),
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
            Format::Svg(sheet) => format!("{}.svg", sheet.css_class()),
            Format::Png(sheet) => format!("{}.png", sheet.css_class()),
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
            if let Some(scene) =
                session.inspector().scene(Room::Wide).filter(|_| sheet == DrawingKind::Stage)
            {
                let (text, area) = (stage::to_svg(&scene, &drawing_css()), scene.room.area());
                return save_svg(name, text, (area.width, area.height), notify);
            }
            return save_drawing(name, &scene(session, sheet), sheet, notify);
        }
        Format::Json => return save_json(session.clone(), name, notify),
        Format::Mermaid => ("text/plain", mermaid(link, trace)),
        Format::Shiviz => ("text/plain", shiviz(trace)),
    };
    save_and_report(&name, mime, &text, &notify);
}

/// Saves the command line's output. The session's trace has the story as the page tells it, so the
/// link runs again, once its adaptive story has loaded.
fn save_json(session: Session, name: String, notify: Callback<String>) {
    let needed = vec![session::chunks::adaptive(&session.link.pattern)];
    let save = move |()| {
        let Session { link, trace, .. } = &session;
        let plain = if trace.live().is_none() { catalog().run(link) } else { None };
        let document = Document::new(link, plain.as_ref().unwrap_or(trace));
        let text = serde_json::to_string(&session.story().append_story(document));
        save_and_report(&name, "application/json", &text.unwrap_or_default(), &notify);
    };
    Wait::new(needed, save.into()).forget();
}

fn save_and_report(name: &str, mime: &str, text: &str, notify: &Callback<String>) {
    let saved = blob(mime, text).and_then(|blob| download(name, &blob));
    notify.emit(status_message(name, saved.is_ok()));
}

/// Returns a warning if this run's Mermaid export is too large.
pub fn mermaid_warning(session: &Session) -> Option<String> {
    mermaid::size_warning(&mermaid(&session.link, &session.trace))
}
