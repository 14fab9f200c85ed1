//! Maps each lazily loaded view to its component, and so decides which code is left out of the
//! first download. The "Loading…" placeholder is in `lazy.rs`.
//!
//! A release build moves these components into separate wasm files (chunks), which the page loads
//! on demand. That works because each component is reachable only through a `split_point!`. Code
//! in the main file must not call them directly.

use crate::algorithm::Listing;
use crate::break_it::found::Found;
use crate::context::AppContext;
use crate::diagram::Diagram;
use crate::drawer::tabs;
use crate::exercise::editor::Editor;
use crate::exercise::goals::goals;
use crate::exercise::grading;
use crate::exercise::list::of_pattern;
use crate::exercise::solve::Solve;
use crate::exercise::student_id;
use crate::free_play;
use crate::guide_pages::GuidePage;
use crate::help;
use crate::lazy::{DRAWER, FILES, GUIDE, LazyView, SOLVING};
use crate::logs;
use crate::logs::save::SaveLog;
use crate::panel::{Memo, Panel};
use crate::panels::print::Print;
use crate::panels::state::state;
use crate::present::Present;
use crate::reason::Reason;
use crate::saved_progress::SaveProgress;
use crate::share::Share;
use crate::share::files::Files;
use crate::stage::blame::BlameSearch;
use crate::stage::effects::Twin;
use crate::stage::partition_gesture::cut_menu;
use crate::stage::ring;
use crate::stage::selection_menu::selection_menu;
use crate::story::closing::Closing;
use crate::story::definition::definition;
use crate::story::end;
use crate::story::experiments::experiments;
use crate::trade_offs;
use crate::worksheet::{self, BarIfActive};
use crate::{replay, text_lesson};
use patternscope::guide::text_lessons;
use patternscope::link::Link;
use patternscope::split_point;
use yew::prelude::*;

/// Renders a view whose chunk is loaded.
pub fn render(lazy_view: &LazyView) -> Html {
    match lazy_view {
        LazyView::Log(context) => logs::draw(context),
        LazyView::Worksheet(context, view) => worksheet::draw(context, view),
        LazyView::Marking(context, exercise) => grading::draw(context, &exercise.as_str()),
        LazyView::Ring(notify) => html! { <ring::Loaded notify={notify.clone()} /> },
        LazyView::FreePlay(props) => free_play::draw(&free_play::Part::Page(props)),
        LazyView::ExerciseBar(panel) => free_play::draw(&free_play::Part::ExerciseBar(panel)),
        LazyView::TradeOffs(part, panel) => trade_offs::draw(&(*part, panel)),
        LazyView::Replay(context, link) => draw_replay(context, link),
        view => match view.chunk() {
            GUIDE => draw_guide(view),
            DRAWER => draw_drawer(view),
            SOLVING => draw_solving(view),
            FILES => draw_files(view),
            _ => draw_later(view),
        },
    }
}

fn guide(view: &LazyView) -> Html {
    match view {
        LazyView::Guide(context, link) => {
            html! { <GuidePage context={context.clone()} link={link.clone()} /> }
        }
        LazyView::Closing(panel) => html! { <Closing ..panel.clone() /> },
        _ => Html::default(),
    }
}

fn drawer(view: &LazyView) -> Html {
    match view {
        LazyView::Tab(tab, run) => tabs::render(*tab, run),
        LazyView::State(panel) => state(panel),
        LazyView::Diagram(run) => html! { <Diagram ..run.clone() /> },
        LazyView::Listing(panel) => html! { <Listing ..panel.clone() /> },
        LazyView::Print(panel) => html! { <Print ..panel.clone() /> },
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
        LazyView::Files(session) => html! { <Files session={session.clone()} /> },
        LazyView::SaveLog(log) => html! { <SaveLog ..log.clone() /> },
        _ => Html::default(),
    }
}

fn replayed(context: &AppContext, link: &Link) -> Html {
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
        LazyView::CutMenu(it) => cut_menu(&it.panel, it.effect, &it.line, it.side, it.set.clone()),
        LazyView::Shortcuts => help::shortcut_table(),
        LazyView::Progress(session) => html! {
            <><SaveProgress session={session.clone()} /><BarIfActive session={session.clone()} /></>
        },
        LazyView::Share(panel, open_editor) => {
            html! { <Share panel={panel.clone()} {open_editor} /> }
        }
        _ => Html::default(),
    }
}

split_point!("guide", fn draw_guide(view: &LazyView) -> Html = guide);
split_point!("drawer", fn draw_drawer(view: &LazyView) -> Html = drawer);
split_point!("solving", fn draw_solving(view: &LazyView) -> Html = solving);
split_point!("files", fn draw_files(view: &LazyView) -> Html = files);
split_point!("replay", fn draw_replay(context: &AppContext, link: &Link) -> Html = replayed);
split_point!("later", fn draw_later(view: &LazyView) -> Html = later);
