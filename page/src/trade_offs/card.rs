//! The card about the latest change of settings: one gain, one price, and what became of the
//! learner's run, unless the banner has a verdict on it. Without a change, it is one line about a
//! guarantee at risk, with **Break it**. `break_it/mod.rs` decides when it is shown. Until a change
//! has rested, the card only names it.

use crate::app::address::cover;
use crate::break_it::breaks_by;
use crate::break_it::risk::Risk;
use crate::break_it::search::button;
use crate::browser::{adopt_styles, find, href, is_phone, is_present};
use crate::example::Example;
use crate::free_play::icons::outline;
use crate::panel::Panel;
use crate::stage::broken_guarantee::banner_headline;
use crate::text::prose;
use crate::widgets::icon::icon;
use crate::widgets::live_region::Announcement;
use crate::widgets::scroll::scroll_into_view;
use gloo_timers::callback::Timeout;
use session::change::{Change, ChangedSetting};
use session::showing::Subject;
use session::trade_offs::{Claim, OwnRunComparison, Role, SettingsChange};
use session::{Action, Session, Show};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Time in ms that a text must rest before a screen reader is told, so that a drag is silent.
const ANNOUNCE_AFTER_MS: u32 = 600;
/// Time in ms that a setting must rest before the card's runs start, so that they delay neither the
/// scene nor a drag.
const REST_MS: u32 = 120;
const WAITING: &str = "Gain and price follow your answer.";
const PART_TITLE: &str = ".column .telling > h2";

const PLUS: &str = "M8 1.2a6.8 6.8 0 1 0 .01 0zM8 5v6M5 8h6";
const MINUS: &str = "M8 1.2a6.8 6.8 0 1 0 .01 0zM5 8h6";
const ARROW: &str = "M8 1.2a6.8 6.8 0 1 0 .01 0zM5 8h6M8.6 5.6L11 8l-2.4 2.4";

/// A session that equals any other with the same change, so that playback computes nothing again.
#[derive(Clone)]
struct SameChange(Rc<Session>);

impl PartialEq for SameChange {
    fn eq(&self, other: &SameChange) -> bool {
        self.0.settings().has_same_change(&other.0)
    }
}

/// The content of the card that does not depend on the moment.
#[derive(Default)]
struct Content {
    change: Option<Change>,
    pair: Option<SettingsChange>,
    claims: Vec<Claim>,
    /// In free play, the sentence that says what was replayed.
    replayed: Option<String>,
    own_run: Option<OwnRunComparison>,
    risk: Option<Risk>,
    /// The changed setting that has a picture.
    pictured: Option<&'static str>,
    example: Option<Example>,
}

impl Content {
    /// Returns the example, unless a gain and a price explain the change.
    fn shown_example(&self) -> Option<&Example> {
        let has = |role: Role| self.claims.iter().any(|claim| claim.role == role);
        self.example.as_ref().filter(|_| !(has(Role::Gain) && has(Role::Price)))
    }

    fn of(session: &Session) -> Content {
        let (declared, change) = (super::declared(session), session.settings().settings_change());
        let pair = session.trade_offs().latest_settings_change(declared);
        let mut names = change.iter().flat_map(|it| &it.settings).map(|it| it.name);
        Content {
            example: names.clone().find_map(|name| Example::of(session, name)),
            pictured: names.find(|name| declared.setting(name).is_some()),
            claims: pair.as_ref().map(SettingsChange::claims).unwrap_or_default(),
            replayed: session.trade_offs().replay_notice(declared),
            own_run: session.trade_offs().compare_own_run(declared),
            risk: Risk::of(session, change.as_ref().map(|it| &it.undo)),
            pair,
            change,
        }
    }
}

