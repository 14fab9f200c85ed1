//! **All values**: a setting's whole range at once, beside the scene or first under Measure. This
//! file chooses the setting and draws the frame, the needs and the assumptions. Two numbers get a
//! `grid.rs`, one number gets `curves.rs`, and a choice gets `rows.rs`.

mod axes;
mod curves;
mod figures;
mod grid;
mod rows;

use super::declared;
use super::measurements::{
    assume, has_failed, try_again, use_assumed, use_measuring, with_results,
};
use crate::browser::{adopt_styles, window};
use crate::panel::Panel;
use crate::widgets::field::Select;
use crate::widgets::icon::icon;
use figures::{Figures, Shared, badge, focus};
use gloo_timers::callback::Timeout;
use patternscope::lesson::Kind;
use patternscope::session::change::setting_label;
use patternscope::session::trade_offs::{Control, Offer, Probe, Sheet, Unit};
use patternscope::session::{Action, Session};
use std::rc::Rc;
use std::sync::Once;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The place of the picture on the page.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Place {
    BesideScene,
    Measure,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub place: Place,
}

/// A picture that the learner can choose.
#[derive(PartialEq)]
struct Entry {
    /// Its setting, or the two of a grid.
    names: Vec<&'static str>,
    labels: Vec<&'static str>,
    is_choice: bool,
}

impl Entry {
    fn label(&self) -> String {
        self.labels.join(" and ")
    }
}

/// Returns the pictures of the settings that apply.
fn entries(session: &Session) -> Vec<Entry> {
    let (params, values) = (&session.declared.params, &session.declared.values);
    let mut all: Vec<Entry> = Vec::new();
    for setting in declared(session).settings {
        let Some(param) = params.get(setting.name).filter(|it| it.applies(values)) else {
            continue;
        };
        let names = (setting.picture)(values).grid.map_or(vec![setting.name], Vec::from);
        let label = |name: &&str| Some(setting_label(session.storyboard(), params.get(name)?));
        let labels = names.iter().filter_map(label).collect();
        if all.iter().all(|entry| entry.names != names) {
            all.push(Entry { names, labels, is_choice: matches!(param.kind, Kind::Choice(_)) });
        }
    }
    all
}

/// Builds the sheet once for each change of settings, so that playback does not redraw it.
#[component]
pub fn AllValues(Props { panel, place }: &Props) -> Html {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| adopt_styles(include_str!("style.css")));
    let (session, assumed) = (&panel.session, use_assumed());
    let measured = use_state(|| Some(session.change()?.settings.first()?.name));
    let choose = use_callback((*place, panel.send.clone()), {
        let measured = measured.setter();
        move |name: &'static str, (place, send)| match place {
            Place::BesideScene => send.emit(Action::ShowValues(Some(name))),
            Place::Measure => measured.set(Some(name)),
        }
    });
    let name = if *place == Place::Measure { *measured } else { session.shown_values };
    let settings = (session.link.pattern.clone(), session.declared.values.clone());
    let key = (settings, session.has_changed_setting(), name, assumed);
    let latest = use_mut_ref(|| None::<Rc<Sheet>>);
    let built = use_memo(key, |(.., name, assumed)| {
        let (entries, earlier) = (entries(session), latest.take());
        // The picture stays, even if a click in it makes an earlier setting apply.
        let mut names = name.iter().chain(earlier.iter().flat_map(|sheet| &sheet.names));
        let find = |name| entries.iter().position(|entry| entry.names.contains(name));
        let index = names.find_map(find).unwrap_or(0);
        let name = entries.get(index)?.names[0];
        let sheet = session.sheet_after(earlier.as_deref(), declared(session), name, assumed)?;
        let sheet = latest.borrow_mut().insert(Rc::new(sheet)).clone();
        Some((Rc::new(entries), index, Shared(sheet)))
    });
    let Some((entries, index, sheet)) = (*built).clone() else { return Html::default() };
    html! { <Frame {entries} {index} {sheet} {choose} place={*place} send={panel.send.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct FrameProps {
    entries: Rc<Vec<Entry>>,
    /// The index of the entry that is shown.
    index: usize,
    sheet: Shared<Sheet>,
    choose: Callback<&'static str>,
    place: Place,
    send: Callback<Action>,
}

#[component]
fn Frame(props: &FrameProps) -> Html {
    let FrameProps { entries, index, sheet, place, send, .. } = props;
    let probes = use_memo(sheet.clone(), |sheet| sheet.probes());
    let version = use_measuring(probes.clone(), 0);
    let figures = use_memo((sheet.clone(), send.clone(), version), |(sheet, send, _)| {
        Figures::new(sheet.clone(), send.clone())
    });
    let (figures, entry, root) = (Shared(figures), &entries[*index], use_node_ref());
    let close = use_closing(*place, &root, send);
    let (state, label, labels) = (figures.state(), entry.labels[0], entry.labels.clone());
    let (noun, hint, picture) = if labels.len() > 1 {
        ("square", "Click a square to set both.", html! { <grid::Grid {figures} {labels} /> })
    } else if entry.is_choice {
        ("figure", "Click a row to choose it.", rows::rows(&figures, label))
    } else {
        ("dot", "Click or drag to set it.", html! { <curves::Curves {figures} {label} /> })
    };
    let (is_final, has_failed) = (state == "final", state != "final" && has_failed());
    let progress = with_results(|all| all.progress(&probes));
    let onkeydown = close.clone().map(|close| {
        move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                close.emit(());
            }
        }
    });
    html! {
        <div class={classes!("values-view", close.is_some().then_some("by-scene"))} {onkeydown}>
            <section class="values" data-test="all-values" data-state={state} ref={root}
                aria-label={format!("All values of {}", entry.label())}>
                <div class="values-head">
                    <h2>{ "All values of " }{ chooser(props) }</h2>
                    <p id="values-of-hint">
                        { if is_final || has_failed { hint } else { "Measuring…" } }</p>
                    if let Some(close) = close {
                        <button class="button square small bare" aria-label="Close All values"
                            data-test="close-values" onclick={close.reform(|_: MouseEvent| ())}>
                            { icon("cross") }</button>
                    }
                    <i hidden={is_final} style={format!("scale:{progress:.2} 1")}></i>
                </div>
                if has_failed {
                    <p class="values-failed" role="alert">
                        { "The code that measures these runs did not arrive. " }
                        <button class="button small" onclick={|_: MouseEvent| try_again()}>
                            { "Try again" }</button>
                    </p>
                }
                <div class="values-body" aria-busy={(!is_final).to_string()}>{ picture }</div>
                <div class="values-foot" data-test="assumes">
                    <p>
                        <b>{ "Assumes " }</b>{ &sheet.picture.assumes }{ " " }
                        { runs(&probes, sheet, noun) }
                    </p>
                    { for sheet.controls.iter().map(control) }
                </div>
            </section>
            if !sheet.offers.is_empty() {
                <section class="values-needs" aria-labelledby="needs-title">
                    <h3 id="needs-title">{ "What do you need?" }</h3>
                    { for sheet.offers.iter().enumerate().map(|(at, it)| offer(at, it, send)) }
                </section>
            }
        </div>
    }
}

