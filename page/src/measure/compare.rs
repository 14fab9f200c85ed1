//! The "Compare settings" tool in the Measure panel. It repeats the current run with the same seed
//! for each value of one parameter. A summary names the first few broken guarantees. The table
//! folds away rows that are equal in all runs. "Enlarge" opens it in a dialog.
//!
//! Results that the user has not seen yet stay hidden while the story asks a question.
//! `crates/session/src/variants/values.rs` chooses the values to compare.

use crate::browser::href;
use crate::measure::survey::select_value;
use crate::panel::Panel;
use crate::text::prose;
use crate::widgets::icon::icon;
use crate::workers::{self, Job};
use patternscope::lesson::{Catalog, Tone};
use patternscope::link::Link;
use patternscope::session::Action;
use patternscope::session::variants::{Cell, Line, Outcome, Variant, Variants};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// Maximum number of broken guarantees in the summary above the table. The table shows all of them.
const FINDINGS_SHOWN: usize = 2;

pub enum Msg {
    /// Open the comparison, or close it.
    Toggle,
    /// A run of `pending` has finished: its index and its outcome.
    RunDone(usize, Outcome),
    /// Compare the values of this parameter.
    Choose(String),
    /// Toggle the rows that are equal in all runs.
    ToggleSame,
    /// Show the table in a dialog.
    Enlarge,
    /// The dialog was closed.
    Closed,
}

/// The comparison panel.
pub struct Compare {
    catalog: Catalog,
    link: Link,
    /// The chosen parameter, or `None` for the pattern's default.
    chosen: Option<String>,
    is_open: bool,
    /// Whether rows that are equal in all runs are shown.
    shows_same: bool,
    /// The displayed comparison. When the run changes, the old results stay until the new ones are
    /// complete. When the user chooses another parameter, the table starts with placeholders.
    shown: Option<Variants>,
    /// The comparison being computed to replace `shown`.
    pending: Option<Variants>,
    /// The jobs for `pending`.
    jobs: Vec<Job>,
    /// Whether the user has already seen these results. If so, they stay visible when the story
    /// asks a question.
    was_seen: bool,
    /// Whether the dialog is open.
    is_enlarged: bool,
    dialog: NodeRef,
}

impl Component for Compare {
    type Message = Msg;
    type Properties = Panel;

    fn create(ctx: &Context<Self>) -> Compare {
        Compare {
            catalog: patternscope::patterns::catalog(),
            link: ctx.props().session.link.experiment(),
            chosen: None,
            is_open: false,
            shows_same: false,
            shown: None,
            pending: None,
            jobs: Vec::new(),
            was_seen: false,
            is_enlarged: false,
            dialog: NodeRef::default(),
        }
    }

    /// Recomputes when the link describes a different run, reusing the columns whose runs are
    /// unchanged.
    fn changed(&mut self, ctx: &Context<Self>, _: &Panel) -> bool {
        let link = ctx.props().session.link.experiment();
        if link != self.link {
            if link.pattern != self.link.pattern {
                (self.chosen, self.is_open, self.shown) = (None, false, None);
            }
            self.link = link;
            self.start(ctx);
        }
        self.was_seen |= self.is_open && !ctx.props().session.has_open_question();
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Toggle => {
                self.is_open = !self.is_open;
                self.start(ctx);
            }
            Msg::Choose(name) => {
                (self.chosen, self.is_open) = (Some(name), true);
                self.start(ctx);
            }
            Msg::RunDone(at, outcome) => {
                if let Some(pending) = &mut self.pending {
                    pending.set_outcome(at, outcome);
                }
                self.show_if_done();
            }
            Msg::ToggleSame => self.shows_same = !self.shows_same,
            Msg::Enlarge => {
                let dialog = self.dialog.cast::<HtmlDialogElement>();
                self.is_enlarged = dialog.is_some_and(|dialog| dialog.show_modal().is_ok());
            }
            Msg::Closed => self.is_enlarged = false,
        }
        self.was_seen |= self.is_open && !ctx.props().session.has_open_question();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = ctx.props();
        let (is_hidden, open) = (panel.session.has_open_question() && !self.was_seen, self.is_open);
        let toggle = ctx.link().callback(|_: MouseEvent| Msg::Toggle);
        let onclick = ctx.link().callback(|_: MouseEvent| Msg::Enlarge);
        let shown = self.shown.as_ref().filter(|_| open && !is_hidden);
        html! {
            <section class="block" aria-labelledby="variants-title" data-test="variants">
                <h2 id="variants-title">{ "Compare settings" }</h2>
                <p class="hint">{ "This very run with the same seed, under every value of one \
                    parameter." }</p>
                <div class="row">
                    { self.parameters(ctx) }
                    <button class="button small" aria-expanded={open.to_string()}
                        data-test="variants-run" onclick={toggle}>
                        { if open { "Close" } else { "Compare" } }
                    </button>
                    if shown.is_some() {
                        <button class="button small" data-test="variants-large" {onclick}>
                            { "Enlarge" }</button>
                    }
                </div>
                if open && is_hidden {
                    // The results would give away the answer to the story's question.
                    <p class="hint">{ "Shown when the open question is answered." }</p>
                }
                if let Some(variants) = shown {
                    { self.verdict(variants) }
                    { self.table(ctx, variants) }
                    { remarks(variants) }
                }
                { self.dialog(ctx, shown.filter(|_| self.is_enlarged)) }
            </section>
        }
    }
}

