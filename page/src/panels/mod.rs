//! The panels beside the run, such as Settings, Guarantees, Inspect and Measure: their names, and
//! the frame with the close button. The Measure panel keeps its results while it is closed. The
//! buttons that open the panels are in `tool_menu.rs`.
//!
//! Some patterns add a panel for an operator tree, such as a query plan.

mod compare;
pub mod contents;
mod costs;
mod faults;
pub mod guarantees;
mod inspector;
mod interventions;
mod message_card;
mod model_checks;
mod partition;
pub mod print;
mod settings;
mod survey;
mod tool_menu;

use crate::lazy::{LazyView, lazy, trade_off};
use crate::panel::Panel;
use crate::trade_offs::Part;
use crate::widgets::icon::icon;
use patternscope::session::Session;
use tool_menu::tool_menu;
use yew::prelude::*;

/// A panel in the tool menu.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Tool {
    /// The algorithm listing or the node state (see `DefaultView`). The menu opens it when the
    /// layout has no separate column for it.
    Algorithm,
    /// The pattern's settings, the network, the seed and interventions.
    Settings,
    /// The guarantees and their verdicts.
    Guarantees,
    /// An operator tree, such as a query plan. The field is the panel's label.
    Tree(&'static str),
    /// The state of a node.
    Inspect,
    /// Comparisons, surveys and model checks.
    Measure,
}

impl Tool {
    /// Returns the panel's label and its test id.
    pub fn label_and_id(self) -> (&'static str, &'static str) {
        match self {
            Tool::Algorithm => ("Algorithm", "algorithm"),
            Tool::Settings => ("Settings", "settings"),
            Tool::Guarantees => ("Guarantees", "guarantees"),
            Tool::Tree(name) => (name, "tree"),
            Tool::Inspect => ("Inspect", "inspect"),
            Tool::Measure => ("Measure", "measure"),
        }
    }
}

/// The content that is shown while no panel is open.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum DefaultView {
    /// The lines of the algorithm.
    Listing,
    /// The state of a node.
    State,
}

impl DefaultView {
    /// Returns `Listing` if the run has an algorithm listing, and `State` otherwise.
    pub fn of(session: &Session) -> DefaultView {
        if session.trace.algorithm.rows.is_empty() {
            DefaultView::State
        } else {
            DefaultView::Listing
        }
    }

    /// Returns the label in the tool menu.
    pub fn label(self) -> &'static str {
        match self {
            DefaultView::Listing => "Algorithm",
            DefaultView::State => "State",
        }
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// The open panel.
    pub open: Option<Tool>,
    /// Opens a panel, or closes it with `None`.
    pub show: Callback<Option<Tool>>,
}

/// The column beside the run.
#[component]
pub fn Panels(props: &Props) -> Html {
    let Props { panel, open, show } = props;
    let session = &panel.session;
    // Keep the Measure panel mounted once opened, so that its results survive closing it.
    let was_measure_opened = use_mut_ref(|| false);
    *was_measure_opened.borrow_mut() |= *open == Some(Tool::Measure);
    let base = DefaultView::of(session);
    let closed = open.is_none_or(|open| open == Tool::Algorithm);
    let sheet = |which: Tool, body: Html| {
        let (title, word) = which.label_and_id();
        let close = show.reform(|_: MouseEvent| None);
        html! {
            <div class="sheet-of-panel" hidden={*open != Some(which)}
                data-test={format!("{word}-panel")}>
                <button class="button square small bare close" aria-label={format!("Close {title}")}
                    onclick={close}>{ icon("cross") }</button>
                { body }
            </div>
        }
    };
    let body = match open {
        None | Some(Tool::Algorithm | Tool::Measure) => html! {},
        Some(Tool::Settings) => sheet(Tool::Settings, lazy(LazyView::Settings, panel)),
        Some(Tool::Guarantees) => sheet(Tool::Guarantees, lazy(LazyView::Guarantees, panel)),
        Some(tree @ Tool::Tree(_)) => sheet(*tree, lazy(LazyView::Tree, panel)),
        Some(Tool::Inspect) => sheet(Tool::Inspect, lazy(LazyView::State, panel)),
    };
    // Unlike the other tools, All values leaves with the panel, which stops its runs.
    let has_values = session.storyboard().is_some() && session.exercise.is_none();
    let measure = || {
        html! {
            <>
                if has_values && *open == Some(Tool::Measure) {
                    <div class="values-slot">{ trade_off(Part::Measure, panel) }</div>
                }
                { lazy(LazyView::Measure, panel) }
            </>
        }
    };
    html! {
        <aside class="right" aria-label="Algorithm and tools">
            if base != DefaultView::Listing {
                <div class="side base" hidden={!closed}>
                    <div class="scroll">{ lazy(LazyView::State, panel) }</div>
                </div>
            }
            <div class="side opened" hidden={closed}>
                { body }
                if *was_measure_opened.borrow() {
                    { sheet(Tool::Measure, measure()) }
                }
            </div>
            { tool_menu(props, base) }
        </aside>
    }
}
