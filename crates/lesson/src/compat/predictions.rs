//! Adds the released `Beat::predict` to the parts of the built-in patterns. The recorder asks the
//! questions of their `Narration` instead, so the release page leaves these predictions out.

use crate::lesson::Beat;
use crate::sim::Protocol;

/// Passes each part through `add`. In the release page, which alone has the feature `chunks`, it
/// returns the parts unchanged, so that the linker drops `add` and everything that it refers to.
pub fn add_predictions<P: Protocol>(
    beats: Vec<Beat<P>>,
    add: impl Fn(Beat<P>) -> Beat<P>,
) -> Vec<Beat<P>> {
    if cfg!(feature = "chunks") { beats } else { beats.into_iter().map(add).collect() }
}
