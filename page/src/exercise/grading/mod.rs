//! The grading page, "Mark hand-ins", which turns students' solutions into a gradebook. It accepts
//! dropped files, including a worksheet. If the lecturer opens it from an exercise, it prefills the
//! form with that exercise. The page's title and introduction are in `src/guide/page_list.rs`.
//!
//! Grading runs in the browser, and nothing is uploaded.
//!
//! When the user submits the form, the page does three things:
//!
//! 1. It loads the patterns that it needs.
//! 2. It calls `Grader::advance` in time slices until grading is done.
//! 3. It shows the results and the answers to grade by hand, and offers the files for download.

mod answers;
mod files;
mod form;
mod grader;
mod manual_points;
mod results;
mod storage;

use crate::context::AppContext;
use crate::text::capitalize;
use gloo_timers::callback::Timeout;
use manual_points::ManualPoints;
use patternscope::exercise::gradebook::{Gradebook, Grader, Ids, Plan, Repeats};
use patternscope::guide::Page;
use patternscope::lesson::Catalog;
use patternscope::link::Link;
use patternscope::session::code_grading::Tested;
use patternscope::worksheet::Worksheet;
use results::Listing;
use std::any::Any;
use std::rc::Rc;
use storage::{Attachment, Inputs};
use web_sys::{File, HtmlTextAreaElement};
use yew::prelude::*;

pub use files::Export;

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
    /// Show the grades again, after a return to this page.
    Resume,
    /// Show or hide the question whether to clear everything.
    ToggleClear,
    /// Forget the inputs and the lecturer's points.
    Clear,
    /// Files were chosen or dropped.
    Files(Vec<File>),
    /// A file was read: its position among the chosen files, its name and its text.
    Read(usize, String, String),
    /// A file could not be read. Holds the error message.
    Unreadable(String),
    /// Forget the file with this index.
    Remove(usize),
    /// Start grading.
    Grade,
    /// A pattern has finished loading: the number of the grading pass that asked for it, and
    /// whether loading succeeded.
    Loaded(u32, bool),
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
    /// The lecturer entered points: the student's index, the item's index and the entered text.
    SetPoints(usize, usize, String),
    /// Save a file.
    Save(Export),
}

