//! The **Break it** button, with the progress and the result of its search. A worker runs the
//! search, and the run that it finds opens as a short story.
//!
//! The search limits its work, but not its time. So the page stops one that has found nothing
//! after a few seconds, and offers to repeat it without that limit.

use super::result::result;
use crate::app::navigate;
use crate::widgets::icon::icon;
use crate::workers::{self, Job};
use fault_search::{DEFAULT_RUNS, SearchProgress, link_to_search};
use gloo_timers::callback::Timeout;
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::Session;
use session::found_run::story_link;
use session::jobs::{Report, Request};
use yew::prelude::*;

const TESTING: &str = "Testing these settings with random faults";
/// Time in ms after which a search stops.
const LIMIT_MS: u32 = 9_000;
/// Time in ms after which the story's run is tried, which the search itself leaves to the end.
const STORY_AFTER_MS: u32 = 6_000;

/// The search's settings. Give the component a key, so that other settings start afresh.
#[derive(Properties, PartialEq)]
pub struct Props {
    pub link: Link,
    /// The guarantees to break. If empty, the search chooses them.
    pub guarantees: Vec<String>,
    /// The run on the screen.
    pub shown: Link,
}

pub enum Msg {
    Start,
    Stop,
    Progress(Report),
    TryStory,
    StoryTried(Report),
    TimeUp,
}

/// The button and its search.
#[derive(Default)]
pub struct BreakIt {
    /// Empty unless the search is running.
    jobs: Vec<Job>,
    timers: Vec<Timeout>,
    searched: Option<SearchProgress>,
    /// The result of trying only the prepared runs, for a search whose time is up.
    fallback: Option<SearchProgress>,
    is_time_up: bool,
}

impl Component for BreakIt {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> BreakIt {
        super::add_styles();
        BreakIt::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Start => self.start(ctx),
            Msg::Progress(Report::Searched(searched)) => self.searched = Some(*searched),
            Msg::Stop | Msg::Progress(_) => *self = BreakIt::default(),
            Msg::TryStory => self.jobs.push(job(ctx, 0, Msg::StoryTried)),
            Msg::StoryTried(Report::Searched(searched)) => self.fallback = Some(*searched),
            Msg::StoryTried(_) => {}
            Msg::TimeUp => self.is_time_up = true,
        }
        if self.is_running() && self.should_end() {
            self.end();
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let ended = self.searched.as_ref().filter(|_| !self.is_running());
        html! {
            <div class="break-it" data-test="search">
                { self.controls(ctx) }
                <div role="status">{ for ended.map(|searched| result(ctx.props(), searched)) }</div>
            </div>
        }
    }
}

impl BreakIt {
    fn is_running(&self) -> bool {
        !self.jobs.is_empty()
    }

    /// Whether the search has had to stop early, without a finding.
    fn was_stopped(&self) -> bool {
        self.is_time_up
            && self.searched.as_ref().is_some_and(|it| !it.is_over && it.found.is_none())
    }

    fn start(&mut self, ctx: &Context<Self>) {
        let after = |ms, msg: Msg| {
            let scope = ctx.link().clone();
            Timeout::new(ms, move || scope.send_message(msg))
        };
        let timers = if self.was_stopped() {
            Vec::new()
        } else {
            vec![after(STORY_AFTER_MS, Msg::TryStory), after(LIMIT_MS, Msg::TimeUp)]
        };
        *self = BreakIt {
            jobs: vec![job(ctx, DEFAULT_RUNS, Msg::Progress)],
            timers,
            ..BreakIt::default()
        };
    }

    fn should_end(&self) -> bool {
        let Some(searched) = &self.searched else { return self.is_time_up };
        let is_shortening = searched.has_failed && searched.found.is_none();
        searched.is_over || (self.is_time_up && !is_shortening)
    }

    fn end(&mut self) {
        self.jobs.clear();
        self.timers.clear();
        let searched = self.searched.get_or_insert_default();
        if let Some(fallback) = self.fallback.take().filter(|_| searched.found.is_none()) {
            (searched.found, searched.known) = (fallback.found, fallback.known);
        }
        if let Some(found) = &mut searched.found {
            let story =
                catalog().get(&found.link.pattern).and_then(|it| story_link(it, &found.link));
            found.link = story.unwrap_or(found.link.clone());
            // If a prepared run shows more of a rule's harm, the reader chooses between the two.
            if searched.known.is_none() {
                navigate(&found.link);
            }
        }
    }

    /// The button that starts the search, and stops it while it runs.
    fn controls(&self, ctx: &Context<Self>) -> Html {
        let is_running = self.is_running();
        let onclick = ctx.link().callback(move |_| if is_running { Msg::Stop } else { Msg::Start });
        let label = if self.was_stopped() { "Search longer" } else { "Break it" };
        let progress = match &self.searched {
            Some(SearchProgress { has_failed: true, .. }) => {
                "A run failed. Looking for a simpler one…".to_string()
            }
            Some(searched) => format!("{TESTING}: {}", searched.runs_text()),
            None => format!("{TESTING}…"),
        };
        html! {
            <div class="break-controls">
                <button class="button small" data-test="break-it" {onclick}
                    title="Looks for a run that fails with your settings">
                    if is_running { { "Stop" } } else { { icon("bolt") }{ label } }
                </button>
                if is_running { <span class="progress-of-search">{ progress }</span> }
            </div>
        }
    }
}

/// Starts a search with this many random `runs`.
fn job(ctx: &Context<BreakIt>, runs: u32, to_msg: fn(Report) -> Msg) -> Job {
    let Props { link, guarantees, .. } = ctx.props();
    let request = Request::Break(link.clone(), guarantees.clone(), runs);
    workers::start(request, ctx.link().callback(move |(report, _)| to_msg(report)))
}

/// The button that searches with the settings of `session`.
pub fn button(session: &Session, guarantees: Vec<String>) -> Html {
    let Some(lesson) = catalog().get(&session.link.pattern) else { return html! {} };
    let link = link_to_search(lesson, &session.link);
    let settings = Link { params: link.params.clone(), ..Link::of(&link.pattern) };
    let key = format!("{settings} {}", link.interventions.is_empty());
    html! { <><BreakIt {key} {link} {guarantees} shown={session.link.run_inputs()} /></> }
}
