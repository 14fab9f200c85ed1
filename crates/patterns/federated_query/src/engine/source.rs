//! One node of a data source, either the primary or a replica. It serves sub-queries, rejects them
//! if its data is too old, replicates price updates, and executes each sell order once. This file
//! also sets the bandwidth, the service time (including the slow tail of a few requests), and the
//! limit on price updates.
//!
//! The primary produces updates, called ticks, and sends them to the replicas. Each node serves one
//! sub-query at a time, and reads its data at the moment when it starts on that sub-query.

use super::algorithm::Line;
use super::message::{Bound, Command, Message, Note, SubId, Tick, Timer};
use super::relation::Relation;
use super::split::Request;
use crate::checks::history::INITIAL_TICK;
use crate::{Federation, Service};
use sim::sorted::SortedMap;
use sim::{Context, Input, LocalTime, NodeId, Span};
use std::rc::Rc;

/// A source's bandwidth in bytes per microsecond, which equals 10 MB/s.
pub(crate) const BYTES_PER_US: u64 = 10;

/// The state of a primary or a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Source {
    /// All price updates so far. Their number is the version of the node's data. Survives a crash.
    pub(crate) ticks: Rc<Vec<Tick>>,
    /// For a replica, the moment up to which it has all updates. Survives a crash.
    pub(crate) as_of: LocalTime,
    /// Sub-queries that wait for service.
    pub(crate) queue: Vec<Job>,
    /// The sub-query in service, with its result.
    pub(crate) serving: Option<(Job, JobResult)>,
    /// Speed as a percentage of normal. The default value 0 stands for 100%.
    pub(crate) speed: i32,
    /// Number of sub-queries served.
    pub(crate) served: u32,
    /// The price paid for each executed sell order, in cents per share, keyed by the manager's node
    /// id and the order number. Survives a crash.
    pub(crate) sold: SortedMap<(NodeId, u32), i64>,
    /// The highest version that a replica has had. Only the checks use it.
    pub(crate) highest_version: u32,
}

/// A sub-query at a source.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Job {
    /// The sender.
    pub(crate) from: NodeId,
    /// The id of this request. The engine may send one sub-query to several nodes.
    pub(crate) id: SubId,
    /// The sub-query.
    pub(crate) query: Rc<Request>,
    /// The freshness requirement.
    pub(crate) bound: Bound,
}

/// The result of the sub-query in service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct JobResult {
    /// The rows.
    pub(crate) rows: Relation,
    /// The version that was read, as a number of price updates.
    pub(crate) version: u32,
    /// The moment at which this version became current.
    pub(crate) since: LocalTime,
    /// The latest moment at which this version is known to have been current.
    pub(crate) as_of: LocalTime,
    /// The age of the data when it was read, if there is a freshness bound. Only the checks use it.
    pub(crate) age: Option<Span>,
}

/// A version of a source's data: the number of price updates that it includes, and the latest
/// moment at which it is known to have been current.
type Version = (usize, LocalTime);

impl Source {
    /// Returns the state that survives a crash.
    pub(crate) fn after_crash(&self) -> Source {
        Source {
            ticks: self.ticks.clone(),
            as_of: self.as_of,
            speed: self.speed,
            sold: self.sold.clone(),
            highest_version: self.highest_version,
            ..Source::default()
        }
    }
}

impl Federation {
    /// Returns the number of price updates after which a feed's timer causes no more. Larger tables
    /// get fewer updates, because every past version of the prices is kept in memory. Commands can
    /// add as many again.
    pub(crate) fn ticks_max(&self) -> usize {
        (40_000 / self.rows.max(1)).clamp(40, 1_000) as usize
    }

