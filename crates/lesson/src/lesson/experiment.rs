//! Defines `Experiment`, a prepared run with a title.
//!
//! An experiment either demonstrates a claim (a numbered statement about the pattern), or shows
//! what fails when a rule of the algorithm is left out.

use crate::link::Link;

/// The `at` value (`at=setup`) that opens an experiment just before it starts to differ from the
/// default run.
pub const AT_SETUP: &str = "setup";

/// The purpose of an experiment.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ExperimentPurpose {
    /// It demonstrates the claim with this number, from 1.
    Claim(u8),
    /// It shows what fails when a rule is left out.
    Mistake,
}

/// A prepared run. It has a stable id, a title, a hint about what to watch, and a link query.
#[derive(Copy, Clone, Debug)]
pub struct Experiment {
    /// The stable id, by which links, topics and tests name the experiment.
    pub id: &'static str,
    /// The experiment's purpose.
    pub purpose: ExperimentPurpose,
    /// The title, as a question or a statement.
    pub title: &'static str,
    /// A hint about what to watch for.
    pub watch: &'static str,
    /// The link without the pattern's name: `r=1&w=1`.
    pub query: &'static str,
}

impl Experiment {
    /// Returns the link that opens this experiment just before it starts to differ from the default
    /// run.
    pub fn opening_link(&self, pattern: &str) -> Link {
        let at = (!self.query.is_empty()).then(|| AT_SETUP.to_string());
        let link = Link::parse(&format!("{pattern}?{}", self.query));
        Link { cursor_event: link.cursor_event.clone().or(at), ..link }
    }

    /// Declares an experiment that demonstrates the pattern's claim with the number `claim`.
    pub const fn claim(
        claim: u8,
        id: &'static str,
        title: &'static str,
        watch: &'static str,
        query: &'static str,
    ) -> Experiment {
        Experiment { id, purpose: ExperimentPurpose::Claim(claim), title, watch, query }
    }

    /// Declares an experiment in which a rule is switched off, so that a guarantee breaks.
    pub const fn mistake(
        id: &'static str,
        title: &'static str,
        watch: &'static str,
        query: &'static str,
    ) -> Experiment {
        Experiment { id, purpose: ExperimentPurpose::Mistake, title, watch, query }
    }
}
