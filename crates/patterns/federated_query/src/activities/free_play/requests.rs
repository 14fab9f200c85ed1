//! Follows the manager's queries and sales in a live run, and tells their outcomes in the feed.
//! Also keeps the scoreboard and completes the tasks.

use super::{Now, goals, has_copy, is_down, is_served, manager, name};
use crate::engine::algorithm::Line;
use crate::engine::answer::Answer;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::central_copy::COPY_EVERY;
use crate::engine::message::{Command, Message, Note, Why};
use crate::engine::query_engine::Stage;
use crate::text::{age_verb, are, formats, money};
use crate::{Federation, Moment};
use lesson::Tone;
use lesson::kit::words::{english_list, pluralize};
use lesson::live::{EntryId, Figure, Journal, ScoredRequest, duration};
use sim::{MessageFault, Outcome, SortedMap, Span, Time};

/// The manager's open queries and sell orders, each by its number.
#[derive(Clone, Default)]
pub(super) struct Requests {
    queries: SortedMap<u32, Query>,
    sales: SortedMap<u32, Option<EntryId>>,
    /// Number of stale results.
    stale: u64,
    /// Number of results that are wrong without a warning, while a unit is misread.
    wrong: u64,
    /// Number of rows that the engine has received.
    rows: u64,
    /// Whether the learner has acted since Chaos was last on. With a tight freshness bound, Traffic
    /// causes failovers by itself.
    has_acted: bool,
    /// Whether the feed has said that the limit on the number of queries is reached.
    pub(super) has_reported_limit: bool,
}

#[derive(Clone)]
struct Query {
    entry: Option<EntryId>,
    sent_at: Time,
    /// The pending state that the feed shows.
    state: String,
    /// The latest sub-query that went to a second node: the reason, and a sentence about it. A
    /// rejection does not replace a timeout, which explains more of the wait.
    detour: Option<(Why, String)>,
}

/// A result that has reached the manager.
pub(super) struct Arrival {
    /// The query's number.
    pub(super) number: u32,
    pub(super) wait: Span,
    pub(super) is_partial: bool,
    /// A sentence about a sub-query that went to a second node, because a reply was late.
    pub(super) detour: Option<String>,
}

impl Requests {
    /// Observes a step, and returns the result that the manager received in it.
    pub(super) fn observe(&mut self, moment: &Now<'_>, journal: &mut Journal) -> Option<Arrival> {
        let [_, is_chaos_on] = journal.traffic_and_chaos_at(moment.step.time);
        self.has_acted = !is_chaos_on && (self.has_acted || moment.step.intervention.is_some());
        let mut arrival = None;
        for (_, note) in moment.notes() {
            match note {
                Note::Received { answer, .. } => arrival = self.receive(moment, answer, journal),
                Note::Sells { .. } | Note::Sold { .. } => self.follow_sale(moment, note, journal),
                _ => self.follow_query(moment, note, journal),
            }
        }
        self.report_losses(moment, journal);
        for (number, query) in self.queries.iter_mut().filter(|(_, it)| it.entry.is_some()) {
            let state = format!("Query {number}: {}", obstacle(moment, *number));
            if state != query.state {
                journal.set_pending(query.entry, &state);
                query.state = state;
            }
        }
        journal.set_count(goals::STALE, self.stale, Tone::Warn);
        journal.set_count(goals::WRONG, self.wrong, Tone::Bad);
        journal.set_count(goals::ROWS, self.rows, Tone::Plain);
        if moment.step.index == 0 || arrival.is_some() {
            let results = moment.world.history().stats.latencies.len();
            let (partial, recent) = journal.recent_bad_and_total();
            journal.set_count(goals::RESULTS, results as u64, Tone::Plain);
            let tone = if partial > 0 { Tone::Warn } else { Tone::Plain };
            journal.set_score(goals::PARTIAL, Figure::Ratio(partial, recent), tone);
            journal.set_score(goals::WAIT, journal.median_wait(), Tone::Plain);
        }
        arrival
    }

