//! The menu of a line that was drawn across the stage. It shows the two sides as the stage does:
//! side by side, or stacked for a horizontal line.

use super::menu_box::{MenuBox, Place};
use super::parts::{branch_note, list, note};
use crate::free_play::icons::{LEFT_ARROW, glyph, outline};
use crate::panel::Panel;
use crate::stage::choices::{Effect, perform};
use crate::stage::partition_gesture::CutLine;
use crate::stage::scene::Fitted;
use lesson::draw::Rect;
use lesson::kit::words::english_list;
use lesson::live::{ActionStyle, AnyIntervention};
use lesson::run::Trace;
use sim::NodeId;
use view::ring::overlay::PanelPosition;
use yew::prelude::*;

/// Maximum number of lines that list one side.
const NAMES_MAX: usize = 4;
/// The width of the strip along the line that the menu leaves free, in the scene's units.
const LINE_WIDTH: f64 = 16.0;

#[derive(PartialEq)]
pub struct CutMenu {
    pub panel: Panel,
    pub effect: Effect,
    pub line: CutLine,
    /// The scene, if the stage shows one.
    pub fitted: Option<Fitted>,
    /// The edge of the stage to use without a scene.
    pub side: PanelPosition,
    pub set: UseStateSetter<Option<CutLine>>,
}

impl CutMenu {
    pub fn view(&self) -> Html {
        let session = &self.panel.session;
        let sides = self.sides_on_screen();
        let [first, second] = sides.map(|side| names(&session.trace, side));
        let label =
            format!("Split the network: {} from {}", english_list(&first), english_list(&second));
        // Both describe the same split, but an exercise may name the nodes that can be cut off.
        let [split, mirrored] = sides.map(|side| AnyIntervention::partition(side.iter().copied()));
        let split = if session.teaching().budget_allows(&split) { split } else { mirrored };
        let set = self.set.clone();
        html! {
            <MenuBox place={self.place()} side={self.side} title="Split the network" {label}
                test_id="knife" close={Callback::from(move |()| set.set(None))}
                class={classes!(self.is_horizontal().then_some("stacked"))}>
                { branch_note(session, self.effect) }
                <div class="menu-sides">{ side(first) }{ self.crack() }{ side(second) }</div>
                if session.teaching().offers_verb("split") {
                    <button class="button primary menu-split" data-test="knife-split"
                        onclick={self.on(split)}>{ glyph(ActionStyle::NetworkFault) }{ "Split" }
                            </button>
                }
                if session.teaching().offers_verb("cut") { { self.one_way_cuts() } }
            </MenuBox>
        }
    }

    fn is_horizontal(&self) -> bool {
        let CutLine { from, to, .. } = self.line;
        (to.x - from.x).abs() > (to.y - from.y).abs()
    }

    /// Returns the left or upper side first. The line has them as seen along its direction.
    fn sides_on_screen(&self) -> [&[NodeId]; 2] {
        let CutLine { from, to, sides: (left, right), .. } = &self.line;
        let is_mirrored = if self.is_horizontal() { to.x < from.x } else { to.y > from.y };
        if is_mirrored { [right, left] } else { [left, right] }
    }

    fn place(&self) -> Option<Place> {
        let fitted = self.fitted.clone()?;
        let [from, to] = [self.line.from, self.line.to]
            .map(|end| Rect::around(fitted.frame.at(end.x, end.y), LINE_WIDTH, LINE_WIDTH));
        Some(Place::Beside(fitted, from.union(to)))
    }

    fn on(&self, intervention: AnyIntervention) -> Callback<MouseEvent> {
        let (panel, effect, set) = (self.panel.clone(), self.effect, self.set.clone());
        Callback::from(move |_| {
            set.set(None);
            perform(&panel, effect, &intervention, None);
        })
    }

    fn crack(&self) -> Html {
        let d = if self.is_horizontal() {
            "M0 2l1 8 1-8 1 8 1-8 1 8 1-8 1 8 1-8 1 8 1-8 1 8 1-8"
        } else {
            "M9 0L3 2l6 2-6 2 6 2-6 2 6 2"
        };
        html! {
            <svg viewBox="0 0 12 12" preserveAspectRatio="none" aria-hidden="true">
                <path {d} /></svg>
        }
    }

    fn one_way_cuts(&self) -> Html {
        let [first, second] = self.sides_on_screen();
        let [there, back] = if self.is_horizontal() {
            ["From top to bottom", "From bottom to top"]
        } else {
            ["From left to right", "From right to left"]
        };
        let line = |label: &str, test_id: &'static str, sign: Html, sides: [&[NodeId]; 2]| {
            let [from, to] =
                sides.map(|side| english_list(&names(&self.panel.session.trace, side)));
            html! {
                <button class="choice" data-test={test_id}
                    aria-label={format!("{label}: messages from {from} to {to} are lost")}
                    onclick={self.on(AnyIntervention::cut_connections(
                        sides[0].to_vec(),
                        sides[1].to_vec(),
                    ))}>
                    { sign }{ label }</button>
            }
        };
        let has_split = self.panel.session.teaching().offers_verb("split");
        list(vec![
            note(if has_split { "Or lose messages one way" } else { "Lose messages one way" }),
            line(there, "knife-there", glyph(ActionStyle::Request), [first, second]),
            line(back, "knife-back", outline(LEFT_ARROW), [second, first]),
        ])
    }
}

fn side(names: Vec<String>) -> Html {
    html! { <ul>{ for names.into_iter().map(|name| html! { <li>{ name }</li> }) }</ul> }
}

/// Returns the names of `nodes`. A long list ends with the number of the others.
fn names(trace: &Trace, nodes: &[NodeId]) -> Vec<String> {
    let mut all: Vec<String> = nodes.iter().map(|node| trace.name(*node).to_string()).collect();
    if all.len() > NAMES_MAX {
        all.truncate(NAMES_MAX - 1);
        all.push(format!("{} more", nodes.len() - all.len()));
    }
    all
}
