//! The drawer's tab Settings: the pattern's design choices, and three folds with the simulation's
//! knobs, the run's requests and faults, and the display. `src/guide/settings/mod.rs` decides where
//! a setting goes, and `widgets/field.rs` draws it.

use super::add_form::AddForm;
use super::fold::summary;
use super::interventions::Interventions;
use crate::browser::matches_media;
use crate::drawer::{Change, FAULTS, Place, Tab, use_drawer};
use crate::example::Example;
use crate::free_play::{self, Part};
use crate::help::open_help;
use crate::panel::{Memo, Panel};
use crate::playback_controls::speed;
use crate::theme::ThemeButton;
use crate::widgets::field::listed_field;
use crate::widgets::scroll::scroll_into_view;
use crate::widgets::size::use_size;
use crate::widgets::undo::History;
use lesson::Param;
use lesson::link::Link;
use patternscope::guide::settings::{Places, places};
use session::Edit;
use web_sys::Element;
use yew::prelude::*;

/// With fewer design choices, the first fold starts open.
const CHOICES_MIN: usize = 3;

#[component]
pub fn SettingsTab(panel: &Panel) -> Html {
    super::add_styles();
    let root = use_node_ref();
    // On a phone, the card about a change takes some of the list's height.
    let changed = panel.session.changes.rejected_value_setting();
    let (_, height) = use_size(&root);
    use_effect_with(height, move |_| {
        scroll_into_view(
            &format!(".above-card .settings .field:has(> [for=param-{changed}])"),
            (0.0, 0.0),
        );
    });
    html! {
        <div class="settings" data-test="params" ref={root}>
            <Memo panel={panel.clone()} view={fields as fn(&Panel) -> Html} />
            <Faults ..panel.clone() />
            { display(panel) }
            <Changes ..panel.clone() />
        </div>
    }
}

fn fields(panel: &Panel) -> Html {
    html! { <Fields ..panel.clone() /> }
}

/// The design choices, and the fold with the other settings.
#[component]
fn Fields(panel: &Panel) -> Html {
    let session = &panel.session;
    let Places { above, mut listed, folded } = places(session);
    let starts_open = *use_state(|| listed.len() < CHOICES_MIN);
    // Free play has no room for the main settings in so low a window.
    if session.live().is_some() && matches_media("(max-height: 364px)") {
        listed = [above, listed].concat();
    }
    let own = session.settings().learner_settings();
    let changed = folded.iter().filter(|param| own.contains(&param.name)).count();
    let note = (changed > 0).then(|| format!("{changed} changed"));
    let row = |param: &Param| {
        let example = Example::of(session, param.name).map(Example::inline);
        listed_field(panel, param, example.unwrap_or_default())
    };
    html! {
        <>
            if session.exercise().is_some() {
                <p class="hint locked">
                    { "An exercise lets you change only the settings that its task names." }</p>
            }
            <div class="setting-list" data-test="choices">{ for listed.into_iter().map(row) }</div>
            <details class="panel-fold" data-test="network" open={starts_open}>
                { summary("Message loss, timing and workload", note) }
                <div class="setting-list">{ for folded.into_iter().map(row) }</div>
            </details>
        </>
    }
}

/// The fold with the requests and faults. The drawer knows whether it is open, because clicks on
/// the scene then edit the recorded run.
#[component]
fn Faults(panel: &Panel) -> Html {
    let drawer = use_drawer();
    let open = drawer.as_ref().is_some_and(|drawer| drawer.shows_faults());
    use_effect_with(open, |_| scroll_into_view(".fault-fold[open]", (0.0, 0.0)));
    let ontoggle = move |event: Event| {
        let is_open = event.target_unchecked_into::<Element>().has_attribute("open");
        let place = Place { tab: Tab::Settings, section: is_open.then(|| FAULTS.into()) };
        if let Some(drawer) = drawer.as_ref().filter(|_| is_open != open) {
            drawer.dispatch(Change::Show(place));
        }
    };
    let count = panel.session.trace.interventions.iter().filter(|it| !it.skipped).count();
    html! {
        <details class="panel-fold fault-fold" data-test="faults" {open} {ontoggle}>
            { summary("Requests and faults", (count > 0).then(|| count.to_string())) }
            <div class="setting-list">
                <div><Interventions ..panel.clone() /></div>
                <div><AddForm ..panel.clone() /></div>
            </div>
        </details>
    }
}

/// Undo, Redo and Reset everything.
#[component]
fn Changes(panel: &Panel) -> Html {
    let Some(history) = use_context::<History>() else { return html! {} };
    let link = &panel.session.link;
    let is_default = link.same_run(&Link::of(&link.pattern));
    let go = |by: i32| history.go_history.reform(move |_: MouseEvent| by);
    html! {
        <p class="undo-row">
            <button class="quiet" data-test="settings-undo" title="Undo the last change: ctrl Z"
                aria-disabled={(!history.back).then_some("true")}
                onclick={history.back.then(|| go(-1))}>{ "Undo" }</button>
            <button class="quiet" data-test="redo" title="Redo it: ctrl shift Z"
                aria-disabled={(!history.forward).then_some("true")}
                onclick={history.forward.then(|| go(1))}>{ "Redo" }</button>
            <button class="quiet" data-test="reset" aria-disabled={is_default.then_some("true")}
                onclick={(!is_default).then(|| panel.on(Edit::Reset))}>
                { "Reset everything" }</button>
        </p>
    }
}

fn display(panel: &Panel) -> Html {
    let speeds = match panel.session.live() {
        Some(_) => free_play::draw(&Part::Speed(panel)),
        None => speed(panel, "settings-speed"),
    };
    html! {
        <details class="panel-fold display" data-test="display">
            { summary("Speed, colors and keys", None) }
            <p>{ "Speed" }{ speeds }</p>
            <p>{ "Colors" }<ThemeButton /></p>
            <p><button class="quiet" data-test="help" onclick={|_: MouseEvent| open_help()}>
                { "Keyboard shortcuts" }</button></p>
        </details>
    }
}
