//! The result of a search, below its button: the run that failed, or what was tried in vain and
//! any prepared run that does fail.

use super::search::Props;
use crate::browser::href;
use fault_search::{
    DEFAULT_RUNS, FAULTS_TRIED_TEXT, Finding, IGNORED_VIOLATIONS_TEXT, KnownRun, SearchProgress,
    WORK_LIMIT_REACHED_TEXT,
};
use patternscope::patterns::catalog;
use yew::prelude::*;

const FAILS: &str = "the guarantee is broken";

pub(super) fn result(props: &Props, searched: &SearchProgress) -> Html {
    let outcome = match &searched.found {
        Some(finding) => found(props, finding),
        None if searched.runs == 0 && !searched.is_over => html! {
            <p data-test="none-found">{ "The time was up before the first run had ended." }</p>
        },
        None => none_found(props, searched),
    };
    html! { <>{ for searched.known.iter().map(|run| known(props, run)) }{ outcome }</> }
}

/// Offers a prepared run that shows what the search has missed.
fn known(props: &Props, run: &KnownRun) -> Html {
    let statements = catalog().get(&props.link.pattern).map(|lesson| lesson.tables().statements);
    let broken = statements.and_then(|it| it.happened_text(&run.guarantee));
    let settings = if run.link.params == props.link.params { "" } else { " with other settings" };
    let text = format!("In a prepared run{settings}, {}. ", broken.unwrap_or(FAILS));
    html! {
        <p data-test="known-run"><b>{ "It can fail. " }</b>{ text }
            <a data-test="show-known" href={href(&run.link)}>{ "Show the prepared run" }</a></p>
    }
}

fn found(props: &Props, finding: &Finding) -> Html {
    let statements = catalog().get(&props.link.pattern).map(|lesson| lesson.tables().statements);
    let broken =
        statements.and_then(|it| it.happened_text(&finding.guarantee)).unwrap_or(&finding.why);
    if props.shown.same_run_in_any_order(&finding.link) {
        return html! { <p data-test="found-shown">{ format!("In this run, {broken}.") }</p> };
    }
    html! {
        <p>{ format!("In one run, {broken}. ") }
            <a data-test="show-found" href={href(&finding.link)}>{ "Show that run" }</a></p>
    }
}

/// Says that no run failed, with the faults and the guarantees that were and were not tested.
fn none_found(props: &Props, searched: &SearchProgress) -> Html {
    let Some(lesson) = catalog().get(&props.link.pattern) else { return html! {} };
    let all = lesson.guarantees(&lesson.params().resolve(&props.link.params).0);
    let mut checked = Vec::from_iter(&all);
    checked.retain(|verdict| searched.checked.iter().any(|name| name == verdict.name));
    let untested = searched.untested_guarantees(lesson, &props.link);
    let what = match (props.guarantees.as_slice(), checked.as_slice()) {
        ([_, ..], [only]) => format!("“{}”", only.title),
        _ if untested.is_empty() => "a guarantee".to_string(),
        _ => "a tested guarantee".to_string(),
    };
    let unpromised = |title: &str| {
        all.iter().any(|it| it.title == title && it.promised.is_err() && it.when != "sometimes")
    };
    // A search for chosen guarantees makes no claim about the others.
    let skips_allowed =
        props.guarantees.is_empty() && untested.iter().any(|(title, _)| unpromised(title));
    let is_excused = !props.guarantees.is_empty() && checked.iter().any(|it| it.promised.is_ok());
    let start = if searched.is_over { "The search" } else { "Until its time was up, the search" };
    let runs = searched.runs_text();
    let is_allowed = !props.guarantees.is_empty() && !is_excused && !checked.is_empty();
    let verdict = if searched.known.is_some() {
        "and came across no such run".to_string()
    } else {
        format!("and none broke {what}")
    };
    html! {
        <>
            <p data-test="none-found">
                { format!("{start} tried {runs} with faults, {verdict}.") }</p>
            if is_allowed && searched.known.is_none() {
                <p>{ "Your settings still do not promise it." }</p>
            }
            if skips_allowed {
                <p data-test="untested">
                    { "Guarantees that are allowed to fail have a search of their own." }</p>
            }
            if is_excused {
                <p>{ "It does not count failures from faults that the pattern rules out." }</p>
            }
            <details>
                <summary>{ "This is a test, not a proof. " }<u>{ "What was tried?" }</u></summary>
                if searched.is_over && searched.runs < DEFAULT_RUNS {
                    <p>{ WORK_LIMIT_REACHED_TEXT }</p>
                }
                <p>{ format!("The runs had random requests, and {FAULTS_TRIED_TEXT}. \
                              {IGNORED_VIOLATIONS_TEXT}") }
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
