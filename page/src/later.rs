//! What a visit does not begin with. In a released page it is a part of the program of its own
//! (xtask/split), which comes as soon as the run is there (static/boot.js).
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

/// How static/boot.js calls it.
pub const NAME: &str = "later";

/// Something that may come later.
#[derive(Clone, PartialEq)]
pub enum Part {
    /// The page that is read at this address, or the way in.
    Read(Begin, Link),
    /// The end of the story.
    Closing(Panel),
    /// The exercises of the pattern.
    Exercises(Panel),
    /// The exercise that is being solved.
    Solve(Panel),
    /// Parameters, network, and what is done to the cluster.
    Settings(Panel),
    /// What must hold.
    Guarantees(Panel),
    /// The state of a node.
    State(Panel),
    /// The tree of a run, such as the plan of a query.
    Tree(Panel),
    /// More than one run.
    Measure(Panel),
    /// What can be done to what is selected on the stage.
    Toolbar(Panel, Side, Option<(f64, f64)>, Callback<()>),
    /// What the diagram says of a selected event, or of a cut.
    Findings(Panel),
    /// What stands below the story at the last event.
    End(Panel),
    /// The list of experiments.
    Experiments(Panel),
    /// What comes of the rules that are switched off.
    Without(Panel),
    /// What the keys do.
    Keys,
    /// Nothing to see: how far the reader has come is kept.
    Progress(Rc<Session>),
    /// What only paper shows.
    Paper(Panel),
    /// Links, pictures, and what is prepared for others.
    Share(Panel),
    /// The log of another system: a part of the program of its own (page/src/logs).
    Log(Begin),
    /// Saving such a log.
    SaveLog(Logged),
}

impl Part {
    /// How static/boot.js calls what has to be there for it.
    fn name(&self) -> &'static str {
        if let Part::Log(_) = self { logs::NAME } else { NAME }
    }
}

/// The only way there: nothing else leads from here to what is drawn.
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

/// The properties of what may come later.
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

/// Draws the part as soon as it can be drawn.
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
    // The stage has no room for words, so they float above the page.
    let class = classes!("later", matches!(part, Part::Toolbar(..)).then_some("coming"));
    match (*standing, part) {
        (Standing::Here, Part::Log(begin)) => logs::draw(begin),
        (Standing::Here, part) => draw(part),
        // Nobody has asked for these.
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

/// A part of a pattern's page that may come later.
pub fn later(part: fn(Panel) -> Part, panel: &Panel) -> Html {
    html! { <Later part={part(panel.clone())} /> }
}
