//! Parses and updates a session's view settings. They are stored in the link (`at=`, `select=`,
//! `with=`, …) and change what is shown, but not the run.
//!
//! The settings include the cursor (the current event), the selected item, a second item to compare
//! it with, the cut and the embed mode. A cut divides the events into past and future. The embed
//! mode says which part of the page an iframe shows.
//!
//! This file also decides which items are highlighted, so that all views agree. It also describes
//! what the current event changed on a node's card (the display of the node's state).

use super::chapters::split_part;
use super::experiments::SETUP;
use super::{END, Kind, Session, notes, target_text};
use crate::exercise::assignment;
use crate::lesson::{CommandSpec, Params, inspect};
use crate::link::{Complaint, Link, intervention};
use crate::run::Trace;
use crate::run::cut::Cut;
use crate::run::limits::ACTS_MAX;
use crate::run::trace::Ending;
use crate::sim::time::NodeId;
use crate::view::Target;

/// The highlight of an item, which is the same in every view.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// The item is selected, belongs to the selected item (see `Session::belongs`), or is compared
    /// with it.
    Selected,
    /// The item is hovered, or belongs to the hovered item.
    Hovered,
}

/// The part of the page that is shown when it is embedded in an iframe.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Embed {
    /// Stage, caption and diagram.
    Run,
    /// Stage, caption and story.
    Story,
    /// Stage, caption and algorithm.
    Code,
    /// Stage, caption and charts.
    Chart,
}

impl Embed {
    /// Each variant with its keyword in links.
    const WORDS: [(&str, Embed); 4] = [
        ("1", Embed::Run),
        ("story", Embed::Story),
        ("code", Embed::Code),
        ("chart", Embed::Chart),
    ];

    /// Returns its keyword in links.
    pub fn word(self) -> &'static str {
        let own = Embed::WORDS.iter().find(|(_, part)| *part == self);
        own.map_or("1", |(word, _)| word)
    }
}

/// A change that one step made to a node's card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The name of the row, cell or mark that changed.
    pub name: String,
    /// The old value, or `None` if the row was added.
    pub was: Option<String>,
    /// The new value, or `None` if the row was removed.
    pub is: Option<String>,
}

/// Returns `link` in canonical form, using its run `trace` to resolve names. Invalid parts are left
/// as the user entered them.
pub fn canonical_link(
    params: &Params,
    commands: &[CommandSpec],
    trace: &Trace,
    link: Link,
) -> Link {
    let mut link = canonical_view(trace, link);
    link.params = params.canonicalize(&link.params);
    for text in link.acts.iter_mut().take(ACTS_MAX) {
        *text = intervention::canonicalize(commands, &trace.cast, text);
    }
    link
}

/// Repairs near misses in the `at`, `select`, `with` and `cut` values of `link`, such as stray
/// characters around an event number. A value is replaced only if the result is valid.
fn canonical_view(trace: &Trace, mut link: Link) -> Link {
    let event = |text: &str| {
        let number = text.trim_matches(|c: char| !c.is_ascii_digit());
        (!text.contains(['-', '−'])).then(|| number.to_string())
    };
    let target = |text: &str| Some(intervention::normalize_selection(&trace.cast, text));
    let listed = |text: &str| Some(text.replace([' ', ';', '.'], ",").replace(",,", ","));
    let is_target = |text: &str| target_text::read(trace, text).is_some();
    let repair = |value: &mut Option<String>,
                  fits: &dyn Fn(&str) -> bool,
                  repaired: &dyn Fn(&str) -> Option<String>| {
        if let Some(text) = value.as_mut().filter(|text| !fits(text))
            && let Some(other) = repaired(text).filter(|other| fits(other))
        {
            *text = other;
        }
    };
    let is_moment = |text: &str| {
        [END, SETUP].contains(&text) || text.parse::<u32>().is_ok() || split_part(text).is_some()
    };
    repair(&mut link.at, &is_moment, &event);
    repair(&mut link.select, &is_target, &target);
    repair(&mut link.with, &is_target, &target);
    repair(&mut link.cut, &|text| Cut::read(trace, text).is_some(), &listed);
    link
}

