//! Draws a server with its last eight reads, and its shopper, who speaks for the newest one.

use super::{ANA_COLOR, BEN_COLOR, SLOW, View};
use crate::checks::history::Outcome;
use crate::engine::commands::Command;
use crate::engine::message::Source;
use crate::engine::protocol::{self, SERVER_A, database};
use crate::engine::server::{Phase, READ_TIMEOUT};
use crate::text::cards::activity;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Item, Rect, Room, Shape};
use lesson::kit::names::letter;
use pieces::scene::{Grid, Tile};
use sim::{NodeId, OpId, Span, Status, Time};

const READS_SHOWN: usize = 8;

/// The state of a read, as its shopper experiences it.
#[derive(Copy, Clone)]
enum State {
    Open(Phase),
    Ended(Outcome),
    /// Its server has crashed.
    Lost,
}

type Reads = [(OpId, State)];
type Speech = (String, Color);

pub(super) fn items(view: &View<'_>, server: NodeId) -> Vec<Item> {
    let frame = view.layout.server(server);
    let code = letter(server.0);
    let name = view.shot.trace.name(server);
    let status = view.shot.status(server);
    let machine = things::server(&format!("server-{code}"), frame, name, Color::Ink, status);
    let reads = latest_reads(view, server);
    let speech = reads.last().and_then(|(read, state)| speech(view, *read, *state));
    let is_down = status == Status::Down;
    let speech = speech.filter(|(_, color)| !is_down || *color == Color::Bad);
    let speech = if is_down && is_turned_away(view, server) { Some(no_page()) } else { speech };
    let shopper = protocol::shopper(server);
    let shirt = if server == SERVER_A { ANA_COLOR } else { BEN_COLOR };
    if view.layout.is_narrow() {
        return vec![machine.children(narrow_body(frame, &reads, shopper, speech)).node(server)];
    }

    let has_failed = matches!(reads.last(), Some((_, State::Ended(Outcome::Failed))));
    let mood = match speech {
        _ if is_down || has_failed => Mood::Sad,
        Some((_, Color::Bad)) => Mood::Sad,
        Some((_, Color::Answer)) => Mood::Glad,
        _ => Mood::Plain,
    };
    let feet = frame.at(26.0, -26.0);
    let key = format!("shopper-{code}");
    let person = things::person(&key, feet, shopper, (shirt, Outfit::Casual), mood);
    let slot = frame.sub_rect(64.0, -80.0, frame.width - 64.0, 52.0);
    let mut items = vec![machine.children(body(view, server, &reads)).node(server), person];
    items.extend(speech.map(|(words, color)| {
        things::bubble(&format!("speech-{code}: {words}"), slot, &words, color, Tail::Left)
    }));
    items
}

fn no_page() -> Speech {
    ("The page\ndid not load.".into(), Color::Bad)
}

/// Whether the latest command to read has found `server` down.
fn is_turned_away(view: &View<'_>, server: NodeId) -> bool {
    let trace = view.shot.trace;
    let read = Command::Read.to_string();
    let latest = trace.records[..=view.shot.event as usize].iter().rev().find_map(|record| {
        let intervention = trace.interventions.get(record.intervention? as usize)?;
        intervention
            .text
            .contains(&read)
            .then_some(intervention.no_effect.is_some() && record.node == Some(server))
    });
    latest == Some(true)
}

/// Returns the server's last reads, oldest first.
fn latest_reads(view: &View<'_>, server: NodeId) -> Vec<(OpId, State)> {
    let world = view.shot.world;
    let is_down = view.shot.status(server) == Status::Down;
    let own = world.history().reads.iter().rev().filter(|(id, _)| id.node == server);
    let with_state = own.take(READS_SHOWN).map(|(id, read)| {
        let phase = protocol::server(world, server).reads.get(id).filter(|_| !is_down);
        let unfinished = phase.map_or(State::Lost, |phase| State::Open(*phase));
        (*id, read.outcome.map_or(unfinished, State::Ended))
    });
    let mut reads: Vec<_> = with_state.collect();
    reads.reverse();
    reads
}

/// Gives each read a cell that it keeps. Sliding tiles would overlap under heavy traffic.
fn in_cells(view: &View<'_>, grid: Grid, reads: &Reads) -> Vec<(Rect, OpId, State)> {
    let all = view.shot.world.history().reads.keys();
    let older = reads.first().map_or(0, |(first, _)| {
        all.filter(|read| read.node == first.node && *read < first).count()
    });
    let cells = (older..).map(|index| grid.cell(index % READS_SHOWN));
    cells.zip(reads).map(|(cell, (read, state))| (cell, *read, *state)).collect()
}

