//! The trade-offs of each setting: the sentences of the card, the runs that demonstrate them, and
//! the pictures of **All values**.
//!
//! How evenly one ring spreads its carts is partly luck. So the direction of such an effect comes
//! from the settings, and its runs use a typical seed.

use crate::engine::algorithm::{Line, RULES};
use lesson::algorithm::off;
use lesson::kit::names::letter;
use lesson::kit::trade_offs::{
    BadEvent, Change, Column, Effect, Effects, Figure, FigureSource, FigureUnit, Outcome, Picture,
    Played, Setting, TradeOffs, has_fact,
};
use lesson::run::Trace;
use lesson::{Value, Values};

pub(crate) const TRADE_OFFS: TradeOffs = TradeOffs {
    settings: &[
        Setting::new("vnodes", vnodes, vnodes_picture),
        Setting::new("placement", placement, placement_picture),
        Setting::new("nodes", nodes, nodes_picture),
    ],
    happenings: &[BadEvent {
        occurs_at: |trace, event| has_fact(trace, event, "gives-up"),
        occurred_text: "a request gets no answer",
        absent_text: "no request times out",
    }],
};

/// For 2 to 7 nodes, seeds whose fullest node stays near the mean at every number of virtual nodes.
/// For each step that is not [small](is_small_step), and for mod N, one of them moves as the mean.
const TYPICAL_SEEDS: [&[u32]; 6] = [
    &[3755, 4850, 7122, 6886],
    &[318, 4425, 6446, 2069],
    &[582, 7724, 6590, 4080, 7182],
    &[3084, 7608, 6385, 4170, 8903],
    &[1717, 4608, 1109, 3226],
    &[3507, 7045, 3292, 8615],
];
/// A seed whose fullest node shrinks with each added node, at every number of virtual nodes.
const SEED_FOR_NODES: u32 = 193_742;

const QUIET: &str = "traffic=0&skip=all&latency=constant";
const SPREAD: &str = "1,000 carts get typical random hashes, and Ana views hers.";
const RUNS: u32 = 80;

fn typical_seeds(values: &Values) -> &'static [u32] {
    TYPICAL_SEEDS[values.count("nodes") as usize - 2]
}

/// Whether the mean imbalance, which shrinks like 1/√V, barely changes from `low` to `high`.
fn is_small_step((low, high): (i64, i64)) -> bool {
    576 * (high - low).pow(2) < high.pow(2) * low
}

fn many_carts() -> String {
    format!("carts=1000&{QUIET}")
}

fn view(seed: u32) -> String {
    format!("seed={seed}&{}&do=100ms.view.R.2", many_carts())
}

fn join(values: &Values) -> String {
    format!("do=100ms.join.K.{}", letter(values.count("nodes") as u16))
}

fn fullest() -> Figure {
    Figure::metric("fullest", FigureUnit::Number)
}

fn moved() -> Figure {
    Figure::metric("moved_percent", FigureUnit::Share).scaled_by(0.01)
}

fn ring_points() -> Figure {
    Figure::metric("virtual_nodes", FigureUnit::Number)
}

/// Declares how full the fullest node is. Only the direction that the settings call for has a
/// sentence, so the luck of one seed is never claimed.
fn spread(seed: u32, better: Option<&str>, worse: Option<&str>) -> Effect {
    let effect = Effect::new("spread", SPREAD, view(seed), fullest(), |run| {
        let (most, fair) = (run.text(), (1_000.0 / f64::from(run.values.count("nodes"))).round());
        let text = format!("The fullest node holds {most} carts; a fair share is {fair}.");
        Outcome::new(run.end(), format!("{most} carts"), text)
    });
    Effect {
        text_if_better: better.map(String::from),
        text_if_worse: worse.map(String::from),
        ..effect
    }
}

/// Says that carts spread more or less evenly, which the learner's one ring need not show.
fn on_average(how: &str, values: &Values) -> String {
    let carts = FigureUnit::Count("cart", "carts").text(Some(values.count("carts").into()));
    format!(
        "On average, carts **spread {how} evenly**, but with {carts}, chance can outweigh that."
    )
}

fn fullest_column() -> Column {
    Column::new("fullest", "Carts on the fullest node", many_carts(), RUNS, fullest())
}

fn vnodes(change: &Change<'_>) -> Effects {
    let (is_raised, seeds) = (change.is_raised("vnodes"), typical_seeds(change.now));
    let title = "Each node gets its points on the ring, and Ana views the only cart.";
    let query = format!("carts=1&hashes=random&{QUIET}&do=100ms.view.R.1");
    let points = Effect::new("points", title, query, ring_points(), |run| {
        let (all, each) = (run.text(), run.values.count("vnodes"));
        let text = format!("The ring has {all} points, {each} for each node.");
        Outcome::new(run.end(), format!("{all} points"), text)
    });
    let mut all =
        vec![points.either("Servers store and search **{now} ring points**, not {before}.")];
    if is_small_step(change.range("vnodes")) {
        let little =
            |how| format!("Very little: on average, carts spread **slightly {how} evenly**.");
        let all = Effects::of(all);
        return if is_raised { all.or_gain(little("more")) } else { all.or_price(little("less")) };
    }
    let how = if is_raised { "more" } else { "less" };
    let text = on_average(how, change.now);
    let text = Some(text.as_str());
    let (better, worse) = if is_raised { (text, None) } else { (None, text) };
    all.extend(seeds.iter().map(|seed| spread(*seed, better, worse)));
    Effects::of(all)
}

