//! The exercise editor ("Prepare this run for others"). It builds a link with a task, a goal, a
//! budget and notes on events.

use super::solver::Solver;
use crate::browser::window;
use crate::panel::Panel;
use crate::save::copy;
use crate::text::time;
use crate::widgets::icon::icon;
use patternscope::exercise::noun;
use patternscope::lesson::Group;
use patternscope::link::Link;
use patternscope::run::trace::Verdict;
use patternscope::session::jobs::Sought;
use patternscope::session::notes::{LETTERS_MAX, NOTES_MAX, Note};
use patternscope::session::{Action, Session};
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Link length above which some programs truncate links.
const LONG: usize = 2_000;
/// Maximum budget for one kind of intervention.
const MOST: u32 = 9;
/// Faults that are available in every pattern.
const FAULTS: &[&str] = &["crash", "pause", "split", "cut", "drop", "clock"];

/// An exercise being edited.
#[derive(Clone, Default, PartialEq)]
pub struct Draft {
    task: String,
    /// The goal in link syntax. Empty if the link only carries notes.
    goal: String,
    /// The budget for each kind of intervention.
    may: Vec<(&'static str, u32)>,
    /// Whether messages may be delayed.
    delay: bool,
    /// The settings that may be changed.
    settings: Vec<&'static str>,
    /// Whether the author's interventions are the exercise's starting state rather than its
    /// solution.
    keep: bool,
}

impl Draft {
    fn count(&self, verb: &str) -> u32 {
        self.may.iter().find(|(known, _)| *known == verb).map_or(0, |(_, count)| *count)
    }

    fn allowing(&self, verb: &'static str, count: u32) -> Draft {
        let mut next = self.clone();
        next.may.retain(|(known, _)| *known != verb);
        if count > 0 {
            next.may.push((verb, count));
        }
        next
    }

    /// Returns the budget in link syntax, with the starting value of each changeable setting.
    fn budget(&self, session: &Session) -> String {
        let declared = &session.declared;
        let mut all: Vec<String> =
            self.may.iter().map(|(verb, count)| format!("{verb}.{count}")).collect();
        if self.delay {
            all.push("delay".to_string());
        }
        let was = |name: &&str| {
            let param = declared.params.get(name)?;
            Some(format!("{name}:{}", param.text(declared.values.get(name))))
        };
        let settings: Vec<String> = self.settings.iter().filter_map(was).collect();
        if !settings.is_empty() {
            all.push(format!("set.{}", settings.join(",")));
        }
        all.join("~")
    }

