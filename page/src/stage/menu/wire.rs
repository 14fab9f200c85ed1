//! The menu of a connection in a story's scene. It cuts or reconnects it, and has the pattern's own
//! command for it.

use super::menu_box::{MenuBox, Place};
use super::parts::{list, note};
use crate::by_address::ByAddress;
use crate::free_play::icons::{glyph, tone};
use crate::panel::Panel;
use crate::stage::choices::{Effect, perform};
use crate::stage::effects::apply;
use crate::stage::scene::Fitted;
use lesson::draw::Rect;
use lesson::live::{ActionStyle, AnyIntervention, ClickEffect};
use lesson::run::Trace;
use session::Session;
use sim::NodeId;
use view::ring::overlay::PanelPosition;
use yew::prelude::*;

/// A connection that the user has clicked.
#[derive(Clone, PartialEq)]
pub struct Wire {
    /// The run and the event at which it was clicked.
    pub moment: (ByAddress<Trace>, u32),
    pub ends: [NodeId; 2],
    /// Its bounds in the scene.
    pub bounds: Rect,
    /// The effect that a click on it has in free play.
    pub command: Option<ClickEffect>,
}

impl Wire {
    /// Whether `session` still shows the moment of the click.
    pub fn belongs_to(&self, session: &Session) -> bool {
        self.moment == (ByAddress(session.trace.clone()), session.cursor())
    }
}

#[derive(PartialEq)]
pub struct WireMenu {
    pub panel: Panel,
    pub effect: Effect,
    pub wire: Wire,
    pub fitted: Fitted,
    pub set: UseStateSetter<Option<Wire>>,
}

impl WireMenu {
    pub fn view(&self) -> Html {
        let session = &self.panel.session;
        let [one, other] = self.wire.ends.map(|node| session.trace.name(node));
        let subtitle = format!("{one} and {other}");
        let toggle = session.acting().wire_toggle(self.wire.ends);
        let (label, style) = match toggle[..] {
            [AnyIntervention::Heal] => ("Reconnect", ActionStyle::Repair),
            _ => ("Cut", ActionStyle::NetworkFault),
        };
        let on_toggle = self.on(move |panel, effect| {
            toggle.iter().for_each(|intervention| perform(panel, effect, intervention, None));
        });
        let place =
            Place::Beside(self.fitted.clone(), Rect::around(self.wire.bounds.center(), 24.0, 24.0));
        let set = self.set.clone();
        html! {
            <MenuBox {place} side={PanelPosition::Top} title="Connection" test_id="wire"
                label={format!("Connection between {subtitle}")} {subtitle}
                close={Callback::from(move |()| set.set(None))}>
                <div class="menu-tiles">
                    <button class={classes!("choice", "whole", tone(style))} data-test="wire-toggle"
                        onclick={on_toggle}>{ glyph(style) }{ label }</button>
                </div>
                { for self.wire.command.clone().map(|command| self.command(command)) }
            </MenuBox>
        }
    }

    fn command(&self, command: ClickEffect) -> Html {
        let session = &self.panel.session;
        let label = command.label(&session.trace).to_string();
        let branches = matches!(&command, ClickEffect::Intervention(_, intervention)
            if self.effect.of(session, intervention) == Effect::Branch);
        let onclick = self.on(move |panel, effect| apply(panel, effect, &command));
        let mut lines = Vec::from_iter(branches.then(|| note("This continues in Free play")));
        lines.push(
            html! { <button class="choice" data-test="own-choice" {onclick}>{ label }</button> },
        );
        list(lines)
    }

    /// Returns the handler that closes the menu, and then acts.
    fn on(&self, act: impl Fn(&Panel, Effect) + 'static) -> Callback<MouseEvent> {
        let (panel, effect, set) = (self.panel.clone(), self.effect, self.set.clone());
        Callback::from(move |_| {
            set.set(None);
            act(&panel, effect);
        })
    }
}
