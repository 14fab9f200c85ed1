//! The few settings that matter most, above the scene, with their live verdict.

use crate::panel::Panel;
use crate::panels::field::{Editor, choice};
use crate::widgets::icon::icon;
use patternscope::draw::Color;
use patternscope::lesson::{Kind, Value};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A number with more values than this is typed instead of stepped.
const STEPS_MAX: i64 = 20;

pub fn key_settings(panel: &Panel, verdict: Option<&(String, Color)>) -> Html {
    let session = &panel.session;
    let hidden = session.chapter().map_or(&[][..], |(_, chapter)| chapter.hidden_settings);
    let all = session.storyboard().map_or(&[][..], |storyboard| storyboard.settings);
    // An exercise says itself which settings may be changed.
    let shown = all.iter().filter(|(name, _)| session.exercise.is_none() && !hidden.contains(name));
    html! {
        <div class="key-settings" data-test="key-settings">
            { for shown.map(|(name, label)| setting(panel, name, label)) }
            if let Some((words, color)) = verdict {
                <strong data-test="live-verdict" style={format!("color:var({})", color.variable())}>
                    { match color {
                        Color::Answer => icon("check"),
                        Color::Bad => icon("cross"),
                        _ => html! {},
                    } }
                    { words }
                </strong>
            }
        </div>
    }
}

fn setting(panel: &Panel, name: &'static str, label: &'static str) -> Html {
    let declared = &panel.session.declared;
    let Some(param) = declared.params.get(name) else { return html! {} };
    let editor = Editor { panel: panel.clone(), param: param.clone() };
    let (id, value) = (format!("key-{name}"), declared.values.get(name));
    let (least, most) = param.range_for(&declared.values);
    let control = match (param.kind, value) {
        (Kind::Choice(words), _) => {
            let names = panel.session.storyboard().map_or(&[][..], |it| it.value_names);
            choice(editor, words, value, &id, names)
        }
        (_, Value::Number(number)) if most - least <= STEPS_MAX => {
            let step = |by: i64, verb: &str, sign: &'static str| {
                let (editor, next) = (editor.clone(), number + by);
                html! {
                    <button aria-label={format!("{verb} {label}")} data-test={format!("{id}{by:+}")}
                        disabled={!(least..=most).contains(&next)}
                        onclick={move |_: MouseEvent| editor.say(next.to_string())}>
                        { sign }</button>
                }
            };
            html! {
                <span class="stepper">
                    { step(-1, "Decrease", "−") }
                    <output id={id.clone()}>{ number }</output>
                    { step(1, "Increase", "+") }
                </span>
            }
        }
        _ => {
            let onchange = move |event: Event| {
                editor.say(event.target_unchecked_into::<HtmlInputElement>().value());
            };
            html! { <input class="text" id={id.clone()} value={param.text(value)} {onchange} /> }
        }
    };
    html! {
        <span class="key-setting" title={param.about}>
            <label for={id.clone()}>{ label }</label>
            { control }
            <span class="hidden" id={format!("{id}-hint")}>{ param.about }</span>
        </span>
    }
}
