//! **With each value of a setting**, which repeats the current run with the same seed for each
//! value of one setting. A summary names the first few broken guarantees. The table folds away rows
//! that are equal in all runs.
//!
//! Results that the user has not seen yet stay hidden while the story asks a question.
//! `crates/measure/src/variants/values.rs` chooses the values to compare.

use super::kept::with_kept;
use super::place::EACH;
use super::select_value;
use super::words::{method, notes, warnings};
use crate::browser::href;
use crate::panel::Panel;
use crate::save::offer::{Savable, Subject};
use crate::text::prose;
use crate::workers::{self, Job};
use lesson::Tone;
use lesson::link::Link;
use measure::variants::{Cell, ComparisonLine, Outcome, Variant, VariantComparison};
use patternscope::patterns::catalog;
use session::charts::comparison::{describe, handout, lines, tone};
use session::{Action, Session, Set};
use std::rc::Rc;
use yew::prelude::*;

/// Maximum number of broken guarantees in the summary above the table. The table shows all of them.
const FINDINGS_SHOWN: usize = 2;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// The name of the setting.
    pub name: &'static str,
    /// Shows the chart with an id.
    pub choose: Callback<String>,
}

pub enum Msg {
    /// A run of `pending` has finished: its index and its outcome.
    RunDone(usize, Outcome),
    /// Toggle the rows that are equal in all runs.
    ToggleSame,
}

/// The state that is kept while the chart is not shown.
#[derive(Clone, Default)]
pub struct Comparison {
    /// The displayed results. When the run changes, they stay until the new ones are complete. When
    /// the user chooses another setting, the table starts with placeholders.
    pub shown: Option<VariantComparison>,
    /// Whether rows that are equal in all runs are shown.
    shows_same: bool,
    /// Whether the user has already seen these results. If so, they stay visible when the story
    /// asks a question.
    was_seen: bool,
}

pub struct Compare {
    link: Link,
    state: Comparison,
    /// The results being computed to replace those shown.
    pending: Option<VariantComparison>,
    /// The jobs for `pending`.
    jobs: Vec<Job>,
}

impl Component for Compare {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Compare {
        let session = &ctx.props().panel.session;
        let state = with_kept(session.trace.pattern, |kept| kept.comparison.clone());
        let link = session.link.run_inputs();
        let mut compare = Compare { link, state, pending: None, jobs: Vec::new() };
        compare.start(ctx);
        compare
    }

    /// Recomputes for another run or setting, reusing the columns whose runs are unchanged.
    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let link = ctx.props().panel.session.link.run_inputs();
        if link != self.link || ctx.props().name != old.name {
            self.link = link;
            self.start(ctx);
        }
        true
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::RunDone(at, outcome) => {
                if let Some(pending) = &mut self.pending {
                    pending.set_outcome(at, outcome);
                }
                self.show_if_done();
            }
            Msg::ToggleSame => self.state.shows_same = !self.state.shows_same,
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let session = &ctx.props().panel.session;
        self.state.was_seen |= !session.story().has_open_question();
        with_kept(session.trace.pattern, |kept| kept.comparison = self.state.clone());
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = &ctx.props().panel;
        let is_hidden = panel.session.story().has_open_question() && !self.state.was_seen;
        html! {
            <>
                <div class="measure-tools">
                    { settings(ctx.props()) }
                    <p id="chart-hint">
                        { "Every run has the same seed. Click a value to set it." }</p>
                </div>
                <div class="measure-chart" data-test="variants">
                    if is_hidden {
                        // The results would give away the answer to the story's question.
                        <p class="hint">{ "Shown when the open question is answered." }</p>
                    } else if let Some(variants) = &self.state.shown {
                        { self.results(ctx, variants) }
                    }
                </div>
            </>
        }
    }
}

