//! Follows the manager's queries and sales in a live run, and tells their outcomes in the feed.
//! Also keeps the scoreboard and completes the tasks.

use super::{Now, is_down, manager, name, score, task};
use crate::answer::Answer;
use crate::cast::MANAGER;
use crate::kit::words::{listed, pluralize};
use crate::lesson::Tone;
use crate::live::{EntryId, Figure, Journal, Request, duration};
use crate::message::{Command, Message, Note, Why};
use crate::sim::{MessageFault, Outcome, SortedMap, Span, Time};
use crate::text::{age_verb, are, money};

/// The manager's open queries and sell orders, each by its number.
#[derive(Clone, Default)]
pub(super) struct Requests {
    queries: SortedMap<u32, Query>,
    sales: SortedMap<u32, Option<EntryId>>,
    /// Whether the feed has said that the limit on the number of queries is reached.
    pub(super) has_reported_limit: bool,
}

#[derive(Clone)]
struct Query {
    entry: Option<EntryId>,
    sent_at: Time,
    /// A sentence about the latest sub-query that went to a second node.
    detour: Option<String>,
}

/// A result that has reached the manager.
pub(super) struct Arrival {
    /// The query's number.
    pub(super) number: u32,
    pub(super) wait: Span,
    pub(super) is_partial: bool,
    pub(super) detour: Option<String>,
}

impl Requests {
    /// Observes a step, and returns the result that the manager received in it.
    pub(super) fn observe(&mut self, moment: &Now<'_>, journal: &mut Journal) -> Option<Arrival> {
        let mut arrival = None;
        for (_, note) in moment.notes() {
            match note {
                Note::Received { answer, .. } => arrival = self.receive(moment, answer, journal),
                Note::Sells { .. } | Note::Sold { .. } => self.follow_sale(moment, note, journal),
                _ => self.follow_query(moment, note, journal),
            }
        }
        self.report_losses(moment, journal);
        if moment.step.index == 0 || arrival.is_some() {
            let results = moment.world.history().stats.latencies.len();
            let (partial, recent) = journal.bad_requests();
            journal.count(score::RESULTS, results as u64, Tone::Plain);
            let tone = if partial > 0 { Tone::Warn } else { Tone::Plain };
            journal.score(score::PARTIAL, Figure::Rate(partial, recent), tone);
            journal.score(score::WAIT, journal.typical_wait(), Tone::Plain);
        }
        arrival
    }

    fn follow_query(&mut self, moment: &Now<'_>, note: &Note, journal: &mut Journal) {
        let entry = journal.action();
        match note {
            Note::Asked { op } => {
                journal.pend(entry, "Waiting");
                let query = Query { entry, sent_at: moment.step.time, detour: None };
                self.queries.insert(op.number, query);
            }
            Note::Sent { id, to, why, .. } if *why != Why::First => {
                journal.task(task::FAILOVER, true);
                let to = name(moment.protocol, *to);
                let text = match why {
                    Why::Rejected => format!("A replica was stale, so the engine asked {to}."),
                    Why::Hedged => format!("A reply was late, so the engine also asked {to}."),
                    _ => format!("After a timeout, the engine asked {to}."),
                };
                if let Some(query) = self.queries.get_mut(&id.query) {
                    query.detour = Some(text);
                }
            }
            Note::GaveUp { number } => {
                let entry = self.queries.remove(number).and_then(|query| query.entry);
                let text = "No result arrived after several attempts, so the manager gave up.";
                report(journal, entry, "A query got no result.", text);
            }
            Note::QueryLimitReached { limit } => {
                self.has_reported_limit = true;
                let text = format!("This run allows {limit} queries. Start over to send more.");
                report(journal, entry, "The manager sends no more queries.", &text);
            }
            _ => {}
        }
    }

