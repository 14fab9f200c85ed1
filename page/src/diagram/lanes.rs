//! Lays out the space-time diagram with its chart and toolbar. Each node has a lane, but a large
//! cluster shows only as many as fit at the minimum lane height. `crates/view/src/diagram/fold.rs`
//! picks the nodes that keep their lanes. In a chapter, a crowded diagram shows only the messages
//! of the current part, until the user chooses "All messages" or takes control of the viewport.

use super::Render;
use super::chart::RunChart;
use super::chart_legend::ChartLegend;
use super::shortcuts::use_shortcuts;
use super::viewport::{Viewport, is_studied};
use crate::drawer::{Change, use_drawer};
use crate::stage::Props;
use crate::widgets::player::Layer;
use crate::widgets::size::use_size;
use crate::widgets::svg::SvgDrawing;
use crate::widgets::wheel::use_wheel;
use session::Session;
use sim::{NodeId, Time};
use std::rc::Rc;
use view::diagram::part::messages_to_draw;
use view::diagram::{fold, is_vector, spacetime_with_labels};
use view::{PreviousRun, SpacetimeOptions, Target};
use yew::prelude::*;

/// Minimum lane height when a cluster is too large to give every node a lane. This height
/// determines how many lanes are shown.
const LANE_HEIGHT_MIN: f64 = 24.0;
/// The height that five lanes and the band of folded nodes need.
const FIVE_LANES_HEIGHT: f64 = 150.0;

#[component]
pub(super) fn Lanes(props: &Props) -> Html {
    let container = use_node_ref();
    let (width, height) = use_size(&container);
    let chart_container = use_node_ref();
    let chart = use_size(&chart_container);
    // A small drawer shows either the diagram or the chart. If the diagram is hidden, its width is
    // 0, so use the chart's.
    let width = if width > 0.0 { width } else { chart.0 };
    let session = &props.session;
    let trace = &session.trace;
    let stored_viewport = use_mut_ref(|| Viewport::initial(session));
    let update = use_force_update();
    let dragged = use_state(|| None::<(u32, Time)>);
    let viewport = stored_viewport.borrow().following(session);
    let viewport = props.fitted.map_or(viewport, |last| viewport.ending_at(session, last));
    // A chart needs the earlier values and the time axis.
    let is_fitted = width > 0.0 && (trace.charts.is_empty() || chart.1 == 0.0);
    let drawn =
        if is_fitted { viewport.fitted_into(session, width, props.fitted) } else { viewport };
    let is_growing = session.live().is_some() && props.fitted.is_none();
    stored_viewport.replace(if is_growing { viewport.with_axis_of(drawn) } else { viewport });
    let viewport = drawn;
    viewport.mark_shown();
    let previous_run =
        session.changes.previous_run().filter(|_| session.changes.shows_previous_run());
    let show_all = use_state(|| false);
    // The finding about an event takes height away. Scroll then, or the event's lane could vanish.
    let lanes_height = if is_studied(session) { height.max(FIVE_LANES_HEIGHT) } else { height };
    let max_lanes = max_lanes(session, lanes_height);
    let lanes = max_lanes.filter(|_| !*show_all);
    let lane_count = lanes.unwrap_or(trace.cast.len());
    let chosen = match session.selected() {
        Some(Target::Node(node)) => Some(node),
        _ => None,
    };
    let top_lanes = use_memo(
        (Rc::as_ptr(trace), [viewport.from, viewport.to, width], viewport.axis, chosen, lanes),
        |_| {
            let (axis, from, to) = (viewport.axis, viewport.from, viewport.to);
            let window = SpacetimeOptions {
                width,
                axis,
                window_start: from,
                window_end: to,
                ..Default::default()
            };
            lanes.map(|max_lanes| {
                Rc::from(fold::most_relevant_nodes(trace, &window, chosen, max_lanes))
            })
        },
    );
    let active_lanes =
        use_memo((Rc::as_ptr(trace), viewport.part(), chosen, lanes_height), |(_, part, ..)| {
            fold::active_nodes_within(trace, (*part)?, chosen, lanes_height)
                .map(Rc::<[NodeId]>::from)
        });
    let active_lanes = (*active_lanes).clone().filter(|_| trace.cast.len() <= fold::LANES_MAX);
    let can_fold = active_lanes.is_some() || max_lanes.is_some();
    let requested = props.lanes.clone().or(active_lanes.filter(|_| !*show_all));
    let lane_count = requested.as_ref().map_or(lane_count, |lanes| lanes.len());
    let lanes = requested.or_else(|| Some(with_current_node((*top_lanes).clone()?, session)));
    let band = if lanes.is_some() { fold::BAND_HEIGHT } else { 0.0 };
    let mut options = SpacetimeOptions {
        width,
        lane_height: fold::lane_height_within(lane_count, height - band),
        nodes_with_lane: lanes,
        axis: viewport.axis,
        window_start: viewport.from,
        window_end: viewport.to,
        selected: session.selected(),
        hovered: session.selection.hovered(),
        last_revealed: session.story().last_revealed_event(),
        hides_future: session.story().has_open_question(),
        shows_logical_clocks: session.inspector().shows_clocks(),
        compared_event: session.selection.compared_event(),
        cut: session.selection.cut().cloned(),
        previous_run: previous_run.and_then(|(trace, differs)| {
            Some(PreviousRun { trace: trace.clone(), divergence_event: (*differs)? })
        }),
        dragged_arrival: *dragged,
        divergence_event: session.changes.previous_run().and_then(|(_, differs)| *differs),
    };
    let part = session.story().part_range();
    let all_messages = use_state(|| false);
    let follows_part =
        session.story().part().is_some() && !viewport.is_pinned() && !is_studied(session);
    let part_messages = part
        .filter(|_| follows_part && height > 0.0)
        .and_then(|part| messages_to_draw(trace, &options, part));
    let only = part_messages.as_ref().filter(|_| !*all_messages);
    let first = only.and_then(|ids| Some(trace.messages[*ids.first()? as usize].send_event));
    let viewport = first.map_or(viewport, |first| viewport.starting_at(trace, first));
    (options.window_start, options.window_end) = (viewport.from, viewport.to);
    let set_viewport = Callback::from(move |next: Viewport| {
        *stored_viewport.borrow_mut() = next.pinned();
        update.force_update();
    });
    let render = Render { props: props.clone(), options, viewport, set_viewport, dragged };
    use_wheel(&container, render.wheel());
    use_wheel(&chart_container, render.wheel());
    use_shortcuts(&render);
    let unfolded = use_state_eq(|| false);
    // Events, cuts, clocks and the arrows that an exercise lets the user drag are in the lanes.
    let needs_lanes =
        is_studied(session) || session.inspector().shows_clocks() || session.exercise().is_some();
    let shows_lanes = use_state_eq(|| needs_lanes);
    use_effect_with((needs_lanes, shows_lanes.setter()), |(needs_lanes, shows_lanes)| {
        if *needs_lanes {
            shows_lanes.set(true);
        }
    });
    let shown = use_state(|| 0);
    let charts = trace.charts.len();
    let (chart_index, has_chart) = ((*shown).min(charts.max(1) - 1), charts > 0);
    let drawer = use_drawer().map(|drawer| drawer.dispatcher());
    use_effect_with(has_chart && !*shows_lanes, move |&shows_chart| {
        if let Some(drawer) = drawer.filter(|_| shows_chart) {
            drawer.dispatch(Change::ShowChart);
        }
    });
    let shown = shown.setter();
    let scene =
        || Rc::new(spacetime_with_labels(trace, session.cursor(), &render.options, part, only));
    let vectors = use_memo(Rc::as_ptr(trace), |_| {
        let mut chips = trace.records.iter().filter_map(|record| record.badge.as_ref());
        chips.any(|(text, _)| is_vector(text)).then_some("with-vectors")
    });
    let charted = if *shows_lanes { "charted lanes-first" } else { "charted chart-first" };
    html! {
        <section class={classes!("diagram", has_chart.then_some(charted), *vectors)}
            aria-label="Space-time diagram" data-test="diagram">
            <div class="room" ref={container}>
                if part_messages.is_some() {
                    { all_messages_button(&all_messages) }
                }
                if height > 0.0 {
                    <SvgDrawing scene={scene()} layer={Layer::Diagram} player={props.player.clone()}
                        gestures={render.gestures()} />
                }
            </div>
            if vectors.is_some() && session.inspector().shows_clocks() {
                <p class="clock-key" data-test="clock-key">
                    { "Boxed vectors count changes, plain ones count events" }</p>
            }
            <div class="chart" ref={chart_container.clone()}>
                if has_chart && chart.1 > 0.0 {
                    <RunChart drawing={props.clone()} options={render.options.clone()}
                        chart={chart_index} container={chart_container} height={chart.1}
                        gestures={render.gestures()} />
                }
            </div>
            if has_chart {
                { lanes_or_chart(&shows_lanes) }
                <ChartLegend panel={props.panel()} chart={chart_index}
                    show={move |chart| shown.set(chart)} />
            }
            { render.toolbar(can_fold.then_some(&show_all), &unfolded) }
        </section>
    }
}

