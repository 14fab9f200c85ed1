//! The whiteboard of a design question: a diagram that grows with each sentence of the answer.
//!
//! `grid.rs` places the boxes, `drawing.rs` and `arrows.rs` draw, and `description.rs` serves
//! screen readers. This file reads the `+` lines that follow a sentence's runs in
//! `texts/designs.txt`:
//!
//! ```text
//! + store Charges | c2 | key → result        a box, with its cell and an optional note
//! + arrow App -> Checkout | buy | same key   an arrow, and the lines of its label
//! + zone Region 1 | a1 | d1                  an outline from the top left to the bottom right cell
//! + problem Stock | fails                    marks a box red for this sentence
//! + played Stock | Node 2                    the box's name in this sentence's run
//! + summary Both regions share…              the caption of the finished diagram
//! ```
//!
//! A box is a `user`, `service`, `store`, `cluster` or `cache`, and has a unique name. Cells run
//! from `a1` to `d3`. The arrow `<->` points both ways, and `-x` fails. A later box replaces the
//! one in its cell, and a later arrow the one between its boxes.
//! `cargo test -p patternscope --lib whiteboard` reports invalid lines and overlaps.

mod arrows;
mod description;
mod drawing;
mod grid;

use super::read::{Item, sections};
use super::{designs, pictures};
use grid::{Cell, Grid};
use lesson::draw::Room;
use maud::{Html, html};

/// The diagram at one sentence, or the finished one.
#[derive(Debug, Default)]
pub struct Whiteboard {
    /// The design's main idea, in one sentence.
    pub summary: &'static str,
    nodes: Vec<Node>,
    arrows: Vec<Arrow>,
    zones: Vec<Zone>,
    /// The cells that the finished diagram fills.
    final_cells: Vec<Cell>,
}

/// A box of the diagram.
#[derive(Debug)]
struct Node {
    kind: Kind,
    cell: Cell,
    name: &'static str,
    note: &'static str,
    /// Whether the current sentence is about it.
    is_marked: bool,
    problem: Option<&'static str>,
    /// Its name in the current sentence's run.
    played_by: Option<&'static str>,
}

#[derive(Copy, Clone, Debug, PartialEq)]
enum Kind {
    User,
    Service,
    Store,
    Cluster,
    Cache,
}

impl Kind {
    const ALL: [Kind; 5] = [Kind::User, Kind::Service, Kind::Store, Kind::Cluster, Kind::Cache];

    fn name(self) -> &'static str {
        match self {
            Kind::User => "user",
            Kind::Service => "service",
            Kind::Store => "store",
            Kind::Cluster => "cluster",
            Kind::Cache => "cache",
        }
    }
}

#[derive(Debug)]
struct Arrow {
    /// The indices of the nodes at its tail and at its head.
    ends: [usize; 2],
    flow: Flow,
    /// The lines of its label.
    label: Vec<&'static str>,
    is_marked: bool,
}

#[derive(Copy, Clone, Debug, PartialEq)]
enum Flow {
    OneWay,
    BothWays,
    Fails,
}

const FLOWS: [(&str, Flow); 3] =
    [(" -> ", Flow::OneWay), (" <-> ", Flow::BothWays), (" -x ", Flow::Fails)];

/// An outline around the cells from the top left `first` to the bottom right `last`.
#[derive(Debug)]
struct Zone {
    name: &'static str,
    first: Cell,
    last: Cell,
}

impl Whiteboard {
    /// Returns the diagram of the design question `id` at the sentence with index `point`. Without
    /// a point, returns the finished diagram, in which nothing is marked.
    pub(super) fn of(id: &str, point: Option<usize>) -> Option<Whiteboard> {
        let answer = sections(designs::TEXT).into_iter().find(|it| it.id == id)?;
        Whiteboard::read(&answer.items, point).ok()
    }

