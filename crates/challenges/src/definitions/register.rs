//! Quorum register: reads and writes are linearizable.

use super::*;
use sim::linearizable::{Operation, Register, RegisterCall, Verdict, check_linearizable};
use sim::sorted::sort_by_key;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("clinic", "Clinic": A B C),
        clients: &["Doctor 1", "Doctor 2"],
        requests: &[
            RequestKind {
                verb: "write",
                label: "Write",
                only_server: None,
                args: &[at("clinic"), word("value", ALLERGIES)],
                phrases: ["write {value}", "Writing {value}", "I wrote {value}."],
            },
            RequestKind {
                verb: "read",
                label: "Read",
                only_server: None,
                args: &[at("clinic")],
                phrases: ["read", "Reading", "I read {value}."],
            },
        ],
        servers_allowed_down: 0..3,
        grace_period: Span::ms(500),
        faults: &[Kind::Split, Kind::Clock],
        feature: Feature::None,
        guarantees: &[LINEARIZABLE, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: accept,
        read: safety,
        convergence: accept,
        refused: rejudge,
        repeated: ignore,
        unexpected: |_, _| None,
        progress: Progress::WhenCalm(|_, _| true),
    }),
    controls: Controls {
        cut: Cut::Off(&[C]),
        has_pause: false,
        outfit: Outfit::Doctor,
        quantity: |_, _| None,
    },
    plan: Plan {
        end: 1_200,
        slowest: 800,
        changes_max: 9,
        late_death: None,
        steady,
        random,
        costs: Costs {
            unit: "request",
            counted: None,
            references: &[(Messages, 80), (Wait, 600), (Lines, 440)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Three clinics keep a patient’s allergy record, which is `null` at first. Reads and \
           writes at any clinic must behave as if there were one copy. Keep working when one \
           clinic fails for good.",
    servers_text: "A, B and C",
    requests: &[("write {value}", "{}"), ("read", "{value}")],
    guarantees: &[
        "Each request takes effect at one moment between its start and its answer \
         (linearizability).",
        "Once the faults have stopped for 0.5\u{a0}s, a request succeeds within 1\u{a0}s.",
    ],
    faults: &[NETWORK, CRASHES, DEATH, CLOCKS, IDS],
    passed_text: "The clinics acted like one copy and kept answering.",
    why_it_works: "Any two majorities share a clinic, so a request finds whatever an earlier one \
        has stored or returned.",
    possible_saving: "Messages and waits fall when a read skips storing a value that a majority \
        already holds.",
    hints: [
        "Any clinic can fail, so each needs a copy. If every write and every read waits for two of \
         the three, how many clinics do they share?",
        "A write first asks a majority for the highest version, and then stores a higher one on a \
         majority. Break ties by the writer’s name, never reuse a version, and let a clinic keep \
         only the newer copy.",
        "A read can see a value that only one clinic has, and the next read can miss it. Before a \
         read answers, store what it saw on a majority. Count each clinic’s answer once per \
         request and round.",
    ],
    starter_code: include_str!("../texts/starters/register.js"),
};

const ALLERGIES: &[&str] = &["sulfa", "latex", "nuts", "pollen", "soy", "egg", "iodine", "dust"];

fn steady() -> Vec<Planned> {
    (0..20).map(|turn| request(10 + 100 * turn as u64, turn % 2, [A, B, C][turn % 3])).collect()
}

fn random(it: &mut Workload<'_>) {
    it.repeat((6, 24), Workload::mostly_read);
    let [writer, reader] = [(); 2].map(|()| one_of(it.dice, it.survivors));
    it.finally(reads(it.survivors, 1_400, 150));
    it.finally([request(1_900, CHANGE, writer), request(2_100, READ, reader)]);
}

/// A value, as the position of its first write. `None` is the initial `null`.
type Version = Option<usize>;

fn safety(history: &History, read: &Request) -> Ruling {
    let value = required(history, read, ("value", "a value or null"), Some)?;
    let is_source = |write: &Request| write.may_affect(read) && write.fields["value"] == *value;
    if !value.is_null() && !history.of_kind("write").any(is_source) {
        let text = "No accepted write has this value. Before the first write, the value is null.";
        let violation = Violation::new(LINEARIZABLE, "A read got an invented value", text);
        return Err(violation.showing([got(history, read, "value")]));
    }
    let counts =
        |it: &&Request| it.is_confirmed() || is_write(it) && it.outcome != Outcome::Refused;
    let requests: Vec<&Request> = history.requests.iter().filter(counts).collect();
    let operations: Vec<_> = requests.iter().map(|it| operation(history, it)).collect();
    match check_linearizable(&Register { initial_value: None }, &operations, SEARCH_STEPS) {
        Verdict::NotLinearizable(proof) => {
            Err(explain(history, proof.iter().map(|at| requests[*at]).collect()))
        }
        Verdict::Linearizable | Verdict::Unknown => Ok(()),
    }
}

fn is_write(request: &Request) -> bool {
    request.kind == "write"
}

fn value_of(request: &Request) -> &Value {
    request.fields.get("value").or(request.answer_field("value")).unwrap_or(&Value::Null)
}

fn operation(
    history: &History,
    request: &Request,
) -> Operation<RegisterCall<Version>, Option<Version>> {
    let version = history.of_kind("write").position(|it| value_of(it) == value_of(request));
    let (call, answer) = if is_write(request) {
        (RegisterCall::Write(version), None)
    } else {
        (RegisterCall::Read, Some(version))
    };
    let response = request.is_confirmed().then_some((request.order.1, answer));
    Operation { call, invocation_index: request.order.0, response }
}

/// Describes requests that have no valid order.
fn explain(history: &History, mut proof: Vec<&Request>) -> Violation {
    sort_by_key(&mut proof, |request| request.order.1);
    let (title, text) = match proof[..] {
        [.., newer, read] if !is_write(read) && newer.precedes(read) => {
            let title = if is_write(newer) {
                "A read missed a confirmed write"
            } else {
                "A later read got an older value"
            };
            let (new, old) = (show(value_of(newer)), show(value_of(read)));
            (title, format!("With one copy, the record could not have gone from {new} to {old}."))
        }
        _ => {
            let text = "With one copy, these requests could not have had these results.";
            ("No order explains the answers", text.to_string())
        }
    };
    let exhibit = |request: &Request| match (is_write(request), request.is_confirmed()) {
        (false, _) => got(history, request, "value"),
        (true, true) => confirmed(history, request),
        (true, false) => asked(history, request),
    };
    Violation::new(LINEARIZABLE, title, &text).showing(proof.into_iter().map(exhibit))
}
