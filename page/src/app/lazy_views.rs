//! Maps each lazily loaded view to its component, and so decides which code is left out of the
//! first download. The "Loading…" placeholder is in `lazy.rs`.
//!
//! A release build moves these components into separate wasm files (chunks), which the page loads
//! on demand. That works because each component is reachable only through its `Chunk`. Code in
//! the main file must not call them directly.

use crate::algorithm::Listing;
use crate::break_it::found::Found;
use crate::chunks::prefetch::AdaptiveStory;
use crate::diagram::Diagram;
use crate::drawer::tabs;
use crate::exercise::editor::Editor;
use crate::exercise::goals::goals;
use crate::exercise::list::of_pattern;
use crate::exercise::solve::Solve;
use crate::exercise::{grading, student_id};
use crate::guide_pages::GuidePage;
use crate::lazy::{LazyView, Renderer};
use crate::logs::save::SaveLog;
use crate::panel::{Memo, Panel};
use crate::panels::state::state;
use crate::present::Present;
use crate::reason::Reason;
use crate::saved_progress::SaveProgress;
use crate::share::Share;
use crate::share::files::Files;
use crate::stage::blame::BlameSearch;
use crate::stage::effects::Twin;
use crate::stage::menu::selection_menu;
use crate::stage::ring;
use crate::story::about::pros_and_cons;
use crate::story::definition::definition;
use crate::story::end;
use crate::story::experiments::experiments;
use crate::story::summary::Summary;
use crate::worksheet::{self, BarIfActive};
use crate::{free_play, help, logs, replay, text_lesson, trade_offs, what_if};
use lesson::chunk;
use lesson::split::Chunk;
use patternscope::guide::text_lessons;
use yew::prelude::*;

/// The home page, the guide's pages and each pattern's summary.
pub const GUIDE: Chunk<Renderer> = chunk!("guide", Renderer, guide);
/// The text lessons, and the player of the interview's runs.
pub const REPLAY: Chunk<Renderer> = chunk!("replay", Renderer, replayed);

/// Returns the chunk that renders `view`.
pub fn chunk_of(view: &LazyView) -> Chunk<Renderer> {
    match view {
        LazyView::Guide(..) | LazyView::Summary(_) | LazyView::ProsAndCons(_) => GUIDE,
        LazyView::Replay(..) => REPLAY,
        LazyView::Log(..) => chunk!("your_log", Renderer, log),
        LazyView::Worksheet(..) => chunk!("worksheet", Renderer, worksheet),
        LazyView::Marking(..) => chunk!("marking", Renderer, marking),
        LazyView::TradeOffs(..) => chunk!("trade_offs", Renderer, trade_offs),
        LazyView::Ring(_) => chunk!("ring__view", Renderer, ring),
        LazyView::FreePlay(_) | LazyView::ExerciseBar(_) => {
            chunk!("free_play__view", Renderer, free_play)
        }
        LazyView::Tab(..) | LazyView::State(_) | LazyView::Diagram(_) | LazyView::Listing(_) => {
            chunk!("drawer", Renderer, drawer)
        }
        LazyView::Exercises(_)
        | LazyView::Solve(_)
        | LazyView::Assignment(_)
        | LazyView::Editor(..)
        | LazyView::Goals(_) => chunk!("solving", Renderer, solving),
        LazyView::Files(..) | LazyView::SaveLog(_) => chunk!("files", Renderer, files),
        _ => chunk!("later", Renderer, later),
    }
}

fn log(view: &LazyView) -> Html {
    let LazyView::Log(context, link) = view else { return Html::default() };
    logs::render_viewer(context, link)
}

fn worksheet(view: &LazyView) -> Html {
    let LazyView::Worksheet(context, view) = view else { return Html::default() };
    worksheet::render_view(context, view)
}

fn marking(view: &LazyView) -> Html {
    let LazyView::Marking(context, exercise) = view else { return Html::default() };
    html! { <grading::Grading context={context.clone()} exercise={exercise.clone()} /> }
}

