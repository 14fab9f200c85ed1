//! The legend beside the chart: the current value of each curve, a list for switching between
//! charts, and the histogram of one node.

use super::chart::{focused_series, swatch};
use crate::panel::Panel;
use crate::widgets::svg::picture;
use lesson::chart::{Chart, ChartSeries};
use lesson::draw::{Room, Subject};
use session::{Select, Session};
use view::chart::{self, histogram};
use view::{ChartOptions, Target, YAxis};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

const HISTOGRAM_SIZE: (f64, f64) = (184.0, 104.0);

#[derive(Properties, Clone, PartialEq)]
pub struct LegendProps {
    pub panel: Panel,
    /// Index into the run's charts.
    pub chart: usize,
    /// Switches to the chart with this index.
    pub show: Callback<usize>,
}

/// The chart's legend, with each curve's value at the playhead. Below it is the histogram of one
/// curve, preferably that of the hovered or selected node.
#[component]
pub fn ChartLegend(props: &LegendProps) -> Html {
    let LegendProps { panel, chart: number, show } = props;
    let (trace, cursor) = (&panel.session.trace, panel.session.cursor());
    let chart = &trace.charts[*number];
    let y_axis =
        YAxis::new(trace, &ChartOptions { chart_index: *number, ..ChartOptions::default() });
    let values = trace.chart_values_at_event(*number, cursor);
    let chosen =
        focused_series(&panel.session, chart).or_else(|| inset_series(&panel.session, chart));
    let chosen = chosen.or(highest_series(chart, &values)).unwrap_or(0);
    let values = values.into_iter().map(|value| y_axis.format_value(value));
    let lines = chart.series.iter().zip(values).enumerate();
    let distribution = trace.distribution(*number, chosen, cursor);
    let onchange = show.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        usize::try_from(select.selected_index()).unwrap_or(0)
    });
    html! {
        <div class="readings" data-test="beside" role="group" aria-label="At the playhead">
            if trace.charts.len() > 1 {
                <select aria-label="Chart" {onchange}>
                    { for trace.charts.iter().enumerate().map(|(at, it)| html! {
                        <option selected={at == *number}>{ it.title }</option>
                    }) }
                </select>
            }
            <ul class="legend">
                { for lines.map(|(at, (line, value))| entry(panel, at, line, value)) }
            </ul>
            if let Some(it) = distribution {
                <div class="gaps">
                    <p class="name">{ &it.title }</p>
                    { picture(&histogram::histogram(&it, HISTOGRAM_SIZE.0, HISTOGRAM_SIZE.1)) }
                    <p class="hint">{ &it.tail_caption }</p>
                </div>
            }
        </div>
    }
}

fn entry(panel: &Panel, at: usize, line: &ChartSeries, value: String) -> Html {
    let pressed = line.node.is_some() && panel.session.selected() == line.node.map(Target::Node);
    let select = line.node.filter(|_| !pressed).map(Target::Node);
    let label = html! {
        <>{ swatch(at) }<span>{ &line.name }</span><b class="mono">{ value }</b></>
    };
    html! {
        <li>
            if line.node.is_some() {
                <button class="plain" aria-pressed={pressed.to_string()}
                    onclick={panel.on(Select::Target(select))}>{ label }</button>
            } else {
                <p>{ label }</p>
            }
        </li>
    }
}

/// Returns the series of the node that the scene's inset (its close-up box) currently shows.
fn inset_series(session: &Session, chart: &Chart) -> Option<usize> {
    match session.inspector().scene(Room::Wide)?.item("inset")?.click_target? {
        Subject::PartOf(node) => chart::line_of_target(chart, Some(Target::Node(node))),
        Subject::Node(_) | Subject::Message(_) => None,
    }
}

/// Returns the series with the highest value, if that value has reached one of the chart's
/// thresholds. Used when no node is hovered, selected or shown in the inset.
fn highest_series(chart: &Chart, values: &[Option<f64>]) -> Option<usize> {
    let lowest_threshold =
        chart.thresholds.iter().map(|level| level.value).fold(f64::INFINITY, f64::min);
    let values = values.iter().enumerate().filter_map(|(at, value)| Some((at, (*value)?)));
    let over = values.filter(|(_, value)| *value >= lowest_threshold);
    over.max_by(|one, other| one.1.total_cmp(&other.1)).map(|(at, _)| at)
}
