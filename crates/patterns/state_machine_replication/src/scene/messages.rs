//! Draws the messages, at most 80 at once: important ones as labeled capsules, and routine ones as
//! dots. The labels, the messages that a chapter hides, and how long a lost message stays in view
//! are chosen here.

use super::factory_state::Condition;
use super::footer_lines::{self, ReplicaCount};
use super::network::PartitionLine;
use super::{GUIDED, SceneContext, cue, observers, term_color};
use crate::Raft;
use crate::engine::log::Entry;
use crate::engine::machine::Action;
use crate::engine::message::Message;
use crate::engine::rules::{Answer, Round};
use crate::text::{self, letter, names};
use lesson::SentMessage;
use lesson::draw::{CapsuleContent, Color, DeliveryProgress, Scene, SceneMessage, Track};
use lesson::run::trace::RecordKind;
use sim::{NodeId, Span};

/// Maximum number of messages to draw, starting with the latest. A paused node can have thousands
/// waiting.
const DRAWN_MAX: usize = 80;
/// The length of track that a lost capsule and its cross take up.
const LOST_CAPSULE_ROOM: f64 = 96.0;

pub(super) fn add_messages(
    ctx: &SceneContext<'_>,
    counts: &[ReplicaCount],
    partition: Option<&PartitionLine>,
    scene: &mut Scene,
) {
    let flights = ctx.shot.visible_messages().into_iter().rev();
    let flights = flights.filter(|(flight, sent)| is_relevant(ctx, *flight, sent)).take(DRAWN_MAX);
    let mut all: Vec<_> =
        flights.map(|it| (capsule_content(ctx, counts, &it.1), it.0, it.1)).collect();
    // Hide unlabeled (routine) messages where they would distract from a chapter's text: while a
    // labeled message is shown, and in the parts about two leaders, stepping down, overwritten logs
    // and IDs.
    let is_labeled = |content: &CapsuleContent, flight: &SceneMessage| {
        !content.label.is_empty() && flight.progress != DeliveryProgress::Arrived
    };
    let has_labeled = all.iter().any(|(content, flight, _)| is_labeled(content, flight));
    let hides_dots =
        [cue::STEPS_DOWN, cue::OVERWRITTEN, cue::SAME_ID].iter().any(|cue| ctx.shot.has_cue(cue));
    if hides_dots || (ctx.shot.has_cue(GUIDED) && (has_labeled || counts.len() > 1)) {
        all.retain(|(content, ..)| !content.label.is_empty());
    }
    for (content, flight, sent) in all {
        let is_lost = flight.progress == DeliveryProgress::Lost;
        let track = ctx.layout.track(sent.from, sent.to);
        let is_internal = sent.from.max(sent.to).0 < ctx.raft.nodes;
        let partition = partition.filter(|_| is_internal && ctx.shot.is_cut(sent.from, sent.to));
        let is_dot = content.label.is_empty();
        match partition.and_then(|it| it.crossing(&track)) {
            // Do not draw a dot (a routine message) that is lost at the partition. The cross on the
            // cut track already shows where it ends.
            Some(_) if is_lost && is_dot => {}
            // In a chapter, the same goes for a capsule that does not fit before the partition.
            Some(share)
                if is_lost
                    && ctx.shot.has_cue(GUIDED)
                    && share * track.length() < LOST_CAPSULE_ROOM => {}
            Some(share) if is_lost => scene.send(flight, shortened(ctx, &track, share), content),
            Some(share) if is_dot && flight.is_in_transit() => {
                let rest = ((1.0 - share) * track.length() + 16.0).min(track.length());
                scene.send(flight, track.pin_messages_before_end(rest), content);
            }
            _ if flight.progress == DeliveryProgress::Arrived && lingers(ctx, &sent) => {}
            _ => scene.add_absorbed_message(flight, track, content),
        }
    }
    add_lingering(ctx, scene);
}

/// Returns whether a message is worth drawing. Lost messages would pile up, so most are drawn only
/// at the instant of their loss. Two kinds stay in view a little longer: AppendEntries with
/// entries, and requests to a crashed node.
fn is_relevant(ctx: &SceneContext<'_>, flight: SceneMessage, sent: &SentMessage<'_, Raft>) -> bool {
    let is_hidden = |id: NodeId| id >= ctx.raft.stream() && !observers::is_shown(ctx, id);
    if is_hidden(sent.from) || is_hidden(sent.to) {
        return false;
    }
    if flight.progress != DeliveryProgress::Lost {
        let is_late_vote = matches!(sent.message, Message::Voted { .. })
            && ctx.leaders().any(|it| it.0 == sent.to);
        // No cross stops it on its way to a sensor, so it would seem to get through the partition.
        let is_cut_reply =
            matches!(sent.message, Message::Reply { .. }) && ctx.shot.is_cut(sent.from, sent.to);
        let is_misleading = flight.is_in_transit() && (is_late_vote || is_cut_reply);
        return !is_misleading || !ctx.shot.has_cue(GUIDED);
    }
    if ctx.is_live() {
        // Free play lets every lost message fade after the same time.
        return true;
    }
    let trace = ctx.shot.trace;
    let lost = trace.message_end_time(&trace.messages[flight.id as usize]);
    let age = lost.map_or(Span(0), |lost| ctx.shot.now().since(lost));
    match sent.message {
        Message::Append { entries, .. } if !entries.is_empty() => age <= ctx.raft.delay.times(2),
        Message::Request { .. } if ctx.is_down(sent.to) => age <= ctx.raft.retry,
        _ => age == Span(0),
    }
}

