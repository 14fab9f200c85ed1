//! Chapter 3: two warehouses still sell the same last item.

use super::facts::{
    A, Arrival, B, Movement, Resolution, arrivals, has_vectors, meeting, spread, sync_of_a,
};
use super::further_runs::{COORDINATE, FURTHER_RUNS};
use super::phrases::{
    AT_A, AT_B, INSET, correct, every_warehouse, named, resolves, the_others, with_opening_stock,
    with_timestamps,
};
use super::{Run, chapter_scripts};
use crate::engine::algorithm::Line;
use crate::engine::message::CompareBy;
use crate::engine::version::letter;
use crate::scene::cue::{ABSORBED, CUSTOMERS, NO_ACKS, NO_REPLY, SOURCE};
use crate::{Scheme, VersionVectors};
use lesson::run::trace::MessageOutcome;
use lesson::telling::{Plot, Question, Telling, ToldPart};
use sim::{NodeId, Time};

pub(super) const LIMIT: Plot<VersionVectors> = Plot::new(
    "Where it breaks",
    "opening=1&sync=off&skip=all&do=2ms.split.A.B,C~10ms.ship.A.1~12ms.sync.A~\
     30ms.ship.B.1~100ms.heal~110ms.sync.A~140ms.sync.B",
    tell,
)
.cues(&[CUSTOMERS])
.hiding_settings(&["clerks"])
.scripts_for_settings(&[chapter_scripts::limit])
.further(FURTHER_RUNS);

// The times at which the script splits and heals the network.
const SPLIT: Time = Time(2_000);
const HEAL: Time = Time(100_000);

const SELLS: &str = "It sells the item";
const REJECTS: &str = "It rejects the order";
const SECOND_ORDER: Question = Question {
    text: "Customer 2 orders the item from Warehouse B. What does B do?",
    options: &[SELLS, REJECTS, "It waits for Warehouse A"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    last_item(run, story);
    partition(run, story)?;
    let first = Movement::first(run, A, -1).filter(|it| it.stock >= 0)?;
    let second = Movement::first(run, B, -1).filter(|it| first.at < it.at);
    first_sale(run, story, &first, second.as_ref());
    let second = second?;
    second_sale(run, story, &second);
    if second.write.is_none() {
        return nothing_sold(run, story);
    }
    if run.settings.opening == 1 {
        story.offer(COORDINATE);
    }
    too_late(run, story, meeting(run, &first, &second)?)
}

fn last_item(run: &Run, story: &mut Telling) {
    let setting = with_opening_stock(run);
    let (title, supply, wish) = match run.settings.opening {
        0 => ("No item, two customers", setting + ", the item is sold out", "it"),
        1 => ("One item, two customers", "Only one item is left".to_string(), "it"),
        _ => ("Enough for two customers", setting + ", there is enough for two orders", "an item"),
    };
    story.part("last-item", 0, title).focus(every_warehouse(run)).say(format!(
        "{supply}, and every record says so. [[Customer 1]] wants to buy {wish} from \
         [[Warehouse A]], and [[Customer 2]] from [[Warehouse B]]."
    ));
}

fn is_isolated(run: &Run, event: u32) -> bool {
    run.at(event, |shot| run.settings.others(A).all(|id| shot.is_cut(A, id)))
}

fn partition(run: &Run, story: &mut Telling) -> Option<()> {
    let interventions =
        run.trace.interventions.iter().filter(|intervention| intervention.time == Some(SPLIT));
    let event = interventions
        .filter_map(|intervention| intervention.event)
        .find(|event| is_isolated(run, *event))?;
    story.part("partition", event, "The network splits").focus(AT_A).say(format!(
        "A [[network partition]] cuts [[Warehouse A]] off from {}. No message can cross it in \
         either direction.",
        the_others(run)
    ));
    Some(())
}

/// Returns the event at which the last message of A's first sync is lost, if they all are.
fn sync_lost(run: &Run, sync: u32) -> Option<u32> {
    run.trace.record(sync).sent.iter().try_fold(sync, |latest, id| {
        match run.trace.messages[*id as usize].outcome {
            MessageOutcome::Lost(event, _) => Some(latest.max(event)),
            _ => None,
        }
    })
}

fn first_sale(run: &Run, story: &mut Telling, first: &Movement, second: Option<&Movement>) {
    let part = story.part("first-sale", first.at, "A gets an order").focus(AT_A);
    if first.write.is_none() {
        part.say(
            "The record at [[Warehouse A]] says 0, so A rejects the order of [[Customer 1]] and \
             writes nothing.",
        );
        return;
    }
    let mut item = "an item";
    if first.stock == 0 {
        part.title = "A sells the last item";
        item = "the item";
    }
    part.say(format!(
        "[[Warehouse A]] sells {item} to [[Customer 1]] and records {}.",
        first.stock
    ));
    let next = second.map_or(u32::MAX, |it| it.at);
    let sync = sync_of_a(run, first.at).filter(|event| *event < next);
    if let Some(lost) = sync.and_then(|event| sync_lost(run, event)) {
        part.event = lost.min(next - 1);
        part.say(if run.settings.warehouses == 2 {
            "It tries to tell B, but its message is lost."
        } else {
            "It tries to tell the others, but its messages are lost."
        });
    }
}

fn second_sale(run: &Run, story: &mut Telling, second: &Movement) {
    let part = story.part("second-sale", second.at, "B gets an order").focus(AT_B);
    let known = second.base;
    let check = if !run.settings.is_enabled(Line::CheckStock) {
        "Warehouse B accepts every order.".to_string()
    } else if !run.settings.is_enabled(Line::SayWhatYouRead) {
        format!("Warehouse B checks only the opening stock of {known}.")
    } else {
        format!("Warehouse B checks only its own record, which says {known}.")
    };
    if second.write.is_none() {
        part.answer_question(SECOND_ORDER, REJECTS, check).say(
            "The record at [[Warehouse B]] says 0 too, so B rejects the order of [[Customer 2]]. \
             It needs no message from A to decide that.",
        );
        return;
    }
    let tag = match run.settings.scheme {
        Scheme::LastWriterWins => "timestamp",
        Scheme::VersionVector => "vector",
        Scheme::Dotted => "dotted vector",
    };
    let reason = format!("{check} A {tag} cannot reveal a write until a message brings it.");
    let item = if known == 1 { "the item" } else { "an item" };
    let rules = [Line::CheckStock, Line::SayWhatYouRead];
    let so = if rules.into_iter().all(|rule| run.settings.is_enabled(rule)) { "so" } else { "and" };
    part.answer_question(SECOND_ORDER, SELLS, reason).say(format!(
        "The record at [[Warehouse B]] still said {known}, {so} B sells {item} to [[Customer 2]]."
    ));
    part.say(if known > 1 {
        "B has not heard of A's sale. Luckily, the stock covers both orders."
    } else if is_isolated(run, second.at) {
        "Each side of the partition has now sold the same last item."
    } else {
        "A and B have now sold the same last item."
    });
}

/// Appends the part about `arrival`, if that follows the repair of the network.
fn healed<'s>(run: &Run, story: &'s mut Telling, arrival: Arrival) -> Option<&'s mut ToldPart> {
    if run.trace.record(arrival.at).time < HEAL {
        return None;
    }
    let part = story.part("too-late", arrival.at, "The network heals");
    Some(part.focus(INSET).cues(&[NO_REPLY, NO_ACKS, ABSORBED, SOURCE]))
}

