//! Chooses and words what the inset explains: a repeat, a poison message, a rebalance, a rejected
//! commit or a lost order, and otherwise the lag.

use super::repeat::Repeat;
use super::{KEY, View};
use crate::engine::algorithm::Line;
use crate::engine::broker::Broker;
use crate::engine::message::Order;
use crate::engine::note::{Cause, Note};
use crate::engine::packer::TRIES;
use crate::engine::protocol::{BROKER, Cluster};
use lesson::draw::Color;
use lesson::kit::words::english_list;
use lesson::pluralize;

/// The content of the inset. Each text has a full and a short wording.
pub(crate) struct Explanation<'v> {
    pub(crate) title: [String; 2],
    pub(crate) line: [String; 2],
    pub(crate) color: Color,
    pub(crate) picture: Picture<'v>,
}

/// The small picture in front of an explanation's line.
pub(crate) enum Picture<'v> {
    Blank,
    Order(Order),
    Lag(&'v Broker),
    Silence,
    Failures(u32),
    Repeat(&'v Repeat),
    Loss(Order),
}

pub(crate) fn choose<'v>(view: &'v View<'_>) -> Explanation<'v> {
    let Some(broker) = view.shot.world.broker() else { return open_orders(view) };
    if let Some(repeat) = &view.repeat {
        return repeated(repeat);
    }
    let latest = view.shot.latest_note(|node, note| {
        let is_retried = matches!(note, Note::Failed(..)) && view.settings.commits_after();
        (node == BROKER || is_retried).then_some(*note)
    });
    latest.and_then(|note| news(view, broker, note)).unwrap_or_else(|| lag(view, broker))
}

fn only(wording: String) -> [String; 2] {
    [wording.clone(), wording]
}

/// Returns a subtraction, with and without the names of its terms.
fn difference((a, first): (u32, &str), (b, second): (u32, &str)) -> [String; 2] {
    [format!("{a} {first} − {b} {second} = {}", a - b), format!("{a} − {b} = {}", a - b)]
}

fn open_orders(view: &View<'_>) -> Explanation<'static> {
    let ordered = view.shot.world.shop().orders.len();
    let shipped = view.shot.world.history().shipped.len();
    let (title, color) = match view.lost.len() {
        0 => ("Open orders".to_string(), Color::Ink),
        lost if lost == ordered - shipped => ("Missing".to_string(), Color::Bad),
        lost => (format!("Not shipped ({lost} lost)"), Color::Bad),
    };
    Explanation {
        title: only(title),
        line: difference((ordered as u32, "ordered"), (shipped as u32, "shipped")),
        color,
        picture: view.lost.last().map_or(Picture::Blank, |order| Picture::Loss(*order)),
    }
}

fn repeated(repeat: &Repeat) -> Explanation<'_> {
    let order = repeat.order;
    let [first, second] = repeat.packers;
    let line = if repeat.is_skipped {
        ["The dock skips the repeat".to_string(), format!("{order} is sent again")]
    } else if first == second {
        [format!("{first} shipped {order} again"), format!("{order} ships again")]
    } else {
        [format!("Two packers shipped {order}"), format!("2 packers ship {order}")]
    };
    let color = if repeat.is_skipped { Color::Answer } else { Color::Bad };
    Explanation { title: repeat.cause.clone(), line, color, picture: Picture::Repeat(repeat) }
}

fn news(view: &View<'_>, broker: &Broker, note: Note) -> Option<Explanation<'static>> {
    let (title, line, color, picture) = match note {
        Note::Failed(order, tries) => return poison(view, broker, order, tries),
        Note::Appended(order, partition) if view.shot.has_cue(KEY) => {
            let key = order.customer as u32;
            let short = format!("{key} mod {} = partition {partition}", broker.partitions.len());
            let title = only(format!("{} is key {key}", order.customer.name()));
            (title, [format!("key {short}"), short], Color::Request, Picture::Order(order))
        }
        Note::Rebalanced { packer, cause: Cause::Silent, .. } => {
            let short = format!("{packer} was silent");
            let title = [format!("{short} for {}", view.settings.session), short];
            (title, moves(broker), Color::Request, Picture::Silence)
        }
        Note::Rebalanced { packer, .. } => {
            (only(format!("{packer} has joined")), moves(broker), Color::Request, Picture::Blank)
        }
        Note::Rejected { packer, generation, since } => {
            let full = format!("generation {generation} < generation {since}: rejected");
            let short = format!("gen. {generation} < {since}: rejected");
            (only(format!("{packer}’s commit")), [full, short], Color::Bad, Picture::Blank)
        }
        Note::Committed { partition, from, to } if to < from => {
            let line = [format!("offset {from} moves back to {to}"), format!("back to {to}")];
            (only(format!("Partition {partition}")), line, Color::Bad, Picture::Blank)
        }
        _ => return None,
    };
    Some(Explanation { title, line, color, picture })
}

/// Explains a failed try, unless the flag has passed the order.
fn poison(
    view: &View<'_>,
    broker: &Broker,
    order: Order,
    tries: u32,
) -> Option<Explanation<'static>> {
    let partition = broker.partitions.iter().find(|it| it.backlog().first() == Some(&order))?;
    let count = if view.settings.is_on(Line::DeadLetter) {
        format!("{tries} of {TRIES} tries")
    } else {
        pluralize(tries, "time")
    };
    let stuck = match partition.backlog().len() - 1 {
        0 => "No order is stuck".to_string(),
        1 => "1 order is stuck".to_string(),
        behind => format!("{behind} orders are stuck"),
    };
    Some(Explanation {
        title: [format!("{order} has failed {count}"), format!("{order} failed {tries}×")],
        line: [format!("{stuck} behind it"), stuck],
        color: Color::Bad,
        picture: Picture::Failures(tries),
    })
}

/// Works out the lag. A lag of 0 would hide a lost order, so that is explained instead.
fn lag<'v>(view: &View<'_>, broker: &'v Broker) -> Explanation<'v> {
    if let Some(order) = view.lost.last().filter(|_| broker.lag() == 0) {
        let title = format!("The flag passed {order} before the work was done");
        return Explanation {
            title: [title, "Committed first: lag 0".to_string()],
            line: [format!("The lag is 0, but {order} is lost"), format!("{order} is lost")],
            color: Color::Bad,
            picture: Picture::Loss(*order),
        };
    }
    let appended = broker.appended();
    Explanation {
        title: only("Lag".to_string()),
        line: difference((appended, "appended"), (appended - broker.lag(), "committed")),
        color: Color::Ink,
        picture: Picture::Lag(broker),
    }
}

/// Describes the moves of the latest rebalance. With up to 3 partitions, all have one new owner.
fn moves(broker: &Broker) -> [String; 2] {
    let all = broker.partitions.iter().enumerate();
    let moved: Vec<_> = all.filter(|(_, it)| it.since == broker.generation).collect();
    let numbers: Vec<String> = moved.iter().map(|(index, _)| index.to_string()).collect();
    let (noun, verb) =
        if moved.len() == 1 { ("Partition", "moves") } else { ("Partitions", "move") };
    match moved.first().map(|(_, it)| it.owner) {
        None => ["No partition moves"; 2].map(String::from),
        Some(None) => ["No packer is left"; 2].map(String::from),
        Some(Some(owner)) => [
            format!("{noun} {} {verb} to {owner}", english_list(&numbers)),
            format!("{owner} takes over"),
        ],
    }
}