impl Compare {
    /// The table in a full-width dialog.
    fn dialog(&self, ctx: &Context<Self>, shown: Option<&Variants>) -> Html {
        let onclose = ctx.link().callback(|_: Event| Msg::Closed);
        let dialog = self.dialog.clone();
        let close = Callback::from(move |_: MouseEvent| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        });
        html! {
            <dialog ref={self.dialog.clone()} class="sheet wide" aria-labelledby="large-title"
                data-test="variants-window" {onclose}>
                <div class="title">
                    <h2 id="large-title">{ "Compare settings" }</h2>
                    <button class="button square small bare" aria-label="Close" onclick={close}>
                        { icon("cross") }</button>
                </div>
                if let Some(variants) = shown {
                    { self.verdict(variants) }
                    { self.table(ctx, variants) }
                    { remarks(variants) }
                }
            </dialog>
        }
    }

    /// The result in plain words, once all runs have finished.
    fn verdict(&self, variants: &Variants) -> Html {
        let lesson = self.catalog.get(&self.link.pattern);
        let Some(lesson) = lesson.filter(|_| variants.done() == variants.all.len()) else {
            return html! {};
        };
        let findings = variants.findings(lesson);
        let more = findings.len().saturating_sub(FINDINGS_SHOWN);
        html! {
            <div class={classes!("pinned", if findings.is_empty() { "good" } else { "bad" })}
                role="status" data-test="variants-verdict">
                if findings.is_empty() {
                    <p><b>{ "No guarantee is broken with any of these values." }</b></p>
                }
                { for findings.iter().take(FINDINGS_SHOWN).map(|finding| html! {
                    <p><b>{ finding }</b></p>
                }) }
                if more > 0 {
                    <p>{ format!("The table has {more} more.") }</p>
                }
            </div>
        }
    }

    fn name(&self, ctx: &Context<Self>) -> Option<&str> {
        let declared = &ctx.props().session.declared;
        let (params, values) = (&declared.params, &declared.values);
        let known = Variants::choices(params, values);
        let chosen = self.chosen.as_deref().filter(|name| known.contains(name));
        chosen.or(Variants::first(params, values, declared.study.compare))
    }

    /// Starts computing the comparison if the panel is open.
    fn start(&mut self, ctx: &Context<Self>) {
        (self.pending, self.jobs) = (None, Vec::new());
        let Some(lesson) = self.catalog.get(&self.link.pattern).filter(|_| self.is_open) else {
            return;
        };
        let Some(name) = self.name(ctx) else { return };
        let old = self.shown.as_ref().filter(|old| old.name == name);
        self.pending = match old {
            Some(old) => old.again(lesson, &self.link),
            None => Variants::new(lesson, &self.link, name),
        };
        let is_complete = self.pending.as_ref().is_some_and(|it| it.done() == it.all.len());
        self.was_seen &= is_complete;
        if old.is_none() || self.pending.is_none() {
            self.shown = self.pending.clone();
        }
        if let Some(pending) = &self.pending {
            let on_done = ctx.link().callback(|(at, outcome)| Msg::RunDone(at, outcome));
            self.jobs = workers::compare(pending, &on_done);
        }
        self.show_if_done();
    }

    fn show_if_done(&mut self) {
        let finished = self.pending.take_if(|pending| pending.done() == pending.all.len());
        self.shown = finished.or(self.shown.take());
    }

    fn parameters(&self, ctx: &Context<Self>) -> Html {
        let declared = &ctx.props().session.declared;
        let (params, values) = (&declared.params, &declared.values);
        let chosen = self.name(ctx);
        let onchange = ctx.link().callback(|event: Event| Msg::Choose(select_value(&event)));
        let option = |name: &'static str| {
            let label = params.get(name).map_or(name, |param| param.label);
            html! { <option value={name} selected={chosen == Some(name)}>{ label }</option> }
        };
        html! {
            <select aria-label="What is chosen otherwise" data-test="variants-param" {onchange}>
                { for Variants::choices(params, values).into_iter().map(option) }
            </select>
        }
    }

    fn table(&self, ctx: &Context<Self>, variants: &Variants) -> Html {
        let (panel, lines) = (ctx.props(), variants.lines());
        let (differing, same): (Vec<&Line>, Vec<&Line>) =
            lines.iter().partition(|line| line.differs);
        let onclick = ctx.link().callback(|_: MouseEvent| Msg::ToggleSame);
        let all = variants.all.len();
        let busy = self.pending.is_some().to_string();
        let width = (all + 1).to_string();
        html! {
            <div class="side-by-side" data-test="variants-table" aria-busy={busy}
                style={format!("--choices:{all}")}>
                <table class="card">
                    <caption class="hidden">
                        { format!("{}: every value with the same seed", variants.label) }
                    </caption>
                    <thead><tr>
                        <th scope="col">{ variants.label }</th>
                        { for variants.all.iter().map(|variant| head(panel, variants, variant)) }
                    </tr></thead>
                    <tbody>
                        { for differing.iter().map(|line| row(variants, line)) }
                        if differing.is_empty() && variants.done() == all {
                            <tr><td class="plain" colspan={width.clone()}>
                                { "Nothing comes out differently in this run." }</td></tr>
                        }
                    </tbody>
                    if !same.is_empty() && variants.done() == all {
                        <tbody class="same">
                            <tr><th colspan={width}>
                                <button class="inline" aria-expanded={self.shows_same.to_string()}
                                    data-test="variants-same" {onclick}>
                                    { format!("The same in all: {}", same.len()) }
                                </button>
                            </th></tr>
                            if self.shows_same {
                                { for same.iter().map(|line| same_in_all_row(line, all)) }
                            }
                        </tbody>
                    }
                </table>
            </div>
        }
    }
}

