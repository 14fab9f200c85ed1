//! The bar of chapters, and the extras of a chapter's part.

use crate::browser::href;
use crate::panel::Panel;
use patternscope::lesson::storyboard::{Chapter, Part};
use patternscope::link::Link;
use patternscope::session::Session;
use yew::prelude::*;

/// A link to every chapter. The current one has `bars` below it, one for each part.
pub fn chapters(session: &Session, bars: &Html) -> Html {
    let all = session.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
    let current = session.chapter().map(|(index, _)| index);
    let chapter = |(index, chapter): (usize, &Chapter)| {
        let is_current = current == Some(index);
        let class = if current > Some(index) { "bar done" } else { "bar" };
        html! {
            <div>
                <a href={href(&chapter.link(&session.link.pattern))}
                    data-test={format!("chapter-{}", index + 1)}
                    aria-current={is_current.then_some("step")}>
                    { format!("{} {}", index + 1, chapter.title) }</a>
                if is_current {
                    { bars.clone() }
                } else if current.is_some() {
                    <div class="bars" aria-hidden="true">
                        { for chapter.parts.iter().map(|_| html! { <i {class}></i> }) }
                    </div>
                }
            </div>
        }
    };
    html! {
        <nav class="chapters" aria-label="Chapters">
            { for all.iter().enumerate().map(chapter) }
        </nav>
    }
}

/// "More detail", and the other runs that a part offers.
pub fn extras(panel: &Panel, part: &Part) -> Html {
    let run = |(label, query): &(&'static str, &'static str)| {
        let link = Link::parse(&format!("{}?{query}", panel.session.link.pattern));
        html! { <a class="button" data-test="offered-run" href={href(&link)}>{ *label }</a> }
    };
    html! {
        <>
            if !part.detail.is_empty() {
                <details class="more-detail" key={part.id}>
                    <summary>{ "More detail" }</summary>
                    <p>{ part.detail }</p>
                </details>
            }
            if !part.runs.is_empty() {
                <div class="offered">{ for part.runs.iter().map(run) }</div>
            }
        </>
    }
}
