//! The "Many runs" tool in the Measure panel, which repeats a run with many seeds and summarizes
//! the results. This file starts, stops and resumes the runs, sets their number and the redraw
//! interval, and renders "How this was measured".
//!
//! One such measurement is a survey. The tool offers the pattern's predefined surveys (sweeps), and
//! a survey of the current settings.

mod charts;
mod form;
mod violations;

use crate::browser::href;
use crate::widgets::progress_bar::ProgressBar;
use crate::widgets::scroll::scroll_into_view;
use crate::workers::{self, Job};
use charts::{SurveyKind, SurveyResults};
use patternscope::lesson::{AnyLesson, Catalog, Plot, SortedMap, Sweep};
use patternscope::link::Link;
use patternscope::session::Session;
use patternscope::session::jobs::{Report, Request};
use patternscope::session::survey::{Batch, Survey};
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Number of runs in the survey of the current settings, for each value of the varied parameter.
const RUNS: u32 = 400;
/// Minimum interval between redraws while results arrive.
const REDRAW_MS: f64 = 200.0;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// Identifies a survey: a predefined one by its index, or the survey of the current settings.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SurveyId {
    Declared(usize),
    Current,
}

pub enum Msg {
    /// Start or stop a survey.
    Toggle(SurveyId),
    /// A background job has reported results. The index is that of the survey's row (one
    /// combination of settings) that the job measures.
    Measured(SurveyId, usize, Report),
    /// Show this metric.
    Metric(String),
    /// Vary this parameter, or none if the name is empty.
    Vary(String),
    /// The selected workload. Empty keeps the story's interventions, and any other value leaves
    /// them out.
    Workload(String),
}

/// The survey panel.
pub struct Surveys {
    catalog: Catalog,
    link: Link,
    surveys: SortedMap<SurveyId, Survey>,
    /// The copy of each survey that was last drawn, with the timestamp in ms at which it was
    /// copied. A survey's charts are redrawn only when its own copy is replaced.
    snapshots: SortedMap<SurveyId, (Rc<Survey>, f64)>,
    running: SortedMap<SurveyId, Vec<Job>>,
    metric: Option<String>,
    vary: Option<String>,
    without_story: bool,
}

impl Component for Surveys {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Surveys {
        Surveys {
            catalog: patternscope::patterns::catalog(),
            link: ctx.props().session.link.experiment(),
            surveys: SortedMap::new(),
            running: SortedMap::new(),
            snapshots: SortedMap::new(),
            metric: None,
            vary: None,
            without_story: false,
        }
    }

    /// Discards the surveys that no longer apply. A new pattern discards all of them. A new run
    /// discards the survey of the current settings, unless that survey covers the run with some
    /// seed.
    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let link = ctx.props().session.link.experiment();
        if link == self.link {
            return false;
        }
        if link.pattern != self.link.pattern {
            self.surveys.clear();
            self.snapshots.clear();
            self.running.clear();
            (self.metric, self.vary) = (None, None);
        } else if self.surveys.get(&SurveyId::Current).is_some_and(|survey| !survey.has(&link)) {
            self.discard_current();
        }
        self.link = link;
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Toggle(id) => {
                if self.running.remove(&id).is_none() {
                    self.start(ctx, id);
                }
                self.snapshot(id);
            }
            Msg::Measured(id, row, report) => return self.add_results(id, row, report),
            Msg::Metric(name) => self.metric = Some(name),
            Msg::Vary(name) => {
                self.vary = (!name.is_empty()).then_some(name);
                self.discard_current();
            }
            Msg::Workload(what) => {
                self.without_story = !what.is_empty();
                self.discard_current();
            }
        }
        true
    }

    /// Shows the sweep that the hint of the current experiment names.
    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        if is_first {
            scroll_into_view("[data-named]", (0.0, 120.0));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let session = &ctx.props().session;
        let declared = self.lesson().map_or(&[][..], |lesson| lesson.sweeps());
        let item = |(at, sweep): (usize, &Sweep)| self.item(ctx, at, sweep);
        html! {
            <section class="block" aria-labelledby="many-title" data-test="many">
                <h2 id="many-title">{ "Many runs" }</h2>
                <p class="hint">{ "One experiment with many seeds, and what comes of it." }</p>
                if !declared.is_empty() {
                    <ul class="checks">{ for declared.iter().enumerate().map(item) }</ul>
                    <h3>{ "The experiment at hand" }</h3>
                }
                if session.live.is_some() {
                    <p class="hint">{ IN_FREE_PLAY }</p>
                }
                <div class="row">
                    { self.metrics(ctx, session) }
                    { self.parameters(ctx, session) }
                    { self.workload_select(ctx, session) }
                    { self.button(ctx, SurveyId::Current, &format!("Run {RUNS}"), "") }
                </div>
                { self.progress(SurveyId::Current) }
                if let Some((survey, _)) = self.snapshots.get(&SurveyId::Current) {
                    { self.verdict(survey) }
                    { self.result(survey, session) }
                }
            </section>
        }
    }
}

