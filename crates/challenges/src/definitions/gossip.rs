//! Gossip: a server shows only real posts, and gets every post that a running server has.

use super::*;

pub(super) const DEFINITION: Definition = Definition {
    spec: ChallengeSpec {
        servers: servers!("server", "Server": A B C D E F G H I),
        clients: &["Ana", "Ben"],
        requests: &[
            RequestKind {
                verb: "post",
                label: "Post",
                only_server: None,
                args: &[at("server"), word("text", POSTS)],
                phrases: ["post {text}", "Posting {text}", "I posted {text}."],
            },
            RequestKind {
                verb: "read",
                label: "Read",
                only_server: None,
                args: &[at("server")],
                phrases: ["read", "Reading", "I read {texts}."],
            },
        ],
        servers_allowed_down: 0..9,
        grace_period: Span::ms(2_000),
        faults: &[Kind::Split],
        feature: Feature::None,
        guarantees: &[REAL_POSTS, SPREADS, ANSWERS],
    },
    judge: Judge::Answers(Rules {
        change: accept,
        read: safety,
        convergence,
        refused: rejudge,
        repeated: ignore,
        unexpected: |history, it| {
            is_repeat(history, it, "text").then_some("the same text was posted twice")
        },
        progress: Progress::Always,
    }),
    controls: Controls {
        cut: Cut::Off(&[NodeId(7), NodeId(8)]),
        has_pause: false,
        outfit: Outfit::Casual,
        quantity: |_, _| None,
    },
    plan: Plan {
        end: 1_200,
        slowest: 400,
        changes_max: 24,
        late_death: None,
        steady,
        random,
        costs: Costs {
            unit: "post",
            counted: Some("post"),
            references: &[(Messages, 65), (Lines, 210)],
            budget: Some((Messages, 80)),
        },
    },
    task: TASK,
};

const TASK: TaskTexts = TaskTexts {
    text: "Spread each post to nine servers within two seconds, using at most eight messages per \
           post. One server may fail for good. Whatever a surviving server has, all survivors must \
           get.",
    servers_text: "A to I",
    requests: &[("post {text}", "{}"), ("read", "{texts}")],
    guarantees: &[
        "No post is invented or listed twice.",
        "Every running server has every post once the faults have stopped for 2\u{a0}s.",
        ALWAYS_ANSWERS,
        "Without faults, 30 posts in a run of 4.5\u{a0}s take at most 8 messages each.",
    ],
    faults: &[NETWORK, CRASHES, DEATH, IDS],
    passed_text: "Every post reached every surviving server, within the budget.",
    why_it_works: "Servers also pass on the posts of others and keep trying, so a post does not \
        depend on one message or one server.",
    possible_saving: "Messages fall when each carries more posts, at the price of a slower \
        spread.",
    hints: [
        "A post that is sent only once never reaches a server that was down. One message can carry \
         many posts, so repeating need not cost more.",
        "Use `every` to send all your posts to one other server per round. The budget allows 240 \
         messages in 4.5\u{a0}s, which is about one per server every 170\u{a0}ms.",
        "A fixed ring breaks when one server stays down. Change the partner in each round, for \
         example to the server 1, 2 and then 4 places after you.",
    ],
    starter_code: include_str!("../texts/starters/gossip.js"),
};

const POSTS: &[&str] = &["hello", "lunch", "rain", "party", "sale", "goal", "snow", "cake"];

fn steady() -> Vec<Planned> {
    let reads = (0..9).map(|server| request(3_500, READ, NodeId(server)));
    changes(30, 10, 50, |turn| turn * 4 % 9).into_iter().chain(reads).collect()
}

fn random(it: &mut Workload<'_>) {
    it.repeat((1, 8), |it| it.in_burst(CHANGE));
    it.repeat((6, 6), |it| it.in_burst(READ));
    it.finally(reads(it.survivors, 2_600, 0));
}

fn safety(history: &History, read: &Request) -> Ruling {
    let texts = array(history, read, "texts")?;
    let is_real = |text: &Value| {
        history.of_kind("post").any(|post| post.may_affect(read) && post.fields["text"] == *text)
    };
    let (title, text) = if let Some(text) = texts.iter().find(|text| !is_real(text)) {
        (
            "A server shows an invented post",
            format!("No accepted post has the text {}.", show(text)),
        )
    } else if let Some(text) = first_repeat(texts) {
        ("A server shows a post twice", format!("{} was posted only once.", show(text)))
    } else {
        return Ok(());
    };
    Err(Violation::new(REAL_POSTS, title, &text).showing([got(history, read, "texts")]))
}

fn convergence(history: &History, read: &Request) -> Ruling {
    let (texts, grace) = (items(read, "texts"), history.grace());
    let is_due = |it: &&Request| {
        it.precedes_by(grace, read) && history.faults.status(it.server) == Status::Up
    };
    for witness in history.requests.iter().filter(is_due) {
        let posted = witness.fields.get("text");
        let known = posted.map_or_else(|| items(witness, "texts"), std::slice::from_ref);
        let Some(missing) = known.iter().find(|text| !texts.contains(text)) else { continue };
        let (source, server) = (server_of(history, witness), server_of(history, read));
        let text = format!(
            "{source} had {} and is running. {server} still lacks it after {grace} without a new \
             fault.",
            show(missing)
        );
        let proof = match posted {
            Some(_) => confirmed(history, witness),
            None => got(history, witness, "texts"),
        };
        let violation = Violation::new(SPREADS, &format!("A post did not reach {server}"), &text);
        return Err(violation.showing([proof, got(history, read, "texts")]));
    }
    Ok(())
}