enum State {
    Idle,
    /// These patterns still have to be loaded. They are taken from the end of the list.
    Loading(Plan, Vec<&'static str>),
    /// Grading is in progress. The timer starts the next slice.
    Grading(Box<Grader>, Option<Timeout>),
    /// The grader waits for the tests of the students' code.
    Testing {
        grader: Box<Grader>,
        /// The number of programs that have been tested, and of all programs.
        progress: (usize, usize),
        /// Dropping this cancels the tests.
        _tests: Option<Rc<dyn Any>>,
    },
    Done(Box<Grader>, Gradebook),
}

/// The grading page.
pub struct Grading {
    catalog: Rc<Catalog>,
    inputs: Inputs,
    /// The text area for pasted hand-ins. The text can be very long, so it is not part of the view,
    /// which would compare it on every render.
    pasted: NodeRef,
    files_chosen: usize,
    are_inputs_stored: bool,
    are_points_stored: bool,
    is_asking_to_clear: bool,
    state: State,
    /// The number of the current grading pass. It increases on every start and cancel, so that late
    /// callbacks from an earlier pass can be ignored.
    pass: u32,
    manual_points: ManualPoints,
    listing: Listing,
    error: Option<String>,
    /// The status message of the last download.
    save_status: String,
}

impl Component for Grading {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Grading {
        let Props { context, exercise } = ctx.props().clone();
        let (mut inputs, manual_points) = (Inputs::load(), ManualPoints::load());
        // Prefill the form only if the address names a new exercise. The Back button returns to the
        // same address as before, and must not undo the lecturer's edits since then.
        if !exercise.is_empty() && exercise != inputs.opened_with {
            (inputs.tasks, inputs.is_graded) = (exercise.clone(), false);
        }
        inputs.opened_with = exercise;
        Grading {
            catalog: context.catalog,
            pasted: NodeRef::default(),
            files_chosen: inputs.files.last().map_or(0, |file| file.position + 1),
            are_inputs_stored: inputs.store(),
            are_points_stored: manual_points.store(),
            is_asking_to_clear: false,
            inputs,
            state: State::Idle,
            pass: 0,
            manual_points,
            listing: Listing::default(),
            error: None,
            save_status: String::new(),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            self.show_pasted();
            if self.inputs.is_graded {
                ctx.link().send_message(Msg::Resume);
            }
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let is_frequent =
            matches!(msg, Msg::Slice | Msg::Tested(..) | Msg::SetPoints(..) | Msg::List(_));
        if let Err(why) = self.handle(ctx, msg) {
            self.error = Some(format!("{}.", capitalize(&why).trim_end_matches('.')));
            if !matches!(self.state, State::Done(..)) {
                self.state = State::Idle;
            }
        }
        let is_graded = !matches!(self.state, State::Idle);
        if !is_frequent || is_graded != self.inputs.is_graded {
            self.inputs.is_graded = is_graded;
            self.are_inputs_stored = self.inputs.store();
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let ondrop = ctx.link().batch_callback(|event: DragEvent| {
            let files = form::files(event.data_transfer()?.files());
            // Handle only dropped files. The browser inserts dropped text into the field under the
            // pointer.
            (!files.is_empty()).then(|| {
                event.prevent_default();
                Msg::Files(files)
            })
        });
        html! {
            <main {ondrop} ondragover={|event: DragEvent| event.prevent_default()}>
                <article class="guide grading" data-test="marks">
                    <h1>{ Page::Mark.title() }</h1>
                    <p class="lead">{ Page::Mark.description() }</p>
                    { self.form(ctx.link()) }
                    if let State::Done(grader, book) = &self.state {
                        { self.results(ctx.link(), grader, book) }
                        { self.answers(ctx.link(), book) }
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
            Msg::Tasks(text) => self.inputs.tasks = text,
            Msg::Pasted(text) => self.inputs.pasted = text.into(),
            Msg::Resume => self.start(ctx, self.inputs.ids.clone())?,
            Msg::ToggleClear => self.is_asking_to_clear = !self.is_asking_to_clear,
            Msg::Clear => self.clear(),
            Msg::Files(files) => self.read(ctx, files)?,
            Msg::Read(_, _, text) if Worksheet::is_file(&text) => self.inputs.tasks = text,
            Msg::Read(position, name, text) => {
                let at = self.inputs.files.partition_point(|file| file.position < position);
                self.inputs.files.insert(at, Attachment { position, name, text: text.into() });
            }
            Msg::Unreadable(why) => self.error = Some(why),
            Msg::Remove(at) if at < self.inputs.files.len() => drop(self.inputs.files.remove(at)),
            Msg::Grade => self.start(ctx, Ids::Detect)?,
            Msg::IdColumn(heading) if heading.is_empty() => self.start(ctx, Ids::Detect)?,
            Msg::IdColumn(heading) => self.start(ctx, Ids::Column(heading))?,
            Msg::Loaded(pass, true) if pass == self.pass => self.load(ctx)?,
            Msg::Loaded(pass, false) if pass == self.pass => {
                return Err(
                    "a pattern could not be loaded. Check the connection, and try again".into()
                );
            }
            Msg::Tested(pass, result) if pass == self.pass => self.record_test(ctx, result)?,
            Msg::Loaded(..) | Msg::Remove(_) | Msg::Tested(..) => {}
            Msg::Slice => self.slice(ctx)?,
            Msg::Cancel => (self.state, self.pass) = (State::Idle, self.pass + 1),
            Msg::Repeats(repeats) => {
                self.inputs.repeats = repeats;
                if let State::Done(grader, book) = &mut self.state {
                    *book = self.manual_points.applied_to(grader.gradebook(repeats));
                }
            }
            Msg::List(listing) => self.listing = listing,
            Msg::SetPoints(student, item, typed) => {
                if let State::Done(_, book) = &mut self.state {
                    self.manual_points.set(book, student, item, typed);
                    self.are_points_stored = self.manual_points.store();
                }
            }
            Msg::Save(export) => self.save(export),
        }
        Ok(())
    }

    fn show_pasted(&self) {
        if let Some(field) = self.pasted.cast::<HtmlTextAreaElement>() {
            field.set_value(&self.inputs.pasted);
        }
    }

    fn clear(&mut self) {
        (self.inputs, self.manual_points) = (Inputs::default(), ManualPoints::default());
        (self.state, self.error, self.is_asking_to_clear) = (State::Idle, None, false);
        self.pass += 1;
        self.are_points_stored = self.manual_points.store();
        self.show_pasted();
    }
}
