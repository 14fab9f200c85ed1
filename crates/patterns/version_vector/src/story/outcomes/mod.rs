//! The outcomes of any run: what the records end up showing, and what became of each request.

mod records;
mod requests;

use super::Run;
use crate::lesson::telling::Outcome;

/// Returns the outcomes with the most important first, because an ending may not tell them all.
pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = requests::missed(run);
    all.extend(requests::oversold(run));
    all.extend(records::lagging(run));
    all.push(records::stock(run));
    all.extend(records::false_conflict(run));
    all.extend(requests::handled(run));
    all
}
