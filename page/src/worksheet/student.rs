//! A worksheet as a student sees it: the progress, and a card for each item. A card offers options,
//! a text box, "Solve in the lab" or "I have seen it". Until the student has entered an ID in this
//! tab (`identity.rs`), the cards are empty and take no answers.
//!
//! The "Hand in" section is in `hand_in.rs`, but its "Delete my answers" button is handled here.

use super::controls::{on_text_area, pluralize, sentence, storage_warning, user_text};
use super::hand_in::HandIn;
use super::identity::{ID_FORM, Identity};
use crate::app::forget_work;
use crate::browser::{Watcher, focus, href, set_title, window};
use crate::owner::tab;
use crate::widgets::icon::icon;
use course::worksheet::limits::TEXT_CHARS_MAX;
use course::worksheet::{Answer, Item, Kind, PAGE_NAME, Submission, Worksheet};
use patternscope::guide::text_lessons::worksheet::{shown_title, unknown_target};
use patternscope::patterns::catalog_with_exercises;
use saved_work::ownership::{PracticeCodePolicy, Saved, Work, item_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Worksheet>,
}

pub enum Msg {
    Name(String),
    Answer(usize, Answer),
    /// The student clicked the link that opens the item at this index in the lab.
    Open(usize),
    /// Delete the ID, the name and all work.
    Clear(PracticeCodePolicy),
    /// Continue with answers that lack later changes.
    AcceptOutdated,
    /// The saved work may have changed.
    Reload,
}

/// The student's view.
pub struct Student {
    /// The work exactly as the student entered it, or `None` until they have entered their ID. The
    /// copy in storage differs, because its texts are trimmed.
    work: Option<Submission>,
    /// The heading of each item.
    titles: Vec<String>,
    /// For each item, the reason why this version of the lab cannot open it, or `None` if it can.
    open_errors: Vec<Option<String>>,
    /// The indices of the challenges for which the browser has practice code.
    practiced: Vec<usize>,
    /// Whether the lecturer came here from the builder.
    is_preview: bool,
    _watcher: Watcher,
}

/// Returns the CSS selector of the card of the item at index `at`.
pub fn card_selector(at: usize) -> String {
    format!("[data-item='{}']", at + 1)
}

