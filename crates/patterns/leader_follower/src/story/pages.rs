//! Tells the reloads of chapters 1 and 2 that no node holds back. These texts name no positions,
//! which chapter 1 has not introduced.

use super::Run;
use super::facts::requests::{End, Request};
use super::facts::{leader_waits_for_all, sessions_cover};
use super::phrases::{replication, role, session_gap};
use crate::engine::algorithm::Line;
use crate::engine::cast::FIRST_LEADER;

pub(super) fn anas_page(run: &Run, save: &Request, read: &Request) -> Option<String> {
    let node = role(read.node);
    if matches!(read.end, End::KeptNewer(_)) {
        return Some(format!(
            "{node} answers with [[Oak St]]. But by luck, “Saved” reaches [[Ana]] before that \
             answer does, so her app keeps the newer [[Elm St]]."
        ));
    }
    if read.shows_change()? {
        let reason = why_up_to_date(run, save, read, Line::RememberWrite);
        return Some(format!("{node} answers at once, and [[Ana]] sees [[Elm St]]. {reason}"));
    }
    if read.is_stale() {
        let gap = session_gap(run, Line::RememberWrite)?;
        return Some(format!(
            "With {gap}, {node} answers at once, although it is behind. [[Ana]] sees [[Oak St]] \
             after she was told “Saved”, which is a stale read."
        ));
    }
    let reason = if read.node == FIRST_LEADER {
        "shows a change only once it has confirmed it"
    } else {
        "lacks the change and answers at once"
    };
    Some(format!(
        "{node} {reason}, so [[Ana]] sees [[Oak St]]. That is not a stale read, because she has \
         not been told “Saved”."
    ))
}

/// Explains the two addresses that Ben sees.
pub(super) fn why_bens_pages(
    run: &Run,
    save: &Request,
    [first, second]: [&Request; 2],
) -> Option<String> {
    Some(match (first.shows_change()?, second.shows_change()?) {
        (true, true) => why_up_to_date(run, save, second, Line::RememberRead),
        (true, false) => {
            let gap = session_gap(run, Line::RememberRead)?;
            format!("With {gap}, nothing makes that read wait, so his address goes back in time.")
        }
        (false, true) => "His first reload came too early for the change.".to_string(),
        (false, false) => why_ben_misses_it(run, second).to_string(),
    })
}

/// Returns a sentence about a user's two pages, without its subject.
pub(super) fn sees_twice(first: &Request, second: &Request) -> Option<String> {
    let before = &first.page()?.reply.address;
    let after = &second.page()?.reply.address;
    let [one, other] = [first.node, second.node].map(role);
    Some(if before != after {
        format!("sees [[{before}]] from {one}, reloads, and sees [[{after}]] from {other}.")
    } else if first.node == second.node {
        format!("sees [[{before}]] both times from {one}.")
    } else {
        format!("sees [[{before}]] from {one}, and again from {other}.")
    })
}

/// Explains a page that has the change. `remember` is the rule by which a session would ensure it.
fn why_up_to_date(run: &Run, save: &Request, read: &Request, remember: Line) -> String {
    let is_confirmed = save.is_confirmed_by(read.began);
    let is_bens = matches!(remember, Line::RememberRead);
    if (read.node == FIRST_LEADER || run.settings.followers() == 1) && is_bens {
        "Both reads use the same log, so his address cannot go back in time.".to_string()
    } else if read.node == FIRST_LEADER {
        "The leader has every saved change, however far the followers lag behind.".to_string()
    } else if is_confirmed && leader_waits_for_all(run) && is_bens {
        "The save is confirmed, so it no longer matters which node he asks.".to_string()
    } else if is_confirmed && leader_waits_for_all(run) {
        format!("With {}, every follower had the change before “Saved”.", replication(run))
    } else if sessions_cover(run, remember) && is_bens {
        "His session remembers what he saw, so a follower that was behind would have held the \
         second read."
            .to_string()
    } else if sessions_cover(run, remember) && is_confirmed {
        "Her session asks for her change, but this follower has it already.".to_string()
    } else if is_bens {
        "He is lucky: a slower copy would have taken him back to [[Oak St]].".to_string()
    } else {
        "That is luck: the copy arrived first, and the read would not have waited.".to_string()
    }
}

fn why_ben_misses_it(run: &Run, read: &Request) -> &'static str {
    if !read.is_stale() {
        "Neither page is stale, because [[Ana]] had not been told “Saved”."
    } else if sessions_cover(run, Line::RememberRead) {
        "That address is stale, but his session covers only what he wrote or saw, so his reads \
         do not wait."
    } else {
        "That address is stale, because his reads arrived before the change did."
    }
}
