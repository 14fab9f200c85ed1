//! The trade-offs of replication and reads, and the effects of the lag: lost saves, outdated pages,
//! waits and requests without an answer.

use crate::checks::guarantees::{FRESH, MONOTONIC, OWN_WRITES};
use lesson::kit::names::letter;
use lesson::kit::trade_offs::{
    BadEvent, Change, Column, Effect, Effects, Figure, FigureUnit, Outcome, OutcomeFn, Picture,
    Played, Setting, TradeOffs, has_fact,
};
use lesson::run::trace::{RecordKind, Trace};
use lesson::{Value, Values};
use sim::Span;

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("replication", replication, replication_rows),
        Setting::new("reads", reads, read_rows),
        Setting::new("lag", lag, lag_curves).as_environmental(),
    ],
    happenings: &[
        BadEvent {
            occurs_at: |trace, event| has_fact(trace, event, "save-times-out"),
            occurred_text: "a save gets no answer",
            absent_text: "no save times out",
        },
        BadEvent {
            occurs_at: |trace, event| has_fact(trace, event, "reload-times-out"),
            occurred_text: "a reload gets no page",
            absent_text: "no reload times out",
        },
    ],
};

/// Times are in microseconds.
const HOP: u64 = crate::HOP.0;
/// The time at which Ana saves.
const SAVE: u64 = 10 * HOP;
const SAVES: &str = "Ana saves a new address.";
const FOLLOWER_CRASHES: &str = "A follower crashes, then Ana saves a new address.";
const LEADER_CRASHES: &str = "The leader crashes, then Ben reloads the page.";
const LEADER_LOST: &str =
    "Ana saves, but the leader is cut off and crashes. A follower takes over.";
const ANA_RELOADS: &str = "Ana saves, then reloads the page while a follower lags.";
const BEN_RELOADS: &str = "Ana saves, then Ben reloads the page while a follower lags.";

/// The settings of one side, from which its scripts are built.
#[derive(Copy, Clone)]
struct Design {
    lag: u64,
    followers: u16,
    /// Number of followers that a save waits for.
    acks: u16,
}

impl Design {
    fn of(values: &Values) -> Design {
        let followers = values.count("nodes") as u16 - 1;
        let acks = match values.get("replication") {
            Value::Choice("async") => 0,
            Value::Choice("semi") => 1,
            _ => followers,
        };
        Design { lag: values.span("lag").0, followers, acks }
    }

    fn last(&self) -> char {
        letter(self.followers)
    }

    /// Returns the lag of a follower that is behind for long enough to be asked.
    fn slow_lag(&self) -> u64 {
        self.lag + (self.lag / 2).max(6 * HOP)
    }

    /// Returns a script in which the last follower is slow. `then` gets the time right after Ana
    /// sees “Saved”, and returns what follows.
    fn slow_save(&self, then: impl Fn(u64) -> String) -> String {
        let ack = match self.acks {
            0 => 0,
            acks if acks < self.followers => self.lag + HOP,
            _ => self.slow_lag() + HOP,
        };
        let slow = format!("0.delay.A-{}.1.{}us~", self.last(), self.slow_lag());
        save(&slow, &then(SAVE + 3 * HOP + ack))
    }

    fn reload(&self, time: u64, user: &str) -> String {
        format!("~{time}us.reload.{user}.{}", self.last())
    }

    /// Returns a script in which `user` asks the slow follower right after Ana sees “Saved”.
    fn early_reload(&self, user: &str) -> String {
        self.slow_save(|time| self.reload(time, user))
    }

    /// Returns a script in which Ben asks an up-to-date follower, and then the slow one.
    fn two_reloads(&self) -> String {
        let first = SAVE + self.lag + HOP;
        self.slow_save(|_| {
            format!("~{first}us.reload.Ben.B{}", self.reload(first + 3 * HOP, "Ben"))
        })
    }

    /// Returns a script in which only the copies that take less than `lag` leave the leader.
    fn lost_leader(&self, lag: u64) -> String {
        let followers: Vec<String> = (1..=self.followers).map(|it| letter(it).into()).collect();
        let at = |hops: u64| SAVE + lag + hops * HOP;
        let cut = format!("~{}us.cut.A-{}", at(1), followers.join(","));
        let failover = format!("~{}us.crash.A~{}us.failover.M", at(3), at(5));
        save("", &format!("{cut}{failover}~{}us.reload.Ana.B", at(10)))
    }

