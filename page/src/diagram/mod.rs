//! Shows a run as a space-time diagram, with a lane for each node and arrows for messages.
//!
//! The user can zoom, pan, and drag handles such as a message's arrowhead.

mod chart;
pub mod selection;
mod legend;
mod viewport;

use crate::deferred::{Region, use_deferred};
use crate::lazy::{LazyView, lazy};
use crate::panel::{Memo, Panel};
use crate::shortcuts::use_keys;
use crate::stage::Props;
use crate::widgets::gesture::{Drag, Gestures, Phase, Pick, Pinch};
use crate::widgets::icon::icon;
use crate::widgets::player::Layer;
use crate::widgets::size::use_size;
use crate::widgets::svg::Drawing;
use crate::widgets::wheel::{WheelGesture, use_wheel};
use chart::{ChartLegend, RunChart};
use legend::legend;
use patternscope::run::Trace;
use patternscope::run::trace::RecordKind;
use patternscope::session::{Action, NodeId, Session, Time};
use patternscope::view::diagram::fold;
use patternscope::view::diagram::with_labels;
use patternscope::view::{
    Axis, Ghost, Grip, SpacetimeOptions, Target, event_near, frontier_at, lane_height, share_at,
    sides, time_at,
};
use std::rc::Rc;
use viewport::Viewport;
use yew::prelude::*;

/// Height of the time axis at the top of the diagram. A drag that starts on it moves the playhead.
const AXIS_HEIGHT: f64 = 26.0;

/// Minimum lane height when a cluster is too large to give every node a lane. This height
/// determines how many lanes are shown.
const LANE_HEIGHT_MIN: f64 = 24.0;

/// The state shared by the event handlers of one render.
#[derive(Clone)]
struct Render {
    props: Props,
    options: SpacetimeOptions,
    viewport: Viewport,
    set_viewport: Callback<Viewport>,
    /// The message whose arrowhead is being dragged, and its new arrival time.
    dragged: UseStateHandle<Option<(u32, Time)>>,
}

/// The run as a diagram.
#[component]
pub fn Diagram(props: &Props) -> Html {
    let session = use_deferred(&props.session, Region::Diagram);
    html! { <Lanes {session} ..props.clone() /> }
}

