//! A worksheet as a student sees it: the "Student ID" and name fields, the progress, and a card for
//! each item. A card offers options, a text box, "Solve in the lab" or "I have seen it".
//!
//! The "Hand in" section is in `hand_in.rs`, but its "Delete my answers" button is handled here.

use super::controls::{
    focus, on_text_area, pluralize, sentence, storage_warning, text_field, user_text,
};
use super::hand_in::HandIn;
use super::storage::{self, Watcher};
use super::students;
use crate::browser::{href, set_title, window};
use crate::widgets::icon::icon;
use gloo_timers::callback::Timeout;
use patternscope::exercise::assignment::{normalize_id, normalize_labeled_id};
use patternscope::link::Link;
use patternscope::patterns::catalog_with_exercises;
use patternscope::session::code_grading::challenge_name;
use patternscope::worksheet::limits::TEXT_MAX;
use patternscope::worksheet::{Answer, Item, Kind, NAME, Sheet, Submission};
use std::rc::Rc;
use yew::prelude::*;

/// The selector of the field for the student ID.
pub const ID_FIELD: &str = "[data-test=student-id]";
/// The pause in typing after which an ID counts as entered. Its start may be another student's ID.
const ID_PAUSE_MS: u32 = 800;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Sheet>,
}

pub enum Msg {
    Id(String),
    /// The student has paused while typing the ID.
    IdPaused,
    /// The focus has left the ID's field.
    IdEntered,
    /// Copy the work that was just put aside to the ID that is entered now.
    KeepWork,
    Name(String),
    Answer(usize, Answer),
    /// The student clicked the link that opens the item at this index in the lab.
    Open(usize),
    /// The student tried to open a per-student exercise or to hand in, without a valid student ID.
    NeedId,
    /// Delete the ID, the name and all work.
    Clear,
    /// Another tab has changed the storage.
    Reload,
}

/// The student's view.
pub struct Student {
    /// The submission exactly as the student entered it. The copy in storage differs, because its
    /// texts are trimmed.
    submission: Submission,
    /// For each item, the reason why this version of the lab cannot open it, or `None` if it can.
    open_errors: Vec<Option<String>>,
    /// Whether to report an empty ID.
    needs_id: bool,
    /// Whether the worksheet is the draft in this browser's builder.
    is_preview: bool,
    /// Whether the work has its ID, so that another ID is another student.
    has_owner: bool,
    /// The work that was put aside last, while this view has been open.
    previous: Option<Submission>,
    /// Whether that work was copied to the current ID.
    is_copied: bool,
    id_pause: Option<Timeout>,
    _watcher: Watcher,
}

/// Returns the link that opens the item at index `at`, or the student's solution or attempt.
/// Returns `None` for a question, and for a per-student exercise until the student ID is valid.
pub fn lab_link(sheet: &Sheet, submission: &Submission, at: usize) -> Option<Link> {
    let item = sheet.items.get(at)?;
    match &submission.answers[at] {
        Answer::Solution(link) if submission.has_answered(sheet, at) => Some((**link).clone()),
        // A challenge's own link opens the student's draft, which may be newer than the attempt.
        Answer::Solution(link) if challenge_name(link).is_some() => item.link().cloned(),
        Answer::Solution(link) if submission.has_attempted(sheet, at) => {
            Some(Link { at: None, ..(**link).clone() })
        }
        _ if item.is_per_student() => item.link_for(&normalize_id(&submission.student).ok()?),
        _ => item.link().cloned(),
    }
}

