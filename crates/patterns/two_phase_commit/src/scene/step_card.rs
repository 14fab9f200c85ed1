//! Draws a card that names the current step of the protocol, such as "Phase 1: prepare".
//!
//! A card appears only when the story asks for it with one of the cues below.

use super::SceneContext;
use crate::Variant;
use crate::checks::balances::bank_state;
use crate::checks::lock_time::LockTime;
use crate::checks::majority::lacks_majority;
use crate::engine::record::{Tx, account, money, node};
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Color, Item, Shape};
use sim::NodeId;

/// Cue: name the first phase.
pub(crate) const PHASE_ONE: &str = "phase-one";
/// Cue: show the check of the paying account's balance.
pub(crate) const CHECK: &str = "check";
/// Cue: show that the paying account cannot cover the amount.
pub(crate) const TOO_LITTLE: &str = "too-little";
/// Cue: say that a yes is binding.
pub(crate) const PROMISE: &str = "promise";
/// Cue: say that a commit needs every vote.
pub(crate) const ALL_VOTES: &str = "all-votes";
/// Cue: mark the commit point.
pub(crate) const COMMIT_POINT: &str = "commit-point";
/// Cue: name the phase that commits, which is the third in three-phase commit.
pub(crate) const PHASE_TWO: &str = "phase-two";
/// Cue: say how long the accounts were locked.
pub(crate) const LOCK_TIME: &str = "lock-time";
/// Cue: say why a node in doubt may not decide.
pub(crate) const BLOCKED: &str = "blocked";
/// Cue: say that a backup has taken over, once one has.
pub(crate) const TAKEOVER: &str = "takeover";

pub(super) fn card(ctx: &SceneContext<'_>) -> Option<Item> {
    let (heading, wordings, color) = content(ctx)?;
    let frame = ctx.layout.step_card();
    let (middle, max_width) = (frame.width / 2.0, frame.width - 12.0);
    let text = first_fitting(&wordings, MIN_FONT_SIZE, max_width);
    Some(
        Item::new("notice", frame).shapes([
            Shape::rect(frame, 10.0).tinted(color).stroke(color, 1.4),
            Shape::centered_label(frame.at(middle, 16.0), heading, 15.0)
                .fit_text(max_width)
                .fill(color),
            Shape::centered_label(frame.at(middle, 37.0), text, MIN_FONT_SIZE),
        ]),
    )
}

/// Returns the card's heading, alternative texts for its second line (longest first), and its
/// color. Returns `None` if no cue asks for a card.
fn content(ctx: &SceneContext<'_>) -> Option<(String, Vec<String>, Color)> {
    let (lesson, shot) = (ctx.lesson, ctx.shot);
    let say = |heading: &str, wordings: &[&str], color| {
        Some((heading.to_string(), wordings.iter().map(ToString::to_string).collect(), color))
    };
    if shot.has_cue(PHASE_ONE) {
        say("Phase 1: prepare", &["No money moves yet", "No money moves"], Color::Request)
    } else if shot.has_cue(CHECK) {
        let (id, balance, change) = lesson.banks().find_map(|id| {
            let bank = bank_state(lesson, shot.world, id);
            let change: i64 = bank.held.values().map(|prepared_tx| prepared_tx.change).sum();
            (change < 0).then_some((id, bank.balance, change))
        })?;
        let (has, needs) = (money(balance), money(-change));
        let wordings: [&str; 2] =
            [&format!("It has {has} and needs {needs}"), &format!("It needs {needs}")];
        say(&format!("{} has enough", account(id)), &wordings, Color::Answer)
    } else if shot.has_cue(TOO_LITTLE) {
        let (has, needs) = (money(lesson.balance), money(lesson.amount));
        let wordings: [&str; 3] = [
            &format!("It has {has} and needs {needs}"),
            &format!("It needs {needs}"),
            &format!("Needs {needs}"),
        ];
        say("A has too little", &wordings, Color::Warn)
    } else if shot.has_cue(PROMISE) {
        say("YES is a promise", &["Its sender cannot back out", "Cannot back out"], Color::Warn)
    } else if shot.has_cue(ALL_VOTES) {
        let heading = format!("Needs {0} of {0} YES", lesson.participants);
        say(&heading, &["One NO or missing vote: ABORT", "or else ABORT"], Color::Request)
    } else if shot.has_cue(COMMIT_POINT) {
        say("Commit point", &["COMMIT on disk: no way back", "No way back"], Color::Request)
    } else if shot.has_cue(PHASE_TWO) {
        let is_third = lesson.variant == Variant::ThreePhase;
        let heading = if is_third { "Phase 3: commit" } else { "Phase 2: commit" };
        say(heading, &["Change and unlock"], Color::Request)
    } else if shot.has_cue(LOCK_TIME) {
        let time = LockTime::of(shot, Tx(1));
        let heading = match time.nodes[..] {
            [] => return None,
            [one] => format!("{} was locked", account(one)),
            [_, _] => "Both were locked".to_string(),
            _ => format!("{} accounts locked", time.nodes.len()),
        };
        say(&heading, &[&time.to_string()], Color::Warn)
    } else if shot.has_cue(BLOCKED) {
        let is_waiting = |id: &NodeId| !bank_state(lesson, shot.world, *id).held.is_empty();
        let wordings = ["Alone, they might disagree", "They might disagree"];
        match lesson.banks().filter(is_waiting).collect::<Vec<_>>()[..] {
            [] => None,
            [one] => say(&format!("{} waits", node(one)), &["It may not guess"], Color::Warn),
            [_, _] => say("Neither decides", &wordings, Color::Warn),
            _ => say("None decides", &wordings, Color::Warn),
        }
    } else if let Some(backup) = ctx.successor() {
        if lacks_majority(lesson, shot.world, backup) {
            return say("No majority", &["Too few can answer", "Too few answer"], Color::Warn);
        }
        let wordings = ["Even if the crash is for good", "It ends the wait"];
        say("A backup decides", &wordings, Color::Answer)
    } else {
        None
    }
}
