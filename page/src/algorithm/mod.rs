//! The pseudocode listing, with a switch for each rule. Beside it, a remark explains what a line is
//! for. While a rule is off, `rule_off.rs` supplies the remark. `tab.rs` arranges the drawer's tab.

mod legend;
mod line;
pub mod operator_tree;
pub mod optional_rules;
mod rule_off;
mod scrolling;
pub mod tab;

use crate::break_it::{breaks_by, search};
use crate::browser::{adopt_styles, is_phone, is_present};
use crate::panel::Panel;
use crate::schedule::redraw::{Region, use_deferred};
use gloo_timers::callback::Timeout;
use lesson::algorithm::{Line, Row};
use line::{ListingLine, Progress};
use optional_rules::is_hidden;
use rule_off::RuleOff;
use scrolling::roles;
use yew::prelude::*;

pub use optional_rules::disabled_lines;

/// The algorithm listing, which marks the executed lines and the running line.
#[component]
pub fn Listing(panel: &Panel) -> Html {
    add_styles();
    let session = use_deferred(&panel.session, Region::Code);
    html! { <Code {session} ..panel.clone() /> }
}

fn add_styles() {
    adopt_styles(include_str!("style.css"));
}

enum Msg {
    /// Toggle the explanation of the line with this id.
    Explain(&'static str),
    /// Toggle the display of optional rules.
    ToggleOptional,
    /// Layout is done, so the running line can be scrolled into view.
    Reveal,
    /// Scroll to the role heading that has this row index.
    ScrollToRole(usize),
}

#[derive(Default)]
struct Code {
    list: NodeRef,
    /// The displayed number of the line that was last scrolled into view.
    revealed_line: Option<String>,
    /// Whether the list has been scrolled to its first position.
    has_opened: bool,
    /// The timer that sends `Msg::Reveal` after layout, while one is pending.
    reveal_timer: Option<Timeout>,
    /// The id of the line whose explanation the user has opened.
    explained: Option<&'static str>,
    /// Whether optional rules (those that are off by default) are shown even while they are off.
    shows_optional: bool,
}

impl Component for Code {
    type Message = Msg;
    type Properties = Panel;

    fn create(_: &Context<Self>) -> Code {
        Code::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Explain(line) => self.explained = (self.explained != Some(line)).then_some(line),
            Msg::ToggleOptional => self.shows_optional = !self.shows_optional,
            Msg::ScrollToRole(row) => {
                self.scroll_to_row(row);
                return false;
            }
            Msg::Reveal => {
                self.reveal_timer = None;
                self.reveal(main_line(ctx.props()));
                return false;
            }
        }
        true
    }

    /// A switch changes the run and so the main line, but the user still looks at that switch.
    fn changed(&mut self, ctx: &Context<Self>, old: &Panel) -> bool {
        let has_other_rules = ctx.props().session.link.params != old.session.link.params;
        if has_other_rules && is_present(".listing .switch:is(:hover, :focus)") {
            self.revealed_line = main_line(ctx.props()).map(|line| line.number.clone());
        }
        true
    }

