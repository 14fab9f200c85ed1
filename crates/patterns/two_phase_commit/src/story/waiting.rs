//! The sentences that several chapters tell about the end of a wait for the decision.

use super::facts::Transfer;
use super::facts::wait::{Release, Source};
use super::phrases::{focus_on, marked, protocol};
use crate::engine::record::Decision;
use lesson::telling::{Telling, ToldPart};

/// Appends the part in which the waiting nodes get the decision.
pub(super) fn released<'t>(
    story: &'t mut Telling,
    id: &'static str,
    transfer: &Transfer,
    release: &Release,
) -> &'t mut ToldPart {
    let title = match release.by {
        Source::Log | Source::EmptyLog => "The coordinator returns",
        _ => "The wait ends",
    };
    let part = story.part(id, release.at, title);
    part.focus(focus_on(&transfer.banks)).say(how_released(transfer, release))
}

pub(super) fn how_released(transfer: &Transfer, release: &Release) -> String {
    let decision = release.decision;
    let protocol = protocol(transfer.settings);
    let asked = |peer, knowledge: &str| {
        format!(
            "With {protocol}, a node that has waited too long asks the other nodes. {} \
             {knowledge}, so it can answer [[{decision}]].",
            marked(peer)
        )
    };
    match release.by {
        Source::Log => {
            format!("The [[coordinator]] restarts, finds [[{decision}]] on its disk and sends it.")
        }
        Source::EmptyLog if !transfer.settings.reads_log() => {
            "The [[coordinator]] restarts, ignores its log and answers [[ABORT]]. By luck, the log \
             held no COMMIT."
                .to_string()
        }
        Source::EmptyLog => {
            "The [[coordinator]] restarts, finds no decision in its log and answers [[ABORT]]."
                .to_string()
        }
        Source::NoVoter(peer) => asked(peer, "voted no"),
        Source::Informed(peer) => asked(peer, "has heard the decision"),
        Source::Takeover(node) => format!(
            "With {protocol}, {} takes over after a timeout. No node has heard that all voted \
             yes, so none has moved money, and it can cancel the transfer ([[ABORT]]).",
            marked(node)
        ),
        Source::Backup(node) => format!(
            "The waiting nodes ask the backups, which agree on [[{decision}]]. {} announces it.",
            marked(node)
        ),
        Source::Guess => "With a rule switched off, a waiting node gives up and aborts. By luck, \
                          the [[coordinator]] had not decided to commit."
            .to_string(),
    }
}

/// Returns the sentence about what the customer gets.
pub(super) fn result(decision: Decision) -> &'static str {
    match decision {
        Decision::Commit => "The [[customer]]’s transfer goes through.",
        Decision::Abort => "The [[customer]]’s money stays in A.",
    }
}
