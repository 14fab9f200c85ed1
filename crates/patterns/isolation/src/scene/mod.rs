//! Assembles the scene: the clerks with the boat as each has read it, the database's versions, the
//! order of the transactions, and the real boat below.

mod clerks;
mod desk;
mod figures;
mod harbor;
mod inset;
mod layout;
mod order;
mod table;

use crate::Isolation;
use crate::checks::history::{Disorder, History};
use crate::draw::things::{self, Tail};
use crate::draw::{CapsuleContent, Color, Flight, Item, POSTER, Point, Progress, Room, Scene};
use crate::engine::message::{Message, Reply};
use crate::engine::note::Step;
use crate::engine::protocol::{ANA, BEN, DATABASE, database};
use crate::lesson::{Shot, pluralize};
use crate::settings::Settings;
use crate::sim::{NodeId, Status};
use crate::text::cards::committed;
use desk::Desk;
use layout::Layout;
use order::Order;
use pieces::scene::Connection;

pub const fn color_of(clerk: NodeId) -> Color {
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
    layout: Layout,
}

pub fn draw(settings: &Settings, shot: &Shot<'_, Isolation>, room: Room) -> Scene {
    let view = View::new(settings, shot, room);
    let order = Order::of(&view);
    let mut scene = Scene::new(room);
    scene.items.extend(harbor::items(&view, &view.layout.river));
    for (index, desk) in view.desks.iter().enumerate() {
        scene.items.extend(clerks::items(&view, index));
        let connection = Connection::new([desk.clerk, DATABASE], view.layout.track(index));
        connection.draw(&mut scene, shot, capsule);
        if let Some(id) = view.blocked_message(desk.clerk) {
            let flight = Flight { id, is_reply: false, progress: Progress::Waiting };
            scene.send(flight, view.layout.track(index), capsule(&shot.payloads[id as usize]));
        }
    }
    show_abort_before_retry(shot, &mut scene);
    scene.add(table::item(&view));
    scene.add(inset::item(&order, &view.layout));
    scene.verdict = Some(view.verdict());
    scene.summary = view.summary(&order);
    scene
}

/// Draws the card on the home page: Ben's words above the boat and the pier.
pub fn poster(settings: &Settings, shot: &Shot<'_, Isolation>) -> Vec<Item> {
    let view = View::new(settings, shot, Room::Narrow);
    let ben = &view.desks[1];
    let slot = POSTER.part(76.0, 6.0, 204.0, 40.0);
    let mut items = harbor::items(&view, &layout::POSTER_RIVER);
    items.push(figures::face("ben", Point::new(42.0, 27.0), 1.2, BEN, ben.mood()));
    items.push(things::bubble("speech", slot, &ben.speech, ben.tone, Tail::Left));
    items
}

/// A retry leaves in the step in which Aborted arrives, and would take its place on the track.
fn show_abort_before_retry(shot: &Shot<'_, Isolation>, scene: &mut Scene) {
    let retry = shot.note_now(|_, note| (note.1 == Step::Retries).then_some(()));
    if retry.is_none() || shot.has_cue(crate::live::CUE) {
        return;
    }
    let record = shot.trace.record(shot.event);
    scene.capsules.retain(|capsule| !record.sent.contains(&capsule.flight.id));
    for capsule in scene.capsules.iter_mut().filter(|it| Some(it.flight.id) == record.message) {
        capsule.opacity = 1.0;
    }
}

fn capsule(message: &Message) -> CapsuleContent {
    let kind = message.describe();
    match message {
        Message::Reply(_, Reply::Rows(counts)) => kind.capsule(counts),
        Message::Reply(_, Reply::Aborted) => kind.capsule(message).colored(Color::Warn),
        Message::Reply(_, Reply::Saved(row, value)) => {
            CapsuleContent::new(format!("Wrote {row} = {value}"), format!("Wrote {value}"))
        }
        Message::Reply(_, Reply::RolledBack) => CapsuleContent::new("Rolled back", "Undone"),
        _ => kind.capsule(message),
    }
}

impl<'s> View<'s> {
    fn new(settings: &'s Settings, shot: &'s Shot<'s, Isolation>, room: Room) -> View<'s> {
        let desks: Vec<Desk> = settings.clerk_ids().iter().map(|id| Desk::of(shot, *id)).collect();
        let layout = Layout::new(room, desks.len());
        View { settings, shot, history: shot.world.history(), desks, layout }
    }

    /// Returns the statement of `clerk` that has arrived earlier and still waits for a lock.
    fn blocked_message(&self, clerk: NodeId) -> Option<u32> {
        let database = database(self.shot.world);
        let latest = *database.latest.get(&clerk)?;
        database.locks.blocker(latest.tx).filter(|_| self.shot.status(DATABASE) != Status::Down)?;
        let is_latest = |it: &Message| matches!(it, Message::Statement(id, _) if *id == latest);
        let (arrival, _) = self.shot.deliveries().rfind(|(_, sent)| is_latest(sent.message))?;
        self.shot.trace.record(arrival).message.filter(|_| arrival < self.shot.event)
    }

    /// Returns the line beside the settings.
    fn verdict(&self) -> (String, Color) {
        let History { tally, boat, anomalies, .. } = self.history;
        let commits = pluralize(tally.commits, "commit");
        let aborts = pluralize(tally.aborts, "abort");
        let is_wrong = boat.overbooked() > 0 || anomalies.disorder.is_some();
        let color = if is_wrong { Color::Bad } else { Color::Soft };
        let harm = match (boat.overbooked(), &anomalies.disorder) {
            (0, Some(Disorder::UndoneRead(_))) => "but a dirty read".to_string(),
            (0, Some(Disorder::Cycle(_))) => "but no order fits".to_string(),
            (count, _) => format!("{count} overbooked"),
        };
        (format!("{commits}, {aborts}, {harm}"), color)
    }

    /// Describes the scene for screen readers.
    fn summary(&self, order: &Order) -> String {
        let tickets = pluralize(self.history.boat.tickets(), "ticket");
        let mut text = format!("The boat has {tickets} for 6 seats. ");
        for desk in &self.desks {
            text += &desk.summary();
        }
        let level = self.settings.level.name();
        let counts = committed(database(self.shot.world));
        text + &format!("The database is at {level}, and has committed {counts}. {order}")
    }
}
