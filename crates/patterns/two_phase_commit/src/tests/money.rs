//! Tests that money is conserved and that no balance becomes negative, in over a thousand random
//! runs. The runs have concurrent transfers, crashes, message loss and partitions. Another test
//! checks that such runs do lose money without a commit protocol (`protocol=none`).

use super::run;
use crate::checks::guarantees::{
    AGREEMENT, GROUNDED, LOCKED, LOGGED, MONEY, OVERDRAFT, STABILITY, TERMINATION, UNANIMITY,
};
use lesson::run::Trace;
use sim::random::{Random, StreamPurpose, uniform_below};
use testing::{assert_holds, metric};

/// Returns a random query with transfers in all directions, mid-step crashes, partitions, and lost
/// and duplicated messages.
pub(super) fn chaos_query(protocol: &str, number: u64) -> String {
    let mut rng = Random::stream(0xba4c, StreamPurpose::Test, [number, 0, 0]);
    let mut draw = |sides: u64| uniform_below(&mut rng, sides);
    let nodes = 2 + draw(3);
    let mut interventions = Vec::new();
    for _ in 0..2 + draw(5) {
        let (from, amount) = (1 + draw(nodes), 1 + draw(2_000));
        let to = 1 + (from + draw(nodes - 1)) % nodes;
        let at = 1 + draw(600);
        interventions.push(match draw(4) {
            0 => format!("{at}ms.share.C.N{from}.{amount}"),
            _ => format!("{at}ms.transfer.C.N{from}.N{to}.{amount}"),
        });
    }
    for _ in 0..1 + draw(4) {
        let at = 1 + draw(900);
        let who = match draw(nodes + 1) {
            0 => "C".to_string(),
            node => format!("N{node}"),
        };
        interventions.push(match draw(3) {
            0 => format!("{at}ms.crash.{who}"),
            _ => format!("{at}ms.crash.{who}.{}", draw(4)),
        });
        interventions.push(format!("{}ms.restart.{who}", at + 1 + draw(900)));
    }
    if draw(2) == 0 {
        let at = draw(700) + 1;
        interventions.push(format!("{at}ms.split.C,N1.N2"));
        interventions.push(format!("{}ms.heal", at + draw(800)));
    }
    // A mid-step crash waits until the node sends messages, so it can happen after the restart that
    // was meant to follow it. Crash and restart every node at the end, so that all of them are up
    // for the final audit.
    let all = (1..=nodes).map(|node| format!("N{node}")).chain(["C".to_string()]);
    interventions.extend(all.map(|who| format!("2.5s.crash.{who}~2.6s.restart.{who}")));
    interventions.push("4s.audit.C".to_string());
    let (latency, loss) = (["constant", "uniform", "exponential"][draw(3) as usize], draw(20));
    format!(
        "protocol={protocol}&participants={nodes}&concurrent={}&latency={latency}&loss={loss}%&\
         dup={}%&seed={number}&do={}",
        1 + draw(4),
        draw(20),
        interventions.join("~")
    )
}

fn initial_total(trace: &Trace) -> Option<f64> {
    Some((trace.cast.len() - 1) as f64 * 2_500.0)
}

#[test]
fn money_is_conserved_in_chaos_runs() {
    let (mut committed, mut aborted, mut audits) = (0.0, 0.0, 0);
    for number in 0..effort::cases(1_200) {
        let protocol = ["basic", "presumed-abort", "cooperative"][number as usize % 3];
        let query = chaos_query(protocol, number);
        let trace = run(&query);
        for guarantee in
            [MONEY, OVERDRAFT, AGREEMENT, UNANIMITY, GROUNDED, STABILITY, LOGGED, LOCKED]
        {
            assert_holds(&trace, guarantee);
        }
        // Every node is up and the partition has healed, so all nodes eventually decide.
        assert_holds(&trace, TERMINATION);
        assert_eq!(metric(&trace, "undecided"), Some(0.0), "{query}");
        assert_eq!(metric(&trace, "money"), initial_total(&trace), "{query}");
        if let Some(found) = metric(&trace, "audit") {
            assert_eq!(Some(found), initial_total(&trace), "an audit is a transaction: {query}");
            audits += 1;
        }
        committed += metric(&trace, "committed").expect("a count");
        aborted += metric(&trace, "aborted").expect("a count");
    }
    assert!(
        committed > effort::minimum(1_200) && aborted > effort::minimum(1_000),
        "{committed} committed, {aborted} aborted"
    );
    assert!(audits > effort::minimum(400), "only {audits} audits got through");
}

#[test]
fn without_a_protocol_money_is_lost_and_the_audit_says_so() {
    let (mut lost, mut found) = (0, 0);
    for number in 0..effort::cases(300) {
        let trace = run(&chaos_query("none", number));
        assert_holds(&trace, OVERDRAFT);
        let money = metric(&trace, "money");
        lost += u32::from(money < initial_total(&trace));
        assert!(money <= initial_total(&trace), "nothing is ever credited twice");
        found +=
            u32::from(metric(&trace, "audit").is_some_and(|sum| Some(sum) < initial_total(&trace)));
    }
    assert!(lost > effort::minimum(20), "money was lost in {lost} runs");
    assert!(found > effort::minimum(10), "{found} audits found less");
}

/// An audit runs during a transfer of $1,000 to Node 2. The money arrives after Node 2 has read its
/// balance for the audit, but before that read is logged on disk. Node 2 must report the balance
/// that it read, even when it resends its reply. The audit therefore misses the $1,000.
#[test]
fn without_a_protocol_an_audit_adds_up_what_it_has_read() {
    for interventions in ["30ms.audit.C", "0.drop.N2-C.1~30ms.audit.C"] {
        let trace = run(&format!("protocol=none&latency=constant&do={interventions}"));
        assert_eq!(metric(&trace, "audit"), Some(4_000.0), "{interventions}");
        assert_eq!(metric(&trace, "money"), Some(5_000.0), "{interventions}");
    }
}
