//! Retries with idempotency keys, illustrated by a card payment.
//!
//! A sender cannot tell a lost request from a lost reply, so it repeats the request. Every attempt
//! carries the same unique id, the idempotency key, by which the receiver recognizes a repeat.
//!
//! This happens in two places:
//!
//! - A customer's phone sends `Charge` with a key to the payment service, and retries until it
//!   receives `Paid`. The service stores its reply under that key.
//! - The service sends `OrderPaid` with an id to the warehouse. It keeps each order in an outbox,
//!   and resends it until the warehouse replies with `Ack`. The warehouse ships once for each id.
//!
//! A charge is a row in the service's own database. A database transaction runs within one
//! simulation step, and it is durable before that step sends any message.

mod algorithm;
mod cards;
mod chapters;
mod experiments;
mod fingerprint;
mod guarantees;
pub(super) mod guide;
mod measures;
mod message;
mod phone;
mod protocol;
mod scene;
mod service;
mod story;
#[cfg(test)]
mod tests;
mod text;
mod warehouse;

use crate::draw::{Item, Room, Scene};
use crate::lesson::algorithm::off;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, Beat, Card, Check, Choice, CommandSpec, Cue, Group, Lasting, Lesson,
    MessageRole, Metric, Milestone, Moment, Param, Params, Phrase, Phrases, Preset, Run, Shot,
    Study, Sweep, Switch, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::sim::{Delay, Lines, Network, NodeId, Span, World};
use algorithm::Line;
use message::{Answer, Message, Note, Pay, Timer};
use phone::Backoff;
use protocol::{ANA, CROWD, SERVICE};
use story::Workload;
use text::SETTINGS;

/// The one-way delay of every message.
const DELAY: Span = Span::ms(50);

settings! {
    /// The pattern with its settings.
    pub struct Idempotency with SETTINGS {
        /// Whether requests carry idempotency keys.
        keys: bool, default(|_| Value::Choice(Switch::On.word()));
        /// Maximum number of requests for one purchase.
        attempts: u32, range(|_| (1, 20)), default(|_| Value::Number(5));
        /// The sleep between a timeout and the retry.
        backoff: Backoff, default(|_| Value::Choice(Backoff::Jitter.word()));
        /// How long a phone waits for a reply.
        timeout: Span, range(|_| (100_000, 10_000_000)), default(|_| Value::Span(Span::seconds(1)));
        /// How long a charge takes.
        work: Span, range(|_| (10_000, 10_000_000)), default(|_| Value::Span(Span::ms(300)));
        /// How long the service keeps a key, or `None` for no limit.
        key_ttl: Option<Span>, range(|_| (1_000_000, 3_600_000_000)),
            default(|_| Value::Span(Span::seconds(60))), when(|values| values.is_on("keys"));
        /// Number of customers, including Ana.
        customers: u32, range(|_| (1, 60)), default(|_| Value::Number(1));
        /// The scripted workload.
        workload: Workload, group(Group::More);
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
    so {
        /// The network's loss rate in thousandths. Only the closed forms read it.
        loss: u32 = |values: &Values| values.count("loss");
        /// The network's duplication rate in thousandths. Only the closed forms read it.
        duplication: u32 = |values: &Values| values.count("dup");
    }
}

impl Idempotency {
    fn is_on(&self, rule: Line) -> bool {
        !self.off.meets(rule.into())
    }

    fn has_crowd(&self) -> bool {
        self.customers > 1
    }

    /// Returns the longest time from the first attempt at a purchase to the last.
    fn retry_window(&self) -> Span {
        let gap = |attempt| self.timeout.0 + self.backoff.limit(attempt).0;
        Span((1..self.attempts).map(gap).sum())
    }

    /// Returns how long keys are kept, but only if that is less than the retry window.
    fn short_ttl(&self) -> Option<Span> {
        self.key_ttl.filter(|ttl| self.keys && *ttl < self.retry_window())
    }
}

impl Lesson for Idempotency {
    fn about() -> About {
        text::ABOUT
    }

    fn params() -> Params {
        Idempotency::settings()
    }

    fn new(values: &Values) -> Idempotency {
        Idempotency::set(values)
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(DELAY))
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::parts()
    }

    fn presets() -> &'static [Preset] {
        experiments::PRESETS
    }

    fn commands(&self) -> Vec<CommandSpec> {
        vec![CommandSpec { verb: "pay", label: "Pay $40", to: "phone", args: &[] }]
    }

    fn command(&self, verb: &str, _: &[Arg]) -> Result<Pay, String> {
        if verb == "pay" { Ok(Pay) } else { Err(format!("there is no command “{verb}”")) }
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(world, node)
    }

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Charge(_) | Message::OrderPaid(_) => MessageRole::Request,
            Message::Reply(..) | Message::Ack(_) => MessageRole::Answer,
        }
    }

    /// Returns a 24-byte header plus the payload: 16 bytes for a key, 8 for an amount or an id.
    fn bytes(message: &Message) -> u64 {
        24 + match message {
            Message::Charge(_) => 16 + 8,
            Message::Reply(_, Answer::InProgress | Answer::Busy) => 0,
            Message::Reply(..) | Message::OrderPaid(_) | Message::Ack(_) => 8,
        }
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(self, run)
    }

    fn phrases() -> Phrases {
        Phrases {
            guarantees: guarantees::PHRASES,
            parts: story::PARTS,
            experiments: experiments::PHRASES,
            checks: guarantees::CHECK_TITLES,
            ..Phrases::exported(guarantees::EXPORTED)
        }
    }

    fn statements() -> Statements {
        text::STATEMENTS
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        story::caption(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(match message {
            Message::Charge(request) if self.keys => format!("Charge $40 (key {})", request.key),
            _ => message.title().to_string(),
        })
    }

    fn topics() -> &'static [Phrase] {
        experiments::TOPICS
    }

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&chapters::STORYBOARD)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(self, shot)
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        a == SERVICE || b == SERVICE
    }

    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Timer> {
        world.slot(node).timers.last().copied().filter(|_| node == ANA)
    }

    fn flag(&self, note: &Note) -> Option<String> {
        cards::flag(note).map(|(label, _)| label.to_string())
    }

    fn flag_tone(&self, note: &Note) -> Tone {
        cards::flag(note).map_or(Tone::Plain, |(_, tone)| tone)
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        cards::lasting(world, node).into_iter().collect()
    }

    fn algorithm(&self) -> Algorithm {
        algorithm::algorithm(self)
    }

    fn exercises() -> &'static str {
        include_str!("exercises.txt")
    }

    fn worksheet() -> &'static str {
        include_str!("worksheet.txt")
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn checks() -> &'static [Check] {
        guarantees::CHECKS
    }

    /// Only Ana's purchases are reported as completed. The other customers (the crowd) are left
    /// out, because all of their purchases start in one step.
    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match *note {
            Note::Pays(purchase) => Some(Milestone::Begins(purchase)),
            Note::Confirmed(purchase) if purchase.at != CROWD => {
                Some(Milestone::Completes(purchase))
            }
            _ => None,
        }
    }

    fn study() -> Study {
        Study { compare: Some("keys"), measure: "workload=probe" }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn theory(&self) -> Vec<Theory> {
        measures::theory(self)
    }

    /// Sets no practical limit, because `Protocol::rests` ends the run as soon as resending the
    /// outbox can change nothing more.
    fn settle(&self) -> Span {
        Span::seconds(86_400)
    }

    fn looks_at_seed() -> bool {
        false
    }
}
