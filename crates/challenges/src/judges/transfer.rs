//! Bank transfer: transfers and balances are linearizable, and no balance goes below zero.

use super::{Ruling, SEARCH_STEPS, asked, confirmed, got, label, server_of, whole_number};
use crate::guarantees::ATOMIC;
use crate::history::{Exhibit, History, Outcome, Request, Violation};
use crate::kit::words::dollars;
use crate::sim::linearizable::{Model, Operation, Verdict, check_linearizable};
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Time};
use serde_json::Value;

const OPENING_BALANCE: i64 = 105;
const ALL_MONEY: i64 = 2 * OPENING_BALANCE;

/// The two banks as one object, whose state is the balance of A.
struct Banks;

#[derive(Clone)]
enum Call {
    /// Adds this amount to A, and takes it from B.
    Transfer(i64),
    Balance,
}

#[derive(Clone, PartialEq)]
enum Answer {
    Moved,
    Overdrawn,
    BalanceOfA(i64),
}

impl Model for Banks {
    type State = i64;
    type Call = Call;
    type Answer = Answer;

    fn start(&self) -> i64 {
        OPENING_BALANCE
    }

    fn step(&self, balance: &i64, call: &Call) -> (i64, Answer) {
        match call {
            Call::Balance => (*balance, Answer::BalanceOfA(*balance)),
            Call::Transfer(change) if (0..=ALL_MONEY).contains(&(balance + change)) => {
                (balance + change, Answer::Moved)
            }
            Call::Transfer(_) => (*balance, Answer::Overdrawn),
        }
    }

    fn only_looks(&self, call: &Call) -> bool {
        matches!(call, Call::Balance)
    }
}

pub(super) fn safety(history: &History, request: &Request) -> Ruling {
    if !is_transfer(request) {
        whole_number(history, request, "balance")?;
    }
    let requests = relevant(history);
    let operations: Vec<_> = requests.iter().map(|it| operation(it)).collect();
    match check_linearizable(&Banks, &operations, SEARCH_STEPS) {
        Verdict::Not(proof) => {
            Err(explain(history, proof.iter().map(|at| requests[*at]).collect()))
        }
        Verdict::Linearizable | Verdict::Unknown => Ok(()),
    }
}

/// Whether `request` asks for a balance, and a calm period has followed the last transfer.
pub(super) fn is_settled(history: &History, request: &Request) -> bool {
    let last = history.of_kind("transfer").next_back().map_or(Time(0), |it| it.began);
    let grace = history.challenge.spec().grace;
    request.kind == "balance" && history.faults.had_calm(grace, (last, request.began))
}

/// Whether `request` asks for a balance, or moves $1 from a bank that cannot be empty.
pub(super) fn is_easy(history: &History, request: &Request) -> bool {
    if !is_transfer(request) {
        return true;
    }
    if request.fields["amount"] != 1 {
        return false;
    }
    let others = relevant(history).into_iter().filter(|it| it.id != request.id);
    let overdraft =
        Operation { returned: Some((request.order.1, Answer::Overdrawn)), ..operation(request) };
    let operations: Vec<_> = others.map(operation).chain([overdraft]).collect();
    matches!(check_linearizable(&Banks, &operations, SEARCH_STEPS), Verdict::Not(_))
}

fn is_transfer(request: &Request) -> bool {
    request.kind == "transfer"
}

/// Returns the requests that have an answer or may have an effect.
fn relevant(history: &History) -> Vec<&Request> {
    let may_move = |it: &Request| is_transfer(it) && it.outcome != Outcome::Refused;
    history.requests.iter().filter(|it| it.is_confirmed() || may_move(it)).collect()
}

fn operation(request: &Request) -> Operation<Call, Answer> {
    let (call, answer) = if is_transfer(request) {
        let amount = request.fields["amount"].as_i64().unwrap_or_default();
        let change = if request.fields["payee"] == "A" { amount } else { -amount };
        (Call::Transfer(change), Answer::Moved)
    } else {
        let shown = request.answer("balance").and_then(Value::as_i64).unwrap_or_default();
        let of_a =
            if request.server == NodeId(0) { shown } else { ALL_MONEY.saturating_sub(shown) };
        (Call::Balance, Answer::BalanceOfA(of_a))
    };
    let returned = request.is_confirmed().then_some((request.order.1, answer));
    Operation { call, invoked: request.order.0, returned }
}

/// Describes requests that have no valid order.
fn explain(history: &History, mut proof: Vec<&Request>) -> Violation {
    sort_by_key(&mut proof, |request| request.order.1);
    let opening = dollars(OPENING_BALANCE);
    let (title, text) = if proof.iter().all(|it| is_transfer(it)) {
        ("A transfer overdrew a bank", "no order of the transfers keeps both balances at 0 or more")
    } else {
        ("A balance does not fit the transfers", "no order of whole transfers explains this")
    };
    let exhibit = |request: &Request| match (is_transfer(request), request.is_confirmed()) {
        (false, _) => {
            let label =
                label(history, request, &format!("got from {}", server_of(history, request)));
            Exhibit { label, ..got(history, request, "balance") }
        }
        (true, true) => confirmed(history, request),
        (true, false) => asked(history, request),
    };
    let text = format!("Each bank starts with {opening}, and {text}.");
    Violation::new(ATOMIC, title, &text).showing(proof.into_iter().map(exhibit))
}
