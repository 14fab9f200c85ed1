//! The algorithm beside the run: the lines that have run and the one that runs, the parameters in
//! them, and a switch for every rule. Below them stands what a line is for and, when one is off,
//! what that changes.

pub mod tree;
pub mod without;

use crate::later::{Part as Late, later};
use crate::panel::Panel;
use crate::panels::field::Editor;
use crate::widgets::icon::icon;
use gloo_timers::callback::Timeout;
use patternscope::lesson::Kind;
use patternscope::lesson::algorithm::{Line, Lit, Row, Token};
use patternscope::session::{Action, Session};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The properties of the listing.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// Whether it can be seen: what is hidden cannot be scrolled.
    pub shown: bool,
    /// A control beside the title.
    #[prop_or_default]
    pub control: Html,
}

/// What happens to the panel.
pub enum Msg {
    /// Tell what this line is for, or no longer.
    Explain(&'static str),
    /// Show the rules that are not switched on as well, or hide them.
    Optional,
    /// The frame is laid out, so that the line that runs can be brought into sight.
    Sight,
}

/// The panel.
#[derive(Default)]
pub struct Listing {
    list: NodeRef,
    /// The number of the line that was brought into sight last.
    in_sight: Option<String>,
    /// Set until the list is laid out.
    sight: Option<Timeout>,
    /// The line that somebody asks about.
    asked: Option<&'static str>,
    /// Whether rules that are not switched on are shown.
    optional: bool,
}

impl Component for Listing {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Listing {
        Listing::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Explain(line) => self.asked = Some(line).filter(|_| self.asked != Some(line)),
            Msg::Optional => self.optional = !self.optional,
            Msg::Sight => {
                self.sight = None;
                self.bring_into_sight(ctx.props().panel.session.line_now());
                return false;
            }
        }
        true
    }

    /// The line that runs is brought into sight once, so that who scrolls away from it may.
    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let now = ctx.props().panel.session.line_now().map(|line| &line.number);
        if now != self.in_sight.as_ref() && self.sight.is_none() {
            // After the frame is laid out: asking now for a place would lay it out twice.
            let told = ctx.link().callback(|()| Msg::Sight);
            self.sight = Some(Timeout::new(0, move || told.emit(())));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = &ctx.props().panel;
        let algorithm = &panel.session.trace.algorithm;
        let off = off(&panel.session);
        let count = match off.len() {
            0 if panel.session.exercise.is_some() => {
                html! { <span class="soft">{ "Locked in exercises" }</span> }
            }
            0 => html! { <span class="soft">{ "Switch a rule off" }</span> },
            1 => html! { <span class="tone-bad">{ "1 rule is off" }</span> },
            more => html! { <span class="tone-bad">{ format!("{more} rules are off") }</span> },
        };
        let progress = Progress::of(&panel.session);
        let heading = panel.session.running_heading();
        let row = |(at, row): (usize, &Row)| match row {
            Row::Role(role, who) => html! {
                <li class="role"><h3>{ role }</h3><span class="soft">{ who }</span></li>
            },
            Row::Line(line) => self.listed(ctx, line, algorithm.rows.get(at + 1), &progress),
        };
        let more = algorithm.lines().filter(|line| is_hidden(&panel.session, line)).count();
        let toggle = ctx.link().callback(|_: MouseEvent| Msg::Optional);
        html! {
            <section class="algorithm" aria-labelledby="algorithm-title" data-test="algorithm">
                <div class="title">
                    <h2 id="algorithm-title" tabindex="-1">
                        if let Some(heading) = heading {
                            <span class="for-whole">{ "The algorithm" }</span>
                            <span class="for-handler" data-test="runs-this">{ heading }</span>
                        } else {
                            { "The algorithm" }
                        }
                    </h2>
                    { count }
                    { ctx.props().control.clone() }
                </div>
                <ol class={classes!("listing", algorithm.is_pseudocode().then_some("pseudocode"))}
                    ref={self.list.clone()}>
                    { for algorithm.rows.iter().enumerate().map(row) }
                    if more > 0 {
                        <li class="optional"><button class="inline" data-test="optional-rules"
                            onclick={toggle} aria-expanded={self.optional.to_string()}>
                            { if self.optional { "Hide" } else { "Show" } }
                            { format!(" {more} optional rules") }</button></li>
                    }
                </ol>
                <div class="remark" role="status" data-test="remark">
                    if off.is_empty() {
                        { remark(panel, self.asked) }
                    } else if !panel.session.embedded() {
                        { later(Late::Without, panel) }
                    }
                </div>
            </section>
        }
    }
}

