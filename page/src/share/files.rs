//! The fold "Save as a file": the list of formats, and Save. An animation has a form of its own.

use crate::film::{self, Film, export_still};
use crate::save::{self, Format};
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
}

/// The value, the label and the kind of each format.
const FORMATS: [(&str, &str, Kind); 10] = [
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

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

#[component]
pub fn Files(Props { session }: &Props) -> Html {
    let (chosen, status) = (use_state(|| FORMATS[0].2), use_state(String::new));
    let onchange = {
        let (chosen, status) = (chosen.setter(), status.setter());
        move |event: Event| {
            let value = event.target_unchecked_into::<HtmlSelectElement>().value();
            FORMATS.iter().filter(|it| it.0 == value).for_each(|it| chosen.set(it.2));
            status.set(String::new());
        }
    };
    let option = |(value, label, kind): (&'static str, &'static str, Kind)| {
        html! { <option {value} selected={kind == *chosen}>{ label }</option> }
    };
    let onclick = {
        let (session, kind, status) = (session.clone(), *chosen, status.setter());
        let notify = Callback::from(move |text| status.set(text));
        move |_: MouseEvent| match kind {
            Kind::File(format) => save::save(&session, format, notify.clone()),
            Kind::Slide => export_still(&session, notify.clone()),
            Kind::Film(_) => {}
        }
    };
    let is_mermaid = *chosen == Kind::File(Format::Mermaid);
    html! {
        <>
            <div class="row format">
                <select aria-label="Format" data-test="format" {onchange}>
                    { for FORMATS.map(option) }
                </select>
                if !matches!(*chosen, Kind::Film(_)) {
                    <button class="button" data-test="save" {onclick}>{ "Save" }</button>
                }
            </div>
            if let Kind::Film(format) = *chosen {
                <Film session={session.clone()} {format} />
            }
            if let Some(caution) = is_mermaid.then(|| save::mermaid_warning(session)).flatten() {
                <p class="hint" data-test="caution">{ caution }</p>
            }
            <p class="hint" role="status" data-test="share-status">{ &*status }</p>
        </>
    }
}
