//! The trade-offs of N, R and W: outdated reads, copies, crashes survived, waits and messages. The
//! measurements of **All values** are in `trade_offs/pictures.rs`.

mod outage;
mod pictures;

use crate::Quorum;
use crate::engine::algorithm::OFF_VALUES;
use crate::engine::record::{self, letter};
use lesson::kit::trade_offs::{
    BadEvent, Change, Effect, Effects, Figure, FigureUnit, Outcome, Played, Setting, TradeOffs,
    has_fact,
};
use lesson::run::trace::{MessageOutcome, Record, RecordKind, Trace};
use lesson::{Shot, Value, Values};
use sim::NodeId;

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("w", quorums, pictures::grid),
        Setting::new("r", quorums, pictures::grid),
        Setting::new("n", size, pictures::sizes),
    ],
    happenings: &[
        BadEvent {
            occurs_at: |trace, event| has_fact(trace, event, "write-fails"),
            occurred_text: "a write fails",
            absent_text: "no write fails",
        },
        BadEvent {
            occurs_at: |trace, event| has_fact(trace, event, "read-fails"),
            occurred_text: "a read fails",
            absent_text: "no read fails",
        },
    ],
};

const CLINICS: FigureUnit = FigureUnit::Count("clinic", "clinics");
const CRASHES: FigureUnit = FigureUnit::Count("crash", "crashes");
const CALM: &str = "skip=all&latency=constant&do=";
/// The time of a write whose messages are delayed, in microseconds. No anti-entropy message comes
/// earlier, which would take the number of the write's.
const START: u64 = 1_000;

/// A write or a read.
struct Request {
    noun: &'static str,
    /// The command in a link, at Clinic A.
    command: &'static str,
    /// What the doctor does, for titles.
    action: &'static str,
    /// The ids of its effects on crashes and on the wait.
    ids: [&'static str; 2],
    /// The metrics that count its successes and measure its wait.
    metrics: [&'static str; 2],
    /// The story parts that ask how it ends.
    parts: &'static [&'static str],
    quorum: fn(&Design) -> u16,
    /// Number of running clinics that it needs.
    needs: fn(&Design) -> u16,
}

impl Request {
    /// Returns the figure of its wait, which a run lacks if the request fails.
    fn wait(&self) -> Figure {
        Figure::metric(self.metrics[1], FigureUnit::Millis)
    }
}

const WRITE: Request = Request {
    noun: "write",
    command: "write.A.penicillin",
    action: "records an allergy",
    ids: ["write-crashes", "write-wait"],
    metrics: ["writes", "write_latency_ms"],
    parts: &["write"],
    quorum: |it| it.w,
    needs: |it| it.running().max(if it.asks_first { it.r } else { 0 }),
};

const READ: Request = Request {
    noun: "read",
    command: "read.A",
    action: "reads the chart",
    ids: ["read-crashes", "read-wait"],
    metrics: ["reads", "read_latency_ms"],
    parts: &["read"],
    quorum: |it| it.r,
    needs: |it| it.r.max(if it.is_sloppy { 0 } else { it.written_back }),
};

/// The settings of one side, as far as its enabled rules apply them.
#[derive(Copy, Clone)]
struct Design {
    n: u16,
    r: u16,
    w: u16,
    /// Number of ACKs that a read waits for.
    written_back: u16,
    /// The mean delay, in microseconds.
    delay: u64,
    asks_first: bool,
    asks_all: bool,
    is_sloppy: bool,
    keeps_rules: bool,
    /// Whether the timeout leaves room for the slowest demonstration.
    is_patient: bool,
}

impl Design {
    fn of(values: &Values) -> Design {
        let is = |name, word| values.get(name) == Value::Choice(word);
        let off = values.subset_mask("off");
        let keeps =
            |rule| (0..).zip(OFF_VALUES).all(|(bit, it)| it.0 != rule || off >> bit & 1 == 0);
        let [n, r, w] = ["n", "r", "w"].map(|name| values.count(name) as u16);
        let delay = values.span("delay").0;
        Design {
            n,
            r: if keeps("wait-for-r") { r } else { 1 },
            w: if keeps("wait-for-w") { w } else { 0 },
            written_back: if is("write_back", "on") && keeps("write-back") { w } else { 0 },
            delay,
            asks_first: is("write_back", "on") && keeps("ask-first"),
            asks_all: is("contact", "all"),
            is_sloppy: is("handoff", "sloppy") && keeps("keep-hint"),
            keeps_rules: off == 0 && is("mistake", "none"),
            is_patient: values.span("timeout").0 > 8 * delay,
        }
    }

