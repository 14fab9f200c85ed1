//! Assembles the scene. The acceptors in the middle show what is true, and each robot shows only
//! what it has heard, in the same rows. Below them, each robot paints its half of the car.

pub(crate) mod key_moments;
mod acceptors;
mod booth;
mod headline;
mod layout;
mod legend;
mod messages;
pub(crate) mod paint;
mod people;
mod robots;
mod summary;

use crate::Paxos;
use crate::checks::history::CarHistory;
use crate::engine::ballot::{Ballot, Car, FIRST_CAR, Paint, Vote};
use crate::engine::cast;
use crate::engine::cast::{MIA, ROBOTS, TOM};
use crate::engine::protocol::{attempt, slot};
use crate::settings::Settings;
use crate::story::facts::round::Round;
use layout::Layout;
use lesson::draw::things::{self, Mood};
use lesson::draw::{Color, Item, Point, Room, Scene, Sign};
use lesson::{Shot, Stage};
use sim::{NodeId, Span};

pub(crate) const STAGE: Stage<Paxos> =
    Stage { is_linked: |_, a, b| cast::is_robot(a) != cast::is_robot(b), ..Stage::DEFAULT };

/// The time after its Accept for which a robot still shows its promises, if no Accept arrives.
const PROMISES_SHOWN: Span = Span::ms(100);

/// Shows whether Tom's promises meet the acceptors of Mia's ballot.
pub(crate) const OVERLAP_CUE: &str = "overlap";

/// The inputs for drawing one moment.
struct View<'s> {
    settings: &'s Settings,
    shot: &'s Shot<'s, Paxos>,
    layout: Layout,
    car: Car,
    history: &'s CarHistory,
    /// The first vote that chose each color.
    choices: Vec<Vote>,
    /// The latest ballot of each robot.
    rounds: [Option<Round>; 2],
}

pub(crate) fn draw(settings: &Settings, shot: &Shot<'_, Paxos>, room: Room) -> Scene {
    let view = View::new(settings, shot, room);
    let mut scene = Scene::new(room);
    scene.items.extend(booth::items(&view));
    for robot in ROBOTS {
        scene.items.extend(robots::items(&view, robot));
        scene.items.extend(people::items(&view, robot));
    }
    scene.items.extend(acceptors::items(&view));
    scene.items.extend(headline::items(&view));
    legend::draw(&view, &mut scene);
    scene.verdict_line = Some(headline::status_line(settings));
    scene.summary = summary::text(&view);
    messages::draw(&view, &mut scene);
    scene
}

/// Draws the card on the home page: Mia and Tom beside their ruined car.
pub(crate) fn poster(shot: &Shot<'_, Paxos>) -> Vec<Item> {
    let halves = shot.world.history().car(FIRST_CAR).halves;
    vec![
        things::chip(
            "result",
            Point::new(156.0, 15.0),
            "two colors",
            Color::Bad,
            Some(Sign::Cross),
        ),
        booth::car(Point::new(156.0, 130.0), 0.66, halves),
        people::figure(MIA, Point::new(27.0, 112.0), Mood::Sad),
        people::figure(TOM, Point::new(285.0, 112.0), Mood::Sad),
    ]
}

impl<'s> View<'s> {
    fn new(settings: &'s Settings, shot: &'s Shot<'s, Paxos>, room: Room) -> View<'s> {
        let car = shot.world.history().current_car();
        let history = shot.world.history().car(car);
        View {
            settings,
            shot,
            layout: Layout::new(room, settings),
            car,
            history,
            choices: history.choices(settings.q2),
            rounds: ROBOTS.map(|robot| Round::latest(shot, robot, car)),
        }
    }

    fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        crate::engine::cast::acceptors(self.settings.n)
    }

    fn half(&self, robot: NodeId) -> Option<Paint> {
        self.history.halves[robot.index()]
    }

    /// Returns the ballot that `robot` is working on or has ended with. A crash erases an open one.
    fn round(&self, robot: NodeId) -> Option<&Round> {
        let round = self.rounds[robot.index()].as_ref()?;
        let is_open = attempt(self.shot.world, robot, self.car).is_some();
        (is_open || round.painted.is_some() || round.was_last_try).then_some(round)
    }

    /// Whether the promises of `round` are listed. They stay until one of its Accepts arrives, so
    /// that the reader sees the reason for its color.
    fn shows_promises(&self, round: &Round) -> bool {
        let has_arrived = !round.accepted.0.is_empty() || !round.rejected.0.is_empty();
        let is_accepting = round.asked.is_some() && (has_arrived || !round.accepts.is_empty());
        let wait = round.asked.map(|at| self.shot.now().since(self.shot.trace.record(at).time));
        let is_overdue = wait.is_some_and(|wait| wait > PROMISES_SHOWN);
        self.settings.is_paxos() && !is_accepting && !is_overdue
    }

    /// Returns the number of the highest ballot that any node has.
    fn highest_ballot(&self) -> u32 {
        let started = self.rounds.iter().flatten().map(|round| round.ballot.number);
        let promised = self.acceptors().map(|id| slot(self.shot.world, id, self.car).promised);
        started.chain(promised).max().unwrap_or(0)
    }

    /// Returns the ballot before the highest, if it has the latest vote and the acceptors hold both
    /// colors. The narrow room then shows the votes to compare, in place of an empty column.
    fn contested_ballot(&self) -> Option<u32> {
        let votes =
            || self.acceptors().filter_map(|id| slot(self.shot.world, id, self.car).accepted);
        let latest = votes().max_by_key(|vote| vote.ballot.number)?;
        let number = latest.ballot.number;
        let has_rival = votes().any(|vote| vote.color != latest.color);
        (has_rival && number + 1 == self.highest_ballot()).then_some(number)
    }

    /// Returns the ballots that have a column, from left to right.
    fn columns(&self) -> Vec<Ballot> {
        let contested = self.contested_ballot().filter(|_| self.layout.is_narrow());
        let last = contested.unwrap_or(self.highest_ballot()).max(self.layout.columns);
        let numbers = last + 1 - self.layout.columns..=last;
        numbers.map(|number| Ballot { car: self.car, number }).collect()
    }
}
