//! The results of a survey as charts and tables. The charts' scale and the tooltips are set here.
//! `session::charts::survey` has their words, and `crates/view/src/chart/sweep.rs` draws them.
//!
//! A chart shows means with 95% confidence bands, and the values that theory predicts. Each point
//! links to a run whose result is close to that point's mean.

use super::violations::verdict;
use crate::browser::href;
use crate::by_address::ByAddress;
use crate::widgets::size::use_size;
use crate::widgets::svg::{number, overlaid, picture};
use lesson::Plot;
use measure::survey::{Survey, SurveyCurve, SurveyRow};
use session::charts::survey::{
    self, RowStats, Study, format_summary, graph_of, legend_of, summarize,
};
use view::chart::sweep::graph;
use yew::prelude::*;

/// The size of a unit of the drawings, in CSS pixels.
const SCALE: f64 = 1.1;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub study: ByAddress<Study>,
    pub plots: Vec<Plot>,
}

/// The survey's results so far. The tables of a sweep start collapsed.
#[component]
pub fn SurveyResults(Props { study: ByAddress(study), plots }: &Props) -> Html {
    let survey = &study.survey;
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
    let varied = survey.curves.iter().any(|line| line.rows.len() > 1);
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
            { verdict(survey) }
            if study.sweep.is_some() {
                <details data-test="sweep-figures" {ontoggle}>
                    <summary>{ "The figures" }</summary>
                    if *was_opened {
                        { for tables() }
                    }
                </details>
            } else {
                { for tables() }
            }
        </>
    }
}

fn chart(survey: &Survey, plot: &Plot, stats: &[Vec<RowStats>], size: (f64, f64)) -> Html {
    let plotted = graph(&graph_of(survey, plot, stats), size.0, size.1);
    // These links are not tab stops, because the table offers the same links to keyboard users.
    let link = |(line, value, at): &(usize, usize, view::Point)| {
        let (name, row) = (survey.curves[*line].name, &survey.curves[*line].rows[*value]);
        let stats = stats[*line][*value];
        let href = typical_run(row, plot, stats);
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

/// Returns the address of a run whose result is close to the mean.
fn typical_run(row: &SurveyRow, plot: &Plot, stats: RowStats) -> Option<String> {
    Some(href(&row.run_nearest_to(plot, stats?.mean)?))
}

fn table(survey: &Survey, plot: &Plot, stats: &[Vec<RowStats>]) -> Html {
    let mut texts = survey::table(survey, plot, stats).into_iter();
    let head = texts.next().unwrap_or_default();
    let cells =
        |texts: &[String]| Html::from_iter(texts[1..].iter().map(|it| html! { <td>{ it }</td> }));
    let row = |((row, stats), texts): ((&SurveyRow, &RowStats), Vec<String>)| {
        html! {
            <tr>
                <th scope="row">
                    if let Some(href) = typical_run(row, plot, *stats) {
                        <a {href} title="Opens a run near this mean">{ &texts[0] }</a>
                    } else {
                        { &texts[0] }
                    }
                </th>
                { cells(&texts) }
            </tr>
        }
    };
    let group = |(line, stats): (&SurveyCurve, &Vec<RowStats>)| {
        html! {
            <tbody>
                if !line.name.is_empty() {
                    <tr><th scope="rowgroup" colspan="4">{ line.name }</th></tr>
                }
                { for line.rows.iter().zip(stats).zip(&mut texts).map(row) }
            </tbody>
        }
    };
    html! {
        <table class="card" data-test="many-table">
            <caption>{ survey.label(plot.metric) }</caption>
            <thead><tr><th>{ &head[0] }</th>{ cells(&head) }</tr></thead>
            { for survey.curves.iter().zip(stats).map(group) }
        </table>
    }
}
