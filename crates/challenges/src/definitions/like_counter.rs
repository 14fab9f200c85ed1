//! Like counter: a server's count never falls or exceeds the likes, and catches up when it is calm.

use super::*;
use lesson::pluralize;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("server", "Server": A B C),
        clients: &["Ana", "Ben"],
        requests: &[
            RequestKind {
                verb: "like",
                label: "Like",
                only_server: None,
                args: &[at("server")],
                phrases: ["like the post", "Liking", "I liked it."],
            },
            RequestKind {
                verb: "count",
                label: "Count",
                only_server: None,
                args: &[at("server")],
                phrases: ["count the likes", "Counting", "Likes: {count}"],
            },
        ],
        servers_allowed_down: 0..0,
        grace_period: Span::ms(1_000),
        faults: &[Kind::Split],
        feature: Feature::None,
        guarantees: &[NO_EXTRA, NEVER_FALLS, CONVERGES, ANSWERS],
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
        cut: Cut::Off(&[C]),
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |name, likes| {
            (name == "count" && likes >= 0).then(|| pluralize(likes.unsigned_abs(), "like"))
        },
    },
    plan: Plan {
        end: 1_500,
        slowest: 800,
        changes_max: 32,
        late_death: None,
        steady: || changes(20, 10, 50, |turn| turn % 3),
        random,
        costs: Costs {
            unit: "like",
            counted: Some("like"),
            references: &[(Messages, 21), (Lines, 150)],
            budget: None,
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Three servers count the likes of a post, and each answers by itself. A count must never \
           fall or include a like twice. When the network recovers, every server must show every \
           like.",
    servers_text: "A, B and C",
    requests: &[("like", "{}"), ("count", "{count}")],
    guarantees: &[
        "A count never exceeds the number of likes.",
        "A server’s count never falls, and includes the likes that it confirmed.",
        "Every server has every confirmed like once the faults have stopped for 1\u{a0}s.",
        ALWAYS_ANSWERS,
    ],
    faults: &[NETWORK, CRASHES, IDS],
    passed_text: "No like was lost or counted twice, and the servers caught up.",
    why_it_works: "A confirmed like survives a crash, and hearing of it late or twice does no \
        harm.",
    possible_saving: "Messages fall when the servers exchange likes less often, or only while \
        another server may be behind.",
    hints: [
        "The message `liked` means “add one”. What happens to the count if that message is lost, \
         or arrives twice?",
        "Send your state instead of a change, and repeat it with `every`. One total is not enough, \
         because two servers that both show 1 may have different likes.",
        "Keep one count per server in `disk`, and raise only your own. When counts arrive, keep \
         the larger number in each entry. The answer is their sum.",
    ],
    starter_code: include_str!("../texts/starters/like-counter.js"),
};

fn random(it: &mut Workload<'_>) {
    it.repeat((1, 12), |it| it.in_burst(CHANGE));
    it.repeat((14, 14), |it| it.scattered(READ, it.end + 500));
    it.finally(reads(it.survivors, 2_000, 0));
}

fn safety(history: &History, request: &Request) -> Ruling {
    let count = whole_number(history, request, "count")?;
    let (server, shown) = (server_of(history, request), |it| got(history, it, "count"));
    let sent = likes(history, |like| like.may_affect(request));
    if count > sent.into() {
        let text = format!("{server} shows more likes than there are.");
        let violation = Violation::new(NO_EXTRA, "A count is too high", &text);
        return Err(violation.showing([tally("The clients had sent", sent), shown(request)]));
    }
    let is_own = |it: &Request| it.server == request.server && it.precedes(request);
    let is_higher = |it: &Request| it.answer_field("count").and_then(Value::as_i64) > Some(count);
    if let Some(higher) = history.of_kind("count").rfind(|it| is_own(it) && is_higher(it)) {
        let text = format!("Both answers came from {server}, and no like can be taken back.");
        let violation = Violation::new(NEVER_FALLS, "A count fell", &text);
        return Err(violation.showing([shown(higher), shown(request)]));
    }
    let own = likes(history, is_own);
    if count < own.into() {
        let text = format!("The count of {server} must include every like that it has confirmed.");
        let violation = Violation::new(NEVER_FALLS, "A server lost its own like", &text);
        let confirmed = tally(&format!("{server} had confirmed"), own);
        return Err(violation.showing([confirmed, shown(request)]));
    }
    Ok(())
}

fn convergence(history: &History, request: &Request) -> Ruling {
    let grace = history.grace();
    let old = likes(history, |like| like.precedes_by(grace, request));
    if whole_number(history, request, "count")? >= old.into() {
        return Ok(());
    }
    let server = server_of(history, request);
    let text = format!("Everything had worked for {grace}, so {server} had to show all of them.");
    let confirmed = tally(&format!("Confirmed at least {grace} earlier"), old);
    let violation = Violation::new(CONVERGES, &format!("{server} still lacks a like"), &text);
    Err(violation.showing([confirmed, got(history, request, "count")]))
}

fn likes(history: &History, counts: impl Fn(&Request) -> bool) -> u32 {
    history.of_kind("like").filter(|like| counts(like)).count() as u32
}

fn tally(label: &str, likes: u32) -> Exhibit {
    Exhibit { label: label.to_string(), value: pluralize(likes, "like"), request: None }
}
