//! Replicated log: all answers are prefixes of one sequence of real entries.

use super::*;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("controller", "Controller": A B C),
        clients: &["Ana", "Ben"],
        requests: &[RequestKind {
            verb: "append",
            label: "Append",
            only_server: None,
            args: &[at("controller"), word("entry", STEPS)],
            phrases: ["append {entry}", "Adding {entry}", "The log is {log}."],
        }],
        servers_allowed_down: 0..3,
        grace_period: Span::ms(1_500),
        faults: &[Kind::Split, Kind::Pause],
        feature: Feature::None,
        guarantees: &[ONE_ORDER, LOGGED_ONCE, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: safety,
        read: accept,
        convergence: accept,
        refused: rejudge,
        repeated: |history, _, it| if it.is_confirmed() { safety(history, it) } else { Ok(()) },
        unexpected: |history, it| {
            is_repeat(history, it, "entry").then_some("the same entry was sent twice")
        },
        progress: Progress::WhenCalm(is_easy),
    }),
    controls: Controls {
        cut: Cut::Leader,
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |_, _| None,
    },
    plan: Plan {
        end: 2_000,
        slowest: 800,
        changes_max: 14,
        late_death: None,
        steady: || changes(20, 1_500, 100, |turn| turn % 3),
        random,
        costs: Costs {
            unit: "entry",
            counted: None,
            references: &[(Messages, 134), (Wait, 500), (Lines, 670)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Three controllers agree on the order of a machine’s steps. Answer each new step with \
           the log up to that step. No two answers may disagree. Keep working when one controller \
           fails for good. Every entry is unique, and you may `refuse` one while there is no \
           leader.",
    servers_text: "A, B and C",
    requests: &[("append {entry}", "{log}")],
    guarantees: &[
        "Of any two answers, one begins with the other.",
        "An answer ends with its entry, and has no repeated, refused or invented one.",
        "From 1.5\u{a0}s after the start or the last fault, a request succeeds within 1\u{a0}s if \
         no other is within 250\u{a0}ms of it.",
    ],
    faults: &[NETWORK, CRASHES, DEATH, PAUSES, IDS],
    passed_text: "All answers agreed on one order, and the log kept growing.",
    why_it_works: "An entry is confirmed only once it would survive the loss of any controller, \
        and every later decision builds on it.",
    possible_saving: "Messages fall when each carries several entries or heartbeats are slower, at \
        the price of longer waits.",
    hints: [
        "Start from your leader election. Forward each request to the leader inside a message, as \
         `{request: msg}`, so that the leader can `reply(msg.request, …)`. When is an entry safe, \
         even if the leader fails right afterward?",
        "Store each entry with its term. The leader may send its whole log, and answers once a \
         majority has an entry of its own term. A forwarded request can arrive twice.",
        "Vote only for a candidate whose log is at least as new as yours: compare the last terms, \
         then the lengths. A late, shorter copy from the leader must not remove entries.",
    ],
    starter_code: include_str!("../texts/starters/replicated-log.js"),
};

const STEPS: &[&str] = &["heat", "stir", "pour", "cool", "press", "cut", "drill", "pack"];

fn random(it: &mut Workload<'_>) {
    it.repeat((3, 14), |it| it.scattered(CHANGE, it.end));
    let server = one_of(it.dice, it.survivors);
    it.finally([request(2_400, CHANGE, server)]);
}

/// The start counts as a fault, because there is no leader yet.
fn is_easy(history: &History, append: &Request) -> bool {
    is_alone(history, append) && append.began.0 >= history.grace().0
}

fn safety(history: &History, append: &Request) -> Ruling {
    let (log, shown) = (array(history, append, "log")?, |it| got(history, it, "log"));
    if let Some((title, text)) = flaw(history, append, log) {
        return Err(Violation::new(LOGGED_ONCE, title, &text).showing([shown(append)]));
    }
    let disagrees = |other: &&Request| {
        let other = items(other, "log");
        !other.starts_with(log) && !log.starts_with(other)
    };
    let Some(other) = history.requests.iter().rfind(disagrees) else { return Ok(()) };
    let pairs = items(other, "log").iter().zip(log);
    let place = pairs.take_while(|(one, other)| one == other).count() + 1;
    let text = format!("They differ at entry {place}, so the machine’s steps have two orders.");
    let violation = Violation::new(ONE_ORDER, "Two logs disagree", &text);
    Err(violation.showing([shown(other), shown(append)]))
}

/// Returns the title and the text of a mistake that shows in `log` alone.
fn flaw(history: &History, append: &Request, log: &[Value]) -> Option<(&'static str, String)> {
    let own = &append.fields["entry"];
    let is_real = |entry: &Value| {
        history.requests.iter().any(|it| it.may_affect(append) && it.fields["entry"] == *entry)
    };
    if let Some(entry) = first_repeat(log) {
        Some(("An entry is in the log twice", format!("{} was sent only once.", show(entry))))
    } else if log.last() != Some(own) {
        let text = format!("The answer must be the log up to {}.", show(own));
        Some(("A log does not end with its entry", text))
    } else {
        let entry = show(log.iter().find(|entry| !is_real(entry))?);
        Some(("A log has a refused or invented entry", format!("No accepted request has {entry}.")))
    }
}