    fn crashed_follower(&self) -> String {
        save(&format!("{}us.crash.{}~", SAVE / 2, self.last()), "")
    }

    fn crashed_leader(&self) -> String {
        format!("skip=all&do={}us.crash.A{}", SAVE / 2, self.reload(SAVE, "Ben"))
    }

    /// Adds a timeout to `script` that a request to running nodes almost never reaches.
    fn patient(&self, script: &str) -> String {
        format!("timeout={}us&{script}", (10 * self.lag).max(2_000_000))
    }
}

/// Returns a script in which Ana saves, between other interventions.
fn save(earlier: &str, later: &str) -> String {
    format!("skip=all&do={earlier}{SAVE}us.save.Ana.elm{later}")
}

/// Declares an effect with a constant lag, and with the script that fits each side.
fn effect(
    (id, title): (&'static str, &str),
    change: &Change<'_>,
    script: impl Fn(&Design) -> String,
    figure: Figure,
    tell: OutcomeFn,
) -> Effect {
    let query = |values| format!("latency=constant&{}", script(&Design::of(values)));
    Effect::new(id, title, "", figure, tell)
        .queries_per_side([change.before, change.now].map(query))
}

fn share(metric: &'static str) -> Figure {
    Figure::metric(metric, FigureUnit::Share)
}

fn save_latency() -> Figure {
    Figure::metric("save_latency_ms", FigureUnit::Millis)
}

fn save_wait(change: &Change<'_>) -> Effect {
    effect(("wait", SAVES), change, |_| save("", ""), save_latency(), tell_save)
}

fn ben_reloads(change: &Change<'_>, title: &str) -> Effect {
    effect(
        ("outdated", title),
        change,
        |it| it.early_reload("Ben"),
        Figure::guarantee_broken(FRESH),
        tell_page,
    )
    .worse("Ben can **see the old address** after Ana has seen “Saved”.")
    .spoiling_parts(&["ana-moves"])
}

fn replication(change: &Change<'_>) -> Effects {
    let [before, now] = [change.before, change.now].map(Design::of);
    if before.acks == now.acks {
        let text = "Nothing: with **only one follower**, both options wait for it.";
        return Effects::default().or_gain(text).or_price(text);
    }
    let survives = if change.now.subset_mask("off") == 0 { "survives" } else { "can survive" };
    let script = |it: &Design| it.lost_leader(it.lag / 2);
    let lost = effect(("lost", LEADER_LOST), change, script, share("lost_writes"), tell_loss)
        .better(format!(
            "Once Ana sees “Saved”, her address **{survives} the loss of the leader**."
        ))
        .worse("Ana can see “Saved” and still **lose her change** when the leader fails.")
        .spoiling_parts(&["follower-takes-over"]);
    let title = "One follower is slow. Ben reloads there as soon as Ana sees “Saved”.";
    let outdated = ben_reloads(change, title)
        .better("Once Ana sees “Saved”, **no follower shows the old address**.");
    let title = "One follower is slow. Once Ana sees “Saved”, the leader is cut off.";
    let script = |it: &Design| it.slow_save(|time| format!("~{time}us.split.A"));
    let figure = Figure::from_trace_fn(copies, FigureUnit::Count("follower has", "followers have"))
        .more_is_better();
    let copies = effect(("copies", title), change, script, figure, tell_copies)
        .better("Once Ana sees “Saved”, **every follower has her address**.")
        .worse("When Ana sees “Saved”, **some followers may still lack her address**.");
    let (title, figure) = (("blocked", FOLLOWER_CRASHES), share("timeouts"));
    let blocked = effect(title, change, Design::crashed_follower, figure, tell_save)
        .better("Saves **wait for fewer followers**, so Ana can still save while one is down.")
        .worse(
            "Every save **waits for the slowest follower**, and one crashed follower blocks it.",
        );
    let wait = save_wait(change)
        .better("Ana sees “Saved” **without waiting for a follower**.")
        .worse("Ana **waits for a follower** before she sees “Saved”.");
    let late = effect(("late", SAVES), change, |_| save("", ""), share("timeouts"), tell_save)
        .better("Saves **no longer time out** because of the lag: they wait for no follower.")
        .worse("**Saves time out**, because the followers take longer than Ana waits.");
    Effects::of(match change.choice_keywords("replication") {
        [_, "async"] | ["async", "semi"] => vec![lost, late, wait],
        ["async", _] => vec![outdated, lost, late, blocked, wait],
        _ => vec![outdated, copies, blocked],
    })
}

fn reads(change: &Change<'_>) -> Effects {
    let ana = |it: &Design| it.early_reload("Ana");
    let own = effect(
        ("own-change", ANA_RELOADS),
        change,
        ana,
        Figure::guarantee_broken(OWN_WRITES),
        tell_page,
    )
    .better("Once Ana sees “Saved”, a lagging follower **cannot show her the old address**.")
    .worse("Ana can save a new address, reload, and **see the old one**.")
    .spoiling_parts(&["ana-moves", "saved"]);
    let outdated = ben_reloads(change, BEN_RELOADS)
        .better("Unless the leader fails, Ben **sees a saved address at once**, whatever the lag.");
    let twice = "Ana saves. Ben reloads the page twice, while a follower lags.";
    let figure = Figure::guarantee_broken(MONOTONIC);
    let back = effect(("goes-back", twice), change, Design::two_reloads, figure, tell_second_page)
        .better("A lagging follower **cannot take Ben back** to an older address.")
        .worse("Ben can see the new address, reload, and **see the old one again**.");
    let (title, figure) = (("leader-down", LEADER_CRASHES), share("timeouts"));
    let down = effect(title, change, Design::crashed_leader, figure, tell_reload)
        .better("Followers share the reloads, and can answer **while the leader is down**.")
        .worse("The leader answers every reload, so **no page loads while it is down**.");
    let held = |title, script: fn(&Design) -> String| {
        let figure = Figure::facts("holds-read", FigureUnit::Number);
        effect(("held", title), change, script, figure, tell_reload)
            .better("A reload **never waits** for a follower to catch up.")
            .worse("A reload **may have to wait** until its follower has caught up.")
    };
    let [first, second] = [held(ANA_RELOADS, ana), held(twice, Design::two_reloads)];
    Effects::of(match change.choice_keywords("reads") {
        ["any", "leader"] => vec![outdated, back, down],
        ["leader", "any"] => vec![own, back, down],
        _ if change.either_side_is("reads", "any") => vec![own, first, back, second],
        _ => vec![outdated, down, second],
    })
}

fn lag(change: &Change<'_>) -> Effects {
    let (low, high) = change.range("lag");
    let between = low.midpoint(high).unsigned_abs();
    let [before, now] =
        change.numeric_values("lag").map(|it| FigureUnit::Millis.text(Some(it as f64 / 1e3)));
    // The timeout may move with the lag, so a run alone does not tell the direction.
    let say = |effect: Effect, [less, more]: [&str; 2]| {
        let text = |result| format!("Followers lag **{now}**, not {before}, so {result}.");
        if change.is_raised("lag") { effect.worse(text(more)) } else { effect.better(text(less)) }
    };
    let script = |it: &Design| save("", &it.reload(SAVE + between, "Ben"));
    let title = ("outdated", "Ana saves, and Ben reloads at a follower a moment later.");
    let outdated = say(
        effect(title, change, script, share("stale"), tell_page).spoiling_parts(&["ana-moves"]),
        ["Ben sees a new address sooner", "Ben sees an old address for longer"],
    );
    let script = |it: &Design| it.lost_leader(between);
    let lost = say(
        effect(("lost", LEADER_LOST), change, script, share("lost_writes"), tell_loss),
        ["a failover loses fewer saved changes", "a failover loses more saved changes"],
    );
    let wait = say(save_wait(change), ["Ana sees “Saved” sooner", "Ana waits longer for “Saved”"]);
    let tell = |run: &Played<'_>| {
        let event = run.first_with_fact("applies").unwrap_or(run.end());
        Outcome::new(event, "copied", format!("A follower has the address after {}.", run.text()))
    };
    let copied = say(
        effect(
            ("copied", SAVES),
            change,
            |_| save("", ""),
            Figure::from_trace_fn(copy_time, FigureUnit::Millis),
            tell,
        ),
        ["they get Ana’s address sooner", "they get Ana’s address later"],
    );
    let is_async = Design::of(change.now).acks == 0;
    Effects::of(if is_async { vec![outdated, lost, copied] } else { vec![wait, copied] })
}

