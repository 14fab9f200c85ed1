//! The links to a story's chapters above the story's text, each with a progress bar. The bar of a
//! finished chapter stays colored. The chapter titles are in each pattern's own `chapters.rs`.

use crate::browser::href;
use crate::owner::tab;
use lesson::storyboard::Chapter;
use saved_work::progress::Progress;
use session::Session;
use yew::prelude::*;

/// The navigation bar, with a link to every chapter. `bars` is the progress bar of the current
/// chapter, with one segment per part, and is shown below its link.
pub fn chapters(session: &Session, bars: &Html) -> Html {
    let all = session.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
    let current = session.chapter().map(|(index, _)| index);
    let chapter = |(index, chapter): (usize, &Chapter)| {
        let is_current = current == Some(index);
        // After a change, the chapter's link leads back to this part of its own run.
        let way_back = session
            .story()
            .written_part_link()
            .filter(|_| is_current && session.story().is_changed());
        let link = way_back.unwrap_or_else(|| chapter.link(&session.link.pattern));
        html! {
            <div>
                <a href={href(&link)}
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
pub struct OtherBarsProps {
    pub pattern: &'static str,
    pub index: usize,
    pub parts: usize,
    /// The index of the open chapter. It is a property only so that the component renders again,
    /// and so rereads the saved progress, when the user changes chapters.
    pub current: Option<usize>,
}

/// The progress bar of a chapter that is not open. It is colored if the user has read that chapter
/// to its end.
#[component]
pub fn OtherBars(props: &OtherBarsProps) -> Html {
    let class = if has_read(props.pattern, props.index) { "bar done" } else { "bar" };
    html! {
        <div class="bars elsewhere" aria-hidden="true">
            { for (0..props.parts).map(|_| html! { <i {class}></i> }) }
        </div>
    }
}

/// The link to chapter 1, for a reader who begins with chapter 2 and has never read the first.
pub fn problem_link(session: &Session) -> Option<Html> {
    let link =
        session.story().first_chapter_link().filter(|_| !has_read(&session.link.pattern, 0))?;
    Some(html! {
        <a class="to-problem" data-test="start-with-problem" href={href(&link)}>
            { "Start with the problem" }</a>
    })
}

/// Whether the user has read the chapter with this index to its end.
fn has_read(pattern: &str, index: usize) -> bool {
    Progress::lists_chapter(&tab().progress_text().unwrap_or_default(), pattern, index)
}
