//! Runs the grader in the browser: loads the patterns that it needs, then grades in time slices.
//! Missing exercises or hand-ins are an error. The grading rules are in
//! `crates/grading/src/`.

use super::results::Listing;
use super::storage::Browser;
use super::{Age, Grading, Msg};
use crate::chunks::{self, LoadState, Wait};
use crate::schedule::slices::time_slice;
use crate::{breakdown, code};
use gloo_timers::callback::Timeout;
use grading::marking::{Attachment, MarkedGradebook};
use grading::{ExaminedUpload, Grader, Ids, Plan, Upload};
use lesson::link::Link;
use lesson::live::opening_link;
use session::code_grading::Tested;
use std::any::Any;
use std::rc::Rc;
use yew::prelude::*;

/// Main-thread time slice, in ms.
const SLICE_MS: f64 = 12.0;

const NOT_RESUMED: &str = "This page broke before the reload, so grading has not started again. \
                           Your work is still here. Change it, or choose Grade the class.";

/// An event in a grading pass.
pub enum Pass {
    /// Start grading.
    Start,
    /// Grade a marking that was just loaded.
    Resume,
    /// The patterns have loaded.
    Loaded,
    /// Grade for one more time slice.
    Slice,
    /// The code in a link was tested during this grading pass. `None` if a test could not run.
    Tested(u32, Option<Box<(Link, Tested)>>),
    /// Stop grading.
    Cancel,
}

pub(super) enum State {
    Idle,
    /// The patterns of this plan are loading.
    Loading(Plan, Wait),
    /// The chosen files are being examined.
    Examining {
        grader: Box<Grader>,
        waiting: std::vec::IntoIter<Upload>,
        examined: Vec<ExaminedUpload>,
        /// Starts the next slice.
        timer: Option<Timeout>,
    },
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

impl Grading {
    /// Applies `event`. The error is a message for the user.
    pub(super) fn drive(&mut self, ctx: &Context<Self>, event: Pass) -> Result<(), String> {
        match event {
            Pass::Start => {
                self.default_to_draft();
                if self.age != Age::Current {
                    self.report();
                }
                self.awaits_grades = true;
                self.start(ctx)
            }
            Pass::Resume if breakdown::has_happened_here() => Err(NOT_RESUMED.into()),
            Pass::Resume => self.start(ctx),
            Pass::Loaded => self.grade(ctx),
            Pass::Slice if matches!(self.state, State::Examining { .. }) => self.examine(ctx),
            Pass::Slice => self.slice(ctx),
            Pass::Tested(pass, result) if pass == self.pass => self.record_test(ctx, result),
            Pass::Tested(..) => Ok(()),
            Pass::Cancel => {
                (self.state, self.pass) = (State::Idle, self.pass + 1);
                Ok(())
            }
        }
    }

    pub(super) fn start(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        self.missing_column = None;
        self.load_patterns(ctx)
    }

    /// Handles the grader's error. If the list lacks the chosen column of IDs, grades again without
    /// it. The choice stays for a later list that has the column.
    fn fail(&mut self, ctx: &Context<Self>, why: String) -> Result<(), String> {
        match (&self.desk.marking.inputs.id_source, &self.state) {
            (Ids::Column(heading), State::Grading(grader, _))
                if self.missing_column.is_none() && grader.headings().all(|it| it != heading) =>
            {
                self.missing_column = Some(heading.clone());
                self.load_patterns(ctx)
            }
            _ => Err(why),
        }
    }

    fn load_patterns(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        (self.state, self.error, self.status) = (State::Idle, None, None);
        (self.pass, self.is_outdated) = (self.pass + 1, false);
        let tasks = &self.desk.marking.inputs.worksheet_or_links;
        if tasks.trim().is_empty() {
            return Err("first paste the link of an exercise, or choose a worksheet's file".into());
        }
        let plan = Plan::parse(tasks)?;
        breakdown::forget();
        // An exercise may be set in free play.
        let live = plan.patterns(&self.catalog).into_iter().map(|it| opening_link(it, ""));
        let needed = live.flat_map(|link| chunks::of_run(&link)).collect();
        self.state = State::Loading(
            plan,
            Wait::new(needed, ctx.link().callback(|()| Msg::Pass(Pass::Loaded))),
        );
        Ok(())
    }

