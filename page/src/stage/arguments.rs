//! The arguments of a command while the user fills them in, and a field for each kind. The forms
//! of the menu and of the drawer share them. The suggested numbers come from
//! `crates/session/src/teaching/exercise/mod.rs`.

use crate::widgets::node_picker::node_select;
use lesson::live::AnyIntervention;
use lesson::run::Trace;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec, Row};
use session::Session;
use sim::NodeId;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

thread_local! {
    static CLICKED: Cell<Option<AnyIntervention>> = const { Cell::new(None) };
}

/// Makes the next form for the command `intervention` begin with its word, such as a clicked
/// phone's user.
pub fn suggest_word_of(intervention: AnyIntervention) {
    CLICKED.set(Some(intervention));
}

fn take_clicked_word(spec: &CommandSpec, to: NodeId) -> Option<String> {
    let AnyIntervention::Command(target, verb, args) = CLICKED.take()? else { return None };
    let Arg::Word(word) = args.into_iter().next()? else { return None };
    (verb == spec.verb && target.node() == Some(to)).then_some(word)
}

/// The state of a command's form.
pub struct Arguments {
    pub all: Vec<Argument>,
    /// The command, if every argument can be read.
    pub intervention: Option<AnyIntervention>,
}

pub struct Argument {
    pub spec: ArgSpec,
    pub text: String,
    pub set: Callback<String>,
    options: Vec<ListOption>,
}

/// One value that an argument offers.
struct ListOption {
    /// Its text in a link.
    text: String,
    label: String,
}

/// Returns the arguments of a command to the node `to`. `clicked` is the node whose menu asks.
#[hook]
pub fn use_arguments(
    session: &Session,
    spec: &CommandSpec,
    to: NodeId,
    clicked: Option<NodeId>,
) -> Arguments {
    // The text in each argument's field. A number field is `None` until the user edits it. Until
    // then its suggested value is recomputed on every render, as the run changes.
    let form = (*spec, clicked);
    let stored = use_state(|| (form, defaults(session, spec, clicked)));
    // In another run, a command with the same verb may have other arguments, and another node may
    // have other defaults.
    let typed = if stored.0 == form { stored.1.clone() } else { defaults(session, spec, clicked) };
    let set = |at: usize| {
        let (stored, typed) = (stored.setter(), typed.clone());
        Callback::from(move |text: String| {
            let mut next = typed.clone();
            next[at] = Some(text);
            stored.set((form, next));
        })
    };
    let argument = |(at, arg): (usize, &ArgSpec)| {
        let options = options(session, to, arg);
        let text = match (&typed[at], arg.kind) {
            (None, ArgKind::Number(least, _, usual)) => session
                .teaching()
                .number_field_default_at(to, spec.verb, (least, usual))
                .to_string(),
            // The chosen row may no longer be on the node's card.
            (text, ArgKind::CardRowName(..)) => {
                let chosen = options.iter().find(|option| Some(&option.text) == text.as_ref());
                chosen.or(options.first()).map(|option| option.text.clone()).unwrap_or_default()
            }
            (text, _) => text.clone().unwrap_or_default(),
        };
        Argument { spec: *arg, text, set: set(at), options }
    };
    let all: Vec<Argument> = spec.args.iter().enumerate().map(argument).collect();
    let args: Option<Vec<Arg>> =
        all.iter().map(|it| read(&session.trace, &it.spec, &it.text)).collect();
    Arguments { all, intervention: args.map(|args| AnyIntervention::command(to, spec.verb, args)) }
}

impl Arguments {
    /// Whether an argument must name a row, and the node has none.
    pub fn lacks_option(&self) -> bool {
        self.all
            .iter()
            .any(|it| matches!(it.spec.kind, ArgKind::CardRowName(..)) && it.options.is_empty())
    }

    pub fn on_submit(&self, send: &Callback<AnyIntervention>) -> Callback<SubmitEvent> {
        let (send, intervention) = (send.clone(), self.intervention.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            intervention.iter().for_each(|intervention| send.emit(intervention.clone()));
        })
    }
}

impl Argument {
    /// The field that accepts any value. `id_prefix` is unique to the form.
    pub fn field(&self, trace: &Rc<Trace>, id_prefix: &str) -> Html {
        let oninput = self
            .set
            .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
        let label = self.spec.label;
        let value = self.text.clone();
        match self.spec.kind {
            ArgKind::Word(words) => {
                let list = format!("{id_prefix}-words-{}", label.replace(' ', "-"));
                html! {
                    <>
                        <input class="text" type="text" maxlength="40" aria-label={label}
                            title={label} list={list.clone()} required=true pattern=r".*\S.*"
                            {value} {oninput} />
                        <datalist id={list}>
                            { for words.iter().map(|word| html! { <option value={*word} /> }) }
                        </datalist>
                    </>
                }
            }
            ArgKind::CardRowName(..) => self.list(),
            ArgKind::Number(least, most, _) => html! {
                <input class="text mono" type="number" aria-label={label} min={least.to_string()}
                    max={most.to_string()} title={label} required=true {value} {oninput} />
            },
            ArgKind::Node(kind) => {
                let run = trace.clone();
                let pick = self.set.reform(move |node: NodeId| run.cast[node.index()].code.clone());
                node_select(trace, &[kind], trace.node_by_code(&value), label, pick)
            }
        }
    }

