//! The form field that edits one setting, with its sentence and **Reset**. A choice gets a
//! list or a switch. A number gets a text field and a slider. Durations and wide ranges use plus
//! and minus buttons to step instead.

use crate::browser::{adopt_base_styles, focus};
use crate::panel::Panel;
use crate::text::capitalize;
use crate::widgets::icon::icon;
use crate::widgets::typed_setting::TypedSetting;
use lesson::{Choice, Kind, Param, Switch, Value, Values};
use session::change::{setting_label, value_name};
use session::{Action, Set};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Maximum number of steps of a slider. With more, a value could not be picked by touch.
pub const STOPS_MAX: i64 = 1_000;

/// A parameter, and the panel through which changes to it are sent.
#[derive(Clone)]
pub struct Editor {
    pub panel: Panel,
    pub param: Param,
}

impl PartialEq for Editor {
    fn eq(&self, other: &Editor) -> bool {
        self.param.name == other.param.name && self.panel == other.panel
    }
}

impl Editor {
    pub fn values(&self) -> &Values {
        &self.panel.session.declared.values
    }

    /// Returns the value in effect.
    pub fn value(&self) -> Value {
        self.values().get(self.param.name)
    }

    fn set(&self, value: Value) {
        self.set_text(self.param.text(value));
    }

    /// Sets the parameter to the valid value that is nearest to `text`, if there is one.
    pub fn set_text(&self, text: String) {
        self.panel.send.emit(Action::Set(Set::Param(self.param.name, Some(text))));
    }

    /// Sets the parameter to the text of `input`, and makes `input` show the resulting value. A
    /// value that stays the same causes no render that would do so.
    pub fn enter(&self, input: &HtmlInputElement) {
        let text = input.value();
        let value =
            self.param.nearest_valid(&text, self.values()).ok().filter(|_| !self.is_locked());
        input.set_value(&self.param.text(value.unwrap_or_else(|| self.value())));
        self.set_text(text);
    }

    /// Whether an exercise will refuse every change.
    fn is_locked(&self) -> bool {
        self.panel.session.exercise().is_some_and(|exercise| {
            exercise.budget.iter().flat_map(|it| it.settings()).all(|it| it.0 != self.param.name)
        })
    }

    /// Returns the handler of a switch that sets the value that `next` returns.
    fn on_flip(self, next: impl Fn(&Editor) -> Value + 'static) -> Callback<Event> {
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            input.set_checked(input.checked() != self.is_locked());
            self.set(next(&self));
        })
    }
}

/// The form field of one parameter. It has a yew `key`, because the set of fields depends on the
/// current values, and a field must not inherit text that was entered into another one.
pub fn field(panel: &Panel, param: &Param) -> Html {
    let editor = Editor { panel: panel.clone(), param: param.clone() };
    render(&editor, "param", Html::default())
}

/// The field as Settings lists it, with the link to an `example` after its sentence.
pub fn listed_field(panel: &Panel, param: &Param, example: Html) -> Html {
    let editor = Editor { panel: panel.clone(), param: param.clone() };
    // The task has a field for this setting too, and ids must be unique.
    let is_in_task = panel.session.exercise().is_some() && !editor.is_locked();
    render(&editor, if is_in_task { "listed" } else { "param" }, example)
}

fn render(editor: &Editor, id_prefix: &str, example: Html) -> Html {
    adopt_base_styles(include_str!("field.css"));
    let Editor { panel, param } = editor;
    let value = editor.value();
    let id = format!("{id_prefix}-{}", param.name);
    // A main setting has the same label as above the scene.
    let short = setting_label(panel.session.storyboard(), param);
    let title = if param.label.starts_with(short) { param.label } else { short };
    let input = match param.kind {
        Kind::Choice(words) if words == Switch::WORDS => switch(editor.clone(), value, &id),
        Kind::Choice(words) => choice(editor.clone(), words, value, &id),
        Kind::Number { .. } | Kind::Span => amount(editor, value, &id),
        // This is the set of rules that are switched off. It is read-only here, because the
        // algorithm listing has a switch for each rule.
        Kind::Subset(_) => html! { <output aria-live="off">{ param.text(value) }</output> },
    };
    let reset = panel.session.settings().reset_action(param);
    let class = classes!("field", reset.is_some().then_some("changed"));
    html! {
        <div {class} key={param.name} data-test={id.clone()}>
            <label for={id.clone()}>{ label(title) }</label>
            if let Some(action) = reset {
                <button class="quiet" data-test={format!("{id}-default")}
                    aria-label={format!("Reset {title}")} onclick={on_reset(panel, action, &id)}>
                    { "Reset" }</button>
            }
            { input }
            <p class="hint">
                <span id={format!("{id}-hint")}>{ sentence(panel, param, value) }</span>
                { " " }{ example }
            </p>
        </div>
    }
}

