//! **All values**: a setting's whole range at once. This file draws the frame, the needs and the
//! assumptions. Two numbers get a `grid.rs`, one number gets `curves.rs`, and a choice gets
//! `rows.rs`.

mod axes;
mod curves;
mod figures;
mod grid;
mod linked;
mod handout;
mod measurements;
mod rows;

use super::chart::Entry;
use super::kept::with_kept;
use super::{rule_heading, select_value};
use crate::browser::{adopt_styles, focus, is_present};
use crate::panel::Panel;
use crate::widgets::field::Select;
use figures::{Figures, Shared, badge};
use linked::{use_assumptions_in_section, use_linked_assumptions};
use measurements::{use_measuring, with_results};
use patternscope::patterns::trade_offs;
use session::Action;
use session::trade_offs::{
    AssumptionControl, FigureUnit, MeasurementPlan, SettingChart, UseCaseOption,
};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub entry: Entry,
}

/// Changes the assumption with a name to a value.
type Assume = Callback<(&'static str, String)>;

/// Builds the sheet once for each change of settings, so that playback does not redraw it.
#[component]
pub fn AllValues(Props { panel, entry }: &Props) -> Html {
    adopt_styles(include_str!("style.css"));
    let (session, update) = (&panel.session, use_force_update());
    let pattern = session.trace.pattern;
    let assume = use_callback((), move |(name, value): (&'static str, String), ()| {
        with_kept(pattern, |kept| {
            kept.assumed.retain(|(other, _)| other != name);
            kept.assumed.push((name.to_string(), value));
        });
        update.force_update();
    });
    use_linked_assumptions(pattern);
    let assumed = with_kept(pattern, |kept| kept.assumed.clone());
    let fault = use_memo(Shared(session.trace.clone()), |_| {
        session.trade_offs().fault_in_run(trade_offs(&session.link.pattern), entry.names[0])
    });
    let has_changed = session.settings().has_changed_setting();
    let key = (session.declared.values.clone(), has_changed, *fault, assumed);
    let latest = use_mut_ref(|| None::<Rc<SettingChart>>);
    let built = use_memo(key, |(.., assumed)| {
        let (earlier, declared) = (latest.take(), trade_offs(&session.link.pattern));
        let sheet = session.trade_offs().setting_chart(
            earlier.as_deref(),
            declared,
            entry.names[0],
            assumed,
        )?;
        Some(Shared(latest.borrow_mut().insert(Rc::new(sheet)).clone()))
    });
    let used = built.as_ref().as_ref().map(|sheet| sheet.changed_assumptions.clone());
    use_assumptions_in_section(pattern, entry, used.unwrap_or_default());
    // The card's button takes the focus along, to the learner's value.
    use_effect_with((), |()| {
        if is_present(".effect-all:focus") {
            focus(".values-body [tabindex='0']");
        }
    });
    let Some(sheet) = (*built).clone() else { return Html::default() };
    html! { <Frame entry={entry.clone()} {sheet} {assume} send={panel.send.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct FrameProps {
    entry: Entry,
    sheet: Shared<SettingChart>,
    assume: Assume,
    send: Callback<Action>,
}

#[component]
fn Frame(FrameProps { entry, sheet, assume, send }: &FrameProps) -> Html {
    let probes = use_memo(sheet.clone(), |sheet| sheet.measurement_plans());
    let version = use_measuring(probes.clone());
    let figures = Shared(use_memo((sheet.clone(), send.clone(), version), |(sheet, send, _)| {
        Figures::new(sheet.clone(), send.clone())
    }));
    let saved = figures.clone();
    let (state, label, labels) = (figures.state(), entry.labels[0], entry.labels.clone());
    let (noun, hint, picture) = if labels.len() > 1 {
        ("square", "Click a square to set both.", html! { <grid::Grid {figures} {labels} /> })
    } else if entry.is_choice {
        ("figure", "Click a row to choose it.", rows::rows(&figures, label))
    } else {
        ("dot", "Click or drag to set it.", html! { <curves::Curves {figures} {label} /> })
    };
    let is_final = state == "final";
    let notes = if is_final { with_results(|all| sheet.notes(all)) } else { Vec::new() };
    let progress = with_results(|all| all.progress(&probes));
    let assumes =
        format!("Assumes {} {}", sheet.picture.assumptions_text, runs(&probes, sheet, noun));
    // The planned fault is the first thing to choose, so its control is not folded away.
    let fault = sheet.picture.planned_fault.as_ref().map(|fault| fault.size.name);
    let (fault, others): (Vec<_>, Vec<_>) =
        sheet.assumption_controls.iter().partition(|it| Some(it.name) == fault);
    html! {
        <>
            { handout::savable(entry, saved, &assumes) }
            <div class="measure-tools values-hint">
                { for fault.iter().map(|it| control(it, assume)) }
                <p id="chart-hint">{ if is_final { hint } else { "Measuring…" } }</p>
                <i hidden={is_final} style={format!("scale:{progress:.2} 1")}></i>
            </div>
            <section class="measure-chart values" data-test="all-values" data-state={state}
                aria-label={entry.title()}>
                { rule_heading(sheet.broken_rules.clone()) }
                <div class="values-body" aria-busy={(!is_final).to_string()}>{ picture }</div>
                if !notes.is_empty() {
                    <p class="values-foot" data-test="figure-notes">{ notes.join(" ") }</p>
                }
                if others.is_empty() {
                    <p class="values-foot" data-test="assumes">{ assumes }</p>
                } else {
                    <details class="values-foot" data-test="assumes">
                        <summary>{ assumes }</summary>
                        { for others.iter().map(|it| control(it, assume)) }
                    </details>
                }
            </section>
            if !sheet.use_case_options.is_empty() {
                <section class="values-needs" aria-labelledby="needs-title">
                    <h2 id="needs-title">{ "What do you need?" }</h2>
                    { for sheet.use_case_options.iter().enumerate()
                        .map(|(at, it)| offer(at, it, send)) }
                </section>
            }
        </>
    }
}

/// Says how many runs are behind a figure. `noun` is what shows one.
fn runs(probes: &[MeasurementPlan], sheet: &SettingChart, noun: &str) -> String {
    let all = || probes.iter().map(|probe| probe.runs);
    let text = |runs: Option<u32>| FigureUnit::Count("run", "runs").text(runs.map(f64::from));
    let (least, most) = (all().min().unwrap_or(1), all().max());
    if sheet.picture.grid_axis_settings.is_some() {
        let squares = sheet.cells.iter().filter_map(|cell| cell.columns.first());
        let squares = squares.filter(|it| it.text_if_missing.is_none()).map(|it| it.runs);
        format!("{} per {noun}.", text(squares.min()))
    } else if Some(least) == most {
        format!("{} per {noun}.", text(most))
    } else {
        format!("Up to {} per {noun}.", text(most))
    }
}

fn control(
    AssumptionControl { name, label, options, chosen }: &AssumptionControl,
    assume: &Assume,
) -> Html {
    let (id, name) = (format!("assume-{name}"), *name);
    let onchange = assume.reform(move |event: Event| (name, select_value(&event)));
    let option = |(value, shown): &(String, String)| {
        html! { <option value={value.clone()}>{ shown }</option> }
    };
    html! {
        <span class="values-control">
            <label for={id.clone()}>{ *label }</label>
            <Select id={id.clone()} word={chosen.clone()} {onchange}>
                { for options.iter().map(option) }
            </Select>
            <span hidden=true id={format!("{id}-hint")}>{ "Changes only the measured runs" }</span>
        </span>
    }
}

fn offer(index: usize, offer: &UseCaseOption, send: &Callback<Action>) -> Html {
    let settings = offer.settings.clone();
    let onclick = send.reform(move |_: MouseEvent| Action::SetParams(settings.clone()));
    html! {
        <button data-test="need" aria-pressed={offer.is_met.to_string()} {onclick}>
            { badge(index) }
            <span>
                <b>{ offer.use_case.title }{ ": " }</b>
                <em>{ offer.label.replace(" = ", "\u{a0}=\u{a0}") }{ ". " }</em>
                { &offer.use_case.reason }
            </span>
        </button>
    }
}
