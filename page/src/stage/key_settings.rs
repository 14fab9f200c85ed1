//! The row above the scene with the pattern's most important settings, a live verdict that sums up
//! their effect, and **More settings**. A number gets − and + buttons, a slider or a text field,
//! depending on its range. An exercise hides the settings, and a phone shortens the verdict. A
//! first chapter that lacks a main setting has a button to it, in place of **More settings**.
//!
//! The values are no live regions, because the card announces a change.

use crate::break_it::{Warning, warning};
use crate::browser::href;
use crate::drawer::{Tab, on_show, use_drawer};
use crate::owner::tab;
use crate::panel::Panel;
use crate::widgets::field::{Editor, STOPS_MAX, choice, off_switch, slider, switch};
use crate::widgets::icon::icon;
use crate::widgets::typed_setting::TypedSetting;
use lesson::draw::Color;
use lesson::text::capitalize;
use lesson::{Choice, Kind, Param, Switch, Value, Values};
use session::Session;
use session::shortcut::{SettingsShortcut, control_selector};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Maximum range of a number setting that gets − and + buttons. A wider range gets a slider or a
/// text field.
const STEPS_MAX: i64 = 20;
/// Number of characters of a verdict that fit in one line on a phone.
const VERDICT_CHARS_MAX: usize = 48;

pub fn key_settings(panel: &Panel, verdict: Option<&(String, Color)>) -> Html {
    let session = &panel.session;
    let shown = session.settings().key_settings();
    let verdict = verdict.map(|(text, color)| qualified(text, *color, warning(session)));
    let declared = &session.declared;
    let params = shown.iter().filter_map(|(name, _)| declared.params.get(name));
    let mut params = params.filter(|param| param.applies(&declared.values));
    let fields = params.any(|param| !has_stepper(param, &declared.values)).then_some("fields");
    html! {
        <div class={classes!("key-settings", fields)} data-test="key-settings">
            <Settings panel={panel.clone()} {shown} />
            <RowEnd {verdict} shortcut={SettingsShortcut::of(session)} />
        </div>
    }
}

/// Whether the row has a setting to change.
pub fn has_key_settings(session: &Session) -> bool {
    let (declared, shown) = (&session.declared, session.settings().key_settings());
    let mut params = shown.iter().filter_map(|(name, _)| declared.params.get(name));
    params.any(|param| param.applies(&declared.values))
}

/// Adds `warning` to a green verdict, which covers only one aspect. If the row has no room for
/// both, returns only the warning.
fn qualified(verdict: &str, color: Color, warning: Option<Warning>) -> (String, Color) {
    let warning = match warning.filter(|_| color == Color::Answer) {
        Some(Warning::RuleOff) => "a rule is off",
        // The lost guarantee may be about progress or cost, so the run can still be safe.
        Some(Warning::LacksPromise) => "fewer guarantees",
        None => return (verdict.to_string(), color),
    };
    let both = format!("{verdict}, but {warning}");
    let text = if both.chars().count() <= VERDICT_CHARS_MAX { both } else { capitalize(warning) };
    (text, Color::Warn)
}

#[derive(Properties, PartialEq)]
struct RowEndProps {
    verdict: Option<(String, Color)>,
    shortcut: Option<SettingsShortcut>,
}

/// The verdict, and the way to the settings that the row lacks. A slide and an embed have no
/// drawer, and only the verdict.
#[component]
fn RowEnd(RowEndProps { verdict, shortcut }: &RowEndProps) -> Html {
    let drawer = use_drawer();
    // A worksheet's item is one chapter.
    let shortcut = shortcut.as_ref().filter(|_| drawer.is_some() && tab().is_last_item().is_none());
    html! {
        <>
            if let Some(SettingsShortcut { label, link, setting }) = shortcut {
                // `static/arrival-focus.js` moves the focus.
                <a class="to-settings" href={href(link)} data-test="to-key-settings"
                    data-focus={control_selector(setting)}>
                    { label }{ icon("right") }</a>
            }
            if let Some((text, color)) = verdict {
                <strong data-test="live-verdict"
                    style={format!("color:var({})", color.css_variable())}>
                    { match color {
                        Color::Answer => icon("check"),
                        Color::Bad => icon("cross"),
                        _ => html! {},
                    } }
                    { clauses(text) }
                </strong>
            }
            if let Some(drawer) = drawer.filter(|_| shortcut.is_none()) {
                <button class="more-settings" data-test="more-settings"
                    onclick={on_show(&drawer, Tab::Settings)}>{ "More settings" }</button>
            }
        </>
    }
}

fn has_stepper(param: &Param, values: &Values) -> bool {
    let (least, most) = param.range_for(values);
    let is_integer = matches!(param.kind, Kind::Number { decimals: 0, .. });
    is_integer && most - least <= STEPS_MAX && !param.can_be_off
}

