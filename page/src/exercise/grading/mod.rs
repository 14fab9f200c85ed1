//! The grading page, "Mark hand-ins", which turns students' solutions into a gradebook. It accepts
//! dropped files and folders, including a worksheet or a saved marking. If the lecturer opens it
//! from an exercise, it offers that exercise. The page's title and introduction are in
//! `src/guide/page_list.rs`.
//!
//! Grading runs in the browser, and nothing is uploaded.
//!
//! When the user submits the form, the page does three things:
//!
//! 1. It loads the patterns that it needs.
//! 2. It calls `Grader::advance` in time slices until grading is done.
//! 3. It shows the results and the answers to grade by hand, and offers the files for download.

mod answers;
mod details;
mod draft;
mod fields;
mod files;
mod form;
mod grader;
mod import;
mod inputs;
mod keeping;
mod question;
mod results;
mod storage;
mod uploads;

use crate::browser::{Watcher, adopt_styles, focus};
use crate::computer::AskComputer;
use crate::context::AppContext;
use crate::small_print::small_print;
use crate::text::capitalize;
use course::catalog::Catalog;
use course::worksheet::Worksheet;
use fields::Edit;
use files::{Export, Place};
use form::Choice;
use grader::{Pass, State};
use grading::marking::{Attachment, MarkingSession};
use grading::{Ids, Policy, Repeats, TargetColumns};
use inputs::Input;
use patternscope::guide::Page;
use question::Question;
use results::Listing;
use saved_work::ownership::Computer;
use std::rc::Rc;
use storage::{Age, Storage};
use web_sys::HtmlElement;
use yew::prelude::*;

const FOLDERS_ON_IOS: &str = "On iOS, choosing a folder needs version 18.4.";

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub context: AppContext,
    /// The link of the exercise that the user came from, which prefills the form. May be empty.
    pub exercise: String,
}

pub enum Msg {
    Input(Input),
    Pass(Pass),
    Storage(Storage),
    /// Show a question, or withdraw it.
    Ask(Option<Question>),
    /// Do what the question asks.
    Confirm,
    /// Choose which hand-in counts if a student has sent several.
    Repeats(Repeats),
    /// Read the student IDs from the column with this heading, and grade again.
    IdColumn(String),
    /// Change which rows of the results are shown.
    List(Listing),
    /// Open another student, and bring the details into view.
    Step(Listing),
    /// The lecturer typed in a field of the student and the item with these indexes.
    Edit(usize, usize, Edit),
    /// Choose the list's columns for the results.
    Targets(TargetColumns),
    /// Choose whether missing work gets 0, and whether an import replaces grades.
    Policy(Policy),
    /// Save a file.
    Save(Export),
    /// Whether the browser has copied the feedback.
    Copied(bool),
}

/// The grading page.
pub struct Grading {
    catalog: Rc<Catalog>,
    /// The answer under which the marking was loaded.
    computer: Option<Computer>,
    desk: MarkingSession,
    age: Age,
    /// The files that were removed from the form, the latest last.
    removed: Vec<Vec<Attachment>>,
    /// The text area for pasted hand-ins. The text can be very long, so it is not part of the view,
    /// which would compare it on every render.
    pasted: NodeRef,
    /// Whether to fill that text area after the next render.
    is_pasted_stale: bool,
    /// Whether to focus the first field after the next render.
    is_starting: bool,
    /// Whether to focus the question after the next render.
    is_asking: bool,
    details: NodeRef,
    /// Whether to scroll to the open student's details after the next render.
    is_stepping: bool,
    grades: NodeRef,
    /// Whether to scroll to the grades once they are shown.
    awaits_grades: bool,
    /// Whether the tasks or the hand-ins have changed since grading started.
    is_outdated: bool,
    /// The exercise that the user came from, if the form holds other work.
    offered: Option<String>,
    /// The worksheet builder's draft, if it can be graded.
    draft: Option<Worksheet>,
    /// Number of choices whose files are being read.
    reading: usize,
    /// The grader's sentences about files that it could not use.
    reports: Vec<String>,
    /// Sentences about the files that were read last: their encodings, and what they replaced.
    file_notes: Vec<String>,
    /// The lecturer's requests. They are not stored, so a later visit starts with safe ones.
    policy: Policy,
    question: Option<Question>,
    state: State,
    /// The number of the current grading pass. It increases on every start and cancel, so that late
    /// callbacks from an earlier pass can be ignored.
    pass: u32,
    listing: Listing,
    /// The chosen column of IDs, if this pass detects them because the list lacks it.
    missing_column: Option<String>,
    error: Option<String>,
    /// The status message of the last download.
    status: Option<(Place, String)>,
    _watcher: Watcher,
}

