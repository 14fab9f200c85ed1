//! The section "Proofs" of Guarantees, which starts and stops the pattern's model
//! checks. It describes each check's bounds ("What is tried") and result, and lists the moves of a
//! counterexample. The search through every order of events is in `crates/lesson/src/check/`.

use super::kept_proofs::{self, with_proofs};
use crate::browser::href;
use crate::drawer::{Change, use_drawer};
use crate::text::{capitalize, prose};
use crate::widgets::progress_bar::ProgressBar;
use lesson::link::Link;
use lesson::{
    AnyLesson, Bounds, Check, CheckProgress, CheckResult, Counterexample, DeliveryMode,
    ExpectedResult, TimedBounds, TimerModel, format_number,
};
use session::Session;
use sim::time::Percent;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, Clone)]
pub struct Props {
    pub session: Rc<Session>,
}

/// Compares only the pattern and its settings, because the checks do not depend on the run.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.session.trace.pattern == other.session.trace.pattern
            && self.session.declared.values == other.session.declared.values
    }
}

pub enum Msg {
    /// Start or stop the check with this index.
    Toggle(usize),
    /// A check has reported its progress.
    Progress,
}

/// The texts for a check's two possible results: the guarantee was broken, or it held.
struct Headlines {
    broken: String,
    held: String,
    /// The settings that the check covers, as a sentence.
    settings: String,
}

impl Headlines {
    fn new(lesson: &dyn AnyLesson, check: &Check) -> Headlines {
        let (statements, guarantee) = (lesson.tables().statements, check.guarantee);
        Headlines {
            broken: statements.violation_text(guarantee, lesson.title_of(guarantee)),
            held: statements.absent_text(guarantee).unwrap_or("nothing was broken").to_string(),
            settings: settings(lesson, check),
        }
    }
}

/// Returns a sentence that lists the check's own settings. A check ignores the current run's
/// settings.
fn settings(lesson: &dyn AnyLesson, check: &Check) -> String {
    let params = lesson.params();
    let link = Link::parse(&format!("{}?{}", lesson.about().name, check.params));
    let (values, _) = params.resolve(&link.params);
    let named = params.iter().filter(|param| link.param(param.name).is_some());
    let named = named.map(|it| format!("{} = {}, ", it.label, it.text(values.get(it.name))));
    match named.collect::<String>() {
        named if named.is_empty() => "It covers the default settings only.".to_string(),
        named => format!("It covers only these settings: {named}and defaults for the rest."),
    }
}