/// Returns the beginning of `track`, up to the fraction `share` of its length. The result is never
/// shorter than the minimum track length.
fn shortened(ctx: &SceneContext<'_>, track: &Track, share: f64) -> Track {
    let share = share.max(ctx.layout.min_track_length() / track.length());
    let points = (1..=12).map(|step| track.at(share * f64::from(step) / 12.0));
    points.fold(Track::from(track.at(0.0)), Track::line_to)
}

/// Returns whether a message stays in view after it has arrived. In the story part about
/// overwritten logs (`cue::OVERWRITTEN`), the AppendEntries messages that overwrite a log stay.
/// Elsewhere, only replies to the operator stay, and only in runs without replication.
fn lingers(ctx: &SceneContext<'_>, sent: &SentMessage<'_, Raft>) -> bool {
    if ctx.shot.has_cue(cue::OVERWRITTEN) {
        let is_append = matches!(sent.message, Message::Append { .. });
        return is_append && footer_lines::truncations(ctx).iter().any(|it| it.0 == sent.to);
    }
    let is_reply = matches!(sent.message, Message::Reply { .. });
    is_reply && !ctx.is_replicated() && sent.to == ctx.raft.operators()
}

/// Keeps the lingering messages that arrive at this instant in view, side by side.
fn add_lingering(ctx: &SceneContext<'_>, scene: &mut Scene) {
    if ctx.is_replicated() && !ctx.shot.has_cue(cue::OVERWRITTEN) {
        return;
    }
    let record = |event: u32| ctx.shot.trace.record(event);
    let recent = ctx.shot.deliveries().rev().take_while(|it| record(it.0).time == ctx.shot.now());
    for (event, sent) in recent.filter(|(_, sent)| lingers(ctx, sent)) {
        let Some(id) = record(event).message else { continue };
        let flight = SceneMessage {
            id,
            is_reply: !ctx.is_replicated(),
            progress: DeliveryProgress::Arrived,
        };
        let track = ctx.layout.track(sent.from, sent.to);
        let rest = 0.42 * track.length();
        scene.send(flight, track.pin_messages_before_end(rest), capsule_content(ctx, &[], &sent));
    }
}

fn plain(label: impl Into<String>) -> CapsuleContent {
    let label = label.into();
    CapsuleContent::new(label.clone(), label)
}

fn capsule_content(
    ctx: &SceneContext<'_>,
    counts: &[ReplicaCount],
    sent: &SentMessage<'_, Raft>,
) -> CapsuleContent {
    let kind = names::kind(sent.message);
    match sent.message {
        Message::Vote { round: Round::Pre, .. }
        | Message::Voted { round: Round::Pre, .. }
        | Message::Rejected { .. }
        | Message::Redirect { .. }
        | Message::Publish { .. }
        | Message::Event { .. }
            if ctx.shot.has_cue(GUIDED) =>
        {
            CapsuleContent::default()
        }
        Message::Vote { round: Round::Pre, .. } => plain(kind),
        Message::Vote { round: Round::Real, .. } if ctx.shot.has_cue(GUIDED) => plain("Vote?"),
        Message::Vote { round: Round::Real, .. } => CapsuleContent::new(kind, "Vote?"),
        Message::Voted { answer: Answer::No, .. } => {
            CapsuleContent::new(kind, "No").colored(Color::Bad)
        }
        Message::Voted { round: Round::Pre, .. } => CapsuleContent::new(kind, "Yes"),
        Message::Voted { .. } => {
            CapsuleContent::new(format!("Vote for {}", letter(sent.to)), "Vote")
        }
        Message::Append { prev, entries, .. } => {
            append_content(ctx, counts, sent, prev.index, entries)
        }
        Message::Accepted { matched, .. } => accepted_content(ctx, counts, sent, *matched),
        // AppendEntries is rejected for one of two reasons. If its term is outdated, the reply has
        // `round` 0. If the logs do not match, the reply repeats the request's `round`.
        Message::Rejected { term, round: 0, .. } if is_newer(ctx, *term, sent.to) => {
            CapsuleContent::new(format!("Rejected: term {term}"), "No").colored(Color::Bad)
        }
        Message::Rejected { .. } => CapsuleContent::new("Log mismatch", "No").colored(Color::Warn),
        Message::Install { .. } => CapsuleContent::new(kind, "Snapshot"),
        Message::Request { ask: ask @ Action::Alert, .. } => {
            plain(names::request(*ask)).colored(Color::Bad)
        }
        // The part about appending follows only the alert.
        Message::Request { .. } if ctx.shot.has_cue(cue::APPENDING) => CapsuleContent::default(),
        Message::Request { ask, .. } => plain(names::request(*ask)),
        // "shut down" on its way to a sensor would look like a command.
        Message::Reply { .. } if ctx.shot.has_cue(GUIDED) && sent.to < ctx.raft.stream() => {
            plain("done")
        }
        Message::Reply { view, .. } => {
            plain(view.status.to_string()).colored(Condition::from(view.status).color())
        }
        Message::Redirect { leader: Some(leader), .. } => plain(format!("Ask {}", letter(*leader))),
        Message::Publish { transitions, .. } => {
            transitions.last().map(|last| plain(last.status.to_string())).unwrap_or_default()
        }
        Message::Event { item, .. } => plain(names::event(*item)),
        Message::Redirect { leader: None, .. }
        | Message::Report { .. }
        | Message::Subscribe { .. }
        | Message::Unsubscribe
        | Message::Reconfigure { .. } => plain(kind),
        Message::Published { .. }
        | Message::Reported { .. }
        | Message::Taken { .. }
        | Message::Noted { .. } => CapsuleContent::default(),
    }
}

