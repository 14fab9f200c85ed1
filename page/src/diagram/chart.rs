//! The chart below the space-time diagram. A tooltip shows the values under the pointer. The user
//! can move thresholds by dragging or with the keyboard. `crates/view/src/chart/time_series.rs`
//! draws the curves.
//!
//! The chart shares the diagram's time axis.

use crate::stage;
use crate::widgets::field::Editor;
use crate::widgets::gesture::{Gestures, position_in};
use crate::widgets::player::Layer;
use crate::widgets::svg::{SvgDrawing, number};
use lesson::chart::{Chart, ChartThreshold};
use lesson::run::Trace;
use lesson::sort_by_key;
use session::Session;
use std::rc::Rc;
use view::{Axis, ChartOptions, SpacetimeOptions, YAxis, chart, time_at, window_edges};
use web_sys::Element;
use yew::prelude::*;

/// Maximum number of series in the tooltip.
const TOOLTIP_LINES: usize = 6;
/// Padding at both ends of the time axis. Must match `PAD` in crates/view/src/diagram/x_axis.rs.
const PAD: f64 = 12.0;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub drawing: stage::Props,
    /// Index into the run's charts.
    pub chart: usize,
    /// The options of the diagram above.
    pub options: SpacetimeOptions,
    /// The diagram's click, drag and pinch callbacks.
    pub gestures: Gestures,
    /// The chart's container and its height.
    pub container: NodeRef,
    pub height: f64,
}

/// Memoization key of the sampled curves: the trace, the chart's index, the axis, and the diagram's
/// `[from, to, width, lane_height]`.
#[derive(PartialEq)]
struct CurvesKey(*const Trace, usize, Axis, [f64; 4]);

/// A chart of a run.
#[component]
pub fn RunChart(props: &Props) -> Html {
    let pinned_top = use_state(|| None::<f64>);
    let pointer_x = use_state(|| None::<f64>);
    let (session, options) = (&props.drawing.session, &props.options);
    let (trace, number) = (&session.trace, props.chart);
    let curves = {
        let SpacetimeOptions { window_start: from, window_end: to, width, lane_height, .. } =
            *options;
        let geometry = [from, to, width, lane_height];
        use_memo(CurvesKey(Rc::as_ptr(trace), number, options.axis, geometry), |_| {
            trace.curves(number, &chart::sample_times(trace, options))
        })
    };
    let chosen = focused_series(session, &trace.charts[number]);
    let view = ChartOptions {
        chart_index: number,
        height: props.height,
        highlighted_line: chosen,
        fixed_y_max: *pinned_top,
    };
    let render = Render { props, view: &view, pin_top: pinned_top.setter() };
    let set_pointer_x = pointer_x.setter();
    let scene = Rc::new(chart::chart(trace, session.cursor(), options, &view, &curves));
    html! {
            <div class="plotted" data-test="chart" onpointermove={render.on_move(&pointer_x)}
                onpointerleave={move |_: PointerEvent| set_pointer_x.set(None)}>
                <SvgDrawing {scene} layer={Layer::Chart} player={props.drawing.player.clone()}
                    gestures={props.gestures.clone()} />
                { for render.chart().thresholds.iter().map(|level| render.handle(level)) }
                { for pointer_x.map(|x| render.tooltip(x)) }
            </div>
    }
}

/// The state shared by the helpers of one render.
struct Render<'p> {
    props: &'p Props,
    view: &'p ChartOptions,
    /// Pins the top of the y-axis while a threshold is dragged.
    pin_top: UseStateSetter<Option<f64>>,
}

