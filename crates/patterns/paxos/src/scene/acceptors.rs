//! Draws the acceptors as rows, with a column for each of the last ballots. A promise is a shutter
//! over all lower ballots, and only an acceptor's latest vote is solid.

use super::View;
use super::paint::{self, crew_color};
use crate::engine::acceptor::Slot;
use crate::engine::ballot::{Ballot, Vote};
use crate::engine::cast::{code, person};
use crate::engine::protocol::slot;
use crate::story::facts::round::Round;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Anchor, Color, Item, Rect, Shape, Sign, things};
use pieces::scene::casing;
use sim::NodeId;

/// A row of this height has room for a second line of text.
const TALL: f64 = 42.0;
const SLATS_PER_CELL: u32 = 10;

struct Column {
    ballot: Ballot,
    /// `None` if no robot has started the ballot.
    round: Option<Round>,
}

struct Row<'v> {
    view: &'v View<'v>,
    columns: &'v [Column],
    id: NodeId,
    frame: Rect,
    slot: Slot,
}

pub(super) fn items(view: &View<'_>) -> Vec<Item> {
    let column = |ballot| Column { ballot, round: Round::of(view.shot, ballot) };
    let columns: Vec<Column> = view.columns().into_iter().map(column).collect();
    let row = |id| {
        let slot = slot(view.shot.world, id, view.car);
        Row { view, columns: &columns, id, frame: view.layout.row(id), slot }.item()
    };
    let heading = view.settings.is_paxos().then(|| heading(view, &columns));
    view.acceptors().map(row).chain(heading).collect()
}

fn heading(view: &View<'_>, columns: &[Column]) -> Item {
    let frame = view.layout.heading();
    let end = frame.at(view.layout.label_width - 8.0, frame.height / 2.0);
    let title = Shape::centered_label(end, "Ballot", MIN_FONT_SIZE)
        .anchor(Anchor::End)
        .fill(Color::MutedText);
    let title = Item::of_text("title", title);
    let mut item = Item::new("ballots", frame.union(title.bounds)).child(title);
    for (index, Column { ballot, .. }) in columns.iter().enumerate() {
        let number = format!("#{}", ballot.number);
        let with_owner = format!("{number} {}", person(ballot.owner()));
        let longest = if view.layout.is_narrow() { &number } else { &with_owner };
        let label = paint::label(view.layout.cell(frame, index), &[longest, &number]);
        item = item.child(Item::of_text(number, label.fill(crew_color(ballot.owner()))));
    }
    item
}