impl Compare {
    /// The table with its words. It can be saved once it is complete and about the present run.
    fn results(&self, ctx: &Context<Self>, variants: &VariantComparison) -> Html {
        let shows_same = self.state.shows_same;
        let is_shown = move |line: &ComparisonLine| line.differs || shows_same;
        let description = describe(&ctx.props().panel.session, variants, is_shown);
        let (name, saved) = (format!("{EACH}{}", variants.param_name), variants.clone());
        let content = Callback::from(move |it: Rc<Session>| handout(&it, &saved, is_shown));
        html! {
            <>
                { warnings(&description.warnings) }
                { self.verdict(variants, &description.lead) }
                { self.table(ctx, variants, &description.title) }
                { notes(&description) }
                <details data-test="method">
                    <summary>{ "How this was measured" }</summary>{ method(&description) }
                </details>
                if self.pending.is_none() { <Savable subject={Subject::Table} {name} {content} /> }
            </>
        }
    }

    /// The result in plain words, once all runs have finished.
    fn verdict(&self, variants: &VariantComparison, lead: &str) -> Html {
        let lesson = catalog().get(&self.link.pattern);
        let Some(lesson) = lesson.filter(|_| variants.finished_count() == variants.all.len())
        else {
            return html! {};
        };
        let findings = variants.findings(lesson);
        let more = findings.len().saturating_sub(FINDINGS_SHOWN);
        html! {
            <div class={classes!((!findings.is_empty()).then_some("notice bad"))}
                role="status" data-test="variants-verdict">
                { for findings.iter().take(FINDINGS_SHOWN).map(|finding| html! {
                    <p><b>{ finding }</b></p>
                }) }
                if more > 0 {
                    <p>{ format!("The table has {more} more.") }</p>
                }
                <p class="one-run">{ lead }</p>
            </div>
        }
    }

    fn start(&mut self, ctx: &Context<Self>) {
        (self.pending, self.jobs) = (None, Vec::new());
        let Some(lesson) = catalog().get(&self.link.pattern) else { return };
        let name = ctx.props().name;
        let old = self.state.shown.as_ref().filter(|old| old.param_name == name);
        let settings = ctx.props().panel.session.settings();
        let rerun = |text: Option<&str>| settings.rerun_with(name, text);
        self.pending =
            VariantComparison::following(old, lesson, &settings.measured_link(), name, &rerun);
        let is_complete =
            self.pending.as_ref().is_some_and(|it| it.finished_count() == it.all.len());
        self.state.was_seen &= is_complete;
        if old.is_none() || self.pending.is_none() {
            self.state.shown = self.pending.clone();
        }
        if let Some(pending) = &self.pending {
            let on_done = ctx.link().callback(|(at, outcome)| Msg::RunDone(at, outcome));
            self.jobs = workers::compare(pending, &on_done);
        }
        self.show_if_done();
    }

    fn show_if_done(&mut self) {
        let finished =
            self.pending.take_if(|pending| pending.finished_count() == pending.all.len());
        self.state.shown = finished.or(self.state.shown.take());
    }

    fn same_rows_label(&self, count: usize) -> String {
        let verb = if self.state.shows_same { "Hide" } else { "Show" };
        let rows = if count == 1 { "row that does" } else { "rows that do" };
        format!("{verb} {count} {rows} not differ")
    }

    fn table(&self, ctx: &Context<Self>, variants: &VariantComparison, title: &str) -> Html {
        let (panel, lines) = (&ctx.props().panel, lines(variants));
        let (differing, same): (Vec<&ComparisonLine>, Vec<&ComparisonLine>) =
            lines.iter().partition(|line| line.differs);
        let onclick = ctx.link().callback(|_: MouseEvent| Msg::ToggleSame);
        let all = variants.all.len();
        let busy = self.pending.is_some().to_string();
        let width = (all + 1).to_string();
        html! {
            <div class="comparison" data-test="variants-table" aria-busy={busy}
                style={format!("--choices:{all}")}>
                <table class="card">
                    <caption class="hidden">{ title }</caption>
                    <thead><tr>
                        <th scope="col">{ variants.param_label }</th>
                        { for variants.all.iter().map(|variant| head(panel, variants, variant)) }
                    </tr></thead>
                    <tbody>
                        { for differing.iter().map(|line| row(variants, line)) }
                        if differing.is_empty() && variants.finished_count() == all {
                            <tr><td class="plain" colspan={width.clone()}>
                                { "Nothing comes out differently in this run." }</td></tr>
                        }
                    </tbody>
                    if !same.is_empty() && variants.finished_count() == all {
                        <tbody class="same">
                            <tr><th colspan={width}>
                                <button class="inline"
                                    aria-expanded={self.state.shows_same.to_string()}
                                    data-test="variants-same" {onclick}>
                                    { self.same_rows_label(same.len()) }
                                </button>
                            </th></tr>
                            if self.state.shows_same {
                                { for same.iter().map(|line| same_in_all_row(line, all)) }
                            }
                        </tbody>
                    }
                </table>
            </div>
        }
    }
}