/// The panel of model checks.
pub struct Checks {
    /// Every check, with its result texts and the description of its bounds.
    all: Vec<(&'static Check, Headlines, AttrValue)>,
}

impl Component for Checks {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Checks {
        let pattern = ctx.props().session.trace.pattern;
        kept_proofs::show(pattern, ctx.link().callback(|()| Msg::Progress));
        let lesson = patternscope::patterns::catalog().get(pattern);
        let all = lesson.into_iter().flat_map(|lesson| {
            lesson.tables().checks.iter().map(|check| {
                (check, Headlines::new(lesson, check), bounds(check, &lesson.asked(check)).into())
            })
        });
        Checks { all: all.collect() }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if before.session.trace.pattern != ctx.props().session.trace.pattern {
            *self = <Checks as Component>::create(ctx);
        }
        true
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        if let Msg::Toggle(at) = msg {
            kept_proofs::toggle(at);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <section class="proofs" aria-labelledby="checks-title" data-test="checks">
                <h2 id="checks-title">{ "Proofs" }</h2>
                <p class="hint">
                    { "Not one run but all of them: every order of messages, within bounds. \
                       What breaks comes back as the shortest run." }
                </p>
                <ul>{ for (0..self.all.len()).map(|at| self.item(ctx, at)) }</ul>
            </section>
        }
    }
}

impl Checks {
    fn item(&self, ctx: &Context<Self>, at: usize) -> Html {
        let (check, headlines, bounds) = &self.all[at];
        let onclick = ctx.link().callback(move |_: MouseEvent| Msg::Toggle(at));
        let (running, checked) =
            with_proofs(|it| (it.running.get(&at).is_some(), it.checked.get(&at).cloned()));
        let states = checked.as_ref().map_or(0, |checked| checked.states);
        let word = if running { "Stop" } else { "Try all" };
        html! {
            <li data-test="check">
                <div class="row">
                    <span>{ check.title }</span>
                    <button class="button small" data-test="check-run" {onclick}
                        aria-label={format!("{word}: {}", check.title)}>{ word }</button>
                </div>
                // Only a check that is expected to hold declares its number of states, so only it
                // gets a progress bar.
                if let (true, ExpectedResult::HoldsInStates(all)) = (running, check.expected) {
                    <ProgressBar label="States tried"
                        fraction={f64::from(states) / f64::from(all)} />
                }
                <div role="status">
                    if let Some(checked) = &checked {
                        { result(headlines, check, checked, &ctx.props().session) }
                    }
                </div>
                <details data-test="check-bounds">
                    <summary>{ "What is tried" }</summary>
                    <p class="hint">{ bounds }{ ". " }{ &headlines.settings }</p>
                </details>
            </li>
        }
    }
}

/// Describes a check's bounds, such as "Clinic B: read the record; up to 1 message lost".
fn bounds(check: &Check, requests: &[String]) -> String {
    let Bounds {
        opening_moves,
        max_crashes,
        max_restarts,
        max_drops,
        max_duplicates,
        delivery_mode,
        timers,
    } = check.bounds;
    let limits = [
        (max_crashes, "crash", "crashes"),
        (max_restarts, "restart", "restarts"),
        (max_drops, "message lost", "messages lost"),
        (max_duplicates, "message twice", "messages twice"),
    ];
    let limits = limits.into_iter().filter(|(count, ..)| *count > 0);
    let mut parts: Vec<String> = limits
        .map(|(count, one, many)| format!("{count} {}", if count == 1 { one } else { many }))
        .collect();
    if delivery_mode == DeliveryMode::Redeliverable {
        parts.push("messages lost, late and repeated at will".to_string());
    }
    match timers {
        TimerModel::Never => {}
        TimerModel::FireAnytime => parts.push("timers at any moment".to_string()),
        TimerModel::AtMost(1) => parts.push("1 timer at any moment".to_string()),
        TimerModel::AtMost(limit) => parts.push(format!("{limit} timers at any moment")),
        TimerModel::DiscreteTime(pace) => parts.extend(time_bounds(pace)),
    }
    let begins = match opening_moves.len() {
        0 => String::new(),
        moves => format!("begins after {moves} moves that are given"),
    };
    let bounds =
        if parts.is_empty() { String::new() } else { format!("up to {}", parts.join(", ")) };
    let all = [requests.join(" · "), begins, bounds];
    all.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("; ")
}

/// Describes the bounds of a check with discrete time.
fn time_bounds(pace: &TimedBounds) -> Vec<String> {
    let TimedBounds { tick, last_tick, max_delay_ticks, clock_rates, fallible_nodes, max_pauses } =
        pace;
    let mut parts = vec![format!("{last_tick} ticks of {tick}")];
    parts.push(match max_delay_ticks {
        0 => "messages within their tick".to_string(),
        max_delay_ticks => format!("messages {max_delay_ticks} late"),
    });
    let percent = |rate: &u32| Percent(*rate).to_string();
    for (code, clock_rates) in *clock_rates {
        let clock_rates: Vec<String> = clock_rates.iter().map(percent).collect();
        parts.push(format!("the clock of {code} at {}", clock_rates.join(" or ")));
    }
    if *max_pauses > 0 {
        parts.push(format!("{max_pauses} pause{}", if *max_pauses == 1 { "" } else { "s" }));
    }
    if !fallible_nodes.is_empty() {
        parts.push(format!("only {} fails", fallible_nodes.join(", ")));
    }
    parts
}

fn result(
    headlines: &Headlines,
    check: &Check,
    checked: &CheckProgress,
    session: &Session,
) -> Html {
    let others = session.settings().differing_settings(check.params);
    let headline = |text: &str| match &others {
        Some(others) => format!("Not your settings. With {others}, {text}"),
        None => capitalize(text),
    };
    let states = format_number(Some(f64::from(checked.states)));
    match &checked.found {
        None => html! { <p class="soft">{ format!("{states} states so far …") }</p> },
        Some(CheckResult::Holds) => html! {
            <p class={classes!("pinned", others.is_none().then_some("good"))} data-test="proved">
                <b>{ headline(&headlines.held) }{ ". " }</b>
                { format!("The search covered all {states} states, up to {} moves deep.",
                    checked.depth) }
                { " " }{ &headlines.settings }
            </p>
        },
        Some(CheckResult::TooMany) => html! {
            <p class="pinned">
                <b>{ headline(&headlines.held) }{ ". " }</b>
                { format!("The search stopped after {states} states, and there are more.") }
                { " " }{ &headlines.settings }
            </p>
        },
        Some(CheckResult::Broken(counterexample)) => {
            broken(&headline(&headlines.broken), check, counterexample)
        }
    }
}

fn broken(headline: &str, check: &Check, counterexample: &Counterexample) -> Html {
    let Counterexample { why, moves, run } = counterexample;
    let given = check.bounds.opening_moves.len();
    let (count, then) = (moves.len() - given, if given > 0 { " more" } else { "" });
    let list = |moves: &[String]| {
        html! {
            <ol class="moves">{ for moves.iter().map(|step| html! { <li>{ prose(step) }</li> }) }
            </ol>
        }
    };
    let noun = if count == 1 { "move" } else { "moves" };
    html! {
        <>
            <p class="pinned bad" data-test="refuted">
                <b>{ headline }{ ". " }</b>{ prose(&capitalize(why)) }
                { format!(". The shortest such run takes {count}{then} {noun}.") }
            </p>
            if given > 0 {
                <details>
                    <summary>{ "The moves that are given" }</summary>
                    { list(&moves[..given]) }
                </details>
                <p class="hint">{ "After them:" }</p>
            }
            { list(&moves[given..]) }
            if let Some((link, event)) = run {
                <OpenRun link={link.clone()} event={*event} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct OpenRunProps {
    link: Link,
    /// The event at which the guarantee breaks.
    event: u32,
}

/// The links to a counterexample. They uncover the scene, which the proofs hide.
#[component]
fn OpenRun(OpenRunProps { link, event }: &OpenRunProps) -> Html {
    let drawer = use_drawer();
    let uncover = move |_: MouseEvent| drawer.iter().for_each(|it| it.dispatch(Change::MoveOn));
    let at_violation = Link { cursor_event: Some(event.to_string()), ..link.clone() };
    html! {
        <p class="row">
            <a class="button small" data-test="counterexample" href={href(link)}
                onclick={uncover.clone()}>{ "Open this run" }</a>
            <a class="button small" href={href(&at_violation)} onclick={uncover}>
                { "Where it breaks" }</a>
        </p>
    }
}