    /// Number of running clinics that can give W ACKs. Stand-ins can give them all.
    fn running(&self) -> u16 {
        if self.is_sloppy { 0 } else { self.w }
    }

    fn overlaps(&self) -> bool {
        self.r + self.w > self.n
    }

    /// Whether overlapping quorums make every read find a confirmed write.
    fn is_strict(&self) -> bool {
        self.keeps_rules && !self.is_sloppy
    }

    /// Number of crashed clinics with which `request` can still succeed.
    fn spare(&self, request: &Request) -> u16 {
        self.n - (request.needs)(self).max(1)
    }

    /// Returns the time that is `halves` half delays after a write from [`START`] is sent.
    fn after_write(&self, halves: u64) -> u64 {
        START + self.delay * (halves + if self.asks_first { 4 } else { 0 }) / 2
    }

    /// Returns the interventions that make the first write from `from` to `to` take `delays`.
    fn slow_write(&self, from: u16, to: std::ops::Range<u16>, delays: u64) -> String {
        self.slow(from, to, 1 + u16::from(self.asks_first), delays)
    }

    fn slow(&self, from: u16, to: std::ops::Range<u16>, message: u16, delays: u64) -> String {
        let (from, time) = (letter(from), delays * self.delay);
        to.map(|to| format!("0.delay.{from}-{}.{message}.{time}us~", letter(to))).collect()
    }