impl Component for Student {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Student {
        let (sheet, catalog) = (&ctx.props().sheet, catalog_with_exercises());
        Student {
            work: tab().submission(sheet),
            titles: sheet.items.iter().map(|item| shown_title(&catalog, item)).collect(),
            open_errors: sheet.items.iter().map(|item| unknown_target(&catalog, item)).collect(),
            practiced: tab().practiced_items(sheet),
            is_preview: tab().is_preview(sheet),
            _watcher: Watcher::new(ctx.link().callback(|()| Msg::Reload)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let sheet = &ctx.props().sheet;
        let mut edit = |change: &dyn Fn(&mut Submission)| {
            self.work.iter_mut().for_each(change);
            tab().edit_submission(sheet, change);
        };
        match msg {
            Msg::Name(text) => edit(&|work| work.name.clone_from(&text)),
            Msg::Answer(at, answer) => edit(&|work| work.answers[at] = answer.clone()),
            Msg::Open(at) => tab().go_to_item(sheet, Some(at)),
            Msg::Clear(practice) => {
                tab().delete_student_work(sheet, practice);
                forget_work();
                self.reload(sheet);
            }
            Msg::AcceptOutdated => tab().report(&Work::Answers(sheet.fingerprint()), Saved::Stored),
            Msg::Reload => self.reload(sheet),
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if !is_first {
            return;
        }
        let sheet = &ctx.props().sheet;
        set_title(&format!("{} · patternscope", sheet.title));
        let position = tab().worksheet_position().filter(|(it, _)| *it == sheet.fingerprint());
        // A student who comes back from the lab returns to the item that this tab had open.
        match position.and_then(|(_, item)| item).filter(|_| self.work.is_some()) {
            Some(at) if at < sheet.items.len() => _ = focus(&card_selector(at)),
            Some(_) => _ = focus(".hand-in"),
            None => window().scroll_to_with_x_and_y(0.0, 0.0),
        }
        tab().activate(sheet, None);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (sheet, link) = (&ctx.props().sheet, ctx.link());
        let blank = Submission::new(sheet);
        let (work, count) = (self.work.as_ref().unwrap_or(&blank), sheet.items.len());
        let done = (0..count).filter(|at| work.has_answered(sheet, *at)).count();
        html! {
            <article class="guide worksheet" data-test="worksheet">
                if self.is_preview {
                    <p class="notice"><span>{ "This is your draft as students see it." }</span>
                        <a href={format!("#/{PAGE_NAME}")}
                            data-test="to-builder">{ "Back to editing" }
                        </a></p>
                }
                <h1 dir="auto">{ &sheet.title }</h1>
                { user_text(&sheet.intro) }
                if sheet.is_assessed {
                    <p class="notice assessed" data-test="assessed">{ "This worksheet is assessed, \
                        so its exercises and challenges give no hints or explanations." }</p>
                }
                { storage_warning("Hand in before you close this tab.") }
                if self.work.is_some() && tab().is_outdated(&Work::Answers(sheet.fingerprint())) {
                    <p class="notice warn outdated" role="alert" data-test="outdated">
                        <span>{ "These are older answers, because the browser could not save your \
                            later changes. If the tab with them is still open, hand in there." }
                        </span>
                        <button class="button small" data-test="accept-outdated"
                            onclick={link.callback(|_| Msg::AcceptOutdated)}>
                            { "Continue with these" }</button>
                    </p>
                }
                <Identity sheet={sheet.clone()} work={self.work.clone()}
                    set_name={link.callback(Msg::Name)} reload={link.callback(|()| Msg::Reload)} />
                <p class="tally">
                    <progress max={count.to_string()} value={done.to_string()}
                        aria-label="Items done" />
                    <span data-test="tally">{ format!("{done} of {count} done") }</span>
                </p>
                <ol class="items">
                    { for (0..count).map(|at| self.item(ctx, work, at)) }
                </ol>
                if let Some(work) = &self.work {
                    <HandIn sheet={sheet.clone()} submission={work.clone()}
                        practiced={self.practiced.clone()} clear={link.callback(Msg::Clear)} />
                }
            </article>
        }
    }
}

impl Student {
    fn reload(&mut self, sheet: &Worksheet) {
        let saved = tab().submission(sheet);
        if saved.as_ref().map(Submission::to_link) != self.work.as_ref().map(Submission::to_link) {
            self.work = saved;
        }
        self.practiced = tab().practiced_items(sheet);
        self.is_preview = tab().is_preview(sheet);
    }

    fn item(&self, ctx: &Context<Self>, work: &Submission, at: usize) -> Html {
        let sheet = &ctx.props().sheet;
        let (item, is_done) = (&sheet.items[at], work.has_answered(sheet, at));
        let heading = format!("item-{}", at + 1);
        let answer = ctx.link().callback(move |answer| Msg::Answer(at, answer));
        let given = &work.answers[at];
        // The page cannot judge the answer to a question. So an answered question gets no check
        // mark, which would suggest that the answer is right.
        let (class, state) = match (is_done, item.link()) {
            (false, _) => (None, html! {}),
            (true, None) => (Some("is-answered"), html! { "Answered" }),
            (true, Some(_)) => (Some("is-done"), html! { <>{ icon("check") }{ "Done" }</> }),
        };
        html! {
            <li class={classes!("card", "item", class)} tabindex="-1"
                data-item={(at + 1).to_string()}>
                <span class="number">{ at + 1 }</span>
                <div class="body">
                    <p class="eyebrow">{ describe(item) }
                        if is_done { <span class="state" data-test="state">{ state }</span> }
                    </p>
                    <h2 id={heading.clone()} class="written" dir="auto">{ &self.titles[at] }</h2>
                    { user_text(&item.text) }
                    if self.work.is_some() || item.link().is_none() {
                        <fieldset class="body" disabled={self.work.is_none()} role="none">
                            { match &item.kind {
                                Kind::Choice { options, .. } => {
                                    choice(&heading, options, given, &answer)
                                }
                                Kind::Text { .. } => free_text(&heading, given, &answer),
                                _ => self.open_button(ctx, work, at, &heading, &answer),
                            } }
                        </fieldset>
                    }
                    if self.work.is_none() {
                        <p class="actions">
                            <button class="button" form={ID_FORM} data-test="need-id">
                                { format!("Fill in {} first", sheet.id_label_in_messages()) }
                            </button>
                        </p>
                    }
                </div>
            </li>
        }
    }

    /// The button that opens a chapter, run or exercise in the lab. Next to it is the "seen"
    /// checkbox of a chapter or run, or a warning if the saved solution is for another student ID.
    fn open_button(
        &self,
        ctx: &Context<Self>,
        submission: &Submission,
        at: usize,
        heading: &str,
        set: &Callback<Answer>,
    ) -> Html {
        let sheet = &ctx.props().sheet;
        if let Some(why) = &self.open_errors[at] {
            return html! {
                <p class="notice warn">
                    { sentence(&format!("this item cannot be opened: {why}")) }</p>
            };
        }
        let (is_done, is_exercise) =
            (submission.has_answered(sheet, at), sheet.items[at].kind.is_graded());
        let is_attempted = submission.has_attempted(sheet, at);
        let label = match (is_exercise, is_done) {
            (true, true) => "Open your solution",
            (true, false) if is_attempted => "Continue in the lab",
            (true, false) => "Solve in the lab",
            (false, _) => "Open in the lab",
        };
        let class = classes!("button", (!is_done).then_some("primary"));
        let toggled = if is_done { Answer::Blank } else { Answer::Seen };
        html! {
            <p class="actions">
                if let Some(link) = item_link(sheet, submission, at) {
                    <a {class} href={href(&tab().public_link(link))}
                        aria-describedby={heading.to_string()} data-test="open-item"
                        onclick={ctx.link().callback(move |_: MouseEvent| Msg::Open(at))}>
                        { label }</a>
                }
                if !is_exercise {
                    <label class="tick">
                        <input type="checkbox" checked={is_done} data-test="seen"
                            aria-describedby={heading.to_string()}
                            onchange={set.reform(move |_: Event| toggled.clone())} />
                        { "I have seen it" }
                    </label>
                } else if is_attempted {
                    <span class="hint" data-test="attempted">
                        { "Not solved yet. Your last attempt goes into your hand-in." }</span>
                } else if !is_done && !submission.answers[at].is_blank() {
                    <span class="error" data-test="other-variant">
                        { "Your solution is for another student ID, so it does not count." }</span>
                }
                if !is_done && self.practiced.contains(&at) {
                    <span class="hint" data-test="practiced">{ "This browser also has practice \
                        code for this challenge, which is not handed in." }</span>
                }
            </p>
        }
    }
}

/// Returns a label with the kind of `item` and its points, such as "Exercise · 2 points".
pub fn describe(item: &Item) -> String {
    match item.points {
        0 => item.kind.label().to_string(),
        points => format!("{} · {}", item.kind.label(), pluralize(points as usize, "point")),
    }
}

fn choice(heading: &str, options: &[String], given: &Answer, set: &Callback<Answer>) -> Html {
    let option = |(at, text): (usize, &String)| {
        html! {
            <label class="option">
                <input type="radio" name={heading.to_string()}
                    checked={*given == Answer::Choice(at)}
                    onchange={set.reform(move |_: Event| Answer::Choice(at))} />
                <span class="written" dir="auto">{ text }</span>
            </label>
        }
    };
    html! {
        <div role="radiogroup" aria-labelledby={heading.to_string()}>
            { for options.iter().enumerate().map(option) }
        </div>
    }
}

fn free_text(heading: &str, given: &Answer, set: &Callback<Answer>) -> Html {
    let text = if let Answer::Text(text) = given { text.as_str() } else { "" };
    let count = text.trim().chars().count();
    let is_over = count > TEXT_CHARS_MAX;
    html! {
        <>
            <textarea class="text" rows="4" dir="auto" aria-labelledby={heading.to_string()}
                aria-invalid={is_over.then_some("true")} value={text.to_string()}
                oninput={on_text_area(&set.reform(Answer::Text))} />
            <p class={if is_over { "error" } else { "hint" }}>
                { format!("{count} of {TEXT_CHARS_MAX} characters") }</p>
        </>
    }
}