/// The list of the settings that can be compared.
fn settings(Props { panel, name: chosen, choose }: &Props) -> Html {
    let (params, values) = (&panel.session.declared.params, &panel.session.declared.values);
    let onchange = choose.reform(|event: Event| format!("{EACH}{}", select_value(&event)));
    let option = |name: &'static str| {
        let label = params.get(name).map_or(name, |param| param.label);
        html! { <option value={name} selected={*chosen == name}>{ label }</option> }
    };
    html! {
        <select aria-label="Setting" data-test="variants-param" {onchange}>
            { for VariantComparison::comparable_params(params, values).into_iter().map(option) }
        </select>
    }
}

/// A column header. Clicking it applies the column's value.
fn head(panel: &Panel, variants: &VariantComparison, variant: &Variant) -> Html {
    let send = panel.send.clone();
    let typed = variant.link.param(variants.param_name).map(str::to_string);
    let action = Action::Set(Set::Param(variants.param_name, typed));
    let onclick = Callback::from(move |event: MouseEvent| {
        // Leave clicks that open a new tab or window to the browser.
        if event.button() == 0 && !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            send.emit(action.clone());
        }
    });
    let title = (!variant.about.is_empty()).then_some(variant.about);
    html! {
        <th scope="col" class={variant.is_current.then_some("here")} data-test="variant">
            if variant.is_current {
                <span aria-current="true" {title}>{ &variant.value }</span>
                <small>{ "this run" }</small>
            } else {
                <a href={href(&variant.link)} {title} {onclick}>{ &variant.value }</a>
            }
        </th>
    }
}

fn row(variants: &VariantComparison, line: &ComparisonLine) -> Html {
    let here = variants.current_index().and_then(|at| line.cells[at].as_ref());
    let cell = |(variant, cell): (&Variant, &Option<Cell>)| {
        let other = cell.as_ref().map(|it| &it.text) != here.map(|it| &it.text);
        let class = classes!(
            variant.is_current.then_some("here"),
            (other && variant.is_finished()).then_some("changed"),
            cell.as_ref().and_then(tone),
        );
        html! { <td {class}>{ content(variant, cell.as_ref()) }</td> }
    };
    html! {
        <tr>
            <th scope="row"><span>{ &line.label }</span></th>
            { for variants.all.iter().zip(&line.cells).map(cell) }
        </tr>
    }
}

/// A cell's content. A violation links to its event.
fn content(variant: &Variant, cell: Option<&Cell>) -> Html {
    match cell {
        Some(Cell { text, tone: Tone::Bad, event: Some(event), moment }) => {
            let link = Link { cursor_event: moment.clone(), ..variant.link.clone() };
            let label = format!("{text} at event {event}, with {}", variant.value);
            html! { <a href={href(&link)} aria-label={label}>{ text }</a> }
        }
        Some(cell) => prose(&cell.text),
        None if variant.is_finished() => html! { "–" },
        None => html! { "…" },
    }
}

fn same_in_all_row(line: &ComparisonLine, all: usize) -> Html {
    let cell = line.cells.first().and_then(Option::as_ref);
    html! {
        <tr>
            <th scope="row"><span>{ &line.label }</span></th>
            <td class={cell.and_then(tone)} colspan={all.to_string()}>
                { prose(cell.map_or("–", |cell| cell.text.as_str())) }
            </td>
        </tr>
    }
}
