//! The story's prediction questions, with their options and reasons. `adaptive/questions.rs`
//! decides which answer is correct.

use crate::Execution;
use crate::text::short_duration;
use lesson::kit::words::{capitalize, english_list};
use sim::Span;

pub(crate) fn is_faster(query: u32) -> String {
    format!("Will query {query} be faster than asking one source after another?")
}

pub(crate) fn overlap(waited: Span) -> String {
    let waited = short_duration(waited);
    format!("The sub-queries overlap in time, so the engine waits only {waited} for all of them.")
}

pub(crate) fn no_overlap(execution: Execution) -> String {
    let cause = match execution {
        Execution::Parallel => "Here each sub-query has to wait for an earlier one",
        Execution::Sequential => "The engine is set to send its sub-queries one by one",
    };
    format!("{cause}, so their times add up.")
}

pub(crate) fn whose_rows(source: &str) -> String {
    format!("The sub-query to {source} has gone to two nodes. Whose rows will the result include?")
}

pub(crate) const OF_THE_FASTER: &str = "Those of the faster one";
pub(crate) const OF_BOTH: &str = "Those of both";
pub(crate) const OF_NEITHER: &str = "Those of neither";

pub(crate) fn first_rows(node: &str) -> String {
    format!("The rows from {node} arrive first, and the engine counts each sub-query only once.")
}

pub(crate) const BOTH: &str = "The engine counts the rows of both nodes.";
pub(crate) const NONE: &str = "No rows from either node have reached the engine in time.";

pub(crate) const NEXT_RESULT: &str = "\
Prices keep changing, and the engine asks replicas before the primary. What will the next \
result be?";
pub(crate) const OLD: &str = "Complete, but with old prices in it";
pub(crate) const WITHOUT_REPLICA: &str = "Complete, without the stale replica";
pub(crate) const PARTIAL: &str = "Partial: it names what is missing";
pub(crate) const CAUGHT_UP: &str = "Complete, because the replica has caught up";

pub(crate) fn lacks_update(node: &str) -> String {
    format!("The engine accepts prices from {node} that are older than the lost update.")
}

pub(crate) fn other(node: &str) -> String {
    format!("The prices come from {node}, which has the update that was lost.")
}

pub(crate) fn later(node: &str) -> String {
    format!("{} has since received an update with everything that it had missed.", capitalize(node))
}

pub(crate) fn no_rows(sources: &[String]) -> String {
    format!("No rows from {} have reached the engine in time.", english_list(sources))
}

pub(crate) const PROCEEDS: &str = "What will the manager be paid for each share?";

pub(crate) const SAME_PRICE: &str =
    "The exchange pays its current price, and her result showed that price.";

pub(crate) const OTHER_PRICE: &str =
    "The exchange pays its current price, whatever her result showed.";