#[component]
pub fn Card(panel: &Panel) -> Html {
    adopt_styles(include_str!("card.css"));
    let session = &panel.session;
    let same = SameChange(session.clone());
    let state = session.trade_offs().free_play_start_query(super::declared(session));
    let is_resting = use_rest(same.clone()) || !session.settings().has_changed_setting();
    let content = use_memo((same.clone(), state, is_resting), |(same, ..)| {
        if is_resting {
            Content::of(&same.0)
        } else {
            Content { change: same.0.settings().settings_change(), ..Content::default() }
        }
    });
    let card = use_node_ref();
    let kept_height =
        use_kept_height(&card, is_resting).filter(|_| !session.settings().has_later_fault_edits());
    let has_verdict = banner_headline(session).is_some() && !is_showing(session, &Subject::OwnRun);
    let own_run = content.own_run.as_ref().filter(|_| !has_verdict);
    let own_run = own_run.and_then(|run| run.sentence(session));
    let is_folded = use_folding(same.clone(), session);
    // A link opens at its story, so its card comes into view only when the reader unfolds it.
    let may_scroll =
        use_memo(same.clone(), |_| Cell::new(!session.settings().is_change_from_link()));
    if is_resting && *is_folded {
        may_scroll.set(true);
    }
    let is_news =
        is_resting && !*is_folded && may_scroll.get() && !session.story().has_open_question();
    // Free play's column and a slide give the card a place of its own.
    let is_below_text = is_phone() || session.live().is_none() && !session.transport.is_presented();
    use_effect_with(is_news.then_some(same), move |change| {
        if change.is_some() && is_below_text {
            show_gain_and_price();
        }
    });
    let Some(change) = &content.change else {
        return html! {
            if let Some(risk) = &content.risk {
                <div class="effect-last alone" data-test="risk">{ at_risk(session, risk) }</div>
            }
        };
    };
    let is_asking = session.story().has_open_question();
    let waits = content.claims.iter().any(|it| is_asking || it.answers_question_of(session));
    let mut spoken = change.title.clone();
    spoken.extend(content.replayed.iter().map(|it| format!(" {it}")));
    let has_run = own_run.is_some() || content.replayed.is_some();
    let row = |claim: &Claim| {
        let (label, test, sign, subject) = match claim.role {
            Role::Gain => ("You gain", "gain", PLUS, Subject::Gain),
            Role::Price => ("You pay", "price", MINUS, Subject::Price),
            Role::Effect => ("What changes", "effect", ARROW, Subject::Effect),
        };
        let text = content.pair.as_ref().map(|it| it.sentence(claim, session)).unwrap_or_default();
        spoken += &format!(" {label}: {}", text.replace("**", ""));
        let is_shown = is_showing(session, &subject).then_some("shown");
        html! {
            <div class={classes!("effect-row", format!("is-{test}"), is_shown)} data-test={test}>
                <h3>{ outline(sign) }{ label }</h3>
                { sentence(&text) }
                if claim.demonstrated_effect.is_some() { { show_me(panel, subject, label) } }
            </div>
        }
    };
    let rows: Html = content.claims.iter().filter(|_| !waits).map(row).collect();
    if waits {
        spoken += &format!(" {WAITING}");
    }
    html! {
        <>
            <section class="effect" aria-label="Your change" data-test="change" ref={card}
                aria-busy={(!is_resting).to_string()} style={kept_height}>
                <div class={classes!("effect-head", has_run.then_some("has-run"))}>
                    { title(change, &is_folded) }
                    <a class="quiet" href={href(&change.undo)} data-test="undo-change">
                        { "Undo" }</a>
                    if !*is_folded {
                        if let Some(text) = &content.replayed {
                            <p data-test="replayed"><b>{ prose(text) }</b></p>
                        }
                        if !change.side_effects_text.is_empty() {
                            <p class="soft"
                                data-test="aside">{ prose(&change.side_effects_text) }</p>
                        }
                        if let Some(text) = &own_run {
                            <p data-test="own-run">
                                <span class="soft">{ "Your run: " }</span>{ prose(text) }{ " " }
                                { show_me(panel, Subject::OwnRun, "Your run") }
                            </p>
                        }
                        if waits { <p class="soft" data-test="waiting">{ WAITING }</p> }
                    }
                </div>
                if !*is_folded && !waits {
                    { rows }
                    { for content.shown_example().map(Example::card_row) }
                    { last_row(panel, &content) }
                }
            </section>
            <Announcement text={spoken} test="change-news" delay_ms={ANNOUNCE_AFTER_MS} />
            <Announcement text={own_run.map(|it| format!("Your run: {it}")).unwrap_or_default()}
                test="own-run-news" delay_ms={ANNOUNCE_AFTER_MS} />
        </>
    }
}

/// Scrolls to the card. If it is too high, the price outranks the heading. A phone has no room for
/// both the card and a part's text, so there the text that is being read outranks them.
fn show_gain_and_price() {
    let top = |css| find(css).map(|it| it.get_bounding_client_rect().top());
    let is_read =
        top(PART_TITLE).zip(top(".column")).is_some_and(|(title, edge)| title >= edge - 1.0);
    for part in [".effect-head", ".effect-row:not(:has(~ .effect-row))"] {
        scroll_into_view(part, (0.0, 0.0));
    }
    if is_read && is_phone() && !is_present(".drawer") {
        scroll_into_view(PART_TITLE, (0.0, 0.0));
    }
}

/// Returns whether `change` has been the latest for `REST_MS`.
#[hook]
fn use_rest(change: SameChange) -> bool {
    let rested = use_state(|| None::<SameChange>);
    let rest = rested.setter();
    use_effect_with(change.clone(), move |change| {
        let change = change.clone();
        let delay = Timeout::new(REST_MS, move || rest.set(Some(change)));
        move || drop(delay)
    });
    rested.as_ref() == Some(&change)
}

