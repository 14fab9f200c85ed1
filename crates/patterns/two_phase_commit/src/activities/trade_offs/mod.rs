//! The trade-offs of each setting: the sentences of the card, and the runs that demonstrate them.
//! The outcomes of those runs are in `trade_offs/outcomes.rs`, and the pictures of **All values**
//! in `trade_offs/pictures.rs`.

mod outcomes;
mod pictures;

use super::free_play::payments::PAYER;
use crate::TwoPhaseCommit;
use crate::checks::balances::bank_state;
use lesson::kit::trade_offs::{
    BadEvent, Change, Effect, Effects, Figure, FigureUnit, OutcomeFn, Setting, TradeOffs, has_fact,
};
use lesson::kit::words::dollars;
use lesson::run::Trace;
use lesson::{Value, Values};
use sim::{Span, Time};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("protocol", protocol, pictures::protocol),
        Setting::new("participants", participants, pictures::participants),
        Setting::new("amount", amount, pictures::amount).as_environmental().starting_from(balance),
    ],
    happenings: &[
        // A guarantee reports this too, but only after the entries below.
        BadEvent {
            occurs_at: |trace, at| {
                let mut broken = trace.record(at).violated_guarantees.iter();
                broken.any(|index| trace.verdicts[*index as usize].name == "money")
            },
            occurred_text: "money is lost or created",
            absent_text: "no money is lost or created",
        },
        BadEvent {
            occurs_at: |trace, at| is_first(trace, at, &["asks-for-decision"]),
            occurred_text: "a node in doubt has to ask the coordinator",
            absent_text: "no node has to ask the coordinator",
        },
        BadEvent {
            occurs_at: |trace, at| is_first(trace, at, ABORTS),
            occurred_text: "a transaction is aborted",
            absent_text: "no transaction is aborted",
        },
    ],
};

/// Whether `at` is the first event with one of `facts`.
fn is_first(trace: &Trace, at: u32, facts: &[&str]) -> bool {
    let has = |event| facts.iter().any(|fact| has_fact(trace, event, fact));
    has(at) && !(0..at).rev().any(has)
}

/// The facts with which a node gives up a transaction.
const ABORTS: &[&str] = &["decides-abort", "debit-rejected", "aborts", "aborts-alone"];
/// The time of the first transfer.
const START: Time = Time(5_000);
const ACCOUNTS: FigureUnit = FigureUnit::Count("account", "accounts");
/// The story parts that ask what a node in doubt does.
const IN_DOUBT: &[&str] = &["crash-after-votes", "crash", "doubt"];

/// A transfer from account A to all others, and the times of its steps under constant delays.
#[derive(Copy, Clone)]
struct Transfer<'v> {
    values: &'v Values,
    amount: i64,
}

impl<'v> Transfer<'v> {
    /// Returns the learner's transfer, or one of the whole balance if A cannot pay that.
    fn payable(values: &'v Values) -> Self {
        Transfer { values, amount: values.number("amount").min(values.number("balance")).max(1) }
    }

    /// Returns the learner's transfer, or a larger one if A can pay that.
    fn unpayable(values: &'v Values) -> Self {
        let balance = values.number("balance");
        let amount = Some(values.number("amount")).filter(|amount| *amount > balance);
        Transfer { values, amount: amount.unwrap_or(balance + 500).min(1_000_000) }
    }

    /// Returns the time in microseconds after this many half message delays and forced writes.
    fn after(self, half_delays: u64, writes: u64) -> u64 {
        let (delay, force) = (self.values.span("delay"), self.values.span("force"));
        START.0 + delay.0 * half_delays / 2 + force.0 * writes
    }

    /// Returns the query of this transfer, followed by `interventions` with their times.
    fn with(self, interventions: &[(u64, &str)]) -> String {
        let timed =
            |(time, intervention): &(u64, &str)| format!("~{}.{intervention}", Time(*time).exact());
        let interventions: String = interventions.iter().map(timed).collect();
        format!("skip=all&do={}.{}{interventions}", START.exact(), self.command())
    }

    fn command(self) -> String {
        match self.values.number("participants") {
            2 => format!("transfer.C.N1.N2.{}", self.amount),
            _ => format!("share.C.N1.{}", self.amount),
        }
    }

