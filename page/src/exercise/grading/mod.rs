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
mod results;
mod storage;
mod uploads;

use crate::breakdown;
use crate::browser::{Watcher, adopt_styles};
use crate::chunks::Wait;
use crate::context::AppContext;
use crate::text::capitalize;
use course::catalog::Catalog;
use course::exercise::gradebook::marking::{
    Attachment, MarkedGradebook, Marking, MarkingInputs, MarkingSession, SaveStatus,
};
use course::exercise::gradebook::{Grader, Ids, Plan, Repeats, TargetColumns};
use course::worksheet::Worksheet;
use files::{Export, Place};
use form::Choice;
use gloo_timers::callback::Timeout;
use lesson::link::Link;
use patternscope::guide::Page;
use results::Listing;
use session::code_grading::Tested;
use std::any::Any;
use std::ops::Range;
use std::rc::Rc;
use storage::Browser;
use uploads::Source;
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

const NOT_RESUMED: &str = "This page broke before the reload, so grading has not started again. \
                           Your work is still here. Change it, or choose Grade the class.";

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub context: AppContext,
    /// The link of the exercise that the user came from, which prefills the form. May be empty.
    pub exercise: String,
}

pub enum Msg {
    /// The exercises or the worksheet were edited.
    Tasks(String),
    /// The pasted hand-ins were edited.
    Pasted(String),
    /// Grade again with the kept choices.
    Resume,
    /// Show a question, or withdraw it.
    Ask(Option<Question>),
    /// Do what the question asks.
    Confirm,
    /// Another tab has changed the storage.
    Refresh,
    /// Store this tab's marking in place of the one on the device.
    Keep,
    /// Show the marking on the device in place of this tab's.
    Switch,
    /// Files were chosen or dropped.
    Files(Choice, Vec<Source>),
    /// The files were read. The error is a message for the user.
    Read(Choice, Result<Vec<Attachment>, String>),
    /// Forget the files with these indexes.
    Remove(Range<usize>),
    /// Start grading.
    Grade,
    /// The patterns have loaded.
    Loaded,
    /// Grade for one more time slice.
    Slice,
    /// The code in a link was tested during this grading pass. `None` if a test could not run.
    Tested(u32, Option<Box<(Link, Tested)>>),
    /// Stop grading.
    Cancel,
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
    /// Save a file.
    Save(Export),
    /// Whether the browser has copied the feedback.
    Copied(bool),
}

/// The new text of a field.
pub enum Edit {
    Points(String),
    Comment(String),
}

/// An action that deletes work, and so waits for confirmation.
pub enum Question {
    Clear,
    /// Open the marking from the file with this name.
    Open(String, Box<Marking>),
    /// Replace the tasks with this file from the worksheet builder.
    UseDraft(String),
}

enum State {
    Idle,
    /// The patterns of this plan are loading.
    Loading(Plan, Wait),
    /// Grading is in progress. The timer starts the next slice.
    Grading(Box<Grader>, Option<Timeout>),
    /// The grader waits for the tests of the students' code.
    Testing {
        grader: Box<Grader>,
        waiting: Vec<Link>,
        /// Number of programs, including those that are done.
        count: usize,
        /// Dropping this cancels the tests.
        _tests: Option<Rc<dyn Any>>,
    },
    Done(Box<Grader>, Box<MarkedGradebook>),
}