    /// The list of the offered words or rows.
    pub fn list(&self) -> Html {
        let onchange = self
            .set
            .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
        let option = |ListOption { text, label }: &ListOption| {
            html! { <option value={text.clone()} selected={*text == self.text}>{ label }</option> }
        };
        let label = self.spec.label;
        html! {
            <select class="offers" aria-label={label} disabled={self.options.is_empty()} {onchange}>
                if self.options.is_empty() { <option>{ format!("no {label} yet") }</option> }
                { for self.options.iter().map(option) }
            </select>
        }
    }
}

/// Returns the argument that the text of its field stands for.
fn read(trace: &Trace, arg: &ArgSpec, text: &str) -> Option<Arg> {
    match arg.kind {
        ArgKind::CardRowName(..) => Some(Arg::Word(text.to_string())),
        // Replace dots, which separate arguments in a link.
        ArgKind::Word(_) => Some(Arg::Word(text.trim().replace('.', " "))),
        ArgKind::Number(..) => text.trim().parse().ok().map(Arg::Number),
        ArgKind::Node(_) => trace.node_by_code(text).map(Arg::Node),
    }
}

/// Returns the suggested words of `arg`, or the rows on the card of node `to` that it may name.
fn options(session: &Session, to: NodeId, arg: &ArgSpec) -> Vec<ListOption> {
    match arg.kind {
        ArgKind::Word(words) => {
            let option = |word: &&str| ListOption { text: (*word).into(), label: (*word).into() };
            words.iter().map(option).collect()
        }
        ArgKind::CardRowName(prefix, _) => {
            let option = |row: Row| {
                let text = row.name.strip_prefix(prefix)?.trim_start().to_string();
                Some(ListOption { label: format!("{text}: {}", row.value), text })
            };
            let rows = session.trace.state_queries().card(session.cursor(), to).rows;
            rows.into_iter().filter_map(option).collect()
        }
        ArgKind::Number(..) | ArgKind::Node(_) => Vec::new(),
    }
}

/// Returns the first of `words` that no intervention ends with, or else the first of all.
fn unused_word(session: &Session, words: &[&'static str]) -> &'static str {
    let interventions = session.link.interventions.iter().chain(&session.link.given_interventions);
    let used: Vec<&str> = interventions.filter_map(|text| text.rsplit('.').next()).collect();
    words.iter().find(|word| !used.contains(word)).or(words.first()).copied().unwrap_or("")
}

fn defaults(session: &Session, spec: &CommandSpec, to: Option<NodeId>) -> Vec<Option<String>> {
    let trace = &session.trace;
    let lesson = patternscope::patterns::catalog().get(trace.pattern);
    let suggested = lesson.and_then(|it| it.default_node(&session.declared.values, spec.verb));
    let suggested = suggested.map(|node| &trace.cast[node.index()]);
    let clicked_word = to.and_then(|to| take_clicked_word(spec, to));
    let usual_word = lesson.zip(to).and_then(|(lesson, to)| lesson.default_word(to));
    let word = clicked_word.as_deref().or(usual_word);
    let default = |arg: &ArgSpec| match arg.kind {
        ArgKind::Word(words) if let Some(word) = word.filter(|it| words.contains(it)) => {
            word.to_string()
        }
        // A second like by the same user would waste an exercise's budget.
        ArgKind::Word(words) if spec.verb == "like" && session.exercise().is_some() => {
            unused_word(session, words).to_string()
        }
        ArgKind::Word(words) => words.first().copied().unwrap_or("").to_string(),
        ArgKind::Number(..) | ArgKind::CardRowName(..) => String::new(),
        ArgKind::Node(kind) if let Some(info) = suggested.filter(|it| it.kind == kind) => {
            info.code.clone()
        }
        // The argument is a node of the same kind as the command's receiver. Use the node that the
        // user clicked, or else the last node of that kind, because the first is the default
        // receiver.
        ArgKind::Node(kind) if kind == spec.to => {
            let clicked = to.map(|to| &trace.cast[to.index()]);
            let target = clicked.or_else(|| trace.cast.iter().rfind(|info| info.kind == kind));
            target.map_or_else(String::new, |info| info.code.clone())
        }
        ArgKind::Node(kind) => {
            // If several arguments are nodes of the same kind, each defaults to a different node,
            // such as the two accounts of a transfer.
            let earlier = spec.args.iter().take_while(|other| other.label != arg.label);
            let same = earlier.filter(|other| other.kind == arg.kind).count();
            let mut fitting = trace.cast.iter().filter(|info| info.kind == kind);
            fitting.nth(same).map_or_else(String::new, |info| info.code.clone())
        }
    };
    spec.args.iter().map(|arg| Some(default(arg)).filter(|text| !text.is_empty())).collect()
}
