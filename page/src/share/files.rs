//! The fold "Save as a file": the list of formats, and Save. An animation has a form of its own.
//! A chart or a comparison that is on the screen comes first, and so is the default.

use crate::film::{self, Film, export_still};
use crate::save::offer::{Subject, offered, use_offered_subject};
use crate::save::{self, Format, HandoutFormat, save_handout};
use session::Session;
use std::rc::Rc;
use view::DrawingKind;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Copy, Clone, PartialEq)]
enum Kind {
    File(Format),
    /// The scene with its text, in the size of a slide.
    Slide,
    Film(film::Format),
    /// The view that is on [offer](offered).
    Handout(HandoutFormat),
}

/// The value, the label and the kind of a format.
type Entry = (&'static str, &'static str, Kind);

const FORMATS: [Entry; 10] = [
    ("stage-png", "Scene, PNG", Kind::File(Format::Png(DrawingKind::Stage))),
    ("stage-svg", "Scene, SVG", Kind::File(Format::Svg(DrawingKind::Stage))),
    ("slide", "Slide with its text, PNG", Kind::Slide),
    ("diagram-png", "Diagram, PNG", Kind::File(Format::Png(DrawingKind::Diagram))),
    ("diagram-svg", "Diagram, SVG", Kind::File(Format::Svg(DrawingKind::Diagram))),
    ("gif", "Animation, GIF", Kind::Film(film::Format::Gif)),
    ("video", "Animation, video", Kind::Film(film::Format::Video)),
    ("json", "Run, JSON", Kind::File(Format::Json)),
    ("mermaid", "Run, Mermaid", Kind::File(Format::Mermaid)),
    ("shiviz", "Run, ShiViz", Kind::File(Format::Shiviz)),
];

/// Returns the formats for a screen that offers `subject`.
fn formats(subject: Option<Subject>) -> Vec<Entry> {
    use HandoutFormat::{Csv, Png, Slide, Svg};
    let of_measure = |png, svg| {
        [("chart-png", png, Png), ("chart-svg", svg, Svg), ("chart-csv", "Its figures, CSV", Csv)]
    };
    let (own, of_run) = match subject {
        None => return FORMATS.to_vec(),
        Some(Subject::Chart) => (of_measure("This chart, PNG", "This chart, SVG"), &FORMATS[..]),
        Some(Subject::Table) => (of_measure("This table, PNG", "This table, SVG"), &FORMATS[..]),
        // These take the place of the hidden run's scene and slide.
        Some(Subject::Demonstration) => {
            let of_run = |index: usize, format| (FORMATS[index].0, FORMATS[index].1, format);
            ([of_run(0, Png), of_run(1, Svg), of_run(2, Slide)], &[][..])
        }
    };
    [&own.map(|(value, label, format)| (value, label, Kind::Handout(format))), of_run].concat()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    /// The URL that opens what is on the screen.
    pub url: String,
}

#[component]
pub fn Files(Props { session, url }: &Props) -> Html {
    let all = formats(use_offered_subject());
    let (chosen, status) = (use_state(|| None::<String>), use_state(String::new));
    let kind = all.iter().find(|it| Some(it.0) == chosen.as_deref()).unwrap_or(&all[0]).2;
    let onchange = {
        let (chosen, status) = (chosen.setter(), status.setter());
        move |event: Event| {
            let value = event.target_unchecked_into::<HtmlSelectElement>().value();
            chosen.set(Some(value));
            status.set(String::new());
        }
    };
    let option = |(value, label, own): Entry| {
        html! { <option key={value} {value} selected={own == kind}>{ label }</option> }
    };
    let onclick = {
        let (session, url, status) = (session.clone(), url.clone(), status.setter());
        let notify = Callback::from(move |text| status.set(text));
        move |_: MouseEvent| match kind {
            Kind::File(format) => save::save(&session, format, notify.clone()),
            Kind::Slide => export_still(&session, notify.clone()),
            Kind::Handout(format) => {
                if let Some(offer) = offered() {
                    save_handout(&session, (&offer, &url), format, notify.clone());
                }
            }
            Kind::Film(_) => {}
        }
    };
    let is_mermaid = kind == Kind::File(Format::Mermaid);
    html! {
        <>
            <div class="row format">
                <select aria-label="Format" data-test="format" {onchange}>
                    { for all.into_iter().map(option) }
                </select>
                if !matches!(kind, Kind::Film(_)) {
                    <button class="button" data-test="save" {onclick}>{ "Save" }</button>
                }
            </div>
            if let Kind::Film(format) = kind {
                <Film session={session.clone()} {format} />
            }
            if let Some(caution) = is_mermaid.then(|| save::mermaid_warning(session)).flatten() {
                <p class="hint" data-test="caution">{ caution }</p>
            }
            <p class="hint" role="status" data-test="share-status">{ &*status }</p>
        </>
    }
}
