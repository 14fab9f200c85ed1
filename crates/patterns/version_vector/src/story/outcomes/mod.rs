//! The outcomes of any run: what became of each request, what the records end up showing, and
//! which faults remain.

mod records;
mod requests;
mod syncs;

use super::Run;
use lesson::telling::Outcome;
use requests::Request;
use sim::Span;

/// The shortest added wait that counts as a change.
const NOTICED: Span = Span::ms(100);

/// The most requests that are told one by one.
const LISTED_MAX: usize = 6;

/// Returns the outcomes with the most important first, because the card may not show them all.
pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let requests = Request::all(run);
    let mut all = Vec::new();
    let mut deliveries = Vec::new();
    if requests.len() > LISTED_MAX {
        all.push(requests::summary(run, &requests));
    } else {
        for request in &requests {
            let list = if request.delta > 0 { &mut deliveries } else { &mut all };
            list.push(request.outcome(run, &requests));
        }
    }
    all.push(records::stock(run, &requests));
    all.push(syncs::connections(run));
    all.append(&mut deliveries);
    all
}
