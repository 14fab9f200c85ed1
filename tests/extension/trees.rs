//! What a pattern outside the crate declares as a tree fills in as its run proceeds.
//!
//! ```text
//! ● all the work            3 pieces
//! ├━● Station A's           2
//! └━◉ Station B's           1        it has the token
//! ```

use super::{NodeId, Ring, World};
use measure::alternatives;
use patternscope::lesson::{
    Alternative, AnyLesson, LessonAdapter, Operator, OperatorDetail, OperatorState,
    OperatorStatistic, QueryPlan, Table, Tree,
};
use patternscope::link::Link;
use patternscope::run::Trace;
use patternscope::sim::Protocol;
use patternscope::view::{Shape, tree::rows};

pub(super) const QUERY_PLAN: QueryPlan<Ring> = QueryPlan {
    title: Some("Work"),
    tree: |ring, world, _| tree(ring, world),
    operator: |_, at, world, _| operator(at, world),
    cost_metrics: &["worked"],
};

pub fn tree(ring: &Ring, world: &World<Ring>) -> Tree {
    let all = ring.rounds * u32::from(ring.nodes);
    let total: u32 = world.nodes().map(|(_, node)| node.worked).sum();
    let mut tree = Tree {
        title: format!("{all} pieces of work"),
        statistic_names: vec!["pieces"],
        ..Tree::default()
    };
    let progress = |worked: u32, all: u32| match worked {
        0 => OperatorState::Waiting,
        some if some == all => OperatorState::Done,
        _ => OperatorState::Running,
    };
    let of = |label: String, depth: u16, worked: u32, all: u32| Operator {
        label,
        depth,
        state: progress(worked, all),
        statistics: vec![OperatorStatistic::new(worked)],
        output_volume: u64::from(worked),
        ..Operator::default()
    };
    tree.operators.push(of("all the work".to_string(), 0, total, all));
    for (role, (id, node)) in ring.cast().iter().zip(world.nodes()) {
        let part = of(format!("{}'s", role.name), 1, node.worked, ring.rounds);
        tree.operators.push(Operator { node: Some(id), ..part });
    }
    let other = |work: &str, chosen| Alternative {
        label: format!("work for {work}"),
        estimates: vec![OperatorStatistic::new(all)],
        chosen,
        settings_query: format!("work={work}"),
    };
    tree.alternatives = vec![other("2ms", true), other("9ms", false)];
    tree
}

pub fn operator(at: usize, world: &World<Ring>) -> OperatorDetail {
    let Some(id) = at.checked_sub(1).and_then(|at| u16::try_from(at).ok()) else {
        return OperatorDetail {
            code: "sum of what is below".to_string(),
            ..OperatorDetail::default()
        };
    };
    let waits = &world.node(NodeId(id)).waits;
    let rows = waits.iter().take(2).map(|wait| vec![wait.to_string()]).collect();
    let omitted_rows = waits.len().saturating_sub(2) as u64;
    let output = Table { column_names: vec!["waited".to_string()], rows, omitted_rows };
    OperatorDetail { output, ..OperatorDetail::default() }
}

fn run(query: &str) -> Trace {
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse(query));
    assert_eq!(trace.complaints, [], "{query}");
    trace
}

#[test]
fn a_tree_is_the_one_at_the_cursor() {
    let trace = run("token-ring?nodes=3&rounds=2");
    assert_eq!(trace.tree_name, Some("Work"));
    let states = |at: u32| -> Vec<OperatorState> {
        trace.tree(at).operators.iter().map(|it| it.state).collect()
    };
    assert_eq!(states(0), [OperatorState::Waiting; 4]);
    assert_eq!(states(trace.last()), [OperatorState::Done; 4]);
    let mut seen = 0;
    for at in 0..=trace.last() {
        let tree = trace.tree(at);
        let pieces: Vec<u64> = tree.operators.iter().map(|it| it.output_volume).collect();
        assert_eq!(pieces[0], pieces[1..].iter().sum::<u64>(), "event {at}");
        assert!(pieces[0] >= seen, "it fills in");
        seen = pieces[0];
        let cards = trace.state_queries().cards(at);
        for (operator, card) in tree.operators[1..].iter().zip(&cards) {
            assert_eq!(operator.statistics[0].text, card.badge, "as the cards say");
        }
    }
    // Back again it is as it was.
    assert_eq!(states(0), [OperatorState::Waiting; 4]);
    assert_eq!(trace.tree(trace.last() + 9), trace.tree(trace.last()), "past the end is the end");
}

#[test]
fn an_operator_is_read() {
    let trace = run("token-ring?nodes=2&rounds=4");
    assert_eq!(trace.operator_detail(trace.last(), 0).code, "sum of what is below");
    let table = trace.operator_detail(trace.last(), 1).output;
    assert_eq!((table.rows.len(), table.omitted_rows), (2, 2));
    assert_eq!(trace.operator_detail(0, 1).output.rows, [[""; 0]; 0]);
}

#[test]
fn what_is_drawn_is_said_too() {
    let trace = run("token-ring?nodes=19&rounds=1");
    for at in [0, trace.last() / 2, trace.last()] {
        let tree = trace.tree(at);
        let rows = rows(&tree);
        assert_eq!(rows.len(), 20);
        for (row, operator) in rows.iter().zip(&tree.operators) {
            assert!(
                row.accessible_label.contains(operator.state.word()),
                "{}",
                row.accessible_label
            );
            assert_eq!(row.branch_lines.label, operator.state.word());
            assert!(row.branch_lines.element_count() <= 3);
            let edge = |shape: &&Shape| matches!(shape, Shape::Line { .. });
            let edges = row.branch_lines.shapes.iter().filter(edge).count();
            assert_eq!(edges, usize::from(operator.depth > 0), "an edge leads up from all but one");
        }
    }
}

/// An alternative is the same experiment with other parameters, and is measured by running it.
#[test]
fn alternatives_share_the_luck() {
    let link = Link::parse("token-ring?nodes=4&rounds=1&seed=5&do=12ms.crash.C");
    let entry = LessonAdapter::<Ring>::new();
    let trace = entry.run(&link);
    let tree = trace.tree(trace.last());
    let other = &tree.alternatives[1];
    let experiment = alternatives::link_with_alternative(&link, other);
    let query = "token-ring?nodes=4&rounds=1&seed=5&do=12ms.crash.C&work=9ms";
    assert!(experiment.same_run(&Link::parse(query)), "{experiment}");
    assert_eq!(alternatives::names(&trace), ["Pieces of work"]);
    let measured = alternatives::run_for_metrics(&entry, &link, other);
    let run = entry.run(&Link::parse(query));
    assert_eq!(measured, alternatives::measured(&run));
    assert_ne!(measured, alternatives::measured(&trace), "C crashes with the token in its hands");
}

/// A pattern without a tree has no room for one, and is not asked.
#[test]
fn without_a_tree_there_is_none() {
    let catalog = patternscope::patterns::catalog();
    let lesson = catalog.iter().next().expect("there is one");
    let trace = lesson.run(&Link::of(lesson.about().name));
    assert_eq!((trace.tree_name, trace.tree(0)), (None, Tree::default()));
}
