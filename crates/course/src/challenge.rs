//! The links of challenges, as worksheets and the grader see them. In a worksheet, a challenge is
//! an exercise whose link has the pattern `write`. Its solution is the code in a link, and nothing
//! else of that link counts.
//!
//! The lecturer's link chooses the version of the test: `test=2`, or `test=1` for that of 0.4.0. A
//! worksheet's item without either has the first. A student's link never chooses.
//!
//! This crate cannot run code. The grader's caller does, and reports each result as [`Tested`].

use crate::catalog::Catalog;
use lesson::link::Link;
use lesson::link::params::Kind;
use lesson::text::capitalize;
use serde::{Deserialize, Serialize};

/// The pattern's name in links.
pub const PATTERN_NAME: &str = "write";
/// The name in links of the page that lists the challenges.
pub const LIST_PAGE: &str = "challenges";

const CHALLENGE: &str = "challenge";
const CODE: &str = "code";
const TEST: &str = "test";
/// The values of [`TEST`]. A link without one has the first.
const FIRST_TEST: &str = "1";
const SECOND_TEST: &str = "2";
/// The challenge of a link that names none.
const FIRST: &str = "order-numbers";

/// The result of testing one program.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tested {
    pub has_passed: bool,
    /// The verdict that the student saw, as sentences.
    pub verdict: String,
    /// The costs of a program that has passed.
    pub costs: String,
    /// The shortened failing run.
    pub failure: Option<Link>,
    /// Sorted hashes of the pieces of a passing program that its starter lacks, to find copies.
    pub fingerprint: Vec<u64>,
    /// The result for the lecturer's extra seeds, which changes no points.
    pub extra: Option<Box<Tested>>,
}

impl Tested {
    /// Returns the result for code that could not be tested, which is left to the lecturer.
    pub fn ungraded(reason: &str) -> Tested {
        Tested { verdict: reason.to_string(), ..Tested::default() }
    }

    /// Whether the verdict says why the code was not tested. Code that fails has a failing run.
    pub fn is_ungraded(&self) -> bool {
        !self.has_passed && self.failure.is_none() && !self.verdict.is_empty()
    }
}

/// Returns the name of the challenge that `link` opens, if it opens one.
pub fn name(link: &Link) -> Option<&str> {
    (link.pattern == PATTERN_NAME).then(|| link.param(CHALLENGE).unwrap_or(FIRST))
}

/// Returns the packed code in `link`.
pub fn code(link: &Link) -> Option<&str> {
    link.param(CODE).filter(|code| !code.is_empty())
}

/// Returns the link of the challenge alone.
pub fn without_code(link: &Link) -> Option<Link> {
    Some(Link::of(PATTERN_NAME).with_param(CHALLENGE, Some(name(link)?)))
}

/// Whether the lecturer's `link` is a challenge with the test of 0.4.0.
pub fn uses_legacy_test(link: &Link) -> bool {
    name(link).is_some() && link.param(TEST).is_none_or(|test| test == FIRST_TEST)
}

/// Whether the lecturer's `link` is a challenge that does not name its test.
pub fn lacks_test(link: &Link) -> bool {
    name(link).is_some() && link.param(TEST).is_none()
}

/// Returns `link` with the test that new worksheets use.
pub(crate) fn with_latest_test(link: Link) -> Link {
    link.with_param(TEST, Some(SECOND_TEST))
}

/// Returns `link` with the first test, if it is a challenge that does not name its test.
pub fn with_stated_test(link: Link) -> Link {
    if lacks_test(&link) { link.with_param(TEST, Some(FIRST_TEST)) } else { link }
}

/// Returns `link` with the test that the lecturer's link `task` names.
pub fn with_test_of(link: Link, task: &Link) -> Link {
    link.with_param(TEST, task.param(TEST))
}

/// Returns a challenge's link without its test, which is no setting of a run. Returns any other
/// link as it is.
pub fn without_test_setting(link: Link) -> Link {
    if link.pattern == PATTERN_NAME { link.with_param(TEST, None) } else { link }
}

/// Returns an error if `link` is a challenge with a test that does not exist.
pub fn check_test(link: &Link) -> Result<(), String> {
    match name(link).and(link.param(TEST)) {
        None | Some(FIRST_TEST | SECOND_TEST) => Ok(()),
        Some(_) => Err(format!("a challenge's {TEST} must be {FIRST_TEST} or {SECOND_TEST}")),
    }
}

/// Returns the link with only the challenge and the code, if it has both.
pub fn hand_in(link: &Link) -> Option<Link> {
    Some(without_code(link)?.with_param(CODE, Some(code(link)?)))
}

/// Returns the hand-in for the challenge `name` with this packed code.
pub fn address(name: &str, code: &str) -> String {
    format!("{PATTERN_NAME}?{CHALLENGE}={name}&{CODE}={code}")
}

/// Returns the name and the title of every challenge. Their pattern must be loaded.
pub fn all(catalog: &Catalog) -> &'static [(&'static str, &'static str)] {
    let params = catalog.get(PATTERN_NAME).map(|lesson| lesson.params());
    match params.as_ref().and_then(|it| it.get(CHALLENGE)).map(|it| &it.kind) {
        Some(Kind::Choice(all)) => all,
        _ => &[],
    }
}

/// Returns the default title of an item: "Charge once" for `charge-once`.
pub fn title(name: &str) -> String {
    capitalize(&name.replace('-', " "))
}
