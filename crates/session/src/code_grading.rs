//! Connects the grader to the test of a challenge, for the command line and for the page.

use crate::link::Link;
use challenges::check::{Cost, Test, Verdict, Version};
use challenges::{challenge_of, source_of};
use course::challenge::has_first_test;
pub use course::challenge::{Tested, hand_in, name as challenge_name, without_test};

/// Returns the test for a link from the grader. If the code cannot be read, returns the result at
/// once.
pub fn test_of(link: &Link) -> Result<Test, Box<Tested>> {
    let version = if has_first_test(link) { Version::One } else { Version::Two };
    match source_of(link).transpose() {
        Ok(source) => {
            Ok(Test::new(challenge_of(link), &source.unwrap_or_default()).with_version(version))
        }
        Err(why) => Err(Box::new(Tested { verdict: why.to_string(), ..Tested::default() })),
    }
}

/// Returns `source` as links hold it, or `None` if it is too long.
#[doc(hidden)]
pub fn packed(source: &str) -> Option<String> {
    (source.len() <= script::limits::SOURCE_BYTES).then(|| script::pack(source))
}

/// Returns the result for the code in `link`.
pub fn tested(link: &Link, verdict: &Verdict) -> Tested {
    let source = source_of(link).and_then(Result::ok).unwrap_or_default();
    let bare_code = script::without_layout(&source);
    let result = Tested { verdict: sentences(verdict), bare_code, ..Tested::default() };
    match verdict {
        Verdict::Passed { costs, .. } => {
            let costs: Vec<String> = costs.iter().map(cost_sentence).collect();
            Tested { has_passed: true, costs: costs.join(" "), ..result }
        }
        Verdict::Failed(failed) => Tested { failure: Some(failed.link.clone()), ..result },
    }
}

/// Returns the verdict as one line. It may quote the program's data, which must not be able to
/// control a terminal.
pub fn sentences(verdict: &Verdict) -> String {
    let text = verdict.to_string().replace(char::is_control, " ");
    if matches!(verdict, Verdict::Passed { .. }) { text + "." } else { text }
}

pub fn cost_sentence(Cost { label, yours, reference }: &Cost) -> String {
    format!("{label}: {yours} (reference: {reference}).")
}