impl Session {
    /// Applies the link's view settings, and records a complaint for each invalid one.
    pub(super) fn with_view_state(mut self) -> Session {
        let last = self.trace.last();
        self.link = canonical_view(&self.trace, self.link);
        (self.cursor, self.previous_cursor) = (self.opening(), self.opening());
        (self.selected, self.compared, self.beside, self.cut) = (None, None, None, None);
        self.pending_parts = 0;
        self.complaints.clear();
        if let (Some(id), None) = (&self.link.exercise, &self.exercise) {
            let bad_id = assignment::student_of(id).map(assignment::normalize_id);
            let bad_id = bad_id.and_then(Result::err);
            let why = bad_id.as_deref().unwrap_or("this pattern has no exercise of this name");
            self.complaints.push(Complaint::new(&format!("exercise={id}"), why));
        }
        let (notes, complaints) = notes::parse(&self.link.notes, last);
        self.notes = notes;
        self.complaints.extend(complaints);
        if self.link.at.as_deref() == Some(SETUP) {
            // Replace `at=setup` with the event number that it stands for, so that a link shared
            // from here always opens at that event. Omit `at` if the run opens there anyway.
            let setup = self.setup();
            self.link.at = (setup != self.cursor).then(|| setup.to_string());
        }
        if let Some(text) = &self.link.at {
            let part = format!("at={text}");
            match text.parse::<u32>() {
                Ok(at) if at <= last => self.cursor = at,
                Ok(_) => {
                    let why = format!("the last event is {last}, so it is shown instead");
                    self.cursor = last;
                    self.complaints.push(Complaint::new(&part, &why));
                }
                Err(_) if text == END => self.cursor = last,
                Err(_) => match self.parse_part(text) {
                    Some(moment) => (self.cursor, self.pending_parts) = moment,
                    None => {
                        let why = "that is not the number of an event; the start is shown";
                        self.complaints.push(Complaint::new(&part, why));
                    }
                },
            }
        }
        let whole_page = self.embed().is_none();
        let mut complain = |name: &str, text: &str, why: &str| {
            self.complaints.push(Complaint::new(&format!("{name}={text}"), why));
        };
        if let Some(text) = &self.link.select {
            self.selected = target_text::read(&self.trace, text);
            if self.selected.is_none() {
                let why = "there is no such node, event or message; nothing is selected";
                complain("select", text, why);
            }
        }
        if let Some(text) = &self.link.with {
            match (target_text::read(&self.trace, text), self.selected) {
                (Some(Target::Event(event)), _) => self.compared = Some(event),
                (Some(Target::Node(other)), Some(Target::Node(_))) => self.beside = Some(other),
                _ => complain("with", text, "there is no such event or node; nothing is compared"),
            }
        }
        if let Some(text) = self.link.clocks.as_ref().filter(|text| *text != "1") {
            complain("clocks", text, "it must be 1; no clocks are shown");
        }
        if let Some(text) = self.link.embed.as_ref().filter(|_| whole_page) {
            let why = "it must be 1, story, code or chart; the whole page is shown";
            complain("embed", text, why);
        }
        if let Some(text) = &self.link.cut {
            self.cut = Cut::read(&self.trace, text);
            if self.cut.is_none() {
                let why = "a cut needs one event number for each node; no cut is shown";
                complain("cut", text, why);
            }
        }
        self.furthest_seen = self.furthest_seen.max(self.cursor);
        self
    }

    pub(super) fn with_selection(mut self, target: Option<Target>) -> Session {
        let same = self.selected == target;
        self.selected = target;
        self.link.select = target.map(|target| target_text::text(&self.trace, target));
        self.complaints.retain(|complaint| !complaint.part.starts_with("select="));
        match target {
            Some(_) if same => self,
            Some(Target::Event(_)) if self.beside.is_none() => self,
            _ => self.with_compared_event(None),
        }
    }

