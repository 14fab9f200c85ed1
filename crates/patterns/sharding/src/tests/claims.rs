//! Tests that each experiment shows what its text claims. Also tests the formulas that predict the
//! metrics.

use super::{count, row};
use crate::Sharding;
use crate::checks::guarantees::{FRESH, KEPT, MINIMAL, SETTLED};
use crate::engine::message::Note;
use crate::engine::placement::{NodeSet, letter};
use lesson::Lesson;
use lesson::link::Link;
use lesson::run::Trace;
use testing::{
    assert_holds, assert_no_violations, assert_violated, experiment, mean, metric, notes,
    predicted, run,
};

fn run_experiment(id: &str) -> Trace {
    run::<Sharding>(experiment::<Sharding>(id))
}

/// Returns the sender, the receiver and the carts of every handoff.
fn handoffs(id: &str) -> Vec<(char, char, Vec<u16>)> {
    let all = notes::<Sharding>(experiment::<Sharding>(id)).into_iter();
    let handoff = |(_, from, note)| match note {
        Note::HandedOff { to, keys, .. } => Some((letter(from), letter(to), keys)),
        _ => None,
    };
    all.filter_map(handoff).collect()
}

#[test]
fn mod_n_moves_nine_carts_and_six_of_them_between_old_nodes() {
    let trace = run_experiment("careful-mod");
    assert_no_violations(&trace);
    assert_violated(&trace, MINIMAL);
    let needless = handoffs("careful-mod").into_iter().filter(|(_, to, _)| *to != 'D');
    assert_eq!((metric(&trace, "moved"), needless.flat_map(|it| it.2).count()), (Some(9.0), 6));
}

#[test]
fn a_leaving_node_hands_off_only_its_own_carts() {
    assert_eq!(handoffs("remove-node"), [('B', 'C', vec![22, 88]), ('B', 'D', vec![55])]);
}

#[test]
fn a_fourth_node_takes_a_quarter_of_many_carts_from_all_nodes() {
    let sizes: Vec<usize> = handoffs("thousand-carts").iter().map(|it| it.2.len()).collect();
    assert!(sizes.len() == 3 && sizes.iter().all(|size| (55..115).contains(size)), "{sizes:?}");
    assert!((220..280).contains(&sizes.iter().sum::<usize>()), "{sizes:?}");
}

#[test]
fn with_one_point_the_new_node_relieves_only_one_node() {
    let before = run::<Sharding>("vnodes=1&skip=all");
    assert_eq!(
        ["A", "B", "C"].map(|it| row(&before, it, "carts").expect("a row")),
        ["9", "1", "2"]
    );
    assert_eq!(handoffs("one-point"), [('A', 'D', vec![5, 13, 80, 88, 93])]);
}

#[test]
fn a_crash_costs_an_answer_but_no_cart() {
    for id in ["crash-in-move", "no-replication"] {
        let trace = run_experiment(id);
        assert_no_violations(&trace);
        assert_holds(&trace, SETTLED);
        assert_eq!([count(&trace, "gives-up"), count(&trace, "answered")], [1, 1], "{id}");
    }
}

#[test]
fn only_a_hot_key_builds_a_queue() {
    let slowest = |id| metric(&run_experiment(id), "slowest_ms").expect("an answer");
    assert!(slowest("hot-key") > 600.0 && slowest("even-traffic") < 300.0);
}

#[test]
fn a_cache_relieves_the_hot_node_and_shows_confirmed_items() {
    let traffic = "nodes=4&traffic=24&hot=50%&latency=constant";
    let slowest = |query: &str| metric(&run::<Sharding>(query), "slowest_ms").expect("an answer");
    assert!(2.0 * slowest(&format!("{traffic}&cache=on")) < slowest(traffic));
    let (mut is_confirmed, mut later_hits) = (false, 0);
    for (.., note) in notes::<Sharding>(&format!("{traffic}&cache=on&do=600ms.add.R.55.tea")) {
        match note {
            Note::Answered { request, .. } => is_confirmed |= request.item.is_some(),
            Note::Cached { items, .. } if is_confirmed => {
                assert!(items.iter().any(|item| item == "tea"));
                later_hits += 1;
            }
            _ => {}
        }
    }
    assert!(later_hits > 0);
}

#[test]
fn each_broken_rule_loses_what_its_experiment_says() {
    let stale = run_experiment("stale-map");
    assert_violated(&stale, FRESH);
    assert_eq!(["C", "D"].map(|it| row(&stale, it, "cart 63").expect("a cart")), ["tea", "book"]);
    for (id, left) in [("answer-early", Some("book")), ("delete-early", None)] {
        let trace = run_experiment(id);
        assert_violated(&trace, KEPT);
        assert_eq!(row(&trace, "D", "cart 63").as_deref(), left, "{id}");
    }
}

#[test]
fn the_closed_forms_have_the_known_values() {
    for (query, metric, known) in [
        ("carts=1000&nodes=7", "moved_percent", 12.5),
        ("carts=1000&placement=mod", "moved_percent", 75.0),
        ("carts=1000&nodes=4&vnodes=1", "variance", 0.602),
        ("carts=1000&nodes=4&vnodes=16", "variance", 0.049),
        ("carts=100&nodes=4&placement=mod&traffic=100&hot=50%", "hot_node_percent", 62.875),
    ] {
        let mean = predicted::<Sharding>(query, metric).expect(metric);
        assert!((mean - known).abs() < 0.0005, "{query}");
    }
}

#[test]
fn the_hot_share_on_a_ring_meets_its_closed_form() {
    let query = "vnodes=1&carts=20&traffic=10&hot=20%";
    // Two seconds of traffic make 20 requests. `hot=20%` sends 4 of them to the hot cart. The rest
    // visit the carts in turn, which adds a fifth. On this ring, any other cart is on the hot
    // cart's node with probability 1/2. So that node gets (5 + 15 / 2) / 20 = 62.5%.
    assert_eq!(predicted::<Sharding>(query, "hot_node_percent"), Some(62.5));
    let mean = mean::<Sharding>(query, "hot_node_percent", 200);
    assert!((mean - 62.5).abs() < 4.0, "{mean}");
}

/// The exercise `even-move` teaches that more virtual nodes (points on the ring) spread the carts
/// more evenly. So raising `vnodes` must never turn a solution into a failure. This checks the
/// exercise itself and the variants that are assigned to students.
#[test]
fn more_points_never_fail_the_exercise_that_fewer_points_solve() {
    for (nodes, most, enough) in [(3, 330, 8), (4, 310, 4)] {
        assert!(
            Sharding::TABLES.exercises.contains(&format!("most.moved.{most}~most.fullest.{most}"))
        );
        for vnodes in 1..=256 {
            let link = format!("sharding?nodes={nodes}&vnodes={vnodes}&carts=1000");
            let store = Sharding::new(&Sharding::params().resolve(&Link::parse(&link).params).0);
            let grown = NodeSet::first(nodes + 1);
            let is_fair = grown.iter().all(|node| store.hashing.owned(grown, node).count() <= most);
            assert_eq!(is_fair, vnodes >= enough, "{link}");
        }
    }
}
