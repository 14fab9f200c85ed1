//! A survey, which repeats a run with many seeds and summarizes the results. It is one of the
//! pattern's sweeps, which starts at once, or **With other seeds**, which has a form. This file
//! starts, stops and resumes the runs, and sets their number and the redraw interval.

mod charts;
mod form;
mod handout;
mod violations;

use super::kept::with_kept;
use super::{own_broken_rules, rule_heading};
use crate::browser::href;
use crate::widgets::progress_bar::ProgressBar;
use crate::workers::{self, Job, Screen};
use charts::{SurveyKind, SurveyResults};
use lesson::link::Link;
use lesson::{AnyLesson, Plot, Sweep};
use measure::survey::{SeedBatch, Survey};
use patternscope::patterns::catalog;
use session::Session;
use session::jobs::{Report, Request};
use std::rc::Rc;
use violations::broken;
use yew::prelude::*;

/// Number of runs in the survey of the current settings, for each value of the varied parameter.
const RUNS: u32 = 400;
/// Minimum interval between redraws while results arrive.
const REDRAW_MS: f64 = 200.0;

const INTERVALS: &str = "Bands and ± are 95% intervals of the mean";
const IN_FREE_PLAY: &str = "Each run repeats your actions, including Traffic, and goes on for at \
    least two more minutes. Its counts cover all requests, but the scoreboard’s rates cover the \
    last 20.";

/// Give the component a key, so that another pattern or sweep starts afresh.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    /// The name of the sweep, or `None` for the current run.
    pub sweep: Option<&'static str>,
}

pub enum Msg {
    /// Start or stop the survey.
    Toggle,
    /// A background job has reported results. The index is that of the survey's row (one
    /// combination of settings) that the job measures.
    Measured(usize, Report),
    /// Show this metric.
    Metric(String),
    /// Vary this parameter, or none if the name is empty.
    Vary(String),
    /// The selected workload. Empty keeps the story's interventions, and any other value leaves
    /// them out.
    Workload(String),
}

/// The state that is kept while the chart is not shown.
#[derive(Default)]
pub struct Surveyed {
    /// The learner's run.
    link: Link,
    survey: Option<Survey>,
    metric: Option<String>,
    vary: Option<String>,
    without_story: bool,
    /// Whether no job was running when the chart was left. It then waits for **Go on**.
    is_stopped: bool,
}

pub struct SurveyChart {
    lesson: Option<&'static dyn AnyLesson>,
    sweep: Option<&'static Sweep>,
    state: Surveyed,
    /// The copy of the survey that was last drawn, with the timestamp in ms at which it was copied.
    /// The charts are redrawn only when it is replaced.
    snapshot: Option<(Rc<Survey>, f64)>,
    /// The running jobs. Empty while the survey is stopped or complete.
    jobs: Vec<Job>,
}

impl Component for SurveyChart {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> SurveyChart {
        let Props { session, sweep: name } = ctx.props();
        let lesson = catalog().get(session.trace.pattern);
        let sweep =
            lesson.and_then(|it| it.tables().sweeps.iter().find(|it| Some(it.name) == *name));
        let state = with_kept(session.trace.pattern, |kept| kept.surveys.remove(name));
        let state = state.unwrap_or_default();
        let mut chart = SurveyChart { lesson, sweep, state, snapshot: None, jobs: Vec::new() };
        chart.follow(session);
        let was_interrupted = chart.is_unfinished() && !chart.state.is_stopped;
        if was_interrupted || (sweep.is_some() && chart.state.survey.is_none()) {
            chart.start(ctx);
        }
        chart.take_snapshot();
        chart
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.state.is_stopped = self.jobs.is_empty();
        let (Props { session, sweep }, state) = (ctx.props(), std::mem::take(&mut self.state));
        with_kept(session.trace.pattern, |kept| kept.surveys.insert(*sweep, state));
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.follow(&ctx.props().session)
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Toggle => {
                if self.jobs.is_empty() {
                    self.start(ctx);
                } else {
                    self.jobs.clear();
                }
                self.take_snapshot();
            }
            Msg::Measured(row, report) => return self.add_results(row, report),
            Msg::Metric(name) => self.state.metric = Some(name),
            Msg::Vary(name) => {
                self.state.vary = (!name.is_empty()).then_some(name);
                self.discard();
            }
            Msg::Workload(what) => {
                self.state.without_story = !what.is_empty();
                self.discard();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let chart = match self.sweep {
            Some(sweep) => self.sweep_view(ctx, sweep),
            None => self.seeds_view(ctx),
        };
        html! { <>{ chart }{ self.savable(&ctx.props().session) }</> }
    }
}

impl SurveyChart {
    fn is_unfinished(&self) -> bool {
        self.state.survey.as_ref().is_some_and(|survey| survey.progress() < 1.0)
    }

