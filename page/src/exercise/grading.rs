//! The grading page: turns pasted hand-ins into a table that can be saved. Nothing is uploaded.

use crate::browser::href;
use crate::chunks::when_loaded;
use crate::context::AppContext;
use crate::save::save_text;
use crate::text::capital;
use crate::widgets::icon::icon;
use gloo_timers::callback::Timeout;
use patternscope::encoding::text_of;
use patternscope::exercise::hand_in::{HandIn, LINES_MAX, Marker, Row, csv};
use patternscope::guide::Page;
use patternscope::lesson::Catalog;
use patternscope::link::Link;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Number of hand-ins to grade before yielding to the browser.
const AT_ONCE: usize = 20;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub context: AppContext,
    /// The link of the exercise that the user came from.
    pub exercise: String,
}

pub enum Msg {
    /// The exercise's link was edited.
    Exercise(String),
    /// The list was typed, or read from a file.
    List(String),
    /// Start grading.
    Grade,
    /// The pattern has loaded, or failed to load.
    There(bool),
    /// Grade the next batch, starting at this index.
    Slice(usize),
    /// Save the table.
    Save,
}

/// The grading page.
pub struct Grading {
    catalog: Rc<Catalog>,
    exercise: String,
    list: String,
    /// The grader, and the hand-ins as they were when grading began.
    marker: Option<(Marker, Vec<HandIn>)>,
    rows: Vec<Row>,
    /// The status or error message.
    status: String,
    timer: Option<Timeout>,
}

impl Component for Grading {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Grading {
        let Props { context, exercise } = ctx.props().clone();
        let (catalog, list, status) = (context.catalog, String::new(), String::new());
        Grading { catalog, exercise, list, marker: None, rows: Vec::new(), status, timer: None }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Exercise(text) => self.exercise = text,
            Msg::List(text) => self.list = text,
            Msg::Grade if self.exercise.trim().is_empty() => {
                self.status = "First say which exercise it is: paste its link above.".to_string();
            }
            Msg::Grade => {
                let link = self.catalog.called_by_name(Link::parse(&self.exercise));
                self.rows.clear();
                (self.status, self.timer) = ("Marking…".to_string(), None);
                let there = ctx.link().callback(Msg::There);
                when_loaded(&link.pattern, move |loaded| there.emit(loaded));
            }
            Msg::There(true) => self.begin(ctx),
            Msg::There(false) => {
                self.status = "The pattern of this exercise did not arrive. Try again.".to_string();
            }
            Msg::Slice(from) => self.slice(ctx, from),
            Msg::Save => self.status = save_text("marks.csv", "text/csv", &csv(&self.rows)),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let typed = link.callback(|event: InputEvent| {
            Msg::Exercise(event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let listed = link.callback(|event: InputEvent| {
            Msg::List(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let chosen = {
            let link = link.clone();
            move |event: Event| {
                let (field, link) =
                    (event.target_unchecked_into::<HtmlInputElement>(), link.clone());
                super::file(&field, move |bytes| link.send_message(Msg::List(text_of(&bytes))));
            }
        };
        html! {
            <main>
                <article class="guide" data-test="marks">
                    <h1>{ Page::Mark.title() }</h1>
                    <p class="lead">{ Page::Mark.description() }</p>
                    <section class="card">
                        <label class="own">{ "The exercise: its link" }
                            <input class="text mono" data-test="mark-exercise"
                                placeholder="quorum?exercise=lost-write"
                                value={self.exercise.clone()} oninput={typed} /></label>
                        <label class="own">{ "The hand-ins: a CSV export, or one in a line" }
                            <textarea rows="8" data-test="mark-list" value={self.list.clone()}
                                oninput={listed} /></label>
                        <p class="row">
                            <button class="button primary" data-test="mark"
                                onclick={link.callback(|_: MouseEvent| Msg::Grade)}>{ "Mark them" }
                            </button>
                            <label class="button">{ "Read a file" }
                                <input class="hidden" type="file" data-test="mark-file"
                                    onchange={chosen} /></label>
                            if !self.rows.is_empty() {
                                <button class="button" data-test="save-marks"
                                    onclick={link.callback(|_: MouseEvent| Msg::Save)}>
                                    { "Save as CSV" }</button>
                            }
                        </p>
                        <p role="status" data-test="mark-news">{ &self.status }</p>
                    </section>
                    if !self.rows.is_empty() { { table(&self.rows) } }
                </article>
            </main>
        }
    }
}

impl Grading {
    fn begin(&mut self, ctx: &Context<Self>) {
        match Marker::new(&self.catalog, &Link::parse(&self.exercise)) {
            Ok(marker) => {
                let hand_ins = marker.read(&self.list);
                self.marker = Some((marker, hand_ins));
                self.slice(ctx, 0);
            }
            Err(why) => self.status = format!("{}.", capital(&why)),
        }
    }

    /// Grades one batch of hand-ins, starting at index `from`.
    fn slice(&mut self, ctx: &Context<Self>, from: usize) {
        let Some((marker, hand_ins)) = &mut self.marker else { return };
        for hand_in in hand_ins.iter().take(LINES_MAX).skip(from).take(AT_ONCE) {
            self.rows.push(marker.mark_hand_in(&self.catalog, hand_in));
        }
        let next = from + AT_ONCE;
        let more = next < hand_ins.len();
        if more && next < LINES_MAX {
            let link = ctx.link().clone();
            self.timer = Some(Timeout::new(0, move || link.send_message(Msg::Slice(next))));
            return;
        }
        let solved = self.rows.iter().filter(|row| row.solved).count();
        self.status = match (self.rows.len(), more) {
            (0, _) => "There are no hand-ins.".to_string(),
            (_, true) => format!("Only the first {LINES_MAX} hand-ins are marked."),
            (count, false) => format!("{solved} of {count} are solved."),
        };
    }
}

fn table(rows: &[Row]) -> Html {
    let row = |row: &Row| {
        let link = Link::parse(&row.link);
        html! {
            <tr data-test="mark-row">
                <td class="mono">{ row.line }</td>
                <th scope="row">{ &row.name }</th>
                <td class={if row.solved { "tone-good" } else { "soft" }}>
                    if row.solved { { icon("check") }{ " yes" } } else { { "no" } }
                </td>
                <td>{ row.interventions.map_or_else(String::new, |count| count.to_string()) }</td>
                <td>{ &row.reason }</td>
                <td>{ row.same_as.map_or_else(String::new, |line| format!("line {line}")) }</td>
                <td>if !row.link.is_empty() {
                    <a href={href(&link)} target="_blank" rel="noopener">{ "Open" }</a>
                }</td>
            </tr>
        }
    };
    html! {
        <div class="card figures">
            <table>
                <thead><tr>
                    { for ["line", "name", "solved", "interventions", "reason", "same as", ""]
                        .map(|name| html! { <th scope="col">{ name }</th> }) }
                </tr></thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}
