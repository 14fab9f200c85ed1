//! Draws the two doctors, one who writes and one who reads, with their names, positions, moods and
//! speech bubbles.

use super::coordinator::coordinator;
use super::cue::WRITE_BACK;
use super::entries::Listing;
use super::labels::{allergies, capitalized, is_blank, version};
use super::requests::{Request, State};
use super::{SceneContext, color};
use crate::engine::chart::{self, ChartEntry};
use crate::engine::message::OpKind;
use crate::engine::record::{Copy, clinic};
use crate::text::names::entry_count;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Item, Point, Rect, Room, Shape};

/// A doctor's speech bubble, with alternative wordings from long to short. The last one is the
/// fallback, so it contains no user-entered text, which could be too long.
pub(super) struct Speech {
    pub(super) wordings: Vec<String>,
    mood: Mood,
    color: Color,
}

/// Returns the name of the doctor who writes or reads. If you change a name, also change it in the
/// texts of the chapters.
pub(super) fn name(side: OpKind) -> &'static str {
    match side {
        OpKind::Write => "Doctor 1",
        OpKind::Read => "Doctor 2",
    }
}

pub(super) fn items(ctx: &SceneContext<'_>, side: OpKind) -> Vec<Item> {
    let name = name(side);
    let (key, tail) = match side {
        OpKind::Write => ("writer", Tail::Left),
        OpKind::Read => ("reader", Tail::Right),
    };
    let (feet, slot, max_lines) = match (ctx.layout.room, side) {
        (Room::Wide, OpKind::Write) => {
            (Point::new(40.0, 80.0), Rect::new(82.0, 12.0, 172.0, 72.0), 3)
        }
        (Room::Wide, OpKind::Read) => {
            (Point::new(1e3, 80.0), Rect::new(786.0, 12.0, 172.0, 72.0), 3)
        }
        (Room::Presenting, OpKind::Write) => {
            (Point::new(32.0, 72.0), Rect::new(71.0, 8.0, 144.0, 72.0), 3)
        }
        (Room::Presenting, OpKind::Read) => {
            (Point::new(832.0, 72.0), Rect::new(649.0, 8.0, 144.0, 72.0), 3)
        }
        (Room::Narrow, OpKind::Write) => {
            (Point::new(32.0, 60.0), Rect::new(68.0, 3.0, 224.0, 33.0), 1)
        }
        (Room::Narrow, OpKind::Read) => {
            (Point::new(328.0, 60.0), Rect::new(68.0, 3.0, 224.0, 33.0), 1)
        }
    };
    let speech = speech(ctx, side);
    let mood = speech.as_ref().map_or(Mood::Plain, |speech| speech.mood);
    let mut items = vec![things::person(key, feet, name, (color(side), Outfit::Doctor), mood)];
    if ctx.layout.room == Room::Narrow && side != ctx.requests.active() {
        return items;
    }
    items.extend(clinic_label(ctx, side, &items[0]));
    let may_list = side == OpKind::Read && ctx.requests.untaken(side).is_none();
    if let Some(listing) = Listing::of(ctx).filter(|_| may_list) {
        items.push(listing.bubble("reader-speech", slot));
    } else if let Some(Speech { wordings, color, .. }) = speech {
        let max_width = slot.width - 12.0;
        let fits = |wording: &&String| {
            let wrapped = text::wrap(wording, 14.0, max_width);
            wrapped.len() <= max_lines
                && wrapped.iter().all(|line| text::width(line, 14.0) <= max_width)
        };
        let wording = wordings.iter().find(fits).unwrap_or(&wordings[wordings.len() - 1]);
        items.push(things::bubble(&format!("{key}-speech"), slot, wording, color, tail));
    }
    let key = if ctx.layout.is_wide() { format!("{key}-seat") } else { "seat".into() };
    items.push(coordinator(ctx, side, &key));
    items
}

/// Names the clinic of a doctor's latest request, below her name.
fn clinic_label(ctx: &SceneContext<'_>, side: OpKind, doctor: &Item) -> Option<Item> {
    let caption = format!("at {}", clinic(ctx.requests.clinic(side)?));
    let margin = text::width(&caption, MIN_FONT_SIZE) / 2.0 + 2.0;
    let x = doctor.bounds.center().x.clamp(margin, ctx.layout.room.area().width - margin);
    let label =
        Shape::centered_label(Point::new(x, doctor.bounds.bottom() + 10.0), caption, MIN_FONT_SIZE);
    Some(Item::of_text(format!("{}-place", doctor.key), label.fill(color(side))))
}

