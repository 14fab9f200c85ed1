//! Runs the grader in the browser: loads the patterns that it needs, then grades in time slices.
//! Missing exercises or hand-ins are an error. The grading rules are in
//! `crates/course/src/exercise/gradebook/`.

use super::results::Listing;
use super::storage::Browser;
use super::{Grading, Msg, State};
use crate::chunks::{self, LoadState, Wait};
use crate::{breakdown, code};
use course::exercise::gradebook::marking::Attachment;
use course::exercise::gradebook::{Grader, Plan, Upload};
use gloo_timers::callback::Timeout;
use js_sys::Date;
use lesson::link::Link;
use lesson::live::opening_link;
use session::code_grading::Tested;
use yew::prelude::*;

/// Main-thread time slice, in ms.
const SLICE_MS: f64 = 12.0;

impl Grading {
    pub(super) fn start(&mut self, ctx: &Context<Self>) -> Result<(), String> {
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
        self.state = State::Loading(plan, Wait::new(needed, ctx.link().callback(|()| Msg::Loaded)));
        Ok(())
    }

    /// Starts grading, if the patterns have loaded.
    pub(super) fn grade(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Loading(plan, wait) = &self.state else { return Ok(()) };
        if wait.state() != LoadState::Loaded {
            return Ok(());
        }
        let inputs = &self.desk.marking.inputs;
        let mut grader = Grader::new(&self.catalog, plan.clone(), inputs.id_source.clone())?;
        grader.use_page_wording();
        grader.load(inputs.pasted_hand_ins.to_string());
        let upload = |Attachment { path, text }: &Attachment| Upload {
            path: path.clone(),
            text: text.clone().map(|text| text.to_string()),
        };
        let uploads: Vec<Upload> = inputs.files.iter().map(upload).collect();
        self.reports = grader.load_files(&uploads, code::pack)?;
        self.state = State::Grading(Box::new(grader), None);
        self.slice(ctx)
    }

    fn start_tests(&mut self, ctx: &Context<Self>, waiting: Vec<Link>) {
        if let State::Grading(grader, _) = std::mem::replace(&mut self.state, State::Idle) {
            let pass = self.pass;
            let notify =
                ctx.link().callback(move |it: Option<_>| Msg::Tested(pass, it.map(Box::new)));
            let _tests = code::test_class(&waiting, &notify);
            self.state = State::Testing { grader, count: waiting.len(), waiting, _tests };
        }
    }

    /// Stores the result of a test, and goes on grading after the last. If a test could not run,
    /// the remaining code is left to the lecturer.
    pub(super) fn record_test(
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
    pub(super) fn slice(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Grading(grader, timer) = &mut self.state else { return Ok(()) };
        let start = Date::now();
        while grader.advance(&self.catalog)? {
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
            if Date::now() - start >= SLICE_MS {
                let link = ctx.link().clone();
                *timer = Some(Timeout::new(0, move || link.send_message(Msg::Slice)));
                return Ok(());
            }
        }
        let marking = &mut self.desk.marking;
        let marked = marking.marks.apply(grader, marking.inputs.repeats);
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
