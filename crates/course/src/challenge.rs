//! The links of challenges, as worksheets and the grader see them. In a worksheet, a challenge is
//! an exercise whose link has the pattern `write`. Its solution is the code in a link, and nothing
//! else of that link counts.
//!
//! This crate cannot run code. The grader's caller does, and reports each result as [`Tested`].

use crate::lesson::text::capitalize;
use crate::link::Link;

/// The pattern's name in links.
pub const PATTERN: &str = "write";

const CHALLENGE: &str = "challenge";
const CODE: &str = "code";
/// The challenge of a link that names none.
const FIRST: &str = "order-numbers";

/// The result of testing one program.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tested {
    pub has_passed: bool,
    /// The verdict that the student saw, as sentences.
    pub verdict: String,
    /// The costs of a program that has passed.
    pub costs: String,
    /// The shortened failing run.
    pub failure: Option<Link>,
    /// The code without comments and white space.
    pub bare_code: String,
    /// The result for the lecturer's extra seeds, which changes no points.
    pub extra: Option<Box<Tested>>,
}

/// Returns the name of the challenge that `link` opens, if it opens one.
pub fn name(link: &Link) -> Option<&str> {
    (link.pattern == PATTERN).then(|| link.param(CHALLENGE).unwrap_or(FIRST))
}

/// Returns the packed code in `link`.
pub(crate) fn code(link: &Link) -> Option<&str> {
    link.param(CODE).filter(|code| !code.is_empty())
}

/// Returns the link of the challenge alone.
pub(crate) fn without_code(link: &Link) -> Option<Link> {
    Some(Link::of(PATTERN).with_param(CHALLENGE, Some(name(link)?)))
}

/// Returns the link with only the challenge and the code, if it has both.
pub fn hand_in(link: &Link) -> Option<Link> {
    Some(without_code(link)?.with_param(CODE, Some(code(link)?)))
}

/// Returns the default title of an item: "Charge once" for `charge-once`.
pub(crate) fn title(name: &str) -> String {
    capitalize(&name.replace('-', " "))
}
