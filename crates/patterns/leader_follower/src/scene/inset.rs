//! Draws the detail panel "Each node over time" (the inset). Below the chart from `timeline.rs`, it
//! shows one finding: the most important fact at this moment, such as "stale read", "split brain"
//! or a follower's lag.

use super::View;
use super::icons::{self, coin_width};
use super::timeline::timeline;
use crate::engine::algorithm::Line;
use crate::engine::cast::{USERS, letter, name};
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::engine::protocol::{Node, replicas};
use crate::engine::replica::{PendingRequest, Replica};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign, things};
use lesson::kit::words::{english_list, pluralize};
use lesson::live::duration;
use sim::{NodeId, Span, Status};

/// A fact about the run, and a chip (a small label) that names its consequence.
struct Finding {
    /// Pieces of text. Each may be followed by a log position, which is drawn as a numbered coin.
    fact: Vec<(String, Option<u32>)>,
    chip: Chip,
}

type Chip = (&'static str, Color, Sign);

impl Finding {
    fn new(fact: impl Into<String>, chip: Chip) -> Finding {
        Finding { fact: vec![(fact.into(), None)], chip }
    }
}

/// Returns the first finding that applies, from the most to the least important.
fn finding(view: &View<'_>) -> Finding {
    let candidates = [newer_epoch, two_leaders, lost_save, waiting_read, waiting_save];
    candidates.iter().find_map(|candidate| candidate(view)).unwrap_or_else(|| lag(view))
}

fn running<'s>(view: &View<'s>) -> impl Iterator<Item = (NodeId, &'s Replica)> {
    let shot = view.shot;
    replicas(shot.world).filter(move |(id, _)| shot.status(*id) != Status::Down)
}

fn street(view: &View<'_>) -> String {
    icons::label(view.leader().1.newest(), 52.0)
}

/// Finds a read that is being answered although the replica's log is shorter than the session's.
/// Returns the replica, its position and the session's position.
pub(super) fn outranked_read(view: &View<'_>) -> Option<(NodeId, Position, Position)> {
    view.shot.visible_messages().into_iter().find_map(|(_, reply)| {
        let Message::Value { request: number, position: has, .. } = reply.message else {
            return None;
        };
        let needs = view.shot.deliveries().rev().find_map(|(_, read)| match read.message {
            Message::Read { request, session } if (read.from, request) == (reply.to, number) => {
                Some(session)
            }
            _ => None,
        })?;
        (has.epoch > needs.epoch && has.length < needs.length).then_some((reply.from, *has, *needs))
    })
}

/// Explains why a replica answered a read although its log was too short. A position in a newer
/// epoch outranks any length in an older one.
fn newer_epoch(view: &View<'_>) -> Option<Finding> {
    let (replica, ..) = outranked_read(view)?;
    let was_held = view.shot.latest_note(|node, note| match note {
        Note::HoldsRead { .. } if node == replica => Some(true),
        Note::Reloading { replica: asked, .. } if *asked == replica => Some(false),
        _ => None,
    });
    let fact =
        if was_held == Some(true) { "Newer epoch ends wait" } else { "Newer epoch, no wait" };
    let answered = ("newer epoch wins", Color::Warn, Sign::Alert);
    Some(Finding::new(fact, lost_save(view).map_or(answered, |loss| loss.chip)))
}

fn lost_save(view: &View<'_>) -> Option<Finding> {
    let (leader, lost) = (letter(view.leader().0), &view.lost_save()?.address);
    let fact = format!("Leader {leader} lacks {}", icons::label(lost, 52.0));
    Some(Finding::new(fact, ("saved change lost", Color::Bad, Sign::Cross)))
}

/// Several leaders are a split brain only if more than one of them can get writes confirmed.
fn two_leaders(view: &View<'_>) -> Option<Finding> {
    let leaders: Vec<_> = running(view).filter(|(_, replica)| replica.is_leader).collect();
    let count = Some(leaders.len()).filter(|count| *count > 1)?;
    let mut confirming = leaders.iter().filter(|(id, leader)| can_confirm(view, *id, leader));
    let harmless = ("no split brain", Color::Warn, Sign::Wait);
    Some(match (confirming.next(), confirming.next()) {
        (None, _) => Finding::new(format!("{count} lead, none can confirm"), harmless),
        (Some((id, _)), None) => {
            Finding::new(format!("{count} lead, only {} confirms", letter(*id)), harmless)
        }
        (Some(_), Some(_)) => {
            let chip = ("split brain", Color::Bad, Sign::Alert);
            Finding::new(format!("{count} nodes lead at once"), chip)
        }
    })
}

