//! Every reference passes, and every starter and wrong solution fails for its own reason.

use crate::{failure_of, install_engine, solution};
use challenges::Challenge::{self, *};
use challenges::check::{ChallengeTest, Cost, FailedRun, RUNS_WITH_FAULTS, Verdict, Version};
use challenges::guarantees::*;
use fault_search::Scenario;
use lesson::link::Link;
use lesson::live::AnyIntervention;

/// The guarantees of which a solution breaks one, and the verbs of which its failure needs one.
type Reason = (&'static [&'static str], &'static [&'static str]);

const NONE: &[&str] = &[];
const ANY: &[&str] = &["drop", "dup", "delay", "crash", "split", "pause"];
const CRASH: &[&str] = &["crash"];
const NETWORK: &[&str] = &["drop", "dup", "delay", "split"];

/// Returns the reasons for the starter and the three wrong solutions.
fn reasons(challenge: Challenge) -> [Reason; 4] {
    const TWICE: &[&str] = &[ONE_RECEIPT, CHARGED_ONCE];
    const PARCELS: &[&str] = &[IN_ORDER, SHIPS];
    match challenge {
        OrderNumbers => {
            [(&[UNIQUE], CRASH), (&[UNIQUE], NONE), (&[UNIQUE], NONE), (&[ANSWERS], ANY)]
        }
        ChargeOnce => [(TWICE, ANY), (TWICE, CRASH), (TWICE, ANY), (&[ONE_RECEIPT], ANY)],
        ShipOnce => [(PARCELS, ANY), (&[IN_ORDER], ANY), (PARCELS, CRASH), (&[SHIPS], NONE)],
        LikeCounter => [
            (&[CONVERGES, NO_EXTRA], ANY),
            (&[CONVERGES], NONE),
            (&[NEVER_FALLS], ANY),
            (&[NEVER_FALLS, CONVERGES], CRASH),
        ],
        Gossip => {
            [(&[SPREADS], ANY), (&[OVER_BUDGET_ID], NONE), (&[SPREADS], CRASH), (&[SPREADS], ANY)]
        }
        FailureDetector => [
            (&[ACCURATE], ANY),
            (&[ACCURATE], &["delay"]),
            (&[ACCURATE, COMPLETE], &["clock"]),
            (&[ACCURATE], CRASH),
        ],
        OwnWrites => [
            (&[NEVER_BACK, CATCHES_UP], ANY),
            (&[NEVER_BACK], ANY),
            (&[OVER_BUDGET_ID], NONE),
            (&[CATCHES_UP], ANY),
        ],
        FencedLease => {
            [(&[ANSWERS], ANY), (&[ONLY_GROWS], ANY), (&[ONLY_GROWS], ANY), (&[ANSWERS], ANY)]
        }
        Register => [
            (&[ANSWERS], CRASH),
            (&[LINEARIZABLE], ANY),
            (&[LINEARIZABLE], NONE),
            (&[LINEARIZABLE], NONE),
        ],
        Transfer => {
            [(&[ATOMIC, ANSWERS], ANY), (&[ATOMIC], ANY), (&[ATOMIC], CRASH), (&[ATOMIC], NETWORK)]
        }
        Election => {
            [(&[ELECTS], CRASH), (&[ONE_LEADER], NONE), (&[ONE_LEADER], ANY), (&[ONE_LEADER], ANY)]
        }
        ReplicatedLog => [
            (&[ANSWERS, LOGGED_ONCE], ANY),
            (&[ONE_ORDER], ANY),
            (&[ONE_ORDER], ANY),
            (&[LOGGED_ONCE], &["dup"]),
        ],
    }
}

/// Further wrong solutions, which pass version 1 of the test.
const SUBTLE: [(Challenge, &str, Reason); 11] = [
    (OrderNumbers, "request-id", (&[IN_RANGE], NONE)),
    (ShipOnce, "gives-up", (&[SHIPS], ANY)),
    (Gossip, "no-relay", (&[SPREADS], CRASH)),
    (Gossip, "speaks-once", (&[SPREADS], NONE)),
    (OwnWrites, "slow", (&[CATCHES_UP], NONE)),
    (Register, "id-as-version", (&[LINEARIZABLE], NONE)),
    (Transfer, "one-dollar", (&[ANSWERS, ATOMIC], NONE)),
    (ReplicatedLog, "longest-log", (&[ONE_ORDER], ANY)),
    (ReplicatedLog, "old-term-commit", (&[ONE_ORDER], ANY)),
    (ReplicatedLog, "vote-in-memory", (&[ONE_ORDER], CRASH)),
    (ReplicatedLog, "recites", (&[LOGGED_ONCE], NONE)),
];

