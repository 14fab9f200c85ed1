//! A survey, which repeats a run with many seeds and summarizes the results. It is one of the
//! pattern's sweeps, which starts at once, or **With other seeds**, which has a form. This file
//! starts, stops and resumes the runs, sets the redraw interval, and keeps the form in the link.

mod charts;
mod form;
mod violations;

use super::kept::with_kept;
use super::place::sweep_id;
use super::words::{method, notes, warnings};
use crate::browser::href;
use crate::by_address::ByAddress;
use crate::save::offer::{Savable, Subject};
use crate::widgets::progress_bar::ProgressBar;
use crate::workers::{self, Job, Screen};
use charts::SurveyResults;
use lesson::link::Link;
use lesson::{Plot, Sweep};
use measure::survey::{SeedBatch, Survey};
use session::Session;
use session::charts::own_broken_rules;
use session::charts::survey::{Choices, RUNS, SEEDS, Study, seeds_lead};
use session::jobs::{Report, Request};
use std::rc::Rc;
use violations::broken;
use yew::prelude::*;

/// Minimum interval between redraws while results arrive.
const REDRAW_MS: f64 = 200.0;

/// Give the component a key, so that another pattern or sweep starts afresh.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    /// The name of the sweep, or `None` for the current run.
    pub sweep: Option<&'static str>,
    /// The drawer's section, and the way to change it.
    pub section: AttrValue,
    pub choose: Callback<String>,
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
    study: Option<Study>,
    choices: Choices,
    /// Whether no job was running when the chart was left. It then waits for **Go on**.
    is_stopped: bool,
}

pub struct SurveyChart {
    sweep: Option<&'static Sweep>,
    state: Surveyed,
    /// The copy of the survey that was last drawn, with the timestamp in ms at which it was copied.
    /// The charts are redrawn only when it is replaced.
    snapshot: Option<(Rc<Study>, f64)>,
    /// The running jobs. Empty while the survey is stopped or complete.
    jobs: Vec<Job>,
}

impl Component for SurveyChart {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> SurveyChart {
        let Props { session, sweep: name, .. } = ctx.props();
        let sweeps = super::chart::sweeps(session);
        let sweep = sweeps.iter().find(|it| Some(it.name) == *name);
        let state = with_kept(session.trace.pattern, |kept| kept.surveys.remove(name));
        let state = state.unwrap_or_default();
        let mut chart = SurveyChart { sweep, state, snapshot: None, jobs: Vec::new() };
        chart.follow(session);
        let was_interrupted = chart.is_unfinished() && !chart.state.is_stopped;
        let is_new = sweep.is_some() && chart.state.study.is_none();
        if chart.adopt_section(ctx.props()) || was_interrupted || is_new {
            chart.start(ctx);
        }
        chart.take_snapshot();
        chart
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.state.is_stopped = self.jobs.is_empty();
        let (Props { session, sweep, .. }, state) = (ctx.props(), std::mem::take(&mut self.state));
        with_kept(session.trace.pattern, |kept| kept.surveys.insert(*sweep, state));
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let has_changed = self.follow(&ctx.props().session);
        if ctx.props().section != old.section && self.adopt_section(ctx.props()) {
            self.start(ctx);
            self.take_snapshot();
        }
        has_changed || ctx.props().section != old.section
    }

    /// Puts the choices into the section once there are results, so that its link has the chart.
    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Props { session, section, choose, .. } = ctx.props();
        let own = self.state.study.as_ref().map(|_| self.state.choices.section(session));
        let own = own.unwrap_or_else(|| SEEDS.to_string());
        if section.starts_with(SEEDS) && *section != own {
            choose.emit(own);
        }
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
            Msg::Metric(name) => self.state.choices.metric = Some(name),
            Msg::Vary(name) => {
                self.state.choices.varied = (!name.is_empty()).then_some(name);
                self.discard();
            }
            Msg::Workload(what) => {
                self.state.choices.without_story = !what.is_empty();
                self.discard();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let session = &ctx.props().session;
        let plots = self
            .sweep
            .map_or_else(|| vec![self.state.choices.plot(session)], |it| it.plots.to_vec());
        let broken = || own_broken_rules(session, self.state.choices.varied.as_deref());
        let results = match &self.snapshot {
            Some((study, _)) => results(study, plots),
            None => html! {
                <>
                    { warnings(broken().as_slice()) }
                    <p id="chart-hint">{ seeds_lead(session) }</p>
                </>
            },
        };
        html! {
            <>
                <div class="measure-tools">
                    if self.sweep.is_some() {
                        if self.is_unfinished() { { self.controls(ctx, "sweep-run") } }
                        <p data-test="fixed-study">
                            { "A fixed study: it ignores your settings." }</p>
                    } else {
                        { self.metrics(ctx, session) }
                        { self.parameters(ctx, session) }
                        { self.workload_select(ctx, session) }
                        { self.controls(ctx, "many-run") }
                    }
                </div>
                <div class="measure-chart survey" aria-busy={self.is_unfinished().to_string()}
                    data-test={if self.sweep.is_some() { "sweep" } else { "many" }}>
                    { results }
                </div>
            </>
        }
    }
}

