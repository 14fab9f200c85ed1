//! The trade-offs of each setting of Raft: the sentences of the card, the runs that demonstrate
//! them, and the events of **Your run**.

mod pictures;

use lesson::kit::trade_offs::{
    BadEvent, Change, Effect, Effects, Figure, FigureUnit, Outcome, Played, Setting, TradeOffs,
    has_fact,
};
use lesson::run::trace::{FaultIntervalKind, Record, Trace};
use lesson::text::pluralize;
use lesson::{Value, Values};
use pictures::{replication_picture, size_picture, timeout_picture};
use sim::Span;

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("election", timeout_effects, timeout_picture),
        Setting::new("nodes", size_effects, size_picture),
        Setting::new("replication", replication_effects, replication_picture),
    ],
    happenings: &[
        BadEvent {
            occurs_at: replaces_live_leader,
            occurred_text: "a leader is replaced without a crash",
            absent_text: "no leader is replaced without a crash",
        },
        BadEvent {
            occurs_at: |trace, at| has_fact(trace, at, "answered-otherwise"),
            occurred_text: "a node gives a conflicting answer",
            absent_text: "no node gives a conflicting answer",
        },
        BadEvent {
            occurs_at: is_overdue,
            occurred_text: "a request waits over 1\u{a0}s",
            absent_text: "no request waits over 1\u{a0}s",
        },
    ],
};

const QUIET: &str = "skip=all&latency=constant";
/// Under this seed, Node A draws the shortest possible timeout first, so it leads a cluster of any
/// size. Node B draws it after heartbeat number `WORST_HEARTBEAT`, which is the worst case for a
/// leader that pauses then.
const SEED: u32 = 575_874_702;
const WORST_HEARTBEAT: u64 = 20;
const NODES: FigureUnit = FigureUnit::Count("node", "nodes");
/// The parts whose questions ask how many nodes must have an entry.
const MAJORITY_PARTS: &[&str] = &["appends", "replicates"];

fn replaces_live_leader(trace: &Trace, at: u32) -> bool {
    let leads = |event: &u32| has_fact(trace, *event, "leads");
    let Some(since) = leads(&at).then(|| (0..at).rfind(leads)).flatten() else { return false };
    let old = trace.record(since).node;
    let mut fault_intervals =
        trace.fault_intervals.iter().filter(|it| (since..at).contains(&it.start_event));
    old != trace.record(at).node
        && !fault_intervals.any(|it| Some(&it.kind) == old.map(FaultIntervalKind::Down).as_ref())
}

/// Whether a client retries or is answered, for the first time since its request is 1 s old.
fn is_overdue(trace: &Trace, at: u32) -> bool {
    let sends = |it: &&Record| it.notes.iter().any(|note| note.fact_id.starts_with("sends-"));
    let waits = |it: &&Record| {
        it.notes
            .iter()
            .any(|note| note.fact_id == "asks-again" || note.fact_id.ends_with("-answered"))
    };
    let now = trace.record(at);
    if !waits(&now) {
        return false;
    }
    let (earlier, is_own) = (&trace.records[..at as usize], |it: &&Record| it.node == now.node);
    // Searching back for the request at every retry would take quadratic time.
    let overdue_count =
        |then: &Record| earlier.partition_point(|it| then.time > it.time.after(Span::seconds(1)));
    let start = earlier.iter().rev().filter(is_own).find(waits).map_or(0, overdue_count);
    let end = overdue_count(now);
    let has_request = |records: &[Record]| records.iter().filter(is_own).any(|it| sends(&it));
    has_request(&earlier[start..end]) && !has_request(&earlier[end..])
}

fn is_replicated(values: &Values) -> bool {
    values.get("replication") == Value::Choice("raft")
}

fn voters(values: &Values) -> u32 {
    values.count("nodes") - if is_replicated(values) { values.count("standby") } else { 0 }
}

fn code(index: u32) -> char {
    char::from(b'A' + index as u8)
}