impl Render<'_> {
    fn trace(&self) -> &Rc<Trace> {
        &self.props.drawing.session.trace
    }

    fn chart(&self) -> &Chart {
        &self.trace().charts[self.view.chart_index]
    }

    fn y_axis(&self) -> YAxis {
        YAxis::new(self.trace(), self.view)
    }

    /// A slider handle for a threshold. Empty if no setting controls the threshold.
    fn handle(&self, level: &ChartThreshold) -> Html {
        let declared = &self.props.drawing.session.declared;
        let Some(param) = level.param.and_then(|name| declared.params.get(name)) else {
            return html! {};
        };
        let editor = Editor { panel: self.props.drawing.panel(), param: param.clone() };
        let (chart, y_axis, value) = (self.chart().clone(), self.y_axis(), level.value);
        let set = {
            let (editor, chart) = (editor.clone(), chart.clone());
            move |to: f64| {
                let typed = |value| chart.param_text(&editor.param, editor.values(), value);
                if typed(to) != typed(value) {
                    editor.set_text(typed(to));
                }
            }
        };
        let (min, max) = param.range_for(&declared.values);
        let ends = [min, max].map(|end| end as f64 / chart.unit_factor(param));
        let on_key = {
            // A step below the setting's resolution would be rounded away.
            let (set, step) =
                (set.clone(), y_axis.keyboard_step().max(1.0 / chart.unit_factor(param)));
            Callback::from(move |event: KeyboardEvent| {
                let to = match event.key().as_str() {
                    "ArrowUp" | "ArrowRight" => value + step,
                    "ArrowDown" | "ArrowLeft" => value - step,
                    "PageUp" => value + 10.0 * step,
                    "PageDown" => value - 10.0 * step,
                    "Home" => ends[0],
                    "End" => ends[1],
                    _ => return,
                };
                event.prevent_default();
                set(to);
            })
        };
        let on_down = {
            let pin_top = self.pin_top.clone();
            Callback::from(move |event: PointerEvent| {
                let handle = event.target_dyn_into::<Element>();
                let captured = handle.map(|it| it.set_pointer_capture(event.pointer_id()));
                if captured.is_some_and(|captured| captured.is_ok()) {
                    pin_top.set(Some(y_axis.max_value));
                }
            })
        };
        let on_move = {
            let (container, is_dragging) =
                (self.props.container.clone(), self.view.fixed_y_max.is_some());
            Callback::from(move |event: PointerEvent| {
                event.stop_propagation();
                if let Some(container) = container.cast::<Element>().filter(|_| is_dragging) {
                    set(y_axis.value(position_in(&container, &event).y));
                }
            })
        };
        let pin_top = self.pin_top.clone();
        let on_up = Callback::from(move |_: PointerEvent| pin_top.set(None));
        let left = window_edges(self.trace(), &self.props.options).0 - PAD;
        html! {
            <div class="knob" role="slider" tabindex="0" aria-orientation="vertical"
                data-test={format!("level-{}", param.name)} aria-label={param.label}
                title={format!("{}: drag, or use the arrow keys", param.label)}
                aria-valuemin={ends[0].to_string()} aria-valuemax={ends[1].to_string()}
                aria-valuenow={value.to_string()}
                aria-valuetext={chart.param_text(param, &declared.values, value)}
                style={format!("left:{}px;top:{}px", number(left), number(y_axis.y(value)))}
                onkeydown={on_key} onpointerdown={on_down} onpointermove={on_move}
                onlostpointercapture={on_up} />
        }
    }

    fn on_move(&self, pointer_x: &UseStateHandle<Option<f64>>) -> Callback<PointerEvent> {
        let (container, set) = (self.props.container.clone(), pointer_x.setter());
        Callback::from(move |event: PointerEvent| {
            if let Some(container) =
                container.cast::<Element>().filter(|_| event.pointer_type() == "mouse")
            {
                set.set(Some(position_in(&container, &event).x));
            }
        })
    }

    /// The tooltip with the values under the pointer. The series of the hovered or selected node
    /// comes first. The others follow in descending order of value.
    fn tooltip(&self, x: f64) -> Html {
        let (session, options) = (&self.props.drawing.session, &self.props.options);
        let (left, right) = window_edges(self.trace(), options);
        let time = time_at(self.trace(), options, x);
        let last_visible =
            if options.hides_future { Some(session.cursor()) } else { options.last_revealed };
        let is_future =
            last_visible.is_some_and(|last_visible| time > session.trace.record(last_visible).time);
        if is_future || !(left - PAD..=right + PAD).contains(&x) {
            return html! {};
        }
        let values = self.trace().chart_values_at_time(self.view.chart_index, time);
        let mut all: Vec<(usize, f64)> =
            values.into_iter().enumerate().filter_map(|(at, value)| Some((at, value?))).collect();
        let chosen = self.view.highlighted_line;
        // Non-negative floats sort like their bits, so inverting the bits puts the largest first.
        sort_by_key(&mut all, |(at, value)| (chosen != Some(*at), !value.max(0.0).to_bits()));
        all.truncate(TOOLTIP_LINES);
        let side = if x > (left + right) / 2.0 { "told before" } else { "told" };
        let left = format!("left:{}px", number(x));
        html! {
            <>
            <div class="hair" style={left.clone()}></div>
            <div class={side} style={left} aria-hidden="true">
                <b class="mono">{ crate::text::time(time) }</b>
                { for all.into_iter().map(|(at, value)| html! {
                    <span>{ swatch(at) }{ &self.chart().series[at].name }
                        <b class="mono">{ self.y_axis().format_value(Some(value)) }</b></span>
                }) }
            </div>
            </>
        }
    }
}

/// Returns the series of the hovered node, or else of the selected one.
pub(super) fn focused_series(session: &Session, chart: &Chart) -> Option<usize> {
    chart::line_of_target(chart, session.selection.hovered())
        .or(chart::line_of_target(chart, session.selected()))
}

/// The legend swatch of series `at`.
pub(super) fn swatch(at: usize) -> Html {
    html! {
        <svg class={format!("drawing {}", chart::line_class(at))} width="18" height="8"
            aria-hidden="true"><path class="curve-line" d="M0 4H18" /></svg>
    }
}
