//! Tells the reader's crash or cut: a lease that lapses or passes on, a write that waits, and how
//! each goes on after the repair.

use super::Run;
use super::facts::first_event;
use super::facts::leases::{Grant, time_left};
use super::facts::requests::{Fate, Trade, Update};
use super::wording::{marked_token, node_key};
use crate::engine::message::{Loss, Note, Tenure, Why};
use crate::text::{node, price};
use lesson::kit::words::{count_in_words, english_list};
use lesson::telling::{Outage, Question, Recovery, Telling, intern_all};
use sim::NodeId;

const GRANTED: &str = "It gets a lease";
const REJECTED: &str = "Its request is rejected";
const ASKS_AGAIN: Question = Question {
    text: "The restarted node asks for the lease. What happens?",
    options: &[GRANTED, REJECTED],
};

/// The ids of the written parts that tell a grant to another node.
const TAKEOVERS: [&str; 3] = ["next-holder", "others-move-on", "new-lease"];

struct Case<'c> {
    run: &'c Run<'c>,
    outage: &'c Outage<'c>,
    /// The first missing node that may hold a lease.
    client: Option<NodeId>,
}

pub(super) fn outage(run: &Run, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    let client = outage.nodes.first().copied().filter(|id| id.0 < run.settings.nodes);
    let case = Case { run, outage, client };
    case.lapse(story);
    case.takeover(story);
    // A story that waits for a repair stops while the write is still being retried.
    let stop = case.lost_writes(story).filter(|_| outage.end.is_none());
    let trades = Trade::all(run);
    outage.tell_results(story, &|it| {
        let is_trade = trades.iter().any(|trade| trade.ended == it.event);
        let is_plain = is_trade && it.harm.failed_results == 0;
        let has_ended =
            is_trade || it.event < run.trace.last() && !outage.losses.contains(&it.event);
        has_ended && !is_plain && stop.is_none_or(|stop| it.event < stop)
    });
    let Some(end) = outage.end else {
        return Some(Recovery::Pending { effects: &[], waiting: case.waiting() });
    };
    case.next_request(story, end);
    case.late_write(story, end);
    let requests = outage.changed_results.iter().filter(|it| it.event < run.trace.last());
    let settled = requests.map(|it| it.event).max().unwrap_or(end);
    Some(outage.recovery(story, settled, &case.cost(), case.lesson(end)))
}

/// Counts the trades that take place, and the prices that are saved.
fn successes(run: &Run) -> [usize; 2] {
    let trades = Trade::all(run).iter().filter(|it| it.paid.is_some()).count();
    [trades, Update::all(run).iter().filter(|it| it.fate == Fate::Stored).count()]
}