/// Whether a user reaches the leader `id`, and enough followers would acknowledge its next write.
fn can_confirm(view: &View<'_>, id: NodeId, leader: &Replica) -> bool {
    let (shot, config) = (view.shot, view.config);
    let is_on = |line: Line| !config.off.intersects(line.into());
    let acknowledges = |(other, follower): &(NodeId, &Replica)| {
        let is_fenced = is_on(Line::Fence) && follower.epoch > leader.epoch;
        let keeps_its_log = is_on(Line::OnlyNewer) && follower.end.epoch > leader.epoch;
        let answers = *other != id && shot.world.is_up(*other) && !shot.is_cut(id, *other);
        answers && !is_fenced && !keeps_its_log
    };
    let needed = if is_on(Line::WaitForAcks) { config.acks_needed() } else { 0 };
    shot.world.is_up(id)
        && USERS.iter().any(|user| !shot.is_cut(id, *user))
        && running(view).filter(acknowledges).count() >= needed.into()
}

fn waiting_read(view: &View<'_>) -> Option<Finding> {
    // A replica keeps a read even after its user has given up.
    let is_awaited = |read: &&PendingRequest| match view.shot.world.node(read.user) {
        Node::User(user) => user.reload == Some(read.request),
        _ => false,
    };
    let (id, has, read) = running(view)
        .find_map(|(id, it)| Some((id, it.visible, it.reads.iter().rfind(is_awaited)?)))?;
    let (node, user, needs) = (letter(id), name(read.user), read.position);
    let fact = if has.epoch == needs.epoch {
        vec![
            (format!("{node} has"), Some(has.length)),
            (format!("{user} needs"), Some(needs.length)),
        ]
    } else {
        vec![(format!("{user} needs epoch {}", needs.epoch), None)]
    };
    Some(Finding { fact, chip: ("the read waits", Color::Warn, Sign::Wait) })
}

fn waiting_save(view: &View<'_>) -> Option<Finding> {
    let (id, acks) =
        running(view).find_map(|(id, it)| Some((id, it.acks(it.writes.first()?.position))))?;
    let fact =
        format!("{} has {acks} of {}", letter(id), pluralize(view.config.acks_needed(), "ACK"));
    Some(Finding::new(fact, ("the save waits", Color::Warn, Sign::Wait)))
}

/// Returns the default finding, which says which followers are behind, and whether a user has just
/// loaded a stale page.
fn lag(view: &View<'_>) -> Finding {
    let (leader, world) = (view.leader().0, view.shot.world);
    let differs = |replica: &Replica| replica.log != view.leader().1.log;
    let behind: Vec<_> = running(view).filter(|(_, replica)| differs(replica)).collect();
    if view.shot.status(leader) == Status::Down {
        let fact = format!("Leader {} has crashed", letter(leader));
        return Finding::new(fact, ("no leader", Color::Bad, Sign::Bolt));
    }
    let fact = match behind[..] {
        [] if running(view).count() < view.config.nodes.into() => {
            return Finding::new(
                "Running nodes agree",
                ("copies match", Color::Answer, Sign::Check),
            );
        }
        [] => {
            let fact = format!("Every node has {}", street(view));
            return Finding::new(fact, ("copies match", Color::Answer, Sign::Check));
        }
        [(id, replica)] => format!("{} is {}behind", letter(id), lag_text(view, replica)),
        [(first, _), (second, _)] => {
            format!(
                "{} are behind",
                english_list(&[first, second].map(|id| letter(id).to_string()))
            )
        }
        _ => format!("{} nodes are behind", behind.len()),
    };
    let latest = view.shot.notes().iter().rfind(|(_, node, _)| USERS.contains(node));
    let has_loaded = matches!(latest, Some((.., Note::Shown { .. })));
    let page = world.history().pages.last().filter(|_| has_loaded).map(|it| view.judged(it));
    if page.as_ref().is_some_and(|page| page.went_back_from.is_some()) {
        return Finding::new(fact, ("back in time", Color::Bad, Sign::Cross));
    }
    if page.is_some_and(|page| page.missed.is_some()) {
        return Finding::new(fact, ("stale read", Color::Bad, Sign::Cross));
    }
    if behind.iter().any(|(id, _)| view.obstacle(*id).is_some()) {
        return Finding::new(fact, ("copies differ", Color::Warn, Sign::Alert));
    }
    Finding::new(fact, ("not copied yet", Color::Warn, Sign::Wait))
}

