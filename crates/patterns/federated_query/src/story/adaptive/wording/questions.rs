//! The story's prediction questions, with their options and reasons. `adaptive/questions.rs`
//! decides which answer is correct.

use crate::Execution;
use crate::text::short_duration;
use lesson::kit::words::{capitalize, listed};
use sim::Span;

pub fn is_faster(query: u32) -> String {
    format!("Will query {query} be faster than asking one source after another?")
}

pub fn overlap(waited: Span) -> String {
    let waited = short_duration(waited);
    format!("The sub-queries overlap in time, so the engine waits only {waited} for all of them.")
}

pub fn no_overlap(execution: Execution) -> String {
    let cause = match execution {
        Execution::Parallel => "Here each sub-query has to wait for an earlier one",
        Execution::Sequential => "The engine is set to send its sub-queries one by one",
    };
    format!("{cause}, so their times add up.")
}

pub fn whose_rows(source: &str) -> String {
    format!("The sub-query to {source} has gone to two nodes. Whose rows will the result include?")
}

pub const OF_THE_FASTER: &str = "Those of the faster one";
pub const OF_BOTH: &str = "Those of both";
pub const OF_NEITHER: &str = "Those of neither";

pub fn first_rows(node: &str) -> String {
    format!("The rows from {node} arrive first, and the engine counts each sub-query only once.")
}

pub const BOTH: &str = "The engine counts the rows of both nodes.";
pub const NONE: &str = "No rows from either node have reached the engine in time.";

pub const NEXT_RESULT: &str = "\
Prices keep changing, and the engine asks replicas before the primary. What will the next \
result be?";
pub const OLD: &str = "Complete, but with old prices in it";
pub const WITHOUT_REPLICA: &str = "Complete, without the stale replica";
pub const PARTIAL: &str = "Partial: it names what is missing";
pub const CAUGHT_UP: &str = "Complete, because the replica has caught up";

pub fn lacks_update(node: &str) -> String {
    format!("The engine accepts prices from {node} that are older than the lost update.")
}

pub fn other(node: &str) -> String {
    format!("The prices come from {node}, which has the update that was lost.")
}

pub fn later(node: &str) -> String {
    format!("{} has since received an update with everything that it had missed.", capitalize(node))
}

pub fn no_rows(sources: &[String]) -> String {
    format!("No rows from {} have reached the engine in time.", listed(sources))
}

pub const PROCEEDS: &str = "What will the manager be paid for each share?";

pub const SAME_PRICE: &str =
    "The exchange pays its current price, and her result showed that price.";

pub const OTHER_PRICE: &str = "The exchange pays its current price, whatever her result showed.";
