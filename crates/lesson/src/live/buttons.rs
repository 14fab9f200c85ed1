//! The buttons of the action bar, and the effects of clicks on the scene.

use crate::draw::Color;
use crate::kit::words::english_list;
use crate::link::intervention::AnyIntervention;
use crate::run::trace::Trace;
use sim::time::NodeId;
use std::borrow::Cow;

/// The look of a button or of a feed entry: its color and its icon.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ActionStyle {
    /// A request that sends or changes something.
    Request,
    /// A request that only reads.
    Read,
    /// A fault of a node.
    Crash,
    /// A pause or a slowdown.
    Pause,
    /// A fault of the network.
    NetworkFault,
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
    pub subtext: String,
    /// The look.
    pub style: ActionStyle,
    /// The intervention. `None` disables the button.
    pub action: Option<AnyIntervention>,
    /// The node in whose row of the bar it stands, and that node's color.
    pub node_row: Option<(NodeId, Color)>,
}

impl Button {
    /// Creates a button. Follow this with [`with_action`](Self::with_action) or
    /// [`unavailable`](Self::unavailable).
    pub fn new(
        id: &'static str,
        label: impl Into<Cow<'static, str>>,
        style: ActionStyle,
    ) -> Button {
        Button {
            id,
            label: label.into(),
            subtext: String::new(),
            style,
            action: None,
            node_row: None,
        }
    }

    /// Sets the intervention, and the line that names its target.
    pub fn with_action(self, action: AnyIntervention, target: impl Into<String>) -> Button {
        Button { action: Some(action), subtext: target.into(), ..self }
    }

    /// Disables the button, and says why.
    pub fn unavailable(self, why: impl Into<String>) -> Button {
        Button { action: None, subtext: why.into(), ..self }
    }
}

/// The effect of a click on an item of the scene.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClickEffect {
    /// Makes an intervention at once. The fields are its tooltip and the intervention.
    Intervention(String, AnyIntervention),
    /// Changes a setting. The fields are the tooltip, the setting's name and its new value.
    ChangeSetting(String, &'static str, &'static str),
    /// Opens the menu of this node.
    Menu(NodeId),
    /// Rewinds free play. The fields are the tooltip and the event.
    Rewind(String, u32),
    /// Gives the scene a cue until the next action. The fields are the tooltip and the cue.
    SetSceneCue(String, &'static str),
    /// Shows the rows of an operator. The fields are the tooltip, the node beside which they
    /// appear, and the operator's index in the [`Tree`](crate::lesson::tree::Tree).
    ShowOperatorRows(String, NodeId, usize),
    /// Leads to a setting's slider, and a drag [sets it](super::Play::dragged_value). The fields
    /// are the tooltip and the setting's name.
    DragSetting(String, &'static str),
}

impl ClickEffect {
    /// Returns the tooltip, which is also the label in a menu. A menu is named after its node.
    pub fn label<'a>(&'a self, trace: &'a Trace) -> &'a str {
        match self {
            ClickEffect::Intervention(label, _)
            | ClickEffect::ChangeSetting(label, ..)
            | ClickEffect::Rewind(label, _)
            | ClickEffect::SetSceneCue(label, _)
            | ClickEffect::ShowOperatorRows(label, ..)
            | ClickEffect::DragSetting(label, _) => label,
            ClickEffect::Menu(node) => trace.name(*node),
        }
    }
}

/// Sets `button` to cut off `nodes` from all others.
pub fn with_partition(button: Button, trace: &Trace, nodes: &[NodeId]) -> Button {
    let codes: Vec<&str> = nodes.iter().map(|id| trace.cast[id.index()].code.as_str()).collect();
    button.with_action(
        AnyIntervention::partition(nodes.iter().copied()),
        format!("cut off {}", english_list(&codes)),
    )
}
