//! The code editor. It is a plain text area until the bundle of `page/editor/editor.js` has loaded,
//! and stays one if that fails.

use super::marks::Marks;
use super::task_of;
use crate::browser::window;
use challenges::Challenge;
use challenges::texts::API;
use js_sys::{Array, Function, Promise, Reflect};
use serde_json::json;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Imports the editor's module (static/boot.js).
    #[wasm_bindgen(js_namespace = patternscope, js_name = importEditor)]
    fn import_editor() -> Promise;

    /// The class `Editor` of that module.
    type Rich;
    #[wasm_bindgen(method)]
    fn open(this: &Rich, text: &str, access: &str);
    #[wasm_bindgen(method)]
    fn replace(this: &Rich, text: &str);
    #[wasm_bindgen(method)]
    fn mark(this: &Rich, marks: &str);
    #[wasm_bindgen(method)]
    fn reveal(this: &Rich, line: u32);
    #[wasm_bindgen(method, js_name = goTo)]
    fn go_to(this: &Rich, line: u32);
    #[wasm_bindgen(method)]
    fn resume(this: &Rich, position: u32);
    #[wasm_bindgen(method)]
    fn insert(this: &Rich, symbol: &str);
    #[wasm_bindgen(method)]
    fn destroy(this: &Rich);
}

/// The callback that the editor's script calls with each new text.
type OnEdit = Closure<dyn Fn(String)>;

/// The symbols that are hard to reach on a phone's keyboard.
const SYMBOLS: [&str; 10] = ["\t", "{", "}", "(", ")", "[", "]", "\"", "=", ";"];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub challenge: Challenge,
    pub text: Rc<str>,
    pub is_read_only: bool,
    pub marks: Rc<Marks>,
    /// The line to move the cursor to. Each new `Rc` moves it again.
    pub target: Option<Rc<u32>>,
    pub on_edit: Callback<String>,
    /// Called when the learner turns to the code, which may then get more room.
    pub on_enter: Callback<()>,
}

