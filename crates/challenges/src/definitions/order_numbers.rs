//! Order numbers: every number is in range and is used once.

use super::*;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("checkout", "Checkout": A B C),
        clients: &["Ana", "Ben"],
        requests: &[RequestKind {
            verb: "take",
            label: "Take a number",
            only_server: None,
            args: &[at("checkout")],
            phrases: ["take a number", "Ordering", "I got number\u{a0}{number}."],
        }],
        servers_allowed_down: 0..0,
        grace_period: Span::ms(100),
        faults: &[Kind::Split],
        feature: Feature::None,
        guarantees: &[UNIQUE, IN_RANGE, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: safety,
        read: accept,
        convergence: accept,
        refused: rejudge,
        repeated: ignore,
        unexpected: |_, _| None,
        progress: Progress::Always,
    }),
    controls: Controls {
        cut: Cut::Off(&[C]),
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |_, _| None,
    },
    plan: Plan {
        end: 1_500,
        slowest: 800,
        changes_max: 60,
        late_death: None,
        steady: || changes(60, 10, 30, |turn| turn % 3),
        random: |it| it.repeat((2, 40), |it| it.in_burst(CHANGE)),
        costs: Costs {
            unit: "number",
            counted: None,
            references: &[(DiskWrites, 1), (Lines, 130)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Three checkouts hand out order numbers from 1 to 9999. No number may be used twice, \
           even after a crash. A checkout must answer when it cannot reach the others.",
    servers_text: "A, B and C",
    requests: &[("take", "{number}")],
    guarantees: &[
        "Every number is a whole number from 1 to 9999.",
        "No two orders get the same number. Gaps are allowed.",
        ALWAYS_ANSWERS,
    ],
    faults: &[NETWORK, CRASHES, IDS],
    passed_text: "Every order got its own number, and every checkout kept answering.",
    why_it_works: "No two checkouts pick the same number, and a crash makes none forget which \
        numbers it may have used.",
    possible_saving: "Disk writes fall when one write reserves a block of numbers, and a restart \
        skips the rest of the block.",
    hints: [
        "Take a number, crash that checkout, restart it and take another. What happened to \
         `memory.taken`?",
        "A crash resets `memory`, but `disk` survives it. The disk is saved before the reply \
         leaves, so a number that was sent is never forgotten.",
        "Keep the count in `disk`. To write less often, reserve ten numbers with one write, count \
         through them in `memory`, and skip the rest in `on(\"start\", …)`.",
    ],
    starter_code: include_str!("../texts/starters/order-numbers.js"),
};

fn safety(history: &History, take: &Request) -> Ruling {
    let number = whole_number(history, take, "number")?;
    let shown = |request| got(history, request, "number");
    if !(1..=9_999).contains(&number) {
        let text = "An order number must be between 1 and 9999.";
        let violation = Violation::new(IN_RANGE, "A number is out of range", text);
        return Err(violation.showing([shown(take)]));
    }
    let is_same = |it: &&Request| {
        it.id != take.id && it.answer_field("number") == take.answer_field("number")
    };
    let Some(first) = history.requests.iter().find(is_same) else { return Ok(()) };
    let (one, other) = (server_of(history, first), server_of(history, take));
    let text = if one == other {
        format!("{one} handed out number {number} twice.")
    } else {
        format!("{one} and {other} both handed out number {number}.")
    };
    let violation = Violation::new(UNIQUE, "Two orders got the same number", &text);
    Err(violation.showing([shown(first), shown(take)]))
}
