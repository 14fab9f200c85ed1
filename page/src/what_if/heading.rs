//! One line of the card's heading: a fault, a request or a rule, with its icon.

use crate::free_play::icons::{CLOCK, COPY, DISK, FORBIDDEN, glyph, outline};
use crate::text::capitalize;
use crate::widgets::icon::icon;
use lesson::live::ActionStyle;
use lesson::run::fault_kinds::FaultKind;
use session::Session;
use session::what_if::{ChangeHeading, ChangeIcon};
use yew::prelude::*;

pub fn heading(
    session: &Session,
    ChangeHeading { icon: mark, text, repair: repaired }: &ChangeHeading,
) -> Html {
    let repaired = repaired.filter(|repaired| repaired.event <= session.cursor());
    let (class, sign) = sign(*mark);
    html! {
        <li {class} data-test="fault-heading">
            { sign }
            <span>
                { capitalize(text) }
                if let Some(repaired) = repaired {
                    { " " }<small data-test="repaired">{ repaired.label }</small>
                }
            </span>
        </li>
    }
}

/// Returns the CSS class and the icon of `mark`.
fn sign(mark: ChangeIcon) -> (&'static str, Html) {
    let fault = match mark {
        ChangeIcon::Request => return ("is-request", glyph(ActionStyle::Request)),
        ChangeIcon::Fault(
            FaultKind::Restart
            | FaultKind::Resume
            | FaultKind::Repair
            | FaultKind::ImmediateDelivery,
        ) => return ("is-repair", glyph(ActionStyle::Repair)),
        ChangeIcon::RuleOff => outline(FORBIDDEN),
        ChangeIcon::FaultCommand | ChangeIcon::Fault(FaultKind::Crash) => glyph(ActionStyle::Crash),
        ChangeIcon::Fault(FaultKind::Pause | FaultKind::Delay) => glyph(ActionStyle::Pause),
        ChangeIcon::Fault(FaultKind::Partition | FaultKind::CutConnections) => {
            glyph(ActionStyle::NetworkFault)
        }
        ChangeIcon::Fault(FaultKind::Clock) => outline(CLOCK),
        ChangeIcon::Fault(FaultKind::Disk) => outline(DISK),
        ChangeIcon::Fault(FaultKind::Loss) => icon("cross"),
        ChangeIcon::Fault(FaultKind::Duplicate) => outline(COPY),
    };
    ("is-fault", fault)
}
