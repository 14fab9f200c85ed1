//! Charge once: each key has one receipt of its own, and the total counts each payment once.

use super::*;
use crate::requests::IDEMPOTENCY_KEY;
use lesson::kit::words::dollars;
use sim::SortedSet;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("server", "Server": A),
        clients: &["Ana", "Ben"],
        requests: &[
            RequestKind {
                verb: "pay",
                label: "Pay",
                only_server: Some(A),
                args: &[word(IDEMPOTENCY_KEY, &["k1", "k2", "k3"]), number("amount", 40)],
                phrases: [
                    "pay ${amount} with key {key}",
                    "Paying ${amount}",
                    "I got receipt\u{a0}{receipt}.",
                ],
            },
            RequestKind {
                verb: "total",
                label: "Get total",
                only_server: Some(A),
                args: &[],
                phrases: ["ask for the total", "Checking", "The total is ${total}."],
            },
        ],
        servers_allowed_down: 0..0,
        grace_period: Span::ms(100),
        faults: &[],
        feature: Feature::LossyClients,
        guarantees: &[ONE_RECEIPT, CHARGED_ONCE, CHARGE_KEPT, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: receipt,
        read: total,
        convergence: accept,
        refused: rejudge,
        repeated,
        unexpected: changed_amount,
        progress: Progress::WhenCalm(|_, _| true),
    }),
    controls: Controls {
        cut: Cut::Lose("Lose a reply", A, NodeId(1)),
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |name, sum| money(name, sum, "total"),
    },
    plan: Plan {
        end: 1_500,
        slowest: 800,
        changes_max: 48,
        late_death: None,
        steady: || changes(20, 10, 30, |_| 0),
        random,
        costs: Costs {
            unit: "payment",
            counted: None,
            references: &[(DiskWrites, 10), (Lines, 130)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "A phone repeats its payment until it gets a receipt. Charge each payment once, give \
           every repeat the same receipt, and never forget a confirmed charge.",
    servers_text: "Server A",
    requests: &[("pay {key, amount}", "{receipt}"), ("total", "{total}")],
    guarantees: &[
        "Each key has one receipt of its own.",
        "The total includes every confirmed payment, and none twice.",
        "Once the faults have stopped for 0.1\u{a0}s, a request succeeds within 1\u{a0}s.",
    ],
    faults: &[
        (
            ActionStyle::NetworkFault,
            "Messages get lost, arrive late or arrive twice. A phone retries every 200\u{a0}ms.",
        ),
        (ActionStyle::Crash, "The server crashes, and restarts up to 20\u{a0}s later."),
        IDS,
    ],
    passed_text: "Every payment was charged once and kept its receipt.",
    why_it_works: "The server recognizes a repeated key even after a crash, so it can answer again \
        without charging again.",
    possible_saving: "Disk writes fall below one per payment only if several payments wait and are \
        saved together.",
    hints: [
        "Lose a reply and watch the phone retry. Which field tells the server that it has seen \
         this payment before?",
        "Remember every `key` that you have charged, not only the latest. A late repeat can arrive \
         after other payments, and after a crash.",
        "Keep an object in `disk` that maps each key to its receipt. Charge only if the key is \
         missing, and always reply with the stored receipt.",
    ],
    starter_code: include_str!("../texts/starters/charge-once.js"),
};

fn random(it: &mut Workload<'_>) {
    it.repeat((1, 10), |it| Planned {
        amount: Some(one_of(it.dice, &[40, 40, 25])),
        ..it.in_burst(CHANGE)
    });
    it.repeat((2, 2), |it| it.in_burst(READ));
    it.finally([request(1_000, CHANGE, A), request(1_100, READ, A)]);
}

fn changed_amount(history: &History, pay: &Request) -> Option<&'static str> {
    let is_changed =
        |it: &Request| it.fields["key"] == pay.fields["key"] && it.fields != pay.fields;
    history.of_kind(pay.kind).any(is_changed).then_some("one key was used for two amounts")
}

/// Maximum number of unconfirmed payments whose possible sums are listed.
const UNCONFIRMED_MAX: usize = 12;

fn receipt(history: &History, pay: &Request) -> Ruling {
    let form = ("receipt", "a value other than null");
    let receipt = required(history, pay, form, |value| (!value.is_null()).then_some(value))?;
    let key = &pay.fields["key"];
    for other in history.of_kind("pay").filter(|it| it.is_confirmed()) {
        if other.fields["key"] == *key {
            repeated(history, other, pay)?;
        } else if other.answer_field("receipt") == Some(receipt) {
            let keys = (show(&other.fields["key"]), show(key));
            let text = format!("The keys {} and {} each need their own receipt.", keys.0, keys.1);
            let violation = Violation::new(ONE_RECEIPT, "Two payments got the same receipt", &text);
            return Err(violation.showing([other, pay].map(|it| got(history, it, "receipt"))));
        }
    }
    Ok(())
}

/// Judges two outcomes of the same payment.
fn repeated(history: &History, first: &Request, again: &Request) -> Ruling {
    if first.kind != "pay" || first.answer_field("receipt") == again.answer_field("receipt") {
        return Ok(());
    }
    let key = show(&first.fields["key"]);
    let text = format!("Both answers are for the key {key}, so they must have the same receipt.");
    let violation = Violation::new(ONE_RECEIPT, "One payment got two different answers", &text);
    Err(violation.showing([first, again].map(|it| got(history, it, "receipt"))))
}

fn total(history: &History, request: &Request) -> Ruling {
    let total = whole_number(history, request, "total")?;
    let (certain, possible) = payments(history, request);
    let least: i64 = certain.iter().map(|pay| amount(pay)).sum();
    let most = least + possible.iter().map(|pay| amount(pay)).sum::<i64>();
    let shown = got(history, request, "total");
    if total < least {
        let text = format!("The confirmed payments add up to {}.", dollars(least));
        let violation = Violation::new(CHARGE_KEPT, "A confirmed payment is missing", &text);
        let latest = certain.last().map(|pay| confirmed(history, pay));
        return Err(violation.showing(latest).showing([shown]));
    }
    let text = if total > most {
        format!("All payments together, each counted once, add up to {}.", dollars(most))
    } else if is_sum_of_some(total - least, &possible) {
        return Ok(());
    } else {
        "No choice of payments adds up to this total if each counts once, and every confirmed one \
         is included."
            .to_string()
    };
    let latest = certain.iter().chain(&possible).last().map(|pay| asked(history, pay));
    let violation = Violation::new(CHARGED_ONCE, "The total is higher than the payments", &text);
    Err(violation.showing(latest).showing([shown]))
}

fn amount(pay: &Request) -> i64 {
    pay.fields["amount"].as_i64().unwrap_or_default()
}

/// Returns one request for each key that `total` must include, and for each that it may include.
fn payments<'h>(history: &'h History, total: &Request) -> (Vec<&'h Request>, Vec<&'h Request>) {
    let pays = || history.of_kind("pay").filter(|pay| pay.may_affect(total));
    let mut all: Vec<&Request> = Vec::new();
    for pay in pays().filter(|pay| pay.precedes(total)).chain(pays()) {
        if all.iter().all(|other| other.fields["key"] != pay.fields["key"]) {
            all.push(pay);
        }
    }
    all.into_iter().partition(|pay| pay.precedes(total))
}

fn is_sum_of_some(wanted: i64, pays: &[&Request]) -> bool {
    if pays.len() > UNCONFIRMED_MAX {
        return true;
    }
    let mut sums = SortedSet::from([0]);
    for pay in pays {
        let with_it: Vec<i64> = sums.iter().map(|sum| sum + amount(pay)).collect();
        sums.extend(with_it);
    }
    sums.contains(&wanted)
}