    pub(super) fn with_compared_event(mut self, event: Option<u32>) -> Session {
        if event.is_some() && !matches!(self.selected, Some(Target::Event(_))) {
            let here = Target::Event(self.cursor);
            self = self.with_selection(Some(here));
        }
        let last = self.trace.last();
        self.compared = event.filter(|event| *event <= last);
        self.beside = None;
        let target = self.compared.map(Target::Event);
        self.link.with = target.map(|target| target_text::text(&self.trace, target));
        self.complaints.retain(|complaint| !complaint.part.starts_with("with="));
        self
    }

    pub(super) fn with_compared_node(self, node: NodeId, other: Option<NodeId>) -> Session {
        let mut next = self.with_selection(Some(Target::Node(node))).with_compared_event(None);
        next.beside = other.filter(|other| *other != node);
        let target = next.beside.map(Target::Node);
        next.link.with = target.map(|target| target_text::text(&next.trace, target));
        next
    }

    pub(super) fn with_clocks(mut self, is_shown: bool) -> Session {
        let is_shown = is_shown && !self.trace.clock_nodes().is_empty();
        self.link.clocks = is_shown.then(|| "1".to_string());
        self.complaints.retain(|complaint| !complaint.part.starts_with("clocks="));
        self
    }

    /// Whether the diagram shows logical clocks.
    pub fn clocks(&self) -> bool {
        self.link.clocks.as_deref() == Some("1") && !self.trace.clock_nodes().is_empty()
    }

    pub(super) fn with_cut(mut self, cut: Option<Cut>) -> Session {
        self.link.cut = cut.as_ref().map(Cut::text);
        self.cut = cut;
        self.complaints.retain(|complaint| !complaint.part.starts_with("cut="));
        self
    }

    /// Selects the next node or the next message in flight, and wraps around after the last.
    pub(super) fn select_next(self, kind: Kind) -> Session {
        let all: Vec<Target> = match kind {
            Kind::Letter => {
                self.trace.in_flight(self.cursor).map(|(id, _)| Target::Letter(id)).collect()
            }
            Kind::Node => (0..).map(NodeId).take(self.trace.cast.len()).map(Target::Node).collect(),
        };
        let now = all.iter().position(|target| Some(*target) == self.selected);
        let next = now.map_or(0, |now| (now + 1) % all.len());
        match all.get(next) {
            Some(target) => self.with_selection(Some(*target)),
            None => self,
        }
    }

    /// Returns the panel to show beside the run if the page is embedded, or `None` if it is not.
    pub fn embed(&self) -> Option<Embed> {
        let word = self.link.embed.as_deref()?;
        Embed::WORDS.iter().find(|(known, _)| *known == word).map(|(_, part)| *part)
    }

    /// Whether the page is embedded in another page.
    pub fn embedded(&self) -> bool {
        self.embed().is_some()
    }

    /// Returns the highlight of `target`, so that every view highlights the same items.
    pub fn emphasis(&self, target: Target) -> Option<Emphasis> {
        let shows = |of: Option<Target>| of.is_some_and(|of| self.belongs(target, of));
        let with = self.compared.map(Target::Event).or(self.beside.map(Target::Node));
        if shows(self.selected) || with == Some(target) {
            return Some(Emphasis::Selected);
        }
        shows(self.hovered).then_some(Emphasis::Hovered)
    }

    /// Whether `target` is highlighted along with `of`. Every item belongs to itself. A message
    /// also highlights the events that send it and that deliver or lose it. An event also
    /// highlights its node and its message.
    fn belongs(&self, target: Target, of: Target) -> bool {
        let is_endpoint = |id: u32, event: u32| {
            let message = self.trace.letters.get(id as usize);
            message.is_some_and(|message| {
                let end = match message.ending {
                    Ending::Arrived(event) | Ending::Lost(event, _) => Some(event),
                    Ending::Open(_) => None,
                };
                message.sent_by == event || end == Some(event)
            })
        };
        match (of, target) {
            _ if of == target => true,
            (Target::Letter(id), Target::Event(event)) => is_endpoint(id, event),
            (Target::Event(event), Target::Node(node)) => {
                self.trace.record(event).node == Some(node)
            }
            (Target::Event(event), Target::Letter(id)) => {
                self.trace.record(event).message == Some(id)
            }
            _ => false,
        }
    }