impl Row<'_> {
    fn item(&self) -> Item {
        let outline = casing(Shape::rect(self.frame, 8.0), self.view.shot.status(self.id));
        let key = format!("acceptor-{}", code(self.id));
        let item = Item::new(key, self.frame).shape(outline).node(self.id);
        if !self.view.settings.is_paxos() {
            return item.children(self.held_color()).children(self.name());
        }
        let cells = (0..self.columns.len()).map(|index| self.cell(index));
        item.children(self.shutter()).children(cells).children(self.lock()).children(self.name())
    }

    /// Returns the current vote if its ballot has no column.
    fn hidden_vote(&self) -> Option<Vote> {
        let vote = self.slot.accepted.filter(|_| self.view.settings.is_paxos())?;
        self.columns.iter().all(|column| column.ballot != vote.ballot).then_some(vote)
    }

    /// Returns the name and the promise. The name makes room for an outage or a hidden vote.
    fn name(&self) -> Vec<Item> {
        if self.view.layout.is_narrow() {
            return self.narrow_name();
        }
        let letter = code(self.id).to_string();
        let has_promise_line = self.slot.promised > 0 && self.frame.height >= TALL;
        let middle = self.frame.height / 2.0 - if has_promise_line { 9.0 } else { 0.0 };
        let outage = things::outage_label(self.view.shot.status(self.id));
        let name = match (self.hidden_vote(), outage) {
            (Some(_), _) => letter,
            (None, Some((word, ..))) => format!("{letter} {word}"),
            (None, None) => format!("Acceptor {letter}"),
        };
        let name = Shape::centered_label(self.frame.at(7.0, middle), name, MIN_FONT_SIZE)
            .anchor(Anchor::Start);
        let color = outage.map_or(Color::Ink, |(_, color, _)| color);
        let mut items = vec![Item::of_text("name", name.fill(color))];
        let width = self.view.layout.label_width;
        if let Some(Vote { ballot, color }) = self.hidden_vote() {
            let frame = self.frame.sub_rect(20.0, middle - 9.5, width - 27.0, 19.0);
            let numbered = format!("{color} #{}", ballot.number);
            items.push(paint::swatch("earlier", frame, color, &[&numbered, color.name()]));
        }
        if has_promise_line {
            let promised = self.slot.promised;
            let wordings = [
                format!("promised #{promised}"),
                format!("promised {promised}"),
                format!("≥ {promised}"),
            ];
            let (words, color) = match (self.hidden_vote(), outage) {
                (Some(_), Some((word, ..))) => (word, color),
                _ => (first_fitting(&wordings, MIN_FONT_SIZE, width - 9.0), Color::MutedText),
            };
            let line = Shape::text(self.frame.at(7.0, middle + 23.0), words, MIN_FONT_SIZE);
            items.push(Item::of_text("promised", line.fill(color)));
        }
        items
    }

    /// Returns the letter, on the paint of a hidden vote, and the sign of an outage in the corner.
    fn narrow_name(&self) -> Vec<Item> {
        let letter = code(self.id).to_string();
        let frame = Rect::around(self.frame.at(10.0, self.frame.height / 2.0), 15.0, 20.0);
        let mut items = vec![match self.hidden_vote() {
            Some(vote) => paint::swatch("name", frame, vote.color, &[&letter]),
            None => Item::of_text("name", paint::label(frame, &[&letter])),
        }];
        if let Some((word, color, sign)) = things::outage_label(self.view.shot.status(self.id)) {
            let corner = self.frame.at(self.frame.width - 7.0, 7.0);
            let shapes = [Shape::circle(corner, 8.0).tinted(color), sign.shape(corner, color, 0.6)];
            items.push(
                Item::new(word, Rect::around(corner, 16.0, 16.0)).shapes(shapes).into_backdrop(),
            );
        }
        items
    }

    /// Returns the color under a naive protocol, after the one that it has overwritten.
    fn held_color(&self) -> Vec<Item> {
        let Some(Vote { color, .. }) = self.slot.accepted else { return Vec::new() };
        let label_width = self.view.layout.label_width;
        let center = self.frame.center().offset(label_width / 2.0 - 2.0, 0.0);
        let width = ((self.frame.width - label_width) * 0.38).max(49.0);
        let shift = width / 2.0 + if self.view.layout.is_narrow() { 7.5 } else { 14.0 };
        let frame = |shift| Rect::around(center.offset(shift, 0.0), width, self.swatch_height());
        let held = |shift| paint::swatch("held", frame(shift), color, &[color.name()]);
        let Some(old) = self.view.history.votes_of(self.id).find(|it| it.color != color) else {
            return vec![held(0.0)];
        };
        vec![paint::faded("held", frame(-shift), old.color), paint::arrow(center), held(shift)]
    }

    fn swatch_height(&self) -> f64 {
        (self.frame.height - 10.0).clamp(18.0, 32.0)
    }

    /// Returns the area of the closed ballots, unless the promised one is left of the columns.
    fn closed_area(&self) -> Option<Rect> {
        let open = self.slot.promised.checked_sub(self.columns[0].ballot.number)?;
        let first = self.view.layout.cell(self.frame, 0);
        Some(first.sub_rect(0.0, 1.0, first.width * f64::from(open), first.height - 2.0))
    }

    fn shutter(&self) -> Option<Item> {
        let area = self.closed_area()?;
        let pitch = self.view.layout.cell(self.frame, 0).width / f64::from(SLATS_PER_CELL);
        // The spare slats wait under the bar, so that they unfold when the shutter moves.
        let slats = (0..SLATS_PER_CELL * (self.view.layout.columns - 1).max(2)).map(|index| {
            let x = (pitch * f64::from(index)).min(area.width);
            Shape::rect(area.sub_rect(x, 0.0, 0.8, area.height), 0.0).flat_fill(Color::ThinLine)
        });
        let sheet = Shape::rect(area, 0.0).flat_fill(Color::METAL);
        Some(Item::new("shutter", area).shape(sheet).shapes(slats).into_backdrop())
    }

    /// Returns the bar at the edge of the shutter, with a padlock if the row has room for one.
    fn lock(&self) -> Option<Item> {
        let area = self.closed_area()?;
        let bar = area.sub_rect(area.width - 1.5, 0.0, 3.0, area.height);
        let top = bar.at(1.5, 1.0);
        let padlock = [
            Shape::path(top, "M-3-2v-2a3 3 0 0 1 6 0v2").stroke(Color::Ink, 1.8),
            Shape::rect(Rect::around(top.offset(0.0, 2.0), 11.0, 9.0), 2.0).flat_fill(Color::Ink),
            Shape::path(top, "M0 1v2").stroke(Color::Panel, 1.8),
        ];
        let item = Item::new("lock", bar)
            .shape(Shape::rect(bar, 1.0).flat_fill(Color::Ink))
            .into_backdrop();
        let has_room = self.frame.height >= TALL || !self.view.layout.is_narrow();
        Some(if has_room { item.shapes(padlock) } else { item })
    }

    fn cell(&self, index: usize) -> Item {
        let Column { ballot, round } = &self.columns[index];
        let cell = self.view.layout.cell(self.frame, index);
        let frame =
            Rect::around(cell.center(), (cell.width - 18.0).max(49.0), self.swatch_height());
        let item = Item::new(format!("ballot-{}", ballot.number), cell);
        let mut votes = self.slot.accepted.into_iter().chain(self.view.history.votes_of(self.id));
        if let Some(vote) = votes.find(|vote| vote.ballot == *ballot) {
            return item.children(self.vote(vote, frame));
        }
        if let Some(round) = round.as_ref().filter(|it| it.rejected.acceptors().contains(&self.id))
        {
            return item.child(Item::new("rejected", frame).shapes([
                paint::droplet(frame.center().offset(-10.0, 0.0), round.color()),
                Sign::Cross.shape(frame.center().offset(10.0, 0.0), Color::Bad, 1.1),
            ]));
        }
        let empty = Shape::rect(frame, 6.0).hollow().stroke(Color::ThinLine, 0.8);
        let is_open = ballot.number >= self.slot.promised;
        item.children(is_open.then(|| Item::new("open", frame).shape(empty)))
    }

    /// Returns the swatch of `vote`, with a ring if that vote has chosen its color.
    fn vote(&self, vote: Vote, frame: Rect) -> Vec<Item> {
        let mut items = vec![if self.slot.accepted == Some(vote) {
            paint::swatch("vote", frame, vote.color, &[vote.color.name()])
        } else {
            paint::faded("vote", frame, vote.color)
        }];
        if self.view.choices.contains(&vote) {
            let color = if self.view.choices.len() == 1 { Color::Answer } else { Color::Bad };
            let ring = Shape::rect(frame.grown(3.0), 9.0).hollow().stroke(color, 2.6);
            items.push(Item::new("chosen", frame).shape(ring).into_backdrop());
        }
        items
    }
}
