//! Runs the grader in the browser: loads the patterns that it needs, then grades in time slices.
//! Missing exercises or hand-ins are an error. The grading rules are in
//! `crates/course/src/exercise/gradebook/`.

use super::results::Listing;
use super::{Grading, Msg, State};
use crate::chunks::{missing_chunk, when_loaded};
use crate::code;
use gloo_timers::callback::Timeout;
use js_sys::Date;
use patternscope::exercise::gradebook::{Grader, Ids, Plan};
use patternscope::link::Link;
use patternscope::session::code_grading::Tested;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Main-thread time slice, in ms.
const SLICE_MS: f64 = 12.0;

impl Grading {
    pub(super) fn start(&mut self, ctx: &Context<Self>, ids: Ids) -> Result<(), String> {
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
    pub(super) fn load(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        let State::Loading(plan, patterns) = &mut self.state else { return Ok(()) };
        // A challenge has several chunks.
        let has_code = patterns.contains(&code::PATTERN);
        let chunk = has_code.then(|| missing_chunk(&Link::of(code::PATTERN))).flatten();
        if let Some(chunk) = chunk.or_else(|| patterns.pop().map(str::to_string)) {
            let (link, pass) = (ctx.link().clone(), self.pass);
            when_loaded(&chunk, move |is_loaded| link.send_message(Msg::Loaded(pass, is_loaded)));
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

    fn start_tests(&mut self, ctx: &Context<Self>, links: &[Link]) {
        if let State::Grading(grader, _) = std::mem::replace(&mut self.state, State::Idle) {
            let pass = self.pass;
            let notify =
                ctx.link().callback(move |it: Option<_>| Msg::Tested(pass, it.map(Box::new)));
            let _tests = code::test_class(links, &notify);
            self.state = State::Testing { grader, progress: (0, links.len()), _tests };
        }
    }

    /// Stores the result of a test, and goes on grading after the last.
    pub(super) fn record_test(
        &mut self,
        ctx: &Context<Self>,
        result: Option<Box<(Link, Tested)>>,
    ) -> Result<(), String> {
        let State::Testing { grader, progress: (done, all), .. } = &mut self.state else {
            return Ok(());
        };
        let (link, tested) = *result
            .ok_or("the JavaScript engine could not be loaded, so the code cannot be tested")?;
        grader.record_test(&link, &tested);
        *done += 1;
        if done == all
            && let State::Testing { grader, .. } = std::mem::replace(&mut self.state, State::Idle)
        {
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
            if !untested.is_empty() {
                self.start_tests(ctx, &untested);
                return Ok(());
            }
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
}
