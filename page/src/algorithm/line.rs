//! One line of the pseudocode listing, marked as running, already run or switched off. A line can
//! have a number, the values of settings, and a switch that turns it off.
//!
//! Each line is its own component, so that stepping to another event redraws only the lines whose
//! appearance changes.

use super::optional_rules::{is_hidden, is_optional};
use crate::panel::Panel;
use crate::widgets::icon::icon;
use lesson::algorithm::{Highlights, Line, Row, Token};
use session::{Action, Edit, Session};
use std::rc::Rc;
use yew::prelude::*;

/// The current line, the running handler and the lines that have run so far. They are
/// computed once per render and shared by all lines.
pub struct Progress<'s> {
    now: Option<&'s Line>,
    shown: Option<&'s Line>,
    handler: Vec<&'s Line>,
    ran: Highlights,
}

impl<'s> Progress<'s> {
    pub fn of(session: &'s Session) -> Progress<'s> {
        let (now, shown) =
            (session.inspector().highlighted_line(), session.inspector().shown_line());
        Progress {
            now,
            shown,
            handler: session.inspector().shown_handler(),
            ran: session.inspector().executed_highlights(),
        }
    }

    /// Returns the aspects of a line's appearance that depend on the current event.
    pub fn appearance(&self, session: &Session, line: &Line) -> Appearance {
        let owner = session.trace.algorithm.owning_line(line).unwrap_or(line);
        let is_this = |other: &Line| std::ptr::eq(other, line);
        let is_subject = self.shown.is_some_and(is_this) && !self.now.is_some_and(is_this);
        Appearance {
            state: self.state(session, line, owner),
            is_in_handler: self.handler.iter().copied().any(is_this),
            is_subject,
            is_optional: is_hidden(session, owner) && !is_subject,
        }
    }

    /// Returns a line's CSS class, its icon name, and the text for screen readers. One switch can
    /// control several lines. `owner` is the line that has the switch for `line`.
    fn state(&self, session: &Session, line: &Line, owner: &Line) -> [&'static str; 3] {
        let has_run = self.ran.contains(line);
        let with_now = |now: &Line| has_run && now.bit == line.bit;
        if line.is_replacement() {
            ["instead", "", "runs in place of a rule that is off"]
        } else if !session.inspector().is_on(line) && is_optional(session, owner) {
            ["idle", "", "is not switched on"]
        } else if !session.inspector().is_on(line) {
            ["off", "cross", "is switched off"]
        } else if self.now.is_some_and(|now| std::ptr::eq(now, line)) {
            ["now", "right", "runs now"]
        } else if self.now.is_some_and(with_now) {
            ["with-now", "", "runs now"]
        } else if has_run {
            ["ran", "check", "has run"]
        } else if line.has_id() {
            ["", "", "has not run yet"]
        } else {
            // The line has no id, so the engine may not report running it. Do not say that it has
            // not run.
            ["", "", ""]
        }
    }
}

/// The aspects of a line's appearance that depend on the current event.
#[derive(Copy, Clone, PartialEq, Eq)]
pub struct Appearance {
    state: [&'static str; 3],
    /// Whether the line belongs to the running handler.
    is_in_handler: bool,
    /// Whether the story's part is about this line, although it is not the current line.
    is_subject: bool,
    /// Whether the line belongs to an optional rule that is still off. An optional rule is one that
    /// is off by default.
    is_optional: bool,
}

#[derive(Properties)]
pub struct Props {
    pub panel: Panel,
    /// The line's index in the algorithm's `rows`.
    pub row: usize,
    pub appearance: Appearance,
    /// Whether the user has opened this line's explanation.
    pub is_explained: bool,
    /// Whether optional rules are shown.
    pub shows_optional: bool,
    /// Opens or closes the explanation of the line with this id.
    pub on_explain: Callback<&'static str>,
}

/// Compares the session only by its trace. Everything else that a line needs from the session is in
/// `appearance`.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let plain = |it: &Props| (it.row, it.appearance, it.is_explained, it.shows_optional);
        Rc::ptr_eq(&self.panel.session.trace, &other.panel.session.trace)
            && plain(self) == plain(other)
    }
}

/// A line of the listing, with its state, number, code and switch.
#[component]
pub fn ListingLine(props: &Props) -> Html {
    let (panel, session) = (&props.panel, &props.panel.session);
    let algorithm = &session.trace.algorithm;
    let Row::Line(line) = &algorithm.rows[props.row] else { return html! {} };
    let (id, owner) = (line.id, algorithm.owning_line(line).unwrap_or(line));
    let explain = props.on_explain.reform(move |_: MouseEvent| id);
    let hidden = props.appearance.is_optional && !props.shows_optional;
    let on = session.inspector().is_on(line);
    let text = line.text(&session.declared.params, &session.declared.values);
    let [state, icon_name, status] = props.appearance.state;
    let next = algorithm.rows.get(props.row + 1);
    let body_is_off =
        matches!(next, Some(Row::Line(it)) if it.depth > 0 && !session.inspector().is_on(it));
    let class = classes!(
        "line",
        state,
        props.is_explained.then_some("asked"),
        props.appearance.is_in_handler.then_some("in-handler"),
        props.appearance.is_subject.then_some("subject"),
        (line.depth == 0).then_some("first"),
        (line.depth == 0 && body_is_off && algorithm.is_pseudocode()).then_some("opens"),
    );
    html! {
        <li {class} data-test={line.has_id().then(|| format!("line-{id}"))} {hidden}
            aria-current={(state == "now").then_some("step")}>
            <span class="sign">{ icon(icon_name) }</span>
            if line.rule.is_some() {
                <button class="number" data-test={format!("why-{id}")} onclick={explain}
                    aria-label={format!("What is line {} for?", line.number)}>{ &line.number }
                </button>
            } else {
                <span class="number">{ &line.number }</span>
            }
            <span class="code" style={format!("--depth:{}", line.depth)}
                title={owner.rule.map(|rule| rule.purpose)}>
                { for line.tokens().into_iter().map(|it| token(panel, it)) }
                if !status.is_empty() {
                    <span class="hidden">{ format!(" (line {} {status})", line.number) }</span>
                }
            </span>
            if line.rule.is_some() {
                <input type="checkbox" role="switch" class="switch" checked={on}
                    data-test={format!("switch-{}", line.id)}
                    aria-label={format!("Line {}: {text}", line.number)}
                    onchange={toggle(panel, line.id, !on)} />
            }
        </li>
    }
}

fn token(panel: &Panel, token: Token<'_>) -> Html {
    match token {
        Token::Keyword(word) => html! { <span class="keyword">{ word }</span> },
        Token::Comment(text) => html! { <span class="comment">{ text }</span> },
        Token::Code(text) => html! { text },
        Token::Param(name) => value(&panel.session, name),
    }
}

fn toggle(panel: &Panel, line: &'static str, on: bool) -> Callback<Event> {
    let send = panel.send.clone();
    Callback::from(move |_| send.emit(Action::Edit(Edit::SwitchLine(line, on))))
}

/// The value of a parameter.
fn value(session: &Session, name: &str) -> Html {
    let declared = &session.declared;
    let Some(param) = declared.params.get(name) else { return html! {} };
    html! {
        <b data-test={format!("value-{name}")} title={param.label}>
            { param.text(declared.values.get(param.name)) }</b>
    }
}
