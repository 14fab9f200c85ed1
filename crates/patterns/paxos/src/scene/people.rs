//! Draws Mia and Tom, who say what their robots know.

use super::View;
use super::paint::crew_color;
use crate::engine::ballot::Paint;
use crate::engine::cast::{MIA, codes, person};
use crate::engine::protocol::attempt;
use crate::story::facts::round::Round;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Item, Point};
use lesson::kit::words::capitalize;
use sim::{NodeId, Status};

type Speech = (String, Color);

pub(super) fn items(view: &View<'_>, robot: NodeId) -> Vec<Item> {
    let speech = speech(view, robot);
    let mood = match speech {
        Some((_, Color::Bad)) => Mood::Sad,
        _ if view.half(robot).is_some() => Mood::Glad,
        _ => Mood::Plain,
    };
    let mut items = vec![figure(robot, view.layout.on_side_of(robot, view.layout.feet), mood)];
    if let (Some((words, color)), Some(slot)) = (speech, view.layout.speech) {
        let key = format!("speech-{}: {words}", person(robot));
        let slot = view.layout.frame_on_side_of(robot, slot);
        let tail = if robot == MIA { Tail::Left } else { Tail::Right };
        items.push(things::bubble(&key, slot, &words, color, tail));
    }
    items
}

pub(super) fn figure(robot: NodeId, feet: Point, mood: Mood) -> Item {
    things::person(person(robot), feet, person(robot), (crew_color(robot), Outfit::Casual), mood)
}

fn speech(view: &View<'_>, robot: NodeId) -> Option<Speech> {
    if let Some(color) = view.half(robot) {
        return after_painting(view, view.round(robot)?, color);
    }
    if view.shot.status(robot) == Status::Down {
        return Some(("My robot\nhas crashed.".into(), Color::Bad));
    }
    if view.shot.status(robot) == Status::Paused {
        return Some(("My robot\nis paused.".into(), Color::Bad));
    }
    if view.history.proposed.is_empty() {
        let words = if robot == MIA {
            "Our halves\nmust match."
        } else {
            "But I can't see\npast the wall."
        };
        return Some((words.into(), Color::Ink));
    }
    let round = view.round(robot)?;
    let is_retry = attempt(view.shot.world, robot, view.car).is_some_and(|it| it.tries > 1);
    let (words, color) = if round.was_last_try {
        ("I give up.", Color::Bad)
    } else if round.abandoned.is_some() {
        ("I'll wait a moment,\nthen try again.", Color::Ink)
    } else if round.is_split() {
        ("The vote is split.\nWhat now?", Color::Bad)
    } else if round.asked.is_some() && view.shows_promises(round) {
        return Some((reason_for_color(round), Color::Ink));
    } else if is_retry {
        ("Why can't I\nstart painting?", Color::Bad)
    } else if round.asked.is_some() {
        ("Can I paint?\nI don't know yet.", Color::Ink)
    } else {
        ("Is there a\ncolor yet?", Color::Ink)
    };
    Some((words.into(), color))
}

fn reason_for_color(round: &Round) -> String {
    let color = round.color();
    if round.adopted.is_some() {
        format!("{} may be on the\ncar, so I adopt it.", capitalize(color.name()))
    } else if round.witnesses().is_empty() {
        format!("No color reported,\nso I keep {color}.")
    } else {
        format!("I keep {color}.")
    }
}

fn after_painting(view: &View<'_>, round: &Round, color: Paint) -> Option<Speech> {
    if view.history.is_ruined() {
        let is_later = round.ballot.number == view.highest_ballot();
        if view.settings.is_paxos() && is_later && round.witnesses().is_empty() {
            return Some((
                format!("But {}\nreported no color!", codes(&round.heard())),
                Color::Bad,
            ));
        }
        return Some((
            format!("I got a {}\nfor {color}!", view.settings.quorum_word()),
            Color::Bad,
        ));
    }
    let has_yielded = color != round.own_color && view.history.is_finished();
    has_yielded.then(|| ("Not my color,\nbut it matches.".into(), Color::Answer))
}