const IN_FREE_PLAY: &str = "Each run repeats your actions, including Traffic, and goes on for two \
    more minutes. Its counts cover all requests, but the scoreboard’s rates cover the last 20.";

impl Surveys {
    fn lesson(&self) -> Option<&dyn AnyLesson> {
        self.catalog.get(&self.link.pattern)
    }

    fn is_running(&self, id: SurveyId) -> bool {
        self.running.contains_key(&id)
    }

    /// Discards the survey of the current settings.
    fn discard_current(&mut self) {
        self.surveys.remove(&SurveyId::Current);
        self.snapshots.remove(&SurveyId::Current);
        self.running.remove(&SurveyId::Current);
    }

    /// Starts a survey, or resumes a stopped one.
    fn start(&mut self, ctx: &Context<Self>, id: SurveyId) {
        let Some(lesson) = self.catalog.get(&self.link.pattern) else { return };
        let stopped = self.surveys.get(&id).is_some_and(|survey| survey.progress() < 1.0);
        if !stopped {
            let survey = match id {
                SurveyId::Declared(at) => Survey::declared(lesson, &lesson.sweeps()[at]),
                SurveyId::Current => {
                    let bare = self
                        .link_without_story(&ctx.props().session)
                        .filter(|_| self.without_story);
                    let link = bare.as_ref().unwrap_or(&self.link);
                    Survey::new(lesson, link, self.vary.as_deref(), RUNS)
                }
            };
            self.surveys.insert(id, survey);
        }
        let Some(survey) = self.surveys.get(&id) else { return };
        let job = |(row, link, seeds): Batch| {
            let to_msg = move |(report, _)| Msg::Measured(id, row, report);
            workers::start(Request::Measure(link, seeds), ctx.link().callback(to_msg))
        };
        let jobs = survey.batches(workers::max_workers()).into_iter().map(job).collect();
        self.running.insert(id, jobs);
    }

    /// Adds results. Returns whether to redraw now.
    fn add_results(&mut self, id: SurveyId, row: usize, report: Report) -> bool {
        let (Some(survey), Report::Measured(tally)) = (self.surveys.get_mut(&id), report) else {
            // The job could not run. Stop, so that the button offers to resume.
            return self.running.remove(&id).is_some();
        };
        survey.merge(row, tally);
        let (now, is_done) = (js_sys::Date::now(), survey.progress() >= 1.0);
        if is_done {
            self.running.remove(&id);
        }
        let should_redraw =
            is_done || self.snapshots.get(&id).is_none_or(|(_, ms)| now > ms + REDRAW_MS);
        if should_redraw {
            self.snapshot(id);
        }
        should_redraw
    }

