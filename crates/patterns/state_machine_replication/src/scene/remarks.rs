//! A chapter's remarks below the table of logs, such as "Same log, same state", the tags
//! under a node, such as "steps down", and the notes beside a log's last entry.
//!
//! Each part of a chapter selects its remark with a cue, which is a named instruction to the scene.

use super::factory_state::Condition;
use super::overwrite::Check;
use super::tally::Tally;
use super::{GUIDED, SceneContext, term_color};
use crate::engine::log::{Entry, Payload};
use crate::engine::state::Server;
use crate::text::letter;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Item, Rect, Shape};
use lesson::live::duration;
use sim::NodeId;

/// The cues that select a remark. Some also change the rest of the scene.
pub(crate) mod cue {
    /// Introduces the setup without replication, in which two nodes control one machine.
    pub(crate) const TWO_NODES: &str = "two-nodes";
    /// States how many crashes clusters of odd and even size survive.
    pub(crate) const ODD_SIZE: &str = "odd-size";
    /// States that the network will fail in this chapter.
    pub(crate) const FRESH_START: &str = "fresh-start";
    /// States that equal logs lead to equal states.
    pub(crate) const SAME_LOG: &str = "same-log";
    /// Charts the election timers, and explains a term and “Vote?”.
    pub(crate) const VOTING: &str = "voting";
    /// Counts the votes for the leader, and explains a no-op.
    pub(crate) const NO_OP: &str = "no-op";
    /// Counts the copies that committed an entry, and explains the dots of routine messages.
    pub(crate) const ROUTINE: &str = "routine";
    /// States that no node acts on an uncommitted entry, and that “5 mm/s” is a vibration reading.
    pub(crate) const APPENDING: &str = "appending";
    /// States that a check mark on a log entry is a copy that the leader counts, and that “5 mm/s”
    /// is a vibration reading.
    pub(crate) const CONFIRMED: &str = "confirmed";
    /// Marks the node that has restarted.
    pub(crate) const RESTARTED: &str = "restarted";
    /// Charts the last heartbeats of a crashed leader, and the election timers after them.
    pub(crate) const SILENCE: &str = "silence";
    /// States that the leader's log is up to date, and that voters reject an older log.
    pub(crate) const UP_TO_DATE: &str = "up-to-date";
    /// Marks the leader that steps down, and hides routine traffic.
    pub(crate) const STEPS_DOWN: &str = "steps-down";
    /// Enlarges the entry that was just overwritten, and shows the messages that replace it and the
    /// consistency check that those messages passed.
    pub(crate) const OVERWRITTEN: &str = "overwritten";
    /// States how often the sensor had to send its alert, and for how long the machine overheated.
    pub(crate) const TRIES: &str = "tries";
    /// Counts the tries of a request, which all have the same ID.
    pub(crate) const SAME_ID: &str = "same-id";
}

const VIBRATION: &str = "5 mm/s: a vibration reading";

/// Builds a remark from its lines, the main one first, and a short form for the narrow layout. If
/// the short form is empty, the narrow layout shows no remark. A remark without lines leaves its
/// card to a [`Tally`].
fn remark(lines: &[&str], short: &str) -> Option<(Vec<String>, String)> {
    Some((lines.iter().map(|line| line.to_string()).collect(), short.to_string()))
}

fn wording(ctx: &SceneContext<'_>) -> Option<(Vec<String>, String)> {
    let has = |cue: &str| ctx.shot.has_cue(cue);
    let tries = ctx.factory.tries[ctx.raft.sensor(1).index()];
    let shows_vibration = ctx.raft.sensors > 1;
    if has(cue::SAME_LOG) || has(cue::RESTARTED) {
        let lines = ["Same log, same state", "A log lists the inputs in order"];
        remark(&lines[..1 + usize::from(has(cue::SAME_LOG))], "same log,\nsame state")
    } else if has(cue::TWO_NODES) {
        let lines = [
            "Two nodes control one machine",
            "If one fails, the other takes over",
            "Each listens to its own sensor",
        ];
        remark(&lines, "")
    } else if has(cue::ODD_SIZE) {
        odd_and_even(ctx.voters.count())
    } else if has(cue::FRESH_START) {
        remark(&["The same nodes, from the start", "This time the network will fail"], "")
    } else if has(cue::VOTING) {
        let lines =
            ["Each election opens a new term", "A term is a period with at most one leader"];
        remark(&[lines[0], lines[1], "“Vote?” is a RequestVote message"], "new election, new term")
    } else if has(cue::NO_OP) {
        remark(&[], "one vote each, so only one winner")
    } else if has(cue::ROUTINE) {
        remark(&[], &format!("{} copies commit an entry", ctx.voters.majority()))
    } else if has(cue::APPENDING) {
        let lines =
            ["No node acts before the commit", "Dashed entry: not committed yet", VIBRATION];
        remark(&lines[..2 + usize::from(shows_vibration)], "no node acts before the commit")
    } else if has(cue::CONFIRMED) {
        let lines = [
            "Check mark: the leader counts this copy",
            "The followers apply it once told",
            VIBRATION,
        ];
        remark(&lines[..2 + usize::from(shows_vibration)], "")
    } else if has(cue::SILENCE) {
        let lines = ["Each heartbeat resets a timer", "A timer that runs out reveals the crash"];
        remark(&lines, "a heart\nresets\na timer")
    } else if has(cue::UP_TO_DATE) {
        let main = format!("{}'s log is up to date", letter(ctx.leaders().next()?.0));
        remark(&[&main, "Voters reject an older log"], &main)
    } else if has(cue::STEPS_DOWN) {
        let id = ctx.servers().map(|it| it.0).find(|id| steps_down(ctx, *id))?;
        let heard = ctx.raft.voters_reached(ctx.shot.world, id);
        let (share, name) = (format!("{heard} of {}", ctx.voters.count()), letter(id));
        let main = format!("{name} has only {share} and steps down");
        remark(
            &[&main, "This rule is called CheckQuorum"],
            &format!("only\n{share}:\n{name} steps down"),
        )
    } else if has(cue::OVERWRITTEN) {
        let (lines, short) = Check::of(ctx)?.dialogue();
        Some((lines.into(), short))
    } else if has(cue::TRIES) {
        let heat = duration(ctx.factory.overheated?).replace('\u{a0}', " ");
        let main = format!("The ALERT got through on try {tries}");
        let cost = format!("The machine overheated for {heat}");
        remark(&[&main, &cost], &format!("{tries} tries,\ntoo hot for\n{heat}"))
    } else if has(cue::SAME_ID) {
        remark(&[], &format!("{tries} tries, same ID, applied once"))
    } else {
        None
    }
}

