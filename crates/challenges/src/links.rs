//! The links of challenges: `#/write?challenge=register&code=1…&live=on`. `code` is the packed
//! source.

use crate::challenge::Challenge;
use lesson::link::Link;
use lesson::live::LIVE_MODE_PARAM;
use lesson::{Choice, Param, Params, choice};
use script::UnpackError;

/// The pattern's name in links.
pub const PATTERN_NAME: &str = "write";

pub(crate) const CHALLENGE: &str = "challenge";
pub(crate) const IDS: &str = "ids";
pub(crate) const AMOUNTS: &str = "amounts";
const CODE: &str = "code";

choice! {
    /// The way in which clients choose the `id` of a request.
    pub(crate) enum Ids {
        Counted = "counted", "Each client counts its requests";
        Random = "random", "Ids are unique, but have no order";
    }
}

choice! {
    /// The transfers that must succeed if the payer has the money.
    pub(crate) enum Amounts {
        One = "one", "Transfers of $1";
        Any = "any", "Transfers of any amount";
    }
}

pub(crate) fn params() -> Params {
    let challenge = Param::choice::<Challenge>(CHALLENGE, "Challenge");
    let ids = Param::choice::<Ids>(IDS, "Request ids").about("How clients choose a request’s id");
    let amounts =
        Param::choice::<Amounts>(AMOUNTS, "Amounts").about("Which transfers must succeed");
    Params::new(vec![challenge.about("Which task the code solves"), ids, amounts])
        .with_free_text(CODE)
}

pub(crate) fn with_any_amount(link: Link) -> Link {
    link.with_param(AMOUNTS, Some(Amounts::Any.word()))
}

pub(crate) fn with_random_ids(link: Link) -> Link {
    link.with_param(IDS, Some(Ids::Random.word()))
}

pub(crate) fn with_plain_ids(link: Link) -> Link {
    link.with_param(IDS, None)
}

/// Returns the link of a new live run of `source`.
pub fn new_run_link(challenge: Challenge, source: &str) -> Link {
    let link = Link::of(PATTERN_NAME).with_param(CHALLENGE, Some(challenge.name()));
    with_code(link, source).with_param(LIVE_MODE_PARAM.0, Some(LIVE_MODE_PARAM.1))
}

/// Returns `link` with other code, and without the digest of its former run.
pub fn with_code(link: Link, source: &str) -> Link {
    Link { run: None, ..link.with_param(CODE, Some(&script::pack(source))) }
}

/// Returns the challenge of `link`. A link without a valid name opens the first challenge.
pub fn challenge_of(link: &Link) -> Challenge {
    params().resolve(&link.params).0.choice(CHALLENGE)
}

/// Returns the code in `link`, or `None` if it has none.
pub fn source_of(link: &Link) -> Option<Result<String, UnpackError>> {
    link.param(CODE).filter(|code| !code.is_empty()).map(script::unpack)
}