    fn receive(
        &mut self,
        moment: &Now<'_>,
        answer: &Answer,
        journal: &mut Journal,
    ) -> Option<Arrival> {
        let Query { entry, sent_at, detour } = self.queries.remove(&answer.number)?;
        let (wait, is_partial) = (moment.step.time.since(sent_at), !answer.absent.is_empty());
        journal.request(Request { wait, is_bad: is_partial });
        journal.task(task::PARTIAL, is_partial);
        let age = if answer.reads.is_empty() { Figure::None } else { Figure::Span(answer.age()) };
        journal.score(
            score::AGE,
            age,
            if answer.stale.is_empty() { Tone::Plain } else { Tone::Warn },
        );
        let after = duration(wait);
        let names = |sources: &[u8]| listed(&answer.names_of(sources));
        if is_partial {
            let gap = match &answer.missing[..] {
                [] => "A part is missing, but the result does not say so".to_string(),
                missing => format!("It says that {} {} missing", names(missing), are(missing)),
            };
            let text = format!("A partial result arrived after {after}. {gap}.");
            report(journal, entry, "A result was partial.", &text);
        } else if answer.stale.is_empty() {
            let (is, age) = (age_verb(moment.protocol), duration(answer.age()));
            let text = format!("A complete result arrived after {after}, and its data {is}");
            journal.tell(entry, &format!("{text} up to {age} old."));
            journal.tell(entry.filter(|_| detour.is_some()), detour.as_deref().unwrap_or_default());
        } else {
            let stale = names(&answer.stale);
            let text = format!("The result took {after}, and the data of {stale} is too old.");
            report(journal, entry, "A result was stale.", &text);
        }
        Some(Arrival { number: answer.number, wait, is_partial, detour })
    }

    fn follow_sale(&mut self, moment: &Now<'_>, note: &Note, journal: &mut Journal) {
        match (note, moment.arrived()) {
            (Note::Sells { shares, symbol, expected }, _) => {
                let (entry, shares) = (journal.action(), pluralize(shares.unsigned_abs(), "share"));
                let price = money(*expected);
                journal.tell(entry, &format!("The result shows {shares} of {symbol} at {price}."));
                journal.pend(entry, "Waiting");
                self.sales.insert(manager(moment.world).map_or(0, |it| it.orders), entry);
            }
            (Note::Sold { expected, paid, .. }, Some((.., Message::Sold { number, .. }))) => {
                journal.tell(self.sales.remove(number).flatten(), &note.to_string());
                journal.task(task::LOSS, paid < expected);
            }
            _ => {}
        }
    }

    /// Ends the requests that a lost message or a crash of the manager's laptop has ended.
    fn report_losses(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        let step = moment.step;
        let is_lost = matches!(step.applied.outcome, Outcome::Lost(_));
        if is_lost && matches!(moment.command(), Some((_, Command::Ask | Command::Sell(_)))) {
            journal.tell(journal.action(), "The manager's laptop is down, so nothing is sent.");
        }
        let is_dropped = matches!(step.fate, Some((_, MessageFault::Drop)));
        let lost = step.flight.filter(|_| is_lost || is_dropped);
        let sale = lost.and_then(|id| match moment.flights[id as usize].message {
            Message::Sell { number, .. } => Some((number, "The order was lost on its way.")),
            Message::Sold { number, .. } => Some((number, "The feed's confirmation was lost.")),
            _ => None,
        });
        if let Some((number, text)) = sale {
            journal.tell(self.sales.remove(&number).flatten(), text);
        }
        if is_down(moment.world, MANAGER) {
            let queries = std::mem::take(&mut self.queries).into_values().map(|it| it.entry);
            for entry in queries.chain(std::mem::take(&mut self.sales).into_values()) {
                journal.tell(entry, "The manager's laptop crashed before the reply arrived.");
            }
        }
    }
}

/// Tells a failure under its entry, or as an incident if the request has no entry.
fn report(journal: &mut Journal, entry: Option<EntryId>, title: &str, text: &str) {
    match entry {
        Some(entry) => journal.tell(entry, text),
        None => journal.incident(title, text),
    }
}