/// The grading page.
pub struct Grading {
    catalog: Rc<Catalog>,
    desk: MarkingSession,
    /// The text area for pasted hand-ins. The text can be very long, so it is not part of the view,
    /// which would compare it on every render.
    pasted: NodeRef,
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
    question: Option<Question>,
    state: State,
    /// The number of the current grading pass. It increases on every start and cancel, so that late
    /// callbacks from an earlier pass can be ignored.
    pass: u32,
    listing: Listing,
    /// The list's columns for the results, if the lecturer has chosen any.
    targets: Option<TargetColumns>,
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
        let Props { context, exercise } = ctx.props().clone();
        let mut desk = storage::open();
        let tasks = &mut desk.marking.inputs.worksheet_or_links;
        if tasks.trim().is_empty() && !exercise.is_empty() {
            tasks.clone_from(&exercise);
            desk.store_inputs(&Browser::Device);
        }
        let is_new = !desk.marking.inputs.worksheet_or_links.contains(&exercise);
        Grading {
            catalog: context.catalog,
            desk,
            pasted: NodeRef::default(),
            details: NodeRef::default(),
            is_stepping: false,
            grades: NodeRef::default(),
            awaits_grades: false,
            is_outdated: false,
            offered: is_new.then_some(exercise),
            draft: draft::load(),
            reading: 0,
            reports: Vec::new(),
            question: None,
            state: State::Idle,
            pass: 0,
            listing: Listing::default(),
            targets: None,
            error: None,
            status: None,
            _watcher: Watcher::new(ctx.link().callback(|()| Msg::Refresh)),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            self.resume(ctx);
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
        storage::leave(std::mem::take(&mut self.desk));
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let is_about_files = matches!(msg, Msg::Read(..));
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
            (!sources.is_empty()).then(|| {
                event.prevent_default();
                Msg::Files(Choice::Files, sources)
            })
        });
        html! {
            <main {ondrop} ondragover={|event: DragEvent| event.prevent_default()}>
                <article class="guide grading" data-test="marks">
                    <h1>{ Page::Mark.title() }</h1>
                    <p class="lead">{ Page::Mark.description() }</p>
                    { self.storage_warning(ctx.link()) }
                    { self.form(ctx.link()) }
                    if let State::Done(grader, marked) = &self.state {
                        { self.results(ctx.link(), grader, marked) }
                        { self.answers(ctx.link(), marked) }
                    }
                </article>
            </main>
        }
    }
}

impl Grading {
    /// Applies `msg`. The error is a message for the user.
    fn handle(&mut self, ctx: &Context<Self>, msg: Msg) -> Result<(), String> {
        match msg {
            Msg::Tasks(text) => {
                self.offered = None;
                self.change(|inputs| inputs.worksheet_or_links = text);
            }
            Msg::Pasted(text) => self.change(|inputs| inputs.pasted_hand_ins = text.into()),
            Msg::Resume if breakdown::has_happened_here() => return Err(NOT_RESUMED.into()),
            Msg::Resume => self.start(ctx)?,
            Msg::Ask(question) => self.question = question,
            Msg::Confirm => match self.question.take() {
                Some(Question::Clear) => self.replace(ctx, Marking::default()),
                Some(Question::Open(_, marking)) => self.replace(ctx, *marking),
                Some(Question::UseDraft(file)) => self.handle(ctx, Msg::Tasks(file))?,
                None => {}
            },
            Msg::Refresh => {
                self.draft = draft::load();
                self.refresh();
            }
            Msg::Keep => {
                self.desk.resolve_with_own_inputs(&Browser::Device);
                if self.desk.save_status() == SaveStatus::AllSaved {
                    MarkingSession::remove_legacy_marking(&Browser::Tab);
                }
                self.apply_marks();
            }
            Msg::Switch => {
                self.desk = MarkingSession::load(&Browser::Device);
                MarkingSession::remove_legacy_marking(&Browser::Tab);
                self.resume(ctx);
            }
            Msg::Files(choice, sources) => {
                (self.error, self.reading) = (None, self.reading + 1);
                ctx.link()
                    .send_future(async move { Msg::Read(choice, uploads::read(sources).await) });
            }
            Msg::Read(choice, files) => {
                self.reading -= 1;
                self.take(ctx, choice, files?)?;
            }
            Msg::Remove(range) if range.end <= self.desk.marking.inputs.files.len() => {
                self.change(|inputs| drop(inputs.files.drain(range)));
            }
            Msg::Grade => {
                self.default_to_draft();
                self.handle(ctx, Msg::IdColumn(String::new()))?;
            }
            Msg::IdColumn(heading) => {
                let ids = if heading.is_empty() { Ids::Detect } else { Ids::Column(heading) };
                self.change(|inputs| inputs.id_source = ids);
                self.awaits_grades = true;
                self.start(ctx)?;
            }
            Msg::Loaded => self.grade(ctx)?,
            Msg::Tested(pass, result) if pass == self.pass => self.record_test(ctx, result)?,
            Msg::Remove(_) | Msg::Tested(..) => {}
            Msg::Slice => self.slice(ctx)?,
            Msg::Cancel => (self.state, self.pass) = (State::Idle, self.pass + 1),
            Msg::Repeats(repeats) => {
                self.change(|inputs| inputs.repeats = repeats);
                self.apply_marks();
            }
            Msg::List(listing) => (self.listing, self.status) = (listing, None),
            Msg::Step(listing) => {
                (self.listing, self.status, self.is_stepping) = (listing, None, true)
            }
            Msg::Edit(student, item, edit) => self.edit((student, item), edit),
            Msg::Targets(targets) => (self.targets, self.status) = (Some(targets), None),
            Msg::Save(export) => self.save(ctx, export),
            Msg::Copied(is_copied) => {
                let refusal = "The browser does not allow copying. Save the feedback instead.";
                self.status =
                    Some((Place::Details, if is_copied { "Copied." } else { refusal }.into()));
            }
        }
        Ok(())
    }

