//! The story's wording for an alert that another sensor contradicts, and for one that reaches no
//! node.

use crate::text::node;
use sim::NodeId;

pub(crate) fn contradicted(
    leader: NodeId,
    sensor: &str,
    (other, degrees): (String, i32),
) -> String {
    format!(
        "The alert from {sensor} is now in the log of {}. But the last temperature in that log is \
         {degrees} °C, from {other}, so one of the sensors may be faulty.",
        node(leader)
    )
}

pub(crate) const JUDGMENT_ANSWERS: [&str; 2] =
    ["It keeps the machine running", "It shuts the machine down"];

pub(crate) fn judgment_question(leader: NodeId) -> String {
    format!("The two sensors disagree. What will {} do about the machine?", node(leader))
}

pub(crate) fn keeps_running(leader: NodeId) -> String {
    format!("{} applies the alert, but a later entry starts the machine again.", node(leader))
}

pub(crate) fn obeys(leader: NodeId, degrees: i32) -> String {
    format!(
        "{} applies the alert despite the {degrees} °C. Raft agrees on the order of inputs, not on \
         their truth. Comparing sensors is the job of the application, and this one does not.",
        node(leader)
    )
}

pub(crate) fn never_checked(degrees: i32) -> String {
    format!(
        "The alert may be false, because nothing checked it against the reading of {degrees} °C."
    )
}

pub(crate) fn unheard(sensor: &str) -> String {
    format!(
        "{sensor} has no answer, so it sends the alert again. But it is cut off from every node, \
         and none of them has the alert."
    )
}

pub(crate) const NEXT_READ_QUESTION: &str =
    "The operator will check the machine. What will the answer be?";
pub(crate) const NEXT_READ_ANSWERS: [&str; 2] = ["It is shut down", "It is running"];

pub(crate) fn reads_after_alert(by: NodeId) -> String {
    format!("An alert did get into the log, and {} had applied it when it answered.", node(by))
}

pub(crate) fn reads_without_alert(by: NodeId) -> String {
    format!(
        "{} answers from the entries that it has applied, and no alert is among them. Raft orders \
         the inputs that arrive, but cannot notice one that is missing.",
        node(by)
    )
}

pub(crate) fn never_logged(sensor: &str) -> String {
    format!("{sensor} is cut off, so no node can act on its alert.")
}
