//! The worksheet builder's "Start from" panel, which replaces the draft. The user can open a file,
//! a link or a built-in "ready" worksheet, or start empty.

use crate::text_file::{TextFile, read_text};
use crate::worksheet::controls::{sentence, text_field};
use course::worksheet::Worksheet;
use course::worksheet::limits::check_file_size;
use patternscope::patterns::builtin_worksheets;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Replaces the draft with the given worksheet, and shows the given status message.
    pub open: Callback<(Worksheet, String)>,
}

pub enum Msg {
    /// Select the built-in worksheet at this index.
    Select(usize),
    OpenReady,
    Type(String),
    OpenLink,
    /// A file's text, or the reason why it was not read.
    OpenFile(Result<TextFile, String>),
    OpenEmpty,
}

/// Returns the built-in worksheets.
pub fn ready() -> Vec<Worksheet> {
    builtin_worksheets().filter_map(|it| Worksheet::from_draft(it).ok()).collect()
}

/// The panel that opens worksheets.
pub struct OpenPanel {
    ready: Vec<Worksheet>,
    selected: usize,
    typed: String,
    error: String,
}

impl Component for OpenPanel {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> OpenPanel {
        OpenPanel { ready: ready(), selected: 0, typed: String::new(), error: String::new() }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let status_of_file;
        let opened = match msg {
            Msg::Select(at) => {
                self.selected = at;
                return true;
            }
            Msg::Type(text) => {
                (self.typed, self.error) = (text, String::new());
                return true;
            }
            Msg::OpenReady => Ok((self.ready[self.selected].clone(), "Opened a ready worksheet.")),
            Msg::OpenLink => Worksheet::from_link(&self.typed).map(|sheet| {
                self.typed.clear();
                (sheet, "Opened the link. It holds no answers, so mark the right options again.")
            }),
            Msg::OpenFile(Err(why)) => Err(why),
            Msg::OpenFile(Ok(file)) => {
                status_of_file = file.with_note("Opened the file.");
                Worksheet::from_draft(&file.text).map(|it| (it, status_of_file.as_str()))
            }
            Msg::OpenEmpty => Ok((Worksheet::default(), "Started an empty worksheet.")),
        };
        self.error.clear();
        match opened {
            Ok((sheet, status)) => ctx.props().open.emit((sheet, status.to_string())),
            Err(why) => self.error = format!("{} Your draft is unchanged.", sentence(&why)),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let select = link.callback(|event: Event| {
            let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            Msg::Select(index.max(0) as usize)
        });
        let option = |(at, sheet): (usize, &Worksheet)| {
            html! { <option selected={at == self.selected}>{ &sheet.title }</option> }
        };
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::OpenLink
        });
        let read = link.callback(Msg::OpenFile);
        html! {
            <section class="card stack" aria-labelledby="open">
                <h2 id="open">{ "Start from" }</h2>
                <div class="with-button">
                    <label class="labeled">{ "A ready worksheet" }
                        <select data-test="ready" onchange={select}>
                            { for self.ready.iter().enumerate().map(option) }</select>
                    </label>
                    <button class="button" data-test="open-ready"
                        aria-label="Open the ready worksheet"
                        onclick={link.callback(|_: MouseEvent| Msg::OpenReady)}>{ "Open" }</button>
                </div>
                <form class="with-button" {onsubmit}>
                    { text_field("A worksheet’s link", "sheet-link", &self.typed,
                        &link.callback(Msg::Type)) }
                    <button class="button" data-test="open-link" aria-label="Open the link">
                        { "Open" }</button>
                </form>
                <p class="actions">
                    <label class="button">{ "Open a file" }
                        <input class="hidden" type="file" accept=".txt,text/plain"
                            data-test="sheet-file" onchange={move |it| read_chosen(&it, &read)} />
                    </label>
                    <button class="button" data-test="open-empty"
                        onclick={link.callback(|_: MouseEvent| Msg::OpenEmpty)}>
                        { "Start empty" }</button>
                </p>
                <p class="status error" role="alert" data-test="open-error">{ &self.error }</p>
            </section>
        }
    }
}

/// Reads the chosen file, unless it is too large.
fn read_chosen(event: &Event, notify: &Callback<Result<TextFile, String>>) {
    let field: HtmlInputElement = event.target_unchecked_into();
    let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
    // Clear the input. Otherwise choosing the same file again, after editing it, would fire no
    // event.
    field.set_value("");
    let notify = notify.clone();
    match check_file_size(file.size() as usize) {
        Ok(()) => read_text(file, notify),
        Err(why) => notify.emit(Err(why)),
    }
}