/// Returns a style that keeps the card as high as it last was while it waits for its runs, so that
/// nothing jumps during a drag.
#[hook]
fn use_kept_height(card: &NodeRef, is_resting: bool) -> Option<String> {
    let height = use_mut_ref(|| 0);
    let style = (!is_resting).then(|| format!("min-height:{}px", height.borrow()));
    let card = card.clone();
    use_effect_with(is_resting, move |is_resting| {
        if *is_resting {
            height.replace(card.cast::<HtmlElement>().map_or(0, |it| it.offset_height()));
        }
    });
    style
}

/// Returns whether the card is folded. A change unfolds it, and a fault or another part folds it.
#[hook]
fn use_folding(change: SameChange, session: &Session) -> UseStateHandle<bool> {
    let part = session.live().is_none().then(|| session.story().panel_content().stop_number);
    let changed_in = *use_memo(change.clone(), |_| part);
    let is_older = session.settings().has_later_fault_edits();
    let is_folded = use_state_eq(|| is_older || session.transport.is_presented());
    // On a slide, the open card takes room from the scene, so only the presenter unfolds it.
    let stays_folded = is_older || (session.transport.is_presented() && *is_folded);
    let fold = is_folded.setter();
    use_effect_with((change, part), move |_| fold.set(stays_folded || part != changed_in));
    is_folded
}

/// The heading that names the change, and folds or unfolds the card.
fn title(change: &Change, is_folded: &UseStateHandle<bool>) -> Html {
    let setting = |ChangedSetting { label, from, to, is_choice, .. }: &ChangedSetting| {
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
    let (is_open, fold) = (!**is_folded, is_folded.setter());
    html! {
        <h2>
            <button data-test="fold-change" aria-expanded={is_open.to_string()}
                onclick={move |_: MouseEvent| fold.set(is_open)}>
                { for change.settings.iter().map(setting) }
                <span class={classes!((!change.settings.is_empty()).then_some("hidden"))}>
                    { change.title.trim_end_matches(&change.side_effects_text) }</span>
                { icon(if is_open { "up" } else { "down" }) }
            </button>
        </h2>
    }
}

fn is_showing(session: &Session, subject: &Subject) -> bool {
    session.settings().demonstration_spec().is_some_and(|showing| showing.subject == *subject)
}

/// The button that opens `subject`, or closes it if it is open.
fn show_me(panel: &Panel, subject: Subject, label: &str) -> Html {
    let (is_open, is_own) = (is_showing(&panel.session, &subject), subject == Subject::OwnRun);
    let Panel { session, send } = panel.clone();
    let onclick = move |_: MouseEvent| {
        send.emit(Action::Show(Show::Demonstration(
            session.settings().demonstration_spec_for(subject.clone()).filter(|_| !is_open),
        )));
    };
    html! {
        <button class="quiet shows-me" data-test="show-me" {onclick}
            aria-label={format!("Show me: {label}")} aria-pressed={is_open.to_string()}>
            if !is_own { { icon("play") } }
            { "Show me" }
        </button>
    }
}

/// The row with **All values** and **Break it**.
fn last_row(panel: &Panel, Content { risk, pictured, .. }: &Content) -> Html {
    let session = &panel.session;
    let test = risk.as_ref().map(|_| "risk");
    match (pictured, risk) {
        (None, None) => html! {},
        (None, Some(risk)) => html! {
            <div class="effect-last" data-test={test}>{ at_risk(session, risk) }</div>
        },
        (Some(name), _) => html! {
            <div class="effect-last" data-test={test}>
                <button class="quiet effect-all" data-test="open-values"
                    onclick={on_all_values(panel, name)}>
                    { icon("chart") }{ "All values" }</button>
                { for risk.as_ref().map(|risk| search(session, risk)) }
            </div>
        },
    }
}

fn on_all_values(panel: &Panel, name: &'static str) -> Callback<MouseEvent> {
    panel.send.reform(move |_| {
        cover::push();
        Action::Show(Show::AllValues(Some(name)))
    })
}

fn at_risk(session: &Session, risk: &Risk) -> Html {
    html! { <><p>{ prose(&risk.text) }</p>{ search(session, risk) }</> }
}

fn search(session: &Session, Risk { guarantees, .. }: &Risk) -> Html {
    let is_broken = breaks_by(session, guarantees, session.cursor());
    html! { if !is_broken { { button(session, guarantees.clone()) } } }
}

/// A sentence in which `**` encloses the words that matter most.
fn sentence(text: &str) -> Html {
    let piece = |(at, text): (usize, &str)| {
        html! { if at % 2 == 1 { <b>{ prose(text) }</b> } else { { prose(text) } } }
    };
    html! { <p>{ for text.split("**").enumerate().map(piece) }</p> }
}
