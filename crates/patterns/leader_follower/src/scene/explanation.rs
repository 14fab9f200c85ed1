//! The panels that some story parts show in place of the timeline, and the notes that they put into
//! the free slot of a replica's log. The positions, epochs and outcomes in them come from the run.

use super::icons::{self, coin_width};
use super::{
    CAP_CHOICE, DISCARDS, EPOCH_FIRST, FENCING, NO_WAIT, POSITIONS, ROLES, SECOND_COPY, View, inset,
};
use crate::engine::cast::{ANA, BEN, FIRST_LEADER, letter, name};
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::engine::protocol::Node;
use crate::engine::replica::Replica;
use crate::settings::Replication;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Color, Item, Point, Rect, Shape, Sign, things};
use sim::NodeId;

const PIECE_GAP: f64 = 6.0;
const LINE_HEIGHT: f64 = 17.0;

pub(super) struct Explanation {
    title: &'static str,
    sections: Vec<Section>,
    /// The one label that the narrow layout has room for.
    gist: (&'static str, Color),
}

/// A heading, a row of pieces, and a caption. The caption may be empty or have several lines.
struct Section {
    heading: String,
    pieces: Vec<Piece>,
    caption: (String, Color),
}

enum Piece {
    Coin(u32),
    Chip(String, Color, Option<Sign>),
}

fn section(heading: &str, pieces: Vec<Piece>, caption: &str, color: Color) -> Section {
    Section { heading: heading.to_string(), pieces, caption: (caption.to_string(), color) }
}

fn chip(label: impl ToString, color: Color, sign: Option<Sign>) -> Piece {
    Piece::Chip(label.to_string(), color, sign)
}

/// Returns the explanation that the current story part asks for, if any.
pub(super) fn of(view: &View<'_>) -> Option<Explanation> {
    type Builder = fn(&View<'_>) -> Option<Explanation>;
    let builders: [(&str, Builder); 6] = [
        (POSITIONS, positions),
        (NO_WAIT, no_wait),
        (FENCING, failover),
        (EPOCH_FIRST, epoch_first),
        (SECOND_COPY, second_copy),
        (CAP_CHOICE, cap_choice),
    ];
    builders.iter().find(|(cue, _)| view.shot.has_cue(cue)).and_then(|(_, build)| build(view))
}

/// Returns the wordings and the color of the note in a replica's free slot, if the part has one.
pub(super) fn note(view: &View<'_>, id: NodeId, replica: &Replica) -> Option<([String; 2], Color)> {
    let has = |cue| view.shot.has_cue(cue);
    let (wordings, color) = if has(ROLES) && replica.is_leader {
        (["takes\nevery\nchange", "takes\nsaves"], Color::Request)
    } else if has(ROLES) {
        (["copies it,\nanswers\nreads", "takes\nreads"], Color::Answer)
    } else if has(NO_WAIT) && replica.is_leader {
        (["confirms\nalone", "saves\nalone"], Color::Warn)
    } else if has(FENCING) && replica.epoch > 1 {
        let long = format!("rejects\nchanges of\nepoch {}", replica.epoch - 1);
        return Some(([long, format!("shuts\nout {}", letter(FIRST_LEADER))], Color::Bad));
    } else if has(DISCARDS) {
        let discarded = view.shot.notes().iter().rev().find_map(|(_, node, note)| match note {
            Note::Discarded { addresses } if *node == id => addresses.last(),
            _ => None,
        })?;
        let short = format!("{}\ngone", discarded.street());
        return Some(([format!("{discarded}\ndiscarded"), short], Color::Bad));
    } else {
        return None;
    };
    Some((wordings.map(String::from), color))
}

fn positions(view: &View<'_>) -> Option<Explanation> {
    let (leader, Node::User(ana)) = (view.leader().1, view.shot.world.node(ANA)) else {
        return None;
    };
    let newest = chip(leader.newest(), icons::color(leader.newest()), None);
    let entry = vec![Piece::Coin(leader.end.length), newest];
    let session = vec![Piece::Coin(ana.session.length)];
    Some(Explanation {
        title: "What the coins mean",
        sections: vec![
            section("Position", entry, "a change’s number\nin the log", Color::MutedText),
            section(
                "Ana’s session",
                session,
                "the highest position\nshe wrote or saw",
                Color::MutedText,
            ),
        ],
        gist: ("coin: log position", Color::Warn),
    })
}

/// Returns a chip for each replica, checked if `is_checked` accepts it.
fn replicas(view: &View<'_>, is_checked: impl Fn(NodeId) -> bool) -> Vec<Piece> {
    let replica = |id| {
        if is_checked(id) {
            chip(letter(id), Color::Answer, Some(Sign::Check))
        } else {
            chip(letter(id), Color::MutedText, None)
        }
    };
    view.config.replicas().map(replica).collect()
}

fn no_wait(view: &View<'_>) -> Option<Explanation> {
    let (on, alone) = (chip("on", Color::Answer, Some(Sign::Check)), view.leader().0);
    let alone = replicas(view, |id| id == alone);
    Some(Explanation {
        title: "Before Ana saves",
        sections: vec![
            section("Sessions", vec![on], "protect her reads", Color::MutedText),
            section(
                "“Saved” waits for",
                alone,
                "no follower, so there\nis only one copy",
                Color::Warn,
            ),
        ],
        gist: ("no wait for followers", Color::Warn),
    })
}

fn failover(view: &View<'_>) -> Option<Explanation> {
    let reports = view.shot.deliveries().filter_map(|(_, sent)| match sent.message {
        Message::Report { end, .. } => {
            Some([chip(letter(sent.from), Color::Ink, None), Piece::Coin(end.length)])
        }
        _ => None,
    });
    let (id, leader) = view.leader();
    let winner = format!("tie: {} wins by name", letter(id));
    let new = chip(format!("{}: epoch {}", letter(id), leader.epoch), Color::Answer, None);
    let old = format!("{}: epoch {}", letter(FIRST_LEADER), leader.epoch - 1);
    let old = chip(old, Color::Bad, Some(Sign::Cross));
    Some(Explanation {
        title: "The failover",
        sections: vec![
            section(
                "Highest position leads",
                reports.flatten().collect(),
                &winner,
                Color::MutedText,
            ),
            section("New leader, new epoch", vec![new], "", Color::MutedText),
            section("Fencing", vec![old], "its changes are rejected", Color::Bad),
        ],
        gist: ("old epoch rejected", Color::Bad),
    })
}

fn epoch_first(view: &View<'_>) -> Option<Explanation> {
    let (replica, has, needs) = inset::outranked_read(view)?;
    let position = |it: Position, color| {
        vec![chip(format!("epoch {}", it.epoch), color, None), Piece::Coin(it.length)]
    };
    let (holder, lost) = (format!("{} has", letter(replica)), &view.lost_save()?.address);
    let lost = chip(format!("{lost} is lost"), Color::Bad, Some(Sign::Cross));
    Some(Explanation {
        title: "Why no wait?",
        sections: vec![
            section(
                "Ana’s session asked for",
                position(needs, Color::MutedText),
                "",
                Color::MutedText,
            ),
            section(
                &holder,
                position(has, Color::Warn),
                "a newer epoch beats\nany older position",
                Color::Warn,
            ),
            section("So it answers at once", vec![lost], "", Color::Bad),
        ],
        gist: ("newer epoch: no wait", Color::Bad),
    })
}

fn second_copy(view: &View<'_>) -> Option<Explanation> {
    if view.config.replication != Replication::Semi {
        return None;
    }
    let notes = view.shot.notes();
    let saved = notes.iter().position(|(.., note)| matches!(note, Note::Saved { .. }))?;
    let had_copy = |id| {
        notes[..saved].iter().any(|(_, node, note)| {
            *node == id && matches!(note, Note::Appended { .. } | Note::Applied { .. })
        })
    };
    let (id, leader) = view.leader();
    let kept = format!("{} has {}", letter(id), leader.newest());
    let kept = chip(kept, Color::Answer, Some(Sign::Check));
    Some(Explanation {
        title: "Semi-synchronous",
        sections: vec![
            section(
                "“Saved” waited for",
                replicas(view, had_copy),
                "one follower’s copy",
                Color::MutedText,
            ),
            section("After the failover", vec![kept], "nothing is lost", Color::Answer),
            section(
                "Synchronous needs all",
                replicas(view, |_| true),
                "the slowest sets the pace",
                Color::Warn,
            ),
        ],
        gist: ("the second copy kept it", Color::Answer),
    })
}

fn cap_choice(view: &View<'_>) -> Option<Explanation> {
    let stale = view.shot.world.history().last_page(BEN).filter(|page| page.missed.is_some())?;
    view.shot.notes().iter().find(|it| matches!(it.2, Note::ReloadTimedOut))?;
    let failure = |label: String| vec![chip(label, Color::Bad, Some(Sign::Cross))];
    let (answer, wait) =
        (format!("Answer {} now", name(BEN)), format!("or make {} wait", name(ANA)));
    let stale = failure(format!("stale {}", stale.reply.address));
    Some(Explanation {
        title: "CAP: in a partition",
        sections: vec![
            section(&answer, stale, "available,\nbut not consistent", Color::Warn),
            section(
                &wait,
                failure("no answer".to_string()),
                "consistent,\nbut not available",
                Color::Warn,
            ),
        ],
        gist: ("stale, or no answer", Color::Bad),
    })
}

impl Explanation {
    pub(super) fn item(&self, view: &View<'_>) -> Item {
        let frame = view.layout.inset();
        if view.layout.is_narrow() {
            let (label, color) = self.gist;
            return Item::new("inset", frame).child(things::chip(
                label,
                frame.center(),
                label,
                color,
                None,
            ));
        }
        let spare = frame.height - 32.0 - self.sections.iter().map(Section::height).sum::<f64>();
        let (margin, mut y) = (spare / self.sections.len() as f64, 32.0);
        let sections = self.sections.iter().map(|section| {
            let area = frame.sub_rect(4.0, y, frame.width - 8.0, section.height() + margin);
            y += area.height;
            section.item(area)
        });
        things::titled_panel("inset", frame, self.title, Color::ThinLine).children(sections)
    }

    /// Describes the panel for a screen reader.
    pub(super) fn summary(&self) -> String {
        let piece = |piece: &Piece| match piece {
            Piece::Coin(number) => format!("position {number}"),
            Piece::Chip(label, _, Some(Sign::Check)) => format!("{label} (yes)"),
            Piece::Chip(label, ..) => label.clone(),
        };
        let section = |Section { heading, pieces, caption: (caption, _) }: &Section| {
            let caption = (!caption.is_empty()).then(|| caption.replace('\n', " "));
            let words: Vec<String> = pieces.iter().map(piece).chain(caption).collect();
            format!("{heading}: {}.", words.join(", "))
        };
        self.sections.iter().map(section).collect::<Vec<_>>().join(" ")
    }
}

impl Section {
    fn height(&self) -> f64 {
        48.0 + LINE_HEIGHT * self.caption.0.lines().count() as f64
    }

    fn item(&self, frame: Rect) -> Item {
        let top = frame.center().offset(0.0, -self.height() / 2.0);
        let width = self.pieces.iter().map(|it| it.width() + PIECE_GAP).sum::<f64>() - PIECE_GAP;
        let mut left = top.offset(-width / 2.0, 33.0);
        let pieces = self.pieces.iter().enumerate().map(|(index, piece)| {
            let item = piece.item(&index.to_string(), left);
            left.x += piece.width() + PIECE_GAP;
            item
        });
        let (caption, color) = &self.caption;
        let line = |(row, line): (u32, &str)| {
            let center = top.offset(0.0, 57.0 + LINE_HEIGHT * f64::from(row));
            Shape::centered_label(center, line, MIN_FONT_SIZE).fill(*color)
        };
        let divider = [frame.at(8.0, 0.0), frame.at(frame.width - 8.0, 0.0)];
        Item::new(&self.heading, frame)
            .shape(Shape::line(&divider).stroke(Color::ThinLine, 1.0))
            .shape(
                Shape::centered_label(top.offset(0.0, 8.0), &self.heading, 15.0)
                    .fit_text(frame.width - 12.0),
            )
            .shapes((0..).zip(caption.lines()).map(line))
            .children(pieces)
    }
}

impl Piece {
    fn width(&self) -> f64 {
        match self {
            Piece::Coin(number) => coin_width(*number),
            Piece::Chip(label, _, sign) => things::chip_width(label, *sign),
        }
    }

    fn item(&self, key: &str, left: Point) -> Item {
        let center = left.offset(self.width() / 2.0, 0.0);
        match self {
            Piece::Coin(number) => Item::new(key, Rect::around(center, self.width(), 22.0))
                .shapes(icons::coin(left, *number)),
            Piece::Chip(label, color, sign) => things::chip(key, center, label, *color, *sign),
        }
    }
}

/// Draws the longer of a note's wordings if it fits in `slot`, or else the shorter. Returns `None`
/// if the slot is too low for both.
pub(super) fn note_item(slot: Rect, wordings: &[String; 2], color: Color) -> Option<Item> {
    let is_too_tall = |text: &str| LINE_HEIGHT * text.lines().count() as f64 - 2.0 > slot.height;
    let [long, short] = wordings;
    let is_too_wide = long.lines().any(|line| text::width(line, MIN_FONT_SIZE) + 8.0 > slot.width);
    let wording = if is_too_wide || is_too_tall(long) { short } else { long };
    if is_too_tall(wording) {
        return None;
    }
    let lines: Vec<&str> = wording.lines().collect();
    let top = -LINE_HEIGHT * (lines.len() as f64 - 1.0) / 2.0;
    let line = |(row, line): (u32, &str)| {
        let center = slot.center().offset(0.0, top + LINE_HEIGHT * f64::from(row));
        Shape::centered_label(center, line, MIN_FONT_SIZE).fill(color)
    };
    Some(Item::new("note", slot).shapes((0..).zip(lines).map(line)))
}
