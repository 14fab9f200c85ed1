//! Tells the reader's crash or cut. `effects.rs` says which likes it stops, `catch_up.rs` how the
//! servers find what they have missed, and `ending.rs` what the phones show then. Where the scene
//! has no clocks, neither have these words.

mod catch_up;
mod effects;
mod ending;

use super::facts::{Facts, Run};
use super::phrases::color_counts_and_users;
use crate::Disk;
use crate::engine::algorithm::Line;
use crate::engine::message::Command;
use crate::scene::cue::NO_CLOCKS;
use crate::settings::USERS;
use lesson::telling::{Outage, Recovery, Telling};
use sim::NodeId;

/// The rules that these words rely on.
const RULES: [Line; 4] = [Line::OwnEntry, Line::ByEntry, Line::KeepLarger, Line::AckThisState];

/// A like that a crashed server does not accept.
struct Refusal {
    event: u32,
    user: &'static str,
    server: NodeId,
}

/// An outage in a run whose likes and copies are all explained.
struct Case<'c> {
    facts: &'c Facts<'c>,
    outage: &'c Outage<'c>,
    /// The refused likes of the whole run.
    refusals: Vec<Refusal>,
    shows_clocks: bool,
}

pub(super) fn outage(run: &Run, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    let facts = &Facts::find(run);
    let keeps_rules = RULES.iter().all(|rule| run.settings.is_enabled(*rule));
    (facts.is_complete() && keeps_rules && run.settings.disk == Disk::Kept).then_some(())?;
    let shows_clocks = !story.cues.contains(&NO_CLOCKS);
    let case = Case { facts, outage, refusals: refusals(run), shows_clocks };
    let count = story.parts.len();
    case.tell_effects(story);
    case.tell_disks(story);
    case.tell_catch_up(story);
    let has_news = story.parts.len() > count || !outage.changed_results.is_empty();
    let mut recovery = match outage.end {
        None => Recovery::Pending { effects: effects::IDS, waiting: None },
        Some(_) if let Some(offer) = case.missing_copy() => Recovery::Request(offer),
        Some(end) if has_news => Recovery::Complete(case.ending(story, end)),
        Some(_) => Recovery::Unneeded,
    };
    story.parts.iter_mut().for_each(|part| color_counts_and_users(facts, part));
    if let Recovery::Complete(ending) = &mut recovery {
        color_counts_and_users(facts, ending);
    }
    Some(recovery)
}

fn refusals(run: &Run) -> Vec<Refusal> {
    let mut all = Vec::new();
    for order in run.orders().iter().filter(|it| it.intervention.no_effect.is_some()) {
        let is_liker = |user: &&str| matches!(order.command, Command::Like(it) if it == user);
        let refused = USERS.iter().copied().find(is_liker).zip(order.event);
        all.extend(refused.map(|(user, event)| Refusal { event, user, server: order.node }));
    }
    all
}