impl Listing {
    /// Scrolls to the line that runs, unless it is seen or everything is hidden.
    fn bring_into_sight(&mut self, now: Option<&Line>) {
        let list = self.list.cast::<HtmlElement>().filter(|list| list.client_height() > 0);
        let Some(list) = list else { return };
        self.in_sight = now.map(|line| line.number.clone());
        let line = list.query_selector(".line.now").ok().flatten();
        if let Some(line) = line.and_then(|line| line.dyn_into::<HtmlElement>().ok()) {
            let (top, height) = (line.offset_top() - list.offset_top(), list.client_height());
            let seen = list.scroll_top()..=list.scroll_top() + height - line.offset_height();
            if !seen.contains(&top) {
                list.set_scroll_top(top - height / 3);
            }
        }
    }
}

/// The rules that somebody has switched off; what is off by default is none of them.
pub fn off(session: &Session) -> Vec<&Line> {
    let lines = session.trace.algorithm.lines();
    lines.filter(|line| !session.is_on(line) && !is_optional(session, line)).collect()
}

/// Whether a line is off unless it is switched on, and nobody has switched it off.
fn is_optional(session: &Session, line: &Line) -> bool {
    line.rule.is_some_and(|rule| rule.on.is_some()) && !is_named(session, line)
}

/// Whether the link switches a line off by its name.
fn is_named(session: &Session, line: &Line) -> bool {
    session.link.param("off").unwrap_or_default().split('~').any(|name| name == line.id)
}

/// Whether a line is an optional rule that nobody has switched on.
fn is_hidden(session: &Session, line: &Line) -> bool {
    !session.is_on(line) && is_optional(session, line)
}

/// The position of the run in the listing, computed once for all lines.
struct Progress<'s> {
    now: Option<&'s Line>,
    handler: Vec<&'s Line>,
    ran: Lit,
}