    /// Returns a query in which `down` crash before `request`. If Clinic A is among them, the
    /// doctor goes to the last clinic.
    fn crash_query(&self, down: std::ops::Range<u16>, request: &Request) -> String {
        let at = letter(if down.start == 0 { self.n - 1 } else { 0 });
        let crash = |clinic| format!("{}us.crash.{}~", 2 * self.delay, letter(clinic));
        let (crashes, command) = (down.map(crash), request.command.replace('A', &at.to_string()));
        format!("{CALM}{}{}us.{command}", crashes.collect::<String>(), 6 * self.delay)
    }
}

fn count(unit: FigureUnit, number: u16) -> String {
    unit.text(Some(number.into()))
}

/// Names the clinics of `range`, with the verb for one or for several.
fn named(range: std::ops::Range<u16>, [one, many]: [&str; 2]) -> String {
    let (first, last) = (letter(range.start), letter(range.end - 1));
    match range.len() {
        1 => format!("Clinic {first} {one}"),
        2 => format!("Clinics {first} and {last} {many}"),
        _ => format!("Clinics {first} to {last} {many}"),
    }
}

fn quorums(change: &Change<'_>) -> Effects {
    let sides @ [before, now] = [change.before, change.now].map(Design::of);
    let [first, second] = if before.w == now.w { [&READ, &WRITE] } else { [&WRITE, &READ] };
    let mut all = [
        outdated(sides),
        copies(sides),
        crashes(sides, first),
        crashes(sides, second),
        wait(sides, first),
        wait(sides, second),
    ];
    if before.r != now.r {
        // If R and W both change, reads and writes are weighed against each other.
        all[1..4].rotate_left(1);
    }
    let effects = paced(change, certain(sides, all));
    let is_safe = |it: &Design| it.overlaps() && it.is_strict();
    if !sides.iter().all(is_safe) || (before.n, before.w) != (now.n, now.w) {
        effects
    } else if now.r > before.r {
        effects.or_gain(
            "Nothing more: **the quorums already overlapped**, so reads find every confirmed \
             write.",
        )
    } else {
        effects.or_price(
            "Nothing for a confirmed write: **the quorums still overlap**. But reads miss \
             unconfirmed writes more often.",
        )
    }
}

fn size(change: &Change<'_>) -> Effects {
    let sides @ [before, now] = [change.before, change.now].map(Design::of);
    let all = [outdated(sides), crashes(sides, &WRITE), crashes(sides, &READ)];
    let mut effects = certain(sides, all);
    effects.all.push(messages());
    let effects = paced(change, effects);
    let spare = |it: Design| it.spare(&WRITE).min(it.spare(&READ));
    if spare(before) != spare(now) || !now.asks_all || !now.is_patient {
        return effects;
    }
    let crashes = if spare(now) == 0 { "no crash".to_string() } else { count(CRASHES, spare(now)) };
    let (clinics, other) = (count(CLINICS, now.n), before.n);
    let text = format!("with {clinics}, requests survive **{crashes}**, as with {other}.");
    if now.n > before.n {
        effects.or_gain(format!("Nothing yet: {text}"))
    } else {
        effects.or_price(format!("Nothing: {text}"))
    }
}

/// Lists effects that each have only the sentence that follows from the settings. That sentence
/// stays true if random quorums or anti-entropy spoil its run.
fn certain(sides: [Design; 2], all: impl IntoIterator<Item = Option<Effect>>) -> Effects {
    let mut effects = Effects::of(all.into_iter().flatten());
    if sides.iter().all(|it| it.keeps_rules && it.is_patient) {
        effects.fallback_gain = effects.all.iter().find_map(|it| it.text_if_better.clone());
        effects.fallback_price = effects.all.iter().find_map(|it| it.text_if_worse.clone());
    }
    effects
}

/// Allows one anti-entropy exchange per delay. More would be slow to simulate.
fn paced(change: &Change<'_>, mut effects: Effects) -> Effects {
    let delay = change.now.span("delay");
    if change.now.span_or_off("anti_entropy").is_some_and(|period| period < delay) {
        for effect in &mut effects.all {
            effect.title += &format!(" Anti-entropy runs only every {delay}.");
            effect.queries.iter_mut().for_each(|it| *it += &format!("&anti_entropy={}us", delay.0));
        }
    }
    effects
}

/// The write is late at the first clinics, whose replies come first when delays are constant.
fn outdated(sides @ [before, now]: [Design; 2]) -> Option<Effect> {
    let is_safer = |one: Design, other: Design| {
        let is_larger = one.r >= other.r && one.w >= other.w && one.n <= other.n;
        let is_same = (one.n, one.r, one.w) == (other.n, other.r, other.w);
        !other.overlaps() && (one.overlaps() || is_larger && !is_same)
    };
    let is_gain = is_safer(now, before);
    let (safe, risky) = if is_gain { (now, before) } else { (before, now) };
    if !is_safer(safe, risky) {
        return None;
    }
    let holders = if safe.w > risky.w { risky.w } else { risky.n - risky.r }.max(1);
    let queries = sides.map(|it| {
        let (writer, late) = (it.n - 1, it.n.saturating_sub(holders));
        let read = it.after_write(if it.w > holders { 13 } else { 5 });
        let (slow, writer) = (it.slow_write(writer, 0..late, 5), letter(writer));
        format!("{CALM}{slow}{START}us.write.{writer}.penicillin~{read}us.read.A")
    });
    let title = "A write is slow to reach some clinics. A doctor reads as soon as it is confirmed.";
    let figure = Figure::metric("stale_reads", FigureUnit::Number);
    let effect = Effect::new("outdated", title, "", figure, tell_chart)
        .queries_per_side(queries)
        .spoiling_parts(&["read", "another-clinic", "asks-every-clinic"]);
    let sum = |sign| format!("{}\u{a0}+\u{a0}{}\u{a0}{sign}\u{a0}{}", now.r, now.w, now.n);
    Some(match (is_gain, safe.overlaps()) {
        (true, true) if now.is_strict() => effect
            .better(format!("Every read **finds a confirmed allergy**, because {}.", sum('>'))),
        (true, true) => effect.better("Doctors **miss a confirmed allergy less often**."),
        (true, false) => {
            effect.better("Doctors **miss a confirmed allergy less often**, but they still can.")
        }
        (false, true) => effect
            .worse(format!("A doctor can **miss a confirmed allergy**, because {}.", sum('≤'))),
        (false, false) => effect.worse("Doctors **miss a confirmed allergy more often**."),
    })
}

/// Cuts off as many clinics as the smaller W, right after the write is confirmed. Each side loses
/// the messages that are still on their way then.
fn copies(sides @ [before, now]: [Design; 2]) -> Option<Effect> {
    let (low, high) = (before.w.min(now.w), before.w.max(now.w));
    if low == high || low == 0 {
        return None;
    }
    let group = Vec::from_iter((0..low).map(|clinic| letter(clinic).to_string())).join(",");
    let queries = sides.map(|it| {
        let write = format!("{START}us.{}", WRITE.command);
        if !it.asks_all {
            return format!("{CALM}{write}");
        }
        let slow = it.slow_write(0, low..high.min(it.n), 3) + &it.slow_write(0, high..it.n, 5);
        let cut = it.after_write(if it.w > low { 9 } else { 5 });
        format!("{CALM}{slow}{write}~{cut}us.split.{group}")
    });
    let title = if now.asks_all {
        let who = named(0..low, ["is", "are"]);
        format!("A write is slow to reach some clinics. Once it is confirmed, {who} cut off.")
    } else {
        "A doctor records an allergy.".to_string()
    };
    let figure = Figure::from_trace_fn(copies_when_confirmed, CLINICS).more_is_better();
    let effect = Effect::new("copies", title, "", figure, tell_copies);
    let (effect, clinics, other) =
        (effect.queries_per_side(queries), count(CLINICS, now.w), before.w);
    Some(if now.w < before.w {
        effect.worse(format!("A confirmed write may be on **only {clinics}**, not {other}."))
    } else if !now.is_strict() {
        effect.better(format!("A write is confirmed only after **{high} ACKs**, not just {other}."))
    } else {
        let bound = if now.w == now.n { "all" } else { "at least" };
        effect.better(format!("Confirmed writes are on **{bound} {clinics}**, not just {other}."))
    })
}

/// Crashes as many clinics as make `request` fail on the weaker side.
fn crashes(sides @ [before, now]: [Design; 2], request: &Request) -> Option<Effect> {
    let ([had, has], noun) = (sides.map(|it| it.spare(request)), request.noun);
    if had == has || sides.iter().any(|it| (request.needs)(it) == 0) && before.n != now.n {
        return None;
    }
    let shared = before.n.min(now.n);
    let down = shared - had.min(has) - 1..shared;
    let who = named(down.clone(), ["crashes", "crash"]);
    let title = format!("{who}, then a doctor {}.", request.action);
    let figure = Figure::metric(request.metrics[0], FigureUnit::Number).more_is_better();
    let effect = Effect::new(request.ids[0], title, "", figure, tell_request)
        .queries_per_side(sides.map(|it| it.crash_query(down.clone(), request)))
        .spoiling_parts(request.parts);
    Some(if has > had {
        let down = count(CLINICS, has);
        let waits_less = (request.quorum)(&now) < (request.quorum)(&before) && before.n == now.n;
        let sooner = if waits_less { "waits for fewer clinics, and " } else { "" };
        effect.better(format!("A {noun} {sooner}can succeed with **{down} down**, up from {had}."))
    } else if (request.quorum)(&now) > (request.quorum)(&before) && before.n == now.n {
        let (clinics, other) = (count(CLINICS, (request.quorum)(&now)), (request.quorum)(&before));
        let fails = format!("fails with {} down instead of {}", has + 1, had + 1);
        effect.worse(format!("A {noun} **waits for {clinics}**, not {other}, and {fails}."))
    } else {
        let fatal =
            count(FigureUnit::Count("crashed clinic** fails", "crashed clinics** fail"), has + 1);
        effect.worse(format!("**{fatal} every {noun}; it took {} before.", had + 1))
    })
}

/// Slows the clinics that only the larger quorum waits for.
fn wait(sides @ [before, now]: [Design; 2], request: &Request) -> Option<Effect> {
    let ([had, has], noun) = (sides.map(|it| (request.quorum)(&it)), request.noun);
    if had == has || before.n != now.n {
        return None;
    }
    let slow = had.min(has)..now.n;
    let who = named(slow.clone(), ["is", "are"]);
    let title = format!("{who} slow when a doctor {}.", request.action);
    let slow =
        if noun == WRITE.noun { now.slow_write(0, slow, 3) } else { now.slow(0, slow, 1, 3) };
    let query = format!("{CALM}{slow}{START}us.{}", request.command);
    let effect = Effect::new(request.ids[1], title, query, request.wait(), tell_request);
    let clinics = count(CLINICS, has);
    Some(if has < had {
        effect.better(format!("A {noun} **ends sooner**: it waits for {clinics}, not {had}."))
    } else {
        effect.worse(format!("A {noun} **takes longer**: it waits for {clinics}, not {had}."))
    })
}

fn messages() -> Effect {
    let query = format!("{CALM}{START}us.{}", WRITE.command);
    let figure =
        Figure::from_trace_fn(|trace| Some(sending(trace)?.sent.len() as f64), FigureUnit::Number);
    let tell = |run: &Played<'_>| {
        let event = run.first_with_fact("confirmed").unwrap_or(run.end());
        Outcome::new(
            event,
            "sent",
            format!("The allergy went to {}.", CLINICS.text(run.figure_value())),
        )
    };
    Effect::new("messages", "A doctor records an allergy.", query, figure, tell)
        .better(
            "**Fewer messages and copies**: each write goes to {now} instead of {before} clinics.",
        )
        .worse("**More messages and copies**: each write goes to {now} clinics, not {before}.")
}