fn duration(us: u64) -> String {
    FigureUnit::Millis.text(Some(Span(us).as_ms()))
}

fn force_us(values: &Values) -> u64 {
    values.span_or_off("force").unwrap_or_default().0
}

/// Returns the duration of the PreVote round in microseconds.
fn prevote_us(values: &Values) -> u64 {
    if values.is_on("prevote") { 2 * values.span("delay").0 } else { 0 }
}

/// Returns the time from a node's timeout until it leads, in microseconds.
fn campaign_us(values: &Values) -> u64 {
    prevote_us(values) + 2 * (values.span("delay").0 + force_us(values))
}

/// Returns a time in microseconds by which every node knows its leader, under any seed that has no
/// split vote.
fn settled_us(values: &Values) -> u64 {
    (values.span("election_most").0 + 2 * campaign_us(values)).next_multiple_of(10_000)
}

/// Returns the longest pause of the leader, in round microseconds, after which no follower can have
/// started an election. The pause may begin just before a heartbeat is due.
fn safe_pause_us(values: &Values) -> u64 {
    let grace = if values.subset_mask("off") == 0 { prevote_us(values) } else { 0 };
    let limit = (values.span("election").0 + grace).saturating_sub(values.span("heartbeat").0 + 1);
    limit - limit % if limit < 1_000_000 { 5_000 } else { 10_000 }
}

/// Returns the time of a fault in microseconds: just before the worst heartbeat of the side with
/// the `low` timeout, or else when the other side has its leader too.
fn fault_us([low, high]: [&Values; 2], campaign_us: fn(&Values) -> u64) -> u64 {
    let elected = |it: &Values| it.span("election").0 + campaign_us(it);
    // An fsync takes a random draw too, and a follower has made two by then.
    let heartbeats = WORST_HEARTBEAT + if low.span_or_off("force").is_some() { 1 } else { 3 };
    let worst = elected(low) + heartbeats * low.span("heartbeat").0 - 100;
    worst.max(elected(high) + campaign_us(high) + 10_000)
}

/// Declares a crash of the leader at `at_us`. `query` has further settings.
fn crash(values: &Values, title: &str, query: &str, at_us: u64) -> Effect {
    let query = format!("{QUIET}{query}&seed={SEED}&do={at_us}us.crash.A");
    let effect = |title: String, query: String| {
        let wait = Figure::metric("election_ms", FigureUnit::Millis);
        Effect::new("crash", title, query, wait, tell_takeover)
    };
    if voters(values) < 3 {
        // Every majority includes the old leader, so it has to come back.
        let query = format!("{query}~{}us.restart.A", at_us + 1_000);
        return effect(format!("{title} and restarts at once."), query);
    }
    effect(format!("{title}."), query)
}

/// Describes a change with a side whose votes outlast most timeouts. No run is tried, because it
/// may have thousands of elections.
fn slow_votes(change: &Change<'_>) -> Option<Effects> {
    let is_slow = |it: &Values| {
        let long_us = (it.span("election").0 + 3 * it.span("election_most").0) / 4;
        is_replicated(it) && voters(it) > 1 && campaign_us(it) - prevote_us(it) > long_us
    };
    let (none, why) = (Effects::default(), "votes outlast most timeouts");
    let same = format!("Nothing in practice: {why}, so elections keep failing.");
    Some(match [change.before, change.now].map(is_slow) {
        [false, false] => return None,
        [true, false] => none.or_gain("Slow votes **no longer block** the sensors' requests."),
        [false, true] => none.or_price(format!("**Elections keep failing**, because {why}.")),
        [true, true] => none.or_gain(&same).or_price(same),
    })
}

