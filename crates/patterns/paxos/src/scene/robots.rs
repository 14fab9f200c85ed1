//! Draws a robot with its color and the replies that it has counted, and a band to each acceptor in
//! its quorum.

use super::View;
use super::paint::{self, coat, crew_color};
use crate::engine::ballot::Paint;
use crate::engine::cast::{code, person};
use crate::engine::message::Reply;
use crate::story::facts::round::Round;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign, things};
use pieces::scene::casing;
use sim::NodeId;

const SWATCH_WIDTH: f64 = 52.0;

pub(super) fn items(view: &View<'_>, robot: NodeId) -> Vec<Item> {
    let mut items = vec![machine(view, robot).node(robot)];
    items.extend(view.layout.is_narrow().then(|| name_tag(view, robot)));
    if let Some(round) = view.round(robot) {
        items.extend(view.acceptors().filter_map(|acceptor| band(view, round, acceptor)));
        items.extend((!view.layout.is_narrow()).then(|| tally(view, round)));
    }
    items
}

fn machine(view: &View<'_>, robot: NodeId) -> Item {
    let key = format!("robot-{}", person(robot));
    let frame = view.layout.robot(robot);
    let status = view.shot.status(robot);
    let round = view.round(robot);
    if view.layout.is_narrow() {
        let strip = casing(Shape::rect(frame, 7.0).fill(crew_color(robot).tint()), status);
        let marks = view.acceptors().filter_map(|id| Some(reply_mark(view, round?, id)));
        return Item::new(key, frame).shape(strip).children(marks);
    }
    let line = frame.sub_rect(7.0, 39.0, frame.width - 14.0, 24.0);
    let divider = Shape::line(&[frame.at(1.0, 70.0), frame.at(frame.width - 1.0, 70.0)]);
    let machine =
        things::server(&key, frame, view.shot.trace.name(robot), crew_color(robot), status)
            .shape(divider.stroke(Color::ThinLine, 0.8));
    let Some(round) = round else {
        let word = things::outage_label(status).map_or("idle", |(word, ..)| word);
        return machine.child(Item::of_text("state", caption(line, word, Color::MutedText)));
    };
    let replies = view.acceptors().map(|id| reply_row(view, round, id));
    machine.children(plan(view, round, line)).children(replies)
}

/// Returns the name above a robot that is too narrow for a title bar.
fn name_tag(view: &View<'_>, robot: NodeId) -> Item {
    let center = view.layout.on_side_of(robot, Point::new(24.0, 41.0));
    let name = Shape::centered_label(center, "Robot", MIN_FONT_SIZE).fill(crew_color(robot));
    Item::of_text(format!("name-{}", person(robot)), name)
}

/// Returns text at the left end of `line`.
fn caption(line: Rect, words: &str, color: Color) -> Shape {
    Shape::centered_label(line.at(2.0, line.height / 2.0), words, MIN_FONT_SIZE)
        .anchor(Anchor::Start)
        .fill(color)
}

/// Returns the ballot and its color. Right after an adoption, the robot's own is struck out.
fn plan(view: &View<'_>, round: &Round, line: Rect) -> Vec<Item> {
    let right = line.sub_rect(line.width - SWATCH_WIDTH, 0.0, SWATCH_WIDTH, line.height);
    let color = paint::swatch("plan", right, round.color(), &[round.color().name()]);
    if round.adopted.is_some() && view.shows_promises(round) {
        let left = Rect { x: line.x, ..right };
        let stroke = Shape::line(&[left.at(0.0, left.height), left.at(left.width, 0.0)]);
        let own = paint::faded("plan", left, round.own_color).shape(stroke.stroke(Color::Bad, 2.0));
        return vec![own, paint::arrow(line.center()), color];
    }
    let number = round.ballot.number;
    let numbered = [format!("Ballot {number}"), number.to_string()];
    let title = if view.settings.is_paxos() {
        first_fitting(&numbered, MIN_FONT_SIZE, line.width - SWATCH_WIDTH - 4.0)
    } else {
        "Proposes"
    };
    vec![Item::of_text("ballot", caption(line, title, Color::Ink)), color]
}

/// Returns the listed reply of `acceptor`.
fn reply(view: &View<'_>, round: &Round, acceptor: NodeId) -> Option<Reply> {
    let listed = if view.shows_promises(round) { &round.promises } else { &round.accepts };
    listed.iter().copied().rfind(|reply| reply.from == acceptor)
}

/// Returns the place within the robot that is level with `acceptor`.
fn reply_frame(view: &View<'_>, round: &Round, acceptor: NodeId) -> Rect {
    let robot = view.layout.robot(round.ballot.owner());
    let row = view.layout.row(acceptor);
    let margin = if view.layout.is_narrow() { 1.0 } else { 7.0 };
    let center = Point::new(robot.center().x, row.center().y);
    Rect::around(center, robot.width - 2.0 * margin, row.height.min(36.0))
}

