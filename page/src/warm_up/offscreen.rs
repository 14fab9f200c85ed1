//! Draws the scene, the settings and the card of a rehearsed change outside the document.
//!
//! Only a layout loads fonts. For that, a copy enters the stage and leaves it within one task,
//! so it is never painted, read aloud or translated.

use crate::browser::{find, window};
use crate::lazy::trade_off;
use crate::panel::{Panel, anchored};
use crate::stage::TEXT_PX;
use crate::stage::animation::Animation;
use crate::stage::key_settings::key_settings;
use crate::stage::scene::{Fitted, handles, rooms};
use crate::trade_offs::Part;
use session::Session;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// Covers the stage, so that text has the size that it would have there, and moves nothing else.
const LAYER_STYLE: &str = "position:absolute;inset:0;contain:strict;visibility:hidden";

/// The next thing to do for the current change.
enum Phase {
    Compose(Panel),
    Draw(Panel, Fitted),
    LayOut(Panel),
    Card(Panel),
}

pub struct Offscreen {
    host: Element,
    phase: Option<Phase>,
    /// The latest scene and settings. They stay, so that the next change patches them.
    drawing: Html,
    card: Option<Html>,
    /// The texts of scenes that have been laid out.
    known_texts: Vec<String>,
}

impl Offscreen {
    pub fn new() -> Offscreen {
        let document = window().document().expect("a page has a document");
        let host = document.create_element("div").expect("a valid tag");
        Offscreen {
            host,
            phase: None,
            drawing: Html::default(),
            card: None,
            known_texts: Vec::new(),
        }
    }

    /// Makes `session` the subject of the next steps.
    pub fn start(&mut self, session: Rc<Session>) {
        self.phase = Some(Phase::Compose(Panel { session, send: Callback::noop() }));
    }

    /// Takes one step. Returns `false` if there was none left.
    pub fn step(&mut self, stage: &Element) -> bool {
        let Some(phase) = self.phase.take() else { return false };
        match phase {
            Phase::Compose(panel) => {
                self.phase = compose(&panel.session, stage).map(|it| Phase::Draw(panel, it));
            }
            Phase::Draw(panel, fitted) => {
                self.drawing = draw(&panel, &fitted);
                self.phase = Some(Phase::LayOut(panel));
            }
            Phase::LayOut(panel) => {
                self.lay_out(self.host.first_element_child(), stage);
                self.phase = Some(Phase::Card(panel));
            }
            Phase::Card(panel) => self.card = Some(trade_off(Part::Card, &panel)),
        }
        true
    }

    /// Lays out a card that has just been rendered, and drops it before it starts its own runs,
    /// which take too long for a step. Returns whether there was one.
    pub fn finish_card(&mut self) -> bool {
        if self.card.take().is_none() {
            return false;
        }
        if let Some(stage) = find(".stage") {
            self.lay_out(self.host.last_element_child(), &stage);
        }
        true
    }

    /// Lays out a copy of `layer` on the stage.
    fn lay_out(&mut self, layer: Option<Element>, stage: &Element) {
        let Some(copy) = layer.and_then(|it| it.clone_node_with_deep(true).ok()) else { return };
        self.keep_new_texts(copy.unchecked_ref());
        let _ = stage.append_child(&copy);
        stage.get_bounding_client_rect();
        let _ = stage.remove_child(&copy);
    }

    /// Reduces the scene in `layer` to its new texts, because a whole one takes a frame to lay out.
    fn keep_new_texts(&mut self, layer: &Element) -> Option<()> {
        let scene = layer.query_selector(".scene").ok()??;
        let texts = scene.query_selector_all("text").ok()?;
        scene.set_text_content(None);
        for node in (0..texts.length()).filter_map(|index| texts.item(index)) {
            let text = node.text_content()?;
            if !self.known_texts.contains(&text) {
                self.known_texts.push(text);
                scene.append_child(&node).ok()?;
            }
        }
        Some(())
    }

    pub fn view(&self) -> Html {
        let content = html! {
            <>
                <div style={LAYER_STYLE}>{ self.drawing.clone() }</div>
                <div style={LAYER_STYLE}>{ for self.card.clone() }</div>
            </>
        };
        anchored(create_portal(content, self.host.clone()))
    }
}

fn compose(session: &Session, stage: &Element) -> Option<Fitted> {
    let size = (f64::from(stage.client_width()), f64::from(stage.client_height()));
    let scene =
        rooms(size, TEXT_PX).into_iter().find_map(|room| session.inspector().scene(room))?;
    // The drawer may cover the stage, which then has no size.
    Some(Fitted::new(scene.into(), size, TEXT_PX)).filter(|fitted| fitted.scale > 0.0)
}

fn draw(panel: &Panel, fitted: &Fitted) -> Html {
    let scene = &fitted.scene;
    html! {
        <>
            { key_settings(panel, scene.verdict_line.as_ref()) }
            <svg class="scene" viewBox={fitted.view_box()}>
                <Animation scene={scene.clone()} handles={handles(&panel.session, scene)}
                    position={(0, 0)} duration_ms={0.0} />
            </svg>
        </>
    }
}
