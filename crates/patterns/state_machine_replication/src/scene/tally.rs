//! A row of tiles below the table of logs, which some story parts show instead of a remark. It
//! counts what has happened in the run: the votes for a leader, the copies that committed an entry,
//! or the tries of a request.

use super::{SceneContext, cue};
use crate::engine::message::{Message, Note};
use crate::engine::rules::{Answer, Round};
use crate::text::{letter, names};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Rect, Shape};
use lesson::kit::words::pluralize;
use sim::NodeId;

const TILE_GAP: f64 = 4.0;

/// Adjacent tiles with one caption.
struct Group {
    tiles: Vec<String>,
    caption: String,
    color: Color,
}

pub(super) struct Tally {
    title: String,
    groups: Vec<Group>,
}

impl Tally {
    /// Returns the tally that the current story part asks for, if any.
    pub(super) fn of(ctx: &SceneContext<'_>) -> Option<Tally> {
        if ctx.shot.has_cue(cue::NO_OP) {
            votes(ctx)
        } else if ctx.shot.has_cue(cue::ROUTINE) {
            copies(ctx)
        } else if ctx.shot.has_cue(cue::SAME_ID) {
            tries(ctx)
        } else {
            None
        }
    }

    /// Draws the title, and below it the groups side by side.
    pub(super) fn shapes(&self, frame: Rect) -> Vec<Shape> {
        let title = Shape::centered_label(frame.at(frame.width / 2.0, 15.0), &self.title, 16.0);
        let mut shapes = vec![title.fit_text(frame.width - 16.0).fill(Color::Request)];
        let groups = || self.groups.iter().filter(|group| !group.tiles.is_empty());
        let spare = frame.width - groups().map(Group::width).sum::<f64>();
        let gap = spare / (groups().count() + 1) as f64;
        let mut x = gap;
        for group in groups() {
            shapes.extend(group.shapes(frame.sub_rect(x, 29.0, group.width(), 23.0)));
            x += group.width() + gap;
        }
        shapes
    }
}

impl Group {
    fn tile_width(&self) -> f64 {
        self.tiles.iter().map(|it| text::width(it, MIN_FONT_SIZE) + 8.0).fold(28.0, f64::max)
    }

    fn row_width(&self) -> f64 {
        (self.tile_width() + TILE_GAP) * self.tiles.len() as f64 - TILE_GAP
    }

    fn width(&self) -> f64 {
        self.row_width().max(text::width(&self.caption, MIN_FONT_SIZE))
    }

    /// Draws the tiles in `row`, and the caption below it.
    fn shapes(&self, row: Rect) -> Vec<Shape> {
        let (width, left) = (self.tile_width(), (row.width - self.row_width()) / 2.0);
        let tile = |(index, label): (u32, &String)| {
            let frame =
                row.sub_rect(left + f64::from(index) * (width + TILE_GAP), 0.0, width, row.height);
            let label = Shape::centered_label(frame.center(), label, MIN_FONT_SIZE);
            [Shape::rect(frame, 5.0).tinted(self.color), label.fill(self.color)]
        };
        let caption =
            Shape::centered_label(row.center().offset(0.0, 22.5), &self.caption, MIN_FONT_SIZE);
        (0..).zip(&self.tiles).flat_map(tile).chain([caption.fill(self.color)]).collect()
    }
}

/// Splits the nodes into the first majority that the leader heard from, and the rest. The leader
/// counts itself, and then each sender of a message that `is_counted` accepts.
fn first_majority(
    ctx: &SceneContext<'_>,
    leader: NodeId,
    is_counted: impl Fn(&Message) -> bool,
) -> [Vec<String>; 2] {
    let mut majority = vec![leader];
    for (_, sent) in ctx.shot.deliveries().filter(|(_, sent)| sent.to == leader) {
        if is_counted(sent.message) && !majority.contains(&sent.from) {
            majority.push(sent.from);
        }
    }
    majority.truncate(ctx.voters.majority());
    let rest: Vec<NodeId> = ctx.voters.iter().filter(|id| !majority.contains(id)).collect();
    [majority, rest].map(|ids| ids.into_iter().map(|id| letter(id).to_string()).collect())
}

fn votes(ctx: &SceneContext<'_>) -> Option<Tally> {
    let (leader, server) = ctx.leaders().next()?;
    let vote = Message::Voted { term: server.term, answer: Answer::Yes, round: Round::Real };
    let [majority, rest] = first_majority(ctx, leader, |message| *message == vote);
    let won = format!("{} for {}", pluralize(majority.len() as u64, "vote"), letter(leader));
    let left = format!("{} cannot elect a rival", rest.len());
    Some(Tally {
        title: "One vote each, so only one winner".to_string(),
        groups: vec![
            Group { tiles: majority, caption: won, color: Color::Answer },
            Group { tiles: rest, caption: left, color: Color::MutedText },
        ],
    })
}

fn copies(ctx: &SceneContext<'_>) -> Option<Tally> {
    let (leader, server) = ctx.leaders().next()?;
    let has_entry = |message: &Message| match message {
        Message::Accepted { matched, .. } => *matched >= server.commit,
        _ => false,
    };
    let [majority, rest] = first_majority(ctx, leader, has_entry);
    let enough = format!("first {} copies: committed", majority.len());
    Some(Tally {
        title: format!("A majority commits {}", names::entry(server.log.get(server.commit)?)),
        groups: vec![
            Group { tiles: majority, caption: enough, color: Color::Answer },
            Group { tiles: rest, caption: "not needed".to_string(), color: Color::MutedText },
        ],
    })
}

/// Groups the tries of the latest request in the log: those that reached no leader, the one that
/// was logged, and its repeats.
fn tries(ctx: &SceneContext<'_>) -> Option<Tally> {
    let notes = ctx.shot.notes();
    let (logged, request) = notes.iter().rev().find_map(|(event, _, note)| match note {
        Note::TakesUp { request, .. } => Some((*event, request)),
        _ => None,
    })?;
    let sent = notes.iter().filter(|(.., note)| {
        matches!(note, Note::Asked { op, .. } | Note::AsksAgain { op, .. }
            if (op.node, op.number) == (request.client, request.sequence))
    });
    let repeats = sent.clone().filter(|(event, ..)| *event > logged).count();
    let group = |count: usize, caption: &str, color| Group {
        tiles: vec![format!("ID {}", request.sequence); count],
        caption: caption.to_string(),
        color,
    };
    Some(Tally {
        title: "The sensor retries with the same ID".to_string(),
        groups: vec![
            group(sent.count().saturating_sub(repeats + 1), "failed", Color::Bad),
            group(1, "applied once", Color::Answer),
            group(repeats, "repeat: skipped", Color::Warn),
        ],
    })
}
