//! A web server. A read asks the cache first, and fills it from the database after a miss. A write
//! goes to the database, and then tells the cache. Nothing that is lost is sent again.

use super::algorithm::Line;
use super::commands::Command;
use super::message::{Dollars, Message, Note, Price, Shoppers, Source, Timer, Token};
use super::protocol::{CACHE, DATABASE, Io};
use crate::Caching;
use crate::settings::OnWrite;
use sim::{Input, OpId, SortedMap, Span};

/// How long a read waits for the cache before it queries the database instead.
const CACHE_TIMEOUT: Span = Span::ms(300);
/// How long a read waits after the cache has told it to.
const WAIT: Span = Span::ms(150);
pub(crate) const READ_TIMEOUT: Span = Span::seconds(3);
/// The time between two reads of the command `browse`.
const BROWSING_GAP: Span = Span::ms(250);

/// The progress of an open read.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// It has sent Get.
    Asking,
    /// The cache has told it to wait.
    Waiting,
    /// It has sent Query. With a token, it will fill the cache.
    Querying(Option<Token>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    /// Number of requests so far. On disk, so that a late reply never matches a newer request.
    pub(crate) requests: u32,
    /// The reads without a price. In memory.
    pub(crate) reads: SortedMap<OpId, Phase>,
    /// The writes that the database has not acknowledged. In memory.
    pub(crate) writes: SortedMap<OpId, Dollars>,
}

impl Server {
    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> Server {
        Server { requests: self.requests, ..Server::default() }
    }

    pub(crate) fn step(&mut self, settings: &Caching, input: Input<Caching>, io: &mut Io<'_>) {
        match input {
            Input::Command(command) => self.on_command(settings, command, io),
            Input::Message { message, .. } => self.on_reply(settings, message, io),
            Input::Timer(timer) => self.on_timer(settings, timer, io),
            Input::Boot | Input::Fsynced(_) => {}
        }
    }

    fn on_command(&mut self, settings: &Caching, command: Command, io: &mut Io<'_>) {
        let shoppers = match command {
            Command::Write(price) => return self.write(settings, price, io),
            Command::Read => Shoppers { count: 1, gap: Span(0) },
            Command::Rush(count) => Shoppers { count, gap: Span(0) },
            Command::Browse(count) => Shoppers { count, gap: BROWSING_GAP },
        };
        self.read(settings, shoppers, io);
    }

    fn on_reply(&mut self, settings: &Caching, message: Message, io: &mut Io<'_>) {
        match message {
            Message::Hit(read, price) if self.needs_cache(read) => {
                io.line(Line::OnHit);
                self.finish(read, Note::Shown(read, price, Source::Cache), io);
            }
            Message::Miss(read, token) if self.needs_cache(read) => {
                io.line(Line::OnMiss);
                self.query(read, Some(token), io);
            }
            Message::Wait(read) if self.needs_cache(read) => {
                io.line(Line::OnWait);
                self.enter(read, Phase::Waiting, io);
                io.arm(Timer::AskAgain(read), WAIT);
            }
            Message::Row(read, price) => self.on_row(read, price, io),
            Message::Saved(write, price) if self.writes.contains_key(&write) => {
                self.writes.remove(&write);
                on_saved(settings, write, price, io);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, settings: &Caching, timer: Timer, io: &mut Io<'_>) {
        match timer {
            Timer::NextShopper(_, shoppers) => self.read(settings, shoppers, io),
            Timer::AskAgain(read) => {
                io.line(Line::OnWait);
                self.ask_cache(read, io);
            }
            Timer::CacheTimeout(read) => {
                io.line(Line::Bypass);
                io.note(Note::Bypasses(read));
                self.query(read, None, io);
            }
            Timer::ReadTimeout(read) => {
                io.line(Line::Fail);
                self.finish(read, Note::Failed(read), io);
            }
            Timer::LeaseExpiry(_) | Timer::Expiry | Timer::QueryDone => {}
        }
    }

    fn next_request(&mut self, io: &Io<'_>) -> OpId {
        self.requests += 1;
        OpId { node: io.me(), number: self.requests }
    }

    /// Starts the read of the first of `shoppers`, and schedules the others.
    fn read(&mut self, settings: &Caching, shoppers: Shoppers, io: &mut Io<'_>) {
        io.line(Line::OnRead);
        let read = self.next_request(io);
        io.note(Note::Reads(read, shoppers.count - 1));
        io.arm(Timer::ReadTimeout(read), READ_TIMEOUT);
        if settings.cache {
            self.ask_cache(read, io);
        } else {
            self.query(read, None, io);
        }
        if shoppers.count > 1 {
            let others = Shoppers { count: shoppers.count - 1, ..shoppers };
            io.arm(Timer::NextShopper(read, others), shoppers.gap);
        }
    }

    /// Whether `read` still accepts a reply from the cache. A token that arrives after the Query
    /// has left could be newer than the price that the Query returns.
    fn needs_cache(&self, read: OpId) -> bool {
        matches!(self.reads.get(&read), Some(Phase::Asking | Phase::Waiting))
    }

    fn enter(&mut self, read: OpId, phase: Phase, io: &mut Io<'_>) {
        self.reads.insert(read, phase);
        io.disarm(Timer::CacheTimeout(read));
        io.disarm(Timer::AskAgain(read));
    }

    fn ask_cache(&mut self, read: OpId, io: &mut Io<'_>) {
        self.enter(read, Phase::Asking, io);
        io.arm(Timer::CacheTimeout(read), CACHE_TIMEOUT);
        io.send(CACHE, Message::Get(read));
    }

    fn query(&mut self, read: OpId, token: Option<Token>, io: &mut Io<'_>) {
        self.enter(read, Phase::Querying(token), io);
        io.send(DATABASE, Message::Query(read));
    }

    fn on_row(&mut self, read: OpId, price: Price, io: &mut Io<'_>) {
        let Some(&Phase::Querying(token)) = self.reads.get(&read) else { return };
        io.line(Line::OnRow);
        self.finish(read, Note::Shown(read, price, Source::Database), io);
        if let Some(token) = token {
            io.line(Line::Fill);
            io.send(CACHE, Message::Set(price, token));
        }
    }

    fn finish(&mut self, read: OpId, result: Note, io: &mut Io<'_>) {
        self.reads.remove(&read);
        for timer in [Timer::CacheTimeout, Timer::AskAgain, Timer::ReadTimeout] {
            io.disarm(timer(read));
        }
        io.note(result);
    }

    fn write(&mut self, settings: &Caching, price: Dollars, io: &mut Io<'_>) {
        io.line(Line::OnChange);
        let write = self.next_request(io);
        self.writes.insert(write, price);
        io.note(Note::Writes(write, price));
        io.send(DATABASE, Message::Write(write, price));
        if settings.cache && settings.on_write == OnWrite::Delete && !io.line(Line::DbFirst) {
            io.send(CACHE, Message::Delete(write));
        }
    }
}

fn on_saved(settings: &Caching, write: OpId, price: Price, io: &mut Io<'_>) {
    io.note(Note::Confirmed(write, price));
    let message = match settings.on_write {
        _ if !settings.cache => return,
        OnWrite::Delete if settings.is_on(Line::DbFirst) => Message::Delete(write),
        OnWrite::Update => Message::Update(write, price),
        OnWrite::Delete | OnWrite::Nothing => return,
    };
    io.line(Line::TellCache);
    io.send(CACHE, message);
}
