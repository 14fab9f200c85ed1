//! The pictures of **All values**: one grid for R and W, and two curves for N.

use super::outage::with_outage;
use super::{CALM, CRASHES, Design, READ, Request, START, WRITE, count, tell_chart, tell_request};
use lesson::Values;
use lesson::kit::trade_offs::{Column, Figure, FigureUnit, Picture, Statistic};

const PROBE: &str = "workload=probe&writes=1&after=0&latency=exponential";
const DELAYS: &[(&str, &str)] =
    &[("1ms", "1 ms"), ("5ms", "5 ms"), ("20ms", "20 ms"), ("100ms", "100 ms")];
const JITTERS: &[(&str, &str)] =
    &[("constant", "None"), ("uniform", "Low (uniform)"), ("exponential", "High (exponential)")];

pub(super) fn grid(values: &Values) -> Picture {
    let design @ Design { n, .. } = Design::of(values);
    let mut assumes = format!(
        "your {} and a read right after each confirmed write. A wait is the median, and the \
         timeout is 20 × the delay.",
        count(super::CLINICS, n)
    );
    if values.is_on("write_back") {
        assumes.push_str(" Waits and crashes are for R\u{a0}=\u{a0}W.");
    }
    let start = if design.is_strict() { "None above the line, where" } else { "Above the line," };
    let picture = with_network(Picture::new(grid_columns, assumes).base_query(PROBE))
        .setting_values("1 2 3 4 5 6 7 8 9")
        .with_grid_axes("r", "w")
        .with_grid_boundary(
            |it| it.number("r") + it.number("w") > it.number("n"),
            format!("{start} R\u{a0}+\u{a0}W\u{a0}>\u{a0}{n}"),
        );
    with_outage(with_needs(picture, design, 0))
}

fn with_network(picture: Picture) -> Picture {
    picture
        .with_assumption("delay", "Mean delay", DELAYS)
        .with_assumption("latency", "Jitter", JITTERS)
}

/// Adds the needs whose requests succeed while `down` clinics are down.
pub(super) fn with_needs(mut picture: Picture, design: Design, down: u16) -> Picture {
    let (n, majority) = (design.n, design.n / 2 + 1);
    let may_be_down = |spare: u16| match spare {
        _ if !design.asks_all => "Every read asks a clinic with the confirmed write.".to_string(),
        0 => "A write needs every clinic.".to_string(),
        1 => "One clinic may be down.".to_string(),
        _ => format!("Up to {spare} clinics may be down."),
    };
    let r = (down + 1).max(if n > 3 { 2 } else { 1 });
    if 2 * r <= n && design.is_strict() {
        let title = "Mostly reads, never misses a confirmed write";
        picture = picture.need(title, format!("r={r}&w={}", n + 1 - r), may_be_down(r - 1));
    }
    if n > 2 && majority + down <= n && design.is_strict() && design.asks_all {
        let title = "Survives the most crashes, never misses a confirmed write";
        let mut reason = may_be_down(n - majority);
        if design.written_back == 0 {
            reason += " Without Write-back, an unconfirmed write can appear and vanish again.";
        }
        picture = picture.need(title, format!("r={majority}&w={majority}"), reason);
    }
    if n > 1 {
        picture =
            picture.need("Fastest, even if outdated", "r=1&w=1", "The first reply is enough.");
    }
    picture
}

pub(super) fn grid_columns(values: &Values) -> Vec<Column> {
    let (design, outdated) = (Design::of(values), outdated(values));
    let wait = |id, label, request: &Request, percent| {
        Column::new(id, label, timeout(&design), outdated.runs, request.wait())
            .statistic(Statistic::Percentile(percent))
    };
    let along = [
        wait("write_wait", "A write waits", &WRITE, 50).depending_only_on("w"),
        wait("write_tail", "99th percentile", &WRITE, 99).depending_only_on("w"),
        survived("write_crashes", "A write survives", &design, &WRITE).depending_only_on("w"),
        wait("read_wait", "A read waits", &READ, 50).depending_only_on("r"),
        wait("read_tail", "99th percentile", &READ, 99).depending_only_on("r"),
        survived("read_crashes", "A read survives", &design, &READ).depending_only_on("r"),
    ];
    [outdated].into_iter().chain(along).collect()
}