#[component]
fn Lanes(props: &Props) -> Html {
    let container = use_node_ref();
    let (width, height) = use_size(&container);
    let chart_container = use_node_ref();
    let chart = use_size(&chart_container);
    // A small screen shows either the diagram or the chart. If the diagram is hidden, its width is
    // 0, so use the chart's.
    let width = if width > 0.0 { width } else { chart.0 };
    let session = &props.session;
    let trace = &session.trace;
    let stored_viewport = use_mut_ref(|| Viewport::initial(session));
    let update = use_force_update();
    let dragged = use_state(|| None::<(u32, Time)>);
    let viewport = stored_viewport.borrow().following(session);
    *stored_viewport.borrow_mut() = viewport;
    let ghost = session.previous.as_ref().filter(|_| session.ghost);
    let show_all = use_state(|| false);
    let (lanes, lane_count) = match trace.cast.len() {
        few if few <= fold::LANES_MAX || *show_all => (None, few),
        _ => {
            let max_lanes =
                ((height - fold::BAND - 60.0) / LANE_HEIGHT_MIN).clamp(4.0, 12.0) as usize;
            (Some(max_lanes), max_lanes)
        }
    };
    let chosen = match session.selected {
        Some(Target::Node(node)) => Some(node),
        _ => None,
    };
    let top_lanes = use_memo(
        (Rc::as_ptr(trace), [viewport.from, viewport.to, width], viewport.axis, chosen, lanes),
        |_| {
            let (axis, from, to) = (viewport.axis, viewport.from, viewport.to);
            let window = SpacetimeOptions { width, axis, from, to, ..Default::default() };
            lanes.map(|max_lanes| {
                Rc::from(fold::most_relevant_nodes(trace, &window, chosen, max_lanes))
            })
        },
    );
    let active_lanes =
        use_memo((Rc::as_ptr(trace), viewport.part(), chosen, height), |(_, part, ..)| {
            fold::active_nodes_within(trace, (*part)?, chosen, height).map(Rc::<[NodeId]>::from)
        });
    let active_lanes = (*active_lanes).clone().filter(|_| lanes.is_none());
    let can_fold = active_lanes.is_some() || trace.cast.len() > fold::LANES_MAX;
    let requested = props.lanes.clone().or(active_lanes.filter(|_| !*show_all));
    let lane_count = requested.as_ref().map_or(lane_count, |lanes| lanes.len());
    let lanes = requested.or_else(|| Some(with_playhead((*top_lanes).clone()?, session)));
    let band = if lanes.is_some() { fold::BAND } else { 0.0 };
    let options = SpacetimeOptions {
        width,
        lane_height: lane_height(lane_count, height - band),
        lanes,
        axis: viewport.axis,
        from: viewport.from,
        to: viewport.to,
        selected: session.selected,
        hovered: session.hovered,
        until: session.until(),
        discreet: session.has_open_question(),
        clocks: session.clocks(),
        compared: session.compared,
        cut: session.cut.clone(),
        ghost: ghost
            .and_then(|(trace, differs)| Some(Ghost { trace: trace.clone(), from: (*differs)? })),
        dragged: *dragged,
        differs: session.previous.as_ref().and_then(|(_, differs)| *differs),
    };
    let set_viewport = Callback::from(move |next: Viewport| {
        *stored_viewport.borrow_mut() = next.pinned();
        update.force_update();
    });
    let render = Render { props: props.clone(), options, viewport, set_viewport, dragged };
    use_wheel(&container, render.wheel());
    use_wheel(&chart_container, render.wheel());
    use_keys(render.keys());
    let shown = use_state(|| 0);
    let charts = trace.charts.len();
    let (number, has_chart) = ((*shown).min(charts.max(1) - 1), charts > 0);
    let shown = shown.setter();
    let part = session.part_range();
    let scene = || Rc::new(with_labels(trace, session.cursor, &render.options, part));
    html! {
        <section class={classes!("diagram", has_chart.then_some("charted"))}
            aria-label="Space-time diagram" data-test="diagram">
            <div class="room" ref={container}>
                if height > 0.0 {
                    <Drawing scene={scene()} layer={Layer::Diagram} player={props.player.clone()}
                        gestures={render.gestures()} />
                }
            </div>
            <div class="chart" ref={chart_container.clone()}>
                if has_chart && chart.1 > 0.0 {
                    <RunChart drawing={props.clone()} options={render.options.clone()}
                        chart={number} container={chart_container} height={chart.1}
                        gestures={render.gestures()} />
                }
            </div>
            if has_chart {
                <ChartLegend panel={props.panel()} chart={number}
                    show={move |chart| shown.set(chart)} />
            }
            { render.toolbar(can_fold.then_some(&show_all)) }
        </section>
    }
}

/// In an imported log, makes sure that the current event's node has a lane, by replacing the last
/// lane if necessary. Users search such a log rather than play it, so the playhead can jump to any
/// node.
fn with_playhead(lanes: Rc<[NodeId]>, session: &Session) -> Rc<[NodeId]> {
    let node = session.trace.record(session.cursor).node.filter(|_| session.trace.is_imported());
    let Some(node) = node.filter(|node| !lanes.contains(node)) else { return lanes };
    let mut lanes = lanes.to_vec();
    lanes.pop();
    lanes.insert(lanes.partition_point(|other| *other < node), node);
    lanes.into()
}

impl Render {
    fn trace(&self) -> &Rc<Trace> {
        &self.props.session.trace
    }

