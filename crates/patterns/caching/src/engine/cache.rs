//! The cache, which holds a copy of one price in memory until its TTL ends. Each miss gets a token.
//! With leases, there is only one token at a time, and only a Set that has it is stored.

use super::algorithm::Line;
use super::message::{Message, Note, Price, Timer, Token};
use super::protocol::Io;
use crate::Caching;
use sim::{Input, OpId, SortedSet, Span};

/// How long a token is valid.
pub(crate) const LEASE: Span = Span::seconds(1);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Cache {
    /// The copy. In memory.
    pub(crate) entry: Option<Price>,
    /// The valid tokens. In memory. Without leases, they only count the misses that are unfilled.
    pub(crate) tokens: SortedSet<Token>,
    /// The latest token. It survives a crash, because a random token would not repeat either.
    pub(crate) last_token: Token,
}

impl Cache {
    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> Cache {
        Cache { last_token: self.last_token, ..Cache::default() }
    }

    pub(crate) fn step(&mut self, settings: &Caching, input: Input<Caching>, io: &mut Io<'_>) {
        match input {
            Input::Message { message, .. } => match message {
                Message::Get(read) => self.on_get(settings, read, io),
                Message::Set(price, token) => self.on_set(settings, price, token, io),
                Message::Update(write, price) => self.on_update(settings, write, price, io),
                Message::Delete(write) => self.on_delete(settings, write, io),
                _ => {}
            },
            Input::Timer(Timer::LeaseExpiry(token)) => self.expire_token(settings, token, io),
            Input::Timer(Timer::Expiry) => self.expire_entry(io),
            _ => {}
        }
    }

    fn on_get(&mut self, settings: &Caching, read: OpId, io: &mut Io<'_>) {
        io.line(Line::OnGet);
        if let Some(price) = self.entry {
            io.line(Line::Hit);
            io.note(Note::Hit(price));
            io.send(read.node, Message::Hit(read, price));
        } else if settings.leases && !self.tokens.is_empty() && io.line(Line::Wait) {
            io.note(Note::Waits(read));
            io.send(read.node, Message::Wait(read));
        } else {
            self.miss(settings, read, io);
        }
    }

    fn miss(&mut self, settings: &Caching, read: OpId, io: &mut Io<'_>) {
        io.line(Line::Miss);
        self.last_token += 1;
        let token = self.last_token;
        self.tokens.insert(token);
        io.arm(Timer::LeaseExpiry(token), LEASE);
        io.note(Note::Missed(read));
        if settings.leases {
            io.note(Note::Leased(read, token));
        }
        io.send(read.node, Message::Miss(read, token));
    }

    fn on_set(&mut self, settings: &Caching, price: Price, token: Token, io: &mut Io<'_>) {
        io.line(Line::OnSet);
        if settings.leases && !self.tokens.contains(&token) && io.line(Line::CheckToken) {
            io.note(Note::Rejected(token));
            return;
        }
        io.line(Line::Store);
        io.note(Note::Stored(price, token));
        self.store(settings, price, io);
    }

    fn on_update(&mut self, settings: &Caching, write: OpId, price: Price, io: &mut Io<'_>) {
        io.line(Line::OnUpdate);
        io.note(Note::Updated(write, price));
        self.store(settings, price, io);
    }

    fn store(&mut self, settings: &Caching, price: Price, io: &mut Io<'_>) {
        self.entry = Some(price);
        self.clear_tokens(io);
        if let Some(ttl) = settings.ttl {
            io.arm(Timer::Expiry, ttl);
        }
    }

    fn on_delete(&mut self, settings: &Caching, write: OpId, io: &mut Io<'_>) {
        io.line(Line::OnDelete);
        io.note(Note::Deleted(write, self.entry.take()));
        io.disarm(Timer::Expiry);
        if !settings.leases {
            self.clear_tokens(io);
        } else if io.line(Line::Revoke) {
            self.tokens.iter().for_each(|token| io.note(Note::Revoked(*token)));
            self.clear_tokens(io);
        }
    }

    fn clear_tokens(&mut self, io: &mut Io<'_>) {
        for token in std::mem::take(&mut self.tokens) {
            io.disarm(Timer::LeaseExpiry(token));
        }
    }

    fn expire_token(&mut self, settings: &Caching, token: Token, io: &mut Io<'_>) {
        if !settings.leases {
            self.tokens.remove(&token);
        } else if io.line(Line::LeaseExpiry) {
            self.tokens.remove(&token);
            io.note(Note::LeaseExpired(token));
        }
    }

    fn expire_entry(&mut self, io: &mut Io<'_>) {
        if io.line(Line::Expire)
            && let Some(price) = self.entry.take()
        {
            io.note(Note::Expired(price));
        }
    }
}