    pub(crate) fn source_step(
        &self,
        node: &mut Source,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        let is_primary = self.replica_of(io.me()) == 0;
        match input {
            Input::Boot if is_primary => self.arm_first_tick(io),
            Input::Timer(Timer::Tick) => self.tick(node, 0, self.ticks_max(), io),
            Input::Timer(Timer::Served) => self.finish_job(node, io),
            Input::Command(Command::Tick(jump)) => {
                if is_primary && self.feed_of(io.me()).is_some() {
                    self.tick(node, jump, 2 * self.ticks_max(), io)
                } else {
                    io.note(Note::NoFeed)
                }
            }
            Input::Command(Command::Speed(percent)) => {
                node.speed = percent;
                io.note(Note::Speed(percent));
            }
            Input::Message { from, message } => match message {
                Message::Query { id, query, bound } => {
                    io.line(Line::OnQuery);
                    node.queue.push(Job { from, id, query, bound });
                    self.start_next_job(node, io);
                }
                Message::Replicate { ticks, as_of } if !is_primary => {
                    self.apply_update(node, ticks, as_of, io);
                }
                Message::Sell { number, symbol, .. } => {
                    self.execute_order(node, (from, number), &symbol, io);
                }
                _ => {}
            },
            _ => {}
        }
    }

    /// Arms a primary's first update timer. The delay depends on the source's index, so that the
    /// primaries do not all update at the same time.
    fn arm_first_tick(&self, io: &mut Context<'_, Self>) {
        let source_number = u64::from(self.source_of(io.me())) + 1;
        io.arm(Timer::Tick, Span(self.tick.0 * source_number / (u64::from(self.sources) + 1)));
    }

    /// Runs a primary's update, on its timer or on a user command. A feed changes its prices, with
    /// an additional `jump` in percent, unless it has had `limit` updates. Every primary then sends
    /// its state to its replicas.
    fn tick(&self, node: &mut Source, jump: i32, limit: usize, io: &mut Context<'_, Self>) {
        io.line(Line::NewPrices);
        let (me, now) = (io.me(), io.now());
        if self.feed_of(me).is_some() && node.ticks.len() >= limit {
            io.note(Note::TickLimitReached { limit: limit as u32 });
        } else if self.feed_of(me).is_some() {
            Rc::make_mut(&mut node.ticks).push(Tick { at: now, jump });
            let version = node.ticks.len() as u32;
            io.note(Note::Ticked { source: self.source_of(me), version, jump, at: now });
        }
        for replica in 1..self.replicas {
            let to = self.replica(self.source_of(me), replica);
            io.send(to, Message::Replicate { ticks: node.ticks.clone(), as_of: now });
        }
        io.arm(Timer::Tick, self.tick);
    }

    /// Applies an update from the primary to a replica. Updates may arrive out of order.
    fn apply_update(
        &self,
        node: &mut Source,
        ticks: Rc<Vec<Tick>>,
        as_of: LocalTime,
        io: &mut Context<'_, Self>,
    ) {
        if io.line(Line::OnlyForward) && as_of <= node.as_of {
            return;
        }
        if as_of < node.as_of {
            io.note(Note::Regressed { from: node.as_of, to: as_of });
        }
        node.highest_version = node.highest_version.max(ticks.len() as u32);
        (node.ticks, node.as_of) = (ticks, as_of);
    }

    /// Executes a sell order at this feed's current price. The network may deliver an order twice.
    /// With the `sell-once` rule on, a duplicate gets the original reply and is not executed again.
    fn execute_order(
        &self,
        node: &mut Source,
        order: (NodeId, u32),
        symbol: &Rc<str>,
        io: &mut Context<'_, Self>,
    ) {
        let once = io.line(Line::SellOnce);
        let previous_price = node.sold.get(&order).copied();
        let price = || self.price(self.source_of(io.me()), symbol, &node.ticks);
        let Some(paid) = previous_price.filter(|_| once).or_else(price) else { return };
        if previous_price.is_some() && !once {
            io.note(Note::SoldAgain { symbol: symbol.clone(), paid });
        }
        node.sold.insert(order, paid);
        io.send(order.0, Message::Sold { number: order.1, paid });
    }

    /// Returns the latest moment at which this node's data is known to have been current. For a
    /// primary, that is now, however long ago the data last changed. For a replica, it is the
    /// timestamp of the last update received.
    fn current_as_of(&self, node: &Source, io: &Context<'_, Self>) -> LocalTime {
        match self.replica_of(io.me()) {
            0 => io.now(),
            _ => node.as_of,
        }
    }

