//! The portfolio manager: the node that sends queries to the engine and chooses a holding to sell.
//! It retries a query after a timeout, and limits the number of queries in a run. In the `probe`
//! workload, it sends queries one by one with a pause between them. In `burst`, it sends them all
//! at once.

use super::answer::Answer;
use super::cast::ENGINE;
use super::message::{Command, Message, Note, Timer};
use super::prices::cents;
use super::relation::{Row, Value};
use crate::{Federation, Workload};
use sim::sorted::SortedMap;
use sim::{Context, Input, LocalTime, NodeId, OpId, Span};
use std::rc::Rc;

/// The pause between a result and the next query in the `probe` workload, in multiples of the mean
/// service time.
const PAUSE_FACTOR: u64 = 12;
/// Maximum number of attempts per query.
const MAX_ATTEMPTS: u8 = 4;

/// The portfolio manager's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Manager {
    /// Number of queries sent so far. Durable.
    pub(crate) queries_sent: u32,
    /// Unanswered queries by number, each with its number of attempts and the time of its first
    /// attempt.
    pub(crate) open: SortedMap<u32, (u8, LocalTime)>,
    /// The last result.
    pub(crate) last: Option<Rc<Answer>>,
    /// Number of sell orders placed so far. Durable.
    pub(crate) orders: u32,
    /// Pending sell orders by number. Each holds the symbol, the number of shares, the expected
    /// price in cents, and the result that showed this price.
    pub(crate) pending_orders: SortedMap<u32, (Rc<str>, i64, i64, Rc<Answer>)>,
    /// The total loss in cents: the amount expected from all sales minus the amount received. The
    /// expected amount is based on the prices in the query results. Negative for a gain. Durable.
    pub(crate) loss: i64,
}

impl Manager {
    /// Returns the state that survives a crash.
    pub(crate) fn after_crash(&self) -> Manager {
        let Manager { queries_sent: asked, orders, loss, .. } = *self;
        Manager { queries_sent: asked, orders, loss, ..Manager::default() }
    }
}

impl Federation {
    /// Returns the maximum number of queries in a run, including those that the user sends.
    pub(crate) fn queries_max(&self) -> u32 {
        (80_000 / self.rows.max(1)).clamp(2, 400)
    }

    pub(crate) fn manager_step(
        &self,
        node: &mut Manager,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot if self.workload != Workload::Story && node.queries_sent == 0 => {
                io.arm(Timer::Begin, self.tick);
            }
            Input::Boot => self.schedule_next_query(node, io),
            Input::Timer(Timer::Begin) => {
                let asks = if self.workload == Workload::Burst { self.asks } else { 1 };
                (0..asks).for_each(|_| self.ask(node, io));
            }
            Input::Timer(Timer::Retry(number)) => self.retry(node, number, io),
            Input::Command(Command::Ask) => self.ask(node, io),
            Input::Command(Command::Sell(at)) => self.sell(node, at, io),
            Input::Message { message: Message::Answer(answer), .. } => {
                self.receive(node, answer, io);
            }
            Input::Message { message: Message::Sold { number, paid }, .. } => {
                if let Some((symbol, shares, expected, answer)) =
                    node.pending_orders.remove(&number)
                {
                    node.loss += (expected - paid) * shares;
                    io.note(Note::Sold { shares, symbol, expected, paid, answer });
                }
            }
            _ => {}
        }
    }

    fn ask(&self, node: &mut Manager, io: &mut Context<'_, Self>) {
        let limit = self.queries_max();
        if node.queries_sent >= limit {
            return io.note(Note::QueryLimitReached { limit });
        }
        node.queries_sent += 1;
        let number = node.queries_sent;
        node.open.insert(number, (1, io.now()));
        io.note(Note::Asked { op: OpId { node: io.me(), number } });
        io.send(ENGINE, Message::Ask { number });
        io.arm(Timer::Retry(number), self.manager_timeout());
    }

    fn retry(&self, node: &mut Manager, number: u32, io: &mut Context<'_, Self>) {
        let Some((tries, _)) = node.open.get_mut(&number) else { return };
        if *tries < MAX_ATTEMPTS {
            *tries += 1;
            io.send(ENGINE, Message::Ask { number });
            io.arm(Timer::Retry(number), self.manager_timeout());
        } else {
            node.open.remove(&number);
            io.note(Note::GaveUp { number });
            self.schedule_next_query(node, io);
        }
    }

    fn receive(&self, node: &mut Manager, answer: Rc<Answer>, io: &mut Context<'_, Self>) {
        if node.open.remove(&answer.number).is_none() {
            return;
        }
        io.disarm(Timer::Retry(answer.number));
        let op = OpId { node: io.me(), number: answer.number };
        io.note(Note::Received { op, answer: answer.clone() });
        match node.last.as_ref().filter(|last| last.supersedes(&answer)) {
            Some(last) => io.note(Note::KeepsNewer { number: last.number }),
            None => node.last = Some(answer),
        }
        self.schedule_next_query(node, io);
    }

    /// In the `probe` workload, schedules the next query after a pause, in which the sources can
    /// become idle again.
    fn schedule_next_query(&self, node: &Manager, io: &mut Context<'_, Self>) {
        if self.workload == Workload::Probe && node.queries_sent < self.asks && node.open.is_empty()
        {
            io.arm(Timer::Begin, self.work.times(PAUSE_FACTOR));
        }
    }

    /// Sends a sell order to the price feed that `feed_node` belongs to. Sells the last result's
    /// most valuable holding that this feed prices.
    fn sell(&self, node: &mut Manager, feed_node: NodeId, io: &mut Context<'_, Self>) {
        let source = self.source_of(feed_node);
        let holding =
            |answer: &Rc<Answer>| Some((self.largest_holding(answer, source)?, answer.clone()));
        let Some(((symbol, shares, expected), answer)) = node.last.as_ref().and_then(holding)
        else {
            return io.note(Note::NothingToSell);
        };
        node.orders += 1;
        let number = node.orders;
        node.pending_orders.insert(number, (symbol.clone(), shares, expected, answer));
        io.note(Note::Sells { shares, symbol: symbol.clone(), expected });
        io.send(self.replica(source, 0), Message::Sell { number, symbol, shares, expected });
    }

    /// Finds the most valuable holding in `answer` that feed `source` has a price for. Returns its
    /// symbol, its number of shares, and its price in `answer`, in cents.
    fn largest_holding(&self, answer: &Answer, source: u8) -> Option<(Rc<str>, i64, i64)> {
        let schema = answer.rows.schema();
        let find = |name| schema.find(name).ok();
        let (symbol, shares, price) = (find("symbol")?, find("quantity")?, find("price")?);
        let holding = |row: &Row| {
            let Value::Text(symbol) = &row[symbol] else { return None };
            let (shares, cents) = (cents(&row[shares])? / 100, cents(&row[price])?);
            self.price(source, symbol, &[]).map(|_| (symbol.clone(), shares, cents))
        };
        let all = answer.rows.rows().iter().filter_map(holding);
        all.max_by_key(|(_, shares, cents)| shares.saturating_mul(*cents))
    }
}

impl Federation {
    /// Returns how long the manager waits for a result before resending the query. A query can need
    /// two rounds of sub-queries, if some need the keys that others return. In each round, the wait
    /// allows for every node of every source to time out, one after another.
    pub(crate) fn manager_timeout(&self) -> Span {
        let timeouts = u64::from(self.replicas) * u64::from(self.sources) * 2;
        Span(self.timeout.times(timeouts).0 + self.delay.times(20).0 + 1_000_000)
    }
}
