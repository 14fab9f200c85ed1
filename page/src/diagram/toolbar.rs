//! The diagram's toolbar: the findings, the options with the legend and a hint, and the zoom
//! buttons. In a small drawer the buttons stand beside the lanes, and one of them unfolds the
//! options. The hint's text is in `crates/session/src/acting/hint.rs`.

use super::Render;
use super::legend::legend;
use super::selection::selection;
use super::shortcuts::ZOOM_STEP;
use super::viewport::{Viewport, is_studied};
use crate::panel::{Memo, Panel};
use crate::widgets::icon::icon;
use session::{Inspect, Select, Show};
use view::Axis;
use yew::prelude::*;

impl Render {
    /// The toolbar. `show_all` is the state of the "All lanes" button, or `None` if no lane can be
    /// hidden.
    pub(super) fn toolbar(
        &self,
        show_all: Option<&UseStateHandle<bool>>,
        unfolded: &UseStateHandle<bool>,
    ) -> Html {
        let session = &self.props.session;
        let zoom = |label: &'static str, name: &'static str, next: Viewport, test: &'static str| {
            let onclick = self.set_viewport.reform(move |_: MouseEvent| next);
            html! {
                <button class="button square small" aria-label={label} title={label}
                    aria-disabled={(next == self.viewport).then_some("true")} data-test={test}
                    onclick={(next != self.viewport).then_some(onclick)}>
                    { icon(name) }
                </button>
            }
        };
        let (is_unfolded, fold, toggle) = (**unfolded, unfolded.setter(), unfolded.setter());
        html! {
            <div class="tools">
                if is_studied(session) {
                    <div class="findings">{ selection(&self.props.panel()) }</div>
                }
                <button class="button square small unfold" data-test="diagram-options"
                    aria-label="Options and legend" title="Snapshot, clocks, scale and legend"
                    aria-expanded={is_unfolded.to_string()}
                    onclick={move |_: MouseEvent| toggle.set(!is_unfolded)}>{ "•••" }</button>
                <div class={classes!("diagram-options", is_unfolded.then_some("unfolded"))}
                    onclick={move |_: MouseEvent| fold.set(false)}>
                    <Memo panel={self.props.panel()} view={legend as fn(&Panel) -> Html} />
                    if !is_studied(session) {
                        <p class="could" data-test="hint">
                            { session.acting().next_action_hint() }</p>
                    }
                    { self.options(show_all) }
                </div>
                <div class="zoom">
                    { zoom("Zoom in", "plus", self.zoomed(1.0 / ZOOM_STEP), "zoom-in") }
                    { zoom("Zoom out", "bar", self.zoomed(ZOOM_STEP), "zoom-out") }
                    { zoom("Show the whole run", "fit", self.viewport.whole(session), "zoom-all") }
                </div>
            </div>
        }
    }

    fn options(&self, show_all: Option<&UseStateHandle<bool>>) -> Html {
        let (session, panel) = (&self.props.session, self.props.panel());
        let other_axis = self.viewport.with_other_axis(session);
        let axis = match self.viewport.axis {
            Axis::Time => "Scale by time",
            Axis::Steps => "Scale by step",
        };
        let all_lanes = show_all.filter(|_| self.props.lanes.is_none()).map(|show_all| {
            let (is_on, show_all) = (**show_all, show_all.setter());
            html! {
                <button class="button small" data-test="lanes" aria-pressed={is_on.to_string()}
                    title="Show every node, or only those in play"
                    onclick={move |_: MouseEvent| show_all.set(!is_on)}>{ "All lanes" }</button>
            }
        });
        html! {
            <>
                if let Some((_, Some(_))) = session.changes.previous_run() {
                    <button class="button small" data-test="ghost"
                        aria-pressed={session.changes.shows_previous_run().to_string()}
                        title="Show what the run before did, behind this one"
                        onclick={panel.on(Show::PreviousRun(
                            !session.changes.shows_previous_run()))}>
                        { "Previous run" }</button>
                }
                { for all_lanes }
                if !self.trace().clock_nodes().is_empty() {
                    <button class="button small" data-test="clocks"
                        aria-pressed={session.inspector().shows_clocks().to_string()}
                        title="Write beside every event its logical clock: what its node knew of"
                        onclick={panel.on(Select::ToggleClocks)}>{ "Clocks" }</button>
                }
                <button class="button small" data-test="cut"
                    aria-pressed={session.selection.cut().is_some().to_string()}
                    title="Drag a line through all lanes, and see whether the nodes could \
                        have been in those states at one moment (a consistent cut)"
                    onclick={panel.on(Inspect::ToggleCut)}>{ "Check a snapshot" }</button>
                if self.trace().is_timed() {
                    <button class="button small" data-test="axis"
                        title="The distance between events: the time between them, or the same \
                            for all"
                        onclick={self.set_viewport.reform(move |_: MouseEvent| other_axis)}>
                        { axis }</button>
                }
            </>
        }
    }
}
