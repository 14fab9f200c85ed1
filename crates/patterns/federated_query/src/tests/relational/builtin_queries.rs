//! Compares every query that the page offers with SQLite, on generated tables.

use super::sqlite::{assert_agrees, database};
use crate::engine::data::{Data, RISKS, SECTORS, Setup};
use crate::engine::queries::Question;

/// Returns every built-in query, with several filter values each.
pub(crate) fn questions() -> Vec<Question> {
    let mut all = vec![Question::Exposure { sector: None }];
    all.extend([1, 3, 8, 17, 999].map(|client| Question::Holdings { client }));
    all.extend(SECTORS.map(|sector| Question::Exposure { sector: Some(sector.into()) }));
    all.extend(RISKS.map(|risk| Question::OverLimit { risk: risk.into() }));
    for limit in [1, 5, 1_000] {
        all.push(Question::Movers { since_us: -20_000_000, limit });
        all.push(Question::Crowded { limit });
    }
    all
}

#[test]
fn sqlite_gives_the_same_rows() {
    let mut found = 0;
    let most = effort::by_level(1_000, 10_000, 10_000);
    for (seed, rows, sources) in [(1, 10, 2), (2, 200, 4), (3, 1_000, 6), (4, most, 8)] {
        let data = Data::generate(&Setup { seed, rows, sources, ..Setup::default() });
        let tables = data.centralised();
        let database = database(&tables);
        for question in questions() {
            let plan = question.plan().expect("a plan");
            found += assert_agrees(&database, &tables, &plan).rows().len();
        }
    }
    assert!(found > 500, "{found} rows are too few to tell anything");
}
