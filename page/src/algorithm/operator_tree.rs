//! The section "Plan", which shows a run's operator tree, such as the plan of a query. Clicking an
//! operator shows that operator's rows and query. The "Other choices" table compares the estimated
//! and measured costs of alternative plans.
//!
//! To measure an alternative, the panel runs it with the same seed.

use crate::browser::href;
use crate::panel::{Highlight, Panel};
use crate::widgets::cells::tone;
use crate::widgets::icon::icon;
use crate::widgets::svg::picture;
use crate::workers::{self, Job};
use lesson::SortedMap;
use lesson::link::Link;
use lesson::tree::{Alternative, Operator, OperatorDetail, OperatorStatistic, Table, Tree};
use measure::alternatives;
use session::jobs::{Report, Request};
use session::{Action, Select, Session};
use view::{Target, tree};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// Returns to the listing.
    pub back: Callback<MouseEvent>,
}

pub enum Msg {
    /// Toggle the details of the operator at this index.
    ToggleDetails(usize),
    /// Measure the alternatives.
    Measure,
    /// An alternative was measured: its parameters in link syntax, and its formatted costs.
    Costs(String, Vec<String>),
}

/// The tree panel.
pub struct TreePanel {
    /// The parts of the current link that determine the run. `measured` is valid only for them.
    link: Link,
    /// Index of the operator whose details are shown.
    chosen: Option<usize>,
    /// Measured costs of the alternatives, keyed by their parameters.
    measured: SortedMap<String, Vec<String>>,
    /// Measurements in progress.
    running: Vec<Job>,
}