/// Beside the scene, moves the focus to the learner's value. Returns the callback that closes the
/// picture and moves the focus back to the card.
#[hook]
fn use_closing(place: Place, root: &NodeRef, send: &Callback<Action>) -> Option<Callback<()>> {
    let (root, send, is_beside) = (root.clone(), send.clone(), place == Place::BesideScene);
    use_effect_with(is_beside, move |is_beside| {
        if *is_beside {
            focus(root.cast(), ".values-body [tabindex='0']");
        }
    });
    let close = move |()| {
        send.emit(Action::ShowValues(None));
        // On a phone, the card is hidden until the picture is gone.
        let page = window().document().and_then(|it| it.document_element());
        Timeout::new(0, || focus(page, ".effect-all")).forget();
    };
    is_beside.then(|| Callback::from(close))
}

fn selected(event: &Event) -> String {
    event.target_unchecked_into::<HtmlSelectElement>().value()
}

/// The name of the setting, as a list if there are others.
fn chooser(FrameProps { entries, index, choose, .. }: &FrameProps) -> Html {
    let shown = &entries[*index];
    if entries.len() == 1 {
        return html! { shown.label() };
    }
    let (all, choose) = (entries.clone(), choose.clone());
    let onchange = Callback::from(move |event: Event| {
        let name = selected(&event);
        all.iter().filter(|it| it.names[0] == name).for_each(|it| choose.emit(it.names[0]));
    });
    let option = |it: &Entry| html! { <option value={it.names[0]}>{ it.label() }</option> };
    html! {
        <>
            <label class="hidden" for="values-of">{ "Setting" }</label>
            <Select id="values-of" word={shown.names[0]} {onchange}>
                { for entries.iter().map(option) }
            </Select>
        </>
    }
}

/// Says how many runs are behind a figure. `noun` is what shows one.
fn runs(probes: &[Probe], sheet: &Sheet, noun: &str) -> String {
    let all = || probes.iter().map(|probe| probe.runs);
    let text = |runs: Option<u32>| Unit::Count("run", "runs").text(runs.map(f64::from));
    let (least, most) = (all().min().unwrap_or(1), all().max());
    if sheet.picture.grid.is_some() {
        let squares = sheet.cells.iter().filter_map(|cell| Some(cell.columns.first()?.runs));
        format!("{} per {noun}.", text(squares.min()))
    } else if Some(least) == most {
        format!("{} per {noun}.", text(most))
    } else {
        format!("Up to {} per {noun}.", text(most))
    }
}

fn control(Control { name, label, options, chosen }: &Control) -> Html {
    let (id, name) = (format!("assume-{name}"), *name);
    let onchange = Callback::from(move |event: Event| assume(name, selected(&event)));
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

fn offer(index: usize, offer: &Offer, send: &Callback<Action>) -> Html {
    let settings = offer.settings.clone();
    let onclick = send.reform(move |_: MouseEvent| Action::SetParams(settings.clone()));
    html! {
        <button data-test="need" aria-pressed={offer.is_met.to_string()} {onclick}>
            { badge(index) }
            <span>
                <b>{ offer.need.title }{ ": " }</b>
                <em>{ offer.label.replace(" = ", "\u{a0}=\u{a0}") }{ ". " }</em>
                { &offer.need.reason }
            </span>
        </button>
    }
}