/// Returns a heading and a tile for each read.
fn body(view: &View<'_>, server: NodeId, reads: &Reads) -> Vec<Item> {
    let frame = view.layout.server(server);
    let (baseline, margin) = if view.layout.room == Room::Wide { (56.0, 8.0) } else { (50.0, 6.0) };
    let heading = match reads {
        [] if view.shot.status(server) == Status::Down => "Takes no reads",
        [] => "No reads yet",
        _ => "Reads",
    };
    let heading =
        Shape::text(frame.at(12.0, baseline), heading, MIN_FONT_SIZE).fill(Color::MutedText);
    let mut items = vec![Item::of_text("heading", heading)];

    let top = baseline + margin + 2.0;
    let width = frame.width - 2.0 * margin;
    let area = frame.sub_rect(margin, top, width, frame.height - top - margin - 2.0);
    for (cell, read, state) in in_cells(view, Grid::new(area, 2, READS_SHOWN / 2, 5.0), reads) {
        let (wordings, color) = look(state);
        let tile = Tile::text(&wordings.each_ref().map(String::as_str), color);
        let tile = if matches!(state, State::Ended(_)) { tile } else { tile.dashed() };
        items.push(Item { key: format!("read-{}", read.number), ..tile.item("", cell) });
    }
    items
}

/// Returns a colored square for each read, and the shopper's words in place of a figure.
fn narrow_body(frame: Rect, reads: &Reads, shopper: &str, speech: Option<Speech>) -> Vec<Item> {
    let row = |top, height| frame.sub_rect(6.0, top, frame.width - 12.0, height);
    let line = match speech {
        Some((words, color)) => Tile::text(&[&format!("{shopper}: {words}")], color),
        None => Tile::empty(&[shopper]),
    };
    let mut items = vec![line.item("speech", row(53.0, 36.0))];
    for (cell, (read, state)) in Grid::new(row(37.0, 12.0), READS_SHOWN, 1, 4.0).latest(reads) {
        let square = Shape::rect(cell, 3.0).flat_fill(look(*state).1);
        items.push(Item::new(format!("read-{}", read.number), cell).shape(square));
    }
    items
}

/// Returns the long and the short label of a read, and its color.
fn look(state: State) -> ([String; 2], Color) {
    let word = |word: &str| [word.to_string(), word.to_string()];
    match state {
        State::Open(phase @ Phase::Querying(_)) => (word(activity(phase)), Color::Warn),
        State::Open(phase) => (word(activity(phase)), Color::MutedText),
        State::Lost => (word("lost"), Color::Bad),
        State::Ended(Outcome::Failed) => (word("failed"), Color::Bad),
        State::Ended(Outcome::Shown { price, is_stale: true, .. }) => {
            (word(&format!("${price} · stale")), Color::Bad)
        }
        State::Ended(Outcome::Shown { price, source, wait, .. }) => {
            let color = if source == Source::Cache { Color::Answer } else { Color::Ink };
            ([format!("${price} · {wait}"), format!("${price}")], color)
        }
    }
}

/// Returns the shopper's words about `read`, unless a later read or write has made it old news.
fn speech(view: &View<'_>, read: OpId, state: State) -> Option<Speech> {
    let history = view.shot.world.history();
    let database = database(view.shot.world);
    let began = history.reads[&read].began;
    let is_superseded = history.reads.values().any(|other| other.began > began)
        || history.writes.last().is_some_and(|write| write.saved > began);
    let (words, color) = match state {
        State::Open(_) => {
            let is_behind = database.queue.iter().skip(2).any(|queued| *queued == read);
            let is_slow = is_behind || view.shot.now().since(began) >= SLOW;
            return is_slow.then(|| ("Why is this\nso slow?".to_string(), Color::Bad));
        }
        State::Ended(Outcome::Failed) if view.shot.now().since(began) == READ_TIMEOUT => no_page(),
        _ if is_superseded => return None,
        State::Lost | State::Ended(Outcome::Failed) => no_page(),
        State::Ended(Outcome::Shown { price, is_stale: true, .. }) => {
            if price.dollars == database.price.dollars {
                return Some((format!("${price}, but from\nan old copy."), Color::Bad));
            }
            (format!("${price}? It should\nbe ${}.", database.price), Color::Bad)
        }
        State::Ended(Outcome::Shown { price, wait, .. }) if wait >= SLOW => {
            (format!("${price}, after\n{wait}!"), Color::Bad)
        }
        State::Ended(Outcome::Shown { wait, .. })
            if has_straggler(view, read, began.after(wait)) =>
        {
            return None;
        }
        State::Ended(Outcome::Shown { price, source, wait, .. }) => match source {
            Source::Cache if wait < Span::ms(100) => {
                (format!("${price}.\nThat was fast."), Color::Answer)
            }
            _ => (format!("It costs ${price}."), Color::Ink),
        },
    };
    Some((words, color))
}

/// Whether a slow or failed read at the server of `read` has ended after `time`.
fn has_straggler(view: &View<'_>, read: OpId, time: Time) -> bool {
    view.shot.world.history().reads.iter().any(|(id, other)| {
        let wait = match other.outcome {
            Some(Outcome::Shown { wait, .. }) => wait,
            Some(Outcome::Failed) => READ_TIMEOUT,
            None => return false,
        };
        id.node == read.node && wait >= SLOW && other.began.after(wait) > time
    })
}
