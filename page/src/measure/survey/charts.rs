//! The results of a survey as charts and tables. The charts' scale, the tooltips and the table's
//! columns, such as the tail percentile, are set here. `crates/view/src/chart/sweep.rs` draws the
//! charts.
//!
//! A chart shows means with 95% confidence bands, and the values that theory predicts. Each point
//! links to a run whose result is close to that point's mean.

use super::violations::verdict;
use crate::browser::href;
use crate::widgets::size::use_size;
use crate::widgets::svg::{number, overlaid, picture};
use lesson::run::SampleSummary;
use lesson::{AxisScale, MetricKind, Plot};
use measure::survey::{Survey, SurveyCurve, SurveyRow};
use measure::wording::{MISSING, format_significant};
use patternscope::patterns::catalog;
use std::rc::Rc;
use view::Drawing;
use view::chart::sweep::{Graph, GraphLine, graph, legend};
use yew::prelude::*;

/// The size of a unit of the drawings, in CSS pixels.
const SCALE: f64 = 1.1;

/// Whether the survey is predefined by the pattern or was set up by the user. The tables of a
/// predefined survey start collapsed.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum SurveyKind {
    Declared,
    AdHoc,
}

#[derive(Properties)]
pub struct Props {
    pub survey: Rc<Survey>,
    pub plots: Vec<Plot>,
    pub kind: SurveyKind,
}

/// Compares surveys by pointer, because a deep comparison would cost as much as rendering.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.survey, &other.survey)
            && (&self.plots, self.kind) == (&other.plots, other.kind)
    }
}

/// The statistics of one plotted point, and the URL of a run close to its mean. `None` if no run
/// for that point has reported the metric.
pub type RowStats = Option<(SampleSummary, String)>;

/// Summarizes every row of every series, indexed by series and then by row. This sorts all samples,
/// so it is done once and shared by the chart and the table.
pub fn summarize(survey: &Survey, plot: &Plot) -> Vec<Vec<RowStats>> {
    let row_stats = |row: &SurveyRow| {
        let summary = row.summary(plot)?;
        Some((summary, href(&row.run_nearest_to(plot, summary.mean)?)))
    };
    survey.curves.iter().map(|line| line.rows.iter().map(row_stats).collect()).collect()
}

/// The survey's results so far.
#[component]
pub fn SurveyResults(Props { survey, plots, kind: survey_kind }: &Props) -> Html {
    // Render the tables only once the user has expanded them, because they take half of the render
    // time.
    let was_opened = use_state_eq(|| false);
    // The style sheet gives all charts the same size.
    let first = use_node_ref();
    let (width, height) = use_size(&first);
    let size = (width / SCALE, height / SCALE);
    let open = was_opened.setter();
    let ontoggle = move |_: Event| open.set(true);
    let all: Vec<(&Plot, Vec<Vec<RowStats>>)> =
        plots.iter().map(|plot| (plot, summarize(survey, plot))).collect();
    let sources = |plot: &Plot| survey.theory_sources(plot.metric);
    let varied = survey.curves.iter().any(|line| line.rows.len() > 1);
    let mut cited: Vec<&str> = plots.iter().flat_map(sources).collect();
    cited.dedup();
    let source = |source: &&str| html! { <p class="hint">{ format!("Theory: {source}.") }</p> };
    let missing_note = |plot: &Plot| {
        let note = survey.missing_note(catalog().get(&survey.link.pattern)?, plot.metric)?;
        Some(html! { <p class="hint" data-test="figure-notes">{ note }</p> })
    };
    let tables = || all.iter().map(|(plot, stats)| table(survey, plot, stats));
    let framed = |(index, (plot, stats)): (usize, &(&Plot, Vec<Vec<RowStats>>))| {
        let node = if index == 0 { first.clone() } else { NodeRef::default() };
        html! {
            <div class="plot" data-test="plot" ref={node}>{ chart(survey, plot, stats, size) }</div>
        }
    };
    html! {
        <>
            if let Some(legend) = legend_of(survey, plots, size.0).filter(|_| varied) {
                <div class="inks" style={format!("width:{width}px")}>
                    { picture(&legend) }
                </div>
            }
            if varied {
                <div class="plots">{ for all.iter().enumerate().map(framed) }</div>
            }
            { for plots.iter().filter_map(missing_note) }
            { verdict(survey) }
            if *survey_kind == SurveyKind::Declared {
                <details data-test="sweep-figures" {ontoggle}>
                    <summary>{ "The figures" }</summary>
                    if *was_opened {
                        { for tables() }
                    }
                    { for cited.iter().map(source) }
                </details>
            } else {
                { for tables() }
                { for cited.iter().map(source) }
            }
        </>
    }
}

/// Returns the legend of `plots`, unless each has a single line.
pub fn legend_of(survey: &Survey, plots: &[Plot], width: f64) -> Option<Drawing> {
    let names: Vec<&str> = survey.curves.iter().map(|line| line.name).collect();
    let theory = plots.iter().any(|plot| !survey.theory_sources(plot.metric).is_empty());
    (theory || names.len() > 1).then(|| legend(&names, theory.then_some("theory"), width))
}