fn timeout_effects(change: &Change<'_>) -> Effects {
    let is_raised = change.is_raised("election");
    let sides = if is_raised { [change.before, change.now] } else { [change.now, change.before] };
    let votes_us = campaign_us(sides[0]) - prevote_us(sides[0]);
    if votes_us > sides[0].span("election").0 {
        return hasty_timeout_effects(change, &duration(votes_us));
    }
    if let Some(effects) = slow_votes(change) {
        return effects;
    }
    let at = fault_us(sides, campaign_us);
    let [short, long] = sides.map(|it| duration(safe_pause_us(it)));
    let pause = Effect::new(
        "pause",
        format!("The leader, Node A, pauses for {long} and then resumes."),
        format!(
            "{QUIET}&seed={SEED}&do={at}us.pause.A~{}us.resume.A",
            at + safe_pause_us(sides[1])
        ),
        Figure::metric("leaders", FigureUnit::Number),
        tell_pause,
    );
    // On a slow network, one split vote can outweigh the timeout.
    let fast_campaign_us =
        |it: &Values| (if it.is_on("prevote") { 4_000 } else { 2_000 }) + 2 * force_us(it);
    let fast = fault_us(sides, fast_campaign_us);
    let crashes = [
        crash(change.now, "The leader, Node A, crashes", "", at),
        crash(change.now, "On a fast network, the leader crashes", "&delay=1ms", fast),
    ];
    // Each effect has one direction, because the other could only be the luck of one draw.
    let effects = if is_raised {
        let gain = format!(
            "The leader can pause for **{long}** without a needless election, up from {short}."
        );
        let price = "After the leader crashes, sensors **wait longer** for another.";
        Effects::of(crashes.map(|it| it.worse(price)).into_iter().chain([pause.better(gain)]))
    } else {
        let gain = "After the leader crashes, sensors get **a new leader sooner**.";
        let price = format!(
            "A leader's pause over **{short}** risks a needless election; it took {long} before."
        );
        Effects::of(crashes.map(|it| it.better(gain)).into_iter().chain([pause.worse(price)]))
    };
    let effects = match voters(change.now) {
        ..3 => effects,
        _ if is_raised => effects.or_gain("Followers **tolerate a longer silence** of the leader."),
        _ => effects.or_price("Followers **give up sooner** on a leader that has only paused."),
    };
    let (least, most) = change.range("election");
    let step = duration((most - least).cast_unsigned());
    let text = format!("Almost nothing: the two timeouts are only {step} apart.");
    if (most - least) * 15 < most { effects.or_gain(&text).or_price(text) } else { effects }
}

/// Describes a timeout that is shorter than a round of votes. No run is tried, because it may have
/// thousands of elections and no leader to pause or crash.
fn hasty_timeout_effects(change: &Change<'_>, votes: &str) -> Effects {
    if change.is_raised("election") {
        Effects::default()
            .or_gain(format!("Candidates get **more time for their votes**, which take {votes}."))
            .or_price("Followers **notice a crashed leader later**.")
    } else {
        Effects::default().or_gain("Followers **notice a crashed leader sooner**.").or_price(
            format!("Candidates can **time out before their votes**, which take {votes}."),
        )
    }
}

/// Returns the event at which a node becomes the leader after the first fault, and that node.
fn successor<'p>(run: &Played<'p>) -> Option<(u32, &'p str)> {
    let since = run.trace.fault_intervals.first().map_or(0, |it| it.start_event);
    let event = (since..=run.end()).find(|it| has_fact(run.trace, *it, "leads"))?;
    Some((event, run.trace.name(run.trace.record(event).node?)))
}

fn tell_pause(run: &Played<'_>) -> Outcome {
    if let Some((event, name)) = successor(run) {
        let text = format!("The pause looks like a crash: {name} wins a needless election.");
        return Outcome::new(event, "election", text);
    }
    let resumed = run.trace.fault_intervals.last().and_then(|it| it.end_event).unwrap_or(run.end());
    Outcome::new(resumed, "still leads", "Node A resumes in time and stays the leader.")
}

fn tell_takeover(run: &Played<'_>) -> Outcome {
    match successor(run) {
        Some((event, _)) => {
            Outcome::new(event, "new leader", format!("The next leader takes {}.", run.text()))
        }
        None => Outcome::new(run.end(), "no leader", "No node wins an election."),
    }
}

