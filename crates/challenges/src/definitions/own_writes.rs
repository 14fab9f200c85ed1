//! Read your writes: no customer goes back to an older address, and followers catch up when it is
//! calm. Saves are ordered as the leader receives them.

use super::*;
use crate::check::Version;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: &[("Leader A", "server"), ("Follower B", "server"), ("Follower C", "server")],
        clients: &["Ana", "Ben", "Cleo"],
        requests: &[
            RequestKind {
                verb: "save",
                label: "Save",
                only_server: Some(A),
                args: &[word("address", STREETS)],
                phrases: ["save {address}", "Saving {address}", "I saved {address}."],
            },
            RequestKind {
                verb: "load",
                label: "Load",
                only_server: None,
                args: &[at("server")],
                phrases: ["load the address", "Loading", "I see {address}."],
            },
        ],
        servers_allowed_down: 0..0,
        grace_period: Span::ms(1_000),
        faults: &[Kind::Split, Kind::Clock],
        feature: Feature::Tokens,
        guarantees: &[NEVER_BACK, REAL_ADDRESS, CATCHES_UP, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: accept,
        read: safety,
        convergence,
        refused: rejudge,
        repeated: ignore,
        unexpected: |history, it| {
            is_repeat(history, it, "address").then_some("the same address was saved twice")
        },
        progress: Progress::WhenCalm(|_, _| true),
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
        changes_max: 16,
        late_death: None,
        steady,
        random,
        costs: Costs {
            unit: "load",
            counted: Some("load"),
            references: &[(Wait, 200), (Lines, 280)],
            budget: Some((Wait, 200)),
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Customers save an address at the leader, A, and load it from any server. Nobody may see \
           an older address than one they saved or saw. The address is `null` at first. If a reply \
           has a `token`, the customer sends it with each later request.",
    servers_text: "A, B and C",
    requests: &[("save {address, token} at A", "{token}"), ("load {token}", "{address, token}")],
    guarantees: &[
        "No customer goes back to an older address, or sees an invented one.",
        "Once the faults have stopped for 1\u{a0}s, a request succeeds within 1\u{a0}s, and no \
         load misses a save that is 1\u{a0}s old.",
        "Without faults, a typical load takes 20\u{a0}ms, so followers answer by themselves.",
    ],
    faults: &[NETWORK, CRASHES, CLOCKS, IDS],
    passed_text: "No customer went back to an older address, and the followers caught up.",
    why_it_works: "A load is answered only with an address that is at least as new as the \
        customer’s latest.",
    possible_saving: "The wait cannot fall below one round trip of 20\u{a0}ms, which a load takes \
        whenever its server can answer alone.",
    hints: [
        "Cut off a follower, save an address and load it there. How could the follower know that \
         it is behind this customer?",
        "Give each address a version, and return it as the `token` of every reply, also of a load. \
         A follower that is behind the token must not answer from its own copy.",
        "Forward such a request with `send(\"A\", \"forward\", {request: msg})`, so that it keeps \
         its `from` and `id`, and A can `reply(msg.request, …)`. Let A repeat its copy with \
         `every`, and let followers accept only higher versions.",
    ],
    starter_code: include_str!("../texts/starters/own-writes.js"),
};

const STREETS: &[&str] = &["Elm", "Pine", "Oak", "Maple", "Birch", "Cedar", "Willow", "Ash"];

fn steady() -> Vec<Planned> {
    let loads = (0..20).map(|turn| request(1_100 + 60 * turn, READ, [B, C][turn as usize % 2]));
    let all = [request(10, CHANGE, A)].into_iter().chain(loads);
    all.map(|it| Planned { client: Some(0), ..it }).collect()
}

/// Two customers wait for each answer. The third has no token at the end, so a stale follower
/// answers by itself. In version 2, any customer then saves an address and loads it anywhere.
fn random(it: &mut Workload<'_>) {
    for client in [Some(0), Some(1)] {
        let mut ms = it.dice.between(1, 300);
        while ms < it.end {
            let planned = Planned { ms, client, ..it.mostly_read() };
            it.all.push(planned);
            ms += one_of(it.dice, &[25, 25, 60, 300]);
        }
    }
    let [one, other] = one_of(it.dice, &[[B, C], [C, B]]);
    let loads = [(2_000, 2, one), (2_100, 2, other), (2_200, 0, A), (2_300, 1, other)];
    it.finally(loads.map(|(ms, by, at)| Planned { client: Some(by), ..request(ms, READ, at) }));
    if it.version == Version::Two {
        let (client, server) = (Some(one_of(it.dice, &[0, 1, 2])), one_of(it.dice, &[A, B, C]));
        let last = [request(2_400, CHANGE, A), request(2_500, READ, server)];
        it.finally(last.map(|it| Planned { client, ..it }));
    }
}

fn safety(history: &History, load: &Request) -> Ruling {
    let address = required(history, load, ("address", "an address or null"), Some)?;
    let is_source = |save: &Request| save.may_affect(load) && save.fields["address"] == *address;
    if !address.is_null() && !history.of_kind("save").any(is_source) {
        let text = "No accepted save has this address. Before the first save, the address is null.";
        let violation = Violation::new(REAL_ADDRESS, "A customer got an invented address", text);
        return Err(violation.showing([exhibit(history, load)]));
    }
    let seen = version(history, load);
    let own = history.requests.iter().filter(|it| it.client == load.client && it.precedes(load));
    let Some(newer) = own.rev().find(|it| version(history, it) > seen) else { return Ok(()) };
    let (customer, server) = (history.challenge.node_name(load.client), server_of(history, load));
    let verb = if newer.kind == "save" { "saved" } else { "seen" };
    let text = format!("{customer} had already {verb} a newer address than the one from {server}.");
    let violation = Violation::new(NEVER_BACK, &format!("{customer} got an older address"), &text);
    Err(violation.showing([exhibit(history, newer), exhibit(history, load)]))
}

fn convergence(history: &History, load: &Request) -> Ruling {
    let grace = history.grace();
    let latest = history.of_kind("save").rfind(|save| save.precedes_by(grace, load));
    let Some(save) = latest.filter(|save| version(history, save) > version(history, load)) else {
        return Ok(());
    };
    let server = server_of(history, load);
    let text = format!("Everything had worked for {grace}, so {server} had to be up to date.");
    let violation = Violation::new(CATCHES_UP, &format!("{server} is still stale"), &text);
    Err(violation.showing([exhibit(history, save), exhibit(history, load)]))
}

/// Returns the position among all saves of the address that `request` saved or loaded.
fn version(history: &History, request: &Request) -> Option<usize> {
    let address = request.fields.get("address").or(request.answer_field("address"))?;
    history.of_kind("save").position(|save| save.fields["address"] == *address)
}

fn exhibit(history: &History, request: &Request) -> Exhibit {
    if request.kind == "save" {
        confirmed(history, request)
    } else {
        got(history, request, "address")
    }
}
