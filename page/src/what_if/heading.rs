//! One line of the card's heading: a fault, a request or a rule, with its icon.

use crate::free_play::icons::{CLOCK, COPY, DISK, FORBIDDEN, glyph, outline};
use crate::text::capitalize;
use crate::widgets::icon::icon;
use lesson::live::Style;
use lesson::run::fault_kinds::FaultKind;
use session::Session;
use session::what_if::{Heading, Mark};
use yew::prelude::*;

pub fn heading(session: &Session, Heading { mark, text, repaired }: &Heading) -> Html {
    let repaired = repaired.filter(|repaired| repaired.event <= session.cursor);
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
fn sign(mark: Mark) -> (&'static str, Html) {
    let fault = match mark {
        Mark::Request => return ("is-request", glyph(Style::Request)),
        Mark::Fault(
            FaultKind::Restart | FaultKind::Resume | FaultKind::Repair | FaultKind::Delivery,
        ) => return ("is-repair", glyph(Style::Repair)),
        Mark::Rule => outline(FORBIDDEN),
        Mark::FaultCommand | Mark::Fault(FaultKind::Crash) => glyph(Style::Crash),
        Mark::Fault(FaultKind::Pause | FaultKind::Delay) => glyph(Style::Pause),
        Mark::Fault(FaultKind::Split | FaultKind::Cut) => glyph(Style::Split),
        Mark::Fault(FaultKind::Clock) => outline(CLOCK),
        Mark::Fault(FaultKind::Disk) => outline(DISK),
        Mark::Fault(FaultKind::Loss) => icon("cross"),
        Mark::Fault(FaultKind::Duplicate) => outline(COPY),
    };
    ("is-fault", fault)
}
