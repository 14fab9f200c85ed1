//! The trade-offs of each setting: the sentences of the card, the runs that demonstrate them, and
//! the pictures of **All values**. The runs replace gossip with syncs at fixed times, so that
//! nothing in them is random.

use crate::VectorClocks;
use crate::checks::guarantees::{COMPLETE, NO_MORE};
use crate::checks::history::expected_likes;
use crate::settings::USERS;
use lesson::kit::trade_offs::{
    BadEvent, Change, Column, Effect, Effects, Figure, FigureSource, FigureUnit, Outcome, Picture,
    Played, Setting, TradeOffs, first_breaks_at,
};
use lesson::run::Trace;
use lesson::{Shot, Value, Values, pluralize};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("merge", merge, merge_picture),
        Setting::new("servers", servers, servers_picture),
        Setting::new("users", users, users_picture).as_environmental(),
    ],
    happenings: &[
        BadEvent {
            occurs_at: loses_a_like,
            occurred_text: "a like is lost",
            absent_text: "no like is lost",
        },
        BadEvent {
            occurs_at: |trace, event| first_breaks_at(trace, event, NO_MORE),
            occurred_text: "a like is counted twice",
            absent_text: "no like is counted twice",
        },
    ],
};

const LIKES: FigureUnit = FigureUnit::Count("like", "likes");
const AT_ONCE: &str = "Users B and C like the post on different servers, which then sync.";
const DOUBLE_CLICK: &str = "User B clicks Like twice, and the servers sync.";

/// Whether this is the first event after which a server has heard of every like, and shows too few.
fn loses_a_like(trace: &Trace, event: u32) -> bool {
    let shows_too_few = |settings: &VectorClocks, shot: &Shot<'_, VectorClocks>| {
        let expected = expected_likes(settings, shot.world);
        let given = shot.world.history().given();
        let mut posts = shot.world.nodes().map(|(_, node)| &node.feed.post);
        posts.any(|post| post.clock.counts().covers(given) && post.likes.count() < expected)
    };
    first_breaks_at(trace, event, COMPLETE) && trace.with_shot(event, shows_too_few) == Some(true)
}

/// Returns the query that plays `rounds`. Each begins when the messages of the last have arrived.
fn script(values: &Values, rounds: impl IntoIterator<Item = Vec<String>>) -> String {
    let gap = (2 * values.span("delay").0).div_ceil(1_000).max(10);
    let timed = (1..).zip(rounds).flat_map(|(round, interventions)| {
        interventions
            .into_iter()
            .map(move |intervention| format!("{}ms.{intervention}", round * gap))
    });
    format!("skip=all&latency=constant&gossip=off&do={}", timed.collect::<Vec<_>>().join("~"))
}

/// Returns a round for the sync of each of `servers`.
fn syncs(servers: impl Iterator<Item = u32>) -> impl Iterator<Item = Vec<String>> {
    servers.map(|server| vec![format!("sync.S{server}")])
}

/// Returns the syncs that take the likes of the first `sources` servers to all others.
fn spread(values: &Values, sources: u32) -> impl Iterator<Item = Vec<String>> + use<> {
    let is_full = values.get("topology") == Value::Choice("full");
    syncs(1..=if is_full { sources } else { sources.max(values.count("servers") - 1) })
}

fn two_likes(values: &Values) -> String {
    // Each like has a time of its own, so that one of them is clearly the later.
    let likes = ["like.S1.B", "like.S2.C"].map(|like| vec![like.to_string()]);
    script(values, likes.into_iter().chain(spread(values, 2)))
}

fn double_click(values: &Values) -> String {
    script(values, [vec!["double.S1.B".to_string()]].into_iter().chain(spread(values, 1)))
}

/// All `users` but the author like the post, and then each server syncs once.
fn full_round(values: &Values, users: u32) -> String {
    let servers = values.count("servers");
    let like = |(index, user)| format!("like.S{}.{user}", index % servers + 1);
    let likes = (0_u32..).zip(&USERS[1..users as usize]).map(like).collect();
    format!("users={users}&{}", script(values, [likes].into_iter().chain(syncs(1..=servers))))
}

/// A like spreads, and then the first `count` servers crash.
fn crashes(values: &Values, count: u32) -> String {
    let crashes = (1..=count).map(|server| format!("crash.S{server}")).collect();
    let like = [vec!["like.S1.B".to_string()]];
    script(values, like.into_iter().chain(spread(values, 1)).chain([crashes]))
}

