//! The **Break it** button, with the progress and the result of its search. A worker runs the
//! search, and the run that it finds opens as a link.

use crate::app::navigate;
use crate::browser::href;
use crate::widgets::icon::icon;
use crate::workers::{self, Job};
use patternscope::fault_search::{
    FAULTS_TRIED, FEWER_RUNS, Finding, NOT_COUNTED, RUNS, Searched, link_to_search,
};
use patternscope::link::Link;
use patternscope::patterns::catalog;
use patternscope::session::Session;
use patternscope::session::jobs::{Report, Request};
use yew::prelude::*;

const TESTING: &str = "Testing these settings with random faults";

/// The search's settings. Give the component a key, so that other settings start afresh.
#[derive(Properties, PartialEq)]
pub struct Props {
    pub link: Link,
    /// The guarantees to break. If empty, the search chooses them.
    pub guarantees: Vec<String>,
}

pub enum Msg {
    Start,
    Stop,
    Progress(Report),
}

/// The button and its search.
#[derive(Default)]
pub struct BreakIt {
    job: Option<Job>,
    searched: Option<Searched>,
}

impl Component for BreakIt {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> BreakIt {
        super::add_styles();
        BreakIt::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { link, guarantees } = ctx.props();
        match msg {
            Msg::Start => {
                let request = Request::Break(link.clone(), guarantees.clone(), RUNS);
                let notify = ctx.link().callback(|(report, _)| Msg::Progress(report));
                *self = BreakIt { job: Some(workers::start(request, notify)), searched: None };
            }
            Msg::Progress(Report::Searched(searched)) => {
                self.job.take_if(|_| searched.is_over);
                if let Some(found) = searched.found.as_ref().filter(|_| searched.is_over) {
                    navigate(&found.link);
                }
                self.searched = Some(*searched);
            }
            Msg::Stop | Msg::Progress(_) => *self = BreakIt::default(),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let result = self.searched.as_ref().filter(|searched| searched.is_over);
        html! {
            <div class="break-it" data-test="search">
                if result.is_none() { { self.controls(ctx) } }
                <div role="status">
                    { for result.map(|searched| match &searched.found {
                        Some(finding) => found(props, finding),
                        None => none_found(props, searched),
                    }) }
                </div>
            </div>
        }
    }
}

impl BreakIt {
    /// The button that starts the search, and stops it while it runs.
    fn controls(&self, ctx: &Context<Self>) -> Html {
        let is_running = self.job.is_some();
        let onclick = ctx.link().callback(move |_| if is_running { Msg::Stop } else { Msg::Start });
        let about = match &self.searched {
            _ if !is_running => "Looks for a run that fails with your settings.".to_string(),
            Some(Searched { found: Some(_), .. }) => {
                "A run failed. Looking for a simpler one…".to_string()
            }
            Some(searched) => format!("{TESTING}: {}", searched.runs_text()),
            None => format!("{TESTING}…"),
        };
        let class = if is_running { "progress-of-search" } else { "about-search" };
        html! {
            <div class="break-controls">
                <button class="button small" data-test="break-it" {onclick}>
                    if is_running { { "Stop" } } else { { icon("bolt") }{ "Break it" } }
                </button>
                <span {class}>{ about }</span>
            </div>
        }
    }
}

/// The button for a panel, which searches for one guarantee or for any. An exercise has none,
/// because the search could solve it.
pub fn offer(session: &Session, guarantee: Option<&str>) -> Html {
    html! {
        if session.exercise.is_none() && !session.trace.is_imported() {
            { button(session, Vec::from_iter(guarantee.map(String::from))) }
        }
    }
}

/// The button that searches with the settings of `session`.
pub fn button(session: &Session, guarantees: Vec<String>) -> Html {
    let Some(lesson) = catalog().get(&session.link.pattern) else { return html! {} };
    let link = link_to_search(lesson, &session.link);
    let settings = Link { params: link.params.clone(), ..Link::of(&link.pattern) };
    let key = format!("{settings} {}", link.acts.is_empty());
    html! { <><BreakIt {key} {link} {guarantees} /></> }
}

fn found(props: &Props, finding: &Finding) -> Html {
    let statements = catalog().get(&props.link.pattern).map(|lesson| lesson.statements());
    let broken = statements.and_then(|it| it.happened(&finding.guarantee)).unwrap_or(&finding.why);
    html! {
        <p>{ format!("In one run, {broken}. ") }
            <a data-test="show-found" href={href(&finding.link)}>{ "Show that run" }</a></p>
    }
}

/// Says that no run failed, with the faults and the guarantees that were and were not tested.
fn none_found(props: &Props, searched: &Searched) -> Html {
    let Some(lesson) = catalog().get(&props.link.pattern) else { return html! {} };
    let mut checked = lesson.guarantees(&lesson.params().resolve(&props.link.params).0);
    checked.retain(|verdict| searched.checked.iter().any(|name| name == verdict.name));
    let untested = searched.untested(lesson, &props.link);
    let what = match (props.guarantees.as_slice(), checked.as_slice()) {
        ([_, ..], [only]) => format!("“{}”", only.title),
        _ if untested.is_empty() => "a guarantee".to_string(),
        _ => "a tested guarantee".to_string(),
    };
    let mut named: Vec<String> = untested.iter().map(|(title, _)| format!("“{title}”")).collect();
    // A search for chosen guarantees makes no claim about the others.
    if !props.guarantees.is_empty() && !checked.is_empty() {
        named.clear();
    }
    html! {
        <>
            <p data-test="none-found">
                { format!("{} with faults, and none broke {what}.", searched.runs_text()) }</p>
            if !named.is_empty() {
                <p data-test="untested">{ format!("Not tested: {}.", named.join(", ")) }</p>
            }
            <details>
                <summary>{ "This is a test, not a proof. " }<u>{ "What was tried?" }</u></summary>
                if searched.runs < RUNS {
                    <p>{ FEWER_RUNS }</p>
                }
                <p>{ format!("The runs had random requests, and {FAULTS_TRIED}. {NOT_COUNTED}") }
                    { " Tested:" }</p>
                <ul>{ for checked.iter().map(|verdict| html! { <li>{ verdict.title }</li> }) }</ul>
                if !untested.is_empty() {
                    <p>{ "Not tested:" }</p>
                    <ul>{ for untested.iter().map(|(title, reason)| html! {
                        <li>{ format!("{title}. {reason}") }</li>
                    }) }</ul>
                }
            </details>
        </>
    }
}
