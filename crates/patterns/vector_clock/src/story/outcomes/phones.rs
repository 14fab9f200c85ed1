//! The count with which each phone ends, and the merge or the fault that explains it.

use super::taps::{Tap, are_lost_anyway, counted_users, likes_of, why_uncounted};
use super::{NOTICED, copies};
use crate::checks::history::expected_likes;
use crate::engine::algorithm::Line;
use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, MergeAction, Note};
use crate::engine::slot::{likes, server};
use crate::story::facts::Run;
use crate::{Disk, Merge};
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::Outcome;
use pieces::causes::fault_delays;
use sim::{NodeId, Status};

/// The largest count that fits into a cell. Adding totals can go far beyond it.
const COUNT_MAX: i128 = 999;

const NO_DOUBLE_COUNT: &str =
    "Adding totals can count a like twice, but no such merge happens here.";
const COUNTS_CLICKS: &str =
    "A counter cannot tell who clicked, so it counts clicks. A set of users counts each user once.";

pub(super) fn outcome(run: &Run, taps: &[Tap], id: NodeId) -> Outcome {
    if run.end.status(id) == Status::Up { connected(run, taps, id) } else { halted(run, id) }
}

fn row(outcome: Outcome, id: NodeId, cell: &str) -> Outcome {
    outcome.row(&format!("phone-{}", id.0 + 1), &format!("Phone at {}", server(id)), cell)
}

fn count(run: &Run, id: NodeId) -> i128 {
    run.end.world.node(id).feed.post.likes.count()
}

/// Whether server `id` has counted every click, and so more or fewer than there are users who like
/// the post.
fn differs_from_users(run: &Run, id: NodeId) -> bool {
    // The history knows the users only if the likes are a set.
    let mut users = Vec::new();
    for (.., note) in run.notes(0) {
        match note {
            Note::Liked(click) if !users.contains(&&click.user) => users.push(&click.user),
            Note::Unliked(click) => users.retain(|user| **user != click.user),
            _ => {}
        }
    }
    let clicks = run.end.world.history().clicks();
    run.settings.merge != Merge::SetOfUsers
        && users.len() as i128 != clicks
        && count(run, id) == clicks
}

fn halted(run: &Run, id: NodeId) -> Outcome {
    let name = server(id);
    let stored = likes(count(run, id));
    let event = run.trace.last();
    if run.end.status(id) == Status::Paused {
        let outcome = Outcome::new(event, format!("The phone at {name} is stuck at {stored}."))
            .because(format!("{name} stays paused, so it handles neither likes nor copies."));
        return row(outcome.failed(), id, "Frozen");
    }
    let adds_totals = run.settings.merge == Merge::Add && broken_rule(run).is_none();
    let cause = if run.settings.disk == Disk::Lost {
        format!("{name} stays down, and its disk is lost.")
    } else if let Some(merge) = unsafe_merge(run, id).filter(|_| adds_totals) {
        format!("{name} stays down, with {stored} on its disk. {merge}")
    } else {
        format!("{name} stays down, with {stored} on its disk.")
    };
    let outcome = Outcome::new(event, format!("The phone at {name} cannot show any count."));
    row(outcome.because(cause).failed(), id, "No connection")
}

