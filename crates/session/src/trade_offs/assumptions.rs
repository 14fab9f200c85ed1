//! The assumptions of **All values** in a link. They follow the id of their chart, as in
//! `tab=measure.values-r~down:1,delay:1ms`.

use super::ChangedAssumptions;

/// Splits a section of the tab Measure into the id of a chart and its assumptions. A damaged
/// assumption has no value.
pub fn split_assumptions(section: &str) -> (&str, ChangedAssumptions) {
    let (id, list) = section.split_once('~').unwrap_or((section, ""));
    let pairs = list.split_terminator(',').map(|text| text.split_once(':').unwrap_or((text, "")));
    (id, pairs.map(|(name, value)| (name.to_string(), value.to_string())).collect())
}

/// Returns the section that [`split_assumptions`] reads.
pub fn with_assumptions(id: &str, assumed: &ChangedAssumptions) -> String {
    let pairs: Vec<_> = assumed.iter().map(|(name, value)| format!("{name}:{value}")).collect();
    if pairs.is_empty() { id.to_string() } else { format!("{id}~{}", pairs.join(",")) }
}
