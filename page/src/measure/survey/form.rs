//! The three selectors of **With other seeds**: the metric to measure, the parameter to vary, and
//! whether the runs play the story's scripted commands and faults.

use super::{Msg, SurveyChart};
use crate::measure::select_value;
use measure::survey::Survey;
use session::Session;
use session::charts::survey::link_without_story;
use yew::prelude::*;

impl SurveyChart {
    pub(super) fn workload_select(&self, ctx: &Context<Self>, session: &Session) -> Html {
        let onchange = ctx.link().callback(|event: Event| Msg::Workload(select_value(&event)));
        let without = self.state.choices.without_story;
        html! {
            if link_without_story(session).is_some() {
                <select aria-label="What happens in a run" data-test="many-under" {onchange}>
                    <option value="" selected={!without}>{ "with the story’s events" }</option>
                    <option value="bare" selected={without}>
                        { "without the story’s events" }</option>
                </select>
            }
        }
    }

    pub(super) fn metrics(&self, ctx: &Context<Self>, session: &Session) -> Html {
        let chosen = self.state.choices.plot(session).metric;
        let onchange = ctx.link().callback(|event: Event| Msg::Metric(select_value(&event)));
        html! {
            <select aria-label="What is measured" data-test="many-metric" {onchange}>
                { for session.trace.metrics.iter().map(|metric| html! {
                    <option value={metric.name} selected={metric.name == chosen}>
                        { metric.label }</option>
                }) }
            </select>
        }
    }

    pub(super) fn parameters(&self, ctx: &Context<Self>, session: &Session) -> Html {
        let onchange = ctx.link().callback(|event: Event| Msg::Vary(select_value(&event)));
        let (params, values) = (&session.declared.params, &session.declared.values);
        let option = |name: &'static str| {
            let label = params.get(name).map_or(name, |param| param.label);
            let selected = self.state.choices.varied.as_deref() == Some(name);
            html! { <option value={name} {selected}>{ format!("for each {label}") }</option> }
        };
        html! {
            <select aria-label="What is varied" data-test="many-vary" {onchange}>
                <option value="" selected={self.state.choices.varied.is_none()}>
                    { "with your settings" }</option>
                { for Survey::variable_params(params, values).into_iter().map(option) }
            </select>
        }
    }
}