    /// Returns the link to share. Without a goal, it is just the run with its notes.
    fn link(&self, session: &Session) -> Link {
        let link = session.link.clone();
        let notes = link.notes.clone();
        if self.goal.is_empty() {
            return Link { run: None, ..link };
        }
        let text = |text: String| Some(text).filter(|text| !text.is_empty());
        let own = if self.keep { link.acts } else { Vec::new() };
        Link {
            pattern: link.pattern,
            params: link.params,
            skips: link.skips,
            given: link.given.into_iter().chain(own).collect(),
            goal: text(self.goal.clone()),
            may: text(self.budget(session)),
            task: text(self.task.trim().to_string()),
            notes,
            ..Link::default()
        }
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub draft: Draft,
    pub drafted: Callback<Draft>,
    /// Returns to the share menu.
    pub back: Callback<()>,
}

/// The editor, shown inside the share dialog.
#[component]
pub fn Make(props: &Props) -> Html {
    let Props { panel, draft, back, .. } = props;
    let status = use_state(String::new);
    let text = {
        let href = window().location().href().unwrap_or_default();
        let page = href.split('#').next().unwrap_or_default();
        format!("{page}#{}", draft.link(&panel.session).address())
    };
    let onclick = {
        let (status, text) = (status.setter(), text.clone());
        move |_: MouseEvent| {
            let status = status.clone();
            copy(
                &text,
                Callback::from(move |done| {
                    status.set(match done {
                        true => "The link is copied.".to_string(),
                        false => {
                            "The browser does not let the page copy. Select the link.".to_string()
                        }
                    });
                }),
            );
        }
    };
    let length = text.chars().count();
    html! {
        <div class="inside make" data-test="make">
            <div class="title">
                <h2 id="share-title">{ "Prepare this run for others" }</h2>
                <button class="button small" data-test="make-back"
                    onclick={back.reform(|_: MouseEvent| ())}>{ "Back" }</button>
                <button class="button square small" aria-label="Close" data-close="">
                    { icon("cross") }</button>
            </div>
            <div class="two">
                { exercise(props) }
                <Notes ..panel.clone() />
            </div>
            <label for="made-link">{ "The link for them" }</label>
            <div class="row">
                <input id="made-link" class="text mono" readonly=true value={text}
                    data-test="made-link" />
                <button class="button primary" data-test="copy-made" {onclick}>{ "Copy link" }
                </button>
            </div>
            <p class="hint">{ "Task and notes are in the link, so nobody needs an account. Your \
                own solution is not in it." }
                if length > LONG {
                    <b>{ format!(" The link has {length} characters, and some programs cut links \
                        after {LONG}. Shorten the task or the notes.") }</b>
                }
            </p>
            <p role="status">{ &*status }</p>
        </div>
    }
}

fn exercise(props: &Props) -> Html {
    let Props { panel, draft, drafted, .. } = props;
    let session = &panel.session;
    let set = |next: Draft| {
        let drafted = drafted.clone();
        move |_: MouseEvent| drafted.emit(next.clone())
    };
    let on_task = {
        let (draft, drafted) = (draft.clone(), drafted.clone());
        move |event: InputEvent| {
            let task = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            drafted.emit(Draft { task, ..draft.clone() });
        }
    };
    let on_goal = {
        let (draft, drafted) = (draft.clone(), drafted.clone());
        move |event: Event| {
            let goal = event.target_unchecked_into::<HtmlSelectElement>().value();
            drafted.emit(Draft { goal, ..draft.clone() });
        }
    };
    let goals = |kind: &'static str, word: &'static str| {
        let of = move |verdict: &Verdict| {
            let value = format!("{kind}.{}", verdict.id.unwrap_or(verdict.name));
            html! {
                <option value={value.clone()} selected={draft.goal == value}>
                    { format!("{word}: {}", verdict.title) }</option>
            }
        };
        let all = session.trace.verdicts.iter();
        // A "sometimes" property cannot be violated.
        all.filter(move |it| kind == "keep" || it.when != "sometimes").map(of).collect::<Html>()
    };
    let commands = session.declared.commands.iter().map(|spec| spec.verb);
    let stepper = |verb: &'static str| {
        let count = draft.count(verb);
        let fewer = draft.allowing(verb, count.saturating_sub(1));
        let words = noun(verb, 2, &session.declared.commands);
        let words = words.trim_start_matches("2 ").trim_start_matches("× ").to_string();
        html! {
            <div class="stepper" data-test={format!("may-{verb}")}>
                <span>{ words.clone() }</span>
                <button class="button square small" aria-label={format!("Fewer {words}")}
                    disabled={count == 0} onclick={set(fewer)}>
                    { icon("bar") }</button>
                <b>{ count }</b>
                <button class="button square small" aria-label={format!("More {words}")}
                    disabled={count == MOST} onclick={set(draft.allowing(verb, count + 1))}>
                    { icon("plus") }</button>
            </div>
        }
    };
    let chip = |name: &'static str, label: &'static str| {
        let on = draft.settings.contains(&name);
        let mut settings = draft.settings.clone();
        settings.retain(|it| *it != name);
        if !on {
            settings.push(name);
        }
        html! {
            <button class="chip" aria-pressed={on.to_string()}
                onclick={set(Draft { settings, ..draft.clone() })}>{ label }</button>
        }
    };
    let params = session.declared.params.applying(&session.declared.values);
    let params = params.filter(|param| param.group == Group::Pattern);
    let done = session.link.acts.len();
    html! {
        <section>
            <h3>{ "Exercise" }</h3>
            <label for="make-task">{ "Task" }</label>
            <textarea id="make-task" class="text" rows="2" data-test="make-task"
                placeholder="Make this cluster lose a confirmed write." value={draft.task.clone()}
                oninput={on_task} />
            <label for="make-goal">{ "It is solved when" }</label>
            <select id="make-goal" class="text" data-test="make-goal" onchange={on_goal}>
                <option value="" selected={draft.goal.is_empty()}>{ "No exercise, only notes" }
                </option>
                <optgroup label="This breaks">{ goals("break", "Broken") }</optgroup>
                <optgroup label="This is guaranteed and kept">{ goals("keep", "Kept") }</optgroup>
            </select>
            if !draft.goal.is_empty() {
                <h3>{ "Students may use" }</h3>
                <div class="steppers">
                    { for FAULTS.iter().copied().chain(commands).map(stepper) }
                </div>
                <h3>{ "They may also change" }</h3>
                <div class="row">
                    <button class="chip" data-test="may-delay"
                        aria-pressed={draft.delay.to_string()}
                        onclick={set(Draft { delay: !draft.delay, ..draft.clone() })}>
                        { "when messages arrive" }</button>
                    { for params.map(|param| chip(param.name, param.label)) }
                </div>
                if done > 0 {
                    <div class="row" role="group" aria-label="What you have done">
                        <button class="chip" aria-pressed={(!draft.keep).to_string()}
                            onclick={set(Draft { keep: false, ..draft.clone() })}>
                            { "What I did is the solution" }</button>
                        <button class="chip" aria-pressed={draft.keep.to_string()}
                            data-test="make-keep"
                            onclick={set(Draft { keep: true, ..draft.clone() })}>
                            { "What I did is the start" }</button>
                    </div>
                }
                <Check key={format!("{:?}", draft.link(session))} link={draft.link(session)}
                    own={session.link.acts.clone()} keep={draft.keep} />
            }
        </section>
    }
}

#[derive(Properties, Clone, PartialEq)]
struct CheckProps {
    link: Link,
    /// The author's own interventions.
    own: Vec<String>,
    keep: bool,
}

/// Checks that the exercise is solvable and not already solved.
#[component]
fn Check(CheckProps { link, own, keep }: &CheckProps) -> Html {
    let sought = use_state(|| None::<Sought>);
    let begun = use_state(|| false);
    let catalog = use_memo((), |()| patternscope::patterns::catalog());
    // The author's own solution proves that it is solvable.
    let solution = Link { acts: own.clone(), ..link.clone() };
    let by_hand = use_memo((solution, *keep), |(link, keep)| {
        let session =
            Session::open(&catalog, link.clone()).filter(|_| !keep && !link.acts.is_empty())?;
        session.attempt()
    });
    let is_begun = begun.clone();
    let notify = {
        let sought = sought.setter();
        Callback::from(move |found| sought.set(Some(found)))
    };
    let text = match (*sought, by_hand.as_ref()) {
        (Some(Sought::Already), _) => Some((
            false,
            "It is solved before anybody does anything. Choose another goal.".to_string(),
        )),
        (Some(Sought::With(count)), _) => Some((true, format!("It can be solved with {count}."))),
        (Some(Sought::Nothing), _) => Some((
            false,
            "The engine has found no solution. Solve it by hand before you send it.".to_string(),
        )),
        (None, Some(attempt)) => Some(match &attempt.missing {
            None => (true, format!("Your own solution works. It uses {}.", attempt.spent.count)),
            Some(why) => (false, format!("What you did does not solve it: {why}.")),
        }),
        (None, None) => None,
    };
    html! {
        <div class="check" role="status" data-test="make-check">
            if let Some((good, text)) = text {
                <p class={if good { "tone-good" } else { "tone-warn" }}>
                    { icon(if good { "check" } else { "cross" }) }{ " " }{ text }</p>
            }
            if sought.is_none() {
                if *begun {
                    <Solver link={link.clone()} {notify} />
                } else {
                    <button class="button small" data-test="make-seek"
                        onclick={move |_: MouseEvent| is_begun.set(true)}>
                        { "Let the engine solve it" }</button>
                }
            }
        </div>
    }
}

/// Lists the notes and adds one at the current event.
#[component]
fn Notes(panel: &Panel) -> Html {
    let session = &panel.session;
    let text = use_state(String::new);
    let stops = use_state(|| true);
    let notes: Rc<Vec<Note>> = Rc::new(session.notes().to_vec());
    let when = |at: u32| time(session.trace.record(at).time);
    let item = |(place, note): (usize, &Note)| {
        let mut rest = (*notes).clone();
        rest.remove(place);
        html! {
            <li>
                <span class="soft">{ when(note.at) }
                    if note.stops { { ", the run stops here" } }</span>
                <p>{ &note.text }</p>
                <button class="button square small bare" aria-label="Remove this note"
                    onclick={panel.on(Action::Notes(rest))}>{ icon("cross") }</button>
            </li>
        }
    };
    let add = {
        let (panel, notes, text, stops) = (panel.clone(), notes.clone(), text.clone(), *stops);
        move |_: MouseEvent| {
            let mut all = (*notes).clone();
            all.push(Note { at: panel.session.cursor, text: text.trim().to_string(), stops });
            panel.send.emit(Action::Notes(all));
            text.set(String::new());
        }
    };
    let typed = {
        let text = text.clone();
        move |event: InputEvent| {
            text.set(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        }
    };
    let onchange = {
        let stops = stops.clone();
        move |event: Event| stops.set(event.target_unchecked_into::<HtmlInputElement>().checked())
    };
    let is_full = notes.len() >= NOTES_MAX;
    html! {
        <section>
            <h3>{ "Your notes" }</h3>
            <ol class="notes" data-test="notes">{ for notes.iter().enumerate().map(item) }</ol>
            if is_full {
                <p class="hint">{ format!("A link may have {NOTES_MAX} notes.") }</p>
            } else {
                <label for="make-note">
                    { format!("At {}, the moment that you look at", when(session.cursor)) }</label>
                <textarea id="make-note" class="text" rows="3" data-test="make-note"
                    maxlength={LETTERS_MAX.to_string()} value={(*text).clone()} oninput={typed}
                    placeholder="What should they notice here?" />
                <div class="row">
                    <label class="stop-here"><input type="checkbox" checked={*stops} {onchange} />
                        { " Stop the run here" }</label>
                    <button class="button small" data-test="add-note"
                        disabled={text.trim().is_empty()} onclick={add}>{ "Add note" }</button>
                </div>
                <p class="hint">{ "For another moment, close this, go there, and come back." }</p>
            }
        </section>
    }
}