pub enum Msg {
    Loaded(Option<JsValue>),
    Upgrade(JsValue),
    Edited(String),
    Insert(&'static str),
}

#[derive(Default)]
pub struct Editor {
    host: NodeRef,
    area: NodeRef,
    /// The editor's module, from its arrival until the rest of the page has been drawn.
    module: Option<JsValue>,
    rich: Option<(Rich, OnEdit)>,
    /// The typed texts that have not come back as properties yet. Rendering may lag behind typing,
    /// and an older text must not overwrite a newer one.
    unechoed: Vec<String>,
    /// A line to move the cursor to, once the editor is visible.
    target: Option<u32>,
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Editor {
        ctx.link().send_future(async { Msg::Loaded(JsFuture::from(import_editor()).await.ok()) });
        Editor::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Loaded(module) => {
                self.module = module;
                return true;
            }
            Msg::Upgrade(module) => return self.upgrade(ctx, &module).is_some(),
            Msg::Edited(text) => {
                self.unechoed.push(text.clone());
                ctx.props().on_edit.emit(text);
            }
            Msg::Insert(symbol) => match (&self.rich, self.area()) {
                (Some((rich, _)), _) => rich.insert(symbol),
                (None, Some(area)) if !area.read_only() => {
                    let text = symbol.replace('\t', "  ");
                    let start = area.selection_start().ok().flatten().unwrap_or_default();
                    let end = start + text.len() as u32;
                    let _ = area.set_range_text(&text).and(area.set_selection_range(end, end));
                    let _ = area.focus();
                    ctx.link().send_message(Msg::Edited(area.value()));
                }
                _ => {}
            },
        }
        false
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        let echo = self.unechoed.iter().rposition(|text| **text == *props.text);
        self.unechoed.drain(..echo.map_or(0, |at| at + 1));
        let is_other = props.is_read_only != old.is_read_only;
        let is_replaced = is_other || echo.is_none() && props.text != old.text;
        if is_replaced {
            self.unechoed.clear();
            match &self.rich {
                Some((rich, _)) if is_other => rich.open(&props.text, access(props)),
                Some((rich, _)) => rich.replace(&props.text),
                None => self.area().iter().for_each(|area| area.set_value(&props.text)),
            }
        }
        if is_replaced || props.marks != old.marks {
            self.show_marks(&props.marks);
        }
        if props.target.as_ref().map(Rc::as_ptr) != old.target.as_ref().map(Rc::as_ptr) {
            self.target = props.target.as_deref().copied();
        }
        is_other || self.target.is_some()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let oninput = ctx.link().callback(|event: InputEvent| {
            Msg::Edited(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let symbol = |symbol: &'static str| {
            let is_tab = symbol == "\t";
            html! {
                <button tabindex="-1" aria-label={is_tab.then_some("Indent")}
                    onmousedown={|event: MouseEvent| event.prevent_default()}
                    onclick={ctx.link().callback(move |_| Msg::Insert(symbol))}>
                    { if is_tab { "⇥" } else { symbol } }</button>
            }
        };
        let enter = &ctx.props().on_enter;
        // The text must not move under a pressed pointer, which would select a part of it.
        let onfocusin = {
            let enter = enter.clone();
            move |event: FocusEvent| {
                if event.target_unchecked_into::<HtmlElement>().matches(":active") != Ok(true) {
                    enter.emit(());
                }
            }
        };
        let exit = if self.rich.is_some() { "Esc, then Tab" } else { "Tab" };
        html! {
            <div class="code-text">
                <div class="code-field" {onfocusin} onclick={enter.reform(|_| ())}
                    oninput={enter.reform(|_| ())}>
                    <div class="code-editor" ref={&self.host} data-test="editor"
                        translate="no"></div>
                    if self.rich.is_none() {
                        <textarea ref={&self.area} aria-label="Your code" data-test="plain-editor"
                            spellcheck="false" autocapitalize="off" autocomplete="off"
                            readonly={ctx.props().is_read_only} {oninput} />
                    }
                    <p class="code-exit" data-test="editor-exit">
                        { "To leave the editor: " }<b>{ exit }</b></p>
                </div>
                <div class="code-symbols">{ for SYMBOLS.map(symbol) }</div>
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if let Some(area) = self.area().filter(|_| is_first) {
            area.set_value(&ctx.props().text);
        }
        // Starting the editor is slow. Yew calls this only after all pending renders, so the scene
        // does not stay blank meanwhile.
        if let Some(module) = self.module.take() {
            ctx.link().send_message(Msg::Upgrade(module));
        }
        match (self.target.take(), &self.rich, self.area()) {
            (Some(line), Some((rich, _)), _) => rich.go_to(line),
            (Some(line), None, Some(area)) => {
                let text = area.value();
                let before = text.split_inclusive('\n').take((line as usize).saturating_sub(1));
                let start = before.flat_map(str::encode_utf16).count() as u32;
                let _ = area.set_selection_range(start, start).and(area.focus());
            }
            _ => {}
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        self.rich.iter().for_each(|(rich, _)| rich.destroy());
    }
}

impl Editor {
    fn area(&self) -> Option<HtmlTextAreaElement> {
        self.area.cast()
    }

    /// Replaces the text area with the editor of `module`, which takes over its text and focus.
    fn upgrade(&mut self, ctx: &Context<Self>, module: &JsValue) -> Option<()> {
        let (props, area, host) = (ctx.props(), self.area()?, self.host.cast::<HtmlElement>()?);
        let class: Function = Reflect::get(module, &"Editor".into()).ok()?.dyn_into().ok()?;
        let edited = ctx.link().callback(Msg::Edited);
        let on_edit = OnEdit::new(move |text| edited.emit(text));
        let arguments = Array::of3(&host, &vocabulary(props.challenge).into(), on_edit.as_ref());
        let rich: Rich = Reflect::construct(&class, &arguments).ok()?.unchecked_into();
        rich.open(&area.value(), access(props));
        if window().document()?.active_element().as_ref() == Some(&area) {
            rich.resume(area.selection_end().ok().flatten().unwrap_or_default());
        }
        self.rich = Some((rich, on_edit));
        self.show_marks(&props.marks);
        Some(())
    }

    fn show_marks(&self, marks: &Marks) {
        if let Some((rich, _)) = &self.rich {
            rich.mark(&marks.json);
            marks.focus.into_iter().for_each(|line| rich.reveal(line));
        }
    }
}

fn access(props: &Props) -> &'static str {
    if props.is_read_only { "read-only" } else { "editable" }
}

/// Returns the words to complete, as JSON.
fn vocabulary(challenge: Challenge) -> String {
    let api = API.map(|it| {
        json!({ "name": it.name, "signature": it.signature, "help": it.summary.replace('`', "") })
    });
    let fields = task_of(challenge)
        .requests
        .iter()
        .filter_map(|(request, _)| Some(request.split_once('{')?.1.split_once('}')?.0.split(", ")));
    json!({ "api": api, "fields": fields.flatten().collect::<Vec<_>>() }).to_string()
}