    /// Returns the changes that the current event made to the card of `node`.
    pub fn changes(&self, node: NodeId) -> Vec<Change> {
        let Some(before) = self.cursor.checked_sub(1) else {
            return Vec::new();
        };
        let stage = self.trace.stage();
        let (old, new) = (stage.card(before, node), stage.card(self.cursor, node));
        let (old, new) = (&old, &new);
        let value = |rows: &[inspect::Row], name: &str| {
            let row = rows.iter().find(|row| row.name == name);
            row.map(|row| row.value.clone())
        };
        let names = inspect::changed(old, new).into_iter();
        let mut changes: Vec<Change> = names
            .flat_map(|name| {
                let was = old.rows.iter().find(|row| row.name == name);
                match (was, new.rows.iter().find(|row| row.name == name)) {
                    (Some(old), Some(new)) if !new.cells.is_empty() => cell_changes(old, new),
                    _ => vec![Change {
                        name: name.to_string(),
                        was: value(&old.rows, name),
                        is: value(&new.rows, name),
                    }],
                }
            })
            .collect();
        let gone = old.rows.iter().filter(|row| value(&new.rows, &row.name).is_none());
        changes.extend(gone.map(|row| Change {
            name: row.name.clone(),
            was: Some(row.value.clone()),
            is: None,
        }));
        changes
    }

    /// Describes the current event's changes to the card of `node` in a sentence.
    pub fn describe_changes(&self, node: NodeId) -> String {
        let one = |change: &Change| {
            let name = &change.name;
            match (&change.was, &change.is) {
                (Some(was), Some(is)) if was != is => format!("{name} from {was} to {is}"),
                (None, Some(is)) => format!("{name}: {is}"),
                (Some(_), None) => format!("{name} (gone)"),
                _ => name.clone(),
            }
        };
        let changes: Vec<String> = self.changes(node).iter().map(one).collect();
        match changes.as_slice() {
            [] if self.cursor == 0 => "This is the start.".to_string(),
            [] => format!("This step changed nothing at {}.", self.trace.name(node)),
            [one] => format!("This step changed {one}."),
            [all @ .., last] => format!("This step changed {} and {last}.", all.join(", ")),
        }
    }
}

/// Maximum number of changed cells in a row that are listed individually.
const CELLS_LISTED_MAX: usize = 3;

/// Returns a change for each changed cell and each moved mark of a row. In two cases it returns a
/// single change that only names the row: if no cell or mark changed, and if too many cells
/// changed.
fn cell_changes(old: &inspect::Row, new: &inspect::Row) -> Vec<Change> {
    let diffs = inspect::diff_cells(&old.cells, &new.cells);
    let changed: Vec<_> = diffs.iter().filter(|one| one.changed()).collect();
    let moved: Vec<_> = new.marks.iter().filter(|mark| mark.moved(&old.marks)).collect();
    if changed.len() + moved.len() == 0 || changed.len() > CELLS_LISTED_MAX {
        return vec![Change { name: new.name.clone(), was: None, is: None }];
    }
    let value = |cell: &inspect::Cell| cell.value.clone();
    let cells = changed.into_iter().map(|one| Change {
        name: format!("{} {}", new.name, one.label()),
        was: one.was.map(value),
        is: one.is.map(value),
    });
    let marks = moved.into_iter().take(CELLS_LISTED_MAX).map(|mark| Change {
        name: mark.title(),
        was: mark.among(&old.marks).map(|was| was.value.clone()),
        is: Some(mark.value.clone()),
    });
    cells.chain(marks).collect()
}
