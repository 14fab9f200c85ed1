//! The card about the latest change of settings: one gain, one price, and what became of the
//! learner's run. Without a change, it is one line about a guarantee at risk, with **Break it**.
//! `break_it/mod.rs` decides when it is shown, and `card.css` places it.

use crate::break_it::risk::Risk;
use crate::break_it::search::button;
use crate::browser::{adopt_styles, href};
use crate::panel::Panel;
use crate::text::prose;
use crate::widgets::icon::icon;
use crate::widgets::scroll::scroll_into_view;
use gloo_timers::callback::Timeout;
use patternscope::session::change::{Change, Changed};
use patternscope::session::showing::Subject;
use patternscope::session::trade_offs::{Claim, OwnRun, Pair, Role};
use patternscope::session::{Action, Session};
use std::rc::Rc;
use std::sync::Once;
use yew::prelude::*;

/// Time in ms that a text must rest before a screen reader is told.
const ANNOUNCE_AFTER_MS: u32 = 600;
const WAITING: &str = "Waits for the answer to the question.";

const PLUS: &str = "M8 1.2a6.8 6.8 0 1 0 .01 0zM8 5v6M5 8h6";
const MINUS: &str = "M8 1.2a6.8 6.8 0 1 0 .01 0zM5 8h6";
const ARROW: &str = "M8 1.2a6.8 6.8 0 1 0 .01 0zM5 8h6M8.6 5.6L11 8l-2.4 2.4";
const CHART: &str = "M2 2v12h12M5.5 11V8M8.7 11V4.5M12 11V6.5";
const CHEVRON: &str = "M6 3.5L10.5 8 6 12.5";

/// A session that equals any other with the same change, so that playback computes nothing again.
#[derive(Clone)]
struct SameChange(Rc<Session>);

impl PartialEq for SameChange {
    fn eq(&self, other: &SameChange) -> bool {
        self.0.has_same_change(&other.0)
    }
}

/// The content of the card that does not depend on the moment.
struct Content {
    change: Option<Change>,
    pair: Option<Pair>,
    claims: Vec<Claim>,
    own_run: Option<OwnRun>,
    risk: Option<Risk>,
    /// The changed setting that has a picture.
    pictured: Option<&'static str>,
}

impl Content {
    fn of(session: &Session) -> Content {
        let (declared, change) = (super::declared(session), session.change());
        let pair = session.changed_pair(declared);
        let mut names = change.iter().flat_map(|it| &it.settings).map(|it| it.name);
        Content {
            pictured: names.find(|name| declared.setting(name).is_some()),
            claims: pair.as_ref().map(Pair::claims).unwrap_or_default(),
            own_run: session.own_run(declared),
            risk: Risk::of(session, change.as_ref().map(|it| &it.undo)),
            pair,
            change,
        }
    }
}

#[component]
pub fn Card(panel: &Panel) -> Html {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| adopt_styles(include_str!("card.css")));
    let session = &panel.session;
    let same = SameChange(session.clone());
    let state = session.starting_state(super::declared(session));
    let content = use_memo((same.clone(), state), |(same, _)| Content::of(&same.0));
    let own_run = content.own_run.as_ref().and_then(|run| run.sentence(session));
    use_effect_with((same, own_run.is_some()), |(same, _)| {
        if same.0.has_changed_setting() {
            keep_in_view();
        }
    });
    let Some(change) = &content.change else {
        return html! {
            if let Some(risk) = &content.risk {
                <div class="effect-last alone" data-test="risk">{ at_risk(session, risk) }</div>
            }
        };
    };
    let mut spoken = change.title.clone();
    let row = |claim: &Claim| {
        let (label, test, sign, subject) = match claim.role {
            Role::Gain => ("You gain", "gain", PLUS, Subject::Gain),
            Role::Price => ("You pay", "price", MINUS, Subject::Price),
            Role::Effect => ("What changes", "effect", ARROW, Subject::Effect),
        };
        let waits = claim.answers_question_of(session);
        let text = if waits { WAITING } else { &claim.text };
        spoken += &format!(" {label}: {}", text.replace("**", ""));
        let is_shown = is_showing(session, &subject).then_some("shown");
        html! {
            <div class={classes!("effect-row", format!("is-{test}"), is_shown)} data-test={test}>
                <h3>{ glyph(sign) }{ label }</h3>
                if waits {
                    <p class="soft">{ WAITING }</p>
                } else {
                    { for content.pair.as_ref().map(|it| sentence(&it.sentence(claim, session))) }
                    if claim.shown.is_some() { { show_me(panel, subject, label) } }
                }
            </div>
        }
    };
    let rows: Html = content.claims.iter().map(row).collect();
    let is_own_shown = is_showing(session, &Subject::OwnRun).then_some("shown");
    let class = classes!("effect", (!content.claims.is_empty()).then_some("full"));
    html! {
        <>
            <section {class} aria-label="Your change" data-test="change">
                { head(panel, change) }
                { rows }
                if let Some(text) = &own_run {
                    <div class={classes!("effect-own", is_own_shown)} data-test="own-run">
                        <p><span class="soft">{ "Your run: " }</span>{ prose(text) }</p>
                        { show_me(panel, Subject::OwnRun, "Your run") }
                    </div>
                }
                { last_row(panel, &content) }
                if session.has_open_question() {
                    <p class="effect-asks">{ "Close this card to answer the question." }</p>
                }
            </section>
            <Announcement text={spoken} />
            <Announcement text={own_run.map(|it| format!("Your run: {it}")).unwrap_or_default()} />
        </>
    }
}

