//! The guarantees that broke in "Many runs", each with its number of runs and a link to an example.
//! The summary above the charts shows only the most frequent ones.

use super::Surveys;
use crate::browser::href;
use patternscope::lesson::statement::violation_by_title;
use patternscope::lesson::{AnyLesson, pluralize};
use patternscope::session::survey::{Finding, Survey, SurveyRow};
use yew::prelude::*;

/// Maximum number of broken guarantees in the summary above the charts.
const FINDINGS_SHOWN: usize = 2;

impl Surveys {
    /// The most frequent violations in plain words, each with a run that shows it.
    pub(super) fn verdict(&self, survey: &Survey) -> Html {
        let done: u32 = survey.rows().map(|row| row.done).sum();
        let Some(lesson) = self.lesson().filter(|_| done > 0) else { return html! {} };
        let (findings, runs) = (survey.findings(lesson), pluralize(done, "run"));
        let line = |Finding { statement, count, example, .. }: &Finding| {
            html! {
                <p data-test="many-broken">
                    <b>{ format!("In {count} of {runs}, {statement}. ") }</b>
                    <a href={href(example)}>{ "Open one" }</a>
                </p>
            }
        };
        html! {
            <div class={classes!("pinned", if findings.is_empty() { "good" } else { "bad" })}
                data-test="many-verdict">
                if findings.is_empty() {
                    <p><b>{ format!("No guarantee was broken in {runs}.") }</b></p>
                }
                { for findings.iter().take(FINDINGS_SHOWN).map(line) }
            </div>
        }
    }

    /// Lists the violations for each value of the varied setting. If no setting is varied, lists
    /// them only if the summary above the charts cannot show them all.
    pub(super) fn broken(&self, survey: &Survey) -> Html {
        let is_in_verdict =
            survey.over.is_none() && survey.rows().all(|row| row.broken.len() <= FINDINGS_SHOWN);
        self.lesson().filter(|_| !is_in_verdict).map(|it| broken(it, survey)).unwrap_or_default()
    }
}

/// Lists the number of runs in which each guarantee was broken.
fn broken(lesson: &dyn AnyLesson, survey: &Survey) -> Html {
    let rows = survey.lines.iter().flat_map(|line| line.rows.iter().map(|row| (line.name, row)));
    let row_html = |(name, row): (&str, &SurveyRow)| {
        let name = if name.is_empty() { String::new() } else { format!(" ({name})") };
        let prefix = survey.over.map(|over| format!("{} = {}{name}: in", over.label, row.value));
        broken_in(lesson, row, prefix.as_deref().unwrap_or("In"))
    };
    rows.map(row_html).collect()
}

fn broken_in(lesson: &dyn AnyLesson, row: &SurveyRow, prefix: &str) -> Html {
    let line = |(title, (count, seed)): (&&'static str, &(u32, u32))| {
        let href = href(&row.link(*seed));
        let (runs, statement) = (pluralize(row.done, "run"), violation_by_title(lesson, title));
        html! {
            <p class="hint" data-test="many-broken-row">
                { format!("{prefix} {count} of {runs}, {statement}. ") }
                <a {href}>{ format!("See it: seed {seed}") }</a>
            </p>
        }
    };
    html! { { for row.broken.iter().map(line) } }
}