    /// Returns the version that a job may read. Under the `reject-old` rule, fails if the data is
    /// too old for the job. The error holds the time from `current_as_of`.
    fn readable_version(
        &self,
        node: &Source,
        job: &Job,
        io: &mut Context<'_, Self>,
    ) -> Result<Version, LocalTime> {
        let current_as_of = self.current_as_of(node, io);
        let age = io.now().since(current_as_of);
        let (version, is_fresh) = match job.bound.at {
            // Read the snapshot as of the moment `at`. Always include the first tick, because a
            // feed's initial prices also apply to any moment before the run began.
            Some(at) => {
                let first = node.ticks.len().min(1);
                let ticks = node.ticks.iter().take_while(|tick| tick.at <= at).count().max(first);
                ((ticks, at.min(current_as_of)), current_as_of >= at)
            }
            None => {
                ((node.ticks.len(), current_as_of), job.bound.age.is_none_or(|bound| age <= bound))
            }
        };
        if !is_fresh {
            if io.line(Line::RejectOld) {
                return Err(current_as_of);
            }
            io.note(Note::ServedStale { id: job.id, age });
        }
        Ok(version)
    }

    /// Starts serving the next queued job, unless one is already in service.
    fn start_next_job(&self, node: &mut Source, io: &mut Context<'_, Self>) {
        while node.serving.is_none() && !node.queue.is_empty() {
            let job = node.queue.remove(0);
            match self.readable_version(node, &job, io) {
                Err(as_of) => {
                    let age = io.now().since(as_of);
                    io.note(Note::TooOld { id: job.id, age, bound: job.bound });
                    io.send(job.from, Message::TooOld { id: job.id, as_of });
                }
                Ok((version, as_of)) => {
                    let ticks = &node.ticks[..version];
                    let source = self.source_of(io.me());
                    let (rows, scanned) = self.read(source, ticks, &job.query);
                    let rows = self.in_unit_of(source, rows);
                    let duration = self.service_time(node, scanned, rows.bytes(), io);
                    let since = ticks.last().map_or(INITIAL_TICK.at, |tick| tick.at).min(as_of);
                    let version = version as u32;
                    let age = self.freshness.map(|_| io.now().since(as_of));
                    node.serving = Some((job, JobResult { rows, version, since, as_of, age }));
                    io.arm(Timer::Served, duration);
                }
            }
        }
    }

    fn finish_job(&self, node: &mut Source, io: &mut Context<'_, Self>) {
        if let Some((job, result)) = node.serving.take() {
            let JobResult { rows, version, since, as_of: true_as_of, .. } = result;
            let request_checksum = job.query.checksum();
            node.served += 1;
            let (id, served_at) = (job.id, io.now());
            let as_of = if io.line(Line::TimeAtSource) { true_as_of } else { served_at };
            let reply = Message::Rows {
                id,
                version,
                since,
                as_of,
                served_at,
                rows,
                request_checksum,
                true_as_of,
            };
            io.send(job.from, reply);
        }
        self.start_next_job(node, io);
    }

    /// Returns the service time: a base time drawn from the configured distribution, plus 0.1 µs
    /// per scanned row, plus the transfer time, all scaled by the node's speed.
    fn service_time(
        &self,
        node: &Source,
        scanned: u64,
        bytes: u64,
        io: &mut Context<'_, Self>,
    ) -> Span {
        let mean = self.work.0;
        let drawn = match self.service {
            Service::Constant => mean,
            Service::Exponential => {
                let share = (f64::from(io.roll(10_000)) + 0.5) / 10_000.0;
                (-libm::log(share) * mean as f64) as u64
            }
            // One request in 50 takes ten times the usual time, which would raise the mean by a
            // factor of 0.98 + 0.02 · 10 = 1.18. Both arms divide by 1.18 to keep the configured
            // mean.
            Service::Tail if io.roll(50) == 0 => mean * 1_000 / 118,
            Service::Tail => mean * u64::from(50 + io.roll(101)) / 118,
        };
        let duration = drawn + scanned / 10 + bytes / BYTES_PER_US;
        let speed = if node.speed == 0 { 100 } else { node.speed.unsigned_abs() };
        Span(duration * 100 / u64::from(speed).max(1))
    }
}
