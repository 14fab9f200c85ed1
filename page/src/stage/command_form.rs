//! The form in which the user sends a command, such as a write, to a node. A node's menu shows a
//! short version. The fields are prefilled, and typed text has a maximum length. The suggested
//! numbers come from `crates/session/src/teaching/exercise/mod.rs`.
//!
//! The fields are generated from the command's declaration (`CommandSpec`).

use crate::widgets::node_picker::{node_select, nodes};
use patternscope::lesson::{Arg, ArgKind, ArgSpec, CommandSpec, Row};
use patternscope::live::Act;
use patternscope::run::Trace;
use patternscope::session::{NodeId, Session};
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    pub send: Callback<Act>,
    pub spec: CommandSpec,
    /// The node that receives the command. With `None`, the form has a field for choosing it.
    #[prop_or_default]
    pub to: Option<NodeId>,
    #[prop_or_default]
    pub fields: Fields,
}

/// The arguments that a form has fields for.
#[derive(Copy, Clone, Default, PartialEq, Eq)]
pub enum Fields {
    #[default]
    All,
    /// Only number and word arguments, so that the form fits into a node's menu. The other
    /// arguments keep their default.
    Values,
    /// All arguments, in a node's menu. Exercises need this, because a hidden default could waste
    /// one of the learner's limited interventions.
    Inline,
}

/// The form of one command.
#[component]
pub fn Command(props: &Props) -> Html {
    let Props { session, send, spec, .. } = props;
    let trace = &session.trace;
    let chosen = use_state(|| None::<NodeId>);
    let form = (*spec, props.to);
    // The text in each argument's field. A number field is `None` until the user edits it. Until
    // then its suggested value is recomputed on every render, as the run changes.
    let stored = use_state(|| (form, defaults(session, spec, props.to)));
    // In another run, a command with the same verb may have other arguments, and another node may
    // have other defaults.
    let typed = if stored.0 == form { stored.1.clone() } else { defaults(session, spec, props.to) };
    let fits = |node: &NodeId| trace.cast.get(node.index()).is_some_and(|a| a.kind == spec.to);
    let first = nodes(trace).find(|node| fits(node));
    let Some(to) = props.to.or_else(|| chosen.filter(fits)).or(first) else {
        return html! {};
    };
    let pick = {
        let chosen = chosen.setter();
        Callback::from(move |node| chosen.set(Some(node)))
    };
    let set = |at: usize| {
        let (stored, typed) = (stored.setter(), typed.clone());
        Callback::from(move |text: String| {
            let mut next = typed.clone();
            next[at] = Some(text);
            stored.set((form, next));
        })
    };
    let options: Vec<Vec<RowOption>> =
        spec.args.iter().map(|arg| row_options(session, to, arg)).collect();
    // The text to submit for each argument. If the chosen row is no longer on the node's card, fall
    // back to the first row that can be chosen.
    let values = typed.iter().zip(spec.args).zip(&options).map(|((text, arg), options)| {
        let text = match (text, arg.kind) {
            (None, ArgKind::Number(least, _, usual)) => {
                session.suggested_number_at(to, spec.verb, (least, usual)).to_string()
            }
            _ => text.clone().unwrap_or_default(),
        };
        let selected = options.iter().find(|option| option.name == text).or(options.first());
        selected.map_or(text, |option| option.name.clone())
    });
    let values: Vec<String> = values.collect();
    let lacks_option = (spec.args.iter().zip(&options))
        .any(|(arg, options)| matches!(arg.kind, ArgKind::Row(..)) && options.is_empty());
    let onsubmit = {
        let args = spec.args.iter().zip(&values).map(|(arg, text)| read(trace, arg, text));
        let act = args.collect::<Option<Vec<Arg>>>().map(|args| Act::command(to, spec.verb, args));
        let send = send.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            act.iter().for_each(|act| send.emit(act.clone()));
        }
    };
    let (is_in_menu, is_short) = (props.fields != Fields::All, props.fields == Fields::Values);
    if is_short && lacks_option {
        return html! {};
    }
    let is_value = |arg: &ArgSpec| matches!(arg.kind, ArgKind::Number(..) | ArgKind::Word(_));
    let args = spec.args.iter().enumerate().filter(|(_, arg)| !is_short || is_value(arg));
    // Prefix element ids with the form's location to keep them unique. The page can show a form for
    // the same command in several places at once.
    let (class, name, id_prefix) = match (props.fields, props.to) {
        (Fields::Values | Fields::Inline, _) => ("quick", "quick", "quick"),
        (Fields::All, Some(_)) => ("row command", "command", "node"),
        (Fields::All, None) => ("row command", "command", "act"),
    };
    let class = classes!(class, args.clone().next().map(|_| "with-fields"));
    let id_prefix = format!("{id_prefix}-{}", spec.verb);
    html! {
        <form {class} {onsubmit} data-test={format!("{name}-{}", spec.verb)}>
            <button class="button small" type="submit" disabled={lacks_option}
                aria-label={props.to.map(|to| format!("{}: {}", spec.label, trace.name(to)))}
                data-test={is_in_menu.then(|| format!("do-{}", spec.verb))}>{ spec.label }</button>
            if props.to.is_none() {
                { node_select(trace, spec.to, Some(to), &format!("{}: at", spec.label), pick) }
            }
            { for args.map(|(at, arg)| match arg.kind {
                ArgKind::Row(..) => choice(arg.label, &options[at], &values[at], set(at)),
                _ => field(trace, (arg, &id_prefix), &values[at], set(at)),
            }) }
        </form>
    }
}