impl<'s> Progress<'s> {
    fn of(session: &'s Session) -> Progress<'s> {
        let (now, handler) = (session.line_now(), session.running_handler());
        Progress { now, handler, ran: session.lit_so_far() }
    }

    /// Returns the class and the icon of a line, and its state for screen readers.
    fn state(&self, session: &Session, line: &Line, owner: &Line) -> [&'static str; 3] {
        let has_run = self.ran.contains(line);
        let with_now = |now: &Line| has_run && now.line == line.line;
        if line.is_replacement() {
            ["instead", "", "runs in place of a rule that is off"]
        } else if !session.is_on(line) && is_optional(session, owner) {
            ["idle", "", "is not switched on"]
        } else if !session.is_on(line) {
            ["off", "cross", "is switched off"]
        } else if self.now.is_some_and(|now| std::ptr::eq(now, line)) {
            ["now", "right", "runs now"]
        } else if self.now.is_some_and(with_now) {
            ["with-now", "", "runs now"]
        } else if has_run {
            ["ran", "check", "has run"]
        } else if line.is_named() {
            ["", "", "has not run yet"]
        } else {
            // The engine does not report on this line.
            ["", "", ""]
        }
    }
}

impl Listing {
    /// A line: whether it has run, its number, what it says, and its switch.
    fn listed(
        &self,
        ctx: &Context<Self>,
        line: &Line,
        next: Option<&Row>,
        progress: &Progress<'_>,
    ) -> Html {
        let panel = &ctx.props().panel;
        let session = &panel.session;
        let algorithm = &session.trace.algorithm;
        let (id, owner) = (line.id, algorithm.owner(line).unwrap_or(line));
        let explain = ctx.link().callback(move |_: MouseEvent| Msg::Explain(id));
        let hidden = is_hidden(session, owner) && !self.optional;
        let on = session.is_on(line);
        let words = line.words(&session.declared.params, &session.declared.values);
        let [state, sign, word] = progress.state(session, line, owner);
        let body_is_off = matches!(next, Some(Row::Line(it)) if it.depth > 0 && !session.is_on(it));
        let class = classes!(
            "line",
            state,
            (self.asked == Some(id)).then_some("asked"),
            progress.handler.iter().any(|it| std::ptr::eq(*it, line)).then_some("running"),
            (line.depth == 0).then_some("first"),
            (line.depth == 0 && body_is_off && algorithm.is_pseudocode()).then_some("opens"),
        );
        html! {
            <li {class} data-test={line.is_named().then(|| format!("line-{id}"))} {hidden}
                aria-current={(state == "now").then_some("step")}>
                <span class="sign">{ icon(sign) }</span>
                if line.rule.is_some() {
                    <button class="number" data-test={format!("why-{id}")} onclick={explain}
                        aria-label={format!("What is line {} for?", line.number)}>{ &line.number }
                    </button>
                } else {
                    <span class="number">{ &line.number }</span>
                }
                <span class="code" style={format!("--depth:{}", line.depth)}
                    title={owner.rule.map(|rule| rule.why)}>
                    { for line.tokens().into_iter().map(|it| token(panel, it)) }
                    if !word.is_empty() {
                        <span class="hidden">{ format!(" (line {} {word})", line.number) }</span>
                    }
                </span>
                if line.rule.is_some() {
                    <input type="checkbox" role="switch" class="switch" checked={on}
                        data-test={format!("switch-{}", line.id)}
                        aria-label={format!("Line {}: {words}", line.number)}
                        onchange={toggle(panel, line.id, !on)} />
                }
            </li>
        }
    }
}

fn token(panel: &Panel, token: Token<'_>) -> Html {
    match token {
        Token::Keyword(word) => html! { <span class="keyword">{ word }</span> },
        Token::Comment(text) => html! { <span class="comment">{ text }</span> },
        Token::Code(text) => html! { text },
        Token::Param(name) => value(panel, name),
    }
}

fn toggle(panel: &Panel, line: &'static str, on: bool) -> Callback<Event> {
    let send = panel.send.clone();
    Callback::from(move |_| send.emit(Action::Switch(line, on)))
}

/// A parameter in its line, to be changed there.
fn value(panel: &Panel, name: &str) -> Html {
    let declared = &panel.session.declared;
    let Some(param) = declared.params.get(name) else { return html! {} };
    let text = param.text(declared.values.get(param.name));
    let (least, most) = param.range_for(&declared.values);
    // A field for numbers would show nothing of "10%" or "off".
    let is_number = matches!(param.kind, Kind::Number { .. }) && text.parse::<i64>().is_ok();
    let editor = Editor { panel: panel.clone(), param: param.clone() };
    let onchange = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        editor.say(input.value());
    });
    // What is typed takes the place of what is there.
    let onfocus = Callback::from(|event: FocusEvent| {
        event.target_unchecked_into::<HtmlInputElement>().select();
    });
    let kind = if is_number { "number" } else { "text" };
    let bound = |bound: i64| is_number.then(|| bound.to_string());
    html! {
        <input type={kind} class="value" data-test={format!("value-{name}")} value={text.clone()}
            min={bound(least)} max={bound(most)} aria-label={param.label} title={param.about}
            style={format!("--signs:{}", text.chars().count())} {onchange} {onfocus} />
    }
}

/// What the line is for that somebody asks about, else the one that runs.
fn remark(panel: &Panel, asked: Option<&'static str>) -> Html {
    let algorithm = &panel.session.trace.algorithm;
    let now = asked.and_then(|id| algorithm.line(id)).or(panel.session.line_now());
    let Some((line, rule)) = now.and_then(|line| Some((line, line.rule?))) else {
        let or = match panel.session.exercise {
            Some(_) => ".",
            None => ", or switch a rule off to see what breaks.",
        };
        return html! {
            <p class="hint">{ "Each line is lit when a node runs it. Click its number to see what \
                it is for" }{ or }</p>
        };
    };
    html! {
        <p class="hint"><b>{ format!("Line {}. ", line.number) }</b>{ rule.why }</p>
    }
}