/// Returns the number of nodes that get a lane, or `None` if all do. The few hosts of an imported
/// log and the lanes of a cut scroll instead, because the user needs all of them.
fn max_lanes(session: &Session, height: f64) -> Option<usize> {
    let nodes = session.trace.cast.len();
    let limit = fold::lanes_within(nodes, height);
    if nodes > fold::LANES_MAX {
        let roomy =
            ((height - fold::BAND_HEIGHT - 60.0) / LANE_HEIGHT_MIN).clamp(4.0, 12.0) as usize;
        return Some(limit.map_or(roomy, |limit| limit.min(roomy)));
    }
    limit.filter(|_| !session.trace.is_imported() && session.selection.cut().is_none())
}

/// The choice between the lanes and the chart, where only one of them fits.
fn lanes_or_chart(shows_lanes: &UseStateHandle<bool>) -> Html {
    let button = |label: &'static str, test: &'static str, value: bool| {
        let setter = shows_lanes.setter();
        html! {
            <button data-test={test} aria-pressed={(**shows_lanes == value).to_string()}
                onclick={move |_: MouseEvent| setter.set(value)}>{ label }</button>
        }
    };
    html! {
        <div class="lanes-or-chart">
            { button("Lanes", "show-lanes", true) }{ button("Chart", "show-chart", false) }
        </div>
    }
}

fn all_messages_button(is_on: &UseStateHandle<bool>) -> Html {
    let (is_on, setter) = (**is_on, is_on.setter());
    html! {
        <button class="all-messages" data-test="all-messages" aria-pressed={is_on.to_string()}
            title="Show every message, or only those of this part"
            onclick={move |_: MouseEvent| setter.set(!is_on)}>{ "All messages" }</button>
    }
}

/// Gives the current event's node a lane, replacing the last lane if necessary. Only imported logs
/// need this, because a search in them can jump to any node.
fn with_current_node(lanes: Rc<[NodeId]>, session: &Session) -> Rc<[NodeId]> {
    let node = session.trace.record(session.cursor()).node.filter(|_| session.trace.is_imported());
    let Some(node) = node.filter(|node| !lanes.contains(node)) else { return lanes };
    let mut lanes = lanes.to_vec();
    lanes.pop();
    lanes.insert(lanes.partition_point(|other| *other < node), node);
    lanes.into()
}