    fn gestures(&self) -> Gestures {
        let (pick, drag, pinch) = (self.clone(), self.clone(), self.clone());
        Gestures {
            pick: Callback::from(move |it| pick.pick(it)),
            hover: self.props.on_hover(),
            drag: Callback::from(move |it| drag.drag(it)),
            pinch: Callback::from(move |it| pinch.pinch(it)),
        }
    }

    fn pick(&self, Pick { target, at, extends }: Pick) {
        let send = &self.props.send;
        // Pin the viewport so that it does not move under the pointer.
        self.set_viewport.emit(self.viewport);
        match target {
            Some(Target::Event(event)) if extends => send.emit(Action::Compare(Some(event))),
            Some(target) => {
                if let Target::Event(event) = target {
                    send.emit(Action::Go(event));
                }
                let was_selected = self.props.session.selected == Some(target);
                send.emit(Action::Select((!was_selected).then_some(target)));
            }
            None => send.emit(Action::Go(event_near(self.trace(), &self.options, at))),
        }
    }

    fn drag(&self, Drag { phase, grip, target, from, last, to }: Drag) {
        let (trace, options, send) = (self.trace(), &self.options, &self.props.send);
        self.set_viewport.emit(self.viewport);
        // Dragging a delivery event is the same as dragging its arrowhead.
        let arrival = match target {
            Some(Target::Event(event)) if trace.record(event).kind == RecordKind::Deliver => {
                trace.record(event).message.map(Grip::Head)
            }
            _ => None,
        };
        match grip.or(arrival) {
            // Messages in an imported log cannot be delayed.
            Some(Grip::Head(_)) if trace.is_imported() => self.pan(last.x - to.x),
            Some(Grip::Head(message)) => {
                let time = time_at(trace, options, to.x);
                self.dragged.set((phase == Phase::Moving).then_some((message, time)));
                if phase == Phase::Dropped {
                    send.emit(Action::Arrive(message, time));
                }
            }
            Some(Grip::Cut(node)) => {
                let cut = self.props.session.cut.as_ref();
                let cut = cut.map(|cut| cut.with(node, frontier_at(trace, options, node, to.x)));
                send.emit(Action::Cut(cut));
            }
            Some(Grip::Line) => {
                let event = event_near(trace, options, to);
                send.emit(Action::Cut(Some(patternscope::run::cut::Cut::at(trace, event))));
            }
            Some(Grip::Playhead) => send.emit(Action::Go(event_near(trace, options, to))),
            None if from.y < AXIS_HEIGHT => send.emit(Action::Go(event_near(trace, options, to))),
            None => self.pan(last.x - to.x),
        }
    }

    fn pan(&self, by: f64) {
        self.set_viewport.emit(self.viewport.panned(self.fraction_of(by)));
    }

    /// Converts a horizontal distance in the drawing to a fraction of the whole axis.
    fn fraction_of(&self, units: f64) -> f64 {
        let (left, right) = sides(self.trace(), &self.options);
        units * (self.viewport.to - self.viewport.from) / (right - left).max(1.0)
    }

    fn pinch(&self, Pinch { factor, at }: Pinch) {
        let around = share_at(self.trace(), &self.options, at.x);
        self.set_viewport.emit(self.viewport.zoomed(self.trace(), 1.0 / factor, around));
    }

    fn wheel(&self) -> Callback<WheelGesture, bool> {
        let me = self.clone();
        Callback::from(move |gesture: WheelGesture| match gesture {
            WheelGesture::Zoom(factor, x) => {
                let around = share_at(me.trace(), &me.options, x);
                me.set_viewport.emit(me.viewport.zoomed(me.trace(), factor, around));
                true
            }
            WheelGesture::Pan(by) => {
                let next = me.viewport.panned(me.fraction_of(by));
                me.set_viewport.emit(next);
                // Report the event as unhandled at either end of the axis, so that the page can
                // scroll.
                next != me.viewport
            }
        })
    }