/// Returns the event that sends the first write to the replicas.
fn sending(trace: &Trace) -> Option<&Record> {
    trace.records.iter().find(|record| record.notes.iter().any(|note| note.fact_id == "writes"))
}

fn copies_when_confirmed(trace: &Trace) -> Option<f64> {
    let confirmed = (0..=trace.last()).find(|event| has_fact(trace, *event, "confirmed"))?;
    let endings = sending(trace)?.sent.iter().map(|it| trace.messages[*it as usize].outcome);
    Some(endings.filter(|it| matches!(it, MessageOutcome::Arrived(at) if *at < confirmed)).count()
        as f64)
}

/// Says how many copies a confirmed write has, and how many of them a cut leaves to the others.
fn tell_copies(run: &Played<'_>) -> Outcome {
    let Some(confirmed) = run.first_with_fact("confirmed") else { return tell_request(run) };
    let saved = format!("Saved when it is on {}.", run.text());
    let Some(cut) = run.trace.fault_intervals.first() else {
        return Outcome::new(confirmed, "saved", saved);
    };
    let writes = sending(run.trace).into_iter().flat_map(|record| &record.sent);
    let losses = writes.filter_map(|it| match run.trace.messages[*it as usize].outcome {
        MessageOutcome::Lost(event, _) => Some(event),
        _ => None,
    });
    let event = losses.fold(confirmed.max(cut.start_event), u32::max);
    let holders = run.trace.with_shot(event, |quorum: &Quorum, shot: &Shot<'_, Quorum>| {
        let beyond = quorum.replicas().filter(|id| shot.is_cut(NodeId(0), *id));
        beyond.filter(|id| shot.world.node(*id).copy != record::Copy::default()).count() as u16
    });
    let (mark, who) = match holders.unwrap_or(0) {
        0 => ("out of reach", "no clinic has".to_string()),
        holders => {
            ("within reach", count(FigureUnit::Count("clinic has", "clinics have"), holders))
        }
    };
    Outcome::new(event, mark, format!("{saved} Beyond the cut, {who} the allergy."))
}