fn reply_row(view: &View<'_>, round: &Round, acceptor: NodeId) -> Item {
    let line = reply_frame(view, round, acceptor);
    let frame = line.sub_rect(18.0, 0.0, line.width - 18.0, line.height);
    let outline = Shape::rect(frame, 6.0);
    let content = match reply(view, round, acceptor) {
        None if round.painted.is_some() => {
            Item::of_text("spare", paint::label(frame, &["not needed"]).fill(Color::MutedText))
        }
        None => Item::new("unknown", frame)
            .shape(outline.hollow().stroke(Color::ThinLine, 1.3).dash(Dash::Dashed))
            .shape(Shape::centered_label(frame.center(), "?", 18.0).fill(Color::MutedText)),
        Some(Reply { vote: None, .. }) => Item::new("empty", frame)
            .shape(outline.fill(Color::WALL))
            .shape(paint::label(frame, &["no color yet"])),
        Some(Reply { vote: Some(vote), .. }) if view.shows_promises(round) => {
            let short = format!("{} in {}", vote.color, vote.ballot.number);
            paint::swatch("report", frame, vote.color, &[&vote.to_string(), &short])
        }
        Some(Reply { vote: Some(vote), .. }) => {
            let long = format!("accepted {}", vote.color);
            paint::swatch("accepted", frame, vote.color, &[&long, vote.color.name()])
        }
    };
    let letter = code(acceptor).to_string();
    Item::new(&letter, line).shape(caption(line, &letter, Color::MutedText)).child(content)
}

/// Returns a reply in the narrow room: a drop of its color, or a check mark if it has none.
fn reply_mark(view: &View<'_>, round: &Round, acceptor: NodeId) -> Item {
    let frame = reply_frame(view, round, acceptor);
    let center = frame.center();
    let (kind, shape) = match reply(view, round, acceptor) {
        None if round.painted.is_some() => {
            ("spare", paint::label(frame, &["−"]).fill(Color::MutedText))
        }
        None => ("unknown", paint::label(frame, &["?"]).fill(Color::MutedText)),
        Some(Reply { vote: None, .. }) => ("empty", Sign::Check.shape(center, Color::Answer, 0.8)),
        Some(Reply { vote: Some(vote), .. }) => ("color", paint::droplet(center, vote.color)),
    };
    Item::new(format!("{kind}-{}", code(acceptor)), frame).shape(shape)
}

/// Returns the band to `acceptor` if its reply is counted. An adopted color fills the whole lane.
fn band(view: &View<'_>, round: &Round, acceptor: NodeId) -> Option<Item> {
    let robot = round.ballot.owner();
    let vote = reply(view, round, acceptor)?.vote;
    let lane = view.layout.lane(acceptor);
    let key = format!("quorum-{}-{}", person(robot), code(acceptor));
    let band = |area, color| Item::new(key, area).shape(Shape::rect(area, 0.0).flat_fill(color));
    if let Some(report) = round.adopted.filter(|report| Some(*report) == vote) {
        return Some(Item { opacity: 0.5, ..band(lane, coat(report.color)).into_backdrop() });
    }
    let half = view.layout.frame_on_side_of(robot, Rect { width: lane.width / 2.0, ..lane });
    Some(band(half, crew_color(robot).tint()).into_backdrop())
}

/// Returns the number of replies that the robot has and needs.
fn tally(view: &View<'_>, round: &Round) -> Item {
    let robot = round.ballot.owner();
    let settings = view.settings;
    let accepts = round.accepts_of(Paint::Gold).max(round.accepts_of(Paint::Purple));
    let (heard, symbol, needed) = if view.shows_promises(round) {
        (round.promises.len(), "Q1", settings.q1)
    } else {
        (accepts, "Q2", settings.q2)
    };
    let long = format!("heard {heard}, needs {symbol} = {needed}");
    let short = format!("heard {heard}, needs {needed}");
    let outage = things::outage_label(view.shot.status(robot)).map(|(word, ..)| word);
    let wordings: &[&str] = if outage.is_some() {
        outage.as_slice()
    } else if round.was_last_try {
        &["gave up"]
    } else if round.abandoned.is_some() {
        &["backing off"]
    } else if round.is_split() && round.painted.is_none() {
        &["heard both colors"]
    } else if settings.is_paxos() {
        &[&long, &short]
    } else {
        &[&short]
    };
    let label = paint::label(view.layout.tally(robot), wordings);
    Item::of_text(format!("tally-{}", person(robot)), label.fill(crew_color(robot)))
}