    fn keys(&self) -> Callback<String, bool> {
        let me = self.clone();
        Callback::from(move |key: String| {
            let next = match key.as_str() {
                "+" | "=" => me.zoomed(0.5),
                "-" | "_" => me.zoomed(2.0),
                "0" => me.viewport.whole(),
                "t" | "T" if me.trace().is_timed() => {
                    me.viewport.with_other_axis(&me.props.session)
                }
                _ => return false,
            };
            me.set_viewport.emit(next);
            true
        })
    }

    /// Returns the viewport zoomed around the playhead.
    fn zoomed(&self, factor: f64) -> Viewport {
        let here = self.viewport.playhead(&self.props.session);
        self.viewport.zoomed(self.trace(), factor, here)
    }

    /// The toolbar. `show_all` is the state of the "All lanes" button, or `None` if no lane can be
    /// hidden.
    fn toolbar(&self, show_all: Option<&UseStateHandle<bool>>) -> Html {
        let session = &self.props.session;
        let set = |label: &'static str, name: &'static str, next: Viewport, test: &'static str| {
            let (set_viewport, off) = (self.set_viewport.clone(), next == self.viewport);
            html! {
                <button class="button square small" aria-label={label} title={label} disabled={off}
                    data-test={test} onclick={move |_: MouseEvent| set_viewport.emit(next)}>
                    { icon(name) }
                </button>
            }
        };
        let (set_viewport, other_axis) =
            (self.set_viewport.clone(), self.viewport.with_other_axis(session));
        let axis = match self.viewport.axis {
            Axis::Time => "by time",
            Axis::Steps => "by step",
        };
        let title = "The distance between events: the time between them, or the same for all";
        let panel = self.props.panel();
        let cut = session.cut.is_some();
        let all_lanes = show_all.filter(|_| self.props.lanes.is_none()).map(|show_all| {
            let (is_on, show_all) = (**show_all, show_all.setter());
            html! {
                <button class="button small" data-test="lanes" aria-pressed={is_on.to_string()}
                    title="Show every node, or only those in play"
                    onclick={move |_: MouseEvent| show_all.set(!is_on)}>{ "All lanes" }</button>
            }
        });
        html! {
            <div class="tools">
                <Memo panel={panel.clone()} view={legend as fn(&Panel) -> Html} />
                <p class="could" data-test="hint">{ session.hint() }</p>
                <div class="findings">
                    if cut || matches!(session.selected, Some(Target::Event(_))) {
                        { lazy(LazyView::Selection, &panel) }
                    }
                </div>
                if let Some((_, Some(_))) = session.previous {
                    <button class="button small" data-test="ghost"
                        aria-pressed={session.ghost.to_string()}
                        title="Show what the run before did, behind this one"
                        onclick={panel.on(Action::Ghost(!session.ghost))}>
                        { "Previous run" }</button>
                }
                { for all_lanes }
                if !self.trace().clock_nodes().is_empty() {
                    <button class="button small" data-test="clocks"
                        aria-pressed={session.clocks().to_string()}
                        title="Write beside every event its logical clock: what its node knew of"
                        onclick={panel.on(Action::ToggleClocks)}>{ "Clocks" }</button>
                }
                <button class="button small" data-test="cut" aria-pressed={cut.to_string()}
                    title="Drag a line through all lanes, and see whether the nodes could \
                        have been in those states at one moment (a consistent cut)"
                    onclick={panel.on(Action::ToggleCut)}>{ "Check a snapshot" }</button>
                if self.trace().is_timed() {
                    <button class="button small" data-test="axis" {title}
                        onclick={move |_: MouseEvent| set_viewport.emit(other_axis)}>
                        <span class="word">{ "Scale " }</span>{ axis }</button>
                }
                { set("Zoom in", "plus", self.zoomed(0.5), "zoom-in") }
                { set("Zoom out", "bar", self.zoomed(2.0), "zoom-out") }
                { set("Show the whole run", "fit", self.viewport.whole(), "zoom-all") }
            </div>
        }
    }
}