pub fn graph_of(survey: &Survey, plot: &Plot, stats: &[Vec<RowStats>]) -> Graph {
    let dot = |(row, stats): (&SurveyRow, &RowStats)| {
        let expected = row.prediction_for(plot.metric).map(|theory| theory.mean);
        (stats.as_ref().map(|(summary, _)| *summary), expected)
    };
    let line = |(line, stats): (&SurveyCurve, &Vec<RowStats>)| GraphLine {
        name: line.name.to_string(),
        data_points: line.rows.iter().zip(stats).map(dot).collect(),
    };
    let value = |row: &SurveyRow| (row.value.clone(), row.numeric_value.map(|it| it as f64));
    Graph {
        title: survey.label(plot.metric).to_string(),
        varied_param_name: survey.varied_param.map_or(String::new(), |over| over.label.to_string()),
        x_values: survey.curves[0].rows.iter().map(value).collect(),
        x_spacing: survey.varied_param.map_or(AxisScale::Linear, |over| over.spacing),
        y_spacing: plot.y_scale,
        lines: survey.curves.iter().zip(stats).map(line).collect(),
    }
}

fn chart(survey: &Survey, plot: &Plot, stats: &[Vec<RowStats>], size: (f64, f64)) -> Html {
    let plotted = graph(&graph_of(survey, plot, stats), size.0, size.1);
    // These links are not tab stops, because the table offers the same links to keyboard users.
    let link = |(line, value, at): &(usize, usize, view::Point)| {
        let (name, row) = (survey.curves[*line].name, &survey.curves[*line].rows[*value]);
        let (stats, href) = stats[*line][*value].clone().unzip();
        let stats = stats.map(|stats| format_summary(&stats, plot)).unwrap_or_default();
        let name = if name.is_empty() { String::new() } else { format!("{name}, ") };
        let tooltip = format!("{name}{}: {stats}. Opens a run near this mean.", row.value);
        // Limit the clickable radius to half the distance to the nearest point, so that neighbors
        // do not overlap.
        let others =
            plotted.marker_positions.iter().filter(|other| (other.0, other.1) != (*line, *value));
        let halves = others.map(|(.., other)| (other.x - at.x).hypot(other.y - at.y) / 2.0);
        let r = number(halves.fold(9.0, f64::min).max(2.0));
        html! {
            <a {href} tabindex="-1" data-test="sweep-dot">
                <title>{ tooltip }</title>
                <circle class="catch" cx={number(at.x)} cy={number(at.y)} {r} />
            </a>
        }
    };
    overlaid(&plotted.drawing, html! { { for plotted.marker_positions.iter().map(link) } })
}

/// Formats a summary as "12.5 ± 0.4", or a proportion as "0.03 (0.01–0.08)".
pub fn format_summary(summary: &SampleSummary, plot: &Plot) -> String {
    let [mean, low, high, margin] = [
        summary.mean,
        summary.confidence_interval.0,
        summary.confidence_interval.1,
        summary.margin(),
    ]
    .map(format_significant);
    match plot.metric_kind {
        MetricKind::Amounts => format!("{mean} ± {margin}"),
        MetricKind::Indicators => format!("{mean} ({low}–{high})"),
    }
}

/// Returns the heading of the tail. With fewer than 1,000 samples, the 99.9th percentile is just
/// the maximum.
pub fn tail_label(stats: &[Vec<RowStats>]) -> &'static str {
    let enough = stats.iter().flatten().flatten().all(|(summary, _)| summary.count >= 1_000);
    if enough { "99.9th percentile" } else { "largest" }
}

fn table(survey: &Survey, plot: &Plot, stats: &[Vec<RowStats>]) -> Html {
    let rows = || {
        let all = survey.rows().zip(stats.iter().flatten());
        all.filter_map(|(row, stats)| Some((row, stats.as_ref()?.0)))
    };
    let theory = rows().any(|(row, _)| row.prediction_for(plot.metric).is_some());
    let tail = tail_label(stats);
    let named = survey.curves.iter().any(|line| !line.name.is_empty());
    let row = |(row, stats): (&SurveyRow, &RowStats)| {
        let value = if row.value.is_empty() { "mean" } else { &row.value };
        let Some((stats, href)) = stats.clone() else {
            return html! {
                <tr>
                    <th scope="row">{ value }</th>
                    <td>{ if row.completed_runs > 0 { MISSING } else { "…" } }</td>
                    if theory { <td></td> }
                    <td></td>
                </tr>
            };
        };
        let expected = row.prediction_for(plot.metric);
        let expected = expected.map_or("–".to_string(), |theory| format_significant(theory.mean));
        html! {
            <tr>
                <th scope="row">
                    <a {href} title="Opens a run near this mean">{ value }</a>
                </th>
                <td>{ format_summary(&stats, plot) }</td>
                if theory {
                    <td>{ expected }</td>
                }
                <td>{ format_significant(stats.p999) }</td>
            </tr>
        }
    };
    let group = |(line, stats): (&SurveyCurve, &Vec<RowStats>)| {
        html! {
            <tbody>
                if named {
                    <tr><th scope="rowgroup" colspan="4">{ line.name }</th></tr>
                }
                { for line.rows.iter().zip(stats).map(row) }
            </tbody>
        }
    };
    html! {
        <table class="card" data-test="many-table">
            <caption>{ survey.label(plot.metric) }</caption>
            <thead><tr>
                <th>{ survey.varied_param.map_or("", |over| over.label) }</th>
                <td>{ "measured" }</td>
                if theory {
                    <td>{ "theory" }</td>
                }
                <td>{ tail }</td>
            </tr></thead>
            { for survey.curves.iter().zip(stats).map(group) }
        </table>
    }
}