    /// Discards a survey of another run, unless it covers this one with some seed. A sweep has
    /// settings of its own. Returns whether the run has changed.
    fn follow(&mut self, session: &Session) -> bool {
        let link = session.link.run_inputs();
        if self.sweep.is_some() || link == self.state.link {
            return false;
        }
        if self.state.survey.as_ref().is_some_and(|survey| !survey.contains_run(&link)) {
            self.discard();
        }
        self.state.link = link;
        true
    }

    fn discard(&mut self) {
        (self.state.survey, self.snapshot, self.jobs) = (None, None, Vec::new());
    }

    /// Starts the survey, or resumes it.
    fn start(&mut self, ctx: &Context<Self>) {
        let Some(lesson) = self.lesson else { return };
        let unfinished = self.state.survey.take().filter(|survey| survey.progress() < 1.0);
        let survey = unfinished.unwrap_or_else(|| self.new_survey(lesson, &ctx.props().session));
        let job = |(row, link, seeds): SeedBatch| {
            let to_msg = move |(report, _)| Msg::Measured(row, report);
            workers::start(Request::Measure(link, seeds), ctx.link().callback(to_msg))
        };
        let count = workers::max_workers(Screen::Animated);
        self.jobs = survey.batches(count).into_iter().map(job).collect();
        self.state.survey = Some(survey);
    }

    fn new_survey(&self, lesson: &dyn AnyLesson, session: &Session) -> Survey {
        if let Some(sweep) = self.sweep {
            return Survey::from_sweep(lesson, sweep);
        }
        let bare = self.link_without_story(session).filter(|_| self.state.without_story);
        let (settings, workload) = (session.settings(), session.declared.study.many_runs_query);
        let link = bare.clone().unwrap_or_else(|| settings.measured_link());
        Survey::new(lesson, &link, self.state.vary.as_deref(), RUNS).with_row_links(|name, text| {
            let row = settings.survey_row(name, text)?;
            let Some(bare) = &bare else { return Some(row) };
            let row = Survey::workload_link(&row, workload).unwrap_or_else(|| bare.clone());
            Some(row.with_param(name, Some(text)))
        })
    }

    /// Adds results. Returns whether to redraw now.
    fn add_results(&mut self, row: usize, report: Report) -> bool {
        let (Some(survey), Report::Measured(tally)) = (&mut self.state.survey, report) else {
            // The job could not run. Stop, so that the button offers to resume.
            self.jobs.clear();
            return true;
        };
        survey.merge(row, tally);
        let (now, is_done) = (js_sys::Date::now(), survey.progress() >= 1.0);
        if is_done {
            self.jobs.clear();
        }
        let should_redraw =
            is_done || self.snapshot.as_ref().is_none_or(|(_, ms)| now > ms + REDRAW_MS);
        if should_redraw {
            self.take_snapshot();
        }
        should_redraw
    }

    fn take_snapshot(&mut self) {
        self.snapshot = self.state.survey.clone().map(|it| (Rc::new(it), js_sys::Date::now()));
    }

