//! The grading page. It turns the solutions that students handed in into a gradebook. Grading runs
//! in the browser, and nothing is uploaded.
//!
//! When the user submits the form, the page does three things:
//!
//! 1. It loads the patterns that it needs.
//! 2. It calls `Grader::advance` in time slices until grading is done.
//! 3. It shows the results and the answers to grade by hand, and offers the files for download.

mod answers;
mod form;
mod storage;
mod manual_points;
mod results;

use crate::browser::read_file;
use crate::chunks::when_loaded;
use crate::context::AppContext;
use crate::save::save_text;
use crate::text::capitalize;
use gloo_timers::callback::Timeout;
use js_sys::Date;
use manual_points::ManualPoints;
use patternscope::encoding::text_of;
use patternscope::exercise::gradebook::{BYTES_MAX, Gradebook, Grader, Ids, Plan, Repeats};
use patternscope::guide::Page;
use patternscope::lesson::Catalog;
use patternscope::worksheet::Worksheet;
use results::Listing;
use std::rc::Rc;
use storage::{Attachment, Inputs};
use web_sys::{File, HtmlTextAreaElement};
use yew::prelude::*;

/// Main-thread time slice, in ms.
const SLICE_MS: f64 = 12.0;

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
    /// Forget the file with this index.
    Remove(usize),
    /// Start grading.
    Grade,
    /// A pattern has finished loading: the number of the grading pass that asked for it, and
    /// whether loading succeeded.
    Loaded(u32, bool),
    /// Grade for one more time slice.
    Slice,
    /// Stop grading.
    Cancel,
    /// Choose which hand-in counts if a student has sent several.
    Repeats(Repeats),
    /// Read the student IDs from the column with this heading, and grade again.
    IdColumn(String),
    /// Show other rows of the results.
    List(Listing),
    /// The lecturer entered points: the student's index, the item's index and the entered text.
    SetPoints(usize, usize, String),
    /// Save a file.
    Save(Export),
}

/// A file that can be saved.
#[derive(Copy, Clone)]
pub enum Export {
    /// One row per student.
    Students,
    /// One row per hand-in.
    HandIns,
    /// Gradescope's results for the student with this index.
    Gradescope(usize),
}

enum State {
    Idle,
    /// These patterns still have to be loaded. They are taken from the end of the list.
    Loading(Plan, Vec<&'static str>),
    /// Grading is in progress. The timer starts the next slice.
    Grading(Box<Grader>, Option<Timeout>),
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
        let is_frequent = matches!(msg, Msg::Slice | Msg::SetPoints(..) | Msg::List(_));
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
            Msg::Loaded(..) | Msg::Remove(_) => {}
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

    fn read(&mut self, ctx: &Context<Self>, files: Vec<File>) -> Result<(), String> {
        self.error = None;
        let known: usize = self.inputs.files.iter().map(|file| file.text.len()).sum();
        if known as f64 + files.iter().map(|file| file.size()).sum::<f64>() > BYTES_MAX as f64 {
            return Err(format!("the files are larger than {} MB together", BYTES_MAX >> 20));
        }
        for file in files {
            let (link, position, name) = (ctx.link().clone(), self.files_chosen, file.name());
            self.files_chosen += 1;
            read_file(&file, move |bytes| {
                link.send_message(Msg::Read(position, name, text_of(&bytes)))
            });
        }
        Ok(())
    }

    fn start(&mut self, ctx: &Context<Self>, ids: Ids) -> Result<(), String> {
        (self.state, self.error, self.inputs.ids) = (State::Idle, None, ids);
        self.pass += 1;
        self.save_status.clear();
        if self.inputs.tasks.trim().is_empty() {
            return Err("first paste the link of an exercise, or choose a worksheet's file".into());
        }
        let plan = Plan::parse(&self.inputs.tasks)?;
        let patterns = plan.patterns(&self.catalog);
        self.state = State::Loading(plan, patterns);
        self.load(ctx)
    }

    /// Loads the next pattern, or starts grading once all are loaded.
    fn load(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Loading(plan, patterns) = &mut self.state else { return Ok(()) };
        if let Some(pattern) = patterns.pop() {
            let (link, pass) = (ctx.link().clone(), self.pass);
            when_loaded(pattern, move |is_loaded| link.send_message(Msg::Loaded(pass, is_loaded)));
            return Ok(());
        }
        let mut grader = Grader::new(&self.catalog, plan.clone(), self.inputs.ids.clone())?;
        let pasted = self.pasted.cast::<HtmlTextAreaElement>().map(|field| field.value());
        grader.load(pasted.unwrap_or_default());
        for file in &self.inputs.files {
            grader.load_file(&file.name, &file.text)?;
        }
        self.state = State::Grading(Box::new(grader), None);
        self.slice(ctx)
    }

    fn slice(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Grading(grader, timer) = &mut self.state else { return Ok(()) };
        let start = Date::now();
        while grader.advance(&self.catalog)? {
            if Date::now() - start >= SLICE_MS {
                let link = ctx.link().clone();
                *timer = Some(Timeout::new(0, move || link.send_message(Msg::Slice)));
                return Ok(());
            }
        }
        let book = self.manual_points.applied_to(grader.gradebook(self.inputs.repeats));
        if book.students.is_empty() {
            return Err("there are no hand-ins. Paste them, or choose a file".to_string());
        }
        if let State::Grading(grader, _) = std::mem::replace(&mut self.state, State::Idle) {
            self.state = State::Done(grader, book);
        }
        self.listing = Listing::default();
        Ok(())
    }

    fn save(&mut self, export: Export) {
        let State::Done(grader, book) = &self.state else { return };
        self.save_status = match export {
            Export::Students => save_text("grades.csv", "text/csv", &book.csv()),
            Export::HandIns => {
                save_text("marks.csv", "text/csv", &grader.hand_ins_csv().unwrap_or_default())
            }
            Export::Gradescope(at) => {
                save_text("results.json", "application/json", &book.gradescope(at))
            }
        };
    }
}