    /// Scrolls only when the main line changes, so that the user can scroll away in between.
    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let now = main_line(ctx.props()).map(|line| &line.number);
        if (is_first || now != self.revealed_line.as_ref()) && self.reveal_timer.is_none() {
            // Wait for layout: reading a position now would force a second reflow.
            let notify = ctx.link().callback(|()| Msg::Reveal);
            self.reveal_timer = Some(Timeout::new(0, move || notify.emit(())));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = ctx.props();
        let algorithm = &panel.session.trace.algorithm;
        let progress = Progress::of(&panel.session);
        let explain = ctx.link().callback(Msg::Explain);
        let row = |(at, row): (usize, &Row)| match row {
            Row::Role(role, nodes) => html! {
                <li class="role"><h2>{ role }</h2><span class="soft">{ nodes }</span></li>
            },
            Row::Line(line) => html! {
                <ListingLine panel={panel.clone()} row={at}
                    appearance={progress.appearance(&panel.session, line)}
                    is_explained={self.explained == Some(line.id)}
                    shows_optional={self.shows_optional}
                    on_explain={explain.clone()} />
            },
        };
        let more = algorithm.lines().filter(|line| is_hidden(&panel.session, line)).count();
        let toggle = ctx.link().callback(|_: MouseEvent| Msg::ToggleOptional);
        html! {
            <section class="algorithm" aria-label="The algorithm" data-test="algorithm">
                <ol class={classes!("listing", algorithm.is_pseudocode().then_some("pseudocode"))}
                    ref={self.list.clone()}>
                    { for algorithm.rows.iter().enumerate().map(row) }
                    if more > 0 {
                        <li class="optional"><button class="inline" data-test="optional-rules"
                            onclick={toggle} aria-expanded={self.shows_optional.to_string()}>
                            { if self.shows_optional { "Hide" } else { "Show" } }
                            { format!(" {more} optional rules") }</button></li>
                    }
                </ol>
                { self.notes(ctx) }
            </section>
        }
    }
}

impl Code {
    /// The notes beside or below the listing: a heading, the remark, the legend and the roles.
    fn notes(&self, ctx: &Context<Self>) -> Html {
        let (panel, session) = (ctx.props(), &ctx.props().session);
        let off = disabled_lines(session);
        // The remark on the running line changes with every event, so it is not announced.
        let is_running_line = self.explained.is_none() && off.is_empty();
        let heading = session.inspector().handler_heading().filter(|_| is_running_line);
        let status = match off.len() {
            0 if session.exercise().is_some() => html! { <span>{ "Locked in exercises" }</span> },
            0 => html! {},
            1 => html! { <span class="tone-bad">{ "1 rule is off" }</span> },
            more => html! { <span class="tone-bad">{ format!("{more} rules are off") }</span> },
        };
        // A phone's drawer covers the column, which has this button on other screens.
        let has_search = is_phone()
            && !off.is_empty()
            && session.exercise().is_none()
            && !session.embedded()
            && !breaks_by(session, &[], session.cursor());
        html! {
            <div class="code-notes">
                <div class="title">
                    <h2 data-test="runs-this">{ heading.as_deref().unwrap_or("The algorithm") }</h2>
                    { status }
                    if has_search { { search::button(session, Vec::new()) } }
                    <tab::PlanButton name={session.trace.tree_name} />
                </div>
                <div class="remark" role="status" data-test="remark"
                    aria-live={if is_running_line { "off" } else { "polite" }}>
                    if off.is_empty() || self.explained.is_some() {
                        { remark(panel, self.explained) }
                    }
                    if !off.is_empty() && !session.embedded() {
                        <RuleOff ..panel.clone() />
                    }
                </div>
                { legend::legend(session) }
                { roles(ctx, &off) }
            </div>
        }
    }
}

/// Returns the line to scroll to: the one that the story's part is about, or else the running line.
fn main_line(panel: &Panel) -> Option<&Line> {
    panel.session.inspector().shown_line().or(panel.session.inspector().highlighted_line())
}

/// Explains the line that the user clicked, or else the main line.
fn remark(panel: &Panel, explained: Option<&'static str>) -> Html {
    let algorithm = &panel.session.trace.algorithm;
    let now = explained.and_then(|id| algorithm.line(id)).or(main_line(panel));
    let Some((line, rule)) = now.and_then(|line| Some((line, line.rule?))) else {
        let ending = match panel.session.exercise() {
            Some(_) => ".",
            None => ", or switch it off to see what breaks.",
        };
        return html! {
            <p class="soft">{ "A line with a switch is a rule. Click its number to see what \
                it is for" }{ ending }</p>
        };
    };
    let is_running =
        panel.session.inspector().highlighted_line().is_none_or(|it| it.number == line.number);
    let start = if is_running || explained.is_some() { "Line" } else { "This part is about line" };
    html! {
        <p><b>{ format!("{start} {}. ", line.number) }</b>{ rule.purpose }</p>
    }
}