fn is_newer(ctx: &SceneContext<'_>, term: u32, than: NodeId) -> bool {
    ctx.shot.world.node(than).server().is_some_and(|server| server.term < term)
}

/// Returns the capsule for AppendEntries, with a tile for its entries. Of the messages in one
/// broadcast, only the one that travels farthest also shows the name "AppendEntries". In a chapter
/// and in free play, no capsule shows the name, so that all of them look alike.
fn append_content(
    ctx: &SceneContext<'_>,
    counts: &[ReplicaCount],
    sent: &SentMessage<'_, Raft>,
    previous: u32,
    entries: &[Entry],
) -> CapsuleContent {
    let Some(last) = entries.last() else { return CapsuleContent::default() };
    let record = ctx.shot.trace.record(sent.send_event);
    let is_unreachable = ctx.is_down(sent.to) || ctx.shot.is_cut(sent.from, sent.to);
    let is_ahead = counts.iter().any(|it| it.leader == sent.from && it.index <= previous);
    if (record.kind == RecordKind::Timer && is_unreachable)
        || (is_ahead && ctx.shot.has_cue(GUIDED))
    {
        return CapsuleContent::default();
    }
    let tile = match entries.len() {
        _ if lingers(ctx, sent) => format!("{}'s log", letter(sent.from)),
        1 => names::entry(last),
        count => text::entries(count),
    };
    let nodes = &ctx.layout.nodes;
    let reach = |to: NodeId| {
        let distance =
            nodes.get(to.index()).map_or(0.0, |it| it.distance(nodes[sent.from.index()]));
        (distance as u32, to)
    };
    let mut receivers = record.sent.iter().map(|id| ctx.shot.trace.messages[*id as usize].name.to);
    let color = term_color(last.term);
    let looks_alike = ctx.shot.has_cue(GUIDED) || ctx.is_live();
    if looks_alike || receivers.any(|other| reach(other) > reach(sent.to)) {
        return plain(tile).colored(color);
    }
    let trailing_cells = vec![(tile.clone(), color)];
    CapsuleContent {
        trailing_cells,
        ..CapsuleContent::new(names::kind(sent.message), tile).colored(color)
    }
}

/// Returns the capsule for a successful AppendEntries response. It gets a label only if it reports
/// a new copy of an entry in `counts`. The scene's table of logs shows how many copies those
/// entries have.
fn accepted_content(
    ctx: &SceneContext<'_>,
    counts: &[ReplicaCount],
    sent: &SentMessage<'_, Raft>,
    matched: u32,
) -> CapsuleContent {
    let record = ctx.shot.trace.record(sent.send_event);
    let has_written =
        record.kind == RecordKind::Fsynced || record.notes.iter().any(|it| it.fact_id == "appends");
    let is_counted = counts.iter().any(|it| it.leader == sent.to && it.index == matched);
    let entry = ctx.shot.world.node(sent.to).server().and_then(|leader| leader.log.get(matched));
    match entry.filter(|_| has_written && is_counted) {
        Some(_) if ctx.shot.has_cue(GUIDED) => plain("stored"),
        Some(entry) => CapsuleContent::new(format!("{} stored", names::entry(entry)), "stored"),
        None => CapsuleContent::default(),
    }
}