fn connected(run: &Run, taps: &[Tap], id: NodeId) -> Outcome {
    let count = count(run, id);
    let right = expected_likes(run.settings, run.end.world);
    let cell = if count > COUNT_MAX { "1,000+ likes".to_string() } else { likes(count) };
    let mut result = format!("The phone at {} ends with {}", server(id), likes(count));
    if count != right {
        result += &format!(" instead of the correct {right}");
    }
    let news = latest_news(run, id);
    let is_open = copies::is_kept_behind(run, id) || why_uncounted(taps).is_some();
    let is_harmed = count != right && !copies::lacks_copy(run, id);
    let by_rule = why_wrong_without_rule(run, id).filter(|_| is_harmed);
    let cause = by_rule.unwrap_or_else(|| why_this_count(run, taps, id));
    let overwrite = news.filter(|(_, it)| {
        it.merges == MergeAction::Replaces && it.clock == run.end.world.node(id).feed.post.clock
    });
    let decided = overwrite.map_or_else(|| settling(run, id), |(event, _)| event);
    let settled = taps.iter().map(|tap| tap.event).fold(decided, u32::max);
    let event = match copies::harmless_loss(run, id) {
        Some(loss) if is_open && why_uncounted(taps).is_none() => settled.max(loss),
        _ if is_open => run.trace.last(),
        _ => settled,
    };
    let is_wrong = count != right || why_uncounted(taps).is_some();
    let outcome = Outcome::new(event, result + ".").because(cause);
    let mut outcome = row(outcome.failed_results(usize::from(is_wrong)), id, &cell);
    let Some((arrival, _)) = news.filter(|_| !is_open) else { return outcome };
    let tapped = taps.iter().map(|tap| tap.time).max().unwrap_or_default();
    outcome.fault_delays = fault_delays(run, tapped, arrival);
    outcome.with_wait(run.trace.record(arrival).time.since(tapped), NOTICED)
}

/// Explains the wrong count at server `id`, if a rule that is switched off has done any harm.
fn why_wrong_without_rule(run: &Run, id: NodeId) -> Option<String> {
    let (event, victim, harm) = first_harm(run)?;
    let last_copy =
        run.notes(0).iter().rev().find_map(|(at, by, note)| {
            (*by == id && matches!(note, Note::Compared(_))).then_some(*at)
        });
    let is_untouched = victim != id && last_copy < Some(event);
    let unheard = run.notes(last_copy.unwrap_or(0)).iter().find_map(|(_, by, note)| match note {
        Note::Liked(click) if *by != id => Some(&click.user),
        _ => None,
    });
    if let Some(user) = unheard.filter(|_| is_untouched) {
        let name = server(id);
        return Some(format!("{name} gets no copy after User {user}’s like, and so misses it."));
    }
    if run.settings.merge == Merge::LastWriterWins {
        return Some(format!("{harm} Even with the rule, only the later count would survive."));
    }
    Some(harm)
}

/// Returns the two most important reasons for the count at server `id`.
fn why_this_count(run: &Run, taps: &[Tap], id: NodeId) -> String {
    let news = latest_news(run, id);
    let detour = news.and_then(|(event, news)| copies::detour(run, id, event, news));
    let is_moot = copies::is_kept_behind(run, id) && are_lost_anyway(run, taps, id);
    let mut reasons = Vec::from_iter(why_uncounted(taps).filter(|_| !is_moot));
    reasons.extend(copies::why_behind(run, id).or(detour));
    let users = counted_users(taps);
    let is_open = copies::is_kept_behind(run, id) || users.len() < taps.len();
    // A link can add likes that are no tap of a known user.
    let likes = run.events_with_note(|note| matches!(note, Note::Liked(_))).len();
    let has_all_likes = likes == users.len() && count(run, id) == likes as i128;
    if let Some(merge) = unsafe_merge(run, id) {
        reasons.push(merge.into());
    } else if would_lose_anyway(run, id) {
        reasons.push("Even with that copy, a merge would keep only the later count.".into());
    } else if run.settings.merge == Merge::Add && is_open && news.is_none() {
        reasons.push(NO_DOUBLE_COUNT.into());
    } else if differs_from_users(run, id) {
        reasons.push(COUNTS_CLICKS.into());
    } else if is_open && !users.is_empty() && has_all_likes {
        reasons.push(format!("The count comes from {}.", likes_of(&users)));
    } else if reasons.is_empty() {
        return format!("Every accepted like has reached {}, and counts only once.", server(id));
    }
    reasons.truncate(2);
    reasons.join(" ")
}