    /// Starts grading, if the patterns have loaded.
    fn grade(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Loading(plan, wait) = &self.state else { return Ok(()) };
        if wait.state() != LoadState::Loaded {
            return Ok(());
        }
        let inputs = &self.desk.marking.inputs;
        let ids =
            if self.missing_column.is_some() { Ids::Detect } else { inputs.id_source.clone() };
        let mut grader = Grader::new(&self.catalog, plan.clone(), ids)?;
        grader.use_page_wording();
        grader.policy = self.policy;
        grader.load(inputs.pasted_hand_ins.to_string());
        let upload = |Attachment { path, text }: &Attachment| Upload {
            path: path.clone(),
            text: text.clone().map(|text| text.to_string()),
        };
        let uploads: Vec<Upload> = inputs.files.iter().map(upload).collect();
        let (grader, waiting) = (Box::new(grader), uploads.into_iter());
        self.state = State::Examining { grader, waiting, examined: Vec::new(), timer: None };
        self.examine(ctx)
    }

    /// Examines files for one time slice. Then schedules the next slice, which grades once no file
    /// is left.
    fn examine(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Examining { grader, waiting, examined, timer } = &mut self.state else {
            return Ok(());
        };
        let has_time = time_slice(SLICE_MS);
        for upload in waiting {
            examined.push(upload.examine());
            if !has_time() {
                *timer = Some(next_slice(ctx));
                return Ok(());
            }
        }
        self.reports = grader.load_files(examined, code::pack)?;
        if let State::Examining { grader, .. } = std::mem::replace(&mut self.state, State::Idle) {
            self.state = State::Grading(grader, Some(next_slice(ctx)));
        }
        Ok(())
    }

    fn start_tests(&mut self, ctx: &Context<Self>, waiting: Vec<Link>) {
        if let State::Grading(grader, _) = std::mem::replace(&mut self.state, State::Idle) {
            let pass = self.pass;
            let notify = ctx
                .link()
                .callback(move |it: Option<_>| Msg::Pass(Pass::Tested(pass, it.map(Box::new))));
            let _tests = code::test_class(&waiting, &notify);
            self.state = State::Testing { grader, count: waiting.len(), waiting, _tests };
        }
    }

    /// Stores the result of a test, and goes on grading after the last. If a test could not run,
    /// the remaining code is left to the lecturer.
    fn record_test(
        &mut self,
        ctx: &Context<Self>,
        result: Option<Box<(Link, Tested)>>,
    ) -> Result<(), String> {
        let State::Testing { grader, waiting, .. } = &mut self.state else { return Ok(()) };
        if let Some((link, tested)) = result.map(|it| *it) {
            waiting.retain(|it| *it != link);
            self.desk.record_test(grader, &link, tested);
        } else {
            let why = "The code was not tested: the JavaScript engine could not be loaded.";
            waiting.drain(..).for_each(|link| grader.record_test(&link, &Tested::ungraded(why)));
        }
        if waiting.is_empty()
            && let State::Testing { grader, .. } = std::mem::replace(&mut self.state, State::Idle)
        {
            self.desk.store_tests(&Browser::Device);
            self.state = State::Grading(grader, None);
        }
        self.slice(ctx)
    }

    /// Grades for one time slice. Then schedules the next slice, or shows the finished gradebook.
    fn slice(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Grading(grader, timer) = &mut self.state else { return Ok(()) };
        let has_time = time_slice(SLICE_MS);
        loop {
            match grader.advance(&self.catalog) {
                Ok(true) => {}
                Ok(false) => break,
                Err(why) => return self.fail(ctx, why),
            }
            let untested = grader.take_untested();
            let untested = if untested.is_empty() {
                untested
            } else {
                self.desk.apply_cached_tests(grader, untested)
            };
            if !untested.is_empty() {
                self.start_tests(ctx, untested);
                return Ok(());
            }
            if !has_time() {
                *timer = Some(next_slice(ctx));
                return Ok(());
            }
        }
        let marking = &mut self.desk.marking;
        let before = marking.marks.clone();
        let marked = marking.marks.apply(grader, grader.repeats(marking.inputs.repeats));
        if marking.marks != before {
            self.desk.store_marks(&Browser::Device);
            self.report();
        }
        if marked.book.students.is_empty() {
            let reports = self.reports.join(" ");
            return Err(format!("{reports} There are no hand-ins. Paste them, or choose a file")
                .trim()
                .into());
        }
        if let State::Grading(grader, _) = std::mem::replace(&mut self.state, State::Idle) {
            self.state = State::Done(grader, Box::new(marked));
        }
        self.listing = Listing::default();
        Ok(())
    }
}

/// Starts the timer of the next time slice.
fn next_slice(ctx: &Context<Grading>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(Msg::Pass(Pass::Slice)))
}
