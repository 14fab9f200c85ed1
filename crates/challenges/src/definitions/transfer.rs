//! Bank transfer: transfers and balances are linearizable, and no balance goes below zero.

use super::*;
use crate::check::Version;
use lesson::kit::words::dollars;
use sim::linearizable::{Model, Operation, Verdict, check_linearizable};
use sim::sorted::sort_by_key;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: &[("Bank A", "bank"), ("Bank B", "bank"), ("Coordinator C", "coordinator")],
        clients: &["Ana", "Ben"],
        requests: &[
            RequestKind {
                verb: "transfer",
                label: "Transfer",
                only_server: Some(C),
                args: &[RequestArg { label: "payer", ..at("bank") }, number("amount", 40)],
                phrases: [
                    "move ${amount} from {payer} to {payee}",
                    "Moving ${amount}",
                    "I moved ${amount}.",
                ],
            },
            RequestKind {
                verb: "balance",
                label: "Get balance",
                only_server: None,
                args: &[at("bank")],
                phrases: ["ask for the balance", "Checking", "Balance: ${balance}"],
            },
        ],
        servers_allowed_down: 0..0,
        grace_period: Span::ms(1_000),
        faults: &[Kind::Split],
        feature: Feature::Amounts,
        guarantees: &[ATOMIC, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: safety,
        read: safety,
        convergence: accept,
        refused: rejudge,
        repeated: ignore,
        unexpected: |_, _| None,
        progress: Progress::Both(is_easy, is_settled, "because no transfer was in progress"),
    }),
    controls: Controls {
        cut: Cut::Off(&[B]),
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |name, sum| money(name, sum, "balance"),
    },
    plan: Plan {
        end: 1_200,
        slowest: 800,
        changes_max: 9,
        late_death: Some((3_550, C)),
        steady: || changes(10, 10, 300, |_| 2).into_iter().map(of_one_dollar).collect(),
        random,
        costs: Costs {
            unit: "transfer",
            counted: None,
            references: &[(Messages, 60), (Wait, 400), (Lines, 500)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "The coordinator, C, moves money between banks A and B, which start with $105 each. \
           Nobody may see half a transfer, and no balance may go below zero. You may `refuse` a \
           request that cannot be served now. A bank with no transfer in progress must show its \
           balance without help.",
    servers_text: "A, B and C",
    requests: &[("transfer {payer, payee, amount} at C", "{}"), ("balance at A or B", "{balance}")],
    guarantees: &[
        "A transfer takes effect at both banks at one moment, or not at all.",
        "No balance goes below zero.",
        "Once the faults have stopped for 1\u{a0}s, a balance, or a transfer of any amount that \
         the payer certainly has, succeeds within 1\u{a0}s if no other request is within \
         250\u{a0}ms of it.",
        "After the last transfer and 1\u{a0}s without faults, a bank’s answer arrives within \
         100\u{a0}ms, even without C.",
    ],
    faults: &[NETWORK, CRASHES, (ActionStyle::Crash, "At the end, C may fail for good."), IDS],
    passed_text: "Every transfer happened at both banks or at neither.",
    why_it_works: "Each transfer has one outcome that survives crashes, and no answer shows a \
        balance that contradicts it.",
    possible_saving: "Messages fall when a bank asks for an outcome only once it is overdue, \
        instead of acknowledging each one.",
    hints: [
        "Crash a bank after it has voted yes. What does it know about the transfer when it \
         restarts, and what has C told the customer?",
        "A vote and a decision are promises, so both belong on `disk`. Number the transfers, so \
         that a late or repeated message cannot affect another one.",
        "A bank that has voted yes may neither give up nor show its balance. It asks C with \
         `every` until it learns the outcome. C aborts after a timeout, and answers “abort” for a \
         finished transfer that it has not recorded as committed.",
    ],
    starter_code: include_str!("../texts/starters/transfer.js"),
};

fn of_one_dollar(transfer: Planned) -> Planned {
    Planned { amount: Some(1), ..transfer }
}

/// C may die just before the last balance, which a bank must then show without help.
fn random(it: &mut Workload<'_>) {
    it.repeat((1, 8), |it| Planned {
        amount: Some(amount(it)),
        serial: Some(one_of(it.dice, &[0, 1])),
        ..it.scattered(CHANGE, it.end)
    });
    it.repeat((0, 12), |it| it.in_burst(READ));
    let alone = request(3_600, READ, one_of(it.dice, &[A, B]));
    it.finally(reads(&[A, B], 1_900, 300));
    let mut last = of_one_dollar(request(2_500, CHANGE, C));
    if it.version == Version::Two {
        (last.amount, last.serial) = (Some(amount(it)), Some(one_of(it.dice, &[0, 1])));
        if it.dice.one_in(4) {
            there_and_back(it);
        }
    }
    it.finally([last, alone]);
}

/// One bank pays all that it started with, so that the other can pay the largest amounts.
fn there_and_back(it: &mut Workload<'_>) {
    let (least, most) = (OPENING_BALANCE.cast_unsigned(), ALL_MONEY.cast_unsigned());
    let (payer, any) = (one_of(it.dice, &[0, 1]), it.dice.between(least, most));
    let both = [(1_300, payer, least), (1_600, 1 - payer, one_of(it.dice, &[any, most]))];
    it.finally(both.map(|(ms, payer, amount)| Planned {
        serial: Some(payer),
        amount: Some(amount),
        ..request(ms, CHANGE, C)
    }));
}

fn amount(it: &mut Workload<'_>) -> u64 {
    if it.version == Version::One || !it.dice.one_in(3) {
        return one_of(it.dice, &[10, 40, 70]);
    }
    it.dice.between(1, OPENING_BALANCE.cast_unsigned())
}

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

    fn initial_state(&self) -> i64 {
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

    fn is_read_only(&self, call: &Call) -> bool {
        matches!(call, Call::Balance)
    }
}

fn safety(history: &History, request: &Request) -> Ruling {
    if !is_transfer(request) {
        whole_number(history, request, "balance")?;
    }
    let requests = relevant(history);
    let operations: Vec<_> = requests.iter().map(|it| operation(it)).collect();
    match check_linearizable(&Banks, &operations, SEARCH_STEPS) {
        Verdict::NotLinearizable(proof) => {
            Err(explain(history, proof.iter().map(|at| requests[*at]).collect()))
        }
        Verdict::Linearizable | Verdict::Unknown => Ok(()),
    }
}

/// Whether `request` asks for a balance, and a calm period has followed the last transfer.
fn is_settled(history: &History, request: &Request) -> bool {
    let last = history.of_kind("transfer").next_back().map_or(Time(0), |it| it.began);
    let grace = history.grace();
    request.kind == "balance" && history.faults.had_calm(grace, (last, request.began))
}

/// Whether `request` is alone, and asks for a balance or moves money that the payer must have.
fn is_easy(history: &History, request: &Request) -> bool {
    if !is_alone(history, request) {
        return false;
    }
    if !is_transfer(request) {
        return true;
    }
    if !history.needs_any_amount && request.fields["amount"] != 1 {
        return false;
    }
    let others = relevant(history).into_iter().filter(|it| it.id != request.id);
    let overdraft =
        Operation { response: Some((request.order.1, Answer::Overdrawn)), ..operation(request) };
    let operations: Vec<_> = others.map(operation).chain([overdraft]).collect();
    matches!(check_linearizable(&Banks, &operations, SEARCH_STEPS), Verdict::NotLinearizable(_))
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
        let shown = request.answer_field("balance").and_then(Value::as_i64).unwrap_or_default();
        let of_a =
            if request.server == NodeId(0) { shown } else { ALL_MONEY.saturating_sub(shown) };
        (Call::Balance, Answer::BalanceOfA(of_a))
    };
    let response = request.is_confirmed().then_some((request.order.1, answer));
    Operation { call, invocation_index: request.order.0, response }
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