    /// Declares an effect of this transfer. In `title`, `{}` stands for "a transfer", with its
    /// amount if that is not the learner's.
    fn effect(
        self,
        (id, title): (&'static str, &str),
        interventions: &[(u64, &str)],
        figure: Figure,
        tell: OutcomeFn,
    ) -> Effect {
        let mut name = "a transfer".to_string();
        if self.amount != self.values.number("amount") {
            name = format!("{name} of {}", dollars(self.amount));
        }
        let timeout = self.values.span("vote_timeout");
        let (retry, remark) = if interventions.is_empty() {
            Default::default()
        } else {
            slowed(self.values, timeout)
        };
        let query = format!("latency=constant&{}{retry}", self.with(interventions));
        Effect::new(id, title.replace("{}", &name) + &remark, query, figure, tell)
    }
}

/// Returns the end of a query that allows at most 10 retries in a vote timeout, and a sentence that
/// says so. Both are empty if the learner's settings do. More would be slow to simulate.
fn slowed(values: &Values, vote_timeout: Span) -> (String, String) {
    let least = Span(vote_timeout.0 / 10);
    if values.span("retry") >= least {
        return Default::default();
    }
    let interval = FigureUnit::Millis.text(Some(least.as_ms()));
    (format!("&retry={}us", least.0), format!(" Retries come only every {interval}."))
}

fn has_locks(values: &Values) -> bool {
    !matches!(values.get("protocol"), Value::Choice("none" | "saga"))
}

fn has_backups(change: &Change<'_>) -> bool {
    change.range("coordinators").1 > 1
}

fn initial_total(values: &Values) -> i64 {
    values.number("balance") * values.number("participants")
}

/// Gives `effect` the first sentence if the change is to the better side, and otherwise the second.
/// A run that differs the other way has another cause, so it gets none.
fn toward<T: PartialEq>(effect: Effect, (now, best): (T, T), [better, worse]: [&str; 2]) -> Effect {
    if now == best { effect.better(better) } else { effect.worse(worse) }
}

fn protocol(change: &Change<'_>) -> Effects {
    let (transfer, now) = (Transfer::payable(change.now), change.choice_keywords("protocol")[1]);
    let involves = |word| change.either_side_is("protocol", word);
    let mut all = Vec::new();
    all.extend(involves("none").then(|| lost_money(transfer, now)));
    match [change.before, change.now].map(has_locks) {
        [true, true] => all.extend(among_voting_protocols(change)),
        [false, false] => {}
        _ => all.extend(isolation(transfer)),
    }
    let figure = Figure::metric("messages", FigureUnit::Number);
    let messages = ("messages", "A customer orders {}, and nothing fails.");
    let messages = transfer.effect(messages, &[], figure, outcomes::messages);
    all.push(messages.either("A transfer takes **{now} messages**, not {before}."));
    let (effects, words) = (Effects::of(all), change.choice_keywords("protocol"));
    match words {
        ["basic", "presumed-abort"] => effects
            .or_price("Only certainty: the coordinator never learns whether its ABORT arrived.")
            .spoiler_free(),
        ["presumed-abort", "basic"] => effects
            .or_gain("Only certainty: the nodes acknowledge an ABORT, as they do a COMMIT.")
            .spoiler_free(),
        ["basic" | "presumed-abort", "three-phase"] if has_backups(change) => effects
            .or_gain("Only fewer machines: the nodes take over without backup coordinators.")
            .spoiler_free(),
        ["three-phase", "basic" | "presumed-abort"] if has_backups(change) => effects
            .or_price("Only more machines: it takes backup coordinators to take over.")
            .spoiler_free(),
        _ => effects,
    }
}

fn lost_money(transfer: Transfer<'_>, now: &str) -> Effect {
    let interventions = [(transfer.after(3, 1), "crash.C"), (transfer.after(11, 5), "restart.C")];
    let names = ("lost", "The coordinator crashes during {}, and restarts.");
    let figure = Figure::metric("money", FigureUnit::Dollars).more_is_better();
    let amount = dollars(transfer.amount);
    let better = format!("A crash during a transfer **no longer loses {amount}**.");
    let worse = format!("A crash between the debit and the credit **loses {amount}**.");
    let effect = transfer
        .effect(names, &interventions, figure, outcomes::money)
        .spoiling_parts(&["disappears"]);
    toward(effect, (now == "none", false), [&better, &worse])
}

/// Returns the effect of a crash of the coordinator after the votes, on the locks that `count`
/// reads.
fn crash(transfer: Transfer<'_>, id: &'static str, count: outcomes::Count) -> Effect {
    let (names, figure) =
        ((id, "The coordinator crashes during {}."), Figure::from_trace_fn(count, ACCOUNTS));
    transfer.effect(names, &[(transfer.after(3, 1), "crash.C")], figure, outcomes::locks)
}

const STAY_LOCKED: &str = "**Accounts can stay locked** for as long as the coordinator is down.";

/// Returns the effects of a change between a protocol with locks and one without.
fn isolation(transfer: Transfer<'_>) -> Vec<Effect> {
    let names = ("audit", "An audit adds up the accounts during {}.");
    let figure = Figure::from_trace_fn(outcomes::missed_by_audit, FigureUnit::Dollars);
    let interventions = [(transfer.after(1, 1), "audit.C")];
    let audit =
        transfer.effect(names, &interventions, figure, outcomes::audit).stop_at_first_outcome();
    let locks = crash(transfer, "locks", outcomes::locked_at_crash);
    let total = initial_total(transfer.values);
    let [all, part] = [total, total - transfer.amount].map(dollars);
    if !has_locks(transfer.values) {
        return vec![
            locks.better("**No account is locked**, even while the coordinator is down."),
            audit.worse(format!(
                "Without isolation, an audit can find **{part}** instead of {all}."
            )),
        ];
    }
    vec![
        audit.better(format!("An audit that completes finds **all {all}**, not {part}.")),
        crash(transfer, "blocked", outcomes::locked_at_end)
            .worse(STAY_LOCKED)
            .spoiling_parts(IN_DOUBT),
        locks.worse("A transfer **locks its accounts** until the nodes know the decision."),
    ]
}

fn among_voting_protocols(change: &Change<'_>) -> Vec<Effect> {
    let (transfer, now) = (Transfer::payable(change.now), change.choice_keywords("protocol")[1]);
    let mut all = Vec::new();
    if change.either_side_is("protocol", "three-phase") {
        let blocked = crash(transfer, "blocked", outcomes::locked_at_end).spoiling_parts(IN_DOUBT);
        let unlocks = "If the coordinator crashes, the nodes **unlock the accounts without it**.";
        let names = ("split", "The network cuts off Node\u{a0}2 during {}.");
        let (interventions, figure) =
            ([(transfer.after(5, 2), "split.N2")], Figure::guarantee_broken("agreement"));
        let split = transfer
            .effect(names, &interventions, figure, outcomes::split)
            .spoiling_parts(IN_DOUBT);
        let texts = [
            "A node that is cut off waits, so a network split **loses no money**.",
            "In a network split, one node can commit while another aborts, and **money is lost**.",
        ];
        return vec![
            toward(blocked, (now, "three-phase"), [unlocks, STAY_LOCKED]),
            toward(split, (now == "three-phase", false), texts),
        ];
    }
    if change.either_side_is("protocol", "presumed-abort") {
        let transfer = Transfer::unpayable(transfer.values);
        let figure = Figure::metric("forced_writes", FigureUnit::Number);
        let names = ("aborts", "Account A cannot pay {}.");
        let texts = [
            "An aborted transfer needs **fewer disk writes**: {now} instead of {before}.",
            "An aborted transfer needs **more disk writes**: {now} instead of {before}.",
        ];
        let aborts = transfer.effect(names, &[], figure, outcomes::abort_cost);
        all.push(toward(aborts, (now, "presumed-abort"), texts));
    }
    if change.either_side_is("protocol", "cooperative") {
        let names = ("peer", "The coordinator crashes after its first COMMIT for {}.");
        let interventions = [(transfer.after(3, 1), "crash.C.1")];
        let figure = Figure::from_trace_fn(outcomes::locked_at_end, ACCOUNTS);
        let peer = transfer
            .effect(names, &interventions, figure, outcomes::locks)
            .spoiling_parts(IN_DOUBT);
        let texts = [
            "While the coordinator is down, a node can **learn the decision from another node**.",
            "A node that misses the decision **stays locked** until the coordinator is back.",
        ];
        all.insert(0, toward(peer, (now, "cooperative"), texts));
        if has_backups(change) {
            // The cooperative protocol does not use them.
            let blocked =
                crash(transfer, "blocked", outcomes::locked_at_end).spoiling_parts(IN_DOUBT);
            let unlocks = "If the coordinator crashes, **a backup takes over** and ends the wait.";
            all.insert(0, toward(blocked, (now == "cooperative", false), [unlocks, STAY_LOCKED]));
        }
        let (figure, tell) = (Figure::metric("messages", FigureUnit::Number), outcomes::asking);
        let asking = Effect { figure, tell, ..crash(transfer, "asking", outcomes::locked_at_end) };
        let texts = [
            "Nodes in doubt send **fewer messages**, because they do not ask each other.",
            "Nodes in doubt send **more messages**, and still wait if none knows the decision.",
        ];
        all.push(toward(asking.spoiling_parts(IN_DOUBT), (now == "cooperative", false), texts));
    }
    all
}

/// Returns the query of a transfer that pays at least $1 to each other account.
fn sharing(values: &Values) -> (i64, String) {
    let amount = Transfer::payable(values).amount.max(values.number("balance").min(5));
    (amount, format!("latency=constant&skip=all&do={}.share.C.N1.{amount}", START.exact()))
}

fn participants(change: &Change<'_>) -> Effects {
    let (amount, query) = sharing(change.now);
    let title = format!("A customer sends {} from A to all other accounts.", dollars(amount));
    let paid = Figure::from_trace_fn(outcomes::accounts_paid, FigureUnit::Number).more_is_better();
    let noun = if change.now.number("participants") == 2 { "account" } else { "accounts" };
    let messages = Figure::metric("messages", FigureUnit::Number);
    let messages = Effect::new("messages", &title, &query, messages, outcomes::messages);
    let texts = [
        "A transfer to all other accounts takes **{now} messages**, not {before}.",
        "Paying all accounts takes **{now} messages**, not {before}, and needs every node.",
    ];
    Effects::of([
        Effect::new("paid", title, query, paid, outcomes::paid)
            .better("One transfer can pay **{now} accounts**, not {before}.")
            .worse(format!("One transfer can pay **only {{now}} {noun}**, not {{before}}.")),
        toward(messages, (change.is_raised("participants"), false), texts),
    ])
}

/// Returns the query that gives account A its balance after `event`.
fn balance(trace: &Trace, event: u32) -> Option<String> {
    trace.with_shot(event, |lesson: &TwoPhaseCommit, shot| {
        format!("balance={}", bank_state(lesson, shot.world, PAYER).balance)
    })
}

fn amount(change: &Change<'_>) -> Effects {
    let ((low, high), balance) = (change.range("amount"), change.now.number("balance"));
    let queries = [change.before, change.now].map(|values| {
        let transfer = Transfer { values, amount: values.number("amount") };
        format!("latency=constant&{}", transfer.with(&[]))
    });
    let held = dollars(balance);
    let effect = |id, figure: Figure| {
        let title = format!("A customer sends money from account A, which holds {held}.");
        Effect::new(id, title, "", figure.more_is_better(), outcomes::transfer)
            .queries_per_side(queries)
    };
    if low > balance {
        let text = format!("With {held} in account A, a transfer of **either amount is aborted**.");
        return Effects::default().or_gain(text);
    }
    Effects::of([if high > balance {
        effect("rejected", Figure::metric("committed", FigureUnit::Number))
            .better(format!("With {held} in account A, **a transfer goes through**."))
            .worse(format!("With only {held} in account A, **the whole transfer is aborted**."))
            .spoiling_parts(&["order", "yes"])
    } else {
        effect("balance", Figure::metric("lowest", FigureUnit::Dollars)).either(format!(
            "A transfer takes account A from {held} down to **{{now}}**, not {{before}}."
        ))
    }])
}