/// Tests a solution that must pass, and returns its costs.
fn costs_of(challenge: Challenge, name: &str, version: Version) -> Vec<Cost> {
    install_engine();
    let runs = effort::by_level(3, RUNS_WITH_FAULTS, RUNS_WITH_FAULTS);
    let test = ChallengeTest::new(challenge, &solution(challenge, name)).with_version(version);
    let verdict = test.with_seeds(1..=runs).finish();
    let Verdict::Passed { runs: passed, costs } = &verdict else {
        panic!("{verdict}\n{verdict:?}")
    };
    assert_eq!(*passed, runs);
    costs.clone()
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn an_election_with_long_timeouts_passes_both_versions() {
    for version in [Version::One, Version::Two] {
        costs_of(Election, "400-800", version);
    }
}

fn reference_passes(challenge: Challenge) {
    let costs = costs_of(challenge, "reference", Version::Two);
    assert!(costs.len() >= 2 && costs.iter().all(|cost| cost.yours == cost.reference), "{costs:?}");
}

fn wrong_solutions_fail(challenge: Challenge) {
    let names = ["starter", "wrong-1", "wrong-2", "wrong-3"].into_iter().zip(reasons(challenge));
    let subtle =
        SUBTLE.into_iter().filter(|it| it.0 == challenge).map(|(_, name, why)| (name, why));
    let mut problems = Vec::new();
    for (name, (guarantees, verbs)) in names.chain(subtle).take(effort::by_level(1, 8, 8)) {
        let failed = failure_of(challenge, &solution(challenge, name));
        let has =
            |verb| failed.link.interventions.iter().any(|text| text.contains(&format!(".{verb}.")));
        let is_expected = guarantees.contains(&failed.guarantee.as_str())
            && (verbs.is_empty() || verbs.iter().any(has))
            && (name != "starter" || failed.seed.is_some());
        let is_short = failed.guarantee == OVER_BUDGET_ID || failed.requests + failed.faults <= 12;
        if !is_expected || !is_short {
            problems.push(format!("{name}: {failed} {:?}", failed.link.interventions));
        }
        if failed.guarantee != OVER_BUDGET_ID {
            assert_replays(&failed);
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

/// Asserts that the failing link, after being shared, shows the same verdict in the lab.
pub(crate) fn assert_replays(failed: &FailedRun) {
    let trace = challenges::lesson().run(&Link::parse(&failed.link.to_url_safe()));
    assert_eq!(trace.complaints, []);
    for (time, intervention) in
        Scenario::parse(challenges::lesson(), &failed.link, &trace.cast).interventions
    {
        let AnyIntervention::MessageFault(name, _) = intervention else { continue };
        let message = trace.messages.iter().find(|it| it.name == name).expect("the message exists");
        assert!(trace.record(message.send_event).time <= time, "{:?}", failed.link.interventions);
    }
    let failure = challenges::first_failure(&trace).expect("the link fails");
    let violation = &failure.violation;
    if violation.exhibits.iter().any(|it| it.request.is_some()) {
        assert!(challenges::blamed_handler(&trace, &failure).is_some(), "{failed}");
    }
    assert!(violation.exhibits.iter().all(|it| it.value.parse::<f64>().is_err()), "{failed}");
    assert_eq!((violation.guarantee, &violation.text), (failed.guarantee.as_str(), &failed.text));
    assert_eq!(violation.exhibits, failed.exhibits);
    assert_eq!(Some(violation.time), lesson::live::shown_time(&failed.link));
    assert!(!failed.exhibits.is_empty(), "{failed}");
}

/// Code that does nothing, always refuses, or always gives one answer.
fn lazy_solutions_fail(challenge: Challenge) {
    let handlers = |body: &str| -> String {
        let requests = challenge.spec().requests.iter();
        requests.map(|it| format!("on(\"{}\", (msg) => {{ {body} }});\n", it.verb)).collect()
    };
    let answer = "reply(msg, { number: 1, receipt: 1, total: 0, items: [], count: 0, texts: [], \
                  address: null, value: null, balance: 105, log: [msg.entry ?? null] });";
    let state = |suspects: &str, leader: &str| {
        format!("disk = {{ term: 1 }}; memory = {{ suspects: {suspects}, leader: {leader} }};")
    };
    let sources = if challenge.is_judged_by_state() {
        [state("[]", "null"), state("peers", "me"), state("[\"C\"]", "\"C\"")]
    } else {
        [handlers(""), handlers("refuse(msg);"), handlers(answer)]
    };
    for source in sources {
        let failed = failure_of(challenge, &source);
        assert!(
            ![NO_ERROR, WELL_FORMED, OVER_LIMIT_ID].contains(&&*failed.guarantee),
            "{source}{failed}"
        );
    }
    assert!([NO_ERROR, WELL_FORMED].contains(&&*failure_of(challenge, "").guarantee));
}

macro_rules! test_each {
    ($($module:ident: $challenge:ident,)+) => {$(
        mod $module {
            #[test]
            #[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
            fn the_reference_passes_with_its_stated_costs() {
                super::reference_passes(super::$challenge);
            }

            #[test]
            #[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
            fn wrong_solutions_fail_in_a_short_run_that_replays() {
                super::wrong_solutions_fail(super::$challenge);
            }

            #[test]
            #[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
            fn lazy_solutions_fail() {
                super::lazy_solutions_fail(super::$challenge);
            }
        }
    )+};
}

test_each! {
    order_numbers: OrderNumbers,
    charge_once: ChargeOnce,
    ship_once: ShipOnce,
    like_counter: LikeCounter,
    gossip: Gossip,
    failure_detector: FailureDetector,
    own_writes: OwnWrites,
    fenced_lease: FencedLease,
    register: Register,
    transfer: Transfer,
    election: Election,
    replicated_log: ReplicatedLog,
}
