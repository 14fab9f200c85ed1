//! Tests that pushing work down to the sources costs no more than fetching whole tables, within a
//! tolerance, and that the planner picks the cheaper join.

use lesson::AnyLesson;
use lesson::link::Link;

/// Tolerated ratio of latency with pushdown to latency without. Cost estimates use row counts and
/// value frequencies. They cannot predict how many rows belong to a few clients, or that a source
/// has none of the keys and can be skipped.
const TIME_TOLERANCE: f64 = 1.12;
/// Tolerated ratio of bytes, and an absolute slack of half a kilobyte. The slack matters only for
/// results of about ten rows.
const BYTES_TOLERANCE: (f64, f64) = (1.05, 512.0);

/// Returns the query's latency in milliseconds, and the bytes of rows transferred.
fn cost(lesson: &dyn AnyLesson, query: &str) -> [f64; 2] {
    let link = format!("federated-query?{query}&latency=constant&skip=all&do=2s.ask.M");
    let trace = lesson.run(&Link::parse(&link));
    ["latency_ms", "bytes"].map(|name| {
        let metric = trace.metrics.iter().find(|metric| metric.name == name);
        metric.and_then(|metric| metric.value).unwrap_or_else(|| panic!("{link}: no answer"))
    })
}

const QUERIES: [&str; 10] = [
    "holdings",
    "holdings&client=3",
    "sectors",
    "sectors&sector=banks",
    "limits",
    "limits&risk=cautious",
    "movers&top=20",
    "largest",
    "crowded",
    "crowded&top=20",
];

/// In sequential execution, both joins take the same round trips, and the bind join moves fewer
/// rows. It loses only if the estimate counts the sub-query for its keys twice.
#[test]
fn the_cheapest_sequential_join_is_the_bind_join() {
    let lesson = crate::tests::lesson();
    let [cheapest, bind, hash] = ["cheapest", "bind", "hash"]
        .map(|join| cost(lesson, &format!("execution=sequential&join={join}")));
    assert!(bind[0] < hash[0] && bind[1] < hash[1], "{bind:?}, {hash:?}");
    assert!(cheapest[0] < hash[0] && cheapest[1] < hash[1], "{cheapest:?}, {hash:?}");
}

#[test]
fn pushdown_never_costs_more_than_whole_tables() {
    let lesson = crate::tests::lesson();
    let (mut wrong, mut cheaper) = (Vec::new(), 0);
    for question in QUERIES {
        for sources in [2, 4, 6] {
            for rows in effort::thin(1, [10, 50, 200, 1_000]) {
                for join in ["cheapest", "hash", "bind"] {
                    for more in ["", "&delay=1ms&work=1ms", "&execution=sequential"] {
                        if rows > 200 && (sources == 6 || !more.is_empty()) {
                            continue;
                        }
                        let query = format!(
                            "query={question}&sources={sources}&rows={rows}&join={join}{more}"
                        );
                        let pushed = cost(lesson, &query);
                        let whole = cost(lesson, &format!("{query}&pushdown=off"));
                        let limits = [
                            whole[0] * TIME_TOLERANCE,
                            whole[1] * BYTES_TOLERANCE.0 + BYTES_TOLERANCE.1,
                        ];
                        if pushed[0] > limits[0] || pushed[1] > limits[1] {
                            wrong.push(format!("{query}: {pushed:?} instead of {whole:?}"));
                        }
                        cheaper += usize::from(pushed[1] * 2.0 < whole[1]);
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(cheaper > effort::minimum(100), "{cheaper} plans save half of the bytes or more");
}
