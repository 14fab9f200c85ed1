//! The views of a worksheet, which is a list of tasks that a lecturer hands out as one link. This
//! file loads their code and styles on demand, and handles "Add to my worksheet".
//!
//! The lecturer composes a worksheet in the *builder*. Students solve its tasks in the *student's
//! view*. The *review* shows the answers that a student has handed in. While a student works on a
//! task, a *bar* appears above the pattern's page. In a release build, these views form a separate
//! wasm chunk.
//!
//! The address selects the view:
//!
//! ```text
//! #/worksheet                 the builder
//! #/worksheet?v=1&…           the student's view
//! #/worksheet?hand-in=1&…     the review
//! #/quorum?exercise=…         a pattern's page, with the bar above it
//! ```
//!
//! The student's view and the bar share the student's work through `owner.rs`.

mod bar;
mod builder;
mod controls;
mod copy_link;
mod hand_in;
mod identity;
mod review;
mod route;
mod student;
mod subject;

use crate::browser::{adopt_styles, find};
use crate::context::AppContext;
use crate::lazy::{Lazy, LazyView};
use crate::owner::tab;
use crate::widgets::icon::icon;
use course::worksheet::PAGE_NAME;
use lesson::link::Link;
use route::Route;
use saved_work::ownership::StorageKey;
use session::Session;
use std::rc::Rc;
use yew::prelude::*;

pub use subject::Subject;

/// A view in this chunk.
#[derive(Clone, PartialEq)]
pub enum View {
    /// The full page for this link: the builder, a worksheet or a hand-in.
    Page(Link),
    /// The bar above this run or lesson, for the worksheet with this fingerprint.
    Bar(Subject, String),
}

pub fn render_view(context: &AppContext, view: &View) -> Html {
    adopt_styles(include_str!("style.css"));
    match view {
        View::Page(link) => html! { <Route context={context.clone()} link={link.clone()} /> },
        // A key takes effect only in a list.
        View::Bar(subject, sheet) => html! {
            <><bar::Bar key={sheet.as_str()} context={context.clone()}
                subject={subject.clone()} /></>
        },
    }
}

/// Opens the builder, which then adds the run or exercise at `address` to its draft. The address is
/// passed through the browser's storage instead of a direct call, so that the caller's chunk does
/// not include the worksheet code.
pub fn add_to_draft(address: &str) {
    tab().set(StorageKey::PendingLink, address);
    let _ = crate::browser::window().location().set_hash(&format!("/{PAGE_NAME}"));
}

/// Within a worksheet, returns the button that takes the place of a Next button. It follows the
/// bar's link to the next item.
pub fn next_button(class: &'static str, test: &'static str) -> Option<Html> {
    let onclick = |_: MouseEvent| find(".worksheet-bar .onward").iter().for_each(|it| it.click());
    let label = if tab().is_last_item()? { "Hand in" } else { "Next item" };
    Some(html! { <button {class} data-test={test} {onclick}>{ label }{ icon("right") }</button> })
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// Loads the bar only if the user is working on a worksheet, so that other visitors never download
/// its chunk.
pub fn bar_above(context: &AppContext, subject: Subject) -> Html {
    let Some(sheet) = tab().sheet_to_return_to() else { return html! {} };
    html! { <Lazy view={LazyView::Worksheet(context.clone(), View::Bar(subject, sheet))} /> }
}

/// The [bar](bar_above) of a pattern's page.
#[component]
pub fn BarIfActive(Props { session }: &Props) -> Html {
    let context = use_context::<AppContext>();
    context.map(|it| bar_above(&it, Subject::Run(session.clone()))).unwrap_or_default()
}
