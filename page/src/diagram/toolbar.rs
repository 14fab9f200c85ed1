//! The diagram's toolbar: the zoom buttons, "Previous run", "All lanes", "Clocks", "Check a
//! snapshot", "Scale by time" and a hint. The hint's text is in `crates/session/src/hint.rs`, and
//! "Enlarge" is in `page.rs`. `static/scene.css` hides the toolbar in a short window.

use super::Render;
use super::legend::legend;
use super::shortcuts::ZOOM_STEP;
use super::viewport::Viewport;
use crate::lazy::{LazyView, lazy};
use crate::panel::{Memo, Panel};
use crate::widgets::icon::icon;
use patternscope::session::Action;
use patternscope::view::{Axis, Target};
use yew::prelude::*;

impl Render {
    /// The toolbar. `show_all` is the state of the "All lanes" button, or `None` if no lane can be
    /// hidden.
    pub(super) fn toolbar(&self, show_all: Option<&UseStateHandle<bool>>) -> Html {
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
                    onclick={panel.on(Action::ToggleCut)}>
                    <span><span class="word">{ "Check a " }</span>{ "snapshot" }</span></button>
                if self.trace().is_timed() {
                    <button class="button small" data-test="axis" {title}
                        onclick={move |_: MouseEvent| set_viewport.emit(other_axis)}>
                        <span class="word">{ "Scale " }</span>{ axis }</button>
                }
                { set("Zoom in", "plus", self.zoomed(1.0 / ZOOM_STEP), "zoom-in") }
                { set("Zoom out", "bar", self.zoomed(ZOOM_STEP), "zoom-out") }
                { set("Show the whole run", "fit", self.viewport.whole(session), "zoom-all") }
            </div>
        }
    }
}