/// Returns how long ago the leader appended the first entry that `replica` lacks, such as "330 ms "
/// with its trailing space. The text is empty if that entry is from another epoch, or if no time
/// has passed.
fn lag_text(view: &View<'_>, replica: &Replica) -> String {
    let appended = view.shot.notes().iter().find(|(.., note)| {
        matches!(note, Note::Appended { position, .. }
            if position.epoch == replica.end.epoch && position.length == replica.end.length + 1)
    });
    let age =
        appended.map(|(event, ..)| view.shot.now().since(view.shot.trace.record(*event).time));
    let text = |age: Span| if view.is_live() { duration(age) } else { age.to_string() };
    age.filter(|age| age.0 > 0).map_or_else(String::new, |age| text(age) + " ")
}

pub(super) fn inset(view: &View<'_>) -> Item {
    let (frame, Finding { fact, chip: (content, color, sign) }) =
        (view.layout.inset(), finding(view));
    let chip = |center| things::chip(content, center, content, color, Some(sign));
    if view.layout.is_narrow() {
        return Item::new("inset", frame).child(chip(frame.center()));
    }
    // The height of the area for the finding, which lies below a horizontal line.
    let height = frame.height * 0.27;
    let divider = frame.sub_rect(12.0, frame.height - height, frame.width - 24.0, 0.0);
    let chart = frame.sub_rect(10.0, 34.0, frame.width - 20.0, frame.height - height - 40.0);
    things::titled_panel("inset", frame, "Each node over time", Color::ThinLine)
        .shape(
            Shape::line(&[divider.at(0.0, 0.0), divider.at(divider.width, 0.0)])
                .stroke(Color::ThinLine, 1.0),
        )
        .child(timeline(view, chart))
        .child(fact_line(&fact, divider.center().offset(0.0, height * 0.28), frame.width - 12.0))
        .child(chip(divider.center().offset(0.0, height * 0.68)))
}

/// Returns the width of a piece of a fact, including the gap after its coin.
fn piece_width((content, coin): &(String, Option<u32>)) -> f64 {
    text::width(content, MIN_FONT_SIZE) + coin.map_or(0.0, |number| coin_width(number) + 16.0)
}

fn line_width(pieces: &[(String, Option<u32>)]) -> f64 {
    pieces.iter().map(piece_width).sum::<f64>() - 12.0
}

/// Returns the pieces of a fact in one centered line.
fn fact_line(pieces: &[(String, Option<u32>)], center: Point, max_width: f64) -> Item {
    if let [(content, None)] = pieces {
        return Item::of_text(
            "fact",
            Shape::centered_label(center, content, 16.0).fit_text(max_width),
        );
    }
    let total = line_width(pieces);
    let mut item = Item::new("positions", Rect::around(center, total, 22.0));
    let mut left = center.offset(-total / 2.0, 0.0);
    for piece @ (content, coin) in pieces {
        let after = left.offset(text::width(content, MIN_FONT_SIZE) + 4.0, 0.0);
        item = item
            .shape(Shape::centered_label(left, content, MIN_FONT_SIZE).anchor(Anchor::Start))
            .shapes(coin.iter().flat_map(|number| icons::coin(after, *number)));
        left.x += piece_width(piece);
    }
    item
}

/// Describes the finding for a screen reader.
pub(super) fn summary(view: &View<'_>) -> String {
    let Finding { fact, chip: (consequence, ..) } = finding(view);
    let describe = |(content, coin): &(String, Option<u32>)| match coin {
        Some(number) => format!("{content} position {number}"),
        None => content.clone(),
    };
    format!("{}: {consequence}.", fact.iter().map(describe).collect::<Vec<_>>().join(", "))
}
