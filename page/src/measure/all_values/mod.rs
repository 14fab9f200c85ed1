//! **All values**: a setting's whole range at once. This file draws the frame, the needs and the
//! assumptions. Two numbers get a `grid.rs`, one number gets `curves.rs`, and a choice gets
//! `rows.rs`.

mod axes;
mod curves;
mod figures;
mod grid;
mod linked;
mod measurements;
mod rows;

use super::kept::with_kept;
use super::place::values_id;
use super::select_value;
use super::words::{method, notes, warnings};
use crate::browser::{adopt_styles, focus, is_present};
use crate::panel::Panel;
use crate::save::offer::{Savable, Subject};
use crate::widgets::field::Select;
use figures::{Figures, Shared, badge};
use linked::{use_assumptions_in_section, use_linked_assumptions};
use measurements::{use_measuring, with_results};
use patternscope::patterns::trade_offs;
use session::charts::Description;
use session::charts::figures::ChartFigures;
use session::charts::values::{Entry, describe, handout};
use session::trade_offs::{AssumptionControl, SettingChart, UseCaseOption};
use session::{Action, Set};
use std::rc::Rc;
use view::handout::{Block, Handout};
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
    use_assumptions_in_section(entry, assumed.clone());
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
        let description = describe(session, declared, (entry, &sheet), assumed);
        Some((Shared(latest.borrow_mut().insert(Rc::new(sheet)).clone()), description))
    });
    // The card's button takes the focus along, to the learner's value.
    use_effect_with((), |()| {
        if is_present(".effect-all:focus") {
            focus(".values-body [tabindex='0']");
        }
    });
    let Some((sheet, description)) = (*built).clone() else { return Html::default() };
    let (entry, send) = (entry.clone(), panel.send.clone());
    html! { <Frame {entry} {sheet} {description} {assume} {send} /> }
}

#[derive(Properties, PartialEq)]
struct FrameProps {
    entry: Entry,
    sheet: Shared<SettingChart>,
    description: Description,
    assume: Assume,
    send: Callback<Action>,
}

#[component]
fn Frame(FrameProps { entry, sheet, description, assume, send }: &FrameProps) -> Html {
    let probes = use_memo(sheet.clone(), |sheet| sheet.measurement_plans());
    let version = use_measuring(probes.clone());
    let figures = Shared(use_memo((sheet.clone(), send.clone(), version), |(sheet, send, _)| {
        let read = |all: &_| ChartFigures::new(sheet.0.clone(), description.clone(), all);
        Figures::new(with_results(read), send.clone())
    }));
    let (saved, description) = (savable(entry, figures.clone()), figures.description.clone());
    let (state, label, labels) = (figures.state(), entry.labels[0], entry.labels.clone());
    let (hint, picture) = if labels.len() > 1 {
        ("Click a square to set both.", html! { <grid::Grid {figures} {labels} /> })
    } else if entry.is_choice {
        ("Click a row to choose it.", rows::rows(&figures, label))
    } else {
        ("Click or drag to set it.", html! { <curves::Curves {figures} {label} /> })
    };
    let is_final = state == "final";
    let progress = with_results(|all| all.progress(&probes));
    // The planned fault is the first thing to choose, so its control is not folded away.
    let fault = sheet.picture.planned_fault.as_ref().map(|fault| fault.size.name);
    let (fault, others): (Vec<_>, Vec<_>) =
        sheet.assumption_controls.iter().partition(|it| Some(it.name) == fault);
    html! {
        <>
            { saved }
            <div class="measure-tools values-hint">
                { for fault.iter().map(|it| control(it, assume)) }
                <p id="chart-hint">{ if is_final { hint } else { "Measuring…" } }</p>
                <i hidden={is_final} style={format!("scale:{progress:.2} 1")}></i>
            </div>
            <section class="measure-chart values" data-test="all-values" data-state={state}
                aria-label={entry.title()}>
                { warnings(&description.warnings) }
                <div class="values-body" aria-busy={(!is_final).to_string()}>{ picture }</div>
                { notes(&description) }
                <details class="values-foot" data-test="assumes">
                    <summary>{ &description.lead }</summary>
                    { for others.iter().map(|it| control(it, assume)) }
                    { method(&description) }
                </details>
            </section>
            if !sheet.use_case_options.is_empty() || !sheet.picture.missing_needs.is_empty() {
                <section class="values-needs" aria-labelledby="needs-title">
                    <h2 id="needs-title">{ "What do you need?" }</h2>
                    { for sheet.use_case_options.iter().enumerate()
                        .map(|(at, it)| offer(at, it, send)) }
                    if !sheet.picture.missing_needs.is_empty() {
                        <p class="measure-note" data-test="missing-needs">
                            { &sheet.picture.missing_needs }</p>
                    }
                </section>
            }
        </>
    }
}

/// Offers the figures so far to **Save as a file**.
fn savable(entry: &Entry, figures: Shared<Figures>) -> Html {
    let subject = if entry.is_choice { Subject::Table } else { Subject::Chart };
    let (name, entry) = (values_id(entry.names[0]), entry.clone());
    let content = Callback::from(move |_| {
        let picture = match entry.labels[..] {
            [_] if entry.is_choice => Vec::new(),
            [label] => vec![Block::Drawings(vec![curves::handout::drawing(&figures, label)])],
            _ => grid::handout::blocks(&figures, &entry.labels).into(),
        };
        Handout { css: curves::CSS, ..handout(&figures, &entry, picture) }
    });
    html! { <Savable {subject} {name} {content} /> }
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
    let onclick = send.reform(move |_: MouseEvent| Action::Set(Set::Params(settings.clone())));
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