/// Returns the argument that the text of its field stands for.
fn read(trace: &Trace, arg: &ArgSpec, text: &str) -> Option<Arg> {
    match arg.kind {
        ArgKind::Row(..) => Some(Arg::Word(text.to_string())),
        // Replace dots, which separate arguments in a link.
        ArgKind::Word(_) => Some(Arg::Word(text.trim().replace('.', " "))),
        ArgKind::Number(..) => text.trim().parse().ok().map(Arg::Number),
        ArgKind::Node(_) => trace.node(text).map(Arg::Node),
    }
}

/// One option for an argument that names a row of the node's card (its displayed state).
struct RowOption {
    /// The row's name in a link.
    name: String,
    /// The row's value.
    value: String,
}

/// Returns the rows on the card of node `to` that `arg` may name at the current event. Empty unless
/// `arg` is an `ArgKind::Row`.
fn row_options(session: &Session, to: NodeId, arg: &ArgSpec) -> Vec<RowOption> {
    let ArgKind::Row(prefix, _) = arg.kind else { return Vec::new() };
    let rows = session.trace.stage().card(session.cursor, to).rows.into_iter();
    let option = |row: Row| {
        let name = row.name.strip_prefix(prefix)?.trim_start().to_string();
        Some(RowOption { name, value: row.value })
    };
    rows.filter_map(option).collect()
}

fn choice(label: &'static str, options: &[RowOption], chosen: &str, set: Callback<String>) -> Html {
    let onchange = set.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        select.value()
    });
    let option = |row: &RowOption| {
        html! { <option value={row.name.clone()} selected={row.name == chosen}>
        { format!("{}: {}", row.name, row.value) }</option> }
    };
    html! {
        <select class="offers" aria-label={label} disabled={options.is_empty()} {onchange}>
            if options.is_empty() { <option>{ format!("no {label} yet") }</option> }
            { for options.iter().map(option) }
        </select>
    }
}

fn defaults(session: &Session, spec: &CommandSpec, to: Option<NodeId>) -> Vec<Option<String>> {
    let trace = &session.trace;
    let lesson = patternscope::patterns::catalog().get(trace.pattern);
    let suggested = lesson.and_then(|it| it.usual_node(&session.declared.values, spec.verb));
    let suggested = suggested.map(|node| &trace.cast[node.index()]);
    let word = lesson.zip(to).and_then(|(lesson, to)| lesson.usual_word(to));
    let default = |arg: &ArgSpec| match arg.kind {
        ArgKind::Word(words) if let Some(word) = word.filter(|it| words.contains(it)) => {
            word.to_string()
        }
        ArgKind::Word(words) => words.first().copied().unwrap_or("").to_string(),
        ArgKind::Number(..) | ArgKind::Row(..) => String::new(),
        ArgKind::Node(kind) if let Some(actor) = suggested.filter(|it| it.kind == kind) => {
            actor.code.clone()
        }
        // The argument is a node of the same kind as the command's receiver. Use the node that the
        // user clicked, or else the last node of that kind, because the first is the default
        // receiver.
        ArgKind::Node(kind) if kind == spec.to => {
            let clicked = to.map(|to| &trace.cast[to.index()]);
            let target = clicked.or_else(|| trace.cast.iter().rfind(|actor| actor.kind == kind));
            target.map_or_else(String::new, |actor| actor.code.clone())
        }
        ArgKind::Node(kind) => {
            // If several arguments are nodes of the same kind, each defaults to a different node,
            // such as the two accounts of a transfer.
            let earlier = spec.args.iter().take_while(|other| other.label != arg.label);
            let same = earlier.filter(|other| other.kind == arg.kind).count();
            let mut fitting = trace.cast.iter().filter(|actor| actor.kind == kind);
            fitting.nth(same).map_or_else(String::new, |actor| actor.code.clone())
        }
    };
    spec.args.iter().map(|arg| Some(default(arg)).filter(|text| !text.is_empty())).collect()
}

fn field(
    trace: &Rc<Trace>,
    (arg, id_prefix): (&ArgSpec, &str),
    value: &str,
    set: Callback<String>,
) -> Html {
    let oninput = set.reform(|event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        input.value()
    });
    let value = value.to_string();
    match arg.kind {
        ArgKind::Word(words) => {
            let list = format!("{id_prefix}-words-{}", arg.label.replace(' ', "-"));
            html! {
                <>
                    <input class="text" type="text" maxlength="40" aria-label={arg.label}
                        title={arg.label} list={list.clone()} required=true pattern=r".*\S.*"
                        {value} {oninput} />
                    <datalist id={list}>
                        { for words.iter().map(|word| html! { <option value={*word} /> }) }
                    </datalist>
                </>
            }
        }
        ArgKind::Row(..) => html! {},
        ArgKind::Number(least, most, _) => html! {
            <input class="text mono" type="number" aria-label={arg.label} min={least.to_string()}
                max={most.to_string()} title={arg.label} required=true {value} {oninput} />
        },
        ArgKind::Node(kind) => {
            let chosen = trace.node(&value);
            let codes: Vec<String> = trace.cast.iter().map(|actor| actor.code.clone()).collect();
            let pick = set.reform(move |node: NodeId| codes[node.index()].clone());
            html! {
                <span>
                    <span class="soft" aria-hidden="true">{ arg.label }{ "\u{a0}" }</span>
                    { node_select(trace, kind, chosen, arg.label, pick) }
                </span>
            }
        }
    }
}
