//! The pictures of **All values**: a row for each protocol, and two curves for each number.

use super::{ACCOUNTS, Transfer, has_locks, initial_total, outcomes, sharing, slowed};
use lesson::Values;
use lesson::kit::trade_offs::{Column, Figure, FigureUnit, Picture, Statistic};
use lesson::kit::words::dollars;
use sim::Span;

/// Number of runs of a figure that depends on random delays.
const RUNS: u64 = 100;
const JITTERS: &[(&str, &str)] =
    &[("constant", "None"), ("uniform", "Low (uniform)"), ("exponential", "High (exponential)")];

/// Returns the length of a crash or a split, which outlasts every timeout.
fn outage(values: &Values) -> Span {
    let timeout = values.span("vote_timeout").0;
    Span((timeout + values.span("retry").0.max(timeout / 10)) * 5)
}

pub(super) fn protocol(values: &Values) -> Picture {
    let (amount, outage) = (dollars(Transfer::payable(values).amount), outage(values).as_ms());
    let outage = FigureUnit::Millis.text(Some(outage));
    let (retry, remark) = slowed(values);
    let assumes = format!(
        "one transfer of {amount} and no broken rule. Halfway through comes an audit, or the \
         coordinator crashes for {outage}, or Node\u{a0}2 is cut off for {outage}.{remark}"
    );
    Picture::new(protocol_columns, assumes)
        .base_query(format!("mistake=none&off=none{retry}"))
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
    let (transfer, outage) = (Transfer::payable(values), outage(values).0);
    let fault = |time: u64, intervention, repair| {
        transfer.with(&[(time, intervention), (time + outage, repair)])
    };
    let crash = fault(transfer.after(4, 1), "crash.C", "restart.C");
    let split = fault(transfer.after(6, 2), "split.N2", "heal");
    let audit = transfer.with(&[(transfer.after(1, 1), "audit.C")]);
    // The cost of a run grows with the number of retries during its outage.
    let runs = (RUNS * 20 * values.span("retry").0 / outage).clamp(1, RUNS) as u32;
    let calm = format!("latency=constant&{}", transfer.with(&[]));
    let late_crash =
        format!("latency=constant&{}", fault(transfer.after(3, 1), "crash.C.1", "restart.C"));
    let abort = format!("latency=constant&{}", Transfer::unpayable(values).with(&[]));
    let writes = Figure::metric("forced_writes", FigureUnit::Number);
    let locked = Figure::metric("longest_doubt_ms", FigureUnit::Millis);
    let found = Figure::metric("audit", FigureUnit::Share)
        .scaled_by(1.0 / initial_total(values).max(1) as f64);
    let is_wrong = |share: f64| share > 0.0 && (share - 1.0).abs() > 1e-9;
    let loses = |id, label, query: &str, title| {
        let column = Column::new(id, label, query, runs, Figure::guarantee_broken("money"));
        column.with_failure_demo(|broken| broken > 0.0, title, outcomes::money)
    };
    vec![
        Column::new(
            "messages",
            "Messages",
            calm,
            1,
            Figure::metric("messages", FigureUnit::Number),
        ),
        Column::new("locked", "Locked after a crash", &crash, runs, locked.clone()),
        Column::new("peer", "Locked if one node is told", late_crash, 1, locked),
        Column::new("aborts", "Disk writes per abort", abort, 1, writes),
        Column::new("audits", "Wrong audits", audit, RUNS as u32, found)
            .statistic(Statistic::Share(is_wrong))
            .with_failure_demo(
                is_wrong,
                "An audit adds up the accounts during a transfer.",
                outcomes::audit,
            ),
        loses("crash", "Crashes that lose money", &crash, "The coordinator crashes and restarts."),
        loses("split", "Splits that lose money", &split, "The network cuts off Node\u{a0}2."),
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