    fn follow_query(&mut self, moment: &Now<'_>, note: &Note, journal: &mut Journal) {
        let entry = journal.action_entry();
        match note {
            Note::Asked { op } => {
                let (sent_at, state) = (moment.step.time, String::new());
                self.queries.insert(op.number, Query { entry, sent_at, state, detour: None });
            }
            Note::RowsReceived { rows, .. } => self.rows += rows,
            Note::Sent { id, to, why, .. } if *why != Why::First => {
                journal.complete_task_if(goals::FAIL_OVER, self.has_acted);
                let to = name(moment.protocol, *to);
                let text = match why {
                    Why::Rejected => format!("A replica was stale, so the engine asked {to}."),
                    Why::Hedged => format!("A reply was late, so the engine also asked {to}."),
                    _ => format!("After a timeout, the engine asked {to}."),
                };
                if let Some(query) = self.queries.get_mut(&id.query)
                    && (*why != Why::Rejected || !matches!(query.detour, Some((Why::TimedOut, _))))
                {
                    query.detour = Some((*why, text));
                }
            }
            Note::GaveUp { number } => {
                let entry = self.queries.remove(number).and_then(|query| query.entry);
                let text = format!("The manager gave up on query {number} after several attempts.");
                report(journal, entry, "A query got no result.", &text);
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
        let Query { entry, sent_at, detour, .. } = self.queries.remove(&answer.number)?;
        let wait = moment.step.time.since(sent_at);
        let is_partial = moment.protocol.is_partial(answer, moment.world.history());
        journal.record_request(ScoredRequest { wait, is_bad: is_partial });
        let (lesson, number) = (moment.protocol, answer.number);
        let has_outage =
            lesson.split.queried.iter().any(|it| !is_served(lesson, moment.world, *it));
        journal.complete_task_if(goals::LOSE_PART, self.has_acted && is_partial);
        let has_survived = has_copy(lesson) && has_outage && !is_partial;
        journal.complete_task_if(goals::SURVIVE, self.has_acted && has_survived);
        self.stale += u64::from(!answer.stale.is_empty());
        let age =
            if answer.reads.is_empty() { Figure::None } else { Figure::Span(answer.true_age()) };
        journal.set_score(
            goals::AGE,
            age,
            if answer.stale.is_empty() { Tone::Plain } else { Tone::Warn },
        );
        let after = duration(wait);
        let names = |sources: &[u8]| english_list(&answer.names_of(sources));
        if is_partial {
            let gap = match &answer.missing[..] {
                [] => "A part is missing, but the result does not say so".to_string(),
                missing => format!("It says that {} {} missing", names(missing), are(missing)),
            };
            let text = format!("Query {number} got a partial result after {after}. {gap}.");
            report(journal, entry, "A result was partial.", &text);
        } else if answer.stale.is_empty() {
            let (is, age) = (age_verb(moment.protocol), duration(answer.age()));
            let text = format!("Query {number} got a complete result after {after}. Its data {is}");
            journal.add_sentence(entry, &format!("{text} up to {age} old."));
            detour.iter().for_each(|(_, text)| journal.add_sentence(entry, text));
        } else {
            let (stale, why) = (names(&answer.stale), stale_reason(lesson));
            let text =
                format!("Query {number} took {after}, and the data of {stale} is too old.{why}");
            report(journal, entry, "A result was stale.", &text);
        }
        let history = moment.world.history();
        self.wrong +=
            u64::from(lesson.misread_feed().is_some() && lesson.is_wrong(answer, history));
        if let Some(error) = lesson.unit_error(answer, history) {
            report(journal, entry, "A result was wrong.", &formats::in_feed(&error));
        }
        let detour = detour.filter(|(why, _)| *why != Why::Rejected).map(|(_, text)| text);
        Some(Arrival { number, wait, is_partial, detour })
    }

    fn follow_sale(&mut self, moment: &Now<'_>, note: &Note, journal: &mut Journal) {
        match (note, moment.delivered_message()) {
            (Note::Sells { shares, symbol, expected }, _) => {
                let (entry, shares) =
                    (journal.action_entry(), pluralize(shares.unsigned_abs(), "share"));
                let price = money(*expected);
                journal.add_sentence(
                    entry,
                    &format!("The result shows {shares} of {symbol} at {price}."),
                );
                journal.set_pending(entry, "Waiting");
                self.sales.insert(manager(moment.world).map_or(0, |it| it.orders), entry);
            }
            (Note::Sold { expected, paid, .. }, Some((from, _, Message::Sold { number, .. }))) => {
                let (lesson, entry) = (moment.protocol, self.sales.remove(number).flatten());
                journal.add_sentence(entry, &note.to_string());
                let mut quoted = *expected;
                if lesson.misread_feed() == Some(lesson.source_of(from)) {
                    journal.add_sentence(entry, formats::MISREAD_SALE);
                    quoted /= 100;
                }
                journal.complete_task_if(goals::LOSE_MONEY, *paid < quoted);
            }
            _ => {}
        }
    }

    /// Ends the requests that a lost message or a crash of the manager's laptop has ended.
    fn report_losses(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        let step = moment.step;
        let is_lost = matches!(step.applied.outcome, Outcome::Lost(_));
        if is_lost && matches!(moment.command(), Some((_, Command::Ask | Command::Sell(_)))) {
            journal.add_sentence(
                journal.action_entry(),
                "The manager's laptop is down, so nothing is sent.",
            );
        }
        let is_dropped = matches!(step.message_fault, Some((_, MessageFault::Drop)));
        let lost = step.envelope_index.filter(|_| is_lost || is_dropped);
        let sale = lost.and_then(|id| match moment.envelopes[id as usize].message {
            Message::Sell { number, .. } => Some((number, "The order was lost on its way.")),
            Message::Sold { number, .. } => Some((number, "The feed's confirmation was lost.")),
            _ => None,
        });
        if let Some((number, text)) = sale {
            journal.add_sentence(self.sales.remove(&number).flatten(), text);
        }
        if is_down(moment.world, MANAGER) {
            let queries = std::mem::take(&mut self.queries).into_values().map(|it| it.entry);
            for entry in queries.chain(std::mem::take(&mut self.sales).into_values()) {
                journal
                    .add_sentence(entry, "The manager's laptop crashed before the reply arrived.");
            }
        }
    }
}

/// Returns what the open query `number` waits for.
fn obstacle(moment: &Now<'_>, number: u32) -> String {
    let lesson = moment.protocol;
    let engine = moment.world.node(ENGINE).engine().filter(|_| moment.world.is_up(ENGINE));
    if let Some(running) = engine.and_then(|it| it.running.get(&number)) {
        let is_asked = |source: &u8| {
            running
                .sub_queries
                .iter()
                .any(|it| it.stage == Stage::Sent && it.query.source == *source)
        };
        let asked: Vec<u8> = lesson.all_sources().filter(is_asked).collect();
        return match asked.len() {
            0..=2 => format!("waiting on {}", english_list(&lesson.names(&asked))),
            count => format!("waiting on {count} sources"),
        };
    }
    let queue = engine.filter(|it| it.queue.iter().any(|(queued, _)| *queued == number));
    match queue.map(|it| it.running.keys().find(|running| **running > 0)) {
        Some(Some(running)) => format!("queued behind query {running}"),
        Some(None) => "waiting on the first copy".to_string(),
        None => format!("waiting on {}", name(lesson, ENGINE)),
    }
}

/// Returns a sentence, after a space, about why the freshness bound did not prevent a stale result.
fn stale_reason(lesson: &Federation) -> String {
    if has_copy(lesson) {
        let every = duration(COPY_EVERY);
        format!(" The copy is refreshed only every {every}, so the bound can only warn.")
    } else if lesson.is_enabled(Line::RejectOld) && lesson.cut != Moment::Common {
        " It met the bound when it was read, but aged until the result was ready.".to_string()
    } else {
        String::new()
    }
}

/// Tells a failure under its entry, or as an incident if the request has no entry.
fn report(journal: &mut Journal, entry: Option<EntryId>, title: &str, text: &str) {
    match entry {
        Some(entry) => journal.add_sentence(entry, text),
        None => journal.add_incident(title, text),
    }
}
