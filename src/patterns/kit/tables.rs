//! Constructors for the constant lists that every pattern declares: trade-offs, citations,
//! experiments, model checks and rules.
//!
//! This example declares one experiment, which demonstrates the pattern's claim number 1. Its id,
//! `two-down`, selects its wording from the phrases in `EXPERIMENTS`. The last argument is its
//! link, which skips the story's own interventions and crashes node D at 1 ms.
//!
//! ```text
//! const EXPERIMENT: Experiments = Experiments(EXPERIMENTS);
//! const PRESETS: &[Preset] = &[EXPERIMENT.claim(1, "two-down", "skip=all&do=1ms.crash.D")];
//! ```

use crate::lesson::phrase::{description_by_id, phrase_by_id};
use crate::lesson::{
    AlternateAnswer, Bounds, Check, Citation, Expected, Phrase, Preset, Rule, Shows, TradeOff,
};

/// Creates an advantage of a pattern, with the number of the claim that demonstrates it.
pub const fn good(claim: u8, text: &'static str) -> TradeOff {
    TradeOff { text, good: true, claim }
}

/// Creates a disadvantage of a pattern, with the number of the claim that demonstrates it.
pub const fn bad(claim: u8, text: &'static str) -> TradeOff {
    TradeOff { text, good: false, claim }
}

/// Creates a citation.
pub const fn cited(authors: &'static str, title: &'static str, year: u16) -> Citation {
    Citation { authors, title, year }
}

/// Declares a run in which the question of story part `part` has a particular correct answer.
/// `answer` is the index of the correct option, and `run` is the run's link query. The link must
/// open at the event where the question is asked.
pub const fn when(part: &'static str, answer: usize, run: &'static str) -> AlternateAnswer {
    AlternateAnswer { part, answer, run }
}

/// Builds experiments whose wording comes from these phrases.
#[derive(Copy, Clone, Debug)]
pub struct Experiments(pub &'static [Phrase]);

impl Experiments {
    /// Creates an experiment that demonstrates claim number `claim`.
    pub const fn claim(self, claim: u8, id: &str, link: &'static str) -> Preset {
        Preset::of(Shows::Claim(claim), phrase_by_id(id, self.0), link)
    }

    /// Creates an experiment in which breaking a rule violates a guarantee.
    pub const fn broken(self, id: &str, link: &'static str) -> Preset {
        Preset::of(Shows::Mistake, phrase_by_id(id, self.0), link)
    }
}

/// Builds rules. Holds a table that maps the id of a pseudocode line to the reason why that line is
/// needed.
#[derive(Copy, Clone, Debug)]
pub struct Rules(pub &'static [(&'static str, &'static str)]);

impl Rules {
    /// Creates the rule for the pseudocode line `line`. `breaks` is the id of a guarantee, and
    /// `run` is the link query of an example run. In that run, the guarantee holds if the rule is
    /// on, and is violated if the rule is off.
    pub const fn rule(self, line: &'static str, breaks: &'static str, run: &'static str) -> Rule {
        let why = description_by_id(line, self.0);
        Rule { line, on: None, off: None, why, breaks, run, check: None }
    }
}

/// One message may be lost.
pub const LOSS: Bounds = Bounds { drops: 1, ..Bounds::CALM };
/// One message may arrive twice.
pub const TWICE: Bounds = Bounds { duplicates: 1, ..Bounds::CALM };
/// One node may crash and restart.
pub const CRASH: Bounds = Bounds { crashes: 1, restarts: 1, ..Bounds::CALM };

/// The user commands of a check. Each is issued once, in this order, at any moment.
pub type Commands = &'static [&'static str];

/// Creates a model check that expects the guarantee `property` to hold in every interleaving, and
/// expects the search to visit `states` distinct states.
pub const fn holds(
    title: &'static str,
    params: &'static str,
    commands: Commands,
    bounds: Bounds,
    property: &'static str,
    states: u32,
) -> Check {
    let expected = Expected::Holds(states);
    Check { title, params, commands, bounds, property, expected }
}

/// Creates a model check that expects the guarantee `property` to be violated, and expects the
/// shortest counterexample to have `moves` steps.
pub const fn breaks(
    title: &'static str,
    params: &'static str,
    commands: Commands,
    bounds: Bounds,
    property: &'static str,
    moves: usize,
) -> Check {
    let expected = Expected::Breaks(moves);
    Check { title, params, commands, bounds, property, expected }
}

/// Creates the check that finds the shortest counterexample when a rule is switched off.
pub const fn shortest(
    params: &'static str,
    commands: Commands,
    bounds: Bounds,
    property: &'static str,
    moves: usize,
) -> Option<Check> {
    Some(breaks("The shortest run that breaks it", params, commands, bounds, property, moves))
}
