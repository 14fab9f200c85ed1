//! The page of a text lesson (`src/guide/text_lessons`), in the frame of a story. It shares a chunk
//! with the player of `page/src/replay`.
//!
//! The address names the part. `reader.rs` has the rest of the state and its moves, `column.rs` the
//! text, `pictures.rs` the runs, and `header.rs` the top bar.

mod column;
mod header;
mod pictures;
mod reader;

use crate::arrival::ARRIVAL_MS;
use crate::browser::{adopt_styles, href, set_title};
use crate::context::AppContext;
use crate::focus::expect_heading;
use crate::owner::tab;
use crate::present::{fit_text, leave_button};
use crate::presenter::Remote;
use crate::replay::{Replay, adopt_player_styles};
use crate::text::{raw, with_period};
use crate::widgets::live_region::Announcement;
use crate::widgets::scroll::{scroll_into_view, scroll_to_top};
use crate::widgets::size::use_size;
use crate::worksheet::{Subject, bar_above};
use lesson::link::Link;
use lesson::pluralize;
use patternscope::guide::text_lessons::reading::Reading;
use patternscope::guide::text_lessons::{Part, TextLesson, markup};
use patternscope::guide::write::UrlContext;
use reader::{Reader, use_reader};
use session::trade_offs::FirstPlayPhase;
use yew::prelude::*;

/// Renders the part of `lesson` that `link` names.
pub fn view(context: &AppContext, lesson: &'static TextLesson, link: &Link) -> Html {
    let number = lesson.number_in(link);
    // A key takes effect only in a list.
    html! { <><Lesson key={lesson.name} context={context.clone()} {lesson} {number} /></> }
}

#[derive(Properties, PartialEq)]
struct Props {
    context: AppContext,
    lesson: &'static TextLesson,
    /// The number of the part, or the complaint about it.
    number: Result<usize, String>,
}

#[component]
fn Lesson(Props { context, lesson, number }: &Props) -> Html {
    crate::present::add_styles();
    adopt_player_styles();
    adopt_styles(include_str!("style.css"));
    let lesson = *lesson;
    let reader = use_reader(lesson, *number.as_ref().unwrap_or(&1));
    use_effect_with(reader.part().is_some(), |has_part| {
        scroll_to_top();
        if !has_part {
            expect_heading();
        }
    });
    let arrival = use_memo(reader.part().is_some(), |_| arrival_text(&reader));
    let presenting = use_state(|| false);
    let present = use_callback(presenting.setter(), |is_on, presenting| presenting.set(is_on));
    use_effect_with((), |()| set_title(&format!("{} · patternscope", lesson.title)));
    use_effect_with((reader.number, reader.phase()), move |&(number, phase)| {
        scroll_into_view(".column > :first-child", (20.0, 0.0));
        scroll_into_view(".column :is(.predict, .setup + p)", (0.0, 4.0));
        scroll_into_view(".column .verdict", (0.0, 4.0));
        if phase == FirstPlayPhase::Stopped {
            tab().change_progress(|progress| lesson.record(progress, number));
        }
        lesson.place(number).iter().for_each(|place| tab().save_place(place));
    });
    let player = |part: &'static Part| {
        let reader = reader.clone();
        let phase = reader.phase();
        let on_phase = Callback::from(move |phase| reader.advance(phase));
        html! {
            <Replay context={context.clone()} excerpts={part.excerpts()} {phase} {on_phase}
                view={Some(pictures::of(part))} />
        }
    };
    let bar = bar_above(context, Subject::TextLesson(reader.position()));
    let below_bar = |page: Html| {
        html! {
            <>
                <Announcement text={(*arrival).clone()} test="arrival" delay_ms={ARRIVAL_MS} />
                { bar }{ page }
            </>
        }
    };
    if *presenting {
        let (player, leave) = (reader.part().map(player), present.reform(|()| false));
        return below_bar(html! { <Slide {reader} {player} {leave} /> });
    }
    let top = header::header(&reader, present.reform(|()| true));
    let Some(part) = reader.part() else {
        return below_bar(html! {
            <div class="lab closed text-lesson">{ top }{ closing(&reader) }</div>
        });
    };
    below_bar(html! {
        <div class="lab chaptered text-lesson" data-test="text-lesson">
            { top }
            <aside class="left" aria-label="Story">
                <div class="column" data-test="story">
                    if let Err(why) = number {
                        <div class="notices">
                            <p class="notice warn" role="status" data-test="complaints">
                                { why }{ ", so the lesson opens at part 1." }</p>
                        </div>
                    }
                    { column::progress(&reader, part) }{ column::telling(&reader, part) }
                </div>
                <div class="steps">
                    <button class="button" data-test="beat-back"
                        aria-disabled={reader.is_at_start().then_some("true")}
                        onclick={reader.on(Reader::back)}>
                        { "Back" }</button>
                    { column::next_button(&reader, part) }
                </div>
            </aside>
            <main class="middle">
                <h2 class="hidden show-runs" tabindex="-1" data-test="stage">{ "The runs" }</h2>
                { player(part) }
            </main>
        </div>
    })
}

