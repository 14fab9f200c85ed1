//! Assembles the scene: each clerk's SQL window, the database's versions, the order of the
//! transactions, and the boat.

pub(crate) mod key_moments;
mod deadlock;
mod desk;
mod entry;
mod entry_box;
mod figures;
mod harbor;
mod inset;
mod layout;
mod order;
mod reasons;
mod sql;
mod table;
mod transcript;
mod windows;

use crate::Isolation;
use crate::checks::history::{Disorder, History};
use crate::checks::requests;
use crate::engine::message::{Message, Reply};
use crate::engine::note::Step;
use crate::engine::protocol::{ANA, BEN, DATABASE, database};
use crate::settings::Settings;
use crate::text::cards::committed;
use desk::Desk;
use entry::Entry;
use layout::Layout;
use lesson::draw::things::{self, Tail};
use lesson::draw::{CapsuleContent, Color, Item, POSTER, Point, Room, Scene};
use lesson::{Shot, Stage, pluralize};
use order::Order;
use pieces::scene::Connection;
use sim::NodeId;
use transcript::Transcript;

pub(crate) const STAGE: Stage<Isolation> =
    Stage { is_linked: |_, a, b| (a == DATABASE) != (b == DATABASE), ..Stage::DEFAULT };

pub(crate) const fn color_of(clerk: NodeId) -> Color {
    match clerk {
        ANA => Color::Id(3),
        BEN => Color::Id(1),
        _ => Color::Id(0),
    }
}

/// The inputs for drawing one moment.
struct View<'s> {
    settings: &'s Settings,
    shot: &'s Shot<'s, Isolation>,
    history: &'s History,
    desks: Vec<Desk>,
    transcript: Transcript,
    layout: Layout,
}

pub(crate) fn draw(settings: &Settings, shot: &Shot<'_, Isolation>, room: Room) -> Scene {
    let view = View::new(settings, shot, room);
    let order = Order::of(&view);
    let entries = entry::latest(&view);
    let mut scene = Scene::new(room);
    scene.items.extend(harbor::items(&view, &view.layout.river));
    for (index, desk) in view.desks.iter().enumerate() {
        let connection = Connection::new([desk.clerk, DATABASE], view.layout.track(index));
        connection.draw(&mut scene, shot, |message| view.capsule(message));
    }
    scene.items.extend(windows::items(&view, &entries));
    show_abort_before_retry(shot, &mut scene);
    scene.add(table::item(&view));
    scene.add(inset::item(&view, &order));
    scene.verdict_line = Some(view.verdict());
    scene.summary = view.summary(&order, &entries);
    scene
}

/// Draws the card on the home page: Ben's words above the boat and the pier.
pub(crate) fn poster(settings: &Settings, shot: &Shot<'_, Isolation>) -> Vec<Item> {
    let view = View::new(settings, shot, Room::Narrow);
    let ben = &view.desks[1];
    let counted = requests::latest_of(shot, BEN).map_or(0, |request| request.seen.total());
    let speech = format!("But I counted {}.", pluralize(counted, "ticket"));
    let slot = POSTER.sub_rect(76.0, 6.0, 204.0, 40.0);
    let mut items = harbor::items(&view, &layout::POSTER_RIVER);
    items.push(figures::face("ben", Point::new(42.0, 27.0), 1.2, BEN, ben.mood()));
    items.push(things::bubble("speech", slot, &speech, Color::Bad, Tail::Left));
    items
}

/// A retry leaves in the step in which Aborted arrives, and would take its place on the track.
fn show_abort_before_retry(shot: &Shot<'_, Isolation>, scene: &mut Scene) {
    let retry = shot.find_current_note(|_, note| (note.1 == Step::Retries).then_some(()));
    if retry.is_none() || shot.has_cue(lesson::live::LIVE_SCENE_CUE) {
        return;
    }
    let record = shot.trace.record(shot.event);
    scene.capsules.retain(|capsule| !record.sent.contains(&capsule.message.id));
    for capsule in scene.capsules.iter_mut().filter(|it| Some(it.message.id) == record.message) {
        capsule.opacity = 1.0;
    }
}

impl<'s> View<'s> {
    fn new(settings: &'s Settings, shot: &'s Shot<'s, Isolation>, room: Room) -> View<'s> {
        let desks: Vec<Desk> = settings.clerk_ids().iter().map(|id| Desk::of(shot, *id)).collect();
        let mut layout = Layout::new(room, desks.len());
        // Free play needs the room for more statements.
        layout.has_full_sql &= !shot.has_cue(lesson::live::LIVE_SCENE_CUE);
        let transcript = Transcript::of(settings, shot);
        View { settings, shot, history: shot.world.history(), desks, transcript, layout }
    }

    fn capsule(&self, message: &Message) -> CapsuleContent {
        let reply = |label: &str, short: &str| {
            CapsuleContent::new(if self.layout.is_narrow() { short } else { label }, short)
        };
        match *message {
            Message::Statement(id, statement) => {
                let keyword = sql::keyword(self, id, statement);
                CapsuleContent::new(keyword, keyword)
            }
            Message::Reply(_, Reply::Rows(counts)) => reply(&counts.to_string(), "Rows"),
            Message::Reply(_, Reply::Saved(_, value)) => reply(&format!("Wrote {value}"), "OK"),
            Message::Reply(_, Reply::Committed) => reply("Committed", "OK"),
            Message::Reply(_, Reply::RolledBack) => reply("Rolled back", "OK"),
            Message::Reply(_, Reply::Aborted) => reply("Aborted", "Error").colored(Color::Warn),
        }
    }

    /// Returns the line beside the settings.
    fn verdict(&self) -> (String, Color) {
        let History { tally, boat, anomalies, .. } = self.history;
        let commits = pluralize(tally.commits, "commit");
        let aborts = pluralize(tally.aborts, "abort");
        let is_wrong = boat.overbooked() > 0 || anomalies.disorder.is_some();
        let color = if is_wrong { Color::Bad } else { Color::MutedText };
        let harm = match (boat.overbooked(), &anomalies.disorder) {
            (0, Some(Disorder::UndoneRead(_))) => "but a dirty read".to_string(),
            (0, Some(Disorder::Cycle(_))) => "but no order fits".to_string(),
            (count, _) => format!("{count} overbooked"),
        };
        (format!("{commits}, {aborts}, {harm}"), color)
    }

    /// Describes the scene for screen readers.
    fn summary(&self, order: &Order, entries: &[Entry]) -> String {
        let tickets = pluralize(self.history.boat.tickets(), "ticket");
        let mut text = format!("The boat has {tickets} for 6 seats. ");
        for desk in &self.desks {
            text += &desk.summary();
        }
        if !entries.is_empty() {
            text += "The latest statements follow, oldest first. ";
            text.extend(entries.iter().map(Entry::summary));
        }
        let level = self.settings.level.name();
        let counts = committed(database(self.shot.world));
        text + &format!("The database is at {level}, and has committed {counts}. {order}")
    }
}