fn bytes() -> Figure {
    Figure::new(FigureSource::Bytes, FigureUnit::Number)
}

fn messages() -> Figure {
    Figure::new(FigureSource::Messages, FigureUnit::Number)
}

fn likes_shown() -> Figure {
    Figure::metric("likes_most", LIKES)
}

/// Ends a run of [`two_likes`].
fn tell_count(run: &Played<'_>) -> Outcome {
    let [least, most] = ["likes_least", "likes_most"].map(|name| run.metric(name).unwrap_or(0.0));
    let shown = LIKES.text(Some(if most > 2.0 { most } else { least }));
    let text = if most > 2.0 {
        format!("A server shows {shown}, but users gave only 2.")
    } else if least < 2.0 {
        format!("A server shows {shown}, but users gave 2.")
    } else {
        "Every server shows both likes.".to_string()
    };
    Outcome::new(run.end(), shown, text)
}

fn tell_double(run: &Played<'_>) -> Outcome {
    Outcome::new(run.end(), run.text(), format!("User B alone counts as {}.", run.text()))
}

fn tell_bytes(run: &Played<'_>) -> Outcome {
    let content = match run.values.get("merge") {
        Value::Choice("per-slot-max") => "one count per server",
        Value::Choice("set-of-users") => "the users’ names",
        Value::Choice("last-writer-wins") => "a total and its time",
        _ => "one total",
    };
    let size = format!("{} bytes", run.text());
    Outcome::new(run.end(), &size, format!("Sending {content} takes {size}."))
}

fn merge(change: &Change<'_>) -> Effects {
    let (values, mut all) = (change.now, Vec::new());
    if change.either_side_is("merge", "last-writer-wins") {
        let figure = Figure::metric("likes_lost", LIKES);
        let lost = Effect::new("lost", AT_ONCE, two_likes(values), figure, tell_count)
            .better("**No like is lost** when two users click at once on different servers.")
            .worse("When two users click at once on different servers, **one like is lost**.");
        all.push(lost.spoiling_parts(&["two-likes", "merge"]));
    }
    let title = "Seven users like the post, and each server syncs once.";
    let size = Effect::new("size", title, full_round(values, 8), bytes(), tell_bytes);
    if change.either_side_is("merge", "add") {
        // Adding totals miscounts, so its smaller messages are no gain.
        let shown = Figure::metric("likes_most", FigureUnit::Number);
        let twice = Effect::new("twice", AT_ONCE, two_likes(values), shown, tell_count)
            .better(
                "Syncs **no longer count a like again**; before, 2 likes could show as {before}.",
            )
            .worse("Syncs **count the same like again**, so 2 likes can show as {now}.");
        all.push(twice.spoiling_parts(&["two-more", "merge", "again"]));
    } else if change.either_side_is("merge", "set-of-users") {
        let query = double_click(values);
        all.extend([
            Effect::new("double", DOUBLE_CLICK, query, likes_shown(), tell_double)
                .better("A user who clicks Like twice **counts once**, not twice.")
                .worse("A user who clicks Like twice **counts twice**, not once."),
            size.better(
                "Without users’ names, syncing 7 likes takes **{now} bytes**, not {before}.",
            )
            .worse("With users’ names, syncing 7 likes takes **{now} bytes**, not {before}."),
        ]);
    } else {
        all.push(size.either("Syncing 7 likes takes **{now} bytes**, not {before}."));
    }
    let kept = change.choice_keywords("merge").map(|word| match word {
        "per-slot-max" => Some("the sum of the entries"),
        "set-of-users" => Some("a list of users’ names"),
        _ => None,
    });
    // Every rule keeps the vector, because a server merges only a copy that has something new.
    let is_timed = change.either_side_is("merge", "last-writer-wins");
    let total = if is_timed { "one timestamped total" } else { "one total" };
    match kept {
        [Some(was), None] => Effects::of(all)
            .or_gain(format!(
                "Only simplicity: the count is **{total}** beside the vector, not {was}."
            ))
            .spoiler_free(),
        [None, Some(is)] => Effects::of(all)
            .or_price(format!(
                "Only bookkeeping: the count is **{is}**, not {total} beside the vector."
            ))
            .spoiler_free(),
        _ => Effects::of(all),
    }
}

