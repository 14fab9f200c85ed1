//! The texts that a chapter shows when the reader switches off a rule.

use crate::lesson::telling::RuleOff;

pub(crate) static RULES_OFF: &[RuleOff] = &[];
