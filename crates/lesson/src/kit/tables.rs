//! Constructors for the constant lists that every pattern declares: trade-offs, citations and
//! alternate answers.
//!
//! A learner who answers a story question wrongly can open a run in which that answer is right.
//! Such a run is an alternate answer.
//!
//! This file also re-exports the constructors in `model_checks.rs`.

use crate::lesson::{AlternateAnswer, Citation, TradeOff};

pub use super::model_checks::{
    Commands, ONE_CRASH, ONE_DUPLICATE, ONE_LOST_MESSAGE, expect_holds, expect_violation,
    shortest_violation,
};

/// Creates an advantage of a pattern, with the number of the claim that demonstrates it.
pub const fn advantage(claim_number: u8, text: &'static str) -> TradeOff {
    TradeOff { text, is_advantage: true, claim_number }
}

/// Creates a disadvantage of a pattern, with the number of the claim that demonstrates it.
pub const fn disadvantage(claim_number: u8, text: &'static str) -> TradeOff {
    TradeOff { text, is_advantage: false, claim_number }
}

/// Creates a citation.
pub const fn citation(authors: &'static str, title: &'static str, year: u16) -> Citation {
    Citation { authors, title, year }
}

/// Declares a run in which the question of story part `part` has a particular correct answer.
/// `correct_answer_index` is the index of the correct option, and `run_query` is the run's link
/// query. The link must open at the event where the question is asked.
pub const fn alternate_answer(
    part: &'static str,
    correct_answer_index: usize,
    run_query: &'static str,
) -> AlternateAnswer {
    AlternateAnswer { part, correct_answer_index, run_query }
}
