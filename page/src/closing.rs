//! The end of a story: what was seen in this very run, what to say of it, and what comes next.

use crate::Begin;
use crate::exercise::list::next;
use crate::home::raw;
use crate::panel::{Panel, Steady};
use crate::story::{about, experiments};
use patternscope::guide::closing::{Seen, asked, more, onward, seen_parts, when};
use patternscope::guide::write::Place;
use patternscope::lesson::Link;
use patternscope::session::{Action, Session};
use patternscope::view::{Sheet, svg, tableau};
use yew::prelude::*;

/// How large a picture is, in units of the page.
const PICTURE: (f64, f64) = (400.0, 130.0);
/// So many things were seen.
const SEEN: usize = 3;

/// What is looked back at: the guide's words where the run is the usual one, else those of the
/// story, which are true of any run.
fn seen(session: &Session) -> Vec<Seen> {
    let pattern = session.declared.about.name;
    let is_usual = session.link.same_experiment(&Link::of(pattern));
    let parts = seen_parts(pattern);
    if is_usual && !parts.is_empty() {
        return parts.into_iter().map(|(seen, _)| seen).collect();
    }
    let told = |part: &patternscope::lesson::trace::NarratedPart| {
        let (title, text) = (part.title.to_string(), part.text.clone());
        Some(Seen { title, text, at: part.at? })
    };
    let beats = || session.trace.beats.iter();
    let same: Vec<Seen> = parts
        .iter()
        .filter_map(|(_, name)| told(beats().find(|beat| beat.name == *name)?))
        .collect();
    if same.len() == SEEN {
        return same;
    }
    let all: Vec<Seen> = beats().filter_map(told).collect();
    all[all.len().saturating_sub(SEEN)..].to_vec()
}

/// The end of the story.
#[component]
pub fn Closing(panel: &Panel) -> Html {
    let session = &panel.session;
    let Begin { catalog } = use_context::<Begin>().expect("the page has a catalog");
    let pattern = session.declared.about.name;
    let page = session.page();
    let (extent, judged) = match session.chapter().and(session.storyboard()) {
        Some(story) => (format!("{} chapters", story.chapters.len()), session.chapter_answers()),
        None => {
            let all = page.earlier.iter().chain(&page.judged);
            let judged = all.map(|one| one.question.verdict() == Some(true)).collect();
            (format!("{} of {} parts", page.number, page.of), judged)
        }
    };
    let right = judged.iter().filter(|is_right| **is_right).count();
    let card = |seen: Seen| {
        let drawn = svg(&tableau(&session.trace, seen.at, &[], PICTURE), Sheet::Stage, "");
        html! {
            <button class="card seen" data-test="seen" onclick={panel.on(Action::Go(seen.at))}>
                { raw(drawn) }
                <strong>{ seen.title }</strong>
                <span>{ seen.text }</span>
            </button>
        }
    };
    html! {
        <main class="closing" data-test="closing">
            <div class="closing-top">
                <h2>{ "What you have seen" }</h2>
                <span class="soft">
                    { extent }
                    if !judged.is_empty() {
                        { format!(", {right} of {} predictions right", judged.len()) }
                    }
                </span>
                <button class="button" data-test="again" onclick={panel.on(Action::Home)}>
                    { "See it again" }</button>
            </div>
            <div class="seen-parts">{ for seen(session).into_iter().map(card) }</div>
            <div class="after">
                <div>{ raw(asked(pattern, Place::Lab).into_string()) }</div>
                <div>{ raw(when(&catalog, pattern, Place::Lab).into_string()) }</div>
                <div>
                    { next(pattern) }
                    <section class="card try">
                        <h2>{ "Experiments" }</h2>
                        <Steady panel={panel.clone()}
                            part={experiments::best as fn(&Panel) -> Html} />
                    </section>
                    { raw(onward(&catalog, pattern, Place::Lab).into_string()) }
                </div>
            </div>
            <div class="further">{ raw(more(pattern, Place::Lab).into_string()) }</div>
            <Steady panel={panel.clone()} part={about::about as fn(&Panel) -> Html} />
        </main>
    }
}