/// Says how the only request of a run ends.
fn tell_request(run: &Played<'_>) -> Outcome {
    let design = Design::of(run.values);
    let up = design.n.saturating_sub(run.trace.fault_intervals.len() as u16);
    let request = run.trace.records.iter().find(|record| record.kind == RecordKind::Command);
    let wait = |event| {
        FigureUnit::Millis
            .text(request.map(|it| run.trace.record(event).time.since(it.time).as_ms()))
    };
    let success = |fact, mark, verb, replies| {
        let event = run.first_with_fact(fact)?;
        Some(Outcome::new(event, mark, format!("{verb} after {}: {replies} enough.", wait(event))))
    };
    let failure = |fact, request: &Request| {
        let (event, needs) = (run.first_with_fact(fact)?, (request.needs)(&design));
        let reason = if up < needs && up < design.n {
            format!("it needs {needs} clinics and has only {up}")
        } else {
            "too few replies come in time".to_string()
        };
        Some(Outcome::new(event, "fails", format!("Fails after {}: {reason}.", wait(event))))
    };
    let (acks, replies) =
        (FigureUnit::Count("ACK is", "ACKs are"), FigureUnit::Count("reply is", "replies are"));
    success("confirmed", "saved", "Saved", count(acks, design.w))
        .or_else(|| success("answered", "answered", "Answered", count(replies, design.r)))
        .or_else(|| failure("write-fails", &WRITE))
        .or_else(|| failure("read-fails", &READ))
        .unwrap_or_else(|| {
            let text = if up == 0 { "No clinic is left to ask." } else { "No answer ever comes." };
            Outcome::new(run.end(), "no answer", text)
        })
}

/// Says what the read after a write returns.
fn tell_chart(run: &Played<'_>) -> Outcome {
    let began = run.first_with_fact("reads");
    let is_confirmed = run.first_with_fact("confirmed").is_some_and(|event| Some(event) < began);
    match run.first_with_fact("answered") {
        Some(event) if run.metric("stale_reads") > Some(0.0) => Outcome::new(
            event,
            "outdated",
            "The doctor sees “No allergies”, although one was saved.",
        ),
        Some(event) if is_confirmed => {
            Outcome::new(event, "up to date", "The doctor sees the penicillin allergy.")
        }
        Some(event) => Outcome::new(event, "unconfirmed", "The write was not confirmed in time."),
        None => Outcome::new(run.end(), "no answer", "The read gets too few replies in time."),
    }
}
