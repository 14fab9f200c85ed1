//! Assembles the scene: two servers with their shoppers, the cache, the database, their messages,
//! and a timeline of both prices.

pub(crate) mod key_moments;
mod delays;
mod layout;
mod servers;
mod stores;
mod timeline;

use crate::Caching;
use crate::checks::history::Tally;
use crate::engine::message::{Message, Note};
use crate::engine::protocol;
use crate::engine::protocol::{CACHE, DATABASE, SERVER_A, SERVER_B, cache, database};
use crate::text::cards;
use layout::Layout;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{CapsuleContent, Color, Item, POSTER, Point, Room, Scene};
use lesson::{Shot, Stage, pluralize};
use pieces::scene::Connection;
use sim::{Span, Status};

pub(crate) const STAGE: Stage<Caching> = Stage {
    is_linked: |_, a, b| protocol::is_server(a) != protocol::is_server(b),
    countdown: cards::awaits,
    ..Stage::DEFAULT
};

pub(crate) const ANA_COLOR: Color = Color::Id(3);
pub(crate) const BEN_COLOR: Color = Color::Id(1);
/// A shopper complains about a wait of this length.
pub(crate) const SLOW: Span = Span::ms(400);

/// The inputs for drawing one moment.
struct View<'s> {
    settings: &'s Caching,
    shot: &'s Shot<'s, Caching>,
    layout: Layout,
}

pub(crate) fn draw(settings: &Caching, shot: &Shot<'_, Caching>, room: Room) -> Scene {
    let view = View { settings, shot, layout: Layout::new(room) };
    let mut scene = Scene::new(room);
    let mut targets = vec![(DATABASE, view.layout.database)];
    scene.add(stores::database(&view));
    if settings.cache {
        targets.push((CACHE, view.layout.cache));
        scene.items.extend([stores::cache(&view), timeline::item(&view)]);
    }
    for server in [SERVER_A, SERVER_B] {
        scene.items.extend(servers::items(&view, server));
        for &(target, frame) in &targets {
            let connection = Connection::new([server, target], view.layout.track(server, frame));
            connection.draw(&mut scene, shot, |message| view.capsule(*message));
        }
    }
    let tally = shot.world.history().tally.0;
    scene.verdict_line = settings.cache.then(|| (counts(tally), color(tally)));
    scene.summary = view.summary();
    delays::mark(&view, &mut scene);
    scene
}

/// Draws the card on the home page: Ana waits while the database repeats one query.
pub(crate) fn poster(shot: &Shot<'_, Caching>) -> Vec<Item> {
    let queries = shot.world.history().tally.0.queries as usize;
    let frame = POSTER.sub_rect(140.0, 7.0, 166.0, 122.0);
    let price = database(shot.world).price;
    let speech = POSTER.sub_rect(8.0, 2.0, 110.0, 52.0);
    let ana = (ANA_COLOR, Outfit::Casual);
    vec![
        things::bubble("speech", speech, "Why is this\nso slow?", Color::Bad, Tail::Down),
        things::person("ana", Point::new(44.0, 114.0), "Ana", ana, Mood::Sad),
        stores::database_in(frame, Status::Up, price, queries),
    ]
}

/// The counts are green only if the cache answers most reads, and none went wrong.
fn color(tally: Tally) -> Color {
    if tally.stale_reads + tally.failed_reads > 0 {
        Color::Bad
    } else if tally.hits > tally.queries {
        Color::Answer
    } else {
        Color::MutedText
    }
}

fn counts(tally: Tally) -> String {
    let hits = pluralize(tally.hits, "hit");
    let stale = pluralize(tally.stale_reads, "stale read");
    let counts = format!("{hits}, {}, {stale}", stores::queries(tally.queries as usize));
    match tally.failed_reads {
        0 => counts,
        failed => format!("{counts}, {failed} failed"),
    }
}

impl View<'_> {
    fn capsule(&self, message: Message) -> CapsuleContent {
        let kind = message.describe();
        match message {
            Message::Set(price, token) if self.settings.leases => {
                let is_rejected =
                    self.shot.find_current_note(|_, it| Some(*it)) == Some(Note::Rejected(token));
                let label = format!("Set ${price}, token {token}");
                let color = is_rejected.then_some(Color::Bad);
                CapsuleContent { color, ..CapsuleContent::new(label, message.to_string()) }
            }
            Message::Miss(_, token) if self.settings.leases => {
                kind.capsule(format!("Miss, token {token}"))
            }
            Message::Wait(_) => kind.capsule(message).colored(Color::Warn),
            _ => kind.capsule(message),
        }
    }

    /// Describes the scene for screen readers.
    fn summary(&self) -> String {
        let world = self.shot.world;
        let copy = match cache(world).and_then(|cache| cache.entry) {
            Some(price) => format!("The cache has ${price}."),
            None if self.settings.cache => "The cache is empty.".to_string(),
            None => "There is no cache.".to_string(),
        };
        let price = database(world).price;
        let counts = counts(world.history().tally.0);
        format!("The database has ${price}. {copy} So far: {counts}.")
    }
}