fn trade_offs(view: &LazyView) -> Html {
    let LazyView::TradeOffs(part, panel) = view else { return Html::default() };
    trade_offs::render(*part, panel.clone())
}

fn ring(view: &LazyView) -> Html {
    let LazyView::Ring(notify) = view else { return Html::default() };
    html! { <ring::Loaded notify={notify.clone()} /> }
}

fn free_play(view: &LazyView) -> Html {
    match view {
        LazyView::FreePlay(props) => free_play::draw(&free_play::Part::Page(props)),
        LazyView::ExerciseBar(panel) => free_play::draw(&free_play::Part::ExerciseBar(panel)),
        _ => Html::default(),
    }
}

fn guide(view: &LazyView) -> Html {
    match view {
        LazyView::Guide(context, link) => {
            html! { <GuidePage context={context.clone()} link={link.clone()} /> }
        }
        LazyView::Summary(panel) => html! { <Summary ..panel.clone() /> },
        LazyView::ProsAndCons(pattern) => pros_and_cons(pattern),
        _ => Html::default(),
    }
}

fn drawer(view: &LazyView) -> Html {
    match view {
        LazyView::Tab(tab, run) => tabs::render(*tab, run),
        LazyView::State(panel) => state(panel),
        LazyView::Diagram(run) => html! { <Diagram ..run.clone() /> },
        LazyView::Listing(panel) => html! { <Listing ..panel.clone() /> },
        _ => Html::default(),
    }
}

fn solving(view: &LazyView) -> Html {
    match view {
        LazyView::Exercises(panel) => of_pattern(panel),
        LazyView::Assignment(panel) => html! { <student_id::Embedded ..panel.clone() /> },
        LazyView::Solve(panel) => html! { <Solve ..panel.clone() /> },
        LazyView::Editor(panel, close) => html! {
            <Editor key={panel.session.trace.pattern} panel={panel.clone()} {close} />
        },
        LazyView::Goals(panel) => goals(panel),
        _ => Html::default(),
    }
}

fn files(view: &LazyView) -> Html {
    match view {
        LazyView::Files(session, url) => {
            html! { <Files session={session.clone()} url={url.clone()} /> }
        }
        LazyView::SaveLog(log) => html! { <SaveLog ..log.clone() /> },
        _ => Html::default(),
    }
}

fn replayed(view: &LazyView) -> Html {
    let LazyView::Replay(context, link) = view else { return Html::default() };
    match text_lessons::named(&link.pattern) {
        Some(lesson) => text_lesson::view(context, lesson, link),
        None => replay::single(context, link),
    }
}

/// Renders the small views that a reader of a story is likely to need first.
fn later(view: &LazyView) -> Html {
    match view {
        LazyView::SelectionMenu(props) => selection_menu(props),
        LazyView::Twin(props) => html! { <Twin ..props.clone() /> },
        LazyView::Blame(props) => html! { <BlameSearch ..props.clone() /> },
        LazyView::End(panel) => end(panel),
        LazyView::Experiments(panel) => html! {
            <Memo panel={panel.clone()} view={experiments as fn(&Panel) -> Html} />
        },
        LazyView::Reason(panel) => html! { <Reason ..panel.clone() /> },
        LazyView::Found(panel) => html! { <Found ..panel.clone() /> },
        LazyView::Definition(name) => definition(name),
        LazyView::Present(props) => html! { <Present ..(**props).clone() /> },
        LazyView::CutMenu(menu) => menu.view(),
        LazyView::WireMenu(menu) => menu.view(),
        LazyView::WhatIf(panel) => html! { <what_if::Card ..panel.clone() /> },
        LazyView::Shortcuts => help::shortcut_table(),
        LazyView::Progress(session) => html! {
            <>
                if session.live().is_none() && !session.settings().key_settings().is_empty() {
                    <AdaptiveStory pattern={session.trace.pattern} />
                }
                <SaveProgress session={session.clone()} />
                <BarIfActive session={session.clone()} />
            </>
        },
        LazyView::Share(panel, open_editor) => {
            html! { <Share panel={panel.clone()} {open_editor} /> }
        }
        _ => Html::default(),
    }
}