pub(super) fn speech(ctx: &SceneContext<'_>, side: OpKind) -> Option<Speech> {
    let say = |wordings: &[&str], mood, color| {
        Some(Speech { wordings: wordings.iter().map(ToString::to_string).collect(), mood, color })
    };
    if ctx.requests.untaken(side).is_some() {
        return say(&["I get no reply."], Mood::Sad, Color::Warn);
    }
    let request = ctx.requests.latest(side)?;
    if let Some(speech) = chart::added(&request.value).and_then(|it| add_speech(request, it)) {
        return Some(speech);
    }
    let allergy = format!("{} allergy", capitalized(&request.value));
    match (&request.state, ctx.kind(side)) {
        (State::Saved, _) => say(
            &[&format!("{allergy}\nis saved."), &format!("{allergy} is saved."), "It is saved."],
            Mood::Glad,
            Color::Answer,
        ),
        (State::Answered(copy), _) => Some(answer_speech(ctx, request, copy)),
        (State::TimedOut | State::Full, OpKind::Write) => {
            say(&["Timed out.\nWas it saved?", "Was it saved?"], Mood::Sad, Color::Warn)
        }
        (State::Lost, OpKind::Write) => {
            say(&["No reply.\nWas it saved?", "Was it saved?"], Mood::Sad, Color::Warn)
        }
        (State::TimedOut | State::Full | State::Lost, OpKind::Read) => {
            say(&["I cannot open the chart."], Mood::Sad, Color::Warn)
        }
        (_, OpKind::Write) => {
            let starts_with_vowel = request.value.starts_with(['a', 'e', 'i', 'o', 'u']);
            let article = if starts_with_vowel { "an" } else { "a" };
            let long = format!("Saving {article} {} allergy", request.value);
            say(&[&long, "Saving an allergy"], Mood::Plain, Color::Ink)
        }
        (_, OpKind::Read) => say(&["Any allergies?"], Mood::Plain, Color::Ink),
    }
}

/// Returns the words of a doctor who adds `entry`, unless they are those of any other write.
fn add_speech(add: &Request, entry: ChartEntry<'_>) -> Option<Speech> {
    let (text, count) = (entry.text, chart::entries(&add.value).count());
    let (wordings, mood, color) = match add.state {
        State::Querying => {
            let wordings = [format!("Adding\n{entry}"), format!("Adding {text}")];
            ([&wordings[..], &["Adding an entry".into()]].concat(), Mood::Plain, Color::Ink)
        }
        State::Waiting => {
            let only =
                [format!("Writing a chart\nwith only {text}"), format!("Writing only {text}")];
            let only = only.into_iter().filter(|_| count == 1);
            let size = entry_count(count);
            let sized = [format!("Writing a chart\nwith {size}"), format!("Writing {size}")];
            (only.chain(sized).collect(), Mood::Plain, Color::Ink)
        }
        State::Saved => {
            let saved = format!("{} is saved.", capitalized(text));
            (vec![saved, "It is saved.".into()], Mood::Glad, Color::Answer)
        }
        _ if add.reads_first() => (vec!["Nothing was saved.".into()], Mood::Sad, Color::Warn),
        _ => return None,
    };
    Some(Speech { wordings, mood, color })
}

fn answer_speech(ctx: &SceneContext<'_>, read: &Request, copy: &Copy) -> Speech {
    if let Some(listing) = Listing::of(ctx) {
        let (mood, color) = match listing.missing[..] {
            [] => (Mood::Glad, Color::Answer),
            _ => (Mood::Sad, Color::Bad),
        };
        return Speech { wordings: vec![listing.sentence()], mood, color };
    }
    let seen = allergies(copy);
    let earlier = ctx.requests.previous_answer.as_ref();
    let undone = earlier.filter(|earlier| !copy.covers(earlier.newest(), ctx.lesson.conflict));
    let missed = read.missed_write(ctx.lesson, ctx.shot);
    let unknown = missed.filter(|write| is_blank(copy) && !chart::is_chart(&write.value));
    let plain =
        if is_blank(copy) { "No allergies.".into() } else { format!("Allergic to {seen}!") };
    let mut wordings = vec![plain, format!("The chart has {}.", version(copy))];
    if let Some(earlier) = undone {
        wordings.insert(0, format!("First {},\nnow {seen}?", allergies(earlier)));
        wordings.insert(1, format!("Now {seen}?"));
    } else if ctx.shot.has_cue(WRITE_BACK) && earlier == Some(copy) {
        wordings.insert(0, format!("This time I\nstill see {seen}."));
        wordings.insert(1, format!("Still {seen}."));
    } else if let Some(write) = unknown {
        let conclusion = match write.value.as_str() {
            drug @ "penicillin" => format!("No allergies. I can\ngive {drug}."),
            other => format!("No allergy to\n{other} is listed."),
        };
        wordings.insert(0, conclusion);
    }
    let (mood, color) = match (undone, missed.is_some()) {
        (Some(_), _) => (Mood::Sad, Color::Bad),
        (None, true) => (Mood::Plain, Color::Bad),
        (None, false) if is_blank(copy) => (Mood::Plain, Color::Ink),
        (None, false) => (Mood::Glad, Color::Answer),
    };
    Speech { wordings, mood, color }
}
