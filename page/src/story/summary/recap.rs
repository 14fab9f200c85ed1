//! "What you have seen", which closes a presentation or a run outside the chapters: three key
//! parts, the number of right predictions, and "See it again".

use crate::browser::href;
use crate::context::AppContext;
use crate::panel::Panel;
use crate::text::raw;
use lesson::link::Link;
use lesson::pluralize;
use patternscope::guide::closing::{KeyMoment, key_moments};
use patternscope::guide::{pictures, recap};
use session::{Move, Session};
use yew::prelude::*;

/// Number of story parts in the recap.
const RECAP_PARTS: usize = 3;

/// Returns the story parts to recap after a run outside a chapter. These are the pattern's key
/// parts if they all occurred. Otherwise they are the run's last few parts.
fn recap_parts(session: &Session) -> Vec<KeyMoment> {
    let parts = key_moments(session.declared.about.name);
    let to_moment = |part: &lesson::run::trace::StoryPart| {
        let (title, text) = (part.title.to_string(), part.text.clone());
        Some(KeyMoment { title, text, at: part.trigger_event? })
    };
    let story_parts = || session.trace.parts.iter();
    let key_parts: Vec<KeyMoment> = parts
        .iter()
        .filter_map(|(_, name)| to_moment(story_parts().find(|part| part.name == *name)?))
        .collect();
    if key_parts.len() == RECAP_PARTS {
        return key_parts;
    }
    let all: Vec<KeyMoment> = story_parts().filter_map(to_moment).collect();
    all[all.len().saturating_sub(RECAP_PARTS)..].to_vec()
}

/// The control that starts the story over: at its first chapter, or else at this run's start.
fn replay(panel: &Panel) -> Html {
    let session = &panel.session;
    let label = "See it again";
    match session.chapter().and(session.storyboard()).and_then(|story| story.chapters.first()) {
        Some(first) => {
            let link =
                Link { embed: session.link.embed.clone(), ..first.link(&session.link.pattern) };
            html! { <a class="button again" data-test="again" href={href(&link)}>{ label }</a> }
        }
        None => html! {
            <button class="button again" data-test="again" onclick={panel.on(Move::Home)}>
                { label }</button>
        },
    }
}

#[component]
pub(super) fn Recap(panel: &Panel) -> Html {
    let session = &panel.session;
    let AppContext { catalog } = use_context::<AppContext>().expect("the page has a catalog");
    let pattern = session.declared.about.name;
    let page = session.story().panel_content();
    let (extent, judged) = match session.chapter().and(session.storyboard()) {
        Some(story) => (
            pluralize(story.chapters.len() as u64, "chapter"),
            session.story().answer_correctness(),
        ),
        None => {
            let all = page.earlier_answers.iter().chain(&page.recent_answers);
            let judged = all.map(|one| one.question.is_correct() == Some(true)).collect();
            (format!("{} of {} parts", page.stop_number, page.total_stops), judged)
        }
    };
    let right = judged.iter().filter(|is_right| **is_right).count();
    let card = |moment: KeyMoment| {
        let direction = session.story().scene_options_at(moment.at, "");
        html! {
            <button class="card seen" data-test="seen"
                onclick={panel.on(Move::To(moment.at))}>
                { raw(pictures::still(&session.trace, moment.at, &direction).into_string()) }
                <span class="lesson">
                    <strong>{ moment.title }</strong>
                    <span>{ moment.text }</span>
                </span>
            </button>
        }
    };
    let chapters = use_memo((pattern, session.chapter().is_some()), |(pattern, is_chapter)| {
        is_chapter.then(|| raw(recap::cards(&catalog, pattern).into_string()))
    });
    let cards =
        (*chapters).clone().unwrap_or_else(|| recap_parts(session).into_iter().map(card).collect());
    html! {
        <>
            <div class="closing-top">
                <h2>{ "What you have seen" }</h2>
                <span class="soft">
                    { extent }
                    if !judged.is_empty() {
                        { format!(", {right} of {} predictions right", judged.len()) }
                    }
                </span>
                { replay(panel) }
            </div>
            <div class="seen-parts">{ cards }</div>
        </>
    }
}