/// Returns the number of followers that have the change when Ana sees “Saved”.
fn copies(trace: &Trace) -> Option<f64> {
    let confirmed = (0..=trace.last()).find(|event| has_fact(trace, *event, "confirmed"))?;
    Some((0..confirmed).filter(|event| has_fact(trace, *event, "applies")).count() as f64)
}

/// Returns the milliseconds from the latest request to `event`.
fn since_request(trace: &Trace, event: u32) -> Option<f64> {
    let request = (0..=event).rfind(|at| trace.record(*at).kind == RecordKind::Command)?;
    Some(trace.record(event).time.since(trace.record(request).time).as_ms())
}

fn copy_time(trace: &Trace) -> Option<f64> {
    since_request(trace, (0..=trace.last()).find(|event| has_fact(trace, *event, "applies"))?)
}

fn wait(run: &Played<'_>, event: u32) -> String {
    FigureUnit::Millis.text(since_request(run.trace, event))
}

fn tell_copies(run: &Played<'_>) -> Outcome {
    let Some(saved) = run.first_with_fact("confirmed") else { return tell_save(run) };
    let when = format!("Ana sees “Saved” when {} her address.", run.text());
    let is_loss = |event: &u32| run.trace.record(*event).kind == RecordKind::Lost;
    match (saved..=run.end()).find(is_loss) {
        Some(loss) => Outcome::new(loss, "missed", format!("{when} The slow one never gets it.")),
        None => {
            let cut = run.trace.fault_intervals.first().map_or(saved, |it| it.start_event);
            Outcome::new(cut.max(saved), "copied", format!("{when} The cut loses nothing."))
        }
    }
}