/// Whether the copy that a fault keeps from server `id` would compete with its own count.
fn would_lose_anyway(run: &Run, id: NodeId) -> bool {
    let rules = [Line::OwnEntry, Line::ByEntry, Line::KeepLarger];
    run.settings.merge == Merge::LastWriterWins
        && rules.into_iter().all(|rule| run.settings.is_enabled(rule))
        && count(run, id) > 0
        && copies::is_kept_behind(run, id)
        && copies::lacks_copy(run, id)
}

/// Returns the last event at which server `id` counts a click, receives news or restarts.
fn settling(run: &Run, id: NodeId) -> u32 {
    let is_input = |note: &Note| match note {
        Note::Compared(copy) => copy.clock != copy.mine,
        _ => !matches!(note, Note::Pushed { .. }),
    };
    let input = run.notes(0).iter().rfind(|(_, by, note)| *by == id && is_input(note));
    input.map_or(run.trace.last(), |(event, ..)| *event)
}

/// Returns the last copy that changes the one at server `id`.
fn latest_news<'r>(run: &Run<'r>, id: NodeId) -> Option<(u32, &'r Comparison)> {
    run.notes(0).iter().rev().find_map(|(event, by, note)| match note {
        Note::Compared(it) if *by == id && it.clock != it.mine => Some((*event, it)),
        _ => None,
    })
}

/// Says what an unsafe merge rule has made of the likes that server `id` has heard of.
fn unsafe_merge(run: &Run, id: NodeId) -> Option<&'static str> {
    let (_, news) = latest_news(run, id)?;
    let clock = &run.end.world.node(id).feed.post.clock;
    let steps = run.notes(0).iter().map(|(.., note)| match note {
        Note::Liked(click) if copies::includes(clock, click) => 1,
        Note::Unliked(click) if copies::includes(clock, click) => -1,
        _ => 0,
    });
    let is_exact = count(run, id) == steps.sum::<i128>();
    let is_spared = is_exact && (news.had == 0 || copies::why_behind(run, id).is_some());
    let is_skewed = run
        .trace
        .fault_intervals
        .iter()
        .any(|it| matches!(it.kind, FaultIntervalKind::ClockSkewed(_)));
    let has_fault = !run.trace.fault_intervals.is_empty() || copies::is_kept_behind(run, id);
    Some(match run.settings.merge {
        Merge::PerSlotMax | Merge::SetOfUsers => return None,
        Merge::Add if is_spared && has_fault => NO_DOUBLE_COUNT,
        _ if is_spared => return None,
        Merge::Add if is_exact => "This time the added totals share no like, so none counts twice.",
        Merge::Add => "Adding totals counts a like again if both copies include it.",
        _ if is_exact => "This time no two writes compete, so none is thrown away.",
        _ if is_skewed => "A merge keeps only the later count, even if its timestamp is wrong.",
        _ => "A merge keeps only the count with the later timestamp.",
    })
}

/// Returns the first harm that a rule which is switched off has done.
pub(super) fn broken_rule(run: &Run) -> Option<String> {
    Some(first_harm(run)?.2)
}

/// Returns the event, the server and the sentence of that harm.
fn first_harm(run: &Run) -> Option<(u32, NodeId, String)> {
    run.notes(0).iter().find_map(|(event, id, note)| Some((*event, *id, harm_in(run, *id, note)?)))
}

fn harm_in(run: &Run, id: NodeId, note: &Note) -> Option<String> {
    let like = |holder, other| {
        copies::like_only_in(run, holder, other).unwrap_or_else(|| "a change".to_string())
    };
    match note {
        Note::Liked(click) if click.slot.server != id => Some(
            "All servers count in one entry, so different likes look like the same one.".into(),
        ),
        Note::Compared(it) if it.theirs.relation(&it.mine).is_none() => match it.found {
            VersionOrder::Same | VersionOrder::Older => {
                Some("A server compares two copies only by their sums and overlooks a like.".into())
            }
            _ if it.merges == MergeAction::Replaces => Some(format!(
                "{} overwrites its own copy instead of merging, which erases {}.",
                server(id),
                like(&it.mine, &it.theirs)
            )),
            _ => None,
        },
        _ => None,
    }
}
