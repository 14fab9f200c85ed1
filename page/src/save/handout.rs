//! Saves the chart or the comparison on the screen. `crates/view/src/handout/` lays it out.

use super::offer::Offer;
use super::pictures::{drawing_css, save_svg};
use super::save_text;
use export::csv;
use session::Session;
use std::rc::Rc;
use view::handout::{Handout, Picture};
use yew::Callback;

/// The size of a slide, which a PNG doubles.
const SLIDE_SIZE: (f64, f64) = (960.0, 540.0);

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum HandoutFormat {
    Png,
    Svg,
    Slide,
    Csv,
}

/// Saves `offer` with the URL that opens it, and calls `notify` with a status message.
pub fn save_handout(
    session: &Rc<Session>,
    (offer, url): (&Offer, &str),
    format: HandoutFormat,
    notify: Callback<String>,
) {
    let handout =
        Handout { lesson: session.declared.about.title, ..offer.content.emit(session.clone()) };
    let name = |suffix: &str| format!("{}.{}.{suffix}", session.link.pattern, offer.name);
    let picture = || handout.picture(url, &drawing_css());
    let (suffix, Picture { svg, size }) = match format {
        HandoutFormat::Png => ("png", picture()),
        HandoutFormat::Svg => ("svg", picture()),
        HandoutFormat::Slide => ("slide.png", picture().fitted_into(SLIDE_SIZE)),
        HandoutFormat::Csv => {
            let text = csv::format_file(handout.csv_records(url));
            return notify.emit(save_text(&name("csv"), "text/csv", &text));
        }
    };
    save_svg(name(suffix), svg, size, notify);
}
