//! The guarantees that broke in a survey, each with its number of runs and a link to an example.
//! The summary shows only the most frequent ones.

use crate::browser::href;
use lesson::statement::violation_text_by_title;
use lesson::{AnyLesson, pluralize};
use measure::survey::{Finding, Survey, SurveyRow};
use patternscope::patterns::catalog;
use session::charts::survey::{finding_text, unbroken_text};
use yew::prelude::*;

/// Maximum number of broken guarantees in the summary.
const FINDINGS_SHOWN: usize = 2;

/// The most frequent violations in plain words, each with a run that shows it.
pub fn verdict(survey: &Survey) -> Html {
    let done = survey.completed_runs();
    let Some(lesson) = catalog().get(&survey.link.pattern).filter(|_| done > 0) else {
        return html! {};
    };
    let findings = survey.findings(lesson);
    let line = |finding: &Finding| {
        html! {
            <p data-test="many-broken">
                <b>{ finding_text(survey, finding) + " " }</b>
                <a href={href(&finding.example)}>{ "Open one" }</a>
            </p>
        }
    };
    html! {
        <div class={classes!("notice", if findings.is_empty() { "good" } else { "bad" })}
            data-test="many-verdict">
            if findings.is_empty() {
                <p><b>{ unbroken_text(survey) }</b></p>
            }
            { for findings.iter().take(FINDINGS_SHOWN).map(line) }
        </div>
    }
}

/// Lists the violations for each value of the varied setting. If no setting is varied, lists them
/// only if the summary cannot show them all.
pub fn broken(lesson: &dyn AnyLesson, survey: &Survey) -> Html {
    if survey.varied_param.is_none()
        && survey.rows().all(|row| row.broken_guarantees.len() <= FINDINGS_SHOWN)
    {
        return html! {};
    }
    let rows = survey.curves.iter().flat_map(|line| line.rows.iter().map(|row| (line.name, row)));
    let row_html = |(name, row): (&str, &SurveyRow)| {
        let name = if name.is_empty() { String::new() } else { format!(" ({name})") };
        let prefix =
            survey.varied_param.map(|over| format!("{} = {}{name}: in", over.label, row.value));
        broken_in(lesson, row, prefix.as_deref().unwrap_or("In"))
    };
    rows.map(row_html).collect()
}

fn broken_in(lesson: &dyn AnyLesson, row: &SurveyRow, prefix: &str) -> Html {
    let line = |(title, (count, seed)): (&&'static str, &(u32, u32))| {
        let href = href(&row.link(*seed));
        let (runs, statement) =
            (pluralize(row.completed_runs, "run"), violation_text_by_title(lesson, title));
        html! {
            <p class="hint" data-test="many-broken-row">
                { format!("{prefix} {count} of {runs}, {statement}. ") }
                <a {href}>{ format!("See it: seed {seed}") }</a>
            </p>
        }
    };
    html! { { for row.broken_guarantees.iter().map(line) } }
}
