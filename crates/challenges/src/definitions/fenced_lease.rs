//! Fenced lease: the store's history only grows, has each price once, and has every confirmed one.

use super::*;
use lesson::kit::words::dollars;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: &[
            ("Worker A", "worker"),
            ("Worker B", "worker"),
            ("Coordinator C", "coordinator"),
        ],
        clients: &["Ana", "Ben"],
        requests: &[RequestKind {
            verb: "record",
            label: "Record",
            only_server: None,
            args: &[at("worker"), number("price", 91)],
            phrases: ["record ${price}", "Adding ${price}", "I added ${price}."],
        }],
        servers_allowed_down: 0..2,
        grace_period: Span::ms(1_000),
        faults: &[Kind::Split, Kind::Pause, Kind::Clock, Kind::Drift],
        feature: Feature::Store,
        guarantees: &[ONLY_GROWS, PRICED_ONCE, PRICE_KEPT, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: kept,
        read: accept,
        convergence: accept,
        refused,
        repeated: ignore,
        unexpected: |history, it| {
            is_repeat(history, it, "price").then_some("the same price was sent twice")
        },
        progress: Progress::WhenCalm(|history, it| others_within(history, it, Span(999_999)) <= 1),
    }),
    controls: Controls {
        cut: Cut::Leader,
        has_pause: true,
        outfit: Outfit::Casual,
        quantity: |name, sum| (name == "price").then(|| dollars(sum)),
    },
    plan: Plan {
        end: 3_000,
        slowest: 3_000,
        changes_max: 14,
        late_death: None,
        steady: || changes(10, 10, 300, |turn| turn % 2),
        random,
        costs: Costs {
            unit: "price",
            counted: None,
            references: &[(Messages, 70), (Lines, 540)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Workers A and B add prices to a history in a store, by reading it and writing it back. \
           No price may be lost or added twice, even when a worker freezes or fails for good. C \
           can coordinate them, but cannot reach `\"store\"`. The store answers `refused` if a \
           `token` is below the highest that it has seen. The token is optional. Give each request \
           to the store an `id` of your own: its answer repeats that `id`, and has none otherwise.",
    servers_text: "A, B and C",
    requests: &[
        ("record {price} at A or B", "{}"),
        ("get {id, token} to the store", "{id, prices}"),
        ("put {id, token, prices} to the store", "{id}"),
    ],
    guarantees: &[
        "The history only grows, and has no price twice.",
        "The history holds every confirmed price.",
        "Once the faults have stopped for 1\u{a0}s, a request succeeds within 1\u{a0}s if at most \
         one other is within 1\u{a0}s of it.",
    ],
    faults: &[
        NETWORK,
        (
            ActionStyle::NetworkFault,
            "Messages to and from the store also get lost, arrive late or arrive twice.",
        ),
        CRASHES,
        (ActionStyle::Crash, "One worker may fail for good."),
        PAUSES,
        (
            ActionStyle::Pause,
            "The servers’ clocks differ, and run at 80% to 125% of the true speed.",
        ),
        IDS,
    ],
    passed_text: "The history kept every confirmed price, and the workers kept going.",
    why_it_works: "A worker that has lost its turn cannot overwrite newer prices, however late its \
        write arrives.",
    possible_saving: "Messages fall when a worker keeps its turn for several prices, or stores \
        several with one write.",
    hints: [
        "Crash a worker while it holds the lock. The lock has to expire, but what can a worker \
         that was only paused still do afterward?",
        "Let C count its grants on `disk`, and give each lease the next number as its token. The \
         store then rejects a worker whose lease has passed on.",
        "Send the token with `get` as well as `put`, so that no old write can land after the new \
         read. Use each token for one attempt, match answers by `id`, and repeat `acquire` until \
         it is granted.",
    ],
    starter_code: include_str!("../texts/starters/fenced-lease.js"),
};

fn random(it: &mut Workload<'_>) {
    it.repeat((3, 14), |it| it.scattered(CHANGE, it.end));
    let workers = one_of(it.dice, &[&[A][..], &[B], &[A, B]]);
    it.finally(workers.iter().map(|worker| request(2_500, CHANGE, *worker)));
}

/// Judges a write that is about to replace the store's prices.
pub(crate) fn stored(history: &History, worker: NodeId, written: &Value) -> Ruling {
    let (worker, prices) = (history.challenge.node_name(worker), list(written));
    let is_real = |price: &Value| {
        let mut accepted = history.requests.iter().filter(|it| it.outcome != Outcome::Refused);
        accepted.any(|request| request.fields["price"] == *price)
    };
    let violation = if !prices.starts_with(list(&history.prices)) {
        let text = format!("The history that {worker} wrote does not begin with the stored one.");
        Violation::new(ONLY_GROWS, "A write erased a price", &text)
    } else if let Some(price) = first_repeat(prices) {
        let text = format!("The price ${} was sent only once.", show(price));
        Violation::new(PRICED_ONCE, "A price was added twice", &text)
    } else if let Some(price) = prices.iter().find(|price| !is_real(price)) {
        let text = format!("No accepted request has the price {}.", show(price));
        Violation::new(PRICED_ONCE, "The store got an invented price", &text)
    } else {
        return Ok(());
    };
    let label = format!("At {}, {worker} wrote the prices", clock(history.now));
    Err(violation
        .showing([in_store(history), Exhibit { label, value: show(written), request: None }]))
}

fn kept(history: &History, record: &Request) -> Ruling {
    if is_stored(history, record) {
        return Ok(());
    }
    let text = "A worker may confirm a price only after the store has accepted it.";
    let violation = Violation::new(PRICE_KEPT, "A confirmed price is not in the store", text);
    Err(violation.showing([confirmed(history, record), in_store(history)]))
}

fn refused(history: &History, record: &Request) -> Ruling {
    if !is_stored(history, record) {
        return Ok(());
    }
    let text = "A refusal promises that the price is never stored.";
    let refusal =
        Exhibit { label: label(history, record, "was refused"), ..asked(history, record) };
    let violation = Violation::new(PRICED_ONCE, "A refused request had an effect", text);
    Err(violation.showing([in_store(history), refusal]))
}

fn list(prices: &Value) -> &[Value] {
    prices.as_array().map_or(&[], Vec::as_slice)
}

fn is_stored(history: &History, record: &Request) -> bool {
    list(&history.prices).contains(&record.fields["price"])
}

fn in_store(history: &History) -> Exhibit {
    Exhibit {
        label: "The store held the prices".to_string(),
        value: show(&history.prices),
        request: None,
    }
}
