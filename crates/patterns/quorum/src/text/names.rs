//! Labels for the versions and copies of the patient record, such as "v2 from Clinic A". The
//! clinics' names are in `../record.rs`, and the doctors' are in `../scene/doctor.rs`.

use super::adds::value_text;
use crate::kit::words::listed;
use crate::record::{Copy, Item, Version, clinic};
use crate::sim::NodeId;

/// Returns "v2". The scene and the event lines leave out the clinic that wrote a version.
pub(super) fn version_label(version: Version) -> String {
    format!("v{}", version.counter)
}

/// Returns a label such as "v2", or "2 siblings" if the copy holds conflicting versions.
pub(super) fn copy_label(copy: &Copy) -> String {
    match copy.items() {
        [one] => version_label(one.version),
        siblings => format!("{} siblings", siblings.len()),
    }
}

/// Lists the values of a copy with their version numbers, such as “latex” (v2). The number alone
/// would be ambiguous, because two values can share it. The initial copy is just "v1".
pub(super) fn contents(copy: &Copy) -> String {
    if *copy == Copy::default() {
        return copy_label(copy);
    }
    let one =
        |item: &Item| format!("“{}” ({})", value_text(&item.value), version_label(item.version));
    listed(&copy.items().iter().map(one).collect::<Vec<_>>())
}

/// Like `contents`, but spells out the initial copy as "no allergies (v1)".
pub(super) fn read_result(copy: &Copy) -> String {
    if *copy == Copy::default() { "no allergies (v1)".to_string() } else { contents(copy) }
}

/// Returns "v2 from Clinic A", for texts that compare versions with the same number.
pub(super) fn origin(version: Version) -> String {
    // `clinic` counts from 1. It is 0 for the initial version, which no clinic wrote.
    match version.clinic {
        0 => version_label(version),
        writer => format!("{} from {}", version_label(version), clinic(NodeId(writer - 1))),
    }
}

/// Returns the [`origin`] of each sibling.
pub(super) fn origins(copy: &Copy) -> String {
    listed(&copy.items().iter().map(|item| origin(item.version)).collect::<Vec<_>>())
}

/// Returns a clinic's badge on the diagram, such as "v2". If `is_ambiguous` is true for the
/// version, the badge also names the clinic that wrote it: "v2 from Clinic A".
pub(crate) fn badge(copy: &Copy, is_ambiguous: impl Fn(Version) -> bool) -> String {
    match copy.items() {
        [one] if is_ambiguous(one.version) => origin(one.version),
        _ => copy_label(copy),
    }
}
