//! The remark under the logs, which belongs to one part of a chapter.

use super::SceneContext;
use crate::draw::text::{self, MIN_SIZE};
use crate::draw::{Color, Item, Rect, Shape};
use crate::patterns::state_machine_replication::text::letter;
use crate::sim::NodeId;

/// The cues that select a remark. Some also change the rest of the scene.
pub(in crate::patterns::state_machine_replication) mod cue {
    /// Equal logs lead to equal states.
    pub const SAME_LOG: &str = "same-log";
    /// The paper's name for a request for votes.
    pub const VOTING: &str = "voting";
    /// The meaning of a no-op.
    pub const NO_OP: &str = "no-op";
    /// The meaning of a committed entry and of the dots.
    pub const ROUTINE: &str = "routine";
    /// The paper's name for a message with entries, and the meaning of a dashed entry.
    pub const APPENDING: &str = "appending";
    /// The meaning of the check marks and of a vibration reading.
    pub const CONFIRMED: &str = "confirmed";
    /// Marks the node that has restarted.
    pub const RESTARTED: &str = "restarted";
    /// The rule by which the leader won its votes.
    pub const UP_TO_DATE: &str = "up-to-date";
    /// Marks the leader that steps down, and hides routine traffic.
    pub const STEPS_DOWN: &str = "steps-down";
    /// Shows the entries that were just removed, and the messages that replace them.
    pub const OVERWRITTEN: &str = "overwritten";
    /// The number of tries that the alert took, and their duration.
    pub const TRIES: &str = "tries";
    /// Shows where the partition was, and what each side could do.
    pub const RECAP: &str = "recap";
}

/// Builds a remark from its lines, the main one first, and a short form for phones.
fn remark(lines: &[&str], short: &str) -> Option<(Vec<String>, String)> {
    Some((lines.iter().map(|line| line.to_string()).collect(), short.to_string()))
}

fn wording(set: &SceneContext<'_>) -> Option<(Vec<String>, String)> {
    let has = |cue: &str| set.shot.has_cue(cue);
    let tries = set.plant.tries[set.raft.sensor(1).index()];
    if has(cue::SAME_LOG) || has(cue::RESTARTED) {
        let lines = ["Same log, same state", "A log lists the inputs in order"];
        remark(&lines[..1 + usize::from(has(cue::SAME_LOG))], "same log,\nsame state")
    } else if has(cue::VOTING) {
        remark(&["One vote per node in each term", "Vote? is short for RequestVote"], "")
    } else if has(cue::NO_OP) {
        remark(&["no-op: an entry that does nothing"], "no-op: does nothing")
    } else if has(cue::ROUTINE) {
        remark(&["Committed entries are final", "Dots: replies to heartbeats"], "")
    } else if has(cue::APPENDING) {
        let lines = [
            "Dashed entry: not committed yet",
            "AppendEntries carries the ALERT",
            "5 mm/s: a vibration reading",
        ];
        remark(&lines, "dashed: not final yet")
    } else if has(cue::CONFIRMED) {
        remark(&["Check mark: this copy is confirmed", "5 mm/s: a vibration reading"], "")
    } else if has(cue::UP_TO_DATE) {
        let main = format!("{}'s log is up to date", letter(set.leaders().next()?.0));
        remark(&[&main, "An older log would get no votes"], &main)
    } else if has(cue::STEPS_DOWN) {
        let id = set.servers().map(|it| it.0).find(|id| steps_down(set, *id))?;
        let heard = set.voters.iter().filter(|it| *it == id || !set.shot.is_cut(id, *it)).count();
        let (share, name) = (format!("{heard} of {}", set.voters.count()), letter(id));
        let main = format!("Only {share} answered: {name} steps down");
        remark(&[&main], &format!("only\n{share}:\n{name} steps down"))
    } else if has(cue::OVERWRITTEN) {
        let lines = ["The old ALERT was never committed", "The last entry is the sensor's retry"];
        remark(&lines, "last entry: the retry")
    } else if has(cue::TRIES) {
        let ms = set.plant.overheated?.0 / 1_000;
        let main = format!("The ALERT got through on try {tries}");
        let cost = format!("The machine overheated for {ms} ms");
        remark(&[&main, &cost], &format!("{tries} tries,\ntoo hot for\n{ms} ms"))
    } else if has(cue::RECAP) {
        let once = format!("{tries} tries, but the ALERT is applied once");
        let short = "minority waits, majority commits";
        remark(&["In a split, only a majority commits", &once], short)
    } else {
        None
    }
}

/// Returns whether a node has stopped leading in the current event.
fn steps_down(set: &SceneContext<'_>, id: NodeId) -> bool {
    let led = set.shot.before.node(id).server().is_some_and(|it| it.lead().is_some());
    led && set.leaders().all(|it| it.0 != id)
}

/// Returns the word that replaces the role of the node that a part is about.
pub(super) fn tag(set: &SceneContext<'_>, id: NodeId) -> Option<(&'static str, Color)> {
    let restarts = |event: u32| {
        let record = set.shot.trace.record(event);
        record.node == Some(id) && record.notes.iter().any(|it| it.fact == "restarts")
    };
    if set.shot.has_cue(cue::RESTARTED) && (0..=set.shot.event).any(restarts) {
        return Some(("restarted", Color::Answer));
    }
    let is_marked = set.shot.has_cue(cue::STEPS_DOWN) && steps_down(set, id);
    (is_marked && !set.layout.is_narrow()).then_some(("steps down", Color::Warn))
}

/// Returns the remark. It takes the place of the listeners, which these chapters do not show.
pub(super) fn item(set: &SceneContext<'_>) -> Option<Item> {
    let ((lines, short), table) = (wording(set)?, set.layout.grid.frame);
    let is_narrow = set.layout.is_narrow();
    let (lines, pitch, frame) = if is_narrow {
        let lines = (!short.is_empty()).then(|| text::wrap(&short, MIN_SIZE, 70.0))?;
        (lines, 18.0, Rect::new(table.right() + 4.0, table.y, 73.0, 0.0))
    } else {
        (lines, 21.0, Rect { y: table.bottom() + 9.0, ..table })
    };
    let frame = Rect { height: 12.0 + pitch * lines.len() as f64, ..frame };
    let words = lines.iter().enumerate().map(|(at, line)| {
        let center = frame.at(frame.width / 2.0, 6.0 + pitch * (at as f64 + 0.5));
        match at {
            _ if is_narrow => Shape::label(center, line, MIN_SIZE).fill(Color::Request),
            0 => Shape::label(center, line, 16.0).fit(frame.width - 16.0).fill(Color::Request),
            _ => Shape::label(center, line, MIN_SIZE),
        }
    });
    let card = Shape::rect(frame, 8.0).tinted(Color::Request).stroke(Color::Request, 1.0);
    Some(Item::new("remark", frame).shape(card).shapes(words))
}