fn vnodes_picture(values: &Values) -> Picture {
    let columns = |_: &Values| {
        let label = "Ring points that servers store and search";
        vec![fullest_column(), Column::new("points", label, many_carts(), 1, ring_points())]
    };
    let nodes = values.count("nodes");
    let fair = (1_000.0 / f64::from(nodes)).round();
    let assumes =
        format!("your {nodes} nodes and 1,000 carts with random hashes. A fair share is {fair}.");
    Picture::new(columns, assumes)
        .setting_values("1 2 4 8 16 32 64 128 256")
        .need(
            "Roughly even, with a small ring",
            "vnodes=16",
            "On average, this removes most of the imbalance that 1 point per node has.",
        )
        .need(
            "Nearly equal shares",
            "vnodes=128",
            "The fullest node comes close to a fair share, and more points add little.",
        )
}

fn tell_moved(run: &Played<'_>) -> Outcome {
    let text = format!("{} of the carts have moved to another node.", run.text());
    Outcome::new(
        run.last_with_fact("move-done").unwrap_or(run.end()),
        format!("{} moved", run.text()),
        text,
    )
}

fn placement(change: &Change<'_>) -> Effects {
    let (values, is_mod) = (change.now, change.choice_keywords("placement")[1] == "mod");
    let seeds = typical_seeds(values);
    let is_story =
        |it: &&Values| it.get("hashes") == Value::Choice("story") && it.count("carts") == 12;
    let (carts, query) = if [change.before, change.now].iter().all(is_story) {
        ("12", QUIET.to_string())
    } else {
        ("1,000", format!("seed={}&{}", seeds[0], many_carts()))
    };
    let (old, all) = (values.count("nodes"), values.count("nodes") + 1);
    let query = format!("{query}&{}", join(values));
    let title = format!("The nodes hold {carts} carts, and one more node joins.");
    let moves = Effect::new("moves", title, query, moved(), tell_moved)
        .better(format!("On average, a join moves **only 1 in {all} carts**, not {old} in {all}."))
        .worse(format!("On average, a join moves **{old} in {all} carts**, not 1 in {all}."))
        .spoiling_parts(&["finds-her-cart", "view", "routed"]);
    let even = "Many carts **spread almost evenly**, without a ring or virtual nodes.";
    let uneven = on_average("less", values);
    let (better, worse) = if is_mod { (Some(even), None) } else { (None, Some(&*uneven)) };
    let spreads = seeds.iter().map(|seed| spread(*seed, better, worse));
    let effects = Effects::of([moves].into_iter().chain(spreads));
    if !off::<Line>(&RULES, values).intersects(Line::HandOff.into()) {
        return effects;
    }
    // No cart moves, but the placement still decides how many get an owner that lacks them.
    let join = "On average, a join changes the owner of";
    if is_mod {
        effects.or_price(format!("{join} **{old} in {all} carts**, not 1 in {all}."))
    } else {
        effects.or_gain(format!("{join} **only 1 in {all} carts**, not {old} in {all}."))
    }
}

fn placement_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let query = format!("{}&{}", many_carts(), join(values));
        vec![
            fullest_column(),
            Column::new("moves", "Moved when a node joins", query, RUNS, moved()),
        ]
    };
    Picture::new(columns, "your nodes and virtual nodes, and 1,000 carts with random hashes.")
}

/// Returns how many nodes the first change of the map waits for. The app server is told as well.
fn awaited(trace: &Trace) -> Option<f64> {
    let event = (0..=trace.last()).find(|event| has_fact(trace, *event, "new-map"))?;
    Some(trace.record(event).sent.len() as f64 - 1.0)
}

fn nodes(change: &Change<'_>) -> Effects {
    let (better, worse) = if change.is_raised("nodes") {
        (Some("On average, each node **holds fewer carts** and serves fewer shoppers."), None)
    } else {
        (None, Some("On average, each node **holds more carts** and serves more shoppers."))
    };
    let figure = Figure::from_trace_fn(awaited, FigureUnit::Number);
    let waits = Effect::new("waits", "One more node joins.", "", figure, |run| {
        let event = run.first_with_fact("new-map").unwrap_or(run.end());
        let text = format!("The coordinator waits for {} nodes to report Done.", run.text());
        Outcome::new(event, format!("{} nodes", run.text()), text)
    });
    Effects::of([
        spread(SEED_FOR_NODES, better, worse),
        waits
            .queries_per_side([change.before, change.now].map(|it| format!("{QUIET}&{}", join(it))))
            .either(
                "A join **waits for {now} nodes**, not {before}; any crash among them stalls it.",
            ),
    ])
}

fn nodes_picture(_: &Values) -> Picture {
    let columns = |values: &Values| {
        let query = format!("carts=100&{QUIET}&{}", join(values));
        let sent = Figure::new(FigureSource::Messages, FigureUnit::Number);
        let messages = Column::new("messages", "Messages for a join", query, 20, sent);
        vec![fullest_column(), messages]
    };
    Picture::new(columns, "your placement and random hashes, with 1,000 carts, or 100 for a join.")
}
