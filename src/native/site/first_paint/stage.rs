//! Renders the stage of the static page that is shown while the engine loads: the scene and the
//! settings above it. The markup mirrors that of `page/src/stage`.

use super::icon;
use lesson::draw::{Color, Item, Scene, Subject};
use lesson::text::capitalize;
use lesson::{Choice, Kind, Param, Switch, Value, Values};
use maud::{Html, html};
use session::Session;
use session::shortcut::{SettingsShortcut, control_selector};
use view::stage::{element, opacity_attribute, source_code_attributes};

/// Maximum range of a number setting that gets − and + buttons.
const STEPPER_MAX: i64 = 20;
/// Maximum range of a number setting that gets a slider.
const SLIDER_MAX: i64 = 1_000;

/// Renders a scene. `static/first-paint.js` sets its `viewBox`, which depends on the size of the
/// stage.
pub(super) fn scene(scene: &Scene) -> Html {
    html! {
        svg.scene role="img" aria-label=(scene.summary) {
            @for item in scene.items_back_to_front() { (group(&item)) }
        }
    }
}

fn group(item: &Item) -> Html {
    let counterpart = item.click_target.map(|subject| match subject {
        Subject::Node(node) | Subject::PartOf(node) => format!(".scene [data-target=n{}]", node.0),
        Subject::Message(id) => format!(".scene [data-target=l{id}]"),
    });
    html! {
        @let [font, translate] = source_code_attributes(item);
        g opacity=[opacity_attribute(item)] font-family=[font] translate=[translate]
            data-live=[counterpart] {
            @for shape in &item.shapes { (Html::from_already_escaped(element(shape).to_string())) }
            @for child in &item.children { (group(child)) }
        }
    }
}

/// Renders the scene's verdict, which stands beside the settings.
pub(super) fn verdict(scene: &Scene) -> Html {
    let Some((text, color)) = &scene.verdict_line else { return html! {} };
    let (first, rest) = text.split_at(text.find(':').unwrap_or(text.len()));
    html! {
        strong style={ "color:var(" (color.css_variable()) ")" } {
            @if *color == Color::Answer { (icon("check")) }
            @if *color == Color::Bad { (icon("cross")) }
            span { (first) span.rest { (rest) } }
        }
    }
}

pub(super) fn key_settings(session: &Session) -> Html {
    let hidden = session.chapter().map_or(&[][..], |(_, chapter)| chapter.hidden_settings);
    let all = session.storyboard().map_or(&[][..], |storyboard| storyboard.shown_settings);
    let declared = &session.declared;
    let param = |name| declared.params.get(name).filter(|it| it.applies(&declared.values));
    let shown = all.iter().filter(|(name, _)| !hidden.contains(name));
    let shown: Vec<_> = shown.filter_map(|(name, label)| Some((param(name)?, label))).collect();
    let has_fields = shown.iter().any(|(param, _)| !has_stepper(param, &declared.values));
    html! {
        div.key-settings.fields[has_fields] {
            @for (param, label) in shown { (setting(session, param, label)) }
            @if let Some(shortcut) = SettingsShortcut::of(session) {
                a.to-settings href={ "#" (shortcut.link.to_url_safe()) }
                    data-focus=(control_selector(shortcut.setting))
                    data-live=".to-settings" {
                    (shortcut.label) (icon("right"))
                }
            } @else {
                button.more-settings data-live=".more-settings" { "More settings" }
            }
        }
    }
}

fn has_stepper(param: &Param, values: &Values) -> bool {
    let (least, most) = param.range_for(values);
    let is_integer = matches!(param.kind, Kind::Number { decimals: 0, .. });
    is_integer && most - least <= STEPPER_MAX && !param.can_be_off
}

/// Renders a setting. Its fields are `inert`, because the static scene cannot follow a change. A
/// click on an inert field reaches the surrounding element instead. That element's `data-live`
/// names the field that gets the click once the engine has loaded.
fn setting(session: &Session, param: &Param, label: &str) -> Html {
    let values = &session.declared.values;
    let (value, (least, most)) = (values.get(param.name), param.range_for(values));
    let field = match (param.kind, value) {
        (Kind::Choice(words), _) if words == Switch::WORDS => html! {
            input.switch type="checkbox" checked[value == Value::Choice("on")] inert;
        },
        (Kind::Choice(words), _) => choice(session, param, words),
        (_, Value::Number(number)) if has_stepper(param, values) => {
            let step = |by: i64, verb: &str, sign: &str| {
                html! {
                    button aria-label={ (verb) " " (label) ", now " (param.text(value)) }
                        aria-disabled=[(!(least..=most).contains(&(number + by))).then_some("true")]
                        data-live={ "[data-setting=" (param.name) "] .stepper button" } { (sign) }
                }
            };
            html! {
                span.stepper {
                    (step(-1, "Decrease", "−")) output aria-live="off" { (param.text(value)) }
                    (step(1, "Increase", "+"))
                }
            }
        }
        _ => amount(param, value, (least, most)),
    };
    let live = format!("[data-setting={}] :is(input, select, output)", param.name);
    html! { span.key-setting data-live=(live) { label { (spelled_out(label, param)) } (field) } }
}

/// Puts a word before a label that is only a symbol, as in "Read **R**".
fn spelled_out(label: &str, param: &Param) -> Html {
    let mut words = param.label.split(' ');
    match (words.next(), words.next()) {
        (Some(symbol), Some(word)) if symbol == label && label.len() == 1 => {
            html! { span.rest { (capitalize(word)) " " } b { (label) } }
        }
        _ => html! { (label) },
    }
}

/// Renders a drop-down list. It needs all its options, because the longest one sets its width.
fn choice(session: &Session, param: &Param, words: &[(&'static str, &str)]) -> Html {
    let values = &session.declared.values;
    let names = session.storyboard().map_or(&[][..], |storyboard| storyboard.value_names);
    html! {
        select inert {
            @for (word, _) in words {
                @let is_chosen = values.get(param.name) == Value::Choice(word);
                @if is_chosen || param.is_option_available(values, Value::Choice(word)) {
                    option selected[is_chosen] {
                        @match names.iter().find(|(value, _)| value == word) {
                            Some((_, name)) => { (name) }
                            None => { (word.replace('-', " ")) }
                        }
                    }
                }
            }
        }
    }
}

fn amount(param: &Param, value: Value, (least, most): (i64, i64)) -> Html {
    html! {
        span.amount inert {
            @if param.can_be_off { input.switch type="checkbox" checked[value != Value::Off]; }
            @if let (Value::Number(amount), ..=SLIDER_MAX) = (value, most.saturating_sub(least)) {
                input.slider type="range" min=(least) max=(most) value=(amount)
                    style={ "--done:" ((amount - least) * 100 / (most - least).max(1)) "%" };
                output { (param.text(value)) }
            } @else if value != Value::Off {
                input.text value=(param.text(value));
            }
        }
    }
}

/// Formats the time of the current event.
pub(super) fn time(session: &Session) -> String {
    session::text::time(session.trace.record(session.cursor()).time)
}
