//! The chapter navigation bar, and the "More detail" text and run links below a chapter's part.

use crate::browser::href;
use crate::panel::Panel;
use crate::progress::kept;
use patternscope::lesson::storyboard::{Chapter, Part};
use patternscope::link::Link;
use patternscope::session::Session;
use patternscope::session::progress::Progress;
use yew::prelude::*;

/// A link to every chapter. The current one has `bars` below it, one for each part.
pub fn chapters(session: &Session, bars: &Html) -> Html {
    let all = session.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
    let current = session.chapter().map(|(index, _)| index);
    let chapter = |(index, chapter): (usize, &Chapter)| {
        let is_current = current == Some(index);
        html! {
            <div>
                <a href={href(&chapter.link(&session.link.pattern))}
                    data-test={format!("chapter-{}", index + 1)}
                    aria-current={is_current.then_some("step")}>
                    { format!("{} {}", index + 1, chapter.title) }</a>
                if is_current {
                    { bars.clone() }
                } else if current.is_some() {
                    <OtherBars pattern={session.declared.about.name} {index} {current}
                        parts={chapter.parts.len()} />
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

#[derive(Properties, PartialEq)]
struct OtherBarsProps {
    pattern: &'static str,
    index: usize,
    parts: usize,
    /// The open chapter. Saved progress is read again only when it changes.
    current: Option<usize>,
}

/// The bars of a chapter that is not open, which are colored if it was read to its end.
#[component]
fn OtherBars(props: &OtherBarsProps) -> Html {
    let saved = kept().unwrap_or_default();
    let is_read = Progress::lists_chapter(&saved, props.pattern, props.index);
    let class = if is_read { "bar done" } else { "bar" };
    html! {
        <div class="bars" aria-hidden="true">
            { for (0..props.parts).map(|_| html! { <i {class}></i> }) }
        </div>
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
