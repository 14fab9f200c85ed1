//! Draws the connections and their messages. Messages that no longer matter for the car in the
//! scene are dots.

use super::View;
use super::paint::ink;
use crate::engine::cast::ROBOTS;
use crate::engine::message::{Message, Note};
use crate::engine::protocol::attempt;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{
    Capsule, CapsuleContent, CapsuleDetail, Color, DeliveryProgress, Item, Scene, Shape, Sign,
    Track,
};
use lesson::run::trace::MessageOutcome;
use pieces::scene::Connection;
use sim::MessageName;

/// The position at which a capsule and its arrowhead just fit a track of the narrow room.
const NARROW_POSITION: f64 = 0.42;

pub(super) fn draw(view: &View<'_>, scene: &mut Scene) {
    for robot in ROBOTS {
        for acceptor in view.acceptors() {
            let connection = Connection::new([robot, acceptor], view.layout.track(robot, acceptor));
            connection.draw(scene, view.shot, |message| content(view, *message));
        }
    }
    let is_ignored = matches!(
        view.shot.find_current_note(|_, note| Some(*note)),
        Some(Note::Outdated | Note::Repeated)
    );
    scene.capsules.retain(|capsule| !is_old_loss(view, capsule));
    for capsule in scene.capsules.iter_mut().filter(|capsule| !capsule.is_hidden()) {
        if view.layout.is_narrow() {
            capsule.track_fraction = NARROW_POSITION;
        }
        if capsule.message.progress == DeliveryProgress::Arrived && is_ignored {
            capsule.content = CapsuleContent::new("not counted", "extra").colored(Color::MutedText);
        }
        if capsule.message.progress == DeliveryProgress::Lost {
            mark_as_lost(view, capsule);
        }
        if !matches!(capsule.message.progress, DeliveryProgress::Moving(_)) {
            continue;
        }
        let index = capsule.message.id as usize;
        let message = view.shot.payloads[index];
        let name = view.shot.trace.messages[index].name;
        if view.shot.world.history().is_delayed(name) {
            mark_as_delayed(view, capsule);
            add_delay_label(view, &capsule.track, name, &mut scene.items);
            let receiver = view.shot.trace.name(name.to);
            scene.summary += &format!(" The {} to {receiver} is delayed.", message.describe().name);
        } else if is_surplus(view, message) {
            capsule.detail = CapsuleDetail::Dot;
        }
    }
}

fn content(view: &View<'_>, message: Message) -> CapsuleContent {
    let ballot = message.ballot();
    if ballot.car != view.car {
        return CapsuleContent::default();
    }
    let name = message.describe().name;
    let color = message.vote().map(|vote| vote.color);
    let label =
        if view.settings.is_paxos() { format!("{name} #{}", ballot.number) } else { name.into() };
    let short = match (message, color) {
        (Message::Accepted(_), _) if view.layout.is_narrow() => numbered(view, "OK", message),
        _ if view.layout.is_narrow() => numbered(view, name, message),
        (_, Some(color)) => format!("{name} {color}"),
        (_, None) => label.clone(),
    };
    let mut content = CapsuleContent::new(label, short);
    content.trailing_cells.extend(color.map(|color| (color.to_string(), ink(color))));
    match message {
        Message::Promise(_, None) => content.trailing_cells.push(("none".into(), Color::MutedText)),
        Message::Reject(..) => content.color = Some(Color::Bad),
        // A narrow capsule has no room to name its color.
        _ if view.layout.is_narrow() => content.color = color.map(ink),
        _ => {}
    }
    content
}

/// Returns `name` with the ballot's number, for a narrow capsule.
fn numbered(view: &View<'_>, name: &str, message: Message) -> String {
    let number = message.ballot().number;
    match message {
        _ if !view.settings.is_paxos() => name.into(),
        // These names leave no room for a second digit.
        Message::Prepare(_) | Message::Promise(..) if number > 9 => format!("#{number}"),
        _ => format!("{name} {number}"),
    }
}

/// Replaces the capsule's cross by a word, because a cross means "rejected" in this scene.
fn mark_as_lost(view: &View<'_>, capsule: &mut Capsule) {
    if capsule.detail == CapsuleDetail::Dot {
        return;
    }
    let message = view.shot.payloads[capsule.message.id as usize];
    let label = format!("{} lost", capsule.content.label);
    let short = if !view.layout.is_narrow() {
        label.clone()
    } else if view.settings.is_paxos() {
        format!("#{} lost", message.ballot().number)
    } else {
        format!("{} lost", capsule.content.short_label)
    };
    capsule.content = CapsuleContent::new(label, short);
}

fn mark_as_delayed(view: &View<'_>, capsule: &mut Capsule) {
    capsule.content.color = Some(Color::MutedText);
    if !view.layout.is_narrow() {
        capsule.content.leading_sign = Some(Sign::Wait);
        capsule.content.short_label = capsule.content.label.clone();
    }
}

/// Writes "delayed" above the track of `message`, if the rows are far enough apart.
fn add_delay_label(view: &View<'_>, track: &Track, message: MessageName, items: &mut Vec<Item>) {
    let word = Shape::centered_label(track.at(0.5).offset(0.0, -23.0), "delayed", MIN_FONT_SIZE)
        .fill(Color::MutedText);
    let label = Item::of_text(format!("delayed-{}-{}", message.from.0, message.to.0), word);
    let is_free = items.iter().all(|it| it.is_backdrop || !it.bounds.overlaps(label.bounds));
    if is_free && view.settings.n <= 3 {
        items.push(label);
    }
}

/// Whether `capsule` was lost before this event, and its robot has since started another ballot.
fn is_old_loss(view: &View<'_>, capsule: &Capsule) -> bool {
    let index = capsule.message.id as usize;
    let ballot = view.shot.payloads[index].ballot();
    let ending = view.shot.trace.messages[index].outcome;
    matches!(ending, MessageOutcome::Lost(event, _) if event < view.shot.event)
        && view.round(ballot.owner()).is_some_and(|round| round.ballot != ballot)
}

/// Whether `message` is a reply for a phase that its robot has left.
fn is_surplus(view: &View<'_>, message: Message) -> bool {
    let ballot = message.ballot();
    let attempt = attempt(view.shot.world, ballot.owner(), ballot.car);
    match message {
        Message::Prepare(_) | Message::Accept(_) => false,
        Message::Reject(..) => attempt.is_some_and(|it| it.ballot != ballot),
        _ => attempt.is_none_or(|it| !it.is_in_phase_of(message)),
    }
}
