//! The drawer's tab Settings, with the columns "This pattern", "This run" and "Display". The fields
//! are generated from the pattern's parameter declarations, and `widgets/field.rs` draws each. A
//! parameter is listed if it applies to the current settings or the link sets it.

use super::faults::faults;
use super::interventions::Interventions;
use crate::free_play::{self, Part};
use crate::help::open_help;
use crate::panel::{Memo, Panel};
use crate::playback_controls::speed;
use crate::theme::ThemeButton;
use crate::widgets::field::field;
use crate::widgets::icon::icon;
use crate::widgets::undo::History;
use patternscope::lesson::{Group, Kind, Param};
use patternscope::link::Link;
use patternscope::session::Action;
use yew::prelude::*;

#[component]
pub fn SettingsTab(panel: &Panel) -> Html {
    super::add_styles();
    let is_explained = use_state(|| false);
    let explain = {
        let is_explained = is_explained.clone();
        move |_: MouseEvent| is_explained.set(!*is_explained)
    };
    let memo = |view: fn(&Panel) -> Html| html! { <Memo panel={panel.clone()} {view} /> };
    html! {
        <div class={classes!("settings", is_explained.then_some("explained"))} data-test="params">
            <section aria-labelledby="pattern-title">
                <div class="title">
                    <h2 id="pattern-title">{ "This pattern" }</h2>
                    <button class="quiet" data-test="explain" onclick={explain}
                        aria-expanded={is_explained.to_string()}>
                        { if *is_explained { "Hide the help" } else { "Explain" } }</button>
                </div>
                { memo(pattern_fields) }
            </section>
            <section class="this-run" aria-labelledby="run-title">
                <h2 id="run-title">{ "This run" }</h2>
                { memo(network) }
                { memo(broken_rules) }
                { fold("faults", html! { "Add a request or a fault" }, faults(panel)) }
                { interventions(panel) }
                <Changes ..panel.clone() />
            </section>
            { display(panel) }
        </div>
    }
}

/// Returns the group's parameters that apply to the current settings or are set in the link.
fn members(panel: &Panel, group: Group) -> Vec<&Param> {
    let declared = &panel.session.declared;
    let all = declared.params.iter().filter(|param| param.group == group);
    let is_in_link = |param: &Param| panel.session.link.param(param.name).is_some();
    // Leave out the list of switched-off rules, because the algorithm listing has a switch for each
    // rule.
    let all = all.filter(|param| !matches!(param.kind, Kind::Several(_)));
    all.filter(|param| param.applies(&declared.values) || is_in_link(param)).collect()
}

/// The pattern's own settings. The main ones come last, because they are above the scene too.
fn pattern_fields(panel: &Panel) -> Html {
    let main = panel.session.storyboard().map_or(&[][..], |storyboard| storyboard.settings);
    let all = members(panel, Group::Pattern).into_iter().chain(members(panel, Group::More));
    let (last, first): (Vec<&Param>, Vec<&Param>) =
        all.partition(|param| main.iter().any(|(name, _)| *name == param.name));
    first.into_iter().chain(last).map(|param| field(panel, param)).collect()
}

/// The network's settings, under a title that names the ones that a newcomer looks for.
fn network(panel: &Panel) -> Html {
    let params = &panel.session.declared.params;
    let has_delay = params.get("delay").or(params.get("latency")).is_some();
    let title = if has_delay { "Message loss, delay and seed" } else { "Message loss and seed" };
    group(panel, Group::Network, "network", title)
}

fn broken_rules(panel: &Panel) -> Html {
    group(panel, Group::Mistake, "broken-rules", "Broken rules")
}

/// A folded group of parameters, whose title shows how many of them the learner changed.
fn group(panel: &Panel, group: Group, test: &'static str, title: &str) -> Html {
    let members = members(panel, group);
    if members.is_empty() {
        return html! {};
    }
    let own = panel.session.own_settings();
    let changed = members.iter().filter(|param| own.contains(&param.name)).count();
    let title = html! {
        <>
            { title }
            if changed > 0 {
                <span class="count">{ format!("{changed} changed") }</span>
            }
        </>
    };
    fold(test, title, members.into_iter().map(|param| field(panel, param)).collect())
}

fn interventions(panel: &Panel) -> Html {
    let title = match panel.session.trace.acts.len() {
        0 => return html! {},
        1 => "1 request or fault".to_string(),
        count => format!("{count} requests and faults"),
    };
    fold("interventions", title.into(), html! { <Interventions ..panel.clone() /> })
}

fn fold(test: &'static str, title: Html, contents: Html) -> Html {
    html! {
        <details class="setting-group" data-test={test}>
            <summary>{ title }{ icon("down") }</summary>
            { contents }
        </details>
    }
}

/// Undo, Redo and Reset everything.
#[component]
fn Changes(panel: &Panel) -> Html {
    let Some(history) = use_context::<History>() else { return html! {} };
    let link = &panel.session.link;
    let is_default = link.same_experiment(&Link::of(&link.pattern));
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
                onclick={(!is_default).then(|| panel.on(Action::Reset))}>
                { "Reset everything" }</button>
        </p>
    }
}

fn display(panel: &Panel) -> Html {
    let speeds = match panel.session.live {
        Some(_) => free_play::draw(&Part::Speed(panel)),
        None => speed(panel, "settings-speed"),
    };
    html! {
        <section class="display" aria-labelledby="display-title">
            <h2 id="display-title">{ "Display" }</h2>
            <p>{ "Speed" }{ speeds }</p>
            <p>{ "Colors" }<ThemeButton /></p>
            <p><button class="quiet" data-test="help" onclick={|_: MouseEvent| open_help()}>
                { "Keyboard" }</button></p>
        </section>
    }
}
