//! Draws a client as a person, with a speech bubble about the latest request. At a failure,
//! the bubble has the answers that the verdict names.

use super::SceneContext;
use super::layout::Place;
use super::values::cut_to_width;
use crate::history::{Outcome, Request, outcome_of};
use crate::protocol::Note;
use crate::texts::phrases::fill;
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Item, Rect, Sign, text};
use sim::NodeId;

/// The font size of a speech bubble.
const SIZE: f64 = 14.0;
/// A client whose bubble would be narrower than this gets a sign instead.
const BUBBLE_MIN: f64 = 90.0;
/// Maximum number of characters of a value in a bubble.
const VALUE_MAX: usize = 18;

/// Returns the requests of a client, the one to talk about first. That is its last request in the
/// run's violation, or else its latest request.
pub(super) fn requests<'c>(
    ctx: &SceneContext<'c>,
    id: NodeId,
) -> impl Iterator<Item = &'c Request> + use<'c> {
    let history = ctx.shot.world.history();
    let own = history.requests.iter().rev().filter(move |request| request.client == id);
    let involved = own.clone().position(|request| is_involved(ctx, request));
    own.skip(involved.unwrap_or(0))
}

fn is_involved(ctx: &SceneContext<'_>, request: &Request) -> bool {
    ctx.violation.as_ref().is_some_and(|violation| violation.involves(request.id))
}

/// Returns the request that a bubble is about, and an earlier one to compare it with.
fn topics(ctx: &SceneContext<'_>, id: NodeId) -> Option<(Request, Option<Request>)> {
    let mut own = requests(ctx, id);
    let latest = own.next()?;
    if !is_involved(ctx, latest) {
        let previous = own.next().filter(|it| it.is_confirmed() && latest.outcome == Outcome::Open);
        return Some((latest.clone(), previous.cloned()));
    }
    let again = ctx.shot.notes().iter().rev().find_map(|(.., note)| match note {
        Note::AnsweredAgain { id, message } if *id == latest.id => {
            Some(outcome_of(message)).filter(|outcome| *outcome != latest.outcome)
        }
        _ => None,
    });
    Some(match again {
        Some(outcome) => (Request { outcome, ..latest.clone() }, Some(latest.clone())),
        None => (latest.clone(), own.find(|it| is_involved(ctx, it)).cloned()),
    })
}

fn words(ctx: &SceneContext<'_>, request: &Request, columns: usize) -> String {
    let ([_, waiting, done], fields) =
        (ctx.challenge.phrases(request.kind), request.fields.to_string());
    let waiting = || fill(waiting, &[&fields], columns);
    match &request.outcome {
        Outcome::Open => format!("{}…", waiting()),
        Outcome::Answered(answer) => fill(done, &[&fields, &answer.to_string()], columns),
        Outcome::Refused => format!("{}:\nrefused", waiting()),
        Outcome::TimedOut => format!("{}:\nno answer", waiting()),
    }
}

/// Returns a sentence with the client's words, if it has made a request.
pub(super) fn summary(ctx: &SceneContext<'_>, id: NodeId) -> Option<String> {
    let (latest, earlier) = topics(ctx, id)?;
    let all: Vec<_> = earlier.iter().chain([&latest]).map(|it| words(ctx, it, VALUE_MAX)).collect();
    let words = all.join(" ").replace('\n', " ");
    Some(format!("{} says: {words}", ctx.challenge.node_name(id)))
}

/// Returns the person, and the bubble if there is one.
pub(super) fn items(ctx: &SceneContext<'_>, id: NodeId) -> Vec<Item> {
    let Place::Client(index) = ctx.place(id) else { return Vec::new() };
    let latest = requests(ctx, id).next();
    let violations = &ctx.shot.world.history().violations;
    let is_wronged = latest.is_some_and(|it| violations.iter().any(|found| found.involves(it.id)));
    let (mood, color, sign) = match latest.map(|request| &request.outcome) {
        _ if is_wronged => (Mood::Sad, Color::Bad, Sign::Cross),
        None | Some(Outcome::Open) => (Mood::Plain, Color::Ink, Sign::Wait),
        Some(Outcome::Answered(_)) => (Mood::Glad, Color::Ink, Sign::Check),
        Some(Outcome::Refused | Outcome::TimedOut) => (Mood::Sad, Color::Warn, Sign::Alert),
    };
    let look = match ctx.challenge.controls().outfit {
        Outfit::Doctor => (Color::Id(index as u16), Outfit::Doctor),
        Outfit::Casual => (Color::Id([3, 1, 4][index % 3]), Outfit::Casual),
    };
    let (key, feet, name) = (ctx.key(id), ctx.layout.feet(index), ctx.challenge.node_name(id));
    let mut person = things::person(&key, feet, name, look, mood).node(id);
    if !ctx.shot.world.is_up(id) {
        person.opacity = 0.4;
    }
    let (key, space) = (format!("speech-{index}"), ctx.layout.speech(index));
    let speech = topics(ctx, id).map(|(latest, earlier)| {
        if space.width < BUBBLE_MIN {
            let badge = Rect::around(feet.offset(36.0, -38.0), 20.0, 20.0);
            return Item::new(key, badge).shape(sign.shape(badge.center(), color, 1.0));
        }
        let lines = lines(ctx, &latest, earlier.as_ref(), space.width - 14.0);
        let widest = lines.iter().map(|line| text::width(line, SIZE)).fold(0.0, f64::max);
        let width = (widest + 24.0).min(space.width);
        let (x, tail) = if ctx.layout.faces_left(index) {
            (space.right() - width, Tail::Right)
        } else {
            (space.x, Tail::Left)
        };
        things::bubble(&key, Rect { x, width, ..space }, &lines.join("\n"), color, tail)
    });
    [person].into_iter().chain(speech.map(|speech| speech.with_click_node(id))).collect()
}

/// Returns the lines of a bubble. The words about the `previous` request come first if they fit.
fn lines(
    ctx: &SceneContext<'_>,
    latest: &Request,
    previous: Option<&Request>,
    width: f64,
) -> Vec<String> {
    let wrapped = |request| {
        let columns = ((width / 8.0) as usize).min(VALUE_MAX);
        text::wrap(&words(ctx, request, columns), SIZE, width)
    };
    let own = wrapped(latest);
    let earlier = previous.map(wrapped).filter(|earlier| earlier.len() + own.len() <= 3);
    let all = earlier.into_iter().flatten().chain(own).take(3);
    all.map(|line| cut_to_width(&line, SIZE, width)).collect()
}