#[derive(Properties)]
struct Props {
    panel: Panel,
    /// The name and the label of each setting.
    shown: Vec<(&'static str, &'static str)>,
}

/// Compares the session only by its settings, so that playback does not render the controls again.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.panel.session.settings().has_same_change(&other.panel.session)
            && self.panel.session.changes.rejected_value_reason()
                == other.panel.session.changes.rejected_value_reason()
            && self.shown == other.shown
    }
}

#[component]
fn Settings(Props { panel, shown }: &Props) -> Html {
    let declared = &panel.session.declared;
    let params = shown.iter().filter_map(|(name, label)| Some((declared.params.get(name)?, label)));
    let params = params.filter(|(param, _)| param.applies(&declared.values));
    let mut changed = Vec::new();
    if let Some(change) = panel.session.settings().settings_change() {
        changed.extend(change.settings.iter().map(|it| it.name).chain(change.side_effect_settings));
    }
    params.map(|(param, label)| setting(panel, param, label, &changed)).collect()
}

/// Splits a verdict at its colon, so that a narrow window can show only the first clause.
fn clauses(verdict: &str) -> Html {
    let (first, rest) = verdict.split_at(verdict.find(':').unwrap_or(verdict.len()));
    html! { <span>{ first }<span class="rest">{ rest }</span></span> }
}

fn setting(panel: &Panel, param: &Param, label: &'static str, changed: &[&str]) -> Html {
    let (declared, name) = (&panel.session.declared, param.name);
    let editor = Editor { panel: panel.clone(), param: param.clone() };
    let (id, value) = (format!("key-{name}"), declared.values.get(name));
    let (least, most) = param.range_for(&declared.values);
    let control = match (param.kind, value) {
        (Kind::Choice(words), _) if words == Switch::WORDS => switch(editor, value, &id),
        (Kind::Choice(words), _) => choice(editor, words, value, &id),
        (_, Value::Number(number)) if has_stepper(param, &declared.values) => {
            // Clicks add up while the run of an earlier one is still being computed.
            let wanted = Rc::new(Cell::new(number));
            let step = |by: i64, verb: &str, sign: &'static str| {
                let (editor, wanted, next) = (editor.clone(), wanted.clone(), number + by);
                let onclick = move |_: MouseEvent| {
                    wanted.set((wanted.get() + by).clamp(least, most));
                    editor.set_text(editor.param.text(Value::Number(wanted.get())));
                };
                let can_step = (least..=most).contains(&next);
                html! {
                    <button aria-label={format!("{verb} {label}, now {}", param.text(value))}
                        data-test={format!("{id}{by:+}")}
                        aria-disabled={(!can_step).then_some("true")}
                        onclick={can_step.then_some(onclick)}>
                        { sign }</button>
                }
            };
            html! {
                <span class="stepper">
                    { step(-1, "Decrease", "−") }
                    <output id={id.clone()} aria-live="off">{ param.text(value) }</output>
                    { step(1, "Increase", "+") }
                </span>
            }
        }
        _ => amount(editor, value, &id),
    };
    let class = classes!("key-setting", changed.contains(&name).then_some("changed"));
    html! {
        <span {class} key={name} data-setting={name} title={param.about}>
            <label for={id.clone()}>{ spelled_out(label, param) }</label>
            { control }
            <span class="hidden" id={format!("{id}-hint")}>{ param.about }</span>
        </span>
    }
}

/// Puts a word before a label that is only a symbol, as in "Read **R**". The parameter's own label
/// has it after the symbol.
fn spelled_out(label: &'static str, param: &Param) -> Html {
    let mut words = param.label.split(' ');
    match (words.next(), words.next()) {
        (Some(symbol), Some(word)) if symbol == label && label.len() == 1 => {
            html! { <><span class="rest">{ capitalize(word) }{ " " }</span><b>{ label }</b></> }
        }
        _ => html! { label },
    }
}

/// The editor of a number or duration: a slider if the range is small enough, or else a text field.
/// A setting that can be turned off also has a switch.
fn amount(editor: Editor, value: Value, id: &str) -> Html {
    let param = &editor.param;
    let (least, most) = param.range_for(editor.values());
    html! {
        <span class="amount">
            if param.can_be_off {
                { off_switch(editor.clone(), value, id) }
            }
            if value != Value::Off && most.saturating_sub(least) <= STOPS_MAX {
                { slider(editor.clone(), value) }
                <output id={id.to_string()} aria-live="off">{ param.text(value) }</output>
            } else if value != Value::Off {
                <TypedSetting editor={editor.clone()} id={id.to_string()} class="text" />
            }
        </span>
    }
}
