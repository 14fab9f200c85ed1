//! Ship once: the parcels are the orders, in order. An order that was not confirmed may be left
//! out.

use super::*;
use sim::SortedSet;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: &[("Shop A", "shop"), ("Warehouse B", "warehouse")],
        clients: &["Ana", "Ben"],
        requests: &[
            RequestKind {
                verb: "order",
                label: "Order",
                only_server: Some(A),
                args: &[word("item", ITEMS)],
                phrases: ["order {item}", "Ordering {item}", "I ordered {item}."],
            },
            RequestKind {
                verb: "shipped",
                label: "List parcels",
                only_server: Some(B),
                args: &[],
                phrases: ["list the parcels", "Checking", "Shipped: {items}"],
            },
        ],
        servers_allowed_down: 0..0,
        grace_period: Span::ms(1_000),
        faults: &[Kind::Split],
        feature: Feature::None,
        guarantees: &[IN_ORDER, PARCEL_KEPT, SHIPS, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: accept,
        read: safety,
        convergence,
        refused: rejudge,
        repeated: ignore,
        unexpected: |_, _| None,
        progress: Progress::Always,
    }),
    controls: Controls {
        cut: Cut::Off(&[B]),
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |_, _| None,
    },
    plan: Plan {
        end: 1_500,
        slowest: 800,
        changes_max: 16,
        late_death: None,
        steady: || changes(20, 10, 30, |_| 0),
        random,
        costs: Costs {
            unit: "order",
            counted: Some("order"),
            references: &[(Messages, 6), (Lines, 250)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "The shop, A, confirms orders at once, even when the warehouse, B, is out of reach. The \
           warehouse must ship every confirmed order exactly once, in the order in which the shop \
           took them. Two orders can name the same item.",
    servers_text: "A and B",
    requests: &[("order {item} at A", "{}"), ("shipped at B", "{items}")],
    guarantees: &[
        "The shipped items follow the orders, without gaps or extras.",
        "A shipped item is never forgotten.",
        "A confirmed order is shipped once the faults have stopped for 1\u{a0}s.",
        ALWAYS_ANSWERS,
    ],
    faults: &[NETWORK, CRASHES, IDS],
    passed_text: "Every confirmed order was shipped once, and in order.",
    why_it_works: "The shop’s disk keeps an order for as long as the warehouse may lack it, and a \
        repeat can be told from a new order.",
    possible_saving: "Messages fall when each carries several orders, and when none is sent while \
        the warehouse is up to date.",
    hints: [
        "Split the network, place an order and repair the split. Which server still has a record \
         of that order?",
        "Keep each order in an outbox on the shop’s disk, and resend it with `every` until the \
         warehouse acknowledges it. The warehouse then has to recognize repeats.",
        "Number the orders. The warehouse ships only the number that comes next, and replies with \
         how many it has shipped. The shop removes only the orders up to that number.",
    ],
    starter_code: include_str!("../texts/starters/ship-once.js"),
};

const ITEMS: &[&str] = &["tea", "mug", "book", "lamp", "pen", "scarf", "soap", "vase"];

fn random(it: &mut Workload<'_>) {
    it.repeat((1, 12), |it| {
        let serial = one_of(it.dice, &[Some(0), Some(1), None]);
        Planned { serial, ..it.in_burst(CHANGE) }
    });
    it.repeat((3, 3), |it| it.in_burst(READ));
    it.finally([request(2_000, READ, B)]);
}

fn safety(history: &History, shipped: &Request) -> Ruling {
    let parcels = array(history, shipped, "items")?;
    let (orders, shown) = (orders_for(history, shipped), |it| got(history, it, "items"));
    let mut earlier = history.of_kind("shipped").filter(|it| it.precedes(shipped));
    if let Some(earlier) = earlier.find(|it| !parcels.starts_with(items(it, "items"))) {
        let text = "A later list of parcels must begin with every earlier list.";
        let violation = Violation::new(PARCEL_KEPT, "A shipped parcel was forgotten", text);
        return Err(violation.showing([shown(earlier), shown(shipped)]));
    }
    if orders_covered(&orders, parcels).is_some() {
        return Ok(());
    }
    let text = "The warehouse must ship each order once and in order, and may skip only an order \
                that was not confirmed.";
    let violation = Violation::new(IN_ORDER, "The parcels do not match the orders", text);
    Err(violation.showing([ordered(&orders), shown(shipped)]))
}

fn convergence(history: &History, shipped: &Request) -> Ruling {
    let (orders, grace) = (orders_for(history, shipped), history.grace());
    let covered = orders_covered(&orders, items(shipped, "items")).unwrap_or_default();
    let Some(order) = orders[covered..].iter().find(|it| it.precedes_by(grace, shipped)) else {
        return Ok(());
    };
    let text = format!("Everything had worked for {grace}, so the order had to be shipped.");
    let violation = Violation::new(SHIPS, "A confirmed order was not shipped", &text);
    // A parcel with the same item belongs to another order.
    let has_twin = items(shipped, "items").contains(&order.fields["item"]);
    let violation = violation.showing(has_twin.then(|| ordered(&orders)));
    Err(violation.showing([confirmed(history, order), got(history, shipped, "items")]))
}

fn ordered(orders: &[&Request]) -> Exhibit {
    let value = show(&orders.iter().map(|order| order.fields["item"].clone()).collect());
    Exhibit { label: "The orders were".to_string(), value, request: None }
}

fn orders_for<'h>(history: &'h History, shipped: &Request) -> Vec<&'h Request> {
    history.of_kind("order").filter(|order| order.may_affect(shipped)).collect()
}

/// Returns the length of the longest prefix of `orders` that `parcels` can stand for, if any.
fn orders_covered(orders: &[&Request], parcels: &[Value]) -> Option<usize> {
    // The numbers of parcels that the orders so far can account for.
    let mut counts = SortedSet::from([0]);
    let mut longest = parcels.is_empty().then_some(0);
    for (length, order) in (1..).zip(orders) {
        let is_next = |count: &&usize| parcels.get(**count) == Some(&order.fields["item"]);
        let shipped = counts.iter().filter(is_next).map(|count| count + 1);
        let skipped = counts.iter().copied().filter(|_| !order.is_confirmed());
        counts = shipped.chain(skipped).collect();
        if counts.contains(&parcels.len()) {
            longest = Some(length);
        }
    }
    longest
}