fn tell_save(run: &Played<'_>) -> Outcome {
    if let Some(event) = run.first_with_fact("confirmed") {
        return Outcome::new(
            event,
            "saved",
            format!("Ana sees “Saved” after {}.", wait(run, event)),
        );
    }
    let event = run.first_with_fact("save-times-out").unwrap_or(run.end());
    Outcome::new(event, "no answer", "Ana’s save times out without an answer.")
}

fn tell_loss(run: &Played<'_>) -> Outcome {
    let shown = run.first_with_fact("shown").or(run.first_with_fact("leads")).unwrap_or(run.end());
    if run.metric("lost_writes") > Some(0.0) {
        Outcome::new(shown, "lost", "Ana saw “Saved”, but her change is lost.")
    } else if run.first_with_fact("confirmed").is_some() {
        Outcome::new(shown, "kept", "The new leader has Ana’s change.")
    } else {
        let event = run.first_with_fact("save-times-out").unwrap_or(shown);
        Outcome::new(event, "no answer", "Ana never sees “Saved”, so she knows to try again.")
    }
}

/// Says how long the last reload takes.
fn tell_reload(run: &Played<'_>) -> Outcome {
    match (run.first_with_fact("reload-times-out"), run.last_with_fact("shown")) {
        (None, Some(event)) => {
            Outcome::new(event, "loads", format!("The page loads after {}.", wait(run, event)))
        }
        (event, _) => Outcome::new(
            event.unwrap_or(run.end()),
            "no page",
            "The reload times out without a page.",
        ),
    }
}

fn tell_page(run: &Played<'_>) -> Outcome {
    let is_saved = run
        .first_with_fact("confirmed")
        .is_some_and(|event| Some(event) < run.first_with_fact("reloads"));
    match run.first_with_fact("shown") {
        Some(event) if run.metric("stale") > Some(0.0) => {
            Outcome::new(event, "outdated", "The page shows Oak St, although Elm St is saved.")
        }
        Some(event) if is_saved => Outcome::new(event, "up to date", "The page shows Elm St."),
        Some(event) => Outcome::new(event, "not saved", "Ana has not been told “Saved”."),
        None => tell_reload(run),
    }
}

fn tell_second_page(run: &Played<'_>) -> Outcome {
    if let Some(event) = run.violation_event(MONOTONIC) {
        return Outcome::new(event, "goes back", "Ben saw Elm St, and now sees Oak St again.");
    }
    Outcome { text: "Ben’s page never goes back in time.".to_string(), ..tell_reload(run) }
}

const RUNS: u32 = 300;
const LAGS: &[(&str, &str)] = &[("50ms", "50 ms"), ("200ms", "200 ms"), ("1s", "1 s")];
const JITTERS: &[(&str, &str)] =
    &[("constant", "None"), ("uniform", "Low (uniform)"), ("exponential", "High (exponential)")];

