//! The buttons of an exercise's action bar: one for each kind of intervention that it allows.

use lesson::live::{Button, Style};
use session::Session;
use session::controls::{self, Control, Filter, Pick};

/// A button of the bar.
pub struct Offer {
    pub control: Control,
    /// Its look. It has no action.
    pub button: Button,
    /// The ways to use it. Without any, it is disabled.
    pub picks: Vec<Pick>,
}

impl Offer {
    /// Returns the pick that needs no list, because it is the only one and leads to a node's menu.
    pub fn only_menu(&self) -> Option<&Pick> {
        let has_form = matches!(self.control, Control::Command(_) | Control::Clock | Control::Disk);
        self.picks
            .first()
            .filter(|only| has_form && self.picks.len() == 1 && only.intervention.is_none())
    }
}

/// Returns the buttons that the exercise allows. `usual` is the action bar of free play.
pub fn offers(session: &Session, usual: &[Button]) -> Vec<Offer> {
    let offer = |control: Control| {
        let picks = controls::picks(session, control, Filter::default());
        let (label, style) = look(control, usual);
        let button = Button::new(control.verb().unwrap_or("repair"), label.to_string(), style);
        let detail = detail(session, control, &picks).to_string();
        Offer { control, button: Button { detail, ..button }, picks }
    };
    controls::allowed(session).into_iter().map(offer).collect()
}

fn look(control: Control, usual: &[Button]) -> (&str, Style) {
    match control {
        Control::Command(spec) => {
            let does_it = |it: &&Button| {
                it.action.as_ref().is_some_and(|intervention| intervention.verb() == spec.verb)
            };
            let same = usual.iter().find(does_it);
            // The usual label may name the preset arguments.
            let label = same.filter(|_| spec.args.is_empty()).map_or(spec.label, |it| &*it.label);
            (label, same.map_or(Style::Request, |it| it.style))
        }
        Control::Crash => ("Crash a node", Style::Crash),
        Control::Pause => ("Pause a node", Style::Pause),
        Control::Split => ("Split the network", Style::Split),
        Control::Cut => ("Cut a connection", Style::Split),
        Control::Clock => ("Change a clock", Style::Pause),
        Control::Disk => ("Change a disk", Style::Pause),
        Control::Drop => ("Drop a message", Style::Crash),
        Control::Duplicate => ("Duplicate a message", Style::Split),
        Control::Hold => ("Hold a message", Style::Pause),
        Control::Delay => ("Delay a message", Style::Pause),
        Control::Repair => ("Repair", Style::Repair),
    }
}

/// Returns the button's second line.
fn detail<'p>(session: &Session, control: Control, picks: &'p [Pick]) -> &'p str {
    match (control, picks) {
        (Control::Repair, []) if session.link.interventions.is_empty() => "add a fault first",
        (_, []) if control.verb().is_some_and(|verb| !session.has_room_for(verb)) => "none left",
        (_, []) => "not at this moment",
        (Control::Split, _) => "choose the sides",
        (Control::Cut, _) => "choose a direction",
        _ if control.message_fault().is_some() => "choose a message",
        (_, [only]) => &only.label,
        (Control::Command(_), _) => "choose where",
        (Control::Repair, _) => "choose what",
        _ => "choose a node",
    }
}