/// Returns the number of items that have an answer.
pub fn answered_count(sheet: &Sheet, submission: &Submission) -> usize {
    (0..sheet.items.len()).filter(|at| submission.has_answered(sheet, *at)).count()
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
        if !students::has_work(sheet) {
            students::bring_back(sheet);
        }
        let submission = storage::submission(sheet);
        Student {
            has_owner: normalize_id(&submission.student).is_ok(),
            previous: None,
            is_copied: false,
            id_pause: None,
            submission,
            open_errors: sheet.items.iter().map(|item| item.unknown_target(&catalog)).collect(),
            needs_id: false,
            is_preview: storage::draft().to_link() == sheet.to_link(),
            _watcher: Watcher::new(ctx.link().callback(|()| Msg::Reload)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let sheet = &ctx.props().sheet;
        let mut edit = |change: &dyn Fn(&mut Submission)| {
            change(&mut self.submission);
            storage::edit_submission(sheet, change);
        };
        match msg {
            Msg::Id(text) => self.change_id(ctx, text),
            Msg::IdPaused if students::has_work(sheet) => {}
            Msg::IdPaused => self.bring_back(sheet),
            Msg::IdEntered => {
                self.bring_back(sheet);
                self.has_owner = normalize_id(&self.submission.student).is_ok();
            }
            Msg::KeepWork => {
                let previous = self.previous.as_ref();
                self.is_copied =
                    previous.and_then(|it| students::copy_from(sheet, &it.student)).is_some();
                self.show_saved(sheet);
                focus(ID_FIELD);
            }
            Msg::Name(text) => edit(&|work| work.name.clone_from(&text)),
            Msg::Answer(at, answer) => {
                edit(&|work| work.answers[at] = answer.clone());
                self.has_owner = normalize_id(&self.submission.student).is_ok();
            }
            Msg::Open(at) => storage::activate(sheet, Some(at)),
            Msg::NeedId => {
                self.needs_id = true;
                focus(ID_FIELD);
            }
            Msg::Clear => {
                students::delete(sheet);
                (self.has_owner, self.previous) = (false, None);
                (self.submission, self.needs_id) = (Submission::new(sheet), false);
                focus(ID_FIELD);
            }
            Msg::Reload => {
                let saved = storage::submission(sheet);
                if saved.to_link() != self.submission.to_link() {
                    self.has_owner = normalize_id(&saved.student).is_ok();
                    self.submission = saved;
                    students::publish(sheet);
                }
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if !is_first {
            return;
        }
        let sheet = &ctx.props().sheet;
        set_title(&format!("{} · patternscope", sheet.title));
        let tab =
            storage::tab().filter(|(fingerprint, _)| *fingerprint == self.submission.worksheet);
        // A student who comes back from the lab returns to the item that this tab had open.
        match tab.and_then(|(_, item)| item) {
            Some(at) if at < sheet.items.len() => focus(&card_selector(at)),
            Some(_) => focus(".hand-in"),
            None => window().scroll_to_with_x_and_y(0.0, 0.0),
        }
        storage::activate(sheet, None);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (sheet, link) = (&ctx.props().sheet, ctx.link());
        let (done, count) = (answered_count(sheet, &self.submission), sheet.items.len());
        html! {
            <article class="guide worksheet" data-test="worksheet">
                if self.is_preview {
                    <p class="notice"><span>{ "This is your draft as students see it." }</span>
                        <a href={format!("#/{NAME}")} data-test="to-builder">{ "Back to editing" }
                        </a></p>
                }
                <h1 dir="auto">{ &sheet.title }</h1>
                { user_text(&sheet.intro) }
                if sheet.is_assessed() {
                    <p class="notice assessed" data-test="assessed">{ "This worksheet is assessed, \
                        so its exercises and challenges give no hints or explanations." }</p>
                }
                { storage_warning("Hand in before you close this tab.") }
                { self.identity(ctx) }
                <p class="tally">
                    <progress max={count.to_string()} value={done.to_string()}
                        aria-label="Items done" />
                    <span data-test="tally">{ format!("{done} of {count} done") }</span>
                </p>
                <ol class="items">
                    { for sheet.items.iter().enumerate().map(|(at, it)| self.item(ctx, at, it)) }
                </ol>
                <HandIn sheet={sheet.clone()} submission={self.submission.clone()}
                    need_id={link.callback(|()| Msg::NeedId)}
                    clear={link.callback(|()| Msg::Clear)} />
            </article>
        }
    }
}

impl Student {
    /// Follows an edit of the ID. Work stays with the ID under which it was done.
    fn change_id(&mut self, ctx: &Context<Self>, text: String) {
        let (sheet, link) = (&ctx.props().sheet, ctx.link().clone());
        let is_other = normalize_id(&text) != normalize_id(&self.submission.student);
        if self.has_owner && is_other && students::has_work(sheet) {
            students::put_aside(sheet);
            let previous = std::mem::replace(&mut self.submission, Submission::new(sheet));
            (self.previous, self.is_copied) = (Some(previous), false);
        }
        storage::edit_submission(sheet, |work| work.student.clone_from(&text));
        students::publish(sheet);
        self.submission.student = text;
        self.id_pause = Some(Timeout::new(ID_PAUSE_MS, move || link.send_message(Msg::IdPaused)));
    }

    /// Shows the work that was put aside under the entered ID, if there is any.
    fn bring_back(&mut self, sheet: &Sheet) {
        if students::bring_back(sheet).is_some() {
            self.show_saved(sheet);
            (self.previous, self.is_copied) = (None, false);
        }
    }

    /// Shows the saved work, and leaves the ID as it was typed.
    fn show_saved(&mut self, sheet: &Sheet) {
        let student = std::mem::take(&mut self.submission.student);
        self.submission = Submission { student, ..storage::submission(sheet) };
        self.has_owner = true;
    }

    /// Says where the work went when the ID changed, and offers to copy it to a corrected ID.
    fn id_notice(&self, ctx: &Context<Self>) -> Html {
        let Some(previous) = &self.previous else { return html! {} };
        html! {
            <p class="notice info" data-test="put-aside">
                if self.is_copied {
                    <span>{ "The work is copied, and also stays under the previous ID. To delete \
                        it there, enter that ID and choose “Delete my answers”." }</span>
                } else {
                    <span>{ "The work under the previous ID is hidden until that ID is entered \
                        again." }</span>
                    if students::may_be_same(previous, &self.submission) {
                        <button class="button small" data-test="keep-work"
                            onclick={ctx.link().callback(|_: MouseEvent| Msg::KeepWork)}>
                            { "I corrected my ID: copy my work" }</button>
                    }
                }
            </p>
        }
    }

    fn identity(&self, ctx: &Context<Self>) -> Html {
        let (submission, link) = (&self.submission, ctx.link());
        let shows_error = self.needs_id || !submission.student.trim().is_empty();
        let sheet = &ctx.props().sheet;
        let normalized = normalize_labeled_id(&submission.student, &sheet.id_label_in_messages());
        let error = normalized.err().filter(|_| shows_error);
        let label = if sheet.id_label.is_empty() { "Student ID" } else { &sheet.id_label };
        html! {
            <section class="card" aria-label="About you">
                <div class="identity" onfocusout={link.callback(|_: FocusEvent| Msg::IdEntered)}>
                    { text_field(label, "student-id", &submission.student,
                        &link.callback(Msg::Id)) }
                    { text_field("Name", "student-name", &submission.name,
                        &link.callback(Msg::Name)) }
                </div>
                <p class="status error" role="alert" data-test="id-error">
                    { error.map(|why| sentence(&why)) }</p>
                <div class="status" role="status">{ self.id_notice(ctx) }</div>
                <p class="hint">
                    if sheet.items.iter().any(Item::is_per_student) {
                        { "Your exercises depend on your ID, so check it before you start. " }
                    }
                    { "Your work stays in this browser until you hand it in." }
                </p>
            </section>
        }
    }

    fn item(&self, ctx: &Context<Self>, at: usize, item: &Item) -> Html {
        let is_done = self.submission.has_answered(&ctx.props().sheet, at);
        let heading = format!("item-{}", at + 1);
        let answer = ctx.link().callback(move |answer| Msg::Answer(at, answer));
        let given = &self.submission.answers[at];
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
                    <h2 id={heading.clone()} class="written" dir="auto">{ &item.title }</h2>
                    { user_text(&item.text) }
                    { match &item.kind {
                        Kind::Choice { options, .. } => choice(&heading, options, given, &answer),
                        Kind::Text { .. } => free_text(&heading, given, &answer),
                        _ => self.open_button(ctx, at, &heading, &answer),
                    } }
                </div>
            </li>
        }
    }

    /// The button that opens a chapter, run or exercise in the lab. Next to it is the "seen"
    /// checkbox of a chapter or run, or a warning if the saved solution is for another student ID.
    fn open_button(
        &self,
        ctx: &Context<Self>,
        at: usize,
        heading: &str,
        set: &Callback<Answer>,
    ) -> Html {
        let (sheet, submission) = (&ctx.props().sheet, &self.submission);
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
                if let Some(link) = lab_link(sheet, submission, at) {
                    <a {class} href={href(&link)} aria-describedby={heading.to_string()}
                        data-test="open-item"
                        onclick={ctx.link().callback(move |_: MouseEvent| Msg::Open(at))}>
                        { label }</a>
                } else {
                    <button class="button" data-test="need-id"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::NeedId)}>
                        { format!("Fill in {} first", sheet.id_label_in_messages()) }</button>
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
    let is_over = count > TEXT_MAX;
    html! {
        <>
            <textarea class="text" rows="4" dir="auto" aria-labelledby={heading.to_string()}
                aria-invalid={is_over.then_some("true")} value={text.to_string()}
                oninput={on_text_area(&set.reform(Answer::Text))} />
            <p class={if is_over { "error" } else { "hint" }}>
                { format!("{count} of {TEXT_MAX} characters") }</p>
        </>
    }
}
