//! The text of a text lesson's part, with the chapters above it and the button that moves on.

use super::reader::Reader;
use crate::browser::href;
use crate::story::chapters::OtherBars;
use crate::story::more_detail;
use crate::story::paragraph::Paragraph;
use crate::story::question::{prediction, verdict};
use crate::widgets::icon::icon;
use lesson::link::Link;
use patternscope::guide::text_lessons::Part;
use session::trade_offs::FirstPlayPhase;
use yew::prelude::*;

pub(super) fn progress(reader: &Reader, current: &Part) -> Html {
    let lesson = reader.lesson;
    let bar = |&Part { number, title, .. }: &Part| {
        let (is_done, is_now) = (number < current.number, number == current.number);
        let class = classes!("bar", is_done.then_some("done"), is_now.then_some("now"));
        let onclick = reader.on(move |reader| reader.jump(number));
        html! { <i {class} data-test="beat" {title} {onclick}></i> }
    };
    let chapter = |(index, title): (usize, &&str)| {
        let first = lesson.chapter(index).next().map_or(1, |part| part.number);
        let is_current = index == current.chapter;
        html! {
            <div>
                <a href={href(&lesson.link(first))} data-test={format!("chapter-{}", index + 1)}
                    aria-current={is_current.then_some("step")}>
                    { format!("{} {title}", index + 1) }</a>
                if is_current {
                    <div class="bars" aria-hidden="true">
                        { for lesson.chapter(index).map(bar) }</div>
                } else {
                    <OtherBars pattern={lesson.name} {index} current={current.chapter}
                        parts={lesson.chapter(index).count()} />
                }
            </div>
        }
    };
    html! {
        <div class="progress">
            <nav class="chapters" aria-label="Chapters">
                { for lesson.chapters.iter().enumerate().map(chapter) }</nav>
            <p class="part-count" data-test="beat-count"><span class="number">
                { format!("Part {} of {}", current.number, lesson.parts.len()) }</span></p>
        </div>
    }
}

/// The part's title and setup. Its question follows until the stop, and then its text.
pub(super) fn telling(reader: &Reader, part: &Part) -> Html {
    let is_told = reader.phase() == FirstPlayPhase::Stopped;
    let question = part.prediction.as_ref().map(|it| {
        let text = |option: usize| it.options[option].0;
        let chosen = reader.reading.choice(part).map(text);
        let option = |index| (text(index), reader.on(move |reader| reader.choose(index)));
        match reader.phase() {
            FirstPlayPhase::Stopped => verdict(it.question, text(it.answer), chosen, html! {}),
            _ if chosen.is_none() && !reader.has_open_question() => html! {},
            _ => prediction(it.question, chosen, (0..it.options.len()).map(option).collect()),
        }
    });
    html! {
        <section class={classes!("telling", is_told.then_some("ended"))} aria-live="polite"
            aria-label="The story so far">
            <h2 key={part.title}>{ part.title }</h2>
            <p key={part.setup} class="setup">{ part.setup }</p>
            if is_told {
                <Paragraph text={part.text} />
            }
            { question }
            if is_told {
                { more_detail(part.title, part.detail) }
                if let Some((text, link)) = part.further {
                    <p><a href={href(&Link::parse(link))} data-test="further">{ text }</a></p>
                }
            }
        </section>
    }
}

pub(super) fn next_button(reader: &Reader, part: &Part) -> Html {
    if reader.position().completes_item()
        && part.number < reader.lesson.parts.len()
        && let Some(button) = crate::worksheet::next_button("button next primary", "beat-next")
    {
        return button;
    }
    let label = match (reader.phase(), reader.lesson.part(part.number + 1)) {
        (FirstPlayPhase::Waiting, _) if reader.has_open_question() => "Skip question",
        (FirstPlayPhase::Waiting, _) => "Play the runs",
        (FirstPlayPhase::Playing, _) => "Skip the wait",
        (_, Some(next)) if next.chapter == part.chapter => "Next part",
        (_, Some(_)) => "Next chapter",
        (_, None) => "What you have seen",
    };
    let is_primary = !reader.has_open_question();
    html! {
        <button class={classes!("button", "next", is_primary.then_some("primary"))}
            data-test="beat-next" onclick={reader.on(Reader::next)}>
            { label }{ is_primary.then(|| icon("right")) }</button>
    }
}
