//! The remark beside the pseudocode while a rule is switched off. It names the guarantee that
//! has broken so far, compares a few metrics with the rule on and off, and offers "See a run
//! that needs it" and "Find the shortest run that breaks it".
//!
//! The metrics come from two runs: the current one, and a copy with the rules switched back on.

use super::optional_rules::{disabled_lines, is_explicitly_off};
use crate::browser::{href, is_phone};
use crate::panel::{Panel, event_button};
use crate::text::{capitalize, prose};
use crate::widgets::icon::icon;
use crate::widgets::scroll::scroll_into_view;
use crate::workers::{self, Job};
use lesson::algorithm::{Line, Rule};
use lesson::link::Link;
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::{CheckProgress, CheckResult, Counterexample, pluralize};
use measure::variants::{
    Cell, ComparisonCategory, ComparisonLine as Metric, Outcome, VariantComparison,
};
use patternscope::guide::offered_links;
use patternscope::patterns::catalog;
use session::blame::{BlameTrials, Cause};
use session::jobs::{Report, Request};
use session::verdict::broken_so_far;
use session::{Move, Session};
use yew::prelude::*;

/// Maximum number of changed metrics to show.
const METRICS_MAX: usize = 4;

pub enum Msg {
    /// Search for the shortest run that breaks a guarantee when this rule is off.
    Find(&'static Rule),
    /// Progress of the search for this rule, and whether it has finished.
    Progress(&'static Rule, Report, bool),
    /// A run of `comparison` has finished: its index and its outcome.
    ComparisonDone(usize, Outcome),
    /// A run of `blame` has finished: its index and its outcome.
    BlameDone(usize, Outcome),
}

/// The remark beside the listing while a rule is off.
#[derive(Default)]
pub struct RuleOff {
    link: Link,
    /// The current run with and without the switched-off rules, for comparing metrics.
    comparison: Option<VariantComparison>,
    /// Finds the rule to blame for a violation, by rerunning with one rule at a time back on.
    blame: BlameTrials,
    /// The jobs for `comparison` and `blame`.
    jobs: Vec<Job>,
    /// The search for the shortest run, while there is one.
    search: Option<Job>,
    /// The rule of the latest search, and that search's progress or result.
    found: Option<(&'static Rule, CheckProgress)>,
    /// Whether the search result still has to be scrolled into view.
    needs_scroll: bool,
    /// The event of the violation that the **What if** card reports.
    card_event: Option<u32>,
}

impl Component for RuleOff {
    type Message = Msg;
    type Properties = Panel;

    fn create(ctx: &Context<Self>) -> RuleOff {
        let mut rule_off = RuleOff::default();
        rule_off.sync(ctx);
        rule_off
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Panel) -> bool {
        self.sync(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Find(rule) => {
                let notify = ctx
                    .link()
                    .callback(move |(report, is_done)| Msg::Progress(rule, report, is_done));
                let request = Request::Shortest(self.link.clone(), rule.line.to_string());
                (self.search, self.found) = (Some(workers::start(request, notify)), None);
            }
            Msg::Progress(rule, report, is_over) => {
                if let Report::Checked(checked) = report {
                    self.found = Some((rule, checked));
                }
                self.needs_scroll = self.search.take_if(|_| is_over).is_some();
            }
            Msg::ComparisonDone(at, outcome) => {
                if let Some(compared) = &mut self.comparison {
                    compared.set_outcome(at, outcome);
                }
            }
            Msg::BlameDone(at, outcome) => self.blame.set_outcome(at, outcome),
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _first: bool) {
        if std::mem::take(&mut self.needs_scroll) {
            scroll_into_view(".remark .shortest", (8.0, 8.0));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = ctx.props();
        // List the rules that the link's `off` parameter names before those that other settings
        // disable.
        let lines = disabled_lines(&panel.session).into_iter();
        let (named, others): (Vec<_>, Vec<_>) =
            lines.partition(|it| is_explicitly_off(&panel.session, it));
        html! {
            <>
                { nothing_broken(panel) }
                { for named.into_iter().chain(others).map(|line| self.effect(ctx, line)) }
                { self.metrics_table(panel) }
            </>
        }
    }
}

impl RuleOff {
    /// Restarts the comparisons when the link describes a different run.
    fn sync(&mut self, ctx: &Context<Self>) {
        let link = ctx.props().session.link.run_inputs();
        if link == self.link {
            return;
        }
        (self.link, self.search, self.found) = (link, None, None);
        let lesson = catalog().get(&self.link.pattern);
        let session = &ctx.props().session;
        self.card_event =
            session.story().what_if().and_then(|card| Some(card.broken_guarantee?.event));
        self.blame = lesson
            .map(|it| BlameTrials::new(it, session, &disabled_lines(session)))
            .unwrap_or_default();
        let lesson = lesson.filter(|_| self.link.param("off").is_some());
        self.comparison =
            lesson.and_then(|lesson| VariantComparison::new(lesson, &self.link, "off"));
        let on_comparison = ctx.link().callback(|(at, outcome)| Msg::ComparisonDone(at, outcome));
        let jobs =
            self.comparison.as_ref().map(|compared| workers::compare(compared, &on_comparison));
        self.jobs = jobs.unwrap_or_default();
        let on_blame = ctx.link().callback(|(at, outcome)| Msg::BlameDone(at, outcome));
        self.jobs.extend(workers::outcomes(self.blame.pending_runs(), &on_blame));
    }

    /// Whether the **What if** card shows this violation. A phone's drawer covers the card.
    fn is_on_card(&self, session: &Session, verdict: &Verdict) -> bool {
        let VerdictStatus::Broken(event, _) = verdict.status else { return false };
        self.card_event == Some(event) && session.story().opens_what_if() && !is_phone()
    }

    /// Describes the effect of switching `line` off.
    fn effect(&self, ctx: &Context<Self>, line: &Line) -> Html {
        let Some(rule) = line.rule else { return html! {} };
        let panel = ctx.props();
        let session = &panel.session;
        let statements = session.trace.plain_statements();
        // Hide the violation while a question is open, because it would give the answer away.
        let broken = broken_so_far(session);
        let blamed = self
            .blame
            .verdict_to_show(line, &broken)
            .filter(|_| !session.story().has_open_question());
        let shown = blamed.map(|(verdict, _)| verdict).filter(|it| !self.is_on_card(session, it));
        let cause_text = blamed.map(|(_, cause)| cause.report_suffix(line)).unwrap_or_default();
        let is_blamed = blamed.is_some_and(|(_, cause)| cause == Cause::ThisRule);
        let example = offered_links::without_rule(session.trace.pattern, rule);
        let is_example = example.same_run(&session.link.run_inputs());
        // During an exercise, hide the buttons that lead to a failing run, because finding such a
        // run is the student's task.
        let is_exercise = session.exercise().is_some();
        let find = ctx.link().callback(move |_: MouseEvent| Msg::Find(rule));
        html! {
            <div class="off" data-test="without">
                if let Some((verdict, event)) = shown.and_then(|verdict| match verdict.status {
                    VerdictStatus::Broken(event, _) => Some((verdict, event)),
                    _ => None,
                }) {
                    <p data-test="without-broken">
                        <b class="tone-bad">{ "✗ " }{ statements.violation_headline(verdict) }</b>
                        { " at " }{ event_button(panel, event) }{ cause_text }</p>
                } else if session.story().has_open_question() {
                    <p>{ "The story asks about this moment. Answer it to see what the missing \
                        line changes." }</p>
                }
                <p class="hint"><b>{ format!("What line {} is for. ", line.number) }</b>
                    { rule.purpose }</p>
                <p class="row" hidden={is_exercise}>
                    if !is_blamed && !is_example && !session.story().has_open_question() {
                        <a class="button small" data-test="needs-it" href={href(&example)}>
                            { "See a run that needs it" }</a>
                    }
                    if rule.check.is_some() {
                        <button class="button small" data-test="shortest" onclick={find}
                            disabled={self.search.is_some()}>
                            { "Find the shortest run that breaks it" }</button>
                    }
                </p>
                if let Some((_, checked)) = self.found.as_ref().filter(|(it, _)| *it == rule) {
                    { shortest(session.trace.pattern, rule, checked) }
                }
            </div>
        }
    }

    /// A table of the metrics that differ with and without the switched-off rules.
    fn metrics_table(&self, panel: &Panel) -> Html {
        let ready = |it: &&VariantComparison| it.all.len() == 2 && it.finished_count() == 2;
        let Some(variants) = self.comparison.as_ref().filter(ready) else { return html! {} };
        if panel.session.story().has_open_question() {
            return html! {};
        }
        let mut lines = variants.lines();
        // These are the verdicts at the end of the run, which the cursor may not have reached.
        let session = &panel.session;
        let is_ahead = session.trace.verdicts.iter().any(
            |it| matches!(it.status, VerdictStatus::Broken(event, _) if event > session.cursor()),
        );
        lines.retain(|line| !is_ahead || line.topic != ComparisonCategory::Guarantee);
        let differ = lines.iter().filter(|line| line.differs).take(METRICS_MAX);
        let cell =
            |cell: &Option<Cell>| cell.as_ref().map_or("–".to_string(), |it| it.text.clone());
        let row = |line: &Metric| {
            html! {
                <tr>
                    <th scope="row">{ &line.label }</th>
                    <td>{ cell(&line.cells[0]) }</td>
                    <td class="changed">{ cell(&line.cells[1]) }</td>
                </tr>
            }
        };
        let reveal = |_: Event| scroll_into_view(".remark details[open]", (0.0, 8.0));
        html! {
            if lines.iter().any(|line| line.differs) {
                <details data-test="compare-rule" ontoggle={reveal}>
                    <summary>{ "Compare with the rule on" }{ icon("down") }</summary>
                    <table class="card" data-test="with-and-without">
                        <thead><tr><td></td><th scope="col">{ "Rule on" }</th>
                            <th scope="col">{ "Rule off" }</th></tr></thead>
                        <tbody>{ for differ.map(row) }</tbody>
                    </table>
                </details>
            } else if !is_ahead {
                <p class="hint">{ "Nothing else comes out differently in this run." }</p>
            }
        }
    }
}

/// Says that no guarantee is broken up to the cursor. Renders nothing if one is. Also renders
/// nothing during a question or an exercise, because the statement would give the answer away.
fn nothing_broken(panel: &Panel) -> Html {
    let session = &panel.session;
    if session.story().has_open_question()
        || session.exercise().is_some()
        || !broken_so_far(session).is_empty()
    {
        return html! {};
    }
    let rules = match disabled_lines(session).as_slice() {
        [line] => format!("line {}", line.number),
        lines => format!("{} rules", lines.len()),
    };
    let has_more = session.live().is_none() && session.cursor() < session.trace.last();
    let extent = if has_more || session.live().is_some() { "so far" } else { "in this run" };
    html! {
        <p data-test="nothing-broken">
            <b>{ format!("No guarantee is broken {extent}, even with {rules} off.") }</b>
            if has_more {
                { " " }<button class="inline" data-test="to-run-end"
                    onclick={panel.on(Move::End)}>{ "Go to the end" }</button>
            }
        </p>
    }
}

/// The result of the search for the shortest run.
fn shortest(pattern: &str, rule: &Rule, checked: &CheckProgress) -> Html {
    let lesson = catalog().get(pattern);
    let title =
        lesson.map_or(rule.protected_guarantee, |lesson| lesson.title_of(rule.protected_guarantee));
    let statements = lesson.map(|lesson| lesson.tables().statements).unwrap_or_default();
    let headline = capitalize(&statements.violation_text(rule.protected_guarantee, title));
    match &checked.found {
        None => html! { <p class="soft">{ format!("{} states so far …", checked.states) }</p> },
        Some(CheckResult::Broken(counterexample)) => {
            let Counterexample { why, moves, run } = &**counterexample;
            let count = match rule.check.map_or(0, |check| check.bounds.opening_moves.len()) {
                0 => pluralize(moves.len() as u64, "step"),
                given => {
                    let more = pluralize(moves.len().saturating_sub(given) as u64, "step");
                    format!("{more} after {given} that set the scene")
                }
            };
            html! {
                <div class="shortest">
                    <p data-test="shortest-found">
                        { prose(&format!("{headline}: {why}. The shortest such run takes {count}, \
                            with a small cluster and settings of its own.")) }
                    </p>
                    if let Some((link, event)) = run {
                        <p><a class="button small" data-test="shortest-run"
                            href={href(&Link { cursor_event: Some(event.to_string()),
                                ..link.clone() })}>
                            { "Open this run" }</a></p>
                    }
                </div>
            }
        }
        Some(CheckResult::Holds | CheckResult::TooMany) => html! {
            <p class="soft">{ format!("No such run among {} states.", checked.states) }</p>
        },
    }
}