impl SurveyChart {
    fn survey(&self) -> Option<&Survey> {
        self.state.study.as_ref().map(|study| &study.survey)
    }

    fn is_unfinished(&self) -> bool {
        self.survey().is_some_and(|survey| survey.progress() < 1.0)
    }

    /// Takes the choices that a link has put into the section. Returns whether they need new runs.
    fn adopt_section(&mut self, Props { section, .. }: &Props) -> bool {
        let Some(linked) = Choices::parse(section).filter(|_| section.starts_with(SEEDS)) else {
            return false;
        };
        let earlier = std::mem::replace(&mut self.state.choices, linked.clone());
        if (earlier.varied, earlier.without_story) != (linked.varied, linked.without_story) {
            self.discard();
        }
        self.state.study.is_none()
    }

    /// Discards a survey of another run, unless it covers this one with some seed. A sweep has
    /// settings of its own. Returns whether the run has changed.
    fn follow(&mut self, session: &Session) -> bool {
        let link = session.link.run_inputs();
        if self.sweep.is_some() || link == self.state.link {
            return false;
        }
        if self.survey().is_some_and(|survey| !survey.contains_run(&link)) {
            self.discard();
        }
        self.state.link = link;
        true
    }

    fn discard(&mut self) {
        (self.state.study, self.snapshot, self.jobs) = (None, None, Vec::new());
    }

    /// Starts the survey, or resumes it.
    fn start(&mut self, ctx: &Context<Self>) {
        let session = &ctx.props().session;
        let unfinished = self.state.study.take().filter(|it| it.survey.progress() < 1.0);
        let study = unfinished.or_else(|| match self.sweep {
            Some(sweep) => Study::of_sweep(session, sweep),
            None => Study::of_seeds(session, &self.state.choices, RUNS),
        });
        let Some(study) = study else { return };
        let job = |(row, link, seeds): SeedBatch| {
            let to_msg = move |(report, _)| Msg::Measured(row, report);
            workers::start(Request::Measure(link, seeds), ctx.link().callback(to_msg))
        };
        let count = workers::max_workers(Screen::Animated);
        self.jobs = study.survey.batches(count).into_iter().map(job).collect();
        self.state.study = Some(study);
    }

    /// Adds results. Returns whether to redraw now.
    fn add_results(&mut self, row: usize, report: Report) -> bool {
        let (Some(Study { survey, .. }), Report::Measured(tally)) = (&mut self.state.study, report)
        else {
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
        self.snapshot = self.state.study.clone().map(|it| (Rc::new(it), js_sys::Date::now()));
    }

    /// The button that starts, stops or resumes the survey, and the progress while it runs.
    fn controls(&self, ctx: &Context<Self>, test: &'static str) -> Html {
        let running = self.survey().filter(|_| !self.jobs.is_empty());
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
}

/// The results so far with their words. Once there are any, they can be saved.
fn results(study: &Rc<Study>, plots: Vec<Plot>) -> Html {
    let (survey, description) = (&study.survey, study.describe(&plots));
    let subject = if survey.varied_param.is_some() { Subject::Chart } else { Subject::Table };
    let name = study.sweep.map_or(SEEDS.to_string(), |sweep| sweep_id(sweep.name));
    let content = {
        let (study, plots) = (study.clone(), plots.clone());
        Callback::from(move |_| study.handout(&plots))
    };
    let example =
        html! { <a href={href(&survey.link)} data-test="many-run-link">{ "Open such a run" }</a> };
    html! {
        <>
            { warnings(&description.warnings) }
            <p id="chart-hint">{ &description.lead }</p>
            <SurveyResults study={ByAddress(study.clone())} {plots} />
            { notes(&description) }
            if study.sweep.is_none() { { broken(study.lesson, survey) } }
            <details data-test="method">
                <summary>{ "How this was measured" }</summary>
                { method(&description) }
                if study.sweep.is_some() || study.is_without_story { <p>{ example }</p> }
                if study.sweep.is_some() { { broken(study.lesson, survey) } }
            </details>
            if survey.progress() > 0.0 { <Savable {subject} {name} {content} /> }
        </>
    }
}