    /// Reads the lines of an answer. The error is the start of the first invalid line.
    fn read(lines: &[Item<'static>], point: Option<usize>) -> Result<Whiteboard, &'static str> {
        let mut board = Whiteboard::default();
        let sentences = lines.chunk_by(|_, next| designs::diagram_line(next).is_some());
        for sentence in sentences.take(point.map_or(usize::MAX, |at| at + 1)) {
            board.clear_marks();
            for line in &sentence[1..] {
                board.apply(line).ok_or(line.part(0))?;
            }
        }
        if point.is_some() {
            board.final_cells = Whiteboard::read(lines, None)?.final_cells;
        } else {
            board.clear_marks();
            board.final_cells = board.nodes.iter().map(|node| node.cell).collect();
        }
        Ok(board)
    }

    fn clear_marks(&mut self) {
        for node in &mut self.nodes {
            node.is_marked = false;
            node.problem = None;
            node.played_by = None;
        }
        for arrow in &mut self.arrows {
            arrow.is_marked = false;
        }
    }

    fn apply(&mut self, line: &Item<'static>) -> Option<()> {
        let (keyword, name) = designs::diagram_line(line)?.split_once(' ')?;
        let cell = |field| Cell::parse(line.part(field));
        match keyword {
            "summary" => self.summary = name,
            "arrow" => self.add_arrow(name, &line.parts[1..])?,
            "zone" => self.zones.push(Zone { name, first: cell(1)?, last: cell(2)? }),
            "problem" => self.mark(name)?.problem = Some(*line.parts.get(1)?),
            "played" => self.mark(name)?.played_by = Some(*line.parts.get(1)?),
            _ => self.add_node(Node {
                kind: Kind::ALL.into_iter().find(|kind| kind.name() == keyword)?,
                cell: cell(1)?,
                name,
                note: line.part(2),
                is_marked: true,
                problem: None,
                played_by: None,
            })?,
        }
        Some(())
    }

    fn index_of(&self, name: &str) -> Option<usize> {
        self.nodes.iter().position(|node| node.name == name)
    }

    fn mark(&mut self, name: &str) -> Option<&mut Node> {
        let at = self.index_of(name)?;
        self.nodes[at].is_marked = true;
        self.nodes.get_mut(at)
    }

    /// Adds a node, or replaces the one in its cell. Fails if another cell has its name.
    fn add_node(&mut self, node: Node) -> Option<()> {
        if self.nodes.iter().any(|it| it.name == node.name && it.cell != node.cell) {
            return None;
        }
        match self.nodes.iter_mut().find(|it| it.cell == node.cell) {
            Some(earlier) => *earlier = node,
            None => self.nodes.push(node),
        }
        Some(())
    }

    fn add_arrow(&mut self, route: &str, label: &[&'static str]) -> Option<()> {
        let (sign, flow) = FLOWS.into_iter().find(|(sign, _)| route.contains(*sign))?;
        let (from, to) = route.split_once(sign).filter(|(from, to)| from != to)?;
        let ends = [self.index_of(from)?, self.index_of(to)?];
        self.arrows.retain(|earlier| !earlier.ends.iter().all(|end| ends.contains(end)));
        self.arrows.push(Arrow { ends, flow, label: label.to_vec(), is_marked: true });
        Some(())
    }

    fn ends(&self, arrow: &Arrow) -> [&Node; 2] {
        arrow.ends.map(|at| &self.nodes[at])
    }

    /// Returns each name in the run that stands for a box of another name, with that box's name.
    pub fn aliases(&self) -> Vec<(&'static str, &'static str)> {
        let all = self.nodes.iter().filter_map(|node| Some((node.played_by?, node.name)));
        all.filter(|(alias, name)| alias != name).collect()
    }

    /// Renders the picture, and its description for screen readers.
    pub fn markup(&self, room: Room) -> Html {
        let grid = Grid::of(room);
        let shapes = html! { @for it in drawing::shapes(self, &grid) { (pictures::shape(&it)) } };
        html! {
            figure.whiteboard.upright[grid.is_upright] aria-label="Whiteboard"
                data-test="whiteboard" {
                (pictures::canvas(grid.area, "", &shapes))
                @if grid.is_upright { (self.arrow_labels()) }
                div.hidden { (description::markup(self)) }
            }
        }
    }

    /// Lists the labels for which an upright picture has no room. At a sentence, it lists only
    /// that sentence's arrows. Screen readers have the description instead.
    fn arrow_labels(&self) -> Html {
        let is_at_sentence = self.arrows.iter().any(|arrow| arrow.is_marked)
            || self.nodes.iter().any(|node| node.is_marked);
        let is_listed =
            |arrow: &&Arrow| !arrow.label.is_empty() && (arrow.is_marked || !is_at_sentence);
        html! {
            ul.arrow-labels aria-hidden="true" {
                @for arrow in self.arrows.iter().filter(is_listed) {
                    @let [from, to] = self.ends(arrow);
                    @let sign = if arrow.flow == Flow::BothWays { " ↔ " } else { " → " };
                    li { b { (from.name) (sign) (to.name) ":" } " " (arrow.label.join(" ")) }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests;