impl Component for TreePanel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> TreePanel {
        TreePanel {
            link: ctx.props().panel.session.link.run_inputs(),
            chosen: None,
            measured: SortedMap::new(),
            running: Vec::new(),
        }
    }

    /// Resets the measurements and the selection when the link describes a different run.
    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let link = ctx.props().panel.session.link.run_inputs();
        if link != self.link {
            (self.link, self.measured) = (link, SortedMap::new());
            (self.running, self.chosen) = (Vec::new(), None);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::ToggleDetails(at) => self.toggle_details(ctx, at),
            Msg::Measure => self.measure(ctx),
            Msg::Costs(params, costs) => {
                self.measured.insert(params, costs);
                if self.unmeasured(&ctx.props().panel.session).is_empty() {
                    self.running.clear();
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let session = &ctx.props().panel.session;
        let Some(name) = session.trace.tree_name else { return html! {} };
        let tree = session.trace.tree(session.cursor());
        html! {
            <section class="tree" aria-label={name} data-test="tree">
                <div class="operators">
                    <div class="title">
                        <button class="quiet" data-test="back-to-code" onclick={&ctx.props().back}>
                            { icon("previous") }{ "Pseudocode" }</button>
                        <h2>{ name }</h2>
                        <p class="soft">{ &tree.title }</p>
                    </div>
                    { self.operators(ctx, &tree) }
                </div>
                <div class="plan-notes">{ self.notes(ctx, &tree) }</div>
            </section>
        }
    }
}

impl TreePanel {
    fn toggle_details(&mut self, ctx: &Context<Self>, at: usize) {
        let session = &ctx.props().panel.session;
        self.chosen = (self.chosen != Some(at)).then_some(at);
        let tree = session.trace.tree(session.cursor());
        let node = tree.operators.get(at).and_then(|it| it.node);
        if let Some(node) = node {
            let target = self.chosen.map(|_| Target::Node(node));
            ctx.props().panel.send.emit(Action::Select(Select::Target(target)));
        }
    }

    /// Starts a run for each unmeasured alternative.
    fn measure(&mut self, ctx: &Context<Self>) {
        let job = |alternative: Alternative| {
            let request =
                Request::Cost(alternatives::link_with_alternative(&self.link, &alternative));
            let (scope, params) = (ctx.link().clone(), alternative.settings_query);
            let notify = move |(report, _)| {
                if let Report::Costs(costs) = report {
                    scope.send_message(Msg::Costs(params.clone(), costs));
                }
            };
            workers::start(request, Callback::from(notify))
        };
        self.running = self.unmeasured(&ctx.props().panel.session).into_iter().map(job).collect();
    }

    /// The alternatives that are not measured yet.
    fn unmeasured(&self, session: &Session) -> Vec<Alternative> {
        let alternatives = session.trace.tree(session.cursor()).alternatives.into_iter();
        let is_unmeasured =
            |it: &Alternative| !it.chosen && !self.measured.contains_key(&it.settings_query);
        alternatives.filter(is_unmeasured).collect()
    }

    fn operators(&self, ctx: &Context<Self>, it: &Tree) -> Html {
        let rows = tree::rows(it);
        let head =
            it.statistic_names.iter().map(|name| html! { <span class="reading">{ name }</span> });
        let rows = it.operators.iter().zip(&rows).enumerate();
        html! {
            if !it.operators.is_empty() {
                <div class="operator head" aria-hidden="true">
                    <span class="what" />{ for head }</div>
                <ul role="tree" aria-label={it.title.clone()}
                    onkeydown={Callback::from(move_focus)}>
                    { for rows.map(|(at, (operator, row))| self.row(ctx, it, at, operator, row)) }
                </ul>
            }
        }
    }

    /// The result, the chosen operator's details, and the alternatives.
    fn notes(&self, ctx: &Context<Self>, it: &Tree) -> Html {
        let session = &ctx.props().panel.session;
        let chosen = self.chosen.filter(|at| *at < it.operators.len());
        html! {
            <>
            if let Some(result) = &it.result_summary {
                { self.result(ctx, result) }
            }
            if let Some(at) = chosen {
                { operator_details(&it.operators[at],
                    &session.trace.operator_detail(session.cursor(), at)) }
            } else {
                <ul class="tree-remarks">
                    { for it.remarks.iter().map(|remark| html! { <li>{ remark }</li> }) }
                </ul>
            }
            // Hide the alternatives while the story asks a question, because the run's total costs
            // would give the answer away.
            if !it.alternatives.is_empty() && !session.story().has_open_question() {
                { self.alternatives(ctx, it) }
            }
            </>
        }
    }

    /// The result line, with a button that shows the root operator's rows.
    fn result(&self, ctx: &Context<Self>, result: &str) -> Html {
        let shown = self.chosen == Some(0);
        let onclick = ctx.link().callback(|_: MouseEvent| Msg::ToggleDetails(0));
        html! {
            <p class="result">
                { format!("Result: {result}") }
                <button class="button small" data-test="tree-result" {onclick}
                    aria-expanded={shown.to_string()}>
                    { if shown { "Hide the rows" } else { "Show the rows" } }</button>
            </p>
        }
    }

    fn row(
        &self,
        ctx: &Context<Self>,
        tree: &Tree,
        at: usize,
        it: &Operator,
        row: &tree::Row,
    ) -> Html {
        let Highlight { enter, leave, class } =
            ctx.props().panel.highlight(it.node.map(Target::Node));
        let chosen = self.chosen == Some(at);
        let is_tab_stop =
            chosen || (at == 0 && self.chosen.is_none_or(|at| at >= tree.operators.len()));
        let toggle = ctx.link().callback(move |()| Msg::ToggleDetails(at));
        let onkeydown = {
            let toggle = toggle.clone();
            Callback::from(move |event: KeyboardEvent| {
                if matches!(event.key().as_str(), "Enter" | " ") {
                    event.prevent_default();
                    toggle.emit(());
                }
            })
        };
        let class = classes!("operator", class, tone(it.tone), chosen.then_some("chosen"));
        // An operator without measurements leaves their columns to its label.
        let is_measured = it.statistics.iter().any(|reading| !reading.text.is_empty());
        let columns = if is_measured { tree.statistic_names.len() } else { 0 };
        let waits = it.state == lesson::OperatorState::Waiting;
        html! {
            <li role="treeitem" class={classes!(class, waits.then_some("waits"))}
                aria-level={(it.depth + 1).to_string()} aria-selected={chosen.to_string()}
                aria-label={row.accessible_label.clone()}
                    title={format!("{} · {}", it.label, it.location)}
                tabindex={if is_tab_stop { "0" } else { "-1" }} data-test="operator"
                onclick={toggle.reform(|_: MouseEvent| ())} {onkeydown}
                onpointerenter={enter} onpointerleave={leave}>
                <span class="guide" style={format!("width:{}px", row.branch_lines.width)}>
                    { picture(&row.branch_lines) }</span>
                <span class="what">
                    <span class="label">{ &it.label }</span>
                    if !it.location.is_empty() {
                        <span class="place">{ &it.location }</span>
                    }
                </span>
                { for (0..columns).map(|column| reading(it.statistics.get(column))) }
            </li>
        }
    }

    /// A table of the estimated and measured costs of the alternative trees.
    fn alternatives(&self, ctx: &Context<Self>, it: &Tree) -> Html {
        let trace = &ctx.props().panel.session.trace;
        let names = alternatives::names(trace);
        let own = alternatives::measured(trace);
        let cells = |texts: Option<&Vec<String>>| -> Html {
            let text = |at: usize| texts.map_or("–", |texts| texts[at].as_str()).to_string();
            html! { { for (0..names.len()).map(|at| html! { <td>{ text(at) }</td> }) } }
        };
        let line = |alternative: &Alternative| {
            let href = href(&alternatives::link_with_alternative(&self.link, alternative));
            let measured = if alternative.chosen {
                Some(&own)
            } else {
                self.measured.get(&alternative.settings_query)
            };
            let estimate =
                |at: usize| alternative.estimates.get(at).map_or("", |it| it.text.as_str());
            html! {
                <tr class={alternative.chosen.then_some("here")}>
                    <th scope="row">
                        if alternative.chosen {
                            { format!("{} (chosen)", alternative.label) }
                        } else {
                            <a {href}>{ &alternative.label }</a>
                        }
                    </th>
                    { for (0..names.len()).map(|at| html! { <td>{ estimate(at) }</td> }) }
                    { cells(measured) }
                </tr>
            }
        };
        let span = names.len().to_string();
        let all = it.alternatives.iter();
        let has_unmeasured = !self.unmeasured(&ctx.props().panel.session).is_empty();
        let onclick = ctx.link().callback(|_: MouseEvent| Msg::Measure);
        html! {
            <div class="alternatives" data-test="alternatives">
                <div class="title">
                    <h3>{ "Other choices" }</h3>
                    if has_unmeasured {
                        <button class="button small" {onclick}
                            disabled={!self.running.is_empty()} data-test="measure">
                            { "Measure with the same seed" }</button>
                    }
                </div>
                <div class="costs" tabindex="0" role="group" aria-label="Other choices">
                <table class="card">
                    <thead>
                        <tr><td></td>
                            <th colspan={span.clone()} scope="colgroup">{ "estimated" }</th>
                            <th colspan={span} scope="colgroup">{ "measured" }</th></tr>
                        <tr><td></td>
                            { for names.iter().chain(&names).map(|name| html! {
                                <th scope="col"><small>{ *name }</small></th> }) }</tr>
                    </thead>
                    <tbody>{ for all.map(line) }</tbody>
                </table>
                </div>
            </div>
        }
    }
}

fn reading(it: Option<&OperatorStatistic>) -> Html {
    let Some(it) = it else { return html! { <span class="reading" /> } };
    html! { <span class={classes!("reading", tone(it.tone))}>{ &it.text }</span> }
}

/// The details of an operator.
pub fn operator_details(it: &Operator, detail: &OperatorDetail) -> Html {
    super::add_styles();
    let place = if it.location.is_empty() { String::new() } else { format!(" · {}", it.location) };
    html! {
        <div class="detail" data-test="detail">
            <h3>{ format!("{}{place}", it.label) }</h3>
            if !detail.output.rows.is_empty() {
                { table(&detail.output) }
            }
            { for detail.remarks.iter().map(|remark| html! { <p class="hint">{ remark }</p> }) }
            if !detail.code.is_empty() {
                <pre tabindex="0" aria-label="The query">{ &detail.code }</pre>
            }
        </div>
    }
}

fn table(it: &Table) -> Html {
    html! {
        <div class="rows" tabindex="0" role="group" aria-label="Rows">
            <table>
                <thead><tr>
                    { for it.column_names.iter()
                        .map(|name| html! { <th scope="col">{ name }</th> }) }
                </tr></thead>
                <tbody>
                    { for it.rows.iter().map(|row| html! {
                        <tr>{ for row.iter().map(|cell| html! { <td>{ cell }</td> }) }</tr>
                    }) }
                </tbody>
            </table>
            if it.omitted_rows > 0 {
                <p class="hint">{ format!("and {} more rows", it.omitted_rows) }</p>
            }
        </div>
    }
}

/// Moves the focus with the up and down arrows. Left and right still step through the run.
fn move_focus(event: KeyboardEvent) {
    let Some(here) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(here)) = here.closest("[role=treeitem]") else { return };
    let to = match event.key().as_str() {
        "ArrowDown" => here.next_element_sibling(),
        "ArrowUp" => here.previous_element_sibling(),
        _ => return,
    };
    event.prevent_default();
    if let Some(to) = to.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        let _ = to.focus();
    }
}