fn nothing_sold(run: &Run, story: &mut Telling) -> Option<()> {
    let arrival = arrivals(run).find(|it| it.node == B && it.comparison.from == A)?;
    healed(run, story, arrival)?.say(
        "A's record reaches [[Warehouse B]]. Neither has sold anything, so their records are \
         equal. Set “Opening stock” to 1 to see both sell the same item.",
    );
    Some(())
}

fn too_late(run: &Run, story: &mut Telling, met: Arrival) -> Option<()> {
    if met.comparison.by == CompareBy::Sum {
        return None;
    }
    let who = named(&[met.node]);
    let held = &met.comparison.held;
    let truth = run.settings.opening - 2;
    let part = healed(run, story, met)?;
    if !has_vectors(run) {
        let loser = letter(if held.dots[0].participant == A { B } else { A });
        part.say(format!(
            "{}, {who} keeps only the later version in the sync, so {loser}'s sale \
             is [[overwritten]].",
            with_timestamps(run)
        ));
    } else if Resolution::of(run) == Resolution::MERGES {
        part.say(news(run, met))
            .say(format!("{who} finds the [[conflict]] and counts both sales."));
        if truth < 0 {
            part.say("The stock is [[−1]], so one customer gets nothing.");
        } else {
            let stock = correct(part, truth);
            part.say(format!("The stock is {stock}, and both customers get their item."));
        }
        return Some(());
    } else {
        part.say(format!("In the sync, {who} finds the [[conflict]]. {}.", resolves(run, "it")));
    }
    let is_open = held.shows.all().len() > 1;
    let source = if is_open { "Each sibling" } else { "The record" };
    let shown = &held.shows;
    part.say(if truth < 0 {
        format!("{source} says {shown}, which hides that one customer gets nothing.")
    } else {
        format!("{source} says {shown} instead of {truth}, but both customers get their item.")
    });
    Some(())
}

/// Says how far the record that reveals the conflict has come.
fn news(run: &Run, met: Arrival) -> String {
    let bystanders: Vec<NodeId> = run.settings.ids().skip(2).collect();
    let copies = spread(run, &met.comparison.came).iter().filter(|it| it.at < met.at).count();
    let sender = letter(met.comparison.from);
    if met.comparison.from != A || copies == 0 || copies != bystanders.len() {
        return format!("{sender}'s record now gets through.");
    }
    let verb = if copies == 1 { "copies" } else { "copy" };
    format!("A's record reaches the others, and {} {verb} it.", named(&bystanders))
}
