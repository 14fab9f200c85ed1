//! Measure: one list, and the chart that is chosen in it. It is a tab of the drawer, and its code
//! is in the chunk of `trade_offs`. A presentation has no drawer, so there **All values** covers
//! the scene.
//!
//! A chart renders its `.measure-tools`, which stand beside the list, and its `.measure-chart`.
//!
//! The chosen chart is the drawer's section. Only it runs jobs, and the others keep their results.

mod all_values;
mod chart;
mod compare;
mod kept;
pub mod place;
mod survey;
mod words;

use crate::app::address::cover::use_back;
use crate::browser::{adopt_styles, focus};
use crate::drawer::{Change, use_drawer};
use crate::panel::Panel;
use crate::shortcuts::{intercept, is_inside};
use crate::widgets::field::Select;
use crate::widgets::icon::icon;
use all_values::AllValues;
use chart::Chart;
use compare::Compare;
use gloo_timers::callback::Timeout;
use kept::with_kept;
use session::trade_offs::split_assumptions;
use session::{Action, Show};
use survey::SurveyChart;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The drawer's tab. Its section is the id of the chart, which its assumptions may follow.
#[component]
pub fn Measure(panel: &Panel) -> Html {
    let (session, drawer) = (&panel.session, use_drawer());
    let whole = drawer.as_ref().and_then(|it| it.open()?.section.clone());
    let section = whole.as_ref().map(|it| split_assumptions(it).0.to_string());
    let drawer = drawer.map(|it| it.dispatcher());
    let choose = use_callback(drawer.clone(), |id: String, drawer| {
        drawer.iter().for_each(|it| it.dispatch(Change::Show(place::of(id.clone()))));
    });
    let close = use_callback(drawer, |(), drawer| {
        drawer.iter().for_each(|it| it.dispatch(Change::Close));
        return_focus();
    });
    use_back(close.clone());
    use_escape(session.selected().is_none().then(|| close.clone()));

    let pattern = session.trace.pattern;
    let key = (pattern, session.declared.values.clone(), session.exercise().is_some());
    let listed = use_memo((key, section.clone()), |(_, section)| {
        let wanted = section.clone().or_else(|| chart::preferred(session));
        let wanted = wanted.unwrap_or_default();
        let charts = chart::all(session, &wanted);
        let index = charts.iter().position(|chart| chart.has_id(&wanted)).unwrap_or(0);
        (charts, index)
    });
    let (charts, shown) = (&listed.0, &listed.0[listed.1]);
    // The section always names the chart that is shown, so that a shared link restores it.
    use_effect_with((shown.id(), section), {
        let choose = choose.clone();
        move |(id, section)| {
            with_kept(pattern, |kept| kept.chart = Some(id.clone()));
            if section.as_ref() != Some(id) {
                choose.emit(id.clone());
            }
        }
    });
    let onkeydown = move |event: KeyboardEvent| {
        // The shortcuts leave out the keys that are pressed in a list.
        if event.key() == "Escape" && is_inside(&event, "select") {
            close.emit(());
        }
    };
    let contents = contents(panel, charts, shown, (whole.unwrap_or_default(), &choose));
    html! { <div class="measure" {onkeydown}>{ contents }</div> }
}

/// **All values** over the scene of a presentation, for the setting that the session names.
#[component]
pub fn Presented(panel: &Panel) -> Html {
    let session = &panel.session;
    use_back(panel.send.reform(|()| Action::Show(Show::AllValues(None))));
    let charts = chart::of_settings(session);
    let wanted = session.changes.setting_in_all_values().map(place::values_id).unwrap_or_default();
    let Some(shown) = charts.iter().find(|it| it.has_id(&wanted)).or(charts.first()) else {
        return html! {};
    };
    let (all, send) = (charts.clone(), panel.send.clone());
    let choose = Callback::from(move |id: String| {
        let chosen = all.iter().find(|chart| chart.has_id(&id));
        if let Some(Chart::Values(entry)) = chosen {
            send.emit(Action::Show(Show::AllValues(Some(entry.names[0]))));
        }
    });
    let onclick = panel.send.reform(|_: MouseEvent| {
        return_focus();
        Action::Show(Show::AllValues(None))
    });
    html! {
        <div class="measure-cover">
            <div class="measure">
                { contents(panel, &charts, shown, (AttrValue::default(), &choose)) }
                <button class="quiet measure-close" data-test="close-values" {onclick}>
                    { "Back to the scene" }{ icon("down") }</button>
            </div>
        </div>
    }
}

/// The list of `charts`, and the one that is `shown`.
fn contents(
    panel: &Panel,
    charts: &[Chart],
    shown: &Chart,
    (section, choose): (AttrValue, &Callback<String>),
) -> Html {
    adopt_styles(include_str!("style.css"));
    let (panel, pattern) = (panel.clone(), panel.session.trace.pattern);
    let key = format!("{pattern} {}", shown.id());
    let chart = match shown.clone() {
        Chart::Values(entry) => html! { <AllValues {key} {panel} {entry} /> },
        Chart::Sweep(sweep) => html! {
            <SurveyChart {key} session={panel.session} sweep={Some(sweep.name)} {section}
                {choose} />
        },
        Chart::Seeds => {
            html! { <SurveyChart {key} session={panel.session} sweep={None} {section} {choose} /> }
        }
        Chart::Each(name) => html! { <Compare key={pattern} {panel} {name} {choose} /> },
    };
    let group = |charts: &[Chart]| {
        let option = |it: &Chart| html! { <option value={it.id()}>{ it.label() }</option> };
        html! { <optgroup label={charts[0].group()}>{ for charts.iter().map(option) }</optgroup> }
    };
    let onchange = choose.reform(|event: Event| select_value(&event));
    html! {
        <>
            <label class="hidden" for="chart">{ "Chart" }</label>
            <Select id="chart" word={shown.id()} {onchange}>
                { for charts.chunk_by(|one, next| one.group() == next.group()).map(group) }
            </Select>
            <>{ chart }</>
        </>
    }
}

/// Calls `close`, if there is one, in place of the shortcut Escape.
#[hook]
fn use_escape(close: Option<Callback<()>>) {
    use_effect_with(close, |close| {
        let listener = close.clone().map(|close| {
            intercept(Callback::from(move |action| {
                let is_escape = matches!(action, Action::Show(Show::Escape));
                if is_escape {
                    close.emit(());
                }
                is_escape
            }))
        });
        move || drop(listener)
    });
}

/// Moves the focus to a button that opens Measure, once Measure no longer covers it.
fn return_focus() {
    Timeout::new(0, || _ = focus(".effect-all") || focus(".drawer-button")).forget();
}

/// Returns the value of the `<select>` that fired the event.
fn select_value(event: &Event) -> String {
    event.target_unchecked_into::<HtmlSelectElement>().value()
}
