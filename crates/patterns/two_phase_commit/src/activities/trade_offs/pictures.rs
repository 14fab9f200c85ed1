//! The pictures of **All values**: a row for each protocol, and two curves for each number.

use super::{ACCOUNTS, START, Transfer, has_locks, initial_total, outcomes, sharing, slowed};
use lesson::kit::trade_offs::{Column, Figure, FigureUnit, Picture, Statistic};
use lesson::kit::words::dollars;
use lesson::{Value, Values};
use sim::Span;

/// Number of runs of a figure that depends on random delays.
const RUNS: u64 = 100;
const JITTERS: &[(&str, &str)] =
    &[("constant", "None"), ("uniform", "Low (uniform)"), ("exponential", "High (exponential)")];

/// Returns the length of a crash or a split, which outlasts every timeout.
fn outage(values: &Values, Span(timeout): Span) -> Span {
    Span((timeout + values.span("retry").0.max(timeout / 10)) * 5)
}

/// Returns the time of a transfer without a fault and at the mean delay, up to its last message.
fn duration(values: &Values) -> Span {
    let nodes = u64::from(values.count("participants"));
    let (delays, writes) = match values.get("protocol") {
        Value::Choice("none") => (4, 2),
        Value::Choice("saga") => (2 * nodes + 2, nodes + 3),
        Value::Choice("three-phase") => (6, 5),
        Value::Choice("basic" | "presumed-abort") if values.number("coordinators") > 1 => (6, 4),
        _ => (4, 3),
    };
    Span(values.span("delay").0 * delays + values.span("force").0 * writes)
}

/// A transfer that always aborts would risk nothing under any protocol. So the picture raises an
/// empty balance, and a vote timeout that is shorter than a round of votes.
pub(super) fn protocol(values: &Values) -> Picture {
    let text = |span: Span| FigureUnit::Millis.text(Some(span.as_ms()));
    let (balance, own) = (values.number("balance"), values.span("vote_timeout"));
    let timeout = own.max(Span(3 * values.span("delay").0 + 2 * values.span("force").0));
    let (amount, outage) =
        (dollars(Transfer::payable(values).amount), text(outage(values, timeout)));
    let (retry, remark) = slowed(values, timeout);
    let mut assumes = format!(
        "one transfer of {amount}. At any moment during it, an audit starts, the coordinator \
         crashes for {outage}, or Node\u{a0}2 is cut off for {outage}. Lost messages are sent \
         again.{remark}"
    );
    assumes.extend((balance == 0).then_some(" Each account starts with $1."));
    assumes.extend((timeout > own).then(|| format!(" Votes may take {}.", text(timeout))));
    Picture::new(protocol_columns, assumes)
        .base_query(format!("balance={}&vote_timeout={}us{retry}", balance.max(1), timeout.0))
        .with_assumption("latency", "Jitter", JITTERS)
        .need(
            "Audits must always add up",
            "protocol=basic",
            "No fault loses money, but a crash of the coordinator can keep accounts locked.",
        )
        .need(
            "Accounts must never be locked",
            "protocol=saga",
            "No fault loses money, but an audit can see a transfer half done.",
        )
        .need(
            "Short locks, and the network never splits",
            "protocol=three-phase",
            "The nodes decide without the coordinator, but a split can lose money.",
        )
}