/// Scrolls to what the card may have pushed out of view: the question, or the control in use.
fn keep_in_view() {
    scroll_into_view(".column .predict", (0.0, 4.0));
    scroll_into_view(":is(.sheet-of-panel, .listing) :is(input, select):focus", (8.0, 40.0));
}

fn head(panel: &Panel, change: &Change) -> Html {
    let setting = |Changed { label, from, to, is_choice, .. }: &Changed| {
        // Options with names of their own, such as protocols, need no label.
        let is_name =
            |it: &&String| it.starts_with(char::is_uppercase) && !["On", "Off"].contains(&&***it);
        let is_plain = *is_choice && change.settings.len() == 1 && [from, to].iter().all(is_name);
        html! {
            <span class={classes!(is_choice.then_some("is-choice"))} aria-hidden="true">
                if !is_plain { <b>{ *label }</b>{ " " } }
                { from }{ " →\u{a0}" }<b>{ to }</b>{ " " }
            </span>
        }
    };
    html! {
        <div class="effect-head">
            <h2>
                { for change.settings.iter().map(setting) }
                <span class={classes!((!change.settings.is_empty()).then_some("hidden"))}>
                    { change.title.trim_end_matches(&change.aside) }</span>
            </h2>
            <a href={href(&change.undo)} data-test="undo-change">{ "Undo" }</a>
            <button class="button square small bare" aria-label="Dismiss"
                onclick={panel.on(Action::Settle)}>{ icon("cross") }</button>
            if !change.aside.is_empty() {
                <p data-test="aside">{ prose(&change.aside) }</p>
            }
        </div>
    }
}

fn is_showing(session: &Session, subject: &Subject) -> bool {
    session.showing().is_some_and(|showing| showing.subject == *subject)
}

/// The button that opens `subject`, or closes it if it is open.
fn show_me(panel: &Panel, subject: Subject, label: &str) -> Html {
    let (is_open, is_own) = (is_showing(&panel.session, &subject), subject == Subject::OwnRun);
    let Panel { session, send } = panel.clone();
    let onclick = move |_: MouseEvent| {
        send.emit(Action::Show(session.showing_of(subject.clone()).filter(|_| !is_open)));
    };
    html! {
        <button class={if is_own { "inline" } else { "button" }} data-test="show-me" {onclick}
            aria-label={format!("Show me: {label}")} aria-pressed={is_open.to_string()}>
            if !is_own { { icon("play") } }
            { "Show me" }
        </button>
    }
}

/// The row with **All values** and **Break it**.
fn last_row(panel: &Panel, Content { risk, pictured, .. }: &Content) -> Html {
    let session = &panel.session;
    let is_open = session.shown_values.is_some() && session.showing().is_none();
    let test = risk.as_ref().map(|_| "risk");
    match (pictured, risk) {
        (None, None) => html! {},
        (None, Some(risk)) => html! {
            <div class="effect-last" data-test={test}>{ at_risk(session, risk) }</div>
        },
        (Some(name), _) => html! {
            <div class={classes!("effect-last", is_open.then_some("shown"))} data-test={test}>
                <button class="effect-all" data-test="open-values"
                    aria-expanded={is_open.to_string()}
                    onclick={panel.on(Action::ShowValues((!is_open).then_some(name)))}>
                    { glyph(CHART) }<span>{ "All values" }</span>
                    if risk.is_none() { { glyph(CHEVRON) } }
                </button>
                { for risk.as_ref().map(|risk| button(session, risk.guarantees.clone())) }
            </div>
        },
    }
}

fn at_risk(session: &Session, risk: &Risk) -> Html {
    html! { <><p>{ prose(&risk.text) }</p>{ button(session, risk.guarantees.clone()) }</> }
}

/// A sentence in which `**` encloses the words that matter most.
fn sentence(text: &str) -> Html {
    let piece = |(at, text): (usize, &str)| {
        html! { if at % 2 == 1 { <b>{ prose(text) }</b> } else { { prose(text) } } }
    };
    html! { <p><span>{ for text.split("**").enumerate().map(piece) }</span></p> }
}

#[derive(Properties, PartialEq)]
struct AnnouncementProps {
    text: String,
}

/// Tells a screen reader `text` once it has stopped changing, and so not at every step of a drag.
#[component]
fn Announcement(AnnouncementProps { text }: &AnnouncementProps) -> Html {
    let told = use_state_eq(String::new);
    let tell = told.setter();
    use_effect_with(text.clone(), move |text| {
        let text = text.clone();
        let delay = Timeout::new(ANNOUNCE_AFTER_MS, move || tell.set(text));
        move || drop(delay)
    });
    html! { <p class="hidden" role="status">{ &*told }</p> }
}

fn glyph(d: &'static str) -> Html {
    html! {
        <svg class="icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
            <path {d} />
        </svg>
    }
}