impl Component for Grading {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Grading {
        adopt_styles(include_str!("style.css"));
        let mut page = Grading {
            catalog: ctx.props().context.catalog.clone(),
            computer: None,
            desk: storage::take_unsaved(),
            age: Age::Current,
            removed: Vec::new(),
            is_pasted_stale: false,
            is_starting: false,
            is_asking: false,
            pasted: NodeRef::default(),
            details: NodeRef::default(),
            is_stepping: false,
            grades: NodeRef::default(),
            awaits_grades: false,
            is_outdated: false,
            offered: None,
            draft: None,
            reading: 0,
            reports: Vec::new(),
            file_notes: Vec::new(),
            policy: Policy::default(),
            question: None,
            state: State::Idle,
            pass: 0,
            listing: Listing::default(),
            missing_column: None,
            error: None,
            status: None,
            _watcher: Watcher::new(ctx.link().callback(|()| Msg::Storage(Storage::Refresh))),
        };
        page.load(ctx);
        page
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.is_pasted_stale) {
            self.show_pasted();
        }
        if std::mem::take(&mut self.is_starting) {
            focus(".mark-exercise, .mark-show-older");
        }
        if std::mem::take(&mut self.is_asking) {
            focus(".mark-question");
        }
        if std::mem::take(&mut self.is_stepping) {
            reveal(&self.details);
        }
        // A lecturer who has gone on editing the form keeps their place.
        let is_done = matches!(self.state, State::Done(..));
        if is_done && std::mem::take(&mut self.awaits_grades) && !self.is_outdated {
            reveal(&self.grades);
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        self.leave();
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let is_about_files = matches!(msg, Msg::Input(Input::Read(..)));
        if let Err(why) = self.handle(ctx, msg) {
            self.error = Some(format!("{}.", capitalize(&why).trim_end_matches('.')));
            if !is_about_files {
                self.state = State::Idle;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let ondrop = ctx.link().batch_callback(|event: DragEvent| {
            let sources = uploads::dropped(&event.data_transfer()?);
            // Handle only dropped files. The browser inserts dropped text into the field under the
            // pointer.
            if sources.is_empty() {
                return None;
            }
            event.prevent_default();
            Some(Msg::Input(Input::Files(Choice::Files, sources)))
        });
        html! {
            <main {ondrop} ondragover={|event: DragEvent| event.prevent_default()}>
                <article class="guide grading" data-test="marks">
                    <h1>{ Page::Mark.title() }</h1>
                    <p class="lead">{ Page::Mark.description() }</p>
                    <AskComputer secret={self.save_offer(ctx.link())}
                        onchange={ctx.link().callback(|()| Msg::Storage(Storage::Answered))} />
                    if self.age == Age::Older {
                        { self.older_copy(ctx.link()) }
                    } else {
                        { self.storage_warning(ctx.link()) }
                        { self.form(ctx.link()) }
                    }
                    if let State::Done(grader, marked) = &self.state {
                        { self.results(ctx.link(), grader, marked) }
                        { self.answers(ctx.link(), marked) }
                    }
                    { small_print(self.computer, &[FOLDERS_ON_IOS]) }
                </article>
            </main>
        }
    }
}

impl Grading {
    /// Applies `msg`. The error is a message for the user.
    fn handle(&mut self, ctx: &Context<Self>, msg: Msg) -> Result<(), String> {
        match msg {
            Msg::Input(input) => self.take_input(ctx, input)?,
            Msg::Pass(pass) => self.drive(ctx, pass)?,
            Msg::Storage(storage) => self.sync(ctx, storage),
            Msg::Ask(question) => self.ask(question),
            Msg::Confirm => self.confirm(ctx),
            Msg::IdColumn(heading) => {
                let ids = if heading.is_empty() { Ids::Detect } else { Ids::Column(heading) };
                self.change(|inputs| inputs.id_source = ids);
                self.awaits_grades = true;
                self.start(ctx)?;
            }
            Msg::Repeats(repeats) => {
                self.change(|inputs| inputs.repeats = Some(repeats));
                self.apply_marks();
            }
            Msg::List(listing) => (self.listing, self.status) = (listing, None),
            Msg::Step(listing) => {
                (self.listing, self.status, self.is_stepping) = (listing, None, true)
            }
            Msg::Edit(student, item, edit) => self.edit((student, item), edit),
            Msg::Targets(targets) => {
                self.change(|inputs| inputs.targets = Some(targets));
                self.status = None;
            }
            Msg::Policy(policy) => {
                (self.policy, self.status) = (policy, None);
                self.apply_marks();
            }
            Msg::Save(export) => self.save(ctx, export),
            Msg::Copied(is_copied) => {
                let refusal = "The browser does not allow copying. Save the feedback instead.";
                self.status =
                    Some((Place::Details, if is_copied { "Copied." } else { refusal }.into()));
            }
        }
        Ok(())
    }
}

/// Focuses a section, and scrolls it to the top of the window.
fn reveal(section: &NodeRef) {
    if let Some(section) = section.cast::<HtmlElement>() {
        let _ = section.focus();
        section.scroll_into_view();
    }
}