/// Returns the help of a setting. The description of a menu's option completes it, or follows it
/// under the option's name if that is a sentence of its own. An option without effect has none.
fn sentence(panel: &Panel, param: &Param, value: Value) -> String {
    let has_effect = param.is_option_available(&panel.session.declared.values, value);
    let options = match param.kind {
        Kind::Choice(words) if words != Switch::WORDS && has_effect => words,
        _ => &[],
    };
    match options.iter().find(|(word, _)| value == Value::Choice(word)) {
        Some((_, text)) if text.starts_with(char::is_uppercase) => {
            let name = value_name(panel.session.storyboard(), param, value);
            format!("{}. {}: {text}.", param.about, capitalize(&name))
        }
        Some((_, text)) => format!("{}: {text}.", param.about),
        None if param.about.is_empty() => String::new(),
        None => format!("{}.", param.about),
    }
}

/// Returns the handler of **Reset**. The button then goes, so a key moves the focus to the control.
fn on_reset(panel: &Panel, action: Action, id: &str) -> Callback<MouseEvent> {
    let control = format!(".field:has(> [for={id}]) :is(input, select)");
    panel.send.reform(move |event: MouseEvent| {
        if event.detail() == 0 {
            focus(&control);
        }
        action.clone()
    })
}

/// Renders a label with its leading symbol in bold, as in "**N** replicas".
fn label(text: &'static str) -> Html {
    match text.split_once(' ') {
        Some((symbol, rest)) if symbol.len() == 1 => {
            html! { <><b>{ symbol }</b>{ " " }{ rest }</> }
        }
        _ => html! { text },
    }
}

/// A switch for a parameter that is on or off.
pub fn switch(editor: Editor, value: Value, id: &str) -> Html {
    let on = value == Value::Choice("on");
    let onchange = editor.on_flip(move |_| Value::Choice(if on { "off" } else { "on" }));
    html! {
        <input type="checkbox" role="switch" class="switch" id={id.to_string()} checked={on}
            {onchange} />
    }
}

/// A drop-down list of `words`. The element with the id `{id}-hint` describes it.
pub fn choice(
    editor: Editor,
    words: &'static [(&'static str, &'static str)],
    value: Value,
    id: &str,
) -> Html {
    let change = editor.clone();
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let word = select.value();
        if change.is_locked() {
            select.set_value(&change.param.text(value));
        }
        change.set_text(word);
    });
    let (param, values) = (&editor.param, editor.values());
    let offered = |word: &'static str| {
        param.is_option_available(values, Value::Choice(word)) || value == Value::Choice(word)
    };
    let offered: Vec<&'static str> =
        words.iter().map(|(word, _)| *word).filter(|word| offered(word)).collect();
    let option = |word: &'static str| {
        let selected = value == Value::Choice(word);
        let name = value_name(editor.panel.session.storyboard(), param, Value::Choice(word));
        let name = if name == word { word.replace('-', " ") } else { name };
        html! { <option value={word} {selected}>{ name }</option> }
    };
    html! {
        <Select id={id.to_string()} word={param.text(value)} {onchange}>
            { for offered.into_iter().map(option) }
        </Select>
    }
}

#[derive(Properties, PartialEq)]
pub struct SelectProps {
    pub id: String,
    /// The value of the selected option.
    pub word: String,
    pub onchange: Callback<Event>,
    pub children: Html,
}

/// A list that always shows `word`. The `selected` attribute alone has no effect on an option that
/// the user has picked before.
#[component]
pub fn Select(SelectProps { id, word, onchange, children }: &SelectProps) -> Html {
    let list = use_node_ref();
    use_effect({
        let (list, word) = (list.clone(), word.clone());
        move || list.cast::<HtmlSelectElement>().iter().for_each(|it| it.set_value(&word))
    });
    html! {
        <select ref={list} id={id.clone()} aria-describedby={format!("{id}-hint")} {onchange}>
            { children.clone() }
        </select>
    }
}

/// The editor of a number or a duration, with a switch if it can be off.
fn amount(editor: &Editor, value: Value, id: &str) -> Html {
    let param = &editor.param;
    let (least, most) = param.range_for(editor.values());
    let off = value == Value::Off;
    let has_slider = param.kind != Kind::Span && most.saturating_sub(least) <= STOPS_MAX;
    html! {
        <>
            <div class="amount">
                if param.can_be_off {
                    { off_switch(editor.clone(), value, id) }
                }
                if !off {
                    if !has_slider {
                        { step_button(editor, value, Step::Down) }
                    }
                    <TypedSetting editor={editor.clone()} id={id.to_string()} class="text mono" />
                    if !has_slider {
                        { step_button(editor, value, Step::Up) }
                    }
                }
            </div>
            if has_slider && !off {
                { slider(editor.clone(), value) }
            }
        </>
    }
}