    /// Takes a new copy of a survey for drawing.
    fn snapshot(&mut self, id: SurveyId) {
        if let Some(survey) = self.surveys.get(&id) {
            self.snapshots.insert(id, (Rc::new(survey.clone()), js_sys::Date::now()));
        }
    }

    fn button(&self, ctx: &Context<Self>, id: SurveyId, text: &str, title: &str) -> Html {
        let onclick = ctx.link().callback(move |_: MouseEvent| Msg::Toggle(id));
        let stopped = self.surveys.get(&id).is_some_and(|survey| survey.progress() < 1.0);
        let text = match (self.is_running(id), stopped) {
            (true, _) => "Stop",
            (false, true) => "Go on",
            (false, false) => text,
        };
        let test = if id == SurveyId::Current { "many-run" } else { "sweep-run" };
        html! {
            <button class="button small" data-test={test} {onclick}
                aria-label={(!title.is_empty()).then(|| format!("{text}: {title}"))}>
                { text.to_string() }
            </button>
        }
    }

    fn progress(&self, id: SurveyId) -> Html {
        let survey = self.surveys.get(&id).filter(|_| self.is_running(id));
        html! {
            if let Some(survey) = survey {
                <ProgressBar label="Runs made" fraction={survey.progress()} />
            }
        }
    }

    /// A predefined survey with its results so far.
    fn item(&self, ctx: &Context<Self>, at: usize, sweep: &Sweep) -> Html {
        let id = SurveyId::Declared(at);
        let experiment = ctx.props().session.experiment();
        let is_named = experiment.is_some_and(|preset| preset.watch.contains(sweep.title));
        html! {
            <li data-test="sweep" data-named={is_named.then_some("true")}>
                <div class="row">
                    <span>{ sweep.title }</span>
                    { self.button(ctx, id, "Measure", sweep.title) }
                </div>
                { self.progress(id) }
                if let Some((survey, _)) = self.snapshots.get(&id) {
                    { self.verdict(survey) }
                    <SurveyResults survey={survey.clone()} plots={sweep.plots.to_vec()}
                        kind={SurveyKind::Declared} />
                    <p class="hint">{ sweep.watch }</p>
                    <details data-test="sweep-method">
                        <summary>{ "How this was measured" }</summary>
                        <p class="hint">
                            { "These runs have " }
                            <a href={href(&survey.link)}>{ "settings of their own" }</a>
                            { ". Bands and ± are 95% intervals of the mean, and a point opens a \
                               run." }
                        </p>
                        { self.broken(survey) }
                    </details>
                }
            </li>
        }
    }

    /// Returns the current link with the pattern's measuring workload and no interventions. Returns
    /// `None` if that workload would change no setting.
    fn link_without_story(&self, session: &Session) -> Option<Link> {
        Survey::bare(&self.link, session.declared.study.measure)
    }

    /// Says whether the survey measured the current run as it is, or without the story and the
    /// user's interventions.
    fn measured(&self, survey: &Survey, session: &Session) -> Html {
        if survey.has(&self.link) {
            return html! { "Measured: this experiment as it is, with all that is done in it." };
        }
        let href = href(&survey.link);
        html! {
            <>
                { "Measured without the story and without what is done by hand: " }
                <a {href}>{ session.declared.study.measure }</a>{ "." }
            </>
        }
    }

    fn result(&self, survey: &Rc<Survey>, session: &Session) -> Html {
        let plot = Plot::of(self.metric(session));
        html! {
            <div class="many" data-test="many-result">
                <p class="hint" data-test="many-what">{ self.measured(survey, session) }</p>
                <SurveyResults survey={survey.clone()} plots={vec![plot]}
                    kind={SurveyKind::AdHoc} />
                { self.broken(survey) }
            </div>
        }
    }
}

/// Returns the value of the `<select>` that fired the event.
pub fn select_value(event: &Event) -> String {
    let select: HtmlSelectElement = event.target_unchecked_into();
    select.value()
}
