//! The buttons of an exercise's action bar: one for each kind of intervention that it allows.

use lesson::live::{ActionStyle, Button};
use session::Session;
use session::controls::{self, ControlChoice, InterventionControl, MessageFilter};

/// A button of the bar.
pub struct Offer {
    pub control: InterventionControl,
    /// Its look. It has no action.
    pub button: Button,
    /// The ways to use it. Without any, it is disabled.
    pub picks: Vec<ControlChoice>,
}

impl Offer {
    /// Returns the pick that needs no list, because it is the only one and leads to a node's menu.
    pub fn only_menu(&self) -> Option<&ControlChoice> {
        let has_form = matches!(
            self.control,
            InterventionControl::Command(_)
                | InterventionControl::Clock
                | InterventionControl::Disk
        );
        self.picks
            .first()
            .filter(|only| has_form && self.picks.len() == 1 && only.intervention.is_none())
    }
}

/// Returns the buttons that the exercise allows. `usual` is the action bar of free play.
pub fn offers(session: &Session, usual: &[Button]) -> Vec<Offer> {
    let offer = |control: InterventionControl| {
        let picks = controls::choices(session, control, MessageFilter::default());
        let (label, style) = look(control, usual);
        let button = Button::new(control.verb().unwrap_or("repair"), label.to_string(), style);
        let detail = detail(session, control, &picks).to_string();
        Offer { control, button: Button { subtext: detail, ..button }, picks }
    };
    controls::allowed_controls(session).into_iter().map(offer).collect()
}

fn look(control: InterventionControl, usual: &[Button]) -> (&str, ActionStyle) {
    match control {
        InterventionControl::Command(spec) => {
            let does_it = |it: &&Button| {
                it.action.as_ref().is_some_and(|intervention| intervention.verb() == spec.verb)
            };
            let same = usual.iter().find(does_it);
            // The usual label may name the preset arguments.
            let label = same.filter(|_| spec.args.is_empty()).map_or(spec.label, |it| &*it.label);
            (label, same.map_or(ActionStyle::Request, |it| it.style))
        }
        InterventionControl::Crash => ("Crash a node", ActionStyle::Crash),
        InterventionControl::Pause => ("Pause a node", ActionStyle::Pause),
        InterventionControl::Split => ("Split the network", ActionStyle::NetworkFault),
        InterventionControl::Cut => ("Cut a connection", ActionStyle::NetworkFault),
        InterventionControl::Clock => ("Change a clock", ActionStyle::Pause),
        InterventionControl::Disk => ("Change a disk", ActionStyle::Pause),
        InterventionControl::Drop => ("Drop a message", ActionStyle::Crash),
        InterventionControl::Duplicate => ("Duplicate a message", ActionStyle::NetworkFault),
        InterventionControl::Hold => ("Hold a message", ActionStyle::Pause),
        InterventionControl::Delay => ("Delay a message", ActionStyle::Pause),
        InterventionControl::Repair => ("Repair", ActionStyle::Repair),
    }
}

/// Returns the button's second line.
fn detail<'p>(
    session: &Session,
    control: InterventionControl,
    picks: &'p [ControlChoice],
) -> &'p str {
    match (control, picks) {
        (InterventionControl::Repair, []) if session.link.interventions.is_empty() => {
            "add a fault first"
        }
        (_, [])
            if control.verb().is_some_and(|verb| !session.teaching().budget_allows_verb(verb)) =>
        {
            "none left"
        }
        (_, []) => "not at this moment",
        (InterventionControl::Split, _) => "choose the sides",
        (InterventionControl::Cut, _) => "choose a direction",
        _ if control.message_fault().is_some() => "choose a message",
        (_, [only]) => &only.label,
        (InterventionControl::Command(_), _) => "choose where",
        (InterventionControl::Repair, _) => "choose what",
        _ => "choose a node",
    }
}