/// The on/off switch of an optional number or duration. While off, it takes the id of the hidden
/// text field, so that the label still has a target.
pub fn off_switch(editor: Editor, value: Value, id: &str) -> Html {
    let off = value == Value::Off;
    let label = format!("{}: on", editor.param.label);
    let onchange = editor.on_flip(move |editor| {
        let param = &editor.param;
        let (least, most) = param.range_for(editor.values());
        // If the default is off, switching on picks a round value near the range's geometric mean.
        let middle = ((least.max(1) as f64) * (most.max(1) as f64)).sqrt() as i64;
        let on = match param.default_for(editor.values()) {
            Value::Off => param.value_from_amount(round_down(middle).clamp(least, most)),
            default => default,
        };
        if off { param.nearest_working(on, editor.values()) } else { Value::Off }
    });
    let id = off.then(|| id.to_string());
    html! {
        <input type="checkbox" role="switch" class="switch" {id} aria-label={label}
            checked={!off} {onchange} />
    }
}

/// A slider for a number from `least` to `most`. Renders nothing if `value` is not a number.
pub fn slider(editor: Editor, value: Value) -> Html {
    let Value::Number(amount) = value else {
        return html! {};
    };
    let (least, most) = editor.param.slider_scale_for(editor.values());
    let (whole, part) = ((most - least).max(1), amount - least);
    let style = format!("--done:{}%", part * 100 / whole);
    let (label, text) = (editor.param.label, editor.param.text(value));
    let oninput = Callback::from(move |event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Ok(wanted) = input.value().parse::<i64>() {
            // The knob stops at the end of the range, which may lie inside the scale.
            let (low, high) = editor.param.range_for(editor.values());
            let shown = if editor.is_locked() { amount } else { wanted.clamp(low, high) };
            if shown != wanted {
                input.set_value(&shown.to_string());
            }
            editor.set(Value::Number(wanted));
        }
    });
    html! {
        <input type="range" class="slider" {style} min={least.to_string()} max={most.to_string()}
            value={amount.to_string()} aria-label={label} aria-valuetext={text}
            disabled={least == most} {oninput} />
    }
}

/// The direction in which a button changes a value.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Step {
    Down,
    Up,
}

/// A plus or minus button. It moves a duration to the next round value, and changes a number, such
/// as a seed, by one.
fn step_button(editor: &Editor, value: Value, step: Step) -> Html {
    let param = &editor.param;
    let (least, most) = param.range_for(editor.values());
    let current = match value {
        Value::Number(amount) => amount,
        Value::Span(span) => i64::try_from(span.0).unwrap_or(i64::MAX),
        _ => return html! {},
    };
    let next = match (param.kind, step) {
        (Kind::Span, Step::Up) => next_round(current),
        (Kind::Span, Step::Down) => round_down(current - 1),
        (_, Step::Up) => current.saturating_add(1),
        (_, Step::Down) => current.saturating_sub(1),
    };
    let next = next.clamp(least, most);
    let (icon_name, word) = match step {
        Step::Up => ("plus", "more"),
        Step::Down => ("bar", "less"),
    };
    let label = format!("{}: {word}", param.label);
    let editor = editor.clone();
    let onclick =
        Callback::from(move |_: MouseEvent| editor.set(editor.param.value_from_amount(next)));
    html! {
        <button class="button square small" aria-label={label}
            aria-disabled={(next == current).then_some("true")}
            onclick={(next != current).then_some(onclick)}>
            { icon(icon_name) }
        </button>
    }
}

/// The smallest of 1, 2, 5, 10, 20, 50, … that is above `amount`.
fn next_round(amount: i64) -> i64 {
    let below = round_down(amount).max(1);
    let power = 10_i64.pow(below.ilog10());
    let all = [1, 2, 5, 10].map(|step| power.saturating_mul(step));
    all.into_iter().find(|next| *next > amount).unwrap_or(amount)
}

/// The largest of 1, 2, 5, 10, 20, 50, … that is not above `amount`, or 0 if `amount` is below 1.
fn round_down(amount: i64) -> i64 {
    let mut power = 1_i64;
    while power.checked_mul(10).is_some_and(|next| next <= amount) {
        power *= 10;
    }
    let steps = [5, 2, 1].into_iter().map(|step| step * power);
    steps.filter(|step| *step <= amount).max().unwrap_or(0)
}