/// Returns the number of crashes that leave a majority.
fn tolerated(values: &Values) -> u32 {
    (voters(values) - 1) / 2
}

/// Returns the interventions that crash the last `count` of the first `size` nodes at `at_us`, and
/// then send an alert.
fn crashes(size: u32, count: u32, at_us: u64) -> String {
    let all = (size - count..size).map(|index| format!("{at_us}us.crash.{}~", code(index)));
    format!("do={}{}us.alert.S1", all.collect::<String>(), at_us + 10_000)
}

fn size_effects(change: &Change<'_>) -> Effects {
    let sides = [change.before, change.now];
    let [before, now] = sides.map(|it| it.count("nodes"));
    if !is_replicated(change.now) {
        return unreplicated_size_effects(before, now);
    }
    if let Some(effects) = slow_votes(change) {
        return effects;
    }
    // Frequent heartbeats would only make the runs longer.
    let heartbeat_us = change.now.span("heartbeat").0.max(change.now.span("election").0 / 10);
    let start = format!("{QUIET}&seed={SEED}&heartbeat={heartbeat_us}us");
    let at = settled_us(change.now);
    let [was, is] = sides.map(tolerated);
    let (size, count) = (voters(change.before).min(voters(change.now)), was.min(is) + 1);
    let crashed = pluralize(count, "node") + if count == 1 { " crashes" } else { " crash" };
    let survival = Effect::new(
        "crashes",
        format!("{crashed}, then Sensor 1 sends an alert."),
        format!("{start}&{}", crashes(size, count, at)),
        Figure::metric("answered", FigureUnit::Number).more_is_better(),
        tell_alert,
    )
    .better(format!(
        "Alerts still stop the machine with **{}**, up from {was}.",
        pluralize(is, "crashed node")
    ))
    .worse(format!(
        "**{}** can block every alert; it took {} before.",
        pluralize(is + 1, "crashed node"),
        was + 1
    ))
    .spoiling_parts(MAJORITY_PARTS);
    let [had, has] = sides.map(voters);
    let nodes = pluralize(has, "node");
    let messages = Figure::metric("messages", FigureUnit::Number);
    let query = format!("{start}&do={at}us.alert.S1");
    let copies = Effect::new("copies", "Sensor 1 sends an alert.", query, messages, tell_copies);
    let copies = if has > had {
        copies.worse(format!("Each alert must be sent to and stored on **{nodes}**, not {had}."))
    } else {
        copies.better(format!("Each alert is sent to and stored on **only {nodes}**, not {had}."))
    };
    if had == has {
        let text = "Nothing: the number of voting nodes stays the same.";
        return Effects::default().or_gain(text).or_price(text);
    }
    if was != is {
        return Effects::of([survival, copies]);
    }
    let same = match (is, has) {
        (0, _) => "with 1 or 2 nodes, one crash blocks every alert".to_string(),
        (1, _) => format!("{has} nodes survive 1 crash, as {had} do"),
        _ => format!("{has} nodes survive {is} crashes, as {had} do"),
    };
    let effects = Effects::of([copies]);
    if has > had {
        effects.or_gain(format!("Nothing yet: {same}."))
    } else {
        effects.or_price(format!("Nothing: {same}."))
    }
}

fn unreplicated_size_effects(before: u32, now: u32) -> Effects {
    let query = format!("{QUIET}&do=100ms.read.OP");
    let title = "The operator asks for the machine's state.";
    let tell = |run: &Played<'_>| {
        let text = format!("The operator has to ask {}.", run.text());
        Outcome::new(run.first_with_fact("sends-read").unwrap_or(0), "asks", text)
    };
    let asked = Figure::metric("messages", NODES).scaled_by(0.5);
    let effects = Effects::of([Effect::new("asked", title, query, asked, tell)
        .better("The operator has to ask only **{now}**, not {before}.")
        .worse("The operator has to ask **{now}**, not {before}.")]);
    let text = "Only spare nodes: without replication, nodes never share what they hear.";
    let effects = effects.spoiler_free();
    if now > before { effects.or_gain(text) } else { effects.or_price(text) }
}

