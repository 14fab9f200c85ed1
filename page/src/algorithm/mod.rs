//! The pseudocode listing, with the "Whole algorithm" and "Show optional rules" buttons. Its
//! heading counts the rules that are off.
//!
//! A remark below the listing explains what a line is for. While a rule is off, `rule_off.rs`
//! supplies the remark.

mod line;
pub mod operator_tree;
pub mod optional_rules;
pub mod rule_off;
mod scrolling;

use crate::deferred_redraw::{Region, use_deferred};
use crate::lazy::{LazyView as View, lazy};
use crate::panel::Panel;
use gloo_timers::callback::Timeout;
use line::{ListingLine, Progress};
use optional_rules::is_hidden;
use patternscope::lesson::algorithm::{Line, Row};
use scrolling::roles;
use yew::prelude::*;

pub use optional_rules::disabled_lines;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// Whether the listing is visible. Never read, but a change triggers a render, so that a
    /// listing that was hidden can scroll to the running line.
    pub shown: bool,
    /// Whether the whole algorithm is shown, or only one handler.
    #[prop_or(true)]
    pub is_whole: bool,
    /// Asks the parent to change `is_whole`. If `None`, the listing has no button for that.
    #[prop_or_default]
    pub set_whole: Option<Callback<bool>>,
}

/// The algorithm listing, which marks the executed lines and the running line.
#[component]
pub fn Listing(props: &Props) -> Html {
    let session = use_deferred(&props.panel.session, Region::Code);
    html! { <Code panel={Panel { session, ..props.panel.clone() }} ..props.clone() /> }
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
    /// The timer that sends `Msg::Reveal` after layout, while one is pending.
    reveal_timer: Option<Timeout>,
    /// The id of the line whose explanation the user has opened.
    explained: Option<&'static str>,
    /// Whether optional rules (those that are off by default) are shown even while they are off.
    shows_optional: bool,
}

impl Component for Code {
    type Message = Msg;
    type Properties = Props;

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
                self.reveal(main_line(&ctx.props().panel));
                return false;
            }
        }
        true
    }

    /// Scrolls only when the main line changes, so that the user can scroll away in between.
    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let now = main_line(&ctx.props().panel).map(|line| &line.number);
        if now != self.revealed_line.as_ref() && self.reveal_timer.is_none() {
            // Wait for layout: reading a position now would force a second reflow.
            let notify = ctx.link().callback(|()| Msg::Reveal);
            self.reveal_timer = Some(Timeout::new(0, move || notify.emit(())));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let panel = &ctx.props().panel;
        let algorithm = &panel.session.trace.algorithm;
        let off = disabled_lines(&panel.session);
        let count = match off.len() {
            0 if panel.session.exercise.is_some() => {
                html! { <span class="soft">{ "Locked in exercises" }</span> }
            }
            0 => html! { <span class="soft">{ "Switch a rule off" }</span> },
            1 => html! { <span class="tone-bad">{ "1 rule is off" }</span> },
            more => html! { <span class="tone-bad">{ format!("{more} rules are off") }</span> },
        };
        let progress = Progress::of(&panel.session);
        let heading = panel.session.handler_heading();
        let is_at_rest = panel.session.shown_line().is_none();
        let class = classes!("algorithm", is_at_rest.then_some("at-rest"));
        let explain = ctx.link().callback(Msg::Explain);
        let row = |(at, row): (usize, &Row)| match row {
            Row::Role(role, nodes) => html! {
                <li class="role"><h3>{ role }</h3><span class="soft">{ nodes }</span></li>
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
        // The remark on the running line changes with every event, so it is not announced.
        let is_announced = self.explained.is_some() || !off.is_empty() && ctx.props().is_whole;
        html! {
            <section {class} aria-labelledby="algorithm-title" data-test="algorithm">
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
                    { whole_button(ctx.props()) }
                </div>
                if ctx.props().is_whole {
                    { roles(ctx, &off) }
                }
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
                <div class="remark" role="status" data-test="remark"
                    aria-live={if is_announced { "polite" } else { "off" }}>
                    if off.is_empty() {
                        { remark(panel, self.explained) }
                    } else if !panel.session.embedded() {
                        { lazy(View::RuleOff, panel) }
                    }
                </div>
            </section>
        }
    }
}

fn whole_button(Props { is_whole, set_whole: choose, .. }: &Props) -> Html {
    let (Some(choose), is_whole) = (choose, *is_whole) else { return html! {} };
    html! {
        <button class="inline whole-algorithm" data-test="whole-algorithm"
            aria-expanded={is_whole.to_string()}
            onclick={choose.reform(move |_: MouseEvent| !is_whole)}>
            if is_whole {
                { "Running code only" }
            } else {
                <span class="when-open">{ "Whole algorithm" }</span>
                <span class="when-collapsed">{ "Show the algorithm" }</span>
            }
        </button>
    }
}

/// Returns the line to scroll to: the one that the story's part is about, or else the running line.
fn main_line(panel: &Panel) -> Option<&Line> {
    panel.session.shown_line().or(panel.session.line_now())
}

/// Explains the line that the user clicked, or else the main line.
fn remark(panel: &Panel, explained: Option<&'static str>) -> Html {
    let algorithm = &panel.session.trace.algorithm;
    let now = explained.and_then(|id| algorithm.line(id)).or(main_line(panel));
    let Some((line, rule)) = now.and_then(|line| Some((line, line.rule?))) else {
        let ending = match panel.session.exercise {
            Some(_) => ".",
            None => ", or switch a rule off to see what breaks.",
        };
        return html! {
            <p class="hint">{ "Each line is lit when a node runs it. Click its number to see what \
                it is for" }{ ending }</p>
        };
    };
    html! {
        <p class="hint"><b>{ format!("Line {}. ", line.number) }</b>{ rule.why }</p>
    }
}