    /// The button that starts, stops or resumes the survey, and the progress while it runs.
    fn controls(&self, ctx: &Context<Self>, test: &'static str) -> Html {
        let running = self.state.survey.as_ref().filter(|_| !self.jobs.is_empty());
        let text = match running {
            Some(_) => "Stop".to_string(),
            None if self.is_unfinished() => "Go on".to_string(),
            None => format!("Run {RUNS}"),
        };
        html! {
            <>
                <button class="button" data-test={test}
                    onclick={ctx.link().callback(|_: MouseEvent| Msg::Toggle)}>{ text }</button>
                if let Some(survey) = running {
                    <ProgressBar label="Runs made" fraction={survey.progress()} />
                }
            </>
        }
    }

    fn sweep_view(&self, ctx: &Context<Self>, sweep: &Sweep) -> Html {
        let (Some(lesson), Some((survey, _))) = (self.lesson, &self.snapshot) else {
            return html! {};
        };
        html! {
            <>
                <div class="measure-tools">
                    if self.is_unfinished() { { self.controls(ctx, "sweep-run") } }
                    <p data-test="fixed-study">{ "A fixed study: it ignores your settings." }</p>
                </div>
                <div class="measure-chart survey" data-test="sweep"
                    aria-busy={self.is_unfinished().to_string()}>
                    <p id="chart-hint">{ sweep.watch }</p>
                    <SurveyResults survey={survey.clone()} plots={sweep.plots.to_vec()}
                        kind={SurveyKind::Declared} />
                    <details data-test="sweep-method">
                        <summary>{ "How this was measured" }</summary>
                        <p class="hint">
                            { "These runs have " }
                            <a href={href(&survey.link)}>{ "settings of their own" }</a>
                            { format!(". {INTERVALS}, and a point opens a run.") }
                        </p>
                        { broken(lesson, survey) }
                    </details>
                </div>
            </>
        }
    }

    fn seeds_view(&self, ctx: &Context<Self>) -> Html {
        let session = &ctx.props().session;
        html! {
            <>
                <div class="measure-tools">
                    { self.metrics(ctx, session) }
                    { self.parameters(ctx, session) }
                    { self.workload_select(ctx, session) }
                    { self.controls(ctx, "many-run") }
                </div>
                <div class="measure-chart survey" data-test="many">
                    { rule_heading(own_broken_rules(session, self.state.vary.as_deref())) }
                    <p id="chart-hint">
                        { format!("Repeats this run with {RUNS} seeds, so that the random delays \
                                   and losses differ. ") }
                        if session.live().is_some() { { IN_FREE_PLAY } }
                    </p>
                    if let (Some(lesson), Some((survey, _))) = (self.lesson, &self.snapshot) {
                        <SurveyResults survey={survey.clone()} kind={SurveyKind::AdHoc}
                            plots={vec![Plot::of(self.metric(session))]} />
                        <p class="hint" data-test="many-what">{ self.measured(survey, session) }</p>
                        { broken(lesson, survey) }
                    }
                </div>
            </>
        }
    }

    /// Returns the current link with the pattern's measuring workload and no interventions. Returns
    /// `None` if that workload would change no setting.
    fn link_without_story(&self, session: &Session) -> Option<Link> {
        Survey::workload_link(&self.state.link, session.declared.study.many_runs_query)
    }

    fn leaves_story_out(&self, session: &Session) -> bool {
        self.state.without_story && self.link_without_story(session).is_some()
    }

    /// Says whether the survey measured the current run as it is, or without the story and the
    /// user's interventions.
    fn measured(&self, survey: &Survey, session: &Session) -> Html {
        if self.leaves_story_out(session) {
            return html! {
                <>
                    { "Measured without the story and your interventions. " }
                    <a href={href(&survey.link)}>{ "Open such a run" }</a>
                </>
            };
        }
        let is_slowed = !session.settings().story_delays(&session.link).is_empty();
        let text = match (is_slowed, survey.varied_param) {
            (false, _) => "Measured with the events of this run, including your interventions.",
            (true, None) => {
                "Measured with the events of this run, in which the story slows some messages on \
                 purpose."
            }
            (true, Some(_)) => {
                "Measured with the events of this run, but without the delays that the story adds \
                 for some values."
            }
        };
        html! { { text } }
    }
}