fn tell_alert(run: &Played<'_>) -> Outcome {
    let size = voters(run.values);
    let running = size - run.trace.fault_intervals.len() as u32;
    match run.first_with_fact("alert-answered") {
        Some(event) => {
            let text = format!("{running} of {size} nodes are a majority, so the machine stops.");
            Outcome::new(event, "stops", text)
        }
        None => {
            let text = format!("With {running} of {size} left, the alert is never committed.");
            Outcome::new(run.first_with_fact("asks-again").unwrap_or(run.end()), "no answer", text)
        }
    }
}

fn tell_copies(run: &Played<'_>) -> Outcome {
    let text = match voters(run.values) - 1 {
        0 => "The only node stores the alert by itself.".to_string(),
        others => format!("The leader copies the alert to {}.", pluralize(others, "follower")),
    };
    Outcome::new(run.first_with_fact("alert-answered").unwrap_or(run.end()), "stored", text)
}

/// Returns a run in which Sensor 1 sends an alert that does not reach every node directly.
fn alert_query(values: &Values) -> String {
    let is_heard_by_all = values.count("sensors") == 1 && values.count("nodes") > 1;
    let at = settled_us(values);
    let cut = if is_heard_by_all { format!("{at}us.cut.S1-B~") } else { String::new() };
    format!("{QUIET}&standby=0&do={cut}{at}us.alert.S1")
}

fn replication_effects(change: &Change<'_>) -> Effects {
    if let Some(effects) = slow_votes(change) {
        return effects;
    }
    let is_on = is_replicated(change.now);
    let raft = if is_on { change.now } else { change.before };
    let (query, title) = (alert_query(raft), "The machine overheats, and Sensor 1 sends an alert.");
    let cut = "Sensor 1 loses its connection to Node B, then sends an alert.";
    let title = if query.contains("cut") { cut } else { title };
    let title =
        &format!("{title}{}", if raft.count("standby") > 0 { " No node stands by." } else { "" });
    let stopped = Figure::facts("machine-stops", NODES).more_is_better();
    let agreement = Effect::new("agreement", title, &query, stopped, tell_agreement)
        .spoiling_parts(&["overheats", "alert"]);
    let wait = Figure::metric("answer_ms", FigureUnit::Millis);
    let wait = Effect::new("wait", title, query, wait, tell_answer);
    let effects = Effects::of(if is_on {
        [
            agreement.better("A test alert stops the machine on **{now}**, not only on {before}."),
            wait.worse("In a test run, a sensor waits **{now}** for its answer, not {before}."),
        ]
    } else {
        [
            wait.better("In a test run, a sensor gets its answer after **{now}**, not {before}."),
            agreement.worse("**Nodes disagree**: a test alert stops the machine on only {now}."),
        ]
    });
    let alone = "Nothing: a single node has no other node to agree with.";
    match raft.count("nodes") {
        1 if is_on => effects.or_gain(alone),
        1 => effects.or_price(alone),
        _ => effects,
    }
}

fn tell_agreement(run: &Played<'_>) -> Outcome {
    let (stopped, all) = (run.figure_value().unwrap_or(0.0) as u32, run.values.count("nodes"));
    let event = run.last_with_fact("machine-stops").unwrap_or(run.end());
    if stopped == all {
        return Outcome::new(event, "all agree", "Every node shuts the machine down.");
    }
    let text = format!("The machine keeps running on {} of {all} nodes.", all - stopped);
    Outcome::new(event, "disagree", text)
}

fn tell_answer(run: &Played<'_>) -> Outcome {
    let Some(event) = run.first_with_fact("alert-answered") else {
        return Outcome::new(run.end(), "no answer", "Sensor 1 gets no answer.");
    };
    let why = if is_replicated(run.values) { "once it is committed" } else { "by a node alone" };
    Outcome::new(event, "answered", format!("The alert is answered after {}, {why}.", run.text()))
}