impl Case<'_> {
    fn lacks_coordinator(&self) -> bool {
        self.run.settings.coordinator_ids().any(|id| self.outage.nodes.contains(&id))
    }

    fn lacks_store(&self) -> bool {
        self.outage.nodes.contains(&self.run.settings.store())
    }

    /// Tells the first countdown that ends because the outage has stopped its renewals.
    fn lapse(&self, story: &mut Telling) -> Option<()> {
        let first_loss = *self.outage.losses.first()?;
        let (at, holder, _) = *self.run.notes(first_loss).iter().find(|(at, by, note)| {
            let is_hit = self.lacks_coordinator() || self.outage.nodes.contains(by);
            let is_awake = self.run.crash_or_pause(*by, at - 1).is_none();
            let has_expired = matches!(note, Note::Lost { why: Loss::Expired, .. });
            has_expired && is_hit && is_awake && self.outage.lasts(*at)
        })?;
        let part = story.untold_part("lapse", at, "The holder's countdown ends")?;
        part.focus(intern_all([node_key(holder)])).say(format!(
            "No renewal gets through, so [[{}]] stops using its lease. It may not set the price \
             until it has a new one.",
            node(holder)
        ));
        Some(())
    }

    /// Tells the first grant to another node than the missing one.
    fn takeover(&self, story: &mut Telling) -> Option<()> {
        let missing = self.client?;
        let grant = Grant::after(self.run, self.outage.start)?;
        let is_told = TAKEOVERS.iter().any(|id| story.event_of(id) > Some(self.outage.start));
        let had_lease = |id| time_left(self.run, id, self.outage.start).is_some();
        let was_free = !self.run.settings.clients().any(had_lease);
        let is_effect = grant.to != missing && (was_free || had_lease(missing));
        (is_effect && self.outage.lasts(grant.at) && !is_told).then_some(())?;
        let part = story.untold_part("takeover", grant.at, "The next grant")?;
        let expiry =
            first_event(self.run, self.outage.start, &|_, it| *it == Note::RanOut { of: missing });
        if expiry.is_some_and(|at| at < grant.at) {
            part.say(format!("The lease of [[{}]] has expired without a renewal.", node(missing)));
        }
        let token = marked_token(part, grant.token);
        part.focus(intern_all([node_key(grant.to)])).say(format!(
            "[[{}]] gets a new lease, with {token}, and may now set the price.",
            node(grant.to)
        ));
        Some(())
    }

    /// Tells the first lost write, and the first after the written parts. Returns the event of that
    /// one.
    fn lost_writes(&self, story: &mut Telling) -> Option<u32> {
        let told = story.last_written_event();
        let mut lost = Update::all(self.run).into_iter().filter_map(|update| {
            Some((
                update.first_loss(self.run).filter(|it| self.outage.losses.contains(it))?,
                update,
            ))
        });
        let first = lost.next()?;
        let last = if first.0 > told { None } else { lost.find(|(at, _)| *at > told) };
        for (at, update) in [first].into_iter().chain(last) {
            let Some(part) = story.untold_part("lost-write", at, "A write on its way") else {
                continue;
            };
            let (writer, new) = (node(update.op.node), price(update.price));
            part.focus(intern_all([&node_key(update.op.node), "store"]));
            part.say(format!("The write of {new} from [[{writer}]] does not reach the [[store]]."));
            part.say(if !self.run.settings.is_leased() {
                format!("Only the copy of {writer} has the new price.")
            } else if time_left(self.run, update.op.node, at).is_some() {
                format!("{writer} gets no answer, so it retries for as long as it has its lease.")
            } else {
                format!("{writer} no longer has its lease, so it does not try again.")
            });
        }
        Some(last.unwrap_or(first).0).filter(|at| *at > told)
    }

    fn waiting(&self) -> Option<String> {
        let lease = self.run.settings;
        let missing = lease.coordinator_ids().filter(|id| self.outage.nodes.contains(id)).count();
        Some(if self.lacks_store() {
            "No node can read or save the price there.".to_string()
        } else if missing >= lease.majority() {
            "No lease can be granted or renewed.".to_string()
        } else if missing > 0 {
            "The other two coordinators are a majority, so they can grant the lease.".to_string()
        } else {
            format!("{} can neither answer traders nor save a price.", node(self.client?))
        })
    }

    /// Tells the first answer to a request for the lease that the repair has let through.
    fn next_request(&self, story: &mut Telling, end: u32) -> Option<()> {
        let run = self.run;
        let (at, asker, note) = run.notes(end).iter().find(|(_, by, note)| match note {
            Note::Holds { .. } => self.lacks_coordinator() || self.client == Some(*by),
            Note::Denied { why: Why::Held(_) } => self.client == Some(*by),
            _ => false,
        })?;
        let has_crashed = self.outage.has_crashed(*asker);
        let is_told = TAKEOVERS.iter().any(|id| story.event_of(id) > Some(end))
            && matches!(note, Note::Holds { tenure: Tenure::New, .. });
        (!is_told && (has_crashed || !self.outage.losses.is_empty())).then_some(())?;
        let part = story.untold_part("next-request", *at, "A request for the lease")?;
        let who = node(*asker);
        let (text, answer, reason) = match *note {
            Note::Holds { token, tenure: Tenure::New, .. } => {
                let token = marked_token(part, token);
                let text = format!(
                    "[[{who}]] asks and gets a new lease, with {token}. It loads the price from \
                     the [[store]], and may then change it."
                );
                (text, GRANTED, "The lease is not reserved for any other node.".to_string())
            }
            Note::Denied { why: Why::Held(holder) } => {
                let reason = format!("The lease is reserved for {}.", node(holder));
                let text = format!(
                    "[[{who}]] asks, but its request is rejected. {reason} So {who} may not \
                     write, and has to read the price from the [[store]]."
                );
                (
                    text,
                    REJECTED,
                    "A lease that has been granted is not taken away before it expires."
                        .to_string(),
                )
            }
            _ => {
                part.say(format!(
                    "A renewal gets through in time, so [[{who}]] keeps its lease and its token."
                ));
                return Some(());
            }
        };
        part.focus(intern_all([node_key(*asker)])).say(text);
        if has_crashed {
            part.answer_question(ASKS_AGAIN, answer, reason);
        }
        Some(())
    }

    /// Tells the retry of a write that the outage had lost.
    fn late_write(&self, story: &mut Telling, end: u32) -> Option<()> {
        let is_retried = |it: &Update| {
            let is_lost =
                it.first_loss(self.run).is_some_and(|at| self.outage.losses.contains(&at));
            is_lost && it.fate == Fate::Stored && it.ended > end
        };
        let update = Update::all(self.run).into_iter().find(is_retried)?;
        let part = story.untold_part("late-write", update.ended, "The next try")?;
        part.focus(&["store"]).say(format!(
            "The retry from [[{}]] reaches the [[store]], which accepts it. The price is now {}.",
            node(update.op.node),
            price(update.price)
        ));
        Some(())
    }

    fn cost(&self) -> String {
        let usual = Run::read(self.outage.baseline, successes).unwrap_or_default();
        let counts = usual.into_iter().zip(successes(self.run)).zip(["trade", "price change"]);
        let lost: Vec<String> = counts
            .filter(|((usual, now), _)| usual > now)
            .map(|((usual, now), noun)| count_in_words(usual - now, noun))
            .collect();
        let noun = self.outage.noun;
        if lost.is_empty() {
            return format!("Your {noun} has cost no trade and no price change.");
        }
        format!("Your {noun} has cost {}.", english_list(&lost))
    }

    fn lesson(&self, end: u32) -> &'static str {
        let run = self.run;
        let waits = |_, note: &Note| matches!(note, Note::Back { waits: Some(_), .. });
        let had_lease = |id| time_left(run, id, self.outage.start).is_some();
        match self.client {
            _ if !run.settings.is_leased() => {
                "Without a lease, no node waits for another, and none learns what it has missed."
            }
            Some(id) if had_lease(id) && self.outage.has_crashed(id) => {
                "A restart does not bring a lease back."
            }
            Some(id) if had_lease(id) => "A holder keeps its lease only while it can renew it.",
            Some(_) => "A node that returns has to ask for the lease, like any other.",
            None if self.lacks_store() => "A lease only permits a write. The store has to keep it.",
            None if first_event(run, end, &waits) == Some(end) => {
                "A coordinator that has forgotten the holder waits one whole lease, so that it \
                 cannot create a second one."
            }
            None if self.lacks_coordinator() => {
                "A holder can do without a coordinator only until its lease has to be renewed."
            }
            None => "The lease and the price do not depend on any trader.",
        }
    }
}
