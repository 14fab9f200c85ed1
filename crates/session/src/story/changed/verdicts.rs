//! Compares the broken guarantees of two runs. A change can break a guarantee although all people
//! get the same results, and is then not harmless.

use crate::run::Trace;
use crate::run::trace::{PropertyStatus, Verdict};

/// Names the most important guarantee that only `ours` breaks, or else one that only `theirs`
/// breaks, which is the run without `change`. Returns `None` if both break the same ones.
pub(super) fn difference(ours: &Trace, theirs: &Trace, change: &str) -> Option<String> {
    if let Some(Verdict { title, .. }) = broken_only_in(ours, theirs) {
        return Some(format!("With {change}, the run breaks the guarantee “{title}”."));
    }
    let Verdict { title, .. } = broken_only_in(theirs, ours)?;
    Some(format!("Only the run without {change} breaks the guarantee “{title}”."))
}

fn broken_only_in<'t>(ours: &'t Trace, theirs: &Trace) -> Option<&'t Verdict> {
    let is_new = |verdict: &&Verdict| broken(theirs).all(|other| other.name != verdict.name);
    ours.statements().most_important(broken(ours).filter(is_new))
}

fn broken(trace: &Trace) -> impl Iterator<Item = &Verdict> {
    trace.verdicts.iter().filter(|verdict| matches!(verdict.standing, PropertyStatus::Broken(..)))
}
