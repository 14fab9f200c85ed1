//! The experiment: a prepared run without the rule.

use pieces::{Experiment, Experiments};

pub const EXPERIMENTS: Experiments = pieces::experiments![Experiment::mistake(
    "goes-back",
    "A screen goes back",
    "Watch Screen A.",
    "off=ignore-old"
)];
