//! The frame that Story, Free play and Exercises share. `static/frame.css` places its regions:
//!
//! ```text
//! ┌──────────────────────────────────────────────────────────────────┐
//! │ top bar: story, free play, exercises              present, share │
//! ├────────────┬─────────────────────────────────────────────────────┤
//! │ text       │ main settings                                       │
//! │ card       │ scene                                               │
//! │ verdict    │ drawer                                              │
//! │ back, next │ playback                                            │
//! └────────────┴─────────────────────────────────────────────────────┘
//! ```
//!
//! In a wide window, the tabs that are lists stand to the right of the scene (`drawer::Layout`). A
//! narrow screen stacks the same regions, and on a phone the drawer takes the text's place.
//!
//! State sets a class, and CSS does not search for it with `:has()`. A tab of the drawer lays
//! itself out with container queries.

use crate::drawer::{self, Drawer, shown_place};
use crate::lazy::trade_off;
use crate::panel::{Memo, Panel};
use crate::stage::{Props as Run, lanes_style};
use crate::trade_offs::Part;
use crate::widgets::node_picker::node_lists;
use yew::prelude::*;

/// The regions that differ between the modes.
pub struct Regions {
    /// The mode's classes.
    pub class: Classes,
    pub top: Html,
    /// The accessible name of the left column.
    pub label: &'static str,
    /// A scrolling `.column`, and the `.steps` below it.
    pub left: Html,
    /// The stage with its settings, and any bars below it.
    pub scene: Html,
    pub playback: Html,
}

/// Lays out a mode.
pub fn frame(run: &Run, drawer: &Drawer, regions: Regions) -> Html {
    let Regions { mut class, top, label, left, scene, playback } = regions;
    let (session, panel) = (&run.session, run.panel());
    let is_showing = session.settings().demonstration_spec().is_some();
    let place = shown_place(drawer, session).filter(|_| !is_showing);
    class.push("lab");
    class.push(is_showing.then_some("showing"));
    class.push(place.map(|_| drawer.layout().class()));
    html! {
        <div {class} data-drawer={place.map(|place| place.tab.id())} style={lanes_style(session)}
            data-test={session.live().map(|_| "free")}>
            { top }
            <aside class="left" aria-label={label}>{ left }</aside>
            if is_showing {
                { trade_off(Part::ShowMe, &panel) }
            } else {
                <main class="middle">{ scene }{ drawer::drawer(run, drawer) }{ playback }</main>
            }
            <Memo panel={panel.clone()} view={node_lists as fn(&Panel) -> Html} />
        </div>
    }
}