/// A column header. Clicking it applies the column's value.
fn head(panel: &Panel, variants: &Variants, variant: &Variant) -> Html {
    let send = panel.send.clone();
    let typed = variant.link.param(variants.name).map(str::to_string);
    let action = Action::SetParam(variants.name, typed);
    let onclick = Callback::from(move |event: MouseEvent| {
        // Leave clicks that open a new tab or window to the browser.
        if event.button() == 0 && !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            send.emit(action.clone());
        }
    });
    let title = (!variant.about.is_empty()).then_some(variant.about);
    html! {
        <th scope="col" class={variant.here.then_some("here")} data-test="variant">
            if variant.here {
                <span aria-current="true" {title}>{ &variant.value }</span>
                <small>{ "this run" }</small>
            } else {
                <a href={href(&variant.link)} {title} {onclick}>{ &variant.value }</a>
            }
        </th>
    }
}

fn row(variants: &Variants, line: &Line) -> Html {
    let here = variants.here().and_then(|at| line.cells[at].as_ref());
    let cell = |(variant, cell): (&Variant, &Option<Cell>)| {
        let other = cell.as_ref().map(|it| &it.text) != here.map(|it| &it.text);
        let class = classes!(
            variant.here.then_some("here"),
            (other && variant.done()).then_some("changed"),
            cell.as_ref().and_then(tone),
        );
        html! { <td {class}>{ content(variant, cell.as_ref()) }</td> }
    };
    html! {
        <tr>
            <th scope="row">{ &line.label }</th>
            { for variants.all.iter().zip(&line.cells).map(cell) }
        </tr>
    }
}

/// A cell's content. A violation links to its event.
fn content(variant: &Variant, cell: Option<&Cell>) -> Html {
    match cell {
        Some(Cell { text, tone: Tone::Bad, event: Some(event) }) => {
            let link = Link { at: Some(event.to_string()), ..variant.link.clone() };
            let label = format!("{text} at event {event}, with {}", variant.value);
            html! { <a href={href(&link)} aria-label={label}>{ text }</a> }
        }
        Some(cell) => prose(&cell.text),
        None if variant.done() => html! { "–" },
        None => html! { "…" },
    }
}

fn same_in_all_row(line: &Line, all: usize) -> Html {
    let cell = line.cells.first().and_then(Option::as_ref);
    html! {
        <tr>
            <th scope="row">{ &line.label }</th>
            <td class={cell.and_then(tone)} colspan={all.to_string()}>
                { prose(cell.map_or("–", |cell| cell.text.as_str())) }
            </td>
        </tr>
    }
}

fn tone(cell: &Cell) -> Option<&'static str> {
    match cell.tone {
        Tone::Bad => Some("tone-bad"),
        Tone::Warn => Some("tone-warn"),
        _ => None,
    }
}

/// Lists the side effects of each value: other parameters that changed with it, and interventions
/// that had no effect.
fn remarks(variants: &Variants) -> Html {
    let line = |variant: &Variant| {
        let all = variants.remarks(variant);
        html! {
            if !all.is_empty() {
                <li><b>{ &variant.value }</b>{ format!(": {}.", all.join("; ")) }</li>
            }
        }
    };
    html! {
        <ul class="hint remarks" data-test="variants-remarks">
            { for variants.all.iter().map(line) }
        </ul>
    }
}