fn protocol_columns(values: &Values) -> Vec<Column> {
    let (transfer, outage) =
        (Transfer::payable(values), outage(values, values.span("vote_timeout")).0);
    let fault = |time: u64, intervention, repair| {
        transfer.with(&[(time, intervention), (time + outage, repair)])
    };
    let crash = fault(START.0, "crash.C", "restart.C");
    let split = fault(START.0, "split.N2", "heal");
    let audit = transfer.with(&[(START.0, "audit.C")]);
    let (window, is) = (duration(values), |word| values.get("protocol") == Value::Choice(word));
    // The cost of a run grows with the number of retries during its outage.
    let runs = (RUNS * 20 * values.span("retry").0 / outage).clamp(1, RUNS) as u32;
    let calm = format!("latency=constant&{}", transfer.with(&[]));
    let late_crash =
        format!("latency=constant&{}", fault(transfer.after(4, 2) - 1, "crash.C.1", "restart.C"));
    let abort = format!("latency=constant&{}", Transfer::unpayable(values).with(&[]));
    let writes = Figure::metric("forced_writes", FigureUnit::Number);
    let locked = Figure::metric("longest_doubt_ms", FigureUnit::Millis);
    let found = Figure::metric("audit", FigureUnit::Share)
        .scaled_by(1.0 / initial_total(values).max(1) as f64);
    let is_wrong = |share: f64| share > 0.0 && (share - 1.0).abs() > 1e-9;
    let loses = |id, label, query: &str, title| {
        let column = Column::new(id, label, query, runs, Figure::guarantee_broken("money"));
        column.spread_over(window, 2).with_failure_demo(|it| it > 0.0, title, outcomes::money)
    };
    vec![
        Column::new(
            "messages",
            "Messages",
            calm,
            1,
            Figure::metric("messages", FigureUnit::Number),
        ),
        Column::new("locked", "Longest lock after a crash", &crash, runs, locked.clone())
            .statistic(Statistic::Percentile(100))
            .spread_over(window, 2),
        Column::new("peer", "Locked if one node is told", late_crash, 1, locked),
        Column::new("aborts", "Disk writes per abort", abort, 1, writes),
        Column::new("audits", "Wrong audits", audit, RUNS as u32, found)
            .statistic(Statistic::Share(is_wrong))
            .spread_over(window, 1)
            .possible_if(!has_locks(values))
            .with_failure_demo(
                is_wrong,
                "An audit adds up the accounts during a transfer.",
                outcomes::audit,
            ),
        loses("crash", "Crashes that lose money", &crash, "The coordinator crashes and restarts.")
            .possible_if(is("none")),
        loses("split", "Splits that lose money", &split, "The network cuts off Node\u{a0}2.")
            .possible_if(is("three-phase")),
    ]
}

pub(super) fn participants(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let (label, fact) = if has_locks(values) {
            ("Accounts changed together", "commits")
        } else {
            ("Accounts paid", "credits")
        };
        let (query, accounts) = (sharing(values).1, Figure::facts(fact, ACCOUNTS).more_is_better());
        vec![
            Column::new("accounts", label, &query, 1, accounts),
            Column::new("messages", "Messages", query, 1, Figure::messages()),
        ]
    };
    let amount = dollars(sharing(values).0);
    Picture::new(columns, format!("one transfer of {amount} from A to all others, and no fault."))
}

pub(super) fn amount(values: &Values) -> Picture {
    let columns = |values: &Values| {
        let transfer = Transfer { values, amount: values.number("amount") };
        let command = transfer.command();
        let later = [1, 2, 3].map(|index| (transfer.after(60 * index, 30 * index), &*command));
        let query = format!("latency=constant&{}", transfer.with(&later));
        let count = |name| Figure::metric(name, FigureUnit::Count("transfer", "transfers"));
        let title = "A customer orders the same transfer 4 times.";
        vec![
            Column::new("paid", "Paid", &query, 1, count("committed").more_is_better()),
            Column::new("aborted", "Aborted", query, 1, count("aborted")).with_failure_demo(
                |aborted| aborted > 0.0,
                title,
                outcomes::rejection,
            ),
        ]
    };
    let balance = values.number("balance");
    let all = [1, 5, 10, 15, 20, 25, 30, 50].map(|part| (balance.max(25) * part / 25).to_string());
    let assumes = format!("4 transfers in a row from A, which starts with {}.", dollars(balance));
    Picture::new(columns, assumes).setting_values(&all.join(" "))
}
