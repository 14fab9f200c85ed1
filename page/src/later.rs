//! Lazily loaded views. In a release build they form their own wasm chunk (xtask/split), which
//! static/boot.js loads as soon as the first run is shown.
//!
//! ```text
//! Later ─▶ is it here? ─ yes ────────────────────▶ draw
//!              └ no ─▶ "Loading…" ─┬─ it comes ───▶┘
//!                                  └─ it does not ─▶ words, "Try again"
//! ```

use crate::Begin;
use crate::algorithm::tree::TreeOfRun;
use crate::algorithm::without::Without;
use crate::arrival::{is_here, when_there};
use crate::closing::Closing;
use crate::diagram::findings::findings;
use crate::exercise::list::of_pattern;
use crate::exercise::solve::Solve;
use crate::help;
use crate::home::Read;
use crate::logs;
use crate::logs::save::{Logged, SaveLog};
use crate::panel::{Panel, Steady};
use crate::panels::guarantees::guarantees;
use crate::panels::opened::{Measured, set, state};
use crate::panels::paper::Paper;
use crate::part::part;
use crate::progress::Came;
use crate::share::Share;
use crate::stage::toolbar::toolbar;
use crate::story::end;
use crate::story::experiments::experiments;
use patternscope::link::Link;
use patternscope::session::Session;
use patternscope::view::ring::overlay::Side;
use std::rc::Rc;
use yew::prelude::*;

/// The chunk's name in static/boot.js.
pub const NAME: &str = "later";

/// A lazily loaded view.
#[derive(Clone, PartialEq)]
pub enum Part {
    /// The guide page at this address, or the home page.
    Read(Begin, Link),
    /// The end of the story.
    Closing(Panel),
    /// The exercises of the pattern.
    Exercises(Panel),
    /// The exercise that is being solved.
    Solve(Panel),
    /// Parameters, network settings and interventions.
    Settings(Panel),
    /// The guarantees and their verdicts.
    Guarantees(Panel),
    /// The state of a node.
    State(Panel),
    /// The tree of a run, such as the plan of a query.
    Tree(Panel),
    /// Surveys, comparisons and model checks.
    Measure(Panel),
    /// The menu for the selection on the stage.
    Toolbar(Panel, Side, Option<(f64, f64)>, Callback<()>),
    /// The analysis of the selected event or the cut.
    Findings(Panel),
    /// The section below the story at the last event.
    End(Panel),
    /// The list of experiments.
    Experiments(Panel),
    /// The effect of switched-off rules.
    Without(Panel),
    /// The keyboard shortcuts.
    Keys,
    /// An invisible component that saves the reader's progress.
    Progress(Rc<Session>),
    /// Content that is only printed.
    Paper(Panel),
    /// The share dialog.
    Share(Panel),
    /// The log viewer, which is a separate chunk (page/src/logs).
    Log(Begin),
    /// The log viewer's export buttons.
    SaveLog(Logged),
}

impl Part {
    /// Returns the name of the chunk that this view needs.
    fn name(&self) -> &'static str {
        if let Part::Log(_) = self { logs::NAME } else { NAME }
    }
}

/// Renders a view. Nothing else in the main chunk may call these views, or they would move into it.
fn inside(part: &Part) -> Html {
    match part {
        Part::Read(begin, link) => html! { <Read begin={begin.clone()} link={link.clone()} /> },
        Part::Closing(panel) => html! { <Closing ..panel.clone() /> },
        Part::Exercises(panel) => of_pattern(panel),
        Part::Solve(panel) => html! { <Solve ..panel.clone() /> },
        Part::Settings(panel) => set(panel),
        Part::Guarantees(panel) => guarantees(panel),
        Part::State(panel) => state(panel),
        Part::Tree(panel) => html! { <TreeOfRun ..panel.clone() /> },
        Part::Measure(panel) => html! { <Measured ..panel.clone() /> },
        Part::Toolbar(panel, side, place, inspect) => toolbar(panel, *side, *place, inspect),
        Part::Findings(panel) => findings(panel),
        Part::End(panel) => end(panel),
        Part::Experiments(panel) => html! {
            <Steady panel={panel.clone()} part={experiments as fn(&Panel) -> Html} />
        },
        Part::Without(panel) => html! { <Without ..panel.clone() /> },
        Part::Keys => help::map(),
        Part::Progress(session) => html! { <Came session={session.clone()} /> },
        Part::Paper(panel) => html! { <Paper ..panel.clone() /> },
        Part::Share(panel) => html! { <Share ..panel.clone() /> },
        Part::SaveLog(log) => html! { <SaveLog ..log.clone() /> },
        Part::Log(_) => Html::default(),
    }
}

part!("later": fn draw(part: &Part) -> Html = inside);

#[derive(Properties, PartialEq)]
pub struct Props {
    pub part: Part,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Standing {
    Here,
    Awaited,
    Lost,
}

/// Renders a view once its chunk is loaded, and a placeholder until then.
#[component]
pub fn Later(Props { part }: &Props) -> Html {
    let name = part.name();
    let first = || if is_here(name) { Standing::Here } else { Standing::Awaited };
    let standing = use_state_eq(first);
    {
        let (now, standing) = (*standing, standing.setter());
        use_effect_with(now, move |now| {
            if *now == Standing::Awaited {
                when_there(name, move |came| {
                    standing.set(if came { Standing::Here } else { Standing::Lost });
                });
            }
        });
    }
    // The stage has no room for a placeholder, so it floats above the page.
    let class = classes!("later", matches!(part, Part::Toolbar(..)).then_some("coming"));
    match (*standing, part) {
        (Standing::Here, Part::Log(begin)) => logs::draw(begin),
        (Standing::Here, part) => draw(part),
        // The user has not asked for these, so they need no placeholder.
        (_, Part::Paper(_) | Part::Progress(_)) => html! {},
        (_, Part::Share(_)) => html! {
            <button class="button primary" disabled=true>{ "Share" }</button>
        },
        (Standing::Awaited, _) => html! {
            <p class={classes!(class, "soft")} role="status">{ "Loading…" }</p>
        },
        (Standing::Lost, _) => {
            let again = standing.setter();
            html! {
                <p {class} role="alert">
                    { "This part of the page did not arrive. " }
                    <button class="button small"
                        onclick={move |_: MouseEvent| again.set(Standing::Awaited)}>
                        { "Try again" }</button>
                </p>
            }
        }
    }
}

/// Renders a lazily loaded view that takes a panel.
pub fn later(part: fn(Panel) -> Part, panel: &Panel) -> Html {
    html! { <Later part={part(panel.clone())} /> }
}
