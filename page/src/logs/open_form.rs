//! The form for opening a log from chosen files, dropped files or pasted text. Includes the log
//! behind "Show an example", and the "How to read it" section with its help text and regular
//! expression fields. A preview shows what the expressions match in the first 64 KiB of a pasted
//! text.

use super::clock_example;
use super::msg::{Msg, RegexField};
use super::regex_preview::Preview;
use crate::browser::window;
use logs::LogRegexes;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{File, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// An example log: a shop receives two purchase orders for its last bicycle. The bank's clock runs
/// behind the other hosts' clocks.
const EXAMPLE: &str = "time,host,event,message
09:00:00.000,shop,sends order 7 to the stock,order-7
09:00:00.012,stock,receives order 7,order-7
09:00:00.015,stock,reserves the last bicycle,
09:00:00.018,stock,sends “reserved” to the shop,reserved-7
09:00:00.021,shop,sends order 8 to the stock,order-8
09:00:00.030,shop,receives “reserved”,reserved-7
09:00:00.033,stock,receives order 8,order-8
09:00:00.034,shop,sends the amount to the bank,pay-7
09:00:00.029,bank,receives the amount,pay-7
09:00:00.036,stock,sends “sold out” to the shop,sold-8
09:00:00.041,bank,sends “paid” to the shop,paid-7
09:00:00.050,shop,receives “sold out”,sold-8
09:00:00.058,shop,receives “paid”,paid-7
";

/// Window listeners that accept files by drag and drop anywhere on the page. They are removed when
/// this value goes out of scope.
pub struct DropListener([(&'static str, Handler); 2]);

type Handler = Closure<dyn FnMut(DragEvent)>;

impl DropListener {
    pub fn new(files: Callback<Vec<File>>) -> DropListener {
        let over = Closure::new(|event: DragEvent| event.prevent_default());
        let dropped = Closure::new(move |event: DragEvent| {
            event.prevent_default();
            let all = event.data_transfer().and_then(|data| data.files());
            let all = all.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.item(at)));
            files.emit(all.collect());
        });
        let drops = DropListener([("dragover", over), ("drop", dropped)]);
        for (name, closure) in &drops.0 {
            let function = closure.as_ref().unchecked_ref();
            let _ = window().add_event_listener_with_callback(name, function);
        }
        drops
    }
}

impl Drop for DropListener {
    fn drop(&mut self) {
        for (name, closure) in &self.0 {
            let function = closure.as_ref().unchecked_ref();
            let _ = window().remove_event_listener_with_callback(name, function);
        }
    }
}

/// The part of the viewer's state that the form shows.
pub struct FormState<'a> {
    pub expressions: &'a LogRegexes,
    pub sample: &'a AttrValue,
    /// The text with which the paste field starts, in the place of an example.
    pub pasted: &'a AttrValue,
    pub has_parse_failed: bool,
    /// Whether there is an earlier log that can be parsed again.
    pub can_reparse: bool,
    /// Whether the paste field starts with the example of logical clocks.
    pub is_about_clocks: bool,
}

/// Returns the text in the paste field of the form whose button was clicked.
fn pasted_text(click: &MouseEvent) -> Option<String> {
    let button: web_sys::Element = click.target_unchecked_into();
    let form = button.closest(".taking").ok()??;
    let field = form.query_selector("textarea").ok()??;
    Some(field.dyn_into::<HtmlTextAreaElement>().ok()?.value())
}

/// The form for opening a log.
pub fn open_form(send: &Callback<Msg>, state: FormState<'_>) -> Html {
    let FormState { expressions, sample, has_parse_failed, can_reparse, is_about_clocks, .. } =
        state;
    let (label, rows, table) = if is_about_clocks {
        (clock_example::TABLE_HINT, "13", clock_example::TABLE)
    } else {
        ("Or paste the log", "6", "")
    };
    let text = if state.pasted.is_empty() { table.into() } else { state.pasted.clone() };
    let edited = send.reform(|event: InputEvent| {
        Msg::Typed(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let chosen = send.reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let files = field.files();
        let files = files.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.item(at)));
        let files = files.collect();
        // Clear the input, so that the same file can be chosen again.
        field.set_value("");
        Msg::Files(files)
    });
    // Read the text from the DOM on click. The `<textarea>` is not bound to component state,
    // because a log is too long to re-render on every keystroke.
    let pasted = {
        let send = send.clone();
        Callback::from(move |event: MouseEvent| {
            if let Some(text) = pasted_text(&event) {
                send.emit(Msg::Pasted(text));
            }
        })
    };
    let field = |which: RegexField, label: &'static str, value: &str, hint: &'static str, test| {
        let oninput = send.reform(move |event: InputEvent| {
            Msg::Edit(which, event.target_unchecked_into::<HtmlInputElement>().value())
        });
        html! {
            <label class="own">{ label }
                <input class="text mono" data-test={test} placeholder={hint} spellcheck="false"
                    value={value.to_string()} {oninput} /></label>
        }
    };
    html! {
        <div class="taking">
            <p class="row">
                <label class="button primary">{ "Choose files" }
                    <input class="hidden" type="file" data-test="log-file" multiple=true
                        onchange={chosen} />
                </label>
                <span>{ "or drop them anywhere on this page. They stay in your browser." }</span>
                <button class="button" data-test="log-example"
                    onclick={send.reform(|_: MouseEvent| Msg::Pasted(EXAMPLE.to_string()))}>
                    { "Show an example" }</button>
            </p>
            <label class="own">{ label }
                <textarea class="mono" {rows} data-test="log-text" spellcheck="false"
                    defaultvalue={text} oninput={edited}
                    placeholder={"time,host,event,message\n09:00:00,shop,sends order 7,order-7"} />
            </label>
            <p class="row">
                <button class="button" data-test="log-open" onclick={pasted}>
                    { "Show the diagram" }</button>
            </p>
            <details open={has_parse_failed}>
                <summary>{ "How to read it" }</summary>
                <ul class="said">
                    <li>{ "A table has a line for each event. Its first line names the columns: \
                        host and event, and if you have them time, message and clock. Events with \
                        the same message are its sending and its receipts. A request ID, or the \
                        columns from and to, give arrows too." }</li>
                    <li>{ "JSON and logfmt logs use the same names for their fields." }</li>
                    <li>{ "These are recognized too: OpenTelemetry, Jaeger and Zipkin traces, \
                        Jepsen and Maelstrom histories, ShiViz and GoVector logs, docker compose \
                        logs, syslog, and runs of this lab. Several files are merged." }</li>
                    <li>{ "For any other text, type a regular expression with the groups event and \
                        host, and if you have them time, clock and message." }</li>
                </ul>
                { field(RegexField::Event, "Expression for an event", &expressions.event,
                    r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})", "log-expression") }
                { field(RegexField::Separator, "Expression between two executions",
                    &expressions.execution_separator, r"^=== (?<trace>.*) ===$", "log-between") }
                if !sample.trim().is_empty() {
                    <Preview text={sample.clone()} expressions={expressions.clone()} />
                }
                <p class="row">
                    if !sample.trim().is_empty() {
                        <button class="button" data-test="log-suggest"
                            onclick={send.reform(|_: MouseEvent| Msg::Suggest)}>
                            { "Suggest an expression" }</button>
                    }
                    if can_reparse {
                        <button class="button" data-test="log-again"
                            onclick={send.reform(|_: MouseEvent| Msg::Reparse)}>
                            { "Read the last log again" }</button>
                    }
                </p>
            </details>
        </div>
    }
}
