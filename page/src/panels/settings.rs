//! The first section of the Settings panel, with "Reset everything" and collapsed groups
//! such as "Network and seed". A parameter is listed if it applies to the current settings or the
//! link sets it. `widgets/field.rs` draws each field.
//!
//! The fields are generated from the pattern's parameter declarations.

use crate::panel::Panel;
use crate::widgets::field::field;
use patternscope::lesson::{Group, Kind, Param};
use patternscope::link::Link;
use patternscope::session::Action;
use yew::prelude::*;

/// All parameters, with the pattern's main ones first.
pub fn parameters(panel: &Panel) -> Html {
    let session = &panel.session;
    let changed = !session.link.same_experiment(&Link::of(&session.link.pattern));
    html! {
        <section class="block" aria-labelledby="params-title" data-test="params">
            <div class="title">
                <h2 id="params-title">{ "Settings" }</h2>
                if changed {
                    <button class="inline" data-test="reset" onclick={panel.on(Action::Reset)}>
                        { "Reset everything" }
                    </button>
                }
            </div>
            { fields(panel, Group::Pattern) }
            { collapsible_group(panel, Group::More, "More") }
            { collapsible_group(panel, Group::Network, "Network and seed") }
            { collapsible_group(panel, Group::Mistake, "Broken rules") }
        </section>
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

fn fields(panel: &Panel, group: Group) -> Html {
    let all = members(panel, group).into_iter();
    html! {
        { for all.map(|param| field(panel, param)) }
    }
}

/// A collapsible group of parameters, whose heading shows how many of them the learner changed.
fn collapsible_group(panel: &Panel, group: Group, title: &'static str) -> Html {
    let members = members(panel, group);
    let own = panel.session.own_settings();
    let changed = members.iter().filter(|param| own.contains(&param.name)).count();
    if members.is_empty() {
        return html! {};
    }
    html! {
        <details class="fold" data-test={format!("group-{title}")}>
            <summary>
                { title }
                if changed > 0 {
                    <span class="count">{ format!("{changed} changed") }</span>
                }
            </summary>
            { fields(panel, group) }
        </details>
    }
}
