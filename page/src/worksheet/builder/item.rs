//! One item in the worksheet builder: a row with buttons to move and remove it, its error messages,
//! and a form for its texts, points, options, model answer and per-student variants.

use super::{Builder, Msg};
use crate::browser::{focus, href};
use crate::widgets::icon::icon;
use crate::worksheet::controls::{on_input, pluralize, sentence, text_area, text_field};
use crate::worksheet::student::{card_selector, describe};
use course::catalog::{Catalog, CatalogEntry};
use course::exercise::assignment::{practice_reason, variant_count};
use course::worksheet::limits::{OPTIONS_MAX, POINTS_MAX};
use course::worksheet::{Item, Kind, Problem};
use patternscope::guide::text_lessons;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const SAME_TASK: &str = "Everyone gets the same task, so students can share a solution.";

/// Returns the CSS selector of the `control`, itself a selector, in the item at index `at`.
pub fn selector(at: usize, control: &str) -> String {
    format!("{} {control}", card_selector(at))
}

/// The item being edited, with its index and the callback that sends edits to the builder.
struct Editor<'e> {
    at: usize,
    item: &'e Item,
    send: &'e Callback<Msg>,
}

impl Editor<'_> {
    /// Returns a callback that applies `change` to the item.
    fn on<T: 'static>(&self, change: impl Fn(&mut Item, T) + 'static) -> Callback<T> {
        let (at, item) = (self.at, self.item.clone());
        self.send.reform(move |value| {
            let mut item = item.clone();
            change(&mut item, value);
            Msg::Edit(at, item)
        })
    }

    /// Returns a callback that applies `change` to a multiple-choice question's options and to the
    /// index of its right option.
    fn on_options<T: 'static>(
        &self,
        change: impl Fn(&mut Vec<String>, &mut Option<usize>, T) + 'static,
    ) -> Callback<T> {
        self.on(move |item, value| {
            if let Kind::Choice { options, key } = &mut item.kind {
                change(options, key, value);
            }
        })
    }
}

/// Returns a handler that sends `msg`. A double click removes only once, because its second click
/// hits the row that has moved up.
fn on_click(send: &Callback<Msg>, msg: impl Fn() -> Msg + 'static) -> Callback<MouseEvent> {
    let send = send.clone();
    Callback::from(move |event: MouseEvent| match msg() {
        Msg::Remove(_) | Msg::RemoveOption(..) if event.detail() > 1 => {}
        msg => send.emit(msg),
    })
}

fn catalog_entry<'c>(catalog: &'c Catalog, item: &Item) -> Option<&'c CatalogEntry> {
    let pattern = &item.link()?.pattern;
    catalog.listed().iter().find(|it| it.about.name == pattern)
}

pub fn row(builder: &Builder, at: usize, problems: &[Problem], send: &Callback<Msg>) -> Html {
    let (item, count) = (&builder.sheet.items[at], builder.sheet.items.len());
    let (is_open, listed) = (builder.expanded == Some(at), catalog_entry(&builder.listing, item));
    let lesson = item.link().and_then(|link| text_lessons::named(&link.pattern));
    let source = listed.map(|it| it.about.title).or(lesson.map(|it| it.title));
    let number = at + 1;
    let button = |name: &'static str, label: String, symbol, msg: Option<fn(usize) -> Msg>| {
        html! {
            <button class={classes!("button", "square", "bare", name)} data-test={name}
                aria-label={label.clone()} title={label}
                aria-disabled={msg.is_none().then_some("true")}
                onclick={msg.map(|msg| on_click(send, move || msg(at)))}>
                { icon(symbol) }</button>
        }
    };
    let up: fn(usize) -> Msg = |at| Msg::Move(at, at - 1);
    let down: fn(usize) -> Msg = |at| Msg::Move(at, at + 1);
    // Do not report a missing text while the form is open, because the lecturer is probably still
    // writing. Do report it after an attempt to hand out the worksheet, or if an existing worksheet
    // was opened. Other problems are reported at once.
    let is_due = |problem: &&Problem| {
        problem.item == Some(at) && (builder.is_checked || !is_open || !problem.is_omission())
    };
    html! {
        <li key={at} class={classes!("card", "item", is_open.then_some("is-open"))}
            data-item={(at + 1).to_string()}>
            <div class="item-head">
                <button class="toggle" aria-expanded={is_open.to_string()} data-test="toggle"
                    onclick={send.reform(move |_: MouseEvent| Msg::Toggle(at))}>
                    <span class="number">{ at + 1 }</span>
                    <span class="about">
                        <span class="eyebrow">{ describe(item) }
                            if let Some(source) = source { { " · " }{ source } }
                            if item.is_per_student() {
                                <span data-test="has-variants">{ " · A variant per student" }</span>
                            } else if matches!(item.kind, Kind::Exercise(_)) {
                                <span data-test="same-task">{ " · Same task for everyone" }</span>
                            }
                        </span>
                        <bdi>{ if item.title.is_empty() { "Untitled" } else { &item.title } }</bdi>
                    </span>
                    { icon("pencil") }
                </button>
                { button("move-up", format!("Move item {number} up"), "right",
                    (at > 0).then_some(up)) }
                { button("move-down", format!("Move item {number} down"), "right",
                    (at + 1 < count).then_some(down)) }
                { button("remove", format!("Remove item {number}"), "cross", Some(Msg::Remove)) }
            </div>
            if is_open { { form(&Editor { at, item, send }, listed) } }
            // Yew pairs unkeyed siblings from the end. Without this fragment, a change in the
            // number of problems would re-create the form, and its field would lose the focus.
            <>{ for problems.iter().filter(is_due).map(|problem| html! {
                <p class="error" data-test="item-problem">{ sentence(&problem.why) }</p>
            }) }</>
            if item.lacks_answer_key() && (builder.is_checked || !is_open) {
                <p class="error" data-test="no-key">
                    { "No option is marked as right, so this question cannot be graded." }</p>
            }
        </li>
    }
}