fn merge_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let wrong = |id, label, metric| {
            let figure = Figure::metric(metric, FigureUnit::Number);
            let column = Column::new(id, label, two_likes(values), 1, figure);
            column.with_failure_demo(|likes| likes > 0.0, AT_ONCE, tell_count)
        };
        vec![
            wrong("lost", "Likes lost", "likes_lost"),
            wrong("twice", "Likes too many", "likes_twice"),
            Column::new("double", "A double click gives", double_click(values), 1, likes_shown())
                .with_failure_demo(|likes| likes > 1.0, DOUBLE_CLICK, tell_double),
            Column::new("size", "Syncing 7 likes", full_round(values, 8), 1, Figure::bytes()),
        ]
    };
    let assumes = "your servers, with syncs instead of gossip. For the first two columns, two \
                   users click at once on different servers. A total with its timestamp takes 28 \
                   bytes, and a count per server takes 12 for each server.";
    Picture::new(columns, assumes)
        .need(
            "Count every click, cheaply",
            "merge=per-slot-max",
            "A merge loses and repeats nothing, and messages carry no names.",
        )
        .need(
            "Count each user once",
            "merge=set-of-users",
            "A second click adds nothing, but messages grow with the users.",
        )
}

fn servers(change: &Change<'_>) -> Effects {
    let ([before, now], sides) = (change.numeric_values("servers"), [change.before, change.now]);
    let down = before.min(now);
    let title = format!("A like spreads, and then {down} servers crash.");
    let online = Effect::new("online", title, "", likes_shown().more_is_better(), |run| {
        let (mark, text) = match run.figure_value() {
            Some(_) => ("online", "A server is still up and shows the like."),
            None => ("offline", "Every server is down, so users cannot see the post."),
        };
        Outcome::new(run.end(), mark, text)
    });
    let title = "User B likes the post, and each server syncs once.";
    let sent = Effect::new("messages", title, "", messages(), |run| {
        let (servers, sent) = (run.values.count("servers"), format!("{} messages", run.text()));
        Outcome::new(run.end(), &sent, format!("{servers} servers send {sent}."))
    });
    let sizes = format!(
        "{now} entries, not {before}. Syncing all servers takes {{now}} messages, not {{before}}."
    );
    Effects::of([
        online
            .queries_per_side(sides.map(|values| crashes(values, down as u32)))
            .better(format!(
                "The post goes offline only after **{now} servers crash**, not {down}."
            ))
            .worse(format!("The post goes offline once **{now} servers crash**, not {before}.")),
        sent.queries_per_side(sides.map(|values| full_round(values, 2)))
            .better(format!("**Shorter vectors**: {sizes}"))
            .worse(format!("**Longer vectors**: {sizes}")),
    ])
}

fn servers_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let series = (1..=values.count("servers")).map(|count| crashes(values, count)).collect();
        let figure = Figure::metric("likes_most", FigureUnit::Number);
        let label = "Messages when every server syncs once";
        vec![
            Column::new("online", "Crashed servers that the post survives", "", 1, figure)
                .passing_streak(series, |likes| likes > 0.0),
            Column::new("messages", label, full_round(values, 2), 1, messages()),
        ]
    };
    Picture::new(columns, "your topology, and one like that reaches every server before a crash.")
}

fn users(change: &Change<'_>) -> Effects {
    let title = "Every user but the author likes the post, and each server syncs once.";
    let effect = if change.either_side_is("merge", "set-of-users") {
        Effect::new("size", title, "", bytes(), tell_bytes)
            .either("With users’ names, syncing all likes takes **{now} bytes**, not {before}.")
    } else {
        let figure = Figure::metric("likes_given", FigureUnit::Count("user", "users"));
        Effect::new("likers", title, "", figure, |run| {
            let likes = pluralize(run.values.count("users") - 1, "like");
            let entries = run.values.count("servers");
            Outcome::new(run.end(), &likes, format!("{entries} vector entries count {likes}."))
        })
        .worse("**{now}** can like the post, not {before}; the vector does not get longer.")
        .better("**{now}** can like the post, not {before}; the vector does not get shorter.")
    };
    let queries = [change.before, change.now].map(|it| full_round(it, it.count("users")));
    Effects::of([effect.queries_per_side(queries)])
}

fn users_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let query = full_round(values, values.count("users"));
        vec![
            Column::new("likes", "Likes given", &query, 1, Figure::metric("likes_given", LIKES)),
            Column::new("size", "Bytes to sync them", query, 1, bytes()),
        ]
    };
    let assumes = "your merge rule. Every user but the author likes the post, and each server \
                   syncs once.";
    Picture::new(columns, assumes)
}
