//! The ids of the pseudocode's lines, and the rule that the learner can switch off.

use crate::checks::guarantees::FORWARD;
use lesson::{Rule, lines};
use pieces::rule;

lines! {
    pub enum Line { Send = "send", IgnoreOld = "ignore-old", Show = "show", }
}

/// The empty query is the default run, which breaks the guarantee once the rule is off.
pub static RULES: [Rule; 1] =
    [rule("ignore-old", FORWARD, "A slow update can arrive after a newer one.", "")];