/// Compares the odd and the even size that survive as many crashes as this many `nodes`.
fn odd_and_even(nodes: usize) -> Option<(Vec<String>, String)> {
    let spare = nodes.checked_sub(1)? / 2;
    let odd = format!("{} nodes need {}, so {spare} may crash", 2 * spare + 1, spare + 1);
    let even = format!("{} nodes need {}, so still only {spare}", 2 * spare + 2, spare + 2);
    remark(&[&odd, &even], "")
}

/// Returns whether a node has stopped leading in the current event.
fn steps_down(ctx: &SceneContext<'_>, id: NodeId) -> bool {
    let led = ctx.shot.before.node(id).server().is_some_and(|it| it.lead().is_some());
    led && ctx.leaders().all(|it| it.0 != id)
}

/// Returns the tag with which the current story part replaces the role of node `id`, if any.
pub(super) fn tag(ctx: &SceneContext<'_>, id: NodeId) -> Option<(&'static str, Color)> {
    if !ctx.is_working(id) {
        return None;
    }
    let has_room = ctx.raft.nodes <= 2 && !ctx.layout.is_narrow();
    if ctx.shot.has_cue(GUIDED) && !ctx.is_replicated() && has_room {
        // A bare "shut down" would seem to describe the node instead of the machine.
        let condition = Condition::from(ctx.shot.world.node(id).server()?.machine.view.status);
        return match condition {
            Condition::Running => Some(("says “running”", condition.color())),
            Condition::ShutDown => Some(("says “shut down”", condition.color())),
            Condition::Slowed | Condition::Overheating => None,
        };
    }
    let restarts = |event: u32| {
        let record = ctx.shot.trace.record(event);
        record.node == Some(id) && record.notes.iter().any(|it| it.fact_id == "restarts")
    };
    if ctx.shot.has_cue(cue::RESTARTED) && (0..=ctx.shot.event).any(restarts) {
        return Some(("restarted", Color::Answer));
    }
    let is_marked = ctx.shot.has_cue(cue::STEPS_DOWN) && steps_down(ctx, id);
    (is_marked && !ctx.layout.is_narrow()).then_some(("steps down", Color::Warn))
}

/// Returns the wordings and color of the note beside the last entry of a node's log, if the current
/// story part has one.
pub(super) fn entry_note(ctx: &SceneContext<'_>, server: &Server) -> Option<(Vec<String>, Color)> {
    let last = server.log.last().index;
    match server.log.get(last)? {
        Entry { term, what: Payload::Noop } if ctx.shot.has_cue(cue::NO_OP) => {
            server.lead()?;
            let marks = format!("marks term {term}");
            let wordings = vec![format!("empty entry, {marks}"), format!("empty, {marks}"), marks];
            Some((wordings, term_color(*term)))
        }
        _ if ctx.shot.has_cue(cue::APPENDING) && last > server.commit => {
            Some((["not acting yet", "waits"].map(String::from).into(), Color::Warn))
        }
        _ => None,
    }
}

/// Draws the remark. It takes the place of the operator, the event stream and the database, which
/// the chapters hide.
pub(super) fn item(ctx: &SceneContext<'_>) -> Option<Item> {
    let ((lines, short), table) = (wording(ctx)?, ctx.layout.grid.frame);
    let is_narrow = ctx.layout.is_narrow();
    let (lines, pitch, frame) = if is_narrow {
        let lines = (!short.is_empty()).then(|| text::wrap(&short, MIN_FONT_SIZE, 70.0))?;
        (lines, 18.0, Rect::new(table.right() + 4.0, table.y, 73.0, 0.0))
    } else {
        (lines, 21.0, Rect { y: table.bottom() + 9.0, ..table })
    };
    let tally = Tally::of(ctx).filter(|_| !is_narrow);
    let rows = if tally.is_some() { 3 } else { lines.len() };
    let frame = Rect { height: 12.0 + pitch * rows as f64, ..frame };
    let labels = lines.iter().enumerate().map(|(at, line)| {
        let center = frame.at(frame.width / 2.0, 6.0 + pitch * (at as f64 + 0.5));
        match at {
            _ if is_narrow => {
                Shape::centered_label(center, line, MIN_FONT_SIZE).fill(Color::Request)
            }
            0 => Shape::centered_label(center, line, 16.0)
                .fit_text(frame.width - 16.0)
                .fill(Color::Request),
            _ => Shape::centered_label(center, line, MIN_FONT_SIZE),
        }
    });
    let card = Shape::rect(frame, 8.0).tinted(Color::Request).stroke(Color::Request, 1.0);
    let tiles = tally.into_iter().flat_map(|tally| tally.shapes(frame));
    (rows > 0).then(|| Item::new("remark", frame).shape(card).shapes(labels).shapes(tiles))
}
