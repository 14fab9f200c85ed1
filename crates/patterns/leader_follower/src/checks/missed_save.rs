//! Explains why a reloaded page lacks a saved change: the page is older, a failover lost the
//! change, or the page comes from a log that was replaced.

use super::history::{History, Reply};
use crate::engine::cast::name;

/// The relation between a page and a save that it lacks.
enum Gap {
    /// The page is from before the save.
    Older,
    /// The page is from a later epoch, whose log lacks the save, or shows an entry in its place.
    Lost,
    /// The page shows an entry of an earlier epoch that the log of the save does not have.
    Replaced,
}

fn gap(history: &History, page: &Reply, save: &Reply) -> Gap {
    if page.position.epoch > save.position.epoch || page.position == save.position {
        Gap::Lost
    } else if history.includes(save.position, page.position) {
        Gap::Older
    } else {
        Gap::Replaced
    }
}

/// Returns the reason for a violated guarantee.
pub(crate) fn violation(history: &History, page: &Reply, save: &Reply) -> String {
    let (reader, seen) = (name(page.user), &page.address);
    let (writer, saved) = (name(save.user), &save.address);
    match gap(history, page, save) {
        Gap::Older if seen == saved => {
            format!("{reader} saw {seen} from before {writer} saved that address again")
        }
        Gap::Older => format!("{reader} saw {seen}, which is older than {writer}’s saved {saved}"),
        Gap::Lost => format!("{reader} saw {seen}, {}", lost(page, save)),
        Gap::Replaced => format!(
            "{reader} saw {seen} from an earlier leader’s log, which lacks {writer}’s save of \
             {saved}"
        ),
    }
}

/// Returns the story's text. `node` is the name of the replica that answered.
pub(crate) fn narration(history: &History, page: &Reply, save: &Reply, node: &str) -> String {
    let (reader, seen, saved) = (name(page.user), &page.address, &save.address);
    match gap(history, page, save) {
        Gap::Lost => format!("{reader} sees {seen} from {node}, {}.", lost(page, save)),
        Gap::Older | Gap::Replaced if seen == saved => format!(
            "{reader} sees {seen}, but {node} answered without the latest save of that address."
        ),
        Gap::Older | Gap::Replaced => {
            format!("{reader} sees {seen}, because {node} answered without the saved {saved}.")
        }
    }
}

fn lost(page: &Reply, save: &Reply) -> String {
    let which = if page.address == save.address { "other save" } else { "save" };
    format!("but a failover lost {}’s {which} of {}", name(save.user), save.address)
}