/// Returns the default timeout, which follows the assumed delay, as a query.
fn timeout(design: &Design) -> String {
    format!("timeout={}us", 20 * design.delay)
}

/// Larger grids and longer runs get fewer runs, so that every picture takes about as long.
fn outdated(values: &Values) -> Column {
    let design = Design::of(values);
    let most = [1_000, 500, 400, 250, 200][usize::from(design.n.saturating_sub(5))];
    let runs = match values.span_or_off("anti_entropy") {
        Some(period) => (most / (20 + 20 * design.delay / period.0) as u32).max(1),
        None if values.is_on("write_back") => most / 2,
        None => most,
    };
    let figure = Figure::metric("stale_reads", FigureUnit::Share);
    let title = "A doctor reads the chart as soon as an allergy is confirmed.";
    let column = Column::new("outdated", "Outdated reads", timeout(&design), runs, figure);
    column.possible_if(design.r + design.w <= design.n).with_failure_demo(
        |stale| stale > 0.0,
        title,
        tell_chart,
    )
}

/// Crashes one more clinic in each query, but never the doctor's own.
fn survived(id: &'static str, label: &'static str, design: &Design, request: &Request) -> Column {
    let query = |down| {
        let query = design.crash_query(design.n - down..design.n, request);
        format!("{}&anti_entropy=off&{query}", timeout(design))
    };
    let runs = if design.asks_all { 1 } else { 50 };
    let title = format!("One clinic too many is down when a doctor {}.", request.action);
    Column::new(id, label, "", runs, Figure::metric(request.metrics[0], CRASHES).more_is_better())
        .passing_streak((1..design.n).map(query).collect(), |done| done > 0.0)
        .with_failure_demo(|done| done == 0.0, title, tell_request)
}

/// The price of more clinics is messages while R and W follow as majorities, and outdated reads
/// once the learner has set one of them.
pub(super) fn sizes(values: &Values) -> Picture {
    let is_set = |name: &&str| values.number(name) != values.number("n") / 2 + 1;
    let set: Vec<&str> = ["r", "w"].into_iter().filter(is_set).collect();
    let picture = if set.is_empty() {
        let columns = |values: &Values| vec![both_survive(values), messages()];
        let picture = Picture::new(columns, "that R and W are majorities, without anti-entropy.");
        if Design::of(values).asks_all {
            picture.need("Survive one crash", "n=3", "The other 2 clinics are a majority.").need(
                "Survive two crashes",
                "n=5",
                "The other 3 clinics are a majority.",
            )
        } else {
            picture
        }
    } else {
        let own =
            |name: &&str| format!("{}\u{a0}=\u{a0}{}", name.to_uppercase(), values.number(name));
        let own = set.iter().map(own).collect::<Vec<_>>().join(" and ");
        let assumes =
            format!("your {own} (at most N), and a read right after each confirmed write.");
        let base: String = set.iter().map(|it| format!("&{it}={}", values.number(it))).collect();
        let columns = |values: &Values| {
            let most = outdated(values);
            vec![both_survive(values), Column { runs: most.runs.min(200) * 5, ..most }]
        };
        with_network(Picture::new(columns, assumes).base_query(format!("{PROBE}{base}")))
    };
    picture.setting_values("1 2 3 4 5 6 7 8 9")
}

/// Measures the kind of request that needs more clinics.
fn both_survive(values: &Values) -> Column {
    let design = Design::of(values);
    let request = if design.spare(&READ) < design.spare(&WRITE) { &READ } else { &WRITE };
    survived("crashes", "Reads and writes survive", &design, request)
}

fn messages() -> Column {
    let query = format!("anti_entropy=off&{CALM}{START}us.{}", WRITE.command);
    Column::new("messages", "One write takes", query, 1, Figure::messages())
}