fn picture(columns: fn(&Values) -> Vec<Column>, assumes: &str) -> Picture {
    Picture::new(columns, format!("{assumes} Users wait 10 lags for an answer, and at least 2 s."))
        .with_assumption("latency", "Jitter", JITTERS)
}

/// Declares the share of the runs of `query` in which `metric` counts a failure.
fn failures(
    (id, label): (&'static str, &'static str),
    (query, runs): (String, u32),
    metric: &'static str,
    title: &str,
    tell: OutcomeFn,
) -> Column {
    Column::new(id, label, query, runs, share(metric)).with_failure_demo(
        |count| count > 0.0,
        title,
        tell,
    )
}

fn wait_column(design: &Design) -> Column {
    Column::new("wait", "A save waits", design.patient(&save("", "")), RUNS, save_latency())
}

/// Returns the time after the click on Save in which a change is usually still on its way.
fn window(design: &Design) -> Span {
    Span(2 * design.lag)
}

/// The leader is lost within `window` after it has sent the change.
fn loss_column(design: &Design, window: Span) -> Column {
    let runs = (design.patient(&design.lost_leader(0)), RUNS);
    let label = ("lost", "Saved, then lost in a failover");
    // The cut, the crash, the failover and the reload move together.
    let column = failures(label, runs, "lost_writes", LEADER_LOST, tell_loss);
    column.spread_over(window, 4).possible_if(design.acks == 0)
}

/// Declares the share of outdated pages if `user` reloads within `window` after Ana clicks Save.
fn outdated_column(
    label: (&'static str, &'static str),
    values: &Values,
    user: &str,
    window: Span,
) -> Column {
    let it = Design::of(values);
    let runs = (it.patient(&save("", &it.reload(SAVE, user))), RUNS);
    let title = if user == "Ana" { ANA_RELOADS } else { BEN_RELOADS };
    let is_protected = match values.get("reads") {
        Value::Choice("any") => false,
        Value::Choice("session") => user == "Ana",
        _ => true,
    };
    let column = failures(label, runs, "stale", title, tell_page).spread_over(window, 1);
    column.possible_if(it.acks < it.followers && !is_protected)
}

fn replication_rows(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let it = Design::of(values);
        let blocked = (it.patient(&format!("latency=constant&{}", it.crashed_follower())), 1);
        let label = ("blocked", "Saves failing with a follower down");
        vec![
            loss_column(&it, window(&it)),
            outdated_column(("behind", "Outdated reloads"), values, "Ben", window(&it)),
            wait_column(&it),
            failures(label, blocked, "timeouts", FOLLOWER_CRASHES, tell_save),
        ]
    };
    let assumes = "a failover, or a reload at a follower, at any moment within 2 average lags of \
                   a save.";
    picture(columns, assumes).base_query("reads=any").with_assumption("lag", "Average lag", LAGS)
}

fn read_rows(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let it = Design::of(values);
        let ana = outdated_column(("ana", "Outdated for Ana"), values, "Ana", window(&it));
        let figure = Figure::metric("reload_latency_ms", FigureUnit::Millis);
        let wait = Column::new("reload", "Ana’s reload waits", &ana.queries[0], RUNS, figure);
        let (label, down) = (("down", "No page with the leader down"), it.crashed_leader());
        vec![
            ana,
            outdated_column(("ben", "Outdated for Ben"), values, "Ben", window(&it)),
            wait.spread_over(window(&it), 1),
            failures(label, (it.patient(&down), 1), "timeouts", LEADER_CRASHES, tell_reload),
        ]
    };
    let assumes = "a reload at any moment within 2 average lags after Ana clicks Save.";
    picture(columns, assumes).with_assumption("lag", "Average lag", LAGS)
}

/// The second curve is the lost saves if no save waits for a follower, and otherwise that wait.
fn lag_curves(values: &Values) -> Picture {
    const WINDOW: Span = Span::seconds(1);
    let columns = |values: &Values| {
        let it = Design::of(values);
        vec![
            outdated_column(("ben", "Outdated for Ben"), values, "Ben", WINDOW),
            if it.acks == 0 { loss_column(&it, WINDOW) } else { wait_column(&it) },
        ]
    };
    let failure = if Design::of(values).acks == 0 { ", or the leader fails," } else { "" };
    let assumes =
        format!("that Ben reloads{failure} at any moment within 1 s after Ana clicks Save.");
    picture(columns, &assumes).setting_values("10ms 100ms 200ms 300ms 400ms 500ms 1s 2s 5s")
}
