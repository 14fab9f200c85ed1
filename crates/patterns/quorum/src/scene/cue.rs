//! The flags (cues) with which a chapter changes the quorum scene. Each one adds an explanation to
//! the picture, or hides something that would distract from the current part of the story.

/// Show no quorums, because the story has not introduced them yet.
pub(crate) const NO_QUORUMS: &str = "no-quorums";
/// Do not mark the overlap of the read and write quorums yet.
pub(crate) const NO_OVERLAP: &str = "no-overlap";
/// Frame the two quorums, which have no clinic in common, and mark the copies that the read missed.
pub(crate) const APART: &str = "apart";
/// Show the panel that states the chapter's rules, such as how many ACKs a write needs.
pub(crate) const SETUP: &str = "setup";
/// Do not show read repair yet.
pub(crate) const NO_REPAIR: &str = "no-repair";
/// Show the paths of read repair in place of the messages.
pub(crate) const REPAIR: &str = "repair";
/// Show the first read's write-back in place of the write, once that write-back has begun.
pub(crate) const WRITE_BACK: &str = "write-back";
/// Compare the usual quorums with R = 1 and W = N, below the rows.
pub(crate) const TRADE_OFF: &str = "trade-off";
/// Say on the chart of each clinic that has crashed before that it has restarted.
pub(crate) const RESTARTS: &str = "restarts";
/// Let Doctor 2 make the second write, in a run without reads.
pub(crate) const TWO_WRITERS: &str = "two-writers";