/// Names the lesson and its part for a screen reader.
fn arrival_text(reader: &Reader) -> String {
    let lesson = reader.lesson;
    let Some(Part { number, title, setup, .. }) = reader.part() else {
        return format!("{}.", lesson.title);
    };
    let count = lesson.parts.len();
    format!("{}. Part {number} of {count}. {} {setup}", lesson.title, with_period(title))
}

fn closing(reader: &Reader) -> Html {
    let lesson = reader.lesson;
    let results = reader.reading.results(lesson);
    let right = results.iter().filter(|is_right| **is_right).count();
    html! {
        <main class="closing" aria-label="What you have seen" data-test="closing">
            <div class="closing-top">
                <h2>{ "What you have seen" }</h2>
                <span class="soft">
                    { pluralize(lesson.chapters.len() as u64, "chapter") }
                    if !results.is_empty() {
                        { format!(", {right} of {} predictions right", results.len()) }
                    }
                </span>
                <a class="button again" data-test="again" href={href(&lesson.link(1))}
                    onclick={reader.on(|it| it.change(|_| Reading::default()))}>
                    { "See it again" }</a>
            </div>
            <div class="summary">
                { raw(markup::closing(lesson, UrlContext::Lab).into_string()) }</div>
        </main>
    }
}

#[derive(Properties, PartialEq)]
struct SlideProps {
    reader: Reader,
    /// The closing page has none.
    player: Option<Html>,
    leave: Callback<()>,
}

/// The page for a projector.
#[component]
fn Slide(SlideProps { reader, player, leave }: &SlideProps) -> Html {
    let text_area = use_node_ref();
    use_size(&text_area);
    let fitted = text_area.clone();
    use_effect(move || fit_text(&fitted));
    let (keyed, left) = (reader.clone(), leave.clone());
    let on_key = Callback::from(move |key: String| {
        match key.as_str() {
            "Escape" => left.emit(()),
            " " | "PageDown" => keyed.next(),
            "PageUp" => keyed.back(),
            _ => return false,
        }
        true
    });
    let class = classes!("lecture", "text-lesson", player.is_none().then_some("over"));
    html! {
        <div {class} data-test="lecture">
            if let Some(part) = reader.part() {
                <main class="run">
                    <h1 class="hidden">{ reader.lesson.title }</h1>
                    <h2 class="hidden">{ "The runs" }</h2>
                    { player.clone() }
                </main>
                <aside class="speech untitled" aria-label="Story" ref={text_area}>
                    { column::progress(reader, part) }{ column::telling(reader, part) }
                    <div class="foot">
                        { column::next_button(reader, part) }{ leave_button(leave) }</div>
                </aside>
            } else {
                <h1 class="hidden">{ reader.lesson.title }</h1>
                { closing(reader) }
                <div class="foot">{ leave_button(leave) }</div>
            }
            <Remote {leave} {on_key} />
        </div>
    }
}
