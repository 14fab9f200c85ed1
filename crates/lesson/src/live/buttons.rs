//! The buttons of the action bar, and the effects of clicks on the scene.

use crate::draw::Color;
use crate::kit::words::listed;
use crate::link::intervention::AnyIntervention;
use crate::run::trace::{NodeInfo, Trace};
use sim::time::NodeId;
use std::borrow::Cow;

/// The look of a button or of a feed entry: its color and its icon.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Style {
    /// A request that sends or changes something.
    Request,
    /// A request that only reads.
    Read,
    /// A fault of a node.
    Crash,
    /// A pause or a slowdown.
    Pause,
    /// A fault of the network.
    Split,
    /// A repair.
    Repair,
    /// The start of the run, or a switch.
    Notice,
    /// Something that went wrong.
    Incident,
}

/// A button of the action bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    /// A stable id.
    pub id: &'static str,
    /// The first line.
    pub label: Cow<'static, str>,
    /// The second line: the target, or the reason why there is none.
    pub detail: String,
    /// The look.
    pub style: Style,
    /// The intervention. `None` disables the button.
    pub action: Option<AnyIntervention>,
    /// The node in whose row of the bar it stands, and that node's color.
    pub row: Option<(NodeId, Color)>,
}

impl Button {
    /// Creates a button. Follow this with [`does`](Self::does) or
    /// [`unavailable`](Self::unavailable).
    pub fn new(id: &'static str, label: impl Into<Cow<'static, str>>, style: Style) -> Button {
        Button { id, label: label.into(), detail: String::new(), style, action: None, row: None }
    }

    /// Sets the intervention, and the line that names its target.
    pub fn does(self, action: AnyIntervention, target: impl Into<String>) -> Button {
        Button { action: Some(action), detail: target.into(), ..self }
    }

    /// Disables the button, and says why.
    pub fn unavailable(self, why: impl Into<String>) -> Button {
        Button { action: None, detail: why.into(), ..self }
    }
}

/// The effect of a click on an item of the scene.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Click {
    /// Makes an intervention at once. The fields are its tooltip and the intervention.
    Intervention(String, AnyIntervention),
    /// Changes a setting. The fields are the tooltip, the setting's name and its new value.
    Set(String, &'static str, &'static str),
    /// Opens the menu of this node.
    Menu(NodeId),
    /// Rewinds free play. The fields are the tooltip and the event.
    Rewind(String, u32),
    /// Gives the scene a cue until the next action. The fields are the tooltip and the cue.
    Cue(String, &'static str),
    /// Shows the rows of an operator. The fields are the tooltip, the node beside which they
    /// appear, and the operator's index in the [`Tree`](crate::lesson::tree::Tree).
    Rows(String, NodeId, usize),
    /// Leads to a setting's slider, and a drag [sets it](super::Play::slide). The fields are the
    /// tooltip and the setting's name.
    Slide(String, &'static str),
}

impl Click {
    /// Returns the tooltip, which is also the label in a menu. A menu is named after its node.
    pub fn label<'a>(&'a self, trace: &'a Trace) -> &'a str {
        match self {
            Click::Intervention(label, _)
            | Click::Set(label, ..)
            | Click::Rewind(label, _)
            | Click::Cue(label, _)
            | Click::Rows(label, ..)
            | Click::Slide(label, _) => label,
            Click::Menu(node) => trace.name(*node),
        }
    }
}

/// Returns the nodes of one kind, with their ids.
pub fn nodes_of_kind<'t>(
    trace: &'t Trace,
    kind: &'static str,
) -> impl Iterator<Item = (NodeId, &'t NodeInfo)> {
    (0..).map(NodeId).zip(&trace.cast).filter(move |(_, info)| info.kind == kind)
}

/// Sets `button` to cut off `nodes` from all others.
pub fn split_off(button: Button, trace: &Trace, nodes: &[NodeId]) -> Button {
    let codes: Vec<&str> = nodes.iter().map(|id| trace.cast[id.index()].code.as_str()).collect();
    button
        .does(AnyIntervention::split(nodes.iter().copied()), format!("cut off {}", listed(&codes)))
}