    /// Changes the inputs, and stores them.
    fn change(&mut self, change: impl FnOnce(&mut MarkingInputs)) {
        let inputs = &mut self.desk.marking.inputs;
        let before = inputs.clone();
        change(inputs);
        self.is_outdated |= *inputs != MarkingInputs { repeats: inputs.repeats, ..before };
        self.desk.store_inputs(&Browser::Device);
    }

    fn edit(&mut self, answer: (usize, usize), edit: Edit) {
        self.refresh();
        let State::Done(_, marked) = &mut self.state else { return };
        marked.edit(&mut self.desk.marking.marks, answer, |mark| match edit {
            Edit::Points(text) => mark.points = text,
            Edit::Comment(text) => mark.comment = text,
        });
        self.desk.store_marks(&Browser::Device);
        self.status = None;
    }

    /// Shows what other tabs have stored.
    fn refresh(&mut self) {
        if self.desk.refresh(&Browser::Device) {
            self.show_pasted();
            self.apply_marks();
        }
    }

    fn apply_marks(&mut self) {
        if let State::Done(grader, marked) = &mut self.state {
            let Marking { inputs, marks } = &mut self.desk.marking;
            **marked = marks.apply(grader, inputs.repeats);
        }
    }

    /// Puts `marking` in the place of the current one, here and on the device.
    fn replace(&mut self, ctx: &Context<Self>, marking: Marking) {
        breakdown::forget();
        self.awaits_grades = marking.inputs.is_complete();
        self.desk.replace(&Browser::Device, marking);
        MarkingSession::remove_legacy_marking(&Browser::Tab);
        self.resume(ctx);
    }

    /// Shows a marking that was just loaded, with its grades.
    fn resume(&mut self, ctx: &Context<Self>) {
        (self.state, self.error, self.status) = (State::Idle, None, None);
        self.pass += 1;
        self.show_pasted();
        if self.desk.marking.inputs.is_complete() {
            ctx.link().send_message(Msg::Resume);
        }
    }

    fn show_pasted(&self) {
        if let Some(field) = self.pasted.cast::<HtmlTextAreaElement>() {
            field.set_value(&self.desk.marking.inputs.pasted_hand_ins);
        }
    }
}

/// Focuses a section, and scrolls it to the top of the window.
fn reveal(section: &NodeRef) {
    if let Some(section) = section.cast::<HtmlElement>() {
        let _ = section.focus();
        section.scroll_into_view();
    }
}