fn form(editor: &Editor<'_>, listed: Option<&CatalogEntry>) -> Html {
    let item = editor.item;
    let title = editor.on(|item, text| item.title = text);
    html! {
        <div class="stack form">
            if item.link().is_some() {
                { text_field("Title", "item-title", &item.title, &title) }
            } else {
                { text_area("Question", "item-title", &item.title, &title) }
            }
            { text_area("Instructions (optional)", "item-text", &item.text,
                &editor.on(|item, text| item.text = text)) }
            { match &item.kind {
                Kind::Choice { options, key } => choices(editor, options, *key),
                Kind::Text { key } => text_area("Model answer (optional, only in your file)",
                    "model-answer", key, &editor.on(|item, key| item.kind = Kind::Text { key })),
                Kind::Exercise(_) => variants(editor, listed),
                Kind::Chapter(_) | Kind::Run(_) => html! {},
            } }
            <p class="actions">
                if item.kind.is_graded() {
                    <Points points={item.points} set={editor.on(|item, it| item.points = it)} />
                }
                if let Some(link) = item.link_for("preview") {
                    <a href={href(&link)} target="_blank" rel="noopener">{ "Open in a new tab" }</a>
                }
            </p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PointsProps {
    points: u32,
    set: Callback<u32>,
}

#[component]
fn Points(PointsProps { points, set }: &PointsProps) -> Html {
    let is_rejected = use_state(|| false);
    // Use the `change` event instead of `input`, so that the field may be empty while the lecturer
    // enters a number.
    let onchange = {
        let (set, is_rejected) = (set.clone(), is_rejected.setter());
        move |event: Event| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value().parse().ok();
            is_rejected.set(typed.is_none());
            typed.into_iter().for_each(|points| set.emit(points));
        }
    };
    html! {
        <>
            <label class="tick">{ "Points" }
                <input class="text" type="number" min="0" max={POINTS_MAX.to_string()} step="1"
                    data-test="points" value={points.to_string()} {onchange} />
            </label>
            if *is_rejected {
                <span class="error" role="alert" data-test="points-error">
                    { format!("Points must be a whole number from 0 to {POINTS_MAX}, so this item \
                        keeps {}.", pluralize(*points as usize, "point")) }</span>
            }
        </>
    }
}

fn variants(editor: &Editor<'_>, listed: Option<&CatalogEntry>) -> Html {
    let id = editor.item.link().and_then(|link| link.exercise.as_deref());
    let Some((id, text)) = id.zip(listed.map(|it| it.exercises_txt)) else {
        return html! {
            <p class="hint">{ SAME_TASK }
                if editor.item.uses_legacy_test() {
                    { " It keeps the test of version 0.4.0, so that no mark changes. For the \
                        stricter test, add the challenge again. That makes a new worksheet." }
                }
            </p>
        };
    };
    let onchange = editor.on(|item, _: Event| {
        if item.is_per_student() { item.assign_same_to_all() } else { item.assign_per_student() }
    });
    html! {
        <>
            if variant_count(text, id) > 0 {
                <label class="tick">
                    <input type="checkbox" checked={editor.item.is_per_student()} {onchange}
                        data-test="per-student" />
                    { "Give each student a variant, derived from the student ID" }
                </label>
            } else {
                <p class="hint">{ "This exercise has no variants. " }{ SAME_TASK }</p>
            }
            if let Some(reason) = practice_reason(text, id) {
                <p class="notice warn">{ "For practice only. " }{ reason }</p>
            }
        </>
    }
}

fn choices(editor: &Editor<'_>, options: &[String], key: Option<usize>) -> Html {
    let item = editor.at;
    let option = |(at, text): (usize, &String)| {
        let set = editor.on_options(move |options, _, text| options[at] = text);
        let remove = on_click(editor.send, move || Msg::RemoveOption(item, at));
        html! {
            <div key={at} class="option-row">
                <input type="radio" name="key" checked={key == Some(at)} data-test="key"
                    aria-label={format!("Option {} is right", at + 1)}
                    onchange={editor.on_options(move |_, key, _: Event| *key = Some(at))} />
                <input class="text" type="text" autocomplete="off" data-test="option"
                    aria-label={format!("Option {}", at + 1)} value={text.clone()}
                    oninput={on_input(&set)} />
                <button class="button square bare" aria-label={format!("Remove option {}", at + 1)}
                    disabled={options.len() <= 2} onclick={remove}>{ icon("cross") }</button>
            </div>
        }
    };
    let add = editor.on_options(move |options, _, _: MouseEvent| {
        options.push(String::new());
        let css = format!("{} .option-row:last-of-type .text", card_selector(item));
        // The new option's field exists only after the next render, so focus it later.
        gloo_timers::callback::Timeout::new(0, move || _ = focus(&css)).forget();
    });
    html! {
        <fieldset class="stack">
            <legend>{ "Options (mark the right one)" }</legend>
            <>{ for options.iter().enumerate().map(option) }</>
            <button class="button small" data-test="add-option" onclick={add}
                disabled={options.len() >= OPTIONS_MAX}>{ icon("plus") }{ "Add an option" }</button>
        </fieldset>
    }
}
