//! Views whose code is downloaded on demand. Until the code arrives, "Loading…" takes the view's
//! place. `chunks/notice.rs` reports a failed download.
//!
//! A release build moves these views into separate wasm files, or chunks (see xtask/split). Each is
//! loaded when first needed, unless `static/boot.js` has prefetched it while the browser was idle.

use crate::chunks::{LoadState, Place, Urgency, notice, use_chunks};
use crate::context::AppContext;
use crate::drawer::Tab;
use crate::logs::save::SaveLogProps;
use crate::panel::{Panel, anchored};
use crate::stage::menu::split::CutMenu;
use crate::stage::menu::wire::WireMenu;
use crate::stage::{self, blame, effects, menu};
use crate::trade_offs::Part;
use crate::worksheet::View;
use crate::{free_play, present};
use lesson::link::Link;
use lesson::split::Chunk;
use session::Session;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The function that renders the views of one chunk.
pub type Renderer = fn(&LazyView) -> Html;
type ChunkOf = fn(&LazyView) -> Chunk<Renderer>;

thread_local! {
    static CHUNK_OF: Cell<Option<ChunkOf>> = const { Cell::new(None) };
}

/// Sets the function that finds a view's chunk. It is injected at startup, because this module
/// would otherwise have to import every view, including those that import it.
pub fn set_chunks(chunk_of: ChunkOf) {
    CHUNK_OF.set(Some(chunk_of));
}

/// A lazily loaded view.
#[derive(Clone, PartialEq)]
pub enum LazyView {
    /// The guide page at this address, or the home page.
    Guide(AppContext, Link),
    /// The tab Summary, which also closes the story.
    Summary(Panel),
    /// The advantages and limits of the pattern with this name.
    ProsAndCons(&'static str),
    /// The exercises of the pattern.
    Exercises(Panel),
    /// The exercise that is being solved.
    Solve(Panel),
    /// The controls of an embedded assignment.
    Assignment(Panel),
    /// The contents of a tab of the drawer.
    Tab(Tab, stage::Props),
    /// The state of a node.
    State(Panel),
    /// The menu for the node or message that is selected on the stage.
    SelectionMenu(menu::Props),
    /// Computes the effects of clicks on a recorded run's scene.
    Twin(effects::Props),
    /// Finds the rule that is to blame for a broken guarantee.
    Blame(blame::Props),
    /// The space-time diagram.
    Diagram(stage::Props),
    /// The section below the story at the last event.
    End(Panel),
    /// The list of experiments.
    Experiments(Panel),
    /// The pseudocode.
    Listing(Panel),
    /// The reason for which the guide opened the run.
    Reason(Panel),
    /// A view of what a setting buys and costs, which is in a separate chunk (page/src/trade_offs).
    TradeOffs(Part, Panel),
    /// The **What if** card.
    WhatIf(Panel),
    /// A link in a player of its own: a run (page/src/replay) or a text lesson
    /// (page/src/text_lesson).
    Replay(AppContext, Link),
    /// The explanation of a run that **Break it** found.
    Found(Panel),
    /// The definition of the glossary term with this name.
    Definition(&'static str),
    /// Presentation mode.
    Present(Rc<present::Props>),
    /// The menu of a line that was drawn to split the network.
    CutMenu(Rc<CutMenu>),
    /// The menu of a connection in a story.
    WireMenu(Rc<WireMenu>),
    /// The keyboard shortcuts.
    Shortcuts,
    /// Saves the reader's progress, and prefetches the pattern's adaptive story. While the reader
    /// works on a worksheet, also shows the worksheet's bar.
    Progress(Rc<Session>),
    /// The share dialog, with the callback that opens the editor.
    Share(Panel, Callback<()>),
    /// The form “Save as a file” of the share dialog, with the URL of what is on the screen.
    Files(Rc<Session>, String),
    /// The editor of notes and exercises, with the callback that closes it.
    Editor(Panel, Callback<()>),
    /// The goals of a custom exercise.
    Goals(Panel),
    /// The log viewer at this address. It is a separate chunk (page/src/logs).
    Log(AppContext, Link),
    /// The page “Mark hand-ins”, with the exercise that the user came from. It is a separate chunk
    /// (page/src/exercise/grading).
    Marking(AppContext, String),
    /// The log viewer's export buttons.
    SaveLog(SaveLogProps),
    /// A worksheet view, which is in a separate chunk (page/src/worksheet).
    Worksheet(AppContext, View),
    /// Loads the ring of cards, which is a separate chunk (page/src/stage/ring.rs), and then calls
    /// back.
    Ring(Callback<()>),
    /// The page of free play, which is a separate chunk (page/src/free_play).
    FreePlay(Rc<free_play::Props>),
    /// The action bar of an exercise, which is in the chunk of free play.
    ExerciseBar(Panel),
}

impl LazyView {
    /// Whether every story has this view, though the reader has not asked for it.
    fn can_wait(&self) -> bool {
        matches!(self, LazyView::Progress(_) | LazyView::Share(..) | LazyView::Shortcuts)
    }

    /// Returns the place of the view's placeholder, which floats if the view has no room for it.
    fn place(&self) -> Place {
        match self {
            LazyView::SelectionMenu(..)
            | LazyView::CutMenu(_)
            | LazyView::WireMenu(_)
            | LazyView::Ring(_)
            | LazyView::Progress(_)
            | LazyView::Twin(_)
            | LazyView::Blame(_)
            | LazyView::ExerciseBar(_)
            | LazyView::Share(..) => Place::Floating,
            _ => Place::InView,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: LazyView,
}

/// Renders a view once its chunk is loaded, and a placeholder until then.
#[component]
pub fn Lazy(Props { view }: &Props) -> Html {
    let chunk = CHUNK_OF.get().expect("`mount` sets the chunks")(view);
    let urgency = if view.can_wait() { Urgency::InTurn } else { Urgency::Now };
    let state = use_chunks(vec![chunk.name()], view.place(), urgency);
    if let Some(render) = chunk.get() {
        return anchored(render(view));
    }
    let floats = view.place() == Place::Floating;
    anchored(match (state, view) {
        (_, LazyView::Share(..)) => html! {
            <button class="button share-button" disabled=true>{ "Share" }</button>
        },
        (LoadState::Failed, _) if floats => html! {},
        (LoadState::Failed, _) => notice("later missing"),
        // These views are invisible.
        (_, LazyView::Progress(_) | LazyView::Twin(_) | LazyView::Blame(_)) => html! {},
        // The scene offers the same actions.
        (_, LazyView::ExerciseBar(_)) => html! {},
        (_, LazyView::TradeOffs(Part::Card, _) | LazyView::Worksheet(_, View::Bar(..))) => html! {},
        // Its dialog is usually closed, so this is no news for a screen reader.
        (_, LazyView::Shortcuts) => html! { <p class="soft">{ "Loading…" }</p> },
        _ => html! {
            <p class={classes!("later", floats.then_some("coming"), "soft")} role="status">
                { "Loading…" }</p>
        },
    })
}

/// Renders a lazily loaded view that takes a panel.
pub fn lazy(view: fn(Panel) -> LazyView, panel: &Panel) -> Html {
    html! { <Lazy view={view(panel.clone())} /> }
}

/// Renders a view of what a setting buys and costs.
pub fn trade_off(part: Part, panel: &Panel) -> Html {
    html! { <Lazy view={LazyView::TradeOffs(part, panel.clone())} /> }
}
